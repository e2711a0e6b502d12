// System: all that a folder of algorithms tells the world about itself, declared once: options, roles, messages, facts,
// claims, mutants, operations, workloads and factories. The loader, `orrery describe`, the diagrams and the tests read
// it; none of them knows an algorithm by name.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/doubt.hpp"
#include "algorithms/process/fault_rules.hpp"
#include "algorithms/process/history.hpp"
#include "algorithms/process/initial.hpp"
#include "algorithms/process/measure.hpp"
#include "algorithms/process/node_machine.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/rare_path.hpp"

namespace orrery {

/// How a role is drawn: nothing special, striving for something, in charge.
enum class RoleStyle : std::uint8_t { idle, contending, active };
inline constexpr const auto& role_style_names = enum_names<RoleStyle>;

/// What one class of process shows, keeps and understands: conditions in scenarios are checked against it.
struct ProcessSpec {
  const Shape* face;
  const Shape* state;                ///< null: it can't be walked
  std::vector<const Type*> handled;  ///< types of message
};
/// Of a ProcessOf: nothing is declared twice.
template <class P>
[[nodiscard]] ProcessSpec process_spec() {
  return {&shape_of<decltype(detail::face_of(std::declval<const P&>()))>(), &shape_of<decltype(P::state)>(),
          P::handled()};
}

/// What a role may be of, in the words of a scenario: `holder(L)` is of a word, `suspected(n5)` of a node.
enum class RoleArgument : std::uint8_t { none, word, node };
inline constexpr const auto& role_argument_names = enum_names<RoleArgument>;
/// What it is of this time.
struct RoleOf {
  std::string_view word;  ///< as written
  NodeId node = no_node;  ///< RoleArgument::node
};

struct RoleSpec {
  std::string name;
  RoleStyle style{};
  std::string about;
  /// Whether a node with this face is in the role; if the role has an argument: of anything.
  bool (*held)(const FaceBox& face);
  RoleArgument argument = RoleArgument::none;
  /// Whether the node is in the role of `of`; asked only of nodes that are up. Null without an argument.
  bool (*held_of)(const WorldView& world, NodeId node, const RoleOf& of) = nullptr;
};

/// A type of message between nodes. Types of one family (a request and its reply) share a colour.
struct MessageSpec {
  const Type* type;
  std::uint32_t family = 0;
  bool reply = false;
  std::string (*label)(const Message& message) = nullptr;  ///< a few words for a diagram; null: its fields
  std::string about{};                           ///< who tells whom what; empty: it is a request or a reply
  bool (*is_refusal)(const Message& reply) = nullptr;  ///< whether it rejects its request; null: never
};
struct FactSpec {
  const Type* type;
  std::string about;
  std::string (*label)(const Message& fact) = nullptr;  ///< for a diagram; empty: not drawn; null: its fields
  /// A FactMeaning, or a function if that depends on the fields. Null: routine, but if none of a system's facts has a
  /// meaning, those with a label are decisions.
  std::function<FactMeaning(const Message& fact)> meaning{};
};
/// What it took others to find a mistake, as they published it.
struct PublishedEffort {
  std::string who{};     ///< or with which tool; empty: nobody published any
  std::string effort{};  ///< `3 s, depth 8`
  std::string source{};
};
/// A known real mistake, off by default.
struct MutantSpec {
  std::string name;    ///< family, dot, words
  std::string about;   ///< the wrong behaviour
  std::string breaks;  ///< the claim that should fall first
  std::string source;
  PublishedEffort published{};
  std::string rule{};   ///< the function that it overrides, so that `orrery describe` leads to the code
  std::string needs{};  ///< the condition (needs.hpp) without which it has no effect, such as `nodes>1`
};
[[nodiscard]] inline MutantSpec replacing(std::string_view rule, MutantSpec spec) {
  spec.rule = rule;
  return spec;
}
/// A named set of claims.
struct BundleSpec {
  std::string name;
  std::vector<std::string> claims;
};

[[nodiscard]] inline BundleSpec bundle_of(std::string name, std::span<const ClaimInfo> claims) {
  BundleSpec all{std::move(name), {}};
  for (const ClaimInfo& claim : claims) all.claims.emplace_back(claim.name);
  return all;
}
/// The bundle `reference`, of the early ones among these. A mutant that is listed for another claim runs without it.
[[nodiscard]] inline BundleSpec reference_bundle(std::span<const ClaimInfo> claims) {
  BundleSpec rules{"reference", {}};
  for (const ClaimInfo& claim : claims)
    if (claim.early) rules.claims.emplace_back(claim.name);
  return rules;
}

/// Thrown by OperationSpec::parse; the message says what was expected.
class OperationError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};
/// What an operation means for the evidence of a run.
enum class OperationRole : std::uint8_t {
  request,
  change,  ///< it changes the members or the leader, which is evidence like a fault; see System::shows_change
  hold,    ///< it keeps something for a while, so it has succeeded as long as it has not failed
};
struct OperationSpec {
  std::string name;
  std::string usage;  ///< `put KEY VALUE`
  std::string about;
  Message (*parse)(std::span<const std::string_view> arguments);
  OperationRole role = OperationRole::request;
  const Type* command = nullptr;     ///< the type that `parse` returns; a request need not say
  std::uint32_t node_arguments = 0;  ///< how many of its first arguments are names of nodes, which the loader checks
};
/// For OperationSpec::node_arguments.
inline constexpr std::uint32_t all_arguments = ~std::uint32_t{0};
/// Declares that `spec`, whose commands are of this type, changes the members or the leader.
template <class Command>
[[nodiscard]] OperationSpec change_operation(OperationSpec spec, std::uint32_t node_arguments = 1) {
  spec.role = OperationRole::change;
  spec.command = &type_of<Command>();
  spec.node_arguments = node_arguments;
  return spec;
}

