// Derives from what a leader has observed so far which commands it must, and may, append to the log.
#include "algorithms/locking/reference/service/reference_leader.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/conformance/evidence.hpp"

namespace orrery::locking::reference {

namespace {

template <class Command, class Is>
bool says(const Look& at, Is is) {
  return std::ranges::any_of(at.said,
                             [&](const Message& each) { return each.as<Command>() && is(*each.as<Command>()); });
}

/// Session time that the log records as elapsed also counts for a new leader.
void see(const Service::Session& session, Leader::Silence& silence, bool is_new, const Look& at) {
  const Monotonic by_the_log = at.now - (session.ttl - session.left);
  const bool in_its_table = session.changed <= at.applied;
  if (is_new || silence.renewals != session.renewals) silence = {session.renewals, {by_the_log, {}}};
  if (silence.since.latest) return;
  silence.since.earliest = std::min(silence.since.earliest, by_the_log);
  if (in_its_table) silence.since.latest = is_new ? by_the_log : at.now;
}

/// A lagging leader's command about an earlier state of a session is ignored, and does no harm.
std::optional<Breach> judge_said(const LockOptions& options, const Service& service, const Leader& leader,
                                 const Look& at, const Message& command) {
  if (const auto* over = command.as<EndDelay>()) {
    const auto delay = leader.delays.find(over->delay);
    if (delay == leader.delays.end() ? at.behind : at.now - delay->second.earliest >= options.lock_delay) return {};
    return Breach{Rule::delay_ends_on_time, {no_node}, fmt::format("ends the lock-delay of {} too early", over->lock)};
  }
  const auto* expire = command.as<Expire>();
  const auto* noted = command.as<Checkpoint>();
  if (expire == nullptr && noted == nullptr) return {};
  const Rule rule = expire != nullptr ? Rule::expires_on_time : Rule::time_left_noted;
  const kv::SessionId id = expire != nullptr ? expire->session : noted->session;
  const auto session = service.sessions.find(id);
  if (session == service.sessions.end() ||
      session->second.renewals != (expire != nullptr ? expire->renewals : noted->renewals)) {
    if (at.behind) return {};
    return Breach{
        rule, id,
        fmt::format("proposes {}, which is inconsistent with the log", conformance::text_of(command, at.world))};
  }
  const Leader::Since& since = leader.silences.at(id).since;
  const Duration left = session->second.ttl - (at.now - since.earliest);
  const Duration told = expire != nullptr ? Duration(0) : noted->left;
  const bool too_much = noted != nullptr && since.latest && told > session->second.ttl - (at.now - *since.latest);
  if (told >= left && !too_much) return {};
  return Breach{rule, id,
                fmt::format("proposes {} while the session has {} left", conformance::text_of(command, at.world),
                            print_duration(left))};
}

}  // namespace

std::optional<Breach> look(const LockOptions& options, const Service& service, Leader& leader, const Look& at) {
  const bool notes = options.checkpoint > Duration(0) && at.now - leader.noted >= options.checkpoint;
  if (notes) leader.noted = at.now;
  std::optional<Breach> omitted;

  std::erase_if(leader.silences, [&](const auto& each) { return !service.sessions.contains(each.first); });
  for (const auto& each : service.sessions) {
    const kv::SessionId id = each.first;
    const Service::Session& session = each.second;
    const auto entry = leader.silences.try_emplace(id);
    Leader::Since& since = entry.first->second.since;
    see(session, entry.first->second, entry.second, at);
    if (!since.latest) continue;
    const Duration silent = at.now - *since.latest;
    if (says<Expire>(at, [&](const Expire& said) { return said.session == id; })) {
      since.latest = at.now;  // it need not repeat the command until as much time has passed again
    } else if (session.changed > at.applied) {
      continue;
    } else if (silent >= session.ttl) {
      omitted = {Rule::expires_on_time, id,
                 fmt::format("does not propose to expire a session after {} of silence from its client",
                             print_duration(silent))};
    } else if (notes && !entry.second && session.ttl - silent < session.left &&
               !says<Checkpoint>(at, [&](const Checkpoint& said) { return said.session == id; })) {
      omitted = {Rule::time_left_noted, id,
                 fmt::format("does not log a session's remaining time after {} of silence from its client",
                             print_duration(silent))};
    }
  }

  std::erase_if(leader.delays, [&](const auto& each) {
    return std::ranges::count(service.delays, each.first, &Service::Delay::number) == 0;
  });
  for (const Service::Delay& delay : service.delays) {
    Leader::Since& since = leader.delays.try_emplace(delay.number, Leader::Since{at.now, {}}).first->second;
    if (!since.latest && delay.began <= at.applied) since.latest = at.now;
    if (since.latest && at.now - *since.latest >= options.lock_delay && !says<EndDelay>(at, [&](const EndDelay& said) {
          return said == EndDelay{delay.lock, delay.number};
        }))
      omitted = {Rule::delay_ends_on_time,
                 {no_node},
                 fmt::format("does not end the lock-delay of {} after {}", delay.lock,
                             print_duration(at.now - *since.latest))};
  }

  for (const Message& command : at.said)
    if (auto breach = judge_said(options, service, leader, at, command)) return breach;
  return omitted;
}

}  // namespace orrery::locking::reference
