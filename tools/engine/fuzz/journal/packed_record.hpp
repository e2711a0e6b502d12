// The compact encoding of seed records in a journal: a passing seed takes two or three hundred bytes instead of
// thousands. Names are written once, on their own line before the first record that uses them. The rest is numbers,
// mostly small.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tools/engine/verdict/record.hpp"

namespace orrery::campaign {

/// Writes and reads the lines of one journal. Both directions build a name table as they go, so a journal must be read
/// completely before it is appended to.
class RecordPacker {
 public:
  /// The record's line, without a final newline, preceded by complete lines for any new names.
  [[nodiscard]] std::string lines_of(const SeedRecord& record);

  /// If the line defines names, adds them to the table and returns true. REQUIRES: it is not a header line.
  bool learn(const Json& line);
  /// Throws std::out_of_range or nlohmann::json::exception if the line is not a record.
  [[nodiscard]] SeedRecord read(const Json& line) const;

 private:
  using ClaimNames = std::vector<std::pair<std::string, ClaimKind>>;
  using FaultNames = std::vector<std::pair<std::string, bool>>;  // id, and whether the fault must fire

  std::vector<ClaimNames> claims_;  // indexed by the number that records use
  std::vector<FaultNames> faults_;
  std::vector<Json> obligations_;
  std::map<Json, std::uint64_t> obligation_numbers_;  // the inverse of obligations_
};

}  // namespace orrery::campaign
