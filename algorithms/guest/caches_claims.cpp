// Properties of the caches. A cache may lose a value, but a value that was overwritten must never be returned again.
#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <variant>

#include "algorithms/guest/caches.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::guest {
namespace {

enum class CacheClaim : std::uint8_t { moves_its_own, newest_or_nothing, serves };
constexpr std::array<ClaimInfo, 3> cache_infos{{
    titled(
        "Only the affected cache's keys move",
        {"memcached.moves_its_own", ClaimKind::step,
         "When a client ejects a cache or adds it back, no key moves between two other caches (Karger et al., 1997)."}),
    titled("A read returns the latest value or a miss",
           {"memcached.newest_or_nothing", ClaimKind::step,
            "A read never returns a value that was overwritten before the read began."}),
    sometimes_claim("memcached.serves", "A read finds a value.", "clients that write and read the same keys"),
}};

class CacheJudge final : public Judge {
 public:
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return cache_infos; }
  [[nodiscard]] bool concerns(const Step& step) const override { return step.process.as<CacheClient>() != nullptr; }
  void judge(const Step& step, Verdicts& verdicts) override {
    for (const Effect& effect : step.effects) {
      if (const auto* observe = std::get_if<Observe>(&effect)) {
        if (const auto* changed = observe->fact.as<HomesChanged>()) judge_change(step, *changed, verdicts);
      } else if (const auto* finish = std::get_if<Finish>(&effect);
                 finish != nullptr && finish->outcome == Outcome::ok) {
        judge_answer(step, *finish, verdicts);
      }
    }
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<CacheJudge>(*this); }

 private:
  /// A write that was acknowledged.
  struct Written {
    std::string value;
    Duration asked{};
    Duration answered{};
  };

  static void judge_change(const Step& step, const HomesChanged& changed, Verdicts& verdicts) {
    verdicts.check(CacheClaim::moves_its_own, changed.elsewhere == 0, step.node, [&] {
      return cited(step.world, "{} of 1,000 keys moved because of {}, {} of them between other caches", changed.moved,
                   changed.cache, changed.elsewhere);
    });
  }

  void judge_answer(const Step& step, const Finish& finish, Verdicts& verdicts) {
    const CacheClient::State& client = step.process.as<CacheClient>()->state;
    const Duration asked = step.now - client.took;
    if (const auto* put = client.command.as<kv::Put>()) {
      written_[put->key].push_back({put->value, asked, step.now});
      return;
    }
    const auto* found = finish.result.as<kv::Value>();
    const auto* get = client.command.as<kv::Get>();
    if (found == nullptr || get == nullptr) return;
    verdicts.reach(CacheClaim::serves, found->found);
    if (!found->found) return;
    const std::vector<Written>& writes = written_[get->key];
    const auto read =
        std::find_if(writes.begin(), writes.end(), [&](const Written& each) { return each.value == found->value; });
    const auto newer = std::find_if(writes.begin(), writes.end(), [&](const Written& each) {
      return read != writes.end() && each.asked > read->answered && each.answered < asked;
    });
    verdicts.check(CacheClaim::newest_or_nothing, newer == writes.end(), step.node, [&] {
      return cited(step.world, "a read of {} returned {}, which {} had overwritten {} ms earlier", CitedKey{get->key},
                   found->value, newer->value, (asked - newer->answered) / std::chrono::milliseconds(1));
    });
  }

  std::map<std::string, std::vector<Written>, std::less<>> written_;  // by key, in order of acknowledgment
};

}  // namespace

std::span<const ClaimInfo> cache_claim_infos() { return cache_infos; }
std::unique_ptr<Judge> make_cache_judge() { return std::make_unique<CacheJudge>(); }

}  // namespace orrery::guest
