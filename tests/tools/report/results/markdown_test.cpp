// A summary shows any scenario name literally, without interpreting it as Markdown or HTML.
#include "tools/report/results/markdown.hpp"

#include <string>

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::markdown_test {

TEST_CASE("Markdown and HTML syntax in text is escaped") {
  CHECK(markdown_text("Vec<T> | 5 * 3: does a_b_c survive `x`?") == R"(Vec\<T\> \| 5 \* 3: does a_b_c survive \`x\`?)");
  CHECK(markdown_text("_a_ [b](c) &lt; #1 ~d~ $e$ \\\n") == R"(\_a\_ \[b\](c) \&lt; \#1 \~d\~ \$e\$ \\ )");
}

TEST_CASE("code may hold backquotes") {
  CHECK(markdown_code("a<b>.json") == "`a<b>.json`");
  CHECK(markdown_code("a`b``c") == "``` a`b``c ```");
}

TEST_CASE("the summary of a campaign escapes user-supplied names") {
  const Folder folder;
  std::string scenario(echo_scenario);
  scenario.replace(scenario.find("Echo"), 4, R"(<script>|`x`\u001b[31m)");
  const std::string file = folder.write("a`b.json", scenario);
  const std::string summary = folder.at("s.md");
  const Ran ran = orrery({"fuzz", file, "--seeds", "2", "--jobs", "1", "--summary", summary});
  CHECK(ran.status == 4);  // it has no faults
  CHECK(ran.out.find('\x1b') == std::string::npos);
  const std::string text = read_file(summary).value();
  CHECK(text.find("\n## \\<script\\>\\|\\`x\\` \\[31m\n") != std::string::npos);
  CHECK(text.find("\n`` " + file + " ``: ") != std::string::npos);
}

}  // namespace orrery::tools::markdown_test
