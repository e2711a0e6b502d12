// Tables for the store's rules, and for the order in which a hand-off reads its entries.
#include "algorithms/store/protocol/rules.hpp"

#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

namespace orrery::store::rules_test {

TEST_CASE("a storage node serves only its own epoch, and no retired configuration") {
  struct Row {
    Stamp own, request;
    bool serves;
  };
  for (const Row& row : {Row{{{3}, {2}}, {{3}, {2}}, true},
                         {{{3}, {2}}, {{3}, {3}}, true},
                         {{{3}, {2}}, {{3}, {1}}, false},
                         {{{3}, {2}}, {{2}, {2}}, false},
                         {{{3}, {2}}, {{4}, {2}}, false},
                         {{}, {}, false}})
    CHECK(Rules().serves(row.own, row.request) == row.serves);
}

TEST_CASE("only a newer version replaces a stored one") {
  const auto version = [](std::uint64_t counter) { return Version{counter, {}, 0, 0}; };
  for (const std::uint64_t counter : {1U, 2U, 3U}) {
    CHECK(Rules().write_replaces(version(2), version(counter)) == (counter == 3));
    CHECK(Rules().handoff_replaces(version(2), version(counter)) == (counter == 3));
  }
}

TEST_CASE("batches of entries follow each other as in a sorted set") {
  kv::SharedRecords<Entry> entries;
  std::set<std::string> keys;
  for (int i = 0; i < 500; ++i) keys.insert(entries.write(std::to_string(i * 37)).key);
  std::vector<std::string> taken;
  for (int batch = 0; batch < 80; ++batch)
    entries.for_each_after(std::string(taken.empty() ? "" : taken.back()), [&](const Entry& entry) {
      taken.push_back(entry.key);
      return taken.size() % 7 != 0;
    });
  CHECK(taken == std::vector(keys.begin(), keys.end()));
}

}  // namespace orrery::store::rules_test
