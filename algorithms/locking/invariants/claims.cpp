// The claims, judged. What a client believes is asked when it acts: a paused client may still have a lock in its state,
// but whether it believes so shows only when it runs again. What it may believe, what it owes to servers, which leases
// a server may have and what a storage has taken follows from what they send and get, and not from their own accounts.
#include "algorithms/locking/invariants/claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "algorithms/locking/invariants/claim_choice.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/invariants/lasting.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("The service grants a lock to one client at a time",
             {"lock.server_exclusion",
              step,
              "Mutual exclusion at the server: the service never grants a lock while its grant to another client is "
              "still valid.",
              {}}),
      titled("One client at a time believes that it holds the lock",
             {"lock.belief_exclusion",
              step,
              "Mutual exclusion at the clients: no two clients act in the belief that they hold the same lock. This is "
              "checked against each client's own report of its belief, and holds only under the algorithm's timing "
              "assumptions (Gray and Cheriton, 1989).",
              {}}),
      titled("The resource rejects late writes from earlier holders",
             {"lock.resource_never_goes_back",
              step,
              "A resource never accepts a write from an earlier holder of a lock after a write from a later holder "
              "(Kleppmann, 2016).",
              {}}),
      titled(
          "Fencing tokens increase with each grant",
          {"lock.tokens_grow", step, "Each grant of a lock has a higher fencing token than the previous grant.", {}}),
      titled("A release never frees another client's lock",
             ClaimInfo{
                 "lock.release_frees_own",
                 step,
                 "A release frees only the lock that the same attempt acquired, never another client's (Redis: compare "
                 "and delete).",
                 {}}),
      titled("An expired lease is never extended",
             {"lock.never_resurrected",
              step,
              "A lease that has expired is never extended: its client must acquire the lock again.",
              {}}),
      titled("Locks are not given up early",
             {"lock.not_given_up_early",
              step,
              "A client keeps a lock until its lease expires or it is told that it has lost the lock.",
              {}}),
      titled("A failed attempt unlocks all servers", {"lock.unlocks_all",
                                                      step,
                                                      "A client that fails to acquire a lock releases it at every "
                                                      "server that may have granted it (Redlock, step 5).",
                                                      {}}),
      titled("A waiting client eventually acquires the lock",
             ClaimInfo{"lock.progress", eventually,
                       "A lock that clients are waiting for is eventually held by some client.",
                       std::chrono::seconds(15)}),
      sometimes_claim("lock.waited", "A client fails to acquire a lock, retries and succeeds.",
                      "use more clients than locks"),
      sometimes_claim("lock.hold_lost", "A client learns that it has lost a lock.",
                      "a holder that is paused or partitioned for longer than its lease or session lasts"),
      sometimes_claim("lock.write_fenced", "A resource rejects a write from an earlier holder.",
                      "a holder that is paused until its lease or session expires, and writes after another client has "
                      "acquired the lock",
                      "fencing"),
      sometimes_claim("lock.lease_expired", "A lease expires because it was not extended.",
                      "a holder that is down, paused or partitioned for longer than `lease`"),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

namespace {

/// What a service has promised, and not taken back.
struct Grant {
  std::string lock;
  NodeId service = no_node;  ///< a server; no_node: all of them are one service
  Owner owner;
  Duration until{};  ///< true time; max(): no end
  NodeId by = no_node;
};
/// A client believes that it holds a lock.
struct Belief {
  std::string lock;
  NodeId client;
  bool alone = true;         ///< it shares the lock with nobody
  std::uint64_t number = 0;  ///< beliefs are counted as they begin
  bool asleep = false;       ///< its client was stopped, and has not acted since
  Owner owner{};
  Duration owed{};  ///< true time until which its client has no reason to give it up
};
/// A client has asked to take a lease, or to extend it: the last time.
struct Question {
  Owner owner;
  std::uint64_t round = 0;
  bool extends = false;
  Duration owed{};  ///< as far as Belief::owed, if it is answered
  std::vector<NodeId> agreed;
  std::vector<NodeId> refused;
};
/// One attempt of a client to take a lock, at several servers.
struct OpenAttempt {
  Owner owner;
  std::string lock;
  std::vector<NodeId> asked;
  std::vector<NodeId> given_back;
};
/// A write that has reached its storage, which has not answered yet.
struct Arrived {
  NodeId at = no_node;
  NodeId from = no_node;
  Message write;
};
/// Which belief a client's attempt led to.
struct HeldAttempt {
  Owner owner;
  std::string lock;
  std::uint64_t number = 0;
};
/// The newest write that a resource took under one lock. Tokens of several locks say nothing of each other.
struct Newest {
  std::string resource;
  std::string lock;
  Token token{};
  std::uint64_t number = 0;
  Owner owner;
};
struct LastToken {
  std::string lock;
  Token token{};
  Owner owner;
};

struct Ghost {
  explicit Ghost(Duration drift) : lasting(drift) {}

