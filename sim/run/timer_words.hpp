// How the step `fire` names a timer: by the first word of its name, or by its number.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/language/words.hpp"
#include "sim/plan/step.hpp"

namespace orrery::sim {

/// `names` are those of the node's timers. Of several that begin with `word`, it means the first.
[[nodiscard]] inline std::optional<TimerId> timer_called(std::span<const std::string> names, std::string_view word) {
  for (std::uint32_t i = 0; i < names.size(); ++i)
    if (first_word(names[i]) == word) return TimerId{i};
  const std::optional<std::uint32_t> number = number_in<std::uint32_t>(word);
  return number ? std::optional(TimerId{*number}) : std::nullopt;
}

/// The inverse of timer_called().
[[nodiscard]] inline std::string word_for_timer(std::span<const std::string> names, TimerId timer) {
  const std::string_view word = timer.value < names.size() ? first_word(names[timer.value]) : "";
  return !word.empty() && timer_called(names, word) == timer ? std::string(word) : std::to_string(timer.value);
}

}  // namespace orrery::sim
