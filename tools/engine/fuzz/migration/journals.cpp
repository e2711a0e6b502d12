// The key "old" marks converted records in a journal that was rewritten: in each of them, or on a line of its own.
#include "tools/engine/fuzz/migration/journals.hpp"

#include <utility>

#include "tools/engine/fuzz/migration/reports.hpp"
#include "tools/engine/verdict/record_json.hpp"

namespace orrery::campaign {
namespace {

void migrate_head(Json& head, JournalContent& content) {
  if (head.at("schema") == "orrery.journal/1") {
    head["schema"] = "orrery.journal/2";
    content.is_own_text = false;
  }
  if (!head.contains("program")) head["program"] = "";
  if (!head.contains("settings")) head["settings"] = Json::array();
}

/// The first journals have each record as one JSON object.
SeedRecord read_old_record(const Json& json) {
  SeedRecord record;
  record.scenario = json.at("scenario").get<std::uint64_t>();
  record.seed = json.at("seed").get<std::uint64_t>();
  record.outcome = enum_numbered<sim::RunOutcome>(json.at("outcome").get<std::uint64_t>());
  record.events = json.at("events").get<std::uint64_t>();
  record.simulated_ns = json.at("simulated_ns").get<std::int64_t>();
  record.digest.low = json.at("digest").at(0).get<std::uint64_t>();
  record.digest.high = json.at("digest").at(1).get<std::uint64_t>();
  for (const Json& each : json.at("claims"))
    record.claims.push_back({each.at(0).get<std::string>(), enum_numbered<ClaimKind>(each.at(1).get<std::uint64_t>()),
                             each.at(2).get<std::uint64_t>(), each.at(3).get<bool>(), each.at(4).get<bool>()});
  for (const Json& each : json.at("faults"))
    record.faults.push_back({each.at(0).get<std::string>(), each.at(1).get<std::uint64_t>(),
                             each.at(2).get<std::uint64_t>(), each.at(3).get<bool>()});
  if (const auto obligations = json.find("obligations"); obligations != json.end())
    for (const Json& each : *obligations) record.obligations.push_back(read_obligation(each.at(0), each.at(1)));
  read_rare(json, record);
  return record;
}

bool has_own_obligations(const Json& fields) { return fields.contains("obligations") && !fields.contains("old"); }

}  // namespace

bool JournalMigration::read(Json& line, JournalContent& content, const RecordSink& sink) {
  if (content.whole == 0 || line.contains("schema")) {
    migrate_head(line, content);
    return false;
  }
  if (line.contains("doubt")) {
    doubts_.push_back(line.at("doubt"));
    return true;
  }
  const bool is_packed = line.is_array();
  if (!is_packed && !line.contains("scenario")) {
    content.lacks_obligations = content.lacks_obligations || line.contains("old");
    return line.contains("old");
  }
  if (is_packed && line.size() == 2) line.push_back(Json::object());
  const Json& fields = is_packed ? line.at(2) : line;
  if (is_packed && has_own_obligations(fields)) return false;
  content.lacks_obligations = content.lacks_obligations || !has_own_obligations(fields);
  SeedRecord record = is_packed ? content.packer.read(line) : read_old_record(line);
  for (const Json& each : fields.value("doubts", Json::array())) {
    const Json& doubt = is_packed ? doubts_.at(each.get<std::size_t>()) : each;
    record.obligations.push_back(
        obligation_of_doubt({doubt.at(0), enum_numbered<DoubtKind>(doubt.at(1)), doubt.at(2), doubt.at(3)}));
  }
  sink(std::move(record));
  return true;
}

std::string migration_lines(const JournalContent& content) {
  return content.lacks_obligations ? trace::line_of(Json{{"old", true}}) + '\n' : std::string();
}

void finish_migration(const JournalContent& content, Report& report) {
  if (content.lacks_obligations) derive_obligations(report);
}

}  // namespace orrery::campaign
