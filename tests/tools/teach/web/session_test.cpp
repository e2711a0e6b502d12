// Tests the simulator's interface to the web page, using the requests that the page sends.
#include "tools/teach/web/core/session.hpp"

#include <array>
#include <fstream>
#include <sstream>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/catalog.hpp"
#include "sim/run.hpp"
#include "sim/scenario/load.hpp"
#include "tests/sim/scenario/desk_system.hpp"

namespace orrery::web::session_test {
namespace {

std::string text_of(const char* path) {
  std::ifstream file(path);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

Json ask(Session& session, const Json& request) { return Json::parse(session.ask(request.dump())); }

/// Opens a scenario and takes it to its end; `ending` gets what came of it.
Json opened(Session& session, Json request, Json& ending) {
  request["do"] = "open";
  Json run = ask(session, request);
  REQUIRE_MESSAGE(!run.contains("error"), run.dump());
  Json progress;
  do {
    progress = ask(session, {{"do", "go_on"}, {"run", run["run"]}, {"events", 1'000}});
    REQUIRE_MESSAGE(!progress.contains("error"), progress.dump());
  } while (!progress.contains("ending"));
  ending = progress["ending"];
  ending["stops"] = progress["stops"];
  return run;
}

/// The moment at which the first node leads.
Json first_leader(Session& session, const Json& run) {
  Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", 0}});
  while (moment.contains("next")) {
    for (const Json& node : moment["nodes"])
      if (node.value("role", "") == "leader") return moment;
    moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", moment["stop"]}, {"by", "story"}});
  }
  return moment;
}

const char* const leader_crash = "scenarios/raft/leader-crash.json";

/// The crash of a leader with a change at the moment when n3 asks for votes.
Json opened_changed(Session& session, const Json& action, Json& ending) {
  return opened(session,
                {{"file", leader_crash},
                 {"text", text_of(leader_crash)},
                 {"changes", Json::array({{{"at", 172'300'000}, {"action", action}}})}},
                ending);
}

TEST_CASE("reruns from a point are counted, and a failing one is a scenario that can be opened") {
  Session session(catalog());
  const std::string text = text_of("scenarios/raft/every-order.json");
  Json ending;
  const auto futures_of = [&](int point) {
    const Json run = opened(session, {{"text", text}, {"point", point}}, ending);
    return ask(session, {{"do", "futures"}, {"run", run["run"]}, {"stop", 0}});
  };
  const Json right = futures_of(0);
  CHECK(right["all"] == true);
  CHECK(right["states"] > 1'000);
  CHECK_FALSE(right.contains("bad"));
  const Json wrong = futures_of(1);
  REQUIRE(wrong.contains("bad"));
  CHECK(wrong["bad"]["steps"] == 4);
  static_cast<void>(opened(session, {{"text", wrong["bad"]["text"]}}, ending));
  CHECK(ending["violation"]["claim"] == "raft.vote_once");
}

}  // namespace

TEST_CASE("stepping through a run matches the program's run, and stepping back finds the same states") {
  Session session(catalog());
  const std::string text = text_of(leader_crash);
  Json ending;
  const Json run = opened(session, {{"file", leader_crash}, {"text", text}}, ending);
  const sim::Plan plan = scenario::load(leader_crash, text, catalog()).front();
  CHECK(ending["digest"] == to_string(sim::run(plan, plan.seed).digest));
  CHECK(ending["outcome"] == "pass");
  CHECK(ending["questions"].size() == 3);
  const auto digest_at = [&](int stop) {
    return ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", stop}})["digest"];
  };
  const std::array<int, 5> places{3'000, 40, 3'001, 2'999, 511};
  for (const int place : places) {
    const Json there = digest_at(place);
    (void)digest_at(ending["stops"].get<int>() - 1);
    CHECK(digest_at(place) == there);
    CHECK(digest_at(place + 1) != there);
  }
}

TEST_CASE("a change keeps the past, and the saved scenario runs to the changed run's digest") {
  Session session(catalog());
  const Json file{{"file", leader_crash}, {"text", text_of(leader_crash)}};
  Json ending;
  const Json run = opened(session, file, ending);
  const Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 172'300'000}});
  REQUIRE(moment["messages"].size() == 4);
  Json changed = file;
  changed["changes"] = Json::array({{{"at", 172'300'000}, {"action", {{"drop", moment["messages"][0]["selector"]}}}}});
  Json other;
  const Json fork = opened(session, changed, other);
  CHECK(other["digest"] != ending["digest"]);
  const Json before = ask(session, {{"do", "moment"}, {"run", fork["run"]}, {"event", moment["event"]}});
  CHECK(before["digest"] == moment["digest"]);
  const Json after = ask(session, {{"do", "moment"}, {"run", fork["run"]}, {"ns", 172'300'000}});
  CHECK(after["messages"].size() == 3);
  const auto saved = ask(session, {{"do", "text"}, {"run", fork["run"]}})["text"].get<std::string>();
  const sim::Plan plan = scenario::load("saved.json", saved, catalog()).front();
  CHECK(other["digest"] == to_string(sim::run(plan, plan.seed).digest));
}

TEST_CASE("stepping by significant events stops at a role change, and why leads back to the timer") {
  Session session(catalog());
  Json ending;
  const Json run = opened(session, {{"file", leader_crash}, {"text", text_of(leader_crash)}}, ending);
  Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", 0}, {"by", "story"}});
  CHECK(moment["nodes"][2]["role"] == "candidate");
  moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", moment["stop"]}, {"by", "story"}});
  CHECK(moment["nodes"][2]["role"] == "leader");
  const Json why = ask(session, {{"do", "why"}, {"run", run["run"]}, {"event", moment["event"]}});
  CHECK(why["sentence"].get<std::string>().ends_with("won an election"));
  bool timer = false;
  for (const Json& told : why["told"])
    timer = timer || told["text"] == "n3's timer \"election timeout\" fired: started an election";
  CHECK(timer);
}

TEST_CASE("why a candidate did not win: its requests never arrived") {
  Session session(catalog());
  Json ending;
  const Json run = opened_changed(session, {{"isolate", "n3"}, {"for", "300ms"}}, ending);
  const Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 240'000'000}});
  REQUIRE(moment["nodes"][2]["role"] == "candidate");
  const Json why = ask(session, {{"do", "why"}, {"run", run["run"]}, {"node", 2}, {"event", moment["event"]}});
  CHECK(why["sentence"].get<std::string>().ends_with("started an election"));
  std::string told;
  for (const Json& line : why["told"]) told += line["text"].get<std::string>() + '\n';
  CHECK(told.find("RequestVote from n3 to n1, n2, n4, n5 never arrived: n3 was isolated") != std::string::npos);
  CHECK(told.find("isolate n3") != std::string::npos);
}

TEST_CASE("why a candidate lost: one verdict, then its causes in time order, and nothing later") {
  struct Case {
    Json action;
    const char* verdict;
  };
  const std::array<Case, 3> cases{{
      {{{"isolate", "n3"}, {"for", "300ms"}},
       "n3 lost: out of 5 votes, it had 1 (its own) and needed 3. Its requests never arrived: n3 was isolated."},
      {{{"crash", "n3"}}, "n3 lost: out of 5 votes, it had 1 (its own) and needed 3. It crashed."},
      {{{"pause", "n3"}, {"for", "300ms"}}, "n3 lost: out of 5 votes, it had 1 (its own) and needed 3. It was paused."},
  }};
  for (const Case& each : cases) {
    Session session(catalog());
    Json ending;
    const Json run = opened_changed(session, each.action, ending);
    const Json moment = first_leader(session, run);
    CHECK(moment["nodes"][2]["role"] != "leader");
    const Json why =
        ask(session, {{"do", "why"}, {"run", run["run"]}, {"node", 2}, {"event", moment["event"]}, {"lost", true}});
    CHECK(why["sentence"] == each.verdict);
    REQUIRE(why["told"].size() > 2);
    for (std::size_t i = 2; i < why["told"].size(); ++i) CHECK(why["told"][i - 1]["ns"] <= why["told"][i]["ns"]);
    CHECK(why["told"].back()["ns"] <= moment["ns"]);
    CHECK(why["told"][1]["text"] == "n3's timer \"election timeout\" fired: started an election");
  }
}

TEST_CASE("why a candidate has not won yet: who refused it") {
  const char* const file = "scenarios/raft/split-vote.json";
  Session session(catalog());
  Json ending;
  const Json run = opened(session, {{"file", file}, {"text", text_of(file)}}, ending);
  const Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 200'000'000}});
  REQUIRE(moment["nodes"][0]["role"] == "candidate");
  CHECK(moment["nodes"][0]["tally"]["needed"] == 3);
  const Json why =
      ask(session, {{"do", "why"}, {"run", run["run"]}, {"node", 0}, {"event", moment["event"]}, {"lost", true}});
  const auto verdict = why["sentence"].get<std::string>();
  CHECK_MESSAGE(verdict.starts_with("n1 has not won yet: out of 4 votes, it has 2 and needs 3."), verdict);
  CHECK_MESSAGE(verdict.find("responded \"no vote T1\"") != std::string::npos, verdict);
}

