// The client side of Raft's reference model: sessions, the key-value store, and the rules for clients.
#include "algorithms/raft/reference/reference_clients.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/kv/commands.hpp"

namespace orrery::raft::reference {

void History::extend(const Entry& entry, std::uint32_t sessions_max) {
  Result next;
  if (const auto* request = entry.command.as<kv::Request>()) {
    const std::size_t client = request->session.client.value;
    if (latest_.size() <= client) latest_.resize(client + 1);
    next = {entry.command, carry_out(*request, sessions_max), std::exchange(latest_[client], last_index() + 1)};
  }
  next.sessions = sessions_.size();
  next.executed = executed_;
  results_.push_back(std::move(next));
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): counted references

/// A session remembers its last request and result. If the number of sessions is limited, a session must be opened
/// explicitly, which may evict the least recently used one.
Message History::carry_out(const kv::Request& request, std::uint32_t sessions_max) {
  const bool opens = request.command.as<kv::OpenSession>() != nullptr;
  const kv::SessionId id = opens ? kv::SessionId{request.session.client, ++opened_} : request.session;
  auto session = std::ranges::lower_bound(sessions_, id, {}, &Session::id);
  if (session == sessions_.end() || session->id != id) {
    if (sessions_max > 0 && !opens) return Message::of(kv::SessionOver{});
    session = sessions_.insert(session, {id, {}, {}, last_index()});
  }
  if (opens) {
    if (sessions_.size() > sessions_max) sessions_.erase(std::ranges::min_element(sessions_, {}, &Session::used));
    return Message::of(kv::SessionOpened{opened_});
  }
  if (request.serial < session->serial) return {};
  if (request.serial > session->serial) *session = {id, request.serial, execute(request.command), last_index()};
  return session->result;
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): counted references

Message History::execute(const Message& command) {
  ++executed_;
  if (const auto* get = command.as<kv::Get>()) {
    const kv::Pair* pair = pairs_.find(get->key);
    return Message::of(pair == nullptr ? kv::Value{} : kv::Value{true, pair->value});
  }
  if (const auto* cas = command.as<kv::Cas>()) {
    const kv::Pair* pair = pairs_.find(cas->key);
    if (pair == nullptr || pair->value != cas->expected) return Message::of(kv::Swapped{false});
    pairs_.write(cas->key).value = cas->value;
    return Message::of(kv::Swapped{true});
  }
  if (const auto* erase = command.as<kv::Delete>()) return Message::of(kv::Deleted{pairs_.erase(erase->key)});
  if (const auto* put = command.as<kv::Put>()) pairs_.write(put->key).value = put->value;
  if (const auto* more = command.as<kv::AppendTo>()) pairs_.write(more->key).value += more->value;
  return Message::of(kv::Done{});
}

template <class Fits>
bool History::any_of_session(kv::SessionId session, LogIndex upto, Fits fits) const {
  if (session.client.value >= latest_.size()) return false;
  for (LogIndex index = latest_[session.client.value]; index > LogIndex{}; index = at(index).before) {
    const kv::Request& request = *at(index).request.as<kv::Request>();
    if (index <= upto && request.session == session && fits(request.serial, at(index).result)) return true;
  }
  return false;
}

bool History::has_answer(const kv::Reply& reply, LogIndex upto) const {
  return !reply.result.empty() && any_of_session(reply.session, upto, [&](kv::Serial serial, const Message& result) {
    return serial == reply.serial && result == reply.result;
  });
}

bool History::supersedes(const kv::Request& request, LogIndex upto) const {
  return any_of_session(request.session, upto,
                        [&](kv::Serial serial, const Message&) { return serial > request.serial; });
}

// The client ---------------------------------------------------------------------------------------------------------

namespace {

constexpr Rule asking = Rule::client_asks_as_due;
constexpr Rule taking = Rule::client_takes_its_answer;

Ruling asks(Client& client, const Deed& deed) {
  client.roams = client.roams || (client.asked != no_node && client.asked != deed.sent->to);
  client.asked = deed.sent->to;
  client.request = deed.sent->message;
  if (deed.finished != nullptr) return {taking, "completes an operation while it still sends requests for it"};
  return allowed_if(deed.sets_timer, asking, "sends a request without setting a retry timer");
}

Ruling asks_anew(Client& client, const Deed& deed) {
  if (deed.request == nullptr) return {asking, "does not send a request for its operation"};
  if (!client.session) {
    if (client.earlier == deed.request->session) return {asking, "reuses the session that it had before its restart"};
    client.earlier = client.session = deed.request->session;
  }
  if (client.session != deed.request->session) return {asking, "sends a request in a session other than its own"};
  if (client.serial != deed.request->serial)
    return {asking, "sends a request with a serial number other than its operation's"};
  const bool opens = deed.request->command.as<kv::OpenSession>() != nullptr;
  if (client.opening.value_or(opens) != opens)
    return {asking, opens ? "requests a session although it has one" : "sends a request in a session that is not open"};
  client.opening = opens;
  return asks(client, deed);
}

Ruling asks_again(Client& client, const Deed& deed) {
  if (deed.sent->message != client.request) return {asking, "retries with a different request"};
  return asks(client, deed);
}

Ruling ends(Client& client, const Deed& deed, Outcome outcome, const Message& result) {
  client.request = {};
  if (deed.finished == nullptr || deed.sent != nullptr)
    return {taking, "continues an operation that was already answered"};
  if (deed.finished->outcome != outcome)
    return {taking, "reports an outcome that does not follow from the replies it received"};
  return allowed_if(deed.finished->result == result, taking, "reports a result other than the one it received");
}

}  // namespace

void on_start(Client& client) {
  const std::optional<kv::SessionId> earlier = client.earlier;
  client = {};
  client.earlier = earlier;
}

Ruling on_operation(Client& client, const Deed& deed) {
  ++client.serial;
  client.asked = no_node;
  client.roams = false;
  client.redirections = 0;
  return asks_anew(client, deed);
}

/// The client gives up, keeps waiting (to back off, or because its retry budget is used up), or tries the next server.
Ruling on_timer(Client& client, const Deed& deed, std::size_t servers) {
  if (client.request.empty())
    return allowed_if(deed.sent == nullptr && deed.finished == nullptr, asking,
                      "acts although it has no operation in progress");
  if (deed.finished != nullptr) return ends(client, deed, Outcome::unknown, {});
  if (deed.sent == nullptr) return allowed_if(deed.sets_timer, asking, "does not retry, wait or give up");
  if (client.roams && servers > 2 && deed.sent->to == client.asked)
    return {asking, "keeps retrying a server that does not respond"};
  client.redirections = 0;
  return asks_again(client, deed);
}

Ruling on_reply(Client& client, NodeId from, const kv::Reply& reply, const Deed& deed, std::size_t servers,
                bool may_stray) {
  if (client.request.empty() || client.session != reply.session || client.serial != reply.serial)
    return allowed_if(deed.sent == nullptr && deed.finished == nullptr && !deed.sets_timer, taking,
                      "acts on the reply to a different request");
  if (reply.status == kv::Status::rejected) return ends(client, deed, Outcome::fail, {});
  if (reply.status == kv::Status::not_leader) {
    if (deed.finished != nullptr)
      return {taking, "completes an operation although other copies of its request may still take effect"};
    const bool leads_on = reply.leader != no_node && reply.leader != from && client.redirections < servers;
    if (deed.sent == nullptr) return allowed_if(!leads_on || !client.roams, asking, "does not follow a leader hint");
    if (!leads_on) return {asking, "retries immediately without a usable leader hint"};
    if (deed.sent->to != reply.leader && !may_stray)
      return {asking, "contacts a server other than the one it was redirected to"};
    ++client.redirections;
    return asks_again(client, deed);
  }
  if (const auto* opened = reply.result.as<kv::SessionOpened>()) {
    client.session = {reply.session.client, opened->number};
    client.opening = false;
    return asks_anew(client, deed);
  }
  if (reply.result.as<kv::SessionOver>() == nullptr) return ends(client, deed, Outcome::ok, reply.result);
  client.opening = true;
  return ends(client, deed, Outcome::unknown, {});
}

}  // namespace orrery::raft::reference
