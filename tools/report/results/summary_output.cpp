// Each line is one message: its time in nanoseconds, a plus sign if it is a leading line or else a space, and its text.
#include "tools/report/results/summary_output.hpp"

#include <string>

#include <fmt/format.h>

namespace orrery::tools {

sim::Observer& SummaryOutput::start(const sim::Plan& plan, Sender sender) {
  sender_ = sender;
  return summary_.emplace(plan, show_);
}

void SummaryOutput::finish(const sim::RunResult& result) {
  summary_->finish(result);
  for (const RunSummary::Line& line : summary_->lines())
    sender_->send(fmt::format("{}{}{}", line.at.count(), line.is_leading ? '+' : ' ', line.text));
}

void SummaryOutput::receive(std::string_view bytes) {
  const std::size_t mark = bytes.find_first_of("+ ");
  lines_.push_back({Duration(std::stoll(std::string(bytes.substr(0, mark)))), std::string(bytes.substr(mark + 1)),
                    bytes[mark] == '+'});
}

}  // namespace orrery::tools
