// Histories that begin in the middle of their objects' lives. Such a history is linearizable if for each object some
// beginning makes it so; and only few can, since the first answer that shows the object shows what it held, but for the
// operations that may have come before. Those few are tried, each as operations that precede all others, so that every
// checker and every explanation works on them as on any history.
#pragma once

#include <string>
#include <string_view>

#include "sim/history/check.hpp"

namespace orrery::history {

/// The process whose operations stand for the beginning. They have no line.
inline constexpr std::string_view at_first = "(at first)";

/// Why no beginning can be looked for, in words; empty: it can. A queue is taken to have held only values that the
/// history does not enqueue, which says something only where values are enqueued once.
[[nodiscard]] std::string why_beginning_is_needed(const History& history, const Model& model);

/// Whether some beginning is found that makes one part of the history linearizable. REQUIRES: as below.
[[nodiscard]] bool has_beginning(History& history, const Model& model, const Part& part, const Limits& limits = {});

struct Begun {
  Checked checked;             ///< unknown also where an object has too many beginnings to try
  std::uint32_t supposed = 0;  ///< so many operations were put before the history's own
};

/// As check(), whatever the objects held at first. Puts before the history's operations a beginning that makes it
/// linearizable or, for the first object that has none, the one that explains most. REQUIRES: History::initial is nil,
/// and why_beginning_is_needed() knows no reason.
[[nodiscard]] Begun check_from_any_beginning(History& history, const Model& model, const Limits& limits = {});

}  // namespace orrery::history
