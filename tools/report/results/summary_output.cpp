// Each line is one message: its time in nanoseconds, a plus sign if it is a leading line or else a space, and its text.
#include "tools/report/results/summary_output.hpp"

#include <string>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"

namespace orrery::tools {

bool is_short(const sim::RunResult& result) {
  constexpr std::uint64_t events_max = 5'000'000;
  return result.events <= events_max && result.outcome != sim::RunOutcome::hang;
}

sim::Observer& SummaryOutput::start(const sim::Plan& plan, Sender sender) {
  runs_binaries_ = sim::backend_of(*plan.system).runs_binaries;
  sender_ = sender;
  return summary_.emplace(plan, show_);
}

void SummaryOutput::finish(const sim::RunResult& result) {
  summary_->finish(result);
  if (runs_binaries_ || is_short(result))
    for (const RunSummary::Line& line : summary_->lines())
      sender_->send(fmt::format("{}{}{}", line.at.count(), line.is_leading ? '+' : ' ', line.text));
  summary_.reset();  // this process may go on to other scenarios
}

void SummaryOutput::receive(std::string_view bytes) {
  const std::size_t mark = bytes.find_first_of("+ ");
  lines_.push_back({Duration(std::stoll(std::string(bytes.substr(0, mark)))), std::string(bytes.substr(mark + 1)),
                    bytes[mark] == '+'});
}

}  // namespace orrery::tools