  std::vector<Grant> grants;
  std::vector<Belief> beliefs;
  std::vector<HeldAttempt> attempts;  ///< the last few
  std::vector<Belief> last;           ///< by lock: the belief that began last, ended or not
  std::vector<Newest> writes;
  std::vector<LastToken> tokens;
  std::vector<std::pair<NodeId, std::string>> waiting;
  bool wanted = false;  ///< somebody has waited for one
  std::vector<Question> questions;
  std::vector<OpenAttempt> attempting;  ///< one of each client at most
  std::vector<Arrived> arrived;
  LastingLeases lasting;
  std::uint64_t began = 0;   ///< beliefs
  NodeId primary = no_node;  ///< that took over last
  bool marked = false;       ///< every `sometimes` has been judged
};

class LockJudge final : public Judge {
 public:
  explicit LockJudge(std::shared_ptr<const JudgeConfig> config)
      : config_(std::move(config)), claims_(claim_infos(), config_->claims), ghost_(Ghost(config_->drift)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_.infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind == EventKind::start || step.kind == EventKind::fault || !step.effects.empty() ||
           believes(step.node);
  }
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<LockJudge>(*this); }
  bool recall(Remembered& memory) const override;
  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration now) const override;

 private:
  static constexpr std::size_t attempts_kept = 64;

  template <class Evidence>
  void check(const Step& step, Verdicts& verdicts, Claim claim, bool holds, Evidence&& evidence) const {
    claims_.check(verdicts, claim, holds, step.node, std::forward<Evidence>(evidence));
  }
  void reach(Verdicts& verdicts, Claim claim, bool reached) const { claims_.reach(verdicts, claim, reached); }
  [[nodiscard]] bool believes(NodeId client) const {
    return find_where(ghost_->beliefs, [&](const Belief& belief) { return belief.client == client; }) != nullptr;
  }
  /// Of those who run: one that is down may never come back.
  [[nodiscard]] const std::pair<NodeId, std::string>* longest_waiting(const WorldView& world) const {
    return find_where(ghost_->waiting, [&](const auto& waiting) { return world.up(waiting.first); });
  }
  /// The service that a server speaks for.
  [[nodiscard]] NodeId service_of(NodeId server) const { return config_->independent ? server : no_node; }

  /// A primary that another has replaced does not know what that one has promised or ended: what it says of its own
  /// leases says nothing about them. What it gives away counts.
  [[nodiscard]] bool replaced(NodeId server) const { return ghost_->primary != no_node && ghost_->primary != server; }

  void judge_fact(const Step& step, const Message& fact, Verdicts& verdicts);
  void judge_granted(const Step& step, const Granted& granted, Verdicts& verdicts);
  void note_extended(const Step& step, const Extended& extended);
  void judge_began(const Step& step, const HoldBegan& began, Verdicts& verdicts);
  void judge_lost(const Step& step, const HoldLost& lost, Verdicts& verdicts);
  void judge_freed(const Step& step, const Freed& freed, Verdicts& verdicts);
  void judge_write(const Step& step, const Write& write, Verdicts& verdicts);
  void judge_send(const Step& step, const Send& send, Verdicts& verdicts);
  void judge_failed(const Step& step, const OpenAttempt& attempt, Verdicts& verdicts) const;
  void end_attempt(const Step& step, Outcome outcome, Verdicts& verdicts);
  void note_question(const Step& step, std::uint64_t round, const Owner& owner, Duration lease, bool extends);
  void note_answer(const Step& step, const LeaseReply& reply);
  void judge_reply(const Step& step, NodeId to, const LeaseReply& reply, Verdicts& verdicts);
  void judge_beliefs(const Step& step, Verdicts& verdicts);
  void end_belief(NodeId client, const std::string& lock);
  void end_grant(NodeId server, const std::string& lock);

  std::shared_ptr<const JudgeConfig> config_;
  ClaimChoice<Claim> claims_;
  Cow<Ghost> ghost_;
};

