// The whole history is checked whenever it has grown by a quarter, and at the end. A failing run thus stops soon after
// its cause, and all checks together cost five times as much as the last.
#include "tools/intercept/maelstrom/claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/intercept/maelstrom/verdict.hpp"

namespace orrery::maelstrom {
namespace {

constexpr ClaimInfo always(std::string_view name, std::string_view about, std::string_view needs = {}) {
  return {name, ClaimKind::always, about, {}, needs};
}

constexpr std::array infos{
    always("maelstrom.well_formed",
           "every line that a node writes to standard output is a message to an existing node, client or service"),
    always("maelstrom.initialises", "a node replies to init and topology within 10 s"),
    always("maelstrom.replies_fit", "every reply has the fields that its request type requires, and no others"),
    always(storm_claim, "the number of messages between nodes does not grow without bound"),
    always("maelstrom.echoes", "every echo reply contains the text that was sent", "workload=echo"),
    always("maelstrom.unique_ids", "no ID is generated twice", "workload=unique-ids"),
    always("maelstrom.nothing_lost", "the very last read contains every element that was acknowledged or read",
           "workload=broadcast|g-set"),
    always("maelstrom.converges", "the final read at each node contains every element that was acknowledged or read",
           "workload=broadcast|g-set"),
    always("maelstrom.counter_in_bounds",
           "every final read is the sum of all acknowledged additions and any subset of the indeterminate ones",
           "workload=g-counter|pn-counter"),
    always("maelstrom.offsets_agree",
           "each offset has one message, each message has one offset, and a rejected message has none",
           "workload=kafka"),
    always("maelstrom.offsets_in_order",
           "the offsets of a client's sends and polls increase, and its polls skip no record", "workload=kafka"),
    always("maelstrom.records_kept", "every acknowledged record is eventually polled", "workload=kafka"),
    always("maelstrom.isolation", "transactions satisfy the consistency models in the option `consistency_models`",
           "workload=txn-list-append|txn-rw-register"),
    always("maelstrom.available", "the fraction of operations that succeed is at least the option `availability`",
           "workload=final"),
    always("maelstrom.values_written",
           "no read returns a value that nobody wrote, or that only a failed operation wrote",
           "workload=broadcast|g-set|g-counter|pn-counter|kafka|txn-rw-register"),
};
static_assert(infos.size() == static_cast<std::size_t>(Claim::values_written) + 1);

class MaelstromJudge final : public Judge {
 public:
  explicit MaelstromJudge(std::shared_ptr<const Config> config) : config_(std::move(config)), history_(*config_) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos; }
  [[nodiscard]] bool concerns(const Step& step) const override { return !step.effects.empty(); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<MaelstromJudge>(*this); }

  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::arrival) history_.invoke(step.world, step.now, step.node, *step.inputs.operation);
    const bool is_client = config_->is_client(step.node);
    if (step.kind == EventKind::start && !is_client) rule({Claim::initialises}, verdicts);
    for (const Effect& effect : step.effects) {
      if (const auto* observed = std::get_if<Observe>(&effect)) judge_fact(step, observed->fact, verdicts);
      if (const auto* end = std::get_if<Finish>(&effect)) judge_end(step, *end, verdicts);
      if (const auto* send = std::get_if<Send>(&effect); send != nullptr && !is_client)
        judge_send(step, *send, verdicts);
    }
  }
  [[nodiscard]] bool has_deferred_checks() const override { return has_unchecked_results_; }
  void run_deferred_checks(Verdicts& verdicts) override {
    has_unchecked_results_ = false;
    for (const Verdict& verdict : {verdict_on(*config_, history_), verdict_on_availability(*config_, history_)})
      for (const Ruling& ruling : verdict.rulings) rule(ruling, verdicts);
  }

 private:
  static void rule(const Ruling& ruling, Verdicts& verdicts) {
    verdicts.check(ruling.claim, ruling.evidence.empty(), ruling.client, [&] { return ruling.evidence; });
  }

  static void judge_fact(const Step& step, const Message& fact, Verdicts& verdicts) {
    const auto of_node = [&](const std::string& what) {
      return fmt::format("{} {}", step.world.name(step.node), what);
    };
    if (const auto* line = fact.as<Malformed>()) rule({Claim::well_formed, step.node, of_node(line->what)}, verdicts);
    if (const auto* start = fact.as<NotInitialised>())
      rule({Claim::initialises, step.node, of_node(start->what)}, verdicts);
    if (const auto* reply = fact.as<Misfit>()) rule({Claim::replies_fit, step.node, reply->what}, verdicts);
  }

  /// Computation takes no simulated time, so nothing else would slow down a message storm, and the test would never
  /// end. The limit per second is above what all-to-all gossip needs, even if it keeps resending the whole history.
  void judge_send(const Step& step, const Send& send, Verdicts& verdicts) {
    rule({Claim::well_formed}, verdicts);
    const auto* const peer = send.message.as<Peer>();
    if (peer == nullptr) return;
    if (step.now >= second_from_ + std::chrono::seconds(1)) {
      second_from_ = step.now;
      sent_ = 0;
    }
    const std::size_t nodes = config_->servers.size();
    const std::size_t operations = history_.operations().size();
    const std::size_t most = std::max({std::size_t{20'000}, 200 * nodes * nodes, 100 * operations});
    verdicts.check(Claim::no_storm, ++sent_ <= most, step.node, [&] {
      return fmt::format(
          "more than {} messages between nodes since {}, for {} operations in total; the last is `{}` from {} to {}. "
          "Does a node forward messages that it has already seen, or retry forever?",
          most, print_duration(second_from_), operations, label_of(send.message), step.world.name(step.node),
          step.world.name(send.to));
    });
  }

  void judge_end(const Step& step, const Finish& end, Verdicts& verdicts) {
    const bool was_over = history_.is_over();
    history_.finish(step.now, end);
    has_unchecked_results_ = true;
    if (step.kind == EventKind::deliver) rule({Claim::replies_fit}, verdicts);
    const bool ends_now = history_.is_over() && !was_over;
    const bool waits_for_the_end = has_final_reads(config_->workload) && config_->workload != Workload::kafka;
    if (!ends_now && (waits_for_the_end || ++ended_ <= judged_at_ + judged_at_ / 4)) return;
    judged_at_ = ended_;
    run_deferred_checks(verdicts);
  }

  std::shared_ptr<const Config> config_;
  History history_;
  std::uint64_t ended_ = 0;  // completed operations
  std::uint64_t judged_at_ = 0;
  bool has_unchecked_results_ = false;
  Duration second_from_{};
  std::size_t sent_ = 0;  // messages between nodes since second_from_
};

}  // namespace

std::span<const ClaimInfo> claim_infos() { return infos; }

std::unique_ptr<Judge> make_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<MaelstromJudge>(std::move(config));
}

}  // namespace orrery::maelstrom
