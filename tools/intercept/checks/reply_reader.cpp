// Whatever cannot be read as HTTP is a reply, so a server with a protocol of its own is never blamed for its format.
#include "tools/intercept/checks/reply_reader.hpp"

#include <algorithm>

#include "sim/language/words.hpp"
#include "tools/intercept/checks/output_tail.hpp"

namespace orrery::programs {
namespace {

constexpr std::string_view http_version = "HTTP/1.";
constexpr std::size_t status_column = std::string_view("HTTP/1.1 ").size();
/// This much counts as a reply. The rest may be held back by a client that does not read it.
constexpr std::size_t awaited_size_max = 16'384;

/// With the empty line, which hand-written servers may end without a carriage return. 0: it has not all arrived.
std::size_t http_head_size(std::string_view bytes) {
  const std::size_t last_line_end = std::min(bytes.find("\n\r\n"), bytes.find("\n\n"));
  return last_line_end == std::string_view::npos ? 0 : bytes.find('\n', last_line_end + 1) + 1;
}

/// `name` is in lowercase, with its colon. So is the result, which is empty if there is no such header.
std::string http_header(std::string_view head, std::string_view name) {
  for (const std::string_view line : sim::parts_of(head, '\n'))
    if (sim::lower_case(line.substr(0, name.size())) == name)
      return sim::lower_case(sim::trimmed(line.substr(name.size()), " \t\r"));
  return {};
}

int http_status(std::string_view bytes) {
  if (!bytes.starts_with(http_version) || bytes.size() < status_column) return 0;
  return sim::number_in<int>(bytes.substr(status_column, 3)).value_or(0);
}

bool is_interim_status(int status) { return status == 100 || status == 102 || status == 103; }

}  // namespace

void ReplyReader::add_request(std::string_view bytes) {
  is_awaited_ = true;
  const std::string_view line = bytes.substr(0, bytes.find_first_of("\r\n"));
  if (awaits_http_ || !(line.ends_with(" HTTP/1.1") || line.ends_with(" HTTP/1.0"))) return;
  awaits_http_ = true;
  has_head_request_ = line.starts_with("HEAD ");
}

std::optional<ReplyReader::Reply> ReplyReader::add(const Segment& segment) {
  if (segment.ends) end_ = segment.first + segment.bytes.size();
  if (segment.first <= received_)
    append(segment.first, segment.bytes);
  else if (segment.bytes.size() > early_[segment.first].size())
    early_[segment.first] = segment.bytes;
  for (auto next = early_.begin(); next != early_.end() && next->first <= received_; next = early_.erase(next))
    append(next->first, next->second);

  std::optional<Reply> reply = read_reply();
  if (reply) {
    is_awaited_ = awaits_http_ = false;
    reply_.clear();
  }
  return reply;
}

void ReplyReader::append(std::uint64_t first, std::string_view bytes) {
  bytes.remove_prefix(std::min(received_ - first, bytes.size()));
  received_ += bytes.size();
  add_to_chunked_body(bytes);
  if (is_awaited_) reply_ += bytes.substr(0, awaited_size_max);
}

void ReplyReader::add_to_chunked_body(std::string_view bytes) {
  constexpr std::string_view body_end = "\r\n\r\n";
  if (!chunked_tail_) return;
  std::string& tail = chunked_tail_->append(bytes);
  tail.erase(0, tail.size() - std::min(tail.size(), body_end.size()));
  if (tail == body_end) chunked_tail_.reset();
}

std::optional<ReplyReader::Reply> ReplyReader::read_reply() {
  while (is_interim_status(http_status(reply_)) && http_head_size(reply_) > 0) reply_.erase(0, http_head_size(reply_));
  const std::string_view bytes = reply_;
  if (bytes.empty() || (awaits_http_ && http_version.starts_with(bytes))) return std::nullopt;
  if (!bytes.starts_with(http_version)) return Reply{};
  const int status = http_status(bytes);
  if (status / 100 == 5) return Reply{true, excerpt_of(bytes.substr(0, bytes.find_first_of("\r\n")), 80)};
  if (!awaits_http_ || bytes.size() >= awaited_size_max) return Reply{true};

  const std::string_view head = bytes.substr(0, http_head_size(bytes));
  if (head.empty()) return has_ended() ? std::optional(Reply{true}) : std::nullopt;
  if (has_head_request_ || status == 101 || status == 204 || status == 304) return Reply{true};
  const std::string_view body = bytes.substr(head.size());
  if (http_header(head, "transfer-encoding:").ends_with("chunked")) {
    chunked_tail_.emplace();
    add_to_chunked_body(body);
  } else if (body.size() < sim::number_in<std::size_t>(http_header(head, "content-length:")).value_or(0)) {
    return std::nullopt;
  }
  return Reply{true};
}

}  // namespace orrery::programs
