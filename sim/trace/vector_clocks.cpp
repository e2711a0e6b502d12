// Messages are numbered in the order of sending, so the list is always sorted and can be binary searched.
#include "sim/trace/vector_clocks.hpp"

#include <algorithm>
#include <cstddef>

namespace orrery::trace {

VectorClocks::VectorClocks(std::size_t nodes, bool counts)
    : nodes_(counts ? nodes : 0), clocks_(nodes, std::vector<std::uint64_t>(nodes_)) {}

const std::vector<std::uint64_t>& VectorClocks::step(NodeId node) {
  if (nodes_ > 0) ++clocks_[node.value][node.value];
  return clocks_[node.value];
}

std::size_t VectorClocks::place_of(std::uint64_t message) const {
  const auto found = std::lower_bound(on_their_way_.begin(), on_their_way_.end(), message,
                                      [](const Carried& each, std::uint64_t wanted) { return each.message < wanted; });
  return static_cast<std::size_t>(found - on_their_way_.begin());
}

const VectorClocks::Carried* VectorClocks::find(std::uint64_t message) const {
  if (on_their_way_.empty() || on_their_way_.back().message < message) return nullptr;  // it is being sent now
  const Carried& found = on_their_way_[place_of(message)];
  return found.message != message || found.is_gone ? nullptr : &found;
}

void VectorClocks::send(std::uint64_t message, NodeId from) {
  if (free_.empty()) {
    free_.push_back(made_++);
    carried_.resize(carried_.size() + nodes_);
  }
  const std::uint32_t clock = free_.back();
  free_.pop_back();
  std::copy_n(clocks_[from.value].begin(), nodes_, carried_.begin() + static_cast<std::ptrdiff_t>(clock * nodes_));
  if (on_their_way_.empty() || on_their_way_.back().message < message) {
    on_their_way_.push_back({message, clock});
  } else {  // it was in flight before recording began
    on_their_way_.insert(on_their_way_.begin() + static_cast<std::ptrdiff_t>(place_of(message)), {message, clock});
  }
}

void VectorClocks::receive(std::uint64_t message, NodeId to) {
  const Carried* const carried = find(message);
  if (carried == nullptr) return;
  const std::uint64_t* const known = carried_.data() + carried->clock * nodes_;
  std::vector<std::uint64_t>& clock = clocks_[to.value];
  for (std::size_t entry = 0; entry < nodes_; ++entry) clock[entry] = std::max(clock[entry], known[entry]);
  forget(*carried);
}

void VectorClocks::lose(std::uint64_t message) {
  if (const Carried* const carried = find(message)) forget(*carried);
}

void VectorClocks::forget(const Carried& carried) {
  free_.push_back(carried.clock);
  on_their_way_[static_cast<std::size_t>(&carried - on_their_way_.data())].is_gone = true;
  constexpr std::size_t few = 64;
  ++gone_;
  if (gone_ < few || gone_ * 2 < on_their_way_.size()) return;
  std::erase_if(on_their_way_, [](const Carried& each) { return each.is_gone; });
  gone_ = 0;
}

}  // namespace orrery::trace
