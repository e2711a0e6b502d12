// The reference model of a lock client, in four parts: its session, its operations, its requests and the recipes.
#include "algorithms/locking/reference/service/reference_client.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"

namespace orrery::locking::reference {

namespace {

class ClientStep {
 public:
  ClientStep(const Setting& setting, Client& client, const Event& what, Duties& duties)
      : config(setting.config),
        options(setting.config.options),
        has_table(setting.service == LockService::table),
        c(client),
        task(client.task),
        event(what),
        now(what.now),
        must(duties) {}

  /// First abandons an expired session, and finally sets a timer for when the session would next be in jeopardy.
  void run() {
    doubt();
    react();
    if (!c.open) return must.release(lapse_timer);
    must.wake_after(belief_ends_on_time, lapse_timer, c.until - now + (in_jeopardy() ? options.grace : Duration(0)));
  }

 private:
  using enum Rule;
  using Question = Client::Question;
  using Holding = Client::Holding;
  static constexpr TimerId retry_timer{0}, end_timer{1}, lapse_timer{2}, beat_timer{3};
  static constexpr std::uint64_t apart = std::uint64_t{1} << 63U;  // marks the numbering of keep-alives

  void react() {
    if (event.kind == EventKind::start) return start();
    if (event.kind == EventKind::arrival) return begin(*event.operation);
    if (const auto* reply = event.brings<kv::Reply>()) return hear(*reply);
    if (const auto* reply = event.brings<WriteReply>()) return hear(*reply);
    if (event.fired(beat_timer) && c.open) return keep_alive();
    if (event.fired(retry_timer) && !task.command.empty()) return retry();
    if (event.fired(end_timer) && !task.command.empty()) return time_is_over();
  }
  /// Sessions and writes are numbered from the time of day, so that none has the number of one before a crash.
  void start() {
    must.reach(stale_answer, false);
    c.writes = static_cast<std::uint64_t>(event.wall.time_since_epoch().count()) & ~apart;
    c.session = {event.self, c.writes};
    c.server = config.servers[event.self.value % config.servers.size()];
  }

  // --- The session. The client trusts either all of its locks or none.

