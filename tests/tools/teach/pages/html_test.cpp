// Tests the diagram descriptions for screen readers in tools/render/html/html.hpp.
#include "tools/render/html/html.hpp"

#include <string>

#include <doctest/doctest.h>

namespace pages_html_test {

using orrery::tools::alt_html;

TEST_CASE("a diagram's description is short enough for a screen reader") {
  CHECK(alt_html("n1 <down>, n2 up.") == "n1 &lt;down&gt;, n2 up.");

  std::string parts = "Timeline of 20 s";
  for (int i = 0; i < 1000; ++i) parts += ", b1: serving";
  const std::string shown = alt_html(parts);
  CHECK(shown.size() <= 1004);
  CHECK(shown.ends_with(", b1: serving ..."));

  std::string unbroken(999, 'x');
  for (int i = 0; i < 1000; ++i) unbroken += "é";
  CHECK(alt_html(unbroken) == std::string(999, 'x') + " ...");
}

}  // namespace pages_html_test
