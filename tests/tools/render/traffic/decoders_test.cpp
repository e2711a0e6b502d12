// What each protocol's messages look like in a diagram, and that any bytes give printable text.
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "sim/trace/json_text.hpp"
#include "tests/tools/render/traffic/wire.hpp"
#include "tools/render/traffic/hpack.hpp"
#include "tools/render/traffic/payload_text.hpp"
#include "tools/render/traffic/stream_reader.hpp"

namespace orrery::traffic::tests::decoders_test {
namespace {

using namespace std::string_literals;
using Texts = std::vector<std::string>;
using Dialogue = std::vector<std::pair<Side, std::string>>;
constexpr Side asks = Side::client;
constexpr Side answers = Side::server;

Texts texts_of(const Dialogue& dialogue) {
  StreamReader reader;
  Texts texts;
  for (const auto& [side, bytes] : dialogue)
    if (const Decoded decoded = reader.read(side, bytes, false); !decoded.text.empty() && !decoded.is_handshake)
      texts.push_back((decoded.is_error ? "!" : "") + decoded.text);
  return texts;
}

std::string number_bytes(std::size_t number, std::size_t size) {
  std::string bytes;
  while (size-- > 0) bytes += static_cast<char>(number >> (8 * size) & 0xFFU);
  return bytes;
}

std::string pg_message(std::string_view type, const std::string& body) {
  return std::string(type) + number_bytes(body.size() + 4, 4) + body;
}

std::string http2_frame(std::size_t type, std::size_t flags, std::size_t stream, const std::string& payload) {
  return number_bytes(payload.size(), 3) + number_bytes(type, 1) + number_bytes(flags, 1) + number_bytes(stream, 4) +
         payload;
}

/// A literal header that is added to the dynamic table.
std::string hpack_literal(const std::string& name, const std::string& value) {
  return "@" + number_bytes(name.size(), 1) + name + number_bytes(value.size(), 1) + value;
}

Dialogue http_dialogue() {
  return {{asks, "POST /transfers HTTP/1.1\r\nContent-Length: 16\r\n\r\n"},
          {asks, "{\n  \"id\":\"t17\"\n}"},
          {answers, "HTTP/1.1 100 Continue\r\n\r\n" + http_reply(503)},
          {asks, "HEAD /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\n"},
          {answers, "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n"},
          {answers, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n1\r\nc\r\n"},
          {answers, "1\r\nd\r\n0\r\n\r\n"},
          {asks, "GET /c HTTP/1.0\r\n\r\n"},
          {answers, "HTTP/1.0 200 OK\r\n\r\nuntil closed"}};
}

Dialogue redis_dialogue() {
  return {{asks, resp_command({"CLIENT", "SETINFO", "LIB-NAME", "redis-py"})},
          {answers, "-ERR unknown subcommand\r\n"},
          {asks, resp_command({"MULTI"}) + resp_command({"SET", "k", "a b"}) + resp_command({"INCR", "n"}) +
                     "*1\r\n$4\r\nEX"},
          {asks, "EC\r\n"},
          {answers, "+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n:7\r\n"},
          {asks, resp_command({"EVALSHA", "c3f8721cbb97f72bc19e972846bd7aaf91901658", "1", "lock"})},
          {answers, "$-1\r\n%1\r\n$1\r\na\r\n#t\r\n-READONLY replica\r\n"}};
}

Dialogue postgres_dialogue() {
  const std::string ready = pg_message("Z", "I");
  const std::string bind = pg_message("B", "\0s\0\0\0\0\3\0\0\0\3ann\0\0\0\4\0\0\0\x2a\xff\xff\xff\xff\0\0"s);
  return {
      {asks, pg_message("", number_bytes(80'877'103, 4))},
      {answers, "N"},
      {asks, pg_message("", "\0\3\0\0user\0u\0\0"s)},
      {asks, pg_message("p", "secret\0"s)},
      {answers, pg_message("R", "\0\0\0\0"s) + ready},
      {asks, pg_message("Q", "SELECT n\n  FROM t\0"s)},
      {answers, pg_message("T", "") + pg_message("D", "\0\1\0\0\0\00212"s) + pg_message("C", "SELECT 1\0"s) + ready},
      {asks, pg_message("P", "s\0INSERT INTO t VALUES ($1, $2, $3)\0\0\0"s) + pg_message("S", "")},
      {answers, pg_message("1", "") + ready},
      {asks, bind + pg_message("E", "\0\0\0\0\0"s) + pg_message("S", "")},
      {answers, pg_message("E", "SERROR\0C23505\0Mduplicate key\0\0"s) + ready}};
}

Dialogue grpc_dialogue() {
  const std::string first = hpack_literal(":path", "/kv.KV/Put") + hpack_literal("content-type", "application/grpc");
  return {{answers, http2_frame(4, 0, 0, "")},
          {asks, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http2_frame(4, 0, 0, "")},
          {asks, http2_frame(1, 4, 1, first) + http2_frame(0, 1, 1, "\0\0\0\0\6\n\4key1"s)},
          {answers, http2_frame(1, 5, 1, hpack_literal("grpc-status", "14"))},
          {asks, http2_frame(1, 0, 3, "\xbf") + http2_frame(9, 4, 3, "\xbe")}};  // both from the dynamic table
}

}  // namespace

TEST_CASE("HTTP/1 is shown as method, target and body, or status and body") {
  CHECK(texts_of(http_dialogue()) == Texts{R"(POST /transfers { "id":"t17" })", "!503", "HEAD /a; GET /b", "200",
                                           "200 abc", "d", "GET /c", "200 until closed"});
}

TEST_CASE("Redis is shown as commands and replies, without the client's greeting") {
  CHECK(texts_of(redis_dialogue()) == Texts{R"(MULTI; SET k "a b"; INCR n)", "EXEC", "OK; QUEUED \u00D72; [OK, 7]",
                                            "EVALSHA c3f8721c\xE2\x80\xA6 1 lock",
                                            "!nil; {a: true}; READONLY replica"});
}

TEST_CASE("the commands that a Redis primary replicates are decoded after its snapshot") {
  CHECK(texts_of({{asks, resp_command({"PSYNC", "?", "-1"})},
                  {answers, "$EOF:1\r\n\xff\xfa\xfb"},
                  {answers, resp_command({"SET", "k", "1"})}}) == Texts{"PSYNC ? -1", "11 bytes", "SET k 1"});
}

TEST_CASE("PostgreSQL is shown as SQL with its parameters, rows, command tags and errors, but no password") {
  CHECK(texts_of(postgres_dialogue()) == Texts{"SELECT n FROM t", "(12); SELECT 1",
                                               "INSERT INTO t VALUES ('ann', 42, NULL)",
                                               "!ERROR 23505: duplicate key"});
}

TEST_CASE("a gRPC method is known on later calls too, when HPACK only refers to it") {
  CHECK(texts_of(grpc_dialogue()) == Texts{R"(gRPC /kv.KV/Put; "key1")", "!UNAVAILABLE", "gRPC /kv.KV/Put"});
}

TEST_CASE("DNS is shown as the question, or its answer") {
  const std::string question = "\2db\4test\0\0\1\0\1"s;
  CHECK(dns_text("\0\1\1\0\0\1\0\0\0\0\0\0"s + question) == "DNS A db.test");
  CHECK(dns_text("\0\1\x81\x83\0\1\0\0\0\0\0\0"s + question) == "DNS db.test: NXDOMAIN");
  CHECK(dns_text("\0\1\x81\x80\0\1\0\1\0\0\0\0"s + question + "\xc0\x0c\0\1\0\1\0\0\0\0\0\4\n\0\0\2"s) ==
        "DNS db.test: 10.0.0.2");
  CHECK(dns_text("\0\1\1\0\0\1\0\0\0\0\0\0\xc0\x0c\0\1\0\1"s).empty());  // the name points to itself
}

TEST_CASE("an unknown protocol is shown as text or by its size") {
  CHECK(texts_of({{asks, "get k\r\n"}, {answers, "VALUE k\r\nEND\r\n"}, {asks, "\x16\3\1\0\xff"s}}) ==
        Texts{"get k", R"(VALUE k\r\nEND)", "5 bytes"});
  CHECK(texts_of({{asks, resp_command({"PING"})}, {answers, "?\r\n"}, {answers, "+PONG\r\n"}}) ==
        Texts{"PING", "?", "+PONG"});
  StreamReader reader;
  CHECK(reader.read(asks, "GET /cut", true).text == "GET /cut");
}

TEST_CASE("control characters, direction overrides and invalid UTF-8 are escaped") {
  CHECK(escaped("a\0\x1b\n\xff\xc0\xaf"s) == R"(a\x00\x1b\n\xff\xc0\xaf)");
  CHECK(escaped(std::string{'\xe2', '\x80', '\xae'} + "\xed\xa0\x80\xef\xbf\xbf") ==
        R"(\xe2\x80\xae\xed\xa0\x80\xef\xbf\xbf)");
  CHECK(escaped("caf\xc3\xa9 \xf0\x9f\x99\x82") == "caf\xc3\xa9 \xf0\x9f\x99\x82");
  CHECK(truncated("a\xc3\xa9", 2) == "a\xE2\x80\xA6");
}

TEST_CASE("a dialogue with any one byte changed still gives printable text") {
  std::size_t checked = 0;
  for (const Dialogue& dialogue : {http_dialogue(), redis_dialogue(), postgres_dialogue(), grpc_dialogue()})
    for (std::size_t turn = 0; turn < dialogue.size(); ++turn)
      for (std::size_t at = 0; at < dialogue[turn].second.size(); ++at)
        for (const char byte : {'\0', '\n', '9', '\xff'}) {
          Dialogue changed = dialogue;
          changed[turn].second[at] = byte;
          for (const std::string& text : texts_of(changed)) {
            if (escaped(text) != text || trace::as_utf8(text) != text) FAIL(escaped(text));
            ++checked;
          }
        }
  CHECK(checked > 1000);
}

}  // namespace orrery::traffic::tests::decoders_test
