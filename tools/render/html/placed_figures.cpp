// A diagram inside a page is an SVG image in a data URI.
#include "tools/render/html/placed_figures.hpp"

#include <fmt/format.h>

#include "tools/render/diagrams/output/render.hpp"
#include "tools/render/html/html.hpp"

namespace orrery::tools {

PlaceFigures figures_within(const std::string& page) {
  return [page](const std::string& name, const std::vector<diagrams::Figure>& figures) {
    std::vector<std::string> addresses;
    addresses.reserve(figures.size());
    for (const diagrams::Figure& figure : figures)
      addresses.push_back(data_uri("image/svg+xml", diagrams::drawn(figure, fmt::format("{}.{}.svg", page, name))));
    return addresses;
  };
}

}  // namespace orrery::tools
