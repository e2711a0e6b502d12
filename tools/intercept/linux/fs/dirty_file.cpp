// A power failure undoes changes from newest to oldest, sector by sector. A sector is written to disk as it is in
// memory, so if a change to a sector survives, all earlier changes to that sector survive too.
#include "tools/intercept/linux/fs/dirty_file.hpp"

#include <algorithm>
#include <iterator>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace orrery::programs {
namespace {

void put_bytes(int file, std::uint64_t at, std::string_view bytes) {
  static_cast<void>(!pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(at)));
}

void set_size(int file, std::uint64_t size) { static_cast<void>(!ftruncate(file, static_cast<off_t>(size))); }

std::string bytes_between(const Extents& extents, std::uint64_t from, std::uint64_t to) {
  std::string bytes(to - from, '\0');
  auto extent = extents.upper_bound(from);
  if (extent != extents.begin()) --extent;
  for (; extent != extents.end() && extent->first < to; ++extent) {
    const std::uint64_t begin = std::max(from, extent->first);
    const std::uint64_t end = std::min(to, extent->first + extent->second.size());
    if (begin < end) bytes.replace(begin - from, end - begin, extent->second, begin - extent->first, end - begin);
  }
  return bytes;
}

}  // namespace

std::uint64_t size_of_file(int file) {
  struct stat known {};
  return fstat(file, &known) == 0 ? static_cast<std::uint64_t>(known.st_size) : 0;
}

Descriptor reopen_file(const Descriptor& file, int access) {
  const std::string link = fmt::format("/proc/self/fd/{}", file.get());
  struct stat status {};
  fstat(file.get(), &status);
  chmod(link.c_str(), S_IRUSR | S_IWUSR);
  Descriptor reopened(open(link.c_str(), access | O_CLOEXEC));
  chmod(link.c_str(), status.st_mode & ALLPERMS);
  return reopened;
}

Extents read_extents(int file, std::uint64_t from, std::uint64_t to) {
  Extents extents;
  while (from < to) {
    const off_t data = lseek(file, static_cast<off_t>(from), SEEK_DATA);
    if (data < 0 || static_cast<std::uint64_t>(data) >= to) break;
    const auto begin = static_cast<std::uint64_t>(data);
    constexpr std::uint64_t few = 4096;  // up to this many bytes, reading may be faster than SEEK_HOLE
    from = to - begin <= few ? to : std::min(to, static_cast<std::uint64_t>(lseek(file, data, SEEK_HOLE)));
    std::string bytes(from - begin, '\0');
    bytes.resize(static_cast<std::size_t>(std::max<ssize_t>(pread(file, bytes.data(), bytes.size(), data), 0)));
    extents.emplace(begin, std::move(bytes));
  }
  return extents;
}

void DirtyFile::will_write(std::uint64_t from, std::uint64_t count, Stamps& stamps) {
  if (count == 0) return;
  const std::uint64_t size = size_of_file(file_.get());
  const std::uint64_t to = from + count;
  changes_.push_back(
      {++stamps.last, stamps.now, false, from, to, size, read_extents(file_.get(), from, std::min(to, size))});
}

void DirtyFile::will_resize(std::uint64_t size, Stamps& stamps) {
  const std::uint64_t before = size_of_file(file_.get());
  if (size != before)
    changes_.push_back({++stamps.last, stamps.now, true, size, size, before, read_extents(file_.get(), size, before)});
}

void DirtyFile::will_map() {
  if (!mapped_) mapped_ = read_extents(file_.get(), 0, size_of_file(file_.get()));
}

void DirtyFile::look_at_mapped(Stamps& stamps) {
  if (!mapped_) return;
  const std::uint64_t size = size_of_file(file_.get());
  Extents present = read_extents(file_.get(), 0, size);
  for (const auto& [begin, bytes] : present)
    for (std::uint64_t from = begin; from < begin + bytes.size(); from += sector_size) {
      const std::uint64_t to = std::min(from + sector_size, begin + bytes.size());
      std::string old = bytes_between(*mapped_, from, to);
      if (bytes.compare(from - begin, to - from, old) != 0)
        changes_.push_back({++stamps.last, stamps.now, false, from, to, size, {{from, std::move(old)}}});
    }
  mapped_ = std::move(present);
}

void DirtyFile::write_back(ChangeNumber upto) {
  for (; !changes_.empty() && changes_.front().number <= upto; changes_.pop_front()) {
    const Change& change = changes_.front();
    if (change.cuts()) std::erase_if(abandoned_, [&](const Change& each) { return each.to > change.to; });
    for (std::uint64_t i = 0; !abandoned_.empty() && !change.resizes && i < change.sectors(); ++i)
      written_since_[change.first_sector() + i] = change.number;
  }
}

