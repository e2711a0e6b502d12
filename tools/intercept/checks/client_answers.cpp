// An ordinary node may wait for a long time on purpose, as a worker does in BLPOP, so only requests that it gives up or
// that fail count against it. A driver's request also counts while it is open.
//
// On the wire, a request that is sent again looks like a stream that needs no answer. So only closing the
// connection counts as a timeout.
#include "tools/intercept/checks/client_answers.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <tuple>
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

RequestSource source_of(const WorldView& world, NodeId client, NodeId server, const std::string& endpoint = {}) {
  return {client, std::string(world.name(client)), endpoint, std::string(world.name(server))};
}

/// A TLS handshake, or the preface of HTTP/2.
bool begins_opaque_protocol(const Segment& segment) {
  return segment.first == 0 && (segment.bytes.starts_with("\x16\x03") || segment.bytes.starts_with("PRI * HTTP/2"));
}

}  // namespace

const std::pair<NodeId, std::uint32_t>* ClientAnswers::Asker::awaited_connection() const {
  const auto found = std::ranges::find_if(connections, [this](const auto& each) { return is_waiting_on(each.second); });
  return found == connections.end() ? nullptr : &found->first;
}

bool ClientAnswers::Asker::keeps_reconnecting() const { return reconnects.value_or(0) >= failures_to_count; }

void ClientAnswers::add_listener(NodeId node) {
  if (!listeners_.insert(node).second || is_driver(node) || !askers_.contains(node)) return;
  askers_.erase(node);  // what it has asked at its start was no client's request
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
  for (const Effect& effect : step.effects)
    if (const auto* const observed = std::get_if<Observe>(&effect)) printed(step, observed->fact);
  if (!is_client(step.node)) return;
  if (const auto* const segment = step.message != nullptr ? step.message->as<Segment>() : nullptr)
    if (!segment->by_opener) received(step, *segment);
  const auto asker = askers_.find(step.node);
  if (asker != askers_.end() && step.kind == EventKind::start) asker->second.connections.clear();
  for (const Effect& effect : step.effects)
    if (const auto* const send = std::get_if<Send>(&effect))
      if (const auto* const segment = send->message.as<Segment>(); segment != nullptr && segment->by_opener)
        sent(step, send->to, *segment);
  if (const Face* const face = step.after.get<Face>(); face != nullptr && askers_.contains(step.node))
    askers_.at(step.node).runs = face->runs;
  if (asker != askers_.end() && (step.kind == EventKind::start || !asker->second.runs))
    asker->second.last_stop = step.now;
  if (is_driver(step.node) && askers_.contains(step.node)) begin_waits(step, askers_.at(step.node));
}

void ClientAnswers::begin_waits(const Step& step, Asker& asker) const {
  if (!asker.was_answered && is_disturbed(step.world, step.node)) asker.was_disturbed = true;
  if (asker.awaited_connection() == nullptr) asker.last_served = asker.last_answer;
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
    const Face* const face = step.after.get<Face>();
    const bool has_timed_out = face == nullptr || face->runs;  // otherwise the program has ended
    if (request.sent >= asker.last_answer)
      asker.given_up = {to, request.sent, step.now, !has_timed_out && request.replies.awaits_http()};
    note_failure(step, to, request,
                 request.replies.is_inside_reply() ? "did not finish its response" : "did not answer");
    if (has_timed_out) add_result(step, to, request, RequestResult::failed);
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
    if (asker.refused_connections.erase(step.from) > 0 && !asker.was_answered) asker.failures = 0;
  }
  if (!segment.bytes.empty()) request.last_data = step.now;
  ReplyReader& replies = request.replies;
  if (const std::optional<ReplyReader::Reply> reply = replies.add(segment))
    take_reply(step, step.from, request, *reply);
  if (segment.kind != Segment::Kind::reset && !replies.has_ended()) return;
  if (request.is_open && !request.is_one_way && !request.is_connected && request.stream_end == 0) {
    note_failure(step, step.from, request, "refused the connection");
    if (!is_disturbed(step.world, step.node)) asker.refused_connections[step.from].push_back(step.now);
  } else if (request.is_open && !request.is_one_way) {
    fail(step, step.from, request,
         replies.is_inside_reply() ? "closed the connection in the middle of its response"
                                   : "closed the connection without an answer");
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
  if (was_open) add_result(step, server, request, RequestResult::served);
  asker.given_up.reset();
  if (reply.is_http) asker.last_served = step.now;
  asker.last_activity = asker.last_answer = step.now;
}

