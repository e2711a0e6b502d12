// The output of `orrery new --programs` runs unchanged, and nothing is written if it would not run.
#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/yaml.hpp"

namespace orrery::tools::new_programs_test {
namespace {

using Json = nlohmann::json;

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

#ifdef ORRERY_PROGRAMS

Json scenario_of(const std::string& project) { return Json::parse(read_file(project + "/scenario.json").value()); }

TEST_CASE("a store in Python becomes a project with a scenario, a README and a CI job") {
  const Folder folder;
  const std::string project = folder.at("mine");
  const Ran made =
      orrery({"new", "mine", "-o", project, "--programs", "n1=python3 tests/data/programs/store.py --port 6379"});
  REQUIRE_MESSAGE(made.status == 0, made.err);
  const std::string text = read_file(project + "/scenario.json").value();
  CHECK(formatted("new", text) == text);
  CHECK(scenario_of(project)["system"]["nodes"]["n1"] == "python3 '{cwd}/tests/data/programs/store.py' --port 6379");
  CHECK(has(read_file(project + "/README.md").value(), "what `n1` returns to three clients is `linearizable`"));
  CHECK(has(read_file(project + "/ci.yml").value(), "--security-opt seccomp=unconfined --cap-add SYS_PTRACE"));
}

TEST_CASE("the generated faults find that a store keeps its data in memory, and without crashes it passes") {
  NEEDS(need::seccomp());
  const Folder folder;
  const std::string project = folder.at("mine");
  const Ran made =
      orrery({"new", "mine", "-o", project, "--programs", "n1=python3 tests/data/programs/store.py --port 6379"});
  REQUIRE_MESSAGE(made.status == 0, made.err);
  const Ran crashed = orrery({"fuzz", project + "/scenario.json", "--seeds", "1..5", "--no-shrink"});
  CHECK(crashed.status == 1);
  CHECK(has(crashed.out, "linearizable is violated"));
  std::vector<std::string> others{"run", project, "--json", "--set", "duration=43s"};
  for (const std::string fault : {"kill", "power", "stall_at_change", "crash_at_change"})  // it prints no changes
    others.insert(others.end(), {"--set", "faults." + fault + "=null"});
  for (const std::string fault : {"partition", "replies", "pause", "clock"})
    others.insert(others.end(), {"--set", "faults." + fault + ".chance=1"});
  const Ran ran = orrery(others);
  CHECK_MESSAGE(ran.status == 0, ran.err);
  const Json result = Json::parse(ran.out).at("results").at(0);
  CHECK(result.at("stats").at("load.ops.ok") > 50);
  for (const Json& fault : result.at("faults")) CHECK(fault.at("fired") > 0);
}

TEST_CASE("only properties that can hold are declared") {
  const Folder folder;
  int count = 0;
  const auto made = [&](std::vector<std::string> programs) {
    const std::string project = folder.at(std::to_string(++count));
    std::vector<std::string> arguments{"new", "x", "-o", project};
    for (std::string& each : programs) arguments.insert(arguments.end(), {"--programs", std::move(each)});
    const Ran ran = orrery(std::move(arguments));
    REQUIRE_MESSAGE(ran.status == 0, ran.err);
    return scenario_of(project);
  };
  const Json one = made({"n1=redis-server"});
  const Json answers{{"property", "programs.answers"}, {"within", "20s"}};
  CHECK(one["check"] == Json{"programs", "linearizable", answers});
  CHECK(one["system"]["client"] == "redis");
  CHECK_FALSE(has(one["faults"].dump(), "crash"));  // by default, Redis is not durable
  CHECK(has(made({"n1=redis-server --appendonly yes --appendfsync always"})["faults"].dump(), "crash"));
  // Three that know nothing of each other are three stores.
  CHECK(made({"n1..n3=redis-server"})["check"] == Json{"programs", "!linearizable", answers});
  const Json replicated =
      made({"r1=redis-server --port 7000", "r2..r3=redis-server --port 7000 --replicaof {ip:r1} 7000"});
  CHECK(replicated["check"] == Json{"programs", "linearizable", answers});
  CHECK(replicated["system"]["client"] == "redis_primary");
  CHECK(replicated["system"]["port"] == 7000);
  CHECK(replicated["faults"][0]["isolate"] == "1 of servers");
  const Json with_failover =
      made({"r1=redis-server", "r2=redis-server --replicaof r1 6379", "s=redis-server s.conf --sentinel"});
  CHECK(with_failover["faults"][0]["isolate"] == "1 of [r2]");
  const Json elected =
      made({"n1..n3=etcd --name {node} --initial-cluster "
            "n1=http://{ip:n1}:2380,n2=http://{ip:n2}:2380,n3=http://{ip:n3}:2380"});
  CHECK(elected["system"].contains("leader"));
  CHECK(elected["workload"][0]["from"] == "3s");
  const Json unknown = made({"a, b=sleep 100"});
  CHECK_FALSE(has(unknown["check"].dump(), "linearizable"));
  CHECK(unknown["budget"]["nodes"] == 2);
  CHECK_FALSE(unknown.contains("workload"));
  const Json web = made({"site=python3 -m http.server 8000 --bind 0.0.0.0"});
  CHECK(has(web["system"]["drivers"]["visitor"], "http://site:8000/"));
  CHECK(made({"n1=redis-server --requirepass x"})["system"]["password"] == "x");
  CHECK_FALSE(made({"n1=redis-server --requirepass $X"}).contains("workload"));
}

/// The application of the following tests: Redis, two web servers, a worker and a test.
constexpr const char* shop_services = R"({"services": {
  "redis": {"image": "redis", "command": "--appendonly yes --appendfsync always"},
  "api1": {"command": "gunicorn -b 0.0.0.0:8000 api:app", "depends_on": ["redis"]},
  "api2": {"command": "gunicorn -b 0.0.0.0:8000 api:app", "depends_on": ["redis"]},
  "worker": {"command": "python worker.py", "depends_on": ["redis"]},
  "buyer": {"command": "python buyer.py", "depends_on": ["api1", "api2"]}}})";

