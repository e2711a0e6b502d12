// Slides use the same font as diagrams, so their text is measured in the same way.
#include "tools/teach/pages/slide.hpp"

#include <cmath>

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/diagrams/output/text_metrics.hpp"

namespace orrery::tools {
namespace {

constexpr double kSlideWordsWidth = diagrams::kSlideWidth - 2 * slide_margin;
constexpr double kBoldWider = 1.09;
constexpr double kBetweenSlideWords = 3;

double height_of_lines(std::size_t lines, double size) {
  return lines == 0 ? 0 : static_cast<double>(lines) * size * slide_line + kBetweenSlideWords;
}

/// Options follow each other on a line as long as they have room.
std::size_t lines_of_options(const std::vector<std::string>& options) {
  std::size_t lines = 0;
  double taken = kSlideWordsWidth;
  for (const std::string& option : options) {
    const double width = diagrams::text_width("W  " + option, slide_words_size);
    if (taken + width > kSlideWordsWidth) {
      lines += static_cast<std::size_t>(std::ceil(width / kSlideWordsWidth));
      taken = 0;
    }
    taken += width + slide_options_gap;
  }
  return lines;
}

trace::Json json_of_slides(const std::vector<Slide>& slides) {
  trace::Json list = trace::Json::array();
  for (const Slide& slide : slides)
    list.push_back({{"heading", slide.heading},
                    {"options", slide.options},
                    {"words", slide.words},
                    {"image", slide.image},
                    {"alt", slide.alt}});
  return list;
}

std::vector<Slide> slides_of_json(const trace::Json& list) {
  std::vector<Slide> slides;
  for (const trace::Json& json : list)
    slides.push_back({json.at("heading").get<std::string>(), json.at("options").get<std::vector<std::string>>(),
                      json.at("words").get<std::string>(), json.at("image").get<std::string>(),
                      json.at("alt").get<std::string>()});
  return slides;
}

}  // namespace

std::string letter_of_option(std::size_t option) {
  constexpr std::size_t letters = 26;
  return option < letters ? std::string(1, static_cast<char>('A' + option)) : std::to_string(option + 1);
}

double height_of_words(const Slide& slide) {
  const auto lines = [](const std::string& text, double size) {
    return diagrams::wrap_text(text, kSlideWordsWidth, size).size();
  };
  return slide_top + height_of_lines(lines(slide.heading, slide_heading_size * kBoldWider), slide_heading_size) +
         height_of_lines(lines_of_options(slide.options), slide_words_size) +
         height_of_lines(lines(slide.words, slide_words_size), slide_words_size);
}

std::string text_of(const RunSlides& slides) {
  return trace::line_of({{"asked", json_of_slides(slides.asked)}, {"told", json_of_slides(slides.told)}});
}

std::optional<RunSlides> run_slides(std::string_view text) {
  try {
    const trace::Json json = scenario::parse_json(text);
    return RunSlides{slides_of_json(json.at("asked")), slides_of_json(json.at("told"))};
  } catch (const trace::Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace orrery::tools
