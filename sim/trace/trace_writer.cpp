// What is printed is in the text alone: no picture shows it, and a reader passes over it.
#include "sim/trace/trace_writer.hpp"

#include <algorithm>
#include <utility>

#include "sim/trace/json_value.hpp"
#include "sim/trace/trace_header.hpp"
#include "sim/world/world.hpp"

namespace orrery::trace {
namespace {

/// A line of the trace for each one that was printed.
std::vector<std::string> output_lines(const sim::CrashContext& at, std::string_view output) {
  std::vector<std::string> lines;
  while (!output.empty()) {
    const std::size_t end = std::min(output.find('\n'), output.size());
    Json line{{"k", "output"}, {"e", at.event}, {"t", at.now.count()}};
    if (at.node != no_node) line["n"] = at.node.value;
    line["text"] = output.substr(0, end);
    lines.push_back(line_of(line) + "\n");
    output.remove_prefix(std::min(end + 1, output.size()));
  }
  return lines;
}

}  // namespace

std::vector<std::string> lines_of_death(const sim::CrashContext& at, std::string_view output, std::string_view how) {
  std::vector<std::string> lines = output_lines(at, output);
  RecordLines text;
  for (const TraceRecord& record : records_of_death(at, how)) lines.emplace_back(text.line_of(record));
  return lines;
}

TraceWriter::TraceWriter(const sim::Plan& plan, const TraceOrigin& origin, LineSink write, Hear hear)
    : Recorder(plan, origin.showing, [this](const TraceRecord& record) { write_(lines_.line_of(record)); }),
      write_(std::move(write)),
      hear_(std::move(hear)) {
  write_(line_of(json_of(header_of(plan, origin))) + "\n");
}

void TraceWriter::write_output() {
  if (!hear_) return;
  for (const std::string& line : output_lines(heard_at_, hear_())) write_(line);
}

void TraceWriter::on_event(const sim::World& world, const sim::Event& event) {
  write_output();
  heard_at_.begin(world.events(), world.now(), event);
  Recorder::on_event(world, event);
}

void TraceWriter::finish(const sim::RunResult& result) {
  write_output();
  Recorder::finish(result);
}

}  // namespace orrery::trace