/// The scenario that `new` generates for a Compose file and further arguments.
Json generated_for(const std::string& services, const std::vector<std::string>& further = {}) {
  const Folder folder;
  std::vector<std::string> arguments{"new", "x", "-o", folder.at("x"), "--no-images", "--programs", "-"};
  arguments.insert(arguments.end(), further.begin(), further.end());
  const Ran ran = orrery(std::move(arguments), services);
  REQUIRE_MESSAGE(ran.status == 0, ran.err);
  return scenario_of(folder.at("x"));
}

TEST_CASE("an application is driven by its own test, and its database gets no load of its own") {
  const Json scenario = generated_for(shop_services);
  const Json& system = scenario["system"];
  CHECK(system["drivers"] == Json{{"buyer", "exec python3 buyer.py"}});
  CHECK(system["final"] == Json::object());
  CHECK(system["waits_for"] == Json{{"api1, api2", "redis"}, {"worker", "redis"}});
  CHECK_FALSE(scenario.contains("workload"));
  CHECK_FALSE(has(system.dump(), "sleep"));
}

TEST_CASE("the example applications use the generated faults") {
  const Json generated = generated_for(shop_services);
  const Json shipped = Json::parse(read_file("scenarios/applications/_faults.json").value());
  for (const char* key : {"duration", "recovery", "faults", "check"}) CHECK(generated.at(key) == shipped.at(key));
  CHECK_FALSE(generated.contains("network"));
}

TEST_CASE("the example libraries use the generated faults") {
  const std::map<std::string, std::vector<std::string>> arguments{
      {"raft", {"--programs", "n1..n3=python3 kv.py --port 6379"}},
      {"lock", {"--programs", "redis=redis-server --protected-mode no", "--driver", "w1, w2=node worker.js"}},
      {"ring", {"--programs", "n1..n3=python3 router.py"}}};
  for (const auto& [kind, programs] : arguments) {
    const Folder folder;
    std::vector<std::string> words{"new", "mine", "-o", folder.at("mine"), "--records", kind};
    words.insert(words.end(), programs.begin(), programs.end());
    const Ran made = orrery(words);
    REQUIRE_MESSAGE(made.status == 0, made.err);
    CHECK(has(read_file(folder.at("mine/README.md")).value(), "{\"" + kind + "\": "));
    const Json generated = scenario_of(folder.at("mine"));
    const Json shipped = Json::parse(read_file("scenarios/libraries/_" + kind + ".json").value());
    for (const char* key : {"duration", "recovery", "workload", "faults", "check"})
      CHECK_MESSAGE(generated.value(key, Json()) == shipped.value(key, Json()), shipped.at("name"));
  }
  CHECK(has(orrery({"new", "x", "--programs", "n1=true", "--records", "paxos"}).err, "one of raft, lock, ring"));
}