bool LockJudge::recall(Remembered& memory) const {
  const Ghost& ghost = *ghost_;
  memory.note_steps();
  memory.note_values("primary", ghost.primary);
  for (const Grant& each : ghost.grants)
    memory.note_values("grant", each.lock, each.service, each.owner, each.until, each.by);
  for (const Belief& each : ghost.beliefs)
    memory.note_values("belief", each.number, each.owner, each.asleep, each.owed);
  for (const Belief& each : ghost.last) memory.note_values("last belief", each.lock, each.number, each.owner);
  for (const HeldAttempt& each : ghost.attempts) memory.note_values("attempt", each.owner, each.lock, each.number);
  for (const Newest& each : ghost.writes)
    memory.note_values("write", each.resource, each.lock, each.token, each.number, each.owner);
  for (const LastToken& each : ghost.tokens) memory.note_values("token", each.lock, each.token, each.owner);
  return true;
}

void LockJudge::judge(const Step& step, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (!ghost.marked) {
    for (const Claim claim : {Claim::waited, Claim::hold_lost, Claim::write_fenced, Claim::lease_expired})
      reach(verdicts, claim, false);
    ghost.marked = true;
  }
  // A client that starts anew has forgotten what it held, and what it waited for.
  if (step.kind == EventKind::start) {
    std::erase_if(ghost.beliefs, [&](const Belief& belief) { return belief.client == step.node; });
    std::erase_if(ghost.waiting, [&](const auto& waiting) { return waiting.first == step.node; });
    std::erase_if(ghost.attempting, [&](const OpenAttempt& attempt) { return attempt.owner.client == step.node; });
    std::erase_if(ghost.arrived, [&](const Arrived& each) { return each.at == step.node; });
    ghost.lasting.begin(step);
  }
  if (step.message != nullptr) ghost.lasting.arrive(step);
  if (step.message != nullptr && step.message->as<Write>() != nullptr)
    ghost.arrived.push_back({step.node, step.from, *step.message});
  // Whoever has waited longest waits for a lock that somebody has or gets.
  const auto* first = longest_waiting(step.world);
  const std::string longest = first == nullptr ? std::string() : first->second;
  bool taken = false;
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) judge_send(step, *send, verdicts);
    if (const auto* finish = std::get_if<Finish>(&effect)) end_attempt(step, finish->outcome, verdicts);
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    judge_fact(step, observe->fact, verdicts);
    const auto* began = observe->fact.as<HoldBegan>();
    taken |= began != nullptr && began->lock == longest;
  }
  // An answer counts after what it finds: a client doubts before it listens.
  if (const auto* reply = step.message == nullptr ? nullptr : step.message->as<LeaseReply>()) note_answer(step, *reply);
  for (Belief& belief : ghost.beliefs)
    if (belief.client == step.node) belief.asleep = step.kind == EventKind::fault;
  if (step.kind != EventKind::fault) judge_beliefs(step, verdicts);
  // Whom a lock is of no use to any more does not hold it.
  const bool held = find_where(ghost.beliefs, [&](const Belief& each) {
                      return each.lock == longest && !each.asleep && step.world.up(each.client);
                    }) != nullptr;
  const auto is_up = [&](NodeId node) { return step.world.up(node); };
  if (ghost.wanted && std::all_of(config_->indispensable.begin(), config_->indispensable.end(), is_up))
    claims_.hold(verdicts, Claim::progress, taken || held || longest_waiting(step.world) == nullptr);
  else
    claims_.excuse(verdicts, Claim::progress);
}

