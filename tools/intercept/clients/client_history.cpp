// Entries are checked as they arrive, by the same checker as the operations of built-in clients.
#include "tools/intercept/clients/client_history.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/options.hpp"

namespace orrery::programs {
namespace {

using Json = nlohmann::json;

constexpr std::array<std::pair<std::string_view, Call>, 7> other_names{{{"get", Call::read},
                                                                        {"put", Call::write},
                                                                        {"set", Call::write},
                                                                        {"delete", Call::erase},
                                                                        {"inc", Call::add},
                                                                        {"lock", Call::acquire},
                                                                        {"unlock", Call::release}}};

std::optional<Call> call_of(const std::string& word) {
  const auto other =
      std::find_if(other_names.begin(), other_names.end(), [&](const auto& each) { return each.first == word; });
  return other != other_names.end() ? std::optional(other->second) : value_named<Call>(word);
}

HistoryValue value_of(const Json& value) {
  if (value.is_null() || value.is_discarded()) return {};
  if (value.is_boolean()) return value.get<bool>();
  if (value.is_number_integer()) return value.get<std::int64_t>();
  return value.is_string() ? value.get<std::string>() : value.dump();
}

const history::Model* model_of_option(const std::string& name) {
  if (const history::Model* const model = history::model_named(name)) return model;
  std::vector<std::string_view> known;
  for (const history::Model* each : history::models()) known.push_back(each->name());
  throw OptionError("history", fmt::format("expected one of {}, found {}", fmt::join(known, ", "), name));
}

}  // namespace

ClientHistory::ClientHistory(const std::string& model) : model_(model_of_option(model)), monitor_(*model_) {}

std::string ClientHistory::evidence() const {
  const history::Monitor::Broken& broken = monitor_.broken().value();
  std::string states = broken.states + " ";
  std::string who;
  for (const auto& [name, number] : processes_) {
    const std::string numbered = fmt::format("process {} ", number);
    for (std::size_t at = 0; (at = states.find(numbered, at)) != std::string::npos; at += name.size())
      states.replace(at, numbered.size() - 1, name);
    if (number == broken.operation.process) who = name;
  }
  states.pop_back();
  return fmt::format("`{}` by {} cannot be linearized: {} could only have been {}", broken.text, who,
                     broken.key.empty() ? "the object" : broken.key, states);
}

std::string ClientHistory::take(const Operated& entry, Duration now) {
  const std::uint32_t process =
      processes_.try_emplace(entry.process, static_cast<std::uint32_t>(processes_.size())).first->second;
  const std::string& type = entry.type;
  if (type != "invoke") {
    const std::optional<Outcome> outcome =
        type == "info" ? std::optional(Outcome::unknown) : value_named<Outcome>(type);
    if (!outcome) return fmt::format("expected the type invoke, ok, fail or info, found {}", type);
    if (!monitor_.has_open(process)) return "it completes an operation that was not invoked";
    monitor_.finish(process, *outcome, value_of(Json::parse(entry.result, nullptr, false)), now);
    return {};
  }
  const std::string& word = entry.op;
  const std::optional<Call> call = call_of(word);
  if (!call || !model_->knows(*call)) return fmt::format("a {} has no operation \"{}\"", model_->name(), word);
  // A process that has crashed starts over.
  if (monitor_.has_open(process)) monitor_.finish(process, Outcome::unknown, {}, now);
  const Json value = Json::parse(entry.value, nullptr, false);
  HistoryCall asked{*call, entry.key, value_of(value), {}};
  if (*call == Call::cas) {
    if (!value.is_array() || value.size() != 2) return "expected [EXPECTED, NEW] as the value of a cas";
    asked.argument = value_of(value[0]);
    asked.second = value_of(value[1]);
  }
  monitor_.invoke(process, asked, now);
  return {};
}

}  // namespace orrery::programs
