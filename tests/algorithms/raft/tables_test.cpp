// The decisions without state: quorums, which log is more up to date, and the log's own questions, as tables.
#include <initializer_list>
#include <span>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/raft/log.hpp"
#include "algorithms/raft/options.hpp"
#include "algorithms/raft/quorum.hpp"

namespace raft_tables_test {

using namespace orrery;
using namespace orrery::raft;

namespace {

Voters of_size(std::uint32_t count) { return {{(std::uint64_t{1} << count) - 1}, {}}; }
ServerSet set_of(std::initializer_list<std::uint32_t> ranks) {
  ServerSet set;
  for (const std::uint32_t rank : ranks) set.add(rank);
  return set;
}
Log log_of(const std::vector<std::uint64_t>& terms) {
  Log log;
  std::uint64_t lsn = 0;
  for (const std::uint64_t term : terms) log.append({{term}, EntryKind::noop, {}}, {++lsn});
  return log;
}

}  // namespace

TEST_CASE("a quorum is a majority") {
  const std::vector<std::pair<std::uint32_t, std::uint32_t>> table{{1, 1}, {2, 2}, {3, 2}, {4, 3}, {5, 3}, {7, 4}};
  for (const auto& row : table) {
    CAPTURE(row.first);
    CHECK(is_quorum(of_size(row.first), of_size(row.second).incoming));
    CHECK_FALSE(is_quorum(of_size(row.first), of_size(row.second - 1).incoming));
  }
  CHECK(set_of({0, 4, 4}).count() == 2);
}

TEST_CASE("thesis §4.3: a joint quorum is a majority of each half") {
  const Voters joint{set_of({0, 3, 4}), set_of({0, 1, 2})};
  CHECK(is_quorum(joint, set_of({0, 1, 3})));
  CHECK(is_quorum(joint, set_of({1, 2, 3, 4})));
  CHECK_FALSE(is_quorum(joint, set_of({0, 3, 4})));
  CHECK_FALSE(is_quorum(joint, set_of({0, 1, 2})));
  const std::vector<LogIndex> match{{9}, {4}, {2}, {7}, {1}};
  CHECK(quorum_has(joint, std::span<const LogIndex>(match)) == LogIndex{4});
}

TEST_CASE("only voters count, whoever else belongs to the cluster") {
  const std::vector<LogIndex> match{{5}, {3}, {3}, {9}};
  CHECK(quorum_has({set_of({0, 1, 2}), {}}, std::span<const LogIndex>(match)) == LogIndex{3});
  CHECK_FALSE(is_quorum({set_of({0, 1, 2}), {}}, set_of({0, 3})));
}

TEST_CASE("thesis §4.1: configurations change by one voter, or through a joint one") {
  const std::vector<NodeId> three{{1}, {2}, {3}};
  const Configuration first = founding_configuration(three);
  CHECK(first.voters() == 3);
  CHECK(first.votes({2}, founding_replica));
  CHECK_FALSE(first.votes({2}, {7}));
  const Configuration learning = with(first, {{4}, founding_replica, false, false, true});
  CHECK(learning.voters() == 3);
  CHECK_FALSE(learning.votes({4}, founding_replica));
  CHECK(without(learning, {4}) == first);

  const std::vector<NodeId> others{{3}, {4}, {5}};
  const Configuration joint = joint_towards(first, others);
  CHECK(joint.joint());
  CHECK(joint.voters() == 3);
  for (std::uint32_t server = 1; server <= 5; ++server) CHECK(joint.votes({server}, founding_replica));
  CHECK(settled(joint) == founding_configuration(others));
}

TEST_CASE("ranks are places in the list of servers, however the nodes are numbered") {
  Config config;
  config.servers = {{7}, {3}, {9}};
  CHECK(config.rank_of({7}) == 0);
  CHECK(config.rank_of({9}) == 2);
  CHECK(config.rank_of({1}) == 3);
}

TEST_CASE("the quorum's index is the highest that a majority has") {
  struct Row {
    std::vector<LogIndex> match;
    std::uint64_t index;
  };
  const std::vector<Row> table{
      {{{5}}, 5},
      {{{5}, {0}}, 0},
      {{{5}, {3}}, 3},
      {{{5}, {3}, {0}}, 3},
      {{{5}, {5}, {0}}, 5},
      {{{1}, {2}, {3}, {4}}, 2},
      {{{4}, {2}, {9}, {1}, {3}}, 3},
      {{{0}, {0}, {7}}, 0},
  };
  for (const Row& row : table)
    CHECK(quorum_has(of_size(static_cast<std::uint32_t>(row.match.size())), std::span<const LogIndex>(row.match)) ==
          LogIndex{row.index});
}

TEST_CASE("§5.4.1: the later last term wins, then the longer log") {
  CHECK(is_up_to_date({2}, {1}, {1}, {9}));
  CHECK_FALSE(is_up_to_date({1}, {9}, {2}, {1}));
  CHECK(is_up_to_date({2}, {5}, {2}, {5}));
  CHECK(is_up_to_date({2}, {6}, {2}, {5}));
  CHECK_FALSE(is_up_to_date({2}, {4}, {2}, {5}));
}

TEST_CASE("a log finds the ends of its terms") {
  const Log log = log_of({1, 1, 1, 4, 4, 6});
  CHECK(log.first_of_same_term({3}) == LogIndex{1});
  CHECK(log.first_of_same_term({5}) == LogIndex{4});
  CHECK(log.first_of_same_term({6}) == LogIndex{6});
  CHECK(log.last_of_term({1}, {6}) == LogIndex{3});
  CHECK(log.last_of_term({1}, {2}) == LogIndex{2});
  CHECK(log.last_of_term({4}, {6}) == LogIndex{5});
  CHECK(log.last_of_term({5}, {6}) == LogIndex{0});
  CHECK(log.last_of_term({7}, {6}) == LogIndex{0});
  CHECK(log.last_of_term({6}, {0}) == LogIndex{0});
}

TEST_CASE("logs are equal up to an index exactly if their hashes there are") {
  Log log = log_of({1, 1, 2});
  const Log other = log_of({1, 1, 3});
  CHECK(log.hash_at({2}) == other.hash_at({2}));
  CHECK(log.hash_at({3}) != other.hash_at({3}));
  log.truncate_from({3});
  log.append({{3}, EntryKind::noop, {}}, {9});
  CHECK(log.last_hash() == other.last_hash());
  CHECK(log.matches({0}, {0}));
  CHECK(log.matches({3}, {3}));
  CHECK_FALSE(log.matches({3}, {2}));
  CHECK_FALSE(log.matches({4}, {3}));
  CHECK_THROWS_AS(static_cast<void>(log.at({4})), EnsureFailure);
}

TEST_CASE("an entry is durable by its lsn, not by its place") {
  Log log = log_of({1, 1, 1});
  CHECK(log.durable_index({0}, {2}) == LogIndex{2});
  log.truncate_from({2});
  log.append({{2}, EntryKind::noop, {}}, {5});
  CHECK(log.durable_index({0}, {4}) == LogIndex{1});
  CHECK(log.durable_index({0}, {5}) == LogIndex{2});
}

TEST_CASE("a compacted log answers for what it keeps, and knows what that follows") {
  Log log = log_of({1, 1, 2, 2});
  const std::uint64_t whole = log.last_hash();
  const std::uint64_t half = log.hash_at({2});
  log.compact({2});
  CHECK(log.first_index() == LogIndex{3});
  CHECK(log.last_hash() == whole);
  CHECK(log.hash_at({2}) == half);
  CHECK(log.matches({2}, {1}));
  CHECK_FALSE(log.matches({1}, {1}));
  CHECK(log.last_of_term({2}, {4}) == LogIndex{4});
  log.truncate_from({3});
  CHECK(log.last_index() == LogIndex{2});
  CHECK(log.last_term() == Term{1});
}

TEST_CASE("options that contradict each other are named") {
  Options options;
  check_options(options);
  options.heartbeat = std::chrono::seconds(1);
  CHECK_THROWS_AS(check_options(options), OptionError);
  options = {};
  options.election_timeout = {};
  CHECK_THROWS_AS(check_options(options), OptionError);
}

}  // namespace raft_tables_test
