// ext4 and XFS record directory entries and file sizes in one journal, so those changes reach the disk in order, while
// each file's data is written back independently. POSIX guarantees only what was synced, and a directory entry is
// synced by calling fsync() on its directory.
#include "tools/intercept/linux/fs/file_system.hpp"

#include <algorithm>
#include <chrono>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include "tools/intercept/linux/scheduler/random_draws.hpp"

namespace orrery::programs {
namespace {

constexpr Duration data_wait = std::chrono::seconds(30);        // vm.dirty_expire_centisecs; fs.xfs.xfssyncd_centisecs
constexpr Duration ext4_commit_wait = std::chrono::seconds(5);  // ext4's mount option commit=
constexpr std::size_t most_open = 2000;                         // forces writeback, which is legal at any time
constexpr std::size_t readers_max = 256;

}  // namespace

void FileSystem::open_reader(const std::string& path) {
  const ino_t number = number_of(path);
  if (rules_ == FileSystemKind::durable || number == 0 || readers_.contains(number)) return;
  if (readers_.size() >= readers_max) readers_.clear();
  if (Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC)); file.is_open())
    readers_.emplace(number, std::move(file));
}

DirtyFile* FileSystem::dirty(const std::string& path) {
  struct stat known {};
  if (rules_ == FileSystemKind::durable || stat(path.c_str(), &known) != 0 || !S_ISREG(known.st_mode)) return nullptr;
  if (const auto found = files_.find(known.st_ino); found != files_.end()) return &found->second.changes;
  if (files_.size() >= most_open) end_sync(begin_sync(PendingSync::Of::everything, {}));
  open_reader(path);
  const auto reader = readers_.find(known.st_ino);
  Descriptor file(reader == readers_.end() ? -1 : fcntl(reader->second.get(), F_DUPFD_CLOEXEC, 0));
  if (!file.is_open()) return nullptr;
  return &files_.emplace(known.st_ino, File{DirtyFile(std::move(file)), path, ++stamps_.last}).first->second.changes;
}

void FileSystem::will_write(const std::string& path, std::uint64_t from, std::uint64_t count) {
  if (DirtyFile* const file = dirty(path)) file->will_write(from, count, stamps_);
}

void FileSystem::will_resize(const std::string& path, std::uint64_t size) {
  DirtyFile* const file = dirty(path);
  if (file == nullptr) return;
  file->look_at_mapped(stamps_);
  file->will_resize(size, stamps_);
}

void FileSystem::will_map(const std::string& path) {
  if (DirtyFile* const file = dirty(path)) file->will_map();
}

void FileSystem::will_create(const std::string& path) {
  if (rules_ != FileSystemKind::durable) names_.will_create(path, stamps_);
}

void FileSystem::will_remove(const std::string& path) {
  readers_.erase(number_of(path));
  if (names_.changes().size() >= most_open) commit(stamps_.last);
  if (rules_ != FileSystemKind::durable) names_.will_remove(path, stamps_);
}

void FileSystem::will_rename(const std::string& path, const std::string& to) {
  readers_.erase(number_of(to));
  if (names_.changes().size() >= most_open) commit(stamps_.last);
  if (rules_ != FileSystemKind::durable) names_.will_rename(path, to, stamps_);
}

void FileSystem::will_exchange(const std::string& path, const std::string& other) {
  if (names_.changes().size() >= most_open) commit(stamps_.last);
  if (rules_ != FileSystemKind::durable) names_.will_exchange(path, other, stamps_);
}

PendingSync FileSystem::begin_sync(PendingSync::Of of, const std::string& path) {
  const ino_t number = number_of(path);
  for (auto& [each, file] : files_)
    if (each == number || of == PendingSync::Of::everything) file.changes.look_at_mapped(stamps_);
  return {of, path, number, stamps_.last};
}

ChangeNumber FileSystem::last_name(const DirtyNames::Test& is_meant) {
  const std::vector<DirtyNames::Change>& all = names_.changes();
  const auto found = std::find_if(all.rbegin(), all.rend(), is_meant);
  return found == all.rend() ? 0 : found->number;
}

void FileSystem::write_names(const DirtyNames::Test& is_meant) {
  for (const DirtyNames::Change& change : names_.write_back(is_meant)) {
    // ext4's auto_da_alloc: when a rename replaces a file, the data of the renamed file is written first.
    const auto moved = files_.find(change.file);
    if (rules_ == FileSystemKind::ext4 && change.gone.mode != 0 && moved != files_.end())
      moved->second.changes.write_back(change.number);
  }
}

void FileSystem::commit(ChangeNumber upto) {
  if (upto == 0) return;
  write_names([&](const DirtyNames::Change& each) { return each.number <= upto; });
  if (has_journal())
    for (auto& [number, file] : files_) file.changes.write_back_cuts(upto);
}

