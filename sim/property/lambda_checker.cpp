// Runs the lambdas of one property. Its evidence is whatever the failing lambda was given. Its citations are the
// observations and nodes without which it would not have failed. Leaving some out may break what the lambdas assume, so
// each such trial runs in a child process.
#include <algorithm>
#include <optional>
#include <string_view>

#include <fmt/format.h>

#include "algorithms/node/node_process.hpp"
#include "algorithms/node/user_code.hpp"
#include "algorithms/process/citing_checker.hpp"
#include "algorithms/process/exploring.hpp"
#include "sim/property/checkers.hpp"
#include "sim/property/needed_items.hpp"
#include "sim/property/observation_log.hpp"
#include "sim/world/local_checker.hpp"
#include "sim/world/world.hpp"

namespace orrery::detail {
namespace {

/// Keeps both ends of a long value, because the newest entries of a container are usually last.
std::string value_text(const Shape& shape, const void* value, const Topology& topology) {
  constexpr std::size_t end_size = 120;
  TextPrinter printer(topology.names());
  shape.visit(value, printer);
  const std::string& text = printer.str();
  if (text.size() <= 2 * end_size) return text;
  const std::size_t head = text.rfind(' ', end_size);
  const std::size_t tail = text.find(' ', text.size() - end_size);
  return head < tail && tail != std::string::npos ? text.substr(0, head) + " ..." + text.substr(tail) : text;
}

const StateType* state_type_of(const Property& property) {
  const auto found = std::ranges::find_if(property.clauses, [](const Clause& each) { return each.state != nullptr; });
  return found == property.clauses.end() ? state_type<Stateless> : found->state;
}

bool takes(const Clause& clause, const Message& observed) {
  return clause.observed == (observed.empty() ? nullptr : &observed.type());
}

/// A world in which only some nodes are up.
class PartialWorld final : public WorldView {
 public:
  PartialWorld(const WorldView& whole, std::span<const NodeId> nodes) : whole_(whole), nodes_(nodes) {}

  [[nodiscard]] std::uint32_t node_count() const override { return whole_.node_count(); }
  [[nodiscard]] std::string_view name(NodeId node) const override { return whole_.name(node); }
  [[nodiscard]] const Process& process(NodeId node) const override { return whole_.process(node); }
  [[nodiscard]] bool up(NodeId node) const override { return std::ranges::count(nodes_, node) > 0; }
  [[nodiscard]] Lsn truly_durable(NodeId node) const override { return whole_.truly_durable(node); }

 private:
  const WorldView& whole_;
  std::span<const NodeId> nodes_;
};

class LambdaChecker final : public sim::LocalChecker, public CitingChecker {
 public:
  LambdaChecker(const Property& property, const Topology& topology, RunIsolated run_isolated)
      : info_(property.info()),
        property_(property),
        topology_(topology),
        run_isolated_(run_isolated),
        clauses_(property.clauses),
        state_(state_type_of(property)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return {&info_, 1}; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<LambdaChecker>(*this); }
  [[nodiscard]] const std::vector<std::uint64_t>& calls() const { return calls_; }

  [[nodiscard]] bool concerns(const Step& step) const override {
    const auto is_wanted = [&](const Type* type) { return std::ranges::count(clauses_, type, &Clause::observed) != 0; };
    if (info_.kind == ClaimKind::eventually || is_wanted(nullptr)) return true;
    return std::ranges::any_of(step.effects, [&](const Effect& effect) {
      const auto* const observed = std::get_if<Observe>(&effect);
      return observed != nullptr && is_wanted(&observed->fact.type());
    });
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    bool any_true = false;
    for (const Effect& effect : step.effects)
      if (const auto* const observed = std::get_if<Observe>(&effect))
        any_true |= run_clauses(step, observed->fact, verdicts);
    // The first events are the boots. Until the last of them, "all nodes" would mean only some.
    if (step.event >= step.world.node_count()) any_true |= run_clauses(step, {}, verdicts);
    if (any_true) last_true_ = step.now;
    if (info_.kind == ClaimKind::eventually) verdicts.hold(0, any_true);
    if (info_.kind == ClaimKind::sometimes) verdicts.reach(0, any_true);
  }

