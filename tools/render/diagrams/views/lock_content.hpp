// Chooses what the lock view shows: its window, its lanes, its arrows and the labels above them. lock.cpp paints it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tools/render/diagrams/filter.hpp"
#include "tools/render/diagrams/strip_picture.hpp"

namespace orrery::diagrams {

// Which messages are drawn, from the most to the fewest.
enum class LockArrows : std::uint8_t {
  distinct,
  essential,  // see lock_messages.hpp
  unusual,    // of those, what the bars do not imply: requests to a resource, and slow or lost messages
  resource,
  no
};

class LockContent : protected StripPicture {
 protected:
  struct FactRefused {
    std::size_t node = 0;
    std::uint64_t event = 0;
    TraceTime time = 0;
    std::string words;
  };

  // Draws fewer arrows than `level` if messages are too fast for the scale.
  LockContent(const Recording& recording, const ViewOptions& options, LockArrows level);

  [[nodiscard]] bool is_state(const Interval& interval) const;
  // Its entry in things_. Grants of one lock that overlap, as those of a semaphore do, are stacked.
  [[nodiscard]] std::string line_of(const Interval& interval) const;

  std::vector<Interval> intervals_;
  std::vector<Interval> truths_;  // actual state, whichever node keeps it
  Filter filter_;
  LockArrows level_ = LockArrows::distinct;
  std::vector<FactRefused> refusals_;
  std::vector<std::size_t> lanes_;                           // nodes, from top to bottom
  std::map<std::size_t, std::vector<std::string>> things_;   // by node: the objects that it has bars for
  std::map<std::size_t, std::vector<std::size_t>> twins_;    // by node: the servers that share its lane
  std::map<std::size_t, std::size_t> row_of_;                // by node
  std::map<std::size_t, std::size_t> rank_;                  // of clients
  std::vector<std::pair<std::size_t, std::string>> states_;  // kind and of what
  std::vector<const Flight*> arrows_;
  std::vector<std::string> omitted_;  // for the caption

 private:
  [[nodiscard]] bool is_slanted(TraceTime flight) const;
  [[nodiscard]] bool is_resource(std::size_t node) const;
  [[nodiscard]] bool ever_serves(std::size_t node) const;
  [[nodiscard]] bool suits_level(const Flight& flight) const;
  void stack_grants();
  void find_takeovers();
  [[nodiscard]] std::vector<FactRefused> find_refusals() const;
  [[nodiscard]] std::vector<TraceTime> changes() const;
  [[nodiscard]] bool are_close(TraceTime a, TraceTime b) const;
  [[nodiscard]] bool are_twins(std::size_t a, std::size_t b) const;
  void merge_twins(std::vector<std::size_t>& servers);
  void lift_ends();
  void choose_lanes(const std::vector<std::size_t>& asked, bool all);
  void choose_arrows(std::size_t most);

  std::map<const Interval*, std::size_t> levels_;  // of grants; only for lookups
};

}  // namespace orrery::diagrams
