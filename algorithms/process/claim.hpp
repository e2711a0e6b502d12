// Claims: what an algorithm promises, judged after every event. A Judge keeps the ghost state that a family of claims
// shares (who led each term, a hash of each committed prefix) as a value that forks with the world, and judges the
// claims of its list one by one. A claim counts how often it was really judged, so that a vacuous one is seen.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "algorithms/process/deadline.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/process/face.hpp"
#include "algorithms/process/meaning.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/recycled.hpp"

namespace orrery {

enum class ClaimKind : std::uint8_t {
  always,      ///< of every state
  step,        ///< of every state and the one before it
  eventually,  ///< is true at least once within a bound after the faults have stopped; it may end again
  sometimes,   ///< some run of a campaign reaches it
};
inline constexpr const auto& claim_kind_names = enum_names<ClaimKind>;

/// A claim as users see it.
struct ClaimInfo {
  std::string_view name;  ///< dotted: family, then the words
  ClaimKind kind;
  std::string_view about;  ///< one sentence, with its source
  Duration within{};       ///< eventually: the shortest default deadline; see Judge::deadline_terms()
  /// The condition (needs.hpp) without which there is nothing to check, such as `reads=lease`. Empty: none.
  std::string_view needs{};
  /// It falls at a mistake's cause, before the harm. A scenario that expects another claim to be violated wants to see
  /// that harm, and is not judged by this one. Those of the bundle `reference` also give way to a mutant that is listed
  /// for another claim.
  bool early = false;
  /// sometimes: which faults, load or options lead there, as a scenario has them; for whoever never got there.
  std::string_view reached_by{};
  /// For pictures and sheets, in a few words of plain English. Empty: `about` is short enough.
  std::string_view title{};
};

constexpr ClaimInfo titled(std::string_view title, ClaimInfo info) {
  info.title = title;
  return info;
}
/// What pictures and sheets call it: its title, or the sentence without full stop and source.
[[nodiscard]] constexpr std::string_view title_of(const ClaimInfo& info) {
  if (!info.title.empty()) return info.title;
  std::string_view sentence = info.about;
  if (sentence.ends_with('.')) sentence.remove_suffix(1);
  if (sentence.ends_with(')')) sentence = sentence.substr(0, sentence.rfind(" ("));
  return sentence;
}

/// A claim that some run of a campaign reaches, with what leads there.
constexpr ClaimInfo sometimes_claim(std::string_view name, std::string_view about, std::string_view reached_by,
                                    std::string_view needs = {}) {
  return {name, ClaimKind::sometimes, about, {}, needs, false, reached_by};
}

/// A rule of a reference: every step is one that it allows.
constexpr ClaimInfo rule_claim(std::string_view name, std::string_view title, std::string_view about,
                               std::string_view needs = {}) {
  return {name, ClaimKind::step, about, {}, needs, true, {}, title};
}

/// What any system whose operations have a model (history.hpp) may claim; the host judges it.
inline constexpr ClaimInfo linearizable_claim =
    titled("Operations are linearizable",
           ClaimInfo{"linearizable", ClaimKind::always,
                     "client operations can be ordered so that each takes effect between its invocation and its "
                     "response, and every result is correct (Herlihy and Wing)"});

/// What happened, as a claim sees it.
enum class EventKind : std::uint8_t { start, deliver, timer, durable, arrival, fault };
inline constexpr const auto& event_kind_names = enum_names<EventKind>;

/// Read access to the rest of the world, for evidence and for claims about several nodes.
class WorldView {
 public:
  virtual ~WorldView() = default;
  [[nodiscard]] virtual std::uint32_t node_count() const = 0;
  [[nodiscard]] virtual std::string_view name(NodeId node) const = 0;
  /// The process as it is, or was when it went down. REQUIRES: the node has booted, as every node that is up() has.
  [[nodiscard]] virtual const Process& process(NodeId node) const = 0;
  [[nodiscard]] virtual bool up(NodeId node) const = 0;
  /// What would surely survive a crash of the node now: the truth, not what a lying disk told.
  [[nodiscard]] virtual Lsn truly_durable(NodeId node) const = 0;
  /// Whether faults that are in force part the two, or keep one of them from its work: it is down, paused or cut off,
  /// or its disk does not answer. Of a node and itself: whether they keep it from its work. One that halts though
  /// nothing is wrong with its disk does so by itself.
  [[nodiscard]] virtual bool parted(NodeId a, NodeId b) const { return !up(a) || !up(b); }
  /// Whether a timer of the node was due before now and has not fired: its process runs late, as a busy one does.
  [[nodiscard]] virtual bool timer_is_late(NodeId) const { return false; }
};

/// What the host handed to a process in an event, besides a message, so that a judge need not take its word for it.
struct Inputs {
  Monotonic now{};  ///< the node's clocks
  Wall wall{};
  Lsn appended{};                        ///< the end of its journal before the event
  TimerId timer{};                       ///< timer
  Lsn durable{};                         ///< durable
  const Operation* operation = nullptr;  ///< arrival
  const Durable* journal = nullptr;      ///< start: as it was read back
};

/// One event and what it did to the node it touched.
struct Step {
  EventKind kind;
  NodeId node;
  std::uint64_t event;
  Duration now;            ///< true simulated time since the beginning
  NodeId from;             ///< deliver: the sender
  const Message* message;  ///< deliver: what arrived; else null
  const Process& process;  ///< after the event
  const FaceBox& before;
  const FaceBox& after;
  bool face_changed;
  std::span<const Effect> effects;
  const WorldView& world;
  Inputs inputs{};  ///< of a fault there are none
};

/// The marks of a judge's claims, by their position in claims().
class Verdicts {
 public:
  struct Mark {
    std::uint64_t checks = 0;
    bool holds = false;    ///< eventually: as last judged. sometimes: reached
    bool ignored = false;  ///< left out by the scenario
    bool broken = false;   ///< always, step: was false once
    bool excused = false;  ///< eventually: nothing is promised now
    bool has_held = false;  ///< eventually: was true once
    bool is_named = false;  ///< see is_named()
    bool operator==(const Mark&) const = default;
  };
  struct Broken {
    std::size_t claim;  // layout: allow size_t-member, an index, never encoded
    NodeId node;
    std::string evidence;
    ViolationCitations cites{};
  };
  struct Commit {
    NodeId client;
    Message command;
  };

