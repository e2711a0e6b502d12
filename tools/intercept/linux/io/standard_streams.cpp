// Input is written only between turns, so what a program finds in the pipe is the same in every run.
#include "tools/intercept/linux/io/standard_streams.hpp"

#include <algorithm>
#include <cerrno>
#include <climits>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include "tools/intercept/linux/io/host_file.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"
#include "tools/intercept/linux/sandbox/sdk_files.hpp"
#include "tools/intercept/linux/sandbox/sdk_library.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

class OutputStream final : public HostFile {
 public:
  OutputStream(Descriptor duplicate, const struct stat& status, LineBuffer& lines, int echo = -1)
      : HostFile(std::move(duplicate), status), lines_(lines), echo_(echo) {}

  Answer write(Kernel&, Thread& thread, const Transfer& transfer) override {
    if (transfer.is_socket_call || transfer.position) return by_kernel();  // which fails it
    const std::optional<std::string> bytes = transfer.gather(thread.memory(), 0, lines_.capacity());
    if (!bytes) return fails(EFAULT);
    lines_.add(*bytes);
    if (echo_ >= 0) write_fully(echo_, *bytes);
    return returns(static_cast<std::int64_t>(transfer.size()));
  }
  [[nodiscard]] bool intercepts_data() const override { return true; }

 private:
  LineBuffer& lines_;
  int echo_;
};

class CommandOutputStream final : public HostFile {
 public:
  CommandOutputStream(Descriptor duplicate, const struct stat& status, std::shared_ptr<CommandStream> stream)
      : HostFile(std::move(duplicate), status), stream_(std::move(stream)) {}

  Answer write(Kernel&, Thread& thread, const Transfer& transfer) override {
    if (transfer.is_socket_call || transfer.position) return by_kernel();  // which fails it
    const std::optional<std::string> bytes = transfer.gather(thread.memory(), 0, transfer.size());
    if (!bytes) return fails(EFAULT);
    stream_->add(*bytes);
    return returns(std::ssize(*bytes));
  }
  [[nodiscard]] bool intercepts_data() const override { return true; }

 private:
  std::shared_ptr<CommandStream> stream_;
};

/// The file itself stays empty, so it makes no difference how programs open it.
class SdkOutputFile final : public HostFile {
 public:
  SdkOutputFile(Descriptor duplicate, const struct stat& status, StandardStreams& streams)
      : HostFile(std::move(duplicate), status), streams_(streams) {}

  Answer write(Kernel&, Thread& thread, const Transfer& transfer) override {
    const bool is_read_only = (fcntl(descriptor(), F_GETFL) & O_ACCMODE) == O_RDONLY;
    return transfer.is_socket_call || is_read_only ? by_kernel() : streams_.write_to_sdk(thread, transfer);
  }
  [[nodiscard]] bool intercepts_data() const override { return true; }

 private:
  StandardStreams& streams_;
};

bool is_sdk_output(const Descriptor& file, const struct stat& status) {
  return S_ISREG(status.st_mode) && status.st_size == 0 &&
         link_target(fmt::format("/proc/self/fd/{}", file.get())).ends_with(sdk_output_file);
}

class InputStream final : public HostFile {
 public:
  using HostFile::HostFile;
  [[nodiscard]] bool has_outside_input() const override { return true; }
};

bool refers_to(int descriptor, const struct stat& status) {
  struct stat own {};
  return fstat(descriptor, &own) == 0 && own.st_dev == status.st_dev && own.st_ino == status.st_ino;
}

bool is_same_pipe(const Sandbox::Pipe& pipe, const struct stat& status) {
  return refers_to(pipe.read_end.get(), status);
}

}  // namespace

void LineBuffer::add(std::string_view bytes) {
  bytes = bytes.substr(0, capacity_);
  capacity_ -= bytes.size();
  for (std::size_t end = 0; (end = bytes.find('\n')) != std::string_view::npos; bytes.remove_prefix(end + 1))
    lines_.push_back(std::exchange(partial_, {}).append(bytes.substr(0, end)));
  partial_ += bytes;
}

void LineBuffer::add_line(std::string line) {
  if (capacity_ == 0) return;
  line.resize(std::min(line.size(), capacity_ - 1));
  capacity_ -= line.size() + 1;
  lines_.push_back(std::move(line));
}

void LineBuffer::end() {
  if (!partial_.empty()) lines_.push_back(std::exchange(partial_, {}));
}

