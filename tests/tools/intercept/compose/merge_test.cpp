// Tests how several Compose files become one project: override files, `extends`, `include` and profiles.
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/program.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/intercept/compose/compose.hpp"

namespace orrery::tools::compose_merge_test {
namespace {

using Words = std::vector<std::string>;

Service merged(const std::string& first, const std::string& second) {
  const auto file = [](const std::string& settings) {
    return ComposeFile{"x", "volumes: {x: {}, y: {}}\nservices: {a: {" + settings + "}}"};
  };
  return read_compose({{file(first), file(second)}, "/project"}).services.at(0);
}

Words mounts_of(const Service& service) {
  Words all;
  for (const Mount& mount : service.mounts)
    all.push_back(fmt::format("{}:{}{}", mount.source, mount.inside, mount.is_read_only ? ":ro" : ""));
  return all;
}

TEST_CASE("an override file merges mappings, appends sequences, and replaces commands and mounts") {
  const Service service = merged(
      "image: old, command: [a, b], environment: [A=1, B=2], ports: [80], volumes: ['x:/data/:ro', './c:/c'], "
      "healthcheck: {test: [CMD, old]}, build: web, user: me",
      "image: new, command: [c], environment: {B: 3, C: ''}, ports: [81], volumes: [{source: y, target: /data}], "
      "healthcheck: {test: [CMD, new]}, build: {target: dev}, user: null");
  CHECK(service.image == "new");
  CHECK(service.user == "me");
  CHECK(service.command == Words{"c"});
  CHECK(service.health_check == Words{"new"});
  CHECK(service.environment == Assignments{{"A", "1"}, {"B", "3"}, {"C", ""}});
  CHECK(service.ports == std::vector<std::uint16_t>{80, 81});
  CHECK(mounts_of(service) == Words{"y:/data", "/project/c:/c"});
  CHECK(service.build.value_or(ImageBuild()).context == "/project/web");
  CHECK(service.build.value_or(ImageBuild()).target == "dev");
}

TEST_CASE("values are read as docker compose reads them") {
  const Service service = merged("environment: {A: True, B: 'True'}", R"(command: 'printf "a\nb"')");
  CHECK(service.environment == Assignments{{"A", "true"}, {"B", "True"}});
  CHECK(service.command == Words{"printf", "a\nb"});
  CHECK(read_env("x", "A=#1\nB: 'x=y'", Variables(false)) == EnvVariables{{"A", "#1"}, {"B", "x=y"}});
}

TEST_CASE("!reset removes a value, and !override replaces it") {
  const Service service = merged("environment: [A=1, B=2], ports: [80], volumes: [/data]",
                                 "environment: {A: !reset null}, ports: !override [81], volumes: !reset []");
  CHECK(service.environment == Assignments{{"B", "2"}});
  CHECK(service.ports == std::vector<std::uint16_t>{81});
  CHECK(service.mounts.empty());
}

TEST_CASE("a service inherits from another, whose paths are relative to its own file") {
  const Folder folder;
  folder.write("common/base.env", "A=1\nB=1\n");
  folder.write("common/base.yml",
               "services: {root: {env_file: base.env, ports: [80]}, base: {extends: root, volumes: ['./c:/c']}}");
  const std::string text =
      "services: {a: {extends: {file: common/base.yml, service: base}, environment: [B=2], ports: !reset []}}";
  const Compose compose = read_compose({{{"x", text}}, folder.str()});
  REQUIRE(compose.services.size() == 1);
  CHECK(compose.services[0].environment == Assignments{{"A", "{var:A}"}, {"B", "2"}});
  CHECK(compose.services[0].variable("A") == "1");
  CHECK(mounts_of(compose.services[0]) == Words{folder.at("common/c") + ":/c"});
  CHECK(compose.services[0].ports.empty());
}

TEST_CASE("an included project has its own directory and default variables") {
  const Folder folder;
  folder.write(".env", "SHOP_TAG=outer");
  folder.write("db/.env", "SHOP_TAG=inner\nSHOP_DB=pg");
  folder.write("db/c.yml", "services: {db: {image: '$SHOP_DB:$SHOP_TAG', volumes: ['.:/c'], environment: [SHOP_DB]}}");
  folder.write("loop.yml", "include: [loop.yml]");
  const auto project = [&](const std::string& text) { return read_compose({{{"x", text}}, folder.str()}); };
  const Compose compose = project("include: [db/c.yml, {path: db/c.yml}]\nservices: {a: {depends_on: [db]}}");
  REQUIRE(compose.services.size() == 2);
  CHECK(compose.services[0].image == "pg:outer");
  CHECK(compose.services[0].variable("SHOP_DB") == "pg");
  CHECK(mounts_of(compose.services[0]) == Words{folder.at("db") + ":/c"});
  CHECK(project("include: [db/c.yml]\nservices: {db: {image: own}}").services.at(0).image == "own");
  CHECK_THROWS_WITH(project("include: [loop.yml]"), doctest::Contains("include each other in a cycle"));
  CHECK_THROWS_WITH(project("include: [none.yml]"), doctest::Contains("x:1:11: /include/0: none.yml: no such file"));
}

TEST_CASE("profiles and names select the services") {
  const auto selected = [](const ServiceSelection& selection) {
    const std::string text =
        "services: {a: {depends_on: {b: {required: false}}}, b: {profiles: [p]}, c: {profiles: [q], depends_on: [b]}}";
    const Compose compose = read_compose({{{"x", text}}, "/project"}, selection);
    std::string names;
    for (const Service& service : compose.services) names += service.name;
    return names;
  };
  CHECK(selected({}) == "a");
  CHECK(selected({.profiles = {"p"}}) == "ab");
  CHECK(selected({.wanted = {"c"}}) == "abc");
  CHECK(selected({.profiles = {"*"}, .without = {"b"}}) == "ac");
  CHECK_THROWS_WITH(selected({.profiles = {"q"}}), doctest::Contains("b is not enabled; add --profile p"));
  CHECK_THROWS_AS(selected({.profiles = {"r"}}), BadInput);
  CHECK_THROWS_AS(selected({.without = {"d"}}), BadInput);
}

}  // namespace
}  // namespace orrery::tools::compose_merge_test