  [[nodiscard]] std::string why_not(std::size_t, const WorldView& world, Duration) const override {
    const std::string when = last_true_
                                 ? fmt::format("it was last true at {}, but must be true after the faults have ended",
                                               print_duration(*last_true_))
                                 : "it was never true";
    return when + state_text() + nodes_text(world, topology_, true);
  }

  /// Besides invariants, the model checker finds deadlocks in which a liveness property was never true.
  bool recall(Remembered& memory) const override {
    if (info_.kind == ClaimKind::eventually) memory.note(last_true_ ? 1 : 0, no_node, no_node);
    if (info_.kind != ClaimKind::always) return true;
    if (!std::ranges::any_of(clauses_, &Clause::has_mutable_captures)) {
      memory.note(state_.hash(), no_node, no_node);
      return true;
    }
    // Captures cannot be compared, but they follow from the arguments of all calls so far.
    if (std::ranges::any_of(clauses_, &Clause::reads_cluster)) return false;
    memory.note(calls_hash_, no_node, no_node);
    return true;
  }

  [[nodiscard]] bool is_local() const override {
    return info_.kind != ClaimKind::always || std::ranges::all_of(clauses_, [](const Clause& each) {
             return !each.reads_cluster ||
                    (each.observed == nullptr && each.state == nullptr && !each.has_mutable_captures);
           });
  }

  void cite(std::string_view property, const WorldView& world, ViolationCitations& cites) const override {
    constexpr std::size_t cited_max = 8;
    if (property != info_.name) return;
    if (info_.kind == ClaimKind::eventually) cites.reason = last_true_ ? "no_longer_true" : "never_true";
    if (!failed_at_) return;
    std::vector<NodeId> nodes;
    for (NodeId node{0}; node.value < world.node_count(); ++node.value)
      if (is_alive(world, node)) nodes.push_back(node);
    const std::vector<Observation> all = earlier_.all();
    const auto needed = needed_items(all, [&](const auto& some) { return fails_again(some, {world, nodes}); });
    if (needed && std::ranges::any_of(clauses_, &Clause::reads_cluster))
      cites.nodes = needed_items(nodes, [&](const auto& some) {
                      return fails_again(*needed, {world, some});
                    }).value_or(std::vector<NodeId>());
    // A value that contradicts the initial state as well still contradicts what came before it.
    if (!all.empty() && (!needed || needed->empty())) cites.events.push_back(all.back().event);
    for (std::size_t i = 0; needed && i < needed->size(); ++i)
      if (i < cited_max / 2 || i + cited_max / 2 >= needed->size()) cites.events.push_back((*needed)[i].event);
    if (!failed_at_->value.empty()) cites.events.push_back(failed_at_->event);
  }

 private:
  /// Whether a new checker passes these observations, and then fails where this one did.
  [[nodiscard]] bool fails_again(const std::vector<Observation>& earlier, const PartialWorld& world) const {
    return run_isolated_([&] {
      LambdaChecker fresh(property_, topology_, run_isolated_);
      const auto passes = [&](const Observation& each) { return fresh.passes_again(each, world); };
      return std::ranges::all_of(earlier, passes) && !passes(*failed_at_);
    });
  }

  /// Past states of nodes are not kept, so the lambdas see the present ones.
  bool passes_again(const Observation& observation, const WorldView& world) {
    const NodeId node = observation.node;
    const FaceBox face;
    const Step step{EventKind::fault,
                    node,
                    observation.event,
                    observation.time,
                    no_node,
                    nullptr,
                    world.process(node),
                    face,
                    face,
                    false,
                    {},
                    world};
    return std::ranges::all_of(
        clauses_, [&](Clause& each) { return !takes(each, observation.value) || call(each, step, observation.value); });
  }

  /// Runs the clauses for this observed value, or without one those for every event. Returns whether any was true.
  bool run_clauses(const Step& step, const Message& observed, Verdicts& verdicts) {
    bool any_true = false;
    bool is_remembered = false;
    for (std::size_t i = 0; i < clauses_.size(); ++i) {
      Clause& clause = clauses_[i];
      if (!takes(clause, observed)) continue;
      if (calls_[i]++ == 0 && i < property_.was_called.size() && !*property_.was_called[i])
        *property_.was_called[i] = true;  // only once, because workers share its cache line
      is_remembered |= clause.state != nullptr || clause.has_mutable_captures;
      const bool result = call(clause, step, observed);
      if (!clause.has_verdict) continue;
      any_true |= result;
      if (info_.kind == ClaimKind::always)
        verdicts.check(0, result, step.node, [&] {
          failed_at_ = {step.event, step.node, step.now, observed};
          return evidence(clause, step, observed);
        });
    }
    if (info_.kind == ClaimKind::always && is_remembered && !observed.empty() && !failed_at_)
      earlier_.add({step.event, step.node, step.now, observed});
    return any_true;
  }

