// Collects what the report of a run of programs says besides its outcome: last lines, warnings, obligations and
// suspicions.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/phases.hpp"
#include "algorithms/process/remarks.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/checks/suspicions.hpp"
#include "tools/intercept/jobs/test_report.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

class RunNotes {
 public:
  /// `config` must outlive it.
  explicit RunNotes(const Config& config) : config_(config) {}

  /// Lines are kept across restarts.
  void add_line(NodeId node, std::string_view line) { output_[node].add(line); }
  /// A node is the leader according to its output.
  void add_leader() { has_leader_ = true; }
  [[nodiscard]] bool has_leader() const { return has_leader_; }
  /// A program has printed a field of its state.
  void add_field(const std::string& name) { fields_.insert(name); }
  [[nodiscard]] const std::set<std::string>& printed_fields() const { return fields_; }
  /// A Raft server has reported the ID 0.
  void add_server_zero() { has_server_zero_ = true; }
  [[nodiscard]] bool has_server_zero() const { return has_server_zero_; }
  /// A packet has arrived.
  void add_packet(NodeId from, NodeId to, const Message& packet);
  /// A line has matched the pattern with this name.
  void add_match(const std::string& pattern) { ++matches_[pattern]; }
  /// See ObligationWriter::count().
  void count(std::string id, std::uint64_t met, const DoubtSpec& doubt, std::string reason,
             std::string_view cause = {}) {
    writer().count(std::move(id), met, doubt, std::move(reason)).cause = cause;
  }
  [[nodiscard]] sim::ObligationWriter writer() { return {obligations_, config_.stances}; }
  [[nodiscard]] bool is_promoted(const DoubtSpec& doubt) const {
    return stance_on(doubt, config_.stances) == Stance::promoted;
  }
  /// Returns is_promoted(). The caller may then report the violation at once; otherwise conclude() does.
  bool raise(const DoubtSpec& doubt, NodeId node, std::string reason);
  /// At the end of a run: the first promoted suspicion.
  [[nodiscard]] std::optional<Phases::Overdue> conclude();
  void warn(std::string warning) { warnings_.insert(std::move(warning)); }
  /// A warning that the report of a failure has too, because it may explain that.
  void add_clue(std::string clue) { warn(*clues_.insert(std::move(clue)).first); }
  /// Adds a line that may explain a failure to the node's last lines.
  void hint(NodeId node, const std::string& text) { hints_[node] = "orrery: " + text; }
  /// Names the node that violates a property, and the failure's signature. Only the first call counts.
  void blame(NodeId node, std::string signature);
  /// The tests that the run's report names if this node is blamed.
  void set_failed_tests(NodeId node, const std::vector<FailedTest>& tests);
  /// The fact for a crash that the node has yet to report; empty: it has none.
  void set_unreported_crash(NodeId node, Message crash) { unreported_crashes_[node] = std::move(crash); }
  [[nodiscard]] const std::map<NodeId, Message>& unreported_crashes() const { return unreported_crashes_; }

  /// `needs_traffic`: the run has faults, some of which test nothing without it.
  void remark(const WorldView& world, bool needs_traffic, Remarks& remarks);

 private:
  struct Raised {
    const DoubtSpec* doubt;
    NodeId node;
    std::string reason;
  };

  void review_traffic(const WorldView& world, bool is_needed);
  void review_patterns();

  const Config& config_;
  std::map<NodeId, OutputTail> output_;
  std::set<std::pair<NodeId, NodeId>> talked_;  // senders and receivers of data
  std::set<std::string> warnings_;
  std::set<std::string> fields_;
  std::vector<Raised> raised_;
  std::map<NodeId, Message> unreported_crashes_;
  std::map<NodeId, std::string> hints_;
  std::map<NodeId, std::vector<Remarks::FailedTest>> failed_tests_;
  std::map<std::string, std::uint64_t> matches_;
  std::set<std::string> clues_;
  std::vector<Obligation> obligations_;
  bool has_leader_ = false;
  bool has_server_zero_ = false;
  NodeId blamed_ = no_node;
  std::string signature_;
};

}  // namespace orrery::programs
