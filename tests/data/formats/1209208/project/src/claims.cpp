// MyLock's claim: the ghost state is the highest count that each server has promised to anybody.
#include "claims.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "my_lock.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace my_lock {
namespace {

enum : std::size_t { remembers, hears_somebody };
constexpr std::array<ClaimInfo, 2> infos{{
    {"my_lock.remembers", ClaimKind::always, "what a server has promised it knows after every restart", {}},
    sometimes_claim("my_lock.hears_somebody", "some promise is made at all", "clients that ask for anything"),
}};

class MyLockJudge final : public Judge {
 public:
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos; }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind == EventKind::start || delivered<Heard>(step) != nullptr;
  }
  void judge(const Step& step, Verdicts& verdicts) override {
    if (const Heard* heard = delivered<Heard>(step)) {
      std::uint64_t& promised = promised_[step.from];
      promised = std::max(promised, heard->count);
      verdicts.reach(hears_somebody, true);
    } else if (touched<Server>(step)) {
      const std::uint64_t promised = promised_[step.node];
      const std::uint64_t known = process_of<Server>(step).state.heard;
      verdicts.check(remembers, known >= promised, step.node, [&] {
        return std::string(step.world.name(step.node)) + " has promised " + std::to_string(promised) + " and knows " +
               std::to_string(known) + " after its restart";
      });
    }
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<MyLockJudge>(*this); }

 private:
  std::map<NodeId, std::uint64_t> promised_;  // by server
};

}  // namespace

std::unique_ptr<Judge> make_judge() { return std::make_unique<MyLockJudge>(); }

}  // namespace my_lock
