// The words of the sharded store. A Configuration says who holds the data in an epoch; a View is all configurations
// that may still hold data that no later one has: the newest, and those that it has not yet taken over from. A Version
// orders the writes of a key. An Identity is a node with a disk: a node that comes back with an empty disk is another.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::store {

using Epoch = Ordinal<struct EpochTag>;

/// Which disk a node has: the time on its wall when it first found it empty. 0: none that is known.
using Incarnation = Ordinal<struct IncarnationTag>;

struct Identity {
  NodeId node = no_node;
  Incarnation incarnation{};
  auto operator<=>(const Identity&) const = default;
  ORRERY_DESCRIBE(Identity, node, incarnation);
};

/// A storage node that holds a share of the ring in proportion to its weight.
struct MemberOf {
  Identity identity{};
  Ratio weight{1'000'000'000};
  ORRERY_DESCRIBE(MemberOf, identity, weight);
};

struct Configuration {
  Epoch epoch{};
  std::vector<MemberOf> members;  ///< by node
  ORRERY_DESCRIBE(Configuration, epoch, members);
};

/// How new a view is: by its epoch, then by how many old configurations it has left behind.
struct Stamp {
  Epoch epoch{};
  Epoch oldest{};
  auto operator<=>(const Stamp&) const = default;
  ORRERY_DESCRIBE(Stamp, epoch, oldest);
};

struct View {
  std::vector<Configuration> active;  ///< consecutive epochs, oldest first; empty: nobody has said anything yet
  [[nodiscard]] bool empty() const { return active.empty(); }
  [[nodiscard]] Stamp stamp() const { return empty() ? Stamp{} : Stamp{active.back().epoch, active.front().epoch}; }
  ORRERY_DESCRIBE(View, active);
};

/// Which write this is. Two writes never have the same one: a router numbers its operations, and has another boot each
/// time it starts. All zero: the key was never written.
struct Version {
  std::uint64_t counter = 0;
  NodeId router{};
  std::uint64_t boot = 0;
  std::uint64_t operation = 0;
  auto operator<=>(const Version&) const = default;
  ORRERY_DESCRIBE(Version, counter, router, boot, operation);
};

/// A key as a storage node has it.
struct Entry {
  std::string key;
  Version version{};
  std::string value;
  ORRERY_DESCRIBE_AS("StoredEntry", Entry, key, version, value);
};

/// How many different ones there are. Reorders and overwrites `values`.
template <class T>
[[nodiscard]] std::size_t count_distinct(std::vector<T>& values) {
  std::sort(values.begin(), values.end());
  return static_cast<std::size_t>(std::unique(values.begin(), values.end()) - values.begin());
}

/// More than half of `count`.
[[nodiscard]] constexpr std::size_t majority(std::size_t count) { return count / 2 + 1; }

}  // namespace orrery::store
