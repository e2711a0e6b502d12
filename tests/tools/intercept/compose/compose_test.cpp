// Tests how Compose files are interpreted, and that errors in them are reported with their location.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/intercept/compose/nodes.hpp"

namespace orrery::tools::compose_test {
namespace {

bool is_told(const std::vector<LeftOut>& all, std::string_view line) {
  return std::any_of(all.begin(), all.end(), [&](const LeftOut& each) { return text_of(each).starts_with(line); });
}

#ifdef ORRERY_PROGRAMS

ProgramNodes without_images(const ComposeInput& input) {
  return nodes_of(read_compose(input), {std::filesystem::current_path(), {.only_overrides = true}});
}

/// The command of a node; empty: there is no such node.
std::string command_of(const ProgramNodes& programs, std::string_view names) {
  for (const ProgramNode& node : programs.nodes)
    if (node.names == names) return node.command;
  return "";
}

/// That of the node `x`, of a file with this service.
std::string command_of_x(const std::string& service) {
  return command_of(
      without_images({{{"x.json", R"({"volumes": {"x": {}}, "services": {"x": )" + service + "}}"}}, "."}), "x");
}

TEST_CASE("a service becomes a command with its directory, environment and names") {
  const std::string folder = "tests/data/compose/shop";
  const ProgramNodes programs =
      without_images({{{"compose.yaml", read_file(folder + "/compose.yaml").value()}}, folder});
  REQUIRE(programs.nodes.size() == 4);
  CHECK(command_of(programs, "web") ==
        "exec env -C '{cwd}/tests/data/compose/shop' PORT=8000 STORE=redis://cache-db:6379 'GREETING=it'\\''s "
        "{var:WHO}: {''node} costs $5' python3 web.py");
  CHECK(command_of(programs, "worker, worker_2") ==
        "exec env -C '{cwd}/tests/data/compose/shop' GREETING=worker STORE=redis://cache-db:6379 python3 "
        "worker.py "
        "--every 500");
  CHECK(command_of(programs, "prepare") == "exec sh -c 'echo ready'");
  CHECK(command_of(programs, "cache_db") == "exec redis-server --appendonly yes --protected-mode no");
  CHECK(programs.nodes.front().options.at("restart") == "always");
  CHECK(programs.nodes.back().aliases == Assignments{{"cache_db", "cache-db, shop-cache-db-1"}});
  CHECK(is_told(programs.left_out, "paths (web, worker): "));
  CHECK(programs.references->variables().in_text("{var:WHO}") == "the shop");
  CHECK(programs.references->sources_for("{var:WHO}").at("WHO") == "$WHO tests/data/compose/shop/.env#WHO");
  CHECK_FALSE(is_told(programs.left_out, "`environment`"));
}

TEST_CASE("the JSON of docker compose config is read") {
  const std::string json = read_file("tests/data/compose/config.json").value();
  const ProgramNodes programs = without_images({{{"config.json", json}}, "."});
  CHECK(command_of(programs, "cache") == "exec env 'PRICE=$5' valkey-server --protected-mode no");
  CHECK(read_compose({{{"config.json", json}}, "."}).left_out.empty());
}

TEST_CASE("images of well-known servers start what they would start in a container") {
  CHECK(command_of_x(R"({"image": "redis"})") == "exec redis-server --protected-mode no");
  CHECK(command_of_x(R"({"image": "redis", "command": ["redis-server", "--protected-mode", "yes"]})") ==
        "exec redis-server --protected-mode yes");
  CHECK(
      command_of_x(R"({"image": "quay.io/coreos/etcd:v3.5.0@sha256:0", "command": "/usr/local/bin/etcd --name x"})") ==
      "exec etcd --name x");
  CHECK(command_of_x(R"({"image": "memcached", "command": "-m 64"})") == "exec memcached -m 64 -u root");
  CHECK(command_of_x(R"({"image": "python:3", "command": "python -m http.server"})") == "exec python3 -m http.server");
  CHECK_THROWS_AS(command_of_x(R"({"image": "python:3"})"), BadInput);
  CHECK_THROWS_AS(command_of_x(R"({"image": "postgres"})"), BadInput);
  CHECK_THROWS_AS(command_of_x(R"({"image": "bitnami/etcd"})"), BadInput);
  CHECK(command_of_x(R"({"image": "nginx", "command": "nginx -g 'daemon off;'"})") ==
        command_of_x(R"({"image": "nginx"})"));
  CHECK(command_of_x(R"({"image": "postgres", "entrypoint": "a b", "command": ["c d"]})") == "exec a b 'c d'");
  const std::string nginx = command_of_x(R"({"image": "nginx", "volumes": ["./pages:/usr/share/nginx/html:ro"]})");
  CHECK(nginx.find("root \"''{cwd}/pages''\"") != std::string::npos);
  CHECK(nginx.ends_with("; exec nginx -p . -c nginx.conf -e stderr -g 'daemon off;'"));
  const std::string zookeeper = command_of_x(R"({"image": "zookeeper", "environment": {"ZOO_MY_ID": 3}})");
  CHECK(zookeeper.find("echo 3 > data/myid; ") != std::string::npos);
}

TEST_CASE("volumes are in the node's own directory, and mounted paths stay in place") {
  CHECK(command_of_x(R"({"image": "etcd", "command": "etcd --data-dir /var/etcd", "volumes": ["x:/var/etcd"]})") ==
        "mkdir -p var/etcd; exec etcd --data-dir var/etcd");
  CHECK(command_of_x(R"({"command": "/app/run /data", "working_dir": "/app", "volumes": ["./a b:/app", "/data"]})") ==
        "mkdir -p data; exec env -C '{cwd}/''a b' '{cwd}/''a b'/run \"$PWD\"/data");
}

#endif

TEST_CASE("unsupported keys are named, at any depth") {
  const std::string text =
      "volumes: {v: {}}\nservices: {a: {cap_add: [ALL], labels: [a], tty: false, healthcheck: {retries: 9}, "
      "volumes: ['v:/v:nocopy'], deploy: {restart_policy: {max_attempts: 1}}}}";
  const Compose compose = read_compose({{{"x", text}}, "."});
  CHECK(compose.left_out.size() == 4);
  for (const char* key :
       {"cap_add", "healthcheck.retries", "volumes.volume.nocopy", "deploy.restart_policy.max_attempts"})
    CHECK(is_told(compose.left_out, fmt::format("`{}` (a): ", key)));
}

TEST_CASE("errors are reported with their location and a suggestion") {
  const Folder folder;
  for (const auto& [text, error] :
       {std::pair{"services:\n  web:\n    imge: redis",
                  "x:3:5: /services/web/imge: a service has no key \"imge\"; did you mean \"image\"?"},
        {"service: {}", "x:1:1: /service: a Compose file has no key \"service\"; did you mean \"services\"?"},
        {"services:\n  a:\n\timage: redis", "x:3:1: invalid YAML: found a tab"},
        {"services: {a: {image: redis, depends_on: [bb]}, b: {}}",
         "/services/a/depends_on/0: unknown service \"bb\"; did you mean \"b\"?"},
        {"services: {a: {depends_on: [b]}, b: {depends_on: [a]}}",
         "x:1:28: /services/a/depends_on: the dependencies between services form a cycle"},
        {"services: {a: {command: a && b}}",
         "x:1:25: /services/a/command: & is shell syntax, but this command is not run by a shell"},
        {"services: {a: {image: '${A?it}'}}", "/services/a/image: A is not set: it"},
        {"services: {a: {scale: many}}", "/services/a/scale: expected a number from 0 to 100, found \"many\""},
        {"services: {a: {image: [x]}}", "/services/a/image: expected the name of an image, found "},
        {"services: {a: {extends: b}}", "/services/a/extends: unknown service \"b\""},
        {"services: {a: {extends: a}}", "services extend each other in a cycle"},
        {"services: {a: {healthcheck: {tset: x}}}", "`healthcheck` has no key \"tset\""},
        {"services: {a: {healthcheck: {test: [curl]}}}", "/healthcheck/test: expected [CMD, "},
        {"services: {a: {depends_on: {b: {condition: healthy}}}, b: {}}", "expected one of service_started, "},
        {"services: {a: {restart: sometimes}}", "/services/a/restart: expected one of no, always"},
        {"services: {a: {stop_grace_period: 5}}", "expected a duration such as 1m30s"},
        {"services: {a: {secrets: [key]}}", "/services/a/secrets/0: unknown secret \"key\""},
        {"services: {a: {}, a: {}}", "duplicate key \"a\": first used at 1:12"},
        {"services: {a: *b}", "the anchor &b is not defined before this alias"},
        {"services: {a: {image: !rest x}}", "unknown tag !rest"},
        {"services: {a: {}}\n---\n- b", "x:3:1: this is not a Compose file"},
        {"services: {a: {volumes: ['conf/a:/a']}}", "the volume \"conf/a\" is not declared"},
        {"- a", "this is not a Compose file; expected \"services\""},
        {"", "this is not a Compose file"}}) {
    CHECK_THROWS_WITH_AS(static_cast<void>(read_compose({{{"x", text}}, folder.str()})), doctest::Contains(error),
                         scenario::BadScenario);
  }
}

TEST_CASE("aliases of a long string do not exhaust memory") {
  std::string text = "x-0: &a0 " + std::string(100'000, 'x') + "\n";
  for (int i = 1; i < 6; ++i) text += fmt::format("x-{0}: &a{0} [*a{1}, *a{1}, *a{1}, *a{1}, *a{1}]\n", i, i - 1);
  CHECK_THROWS_WITH(static_cast<void>(read_compose({{{"x", text}}, "."})), doctest::Contains("more than 50 MB"));
}

TEST_CASE("nested aliases do not exhaust memory") {
  std::string text = "x-0: &a0 [1, 1, 1, 1, 1, 1, 1, 1, 1, 1]\n";
  for (int i = 1; i < 12; ++i) {
    const std::string before = fmt::format("*a{}", i - 1);
    text += fmt::format("x-{0}: &a{0} [{1}, {1}, {1}, {1}, {1}, {1}, {1}, {1}, {1}, {1}]\n", i, before);
  }
  CHECK_THROWS_WITH_AS(static_cast<void>(read_compose({{{"x", text}}, "."})),
                       doctest::Contains("more than 1000000 values"), scenario::BadScenario);
}

}  // namespace
}  // namespace orrery::tools::compose_test
