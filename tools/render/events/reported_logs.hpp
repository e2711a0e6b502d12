// Raft records as roles, log records and facts. Only a truncation, an installed snapshot, a server's first own snapshot
// and a new configuration are more than routine.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/events/reported_state.hpp"

namespace orrery::diagrams {

class ReportedLogs {
 public:
  /// The type of the routine fact that says what a record changed.
  static constexpr std::string_view progress_fact = "StateReported";

  /// REQUIRES: the arguments outlive this object.
  ReportedLogs(TraceFile& trace, ReportedStates& states);

  /// Throws nlohmann::json::exception if the record is malformed. O(size of the record), amortized.
  void add(const TraceRecord& origin, const nlohmann::ordered_json& record);
  void crash(std::size_t node) { servers_[node].has_restarted = servers_[node].is_recovering = true; }

 private:
  struct Server {
    nlohmann::ordered_json term{}, vote{};
    std::uint64_t base = 0;
    std::uint64_t first = 1;  // the index of the first of `entries`
    std::deque<TraceLogCell> entries{};
    std::uint64_t commit = 0;
    std::string voters{};
    bool has_compacted = false;
    bool has_restarted = false;  // since it last reported entries
    bool is_recovering = false;  // it has reported nothing since its crash

    [[nodiscard]] std::uint64_t end() const { return first + entries.size(); }
  };

  void add_role(const TraceRecord& origin, const nlohmann::ordered_json& record, std::vector<std::string>& changes);
  void add_log(const TraceRecord& origin, const nlohmann::ordered_json& record, std::vector<std::string>& changes);
  void add_snapshot(const TraceRecord& origin, std::uint64_t base);
  /// Returns what differs from the old entries.
  LogChanged replace_entries(const TraceRecord& origin, std::uint64_t from, const nlohmann::ordered_json& entries);
  void add_voters(const TraceRecord& origin, const nlohmann::ordered_json& record);
  /// `action` is the predicate of a sentence about the node.
  void add_fact(const TraceRecord& origin, std::string type, Significance significance, const std::string& action);
  [[nodiscard]] std::string server_name(const std::string& id) const;

  TraceFile& trace_;
  ReportedStates& states_;
  std::vector<Server> servers_;               // by node
  std::map<std::string, std::string> names_;  // by ID
};

}  // namespace orrery::diagrams
