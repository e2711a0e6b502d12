// Account: what can't be read off a world as it stands: which event followed from which, who sent what and when, what
// processes told, who holds what, and the turns of the run. It is made of records, of a run or of its trace, from the
// first one; afterwards any moment can be explained.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "sim/trace/intervals.hpp"
#include "sim/trace/record.hpp"
#include "sim/trace/turns.hpp"
#include "sim/world/network.hpp"

namespace orrery::trace {

/// A place in one of the account's lists; `nowhere`: in none.
using Index = std::uint32_t;
inline constexpr Index nowhere = ~Index{0};

/// An event that was taken.
struct Happening {
  std::uint64_t event = 0;  ///< its number: World::events()
  Duration at{};
  EventKind kind{};
  NodeId node = no_node;
  Index before = nowhere;     ///< the last one at the same node
  std::size_t sends = 0;      ///< the SendId of the first message that leaves in it, or after it
  std::uint64_t message = 0;  ///< deliver: its SendId
  std::string_view timer{};   ///< timer: its name
};

/// A message, by its SendId.
struct Flight {
  Index by = nowhere;  ///< the event in which it left
  sim::Link link{};
  Duration at{};
  const TraceMessageType* kind = nullptr;  ///< null: no message has this number
  std::string label{};
  Index arrived = nowhere;
  Duration gone = Duration::max();  ///< when it arrived or was lost; max: it is on its way
  std::string_view lost{};          ///< why; empty: it was not
  bool at_receiver = false;         ///< it was lost on arrival
  std::uint32_t round = 0;
};

/// A fact that a process observed.
struct Told {
  Index in = nowhere;
  std::string_view type;
  std::string label;
};

/// The views in its lists are good for as long as it lives.
class Account {
 public:
  explicit Account(const TraceHeader& header, AlsoTold also = {});
  Account(const Account&) = delete;
  Account& operator=(const Account&) = delete;

  /// The next record of the run. REQUIRES: events and messages have the numbers that a world gives them.
  void add(const TraceRecord& record);
  /// The run stands behind this event. One in which the scenario only looked at the clock has no record: unless it is
  /// told here, it has the time of the next one that has.
  void pass_to(std::uint64_t event, Duration now);

  [[nodiscard]] const std::vector<Happening>& happenings() const { return happenings_; }
  [[nodiscard]] const std::vector<Flight>& sent() const { return sent_; }
  [[nodiscard]] const std::vector<Told>& told() const { return told_; }
  [[nodiscard]] const std::vector<Turn>& turns() const { return turns_.so_far(); }
  /// The numbers of the events after which all messages had arrived, or were lost, that were on their way after the one
  /// before.
  [[nodiscard]] const std::vector<std::uint64_t>& rounds() const { return rounds_; }
  /// Of all that the system declares, also of who has what and who waits for it.
  [[nodiscard]] const Intervals& intervals() const { return intervals_; }

  /// The last event whose number is not above this; nowhere: there is none.
  [[nodiscard]] Index happening_at(std::uint64_t event) const;
  /// The facts told in an event.
  [[nodiscard]] std::span<const Told> told_in(Index happening) const;
  /// The last state of the system's ring that was told up to there; null: there is none.
  [[nodiscard]] const JsonText* ring_at(Index happening) const;
  /// The messages that left in an event, by their SendId; among them may be places of messages that were never seen.
  [[nodiscard]] std::span<const Flight> sent_in(Index happening) const;

 private:
  [[nodiscard]] Index present() const { return static_cast<Index>(happenings_.size()) - 1; }
  /// The event after the present one.
  Happening& begin(EventKind kind, NodeId node, Duration now);
  /// The event that has this record for its first; false: it is no such record.
  bool begin_with(const TraceRecord& record);
  void take(const TraceRecord& record, const Sent& sent);
  void take(const TraceRecord& record, const Lost& lost);
  void take(const FactObserved& fact);
  void end_round();
  /// Whatever became of it, it is no longer on its way.
  Flight& take_away(std::uint64_t message, Duration now);
  [[nodiscard]] std::string_view kept(const std::string& word);

  Turns turns_;
  Intervals intervals_;
  std::map<std::string, TraceMessageType, std::less<>> kinds_;  // of messages, by their names
  std::set<std::string, std::less<>> words_;                    // that come again and again
  std::string ring_type_;                                       // of the fact that tells a state of the ring
  std::map<Index, JsonText> rings_;                             // the last one of each event that tells any
  std::vector<Happening> happenings_;
  std::vector<Flight> sent_;
  std::vector<Told> told_;
  std::vector<std::uint64_t> rounds_;
  std::vector<Index> last_;      // by node: its last event
  std::uint32_t round_ = 0;      // the one that is under way
  std::uint64_t open_ = 0;       // its messages on their way
  std::uint64_t following_ = 0;  // those on their way that were sent since it began
};

}  // namespace orrery::trace
