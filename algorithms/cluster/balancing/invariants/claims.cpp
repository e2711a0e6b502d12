// The claims, and the books of requests: the judge books every request, attempt, check and ejection, and compares.
#include "algorithms/cluster/balancing/invariants/claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/invariants/judge.hpp"
#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::balancing {

std::span<const ClaimInfo> claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("Requests go to healthy backends first",
             {"cluster.healthy_first",
              step,
              "A balancer tracks which backends have failed their health checks or have been ejected as outliers. It "
              "sends them no requests, unless so few backends are available that it uses all of them (Envoy's panic "
              "mode).",
              {}}),
      titled("Panic mode uses all backends", {"cluster.panic_fails_open",
                                              step,
                                              "A balancer chooses among all backends (panic mode) if and only if too "
                                              "few are available, and does not refuse a request for lack of a backend.",
                                              {}}),
      titled("Balancers count active requests correctly",
             {"cluster.active_counts",
              step,
              "A balancer's count of active requests at a backend equals the number that it has sent there and has not "
              "seen complete.",
              {}}),
      titled(
          "Each request is answered once",
          {"cluster.requests_conserved",
           step,
           "Each request is answered once: the number received equals the number answered plus the number in flight.",
           {}}),
      titled(
          "Weighted round robin follows its weights",
          {"cluster.wrr_exact",
           step,
           "In each cycle, smooth weighted round robin chooses every backend exactly as often as its weight requires.",
           {},
           "balancer.policy=weighted_round_robin"}),
      titled("No backend exceeds its load bound", {"cluster.load_bounded",
                                                   step,
                                                   "Under consistent hashing with bounded loads, no backend gets more "
                                                   "than the load factor times its fair share, rounded up.",
                                                   {},
                                                   "balancer.policy=bounded_hash"}),
      titled("A recovered backend starts slowly",
             {"cluster.slow_start",
              step,
              "During slow start, a recovered backend's weight rises gradually. The weight that a balancer uses never "
              "exceeds the value that it should have reached by then.",
              {},
              "slow_start.window"}),
      titled("Ejected backends never exceed the maximum fraction",
             ClaimInfo{"cluster.ejected_share_capped",
                       step,
                       "The fraction of backends that are ejected never exceeds the configured maximum.",
                       {}}),
      titled("Only outliers are ejected",
             {"cluster.ejection_caused",
              step,
              "A backend is ejected only after enough consecutive errors since its last ejection, or if its success "
              "rate in the last interval was far below that of the others.",
              {}}),
      titled("Ejections end on time",
             {"cluster.ejection_timed",
              step,
              "An ejected backend returns at the first outlier detection sweep after its ejection time has passed, or "
              "after a successful health check, and neither earlier nor later.",
              {}}),
      titled("The circuit breaker enforces its limits",
             {"cluster.circuit_holds",
              step,
              "The numbers of active attempts and of pending requests never exceed the circuit breaker's limits.",
              {}}),
      titled("Retries stay within their budget",
             {"cluster.retries_in_budget",
              step,
              "Active retries never exceed the retry budget (a fraction of the requests in flight) or the configured "
              "minimum, whichever is greater.",
              {},
              "retry.attempts"}),
      titled("Backends out of service get no requests",
             {"cluster.left_alone",
              step,
              "A backend that an operator has removed, or has not yet added, receives no requests.",
              {}}),
      titled("Successful responses reach their clients", {"cluster.answer_passed_on",
                                                          step,
                                                          "A successful response that the balancer still waits for is "
                                                          "forwarded unchanged to the client that sent the request, "
                                                          "even if the backend is being drained.",
                                                          {},
                                                          {},
                                                          true}),
      titled("Service recovers after the faults stop",
             {"cluster.recovers", eventually,
              "After faults and overload stop, requests succeed as they did before: there is no metastable failure.",
              std::chrono::seconds(10)}),
      sometimes_claim("cluster.ejection", "A backend is ejected as an outlier.",
                      "one backend fails requests while the others do not: use the fault `flaky`, or set "
                      "`error.share` for one node",
                      "outlier.interval"),
      titled("A balancer enters panic mode",
             sometimes_claim(
                 "cluster.panic", "A balancer enters panic mode and chooses among all backends, available or not.",
                 "so many backends are down that the available fraction falls below the option `balancer.panic`",
                 "balancer.panic")),
      sometimes_claim(
          "cluster.circuit_open", "A circuit breaker refuses a request.",
          "more load than `circuit.requests` and `circuit.pending` allow: a higher `rate`, or slow backends"),
      sometimes_claim(
          "cluster.retry_refused", "A retry is refused because the retry budget is exhausted.",
          "many failed attempts at once: backends that are flaky or down, and a small `retry.budget` and `retry.min`",
          "retry.attempts"),
      sometimes_claim(
          "cluster.came_back", "A backend that was down is up again.",
          "a backend fails `health.unhealthy` health checks in a row, and then passes `health.healthy` in a row",
          "health.checks"),
      sometimes_claim(
          "cluster.queue_full", "A backend refuses a request because its queue is full.",
          "more load than the backends can serve, for long enough to fill `queue`: a higher `rate`, or `slow`"),
      titled("A draining backend completes a pending request",
             sometimes_claim("cluster.leaver_drained",
                             "A backend that is being drained completes a request that it had already received.",
                             "run the operation `leave` for a backend that is serving requests", "workload=pool")),
      titled("Operator commands end", {"cluster.commands_end",
                                       step,
                                       "A balancer answers every join and leave that it receives, and a backend that "
                                       "leaves is drained within twice `balancer.timeout`.",
                                       {},
                                       "workload=pool"}),
      titled("Only allowed retries are made",
             {"cluster.retries_allowed",
              step,
              "A balancer retries only the failures that its options name, at most `retry.attempts` times for a "
              "request, and with `retry.once_per_backend` never at a backend that has failed that request.",
              {},
              "retry.attempts"}),
  };
  static_assert(infos.size() == claim_count);
  return infos;
}