  [[nodiscard]] bool believes() const { return c.open && now < c.until; }
  [[nodiscard]] bool in_jeopardy() const { return c.open && now >= c.until; }
  void doubt() {
    if (c.open && now >= c.until + options.grace) give_up_session();
  }
  void give_up_session() {
    c.open = false;
    c.beat.reset();
    must.release(beat_timer);
    if (task.command.as<Hold>() != nullptr) fail(belief_ends_on_time, "lost");
  }
  void open_session() {
    c.held.clear();
    ++c.session.boot;
    c.calls = c.beats = {};
    ask(follows_recipe, Open{options.ttl});
  }
  /// A session is timed from the request, not from the reply, minus the allowance for clock drift.
  void believe(const Question& answered) {
    c.until = answered.asked + share_of(options.ttl, {1'000'000'000 - options.drift_factor.parts_per_billion});
  }
  void keep_alive() {
    if (c.beat)
      try_next_server(*c.beat);
    else
      c.beat = {{{event.self, c.session.boot | apart}, ++c.beats, Message::of(KeepAlive{c.session})}, now};
    must.send_now(renews_what_it_holds, c.leader != no_node ? std::exchange(c.leader, no_node) : c.server,
                  c.beat->request);
    must.wake_after(renews_what_it_holds, beat_timer, options.renew);
  }
  void kept_alive(const Question& beat, const Message& result) {
    must.under(renews_what_it_holds);
    if (result.as<Denied>() != nullptr) return give_up_session();
    believe(beat);
    if (in_jeopardy()) keep_alive();  // the reply is too old to confirm the session
  }

  // --- Operations.

  void begin(const Operation& operation) {
    const Message& command = operation.command;
    task = {operation.id, command};
    if (operation.to != no_node) c.leader = c.server = operation.to;
    must.wake_after(asks_again, end_timer, operation.timeout > Duration(0) ? operation.timeout : options.patience);
    if (const auto* hold = command.as<Hold>()) return work(*hold);
    if (const auto* write = command.as<WriteTo>()) return write_to(*write);
    if (const auto* given = command.as<Release>()) return release(given->lock);
    if (const auto* it = command.as<Acquire>()) task.wanted = {it->lock, Mode::exclusive, 1, true};
    if (const auto* it = command.as<TryAcquire>()) task.wanted = {it->lock, Mode::exclusive, 1, false};
    if (const auto* it = command.as<Share>()) task.wanted = {it->lock, Mode::shared, 1, true};
    if (const auto* it = command.as<Permit>()) task.wanted = {it->lock, Mode::permit, it->permits, true};
    if (const auto* it = command.as<Meet>()) task.wanted = {it->barrier, Mode::together, it->count, true};
    must.under(follows_recipe);
    if (!has_table && !by(RecipeKind::sequence) && task.wanted->mode != Mode::exclusive)
      return fail(follows_recipe, "unsupported");
    if (c.open && holding(lock()) != nullptr && !options.reentrant) return fail(follows_recipe, "twice");
    attempt();
  }
  void work(const Hold& hold) {
    must.under(belief_ends_on_time);
    if (holding(hold.lock) == nullptr) return fail(belief_ends_on_time, "not_held");
    if (!believes()) return fail(belief_ends_on_time, c.open ? "jeopardy" : "lost");
    must.wake_after(belief_ends_on_time, end_timer, hold.length);
  }
  void write_to(const WriteTo& write) {
    must.under(writes_under_own_lock);
    if (c.held.empty()) return fail(writes_under_own_lock, "not_held");
    if (options.check_before_write && !believes()) return fail(writes_under_own_lock, c.open ? "jeopardy" : "lost");
    const Token token = c.held.back().token;
    task.write = ++c.writes;
    must.send_now(writes_under_own_lock, config.storage,
                  Write{c.writes, write.resource, write.value, token, {event.self, c.session.boot, token.value}});
  }
  void hear(const WriteReply& reply) {
    if (task.write != reply.round) return must.reach(stale_answer, true);
    reply.accepted ? end(writes_under_own_lock, Outcome::ok) : fail(writes_under_own_lock, "fenced");
  }
  void release(const std::string& name) {
    must.under(release_seen_through);
    Holding* held = holding(name);
    if (held == nullptr) return fail(release_seen_through, "not_held");
    const Token token = held->token;
    if (--held->count == 0 || !c.open) std::erase_if(c.held, [&](const Holding& each) { return each.lock == name; });
    c.open ? give_back(release_seen_through, name, token, 0) : fail(release_seen_through, "lost");
  }
  /// A lock that it cannot release is freed when its session expires, so it stops sending keepalives.
  void time_is_over() {
    if (task.command.as<Hold>() != nullptr)
      return believes() ? end(belief_ends_on_time, Outcome::ok) : fail(belief_ends_on_time, "jeopardy");
    if (task.write) return end(writes_under_own_lock, Outcome::unknown);
    if (task.wanted && !task.leaving && c.open && holding(lock()) == nullptr) {
      task.leaving = true;
      give_back(failed_attempt_undone, lock(), task.key, task.operation.value);
      return must.wake_after(failed_attempt_undone, end_timer, options.patience);
    }
    give_up_session();
    task.wanted ? fail(failed_attempt_undone, "timeout") : end(release_seen_through, Outcome::unknown);
  }
  void end(Rule rule, Outcome outcome, const Message& result = {}) {
    must.finish(rule, task.operation, outcome, result);
    must.release(retry_timer);
    must.release(end_timer);
    task = {};
  }
  void fail(Rule rule, std::string_view why) { end(rule, Outcome::fail, Message::of(Refused{std::string(why)})); }

  // --- Requests. One at a time besides the keepalive, and each is retried unchanged until it is answered.

  template <class Command>
  void ask(Rule rule, Command command) {
    task.call = {{c.session, ++c.calls, Message::of(std::move(command))}, now};
    must.send_now(rule, c.server, task.call->request);
    must.wake_after(Rule::asks_again, retry_timer, options.raft.client_retry);
  }
  void retry() {
    const bool takes = task.wanted && !task.leaving;
    if (!task.call || (takes && !c.open && task.call->request.command.as<Open>() == nullptr)) return attempt();
    try_next_server(*task.call);
    // A key that may have been created is looked up, not created again.
    if (by(RecipeKind::sequence) && task.call->request.command.as<Create>() != nullptr) return list();
    must.send_now(asks_again, c.server, task.call->request);
    must.wake_after(asks_again, retry_timer, options.raft.client_retry);
  }
  void try_next_server(Question& question) {
    const auto next = std::ranges::find(config.servers, c.server) - config.servers.begin() + 1;
    c.server = next < std::ssize(config.servers) ? *(config.servers.begin() + next) : config.servers.front();
    question.redirections = 0;
  }
  void hear(const kv::Reply& reply) {
    const auto is_answered = [&](const std::optional<Question>& question) {
      return question && question->request.session == reply.session && question->request.serial == reply.serial;
    };
    const bool of_beat = is_answered(c.beat);
    if (!of_beat && !is_answered(task.call)) return must.reach(stale_answer, true);
    std::optional<Question>& question = of_beat ? c.beat : task.call;
    if (reply.status != kv::Status::not_leader)
      c.leader = event.from;
    else if (reply.leader != no_node)
      c.leader = reply.leader;
    if (reply.status != kv::Status::ok) return redirect(*question, reply);
    if (of_beat) return kept_alive(*std::exchange(question, std::nullopt), reply.result);
    must.under(belief_ends_on_time);
    if (task.wanted && in_jeopardy()) return;  // no lock is accepted in jeopardy; it will retry
    must.release(retry_timer);
    answered(*std::exchange(question, std::nullopt), reply.result);
  }
  void redirect(Question& question, const kv::Reply& reply) {
    must.under(asks_again);
    if (reply.status != kv::Status::not_leader || reply.leader == no_node) return;
    const bool is_keepalive = question.request.session != c.session;
    if (reply.leader == c.server && (!is_keepalive || question.redirections > 0)) return;
    if (question.redirections == config.servers.size()) return;
    ++question.redirections;
    c.server = reply.leader;
    must.send_now(asks_again, c.server, question.request);
  }
  void answered(const Question& call, const Message& result) {
    must.under(task.wanted ? follows_recipe : release_seen_through);
    if (call.request.command.as<Open>() != nullptr) {
      c.open = true;
      believe(call);
      must.wake_after(renews_what_it_holds, beat_timer, options.renew);
      doubt();
      return attempt();
    }
    const auto* denied = result.as<Denied>();
    if (denied != nullptr && denied->why == Denial::expired) give_up_session();
    if (!task.wanted)
      return denied == nullptr ? end(release_seen_through, Outcome::ok)
                               : fail(release_seen_through, name_of(denied->why));
    if (task.leaving) return fail(failed_attempt_undone, "timeout");
    // A reply in an abandoned session is ignored.
    c.open ? go_on(call.request.command, result) : attempt();
  }

  // --- Recipes. A table of locks needs one request. With keys, the oldest key or the parent's owner holds the lock.

  void attempt() {
    if (!c.open) return open_session();
    task.key = {};
    if (has_table) return ask(follows_recipe, *task.wanted);
    if (by(RecipeKind::ownership)) return ask(follows_recipe, Own{lock()});
    task.may_have_key ? list() : create();
  }
  void go_on(const Message& asked, const Message& result) {
    const Take& wanted = *task.wanted;
    if (const auto* made = result.as<Created>()) task.key = made->key.created;
    if (asked.as<Create>() != nullptr || asked.as<AwaitGone>() != nullptr) return list();
    if (asked.as<AwaitChange>() != nullptr) return ask(follows_recipe, Own{lock()});
    if (asked.as<Remove>() != nullptr) return fail(follows_recipe, wanted.waits ? "permits" : "held");
    if (const auto* all = result.as<Children>()) return look_at(all->keys);
    if (const auto* denied = result.as<Denied>())
      return denied->why == Denial::held && wanted.waits ? ask(follows_recipe, wanted)
                                                         : fail(follows_recipe, name_of(denied->why));
    if (const auto* busy = result.as<Busy>()) {
      if (!wanted.waits) return fail(follows_recipe, "held");
      if (busy->delayed) return must.wake_after(asks_again, retry_timer, options.raft.client_retry);
      return ask(follows_recipe, AwaitChange{lock(), busy->index});
    }
    if (const auto* given = result.as<Taken>()) take(wanted.mode == Mode::together ? task.key : given->token);
  }
  void look_at(const std::vector<ChildKey>& keys) {
    const Take& wanted = *task.wanted;
    const ChildKey* own = find_where(keys, [&](const ChildKey& key) {
      return task.key != Token{} ? key.created == task.key
                                 : key.session == c.session && key.mark == task.operation.value;
    });
    if (own == nullptr && task.key == Token{}) return create();
    if (own == nullptr) {  // its key is gone, so its session has expired
      give_up_session();
      return attempt();
    }
    task.key = own->created;
    if (wanted.mode == Mode::together) return meet(keys);
    const ChildKey* nearest = nullptr;
    for (const ChildKey* key = keys.data(); key != own; ++key)
      if (key->mode == Mode::exclusive || wanted.mode == Mode::exclusive) nearest = key;
    if (nearest == nullptr) return take(task.key);
    if (wanted.waits) return ask(follows_recipe, AwaitGone{lock(), nearest->created});
    give_back(failed_attempt_undone, lock(), task.key, task.operation.value);
  }
  void meet(const std::vector<ChildKey>& keys) {
    std::set<NodeId> there;
    for (const ChildKey& key : keys) {
      if (key.mode != Mode::together || key.permits != task.wanted->permits)
        return give_back(failed_attempt_undone, lock(), task.key, task.operation.value);
      there.insert(key.session.client);
    }
    there.size() < task.wanted->permits ? ask(follows_recipe, AwaitFlag{lock()})
                                        : ask(follows_recipe, RaiseFlag{lock()});
  }
  void create() {
    task.may_have_key = by(RecipeKind::sequence);
    ask(follows_recipe,
        Create{lock(), task.wanted->mode, task.operation.value, task.wanted->permits, by(RecipeKind::revision)});
  }
  void list() { ask(follows_recipe, List{lock()}); }
  void take(Token token) {
    if (Holding* had = holding(lock()); had != nullptr && had->token == token)
      ++had->count;
    else
      c.held.push_back({lock(), token});
    end(follows_recipe, Outcome::ok, Message::of(Acquired{token}));
  }
  void give_back(Rule rule, const std::string& name, Token key, std::uint64_t mark) {
    if (has_table) return ask(rule, Drop{name});
    by(RecipeKind::ownership) ? ask(rule, Disown{name}) : ask(rule, Remove{name, key, mark});
  }

  // --- Helpers.

  [[nodiscard]] bool by(RecipeKind recipe) const { return !has_table && options.recipe == recipe; }
  [[nodiscard]] const std::string& lock() const { return task.wanted->lock; }
  [[nodiscard]] Holding* holding(const std::string& name) const {
    return find_where(c.held, [&](const Holding& each) { return each.lock == name; });
  }

  const LockConfig& config;
  const LockOptions& options;
  bool has_table;
  Client& c;
  Client::Task& task;
  const Event& event;
  Monotonic now;
  Duties& must;
};

}  // namespace

void step(const Setting& setting, Client& client, const Event& event, Duties& must) {
  ClientStep(setting, client, event, must).run();
}

}  // namespace orrery::locking::reference
