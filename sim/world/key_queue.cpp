#include "sim/world/key_queue.hpp"

#include <algorithm>

namespace orrery::sim {

void KeyQueue::make_room() {
  first_ = room / 2;
  for (std::uint32_t i = room; i-- > first_;) {
    later_.push(in_row(i));
    put(i, in_row(i - first_));
  }
}

void KeyQueue::refill() {
  first_ = room - static_cast<std::uint32_t>(std::min<std::size_t>(later_.size(), room / 2));
  for (std::uint32_t i = first_; i < room; ++i) {
    put(i, later_.top());
    later_.pop();
  }
}

}  // namespace orrery::sim
