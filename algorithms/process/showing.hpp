// Showing: what a system keeps that deserves a picture of its own, declared so that a picture needs no knowledge of the
// algorithm: a log, as a table of numbered entries; stretches of time that facts begin and end, such as a lease; who
// waits for whom; how a service passes from one node to another; and a circle of hashes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/process/face.hpp"
#include "algorithms/process/options.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/tally.hpp"

namespace orrery {

/// One entry of a log, as a table shows it. Entries of one rank (a term, an epoch) have one colour.
struct LogCell {
  std::uint64_t rank = 0;
  std::string label;
  bool operator==(const LogCell&) const = default;
};

/// Which entries a process has: `first` to `last`, none if last < first; those up to `settled` are settled (committed,
/// stable ...) as far as the process knows.
struct LogExtent {
  std::uint64_t first = 1;
  std::uint64_t last = 0;
  std::uint64_t settled = 0;
};

/// The log that each server keeps. An entry that equals another of its index and rank is taken to end an equal log.
struct LogSpec {
  std::string settled;  ///< the word for settled entries: `committed`
  std::string rank;     ///< what an entry's rank is: `term`
  std::string letter;   ///< how a diagram abbreviates it: `T`
  /// Nothing: a process with this face keeps none.
  std::optional<LogExtent> (*extent)(const FaceBox& face) = nullptr;
  /// REQUIRES: the process has this entry.
  LogCell (*cell)(const Process& process, std::uint64_t index) = nullptr;
};

/// A stretch of time that facts begin and end. Two kinds: what a node believes (that it holds a lock), and what is so,
/// told by the node that decides it; a picture sets the one against the other.
struct IntervalSpec {
  std::string name;    ///< a word or two: `holds`
  bool truth = false;  ///< what is so, rather than what the node that observes it believes
  const Type* begins = nullptr;
  std::vector<const Type*> ends;  ///< none: each beginning ends the one before, as one state follows another
  std::string of;    ///< the field of all these facts that says of what (a lock, a key); empty: there is one
  std::string whom;  ///< the field that names the node it is about; empty: the one that observes the fact
  /// For so long the observer doubts that the node that `of` names is there: what a picture of members shows, the first
  /// that is declared as the mildest.
  bool doubt = false;
  bool single = false;  ///< who observes it has one at a time, whomever it is about: the next ends the one before
  bool wants = false;   ///< the node waits for what `of` names, and does not have it
};

/// Who has what, who waits for it, and the fact that somebody would wait for himself: a wait-for graph.
struct WaitSpec {
  IntervalSpec has;    ///< with `of` and `whom`
  IntervalSpec waits;  ///< likewise
  /// The field of all these facts that numbers what happened, since several nodes may tell the same; empty: one tells.
  std::string number;
  const Type* stuck = nullptr;  ///< who asked for `of` would wait for himself, and is refused
  std::string cycle;            ///< its field: nodes of which each waits for the next, the last for the first
};

/// A circle of hashes whose states a fact tells (ring_shown.hpp).
struct RingSpec {
  const Type* shown = nullptr;      ///< RingShown
  std::vector<std::string> claims;  ///< those whose verdicts belong below its picture
};

/// How the service that one node gives passes to another when the first fails: who noticed what, and where the time
/// went. Beliefs, fences and routes are intervals of the Showing, named here.
struct HandoverSpec {
  struct Phase {
    std::string name;  ///< a word: `detect`
    const Type* ends = nullptr;
  };
  std::string role;                   ///< of who serves
  const Type* request = nullptr;      ///< the message that asks for the service
  const Type* sign = nullptr;         ///< the message by which a node shows that it lives
  const Type* missed = nullptr;       ///< the fact that none came when one was due
  std::string whom;                   ///< its field that names the node, and that of the fact that ends the first phase
  std::string belief;                 ///< what a watcher believes of a node
  std::vector<std::string> beliefs;   ///< the words of it, the best first: as the labels of its facts have them
  std::string fence;                  ///< a node is being kept from serving
  std::string route;                  ///< whom a client asks
  std::vector<Phase> phases;          ///< in their order; the service is back when the last ends
  std::vector<std::string> claims{};  ///< those whose verdicts belong below its picture
  /// How many requests a node with these options serves in a second; 0: as many as come.
  std::uint64_t (*capacity)(const OptionValues& options) = nullptr;
};

/// What nodes measure of themselves, and what is said of them for it.
struct GaugesSpec {
  struct Line {
    std::string field;                    ///< of `sampled`: a number or a ratio
    std::vector<std::string> thresholds;  ///< options whose values a picture draws beside it
  };
  const Type* sampled = nullptr;
  const Type* state = nullptr;  ///< the fact that a node is in another state
  std::string whom;             ///< the field of both that names the node
  std::string state_field;      ///< of `state`: a word, one of those that go from the best to the worst
  std::vector<Line> lines;
};

/// The beginning or the end of an operation that nobody has asked its node for.
struct ToldOperation {
  std::string process;               ///< who does it there, one at a time
  std::string words;                 ///< `write x 1`
  std::optional<Outcome> outcome{};  ///< nothing: it begins
  Message result{};
};

struct System;

/// What a folder exports beside its System, if anything.
struct SystemSetup;

/// Returns the message without the secrets that it carries.
using Redaction = std::function<Message(const Message& message)>;

struct Showing {
  std::optional<LogSpec> log;              ///< if its servers keep one
  std::vector<IntervalSpec> intervals;     ///< for timelines
  std::optional<RingSpec> ring{};          ///< if it places keys on a circle
  std::optional<WaitSpec> waits{};         ///< if its clients wait for each other
  std::optional<HandoverSpec> handover{};  ///< if one node serves, and another takes over
  std::optional<GaugesSpec> gauges{};      ///< if its nodes measure themselves
  std::vector<const Type*> refusals{};  ///< facts that a node said no to somebody, who learns it from its next message
  /// What a server has collected of what it strives for, such as votes; nothing: it strives for none. Null: for all.
  std::optional<Tally> (*tally)(const Process& process) = nullptr;
  /// What a fact tells of such an operation; null: none does.
  std::optional<ToldOperation> (*told_operation)(const Message& fact) = nullptr;
  std::vector<const Type*> renewals{};  ///< facts that a lease was extended, which explain why its interval lasts
  /// For the messages in traces and diagrams. Null, or returns an empty function, if a run has no secrets.
  Redaction (*redaction)(const SystemSetup& setup) = nullptr;
};

/// What there is to show of a system besides what it declares; nothing for one that declares none.
[[nodiscard]] const Showing& showing_of(const System& system);

/// Where a Showing contradicts itself or its system, in words; empty: nowhere.
[[nodiscard]] std::vector<std::string> check_showing(const System& system, const Showing& showing);

}  // namespace orrery
