// Tests that log entries and snapshots of the first version keep their meaning, and that newer state survives a
// snapshot.
#include <doctest/doctest.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"

namespace orrery::keyspace::format_test {
namespace {

/// Random batches with every verb and condition that commit 1209208 put into a log, given by their stored numbers.
class FirstVersionLog {
 public:
  Batch next(const Keyspace& keys) {
    Batch batch{Wall(std::chrono::seconds(1'800'000'000) + Duration(++batches_ * 1'000'003 + below(30'000'000))), {}};
    for (std::int64_t left = 1 + below(3); left > 0; --left) {
      Transaction& transaction = batch.transactions.emplace_back();
      if (below(4) == 0) {
        const std::string watched = key();
        const Item* const item = keys.items.find(watched);
        transaction.watched.push_back({watched, item != nullptr ? item->changed : Revision{}});
      }
      for (std::int64_t commands = below(4); commands > 0; --commands) transaction.commands.push_back(command());
    }
    return batch;
  }

 private:
  std::int64_t below(std::uint64_t count) { return static_cast<std::int64_t>(mix(++draws_, 1209208) % count); }
  std::string key() { return std::to_string(below(40)); }
  std::string value() { return below(4) == 0 ? "text" : std::to_string(below(3)); }

  Command command() {
    constexpr std::int64_t set = 5;
    constexpr std::int64_t erase = 6;
    constexpr std::int64_t expire = 9;
    constexpr std::int64_t lock = 11;
    const std::int64_t verb = below(3) == 0 ? set : below(12);
    Command command{static_cast<Verb>(verb), key(), value()};
    if (verb == set || verb == erase) command.condition = static_cast<Condition>(below(4));
    command.expected = value();
    command.number = below(9) == 0 ? INT64_MAX : below(5) - 2;
    command.keeps_life = verb == set && below(5) == 0;
    if (verb == lock || ((verb == set || verb == expire) && !command.keeps_life && below(3) > 0))
      command.life = below(9) == 0 ? std::chrono::seconds(9'000'000'000) : std::chrono::milliseconds(1 + below(90));
    return command;
  }

  std::uint64_t draws_ = 0;
  std::int64_t batches_ = 0;
};

Keyspace through_a_snapshot(const Keyspace& keys) {
  ByteSink sink;
  encode(sink, keys);
  ByteSource source(sink.bytes());
  Keyspace decoded;
  decode(source, decoded);
  CHECK(source.remaining() == 0);
  return decoded;
}

TEST_CASE("log entries of 1209208 have the same bytes, answers and snapshots as they had then") {
  FirstVersionLog log;
  Keyspace keys;
  ByteSink sink;
  for (int entry = 1; entry <= 5'000; ++entry) {
    const Batch batch = log.next(keys);
    encode(sink, batch);
    encode(sink, *keys.apply(Message::of(batch)).as<Answers>());
    if (entry % 100 != 0) continue;
    encode(sink, keys);
    keys = through_a_snapshot(keys);
  }
  // This test gave the number when it was compiled with the sources of that commit. Never update it.
  CHECK(name_hash(std::string(sink.bytes().begin(), sink.bytes().end())) == 11182160343092671996U);
}

TEST_CASE("a snapshot keeps scripts and long expiration times, and the first version cannot misread it") {
  Keyspace keys;
  keys.apply(Message::of(Batch{{}, {{{}, {{.verb = Verb::set_until, .key = "a", .number = INT64_MAX}}}}}));
  keys.scripts.write("digest").source = "return 1";
  REQUIRE(keys.long_expiries.size() == 1);
  CHECK(through_a_snapshot(keys) == keys);

  ByteSink sink;
  encode(sink, keys);
  ByteSource source(sink.bytes());
  CHECK_THROWS_AS(decode(source, keys.items), DecodeError);
}

}  // namespace
}  // namespace orrery::keyspace::format_test
