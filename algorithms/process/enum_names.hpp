// Names of enum values, for digests, messages, files and output. They are the enumerators' names unless the enum
// declares others.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>

namespace orrery {
namespace detail {

/// The enumerator's name as the compiler spells it; empty if no enumerator has this value.
template <auto Value>
consteval std::string_view enumerator_word() {
  const std::string_view function = __PRETTY_FUNCTION__;  // ends in "Value = orrery::Role::leader]", or ";" and more
  const std::string_view value = function.substr(function.find("Value = ") + 8);
  const std::string_view whole = value.substr(0, value.find_first_of(";]"));
  const std::string_view last = whole.substr(whole.rfind(':') + 1);
  return last.find(')') == std::string_view::npos ? last : std::string_view();  // otherwise a cast, as in "(Role)3"
}
/// The name, null-terminated.
template <auto Value>
inline constexpr auto enumerator_letters = [] {
  constexpr std::string_view word = enumerator_word<Value>();
  std::array<char, word.size() + 1> letters{};
  std::copy(word.begin(), word.end(), letters.begin());
  return letters;
}();
template <class E, std::size_t Count = 0>
consteval std::size_t count_enumerators() {
  if constexpr (enumerator_word<static_cast<E>(Count)>().empty())
    return Count;
  else
    return count_enumerators<E, Count + 1>();
}

}  // namespace detail

/// The names of an enum's enumerators, in the order of their values, from 0.
template <class E>
inline constexpr auto enum_names = []<std::size_t... Values>(std::index_sequence<Values...>) {
  return std::array<std::string_view, sizeof...(Values)>{detail::enumerator_letters<static_cast<E>(Values)>.data()...};
}
(std::make_index_sequence<detail::count_enumerators<E>()>());

/// An enum with a fixed underlying type: only those can be list-initialized from a number.
template <class E>
concept FixedEnum = std::is_enum_v<E> && requires {
  E{std::underlying_type_t<E>{0}};
};

/// The user-visible names of the values, by default those of the enumerators. To use other names, declare an overload
/// next to the enum: `constexpr std::span<const std::string_view> names_of(Preset)`.
template <FixedEnum E>
requires(detail::count_enumerators<E>() > 0) constexpr std::span<const std::string_view> names_of(E) {
  return enum_names<E>;
}

/// An enum that can be digested, sent and printed.
template <class E>
concept NamedEnum = FixedEnum<E> && requires(E e) {
  names_of(e);
};

template <NamedEnum E>
[[nodiscard]] constexpr std::string_view name_of(E value) {
  return names_of(value)[static_cast<std::size_t>(value)];
}

/// The names of all values, whether default or declared.
template <NamedEnum E>
[[nodiscard]] constexpr std::span<const std::string_view> value_names() {
  return names_of(E{});
}

/// The value with this name, or nullopt.
template <NamedEnum E>
[[nodiscard]] constexpr std::optional<E> value_named(std::string_view name) {
  const std::span<const std::string_view> names = value_names<E>();
  const auto found = std::find(names.begin(), names.end(), name);
  return found == names.end() ? std::nullopt : std::optional(static_cast<E>(found - names.begin()));
}

/// The value with this number, or nullopt.
template <NamedEnum E>
[[nodiscard]] constexpr std::optional<E> value_numbered(std::uint64_t number) {
  return number < value_names<E>().size() ? std::optional(static_cast<E>(number)) : std::nullopt;
}

}  // namespace orrery
