// The reference model of the service, in three parts: sessions, a table of locks and a table of keys. A run uses one of
// the two tables.
#include "algorithms/locking/reference/service/reference.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/locking/invariants/find_where.hpp"

namespace orrery::locking::reference {

namespace {

class ServiceStep {
 public:
  ServiceStep(const LockOptions& settings, Service& service, raft::LogIndex at, kv::Asker who,
              std::vector<Answer>& late)
      : options(settings), s(service), index(at), asker(who), woken(late) {}

  Answer run(const Message& command) {
    if (const auto* open = command.as<Open>()) return {asker, begin(*open), sessions_follow_log};
    if (const auto* alive = command.as<KeepAlive>()) return {asker, renew(*alive), sessions_follow_log};
    if (const auto* noted = command.as<Checkpoint>()) return {asker, note(*noted), sessions_follow_log};
    if (const auto* silent = command.as<Expire>()) return {asker, expire(*silent), sessions_follow_log};
    if (const auto* over = command.as<EndDelay>()) return {asker, end_delay(*over), delay_ends_on_time};
    if (const auto* given = command.as<Drop>()) return {asker, drop(given->lock), frees_what_is_owned};
    if (!s.sessions.contains(asker.session)) return {asker, no(Denial::expired), sessions_follow_log};
    if (const auto* wanted = command.as<Take>()) return {asker, take(*wanted), grants_what_is_free};
    if (const auto* key = command.as<Create>()) return {asker, create(*key), keys_follow_log};
    if (const auto* all = command.as<List>()) return {asker, list(all->parent), keys_follow_log};
    if (const auto* key = command.as<Remove>()) return {asker, remove(*key), frees_what_is_owned};
    if (const auto* wanted = command.as<Own>()) return {asker, own(wanted->parent), grants_what_is_free};
    if (const auto* given = command.as<Disown>()) return {asker, disown(given->parent), frees_what_is_owned};
    if (const auto* flag = command.as<RaiseFlag>()) return {asker, raise(node_at(flag->parent)), keys_follow_log};
    return {asker, await(command), wakes_who_waits};
  }

 private:
  using enum Rule;
  using Ticket = Service::Ticket;
  using Node = Service::Node;
  using For = Service::Watch::For;

  static Message yes(Token token = {}) { return Message::of(Taken{token}); }
  static Message no(Denial why) { return Message::of(Denied{why}); }
  Token next_token() { return Token{options.first_token} + s.tokens++; }

  // --- Sessions. A leader's command about a session is ignored if the session was renewed after the leader checked it.

  Message begin(const Open& open) {
    s.sessions.try_emplace(asker.session, Service::Session{open.ttl, open.ttl, 0, index});
    return yes();
  }
  Message renew(const KeepAlive& alive) {
    const auto at = s.sessions.find(alive.session);
    if (at == s.sessions.end()) return no(Denial::expired);
    at->second = {at->second.ttl, at->second.ttl, at->second.renewals + 1, index};
    return yes();
  }
  Message note(const Checkpoint& noted) {
    const auto at = s.sessions.find(noted.session);
    if (at != s.sessions.end() && at->second.renewals == noted.renewals && noted.left < at->second.left)
      at->second = {at->second.ttl, noted.left, noted.renewals, index};
    return yes();
  }
  /// Also removes the session's locks and pending requests.
  Message expire(const Expire& silent) {
    const kv::SessionId dead = silent.session;
    const auto at = s.sessions.find(dead);
    if (at == s.sessions.end() || at->second.renewals != silent.renewals) return yes();
    s.sessions.erase(at);
    while (const Ticket* ticket =
               find_where(s.tickets, [&](const Ticket& each) { return each.asker.session == dead; })) {
      if (ticket->token != Token{}) begin_delay(ticket->take.lock, ticket->take.permits);
      leave(*ticket);
    }
    for (const std::string& name : std::exchange(s.recent, {})) {
      Node& node = s.nodes.at(name);
      if (!node.keys.empty() || !node.watches.empty() || node.owner.client != no_node) s.recent.insert(name);
      stop_watching(node, dead);
      while (const ChildKey* key = find_where(node.keys, [&](const ChildKey& one) { return one.session == dead; }))
        remove_key(node, key->created);
      if (node.owner != dead) continue;
      begin_delay(name, 1);
      change_owner(node, {no_node});
    }
    return yes();
  }
  void begin_delay(const std::string& lock, std::uint32_t permits) {
    if (options.lock_delay <= Duration(0)) return;
    for (Service::Delay& earlier : s.delays) earlier.in_force &= earlier.lock != lock;
    s.delays.push_back({lock, ++s.delays_begun, permits, index});
  }
  Message end_delay(const EndDelay& over) {
    std::erase_if(s.delays, [&](const Service::Delay& each) { return each.number == over.delay; });
    serve_queue(over.lock);
    return yes();
  }
  [[nodiscard]] const Service::Delay* delay_of(const std::string& lock) const {
    return find_where(s.delays, [&](const Service::Delay& each) { return each.in_force && each.lock == lock; });
  }

