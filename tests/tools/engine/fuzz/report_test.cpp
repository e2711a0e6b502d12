// Reports: sums that do not care about order, groups, what was never reached, and JUnit XML that a strict reader takes.
#include "tools/engine/verdict/report.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/engine/fuzz/journal/journal.hpp"
#include "tools/engine/fuzz/report_json.hpp"
#include "tools/engine/fuzz/seed_messages.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/failure_signature.hpp"
#include "tools/engine/verdict/record_json.hpp"
#include "tools/report/results/junit.hpp"

namespace orrery::campaign::report_test {
namespace {

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

Report empty_report() {
  Report report;
  report.build = "a build";
  report.seeds = "1..9";
  ScenarioTally scenario;
  scenario.file = "a.json";
  scenario.name = "A <b> & \"c\"";
  scenario.expects = {"a.wanted"};
  report.scenarios = {scenario};
  return report;
}

SeedRecord record_of(std::uint64_t seed, bool fails = false) {
  SeedRecord record;
  record.seed = seed;
  record.events = 10 * seed;
  record.simulated_ns = 5;
  record.digest = {seed, ~seed};
  record.claims = {{"a.claim", ClaimKind::always, seed, false, false},
                   {"a.some", ClaimKind::sometimes, 1, seed % 2 == 0, false},
                   {"a.wanted", ClaimKind::sometimes, 1, seed == 8, false},
                   {"a.never", ClaimKind::sometimes, 1, false, false},
                   {"a.left_out", ClaimKind::always, 1, false, true},
                   {"a.unjudged", ClaimKind::always, 0, false, false}};
  record.faults = {{"crash", seed % 3, 1, true}, {"silent", 0, 0, true}};
  const Doubt never{"unchecked.property", DoubtKind::unexercised, "never"};
  record.obligations = {{"fault:silent", 0, ObligationLevel::expected, never},
                        {"property:a.wanted", seed == 8 ? 1U : 0U, ObligationLevel::expected, never}};
  if (!fails) return record;
  record.outcome = sim::RunOutcome::violation;
  record.failure = Failure{"a.claim", {seed % 2 == 0 ? "even" : "odd"}, record.events, 7, "n1", "<seen> & \x01 \"so\""};
  return record;
}

Report report_of(std::vector<std::uint64_t> seeds) {
  Report report = empty_report();
  for (const std::uint64_t seed : seeds) report.add(record_of(seed, seed >= 4));
  return report;
}

bool is_violated(const Report& report) { return tallies_of(report).at(0).verdict() == tools::TestVerdict::violated; }

std::set<std::string> shortfalls(const Report& report) {
  std::set<std::string> names;
  const Json json = json_of(report);
  for (const Json& each : json.at("shortfalls")) names.insert(each.at("name").get<std::string>());
  return names;
}

TEST_CASE("a failure that needs two kinds of fault does not link the bugs that need one each") {
  Report report = empty_report();
  std::uint64_t seed = 0;
  for (const FailureCause& cause : std::vector<FailureCause>{
           {"a", {"clock", "network"}}, {"a", {"clock"}}, {"a", {"clock"}}, {"a", {"network"}}, {"b", {"clock"}}}) {
    SeedRecord record = record_of(++seed, true);
    record.failure->signature = cause.parts();
    record.failure->signature.insert(record.failure->signature.begin(), "timer");
    report.add(record);
  }
  report.join_groups();
  std::map<std::string, std::uint64_t> seeds;
  for (const auto& [id, group] : report.groups)
    seeds[cause_in_signature(group.failure.signature).value().text()] = group.seeds;
  CHECK(seeds == decltype(seeds){
                     {"reason: a; fault: clock", 3}, {"reason: a; fault: network", 1}, {"reason: b; fault: clock", 1}});
}

TEST_CASE("the order in which seeds are added can't be seen") {
  const std::string straight = text_of(report_of({1, 2, 3, 4, 5, 6, 7, 8, 9}));
  CHECK(straight == text_of(report_of({9, 8, 7, 6, 5, 4, 3, 2, 1})));
  CHECK(straight == text_of(report_of({5, 1, 9, 2, 8, 3, 7, 4, 6})));
  CHECK(straight != text_of(report_of({1, 2, 3, 4, 5, 6, 7, 8})));
}

TEST_CASE(
    "failures of one claim and trail are one group, told by the seed "
    "with the fewest events") {
  const Report report = report_of({9, 8, 7, 6, 5, 4, 3});
  REQUIRE(report.groups.size() == 2);
  for (const auto& [id, group] : report.groups) {
    const bool even = group.failure.signature.front() == "even";
    CHECK(group.seed == (even ? 4 : 5));
    CHECK(group.seeds == 3);
    CHECK(id.starts_with("a.claim-"));
    CHECK(id.size() == std::string("a.claim-123456").size());
  }
  CHECK(report.failures.size() == 6);
  CHECK(report.failures.front().seed == 4);
}

TEST_CASE("what looks like one mistake") {
  const char* const elected = "candidate -> leader: deliver RequestVoteReply";
  using FailureSignature = std::vector<std::string>;
  const FailureSignature by_answer{elected, "deliver AppendEntriesReply at leader"};
  const FailureSignature by_disk{elected, "durable at leader"};
  // A leader commits at an answer, or at its own disk's.
  CHECK(look_alike("a.claim", by_answer, by_disk));
  // The same event, whatever the node was before.
  CHECK(look_alike("a.claim", {"deliver Ship at replica"}, {"fenced -> replica: start", "deliver Ship at replica"}));
  // A client only notices what servers did.
  CHECK(look_alike("a.claim", {"timer at client"}, {"deliver Reply at client"}));
  // News comes by many messages.
  CHECK(look_alike("a.claim", {"deliver Ping at member"}, {"deliver Gossip at member"}));
  CHECK_FALSE(look_alike("a.claim", {"deliver Ping at member"}, {"deliver Gossip at joining"}));
  CHECK_FALSE(look_alike("a.claim", {"timer at follower"}, {"deliver AppendEntries at follower"}));
  // How the last message came tells mistakes apart, not the failures of one.
  CHECK(look_alike("a.claim", {"deliver Ack (copy) at leader"}, {"deliver Ack at leader"}));
  CHECK(without_mark({"timer", "deliver Ack (late) at leader"}) ==
        std::vector<std::string>{"timer", "deliver Ack at leader"});
  CHECK_FALSE(look_alike("a.claim", {"at the end"}, {"timer at client"}));
  // What ended a run otherwise has words of its own, of which each counts.
  CHECK(look_alike("crash", {"signal 11", "a at client"}, {"signal 11", "a at client"}));
  CHECK_FALSE(look_alike("crash", {"signal 11", "a at client"}, {"signal 11", "b at client"}));
}

/// A failure of `a.claim` with this signature.
SeedRecord failing(std::uint64_t seed, std::vector<std::string> signature) {
  SeedRecord record = record_of(seed, true);
  record.failure->signature = std::move(signature);
  return record;
}

TEST_CASE("failures that look alike are one group, in whatever order and shards they come") {
  const std::vector<SeedRecord> records{
      failing(4, {"leader -> follower: start", "timer at follower"}), failing(5, {"fault at leader"}),
      failing(6, {"leader -> follower: start", "deliver Vote at follower"}), failing(7, {"deliver Vote at follower"}),
      failing(8, {"deliver Vote at follower"})};
  Report report = empty_report();
  for (const SeedRecord& each : records) report.add(each);
  CHECK(report.groups.size() == 4);
  report.join_groups();
  REQUIRE(report.groups.size() == 2);
  // It has the name of the signature seen most often, and is told by the shortest run.
  const Group& group = report.groups.at(group_of(*records[4].failure));
  CHECK(group.seeds == 4);
  CHECK(group.seed == 4);
  CHECK(group.signatures.size() == 3);
  CHECK(group.signatures.at(group.id).seeds == 2);
  for (const FailedSeed& each : report.failures) CHECK((each.group == group.id) == (each.seed != 5));
  const std::string whole = text_of(report);
  report.join_groups();
  CHECK(text_of(report) == whole);
  CHECK(text_of(read_report("r.json", whole)) == whole);

  std::vector<std::pair<std::string, Report>> shards;
  for (std::uint64_t i = 0; i < 2; ++i) {
    Report shard = empty_report();
    shard.shard = {i + 1, 2};
    for (std::uint64_t n = i; n < records.size(); n += 2) shard.add(records[n]);
    shard.join_groups();
    shards.emplace_back(std::to_string(i), std::move(shard));
  }
  CHECK(text_of(merged(shards)) == whole);
}

TEST_CASE("a report is read back as it was written, and what is none is told") {
  Report report = report_of({1, 2, 3, 4, 5, 6, 7, 8, 9});
  report.shard = {2, 3};
  report.overrides = {"--mutant", "a.b"};
  report.groups.begin()->second.reproduction = {"x.json", "x.svg", "x.picks.json", true, "12 steps"};
  report.groups.begin()->second.known = true;
  const std::string text = text_of(report);
  CHECK(text_of(read_report("r.json", text)) == text);
  for (const char* bad : {"", "{}", "[]", "{\"schema\": \"orrery.run/1\"}"}) {
    CAPTURE(bad);
    CHECK_THROWS_AS(static_cast<void>(read_report("r.json", bad)), tools::BadInput);
  }
  std::string cut = text;
  cut.replace(cut.find("\"a.claim-"), 9, "\"b.claim-");
  CHECK_THROWS_AS(static_cast<void>(read_report("r.json", cut)), tools::BadInput);
}

TEST_CASE("shards add up to the whole") {
  const std::string whole = text_of(report_of({1, 2, 3, 4, 5, 6, 7, 8, 9}));
  std::vector<std::pair<std::string, Report>> shards{
      {"1", report_of({1, 4, 7})}, {"2", report_of({2, 5, 8})}, {"3", report_of({3, 6, 9})}};
  for (std::uint64_t i = 0; i < shards.size(); ++i) shards[i].second.shard = {i + 1, 3};
  CHECK(text_of(merged(shards)) == whole);
  std::reverse(shards.begin(), shards.end());
  CHECK(text_of(merged(shards)) == whole);
  shards.pop_back();
  CHECK_THROWS_AS(static_cast<void>(merged(shards)), tools::BadInput);
}

TEST_CASE(
    "what was never reached is listed; it is a finding if it was "
    "expected or required") {
  Report report = report_of({1, 2, 3});
  CHECK(shortfalls(report) == std::set<std::string>{"a.wanted", "silent"});
  CHECK(is_violated(report));
  report.require_sometimes = true;
  CHECK(shortfalls(report) == std::set<std::string>{"a.never", "a.wanted", "silent"});
  report.shard = {1, 2};  // another shard may have reached it
  CHECK(shortfalls(report).empty());
  CHECK(shortfalls(empty_report()).empty());
}

TEST_CASE("of a campaign that was ended early nobody asks what more seeds would have shown") {
  Report report = report_of({1, 2, 3});
  report.require_sometimes = true;
  REQUIRE(is_violated(report));
  SUBCASE("by its first failure") { report.cut_short = true; }
  SUBCASE("by somebody") { report.interrupted = true; }
  CHECK(shortfalls(report).empty());
  CHECK_FALSE(is_violated(report));
}

TEST_CASE("what a clean campaign rules out") {
  CHECK(tools::rate_ruled_out(1) == doctest::Approx(0.95));
  CHECK(tools::rate_ruled_out(3'000) == doctest::Approx(0.001).epsilon(0.01));
}

TEST_CASE("a record is read back from a worker's answer") {
  const SeedRecord record = record_of(7, true);
  const SeedRecord again = seed_answer_in(bytes_of(SeedAnswer{record})).record;
  CHECK(RecordPacker().lines_of(again) == RecordPacker().lines_of(record));
  CHECK(again.obligations.size() == record.obligations.size());
  CHECK(again.failure->signature == record.failure->signature);
  CHECK(again.claims.size() == record.claims.size());
  CHECK(again.digest == record.digest);
}

/// Reads XML of the kind that we write, strictly; throws where it is none. Returns the elements as `path@attributes`.
struct XmlElement {
  std::string name;
  std::vector<std::pair<std::string, std::string>> attributes;
  std::string text;
  std::vector<XmlElement> children;

  [[nodiscard]] std::string at(std::string_view attribute) const {
    for (const auto& [name_of, value] : attributes)
      if (name_of == attribute) return value;
    throw std::runtime_error("no attribute " + std::string(attribute) + " at " + name);
  }
};

class XmlReader {
 public:
  explicit XmlReader(std::string_view text) : text_(text) {}
  XmlElement read() {
    expect("<?xml version=\"1.0\" encoding=\"UTF-8\"?><!-- Written by Orrery -->");
    XmlElement root = element();
    blanks();
    if (!text_.empty()) fail("text after the end");
    return root;
  }

 private:
  [[noreturn]] void fail(const std::string& why) {
    throw std::runtime_error(why + " before " + std::string(text_.substr(0, 40)));
  }
  void blanks() {
    while (!text_.empty() && (text_[0] == ' ' || text_[0] == '\n')) text_.remove_prefix(1);
  }
  void expect(std::string_view what) {
    blanks();
    if (!text_.starts_with(what)) fail("expected " + std::string(what));
    text_.remove_prefix(what.size());
  }
  std::string until(std::string_view ends) {
    const std::size_t end = text_.find_first_of(ends);
    if (end == std::string_view::npos) fail("no end");
    std::string part(text_.substr(0, end));
    text_.remove_prefix(end);
    return part;
  }
  /// Every & begins one of the entities that we write.
  void check(const std::string& value) {
    for (std::size_t at = value.find('&'); at != std::string::npos; at = value.find('&', at + 1)) {
      const std::string rest = value.substr(at);
      if (!rest.starts_with("&amp;") && !rest.starts_with("&lt;") && !rest.starts_with("&gt;") &&
          !rest.starts_with("&quot;"))
        fail("a stray &");
    }
    for (const char c : value)
      if (static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t') fail("a character that XML has not");
  }
  XmlElement element() {
    expect("<");
    XmlElement result;
    result.name = until(" />");
    while (true) {
      blanks();
      if (text_.starts_with("/>")) {
        text_.remove_prefix(2);
        return result;
      }
      if (text_.starts_with(">")) break;
      std::string name = until("=");
      expect("=\"");
      std::string value = until("\"<");
      check(value);
      expect("\"");
      result.attributes.emplace_back(std::move(name), std::move(value));
    }
    text_.remove_prefix(1);
    while (true) {
      result.text += until("<");
      if (text_.starts_with("</")) break;
      result.children.push_back(element());
    }
    check(result.text);
    expect("</" + result.name + ">");
    return result;
  }

  std::string_view text_;
};

TEST_CASE("each suite of junit.xml has the time that its seeds took") {
  Report report = report_of({1, 2});
  report.scenarios.push_back(report.scenarios.front());
  report.wall_ns = 8'000'000'000;
  const auto times = [&] {
    const XmlElement root = XmlReader(junit_of("fuzz", {&report, 1}, "")).read();
    return root.children.at(0).at("time") + " " + root.children.at(1).at("time");
  };
  report.scenarios[0].events = 6'999'999;
  report.scenarios[1].events = 999'999;
  CHECK(times() == "7.000 1.000");  // nothing was measured
  report.scenarios[0].timed_seeds = 2;
  report.scenarios[0].timed_ns = 2'000'000'000;
  report.scenarios[1].timed_seeds = 1;  // its other seed ran before a resume
  report.scenarios[1].timed_ns = 3'000'000'000;
  CHECK(times() == "2.000 6.000");
}

TEST_CASE(
    "junit.xml is XML of the shape that CI systems read, and its counts "
    "are right") {
  Report report = report_of({1, 2, 3, 4, 5, 6});
  SeedRecord crash = record_of(7, true);
  crash.outcome = sim::RunOutcome::crash;
  crash.failure = Failure{"crash", {"signal 11 (segmentation fault)"}, 0, 0, "", "signal 11\nlast words"};
  report.add(crash);
  const XmlElement root = XmlReader(junit_of("fuzz", {&report, 1}, "2026-01-31T12:00:00")).read();
  CHECK(root.name == "testsuites");
  REQUIRE(root.children.size() == 1);
  const XmlElement& suite = root.children.front();
  CHECK(suite.name == "testsuite");
  CHECK(suite.at("timestamp") == "2026-01-31T12:00:00");
  for (const char* attribute : {"hostname", "id", "package", "time", "name"})
    CHECK_NOTHROW(static_cast<void>(suite.at(attribute)));
  // The order that Ant's schema demands: properties, cases, system-out, system-err.
  CHECK(suite.children.front().name == "properties");
  CHECK(suite.children[suite.children.size() - 2].name == "system-out");
  CHECK(suite.children.back().name == "system-err");
  std::map<std::string, std::size_t> count;
  std::map<std::string, std::string> verdicts;
  for (const XmlElement& each : suite.children) {
    if (each.name != "testcase") continue;
    ++count["tests"];
    CHECK(each.at("classname") == "fuzz.a");
    REQUIRE(each.children.size() <= 1);
    const std::string verdict = each.children.empty() ? "passed" : each.children.front().name;
    verdicts[each.at("name")] = verdict;
    ++count[verdict];
    if (verdict == "failure" || verdict == "error") CHECK(each.children.front().at("type") == each.at("name"));
  }
  CHECK(suite.at("tests") == std::to_string(count["tests"]));
  CHECK(suite.at("failures") == std::to_string(count["failure"]));
  CHECK(suite.at("errors") == std::to_string(count["error"]));
  CHECK(suite.at("skipped") == std::to_string(count["skipped"]));
  CHECK(verdicts["a.claim"] == "failure");
  CHECK(verdicts["crash"] == "error");
  CHECK(verdicts["hang"] == "passed");
  CHECK(verdicts["a.some"] == "passed");
  CHECK(verdicts["a.never"] == "skipped");
  CHECK(verdicts["a.wanted"] == "failure");
  CHECK(verdicts["a.unjudged"] == "skipped");
  CHECK(verdicts["fault silent"] == "failure");
  CHECK(verdicts["fault crash"] == "passed");
  for (auto& [id, group] : report.groups) group.known = true;
  CHECK_FALSE(has(junit_of("fuzz", {&report, 1}, ""), "<error"));
}

TEST_CASE("XML keeps all characters that it has, and what is no UTF-8 does not spoil the file") {
  CHECK(tools::escape_xml("Müller, нет, 漢字, 😀") == "Müller, нет, 漢字, 😀");
  CHECK(tools::escape_xml("caf\xe9 \xc3") == "caf? ?");
  CHECK(tools::escape_xml("\xff\xfe\xc3\xa9") == "??é");
  CHECK(tools::escape_xml("a\xef\xbf\xbe\xef\xbf\xbf\x7f\x01") == "a????");  // U+FFFE, U+FFFF
}

}  // namespace
}  // namespace orrery::campaign::report_test