TEST_CASE("a generated scenario starts after the present time, so that a new certificate is valid") {
  const auto now = std::chrono::system_clock::now();
  const std::string text = generated_for(shop_services)["system"]["start_date"];
  const std::chrono::sys_days date =
      std::chrono::year(std::stoi(text)) / std::stoi(text.substr(5)) / std::stoi(text.substr(8));
  CHECK(date >= now);
  CHECK(date < now + std::chrono::days(2));
}

TEST_CASE("a service that may be a server is not taken for a test") {
  const auto is_driver = [](const std::string& name, const std::string& settings) {
    const std::string services = R"({"services": {"web": {"command": "serve", "ports": [80]}, ")" + name +
                                 R"(": {"command": "run")" + settings + "}}}";
    return generated_for(services)["system"]["drivers"].contains(name);
  };
  CHECK(is_driver("x", R"(, "depends_on": ["web"])"));
  CHECK(is_driver("x", R"(, "depends_on": ["web"], "restart": "no")"));
  CHECK(is_driver("e2e_tests", ""));
  CHECK_FALSE(is_driver("x", ""));
  CHECK_FALSE(is_driver("attestation", ""));
  CHECK_FALSE(is_driver("x", R"(, "depends_on": ["web"], "restart": "always")"));
  CHECK_FALSE(is_driver("x", R"(, "depends_on": ["web"], "ports": [443])"));
  CHECK(generated_for(shop_services, {"--programs", "buyer=serve"})["system"]["nodes"].contains("buyer"));
}

TEST_CASE("jobs are given as services or as commands") {
  const Json system = generated_for(shop_services, {"--final", "buyer", "--setup", "schema=true", "--driver",
                                                    "load1..load2=python3 tests/data/programs/store.py"})["system"];
  CHECK(system["setup"] == Json{{"schema", "true"}});
  CHECK(system["drivers"] == Json{{"load1..load2", "python3 '{cwd}/tests/data/programs/store.py'"}});
  CHECK(system["final"] == Json{{"buyer", "exec python3 buyer.py"}});

  const Folder folder;
  const auto refused = [&](std::vector<std::string> arguments, std::string_view error) {
    arguments.insert(arguments.begin(), {"new", "x", "-o", folder.at("x")});
    const Ran ran = orrery(std::move(arguments));
    CHECK(ran.status == 2);
    CHECK_MESSAGE(has(ran.err, error), ran.err);
  };
  refused({"--driver", "a=true"}, "need --programs");
  refused({"--programs", "n1=serve", "--driver", "python3 load.py"}, "--driver 'python3 load.py': expected the name");
  refused({"--programs", "n1=serve", "--final", "audit="}, "--final 'audit=': expected");
  refused({"--programs", "n1=serve", "--driver", "n1"}, "expected at least one server");
}

TEST_CASE("services that must complete become setup jobs, in the order of their dependencies") {
  const Folder folder;
  const std::string file = folder.write("c.json", R"({"services": {"db": {"image": "postgres"},
      "fill": {"command": "fill", "depends_on": {"migrate": {"condition": "service_completed_successfully"}}},
      "migrate": {"command": "migrate"},
      "app": {"command": "serve",
              "depends_on": {"db": {}, "fill": {"condition": "service_completed_successfully"}}}}})");
  REQUIRE(orrery({"new", "x", "-o", folder.at("x"), "--no-images", "--programs", file, "--without", "db", "--setup",
                  "last=true"})
              .status == 0);
  const std::string text = read_file(folder.at("x/scenario.json")).value();
  CHECK(has(text, R"("setup": {"migrate": "exec migrate", "fill": "exec fill", "last": "true"})"));
  CHECK(has(text, R"("waits_for": {"app": "fill"})"));  // db was skipped
}

