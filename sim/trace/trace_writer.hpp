// The trace of a run, written line by line as it happens: FORMAT.md beside this file. A trace is derived: the run is
// taken again with the writer watching, and is the same run.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/showing.hpp"
#include "sim/plan/plan.hpp"
#include "sim/run/exercise_questions.hpp"
#include "sim/trace/face_text.hpp"
#include "sim/trace/json_text.hpp"
#include "sim/trace/record.hpp"
#include "sim/trace/vector_clocks.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/whereabouts.hpp"

namespace orrery::trace {

/// What the header says of where the run came from, besides the plan.
struct TraceOrigin {
  std::string build;  ///< of the program
  std::uint64_t seed = 0;
  std::vector<std::string> overrides;  ///< `path=value`, as given on the command line
  Showing showing{};                   ///< of the plan's system
  /// What the code under test has written to stderr since this was asked last; nothing: nobody listens.
  std::function<std::string()> hear{};
};

/// What became of a claim.
struct JudgedClaim {
  ClaimInfo info;
  std::uint64_t checks = 0;  ///< how often it was judged
  std::string_view status;   ///< held, violated, not_judged, reached, not_reached; must live until it is written
};

/// The last lines of a run that ended with its process: what was written in its last event, and what ended it.
[[nodiscard]] std::vector<std::string> lines_of_death(const sim::Whereabouts& at, std::string_view output,
                                                      std::string_view how);

/// Writes to a sink, one whole line with its newline at a time. The sink must outlive the run; what it throws ends the
/// run.
class TraceWriter final : public sim::Observer {
 public:
  using Sink = std::function<void(std::string_view line)>;

  /// Writes the header. REQUIRES: `plan` outlives the writer.
  TraceWriter(const sim::Plan& plan, const TraceOrigin& origin, Sink sink);
  /// Writes what became of the scenario's questions, once the run is over. REQUIRES: before finish().
  void write_questions(std::uint64_t events, Duration simulated, std::span<const sim::QuestionReport> questions);
  /// Writes what became of the claims, once the run is over. REQUIRES: before finish().
  void write_claims(std::uint64_t events, Duration simulated, std::span<const JudgedClaim> claims);
  /// Writes the last line.
  void finish(std::uint64_t events, Duration simulated, const Digest& digest);

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
               sim::SendId copy_of) override;
  void on_lost(const sim::World& world, sim::SendId send, sim::Link link, const Message& message, sim::Loss why,
               bool at_receiver) override;
  void on_face(const sim::World& world, NodeId node) override;
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override;
  void on_status(const sim::World& world, NodeId node, sim::Status status, std::string_view why) override;
  void on_invoke(const sim::World& world, NodeId node, const Operation& operation) override;
  void on_finish(const sim::World& world, NodeId node, const Finish& finish) override;
  void on_violation(const sim::World& world, const sim::Violation& violation) override;
  void on_fault(const sim::World& world, const FaultNote& note) override;
  void on_note(const sim::World& world, std::string_view text) override;

 private:
  void write_invoke(const sim::World& world, NodeId node, OperationId id, std::string text);
  void write_told(const sim::World& world, NodeId node, const ToldOperation& told);
  void write_header(const TraceOrigin& origin);
  /// What was written during the event that began last.
  void write_output();
  /// What happened before anybody watched: a world boots its nodes while it is made.
  void catch_up(const sim::World& world, const sim::Event* current);
  void write_send(const sim::World& world, std::uint64_t send, sim::Link link, const Message& message,
                  std::uint64_t copy_of);
  /// Its type, label and body.
  void write_message(const Message& message);
  void write_face(const sim::World& world, NodeId node);
  /// What of a node's log is new since it was last written, if anything is.
  void write_log(const sim::World& world, NodeId node);
  /// Begins a record.
  void begin(std::string_view kind, const sim::World& world);
  /// Begins a record at a node that is a step of its vector clock.
  void tick(std::string_view kind, const sim::World& world, NodeId node);
  /// Keys are literals, whose size is known.
  template <std::size_t Size>
  void add_key(const char (&key)[Size]) {
    line_.append_key(key);
  }
  template <std::size_t Size>
  void add(const char (&key)[Size], std::uint64_t value) {
    line_.append_key(key);
    line_.append_number(value);
  }
  template <std::size_t Size>
  void add(const char (&key)[Size], std::string_view text) {
    line_.append_key(key);
    append_quoted(line_, text);
  }
  /// One of our own words: there is nothing to escape. Types are named by whoever wrote the system.
  template <std::size_t Size>
  void add_name(const char (&key)[Size], std::string_view name) {
    line_.append_key(key);
    line_.append_in_quotes(name);
  }
  /// Ends the record and hands it on.
  void write();

  const sim::Plan& plan_;
  Showing showing_;
  Sink sink_;
  std::function<std::string()> hear_;
  sim::Whereabouts heard_at_;  // the event during which whatever is heard was written
  JsonTextVisitor::NameOf name_of_;
  bool begun_ = false;
  TextBuffer line_;                                  // the record that is being written
  std::uint64_t event_ = 0;                          // of the last record
  Duration time_{};                                  // of the last record
  std::string moment_;                               // the text of both, kept for the next record of the same event
  VectorClocks clocks_;
  std::map<std::uint64_t, std::string> operations_;  // by operation in progress: its words
  std::map<std::pair<NodeId, std::string>, OperationId> told_;  // that are open, by who does them
  std::uint64_t told_count_ = 0;
  struct WrittenMessage {
    Message message;
    std::string text;
  };
  std::map<const Type*, WrittenMessage> messages_;  // the last of each type: half of all are sent to several
  std::vector<FaceText> faces_;                     // by node
  /// A node's log, as it was last written.
  struct WrittenLog {
    std::uint64_t first = 1;
    std::uint64_t settled = 0;
    std::vector<LogCell> cells;
    bool doubtful = false;  // the node fell since: every entry is compared, not just the last ones
  };
  std::vector<WrittenLog> logs_;  // by node
};

}  // namespace orrery::trace
