// Questions that are asked at the same simulated time share one section and one diagram.
#include "tools/teach/pages/sheet.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <stdexcept>
#include <system_error>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/console/encodings.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/html/html.hpp"
#include "tools/teach/pages/printed_page.hpp"
#include "tools/teach/pages/sheet_pictures.hpp"

namespace orrery::tools {
namespace {

using diagrams::Figure;
using diagrams::Recording;
using diagrams::TraceTime;

// In print, each point in time gets its own page, so that no diagram is next to the question that it answers. A class's
// exercises have the style `short`: their questions are next to one small diagram.
constexpr std::string_view kSheetStyle = R"css(
h1, .muted { overflow-wrap: anywhere; }
.moment { margin-top: 2.5rem; }
.options { list-style: none; padding-left: 0.5rem; font-size: 1.05rem; }
.options li { margin: 0.3rem 0 0.3rem 1.6em; }
.options .box { display: inline-block; width: 1em; height: 1em; border: 1.5px solid var(--ink); margin: 0 0.6em 0 -1.6em;
  vertical-align: -0.12em; text-align: center; line-height: 0.95em; font-weight: bold; }
.right { font-weight: bold; text-decoration: underline; }
.room { border: 1.5px dashed var(--muted); border-radius: 4px; min-height: 8rem; padding: 0.5rem 0.8rem;
  color: var(--muted); }
.who { display: flex; flex-wrap: wrap; gap: 0.5rem 2rem; margin: 1rem 0; }
.who span { flex: 1; min-width: 9rem; border-bottom: 1px solid var(--ink); }
figure img { width: 100%; max-width: 44rem; }
@page { size: A4; margin: 11mm; }
@media screen and (max-width: 600px) {
  figure { overflow-x: auto; }
  figure img { width: 40rem; max-width: none; }
}
.sheet + .sheet { border-top: 3px solid var(--line); margin-top: 3rem; }
.given { border-left: 4px solid var(--line); padding-left: 0.8rem; }
.paper, .handout, .when { display: none; }
@media print {
  .sheet + .sheet { border: none; margin: 0; break-before: page; }
  h1, h2 { margin: 0 0 0.3rem; break-after: avoid; }
  header p, .who { margin: 0.4rem 0; }
  .moment { break-before: page; margin: 0; }
  .moment:first-of-type { break-before: auto; margin-top: 0.6rem; }
  .question, .room { break-inside: avoid; }
  .room { min-height: 4.5rem; }
  .on-its-side { page: on-its-side; }
  .question p { margin: 0.4rem 0; }
  .question ul { margin: 0.3rem 0; }
  footer { display: none; }
  figure { margin: 0.5rem 0; }
  figure img { width: var(--printed); max-width: 100%; max-height: 268mm; object-fit: contain; object-position: left; }

  .handout { display: flex; align-items: baseline; gap: 8pt; font-size: 9pt; margin-bottom: 4pt; }
  .handout span { flex: 1; border-bottom: 0.5pt solid var(--ink); }
  .sheet.short { display: flow-root; break-before: auto; break-inside: avoid; margin: 0; padding: 3pt 0 4pt;
    border-top: 0.75pt solid var(--ink); font-size: 8.5pt; line-height: 1.2; }
  .short h1 { display: inline; font-size: 10.5pt; margin-right: 6pt; }
  .short header .muted { display: inline; }
  .short .who, .short .hint, .short h2, .short figure, .short .room span { display: none; }
  .short .paper { display: block; float: right; margin: 0 0 0 6pt; }
  .short .paper img { max-height: 226pt; object-position: right top; }
  .short .paper figcaption { font-size: 7.5pt; text-align: right; }
  .short .given { border: none; padding: 0; margin: 2pt 0; }
  .short .moment, .short .moment:first-of-type { break-before: auto; page: auto; margin: 0; }
  .short .question p { margin: 4pt 0 1pt; }
  .short .when { display: inline; font-weight: normal; }
  .short .options { font-size: inherit; padding: 0; margin: 0; }
  .short .options li { display: inline-block; margin: 0 8pt 0 0; padding-left: 1.4em; }
  .short .options .box { border-width: 0.75pt; margin: 0 0.4em 0 -1.4em; }
  .short .room { min-height: 0; overflow: hidden; padding: 4pt 0 0; border: none; border-radius: 0;
    border-bottom: 0.5pt dotted var(--muted); }
}
@page on-its-side { size: A4 landscape; margin: 11mm; }
)css";

constexpr std::string_view kNameAndDate = "<div class=\"who\">Name <span></span> Date <span></span></div>\n";

struct Question {
  const diagrams::Asked* asked = nullptr;
  std::size_t number = 0;