  explicit Verdicts(std::vector<Mark> marks) : marks_(std::move(marks)) {}

  /// Whether the scenario names this invariant by itself. A checker that skips an invariant because the options do not
  /// promise it must evaluate it then.
  template <class Claim>
  [[nodiscard]] bool is_named(Claim claim) const {
    return marks_[static_cast<std::size_t>(claim)].is_named;
  }

  /// Judges an always or step claim once. `evidence` is called only when it is broken, and returns what was seen:
  /// a string or a CitedEvidence.
  template <class Evidence>
  void check(std::size_t claim, bool holds, NodeId node, Evidence&& evidence) {
    ++marks_[claim].checks;
    if (!holds) [[unlikely]]
      note_violation(claim, node, std::forward<Evidence>(evidence));
  }
  /// The same for a claim that its family names by an enum in the order of claims(); so hold() and reach().
  template <class Claim, class Evidence>
  requires std::is_enum_v<Claim>
  void check(Claim claim, bool holds, NodeId node, Evidence&& evidence) {
    check(static_cast<std::size_t>(claim), holds, node, std::forward<Evidence>(evidence));
  }
  template <class Claim>
  requires std::is_enum_v<Claim>
  void hold(Claim claim, bool holds) { hold(static_cast<std::size_t>(claim), holds); }
  template <class Claim>
  requires std::is_enum_v<Claim>
  void reach(Claim claim, bool reached) { reach(static_cast<std::size_t>(claim), reached); }
  template <class Claim>
  requires std::is_enum_v<Claim>
  void excuse(Claim claim) { excuse(static_cast<std::size_t>(claim)); }
  /// Judges an eventually claim: whether it holds now.
  void hold(std::size_t claim, bool holds) {
    ++marks_[claim].checks;
    marks_[claim].holds = holds;
    marks_[claim].has_held |= holds;
    marks_[claim].excused = false;
  }
  /// Nothing is promised as things are, so that an eventually claim neither holds nor falls: its time begins when
  /// hold() says something of it again.
  void excuse(std::size_t claim) { marks_[claim].excused = true; }
  /// A sometimes claim is judged; true: reached, for good.
  void reach(std::size_t claim, bool reached) {
    ++marks_[claim].checks;
    if (reached) marks_[claim].holds = true;
  }
  /// For a property that a checker has appended to its claims() during the run. It is ignored if `like` is. Returns its
  /// position. REQUIRES: it is not a liveness property.
  std::size_t add_like(std::size_t like) {
    marks_.push_back({.ignored = marks_[like].ignored});
    return marks_.size() - 1;
  }
  /// Reports that a client's command has just taken effect. This is optional: it gives the linearizability checker an
  /// order to verify before it searches for one.
  void commit(NodeId client, const Message& command) {
    if (commits_) commits_->push_back({client, command});
  }
  /// For the simulator: the commits that it has not read yet. They are collected only while this has a value.
  [[nodiscard]] std::optional<std::vector<Commit>>& commits() { return commits_; }
  [[nodiscard]] bool has_commits() const { return commits_ && !commits_->empty(); }
  [[nodiscard]] std::span<const Mark> marks() const { return marks_; }
  [[nodiscard]] std::span<Mark> marks() { return marks_; }
  /// The first that broke: the others, perhaps of the same event, have their marks.
  [[nodiscard]] const std::optional<Broken>& broken() const { return broken_; }

