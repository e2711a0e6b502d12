// The server side of the Redis protocol: parses requests and formats replies. Services write one form for all
// connections, which is converted to the version that each has chosen.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::serving {

/// A command's name and its arguments.
using Words = std::vector<std::string>;

enum class Protocol : std::uint8_t { resp2, resp3 };

/// After this error, the start of the next request cannot be found.
class ProtocolError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Removes one request from the front of `input`: an array of bulk strings, or an inline command, which may be empty.
/// Returns nullopt if it is incomplete. Throws ProtocolError, also if it would exceed `most` bytes.
[[nodiscard]] std::optional<Words> take_request(std::string_view& input, std::size_t most);

inline constexpr std::string_view ok_reply = "+OK\r\n";
inline constexpr std::string_view nil_reply = "$-1\r\n";
inline constexpr std::string_view nil_array_reply = "*-1\r\n";

void put_number(std::string& replies, std::int64_t number);
void put_text(std::string& replies, std::string_view text);
/// Appends the header of an array with `count` elements.
void put_array(std::string& replies, std::size_t count);
/// Appends the header of a map with `count` pairs. In RESP2, that is an array of keys and values in turn.
void put_map(std::string& replies, std::size_t count, Protocol protocol);
/// Appends whole replies. `written` is RESP2 with the doubles, big numbers, verbatim strings, maps and sets of RESP3,
/// which become strings and arrays in RESP2. RESP3 has a single null for both kinds of nil.
void put_in_protocol(std::string& replies, std::string_view written, Protocol protocol);
[[nodiscard]] std::string text_reply(std::string_view text);
/// Text for people to read: a verbatim string in RESP3.
[[nodiscard]] std::string verbatim_reply(std::string_view text, Protocol protocol);
/// `text` begins with an error code in capitals, such as `ERR`. The reply is always a single line.
[[nodiscard]] std::string error_reply(std::string_view text);

}  // namespace orrery::serving
