// Labels say how a node stands and why; what is measured and repeated each interval stays silent.
#include "algorithms/cluster/monitoring/scenario/labels.hpp"

#include <string>

#include <fmt/format.h>

#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/cluster/monitoring/protocol/messages.hpp"

namespace orrery::monitoring {
namespace {

std::string word_of(Metric metric) { return std::string(name_of(metric)); }
std::string word_of(NodeState state) { return std::string(name_of(state)); }

std::string label_report(const Message& m) { return fmt::format("report {}", m.as<Report>()->sequence); }
std::string label_standing(const Message& m) {
  const auto* standing = m.as<Standing>();
  return word_of(standing->state) + (standing->out && !is_out(standing->state) ? ", suppressed" : "");
}
std::string label_recycle(const Message&) { return "restart"; }

std::string label_nothing(const Message&) { return {}; }
std::string label_state(const Message& m) {
  const auto* changed = m.as<StateChanged>();
  return fmt::format("{}: {}", word_of(changed->state), word_of(changed->cause));
}
std::string label_opened(const Message& m) { return fmt::format("alarm: {}", word_of(m.as<AlarmOpened>()->metric)); }
std::string label_closed(const Message& m) {
  return fmt::format("alarm cleared: {}", word_of(m.as<AlarmClosed>()->metric));
}
std::string label_suppressed(const Message& m) {
  return fmt::format("suppressed, penalty {}", m.as<Suppressed>()->penalty);
}
std::string label_reused(const Message& m) { return fmt::format("used again, penalty {}", m.as<Reused>()->penalty); }
std::string label_stale(const Message&) { return "reports overdue"; }
std::string label_restarted(const Message& m) {
  return m.as<Restarted>()->ordered ? "restarted by monitor" : "out of memory";
}

FactMeaning meaning_of_state(const Message& m) {
  const auto& changed = *m.as<StateChanged>();
  switch (changed.state) {
    case NodeState::healthy:
      return changed.first ? FactMeaning() : FactMeaning::decision("{node} is healthy again");
    case NodeState::degraded:
      return FactMeaning::decision("{node} is degraded ({cause})");
    case NodeState::pressure:
      return FactMeaning::decision("{node} is under {cause} pressure");
    case NodeState::unreachable:
      break;
  }
  return FactMeaning::decision("{node} is considered unreachable");
}
FactMeaning meaning_of_restart(const Message& m) {
  return m.as<Restarted>()->ordered ? FactMeaning::decision("{@} is restarted by its monitor")
                                    : FactMeaning::harm("{@} runs out of memory and restarts");
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> message_specs() {
  return {{&type_of<Report>(), 3, false, label_report, "a node reports its metrics to a monitor"},
          {&type_of<Standing>(), 4, false, label_standing, "a monitor sends a node's status to a balancer"},
          {&type_of<Recycle>(), 4, false, label_recycle, "a monitor tells a node that is low on memory to restart"}};
}

[[gnu::cold]] std::vector<FactSpec> fact_specs() {
  return {
      {&type_of<Sampled>(), "a node samples its own metrics", label_nothing},
      {&type_of<Smoothed>(), "a monitor has processed a report and updated its moving averages", label_nothing,
       FactMeaning{.summary = "{@} counts report {sequence} from {node}"}},
      {&type_of<StateChanged>(), "a monitor changes a node's state", label_state, meaning_of_state},
      {&type_of<AlarmOpened>(), "a metric of a node has reached the threshold that opens an alarm", label_opened},
      {&type_of<AlarmClosed>(), "a metric of a node has fallen below the threshold that closes its alarm",
       label_closed},
      {&type_of<Suppressed>(), "a flapping node is excluded until it is stable", label_suppressed,
       FactMeaning::decision("{node} is suppressed because it is flapping")},
      {&type_of<Reused>(), "a node that was excluded for flapping has been stable for long enough to be used again",
       label_reused, FactMeaning::decision("{node} is stable and no longer suppressed")},
      {&type_of<Stale>(), "a monitor has received no report from a node for too long", label_stale},
      {&type_of<Restarted>(), "a node restarts because it ran out of memory or its monitor told it to", label_restarted,
       meaning_of_restart},
  };
}

[[gnu::cold]] std::vector<IntervalSpec> interval_specs() {
  return {{"suppressed", true, &type_of<Suppressed>(), {&type_of<Reused>()}, "", "node"}};
}

GaugesSpec gauges_spec() {
  GaugesSpec spec;
  spec.sampled = &type_of<Sampled>();
  spec.state = &type_of<StateChanged>();
  spec.whom = "node";
  spec.state_field = "state";
  const auto line = [&](const char* field, const std::string& options) {
    spec.lines.push_back({field, {options + ".leave", options + ".soft", options + ".enter"}});
  };
  line("cpu", "cpu");
  line("memory", "memory");
  line("disk", "storage");
  line("queue", "waiting");
  return spec;
}

}  // namespace orrery::monitoring
