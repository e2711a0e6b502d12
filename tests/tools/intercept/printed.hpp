// Runs a few command lines as nodes for twenty seconds, and reads their log.
#pragma once

#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/tools/program.hpp"

namespace orrery::tools::programs_test {

using Json = nlohmann::ordered_json;
using Lines = std::vector<std::string>;

inline bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

/// `more` overrides its settings.
inline std::string scenario_with(const std::string& nodes, const std::string& more) {
  Json scenario{{"orrery", 1},
                {"name", "x"},
                {"duration", "20s"},
                {"system", {{"kind", "programs"}, {"nodes", Json::parse(nodes)}}},
                {"check", {"programs"}}};
  scenario.merge_patch(Json::parse(more));
  return scenario.dump();
}

struct Logged : Ran {
  std::string log;
};

inline Logged logged(const std::string& nodes, const std::string& more = "{}") {
  const Folder folder;
  Logged ran{orrery({"run", folder.write("x.json", scenario_with(nodes, more)), "--log", folder.at("log")}), {}};
  std::ifstream file(folder.at("log"));
  ran.log.assign(std::istreambuf_iterator<char>(file), {});
  return ran;
}

/// What the nodes print, each line with its node's name before it.
inline Lines printed_by(const std::string& nodes, const std::string& more = "{}") {
  const Logged ran = logged(nodes, more);
  CAPTURE(ran.out);
  CAPTURE(ran.err);
  REQUIRE((ran.status == 0 || ran.status == 4));  // few of these scenarios have load or checks
  Lines lines;
  std::istringstream log(ran.log);
  for (std::string time, node, mark, text; log >> time >> node >> mark && std::getline(log, text);)
    if (mark == "|") lines.push_back(node.append(":").append(text));
  return lines;
}

}  // namespace orrery::tools::programs_test
