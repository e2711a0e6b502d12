// A leader's view of one follower, and the flow control that follows from it.
//
//     probe ---- a reply shows where the logs agree ----> replicate
//       ^------- a rejection, or a silent heartbeat interval ---'
//
// In either mode a follower that needs discarded entries changes to `snapshot`, and from there to `replicate`.
// Invariants:
// - The follower has the leader's entries up to `match` on its disk, and match < next_index <= last index + 1.
// - In `replicate`, the entries between `match` and `next_index` are in flight.
// - In `probe`, sending does not move `next_index`, and nothing more is sent while a reply is `awaiting`.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "algorithms/process/ensure.hpp"
#include "algorithms/raft/options.hpp"
#include "algorithms/raft/state.hpp"

namespace orrery::raft {

class Tracker {
  using Mode = Progress::Mode;

 public:
  /// Valid while the server is the leader.
  Tracker(State& state, std::uint32_t rank, const Options& options)
      : state_(state),
        rank_(rank),
        progress_(state.progress[rank]),
        match_(state.match_index[rank]),
        options_(options) {}

  [[nodiscard]] bool is_probing() const { return progress_.mode == Mode::probe; }
  /// Nothing is sent until the next reply or the next heartbeat interval.
  [[nodiscard]] bool is_paused() const { return is_probing() && progress_.awaiting; }
  [[nodiscard]] bool needs_snapshot() const {
    return progress_.next_index <= state_.log.base_index || progress_.mode == Mode::snapshot;
  }
  /// A new commit index gets a message of its own only if there are no entries in flight for it to overtake.
  [[nodiscard]] bool needs_commit_index() const {
    return !is_probing() && in_flight() == 0 && progress_.commit_sent < state_.commit_index;
  }
  /// The `prev_log_index` of the next AppendEntries.
  [[nodiscard]] LogIndex prev_index() const {
    const LogIndex prev = progress_.next_index - 1;
    ENSURE(prev <= state_.log.last_index());
    return prev;
  }
  [[nodiscard]] std::uint64_t in_flight() const {
    return progress_.mode == Mode::replicate && progress_.next_index > match_ ? progress_.next_index - 1 - match_ : 0;
  }
  /// How many more entries may be sent before the next reply.
  [[nodiscard]] std::uint64_t window_left() const {
    const std::uint64_t window = progress_.room > 0 ? progress_.room : options_.max_entries_in_flight;
    return window - std::min(in_flight(), window);
  }
  [[nodiscard]] bool was_sent_everything(LogIndex last_index, LogIndex commit_index) const {
    return progress_.mode == Mode::replicate && progress_.next_index == last_index + 1 &&
           progress_.commit_sent == commit_index;
  }

  /// How many of the next `count` entries fit the limits on bytes and on messages in flight. An oversized entry is sent
  /// alone, because it would otherwise block replication forever.
  [[nodiscard]] std::uint64_t fit_to_limits(std::uint64_t count) {
    if (options_.max_bytes_per_append > 0)
      while (count > 1 && bytes_of_next(count) > options_.max_bytes_per_append) --count;
    if (count == 0 || !options_.limits_flight()) return count;

    prune_in_flight();
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0;
    for (const Sent& sent : state_.duties->in_flight) {
      if (sent.rank != rank_) continue;
      ++messages;
      bytes += sent.bytes;
    }
    if (options_.max_messages_in_flight > 0 && messages >= options_.max_messages_in_flight) return 0;
    const std::uint64_t count_min = messages == 0 ? 1 : 0;
    if (options_.max_bytes_in_flight > 0)
      while (count > count_min && bytes + bytes_of_next(count) > options_.max_bytes_in_flight) --count;
    return count;
  }

  void on_sent(std::uint64_t count, LogIndex commit_index) {
    if (count > 0 && options_.limits_flight())
      state_.duties.write().in_flight.push_back({rank_, prev_index() + count, bytes_of_next(count)});
    progress_.commit_sent = commit_index;
    progress_.awaiting = is_probing();
    if (!is_probing()) progress_.next_index = progress_.next_index + count;
  }

  /// The follower has accepted the entries after `prev` up to `acknowledged`, which makes its match index `match`.
  void on_accepted(LogIndex prev, LogIndex acknowledged, LogIndex match) {
    // An old reply must not end a probe, because everything after the match index would be sent once more.
    const bool is_current = !is_probing() || acknowledged > match_ || prev + 1 == progress_.next_index;
    if (acknowledged > match_) widen_window(acknowledged - match_);
    match_ = match;
    if (is_current && acknowledged + 1 >= progress_.next_index) start_replicating();
  }

  void on_rejected(LogIndex next_index) {
    if (progress_.mode == Mode::replicate) narrow_window();
    // A follower that lost acknowledged entries rejects the same probe forever, so the next waits for a heartbeat.
    progress_.awaiting = is_probing() && progress_.next_index == next_index;
    start_probing(next_index);
  }

  void on_entries_lost() { start_probing(match_ + 1); }

  void on_heartbeat() {
    if (progress_.mode != Mode::snapshot) progress_.awaiting = false;  // a chunk is marked as resent instead
    if (progress_.unanswered < 255) ++progress_.unanswered;
  }

  void on_snapshot_installed(LogIndex last_index) {
    match_ = std::max(match_, last_index);
    start_replicating();
  }

 private:
  [[nodiscard]] std::uint64_t bytes_of_next(std::uint64_t count) const {
    const LogIndex prev = prev_index();
    return state_.log.bytes_to(prev + count) - state_.log.bytes_to(prev);
  }
  /// Forgets the messages that were acknowledged, and those whose entries will be sent again.
  void prune_in_flight() {
    std::erase_if(state_.duties.write().in_flight, [&](const Sent& sent) {
      return sent.rank == rank_ && (sent.last <= match_ || sent.last >= progress_.next_index);
    });
  }
  void start_probing(LogIndex next_index) {
    progress_.mode = Mode::probe;
    progress_.next_index = next_index;
  }
  void start_replicating() {
    progress_.mode = Mode::replicate;
    progress_.awaiting = false;
    progress_.next_index = match_ + 1;
  }
  /// The window doubles each time that all of it is acknowledged.
  void widen_window(std::uint64_t acknowledged) {
    if (progress_.room == 0) return;
    const std::uint64_t window = progress_.room + acknowledged;
    progress_.room = window < options_.max_entries_in_flight ? static_cast<std::uint32_t>(window) : 0;
  }
  /// A reordered message is rejected and resent with all after it, which could fill a slow network. So the window is
  /// halved, but stays large enough for pipelining.
  void narrow_window() {
    constexpr std::uint64_t messages_min = 8;
    const std::uint64_t window = std::max(in_flight() / 2, messages_min * options_.max_entries_per_append);
    progress_.room = static_cast<std::uint32_t>(std::min<std::uint64_t>(window, options_.max_entries_in_flight));
  }

  State& state_;
  std::uint32_t rank_;
  Progress& progress_;
  LogIndex& match_;
  const Options& options_;
};

}  // namespace orrery::raft
