// Properties must not trust the service that they check. Here the lock table has a bug but reports a healthy state. The
// clients' requests and replies still reveal the bug.
#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "tests/algorithms/locking/stories.hpp"

namespace locking_deceived_test {

using namespace orrery;
using namespace orrery::locking;
using namespace orrery::locking::test;

namespace {

/// What the service reports instead of a fact.
using Account = std::function<void(std::vector<Effect>& effects)>;

/// Receives the falsified facts, and everything else unchanged.
class Deceived final : public Judge {
 public:
  Deceived(std::unique_ptr<Judge> judge, const Account& account) : judge_(std::move(judge)), account_(account) {}
  Deceived(const Deceived& other) : judge_(other.judge_->clone()), account_(other.account_) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return judge_->claims(); }
  [[nodiscard]] bool concerns(const Step& step) const override { return judge_->concerns(step); }
  void judge(const Step& step, Verdicts& verdicts) override {
    std::vector<Effect> effects(step.effects.begin(), step.effects.end());
    account_(effects);
    const Step told{step.kind,   step.node,  step.event,        step.now, step.from,  step.message, step.process,
                    step.before, step.after, step.face_changed, effects,  step.world, step.inputs};
    if (judge_->concerns(told)) judge_->judge(told, verdicts);
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<Deceived>(*this); }

 private:
  std::unique_ptr<Judge> judge_;
  Account account_;
};

/// The violated property, or `pass`, when a system with this mutant reports these falsified facts.
std::string end_under(const std::string& kind, const std::string& mutant, const Account& account,
                      const std::string& more, const std::string& system = "") {
  const auto all = catalog();
  const System& right = **std::find_if(all.begin(), all.end(), [&](const System* each) { return each->name == kind; });
  System lying = right;
  lying.bind = [&right, account](const SystemSetup& setup) {
    Parts parts = right.bind(setup);
    parts.judges = [judges = parts.judges, account] {
      auto deceived = judges();
      for (auto& judge : deceived) judge = std::make_unique<Deceived>(std::move(judge), account);
      return deceived;
    };
    return parts;
  };
  const std::vector<const System*> systems{&lying};
  const std::string text = R"({"name": "story", "luck": "quiet", "duration": "30s", "network": {"latency": "1ms"},
      "system": {"kind": ")" +
                           kind + "\"" + (system.empty() ? "" : ", " + system) +
                           R"(}, "check": ["!defaults", "lock", "!reference"], )" +
                           (mutant.empty() ? "" : R"("mutants": [")" + mutant + "\"], ") + more + "}";
  return end_of(scenario::load("story.json", text, systems).front());
}

/// Changes each fact of this type.
template <class Fact>
Account telling(void (*change)(Fact& fact)) {
  return [change](std::vector<Effect>& effects) {
    for (Effect& effect : effects)
      if (auto* observe = std::get_if<Observe>(&effect))
        if (const auto* fact = observe->fact.as<Fact>()) {
          Fact told = *fact;
          change(told);
          observe->fact = Message::of(std::move(told));
        }
  };
}
/// Suppresses all facts of this type.
template <class Fact>
Account silent_on() {
  return [](std::vector<Effect>& effects) {
    std::erase_if(effects, [](const Effect& effect) {
      const auto* observe = std::get_if<Observe>(&effect);
      return observe != nullptr && observe->fact.as<Fact>() != nullptr;
    });
  };
}

void check_found(const std::string& kind, const std::string& claim, const std::string& mutant, const Account& account,
                 const std::string& more, const std::string& system = "") {
  CAPTURE(claim);
  CHECK(end_under(kind, "", account, more, system) == "pass");
  CHECK(end_under(kind, mutant, account, more, system) == claim);
}

std::string clients(const std::vector<std::string>& each) {
  std::string list;
  for (std::size_t i = 0; i < each.size(); ++i)
    list += (i == 0 ? "" : ", ") + ops("c" + std::to_string(i + 1), each[i]);
  return R"("workload": [)" + list + "]";
}

const std::string holds = R"({"at": "1s", "op": "acquire L"}, {"op": "hold L 2s"}, {"op": "release L"})";

}  // namespace

TEST_CASE("a service that wakes every waiter but reports waking one") {
  const std::string two_wait = clients({holds, R"({"at": "1500ms", "op": "acquire L"}, {"op": "release L"})",
                                        R"({"at": "1600ms", "op": "acquire L"}, {"op": "release L"})"});
  const Account one = telling<LockFreed>([](LockFreed& freed) { freed.woken = 1; });
  check_found("raft-lock", "lock.no_herd", "lock.herd", one, two_wait);
  check_found("session-lock", "lock.no_herd", "lock.watches_first", one, two_wait);
}

TEST_CASE("a service that lets readers jump the queue but reports no waiters") {
  const std::string reader_comes =
      clients({R"({"at": "1s", "op": "share L"}, {"op": "hold L 2s"}, {"op": "release L"})",
               R"({"at": "1500ms", "op": "acquire L"}, {"op": "release L"})",
               R"({"at": "1600ms", "op": "share L"}, {"op": "release L"})"});
  check_found("raft-lock", "lock.fifo", "lock.readers_overtake", silent_on<LockQueued>(), reader_comes);
}

TEST_CASE("a semaphore that grants one permit too many but reports having more") {
  const std::string three = R"({"at": "1s", "op": "permit S 2"}, {"op": "hold S 2s"}, {"op": "release S"})";
  const Account many = [](std::vector<Effect>& effects) {
    telling<LockGranted>([](LockGranted& granted) { granted.permits = 9; })(effects);
    silent_on<LockQueued>()(effects);
  };
  check_found("raft-lock", "lock.permits", "lock.one_permit_too_many", many, clients({three, three, three}));
}

TEST_CASE("a service that releases a lock too early but reports that it was acquired once") {
  const std::string twice = clients({R"({"at": "1s", "op": "acquire L"}, {"op": "acquire L"}, {"op": "release L"},
                                        {"op": "hold L 2s"}, {"op": "release L"})"});
  check_found("raft-lock", "lock.reentrancy", "lock.drops_all_at_once",
              telling<LockGranted>([](LockGranted& granted) { granted.count = 1; }), twice, R"("reentrant": true)");
}

TEST_CASE("a server that extends an expired lease without reporting the expiry") {
  const std::string late = R"("workload": [)" + ops("c1", R"({"at": "1s", "op": "acquire L"}, {"op": "hold L 5s"})") +
                           R"(], "faults": [{"at": "1100ms", "delay": "Extend", "by": "3s", "for": "2s"}])";
  const std::string short_leases = R"("lease": "1s", "renew": "300ms")";
  for (const std::string kind : {"lease-lock", "redlock"}) {
    CAPTURE(kind);
    const std::string mutant = kind == "redlock" ? "lock.redlock_extends_what_is_over" : "lock.extends_what_is_over";
    check_found(kind, "lock.never_resurrected", mutant, silent_on<Expired>(), late, short_leases);
  }
}

}  // namespace locking_deceived_test
