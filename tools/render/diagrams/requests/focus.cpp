// Calls are added in order of importance until the page is full. A retry loop or a poll makes many equal calls, of
// which only the first two and the last are kept.
#include "tools/render/diagrams/requests/focus.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/requests/suspicion.hpp"

namespace orrery::diagrams::requests {
namespace {

using Indices = std::vector<std::size_t>;

Indices backward(const Indices& indices) { return {indices.rbegin(), indices.rend()}; }

class FocusChooser {
 public:
  FocusChooser(const Activity& activity, const ViewOptions& options)
      : activity_(activity),
        story_(activity.recording->story),
        calls_(activity.calls),
        options_(options),
        nodes_(nodes_asked_for(story_, options)),
        suspicion_(suspicion_of(activity)) {
    focus_.identifiers = suspicion_.identifiers;
  }

  Focus choose() {
    if (options_.from || options_.to) return choose_window(asked_window(options_, story_.end));
    if (suspicion_.final_call) add(*suspicion_.final_call);
    const Indices mentioning =
        without_repeats(calls_where([&](std::size_t i) { return suspicion_.calls[i].match > 0; }));
    if (!mentioning.empty() && size_of(mentioning) <= room())
      add_identified(mentioning);
    else
      add_suspicious();
    add_faults();
    return std::move(focus_);
  }

 private:
  [[nodiscard]] const traffic::Message& first_of(std::size_t call) const {
    return activity_.messages[calls_[call].messages.front()];
  }
  [[nodiscard]] bool is_asked_for(std::size_t message) const {
    const traffic::Message& own = activity_.messages[message];
    return std::ranges::count(nodes_, own.from) > 0 && std::ranges::count(nodes_, own.to) > 0;
  }
  [[nodiscard]] std::size_t room() const { return options_.max_messages - focus_.messages.size(); }
  [[nodiscard]] std::size_t size_of(const Indices& calls) const {
    std::size_t size = 0;
    for (const std::size_t call : calls) size += chosen_.contains(call) ? 0 : calls_[call].messages.size();
    return size;
  }
  template <class Test>
  [[nodiscard]] Indices calls_where(Test test) const {
    Indices found;
    for (std::size_t i = 0; i < calls_.size(); ++i)
      if (test(i) && std::ranges::any_of(calls_[i].messages, [&](std::size_t each) { return is_asked_for(each); }))
        found.push_back(i);
    return found;
  }

  /// Everything that a reader sees of a call, except for its times.
  [[nodiscard]] std::string outline_of(std::size_t call) const {
    std::string outline;
    for (const std::size_t index : calls_[call].messages) {
      const traffic::Message& message = activity_.messages[index];
      outline += fmt::format("{} {} {} {}\n", message.from, message.to, message.lost, message.text);
    }
    return outline;
  }

  [[nodiscard]] Indices without_repeats(const Indices& calls) const {
    std::map<std::string, Indices> by_outline;
    for (const std::size_t call : calls) {
      Indices& equal = by_outline[outline_of(call)];
      equal.resize(std::min<std::size_t>(equal.size(), 2));
      equal.push_back(call);
    }
    Indices kept;
    for (const auto& [outline, equal] : by_outline) kept.insert(kept.end(), equal.begin(), equal.end());
    std::ranges::sort(kept);
    return kept;
  }

  /// Adds a whole call if it fits. On an empty page, adds as much of it as fits.
  bool add(std::size_t call) {
    if (size_of({call}) > room() && !focus_.messages.empty()) return false;
    chosen_.insert(call);
    for (const std::size_t message : calls_[call].messages)
      if (room() > 0 && is_asked_for(message)) focus_.messages.insert(message);
    return true;
  }

  /// Adds calls in this order until they have about `size` messages, but no call that equals two earlier ones.
  void add_some(const Indices& calls, std::size_t size) {
    std::map<std::string, int> seen;
    std::size_t added = 0;
    for (const std::size_t call : calls) {
      if (added >= size) return;
      if (++seen[outline_of(call)] > 2) continue;
      if (!add(call)) return;
      added += calls_[call].messages.size();
    }
  }

  Focus choose_window(TimeSpan window) {
    for (std::size_t i = 0; i < activity_.messages.size(); ++i) {
      const TraceTime sent = activity_.messages[i].sent.time;
      if (sent < window.from || sent > window.to || !is_asked_for(i)) continue;
      if (room() == 0) window.to = activity_.messages[*focus_.messages.rbegin()].sent.time;
      if (room() == 0) break;
      focus_.messages.insert(i);
    }
    for (std::size_t i = 0; i < story_.fault_spans.size(); ++i)
      if (story_.fault_spans[i].from <= window.to && story_.fault_spans[i].to >= window.from) focus_.faults.insert(i);
    focus_.reason = window_text(window, story_);
    return std::move(focus_);
  }

  void add_identified(const Indices& mentioning) {
    for (const std::size_t call : mentioning) {
      add(call);
      if (call != suspicion_.final_call) causes_.push_back(call);
    }
    for (const std::size_t call : causes_) add_repeats(call);
    if (!causes_.empty()) add_comparison(causes_.front());
    focus_.reason = fmt::format("the requests that mention {}", fmt::join(focus_.identifiers, " or "));
  }

  void add_repeats(std::size_t call) {
    for (const std::size_t other : suspicion_.calls[call].repeats) add(other);
  }

  /// The steps of a call without its data, so that calls that took the same path through the code are equal.
  [[nodiscard]] std::string steps_of(std::size_t call) const {
    std::string steps;
    for (const std::size_t index : calls_[call].messages) {
      const traffic::Message& message = activity_.messages[index];
      if (message.kind == traffic::Message::Kind::request) steps += message.text.substr(0, message.text.find(' '));
    }
    return steps;
  }

