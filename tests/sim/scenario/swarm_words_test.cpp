// Finds features that no bundled swarm test uses, since a bug that needs such a fault would stay hidden. Each keyword
// that can affect a run must be used by a swarm test or be listed below with a reason. Keywords are read from the
// vocabulary and the systems, so a new one fails here first.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/scenario/json_document.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "tests/support/swarm.hpp"

namespace orrery::scenario::swarm_words_test {
namespace {

namespace fs = std::filesystem;
using Words = std::set<std::string>;

constexpr std::string_view loses_promises = "what was acknowledged is gone, which no system here claims to survive";
constexpr std::string_view a_story = "for scripts and lessons: it says what comes, and leaves nothing to luck";
constexpr std::string_view a_picture = "changes the picture alone";
constexpr std::string_view fixed_members = "nobody changes the members of a lock service";
constexpr std::string_view breaks_locks = "without it locks break by design: the scenarios of single faults show how";

const std::map<std::string, std::string_view> exceptions{
    {"disk_lie", loses_promises},
    {"disk_rot", loses_promises},
    {"disk_rot.records", loses_promises},
    {"disk_lose", loses_promises},
    {"disk_lose.records", loses_promises},
    {"disk_misdirect", loses_promises},
    {"disk_wipe", "a process goes on as if nothing had happened; `replace` is the disk that is lost with its process"},
    {"crash.lose all", "`replace` does the same"},
    {"disk.size", "every disk would be full in the end; `disk_full` takes them one by one"},
    {"pin", a_story},
    {"pin.to", a_story},
    {"op.timeout", a_story},
    {"op.expect", a_story},
};
/// Options, by their names, that the swarms of some system leave alone.
const std::map<std::string, std::string_view> option_exceptions{
    {"fencing", breaks_locks},
    {"delayed_restart", breaks_locks},
    {"expiry_clock", "redlock-wall-clocks-chaos.json has it in its variants: wall clocks that jump break leases"},
    {"quorum", "a majority, or locks break by design"},
    {"client_timeout", "the workload's `timeout` says it"},
    {"members", fixed_members},
    {"weight", "the operators' `weight` and `per_node` change it"},
    {"preset", "it gives other options their values"},
    {"shown_keys", a_picture},
};

class Drawn {
 public:
  Words words;

  void read(const fs::path& path) {
    const JsonValue root = document(path);
    kind_ = kind_of(path);
    for (const JsonMember& member : root.members) {
      if (member.key == "generate") read_generated_options(path);
      if (member.key == "system") each_member(member.value, kind_);
      for (const char* part : {"network", "disk", "clock"})
        if (member.key == part) each_member(member.value, part);
      if (member.key == "faults" || member.key == "faults+")
        for (const JsonValue& action : member.value.items) read_action(action);
    }
  }

 private:
  static JsonValue document(const fs::path& path) {
    std::ifstream file(path, std::ios::binary);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    ErrorList errors;
    return migrated(read_json(path.string(), text), errors);
  }
  /// Of the file or of the one that it extends.
  static std::string kind_of(const fs::path& path) {
    const JsonValue root = document(path);
    const JsonValue* system = root.find("system");
    if (const JsonValue* kind = system == nullptr ? nullptr : system->find("kind")) return kind->text;
    const JsonValue* base = root.find("extends");
    REQUIRE(base != nullptr);
    return kind_of(path.parent_path() / base->text);
  }
  /// Each alternative of a random choice, or the value itself.
  static void each_value(const JsonValue& value, const std::function<void(const JsonValue&)>& visit) {
    const JsonValue* pick = value.find("pick");
    if (pick == nullptr) return visit(value);
    for (const JsonValue& item : pick->items) visit(item);
    if (pick->items.empty()) visit(*pick);
  }
  void add(const std::string& word, const JsonValue& value) {
    words.insert(word);
    each_value(value, [&](const JsonValue& each) {
      if (each.is(JsonValue::Kind::string)) words.insert(word + " " + each.text);
      if (each.is(JsonValue::Kind::array)) words.insert(word + " groups");
    });
  }
  void read_generated_options(const fs::path& path) {
    const Scenario generated = swarm::load(path.string());
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      const sim::Plan plan = plan_of(generated, seed);
      for (const auto& [option, value] : plan.system_setup.options) words.insert(kind_ + "." + option);
    }
  }
  void each_member(const JsonValue& object, const std::string& where) {
    for (const JsonMember& member : object.members) add(where + "." + member.key, member.value);
  }
  void read_action(const JsonValue& action) {
    std::string verb;
    for (const sim::FaultKind& spec : sim::fault_kinds()) {
      const std::string name(verb_key(spec.verb));
      // A verb may also be the parameter of another: `degrade` has `duplicate`.
      if (action.find(name) != nullptr && (verb.empty() || !has_word(spec_named(verb).parameters, name))) verb = name;
    }
    for (const JsonMember& member : action.members) {
      if (member.key == verb)
        add(verb, member.value);
      else if (find_keyword(action_keys(), member.key) != nullptr)
        add("faults." + member.key, member.value);
      else
        add(verb + "." + member.key, member.value);
    }
  }
  static const sim::FaultKind& spec_named(const std::string& name) {
    return *std::find_if(sim::fault_kinds().begin(), sim::fault_kinds().end(),
                         [&](const sim::FaultKind& spec) { return verb_key(spec.verb) == name; });
  }

