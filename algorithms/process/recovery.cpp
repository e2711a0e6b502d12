// Failures come in bursts, because one election fails all requests that are in flight. So a drop has to be both
// improbable and long: too long for one incident from which the system may take its time limit to recover.
#include "algorithms/process/recovery.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/lasting_drop.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery {
namespace {

using Request = ServiceRecord::Request;
using Requests = std::vector<const Request*>;
using State = Recovery::State;

constexpr double clear_probability = 1e-5;
constexpr double doubtful_probability = 1e-2;
/// Less than this is noise, whatever its probability.
constexpr std::size_t failures_min = 3;
constexpr Duration drop_min = std::chrono::seconds(1);
/// A system is presumed to work, as if this many requests had succeeded, until failures before the faults show
/// otherwise.
constexpr double presumed_successes = 20;
/// A client is starved if each of the others has been served this often in the meantime.
constexpr std::size_t turns_missed_max = 10;

bool is_served(const Request* request) { return request->result == RequestResult::served; }
bool is_turned_down(const Request* request) {
  return request->result == RequestResult::refused || request->result == RequestResult::contended;
}

/// The requests whose sources match the fields that `filter` has, in the order in which they were asked.
struct Group {
  RequestSource filter;
  Requests requests{};

  [[nodiscard]] bool is_part() const { return !filter.kind.empty() || !filter.server.empty(); }
  [[nodiscard]] std::string subject() const {
    const auto with = [](std::string_view word, const std::string& name) {
      return name.empty() ? std::string() : fmt::format(" {} {}", word, name);
    };
    return "requests" + with("of", filter.client) + with("for", filter.kind) + with("to", filter.server);
  }
};

/// The first group has all requests.
std::vector<Group> groups_of(const ServiceRecord& record) {
  std::vector<Group> groups;
  std::map<RequestSource, std::size_t> positions;
  std::vector<std::vector<std::size_t>> groups_by_source(record.sources().size());
  for (const auto& [source, number] : record.sources())
    for (const RequestSource& filter : {RequestSource{no_node, ""},
                                        {source.node, source.client},
                                        {no_node, "", source.kind},
                                        {no_node, "", "", source.server},
                                        {source.node, source.client, source.kind},
                                        {source.node, source.client, "", source.server}}) {
      const auto [known, is_new] = positions.try_emplace(filter, groups.size());
      if (is_new) groups.push_back({filter});
      if (std::ranges::count(groups_by_source[number], known->second) == 0)
        groups_by_source[number].push_back(known->second);
    }
  Requests all;
  all.reserve(record.requests().size());
  for (std::size_t i = 0; i < record.requests().size(); ++i) all.push_back(&record.requests()[i]);
  if (!std::ranges::is_sorted(all, {}, &Request::asked)) std::ranges::stable_sort(all, {}, &Request::asked);
  for (const Request* const request : all)
    for (const std::size_t group : groups_by_source[request->source]) groups[group].requests.push_back(request);
  return groups;
}

/// Leaves out each attempt that finds the same thing taken as its client's last one did. They are all one wait.
Group without_retries(const Group& group) {
  Group waits{group.filter};
  std::map<std::uint32_t, bool> is_waiting;  // by source
  for (const Request* const request : group.requests) {
    const bool is_contended = request->result == RequestResult::contended;
    if (!std::exchange(is_waiting[request->source], is_contended) || !is_contended) waits.requests.push_back(request);
  }
  return waits;
}

/// When a series of requests has ended, and the longest time between them in which none was in progress.
struct Activity {
  Duration last_end{};
  Duration longest_pause{};

  /// REQUIRES: there is a request.
  explicit Activity(std::span<const Request* const> requests) : last_end(requests.front()->ended) {
    for (const Request* const request : requests) {
      longest_pause = std::max(longest_pause, request->asked - last_end);
      last_end = std::max(last_end, request->ended);
    }
  }
  /// Whether the next request is not overdue then.
  [[nodiscard]] bool goes_on_at(Duration time) const { return time - last_end <= 2 * longest_pause; }
};

/// A request needs up to ten messages.
double failures_from_loss(Ratio loss) {
  double succeeds = 1;
  for (int message = 0; message < 10; ++message) succeeds *= 1 - static_cast<double>(loss.parts_per_billion) / 1e9;
  return 1 - succeeds;
}

/// Compares one group's requests after the faults with those before them.
class Comparison {
 public:
  /// Without `counts_refusals`, a request that was turned down counts as a success: it got its answer. All arguments
  /// must outlive it.
  Comparison(const Group& group, const RecoveryTerms& terms, bool counts_refusals)
      : group_(group), terms_(terms), counts_refusals_(counts_refusals) {
    for (const Request* const request : group.requests) {
      const bool is_waiting = request->result == RequestResult::waiting;
      if (request->ended <= terms.faults_began && !is_waiting) before_.push_back(request);
      if (request->ended > terms.faults_ended) after_.push_back(request);
      if (is_served(request) && (request->ended <= terms.faults_began || request->asked >= terms.faults_ended))
        slowest_ = std::max(slowest_, request->ended - request->asked);
    }
    skip_startup();
    skip_pending();
  }

