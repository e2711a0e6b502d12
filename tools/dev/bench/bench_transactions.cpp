// Histories of transactions as Jepsen writes them, read from their text and checked against every model.
#include <algorithm>
#include <array>
#include <iterator>
#include <random>

#include <fmt/format.h>

#include "algorithms/isolation/check.hpp"
#include "algorithms/process/ensure.hpp"
#include "tools/check/transactions.hpp"
#include "tools/dev/bench/bench.hpp"

namespace orrery::bench {
namespace {

/// Twenty clients of a store that executes each transaction atomically. As with Elle's defaults, ten keys are in
/// use at a time and each is written 32 times.
class SerialHistory {
 public:
  // NOLINTNEXTLINE(bugprone-random-generator-seed): every run measures the same history
  explicit SerialHistory(bool of_lists) : of_lists_(of_lists) {
    for (std::size_t& key : in_use_) key = new_key();
  }

  std::string text(std::size_t transactions) {
    std::array<Client, 20> clients;
    for (std::size_t ended = 0; ended < transactions;) {
      const std::size_t process = luck_() % clients.size();
      Client& client = clients.at(process);
      if (client.steps % 3 == 0) {
        client.accesses = drawn();
        event("invoke", process, carried_out(client, false));
      } else if (client.steps % 3 == 1) {
        client.answer = carried_out(client, true);
      } else {
        event("ok", process, client.answer);
        ++ended;
      }
      ++client.steps;
    }
    return std::move(text_);
  }

 private:
  struct Access {
    std::size_t key = 0;
    int written = 0;  ///< 0: it reads
  };
  struct Client {
    std::uint64_t steps = 0;
    std::array<Access, 5> accesses{};
    std::string answer;
  };
  struct StoredKey {
    int writes = 0;    ///< that were asked for
    std::string held;  ///< as a read shows it, but for the brackets
  };

  std::size_t new_key() {
    keys_.emplace_back();
    return keys_.size() - 1;
  }

  std::array<Access, 5> drawn() {
    std::array<Access, 5> accesses;
    for (Access& access : accesses) {
      std::size_t& key = in_use_.at(luck_() % in_use_.size());
      access = {key, luck_() % 2 == 0 ? 0 : ++keys_[key].writes};
      if (access.written == 32) key = new_key();
    }
    return accesses;
  }

  std::string carried_out(const Client& client, bool for_real) {
    std::string ops;
    for (const auto& [key, written] : client.accesses) {
      std::string& held = keys_[key].held;
      std::string value = written != 0 ? fmt::format("{}", written) : "nil";
      if (for_real && written != 0) held = of_lists_ && !held.empty() ? fmt::format("{} {}", held, value) : value;
      if (for_real && written == 0 && !held.empty()) value = of_lists_ ? fmt::format("[{}]", held) : held;
      const std::string_view name = written == 0 ? "r" : of_lists_ ? "append" : "w";
      fmt::format_to(std::back_inserter(ops), "{}[:{} {} {}]", ops.empty() ? "" : " ", name, key, value);
    }
    return ops;
  }

  void event(std::string_view type, std::size_t process, const std::string& ops) {
    time_ += luck_() % 100'000;
    fmt::format_to(std::back_inserter(text_), "{{:type :{}, :f :txn, :value [{}], :process {}, :time {}, :index {}}}\n",
                   type, ops, process, time_, index_++);
  }

  bool of_lists_;
  std::mt19937_64 luck_;
  std::vector<StoredKey> keys_;
  std::array<std::size_t, 10> in_use_{};
  std::uint64_t time_ = 0;
  std::uint64_t index_ = 0;
  std::string text_;
};

double seconds_to_judge(const std::string& text) {
  isolation::Checked checked;
  const double took = seconds([&] { checked = isolation::check(tools::read_transactions("bench", text).history); });
  ENSURE(checked.verdict(isolation::strict_serializable) == isolation::Verdict::yes);
  return took;
}

}  // namespace

void bench_transactions(std::vector<Figure>& figures) {
  for (const bool of_lists : {true, false}) {
    const std::string_view workload = of_lists ? "list-append" : "rw-register";
    const std::string text = SerialHistory(of_lists).text(100'000);
    const double took = median_of_7([&] { return seconds_to_judge(text); });
    figures.push_back({fmt::format("{}: 100,000 transactions of 5 operations, read and judged", workload), took * 1e3,
                       "ms", fmt::format("{} MB of EDN", text.size() / 1'000'000), 1000.0, false});
    const double tenfold = seconds_to_judge(SerialHistory(of_lists).text(1'000'000));
    figures.push_back(
        {fmt::format("{}: ten times as many", workload), tenfold / took, "times as long", "", 13.0, false});
  }
}

}  // namespace orrery::bench
