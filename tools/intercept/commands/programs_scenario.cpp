// Only such properties are checked as a correct system of the inferred kind has.
#include "tools/intercept/commands/programs_scenario.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "algorithms/spec/raft_activity.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/cli/templates/new_system.hpp"
#include "tools/intercept/commands/default_faults.hpp"
#include "tools/intercept/compose/images.hpp"

namespace orrery::tools {
namespace {

using trace::Json;

/// Requests each home page while most faults begin, and then until it is served.
std::string visitor_command(const std::vector<Listener>& web_servers) {
  std::string calls;
  std::string waits;
  for (const Listener& each : web_servers) {
    const std::string call =
        fmt::format("curl -sS -o /dev/null -w '{0} %{{http_code}}\\n' http://{0}:{1}/", each.node, each.port);
    calls += fmt::format(" {} -m 5; sleep 0.5;", call);
    waits += fmt::format("; until {} -m 10 | grep ' [1-4]'; do sleep 1; done", call);
  }
  return fmt::format("end=$(($(date +%s) + 20)); while [ $(date +%s) -lt $end ]; do{} done{}", calls, waits);
}

/// Succeeds if no home page has a server error.
std::string home_page_probe(const std::vector<Listener>& web_servers) {
  std::string command;
  for (const Listener& each : web_servers)
    command += fmt::format("{}curl -sSi http://{}:{}/ | grep -a '^HTTP/[0-9.]* [234]'", command.empty() ? "" : " && ",
                           each.node, each.port);
  return command;
}

/// Gives neighbors that differ only in their names one entry: `"api1, api2"`.
std::vector<ProgramNode> with_equal_nodes_merged(const std::vector<ProgramNode>& nodes) {
  const auto settings = [](const ProgramNode& node) {
    return std::tie(node.command, node.role, node.waits_for, node.image, node.ready, node.options);
  };
  std::vector<ProgramNode> merged;
  for (const ProgramNode& node : nodes) {
    if (!merged.empty() && settings(merged.back()) == settings(node)) {
      merged.back().names += ", " + node.names;
      merged.back().aliases.insert(merged.back().aliases.end(), node.aliases.begin(), node.aliases.end());
    } else {
      merged.push_back(node);
    }
  }
  return merged;
}

Json commands_by_name(const ProgramsPlan& plan, ProgramNode::Role role) {
  Json commands = Json::object();
  for (const ProgramNode& node : plan.nodes)
    if (node.role == role) commands[node.names] = node.command;
  return commands;
}

/// A run begins at midnight, so a certificate that was made today is valid only from tomorrow on.
std::string tomorrow() {
  const std::chrono::year_month_day date(std::chrono::ceil<std::chrono::days>(std::chrono::system_clock::now()));
  return fmt::format("{}-{:02}-{:02}", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()));
}

Json programs_system(const ProgramsPlan& plan) {
  using Role = ProgramNode::Role;
  Json system = {{"kind", "programs"}, {"start_date", tomorrow()}, {"nodes", commands_by_name(plan, Role::server)}};
  for (const ProgramNode& node : plan.nodes)
    if (!node.image.empty()) system["images"][node.names] = node.image;
  for (const ProgramNode& node : plan.nodes)
    for (const auto& [names, aliases] : node.aliases) system["aliases"][names] = aliases;
  for (const ProgramNode& node : plan.nodes)
    if (!node.ready.empty()) system["ready"][node.names] = node.ready;
  for (const ProgramNode& node : plan.nodes)
    if (!node.waits_for.empty()) system["waits_for"][node.names] = fmt::format("{}", fmt::join(node.waits_for, ", "));
  if (plan.has(Role::setup)) system["setup"] = commands_by_name(plan, Role::setup);
  // For an application, empty objects show where its jobs belong.
  if (!plan.loads_store) system["drivers"] = commands_by_name(plan, Role::driver);
  if (plan.is_application() || plan.has(Role::final_check)) system["final"] = commands_by_name(plan, Role::final_check);
  if (plan.is_application() || plan.has(Role::probe)) system["probes"] = commands_by_name(plan, Role::probe);
  if (plan.has(Role::suite)) system["suites"] = commands_by_name(plan, Role::suite);
  if (system.contains("ready") || system.contains("images")) system["ready_interval_max"] = "2s";
  system["count_from_setup"] = true;
  if (plan.is_application()) system["drivers_must_end"] = true;
  if (!plan.loads_store) return system;

  const Store& store = plan.clients.store;
  system["client"] = store.replicas.empty() ? store.client : "redis_primary";
  if (store.port != 0) system["port"] = store.port;
  if (!store.password.empty()) system["password"] = store.password;
  if (plan.checks_linearizability && store.client == "etcd" && store.nodes.size() > 2)
    for (const char* role : {"leader", "candidate", "follower"})
      system[role] = fmt::format("became {} at term (\\d+)", role);
  return system;
}

/// A client that mixes operations soon blocks on a write, so some only read, some give up on their writes early, and
/// ten write at once. Most use one key, on which a stale read shows soonest. A load that ends must have no request left
/// when the recovery period begins, or its failure would be the last word. So all clients are closed loops, and end a
/// timeout before the shortest run's faults do.
Json raft_workloads(const ProgramsPlan& plan, std::uint32_t start) {
  const auto after = [start](std::uint32_t more) { return fmt::format("{}s", start + more); };
  Json all = scenario::parse_json(R"([
    {"id": "load", "kind": "kv", "clients": 3, "think": "300ms", "keys": 1},
    {"id": "writers", "chance": 0.4, "kind": "kv", "clients": ["writer1", "writer2"],
     "think": {"pick": ["100ms", "400ms"]}, "mix": {"put": 1}, "timeout": {"pick": ["50ms", "50ms", "500ms"]},
     "keys": 1},
    {"id": "readers", "chance": 0.4, "kind": "kv", "clients": ["reader1", "reader2"],
     "think": "150ms", "mix": {"get": 1}, "timeout": {"pick": ["300ms", "500ms"]}, "keys": 1},
    {"id": "bursts", "chance": 0.4, "kind": "kv", "clients": 10, "think": "1s", "mix": {"put": 1},
     "timeout": "500ms", "keys": 4}])");
  for (Json& each : all) {
    each["from"] = after(0);
    if (each.contains("chance")) each["until"] = after(10);
  }
  // New entries can free a follower that is stuck, so in some seeds the load ends before the faults do.
  if (plan.has_short_runs())
    all.front()["until"] = {{"pick", {"43s", "43s", "43s", "43s", after(6), after(7), after(8)}}};
  return all;
}

