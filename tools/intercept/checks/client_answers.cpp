// An ordinary node may wait for a long time on purpose, as a worker does in BLPOP, so only requests that it gives up or
// that fail count against it. A driver's request also counts while it is open.
//
// On the wire, a request that is sent again looks like a stream that needs no answer. So only closing the
// connection counts as a timeout.
#include "tools/intercept/checks/client_answers.hpp"

#include <algorithm>
#include <chrono>
#include <variant>

#include <fmt/format.h>

#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/nodes/facts.hpp"
#include "tools/intercept/nodes/node.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint32_t failures_to_count = 3;
/// Enough for a driver that no fault has reached. A single timeout may be due to a lost packet.
constexpr std::uint32_t timeouts_to_count = 2;
/// Failures that are closer together are one burst.
constexpr Duration shortest_outage = std::chrono::seconds(1);
/// A client that closes its connection sooner did not wait for an answer.
constexpr Duration shortest_timeout = std::chrono::milliseconds(50);
/// A client that has been idle for longer has stopped asking.
constexpr Duration longest_pause = std::chrono::seconds(3);
constexpr Duration longest_wait = std::chrono::seconds(5);

bool is_server_error(std::string_view bytes) {
  return bytes.starts_with("HTTP/1.1 5") || bytes.starts_with("HTTP/1.0 5");
}

