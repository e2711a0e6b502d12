// What stands above every picture: the scenario as its title and what part of the run is drawn. A figure that leaves
// something out says so here. Which run it is stands at the foot of the page.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/records.hpp"
#include "tools/render/diagrams/theme.hpp"

namespace orrery::diagrams {

inline constexpr double kPageMargin = 20;  // left and right of the words around a picture

struct Heading {
  std::string title;
  std::vector<std::string> lines;
  std::string foot{};

  // From the top of the page to where the picture may begin.
  [[nodiscard]] double height() const;
};

// The scenario's name and variant; then the sentences, broken to the width of the page. For
// the foot: file, variant, seed, mutants, what was set, how many nodes there are, and `scale` (what the axes mean).
[[nodiscard]] Heading make_heading(const TraceHeader& header, const std::string& scale,
                                   const std::vector<std::string>& sentences, double page_width);

// Also has the canvas say what belongs at the foot.
void paint_heading(Canvas& canvas, const Heading& heading, const Theme& theme, double page_width);

// "A paused client and a fencing token · fenced".
[[nodiscard]] std::string title_of(const TraceHeader& header);

// Which run this is, in one line: "scenarios/basics/first-run.json#slow · seed 7 · mutants: ...".
[[nodiscard]] std::string run_caption(const TraceHeader& header);

// A claim that held, for the foot of the page, without its fine print: "✓ lock.x: At most one holder (judged 7 times)".
[[nodiscard]] std::string held_text(const ClaimJudged& judged);

// "1 message", "2 messages".
[[nodiscard]] std::string counted(std::size_t count, const std::string& what);

[[nodiscard]] std::string joined(const std::vector<std::string>& words, const std::string& separator = ", ");

// Whether the word stands in the text, and not as a part of another.
[[nodiscard]] bool has_word(const std::string& text, const std::string& word);
// Where it first does, or npos.
[[nodiscard]] std::size_t find_word(const std::string& text, const std::string& word);

// Between the parts of a caption.
inline const std::string kSeparator = " \xC2\xB7 ";

}  // namespace orrery::diagrams
