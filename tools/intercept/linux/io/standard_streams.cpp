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
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

/// A goroutine can move to another thread in the middle of a line.
LineWriter writer_of(const Thread& thread) {
  const TracedProcess& process = *thread.process;
  return {process.command, thread.int_argument(0), process.own_id, process.is_go ? process.own_id : thread.own_id};
}

/// A script builds one line from the output of several programs: `printf 'total: '; cat total; echo`.
void add_output(LineBuffer& lines, const Kernel& kernel, const Thread& thread, std::string_view bytes) {
  lines.add(writer_of(thread), bytes, [&](const LineWriter& other) {
    const Thread* const earlier = kernel.processes.find(other.thread);
    return earlier == nullptr || (earlier->process != thread.process && is_shell(name_of_thread(earlier->id())) &&
                                  ProcStatus(thread.id()).id("PPid") == earlier->id());
  });
}

bool any_writer(const LineWriter&) { return true; }

class OutputStream final : public HostFile {
 public:
  OutputStream(Descriptor duplicate, const struct stat& status, LineBuffer& lines, bool is_log, int echo = -1)
      : HostFile(std::move(duplicate), status), lines_(lines), is_log_(is_log), echo_(echo) {}

  Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) override {
    if (transfer.is_socket_call || transfer.position) return by_kernel();  // which fails it
    const std::optional<std::string> bytes = transfer.gather(thread.memory(), 0, lines_.capacity());
    if (!bytes) return fails(EFAULT);
    if (is_log_)
      add_output(lines_, kernel, thread, *bytes);
    else
      lines_.add({}, *bytes, any_writer);  // in a protocol, lines that get mixed are a bug of the program
    if (echo_ >= 0) write_fully(echo_, *bytes);
    return returns(static_cast<std::int64_t>(transfer.size()));
  }
  [[nodiscard]] bool intercepts_data() const override { return true; }
  [[nodiscard]] bool is_log() const { return is_log_; }

 private:
  LineBuffer& lines_;
  bool is_log_;
  int echo_;
};

class CommandOutputStream final : public HostFile {
 public:
  CommandOutputStream(Descriptor duplicate, const struct stat& status, std::shared_ptr<CommandStream> stream)
      : HostFile(std::move(duplicate), status), stream_(std::move(stream)) {}

  Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) override {
    if (transfer.is_socket_call || transfer.position) return by_kernel();  // which fails it
    const std::optional<std::string> bytes = transfer.gather(thread.memory(), 0, transfer.size());
    if (!bytes) return fails(EFAULT);
    stream_->add(kernel, thread, *bytes);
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

  Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) override {
    const bool is_read_only = (fcntl(descriptor(), F_GETFL) & O_ACCMODE) == O_RDONLY;
    return transfer.is_socket_call || is_read_only ? by_kernel() : streams_.write_to_sdk(kernel, thread, transfer);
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

CommandStream::CommandStream(LineBuffer* log) : log_(log) {
  Sandbox::Pipe pipe = Sandbox::open_pipe();
  read_end_ = std::move(pipe.read_end);
  write_end_ = std::move(pipe.write_end);
}

void CommandStream::add(const Kernel& kernel, const Thread& thread, std::string_view bytes) {
  constexpr std::size_t tail_size = 2048;
  tail_ += bytes;
  tail_.erase(0, tail_.size() - std::min(tail_.size(), tail_size));
  if (log_ != nullptr) add_output(*log_, kernel, thread, bytes);
}

std::string CommandStream::end(std::uint32_t command) {
  if (log_ != nullptr) log_->end([command](const LineWriter& each) { return each.command == command; });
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
    return std::make_shared<OutputStream>(std::move(duplicate), status, log_, true, terminal_.output);
  if (is_same_pipe(pipes.output, status))
    return std::make_shared<OutputStream>(std::move(duplicate), status, protocol_, false);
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

bool StandardStreams::is_log(File& file) {
  const OutputStream* const stream = file.as<OutputStream>();
  return stream != nullptr ? stream->is_log() : file.as<CommandOutputStream>() != nullptr;
}

Answer StandardStreams::write_to_sdk(const Kernel& kernel, const Thread& thread, const Transfer& transfer) {
  const std::optional<std::string> bytes = transfer.gather(thread.memory(), 0, sdk_.capacity());
  if (!bytes) return fails(EFAULT);
  const bool is_whole_message = thread.int_argument(0) == voidstar_descriptor && !bytes->ends_with('\n');
  add_output(sdk_, kernel, thread, is_whole_message ? *bytes + '\n' : *bytes);
  return returns(static_cast<std::int64_t>(transfer.size()));
}

void StandardStreams::end() {
  for (LineBuffer* const lines : {&log_, &protocol_, &sdk_}) lines->end(any_writer);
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
