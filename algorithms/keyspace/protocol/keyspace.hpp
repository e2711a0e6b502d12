// The keyspace: the state machine of `orrery serve`. A key has a value, an optional expiration time and, if it is a
// lock, a fencing token. A key expires when a batch finds it past its time and removes it, so expiration is ordered by
// the log like any other change. Once a client has seen a key gone, no client sees it again, despite clock skew.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/keyspace/protocol/commands.hpp"
#include "algorithms/keyspace/protocol/script.hpp"
#include "algorithms/keyspace/protocol/sorted_records.hpp"
#include "algorithms/keyspace/protocol/switches.hpp"

namespace orrery::keyspace {

inline constexpr std::uint64_t value_bytes_max = 8U << 20U;
/// Limits the total size of the values in the replies to one batch. Every server computes those replies, so one batch
/// could otherwise exhaust the memory of all servers.
inline constexpr std::uint64_t answer_bytes_max = 64U << 20U;
/// See Condition::reply_room. It lets a member apply back-pressure between the scripts of a pipeline.
inline constexpr std::int64_t reply_room_bytes = 1 << 20;

struct Item {
  std::string key{};
  std::string value{};
  std::optional<Wall> ends{};
  Revision changed{};
  Revision token{};  ///< when it was taken as a lock; 0: it was written otherwise since
  ORRERY_DESCRIBE_AS("KeyItem", Item, key, value, ends, changed, token);
};

/// A key's expiration time, encoded so that byte order is time order, followed by the key.
struct Ending {
  std::string key;
  ORRERY_DESCRIBE_AS("KeyEnding", Ending, key);
};

/// The expiration time of a key that outlives the range of Wall, which ends in 2262. Its item ends at Wall::max().
struct LongExpiry {
  std::string key{};
  std::int64_t unix_ms = 0;
  ORRERY_DESCRIBE_AS("KeyLongExpiry", LongExpiry, key, unix_ms);
};

/// How many of the scripts that only EVAL has cached are kept. Those of SCRIPT LOAD are never evicted.
inline constexpr std::uint64_t evaluated_scripts_max = 500;

struct CachedScript {
  std::string key{};  ///< the SHA-1 digest of the source
  std::string source{};
  std::uint64_t eviction_order = 0;  ///< the lowest is evicted first; 0: never
  ORRERY_DESCRIBE_AS("KeyScript", CachedScript, key, source, eviction_order);
};

/// What a transaction or a batch may still use. Negative once it is overdrawn.
struct Budget {
  std::int64_t reply_bytes = answer_bytes_max;
  std::int64_t script_steps = script_steps_max;
};

struct Keyspace {
  SortedRecords<Item> items;
  SortedRecords<Ending> endings;
  /// The revision of the last removal, per bucket of key hashes. It is the revision of all absent keys in that bucket.
  Cow<std::array<Revision, 256>> removals;
  Revision revision{};
  SortedRecords<LongExpiry> long_expiries;
  SortedRecords<CachedScript> scripts;
  std::uint64_t mutants = 0;  ///< one bit per Mutant. This is configuration, so it is not encoded

  /// A Batch, or a command of kv/commands.hpp, which is treated as a batch of one that does not advance time.
  [[nodiscard]] static bool understands(const Message& command);
  Message apply(const Message& command);
  /// The replies that apply() would give, if it would not change any key of these transactions. Otherwise nothing.
  [[nodiscard]] std::optional<Answers> read(std::span<const Transaction> transactions, Wall now) const;

  ORRERY_DESCRIBE(Keyspace, items, endings, removals, revision, long_expiries, scripts, mutants);

 private:
  /// The state of a key before a script first wrote it.
  struct Saved {
    std::optional<Item> item;
    std::optional<LongExpiry> long_expiry;
  };
  using UndoLog = std::map<std::string, Saved>;

  [[nodiscard]] bool mutant(Mutant which) const { return is_on(mutants, which); }

  // keyspace.cpp
  Answer carry_out(const Transaction& transaction, Wall now, Budget& budget);
  Result execute(const Command& command, Wall now, Budget& budget);
  template <class Answering>
  Answers answer_what_fits(std::span<const Transaction> transactions, const Answering& answer) const;
  /// An upper bound on the size of the values that the transaction's get commands read, unless a script writes them.
  [[nodiscard]] std::uint64_t bytes_read_by(const Transaction& transaction) const;
  [[nodiscard]] bool is_unchanged(const Transaction& transaction) const;
  [[nodiscard]] Revision revision_of(std::string_view key) const;
  [[nodiscard]] Result look(const Command& command, Wall now) const;
  Result set(const Command& command, Wall now);
  Result erase(const Command& command);
  Result add(const Command& command);
  Result append(const Command& command);
  Result lock(const Command& command, Wall now);
  Result flush();
  Item& write(const std::string& key);
  void remove(const std::string& key);

  // expiry.cpp
  Result set_with_deadline(const Command& command, Wall now);
  Result expire(const Command& command, Wall now);
  Result expire_with_deadline(const Command& command, Wall now);
  Result persist(const Command& command);
  [[nodiscard]] Result expiry_of(const Command& command, Wall now) const;
  /// When the item expires, as a Unix time in milliseconds.
  [[nodiscard]] std::optional<std::int64_t> deadline_of(const Item& item) const;
  /// Removes the key if the deadline has passed.
  void set_deadline(const std::string& key, std::int64_t unix_ms, Wall now);
  void set_life(Item& item, Duration life, Wall now);
  void set_end(Item& item, std::optional<Wall> ends);
  [[nodiscard]] bool is_over(std::string_view key, Wall now) const;
  /// An expired key, if there is one.
  [[nodiscard]] std::optional<std::string> first_over(Wall now) const;
  void sweep(Wall now, std::uint64_t most);

  // scan.cpp
  [[nodiscard]] Result list_keys(const Command& command) const;

  // scripting.cpp
  Result load_script(const Command& command);
  /// Returns an error reply if the script does not compile.
  std::optional<std::string> cache_script(const std::string& digest, const std::string& source, bool evictable);
  Result eval(const Command& command, Wall now, Budget& budget);
  std::string call_from_script(std::vector<std::string>& words, Wall now, Budget& budget, UndoLog& undo);
  void roll_back(UndoLog& undo);
};

/// A keyspace without scripts and long expiration times is encoded as in the first version of the format.
void encode(Sink& sink, const Keyspace& keyspace);
void decode(ByteSource& source, Keyspace& keyspace);

/// Whether the command's result depends on every key.
[[nodiscard]] constexpr bool reads_all_keys(Verb verb) {
  return verb == Verb::count || verb == Verb::keys || verb == Verb::scan;
}

/// Parses an integer as Redis does: decimal, without a plus sign, spaces or leading zeros.
[[nodiscard]] std::optional<std::int64_t> integer_in(std::string_view text);

}  // namespace orrery::keyspace
