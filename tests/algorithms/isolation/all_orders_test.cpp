// On small histories from a store with many bugs, each isolation model's verdict must match a brute-force search. The
// environment variable ISOLATION_HISTORIES sets the number of histories.
#include "tests/algorithms/isolation/all_orders.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <numeric>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/isolation/check.hpp"
#include "algorithms/isolation/words.hpp"
#include "tests/algorithms/isolation/dice.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::isolation::all_orders_test {
namespace {

class CarelessStore {
 public:
  explicit CarelessStore(std::uint64_t seed) : dice_(seed) {
    asked_.datatype = dice_.one_in(2) ? Datatype::list : Datatype::register_;
    ask(2 + std::max(dice_.below(5), dice_.below(5)), 1 + dice_.below(3));
    order_.resize(asked_.transactions.size());
    std::iota(order_.begin(), order_.end(), 0U);
    for (std::uint32_t swaps = dice_.below(3); swaps > 0; --swaps)
      std::swap(order_[dice_.below(order_.size())], order_[dice_.below(order_.size())]);
  }

  History answers() {
    History told;
    told.datatype = asked_.datatype;
    const bool forks = dice_.one_in(3);  // each reader overlooks one commit
    const std::uint32_t lag = forks ? 0 : dice_.below(5);
    for (TransactionId id = 0; id < asked_.transactions.size(); ++id) {
      const Transaction& own = asked_.transactions[id];
      told.begin(own.outcome, own.process, own.invoked, own.returned);
      const auto place = static_cast<std::uint32_t>(std::ranges::find(order_, id) - order_.begin());
      const std::uint32_t snapshot = place - std::min(place, dice_.below(lag + 1));
      const std::uint32_t unseen = forks ? dice_.below(order_.size()) : none;
      for (const Op& op : asked_.ops_of(id)) {
        if (op.writes) {
          told.write(op.key, op.element);
          continue;
        }
        std::vector<Element> list = held(op.key, dice_.one_in(10) ? dice_.below(order_.size() + 1) : snapshot, unseen);
        for (const Op* before = &asked_.ops[own.first]; before != &op; ++before)
          if (before->writes && before->key == op.key) list.push_back(before->element);
        if (dice_.one_in(25)) spoil(list);
        if (told.datatype == Datatype::list)
          told.read(op.key, list);
        else
          told.read(op.key, list.empty() ? nothing : list.back());
      }
    }
    return told;
  }

 private:
  void ask(std::uint32_t transactions, std::uint32_t keys) {
    std::vector<std::uint64_t> free_at(1 + dice_.below(transactions));  // by process
    std::uint64_t now = 0;
    for (std::uint32_t i = 0; i < transactions; ++i) {
      const std::uint32_t process = dice_.below(free_at.size());
      now = std::max(now + dice_.below(3), free_at[process]);
      const Outcome outcome = dice_.one_in(12) ? Outcome::fail : dice_.one_in(10) ? Outcome::unknown : Outcome::ok;
      free_at[process] = now + 2 + dice_.below(6);
      asked_.begin(outcome, process, now, outcome == Outcome::unknown ? never : free_at[process] - 1);
      takes_effect_.push_back(outcome == Outcome::ok || dice_.one_in(2));
      for (std::uint32_t ops = 1 + dice_.below(3); ops > 0; --ops)
        if (dice_.one_in(2))
          asked_.write(dice_.below(keys), ++elements_);
        else
          asked_.read(dice_.below(keys), nothing);
    }
  }

  [[nodiscard]] std::vector<Element> held(Key key, std::uint32_t after, std::uint32_t unseen) const {
    std::vector<Element> list;
    for (std::uint32_t place = 0; place < after; ++place)
      for (const Op& op : asked_.ops_of(order_[place]))
        if (op.writes && op.key == key && place != unseen && takes_effect_[order_[place]]) list.push_back(op.element);
    return list;
  }

  void spoil(std::vector<Element>& list) {
    if (list.empty() || dice_.one_in(4))
      list.push_back(1 + dice_.below(elements_ + 1));
    else if (dice_.one_in(2))
      list.erase(list.begin() + dice_.below(list.size()));
    else
      std::swap(list.back(), list[dice_.below(list.size())]);
  }

  Dice dice_;
  History asked_;
  std::vector<bool> takes_effect_;
  std::vector<TransactionId> order_;  // of the commits
  Element elements_ = 0;
};

TEST_CASE("the verdict of each model is that of a search over all orders" * tier::slow()) {
  const char* const asked = std::getenv("ISOLATION_HISTORIES");
  const std::uint64_t histories = asked != nullptr ? std::stoull(asked) : sanitized ? 300 : 8000;
  std::map<std::string, std::uint64_t> seen;
  std::array<std::uint64_t, models.size()> held{};
  std::vector<std::uint64_t> seeds(histories);
  std::iota(seeds.begin(), seeds.end(), 1U);
  seeds.insert(seeds.end(), {50'677, 76'724});  // a commit moves behind the snapshot of the next writer of its key
  for (const std::uint64_t seed : seeds) {
    const History history = CarelessStore(seed).answers();
    const Checked checked = check(history);
    const auto holds = holds_in_some_order(history);
    for (std::size_t i = 0; i < models.size(); ++i) {
      held[i] += holds[i] ? 1U : 0U;
      if (checked.verdicts[i] != (holds[i] ? Verdict::yes : Verdict::no))
        FAIL("seed ", seed, ", ", std::string(models[i].name));
    }
    const auto number = [](std::uint32_t each) { return std::to_string(each); };
    for (const Anomaly& anomaly : checked.anomalies) {
      ++seen[name_of(anomaly.kind, Order::any)];
      REQUIRE(Words(history, {number, number, number}).sentence(anomaly).size() > name_of(anomaly).size() + 20);
      for (const Cycle& cycle : anomaly.cycles)
        for (std::size_t i = 0; i < cycle.size(); ++i) REQUIRE(cycle[i].to == cycle[(i + 1) % cycle.size()].from);
    }
  }
  NEEDS(need::no_sanitizer());
  if (asked != nullptr)
    for (const auto& [name, count] : seen) MESSAGE(name, ": ", count);
  CHECK(seen.size() == 15);  // all but cyclic-versions, which takes an assumption
  for (const std::uint64_t count : held) {
    CHECK(count > histories / 10);
    CHECK(count < histories - histories / 50);
  }
}

}  // namespace
}  // namespace orrery::isolation::all_orders_test
