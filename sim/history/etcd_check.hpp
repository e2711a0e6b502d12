// Is a record of etcd linearizable, and if not, why? The revisions alone show the plainest contradictions: one that
// goes back, one that two requests made, more of them than there were requests. The search (etcd_search.hpp) decides
// the rest, and the lowest revision that no order gets through is where the explanation looks.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/history/etcd_record.hpp"

namespace orrery::history::etcd {

struct Options {
  /// The store may have had any revision, keys, leases and compaction at first. `no` is certain then too; `yes` gives
  /// what no answer shows of the beginning the benefit of the doubt (etcd_store.hpp).
  bool initial_unknown = false;
  std::uint64_t steps = 1'000'000;  ///< that a search may take, beside those that the length of the record needs
  /// Whether the caller waits no longer for a better explanation.
  std::function<bool()> is_over = {};
};

struct Finding {
  std::uint32_t offending = 0;  ///< the request whose answer has no place
  struct Shown {
    std::uint32_t request = 0;
    Revision made = 0;  ///< 0: it made no revision
  };
  std::vector<Shown> shown;  ///< in the order of their calls, the offending one too
  Key key = nobody;          ///< that it is about, if it is about one
  std::string why;           ///< in one sentence, without its end
  /// Requests that the record lacks would not mend it.
  bool holds_in_any_company = false;
  /// Some revision was made by nobody whom the record knows.
  bool lacks_writer = false;
  /// How many revisions that bear on it no answer claims; `why` speaks of the choice for them that came furthest.
  std::int64_t gaps = 0;
  bool complete = true;  ///< false: a later answer may show better what is wrong

  /// The places in `shown` of those that made a revision, in its order; without the offending one.
  [[nodiscard]] std::vector<std::size_t> writers() const;
};

struct Judgement {
  Verdict verdict = Verdict::yes;
  std::uint64_t steps = 0;
  std::optional<Finding> finding;  ///< no: always
};

[[nodiscard]] Judgement judge(const Record& record, const Options& options = {});

}  // namespace orrery::history::etcd
