// Tests the keyspace: its pages against a plain map, key expiry, watched keys and locks.
#include "algorithms/keyspace/protocol/keyspace.hpp"

#include <map>

#include <doctest/doctest.h>

#include "algorithms/kv/commands.hpp"

namespace orrery::keyspace::keyspace_test {
namespace {

using namespace std::chrono_literals;
using Kind = Result::Kind;

Answer answer_of(Keyspace& keys, Duration now, Transaction transaction) {
  return keys.apply(Message::of(Batch{Wall(now), {std::move(transaction)}})).as<Answers>()->answers.at(0);
}
Result result_of(Keyspace& keys, Duration now, Command command) {
  return answer_of(keys, now, {{}, {std::move(command)}}).results.at(0);
}
Command set_for(std::string key, Duration life) {
  return {.verb = Verb::set, .key = std::move(key), .value = "v", .life = life};
}
Command lock_for(std::string owner, Duration life) {
  return {.verb = Verb::lock, .key = "L", .value = std::move(owner), .life = life};
}
Watched watch_of(Keyspace& keys, const std::string& key) {
  return {key, {static_cast<std::uint64_t>(result_of(keys, 0s, {Verb::revision, key}).number)}};
}
template <class Value>
std::vector<std::uint8_t> bytes_in(const Value& value) {
  ByteSink sink;
  encode(sink, value);
  return sink.bytes();
}

TEST_CASE("sorted records act as a map, with independent copies and a history-independent encoding") {
  SortedRecords<Item> records;
  std::map<std::string, std::string> plain;
  SortedRecords<Item> copy;
  std::map<std::string, std::string> plain_copy;
  for (std::uint64_t step = 0; step < 6'000; ++step) {
    const std::string key = std::to_string(mix(step, 1) % 700);
    if (mix(step, 2) % 10 < (step < 3'000 ? 7U : 1U)) {
      records.write(key).value = plain[key] = std::to_string(step);
    } else {
      records.erase(key);
      plain.erase(key);
    }
    if (step == 2'000) std::tie(copy, plain_copy) = std::tie(records, plain);
  }
  for (const auto& [own, wanted] : {std::pair(records, plain), std::pair(copy, plain_copy)}) {
    REQUIRE(own.size() == wanted.size());
    CHECK(own.first()->key == wanted.begin()->first);
    SortedRecords<Item> anew;
    for (const auto& [key, value] : wanted) anew.write(key).value = value;
    CHECK(own == anew);
    const std::vector<std::uint8_t> bytes = bytes_in(own);
    CHECK(bytes == bytes_in(anew));
    ByteSource source(bytes);
    decode(source, anew);
    CHECK(own == anew);
  }
  CHECK(copy.size() > 400);
  CHECK(records != copy);
}

TEST_CASE("a key that one batch saw expire stays expired for a slower clock") {
  Keyspace keys;
  result_of(keys, 10s, set_for("a", 100ms));
  CHECK(result_of(keys, 10'099ms, {Verb::time_to_live, "a"}).number == 1);
  const std::vector<Transaction> get{{{}, {{Verb::get, "a"}}}};
  CHECK(keys.read(get, Wall(10'099ms))->answers.at(0).results.at(0).text == "v");
  CHECK_FALSE(keys.read(get, Wall(10'100ms)));
  CHECK(result_of(keys, 10'100ms, {Verb::get, "a"}).kind == Kind::nothing);
  CHECK(keys.read(get, Wall(5s))->answers.at(0).results.at(0).kind == Kind::nothing);
}

TEST_CASE("expired keys that are never accessed are removed by other batches, and never early") {
  Keyspace keys;
  for (int key = 0; key < 100; ++key) result_of(keys, 0s, set_for(std::to_string(key), key < 90 ? 1s : 1h));
  result_of(keys, 0s, {Verb::persist, "7"});
  for (int batch = 0; batch < 5; ++batch) result_of(keys, 2s, {Verb::get, "other"});
  CHECK(keys.items.size() == 11);
  CHECK(keys.endings.size() == 10);
  CHECK(result_of(keys, 2h, {Verb::count}).number == 1);
}

TEST_CASE("a transaction is aborted by any change of a watched key, also one that is undone") {
  Keyspace keys;
  const Command set{Verb::set, "b", "1"};
  const Watched absent = watch_of(keys, "a");
  CHECK_FALSE(answer_of(keys, 0s, {{absent}, {set}}).aborted);
  result_of(keys, 0s, {Verb::set, "a", "1"});
  result_of(keys, 0s, {Verb::erase, "a"});
  CHECK(answer_of(keys, 0s, {{absent}, {set}}).aborted);
  result_of(keys, 0s, set_for("a", 1s));
  const Watched mortal = watch_of(keys, "a");
  CHECK_FALSE(answer_of(keys, 999ms, {{mortal}, {set}}).aborted);
  CHECK(answer_of(keys, 1s, {{mortal}, {{Verb::set, "c", "1"}}}).aborted);
  CHECK(keys.items.find("c") == nullptr);
}

TEST_CASE("a lock has one owner, who keeps its token; the next owner has a greater one") {
  Keyspace keys;
  const std::int64_t first = result_of(keys, 0s, lock_for("ann", 1s)).number;
  CHECK(first > 0);
  CHECK(result_of(keys, 900ms, lock_for("bob", 1s)).kind == Kind::nothing);
  CHECK(result_of(keys, 900ms, lock_for("ann", 1s)).number == first);
  CHECK(result_of(keys, 1'899ms, lock_for("bob", 1s)).kind == Kind::nothing);
  const std::int64_t second = result_of(keys, 1'900ms, lock_for("bob", 1s)).number;
  CHECK(second > first);
  CHECK(result_of(keys, 2s, {Verb::erase, "L", {}, Condition::equal, "ann"}).number == 0);
  result_of(keys, 2s, {Verb::set, "L", "ann"});
  CHECK(result_of(keys, 2s, lock_for("ann", 1s)).number > second);
}

TEST_CASE("neither a value nor the replies of a batch exceed their size limits") {
  Keyspace keys;
  result_of(keys, 0s, {Verb::set, "a", std::string(value_bytes_max, 'x')});
  CHECK(result_of(keys, 0s, {Verb::append, "a", "x"}).kind == Kind::too_large);
  Transaction many{{}, std::vector<Command>(9, {Verb::get, "a"})};
  many.commands.push_back({Verb::erase, "a"});
  const Answer refused = answer_of(keys, 0s, many);
  CHECK(refused.aborted);
  CHECK(refused.results.at(0).kind == Kind::too_large);
  Batch batch{{}, std::vector<Transaction>(8, {{}, {{Verb::get, "a"}}})};
  batch.transactions.push_back({{}, {{Verb::get, "a"}, {Verb::erase, "a"}}});
  batch.transactions.push_back({{}, {{Verb::erase, "a"}}});
  CHECK(keys.apply(Message::of(batch)).as<Answers>()->answers.size() == 8);
  CHECK(keys.items.size() == 1);
  result_of(keys, 1h, set_for("b", Duration::max()));
  CHECK(result_of(keys, 2h, {Verb::exists, "b"}).number == 1);
}

}  // namespace
}  // namespace orrery::keyspace::keyspace_test
