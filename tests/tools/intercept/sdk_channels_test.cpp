// The three ways in which programs that use Antithesis' SDKs send messages: a library and two variables that name a
// file.
#include <chrono>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tests/support/needs.hpp"
#include "tests/tools/intercept/driven_program.hpp"
#include "tools/intercept/checks/record_reader.hpp"

namespace orrery::programs::sdk_channels_test {
namespace {

using namespace std::chrono_literals;
using Messages = std::vector<std::string>;

/// Each record as JSON, or `?` if it is unreadable.
Messages records_in(const std::string& text) {
  RecordReader reader;
  Messages found;
  for (const std::string_view line : sim::parts_of(text, '\n'))
    for (const PrintedRecord& record : reader.read({{}, std::string(line)}))
      found.push_back(record.fields.is_object() ? record.text : "?");
  return found;
}

Messages sent_by(const std::string& line, std::uint64_t seed = 1) {
  DrivenProgram node(line, seed);
  node.run_for(9s);
  const std::vector<std::string> log = node->streams().log().take_texts();
  REQUIRE_MESSAGE(log.empty(), log.back());
  return node->streams().sdk().take_texts();
}

TEST_CASE("an object ends at its matching brace, whatever its strings contain") {
  for (const std::string object :
       {R"({})", R"({"a": {"b": [{}, {"c": 1}]}})", R"({"}\"{": "\\"})", "{\n \"a\":\n {}\n}"}) {
    const std::string message = R"({"antithesis_assert": )" + object + "}";
    CHECK(records_in(fmt::format("{0}{0}\n{0}", message)) == Messages(3, trace::Json::parse(message).dump()));
  }
}

TEST_CASE("stray text and an object that breaks off do not swallow the next object") {
  for (const std::string junk : {"hello ] } \"\n", "{\"a\": \"cut\n", "{\"a\": 1,\n", "{\"a\": {\"b\": 1}\n"})
    CHECK(records_in(junk + R"({"antithesis_sdk": 2})") == Messages{R"({"antithesis_sdk":2})"});
  CHECK(records_in("{\"antithesis_assert\": {\"hit\": true,\nnext line") == Messages{"?"});
}

TEST_CASE("writes to the output file arrive however it is opened, even if the writer is killed") {
  NEEDS(need::seccomp());
  CHECK(sent_by(R"(echo '{"a": 1}' > $ANTITHESIS_SDK_LOCAL_OUTPUT; cd $ANTITHESIS_OUTPUT_DIR
      echo '{"b": 2}' >> sdk.jsonl; echo '{"c": 3}' > ~/copied; cat ~/copied > sdk.jsonl
      rm sdk.jsonl; printf '{"d": 4}' > sdk.jsonl; kill -9 $$)") ==
        Messages{R"({"a": 1})", R"({"b": 2})", R"({"c": 3})", R"({"d": 4})"});
}

TEST_CASE("the objects of processes that write at the same time stay whole") {
  NEEDS(need::seccomp());
  CHECK(sent_by(R"(exec > $ANTITHESIS_SDK_LOCAL_OUTPUT
      (printf '{"a":'; sleep 2; echo '1}') & sleep 1; printf '{"b":'; sleep 2; echo '2}')") ==
        Messages{R"({"a":1})", R"({"b":2})"});
}

TEST_CASE("libvoidstar exists, has all its functions, and draws numbers from the seed") {
  NEEDS(need::seccomp());
  const std::string line = R"py(test -r /usr/lib/libvoidstar.so && python3 -c 'if True:
      import ctypes, os
      path = os.path.realpath("/usr/lib/libvoidstar.so", strict=True)
      library = ctypes.CDLL(path)
      for name in "_init", "", "_internal":
          library["__sanitizer_cov_trace_pc_guard" + name](None, None)
      assert library.init_coverage_module(5, b"symbols") == library.notify_coverage(1) == 0
      library.fuzz_get_random.restype = ctypes.c_uint64
      library.fuzz_json_data(b"{}{}", 2)
      for _ in range(2):
          message = b"{\"random\": %d}" % library.fuzz_get_random()
          library.fuzz_json_data(message, len(message))
      library.fuzz_flush()')py";
  const Messages messages = sent_by(line);
  REQUIRE(messages.size() == 3);
  CHECK(messages[0] == "{}");
  CHECK(messages[1] != messages[2]);
  CHECK(sent_by(line) == messages);
  CHECK(sent_by(line, 2) != messages);
}

}  // namespace
}  // namespace orrery::programs::sdk_channels_test
