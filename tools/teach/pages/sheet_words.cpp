// A question's `view` is parsed like that of `draw`. It happens here because this layer knows the views.
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/base/console/failure.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/teach/pages/sheet.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonValue;

QuestionPicture picture_of(const scenario::Scenario& scenario, const JsonValue& question, std::size_t number) {
  const JsonValue* view = question.find("view");
  if (view == nullptr) {
    Drawing own = drawing_of(&scenario, {});
    // A view that aggregates or compares runs cannot show the single run that the questions are about.
    if (own.view->scenes == nullptr) own = {&diagrams::views().front(), {}};
    return {std::move(own), false};
  }
  const std::string place = fmt::format("{}: ask[{}].view", scenario.file, number);
  if (view_called(place, view->text)->scenes == nullptr)
    throw BadInput(fmt::format("{}: expected a view of one run, found \"{}\"", place, view->text));
  DrawingWords words;
  words.view = view->text;
  return {drawing_of(&scenario, words), true};
}

/// Returns `teach.given`, plus the values that distinguish this sweep point from the others.
std::vector<std::string> given_in(const scenario::Scenario& scenario, const JsonValue* given) {
  std::vector<std::string> sentences;
  if (given != nullptr && given->is(JsonValue::Kind::string)) sentences.push_back(given->text);
  if (given != nullptr)
    for (const JsonValue& sentence : given->items) sentences.push_back(sentence.text);
  std::vector<std::string> settings;
  settings.reserve(scenario.document.swept.size());
  for (const auto& [path, value] : scenario.document.swept)
    settings.push_back(fmt::format("{} = {}", path.substr(path.rfind('.') + 1), value));
  if (!settings.empty()) sentences.push_back(fmt::format("In this run: {}.", fmt::join(settings, ", ")));
  return sentences;
}

}  // namespace

SheetWords sheet_words(const scenario::Scenario& scenario) {
  SheetWords words;
  words.about = scenario.plan.about;
  const JsonValue& root = scenario.document.root;
  const JsonValue* teach = root.find("teach");
  const JsonValue* objective = teach == nullptr ? nullptr : teach->find("objective");
  if (objective != nullptr) words.objective = objective->text;
  if (const JsonValue* title = teach == nullptr ? nullptr : teach->find("title")) words.title = title->text;
  words.given = given_in(scenario, teach == nullptr ? nullptr : teach->find("given"));
  if (const JsonValue* questions = root.find("ask"); questions != nullptr)
    for (std::size_t i = 0; i < questions->items.size(); ++i)
      words.pictures.push_back(picture_of(scenario, questions->items[i], i));
  return words;
}

}  // namespace orrery::tools
