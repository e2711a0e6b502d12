// Two synonym tables, for keys and for verbs, are used to take an action apart and rewrite it in the scenario format.
#include "sim/scenario/meant.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/action.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/vocabulary.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

struct Synonym {
  std::string_view words;  // separated by spaces
  std::string_view meant;  // the suggestion is the first of these that is valid in the context
};

/// Keys of any object.
constexpr std::array key_synonyms{
    Synonym{"time t start start_time begin begins starts_at starts when_at offset timestamp", "at from duration"},
    Synonym{"duration length lasts last run_time runtime simulated_time how_long hold_for", "for duration"},
    Synonym{"end ends end_time stop_at finish", "until to duration"},
    Synonym{"type algorithm protocol system algo", "kind"},
    Synonym{"servers replicas node_count num_nodes cluster_size members size count", "nodes"},
    Synonym{"title label", "name"},
    Synonym{"description desc summary", "about"},
    Synonym{"failures nemesis chaos events actions injections fault_injection", "faults"},
    Synonym{"load traffic clients requests operations", "workload ops rate"},
    Synonym{"invariants assertions properties claims asserts verify", "check"},
    Synonym{"outcome result expected_result", "expect"},
    Synonym{"delay lag ping rtt", "latency"},
    Synonym{"drop drop_rate packet_loss loss_rate drop_probability", "loss"},
    Synonym{"probability likelihood prob p", "chance probability"},
    Synonym{"interval period repeat_every", "every think"},
    Synonym{"qps rps throughput ops_per_second", "rate"},
    Synonym{"weights ratio", "mix"},
    Synonym{"fsync flush", "sync"},
};

constexpr std::array verb_synonyms{
    Synonym{"kill kill_node crash_node node_crash node_down down shutdown shut_down power_off poweroff stop stop_node "
            "terminate die fail sigkill",
            "crash"},
    Synonym{"start boot reboot start_node recover revive", "restart"},
    Synonym{"freeze suspend hang sigstop stall gc gc_pause pause_node", "pause"},
    Synonym{"disconnect disconnect_node unplug offline detach quarantine", "isolate"},
    Synonym{"network_partition partition_network net_split netsplit network_split split split_brain", "partition"},
    Synonym{"sever cut_link link_down break_link unlink block", "cut"},
    Synonym{"slow_down slowdown throttle", "slow"},
    Synonym{"drop_messages drop_message lose lose_messages", "drop"},
    Synonym{"delay_messages lag", "delay"},
    Synonym{"clock_skew skew", "clock_jump"},
};

/// Words with which other tools end a fault. In this format each fault has its own duration.
constexpr std::string_view end_words =
    "heal heal_partition heal_network reconnect rejoin repair restore resume unpause unfreeze thaw unpartition "
    "recover_network continue";
/// Keys that other tools use for the verb and for its target.
constexpr std::string_view verb_keys = "type kind action fault verb event do nemesis command";
constexpr std::string_view whom_keys = "node nodes target targets server servers who whom on link links members groups";

std::string plain_word(std::string_view word) {
  std::string plain = sim::lower_case(word);
  std::ranges::replace_if(
      plain, [](char c) { return c == '-' || c == ' '; }, '_');
  return plain;
}

/// The verb that a word names or is a synonym of; empty if none.
std::string_view verb_of(std::string_view word) {
  const std::string plain = plain_word(word);
  if (const sim::FaultKind* const kind = fault_with_verb(plain)) return verb_key(kind->verb);
  for (const Synonym& each : verb_synonyms)
    if (has_word(each.words, plain)) return each.meant;
  return {};
}

