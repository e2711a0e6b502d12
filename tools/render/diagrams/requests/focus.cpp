// Calls are added in order of importance until the page is full. A retry loop or a poll makes many equal calls, of
// which only a few are kept.
#include "tools/render/diagrams/requests/focus.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/requests/suspicion.hpp"
#include "tools/render/diagrams/scene/asked.hpp"

namespace orrery::diagrams::requests {
namespace {

using Indices = std::vector<std::size_t>;

Indices backward(const Indices& indices) { return {indices.rbegin(), indices.rend()}; }

class FocusChooser {
 public:
  FocusChooser(const Activity& activity, const ViewOptions& options)
      : activity_(activity),
        model_(activity.recording->model),
        calls_(activity.calls),
        options_(options),
        nodes_(nodes_asked_for(model_, options)),
        suspicion_(suspicion_of(activity)) {
    focus_.identifiers = suspicion_.identifiers;
  }

  Focus choose() {
    if (options_.from || options_.to) return choose_window(asked_window(options_, model_.end));
    if (suspicion_.final_call) add(*suspicion_.final_call);
    const Indices mentioning = calls_where([&](std::size_t i) { return suspicion_.calls[i].match > 0; });
    const Indices kept = without_retries(mentioning);
    if (!kept.empty() && size_of(kept) <= room())
      add_identified(kept, mentioning.size() - kept.size());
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
  [[nodiscard]] std::size_t room() const { return options_.message_limit() - focus_.messages.size(); }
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

  /// Everything that a reader sees of a call, except for its times and losses.
  [[nodiscard]] std::string outline_of(std::size_t call) const {
    std::string outline;
    for (const std::size_t index : calls_[call].messages) {
      const traffic::Message& message = activity_.messages[index];
      outline += fmt::format("{} {} {}\n", message.from, message.to, message.text);
    }
    return outline;
  }

  /// Whether one of its requests never reached the program that it was for.
  [[nodiscard]] bool is_futile(std::size_t call) const {
    const bool has_failed = std::ranges::any_of(calls_[call].messages,
                                                [&](std::size_t index) { return activity_.messages[index].is_error; });
    return std::ranges::any_of(calls_[call].messages, [&](std::size_t index) {
      const traffic::Message& message = activity_.messages[index];
      if (message.request != index) return false;
      const bool connects = message.kind == traffic::Message::Kind::connect;
      return connects ? has_failed : !activity_.readable[index].happens() || message.is_unread;
    });
  }

  /// Of the calls with the same request that a fault hit, keeps the first that was futile, and the first three of
  /// the others.
  [[nodiscard]] Indices without_retries(const Indices& calls) const {
    std::map<std::tuple<std::size_t, std::string_view, bool>, int> attempts;
    Indices kept;
    for (const std::size_t call : calls) {
      const bool futile = is_futile(call);
      int& count = attempts[{first_of(call).from, first_of(call).text, futile}];
      if (count < (futile ? 1 : 3) || !suspicion_.calls[call].is_hit) kept.push_back(call);
      ++count;
    }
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
    std::size_t added = 0;
    for (const std::size_t call : calls) {
      if (added >= size) return;
      if (!chosen_.contains(call) && ++outline_counts_[outline_of(call)] > 2) continue;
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
    for (std::size_t i = 0; i < model_.fault_spans.size(); ++i)
      if (model_.fault_spans[i].from <= window.to && model_.fault_spans[i].to >= window.from) focus_.faults.insert(i);
    focus_.reason = window_text(window, model_);
    return std::move(focus_);
  }

  void add_identified(const Indices& mentioning, std::size_t retries) {
    for (const std::size_t call : mentioning) {
      add(call);
      if (call != suspicion_.final_call) causes_.push_back(call);
    }
    for (const std::size_t call : causes_) add_repeats(call);
    if (!causes_.empty()) add_comparison(causes_.front());
    focus_.reason = fmt::format("the requests that mention {}", fmt::join(focus_.identifiers, " or "));
    if (retries > 0) focus_.reason += fmt::format(", without {} {}", retries, retries == 1 ? "retry" : "retries");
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
    sort_stably(ranked, std::greater(), score);
    const Indices all = calls_where([](std::size_t) { return true; });
    const bool has_violation = !model_.violations.empty();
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
    add_some(backward(mentioning.empty() ? all : mentioning), options_.message_limit() / 5);
  }

  /// Adds a call, what its client did before and after it, and what other clients did in the meantime.
  void add_cause(std::size_t cause) {
    if (!add(cause)) return;
    causes_.push_back(cause);
    add_repeats(cause);
    const std::size_t share = std::max<std::size_t>(options_.message_limit() / 15, 1);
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

  /// How far in time a fault is from the nearest cause that it affects.
  [[nodiscard]] TraceTime distance_to_causes(const FaultSpan& fault) const {
    TraceTime distance = kNever;
    for (const std::size_t call : causes_)
      if (affects(activity_, fault, calls_[call]))
        distance =
            std::min(distance, std::max({fault.from - calls_[call].to, calls_[call].from - fault.to, TraceTime{0}}));
    return distance;
  }

  /// Adds the faults that hit a chosen call or overlap a cause. A crash or a clock step can do harm without touching
  /// any message, so the nearest few of those are added too.
  void add_faults() {
    constexpr std::size_t few_faults = 3;
    constexpr TraceTime distance_max = 1'000'000'000;
    for (const std::size_t call : chosen_)
      if (const auto& fault = suspicion_.calls[call].fault; fault && suspicion_.calls[call].is_hit)
        focus_.faults.insert(*fault);
    std::vector<std::pair<TraceTime, std::size_t>> by_distance;
    for (std::size_t i = 0; i < model_.fault_spans.size(); ++i) {
      const FaultSpan& fault = model_.fault_spans[i];
      const TraceTime distance = distance_to_causes(fault);
      const bool is_lasting = fault.moment || crash_in(model_, fault) != nullptr;
      // Few faults usually means a minimized scenario, in which each of them matters.
      if (distance == 0 || model_.fault_spans.size() <= few_faults)
        focus_.faults.insert(i);
      else if (causes_.empty() || (is_lasting && distance != kNever))
        by_distance.emplace_back(causes_.empty() ? model_.end - fault.from : distance, i);
    }
    std::ranges::sort(by_distance);
    for (const auto& [distance, fault] : by_distance)
      if (focus_.faults.empty() || (focus_.faults.size() < few_faults && (distance <= distance_max || causes_.empty())))
        focus_.faults.insert(fault);
  }

  const Activity& activity_;
  const RunModel& model_;
  const std::vector<Call>& calls_;
  const ViewOptions& options_;
  Indices nodes_;
  Suspicion suspicion_;
  Focus focus_;
  std::set<std::size_t> chosen_;               // calls
  std::map<std::string, int> outline_counts_;  // of the calls offered to add_some()
  Indices causes_;                             // the chosen calls that probably caused the violation
};

}  // namespace

Focus focus_of(const Activity& activity, const ViewOptions& options) {
  return FocusChooser(activity, options).choose();
}

}  // namespace orrery::diagrams::requests
