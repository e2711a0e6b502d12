// Ring records as the facts that give a whole ring (tools/docs/reference/trace-format.md). Each node has its own.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/render/events/reported_state.hpp"

namespace orrery::diagrams {

class ReportedRings {
 public:
  static constexpr std::string_view ring_fact = "RingReported";

  /// REQUIRES: `trace` outlives this object.
  ReportedRings(TraceFile& trace, std::set<std::string> cited_keys)
      : trace_(trace), rings_(trace.header.nodes.size()), sample_(std::move(cited_keys)) {}

  /// Throws nlohmann::json::exception if the record is malformed. The cost does not depend on the number of keys that
  /// earlier records listed.
  void add(const TraceRecord& origin, const nlohmann::ordered_json& record);
  void crash(std::size_t node) { rings_[node] = {}; }

 private:
  struct Ring {
    std::uint64_t epoch = 0;
    std::uint64_t bits = 32;
    std::map<std::string, double> weights{};
    std::map<std::uint64_t, std::string> points{};
    std::map<std::string, std::string> owners{};       // by key
    std::map<std::string, std::uint64_t> positions{};  // likewise
    std::map<std::string, std::uint64_t> loads{};      // of the owners that have keys
  };

  /// Returns how many keys had another owner.
  std::uint64_t assign_keys(Ring& ring, const nlohmann::ordered_json& owners);
  [[nodiscard]] nlohmann::ordered_json body_of(const Ring& ring) const;

  TraceFile& trace_;
  std::vector<Ring> rings_;       // by node
  std::set<std::string> sample_;  // the keys that facts list
};

}  // namespace orrery::diagrams
