// Tracks a session from both sides: when its client sent a keepalive, when the service answered, and when the client
// received the answer. The service must keep a session for a full ttl after the last keepalive that it answered. The
// client may rely on it for a ttl after the last keepalive whose answer it received.
#include "algorithms/locking/invariants/service/session_claims.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/invariants/service/news.hpp"
#include "algorithms/locking/invariants/service/requests.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/locking/protocol/service/lock_server.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/backlog.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::locking {

std::span<const ClaimInfo> session_claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("Sessions do not expire early", {"lock.session_kept",
                                              step,
                                              "A session lasts for its full timeout (`ttl`) after the last request "
                                              "from its client that the service answered.",
                                              {},
                                              {},
                                              true}),
      ClaimInfo{"lock.session_ends", eventually, "A session whose client is silent eventually expires.",
                std::chrono::seconds(10)},
      titled("A retry learns that the lock was granted",
             {"lock.told_again",
              step,
              "A client that has been granted a lock and requests it again is told so by the server that granted it. "
              "Likewise, a leader answers a retry once what the request waits for has happened.",
              {},
              {},
              true}),
      titled("No client waits in an expired session", {"lock.waits_alive",
                                                       step,
                                                       "A client whose session expires while it waits for a lock opens "
                                                       "a new session instead of waiting forever (etcd, issue 19597).",
                                                       {},
                                                       {},
                                                       true}),
  };
  static_assert(infos.size() == session_claim_count);
  return infos;
}

namespace {

/// A request that shows that a client is alive: it opens or renews a session.
struct LivenessSignal {
  kv::SessionId asker{};
  kv::Serial serial{};
  kv::SessionId session{};
  Duration said{};
  bool is_applied = false;  ///< a server has answered it, so its retries renew nothing
};
/// A session that the service has opened and not ended.
struct OpenSession {
  kv::SessionId id{};
  Duration said{};      ///< when its client last sent a keepalive that could still renew it
  Duration answered{};  ///< when it sent the last keepalive that was answered
  std::uint64_t renewals = 0;  ///< in the table of the server that answered it
};
/// The session that a client has, as far as it can know.
struct ClientSession {
  kv::SessionId id{};
  kv::Serial serial{};             ///< of its last request
  Duration heard{};                ///< when it sent the last keepalive whose answer it received
  std::optional<Duration> vain{};  ///< since when it has requested locks in a session that may have expired
};
/// A server has reported that a client holds a lock.
struct ReportedGrant {
  kv::SessionId session{};
  std::string lock;
  Token token{};
  NodeId by = no_node;
};

struct SessionGhost {
  std::vector<LivenessSignal> keepalives;  ///< the last of each requester
  std::vector<OpenSession> open;
  std::set<kv::SessionId> over;  ///< ended sessions; a reply to Open may still be repeated
  std::vector<ClientSession> clients;
  std::vector<ReportedGrant> grants;
  News news;
};

/// Whether nothing in the server's table justifies that this request still waits.
bool is_wait_over(const LockServer& server, const Message& command) {
  if (const auto* take = command.as<Take>()) {
    const LockRecord* lock = server.lock_table()->locks.find(take->lock);
    return (lock == nullptr || lock->holders.empty()) &&
           !std::ranges::contains(server.delayed(), take->lock, &EndDelay::lock);
  }
  const ParentKey* parent =
      server.key_table() == nullptr ? nullptr : server.key_table()->parents.find(*lock_of(command));
  if (const auto* gone = command.as<AwaitGone>())
    return parent == nullptr || std::ranges::none_of(parent->children, [&](const OrderedKey& each) {
             return each.key.created == gone->created;
           });
  if (const auto* change = command.as<AwaitChange>()) return parent == nullptr || parent->index != change->index;
  return command.as<AwaitFlag>() != nullptr && parent != nullptr && parent->flag;
}

/// Whether the server replies to the request, logs it, or has logged it and not yet applied it.
bool heeds(const Step& step, const kv::Request& request) {
  const bool acts = std::ranges::any_of(step.effects, [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    const auto* reply = send == nullptr ? nullptr : send->message.as<kv::Reply>();
    return std::holds_alternative<Append>(effect) ||
           (reply != nullptr && reply->session == request.session && reply->serial == request.serial);
  });
  return acts || raft::is_in_backlog(step.process.as<raft::Server>()->state, request);
}

/// A lost wakeup does not stop the client's retries, and its timeout ends the wait long before any liveness deadline.
void check_wakeup(const Step& step, const kv::Request& request, Verdicts& verdicts) {
  const auto* server = step.process.as<LockServer>();
  const std::string* lock = lock_of(request.command);
  if (server == nullptr || lock == nullptr || heeds(step, request)) return;
  const kv::Session* applied = step.process.as<raft::Server>()->state.machine.sessions.find(request.session);
  if (applied == nullptr || applied->serial != request.serial || server->sessions().find(request.session) == nullptr)
    return;
  verdicts.check(SessionClaim::told_again, !is_wait_over(*server, request.command), step.node, [&] {
    return cited(step.world, "{} lets {} wait for {}, although what it waits for has happened", step.node,
                 request.session.client, CitedKey{*lock});
  });
}

class SessionJudge final : public Judge {
 public:
  explicit SessionJudge(std::shared_ptr<const NodeConfigs<LockConfig>> configs) : configs_(std::move(configs)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return session_claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override;
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<SessionJudge>(*this); }
  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration now) const override;
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return session_expiry_terms(*configs_, delays);
  }

 private:
  [[nodiscard]] const LockOptions& options_of(NodeId client) const { return configs_->at(client.value)->options; }
  /// Null if there is none. A new leader gives every session a full ttl again.
  [[nodiscard]] const OpenSession* overdue_session(Duration now) const {
    return find_where(ghost_->open,
                      [&](const OpenSession& each) { return now - each.said > 2 * options_of(each.id.client).ttl; });
  }
  /// The keepalive that this reply confirms, or null.
  [[nodiscard]] const LivenessSignal* answered(const kv::Reply& reply) const;
  void judge_request(const Step& step, const kv::Request& request, Verdicts& verdicts) const;
  void judge_asking(const Step& step, const kv::Request& request, Verdicts& verdicts);
  void judge_fact(const Step& step, const Message& fact, Verdicts& verdicts);
  void note_word(const Step& step, const kv::Request& request);
  void note_answer(const Step& step, const kv::Reply& reply);
  void check_checkpoints(const Step& step, Verdicts& verdicts) const;
  /// Until when the session is owed to its client. A leader's clock may be as fast as the assumption allows.
  [[nodiscard]] Duration owed_until(const OpenSession& open) const {
    const LockOptions& options = options_of(open.id.client);
    return open.answered + options.ttl - share_of(options.ttl, options.drift_factor);
  }

  std::shared_ptr<const NodeConfigs<LockConfig>> configs_;
  Cow<SessionGhost> ghost_;
};

