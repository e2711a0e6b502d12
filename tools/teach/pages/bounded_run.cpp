// Trace records are counted as they arrive. When they exceed the limit, less detail is kept, both of the stored records
// and of all later ones.
#include "tools/teach/pages/bounded_run.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "algorithms/catalog.hpp"
#include "sim/trace/record_bytes.hpp"
#include "sim/trace/recorder.hpp"
#include "tools/search/runs/drawn_run.hpp"
#include "tools/search/runs/tracing.hpp"
#include "tools/teach/pages/load_sieve.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t kRecordMemory = 220;              // without its clock
constexpr std::size_t kMemoryBeforeSieve = 30'000'000;  // more does not improve a load diagram

bool is_of_message(const trace::TraceRecord& record) {
  return std::holds_alternative<trace::Sent>(record.what) || std::holds_alternative<trace::Delivered>(record.what) ||
         std::holds_alternative<trace::Lost>(record.what);
}

class RecordKeeper {
 public:
  /// `less` is what to keep if the whole trace does not fit.
  RecordKeeper(trace::TraceFile& trace, std::size_t memory, KeptOfRun less)
      : header_(trace.header), records_(trace.records), memory_(memory), less_(less) {}

  void add(const trace::TraceRecord& record) {
    if (sieve_) return sieve_->add(record);
    if (kept_ != KeptOfRun::beginning) keep(record);
  }
  void keep(trace::TraceRecord record) {
    if (kept_ == KeptOfRun::beginning || (!has_messages_ && is_of_message(record))) return;
    if (kept_ == KeptOfRun::without_clocks) record.clock = std::vector<std::uint64_t>();
    clocks_ += record.clock.size() * sizeof(std::uint64_t);
    if (const auto* sent = std::get_if<trace::Sent>(&record.what)) contents_ += sent->body.text().size();
    records_.push_back(std::move(record));
    if (records_.size() * kRecordMemory + clocks_ > memory_ || contents_ > memory_) keep_less();
  }
  [[nodiscard]] KeptOfRun kept() const { return kept_; }
  [[nodiscard]] bool has_messages() const { return has_messages_; }

 private:
  void keep_less() {
    kept_ = less_;
    if (less_ == KeptOfRun::load) {
      LoadSieve& sieve = sieve_.emplace(header_, records_);
      for (const trace::TraceRecord& each : std::exchange(records_, {})) sieve.add(each);
      return;
    }
    for (trace::TraceRecord& each : records_) each.clock = std::vector<std::uint64_t>();
    clocks_ = 0;
    if (contents_ > memory_) {
      std::erase_if(records_, is_of_message);
      contents_ = 0;
      has_messages_ = false;
    }
    if (records_.size() * kRecordMemory <= memory_) return;
    kept_ = KeptOfRun::beginning;
    records_.back() = {records_.back().event, records_.back().time, {}, {}, trace::RunEnded{}};
  }

  const trace::TraceHeader& header_;
  std::vector<trace::TraceRecord>& records_;
  std::size_t memory_;
  KeptOfRun less_;
  KeptOfRun kept_ = KeptOfRun::all;
  bool has_messages_ = true;
  std::size_t clocks_ = 0;    // memory used by vector clocks
  std::size_t contents_ = 0;  // memory used by the contents of messages
  std::optional<LoadSieve> sieve_;
};

BoundedRun kept_run(const sim::Plan& plan, const RunSpec& spec, std::size_t memory) {
  trace::TraceFile trace{header_of(plan, {}), {}, {}};
  RecordKeeper keeper(trace, memory, KeptOfRun::without_clocks);
  RecordOutput output([&](trace::TraceRecord record) { keeper.keep(std::move(record)); });
  sim::RunResult result = Executor(silent_process()).run(plan, spec, {&output}).result;
  return {diagrams::recording_of(std::move(trace)), std::move(result), keeper.kept(), keeper.has_messages()};
}

/// Filters the records in the process of the run, so that few have to leave it. An empty message says that some were
/// dropped.
class SievedOutput final : public Output {
 public:
  SievedOutput(const sim::Plan& plan, std::size_t memory)
      : trace_{header_of(plan, {}), {}, {}}, keeper_(trace_, memory, KeptOfRun::load) {}

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override {
    sender_ = sender;
    return recorder_.emplace(plan, showing_of(*plan.system),
                             [this](const trace::TraceRecord& record) { keeper_.add(record); });
  }
  void finish(const sim::RunResult& result) override {
    recorder_->finish(result);
    std::string bytes;
    for (const trace::TraceRecord& record : trace_.records) {
      bytes.clear();
      trace::append_bytes(bytes, record);
      sender_->send(bytes);
    }
    if (keeper_.kept() == KeptOfRun::load) sender_->send("");
  }
  void receive(std::string_view bytes) override {
    if (bytes.empty())
      kept_ = KeptOfRun::load;
    else
      trace_.records.push_back(trace::record_from(bytes));
  }

  [[nodiscard]] BoundedRun take(sim::RunResult result) {
    return {diagrams::recording_of(std::move(trace_)), std::move(result), kept_};
  }

 private:
  trace::TraceFile trace_;
  KeptOfRun kept_ = KeptOfRun::all;
  // In the child:
  RecordKeeper keeper_;
  std::optional<Sender> sender_;
  std::optional<trace::Recorder> recorder_;
};

/// Returns nothing if the run killed its process.
std::optional<BoundedRun> sieved_run(const sim::Plan& plan, std::size_t memory) {
  SievedOutput output(plan, memory);
  Execution execution = Executor(silent_process()).run(plan, spec_of(plan), {&output});
  if (execution.death) return std::nullopt;
  return output.take(std::move(execution.result));
}

}  // namespace

BoundedRun bounded_run(const sim::Plan& plan, const Drawing& own, std::size_t memory) {
  std::optional<BoundedRun> sieved;
  if (own.view->name == "load") sieved = sieved_run(plan, std::min(memory, kMemoryBeforeSieve));
  BoundedRun run = sieved ? *std::move(sieved) : kept_run(plan, spec_of(plan), memory);
  const std::optional<RunSpec> further = continuation(plan, spec_of(plan), run.result, own);
  if (!further || run.kept != KeptOfRun::all) return run;
  BoundedRun followed = kept_run(unjudged(plan), *further, memory);
  if (followed.kept == KeptOfRun::all)
    run.recording = with_fall(plan, spec_of(plan), std::move(followed.recording.trace), run.recording.trace);
  return run;
}

}  // namespace orrery::tools
