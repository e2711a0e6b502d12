// The part of Node that acts as a service manager: it stops the command for the fault `terminate`, and starts it again
// after that fault or by the node's restart policy.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <utility>

#include <fmt/format.h>

#include "tools/intercept/nodes/node.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

// Docker's delays, but for the limit: its one minute would outlast the recovery period of most scenarios.
constexpr Duration restart_delay_min = std::chrono::milliseconds(100);
constexpr Duration restart_delay_max = std::chrono::seconds(1);
constexpr Duration time_to_count_as_started = std::chrono::seconds(10);

}  // namespace

void Node::supervise(Context& context) {
  const NodeId self = context.self();
  const Monotonic now = context.now();
  if (face_.runs && machine_.is_terminated() && kill_at_ == Monotonic::max()) {
    kill_at_ = now + config_.own.at(self).stop_timeout;
    coordinator_.will_restart(self);
    machine_.program().signal_command(stop_signal_of(config_, self));
    turn_at_ = std::min(turn_at_, now);
  } else if (now >= kill_at_) {
    output_.warn(fmt::format("{} did not exit within {} after its stop signal, and was killed",
                             config_.names[self.value], print_duration(config_.own.at(self).stop_timeout)));
    stop(context);
    report_exit(context, 128 + SIGKILL);
  }
  if (now < restart_at_ || machine_.is_terminated()) return;
  restart_at_ = Monotonic::max();
  if (!coordinator_.boot(self, seed_)) return;
  seed_ = mix(seed_, ++restarts_);
  context.observe(Restarted{restarts_});
  start(context);
}

void Node::plan_restart(Context& context, bool was_stopped) {
  restart_at_ = context.now();
  if (!was_stopped) {
    if (context.now() - *started_at_ >= time_to_count_as_started) restart_delay_ = {};
    restart_delay_ = std::clamp(2 * restart_delay_, restart_delay_min, restart_delay_max);
    restart_at_ += restart_delay_;
  }
  commands_.clear();
  coordinator_.will_restart(context.self());
}

Monotonic Node::next_supervision() const {
  if (machine_.is_paused()) return Monotonic::max();
  return std::min(kill_at_, machine_.is_terminated() ? Monotonic::max() : restart_at_);
}

}  // namespace orrery::programs
