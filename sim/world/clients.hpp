// The clients' side of a run: when each workload stream invokes its next operation (workload.hpp has the schedule), and
// how each operation ended. A client has one operation at a time, unless its workload lets them overlap. Its node lists
// those in progress, as `outstanding`, and the streams that wait for it, as `waiting`.
//
// Invariant: a stream has at most one arrival, which is in the event queue, parked, or in `waiting`.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/process/effect.hpp"
#include "algorithms/process/shared.hpp"
#include "sim/world/node.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/recent_ends.hpp"
#include "sim/world/workload.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

/// Wherever a function takes a stream and a client, the client must be that stream's.
class Clients {
 public:
  /// `setup` must outlive this and its copies.
  explicit Clients(const WorldSetup& setup);

  // --- Operations
  /// The stream's arrival is due. Begins its next operation, for the caller to pass to the process. Returns nothing if
  /// the slot is left out, or if the client is busy or not up; the stream then waits for it.
  [[nodiscard]] std::optional<Operation> begin_next(const PartContext& context, Node& client, std::uint32_t stream);
  /// Begins an operation that belongs to no stream. Returns nothing if the client is busy or not up.
  [[nodiscard]] std::optional<Operation> begin(const PartContext& context, Node& client, Message command,
                                               Duration timeout, NodeId to);
  /// Ends an operation, and lets the streams that waited for that go on. REQUIRES: it is in progress.
  Outstanding finish(const PartContext& context, Node& client, const Finish& finish);
  /// REQUIRES: the operation is in progress.
  void count_retry(const Node& client, OperationId operation);

  // --- The schedule
  /// Schedules the first arrival of each stream.
  void start(const PartContext& context);
  /// Call when the process has received an operation from begin_next().
  void schedule_next(const PartContext& context, std::uint32_t stream);
  /// Call before a node goes down. The arrivals that wait for it will never begin.
  void drop_arrivals(const Node& client, Duration now);
  /// The client has booted. The slots that passed while it was down are skipped.
  void resume_streams(const PartContext& context, Node& client);
  /// See World::set_pace(). REQUIRES: the stream is open, and the interval is positive.
  void set_pace(const PartContext& context, const Node& client, std::uint32_t stream, std::optional<Duration> interval);

  // --- Results
  [[nodiscard]] const OperationCounts& counts(std::uint32_t stream) const { return (*streams_)[stream].counts; }
  /// Of the stream's whole workload.
  [[nodiscard]] const RecentEnds& recent_ends(std::uint32_t stream) const {
    return (*recent_ends_)[setup_->streams[stream].first];
  }
  /// How many slots of an open stream are due, and wait for the client to finish an operation.
  [[nodiscard]] std::uint64_t backlog(const Node& client, std::uint32_t stream, Duration now) const;
  /// For each of those: the end of its slot, by which it was due, or `now`. This makes no random choice.
  [[nodiscard]] std::vector<Duration> queued_since(const Node& client, std::uint32_t stream, Duration now) const;
  /// Those whose slot had ended when the client went down or the pace changed. Empty without WorldSetup::keep_history.
  [[nodiscard]] const Chunked<DroppedArrival>& dropped_arrivals(std::uint32_t stream) const {
    return (*streams_)[stream].dropped;
  }
  /// By operation id, from 1. Empty without WorldSetup::keep_history.
  [[nodiscard]] const Chunked<OperationRecord>& history() const { return history_; }

 private:
  struct Stream {
    std::uint64_t next_slot = 0;
    Pace pace;
    OperationCounts counts{};
    Chunked<DroppedArrival> dropped{};
  };

  /// Gives the operation its id, and records it as in progress.
  void record_begin(Node& client, Operation& operation, std::uint32_t stream, Duration now);
  /// When a slot of an open stream is due.
  [[nodiscard]] Duration slot_time(std::uint32_t stream, std::uint64_t slot) const;
  /// Records the stream's backlog as dropped. This makes no random choice, and does not change the schedule.
  void record_dropped(const Node& client, std::uint32_t stream, Duration now);
  void skip_past_slots(std::uint32_t stream, Duration now);
  void schedule_arrival(const PartContext& context, std::uint32_t stream);
  void wake_waiting_streams(const PartContext& context, Node& client);

  const WorldSetup* setup_;
  Cow<std::vector<Stream>> streams_;
  Cow<std::vector<RecentEnds>> recent_ends_;  // by the first stream of a workload
  Chunked<OperationRecord> history_;
  OperationId last_id_{};
};

}  // namespace orrery::sim