std::string LockJudge::why_not(std::size_t claim, const WorldView& world, Duration) const {
  const auto* first = longest_waiting(world);
  if (!claims_.is(claim, Claim::progress) || first == nullptr) return {};
  const auto& [client, lock] = *first;
  return fmt::format("{} is waiting for {}, which no client holds", world.name(client), lock);
}

void LockJudge::judge_fact(const Step& step, const Message& fact, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (const auto* granted = fact.as<Granted>()) return judge_granted(step, *granted, verdicts);
  if (const auto* extended = fact.as<Extended>()) return replaced(step.node) ? void() : note_extended(step, *extended);
  if (fact.as<TookOver>() != nullptr) {
    ghost.primary = step.node;
    // While it was none, it may have ended leases and said nothing.
    for (Grant& grant : ghost.grants)
      if (grant.by == step.node) grant.by = no_node;
    return;
  }
  if (const auto* freed = fact.as<Freed>()) return judge_freed(step, *freed, verdicts);
  if (const auto* expired = fact.as<Expired>()) {
    reach(verdicts, Claim::lease_expired, true);
    if (!replaced(step.node)) return end_grant(step.node, expired->lock);
    // The promise may live on at its successor; but what this one frees from now on is another lease.
    for (Grant& grant : ghost.grants)
      if (grant.by == step.node && grant.lock == expired->lock) grant.by = no_node;
    return;
  }
  if (const auto* wanted = fact.as<Wanted>()) {
    ghost.waiting.emplace_back(step.node, wanted->lock);
    ghost.wanted = true;
  } else if (fact.as<Forgone>() != nullptr) {
    std::erase_if(ghost.waiting, [&](const auto& waiting) { return waiting.first == step.node; });
  } else if (const auto* began = fact.as<HoldBegan>()) {
    judge_began(step, *began, verdicts);
  } else if (const auto* ended = fact.as<HoldEnded>()) {
    end_belief(step.node, ended->lock);
  } else if (const auto* lost = fact.as<HoldLost>()) {
    judge_lost(step, *lost, verdicts);
  } else if (fact.as<WriteFenced>() != nullptr) {
    reach(verdicts, Claim::write_fenced, true);
  }
}

void LockJudge::judge_granted(const Step& step, const Granted& granted, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  const NodeId service = service_of(step.node);
  Grant* before = find_where(
      ghost.grants, [&](const Grant& grant) { return grant.lock == granted.lock && grant.service == service; });
  const bool promised = before != nullptr && before->owner != granted.owner && before->until > step.now;
  check(step, verdicts, Claim::server_exclusion, !promised, [&] {
    return fmt::format("{} grants {} to {} while {} holds it", step.world.name(step.node), granted.lock,
                       step.world.name(granted.client), step.world.name(before->owner.client));
  });
  const Duration until = granted.lease > Duration(0) ? step.now + granted.lease : Duration::max();
  if (before == nullptr)
    ghost.grants.push_back({granted.lock, service, granted.owner, until, step.node});
  else
    *before = {granted.lock, service, granted.owner, until, step.node};
  if (granted.token == Token{}) return;
  LastToken* last = find_where(ghost.tokens, [&](const LastToken& each) { return each.lock == granted.lock; });
  if (last == nullptr) last = &ghost.tokens.emplace_back(LastToken{granted.lock, {}, {}});
  // A server that goes on with what it or another has given says so.
  const bool same = granted.token == last->token && granted.owner == last->owner;
  check(step, verdicts, Claim::tokens_grow, granted.token > last->token || same, [&] {
    return fmt::format("{} grants {} with token {} after it was granted with token {}", step.world.name(step.node),
                       granted.lock, granted.token.value, last->token.value);
  });
  if (granted.token > last->token) *last = {granted.lock, granted.token, granted.owner};
}