  [[nodiscard]] TraceTime judged() const { return std::max(*asked->asked, *asked->judged); }
  [[nodiscard]] bool is_about_now() const { return judged() == *asked->asked; }
};

// Questions that share a picture.
struct AskedAt {
  TraceTime time = 0;
  QuestionPicture picture;
  std::vector<Question> questions;

  [[nodiscard]] bool is_about_now() const {
    return std::any_of(questions.begin(), questions.end(), [](const Question& each) { return each.is_about_now(); });
  }
};

std::vector<const diagrams::Asked*> asked_in(const Recording& recording) {
  std::vector<const diagrams::Asked*> found;
  for (const diagrams::TraceRecord& record : recording.trace.records)
    if (const auto* asked = std::get_if<diagrams::Asked>(&record.what)) found.push_back(asked);
  return found;
}

bool is_told(const diagrams::Asked& asked) { return asked.asked && asked.judged; }

std::vector<AskedAt> moments_of(const std::vector<const diagrams::Asked*>& all, const SheetWords& words) {
  std::vector<AskedAt> moments;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!is_told(*all[i])) continue;
    const QuestionPicture picture =
        i < words.pictures.size() ? words.pictures[i] : QuestionPicture{{&diagrams::views().front(), {}}, false};
    auto moment = std::find_if(moments.begin(), moments.end(), [&](const AskedAt& other) {
      return other.time == *all[i]->asked && other.picture.drawing.view == picture.drawing.view;
    });
    if (moment == moments.end()) moment = moments.insert(moment, {*all[i]->asked, picture, {}});
    moment->questions.push_back({all[i]});
  }
  std::stable_sort(moments.begin(), moments.end(), [](const AskedAt& a, const AskedAt& b) { return a.time < b.time; });
  std::size_t number = 0;
  for (AskedAt& moment : moments)
    for (Question& question : moment.questions) question.number = ++number;
  return moments;
}

std::string options_html(const diagrams::Asked& asked, SheetKind kind) {
  std::string html = "<ul class=\"options\">\n";
  for (std::size_t i = 0; i < asked.options.size(); ++i) {
    const bool right =
        kind == SheetKind::answers && std::find(asked.right.begin(), asked.right.end(), i) != asked.right.end();
    html += fmt::format("<li{}><span class=\"box\" aria-hidden=\"true\">{}</span>{}{}</li>\n",
                        right ? " class=\"right\"" : "", right ? "\xC3\x97" : "", escape_xml(asked.options[i]),
                        right ? " (correct)" : "");
  }
  return html + "</ul>\n";
}

std::string_view instruction(ToFillIn what) {
  switch (what) {
    case ToFillIn::roles:
      return "The timelines are blank: fill in the role of each node.";
    case ToFillIn::stretches:
      return "The timelines are blank: fill in what you know about each node.";
    case ToFillIn::nothing:
      break;
  }
  return "";
}

class SheetWriter {
 public:
  SheetWriter(const Recording& recording, SheetKind kind, const PlaceFigures& place)
      : recording_(recording), kind_(kind), place_(place) {}

  [[nodiscard]] std::string section(const AskedAt& moment) {
    is_on_its_side_ = is_too_high_ = false;
    const bool is_asked = kind_ == SheetKind::student;
    const std::string picture = is_asked ? question_picture(moment) : known_picture(moment);
    const std::string asked = questions(moment);
    // The first page would otherwise have only the heading.
    const bool begins_with_questions = is_asked && is_too_high_ && moment.questions.front().number == 1;
    return fmt::format("<section class=\"moment{}\">\n{}{}{}</section>\n", is_on_its_side_ ? " on-its-side" : "",
                       heading(moment), begins_with_questions ? asked : picture,
                       begins_with_questions ? picture : asked);
  }

  /// The first moment as it is printed among the exercises of a class.
  [[nodiscard]] std::string small_picture(const AskedAt& moment) const {
    const Figure small = draw_question_small(recording_, moment.picture, moment.time, moment.is_about_now());
    const std::string address = place_("paper", {small}).front();
    if (address.empty()) return "";
    return fmt::format("<figure class=\"paper\"><img src=\"{}\" alt=\"{}\" style=\"--printed: {:.0f}pt\">{}</figure>\n",
                       escape_xml(address), alt_html(small.alt), small_printed_width(small),
                       moment.is_about_now() ? "<figcaption>Node roles and state are hidden.</figcaption>" : "");
  }

