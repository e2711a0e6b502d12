// A Raft server as its records describe it. This only accumulates what was reported, and checks nothing.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/spec/raft_voters.hpp"
#include "algorithms/spec/records.hpp"

namespace orrery::spec {

struct HashedEntry {
  std::uint64_t term = 0;
  std::uint64_t id = 0;  ///< a hash
  bool operator==(const HashedEntry&) const = default;
};

/// What a crash erases, or makes unknown.
struct RaftStatus {
  std::optional<RaftRole> role{};  ///< nothing: it has not reported since it started, or it has crashed
  std::optional<std::uint64_t> term{};
  std::optional<std::string> vote{};  ///< nothing: not reported in this term
  std::uint64_t commit = 0;
  std::optional<RaftVoters> voters{};
};

class RaftServer {
 public:
  /// By index, in ascending order.
  using Entries = std::vector<std::pair<std::uint64_t, HashedEntry>>;

  explicit RaftServer(std::string id) : id_(std::move(id)) {}

  /// Returns the entries after the snapshot that the record has removed or replaced. Takes time in proportion to the
  /// record's entries and to those that it removes.
  Entries apply(const RaftRecord& record);
  void crash() { status_ = {}; }
  void shut_down() { status_ = {.role = RaftRole::shutdown}; }

  [[nodiscard]] const std::string& id() const { return id_; }
  [[nodiscard]] const RaftStatus& status() const { return status_; }
  [[nodiscard]] bool is_leader() const { return status_.role == RaftRole::leader; }
  /// Also while it is down.
  [[nodiscard]] bool is_learner() const { return is_learner_; }
  /// The last index that a snapshot covers. A gap in the reported entries also stands for a snapshot.
  [[nodiscard]] std::uint64_t base() const { return std::max(base_, gap_end_); }
  [[nodiscard]] std::uint64_t last_index() const { return std::max(base(), log_.empty() ? 0 : log_.rbegin()->first); }
  /// This also has entries that the snapshot covers, which may be stale.
  [[nodiscard]] const std::map<std::uint64_t, HashedEntry>& log() const { return log_; }
  /// Null unless the log has that index, after the snapshot.
  [[nodiscard]] const HashedEntry* entry_at(std::uint64_t index) const;
  /// Whether its snapshot covers the index, or its log has this entry there.
  [[nodiscard]] bool has(std::uint64_t index, HashedEntry entry) const;

 private:
  Entries replace_entries(std::uint64_t from, const std::vector<RaftEntry>& entries);

  std::string id_;
  RaftStatus status_;
  std::map<std::uint64_t, HashedEntry> log_;
  std::uint64_t base_ = 0;
  std::uint64_t gap_end_ = 0;
  bool is_learner_ = false;
};

}  // namespace orrery::spec
