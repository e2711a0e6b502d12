// A run of programs is never forked, so its checker and its report can share one counter.
#include "tools/intercept/checks/raft_activity_counter.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/spec/record_checker.hpp"

namespace orrery::programs {
namespace {

using spec::raft_activities;
using spec::RaftActivity;

constexpr auto activity_properties = [] {
  std::array<ClaimInfo, raft_activities.size()> properties{};
  std::ranges::transform(raft_activities, properties.begin(), &spec::RaftActivitySpec::property);
  return properties;
}();

class RaftActivityChecker final : public Judge {
 public:
  explicit RaftActivityChecker(std::shared_ptr<RaftActivityCounter> counter) : counter_(std::move(counter)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return activity_properties; }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind == EventKind::start || spec::reports<spec::RaftRecord>(step) ||
           spec::reports<spec::ProcessEnded>(step);
  }
  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::start) counter_->add_restart(step.node);
    for (const Effect& effect : step.effects) {
      if (const auto* const record = spec::record_in<spec::RaftRecord>(effect))
        counter_->add_record(step.node, step.world.name(step.node), *record);
      if (spec::record_in<spec::ProcessEnded>(effect) != nullptr) counter_->add_restart(step.node);
    }
    for (std::size_t i = 0; i < raft_activities.size(); ++i)
      if (counter_->count(static_cast<RaftActivity>(i)) > 0U && !verdicts.marks()[i].holds) verdicts.reach(i, true);
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RaftActivityChecker>(*this); }

 private:
  std::shared_ptr<RaftActivityCounter> counter_;
};

}  // namespace

void RaftActivityCounter::add(RaftActivity activity, bool has_happened) {
  std::optional<std::uint64_t>& count = counts_.at(static_cast<std::size_t>(activity));
  count = count.value_or(0) + (has_happened ? 1 : 0);
}

void RaftActivityCounter::add_restart(NodeId node) {
  if (const auto found = servers_.find(node); found != servers_.end()) found->second.crash();
}

void RaftActivityCounter::add_record(NodeId node, std::string_view name, const spec::RaftRecord& record) {
  spec::RaftServer& server = servers_.try_emplace(node, std::string(name)).first->second;
  const spec::RaftStatus before = server.status();
  const std::uint64_t last_before = server.last_index();
  const bool is_truncated = !server.apply(record, 0).removed.empty();
  const spec::RaftStatus& after = server.status();
  const bool is_elected = server.is_leader() && after.term > last_led_term_;
  if (after.term) add(RaftActivity::election, is_elected && last_led_term_);
  if (is_elected) last_led_term_ = after.term;
  // The first record after a start shows what the disk has kept, which is neither.
  if (record.from) add(RaftActivity::truncation, before.role && is_truncated);
  const bool has_logs = count(RaftActivity::truncation).has_value();
  if (has_logs && (record.base || server.base() > 0))
    add(RaftActivity::snapshot, before.role && server.base() > last_before);
  if (record.voters)
    add(RaftActivity::membership,
        before.role == spec::RaftRole::leader && server.is_leader() && before.voters && before.voters != after.voters);
}

void RaftActivityCounter::list_obligations(const sim::Plan& plan, sim::ObligationWriter list) const {
  for (std::size_t i = 0; i < raft_activities.size(); ++i) {
    const spec::RaftActivitySpec& activity = raft_activities.at(i);
    const std::string_view name = activity.property.name;
    const bool is_left_out = std::ranges::any_of(
        plan.claims, [&](const sim::ClaimSetup& each) { return each.name == name && each.ignored; });
    const std::optional<std::uint64_t> met = counts_.at(i);
    if (met && !is_left_out && plan.is_fuzzed())
      list.count(sim::obligation_id(sim::topics::property, activity.property.name), *met, sim::doubts::property,
                 fmt::format("no seed had any {}", activity.noun),
                 fmt::format(R"({}; or remove "{}" from "check")", activity.property.reached_by, name))
          .can_dismiss = false;
    else if (!is_left_out || count(RaftActivity::election))
      list.waive(sim::obligation_id(sim::topics::property, activity.property.name), met.value_or(0),
                 met ? fmt::format("the run had no {}", activity.noun)
                     : fmt::format("no state record has the keys that show any {}", activity.noun));
  }
}

std::unique_ptr<Judge> make_raft_activity_checker(std::shared_ptr<RaftActivityCounter> counter) {
  return std::make_unique<RaftActivityChecker>(std::move(counter));
}

}  // namespace orrery::programs
