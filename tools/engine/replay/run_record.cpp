// Each checkpoint comes a quarter later than the one before, so a run of a million events has about 60.
#include "tools/engine/replay/run_record.hpp"

#include <array>
#include <chrono>
#include <utility>

#include "sim/plan/backend.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/signature/cause.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t checkpoint_digits = 8;
constexpr std::chrono::minutes recording_time_max{10};
/// The first byte of a message from the child is an index here, or the size of this array for a checkpoint.
constexpr std::array input_lists{&InputLog::looked_up, &InputLog::listed, &InputLog::commands, &InputLog::secrets};

Executor recording_executor() {
  return Executor({.time = recording_time_max, .interrupted = InterruptWatch::interrupted, .captures_stdout = true});
}

/// Replaces the signature by the failure's cause, if it has one.
void record_cause(const sim::Plan& plan, const sim::RunResult& failed, SavedOrigin& origin) {
  const std::optional<campaign::FailureCause> cause = campaign::find_cause(plan, failed, [](const sim::Plan& changed) {
    return recording_executor().run(changed, spec_of(changed)).result;
  });
  if (cause && !InterruptWatch::interrupted()) origin.signature = cause->text();
}

}  // namespace

sim::Observer& RunRecord::start(const sim::Plan&, Sender sender) {
  sender_ = sender;
  if (logs_inputs_) input_log().emplace();
  return *this;
}

void RunRecord::on_event(const sim::World& world, const sim::Event&) {
  if (world.events() < next_event_ || !sender_) return;
  next_event_ += next_event_ / 4 + 1;
  sender_->send(static_cast<char>(input_lists.size()) + to_string(world.digest()).substr(0, checkpoint_digits) +
                std::to_string(world.now().count()));
}

void RunRecord::finish(const sim::RunResult&) {
  const InputLog log = std::exchange(input_log(), std::nullopt).value_or(InputLog());
  for (std::size_t list = 0; sender_ && list < input_lists.size(); ++list)
    for (const std::string& path : log.*input_lists.at(list)) sender_->send(static_cast<char>(list) + path);
}

void RunRecord::receive(std::string_view bytes) {
  const std::size_t list = static_cast<unsigned char>(bytes.front());
  const std::string text(bytes.substr(1));
  if (list < input_lists.size())
    (inputs_.*input_lists.at(list)).insert(text);
  else
    checkpoints_.push_back({std::stoll(text.substr(checkpoint_digits)), text.substr(0, checkpoint_digits)});
}

sim::RunResult record_run(const sim::Plan& plan, RunRecord& record, SavedOrigin& origin) {
  sim::RunResult result = recording_executor().run(plan, spec_of(plan), {&record}).result;
  origin.build = build_name();
  if (result.violation) origin.claim = result.violation->claim;
  origin.signature = result.remarks.signature;
  origin.digest = to_string(result.digest);
  origin.checkpoints = record.checkpoints();
  origin.files = input_states(record.inputs());
  if (sim::backend_of(*plan.system).runs_binaries) origin.machine = machine_states();
  return result;
}

void save_failure(const std::filesystem::path& path, const std::string& text, const scenario::Scenario& like,
                  OriginalScenario original) {
  const sim::Plan plan = scenario_from(scenario::parse_json(text), like).plan;
  SavedOrigin origin{.original = std::move(original), .build = build_name()};
  note_own_output(path);
  if (!plan.saved_violation.empty() && !InterruptWatch::interrupted()) {
    RunRecord record(RunRecord::Inputs::logged);
    SavedOrigin recorded = origin;
    const sim::RunResult result = record_run(plan, record, recorded);
    const std::string& saved = plan.saved_violation.front();
    if (!result.interrupted &&
        (result.violation ? result.violation->claim == saved : result.failure.starts_with(saved))) {
      origin = std::move(recorded);
      record_cause(plan, result, origin);
    }
  }
  const SavedTexts texts = with_origin(text, origin);
  write_output(path, OutputKind::saved_failure, texts.scenario);
  if (path.extension() == ".json")  // not for /dev/stdout
    write_output(manifest_path(path), OutputKind::manifest, texts.manifest);
}

}  // namespace orrery::tools