TEST_CASE("a message that will be lost is marked while in flight and is still listed afterward") {
  Session session(catalog());
  Json ending;
  const Json run = opened_changed(session, {{"isolate", "n3"}, {"for", "300ms"}}, ending);
  Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 172'300'000}});
  CHECK(moment["nodes"][2]["cut_off"] == true);
  CHECK_FALSE(moment["nodes"][1].contains("cut_off"));
  REQUIRE(moment["messages"].size() == 4);
  for (const Json& message : moment["messages"]) CHECK(message["lost"] == "n3 was isolated");
  while (!moment["messages"].empty() && moment["messages"][0]["type"] == "RequestVote")
    moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", moment["stop"]}, {"by", "event"}});
  CHECK_FALSE(moment["lost"].empty());
}

TEST_CASE("why a timer ran out: what had set it, and what failed since") {
  Session session(catalog());
  Json ending;
  const Json run = opened(session, {{"file", leader_crash}, {"text", text_of(leader_crash)}}, ending);
  const Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 1'162'000'000}});
  const Json why = ask(session, {{"do", "why"}, {"run", run["run"]}, {"node", 0}, {"event", moment["event"]}});
  REQUIRE(why["told"].size() == 3);
  CHECK(why["told"][0]["text"] == "n1's timer \"election timeout\" fired: started an election");
  CHECK(why["told"][1]["text"].get<std::string>().ends_with("n1 had been waiting since that event"));
  CHECK(why["told"][2]["text"] == "crash n3");
}

