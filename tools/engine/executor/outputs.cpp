// When a run kills its process, the parent adds the last records: where that happened, and why.
#include "tools/engine/executor/outputs.hpp"

#include <cstdio>

#include "sim/trace/record_bytes.hpp"
#include "tools/base/console/version.hpp"

namespace orrery::tools {
namespace {

// The first byte of a message of RecordOutput.
constexpr char record_tag = 'r';
constexpr char full_at_tag = 'f';

trace::TraceOrigin trace_origin_of(const sim::Plan& plan, const Overrides& overrides) {
  return {build_name(), plan.seed, settings_of(overrides), showing_of(*plan.system)};
}

}  // namespace

std::vector<std::string> settings_of(const Overrides& overrides) {
  std::vector<std::string> settings = overrides.set;
  for (const std::string& fault : overrides.faults) settings.push_back("faults+=" + fault);
  return settings;
}

trace::TraceHeader header_of(const sim::Plan& plan, const Overrides& overrides) {
  return trace::header_of(plan, trace_origin_of(plan, overrides));
}

sim::Observer& TraceOutput::start(const sim::Plan& plan, Sender sender) {
  static_cast<void>(new_output());  // from here on, stdout is captured too
  return writer_.emplace(
      plan, trace_origin_of(plan, overrides_), [sender](std::string_view line) { sender.send(line); }, new_output);
}

void TraceOutput::on_death(const Death& death, const sim::RunResult& result) {
  for (const std::string& line : trace::lines_of_death(death.at, death.unread_output, result.failure)) sink_(line);
}

sim::Observer& RecordOutput::start(const sim::Plan& plan, Sender sender) {
  sender_ = sender;
  const auto send = [this](const trace::TraceRecord& record) {
    std::fflush(stdout);  // if the next event crashes, the report should have what was printed
    message_.assign(1, record_tag);
    trace::append_bytes(message_, record);
    sender_->send(message_);
  };
  return recorder_.emplace(plan, showing_of(*plan.system), send, reach_);
}

void RecordOutput::finish(const sim::RunResult& result) {
  recorder_->finish(result);
  if (const auto time = recorder_->full_at()) sender_->send(full_at_tag + std::to_string(*time));
}

void RecordOutput::receive(std::string_view bytes) {
  if (bytes.front() == record_tag)
    sink_(trace::record_from(bytes.substr(1)));
  else
    full_at_ = std::stoll(std::string(bytes.substr(1)));
}

void RecordOutput::on_death(const Death& death, const sim::RunResult& result) {
  for (trace::TraceRecord& record : trace::records_of_death(death.at, result.failure)) sink_(std::move(record));
}

}  // namespace orrery::tools
