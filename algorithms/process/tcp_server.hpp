// A process that models a server behind TCP also derives from TcpServer. A crash that loses nothing is a `kill -9`: the
// machine stays up, so its kernel resets the open connections and refuses new ones. After any other crash the machine
// has no power, and is silent. The simulator keeps the dead process until the next boot, and asks it what peers see.
#pragma once

#include <vector>

#include "algorithms/process/effect.hpp"
#include "algorithms/process/message.hpp"

namespace orrery {

class TcpServer {
 public:
  virtual ~TcpServer() = default;

  /// The process is killed. Returns what its peers receive in place of the replies that it owes them.
  [[nodiscard]] std::vector<Send> kill() {
    is_killed_ = true;
    return resets();
  }
  /// What the sender of `message` receives while the node is down; empty: nothing.
  [[nodiscard]] Message answer(const Message& message) const { return is_killed_ ? refusal(message) : Message(); }

 protected:
  /// ECONNRESET for each request in progress.
  [[nodiscard]] virtual std::vector<Send> resets() const { return {}; }
  /// ECONNREFUSED for `message`, as a message that its sender handles. Empty if the sender would not react.
  [[nodiscard]] virtual Message refusal(const Message& message) const = 0;

 private:
  bool is_killed_ = false;
};

}  // namespace orrery
