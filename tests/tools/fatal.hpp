// Fatal is a test system whose mutants each kill the process in a different way, at the third tick of its only server
// (30 ms). It prints what it does to stderr.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>
#include <variant>

#include "algorithms/process/process.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::fatal {

/// `kind: "fatal"` of a scenario.
[[nodiscard]] const System& system();

enum class Mutant : std::uint8_t {
  segfault,
  abort,
  division,
  recursion,
  terminate,
  leave,
  loop,
  memory,
  claim,
  ensure
};
inline constexpr std::array<std::string_view, 10> mutant_names{
    "segfault", "abort", "division", "recursion", "terminate", "leave", "loop", "memory", "claim", "ensure"};

/// Nobody sends it.
struct Word {
  ORRERY_DESCRIBE(Word);
};

struct ServerFace {
  std::uint64_t ticks = 0;
  ORRERY_DESCRIBE_AS("FatalFace", ServerFace, ticks);
};

class Server final : public ProcessOf<Server, std::variant<Word>> {
 public:
  struct State {
    std::uint64_t ticks = 0;
    ORRERY_DESCRIBE_AS("FatalState", State, ticks);
  };

  explicit Server(Mutants<Mutant> mutants) : mutants_(mutants) {}
  void on_start(Context& context, const Durable& durable) override;
  void on(Context&, NodeId, const Word&) {}
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  [[nodiscard]] ServerFace face() const { return {state.ticks}; }

  State state;

 private:
  Mutants<Mutant> mutants_;
};

}  // namespace orrery::fatal
