// A copy of each log tells which of the reported entries are new, since a record may repeat entries that did not
// change.
#include "tools/render/events/reported_logs.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

TraceRole reported_role(const std::string& name) {
  if (name == "leader") return {name, RoleStyle::active};
  if (name == "candidate" || name == "precandidate") return {name, RoleStyle::contending};
  return {name, name == "follower" ? RoleStyle::idle : RoleStyle::other};
}

/// A checksum only has to tell entries apart, and its last digits do.
std::string entry_label(const std::string& id) {
  constexpr std::size_t digits_shown = 4;
  const bool is_checksum =
      id.size() > digits_shown + 2 && id.find_first_not_of("0123456789abcdef") == std::string::npos;
  return is_checksum ? "…" + id.substr(id.size() - digits_shown) : id;
}

/// "entries 3 to 5 of term 2".
std::string entry_range_text(std::uint64_t first, std::uint64_t last, std::uint64_t first_term,
                             std::uint64_t last_term) {
  return (first == last ? fmt::format("entry {}", first) : fmt::format("entries {} to {}", first, last)) +
         (first_term == last_term ? fmt::format(" of term {}", first_term) : "");
}

}  // namespace

ReportedLogs::ReportedLogs(TraceFile& trace, ReportedStates& states)
    : trace_(trace), states_(states), servers_(trace.header.nodes.size()) {}

void ReportedLogs::add(const TraceRecord& origin, const nlohmann::ordered_json& record) {
  const std::string& name = trace_.header.nodes[origin.node.value()].name;
  if (!record.at("id").is_null()) names_[record.at("id")] = name;
  Server& server = servers_[origin.node.value()];
  std::vector<std::string> changes;
  add_role(origin, record, changes);
  add_log(origin, record, changes);
  add_voters(origin, record);
  if (std::exchange(server.is_recovering, false))  // what it reads from its disk is nothing that it does
    changes = {server.term.is_null() ? "has restarted" : "has restarted in term " + server.term.dump()};
  if (changes.empty())
    for (const std::string field : {"match", "next"})
      for (const auto& follower : record.at(field))
        changes.push_back(
            fmt::format("has {} index {} for {}", field, follower.at(1).dump(), server_name(follower.at(0))));
  if (changes.empty() && !record.at("applied").is_null())
    changes.push_back("has applied up to index " + record.at("applied").dump());
  if (changes.empty()) changes.emplace_back("reports its state");
  append_like(trace_, origin,
              FactObserved{std::string(progress_fact), {}, {}, Significance::routine, name + " " + joined(changes)});
}

void ReportedLogs::add_role(const TraceRecord& origin, const nlohmann::ordered_json& record,
                            std::vector<std::string>& changes) {
  Server& server = servers_[origin.node.value()];
  if (const auto& term = record.at("term"); !term.is_null() && std::exchange(server.term, term) != term)
    server.vote = nullptr;
  if (const auto& id = record.at("vote"); !id.is_null()) {
    const auto vote =
        id.get_ref<const std::string&>().empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(server_name(id));
    if (std::exchange(server.vote, vote) != vote)
      changes.push_back(vote.is_null() ? "has no vote" : "votes for " + server_name(id));
  }
  states_.set_role(origin, reported_role(record.at("role")), server.term, server.vote);
}

void ReportedLogs::add_log(const TraceRecord& origin, const nlohmann::ordered_json& record,
                           std::vector<std::string>& changes) {
  Server& server = servers_[origin.node.value()];
  const auto extent = [&] { return std::tuple(server.first, server.end(), server.commit); };
  const auto old_extent = extent();
  if (!record.at("base").is_null()) add_snapshot(origin, record.at("base"));
  LogChanged change{.from = server.end(), .cells = {}};
  if (!record.at("from").is_null()) {
    if (!trace_.header.log) trace_.header.log = TraceLog{"committed", "term", "T"};
    change = replace_entries(origin, record.at("from"), record.at("entries"));
  }
  if (!change.cells.empty())
    changes.push_back("appends " + entry_range_text(change.from, server.end() - 1, change.cells.front().rank,
                                                    change.cells.back().rank));
  if (const auto& commit = record.at("commit"); !commit.is_null() && commit != server.commit) {
    changes.push_back(commit > server.commit ? "commits up to index " + commit.dump()
                                             : "lowers its commit index to " + commit.dump());
    server.commit = commit;
  }
  if (!trace_.header.log || (extent() == old_extent && change.cells.empty())) return;
  change.first = server.first;
  change.settled = server.commit;
  append_like(trace_, origin, std::move(change));
}

