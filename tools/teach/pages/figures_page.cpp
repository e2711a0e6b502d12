// Pictures and tables are made from the same runs: a page can't say one thing and show another.
#include "tools/teach/pages/figures_page.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/number_test.hpp"
#include "sim/run/expected_statistics.hpp"
#include "tools/base/console/encodings.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/progress.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/scene/statistics.hpp"
#include "tools/render/exports/formats.hpp"
#include "tools/render/html/html.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/sweeping.hpp"

namespace orrery::tools {
namespace {

using Scenarios = std::span<const scenario::Scenario>;
using Statistic = sim::Expectation::Statistic;

bool is_compared(const Statistic& statistic) {
  return statistic.published.has_value() && sim::parse_statistic(statistic.name).summary.has_value();
}

bool compares(const scenario::Scenario& scenario) {
  const std::vector<Statistic>& statistics = scenario.plan.expect.statistics;
  return std::any_of(statistics.begin(), statistics.end(), is_compared);
}

bool same_variant(const scenario::Scenario& a, const scenario::Scenario& b) {
  return a.file == b.file && a.plan.variant == b.plan.variant;
}

/// What is swept, in the words of the pictures.
std::string point_words(const scenario::Scenario& scenario) {
  std::vector<std::string> words;
  for (const auto& [path, value] : scenario.document.swept) words.push_back(diagrams::value_words(path, value));
  return fmt::format("{}", fmt::join(words, ", "));
}

std::string percent_text(std::int64_t part, std::int64_t whole) {
  return whole == 0 ? "" : fmt::format("{:+.1f} %", 100.0 * static_cast<double>(part) / static_cast<double>(whole));
}

std::string share_text(std::uint32_t billionths) { return fmt::format("{:g} %", billionths / 1e7); }

std::string allowed_text(const Statistic::Published& published) {
  std::vector<std::string> words;
  if (published.within) words.push_back(share_text(*published.within));
  if (published.ci) words.push_back(fmt::format("our {} confidence interval", share_text(*published.ci)));
  return words.empty() ? "a bound" : fmt::format("{}", fmt::join(words, ", "));
}

class Page {
 public:
  Page(const PlaceFigures& place, Progress& progress) : place_(place), progress_(progress) {}

  /// All points of one variant.
  void add(Scenarios points) {
    const sim::Plan& first = points.front().plan;
    if (first.file != file_) {
      file_ = first.file;
      body_ += fmt::format("<h2>{}</h2>\n<p>{}</p>\n", escape_xml(first.name), escape_xml(first.about));
    }
    if (!first.variant.empty()) body_ += fmt::format("<h3>{}</h3>\n", escape_xml(first.variant));
    const Drawing drawing = drawing_of(&points.front(), {});
    std::optional<SweepCollector> picture;
    if (is_of_results(drawing)) picture.emplace(std::vector(points.begin(), points.end()), drawing, Overrides{});
    std::string rows;
    for (const scenario::Scenario& point : points) {
      const std::vector<sim::RunResult> runs = runs_of(point, progress_);
      std::vector<const sim::RunResult*> pointers;
      for (const sim::RunResult& run : runs) pointers.push_back(&run);
      if (picture) picture->add(pointers);
      rows += rows_of(point, pointers);
    }
    if (picture) body_ += figure(drawing, picture->take());
    std::string heads;
    for (const std::string_view head :
         {"Where", "Metric", "Published", "Measured", "Difference", "Tolerance", "Source"})
      heads += fmt::format("<th scope=\"col\">{}</th>", head);
    body_ += fmt::format(
        "<table><thead><tr>{}</tr></thead><tbody>\n{}</tbody></table>\n<p class=\"muted\">{}{}: <code>{} run "
        "{}</code></p>\n",
        heads, rows, counted(first.runs, "trial"), points.size() > 1 ? " per row" : "", program_name(),
        escape_xml(shell_word(first.variant.empty() ? first.file : first.file + "#" + first.variant)));
  }

  [[nodiscard]] const std::string& body() const { return body_; }
  [[nodiscard]] std::size_t figures() const { return figures_; }
  [[nodiscard]] std::size_t missed() const { return missed_; }