void FileSystem::end_sync(const PendingSync& sync) {
  const auto is_in_folder = [&](const DirtyNames::Change& each) {
    return each.number <= sync.upto && std::count(each.folders.begin(), each.folders.end(), sync.file) > 0;
  };
  const auto is_its_name = [&](const DirtyNames::Change& each) {
    const bool fills_path = each.kind != DirtyNames::Change::Kind::rename && each.path == sync.path;
    return each.number <= sync.upto && (fills_path || (!each.to.empty() && each.to == sync.path));
  };
  const auto file = files_.find(sync.file);
  if (sync.of == PendingSync::Of::everything) {
    commit(sync.upto);
    for (auto& [number, each] : files_) each.changes.write_back(sync.upto);
  } else if (sync.of == PendingSync::Of::folder) {
    if (rules_ == FileSystemKind::posix) write_names(is_in_folder);
    if (rules_ == FileSystemKind::xfs) commit(std::max(last_name(is_in_folder), last_name(is_its_name)));
    if (rules_ == FileSystemKind::ext4) commit(sync.upto);
  } else {
    // Commit the journal up to its last entry about this file. Timestamp updates count for fsync(), but not for
    // fdatasync().
    ChangeNumber told = last_name(is_its_name);
    if (file != files_.end()) {
      DirtyFile& changes = file->second.changes;
      const ChangeNumber last = std::min(sync.upto, changes.last_until(Duration::max()));
      told = std::max(told, sync.of == PendingSync::Of::file ? last : changes.last_allocation(sync.upto));
      changes.write_back(sync.upto);
    }
    if (has_journal()) commit(told);
  }
  drop_clean();
}

void FileSystem::fail_sync(const PendingSync& sync) {
  if (const auto file = files_.find(sync.file); file != files_.end()) file->second.changes.abandon(sync.upto);
}

void FileSystem::drop_clean() {
  std::erase_if(files_, [](const auto& each) { return each.second.changes.is_clean(); });
}

Duration FileSystem::names_wait() const { return rules_ == FileSystemKind::ext4 ? ext4_commit_wait : data_wait; }

Duration FileSystem::until_write_back() {
  Duration next = names_.changes().empty() ? Duration::max() : names_.changes().front().at + names_wait();
  for (const auto& [number, file] : files_)
    if (file.changes.oldest() != Duration::max()) next = std::min(next, file.changes.oldest() + data_wait);
  return next == Duration::max() ? next : std::max(next - stamps_.now, Duration(0));
}

void FileSystem::write_back() {
  if (until_write_back() > Duration(0)) return;
  // Writeback is never partial: it flushes the whole journal, or all dirty data of a file.
  if (!names_.changes().empty() && names_.changes().front().at + names_wait() <= stamps_.now) commit(stamps_.last);
  for (auto& [number, file] : files_)
    if (file.changes.oldest() <= stamps_.now - data_wait) file.changes.write_back(stamps_.last);
  drop_clean();
}

void FileSystem::end_programs() {
  std::map<ChangeNumber, DirtyFile*> in_order;
  for (auto& [number, file] : files_) in_order.emplace(file.since, &file.changes);
  for (const auto& [since, file] : in_order) {
    file->look_at_mapped(stamps_);
    file->unmap();
  }
}

std::string FileSystem::words_of(const DirtyNames::Change& change) const {
  std::string name = places_.name_of(change.path);
  if (change.kind == DirtyNames::Change::Kind::create) return name;
  if (change.kind == DirtyNames::Change::Kind::remove) return "the removal of " + name;
  if (change.kind == DirtyNames::Change::Kind::exchange)
    return fmt::format("the exchange of {} and {}", name, places_.name_of(change.to));
  return fmt::format("the renaming of {} to {}", name, places_.name_of(change.to));
}

std::vector<std::string> FileSystem::lose_power(Survival survival) {
  end_programs();
  std::vector<ChangeNumber> numbers;
  for (const DirtyNames::Change& change : names_.changes()) numbers.push_back(change.number);
  for (const auto& [number, file] : files_) file.changes.add_numbers(numbers);
  std::sort(numbers.begin(), numbers.end());
  numbers.push_back(stamps_.last + 1);
  survival.cut = numbers[random_draw(survival.luck, 0) % numbers.size()];

  if (has_journal() && survival.manner == Survival::Manner::scattered) {
    const std::size_t count = random_draw(survival.luck, stamps_.last + 1) % (names_.changes().size() + 1);
    commit(count == 0 ? 0 : names_.changes()[count - 1].number);
  } else {
    write_names([&](const DirtyNames::Change& each) { return survival.keeps(each.number); });
  }
  std::map<ChangeNumber, std::string> gone;
  for (auto& [number, file] : files_)
    if (const std::string what = file.changes.lose_power(survival, rules_); !what.empty())
      gone[file.since] =
          fmt::format("{} {} {}", what, what.ends_with("size") ? "of" : "to", places_.name_of(file.path));
  for (const DirtyNames::Change& change : names_.lose_power()) gone[change.number] = words_of(change);
  files_.clear();
  readers_.clear();
  std::vector<std::string> words;
  words.reserve(gone.size());
  for (auto& [number, text] : gone) words.push_back(std::move(text));
  return words;
}

void FileSystem::forget() {
  files_.clear();
  readers_.clear();
  names_ = {};
}

}  // namespace orrery::programs