/// What a workload of a scenario asks for, in the words of the format.
struct WorkloadShape {
  std::vector<std::pair<std::string, std::uint32_t>> mix;  ///< operation and weight; empty: the kind's own mix
  std::uint32_t keys = 16;
  /// How unevenly keys are asked for: the sums of the weights of keys 0 to i, by i. Null: all alike.
  std::shared_ptr<const std::vector<std::uint32_t>> key_weights{};
  std::shared_ptr<const std::vector<std::string>> servers{};  ///< what they are called, for operations on them
  std::uint32_t clients = 1;                                  ///< of the workload
  std::shared_ptr<const OptionValues> options{};              ///< of the system; null: its defaults
  std::optional<Spread> job{};                                ///< how long a job takes, if the scenario says
};
/// The number of a key, below shape.keys. The usual one is 0, which has the greatest weight. Complexity: log keys.
[[nodiscard]] inline std::uint32_t pick_key(Picker& picker, const Site& site, const WorkloadShape& shape) {
  if (shape.key_weights == nullptr) return picker.pick(site, shape.keys);
  const std::vector<std::uint32_t>& sums = *shape.key_weights;
  const auto found = std::upper_bound(sums.begin(), sums.end(), picker.pick(site, sums.back()));
  return static_cast<std::uint32_t>(found - sums.begin());
}
/// An operation as its client saw it.
struct SeenOperation {
  NodeId client;
  Duration invoked{};
  Duration finished = Duration::max();  ///< max: not yet
  Outcome outcome = Outcome::unknown;
  const Message& command;
  const Message& result;
};
struct WorkloadSpec {
  std::string kind;
  std::string about;
  std::vector<std::string> operations;  ///< what `mix` may name
  /// The command of arrival number `slot` of a client; its picks are keyed by (client, slot).
  Message (*generate)(Picker& picker, const WorkloadShape& shape, NodeId client, std::uint64_t slot);
  bool retries = false;  ///< its clients keep to an operation's Retry
  /// Which of these operations, all of a run in the order in which they began, were answered ok though a later answer
  /// shows that they are gone: their places in the list. Null: it can't tell.
  std::vector<std::size_t> (*lost)(std::span<const SeenOperation> operations) = nullptr;
  /// With a rate, its clients begin an operation whether those before have ended or not: an open loop. No history of
  /// such operations is judged.
  bool overlaps = false;
  /// With a rate, what was due while its client was busy is left out, and does not wait.
  bool skips = false;
  std::string ignores{};  ///< the keys of a workload that have no effect on this kind, separated by spaces
  std::uint32_t operations_per_job = 0;  ///< 0: its operations do not form jobs
};

