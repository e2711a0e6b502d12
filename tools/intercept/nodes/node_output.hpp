// Turns what one start of a node's command prints into facts: patterns, history entries, assertions and exceptions.
#pragma once

#include <string>
#include <vector>

#include "algorithms/process/context.hpp"
#include "tools/intercept/checks/exception_watch.hpp"
#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/clients/printed_operations.hpp"
#include "tools/intercept/nodes/line_patterns.hpp"

namespace orrery::programs {

class NodeOutput {
 public:
  /// All arguments must outlive it.
  NodeOutput(const Config& config, const std::vector<LinePattern>& patterns, RunNotes& notes)
      : config_(config), patterns_(patterns), notes_(notes) {}

  /// A pattern for a role changes `face`.
  void add_line(Context& context, const std::string& line, Face& face);
  /// Returns whether the message says that the setup is complete.
  [[nodiscard]] bool add_sdk_message(Context& context, const std::string& text);

  /// When report_exception() is due; max if there is no exception. The delay shows whether the node dies of it, in
  /// which case its exit is the failure.
  [[nodiscard]] Monotonic exception_due() const { return exception_due_; }
  void report_exception(Context& context);
  /// The node has exited with this status. Returns the line that best says why. Throws tools::BadInput if the reason is
  /// a program that is not installed.
  [[nodiscard]] std::string explain_exit(Context& context, int status);

  /// Adds a warning to the report of the run.
  void warn(std::string warning) { notes_.warn(std::move(warning)); }

  [[nodiscard]] const OutputTail& tail() const { return tail_; }

 private:
  const Config& config_;
  const std::vector<LinePattern>& patterns_;
  RunNotes& notes_;
  OutputTail tail_;
  PrintedOperations operations_;
  ExceptionWatch exceptions_;
  Monotonic exception_due_ = Monotonic::max();
};

/// Throws tools::BadInput if a command has exited with `status` after a shell said that a program is not installed.
void refuse_missing_program(const std::string& node, int status, const OutputTail& output);

}  // namespace orrery::programs
