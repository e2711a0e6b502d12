// Programs that speak a protocol on their standard streams (Config::talks) have checkers of their own, so only patterns
// and history entries apply to them.
#include "tools/intercept/nodes/node_output.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/intercept/checks/assertion_lines.hpp"
#include "tools/intercept/checks/record_masking.hpp"
#include "tools/intercept/checks/record_syntax.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/nodes/placeholders.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

/// The program that dash, bash or env could not find on PATH; empty if the line says no such thing.
std::string program_not_found(std::string_view line) {
  const bool is_env = line.starts_with("env: ") || line.starts_with("/usr/bin/env: ");
  const bool is_shell = line.ends_with(": not found") || line.ends_with(": command not found");
  if (is_env ? !line.ends_with(": No such file or directory") : !is_shell) return {};
  line = line.substr(0, line.rfind(": "));
  const std::size_t begin = line.rfind(": ");
  if (begin == std::string_view::npos || (!is_env && !line.contains("sh: "))) return {};
  return std::string(line.substr(begin + 2));
}

/// Knows the messages of OpenSSL (and so of Python, Node.js and curl), Go, Java and rustls.
bool rejects_new_certificate(std::string_view line) {
  const auto has = [line](std::string_view text) { return line.contains(text); };
  return has("NotYetValid") || has("NotValidYet") || has("certificate is not yet valid") ||
         (has("x509: certificate") && has(" is before "));
}

}  // namespace

void refuse_missing_program(const std::string& node, int status, const OutputTail& output) {
  constexpr int not_found = 127;
  if (status != not_found) return;
  for (const std::string& line : output.last(1)) {
    const std::string program = program_not_found(line);
    // A file in the node's own directory may have been lost to a fault.
    if (!program.empty() && !program.starts_with("./") && !program.starts_with("/node/"))
      throw tools::BadInput(fmt::format("{}: {} is not installed, or not on PATH (\"{}\")", node, program, line));
  }
}

void NodeOutput::read(Context& context, Program& program, Face& face) {
  StandardStreams& streams = program.streams();
  const std::vector<WrittenLine> lines = streams.log().take();
  std::size_t next = 0;
  for (const FailedProcess& process : program.take_failed_processes()) {
    while (next < std::min(process.lines_before, lines.size())) add_line(context, lines[next++], program, face);
    ends_.add_process(process, context.now());
  }
  while (next < lines.size()) add_line(context, lines[next++], program, face);
  if (streams.log().has_event()) return;  // each is read in a step of its own
  streams.log().end_if_whole([this](std::string_view text) { return reader_.is_whole(text); });
  for (const WrittenLine& line : streams.log().take()) add_line(context, line, program, face);

  streams.sdk().end_if_whole([](std::string_view text) { return text.ends_with('}') && open_braces(text) <= 0; });
  for (const WrittenLine& line : streams.sdk().take()) {
    if (config_.talks) break;
    const RecordReader::Records records = reader_.read(line);
    if (std::ranges::all_of(records, completes_setup))
      context.observe(Printed{config_.variables.masked(line.text)});  // the SDKs' events too
    add_records(context, records, {program, line.writer.process}, face);
  }
  if (!program.exit_code()) return;
  add_records(context, reader_.finish(), {program}, face);
  state_.end_process(context, face);
  lock_clients_ = {};
}

bool NodeOutput::is_event(std::string_view line) const {
  if (!config_.talks && has_state_marker(line)) return true;
  const auto is_about_lock = [this](const PrintedRecord& record) { return operations_.is_about_lock(record); };
  if (std::ranges::any_of(reader_.records_in(line), is_about_lock)) return true;
  const std::string text(line);
  return std::ranges::any_of(patterns_, [&](const LinePattern& each) { return each.match(text).has_value(); });
}

bool NodeOutput::is_inside_record(StandardStreams& streams) const {
  return reader_.is_inside_record(streams.log().unfinished_texts()) ||
         reader_.is_inside_record(streams.sdk().unfinished_texts());
}

std::optional<TestReport> NodeOutput::take_test_report(NodeId node, const std::string& home) const {
  const std::filesystem::path path = std::filesystem::path(home) / junit_file_of(config_, node);
  std::error_code failed;
  const std::string xml = is_regular_file(symlink_status(path, failed)) ? content_of(path) : "";
  if (xml.empty()) return tests_.result();
  resize_file(path, 0, failed);
  std::optional<TestReport> report = read_junit(config_.variables.masked(xml));
  if (!report)
    notes_.raise(doubts::record, node,
                 fmt::format("{} wrote no valid JUnit XML to {{junit}}, so only its exit status counts",
                             config_.names[node.value]));
  return report;
}

