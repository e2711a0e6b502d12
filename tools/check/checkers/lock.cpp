// Checks mutual exclusion. A client relies on a lock from the completion of its acquire to the invocation of its
// release, and two such intervals must not overlap. Operations with an unknown outcome prove nothing here, because a
// server frees the locks of a session that has ended.
#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/check/checkers/checkers.hpp"
#include "tools/check/checkers/coverage.hpp"

namespace orrery::checkers {
namespace {

struct Tenure {
  const Op* acquire = nullptr;
  const Op* release = nullptr;
  const Op* last_release = nullptr;  // differs if that one failed and was retried

  [[nodiscard]] bool is_over() const { return last_release != nullptr && last_release->has_ended(); }
  /// Whether the server agreed to the very end that the client held the lock.
  [[nodiscard]] bool is_confirmed() const {
    return is_over() && last_release->is_ok() && last_release->result != false && last_release->result != 0;
  }
  [[nodiscard]] history::Position end() const { return release == nullptr ? history::never : release->invoked.order; }
};

bool is_granted(const Op& op) { return op.name == "acquire" && op.is_ok() && op.result != false; }

/// In the order in which they began.
std::vector<Tenure> tenures_in(const Ops& ops, Findings& findings) {
  std::vector<Tenure> tenures;
  std::map<std::string, std::size_t> open;  // by process
  for (const auto& [op, is_completion] : events_of(ops)) {
    if (is_completion && is_granted(*op)) {
      open[op->process] = tenures.size();
      tenures.push_back({op});
    } else if (!is_completion && open.contains(op->process)) {
      Tenure& own = tenures[open.at(op->process)];
      const bool releases = op->name == "release";
      if (releases && own.release == nullptr) own.release = op;
      if (releases) own.last_release = op;
      const bool may_retry = releases && op->outcome == Outcome::fail;
      if (own.release != nullptr && !may_retry) open.erase(op->process);
    }
  }
  // Redis's SET NX returns null if the lock is taken, while other clients return it for a grant. Only a successful
  // release shows which it is.
  const auto lacks_result = [](const Tenure& each) { return each.acquire->result.is_null(); };
  const bool null_grants =
      std::ranges::any_of(tenures, [&](const Tenure& each) { return lacks_result(each) && each.is_confirmed(); });
  if (!null_grants && std::erase_if(tenures, lacks_result) > 0) findings.ambiguity = tools::null_acquire_reason;
  return tenures;
}

void report_overlap(const Tenure& first, const Tenure& second, Findings& findings) {
  const bool is_confirmed = first.is_confirmed() && second.is_confirmed();
  findings.add(is_confirmed ? "two-holders" : "expired", *second.acquire,
               fmt::format("{} acquired the lock {}, but {} had acquired it {} and {}{}", second.acquire->process,
                           when(second.acquire->ended), first.acquire->process, when(first.acquire->ended),
                           first.release == nullptr ? "never released it"
                                                    : "began to release it only " + when(first.release->invoked),
                           is_confirmed ? "" : "; not both releases succeeded, so a lease may have expired"),
               {first.acquire});
}

/// Null if the grant has none. Many JSON encoders write 64-bit integers as strings.
Json token_of(const Op& grant) {
  if (const auto large = sim::number_in<std::uint64_t>(as_name(grant.result))) return *large;
  const std::optional<std::int64_t> number = sim::number_in<std::int64_t>(as_name(grant.result));
  return number ? Json(*number) : Json();
}

void check_tokens(const Ops& ops, Findings& findings) {
  const Op* highest = nullptr;
  for (const auto& [op, is_completion] : events_of(ops)) {
    if (!is_granted(*op) || token_of(*op).is_null()) continue;
    const bool is_higher = highest == nullptr || token_of(*highest) < token_of(*op);
    if (is_completion && is_higher) highest = op;
    if (!is_completion && !is_higher)
      findings.add("stale-token", *op,
                   fmt::format("{} returned the fencing token {}, after {} had returned {}", mention(*op),
                               brief(op->result), mention(*highest), brief(highest->result)),
                   {highest});
  }
}

}  // namespace

Findings check_lock(const Ops& ops, const Settings& settings) {
  Findings findings;
  std::vector<Tenure> holders;
  for (const Tenure& next : tenures_in(ops, findings)) {
    std::erase_if(holders, [&](const Tenure& each) {
      return each.end() < next.acquire->ended.order || each.acquire->process == next.acquire->process;
    });
    for (const Tenure& holder : holders)
      if (settings.is_complete || (holder.is_over() && next.is_over())) report_overlap(holder, next, findings);
    holders.push_back(next);
  }
  check_tokens(ops, findings);
  return findings;
}

}  // namespace orrery::checkers
