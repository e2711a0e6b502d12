// Runs Graphviz and pdfunite, and writes their output to files.
#include "tools/render/diagrams/output/render.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/subprocess.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/render/diagrams/output/combine.hpp"
#include "tools/render/diagrams/output/embedded_graphviz.hpp"

namespace orrery::diagrams {
namespace {

namespace fs = std::filesystem;

// In points, at two pixels each. Many image viewers cannot show more than 16,384 pixels.
constexpr double kStackedBitmapHeightMax = 8192;

/// Adds Orrery's mark as a comment, so that the file can be replaced later.
std::string marked_diagram(std::string bytes) {
  using namespace std::string_view_literals;
  constexpr std::size_t png_header_size = 33;  // the signature and the IHDR chunk
  // The length, type, keyword, text and CRC-32 of a chunk.
  constexpr std::string_view png_comment = "\0\0\0\x19tEXtComment\0Written by Orrery\x8f\x51\x44\x17"sv;
  static_assert(png_comment.contains(tools::output_mark));
  const auto insert = [&](std::size_t at, std::string_view mark) {
    return std::move(bytes.insert(std::min(at, bytes.size()), mark));
  };
  if (bytes.starts_with("\x89PNG")) return insert(png_header_size, png_comment);
  // Anywhere earlier in a PDF, a comment would shift the offsets in the cross-reference table.
  if (bytes.starts_with("%PDF-")) return insert(bytes.rfind("startxref"), fmt::format("%{}\n", tools::output_mark));
  if (bytes.starts_with("<?xml")) return insert(bytes.find('\n'), fmt::format("<!-- {} -->", tools::output_mark));
  return insert(bytes.find('\n'), fmt::format(" // {}", tools::output_mark));
}

void write_text(const std::string& path, const std::string& text) {
  try {
    tools::write_output(path, tools::OutputKind::diagram, marked_diagram(text));
  } catch (const tools::BadInput& error) {
    throw RenderError(error.what());
  }
}

// Runs a program found on PATH. Throws RenderError, with `hint`, if it does not start.
tools::ToolResult run(const std::vector<std::string>& words, std::string_view hint, std::string_view input = {}) {
  tools::ToolResult result = tools::run_tool(words, {.input = input});
  if (result.start_error != 0)
    throw RenderError(
        fmt::format("cannot run `{}`: {} ({})", words[0], std::generic_category().message(result.start_error), hint));
  return result;
}

// Puts the description where readers of SVG look for it: first in the outermost element.
std::string described(std::string svg, const std::string& alt) {
  const std::size_t open = svg.find("<svg");
  const std::size_t close = open == std::string::npos ? open : svg.find('>', open);
  if (close == std::string::npos) return svg;
  svg.insert(close + 1, "\n<desc>" + tools::escape_xml_line(alt) + "</desc>");
  svg.insert(open + 4, " role=\"img\"");
  return svg;
}

/// Whether Graphviz reported an error. It does so on a line that begins with "Error:" (agerr in lib/cgraph/agerror.c),
/// and may still exit with 0. Warnings and messages from its libraries do not count: Fontconfig complains if it has no
/// cache directory, but the drawing is fine.
bool graphviz_reported_error(const std::string& said) {
  return said.starts_with("Error:") || said.contains("\nError:");
}

// The output of a Graphviz program. `path` names the diagram in errors.
std::string run_graphviz(const std::vector<std::string>& words, const std::string& dot, const std::string& path) {
  // The comment identifies the diagram for anyone who reads the input.
  tools::ToolResult result = run(words, "Graphviz draws the diagrams; on Debian: apt install graphviz",
                                 dot + "\n// " + tools::escape_xml_line(path) + "\n");
  std::string& said = result.errors;
  while (!said.empty() && said.back() == '\n') said.pop_back();
  constexpr std::string_view input = "<stdin>";
  for (std::size_t at = said.find(input); at != std::string::npos; at = said.find(input, at))
    said.replace(at, input.size(), "the diagram");
  if (!result.succeeded || result.output.empty() || graphviz_reported_error(said))
    throw RefusedDiagram(path,
                         fmt::format("{} failed: {}", words[0], said.empty() ? "it printed no error message" : said));
  return std::move(result.output);
}

std::string drawn_by_neato(const std::string& dot, const std::string& ending, const std::string& path) {
#ifdef __EMSCRIPTEN__
  return run_embedded_graphviz(ending.substr(1), dot, path);
#endif
  std::vector<std::string> words{"neato", "-n2", "-T" + ending.substr(1)};
  if (ending == ".png") words.emplace_back("-Gdpi=144");
  if (ending == ".pdf") words.emplace_back("-Gmargin=0");  // the default adds half an inch on each side
  return run_graphviz(words, dot, path);
}

// One PDF with the pages of these files. Graphviz cannot write more than one page.
std::string united_pdf(const std::vector<std::string>& paths) {
  std::vector<std::string> words{"pdfunite"};
  for (const std::string& path : paths) words.push_back(fs::absolute(path).string());  // never looks like an option
  words.emplace_back("/dev/stdout");
  tools::ToolResult result = run(words, "it joins PDF pages; on Debian: apt install poppler-utils");
  if (!result.succeeded) throw RenderError("pdfunite failed: " + result.errors.substr(0, result.errors.find('\n')));
  return std::move(result.output);
}

// The contents of the file with all figures. `pages` are the files that already hold one figure each.
std::string combined(const std::vector<Figure>& figures, const std::vector<std::string>& pages, const std::string& path,
                     bool animated) {
  const std::string ending = fs::path(path).extension().string();
#ifndef __EMSCRIPTEN__
  if (ending == ".pdf") return united_pdf(pages);
#endif
  if (ending == ".dot") return stacked_dot(figures);
  if (ending == ".png") return drawn_by_neato(stacked_dot(figures, kStackedBitmapHeightMax), ending, path);
  std::vector<WantedSvg> svgs;
  svgs.reserve(figures.size());
  for (const Figure& figure : figures) svgs.push_back({figure.dot, figure.alt, path});
  return animated ? animated_svg(drawn_together(svgs)) : stacked_svg(drawn_together(svgs));
}

}  // namespace

void check_ending(const std::string& path) {
  static constexpr std::array<std::string_view, 4> kEndings{".svg", ".png", ".pdf", ".dot"};
  const std::string ending = fs::path(path).extension().string();
  bool known = false;
  for (const std::string_view candidate : kEndings) known = known || candidate == ending;
  if (!known) throw RenderError(fmt::format("{}: expected a file name that ends in .svg, .png, .pdf or .dot", path));
}

std::string drawn(const Figure& figure, const std::string& path) {
  check_ending(path);
  const std::string ending = fs::path(path).extension().string();
  if (ending == ".dot") return figure.dot;
  std::string picture = drawn_by_neato(figure.dot, ending, path);
  return ending == ".svg" && !figure.alt.empty() ? described(std::move(picture), figure.alt) : picture;
}

std::string plain_layout(const std::string& graphs) {
#ifdef __EMSCRIPTEN__
  return run_embedded_graphviz("plain", graphs, "the layout of a graph");
#endif
  return run_graphviz({"dot", "-Tplain"}, graphs, "the layout of a graph");
}

std::vector<std::string> drawn_together(const std::vector<WantedSvg>& pictures) {
  if (pictures.empty()) return {};
  std::string dots;
  std::string paths;
  for (const WantedSvg& picture : pictures) {
    dots += picture.dot;
    paths += (paths.empty() ? "" : " ") + picture.path;
  }
  const std::string all = drawn_by_neato(dots, ".svg", paths);
  constexpr std::string_view end = "</svg>\n";
  constexpr std::string_view later_page = "<g id=\"page0,1_";  // as Graphviz calls all graphs but the first
  std::vector<std::string> svgs;
  std::size_t from = 0;
  for (const WantedSvg& picture : pictures) {
    const std::size_t to = all.find(end, from);
    if (to == std::string::npos) throw RefusedDiagram(picture.path, "neato failed: it produced no output");
    std::string& svg = svgs.emplace_back(all.substr(from, to + end.size() - from));
    from = to + end.size();
    if (const std::size_t at = svg.find(later_page); at != std::string::npos)
      svg.replace(at, later_page.size(), "<g id=\"");
    if (!picture.alt.empty()) svg = described(std::move(svg), picture.alt);
  }
  return svgs;
}

void render(const std::string& dot, const std::string& path) {
  Figure figure;
  figure.dot = dot;
  render(figure, path);
}
void render(const Figure& figure, const std::string& path) { write_text(path, drawn(figure, path)); }

std::vector<std::string> page_paths(const std::string& path, std::size_t pages) {
  if (pages == 1) return {path};
  const fs::path whole(path);
  std::vector<std::string> paths;
  for (std::size_t page = 1; page <= pages; ++page) {
    fs::path own = whole.parent_path() / whole.stem();
    own += fmt::format("-{}", page);
    own += whole.extension();
    paths.push_back(own.string());
  }
  return paths;
}

std::vector<std::string> render_all(const std::vector<Figure>& figures, const std::string& path,
                                    const CombineOptions& options) {
  check_ending(path);
  std::vector<std::string> paths = page_paths(path, figures.size());
  for (std::size_t i = 0; i < figures.size(); ++i) render(figures[i], paths[i]);
  if (figures.size() < 2) return paths;
  try {
    write_text(path, combined(figures, paths, path, options.animated || figures.front().is_frame));
    paths.push_back(path);
  } catch (const RenderError& error) {
    if (!options.warn) throw;
    options.warn(fmt::format("{} was not written: {}", path, error.what()));
  }
  return paths;
}

}  // namespace orrery::diagrams
