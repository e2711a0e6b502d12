// Echo's claim: the ghost state is the highest count that each server has promised to anybody.
#include "algorithms/echo/claims.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "algorithms/echo/echo.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::echo {
namespace {

enum : std::size_t { remembers, hears_somebody };
constexpr std::array<ClaimInfo, 2> infos{{
    titled("Acknowledged records survive every restart",
           ClaimInfo{"echo.remembers",
                     ClaimKind::always,
                     "after every restart, a server still has everything that it acknowledged",
                     {}}),
    sometimes_claim("echo.hears_somebody", "a server acknowledges at least one request",
                    "clients that send any request"),
}};

class EchoJudge final : public Judge {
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
        return std::string(step.world.name(step.node)) + " acknowledged " + std::to_string(promised) + " but has " +
               std::to_string(known) + " after its restart";
      });
    }
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<EchoJudge>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_values("promised", promised_);
    return true;
  }

 private:
  std::map<NodeId, std::uint64_t> promised_;  // by server
};

}  // namespace

std::unique_ptr<Judge> make_judge() { return std::make_unique<EchoJudge>(); }

}  // namespace orrery::echo