bool BalancingJudge::concerns(const Step& step) const {
  if (step.kind == EventKind::durable) return false;
  if (step.kind == EventKind::fault) return ghost_->has_run_out;
  return config_->balancer_of[step.node.value] != Config::no_slot || runs_out(step, *config_);
}

void BalancingJudge::open_books(const Step& step, Books& books) const {
  auto orders = std::exchange(books.orders, {});
  const Lsn durable = step.world.truly_durable(step.node);
  std::erase_if(orders, [&](const auto& each) { return each.first > durable; });
  books = {};
  books.options = &config_->options_of(step.node);
  SeenBackend fresh;
  fresh.by_checks = books.options->trust.checks();
  fresh.checks_failed = books.options->health.initial_failures();
  books.backends.assign(config_->backends.size(), fresh);
  for (Slot slot = 0; slot < books.backends.size(); ++slot)
    books.backends[slot].pooled = !config_->backend_options[slot].standby;
  for (const auto& [lsn, order] : orders) books.backends[slot_of(order.backend)].pooled = order.in;
  books.orders = std::move(orders);
  books.available = books.pooled = static_cast<std::uint64_t>(std::count_if(
      books.backends.begin(), books.backends.end(), [](const SeenBackend& backend) { return backend.pooled; }));
  weigh(books, step.now);
}

void BalancingJudge::judge(const Step& step, Verdicts& verdicts) {
  Ghost& ghost = ghost_.write();
  if (!ghost.begun) {
    ghost.begun = true;
    ghost.books.resize(config_->balancers.size());
    for (auto claim = static_cast<std::size_t>(Claim::ejection);
         claim <= static_cast<std::size_t>(Claim::leaver_drained); ++claim)
      verdicts.reach(claim, false);
    verdicts.hold(Claim::recovers, true);  // see service()
  }
  const std::uint32_t balancer = config_->balancer_of[step.node.value];
  if (step.kind == EventKind::fault || balancer == Config::no_slot) {
    ghost.has_run_out = step.kind != EventKind::fault;
    return;
  }
  Books& books = ghost.books[balancer];
  if (step.kind == EventKind::start) open_books(step, books);
  judge_balancer(step, books, verdicts);
  if (books.pooled == 0) ghost.has_run_out = true;
}

