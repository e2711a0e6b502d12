// The claims about health and ejections: who is up by its checks, and that an ejection has a cause and an end.
#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/invariants/judge.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::balancing {

void BalancingJudge::book_check(const Step& step, Books& books, const Checked& fact, Verdicts& verdicts) const {
  const HealthOptions& rules = books.options->health;
  SeenBackend& backend = books.backends[slot_of(fact.backend)];
  // What it says of the check is held against the answer that came, or did not.
  const auto* healthy = step.kind == EventKind::deliver ? step.message->as<Healthy>() : nullptr;
  const Duration took = step.now - backend.round_sent;
  const Duration slack = rules.time_limit() / 50 + std::chrono::milliseconds(10);
  const bool answers = healthy != nullptr && step.from == fact.backend && healthy->round == backend.round;
  const bool right =
      fact.answered ? answers && took <= rules.time_limit() + slack : backend.answered_round != backend.round;
  check(verdicts, step, Claim::healthy_first, right, [&] {
    return cited(step.world, "the balancer wrongly treats the last health check of {} as {}", fact.backend,
                 fact.answered ? "answered in time" : "not answered");
  });
  if (fact.answered && fact.took > rules.time_limit()) return;  // it has been given up before
  const bool was_available = backend.available();
  backend.checks_good = fact.answered ? backend.checks_good + 1 : 0;
  backend.checks_failed = fact.answered ? 0 : backend.checks_failed + 1;
  if (fact.answered) backend.checked_well = step.event;
  if (backend.up && backend.checks_failed >= rules.unhealthy) {
    backend.up = false;
  } else if (!backend.up && backend.checks_good >= rules.healthy) {
    backend.up = true;
    reach(verdicts, Claim::came_back);
  }
  book_change(step, books, slot_of(fact.backend), was_available);
}

void BalancingJudge::judge_ejection(const Step& step, Books& books, const Ejected& fact, Verdicts& verdicts) const {
  SeenBackend& backend = books.backends[slot_of(fact.backend)];
  const bool was_available = backend.available();
  judge_cause(step, books, fact, verdicts);
  const OutlierOptions& rules = books.options->outlier;
  // So many that they add up to the longest, and one more while they do not yet.
  if (rules.base * std::int64_t{backend.ejections} < std::max(rules.longest, rules.base) + rules.base)
    ++backend.ejections;
  check(verdicts, step, Claim::ejection_timed, fact.times == backend.ejections, [&] {
    return cited(step.world, "the balancer counts {} ejections of {}, but the correct count is {}", fact.times,
                 fact.backend, backend.ejections);
  });
  backend.ejected = true;
  backend.ejected_at = step.now;
  book_change(step, books, slot_of(fact.backend), was_available);
  const auto count = static_cast<std::uint64_t>(std::count_if(books.backends.begin(), books.backends.end(),
                                                              [](const SeenBackend& each) { return each.ejected; }));
  const std::uint64_t limit = std::max<std::uint64_t>(
      books.backends.size() * static_cast<std::uint64_t>(rules.share.parts_per_billion) / 1'000'000'000,
      rules.always_one ? 1 : 0);
  check(verdicts, step, Claim::ejected_share_capped, count <= limit, [&] {
    return fmt::format("{} of {} backends are ejected; the limit is {}", count, books.backends.size(), limit);
  });
  reach(verdicts, Claim::ejection);
}

