// Quorums of a Raft configuration whose members are known only by their IDs (Ongaro's thesis, chapter 4).
#pragma once

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>

namespace orrery::spec {

using ServerIds = std::set<std::string, std::less<>>;

struct RaftVoters {
  ServerIds current{};
  ServerIds old{};  ///< not empty in a joint configuration

  bool operator==(const RaftVoters&) const = default;

  [[nodiscard]] bool contains(const std::string& id) const { return current.contains(id) || old.contains(id); }

  /// Whether the servers whose IDs satisfy `is_in` include a majority of each half.
  template <class Predicate>
  [[nodiscard]] bool has_quorum(const Predicate& is_in) const {
    const auto has_majority = [&](const ServerIds& half) {
      return 2 * std::ranges::count_if(half, is_in) > std::ssize(half);
    };
    return has_majority(current) && (old.empty() || has_majority(old));
  }

  /// Whether every quorum of this configuration shares a server with every quorum of `other`.
  [[nodiscard]] bool overlaps(const RaftVoters& other) const {
    return majorities_meet(current, other.current) || majorities_meet(current, other.old) ||
           majorities_meet(old, other.current) || majorities_meet(old, other.old);
  }

 private:
  static bool majorities_meet(const ServerIds& a, const ServerIds& b) {
    if (a.empty() || b.empty()) return false;
    const std::ptrdiff_t shared = std::ranges::count_if(a, [&](const std::string& id) { return b.contains(id); });
    const auto shared_in_majority = [shared](const ServerIds& ids) {
      const std::ptrdiff_t majority = std::ssize(ids) / 2 + 1;
      return std::max<std::ptrdiff_t>(majority - (std::ssize(ids) - shared), 0);
    };
    return shared_in_majority(a) + shared_in_majority(b) > shared;
  }
};

}  // namespace orrery::spec
