// Connects the writer of history files to the executor.
#include "tools/report/runs/history_output.hpp"

#include "tools/check/writer.hpp"

namespace orrery::tools {

std::unique_ptr<Output> history_output(const LineSink& sink) {
  return std::make_unique<LineOutput<HistoryWriter>>(sink, Delivery::buffered);
}

}  // namespace orrery::tools
