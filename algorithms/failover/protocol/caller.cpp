// Whom to ask: the primary that is known; without an answer the next node of its shard, since whoever is there knows
// more.
#include "algorithms/failover/protocol/caller.hpp"

#include <algorithm>

#include "algorithms/failover/protocol/rules.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/boot_id.hpp"

namespace orrery::failover {

namespace {
constexpr Site site_reader("failover.reader");
}  // namespace

std::string_view called_key(const Message& command) {
  if (const auto* get = command.as<kv::Get>()) return get->key;
  if (const auto* put = command.as<kv::Put>()) return put->key;
  if (const auto* append = command.as<kv::AppendTo>()) return append->key;
  if (const auto* cas = command.as<kv::Cas>()) return cas->key;
  if (const auto* erase = command.as<kv::Delete>()) return erase->key;
  return {};
}

void Caller::start(Context& context, const Config& config) {
  boot = pick_boot_id(context);
  routes.clear();
  for (Shard shard = 0; shard < config.members.size(); ++shard) {
    const ShardConfig first = config.first_config(shard);
    routes.push_back({first.primary, first.epoch, {}});
    context.observe(Routed{shard, first.primary, first.epoch, Duration(0)});
  }
}

void Caller::begin(Context& context, const Config& config, const CallRequest& call) {
  auto lane = std::find_if(lanes.begin(), lanes.end(), [](const Lane& each) { return !each.busy; });
  if (lane == lanes.end()) lane = lanes.insert(lanes.end(), Lane());
  const kv::Serial own = call.identity ? lane->own : lane->own + 1;
  *lane = Lane();
  lane->call = call.call;
  lane->busy = true;
  lane->own = own;
  lane->session = {context.self(), boot + static_cast<std::uint64_t>(lane - lanes.begin())};
  lane->serial = own;
  if (call.identity) {
    lane->session = call.identity->session;
    lane->serial = call.identity->serial;
  }
  lane->request = Message::of(kv::Request{lane->session, lane->serial, call.command});
  lane->reads = call.command.as<kv::Get>() != nullptr;
  lane->shard = config.shard_of_key(called_key(call.command));
  lane->only = call.only;
  lane->deadline =
      context.now() + (call.timeout > Duration(0) ? call.timeout : config.options_of(context.self()).client_timeout);
  lane->attempts_max = call.retry.attempts;
  lane->backoff = call.retry.backoff;
  lane->budget = call.retry.budget;
  ++calls;
  const std::vector<NodeId>& members = config.members[lane->shard];
  const bool anywhere = lane->reads && config.options.reads == Reads::any;
  lane->asked = call.only != no_node ? call.only
                : anywhere           ? members[context.pick(site_reader, static_cast<std::uint32_t>(members.size()))]
                                     : routes[lane->shard].primary;
  ask(context, config, *lane);
}

void Caller::ask(Context& context, const Config& config, Lane& lane) {
  lane.backing_off = false;
  lane.due = std::min(lane.deadline, context.now() + config.options_of(context.self()).client_retry);
  context.send_now(lane.asked, lane.request);
}

void Caller::learn(Context& context, Shard shard, NodeId primary, Epoch epoch) {
  Route& route = routes[shard];
  if (primary == no_node || epoch < route.epoch || (epoch == route.epoch && primary == route.primary)) return;
  const Duration took = route.troubled ? context.now() - *route.troubled : Duration(0);
  const bool moves = primary != route.primary;
  route = {primary, epoch, {}};
  if (moves) context.observe(Routed{shard, primary, epoch, took});
}

std::optional<Ended> Caller::take(Context& context, const Config& config, NodeId from, const Answer& answer) {
  const auto lane = std::find_if(lanes.begin(), lanes.end(), [&](const Lane& each) {
    return each.busy && config.rules->is_response_to(each, answer);
  });
  if (lane == lanes.end()) return {};
  if (config.rules->names_primary(answer)) learn(context, lane->shard, answer.primary, answer.epoch);
  if (answer.status == AnswerStatus::done) {
    routes[lane->shard].troubled.reset();
    lane->busy = false;
    return Ended{lane->call, Outcome::ok, answer.result};
  }
  if (answer.status == AnswerStatus::unknown_command || answer.status == AnswerStatus::superseded) {
    lane->busy = false;
    return Ended{lane->call, answer.status == AnswerStatus::superseded ? Outcome::unknown : Outcome::fail, {}};
  }
  Route& route = routes[lane->shard];
  if (!route.troubled && !lane->reads) route.troubled = context.now();
  if (const NodeId target = config.rules->redirect_target(*lane, from, answer); target != no_node) {
    ++lane->redirections;
    lane->asked = target;
    ask(context, config, *lane);
  }
  return {};
}

void Caller::take(Context& context, const Announce& announce) {
  learn(context, announce.shard, announce.primary, announce.epoch);
}

std::vector<Ended> Caller::wake(Context& context, const Config& config, std::vector<std::uint64_t>& asked_again) {
  std::vector<Ended> ended;
  for (Lane& lane : lanes) {
    if (!lane.busy || lane.due > context.now()) continue;
    const bool may = context.now() < lane.deadline && (lane.attempts_max == 0 || lane.attempts < lane.attempts_max);
    if (!lane.backing_off) {
      Route& route = routes[lane.shard];
      if (!route.troubled && !lane.reads) route.troubled = context.now();
      if (!may || !within_budget(lane.budget, calls, retries)) {
        lane.busy = false;
        ended.push_back({lane.call, Outcome::unknown, {}});
        continue;
      }
      ++lane.attempts;
      ++retries;
      asked_again.push_back(lane.call);
      if (lane.backoff > Duration(0)) {
        lane.backing_off = true;
        lane.due = std::min(lane.deadline, context.now() + lane.backoff);
        if (lane.due > context.now()) continue;
      }
    } else if (!may) {
      lane.busy = false;
      ended.push_back({lane.call, Outcome::unknown, {}});
      continue;
    }
    lane.redirections = 0;
    config.rules->prepare_retry(lane, routes[lane.shard].primary, config.members[lane.shard]);
    ask(context, config, lane);
  }
  return ended;
}

Monotonic Caller::due() const {
  Monotonic next = Monotonic::max();
  for (const Lane& lane : lanes)
    if (lane.busy) next = std::min(next, lane.due);
  return next;
}

std::uint32_t Caller::pending() const {
  return static_cast<std::uint32_t>(std::count_if(lanes.begin(), lanes.end(), [](const Lane& l) { return l.busy; }));
}

}  // namespace orrery::failover
