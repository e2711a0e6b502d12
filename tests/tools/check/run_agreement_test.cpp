// A run and `orrery check` give one verdict on generated histories, however their entries are spelled, and a search of
// all orders confirms it.
#include <algorithm>
#include <array>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tests/sim/history/brute_force.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/engine/verdict/tally.hpp"
#include "tools/intercept/checks/printed_history.hpp"
#include "tools/intercept/checks/record_reader.hpp"
#include "tools/intercept/clients/printed_operations.hpp"

namespace orrery::tools::run_agreement_test {
namespace {

using Lines = std::vector<std::string>;
using history::ValueId;
using history::ValueKind;
using history::Values;
using history::test::Dice;

struct Subject {
  std::string_view model;
  std::string_view workload{};
};
constexpr std::array subjects = std::to_array<Subject>({{"register"},
                                                        {"cas-register"},
                                                        {"key-value"},
                                                        {"counter"},
                                                        {"set"},
                                                        {"queue"},
                                                        {"list-append"},
                                                        {"mutex"},
                                                        {"cas-register", "register"},
                                                        {"counter", "counter"},
                                                        {"queue", "queue"},
                                                        {"mutex", "lock"}});

/// Prints a history in spellings that mean the same, or that leave its meaning open.
class Printer {
 public:
  Printer(const history::History& history, const Subject& subject, Dice& dice)
      : history_(history), subject_(subject), dice_(dice) {
    if (sim::has_word("register cas-register queue", subject.model)) notation_ = static_cast<Notation>(dice.below(4));
  }

  Lines lines() {
    std::multimap<history::Position, std::string> events;
    for (const history::Operation& each : history_.operations) {
      events.emplace(each.invoked, invocation(each));
      events.emplace(each.outcome == Outcome::ok ? each.returned : each.invoked, completion(each));
    }
    Lines all;
    for (const auto& [position, line] : events) all.push_back(line);
    return all;
  }

 private:
  enum class Notation : std::uint8_t { number, read_as_text, huge, list };

  [[nodiscard]] bool is_plain() const { return subject_.workload.empty(); }

  std::string one_of(std::string_view words) {
    const auto all = sim::parts_of(words, ' ');
    return std::string(all[dice_.below(static_cast<std::uint32_t>(all.size()))]);
  }

  std::string json(ValueId value, bool is_result) {
    const Values& values = history_.values;
    if (value == Values::nil) return "null";
    if (values.kind(value) == ValueKind::list) {
      Lines elements;
      for (const ValueId each : values.elements(value)) elements.push_back(json(each, is_result));
      return fmt::format("[{}]", fmt::join(elements, ", "));
    }
    std::string text = values.print(value);
    if (values.kind(value) != ValueKind::integer) return text;
    if (notation_ == Notation::huge)
      return fmt::format("18446744073709551{}", 614 + values.number(value));  // on both sides of 2^64
    if (notation_ == Notation::read_as_text && is_result && is_plain()) return '"' + text + '"';
    if (dice_.in(3)) text += one_of(".0 e0");
    return notation_ == Notation::list ? fmt::format("[7, {}]", text) : text;
  }

  std::string invocation(const history::Operation& operation) {
    const std::map<Call, std::string_view> aliases{{Call::read, "read get GET"},
                                                   {Call::write, "write put SET"},
                                                   {Call::erase, "erase delete del DEL"},
                                                   {Call::cas, "cas CAS compare-and-set"},
                                                   {Call::acquire, "acquire Lock"}};
    const std::string name =
        one_of(is_plain() && aliases.contains(operation.call) ? aliases.at(operation.call) : name_of(operation.call));
    const std::string type = one_of("invoke INVOKE");
    const std::string key = one_of(R"(1 1.0 "1")");
    std::string value = json(operation.argument, false);
    if (operation.call == Call::cas) value = fmt::format("[{}, {}]", value, json(operation.second, false));
    return fmt::format(R"({{"process": {}, "type": "{}", "op": "{}", "key": {}, "value": {}{}}})", operation.process,
                       type, name, key, value,
                       is_plain() ? "" : fmt::format(R"(, "workload": "{}")", subject_.workload));
  }

  std::string completion(const history::Operation& operation) {
    const auto line = [&](std::string_view types, const std::string& more = "") {
      return fmt::format(R"({{"process": {}, "type": "{}"{}}})", operation.process, one_of(types), more);
    };
    if (operation.outcome == Outcome::unknown) return line("info unknown timeout TIMEOUT");
    if (operation.outcome == Outcome::fail)
      return operation.call == Call::write && is_plain() && dice_.in(2) ? line("ok", R"(, "result": false)")
                                                                        : line("fail FAIL");
    std::string result = json(operation.result, true);
    if (operation.call == Call::cas && dice_.in(2)) result = operation.result == Values::no ? "0" : "1";
    if (operation.call == Call::acquire && operation.result == Values::nil) result = one_of("true null");
    return line("ok OK success",
                fmt::format(R"(, "{}": {})", operation.call == Call::read ? one_of("result value") : "result", result));
  }