void LockJudge::judge_freed(const Step& step, const Freed& freed, Verdicts& verdicts) {
  const auto* free = step.message == nullptr ? nullptr : step.message->as<Free>();
  const Owner asked = free == nullptr ? freed.asked : free->owner;
  const Grant* grant = find_where(ghost_->grants, [&](const Grant& each) {
    return each.lock == freed.lock && each.service == service_of(step.node);
  });
  const bool anothers = grant != nullptr && grant->by == step.node && grant->until > step.now && grant->owner != asked;
  check(step, verdicts, Claim::release_frees_own, freed.owner == asked && !anothers, [&] {
    return fmt::format("{} releases {} on behalf of {}, but {} holds it", step.world.name(step.node), freed.lock,
                       step.world.name(asked.client), step.world.name(anothers ? grant->owner.client : freed.client));
  });
  // A primary that another has replaced frees nothing of what that one has given.
  if (grant != nullptr && (grant->by == step.node || grant->owner == asked)) end_grant(step.node, freed.lock);
}

void LockJudge::note_extended(const Step& step, const Extended& extended) {
  Grant* grant = find_where(ghost_.write().grants, [&](const Grant& each) {
    return each.lock == extended.lock && each.service == service_of(step.node) && each.owner == extended.owner;
  });
  if (grant != nullptr) grant->until = std::max(grant->until, step.now + extended.lease);
}

void LockJudge::judge_reply(const Step& step, NodeId to, const LeaseReply& reply, Verdicts& verdicts) {
  const Extension* extension = ghost_.write().lasting.answer(step, to, reply);
  if (extension == nullptr) return;
  check(step, verdicts, Claim::never_resurrected, extension->in_time, [&] {
    return fmt::format("{} extends the lease of {} on {}, which has expired", step.world.name(step.node),
                       step.world.name(to), extension->lock);
  });
}

void LockJudge::judge_began(const Step& step, const HoldBegan& began, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  const bool alone = began.mode == Mode::exclusive;
  for (const Belief& other : ghost.beliefs) {
    if (other.lock != began.lock || other.client == step.node || !(other.alone || alone)) continue;
    // Who is stopped does not act, nor does one whose timer is late; when it does again, it is asked whether it still
    // believes (judge_beliefs).
    const bool acts = !other.asleep && step.world.up(other.client) && !step.world.timer_is_late(other.client);
    check(step, verdicts, Claim::belief_exclusion, !acts, [&] {
      return fmt::format("{} believes that it holds {}, and so does {}", step.world.name(step.node), began.lock,
                         step.world.name(other.client));
    });
  }
  const auto mine = [&](const auto& waiting) { return waiting.first == step.node; };
  reach(verdicts, Claim::waited, began.waited > Duration(0) && began.owner.serial > 1);
  std::erase_if(ghost.waiting, mine);
  end_belief(step.node, began.lock);
  const Question* question =
      find_where(ghost.questions, [&](const Question& each) { return each.owner == began.owner; });
  const Duration owed = question == nullptr ? step.now : question->owed;
  const Belief belief{began.lock, step.node, alone, ++ghost.began, false, began.owner, owed};
  ghost.beliefs.push_back(belief);
  Belief* last = find_where(ghost.last, [&](const Belief& each) { return each.lock == began.lock; });
  if (last == nullptr)
    ghost.last.push_back(belief);
  else
    *last = belief;
  if (ghost.attempts.size() == attempts_kept) ghost.attempts.erase(ghost.attempts.begin());
  ghost.attempts.push_back({began.owner, began.lock, belief.number});
}

void LockJudge::judge_beliefs(const Step& step, Verdicts& verdicts) {
  for (const Belief& belief : ghost_->beliefs) {
    if (belief.client != step.node) continue;
    const Belief* last = find_where(ghost_->last, [&](const Belief& each) { return each.lock == belief.lock; });
    const bool excluded = last->number <= belief.number || !(last->alone || belief.alone);
    check(step, verdicts, Claim::belief_exclusion, excluded, [&] {
      return fmt::format("{} acts as if it holds {}, which {} has since acquired", step.world.name(step.node),
                         belief.lock, step.world.name(last->client));
    });
  }
}

