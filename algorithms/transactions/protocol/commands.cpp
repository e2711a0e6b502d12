// Formats commands and results. An element is named after its transaction, and a long list is shown by its tail.
#include "algorithms/transactions/protocol/commands.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::transactions {
namespace {

/// Shows only the tail of a long list.
std::string list_text(const KeyList& list) {
  constexpr std::size_t shown = 6;
  std::vector<std::string> words;
  if (list.elements.size() > shown) words.emplace_back("...");
  for (const Element element : std::span(list.elements).last(std::min(shown, list.elements.size())))
    words.push_back(element_text(element));
  return fmt::format("{}=[{}]", list.key, fmt::join(words, " "));
}

}  // namespace

void Transaction::add(Access access) {
  text += fmt::format("{}{}({})", text.empty() ? "" : ",", access.appends ? 'w' : 'r', access.key);
  accesses.push_back(std::move(access));
}

Element element_of(OperationId id, const Transaction& transaction, std::size_t place) {
  const auto before = std::ranges::count(std::span(transaction.accesses).first(place), transaction.accesses[place]);
  return static_cast<Element>(id.value) * accesses_max + static_cast<Element>(before);
}

std::string element_text(Element element) {
  return fmt::format("T{}{}", element / accesses_max, std::string(element % accesses_max, '\''));
}

std::string result_text(const Message& result) {
  if (const auto* listed = result.as<Listed>()) return list_text(listed->list);
  if (const auto* decided = result.as<Decided>()) return decided->committed ? "committed" : "conflict";
  std::vector<std::string> lists;
  if (const auto* transacted = result.as<Transacted>())
    for (const KeyList& list : transacted->found) lists.push_back(list_text(list));
  return fmt::format("{}", fmt::join(lists, " "));
}

std::string command_text(const Message& command) {
  if (const auto* read = command.as<ReadList>()) return "read " + read->key;
  const auto* commit = command.as<Commit>();
  if (commit == nullptr || commit->appends.empty()) return "";
  std::vector<std::string_view> keys;
  keys.reserve(commit->appends.size());
  for (const KeyAppend& append : commit->appends) keys.emplace_back(append.key);
  return fmt::format("commit {} to {}", element_text(commit->appends.front().element), fmt::join(keys, ", "));
}

}  // namespace orrery::transactions
