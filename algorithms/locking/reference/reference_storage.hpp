// The reference model of the storage: what it must do on each event.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/locking/reference/followed.hpp"
#include "algorithms/locking/types.hpp"

namespace orrery::locking::reference {

struct Store {
  static constexpr std::array<std::string_view, 0> timers{};

  /// A write that is not on disk yet.
  struct Unanswered {
    Lsn record{};
    NodeId client = no_node;
    std::uint64_t round = 0;
    std::string resource;
  };
  struct Written {
    Token newest{};
    std::string value;
    NodeId writer = no_node;
  };
  std::map<std::string, Written> resources;  ///< by name
  std::vector<Unanswered> unanswered;
  std::set<std::string> touched;  ///< the resources that the last event loaded or wrote, or that had unanswered writes
};

void step(bool fencing, Store& store, const Event& event, Duties& must);
void compare_fields(const Store& model, const Step& step, const FieldCheck& same);

}  // namespace orrery::locking::reference
