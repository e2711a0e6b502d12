// What a view gets, and the marks and captions that most views make from it.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/scene/filter.hpp"
#include "tools/render/diagrams/scene/scene.hpp"
#include "tools/render/diagrams/scene/view.hpp"
#include "tools/render/events/explanations.hpp"

namespace orrery::diagrams {

/// The one place that decides what a diagram is about. Views only find shapes for it.
struct ViewInput {
  /// REQUIRES: the arguments outlive this object. Throws std::invalid_argument if the options do not suit the run.
  ViewInput(const Recording& recording, const ViewOptions& asked);

  const Recording& run;
  const RunModel& model;
  const TraceHeader& header;
  const ViewOptions& options;
  TimeSpan window;
  std::vector<std::size_t> nodes;  ///< those that the options select
  Filter filter;
  EventGraph graph;
  /// The entries of `show` with the faults and the violation, or else the leading key events. The events that `only`
  /// and `highlight` name are `shown` ones without a number.
  std::vector<KeyEvent> key_events;
  std::size_t key_events_omitted = 0;
  bool has_entries = false;  ///< of `show`
  Explanations explanations;

  /// Whether `nodes` and `only` allow the event.
  [[nodiscard]] bool allows(Index event) const;
  /// Whether the key event is a message that a violation of liveness cites, and that left its receiver as it was.
  [[nodiscard]] bool had_no_effect(const KeyEvent& key) const;
  /// A key event as a numbered sentence.
  [[nodiscard]] Mark entry_mark(const KeyEvent& key) const;
  [[nodiscard]] const std::string& name(std::size_t node) const { return model.nodes[node].name; }
  /// For the node's lane, or its place in another panel.
  [[nodiscard]] Mark name_mark(std::size_t node) const {
    return {.text = name(node), .node = static_cast<Index>(node)};
  }
  /// The records of which a diagram must have one to show this key event.
  [[nodiscard]] std::vector<Index> records_of(const KeyEvent& key) const;
};

/// "A paused client and a fencing token · fenced".
[[nodiscard]] std::string title_of(const TraceHeader& header);
/// Which run this is: "scenarios/basics/first-run.json#slow · seed 7 · mutants: ...".
[[nodiscard]] std::string run_caption(const TraceHeader& header);

/// A scene with the run's title and footer, and its violation if that lies in `window`.
[[nodiscard]] Scene scene_for(const ViewInput& input, TimeSpan window);
/// Lists those of these properties that passed in the footer.
void add_passed_properties(Scene& scene, const ViewInput& input, const std::vector<std::string>& names);

}  // namespace orrery::diagrams