bool SessionJudge::concerns(const Step& step) const {
  if (step.kind == EventKind::start || step.kind == EventKind::fault) return true;
  if (step.message != nullptr &&
      (step.message->as<kv::Request>() != nullptr || step.message->as<kv::Reply>() != nullptr))
    return true;
  return std::any_of(step.effects.begin(), step.effects.end(), [](const Effect& effect) {
    if (const auto* send = std::get_if<Send>(&effect))
      return send->message.as<kv::Request>() != nullptr || send->message.as<kv::Reply>() != nullptr;
    return std::holds_alternative<Observe>(effect);
  });
}

void SessionJudge::judge(const Step& step, Verdicts& verdicts) {
  SessionGhost& ghost = ghost_.write();
  if (step.kind == EventKind::start) {
    std::erase_if(ghost.clients, [&](const ClientSession& each) { return each.id.client == step.node; });
    // The grants that it has reported are in its log, but perhaps not yet in its table.
    std::erase_if(ghost.grants, [&](const ReportedGrant& grant) { return grant.by == step.node; });
  }
  // A process that was stopped has had no chance to notice the expiry.
  if (step.kind == EventKind::fault)
    for (ClientSession& each : ghost.clients)
      if (each.id.client == step.node) each.vain.reset();
  if (step.message != nullptr) {
    if (const auto* request = step.message->as<kv::Request>()) {
      judge_request(step, *request, verdicts);
      check_wakeup(step, *request, verdicts);
    }
    const auto* reply = step.message->as<kv::Reply>();
    if (const LivenessSignal* keepalive = reply == nullptr ? nullptr : answered(*reply))
      for (ClientSession& each : ghost.clients)
        if (each.id == keepalive->session) each.heard = std::max(each.heard, keepalive->said);
  }
  for (const Effect& effect : step.effects) {
    if (const auto* observe = std::get_if<Observe>(&effect)) judge_fact(step, observe->fact, verdicts);
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) continue;
    if (const auto* reply = send->message.as<kv::Reply>()) note_answer(step, *reply);
    const auto* request = send->message.as<kv::Request>();
    if (request == nullptr || request->session.client != step.node) continue;
    note_word(step, *request);
    judge_asking(step, *request, verdicts);
  }
  check_checkpoints(step, verdicts);
  const bool has_ended = overdue_session(step.now) == nullptr;
  verdicts.hold(SessionClaim::session_ends, has_ended);
  // Only a majority can end a session.
  const std::vector<NodeId>& servers = configs_->front()->servers;
  const auto is_up = [&](NodeId node) { return step.world.up(node); };
  if (!has_ended && 2 * std::ranges::count_if(servers, is_up) <= std::ssize(servers))
    verdicts.excuse(SessionClaim::session_ends);
}

