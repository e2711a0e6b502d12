// Each event is observed only the first time that it runs. Snapshots are kept at regular intervals, and replays start
// from them without observers.
#include "tools/teach/web/core/timeline.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "algorithms/process/ensure.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/trace/run_header.hpp"

namespace orrery::web {
namespace {

/// Events between two snapshots. Replaying this many takes less than one display frame.
constexpr std::uint32_t first_distance = 512;
/// A snapshot with long queues takes megabytes. Above this count, every other snapshot is dropped.
constexpr std::size_t most_kept = 256;

}  // namespace

Timeline::Timeline(std::shared_ptr<const sim::Plan> plan, std::uint64_t seed, const Showing& showing)
    : plan_(std::move(plan)),
      seed_(seed),
      outline_(trace::header_of(*plan_, {{}, seed, {}, showing})),
      account_(outline_.trace().header),
      recorder_(*plan_, {}, [this](const auto& record) { take(record); }, {.detail = trace::Detail::causes}),
      distance_(first_distance),
      question_stops_(plan_->questions.size()) {
  front_.emplace(Frame{sim::make_world(*plan_, seed, nullptr, &recorder_), sim::RunDriver(plan_)});
  front_->world.watch(&recorder_);
  stops_.push_back({front_->world.events(), front_->world.now()});
  kept_.push_back(*front_);
  watch_questions();
}

void Timeline::take(const trace::TraceRecord& record) {
  outline_.add(record);
  account_.add(record);
}

bool Timeline::go_on(std::uint32_t events) {
  for (; events > 0 && !ending_; --events) {
    try {
      if (!front_->driver.advance(front_->world, plan_->duration))
        ending_ = sim::finish_run(*plan_, seed_, &front_->world, front_->driver.ending(front_->world));
      add_stop();
    } catch (const EnsureFailure& failure) {  // in the middle of an event, so the run ends just before that
      (void)at(static_cast<std::uint32_t>(stops_.size()) - 1);
      front_ = *cursor_;
      ending_ = sim::finish_run(*plan_, seed_, &front_->world, {.crash = failure.what()});
    }
  }
  return !ending_;
}

void Timeline::add_stop() {
  account_.pass_to(front_->world.events(), front_->world.now());
  stops_.push_back(
      {front_->world.events(), front_->world.now(), static_cast<std::uint32_t>(front_->driver.steps_done())});
  ++front_->stop;
  if (front_->stop % distance_ == 0) kept_.push_back(*front_);
  if (kept_.size() > most_kept) {
    distance_ *= 2;
    std::vector<Frame> fewer;
    for (Frame& frame : kept_)
      if (frame.stop % distance_ == 0) fewer.push_back(std::move(frame));
    kept_ = std::move(fewer);
  }
  watch_questions();
}

void Timeline::watch_questions() {
  const std::vector<sim::QuestionState>& states = sim::driver_of(front_->world).questions();
  for (std::size_t i = 0; i < question_stops_.size(); ++i) {
    QuestionStops& stops = question_stops_[i];
    if (states[i].came_true && !stops.came_true) stops.came_true = front_->stop;
    if (states[i].judged && !stops.judged) stops.judged = front_->stop;
  }
}

std::uint32_t Timeline::stop_at_event(std::uint64_t event) const {
  const auto after = std::upper_bound(stops_.begin(), stops_.end(), event,
                                      [](std::uint64_t number, const Stop& stop) { return number < stop.event; });
  return after == stops_.begin() ? 0 : static_cast<std::uint32_t>(after - stops_.begin()) - 1;
}

std::uint32_t Timeline::stop_at_time(Duration time) const {
  const auto after = std::upper_bound(stops_.begin(), stops_.end(), time,
                                      [](Duration moment, const Stop& stop) { return moment < stop.at; });
  return after == stops_.begin() ? 0 : static_cast<std::uint32_t>(after - stops_.begin()) - 1;
}

const sim::World& Timeline::at(std::uint32_t stop) {
  if (front_->stop == stop && ending_) return front_->world;
  if (!cursor_ || cursor_->stop > stop || stop - cursor_->stop > distance_) {
    const auto after = std::upper_bound(kept_.begin(), kept_.end(), stop,
                                        [](std::uint32_t wanted, const Frame& frame) { return wanted < frame.stop; });
    cursor_.emplace(*std::prev(after));
  }
  while (cursor_->stop < stop) {
    (void)cursor_->driver.advance(cursor_->world, plan_->duration);
    ++cursor_->stop;
  }
  return cursor_->world;
}

}  // namespace orrery::web
