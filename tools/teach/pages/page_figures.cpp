// A thumbnail is the same drawing as its figure, cropped with Graphviz's viewport attribute.
#include "tools/teach/pages/page_figures.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/render/diagrams/output/render.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr double kThumbnailWidth = 320;  // points; a PNG has two pixels for each
constexpr std::size_t kMostOfLightDot = 100'000;
constexpr double kThumbnailShape = 0.6;  // height divided by width
constexpr double kHeadingHeight = 52;    // a figure's title and subtitle

/// Returns nullopt if the DOT text does not have the expected form.
std::optional<std::string> thumbnail_of(const diagrams::Figure& figure) {
  constexpr std::string_view begin = "viewport=\"";
  const std::size_t at = figure.dot.find(begin);
  const std::size_t end = at == std::string::npos ? at : figure.dot.find('"', at + begin.size());
  if (end == std::string::npos || figure.width <= 0 || figure.height <= 0) return std::nullopt;
  const double skipped = figure.height > 2 * kHeadingHeight ? kHeadingHeight : 0;
  const double height = std::min(figure.height - skipped, figure.width * kThumbnailShape);
  const double zoom = kThumbnailWidth / figure.width;
  return fmt::format("{}{}{:.2f},{:.2f},{:.4f},{:.2f},{:.2f}{}", figure.dot.substr(0, at), begin, kThumbnailWidth,
                     height * zoom, zoom, figure.width / 2, -skipped - height / 2, figure.dot.substr(end));
}

}  // namespace

fs::path PageFigures::figure_path(const std::string& name, std::string_view ending) const {
  fs::path path = folder_ / "figures" / fmt::format("{}-{}{}", stem_, name, ending);
  create_output_directory((site_ / path).parent_path());
  return path;
}

std::string PageFigures::draw(const std::string& dot, const std::string& alt, const fs::path& path, HoverWords words) {
  const std::string place = (site_ / path).string();
  const bool is_svg = path.extension() == ".svg";
  try {
    if (is_svg && when_ == Drawn::all_at_finish) {
      waiting_.push_back({dot, alt, place});
      hover_words_.push_back(words);
    } else {
      diagrams::Figure figure;
      figure.dot = dot;
      figure.alt = alt;
      const std::string picture = diagrams::drawn(figure, place);
      write_output(place, OutputKind::any, is_svg ? light_svg(picture, words) : picture);
    }
  } catch (const diagrams::RefusedDiagram& refused) {
    undrawn_.push_back(fmt::format("{}: {}", path.generic_string(), refused.reason()));
    return "";
  }
  files_.push_back(path.generic_string());
  return path.lexically_relative(folder_).generic_string();
}

bool PageFigures::finish() {
  try {
    const std::vector<std::string> svgs = diagrams::drawn_together(waiting_);
    for (std::size_t i = 0; i < svgs.size(); ++i)
      write_output(waiting_[i].path, OutputKind::any, light_svg(svgs[i], hover_words_[i]));
  } catch (const diagrams::RefusedDiagram&) {
    return false;
  }
  waiting_.clear();
  hover_words_.clear();
  return true;
}

std::vector<std::string> PageFigures::place(const std::string& name, const std::vector<diagrams::Figure>& figures,
                                            std::size_t most, HoverWords words) {
  std::vector<std::string> addresses;
  const std::vector<std::string> paths = diagrams::page_paths(figure_path(name, ".svg").string(), figures.size());
  addresses.reserve(figures.size());
  for (std::size_t i = 0; i < figures.size(); ++i)
    addresses.push_back(figures[i].dot.size() > most ? "" : draw(figures[i].dot, figures[i].alt, paths[i], words));
  return addresses;
}

std::string PageFigures::place_thumbnail(const diagrams::Figure& figure) {
  const std::optional<std::string> dot = thumbnail_of(figure);
  if (!dot) return "";
  return draw(*dot, "", figure_path("small", dot->size() > kMostOfLightDot ? ".png" : ".svg"), HoverWords::no);
}

std::string PageFigures::place_page(const std::string& name, const std::string& html) {
  std::string file = fmt::format("{}-{}.html", stem_, name);
  create_output_directory(site_ / folder_);
  write_output(site_ / folder_ / file, OutputKind::any, html);
  files_.push_back((folder_ / file).generic_string());
  return file;
}

std::size_t PageFigures::bytes_of(const std::string& address) const {
  std::error_code failed;
  const auto bytes = fs::file_size(site_ / folder_ / address, failed);
  return failed ? 0 : static_cast<std::size_t>(bytes);
}

}  // namespace orrery::tools