  /// A step that was skipped leaves no message. It only shows next to an earlier call of the same kind that took it.
  void add_comparison(std::size_t cause) {
    const std::string kind = without_digits(first_of(cause).text);
    const Indices normal = calls_where([&](std::size_t i) {
      return calls_[i].to < calls_[cause].from && !suspicion_.calls[i].is_hit && !chosen_.contains(i) &&
             without_digits(first_of(i).text) == kind;
    });
    if (normal.empty()) return;
    const std::string steps = steps_of(normal.back());
    const auto has_all_steps = [&](std::size_t i) { return !suspicion_.calls[i].is_hit && steps_of(i) == steps; };
    const auto skips_steps = [&](std::size_t i) {
      return without_digits(first_of(i).text) == kind && steps_of(i).size() < steps.size();
    };
    if (std::ranges::any_of(causes_, has_all_steps) || std::ranges::none_of(causes_, skips_steps)) return;
    if (add(normal.back()))
      focus_.comparison.insert(calls_[normal.back()].messages.begin(), calls_[normal.back()].messages.end());
  }

  void add_suspicious() {
    constexpr std::size_t causes_max = 3;
    constexpr double share_of_best = 0.75;
    const auto score = [&](std::size_t call) { return suspicion_.calls[call].score; };
    Indices ranked = calls_where([&](std::size_t i) { return score(i) > 0 && i != suspicion_.final_call; });
    std::ranges::stable_sort(ranked, std::greater(), score);
    const Indices all = calls_where([](std::size_t) { return true; });
    const bool has_violation = !story_.violations.empty();
    if (!ranked.empty()) add_cause(ranked.front());
    if (has_violation) add_ending(all);
    for (const std::size_t call : ranked) {
      if (causes_.size() == causes_max || score(call) < share_of_best * score(ranked.front())) break;
      const auto is_of_same_fault = [&](std::size_t cause) {
        return suspicion_.calls[cause].fault == suspicion_.calls[call].fault;
      };
      if (!chosen_.contains(call) && std::ranges::none_of(causes_, is_of_same_fault)) add_cause(call);
    }
    if (ranked.empty() && has_violation) add_some(backward(all), room());
    if (ranked.empty() && !has_violation) add_some(all, room());
    focus_.reason = ranked.empty() ? (has_violation ? "the last requests" : "the first requests")
                                   : "requests that were hit by a fault or repeated, and those around them";
    if (!ranked.empty() && has_violation) focus_.reason += ", and the last ones";
  }

  /// The last calls before the violation, or the last that mention its identifiers.
  void add_ending(const Indices& all) {
    const Indices mentioning = calls_where([&](std::size_t i) { return suspicion_.calls[i].match > 0; });
    add_some(backward(mentioning.empty() ? all : mentioning), options_.max_messages / 5);
  }

  /// Adds a call, what its client did before and after it, and what other clients did in the meantime.
  void add_cause(std::size_t cause) {
    if (!add(cause)) return;
    causes_.push_back(cause);
    add_repeats(cause);
    const std::size_t share = std::max<std::size_t>(options_.max_messages / 15, 1);
    const Call& own = calls_[cause];
    const auto is_own = [&](std::size_t i) { return first_of(i).from == first_of(cause).from; };
    const Indices before = calls_where([&](std::size_t i) { return i < cause && is_own(i); });
    const Indices later = calls_where([&](std::size_t i) { return i > cause && is_own(i); });
    const Indices meanwhile =
        calls_where([&](std::size_t i) { return !is_own(i) && calls_[i].to >= own.from && calls_[i].from <= own.to; });
    const Indices others_later = calls_where([&](std::size_t i) { return !is_own(i) && calls_[i].from > own.to; });
    if (own.messages.size() <= share) add_some(backward(before), share);
    add_some(meanwhile, share);
    add_some(backward(meanwhile), share);
    add_some(later, share);
    add_some(others_later, share);
  }

  /// Adds the faults that hit a chosen call. Of the others, adds the nearest few that affect a node of a cause.
  void add_faults() {
    constexpr std::size_t faults_max = 4;
    constexpr TraceTime distance_max = 1'000'000'000;
    for (const std::size_t call : chosen_)
      if (suspicion_.calls[call].is_hit) focus_.faults.insert(*suspicion_.calls[call].fault);
    std::vector<std::pair<TraceTime, std::size_t>> by_distance;
    for (std::size_t i = 0; i < story_.fault_spans.size(); ++i) {
      const FaultSpan& fault = story_.fault_spans[i];
      TraceTime distance = causes_.empty() ? story_.end - std::min(fault.to, story_.end) : kNever;
      for (const std::size_t call : causes_)
        if (affects(activity_, fault, calls_[call]))
          distance =
              std::min(distance, std::max({fault.from - calls_[call].to, calls_[call].from - fault.to, TraceTime{0}}));
      // Few faults usually means a minimized scenario, in which each of them matters.
      if (distance <= distance_max || causes_.empty() || story_.fault_spans.size() <= faults_max)
        by_distance.emplace_back(distance, i);
    }
    std::ranges::sort(by_distance);
    for (const auto& [distance, fault] : by_distance)
      if (focus_.faults.size() < faults_max || distance == 0) focus_.faults.insert(fault);
  }

  const Activity& activity_;
  const Story& story_;
  const std::vector<Call>& calls_;
  const ViewOptions& options_;
  Indices nodes_;
  Suspicion suspicion_;
  Focus focus_;
  std::set<std::size_t> chosen_;  // calls
  Indices causes_;                // the chosen calls that probably caused the violation
};

}  // namespace

Focus focus_of(const Activity& activity, const ViewOptions& options) {
  return FocusChooser(activity, options).choose();
}

}  // namespace orrery::diagrams::requests