void ClientAnswers::printed(const Step& step, const Message& fact) {
  if (const auto* const ended = fact.as<JobEnded>()) askers_[step.node].has_succeeded = ended->status == 0;
  const auto* const entry = fact.as<Operated>();
  if (entry == nullptr) return;
  Asker& asker = askers_[step.node];
  asker.reconnects = entry->type == "info" ? std::optional(0U) : std::nullopt;
  asker.last_info = step.now;
  if (entry->type == "invoke") {
    asker.invocations[entry->process] = {entry->op, step.now};
  } else if (const auto begun = asker.invocations.extract(entry->process)) {
    history_.add({step.node, std::string(step.world.name(step.node)), begun.mapped().operation}, begun.mapped().time,
                 step.now,
                 entry->type == "ok"     ? RequestResult::served
                 : entry->type == "fail" ? RequestResult::refused
                                         : RequestResult::failed);
  }
}

/// The simulator records the operations of built-in clients itself. Which servers a program needs is unknown, so it is
/// owed nothing while one is out of its reach.
void ClientAnswers::add_result(const Step& step, NodeId server, const Request& request, RequestResult result) {
  if (!is_program(step.node) || (result != RequestResult::served && is_disturbed(step.world, step.node))) return;
  requests_.add(source_of(step.world, step.node, server, request.replies.endpoint()), request.sent, step.now, result);
}

void ClientAnswers::fail(const Step& step, NodeId server, const Request& request, std::string_view reason) {
  note_failure(step, server, request, reason);
  add_result(step, server, request, RequestResult::failed);
}

void ClientAnswers::note_failure(const Step& step, NodeId server, const Request& request, std::string_view reason) {
  Asker& asker = askers_.at(step.node);
  asker.has_awaited |= is_driver(step.node) && request.is_reply_due && step.now - request.sent >= shortest_timeout;
  asker.last_activity = asker.last_failure = step.now;
  asker.reason = fmt::format("{} {}", step.world.name(server), reason);
  asker.cause = fmt::format("a server {}", reason);
  if (!is_disturbed(step.world, step.node) && asker.failures++ == 0) asker.first_failure = step.now;
}

ServiceRecord ClientAnswers::record(const WorldView& world, Duration now) const {
  const auto counts = [this](NodeId node) {
    return is_program(node) && is_client(node) && askers_.contains(node) && askers_.at(node).was_answered;
  };
  ServiceRecord record = history_;
  std::vector<std::optional<std::uint32_t>> numbers(requests_.sources().size());
  for (const auto& [source, number] : requests_.sources())
    if (counts(source.node)) numbers[number] = record.number_of(source);
  for (std::size_t i = 0; i < requests_.requests().size(); ++i)
    if (const ServiceRecord::Request& each = requests_.requests()[i]; numbers[each.source])
      record.add({each.asked, each.ended, *numbers[each.source], each.result});
  for (const auto& [node, asker] : askers_)
    if (counts(node) && !is_disturbed(world, node)) add_open_requests(world, node, now, record);
  return record;
}

ServiceRecord ClientAnswers::open_operations(const WorldView& world, Duration now) const {
  ServiceRecord record;
  for (const auto& [node, asker] : askers_)
    for (const auto& [process, begun] : asker.invocations)
      if (world.up(node) && asker.runs && begun.time >= asker.last_stop)
        record.add({node, std::string(world.name(node)), begun.operation}, begun.time, now, RequestResult::waiting);
  return record;
}

void ClientAnswers::add_open_requests(const WorldView& world, NodeId node, Duration now, ServiceRecord& record) const {
  const Asker& asker = askers_.at(node);
  for (const auto& [server, times] : asker.refused_connections)
    for (const Duration time : times) record.add(source_of(world, node, server), time, time, RequestResult::failed);
  if (asker.runs && asker.keeps_reconnecting() && now - asker.last_connect <= longest_pause)
    record.add({node, fmt::format("the history of {}", world.name(node))}, asker.last_info, now,
               RequestResult::waiting);
  // In other protocols than HTTP, the last thing sent may be an acknowledgment, to which no reply is due.
  const auto* const awaited = asker.awaited_connection();
  if (const std::optional<Stall> stall = stall_of(world, node, asker, now);
      stall && stall->is_open_http && !asker.has_succeeded)
    record.add(source_of(world, node, stall->server), stall->from, stall->until, RequestResult::waiting);
  else if (is_driver(node) && asker.runs && awaited != nullptr && asker.last_served <= last_fault_)
    record.add(source_of(world, node, awaited->first), asker.connections.at(*awaited).sent, now,
               RequestResult::waiting);
}

const std::pair<const NodeId, ClientAnswers::Asker>* ClientAnswers::troubled(NodeId client) const {
  const auto badness = [this](const auto& each) {
    const Asker& asker = each.second;
    return std::tuple(is_client(each.first), asker.keeps_reconnecting(),
                      is_driver(each.first) && asker.awaited_connection() != nullptr, asker.last_failure);
  };
  const auto found = client == no_node ? std::ranges::max_element(askers_, {}, badness) : askers_.find(client);
  return found == askers_.end() ? nullptr : &*found;
}

