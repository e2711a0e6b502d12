// Raft's words and claims, and those of locks on top; the two kinds differ in their table and in what clients say to
// it.
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/invariants/service/lock_claims.hpp"
#include "algorithms/locking/invariants/service/session_claims.hpp"
#include "algorithms/locking/invariants/steps/step_claims.hpp"
#include "algorithms/locking/invariants/work.hpp"
#include "algorithms/locking/mutants/service_mutants.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/records.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/lock_client.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/locking/protocol/service/lock_server.hpp"
#include "algorithms/locking/protocol/service/rules.hpp"
#include "algorithms/locking/protocol/storage.hpp"
#include "algorithms/locking/reference/service/reference_judge.hpp"
#include "algorithms/locking/scenario/client_measures.hpp"
#include "algorithms/locking/scenario/history.hpp"
#include "algorithms/locking/scenario/labels.hpp"
#include "algorithms/locking/scenario/node_configs.hpp"
#include "algorithms/locking/system.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/scenario/initial.hpp"
#include "algorithms/raft/system.hpp"

namespace orrery::locking {

namespace {

bool believes_something(const FaceBox& box) {
  const auto* face = box.get<LockClientFace>();
  return face != nullptr && face->held > 0;
}
bool table_gives(const LockTable& table, const RoleOf& of, NodeId node) {
  const LockRecord* lock = table.locks.find(of.word);
  return lock != nullptr && std::any_of(lock->holders.begin(), lock->holders.end(),
                                        [&](const LockHolder& holder) { return holder.session.client == node; });
}
bool keys_give(const KeyTable& table, const RoleOf& of, NodeId node) {
  const ParentKey* parent = table.parents.find(of.word);
  if (parent == nullptr) return false;
  return (parent->owned != Token{} && parent->owner.client == node) ||
         std::any_of(parent->children.begin(), parent->children.end(),
                     [&](const OrderedKey& each) { return each.entitled && each.key.session.client == node; });
}
/// By the table of the leader of the newest term.
bool is_lock_holder(const WorldView& world, NodeId node, const RoleOf& of) {
  const LockServer* leader = nullptr;
  raft::Term term{};
  for (NodeId each{}; each.value < world.node_count(); ++each.value) {
    const auto* raft = world.up(each) ? world.process(each).as<raft::Server>() : nullptr;
    if (raft == nullptr || raft->state.role != raft::Role::leader || raft->state.term < term) continue;
    leader = world.process(each).as<LockServer>();
    term = raft->state.term;
  }
  if (leader == nullptr) return false;
  const LockTable* locks = leader->lock_table();
  return locks != nullptr ? table_gives(*locks, of, node) : keys_give(*leader->key_table(), of, node);
}

constexpr std::array client_claims{
    Claim::belief_exclusion, Claim::resource_never_goes_back, Claim::progress,          Claim::hold_lost,
    Claim::write_fenced,     Claim::holder_keeps_lock,        Claim::free_lock_acquired};
constexpr std::array table_claims{TableClaim::server_exclusion, TableClaim::permits,
                                  TableClaim::tokens_grow,      TableClaim::release_frees_own,
                                  TableClaim::only_the_living,  TableClaim::fifo,
                                  TableClaim::no_herd,          TableClaim::no_lost_wakeup,
                                  TableClaim::reentrancy,       TableClaim::lock_delay,
                                  TableClaim::no_deadlock,      TableClaim::taken_in_turn,
                                  TableClaim::released,         TableClaim::no_forgotten_place,
                                  TableClaim::queued,           TableClaim::session_expired};
constexpr std::array key_claims{
    TableClaim::server_exclusion, TableClaim::tokens_grow, TableClaim::release_frees_own,  TableClaim::only_the_living,
    TableClaim::no_herd,          TableClaim::lock_delay,  TableClaim::taken_in_turn,      TableClaim::released,
    TableClaim::no_orphan,        TableClaim::barrier,     TableClaim::no_forgotten_place, TableClaim::queued,
    TableClaim::session_expired};
constexpr std::array service_step_claims{StepClaim::confirmed_by_quorum, StepClaim::used_while_held,
                                         StepClaim::requests_distinct,   StepClaim::acknowledged_is_kept,
                                         StepClaim::stored_is_answered,  StepClaim::fenced_only_if_stale};
/// Where keys stand in an order, that order means that a lock has one holder: there is nothing to judge. It knows no
/// lock-delay.
constexpr std::array not_of_order{TableClaim::server_exclusion, TableClaim::lock_delay};
/// All who wait for a key to have no owner are woken, in no order.
constexpr std::array not_of_ownership{TableClaim::no_herd, TableClaim::no_orphan, TableClaim::barrier,
                                      TableClaim::queued};

std::span<const TableClaim> claims_of(LockService service) {
  if (service == LockService::table) return table_claims;
  return key_claims;
}
std::span<const TableClaim> unjudged_of(LockService service, const LockOptions& options) {
  if (service == LockService::table) return {};
  if (options.recipe == RecipeKind::ownership) return not_of_ownership;
  return not_of_order;
}

kv::AnyStateMachine machine_of(LockService service, const LockOptions& options, const ServiceMutants& mutants) {
  const Token before = Token{options.first_token} - 1;
  const bool delay = options.lock_delay > Duration(0);
  if (service == LockService::keys) {
    KeyTable table;
    table.settings = {delay};
    table.rules = {mutants.of_table, key_table_rules_with(mutants)};
    table.revision = before;
    return kv::AnyStateMachine::of(std::move(table));
  }
  LockTable table;
  table.settings = {options.reentrant, options.deadlock_detection, delay};
  table.rules = {mutants.of_table, lock_table_rules_with(mutants)};
  table.last = before;
  return kv::AnyStateMachine::of(std::move(table));
}

NodeConfigs<LockConfig> service_configs(LockService service, const SystemSetup& setup, const ServiceMutants& mutants) {
  const auto specs = lock_option_specs(service);
  LockConfig common{read_options<LockOptions>(specs, setup.options), service_rules_with(mutants), nullptr,
                    setup.servers, setup.added_called("storage").at(0)};
  common.recipe =
      service == LockService::table ? make_table_recipe() : make_key_recipe(common.options.recipe, common.rules);
  if (service == LockService::keys && common.options.recipe != RecipeKind::ownership) common.options.lock_delay = {};
  NodeConfigs<LockConfig> configs =
      node_configs(common, specs, setup, [](const LockOptions& options) { check_options(options); });
  // A leader checks its sessions often enough for the shortest of them.
  Duration shortest = common.options.ttl;
  for (const auto& config : configs) shortest = std::min(shortest, config->options.ttl);
  set_on_servers(configs, setup, &LockOptions::ttl, shortest);
  return configs;
}

DeadlineTerms service_recovery_terms(const NodeConfigs<LockConfig>& configs, const ScenarioDelays& delays) {
  const std::int64_t retries = std::ssize(configs.front()->servers) + 4 * delays.attempts();  // a recipe has 4 requests
  DeadlineTerms terms = session_expiry_terms(configs, delays);
  terms.push_back({2, "lock_delay", configs.front()->options.lock_delay});  // the next holder may be dead too
  terms.push_back(
      {retries, "client_retry", highest(configs, [](const LockOptions& each) { return each.raft.client_retry; })});
  return terms;
}

std::vector<StepSettings> service_step_settings(const NodeConfigs<LockConfig>& configs, const SystemSetup& setup) {
  std::vector<StepSettings> nodes(configs.size());
  for (const NodeId client : setup.clients) {
    const LockOptions& own = configs[client.value]->options;
    nodes[client.value] = {.role = StepSettings::Role::client,
                           .valid = own.ttl - share_of(own.ttl, own.drift_factor),
                           .checks_before_write = own.check_before_write};
  }
  nodes[configs.front()->storage.value].role = StepSettings::Role::storage;
  return nodes;
}

Parts bind_service(LockService service, const SystemSetup& setup) {
  if (setup.servers.empty() || setup.servers.size() > raft::ServerSet::size_max)
    throw OptionError("nodes", "expected 1 to 64 servers");
  const ServiceMutants mutants = service_mutants(service, setup.mutants);
  const auto configs = std::make_shared<const NodeConfigs<LockConfig>>(service_configs(service, setup, mutants));
  const kv::AnyStateMachine machine = machine_of(service, configs->front()->options, mutants);
  const std::vector<const Type*>& types = (service == LockService::table ? lock_system() : session_system()).records;
  std::map<NodeId, std::shared_ptr<const raft::Config>> servers;
  for (const NodeId node : setup.servers) {
    const LockOptions& own = configs->at(node.value)->options;
    servers[node] =
        std::make_shared<const raft::Config>(raft::Config{own.raft, setup.servers, {}, {}, machine, types, {}});
  }

  auto judged = std::make_shared<JudgeConfig>();
  judged->claims.assign(client_claims.begin(), client_claims.end());
  judged->retry_time = std::chrono::seconds(1);
  judged->servers = setup.servers;
  judged->servers_needed = std::ssize(setup.servers) / 2 + 1;
  judged->recovery_terms = [configs](const ScenarioDelays& delays) { return service_recovery_terms(*configs, delays); };
  judged->clients.resize(configs->size());
  for (const NodeId client : setup.clients)
    judged->clients[client.value] = {configs->at(client.value)->options.renew, configs->at(client.value)->believed()};

  Parts parts;
  parts.linearizable_if.clear();  // many waiters make a history hard, and the lock's own invariants do not need it
  parts.server = [configs, servers](NodeId node) {
    return std::make_unique<LockServer>(configs->at(node.value), servers.at(node), node);
  };
  parts.founding = raft::founding(setup.servers);
  parts.client = [configs](NodeId node) { return std::make_unique<LockClient>(configs->at(node.value)); };
  parts.added = [configs](NodeId node) {
    return std::make_unique<Storage>(configs->at(node.value)->options.fencing, configs->front()->rules);
  };
  parts.judges = [configs, service, raft = raft::combined_config(servers),
                  judge = std::shared_ptr<const JudgeConfig>(judged),
                  steps = std::make_shared<const std::vector<StepSettings>>(service_step_settings(*configs, setup)),
                  budget = service_budget(*configs, service, setup.clients.size())] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(
        make_table_judge(configs->front(), claims_of(service), unjudged_of(service, configs->front()->options)));
    judges.push_back(make_judge(judge));
    judges.push_back(make_session_judge(configs));
    judges.push_back(raft::make_judge(raft));
    judges.push_back(make_service_reference_judge(configs, service));
    judges.push_back(make_step_checker(service_step_claims, steps));
    judges.push_back(make_budget_checker(budget));
    return judges;
  };
  return parts;
}

std::string command_text(const Message& command) {
  if (const auto* take = command.as<Take>())
    return (take->mode == Mode::together ? "meet at " : "acquire ") + take->lock;
  if (const auto* drop = command.as<Drop>()) return "release " + drop->lock;
  if (command.as<KeepAlive>() != nullptr) return "keep-alive";
  if (command.as<Open>() != nullptr) return "open session";
  if (const auto* create = command.as<Create>()) return "create key in " + create->parent;
  if (const auto* list = command.as<List>()) return "list " + list->parent;
  if (const auto* gone = command.as<AwaitGone>()) return fmt::format("watch key {}", gone->created.value);
  if (const auto* remove = command.as<Remove>()) return fmt::format("delete key {}", remove->created.value);
  if (const auto* own = command.as<Own>()) return "acquire " + own->parent;
  if (const auto* disown = command.as<Disown>()) return "release " + disown->parent;
  if (const auto* raise = command.as<RaiseFlag>()) return "open barrier " + raise->parent;
  if (const auto* flag = command.as<AwaitFlag>()) return "watch " + flag->parent;
  if (const auto* change = command.as<AwaitChange>()) return "watch " + change->parent;
  return {};
}

std::string_view denial_text(Denial why) {
  switch (why) {
    case Denial::expired:
      return "session expired";
    case Denial::held:
      return "lock is held";
    case Denial::twice:
      return "not reentrant";
    case Denial::not_held:
      return "not the holder";
    case Denial::deadlock:
      return "deadlock";
    case Denial::permits:
      break;
  }
  return "wrong permit count";
}

/// To Raft, a denied request is a successful command, so its label would be "ok".
std::string service_reply_label(const Message& message) {
  const Message& result = message.as<kv::Reply>()->result;
  if (const auto* denied = result.as<Denied>()) return fmt::format("denied: {}", denial_text(denied->why));
  if (const auto* busy = result.as<Busy>()) return busy->delayed ? "denied: lock-delay" : "denied: lock is held";
  if (const auto* created = result.as<Created>()) return fmt::format("created key {}", created->key.created.value);
  if (const auto* children = result.as<Children>())
    return fmt::format("{} key{}", children->keys.size(), children->keys.size() == 1 ? "" : "s");
  if (const auto* taken = result.as<Taken>(); taken != nullptr && taken->token != Token{})
    return fmt::format("ok, token {}", taken->token.value);
  return std::ranges::find(raft::system().messages, &type_of<kv::Reply>(), &MessageSpec::type)->label(message);
}

bool is_service_refusal(const Message& message) {
  const auto& reply = *message.as<kv::Reply>();
  return reply.status != kv::Status::ok || reply.result.as<Denied>() != nullptr || reply.result.as<Busy>() != nullptr ||
         reply.result.as<kv::SessionOver>() != nullptr;
}

FactMeaning meaning_of_grant(const Message& fact) {
  const Mode mode = fact.as<LockGranted>()->mode;
  if (mode == Mode::together) return {};  // a client gets its place at a barrier before the barrier opens
  if (mode == Mode::permit) return FactMeaning::decision("a permit of {lock} is granted to {client}");
  return FactMeaning::decision(mode == Mode::shared ? "{lock} is granted to {client} in shared mode"
                                                    : "{lock} is granted to {client}, token {token}");
}

[[gnu::cold]] std::vector<FactSpec> lock_fact_specs() {
  const auto silent = [](const Message&) { return std::string(); };
  std::vector<FactSpec> specs{
      {&type_of<LockGranted>(), "a lock is granted to a client",
       [](const Message& m) {
         return fmt::format("grants {}, token {}", m.as<LockGranted>()->lock, m.as<LockGranted>()->token.value);
       },
       meaning_of_grant},
      {&type_of<LockQueued>(), "a client joins a lock's wait queue", silent,
       FactMeaning{.summary = "{client} joins the queue for {lock}"}},
      {&type_of<LockLeft>(), "a client leaves the wait queue without the lock", silent},
      {&type_of<LockKept>(), "a client releases a reentrant lock once and still holds it", silent,
       FactMeaning{.summary = "{session.client} releases {lock} once, and still holds it"}},
      {&type_of<LockFreed>(), "a client no longer holds a lock", silent,
       FactMeaning{.summary = "{client} no longer holds {lock}"}},
      {&type_of<SessionExpired>(), "a session expires, and its client is presumed dead",
       [](const Message&) { return std::string("session expired"); }, FactMeaning::harm("{client}'s session expires")},
      {&type_of<DelayBegan>(),
       "a lock-delay starts: the lock cannot be granted for a while after its holder's session has expired",
       [](const Message&) { return std::string("lock-delay"); },
       FactMeaning::decision("{lock} cannot be granted until its lock-delay ends")},
      {&type_of<DeadlockFound>(), "a request would have caused a deadlock",
       [](const Message& m) { return "deadlock on " + m.as<DeadlockFound>()->lock; },
       FactMeaning::harm("waiting for {lock} would deadlock {cycle}")},
  };
  for (const FactSpec& spec : lease_fact_specs())
    for (const Type* type :
         {&type_of<Wanted>(), &type_of<Forgone>(), &type_of<HoldBegan>(), &type_of<HoldEnded>(), &type_of<Released>(),
          &type_of<HoldLost>(), &type_of<WriteAccepted>(), &type_of<WriteFenced>()})
      if (spec.type == type) specs.push_back(spec);
  for (const FactSpec& spec : raft::system().facts) specs.push_back(spec);
  return specs;
}

[[gnu::cold]] std::vector<MeasureSpec> lock_measures() {
  using Kind = MeasureSpec::Kind;
  std::vector<MeasureSpec> specs = client_measures();
  specs.push_back(titled("clients woken by a release",
                         {"lock.wakeups_per_release", "number of clients that are notified when a lock is released",
                          Kind::value, &type_of<LockFreed>(), "woken"}));
  specs.push_back(
      titled("expired sessions", {"lock.sessions_expired", "sessions that expired because their client was silent",
                                  Kind::count, &type_of<SessionExpired>()}));
  for (const MeasureSpec& spec : raft::system().measures) specs.push_back(spec);
  return specs;
}

/// Families of messages that are not Raft's have numbers, and so colours, of their own.
constexpr std::uint32_t apart_from_raft = 100;

/// All that the two kinds have in common, and Raft's part.
[[gnu::cold]] System make_service_system(LockService service) {
  const System& raft = raft::system();
  System system;
  system.showing = &lock_showing;
  const auto specs = lock_option_specs(service);
  system.options.assign(specs.begin(), specs.end());
  system.servers = {LockServer::spec()};
  system.clients = {process_spec<LockClient>()};
  system.added = {{"storage", "stores the resources that the locks protect", "", 1, 1, {process_spec<Storage>()}, {}}};
  system.roles = raft.roles;
  system.roles.push_back({"holder", RoleStyle::active,
                          "holder(L): a client that holds the lock L according to the leader's table",
                          believes_something, RoleArgument::word, is_lock_holder});
  system.rank_field = raft.rank_field;
  system.rank_letter = raft.rank_letter;
  system.timers = raft.timers;
  system.timers.emplace_back("watch");
  system.client_timers = {"retry", "end", "lapse", "beat"};
  system.messages = raft.messages;
  for (MessageSpec& spec : system.messages) {
    if (spec.type == &type_of<kv::Reply>()) {
      spec.label = service_reply_label;
      spec.is_refusal = is_service_refusal;
    }
    if (spec.type == &type_of<kv::Request>())
      spec.label = [](const Message& m) { return command_text(m.as<kv::Request>()->command); };
  }
  for (const MessageSpec& spec : lease_message_specs())
    if (spec.type == &type_of<Write>() || spec.type == &type_of<WriteReply>()) {
      system.messages.push_back(spec);
      system.messages.back().family += apart_from_raft;
    }
  system.facts = lock_fact_specs();
  system.records = raft.records;
  for (const Type* type : command_types()) system.records.push_back(type);
  for (const Type* type : {&type_of<Open>(), &type_of<KeepAlive>(), &type_of<Expire>(), &type_of<Checkpoint>(),
                           &type_of<EndDelay>(), &type_of<Taken>(), &type_of<Denied>(), &type_of<ResourceKept>()})
    system.records.push_back(type);
  BundleSpec bundle{"lock", {}};
  for (const Claim claim : client_claims)
    bundle.claims.emplace_back(claim_infos()[static_cast<std::size_t>(claim)].name);
  for (const TableClaim claim : claims_of(service))
    bundle.claims.emplace_back(lock_claim_infos()[static_cast<std::size_t>(claim)].name);
  for (const ClaimInfo& info : session_claim_infos()) bundle.claims.emplace_back(info.name);
  system.main_claims = {"lock.belief_exclusion", "lock.progress"};
  system.situations = {{"lock.belief_exclusion", fenced_history().call}};
  system.outage_texts = {{"lock.progress", "no client acquired a lock", raft::voters_left}};
  system.main_measures = main_lock_measures();
  system.bundles = {std::move(bundle)};
  BundleSpec steps = add_step_claims(system, service_step_claims);
  steps.claims.emplace_back(lock_claim_infos()[static_cast<std::size_t>(TableClaim::no_forgotten_place)].name);
  add_rules(system, service_rules(service));
  system.bundles.push_back(std::move(steps));
  system.bundles.push_back(bundle_of("raft", raft::claim_infos()));
  system.mutants = lock_mutant_specs(service);
  system.operations = operations();
  for (OperationSpec& spec : election_operations()) system.operations.push_back(std::move(spec));
  system.workloads = workloads();
  system.workloads.push_back(nested_workload());
  system.measures = lock_measures();
  system.history = fenced_history();
  system.result_text = result_text;
  system.default_nodes = 3;
  const auto optional = [](const char* kind) {
    return ConfigurationSpace::Load{.kind = kind, .is_optional = true, .clients_max = 2, .operations_max = 150};
  };
  system.space = {.groups = {{"nodes", 1, 5}},
                  .loads = {{"locks"},
                            optional("nested-locks"),
                            optional(service == LockService::table ? "mixed-locks" : "shared-locks")},
                  .roles = {{"leader"}, {"holder"}},
                  .expendable = {{"leader", "nodes>2 !members"}, {"holder", "clients>1"}},
                  .limitations = {{"!fencing", "", "lock.resource_never_goes_back", "the storage accepts late writes"}},
                  .latency_max = std::chrono::milliseconds(100)};
  system.bind = [service](const SystemSetup& setup) { return bind_service(service, setup); };
  return system;
}

[[gnu::cold]] System make_lock_system() {
  System system = make_service_system(LockService::table);
  system.name = "raft-lock";
  system.about = "a lock service replicated by Raft: sessions, queues, fencing tokens, shared locks, semaphores";
  for (const Type* type : {&type_of<Take>(), &type_of<Drop>()}) system.records.push_back(type);
  for (OperationSpec& spec : sharing_operations()) system.operations.push_back(std::move(spec));
  for (WorkloadSpec& spec : sharing_workloads()) system.workloads.push_back(std::move(spec));
  return system;
}

[[gnu::cold]] System make_session_system() {
  System system = make_service_system(LockService::keys);
  system.name = "session-lock";
  system.about =
      "locks that clients build from keys that are bound to sessions, using the locking protocols of ZooKeeper, etcd "
      "and Consul";
  for (const Type* type :
       {&type_of<Create>(), &type_of<List>(), &type_of<AwaitGone>(), &type_of<Remove>(), &type_of<Own>(),
        &type_of<Disown>(), &type_of<AwaitChange>(), &type_of<RaiseFlag>(), &type_of<AwaitFlag>(), &type_of<Children>(),
        &type_of<Created>(), &type_of<Busy>(), &type_of<Meet>()})
    system.records.push_back(type);
  for (OperationSpec& spec : sharing_operations())
    if (spec.name == "share") system.operations.push_back(std::move(spec));
  system.operations.push_back(barrier_operation());
  system.workloads.push_back(shared_workload());
  return system;
}

}  // namespace

const System& lock_system() {
  static const System the_system = make_lock_system();
  return the_system;
}

const System& session_system() {
  static const System the_system = make_session_system();
  return the_system;
}

const Showing& lock_showing() {
  static const Showing the_showing = [] {
    Showing showing = locking::showing();
    for (IntervalSpec& interval : showing.intervals)  // here the table says who holds a lock
      if (interval.name == "holds") {
        interval.begins = &type_of<LockGranted>();
        interval.ends = {&type_of<LockFreed>()};
      }
    showing.waits = WaitSpec{
        {"has", true, &type_of<LockGranted>(), {&type_of<LockFreed>()}, "lock", "client"},
        {"waits for", true, &type_of<LockQueued>(), {&type_of<LockGranted>(), &type_of<LockLeft>()}, "lock", "client"},
        "command",
        &type_of<DeadlockFound>(),
        "cycle"};
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::locking
