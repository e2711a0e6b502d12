// The outputs that most commands need: a trace, the records for a diagram, and lines of text.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/trace/trace_writer.hpp"
#include "tools/engine/executor/executor.hpp"

namespace orrery::tools {

using LineSink = std::function<void(std::string_view line)>;

/// The overrides as the header of a trace lists them: `path=value`.
[[nodiscard]] std::vector<std::string> settings_of(const Overrides& overrides);
[[nodiscard]] trace::TraceHeader header_of(const sim::Plan& plan, const Overrides& overrides);

/// The lines of a trace file, including what the code under test prints.
class TraceOutput final : public Output {
 public:
  TraceOutput(Overrides overrides, LineSink sink) : overrides_(std::move(overrides)), sink_(std::move(sink)) {}

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override;
  void finish(const sim::RunResult& result) override { writer_->finish(result); }
  void receive(std::string_view bytes) override { sink_(bytes); }
  void on_death(const Death& death, const sim::RunResult& result) override;

 private:
  Overrides overrides_;
  LineSink sink_;
  std::optional<trace::TraceWriter> writer_;
};

/// The records of a run, as far as `reach` goes.
class RecordOutput final : public Output {
 public:
  using Sink = std::function<void(trace::TraceRecord record)>;
  explicit RecordOutput(Sink sink, trace::Reach reach = {}) : sink_(std::move(sink)), reach_(reach) {}

  /// The time up to which the run was recorded, if it had more events than `reach` allows.
  [[nodiscard]] std::optional<trace::TraceTime> full_at() const { return full_at_; }

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override;
  void finish(const sim::RunResult& result) override;
  void receive(std::string_view bytes) override;
  void on_death(const Death& death, const sim::RunResult& result) override;

 private:
  Sink sink_;
  trace::Reach reach_;
  std::optional<trace::TraceTime> full_at_;
  // In the child:
  std::optional<Sender> sender_;
  std::optional<trace::Recorder> recorder_;
  std::string message_;
};

enum class Delivery : bool { buffered, line_by_line };

/// The lines that a `Writer` makes: an observer that is constructed from a plan and a LineSink, and may have finish().
template <class Writer>
class LineOutput final : public Output {
 public:
  LineOutput(LineSink sink, Delivery delivery) : sink_(std::move(sink)), delivery_(delivery) {}

  [[nodiscard]] sim::Observer& start(const sim::Plan& plan, Sender sender) override {
    return writer_.emplace(plan, [this, sender](std::string_view line) {
      sender.send(line);
      if (delivery_ == Delivery::line_by_line) sender.flush();
    });
  }
  void finish(const sim::RunResult&) override {
    if constexpr (requires { writer_->finish(); }) writer_->finish();
  }
  void receive(std::string_view bytes) override { sink_(bytes); }

 private:
  LineSink sink_;
  Delivery delivery_;
  std::optional<Writer> writer_;
};

}  // namespace orrery::tools
