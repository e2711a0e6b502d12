// The syntax of HTTP/1.x messages (RFC 9112), for the built-in clients, checkers, diagrams and the store.
//
// These functions look at a prefix of a stream, keep no state, and reject as little as possible: a hand-written server
// under test may end its lines without a carriage return. All results point into the input.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::tools::http {

struct RequestLine {
  std::string_view method;
  std::string_view target;

  /// The target without its query.
  [[nodiscard]] std::string_view path() const { return target.substr(0, target.find('?')); }
};

/// How the end of a message's body is found.
enum class Body : std::uint8_t { none, sized, chunked, until_closed };

/// The complete chunks at the start of a chunked body.
struct Chunks {
  std::string data;
  std::size_t size = 0;  ///< in the stream
  bool has_last = false;
  bool is_malformed = false;
};

[[nodiscard]] std::string_view first_line(std::string_view message);
[[nodiscard]] std::optional<RequestLine> request_line(std::string_view message);
/// 0 if the message does not begin like a response.
[[nodiscard]] int status(std::string_view message);
/// Whether the real response is still to come.
[[nodiscard]] constexpr bool is_interim(int status) { return status / 100 == 1 && status != 101; }
/// The total size of the complete interim responses at the start.
[[nodiscard]] std::size_t interim_size(std::string_view stream);

/// The first line, the headers and the empty line. Empty until all of that has arrived.
[[nodiscard]] std::string_view head(std::string_view message);
/// Empty if there is no such header. `name` is in lowercase.
[[nodiscard]] std::string_view header(std::string_view head, std::string_view name);
[[nodiscard]] std::size_t content_length(std::string_view head);
/// `answers_head`: it is the response to a HEAD request. Another protocol after status 101 counts as a body.
[[nodiscard]] Body body_after(std::string_view head, bool answers_head);
[[nodiscard]] Chunks read_chunks(std::string_view body);

}  // namespace orrery::tools::http
