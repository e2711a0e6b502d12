// Histories from custom test harnesses, with any field names, get the correct verdict or an error that explains the
// fix. Each valid history is paired with an invalid one with the same names, so that an ignored field is noticed.
#include <fstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "sim/history/check.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/check/second_opinion.hpp"

namespace check_names_test {

using namespace orrery;
using namespace orrery::tools;

namespace {

/// `linearizable`, `not linearizable`, or `refused` with the reason.
std::string verdict_of(const std::string& text, const ReadingOptions& options = {}) {
  try {
    ReadHistory read = read_history("h", text, options);
    const history::Verdict verdict = check_as_read(read).verdict;
    const std::string question = open_question(text, read, verdict, false);
    if (!question.empty()) return "refused " + question;
    return verdict == history::Verdict::yes ? "linearizable" : "not linearizable";
  } catch (const BadInput& error) {
    return std::string("refused ") + error.what();
  }
}

struct Names {
  std::string process = "process";
  std::string op = "op";
  std::string key = "key";
  std::string value = "value";
  std::string result = "result";
  std::string start = "start";
  std::string end = "end";
};

/// Two writes of x and one of y, then a read of x. If keys were ignored, the read's result would be wrong.
std::string records(const Names& names, int found) {
  const auto line = [&](int process, std::string_view op, std::string_view key, const std::string& what, int start) {
    return fmt::format(R"({{"{}": {}, "{}": "{}", "{}": "{}", {}, "{}": {}, "{}": {}}})", names.process, process,
                       names.op, op, names.key, key, what, names.start, start, names.end, start + 5) +
           "\n";
  };
  const auto write = [&](int value) { return fmt::format(R"("{}": {})", names.value, value); };
  return line(0, "write", "x", write(1), 10) + line(0, "write", "x", write(2), 20) +
         line(0, "write", "y", write(3), 30) +
         line(1, "read", "x", fmt::format(R"("{}": {})", names.result, found), 40);
}

std::string events(const Names& names, std::string_view type, std::string_view call, std::string_view end, int found) {
  const auto line = [&](int process, std::string_view word, const std::string& rest) {
    return fmt::format(R"({{"{}": {}, "{}": "{}"{}}})", names.process, process, type, word, rest) + "\n";
  };
  std::string text;
  for (const auto& [key, value] : {std::pair("x", 1), std::pair("x", 2), std::pair("y", 3)})
    text += line(0, call,
                 fmt::format(R"(, "{}": "put", "{}": "{}", "{}": {})", names.op, names.key, key, names.value, value)) +
            line(0, end, "");
  return text + line(1, call, fmt::format(R"(, "{}": "get", "{}": "x")", names.op, names.key)) +
         line(1, end, fmt::format(R"(, "{}": {})", names.result, found));
}

void check_names(const Names& names) {
  CAPTURE(records(names, 2));
  CHECK(verdict_of(records(names, 2)) == "linearizable");
  CHECK(verdict_of(records(names, 1)) == "not linearizable");
}

}  // namespace

TEST_CASE("common field names in operation records") {
  for (const char* each : {"client", "clientId", "client_id", "proc", "worker", "thread-id", "session"})
    check_names({.process = each});
  for (const char* each : {"f", "operation", "type", "action", "method", "command", "cmd", "fn", "name"})
    check_names({.op = each});
  for (const char* each : {"object", "register", "k", "obj", "variable", "resource", "table", "Key"})
    check_names({.key = each});
  for (const char* each : {"val", "v", "arg", "argument", "data", "payload", "new_value", "Value"})
    check_names({.value = each});
  for (const char* each : {"value", "response", "ret", "res", "reply", "answer", "out", "output", "return", "returned",
                           "retval", "got", "found"})
    check_names({.result = each});
  for (const auto& [start, end] : std::vector<std::pair<std::string, std::string>>{{"call", "return"},
                                                                                   {"begin", "finish"},
                                                                                   {"invoke", "response"},
                                                                                   {"invoked_at", "completedAt"},
                                                                                   {"startTime", "endTime"},
                                                                                   {"start_ms", "end_ms"},
                                                                                   {"t_start", "t_end"},
                                                                                   {"time", "end"}})
    check_names({.start = start, .end = end});
}

TEST_CASE("common field names in events") {
  struct Words {
    std::string_view type, call, end;
  };
  for (const Words& each :
       {Words{"type", "invoke", "ok"}, Words{"event", "call", "return"}, Words{"phase", "START", "END"},
        Words{"kind", "request", "response"}, Words{"step", "begin", "done"}, Words{"status", "invoked", "success"}})
    for (const char* result : {"value", "result", "response", "ret", "return", "answer"}) {
      const Names names{.process = "client", .key = "register", .value = "val", .result = result};
      CAPTURE(events(names, each.type, each.call, each.end, 2));
      CHECK(verdict_of(events(names, each.type, each.call, each.end, 2)) == "linearizable");
      CHECK(verdict_of(events(names, each.type, each.call, each.end, 1)) == "not linearizable");
    }
}

TEST_CASE("outcomes: reading a failed write is a violation, reading an indeterminate one is not") {
  const auto history = [](std::string_view ending, int found) {
    return fmt::format(R"({{"client": 0, "op": "put", "value": 1, "start": 1, "end": 2}}
{{"client": 0, "op": "put", "value": 2, "start": 3, "end": 4, {}}}
{{"client": 1, "op": "get", "value": {}, "start": 5, "end": 6}})",
                       ending, found);
  };
  for (const char* done :
       {R"("status": "ok")", R"("ok": true)", R"("success": true)", R"("outcome": "success")", R"("type": "ok")",
        R"("error": null)", R"("err": "")", R"("code": 200)", R"("timeout": false)"}) {
    CAPTURE(done);
    CHECK(verdict_of(history(done, 2)) == "linearizable");
    CHECK(verdict_of(history(done, 1)) == "not linearizable");
  }
  for (const char* failed : {R"("status": "fail")", R"("type": "fail")", R"("outcome": "FAIL")"}) {
    CAPTURE(failed);
    CHECK(verdict_of(history(failed, 1)) == "linearizable");
    CHECK(verdict_of(history(failed, 2)) == "not linearizable");
  }
  for (const char* open : {R"("status": "unknown")", R"("type": "info")", R"("outcome": "timed out")",
                           R"("error": "EOF")", R"("code": 503)", R"("timeout": true)", R"("http_status": 503)"}) {
    CAPTURE(open);
    CHECK(verdict_of(history(open, 1)) == "linearizable");
    CHECK(verdict_of(history(open, 2)) == "linearizable");
  }
  for (const char* vague : {R"("ok": false)", R"("success": false)", R"("status": "failed")", R"("result": "rejected")",
                            R"("completed": false)", R"("is_ok": false)", R"("applied": false)"}) {
    CAPTURE(vague);
    CHECK(verdict_of(history(vague, 1)) == "linearizable");
    CHECK(verdict_of(history(vague, 2)).starts_with("refused line 2: this `write` failed"));
  }
  CHECK(verdict_of(history(R"("status": "leader")", 1)).find("--member status=nothing") != std::string::npos);
}

