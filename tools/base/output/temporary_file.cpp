// Only the holder of a temporary file's lock may unlink or rename it. WebAssembly has neither locks nor O_TMPFILE.
#include "tools/base/output/temporary_file.hpp"

#include <cerrno>
#include <cstdio>
#include <string>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/run_inputs.hpp"

namespace orrery::tools {
namespace {

std::filesystem::path directory_holding(const std::filesystem::path& file) {
  return file.has_parent_path() ? file.parent_path() : ".";
}

bool is_open_file_at(int descriptor, const std::filesystem::path& path) {
  struct stat opened {};
  struct stat named {};
  return fstat(descriptor, &opened) == 0 && lstat(path.c_str(), &named) == 0 && opened.st_dev == named.st_dev &&
         opened.st_ino == named.st_ino;
}

bool is_unlinked(int descriptor) {
  struct stat file {};
  return fstat(descriptor, &file) == 0 && file.st_nlink == 0;
}

#ifdef __EMSCRIPTEN__

Descriptor open_unnamed_file(const std::filesystem::path&, mode_t) { return Descriptor(); }
bool link_unnamed_file(int, const std::filesystem::path&) { return false; }
int lock_temporary_file(int) { return ENOLCK; }

#else

std::string proc_path_of_descriptor(int descriptor) { return fmt::format("/proc/self/fd/{}", descriptor); }

/// Not open if the file system has no such files, or if /proc is missing, without which it could not get a name.
Descriptor open_unnamed_file(const std::filesystem::path& directory, mode_t mode) {
  Descriptor file(open(directory.c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, mode));
  if (!file || access(proc_path_of_descriptor(file.number()).c_str(), F_OK) != 0) return Descriptor();
  return file;
}

bool link_unnamed_file(int descriptor, const std::filesystem::path& name) {
  return linkat(AT_FDCWD, proc_path_of_descriptor(descriptor).c_str(), AT_FDCWD, name.c_str(), AT_SYMLINK_FOLLOW) == 0;
}

/// Returns errno, or 0 on success.
int lock_temporary_file(int descriptor) { return flock(descriptor, LOCK_EX | LOCK_NB) == 0 ? 0 : errno; }

#endif

void remove_if_abandoned(const std::filesystem::path& name) {
  const Descriptor file(open(name.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
  if (file && lock_temporary_file(file.number()) == 0 && is_open_file_at(file.number(), name)) unlink(name.c_str());
}

}  // namespace

TemporaryOutput::TemporaryOutput(std::filesystem::path destination, mode_t mode)
    : destination_(std::move(destination)),
      mode_(mode),
      file_(open_unnamed_file(directory_holding(destination_), mode)) {
  if (file_)
    static_cast<void>(lock_temporary_file(file_.number()));
  else
    take_name();
}

TemporaryOutput::~TemporaryOutput() {
  if (!name_.empty()) unlink(name_.c_str());
}

void TemporaryOutput::take_name() {
  for (int number = 0; name_.empty(); ++number) {
    std::filesystem::path name = destination_;
    name.replace_filename(fmt::format(".orrery-{:016x}-{}.tmp", name_hash(destination_.filename().string()), number));
    remove_if_abandoned(name);
    if (file_) {
      if (link_unnamed_file(file_.number(), name))
        name_ = std::move(name);
      else if (errno != EEXIST)
        refuse_unwritable(destination_, errno);
      continue;
    }
    Descriptor created(open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode_));
    if (!created && errno != EEXIST) refuse_unwritable(destination_, errno);
    // Until it is locked, another writer may take it for abandoned.
    if (!created || lock_temporary_file(created.number()) == EWOULDBLOCK || is_unlinked(created.number())) continue;
    file_ = std::move(created);
    name_ = std::move(name);
    note_own_output(name_);
  }
}

void TemporaryOutput::rename_into_place() {
  take_name();
  if (std::rename(name_.c_str(), destination_.c_str()) != 0) refuse_unwritable(destination_, errno);
  name_.clear();
  sync_directory_of(destination_);
}

void refuse_unwritable(const std::filesystem::path& path, int error) {
  throw BadInput(fmt::format("{}: cannot be written: {}", path.string(), std::generic_category().message(error)));
}

void sync_directory_of(const std::filesystem::path& file) {
  const Descriptor directory(open(directory_holding(file).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (directory) fsync(directory.number());
}

}  // namespace orrery::tools
