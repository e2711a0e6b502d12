// The claims about picks: who may be picked, with which weight, and how often in a period.
#include <algorithm>
#include <chrono>
#include <numeric>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/invariants/judge.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::balancing {

void BalancingJudge::judge_dispatch(const Step& step, Books& books, const Dispatched& fact, Verdicts& verdicts) const {
  const Slot slot = slot_of(fact.backend);
  SeenBackend& backend = books.backends[slot];
  ++backend.active;
  backend.asked = step.now;
  ++books.active;
  books.retries += fact.retry ? 1U : 0U;

  const bool panic = panics_now(books);
  check(verdicts, step, Claim::left_alone, backend.pooled,
        [&] { return cited(step.world, "the balancer sends a request to {}, which is out of service", fact.backend); });
  check(verdicts, step, Claim::healthy_first, fact.available == books.available, [&] {
    return fmt::format("the balancer counts {} of {} backends as available, but its health checks show {}",
                       fact.available, books.backends.size(), books.available);
  });
  check(verdicts, step, Claim::healthy_first, panic || backend.available(), [&] {
    return cited(step.world, "the balancer sends a request to {}, which is {}", fact.backend,
                 backend.ejected ? "ejected" : "down");
  });
  check(verdicts, step, Claim::panic_fails_open, fact.panic == panic, [&] {
    return fmt::format("the balancer chooses among {} backends, although {} of {} are available",
                       fact.panic ? "all" : "the available", books.available, books.backends.size());
  });
  if (panic) reach(verdicts, Claim::panic);
  if (fact.retry && books.options->retries_elsewhere()) books.upset_cycle();
  // Whatever the point at which the balancer's counters began anew, each run of picks as long as a period is exact.
  if (!books.exact && step.now >= books.exact_from) weigh(books, step.now);
  judge_weight(step, books, fact, verdicts);
  if (books.options->balancer.policy == PolicyKind::weighted_round_robin || verdicts.is_named(Claim::wrr_exact))
    judge_period(step, books, slot, verdicts);
}

void BalancingJudge::judge_weight(const Step& step, const Books& books, const Dispatched& fact,
                                  Verdicts& verdicts) const {
  const Options& options = *books.options;
  const Slot slot = slot_of(fact.backend);
  const SeenBackend& backend = books.backends[slot];
  if (backend.grows) {
    const Duration since = step.now - backend.back;
    // Its clock may be a little ahead of true time.
    const Duration ahead = since + since / 50 + std::chrono::milliseconds(10);
    const bool grown =
        within_growth(fact.weight, weight_of(slot), ahead, options.slow_start.window, options.slow_start.least);
    check(verdicts, step, Claim::slow_start, grown, [&] {
      return cited(step.world,
                   "the balancer chooses {} with a weight of {} out of 1000, {} ms after that backend recovered",
                   fact.backend, fact.weight, since / std::chrono::milliseconds(1));
    });
  }
  const bool has_bound = options.balancer.policy == PolicyKind::bounded_hash || verdicts.is_named(Claim::load_bounded);
  if (!has_bound || !books.exact) return;
  const bool bounded = within_bound(fact.active, books.active, options.balancer.load_factor,
                                    weight_of(slot) / books.common, books.weights);
  check(verdicts, step, Claim::load_bounded, bounded, [&] {
    return cited(
        step.world,
        "the balancer overloads {}, which now has {} of all {} active attempts although that backend's weight is only "
        "{} out of a total of {}",
        fact.backend, fact.active, books.active, weight_of(slot) / books.common, books.weights);
  });
}

void BalancingJudge::judge_period(const Step& step, Books& books, Slot slot, Verdicts& verdicts) const {
  if (!books.exact) return;
  ++books.backends[slot].picks;
  if (++books.picks < books.period) return;
  const bool panic = panics_now(books);
  for (Slot each = 0; each < books.backends.size(); ++each) {
    SeenBackend& backend = books.backends[each];
    const bool candidate = panic ? backend.pooled : backend.available();
    const std::uint64_t due = candidate ? weight_of(each) / books.common : 0;
    check(verdicts, step, Claim::wrr_exact, backend.picks == due, [&] {
      return cited(
          step.world,
          "the balancer chose {} {} times in a round-robin cycle of {} requests, but the backend's weight requires {}",
          config_->backends[each], backend.picks, books.period, due);
    });
    backend.picks = 0;
  }
  books.picks = 0;
}

/// A backend may have become available, or have ceased to be.
void BalancingJudge::book_change(const Step& step, Books& books, Slot slot, bool was_available) const {
  SeenBackend& backend = books.backends[slot];
  const bool is_available = backend.available();
  if (was_available == is_available) return;
  const bool all_were = all_are_candidates(books);
  books.available = is_available ? books.available + 1 : books.available - 1;
  if (!all_were || !all_are_candidates(books)) books.lowered = false;
  if (is_available && books.options->slow_start.window > Duration::zero()) {
    backend.grows = true;
    backend.back = step.now;
  }
  weigh(books, step.now);
}

/// Candidates or weights have changed, and with them what a period is.
void BalancingJudge::weigh(Books& books, Duration now) const {
  // The balancer's clock may be a little behind.
  const Duration window = books.options->slow_start.window;
  const Duration grown = window + window / 20 + std::chrono::milliseconds(50);
  const bool panic = panics_now(books);
  books.exact = !books.lowered;
  books.exact_from = books.lowered ? Duration::max() : Duration{};
  std::uint64_t sum = 0;
  books.common = 0;
  for (Slot slot = 0; slot < books.backends.size(); ++slot) {
    SeenBackend& backend = books.backends[slot];
    backend.picks = 0;
    backend.grows = backend.grows && now - backend.back < grown;
    if (backend.grows) {
      books.exact = false;
      books.exact_from = std::max(books.exact_from, backend.back + grown);
    }
    if (panic ? !backend.pooled : !backend.available()) continue;
    sum += weight_of(slot);
    books.common = std::gcd(books.common, std::uint64_t{weight_of(slot)});
  }
  books.common = std::max<std::uint64_t>(books.common, 1);
  books.weights = books.period = sum / books.common;
  books.picks = 0;
}

}  // namespace orrery::balancing