std::string SessionJudge::why_not(std::size_t claim, const WorldView& world, Duration now) const {
  if (claim != static_cast<std::size_t>(SessionClaim::session_ends)) return {};
  const OpenSession* open = overdue_session(now);
  if (open == nullptr) return {};
  return fmt::format("the session of {} is still open, but has had no keepalive since {}", world.name(open->id.client),
                     print_duration(open->said));
}

const LivenessSignal* SessionJudge::answered(const kv::Reply& reply) const {
  if (reply.status != kv::Status::ok || reply.result.as<Taken>() == nullptr) return nullptr;
  return find_where(ghost_->keepalives, [&](const LivenessSignal& keepalive) {
    return keepalive.asker == reply.session && keepalive.serial == reply.serial;
  });
}

void SessionJudge::note_word(const Step& step, const kv::Request& request) {
  SessionGhost& ghost = ghost_.write();
  const auto* keep = request.command.as<KeepAlive>();
  const bool opens = request.command.as<Open>() != nullptr;
  if (keep == nullptr && !opens) return;
  const kv::SessionId session = opens ? request.session : keep->session;
  LivenessSignal* last =
      find_where(ghost.keepalives, [&](const LivenessSignal& keepalive) { return keepalive.asker == request.session; });
  const bool is_retry = last != nullptr && last->serial == request.serial;
  OpenSession* open = find_where(ghost.open, [&](const OpenSession& each) { return each.id == session; });
  if (open != nullptr && !(is_retry && last->is_applied)) open->said = step.now;
  if (is_retry) return;
  const LivenessSignal keepalive{request.session, request.serial, session, step.now};
  if (last != nullptr) {
    *last = keepalive;
    return;
  }
  if (opens) {
    std::erase_if(ghost.keepalives, [&](const LivenessSignal& each) { return each.asker.client == step.node; });
    std::erase_if(ghost.clients, [&](const ClientSession& each) { return each.id.client == step.node; });
    ghost.clients.push_back({session, request.serial, step.now, {}});
  }
  ghost.keepalives.push_back(keepalive);
}

void SessionJudge::note_answer(const Step& step, const kv::Reply& reply) {
  const LivenessSignal* keepalive = answered(reply);
  if (keepalive == nullptr) return;
  SessionGhost& ghost = ghost_.write();
  for (LivenessSignal& each : ghost.keepalives) each.is_applied |= &each == keepalive;
  OpenSession* open = find_where(ghost.open, [&](const OpenSession& each) { return each.id == keepalive->session; });
  if (open == nullptr) {
    if (keepalive->asker == keepalive->session && !ghost.over.contains(keepalive->session))
      ghost.open.push_back({keepalive->session, keepalive->said, keepalive->said});
    return;
  }
  open->answered = std::max(open->answered, keepalive->said);
  if (const LockSession* logged = step.process.as<LockServer>()->sessions().find(open->id))
    open->renewals = std::max(open->renewals, logged->renewals);
}

/// The next leader would end a session whose time the log understates.
void SessionJudge::check_checkpoints(const Step& step, Verdicts& verdicts) const {
  const auto* server = step.process.as<LockServer>();
  if (server == nullptr || !step.face_changed || options_of(step.node).checkpoint == Duration(0)) return;
  for (const OpenSession& open : ghost_->open) {
    const LockSession* logged = server->sessions().find(open.id);
    if (logged == nullptr || logged->renewals < open.renewals) continue;
    verdicts.check(SessionClaim::session_kept, step.now + logged->left >= owed_until(open), step.node, [&] {
      return cited(step.world, "{} records that the session of {} has {} left, but it has {}", step.node,
                   open.id.client, print_duration(logged->left), print_duration(owed_until(open) - step.now));
    });
  }
}

