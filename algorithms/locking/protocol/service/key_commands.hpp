// What clients ask of a table of keys that are bound to sessions. It knows no locks: what ZooKeeper, etcd and Consul
// offer, out of which recipes build them (recipe.hpp).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/locking/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::locking {

/// Adds a key under `parent` that lasts as long as the asker's session (ZooKeeper: create, ephemeral and sequential).
struct Create {
  std::string parent;
  Mode mode{};             ///< what for: part of the key's name
  std::uint64_t mark = 0;  ///< part of its name too, by which its maker knows it again (ZooKeeper, recipes: the GUID)
  std::uint32_t permits = 1;  ///< Mode::together: how many must meet
  bool once = false;          ///< only if the session has none there yet (etcd: if its create revision is 0)
  ORRERY_DESCRIBE_AS("CreateKey", Create, parent, mode, mark, permits, once);
};
/// The keys under `parent`.
struct List {
  std::string parent;
  ORRERY_DESCRIBE_AS("ListKeys", List, parent);
};
/// Answered once this key is gone.
struct AwaitGone {
  std::string parent;
  Token created{};  ///< which key
  ORRERY_DESCRIBE(AwaitGone, parent, created);
};
/// Removes a key of the asker's own.
struct Remove {
  std::string parent;
  Token created{};  ///< which; 0: the one that has this mark, if it was made
  std::uint64_t mark = 0;
  ORRERY_DESCRIBE_AS("RemoveKey", Remove, parent, created, mark);
};
/// Makes the asker's session the owner of a key that has none (Consul: acquire; Chubby: Acquire).
struct Own {
  std::string parent;
  ORRERY_DESCRIBE_AS("OwnKey", Own, parent);
};
/// Gives it up again.
struct Disown {
  std::string parent;
  ORRERY_DESCRIBE_AS("DisownKey", Disown, parent);
};
/// Answered once the key's owner has changed since it had this index (Consul: a blocking query).
struct AwaitChange {
  std::string parent;
  Token index{};
  ORRERY_DESCRIBE(AwaitChange, parent, index);
};

/// Raises the parent's own flag, which stays (ZooKeeper: a regular node).
struct RaiseFlag {
  std::string parent;
  ORRERY_DESCRIBE(RaiseFlag, parent);
};
/// Answered once the flag is up.
struct AwaitFlag {
  std::string parent;
  ORRERY_DESCRIBE(AwaitFlag, parent);
};

/// A key that a session has made.
struct ChildKey {
  kv::SessionId session{};
  Mode mode{};
  std::uint64_t mark = 0;
  std::uint32_t permits = 1;
  Token created{};             ///< revision of the table at which it was made: no other key ever has it
  std::uint64_t sequence = 0;  ///< its number under its parent
  ORRERY_DESCRIBE(ChildKey, session, mode, mark, permits, created, sequence);
};
/// To List: the keys in the order in which they were made.
struct Children {
  std::vector<ChildKey> keys;
  ORRERY_DESCRIBE(Children, keys);
};
/// The key that Create made, or found to be there.
struct Created {
  ChildKey key;
  ORRERY_DESCRIBE_AS("CreatedKey", Created, key);
};
/// To Own: the key has an owner, or is under a lock-delay.
struct Busy {
  Token index{};
  bool delayed = false;
  ORRERY_DESCRIBE(Busy, index, delayed);
};

}  // namespace orrery::locking