/// On one line, with its members in their order.
std::string line_of(const JsonValue& value) {
  if (value.is(Kind::string)) return nlohmann::json(quotable(value.text)).dump();
  if (!value.is(Kind::array) && !value.is(Kind::object)) return canonical_text(value);
  std::vector<std::string> parts;
  parts.reserve(value.items.size() + value.members.size());
  for (const JsonValue& item : value.items) parts.push_back(line_of(item));
  for (const JsonMember& member : value.members)
    parts.push_back(fmt::format("{}: {}", nlohmann::json(quotable(member.key)).dump(), line_of(member.value)));
  const std::string all = fmt::format("{}", fmt::join(parts, ", "));
  return value.is(Kind::array) ? "[" + all + "]" : "{" + all + "}";
}

/// The action key that corresponds to another tool's key; empty if none.
std::string_view action_key_of(std::string_view key) {
  const auto found = std::ranges::find_if(key_synonyms, [&](const Synonym& each) { return has_word(each.words, key); });
  if (found == key_synonyms.end()) return {};
  const std::string_view meant = found->meant.substr(0, found->meant.find(' '));
  return find_keyword(action_keys(), meant) == nullptr ? std::string_view() : meant;
}

/// A bare number is taken as seconds, or as milliseconds if it is large.
std::string time_line(const JsonValue& value) {
  if (!value.is(Kind::number)) return line_of(value);
  const auto whole = value.as_integer();
  return fmt::format("\"{}{}\"", value.text, whole && *whole >= 100 ? "ms" : "s");
}

/// Whether a verb affects each message apart. Others have a `chance` instead of a `probability`.
bool takes_probability(std::string_view verb) {
  const sim::FaultKind* const kind = fault_with_verb(verb);
  return kind != nullptr && has_word(kind->parameters, "probability");
}

/// Whether `key` is one of this format in this action.
bool is_action_key(const JsonValue& action, std::string_view key) {
  if (key == "probability") return std::ranges::any_of(action.members, takes_probability, &JsonMember::key);
  return find_keyword(action_keys(), key) != nullptr || find_keyword(action_parameters(), key) != nullptr;
}

/// Collects the parts of an action, whatever they are called.
class ActionWords {
 public:
  explicit ActionWords(const JsonValue& action) : action_(&action) {}

  void take(const JsonMember& member) {
    const JsonValue& value = member.value;
    if (value.is(Kind::null)) return;
    const std::string key = plain_word(member.key);
    if (fault_with_verb(member.key) != nullptr && verb_.empty()) return verb(member.key, value);
    if (is_action_key(*action_, member.key)) return known(member);
    if (first_ == nullptr) first_ = &member;
    words_.push_back(fmt::format("\"{}\"", quotable(member.key)));
    const std::string named = has_word(verb_keys, key) && value.is(Kind::string) ? value.text : "";
    if (const std::string_view said = verb_of(named); !said.empty())
      verb_ = said;
    else if (has_word(end_words, plain_word(named)) || has_word(end_words, key))
      ends_ = true;
    else if (const std::string_view own = verb_of(key); !own.empty() && verb_.empty())
      verb(own, value);
    else if (has_word(whom_keys, key))
      whom_ = &value;
    else if (const std::string_view meant = action_key_of(key); !meant.empty())
      synonym(meant, value);
    else
      clear_ = false;
  }

  [[nodiscard]] std::optional<MeantAction> result() const {
    if (first_ == nullptr || !clear_) return std::nullopt;
    if (ends_) return MeantAction{first_, words_, ""};
    if (verb_.empty() || whom_ == nullptr) return std::nullopt;
    std::vector<std::string> parts = before_;
    const std::string whom = line_of(*whom_);
    const bool of_link = verb_ == "isolate" && whom.contains("->");
    parts.push_back(fmt::format("\"{}\": {}", of_link ? "cut" : verb_, whom));
    parts.insert(parts.end(), after_.begin(), after_.end());
    if (probability_ != nullptr)
      parts.push_back(
          fmt::format("\"{}\": {}", takes_probability(verb_) ? "probability" : "chance", line_of(*probability_)));
    return MeantAction{first_, words_, fmt::format("{{{}}}", fmt::join(parts, ", "))};
  }

