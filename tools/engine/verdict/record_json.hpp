// The parts of a run's record that journals and reports store as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <vector>

#include "algorithms/process/enum_names.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/engine/verdict/record.hpp"

namespace orrery::campaign {

/// Throws std::out_of_range: no value has this number.
template <NamedEnum E>
[[nodiscard]] E enum_numbered(std::uint64_t number) {
  if (const std::optional<E> value = value_numbered<E>(number)) return *value;
  throw std::out_of_range("a seed's record in the campaign journal contains an unknown enum value");
}

/// What the JSON library says, without the number that it gives its own errors.
[[nodiscard]] std::string_view json_reason(const Json::exception& error);

[[nodiscard]] Json json_of(const std::vector<sim::Mutation>& mutations);
[[nodiscard]] std::vector<sim::Mutation> read_mutations(const Json& json);

/// An obligation without its count, and back.
[[nodiscard]] Json json_of(const Obligation& obligation);
[[nodiscard]] Obligation read_obligation(const Json& json, std::uint64_t met);

/// An object that maps each node to its lines.
[[nodiscard]] Json json_of(const std::vector<Remarks::Output>& outputs);
[[nodiscard]] Json json_of(const Failure& failure);
[[nodiscard]] Failure read_failure(const Json& json);

/// Adds what only some records have, each under its own name: a failure, what a strategy notes. And back.
void add_rare(const SeedRecord& record, Json& json);
void read_rare(const Json& json, SeedRecord& record);

}  // namespace orrery::campaign
