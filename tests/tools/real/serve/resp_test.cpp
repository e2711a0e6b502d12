// Tests parsing of Redis protocol (RESP) requests, with any fragmentation, and of malformed input.
#include "tools/real/serve/resp.hpp"

#include <doctest/doctest.h>

#include "tools/real/serve/server_log.hpp"

namespace orrery::serving::resp_test {
namespace {

TEST_CASE("a request is accepted exactly when it is complete") {
  using namespace std::string_literals;
  const Words wanted{"SET", "", "a\r\n\0b"s};
  const std::string request = "*3\r\n$3\r\nSET\r\n$0\r\n\r\n$5\r\na\r\n\0b\r\n"s;
  for (std::size_t size = 0; size < request.size(); ++size) {
    std::string_view part = std::string_view(request).substr(0, size);
    CHECK_FALSE(take_request(part, 100));
    CHECK(part.size() == size);
  }
  const std::string two = request + "GET  key\n\r\n";
  std::string_view input = two;
  CHECK(take_request(input, 100) == wanted);
  CHECK(take_request(input, 100) == Words{"GET", "key"});
  CHECK(take_request(input, 100) == Words{});
  CHECK(input.empty());
}

TEST_CASE("a malformed or oversized request is rejected before it arrives in full") {
  for (std::string_view input : {"*x\r\n", "*-1\r\n", "*1\r\n:1\r\n", "*1\r\n$1\r\nab\r\n", "*1\r\n$101\r\n",
                                 "*101\r\n", "*1\r\n$99999999999999999999\r\n", "SET a \"b c\"\r\n"})
    CHECK_THROWS_AS(static_cast<void>(take_request(input, 100)), ProtocolError);
}

TEST_CASE("client input cannot inject line breaks into a reply or the log") {
  CHECK(error_reply("ERR a\r\n+OK").find('\n') == error_reply("ERR a\r\n+OK").size() - 1);
  const Wall at(std::chrono::milliseconds(86'400'007));
  CHECK(log_line(LogForm::json, at, "n1", "peer", "a\"\n") ==
        R"({"time":"1970-01-02T00:00:00.007Z","node":"n1","event":"peer","text":"a\"\n"})"
        "\n");
  CHECK(log_line(LogForm::text, at, "n1", "peer", "ab") == "1970-01-02T00:00:00.007Z n1 peer: ab\n");
}

}  // namespace
}  // namespace orrery::serving::resp_test