  std::string kind_;
};

/// The keyword and, if it is an enumeration, each of its values.
void offer(Words& words, const std::string& word, Value value) {
  words.insert(word);
  for (const std::string_view each : spec_of(value).words) words.insert(word + " " + std::string(each));
}

void offer_keys(Words& words, const std::string& where, std::span<const Keyword> keys) {
  for (const Keyword& key : keys)
    if (key.name != "note" && key.name != "id") offer(words, where + "." + std::string(key.name), key.value);
}

Words language() {
  Words words;
  for (const sim::FaultKind& spec : sim::fault_kinds()) {
    if (sim::needs_machine(spec.verb)) continue;
    const std::string verb(verb_key(spec.verb));
    words.insert(verb);
    for (const Keyword& parameter : action_parameters())
      if (has_word(spec.parameters, parameter.name) && !parameter.help.starts_with("for unmodified binaries"))
        offer(words, verb + "." + std::string(parameter.name), parameter.value);
  }
  for (const std::string_view shape : sim::partition_shape_names) words.insert("partition " + std::string(shape));
  offer_keys(words, "faults", action_keys());
  offer_keys(words, "network", network_keys());
  offer_keys(words, "disk", disk_keys());
  offer_keys(words, "clock", clock_keys());
  return words;
}

std::vector<fs::path> swarms() {
  std::vector<fs::path> files;
  for (const char* folder : {"raft", "locking", "hashing"})
    for (const auto& entry : fs::directory_iterator(fs::path("scenarios") / folder))
      if (entry.path().filename().string().find("chaos") != std::string::npos) files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  return files;
}

TEST_CASE("each keyword that can affect a run is used by a bundled swarm test or listed as an exception") {
  Drawn drawn;
  REQUIRE(swarms().size() >= 12);
  for (const fs::path& file : swarms()) {
    CAPTURE(file.string());
    drawn.read(file);
  }
  const Words known = language();
  for (const std::string& word : known) {
    const bool is_drawn = drawn.words.contains(word);
    if (exceptions.contains(word))
      CHECK_MESSAGE(!is_drawn, "a swarm draws it, so it is no exception any more: ", word);
    else
      CHECK_MESSAGE(is_drawn, "no swarm ever draws: ", word);
  }
  for (const auto& each : exceptions) CHECK_MESSAGE(known.contains(each.first), "nobody knows: ", each.first);
}

TEST_CASE("each option of a system with swarm tests is varied by one of them or listed as an exception") {
  Drawn drawn;
  for (const fs::path& file : swarms()) drawn.read(file);
  Words needed;
  for (const System* system : catalog()) {
    const std::string prefix = system->name + ".";
    const bool has_swarm =
        std::any_of(drawn.words.begin(), drawn.words.end(), [&](const auto& word) { return word.starts_with(prefix); });
    if (!has_swarm) continue;
    for (const OptionSpec& option : system->options) {
      if (drawn.words.contains(prefix + option.name)) continue;
      CHECK_MESSAGE(option_exceptions.contains(option.name), "no swarm ever draws: ", prefix + option.name);
      needed.insert(option.name);
    }
  }
  for (const auto& each : option_exceptions)
    CHECK_MESSAGE(needed.contains(each.first), "swarms draw it, so it is no exception any more: ", each.first);
}

}  // namespace
}  // namespace orrery::scenario::swarm_words_test
