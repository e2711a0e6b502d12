// Turns what one start of a node's command prints into facts: patterns, state records, history entries, assertions
// and crashes.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/context.hpp"
#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/checks/process_ends.hpp"
#include "tools/intercept/checks/record_reader.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/clients/printed_operations.hpp"
#include "tools/intercept/jobs/printed_test_report.hpp"
#include "tools/intercept/linux/scheduler/program.hpp"
#include "tools/intercept/nodes/line_patterns.hpp"
#include "tools/intercept/nodes/lock_clients.hpp"
#include "tools/intercept/nodes/printed_state.hpp"

namespace orrery::programs {

class NodeOutput {
 public:
  /// All arguments must outlive it.
  NodeOutput(const Config& config, NodeId node, const std::vector<LinePattern>& patterns, RunNotes& notes)
      : config_(config), patterns_(patterns), notes_(notes), ends_(config, node, notes) {}

  /// Takes the new output and the processes that have failed. Records and patterns change `face`.
  void read(Context& context, Program& program, Face& face);
  /// Whether the thread that prints this line stops until the simulator has seen it. May accept too many lines.
  [[nodiscard]] bool is_event(std::string_view line) const;
  /// Whether a program has sent the message that the setup is complete.
  [[nodiscard]] bool has_completed_setup() const { return has_completed_setup_; }
  /// Whether a program has printed only the start of a record.
  [[nodiscard]] bool is_inside_record(StandardStreams& streams) const;
  /// The tests that a job has run, according to its JUnit file in the host directory `home` or else its output. Empties
  /// that file for the next run.
  [[nodiscard]] std::optional<TestReport> take_test_report(NodeId node, const std::string& home) const;
  /// A probe starts again.
  void forget_last_run() {
    tail_ = {};
    tests_ = {};
  }

  [[nodiscard]] ProcessEnds& ends() { return ends_; }
  [[nodiscard]] const ProcessEnds& ends() const { return ends_; }
  /// Adds a warning to the report of the run.
  void warn(std::string warning) { notes_.warn(std::move(warning)); }

  [[nodiscard]] const PrintedState& state() const { return state_; }
  [[nodiscard]] const OutputTail& tail() const { return tail_; }

 private:
  struct Printer {
    const Program& program;
    int process = 0;
  };

  void add_line(Context& context, const WrittenLine& written, const Program& program, Face& face);
  void add_records(Context& context, const RecordReader::Records& records, const Printer& printer, Face& face);
  void add_state_record(Context& context, const PrintedRecord& printed, const Printer& printer, Face& face);
  void identify_lock_client(Context& context, StateRecord& record, const Printer& printer, Face& face);

  const Config& config_;
  const std::vector<LinePattern>& patterns_;
  RunNotes& notes_;
  OutputTail tail_;
  PrintedOperations operations_;
  PrintedState state_;
  LockClients lock_clients_;
  RecordReader reader_;
  ProcessEnds ends_;
  PrintedTestReport tests_;
  bool has_completed_setup_ = false;
};

/// Throws tools::BadInput if a command has exited with `status` after a shell said that a program is not installed.
void refuse_missing_program(const std::string& node, int status, const OutputTail& output);

}  // namespace orrery::programs
