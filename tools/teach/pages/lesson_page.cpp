// Writes a lesson's page. Images in collapsed sections are lazy, so browsers load them only once they are opened.
#include <algorithm>
#include <cstddef>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/encodings.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/html/html.hpp"
#include "tools/teach/pages/site_pages.hpp"
#include "tools/teach/pages/site_parts.hpp"
#include "tools/teach/pages/told_text.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t kMostOpen = 700'000;  // bytes of pictures that a page shows before a click

class LessonPage {
 public:
  LessonPage(const SiteContent& site, const Lesson& lesson) : site_(site), lesson_(lesson), way_(way_up(lesson.page)) {}

  std::string html() {
    std::string main;
    for (const LessonVariant& variant : lesson_.variants) main += section(variant);
    if (!lesson_.told.empty() && !hides_answers())
      main += fmt::format("<section id=\"told\">\n<h2>Event log</h2>\n{}</section>\n", told_html(lesson_.told));
    return site_page(lesson_.name, way_, header(), main + courses("onwards"));
  }

 private:
  [[nodiscard]] bool hides_answers() const {
    return site_.readers == SiteReaders::students && questions_of(lesson_) > 0;
  }

  [[nodiscard]] std::string header() const {
    std::string html = courses("") + fmt::format("<h1>{}</h1>\n", escape_xml(lesson_.name));
    std::vector<std::string> facts;
    if (!lesson_.objective.empty() && !hides_answers())
      facts.push_back(fmt::format("<b>{}</b>", escape_xml(lesson_.objective)));
    if (lesson_.minutes > 0) facts.push_back(counted(lesson_.minutes, "minute"));
    if (!lesson_.needs.empty()) facts.push_back("builds on " + needs());
    for (const Reference& reference : site_.book.references)
      if (sim::contains(reference.systems, lesson_.system))
        facts.push_back(
            fmt::format("<a href=\"{}{}\">{}</a>", way_, page_of_reference(reference), escape_xml(reference.title)));
    if (!facts.empty()) html += fmt::format("<p>{}</p>\n", fmt::join(facts, " · "));
    return hides_answers() ? html : html + fmt::format("<p>{}</p>\n", escape_xml(lesson_.about));
  }

  [[nodiscard]] std::string needs() const {
    std::vector<std::string> links;
    for (const std::string& need : lesson_.needs) {
      const Lesson* other = site_.lesson_called(need);
      links.push_back(other == nullptr ? escape_xml(need)
                                       : fmt::format("<a href=\"{}{}\">{}</a>", way_, escape_xml(other->page),
                                                     escape_xml(other->name)));
    }
    return fmt::format("{}", fmt::join(links, ", "));
  }

  /// Navigation links for each course that includes this lesson. `which` distinguishes two such blocks on one page.
  [[nodiscard]] std::string courses(const std::string& which) const {
    std::string html;
    for (const Course& course : site_.book.courses) {
      const std::vector<LessonStep> steps = steps_in(site_, course);
      const auto here =
          std::find_if(steps.begin(), steps.end(), [&](const LessonStep& step) { return step.lesson == &lesson_; });
      if (here == steps.end()) continue;
      html += fmt::format(
          "<nav class=\"course\" aria-label=\"Course {}{}\"><span><a href=\"{}{}\">{}</a>, step {} of {}</span>",
          escape_xml(course.title), which.empty() ? "" : ", " + which, way_, page_of_course(course),
          escape_xml(course.title), here - steps.begin() + 1, steps.size());
      if (here != steps.begin()) html += link(*(here - 1), "prev", "Previous");
      if (here + 1 != steps.end()) html += link(*(here + 1), "next", "Next");
      html += "</nav>\n";
    }
    return html;
  }

  [[nodiscard]] std::string link(const LessonStep& step, const char* relation, const char* word) const {
    return fmt::format(" <a rel=\"{}\" href=\"{}{}\">{}: {}</a>", relation, way_, escape_xml(address_of(step)), word,
                       escape_xml(step.lesson->name));
  }

  [[nodiscard]] std::string section(const LessonVariant& variant) {
    const ShownRun& shown = variant.shown;
    std::string html = fmt::format("<section id=\"{}\">\n", variant.anchor);
    if (!variant.name.empty() || lesson_.variants.size() > 1)
      html += fmt::format("<h2>{}</h2>\n", escape_xml(name_shown(site_, lesson_, variant)));
    html += task(shown);
    if (!shown.pictures.empty()) html += own_picture(shown.pictures.front());
    html += play(variant);
    if (!shown.verdict.empty()) html += verdict(variant);
    if (shown.pictures.size() > 1 || !shown.too_large.empty()) html += others(variant);
    return html + commands(variant) + "</section>\n";
  }

  [[nodiscard]] std::string task(const ShownRun& shown) const {
    if (shown.student.empty()) return "";
    const std::string questions = counted(shown.questions, "question");
    if (site_.readers == SiteReaders::lecturers)
      return fmt::format(
          "<p class=\"task\">{} for your class: <a href=\"{}\">sheet for students</a>, <a "
          "href=\"{}\">answers</a>. Both print on A4.</p>\n",
          questions, escape_xml(shown.student), escape_xml(shown.answers));
    return fmt::format("<p class=\"task\">{} <a href=\"{}\">Exercise: {}</a></p>\n",
                       site_.readers == SiteReaders::students
                           ? "The diagram ends at the first question. What happens next?"
                           : "Try to predict what will happen before you look at the diagram.",
                       escape_xml(shown.student), questions);
  }

