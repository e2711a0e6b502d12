// Carries bytes between the user's standard streams and those of a command in a node. If the user is at a terminal,
// the command gets a pseudo-terminal of the node's, and otherwise pipes.
#pragma once

#include <array>
#include <string>
#include <utility>
#include <vector>

#include <sys/ioctl.h>
#include <termios.h>

#include "tools/intercept/debug/session.hpp"

namespace orrery::programs {

/// Restores the settings of the user's terminal, if there is one.
class TerminalSettings {
 public:
  explicit TerminalSettings(const UserStreams& user);
  TerminalSettings(const TerminalSettings&) = delete;
  TerminalSettings& operator=(const TerminalSettings&) = delete;
  ~TerminalSettings();

 private:
  int terminal_;
  termios settings_{};
  bool is_terminal_;
};

class StreamRelay {
 public:
  /// `user` must outlive it. Puts the user's terminal in raw mode. Throws NotAllowed.
  StreamRelay(const UserStreams& user, const Sandbox& sandbox);

  [[nodiscard]] bool is_terminal() const { return is_terminal_; }
  [[nodiscard]] std::array<int, 3> command_streams() const;
  /// Whether the thread is blocked until the command's input is readable.
  [[nodiscard]] bool is_awaited_by(const Thread& thread) const;
  [[nodiscard]] bool has_input_ended() const { return !input_.is_open(); }

  /// These do not wait for anything to read, and return whether the command's streams have changed.
  bool pass_output();
  bool pass_input();
  /// Whether the end of a line has been passed to the command since the last call.
  [[nodiscard]] bool take_line_sent() { return std::exchange(is_line_sent_, false); }
  /// Waits until one of the two may have something to do.
  void wait() const;

 private:
  struct Outlet {
    Descriptor from;
    int to = -1;
  };

  bool open_terminal(const Sandbox& sandbox);
  void open_outlet(std::size_t stream, const Descriptor& to);
  bool pass_window_size();

  const UserStreams& user_;
  TerminalSettings settings_;
  bool is_terminal_ = false;
  std::array<Descriptor, 3> command_ends_{Descriptor(), Descriptor(), Descriptor()};
  Descriptor input_;
  std::string unsent_;
  bool is_line_sent_ = false;
  std::vector<Outlet> outlets_;
  winsize window_{};
};

/// Whether the thread is blocked until one of the node's Internet sockets is ready.
[[nodiscard]] bool waits_for_socket(const Thread& thread);

}  // namespace orrery::programs
