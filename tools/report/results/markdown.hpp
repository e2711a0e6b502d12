// Escapes user-provided text for Markdown, so that it is never interpreted as markup.
#pragma once

#include <string>
#include <string_view>

namespace orrery::tools {

/// Escapes `text` as a single line, for a heading, a sentence or a table cell.
[[nodiscard]] std::string markdown_text(std::string_view text);

/// The same as an inline code span.
[[nodiscard]] std::string markdown_code(std::string_view text);

}  // namespace orrery::tools
