// Only a writer that is in the middle of a line has an entry.
#include "tools/intercept/linux/io/line_buffer.hpp"

#include <algorithm>

namespace orrery::programs {

void LineBuffer::add(const LineWriter& writer, std::string_view bytes, const WriterTest& succeeds) {
  constexpr std::size_t buffer_unit = 1024;
  bytes = bytes.substr(0, capacity_);
  capacity_ -= bytes.size();
  if (bytes.empty()) return;
  auto begun = unfinished_.find(writer);
  if (begun == unfinished_.end())
    begun = std::ranges::find_if(unfinished_, [&](const auto& each) {
      const LineWriter& other = each.first;
      return other.command == writer.command && other.descriptor == writer.descriptor &&
             ((other.process == writer.process && each.second.is_buffered) || succeeds(other));
    });
  Unfinished line = begun == unfinished_.end() ? Unfinished() : std::move(unfinished_.extract(begun).mapped());
  const bool is_buffered = bytes.size() % buffer_unit == 0;
  if (line.was_ended && bytes.starts_with('\n')) bytes.remove_prefix(1);
  const std::size_t earlier_lines = lines_.size();
  for (std::size_t end = 0; (end = bytes.find('\n')) != std::string_view::npos; bytes.remove_prefix(end + 1))
    lines_.push_back({writer, std::exchange(line.text, {}).append(bytes.substr(0, end)), lines_.size() > earlier_lines,
                      std::exchange(line.writes, 0) + 1});
  for (std::size_t i = earlier_lines; is_event_ && i < lines_.size(); ++i) {
    lines_[i].is_event = is_event_(lines_[i].text);
    if (lines_[i].is_event) ++events_;
  }
  line.text += bytes;
  if (!line.text.empty())
    unfinished_[writer] = {std::move(line.text), line.has_new_brace || bytes.contains('}'), false, is_buffered,
                           line.writes + 1};
}

void LineBuffer::end(const WriterTest& has_ended) {
  for (auto& [writer, line] : unfinished_)
    if (has_ended(writer) && !line.text.empty()) lines_.push_back({writer, std::move(line.text)});
  std::erase_if(unfinished_, [&](const auto& each) { return has_ended(each.first); });
}

void LineBuffer::end_if_whole(const std::function<bool(std::string_view)>& is_whole) {
  for (auto& [writer, line] : unfinished_) {
    if (!std::exchange(line.has_new_brace, false) || !is_whole(line.text)) continue;
    lines_.push_back({writer, std::exchange(line.text, {})});
    line.was_ended = true;
  }
}

std::vector<WrittenLine> LineBuffer::take() {
  std::vector<WrittenLine> taken;
  for (; !lines_.empty() && (taken.empty() || !taken.back().is_event); lines_.pop_front())
    taken.push_back(std::move(lines_.front()));
  if (!taken.empty() && taken.back().is_event) --events_;
  return taken;
}

std::vector<std::string> LineBuffer::take_texts() {
  std::vector<std::string> texts;
  while (!lines_.empty())
    for (WrittenLine& line : take()) texts.push_back(std::move(line.text));
  return texts;
}

std::vector<std::string> LineBuffer::unfinished_texts() const {
  std::vector<std::string> texts;
  texts.reserve(unfinished_.size());
  for (const auto& [writer, line] : unfinished_) texts.push_back(line.text);
  return texts;
}

}  // namespace orrery::programs
