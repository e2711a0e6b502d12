// Names events of a run, as the author of a diagram does. Scenarios are kept for ever and labels may change, so a
// pattern matches only what is stable: the names of types, nodes, roles, operations and faults, and values of fields.
//
//   pattern = term { "or" term }
//   term    = an event of the condition language (sim/language/condition.hpp)
//           | name ["*"] [ tests ] [ ordinals ] ( link | { value } ) [ "by" nodes ]
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/language/condition.hpp"
#include "tools/render/events/event_graph.hpp"

namespace orrery::diagrams {

class EventPattern {
 public:
  /// Throws sim::ValueError.
  explicit EventPattern(std::string_view text);

  [[nodiscard]] EventSet matches(const EventGraph& graph) const;
  /// As JSON pointers: "/leader_commit".
  [[nodiscard]] std::set<std::string> tested_fields() const;
  /// Why one of its terms matches nothing; empty if each matches.
  [[nodiscard]] std::string mismatch(const EventGraph& graph) const;

  struct Term {
    sim::MessagePattern name{};       ///< without a type, it matches any name
    std::optional<sim::Atom> atom{};  ///< nullopt for a bare name
    std::optional<sim::LinkPattern> link{};
    std::optional<sim::Nodes> by{};
    std::vector<std::string> values{};  ///< each is a node of the event, or a word in one of its fields
  };

 private:
  std::vector<Term> terms_;
};

/// The bare names that match the event, the most general first. A message also has those of the messages in its fields.
[[nodiscard]] std::vector<std::string> names_of(const EventGraph& graph, Index event);

/// What a kind of event is called in messages. Where several kinds spell a name alike, it means the first in this list.
struct NamedKind {
  Event::Kind kind;
  std::string_view heading;
};
inline constexpr NamedKind named_kinds[]{{Event::Kind::invoke, "operations"}, {Event::Kind::fault, "faults"},
                                         {Event::Kind::role, "roles"},        {Event::Kind::fact, "facts"},
                                         {Event::Kind::message, "messages"},  {Event::Kind::status, "statuses"},
                                         {Event::Kind::timer, "timers"}};
[[nodiscard]] bool is_of_kind(const EventGraph& graph, Index event, const NamedKind& kind);

}  // namespace orrery::diagrams
