// What the diagram of a failure adds to labels. A system labels its messages for the runs in which all goes well, but a
// bug is often in a field that the label omits, such as a serial number or a lease time, or in a missing disk sync.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/render/diagrams/sequence/evidence.hpp"

namespace orrery::diagrams::sequence {

struct Field {
  std::string path;  ///< unique within a message
  std::string name;  ///< in words
  std::string value;
};

/// The fields of a message or fact that are short enough to read, including nested ones.
[[nodiscard]] std::vector<Field> fields_of(const EventGraph& graph, Index event);

/// "400ms" or "10s". A measured duration has decimals.
[[nodiscard]] bool is_round_duration(const std::string& value);

/// Whether a field of the event is a duration that was set and not measured, such as that of a lease.
[[nodiscard]] bool has_time_limit(const EventGraph& graph, Index event);

/// The type of a message or fact; empty for other events.
[[nodiscard]] std::string type_name_of(const EventGraph& graph, Index event);

/// All events of a type show the same fields, so that the reader can compare them.
class Details {
 public:
  /// REQUIRES: the arguments outlive this object.
  Details(const EventGraph& graph, const Evidence& evidence);

  /// "serial 2, after fsync". Empty if there is no evidence.
  [[nodiscard]] const std::string& of(Index event);

 private:
  [[nodiscard]] std::vector<std::string> choose_paths(const std::string& type) const;
  [[nodiscard]] std::string sync_text(Index message) const;

  const EventGraph& graph_;
  const Evidence& evidence_;
  std::set<std::string> key_types_;  // of the evidence and its direct causes
  std::set<std::string>
      last_types_;  // of the round that led to the violation: only these show fields that it does not name
  std::map<std::string, std::vector<std::string>> paths_;  // by type
  std::map<Index, std::string> texts_;
};

}  // namespace orrery::diagrams::sequence
