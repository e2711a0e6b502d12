// How the author of a diagram wants a run presented: under which names, without what, and with the nodes in which
// order. The recording and the options are transformed before a view or an export sees them, so that none of those
// needs code for it.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/renaming.hpp"
#include "tools/render/diagrams/view.hpp"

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

/// A copy of the recording with the presentation applied. Hidden nodes are still in it, because views compute from
/// their facts, for example how long a failover took. Throws std::invalid_argument as rename_in() does.
[[nodiscard]] Recording presented(const Recording& recording, const Presentation& presentation);

/// The options for drawing that copy: they use display names, and select no hidden node. `story` is the original's.
/// Throws std::invalid_argument if no node is left.
[[nodiscard]] ViewOptions presented_options(ViewOptions options, const Story& story, const Presentation& presentation);

/// For exports, most of which cannot select nodes: a copy without the events of hidden nodes and the messages sent to
/// them.
[[nodiscard]] Recording without_hidden_nodes(const Recording& recording, const Presentation& presentation);

}  // namespace orrery::diagrams
