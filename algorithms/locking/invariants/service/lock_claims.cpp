// The table once more, as the facts tell it, so that what the real one does can be held against the rules. What clients
// want, what they are told, and what they tell those who use them, is taken from requests and answers: who is whose
// turn follows from the log and from those (lines.hpp), and not from the table's account.
#include "algorithms/locking/invariants/service/lock_claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/commands.hpp"
#include "algorithms/locking/invariants/claim_choice.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/invariants/service/lines.hpp"
#include "algorithms/locking/invariants/service/news.hpp"
#include "algorithms/locking/invariants/service/requests.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::locking {

std::span<const ClaimInfo> lock_claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("The service grants a lock to one client at a time",
             {"lock.server_exclusion",
              step,
              "A lock has either one exclusive holder or any number of shared holders: a writer excludes all other "
              "clients.",
              {}}),
      ClaimInfo{"lock.permits", step, "A semaphore never has more holders than permits.", {}},
      titled("Fencing tokens increase with each grant",
             {"lock.tokens_grow",
              step,
              "Each grant of a lock has a higher fencing token than the previous grant, even across leader changes.",
              {}}),
      titled("A release never frees another client's lock",
             ClaimInfo{
                 "lock.release_frees_own", step, "A release frees only a lock that the releasing client holds.", {}}),
      titled("Expired sessions get no locks",
             {"lock.only_the_living",
              step,
              "No lock is granted to a session that has ended: its client must open a new session.",
              {}}),
      titled("Locks are granted in FIFO order",
             {"lock.fifo", step, "A lock is granted in the order of its queue, and no client skips ahead.", {}}),
      titled("No herd effect",
             {"lock.no_herd",
              step,
              "Releasing a lock wakes only the clients that can acquire it now: one exclusive waiter, or the waiters "
              "that can share it. Waking more is what ZooKeeper's documentation calls the herd effect.",
              {}}),
      ClaimInfo{"lock.no_lost_wakeup", step, "No client waits for a lock that could be granted to it.", {}},
      titled("A lock acquired twice is free after two releases",
             {"lock.reentrancy",
              step,
              "A reentrant lock becomes free after its holder has released it as many times as it acquired it.",
              {}}),
      titled("No lock is granted during its lock-delay",
             {"lock.lock_delay",
              step,
              "After a holder's session expires, its lock is not granted to any client until the lock-delay has passed "
              "(Chubby, 2006, §2.4).",
              {}}),
      titled("No deadlock", {"lock.no_deadlock",
                             step,
                             "With deadlock detection enabled, the wait-for graph of the clients has no cycle.",
                             {}}),
      titled("Clients acquire locks only in their turn",
             {"lock.taken_in_turn",
              step,
              "A client considers a lock acquired only when it is the holder in the service's order and its session is "
              "alive (etcd, issue 11456).",
              {}}),
      titled("A released lock is free",
             {"lock.released",
              step,
              "A client completes a release only after the service has freed the lock. A lock that its holder has "
              "forgotten would block all other clients (Curator, issue 595).",
              {}}),
      titled("No client has two keys for one lock",
             {"lock.no_orphan",
              step,
              "No client creates two keys to queue for one lock. The first, which it may have forgotten, would block "
              "all other clients (ZooKeeper's documentation, Recipes and Solutions, the note on GUIDs).",
              {}}),
      titled("No client passes a barrier early",
             ClaimInfo{"lock.barrier",
                       step,
                       "No client passes a barrier until the required number of clients have arrived (ZooKeeper's "
                       "documentation, Recipes and Solutions).",
                       {}}),
      sometimes_claim("lock.queued", "A client waits for a lock.", "use more clients than locks"),
      titled("The session of a silent client expires",
             sometimes_claim("lock.session_expired",
                             "A session expires because the service has received nothing from its client.",
                             "a client that is down, paused or partitioned for longer than `ttl`")),
  };
  static_assert(infos.size() == table_claim_count);
  return infos;
}