void BalancingJudge::judge_balancer(const Step& step, Books& books, Verdicts& verdicts) const {
  const auto* served = step.kind == EventKind::deliver ? step.message->as<Served>() : nullptr;
  const NodeId client = served != nullptr ? awaiting(books, *served, step.from) : no_node;
  if (step.kind == EventKind::deliver) {
    if (step.message->as<Request>() != nullptr) ++books.received;
    const Duration in_time = books.options->health.time_limit() * 49 / 50 - std::chrono::milliseconds(10);
    if (const auto* healthy = step.message->as<Healthy>()) {
      SeenBackend& backend = books.backends[slot_of(step.from)];
      if (healthy->round == backend.round && step.now - backend.round_sent <= in_time)
        backend.answered_round = backend.round;
    }
    if (served != nullptr && served->status == Status::connection_refused)
      if (const auto attempt = books.attempts.find(served->attempt); attempt != books.attempts.end())
        attempt->second.is_refused = true;
  }
  // A sweep changes several backends at once, although its facts come one by one.
  const bool may_stay_upset = books.lowered && all_are_candidates(books);
  const auto pooled_before = books.pooled;
  for (const Effect& effect : step.effects) {
    if (const auto* send = std::get_if<Send>(&effect)) {
      follow_message(step, books, *send, verdicts);
      if (send->message.as<Response>() == nullptr) continue;
      ++books.answered;
      check(verdicts, step, Claim::requests_conserved, books.answered <= books.received, [&] {
        return fmt::format("the node has received {} requests and answered {}", books.received, books.answered);
      });
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      if (const auto* order = append->record.as<Pooled>()) book_order(step, books, append->lsn, *order);
    } else if (const auto* observe = std::get_if<Observe>(&effect)) {
      judge_fact(step, books, observe->fact, verdicts);
    }
  }
  if (may_stay_upset && books.pooled == pooled_before && all_are_candidates(books)) books.upset_cycle();
  check(verdicts, step, Claim::active_counts, books.said.empty(), [&] {
    return cited(step.world, "the balancer reports that it sent a request to {}, but did not send one",
                 books.said.front().backend);
  });
  judge_overdue(step, books, verdicts);
  check_commands(step, books, verdicts);
  if (served != nullptr && client != no_node) judge_passing(step, books, *served, client, verdicts);
}

void BalancingJudge::check_commands(const Step& step, const Books& books, Verdicts& verdicts) const {
  const auto* request = step.kind == EventKind::deliver ? step.message->as<Request>() : nullptr;
  if (request != nullptr && is_pool_command(request->command)) {
    const bool is_answered = std::ranges::any_of(step.effects, [&](const Effect& effect) {
      const auto* send = std::get_if<Send>(&effect);
      const auto* response = send != nullptr && send->to == step.from ? send->message.as<Response>() : nullptr;
      return response != nullptr && response->serial == request->serial;
    });
    check(verdicts, step, Claim::commands_end, is_answered,
          [&] { return cited(step.world, "the balancer does not answer a command from {}", step.from); });
  }
  const auto is_draining = [](const SeenBackend& backend) { return !backend.pooled && backend.active > 0; };
  if (step.kind != EventKind::timer || std::ranges::none_of(books.backends, is_draining) ||
      step.world.timer_is_late(step.node))
    return;
  for (const SeenAttempt& attempt : books.attempts | std::views::values)
    if (!books.backends[slot_of(attempt.backend)].pooled)
      check(verdicts, step, Claim::commands_end, step.now - attempt.sent <= 2 * books.options->balancer.timeout, [&] {
        return cited(step.world, "{} has left, but a request to it is still active after {}", attempt.backend,
                     print_duration(step.now - attempt.sent));
      });
}

/// The client that a good answer is owed to; no_node: it is no good one, or its attempt is over.
NodeId BalancingJudge::awaiting(const Books& books, const Served& served, NodeId backend) {
  if (served.status != Status::ok) return no_node;
  const auto attempt = books.attempts.find(served.attempt);
  return attempt != books.attempts.end() && attempt->second.backend == backend ? attempt->second.client : no_node;
}

