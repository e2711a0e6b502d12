// What a record of etcd says before any search. An answer that tells a revision has its place: who wrote made that
// revision, who did not came between it and the next. Left to find is who made the revisions that no answer claims, the
// gaps, and where the few answers without a revision belong.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/history/etcd_record.hpp"

namespace orrery::history::etcd {

/// In this order they are looked at within a revision.
enum class Role : std::uint8_t {
  writer,      ///< made the revision that it tells
  changer,     ///< took effect, and may have changed something: leases, compactions, partial answers
  observer,    ///< took effect, and changed nothing
  unanswered,  ///< may take effect, and change something
  idle,        ///< says nothing and changes nothing
};

class Survey {
 public:
  /// The record must outlive it. `from`: nothing is known of the beginning, and answers about earlier revisions are
  /// left out; what is wrong with the rest is wrong with the whole.
  Survey(const Record& own, std::optional<Revision> from);

  /// The writer of a revision; nobody: it is a gap, or from before the record.
  [[nodiscard]] std::uint32_t writer_of(Revision revision) const;
  [[nodiscard]] bool is_gap(Revision revision) const { return revision > first && writer_of(revision) == nobody; }
  /// How many gaps there are after `from`, up to and with `to`.
  [[nodiscard]] std::int64_t gaps(Revision from, Revision to) const {
    return to - from - (written(to) - written(from));
  }
  /// Whether the request may be what made a gap.
  [[nodiscard]] bool may_fill_gap(std::uint32_t request) const;
  /// The revision that the request has to find or make; 0: any.
  [[nodiscard]] Revision told(std::uint32_t request) const {
    return roles[request] <= Role::observer ? record.requests[request].answer.revision : 0;
  }

  const Record& record;
  Revision first = 1;                  ///< of the store at the beginning
  std::optional<Revision> unknown_at;  ///< the same, if nothing else is known of it
  Revision last = 1;                   ///< what is written later, no answer depends on
  std::vector<Role> roles;             ///< by request
  // Requests by their index.
  std::vector<std::uint32_t> by_return;   ///< all that took effect
  std::vector<std::uint32_t> placed;      ///< those of them that tell a revision: by it, by role, by call
  std::vector<std::uint32_t> loose;       ///< the others, by call
  std::vector<std::uint32_t> writers;     ///< by revision
  std::vector<std::uint32_t> ranges;      ///< with a whole answer, by the revision that they looked at
  std::vector<std::uint32_t> unanswered;  ///< by call
  /// By request: an unanswered one that was called earlier and that no answer can tell from it; or nobody.
  std::vector<std::uint32_t> elder_twins;
  std::set<LeaseId> granted;  ///< by an answer, and so not there at first
  // What some answer or condition can tell apart.
  std::vector<bool> is_shown;                     ///< by value
  std::set<std::pair<Key, Revision>> named_gaps;  ///< a key, and a gap at which it is said or asked to have been put
  bool has_versions = false;
  bool has_partial_answers = false;

 private:
  void begin_anywhere(Revision from);
  void put_in_order();
  void note_what_is_shown();
  void find_twins();
  [[nodiscard]] std::int64_t written(Revision up_to) const;
};

}  // namespace orrery::history::etcd