namespace {

struct GhostHolder {
  kv::SessionId session{};
  Mode mode{};
  Token token{};
  std::uint64_t count = 1;
};
struct GhostWaiter {
  kv::SessionId session{};
  Mode mode{};
  std::uint64_t place = 0;
};
struct GhostLock {
  std::string key;
  std::uint32_t permits = 1;
  std::vector<GhostHolder> holders;
  std::vector<GhostWaiter> queue;
  std::size_t most = 0;  // layout: allow size_t-member, ghost state is never encoded: most clients at once
  Token last{};
  Duration delay_until{};  ///< true time: nobody may have it before
  bool delayed = false;    ///< a delay has begun, and nobody has been given the lock since
};
/// A client has asked to give a lock back.
struct GivenBack {
  kv::SessionId session{};
  std::string lock;
  std::uint64_t count = 0;  ///< how often it had the lock when it asked first
  bool current = true;      ///< its operation has not ended
  bool freed = false;
};
struct TableGhost {
  std::vector<GhostLock> locks;
  std::vector<GivenBack> given_back;  ///< that the service has not freed since
  std::vector<kv::SessionId> over;    ///< sessions
  Lines lines;
  News news;
  bool marked = false;
};

template <class Records>
auto* of_session(Records& list, kv::SessionId session) {
  return find_where(list, [&](const auto& each) { return each.session == session; });
}

std::size_t clients_of(const GhostLock& lock) {
  std::vector<NodeId> clients;
  for (const GhostHolder& holder : lock.holders)
    if (std::find(clients.begin(), clients.end(), holder.session.client) == clients.end())
      clients.push_back(holder.session.client);
  return clients.size();
}

bool could_have(const GhostLock& lock, Mode mode) {
  if (lock.holders.empty()) return true;
  if (mode == Mode::exclusive || lock.holders.front().mode != mode) return false;
  return mode == Mode::shared || lock.holders.size() < lock.permits;
}

class TableJudge final : public Judge {
 public:
  TableJudge(std::shared_ptr<const LockConfig> config, std::span<const TableClaim> claims,
             std::span<const TableClaim> unjudged)
      : config_(std::move(config)), claims_(lock_claim_infos(), claims, unjudged) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_.infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (step.kind == EventKind::start) return true;
    return std::any_of(step.effects.begin(), step.effects.end(), [](const Effect& effect) {
      const auto* send = std::get_if<Send>(&effect);
      return std::holds_alternative<Observe>(effect) || std::holds_alternative<Finish>(effect) ||
             (send != nullptr && send->message.as<kv::Request>() != nullptr);
    });
  }
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<TableJudge>(*this); }

 private:
  struct Moment {
    const ClaimChoice<TableClaim>& claims;
    const Step& step;
    Verdicts& verdicts;
    template <class Evidence>
    void check(TableClaim claim, bool holds, Evidence&& evidence) const {
      claims.check(verdicts, claim, holds, step.node, std::forward<Evidence>(evidence));
    }
    void reach(TableClaim claim, bool reached) const { claims.reach(verdicts, claim, reached); }
    [[nodiscard]] std::string_view name(kv::SessionId session) const { return step.world.name(session.client); }
  };

  GhostLock& lock(const std::string& key);
  void granted(const Moment& moment, const LockGranted& fact);
  void queued(const Moment& moment, const LockQueued& fact);
  void freed(const Moment& moment, const LockFreed& fact);
  void began(const Moment& moment, const HoldBegan& fact);
  void asked(const Moment& moment, const kv::Request& request);
  void finished(const Moment& moment, const Finish& finish);
  /// `woken`: who else has been told something by the same command, after they had waited for it.
  void answered(const Moment& moment, const kv::Reply& reply, std::vector<Asked>& woken);
  void told(const Moment& moment, const kv::Reply& reply);
  void judge_given(const Moment& moment, const Line& line, const Place& own) const;
  void judge_orphan(const Moment& moment, const std::string& key, kv::SessionId session, std::uint64_t place);
  /// Whether the service has given the lock to this client, with this token, and has not taken it back.
  [[nodiscard]] bool has(NodeId client, const std::string& key, Token token);
  [[nodiscard]] bool waits_for_itself(kv::SessionId session) const;

  template <class Fact>
  const Fact* news(const Step& step, const Message& message) {
    const auto* fact = message.as<Fact>();
    return fact != nullptr && ghost_.write().news.take(step, fact->command) ? fact : nullptr;
  }

  std::shared_ptr<const LockConfig> config_;
  ClaimChoice<TableClaim> claims_;
  Cow<TableGhost> ghost_;
};

