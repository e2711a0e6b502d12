// Checks isolation levels. An anomaly among a subset of the transactions is also an anomaly of the whole history, so
// the most recent transactions can be checked alone, as a history that starts in the middle. The whole history is
// checked whenever it has grown by an eighth, and at the end.
#include "algorithms/transactions/invariants/claims.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "algorithms/isolation/check.hpp"
#include "algorithms/isolation/words.hpp"
#include "algorithms/process/seen_by_claims.hpp"
#include "algorithms/transactions/protocol/client.hpp"

namespace orrery::transactions {
namespace {

using isolation::Level;

/// The isolation model of each invariant, in order.
constexpr std::array<isolation::Model, 5> promised{{{Level::read_uncommitted},
                                                    {Level::read_committed},
                                                    {Level::snapshot_isolation},
                                                    {Level::serializable},
                                                    isolation::strict_serializable}};
constexpr std::size_t aborted_claim = promised.size();
constexpr std::size_t unanswered_claim = aborted_claim + 1;

constexpr std::array infos{
    titled("Writes are totally ordered", {"transactions.read_uncommitted", ClaimKind::always,
                                          "the appends of committed transactions follow one order that is consistent "
                                          "across all keys (Adya's isolation level PL-1, read uncommitted)"}),
    titled("Only committed data is read",
           {"transactions.read_committed", ClaimKind::always,
            "writes are totally ordered, and a read sees only complete transactions that committed before its own "
            "(Adya's isolation level PL-2, read committed)"}),
    titled("Snapshot isolation", {"transactions.snapshot_isolation", ClaimKind::always,
                                  "each transaction reads from one snapshot, and no other transaction has written the "
                                  "keys that it writes since that snapshot (Berenson et al.)"}),
    titled("Transactions are serializable",
           {"transactions.serializable", ClaimKind::always,
            "the committed transactions have a serial order in which each reads the state left by those before it "
            "(Adya's isolation level PL-3, serializable)"}),
    titled("Transactions are strictly serializable", {"transactions.strict_serializable", ClaimKind::always,
                                                      "the serial order respects real time: no transaction precedes "
                                                      "one that completed before it was invoked (Papadimitriou)"}),
    sometimes_claim("transactions.aborted", "a transaction is aborted because of a conflict",
                    "several clients use the same few keys"),
    titled("A client never learns whether its transaction committed",
           sometimes_claim("transactions.commit_unanswered",
                           "a client gives up without knowing whether its transaction committed",
                           "a leader that crashes or is partitioned under load, and a short `raft.client_timeout`")),
};

constexpr std::size_t latest_judged = 48;

class TransactionsJudge final : public Judge {
 public:
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos; }
  [[nodiscard]] bool concerns(const Step& step) const override { return touched<Client>(step); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<TransactionsJudge>(*this); }

  void judge(const Step& step, Verdicts& verdicts) override {
    const std::optional<Running>& running = process_of<Client>(step).state.running;
    if (step.kind == EventKind::arrival && running)
      seen_.push_back({running->id, step.node, Message::of(running->transaction), step.event});
    for (const Effect& effect : step.effects)
      if (const auto* end = std::get_if<Finish>(&effect)) take_end(*end, step, verdicts);
  }
  [[nodiscard]] bool has_deferred_checks() const override { return partly_checked_ != no_node; }
  void run_deferred_checks(Verdicts& verdicts) override {
    judge_from(0, std::exchange(partly_checked_, no_node), verdicts);
  }

 private:
  struct Seen {
    OperationId id;
    NodeId client;
    Message transaction;
    std::uint64_t invoked;
    std::uint64_t returned = isolation::never;
    Outcome outcome = Outcome::unknown;
    Message result{};
  };

