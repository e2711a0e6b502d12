// The record has a line `STAMP NAME` for each write, and the last line for a name counts. It is not synced: without its
// line, a file is taken for the user's, which is safe.
#include "tools/base/output/output_directory.hpp"

#include <cerrno>
#include <cstdint>
#include <string_view>
#include <system_error>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include "algorithms/process/digest.hpp"
#include "sim/language/words.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools {
namespace {

constexpr const char* output_record_name = ".orrery-files";
constexpr const char* adopted_file_stamp = "adopted";

const OutputDirectory* innermost_output_directory = nullptr;

std::string stamp_of_status(const struct stat& file) {
  return fmt::format("{}:{}.{:09}", file.st_size, file.st_mtim.tv_sec, file.st_mtim.tv_nsec);
}

/// Empty if there is no such file.
std::string stamp_of_file(const std::filesystem::path& path) {
  struct stat file {};
  return lstat(path.c_str(), &file) == 0 ? stamp_of_status(file) : "";
}

std::filesystem::path canonical_directory(const std::filesystem::path& path) {
  std::error_code failed;
  const std::filesystem::path real = weakly_canonical(absolute(path / "."), failed);
  return ((failed ? absolute(path) : real) / "").parent_path();
}

}  // namespace

OutputDirectory::OutputDirectory(const std::filesystem::path& path)
    : path_(canonical_directory(path)), outer_(innermost_output_directory), earlier_(read_record()) {
  constexpr std::size_t outdated_bytes_max = 4'096;
  std::string compact;
  for (const auto& [name, stamp] : earlier_) compact += fmt::format("{} {}\n", stamp, name);
  std::error_code failed;
  if (const std::uintmax_t size = file_size(path_ / output_record_name, failed);
      !failed && size > compact.size() + outdated_bytes_max)
    write_output(path_ / output_record_name, OutputKind::any, compact);
  innermost_output_directory = this;
}

OutputDirectory::~OutputDirectory() { innermost_output_directory = outer_; }

const OutputDirectory* OutputDirectory::holding(const std::filesystem::path& file) {
  const OutputDirectory* const directory = innermost_output_directory;
  return directory == nullptr || directory->name_of(file).starts_with("../") ? nullptr : directory;
}

std::string OutputDirectory::name_of(const std::filesystem::path& file) const {
  return (canonical_directory(file.parent_path()) / file.filename()).lexically_relative(path_).string();
}

OutputDirectory::Stamps OutputDirectory::read_record() const {
  Stamps stamps;
  const std::string text = read_file(path_ / output_record_name).value_or("");
  for (const std::string_view line : sim::parts_of(text, '\n'))
    if (const std::size_t blank = line.find(' '); blank != std::string_view::npos)
      stamps[std::string(line.substr(blank + 1))] = line.substr(0, blank);
  return stamps;
}

bool OutputDirectory::lists(const std::filesystem::path& file) const {
  const std::string name = name_of(file);
  return earlier_.contains(name) || read_record().contains(name);
}

void OutputDirectory::record(const std::filesystem::path& file, int descriptor) const {
  const std::filesystem::path path = path_ / output_record_name;
  const Descriptor out(open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0666));
  if (struct stat status{}; !out || fstat(descriptor, &status) != 0 ||
                            !write_fully(out.number(), fmt::format("{} {}\n", stamp_of_status(status), name_of(file))))
    refuse_unwritable(path, errno);
}

void OutputDirectory::adopt(const std::filesystem::path& file) { earlier_.emplace(name_of(file), adopted_file_stamp); }

void OutputDirectory::preserve(const std::filesystem::path& file) const {
  const std::string name = name_of(file);
  const std::string stamp = stamp_of_file(file);
  if (stamp.empty()) return;
  Stamps now = read_record();
  const auto earlier = earlier_.find(name);
  const bool is_edited = now.contains(name) ? now[name] != stamp : earlier != earlier_.end();
  const bool is_earlier = !now.contains(name) || (earlier != earlier_.end() && earlier->second == stamp);
  if (is_edited || (is_earlier && is_of_kind(file, OutputKind::saved_failure))) move_aside(file);
}

/// The directory is named for the contents, so a failure that is found again and again is kept once.
void OutputDirectory::move_aside(const std::filesystem::path& file) const {
  const std::string name = name_of(file);
  std::vector<std::string> names{name};
  if (is_of_kind(file, OutputKind::saved_failure))
    for (const NamedOutput& each : files_of_saved_failure(name))
      if (is_of_kind(path_ / each.name, each.kind)) names.push_back(each.name);
  const std::string digest = fmt::format("{:016x}", name_hash(read_file(file).value_or("")));
  move_outputs(path_, path_ / ".earlier" / digest, names);
}

void OutputDirectory::clear() {
  Stamps listed = read_record();
  listed.merge(earlier_);
  earlier_.clear();
  if (listed.empty()) return;
  std::vector<std::string> unchanged;
  for (const auto& [name, recorded] : listed) {
    const std::string stamp = stamp_of_file(path_ / name);
    if (stamp == recorded)
      unchanged.push_back(name);
    else if (!stamp.empty())
      move_aside(path_ / name);
  }
  unchanged.emplace_back(output_record_name);
  remove_outputs(path_, unchanged);
}

}  // namespace orrery::tools
