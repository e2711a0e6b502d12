// The requests view on a handmade run of 100 deposits, one of which is retried: it must find that one.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/render/traffic/wire.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/requests/identifiers.hpp"
#include "tools/render/diagrams/views/all_views.hpp"

namespace orrery::diagrams::requests::requests_test {
namespace {

using traffic::tests::HandmadeRun;
using traffic::tests::ms;

enum class Mishap : std::uint8_t { retry, skipped_write };

/// A deposit starts each second. The database pauses several times, but only the pause at 17 s has an effect.
HandmadeRun deposits(const std::string& evidence, Mishap mishap = Mishap::retry) {
  HandmadeRun run;
  for (std::uint64_t n = 0; n < 100; ++n) {
    TraceTime at = static_cast<TraceTime>(n) * 1000 * ms;
    const std::string id = fmt::format("d-{}", n);
    const HandmadeRun::Connection outer{HandmadeRun::client, HandmadeRun::api, n};
    const HandmadeRun::Connection inner{HandmadeRun::api, HandmadeRun::db, n};
    const std::string command = traffic::tests::resp_command({"RPUSH", "ledger", id});
    run.data(at, outer, true, traffic::tests::http_post("/deposits/" + id));
    if (n % 10 == 3) run.pause(at + 500 * ms, at + 600 * ms, HandmadeRun::db);
    if (n == 17 && mishap == Mishap::retry) {
      const HandmadeRun::Connection first_try{HandmadeRun::api, HandmadeRun::db, 1000};
      run.pause(at + ms, at + 400 * ms, HandmadeRun::db);
      run.data(at + 2 * ms, first_try, true, command);
      run.close(at + 300 * ms, first_try, true);
      run.print(at + 301 * ms, HandmadeRun::api, "retrying " + id);
      at += 500 * ms;
    }
    if (n != 17 || mishap != Mishap::skipped_write) {
      run.data(at + 2 * ms, inner, true, command);
      run.data(at + 4 * ms, inner, false, ":1\r\n");
    }
    run.data(at + 6 * ms, outer, false, traffic::tests::http_reply(200));
    run.print(at + 6 * ms, HandmadeRun::api, fmt::format("served {} requests", n + 1));
  }
  run.violate(101'000 * ms, "each deposit counts once", evidence);
  return run;
}

Figure requests_figure(const HandmadeRun& run, const ViewOptions& options = {}, std::string_view view = "requests") {
  return diagrams::draw_view(*find_view(view), recording_of(run.trace()), options).front();
}

std::ptrdiff_t texts_with(const Figure& figure, std::string_view part) {
  return std::ranges::count_if(figure.canvas.texts(),
                               [&](const DrawnText& each) { return each.text.find(part) != std::string::npos; });
}

std::vector<Words> candidates_in(const std::string& evidence) {
  HandmadeRun run;
  run.violate(ms, "a property", evidence);
  return identifier_candidates(std::get<ClaimViolated>(recording_of(run.trace()).trace.records.back().what).keys);
}

void check_legible(const Figure& figure) {
  const std::vector<DrawnText> texts = figure.canvas.texts();
  for (std::size_t i = 0; i < texts.size(); ++i) {
    INFO(texts[i].text);
    CHECK(contains({0, 0, figure.width, figure.height}, texts[i].rect));
    for (std::size_t k = 0; k < i; ++k)
      if (overlap(texts[i].rect, texts[k].rect)) FAIL("overlaps ", texts[k].text);
  }
}

}  // namespace

TEST_CASE("a request says if its connection has an open transaction or an overdue reply") {
  HandmadeRun run;
  const auto send = [&](TraceTime at, std::uint64_t number, const std::string& command, TraceTime takes) {
    const HandmadeRun::Connection connection{HandmadeRun::api, HandmadeRun::db, number};
    run.data(at * ms, connection, true, traffic::tests::resp_command({command}));
    if (takes > 0) run.data((at + takes) * ms, connection, false, "+OK\r\n");
  };
  send(10, 7, "MULTI", 2);
  send(20, 8, "DBSIZE", 0);
  send(30, 7, "EXEC", 2);
  send(40, 7, "SAVE", 2);
  send(500, 8, "TIME", 2);
  const std::string text = requests_figure(run, {.from = 0}).alt;
  for (const std::string part : {"EXEC [connection 1, in the transaction begun at 10 ms]", "SAVE [connection 1]",
                                 "TIME [connection 2, where a reply is still due]"})
    CHECK_MESSAGE(text.find(part) != std::string::npos, part, " in ", text);
  CHECK(texts_with(requests_figure(deposits("d-17 counts twice")), "[connection") == 0);
}

TEST_CASE("an identifier in the evidence selects its requests, their fault and their log lines, long before the end") {
  const Figure figure = requests_figure(deposits(R"({"deposit": "d-17", "count": 2} at audit.py:12)"));
  CHECK(texts_with(figure, "POST /deposits/") == 2);    // and the last call before the violation
  CHECK(texts_with(figure, "RPUSH ledger d-17") == 3);  // sent, read after the pause, and sent again
  CHECK(texts_with(figure, "waits: db is paused") == 1);
  CHECK(texts_with(figure, "gives up on db after 298 ms") == 1);
  CHECK(texts_with(figure, "db is paused, for") == 1);
  CHECK(texts_with(figure, "db resumes") == 1);
  CHECK(texts_with(figure, "logs: retrying d-17") == 1);
  CHECK(texts_with(figure, "each deposit counts once") == 1);
  CHECK(texts_with(figure, R"("count": 2} at audit.py:12)") == 1);
  CHECK(texts_with(figure, "served 100 requests") == 1);
  check_legible(figure);
}

TEST_CASE("without an identifier, the request that a fault hit and that was repeated is shown") {
  const Figure figure = requests_figure(deposits("the total is wrong"));
  CHECK(texts_with(figure, "RPUSH ledger d-17") == 3);
  CHECK(texts_with(figure, "POST /deposits/d-99") == 1);
  CHECK(texts_with(figure, "POST /deposits/d-50") == 0);
  check_legible(figure);
}

TEST_CASE("the keys that a violation cites take precedence over its text") {
  TraceFile trace = deposits("unlike d-50").trace();
  std::get<ClaimViolated>(trace.records.back().what).keys = {"d-17", "2"};
  const Figure figure = draw_view(*find_view("requests"), recording_of(trace), {}).front();
  CHECK(texts_with(figure, "the requests that mention d-17") == 1);
  CHECK(texts_with(figure, "POST /deposits/d-50") == 0);
}

TEST_CASE("an error is not too late if the client closes the connection after reading its status") {
  const auto text_if_closed_at = [](TraceTime close) {
    HandmadeRun run;
    const HandmadeRun::Connection connection{HandmadeRun::client, HandmadeRun::api, 1};
    run.data(0, connection, true, traffic::tests::http_post("/a"));
    run.data(10 * ms, connection, false, "HTTP/1.1 503 X\r\ncontent-length: 4\r\n\r\n");
    run.close(close, connection, true);
    run.data(13 * ms, connection, false, "busy");
    run.segment(15 * ms, connection, true, {{"kind", "reset"}});
    return requests_figure(run).alt;
  };
  for (const char* const words : {"too late", "gives up"}) {
    CHECK(text_if_closed_at(5 * ms).find(words) != std::string::npos);
    CHECK(text_if_closed_at(12 * ms).find(words) == std::string::npos);
  }
}

TEST_CASE("a request that skipped a step is shown next to a normal one") {
  const Figure figure = requests_figure(deposits("d-17 is missing", Mishap::skipped_write));
  CHECK(texts_with(figure, "for comparison") == 1);
  CHECK(texts_with(figure, "RPUSH ledger d-16") == 1);
  CHECK(texts_with(requests_figure(deposits("d-17 is there twice")), "for comparison") == 0);
}

TEST_CASE("a storm of retries is cut short, and each attempt keeps its own nested request") {
  HandmadeRun run;
  run.pause(0, 9'000 * ms, HandmadeRun::api);
  for (std::uint64_t n = 0; n < 30; ++n) {
    const HandmadeRun::Connection outer{HandmadeRun::client, HandmadeRun::api, n};
    const HandmadeRun::Connection inner{HandmadeRun::api, HandmadeRun::db, n};
    run.data(static_cast<TraceTime>(n) * 100 * ms, outer, true, traffic::tests::http_post("/locks/k-1"));
    run.data(9'001 * ms, inner, true, traffic::tests::resp_command({"DEL", "k-1"}));
    run.data(9'003 * ms, inner, false, ":1\r\n");
    run.data(9'005 * ms, outer, false, traffic::tests::http_reply(200));
  }
  run.data(9'100 * ms, {HandmadeRun::client, HandmadeRun::api, 99}, true, traffic::tests::http_post("/audit"));
  run.violate(9'200 * ms, "one release", "k-1");
  const Figure figure = requests_figure(run);
  CHECK(texts_with(figure, "the requests that mention k-1, without 27 retries") == 1);
  CHECK(texts_with(figure, "13 of 121 messages") == 1);
}

TEST_CASE("a window, a set of nodes and a limit on messages override the choice") {
  const HandmadeRun run = deposits("d-17");
  const Figure window = requests_figure(run, {.from = 50'000 * ms, .to = 51'500 * ms});
  CHECK(texts_with(window, "POST /deposits/d-5") == 2);
  CHECK(texts_with(window, "d-17") == 0);
  CHECK(texts_with(requests_figure(run, {.nodes = {"api", "db"}}), "POST") == 0);
  CHECK(texts_with(requests_figure(run, {.max_messages = 1}), "1 of 402 messages") == 1);
  CHECK_THROWS_AS((void)requests_figure(run, {.nodes = {"dv"}}), std::invalid_argument);
}

TEST_CASE("the space-time view shows requests, unless packets are asked for" * tier::slow()) {
  const HandmadeRun run = deposits("d-17");
  CHECK(texts_with(requests_figure(run, {.to = 10 * ms}, "space-time"), "RPUSH ledger d-0") == 1);
  CHECK(texts_with(requests_figure(run, {.to = 10 * ms, .packets = true}, "space-time"), "RPUSH") == 0);
  CHECK(texts_with(requests_figure(run, {.only = {"Segment"}}, "space-time"), "RPUSH") == 0);
}

TEST_CASE("long payloads are wrapped or shortened, and keep their identifiers") {
  HandmadeRun run;
  const std::string padding(3000, 'W');
  run.data(0, {0, 1, 1}, true, traffic::tests::http_post("/a", padding + " order-7 " + padding));
  run.data(ms, {0, 1, 2}, true, traffic::tests::http_post("/b"));
  run.print(2 * ms, HandmadeRun::db, padding);
  run.violate(9 * ms, padding, "order-7 " + padding);
  const Figure figure = requests_figure(run);
  CHECK(texts_with(figure, "order-7") >= 3);  // in the caption, the request and the evidence
  check_legible(figure);
  check_legible(requests_figure(HandmadeRun()));
}

TEST_CASE("identifiers are words with digits, then quoted words, then numbers, but never a source location") {
  const std::vector<Words> classes = candidates_in(R"(at app2/audit.py:12: {"id":"t-17","who":"ann","sum":310})");
  CHECK(classes == std::vector<Words>{{"t-17"}, {"ann"}, {"310"}});
}

TEST_CASE("a part of a version, an address or a fraction is not an identifier") {
  for (const char* text : {"Python/3.12.1", "from 10.0.0.12", "took 12.5"}) CHECK_FALSE(mentions_any(text, {"12"}));
  for (const char* text : {"paid 12.", "GET /12.json", "orders.12"}) CHECK(mentions_any(text, {"12"}));
  CHECK(candidates_in("the balance is 12.50").back() == Words{"12.50"});
}

}  // namespace orrery::diagrams::requests::requests_test
