// Compares our key placement with that of the real products, key by key, as recorded by tests/products/placements.py.
#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/hashing/cassandra.hpp"
#include "algorithms/hashing/ketama.hpp"
#include "algorithms/hashing/nginx.hpp"
#include "algorithms/hashing/placements.hpp"
#include "algorithms/hashing/redis_cluster.hpp"
#include "algorithms/hashing/twemproxy.hpp"
#include "tests/algorithms/hashing/placement_promises.hpp"
#include "tests/algorithms/hashing/reference.hpp"

namespace orrery::hashing::products_test {
namespace {

std::string from_hex(std::string_view hex) {
  std::string text;
  for (std::size_t at = 0; at < hex.size(); at += 2) {
    int byte = 0;
    REQUIRE(std::from_chars(hex.data() + at, hex.data() + at + 2, byte, 16).ec == std::errc());
    text += static_cast<char>(byte);
  }
  return text;
}

/// Recorded from the products: keys, and the index of each key's server for each setting.
struct Vectors {
  nlohmann::json settings = reference::json_of("products.json");
  std::vector<std::vector<std::string>> table = reference::table_of("products.csv");
  std::vector<std::string> keys;

  Vectors() {
    for (std::size_t row = 1; row < table.size(); ++row) keys.push_back(from_hex(table[row][0]));
  }
};

const Vectors& vectors() {
  static const Vectors read;
  return read;
}

AnyPlacement placement_of(const nlohmann::json& setting) {
  PlacementSpec spec;
  spec.algorithm = setting["algorithm"];
  for (const auto& server : setting["servers"]) spec.members.push_back({server[0], "", server[1].get<double>()});
  if (setting.contains("tokens")) spec.tokens = setting["tokens"];
  const auto& options = setting["options"];
  spec.ketama_md5 = options == nlohmann::json{"--hash", "md5"};
  AnyPlacement placement = make_placement(spec);
  if (!options.empty() && options[0] == "--with") placement.add({options[1], "", 1});
  return placement;
}

}  // namespace

TEST_CASE("every key is where the product has it, ASCII or not: 1,200 keys under 19 settings") {
  REQUIRE(vectors().keys.size() == 1200);
  std::set<std::string> algorithms_seen;
  std::size_t beyond_ascii = 0;
  for (const std::string& key : vectors().keys)
    beyond_ascii += std::any_of(key.begin(), key.end(), [](char c) { return static_cast<std::uint8_t>(c) > 127; });
  CHECK(beyond_ascii > 600);
  const std::vector<std::string>& names = vectors().table[0];
  for (std::size_t column = 1; column < names.size(); ++column) {
    CAPTURE(names[column]);
    const nlohmann::json& setting = vectors().settings.at(names[column]);
    algorithms_seen.insert(setting["algorithm"].get<std::string>());
    const AnyPlacement placement = placement_of(setting);
    std::size_t right = 0;
    for (std::size_t row = 1; row < vectors().table.size(); ++row)
      right += placement.lookup(vectors().keys[row - 1]) == reference::number(vectors().table[row][column]);
    CHECK(right == 1200);
  }
  CHECK(names.size() == 20);
  CHECK(algorithms_seen ==
        std::set<std::string>{"cassandra", "ketama", "ketama-weighted", "nginx", "redis-cluster", "twemproxy"});
}

TEST_CASE("Redis: the hash slot of each key and the owner of each hash slot") {
  for (std::size_t i = 0; i < vectors().keys.size(); ++i)
    CHECK(RedisCluster::hash_slot_of(vectors().keys[i]) == vectors().settings["redis_3"]["slots"][i]);
  std::size_t clusters = 0;
  for (const auto& setting : vectors().settings) {
    if (!setting.contains("owners")) continue;
    ++clusters;
    std::vector<Slot> owners;
    for (const auto& run : setting["owners"]) owners.insert(owners.end(), run[0].get<std::size_t>(), run[1]);
    const AnyPlacement placement = placement_of(setting);
    CHECK(std::ranges::equal(placement.as<RedisCluster>()->owners(), owners));
  }
  CHECK(clusters == 4);
  // Masters of one host take turns with those of others, as the plan shows that `redis-cli --cluster create` prints.
  const RedisCluster two_hosts(
      {{"127.0.0.1:1", "", 1}, {"127.0.0.1:2", "", 1}, {"127.0.0.1:3", "", 1}, {"localhost:4", "", 1}});
  for (const auto& [hash_slot, owner] : {std::pair{0, 0U}, {4096, 3U}, {8192, 1U}, {12288, 2U}})
    CHECK(two_hosts.owners()[static_cast<std::size_t>(hash_slot)] == owner);
  // The examples of Redis' own specification (redis.io, "Hash tags" in the cluster specification).
  const auto slot = [](std::string_view key) { return RedisCluster::hash_slot_of(key); };
  CHECK(slot("{user1000}.following") == slot("{user1000}.followers"));
  CHECK(slot("{user1000}.following") == slot("user1000"));
  CHECK(slot("foo{}{bar}") == crc16("foo{}{bar}") % 16384);
  CHECK(slot("foo{{bar}}zap") == slot("{bar"));
  CHECK(slot("foo{bar}{zap}") == slot("bar"));
  CHECK(crc16("123456789") == 0x31c3);
}

TEST_CASE("Cassandra: the token of each key, as a driver computes it") {
  const nlohmann::json& tokens = vectors().settings["cassandra"]["key_tokens"];
  for (std::size_t i = 0; i < vectors().keys.size(); ++i) CHECK(cassandra_token(vectors().keys[i]) == tokens[i]);
}

TEST_CASE("Cassandra: a node has its tokens, more of them by weight, and none that another has") {
  CHECK(Cassandra({{"a", "", 1}, {"b", "", 2.5}}).circle().points().size() == 16 + 40);
  CHECK(Cassandra({{"a", "", 1}}, {256, {}}).circle().points().size() == 256);
  const Cassandra ring({{"a", "", 1}, {"b", "", 1}}, {16, {{"a", {-5, 9}}, {"b", {0}}}});
  CHECK(ring.circle().points().size() == 3);
  CHECK(promises::error_of([] {
          Cassandra({{"a", "", 1}, {"b", "", 1}}, {16, {{"a", {-5, 9}}, {"b", {9}}}});
        }) == "a and b both have token 9: expected each token once");
}

TEST_CASE("Redis: replicas are the owners of the following hash slots, after each kind of change") {
  RedisCluster cluster({{"a", "", 1}, {"b", "", 2}, {"c", "", 1}});
  const auto check_replicas = [&] {
    for (const std::string_view key : {"k0", "k1", "k2", "k3", "k4", "k5", "k6", "k7"}) {
      std::vector<Slot> expected;
      for (std::size_t step = 0; step < cluster.owners().size(); ++step) {
        const Slot owner = cluster.owners()[(RedisCluster::hash_slot_of(key) + step) % cluster.owners().size()];
        if (!std::ranges::contains(expected, owner)) expected.push_back(owner);
      }
      std::vector<Slot> found(5);
      found.resize(cluster.lookup(key, found));
      CHECK(found == expected);
    }
  };
  check_replicas();
  cluster.add({"d", "", 1});
  check_replicas();
  cluster.reweight(0, 3);
  check_replicas();
  cluster.remove(1);
  check_replicas();
}

TEST_CASE("Redis: a join takes slots from all, a leave gives them back, and a small change of weight moves nothing") {
  RedisCluster cluster(promises::servers(4));
  const std::vector<Slot> before(cluster.owners().begin(), cluster.owners().end());
  const auto count = [&](Slot slot) { return std::count(cluster.owners().begin(), cluster.owners().end(), slot); };
  const Slot fifth = cluster.add({"new", "", 1});
  CHECK(count(fifth) == 3280);
  for (const Slot slot : {0U, 1U, 2U, 3U}) CHECK(count(slot) == 3276);
  cluster.remove(1);
  CHECK(count(1) == 0);
  for (const Slot slot : {0U, 2U, 3U, fifth}) CHECK(count(slot) == 4096);
  const std::vector<Slot> four(cluster.owners().begin(), cluster.owners().end());
  cluster.reweight(0, 1.01);
  CHECK(std::ranges::equal(cluster.owners(), four));
  cluster.reweight(0, 2);
  CHECK(count(0) == 6553 + 3);  // what the fractions of all leave over goes to who lacks some
}

TEST_CASE("weights that a product can't have are refused") {
  const std::vector<Member> half{{"a", "", 1}, {"b", "", 1.5}};
  CHECK(promises::error_of([&] { Nginx ring(half); }) == "the weight of b is 1.5: nginx takes whole numbers alone");
  CHECK(promises::error_of([&] { Twemproxy ring(half); }) ==
        "the weight of b is 1.5: twemproxy takes whole numbers alone");
  CHECK(promises::error_of([] {
          Nginx({{"a", "", 1e9}});
        }) == "weights of 1e+09 in all take 1.6e+11 points on nginx's ring: expected at most 8388608");
  CHECK(promises::error_of([] {
          Twemproxy({{"a", "", 1}, {"a:11211", "", 1}});
        }) ==
        "ketama treats a and a:11211 as the same server, because it omits the default port 11211 when it hashes a "
        "server's name");
}

}  // namespace orrery::hashing::products_test