  bool call(Clause& clause, const Step& step, const Message& observed) {
    calls_hash_ = mix(calls_hash_, observed.hash());
    bool result = false;
    UserCode(info_.about, nullptr).run([&] {
      result = clause.call(Cluster(topology_, step, !observed.empty()), observed.empty() ? nullptr : observed.value(),
                           state_.value());
    });
    return result;
  }

  [[nodiscard]] std::string evidence(const Clause& clause, const Step& step, const Message& observed) const {
    const std::string_view node = step.world.name(step.node);
    const std::string cause =
        observed.empty()
            ? fmt::format("after an event of {}", node)
            : fmt::format("{} observed {}", node, value_text(observed.type().shape(), observed.value(), topology_));
    return cause + state_text() + (clause.reads_cluster ? nodes_text(step.world, topology_, false) : "");
  }

  [[nodiscard]] std::string state_text() const {
    return state_.is_empty()
               ? ""
               : "; the property's state is now " + value_text(state_.type()->shape(), state_.value(), topology_);
  }

  ClaimInfo info_;
  const Property& property_;
  const Topology& topology_;
  RunIsolated run_isolated_;
  std::vector<Clause> clauses_;  // copies, because a lambda may change what it captured
  std::vector<std::uint64_t> calls_ = std::vector<std::uint64_t>(clauses_.size());
  AnyState state_;
  std::uint64_t calls_hash_ = 0;
  std::optional<Duration> last_true_;
  ObservationLog earlier_;
  std::optional<Observation> failed_at_;  // its value is empty if the lambda takes none
};

/// Visits the checkers of a world, and keeps the counts of one.
struct CallReader final : Remembered {
  std::string_view property;
  std::vector<std::uint64_t> calls;

  bool read(const Judge& checker) override {
    const auto* const own = dynamic_cast<const LambdaChecker*>(&checker);
    if (own != nullptr && own->claims().front().name == property) calls = own->calls();
    return true;
  }
  void note(std::uint64_t, NodeId, NodeId) override {}
};

}  // namespace

std::vector<std::uint64_t> calls_of(const Property& property, const WorldView& world) {
  CallReader reader;
  reader.property = property.id;
  dynamic_cast<const sim::World&>(world).recall(reader);
  return std::move(reader.calls);
}

std::unique_ptr<Judge> make_lambda_checker(const Property& property, const Topology& topology,
                                           RunIsolated run_isolated) {
  return std::make_unique<LambdaChecker>(property, topology, run_isolated);
}

bool is_alive(const WorldView& world, NodeId node) {
  const auto is_paused = [&] {
    const auto* const simulated = dynamic_cast<const sim::World*>(&world);
    return simulated != nullptr && simulated->node(node).status == sim::Status::paused;
  };
  return (world.up(node) || is_paused()) && has_started(world.process(node));
}

std::string nodes_text(const WorldView& world, const Topology& topology, bool with_tasks) {
  constexpr std::size_t phrases_max = 6;
  std::string text;
  for (NodeId node{0}; node.value < topology.members().size(); ++node.value) {
    const auto add = [&](std::string_view phrase) { text += fmt::format("\n{} {}", world.name(node), phrase); };
    if (!is_alive(world, node)) {
      add("is down");
      continue;
    }
    const Behavior& behavior = topology.member(node).behavior;
    if (!behavior.initial.is_empty())
      add("has " + value_text(behavior.initial.type()->shape(), state_of(world.process(node), behavior), topology));
    const auto* const process = world.process(node).as<NodeProcess>();
    if (!with_tasks || process == nullptr) continue;
    const std::vector<std::string> phrases = process->describe_tasks();
    for (std::size_t i = 0; i < std::min(phrases.size(), phrases_max); ++i) add(phrases[i]);
    if (phrases.size() > phrases_max) add(fmt::format("has {} more tasks or queues", phrases.size() - phrases_max));
  }
  return text;
}

}  // namespace orrery::detail