 private:
  [[nodiscard]] static std::string heading(const AskedAt& moment) {
    const Question& first = moment.questions.front();
    const Question& last = moment.questions.back();
    return fmt::format(
        "<h2>Question{}, at {}</h2>\n",
        first.number == last.number
            ? fmt::format(" {}", first.number)
            : fmt::format("s {} {} {}", first.number, moment.questions.size() == 2 ? "and" : "to", last.number),
        diagrams::time_text(moment.time));
  }

  [[nodiscard]] std::string questions(const AskedAt& moment) {
    std::string html;
    std::set<TraceTime> shown;
    for (const Question& question : moment.questions) {
      html += fmt::format("<div class=\"question\">\n<p><b>{}. <span class=\"when\">At {}: </span>{}</b></p>\n{}",
                          question.number, diagrams::time_text(moment.time), escape_xml(question.asked->question),
                          options_html(*question.asked, kind_));
      if (kind_ == SheetKind::student)
        html += question.is_about_now() ? "<div class=\"room\">Why?</div>\n"
                                        : "<div class=\"room\">Why? <span>Draw here what happens next.</span></div>\n";
      else if (!question.asked->explain.empty())
        html += fmt::format("<p>{}</p>\n", escape_xml(question.asked->explain));
      html += "</div>\n";
      if (kind_ == SheetKind::answers && shown.insert(question.judged()).second)
        html += answer_picture(moment, question);
    }
    return html;
  }

  // `room`: on paper, in points.
  [[nodiscard]] std::string figures(const std::string& name, const std::vector<Figure>& drawn,
                                    const std::string& caption, double room) {
    if (drawn.empty()) return "";
    const std::vector<std::string> addresses = place_(name, drawn);
    std::string html;
    for (std::size_t i = 0; i < drawn.size(); ++i) {
      if (addresses[i].empty()) {
        html += undrawn_figure(drawn[i].alt);
        continue;
      }
      const PrintedSize printed = printed_size(drawn[i], room);
      is_on_its_side_ = is_on_its_side_ || printed.on_its_side;
      is_too_high_ = is_too_high_ || printed.height > room;
      html += fmt::format("<figure><img src=\"{}\" alt=\"{}\" style=\"--printed: {:.0f}pt\">{}</figure>\n",
                          escape_xml(addresses[i]), alt_html(drawn[i].alt), printed.width,
                          caption.empty() || i + 1 < drawn.size() ? "" : "<figcaption>" + caption + "</figcaption>");
    }
    return html;
  }

  [[nodiscard]] std::string question_picture(const AskedAt& moment) {
    const QuestionFigures drawn =
        draw_question(recording_, moment.picture, moment.time, moment.is_about_now(), room_beside(moment));
    return figures(fmt::format("question-{}", moment.questions.front().number), drawn.figures,
                   std::string(instruction(drawn.to_fill_in)), room_beside(moment));
  }

  [[nodiscard]] static double room_beside(const AskedAt& moment) {
    std::vector<std::size_t> options;
    options.reserve(moment.questions.size());
    for (const Question& question : moment.questions) options.push_back(question.asked->options.size());
    return room_for_picture(options, moment.questions.front().number == 1);
  }

  [[nodiscard]] std::string known_picture(const AskedAt& moment) {
    return figures(fmt::format("known-{}", moment.questions.front().number),
                   draw_known(recording_, moment.picture, moment.time), "", room_of_page());
  }

  [[nodiscard]] std::string answer_picture(const AskedAt& moment, const Question& question) {
    return figures(
        fmt::format("answer-{}", question.number),
        draw_answer(recording_, moment.picture, moment.time, question.judged()),
        question.is_about_now() ? "" : fmt::format("Evaluated at {}.", diagrams::time_text(question.judged())),
        room_below_answer(question.asked->options.size(), question.number == 1));
  }

  const Recording& recording_;
  SheetKind kind_;
  const PlaceFigures& place_;
  // For the current section: whether its page is landscape, and whether its diagram leaves no room for questions.
  bool is_on_its_side_ = false, is_too_high_ = false;
};

// A number that matches a worksheet to its answer sheet without revealing an answer.
std::string number_of_sheet(const diagrams::TraceHeader& header) {
  DigestSink sink;
  for (const std::string& part : {file_on_sheet(header.file), header.variant, std::to_string(header.seed)})
    sink.write(part.data(), part.size());
  return fmt::format("{:03}", sink.digest().low % 1000);
}

