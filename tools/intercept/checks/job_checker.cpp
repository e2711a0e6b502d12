// The signature of a failed job is its last message, so two checks in one script are two failures.
#include "tools/intercept/checks/job_checker.hpp"

#include <array>
#include <string>
#include <variant>

#include <fmt/format.h>

#include "tools/intercept/jobs/coordinator.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {
namespace {

enum class JobProperty : std::uint8_t { pass, finish, recovers };
constexpr std::array<ClaimInfo, 3> job_infos{{
    {"programs.jobs_pass", ClaimKind::always, "every job and test command that ends has status 0"},
    {jobs_finish_property, ClaimKind::always,
     "the setup, the final checks and the drivers that must end finish in time"},
    {recovers_property, ClaimKind::always,
     "every probe and suite succeeds repeatedly after the faults, beginning within `recovery_timeout`"},
}};

class JobChecker final : public Judge {
 public:
  JobChecker(RunNotes& notes, LoadCounter& load) : notes_(&notes), load_(&load) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return job_infos; }
  [[nodiscard]] bool concerns(const Step& step) const override { return step.after.get<Face>() != nullptr; }
  void judge(const Step& step, Verdicts& verdicts) override {
    load_->follow(step);
    for (const Effect& effect : step.effects)
      if (const auto* const observed = std::get_if<Observe>(&effect)) {
        if (const auto* const ended = observed->fact.as<JobEnded>()) check(step, *ended, verdicts);
        if (const auto* const probed = observed->fact.as<Probed>()) check(step, *probed, verdicts);
      }
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<JobChecker>(*this); }

 private:
  void check(const Step& step, const JobEnded& ended, Verdicts& verdicts) {
    verdicts.check(JobProperty::finish, true, step.node, [] { return std::string(); });
    verdicts.check(JobProperty::pass, ended.status == 0, step.node, [&] {
      notes_->blame(step.node, signature_of_line(ended.reason.empty() ? ended.job : ended.reason));
      return fmt::format("{} exited with status {}{}", ended.job, ended.status,
                         ended.last.empty() ? "" : ". Last output: " + ended.last);
    });
  }

  void check(const Step& step, const Probed& probed, Verdicts& verdicts) {
    for (std::uint32_t i = 0; i < probed.checks && probed.stage == Probed::Stage::after; ++i)
      verdicts.check(JobProperty::recovers, true, step.node, [] { return std::string(); });
    verdicts.check(JobProperty::pass, probed.intolerable.empty(), step.node, [&] {
      notes_->blame(step.node, signature_of_line(probed.reason));
      return fmt::format("{} had a failure that faults do not excuse: {}", probed.job, probed.intolerable);
    });
  }

  RunNotes* notes_;
  LoadCounter* load_;
};

}  // namespace

std::unique_ptr<Judge> make_job_checker(RunNotes& notes, LoadCounter& load) {
  return std::make_unique<JobChecker>(notes, load);
}

}  // namespace orrery::programs
