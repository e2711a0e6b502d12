// The observations that a checker has seen, kept to explain a violation. Copies share their common past, so forking a
// world does not copy it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"

namespace orrery::detail {

struct Observation {
  std::uint64_t event = 0;
  NodeId node = no_node;
  Duration time{};
  Message value{};
};

class ObservationLog {
 public:
  void add(Observation observation) {
    if (++count_ > kept_max)
      last_.reset();
    else
      last_ = std::make_shared<const Link>(Link{std::move(observation), std::move(last_)});
  }

  /// Oldest first. Empty after a run with too many to keep.
  [[nodiscard]] std::vector<Observation> all() const {
    std::vector<Observation> observations;
    for (const Link* link = last_.get(); link != nullptr; link = link->previous.get())
      observations.push_back(link->observation);
    std::ranges::reverse(observations);
    return observations;
  }

 private:
  static constexpr std::uint64_t kept_max = 2'000;  // also bounds the recursion of Link's destructor

  struct Link {
    Observation observation;
    std::shared_ptr<const Link> previous;
  };

  std::shared_ptr<const Link> last_;
  std::uint64_t count_ = 0;
};

}  // namespace orrery::detail
