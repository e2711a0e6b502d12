// A decoder splits the two byte streams of one TCP connection into the messages of a protocol, and describes each in
// one line. Decoders accept any bytes. They only describe: nothing that they return affects a run or its trace.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace orrery::traffic {

/// The client is the side that opened the connection.
enum class Side : std::uint8_t { client, server };

struct Decoded {
  enum class Status : std::uint8_t { complete, incomplete, malformed };

  Status status = Status::incomplete;
  std::size_t size = 0;  ///< the bytes consumed; at least 1 if complete
  std::string text{};    ///< printable UTF-8; empty for framing that says nothing to a reader
  /// Pairs replies with requests: a reply belongs to the last request whose number is not greater.
  std::uint64_t request = 0;
  bool is_error = false;
  bool is_handshake = false;    ///< part of setting up the session, which is only shown if it goes wrong
  bool is_unsolicited = false;  ///< sent by the server, but not as a reply
};

class Decoder {
 public:
  virtual ~Decoder() = default;
  /// Decodes the message at the start of `bytes`, which are all that `side` has sent and that was not consumed yet.
  /// REQUIRES: `bytes` is not empty.
  [[nodiscard]] virtual Decoded next(Side side, std::string_view bytes) = 0;
};

[[nodiscard]] std::unique_ptr<Decoder> http1_decoder();
[[nodiscard]] std::unique_ptr<Decoder> http2_decoder();
[[nodiscard]] std::unique_ptr<Decoder> redis_decoder();
[[nodiscard]] std::unique_ptr<Decoder> postgres_decoder();

/// Describes a DNS message: `DNS A db.example`, `DNS db.example: 10.0.0.2`. Returns an empty string if it is malformed.
[[nodiscard]] std::string dns_text(std::string_view bytes);

}  // namespace orrery::traffic
