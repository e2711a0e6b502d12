// Each node's command is its option `run`. Built-in clients, if there are any, use the server's protocol.
#include "tools/intercept/nodes/system.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/assertion_names.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/world/world.hpp"
#include "tools/intercept/checks/answer_service.hpp"
#include "tools/intercept/checks/assertion_checker.hpp"
#include "tools/intercept/checks/error_lines.hpp"
#include "tools/intercept/checks/hangs.hpp"
#include "tools/intercept/checks/job_checker.hpp"
#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/checks/printed_history.hpp"
#include "tools/intercept/checks/raft_activity_counter.hpp"
#include "tools/intercept/checks/state_checks.hpp"
#include "tools/intercept/clients/client.hpp"
#include "tools/intercept/clients/operations.hpp"
#include "tools/intercept/linux/net/flows.hpp"
#include "tools/intercept/nodes/claims.hpp"
#include "tools/intercept/nodes/packet_redaction.hpp"
#include "tools/intercept/nodes/park.hpp"

namespace orrery::programs {
namespace {

[[gnu::cold]] std::vector<OptionSpec> option_specs() {
  return {
      option("run", &Options::run,
             "the command line of each node; {node} and {ip} expand to its name and address, {ip:n2} to another node's "
             "address, and {cwd} to the directory where orrery was started"),
      option("images", &Options::images,
             "a container image for each of these nodes: the path of an OCI layout, an archive or a directory, or a "
             "reference such as postgres:16"),
      option("image", &Options::image, "the container image of every node that is not in `images`"),
      option("missing_image", &Options::missing_image,
             "for a node that runs this machine's programs instead of its image, the command that gets the image; a "
             "failure to start is then an error, not a violation"),
      option("entrypoint", &Options::entrypoint, "replaces the entry point of the node's image; '' means none"),
      option("workdir", &Options::workdir, "replaces the working directory of the node's image"),
      option("volumes", &Options::volumes,
             "maps paths in the node's image to a volume's name, a path on this machine, or tmpfs; :ro at the end "
             "makes it read-only"),
      option("init", &Options::init, "PID 1 is an init process, not the command of the node's image"),
      option("environment", &Options::environment, "environment variables of the node's commands"),
      option("variables", &Options::variables,
             "values that stay out of the scenario, such as secrets: maps each name to a source such as $TOKEN or "
             ".env#TOKEN; {var:NAME} expands to the value"),
      option("start_date", &Options::start_date,
             "the date at which the run begins, at midnight UTC, such as 2027-01-31; by default 2023-11-14 22:13:20"),
      option("hostname", &Options::hostname, "the node's host name; by default its name"),
      option("aliases", &Options::aliases,
             "for each of these nodes, further host names that resolve to it, separated by commas"),
      option("restart", &Options::restart, "when a server that exits on its own is started again"),
      option("expected_ends", &Options::expected_ends,
             "a regular expression for crashes and exits that are no violation; it is matched against output lines, "
             "\"PROGRAM was killed by SIGNAL\" and \"exited with status N\""),
      option("stop_signal", &Options::stop_signal,
             "the signal that the fault terminate sends; by default the image's, or SIGTERM"),
      option("stop_timeout", &Options::stop_timeout, "how long after that signal the node's processes are killed"),
      option("prepare", &Options::prepare,
             "a command line for each of these nodes that fills its directory before its first start; it runs once for "
             "all seeds"),
      option("ready", &Options::ready,
             "a command line for each of these nodes that exits with status 0 once the node is ready; by default a "
             "node is ready when it listens on a port, or after a second"),
      option("ready_timeout", &Options::ready_timeout,
             "how long the `ready` command of a node may run before it is killed and tried again"),
      option("ready_interval_max", &Options::ready_interval_max,
             "the pause between the tries of a failing `ready` command grows from 100ms to this"),
      option("port_timeout", &Options::port_timeout,
             "how long the `ready` command of a node waits for the port that its image exposes"),
      option("waits_for", &Options::waits_for,
             "for each of these nodes, the nodes that must be ready and the jobs that must have ended before it first "
             "starts"),
      option(
          "faulty_until_ready", &Options::faulty_until_ready,
          "after a crash, stop, pause or partition, a server counts against the fault budget until it is ready again"),
      option("drivers_must_end", &Options::drivers_must_end,
             "a driver that still runs at the end of the duration violates programs.jobs_finish; false: it is endless; "
             "if this is not set, it is a doubt"),
      option("final_timeout", &Options::final_timeout,
             "how long the final checks may take, including the wait for nodes to be ready"),
      option(
          "final_after", &Options::final_after,
          "without probes, whether the final checks wait for the recovery period, or only until the servers are ready"),
      option("count_from_setup", &Options::count_from_setup,
             "`duration` and the times of faults count from the end of the setup"),
      option("recovery_timeout", &Options::recovery_timeout,
             "how soon after the faults and drivers have ended every probe and suite must succeed"),
      option("probe_timeout", &Options::probe_timeout,
             "how long a probe may run before it is killed and tried again; a suite also gets twice its usual time"),
      option("suite_pause", &Options::suite_pause,
             "the pause between two runs of a suite; up to four times as long while it keeps failing"),
      option("tolerated_failures", &Options::tolerated_failures,
             "a regular expression for the messages with which a suite's tests may fail during the faults"),
      option(std::string(assertions_option), &Options::assertions,
             "assertions that programs have to evaluate in some run: maps each name to always, sometimes or reachable"),
      option("test_commands", &Options::test_commands,
             "for each of these nodes, a directory of Antithesis test templates to run in it"),
      option("wait_for_setup", &Options::wait_for_setup,
             "the setup lasts until a program sends the message antithesis_setup"),
      option("client", &Options::client, "the protocol that the built-in clients use"),
      option("requests", &Options::requests,
             "for the http client, the request for each operation name: METHOD PATH, then headers, an empty line and "
             "the body; {key}, {value}, {expected} and {client} expand to the operation's values"),
      option("answer", &Options::answer,
             "for the http client, a JSON pointer to the value in a response, such as /node/value; by default the "
             "whole body"),
      option("port", &Options::port,
             "the server port to which the built-in clients connect; 0 means the protocol's default", 0, 65'535),
      option("password", &Options::password, "the password that Redis clients send with AUTH"),
      option("timeout", &Options::timeout, "how long the built-in clients wait for a response"),
      option("leader", &Options::leader,
             "a regular expression: a node that prints a matching line becomes a leader; its term is the group `term`, "
             "or else the first numeric group"),
      option("candidate", &Options::candidate, "like `leader`, for a node that becomes a candidate"),
      option("follower", &Options::follower, "like `leader`, for a node that becomes a follower"),
      option("facts", &Options::facts,
             "named regular expressions: a matching line emits the fact Logged, which keeps the first numeric group "
             "and the groups named index and value; named groups also become fields of the node"),
      option("needs", &Options::needs,
             "required files and programs: maps each path or program name to the Debian package that provides it"),
      option("file_system", &Options::file_system, "the file system whose rules decide what a power failure loses"),
      option("threads", &Options::threads, "how the next thread of a program is chosen when several are runnable"),
      option(
          "pause", &Options::pause,
          "what the fault pause stops: the node's processes, while its kernel still accepts connections and data, or "
          "the whole machine"),
      option("user", &Options::user,
             "the user as whom the command runs: a name, a UID or UID:GID; by default the image's user, or nobody, who "
             "may then switch users"),
      option("files", &Options::files,
             "files to create in each node's directory before its first start: maps each name to a string or a list of "
             "lines"),
      option("history", &Options::history,
             "the model for the history that the programs print: key-value, mutex, queue ..."),
      option("isolation", &Options::isolation,
             "the isolation level that printed transactions must satisfy: read-committed, snapshot, serializable, "
             "strict-serializable ..."),
      option("allow", &Options::allow,
             "anomalies that printed workloads may have, separated by commas: queue.duplicated, set.stale ..."),
      option("errors", &Options::errors,
             "for programs.no_new_errors, a regular expression for error lines; by default the usual log levels"),
      option("harmless_errors", &Options::harmless_errors,
             "a regular expression for error lines that programs.no_new_errors ignores")};
}

template <Role role>
bool holds_role(const FaceBox& box) {
  const Face* const face = box.get<Face>();
  return face != nullptr && face->runs && face->role == role;
}

bool holds_any_lock(const FaceBox& box) {
  const Face* const face = box.get<Face>();
  return face != nullptr && face->runs && face->holds_lock;
}

bool holds_named_lock(const WorldView& world, NodeId id, const RoleOf& lock) {
  const Node* const node = world.process(id).as<Node>();
  return node != nullptr && node->holds(lock.word);
}

Parts bind(const SystemSetup& setup) {
  const auto park = std::make_shared<Park>(setup, false);
  const std::shared_ptr<const Config> config(park, &park->config());
  const auto printed = std::make_shared<PrintedHistory>(*config, park->notes());
  const auto errors = std::make_shared<ErrorLines>(*config, park->coordinator(), park->notes());
  park->coordinator().check_at_end = [printed, errors, &notes = park->notes(),
                                      &names = config->names]() -> std::optional<Phases::Overdue> {
    if (std::optional<Phases::Overdue> anomaly = printed->conclude()) return anomaly;
    errors->conclude();
    for (const auto& [node, crash] : notes.unreported_crashes())
      if (const std::string evidence = crash_evidence(names[node.value], crash);
          !evidence.empty() && is_crash_violation(crash, node, evidence, notes))
        return Phases::Overdue{no_crash_property, node, evidence};
    return std::nullopt;
  };
  const auto raft = std::make_shared<RaftActivityCounter>();
  Parts parts;
  parts.server = [park](NodeId node) { return park->boot(node); };
  parts.added = parts.server;
  parts.phases = {park, &park->coordinator()};
  // An HTTP client that can only read fetches content that no operation of the history wrote.
  const Texts& requests = config->options.requests;
  if (config->options.client != Protocol::http || requests.size() > requests.count("get") + requests.count("sum"))
    parts.linearizable_if.clear();
  parts.load = [park] { return park->coordinator().load().counts(); };
  parts.confirm_timeout = [park](std::string_view property, const std::string& evidence) {
    if (!property.starts_with("programs.")) return true;  // the rules of state records rest on no guess
    return park->notes().raise(doubts::port_closed, no_node, fmt::format("{} was {}", property, evidence));
  };
  parts.service = [park](const WorldView& world, Duration now) {
    Service service = answer_service(park->config(), &park->answers(), world, now);
    if (park->coordinator().checks_service_itself()) service.samples_needed = 0;
    return service;
  };
  parts.remark = [park, raft](const WorldView& world, Remarks& remarks) {
    const auto& simulated = dynamic_cast<const sim::World&>(world);
    // Minimizing cuts a run short and removes what the failure does not need.
    if (!sim::driver_of(simulated).plan().is_minimized) park->review_unfinished_work(world);
    // Another node that hangs may be why a job fails.
    const std::vector<Hang> hangs = half_open_waits(world, park->answers(), park->answers().last_event());
    for (const Hang& hang : hangs)
      park->notes().hint(hang.node, fmt::format("{} {}", world.name(hang.node), hang.description));
    if (park->notes().has_leader() && !park->config().options.leader.empty() && park->config().plans.size() > 1)
      require_evaluation(simulated, "programs.one_leader", R"("leader" captured no term)",
                         R"x(capture it with (?<term>\d+), or add "!programs.one_leader" to "check")x",
                         park->notes().writer());
    review_fields(sim::driver_of(simulated).plan(), park->notes());
    waive_inapplicable_faults(simulated, park->notes());
    raft->list_obligations(sim::driver_of(simulated).plan(), park->notes().writer());
    park->notes().remark(world, !sim::faults_of(simulated).actions().empty(), remarks);
    const sim::Violation* const violation = simulated.violation();
    if (hangs.empty() && violation != nullptr && violation->claim == answers_property)
      remarks.signature = signature_of_line(park->answers().cause_of_trouble(violation->node, violation->at));
    if (!hangs.empty() && !remarks.signature.contains(hangs.front().cause))
      remarks.signature += (remarks.signature.empty() ? "" : "; ") + hangs.front().cause;
  };
  parts.flow_of = std::bind_front(&Flows::flow_of, std::make_shared<Flows>());
  parts.machine = [park](NodeId node) { return park->machine(node); };
  parts.client = [config, clients = setup.clients](NodeId node) {
    const auto rank = std::find(clients.begin(), clients.end(), node) - clients.begin();
    return std::make_unique<Client>(config, static_cast<std::uint32_t>(rank));
  };
  parts.judges = [park, config, printed, errors, raft] {
    std::vector<std::unique_ptr<Judge>> judges;
    // Of several violations in one event the first is reported, and an assertion says the most.
    judges.push_back(make_assertion_checker(config->options.assertions, park->notes()));
    for (const spec::RecordKind& kind : printed_record_kinds()) judges.push_back(kind.make_checker());
    judges.push_back(make_judge(*config, &park->notes(), &park->answers()));
    judges.push_back(make_job_checker(park->notes(), park->coordinator().load()));
    judges.push_back(make_history_checker(printed));
    judges.push_back(make_error_checker(errors));
    judges.push_back(make_raft_activity_checker(raft));
    return judges;
  };
  return parts;
}

/// A fact's label in diagrams. Roles get none because they are drawn separately, and facts with an index get none
/// because they are too frequent.
std::string label_of_logged(const Message& fact) {
  const Logged& logged = *fact.as<Logged>();
  if (value_named<Role>(logged.what) || !logged.index.empty()) return {};
  return logged.number == 0 ? logged.what : fmt::format("{} {}", logged.what, logged.number);
}

std::string label_of_loss(const Message& fact) {
  const std::string& what = fact.as<DiskLost>()->what;
  const auto more = std::count(what.begin(), what.end(), ';');
  return fmt::format("lost {}{}", what.substr(0, what.find(';')), more == 0 ? "" : fmt::format(", and {} more", more));
}

std::string label_of_assertion(const Message& fact) {
  const Asserted& asserted = *fact.as<Asserted>();
  const bool is_violated = asserted.evaluated && !asserted.holds && asserted.kind != Asserted::Kind::sometimes;
  return is_violated && !asserted.name.empty() ? "violates " + asserted.name : "";
}

/// Test commands end too often to be drawn, unless they fail. Their names have a prefix that a node's can have too, but
/// hardly does.
std::string label_of_job_end(const Message& fact) {
  const JobEnded& ended = *fact.as<JobEnded>();
  const bool is_repeated = ended.job.starts_with("parallel_driver_") || ended.job.starts_with("serial_driver_") ||
                           ended.job.starts_with("anytime_");
  return is_repeated && ended.status == 0 ? "" : fmt::format("job ends with {}", ended.status);
}

std::string label_of_probe(const Message& fact) {
  const Probed& probed = *fact.as<Probed>();
  if (probed.stage == Probed::Stage::during) return probed.intolerable.empty() ? "" : "a test fails";
  return probed.succeeded ? "succeeds" : "fails";
}

std::string label_of_exec_end(const Message& fact) {
  const std::int32_t status = fact.as<Executed>()->status;
  return status == 0 ? "" : fmt::format("command fails with {}", status);
}

std::optional<std::vector<std::string>> fact_values(const SystemSetup& setup, const Type& fact,
                                                    std::string_view field) {
  if (&fact != &type_of<Logged>() || field != "what") return std::nullopt;
  std::vector<std::string> names;
  for (const auto& [option, value] : setup.options)
    if (option == "facts")
      for (const auto& [name, pattern] : std::get<Texts>(value)) names.push_back(name);
    else if (value_named<Role>(option))
      names.push_back(option);
  return names;
}

AddedNodes job_group(std::string name, std::string each, std::string about, const ProcessSpec& process) {
  return {std::move(name), std::move(about), std::move(each), 0, 1000, {process}, {"turn"}, true};
}

/// A fact with a label is a key event: harm, unless it can be part of a healthy run.
FactMeaning meaning_of_labeled(const Message& fact) {
  const auto* const job = fact.as<JobEnded>();
  const auto* const probe = fact.as<Probed>();
  const bool is_healthy = fact.as<Logged>() != nullptr || fact.as<Restarted>() != nullptr ||
                          fact.as<Stopped>() != nullptr || (job != nullptr && job->status == 0) ||
                          (probe != nullptr && probe->succeeded);
  return is_healthy ? FactMeaning::decision() : FactMeaning::harm();
}

[[gnu::cold]] System make_system() {
  System system;
  system.name = "programs";
  system.about = "unmodified binaries in any language: each node is a command line";
  system.options = option_specs();
  system.servers = {{&shape_of<Face>(), &shape_of<Message>(), {&type_of<Segment>(), &type_of<Datagram>()}}};
  system.clients = {{&shape_of<ClientFace>(), nullptr, {&type_of<Segment>(), &type_of<Datagram>()}}};
  const ProcessSpec& program = system.servers.front();
  system.added = {
      job_group("setup", "job", "jobs that run one after another once the nodes are ready, before any fault", program),
      job_group("drivers", "driver", "jobs that run during the faults, and may end", program),
      job_group("final", "check", "jobs that run once the faults have healed; the run ends with them", program),
      job_group("probes", "probe", "jobs that must succeed before the faults, and repeatedly after them", program),
      job_group("suites", "suite",
                "test suites: probes that start in the project's directory, and also run in a loop during the faults",
                program)};
  system.roles = {{"leader", RoleStyle::active, "reports that it is the leader", holds_role<Role::leader>},
                  {"candidate", RoleStyle::contending, "reports that it is a candidate", holds_role<Role::candidate>},
                  {"follower", RoleStyle::idle, "reports that it is not the leader", holds_role<Role::follower>},
                  {"holder", RoleStyle::idle, "reports that it holds a lock", holds_any_lock, RoleArgument::word,
                   holds_named_lock}};
  system.rank_field = "rank";
  system.rank_letter = "T";
  system.messages = {{&type_of<Segment>(), 0, false, label_of, "a TCP segment"},
                     {&type_of<Datagram>(), 1, false, label_of_datagram, "a UDP datagram"}};
  const auto not_drawn = [](const Message&) { return std::string(); };
  system.facts = {
      {&type_of<Printed>(), "prints a line", not_drawn},
      {&type_of<Logged>(), "prints a line that matches a pattern", label_of_logged},
      {&type_of<spec::RaftRecord>(), "prints the state of a Raft server", not_drawn},
      {&type_of<spec::LockRecord>(), "prints the state of a lock", not_drawn},
      {&type_of<spec::RingRecord>(), "prints the state of a hash ring", not_drawn},
      {&type_of<spec::ProcessEnded>(), "exits after it has printed such records", not_drawn},
      {&type_of<StateChanged>(), "prints a change that is more than routine, such as a new role or vote", not_drawn},
      {&type_of<FieldsChanged>(), "prints new values of its own fields", not_drawn},
      {&type_of<Operated>(), "prints a history entry", not_drawn},
      {&type_of<Holds>(), "prints that it has acquired a lock", not_drawn},
      {&type_of<LetsGo>(), "prints that it is releasing a lock", not_drawn},
      {&type_of<Syncing>(), "starts to sync a file", not_drawn},
      {&type_of<sim::SyscallReached>(), "makes the system call that a fault waits for", not_drawn},
      {&type_of<DiskLost>(), "loses data on its disk", label_of_loss},
      {&type_of<ConnectionBroken>(), "has a connection that a TCP fault hits",
       [](const Message& fact) { return fact.as<ConnectionBroken>()->what; }},
      {&type_of<UnknownCall>(), "makes an unsupported system call",
       [](const Message& fact) { return "unsupported: " + fact.as<UnknownCall>()->call; }},
      {&type_of<RefusedCall>(), "makes an optional system call that is refused", not_drawn},
      {&type_of<Deadlocked>(), "has only threads that nothing can wake",
       [](const Message&) { return std::string("deadlocked"); }},
      {&type_of<Asserted>(), "evaluates or declares an assertion", label_of_assertion},
      {&type_of<Uncaught>(), "prints an uncaught exception",
       [](const Message&) { return std::string("uncaught exception"); }},
      {&type_of<ProcessCrashed>(), "prints a crash report, or has a process that a signal such as SIGSEGV kills",
       [](const Message& fact) { return excerpt_of(crash_line(fact), 40); }},
      {&type_of<Ready>(), "is found to be ready", not_drawn},
      {&type_of<JobStarted>(), "starts as a job, or starts a test command", not_drawn},
      {&type_of<JobEnded>(), "ends as a job, or a test command of it ends", label_of_job_end},
      {&type_of<Probed>(), "finishes one run as a probe or a suite", label_of_probe},
      {&type_of<Executed>(), "finishes the command of an exec fault", label_of_exec_end},
      {&type_of<Stopped>(), "exits, and will be started again or was expected to exit",
       [](const Message& fact) { return fmt::format("exits with {}", fact.as<Stopped>()->status); }},
      {&type_of<Restarted>(), "is started again, after a graceful stop or by its restart policy",
       [](const Message&) { return std::string("starts again"); }},
      {&type_of<Ended>(), "exits on its own",
       [](const Message& fact) { return fmt::format("exits with {}", fact.as<Ended>()->status); }}};
  for (FactSpec& each : system.facts)
    each.meaning = [label = each.label](const Message& fact) {
      return label(fact).empty() ? FactMeaning() : meaning_of_labeled(fact);
    };
  system.timers = {"turn"};
  system.client_timers = {"wait"};
  system.records = records();
  system.bundles = {{"programs",
                     {"programs.runs_on", "programs.no_report", "programs.calls_known", "programs.one_leader",
                      "programs.agree", "programs.comes_back", "programs.answers", "programs.assertions",
                      "programs.jobs_pass", "programs.jobs_finish", "programs.recovers"}}};
  for (const ClaimInfo& property : history_properties()) system.bundles.front().claims.emplace_back(property.name);
  for (const spec::RecordKind& kind : printed_record_kinds()) {
    const BundleSpec rules = bundle_of(std::string(kind.specification->name()), kind.specification->properties());
    std::ranges::copy(rules.claims, std::back_inserter(system.bundles.front().claims));
    system.bundles.push_back(rules);
  }
  system.doubts.assign(doubts::all.begin(), doubts::all.end());
  system.generic_claims = {"programs.runs_on",     "programs.no_report",    "programs.calls_known",
                           "programs.comes_back",  "programs.answers",      "programs.assertions",
                           "programs.jobs_pass",   "programs.jobs_finish",  "programs.history_checked",
                           "programs.no_deadlock", "programs.no_new_errors"};
  system.evidence_advice = {
      .late_faults =
          R"(let the faults begin before the "recovery" period; if the setup is slow, add "count_from_setup": true to "system")",
      .no_load = R"(add a client to "system", such as "drivers": {"load": "COMMAND"})",
      .short_load = R"(let the drivers run for longer, or move a test suite from "drivers" to "suites")",
      .no_checks =
          R"(let a job print an assertion, add "probes": {"works": "COMMAND"} to "system", or add a "workload" that writes and reads)"};
  system.operations = operations();
  system.workloads = workloads();
  system.history = history();
  system.result_text = result_text;
  system.bind = bind;
  system.showing = []() -> const Showing& {
    static const Showing redacted = [] {
      Showing all = showing();
      all.redaction = packet_redaction;
      return all;
    }();
    return redacted;
  };
  system.fact_values = fact_values;
  system.load_images = load_images;
  system.runs_programs = true;
  return system;
}

}  // namespace

const System& system() {
  static const System the_system = make_system();
  return the_system;
}

}  // namespace orrery::programs
