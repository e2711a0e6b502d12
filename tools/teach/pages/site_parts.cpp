// Lessons are listed as cards instead of table rows, because cards also fit on a phone and on paper.
#include "tools/teach/pages/site_parts.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/console/text.hpp"
#include "tools/render/html/html.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view kSiteStyle = R"css(
.skip { position: absolute; left: -99rem; }
.skip:focus { position: static; }
nav.site, nav.course { display: flex; flex-wrap: wrap; gap: 0.2rem 1.4rem; }
nav.course { background: var(--soft); border: 1px solid var(--line); border-radius: 6px; padding: 0.5rem 0.8rem; }
nav.course { justify-content: space-between; }
nav.course span { flex: 1 0 100%; }
nav a { padding: 0.35rem 0; }
.cards { list-style: none; padding: 0; display: grid; gap: 1rem;
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr)); }
.cards li { border: 1px solid var(--line); border-radius: 6px; padding: 0 0.9rem 0.8rem; overflow: hidden; }
.cards img { display: block; width: calc(100% + 1.8rem); height: auto; margin: 0 -0.9rem 0.6rem; background: #ffffff;
  border-bottom: 1px solid var(--line); }
.cards h3 { margin: 0.6rem 0 0.2rem; }
.cards p { margin: 0.3rem 0; }
.task { border-left: 4px solid var(--link); padding: 0.1rem 0 0.1rem 0.8rem; }
details { margin: 0.8rem 0; }
details:not([open]) > :not(summary) { display: none; }
summary { cursor: pointer; padding: 0.35rem 0; color: var(--link); }
summary h2, summary h3 { display: inline; border: none; }
.turns { list-style: none; padding: 0; }
.turns li { display: grid; grid-template-columns: 3.5rem 2fr 3fr; gap: 0 0.8rem; padding: 0.25rem 0;
  border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
dt { font-weight: bold; margin-top: 0.8rem; overflow-wrap: anywhere; }
dd { margin: 0 0 0 1.2rem; }
@media (max-width: 600px) {
  body { padding: 0.8rem 0.8rem 3rem; }
  .turns li { grid-template-columns: 3.5rem 1fr; }
  .turns li span:last-child { grid-column: 2; color: var(--muted); }
  details figure { overflow-x: auto; }
  details figure img { max-width: none; }
}
@media print { .skip, details:not([open]) { display: none; } .cards li { break-inside: avoid; } }
)css";

/// Counts from 1. Students see a number, because a variant's name may reveal what happens.
std::ptrdiff_t number_of(const Lesson& lesson, const LessonVariant& variant) {
  return &variant - lesson.variants.data() + 1;
}

std::string links_to_sheets(const SiteContent& site, const Lesson& lesson, const std::string& folder) {
  std::string links;
  for (const LessonVariant& variant : lesson.variants) {
    if (variant.shown.student.empty()) continue;
    std::string of;
    if (!variant.name.empty())
      of = site.readers == SiteReaders::students ? fmt::format(" {}", number_of(lesson, variant)) : " " + variant.name;
    links += fmt::format("{}<a href=\"{}{}\">exercise{}</a>", links.empty() ? "" : ", ", folder,
                         escape_xml(variant.shown.student), escape_xml(of));
    if (site.readers == SiteReaders::lecturers)
      links +=
          fmt::format(" (<a href=\"{}{}\">answers{}</a>)", folder, escape_xml(variant.shown.answers), escape_xml(of));
  }
  return links;
}

}  // namespace

std::string way_up(const std::string& page) {
  std::string way;
  for (auto slashes = std::count(page.begin(), page.end(), '/'); slashes > 0; --slashes) way += "../";
  return way;
}

std::string site_page(const std::string& title, const std::string& way, const std::string& header,
                      const std::string& main) {
  return html_page(title,
                   fmt::format("<a class=\"skip\" href=\"#main\">Skip to content</a>\n<nav class=\"site\" "
                               "aria-label=\"Site\"><a href=\"{0}index.html\">All lessons</a> <a "
                               "href=\"{0}words.html\">Glossary</a></nav>\n<header>\n{1}</header>\n<main "
                               "id=\"main\">\n{2}</main>\n",
                               way, header, main),
                   kSiteStyle);
}

std::string name_shown(const SiteContent& site, const Lesson& lesson, const LessonVariant& variant) {
  if (site.readers == SiteReaders::students && questions_of(lesson) > 0)
    return fmt::format("Run {}", number_of(lesson, variant));
  return "Variant " + variant.name;
}

std::uint64_t questions_of(const Lesson& lesson) {
  std::uint64_t most = 0;
  for (const LessonVariant& variant : lesson.variants) most = std::max(most, variant.shown.questions);
  return most;
}

std::string lesson_card(const SiteContent& site, const LessonCard& card) {
  const Lesson& lesson = *card.lesson;
  const std::string own = std::filesystem::path(lesson.page).parent_path().generic_string();
  const std::string folder = escape_xml(own.empty() ? "" : own + "/");
  std::string html = "<li>";
  if (const std::string& small = lesson.variants.front().shown.thumbnail; !small.empty())
    html += fmt::format(
        "<img src=\"{}{}\" alt=\"Thumbnail of this lesson's diagram\" width=\"320\" height=\"192\" "
        "loading=\"lazy\">",
        folder, escape_xml(small));
  html += fmt::format("<h3>{}<a href=\"{}\">{}</a></h3>\n<p>{}</p>\n",
                      card.number == 0 ? "" : fmt::format("{}. ", card.number), escape_xml(card.address),
                      escape_xml(lesson.name), card.words);
  std::string foot = lesson.minutes == 0 ? "" : counted(lesson.minutes, "minute");
  if (const std::string sheets = links_to_sheets(site, lesson, folder); !sheets.empty())
    foot += fmt::format("{}{}: {}", foot.empty() ? "" : " · ", counted(questions_of(lesson), "question"), sheets);
  for (const LessonVariant& variant : lesson.variants)
    if (!variant.shown.as_expected)
      foot += fmt::format(" <span class=\"bad\">{} NOT as expected</span>", escape_xml(variant.name));
  return html + (foot.empty() ? "" : fmt::format("<p class=\"muted\">{}</p>", foot)) + "</li>\n";
}

}  // namespace orrery::tools