void NodeOutput::add_records(Context& context, const RecordReader::Records& records, const Printer& printer,
                             Face& face) {
  for (const PrintedRecord& printed : records) {
    const PrintedRecord record = masked_record(printed, config_.variables.secrets());
    if (record.kind == PrintedRecord::Kind::history_entry)
      if (const auto change = operations_.take(context, record))
        state_.set_holding(context, change->lock, change->process, change->holds, face);
    if (config_.talks) continue;
    if (record.kind == PrintedRecord::Kind::state) add_state_record(context, record, printer, face);
    if (std::optional<Asserted> assertion = assertion_in(record)) context.observe(*std::move(assertion));
    has_completed_setup_ = has_completed_setup_ || completes_setup(printed);
  }
}

void NodeOutput::add_state_record(Context& context, const PrintedRecord& printed, const Printer& printer, Face& face) {
  const std::string& name = config_.names[context.self().value];
  if (!printed.fields.is_object()) {
    notes_.raise(doubts::record, context.self(), fmt::format("{} printed a state record that is not valid JSON", name));
    return;
  }
  try {
    StateRecord record = read_state_record(printed.fields, notes_.has_server_zero());
    if (!record.warning.empty()) {
      notes_.raise(doubts::record, context.self(), fmt::format("{} printed {}", name, record.warning));
      return;
    }
    for (const auto& field : record.fields.items()) notes_.add_field(field.key());
    const auto* const raft = record.fact.as<spec::RaftRecord>();
    if (raft != nullptr && raft->id == "0") notes_.add_server_zero();
    if (raft != nullptr && state_.leaves_gap(*raft))
      notes_.warn(
          fmt::format(R"({} printed a "from" beyond its log and its "base"; the gap counts as a snapshot)", name));
    identify_lock_client(context, record, printer, face);
    state_.add_record(context, record, face);
  } catch (const InvalidRecord& error) {
    throw tools::BadInput(fmt::format("{} printed an invalid state record: {}. The record: {}", name, error.what(),
                                      excerpt_of(printed.text, 300)));
  }
}

void NodeOutput::identify_lock_client(Context& context, StateRecord& record, const Printer& printer, Face& face) {
  using enum spec::LockState;
  const auto* const printed = record.fact.as<spec::LockRecord>();
  if (printed == nullptr || !printed->client.empty()) return;
  if (printed->state != waiting && printed->state != held && printed->state != released) return;
  spec::LockRecord lock = *printed;
  const auto is_alive = [&](int process) { return printer.program.has_process(process); };
  for (const spec::LockRecord& release :
       lock_clients_.identify(lock, config_.names[context.self().value], printer.process, is_alive)) {
    context.observe(release);
    state_.set_holding(context, release.name, release.client, false, face);
  }
  record.fact = Message::of(std::move(lock));
}

void NodeOutput::add_line(Context& context, const WrittenLine& written, const Program& program, Face& face) {
  // Records and patterns are read from the line as it was printed. Reports get it without secrets.
  WrittenLine shown = written;
  shown.text = config_.variables.masked(written.text);
  const std::string& line = shown.text;
  context.observe(Printed{line});
  // A server such as gunicorn opens its port, and so ends the setup, before it loads the application.
  if (line.starts_with("ModuleNotFoundError: ") || line.starts_with("Error: Cannot find module "))
    blame_missing_image(config_, context.self(), line);
  const RecordReader::Records records = reader_.read(written);
  add_records(context, records, {program, written.writer.process}, face);
  if (config_.talks || records.empty() || records.back().kind == PrintedRecord::Kind::history_entry) {
    tail_.add(line);
    notes_.add_line(context.self(), line);
  }
  const NodePlan& plan = config_.plans.at(context.self());
  if (plan.kind != NodeKind::server) tests_.add_line(without_colors(line));
  // A probe is expected to fail, with whatever output.
  if (!plan.is_probe() && (records.empty() || !line.starts_with('{'))) ends_.add_line(shown, context.now());
  if (const std::string missing = program_not_found(line); !missing.empty() && !config_.talks)
    notes_.add_clue(fmt::format("{} tried to run {}, which is not installed", config_.names[context.self().value],
                                excerpt_of(missing, 100)));
  if (rejects_new_certificate(line)) {
    constexpr const char* advice = R"(a certificate is newer than the simulated date; set "system.start_date")";
    notes_.warn(advice);
    notes_.hint(context.self(), advice);
  }
  for (const LinePattern& pattern : patterns_) {
    std::optional<LinePattern::Match> match = pattern.match(written.text);
    if (!match) continue;
    notes_.add_match(match->fact.what);
    if (match->has_bad_term)
      notes_.raise(doubts::pattern, context.self(),
                   fmt::format(R"(the pattern "{}" captured a term that is not a number)", match->fact.what));
    match->fact.line = excerpt_of(line, 1000);
    const tools::SecretMask& secrets = config_.variables.secrets();
    for (std::string* const text : {&match->fact.index, &match->fact.value}) *text = secrets.masked_distinctly(*text);
    for (trace::Json& field : match->fields)
      if (field.is_string()) field = secrets.masked_distinctly(field.get<std::string>());
    for (const auto& field : match->fields.items()) notes_.add_field(field.key());
    state_.add_match(context, pattern.role(), *std::move(match), face);
  }
  if (face.role == Role::leader) notes_.add_leader();
}

}  // namespace orrery::programs