std::string ClientAnswers::last_trouble(const WorldView& world, NodeId client) const {
  const auto* const found = troubled(client);
  if (found == nullptr) return {};
  const auto& [node, asker] = *found;
  if (asker.keeps_reconnecting())
    return fmt::format("{} keeps reconnecting, and has invoked no operation since one ended as info", world.name(node));
  if (const auto* const awaited = asker.awaited_connection(); awaited != nullptr && is_driver(node))
    if (const Duration since = asker.connections.at(*awaited).sent; asker.last_failure <= last_fault_)
      return fmt::format(R"({} has been waiting for {} since {}. A client that may wait forever belongs in "nodes")",
                         world.name(node), world.name(awaited->first), print_duration(since));
  return asker.reason.empty() ? "" : "most recently, " + asker.reason;
}

std::string ClientAnswers::cause_of_trouble(NodeId client, Duration now) const {
  constexpr const char* no_answer = "a server did not answer";
  const auto* const found = troubled(client);
  if (found == nullptr || !is_program(found->first)) return {};
  const Asker& asker = found->second;
  if (const auto* const awaited = asker.awaited_connection())
    if (now - asker.connections.at(*awaited).sent > longest_pause) return no_answer;
  if (asker.last_failure > asker.last_answer) return asker.cause;
  if (asker.keeps_reconnecting()) return "a client keeps reconnecting";
  return asker.cause.empty() ? no_answer : asker.cause;
}

std::optional<Phases::Overdue> ClientAnswers::never_answered(const WorldView& world, Duration now) const {
  for (const auto& [node, asker] : askers_) {
    if (asker.was_answered || !is_client(node)) continue;
    const bool kept_asking = is_driver(node) || (asker.last_activity - asker.first_failure >= shortest_outage &&
                                                 now - asker.last_activity <= longest_pause);
    const std::uint32_t enough = asker.has_awaited && !asker.was_disturbed ? timeouts_to_count : failures_to_count;
    if (asker.failures >= enough && kept_asking)
      return {{answers_property, node,
               fmt::format("{} never got an answer: {} requests failed while no fault was active; most recently, {}",
                           world.name(node), asker.failures, asker.reason)}};
    if (!is_driver(node) || is_disturbed(world, node)) continue;
    for (const auto& [key, request] : asker.connections)
      if (request.is_open && !request.is_one_way && asker.runs && now - request.sent >= longest_wait)
        return {{answers_property, node,
                 fmt::format("{} never got an answer: it has been waiting for {} since {}", world.name(node),
                             world.name(key.first), print_duration(request.sent))}};
  }
  return std::nullopt;
}

std::optional<ClientAnswers::Stall> ClientAnswers::stall_of(const WorldView& world, NodeId node, const Asker& asker,
                                                            Duration now) const {
  if (!is_driver(node) || !asker.was_answered || is_disturbed(world, node)) return std::nullopt;
  std::optional<Stall> longest = asker.given_up;
  for (const auto& [key, request] : asker.connections) {
    const bool is_awaited = asker.runs && request.is_open && !request.is_one_way && request.is_reply_due &&
                            request.sent >= asker.last_answer;
    if (is_awaited && (!longest || now - request.sent > longest->until - longest->from))
      longest = {key.first, request.sent, now, request.replies.awaits_http()};
  }
  return longest;
}

std::vector<ClientAnswers::LongWait> ClientAnswers::long_waits(Duration now) const {
  std::vector<LongWait> waits;
  for (const auto& [node, asker] : askers_)
    for (const auto& [key, request] : asker.connections)
      if (is_program(node) && asker.runs && request.is_open && !request.is_one_way &&
          now - request.sent >= longest_wait)
        waits.push_back({node, key.first, key.second, request.sent, asker.last_answer > request.sent,
                         request.is_reply_due, asker.answered_by.contains(key.first)});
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

std::vector<std::string> ClientAnswers::unanswered_data(const WorldView& world) const {
  std::vector<std::string> all;
  for (const auto& [node, asker] : askers_) {
    if (is_driver(node) && asker.has_sent_data && !asker.was_answered)
      all.push_back(fmt::format("{} sent data, but never got an answer", world.name(node)));
    if (const std::optional<Stall> stall = stall_of(world, node, asker, last_event_);
        stall && stall->until - std::max(stall->from, last_fault_) >= asker.slowest_answer + longest_wait)
      all.push_back(
          fmt::format("{} never answered the last request of {}", world.name(stall->server), world.name(node)));
  }
  return all;
}

}  // namespace orrery::programs