 private:
  void known(const JsonMember& member) {
    const bool when = has_word("id at when every", member.key);
    (when ? before_ : after_).push_back(fmt::format("\"{}\": {}", member.key, line_of(member.value)));
  }
  void synonym(std::string_view key, const JsonValue& value) {
    if (key == "chance") {
      probability_ = &value;
      return;
    }
    const std::string text = has_word("at for until every", key) ? time_line(value) : line_of(value);
    (key == "at" ? before_ : after_).push_back(fmt::format("\"{}\": {}", key, text));
  }
  /// In `"crash": {"node": "n1", "at": "1s"}`, the verb's value contains the other parts.
  void verb(std::string_view name, const JsonValue& value) {
    verb_ = name;
    if (!value.is(Kind::object) || value.find("pick") != nullptr)
      whom_ = &value;
    else
      for (const JsonMember& member : value.members) take(member);
  }

  const JsonValue* action_;
  const JsonMember* first_ = nullptr;  // the first member that this format does not have
  std::vector<std::string> words_;
  std::vector<std::string> before_;  // when
  std::vector<std::string> after_;   // how long, and parameters
  std::string_view verb_;
  const JsonValue* whom_ = nullptr;
  const JsonValue* probability_ = nullptr;  // its key depends on the verb, which may come later
  bool ends_ = false;
  bool clear_ = true;
};

}  // namespace

std::optional<std::string> same_meaning(std::string_view key, std::span<const std::string> known) {
  const std::string plain = plain_word(key);
  const auto known_of = [&](std::span<const Synonym> synonyms) -> std::optional<std::string> {
    for (const Synonym& each : synonyms)
      if (has_word(each.words, plain))
        for (const std::string_view word : sim::parts_of(each.meant, ' '))
          if (sim::contains(known, word)) return std::string(word);
    return std::nullopt;
  };
  const std::optional<std::string> key_meant = known_of(key_synonyms);
  return key_meant ? key_meant : known_of(verb_synonyms);
}

std::optional<MeantAction> meant_action(const JsonValue& action) {
  const auto is_usual = [&](const JsonMember& member) {
    if (fault_with_verb(member.key) != nullptr) return !member.value.is(Kind::object);
    return is_action_key(action, member.key);
  };
  // Each seed of a campaign binds its faults anew.
  if (std::ranges::all_of(action.members, is_usual)) return std::nullopt;
  ActionWords words(action);
  for (const JsonMember& member : action.members) words.take(member);
  return words.result();
}

std::optional<MeantSystem> meant_system(const JsonValue& root, std::span<const std::string> kinds) {
  const JsonValue* system = root.find("system");
  const bool is_object = system != nullptr && system->is(Kind::object);
  if (system != nullptr && (is_object ? system->find("kind") != nullptr : !system->is(Kind::string)))
    return std::nullopt;
  std::optional<std::string> kind;
  std::string rest;
  std::vector<std::string> used;
  for (const JsonMember& member : (is_object ? *system : root).members) {
    const std::string key = plain_word(member.key);
    const bool says_kind = has_word("type algorithm protocol algo system", key) || key == (is_object ? "name" : "kind");
    if (!kind && says_kind && member.value.is(Kind::string)) {
      kind = sim::nearest(plain_word(member.value.text), kinds);
      if (kind) used.push_back(member.key);
    } else if (is_object) {
      rest += fmt::format(", \"{}\": {}", quotable(member.key), line_of(member.value));
    } else if (rest.empty() && has_word("nodes servers replicas node_count num_nodes cluster_size", key)) {
      rest = ", \"nodes\": " + line_of(member.value);
      used.push_back(member.key);
    }
  }
  if (!kind) return std::nullopt;
  if (is_object) used = {"system"};
  return MeantSystem{fmt::format("\"system\": {{\"kind\": \"{}\"{}}}", *kind, rest), used};
}

}  // namespace orrery::scenario