void DirtyFile::write_back_cuts(ChangeNumber upto) {
  const auto cut = std::find_if(changes_.rbegin(), changes_.rend(),
                                [&](const Change& each) { return each.number <= upto && each.cuts(); });
  if (cut != changes_.rend()) write_back(cut->number);
}

void DirtyFile::abandon(ChangeNumber upto) {
  write_back_cuts(upto);
  for (; !changes_.empty() && changes_.front().number <= upto; changes_.pop_front())
    if (!changes_.front().resizes) abandoned_.push_back(std::move(changes_.front()));
}

ChangeNumber DirtyFile::last_allocation(ChangeNumber upto) const {
  const auto found = std::find_if(changes_.rbegin(), changes_.rend(), [&](const Change& each) {
    const bool is_in_place =
        !each.resizes && !each.old.empty() && each.old.begin()->second.size() == each.to - each.from;
    return each.number <= upto && !is_in_place;
  });
  return found == changes_.rend() ? 0 : found->number;
}

ChangeNumber DirtyFile::last_until(Duration time) const {
  const auto later =
      std::partition_point(changes_.begin(), changes_.end(), [&](const Change& each) { return each.at <= time; });
  return later == changes_.begin() ? 0 : std::prev(later)->number;
}

void DirtyFile::add_numbers(std::vector<ChangeNumber>& numbers) const {
  for (const Change& change : changes_) numbers.push_back(change.number);
}

std::uint64_t DirtyFile::take_back(const Change& change, std::uint64_t sector) const {
  const std::uint64_t from = std::max(change.from, sector * sector_size);
  const std::uint64_t to = std::min(change.to, (sector + 1) * sector_size);
  put_bytes(file_.get(), from, bytes_between(change.old, from, to));
  return to - from;
}

void DirtyFile::take_back_cut(const Change& change) const {
  set_size(file_.get(), change.to);
  set_size(file_.get(), change.size_before);
  for (const auto& [at, bytes] : change.old) put_bytes(file_.get(), at, bytes);
}

void DirtyFile::decide_write(const Change& change, const Survival& survival, FileSystemKind rules,
                             Aftermath& aftermath) const {
  const auto reach = [&](std::uint64_t end) {
    aftermath.size = std::max({aftermath.size.value_or(0), change.size_before, end});
  };
  if (rules == FileSystemKind::posix && survival.keeps_size(change.number)) reach(change.to);
  for (std::uint64_t i = change.sectors(); i-- > 0;) {
    const std::uint64_t sector = change.first_sector() + i;
    const std::uint64_t end = std::min(change.to, (sector + 1) * sector_size);
    // ext4 records a new file size only after all data up to that size has been written.
    const bool is_waited_for = rules == FileSystemKind::ext4 && aftermath.size && end > change.size_before;
    if (is_waited_for || aftermath.written.contains(sector) || survival.keeps(change.number, i, change.sectors())) {
      aftermath.written.insert(sector);
      reach(end);
    } else {
      aftermath.lost += take_back(change, sector);
    }
  }
}

std::string DirtyFile::lose_power(const Survival& survival, FileSystemKind rules) {
  file_ = reopen_file(file_, O_RDWR);
  // If a truncation survives, so do all earlier changes. If it is lost, so are all later ones.
  const auto lost_cut = std::find_if(changes_.begin(), changes_.end(),
                                     [&](const Change& each) { return each.cuts() && !survival.keeps(each.number); });
  const ChangeNumber first_hopeless = lost_cut == changes_.end() ? ~ChangeNumber{0} : lost_cut->number;
  write_back_cuts(first_hopeless - 1);
  const std::uint64_t size = size_of_file(file_.get());
  Aftermath aftermath;
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
    const Survival own = change->number < first_hopeless ? survival : Survival();
    if (change->cuts())
      take_back_cut(*change);
    else if (!change->resizes)
      decide_write(*change, own, rules, aftermath);
    else if (own.keeps(change->number) && !aftermath.size)
      aftermath.size = change->to;
  }
  const std::uint64_t left = aftermath.size.value_or(changes_.empty() ? size : changes_.front().size_before);
  for (auto change = abandoned_.rbegin(); change != abandoned_.rend(); ++change)
    for (std::uint64_t sector = change->first_sector(); sector < change->first_sector() + change->sectors(); ++sector)
      if (!aftermath.written.contains(sector) && written_since_[sector] < change->number)
        aftermath.lost += take_back(*change, sector);
  set_size(file_.get(), left);
  changes_.clear();
  abandoned_.clear();
  mapped_.reset();
  if (aftermath.lost > 0) return fmt::format("{} byte{} written", aftermath.lost, aftermath.lost == 1 ? "" : "s");
  return left == size ? "" : "the new size";
}

}  // namespace orrery::programs
