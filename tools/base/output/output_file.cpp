#include "tools/base/output/output_file.hpp"

#include <cerrno>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/input/run_inputs.hpp"
#include "tools/base/output/output_directory.hpp"

namespace orrery::tools {

OutputFile::OutputFile(const std::filesystem::path& path, OutputKind kind, OutputOptions options)
    : destination_(path), options_(options) {
  destination_.check_replaceable(kind);
  const char* const name = destination_.path.c_str();
  const mode_t mode = options.is_private ? 0600 : 0666;
  if (destination_.standard_stream >= 0)
    direct_ = Descriptor(fcntl(destination_.standard_stream, F_DUPFD_CLOEXEC, 0));
  else if (destination_.is_stream)
    direct_ = Descriptor(open(name, O_WRONLY | O_CLOEXEC));
  else if (options.mode == WriteMode::atomic)
    temporary_.emplace(destination_.path, mode);
  else
    direct_ = Descriptor(
        open(name, O_WRONLY | O_CREAT | O_CLOEXEC | (options.mode == WriteMode::append ? O_APPEND : O_TRUNC), mode));
  if (!temporary_ && !direct_) refuse_unwritable(destination_.path, errno);
  if (destination_.is_stream) return;
  // Some file systems have no permissions, so a failure here is not an error.
  if (struct stat old{}; stat(name, &old) == 0 && (temporary_ || options.is_private))
    fchmod(descriptor(), options.is_private ? mode : old.st_mode & 0777);
  note_own_output(destination_.path);
}

void OutputFile::write(std::string_view text) {
  constexpr std::size_t buffer_size = std::size_t{1} << 16;
  buffer_ += text;
  if (buffer_.size() >= buffer_size || options_.mode != WriteMode::atomic) write_buffer();
}

void OutputFile::write_buffer() {
  if (error_ == 0 && !write_fully(descriptor(), buffer_)) error_ = errno;
  buffer_.clear();
}

void OutputFile::flush() {
  write_buffer();
  if (error_ != 0 && error_ != EPIPE) refuse_unwritable(destination_.path, error_);
}

void OutputFile::commit() {
  flush();
  if (destination_.is_stream) return;
  if (fsync(descriptor()) != 0 && errno != EINVAL && errno != ENOTSUP) refuse_unwritable(destination_.path, errno);
  if (const OutputDirectory* const directory = OutputDirectory::holding(destination_.path)) {
    if (temporary_) directory->preserve(destination_.path);
    directory->record(destination_.path, descriptor());
  }
  if (temporary_)
    temporary_->rename_into_place();
  else
    sync_directory_of(destination_.path);
}

void write_output(const std::filesystem::path& path, OutputKind kind, std::string_view text, OutputOptions options) {
  OutputFile file(path, kind, options);
  file.write(text);
  file.commit();
}

}  // namespace orrery::tools
