// The summary of a run in its report: the sentences of its key events (tools/render/events/key_events.hpp). This
// observer only decides which records are worth their time and memory.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/recorder.hpp"
#include "tools/render/events/state_records.hpp"

namespace orrery::tools {

/// A short run is recorded completely. Of a long one, and of unmodified binaries, it keeps only changes of role,
/// faults, scripted operations, declared facts and what is notable in state records, so such a summary lacks lost
/// messages.
class RunSummary final : public trace::Recorder {
 public:
  struct Line {
    Duration at{};
    std::string text;
    bool is_leading = true;  ///< it is among the few that a report has room for
  };
  /// `plan` outlives it. If all entries of `show` match, they and the faults are the leading lines.
  explicit RunSummary(const sim::Plan& plan, std::vector<std::string> show = {});

  /// In time order, and without the violation, which a report gives first. REQUIRES: finish() was called, and this
  /// was not, because it uses up the records.
  [[nodiscard]] std::vector<Line> lines();

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
               sim::SendId copy_of) override;
  void on_lost(const sim::World& world, sim::SendId send, sim::Link link, const Message& message, sim::Loss why,
               bool at_receiver) override;
  void on_face(const sim::World& world, NodeId node) override;
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override;
  void on_invoke(const sim::World& world, NodeId node, const orrery::Operation& operation) override;
  void on_finish(const sim::World& world, NodeId node, const Finish& finish) override;

 private:
  /// The part of a node's state that a summary can mention.
  struct RoleAndTerm {
    std::uint64_t boot = 0;
    const RoleSpec* role = nullptr;
    std::string term{};
    bool operator==(const RoleAndTerm&) const = default;
  };

  void take(const trace::TraceRecord& record);
  /// Counts an occurrence of a role or a type of fact in a long run. REQUIRES: `name` outlives this object.
  bool has_room_for(const sim::World& world, std::string_view name, bool is_worth_a_line);

  const System& system_;
  std::vector<std::string> show_;
  trace::TraceFile trace_;
  diagrams::StateRecordTranslator translator_{trace_};
  bool is_complete_;
  std::vector<RoleAndTerm> roles_;      // by node
  std::set<std::uint64_t> operations_;  // recorded ones that are in progress
  std::map<std::string_view, std::size_t> occurrences_;
  std::vector<Line> omissions_;
};

}  // namespace orrery::tools
