// Redis' protocol, RESP2 and RESP3 (https://redis.io/docs/latest/develop/reference/protocol-spec/). Commands are
// written as they are typed in redis-cli. Scripts and their hashes are shortened, so that the arguments stay visible.
#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/resp_syntax.hpp"
#include "tools/render/traffic/decoder.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

namespace resp = keyspace::resp;

constexpr std::size_t resp_depth_max = 16;
constexpr std::size_t resp_line_size_max = 65'536;

/// Reads one value. After a failure, `status` says why.
class RespReader {
 public:
  explicit RespReader(std::string_view bytes) : rest_(bytes), size_(bytes.size()) {}

  [[nodiscard]] Decoded command() {
    if (!rest_.starts_with('*')) return result(text_or_size(line()));  // an inline command
    std::vector<std::string> words;
    const std::int64_t count = length_in(resp::parse_header(line()));
    for (std::int64_t i = 0; i < count && is_ok(); ++i) words.push_back(value(1));
    if (words.size() > 1) shorten_script(words);
    hide_credentials(words);
    std::string text;
    for (const std::string& word : words) append_part(text, " ", word);
    return result(std::move(text));
  }

  [[nodiscard]] Decoded reply() { return result(value(0)); }

 private:
  [[nodiscard]] bool is_ok() const { return status_ == Decoded::Status::complete; }
  void fail(Decoded::Status status) {
    if (is_ok()) status_ = status;
  }
  [[nodiscard]] Decoded result(std::string text) const {
    return {.status = status_, .size = size_ - rest_.size(), .text = std::move(text), .is_error = has_error_};
  }

  /// Of AUTH, and of HELLO with AUTH.
  static void hide_credentials(std::vector<std::string>& words) {
    const auto is_auth = [](const std::string& word) { return word == "AUTH" || word == "auth"; };
    const bool is_hello = words.size() > 2 && (words.front() == "HELLO" || words.front() == "hello");
    if (is_hello && is_auth(words[2])) words.resize(3);
    if (!words.empty() && is_auth(words.front())) words.resize(1);
  }

  static void shorten_script(std::vector<std::string>& words) {
    constexpr std::size_t hash_size = 8;
    const auto first_line = [](const std::string& script) {
      constexpr std::size_t size_min = 12;
      constexpr std::size_t size_max = 64;
      return truncated(script, std::min(script.find("\\n", size_min), size_max));
    };
    const std::string& name = words.front();
    if (name == "EVALSHA" || name == "evalsha") words[1] = truncated(words[1], hash_size);
    if (name == "EVAL" || name == "eval") words[1] = first_line(words[1]);
    if (name == "SCRIPT" || name == "script") words.back() = first_line(words.back());
  }

  std::string_view line() {
    const std::optional<std::string_view> text = resp::take_line(rest_, resp::LineEnds::also_lf);
    if (!text) fail(rest_.size() > resp_line_size_max ? Decoded::Status::malformed : Decoded::Status::incomplete);
    return text.value_or("");
  }

  /// A negative length means nil.
  std::int64_t length_in(const resp::Element& header) {
    if (header.is_number && std::in_range<std::int32_t>(header.number)) return header.number;
    fail(Decoded::Status::malformed);
    return 0;
  }

  std::string bulk(const resp::Element& header) {
    const std::int64_t length = length_in(header);
    if (length < 0) return "nil";
    const std::optional<std::string_view> data = resp::take_bulk(rest_, static_cast<std::uint64_t>(length));
    if (!data) fail(Decoded::Status::incomplete);
    const std::string text = text_or_size(data.value_or(""));
    const bool is_plain = !text.empty() && (text.starts_with('{') || !text.contains(' '));
    return is_plain ? text : fmt::format("\"{}\"", text);
  }

  std::string aggregate(const resp::Element& header, std::size_t depth) {
    const bool is_map = header.type == '%';
    const std::int64_t count = length_in(header) * (is_map ? 2 : 1);
    if (count < 0) return "nil";
    std::string text;
    for (std::int64_t i = 0; i < count && is_ok(); ++i)
      append_part(text, is_map && i % 2 == 1 ? ": " : ", ", value(depth + 1));
    return is_map ? fmt::format("{{{}}}", text) : fmt::format("[{}]", text);
  }

  std::string value(std::size_t depth) {
    if (depth > resp_depth_max) fail(Decoded::Status::malformed);
    const std::string_view text = line();
    if (!is_ok() || text.empty()) return {};
    const resp::Element header = resp::parse_header(text);
    const auto is_one_of = [&](std::string_view types) { return types.contains(header.type); };
    has_error_ = has_error_ || is_one_of("-!");
    if (is_one_of("+-:,(")) return escaped(header.text);
    if (is_one_of("$=!")) return bulk(header);
    if (is_one_of("*~>%")) return aggregate(header, depth);
    if (is_one_of("#")) return header.text == "t" ? "true" : "false";
    if (!is_one_of("_")) fail(Decoded::Status::malformed);
    return "nil";
  }

  std::string_view rest_;
  std::size_t size_;
  Decoded::Status status_ = Decoded::Status::complete;
  bool has_error_ = false;
};

class RedisDecoder final : public Decoder {
 public:
  Decoded next(Side side, std::string_view bytes) override {
    if (side == Side::server && is_replicating_) return next_to_replica(bytes);
    RespReader reader(bytes);
    Decoded decoded = side == Side::client ? reader.command() : reader.reply();
    if (decoded.status != Decoded::Status::complete) return decoded;
    decoded.request = ++counts_.at(static_cast<std::size_t>(side));
    if (side == Side::client && decoded.text.starts_with("PSYNC ")) is_replicating_ = true;
    // Client libraries introduce themselves first, and older servers reply with an error.
    const bool is_greeting = decoded.text.starts_with("CLIENT SETINFO ") || decoded.text.starts_with("HELLO ");
    if (side == Side::client && is_greeting && decoded.request == greetings_ + 1) ++greetings_;
    decoded.is_handshake = decoded.request <= greetings_;
    if (decoded.is_handshake) decoded.is_error = false;
    return decoded;
  }

 private:
  /// A replica receives a snapshot, which is not decoded, and then the commands that its primary executes.
  static Decoded next_to_replica(std::string_view bytes) {
    Decoded decoded = bytes.starts_with('*') ? RespReader(bytes).command() : Decoded{Decoded::Status::malformed};
    if (decoded.status == Decoded::Status::malformed)
      decoded = {Decoded::Status::complete, bytes.size(), text_or_size(bytes)};
    decoded.is_unsolicited = true;
    return decoded;
  }

  bool is_replicating_ = false;
  std::array<std::uint64_t, 2> counts_{};  // by side
  std::uint64_t greetings_ = 0;
};

}  // namespace

std::unique_ptr<Decoder> redis_decoder() { return std::make_unique<RedisDecoder>(); }

}  // namespace orrery::traffic
