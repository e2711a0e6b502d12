// All arguments are checked before any file is opened.
#include "tools/report/runs/run_files.hpp"

#include <ostream>
#include <utility>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/executor/outputs.hpp"
#include "tools/render/traffic/pcap.hpp"
#include "tools/report/results/program_log.hpp"
#include "tools/report/runs/history_output.hpp"

namespace orrery::tools {
namespace {

void check_run_files(const RunFiles::Paths& paths, const std::vector<scenario::Scenario>& scenarios) {
  if (!paths.trace.empty()) {
    static_cast<void>(the_one_run(scenarios, "--trace needs"));
    check_output(paths.trace, OutputKind::trace);
  }
  if (!paths.history.empty()) {
    if (const System& system = *the_one_run(scenarios, "--history needs").system; system.history.model.empty())
      throw BadInput(fmt::format("--history: the system {} declares no model for its operations", system.name));
    check_output(paths.history, OutputKind::history);
  }
  if (!paths.log.empty()) {
    if (const System& system = *the_one_run(scenarios, "--log needs").system; !sim::backend_of(system).runs_binaries)
      throw BadInput(fmt::format(
          "--log: the nodes of {} are not unmodified binaries and print nothing; use --trace to see their facts",
          system.name));
    check_output(paths.log, OutputKind::log);
  }
  if (!paths.pcap.empty()) {
    const scenario::Scenario& scenario = the_one_run(scenarios, "--pcap needs");
    if (!traffic::has_packets(header_of(scenario.plan, {})))
      throw BadInput(
          fmt::format("--pcap: the nodes of {} exchange no TCP or UDP packets; use --trace to see their messages",
                      scenario.system->name));
    check_output(paths.pcap, OutputKind::pcap);
  }
}

std::unique_ptr<Output> pcap_output(OutputFile& file) {
  file.write(traffic::PcapEncoder::file_header());
  auto encode = [&file, encoder = traffic::PcapEncoder()](const trace::TraceRecord& record) mutable {
    if (const auto packet = traffic::packet_sent_in(record)) file.write(encoder.records_of(*packet));
  };
  return std::make_unique<RecordOutput>(std::move(encode));
}

LineSink sink_into(OutputFile& file) {
  return [&file](std::string_view line) { file.write(line); };
}

}  // namespace

RunFiles::RunFiles(Paths paths, const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides,
                   Console& console)
    : paths_(std::move(paths)) {
  if (!paths_.diagram.empty()) diagram_ = run_diagram(paths_.diagram, scenarios, overrides, console);
  check_run_files(paths_, scenarios);
  if (!paths_.history.empty()) {
    outputs_.push_back(history_output([this](std::string_view line) { history_->write(line); }));
    history_.emplace(paths_.history, OutputKind::history);
  }
  if (!paths_.pcap.empty()) outputs_.push_back(pcap_output(pcap_.emplace(paths_.pcap, OutputKind::pcap)));
  if (!paths_.trace.empty())
    outputs_.push_back(
        std::make_unique<TraceOutput>(overrides, sink_into(trace_.emplace(paths_.trace, OutputKind::trace))));
  if (!paths_.log.empty())
    outputs_.push_back(std::make_unique<LineOutput<ProgramLog>>(
        [this](std::string_view line) { log_file().write(line); }, Delivery::line_by_line));
}

/// Opens the log on first use, so that a scenario that cannot start does not overwrite an earlier log.
OutputFile& RunFiles::log_file() {
  return log_ ? *log_ : log_.emplace(paths_.log, OutputKind::log, OutputOptions{.mode = WriteMode::live});
}

Outputs RunFiles::outputs_for(const scenario::Scenario& scenario) {
  Outputs outputs;
  for (const std::unique_ptr<Output>& each : outputs_) outputs.push_back(each.get());
  if (Output* const records = diagram_ ? diagram_->output_for(scenario) : nullptr) outputs.push_back(records);
  return outputs;
}

void RunFiles::add(const scenario::Scenario& scenario, const RunSpec& first, std::span<const SeededRun> runs) {
  if (diagram_) diagram_->add(scenario, first, runs);
}

void RunFiles::finish(bool all_ran, Console& console) {
  const auto commit = [&console](auto& file, const std::string& path) {
    file.commit();
    if (console.verbosity >= 0) console.err << "wrote " << path << '\n';
  };
  if (trace_) commit(*trace_, paths_.trace);
  if (pcap_) commit(*pcap_, paths_.pcap);
  if (history_) commit(*history_, paths_.history);
  if (!paths_.log.empty()) commit(log_file(), paths_.log);
  if (diagram_) diagram_->finish(all_ran, console);
}

}  // namespace orrery::tools
