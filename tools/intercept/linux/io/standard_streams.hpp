// The standard input, output and error of a node's command. Programs see pipes, but what they write is taken straight
// from their memory, so printing never blocks.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <sys/stat.h>

#include "tools/intercept/linux/io/descriptor.hpp"
#include "tools/intercept/linux/io/line_buffer.hpp"
#include "tools/intercept/linux/io/transfer.hpp"

namespace orrery::programs {

class File;
class Sandbox;
struct Kernel;

/// The simulator's descriptors for a person who talks to a node; -1 if nobody does.
struct UserTerminal {
  int input = -1;   ///< what programs get when they read a standard input that is /dev/null
  int output = -1;  ///< receives a copy of the log
};

/// The standard output and error of a command that runs beside the node's own.
class CommandStream {
 public:
  /// `log`: receives its whole lines, unless it is null. It must outlive the stream. Throws NotAllowed.
  explicit CommandStream(LineBuffer* log);

  /// The end to which the command writes.
  [[nodiscard]] int descriptor() const { return write_end_.get(); }
  void add(const Kernel& kernel, const Thread& thread, std::string_view bytes);
  /// Logs the unfinished lines of the command, and returns the last 2 kB of the output.
  std::string end(std::uint32_t command);

 private:
  Descriptor read_end_;
  Descriptor write_end_;
  LineBuffer* log_;
  std::string tail_;
};

class StandardStreams {
 public:
  /// `sandbox` must outlive it.
  StandardStreams(const Sandbox& sandbox, UserTerminal terminal);

  /// If `duplicate` is the program's end of one of the streams, takes it and returns its File. Otherwise returns null.
  [[nodiscard]] std::shared_ptr<File> open(Descriptor& duplicate, const struct stat& status);

  /// open() recognizes the stream for as long as the caller keeps it.
  [[nodiscard]] std::shared_ptr<CommandStream> add_command_stream(bool is_logged);

  /// If the user's terminal supplies this read of descriptor 0, waits for the user and completes the call.
  [[nodiscard]] std::optional<Answer> read_from_user(const Thread& thread, File& file, const Transfer& transfer) const;
  /// Completes a write to the SDKs' output file, or one of their library.
  [[nodiscard]] Answer write_to_sdk(const Kernel& kernel, const Thread& thread, const Transfer& transfer);

  /// Standard error, and standard output unless that carries a protocol.
  [[nodiscard]] LineBuffer& log() { return log_; }
  [[nodiscard]] static bool is_log(File& file);
  /// What programs send through the library or the output file of Antithesis' SDKs.
  [[nodiscard]] LineBuffer& sdk() { return sdk_; }
  [[nodiscard]] std::vector<std::string> take_protocol_lines() { return protocol_.take_texts(); }
  [[nodiscard]] bool is_truncated() const { return log_.capacity() == 0 || protocol_.capacity() == 0; }
  void end();

  /// The program can read this from its next turn on.
  void add_input(std::string_view bytes) { input_ += bytes; }
  [[nodiscard]] bool can_feed_input() const;
  /// Writes as much of the input as the pipe holds. Returns whether that was anything.
  bool feed_input();

 private:
  const Sandbox& sandbox_;
  UserTerminal terminal_;
  LineBuffer log_;
  LineBuffer protocol_;
  LineBuffer sdk_;
  std::vector<std::weak_ptr<CommandStream>> command_streams_;
  std::string input_;
};

}  // namespace orrery::programs
