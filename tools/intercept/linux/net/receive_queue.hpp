// The bytes that a TCP socket has received and the program has not read. One of them can be urgent (tcp(7)): reads stop
// at this mark, and skip the byte unless the socket has SO_OOBINLINE.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::programs {

class ReceiveQueue {
 public:
  /// `urgent_offset`: as in TcpEvent. Returns how many bytes were dropped: an earlier urgent byte at the front is.
  [[nodiscard]] std::size_t append(std::string_view bytes, std::optional<std::size_t> urgent_offset);
  /// Copies what one read returns. Returns how many bytes to pop() for it.
  [[nodiscard]] std::size_t peek(std::size_t size_max, std::string& bytes) const;
  /// REQUIRES: count <= size().
  void pop(std::size_t count);
  void clear();

  [[nodiscard]] std::size_t size() const { return bytes_.size() - front_; }
  /// For FIONREAD.
  [[nodiscard]] std::size_t size_before_gap() const;
  /// Without an urgent byte at the front that a read would skip.
  [[nodiscard]] std::size_t readable_size() const { return size() - (skips_front() ? 1 : 0); }

  /// What reads would return. REQUIRES: !has_mark().
  [[nodiscard]] std::string_view unread() const { return std::string_view(bytes_).substr(front_); }

  [[nodiscard]] bool has_mark() const { return mark_.has_value(); }
  [[nodiscard]] bool is_at_mark() const { return mark_ == 0U; }
  /// Whether an urgent byte was announced and has not been taken.
  [[nodiscard]] bool expects_urgent() const { return mark_ && !is_urgent_taken_; }
  /// Nothing before it has arrived and after it has been taken.
  [[nodiscard]] std::optional<char> urgent_byte() const;
  void take_urgent() { is_urgent_taken_ = true; }

  bool is_urgent_inline = false;  ///< SO_OOBINLINE

 private:
  [[nodiscard]] bool skips_front() const { return is_at_mark() && !is_urgent_inline && size() > 0; }

  std::string bytes_;
  std::size_t front_ = 0;
  std::optional<std::size_t> mark_;  // the offset of the urgent byte from `front_`
  bool is_urgent_taken_ = false;
};

}  // namespace orrery::programs
