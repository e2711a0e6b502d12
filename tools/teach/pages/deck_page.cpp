// A slide deck is one file with embedded diagrams and no script. Scrolling snaps to slides, so the browser's own keys
// move between them. The CSS variable --u is one point of a slide-sized diagram.
#include <filesystem>
#include <optional>
#include <sstream>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/input/files.hpp"
#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/html/html.hpp"
#include "tools/teach/pages/site_pages.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view kDeckStyle = R"css(
:root { color-scheme: light; --ground: #ffffff; --ink: #1f2933; --muted: #52606d; --link: #005f96;
  --u: min(100vw / 544, 100vh / 306); scroll-snap-type: y mandatory; scrollbar-width: none; }
body { max-width: none; padding: 0; }
section { height: 100vh; display: grid; place-items: center; scroll-snap-align: start; scroll-snap-stop: always; }
.slide { position: relative; width: calc(544 * var(--u)); height: calc(306 * var(--u)); display: flex;
  flex-direction: column; overflow: hidden; font-size: calc(var(--words) * var(--u)); line-height: var(--leading); }
.words { padding: calc(var(--top) * var(--u)) calc(var(--margin) * var(--u)) 0; overflow-wrap: anywhere; }
.words > * { margin: 0 0 calc(3 * var(--u)); padding: 0; border: none; }
.words h3 { font-size: calc(var(--heading) * var(--u)); }
.words ol { list-style: none; display: flex; flex-wrap: wrap; column-gap: calc(var(--gap) * var(--u)); }
.words li b { color: var(--link); margin-right: 0.25em; }
.slide img { flex: 1; min-height: 0; width: 100%; object-fit: contain; object-position: top; }
.number { position: absolute; right: calc(4 * var(--u)); bottom: calc(3 * var(--u)); color: var(--muted);
  font-size: calc(8.5 * var(--u)); }
.alone { justify-content: center; font-size: calc(var(--size) * var(--u)); line-height: 1.3; }
.alone .words { padding: 0 calc(36 * var(--u)); }
.alone .words > * { margin: 0.6em 0; }
.alone .words h1, .alone .words h2 { font-size: 1.5em; line-height: 1.15; color: var(--link); }
.alone .words h3 { font-size: 1.15em; }
.alone .words ol { flex-direction: column; }
@page { size: 13.6in 7.65in; margin: 0; }
@media print { :root { --u: 0.025in; } section { height: 7.65in; break-inside: avoid; }
  section + section { break-before: page; } }
)css";

constexpr double kLargestAlone = 16;
constexpr double kLeastAlone = 9;

class DeckWriter {
 public:
  explicit DeckWriter(const std::filesystem::path& site) : site_(site) {}

  /// `level` is the heading level. `over` is the small text above the heading.
  void add_title(int level, const std::string& over, const std::string& title, const std::string& words) {
    add_alone(fmt::format("<p class=\"muted\">{1}</p><h{0}>{2}</h{0}><p>{3}</p>", level, escape_xml(over),
                          escape_xml(title), escape_xml(words)),
              {title + title, {over}, words});  // a title has twice the room of a heading
  }

  void add(const Lesson& lesson, const std::vector<Slide>& slides) {
    for (const Slide& slide : slides) {
      const std::filesystem::path folder = std::filesystem::path(lesson.page).parent_path();
      const std::optional<std::string> svg =
          slide.image.empty() ? std::nullopt : read_file(site_ / folder / slide.image);
      const std::string words = words_html(slide);
      if (!svg) {
        add_alone(words, slide);
        continue;
      }
      add_section("class=\"slide\"", fmt::format("{}<img src=\"{}\" alt=\"{}\">", words.empty() ? "" : framed(words),
                                                 data_uri("image/svg+xml", *svg), alt_html(slide.alt)));
    }
  }

  [[nodiscard]] std::string page(const std::string& title) const {
    const std::string sizes =
        fmt::format(":root {{ --heading: {}; --words: {}; --leading: {}; --margin: {}; --top: {}; --gap: {}; }}\n",
                    slide_heading_size, slide_words_size, slide_line, slide_margin, slide_top, slide_options_gap);
    return html_page(title, fmt::format("<main>\n{}</main>\n", html_), std::string(kDeckStyle) + sizes);
  }

 private:
  static std::string framed(const std::string& words) { return "<div class=\"words\">" + words + "</div>"; }

  static std::string words_html(const Slide& slide) {
    std::string html = slide.heading.empty() ? "" : fmt::format("<h3>{}</h3>", escape_xml(slide.heading));
    std::string options;
    for (std::size_t i = 0; i < slide.options.size(); ++i)
      options += fmt::format("<li><b>{}</b> {}</li>", letter_of_option(i), escape_xml(slide.options[i]));
    if (!options.empty()) html += "<ol>" + options + "</ol>";
    std::istringstream paragraphs(slide.words);
    for (std::string each; std::getline(paragraphs, each);) html += fmt::format("<p>{}</p>", escape_xml(each));
    return html;
  }

  /// Text without a diagram is made as large as fits. Its height grows with the square of the font size.
  void add_alone(const std::string& words, const Slide& measured) {
    const double room = diagrams::kSlideWidth * 9 / 16 * 0.7;
    const double height = height_of_words(measured) + slide_words_size * static_cast<double>(measured.options.size());
    double size = kLargestAlone;
    while (size > kLeastAlone && height * size * size > room * slide_words_size * slide_words_size) --size;
    add_section(fmt::format("class=\"slide alone\" style=\"--size: {}\"", size), framed(words));
  }

  void add_section(const std::string& attributes, const std::string& content) {
    html_ += fmt::format("<section id=\"slide-{0}\"><div {1}>{2}<span class=\"number\">{0}</span></div></section>\n",
                         ++count_, attributes, content);
  }

  const std::filesystem::path& site_;
  std::string html_;
  std::size_t count_ = 0;
};

}  // namespace

std::string deck_of_class(const Course& course, std::size_t number) {
  return fmt::format("course-{}-class-{}-slides.html", course.name, number + 1);
}

std::string deck_page(const SiteContent& site, const Course& course, std::size_t number,
                      const std::filesystem::path& folder) {
  const std::vector<std::vector<LessonStep>> classes = classes_of(steps_in(site, course));
  std::size_t count = 0;  // lessons, as the course's page numbers them
  for (std::size_t i = 0; i < number; ++i) count += classes[i].size();
  DeckWriter deck(folder);
  deck.add_title(1, fmt::format("Class {} of {}", number + 1, classes.size()), course.title, course.about);
  for (const LessonStep& step : classes[number]) {
    const Lesson& lesson = *step.lesson;
    const LessonVariant* asked = asked_in_class(step);
    // The title is shown before the questions, even in a lecturer's deck.
    const std::string& title =
        asked == nullptr || lesson.title_for_students.empty() ? lesson.name : lesson.title_for_students;
    deck.add_title(2, fmt::format("Lesson {}", ++count), title, step.step->say);
    if (asked != nullptr) deck.add(lesson, asked->slides.asked);
    if (asked != nullptr && site.readers == SiteReaders::students) continue;
    if (asked != nullptr) deck.add(lesson, asked->slides.told);
    for (const LessonVariant& variant : lesson.variants)
      if (&variant != asked) deck.add(lesson, variant.slides.told);
  }
  return deck.page(fmt::format("{}, class {}: slides", course.title, number + 1));
}

}  // namespace orrery::tools
