// The journal of a fuzzing campaign is small and stays readable when truncated at any point.
#include "tools/engine/fuzz/journal/journal.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/program.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::campaign::journal_test {
namespace {

using std::chrono::milliseconds;

JournalHead head() {
  return {"a build", {"a.json"}, {}, "random", "1..9", "1/1", "0123", {}, "4567", {"--known", "k"}};
}

/// As Raft's swarm makes them: 72 claims, 37 faults.
SeedRecord record_of(std::uint64_t seed) {
  SeedRecord record;
  record.seed = seed;
  record.events = 30'000 + seed;
  record.simulated_ns = 60'000'000'000;
  record.digest = {~seed * 0x9e3779b97f4a7c15U, seed * 0xbf58476d1ce4e5b9U};
  for (std::uint64_t i = 0; i < 72; ++i)
    record.claims.push_back({fmt::format("raft.a_claim_with_a_name_{}", i),
                             i % 5 == 0 ? ClaimKind::sometimes : ClaimKind::step, i % 4 == 0 ? 0 : i * i * seed,
                             i % 10 == 0, i % 7 == 0});
  for (std::uint64_t i = 0; i < 37; ++i)
    record.faults.push_back({fmt::format("fault_{}", i), i % 3 == 0 ? i : 0, i % 11, i % 2 == 0});
  if (seed % 4 != 0) return record;
  record.outcome = sim::RunOutcome::violation;
  record.failure = Failure{"a.claim", {"one", "other"}, seed, 7, "n1", "seen\nand \"said\" \x01"};
  record.mutations = {{1, 2, 3}};
  record.features = {1, ~0ULL};
  record.choices = Choices{4, 5};
  record.shown = "a.claim";
  return record;
}

std::string packed_text(const SeedRecord& record) { return RecordPacker().lines_of(record); }

std::vector<std::string> packed_records(const std::string& path) {
  std::vector<std::string> lines;
  read_records(path, [&](const SeedRecord& record) { lines.push_back(packed_text(record)); });
  return lines;
}

TEST_CASE("every record is read back, and a passing seed takes a few hundred bytes") {
  const tools::Folder folder;
  const std::string path = folder.at("journal.jsonl");
  std::vector<std::string> lines;
  std::uintmax_t before = 0;
  {
    Journal journal(path, head());
    for (std::uint64_t seed = 1; seed <= 9; ++seed) {
      const SeedRecord record = record_of(seed);
      lines.push_back(packed_text(record));
      journal.append(record, milliseconds(seed));
      const std::uintmax_t size = std::filesystem::file_size(path);
      if (seed > 1 && !record.failure) CHECK(size - before < 400);
      before = size;
    }
    journal.end(milliseconds(77));
  }
  const std::optional<JournalContent> content = read_journal(path);
  REQUIRE(content);
  CHECK(content->head == head());
  CHECK(content->spent == milliseconds(77));
  CHECK(content->records == lines.size());
  CHECK(content->failures.size() == 1);
  CHECK(packed_records(path) == lines);
}

TEST_CASE("a journal whose encoding was changed is rewritten when it is resumed") {
  const tools::Folder folder;
  const std::string path = folder.at("journal.jsonl");
  Journal(path, head()).append(record_of(1), milliseconds(0));
  const std::string whole = *tools::read_file(path);
  std::string with_crlf;
  for (const char c : whole) with_crlf += c == '\n' ? "\r\n" : std::string(1, c);
  for (const std::string& text : {with_crlf, "\xef\xbb\xbf" + whole}) {
    folder.write("journal.jsonl", text);
    Journal(path, read_journal(path).value(), head()).append(record_of(2), milliseconds(0));
    CHECK(tools::read_file(path).value().starts_with(whole));
    CHECK(packed_records(path) == std::vector{packed_text(record_of(1)), packed_text(record_of(2))});
  }
}

TEST_CASE("a journal truncated at any byte keeps all earlier seeds and resumes to the same text") {
  const tools::Folder folder;
  const std::string path = folder.at("journal.jsonl");
  const auto write = [&](Journal& journal, std::uint64_t from) {
    for (std::uint64_t seed = from; seed <= 9; ++seed) journal.append(record_of(seed), milliseconds(0));
  };
  {
    Journal journal(path, head());
    write(journal, 1);
  }
  const std::string whole = *tools::read_file(path);
  for (std::size_t end = 0; end < whole.size(); end += end < 40 ? 1 : 41) {
    CAPTURE(end);
    // What a disk did not write before the power went may be there as zeros.
    folder.write("journal.jsonl", whole.substr(0, end) + (end % 2 == 0 ? std::string(30, '\0') + "\n" : ""));
    const std::optional<JournalContent> content = read_journal(path);
    CHECK(content.has_value() == (end > whole.find('\n')));
    if (!content) continue;
    {
      Journal journal(path, *content, head());
      write(journal, content->records + 1);
    }
    CHECK(*tools::read_file(path) == whole);
  }
}

TEST_CASE("a file that is not a journal is reported") {
  const tools::Folder folder;
  const std::string path = folder.at("journal.jsonl");
  CHECK_FALSE(read_journal(path));
  for (const char* text : {"{}\n", "[]\n", "no journal\n", "{\"schema\": \"orrery.journal/9\"}\n"}) {
    CAPTURE(text);
    folder.write("journal.jsonl", text);
    CHECK_THROWS_AS(static_cast<void>(read_journal(path)), tools::BadInput);
  }
  Journal(path, head()).append(record_of(1), milliseconds(0));
  const std::string whole = *tools::read_file(path);
  std::string bad = whole;
  bad.insert(bad.rfind(R"(",{")") - 3, "?");  // among the packed numbers
  folder.write("journal.jsonl", bad);
  CHECK_THROWS_AS(static_cast<void>(read_journal(path)), tools::BadInput);
}

}  // namespace
}  // namespace orrery::campaign::journal_test
