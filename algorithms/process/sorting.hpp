// A stable sort that is compiled once. Each use of std::ranges::stable_sort with a new type or key takes tenths of a
// second to compile; a use of this one adds two small functions. It calls them indirectly, so keep it out of events.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

namespace orrery {
namespace detail {

class Sortable {
 public:
  [[nodiscard]] virtual bool is_before(std::size_t a, std::size_t b) const = 0;
  virtual void swap(std::size_t a, std::size_t b) = 0;

 protected:
  ~Sortable() = default;
};

/// Sorts the indices, and then puts the items in that order with fewer than `count` swaps.
void sort_stably(Sortable& items, std::size_t count);

}  // namespace detail

/// As std::ranges::stable_sort.
template <class Item, class Less = std::less<>, class Key = std::identity>
void sort_stably(std::vector<Item>& items, Less less = {}, Key key = {}) {
  struct Items final : detail::Sortable {
    Items(Item* own_first, Less& own_less, Key& own_key) : first_(own_first), less_(own_less), key_(own_key) {}
    [[nodiscard]] bool is_before(std::size_t a, std::size_t b) const override {
      return less_(std::invoke(key_, first_[a]), std::invoke(key_, first_[b]));
    }
    void swap(std::size_t a, std::size_t b) override { std::swap(first_[a], first_[b]); }

    Item* first_;
    Less& less_;
    Key& key_;
  } sortable(items.data(), less, key);
  detail::sort_stably(sortable, items.size());
}

}  // namespace orrery
