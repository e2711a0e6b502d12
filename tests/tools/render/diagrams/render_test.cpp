// Files appear whole or not at all, and what Graphviz leaves out is an error even when it exits with 0.
#include "tools/render/diagrams/output/render.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <unistd.h>

#include "tests/support/needs.hpp"
#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/render/diagrams/output/canvas.hpp"
#include "tools/render/diagrams/output/combine.hpp"

namespace orrery::diagrams::render_test {
namespace {

namespace fs = std::filesystem;

// A folder with a blank and a quote in its name, gone at the end.
struct Folder {
  fs::path path = fs::temp_directory_path() / ("orrery render's test " + std::to_string(getpid()));
  Folder() { fs::create_directories(path); }
  ~Folder() { fs::remove_all(path); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  [[nodiscard]] std::string file(const std::string& name) const { return (path / name).string(); }
  [[nodiscard]] std::ptrdiff_t files() const {
    return std::distance(fs::directory_iterator(path), fs::directory_iterator());
  }
};

TEST_CASE("a .dot file is the text itself, with Orrery's mark") {
  const Folder folder;
  render("digraph g {}\n", folder.file("a.dot"));
  CHECK(tests::text_of(folder.file("a.dot")) == "digraph g {} // Written by Orrery\n");
  CHECK(folder.files() == 1);
}

TEST_CASE("an unknown ending and a folder that is not there are errors") {
  const Folder folder;
  CHECK_THROWS_AS(render("digraph g {}", folder.file("a.gif")), RenderError);
  CHECK_THROWS_AS(render("digraph g {}", folder.file("no such folder/a.dot")), RenderError);
  CHECK(folder.files() == 0);
}

TEST_CASE("a real figure is drawn without a complaint") {
  NEEDS(need::program("neato"));
  const Folder folder;
  const std::string dot = tests::dot_of("space-time", tests::trace("election.jsonl"));
  render(dot, folder.file("a.svg"));
  CHECK(tests::text_of(folder.file("a.svg")).find("</svg>") != std::string::npos);
  render(dot, folder.file("a.png"));
  CHECK(tests::text_of(folder.file("a.png")).substr(1, 3) == "PNG");
  render(dot, folder.file("a.pdf"));
  CHECK(tests::text_of(folder.file("a.pdf")).substr(0, 4) == "%PDF");
  CHECK(folder.files() == 3);
}

TEST_CASE("several figures are numbered files, and an SVG says what is to be seen") {
  NEEDS(need::program("neato"));
  const Folder folder;
  Figure figure = tests::pages("space-time", tests::trace("election.jsonl")).front();
  CHECK(figure.alt.find("n1: crashes") != std::string::npos);
  figure.alt = "a < b & c";
  const std::vector<std::string> paths = render_all({figure, figure}, folder.file("a.b.svg"));
  CHECK(paths == std::vector<std::string>{folder.file("a.b-1.svg"), folder.file("a.b-2.svg"), folder.file("a.b.svg")});
  CHECK(tests::text_of(paths[1]).find("<desc>a &lt; b &amp; c</desc>") != std::string::npos);
  CHECK(render_all({figure}, folder.file("one.dot")) == std::vector<std::string>{folder.file("one.dot")});
}

std::vector<Figure> numbered_pages(int count) {
  std::vector<Figure> figures;
  for (int page = 1; page <= count; ++page) {
    Canvas canvas;
    canvas.text({50, 50}, "page " + std::to_string(page), {.color = "#000000"});
    figures.push_back({canvas.dot("g", 300, 150, "#ffffff"), canvas, "#ffffff", 300, 150});
  }
  return figures;
}

TEST_CASE("a PDF has one page per figure, with the figure's size") {
  NEEDS(need::program("neato"));
  NEEDS(need::program("pdfunite"));
  const Folder folder;
  render_all(numbered_pages(3), folder.file("a.pdf"));
  CHECK(tests::occurrences(tests::text_of(folder.file("a.pdf")), "/MediaBox [0 0 300 150 ]") == 3);
  CHECK(folder.files() == 4);
}

TEST_CASE("an SVG stacks pages and animates steps") {
  NEEDS(need::program("neato"));
  const Folder folder;
  render_all(numbered_pages(3), folder.file("pages.svg"));
  const std::string pages = tests::text_of(folder.file("pages.svg"));
  CHECK(tests::has(pages, R"(viewBox="0 0 400.00 600.00")"));
  CHECK(tests::occurrences(pages, ">page ") == 3);
  CHECK(tests::occurrences(pages, "<?xml") == 1);
  CHECK_FALSE(tests::has(pages, "animation"));

  render_all(numbered_pages(3), folder.file("steps.svg"), {.animated = true});
  const std::string steps = tests::text_of(folder.file("steps.svg"));
  CHECK(tests::has(steps, R"(viewBox="0 0 400.00 200.00")"));
  CHECK(tests::has(steps, "prefers-reduced-motion"));
  CHECK(tests::occurrences(steps, R"(visibility="hidden")") == 2);
  CHECK(tests::has(steps, R"(visibility="visible" style="animation-delay: 6s")"));
}

TEST_CASE("a stack that would be too tall says how many figures it shows") {
  CHECK(tests::occurrences(stacked_dot(numbered_pages(5)), "\"page ") == 5);
  const std::string limited = stacked_dot(numbered_pages(5), 400);
  CHECK(tests::occurrences(limited, "\"page ") == 2);
  CHECK(tests::has(limited, "Showing 2 of 5 figures"));
}

TEST_CASE("the numbered files are kept if the combined file cannot be written") {
  const Folder folder;
  fs::create_directory(folder.file("a.dot"));
  std::string warning;
  const CombineOptions options{.warn = [&](const std::string& message) { warning = message; }};
  CHECK(render_all(numbered_pages(2), folder.file("a.dot"), options).size() == 2);
  CHECK(tests::has(warning, "a.dot was not written"));
}

TEST_CASE("what Graphviz says is an error, and leaves nothing behind") {
  NEEDS(need::program("neato"));
  const Folder folder;
  CHECK_THROWS_AS(render("digraph g { a [label=<<B></B>>]; }", folder.file("a.svg")), RenderError);
  CHECK(folder.files() == 0);
}

TEST_CASE("what Graphviz's libraries say while it draws is no error") {
  NEEDS(need::program("neato"));
  const Folder folder;
  setenv("FONTCONFIG_FILE", fs::absolute("tests/data/products/fonts-without-cache.conf").c_str(), 1);
  CHECK_NOTHROW(render(tests::dot_of("space-time", tests::trace("election.jsonl")), folder.file("a.svg")));
  unsetenv("FONTCONFIG_FILE");
  CHECK(tests::text_of(folder.file("a.svg")).find("</svg>") != std::string::npos);
}

TEST_CASE("a line of any length is drawn, and so is any text") {
  NEEDS(need::program("neato"));
  const Folder folder;
  std::vector<Point> points;
  points.reserve(2000);
  for (int i = 0; i < 2000; ++i) points.push_back({i / 10.0, i % 2 == 0 ? 0.0 : 50.0});
  Canvas canvas;
  canvas.text({10, 10}, "a \" in a bold label", {.color = "#000000", .bold = true});
  canvas.line(points, {.color = "#000000"}, std::string(20'000, '\\') + R"( C:\new \N "end")");
  render(canvas.dot("long", 200, 50, "#ffffff"), folder.file("long.svg"));
  const std::string svg = tests::text_of(folder.file("long.svg"));
  CHECK(svg.find(" 199.9,50\"") != std::string::npos);
  CHECK(svg.find(std::string(20'000, '\\') + R"( C:\new \N &quot;end&quot;")") != std::string::npos);
}

// The message of the RenderError that the action throws if only this directory is searched for programs.
std::string error_without_programs(const Folder& folder, const auto& action) {
  const char* path = std::getenv("PATH");
  const std::string before = path == nullptr ? "" : path;
  setenv("PATH", folder.path.c_str(), 1);
  std::string said;
  try {
    action();
  } catch (const RenderError& error) {
    said = error.what();
  }
  setenv("PATH", before.c_str(), 1);
  return said;
}

TEST_CASE("a missing neato is named, with the package that has it") {
  const Folder folder;
  const std::string said = error_without_programs(folder, [&] { render("digraph g {}", folder.file("a.svg")); });
  CHECK(said.find("cannot run `neato`") != std::string::npos);
  CHECK(said.find("apt install graphviz") != std::string::npos);
  CHECK(folder.files() == 0);
}

TEST_CASE("a graph cannot be laid out without dot, and the error names its package") {
  const std::string said =
      error_without_programs(Folder(), [] { (void)tests::pages("states", tests::trace("election.jsonl")); });
  CHECK(tests::has(said, "cannot run `dot`"));
  CHECK(tests::has(said, "apt install graphviz"));
}

TEST_CASE("pictures that are drawn together are what each would be alone") {
  std::vector<WantedSvg> wanted;
  std::vector<std::string> alone;
  for (const PageSize size : {PageSize::a4, PageSize::slide, PageSize::column}) {
    const Figure figure = tests::pages("timeline", tests::trace("lease.jsonl"), {.size = size}).front();
    wanted.push_back({figure.dot, figure.alt, "a.svg"});
    alone.push_back(drawn(figure, "a.svg"));
  }
  CHECK(drawn_together(wanted) == alone);
  wanted[1].dot = "digraph { -> }\n";
  CHECK_THROWS_AS((void)drawn_together(wanted), RefusedDiagram);
}

}  // namespace
}  // namespace orrery::diagrams::render_test
