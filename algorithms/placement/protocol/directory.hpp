// The directory: it places a population of keys on the nodes by one algorithm, and again whenever an operator lets a
// node join or leave or changes its weight; it knows what moved. Nodes and operators are as simple as can be: what is
// under test is the algorithm.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/hashing/bounded_loads.hpp"
#include "algorithms/placement/protocol/messages.hpp"
#include "algorithms/placement/protocol/options.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::placement {

struct DirectoryFace {
  std::uint64_t epoch = 0;
  std::uint64_t members = 0;
  std::uint64_t moved = 0;  ///< keys that got a new owner in the last change
  ORRERY_DESCRIBE(DirectoryFace, epoch, members, moved);
};

struct NodeOf {
  NodeId node{};
  Ratio weight{};
  ORRERY_DESCRIBE(NodeOf, node, weight);
};
struct LastOrder {
  NodeId client{};
  Carried answer{};
  ORRERY_DESCRIBE(LastOrder, client, answer);
};

struct DirectoryState {
  std::uint64_t seed = 0;  ///< of the hash: another one in each run
  std::uint64_t epoch = 0;
  std::uint64_t moved = 0;
  std::vector<NodeOf> members;      ///< in the order in which they came
  Cow<std::vector<NodeId>> owners;  ///< by request
  std::vector<LastOrder> answered;
  ORRERY_DESCRIBE(DirectoryState, seed, epoch, moved, members, owners, answered);
};

/// A change of one member.
struct Change {
  enum class Kind : std::uint8_t { join, leave, weight } kind{};
  NodeId node{};
  Ratio before{};  ///< its weight; 0: it was not there
  Ratio after{};
};

class Directory final : public ProcessOf<Directory, DirectoryWire> {
 public:
  /// REQUIRES: config is not null.
  explicit Directory(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_timer(Context&, TimerId) override {}
  void on_durable(Context&, Lsn) override {}
  void on(Context& context, NodeId from, const Order& order);

  [[nodiscard]] DirectoryFace face() const { return {state.epoch, state.members.size(), state.moved}; }
  /// The placement as it is, whatever bounds its loads.
  [[nodiscard]] const hashing::AnyPlacement& placement() const {
    return bounded_ ? bounded_->placement() : *placement_;
  }
  /// Null where loads are not bounded.
  [[nodiscard]] const hashing::BoundedLoads* bounded() const { return bounded_ ? &*bounded_ : nullptr; }
  /// The last change of members; none before the first.
  [[nodiscard]] const std::optional<Change>& change() const { return change_; }

  DirectoryState state;

 private:
  /// Throws PlacementError.
  void place_first();
  /// Why it can't be done; empty: it is.
  [[nodiscard]] std::string carry_out(const Message& command);
  void apply(const Change& change);
  void find_owners();
  void find_copies(const std::vector<NodeId>& nodes, const std::vector<hashing::Slot>& bounded_owners);
  /// Places the keys again after the last change. REQUIRES: there was one.
  [[nodiscard]] KeysMoved move_keys(const std::vector<NodeOf>& old_members);
  [[nodiscard]] std::uint64_t copy_count() const;
  void remember(NodeId client, const Carried& answer);
  /// Reports the loads, and sends each node its share. `what` describes the change, if there was one.
  void tell(Context& context, const std::optional<KeysMoved>& moved, const std::string& what) const;
  void show_ring(Context& context, const hashing::Ring& ring, const std::string& what) const;

  std::shared_ptr<const Config> config_;
  std::optional<hashing::AnyPlacement> placement_;
  std::optional<hashing::BoundedLoads> bounded_;
  std::optional<Change> change_;
  Cow<std::vector<NodeId>> copies_;  // `replicas` for each request, its owner first; no_node if members are too few
};

/// A node that holds keys.
enum class HolderRole : std::uint8_t { outside, holder };

struct HolderFace {
  HolderRole role{};
  std::uint64_t epoch = 0;
  std::uint64_t keys = 0;
  Ratio share{};
  ORRERY_DESCRIBE(HolderFace, role, epoch, keys, share);
};

class Holder final : public ProcessOf<Holder, HolderWire> {
 public:
  void on_start(Context&, const Durable&) override {}
  void on_timer(Context&, TimerId) override {}
  void on_durable(Context&, Lsn) override {}
  void on(Context&, NodeId, const Share& share) {
    if (share.epoch >= state.epoch) state = share;
  }
  [[nodiscard]] HolderFace face() const {
    return {state.member ? HolderRole::holder : HolderRole::outside, state.epoch, state.keys, state.share};
  }
  Share state;
};

struct OperatorFace {
  std::uint64_t orders = 0;
  ORRERY_DESCRIBE(OperatorFace, orders);
};
struct OperatorState {
  std::uint64_t orders = 0;
  OperationId operation{};  ///< 0: none
  Message order;
  Monotonic deadline{};
  ORRERY_DESCRIBE(OperatorState, orders, operation, order, deadline);
};

/// Who gives orders, and gives them again until they are answered.
class Operator final : public ProcessOf<Operator, OperatorWire> {
 public:
  static constexpr TimerId retry_timer{0};
  explicit Operator(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  void on_start(Context& context, const Durable&) override {
    state.orders = config_->session_of_boot(context.boot_number()) << 32U;
  }
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  void on_operation(Context& context, const Operation& operation) override;
  void on(Context& context, NodeId from, const Carried& carried);
  [[nodiscard]] OperatorFace face() const { return {state.orders & 0xffff'ffffU}; }
  OperatorState state;

 private:
  std::shared_ptr<const Config> config_;
};

}  // namespace orrery::placement
