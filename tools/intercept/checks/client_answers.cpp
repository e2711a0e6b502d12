// An ordinary node may wait for a long time on purpose, as a worker does in BLPOP, so only requests that it gives up or
// that fail count against it. A driver's request also counts while it is open.
//
// On the wire, a request that is sent again looks like a stream that needs no answer. So only closing the
// connection counts as a timeout.
#include "tools/intercept/checks/client_answers.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <variant>

#include <fmt/format.h>

#include "tools/intercept/nodes/facts.hpp"
#include "tools/intercept/nodes/node.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint32_t failures_to_count = 3;
/// Enough for a driver that no fault has reached. A single timeout may be due to a lost packet.
constexpr std::uint32_t timeouts_to_count = 2;
constexpr std::uint32_t greetings_to_count = 3;
/// Failures that are closer together are one burst.
constexpr Duration shortest_outage = std::chrono::seconds(1);
/// A client that closes its connection sooner did not wait for an answer.
constexpr Duration shortest_timeout = std::chrono::milliseconds(50);
/// A client that has been idle for longer has stopped asking.
constexpr Duration longest_pause = std::chrono::seconds(3);
constexpr Duration longest_wait = std::chrono::seconds(5);

/// A TLS handshake, or the preface of HTTP/2.
bool begins_opaque_protocol(const Segment& segment) {
  return segment.first == 0 && (segment.bytes.starts_with("\x16\x03") || segment.bytes.starts_with("PRI * HTTP/2"));
}

}  // namespace

void ClientAnswers::Failures::add(Duration now) {
  if (count++ == 0) first = now;
  last = now;
}

bool ClientAnswers::Failures::is_outage() const {
  return count >= failures_to_count && last - first >= shortest_outage;
}

bool ClientAnswers::is_driver(NodeId node) const {
  return is_program(node) && config_.plans.at(node).kind == NodeKind::driver;
}

bool ClientAnswers::is_client(NodeId node) const {
  return !is_program(node) || is_driver(node) ||
         (config_.plans.at(node).kind == NodeKind::server && !listeners_.contains(node));
}

bool ClientAnswers::is_disturbed(const WorldView& world, NodeId client) const {
  return std::ranges::any_of(config_.servers, [&](NodeId server) { return world.parted(client, server); });
}

void ClientAnswers::follow(const Step& step) {
  last_event_ = step.now;
  if (step.kind == EventKind::fault) last_fault_ = step.now;
  if (!is_client(step.node)) return;
  if (const auto* const segment = step.message != nullptr ? step.message->as<Segment>() : nullptr)
    if (!segment->by_opener) received(step, *segment);
  const auto asker = askers_.find(step.node);
  if (asker != askers_.end() && step.kind == EventKind::start) asker->second.connections.clear();
  for (const Effect& effect : step.effects) {
    if (const auto* const observed = std::get_if<Observe>(&effect)) printed(step.node, observed->fact);
    if (const auto* const send = std::get_if<Send>(&effect))
      if (const auto* const segment = send->message.as<Segment>(); segment != nullptr && segment->by_opener)
        sent(step, send->to, *segment);
  }
  if (const Face* const face = step.after.get<Face>(); face != nullptr && askers_.contains(step.node))
    askers_.at(step.node).runs = face->runs;
  if (is_driver(step.node) && askers_.contains(step.node)) begin_waits(step, askers_.at(step.node));
}

void ClientAnswers::begin_waits(const Step& step, Asker& asker) const {
  if (!asker.was_answered && is_disturbed(step.world, step.node)) asker.was_disturbed = true;
  if (std::ranges::none_of(asker.connections, [&](const auto& each) { return asker.is_waiting_on(each.second); }))
    asker.last_served = asker.last_answer;
  const Node* const node = step.process.as<Node>();
  for (auto& [key, request] : asker.connections)
    if (request.is_open && !request.is_reply_due && node != nullptr)
      request.is_reply_due = node->is_blocked_on({key.first, key.second, true});
}