GhostLock& TableJudge::lock(const std::string& key) {
  auto& locks = ghost_.write().locks;
  const auto at =
      std::lower_bound(locks.begin(), locks.end(), key,
                       [](const GhostLock& each, const std::string& wanted) { return each.key.compare(wanted) < 0; });
  if (at != locks.end() && at->key == key) return *at;
  return *locks.insert(at, GhostLock{key, 1, {}, {}, 0, {}, {}, false});
}

void TableJudge::judge(const Step& step, Verdicts& verdicts) {
  const Moment moment{claims_, step, verdicts};
  TableGhost& ghost = ghost_.write();
  if (!ghost.marked) {
    moment.reach(TableClaim::queued, false);
    moment.reach(TableClaim::session_expired, false);
    ghost.marked = true;
  }
  // A client that starts anew has no operation, and may yet have given back what it had asked to.
  if (step.kind == EventKind::start)
    for (GivenBack& each : ghost.given_back)
      if (each.session.client == step.node) each.current = false;
  if (const auto* server = step.process.as<raft::Server>()) ghost.lines.read_log(server->state, step.event);
  std::vector<Asked> woken;
  bool any = false;
  for (const Effect& effect : step.effects) {
    if (const auto* finish = std::get_if<Finish>(&effect)) finished(moment, *finish);
    if (const auto* send = std::get_if<Send>(&effect)) {
      if (const auto* request = send->message.as<kv::Request>()) asked(moment, *request);
      if (const auto* reply = send->message.as<kv::Reply>()) answered(moment, *reply, woken);
    }
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    woken.clear();  // another command has come to its end
    const Message& message = observe->fact;
    if (const auto* grant = news<LockGranted>(step, message)) {
      granted(moment, *grant);
    } else if (const auto* wait = news<LockQueued>(step, message)) {
      queued(moment, *wait);
    } else if (const auto* left = news<LockLeft>(step, message)) {
      std::erase_if(lock(left->lock).queue, [&](const GhostWaiter& each) { return each.session == left->session; });
    } else if (const auto* kept = news<LockKept>(step, message)) {
      if (GhostHolder* holder = of_session(lock(kept->lock).holders, kept->session)) --holder->count;
    } else if (const auto* free = news<LockFreed>(step, message)) {
      freed(moment, *free);
    } else if (const auto* over = news<SessionExpired>(step, message)) {
      ghost_.write().over.push_back(over->session);
      ghost_.write().lines.end(over->session);
      std::erase_if(ghost_.write().given_back, [&](const GivenBack& each) { return each.session == over->session; });
      moment.reach(TableClaim::session_expired, true);
    } else {
      if (const auto* hold = message.as<HoldBegan>()) began(moment, *hold);
      continue;
    }
    any = true;
  }
  if (!any) return;
  for (const GhostLock& each : ghost_->locks) {
    if (each.queue.empty()) continue;
    moment.check(TableClaim::no_lost_wakeup, each.delayed || !could_have(each, each.queue.front().mode), [&] {
      return fmt::format("{} is waiting for {}, which could be granted", moment.name(each.queue.front().session),
                         each.key);
    });
  }
}

