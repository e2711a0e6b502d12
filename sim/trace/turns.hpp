// Turns: what a story of a run is made of: who came into which role, who went down and came back, what was done to
// whom, what was said and what broke. Whoever tells a run, in a report, in a file or on a page, tells it from them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/system.hpp"
#include "sim/plan/plan.hpp"
#include "sim/world/observer.hpp"

namespace orrery::trace {

struct Turn {
  enum class Kind : std::uint8_t { role, status, fault, note, violation, message, request, fact };

  Kind kind{};
  std::uint32_t in = 0;  ///< the event, counted from 0 since somebody watches
  Duration at{};
  NodeId node = no_node;  ///< no_node: about nobody alone
  std::string text;    ///< role: its name; status: its name; fault: its verb; violation: the claim; else what is told
  std::string detail;  ///< role: its rank with the letter; status: why; fault: `cut off n1`, as the page's buttons
                       ///< have it; violation: the evidence
  std::string told;    ///< fault: `n1 is cut off`
  const RoleSpec* role = nullptr;   ///< role: which; null: in none any more
  bool first = false;               ///< role: the node's first since it booted
  bool ends = false;                ///< fault: this is its end
  std::optional<Duration> until{};  ///< fault: when it ended
};

/// Whether the node stops with it.
[[nodiscard]] bool goes_down(const Turn& turn);

class Turns : public sim::Observer {
 public:
  /// `plan` outlives it.
  explicit Turns(const sim::Plan& plan) : plan_(plan), shown_(plan.nodes.size()) {}

  [[nodiscard]] const std::vector<Turn>& turns() const { return turns_; }
  /// In the words of the system: who is in which role, and of which rank.
  [[nodiscard]] std::string sentence_of(const Turn& turn) const;

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_face(const sim::World& world, NodeId node) override;
  /// Of programs, whose faces tell little: the facts that are worth drawing.
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override;
  void on_status(const sim::World& world, NodeId node, sim::Status status, std::string_view why) override;
  void on_violation(const sim::World& world, const sim::Violation& violation) override;
  void on_fault(const sim::World& world, const FaultNote& note) override;
  void on_note(const sim::World& world, std::string_view text) override;

 protected:
  Turn& add(const sim::World& world, Turn::Kind kind, NodeId node, std::string_view text, std::string_view detail = {});
  [[nodiscard]] const std::string& name(NodeId node) const { return plan_.nodes.at(node.value).name; }

 private:
  struct Shown {
    const RoleSpec* role = nullptr;
    std::string rank;
    bool operator==(const Shown&) const = default;
  };

  const sim::Plan& plan_;
  std::vector<Turn> turns_;
  std::vector<Shown> shown_;                      // by node: what it was last seen to be
  std::multimap<std::string, std::size_t> open_;  // by fault that lasts: its beginning; like ones end in their order
  std::uint32_t events_ = 0;
};

}  // namespace orrery::trace
