// Values: the table. Patterns are put together from the few below.
#include "sim/scenario/values.hpp"

#include <array>

#include "sim/plan/action.hpp"

// Patterns are texts that are put together, which only the preprocessor can do with literals.
#define ORRERY_DECIMAL "[0-9]+(\\.[0-9]+)?"
#define ORRERY_TIME "(ns|us|ms|s|m|h)"
#define ORRERY_DURATION ORRERY_DECIMAL ORRERY_TIME
#define ORRERY_SIZE ORRERY_DECIMAL "(B|kB|MB|GB|KiB|MiB|GiB)"
#define ORRERY_LUCKY_SPREAD "exp\\( *" ORRERY_DURATION " *\\)|tail\\( *" ORRERY_DURATION " *, *" ORRERY_DURATION " *\\)"
#define ORRERY_WHOLE "[-+]?[0-9]+"
// The rule of sim/language/identifiers.hpp. It lists what is excluded, because not every validator knows \p{L}.
#define ORRERY_NAME                                                                                                  \
  "(?![0-9])[^\\u0000-/:-@\\[-^`{-\\u00bf\\u00d7\\u00f7\\u2000-\\u200b\\u200e-\\u2bff\\u3000-\\u3004\\u3008-\\u3020" \
  "\\ufe10-\\ufe6f\\ufeff-\\uff65\\uffe0-\\uffff]+"

