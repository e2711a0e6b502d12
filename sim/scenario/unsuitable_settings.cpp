// A limit that follows from the network or from another option says more than a constant one, which may only keep
// generated scenarios small. So those come first, and among them the ones that are missed by the largest factor.
#include "sim/scenario/unsuitable_settings.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/needs.hpp"
#include "sim/plan/option_ranges.hpp"

namespace orrery::scenario {
namespace {

constexpr std::size_t sentences_max = 3;

bool has_pick(const JsonValue& value) {
  return std::ranges::any_of(value.items, has_pick) || std::ranges::any_of(value.members, [](const JsonMember& each) {
           return each.key == "pick" || has_pick(each.value);
         });
}

bool seed_chooses_settings(const JsonValue& document) {
  for (const char* key : {"system", "per_node", "network", "disk"})
    if (const JsonValue* const part = document.find(key); part != nullptr && has_pick(*part)) return true;
  return document.find("generate") != nullptr;
}

std::string size_text(OptionKind kind, std::int64_t size) {
  if (kind == OptionKind::count || kind == OptionKind::nodes) return fmt::to_string(size);
  if (kind == OptionKind::ratio) return print_ratio({size});
  const Duration time(size);
  return print_duration(time > std::chrono::milliseconds(10) ? std::chrono::round<std::chrono::milliseconds>(time)
                                                             : time);
}

std::string value_text(const OptionSpec& option, const OptionValue& value) {
  if (const auto* range = std::get_if<DurationRange>(&value))
    return sim::text_of(Spread::uniform(range->min, range->max));
  if (const auto* spread = std::get_if<Spread>(&value))
    return spread->upper() == spread->second() && spread->kind() != Spread::Kind::exponential
               ? sim::text_of(*spread)
               : fmt::format("up to {}", size_text(option.kind, spread->upper().count()));
  if (const auto* time = std::get_if<Duration>(&value)) return print_duration(*time);
  return size_text(option.kind, sim::extent_of(value).high);
}

class RangeReview {
 public:
  RangeReview(const sim::Plan& plan, bool shows_values) : plan_(plan), shows_values_(shows_values) {}

  std::vector<std::string> run() && {
    review_timeouts();
    for (const OptionSpec& option : plan_.system->options) {
      if (!is_used(option)) continue;
      if (option.kind == OptionKind::range) review_randomness(option);
      review_range(option);
    }
    sort_stably(findings_, std::greater(), [](const Finding& each) { return std::tie(each.basis, each.factor); });
    std::vector<std::string> sentences;
    for (Finding& each : findings_)
      if (sentences.size() < sentences_max && std::ranges::count(sentences, each.sentence) == 0)
        sentences.push_back(std::move(each.sentence));
    return sentences;
  }

 private:
  /// What a limit follows from, in the order of importance.
  enum class Basis : std::uint8_t { constant, option, round_trip, randomness };
  struct Finding {
    Basis basis;
    double factor;  ///< by which the limit is missed
    std::string sentence;
  };

  static double factor_between(std::int64_t one, std::int64_t other) {
    const auto [low, high] = std::minmax(one, other);
    return static_cast<double>(high) / static_cast<double>(std::max<std::int64_t>(low, 1));
  }

  [[nodiscard]] bool is_used(const OptionSpec& option) const {
    if (option.lower_ends.empty() && option.upper_ends.empty() && option.kind != OptionKind::range) return false;
    const auto has_timeout = [](const sim::StreamSetup& each) { return each.timeout > Duration(0); };
    if (option.name == "client_timeout" && plan_.scripts.empty() && std::ranges::all_of(plan_.streams, has_timeout))
      return false;  // a workload's "timeout" replaces it
    return sim::has_what_it_needs(plan_, option.needs, option.name) &&
           (option.scope != OptionScope::node || !users_of(option).empty());
  }

  [[nodiscard]] std::vector<NodeId> users_of(const OptionSpec& option) const {
    std::vector<NodeId> nodes;
    for (const std::string_view kind : sim::words_in(option.nodes))
      std::ranges::copy(nodes_of_kind(plan_.system_setup, kind), std::back_inserter(nodes));
    return nodes;
  }

  /// The different values that nodes use. `per_node` may leave no node with the common one.
  [[nodiscard]] std::vector<const OptionValue*> used_values(const OptionSpec& option) const {
    std::vector<const OptionValue*> values = sim::values_of(plan_, option);
    if (values.size() > 1 && values.size() == users_of(option).size() + 1) values.erase(values.begin());
    return values;
  }

  [[nodiscard]] std::string of(std::string_view value) const {
    return shows_values_ ? fmt::format(" of {}", value) : "";
  }