void ClientAnswers::sent(const Step& step, NodeId to, const Segment& segment) {
  Asker& asker = askers_[step.node];
  const std::pair key{to, segment.number};
  if (segment.kind == Segment::Kind::open &&
      asker.connections.try_emplace(key, Request{step.now, segment.port}).second) {
    expire_half_closed(step, asker);
    asker.last_activity = asker.last_connect = step.now;
    if (asker.reconnects) ++*asker.reconnects;
  }
  const auto found = asker.connections.find(key);
  if (found == asker.connections.end()) return;
  Request& request = found->second;
  if (const std::uint64_t end = segment.first + segment.bytes.size();
      !segment.bytes.empty() && end > request.stream_end) {
    asker.has_sent_data = true;
    request.replies.add_request(segment.bytes);
    request.sent = step.now;
    request.stream_end = end;
    request.is_open = true;
    request.is_reply_due |= request.replies.awaits_http() || begins_opaque_protocol(segment);
    asker.last_activity = step.now;
  }
  if (segment.kind != Segment::Kind::reset && !segment.ends) return;
  if (request.replies.is_inside_reply() && step.now - request.last_data < shortest_timeout)
    take_reply(step, to, request, {.is_http = true});  // it wanted only the status
  const bool only_sends =
      is_driver(step.node) && request.stream_end > 0 && !request.is_reply_due && !asker.answered_by.contains(to);
  const bool has_waited = step.now - request.sent >= shortest_timeout && !only_sends;
  request.is_one_way = request.is_one_way || (segment.ends && request.is_open && !has_waited);
  if (request.is_one_way) return;  // an answer may still come
  if (request.is_open && has_waited) {
    if (request.sent >= asker.last_answer) asker.given_up = {to, request.sent, step.now, request.replies.awaits_http()};
    fail(step, to, request, request.replies.is_inside_reply() ? "did not finish its response" : "did not answer");
  }
  asker.connections.erase(found);
}

/// A client that has already sent its FIN sends nothing when it times out. Only its next connection shows it.
void ClientAnswers::expire_half_closed(const Step& step, Asker& asker) {
  for (auto& [key, request] : asker.connections) {
    const bool is_overdue = request.is_open && request.is_one_way && request.stream_end > 0 &&
                            request.sent >= std::max(asker.last_answer, last_fault_) &&
                            step.now - request.sent >= asker.slowest_answer + shortest_outage;
    if (!is_overdue || !ports_[{key.first, request.port}].answers_after_fin) continue;
    request.is_open = false;
    fail(step, key.first, request, "did not answer");
  }
}

void ClientAnswers::received(const Step& step, const Segment& segment) {
  Asker& asker = askers_[step.node];
  const auto found = asker.connections.find({step.from, segment.number});
  if (found == asker.connections.end()) return;
  Request& request = found->second;
  if (segment.kind == Segment::Kind::opened && !std::exchange(request.is_connected, true) && request.stream_end == 0) {
    request.sent = step.now;
    if (ports_[{step.from, request.port}].greetings < greetings_to_count) request.is_open = false;
    if (std::exchange(asker.was_refused, false)) {  // it may only have been waiting for the port
      asker.last_failed = false;
      asker.failures = asker.failures_by_server[step.from] = {};
    }
  }
  if (!segment.bytes.empty()) request.last_data = step.now;
  ReplyReader& replies = request.replies;
  if (const std::optional<ReplyReader::Reply> reply = replies.add(segment))
    take_reply(step, step.from, request, *reply);
  if (segment.kind != Segment::Kind::reset && !replies.has_ended()) return;
  if (request.is_open && !request.is_one_way) {
    const bool is_refusal = !request.is_connected && request.stream_end == 0;
    fail(step, step.from, request,
         is_refusal                  ? "refused the connection"
         : replies.is_inside_reply() ? "closed the connection in the middle of its response"
                                     : "closed the connection without an answer");
    asker.was_refused = is_refusal;
  }
  asker.connections.erase(found);
}

void ClientAnswers::take_reply(const Step& step, NodeId server, Request& request, const ReplyReader::Reply& reply) {
  const bool was_open = std::exchange(request.is_open, false);
  if (!reply.error.empty()) return fail(step, server, request, fmt::format("answered \"{}\"", reply.error));
  const Duration waited = step.now - std::max(request.sent, last_fault_);
  PortHabits& port = ports_[{server, request.port}];
  // Data that comes later is an event for a subscriber, or the notice of an idle timeout.
  if (request.stream_end == 0)
    port.greetings = !reply.is_http && step.now - request.sent < shortest_timeout ? port.greetings + 1 : 0;
  if (request.stream_end > 0 && request.is_one_way) port.answers_after_fin = true;

  Asker& asker = askers_.at(step.node);
  if (was_open) asker.slowest_answer = std::max(asker.slowest_answer, waited);
  asker.was_answered = true;
  asker.answered_by.insert(server);
  asker.last_failed = false;
  asker.failures = asker.failures_by_server[server] = {};
  asker.failures_by_endpoint.erase(request.replies.endpoint());
  asker.given_up.reset();
  if (reply.is_http) asker.last_served = step.now;
  asker.last_activity = asker.last_answer = step.now;
}

void ClientAnswers::printed(NodeId node, const Message& fact) {
  if (const auto* const ended = fact.as<JobEnded>()) askers_[node].has_succeeded = ended->status == 0;
  if (const auto* const entry = fact.as<Operated>())
    askers_[node].reconnects = entry->type == "info" ? std::optional(0U) : std::nullopt;
}

