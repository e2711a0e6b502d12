// The keyspace: the state machine of `orrery serve`. Keys have values, perhaps an end, and as locks a fencing token.
// A key ends when a batch that finds it over takes it away, so its end has a place in the log like any other change:
// once somebody has seen it gone nobody sees it again, whatever the clocks of servers say.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "algorithms/keyspace/commands.hpp"
#include "algorithms/keyspace/sorted_records.hpp"

namespace orrery::keyspace {

inline constexpr std::uint64_t value_bytes_max = 8U << 20U;
/// Of all values in the answers to one batch: each server makes them, and one batch must not take the memory of all.
inline constexpr std::uint64_t answer_bytes_max = 64U << 20U;

struct Item {
  std::string key{};
  std::string value{};
  std::optional<Wall> ends{};
  Revision changed{};
  Revision token{};  ///< when it was taken as a lock; 0: it was written otherwise since
  ORRERY_DESCRIBE_AS("KeyItem", Item, key, value, ends, changed, token);
};

/// When a key ends, in bytes that sort as times do, and then that key.
struct Ending {
  std::string key;
  ORRERY_DESCRIBE_AS("KeyEnding", Ending, key);
};

struct Keyspace {
  SortedRecords<Item> items;
  SortedRecords<Ending> endings;
  /// By a hash of the key: when the last one went. It is the revision of all such keys that are absent.
  Cow<std::array<Revision, 256>> removals;
  Revision revision{};

  /// A Batch, or a command of kv/commands.hpp: that is a batch of one in which no time passes.
  [[nodiscard]] static bool understands(const Message& command);
  Message apply(const Message& command);
  /// The answers of apply(), where that would change nothing of the keys of these transactions; else nothing.
  [[nodiscard]] std::optional<Answers> read(std::span<const Transaction> transactions, Wall now) const;

  ORRERY_DESCRIBE(Keyspace, items, endings, removals, revision);

 private:
  Answer carry_out(const Transaction& transaction, Wall now);
  template <class Answering>
  Answers answer_what_fits(std::span<const Transaction> transactions, const Answering& answer) const;
  /// Of the values that it reads, at most.
  [[nodiscard]] std::uint64_t bytes_read_by(const Transaction& transaction) const;
  [[nodiscard]] bool is_unchanged(const Transaction& transaction) const;
  [[nodiscard]] Revision revision_of(std::string_view key) const;
  [[nodiscard]] Result look(const Command& command, Wall now) const;
  Result change(const Command& command, Wall now);
  Result add(const Command& command);
  Result lock(const Command& command, Wall now);
  Item& write(const std::string& key);
  void set_end(Item& item, std::optional<Wall> ends);
  void remove(const std::string& key);
  [[nodiscard]] bool is_over(std::string_view key, Wall now) const;
  /// A key that is over; nothing: none is.
  [[nodiscard]] std::optional<std::string> first_over(Wall now) const;
  void sweep(Wall now, std::uint64_t most);
};

/// The number that the text is, as Redis takes it: decimal, without a plus, blanks or zeros before it.
[[nodiscard]] std::optional<std::int64_t> integer_in(std::string_view text);

}  // namespace orrery::keyspace