 private:
  std::string rows_of(const scenario::Scenario& point, std::span<const sim::RunResult* const> runs) {
    std::string rows;
    for (const Statistic& statistic : point.plan.expect.statistics) {
      if (!is_compared(statistic)) continue;
      const sim::LimitCheck check =
          sim::check_limit(statistic, sim::pool_of(runs, sim::parse_statistic(statistic.name)));
      const bool is_met = check.state == sim::LimitState::met;
      ++figures_;
      missed_ += is_met ? 0U : 1U;
      std::string measured = "nothing";
      std::string off;
      if (const auto ours = sim::figure_over_runs(runs, sim::parse_statistic(statistic.name))) {
        measured = diagrams::figure_text({"", ours->unit == sim::Unit::time, false, {}}, ours->value);
        const auto theirs = sim::read_number_test(statistic.test, sim::scale_of(ours->unit));
        if (theirs && theirs->first == theirs->last) off = percent_text(ours->value - theirs->first, theirs->first);
      }
      rows += fmt::format(
          "<tr><td>{}</td><td>{}</td><td>{}</td><td title=\"{}\">{}</td><td class=\"{}\">{}</td><td>{}</td><td "
          "class=\"muted\">{}</td></tr>\n",
          escape_xml(point_words(point)), escape_xml(statistic.name), escape_xml(statistic.test),
          escape_xml(check.actual), escape_xml(measured), is_met ? "good" : "bad", off,
          allowed_text(*statistic.published), escape_xml(statistic.published->source));
    }
    return rows;
  }

  std::string figure(const Drawing& drawing, const diagrams::SweepResults& results) {
    std::vector<diagrams::Figure> figures;
    try {
      figures = diagrams::plot_view(*drawing.view, results, drawing.options);
    } catch (const std::invalid_argument& error) {
      throw BadInput(fmt::format("{}: {}", file_, error.what()));
    }
    const std::string name = fmt::format("figure-{}", ++pictures_);
    const std::vector<std::string> addresses = place_(name, figures);
    std::string out;
    for (std::size_t i = 0; i < addresses.size(); ++i)
      out += fmt::format("<figure><img src=\"{}\" alt=\"{}\"></figure>\n", escape_xml(addresses[i]),
                         alt_html(figures[i].alt));
    if (drawing.view->of_samples)
      out +=
          fmt::format("<p class=\"muted\"><a href=\"{}\" download=\"{}.gp\">gnuplot script with all samples</a></p>\n",
                      data_uri("text/plain", exports::gnuplot(results, drawing.options)), name);
    return out;
  }

  const PlaceFigures& place_;
  Progress& progress_;
  std::string file_;  // of the section
  std::string body_;
  std::size_t figures_ = 0, missed_ = 0, pictures_ = 0;
};

}  // namespace

FiguresPage figures_page(const std::vector<scenario::Scenario>& scenarios, const std::string& command,
                         const PlaceFigures& place, Console& console) {
  std::uint64_t runs = 0;
  for (const scenario::Scenario& each : scenarios) runs += each.plan.runs;
  Progress progress(console, runs);
  Page page(place, progress);
  for (auto begin = scenarios.begin(); begin != scenarios.end();) {
    const auto end =
        std::find_if(begin, scenarios.end(), [&](const auto& each) { return !same_variant(*begin, each); });
    if (std::any_of(begin, end, compares)) page.add({begin, end});
    begin = end;
  }
  progress.clear();
  if (page.figures() == 0)
    throw BadInput("none of these scenarios cites a published measurement: see \"published\" in \"expect\"");
  const std::string verdict = page.missed() == 0
                                  ? "<span class=\"good\">all within tolerance</span>"
                                  : fmt::format("<span class=\"bad\">{} out of tolerance</span>", page.missed());
  return {html_page("Published measurements, reproduced",
                    fmt::format("<header>\n<h1>Published measurements, reproduced</h1>\n<p>{} from papers and other "
                                "projects compared with the same algorithms in Orrery: {}.</p>\n<pre>{}</pre>\n<p "
                                "class=\"muted\">{}</p>\n</header>\n<main>\n{}</main>\n",
                                counted(page.figures(), "figure"), verdict, escape_xml(command),
                                escape_xml(build_name()), page.body())),
          page.figures(), page.missed()};
}

}  // namespace orrery::tools