TEST_CASE("timestamps in every notation are compared by value") {
  const auto history = [](const char* first, const char* second, const char* third, const char* last) {
    return fmt::format(R"({{"client": 0, "op": "put", "value": 1, "start": {}, "end": {}}}
{{"client": 1, "op": "get", "value": null, "start": {}, "end": {}}})",
                       first, second, third, last);
  };
  struct Times {
    const char *first, *second, *third, *last;
  };
  for (const Times& each :
       {Times{"10", "20", "30", "40"}, Times{R"("9")", R"("20")", R"("100")", R"("110")"},
        Times{"1.5", "2", "2.25", "3"}, Times{"1700000000123.25", "1700000000124", "1700000000124.5", "1700000000125"},
        Times{R"("2026-01-01T10:00:00Z")", R"("2026-01-01T10:00:01.5Z")", R"("2026-01-01T12:00:01.75+02:00")",
              R"("2026-01-01 10:00:02")"}}) {
    CAPTURE(each.first);
    CHECK(verdict_of(history(each.first, each.second, each.third, each.last)) == "not linearizable");
    CHECK(verdict_of(history(each.third, each.last, each.first, each.second)) == "linearizable");
    CHECK(verdict_of(history(each.first, each.third, each.second, each.last)) == "linearizable");
  }
}

