// Vocabulary: the tables. A word that is not here is an unknown key, and its nearest neighbour here is what was meant.
#include "sim/scenario/vocabulary.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "algorithms/process/enum_names.hpp"
#include "sim/language/words.hpp"

namespace orrery::scenario {
namespace {

constexpr std::string_view kLatencyHelp = "one-way message latency (a distribution)";
constexpr std::string_view kNoteHelp = "text to show in the diagram";
constexpr std::string_view kOrderedHelp =
    "messages arrive in the order in which they were sent, as over TCP; losing one breaks the connection";

template <std::size_t... Counts>
consteval auto joined(const std::array<Keyword, Counts>&... parts) {
  std::array<Keyword, (Counts + ...)> all{};
  auto at = all.begin();
  ((at = std::ranges::copy(parts, at).out), ...);
  return all;
}

/// What any object may have.
constexpr std::array kPart = std::to_array<Keyword>({{"note", Value::text, kNoteHelp}});
template <std::size_t Count>
consteval auto with_note(const Keyword (&keywords)[Count]) {
  return joined(std::to_array(keywords), kPart);
}

constexpr std::array kTopLevel = std::to_array<Keyword>({
    {"orrery", Value::version, "the format version: 1"},
    {"$schema", Value::text, "the location of the JSON Schema, for editors"},
    {"name", Value::text, "the scenario's name; required"},
    {"about", Value::text, "what the scenario shows, in a few sentences"},
    {"note", Value::text, kNoteHelp},
    {"teach", Value::teach, "information for lessons: title, given, objective, needs, minutes"},
    {"origin", Value::remarks, "the run that a minimized scenario came from"},
    {"extends", Value::files, "a base file, or a list of them, that this file overrides"},
    {"seed", Value::whole, "the first seed (default: 1)"},
    {"runs", Value::count, "how many consecutive seeds to run (default: 1)"},
    {"duration", Value::run_length,
     "the length of the run in simulated time; required unless `stop` is given or `pace` is \"steps\""},
    {"pace", Value::pace,
     "what drives the run: simulated time (\"timed\"), or only the script (\"steps\"), so that nothing happens unless "
     "a step causes it"},
    {"randomness", Value::luck,
     "how random choices are made: by the seed (\"seed\"), or by always taking the default value (\"quiet\")"},
    {"stop", Value::condition, "a condition that ends the run"},
    {"recovery", Value::duration, "the recovery period: faults stop this long before the end of the run (default: 0s)"},
    {"system", Value::system, "the system under test: its kind, nodes and options; required"},
    {"zones", Value::sets, "named sets of nodes that share a location"},
    {"groups", Value::sets, "names for sets of nodes"},
    {"network", Value::network, "latency, loss and other behavior of all links or of specific ones"},
    {"disk", Value::disk, "how disks behave"},
    {"clock", Value::clock, "the clock skew of the nodes"},
    {"per_node", Value::per_node, "overrides of options, disk and clock for specific nodes"},
    {"workload", Value::workload, "the operations that clients invoke"},
    {"faults", Value::faults, "the faults to inject"},
    {"steps", Value::steps, "a script: each action starts when the previous one is done"},
    {"budget", Value::budget, "the fault budget: how much may be faulty at once (default: a minority of the servers)"},
    {"buggify", Value::rare_paths,
     "buggify points, rare code paths that the simulator takes more often: \"seed\", \"off\" or their names"},
    {"mutants", Value::mutants, "seeded bugs to enable"},
    {"strict", Value::flag, "has no effect; accepted for older scenarios"},
    {"check", Value::check, "the properties to check besides those that the configuration promises, or to exclude"},
    {"expect", Value::expect, "the expected outcome of the run (default: \"pass\")"},
    {"variants", Value::variants, "named modifications of the scenario; each is a separate run"},
    {"sweep", Value::sweep,
     "a parameter sweep: for each path of a key in the scenario, the values to try; each combination is a separate "
     "run"},
    {"generate", Value::words,
     "what each seed draws from the system's declarations, where the scenario does not set it: \"all\", or a list of "
     "system, network, disk, clock, workload and faults"},
    {"ask", Value::ask, "questions of an exercise"},
    {"draw", Value::draw, "diagram options"},
    {"explore", Value::explore, "the bounds for model checking with `orrery explore`"},
    {"shrink", Value::shrink, "what the shrinker may lower when it minimizes a failure"},
});
constexpr std::array kRunLength = with_note({
    {"max", Value::duration, "the length of the longest run, for which the times in the scenario are written"},
    {"faults", Value::duration,
     "when the recovery period begins in this run, usually a `pick`; earlier times are compressed to fit"},
    {"after_recovery", Value::duration, "end the run this long after every liveness property has become true"},
    {"grace", Value::duration,
     "extra time for liveness properties, used only by a run that needs it: a random delay ends, and a livelock does "
     "not"},
    {"scale", Value::number,
     "multiplies the times of faults, workloads and properties, and divides rates; no time limit is shortened"},
    {"election", Value::duration,
     "the election time for which the scenario is written; without `scale`, a campaign measures the real one and sets "
     "that"},
});
constexpr std::array kShrink = with_note({
    {"nodes", Value::count,
     "the fewest servers with which the system is correct (default: 1, but for the system `programs` no server is "
     "removed)"},
    {"counts", Value::words, "variables of `system.environment` that hold a count, such as of requests or clients"},
    {"lists", Value::words,
     "variables of `system.environment` that hold a list of words, of which any one may be used alone"},
    {"seconds", Value::text, "the variable of `system.environment` that holds how many seconds the load lasts"},
    {"duration", Value::flag,
     "whether `duration` may be lowered although that kills the drivers earlier (default: false)"},
});
constexpr std::array kExplore = with_note({
    {"at", Value::text,
     "where the search starts: a time in the run, or \"end\" for after the steps (default: at boot)"},
    {"terms", Value::whole, "how many new terms, or epochs, may begin (default: 1)"},
    {"timers", Value::whole,
     "how many timers may fire besides those that start a new term or epoch (default: 2, or 0 if the system reads no "
     "clock)"},
    {"crashes", Value::whole, "how many nodes may crash (default: 0)"},
    {"restarts", Value::whole, "how many crashed nodes may restart (default: all)"},
    {"wipes", Value::whole, "how many nodes may lose their disk (default: 0)"},
    {"drops", Value::whole, "how many connections may break, on ordered links (default: 0)"},
    {"partitions", Value::whole, "how many times all connections of a node may break (default: 0)"},
    {"duplicates", Value::whole, "how many messages may be duplicated (default: 0)"},
    {"ops", Value::words,
     "the operations that clients may invoke, each once and in order for each client: \"put x 1\", \"c2: get x\""},
    {"instant_disks", Value::flag,
     "whether every disk sync (fsync) completes before anything else happens (default: false)"},
});
constexpr std::array kTeach = with_note({
    {"title", Value::text, "the title that students see instead of `name`; it should not give the answer away"},
    {"given", Value::words,
     "rules and settings that a student needs in order to answer, as sentences; printed on the exercise sheet"},
    {"objective", Value::text, "what the reader will learn"},
    {"needs", Value::files, "prerequisite scenarios, such as basics/first-run"},
    {"minutes", Value::count, "how many minutes the lesson takes"},
});
constexpr std::array kDraw = with_note({
    {"view", Value::text,
     "the kind of diagram: space-time, past, log, timeline, history, states, links, ring, sweep ..."},
    {"from", Value::duration, "the start of the time window"},
    {"to", Value::duration, "the end of the time window"},
    {"nodes", Value::nodes, "the nodes to show"},
    {"show", Value::words, "the events that the diagram is about, each as EVENTS or \"EVENTS: caption\""},
    {"only", Value::words, "the kinds of events to show"},
    {"rename", Value::display_names, "display names for nodes, roles, message types or words of labels"},
    {"hide", Value::words, "the nodes, messages and facts to omit; the last two by type or by a label's first word"},
    {"order", Value::words, "the nodes that come first, in this order"},
    {"highlight", Value::words, "the nodes, message types or words of labels to emphasize"},
    {"direction", Value::text, "the direction in which time runs: down, right"},
    {"theme", Value::text, "the color theme"},
    {"size", Value::text, "the page size"},
    {"time", Value::text, "the time axis: linear, compressed, events"},
    {"event", Value::count, "the number of the event to focus on"},
    {"messages", Value::count, "the maximum number of messages to show"},
    {"pages", Value::count, "the maximum number of pages"},
    {"build", Value::count, "the number of stages in which the diagram is revealed"},
    {"x", Value::words, "the x axis: a path listed in `sweep`, or a statistic"},
    {"y", Value::words, "the y axis: statistics"},
    {"by", Value::words, "settings that `sweep` varies; the chart has one curve for each of their values"},
    {"footer", Value::text, "whether the footer shows the file, seed and properties: on, off"},
    {"packets", Value::text, "whether to draw the packets of unmodified binaries instead of their requests: on, off"},
    {"variants", Value::words, "the two variants to show side by side"},
});
constexpr std::array kSystem = with_note({
    {"kind", Value::system_kind, "the system under test; required"},
    {"nodes", Value::servers, "the number of servers (named n1, n2, ...), or their names"},
});
constexpr std::array kQualities = std::to_array<Keyword>({
    {"latency", Value::spread, kLatencyHelp},
    {"loss", Value::chance, "probability that a message is lost"},
    {"duplicate", Value::chance, "probability that a message is duplicated"},
    {"reorder", Value::chance,
     "probability that a message is delayed by a second latency, so that others can overtake it"},
    {"corrupt", Value::chance, "probability that a message is corrupted, and therefore discarded"},
    {"bandwidth", Value::bandwidth, "bytes per second, such as 1MB/s"},
    {"queue", Value::size, "bytes that can be queued for a bandwidth-limited link, such as 64KiB"},
    {"ordered", Value::flag, kOrderedHelp},
});
constexpr std::array kNetwork =
    joined(kQualities,
           with_note({{"links", Value::links, "the same settings for specific links; later entries take precedence"}}));
constexpr std::array kLink = joined(
    std::to_array<Keyword>({{"link", Value::link, "the links that this entry applies to: n1->n2, a<->b; required"}}),
    kQualities, kPart);
constexpr std::array kDisk = with_note({
    {"sync", Value::spread, "how long a sync (fsync) takes (a distribution)"},
    {"size", Value::size, "the capacity, such as 64KiB (default: unlimited)"},
    {"blocks", Value::flag,
     "whether a stalled sync blocks the whole process, as in a single-threaded server (default: false)"},
});
constexpr std::array kClock = with_note({
    {"offset", Value::signed_spread, "how far the wall clock is ahead (a distribution, sampled for each node)"},
    {"drift_ppm", Value::integers,
     "how much faster the clocks run, in parts per million: a number or a range such as \"-50..50\""},
});
constexpr std::array kPerNode = with_note({
    {"disk", Value::disk, "how these nodes' disks behave"},
    {"clock", Value::clock, "the clock skew of these nodes"},
    {"initial", Value::initial,
     "what these nodes have on disk when they first boot, such as a term and a log; each system defines its own keys"},
    {"picks", Value::picks, "the outcomes of the random choices that these nodes make when they first boot"},
});
constexpr std::array kWorkload = with_note({
    {"id", Value::name, "a name for the workload"},
    {"kind", Value::workload_kind, "one of the system's workloads, which determines the operations; required"},
    {"clients", Value::clients,
     "the number of clients (they take the next free names c1, c2, ...), or their names (default: 1)"},
    {"rate", Value::rate, "open loop: the total rate of operations over all clients, such as 100/s"},
    {"think", Value::duration, "closed loop: how long a client waits before its next operation"},
    {"job", Value::spread,
     "for locks: how long a client works while it holds a lock (a distribution); rate and think then count whole jobs"},
    {"mix", Value::mix, "relative weights of operations"},
    {"reads", Value::chance, "the fraction of reads; the rest are writes"},
    {"keys", Value::count, "the number of keys (default: 16)"},
    {"skew", Value::skew, "the distribution of keys, such as zipf(1.1) (default: uniform)"},
    {"timeout", Value::duration, "how long a client waits before it gives up on an operation"},
    {"retry", Value::retry, "how clients retry when they get no response"},
    {"from", Value::duration, "when the workload starts (default: 0s)"},
    {"until", Value::duration,
     "when the last operation is generated; operations queued by then still run (default: the end of the run)"},
    {"chance", Value::chance, "probability that this entry is included in a given run; the seed decides"},
});
constexpr std::array kRetry = with_note({
    {"attempts", Value::count, "the maximum number of attempts (default: until the timeout)"},
    {"backoff", Value::duration, "the additional wait before a retry (default: 0s)"},
    {"budget", Value::number, "the retry budget: how many retries a client may make per request (default: unlimited)"},
});
constexpr std::array kScript = with_note({
    {"id", Value::name, "a name for the workload"},
    {"clients", Value::clients,
     "the number of clients (they take the next free names c1, c2, ...), or their names (default: 1)"},
    {"ops", Value::operations, "operations that run one after another"},
    {"repeat", Value::count, "how many times to run the list (default: 1)"},
    {"timeout", Value::duration, "how long a client waits before it gives up on an operation"},
    {"chance", Value::chance, "probability that this entry is included in a given run; the seed decides"},
});
constexpr std::array kOperation = with_note({
    {"id", Value::name, "a name for the operation, used in conditions and expectations"},
    {"op", Value::operation,
     "the operation, such as \"put x 1\", or a list of words if arguments contain spaces; required"},
    {"at", Value::spread, "the operation is not invoked before this time (a distribution)"},
    {"when", Value::condition, "the operation is not invoked before this condition is true"},
    {"after", Value::spread, "an additional delay after `at` or `when` is satisfied (a distribution)"},
    {"to", Value::nodes, "the node to send the operation to (default: the client chooses)"},
    {"timeout", Value::duration, "how long the client waits before it gives up"},
    {"expect", Value::result, "the expected outcome, such as \"ok 1\" or \"fail | unknown\""},
});
constexpr std::array kBudget = with_note({
    {"nodes", Value::budget_nodes, "how many servers may be faulty at once: a number, or \"minority\""},
    {"zones", Value::whole, "how many zones may have faulty nodes"},
    {"clock", Value::duration, "the maximum skew that random faults may cause between the servers' wall clocks"},
});
constexpr std::array kClaim = with_note({
    {"property", Value::claim, "a property or property group of the system, checked with the `within` given here"},
    {"id", Value::name, "a name for a property defined here"},
    {"always", Value::condition, "an invariant: the condition must be true after every event"},
    {"never", Value::condition, "an invariant: the condition must be false after every event"},
    {"eventually", Value::condition, "a liveness property: the condition must become true once faults have stopped"},
    {"settles", Value::condition,
     "a liveness property: the condition must become true once faults have stopped, and stay true"},
    {"sometimes", Value::condition, "a reachability property: the condition should become true in some run"},
    {"within", Value::duration, "the time limit for `eventually` and `settles`"},
});
constexpr std::array kExpect = with_note({
    {"if", Value::fitting, "this expectation applies only if the scenario has these values: {path: value}"},
    {"violates", Value::claims, "the property that must be violated, or a list of which any one must be"},
    {"before", Value::duration, "the violation must occur before this time"},
    {"node", Value::name, "the violation must occur at this node"},
    {"sometimes", Value::claims, "reachability properties that must be reached"},
    {"not_reached", Value::claims, "reachability properties that must not be reached"},
    {"ops", Value::results, "the expected outcomes of operations: {id: result}"},
    {"stats", Value::stats, "tests of statistics: {name: test}"},
    {"state", Value::state, "tests of expressions at the end of the run: {expression: test}"},
});

constexpr std::array kPublished = with_note({
    {"published", Value::test, "the published value, or a bound such as `<= 12`; required"},
    {"within", Value::chance, "the allowed deviation, as a fraction of the published value"},
    {"ci", Value::chance,
     "the level of the measured confidence interval that must contain the published value, such as 0.99"},
    {"source", Value::text, "where it was published; required"},
});

constexpr std::array kAction = std::to_array<Keyword>({
    {"id", Value::name, "a name for the action; its random choices are derived from this name"},
    {"note", Value::text, kNoteHelp},
    {"at", Value::spread, "when the action starts (a distribution)"},
    {"every", Value::spread, "the interval at which the action repeats (a distribution)"},
    {"when", Value::condition,
     "the action starts when this condition becomes true; `trigger` selects the node whose event made it so"},
    {"from", Value::spread, "the action cannot be triggered before this time (a distribution)"},
    {"after", Value::spread,
     "the delay from the action's trigger (`at`, `every` or `when`) to its start (a distribution)"},
    {"times", Value::count,
     "the maximum number of times that the action starts (default: 1, or unlimited with `every`)"},
    {"chance", Value::chance, "probability that this entry is included in a given run; the seed decides"},
    {"for", Value::spread, "how long the fault lasts (a distribution)"},
    {"until", Value::time_or_condition, "the time or condition that ends the fault"},
    {"permanent", Value::flag,
     "the fault continues through the recovery period (`recovery`), and liveness is checked while it is active"},
    {"stagger", Value::spread, "the action affects its nodes one at a time, at this interval (a distribution)"},
    {"heal_order", Value::heal_order, "the order in which nodes recover: \"same\" or \"shuffled\""},
    {"as", Value::name,
     "a name for the nodes that the action affects, so that other actions and conditions can refer to them"},
});
constexpr std::array kParameters = std::to_array<Keyword>({
    {"lose", Value::lose,
     "what the disk loses in a crash: nothing, unsynced (writes since the last fsync), torn (the same, and a write may "
     "be cut short) or all. With unsynced and torn, the seed decides how much is lost; with `randomness`: \"quiet\", "
     "all unsynced data is"},
    {"factor", Value::number, "the factor by which the fault slows things down"},
    {"probability", Value::chance, "the fraction of messages affected, as a probability for each (default: 1)"},
    {"of", Value::nodes,
     "the nodes to partition (default: the servers); for DNS and TCP faults, the peers whose names or connections "
     "are affected (default: all)"},
    {"direction", Value::direction, "which direction of traffic is blocked: both, in, out"},
    {"latency", Value::spread, kLatencyHelp},
    {"loss", Value::chance, "probability that a message is lost"},
    {"duplicate", Value::chance, "probability that a message is duplicated"},
    {"reorder", Value::chance,
     "probability that a message is delayed by a second latency, so that others can overtake it"},
    {"corrupt", Value::chance, "probability that a message is corrupted, and therefore discarded"},
    {"bandwidth", Value::bandwidth, "bytes per second"},
    {"queue", Value::size, "bytes that can be queued for a bandwidth-limited link"},
    {"by", Value::signed_spread, "the amount of time (a distribution)"},
    {"sync", Value::spread, "how long a sync (fsync) takes (a distribution)"},
    {"records", Value::count, "how many records, or how many sectors of an unmodified binary's files (default: 1)"},
    {"calls", Value::failing_calls, "which system calls fail: write, sync, or a read of some sectors"},
    {"path", Value::text, "for unmodified binaries: the affected files, such as data/*.log (default: all)"},
    {"clock", Value::clock_kind, "which clock is affected: wall, monotonic or both"},
    {"ppm", Value::integers, "the clock drift in parts per million: a number or a range such as \"-500..500\""},
    {"to", Value::nodes,
     "for `pin`: the duration that the random choice returns; for `op`: the node to send the operation to"},
    {"rate", Value::rate, "the total rate of operations over all clients, such as 100/s"},
    {"client", Value::name, "the client that invokes the operation (default: the first client)"},
    {"timeout", Value::duration, "how long the client waits before it gives up"},
    {"expect", Value::result, "the expected outcome, such as \"ok 1\" or \"fail | unknown\""},
    {"command", Value::text, "the command line to run; placeholders such as {ip:n2} are expanded"},
    {"new_command", Value::text,
     "for unmodified binaries: the node's command line from this restart on; {command} expands to the original one"},
    {"new_image", Value::text, "for unmodified binaries: the node's container image from this restart on"},
    {"new_address", Value::flag, "for unmodified binaries: the node starts again with a new IP address"},
    {"rolling", Value::flag,
     "for unmodified binaries: restarts one node at a time, each once the one before it is ready again"},
    {"error", Value::dns_error, "how lookups fail: servfail (default), nxdomain, or timeout (no response)"},
    {"idle", Value::duration, "how long a connection may carry no segment before it is dropped"},
    {"syscall", Value::text,
     "for unmodified binaries: the fault starts right after a system call of one of these kinds, such as \"fsync, "
     "rename\""},
});
constexpr std::array kStepVerbs = std::to_array<Keyword>({
    {"op", Value::operation, "makes a client invoke an operation: \"put x 1\", or a list if arguments contain spaces"},
    {"assert", Value::condition, "a condition that must be true at this point"},
    {"run", Value::duration,
     "runs the simulation normally for this long; with \"pace\": \"steps\", liveness properties are checked only "
     "during this step, timed from its start"},
    {"deliver", Value::messages, "delivers these in-flight messages and no others"},
    {"fire", Value::text, "fires a node's timer; \"retry c1\" fires the timer `retry` of c1"},
    {"settle", Value::nodes, "delivers messages and completes syncs among these nodes until none are left"},
    {"persist", Value::nodes, "completes the oldest pending sync of each of these nodes"},
    {"freeze", Value::flag,
     "true: from this step on, faults and workloads end, links and disks take no time, and every random choice takes "
     "its default value; crashed nodes stay down"},
});
constexpr std::array kStepKeys = std::to_array<Keyword>({
    {"id", Value::name, "a name for the step's action or operation; its random choices are derived from this name"},
    {"note", Value::text, kNoteHelp},
    {"at", Value::spread, "the step does not start before this time"},
    {"when", Value::condition, "the step waits until this condition is true"},
    {"within", Value::duration, "the time limit for `when`"},
    {"after", Value::spread, "an additional delay before the step starts, after `at` or `when` is satisfied"},
    {"picks", Value::picks,
     "the outcomes of this step's random choices, in a run whose other choices take their defaults"},
});
constexpr std::array kStepParameters = std::to_array<Keyword>({
    {"client", Value::name, "for an `op` step: the client that invokes the operation (default: the only client)"},
    {"to", Value::nodes, "for an `op` step: the node to send the operation to (default: the client chooses)"},
    {"timeout", Value::duration, "for an `op` step: how long the client waits before it gives up"},
    {"expect", Value::result, "for an `op` step: the expected outcome, such as \"ok 1\" or \"fail | unknown\""},
    {"only", Value::messages, "for a `settle` step: deliver only these messages"},
    {"until", Value::condition, "for a `settle` step: stop when this condition is true"},
});
constexpr std::array kQuestion = with_note({
    {"id", Value::name, "a name for the question, so that a variant can reword it"},
    {"question", Value::text, "the text of the question; required"},
    {"options", Value::answers, "the possible answers: strings, or {text, if}; required"},
    {"answer", Value::expression,
     "an expression whose value is the correct option; a node selector evaluates to the name of the node that it "
     "matches, or to \"nobody\""},
    {"explain", Value::text, "the explanation, for the answer sheet"},
    {"view", Value::text,
     "the diagram shown with the question on exercise sheets, such as ring or timeline (default: that of `draw`)"},
    {"when", Value::condition, "the question is asked when this condition becomes true"},
    {"at", Value::spread, "the question is asked at this time (default: at the start)"},
    {"after", Value::spread, "an additional delay before the question is asked, after `at` or `when` is satisfied"},
    {"judge", Value::time_or_condition,
     "the time or condition at which the options are evaluated (default: when the question is asked)"},
});
constexpr std::array kOption = with_note({
    {"text", Value::text, "the text of the option; required"},
    {"if", Value::condition,
     "the option is correct if this condition is true; without it, the option is never correct"},
});
constexpr std::array kReserved = std::to_array<std::string_view>({
    "servers", "clients", "all",   "rest",   "of",     "minority", "majority", "and",
    "or",      "not",     "is",    "by",     "nobody", "sent",     "lost",     "delivered",
    "fact",    "op",      "fault", "healed", "count",  "since",    "true",     "false",
});

}  // namespace

std::span<const Keyword> top_level_keys() { return kTopLevel; }
std::span<const Keyword> system_keys() { return kSystem; }
std::span<const Keyword> part_keys() { return kPart; }
std::span<const Keyword> teach_keys() { return kTeach; }
std::span<const Keyword> draw_keys() { return kDraw; }
std::span<const Keyword> explore_keys() { return kExplore; }
std::span<const Keyword> shrink_keys() { return kShrink; }
std::span<const Keyword> duration_keys() { return kRunLength; }
std::span<const Keyword> network_keys() { return kNetwork; }
std::span<const Keyword> link_keys() { return kLink; }
std::span<const Keyword> disk_keys() { return kDisk; }
std::span<const Keyword> clock_keys() { return kClock; }
std::span<const Keyword> per_node_keys() { return kPerNode; }
std::span<const Keyword> workload_keys() { return kWorkload; }
std::span<const Keyword> script_keys() { return kScript; }
std::span<const Keyword> operation_keys() { return kOperation; }
std::span<const Keyword> retry_keys() { return kRetry; }
std::span<const Keyword> budget_keys() { return kBudget; }
std::span<const Keyword> claim_keys() { return kClaim; }
std::span<const Keyword> expect_keys() { return kExpect; }
std::span<const Keyword> published_keys() { return kPublished; }
std::span<const Keyword> question_keys() { return kQuestion; }
std::span<const Keyword> option_keys() { return kOption; }
std::span<const Keyword> step_verbs() { return kStepVerbs; }
std::span<const Keyword> step_keys() { return kStepKeys; }
std::span<const Keyword> step_parameters() { return kStepParameters; }
std::span<const Keyword> action_keys() { return kAction; }
std::span<const Keyword> action_parameters() { return kParameters; }

std::vector<KeyTable> key_tables() {
  return {{"", kTopLevel},          {"teach", kTeach},          {"draw", kDraw},
          {"system", kSystem},      {"network", kNetwork},      {"network.links", kLink},
          {"disk", kDisk},          {"clock", kClock},          {"per_node", kPerNode},
          {"workload", kWorkload},  {"workload", kScript},      {"workload.ops", kOperation},
          {"faults", kAction},      {"faults", kParameters},    {"budget", kBudget},
          {"check", kClaim},        {"expect", kExpect},        {"steps", kStepVerbs},
          {"steps", kStepKeys},     {"steps", kStepParameters}, {"ask", kQuestion},
          {"ask.options", kOption}, {"workload.retry", kRetry}, {"expect.stats", kPublished},
          {"explore", kExplore},    {"shrink", kShrink},        {"duration", kRunLength}};
}

std::string_view verb_key(sim::Verb verb) { return verb == sim::Verb::erring ? "flaky" : orrery::name_of(verb); }

std::vector<std::string> fault_verbs() {
  std::vector<std::string> keys;
  for (const sim::FaultKind& kind : sim::fault_kinds()) keys.emplace_back(verb_key(kind.verb));
  return keys;
}

const sim::FaultKind* fault_with_verb(std::string_view key) {
  static const auto by_verb = [] {
    std::map<std::string_view, const sim::FaultKind*> kinds;
    for (const sim::FaultKind& kind : sim::fault_kinds()) kinds.emplace(verb_key(kind.verb), &kind);
    return kinds;
  }();
  const auto found = by_verb.find(key);
  return found == by_verb.end() ? nullptr : found->second;
}

bool has_word(std::string_view list, std::string_view word) { return sim::has_word(list, word); }

const Keyword* find_keyword(std::span<const Keyword> keywords, std::string_view name) {
  const auto found = std::ranges::find_if(keywords, [&](const Keyword& keyword) { return keyword.name == name; });
  return found == keywords.end() ? nullptr : &*found;
}

std::vector<std::string> names_of_keywords(std::span<const Keyword> keywords) {
  std::vector<std::string> names;
  for (const Keyword& keyword : keywords) names.emplace_back(keyword.name);
  return names;
}

bool is_reserved(std::string_view word) { return sim::contains(kReserved, word); }

}  // namespace orrery::scenario
