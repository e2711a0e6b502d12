// Fuzzes the protocol decoders: whatever two programs send each other, it is described by printable text.
//
// An input is a dialogue on one connection. The byte 0xFE ends a segment, and the byte after it says who sends the
// next: the server if it is odd. The whole input is also decoded as a DNS message.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "algorithms/process/ensure.hpp"
#include "tools/render/traffic/payload_text.hpp"
#include "tools/render/traffic/stream_reader.hpp"

namespace {

using namespace orrery::traffic;

void check_printable(const std::string& text) {
  ENSURE(text.size() <= 2 * text_size_max);
  const std::string start = truncated(text, text_size_max / 2);
  ENSURE(escaped(start) == start);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  std::string_view rest(reinterpret_cast<const char*>(data), size);
  check_printable(dns_text(rest));
  StreamReader reader;
  for (Side side = Side::client; !rest.empty();) {
    const std::string_view segment = rest.substr(0, rest.find('\xFE'));
    check_printable(reader.read(side, segment, false).text);
    side = big_endian(rest, segment.size() + 1, 1) % 2 == 1 ? Side::server : Side::client;
    rest = after(rest, segment.size() + 2);
  }
  for (const Side side : {Side::client, Side::server}) check_printable(reader.read(side, "", true).text);
  return 0;
}
