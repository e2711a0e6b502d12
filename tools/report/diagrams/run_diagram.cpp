// The view that suits the scenarios decides which of the two kinds of diagram they get.
#include "tools/report/runs/run_diagram.hpp"

#include <algorithm>
#include <ostream>
#include <utility>

#include "tools/base/output/destination.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/report/diagrams/picture_runs.hpp"
#include "tools/report/diagrams/sweeping.hpp"

namespace orrery::tools {
namespace {

class DiagramOfRuns final : public RunDiagram {
 public:
  DiagramOfRuns(std::string path, const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides)
      : path_(std::move(path)), recorder_(scenarios, {}, overrides) {}

  [[nodiscard]] bool records_runs() const override { return true; }
  [[nodiscard]] Output* output_for(const scenario::Scenario& scenario) override {
    return recorder_.output_for(scenario);
  }
  void add(const scenario::Scenario& scenario, const RunSpec& first, std::span<const SeededRun> runs) override {
    recorder_.add(scenario, first, runs.front().result);
  }
  void finish(bool all_ran, Console& console) override {
    if (!all_ran) {
      console.err << path_ << ": not drawn, because not every run completed\n";
      return;
    }
    const PictureRuns runs = recorder_.finish(console);
    draw_to(path_, runs.drawing, runs.subjects, &console);
  }

 private:
  std::string path_;
  PictureRecorder recorder_;
};

class ChartOfResults final : public RunDiagram {
 public:
  ChartOfResults(std::string path, const std::vector<scenario::Scenario>& scenarios, Drawing drawing,
                 const Overrides& overrides, Console& console)
      : path_(std::move(path)),
        name_(label_of(scenarios.front().plan)),
        drawing_(std::move(drawing)),
        points_(one_chart(scenarios, drawing_, console), drawing_, overrides) {}

  [[nodiscard]] bool records_runs() const override { return false; }
  [[nodiscard]] Output* output_for(const scenario::Scenario&) override { return nullptr; }
  void add(const scenario::Scenario& scenario, const RunSpec&, std::span<const SeededRun> runs) override {
    if (!points_.takes(scenario.plan)) return;
    std::vector<const sim::RunResult*> results;
    results.reserve(runs.size());
    for (const SeededRun& run : runs) results.push_back(&run.result);
    points_.add(results);
  }
  void finish(bool all_ran, Console& console) override {
    if (all_ran)
      draw_results(path_, drawing_, points_.take(), name_, &console);
    else
      console.err << path_ << ": not drawn, because not every point of the sweep was run\n";
  }

 private:
  std::string path_;
  std::string name_;
  Drawing drawing_;
  SweepCollector points_;
};

}  // namespace

std::unique_ptr<RunDiagram> run_diagram(const std::string& path, const std::vector<scenario::Scenario>& scenarios,
                                        const Overrides& overrides, Console& console) {
  Drawing drawing = drawing_for_all(scenarios, {});
  const auto is_of_other_file = [&](const scenario::Scenario& each) { return each.file != scenarios.front().file; };
  if (!is_of_results(drawing) && std::ranges::any_of(scenarios, is_of_other_file))
    static_cast<void>(the_one_run(scenarios, "--diagram needs"));
  diagrams::check_ending(path);
  check_output(path, OutputKind::diagram);
  if (is_of_results(drawing))
    return std::make_unique<ChartOfResults>(path, scenarios, std::move(drawing), overrides, console);
  return std::make_unique<DiagramOfRuns>(path, scenarios, overrides);
}

}  // namespace orrery::tools
