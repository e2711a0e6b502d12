// The standard containers that can be fields, besides vector, array and optional. Their order never depends on a hash
// function. They are concepts, so that a program's own overload for one of these types still takes precedence.
#pragma once

#include <deque>
#include <list>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

namespace orrery::detail {

template <class T, template <class...> class Template>
inline constexpr bool is_instance = false;
template <template <class...> class Template, class... Arguments>
inline constexpr bool is_instance<Template<Arguments...>, Template> = true;

template <class T>
concept StandardMap = is_instance<T, std::map> || is_instance<T, std::multimap>;
template <class T>
concept StandardCollection = StandardMap<T> || is_instance<T, std::set> || is_instance<T, std::multiset> ||
    is_instance<T, std::deque> || is_instance<T, std::list>;
template <class T>
concept StandardTuple = is_instance<T, std::pair> || is_instance<T, std::tuple>;
template <class T>
concept StandardVariant = is_instance<T, std::variant>;

}  // namespace orrery::detail
