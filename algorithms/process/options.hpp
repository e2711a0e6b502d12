// A system's options, each declared once: its name, type, default, help, scope, sensible range, and what it needs in
// order to have an effect. The loader, the schema, `orrery describe` and the scenario generator read this declaration.
//
//   option("heartbeat", &Options::heartbeat, "how often a leader sends heartbeats")
//       .local_to("servers")
//       .needing("nodes>1")
//       .sensible(percent_of(5, "election_timeout"), percent_of(50, "election_timeout"))
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "algorithms/process/configuration_space.hpp"
#include "algorithms/process/ensure.hpp"
#include "algorithms/process/fields.hpp"
#include "algorithms/process/spread.hpp"
#include "algorithms/process/types.hpp"

namespace orrery {

/// Texts by their names, such as the files that a program finds.
using Texts = std::map<std::string, std::string>;

/// A value as a scenario gives it. Enums are given by the name of the value.
using OptionValue =
    std::variant<bool, std::int64_t, Ratio, Duration, DurationRange, Spread, std::vector<NodeId>, std::string, Texts>;
using OptionValues = std::map<std::string, OptionValue, std::less<>>;

enum class OptionKind : std::uint8_t {
  flag,
  count,
  ratio,
  duration,
  range,   ///< a DurationRange
  spread,  ///< a Spread
  nodes,   ///< nodes that there are
  choice,
  text,
  texts,  ///< by name; each a text, or its lines
};
inline constexpr const auto& option_kind_names = enum_names<OptionKind>;

/// Thrown when values contradict each other or a bound; the message says what was expected.
class OptionError : public std::runtime_error {
 public:
  OptionError(std::string option, const std::string& message)
      : std::runtime_error(message), option_(std::move(option)) {}
  [[nodiscard]] const std::string& option() const { return option_; }

 private:
  std::string option_;
};

enum class OptionScope : std::uint8_t {
  undeclared,
  node,     ///< `per_node` can set it, and the system reads it with SystemSetup::options_of()
  cluster,  ///< all nodes must agree on it
};

struct OptionSpec {
  std::string name;  ///< with a dot: a part of an object, see options_within()
  OptionKind kind{};
  std::string help;
  OptionValue standard;  ///< the default
  std::int64_t min = 0;  ///< count: bounds, both inclusive
  std::int64_t max = 0;
  std::vector<std::string_view> choices;  ///< choice: the names
  /// Stores a value of this option's kind into the options struct it was declared for.
  std::function<void(void* options, const OptionValue& value)> store;
  /// What is to be said of a value that is taken, and may not do what is expected of it; empty: nothing. Null: never.
  std::string (*caution)(const OptionValue& value) = nullptr;
  OptionScope scope = OptionScope::undeclared;
  std::string nodes{};
  std::string needs{};
  std::vector<RangeEnd> lower_ends{};
  std::vector<RangeEnd> upper_ends{};
  bool zero_is_sensible = false;
  std::vector<OptionValue> values{};
  std::map<std::string, OptionValues> presets{};

