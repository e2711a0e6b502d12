// An attempt that hangs is killed and repeated, because a request that was sent too early may never be answered.
#include "tools/intercept/jobs/probes.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/process/visit.hpp"
#include "sim/language/words.hpp"

namespace orrery::programs {
namespace {

constexpr Duration probe_pause_min = std::chrono::milliseconds(100);
constexpr Duration probe_pause_max = std::chrono::seconds(5);
constexpr int suite_pauses_max = 4;  // more rounds against a server that is down cost CPU time and show little

bool has_junit(const Probes::Attempt& attempt) { return attempt.tests && !attempt.tests->was_printed; }

/// Output alone makes no failure.
bool has_failed_tests(const Probes::Attempt& attempt) {
  return attempt.tests && !attempt.tests->failed.empty() && (attempt.status != 0 || has_junit(attempt));
}

std::uint32_t passed_tests(const Probes::Attempt& attempt) { return attempt.tests ? attempt.tests->passed : 1; }

/// A command without a report counts as one test.
std::vector<FailedTest> failures_of(const Probes::Attempt& attempt) {
  if (has_failed_tests(attempt)) return attempt.tests->failed;
  if (attempt.status == 0) return {};
  const std::string name = fmt::format("it exited with status {}", attempt.status);
  return {{name, attempt.last_message, attempt.last_message.empty() ? name : attempt.last_message}};
}

/// The expression may be meant for one line, with `^` or `$`, or span several.
bool is_tolerated(const FailedTest& test, const LinePattern& tolerated) {
  const auto matches = [&](std::string_view text) { return tolerated.match(std::string(text)).has_value(); };
  return matches(sim::replaced(test.details, "\n", " ")) ||
         std::ranges::any_of(sim::parts_of(test.details, '\n'), matches);
}

}  // namespace

Probes::Probes(const Config& config, LoadCounter& load, RunNotes& notes) : config_(config), load_(load), notes_(notes) {
  for (const auto& [node, plan] : config.plans)
    if (plan.is_probe()) {
      probes_.emplace(node,
                      Probe{.tolerated = optional_pattern("tolerated_failures", config.own.at(node).tolerated_failures),
                            .is_suite = plan.kind == NodeKind::suite});
      count_success(config.names[node.value], 0);
    }
}

void Probes::count_success(const std::string& probe, std::uint64_t times) {
  notes_.count(sim::obligation_id("probe", probe), times, {doubts::probe.name, DoubtKind::unexercised, {}},
               fmt::format("{} never checked the application after the faults", probe), doubts::probe.name);
}

void Probes::begin_stage(Stage stage, Duration now) {
  stage_ = stage;
  stage_start_ = now;
  for (auto& [node, probe] : probes_) {
    probe.has_succeeded = false;
    probe.failure = probe.cause = "it has not ended";
    probe.next_start = stage == Stage::during ? retry_time(node, probe, now) : now;
  }
}

bool Probes::is_wanted(const Probe& probe) const {
  return stage_ == Stage::during ? probe.is_suite : stage_ && !probe.has_succeeded;
}

/// A suite that is killed may leave its test data behind, so it is not killed while a fault can explain its delay.
Duration Probes::kill_time(NodeId node, const Probe& probe) const {
  const Duration timeout = config_.own.at(node).probe_timeout;
  if (!probe.is_suite) return probe.started + timeout;
  return stage_ == Stage::after ? std::max(probe.started, stage_start_) + timeout + 2 * probe.usual_time
                                : Duration::max();
}

/// The time that a probe takes by itself does not count: a suite has to finish one round, and then pass another.
Duration Probes::end_of_time_limit() const {
  Duration longest{};
  for (const auto& [node, probe] : probes_) longest = std::max(longest, probe.usual_time);
  return stage_start_ + config_.options.recovery_timeout + 2 * longest;
}

/// A series of successes may go on beyond the time limit.
Duration Probes::deadline() const {
  const bool are_succeeding = std::ranges::all_of(probes_, [](const auto& each) { return each.second.is_succeeding; });
  return are_succeeding ? Duration::max() : end_of_time_limit();
}

/// Retries back off, but the last one comes just before the deadline.
Duration Probes::retry_time(NodeId node, const Probe& probe, Duration now) const {
  const Duration pause = probe.is_suite ? config_.own.at(node).suite_pause : probe_pause_min;
  if (stage_ == Stage::during) return now + pause * std::clamp(probe.failures_in_row, 1, suite_pauses_max);
  if (probe.is_succeeding) return now + pause;
  const Duration next = now + std::max(pause, std::min((now - stage_start_) / 2, probe_pause_max));
  const Duration last = end_of_time_limit() - 2 * probe.usual_time - probe_pause_min;
  return stage_ == Stage::after && now < last ? std::min(next, last) : next;
}

bool Probes::run(Stage stage, Duration now, Orders& orders) {
  if (stage_ != stage) begin_stage(stage, now);
  for (auto& [node, probe] : probes_) {
    if (probe.running && now >= kill_time(node, probe)) {
      orders.add(node, {Order::Kind::stop});
      probe.failure =
          fmt::format(R"(it was killed after {} (see "probe_timeout"))", print_duration(now - probe.started));
      probe.cause = "it does not end";
      if (probe.running == Stage::after) probe.unrecorded = 0;
      probe.running.reset();
      probe.next_start.reset();
    }
    if (probe.running) continue;
    if (probe.unrecorded) record_result(node, probe, now);
    if (!probe.next_start) {
      if (stage == Stage::before) probe.usual_time = now - probe.started;
      probe.next_start = retry_time(node, probe, now);
    }
    if (!is_wanted(probe) || now < *probe.next_start) continue;
    probe.running = stage;
    probe.started = now;
    load_.begin_round(node);
    orders.add(node, {Order::Kind::start});
  }
  return std::ranges::all_of(probes_, [](const auto& each) { return each.second.has_succeeded; });
}

/// Each passed test is a sample, but no single run is enough.
void Probes::record_result(NodeId node, Probe& probe, Duration now) {
  const std::uint32_t passed = *std::exchange(probe.unrecorded, std::nullopt);
  const RequestSource source{node, config_.names[node.value]};
  probe.is_succeeding = passed > 0;
  ++(probe.is_succeeding ? probe.successes : probe.failures);
  if (!probe.is_succeeding) return probe.record.add(source, probe.started, now, RequestResult::failed);
  for (std::uint32_t i = 0; i < std::min(passed, RecoveryTerms().samples_needed / 2); ++i)
    probe.record.add(source, probe.started, now, RequestResult::served);
  const Recovery recovery = recovery_of(probe, now);
  probe.has_succeeded = recovery.state == Recovery::State::recovered && !recovery.may_change;
}

/// Whatever it shows by the end of the time limit has lasted long enough.
Recovery Probes::recovery_of(const Probe& probe, Duration now) const {
  return orrery::recovery_of(probe.record, {.faults_began = Duration(0),
                                            .faults_ended = stage_start_,
                                            .now = now,
                                            .limit = config_.options.recovery_timeout / 2,
                                            .timeout = config_.options.recovery_timeout,
                                            .loss = config_.loss});
}

bool Probes::leave_undecided(Duration now, Orders& orders) {
  const auto has_failed = [&](const auto& each) {
    return each.second.successes == 0 || recovery_of(each.second, now).state == Recovery::State::dropped;
  };
  if (std::ranges::any_of(probes_, has_failed)) return false;
  for (auto& [node, probe] : probes_) {
    if (std::exchange(probe.has_succeeded, true)) continue;
    notes_.raise(doubts::probe, node,
                 fmt::format("{} did not succeed repeatedly after the faults: {}", config_.names[node.value],
                             failure_text(probe)));
    if (std::exchange(probe.running, std::nullopt)) orders.add(node, {Order::Kind::stop});
  }
  return true;
}

std::string Probes::failure_text(const Probe& probe) {
  if (probe.successes == 0) return probe.failure;
  return fmt::format("{} of its {} runs failed; most recently, {}", probe.failures, probe.failures + probe.successes,
                     probe.failure);
}

Duration Probes::next_time() const {
  Duration next = Duration::max();
  for (const auto& [node, probe] : probes_)
    if (probe.running)
      next = std::min(next, kill_time(node, probe));
    else if (is_wanted(probe))
      next = std::min(next, probe.next_start.value_or(next));
  return next;
}

/// Unless the scenario says which failures to expect, only a request that went wrong excuses one.
void Probes::review_failures(NodeId node, const Attempt& attempt, Probed& fact) {
  const std::optional<LinePattern>& tolerated = probes_.at(node).tolerated;
  std::vector<FailedTest> violations;
  for (const FailedTest& test : failures_of(attempt)) {
    const std::string& message = test.message.empty() ? test.name : test.message;
    bool is_violation = false;
    if (tolerated)
      is_violation = !is_tolerated(test, *tolerated);
    else if (load_.round_of(node).are_all_answered())
      is_violation =
          notes_.raise(doubts::test_failure, node,
                       fmt::format("{} failed during the faults, although all of its requests were answered: {}",
                                   fact.job, test.text()));
    else
      notes_.warn(fmt::format(R"(without "tolerated_failures", {} was allowed to fail during the faults with: {})",
                              fact.job, signature_of_line(message)));
    if (is_violation) violations.push_back(test);
  }
  if (violations.empty()) return;
  fact.intolerable = violations.front().text();
  fact.reason = violations.front().cause();
  if (has_failed_tests(attempt)) notes_.set_failed_tests(node, violations);
}

std::string_view Probes::flaw_of_success(NodeId node, const Attempt& attempt) {
  const LoadCounter::Requests requests = load_.round_of(node);
  if (attempt.tests && !attempt.tests->failed.empty()) return "printed that a test failed";
  if (passed_tests(attempt) == 0) return "passed no test";
  if (passed_tests(attempt) < probes_.at(node).usual_tests) return "passed fewer tests than before the faults";
  if (!requests.has_received) return "reached no other node";
  return requests.server_errors > 0 && requests.answered == 0 ? "got only server errors" : "";
}

void Probes::review_requests(NodeId node, Probe& probe, Stage stage) {
  const bool were_answered = load_.round_of(node).are_all_answered();
  if (stage == Stage::during && !were_answered) probe.was_interrupted = true;
  probe.hint = stage == Stage::after && were_answered && probe.was_interrupted
                   ? ". No request got a server error, and a fault interrupted an earlier run: that may have left test "
                     "data behind, such as a name that is now taken"
                   : "";
}

Probed Probes::ended(NodeId node, const Attempt& attempt) {
  Probe& probe = probes_.at(node);
  const std::vector<FailedTest> failures = failures_of(attempt);
  const std::uint32_t passed = passed_tests(attempt);
  // A command that exits just as it is being killed counts for nothing, like one that began during the faults.
  Probed fact{config_.names[node.value], probe.running.value_or(Stage::during), failures.empty()};
  probe.running.reset();
  probe.next_start.reset();
  probe.failures_in_row = fact.succeeded ? 0 : probe.failures_in_row + 1;
  notes_.set_failed_tests(node, {});
  if (fact.stage == Stage::during) {
    review_failures(node, attempt, fact);
  } else if (!fact.succeeded) {
    probe.failure = has_failed_tests(attempt) ? attempt.tests->failures_text() : failures.front().text();
    probe.cause = failures.front().cause();
    if (has_failed_tests(attempt)) notes_.set_failed_tests(node, failures);
  } else if (has_junit(attempt) && passed < probe.usual_tests) {  // tests may skip themselves if a server fails
    fact.succeeded = false;
    probe.failure = probe.cause = fmt::format("only {} of its {} tests ran and passed", passed, probe.usual_tests);
  } else {
    probe.has_succeeded = fact.stage == Stage::before;
    if (fact.stage == Stage::before) probe.usual_tests = passed;
    const std::string_view flaw = flaw_of_success(node, attempt);
    if (flaw.empty())
      fact.checks = passed;
    else
      notes_.raise(doubts::probe, node, fmt::format("{} succeeded, but {}", fact.job, flaw));
    if (fact.stage != Stage::before && flaw.empty()) count_success(fact.job, 1);
  }
  if (fact.stage == Stage::after) probe.unrecorded = fact.succeeded ? std::max(passed, 1U) : 0;
  if (!fact.succeeded) review_requests(node, probe, fact.stage);
  return fact;
}

std::optional<Phases::Overdue> Probes::blame(std::string_view property, std::string_view what) {
  for (const auto& [node, probe] : probes_) {
    if (!stage_ || probe.has_succeeded) continue;
    notes_.blame(node, signature_of_line(probe.cause));
    return Phases::Overdue{property, node,
                           fmt::format("{} {}: {}", config_.names[node.value], what, failure_text(probe)) + probe.hint};
  }
  return std::nullopt;
}

}  // namespace orrery::programs