std::string title_for_students(const SheetWords& words) { return words.title.empty() ? "Exercise" : words.title; }

std::string given_html(const SheetWords& words) {
  if (words.given.empty()) return "";
  return fmt::format("<p class=\"given\"><b>Given.</b> {}</p>\n", escape_xml(diagrams::joined(words.given, " ")));
}

// The scenario's name, variant and objective may reveal an answer.
std::string header_html(const diagrams::TraceHeader& header, SheetKind kind, const SheetWords& words,
                        std::size_t moments) {
  diagrams::TraceHeader shown = header;
  shown.file = file_on_sheet(header.file);
  const bool answers = kind == SheetKind::answers;
  const std::string number = "sheet " + number_of_sheet(header);
  std::string html =
      fmt::format("<header>\n<h1>{}</h1>\n<p class=\"muted\">{}</p>\n",
                  answers ? escape_xml(header.scenario) + ": answers" : escape_xml(title_for_students(words)),
                  answers ? fmt::format("{} \xC2\xB7 {}", number, escape_xml(diagrams::run_caption(shown))) : number);
  if (!answers) {
    html += kNameAndDate;
    if (moments > 1)
      html +=
          "<p class=\"hint\">Answer each question before you look at the next one, whose diagram shows what "
          "happened.</p>\n";
    return html + "</header>\n";
  }
  if (!words.objective.empty()) html += fmt::format("<p><b>Objective.</b> {}</p>\n", escape_xml(words.objective));
  if (!words.about.empty()) html += fmt::format("<p>{}</p>\n", escape_xml(words.about));
  return html + "</header>\n";
}

}  // namespace

std::size_t questions_of(const Recording& recording) {
  const std::vector<const diagrams::Asked*> all = asked_in(recording);
  return static_cast<std::size_t>(
      std::count_if(all.begin(), all.end(), [](const diagrams::Asked* one) { return is_told(*one); }));
}

std::string pages_together(const std::string& title, const std::vector<PlacedSheet>& sheets) {
  constexpr std::string_view begin = "<header>", end = "</main>\n", source = "<img src=\"";
  const bool of_students = !sheets.empty() && sheets.front().html.contains(kNameAndDate);
  std::string body;
  if (of_students) body = fmt::format("<div class=\"handout\"><b>{}</b> Name <span></span></div>\n", escape_xml(title));
  for (const PlacedSheet& sheet : sheets) {
    const std::size_t from = sheet.html.find(begin);
    const std::size_t to = sheet.html.rfind(end);
    if (from == std::string::npos || to == std::string::npos) continue;
    std::string own = sheet.html.substr(from, to + end.size() - from);
    for (std::size_t at = own.find(source); at != std::string::npos; at = own.find(source, at + source.size()))
      own.insert(at + source.size(), escape_xml(sheet.folder));
    body += fmt::format("<article class=\"sheet{}\">\n{}</article>\n", of_students ? " short" : "", own);
  }
  return html_page(title, body, kSheetStyle);
}

std::string sheet_page(const Recording& recording, SheetKind kind, const SheetWords& words, const PlaceFigures& place) {
  const std::vector<const diagrams::Asked*> all = asked_in(recording);
  if (all.empty()) throw std::invalid_argument("expected a scenario that asks questions (\"ask\"), found none");
  const bool answers = kind == SheetKind::answers;
  const diagrams::TraceHeader& header = recording.trace.header;
  const std::vector<AskedAt> moments = moments_of(all, words);
  std::string body = header_html(header, kind, words, moments.size()) + "<main>\n";
  SheetWriter writer(recording, kind, place);
  std::string sections;
  for (const AskedAt& moment : moments) sections += writer.section(moment);
  if (!answers && words.is_of_class && !moments.empty()) body += writer.small_picture(moments.front());
  body += given_html(words) + sections;
  if (const std::size_t untold = all.size() - questions_of(recording); untold > 0 && (answers || moments.empty()))
    body += fmt::format("<p class=\"muted\">Skipped {} that this run did not reach.</p>\n",
                        diagrams::counted(untold, "question"));
  body += "</main>\n";
  if (answers && !words.command.empty())
    body += fmt::format("<footer><p class=\"muted\">To regenerate these answers:</p><pre>{}</pre></footer>\n",
                        escape_xml(words.command));
  return html_page(answers ? header.scenario + ": answers" : title_for_students(words), body, kSheetStyle);
}

}  // namespace orrery::tools