void TableJudge::granted(const Moment& moment, const LockGranted& fact) {
  GhostLock& own = lock(fact.lock);
  GhostHolder* again = of_session(own.holders, fact.session);
  if (again != nullptr && again->token == fact.token) {
    ++again->count;
    return;
  }
  judge_orphan(moment, fact.lock, fact.session, fact.place);
  const auto& over = ghost_->over;
  moment.check(TableClaim::only_the_living, std::find(over.begin(), over.end(), fact.session) == over.end(), [&] {
    return fmt::format("{} is granted {} in a session that has ended", moment.name(fact.session), fact.lock);
  });
  const bool alone = std::none_of(own.holders.begin(), own.holders.end(), [&](const GhostHolder& holder) {
    return holder.mode == Mode::exclusive || fact.mode == Mode::exclusive || holder.mode != fact.mode;
  });
  moment.check(TableClaim::server_exclusion, alone, [&] {
    return fmt::format("{} is granted {} while {} holds it", moment.name(fact.session), fact.lock,
                       moment.name(own.holders.front().session));
  });
  if (fact.mode != Mode::together || own.holders.empty()) own.permits = fact.permits;
  moment.check(TableClaim::tokens_grow, fact.token > own.last, [&] {
    return fmt::format("{} is granted with token {} after it was granted with token {}", fact.lock, fact.token.value,
                       own.last.value);
  });
  own.last = std::max(own.last, fact.token);
  if (own.delayed)
    moment.check(TableClaim::lock_delay, moment.step.now >= own.delay_until, [&] {
      return fmt::format("{} is granted {} {} ms before the end of its lock-delay", moment.name(fact.session),
                         fact.lock, (own.delay_until - moment.step.now) / std::chrono::milliseconds(1));
    });
  own.delayed = false;
  std::erase_if(own.queue, [&](const GhostWaiter& waiter) { return waiter.session == fact.session; });
  own.holders.push_back({fact.session, fact.mode, fact.token, 1});
  if (fact.mode == Mode::together && fact.permits == own.permits) own.most = std::max(own.most, clients_of(own));
}

void TableJudge::queued(const Moment& moment, const LockQueued& fact) {
  judge_orphan(moment, fact.lock, fact.session, fact.place);
  lock(fact.lock).queue.push_back({fact.session, fact.mode, fact.place});
  moment.reach(TableClaim::queued, true);
  if (config_->options.deadlock_detection)
    moment.check(TableClaim::no_deadlock, !waits_for_itself(fact.session), [&] {
      return fmt::format("{} waits for {}, which closes a cycle of waiting clients", moment.name(fact.session),
                         fact.lock);
    });
}

void TableJudge::freed(const Moment& moment, const LockFreed& fact) {
  GhostLock& own = lock(fact.lock);
  auto& given_back = ghost_.write().given_back;
  const auto is_theirs = [&](const GivenBack& each) { return each.session == fact.session && each.lock == fact.lock; };
  const bool wanted = fact.expired || std::any_of(given_back.begin(), given_back.end(), is_theirs);
  moment.check(TableClaim::release_frees_own, wanted && fact.asked == fact.session, [&] {
    return fmt::format("{} releases {}, which {} holds", moment.name(fact.asked), fact.lock, moment.name(fact.session));
  });
  std::erase_if(given_back, [&](const GivenBack& each) { return is_theirs(each) && !each.current; });
  for (GivenBack& each : given_back) each.freed |= is_theirs(each);
  if (const Duration length = config_->options.lock_delay; fact.expired && length > Duration(0)) {
    // A leader's clock may be as fast as the assumption allows.
    own.delay_until = moment.step.now + length - share_of(length, config_->options.drift_factor);
    own.delayed = true;
  }
  std::erase_if(own.holders, [&](const GhostHolder& holder) { return holder.session == fact.session; });
}