/// Nodes that a system brings besides its servers: a storage, monitors, backends, spares. In a scenario the name is a
/// key of `system` that says how many there are, or what each is called, and means all of them in selectors.
struct AddedNodes {
  std::string name;
  std::string about;
  std::string each;                    ///< what one is called before its number: `monitor`; empty: there is always
                                       ///< one, called `name`
  std::uint32_t standard = 1;          ///< how many, where the scenario says nothing
  std::uint32_t max = 1000;            ///< how many there may be
  std::vector<ProcessSpec> processes;  ///< the classes that Parts::added may make for them
  std::vector<std::string> timers{};   ///< by TimerId
  bool runs_commands = false;          ///< the scenario gives a command line for each; without the key there are none
  bool can_join = false;               ///< they are spare servers, which WorkloadShape::servers lists too
};

/// How many mutants a system may have.
inline constexpr std::size_t mutants_max = 256;

/// Who is there and how it is set, for one world.
struct SystemSetup {
  std::vector<NodeId> servers;                                    ///< in rank order
  std::map<std::string, std::vector<NodeId>, std::less<>> added;  ///< by the name of System::added, in rank order
  std::vector<NodeId> clients;
  std::vector<std::string> names;       ///< of all nodes, by NodeId
  std::map<NodeId, std::string> zones;  ///< of the nodes that are in one
  OptionValues options;
  std::map<NodeId, OptionValues> per_node;  ///< what differs there
  std::uint64_t mutants = 0;                ///< bit i: mutant i of the System's list is on
  std::uint64_t rare_paths = 0;             ///< bit i: rare path i of the System's list is armed
  std::uint32_t pct_depth = 0;              ///< above 0: the run is one of pct, and so is any order within a node
  std::array<std::uint64_t, mutants_max / 64 - 1> further_mutants{};  ///< as `mutants`, from mutant 64 on
  std::vector<MachineFault> machine_faults{};  ///< those that the scenario may inject, so that a system can prepare
  bool may_fork = true;                        ///< false: the run does not depend on copying its processes
  Stances stances{};
  ScenarioDelays delays{};  ///< for checkers only

  /// Mutants 64 * `word` to 64 * `word` + 63, a bit each. REQUIRES: word < mutants_max / 64.
  [[nodiscard]] std::uint64_t mutant_bits(std::size_t word) const {
    return word == 0 ? mutants : further_mutants.at(word - 1);
  }
  /// REQUIRES: mutant < mutants_max.
  void switch_on(std::size_t mutant) {
    (mutant < 64 ? mutants : further_mutants.at(mutant / 64 - 1)) |= std::uint64_t{1} << mutant % 64;
  }
  void switch_mutants_off() {
    mutants = 0;
    further_mutants = {};
  }
  /// How many nodes there are, of whatever kind: their ids are below this.
  [[nodiscard]] std::uint32_t node_count() const {
    std::uint32_t count = 0;
    const auto take = [&](const std::vector<NodeId>& nodes) {
      for (const NodeId node : nodes) count = std::max(count, node.value + 1);
    };
    take(servers);
    take(clients);
    for (const auto& [name, nodes] : added) take(nodes);
    return count;
  }
  /// The nodes of System::added under this name; none if there are none.
  [[nodiscard]] std::vector<NodeId> added_called(std::string_view name) const {
    const auto found = added.find(name);
    return found == added.end() ? std::vector<NodeId>() : found->second;
  }
  /// The options as they are at a node.
  [[nodiscard]] OptionValues options_of(NodeId node) const {
    OptionValues values = options;
    if (const auto own = per_node.find(node); own != per_node.end())
      for (const auto& [name, value] : own->second) values[name] = value;
    return values;
  }
  /// The zone that the node is in; empty: in none.
  [[nodiscard]] std::string zone_of(NodeId node) const {
    const auto zone = zones.find(node);
    return zone == zones.end() ? std::string() : zone->second;
  }
  /// What the node is called; without names, its number.
  [[nodiscard]] std::string name_of(NodeId node) const {
    return node.value < names.size() ? names[node.value] : std::to_string(node.value);
  }
};

class Phases;
struct Remarks;
struct Service;

