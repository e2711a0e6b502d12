// The judge of load balancing: one object, whose rules stand in three files: requests and attempts in claims.cpp, picks
// and weights in claims_picks.cpp, health and ejections in claims_health.cpp.
#pragma once

#include <memory>
#include <span>
#include <utility>

#include "algorithms/cluster/balancing/invariants/causes.hpp"
#include "algorithms/cluster/balancing/invariants/claims.hpp"
#include "algorithms/cluster/balancing/invariants/ghost.hpp"
#include "algorithms/cluster/balancing/invariants/recovery.hpp"
#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::balancing {

class BalancingJudge final : public Judge, public ServiceChecker, public BalancingCauses {
 public:
  /// REQUIRES: config is not null.
  explicit BalancingJudge(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override;
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<BalancingJudge>(*this); }
  [[nodiscard]] Service service(const WorldView& world, Duration /*now*/) const override {
    return service_of(*config_, world, ghost_->has_run_out);
  }
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return recovery_terms(*config_, delays);
  }

 private:
  template <class Evidence>
  static void check(Verdicts& verdicts, const Step& step, Claim claim, bool holds, Evidence&& evidence) {
    verdicts.check(claim, holds, step.node, std::forward<Evidence>(evidence));
  }
  static void reach(Verdicts& verdicts, Claim claim) { verdicts.reach(claim, true); }

  // claims.cpp
  void open_books(const Step& step, Books& books) const;
  void book_order(const Step& step, Books& books, Lsn lsn, const Pooled& order) const;
  void judge_balancer(const Step& step, Books& books, Verdicts& verdicts) const;
  [[nodiscard]] static NodeId awaiting(const Books& books, const Served& served, NodeId backend);
  void judge_passing(const Step& step, const Books& books, const Served& served, NodeId client,
                     Verdicts& verdicts) const;
  void check_commands(const Step& step, const Books& books, Verdicts& verdicts) const;
  void follow_message(const Step& step, Books& books, const Send& send, Verdicts& verdicts) const;
  void judge_end(const Step& step, Books& books, const Concluded& fact, Verdicts& verdicts) const;
  void judge_fact(const Step& step, Books& books, const Message& fact, Verdicts& verdicts) const;
  void check_retry(const Step& step, const Books& books, NodeId backend, Verdicts& verdicts) const;
  void judge_counts(const Step& step, const Books& books, const Dispatched& fact, Verdicts& verdicts) const;
  void judge_conclusion(const Step& step, Books& books, const Concluded& fact, Verdicts& verdicts) const;
  [[nodiscard]] bool may_skip_all(const Step& step, const Books& books) const;
  void judge_refusal(const Step& step, const Books& books, const Refused& fact, Verdicts& verdicts) const;

  // claims_picks.cpp
  void judge_dispatch(const Step& step, Books& books, const Dispatched& fact, Verdicts& verdicts) const;
  void judge_weight(const Step& step, const Books& books, const Dispatched& fact, Verdicts& verdicts) const;
  void judge_period(const Step& step, Books& books, Slot slot, Verdicts& verdicts) const;
  void book_change(const Step& step, Books& books, Slot slot, bool was_available) const;
  void weigh(Books& books, Duration now) const;

  // claims_health.cpp
  void book_check(const Step& step, Books& books, const Checked& fact, Verdicts& verdicts) const;
  void book_sweep(const Step& step, Books& books) const;
  void judge_ejection(const Step& step, Books& books, const Ejected& fact, Verdicts& verdicts) const;
  void judge_cause(const Step& step, const Books& books, const Ejected& fact, Verdicts& verdicts) const;
  void judge_readmission(const Step& step, Books& books, const Readmitted& fact, Verdicts& verdicts) const;
  void judge_overdue(const Step& step, const Books& books, Verdicts& verdicts) const;
  [[nodiscard]] Duration ejection_time(const Books& books, const SeenBackend& backend) const;

  [[nodiscard]] Slot slot_of(NodeId backend) const { return config_->slot_of[backend.value]; }
  [[nodiscard]] std::uint32_t weight_of(Slot slot) const {
    return config_->backend_options[slot].weight * whole_weight;
  }
  [[nodiscard]] bool panics_now(const Books& books) const {
    return books.available * 1'000'000'000 <
           books.pooled * static_cast<std::uint64_t>(books.options->balancer.panic.parts_per_billion);
  }
  [[nodiscard]] bool all_are_candidates(const Books& books) const {
    return panics_now(books) || books.available == books.pooled;
  }

  std::shared_ptr<const Config> config_;
  Cow<Ghost> ghost_;
};

}  // namespace orrery::balancing
