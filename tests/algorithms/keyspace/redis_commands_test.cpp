// Tests what a comparison with Redis cannot: the determinism, isolation and limits of scripts, the script cache, and
// the guarantees of SCAN.
#include "algorithms/keyspace/protocol/redis_commands.hpp"

#include <set>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"
#include "algorithms/keyspace/scenario/workload.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::keyspace::redis_commands_test {
namespace {

struct RedisStore {
  RedisReplies execute(std::vector<Words> commands) {
    const Translation translation({RedisRequest::Kind::exec, std::move(commands)});
    const Message answers = keys.apply(Message::of(Batch{now, {translation.transaction}}));
    return translation.replies_to(answers.as<Answers>()->answers.at(0));
  }
  std::string call(Words words) { return replies_text(execute({std::move(words)})); }
  std::string eval(const std::string& source) { return call({"eval", source, "0"}); }
  bool fails_with(const std::string& source, std::string_view error) {
    const std::string reply = eval(source);
    return reply.starts_with("ERR") && reply.find(error) != std::string::npos;
  }

  Keyspace keys;
  Wall now{std::chrono::seconds(1'800'000'000)};
};

TEST_CASE_FIXTURE(RedisStore, "a script has no access to the machine, the collector, random numbers or libm") {
  for (const char* name :
       {"os",      "io",         "debug",        "package",        "require", "dofile",   "loadfile",
        "load",    "loadstring", "print",        "collectgarbage", "gcinfo",  "newproxy", "coroutine",
        "getfenv", "setfenv",    "getmetatable", "setmetatable",   "rawset",  "_G"})
    CHECK_MESSAGE(fails_with(fmt::format("return {}", name), "nonexistent global variable"), name);
  for (const char* name : {"math.random", "math.sin", "math.exp", "math.log", "string.dump", "('').dump", "('').gfind"})
    CHECK_MESSAGE(eval(fmt::format("return type({})", name)) == "nil", name);
  CHECK(fails_with("\033Lua", "precompiled"));
  CHECK(fails_with("redis.call('eval', 'return 1', 0)", "not allowed from script"));
  CHECK(fails_with("redis.call('flushdb')", "not allowed from script"));
}

TEST_CASE_FIXTURE(RedisStore, "a script sees no address, no inexact power, and nothing of an earlier script") {
  CHECK(eval("return {tostring({}), tostring(pairs), tostring(function() end)}") == "[table function function]");
  for (const char* source : {"local t = {} t[{}] = 1", "return {[pairs] = 1}", "local t = {} t[ --[[ ] ]] t] = 1"})
    CHECK_MESSAGE(fails_with(source, "cannot be a table key"), source);
  CHECK(fails_with("local t = {} t[1) or ({}] = 1", "Error compiling"));
  CHECK(fails_with("local __orrery_key = assert", "reserved"));
  CHECK(fails_with("return 2^0.3", "an exponent must be"));
  CHECK(fails_with("return math.pow(2, 0.3)", "an exponent must be"));
  CHECK(eval("string.len = nil redis.call = nil return 1") == "1");
  CHECK(eval("return string.len(redis.call('ping').ok)") == "4");
}

TEST_CASE_FIXTURE(RedisStore, "nothing gets a script around its limits" * tier::slow()) {
  for (const char* source : {
           "while true do end",
           "while true do pcall(function() while true do end end) end",
           "xpcall(function() while true do end end, function() while true do end end) return 1",
           "pcall(string.rep, '', 2^31 - 1) return 1",
           "pcall(string.find, ('a'):rep(99), ('a*'):rep(30) .. 'b') return 1",
           "return (('a'):rep(99)):gsub(('.-'):rep(30) .. 'b', '')",
           "for _ in (('a'):rep(99)):gmatch(('a?'):rep(50) .. 'b') do end",
           "return string.find(('a'):rep(2^20), ('a'):rep(2^19) .. 'b', 1, true)",
           "return string.gsub(('a'):rep(2^16), '.', ('b'):rep(2^16))",
           "table.insert({}, -2^31 + 1, 1)",
           "return unpack({}, -2^31, 2^31 - 1)",
           "local s = 'x' while true do s = s .. s end",
           "local a = 'x' for i = 1, 22 do a = a .. a end local b = a .. 'y' for i = 1, 1e5 do local c = a < b end",
           "local t = {} while true do t = {t} end",
           "local t = {('x'):rep(1000)} for i = 1, 40 do t = {t, t} end return t",
           "local s = ('x'):rep(2^16) for i = 1, 1e4 do redis.call('set', i, s) end",
       })
    CHECK_MESSAGE(fails_with(source, "exceeded the limit"), source);
  CHECK(eval("local s = ('x'):rep(2^20) pcall(function() return s" +
             fmt::format("{}", fmt::join(Words(70, "..s"), "")) + " end) return 1") == too_much_memory);
  CHECK(fails_with("local function f() return 1 + f() end return f()", "stack overflow"));
  CHECK(fails_with("local function f() string.gsub('a', '.', f) end f()", "stack overflow"));
  CHECK(eval("local t = {} t[1] = t return t").find("reached lua stack limit") != std::string::npos);
  CHECK(keys.items.size() == 0);
}

TEST_CASE_FIXTURE(RedisStore, "the limits leave room for long loops and the largest values") {
  CHECK(eval("local sum = 0 for i = 1, 1e6 do sum = sum + i end return sum") == "500000500000");
  CHECK(eval("for i = 1, 1e4 do redis.call('set', 'k' .. i, i) end return #redis.call('keys', 'k*')") == "10000");
  CHECK(eval("local s, sum = ('a'):rep(5000), 0 for i = 1, #s do sum = sum + s:byte(i, i) end return sum") == "485000");
  const std::string large(value_bytes_max, 'x');
  call({"set", "a", large});
  CHECK(call({"eval", "if redis.call('get', 'a') == ARGV[1] then return redis.call('del', 'a') end", "0", large}) ==
        "1");
}

TEST_CASE_FIXTURE(RedisStore, "a script that exceeds a limit leaves every key as it was") {
  execute({{"set", "long", "1", "ex", "9999999999"}, {"set", "short", "2", "px", "50"}, {"lock", "L", "ann", "900"}});
  const Keyspace before = keys;
  CHECK(eval("redis.call('mset', 'long', 0, 'new', 0, 'L', 0) redis.call('del', 'short') string.rep('x', 2^30)") ==
        too_many_steps);
  CHECK(keys.items == before.items);
  CHECK(keys.endings == before.endings);
  CHECK(keys.long_expiries == before.long_expiries);
}

TEST_CASE_FIXTURE(RedisStore, "the scripts of a transaction share one budget, and a batch ends when it has used one") {
  const Words costly{"eval", "string.rep('', 12e6) return 1", "0"};
  CHECK(replies_text(execute({costly, costly})) == fmt::format("1 ; {}", too_many_steps));
  const Transaction one = Translation({RedisRequest::Kind::single, {costly}}).transaction;
  const Message answers = keys.apply(Message::of(Batch{now, {one, one, one}}));
  REQUIRE(answers.as<Answers>()->answers.size() == 2);
  CHECK(answers.as<Answers>()->answers.at(1).results.at(0).text == ":1\r\n");

  std::vector<Words> reads(10, {"get", "a"});
  reads.front() = {"eval", "redis.call('set', 'a', ('x'):rep(2^23))", "0"};
  CHECK(execute(reads).replies.back() == resp::error(reply_too_large));
}

TEST_CASE("a script is not started once its transaction has no steps left") {
  std::int64_t steps = -1;
  CHECK(run_script({"return 1", "", {}, {}, {}}, steps).reply == resp::error(too_many_steps));
  CHECK(steps == -1);
}

TEST_CASE_FIXTURE(RedisStore, "a batch with replies of unpredictable size ends when they have reached 1 MiB") {
  const std::string large(400'000, 'x');
  call({"set", large, large});
  const auto transaction_of = [](Words words) {
    return Translation({RedisRequest::Kind::single, {std::move(words)}}).transaction;
  };
  const auto answered = [&](std::vector<Transaction> transactions) {
    return keys.apply(Message::of(Batch{now, std::move(transactions)})).as<Answers>()->answers.size();
  };
  const Transaction get = transaction_of({"get", large});
  CHECK(answered({get, get, get, get, get}) == 5);
  CHECK(answered({transaction_of({"eval", "return 1", "0"}), get, get, get, get}) == 4);
  for (const Words& words : {Words{"eval", "return ARGV", "0", large}, Words{"keys", "*"}, Words{"scan", "0"}}) {
    CAPTURE(words.front());
    Transaction one = transaction_of(words);
    CHECK(answered({one, one, one, one, one}) == 3);
    one.commands.front().condition = Condition::always;  // as in older logs, which must keep their meaning
    CHECK(answered({one, one, one, one, one}) == 5);
  }
}

TEST_CASE("a script costs the same steps on every run, and as many as in earlier versions") {
  const std::string source =
      "local t = {} for i = 1, 500 do t['k' .. i] = {i} t['k' .. i % 97] = nil end "
      "local all = {} for k in pairs(t) do table.insert(all, (k:gsub('%d', '%0%0'))) end "
      "table.sort(all) pcall(error) return redis.call('echo', table.concat(all))";
  std::vector<std::string> other_allocations;
  for (std::size_t run = 0; run < 3; ++run) {
    other_allocations.emplace_back(100 * run + 50, 'x');
    std::int64_t steps = script_steps_max;
    const ScriptResult result = run_script({source, "", {}, {}, [](Words&) { return resp::integer(1); }}, steps);
    CHECK(result.reply == ":1\r\n");
    // A different count could stop a script of an old log that once ran to its end.
    CHECK(script_steps_max - steps == 89'808);
  }
}

TEST_CASE_FIXTURE(RedisStore, "the cache evicts the oldest scripts of EVAL, and none of SCRIPT LOAD") {
  const std::string loaded = call({"script", "load", "return -1"});
  for (std::uint64_t script = 0; script <= evaluated_scripts_max; ++script) eval(fmt::format("return {}", script));
  CHECK(call({"script", "exists", loaded, script_digest("return 0"), script_digest("return 1")}) == "[1 0 1]");
  CHECK(keys.scripts.size() == evaluated_scripts_max + 1);
}

TEST_CASE_FIXTURE(RedisStore, "SCAN returns each lasting key exactly once, in pages, while other keys come and go") {
  std::multiset<std::string> lasting;
  for (int key = 0; key < 2'000; ++key) call({"set", *lasting.insert(fmt::format("user:{}", key)), "v"});
  std::multiset<std::string> returned;
  std::string cursor = "0";
  int calls = 0;
  do {
    const std::string reply = execute({{"scan", cursor, "match", "user:*", "count", "50"}}).replies.at(0);
    std::string_view unread = reply;
    REQUIRE(resp::take_element(unread).number == 2);
    cursor = resp::take_element(unread).text;
    CHECK(resp::take_element(unread).number < 150);
    while (!unread.empty()) returned.emplace(resp::take_element(unread).text);
    execute({{"set", fmt::format("other:{}", calls), "v"}, {"del", fmt::format("other:{}", calls / 2)}});
  } while (cursor != "0" && ++calls < 100);
  CHECK(cursor == "0");
  CHECK(returned == lasting);
}

TEST_CASE("an operation's text is parsed back to the same request, so that a minimized scenario can repeat it") {
  for (const char* text : {"set k1 7 px 100", "watch k0 k1", "exec incr k0 ; eval release 2 k0 k1 ann ; script flush"})
    CHECK(request_text(request_in(text)) == text);
  CHECK(request_in("exec incr k0 ; script load extend").commands.at(1).at(2) == sample_scripts.at(2).source);
  for (const char* text : {"", "exec", "exec get a ;", "watch", "exec watch a", "eval other 2 a b c", "eval extend 0"})
    CHECK_THROWS_AS(static_cast<void>(request_in(text)), OperationError);
}

TEST_CASE_FIXTURE(RedisStore, "an expiration time is exact up to the largest that Redis accepts") {
  CHECK(call({"set", "k", "a", "ex", "9000000000"}) == "OK");
  CHECK(call({"ttl", "k"}) == "9000000000");
  CHECK(call({"pexpireat", "k", "9223372036854775807"}) == "1");
  CHECK(call({"pexpiretime", "k"}) == "9223372036854775807");
  CHECK(call({"pexpire", "k", "9223372036854775807"}) == "ERR invalid expire time in 'pexpire' command");
  CHECK(call({"pexpire", "k", "5", "lt"}) == "1");
  CHECK(keys.long_expiries.size() == 0);
  now += std::chrono::microseconds(5'001);
  CHECK(call({"time"}) == "[1800000000 5001]");
  CHECK(call({"keys", "*"}) == "[]");
}

}  // namespace
}  // namespace orrery::keyspace::redis_commands_test
