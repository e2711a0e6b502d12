// The database: the state machine that Raft's log drives. It keeps every version, so that any snapshot can be read, and
// validates each commit at its position in the log (Kung and Robinson, optimistic concurrency control, TODS 1981).
#pragma once

#include <string>
#include <vector>

#include "algorithms/kv/shared_map.hpp"
#include "algorithms/transactions/protocol/commands.hpp"

namespace orrery::transactions {

struct Appended {
  Element element = 0;
  Version version{};
  ORRERY_DESCRIBE(Appended, element, version);
};
struct VersionedList {
  std::string key;
  std::vector<Appended> appended;
  ORRERY_DESCRIBE(VersionedList, key, appended);
};

struct Database {
  kv::SharedRecords<VersionedList> lists;
  Version version{};
  bool commit_overwrites = false;   ///< the mutant
  bool abort_keeps_writes = false;  ///< likewise

  [[nodiscard]] static bool understands(const Message& command) {
    return command.as<ReadList>() != nullptr || command.as<Commit>() != nullptr;
  }
  /// REQUIRES: understands(command).
  Message apply(const Message& command);

  ORRERY_DESCRIBE(Database, lists, version, commit_overwrites, abort_keeps_writes);

 private:
  [[nodiscard]] Listed read(const ReadList& read) const;
  [[nodiscard]] Decided commit(const Commit& commit);
};

}  // namespace orrery::transactions