/// The size of `100 Continue` or `103 Early Hints` at the start of the bytes, which the real answer follows; else 0.
std::size_t interim_response_size(std::string_view bytes) {
  constexpr std::string_view end = "\r\n\r\n";
  const bool is_interim = bytes.starts_with("HTTP/1.1 100") || bytes.starts_with("HTTP/1.1 103");
  return is_interim && bytes.find(end) != std::string_view::npos ? bytes.find(end) + end.size() : 0;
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
  if (!is_client(step.node)) return;
  if (const auto* const segment = step.message != nullptr ? step.message->as<Segment>() : nullptr)
    if (!segment->by_opener) received(step, *segment);
  const auto asker = askers_.find(step.node);
  if (asker != askers_.end() && step.kind == EventKind::start) asker->second.connections.clear();
  if (asker != askers_.end()) measure_waits(step.now, asker->second);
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

void ClientAnswers::measure_waits(Duration now, Asker& asker) {
  for (auto& [key, request] : asker.connections)
    if (now - request.blocked_since.value_or(now) >= shortest_timeout) asker.has_awaited = true;
}

void ClientAnswers::begin_waits(const Step& step, Asker& asker) const {
  if (!asker.was_answered && is_disturbed(step.world, step.node)) asker.was_disturbed = true;
  const Node* const node = step.process.as<Node>();
  const bool is_blocked =
      node != nullptr && !step.world.parted(step.node, step.node) && node->is_blocked_on_connection();
  for (auto& [key, request] : asker.connections) {
    const bool is_awaited = is_blocked && request.is_open && request.sent >= asker.last_activity;
    request.blocked_since = is_awaited ? std::optional(request.blocked_since.value_or(step.now)) : std::nullopt;
    if (is_awaited) request.is_stream = false;
    if (request.is_unwatched && node != nullptr && node->waits_for_any_file()) request.is_unwatched = false;
  }
}

void ClientAnswers::sent(const Step& step, NodeId to, const Segment& segment) {
  Asker& asker = askers_[step.node];
  const std::pair key{to, segment.number};
  if (segment.kind == Segment::Kind::open && asker.connections.try_emplace(key, Request{step.now}).second) {
    asker.last_activity = asker.last_connect = step.now;
    if (asker.reconnects) ++*asker.reconnects;
  }
  const auto found = asker.connections.find(key);
  if (found == asker.connections.end()) return;
  Request& request = found->second;
  if (const std::uint64_t end = segment.first + segment.bytes.size();
      !segment.bytes.empty() && end > request.stream_end) {
    asker.has_sent_data = true;
    const bool goes_on = request.is_open && request.stream_end > 0 && step.now - request.sent >= shortest_timeout;
    request = {.sent = step.now,
               .stream_end = end,
               .received_end = request.received_end,
               .answer_begin = request.received_end,
               .is_stream = is_driver(step.node) && goes_on,
               .is_unwatched = is_driver(step.node)};
    asker.last_activity = step.now;
  }
  if (segment.kind != Segment::Kind::reset && !segment.ends) return;
  const bool only_sends = (request.is_stream || request.is_unwatched) && !asker.answered_by.contains(to);
  const bool has_waited = step.now - request.sent >= shortest_timeout && !only_sends;
  request.is_one_way = request.is_one_way || (segment.ends && request.is_open && !has_waited);
  if (request.is_one_way) return;  // an answer may still come
  if (request.is_open && has_waited) fail(step, to, "did not answer");
  asker.connections.erase(found);
}

void ClientAnswers::received(const Step& step, const Segment& segment) {
  Asker& asker = askers_[step.node];
  const auto found = asker.connections.find({step.from, segment.number});
  if (found == asker.connections.end()) return;
  Request& request = found->second;
  if (segment.kind == Segment::Kind::opened && request.stream_end == 0) {
    request.is_open = false;
    if (std::exchange(asker.was_refused, false)) {  // it may only have been waiting for the port
      asker.last_failed = false;
      asker.failures = asker.failures_by_server[step.from] = {};
    }
  }
  const std::uint64_t end = segment.first + segment.bytes.size();
  if (!segment.bytes.empty()) request.received_end = std::max(request.received_end, end);
  if (segment.first == request.answer_begin && end == request.received_end)
    request.answer_begin += interim_response_size(segment.bytes);
  // A server may also speak first. The rest of an answer says nothing, and can overtake its beginning.
  const bool begins_answer = segment.first <= request.answer_begin && request.answer_begin < end;
  if (begins_answer && (std::exchange(request.is_open, false) || segment.first == 0)) {
    const std::string_view answer = std::string_view(segment.bytes).substr(request.answer_begin - segment.first);
    if (is_server_error(answer)) {
      fail(step, step.from, fmt::format("answered \"{}\"", excerpt_of(answer.substr(0, answer.find('\r')), 80)));
    } else {
      asker.was_answered = true;
      asker.answered_by.insert(step.from);
      asker.last_failed = false;
      asker.failures = asker.failures_by_server[step.from] = {};
      asker.last_activity = asker.last_answer = step.now;
    }
  }
  if (segment.kind != Segment::Kind::reset && !segment.ends) return;
  if (segment.ends && request.is_open && segment.first > request.answer_begin) return;  // FIN has overtaken the answer
  if (request.is_open && !request.is_one_way) {
    const bool is_refusal = request.stream_end == 0;
    fail(step, step.from, is_refusal ? "refused the connection" : "closed the connection without an answer");
    asker.was_refused = is_refusal;
  }
  asker.connections.erase(found);
}

void ClientAnswers::printed(NodeId node, const Message& fact) {
  if (const auto* const entry = fact.as<Operated>())
    askers_[node].reconnects = entry->type == "info" ? std::optional(0U) : std::nullopt;
}

void ClientAnswers::fail(const Step& step, NodeId server, std::string_view reason) {
  Asker& asker = askers_.at(step.node);
  asker.last_failed = true;
  asker.was_refused = false;
  asker.last_activity = step.now;
  asker.reason = fmt::format("{} {}", step.world.name(server), reason);
  if (is_disturbed(step.world, step.node)) return;
  asker.failures.add(step.now);
  asker.failures_by_server[server].add(step.now);
}

std::string ClientAnswers::trouble_of(const WorldView& world, NodeId node, const Asker& asker, Duration now) const {
  if (!asker.runs) return {};
  if (asker.last_failed && now - asker.last_activity <= longest_pause)
    return fmt::format("the requests of {} fail; most recently, {}", world.name(node), asker.reason);
  if (asker.reconnects.value_or(0) >= failures_to_count && now - asker.last_connect <= longest_pause)
    return fmt::format("{} keeps reconnecting, and has invoked no operation since one ended as info", world.name(node));
  if (is_driver(node))
    for (const auto& [key, request] : asker.connections)
      if (request.is_open && !request.is_one_way && request.sent >= asker.last_activity)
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

std::vector<Phases::Outage> ClientAnswers::outages(const WorldView& world) const {
  std::vector<Phases::Outage> all;
  for (const auto& [node, asker] : askers_) {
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

std::vector<std::string> ClientAnswers::warnings(const WorldView& world) const {
  std::vector<std::string> all;
  for (const auto& [node, asker] : askers_) {
    if (!is_client(node)) continue;
    if (is_driver(node) && asker.has_sent_data && !asker.was_answered)
      all.push_back(fmt::format("{} sent data, but never got an answer", world.name(node)));
    if (!asker.was_answered) continue;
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
  }
  return all;
}

}  // namespace orrery::programs
