// The content of a requests diagram as a list of rows in time order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/diagrams/requests/focus.hpp"

namespace orrery::diagrams::requests {

struct Row {
  enum class Kind : std::uint8_t {
    request,
    reply,
    failure,  ///< an arrow for an error, a reset or a closed connection
    note,     ///< something that happened at the node `from`
    fault_start,
    fault_end,
    gap,  ///< time passes, or messages are omitted
    heading,
    violation
  };

  Kind kind = Kind::note;
  traffic::Instant at;
  std::string text{};
  std::optional<std::size_t> from{};  ///< a node
  std::optional<std::size_t> to{};    ///< set for an arrow
  std::string remark{};               ///< what went wrong with the message: `lost: partition`
  bool stops_short = false;           ///< the message does not arrive in this row
  bool is_muted = false;              ///< it is only there for comparison
  std::size_t message = 0;            ///< for an arrow, an index into Activity::messages
  std::size_t fault = 0;              ///< for a fault's rows, an index into Story::fault_spans
};

[[nodiscard]] std::vector<Row> rows_of(const Activity& activity, const Focus& focus, const ViewOptions& options);

}  // namespace orrery::diagrams::requests