  [[nodiscard]] std::string subject(const OptionSpec& option, const OptionValue& value) const {
    const bool is_default = shows_values_ && &value == &option.standard;
    return fmt::format("{}`{}`{}", is_default ? "the default " : "", option.name, of(value_text(option, value)));
  }

  void review_timeouts() {
    const Duration round_trip = plan_.system_setup.delays.round_trip;
    for (const sim::StreamSetup& stream : plan_.streams)
      if (stream.timeout > Duration(0) && stream.timeout < round_trip)
        findings_.push_back({Basis::round_trip, std::numeric_limits<double>::max(),
                             fmt::format(R"(the "timeout"{} in the workload "{}" is below the round trip{})",
                                         of(print_duration(stream.timeout)), stream.workload,
                                         of(size_text(OptionKind::duration, round_trip.count())))});
  }

  /// An option is a range so that nodes wait for different times. Different fixed times serve as well.
  void review_randomness(const OptionSpec& option) {
    std::vector<Duration> fixed;
    for (const NodeId node : users_of(option)) {
      const OptionValue& value = *sim::values_of(plan_, option, node).front();
      const auto [min, max] = std::get<DurationRange>(value);
      if (min != max) continue;
      if (std::ranges::count(fixed, min) > 0) {
        const std::string example = sim::text_of(Spread::uniform(min, std::min(2 * min, Spread::kLongest)));
        findings_.push_back({Basis::randomness, 1,
                             fmt::format("{} needs a range{}, or else nodes time out together", subject(option, value),
                                         shows_values_ && min > Duration(0) ? " such as " + example : "")});
        return;
      }
      fixed.push_back(min);
    }
  }

  void review_range(const OptionSpec& option) {
    const sim::SensibleRange range = sim::sensible_range(plan_, option);
    for (const OptionValue* value : used_values(option)) {
      const sim::Extent own = sim::extent_of(*value);
      if (option.zero_is_sensible && own.high == 0) continue;
      if (range.lowest && own.low < range.lowest->value) return add(option, *value, own.low, *range.lowest);
      if (range.highest && own.high > range.highest->value) return add(option, *value, own.high, *range.highest);
    }
  }

  [[nodiscard]] bool is_from_preset(const OptionValue& value) const {
    for (const OptionSpec& chooser : plan_.system->options)
      for (const auto& [product, defaults] : chooser.presets)
        if (std::ranges::any_of(defaults, [&](const auto& each) { return &each.second == &value; })) return true;
    return false;
  }

  void add(const OptionSpec& option, const OptionValue& value, std::int64_t size, const sim::RangeLimit& limit) {
    if (limit.end->of.empty() && is_from_preset(value)) return;  // a product's default is sensible by itself
    const bool is_low = size < limit.value;
    const Basis basis = limit.end->of.empty()           ? Basis::constant
                        : limit.end->of == "round_trip" ? Basis::round_trip
                                                        : Basis::option;
    std::string sentence = fmt::format("{} is {} ", subject(option, value), is_low ? "below" : "above");
    const std::string bound = size_text(option.kind, limit.value);
    if (basis == Basis::constant) {
      sentence += fmt::format("its sensible {} of {}", is_low ? "minimum" : "maximum", bound);
    } else {
      // To be below the round trip is worse than to be below three times that, and simpler to say.
      const bool is_beyond_whole = is_low ? size < limit.quantity && limit.quantity <= limit.value
                                          : size > limit.quantity && limit.quantity >= limit.value;
      sentence += (is_beyond_whole ? "" : factor_text(limit.end->amount)) + quantity_text(option, limit);
      if (shows_values_ && limit.value != limit.quantity)
        sentence += fmt::format(" (it should be at {} {})", is_low ? "least" : "most", bound);
    }
    findings_.push_back({basis, factor_between(size, limit.value), std::move(sentence)});
  }

  static std::string factor_text(std::int64_t percent) {
    return percent % 100 == 0 ? fmt::format("{} times ", percent / 100) : fmt::format("{}% of ", percent);
  }

  [[nodiscard]] std::string quantity_text(const OptionSpec& user, const sim::RangeLimit& limit) const {
    const std::string& name = limit.end->of;
    if (const OptionSpec* const option = option_named(plan_.system->options, name, user.name))
      return fmt::format("the `{}`{}", option->name, of(size_text(option->kind, limit.quantity)));
    if (name == "round_trip") return "the round trip" + of(size_text(OptionKind::duration, limit.quantity));
    return shows_values_ ? fmt::format("the number of {}, {}", name, limit.quantity) : "the number of " + name;
  }

  const sim::Plan& plan_;
  bool shows_values_;
  std::vector<Finding> findings_;
};

}  // namespace

std::vector<std::string> unsuitable_settings(const sim::Plan& plan, const JsonValue& document) {
  return RangeReview(plan, !seed_chooses_settings(document)).run();
}

}  // namespace orrery::scenario
