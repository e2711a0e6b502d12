// sign_of() names the sign of each kind of fault, and counter_of() says where the world counts it.
#include "sim/faults/fault_impacts.hpp"

#include <algorithm>
#include <utility>

#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {
namespace {

using ImpactSign = FaultImpacts::Sign;

ImpactSign sign_of(Verb verb, bool has_machine) {
  using enum FaultImpacts::Sign;
  if (has_machine && fault_kind(verb).disk) return files_hit;
  switch (verb) {
    case Verb::crash:
    case Verb::pause:
    case Verb::slow:
    case Verb::replace:
    case Verb::disk_wipe:
    case Verb::clock_jump:
    case Verb::clock_drift:
      return has_machine ? none : node_talks;  // an unmodified binary can do its work without messages
    case Verb::erring:
      return message_lost;
    case Verb::partition:
    case Verb::isolate:
    case Verb::cut:
    case Verb::degrade:
      return link_hit;
    case Verb::disk_lie:
    case Verb::disk_stall:
    case Verb::disk_slow:
      return sync;
    case Verb::disk_rot:
    case Verb::disk_lose:
    case Verb::disk_misdirect:
      return journal_read;
    case Verb::disk_full:
    case Verb::disk_error:
      return write_refused;
    case Verb::load:
      return workload_runs;
    case Verb::dns_slow:
    case Verb::dns_fail:
    case Verb::dns_stale:
    case Verb::tcp_reset:
    case Verb::tcp_truncate:
    case Verb::tcp_drop_idle:
      return machine_hit;
    case Verb::drop:  // these four fire once for each message
    case Verb::delay:
    case Verb::duplicate:
    case Verb::hold:
    case Verb::restart:
    case Verb::pin:
    case Verb::op:
    case Verb::terminate:
    case Verb::exec:
    case Verb::pause_thread:
      break;
  }
  return none;
}

/// Null if its `chance` has left the workload out.
const StreamSetup* stream_loaded_by(const Plan& plan, const Action& action) {
  const auto found = std::ranges::find(plan.streams, action.workload, &StreamSetup::workload);
  return found == plan.streams.end() ? nullptr : &*found;
}

/// It never decreases.
std::uint64_t counter_of(const World& world, const Plan& plan, const FaultImpacts::Watch& watch) {
  const Action& action = plan.faults[watch.action];
  const NodeMachine* const machine = world.machine_of(watch.node);
  switch (watch.sign) {
    case ImpactSign::none:
      return 1;
    case ImpactSign::node_talks:
      return world.counters().talks(watch.node) ? 1 : 0;
    case ImpactSign::link_hit:
      return world.network().has_hit(watch.action) ? 1 : 0;
    case ImpactSign::journal_read:
      return world.node(watch.node).counts.journal_reads;
    case ImpactSign::files_hit:
      return machine != nullptr && machine->has_applied_disk_fault(action.key) ? 1 : 0;
    case ImpactSign::machine_hit:
      return machine != nullptr && machine->has_applied_fault(watch.instance) ? 1 : 0;
    case ImpactSign::message_lost:
      return world.node(watch.node).counts.flaky_losses;
    case ImpactSign::sync:
      return world.node(watch.node).counts.syncs;
    case ImpactSign::write_refused:
      return world.node(watch.node).counts.refused_writes;
    case ImpactSign::workload_runs:
      if (const StreamSetup* const stream = stream_loaded_by(plan, action))
        return static_cast<std::uint64_t>(std::clamp(world.now(), stream->from, stream->until).count());
  }
  return 0;
}

bool ends_with_fault(ImpactSign sign) { return sign >= ImpactSign::message_lost; }

/// A node that crashes and restarts at once has still lost its memory.
bool ends_at_once(const Action& action) {
  return action.lasting && action.lasting->upper() <= Duration(0) && action.verb != Verb::crash &&
         action.verb != Verb::terminate;
}

/// Whether the action's parameters are those that `node`, or with no_node any node, has without it.
bool has_neutral_parameters(const Plan& plan, const Action& action, NodeId node) {
  const NodeSetup usual = node == no_node ? NodeSetup() : plan.nodes[node.value];
  const bool is_by_zero = action.by == Spread::fixed(Duration(0));
  switch (action.verb) {
    case Verb::slow:
      return action.factor == Node::normal_speed;
    case Verb::delay:
    case Verb::dns_slow:
      return is_by_zero;
    case Verb::clock_jump:
      return is_by_zero || (action.clock == ClockKind::monotonic && action.by.upper() <= Duration(0));
    case Verb::clock_drift:
      return action.ppm.is_fixed() && action.ppm.lo == usual.drift_ppm;
    case Verb::disk_slow:
      return action.sync == usual.sync;
    case Verb::load: {
      const StreamSetup* const stream = stream_loaded_by(plan, action);
      return stream != nullptr && stream->interval == action.interval;
    }
    default:
      return false;
  }
}

std::string_view why_no_message_was_hit(Verb verb) {
  switch (verb) {
    case Verb::cut:
      return "the cut lost no message";
    case Verb::degrade:
      return "it lost, delayed, duplicated or reordered no message";
    default:
      return "the partition lost no message";
  }
}

}  // namespace