void BalancingJudge::judge_passing(const Step& step, const Books& books, const Served& served, NodeId client,
                                   Verdicts& verdicts) const {
  const bool passed = std::ranges::any_of(step.effects, [&](const Effect& effect) {
    const auto* send = std::get_if<Send>(&effect);
    const auto* response = send != nullptr && send->to == client ? send->message.as<Response>() : nullptr;
    return response != nullptr && response->status == Status::ok && response->result == served.result;
  });
  const bool leaves = !books.backends[slot_of(step.from)].pooled;
  check(verdicts, step, Claim::answer_passed_on, passed, [&] {
    return cited(step.world, "the balancer does not forward to {} the response from {}{}", client, step.from,
                 leaves ? ", which is being drained" : "");
  });
  if (leaves) reach(verdicts, Claim::leaver_drained);
}

void BalancingJudge::book_order(const Step& step, Books& books, Lsn lsn, const Pooled& order) const {
  books.orders.emplace_back(lsn, order);
  SeenBackend& backend = books.backends[slot_of(order.backend)];
  const bool was_available = backend.available();
  backend.pooled = order.in;
  books.pooled = order.in ? books.pooled + 1 : books.pooled - 1;
  book_change(step, books, slot_of(order.backend), was_available);
  weigh(books, step.now);
}

/// What leaves the balancer for a backend.
void BalancingJudge::follow_message(const Step& step, Books& books, const Send& send, Verdicts& verdicts) const {
  if (const auto* round = send.message.as<Check>()) {
    SeenBackend& backend = books.backends[slot_of(send.to)];
    if (round->round > backend.round) backend.round_sent = step.now;
    backend.round = std::max(backend.round, round->round);
  }
  const auto* serve = send.message.as<Serve>();
  if (serve == nullptr) return;
  const bool said =
      !books.said.empty() && books.said.front().id == serve->attempt && books.said.front().backend == send.to;
  check(verdicts, step, Claim::active_counts, said, [&] {
    return cited(
        step.world,
        "the balancer sends a request to {}, but the fact that it emits names another backend or attempt, or is "
        "missing",
        send.to);
  });
  SeenAttempt attempt{serve->attempt, send.to, step.now, step.inputs.now, serve->client};
  if (!books.said.empty()) {
    attempt.earlier = std::move(books.said.front().earlier);
    books.said.erase(books.said.begin());
  }
  books.attempts.emplace_hint(books.attempts.end(), serve->attempt, std::move(attempt));
}

/// An attempt ends by its own answer, when its time is over, or when its client gives up.
void BalancingJudge::judge_end(const Step& step, Books& books, const Concluded& fact, Verdicts& verdicts) const {
  const auto attempt = books.attempts.find(fact.attempt);
  bool right = attempt != books.attempts.end() && attempt->second.backend == fact.backend;
  if (right && fact.status == Status::timeout) {
    const Duration most = books.options->balancer.timeout;
    right = step.inputs.now - attempt->second.sent_by_clock >= most - most / 50 - std::chrono::milliseconds(10);
  } else if (right && fact.status == Status::canceled) {
    right =
        step.kind == EventKind::deliver && step.message->as<Cancel>() != nullptr && step.from == attempt->second.client;
  } else if (right && fact.status == Status::connection_refused) {
    right = attempt->second.is_refused;
  } else if (right) {
    const auto* served = step.kind == EventKind::deliver ? step.message->as<Served>() : nullptr;
    right = served != nullptr && served->attempt == fact.attempt && served->status == fact.status &&
            step.from == fact.backend;
  }
  check(verdicts, step, Claim::active_counts, right, [&] {
    return cited(step.world, "the balancer treats an attempt at {} as complete ({}), but it is still active",
                 fact.backend, name_of(fact.status));
  });
  books.last_status = fact.status;
  books.last_ended = step.event;
  books.tried.clear();
  if (attempt == books.attempts.end()) return;
  if (fact.status != Status::ok) {
    books.tried = std::move(attempt->second.earlier);
    books.tried.push_back(fact.backend);
  }
  books.attempts.erase(attempt);
}

