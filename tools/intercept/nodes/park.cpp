// The options of each node are read and validated once, before anything is started.
#include "tools/intercept/nodes/park.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <pwd.h>

#include "tools/base/input/host.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/clients/operations.hpp"
#include "tools/intercept/containers/container.hpp"
#include "tools/intercept/containers/image_users.hpp"
#include "tools/intercept/containers/volumes.hpp"
#include "tools/intercept/jobs/preparation.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/nodes/placeholders.hpp"
#include "tools/intercept/nodes/service_options.hpp"
#include "tools/intercept/nodes/system.hpp"

namespace orrery::programs {
namespace {

void check_requests(const Options& options) {
  std::vector<std::string> known;
  for (const OperationSpec& each : operations()) known.push_back(each.name);
  for (const auto& [name, text] : options.requests)
    if (std::find(known.begin(), known.end(), name) == known.end())
      throw OptionError("requests", fmt::format("expected operations ({}), found {}", fmt::join(known, ", "), name));
  if (options.client == Protocol::http && options.requests.empty())
    throw OptionError("client", "http needs \"requests\", such as {\"get\": \"GET /items/{key}\"}");
  if (!options.answer.empty() && options.answer.front() != '/')
    throw OptionError("answer",
                      fmt::format("expected a JSON pointer such as /{}, found {}", options.answer, options.answer));
}

void check_files(const Options& options, bool has_image) {
  for (const auto& [name, text] : options.files) {
    const std::filesystem::path path = std::filesystem::path(name).lexically_normal();
    if (!path.has_filename() || (path.is_absolute() && !has_image) || *path.begin() == ".." || path == ".")
      throw OptionError(
          "files",
          fmt::format("expected the name of a file in the node's directory, such as conf/my.conf, found \"{}\"", name));
  }
}

std::vector<LinePattern> patterns_of(const Options& options) {
  std::vector<LinePattern> patterns;
  for (const auto& [role, text] : {std::pair{Role::leader, &options.leader},
                                   {Role::candidate, &options.candidate},
                                   {Role::follower, &options.follower}}) {
    const std::string name(name_of(role));
    if (!text->empty()) patterns.emplace_back(name, name, *text, role);
  }
  for (const auto& [name, text] : options.facts) patterns.emplace_back("facts", name, text, std::nullopt);
  return patterns;
}

UserIds ids_of_user(const std::string& user) {
  if (tools::packed_host() && user.find_first_not_of("0123456789:") != std::string::npos)
    if (const auto packed = image_user(user, content_of(tools::host_path("/etc/passwd")), ""))
      return {packed->credentials.user.real, packed->credentials.group.real};
  if (const passwd* const account = getpwnam(user.c_str())) return {account->pw_uid, account->pw_gid};
  const char* const end = user.data() + user.size();
  UserIds ids;
  std::from_chars_result parsed = std::from_chars(user.data(), end, ids.user);
  const passwd* const account = getpwuid(ids.user);
  ids.group = account != nullptr ? account->pw_gid : ids.user;
  if (parsed.ec == std::errc() && *parsed.ptr == ':') parsed = std::from_chars(parsed.ptr + 1, end, ids.group);
  if (parsed.ec != std::errc() || parsed.ptr != end)
    throw OptionError("user", fmt::format("expected a user of this machine, a UID or UID:GID, found \"{}\"", user));
  return ids;
}

tools::ScenarioVariables variables_of(const Options& options) try {
  return tools::ScenarioVariables::read(options.variables);
} catch (const tools::BadText& error) {
  throw OptionError("variables", error.what());
}

/// Throws OptionError if a command would fail to expand when the node starts.
void check_variables_of_node(const Config& config, NodeId node) try {
  if (config.own.at(node).variables != config.options.variables)
    throw OptionError("variables", "expected it in \"system\", because it applies to all nodes");
  const NodePlan& plan = config.plans.at(node);
  for (const std::string* const line : {&config.own.at(node).run, &plan.ready, &plan.prepare})
    static_cast<void>(config.variables.in_command(*line));
} catch (const tools::BadText& error) {
  throw OptionError("variables",
                    fmt::format("{}: a value cannot be split into words: {}", config.names[node.value], error.what()));
}

Config config_of(const SystemSetup& setup) {
  const std::vector<OptionSpec>& specs = system().options;
  Config config{read_options<Options>(specs, setup.options), setup.servers, {}, {}, setup.pct_depth};
  config.faults = setup.machine_faults;
  config.stances = setup.stances;
  config.loss = setup.delays.loss;
  config.variables = variables_of(config.options);
  config.options.password = config.variables.in_text(config.options.password);
  check_requests(config.options);
  for (std::uint32_t i = 0; i < setup.node_count(); ++i) config.names.push_back(setup.name_of({i}));
  std::vector<NodeId> programs = setup.servers;
  for (const auto& [group, kind] : job_groups)
    std::ranges::copy(setup.added_called(group), std::back_inserter(programs));
  for (const NodeId server : programs) {
    Options& own = config.own[server] = read_options<Options>(specs, setup.options_of(server));
    if (!own.drivers_must_end && setup.options_of(server).contains("drivers_must_end")) config.endless.insert(server);
    own.files.insert(config.options.files.begin(), config.options.files.end());
    own.environment.insert(config.options.environment.begin(), config.options.environment.end());
  }
  config.plans = node_plans(setup, config.own);
  for (const auto& [node, own] : config.own) {
    const bool has_image = !config.plans.at(node).image.empty();
    if (own.run.empty() && !has_image && !setup.names.empty())
      throw OptionError("run", fmt::format("{} has no command", setup.name_of(node)));
    for (const auto& [option, time] : {std::pair{"final_timeout", own.final_timeout},
                                       {"recovery_timeout", own.recovery_timeout},
                                       {"probe_timeout", own.probe_timeout},
                                       {"suite_pause", own.suite_pause}})
      if (time <= Duration(0) || time > std::chrono::years(50))
        throw OptionError(option, "expected a time above 0s and below 50 years");
    check_files(own, has_image);
    check_variables_of_node(config, node);
    check_service_options(config, node);
    static_cast<void>(optional_pattern("expected_ends", own.expected_ends));
    check_container_options(config, node);
    if (!own.user.empty() && !has_image) config.users[node] = ids_of_user(own.user);
  }
  return config;
}

}  // namespace

Texts load_images(const SystemSetup& setup) {
  const Config config = config_of(setup);
  Texts digests = check_machine_faults(config);
  for (const auto& [node, plan] : config.plans) {
    if (plan.image.empty()) continue;
    check_volume_sources(config, node);
    digests[plan.image] = container_of(config, node).image->digest;
  }
  return digests;
}

Park::Park(const SystemSetup& setup, bool talk, const Limits& limits)
    : config_(config_of(setup)), patterns_(patterns_of(config_.options)) {
  config_.talks = talk;
  config_.limits = limits;
  const bool has_images =
      std::ranges::any_of(config_.plans, [](const auto& each) { return !each.second.image.empty(); });
  if (has_images) folders_.expect_images();
  if (std::ranges::any_of(config_.plans, [](const auto& each) { return !each.second.prepare.empty(); }))
    open_preparation_cache(has_images);
  // Entry points do not sync the configuration that they write once. In production that was long before any crash.
  coordinator_.after_setup = [this] {
    for (auto& [node, machine] : machines_)
      if (machine.places().image) machine.sync();
  };
}

Park::~Park() {
  for (const auto& [node, machine] : machines_) machine.begin_end();
}

Machine* Park::machine(NodeId node) {
  const auto options = config_.own.find(node);
  if (options == config_.own.end()) return nullptr;
  if (const auto found = machines_.find(node); found != machines_.end()) return &found->second;
  processor_.take();
  // Lines for a program's stdin must wait while it is paused, so the whole machine is paused in that case. The kernel
  // of a paused process handles only packets.
  const PauseScope pause = config_.talks ? PauseScope::machine : options->second.pause;
  const NodePlan& plan = config_.plans.at(node);
  const std::string& name = config_.names[node.value];
  if (!plan.image.empty()) {
    const auto container = std::make_shared<const Container>(container_of(config_, node));
    config_.containers[node] = container;
    coordinator_.use_container(node, *container);
  }
  const Places places = places_of(config_, node, folders_, name, plan.kind == NodeKind::server ? name : "jobs.shared");
  if (places.image) coordinator_.add_test_commands(node, &places);
  if (!plan.prepare.empty()) copy_prepared_files(config_, node, places.home.kept);
  Machine& added =
      machines_.try_emplace(node, options->second.file_system, pause, places, *config_.addresses).first->second;
  if (!config_.talks) added.passes_readiness_check = [this, node] { return coordinator_.is_ready(node); };
  added.is_impaired_until_ready = config_.options.faulty_until_ready;
  return &added;
}

void Park::review_unfinished_work(const WorldView& world) {
  for (const NodeId driver : coordinator_.unfinished_drivers())
    if (!config_.endless.contains(driver)) notes_.raise(doubts::driver, driver, unfinished_driver_text(world, driver));
  for (const auto& [name, why_unfinished] : coordinator_.tests().outcomes())
    notes_.count(sim::obligation_id("command", name), why_unfinished.empty() ? 1 : 0, doubts::test_command,
                 why_unfinished);
  for (const auto& [node, each] : machines_)
    if (world.up(node) && each.has_program() && world.process(node).as<Node>()->is_inside_record())
      notes_.raise(
          doubts::record, node,
          fmt::format("the run ended while {} was printing an assertion or a history entry, which was not checked",
                      world.name(node)));
  review_execs();
}

/// Other faults can rightly make a command fail, so one success is enough for its fault to have had an effect.
void Park::review_execs() {
  std::set<std::string> succeeded;
  std::vector<std::pair<std::string, std::string>> failures;  // the fault's ID, and what its command did
  for (const auto& [node, each] : machines_) {
    const std::string& name = config_.names[node.value];
    for (const auto& [id, status] : each.finished_execs())
      if (status == 0)
        succeeded.insert(id);
      else
        failures.emplace_back(id, fmt::format("exited with status {} on {}; its output is in the log", status, name));
    for (const std::string& id : each.unfinished_execs())
      failures.emplace_back(id, fmt::format("did not finish: {} was down, or the run ended first", name));
  }
  for (const auto& [id, failure] : failures) {
    std::string reason = fmt::format("the command of the fault {} {}", id, failure);
    if (succeeded.contains(id))
      notes_.warn(std::move(reason));
    else
      notes_.writer().count(sim::obligation_id(sim::topics::fault, id), 0, sim::doubts::fault, std::move(reason),
                            "correct the command, or change its time");
  }
}

}  // namespace orrery::programs
