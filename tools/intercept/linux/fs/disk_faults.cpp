// Faults damage only sectors that contain nonzero data. Most of a preallocated log is zeros that are never read, so
// damage there would have no effect.
#include "tools/intercept/linux/fs/disk_faults.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include <fcntl.h>
#include <fmt/format.h>
#include <fnmatch.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/dirty_file.hpp"
#include "tools/intercept/linux/fs/dirty_names.hpp"

namespace orrery::programs {
namespace {

constexpr Site sector_site{"fault.sector"};

std::string read_sector(const std::string& path, std::uint64_t at) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  std::string bytes(sector_size, '\0');
  const ssize_t got = pread(file.get(), bytes.data(), bytes.size(), static_cast<off_t>(at));
  bytes.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  return bytes;
}

/// Overwrites a sector without changing the file's size. If `bytes` is too short, it is padded with zeros.
void write_sector(const std::string& path, std::uint64_t at, std::string bytes) {
  bytes.resize(read_sector(path, at).size());
  const Descriptor file(open(path.c_str(), O_WRONLY | O_CLOEXEC));
  static_cast<void>(!pwrite(file.get(), bytes.data(), bytes.size(), static_cast<off_t>(at)));
}

/// Returns `bytes` with one random bit flipped in a nonzero byte.
std::string rotten(std::string bytes, Picker& luck) {
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < bytes.size(); ++i)
    if (bytes[i] != '\0') places.push_back(i);
  const std::uint32_t bit = luck.pick(sector_site, static_cast<std::uint32_t>(places.size() * 8));
  char& letter = bytes[places[bit / 8]];
  letter = static_cast<char>(static_cast<unsigned char>(letter) ^ 1U << bit % 8);
  return bytes;
}

}  // namespace

bool DiskFaults::Sector::is_within(ino_t of, std::uint64_t from, std::uint64_t count) const {
  return file == of && from < at + sector_size && at < from + count;
}

void DiskFaults::equip(const Spread& sync, std::uint64_t size) {
  sync_ = sync;
  used_ = size_ = size;
}

bool DiskFaults::is_about(const DiskFault& fault, const std::string& path) const {
  if (fault.path.empty() || path.empty()) return true;
  std::string_view pattern = fault.path;
  if (pattern.starts_with("./")) pattern.remove_prefix(2);
  if (pattern.ends_with('/')) pattern.remove_suffix(1);
  std::string name = places_.name_of(path);
  if (pattern.starts_with('/') && !name.empty() && !name.starts_with('/')) name = places_.home.seen + "/" + name;
  return fnmatch(std::string(pattern).c_str(), name.c_str(), FNM_LEADING_DIR) == 0;
}

std::vector<std::string> DiskFaults::files_of(const DiskFault& fault) const {
  std::vector<std::string> files;
  std::error_code failed;
  for (const std::string& root : places_.roots())
    for (std::filesystem::recursive_directory_iterator each(root, failed), end; each != end; each.increment(failed))
      if (each->symlink_status(failed).type() == std::filesystem::file_type::regular && is_about(fault, each->path()))
        files.push_back(each->path());
  std::sort(files.begin(), files.end());
  return files;
}

std::vector<DiskFaults::Sector> DiskFaults::some_sectors(const DiskFault& fault, std::uint32_t count,
                                                         Picker& luck) const {
  const std::vector<std::string> files = files_of(fault);
  std::vector<std::pair<const std::string*, std::uint64_t>> all;
  for (const std::string& path : files) {
    const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    for (const auto& [begin, bytes] : read_extents(file.get(), 0, size_of_file(file.get())))
      for (std::uint64_t at = 0; at < bytes.size(); at += sector_size)
        if (std::string_view(bytes).substr(at, sector_size).find_first_not_of('\0') != std::string_view::npos)
          all.emplace_back(&path, begin + at);
  }
  std::vector<Sector> chosen;
  while (chosen.size() < count && !all.empty()) {
    auto& one = all[luck.pick(sector_site, static_cast<std::uint32_t>(all.size()))];
    chosen.push_back({*one.first, number_of(*one.first), one.second});
    one = all.back();
    all.pop_back();
  }
  return chosen;
}

void DiskFaults::wipe(const DiskFault& fault) const {
  std::error_code failed;
  for (const std::string& path : files_of(fault)) std::filesystem::remove(path, failed);
  if (!fault.path.empty()) return;
  for (const std::string& root : places_.roots())
    for (const std::filesystem::directory_entry& each : std::filesystem::directory_iterator(root, failed))
      std::filesystem::remove_all(each.path(), failed);
}

