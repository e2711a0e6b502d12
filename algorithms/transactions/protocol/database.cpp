// The multi-version database. Lists only grow, so a snapshot of a list is a prefix of it.
#include "algorithms/transactions/protocol/database.hpp"

#include <algorithm>

namespace orrery::transactions {

Message Database::apply(const Message& command) {
  if (const auto* asked = command.as<ReadList>()) return Message::of(read(*asked));
  return Message::of(commit(*command.as<Commit>()));
}

Listed Database::read(const ReadList& read) const {
  Listed listed{read.snapshot.value_or(version), {read.key, {}}};
  if (const VersionedList* list = lists.find(read.key))
    for (const Appended& each : list->appended)
      if (each.version <= listed.snapshot) listed.list.elements.push_back(each.element);
  return listed;
}

Decided Database::commit(const Commit& commit) {
  const Version snapshot = commit.snapshot.value_or(version);
  const bool conflicts = std::ranges::any_of(commit.unchanged, [&](const std::string& key) {
    const VersionedList* list = lists.find(key);
    return list != nullptr && list->appended.back().version > snapshot;
  });
  if (conflicts && !abort_keeps_writes) return {false};
  ++version;
  for (const KeyAppend& append : commit.appends) {
    std::vector<Appended>& appended = lists.write(append.key).appended;
    if (commit_overwrites)
      std::erase_if(appended, [&](const Appended& each) { return each.version > snapshot && each.version < version; });
    appended.push_back({append.element, version});
  }
  return {!conflicts};
}

}  // namespace orrery::transactions
