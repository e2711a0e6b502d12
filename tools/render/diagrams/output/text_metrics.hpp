// How wide a text will be, without asking a font: the advance widths of Helvetica, which Liberation Sans and Arial
// share. Estimated here so that where a label goes is the same on every machine, whatever fonts it has.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::diagrams {

// The width in points of one line of UTF-8 text set in Helvetica of `size` points. Chinese, Japanese and Korean
// characters are one em wide, combining marks take no space, and other non-ASCII characters are overestimated.
// O(length).
[[nodiscard]] double text_width(std::string_view text, double size, bool bold = false);

// The text itself if it is at most `width` points wide, else its longest beginning that fits, ended by an ellipsis.
[[nodiscard]] std::string fit_text(std::string_view text, double width, double size, bool bold = false);

// Breaks text into lines of at most `width` points: at spaces, at newlines, and between CJK characters where their
// punctuation allows it. A word that is wider than a line continues on the next, so only white space is dropped.
[[nodiscard]] std::vector<std::string> wrap_text(const std::string& text, double width, double size);

}  // namespace orrery::diagrams
