// The failure signature ("signature"): how a node came to violate a property, without node names, times or numbers, so
// that the same bug gives the same signature for every seed. It serves the purpose that a stack trace does for a crash.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/world/observer.hpp"

namespace orrery::campaign {

/// The role of clients and jobs. Any other node has a role of its system, or else the name of its group: `coordinator`.
inline constexpr std::string_view client_role = "client";

/// Begins the last part of a signature that quotes a program's output (Remarks::signature).
inline constexpr std::string_view output_mark = "output: ";
[[nodiscard]] inline bool quotes_output(const std::vector<std::string>& signature) {
  return !signature.empty() && signature.back().starts_with(output_mark);
}

/// The signature without a cause or a program's output, and without the "(copy)" or "(late)" mark on its last
/// message.
[[nodiscard]] std::vector<std::string> without_mark(std::vector<std::string> signature);

/// Observes a run and computes its signature, which has at most two parts, in this order:
/// - how the node acquired its role: `candidate -> leader: deliver RequestVoteReply`; omitted if the role never
///   changed;
/// - the event that violated the property: `deliver AppendEntries at follower`, `timer at candidate`, `fault`. A
///   message is marked if it is a duplicate or was overtaken by a later one from its sender: `deliver AppendEntries
///   (late) at follower`.
/// If no node is involved, as with a violated liveness property, the signature is `at the end`.
class SignatureObserver final : public sim::Observer {
 public:
  explicit SignatureObserver(const sim::Plan& plan);

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
               sim::SendId copy_of) override;
  void on_face(const sim::World& world, NodeId node) override;
  void on_violation(const sim::World& world, const sim::Violation& violation) override;

  /// The signature of the violation or, if there was none, of the last event.
  [[nodiscard]] std::vector<std::string> signature() const;

 private:
  struct Place {
    std::string role;  // the node's first matching role; empty: none
    std::string came;  // how it acquired that role
  };
  [[nodiscard]] std::string role_of(const sim::World& world, NodeId node) const;
  /// The mark for an arriving message: " (copy)", " (late)" or nothing.
  std::string_view how_it_came(const sim::Event& event);

  const sim::Plan& plan_;
  std::vector<Place> places_;
  std::map<std::pair<NodeId, NodeId>, std::uint64_t> latest_;  // the newest message delivered on each link
  std::map<std::uint64_t, std::uint64_t> copies_;              // from a duplicate to its original
  std::set<std::uint64_t> delivered_;                          // duplicated messages that were delivered at least once
  std::string event_;                                          // deliver AppendEntries
  std::string_view mark_;                                      // " (copy)", " (late)" or empty
  std::string before_;                                         // the node's role before the event
  std::string came_;                                           // and how it acquired that role
  bool at_the_end_ = false;
};

}  // namespace orrery::campaign