void LockJudge::judge_lost(const Step& step, const HoldLost& lost, Verdicts& verdicts) {
  reach(verdicts, Claim::hold_lost, true);
  const auto* lease = step.message == nullptr ? nullptr : step.message->as<LeaseReply>();
  const auto* write = step.message == nullptr ? nullptr : step.message->as<WriteReply>();
  const bool told =
      (lease != nullptr && lease->status == LeaseStatus::refused) || (write != nullptr && !write->accepted);
  const Belief* belief = find_where(
      ghost_->beliefs, [&](const Belief& each) { return each.client == step.node && each.lock == lost.lock; });
  const Duration left = belief == nullptr ? Duration(0) : belief->owed - step.now;
  check(step, verdicts, Claim::not_given_up_early, told || left <= Duration(0), [&] {
    return fmt::format("{} gives up {} ({}) although its lease has more than {} ms left", step.world.name(step.node),
                       lost.lock, lost.why, left / std::chrono::milliseconds(1));
  });
  end_belief(step.node, lost.lock);
}

void LockJudge::judge_write(const Step& step, const Write& write, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  const HeldAttempt* attempt =
      find_where(ghost.attempts, [&](const HeldAttempt& each) { return each.owner == write.owner; });
  const std::uint64_t number = attempt == nullptr ? 0 : attempt->number;
  Newest* newest = find_where(ghost.writes, [&](const Newest& each) {
    return each.resource == write.resource && (attempt == nullptr || each.lock == attempt->lock);
  });
  if (newest == nullptr)
    newest = &ghost.writes.emplace_back(
        Newest{write.resource, attempt == nullptr ? std::string() : attempt->lock, {}, 0, {}});
  // Tokens say who is later; where they don't, it is who began to hold the lock later.
  const bool later = write.token != newest->token ? write.token > newest->token
                                                  : write.owner == newest->owner || number >= newest->number;
  check(step, verdicts, Claim::resource_never_goes_back, later, [&] {
    return write.token != newest->token ? fmt::format("{} accepts a write with token {} after one with token {}",
                                                      write.resource, write.token.value, newest->token.value)
                                        : fmt::format("{} accepts a write from {} after a write from a later holder",
                                                      write.resource, step.world.name(write.owner.client));
  });
  if (later) newest->owner = write.owner;
  newest->token = std::max(newest->token, write.token);
  newest->number = std::max(newest->number, number);
}

void LockJudge::judge_send(const Step& step, const Send& send, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (const auto* reply = send.message.as<WriteReply>()) {
    const auto at = std::find_if(ghost.arrived.begin(), ghost.arrived.end(), [&](const Arrived& each) {
      return each.at == step.node && each.from == send.to && each.write.as<Write>()->round == reply->round;
    });
    if (at == ghost.arrived.end()) return;
    if (reply->accepted) judge_write(step, *at->write.as<Write>(), verdicts);
    ghost.arrived.erase(at);
  } else if (const auto* answer = send.message.as<LeaseReply>()) {
    judge_reply(step, send.to, *answer, verdicts);
  } else if (const auto* extend = send.message.as<Extend>()) {
    note_question(step, extend->round, extend->owner, extend->lease, true);
  } else if (const auto* take = send.message.as<SetNx>()) {
    note_question(step, take->round, take->owner, take->lease, false);
    if (!config_->independent) return;
    OpenAttempt* attempt =
        find_where(ghost.attempting, [&](const OpenAttempt& each) { return each.owner.client == step.node; });
    if (attempt != nullptr && attempt->owner != take->owner) {
      end_attempt(step, Outcome::fail, verdicts);
      attempt = nullptr;
    }
    if (attempt == nullptr) attempt = &ghost.attempting.emplace_back(OpenAttempt{take->owner, take->lock, {}, {}});
    attempt->asked.push_back(send.to);
  } else if (const auto* free = send.message.as<Free>()) {
    for (OpenAttempt& attempt : ghost.attempting)
      if (attempt.owner == free->owner && attempt.lock == free->lock) attempt.given_back.push_back(send.to);
  }
}

