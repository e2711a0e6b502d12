// A table of marks with row and column headings: replicated logs, locks and their holders, or a matrix of links.
#pragma once

#include <cstddef>
#include <vector>

#include "tools/render/diagrams/scene/mark.hpp"

namespace orrery::diagrams {

struct GridCell {
  std::size_t column = 0;
  Mark mark{};    ///< its style fills the cell, and a highlight frames it
  Mark second{};  ///< a second text, below the first or beside it; omitted if space is short, unless it is `required`
  bool is_pale = false;  ///< outlined and lightly tinted, as for a log entry that is not committed
};

struct GridRow {
  Mark name{};
  Mark state{};                   ///< a pill after the name, such as the node's role; none if its text is empty
  std::vector<GridCell> cells{};  ///< columns without a cell stay blank
};

/// Hiding a row's name or a column's heading hides all its cells. Rows and columns that do not fit continue on further
/// pages, with their headings.
struct GridPanel {
  Mark corner{};                ///< above the names of the rows: "index", "from \ to"
  std::vector<Mark> columns{};  ///< their headings, which may be empty
  std::vector<GridRow> rows{};
};

inline void visit_marks(GridPanel& panel, const MarkVisitor& visit) {
  visit(panel.corner);
  for (Mark& column : panel.columns) visit(column);
  for (GridRow& row : panel.rows) {
    visit(row.name);
    visit(row.state);
    for (GridCell& cell : row.cells) {
      visit(cell.mark);
      visit(cell.second);
    }
  }
}

}  // namespace orrery::diagrams
