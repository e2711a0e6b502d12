// One random choice decides a whole period, so a search that changes it changes no order before that period.
#include "tools/intercept/linux/scheduler/thread_order.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>

#include "tools/intercept/linux/scheduler/random_draws.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {
namespace {

constexpr Site order_site{"order.threads"};
constexpr Duration order_period = std::chrono::milliseconds(250);
constexpr std::uint64_t delayed_among = 24;

}  // namespace

void ThreadOrder::begin_turn(Duration clock, Picker& random) {
  if (strategy_ == ThreadStrategy::in_turn || clock < period_end_) return;
  period_end_ = clock + order_period;
  period_seed_ = random.pick(order_site, 0xffff'ffffU);
  choices_ = 0;
}

Thread& ThreadOrder::choose(std::span<Thread* const> runnable) {
  if (period_seed_ != 0 && strategy_ == ThreadStrategy::random)
    return *runnable[random_draw(period_seed_, ++choices_) % runnable.size()];
  // A thread that has yielded is waiting for another, so its priority must not starve that one.
  const auto key = [&](const Thread* thread) {
    const bool by_priority = period_seed_ != 0 && !thread->has_yielded;
    return std::tuple(!by_priority, by_priority ? random_draw(period_seed_, static_cast<std::uint64_t>(thread->own_id))
                                                : thread->order);
  };
  return **std::ranges::min_element(runnable, {}, key);
}

Duration ThreadOrder::not_before(const Thread& thread) const {
  if (period_seed_ == 0 || strategy_ != ThreadStrategy::pct) return Duration::min();
  const std::uint64_t draw = random_draw(~period_seed_, static_cast<std::uint64_t>(thread.own_id));
  return draw % delayed_among + 1 < depth_ ? period_end_ : Duration::min();
}

}  // namespace orrery::programs