Json store_workloads(const ProgramsPlan& plan) {
  std::uint32_t seconds = 1;
  for (const ProgramNode& node : plan.nodes)
    for (const std::vector<std::string>& call : calls_in(node.effective_command()))
      seconds = std::max(seconds, seconds_to_answer(call));
  if (plan.records == RecordKind::raft) return raft_workloads(plan, seconds);
  const Json load = {
      {"id", "load"}, {"kind", "kv"}, {"clients", 3}, {"rate", "20/s"}, {"from", fmt::format("{}s", seconds)}};
  return Json::array({load});
}

/// Many short runs find more bugs per CPU second than few long ones. A run that does not recover goes on for longer.
Json short_duration(const ProgramsPlan& plan) {
  const bool is_raft = plan.records == RecordKind::raft;
  Json duration = {{"max", "43s"},
                   {"faults", {{"pick", {"4s", "4s", is_raft ? "6s" : "4s", "6s", "6s", "12s"}}}},
                   {"after_recovery", "500ms"}};
  if (is_raft) duration["election"] = "1s";
  return duration;
}

/// Raft's time limits are spelled out, so that "duration.scale" applies to them.
Json checks_of_plan(const ProgramsPlan& plan) {
  const bool is_raft = plan.records == RecordKind::raft;
  Json check = {"programs"};
  if (is_raft)
    check.push_back({{"property", "raft"}, {"within", "20s"}});
  else if (plan.records)
    check.push_back(name_of(*plan.records));
  if (plan.loads_store) check.push_back(plan.checks_linearizability ? "linearizable" : "!linearizable");
  check.push_back({{"property", "programs.answers"}, {"within", plan.is_application() ? "45s" : "20s"}});
  if (is_raft && plan.servers.size() > 1)
    for (const spec::RaftActivitySpec& each : spec::raft_activities) check.push_back(each.property.name);
  return check;
}

/// The password was inferred from the values of variables. If it is only part of one, no reference can stand for it.
void conceal_store_password(Clients& clients, const ScenarioVariables& variables) {
  std::string& password = clients.store.password;
  const auto has_it = [&](const auto& each) {
    return each.second.contains("requirepass") && each.second.contains(password);
  };
  if (password.empty()) return;
  if (const auto same = std::ranges::find(variables.values(), password, &ScenarioVariables::ByName::value_type::second);
      same != variables.values().end()) {
    password = reference_to_variable(same->first);
  } else if (std::ranges::any_of(variables.values(), has_it)) {
    clients.left_out.push_back({"clients", clients.store.nodes, "Orrery's clients do not have its password"});
    clients.store = {};
  } else {
    password = variables.masked(password);
  }
}

}  // namespace