/// Checks that the server's reply to a repeated request agrees with its earlier grant.
void SessionJudge::judge_request(const Step& step, const kv::Request& request, Verdicts& verdicts) const {
  const std::string* lock = lock_of(request.command);
  const ReportedGrant* grant = lock == nullptr ? nullptr : find_where(ghost_->grants, [&](const ReportedGrant& each) {
    return each.by == step.node && each.session == request.session && each.lock == *lock;
  });
  const ClientSession* client =
      find_where(ghost_->clients, [&](const ClientSession& each) { return each.id == request.session; });
  if (grant == nullptr || client == nullptr || request.serial != client->serial) return;
  // A client that has forgotten its own key and waits for its deletion is not the service's fault (lock.no_orphan).
  if (const auto* gone = request.command.as<AwaitGone>(); gone != nullptr && gone->created == grant->token) return;
  verdicts.check(SessionClaim::told_again, heeds(step, request), step.node, [&] {
    return cited(step.world, "{} has granted {} to {}, but does not answer a repeated request for it", step.node,
                 CitedKey{*lock}, request.session.client);
  });
}

void SessionJudge::judge_asking(const Step& step, const kv::Request& request, Verdicts& verdicts) {
  ClientSession* client =
      find_where(ghost_.write().clients, [&](const ClientSession& each) { return each.id == request.session; });
  if (client == nullptr) return;
  client->serial = std::max(client->serial, request.serial);
  // Locks of an old session are released under that session.
  if (lock_of(request.command) == nullptr || gives_back(request.command)) return;
  const LockOptions& options = options_of(step.node);
  // A client that is running late has not checked its session yet.
  const bool in_vain = step.now > client->heard + options.ttl + options.grace && !step.world.timer_is_late(step.node);
  if (!in_vain) client->vain.reset();
  if (in_vain && !client->vain) client->vain = step.now;
  verdicts.check(SessionClaim::waits_alive, !in_vain || step.now - *client->vain <= options.ttl, step.node, [&] {
    return cited(step.world, "{} requests {} in a session that expired {} ms ago", step.node,
                 CitedKey{*lock_of(request.command)},
                 (step.now - client->heard - options.ttl) / std::chrono::milliseconds(1));
  });
}

void SessionJudge::judge_fact(const Step& step, const Message& fact, Verdicts& verdicts) {
  SessionGhost& ghost = ghost_.write();
  if (const auto* granted = fact.as<LockGranted>()) {
    // At a barrier everybody has a place, and waits for the others.
    if (ghost.news.take(step, granted->command) && granted->mode != Mode::together)
      ghost.grants.push_back({granted->session, granted->lock, granted->token, step.node});
  } else if (const auto* freed = fact.as<LockFreed>()) {
    if (ghost.news.take(step, freed->command))
      std::erase_if(ghost.grants, [&](const ReportedGrant& grant) {
        return grant.session == freed->session && grant.lock == freed->lock;
      });
  } else if (const auto* over = fact.as<SessionExpired>()) {
    const OpenSession* open = find_where(ghost.open, [&](const OpenSession& each) { return each.id == over->session; });
    ghost.over.insert(over->session);
    if (open == nullptr) return;
    const Duration end = owed_until(*open);
    verdicts.check(SessionClaim::session_kept, step.now >= end, step.node, [&] {
      return cited(step.world, "{} expires the session of {} {} ms too early", step.node, over->client,
                   (end - step.now) / std::chrono::milliseconds(1));
    });
    std::erase_if(ghost.open, [&](const OpenSession& each) { return each.id == over->session; });
  }
}

}  // namespace

DeadlineTerms session_expiry_terms(const NodeConfigs<LockConfig>& configs, const ScenarioDelays& delays) {
  DeadlineTerms terms;
  for (const NodeId server : configs.front()->servers)
    terms = std::ranges::max(terms, raft::election_terms(configs[server.value]->options.raft, delays), {}, sum_of);
  // A leader may be replaced just before a session expires, or its command may be lost.
  terms.push_back({1 + delays.attempts(), "ttl", highest(configs, &LockOptions::ttl)});
  return terms;
}

std::unique_ptr<Judge> make_session_judge(std::shared_ptr<const NodeConfigs<LockConfig>> configs) {
  return std::make_unique<SessionJudge>(std::move(configs));
}

}  // namespace orrery::locking