/// Makes the parts of one world. Copyable; holds no state that changes.
struct Parts {
  /// A fresh process, as at each boot; its past comes with on_start.
  std::function<std::unique_ptr<Process>(NodeId node)> server;
  std::function<std::unique_ptr<Process>(NodeId node)> client;
  std::function<std::vector<std::unique_ptr<Judge>>()> judges;
  std::function<std::unique_ptr<Process>(NodeId node)> added{};  ///< for nodes of System::added
  /// What is in a node's journal before its first boot, where the scenario says nothing of that. Absent: no record.
  std::function<std::vector<Message>(NodeId node)> founding{};
  /// Of a system whose servers are programs: the machine of a node, for the life of these parts; null: it has none.
  std::function<NodeMachine*(NodeId node)> machine{};
  /// Of a system whose runs have a setup or final checks (phases.hpp). A world that has them cannot be forked.
  std::shared_ptr<Phases> phases{};
  /// Adds what the report of a run should say besides its verdict (remarks.hpp). Called when the run has ended.
  std::function<void(const WorldView& world, Remarks& remarks)> remark{};
  /// Identifies the flow of a message that is being sent, such as one direction of a connection. If this is set, random
  /// choices are addressed by their ordinal instead of their time, so a small shift in time redraws none of them.
  std::function<std::uint64_t(NodeId from, NodeId to, const Message& message)> flow_of{};
  /// The nodes that the model checker must not crash.
  std::vector<NodeId> reliable{};
  /// Set if the run has clients that the simulator's workloads do not drive: what they have done so far.
  std::function<LoadCounts()> load{};
  /// Asked when the time limit of a liveness property has expired. False: that is no violation, and the limit restarts.
  std::function<bool(std::string_view property, const std::string& evidence)> confirm_timeout{};
  /// The properties and groups that this configuration promises, which are checked unless the scenario excludes them.
  /// Empty: the group that has the system's name, or else every property.
  std::vector<std::string> promised{};
  /// The nodes that never restart after a crash.
  std::vector<NodeId> crash_stop{};
  /// No search crashes a node while this many are down.
  std::optional<std::uint32_t> max_down{};
  /// Set if the system says which faults it is meant to survive, as a C++ test does.
  std::optional<FaultRules> fault_rules{};
  /// Set if its clients must be served again after the faults (service.hpp).
  std::function<Service(const WorldView& world, Duration now)> service{};
  /// The condition (needs.hpp) under which `linearizable` is checked by default although `promised` lacks it. Such a
  /// check spends little time on a hard history, and only warns if it gives up.
  std::string linearizable_if = "never";
};

/// What a user can do about a run that lacks evidence.
struct EvidenceAdvice {
  std::string_view late_faults = R"(let the faults begin before the "recovery" period, and within "budget")";
  std::string_view no_load = R"(add a "workload")";
  std::string_view short_load = "let the load begin before a fault and go on after it";
  std::string_view no_checks = R"(add a property to "check")";
  std::string_view no_faults = R"(add "faults")";
};

/// What has to happen in a run before a main safety property can fail. A campaign is undecided unless it happens in
/// some seed, and so is a run whose scenario names the property.
struct Situation {
  std::string_view property;
  /// If set, it is that the clients' operations conflict: two want one lock at once, or a read follows a write to its
  /// key. See HistorySpec::call.
  std::optional<HistoryCall> (*call)(const Message& command) = nullptr;
  /// Otherwise it is that this fact is observed `times` times.
  const Type* fact = nullptr;
  std::uint64_t times = 1;
  std::string_view missing{};  ///< what to report if it is not: "no replica was ever promoted"
  std::string_view remedy{};
  bool only_if_named = false;  ///< it takes one particular fault, which a sensible campaign may well lack
};

/// How to report that a main liveness property did not come true.
struct OutageText {
  std::string_view property;
  std::string_view symptom;  ///< "no leader was elected"
  /// What the faults that never end have taken away, such as "2 of 4 voters are left". May return an empty text.
  std::string (*cause)(const WorldView& world) = nullptr;
};

struct Exploring;
struct Showing;