  void take_end(const Finish& end, const Step& step, Verdicts& verdicts) {
    const auto own = std::ranges::lower_bound(seen_, end.operation, {}, &Seen::id);
    own->outcome = end.outcome;
    own->result = end.result;
    if (end.outcome != Outcome::unknown) own->returned = step.event;
    verdicts.reach(aborted_claim, end.outcome == Outcome::fail && step.kind == EventKind::deliver);
    verdicts.reach(unanswered_claim, end.outcome == Outcome::unknown);
    const bool all = seen_.size() > all_judged_at_ + all_judged_at_ / 8;
    if (all) all_judged_at_ = seen_.size();
    const auto place = static_cast<std::size_t>(own - seen_.begin());
    const std::size_t first = all ? 0 : std::min(place, seen_.size() - std::min(seen_.size(), latest_judged));
    partly_checked_ = first > 0 ? step.node : no_node;
    judge_from(first, step.node, verdicts);
  }

  void judge_from(std::size_t first, NodeId node, Verdicts& verdicts) const {
    const std::span<const Seen> part = std::span(seen_).subspan(first);
    std::vector<std::string_view> keys;
    const isolation::History history = history_of(part, keys);
    const isolation::Checked checked = isolation::check(history, {isolation::Assumptions::Keys::any, first > 0});
    const isolation::Names names{[&](isolation::TransactionId id) { return "T" + std::to_string(part[id].id.value); },
                                 [&](isolation::Key key) { return std::string(keys[key]); }, element_text};
    for (std::size_t claim = 0; claim < promised.size(); ++claim) {
      const isolation::Anomaly* const anomaly = checked.against(promised.at(claim));
      verdicts.check(claim, anomaly == nullptr, node, [&] {
        return CitedEvidence{isolation::Words(history, names).sentence(*anomaly),
                             citations_of(*anomaly, history, part)};
      });
    }
  }

  /// The invocations and results of the transactions that take part in the anomaly.
  static ViolationCitations citations_of(const isolation::Anomaly& anomaly, const isolation::History& history,
                                         std::span<const Seen> part) {
    std::set<isolation::TransactionId> involved;
    for (const isolation::OpId op : anomaly.ops)
      if (op != isolation::none) involved.insert(history.ops[op].transaction);
    if (!anomaly.cycles.empty())
      for (const isolation::Dependency& dependency : anomaly.cycles.front()) involved.insert(dependency.from);
    ViolationCitations cites;
    for (const isolation::TransactionId id : involved) {
      cites.nodes.push_back(part[id].client);
      cites.events.push_back(part[id].invoked);
      if (part[id].returned != isolation::never) cites.events.push_back(part[id].returned);
    }
    return cites;
  }

  /// `keys` receives the names of the keys.
  static isolation::History history_of(std::span<const Seen> part, std::vector<std::string_view>& keys) {
    isolation::History history;
    std::map<std::string_view, isolation::Key> numbers;
    for (const Seen& seen : part) {
      history.begin(seen.outcome, seen.client.value, seen.invoked, seen.returned);
      const Transaction& transaction = *seen.transaction.as<Transaction>();
      const auto* told = seen.result.as<Transacted>();
      std::size_t reads = 0;
      for (std::size_t place = 0; place < transaction.accesses.size(); ++place) {
        const Access& access = transaction.accesses[place];
        const auto [key, is_new] = numbers.try_emplace(access.key, static_cast<isolation::Key>(keys.size()));
        if (is_new) keys.emplace_back(access.key);
        if (access.appends)
          history.write(key->second, element_of(seen.id, transaction, place));
        else if (told != nullptr)
          history.read(key->second, told->found.at(reads++).elements);
      }
    }
    return history;
  }

  std::vector<Seen> seen_;  // in the order of their calls
  std::uint64_t all_judged_at_ = 0;
  NodeId partly_checked_ = no_node;  // the client of the last result, unless all of the history was checked with it
};

}  // namespace

std::span<const ClaimInfo> claim_infos() { return infos; }

std::vector<std::string> promised_by(Isolation level) {
  const Level strongest = level == Isolation::read_committed ? Level::read_committed : Level::snapshot_isolation;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < infos.size(); ++i)
    if (level == Isolation::serializable || i >= promised.size() || promised.at(i).level <= strongest)
      names.emplace_back(infos.at(i).name);
  return names;
}

std::unique_ptr<Judge> make_judge() { return std::make_unique<TransactionsJudge>(); }

}  // namespace orrery::transactions