void TableJudge::judge_orphan(const Moment& moment, const std::string& key, kv::SessionId session,
                              std::uint64_t place) {
  const GhostLock& own = lock(key);
  const GhostWaiter* waits = of_session(own.queue, session);
  const bool another = of_session(own.holders, session) != nullptr || (waits != nullptr && waits->place != place);
  moment.check(TableClaim::no_orphan, !another, [&] {
    return fmt::format("{} has created two keys to queue for the lock {}", moment.name(session), key);
  });
}

bool TableJudge::has(NodeId client, const std::string& key, Token token) {
  const auto& holders = lock(key).holders;
  return std::any_of(holders.begin(), holders.end(), [&](const GhostHolder& holder) {
    return holder.session.client == client && holder.token == token;
  });
}

void TableJudge::began(const Moment& moment, const HoldBegan& fact) {
  const NodeId client = moment.step.node;
  if (fact.mode == Mode::together) {
    const GhostLock& own = lock(fact.lock);
    moment.check(TableClaim::barrier, own.most >= own.permits, [&] {
      return fmt::format("{} passes the barrier {} when only {} of {} clients have arrived",
                         moment.step.world.name(client), fact.lock, own.most, own.permits);
    });
  }
  moment.check(TableClaim::taken_in_turn, has(client, fact.lock, fact.token), [&] {
    return fmt::format("{} acquires {} with token {}, which the service has not granted to it or has revoked",
                       moment.step.world.name(client), fact.lock, fact.token.value);
  });
}

void TableJudge::asked(const Moment& moment, const kv::Request& request) {
  if (request.session.client != moment.step.node || !gives_back(request.command)) return;
  const std::string& key = *lock_of(request.command);
  auto& all = ghost_.write().given_back;
  const bool again = std::any_of(all.begin(), all.end(), [&](const GivenBack& each) {
    return each.current && each.session == request.session && each.lock == key;
  });
  if (again) return;
  std::erase_if(all, [&](const GivenBack& each) { return each.session == request.session && each.lock == key; });
  const GhostHolder* holder = of_session(lock(key).holders, request.session);
  all.push_back({request.session, key, holder == nullptr ? 0 : holder->count, true, false});
}

// A server answers a command first, then tells what came of it, then answers those who had waited for that. Who does
// not wait at this server is told when it asks again.
void TableJudge::answered(const Moment& moment, const kv::Reply& reply, std::vector<Asked>& woken) {
  if (reply.status != kv::Status::ok) return;
  Asked* last = ghost_.write().lines.find_asked(reply.session);
  const bool first = last != nullptr && last->serial == reply.serial && !last->answered;
  if (first && last->event < moment.step.event) {
    const Asked* other = find_where(woken, [&](const Asked& each) {
      return each.lock == last->lock && each.session.client != reply.session.client &&
             (each.mode == Mode::exclusive || last->mode == Mode::exclusive);
    });
    moment.check(TableClaim::no_herd, other == nullptr, [&] {
      return fmt::format("{} and {} are waiting for {} and are both woken, but only one can acquire it",
                         moment.name(other->session), moment.name(reply.session), last->lock);
    });
    woken.push_back(*last);
  } else {
    woken.clear();
  }
  if (first) last->answered = true;
  told(moment, reply);
  if (!first || last->left == 0) return;
  const auto* denied = reply.result.as<Denied>();
  moment.check(TableClaim::reentrancy, denied == nullptr || denied->why != Denial::not_held, [&] {
    return fmt::format(
        "{} is told that it no longer holds {}, but has acquired the lock {} more times than it has released it",
        moment.name(reply.session), last->lock, last->left);
  });
}

void TableJudge::told(const Moment& moment, const kv::Reply& reply) {
  Lines& lines = ghost_.write().lines;
  const Lines::Found found = lines.find_waiting(reply.session, reply.serial);
  if (found.place == nullptr) return;
  if (reply.result.as<Taken>() == nullptr) return lines.refuse(found);
  if (found.place->count == 0) judge_given(moment, *found.line, *found.place);
  found.place->waits = false;
  ++found.place->count;
}

