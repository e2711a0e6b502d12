// The checkers that only count and add: bank, counter and unique IDs. They follow jepsen.tests.bank and jepsen.checker.
#include <limits>
#include <map>

#include <fmt/format.h>

#include "tools/check/checkers/checkers.hpp"

namespace orrery::checkers {
namespace {

std::int64_t saturating_sum(std::int64_t a, std::int64_t b) {
  using Range = std::numeric_limits<std::int64_t>;
  std::int64_t sum = 0;
  if (!__builtin_add_overflow(a, b, &sum)) return sum;
  return a < 0 ? Range::min() : Range::max();
}

std::int64_t total_of(const Json& balances) {
  std::int64_t total = 0;
  for (const Json& balance : balances)
    if (!balance.is_null()) total = saturating_sum(total, balance.get<std::int64_t>());
  return total;
}

/// What the read does not state about the bank is taken from the first read. A transfer may create the accounts in
/// `named`.
void check_balances(const Op& read, const Op& first, const std::set<std::string>& named, Findings& findings) {
  const auto report = [&](const char* anomaly, const std::string& problem) {
    findings.add(anomaly, read, fmt::format("{} returned {}: {}", mention(read), brief(read.result), problem));
  };
  const Json& total = member_of(read.value, "total");
  const Json& accounts = member_of(read.value, "accounts");
  const std::int64_t expected = total.is_null() ? total_of(first.result) : total.get<std::int64_t>();
  if (total_of(read.result) != expected)
    report("wrong-total", fmt::format("the total is {}, not {}{}", total_of(read.result), expected,
                                      total.is_null() ? " as in the first read" : ""));
  if (!accounts.is_null() && accounts != read.result.size())
    report("wrong-accounts", fmt::format("expected {} accounts", brief(accounts)));
  for (const auto& [account, balance] : read.result.items()) {
    if (!first.result.contains(account) && !named.contains(account))
      report("wrong-accounts", "neither the first read nor a transfer has the account " + account);
    if (balance.is_null())
      report("wrong-accounts", fmt::format("account {} has no balance", account));
    else if (balance.get<std::int64_t>() < 0)
      report("negative", fmt::format("account {} is overdrawn", account));
  }
}

/// The sums of some additions to a counter, by sign.
struct Additions {
  std::int64_t up = 0;
  std::int64_t down = 0;

  void add(std::int64_t amount) {
    std::int64_t& sum = amount < 0 ? down : up;
    sum = saturating_sum(sum, amount);
  }
};

void check_bounds(const Op& read, const Additions& certain, const Additions& possible, Findings& findings) {
  const std::int64_t least = certain.up + possible.down;
  const std::int64_t most = possible.up + certain.down;
  const std::int64_t found = read.result.is_null() ? 0 : read.result.get<std::int64_t>();
  if (least <= found && found <= most) return;
  findings.add(found < least ? "too-low" : "too-high", read,
               fmt::format("{} returned {}, but the additions until then sum to {}", mention(read), found,
                           least == most ? std::to_string(least) : fmt::format("between {} and {}", least, most)));
}

}  // namespace

Findings check_bank(const Ops& ops, const Settings&) {
  Findings findings;
  const Op* first = nullptr;
  std::set<std::string> named;
  for (const auto& [op, is_completion] : events_of(ops)) {
    if (op->name == "transfer")
      named.insert({as_name(member_of(op->value, "from")), as_name(member_of(op->value, "to"))});
    if (!is_completion || op->name != "read") continue;
    if (first == nullptr) first = op;
    if (first == op && !named.empty() && member_of(op->value, "total").is_null())
      findings.caveat =
          R"(the first read sets the total, so the transfers before it are not checked; pass --total, or print "total")";
    check_balances(*op, *first, named, findings);
  }
  return findings;
}

Findings check_counter(const Ops& ops, const Settings&) {
  Findings findings;
  Additions acknowledged;
  Additions attempted;
  std::map<history::Position, Additions> acknowledged_before;  // by a read's invocation
  for (const auto& [op, is_completion] : events_of(ops)) {
    if (op->outcome == Outcome::fail) continue;
    if (op->name == "add")
      (is_completion ? acknowledged : attempted).add(op->value.get<std::int64_t>());
    else if (is_completion)
      check_bounds(*op, acknowledged_before.at(op->invoked.order), attempted, findings);
    else
      acknowledged_before[op->invoked.order] = acknowledged;
  }
  return findings;
}

Findings check_unique_ids(const Ops& ops, const Settings&) {
  Findings findings;
  std::map<std::pair<bool, std::string>, const Op*> first_with;  // as text, which compares large numbers exactly
  for (const Op* op : ops) {
    if (!op->is_ok()) continue;
    const Op* const first = first_with.try_emplace({op->result.is_string(), as_name(op->result)}, op).first->second;
    if (first == op) continue;
    findings.add("duplicated", *op,
                 fmt::format("{} received the ID {} {}, and {} received the same ID {}", first->process,
                             brief(op->result), when(first->ended), op->process, when(op->ended)),
                 {first}, op->result);
  }
  return findings;
}

}  // namespace orrery::checkers
