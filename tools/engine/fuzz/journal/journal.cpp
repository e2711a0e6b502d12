// The format is JSON lines: a header, then a packed record (packed_record.hpp) per completed seed, and occasionally the
// total time. A later header replaces the earlier one.
#include "tools/engine/fuzz/journal/journal.hpp"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <unistd.h>

#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/fuzz/migration/journals.hpp"
#include "tools/engine/verdict/record_json.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {
namespace {

constexpr std::string_view journal_schema = "orrery.journal/2";
constexpr std::size_t most_journal = 20'000'000'000;
constexpr std::chrono::seconds between_times{5};

std::string line_of(const JournalHead& head) {
  return trace::line_of(Json{{"schema", journal_schema},
                             {"build", head.build},
                             {"program", head.program},
                             {"targets", head.targets},
                             {"overrides", head.overrides},
                             {"strategy", head.strategy},
                             {"seeds", head.seeds},
                             {"shard", head.shard},
                             {"scenarios", head.scenarios},
                             {"limits", head.limits},
                             {"settings", head.settings}}) +
         '\n';
}

std::string line_of(std::chrono::milliseconds spent) {
  return trace::line_of(Json{{"spent_ms", spent.count()}}) + '\n';
}

JournalHead read_head(const Json& json) {
  if (json.at("schema").get<std::string>() != journal_schema) throw std::out_of_range("the schema differs");
  return {json.at("build"), json.at("targets"),   json.at("overrides"), json.at("strategy"), json.at("seeds"),
          json.at("shard"), json.at("scenarios"), json.at("limits"),    json.at("program"),  json.at("settings")};
}

[[noreturn]] void no_journal(const std::filesystem::path& path, std::string_view why) {
  throw tools::BadInput(
      fmt::format("{}: expected a campaign journal with schema \"{}\": {}", path.string(), journal_schema, why));
}

void read_line(std::string_view line, JournalMigration& migration, JournalContent& content, const RecordSink& sink) {
  Json json = scenario::parse_json(line);
  if (migration.read(json, content, sink)) return;
  if (content.whole == 0 || json.contains("schema")) {
    content.head = read_head(json);
  } else if (json.contains("spent_ms")) {
    content.spent = std::chrono::milliseconds(json.at("spent_ms").get<std::int64_t>());
  } else if (!content.packer.learn(json)) {
    sink(content.packer.read(json));
  }
}

/// Data lost in a power failure reads as zeros, and is discarded. A UTF-16 file has its first zero byte earlier.
void cut_at_zeros(std::string& bytes) {
  const std::size_t zero = bytes.find('\0');
  if (zero == 0 || (zero > 1 && bytes.starts_with('{'))) bytes.resize(std::min(zero, bytes.size()));
}

/// Whether the file starts as Journal writes it. An editor or an archiver may have changed its encoding or line ends.
bool has_own_encoding(const std::filesystem::path& path) {
  std::error_code failed;
  if (!is_regular_file(path, failed)) return false;
  std::ifstream file(path, std::ios::binary);
  std::string line;
  return std::getline(file, line) && line.starts_with("{\"") && !line.contains('\r');
}

std::string decoded_text(const std::filesystem::path& path) {
  tools::ReadBytes read = tools::read_bytes(path, most_journal);
  if (!read.bytes) throw tools::BadInput(fmt::format("{}: {}", path.string(), read.why_not));
  cut_at_zeros(*read.bytes);
  tools::PlainText plain = tools::plain_text(*std::move(read.bytes), most_journal);
  // The last line may end within a character. The JSON parser checks the others.
  if (plain.text.empty() && !plain.why_not.empty())
    throw tools::BadInput(fmt::format("{}: {}", path.string(), plain.why_not));
  return std::move(plain.text);
}

/// Reads up to a line that is incomplete or has zeros. Only a file that must be decoded is in memory as a whole.
void read_lines(const std::filesystem::path& path, JournalContent& content, const RecordSink& sink) try {
  std::unique_ptr<std::istream> in;
  if (has_own_encoding(path)) {
    in = std::make_unique<std::ifstream>(path, std::ios::binary);
  } else {
    in = std::make_unique<std::istringstream>(decoded_text(path));
    content.is_own_text = false;
  }
  JournalMigration migration;
  for (std::string line; std::getline(*in, line).good() && !line.contains('\0'); content.whole += line.size() + 1)
    if (!line.empty()) read_line(line, migration, content, sink);
  if (in->fail() && !in->eof()) throw tools::BadInput(fmt::format("{}: cannot be read", path.string()));
} catch (const Json::exception& error) {
  no_journal(path, json_reason(error));
} catch (const std::out_of_range& error) {
  no_journal(path, error.what());
}

/// The campaign has checked that the file is its journal.
std::unique_ptr<tools::OutputFile> opened_for_appending(const std::filesystem::path& path) {
  return std::make_unique<tools::OutputFile>(path, tools::OutputKind::any,
                                             tools::OutputOptions{.mode = tools::WriteMode::append});
}

}  // namespace

std::optional<JournalContent> read_journal(const std::filesystem::path& path) {
  std::error_code failed;
  if (!std::filesystem::exists(path, failed)) return std::nullopt;
  JournalContent content;
  read_lines(path, content, [&](const SeedRecord& record) {
    ++content.records;
    if (record.scenario == 0) ++content.seeds;
    if (record.failure) content.failures.insert(group_of(*record.failure));
  });
  if (content.whole == 0) return std::nullopt;
  return content;
}

void read_records(const std::filesystem::path& path, const RecordSink& sink) {
  JournalContent content;
  read_lines(path, content, sink);
}

Journal::Journal(const std::filesystem::path& path, const JournalHead& head) {
  tools::write_output(path, tools::OutputKind::any, line_of(head));
  out_ = opened_for_appending(path);
}

Journal::Journal(const std::filesystem::path& path, const JournalContent& content, const JournalHead& head)
    : noted_(content.spent) {
  if (!content.is_own_text) {
    tools::OutputFile anew(path, tools::OutputKind::any);
    anew.write(line_of(head) + migration_lines(content));
    read_records(path, [&](const SeedRecord& record) { anew.write(packer_.lines_of(record) + '\n'); });
    anew.write(line_of(content.spent));
    anew.commit();
  }
  out_ = opened_for_appending(path);
  if (!content.is_own_text) return;
  packer_ = content.packer;
  if (ftruncate(out_->descriptor(), static_cast<off_t>(content.whole)) != 0) tools::refuse_unwritable(path, errno);
  if (head != content.head) write(line_of(head));
}

void Journal::append(const SeedRecord& record, std::chrono::milliseconds spent) {
  write(packer_.lines_of(record) + '\n');
  if (spent - noted_ >= between_times) end(spent);
}

void Journal::end(std::chrono::milliseconds spent) {
  noted_ = spent;
  write(line_of(spent));
  out_->commit();
}

void Journal::write(const std::string& lines) try {
  out_->write(lines);
  out_->flush();
} catch (const tools::BadInput& error) {
  throw tools::BadInput(
      fmt::format("{}; the results written so far are intact, and --resume continues from them", error.what()));
}

}  // namespace orrery::campaign
