// Up to 6dbf2c02 there were five levels of obligation, and journals stored their numbers.
#pragma once

#include <array>
#include <cstddef>
#include <stdexcept>
#include <string>
#include <string_view>

#include "algorithms/process/enum_names.hpp"
#include "algorithms/process/remarks.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery {

/// The level that a report or a journal of any version has stored. Throws std::out_of_range if it is none.
[[nodiscard]] inline ObligationLevel stored_level(const trace::Json& json) {
  constexpr std::array<std::string_view, 5> numbered{"waived", "wanted", "blocking", "required", "expected"};
  const std::string word =
      json.is_number() ? std::string(numbered.at(json.get<std::size_t>())) : json.get<std::string>();
  if (word == "blocking" || word == "required") return ObligationLevel::wanted;
  if (const auto level = value_named<ObligationLevel>(word)) return *level;
  throw std::out_of_range('"' + word + R"(" is no valid value of "level")");
}

}  // namespace orrery