TEST_CASE("a system that is in no catalog can be stepped through") {
  const std::array<const System*, 1> systems{&desk::system()};
  Session session(systems);
  Json ending;
  const Json run =
      opened(session, {{"text", R"({"name": "Desk", "duration": "1s", "system": {"kind": "desk", "nodes": 1},
    "workload": [{"id": "ask", "kind": "questions", "clients": 2, "rate": "20/s"}]})"}},
             ending);
  CHECK(run["system"]["name"] == "desk");
  CHECK(ending["outcome"] == "pass");
  const Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 500'000'000}});
  CHECK(moment["nodes"].size() == run["header"]["nodes"].size());
}

TEST_CASE("stepping stops at a question, whether no events or many occur at its time") {
  Session session(catalog());
  Json ending;
  const Json run = opened(session, {{"text", R"({"name": "Steps", "pace": "steps", "luck": "quiet",
    "system": {"kind": "raft", "nodes": 3}, "disk": {"sync": "0s"}, "steps": [{"fire": "election n1"}, {"settle": "all"}],
    "ask": [{"when": "n1 is candidate", "judge": "n1 is leader", "question": "Who?", "answer": "leader",
             "options": ["n1", "n2"]}]})"}},
                          ending);
  const auto role_at = [&](int stop) {
    return ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", stop}})["nodes"][0]["role"];
  };
  const int asked = ending["questions"][0]["asked_stop"];
  const int judged = ending["questions"][0]["judged_stop"];
  CHECK(role_at(asked - 1) == "follower");
  CHECK(role_at(asked) == "candidate");
  CHECK(role_at(judged - 1) == "candidate");
  CHECK(role_at(judged) == "leader");

  const Json quiet =
      opened(session, {{"text", R"({"name": "Quiet", "duration": "1s", "system": {"kind": "raft", "nodes": 3},
    "ask": [{"at": "100ms", "question": "Who?", "answer": "leader", "options": ["n1", "nobody"]}]})"}},
             ending);
  const Json there =
      ask(session, {{"do", "moment"}, {"run", quiet["run"]}, {"stop", ending["questions"][0]["asked_stop"]}});
  CHECK(there["ns"] < 100'000'000);
  CHECK(there["next"] > 100'000'000);
}

