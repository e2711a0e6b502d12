// Small systems that a seed generates, written with the public API alone. What a handler does is a hash of the seed,
// its state and its input. Each checker turns the steps that it sees into numbers, and one number can be forbidden.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/exploring.hpp"
#include "algorithms/process/seen_by_claims.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::generated {

struct Recipe {
  std::uint64_t seed = 0;
  std::set<std::uint64_t> observed{};  ///< by all checkers of all worlds
  std::optional<std::uint64_t> forbidden{};
  bool has_static_variable = false;
  bool checks_nothing = false;

  [[nodiscard]] std::uint32_t roll(std::string_view what, std::uint32_t count, std::uint64_t input = 0) const {
    return static_cast<std::uint32_t>(mix(mix(seed, name_hash(what)), input) % count);
  }
  [[nodiscard]] std::uint32_t nodes() const { return roll("nodes", 4) == 0 ? 3 : 2; }
  [[nodiscard]] bool is_symmetric() const { return roll("symmetric", 2) == 0; }
  [[nodiscard]] bool is_timeless() const { return roll("timeless", 2) == 0; }
  /// What code may know of a node's name and of the time.
  [[nodiscard]] std::uint64_t place(NodeId node, Duration now) const {
    return mix(is_symmetric() ? 0 : node.value, is_timeless() ? 0 : static_cast<std::uint64_t>(now.count()));
  }

  [[nodiscard]] std::string scenario() const {
    constexpr std::array faults{"",
                                "",
                                R"(, "crashes": 1)",
                                R"(, "crashes": 1)",
                                R"(, "crashes": 1, "restarts": 0)",
                                R"(, "duplicates": 1)",
                                R"(, "drops": 1)",
                                R"(, "wipes": 1)"};
    return fmt::format(R"({{"name": "generated", "duration": "1s", "system": {{"kind": "generated", "nodes": {}}},
        "network": {{"ordered": {}}}, "explore": {{"timers": {}, "instant_disks": {}{}}}}})",
                       nodes(), roll("ordered", 4) == 0, 1 + roll("timers", 2), roll("instant", 3) == 0,
                       faults.at(roll("faults", faults.size())));
  }
};

struct Note {
  std::uint32_t value = 0;
  std::uint32_t hops = 0;  ///< how many replies may follow
  ORRERY_DESCRIBE(Note, value, hops);
};
/// Neither nodes nor checkers look at it.
struct Noise {
  ORRERY_DESCRIBE(Noise);
};
struct Value {
  std::uint32_t value = 0;
  ORRERY_DESCRIBE(Value, value);
};

class Peer final : public ProcessOf<Peer, std::variant<Note, Noise>> {
 public:
  explicit Peer(const Recipe& recipe) : recipe_(&recipe) {}
  [[nodiscard]] Value face() const { return state; }

  void on_start(Context& context, const Durable& disk) override {
    if (const auto* const saved = disk.checkpoint.as<Value>()) state = *saved;
    for (const JournalRecord& record : disk.records)
      if (const auto* const saved = record.content.as<Value>()) state.value = 3 * state.value + saved->value + 1;
    set_timer(context, recipe_->place(context.self(), {}));
    if (recipe_->roll("second timer", 4) == 0) set_timer(context, 1);
  }
  void on_timer(Context& context, TimerId timer) override {
    const std::uint64_t input = react(context, timer.value);
    for (NodeId peer{0}; peer.value < recipe_->nodes(); ++peer.value)
      if (peer != context.self()) send(context, peer, input, recipe_->roll("hops", 2, input));
  }
  void on(Context& context, NodeId from, const Note& note) {
    if (recipe_->roll("ignores", 3, mix(note.value, state.value)) == 0) return;
    const std::uint64_t input = react(context, mix(note.value, note.hops));
    if (note.hops > 0) send(context, from, input, note.hops - 1);
  }
  void on(Context&, NodeId, const Noise&) {}
  void on_durable(Context&, Lsn) override {}

  Value state;

 private:
  std::uint64_t react(Context& context, std::uint64_t event) {
    static constexpr Site coin{"generated.coin"};
    std::uint64_t input =
        mix(mix(event, state.value), recipe_->place(context.self(), context.now().time_since_epoch()));
    if (recipe_->roll("tosses", 6, input) == 0) input += context.pick(coin, 2);
    state.value = recipe_->roll("next", 2, input);
    if (static std::uint32_t calls = 0; recipe_->has_static_variable) context.observe(Value{++calls});
    const Message record = Message::of(Value{recipe_->roll("record", 3, input)});
    const std::uint32_t effect = recipe_->roll("effect", 8, input);
    if (effect < 2) context.append(record);
    if (effect == 2) context.checkpoint(record, context.append(Message::of(Value{})));
    if (effect == 3) set_timer(context, input);
    if (effect == 4) context.cancel_timer({recipe_->roll("timer", 3, input)});
    return input;
  }
  void set_timer(Context& context, std::uint64_t input) const {
    context.set_timer({recipe_->roll("timer", 3, input)},
                      std::chrono::milliseconds(1 + recipe_->roll("delay", 3, input)));
  }
  void send(Context& context, NodeId to, std::uint64_t input, std::uint32_t hops) const {
    const std::uint32_t value = recipe_->roll("value", 6, input);
    context.send_after(to, value == 0 ? Message::of(Noise{}) : Message::of(Note{value % 3, hops}),
                       recipe_->roll("waits", 2, input) == 0 ? context.appended() : Lsn{});
  }