void FaultImpacts::on_start(const Injection& fault) {
  if (prove(fault) || ends_at_once(fault.action) || has_neutral_parameters(*fault.plan, fault.action, fault.node))
    return;
  const Sign sign = sign_of(fault.action.verb, fault.world.machine_of(fault.node) != nullptr);
  const bool is_own = ends_with_fault(sign) || sign == Sign::machine_hit;
  Watch watch{fault.instance.action, sign, fault.node, is_own ? fault.instance.number : 0};
  if (ends_with_fault(sign) || sign == Sign::journal_read) watch.before = counter_of(fault.world, *fault.plan, watch);
  const auto is_same = [&](const Watch& each) { return each.action == watch.action && each.node == watch.node; };
  if (is_own || std::ranges::none_of(watches_, is_same)) watches_.push_back(watch);
  prove(fault);
}

void FaultImpacts::on_end(const Injection& fault) {
  if (prove(fault)) return;
  std::erase_if(watches_, [&](const Watch& each) {
    return ends_with_fault(each.sign) && each.instance == fault.instance.number && each.node == fault.node;
  });
}

bool FaultImpacts::prove(const Injection& fault) {
  const std::uint32_t action = fault.instance.action;
  if (is_proven_[action]) return true;
  const auto shows_sign = [&](const Watch& each) {
    return each.action == action && counter_of(fault.world, *fault.plan, each) > each.before;
  };
  if (std::ranges::none_of(watches_, shows_sign)) return false;
  std::erase_if(watches_, [&](const Watch& each) { return each.action == action; });
  is_proven_[action] = true;
  return true;
}

/// In a run without any message, every node takes part.
bool FaultImpacts::has_impact(const World& world, const Plan& plan, std::size_t action) const {
  return is_proven_[action] || std::ranges::any_of(watches_, [&](const Watch& each) {
           return each.action == action && (counter_of(world, plan, each) > each.before ||
                                            (each.sign == Sign::node_talks && world.counters().sent == 0));
         });
}

std::string_view why_no_effect(const World& world, const Plan& plan, const Action& action, bool found_live_target) {
  if (ends_at_once(action)) return R"(its "for" is 0s)";
  if (has_neutral_parameters(plan, action, no_node)) return "its parameters change nothing";
  if (fault_kind(action.verb).target == FaultTarget::messages) return "it met no message";
  if (action.verb == Verb::restart) return "its node was not down";
  const bool has_files = std::ranges::any_of(plan.system_setup.servers,
                                             [&](NodeId server) { return world.machine_of(server) != nullptr; });
  const ImpactSign sign = sign_of(action.verb, has_files);
  if (!found_live_target && !has_files && !action.lasts() && fault_kind(action.verb).disk)
    return "the disk had too few records";
  if (!found_live_target) return "its node was down, or already had such a fault";
  switch (sign) {
    case ImpactSign::link_hit:
      return why_no_message_was_hit(action.verb);
    case ImpactSign::journal_read:
      return "its node never restarted, so it never read the damaged records";
    case ImpactSign::files_hit:
      return "it met no file, write, sync or read";
    case ImpactSign::machine_hit:
      return "it met no DNS lookup or TCP connection";
    case ImpactSign::message_lost:
      return "its node lost no message";
    case ImpactSign::sync:
      return "its node synced nothing meanwhile";
    case ImpactSign::write_refused:
      return "its node wrote nothing meanwhile";
    case ImpactSign::workload_runs:
      return "its workload did not run meanwhile";
    case ImpactSign::none:
    case ImpactSign::node_talks:
      break;
  }
  return "its node takes no part, because it is no member or exchanged no message";
}

}  // namespace orrery::sim
