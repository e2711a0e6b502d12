// Follows Linux's tcp_check_urg(), tcp_recvmsg() and tcp_inq().
#include "tools/intercept/linux/net/receive_queue.hpp"

#include <algorithm>
#include <utility>

namespace orrery::programs {

std::size_t ReceiveQueue::append(std::string_view bytes, std::optional<std::size_t> urgent_offset) {
  const std::size_t dropped = urgent_offset && skips_front() ? 1 : 0;
  front_ += dropped;
  if (urgent_offset) {
    mark_ = size() + *urgent_offset;
    is_urgent_taken_ = false;
  }
  bytes_ += bytes;
  return dropped;
}

std::size_t ReceiveQueue::peek(std::size_t size_max, std::string& bytes) const {
  const std::size_t skipped = skips_front() ? 1 : 0;
  bytes.assign(bytes_, front_ + skipped, mark_ > 0U ? std::min(size_max, *mark_) : size_max);
  return skipped + bytes.size();
}

void ReceiveQueue::pop(std::size_t count) {
  if (mark_) mark_ = count > *mark_ ? std::nullopt : std::optional(*mark_ - count);
  front_ += count;
  if (front_ >= bytes_.size() / 2) bytes_.erase(0, std::exchange(front_, 0));
}

void ReceiveQueue::clear() {
  pop(size());
  mark_.reset();
}

std::size_t ReceiveQueue::size_before_gap() const {
  return mark_ && !is_urgent_inline ? std::min(*mark_, size()) : size();
}

std::optional<char> ReceiveQueue::urgent_byte() const {
  if (!mark_ || is_urgent_taken_ || *mark_ >= size()) return std::nullopt;
  return bytes_[front_ + *mark_];
}

}  // namespace orrery::programs
