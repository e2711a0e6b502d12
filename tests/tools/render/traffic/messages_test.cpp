// How packets become messages: which are shown, when they count as arrived, and which request a reply belongs to.
#include "tools/render/traffic/messages.hpp"

#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/render/traffic/wire.hpp"

namespace orrery::traffic::tests::messages_test {
namespace {

constexpr HandmadeRun::Connection to_db{HandmadeRun::api, HandmadeRun::db, 1};

std::vector<Message> messages_in(const HandmadeRun& run) { return messages_of(packets_of(run.trace())); }

}  // namespace

TEST_CASE("handshakes, ACKs and an orderly close are not messages") {
  HandmadeRun run;
  run.segment(0, to_db, true, {{"kind", "open"}, {"port", 6379}});
  run.segment(2 * ms, to_db, false, {{"kind", "opened"}});
  run.data(4 * ms, to_db, true, resp_command({"GET", "a"}));
  run.data(5 * ms, to_db, true, resp_command({"GET", "b"}));
  run.data(6 * ms, to_db, false, "");
  run.data(7 * ms, to_db, false, ":1\r\n");
  run.data(8 * ms, to_db, false, ":2\r\n");
  run.close(10 * ms, to_db, true);
  run.close(12 * ms, to_db, false);
  const std::vector<Message> messages = messages_in(run);
  REQUIRE(messages.size() == 4);
  CHECK(messages[messages[2].request].text == "GET a");
  CHECK(messages[messages[3].request].text == "GET b");
}

TEST_CASE("a lost request is one message, which arrives with its retransmission") {
  HandmadeRun run;
  run.data(0, to_db, true, resp_command({"INCR", "n"}), "partition");
  run.data(200 * ms, to_db, true, resp_command({"INCR", "n"}), "partition");
  run.data(600 * ms, to_db, true, resp_command({"INCR", "n"}));
  const std::vector<Message> messages = messages_in(run);
  REQUIRE(messages.size() == 1);
  CHECK(messages[0].lost == "partition");
  CHECK(messages[0].sent.time == 0);
  CHECK(messages[0].arrived.time == 601 * ms);
}

TEST_CASE("a message has not arrived while earlier bytes are missing") {
  HandmadeRun run;
  run.segment(0, to_db, true, {{"kind", "data"}, {"first", 0}, {"bytes", "one"}}, "loss");
  run.segment(ms, to_db, true, {{"kind", "data"}, {"first", 3}, {"bytes", "two"}});
  CHECK_FALSE(messages_in(run).at(1).arrived.happens());
}

TEST_CASE("a refused connection, a timeout and a reply that comes too late are visible") {
  HandmadeRun run;
  run.segment(0, {0, 1, 5}, true, {{"kind", "open"}, {"port", 80}});
  run.segment(ms, {0, 1, 5}, false, {{"kind", "reset"}});
  run.data(10 * ms, to_db, true, resp_command({"INCR", "n"}));
  run.close(500 * ms, to_db, true);
  run.data(700 * ms, to_db, false, ":1\r\n");
  run.segment(701 * ms, to_db, true, {{"kind", "reset"}});
  const std::vector<Message> messages = messages_in(run);
  REQUIRE(messages.size() == 6);
  CHECK(messages[0].text == "connect to port 80");
  CHECK(messages[1].text == "connection refused");
  CHECK(messages[3].kind == Message::Kind::hang_up);
  CHECK(messages[4].is_unread);
  CHECK(messages[5].text == "connection reset");
}

TEST_CASE("a binary payload is read from its hexadecimal copy, and fields of the wrong type are ignored") {
  HandmadeRun run;
  run.segment(0, to_db, true, {{"kind", "data"}, {"bytes", "?"}, {"bytes_hex", "00ff"}});
  run.segment(ms, to_db, false, {{"kind", 3}, {"first", "x"}, {"bytes", 7}, {"ends", "yes"}});
  const std::vector<Packet> packets = packets_of(run.trace());
  CHECK(packets.at(0).bytes == std::string("\0\xff", 2));
  CHECK(messages_of(packets).size() == 1);
}

}  // namespace orrery::traffic::tests::messages_test