  const history::History& history_;
  const Subject& subject_;
  Dice& dice_;
  Notation notation_ = Notation::number;
};

/// Makes one line invalid, or takes its workload away.
void damage(Lines& lines, Dice& dice) {
  constexpr std::array edits = std::to_array<std::array<const char*, 2>>(
      {{"}", ""}, {R"("op": ")", R"("op": "x)"}, {"workload", "comment"}, {R"("result": )", R"("result": =)"}});
  std::string& line = lines[dice.below(static_cast<std::uint32_t>(lines.size()))];
  const auto& [from, to] = edits[dice.below(edits.size())];
  line = sim::replaced(line, from, to);
}

struct OneNode final : WorldView {
  [[nodiscard]] std::uint32_t node_count() const override { return 1; }
  [[nodiscard]] std::string_view name(NodeId) const override { return "n1"; }
  [[nodiscard]] const Process& process(NodeId) const override { throw std::logic_error("there is no process"); }
  [[nodiscard]] bool up(NodeId) const override { return true; }
  [[nodiscard]] Lsn truly_durable(NodeId) const override { return {}; }
};

/// Of a scenario whose node prints the lines.
TestVerdict verdict_of_run(const Lines& lines, std::string_view model) {
  programs::Config config;
  config.options.history = model;
  config.names = {"n1"};
  programs::RunNotes notes(config);
  programs::PrintedHistory printed(config, notes);
  programs::RecordReader reader;
  Verdicts verdicts{std::vector<Verdicts::Mark>(programs::history_properties().size())};
  for (const std::string& line : lines) {
    programs::WrittenLine written;
    written.text = line;
    for (const programs::PrintedRecord& record : reader.read(written)) {
      const std::array effects{Effect(Observe{Message::of(programs::operated_fact(record))})};
      printed.follow(NodeId{0}, {}, effects, verdicts);
    }
  }
  if (verdicts.broken() || printed.conclude()) return TestVerdict::violated;
  Remarks remarks;
  notes.remark(OneNode(), false, remarks);
  const auto is_open = [](const Obligation& each) { return each.met == 0 && each.level != ObligationLevel::waived; };
  return std::ranges::none_of(remarks.obligations, is_open) ? TestVerdict::passed : TestVerdict::undecided;
}

/// Input that is refused as malformed or ambiguous counts as undecided.
TestVerdict verdict_of_check(const std::string& text) {
  const int status = testbed({}, {"check", "-"}, text).status;
  REQUIRE(status != 3);
  return status == 0 ? TestVerdict::passed : status == 1 ? TestVerdict::violated : TestVerdict::undecided;
}

}  // namespace

TEST_CASE("a run and orrery check give the same verdict on 2,000 histories" * tier::slow()) {
  std::array<int, 3> counts{};
  for (std::uint64_t seed = 1; counts[0] + counts[1] + counts[2] < 2'000; ++seed) {
    Dice dice(seed);
    const Subject& subject = subjects[seed % subjects.size()];
    const history::History made = history::test::small_history(subject.model, seed, 8);
    if (made.initial != Values::nil) continue;  // a program cannot print one
    const bool is_linearizable = history::test::has_an_order(made, subject.model);
    Lines lines = Printer(made, subject, dice).lines();
    if (is_linearizable && dice.in(4)) damage(lines, dice);
    const std::string text =
        fmt::format("{{\"orrery\": \"history/1\", \"model\": \"{}\"}}\n{}\n", subject.model, fmt::join(lines, "\n"));
    INFO("seed ", seed, "\n", text);

    const TestVerdict verdict = verdict_of_run(lines, subject.model);
    CHECK(verdict == verdict_of_check(text));
    ++counts[static_cast<std::size_t>(verdict)];
    // The other workloads ask for less than linearizability, and `lock` also for something else.
    if (is_linearizable && subject.workload != "lock") CHECK(verdict != TestVerdict::violated);
    if (!is_linearizable && (subject.workload.empty() || subject.workload == "register"))
      CHECK(verdict != TestVerdict::passed);
  }
  INFO(fmt::format("passed, undecided, violated: {}", fmt::join(counts, ", ")));
  for (const int count : counts) CHECK(count >= 200);
}

}  // namespace orrery::tools::run_agreement_test