void ClientAnswers::fail(const Step& step, NodeId server, const Request& request, std::string_view reason) {
  Asker& asker = askers_.at(step.node);
  asker.last_failed = true;
  asker.was_refused = false;
  asker.has_awaited |= is_driver(step.node) && request.is_reply_due && step.now - request.sent >= shortest_timeout;
  asker.last_activity = step.now;
  asker.reason = fmt::format("{} {}", step.world.name(server), reason);
  asker.cause = fmt::format("a server {}", reason);
  if (is_disturbed(step.world, step.node)) return;
  asker.failures.add(step.now);
  asker.failures_by_server[server].add(step.now);
  if (!request.replies.endpoint().empty()) asker.failures_by_endpoint[request.replies.endpoint()].add(step.now);
}

std::string ClientAnswers::trouble_of(const WorldView& world, NodeId node, const Asker& asker, Duration now) const {
  if (!asker.runs) return {};
  if (asker.last_failed && now - asker.last_activity <= longest_pause)
    return fmt::format("the requests of {} fail; most recently, {}", world.name(node), asker.reason);
  if (asker.reconnects.value_or(0) >= failures_to_count && now - asker.last_connect <= longest_pause)
    return fmt::format("{} keeps reconnecting, and has invoked no operation since one ended as info", world.name(node));
  // Busy drivers are never all idle at once, so an open request does not count against one that has recovered.
  if (is_driver(node) && asker.last_served <= last_fault_)
    for (const auto& [key, request] : asker.connections)
      if (asker.is_waiting_on(request))
        return fmt::format("{} has been waiting for {} since {}", world.name(node), world.name(key.first),
                           print_duration(request.sent));
  return {};
}

std::optional<bool> ClientAnswers::are_programs_answered(const WorldView& world, Duration now) const {
  std::optional<bool> all;
  for (const auto& [node, asker] : askers_) {
    if (!is_program(node) || !is_client(node) || !asker.was_answered || !asker.runs || is_disturbed(world, node))
      continue;
    if (!trouble_of(world, node, asker, now).empty()) return false;
    if (!asker.last_failed && !asker.reconnects && now - asker.last_activity <= longest_pause) all = true;
  }
  return all;
}

std::string ClientAnswers::why_not(const WorldView& world, Duration now) const {
  for (const auto& [node, asker] : askers_)
    if (is_program(node) && is_client(node) && asker.was_answered)
      if (std::string trouble = trouble_of(world, node, asker, now); !trouble.empty()) return trouble;
  return {};
}

std::string ClientAnswers::cause_of_trouble(const WorldView& world, NodeId client, Duration now) const {
  constexpr const char* no_answer = "a server did not answer";
  for (const auto& [node, asker] : askers_) {
    if (!is_program(node) || !is_client(node)) continue;
    const bool is_meant =
        client == no_node ? asker.was_answered && !trouble_of(world, node, asker, now).empty() : node == client;
    if (!is_meant) continue;
    for (const auto& [key, request] : asker.connections)
      if (asker.is_waiting_on(request) && now - request.sent > longest_pause) return no_answer;
    if (asker.last_failed) return asker.cause;
    return asker.reconnects.value_or(0) >= failures_to_count ? "a client keeps reconnecting" : no_answer;
  }
  return {};
}

std::optional<Phases::Overdue> ClientAnswers::never_answered(const WorldView& world, Duration now) const {
  for (const auto& [node, asker] : askers_) {
    if (asker.was_answered || !is_client(node)) continue;
    const bool kept_asking = is_driver(node) || (asker.last_activity - asker.failures.first >= shortest_outage &&
                                                 now - asker.last_activity <= longest_pause);
    const std::uint32_t enough = asker.has_awaited && !asker.was_disturbed ? timeouts_to_count : failures_to_count;
    if (asker.failures.count >= enough && kept_asking)
      return {{answers_property, node,
               fmt::format("{} never got an answer: {} requests failed while no fault was active; most recently, {}",
                           world.name(node), asker.failures.count, asker.reason)}};
    if (!is_driver(node) || is_disturbed(world, node)) continue;
    for (const auto& [key, request] : asker.connections)
      if (request.is_open && !request.is_one_way && asker.runs && now - request.sent >= longest_wait)
        return {{answers_property, node,
                 fmt::format("{} never got an answer: it has been waiting for {} since {}", world.name(node),
                             world.name(key.first), print_duration(request.sent))}};
  }
  return std::nullopt;
}