TEST_CASE("the CI job installs the application's dependencies and fuzzes") {
  const Folder folder;
  for (const char* file : {"api/requirements.txt", "web/package.json", "web/package-lock.json", "jobs/go.mod"})
    static_cast<void>(folder.write(file, ""));
  const std::string file = folder.write("c.json", R"({"services": {"redis": {"image": "redis"},
      "api": {"build": "api", "command": "gunicorn api:app"}, "web": {"build": "./web/", "command": "node web.js"},
      "jobs": {"command": "jobs", "volumes": ["./jobs:/src"]}}})");
  REQUIRE(orrery({"new", "x", "-o", folder.at("x"), "--no-images", "--programs", file}).status == 0);
  const std::string workflow = read_file(folder.at("x/ci.yml")).value();
  CHECK(has(workflow, " curl fonts-liberation golang-go graphviz libatomic1 python3-pip redis-server\n"));
  CHECK(has(workflow, "https://nodejs.org/dist/latest-v26.x\n"));
  CHECK(has(workflow, "/api && pip install --break-system-packages -r requirements.txt)\n"));
  CHECK(has(workflow, "/web && npm ci)\n"));
  CHECK(has(workflow, "/jobs && GOBIN=/usr/local/bin go install ./...)\n"));
  CHECK(has(workflow, "/x/ci.sh\n"));
  CHECK(has(read_file(folder.at("x/ci.sh")).value(), "orrery fuzz "));
  CHECK(has(read_file(folder.at("x/gitlab-ci.yml")).value(), "/web && npm ci)\n"));
}

TEST_CASE("the CI job installs what a suite needs") {
  const auto workflow_for = [](const std::string& suite, const std::string& file, const std::string& text) {
    const Folder folder;
    static_cast<void>(folder.write("api/" + file, text));
    const std::string compose = folder.write("c.json", R"({"services": {"api": {"build": "api", "command": "api"}}})");
    REQUIRE(orrery({"new", "x", "-o", folder.at("x"), "--no-images", "--programs", compose, "--suite", "t=" + suite})
                .status == 0);
    return read_file(folder.at("x/ci.yml")).value();
  };
  CHECK(has(workflow_for("API=http://api python3 -m pytest", "api.py", ""), " python3-pytest"));
  CHECK(has(workflow_for("pytest", "requirements.txt", "flask"), "pip install --break-system-packages pytest\n"));
  CHECK(has(workflow_for("pytest", "requirements-dev.txt", "httpx"), " -r requirements-dev.txt"));
  CHECK(has(workflow_for("npx mocha", "api.js", ""), "/dist/latest-v26.x"));
  for (const auto& [lines, download] : {std::pair{"go 1.22.0", "/go1.22.0.linux-"},
                                        {"go 1.23 // latest", "/go1.23.0.linux-"},
                                        {"go 1.20\r\n", "/go1.20.linux-"},
                                        {"go 1.24rc1", "/go1.24rc1.linux-"},
                                        {"go 1.21.9\ntoolchain go1.21.10", "/go1.21.10.linux-"}}) {
    const std::string workflow = workflow_for("go test ./...", "go.mod", std::string("module x\n\n") + lines);
    CHECK(workflow.find(download) < workflow.find("go install"));
    CHECK_FALSE(has(workflow, "golang-go"));
  }
  for (const char* const line : {"go 1.19", "go 1.$(id)"})
    CHECK(has(workflow_for("go test ./...", "go.mod", line), " golang-go"));
}

TEST_CASE("a service that only its image can start is given a command beside the file") {
  const Folder folder;
  const std::string file =
      folder.write("c.json", R"({"services": {"db": {"image": "postgres"}, "cache": {"image": "redis", "scale": 2}}})");
  const Ran without = orrery({"new", "x", "-o", folder.at("a"), "--no-images", "--programs", file});
  CHECK(without.status == 2);
  CHECK(has(without.err, "--programs 'db=COMMAND'"));
  CHECK_FALSE(folder.has("a"));
  const Ran with =
      orrery({"new", "x", "-o", folder.at("b"), "--programs", "db=sleep 9", "--no-images", "--programs", "-"},
             read_file(file).value());
  CHECK_MESSAGE(with.status == 0, with.err);
  CHECK_FALSE(has(with.err, "COMMAND"));
  CHECK(scenario_of(folder.at("b"))["system"]["nodes"]["db"] == "sleep 9");
  const Ran other = orrery({"new", "x", "-o", folder.at("c"), "--no-images", "--programs", file, "--without", "db",
                            "--programs", "cache=sleep 8"});
  CHECK_MESSAGE(other.status == 0, other.err);
  CHECK(scenario_of(folder.at("c"))["system"]["nodes"] == Json{{"cache", "sleep 8"}});
}

