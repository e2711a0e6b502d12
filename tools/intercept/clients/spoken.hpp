// The individual protocols of built-in clients, among which protocols.hpp selects.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "algorithms/process/operation.hpp"
#include "tools/intercept/clients/operations.hpp"
#include "tools/intercept/clients/protocols.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

struct Heard {
  Outcome outcome = Outcome::ok;
  bool did = false;     ///< the operation was performed, or found a value
  std::string value{};  ///< numbers are given as text
  bool closes = false;  ///< the server accepts no more requests on this connection
  std::optional<Redirect> redirect{};
};

inline constexpr std::string_view line_end = "\r\n";

/// Consumes the first line and returns it without its terminator; nothing if it is incomplete.
[[nodiscard]] std::optional<std::string> take_line(std::string& text);
/// The number at the start of the text, or 0 if there is none.
[[nodiscard]] std::uint64_t leading_number(std::string_view text);
/// Expands `{key}`, `{value}`, `{expected}` and `{client}` from the command; `{key:base64}` also encodes the value.
[[nodiscard]] std::string filled_with(std::string_view text, const Words& words);

// For each protocol, one function builds a request, which is empty if the protocol has no such command. Another
// consumes a reply from the received bytes, and returns nothing if it is incomplete. `ended`: the server has closed the
// connection.
[[nodiscard]] std::string ask_redis(const Options& options, const Words& words);
[[nodiscard]] std::optional<Heard> hear_redis(const Options& options, const Words& words, std::string& came,
                                              bool ended);
/// The size in bytes of a complete Redis reply, including nested ones; 0 if it is incomplete.
[[nodiscard]] std::size_t size_of_redis_reply(std::string_view text);

[[nodiscard]] std::string ask_memcached(const Options& options, const Words& words);
[[nodiscard]] std::optional<Heard> hear_memcached(const Options& options, const Words& words, std::string& came,
                                                  bool ended);

/// Uses the templates of the option `requests`. The status gives the outcome, and the option `answer` locates the
/// value.
[[nodiscard]] std::string ask_http(const Options& options, const Words& words);
[[nodiscard]] std::optional<Heard> hear_http(const Options& options, const Words& words, std::string& came, bool ended);
[[nodiscard]] std::string ask_etcd(const Options& options, const Words& words);
[[nodiscard]] std::optional<Heard> hear_etcd(const Options& options, const Words& words, std::string& came, bool ended);

}  // namespace orrery::programs
