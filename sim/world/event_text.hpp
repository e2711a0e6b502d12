// Events in words, for people who read of a crash, a hang or a timer: who, and what came to it.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "algorithms/process/ensure.hpp"
#include "sim/world/crash_context.hpp"
#include "sim/world/event.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

/// An ENSURE that failed while a node handled an event; what() ends with the event in words.
class HandlerFailure final : public EnsureFailure {
 public:
  HandlerFailure(const EnsureFailure& cause, const std::string& event);
  HandlerFailure(const EnsureFailure& cause, const WorldSetup& setup, const Event& event);
  [[nodiscard]] const char* what() const noexcept override { return text_.c_str(); }

 private:
  std::string text_;
};

/// Whether this text is that of an EnsureFailure.
[[nodiscard]] bool is_handler_failure(std::string_view text);
/// The text of a run's crash without its event and time: `ENSURE(x) failed in f`.
[[nodiscard]] std::string cause_in(const std::string& failure);

/// What the system calls the timers of this node, by TimerId.
[[nodiscard]] std::span<const std::string> timers_of(const WorldSetup& setup, NodeId node);
/// What the system calls a timer of this node, else `timer 7`.
[[nodiscard]] std::string timer_name(const WorldSetup& setup, NodeId node, TimerId timer);

/// `n2, Note from n1`; `n2, timer give up`; `n2, boot`. `argument` of a timer: its TimerId.
[[nodiscard]] std::string event_text(const WorldSetup& setup, const Event& event);
/// The same of an event in waiting.
[[nodiscard]] std::string event_text(const WorldSetup& setup, const PendingEvent& event);
/// The same of the event that a process was at.
[[nodiscard]] std::string event_text(const WorldSetup& setup, const CrashContext& at);
/// `judging lock.one_holder`: the claims of one judge, the first of many.
[[nodiscard]] std::string judging_text(std::span<const ClaimInfo> claims);

}  // namespace orrery::sim
