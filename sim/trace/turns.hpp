// Turns are the role changes, crashes and restarts, faults, notes and violations of a run, from which the interactive
// web page explains it. They are derived from the records of a run or of its trace, one record at a time.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/types.hpp"
#include "sim/trace/record.hpp"

namespace orrery::trace {

struct Turn {
  enum class Kind : std::uint8_t { role, status, fault, note, violation, fact };

  Kind kind{};
  std::uint32_t in = 0;  ///< the event, counted from 0
  Duration at{};
  NodeId node = no_node;  ///< no_node: not about a single node
  std::string text;       ///< role: its name; status: its name; fault: its verb; violation: the property; else the text
  std::string detail;     ///< role: its term with the letter; status: why; fault: `isolate n1`, as the page's buttons
                          ///< have it; violation: the evidence
  std::string told;       ///< fault: `n1 is isolated`
  std::optional<RoleStyle> style{};  ///< role: how it is drawn; nullopt if the node no longer has a role
  bool first = false;                ///< role: the node's first since it booted
  bool ends = false;                 ///< fault: this is its end
  std::optional<Duration> until{};   ///< fault: when it ended
};

/// Whether the node crashes or halts in this turn.
[[nodiscard]] bool goes_down(const Turn& turn);

/// Optional kinds of turn, which only some summaries include.
struct AlsoTold {
  bool facts = false;  ///< facts that have a label: for unmodified binaries, which expose little state
};

class Turns {
 public:
  explicit Turns(const TraceHeader& header, AlsoTold also = {});

  /// The next record of the run.
  void add(const TraceRecord& record);

  [[nodiscard]] const std::vector<Turn>& so_far() const { return turns_; }
  /// Describes the turn in the system's own terms, with its roles and terms.
  [[nodiscard]] std::string sentence_of(const Turn& turn) const;
  [[nodiscard]] const std::string& name(std::size_t node) const { return header_.nodes.at(node).name; }

 private:
  struct Shown {
    std::string role, rank;
    bool is_idle = true;
  };

  void take(const TraceRecord& record, const FaceChanged& face);
  void take(const TraceRecord& record, const StatusChanged& changed);
  void take(const TraceRecord& record, const FaultPhase& fault);
  Turn& tell(const TraceRecord& record, Turn::Kind kind, std::string_view text, std::string_view detail = {});
  [[nodiscard]] std::string names(const std::vector<std::size_t>& nodes) const;
  [[nodiscard]] std::string sentence_of(const FaultPhase& fault) const;

  TraceHeader header_;
  AlsoTold also_;
  std::vector<Turn> turns_;
  std::vector<Shown> shown_;                      // by node: what it was last seen to be
  std::multimap<std::string, std::size_t> open_;  // the start of each active fault; identical ones end in order
};

}  // namespace orrery::trace