Ran new_from_case(const Folder& folder, const std::string& name) {
  return orrery(
      {"new", "x", "-o", folder.at(name), "--no-images", "--programs", "tests/data/compose/" + name + "/compose.yml"});
}

TEST_CASE("a service that cannot be imitated is refused, with what to do about it") {
  const Folder folder;
  for (const auto& [name, message] :
       {std::pair{"flags", "--programs 'db=COMMAND'"},
        {"databases", "--image mongo:8=mongo.tar --image nats:2.10=nats.tar"},
        {"bitnami-replica", "first: only the scripts in its image read REDIS_REPLICATION_MODE"},
        {"bitnami-zookeeper", "z1: only the scripts in its image read ZOO_SERVER_ID, ZOO_SERVERS"}}) {
    const Ran made = new_from_case(folder, name);
    CHECK(made.status == 2);
    CHECK_MESSAGE(has(made.err, message), made.err);
  }
}

TEST_CASE("imported services pass if they work, and only then" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::program("nginx"));
  NEEDS(need::program("curl"));
  const Folder folder;
  for (const auto& [name, status] : {std::pair{"copy-file", 0}, {"nginx-built", 0}, {"all-500", 1}, {"missing", 2}}) {
    const Ran made = new_from_case(folder, name);
    REQUIRE_MESSAGE(made.status == 0, made.err);
    // These projects assert nothing, which alone would leave them undecided.
    const Ran ran = orrery({"run", folder.at(name), "--set", R"(check+=["!evidence.checks"])"});
    CHECK_MESSAGE(ran.status == status, ran.out, ran.err);
  }
}

TEST_CASE("nothing is overwritten, and nothing is half written") {
  const Folder folder;
  const std::string there = folder.write("there/mine.txt", "mine");
  const auto refused = [&](const std::string& programs, std::string_view error, const char* place = "new") {
    const Ran ran = orrery({"new", "x", "-o", folder.at(place), "--programs", programs});
    CAPTURE(programs);
    CHECK(ran.status == 2);
    CHECK_MESSAGE(has(ran.err, error), ran.err);
    CHECK(folder.files() == 1);
    CHECK_FALSE(folder.has("new"));
  };
  refused("n1=sleep 9", "already exists and was not changed", "there");
  refused("n1=sleep 9", "there/mine.txt", "there/mine.txt/x");
  refused("n1=", "expected a Compose file, or nodes and their command");
  refused("n 1=sleep 9", "\"n 1\" is not a valid node name");
  refused("python3 store.py", "expected a Compose file, or nodes and their command");
  refused("", "expected a Compose file, or nodes and their command");
  refused("leader=sleep 9", "the name \"leader\" is already in use: it is a role of the system");
  refused("tests/data/compose/confg.json", "did you mean \"tests/data/compose/config.json\"?");
  CHECK(read_file(there) == "mine");
}

#endif

TEST_CASE("the programs that a command line needs are identified") {
  const auto packages = [](std::string_view command) {
    std::string all;
    for (const NeededProgram& each : needed_programs(command)) all += fmt::format("{} ", each.package);
    return all;
  };
  CHECK(packages("exec redis-server --port 6379") == "redis-server ");
  CHECK(packages("printf 'a; node b' > x; sleep 1; exec env -C '/a b' A='x y' python3 nginx") == "python3 ");
  CHECK(packages("sh -c 'memcached && curl x'") == "memcached curl ");
  CHECK(packages("while sleep 1; do curl x; done").starts_with("curl "));
  CHECK(packages("java -cp /usr/share/java/zookeeper.jar X") == "default-jre-headless libzookeeper-java ");
  CHECK(packages("echo redis-server").empty());
}

}  // namespace
}  // namespace orrery::tools::new_programs_test