TEST_CASE("a long run keeps fewer snapshots and finds the same states") {
  Session session(catalog());
  const Json run = ask(session, {{"do", "open"}, {"text", R"({"name": "Long", "duration": "1000s",
    "system": {"kind": "echo", "nodes": 1}, "workload": [{"id": "w", "kind": "words", "clients": 1, "rate": "100/s"}]})"}});
  const auto digest_at = [&](int stop) {
    return ask(session, {{"do", "moment"}, {"run", run["run"]}, {"stop", stop}})["digest"];
  };
  (void)ask(session, {{"do", "go_on"}, {"run", run["run"]}, {"events", 100'000}});
  const std::array<Json, 2> before{digest_at(90'700), digest_at(600)};
  REQUIRE(ask(session, {{"do", "go_on"}, {"run", run["run"]}, {"events", 40'000}})["stops"] > 140'000);
  CHECK(digest_at(90'700) == before[0]);
  CHECK(digest_at(600) == before[1]);
}

TEST_CASE("nodes show their side of a partition, but no side when a single node is isolated") {
  Session session(catalog());
  Json ending;
  const auto sides_after = [&](const char* action) {
    const Json run = opened_changed(session, Json::parse(action), ending);
    const Json moment = ask(session, {{"do", "moment"}, {"run", run["run"]}, {"ns", 180'000'000}});
    std::string sides;
    for (const Json& node : moment["nodes"]) sides += node.contains("side") ? node["side"].dump() : "-";
    return sides;
  };
  CHECK(sides_after(R"({"partition": [["n3", "n4"], ["rest"]]})") == "0011000");
  CHECK(sides_after(R"({"isolate": "n3"})") == "-------");
}

TEST_CASE("a liveness property still pending at a violation is not reported as passed") {
  Session session(catalog());
  Json ending;
  static_cast<void>(opened(session, {{"text", R"({"orrery": 1, "name": "Falls early", "duration": "5s", "calm": "4s",
      "system": {"kind": "raft", "nodes": 3}, "check": ["raft", {"id": "idle", "always": "count(candidate) == 0"}]})"}},
                           ending));
  REQUIRE(ending["outcome"] == "violation");
  std::string status;
  for (const Json& claim : ending["claims"])
    if (claim["name"] == "raft.leader_elected") status = claim["status"];
  CHECK(status == "not judged");
}

TEST_CASE("a changed run is saved without the questions of the original, and keeps its digest") {
  Session session(catalog());
  Json ending;
  const Json run = opened_changed(session, {{"crash", "n3"}, {"permanent", true}}, ending);
  const auto saved = ask(session, {{"do", "save"}, {"run", run["run"]}})["text"].get<std::string>();
  const sim::Plan plan = scenario::load("saved.json", saved, catalog()).front();
  CHECK(plan.questions.empty());
  const sim::RunResult result = sim::run(plan, plan.seed);
  CHECK(result.as_expected);
  CHECK(ending["digest"] == to_string(result.digest));
}

TEST_CASE("why a property was violated: its evidence, then the fault and what it cites") {
  Session session(catalog());
  Json ending;
  const Json run = opened(session, {{"text", text_of("scenarios/locking/gc-pause.json")}, {"point", 1}}, ending);
  const Json why = ask(session, {{"do", "why"}, {"run", run["run"]}, {"violation", true}});
  CHECK(why["sentence"] == "storage: " + ending["violation"]["evidence"].get<std::string>());
  CHECK(why["told"].dump().contains("c1 is paused"));
}

TEST_CASE("the search for a seeded bug leaves a run that passes for a swarm test's seed that fails") {
  Session session(catalog());
  const char* const swarm = "scenarios/raft/chaos.json";
  static_cast<void>(ask(session, {{"do", "files"}, {"files", {{swarm, text_of(swarm)}}}}));
  Json ending;
  const Json calm = opened(session,
                           {{"text", R"({"name": "Calm", "duration": "1s", "system": {"kind": "raft", "nodes": 3}})"},
                            {"mutants", {"raft.no_uptodate_check"}}},
                           ending);
  REQUIRE(ending["outcome"] == "pass");
  Json search;
  do {
    search = ask(session, {{"do", "find_bug"}, {"run", calm["run"]}});
    REQUIRE(search.value("tried", 100) < 100);
  } while (!search.contains("found"));
  Json found = search["found"];
  REQUIRE(found["file"] == swarm);
  found["text"] = text_of(swarm);
  static_cast<void>(opened(session, found, ending));
  CHECK(ending["outcome"] == "violation");
}

TEST_CASE("a request that cannot be answered gets an explanation") {
  Session session(catalog());
  CHECK(ask(session, {{"do", "moment"}, {"run", 7}})["error"] == "run: there is no run with this number");
  CHECK(session.ask("not json").starts_with(R"({"error":)"));
  const Json wrong =
      ask(session, {{"do", "open"}, {"file", "x.json"}, {"text", R"({"name": "x", "system": {"kind": "rfat"}})"}});
  CHECK(wrong["error"].get<std::string>().find("did you mean \"raft\"") != std::string::npos);
}

}  // namespace orrery::web::session_test