  const Recipe* recipe_;
};

class Observer final : public Judge {
 public:
  Observer(Recipe& recipe, std::uint32_t index)
      : recipe_(&recipe), index_(index), kind_(static_cast<Memory>(roll("memory", 4))) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return std::span(infos).subspan(index_, 1); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<Observer>(*this); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (recipe_->checks_nothing) return false;
    if (step.kind == EventKind::start) return true;
    const std::uint32_t scope = roll("scope", 3);
    return scope == 0   ? step.face_changed
           : scope == 1 ? delivered<Note>(step) != nullptr
                        : delivered<Noise>(step) == nullptr;
  }
  void judge(const Step& step, Verdicts& verdicts) override {
    const Note* const note = delivered<Note>(step);
    std::uint64_t seen = mix(mix(static_cast<std::uint64_t>(step.kind), note == nullptr ? 0 : note->value),
                             mix(process_of<Peer>(step).state.value, recipe_->place(step.node, step.now)));
    if (kind_ != Memory::per_node && roll("reads others", 2) == 0)
      for (NodeId node{0}; node.value < step.world.node_count(); ++node.value)
        if (step.world.up(node)) seen += mix(1, step.world.process(node).as<Peer>()->state.value);
    std::uint64_t& memory = memory_.at(kind_ == Memory::per_node ? step.node.value : 0);
    const std::uint64_t observation = mix(mix(index_, memory), seen);
    if (kind_ != Memory::none) memory = (kind_ == Memory::sum ? memory + seen % 5 : observation) % 5;
    recipe_->observed.insert(observation);
    verdicts.check(std::size_t{0}, observation != recipe_->forbidden, step.node, [] { return std::string("seen"); });
  }
  bool recall(Remembered& memory) const override {
    const std::uint32_t tells = roll("recall", 5);
    if (tells == 0 || (tells == 1 && kind_ != Memory::per_node && memory_.front() > 2)) return false;
    if (kind_ == Memory::per_node)
      memory.note_steps();
    else
      memory.note(memory_.front(), no_node, no_node);
    return true;
  }

 private:
  enum class Memory : std::uint8_t { none, sum, order, per_node };
  static constexpr std::array<ClaimInfo, 2> infos{{{"generated.first", ClaimKind::always, "it is not seen"},
                                                   {"generated.second", ClaimKind::always, "it is not seen"}}};

  [[nodiscard]] std::uint32_t roll(std::string_view what, std::uint32_t count) const {
    return recipe_->roll(what, count, index_);
  }

  Recipe* recipe_;
  std::uint32_t index_;
  Memory kind_;
  std::array<std::uint64_t, 3> memory_{};
};

template <bool timeless, bool symmetric>
const Exploring& declarations() {
  static const Exploring declared{
      .timeless = [](const SystemSetup&, std::span<const Message>) { return timeless; },
      .symmetric = [](const SystemSetup&) { return symmetric; },
      .spent = [](const Process&, const Message& message) { return message.as<Noise>() != nullptr; }};
  return declared;
}

/// `recipe` must outlive it.
inline System system_of(Recipe& recipe) {
  System system;
  system.name = system.about = "generated";
  system.servers = system.clients = {process_spec<Peer>()};
  const auto label = [](const Message&) { return std::string("note"); };
  system.messages = {{&type_of<Note>(), 0, false, label}, {&type_of<Noise>(), 0, false, label}};
  system.facts = {{&type_of<Value>(), "counts a call", label}};
  system.timers = {"retry soon", "retry later", "expire"};
  system.timers.resize(recipe.roll("named timers", 4));
  if (recipe.roll("declares", 4) != 0)
    system.exploring = !recipe.is_timeless()   ? declarations<false, false>
                       : recipe.is_symmetric() ? declarations<true, true>
                                               : declarations<true, false>;
  system.bind = [&recipe](const SystemSetup&) {
    Parts parts;
    parts.server = parts.client = [&recipe](NodeId) { return std::make_unique<Peer>(recipe); };
    parts.judges = [&recipe] {
      std::vector<std::unique_ptr<Judge>> checkers;
      for (std::uint32_t i = 0; i <= recipe.roll("checkers", 2); ++i)
        checkers.push_back(std::make_unique<Observer>(recipe, i));
      return checkers;
    };
    return parts;
  };
  return system;
}

}  // namespace orrery::generated