std::vector<std::string> DiskFaults::begin(const DiskFault& fault, Picker& luck) {
  using Kind = DiskFault::Kind;
  std::vector<std::string> harmed;
  const auto note = [&](std::string_view what, const Sector& sector) {
    harmed.push_back(fmt::format("{} the sector at {} of {}", what, sector.at, places_.name_of(sector.path)));
    if (fault.kind != Kind::error) applied_.insert(fault.key);
  };
  switch (fault.kind) {
    case Kind::rot:
      for (const Sector& sector : some_sectors(fault, fault.sectors, luck)) {
        write_sector(sector.path, sector.at, rotten(read_sector(sector.path, sector.at), luck));
        note("a bit in", sector);
      }
      break;
    case Kind::lose:
      for (const Sector& sector : some_sectors(fault, fault.sectors, luck)) {
        write_sector(sector.path, sector.at, {});
        note("all of", sector);
      }
      break;
    case Kind::misdirect:
      if (const std::vector<Sector> two = some_sectors(fault, 2, luck); two.size() == 2) {
        write_sector(two[1].path, two[1].at, read_sector(two[0].path, two[0].at));
        write_sector(two[0].path, two[0].at, {});
        for (const Sector& sector : two) note("all of", sector);
      }
      break;
    case Kind::wipe:
      if (!files_of(fault).empty()) applied_.insert(fault.key);
      wipe(fault);
      break;
    default: {
      const bool is_latent = fault.kind == Kind::error && fault.calls == FailingCalls::read;
      lasting_.push_back({fault, is_latent ? some_sectors(fault, fault.sectors, luck) : std::vector<Sector>()});
      for (const Sector& sector : lasting_.back().unreadable) note("the way to", sector);
    }
  }
  return harmed;
}

void DiskFaults::end(std::uint64_t key) {
  const auto found =
      std::find_if(lasting_.begin(), lasting_.end(), [&](const Lasting& each) { return each.fault.key == key; });
  if (found != lasting_.end()) lasting_.erase(found);
}

template <class Matches>
bool DiskFaults::apply(Matches matches) const {
  bool any = false;
  for (const Lasting& each : lasting_) {
    if (!matches(each)) continue;
    applied_.insert(each.fault.key);
    any = true;
  }
  return any;
}

bool DiskFaults::is_active(DiskFault::Kind kind) const {
  return std::ranges::any_of(lasting_, [&](const Lasting& each) { return each.fault.kind == kind; });
}

bool DiskFaults::has(DiskFault::Kind kind, const std::string& path) const {
  return apply([&](const Lasting& each) { return each.fault.kind == kind && is_about(each.fault, path); });
}

bool DiskFaults::fails(FailingCalls calls, const std::string& path) const {
  return apply([&](const Lasting& each) {
    return each.fault.kind == DiskFault::Kind::error && each.fault.calls == calls && is_about(each.fault, path);
  });
}

const Spread& DiskFaults::sync_time(const std::string& path) const {
  const auto slow = std::find_if(lasting_.rbegin(), lasting_.rend(), [&](const Lasting& each) {
    return each.fault.kind == DiskFault::Kind::slow && is_about(each.fault, path);
  });
  if (slow == lasting_.rend()) return sync_;
  applied_.insert(slow->fault.key);
  return slow->fault.sync;
}

int DiskFaults::write_error(const std::string& path, std::uint64_t growth) {
  if (fails(FailingCalls::write, path)) return EIO;
  return growth > 0 && !take_room(path, growth) ? ENOSPC : 0;
}

bool DiskFaults::take_room(const std::string& path, std::uint64_t bytes) {
  if (has(DiskFault::Kind::full, path)) return false;
  if (size_ == 0) return true;
  if (used_ + bytes > size_) {
    used_ = 0;
    std::error_code failed;
    for (const std::string& file : files_of({})) used_ += std::filesystem::file_size(file, failed);
  }
  if (used_ + bytes > size_) return false;
  used_ += bytes;
  return true;
}

bool DiskFaults::has_unreadable() const {
  return std::any_of(lasting_.begin(), lasting_.end(), [](const Lasting& each) { return !each.unreadable.empty(); });
}

bool DiskFaults::is_unreadable(const std::string& path, std::uint64_t from, std::uint64_t count) const {
  const ino_t file = number_of(path);
  return apply([&](const Lasting& each) {
    return std::any_of(each.unreadable.begin(), each.unreadable.end(),
                       [&](const Sector& sector) { return sector.is_within(file, from, count); });
  });
}

void DiskFaults::will_write(const std::string& path, std::uint64_t from, std::uint64_t count) {
  for (Lasting& each : lasting_)
    std::erase_if(each.unreadable,
                  [&](const Sector& sector) { return sector.is_within(number_of(path), from, count); });
}

}  // namespace orrery::programs