bool ProgramsPlan::has(ProgramNode::Role role) const { return std::ranges::count(nodes, role, &ProgramNode::role) > 0; }

bool ProgramsPlan::has_short_runs() const {
  using Role = ProgramNode::Role;
  return !is_application() && !has(Role::final_check) && !has(Role::probe) && !has(Role::suite);
}

bool ProgramsPlan::is_idle() const {
  // A node without a port may be a client, or test itself, unless it is alone and just runs its image.
  const bool is_lone_image = servers.size() == 1 && nodes.front().command.empty();
  const bool may_have_client = !is_lone_image && clients.listeners.size() < clients.others.size();
  if (loads_store || may_have_client) return false;
  return std::ranges::none_of(nodes, [this](const ProgramNode& node) {
    return node.is_job() || !node.after.empty() || std::ranges::any_of(servers, [&](const std::string& other) {
             return other != node.names && has_name(node.effective_command(), other);
           });
  });
}

ProgramsPlan plan_for_programs(const ProgramNodes& programs, std::optional<RecordKind> records) {
  const std::vector<ProgramNode>& nodes = programs.nodes;
  ProgramsPlan plan;
  plan.references = programs.references;
  plan.records = records;
  plan.nodes = with_equal_nodes_merged(nodes);
  plan.clients = clients_for(nodes);
  conceal_store_password(plan.clients, programs.references->variables());
  std::vector<std::string> taken;
  for (const ProgramNode& node : nodes)
    for (const std::string& name : scenario::names_in(node.names)) {
      taken.push_back(name);
      if (!node.is_job()) plan.servers.push_back(name);
    }
  const Store& store = plan.clients.store;
  const bool has_driver = plan.has_load();
  plan.loads_store = !store.client.empty() && plan.clients.others.empty() && !has_driver;
  plan.checks_linearizability = plan.loads_store && (store.is_one || records == RecordKind::raft);
  plan.spares_primary = plan.checks_linearizability && store.has_sentinels && !store.replicas.empty();
  if (!plan.clients.others.empty() || has_driver) plan.clients.left_out.clear();  // they are about the built-in clients

  std::vector<Listener> web_servers = plan.clients.listeners;
  std::erase_if(web_servers, [](const Listener& each) { return !each.is_web_server; });
  if (!has_driver && !web_servers.empty() && !records) {
    plan.visitor = "visitor";
    while (std::ranges::count(taken, plan.visitor) > 0) plan.visitor += '_';
    plan.nodes.push_back({plan.visitor, visitor_command(web_servers), ProgramNode::Role::driver});
    if (const std::string name = "home_page";
        !plan.has(ProgramNode::Role::probe) && std::ranges::count(taken, name) == 0)
      plan.nodes.push_back({name, home_page_probe(web_servers), ProgramNode::Role::probe});
  }
  return plan;
}

ProgramsScenario programs_scenario(const std::string& name, const ProgramsPlan& plan) {
  Json json;
  json["$schema"] = schema_name("programs");
  json["orrery"] = 1;
  json["name"] = name;
  // An application may have to wait until a lock or lease expires, commonly for 30 seconds. Idle time costs little.
  json["duration"] = plan.has_short_runs() ? short_duration(plan) : Json(plan.is_application() ? "90s" : "42s");
  json["recovery"] = plan.is_application() ? "50s" : "30s";
  json["system"] = programs_system(plan);
  for (const ProgramNode& node : plan.nodes) {
    const bool is_list = scenario::names_in(node.names).size() > 1;
    if (!node.options.empty()) json["per_node"][is_list ? fmt::format("[{}]", node.names) : node.names] = node.options;
  }
  if (!plan.is_application()) json["network"] = {{"latency", "0.2ms..2ms"}};
  if (plan.loads_store) json["workload"] = store_workloads(plan);
  json["faults"] = default_faults(plan);
  // Faults overlap. Sentinels that lose their majority may start a failover, so they keep the default of a minority.
  if (!plan.spares_primary || plan.servers.size() < 3) json["budget"] = {{"nodes", plan.servers.size()}};
  json["check"] = checks_of_plan(plan);
  std::vector<std::string> variables;
  for (const auto& [variable, source] : plan.references->sources_for(trace::line_of(json))) {
    json["system"]["variables"][variable] = source;
    variables.push_back(variable);
  }
  return {formatted(name, trace::line_of(json)), std::move(variables)};
}

}  // namespace orrery::tools
