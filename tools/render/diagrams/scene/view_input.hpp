// What a view gets, and the marks and captions that most views make from it.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/scene/scene.hpp"
#include "tools/render/diagrams/scene/view.hpp"
#include "tools/render/events/key_events.hpp"

namespace orrery::diagrams {

struct ViewInput {
  /// REQUIRES: the arguments outlive this object. Throws std::invalid_argument if the options do not suit the run.
  ViewInput(const Recording& recording, const ViewOptions& asked);

  const Recording& run;
  const RunModel& model;
  const TraceHeader& header;
  const ViewOptions& options;
  TimeSpan window;
  std::vector<std::size_t> nodes;  ///< those that the options select
  EventGraph graph;
  std::vector<KeyEvent> key_events;  ///< the leading ones among those that the options select
  std::size_t key_events_omitted = 0;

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
