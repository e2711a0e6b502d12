// gnuplot adds the samples up itself, so that whoever wants a histogram changes one word.
#include <cstddef>
#include <cstdint>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/statistics.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/exports/formats.hpp"

namespace orrery::exports {
namespace {

/// Times are in nanoseconds, all else in millionths: both a million times what is written.
std::string number(std::int64_t figure) { return fmt::format("{}", static_cast<double>(figure) / 1e6); }

/// A text of gnuplot's, on one line. Within double quotes it would run what stands between backquotes.
std::string quoted(const std::string& text) {
  std::string out = "'";
  for (const char c : text) {
    if (c == '\'') out += '\'';
    out += static_cast<unsigned char>(c) < 32 ? ' ' : c;
  }
  return out + '\'';
}

}  // namespace

std::string gnuplot(const diagrams::SweepResults& results, const diagrams::ViewOptions& options) {
  const diagrams::SweepStatistic& statistic = results.statistics.front();
  const std::vector<std::size_t> paths = diagrams::path_order(results, options.by);
  std::vector<std::string> names;
  for (std::size_t point = 0; point < results.points.size(); ++point)
    names.push_back(diagrams::point_name(results, point, paths));
  std::string data;
  std::vector<std::string> curves;
  std::vector<std::string> published;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const diagrams::SweepDistribution& each = statistic.distributions[i];
    if (each.samples.empty()) continue;
    data += fmt::format("$curve{} << EOD\n", i + 1);
    for (const std::int64_t sample : each.samples) data += number(sample) + '\n';
    data += "EOD\n";
    curves.push_back(fmt::format("$curve{0} using 1:(1) smooth cnormal linetype {0} title {1}", i + 1,
                                 quoted(names[i].empty() ? statistic.name : names[i])));
    if (each.published.empty()) continue;
    data += fmt::format("$published{} << EOD\n", i + 1);
    for (const auto& other : each.published) data += fmt::format("{} {}\n", number(other.figure), other.share);
    data += "EOD\n";
    published.push_back(fmt::format("$published{0} with points linetype {0} pointtype 6 title {1}", i + 1,
                                    quoted(published.empty() ? "published" : "")));
  }
  curves.insert(curves.end(), published.begin(), published.end());
  return fmt::format(
      "# gnuplot -p FILE shows it; for a file: gnuplot -e \"set terminal pdfcairo; set output 'FILE.pdf'\" FILE\n{}set "
      "termoption noenhanced\nset title {}\nset xlabel {}\nset ylabel \"fraction of samples\"\nset yrange [0:1]\nset "
      "key "
      "bottom right\nset grid\n{}plot {}\n",
      data, quoted(fmt::format("{}, {}", results.scenario, diagrams::counted(results.runs, "run"))),
      quoted(statistic.name + (statistic.is_time ? " (ms)" : "")),
      diagrams::SampleScale(statistic).is_logarithmic ? "set logscale x\n" : "", diagrams::joined(curves, ", \\\n  "));
}

}  // namespace orrery::exports
