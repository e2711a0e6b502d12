// The time left is what is left to do at the pace so far.
#include "tools/report/fuzz/fuzz_progress.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

using std::chrono::milliseconds;

std::string time_text(double seconds) {
  const auto whole = static_cast<std::uint64_t>(std::llround(seconds));
  if (whole < 60) return fmt::format("{}s", whole);
  if (whole < 3'600) return fmt::format("{}m {:02}s", whole / 60, whole % 60);
  return fmt::format("{}h {:02}m", whole / 3'600, whole / 60 % 60);
}

}  // namespace

std::string progress_text(const campaign::CampaignProgress& progress, std::uint64_t done, milliseconds elapsed,
                          std::optional<milliseconds> time) {
  const double seconds = std::max(0.001, static_cast<double>(elapsed.count()) / 1000);
  const double rate = static_cast<double>(done) / seconds;
  std::string text = progress.of ? fmt::format("{} of {}", grouped(progress.done), counted(*progress.of, "seed"))
                                 : counted(progress.done, "seed");
  text += fmt::format(", {:.3g} seeds/s, {}", rate, counted(progress.failures, "failure"));
  std::optional<double> left;
  if (progress.of && rate > 0) left = static_cast<double>(*progress.of - progress.done) / rate;
  if (time) {
    const double by_clock = std::max(0.0, static_cast<double>(time->count()) / 1000 - seconds);
    left = std::min(left.value_or(by_clock), by_clock);
  }
  if (left) text += fmt::format(", {} left", time_text(*left));
  return text;
}

FuzzProgress::FuzzProgress(Console& console, std::optional<milliseconds> time)
    : line_(console, {.first_on_terminal = milliseconds(500),
                      .on_terminal = milliseconds(200),
                      .in_log = std::chrono::seconds(30)}),
      time_(time) {}

void FuzzProgress::show(const campaign::CampaignProgress& progress) {
  if (!done_at_begin_) done_at_begin_ = progress.done;
  if (!line_.is_due()) return;
  const auto elapsed = std::chrono::duration_cast<milliseconds>(Clock::now() - begin_);
  line_.show(progress_text(progress, progress.done - *done_at_begin_, elapsed, time_));
}

}  // namespace orrery::tools
