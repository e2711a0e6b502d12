// Invalid options are rejected with a message that tells the user what to change.
#include "tools/render/diagrams/scene/asked.hpp"

#include <algorithm>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

namespace orrery::diagrams {
namespace {

// Whether the node is a service that the system always includes, named after its kind, and unused in this run.
bool is_unused_service(const RunModel& model, std::size_t node) {
  const auto meets = [&](const Flight& flight) { return flight.from == node || flight.to == node; };
  const auto is_about = [&](const auto& mark) { return mark.node == node; };
  const auto changes = [&](const FaceMark& mark) { return mark.node == node && mark.time > 0; };
  return model.nodes[node].name == model.nodes[node].kind && std::ranges::none_of(model.flights, meets) &&
         !model.reporters.contains(node) && std::ranges::none_of(model.statuses, is_about) &&
         std::ranges::none_of(model.faces, changes);
}

}  // namespace

std::vector<std::size_t> nodes_asked_for(const RunModel& model, const ViewOptions& options) {
  std::set<std::size_t> named;
  for (const std::string& name : options.nodes) {
    const auto node = node_called(model.nodes, name);
    if (!node) throw std::invalid_argument(fmt::format("expected the name of a node in the trace, found \"{}\"", name));
    named.insert(*node);
  }
  std::vector<std::size_t> out;
  for (std::size_t node = 0; node < model.nodes.size(); ++node)
    if (named.empty() ? !is_unused_service(model, node) : named.contains(node)) out.push_back(node);
  return out;
}

TimeSpan asked_window(const ViewOptions& options, TraceTime end) {
  const TraceTime from = options.from.value_or(0);
  if (options.to && from > *options.to)
    throw std::invalid_argument("the start of the time window must not be after its end");
  return {from, std::max(from, std::min(options.to.value_or(end), end))};
}

std::string window_text(TimeSpan window, const RunModel& model) {
  if (model.goes_on)
    return fmt::format("showing {}, including the consequences of the violation", time_range_text(window));
  if (model.is_excerpt) return fmt::format("showing {}", time_range_text(window));
  if (window.from <= 0 && window.to >= model.end) return fmt::format("the whole run of {}", time_text(model.end));
  return fmt::format("showing {} of {}", time_range_text(window), time_text(model.end));
}

}  // namespace orrery::diagrams
