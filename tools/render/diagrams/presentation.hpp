// How the author of a diagram wants a run presented: under which names, without what, and with the nodes in which
// order. No view or export has code for it: a view's marks are edited afterward, and an export gets an edited trace.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/renaming.hpp"
#include "tools/render/diagrams/scene/view.hpp"

namespace orrery::diagrams {

/// `hide` and `order` use the names of the run, not display names. A word that matches nothing has no effect.
struct Presentation {
  DisplayNames rename{};
  /// Nodes, types of messages or facts, or the first words of their labels. A final `*` matches any ending.
  std::vector<std::string> hide{};
  std::vector<std::string> order{};  ///< these nodes come first, and the others keep their order

  [[nodiscard]] bool empty() const { return rename.empty() && hide.empty() && order.empty(); }
};

/// Whether this word of Presentation::hide matches anything in the trace.
[[nodiscard]] bool can_hide(const TraceFile& trace, const std::string& word);

[[nodiscard]] Recording with_node_order(const Recording& recording, const std::vector<std::string>& order);

/// Deselects hidden nodes and key events. The run still has them, because views compute from their facts, for example
/// how long a failover took. Throws std::invalid_argument if no node is left.
void omit_hidden(ViewInput& input, const Presentation& presentation);

/// Highlights, hides and renames the marks of a finished scene. Throws std::invalid_argument as names_for() does.
void present(Scene& scene, const ViewInput& input, const Presentation& presentation);

/// For exports: a renamed copy without hidden events and without those of hidden nodes. Throws as present() does.
[[nodiscard]] Recording presented(const Recording& recording, const Presentation& presentation);

/// The options for exporting that copy: they use display names, and select no hidden node. `model` is the original's.
/// Throws std::invalid_argument if no node is left.
[[nodiscard]] ViewOptions presented_options(ViewOptions options, const RunModel& model,
                                            const Presentation& presentation);

}  // namespace orrery::diagrams