void LockJudge::note_question(const Step& step, std::uint64_t round, const Owner& owner, Duration lease, bool extends) {
  auto& questions = ghost_.write().questions;
  if (find_where(questions, [&](const Question& each) { return each.owner == owner && each.round == round; })) return;
  // Its clock and those of servers may go apart by what it takes off, and its own from true time by some more.
  Duration owed = step.now + lease - 2 * config_->drift - lease / 8;
  // An attempt that is sent on to another server counts from its first question.
  const Question* first = find_where(questions, [&](const Question& each) { return each.owner == owner; });
  if (first != nullptr && !extends && !config_->independent) owed = first->owed;
  std::erase_if(questions, [&](const Question& each) {
    const bool believed =
        find_where(ghost_->beliefs, [&](const Belief& belief) { return belief.owner == each.owner; }) != nullptr;
    // A new attempt replaces the client's earlier ones. A renewal does not: it may overlap an attempt at another lock.
    return each.owner == owner || (!extends && each.owner.client == owner.client && !believed);
  });
  questions.push_back({owner, round, extends, owed, {}, {}});
}

void LockJudge::note_answer(const Step& step, const LeaseReply& reply) {
  Ghost& ghost = ghost_.write();
  Question* question = find_where(ghost.questions, [&](const Question& each) {
    return each.extends && each.owner.client == step.node && each.round == reply.round;
  });
  if (question == nullptr) return;
  // A server may answer a duplicated request differently. The client counts only the first answer.
  if (std::ranges::find(question->refused, step.from) != question->refused.end()) return;
  if (reply.status == LeaseStatus::refused) question->refused.push_back(step.from);
  if (reply.status != LeaseStatus::done) return;
  auto& agreed = question->agreed;
  if (std::find(agreed.begin(), agreed.end(), step.from) == agreed.end()) agreed.push_back(step.from);
  if (agreed.size() < config_->quorum) return;
  for (Belief& belief : ghost.beliefs)
    if (belief.owner == question->owner) belief.owed = std::max(belief.owed, question->owed);
}

void LockJudge::end_attempt(const Step& step, Outcome outcome, Verdicts& verdicts) {
  auto& all = ghost_.write().attempting;
  const auto is_own = [&](const OpenAttempt& attempt) { return attempt.owner.client == step.node; };
  const OpenAttempt* attempt = find_where(all, is_own);
  if (attempt == nullptr) return;
  if (outcome != Outcome::ok) judge_failed(step, *attempt, verdicts);
  std::erase_if(all, is_own);
}

void LockJudge::judge_failed(const Step& step, const OpenAttempt& attempt, Verdicts& verdicts) const {
  const auto& given_back = attempt.given_back;
  for (const NodeId server : attempt.asked)
    check(step, verdicts, Claim::unlocks_all,
          std::find(given_back.begin(), given_back.end(), server) != given_back.end(), [&] {
            return fmt::format("{} fails to acquire {} and does not release it at {}, which may have granted it",
                               step.world.name(step.node), attempt.lock, step.world.name(server));
          });
}

void LockJudge::end_belief(NodeId client, const std::string& lock) {
  std::erase_if(ghost_.write().beliefs,
                [&](const Belief& belief) { return belief.client == client && belief.lock == lock; });
}

void LockJudge::end_grant(NodeId server, const std::string& lock) {
  const NodeId service = service_of(server);
  std::erase_if(ghost_.write().grants,
                [&](const Grant& grant) { return grant.lock == lock && grant.service == service; });
}

}  // namespace

std::unique_ptr<Judge> make_judge(std::shared_ptr<const JudgeConfig> config) {
  return std::make_unique<LockJudge>(std::move(config));
}

}  // namespace orrery::locking
