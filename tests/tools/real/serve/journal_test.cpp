// After any crash or corruption of the journal files, startup either recovers all synced data or fails with the
// location.
#include <algorithm>
#include <map>
#include <optional>

#include <doctest/doctest.h>
#include <fcntl.h>

#include "algorithms/keyspace/system.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/real/host/journal_files.hpp"

namespace orrery::host::journal_test {
namespace {

using Files = std::map<std::string, std::string>;

constexpr std::uint64_t small_segment = 8 * sector_bytes;
/// Each byte; under sanitizers, where a boot takes twenty times as long, some of each place in a sector.
constexpr std::size_t byte_step = sanitized ? 13 : 1;

/// The records that the leader of a simulated run has written, and a folder where a sync takes no time.
class Recorded {
 public:
  Recorded() {
    const sim::Plan plan = scenario::load("run.json", R"({"name": "run", "duration": "1s",
      "system": {"kind": "keyspace", "election_timeout": "150ms..300ms"},
      "workload": [{"id": "kv", "kind": "kv", "clients": 3, "rate": "120/s"}]})",
                                          catalog())
                               .front();
    sim::World world = sim::make_world(plan, 1);
    world.run_until(plan.duration);
    codec_.emplace(keyspace::system(), world.process({0}));
    const Chunked<Message>& written = world.node({0}).disk.records();
    for (std::size_t at = 0; at < written.size(); ++at) records.push_back(written[at]);
    REQUIRE(records.size() > 40);
  }

  /// Writes them in groups of 1 to 9. Returns the files before the first group and after each.
  std::vector<std::pair<std::size_t, Files>> write_all() {
    journal.emplace(folder_, small_segment);
    journal->begin({records.front()});
    static_cast<void>(journal->open(*codec_));
    std::vector<std::pair<std::size_t, Files>> stages{{1, files()}};
    for (std::size_t done = 1; done < records.size(); stages.emplace_back(done, files())) {
      const std::size_t count = std::min(stages.size() * 4 % 9 + 1, records.size() - done);
      journal->append(bytes_of(done, count), count);
      done += count;
    }
    return stages;
  }
  [[nodiscard]] std::string bytes_of(std::size_t first, std::size_t count) const {
    std::string bytes;
    for (std::size_t at = first; at < first + count; ++at) append_message(bytes, records[at]);
    return bytes;
  }

  [[nodiscard]] Files files() const {
    Files all;
    for (const std::string& name : folder_.names()) all[name] = folder_.read(name).value();
    return all;
  }
  void lay(const Files& wanted) const {
    for (const std::string& name : folder_.names())
      if (!wanted.contains(name)) folder_.remove(name);
    for (const auto& [name, content] : wanted) OpenFile(folder_.path_of(name), O_CREAT | O_TRUNC).write(content, 0);
  }

  struct Boot {
    std::size_t end = 0;  ///< of the records that are there, all as they were written
    std::string refusal{};
    std::string cut{};
  };
  Boot boot(const Files& laid) {
    lay(laid);
    journal.emplace(folder_, small_segment);
    try {
      const JournalFiles::Opened opened = journal->open(*codec_);
      const auto is_right = [&](const JournalRecord& each) { return each.content == records.at(each.lsn.value - 1); };
      if (!std::ranges::all_of(opened.durable.records, is_right) || !inspect(opened.durable).broken.empty()) return {};
      return {opened.durable.base.value + opened.durable.records.size(), {}, opened.cut};
    } catch (const tools::BadInput& refusal) {
      return {0, files() == laid ? refusal.what() : "it has changed the files"};
    }
  }

  std::vector<Message> records;
  std::optional<JournalFiles> journal;  ///< of the last boot

 private:
  tools::Folder place_{access("/dev/shm", W_OK) == 0 ? "/dev/shm" : std::filesystem::temp_directory_path()};
  Folder folder_{place_.str()};
  std::optional<Codec> codec_;
};

