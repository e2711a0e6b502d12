// Writes figures as files next to their page, and keeps them small enough for a browser to render quickly.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/teach/pages/light_svg.hpp"

namespace orrery::tools {

class PageFigures {
 public:
  /// When Graphviz runs. A rejected figure is detected in time only if Graphviz runs once per figure.
  enum class Drawn { each_at_once, all_at_finish };

  /// Writes under `site`, for a page in its subdirectory `folder`. `stem` is the prefix of all file names.
  PageFigures(std::filesystem::path site, std::filesystem::path folder, std::string stem,
              Drawn when = Drawn::each_at_once)
      : site_(std::move(site)), folder_(std::move(folder)), stem_(std::move(stem)), when_(when) {}

  /// Draws the figures as SVG and returns their URLs relative to the page. A URL is empty if Graphviz rejects the
  /// figure or its DOT text is longer than `most`. Throws BadInput if nothing can be drawn or written at all.
  std::vector<std::string> place(const std::string& name, const std::vector<diagrams::Figure>& figures,
                                 std::size_t most, HoverWords words = HoverWords::yes);
  /// Draws a thumbnail of the top of a figure, without its heading: an SVG, or a PNG if the SVG would be large. Returns
  /// an empty string if it cannot be drawn.
  std::string place_thumbnail(const diagrams::Figure& figure);
  /// Writes a separate page next to the lesson's page and returns its URL.
  std::string place_page(const std::string& name, const std::string& html);

  /// Draws the queued figures. If Graphviz rejects one, writes none and returns false. Throws as place() does.
  [[nodiscard]] bool finish();

  /// The size of what was drawn at an address, in bytes.
  [[nodiscard]] std::size_t bytes_of(const std::string& address) const;
  /// All files written, relative to the site root.
  [[nodiscard]] const std::vector<std::string>& files() const { return files_; }
  /// A line for each figure that Graphviz refused.
  [[nodiscard]] const std::vector<std::string>& undrawn() const { return undrawn_; }

 private:
  /// Returns the path for a figure and creates its directory.
  [[nodiscard]] std::filesystem::path figure_path(const std::string& name, std::string_view ending) const;
  std::string draw(const std::string& dot, const std::string& alt, const std::filesystem::path& path, HoverWords words);

  std::filesystem::path site_, folder_;
  std::string stem_;
  Drawn when_;
  std::vector<diagrams::WantedSvg> waiting_;
  std::vector<HoverWords> hover_words_;  // of each of them
  std::vector<std::string> files_, undrawn_;
};

}  // namespace orrery::tools
