// Tests the parts of the site generator: compact diagrams, runs in bounded memory, and conversion of text to HTML.
#include <algorithm>
#include <cmath>
#include <string>
#include <variant>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/tiers.hpp"
#include "tools/base/input/files.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/report/diagrams/load_sieve.hpp"
#include "tools/report/diagrams/tracing.hpp"
#include "tools/teach/pages/light_svg.hpp"
#include "tools/teach/pages/told_text.hpp"

namespace orrery::tools::site_test {
namespace {

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

TEST_CASE("a compact diagram keeps exactly what is visible") {
  const std::string svg = R"svg(<?xml version="1.0"?>
<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "x.dtd">
<!-- Generated -->
<svg width="9pt"><desc>A box</desc>
<g id="graph0" class="graph" transform="scale(1)">
<title>g</title>
<!-- n1 -->
<g id="node1" class="node">
<title>n1</title>
<g id="a_node1"><a xlink:title="said to who points">
<polygon fill="none" stroke="black" stroke-width="0" points="1,1"/>
<polygon fill="#fff" points="2,2"/>
<text text-anchor="start" x="1" font-family="Helvetica,Arial,sans-serif">a &lt; b</text>
</a>
</g>
</g>
</g>
</svg>
)svg";
  CHECK(light_svg(svg) == R"svg(<?xml version="1.0"?>
<svg font-family="Helvetica,Arial,sans-serif" width="9pt"><desc>A box</desc>
<g id="graph0" class="graph" transform="scale(1)">
<a xlink:title="said to who points">
<polygon fill="#fff" points="2,2"/>
<text x="1">a &lt; b</text>
</a>
</g>
</svg>
)svg");
  CHECK_FALSE(has(light_svg(svg, HoverWords::no), "</a>"));
  CHECK(light_svg("<svg><circle/></svg>") == "<svg><circle/></svg>");
  CHECK(light_svg("no <tag").starts_with("no "));
  // An axis-aligned box gets a shorter encoding; other polygons are unchanged.
  CHECK(
      light_svg(
          R"(<polygon fill="#fff" stroke="transparent" stroke-width="0" points="9.5,4 5.5,4 5.5,6.25 9.5,6.25 9.5,4"/>)") ==
      R"(<path fill="#fff" d="M9.5,4h-4v2.25H9.5z"/>)");
  const std::string slanted = R"(<polygon fill="#fff" points="9,4 5,5 5,6 9,6 9,4"/>)";
  CHECK(light_svg(slanted) == slanted);
  // So does a curve that is a straight line; a real curve is unchanged.
  CHECK(light_svg(R"(<path fill="none" d="M58,93C231.67,93 405.33,93 579,93 580,95 581,97 582,99"/>)") ==
        R"(<path fill="none" d="M58,93H579L582,99"/>)");
  const std::string bent = R"(<path fill="none" d="M58,93C231.67,90 405.33,93 579,93"/>)";
  CHECK(light_svg(bent) == bent);
}

/// For each lane of the load view, the peak that its name gives and its mean shade.
std::vector<double> loads_in(const trace::TraceFile& trace) {
  const diagrams::Recording recording = diagrams::recording_of(trace);
  const diagrams::ViewOptions options;
  const diagrams::Scene scene = diagrams::find_view("load")->scenes(diagrams::ViewInput(recording, options)).at(0);
  const auto& panel = std::get<diagrams::LanePanel>(scene.parts.at(0).panel);
  std::vector<double> loads(panel.lanes.size());
  for (const diagrams::SpanMark& span : panel.spans)
    if (span.mark.style.tone == diagrams::Tone::heat)
      loads[span.lane] += static_cast<double>(span.mark.style.variant) *
                          static_cast<double>(span.to.time - span.from.time) / static_cast<double>(panel.window.to);
  for (const auto& lane : panel.lanes) loads.push_back(std::stod(lane.name.text.substr(lane.name.text.rfind(' '))));
  return loads;
}

TEST_CASE("a filtered run shows the same load in a fraction of the lines" * tier::slow()) {
  const std::string file = "scenarios/cluster/slow-not-dead.json";
  scenario::LoadOptions options;
  options.variant = "checks-only";
  const auto scenarios = scenario::load_scenarios(file, read_file(file).value_or(""), catalog(), {}, options);
  REQUIRE(scenarios.size() == 1);
  const trace::TraceFile trace = recorded_run(scenarios.front().plan, spec_of(scenarios.front().plan)).recording.trace;
  trace::TraceFile few{trace.header, {}, {}};
  LoadSieve sieve(few.header, few.records);
  for (const trace::TraceRecord& record : trace.records) sieve.add(record);
  CHECK(few.records.size() * 4 < trace.records.size());
  const std::vector<double> expected = loads_in(trace);
  const std::vector<double> found = loads_in(few);
  REQUIRE(expected.size() == 10);
  REQUIRE(found.size() == expected.size());
  for (std::size_t i = 0; i < expected.size(); ++i)
    CHECK_MESSAGE(std::abs(expected[i] - found[i]) <= 1 + expected[i] * 0.05, i, ": ", expected[i], " and ", found[i]);
}

RecordedRun recorded_within(const sim::Plan& plan, std::size_t memory, Omission::Messages messages) {
  return recorded_run(plan, spec_of(plan), {.omit = {.clocks = true, .messages = messages}, .memory = memory});
}

TEST_CASE("with less memory a run drops its clocks, then its end; a load diagram keeps what it needs") {
  const std::string file = "scenarios/raft/leader-crash.json";
  const sim::Plan plan = scenario::load_scenarios(file, read_file(file).value_or(""), catalog()).front().plan;
  const auto has_clocks = [](const RecordedRun& run) {
    return std::ranges::any_of(run.recording.trace.records, [](const auto& record) { return !record.clock.empty(); });
  };
  const RecordedRun all = recorded_within(plan, 100'000'000, Omission::Messages::all);
  const std::size_t records = all.recording.trace.records.size();
  CHECK(!all.omitted.clocks);
  CHECK(has_clocks(all));

  const std::size_t memory = records * sizeof(trace::TraceRecord);
  const RecordedRun most = recorded_within(plan, memory, Omission::Messages::all);
  CHECK(most.omitted.clocks);
  CHECK(most.omitted.messages == Omission::Messages::none);
  CHECK(most.recording.trace.records.size() == records);
  CHECK(!has_clocks(most));

  const RecordedRun half = recorded_run(plan, spec_of(plan), {.records = records / 2});
  CHECK(half.full_at == half.recording.model.end);
  CHECK(half.recording.model.end < all.recording.model.end);
  CHECK(half.recording.trace.records.size() == records / 2 + 1);
  CHECK(half.result.digest == all.result.digest);

  const RecordedRun load = recorded_within(plan, memory / 2, Omission::Messages::all_but_load);
  CHECK(load.omitted.messages == Omission::Messages::all_but_load);
  CHECK(load.recording.trace.records.size() < records);
  CHECK(load.recording.model.end == all.recording.model.end);
}

TEST_CASE("a run whose messages carry too much data is kept to its end, without them") {
  const std::string text = R"({"name": "Large", "duration": "2s", "system": {"kind": "raft", "nodes": 3},
      "faults": [{"at": "1500ms", "crash": "n1"}, {"at": "1s", "client": "c1", "op": "put k )" +
                           std::string(400'000, 'x') + R"("}]})";
  const sim::Plan plan = scenario::load_scenarios("large.json", text, catalog()).front().plan;
  const auto sends = [](const RecordedRun& run) {
    return std::ranges::count_if(run.recording.trace.records,
                                 [](const auto& record) { return std::holds_alternative<trace::Sent>(record.what); });
  };
  const RecordedRun all = recorded_within(plan, 100'000'000, Omission::Messages::all);
  CHECK(all.omitted.messages == Omission::Messages::none);
  CHECK(sends(all) > 0);

  const RecordedRun less = recorded_within(plan, 500'000, Omission::Messages::all);
  CHECK(less.omitted.messages == Omission::Messages::all);
  CHECK(sends(less) == 0);
  CHECK(less.omitted.clocks);
  CHECK(less.recording.model.end == all.recording.model.end);
  CHECK(has(diagrams::draw_view(*diagrams::find_view("timeline"), less.recording, {}).at(0).dot, "n1 crashes"));
}

TEST_CASE("the text beside a script becomes a list of who did what, under the script's own notes") {
  const std::string html = told_html(
      "Thesis 1: title\n\nThe rule.\n(-> sends.\nLegend goes on.)\n\nn1        at first          leader, log 1 |\n\n"
      "-- n1 speaks\nn1        heartbeat         -> n2: <beat>\n");
  CHECK(html ==
        "<p class=\"muted\">(\xE2\x86\x92 sends.\nLegend goes on.)\n</p>\n"
        "<ul class=\"turns\">\n<li><b>n1</b> <span>at first</span> <span>leader, log 1 |</span></li>\n</ul>\n"
        "<h3>n1 speaks</h3>\n"
        "<ul class=\"turns\">\n<li><b>n1</b> <span>heartbeat</span> <span>\xE2\x86\x92 n2: "
        "&lt;beat&gt;</span></li>\n</ul>\n");
  CHECK(told_html("Only words.\n") == "<pre>Only words.\n</pre>\n");
}

}  // namespace
}  // namespace orrery::tools::site_test
