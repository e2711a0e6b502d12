// PostgreSQL's protocol, version 3 (https://www.postgresql.org/docs/current/protocol-message-formats.html). A request
// is shown as SQL; for an extended query, that is the prepared statement with its parameters filled in. A reply is
// shown as its rows and command tag, or its error. Authentication messages are never shown.
#include <algorithm>
#include <charconv>
#include <map>
#include <vector>

#include <fmt/format.h>

#include "tools/render/traffic/decoder.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

constexpr std::uint32_t pg_message_size_max = 1U << 30U;
constexpr std::uint32_t pg_ssl_request = 80'877'103;
constexpr std::uint32_t pg_gss_request = 80'877'104;
constexpr std::uint32_t pg_null_length = 0xFFFF'FFFF;

/// Reads the fields of a message. Beyond its end, numbers are 0 and strings are empty.
class PgFields {
 public:
  explicit PgFields(std::string_view bytes) : rest_(bytes) {}

  [[nodiscard]] bool empty() const { return rest_.empty(); }
  std::string_view bytes(std::size_t size) {
    const std::string_view field = rest_.substr(0, size);
    rest_.remove_prefix(field.size());
    return field;
  }
  std::uint32_t number(std::size_t size) { return big_endian(bytes(size), 0, size); }
  std::string_view string() {
    const std::string_view field = bytes(rest_.find('\0'));
    bytes(1);
    return field;
  }
  /// A count, and that many parameters or columns.
  std::vector<std::string> values() {
    std::vector<std::string> texts;
    for (std::uint32_t count = number(2); count > 0 && !empty(); --count) {
      const std::uint32_t length = number(4);
      texts.push_back(length == pg_null_length ? "NULL" : value_text(bytes(length)));
    }
    return texts;
  }

 private:
  /// Text never contains a zero byte, so a value that starts with one is taken for an integer in binary format.
  static std::string value_text(std::string_view value) {
    const bool is_integer = value.starts_with('\0') && (value.size() == 2 || value.size() == 4 || value.size() == 8);
    if (is_integer) {
      std::uint64_t integer = 0;
      for (const char byte : value) integer = integer << 8U | static_cast<unsigned char>(byte);
      return std::to_string(integer);
    }
    const bool is_number = !value.empty() && value.find_first_not_of("-.0123456789") == std::string_view::npos;
    return is_number ? std::string(value) : fmt::format("'{}'", text_or_size(value));
  }

  std::string_view rest_;
};

/// Replaces `$1`, `$2` and so on.
std::string with_parameters(std::string_view sql, const std::vector<std::string>& parameters) {
  std::string text;
  while (!sql.empty() && text.size() < text_size_max) {
    std::size_t number = 0;
    const char* const end = std::from_chars(sql.data() + 1, sql.data() + sql.size(), number).ptr;
    const bool is_parameter = sql.front() == '$' && number >= 1 && number <= parameters.size();
    text += is_parameter ? std::string_view(parameters[number - 1]) : sql.substr(0, 1);
    sql.remove_prefix(is_parameter ? static_cast<std::size_t>(end - sql.data()) : 1);
  }
  return text + std::string(sql.substr(0, 4));  // so that truncated() finds the end of a character
}

std::string pg_error_text(PgFields fields) {
  std::map<char, std::string_view> parts;
  while (!fields.empty()) {
    const char code = fields.bytes(1).front();
    parts[code] = fields.string();
  }
  return escaped(fmt::format("{} {}: {}", parts['S'], parts['C'], parts['M']));
}

class PostgresDecoder final : public Decoder {
 public:
  Decoded next(Side side, std::string_view bytes) override {
    if (side == Side::server && awaits_encryption_answer_) {
      awaits_encryption_answer_ = false;
      if (bytes.front() != 'N') return {Decoded::Status::malformed};  // the rest is encrypted
      return {Decoded::Status::complete, 1};
    }
    const std::size_t type_size = side == Side::client && !has_started_ ? 0 : 1;
    if (bytes.size() < type_size + 4) return {};
    const std::uint32_t length = big_endian(bytes, type_size, 4);
    if (length < 4 || length > pg_message_size_max) return {Decoded::Status::malformed};
    if (bytes.size() < type_size + length) return {};
    const PgFields fields(bytes.substr(type_size + 4, length - 4));
    Decoded decoded{Decoded::Status::complete, type_size + length};
    decoded.request = side == Side::client ? requests_ : replies_;
    if (type_size == 0)
      read_startup(fields, decoded);
    else if (side == Side::client)
      decoded.text = request_text(bytes.front(), fields);
    else
      read_reply(bytes.front(), fields, decoded);
    return decoded;
  }

 private:
  void read_startup(PgFields fields, Decoded& decoded) {
    const std::uint32_t code = fields.number(4);
    awaits_encryption_answer_ = code == pg_ssl_request || code == pg_gss_request;
    has_started_ = !awaits_encryption_answer_;
    if (has_started_) requests_ = 1;
    decoded.text = "PostgreSQL startup";
    decoded.is_handshake = true;
  }

  std::string request_text(char type, PgFields fields) {
    if (type == 'Q' || type == 'S') ++requests_;  // each is answered by one ReadyForQuery
    if (type == 'Q') return escaped(on_one_line(fields.string()));
    if (type == 'd') return text_or_size(fields.bytes(std::string_view::npos));
    if (type == 'P') {
      std::string& sql = statements_[std::string(fields.string())];
      sql = escaped(on_one_line(fields.string()));
    }
    if (type != 'B') return {};
    fields.string();  // the portal
    const std::string name(fields.string());
    fields.bytes(std::size_t{2} * fields.number(2));  // the formats
    const auto statement = statements_.find(name);
    if (statement == statements_.end()) return "EXECUTE " + escaped(name);
    return truncated(with_parameters(statement->second, fields.values()), text_size_max);
  }

  void read_reply(char type, PgFields fields, Decoded& decoded) {
    if (type == 'C') decoded.text = escaped(fields.string());
    if (type == 'd') decoded.text = text_or_size(fields.bytes(std::string_view::npos));
    if (type == 'D') {
      std::string row;
      for (const std::string& value : fields.values()) append_part(row, ", ", value);
      decoded.text = fmt::format("({})", row);
    }
    if (type == 'A') {
      fields.number(4);  // the sender's PID
      decoded.text = "NOTIFY " + escaped(fields.string());
      append_part(decoded.text, " ", escaped(fields.string()));
    }
    if (type == 'E') decoded.text = pg_error_text(fields);
    decoded.is_error = type == 'E';
    if (type == 'Z' && replies_++ == 0) {
      decoded.text = "ready for queries";
      decoded.is_handshake = true;
    }
  }

  bool has_started_ = false;
  bool awaits_encryption_answer_ = false;
  std::uint64_t requests_ = 0;  // the startup message is number 0
  std::uint64_t replies_ = 0;
  std::map<std::string, std::string> statements_;  // the SQL of prepared statements, by name
};

}  // namespace

std::unique_ptr<Decoder> postgres_decoder() { return std::make_unique<PostgresDecoder>(); }

}  // namespace orrery::traffic
