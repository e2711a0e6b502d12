// Splits output into lines, separately for each writer. Many runtimes print a line in several writes, between which
// another thread may print.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace orrery::programs {

/// The IDs are those that the node sees.
struct LineWriter {
  std::uint32_t command = 0;
  int descriptor = 0;
  int process = 0;
  int thread = 0;
  auto operator<=>(const LineWriter&) const = default;  // NOLINT(modernize-use-nullptr)
};

struct WrittenLine {
  LineWriter writer;
  std::string text;
  bool follows_in_write = false;  ///< the same write has ended the line before it
  std::uint32_t writes = 1;       ///< how many it took
  bool is_event = false;          ///< its writer waits until it has been taken
};

class LineBuffer {
 public:
  using WriterTest = std::function<bool(const LineWriter&)>;

  /// Whatever comes after `size_max` bytes is dropped.
  explicit LineBuffer(std::size_t size_max) : capacity_(size_max) {}

  /// From now on, a line that a write completes is an event if `is_event` accepts it.
  void set_event_test(std::function<bool(std::string_view)> is_event) { is_event_ = std::move(is_event); }
  /// Whether an event has yet to be taken.
  [[nodiscard]] bool has_event() const { return events_ > 0; }

  /// A writer that has no unfinished line continues that of another if `succeeds` says so, or if the two share a
  /// buffer.
  void add(const LineWriter& writer, std::string_view bytes, const WriterTest& succeeds);
  /// Treats the unfinished lines of these writers as complete.
  void end(const WriterTest& has_ended);
  /// Likewise for those that `is_whole` accepts. It sees only lines that have gained a closing brace.
  void end_if_whole(const std::function<bool(std::string_view)>& is_whole);

  /// The lines up to and including the first event, or all if there is none.
  [[nodiscard]] std::vector<WrittenLine> take();
  /// All lines.
  [[nodiscard]] std::vector<std::string> take_texts();
  [[nodiscard]] std::vector<std::string> unfinished_texts() const;
  /// How many lines have yet to be taken.
  [[nodiscard]] std::size_t line_count() const { return lines_.size(); }
  [[nodiscard]] std::size_t capacity() const { return capacity_; }

 private:
  struct Unfinished {
    std::string text;
    bool has_new_brace = false;  // since the last end_if_whole()
    bool was_ended = false;      // by end_if_whole(), so a newline that follows adds no empty line
    bool is_buffered = false;    // the last write emptied a full buffer, whose rest any thread may write
    std::uint32_t writes = 0;
  };

  std::size_t capacity_;
  std::map<LineWriter, Unfinished> unfinished_;
  std::deque<WrittenLine> lines_;
  std::function<bool(std::string_view)> is_event_;
  std::size_t events_ = 0;  // among `lines_`
};

}  // namespace orrery::programs