void ReportedLogs::add_snapshot(const TraceRecord& origin, std::uint64_t base) {
  Server& server = servers_[origin.node.value()];
  server.base = base;
  if (base < server.first) return;
  if (base >= server.end() && trace_.header.log)
    add_fact(origin, "SnapshotInstalled", Significance::decision,
             fmt::format("installs a snapshot up to index {}", base));
  else if (!std::exchange(server.has_compacted, true))
    add_fact(origin, "SnapshotTaken", Significance::decision,
             fmt::format("takes its first snapshot, up to index {}", base));
  for (; server.first <= base && !server.entries.empty(); ++server.first) server.entries.pop_front();
  server.first = base + 1;
}

LogChanged ReportedLogs::replace_entries(const TraceRecord& origin, std::uint64_t from,
                                         const nlohmann::ordered_json& entries) {
  Server& server = servers_[origin.node.value()];
  LogChanged change{.from = std::max(from, server.base + 1), .cells = {}};
  if (change.from < server.first || change.from > server.end()) {  // they do not connect to the known entries
    server.entries.clear();
    server.first = change.from;
  }
  for (std::size_t i = change.from - from; i < entries.size(); ++i) {
    TraceLogCell cell{entries.at(i).at("term"), entry_label(entries.at(i).at("id"))};
    if (change.cells.empty() && change.from < server.end() && server.entries[change.from - server.first] == cell)
      ++change.from;
    else
      change.cells.push_back(std::move(cell));
  }
  const bool has_restarted = std::exchange(server.has_restarted, false);
  if (change.from < server.end())
    add_fact(origin, "LogTruncated", Significance::harm,
             (has_restarted ? "no longer has log " : "discards log ") +
                 entry_range_text(change.from, server.end() - 1, server.entries[change.from - server.first].rank,
                                  server.entries.back().rank));
  server.entries.resize(change.from - server.first);
  server.entries.insert(server.entries.end(), change.cells.begin(), change.cells.end());
  return change;
}

/// The sentence does not name the reporter, so that the reports of all servers count as one event.
void ReportedLogs::add_voters(const TraceRecord& origin, const nlohmann::ordered_json& record) {
  const auto names_in = [&](const nlohmann::ordered_json& ids) {
    std::vector<std::string> names;
    for (const auto& id : ids) names.push_back(server_name(id));
    std::ranges::sort(names);
    return joined(names);
  };
  if (record.at("voters").empty()) return;
  std::string voters = names_in(record.at("voters"));
  if (!record.at("old_voters").empty()) voters += ", jointly with " + names_in(record.at("old_voters"));
  const std::string old_voters = std::exchange(servers_[origin.node.value()].voters, voters);
  if (old_voters.empty() || old_voters == voters) return;
  append_like(
      trace_, origin,
      FactObserved{"VotersChanged", "voters " + voters, {}, Significance::decision, "the voters are now " + voters});
}

void ReportedLogs::add_fact(const TraceRecord& origin, std::string type, Significance significance,
                            const std::string& action) {
  const std::string& name = trace_.header.nodes[origin.node.value()].name;
  append_like(trace_, origin, FactObserved{std::move(type), action, {}, significance, name + " " + action});
}

std::string ReportedLogs::server_name(const std::string& id) const {
  const auto found = names_.find(id);
  return found == names_.end() ? id : found->second;
}

}  // namespace orrery::diagrams
