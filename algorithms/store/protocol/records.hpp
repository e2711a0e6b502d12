// What the nodes of the store write to their journals.
#pragma once

#include "algorithms/store/protocol/types.hpp"

namespace orrery::store {

/// The disk was empty: from now on it is this one.
struct Born {
  Incarnation incarnation{};
  ORRERY_DESCRIBE(Born, incarnation);
};
/// Nothing is done any more for those who believe in an older view.
struct ViewAdopted {
  View view;
  ORRERY_DESCRIBE(ViewAdopted, view);
};
struct EntryStored {
  Entry entry;
  ORRERY_DESCRIBE(EntryStored, entry);
};
struct KeysForgotten {
  std::vector<std::string> keys;
  ORRERY_DESCRIBE(KeysForgotten, keys);
};
/// What an operator asked of the coordinator: whether a node is to be a member, and with which weight.
struct Wanted {
  NodeId node = no_node;
  bool member = false;
  Ratio weight{1'000'000'000};
  ORRERY_DESCRIBE(Wanted, node, member, weight);
};

}  // namespace orrery::store
