// Histories in common real-world formats get the correct verdict, with a note on anything unusual.
#include <algorithm>
#include <fstream>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "sim/history/explain.hpp"
#include "tests/support/needs.hpp"
#include "tests/tools/check/public_histories.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/check/reader.hpp"
#include "tools/check/second_opinion.hpp"

namespace check_forms_test {

using namespace orrery;
using namespace orrery::tools;

namespace {

using Json = nlohmann::json;

bool says(const std::vector<std::string>& sentences, const std::string& words) {
  return std::any_of(sentences.begin(), sentences.end(),
                     [&](const std::string& each) { return each.find(words) != std::string::npos; });
}

std::string refusal(const std::string& file, const std::string& text) {
  try {
    static_cast<void>(read_history(file, text));
  } catch (const BadInput& error) {
    return error.what();
  }
  return "none";
}

}  // namespace

TEST_CASE("every history format is parsed correctly, or identified and rejected") {
  const std::string folder = "tests/data/histories/forms/";
  for (const Json& item : Json::parse(std::ifstream(folder + "expected.json"))) {
    const std::string file = folder + item["file"].get<std::string>();
    CAPTURE(file);
    const std::optional<std::string> text = read_file(file);
    REQUIRE(text);
    if (item.contains("refused")) {
      const std::string why = refusal(file, *text);
      CAPTURE(why);
      CHECK(why.find(item["refused"].get<std::string>()) != std::string::npos);
      continue;
    }
    ReadingOptions options;
    if (item.contains("initial")) options.initial = item["initial"].get<std::string>();
    ReadHistory read = read_history(file, *text, options);
    CHECK(read.model->name() == item["model"].get<std::string>());
    CHECK(read.history.operations.size() == item["operations"].get<std::size_t>());
    CHECK(read.history.processes.size() == item["clients"].get<std::size_t>());
    const history::Checked checked = history::check(read.history, *read.model);
    CHECK(checked.verdict == (item["linearizable"].get<bool>() ? history::Verdict::yes : history::Verdict::no));
    const std::string question = open_question(*text, read, checked.verdict, false);
    CAPTURE(question);
    CHECK(question.empty() != item.contains("asks"));
    if (item.contains("asks")) CHECK(question.find(item["asks"].get<std::string>()) != std::string::npos);
    if (item.contains("remark"))
      CHECK(says(read.remarks, item["remark"].get<std::string>()));
    else if (file.find("edn-") == std::string::npos)
      CHECK(read.remarks.empty());
    if (checked.verdict != history::Verdict::no) continue;
    const history::Part& wrong = checked.parts[checked.wrong.front()];
    if (item.contains("decides")) CHECK(says(what_decides(read, wrong), item["decides"].get<std::string>()));
    const history::Explanation explanation = history::explain(read.history, *read.model, wrong);
    CAPTURE(explanation.why);
    if (item.contains("why")) CHECK(explanation.why.find(item["why"].get<std::string>()) != std::string::npos);
  }
}

TEST_CASE("Knossos's histories get Knossos's verdicts, with its initial value and ignored nil reads") {
  namespace fs = std::filesystem;
  // The public data of jepsen-io/knossos.
  NEEDS(need::variable(public_histories_variable));
  const fs::path folder = public_histories("knossos/cas-register");
  for (const bool good : {true, false})
    for (const auto& entry : fs::directory_iterator(folder / (good ? "good" : "bad"))) {
      CAPTURE(entry.path());
      ReadingOptions options;
      options.initial = "0";
      ReadHistory read = read_history(entry.path().string(), *read_file(entry.path()), options);
      forget_nil_reads(read.history);
      const auto wanted = good ? history::Verdict::yes : history::Verdict::no;
      CHECK(history::check(read.history, *read.model).verdict == wanted);
    }
}

}  // namespace check_forms_test
