// A client handles an unresponsive cache as libmemcached's own network layer does with
// MEMCACHED_BEHAVIOR_AUTO_EJECT_HOSTS (backoff_handling() in its connect.cc). A broken connection does not count as a
// failure. After a failed connection attempt the client backs off from that cache. After enough failures it ejects the
// cache and, with a ring distribution, remaps its keys. The library computes the ring without the caches in backoff.
#include "algorithms/guest/caches.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/kv/commands.hpp"
#include "algorithms/process/boot_id.hpp"
#include "algorithms/spec/ring_rules.hpp"

namespace orrery::guest {
namespace {

std::string_view key_of(const Message& command) {
  if (const auto* put = command.as<kv::Put>()) return put->key;
  const auto* get = command.as<kv::Get>();
  ENSURE(get != nullptr);
  return get->key;
}

/// The library's clock: wall time, in seconds.
std::int64_t seconds_of(const Context& context) {
  return std::chrono::floor<std::chrono::seconds>(context.wall().time_since_epoch()).count();
}
std::int64_t seconds_of(Duration length) { return std::chrono::ceil<std::chrono::seconds>(length).count(); }

}  // namespace

void Cache::on(Context& context, NodeId from, const kv::Request& request) {
  ++state.asked;
  context.send_now(from, Message::of(kv::Reply{request.session, request.serial, kv::Status::ok,
                                               state.store.apply(request.command)}));
}

void CacheClient::on_start(Context& context, const Durable&) {
  state.session = {context.self(), pick_boot_id(context)};
  state.caches.resize(config_->caches.size());
  choose_homes();
}

CacheClientFace CacheClient::face() const {
  const auto asked = std::count_if(state.caches.begin(), state.caches.end(),
                                   [](const CacheLink& each) { return each.listed && !each.out; });
  return {static_cast<std::uint64_t>(asked)};
}

void CacheClient::choose_homes() {
  listed_.clear();
  std::vector<Listed> listed;
  for (std::uint32_t cache = 0; cache < config_->caches.size(); ++cache) {
    if (!state.caches[cache].listed) continue;
    listed_.push_back(cache);
    listed.push_back({config_->names[cache], state.caches[cache].out});
  }
  homes_ = listed.empty() ? nullptr : config_->make(listed, config_->options.distribution);
}

void CacheClient::change_homes(Context& context, std::uint32_t cache) {
  constexpr std::uint32_t keys = 1'000;
  std::vector<std::uint32_t> before(keys, cache);
  const auto key = [](std::uint32_t number) { return fmt::format("k{}", number); };
  for (std::uint32_t i = 0; i < keys; ++i) before[i] = home_of(key(i));
  choose_homes();
  HomesChanged changed{config_->caches[cache], face().caches};
  const bool returns = state.caches[cache].listed && !state.caches[cache].out;
  const auto change_of = [&](std::uint32_t each) {
    return each == cache ? spec::weight_change(!returns, returns) : spec::WeightChange::none;
  };
  for (std::uint32_t i = 0; i < keys && homes_ != nullptr; ++i) {
    const std::uint32_t now = home_of(key(i));
    if (now == before[i]) continue;
    ++changed.moved;
    if (!spec::is_minimal_move(change_of(before[i]), change_of(now))) ++changed.elsewhere;
  }
  context.observe(changed);
}

void CacheClient::distribute(Context& context) {
  if (config_->options.distribution == Distribution::modula) return;  // no ring to recompute
  const std::int64_t now = seconds_of(context);
  const auto is_left_alone = [&](const CacheLink& each) { return !each.listed || each.next_retry > now; };
  state.choose_again = 0;
  for (const CacheLink& each : state.caches)
    if (each.listed && is_left_alone(each) && (state.choose_again == 0 || each.next_retry < state.choose_again))
      state.choose_again = each.next_retry;
  if (std::all_of(state.caches.begin(), state.caches.end(), is_left_alone)) return;
  // Add returning caches first, so that the list is never empty.
  for (const bool out : {false, true})
    for (std::uint32_t i = 0; i < state.caches.size(); ++i) {
      CacheLink& cache = state.caches[i];
      if (!cache.listed || cache.out == out || is_left_alone(cache) != out) continue;
      cache.out = out;
      change_homes(context, i);
    }
}

bool CacheClient::may_connect(Context& context, CacheLink& cache) {
  const CacheOptions& options = config_->options;
  const std::int64_t now = seconds_of(context);
  if (cache.failures >= options.failure_limit) {
    if (options.dead_timeout > Duration(0)) {
      cache.next_retry = now + seconds_of(options.dead_timeout);
      cache.failures = options.failure_limit - 1;  // one more failure ejects it again
    }
    distribute(context);
    return false;
  }
  cache.waits = cache.waits && cache.next_retry >= now;
  return !cache.waits;
}

void CacheClient::unlist(Context& context, const Operation& operation) {
  const auto named = std::find(config_->names.begin(), config_->names.end(), operation.command.as<Unlist>()->cache);
  const auto cache = static_cast<std::uint32_t>(named - config_->names.begin());
  if (named == config_->names.end() || !state.caches[cache].listed)
    return context.finish(operation.id, Outcome::fail, {});
  state.caches[cache].listed = false;
  change_homes(context, cache);
  context.finish(operation.id, Outcome::ok, Message::of(kv::Done{}));
}

void CacheClient::on_operation(Context& context, const Operation& operation) {
  if (operation.command.as<Unlist>() != nullptr) return unlist(context, operation);
  ++state.serial;
  state.command = operation.command;
  state.operation = operation.id;
  state.asked = context.now();
  if (homes_ == nullptr) return give_up(context, false);
  if (state.choose_again != 0 && seconds_of(context) > state.choose_again) distribute(context);
  state.whom = home_of(key_of(operation.command));
  CacheLink& cache = state.caches[state.whom];
  if (!cache.connected && !may_connect(context, cache)) return give_up(context, false);
  context.send_now(config_->caches[state.whom],
                   Message::of(kv::Request{state.session, state.serial, operation.command}));
  context.set_timer(answer_timer, config_->options.answer_timeout);
}

void CacheClient::on(Context& context, NodeId, const kv::Reply& reply) {
  if (state.operation == OperationId{} || reply.session != state.session || reply.serial != state.serial) return;
  CacheLink& cache = state.caches[state.whom];
  if (!cache.connected) cache = {.connected = true, .out = cache.out};
  state.took = context.now() - state.asked;
  context.cancel_timer(answer_timer);
  context.finish(std::exchange(state.operation, {}), Outcome::ok, reply.result);
}

void CacheClient::give_up(Context& context, bool asked) {
  const bool is_read = state.command.as<kv::Get>() != nullptr;
  context.finish(std::exchange(state.operation, {}), is_read || !asked ? Outcome::fail : Outcome::unknown);
}

void CacheClient::on_timer(Context& context, TimerId) {
  CacheLink& cache = state.caches[state.whom];
  if (!std::exchange(cache.connected, false) && !cache.waits) {
    ++cache.failures;
    cache.waits = true;
    cache.next_retry = seconds_of(context) + seconds_of(config_->options.retry_timeout);
  }
  give_up(context, true);
}

}  // namespace orrery::guest