void BalancingJudge::check_retry(const Step& step, const Books& books, NodeId backend, Verdicts& verdicts) const {
  const RetryOptions& retry = books.options->retry;
  const Status status = books.last_status;
  const bool is_final = status == Status::ok || status == Status::canceled || (is_error_reply(status) && !retry.errors);
  check(verdicts, step, Claim::retries_allowed, !is_final, [&] {
    return fmt::format("the balancer retries a request whose result ({}) it should pass on", name_of(status));
  });
  check(verdicts, step, Claim::retries_allowed, books.tried.size() <= retry.attempts, [&] {
    return fmt::format("the balancer retries a request {} times; the limit is {}", books.tried.size(), retry.attempts);
  });
  if (!retry.once_per_backend || !books.options->retries_elsewhere()) return;
  check(verdicts, step, Claim::retries_allowed, !std::ranges::contains(books.tried, backend), [&] {
    return cited(step.world, "the balancer retries a request at {}, which has already failed it", backend);
  });
}

void BalancingJudge::judge_fact(const Step& step, Books& books, const Message& fact, Verdicts& verdicts) const {
  if (const auto* dispatched = fact.as<Dispatched>()) {
    books.said.push_back({dispatched->attempt, dispatched->backend, step.now});
    judge_dispatch(step, books, *dispatched, verdicts);
    judge_counts(step, books, *dispatched, verdicts);
    if (!dispatched->retry) return;
    check_retry(step, books, dispatched->backend, verdicts);
    books.said.back().earlier = books.tried;
  } else if (const auto* concluded = fact.as<Concluded>()) {
    judge_conclusion(step, books, *concluded, verdicts);
  } else if (const auto* checked = fact.as<Checked>()) {
    book_check(step, books, *checked, verdicts);
  } else if (const auto* word = fact.as<WordChanged>()) {
    SeenBackend& backend = books.backends[slot_of(word->backend)];
    const bool was_available = backend.available();
    backend.told_out = word->out;
    book_change(step, books, slot_of(word->backend), was_available);
  } else if (const auto* ejected = fact.as<Ejected>()) {
    judge_ejection(step, books, *ejected, verdicts);
  } else if (const auto* readmitted = fact.as<Readmitted>()) {
    judge_readmission(step, books, *readmitted, verdicts);
  } else if (const auto* refused = fact.as<Refused>()) {
    judge_refusal(step, books, *refused, verdicts);
  } else if (fact.as<RetryRefused>() != nullptr) {
    reach(verdicts, Claim::retry_refused);
  } else if (fact.as<Swept>() != nullptr) {
    book_sweep(step, books);
  }
}

void BalancingJudge::judge_counts(const Step& step, const Books& books, const Dispatched& fact,
                                  Verdicts& verdicts) const {
  const Options& options = *books.options;
  const SeenBackend& backend = books.backends[slot_of(fact.backend)];
  const std::uint64_t in_flight = books.received - books.answered;
  check(verdicts, step, Claim::active_counts, fact.active == backend.active, [&] {
    return cited(step.world, "the balancer counts {} active attempts at {}, but there are {}", fact.active,
                 fact.backend, backend.active);
  });
  check(verdicts, step, Claim::requests_conserved, fact.in_flight == in_flight, [&] {
    return fmt::format("the balancer counts {} requests in flight, but has received {} and answered {}", fact.in_flight,
                       books.received, books.answered);
  });
  const std::uint64_t waiting = in_flight - std::min(in_flight, books.active);
  check(verdicts, step, Claim::circuit_holds,
        books.active <= options.circuit.requests && waiting <= options.circuit.pending, [&] {
          return fmt::format("{} attempts are active and {} requests are pending; the limits are {} and {}",
                             books.active, waiting, options.circuit.requests, options.circuit.pending);
        });
  if (!fact.retry) return;
  check(verdicts, step, Claim::circuit_holds, books.retries <= options.circuit.retries,
        [&] { return fmt::format("{} retries are active; the limit is {}", books.retries, options.circuit.retries); });
  const std::uint64_t share =
      in_flight * static_cast<std::uint64_t>(options.retry.budget.parts_per_billion) / 1'000'000'000;
  const std::uint64_t most = std::max<std::uint64_t>(share, options.retry.min);
  check(verdicts, step, Claim::retries_in_budget, books.retries <= most, [&] {
    return fmt::format("{} retries are active with {} requests in flight; the budget allows {}", books.retries,
                       in_flight, most);
  });
}

