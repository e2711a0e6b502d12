// Each request is handled by a small function. An error in one is returned as its response.
#include "tools/teach/web/core/session.hpp"

#include <algorithm>
#include <exception>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/options.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/run_header.hpp"
#include "sim/trace/trace_header.hpp"
#include "tools/teach/web/core/changes.hpp"
#include "tools/teach/web/core/ending.hpp"
#include "tools/teach/web/core/explanation.hpp"
#include "tools/teach/web/core/futures.hpp"
#include "tools/teach/web/core/moment.hpp"
#include "tools/teach/web/core/questions.hpp"
#include "tools/teach/web/core/violation.hpp"
#include "tools/teach/web/core/words.hpp"

namespace orrery::web {
namespace {

/// A request that can't be answered: what() says what was expected.
class BadRequest : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

Json mutants_json(const sim::Plan& plan) {
  Json list = Json::array();
  for (const MutantSpec& mutant : plan.system->mutants)
    list.push_back({{"name", mutant.name},
                    {"about", mutant.about},
                    {"breaks", mutant.breaks},
                    {"on", std::find(plan.mutants.begin(), plan.mutants.end(), mutant.name) != plan.mutants.end()}});
  return list;
}

/// The system's descriptions of its roles and message types, by name.
Json meanings_json(const System& system) {
  Json roles = Json::object();
  for (const RoleSpec& role : system.roles) roles[role.name] = role.about;
  Json messages = Json::object();
  for (const MessageSpec& message : system.messages)
    if (!message.about.empty()) messages[std::string(message.type->name)] = message.about;
  return {{"roles", std::move(roles)}, {"messages", std::move(messages)}};
}

std::vector<Change> changes_of(const Json& request) {
  std::vector<Change> changes;
  for (const Json& each : request.value("changes", Json::array()))
    changes.push_back(
        {Duration(each.at("at").get<std::int64_t>()), each.value("steps", std::uint32_t{0}), each.at("action")});
  return changes;
}

/// Whether the request asks for another run than the one that the scenario's author saw.
bool is_altered(const Json& request) {
  return request.contains("seed") || !request.value("mutants", Json::array()).empty() || !changes_of(request).empty();
}

/// The next or previous notable event, relative to the current position.
std::optional<std::uint64_t> next_in(const std::vector<std::uint64_t>& events, std::uint64_t event, bool back) {
  if (back) {
    const auto at = std::lower_bound(events.begin(), events.end(), event);
    return at == events.begin() ? std::nullopt : std::optional(*std::prev(at));
  }
  const auto after = std::upper_bound(events.begin(), events.end(), event);
  return after == events.end() ? std::nullopt : std::optional(*after);
}

/// The notable events: the key events, and those that complete a step of the scenario.
std::vector<std::uint64_t> story_of(const Timeline& timeline) {
  std::set<std::uint64_t> events = timeline.outline().key_event_numbers();
  for (std::size_t i = 1; i < timeline.stops().size(); ++i)
    if (timeline.stops()[i].steps != timeline.stops()[i - 1].steps) events.insert(timeline.stops()[i - 1].event);
  return {events.begin(), events.end()};
}

/// The position after moving one unit of `by` forward or back.
std::uint32_t moved(const Timeline& timeline, std::uint32_t stop, const std::string& by, bool back) {
  const auto last = static_cast<std::uint32_t>(timeline.stops().size()) - 1;
  if (by == "event") return back ? std::max(stop, 1U) - 1 : std::min(stop + 1, last);
  if (by != "round" && by != "story") throw BadRequest(fmt::format("by \"{}\": expected event, round or story", by));
  const std::uint64_t event = timeline.stops()[stop].event;
  const auto next =
      by == "round" ? next_in(timeline.account().rounds(), event, back) : next_in(story_of(timeline), event, back);
  if (!next) return back ? 0 : last;
  const std::uint32_t found = timeline.stop_at_event(*next);
  if (back) return std::min(found, std::max(stop, 1U) - 1);
  return timeline.stops()[found].event < *next || found <= stop ? std::min(found + 1, last) : found;
}

std::uint32_t stop_of(const Timeline& timeline, const Json& request) {
  const auto last = static_cast<std::uint32_t>(timeline.stops().size()) - 1;
  if (request.value("end", false)) return last;
  std::uint32_t stop = 0;
  if (request.contains("stop"))
    stop = std::min(request["stop"].get<std::uint32_t>(), last);
  else if (request.contains("event"))
    stop = timeline.stop_at_event(request["event"].get<std::uint64_t>());
  else if (request.contains("ns"))
    stop = timeline.stop_at_time(Duration(request["ns"].get<std::int64_t>()));
  if (!request.contains("by")) return stop;
  return moved(timeline, stop, request["by"].get<std::string>(), request.value("back", false));
}

Json go_on(Timeline& timeline, std::size_t& records_sent, std::uint32_t events) {
  const bool more = timeline.go_on(events);
  Json json{{"stops", timeline.stops().size()},
            {"event", timeline.stops().back().event},
            {"ns", timeline.stops().back().at.count()},
            {"marks", marks_json(timeline, std::exchange(records_sent, timeline.outline().trace().records.size()))},
            {"questions", questions_json(timeline)}};
  if (!more) json["ending"] = ending_json(timeline);
  return json;
}

Explanation explanation_for(Timeline& timeline, const Json& request) {
  const Account& account = timeline.account();
  if (request.value("violation", false)) {
    if (!timeline.ending() || !timeline.ending()->violation || account.happenings().empty())
      throw BadRequest("why: no event of this run has violated a property");
    return explain_violation(timeline);
  }
  const Index until = account.happening_at(request.value("event", std::uint64_t{0}));
  Index happening = until;
  if (request.contains("message")) {
    const auto id = request["message"].get<std::uint64_t>();
    happening = id < account.sent().size() ? account.sent()[id].by : nowhere;
  } else if (request.contains("node") && until != nowhere) {
    happening = last_change_of(timeline, NodeId{request["node"].get<std::uint32_t>()}, until);
  }
  if (happening == nowhere) throw BadRequest("why: there is no event with this number");
  const bool of_node = request.contains("node");
  Scope scope{Duration(request.value("since", std::int64_t{0})), of_node ? until : happening};
  scope.now = account.happenings()[scope.until].at;
  if (of_node) scope.now = std::max(scope.now, Duration(request.value("now", std::int64_t{0})));
  std::optional<Explanation> loss;
  if (of_node && request.value("lost", false))
    loss = explain_loss(timeline, NodeId{request["node"].get<std::uint32_t>()}, scope);
  return loss ? *loss : explain(timeline, happening, scope);
}

Json why(Timeline& timeline, const Json& request) {
  const Account& account = timeline.account();
  const Explanation explanation = explanation_for(timeline, request);
  const auto place_of = [&](Index index) {
    const Happening& each = account.happenings()[index];
    return Json{{"event", each.event}, {"ns", each.at.count()}};
  };
  Json causes = Json::array();
  Json messages = Json::array();
  for (const Index cause : explanation.causes) {
    const Happening& each = account.happenings()[cause];
    causes.push_back(place_of(cause));
    if (each.node != no_node) causes.back()["node"] = each.node.value;
    if (each.kind == EventKind::deliver) messages.push_back(each.message);
  }
  Json told = Json::array();
  for (const Explanation::Line& line : explanation.told) {
    told.push_back(place_of(line.happening));
    told.back()["text"] = line.text;
  }
  return {{"sentence", explanation.told.front().text},
          {"event", account.happenings()[explanation.told.front().happening].event},
          {"causes", std::move(causes)},
          {"messages", std::move(messages)},
          {"told", std::move(told)}};
}

}  // namespace

Session::Run::Run(Json request, std::string plain, const std::shared_ptr<const sim::Plan>& plan)
    : recipe(std::move(request)),
      text(std::move(plain)),
      showing(showing_of(*plan->system)),
      timeline(plan, plan->seed, showing) {}

std::string Session::ask(std::string_view request) {
  Json result;
  try {
    result = answer(scenario::parse_json(request));
  } catch (const std::exception& error) {
    result = {{"error", error.what()}};
  }
  return result.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Json Session::answer(const Json& request) {
  const auto what = request.at("do").get<std::string>();
  if (what == "files") {
    for (const auto& [path, text] : request.at("files").items()) library_.add(path, text.get<std::string>());
    return Json::object();
  }
  if (what == "open") return open(request);
  if (what == "digest") return digest(request);
  Run& run = run_of(request);
  Timeline& timeline = run.timeline;
  if (what == "go_on") return go_on(timeline, run.records_sent, request.value("events", std::uint32_t{10'000}));
  if (what == "moment") return moment_json(timeline, run.showing, stop_of(timeline, request));
  if (what == "node") {
    const NodeId node{request.at("node").get<std::uint32_t>()};
    if (node.value >= timeline.plan().nodes.size()) throw BadRequest("node: there is no such node");
    return node_json(timeline, stop_of(timeline, request), node);
  }
  if (what == "stretch")
    return stretch_json(timeline, Duration(request.at("from").get<std::int64_t>()),
                        Duration(request.at("to").get<std::int64_t>()), request.value("most", std::size_t{300}));
  if (what == "why") return why(timeline, request);
  if (what == "futures") {
    const Stop stop = timeline.stops()[stop_of(timeline, request)];
    return futures_json(timeline.plan(), run.text, stop.steps, stop.at, request.value("most", std::uint64_t{30'000}));
  }
  if (what == "find_bug") {
    if (!run.search) run.search.emplace(library_, run.recipe);
    return run.search->try_next(request.value("events", std::uint64_t{1'000'000}));
  }
  if (what == "text") return {{"text", run.text}};
  if (what == "save") return {{"text", is_altered(run.recipe) ? without_lesson(run.text, timeline) : run.text}};
  if (what == "close") {
    runs_.erase(request["run"].get<std::uint32_t>());
    return Json::object();
  }
  throw BadRequest(
      fmt::format("\"{}\": expected one of files, open, digest, go_on, moment, node, stretch, why, futures, "
                  "find_bug, text, save, close",
                  what));
}

Session::Run& Session::run_of(const Json& request) {
  const auto run = runs_.find(request.value("run", std::uint32_t{0}));
  if (run == runs_.end()) throw BadRequest("run: there is no run with this number");
  return *run->second;
}

Json Session::open(const Json& request) {
  std::vector<scenario::Scenario> scenarios = library_.load(request);
  Json points = Json::array();
  for (const scenario::Scenario& each : scenarios)
    points.push_back({{"variant", each.plan.variant}, {"sweep", each.plan.sweep}});
  const std::size_t point = request.value("point", std::size_t{0});
  if (point >= scenarios.size()) throw BadRequest("point: the scenario has no variant with this index");
  scenario::Scenario scenario = std::move(scenarios[point]);
  const std::vector<Change> changes = changes_of(request);
  std::string text = text_with(scenario, changes);
  if (!changes.empty()) {
    const std::string variant = scenario.plan.variant;
    try {
      scenario = std::move(library_.load({{"file", scenario.file}, {"text", text}}).front());
    } catch (const scenario::BadScenario& error) {
      throw BadRequest(fmt::format("changes: they do not fit this scenario\n{}", error.what()));
    }
    scenario.plan.variant = variant;
  }
  const auto plan = std::make_shared<const sim::Plan>(scenario.plan);
  auto run = std::make_unique<Run>(request, std::move(text), plan);
  Json header = trace::json_of(trace::header_of(*plan, {"", plan->seed, {}, run->showing}));
  runs_[++opened_] = std::move(run);
  return {{"run", opened_},
          {"name", plan->name},
          {"about", plan->about},
          {"system", {{"name", plan->system->name}, {"about", plan->system->about}}},
          {"meanings", meanings_json(*plan->system)},
          {"points", std::move(points)},
          {"point", point},
          {"seed", plan->seed},
          {"stepwise", plan->steps_only},
          {"questions", plan->questions.size()},
          {"mutants", mutants_json(*plan)},
          {"header", std::move(header)}};
}

Json Session::digest(const Json& request) const {
  Json list = Json::array();
  const std::vector<scenario::Scenario> scenarios = library_.load(request);
  for (std::size_t point = 0; point < scenarios.size(); ++point) {
    if (request.value("point", point) != point) continue;
    const scenario::Scenario& each = scenarios[point];
    const sim::RunResult result = sim::run(each.plan, each.plan.seed);
    list.push_back({{"variant", each.plan.variant},
                    {"sweep", each.plan.sweep},
                    {"seed", result.seed},
                    {"digest", to_string(result.digest)},
                    {"events", result.events},
                    {"outcome", name_of(result.outcome)}});
  }
  return {{"runs", std::move(list)}};
}

}  // namespace orrery::web
