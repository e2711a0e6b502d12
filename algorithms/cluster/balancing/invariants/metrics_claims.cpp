// The claims about metrics and words, judged: busy servers are summed up from the faces that backends show, and what a
// monitor said is remembered for as long as it may count.
#include "algorithms/cluster/balancing/invariants/metrics_claims.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/protocol/backend.hpp"
#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/cluster/monitoring/invariants/ghost.hpp"
#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::balancing {

std::span<const ClaimInfo> metrics_claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("Backends report their true load", {"cluster.metrics_true",
                                                 step,
                                                 "A backend reports the fraction of its workers that were busy since "
                                                 "its last report, and the current length of its queue.",
                                                 {}}),
      titled("Balancers follow their monitors",
             {"cluster.word_heeded",
              step,
              "A balancer excludes exactly the backends that its monitor tells it to exclude, until the monitor's last "
              "message about them is too old to trust.",
              {}}),
      sometimes_claim("cluster.drained", "A balancer excludes a backend because its monitor tells it to.",
                      "a backend is overloaded, or its monitor hears nothing from it: raise the load, or use the fault "
                      "`pause` or `cut`",
                      "health.source=monitor|both"),
      sometimes_claim("cluster.word_expired", "A monitor is silent, and the last status that it sent expires.",
                      "a monitor that goes down or is partitioned from a balancer after excluding a backend",
                      "health.source=monitor|both"),
      sometimes_claim("cluster.restarted", "A backend restarts after running out of memory or on request.",
                      "a backend that runs out of memory (`memory.leak`, `memory.limit`) or is told to restart "
                      "(`monitor.recycle`)"),
  };
  static_assert(infos.size() == metrics_claim_count);
  return infos;
}

namespace {

/// A backend's work, in true time.
struct SeenWork {
  Duration began{};  ///< the interval
  Duration changed{};
  std::uint32_t busy = 0;
  Duration sum{};
};
/// A monitor's word about a backend, as it reached a balancer.
struct SeenWord {
  monitoring::SeenSequence statuses;
  Duration at{};
  bool out = false;
  bool left_out = false;  ///< by the balancer
};
struct MetricsGhost {
  std::vector<SeenWork> work;                ///< by backend
  std::vector<std::vector<SeenWord>> words;  ///< by balancer, by backend
  bool begun = false;
};

class MetricsJudge final : public Judge {
 public:
  explicit MetricsJudge(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return metrics_claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (!config_->metered || step.kind == EventKind::durable || step.kind == EventKind::fault) return false;
    return config_->slot_of[step.node.value] != Config::no_slot ||
           (config_->balancer_of[step.node.value] != Config::no_slot && config_->options_of(step.node).trust.monitor());
  }
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<MetricsJudge>(*this); }

 private:
  template <class Evidence>
  static void check(Verdicts& verdicts, const Step& step, MetricsClaim claim, bool holds, Evidence&& evidence) {
    verdicts.check(claim, holds, step.node, std::forward<Evidence>(evidence));
  }
  static void reach(Verdicts& verdicts, MetricsClaim claim) { verdicts.reach(claim, true); }

  void judge_backend(const Step& step, SeenWork& work, Verdicts& verdicts) const;
  void judge_sample(const Step& step, SeenWork& work, const monitoring::Sampled& fact, Verdicts& verdicts) const;
  void judge_balancer(const Step& step, std::vector<SeenWord>& words, Verdicts& verdicts) const;
  void book_standing(const Step& step, SeenWord& word, const monitoring::Standing& standing) const;
  void judge_word(const Step& step, const SeenWord& word, NodeId backend, Verdicts& verdicts) const;

  std::shared_ptr<const Config> config_;
  Cow<MetricsGhost> ghost_;
};

void MetricsJudge::judge(const Step& step, Verdicts& verdicts) {
  MetricsGhost& ghost = ghost_.write();
  if (!ghost.begun) {
    ghost.begun = true;
    ghost.work.resize(config_->backends.size());
    ghost.words.resize(config_->balancers.size());
    for (auto claim = static_cast<std::size_t>(MetricsClaim::drained); claim < metrics_claim_count; ++claim)
      verdicts.reach(claim, false);
  }
  const Slot slot = config_->slot_of[step.node.value];
  if (slot != Config::no_slot) return judge_backend(step, ghost.work[slot], verdicts);
  judge_balancer(step, ghost.words[config_->balancer_of[step.node.value]], verdicts);
}

