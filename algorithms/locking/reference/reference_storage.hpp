// The reference model of the storage: what it must do on each event.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/locking/reference/duties.hpp"
#include "algorithms/locking/types.hpp"

namespace orrery::locking::reference {

struct Store {
  static constexpr std::array<std::string_view, 0> timers{};

  /// A write that is not on disk yet.
  struct Unanswered {
    Lsn record{};
    NodeId client = no_node;
    std::uint64_t round = 0;
  };
  std::map<std::string, Token> newest;  ///< by resource
  std::vector<Unanswered> unanswered;
};

void step(bool fencing, Store& store, const Event& event, Duties& must);

}  // namespace orrery::locking::reference
