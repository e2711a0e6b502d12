// Turns: what a story of a run is made of: who came into which role, who went down and came back, what was done to
// whom, what was said and what broke. They are made of records, of a run or of its trace. Whoever tells a run, in a
// report, in a file or on a page, tells it from them.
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
  enum class Kind : std::uint8_t { role, status, fault, note, violation, message, request, fact };

  Kind kind{};
  std::uint32_t in = 0;  ///< the event, counted from 0
  Duration at{};
  NodeId node = no_node;  ///< no_node: about nobody alone
  std::string text;    ///< role: its name; status: its name; fault: its verb; violation: the claim; else what is told
  std::string detail;  ///< role: its rank with the letter; status: why; fault: `cut off n1`, as the page's buttons
                       ///< have it; violation: the evidence
  std::string told;    ///< fault: `n1 is cut off`
  std::optional<RoleStyle> style{};  ///< role: what it is like; nothing: the node is in none any more
  bool first = false;                ///< role: the node's first since it booted
  bool ends = false;                 ///< fault: this is its end
  std::optional<Duration> until{};   ///< fault: when it ended
};

/// Whether the node stops with it.
[[nodiscard]] bool goes_down(const Turn& turn);

/// What is a turn in some stories only.
struct AlsoTold {
  bool facts = false;    ///< those that are worth drawing: of programs, whose faces tell little
  bool traffic = false;  ///< requests, and messages that are dropped or come twice: in a small run
};

class Turns {
 public:
  explicit Turns(const TraceHeader& header, AlsoTold also = {});

  /// The next record of the run.
  void add(const TraceRecord& record);

  [[nodiscard]] const std::vector<Turn>& so_far() const { return turns_; }
  /// In the words of the system: who is in which role, and of which rank.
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
  void take_traffic(const TraceRecord& record);
  Turn& tell(const TraceRecord& record, Turn::Kind kind, std::string_view text, std::string_view detail = {});
  [[nodiscard]] std::string names(const std::vector<std::size_t>& nodes) const;
  [[nodiscard]] std::string sentence_of(const FaultPhase& fault) const;

  TraceHeader header_;
  AlsoTold also_;
  std::vector<Turn> turns_;
  std::vector<Shown> shown_;                      // by node: what it was last seen to be
  std::multimap<std::string, std::size_t> open_;  // by fault that lasts: its beginning; like ones end in their order
  std::map<std::uint64_t, std::string> on_way_;   // traffic, by message: `Vote from n1 to n2`
};

}  // namespace orrery::trace
