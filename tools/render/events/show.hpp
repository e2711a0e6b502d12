// `show`: the events that the author of a diagram says it is about. They replace the run's key events.
//
//   entry = pattern [ "until" pattern ] [ ":" caption ]
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/events/event_pattern.hpp"
#include "tools/render/events/key_events.hpp"

namespace orrery::diagrams {

class ShowEntry {
 public:
  /// Throws sim::ValueError.
  explicit ShowEntry(std::string_view text);

  /// Stands for all of its events in the window; nullopt if there are none. With `until`, it stands for the time from
  /// the last event of the first pattern to the first one of the second that has any before it.
  [[nodiscard]] std::optional<KeyEvent> key_event(const EventGraph& graph, TimeSpan window) const;
  /// Why the entry or a part of it matches nothing, and the names that the run has, each with an example. Empty if it
  /// matches.
  [[nodiscard]] std::string mismatch(const EventGraph& graph) const;

 private:
  std::string first_word_;
  std::vector<EventPattern> patterns_;  // two with `until`
  std::string caption_;
};

/// Stands for these events, with the label and the sentence of the first. REQUIRES: there is one.
[[nodiscard]] KeyEvent shown_event(const EventGraph& graph, std::vector<Index> events);

/// A key event for each entry that matches, numbered in order of time. Empty if an entry matches nothing in a run with
/// a violation, which is then not the run that the author means. REQUIRES: the entries are well formed.
[[nodiscard]] std::vector<KeyEvent> shown_events(const EventGraph& graph, std::span<const std::string> entries,
                                                 TimeSpan window = {0, kNever});

/// Whether it partitions the network, cuts a link or affects messages.
[[nodiscard]] bool is_network_fault(const FaultPhase& fault);

/// Beside the entries, only the initial state, the faults that no entry names and the violation remain.
[[nodiscard]] std::vector<KeyEvent> with_entries(const EventGraph& graph, std::vector<KeyEvent> keys,
                                                 const std::vector<KeyEvent>& entries);

}  // namespace orrery::diagrams
