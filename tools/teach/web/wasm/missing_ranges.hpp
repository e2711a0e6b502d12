// The std::ranges algorithms that the sources use, for a library that lacks them. Each takes a whole range and a
// projection, and calls the iterator algorithm of the same name.
#pragma once

#include <algorithm>
#include <functional>
#include <iterator>
#include <ranges>
#include <utility>

#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 14000
namespace orrery::missing {

struct Same {
  template <class T>
  constexpr T&& operator()(T&& value) const {
    return std::forward<T>(value);
  }
};

template <class Test, class Projection>
constexpr auto of_one(Test& test, Projection& projection) {
  return [&](auto&& each) -> bool { return std::invoke(test, std::invoke(projection, each)); };
}
template <class Test, class Projection>
constexpr auto of_two(Test& test, Projection& projection) {
  return [&](auto&& a, auto&& b) -> bool {
    return std::invoke(test, std::invoke(projection, a), std::invoke(projection, b));
  };
}

}  // namespace orrery::missing

namespace std::ranges {

#define ORRERY_BY_TEST(name)                                                                         \
  template <class Range, class Test, class Projection = orrery::missing::Same>                       \
  constexpr auto name(Range&& range, Test test, Projection projection = {}) {                        \
    return std::name(std::begin(range), std::end(range), orrery::missing::of_one(test, projection)); \
  }
ORRERY_BY_TEST(all_of)
ORRERY_BY_TEST(any_of)
ORRERY_BY_TEST(count_if)
ORRERY_BY_TEST(find_if)
ORRERY_BY_TEST(none_of)
#undef ORRERY_BY_TEST

#define ORRERY_BY_ORDER(name)                                                                        \
  template <class Range, class Less = std::less<>, class Projection = orrery::missing::Same>         \
  constexpr auto name(Range&& range, Less less = {}, Projection projection = {}) {                   \
    return std::name(std::begin(range), std::end(range), orrery::missing::of_two(less, projection)); \
  }
ORRERY_BY_ORDER(is_sorted)
ORRERY_BY_ORDER(max_element)
ORRERY_BY_ORDER(min_element)
ORRERY_BY_ORDER(sort)
ORRERY_BY_ORDER(stable_sort)
#undef ORRERY_BY_ORDER

template <class Range, class T, class Projection = orrery::missing::Same>
constexpr auto find(Range&& range, const T& value, Projection projection = {}) {
  return ranges::find_if(
      range, [&](const auto& each) { return each == value; }, projection);
}
template <class Range, class T, class Projection = orrery::missing::Same>
constexpr auto count(Range&& range, const T& value, Projection projection = {}) {
  return ranges::count_if(
      range, [&](const auto& each) { return each == value; }, projection);
}
template <class Range, class T, class Less = std::less<>, class Projection = orrery::missing::Same>
constexpr auto lower_bound(Range&& range, const T& value, Less less = {}, Projection projection = {}) {
  return std::partition_point(std::begin(range), std::end(range),
                              [&](auto&& each) { return less(std::invoke(projection, each), value); });
}
template <class Range, class T, class Less = std::less<>, class Projection = orrery::missing::Same>
constexpr auto upper_bound(Range&& range, const T& value, Less less = {}, Projection projection = {}) {
  return std::partition_point(std::begin(range), std::end(range),
                              [&](auto&& each) { return !less(value, std::invoke(projection, each)); });
}
template <class Range, class T, class Less = std::less<>, class Projection = orrery::missing::Same>
constexpr bool binary_search(Range&& range, const T& value, Less less = {}, Projection projection = {}) {
  const auto found = ranges::lower_bound(range, value, less, projection);
  return found != std::end(range) && !less(value, std::invoke(projection, *found));
}
template <class Range, class Less = std::less<>, class Projection = orrery::missing::Same>
constexpr auto max(Range&& range, Less less = {}, Projection projection = {}) {
  return *ranges::max_element(range, less, projection);
}
template <class A, class B, class Equal = std::equal_to<>, class OfA = orrery::missing::Same,
          class OfB = orrery::missing::Same>
constexpr bool equal(A&& a, B&& b, Equal same = {}, OfA of_a = {}, OfB of_b = {}) {
  return std::equal(std::begin(a), std::end(a), std::begin(b), std::end(b),
                    [&](auto&& x, auto&& y) { return same(std::invoke(of_a, x), std::invoke(of_b, y)); });
}
template <class A, class B>
constexpr auto mismatch(A&& a, B&& b) {
  const auto places = std::mismatch(std::begin(a), std::end(a), std::begin(b), std::end(b));
  struct Result {
    decltype(places.first) in1;
    decltype(places.second) in2;
  };
  return Result{places.first, places.second};
}
template <class Range, class Out>
constexpr auto copy(Range&& range, Out out) {
  struct Result {
    Out out;
  };
  return Result{std::copy(std::begin(range), std::end(range), out)};
}
template <class Range, class T>
constexpr void fill(Range&& range, const T& value) {
  std::fill(std::begin(range), std::end(range), value);
}
template <class Range, class Each>
constexpr void for_each(Range&& range, Each each) {
  std::for_each(std::begin(range), std::end(range), each);
}
template <class Range, class T>
constexpr void replace(Range&& range, const T& old_value, const T& new_value) {
  std::replace(std::begin(range), std::end(range), old_value, new_value);
}
template <class Range, class Test, class T>
constexpr void replace_if(Range&& range, Test test, const T& value) {
  std::replace_if(std::begin(range), std::end(range), test, value);
}
template <class Range>
constexpr void reverse(Range&& range) {
  std::reverse(std::begin(range), std::end(range));
}

}  // namespace std::ranges
#endif