std::optional<ClientAnswers::Stall> ClientAnswers::stall_of(const WorldView& world, NodeId node,
                                                            const Asker& asker) const {
  if (!is_driver(node) || !asker.was_answered || is_disturbed(world, node)) return std::nullopt;
  std::optional<Stall> longest = asker.given_up;
  for (const auto& [key, request] : asker.connections) {
    const bool is_awaited = asker.runs && request.is_open && !request.is_one_way && request.is_reply_due &&
                            request.sent >= asker.last_answer;
    if (is_awaited && (!longest || last_event_ - request.sent > longest->until - longest->from))
      longest = {key.first, request.sent, last_event_, request.replies.awaits_http()};
  }
  return longest;
}

std::vector<Phases::Outage> ClientAnswers::outages(const WorldView& world) const {
  std::vector<Phases::Outage> all;
  for (const auto& [node, asker] : askers_) {
    // In other protocols, the last thing sent may be an acknowledgment, to which no reply is due.
    if (const std::optional<Stall> stall = stall_of(world, node, asker);
        stall && stall->is_http && !asker.has_succeeded) {
      std::string evidence = fmt::format(
          R"({} got no more answers: it waited for {} from {} to {}. A client that may wait forever belongs in "nodes")",
          world.name(node), world.name(stall->server), print_duration(stall->from), print_duration(stall->until));
      all.push_back({{answers_property, node, std::move(evidence)}, stall->from + asker.slowest_answer, stall->until});
    }
    if (!asker.was_answered || !is_client(node) || !asker.failures.is_outage()) continue;
    std::string evidence = fmt::format("{} got no more answers: {} requests failed from {} to {}; most recently, {}",
                                       world.name(node), asker.failures.count, print_duration(asker.failures.first),
                                       print_duration(asker.failures.last), asker.reason);
    all.push_back({{answers_property, node, std::move(evidence)}, asker.failures.first, asker.failures.last});
  }
  return all;
}

std::vector<ClientAnswers::LongWait> ClientAnswers::long_waits(Duration now) const {
  std::vector<LongWait> waits;
  for (const auto& [node, asker] : askers_)
    for (const auto& [key, request] : asker.connections)
      if (is_program(node) && asker.runs && request.is_open && !request.is_one_way &&
          now - request.sent >= longest_wait)
        waits.push_back({node, key.first, key.second, request.sent, asker.last_answer > request.sent});
  return waits;
}

std::optional<ClientAnswers::LongWait> ClientAnswers::long_silence(NodeId client, NodeId server,
                                                                   std::uint32_t connection, Duration now) const {
  const auto asker = askers_.find(client);
  if (asker == askers_.end()) return std::nullopt;
  const auto found = asker->second.connections.find({server, connection});
  if (found == asker->second.connections.end()) return std::nullopt;
  const Duration since = std::max(found->second.sent, found->second.last_data);
  if (now - since < longest_wait) return std::nullopt;
  return LongWait{client, server, connection, since};
}

std::vector<std::string> ClientAnswers::failing_requests(const WorldView& world, Duration since) const {
  std::vector<std::string> all;
  for (const auto& [node, asker] : askers_) {
    if (!is_client(node)) continue;
    if (is_driver(node) && asker.has_sent_data && !asker.was_answered)
      all.push_back(fmt::format("{} sent data, but never got an answer", world.name(node)));
    if (!asker.was_answered || (asker.last_activity < since && !asker.runs)) continue;
    if (!is_program(node) && asker.last_activity <= last_fault_) continue;  // its workload has ended
    if (const std::optional<Stall> stall = stall_of(world, node, asker);
        stall && stall->until - std::max(stall->from, last_fault_) >= asker.slowest_answer + longest_wait)
      all.push_back(
          fmt::format("{} never answered the last request of {}", world.name(stall->server), world.name(node)));
    if (is_driver(node) ? asker.failures.count >= failures_to_count : asker.failures.is_outage()) {
      all.push_back(fmt::format(
          "the last requests of {} all failed, so it never saw the servers recover; let it go on until one succeeds",
          world.name(node)));
      continue;
    }
    // This proves no failure, because a standby may refuse requests by design.
    for (const auto& [server, failures] : asker.failures_by_server)
      if (is_program(node) && failures.is_outage())
        all.push_back(fmt::format("the last requests of {} to {} all failed, although other servers answered",
                                  world.name(node), world.name(server)));
    // Nor does this: a client may provoke an error, or give up a long poll.
    for (const auto& [endpoint, failures] : asker.failures_by_endpoint)
      if (failures.is_outage() && asker.last_answer > failures.first && failures.last > last_fault_)
        all.push_back(fmt::format("the last requests of {} for {} all failed, although others were answered",
                                  world.name(node), endpoint));
  }
  return all;
}

}  // namespace orrery::programs