void BalancingJudge::judge_conclusion(const Step& step, Books& books, const Concluded& fact, Verdicts& verdicts) const {
  judge_end(step, books, fact, verdicts);
  SeenBackend& backend = books.backends[slot_of(fact.backend)];
  const std::uint64_t in_flight = books.received - books.answered;
  check(verdicts, step, Claim::active_counts, backend.active > 0 && fact.active + 1 == backend.active, [&] {
    return cited(step.world,
                 "the balancer counts {} active attempts at {} after an attempt completed, but there were {} before",
                 fact.active, fact.backend, backend.active);
  });
  check(verdicts, step, Claim::requests_conserved, fact.in_flight == in_flight, [&] {
    return fmt::format("the balancer counts {} requests in flight, but has received {} and answered {}", fact.in_flight,
                       books.received, books.answered);
  });
  backend.active -= backend.active > 0 ? 1U : 0U;
  books.active -= books.active > 0 ? 1U : 0U;
  books.retries -= fact.retry && books.retries > 0 ? 1U : 0U;
  if (fact.status == Status::canceled) return;
  const bool good = fact.status == Status::ok;
  const bool counts_as_failure = !good && (books.options->retry.errors || !is_error_reply(fact.status));
  if (counts_as_failure) backend.failed = step.now;
  backend.errors = good ? 0 : backend.errors + 1;
  backend.good += good ? 1U : 0U;
  ++backend.all;
  if (counts_as_failure && books.options->balancer.max_fails > 0) books.upset_cycle();
  if (fact.status == Status::overloaded) reach(verdicts, Claim::queue_full);
}

/// Whether every candidate has failed the request that is being retried, or has failed another and was asked or failed
/// so short a time ago that it may be skipped.
bool BalancingJudge::may_skip_all(const Step& step, const Books& books) const {
  const BalancerOptions& rules = books.options->balancer;
  const bool counts_failures =
      rules.policy == PolicyKind::weighted_round_robin && rules.max_fails > 0 && books.backends.size() > 1;
  const Duration skip = rules.fail_timeout + FailureRules{rules.max_fails, rules.fail_timeout}.clock_tick();
  const Duration most = skip + skip / 50 + std::chrono::milliseconds(10);
  const bool skips_tried = books.options->retry.once_per_backend && books.last_ended == step.event;
  const bool panic = panics_now(books);
  return std::ranges::all_of(config_->backends, [&](NodeId backend) {
    const SeenBackend& each = books.backends[slot_of(backend)];
    const bool candidate = panic ? each.pooled : each.available();
    return !candidate || (skips_tried && std::ranges::contains(books.tried, backend)) ||
           (counts_failures && each.failed && step.now - std::max(*each.failed, each.asked) <= most);
  });
}

void BalancingJudge::judge_refusal(const Step& step, const Books& books, const Refused& fact,
                                   Verdicts& verdicts) const {
  if (fact.cause == RefusalCause::circuit) {
    check(verdicts, step, Claim::circuit_holds,
          fact.active >= books.options->circuit.requests && fact.waiting >= books.options->circuit.pending, [&] {
            return fmt::format("the balancer refuses a request with {} attempts active and {} pending", fact.active,
                               fact.waiting);
          });
    reach(verdicts, Claim::circuit_open);
    return;
  }
  if (fact.cause == RefusalCause::waited || may_skip_all(step, books)) return;
  check(verdicts, step, Claim::panic_fails_open, books.available == 0 && !panics_now(books), [&] {
    return fmt::format("the balancer refuses a request for lack of a backend, with {} of {} available", books.available,
                       books.backends.size());
  });
}

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<BalancingJudge>(std::move(config));
}

}  // namespace orrery::balancing
