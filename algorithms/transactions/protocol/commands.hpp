// Transactions, and the requests that a client sends to the replicated database to run one. Each key holds a list of
// the transactions that appended to it, so every read reveals which writes it saw.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::transactions {

/// How many commits the database has made.
using Version = Ordinal<struct VersionTag>;

/// Encodes the transaction's number (its operation id) and the position of the append within the transaction.
using Element = std::uint32_t;
inline constexpr std::uint32_t accesses_max = 8;

struct Access {
  bool appends = false;
  std::string key;
  ORRERY_DESCRIBE(Access, appends, key);
};
/// The operation: 1 to accesses_max reads and appends. Answered by Transacted; it fails if it is aborted.
struct Transaction {
  std::string text;  ///< as in scenarios and diagrams: `r(x),w(y)`
  std::vector<Access> accesses;
  ORRERY_DESCRIBE_AS("Txn", Transaction, text, accesses);

  void add(Access access);
};

struct KeyList {
  std::string key;
  std::vector<Element> elements;
  ORRERY_DESCRIBE(KeyList, key, elements);
};
struct Transacted {
  std::vector<KeyList> found;  ///< the result of each read
  ORRERY_DESCRIBE(Transacted, found);
};

/// Answered by Listed.
struct ReadList {
  std::string key;
  std::optional<Version> snapshot;  ///< empty: the latest version
  ORRERY_DESCRIBE(ReadList, key, snapshot);
};
struct Listed {
  Version snapshot{};
  KeyList list;
  ORRERY_DESCRIBE(Listed, snapshot, list);
};

struct KeyAppend {
  std::string key;
  Element element = 0;
  ORRERY_DESCRIBE(KeyAppend, key, element);
};
/// Applies all appends atomically, unless a key in `unchanged` was written since the snapshot. Answered by Decided.
struct Commit {
  std::optional<Version> snapshot;  ///< empty if the transaction has read nothing
  std::vector<std::string> unchanged;
  std::vector<KeyAppend> appends;
  ORRERY_DESCRIBE(Commit, snapshot, unchanged, appends);
};
struct Decided {
  bool committed = false;
  ORRERY_DESCRIBE(Decided, committed);
};

/// The element that the access at this index of the transaction appends.
[[nodiscard]] Element element_of(OperationId id, const Transaction& transaction, std::size_t place);
/// `T3`, or `T3'` for the transaction's second append to a key.
[[nodiscard]] std::string element_text(Element element);

/// `x=[T1 T3] y=[]`, `committed`, `conflict`; empty: it is none of the answers above.
[[nodiscard]] std::string result_text(const Message& result);
/// `read x`, `commit T3 to x, y`; empty: it is none of the commands above.
[[nodiscard]] std::string command_text(const Message& command);

}  // namespace orrery::transactions
