// A tally as JSON, and back. Every report has these keys, and shards are merged from them. The manual's verdicts.md
// describes them.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/trace/json_value.hpp"
#include "tools/engine/verdict/tally.hpp"

namespace orrery::tools {

/// Adds the keys `verdict`, `strict`, `evidence`, `doubts` and `obligations`.
void add_tally_json(const Tally& tally, trace::Json& object);
/// Reads those keys, and `warnings`. Throws std::out_of_range and nlohmann::json::exception.
void read_tally_json(const trace::Json& object, Tally& tally);

/// An entry of `doubts`.
[[nodiscard]] trace::Json doubt_json(const ListedObligation& obligation);

/// The value of `warnings`. Scripts that were written before there were verdicts look for doubts there too.
[[nodiscard]] std::map<std::string, std::uint64_t> warnings_and_doubts(const Tally& tally);

}  // namespace orrery::tools