CommandStream::CommandStream(LineBuffer* log) : log_(log) {
  Sandbox::Pipe pipe = Sandbox::open_pipe();
  read_end_ = std::move(pipe.read_end);
  write_end_ = std::move(pipe.write_end);
}

void CommandStream::add(std::string_view bytes) {
  constexpr std::size_t tail_size = 2048;
  tail_ += bytes;
  tail_.erase(0, tail_.size() - std::min(tail_.size(), tail_size));
  if (log_ == nullptr) return;
  for (std::size_t end = 0; (end = bytes.find('\n')) != std::string_view::npos; bytes.remove_prefix(end + 1))
    log_->add_line(std::exchange(partial_, {}).append(bytes.substr(0, end)));
  partial_ += bytes;
}

std::string CommandStream::end() {
  if (!partial_.empty()) log_->add_line(std::exchange(partial_, {}));
  return tail_;
}

StandardStreams::StandardStreams(const Sandbox& sandbox, UserTerminal terminal)
    : sandbox_(sandbox),
      terminal_(terminal),
      log_(sandbox.limits().output),
      protocol_(sandbox.limits().output),
      sdk_(sandbox.limits().output) {}

std::shared_ptr<File> StandardStreams::open(Descriptor& duplicate, const struct stat& status) {
  if (is_sdk_output(duplicate, status)) return std::make_shared<SdkOutputFile>(std::move(duplicate), status, *this);
  if (!S_ISFIFO(status.st_mode)) return nullptr;
  const Sandbox::Pipes& pipes = sandbox_.pipes();
  if (is_same_pipe(pipes.log, status))
    return std::make_shared<OutputStream>(std::move(duplicate), status, log_, terminal_.output);
  if (is_same_pipe(pipes.output, status))
    return std::make_shared<OutputStream>(std::move(duplicate), status, protocol_);
  if (is_same_pipe(pipes.input, status)) return std::make_shared<InputStream>(std::move(duplicate), status);
  for (const std::weak_ptr<CommandStream>& each : command_streams_)
    if (std::shared_ptr<CommandStream> stream = each.lock(); stream && refers_to(stream->descriptor(), status))
      return std::make_shared<CommandOutputStream>(std::move(duplicate), status, std::move(stream));
  return nullptr;
}

std::shared_ptr<CommandStream> StandardStreams::add_command_stream(bool is_logged) {
  std::erase_if(command_streams_, [](const auto& each) { return each.expired(); });
  auto stream = std::make_shared<CommandStream>(is_logged ? &log_ : nullptr);
  command_streams_.push_back(stream);
  return stream;
}

std::optional<Answer> StandardStreams::read_from_user(const Thread& thread, File& file,
                                                      const Transfer& transfer) const {
  const HostFile* const host =
      terminal_.input >= 0 && thread.int_argument(0) == STDIN_FILENO ? file.as<HostFile>() : nullptr;
  if (host == nullptr || host->description() != "/dev/null") return std::nullopt;
  std::string bytes(std::min<std::uint64_t>(transfer.size(), PIPE_BUF), '\0');
  ssize_t count = 0;
  while ((count = ::read(terminal_.input, bytes.data(), bytes.size())) < 0 && errno == EINTR) {
  }
  if (count < 0) return fails(errno);
  bytes.resize(static_cast<std::size_t>(count));
  return transfer.scatter(thread.memory(), 0, bytes) ? returns(count) : fails(EFAULT);
}

Answer StandardStreams::write_to_sdk(const Thread& thread, const Transfer& transfer) {
  const std::optional<std::string> bytes = transfer.gather(thread.memory(), 0, sdk_.capacity());
  if (!bytes) return fails(EFAULT);
  const SdkMessages::Writer writer{thread.process->own_id, thread.int_argument(0)};
  sdk_.add(writer, *bytes);
  if (thread.int_argument(0) == voidstar_descriptor) sdk_.end(writer);  // the library sends whole messages
  return returns(static_cast<std::int64_t>(transfer.size()));
}

void StandardStreams::end() {
  log_.end();
  protocol_.end();
}

bool StandardStreams::can_feed_input() const {
  pollfd room{sandbox_.pipes().input.write_end.get(), POLLOUT, 0};
  return !input_.empty() && poll(&room, 1, 0) > 0;
}

bool StandardStreams::feed_input() {
  if (input_.empty()) return false;
  const ssize_t written = ::write(sandbox_.pipes().input.write_end.get(), input_.data(), input_.size());
  if (written > 0) input_.erase(0, static_cast<std::size_t>(written));
  return written > 0;
}

}  // namespace orrery::programs
