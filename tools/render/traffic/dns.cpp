// DNS messages (RFC 1035 section 4): the first question, and in a response the error or the answers.
#include <array>
#include <optional>

#include <fmt/format.h>

#include "tools/render/traffic/decoder.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

constexpr std::size_t dns_header_size = 12;
constexpr std::uint32_t dns_type_a = 1;

/// Reads the name at `at`, and moves `at` past it. Returns nothing if it is truncated or its pointers form a loop.
std::optional<std::string> read_dns_name(std::string_view bytes, std::size_t& at) {
  constexpr int labels_max = 128;
  constexpr std::uint32_t pointer_bits = 0xC0;
  std::string name;
  std::size_t place = at;
  bool has_jumped = false;
  for (int count = 0; count < labels_max && place < bytes.size(); ++count) {
    const std::uint32_t length = big_endian(bytes, place, 1);
    const bool is_pointer = (length & pointer_bits) == pointer_bits;
    if (!has_jumped) at = place + (is_pointer ? 2 : 1 + length);
    if (length == 0) return name.empty() ? "." : name;
    if (!is_pointer) append_part(name, ".", escaped(after(bytes, place + 1).substr(0, length)));
    has_jumped = has_jumped || is_pointer;
    place = is_pointer ? big_endian(bytes, place, 2) & 0x3FFFU : place + 1 + length;
  }
  return std::nullopt;
}

std::string dns_type_name(std::uint32_t type) {
  constexpr std::array<std::pair<std::uint32_t, std::string_view>, 9> names{
      {{1, "A"}, {2, "NS"}, {5, "CNAME"}, {6, "SOA"}, {12, "PTR"}, {15, "MX"}, {16, "TXT"}, {28, "AAAA"}, {33, "SRV"}}};
  for (const auto& [number, name] : names)
    if (number == type) return std::string(name);
  return fmt::format("TYPE{}", type);
}

/// IPv4 addresses are written out. Of other records, only the type is.
std::string dns_answers(std::string_view bytes, std::size_t at) {
  constexpr std::size_t fixed_size = 10;  // type, class, TTL and length
  std::string text;
  for (std::uint32_t count = big_endian(bytes, 6, 2); count > 0 && read_dns_name(bytes, at); --count) {
    const std::uint32_t type = big_endian(bytes, at, 2);
    const auto byte = [&](std::size_t index) { return big_endian(bytes, at + fixed_size + index, 1); };
    append_part(text, ", ",
                type == dns_type_a ? fmt::format("{}.{}.{}.{}", byte(0), byte(1), byte(2), byte(3))
                                   : dns_type_name(type) + " record");
    at += fixed_size + big_endian(bytes, at + fixed_size - 2, 2);
  }
  return text.empty() ? "no records" : text;
}

}  // namespace

std::string dns_text(std::string_view bytes) {
  constexpr std::array<std::string_view, 6> errors{"", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED"};
  std::size_t at = dns_header_size;
  const std::optional<std::string> name = big_endian(bytes, 4, 2) == 1 ? read_dns_name(bytes, at) : std::nullopt;
  if (!name || at + 4 > bytes.size()) return {};
  const std::uint32_t flags = big_endian(bytes, 2, 2);
  if ((flags & 0x8000U) == 0) return fmt::format("DNS {} {}", dns_type_name(big_endian(bytes, at, 2)), *name);
  const std::size_t code = flags & 0xFU;
  if (code == 0) return fmt::format("DNS {}: {}", *name, dns_answers(bytes, at + 4));
  return fmt::format("DNS {}: {}", *name, code < errors.size() ? errors.at(code) : "error");
}

}  // namespace orrery::traffic
