// An entry is compared when it first appears in a log: from the end back to a known entry, whose prefix hash covers the
// rest.
#include "algorithms/raft/invariants/logs.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include <fmt/format.h>

#include "algorithms/process/cited_evidence.hpp"

namespace orrery::raft {

namespace {

auto entry_position(auto& others, LogIndex index, Term term) {
  return std::lower_bound(others.begin(), others.end(), index, [term](const auto& other, LogIndex wanted) {
    return other.index < wanted || (other.index == wanted && other.term < term);
  });
}

void check_cause_of_log_change(const ServerEvent& event) {
  if (event.booted()) return;
  const auto* append = event.received<AppendEntries>();
  const auto* snapshot = event.received<InstallSnapshot>();
  const Role role = event.after.role;
  const bool led = (append != nullptr && append->term == event.after.term) ||
                   (snapshot != nullptr && snapshot->term == event.after.term);
  // A removed leader steps down in the event in which its removal commits.
  const bool permitted = role == Role::leader || (role == Role::follower && led);
  event.check(Claim::permitted_log_changes, permitted,
              [&] { return fmt::format("the log of a {} changed without a message from its leader", name_of(role)); });
}

/// REQUIRES: the event has deleted entries, and `event.node` still has the log from before.
void check_deletion(const ServerEvent& event) {
  const auto* sender = event.step.message == nullptr ? nullptr : event.step.world.process(event.step.from).as<Server>();
  if (sender == nullptr || sender->state.role != Role::leader || sender->state.term != event.after.term) return;
  const Log& leaders = sender->state.log;
  const LogIndex last = event.node.last_index;
  const bool was_prefix =
      last >= leaders.base_index && last <= leaders.last_index() && leaders.hash_at(last) == event.node.hash;
  event.check_citing(
      Claim::keeps_matching_entries, !was_prefix, [&] { return Causes{event.own(event.node.log_event)}; },
      "the server deletes entries although its log, up to index {}, matched that of the leader {}", last,
      event.step.from);
}

}  // namespace

void LogChecker::on_elected(const ServerEvent& event) {
  copied_[event.step.node] = {};
  const Term term = event.after.term;
  event.check_citing(
      Claim::candidate_term_not_in_log, !std::binary_search(terms_->begin(), terms_->end(), term),
      [&] { return Causes{first_written({1}, term)}; },
      "the server was elected in term {}, but a log already has an entry of that term", term);
}

bool LogChecker::on_log_change(const ServerEvent& event) {
  NodeGhost& node = event.node;
  const Face& after = event.after;
  const Log& log = event.log();

  // Entries that a snapshot replaced are checked with the snapshot.
  const bool grew = node.last_index < log.base_index ||
                    (log.last_index() >= node.last_index && log.hash_at(node.last_index) == node.hash);
  if (event.stayed_leader())
    event.check_citing(
        Claim::leader_append_only, grew,
        [&] {
          return Causes{event.ghost.election_in(after.term), event.own(node.log_event)};
        },
        "the leader's log ended at index {} and has since lost or changed entries", node.last_index);
  check_cause_of_log_change(event);
  check_new_entries(event);
  if (!grew) check_deletion(event);
  node.last_index = after.last_index;
  node.last_term = after.last_term;
  node.hash = after.log.hash;
  node.log_event = event.step.event;
  check_leader_has_entries(event);
  return !grew;
}

void LogChecker::recall(const GhostNotes& notes) const {
  for (std::size_t i = 0; i < known_.size(); ++i) notes.add(GhostNotes::entry, known_[i].hash);
  for (const OtherEntry& other : *others_) notes.add(GhostNotes::entry, other.hash);
}

void LogChecker::check_new_entries(const ServerEvent& event) {
  const Log& log = event.log();
  LogIndex known = log.last_index();
  bool matches = true;
  while (known > log.base_index) {
    const auto hash = known_hash(known, log.term_at(known));
    if (hash) {
      matches = *hash == log.hash_at(known);
      break;
    }
    --known.value;
  }
  event.check(Claim::log_matching, matches, [&] {
    return cited(event.step.world, event.citing({first_written(known, log.term_at(known))}, known),
                 "the server's log up to index {} (term {}) differs from another log that has the same entry",
                 known.value, log.term_at(known).value);
  });
  bool ordered =
      log.last_term() <= event.after.term && (known == log.base_index || log.term_at(known - 1) <= log.term_at(known));
  for (LogIndex index = known + 1; index <= log.last_index(); ++index) {
    ordered = ordered && log.term_at(index - 1) <= log.term_at(index);
    learn(index, log.term_at(index), log.hash_at(index), event.now());
  }
  event.check(Claim::mono_log, ordered,
              "the terms in the log decrease from index {} on, or exceed the server's current term {}", known,
              event.after.term);
}

void LogChecker::check_leader_has_entries(const ServerEvent& event) {
  const Term term = event.after.last_term;
  const NodeId leader = event.ghost.leaders.leader_of(term.value);
  if (leader == no_node) return;  // a log that a scenario began with
  const NodeGhost& leads = event.ghost.nodes[leader.value];
  if (leads.role != Role::leader || leads.term != term) return;
  if (leader != event.step.node) copied_[leader] = std::max(copied_[leader], event.after.last_index);
  event.check_citing(
      Claim::leader_has_its_term, copied_[leader] <= leads.last_index,
      [&] {
        return Causes{event.ghost.election_in(term), {leads.log_event, leader}};
      },
      "a log has entries of term {} up to index {}, but the log of that term's leader {} ends at {}", term,
      copied_[leader], leader, leads.last_index);
}

std::optional<std::uint64_t> LogChecker::known_hash(LogIndex index, Term term) const {
  if (index.value > known_.size()) return std::nullopt;
  const KnownEntry& first = known_[index.value - 1];
  if (first.term == term) return first.hash;
  if (others_->empty()) return std::nullopt;
  const auto at = entry_position(*others_, index, term);
  if (at == others_->end() || at->index != index || at->term != term) return std::nullopt;
  return at->hash;
}

[[gnu::noinline]] Cause LogChecker::first_written(LogIndex index, Term term) const {
  for (; index.value <= known_.size(); ++index) {
    if (known_[index.value - 1].term == term) return known_[index.value - 1].written;
    const auto at = entry_position(*others_, index, term);
    if (at != others_->end() && at->index == index && at->term == term) return at->written;
  }
  return {};
}

void LogChecker::learn(LogIndex index, Term term, std::uint64_t hash, Cause written) {
  if (index.value == known_.size() + 1) {
    known_.push_back({term, hash, written});
  } else {
    auto& list = others_.write();
    list.insert(entry_position(list, index, term), {index, term, hash, written});
  }
  if (!terms_->empty() && terms_->back() == term) return;
  const auto at = std::lower_bound(terms_->begin(), terms_->end(), term);
  if (at != terms_->end() && *at == term) return;
  const auto offset = at - terms_->begin();
  auto& terms = terms_.write();
  terms.insert(terms.begin() + offset, term);
}

}  // namespace orrery::raft