namespace orrery::scenario {
namespace {

constexpr std::array<std::string_view, 2> kPaces{"timed", "steps"};
constexpr std::array<std::string_view, 2> kLucks{"seed", "quiet"};
constexpr std::array<std::string_view, 2> kHealOrders{"same", "shuffled"};

constexpr std::string_view kTerm =
    "[ QUANTITY of ] TERM { & TERM }; QUANTITY: 2, 1/3, minority, majority; TERM: [!] a node, role, zone, group, `as` "
    "name, servers, clients, all or [NODES, ...]";

constexpr std::array kValues = std::to_array<ValueSpec>({
    {Value::version, "version", "the format version", "1", "1", ""},
    {Value::text, "text", "a string", "\"...\"", "\"the switch fails\"", ""},
    {Value::name, "name", "a name", "letters of any script, digits and _, not starting with a digit", "gc_pause",
     "^" ORRERY_NAME "$"},
    {Value::flag, "flag", "a boolean", "true | false", "true", ""},
    {Value::whole, "whole", "a whole number, 0 or more", "0, 1, 2 ...", "7", ""},
    {Value::count, "count", "a whole number, 1 or more", "1, 2, 3 ...", "20", ""},
    {Value::number, "number", "a number", "a JSON number", "2.5", ""},
    {Value::chance, "chance", "a probability", "a JSON number from 0 to 1", "0.01", ""},
    {Value::duration, "duration", "a length of time, as an exact decimal", "NUMBER(ns | us | ms | s | m | h)", "1.5s",
     "^" ORRERY_DURATION "$"},
    {Value::spread, "spread",
     "a distribution of durations, sampled at each use: fixed, uniform, exponential or long-tailed",
     "DURATION | DURATION..DURATION | exp(MEAN) | tail(MEDIAN, P99.9)", "1ms..5ms",
     "^(" ORRERY_DURATION "(\\.\\." ORRERY_DURATION ")?|" ORRERY_LUCKY_SPREAD ")$"},
    {Value::signed_spread, "signed_spread", "a distribution of durations that may be negative",
     "the same forms as a distribution of durations (spread), with an optional - before each duration", "-5ms..5ms",
     "^([-+]?" ORRERY_DURATION "(\\.\\.[-+]?" ORRERY_DURATION ")?|" ORRERY_LUCKY_SPREAD ")$"},
    {Value::rate, "rate", "events per unit of time", "NUMBER/(ns | us | ms | s | m | h)", "100/s",
     "^" ORRERY_DECIMAL "/" ORRERY_TIME "$"},
    {Value::size, "size", "bytes", "NUMBER(B | kB | MB | GB | KiB | MiB | GiB)", "64KiB", "^" ORRERY_SIZE "$"},
    {Value::bandwidth, "bandwidth", "bytes per second", "SIZE/s", "1MB/s", "^" ORRERY_SIZE "/s$"},
    {Value::integers, "integers", "a whole number, or a range to choose from at random", "NUMBER | \"LOW..HIGH\"",
     "-500..500", "^" ORRERY_WHOLE "(\\.\\." ORRERY_WHOLE ")?$"},
    {Value::skew, "skew", "a skewed distribution of keys", "zipf(EXPONENT)", "zipf(1.1)",
     "^zipf\\( *" ORRERY_DECIMAL " *\\)$"},

    {Value::nodes, "selector", "a set of nodes; a list of selectors means their union", kTerm, "1 of servers & !old",
     ""},
    {Value::link, "link", "directed links between nodes", "NODES -> NODES | NODES <-> NODES", "n1->[n2,n3]", ""},
    {Value::messages, "messages", "messages selected by type, by link, or both; #k is the kth match",
     "[ TYPE[*] [ [FIELD op VALUE, ...] ] [ #K | #I..[J] ] ] [ LINK ]", "Ping[round>0]#2 n1->n3", ""},
    {Value::condition, "condition", "a predicate that is evaluated after each event; `and` binds tighter than `or`",
     "[not] ATOM { (and | or) [not] ATOM }; ATOM: (sent | delivered | lost) MESSAGES | fact NAME[[...]] [by NODES] | "
     "op "
     "ID (invoked | ok | failed | unknown | done) | fault ID (started | ended) | healed | NODES is NODES | EXPRESSION "
     "(== | != | < | <= | > | >=) EXPRESSION, such as op read == nil",
     "fact Committed[index>=5] by n1", ""},
    {Value::expression, "expression", "a value to compare",
     "NUMBER | DURATION | true | false | \"TEXT\" | count(NODES) | since(FAULT) | op ID | TERM { .FIELD | [INDEX] }; "
     "op ID is the operation's result once it is ok (nil if a read found nothing); fields are looked up in a process's "
     "observable state, then in its full state; INDEX is a number, or a node if the list has one entry per node",
     "n1.match_index[n3]", ""},
    {Value::time_or_condition, "time_or_condition", "a point in time, or a condition that marks one",
     "DURATION | CONDITION", "op w1 done", ""},
    {Value::pin, "pin", "one random choice of a process", "NODE.SITE[#K]", "n1.backoff#2",
     "^" ORRERY_NAME "\\.[^#]+(#[1-9][0-9]*)?$"},
    {Value::result, "result", "the outcome of an operation", "(ok | fail | unknown | open) [RESULT] { | ... }",
     "ok 1 | unknown", "^ *(ok|fail|unknown|open)( .*|\\|.*)?$"},
    {Value::test, "test", "a test of a value",
     "VALUE | (== | != | < | <= | > | >=) VALUE | LOW..HIGH; a value is a number or a duration", "< 3s", ""},

    {Value::pace, "pace", "whether time or the script drives the run", "\"timed\" | \"steps\"", "timed", "", kPaces},
    {Value::luck, "randomness", "how random choices are made: by the seed, or with default values (\"quiet\")",
     "\"seed\" | \"quiet\"", "quiet", "", kLucks},
    {Value::partition, "partition", "groups of nodes that cannot reach each other, or a partition shape",
     "[[NODE, ...], ..., [\"rest\"]] | \"halves\" | \"one\" | \"bridge\" | \"overlapping-majorities\" | \"random\"",
     "[[\"n1\", \"n2\"], [\"rest\"]]", "", std::span(sim::partition_shape_names).subspan(1)},
    {Value::lose, "lose",
     "what the disk loses in a crash. With unsynced and torn, the seed decides how much unsynced data is lost, "
     "possibly none; with \"randomness\": \"quiet\" all of it is lost",
     "", "torn", "", enum_names<sim::Lose>},
    {Value::direction, "direction", "which direction of a node's traffic is blocked", "", "in", "",
     enum_names<sim::Direction>},
    {Value::clock_kind, "clock_kind", "which clock of a node", "", "wall", "", enum_names<sim::ClockKind>},
    {Value::failing_calls, "failing_calls", "which system calls fail with an I/O error", "", "sync", "",
     enum_names<FailingCalls>},
    {Value::dns_error, "dns_error", "how a DNS lookup fails", "", "nxdomain", "", enum_names<DnsError>},
    {Value::heal_order, "heal_order", "the order in which nodes recover", "", "same", "", kHealOrders},
    {Value::budget_nodes, "budget_nodes", "how many servers may be faulty at once", "NUMBER | \"minority\"", "2", ""},

    {Value::system_kind, "system_kind", "the system under test: see `orrery list systems`", "", "echo", ""},
    {Value::workload_kind, "workload_kind", "one of the system's workloads: see `orrery list workloads`", "", "kv", ""},
    {Value::claim, "claim", "a property or a property group: see `orrery list claims`", "NAME | FAMILY.NAME",
     "echo.remembers", ""},
    {Value::claims, "claims", "a property, or a list of properties", "CLAIM | [CLAIM, ...]", "echo.remembers", ""},
    {Value::mutants, "mutants", "mutants (seeded bugs) to enable: see `orrery list mutants`", "[FAMILY.NAME, ...]",
     "[\"echo.answer_before_durable\"]", ""},

    {Value::files, "files", "file paths, relative to this file", "FILE | [FILE, ...]", "base.json", ""},
    {Value::words, "words", "a string, or a list of strings", "TEXT | [TEXT, ...]", "kv.ops.ok", ""},
    {Value::remarks, "remarks", "a free-form object for other tools", "{...}", "{\"minutes\": 10}", ""},
    {Value::teach, "teach", "information about a lesson", "{title, given, objective, needs, minutes}",
     "{\"minutes\": 10}", ""},
    {Value::draw, "draw", "diagram options", "{view, from, to, ...}", "{\"view\": \"space-time\"}", ""},
    {Value::display_names, "display_names", "the names to show in diagrams", "{OLD: NEW, ...}",
     "{\"c1\": \"Client 1\"}", ""},
    {Value::explore, "explore", "the bounds for model checking", "{terms, timers, crashes, ops, ...}",
     "{\"crashes\": 1}", ""},
    {Value::picks, "picks",
     "fixed outcomes for random choices, listed by the name of the call site that makes them; each is an index that "
     "counts from 0",
     "{SITE: [NUMBER, ...], ...}", "{\"disk.survivors\": [1]}", ""},
    {Value::system, "system", "the system under test and its options", "{kind, nodes, OPTION ...}",
     "{\"kind\": \"echo\"}", ""},
    {Value::servers, "servers",
     "the number of servers or their names; for unmodified binaries, names with their commands",
     "NUMBER | [NAME, ...] | {NAMES: COMMAND, ...}", "5", ""},
    {Value::sets, "sets", "named sets of nodes", "{NAME: NODES, ...}", "{\"east\": [\"n1\", \"n2\"]}", ""},
    {Value::network, "network", "the behavior of network links", "{latency, loss, ..., links}",
     "{\"latency\": \"1ms..5ms\"}", ""},
    {Value::links, "links", "overrides for specific links; later entries take precedence",
     "[{link, latency, ...}, ...]", "[{\"link\": \"n1<->n2\", \"latency\": \"20ms\"}]", ""},
    {Value::disk, "disk", "the behavior of disks", "{sync, ...}", "{\"sync\": \"0.5ms..2ms\"}", ""},
    {Value::clock, "clock", "the behavior of clocks", "{offset, drift_ppm}", "{\"drift_ppm\": \"-50..50\"}", ""},
    {Value::per_node, "per_node",
     "overrides for specific nodes; a node name takes precedence over a group, and a group over all",
     "{NODES: {OPTION ..., disk, clock}, ...}", "{\"n1\": {\"disk\": {\"sync\": \"50ms\"}}}", ""},
    {Value::initial, "initial",
     "what a server has on disk when it first boots, such as a term and a log; each system defines its own keys, whose "
     "values are numbers or lists of numbers",
     "{KEY: NUMBER | [NUMBER, ...], ...}", "{\"term\": 3, \"log\": [1, 1, 3]}", ""},
    {Value::workload, "workload", "client operations: generated streams and scripts",
     "[{kind, rate | think, ...} | {ops, ...}, ...]", "[{\"kind\": \"kv\", \"rate\": \"100/s\"}]", ""},
    {Value::clients, "clients", "the number of clients, or their names", "NUMBER | NAME | [NAME, ...]", "3", ""},
    {Value::mix, "mix", "relative weights of operations", "{OPERATION: NUMBER, ...}", "{\"put\": 1, \"get\": 3}", ""},
    {Value::retry, "retry", "the clients' retry policy", "{attempts, backoff, budget}",
     "{\"attempts\": 4, \"backoff\": \"20ms\"}", ""},
    {Value::operations, "operations", "operations that run one after another", "[{op, ...}, ...]",
     "[{\"op\": \"put x 1\"}]", ""},
    {Value::operation, "operation", "an operation and its arguments: see `orrery list operations`",
     "\"NAME ARGUMENT ...\" | [WORD, ...]", "put x 1", ""},
    {Value::faults, "faults",
     "actions, each with a trigger, one verb and its target, parameters and a duration: see `orrery list verbs`",
     "[{at | every | when, VERB: WHOM, ..., for | until}, ...]",
     "[{\"at\": \"1s\", \"crash\": \"n1\", \"for\": \"2s\"}]", ""},
    {Value::steps, "steps", "a script: each action starts when the previous one is done", "[{VERB: WHOM, ...}, ...]",
     "[{\"run\": \"1s\"}]", ""},
    {Value::budget, "budget", "the fault budget: how much may be faulty at once", "{nodes, ...} | \"none\"", "none",
     ""},
    {Value::rare_paths, "buggify", "buggify points to enable", "\"seed\" | \"off\" | [NAME, ...]", "off", ""},
    {Value::check, "check", "properties to check",
     "[NAME | !NAME | {property, within} | {id, always | never | eventually | sometimes: CONDITION, within}, ...]",
     "[{\"id\": \"two\", \"never\": \"count(busy) == 2\"}]", ""},
    {Value::expect, "expect",
     "the expected outcome; if this is a list, every entry whose \"if\" matches the scenario applies",
     "\"pass\" | \"any\" | {violates, ...} | [{if, ...}, ...]", "{\"violates\": \"echo.remembers\"}", ""},
    {Value::fitting, "fitting",
     "the values that the scenario must have, after variants and sweeps are applied, for this expectation to apply",
     "{PATH: VALUE, ...}", "{\"system.nodes\": 3}", ""},
    {Value::results, "results", "the expected outcomes of operations", "{ID: RESULT, ...}", "{\"w1\": \"ok\"}", ""},
    {Value::stats, "stats", "tests of statistics: see `orrery list stats`", "{STAT: TEST, ...}",
     "{\"messages.sent\": \"> 100\"}", ""},
    {Value::state, "state", "tests of values at the end of the run", "{EXPRESSION: TEST, ...}", "{\"count(busy)\": 0}",
     ""},
    {Value::variants, "variants", "named modifications of the scenario", "{NAME: {PATH: VALUE, ...}, ...}",
     "{\"fast\": {\"seed\": 2}}", ""},
    {Value::sweep, "sweep", "a parameter sweep: for each path of a key in the scenario, the values to try",
     "{PATH: [VALUE, ...], ...}", "{\"system.nodes\": [3, 5]}", ""},
    {Value::ask, "ask", "questions of an exercise", "[{when | at, question, options, ...}, ...]",
     "[{\"at\": \"1s\", \"question\": \"Who?\", \"options\": [\"n1\", \"n2\"], \"answer\": \"n1\"}]", ""},
    {Value::answers, "answers", "answers to choose from; with `if` instead of `answer`, exactly one must be true",
     "[VALUE | {text, if}, ...]", "[{\"text\": \"yes\", \"if\": \"op w1 ok\"}, \"no\"]", ""},
    {Value::shrink, "shrink", "what the shrinker may lower", "{nodes, counts, lists, seconds, duration}",
     "{\"counts\": \"REQUESTS\"}", ""},
    {Value::run_length, "run_length", "the length of a run, fixed or variable",
     "DURATION | {max, faults, after_recovery, grace}", "10s", ""},
});

consteval bool in_order() {
  for (std::size_t i = 0; i < kValues.size(); ++i)
    if (static_cast<std::size_t>(kValues[i].value) != i) return false;
  return kValues.size() == static_cast<std::size_t>(Value::run_length) + 1;
}
static_assert(in_order(), "value_specs() has each Value once, in their order");

}  // namespace

std::span<const ValueSpec> value_specs() { return kValues; }

const ValueSpec& spec_of(Value value) { return kValues[static_cast<std::size_t>(value)]; }

}  // namespace orrery::scenario
