// Most runs pass even with a seeded bug, so the page searches for one that shows it: the user's own run, then the
// lessons about that bug, and then seeds of the swarm test in which `orrery mutants` finds it. Nothing is stored, since
// any change to a protocol changes the seeds that fail.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "tools/teach/web/core/library.hpp"

namespace orrery::web {

class BugSearch {
 public:
  /// `recipe` has the mutants to look for. REQUIRES: `library` outlives the search.
  BugSearch(const Library& library, const Json& recipe);

  /// Tries one more run, for at most `events` events. The keys of the result are listed in README.md.
  [[nodiscard]] Json try_next(std::uint64_t events);

 private:
  struct Candidate {
    Json place;  ///< how the page opens it: `file` unless it is the user's own, `point` and `mutants`
    scenario::Scenario with_bug;
    std::optional<scenario::Scenario> without_bug;  ///< a failure that it has too is not due to the bug
    std::uint64_t seed = 0;                         ///< the next one to try
    std::uint64_t last_seed = 0;
  };

  void add_lessons();
  void add_swarm();

  const Library& library_;
  std::vector<std::string> mutants_;
  Candidate own_;
  std::deque<Candidate> candidates_;  // they take turns
  std::uint64_t tried_ = 0;
};

}  // namespace orrery::web
