// One pass that remembers, for each sender and type of message, what its last round said and to whom.
#include "tools/render/diagrams/scene/thinning.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

namespace orrery::diagrams {

namespace {

class RepeatFinder {
 public:
  explicit RepeatFinder(const RunModel& model) : model_(model) {}

  /// Whether the first of these flights is a repeat. REQUIRES: is called for each flight in turn.
  bool is_repeat(std::span<const std::size_t> rest) {
    const Flight& flight = model_.flights[rest.front()];
    const TraceMessageType& type = model_.types[flight.type];
    const bool is_lost = flight.fate == Fate::lost;
    if (type.reply) {
      const Reply reply{flight.label, is_lost};
      const bool is_same = std::exchange(replies_[{flight.from, flight.to, flight.type}], reply) == reply;
      return is_same && is_asking_again_[{flight.to, type.family}];
    }
    Round& round = rounds_[{flight.from, flight.type}];
    if (round.now.empty() || round.event != flight.event) {
      round = {flight.event, contents_of(rest), std::move(round.now)};
      round.repeats =
          std::ranges::equal(round.now, round.before, {}, &Contents::value_type::first, &Contents::value_type::first);
      is_asking_again_[{flight.from, type.family}] = round.repeats;
    }
    return round.repeats && round.before[{flight.to, flight.label}] == is_lost;
  }

 private:
  using Contents = std::map<std::pair<std::size_t, std::string_view>, bool>;  // by receiver and label: it was lost
  using Reply = std::pair<std::string_view, bool>;                            // its label, and whether it was lost

  struct Round {
    std::uint64_t event = 0;
    Contents now{}, before{};
    bool repeats = false;
  };

  /// Of the round that begins with the first flight. The flights of one event are adjacent.
  [[nodiscard]] Contents contents_of(std::span<const std::size_t> rest) const {
    const Flight& first = model_.flights[rest.front()];
    Contents contents;
    for (const std::size_t index : rest) {
      const Flight& flight = model_.flights[index];
      if (flight.event != first.event) break;
      if (flight.from == first.from && flight.type == first.type)
        contents.insert({{flight.to, flight.label}, flight.fate == Fate::lost});
    }
    return contents;
  }

  const RunModel& model_;
  std::map<std::pair<std::size_t, std::size_t>, Round> rounds_;                 // by sender and type
  std::map<std::pair<std::size_t, std::size_t>, bool> is_asking_again_;         // by sender and family
  std::map<std::tuple<std::size_t, std::size_t, std::size_t>, Reply> replies_;  // by sender, receiver and type
};

}  // namespace

Thinned thin(const RunModel& model, std::span<const std::size_t> flights, std::size_t limit) {
  RepeatFinder finder(model);
  Thinned thinned;
  for (; !flights.empty(); flights = flights.subspan(1)) {
    const bool is_repeat = finder.is_repeat(flights);
    if (!is_repeat && thinned.drawn.size() == limit) break;
    (is_repeat ? thinned.repeated : thinned.drawn).push_back(flights.front());
  }
  return thinned;
}

Thinned first_flights(const RunModel& model, std::span<const std::size_t> flights, std::size_t limit) {
  return flights.size() <= limit ? Thinned{{flights.begin(), flights.end()}} : thin(model, flights, limit);
}

Thinned last_flights(const RunModel& model, std::span<const std::size_t> flights, std::size_t limit) {
  std::size_t fitting = std::min(limit, flights.size());
  std::size_t too_many = flights.size() + 1;
  while (fitting + 1 < too_many) {
    // Doubling first keeps the cost in proportion to the result.
    const std::size_t count = std::min(2 * fitting + 1, fitting + (too_many - fitting) / 2);
    (thin(model, flights.last(count), limit).size() == count ? fitting : too_many) = count;
  }
  return first_flights(model, flights.last(fitting), limit);
}

}  // namespace orrery::diagrams
