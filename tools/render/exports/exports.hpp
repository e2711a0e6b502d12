// The formats of other tools that a run, or the results of many, can be written in, in one table.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "tools/render/diagrams/draw.hpp"

namespace orrery::exports {

struct Export {
  std::string_view name;  ///< as `--as` takes it
  std::string_view help;  ///< one line
  /// Equal arguments give equal bytes. An option that means nothing to the format is passed over. Throws
  /// std::invalid_argument as a view does.
  std::string (*write)(const diagrams::Recording& recording, const diagrams::ViewOptions& options,
                       const diagrams::Presentation& presentation) = nullptr;
  /// The same of the results of many runs. Exactly one of the two is there.
  std::string (*write_results)(const diagrams::SweepResults& results, const diagrams::ViewOptions& options) = nullptr;
  /// The options of a picture that mean something to the format, each between blanks.
  std::string_view takes = "";
  /// What is to be said of a text that the other tool will have trouble with; empty: nothing. Null: never anything.
  std::string (*caution)(std::string_view text) = nullptr;
  bool whole = false;  ///< of the whole run, unless the command asks for a part: what a scenario draws says nothing
};

[[nodiscard]] std::span<const Export> exports();

}  // namespace orrery::exports
