// Counts what is sent and what is asked for. The budget is computed again only when the last result is spent.
#include "algorithms/process/message_budget.hpp"

#include <algorithm>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "algorithms/process/cited_evidence.hpp"

namespace orrery {
namespace {

std::uint64_t whole_periods(Duration time, Duration period) {
  return static_cast<std::uint64_t>(time / std::max(period, Duration(1)));
}

class BudgetChecker final : public Judge {
 public:
  explicit BudgetChecker(std::shared_ptr<const MessageBudget> budget) : budget_(std::move(budget)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return {&budget_->property, 1}; }
  [[nodiscard]] bool concerns(const Step&) const override { return true; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<BudgetChecker>(*this); }
  bool recall(Remembered&) const override { return true; }

  void judge(const Step& step, Verdicts& verdicts) override {
    note_activity(step);
    for (const Effect& effect : step.effects) {
      if (const auto* send = std::get_if<Send>(&effect)) spend(step.node, send->message);
      if (std::holds_alternative<Finish>(effect)) close_operations(step.node, 1);
    }
    if (spent_ > allowed_) renew();
    verdicts.check(0, spent_ <= allowed_, step.node, [&] { return evidence(step); });
  }

 private:
  struct NodeActivity {
    Duration clock_offset{};  ///< Activity::elapsed at its boot, minus its clock then
    std::uint32_t open = 0;   ///< operations
  };
  struct Spending {
    const Type* type;
    NodeId last_sender;
    std::uint64_t amount = 0;
    std::uint64_t recent = 0;  ///< halved whenever the budget is renewed
  };

  /// A flood may begin late, and need not outnumber all that was rightly sent before it.
  void renew() {
    allowed_ = budget_->allowed(activity_);
    if (spent_ > allowed_) return;
    for (Spending& each : by_type_) each.recent /= 2;
  }

  void note_activity(const Step& step) {
    if (nodes_.size() <= step.node.value) nodes_.resize(step.node.value + 1);
    NodeActivity& node = nodes_[step.node.value];
    const Duration clock = step.inputs.now.time_since_epoch();
    const bool has_clock = step.kind != EventKind::start && step.kind != EventKind::fault;
    const Duration elapsed = std::max({activity_.elapsed, step.now, has_clock ? node.clock_offset + clock : step.now});
    activity_.waiting += (elapsed - activity_.elapsed) * open_;
    activity_.elapsed = elapsed;
    if (step.kind == EventKind::start) {
      ++activity_.boots;
      node.clock_offset = elapsed - clock;
      close_operations(step.node, node.open);
    } else if (step.kind == EventKind::arrival) {
      ++activity_.requests;
      ++node.open;
      ++open_;
    }
    if (budget_->earned) activity_.earned += budget_->earned(step);
  }

  void close_operations(NodeId client, std::uint32_t count) {
    std::uint32_t& open = nodes_[client.value].open;
    count = std::min(count, open);
    open -= count;
    open_ -= count;
  }

  void spend(NodeId sender, const Message& message) {
    const std::uint64_t cost = budget_->cost != nullptr ? budget_->cost(message) : 1;
    if (cost == 0) return;
    spent_ += cost;
    auto found = std::ranges::find(by_type_, &message.type(), &Spending::type);
    if (found == by_type_.end()) found = by_type_.insert(found, {&message.type(), sender});
    found->last_sender = sender;
    found->amount += cost;
    found->recent += cost;
  }

  [[nodiscard]] CitedEvidence evidence(const Step& step) const {
    const Spending& most = *std::ranges::max_element(by_type_, {}, &Spending::recent);
    return cited(step.world,
                 "{} floods the network, last from {}: it accounts for {} of {} messages, but {} client requests and "
                 "the time that has passed justify at most {}",
                 most.type->name, most.last_sender, most.amount, spent_, activity_.requests, allowed_);
  }

  std::shared_ptr<const MessageBudget> budget_;
  Activity activity_;
  std::vector<NodeActivity> nodes_;
  std::vector<Spending> by_type_;  ///< in the order of first use
  std::uint32_t open_ = 0;         ///< the sum over `nodes_`
  std::uint64_t spent_ = 0;
  std::uint64_t allowed_ = 0;
};

}  // namespace

std::uint64_t Activity::ticks(Duration period) const { return whole_periods(elapsed, period) + 1; }
std::uint64_t Activity::retries(Duration interval) const { return whole_periods(waiting, interval); }

std::unique_ptr<Judge> make_budget_checker(std::shared_ptr<const MessageBudget> budget) {
  return std::make_unique<BudgetChecker>(std::move(budget));
}

}  // namespace orrery