  /// A drop that lasts to the end of the group's requests.
  struct Finding {
    Activity activity;
    Duration from{};
    Duration until{};
    FailureCount during{};
    FailureCount before{};
    double probability = 1;  ///< by chance
    bool is_long = false;    ///< a request has failed later than the time limit after its start
    bool has_contention = false;
    bool may_be_over = false;  ///< it was an outage, and all requests since have succeeded

    [[nodiscard]] bool is_total() const { return during.failed == during.all; }
    [[nodiscard]] bool is_clear() const { return is_long && probability < clear_probability; }
  };

  [[nodiscard]] std::optional<Finding> drop() const {
    std::vector<bool> has_failed;
    has_failed.reserve(after_.size());
    for (const Request* const request : after_) has_failed.push_back(fails(request));
    const std::optional<Drop> found =
        lasting_drop(has_failed, std::max(usual().fraction(), failures_from_loss(terms_.loss)));
    if (!found) return std::nullopt;
    const auto during = std::span(after_).subspan(found->begin);
    const bool began_with_faults = found->begin == 0 && group_.requests.front()->asked <= terms_.faults_ended;
    const auto since_drop = std::span(std::ranges::find(group_.requests, during.front()), group_.requests.end());
    const Activity activity(since_drop);
    Finding finding{.activity = activity,
                    .from = began_with_faults ? terms_.faults_ended : start_of(*during.front()),
                    .until = activity.goes_on_at(terms_.now) ? terms_.now : activity.last_end,
                    .during = count_of(during)};
    for (const Request* const request : before_)
      if (request->asked < during.front()->asked) finding.before.add(fails(request));
    // The first half may be the outage that the faults themselves caused.
    const FailureCount later = finding.is_total() ? finding.during : count_of(during.subspan(during.size() / 2));
    finding.probability = finding.is_total() && !counts_refusals_ && hangs(*during.front())
                              ? 0
                              : probability_of(later, belief_for(finding));
    const Duration length = finding.until - finding.from;
    finding.is_long = last_failure(during) - finding.from > terms_.limit + terms_.excused &&
                      (finding.is_total() || longest_time_without_failure(during, finding.until) <= length / 4);
    finding.has_contention = std::ranges::count(during, RequestResult::contended, &Request::result) > 0;
    finding.may_be_over = found->end < after_.size() && finding.during.failed == found->end - found->begin;
    return finding;
  }

  /// Before the faults, or without any in the first half of the run.
  [[nodiscard]] FailureCount usual() const {
    const bool has_faults = terms_.faults_began != Duration::max();
    return count_of(std::span(before_).first(has_faults ? before_.size() : before_.size() / 2));
  }

  /// How the requests fared without a fault, if most of them failed then and still do.
  [[nodiscard]] std::optional<FailureCount> steady_failures() const {
    const bool has_no_baseline = before_.empty() && terms_.faults_began == Duration::max();
    const Requests& undisturbed = has_no_baseline ? after_ : before_;
    const FailureCount count = count_of(undisturbed);
    const bool is_steady = count.failed >= failures_min && count.is_majority() &&
                           undisturbed.back()->ended - undisturbed.front()->asked >= drop_min + terms_.excused &&
                           count_of(std::span(after_).subspan(after_.size() / 2)).is_majority();
    return is_steady ? std::optional(count) : std::nullopt;
  }

 private:
  [[nodiscard]] bool fails(const Request* request) const {
    return !is_served(request) && (counts_refusals_ || !is_turned_down(request));
  }
  [[nodiscard]] FailureCount count_of(std::span<const Request* const> requests) const {
    FailureCount count;
    for (const Request* const request : requests) count.add(fails(request));
    return count;
  }
  [[nodiscard]] Duration last_failure(std::span<const Request* const> requests) const {
    Duration last{};
    for (const Request* const request : requests)
      if (fails(request)) last = std::max(last, request->ended);
    return last;
  }
  [[nodiscard]] Duration start_of(const Request& request) const { return std::max(request.asked, terms_.faults_ended); }
  [[nodiscard]] bool hangs(const Request& request) const {
    return request.ended - start_of(request) > terms_.limit + terms_.excused + std::max(slowest_, terms_.timeout);
  }