TEST_CASE("each sample history gets the correct verdict or an error that explains the fix") {
  std::ifstream in("tests/data/histories/people.txt");
  std::string line;
  std::string right;
  std::string title;
  std::string text;
  int count = 0;
  const auto check = [&] {
    if (text.empty()) return;
    CAPTURE(title);
    const std::string verdict = verdict_of(std::exchange(text, {}));
    if (right.starts_with("refused ")) {
      CAPTURE(verdict);
      CHECK(verdict.starts_with("refused "));
      CHECK(verdict.find(right.substr(8)) != std::string::npos);
    } else {
      CHECK(verdict == right);
    }
    ++count;
  };
  while (std::getline(in, line)) {
    if (line.starts_with("== ")) {
      check();
      right = line.substr(3);
    } else if (line.starts_with("= ")) {
      title = line.substr(2);
    } else if (!line.empty()) {
      text += line + "\n";
    }
  }
  check();
  CHECK(count == 84);
}

TEST_CASE("an option resolves each ambiguity that is reported") {
  const std::string objects =
      "{\"client\": 0, \"op\": \"write\", \"place\": \"x\", \"value\": 1, \"start\": 1, \"end\": 2}\n"
      "{\"client\": 1, \"op\": \"read\", \"place\": \"y\", \"value\": null, \"start\": 3, \"end\": 4}\n";
  CHECK(verdict_of(objects).starts_with("refused line 1: \"place\" may name the object"));
  CHECK(verdict_of(objects, {.meanings = {{"place", Member::outer_key}}}) == "linearizable");
  CHECK(verdict_of(objects, {.meanings = {{"place", Member::nothing}}}) == "not linearizable");
  const std::string order =
      "{\"client\": 0, \"type\": \"invoke\", \"op\": \"read\", \"at\": 5}\n{\"client\": 0, \"type\": \"ok\", "
      "\"value\": null, "
      "\"at\": 6}\n"
      "{\"client\": 1, \"type\": \"invoke\", \"op\": \"write\", \"value\": 1, \"at\": 1}\n{\"client\": 1, \"type\": "
      "\"ok\", "
      "\"at\": 2}\n";
  CHECK(verdict_of(order).find("--order") != std::string::npos);
  CHECK(verdict_of(order, {.order = ReadingOptions::Order::lines}) == "linearizable");
  CHECK(verdict_of(order, {.order = ReadingOptions::Order::times}) == "not linearizable");
}

TEST_CASE("every qualifier of a key counts, in any order") {
  const std::string start = R"({"client":0,"op":"put","table":"a","key":"x","field":"f","value":1,"start":1,"end":2}
{"client":0,"op":"put","table":"b","key":"x","field":"f","value":2,"start":3,"end":4}
{"client":0,"op":"get","field":"f","key":"x","table":"a","start":5,"end":6,"value":)";
  CHECK(verdict_of(start + "1}") == "linearizable");
  CHECK(verdict_of(start + "2}") == "not linearizable");
}

TEST_CASE("the case of a status flag or an increment does not matter") {
  const std::string start = R"({"client":0,"op":"INC","Ok":1,"start":1,"end":2}
{"client":0,"op":"INC","Ok":0,"start":3,"end":4}
{"client":0,"op":"GET","Ok":1,"start":5,"end":6,"value":)";
  CHECK(verdict_of(start + "1}") == "linearizable");
  CHECK(verdict_of(start + "3}") == "not linearizable");
}

TEST_CASE("Porcupine's events need no client IDs") {
  const std::string start = R"({"ClientId":0,"Kind":false,"Id":0,"Value":{"op":"put","key":"x","value":"1"}}
{"ClientId":0,"Kind":false,"Id":1,"Value":{"op":"get","key":"x"}}
{"ClientId":0,"Kind":true,"Id":0,"Value":{}}
{"ClientId":0,"Kind":true,"Id":1,"Value":{"value":)";
  CHECK(verdict_of(start + R"("1"}})") == "linearizable");
  CHECK(verdict_of(start + R"("2"}})") == "not linearizable");
}

TEST_CASE("a release may have its token among its arguments") {
  const std::string start = R"({"client":0,"op":"acquire","args":["l"],"result":1,"start":1,"end":2}
{"client":0,"op":"release","start":3,"end":4,"args":["l",)";
  CHECK(verdict_of(start + "1]}") == "linearizable");
  CHECK(verdict_of(start + "2]}") == "not linearizable");
}

}  // namespace check_names_test
