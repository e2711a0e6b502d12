// Reads meaning from labels and sentences. It serves checkers that return nothing but a sentence, and the few texts
// that records have in one piece.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

/// Fills in refusals, significance and the keys of operations unless the header says that they are declared. In any
/// trace, a violation that cites nothing gets the nodes, events, times, keys and log index that its evidence names. If
/// an unmodified binary fails and no key is cited, the keys are the identifiers in what it printed. O(records) per
/// violation.
void infer_meaning(TraceFile& trace);

/// The parts of a fault's label: a note of the scenario, or else the verb and its operands.
struct FaultLabel {
  bool is_note = false;
  std::string operands{};  ///< "Reply, 20 %" of "drop Reply, 20 %"
};
[[nodiscard]] FaultLabel label_parts(const FaultPhase& fault);

/// The parts of the reason for a crash, such as "unsynced: the disk kept 4 of 8 unsynced records".
struct CrashReason {
  std::string lose{};  ///< as in the scenario: "unsynced"
  std::string disk{};  ///< "kept 4 of 8 unsynced records"; empty if there is nothing to report
  bool keeps_some = false;
};
[[nodiscard]] CrashReason crash_reason(const StatusChanged& crash);

/// Whether the scenario defines the property, which then has no title but its name.
[[nodiscard]] bool is_defined_in_scenario(const ClaimJudged& property);

/// A message that is printed in evidence has "#2" for the node with that index, which readers would take for n2.
[[nodiscard]] std::string with_node_names(std::string evidence, const std::vector<TraceNode>& nodes);

/// Nodes are often called a, b and c. This guesses from the next word: "a crashes" and "a and b" are about a node,
/// while "a holder" and "a process" are not.
[[nodiscard]] bool starts_with_article(std::string_view text);

}  // namespace orrery::diagrams
