// What unmodified binaries printed, read from the `Printed` facts of a run.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/events/records.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams::requests {

struct OutputLine {
  std::size_t node = 0;
  traffic::Instant at;
  std::string text;  ///< printable UTF-8
  Index record = none;
};

/// In the order of the run. Omits blank lines, and the JSON lines that report assertions and operations to Orrery.
[[nodiscard]] std::vector<OutputLine> output_of(const TraceFile& trace);

/// The last `count` lines that a node printed up to `until`.
[[nodiscard]] std::vector<OutputLine> last_lines(const std::vector<OutputLine>& output, std::size_t node,
                                                 TraceTime until, std::size_t count);

}  // namespace orrery::diagrams::requests