  /// A system may take as long to start as to recover.
  void skip_startup() {
    if (before_.empty()) return;
    const Duration deadline = before_.front()->asked + terms_.limit;
    const auto has_started = [&](const Request* each) { return !fails(each) || each->asked > deadline; };
    before_.erase(before_.begin(), std::ranges::find_if(before_, has_started));
  }

  /// Successes end sooner than timeouts, so what was asked after a request that may yet time out would look too good.
  void skip_pending() {
    Duration timeout{};
    for (const Request* const request : after_)
      if (request->result == RequestResult::failed) timeout = std::max(timeout, request->ended - start_of(*request));
    const auto is_pending = [this](const Request* each) {
      return each->result == RequestResult::waiting && !hangs(*each);
    };
    const auto may_time_out = [&](const Request* each) {
      return is_pending(each) && each->ended - each->asked <= timeout;
    };
    after_.erase(std::ranges::find_if(after_, may_time_out), after_.end());
    std::erase_if(after_, is_pending);
  }

  /// Refusals are normal, so nothing is presumed about them unless nobody is served.
  [[nodiscard]] FailureBelief belief_for(const Finding& finding) const {
    const FailureCount& before = finding.before;
    const bool is_outage = finding.is_total() && !group_.is_part() && group_.filter.node == no_node;
    const auto failed = static_cast<double>(before.failed);
    const double presumed = counts_refusals_ && !is_outage ? 0 : presumed_successes / (1 + failed);
    const double lost = failures_from_loss(terms_.loss);
    const auto succeeded = static_cast<double>(before.all - before.failed);
    return {1 + failed + presumed * lost, 1 + succeeded + presumed * (1 - lost)};
  }

  [[nodiscard]] Duration longest_time_without_failure(std::span<const Request* const> requests, Duration until) const {
    Duration longest{};
    Duration failing_until = start_of(*requests.front());
    for (const Request* const request : requests) {
      if (!fails(request)) continue;
      longest = std::max(longest, request->asked - failing_until);
      failing_until = std::max(failing_until, request->ended);
    }
    return std::max(longest, until - failing_until);
  }

  const Group& group_;
  const RecoveryTerms& terms_;
  bool counts_refusals_;
  Requests before_;
  Requests after_;
  Duration slowest_{};  // of the successes that no fault has delayed
};

class Assessment {
 public:
  Assessment(const ServiceRecord& record, const RecoveryTerms& terms) : terms_(terms), groups_(groups_of(record)) {}

  [[nodiscard]] Recovery worst() {
    for (const Group& group : groups_) {
      if (std::ranges::all_of(group.requests, is_served)) continue;
      review_failures(group);
      if (std::ranges::any_of(group.requests, is_turned_down)) review_refusals(group);
    }
    if (worst_.state == State::recovered) review_samples();
    worst_.may_change = has_recent_failures_;
    return worst_;
  }

 private:
  [[nodiscard]] std::size_t successes_since(Duration time) const {
    if (groups_.empty()) return 0;
    return static_cast<std::size_t>(std::ranges::count_if(
        groups_.front().requests, [&](const Request* each) { return is_served(each) && each->ended >= time; }));
  }

  [[nodiscard]] Duration last_request() const { return groups_.front().requests.back()->asked; }
  /// False if the clients have turned to another server or operation.
  [[nodiscard]] bool is_current(const Group& group, const Activity& activity) const {
    return !group.is_part() || activity.goes_on_at(last_request());
  }

  void note(State state, const Group& group, std::string figures, bool is_total) {
    // Requests that all fail explain why some of a wider group do. Otherwise the widest finding says the most.
    const auto rank = [](const Recovery& each) {
      return std::tuple(each.state, each.is_total, !each.is_about_part, each.client == no_node);
    };
    Recovery finding{state, std::move(figures), group.filter.node, group.is_part(), is_total};
    if (rank(finding) > rank(worst_)) worst_ = std::move(finding);
  }

  void note(State state, const Group& group, const Comparison::Finding& drop, std::string_view verb) {
    std::string figures = fmt::format("{} of {} {} {} from {} to {}", drop.during.failed, drop.during.all,
                                      group.subject(), verb, print_duration(drop.from), print_duration(drop.until));
    if (drop.before.all > 0)
      figures += fmt::format(", compared with {} of {} {}", drop.before.failed, drop.before.all,
                             terms_.faults_began == Duration::max() ? "earlier" : "before the faults");
    note(state, group, std::move(figures), drop.is_total());
  }

