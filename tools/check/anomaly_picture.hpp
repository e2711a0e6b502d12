// Draws an anomaly: its transactions with their operations, and between them the dependencies with their reasons.
#pragma once

#include <string>

#include "tools/check/transactions.hpp"
#include "tools/render/diagrams/output/theme.hpp"

namespace orrery::tools {

/// DOT text for `neato -n2`. Throws diagrams::RenderError if Graphviz is missing.
[[nodiscard]] std::string anomaly_picture(const ReadTransactions& read, const isolation::Anomaly& anomaly,
                                          const std::string& caption, diagrams::ThemeName theme);

}  // namespace orrery::tools
