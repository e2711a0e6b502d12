// The recorder is the one observer that turns a run into records (record.hpp). A trace is their text form; diagrams,
// exports and lessons use them directly. To get records, a run is repeated with the recorder attached, which does not
// change it.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/showing.hpp"
#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/trace/cause_finder.hpp"
#include "sim/trace/disk_records.hpp"
#include "sim/trace/face_text.hpp"
#include "sim/trace/json_text.hpp"
#include "sim/trace/record.hpp"
#include "sim/trace/vector_clocks.hpp"
#include "sim/world/crash_context.hpp"
#include "sim/world/observer.hpp"

namespace orrery::trace {

/// How much of an event is recorded. Each level includes the previous ones.
enum class Detail : std::uint8_t {
  turns,   ///< observable state, statuses, faults, notes and violations; for unmodified binaries also facts
  causes,  ///< messages without their bodies, timers, syncs, operations and facts
  all      ///< bodies and vector clocks
};

/// How much of a run is recorded. Violations and the final records are always included.
struct Reach {
  TraceTime time = std::numeric_limits<TraceTime>::max();
  std::uint64_t events = std::numeric_limits<std::uint64_t>::max();  ///< plus the others at the same time as the last
  Detail detail = Detail::all;
};

/// The final records of a run whose process died; `how` is the cause.
[[nodiscard]] std::vector<TraceRecord> records_of_death(const sim::CrashContext& at, std::string_view how);

class Recorder : public sim::Observer {
 public:
  /// Receives each record in order; the record is valid until it returns. An exception from it ends the run.
  using Sink = std::function<void(const TraceRecord& record)>;

  /// REQUIRES: `plan` outlives the recorder.
  Recorder(const sim::Plan& plan, Showing showing, Sink sink, Reach reach = {});
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;

  /// Records the results of the scenario's questions and properties, and the end of the run.
  virtual void finish(const sim::RunResult& result);
  /// The last time up to which everything was recorded, if the event limit was hit; otherwise nullopt.
  [[nodiscard]] std::optional<TraceTime> full_at() const { return full_at_; }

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
  void on_script(const sim::World& /*world*/, std::string_view id) override { script_id_ = id; }
  void on_choice(const sim::World& world, NodeId node, const Site& site, std::uint32_t count,
                 std::uint32_t value) override;

 private:
  /// Whether the current event is recorded. If so, whatever happened before the recorder was attached has been too.
  [[nodiscard]] bool goes_on(const sim::World& world, const sim::Event* current = nullptr);
  /// The same, for details beyond Detail::turns.
  [[nodiscard]] bool tells_causes(const sim::World& world) { return reach_.detail != Detail::turns && goes_on(world); }
  void catch_up(const sim::World& world, const sim::Event* current);
  void record_send(const sim::World& world, std::uint64_t send, sim::Link link, const Message& message,
                   std::uint64_t copy_of);
  void record_face(const sim::World& world, NodeId node);
  /// Records the changes to a node's log since it was last recorded, if any.
  void record_log(const sim::World& world, NodeId node);
  void record_fact(const sim::World& world, NodeId node, const Message& fact);
  void record_invoke(const sim::World& world, NodeId node, OperationId id, std::string_view words, std::string_view key,
                     bool scripted);
  void record_told(const sim::World& world, NodeId node, const ToldOperation& told);
  /// The message's fields as JSON. Valid until the next call.
  [[nodiscard]] std::string_view text_of(const Message& message);

  /// Emits a record at the current time. `node` may be no_node.
  template <class Kind>
  void add(const sim::World& world, NodeId node, Kind what);
  /// The same for a record that is reused for the next of its kind, so that its strings keep their capacity.
  void hand_on(TraceRecord& record, const sim::World& world, NodeId node);
  /// The same for a record that advances the node's vector clock.
  void hand_on_step(TraceRecord& record, const sim::World& world, NodeId node);

  const sim::Plan& plan_;
  Showing showing_;
  Redaction redact_;
  Sink sink_;
  Reach reach_;
  JsonTextVisitor::NameOf name_of_;
  bool begun_ = false;
  bool ended_ = false;  // the run has passed the recording limit
  TraceTime last_ = 0;  // of the last event
  std::optional<TraceTime> full_at_;
  VectorClocks clocks_;
  CauseFinder causes_;
  DiskRecordNames disks_;
  TextBuffer text_;
  TraceRecord cause_;  // the last delivery, timer or sync
  TraceRecord face_{0, 0, {}, {}, FaceChanged{}};
  const RoleSpec* role_ = nullptr;  // the role in that observable state
  struct LastSent {
    Message message;
    TraceRecord record{0, 0, {}, {}, Sent{}};
  };
  std::map<const Type*, LastSent> sent_;                        // by type: half of all messages go to several nodes
  std::vector<FaceText> faces_;                                 // by node
  std::map<std::uint64_t, std::string> operations_;             // the label of each operation in progress
  std::map<std::pair<NodeId, std::string>, OperationId> told_;  // open operations that binaries reported, by client
  std::uint64_t told_count_ = 0;
  std::string script_id_;  // of the next scripted operation
  /// A node's log, as it was last recorded.
  struct LastLog {
    std::uint64_t first = 1;
    std::uint64_t settled = 0;
    std::vector<LogCell> cells;
    bool doubtful = false;  // the node has crashed since: compare every entry, not just the last ones
  };
  std::vector<LastLog> logs_;  // by node
};

}  // namespace orrery::trace
