// The page is built from one run, so its diagrams and its text describe the same events.
#include "tools/report/why/why_page.hpp"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "algorithms/guest/library_words.hpp"
#include "algorithms/guest/system.hpp"
#include "algorithms/process/check_system.hpp"
#include "tools/base/console/encodings.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/html/html.hpp"
#include "tools/report/diagrams/tracing.hpp"
#include "tools/report/why/decision_figure.hpp"
#include "tools/report/why/decision_words.hpp"
#include "tools/report/why/request_words.hpp"

namespace orrery::tools {
namespace {

/// The system-specific views. The first that applies to the run is shown.
constexpr std::array<std::string_view, 4> tables{"failover", "membership", "lock", "log"};

/// Whether the view applies to the system. The lock view can also draw mere beliefs, but those alone are not locks.
bool table_applies_to(std::string_view table, const diagrams::TraceHeader& header) {
  return table != "lock" || std::ranges::any_of(header.intervals, &diagrams::TraceInterval::wants);
}

/// The pages of a view, or none if it does not apply to this run.
std::vector<diagrams::Figure> drawn(std::string_view view, const diagrams::Recording& recording) {
  try {
    return diagrams::draw_view(*diagrams::find_view(view), recording, {});
  } catch (const std::invalid_argument&) {
    return {};
  }
}

std::string figures_html(const std::string& name, const std::vector<diagrams::Figure>& figures,
                         const PlaceFigures& place) {
  std::string html;
  const std::vector<std::string> addresses = place(name, figures);
  for (std::size_t i = 0; i < figures.size(); ++i)
    html += addresses[i].empty() ? undrawn_figure(figures[i].alt)
                                 : fmt::format("<figure><img src=\"{}\" alt=\"{}\"></figure>\n",
                                               escape_xml(addresses[i]), alt_html(figures[i].alt));
  return html;
}

std::string last_output_html(const diagrams::Recording& recording) {
  std::string html;
  for (const NodeOutput& output : last_output(recording)) {
    html += fmt::format("<h3>{}</h3>\n<pre>", escape_xml(output.node));
    for (const std::string& line : output.lines) html += escape_xml(line) + "\n";
    html += "</pre>\n";
  }
  return html.empty() ? html : "<h2>Last lines of output</h2>\n" + html;
}

}  // namespace

std::string why_page(const scenario::Scenario& scenario, std::uint64_t seed, const sim::Decision& found,
                     const WhyWords& words, const PlaceFigures& place) {
  const sim::Plan plan = scenario::plan_of(scenario, seed);
  const diagrams::Recording recording =
      recorded_rerun(plan, spec_of(plan, seed), {found.digest, found.events}).recording;
  const sim::Decision decision = with_requests(found, recording);
  const std::string fell =
      decision.claim.empty() ? "The code under test crashes" : "Violated: " + claim_title(*plan.system, decision.claim);
  std::string body = fmt::format(
      "<header>\n<h1>{}</h1>\n<p>{} <span class=\"muted\">{}</span></p>\n<p><b>{}</b></p>\n</header>\n<main>\n",
      escape_xml(fell), escape_xml(decision.evidence), escape_xml(decision.claim),
      escape_xml(sentence_of(plan, decision)));
  const std::string library = guest::words_for_maintainers(plan.system->name, decision.moments.back().what);
  if (!library.empty()) body += fmt::format("<h2>The library</h2>\n<p>{}</p>\n", escape_xml(library));
  const std::vector<diagrams::Figure> way{decision_figure("Failure rate by event", rows_of(plan, decision))};
  if (!words.play.empty())
    body += fmt::format("<p><a href=\"{}\">Step through this run and change it interactively</a></p>\n",
                        escape_xml(words.play));
  body += "<h2>How often reruns fail</h2>\n";
  if (!has_decisive_event(decision)) body += "<p>The reruns do not single out an event.</p>\n";
  body += figures_html("way", way, place);
  if (const auto requests = drawn("requests", recording); !requests.empty())
    body += "<h2>Requests that led to the failure</h2>\n" + figures_html("requests", requests, place);
  else if (const auto past = drawn("sequence", recording); !past.empty())
    body += "<h2>Events that led to the failure</h2>\n" + figures_html("past", past, place);
  body += last_output_html(recording);
  for (const std::string_view table : tables) {
    const auto figures =
        table_applies_to(table, recording.trace.header) ? drawn(table, recording) : std::vector<diagrams::Figure>();
    if (figures.empty()) continue;
    body += fmt::format("<h2>The {} during the run</h2>\n", table) + figures_html(std::string(table), figures, place);
    break;
  }
  // A maintainer of the library may not have a build of Orrery that includes it.
  const std::string_view package = guest::package_of(plan.system->name);
  const std::string with =
      package.empty() ? "" : fmt::format(", using an orrery that was built with {} installed", package);
  if (!words.text.empty())
    body += fmt::format(
        "<h2>The scenario</h2>\n<p class=\"muted\">Found in {} and minimized. <a href=\"{}\" download=\"{}\">Save "
        "it</a>, then run it{}:</p>\n<pre>{} run {}</pre>\n<pre>{}</pre>\n",
        escape_xml(words.target), data_uri("application/json", words.text), escape_xml(words.name), with,
        program_name(), escape_xml(shell_word(words.name)), escape_xml(words.text));
  else
    body +=
        fmt::format("<h2>To reproduce</h2>\n<pre>{}</pre>\n", escape_xml(reproduction_command(spec_of(plan, seed))));
  body += fmt::format("</main>\n<footer><p class=\"muted\">{}</p></footer>\n", escape_xml(build_name()));
  return html_page(fell, body);
}

}  // namespace orrery::tools
