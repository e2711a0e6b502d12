// The storage: resources that locks are there to guard. With fencing it refuses a write whose token is older than one
// that it has seen, and that is the only thing that protects a resource from a holder who is late.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/locking/protocol/storage_rules.hpp"
#include "algorithms/process/process.hpp"

namespace orrery::locking {

/// A write that is taken once it is on disk.
struct Pending {
  Lsn lsn{};
  NodeId client = no_node;
  Write write;
  ORRERY_DESCRIBE(Pending, lsn, client, write);
};

struct Resource {
  std::string name;
  std::string value;
  Token max_token{};        ///< the greatest that it has seen
  NodeId writer = no_node;  ///< of the value
  std::vector<Pending> pending;
  ORRERY_DESCRIBE(Resource, name, value, max_token, writer, pending);
};

struct ByName {
  using is_transparent = void;
  bool operator()(const Resource& a, const Resource& b) const { return a.name < b.name; }
  bool operator()(const Resource& a, const std::string& b) const { return a.name < b; }
  bool operator()(const std::string& a, const Resource& b) const { return a < b.name; }
};
using Resources = std::set<Resource, ByName>;

struct StorageFace {
  std::uint64_t accepted = 0;  ///< writes, since it was last started
  std::uint64_t fenced = 0;    ///< writes that were refused
  ORRERY_DESCRIBE_AS("LockStorageFace", StorageFace, accepted, fenced);
};

class Storage final : public ProcessOf<Storage, StorageWire> {
 public:
  Storage(bool fencing, std::shared_ptr<const StorageRules> rules) : fencing_(fencing), rules_(std::move(rules)) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context&, TimerId) override {}
  void on_durable(Context& context, Lsn upto) override;
  void on(Context& context, NodeId from, const Write& write);

  [[nodiscard]] StorageFace face() const { return face_; }

  Resources state;

 private:
  /// Calls `change` with the resource, which is added if it is new.
  template <class Change>
  void update(const std::string& name, Change change);
  void write_to(Context& context, Resource& resource, NodeId from, const Write& write);
  void answer_durable(Context& context, Resource& resource, Lsn upto);

  bool fencing_;
  std::shared_ptr<const StorageRules> rules_;
  StorageFace face_;
  std::set<std::string> unsynced_;  ///< the resources that have pending writes
};

}  // namespace orrery::locking