void TableJudge::judge_given(const Moment& moment, const Line& line, const Place& own) const {
  const auto* server = moment.step.process.as<raft::Server>();
  std::uint64_t sharing = 0;
  for (const Place& other : line.places) {
    if (&other == &own) continue;
    if (other.count == 0) {
      // One that waits elsewhere may have had its turn, and not know it yet.
      const bool waits_here = server == nullptr || server->state.waiting.has({other.session, other.serial});
      moment.check(TableClaim::fifo, &other > &own || !waits_here, [&] {
        return fmt::format("{} is granted {} ahead of {}, which is waiting", moment.name(own.session), line.lock,
                           moment.name(other.session));
      });
      continue;
    }
    ++sharing;
    if (other.dropped == 0) continue;
    const bool beside = own.mode != Mode::exclusive && other.mode != Mode::exclusive;
    moment.check(TableClaim::reentrancy, beside, [&] {
      return fmt::format("{} is granted {}, which {} has acquired {} more times than it has released it",
                         moment.name(own.session), line.lock, moment.name(other.session), other.count);
    });
  }
  if (own.mode == Mode::permit)
    moment.check(TableClaim::permits, sharing < own.permits, [&] {
      return fmt::format("the semaphore {} has {} holders but only {} permits", line.lock, sharing + 1, own.permits);
    });
}

void TableJudge::finished(const Moment& moment, const Finish& finish) {
  const NodeId client = moment.step.node;
  const auto* acquired = finish.outcome == Outcome::ok ? finish.result.as<Acquired>() : nullptr;
  if (acquired != nullptr) {
    const auto& locks = ghost_->locks;
    const bool given = std::any_of(locks.begin(), locks.end(), [&](const GhostLock& each) {
      return std::any_of(each.holders.begin(), each.holders.end(), [&](const GhostHolder& holder) {
        return holder.session.client == client && holder.token == acquired->token;
      });
    });
    moment.check(TableClaim::taken_in_turn, given, [&] {
      return fmt::format(
          "{} reports holding a lock with token {}, which the service has not granted to it or has revoked",
          moment.step.world.name(client), acquired->token.value);
    });
  }
  for (GivenBack& each : ghost_.write().given_back) {
    if (!each.current || each.session.client != client) continue;
    each.current = false;
    if (finish.outcome != Outcome::ok) continue;
    const GhostHolder* holder = of_session(lock(each.lock).holders, each.session);
    moment.check(TableClaim::released, holder == nullptr || holder->count < each.count, [&] {
      return fmt::format("{} continues as if it had released {} with token {}, but still holds it",
                         moment.step.world.name(client), each.lock, holder->token.value);
    });
  }
  std::erase_if(ghost_.write().given_back, [](const GivenBack& each) { return !each.current && each.freed; });
}

bool TableJudge::waits_for_itself(kv::SessionId session) const {
  std::vector<kv::SessionId> seen{session};
  for (std::size_t i = 0; i < seen.size(); ++i)
    for (const GhostLock& each : ghost_->locks) {
      const auto self = std::find_if(each.queue.begin(), each.queue.end(),
                                     [&](const GhostWaiter& waiter) { return waiter.session == seen[i]; });
      if (self == each.queue.end()) continue;
      std::vector<kv::SessionId> before;
      for (const GhostHolder& holder : each.holders) before.push_back(holder.session);
      for (auto waiter = each.queue.begin(); waiter != self; ++waiter) before.push_back(waiter->session);
      for (const kv::SessionId next : before) {
        if (next == session) return true;
        if (std::find(seen.begin(), seen.end(), next) == seen.end()) seen.push_back(next);
      }
    }
  return false;
}

}  // namespace

std::unique_ptr<Judge> make_table_judge(std::shared_ptr<const LockConfig> config, std::span<const TableClaim> claims,
                                        std::span<const TableClaim> unjudged) {
  return std::make_unique<TableJudge>(std::move(config), claims, unjudged);
}

}  // namespace orrery::locking