  // --- A table of locks. Tickets are served in order, each as soon as it is compatible with those before it.

  Message take(const Take& wanted) {
    const Ticket* first = find_where(s.tickets, [&](const Ticket& each) { return each.take.lock == wanted.lock; });
    const Service::Delay* delay = delay_of(wanted.lock);
    if (first != nullptr ? first->take.permits != wanted.permits : delay != nullptr && delay->permits != wanted.permits)
      return no(Denial::permits);
    if (Ticket* had = ticket_for(wanted.lock)) {
      if (had->token == Token{} || !options.reentrant || had->take.mode != wanted.mode) return no(Denial::twice);
      ++had->count;
      return yes(had->token);
    }
    Ticket& ticket = s.tickets.emplace_back(Ticket{asker, wanted});
    if (has_its_turn(ticket)) return yes(ticket.token = next_token());
    if (wanted.waits && !(options.deadlock_detection && waits_for_itself())) return {};
    s.tickets.pop_back();
    return no(wanted.waits ? Denial::deadlock : Denial::held);
  }
  Message drop(const std::string& lock) {
    Ticket* ticket = ticket_for(lock);
    if (ticket == nullptr) return no(Denial::not_held);
    if (ticket->token == Token{}) woken.push_back({ticket->asker, no(Denial::held), wakes_who_waits});
    if (--ticket->count == 0) leave(*ticket);
    return yes();
  }  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): counted references
  void leave(const Ticket& ticket) {
    const std::string lock = ticket.take.lock;
    s.tickets.erase(s.tickets.begin() + (&ticket - s.tickets.data()));
    serve_queue(lock);
  }
  void serve_queue(const std::string& lock) {
    for (Ticket& ticket : s.tickets)
      if (ticket.take.lock == lock && ticket.token == Token{} && has_its_turn(ticket))
        woken.push_back({ticket.asker, yes(ticket.token = next_token()), wakes_who_waits});
  }  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): counted references
  [[nodiscard]] bool has_its_turn(const Ticket& ticket) const {
    const std::vector<const Ticket*> before = ahead_of(ticket);
    if (delay_of(ticket.take.lock) != nullptr) return false;
    if (before.empty()) return true;
    if (before.back()->token == Token{}) return false;
    if (ticket.take.mode == Mode::shared) return before.front()->take.mode == Mode::shared;
    return ticket.take.mode == Mode::permit && before.size() < ticket.take.permits;
  }
  /// A waiter waits for all tickets ahead of it.
  [[nodiscard]] bool waits_for_itself() const {
    std::vector<kv::SessionId> reached{asker.session};
    for (std::size_t i = 0; i < reached.size(); ++i)
      for (const Ticket& ticket : s.tickets) {
        if (ticket.asker.session != reached[i] || ticket.token != Token{}) continue;
        for (const Ticket* other : ahead_of(ticket)) {
          if (other->asker.session == asker.session) return true;
          if (std::ranges::count(reached, other->asker.session) == 0) reached.push_back(other->asker.session);
        }
      }
    return false;
  }
  [[nodiscard]] std::vector<const Ticket*> ahead_of(const Ticket& ticket) const {
    std::vector<const Ticket*> before;
    for (const Ticket* other = s.tickets.data(); other != &ticket; ++other)
      if (other->take.lock == ticket.take.lock) before.push_back(other);
    return before;
  }
  Ticket* ticket_for(const std::string& lock) {
    return find_where(s.tickets,
                      [&](const Ticket& it) { return it.asker.session == asker.session && it.take.lock == lock; });
  }

