// Large histories from stores that satisfy an isolation model must pass. Also tests a cycle that is hard to find.
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/isolation/check.hpp"
#include "tests/algorithms/isolation/dice.hpp"
#include "tests/support/sanitized.hpp"

namespace orrery::isolation::large_test {
namespace {

/// Twenty clients of a store with snapshots, in which the first to commit wins. Each is invoked, takes its snapshot,
/// commits and returns at moments of its own.
class SnapshotStore {
 public:
  enum class Kind : std::uint8_t { snapshots, validates_reads, all_at_once };
  SnapshotStore(Datatype datatype, Kind kind, Key keys_at_once) : kind_(kind), lists_(keys_at_once) {
    history_.datatype = datatype;
    for (Key key = 0; key < keys_at_once; ++key) in_use_.push_back(key);
  }

  History run(std::size_t transactions) {
    std::vector<Client> clients(20);
    for (std::uint64_t now = 0; history_.transactions.size() < transactions; ++now) {
      const std::uint32_t process = dice_.below(clients.size());
      Client& client = clients[process];
      switch (client.steps++ % 4) {
        case 0:
          client.id = history_.begin(Outcome::unknown, process, now, never);
          ask();
          break;
        case 1:
          if (kind_ != Kind::all_at_once) read_snapshot(client);
          break;
        case 2:
          if (kind_ == Kind::all_at_once) read_snapshot(client);
          commit(client);
          break;
        default:
          history_.transactions[client.id].outcome = client.has_committed ? Outcome::ok : Outcome::fail;
          history_.transactions[client.id].returned = now;
      }
    }
    return history_;
  }

 private:
  struct Client {
    std::uint64_t steps = 0;
    TransactionId id = 0;
    std::vector<std::size_t> lengths;  // of the keys of its operations, in its snapshot
    bool has_committed = false;
  };

  void ask() {
    for (int i = 0; i < 4; ++i) {
      Key& key = in_use_[dice_.below(in_use_.size())];
      if (lists_[key].size() >= 16) {
        key = static_cast<Key>(lists_.size());
        lists_.emplace_back();
      }
      if (dice_.one_in(2))
        history_.write(key, ++elements_);
      else
        history_.read(key, nothing);
    }
  }

  void read_snapshot(Client& client) {
    const Transaction& own = history_.transactions[client.id];
    client.lengths.clear();
    for (OpId id = own.first; id < own.first + own.count; ++id) {
      Op& op = history_.ops[id];
      std::vector<Element> list = lists_[op.key];
      client.lengths.push_back(list.size());
      if (op.writes) continue;
      for (OpId before = own.first; before < id; ++before)
        if (history_.ops[before].writes && history_.ops[before].key == op.key)
          list.push_back(history_.ops[before].element);
      if (history_.datatype != Datatype::list) {
        op.element = list.empty() ? nothing : list.back();
        continue;
      }
      op.first = static_cast<std::uint32_t>(history_.elements.size());
      op.count = static_cast<std::uint32_t>(list.size());
      history_.elements.insert(history_.elements.end(), list.begin(), list.end());
    }
  }

  void commit(Client& client) {
    const std::span<const Op> ops = history_.ops_of(client.id);
    client.has_committed = true;
    for (std::size_t i = 0; i < ops.size(); ++i)
      if ((ops[i].writes || kind_ == Kind::validates_reads) && lists_[ops[i].key].size() != client.lengths[i])
        client.has_committed = false;
    for (const Op& op : ops)
      if (op.writes && client.has_committed) lists_[op.key].push_back(op.element);
  }

  Kind kind_;
  Dice dice_{1};
  History history_;
  std::vector<std::vector<Element>> lists_;  // by key
  std::vector<Key> in_use_;
  Element elements_ = 0;
};

TEST_CASE("histories pass the model that their store provides, for lists and registers") {
  const std::size_t transactions = sanitized ? 1000 : 20'000;
  for (const Datatype datatype : {Datatype::list, Datatype::register_}) {
    CAPTURE(datatype);
    using Kind = SnapshotStore::Kind;
    for (const auto& [kind, keys] : {std::pair(Kind::validates_reads, 60U), std::pair(Kind::all_at_once, 10U)}) {
      const Checked serial = check(SnapshotStore(datatype, kind, keys).run(transactions));
      CHECK(serial.anomalies.empty());
      CHECK(serial.strongest_held() == std::vector{strict_serializable});
    }
    const Checked snapshots = check(SnapshotStore(datatype, Kind::snapshots, 60).run(transactions));
    CHECK(snapshots.strongest_held() == std::vector<Model>{{Level::snapshot_isolation, Order::realtime}});
    CHECK(snapshots.verdict({Level::serializable}) == Verdict::no);
  }
}

TEST_CASE("one long cycle with a single anti-dependency is found among thousands with two") {
  constexpr std::uint32_t ring = 1000;
  constexpr Key chain = 0;
  constexpr Key missed = 1;
  History history;
  std::vector<Element> all;
  for (std::uint32_t i = 0; i < ring; ++i) {
    history.begin(Outcome::ok, none, 0, never);
    all.push_back(i + 1);
    history.write(chain, i + 1);
    history.write(2 + 2 * i, 1);
    if (i == 0) history.write(missed, 1);
    if (i == ring - 1) history.read(missed, std::span<const Element>());
  }
  history.begin(Outcome::ok, none, 0, never);
  history.read(chain, all);
  // From each a side path that comes back to the first by two anti-dependencies in a row.
  for (std::uint32_t i = 1; i < ring; ++i) {
    history.begin(Outcome::ok, none, 0, never);
    history.read(2 + 2 * i, std::span(all).first(1));
    history.read(3 + 2 * i, std::span<const Element>());
    history.begin(Outcome::ok, none, 0, never);
    history.write(3 + 2 * i, 1);
    history.read(chain, std::span<const Element>());
  }
  const Checked checked = check(history);
  REQUIRE(checked.anomalies.size() == 2);
  CHECK(name_of(checked.anomalies[0]) == "G-single-item");
  CHECK(checked.anomalies[0].cycles.at(0).size() == ring);
  CHECK(name_of(checked.anomalies[1]) == "G2-item");
  CHECK(checked.anomalies[1].cycles.at(0).size() == 4);
  CHECK(checked.given_up.empty());
}

}  // namespace
}  // namespace orrery::isolation::large_test