void BalancingJudge::judge_cause(const Step& step, const Books& books, const Ejected& fact, Verdicts& verdicts) const {
  const OutlierOptions& rules = books.options->outlier;
  const SeenBackend& backend = books.backends[slot_of(fact.backend)];
  if (fact.cause == EjectionCause::errors) {
    check(verdicts, step, Claim::ejection_caused,
          !backend.ejected && rules.consecutive > 0 && backend.errors >= rules.consecutive, [&] {
            return cited(step.world, "the balancer ejects {} after {} consecutive errors; the threshold is {}",
                         fact.backend, backend.errors, rules.consecutive);
          });
    return;
  }
  double sum = 0;
  std::size_t count = 0;
  for (const SeenBackend& each : books.backends)
    if (each.compared) {
      sum += each.rate;
      ++count;
    }
  const double mean = sum / static_cast<double>(std::max<std::size_t>(count, 1));
  double squares = 0;
  for (const SeenBackend& each : books.backends)
    if (each.compared) squares += (each.rate - mean) * (each.rate - mean);
  const bool caused = books.swept == step.event && backend.compared && !backend.ejected && count >= rules.hosts &&
                      rules.deviations > 0 && far_below(backend.rate, mean, squares, count, rules.deviations);
  check(verdicts, step, Claim::ejection_caused, caused, [&] {
    return cited(step.world,
                 "the balancer ejects {} for its success rate of {:.3f}%, but the mean of {} backends is {:.3f}%",
                 fact.backend, backend.rate / 10'000, count, mean / 10'000);
  });
}

/// An interval is over: what was counted in it becomes rates, and who was not ejected in it is forgiven one ejection.
void BalancingJudge::book_sweep(const Step& step, Books& books) const {
  books.swept = step.event;
  for (SeenBackend& backend : books.backends) {
    backend.compared = !backend.ejected && backend.all > 0 && backend.all >= books.options->outlier.volume;
    if (backend.compared) backend.rate = static_cast<double>(std::uint64_t{backend.good} * 1'000'000 / backend.all);
    backend.good = backend.all = 0;
    if (!backend.ejected && backend.ejections > 0) --backend.ejections;
  }
}

Duration BalancingJudge::ejection_time(const Books& books, const SeenBackend& backend) const {
  const OutlierOptions& rules = books.options->outlier;
  return std::min(std::max(rules.longest, rules.base), rules.base * std::int64_t{backend.ejections});
}

void BalancingJudge::judge_readmission(const Step& step, Books& books, const Readmitted& fact,
                                       Verdicts& verdicts) const {
  SeenBackend& backend = books.backends[slot_of(fact.backend)];
  const bool was_available = backend.available();
  // Its clock may be a little ahead of true time.
  const Duration since = step.now - backend.ejected_at;
  const bool over =
      books.swept == step.event && since + since / 50 + std::chrono::milliseconds(10) >= ejection_time(books, backend);
  const bool checked = books.options->outlier.check_ends && backend.checked_well == step.event;
  check(verdicts, step, Claim::ejection_timed, backend.ejected && (over || checked), [&] {
    return cited(step.world, "the balancer ends the ejection of {} after {} ms instead of {} ms", fact.backend,
                 since / std::chrono::milliseconds(1), ejection_time(books, backend) / std::chrono::milliseconds(1));
  });
  backend.ejected = false;
  backend.errors = 0;
  book_change(step, books, slot_of(fact.backend), was_available);
}

/// At the end of an event: an interval that ends, and a good check, leave nobody ejected who should not be.
void BalancingJudge::judge_overdue(const Step& step, const Books& books, Verdicts& verdicts) const {
  if (step.kind != EventKind::timer && step.kind != EventKind::deliver) return;
  const bool sweeps = books.swept == step.event && books.swept != 0;
  const bool checks = books.options->outlier.check_ends && step.kind == EventKind::deliver &&
                      config_->slot_of[step.from.value] != Config::no_slot;
  const auto judge_one = [&](Slot slot, bool due) {
    check(verdicts, step, Claim::ejection_timed, !due, [&] {
      return cited(step.world, "the balancer still has {} ejected after {} ms", config_->backends[slot],
                   (step.now - books.backends[slot].ejected_at) / std::chrono::milliseconds(1));
    });
  };
  if (checks) {
    const Slot slot = slot_of(step.from);
    const SeenBackend& backend = books.backends[slot];
    if (backend.checked_well == step.event) judge_one(slot, backend.ejected);
  }
  if (!sweeps) return;
  for (Slot slot = 0; slot < books.backends.size(); ++slot) {
    const SeenBackend& backend = books.backends[slot];
    if (!backend.ejected) continue;
    // Its clock may be a little behind.
    const Duration time = ejection_time(books, backend);
    judge_one(slot, step.now - backend.ejected_at > time + time / 20 + std::chrono::milliseconds(50));
  }
}

}  // namespace orrery::balancing
