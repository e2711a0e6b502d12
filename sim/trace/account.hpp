// Account is a run's event log. It holds the history that the current world does not: which event caused which, who
// sent what and when, the facts that processes emitted, and who holds what. It is built from all records of a run or of
// its trace, and can then explain any point in time.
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
#include "sim/world/network.hpp"

namespace orrery::trace {

/// An index into one of the account's lists, or `nowhere`.
using Index = std::uint32_t;
inline constexpr Index nowhere = ~Index{0};

/// An event that was processed.
struct Happening {
  std::uint64_t event = 0;  ///< its number: World::events()
  Duration at{};
  EventKind kind{};
  NodeId node = no_node;
  Index before = nowhere;     ///< the previous event at the same node
  std::size_t sends = 0;      ///< the SendId of the first message sent in or after it
  std::uint64_t message = 0;  ///< deliver: its SendId
  std::string_view timer{};   ///< timer: its name
};

/// A message, by its SendId.
struct Flight {
  Index by = nowhere;  ///< the event that sent it
  sim::Link link{};
  Duration at{};
  const TraceMessageType* kind = nullptr;  ///< null: no message has this number
  std::string label{};
  Index arrived = nowhere;
  Duration gone = Duration::max();  ///< when it arrived or was lost; max: still in flight
  std::string_view lost{};          ///< why it was lost; empty if it was not
  bool at_receiver = false;         ///< it was lost on arrival
  std::uint32_t round = 0;
};

/// A fact that a process emitted.
struct Told {
  Index in = nowhere;
  std::string_view type;
  std::string label;
};

/// The string views in its lists are valid for as long as it lives.
class Account {
 public:
  explicit Account(const TraceHeader& header);
  Account(const Account&) = delete;
  Account& operator=(const Account&) = delete;

  /// The next record of the run. REQUIRES: events and messages have the numbers that a world gives them.
  void add(const TraceRecord& record);
  /// Advances to just after this event. An event in which the scenario only read the clock has no record; unless it is
  /// reported here, it gets the time of the next recorded event.
  void pass_to(std::uint64_t event, Duration now);

  [[nodiscard]] const std::vector<Happening>& happenings() const { return happenings_; }
  [[nodiscard]] const std::vector<Flight>& sent() const { return sent_; }
  [[nodiscard]] const std::vector<Told>& told() const { return told_; }
  /// The numbers of the events that end a round. A round ends when all messages that were in flight at the end of the
  /// previous round have arrived or been lost.
  [[nodiscard]] const std::vector<std::uint64_t>& rounds() const { return rounds_; }
  /// All intervals that the system declares, including those of the wait-for graph.
  [[nodiscard]] const Intervals& intervals() const { return intervals_; }

  /// The last event whose number is not above this; nowhere: there is none.
  [[nodiscard]] Index happening_at(std::uint64_t event) const;
  /// The facts emitted in an event.
  [[nodiscard]] std::span<const Told> told_in(Index happening) const;
  /// The last hash ring state reported up to that event, or null.
  [[nodiscard]] const JsonText* ring_at(Index happening) const;
  /// The messages sent in an event, by SendId. May include placeholders for messages that were never seen.
  [[nodiscard]] std::span<const Flight> sent_in(Index happening) const;

 private:
  [[nodiscard]] Index present() const { return static_cast<Index>(happenings_.size()) - 1; }
  /// Starts the next event.
  Happening& begin(EventKind kind, NodeId node, Duration now);
  /// Starts the event whose first record this is. Returns false if the record starts no event.
  bool begin_with(const TraceRecord& record);
  void take(const TraceRecord& record, const Sent& sent);
  void take(const TraceRecord& record, const Lost& lost);
  void take(const FactObserved& fact);
  void end_round();
  /// Marks the message as no longer in flight, whether it arrived or was lost.
  Flight& take_away(std::uint64_t message, Duration now);
  [[nodiscard]] std::string_view kept(const std::string& word);

  Intervals intervals_;
  std::map<std::string, TraceMessageType, std::less<>> kinds_;  // of messages, by their names
  std::set<std::string, std::less<>> words_;                    // interned strings
  std::string ring_type_;                                       // the type of the fact that reports the ring's state
  std::map<Index, JsonText> rings_;                             // the last ring state of each event that reports one
  std::vector<Happening> happenings_;
  std::vector<Flight> sent_;
  std::vector<Told> told_;
  std::vector<std::uint64_t> rounds_;
  std::vector<Index> last_;      // by node: its last event
  std::uint32_t round_ = 0;      // the current round
  std::uint64_t open_ = 0;       // its messages that are in flight
  std::uint64_t following_ = 0;  // messages in flight that were sent since it began
};

}  // namespace orrery::trace
