// A line of names is {"claims": [[NAME, KIND], ...]}, {"faults": [[ID, OWED], ...]} or {"obligation": ...}.
// A record's line is [SEED, NUMBERS, {further fields}].
// NUMBERS are those of packed_numbers.hpp.
#include "tools/engine/fuzz/journal/packed_record.hpp"

#include <algorithm>
#include <stdexcept>

#include "tools/engine/verdict/packed_numbers.hpp"
#include "tools/engine/verdict/record_json.hpp"

namespace orrery::campaign {
namespace {

/// The index by which records refer to this list of names. A new list is added to `known` and written to `lines`.
template <class Names>
std::uint64_t number_of_names(std::vector<Names>& known, Names names, const char* what, std::string& lines) {
  const auto found = std::ranges::find(known, names);
  const auto number = static_cast<std::uint64_t>(found - known.begin());
  if (found != known.end()) return number;
  lines += trace::line_of(Json{{what, names}}) + '\n';
  known.push_back(std::move(names));
  return number;
}

/// The two flags that are packed with a property's check count.
constexpr std::uint64_t reached_bit = 1;
constexpr std::uint64_t ignored_bit = 2;

}  // namespace

std::string RecordPacker::lines_of(const SeedRecord& record) {
  std::string lines;
  ClaimNames claims;
  for (const SeedRecord::Claim& each : record.claims) claims.emplace_back(each.name, each.kind);
  FaultNames faults;
  for (const SeedRecord::Fault& each : record.faults) faults.emplace_back(each.id, each.owed);
  std::string numbers;
  pack(numbers, record.scenario);
  pack(numbers, static_cast<std::uint64_t>(record.outcome));
  pack(numbers, record.events);
  pack(numbers, static_cast<std::uint64_t>(record.simulated_ns));
  pack(numbers, record.digest.low);
  pack(numbers, record.digest.high);
  pack(numbers, number_of_names(claims_, std::move(claims), "claims", lines));
  pack(numbers, number_of_names(faults_, std::move(faults), "faults", lines));
  for (const SeedRecord::Claim& each : record.claims)
    pack(numbers, each.checks << 2U | (each.ignored ? ignored_bit : 0U) | (each.reached ? reached_bit : 0U));
  for (const SeedRecord::Fault& each : record.faults) {
    pack(numbers, each.fired);
    pack(numbers, each.skipped);
  }
  Json line = Json::array({record.seed, std::move(numbers)});
  std::string obligations;
  for (const Obligation& each : record.obligations) {
    const auto [known, is_new] = obligation_numbers_.try_emplace(json_of(each), obligations_.size());
    if (is_new) {
      obligations_.push_back(known->first);
      lines += trace::line_of(Json{{"obligation", known->first}}) + '\n';
    }
    pack(obligations, known->second);
    pack(obligations, each.met);
  }
  Json rare{{"obligations", std::move(obligations)}};
  add_rare(record, rare);
  line.push_back(std::move(rare));
  return lines + trace::line_of(line);
}

bool RecordPacker::learn(const Json& line) {
  if (!line.is_object()) return false;
  if (const auto claims = line.find("claims"); claims != line.end()) {
    ClaimNames names;
    for (const Json& each : *claims)
      names.emplace_back(each.at(0).get<std::string>(), enum_numbered<ClaimKind>(each.at(1).get<std::uint64_t>()));
    claims_.push_back(std::move(names));
    return true;
  }
  if (const auto obligation = line.find("obligation"); obligation != line.end()) {
    obligation_numbers_.try_emplace(*obligation, obligations_.size());
    obligations_.push_back(*obligation);
    return true;
  }
  const auto faults = line.find("faults");
  if (faults == line.end()) return false;
  faults_.push_back(faults->get<FaultNames>());
  return true;
}

SeedRecord RecordPacker::read(const Json& line) const {
  SeedRecord record;
  record.seed = line.at(0).get<std::uint64_t>();
  const auto text = line.at(1).get<std::string>();
  Unpacker numbers(text);
  record.scenario = numbers.next();
  record.outcome = enum_numbered<sim::RunOutcome>(numbers.next());
  record.events = numbers.next();
  record.simulated_ns = static_cast<std::int64_t>(numbers.next());
  record.digest.low = numbers.next();
  record.digest.high = numbers.next();
  const ClaimNames& claims = claims_.at(numbers.next());
  const FaultNames& faults = faults_.at(numbers.next());
  for (const auto& [name, kind] : claims) {
    const std::uint64_t number = numbers.next();
    record.claims.push_back({name, kind, number >> 2U, (number & reached_bit) != 0, (number & ignored_bit) != 0});
  }
  for (const auto& [id, owed] : faults) {
    const std::uint64_t fired = numbers.next();
    record.faults.push_back({id, fired, numbers.next(), owed});
  }
  if (!numbers.at_end())
    throw std::out_of_range(
        "a seed's record in the campaign journal has more counters than there are properties and faults");
  const Json& rare = line.at(2);
  const std::string obligations = rare.value("obligations", "");
  for (Unpacker counts(obligations); !counts.at_end();) {
    const Json& definition = obligations_.at(counts.next());
    record.obligations.push_back(read_obligation(definition, counts.next()));
  }
  read_rare(rare, record);
  return record;
}

}  // namespace orrery::campaign