void MetricsJudge::judge_backend(const Step& step, SeenWork& work, Verdicts& verdicts) const {
  if (step.kind == EventKind::start) work = {step.now, step.now, 0, {}};
  work.sum += (step.now - work.changed) * std::int64_t{work.busy};
  work.changed = step.now;
  for (const Effect& effect : step.effects) {
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    if (const auto* sampled = observe->fact.as<monitoring::Sampled>()) judge_sample(step, work, *sampled, verdicts);
    if (observe->fact.as<monitoring::Restarted>() != nullptr) reach(verdicts, MetricsClaim::restarted);
  }
  const auto* face = step.after.get<BackendFace>();
  work.busy = face == nullptr ? 0 : face->busy;
}

void MetricsJudge::judge_sample(const Step& step, SeenWork& work, const monitoring::Sampled& fact,
                                Verdicts& verdicts) const {
  const std::uint32_t servers = config_->backend_options[config_->slot_of[step.node.value]].concurrency;
  const double whole = static_cast<double>((step.now - work.began).count()) * servers;
  const double share = whole > 0 ? static_cast<double>(work.sum.count()) / whole : 0;
  const double said = static_cast<double>(fact.cpu.parts_per_billion) / 1e9;
  const auto* face = step.after.get<BackendFace>();
  const std::uint64_t waiting = face == nullptr ? 0 : face->queued;
  // Its clock gains or loses on the whole interval alike; what remains is rounding.
  const bool right = said - share < 0.005 && share - said < 0.005 && fact.queue == waiting;
  check(verdicts, step, MetricsClaim::metrics_true, right, [&] {
    return fmt::format(
        "the backend reports a CPU utilization of {:.3f} and a queue length of {}, but the true values are {:.3f} and "
        "{}",
        said, fact.queue, share, waiting);
  });
  work.began = step.now;
  work.sum = Duration(0);
}

void MetricsJudge::judge_balancer(const Step& step, std::vector<SeenWord>& words, Verdicts& verdicts) const {
  if (step.kind == EventKind::start) words.assign(config_->backends.size(), {});
  const auto* standing = step.kind == EventKind::deliver ? step.message->as<monitoring::Standing>() : nullptr;
  if (standing != nullptr) book_standing(step, words[config_->slot_of[standing->node.value]], *standing);
  for (const Effect& effect : step.effects) {
    const auto* observe = std::get_if<Observe>(&effect);
    if (observe == nullptr) continue;
    if (const auto* changed = observe->fact.as<WordChanged>()) {
      words[config_->slot_of[changed->backend.value]].left_out = changed->out;
      reach(verdicts, changed->expired ? MetricsClaim::word_expired : MetricsClaim::drained);
    } else if (const auto* dispatched = observe->fact.as<Dispatched>()) {
      judge_word(step, words[config_->slot_of[dispatched->backend.value]], dispatched->backend, verdicts);
    }
  }
  if (standing != nullptr) judge_word(step, words[config_->slot_of[standing->node.value]], standing->node, verdicts);
  for (Slot slot = 0; step.kind == EventKind::timer && slot < words.size(); ++slot)
    judge_word(step, words[slot], config_->backends[slot], verdicts);
}

void MetricsJudge::book_standing(const Step& step, SeenWord& word, const monitoring::Standing& standing) const {
  const Duration silence = config_->options_of(step.node).monitoring.monitor.longest_silence();
  if (!word.statuses.accept(standing.boot, standing.number, step.inputs.now, silence)) return;
  word.at = step.now;
  word.out = standing.out;
}

void MetricsJudge::judge_word(const Step& step, const SeenWord& word, NodeId backend, Verdicts& verdicts) const {
  const monitoring::MonitorOptions& rules = config_->options_of(step.node).monitoring.monitor;
  const Duration age = step.now - word.at;
  const Duration fresh = rules.longest_silence();
  const Duration slack = fresh / 50 + std::chrono::milliseconds(10);
  const bool counts = word.statuses.number > 0 && age <= fresh - slack;
  // It is looked at once an interval.
  const bool is_over = word.statuses.number == 0 || age > fresh + rules.interval + 2 * slack;
  if (!counts && (!is_over || step.world.timer_is_late(step.node))) return;
  check(verdicts, step, MetricsClaim::word_heeded, word.left_out == (counts && word.out), [&] {
    return cited(step.world, "the balancer {} {}, but its monitor told it {} {} ms ago",
                 word.left_out ? "excludes" : "uses", backend,
                 word.out ? "to exclude that backend" : "to use that backend", age / std::chrono::milliseconds(1));
  });
}

}  // namespace

std::unique_ptr<Judge> make_metrics_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<MetricsJudge>(std::move(config));
}

}  // namespace orrery::balancing