  // --- A table of keys. It has no notion of locks: it keeps keys in order and notifies watchers of changes.

  Node& node_at(const std::string& name) {
    s.recent.insert(name);
    return s.nodes[name];
  }
  Message create(const Create& wanted) {
    Node& node = node_at(wanted.parent);
    const ChildKey* had = find_where(node.keys, [&](const ChildKey& each) { return each.session == asker.session; });
    if (wanted.once && had != nullptr) return Message::of(Created{*had});
    if (node.keys.empty() && !node.flag) node.sequence = 0;
    node.keys.push_back({asker.session, wanted.mode, wanted.mark, wanted.permits, next_token(), ++node.sequence});
    return Message::of(Created{node.keys.back()});
  }
  Message list(const std::string& parent) { return Message::of(Children{node_at(parent).keys}); }
  Message remove(const Remove& which) {
    Node& node = node_at(which.parent);
    const ChildKey* key = find_where(node.keys, [&](const ChildKey& each) {
      const bool meant = which.created != Token{} ? each.created == which.created : each.mark == which.mark;
      return meant && each.session == asker.session;
    });
    if (key == nullptr) return no(Denial::not_held);
    stop_watching(node, asker.session);
    remove_key(node, key->created);
    return yes();
  }
  void remove_key(Node& node, Token created) {
    std::erase_if(node.keys, [&](const ChildKey& each) { return each.created == created; });
    wake(node, For::key, created);
  }
  Message own(const std::string& parent) {
    Node& node = node_at(parent);
    const bool delayed = delay_of(parent) != nullptr;
    if (node.owner.client == no_node && !delayed) change_owner(node, asker.session);
    return node.owner == asker.session ? yes(node.index) : Message::of(Busy{node.index, delayed});
  }  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): counted references
  Message disown(const std::string& parent) {
    Node& node = node_at(parent);
    if (node.owner != asker.session) {
      stop_watching(node, asker.session);
      return no(Denial::not_held);
    }
    change_owner(node, {no_node});
    return yes();
  }
  void change_owner(Node& node, kv::SessionId owner) {
    node.owner = owner;
    node.index = next_token();
    wake(node, For::owner);
  }
  Message raise(Node& node) {
    node.flag = true;
    wake(node, For::flag);
    return yes();
  }
  /// Returns immediately if the awaited change has already happened.
  Message await(const Message& command) {
    if (const auto* gone = command.as<AwaitGone>()) {
      Node& node = node_at(gone->parent);
      if (std::ranges::count(node.keys, gone->created, &ChildKey::created) == 0) return yes();
      node.watches.push_back({asker, For::key, gone->created});
    } else if (const auto* change = command.as<AwaitChange>()) {
      Node& node = node_at(change->parent);
      if (node.index != change->index) return yes();
      node.watches.push_back({asker, For::owner});
    } else if (const auto* flag = command.as<AwaitFlag>()) {
      Node& node = node_at(flag->parent);
      if (node.flag) return yes();
      node.watches.push_back({asker, For::flag});
    }
    return {};
  }
  void wake(Node& node, For what, Token key = {}) {
    const auto waits = [&](const Service::Watch& each) { return each.what == what && each.key == key; };
    for (const Service::Watch& each : node.watches)
      if (waits(each)) woken.push_back({each.asker, yes(), wakes_who_waits});
    std::erase_if(node.watches, waits);
  }
  static void stop_watching(Node& node, kv::SessionId session) {
    std::erase_if(node.watches, [&](const Service::Watch& each) { return each.asker.session == session; });
  }

  const LockOptions& options;
  Service& s;
  raft::LogIndex index;
  kv::Asker asker;
  std::vector<Answer>& woken;
};

}  // namespace

Answer apply(const LockOptions& options, Service& service, raft::LogIndex index, const kv::Request& request,
             std::vector<Answer>& woken) {
  return ServiceStep(options, service, index, {request.session, request.serial}, woken).run(request.command);
}

}  // namespace orrery::locking::reference
