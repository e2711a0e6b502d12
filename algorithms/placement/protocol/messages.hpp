// What the directory, the nodes and the operators say to each other, and what the directory observes.
#pragma once

#include <variant>

#include "algorithms/hashing/commands.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::placement {

/// An operator to the directory.
struct Order {
  std::uint64_t number = 0;  ///< the client's session in the upper 32 bits, and a count from 1 in the lower ones
  Message command;
  ORRERY_DESCRIBE(Order, number, command);
};
/// The directory's answer.
struct Carried {
  std::uint64_t number = 0;
  std::string refused;  ///< why; empty: it is done
  ORRERY_DESCRIBE(Carried, number, refused);
};
/// The directory to a node: this is your share from now on.
struct Share {
  std::uint64_t epoch = 0;
  std::uint64_t keys = 0;  ///< that it has a copy of
  bool member = false;
  Ratio share{};  ///< those as a fraction of all keys
  ORRERY_DESCRIBE(Share, epoch, keys, member, share);
};
/// Done, as a client learns it.
struct Done {
  ORRERY_DESCRIBE(Done);
};

/// All keys have a place. A node's load is the number of copies that it holds.
struct KeysPlaced {
  std::uint64_t epoch = 0;
  std::uint64_t nodes = 0;
  Ratio max_over_mean{};  ///< the highest load, in means
  Ratio max_over_fair{};  ///< the highest in shares that are fair by weight
  Ratio min_over_fair{};
  ORRERY_DESCRIBE(KeysPlaced, epoch, nodes, max_over_mean, max_over_fair, min_over_fair);
};
/// What a change of members moved. A copy has moved if its node had none of that key.
struct KeysMoved {
  std::uint64_t epoch = 0;
  std::uint64_t moved = 0;
  std::uint64_t elsewhere = 0;  ///< neither to the one who came (or grew) nor from the one who went (or shrank)
  Ratio share{};                ///< moved of all
  Ratio fair_share{};           ///< the same in an ideal placement
  std::uint64_t replicas = 1;
  ORRERY_DESCRIBE(KeysMoved, epoch, moved, elsewhere, share, fair_share, replicas);
};
/// A change that the algorithm can't carry out.
struct ChangeRefused {
  std::string why;
  ORRERY_DESCRIBE(ChangeRefused, why);
};

/// The types of the records of a directory's journal.
[[nodiscard]] std::vector<const Type*> directory_records();

using DirectoryWire = std::variant<Order>;
using HolderWire = std::variant<Share>;
using OperatorWire = std::variant<Carried>;

}  // namespace orrery::placement
