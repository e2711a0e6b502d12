// All wording of events: a label for the lane of a diagram, and a sentence that stands alone in a summary or a caption.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/events/key_events.hpp"

namespace orrery::diagrams {

/// Empty for a violation, whose evidence has a box of its own, and for a change of state with no simple field.
[[nodiscard]] std::string text_of(const EventGraph& graph, Index event);

/// Names its nodes: "n1 is leader in term 2".
[[nodiscard]] std::string sentence_of(const EventGraph& graph, Index event);

/// "lock queued" for `LockQueued` and for `lock_queued`.
[[nodiscard]] std::string name_in_words(const std::string& name);

/// A label cannot hold the names of nodes, so "suspects" becomes "suspects (n3)".
[[nodiscard]] std::string fact_text(const TraceHeader& header, std::size_t reporter, const FactObserved& fact);

/// Why a message did not arrive; empty if it did.
[[nodiscard]] std::string fate_text(const Flight& flight);

/// Whether the event is a reply that is declared a refusal, a fact that is declared harm, a loss of log entries, or an
/// operation that did not succeed.
[[nodiscard]] bool is_refusal(const EventGraph& graph, Index event);

/// See KeyEvent::end_sentence.
[[nodiscard]] std::string end_sentence_of(const EventGraph& graph, const KeyEvent& key);

// Sentences for what an event means in its context.
[[nodiscard]] std::string step_down_sentence(const EventGraph& graph, Index role);
/// The first few, each between two `quote`.
[[nodiscard]] std::string disk_records_text(const std::vector<std::string>& labels, std::string_view quote);
/// Empty if the crash affected no unsynced records.
[[nodiscard]] std::string disk_loss_sentence(const EventGraph& graph, Index status);
[[nodiscard]] std::string cited_operation_sentence(const EventGraph& graph, Index invoke);
[[nodiscard]] std::string vacancy_sentence(const std::string& role, TraceTime since);
[[nodiscard]] std::string still_down_sentence(const EventGraph& graph, Index status);
[[nodiscard]] std::string still_contending_sentence(const EventGraph& graph, Index role);
[[nodiscard]] std::string still_waiting_sentence(const EventGraph& graph, Index invoke);

// These complete the label and the sentence of a key event that stands for more than its own event.
void say_until(KeyEvent& key, TraceTime end);
void say_already(KeyEvent& key, std::string_view state);
/// Makes it the time from the first to the last of its occurrences.
void say_interval(const EventGraph& graph, KeyEvent& key);
void say_repeated(KeyEvent& key, std::size_t times, TraceTime last);
void say_more_like_it(KeyEvent& key, std::size_t more, TraceTime last);
void say_after_vacancy(KeyEvent& key, TraceTime since);
/// Also for a node whose role does not show that it is a candidate.
void say_candidacy(const EventGraph& graph, KeyEvent& key);
void say_lost(const EventGraph& graph, KeyEvent& key);
void say_workload(const EventGraph& graph, KeyEvent& key);
void say_initial_log(const EventGraph& graph, KeyEvent& key, const LogChanged& log);
void say_catch_up(const EventGraph& graph, KeyEvent& key, std::uint64_t first, std::uint64_t last);
/// `keys` has one key event for each candidate. The sentence of the first covers all, and the others become implied.
void say_failed_elections(const EventGraph& graph, const std::vector<KeyEvent*>& keys);

}  // namespace orrery::diagrams