/// Nothing here is checked when it is declared: see check_system().
struct System {
  std::string name;  ///< `system.kind` of a scenario
  std::string about;
  std::vector<OptionSpec> options;
  std::vector<ProcessSpec> servers;  ///< the classes that Parts::server may make
  std::vector<ProcessSpec> clients;
  std::vector<AddedNodes> added{};
  std::vector<RoleSpec> roles;
  std::string rank_field;   ///< the face's field that ranks nodes of one role (a term); empty: none
  std::string rank_letter;  ///< how a diagram abbreviates it
  std::vector<MessageSpec> messages;
  std::vector<FactSpec> facts;
  std::vector<std::string> timers;         ///< of servers, by TimerId: what a diagram calls each
  std::vector<std::string> client_timers;  ///< likewise of clients
  std::vector<const Type*> records;        ///< types found in journals and inside other messages, besides the above
  std::vector<BundleSpec> bundles;
  std::vector<MutantSpec> mutants;
  std::vector<RarePath> rare_paths;  ///< at most 64
  std::vector<OperationSpec> operations;
  std::vector<WorkloadSpec> workloads;
  std::vector<MeasureSpec> measures;
  HistorySpec history;  ///< how its operations are judged as a history; no model: they are not
  InitialSpec initial;
  /// The result of an operation in a word or two, as `expect` of a scripted operation has it; null: the values in it.
  std::string (*result_text)(const Message& result) = nullptr;
  std::uint32_t default_nodes = 3;
  /// Throws OptionError when the values contradict each other.
  std::function<Parts(const SystemSetup& setup)> bind;
  /// What it has that deserves a picture of its own (showing.hpp); null: nothing.
  const Showing& (*showing)() = nullptr;
  /// Its servers are programs: they keep files (Parts::machine), can't be copied, and a run of them takes seconds.
  bool runs_programs = false;
  /// Which of its states a search may take for one (exploring.hpp); null: those that are equal in everything.
  const Exploring& (*exploring)() = nullptr;
  /// All values that a text field of a fact can have with this setup, so that a misspelled one is refused. Nothing, or
  /// a null pointer: it can have any.
  std::optional<std::vector<std::string>> (*fact_values)(const SystemSetup& setup, const Type& fact,
                                                         std::string_view field) = nullptr;
  /// Fetches and unpacks the container images of this setup, and returns the digest of each by its name. Called before
  /// runs start, so that parallel seeds do not repeat the work. Null: it has no images.
  Texts (*load_images)(const SystemSetup& setup) = nullptr;
  /// If not empty, the servers are not interchangeable: every run has exactly these.
  std::vector<std::string> server_names{};
  /// The doubts that only its runs can raise.
  std::vector<DoubtSpec> doubts{};
  /// The properties that also hold if the code under test does nothing useful. They are no evidence for a pass.
  std::vector<std::string> generic_claims{};
  EvidenceAdvice evidence_advice{};
  ConfigurationSpace space{};
  /// The few properties without which a pass says little. A result in which one of them was not checked is undecided,
  /// unless the scenario leaves it out or lacks what it needs.
  std::vector<std::string> main_claims{};
  /// The three to five statistics that reports lead with. Empty: those of service_measures().
  std::vector<std::string> main_measures{};
  /// For those main safety properties that can be evaluated without any chance to fail.
  std::vector<Situation> situations{};
  std::vector<OutageText> outage_texts{};
  /// Whether this fact or journal record shows that the members or their roles change. An operation that asks for what
  /// is already so succeeds without one. Null: each such operation that succeeds has changed something.
  bool (*shows_change)(const Message& fact_or_record) = nullptr;

  [[nodiscard]] OperationRole role_of(const Message& command) const {
    for (const OperationSpec& each : operations)
      if (each.command != nullptr && each.command->id == command.type().id) return each.role;
    return OperationRole::request;
  }
};

/// Which mutants are on; `M` is an enum in the order of System::mutants, with at most `most` of them. Free when off:
/// one test of a bit.
template <class M, std::size_t most = 64>
class Mutants {
  static_assert(most % 64 == 0 && most <= mutants_max);

 public:
  Mutants() = default;
  /// The first 64.
  explicit Mutants(std::uint64_t bits) : bits_{bits} {}
  explicit Mutants(const SystemSetup& setup) {
    for (std::size_t word = 0; word < bits_.size(); ++word) bits_[word] = setup.mutant_bits(word);
  }
  template <std::size_t fewer>
  requires(fewer < most) Mutants(const Mutants<M, fewer>& first) {  // NOLINT(google-explicit-constructor)
    std::ranges::copy(first.bits_, bits_.begin());
  }
  [[nodiscard]] bool on(M mutant) const {
    const auto place = static_cast<std::size_t>(mutant);
    if ((bits_[place / 64] >> place % 64 & 1U) != 0) [[unlikely]]
      return true;
    return false;
  }

 private:
  template <class, std::size_t>
  friend class Mutants;

  std::array<std::uint64_t, most / 64> bits_{};
};

}  // namespace orrery