  [[nodiscard]] std::string play(const LessonVariant& variant) const {
    if (variant.play.empty()) return "";
    return fmt::format(
        "<p><a href=\"{}{}\">Step through this run, inject faults, and ask why events happened</a></p>\n", way_,
        escape_xml(variant.play));
  }

  [[nodiscard]] std::string verdict(const LessonVariant& variant) const {
    const ShownRun& shown = variant.shown;
    std::string html =
        fmt::format("<p><span class=\"{}\">{}</span>", shown.as_expected ? "good" : "bad", escape_xml(shown.verdict));
    html += shown.as_expected ? ", as expected." : ": NOT as expected.";
    if (variant.points > 1)
      html += shown.unexpected == 0 ? fmt::format(" All {} points of the sweep ended as expected.", variant.points)
                                    : fmt::format(" Of the {} points of the sweep, {} did not end as expected.",
                                                  variant.points, shown.unexpected);
    if (!shown.remark.empty()) html += " " + escape_xml(shown.remark);
    return html + "</p>\n";
  }

  /// The diagram is shown expanded as long as the page stays small.
  [[nodiscard]] std::string own_picture(const ShownPicture& picture) {
    std::uint64_t bytes = 0;
    for (const ShownFigure& figure : picture.figures) bytes += figure.bytes;
    std::string html = figures(picture);
    if (open_ + bytes <= kMostOpen) {
      open_ += bytes;
      return html;
    }
    return fmt::format("<details><summary>Diagram ({:.1f} MB)</summary>\n{}</details>\n",
                       static_cast<double>(bytes) / 1e6, html);
  }

  [[nodiscard]] static std::string figures(const ShownPicture& picture) {
    std::string html;
    for (const ShownFigure& figure : picture.figures) {
      if (figure.image.path.empty()) {
        html += undrawn_figure(figure.alt);
        continue;
      }
      const std::string path = escape_xml(figure.image.path);
      const std::string narrow =
          figure.narrow.path.empty()
              ? ""
              : fmt::format("<source media=\"(max-width: 600px)\" srcset=\"{}\" width=\"{}\" height=\"{}\">",
                            escape_xml(figure.narrow.path), figure.narrow.width, figure.narrow.height);
      html += fmt::format(
          "<figure><a href=\"{0}\"><picture>{1}<img src=\"{0}\" alt=\"{2}\" width=\"{3}\" height=\"{4}\" "
          "loading=\"lazy\"></picture></a></figure>\n",
          path, narrow, alt_html(figure.alt), figure.image.width, figure.image.height);
    }
    return html;
  }

  [[nodiscard]] std::string others(const LessonVariant& variant) const {
    const ShownRun& shown = variant.shown;
    std::string html;
    std::vector<std::string> names;
    for (std::size_t i = 1; i < shown.pictures.size(); ++i) {
      const ShownPicture& picture = shown.pictures[i];
      const diagrams::View* view = diagrams::find_view(picture.view);
      names.push_back(picture.view);
      html += fmt::format("<h3>{}</h3>\n<p class=\"muted\">{}</p>\n{}", picture.view,
                          view == nullptr ? "" : escape_xml(view->help), figures(picture));
    }
    for (const std::string& view : shown.too_large)
      html += fmt::format(
          "<p>The view {} is too large for a page. To draw part of it:</p>\n<pre>{} draw {} "
          "--view {} --from 1s --to 2s -o {}.svg</pre>\n",
          view, program_name(), escape_xml(lesson_target(lesson_.file, variant.name)), view, view);
    return fmt::format("<details><summary>More diagrams of this run{}{}</summary>\n{}</details>\n",
                       names.empty() ? "" : ": ", fmt::join(names, ", "), html);
  }

  [[nodiscard]] std::string commands(const LessonVariant& variant) const {
    const std::string target = escape_xml(lesson_target(lesson_.file, variant.name));
    std::string lines = fmt::format("{} run {}", program_name(), target);
    const bool is_one_run = variant.points == 1;
    if (is_one_run) lines += fmt::format(" --seed {}", variant.seed);
    const std::string draw = fmt::format("\n{} draw {}{}", program_name(), target,
                                         is_one_run ? fmt::format(" --seed {}", variant.seed) : "");
    if (is_one_run || is_of_all_points(variant.shown)) {
      lines += draw + " -o diagram.svg";
      if (site_.readers == SiteReaders::lecturers) lines += draw + " --size slide -o slide.svg";
    }
    return fmt::format("<details><summary>Run it yourself</summary>\n<pre>{}</pre>\n</details>\n", lines);
  }

  [[nodiscard]] static bool is_of_all_points(const ShownRun& shown) {
    const diagrams::View* own = shown.pictures.empty() ? nullptr : diagrams::find_view(shown.pictures.front().view);
    return own != nullptr && own->plot != nullptr;
  }

  const SiteContent& site_;
  const Lesson& lesson_;
  std::string way_;
  std::uint64_t open_ = 0;  // bytes of pictures that are shown before a click
};

}  // namespace

std::string lesson_page(const SiteContent& site, const Lesson& lesson) { return LessonPage(site, lesson).html(); }

}  // namespace orrery::tools