TEST_CASE_FIXTURE(Recorded,
                  "a journal that is cut at any byte of any write boots with all that was synced" * tier::slow()) {
  const auto stages = write_all();
  REQUIRE(stages.back().second.size() >= 3);
  std::size_t cuts = 0;
  std::size_t wrong = 0;
  for (std::size_t stage = 1; stage < stages.size(); ++stage) {
    const auto& [synced, before] = stages[stage - 1];
    const auto& [written, after] = stages[stage];
    // A new segment is there whole, with its head, before the old one is sealed; then the group is written.
    Files files = before;
    for (const auto& [name, content] : after)
      files.try_emplace(name, content.substr(0, sector_bytes) + std::string(content.size() - sector_bytes, '\0'));
    for (const auto& [name, content] : after) {
      const auto first = static_cast<std::size_t>(std::ranges::mismatch(content, files[name]).in1 - content.begin());
      for (std::size_t at = first / sector_bytes * sector_bytes; files[name] != content; ++at) {
        if (at % byte_step == 0) {
          const std::size_t end = boot(files).end;
          wrong += end == synced || end == written ? 0U : 1U;
          ++cuts;
        }
        files[name][at] = content[at];
      }
    }
    CHECK(boot(after).end == written);
  }
  CHECK(cuts * byte_step > 8'000);
  CHECK(wrong == 0);
}

TEST_CASE_FIXTURE(Recorded, "of the last group any sectors may be missing: it is cut off, and the journal goes on") {
  auto stages = write_all();
  const Files start = stages.front().second;
  REQUIRE(boot(start).end == 1);
  journal->append(bytes_of(1, 20), 20);
  const auto [name, whole] = *files().begin();
  const std::size_t sectors = room_for(bytes_of(1, 20).size()) / sector_bytes;
  REQUIRE(sectors >= 3);
  REQUIRE(files().size() == 1);
  for (std::size_t lost = 1; lost + 1 < std::size_t{1} << sectors; ++lost) {
    std::string content = whole;
    for (std::size_t sector = 0; sector < sectors; ++sector)
      if ((lost >> sector & 1U) != 0) content.replace((2 + sector) * sector_bytes, sector_bytes, sector_bytes, '\0');
    const Boot torn = boot({{name, content}});
    CHECK(torn.end == 1);
    CHECK(torn.cut.find(name + ": bytes 1024 to") != std::string::npos);
    journal->append(bytes_of(1, 1), 1);
    const Boot next = boot(files());
    CHECK(next.end == 2);
    CHECK(next.cut.empty());
  }
}

TEST_CASE_FIXTURE(Recorded, "a journal in which any byte is turned, or a file ends early, has all or names the place" *
                                tier::slow()) {
  static_cast<void>(boot(write_all().back().second));
  journal->write_checkpoint(records.front(), {2});
  const Files whole = files();
  std::size_t refused = 0;
  std::size_t wrong = 0;
  for (const auto& [name, content] : whole)
    for (std::size_t at = 0; at < content.size(); at += byte_step) {
      Files damaged = whole;
      damaged[name][at] = static_cast<char>(content[at] ^ (at % 3 == 0 ? 0xff : 1 << at % 8));
      const Boot turned = boot(damaged);
      const bool names_place =
          turned.refusal.find(fmt::format("{}: byte {}:", name, at / 512 * 512)) != std::string::npos;
      refused += names_place ? 1U : 0U;
      wrong += names_place || turned.end == records.size() ? 0U : 1U;
      damaged[name] = content.substr(0, at);
      wrong += boot(damaged).refusal.find(name + ": byte ") == std::string::npos ? 1U : 0U;
    }
  CHECK(refused * byte_step > 8'000);
  CHECK(wrong == 0);
}

TEST_CASE_FIXTURE(Recorded, "a sector or a file that is lost, or stands elsewhere, is refused") {
  const Files whole = write_all().back().second;
  for (const auto& file : whole) {
    CAPTURE(file.first);
    Files damaged = whole;
    damaged.erase(file.first);
    CHECK_FALSE(boot(damaged).refusal.empty());
  }
  const std::string& name = whole.begin()->first;
  const std::string& content = whole.begin()->second;
  Files damaged = whole;
  damaged[name].replace(1024, 512, 512, '\0');
  CHECK(boot(damaged).refusal.find(name + ": byte 1024: this sector is missing") != std::string::npos);
  damaged[name].replace(1024, 512, content.substr(512, 512));
  CHECK(boot(damaged).refusal.find(name + ": byte 1024: checksum mismatch") != std::string::npos);
}

TEST_CASE_FIXTURE(Recorded, "a checkpoint takes the place of segments, whichever of them a crash brings back") {
  const Files before = write_all().back().second;
  static_cast<void>(boot(before));
  journal->write_checkpoint(records.front(), {records.size() - 1});
  journal->drop({records.size() - 1});
  Files after = files();
  CHECK(after.size() == 2);
  CHECK(boot(after).end == records.size());
  after.insert(*before.begin());
  CHECK(boot(after).end == records.size());
  after.erase("checkpoint");
  CHECK_FALSE(boot(after).refusal.empty());
}

}  // namespace
}  // namespace orrery::host::journal_test
