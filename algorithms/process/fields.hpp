// One declaration of fields. A described type names its members once:
//
//     struct Ping {
//       NodeId origin{};
//       std::uint64_t round = 0;
//       ORRERY_DESCRIBE(Ping, origin, round);
//     };
//
// and gets comparison, digest, codec, printing and JSON from it. A member left out of the list does not compile. A type
// that another has the name of says its own: ORRERY_DESCRIBE_AS("EchoServer", ServerFace, served).
#pragma once

#include <algorithm>
#include <array>
#include <concepts>
#include <cstddef>
#include <cstdlib>
#include <initializer_list>
#include <string_view>
#include <type_traits>
#include <utility>

#include "algorithms/process/enum_names.hpp"

#define ORRERY_DESCRIBE(Type, ...) ORRERY_DESCRIBE_AS(#Type, Type, __VA_ARGS__)
#define ORRERY_DESCRIBE_AS(name, Type, ...)                                                     \
  static constexpr std::string_view type_name = name;                                           \
  static constexpr std::string_view member_names = #__VA_ARGS__;                                \
  static constexpr ::orrery::detail::NamedMembers<Type> fields() { return {}; }                 \
  constexpr auto with_members(const auto& orrery_use) const { return orrery_use(__VA_ARGS__); } \
  constexpr auto with_members(const auto& orrery_use) { return orrery_use(__VA_ARGS__); }       \
  bool operator==(const Type&) const = default

namespace orrery {

/// What is known of a field without an object.
template <class Member>
struct FieldName {
  std::string_view name;
};

namespace detail {
/// The member names of a type, with zeros in the place of commas and blanks.
template <class Owner>
inline constexpr auto member_letters = [] {
  std::array<char, Owner::member_names.size() + 1> letters{};
  std::size_t at = 0;
  for (const char letter : Owner::member_names) letters[at++] = letter == ',' || letter == ' ' ? '\0' : letter;
  return letters;
}();
template <std::size_t Count>
consteval std::array<std::string_view, Count> split_names(const char* letters) {
  std::array<std::string_view, Count> names{};
  for (std::string_view& name : names) {
    while (*letters == '\0') ++letters;
    name = letters;
    letters += name.size();
  }
  return names;
}
constexpr bool are_distinct(std::initializer_list<std::string_view> names) {
  for (const std::string_view* name = names.begin(); name != names.end(); ++name)
    for (const std::string_view* earlier = names.begin(); earlier != name; ++earlier)
      if (name->size() == earlier->size() && *name == *earlier) return false;
  return true;
}
template <class... Members>
struct MemberTypes {
  static constexpr std::size_t count = sizeof...(Members);
  static constexpr auto name_all(const std::array<std::string_view, count>& names, const auto& use) {
    return [&]<std::size_t... At>(std::index_sequence<At...>) { return use(FieldName<Members>{names[At]}...); }
    (std::index_sequence_for<Members...>());
  }
};
/// The members that ORRERY_DESCRIBE names. (A std::tuple would take most of the compile time.)
template <class Owner>
struct NamedMembers {
  struct ToTypes {
    template <class... Members>
    constexpr MemberTypes<Members...> operator()(const Members&...) const {
      return {};
    }
  };
  template <class T>
  using TypesOf = decltype(std::declval<const T&>().with_members(ToTypes()));
  template <class T>
  static constexpr auto names = split_names<TypesOf<T>::count>(member_letters<T>.data());

  /// Returns `use(names...)`, each a FieldName.
  static constexpr auto all(const auto& use) { return TypesOf<Owner>::name_all(names<Owner>, use); }
  /// Calls `visit(name, value)` for each member of the object.
  static constexpr void each(auto& object, const auto& visit) {
    object.with_members([&](auto&... members) __attribute__((always_inline)) {
      const std::string_view* name = names<Owner>.data();
      (visit(*name++, members), ...);
    });
  }
};

struct Anything {
  // Never called, but defined: clang wants that for types without linkage.
  template <class T>
  operator T() const {
    std::abort();
  }
};
template <class T, std::size_t... Indices>
consteval bool takes(std::index_sequence<Indices...>) {
  return requires { T{(static_cast<void>(Indices), Anything{})...}; };
}
/// Whether the aggregate T has so many members: it can be initialised with as many values, and not with one more.
template <class T, std::size_t Count>
inline constexpr bool has_members = takes<T>(std::make_index_sequence<Count>()) &&
                                    !takes<T>(std::make_index_sequence<Count + 1>());
template <class T>
inline constexpr auto declared = T::fields();
enum class Listing : unsigned char { complete, repeats, omits };
template <class T>
inline constexpr Listing listing = declared<T>.all([](const auto&... each) {
  if (!are_distinct({each.name...})) return Listing::repeats;
  return has_members<T, sizeof...(each)> ? Listing::complete : Listing::omits;
});
/// A class, so that the compiler reports each mistake once.
template <class T>
struct CheckedFields {
  static_assert(
      std::is_aggregate_v<T>,
      "a type with ORRERY_DESCRIBE must be a plain struct, without constructors or private members; to test any "
      "other class, make it a local variable of a node's coroutine");
  static_assert(listing<T> != Listing::repeats, "ORRERY_DESCRIBE lists a member of this type twice");
  static_assert(listing<T> != Listing::omits || !std::is_aggregate_v<T>,
                "ORRERY_DESCRIBE must list every member of this type");
  using Type = T;
};
}  // namespace detail

/// A type with a declaration of all its fields and a stable name.
template <class T>
concept Described = std::is_class_v<T> && requires {
  { T::type_name } -> std::convertible_to<std::string_view>;
  T::fields();
};

/// Calls `visit(name, value)` for each field of `object`, in the order of their declaration.
template <Described T, class Visit>
constexpr void for_each_field(T& object, const Visit& visit) {
  using Plain = typename detail::CheckedFields<std::remove_const_t<T>>::Type;
  detail::declared<Plain>.each(object, visit);
}

}  // namespace orrery