 private:
  template <class Evidence>
  void note_violation(std::size_t claim, NodeId node, Evidence&& evidence) {
    if (marks_[claim].ignored) return;
    marks_[claim].broken = true;
    if (broken_) return;
    CitedEvidence cited{std::forward<Evidence>(evidence)()};
    broken_.emplace(Broken{claim, node, std::move(cited.text), std::move(cited.cites)});
  }

  std::vector<Mark> marks_;
  std::optional<Broken> broken_;
  std::optional<std::vector<Commit>> commits_;
};

class Remembered;

class Judge : public Recycled {
 public:
  virtual ~Judge() = default;
  [[nodiscard]] virtual std::span<const ClaimInfo> claims() const = 0;
  /// Whether this judge wants to see the step: asked first, so that a world whose ghost state is shared with a fork is
  /// not copied for nothing.
  [[nodiscard]] virtual bool concerns(const Step& step) const = 0;
  /// REQUIRES: concerns(step).
  virtual void judge(const Step& step, Verdicts& verdicts) = 0;
  [[nodiscard]] virtual std::unique_ptr<Judge> clone() const = 0;
  /// A check that is too slow for every event may be deferred. If one still is when the run ends, run_deferred_checks()
  /// is called.
  [[nodiscard]] virtual bool has_deferred_checks() const { return false; }
  virtual void run_deferred_checks(Verdicts&) {}
  /// What keeps an eventually claim, by its place in claims(), from being true now: asked when its time is over. Empty:
  /// nothing beyond what the claim says.
  [[nodiscard]] virtual std::string why_not(std::size_t, const WorldView&, Duration) const { return {}; }
  /// Notes what it remembers that may decide an always or step claim later, and that the nodes' states do not tell
  /// (exploring.hpp). False: "cannot"; a search then has to keep apart all orders of the steps that concern it.
  virtual bool recall(Remembered&) const { return false; }
  /// What a liveness property, by its position in claims(), may have to wait for after the faults. Its default deadline
  /// is the sum of these, or ClaimInfo::within if that is longer.
  [[nodiscard]] virtual DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays&) const { return {}; }
};

}  // namespace orrery
