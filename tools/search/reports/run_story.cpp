// The end of a fault is reported on the same line as its start.
#include "tools/search/reports/run_story.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/ring_shown.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/trace/reading.hpp"
#include "sim/trace/run_header.hpp"
#include "sim/world/world.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {

using trace::Turn;

namespace {

/// One line for each term that had several candidates and no leader.
std::vector<RunStory::Line> split_vote_lines(const trace::Turns& turns) {
  struct Election {
    Duration at{};
    std::set<std::string> candidates{};
    bool is_won = false;
  };
  std::map<std::string, Election> elections;  // by term
  for (const Turn& turn : turns.so_far()) {
    if (turn.kind != Turn::Kind::role || turn.detail.empty()) continue;
    Election& election = elections[turn.detail];
    election.is_won = election.is_won || turn.style == trace::RoleStyle::active;
    if (turn.text != "candidate") continue;
    if (election.candidates.empty()) election.at = turn.at;
    election.candidates.insert(turns.name(turn.node.value));
  }
  std::vector<RunStory::Line> lines;
  for (const auto& [term, election] : elections) {
    if (election.is_won || election.candidates.size() < 2) continue;
    const std::string number(std::ranges::find_if(term, sim::is_digit), term.end());
    lines.push_back({election.at, fmt::format("{} are candidates in term {}, and none is elected",
                                              fmt::join(election.candidates, ", "), number)});
  }
  return lines;
}

}  // namespace

RunStory::RunStory(const sim::Plan& plan)
    : Recorder(plan, {}, [this](const trace::TraceRecord& record) { take(record); }, {.detail = trace::Detail::turns}),
      system_(*plan.system),
      turns_(trace::header_of(plan, {}), {.facts = sim::backend_of(system_).runs_binaries}),
      roles_(plan.nodes.size()) {}

/// Most events change a node's state but not its role, and formatting that state would be a large part of a run.
void RunStory::on_face(const sim::World& world, NodeId node) {
  const sim::Node& changed = world.node(node);
  RoleAndTerm now{changed.boot, trace::role_of(system_, changed.face)};
  if (now.role != nullptr && now.role->style != RoleStyle::idle) now.term = trace::rank_of(system_, changed.face);
  if (std::exchange(roles_[node.value], now) != now) Recorder::on_face(world, node);
}

void RunStory::take(const trace::TraceRecord& record) {
  constexpr std::size_t most_turns = 100'000;  // role changes are omitted long before this
  if (turns_.so_far().size() < most_turns || !std::holds_alternative<trace::FaceChanged>(record.what))
    turns_.add(record);
}

void RunStory::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  Recorder::on_fact(world, node, fact);
  if (const auto* const ring = fact.as<RingShown>(); ring != nullptr && !ring->change.empty())
    current_change(world).cause = ring->change;
  else if (fact.type().name == "KeysMoved")  // by name, because a build may lack the system that declares it
    current_change(world).effect = trace::label_of(system_.facts, fact);
}

RunStory::PlacementChange& RunStory::current_change(const sim::World& world) {
  if (changes_.empty() || changes_.back().event != world.events()) changes_.push_back({world.events(), world.now()});
  return changes_.back();
}

std::vector<RunStory::Line> RunStory::lines() const {
  constexpr std::size_t split_votes_max = 3;  // more would push the faults out of a short summary
  std::vector<Line> all = fault_and_leader_lines();
  if (const std::vector<Line> votes = split_vote_lines(turns_); votes.size() <= split_votes_max)
    all.insert(all.end(), votes.begin(), votes.end());
  for (const PlacementChange& change : changes_) {
    const bool has_both = !change.cause.empty() && !change.effect.empty();
    all.push_back({change.at, fmt::format("{}{}{}", change.cause, has_both ? ": " : "", change.effect)});
  }
  std::ranges::stable_sort(all, {}, &Line::at);
  return all;
}

std::vector<RunStory::Line> RunStory::fault_and_leader_lines() const {
  constexpr std::size_t most_reigns = 20;
  constexpr std::string_view disk_kept = "the disk kept ";  // as sim/world/world_faults.cpp writes it into the trace
  const std::vector<Turn>& turns = turns_.so_far();
  const auto reigns = [this](const Turn& turn) {
    const auto is_of_all = [&](const RoleSpec& role) {
      return role.name == turn.text && role.argument == RoleArgument::none;
    };
    return turn.style == trace::RoleStyle::active && std::any_of(system_.roles.begin(), system_.roles.end(), is_of_all);
  };
  // Every member of a ring has an active role, so its membership changes are reported instead.
  const bool tells_roles =
      changes_.empty() && static_cast<std::size_t>(std::count_if(turns.begin(), turns.end(), reigns)) <= most_reigns;
  std::vector<Line> told;
  std::set<NodeId> reigning;
  std::optional<Duration> vacant_since;  // since the last leader stepped down
  for (const Turn& turn : turns) {
    if (turn.kind == Turn::Kind::fault && !turn.ends) {
      if (turn.told == "pin") continue;  // it only fixes a random choice, and has no label of its own
      const std::string end = turn.until ? fmt::format(", until {}", print_duration(round_ms(*turn.until))) : "";
      told.push_back({turn.at, turn.told + end});
    } else if (turn.kind == Turn::Kind::fact) {
      told.push_back({turn.at, turn.text});
    } else if (turn.kind == Turn::Kind::role && reigns(turn)) {
      const auto since = std::exchange(vacant_since, std::nullopt);
      reigning.insert(turn.node);
      const std::string gap =
          since ? fmt::format(", after {} without one", print_duration(round_ms(turn.at - *since))) : "";
      if (tells_roles) told.push_back({turn.at, turns_.sentence_of(turn) + gap});
    } else if (turn.kind == Turn::Kind::role || goes_down(turn)) {
      if (const std::size_t kept = turn.detail.find(disk_kept); kept != std::string::npos)
        told.push_back(
            {turn.at, fmt::format("{}'s disk kept {}, chosen at random (with \"randomness\": \"quiet\" it keeps none)",
                                  turns_.name(turn.node.value), turn.detail.substr(kept + disk_kept.size()))});
      if (reigning.erase(turn.node) > 0 && reigning.empty()) vacant_since = turn.at;
    }
  }
  return told;
}

}  // namespace orrery::tools