  void review_failures(const Group& group) {
    const Comparison comparison(group, terms_, false);
    const bool was_ever_served = std::ranges::any_of(group.requests, is_served);
    if (&group == &groups_.front()) {
      if (comparison.usual().failed > 0) chances_ = static_cast<double>(groups_.size());
      if (!was_ever_served) review_silence(group);
    }
    if (const std::optional<FailureCount> steady = comparison.steady_failures();
        steady && is_current(group, Activity(group.requests))) {
      note(State::fails_anyway, group,
           fmt::format("{} of {} {} failed without any fault", steady->failed, steady->all, group.subject()),
           !was_ever_served);
      if (!was_ever_served) return;
    }
    if (const std::optional<Comparison::Finding> drop = comparison.drop(); drop && is_current(group, drop->activity))
      review_drop(group, *drop, "failed", !group.is_part() || drop->before.failed < drop->before.all);
  }

  /// That a system has never served anybody is no excuse for it.
  void review_silence(const Group& all) {
    RecoveryTerms without_baseline = terms_;
    without_baseline.faults_began = Duration::min();
    const std::optional<Comparison::Finding> drop = Comparison(all, without_baseline, false).drop();
    if (drop && drop->is_clear()) note(State::dropped, all, *drop, "failed");
  }

  /// What has not worked before may not be meant to, so the caller says whether the drop `may_be_clear`.
  void review_drop(const Group& group, const Comparison::Finding& drop, std::string_view verb, bool may_be_clear) {
    has_recent_failures_ = has_recent_failures_ || drop.until == terms_.now;
    const bool is_doubtful = !drop.may_be_over && drop.during.failed >= failures_min &&
                             drop.probability < doubtful_probability / chances_ &&
                             drop.until - drop.from >= drop_min + terms_.excused;
    const bool may_be_overload = terms_.faults_began == Duration::max() && !drop.is_total();
    if (drop.is_clear() && may_be_clear && !may_be_overload)
      note(State::dropped, group, drop, verb);
    else if (is_doubtful || drop.is_clear())
      note(State::unclear, group, drop, verb);
  }

  void review_refusals(const Group& group) {
    const Comparison comparison(group, terms_, true);
    const std::optional<Comparison::Finding> drop = comparison.drop();
    if (!drop || !drop->activity.goes_on_at(last_request())) return;
    if (&group == &groups_.front() && drop->is_total() && !drop->has_contention)
      return review_drop(group, *drop, "were refused", std::ranges::any_of(group.requests, is_served));
    if (!drop->is_long) return;
    const bool is_one_client = group.filter.node != no_node;
    const auto clients = static_cast<std::size_t>(std::ranges::count_if(
        groups_, [](const Group& each) { return each.filter.node != no_node && !each.is_part(); }));
    const bool has_missed_its_turns = successes_since(drop->from) >= turns_missed_max * clients;
    if (has_missed_its_turns && (is_one_client ? drop->is_total() && !group.is_part() : is_clear_drop(group, *drop)))
      note(State::starved, group, *drop, "were refused");
  }

  /// Retries are no independent samples: how many a wait takes depends only on how often the client polls.
  [[nodiscard]] bool is_clear_drop(const Group& group, const Comparison::Finding& drop) const {
    if (!drop.is_clear() || drop.is_total() || !drop.has_contention) return drop.is_clear();
    const Group waits = without_retries(group);
    const std::optional<Comparison::Finding> of_waits = Comparison(waits, terms_, true).drop();
    return of_waits && of_waits->is_clear();
  }

  void review_samples() {
    const std::size_t successes = successes_since(terms_.faults_ended);
    if (successes >= terms_.samples_needed) return;
    worst_.state = State::too_few_samples;
    const auto is_late = [this](const Request* each) { return each->ended >= terms_.faults_ended; };
    const std::ptrdiff_t asked = groups_.empty() ? 0 : std::ranges::count_if(groups_.front().requests, is_late);
    const std::string since =
        fmt::format("after {}, when no further fault could come", print_duration(terms_.faults_ended));
    worst_.figures = asked == 0 ? "no client asked " + since
                                : fmt::format("{} of {} requests succeeded {}, and it takes {} to tell", successes,
                                              asked, since, terms_.samples_needed);
  }

  const RecoveryTerms& terms_;
  std::vector<Group> groups_;
  Recovery worst_;
  bool has_recent_failures_ = false;
  double chances_ = 1;  // of a drop by chance: one for each group, if requests also fail without a fault
};

}  // namespace

Recovery recovery_of(const ServiceRecord& record, const RecoveryTerms& terms) {
  return Assessment(record, terms).worst();
}

}  // namespace orrery