  /// The kinds of node that read their own value, separated by spaces: `servers`, `clients` and added groups.
  [[nodiscard]] OptionSpec local_to(std::string_view kinds) &&;
  [[nodiscard]] OptionSpec cluster_wide() &&;
  /// Adds a condition (needs.hpp) without which the option can have no effect.
  [[nodiscard]] OptionSpec needing(std::string_view condition) &&;
  /// The values with which the system keeps its promises; a scenario may still set others. All ends apply. They limit
  /// both ends of a range, Spread::upper() of a distribution, and the length of a list of nodes. The generator leaves a
  /// number at its default unless it has an upper end.
  [[nodiscard]] OptionSpec sensible(RangeEnd lowest, RangeEnd highest) &&;
  [[nodiscard]] OptionSpec at_least(RangeEnd lowest) &&;
  [[nodiscard]] OptionSpec at_most(RangeEnd highest) &&;
  /// For an option that 0 turns off.
  [[nodiscard]] OptionSpec or_zero() &&;
  /// In place of a range. Without this, every value of a flag or a choice is sensible.
  [[nodiscard]] OptionSpec sensible_values(std::vector<OptionValue> all) &&;
  /// Makes one choice of this option change the defaults of others.
  [[nodiscard]] OptionSpec preset(std::string choice, OptionValues defaults) &&;
};

namespace detail {
void store_options(std::span<const OptionSpec> specs, const OptionValues& values, void* options);

template <class T>
constexpr OptionKind option_kind() {
  if constexpr (std::same_as<T, bool>)
    return OptionKind::flag;
  else if constexpr (std::same_as<T, Ratio>)
    return OptionKind::ratio;
  else if constexpr (std::same_as<T, Duration>)
    return OptionKind::duration;
  else if constexpr (std::same_as<T, DurationRange>)
    return OptionKind::range;
  else if constexpr (std::same_as<T, Spread>)
    return OptionKind::spread;
  else if constexpr (std::same_as<T, std::vector<NodeId>>)
    return OptionKind::nodes;
  else if constexpr (NamedEnum<T>)
    return OptionKind::choice;
  else if constexpr (std::same_as<T, std::string>)
    return OptionKind::text;
  else if constexpr (std::same_as<T, Texts>)
    return OptionKind::texts;
  else
    return OptionKind::count;
}
}  // namespace detail

/// Declares the option that sets `member`; its default is the member's initial value. Counts are bounded by `min` and
/// `max`.
template <class Options, class T>
[[nodiscard]] OptionSpec option(std::string name, T Options::*member, std::string help, std::int64_t min = 0,
                                std::int64_t max = std::numeric_limits<std::int32_t>::max()) {
  constexpr OptionKind kind = detail::option_kind<T>();
  OptionSpec spec;
  spec.name = std::move(name);
  spec.kind = kind;
  spec.help = std::move(help);
  const T initial = Options{}.*member;
  if constexpr (kind == OptionKind::count) {
    spec.standard = static_cast<std::int64_t>(initial);
    spec.min = min;
    spec.max = max;
    spec.store = [member](void* options, const OptionValue& value) {
      static_cast<Options*>(options)->*member = static_cast<T>(std::get<std::int64_t>(value));
    };
  } else if constexpr (kind == OptionKind::choice) {
    const auto names = value_names<T>();
    spec.choices.assign(names.begin(), names.end());
    spec.standard = std::string(name_of(initial));
    spec.store = [member](void* options, const OptionValue& value) {
      const std::optional<T> chosen = value_named<T>(std::get<std::string>(value));
      ENSURE(chosen);
      static_cast<Options*>(options)->*member = *chosen;
    };
  } else {
    spec.standard = initial;
    spec.store = [member](void* options, const OptionValue& value) {
      static_cast<Options*>(options)->*member = std::get<T>(value);
    };
  }
  return spec;
}

/// The options of a part that is a struct of its own. A scenario writes them as an object: `{"balancer": {"policy":
/// ...}}` for the option `balancer.policy`.
template <class Options, class Part>
[[nodiscard]] std::vector<OptionSpec> options_within(std::string_view name, Part Options::*member,
                                                     std::vector<OptionSpec> parts) {
  for (OptionSpec& part : parts) {
    part.name = std::string(name) + "." + part.name;
    part.store = [member, store = std::move(part.store)](void* options, const OptionValue& value) {
      store(&(static_cast<Options*>(options)->*member), value);
    };
  }
  return parts;
}

/// The value of an option in `values`, or in a preset that they choose. Null: it has its default.
[[nodiscard]] const OptionValue* given_value(std::span<const OptionSpec> specs, const OptionValues& values,
                                             std::string_view name);

/// An options struct from the defaults and `values`. REQUIRES: every value's name and kind is one of `specs`, as the
/// loader has checked.
template <class Options>
[[nodiscard]] Options read_options(std::span<const OptionSpec> specs, const OptionValues& values) {
  Options options;
  detail::store_options(specs, values, &options);
  return options;
}

}  // namespace orrery
