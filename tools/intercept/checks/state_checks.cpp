// A TCP segment is new if it extends its stream, which a retransmission does not.
#include "tools/intercept/checks/state_checks.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/measure/running_statistics.hpp"
#include "sim/plan/bind_names.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/plan/syscall_trigger.hpp"
#include "tools/intercept/linux/net/segment.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {
namespace {

class NewDataTest {
 public:
  bool operator()(NodeId from, const Send& packet) {
    if (const auto* const datagram = packet.message.as<Datagram>()) return !datagram->unreachable;
    const auto* const segment = packet.message.as<Segment>();
    if (segment == nullptr || segment->bytes.empty()) return false;
    std::uint64_t& sent = stream_ends_[{from, packet.to, segment->number, segment->by_opener}];
    const std::uint64_t end = segment->first + segment->bytes.size();
    return std::exchange(sent, std::max(sent, end)) < end;
  }

 private:
  std::map<std::tuple<NodeId, NodeId, std::uint32_t, bool>, std::uint64_t> stream_ends_;
};

bool names_role(const sim::Nodes& nodes) {
  return std::ranges::any_of(nodes.terms, [](const sim::Term& term) {
    return term.meaning.kind == sim::Meaning::Kind::role && !term.negated;
  });
}

bool waits_for_state(const sim::Action& action) {
  const auto is_change = [](const sim::ConditionLiteral& literal) {
    const auto* const fact = std::get_if<sim::FactAtom>(&literal.atom);
    return fact != nullptr &&
           (fact->type.text == type_of<StateChanged>().name || fact->type.text == type_of<spec::RaftRecord>().name);
  };
  return action.when && std::ranges::all_of(action.when->any_of, [&](const sim::Conjunction& all_of) {
           return std::ranges::any_of(all_of, is_change);
         });
}

/// Whether correct programs may never give the fault an occasion, however many seeds are run.
bool depends_on_programs(const sim::World& world, const sim::Action& action, bool had_target) {
  const sim::FaultKind& kind = sim::fault_kind(action.verb);
  using enum sim::Verb;
  constexpr std::array of_sockets{dns_slow, dns_fail, dns_stale, tcp_reset, tcp_truncate, tcp_drop_idle};
  const bool needs_io =
      kind.target == sim::FaultTarget::messages || kind.disk || std::ranges::count(of_sockets, action.verb) > 0;
  const bool blocks_links =
      kind.target == sim::FaultTarget::link || kind.target == sim::FaultTarget::partition || action.verb == isolate;
  return waits_for_state(action) || sim::waits_for_syscall(action) ||
         (!had_target && sim::any_selector(action, names_role)) ||
         (action.is_optional() && (needs_io || (blocks_links && world.counters().sent == 0)));
}

}  // namespace

std::vector<spec::RecordKind> printed_record_kinds() { return spec::record_kinds(NewDataTest()); }

void review_fields(sim::Plan plan, RunNotes& notes) {
  const auto is_declared = [&](const std::string& field) {
    const auto has = [&](const ProcessSpec& process) { return process.face->find(field) != nullptr; };
    return std::ranges::any_of(plan.system->servers, has) || std::ranges::any_of(plan.system->clients, has);
  };
  const std::set<std::string>& printed = notes.printed_fields();
  for (const sim::Path& path : sim::bind_names(plan)) {
    if (path.steps.empty() || sim::is_statistic(plan, path)) continue;
    const std::string& field = path.steps.front().name.text;
    if (is_declared(field)) continue;
    notes.count(sim::obligation_id(sim::topics::field, field), printed.count(field), doubts::field,
                fmt::format("a condition reads the field \"{}\", but the programs printed {}", field,
                            printed.empty() ? "no fields" : fmt::format("only {}", fmt::join(printed, ", "))),
                "pattern:leader");
  }
}

void require_evaluation(const sim::World& world, std::string_view property, std::string_view why_not,
                        std::string_view remedy, sim::ObligationWriter list) {
  const sim::Plan& plan = sim::driver_of(world).plan();
  if (plan.is_minimized) return;
  const bool is_counted_later = std::ranges::count(plan.named_claims, property) > 0;
  for (const sim::ClaimReport& claim : world.claims())
    if (claim.info.name == property && !claim.ignored)
      list.count(sim::obligation_id(sim::topics::property, property), is_counted_later ? 0 : claim.checks,
                 sim::doubts::property, fmt::format("{} was never evaluated, because {}", property, why_not), remedy);
}

void waive_inapplicable_faults(const sim::World& world, RunNotes& notes) {
  const std::vector<sim::Action>& faults = sim::driver_of(world).plan().faults;
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const sim::Action& action = faults[i];
    const sim::Faults::ActionState& state = sim::faults_of(world).actions()[i];
    // One seed that owes the fault would outweigh all that waive it, so this also covers those that leave it out.
    if (action.chance && (state.fired > 0 || depends_on_programs(world, action, state.had_target)))
      notes.writer().waive(
          sim::obligation_id(sim::topics::fault, action.id), 0,
          fmt::format(R"(the fault "{}" waits for something that the programs did not do)", action.id));
  }
}

}  // namespace orrery::programs
