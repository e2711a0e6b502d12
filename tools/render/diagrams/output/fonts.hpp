// Finds the characters of a diagram that no installed font has. Graphviz draws those as boxes and reports nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::diagrams {

/// The code points that the installed fonts cover, as Fontconfig's `fc-list` prints them: `20-7e a0 ...`. Empty if
/// that program cannot be run.
[[nodiscard]] std::string installed_charsets();

/// One warning for each Debian package that is needed to show the UTF-8 `text`, given the fonts' `charsets`. None if
/// `charsets` is empty, because then nothing is known.
[[nodiscard]] std::vector<std::string> missing_font_warnings(std::string_view text, std::string_view charsets);

}  // namespace orrery::diagrams
