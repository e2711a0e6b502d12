// Look-ups and updates of the ghost state. The common cases (a log that only grew, a session in use) take constant
// time.
#include "algorithms/raft/invariants/ghost.hpp"

#include <algorithm>

namespace orrery::raft {

namespace {

template <class V>
auto place(V& others, LogIndex index, Term term) {
  return std::lower_bound(others.begin(), others.end(), index, [term](const OtherEntry& other, LogIndex wanted) {
    return other.index < wanted || (other.index == wanted && other.term < term);
  });
}
template <class V>
auto place(V& sessions, kv::SessionId session) {
  return std::lower_bound(sessions.begin(), sessions.end(), session,
                          [](const AppliedSerial& each, kv::SessionId wanted) { return each.session < wanted; });
}

}  // namespace

NodeId Ghost::leader_of(Term term) const {
  if (!leaders->empty() && leaders->back().term == term) return leaders->back().node;
  const auto at = std::lower_bound(leaders->begin(), leaders->end(), term,
                                   [](const LeaderOf& each, Term wanted) { return each.term < wanted; });
  return at != leaders->end() && at->term == term ? at->node : no_node;
}

std::optional<std::uint64_t> Ghost::known_hash(LogIndex index, Term term) const {
  if (index.value > known.size()) return std::nullopt;
  const KnownEntry& first = known[index.value - 1];
  if (first.term == term) return first.hash;
  if (others->empty()) return std::nullopt;
  const auto at = place(*others, index, term);
  if (at == others->end() || at->index != index || at->term != term) return std::nullopt;
  return at->hash;
}

void Ghost::learn(LogIndex index, Term term, std::uint64_t hash) {
  if (index.value == known.size() + 1) {
    known.push_back({term, hash});
  } else {
    auto& list = others.write();
    list.insert(place(list, index, term), {index, term, hash});
  }
  if (!log_terms->empty() && log_terms->back() == term) return;
  const auto at = std::lower_bound(log_terms->begin(), log_terms->end(), term);
  if (at != log_terms->end() && *at == term) return;
  const auto offset = at - log_terms->begin();
  auto& terms = log_terms.write();
  terms.insert(terms.begin() + offset, term);
}

LogIndex Ghost::held_by(const Log& log) const {
  LogIndex high = std::min(log.last_index(), committed_index());
  if (high < log.base_index || log.hash_at(high) == committed_hash(high)) return high;
  LogIndex low = log.base_index;  // agrees; high does not
  while (high - low > 1) {
    const LogIndex middle = low + (high - low) / 2;
    (log.hash_at(middle) == committed_hash(middle) ? low : high) = middle;
  }
  return low;
}

AppliedSerial Ghost::highest_of(kv::SessionId session) const {
  const auto at = place(*highest, session);
  return at != highest->end() && at->session == session ? *at : AppliedSerial{};
}

void Ghost::set_highest(const AppliedSerial& of_session) {
  auto& list = highest.write();
  const auto at = place(list, of_session.session);
  if (at != list.end() && at->session == of_session.session)
    *at = of_session;
  else
    list.insert(at, of_session);
}

bool Ghost::gave_away(NodeId by, Term term, NodeId candidate) const {
  return std::any_of(given->rbegin(), given->rend(),
                     [&](const GivenVote& each) { return each.by == by && each.term == term && each.to != candidate; });
}

const AskedAfter* Ghost::find_asked(kv::SessionId session, kv::Serial serial) const {
  for (const AskedAfter& each : *asked)
    if (each.session == session && each.serial == serial) return &each;
  return nullptr;
}

void Ghost::learn_configuration(LogIndex index, const Configuration& configuration, std::uint64_t hash) {
  const auto by_index = [](LogIndex wanted, const KnownConfiguration& each) { return wanted < each.at.index; };
  auto after = std::upper_bound(in_logs->begin(), in_logs->end(), index, by_index);
  for (auto at = after; at != in_logs->begin() && (at - 1)->at.index == index; --at)
    if ((at - 1)->hash == hash) return;
  const auto offset = after - in_logs->begin();
  auto& list = in_logs.write();
  list.insert(list.begin() + offset, {{index, configuration}, hash});
}

const ConfigurationAt& Ghost::configuration_of(const Log& log, LogIndex upto) const {
  const auto stands = [&](const KnownConfiguration& each) {
    const LogIndex index = each.at.index;
    if (index > upto || index > log.last_index()) return false;
    if (index >= log.base_index) return log.hash_at(index) == each.hash;
    return index <= committed_index() && committed_hash(index) == each.hash;  // a snapshot stands for it
  };
  auto at = in_logs->end() - 1;
  while (at != in_logs->begin() && !stands(*at)) --at;
  return at->at;
}

const kv::AnyStateMachine& Ghost::state_told(const kv::AnyStateMachine& empty) {
  if (!told) told = empty;
  kv::Consequences ignored;
  for (; told_upto < answered; ++told_upto)
    if (const auto* request = requests[told_upto.value].as<kv::Request>())
      told->apply(request->command, {request->session, request->serial}, ignored);
  return *told;
}

void Ghost::set_asked(const AskedAfter& asked_after) {
  auto& list = asked.write();
  const auto at = std::find_if(list.begin(), list.end(), [&](const AskedAfter& each) {
    return each.session.client == asked_after.session.client;
  });
  if (at != list.end())
    *at = asked_after;
  else
    list.push_back(asked_after);
}

}  // namespace orrery::raft
