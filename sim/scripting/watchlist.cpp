// Works out which values each condition reads, and which waiters must reevaluate theirs after an event.
#include "sim/scripting/watchlist.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace orrery::sim {
namespace {

/// The atom's text without its message ordinals, so that atoms that differ only in those are matched once.
std::string text_without_number(MessageAtom atom) {
  if (atom.messages.pattern) atom.messages.pattern->ordinals.reset();
  return text_of(Atom(std::move(atom)));
}

const SinceFault* since_in(const ConditionLiteral& literal) {
  const auto* comparison = std::get_if<ComparisonAtom>(&literal.atom);
  if (comparison == nullptr) return nullptr;
  const auto* since = std::get_if<SinceFault>(&comparison->left);
  return since != nullptr ? since : std::get_if<SinceFault>(&comparison->right);
}

/// The number that it is compared with, if it is a whole one.
std::optional<std::int64_t> watched_number(const Expression& expression) {
  if (const auto* duration = std::get_if<Duration>(&expression)) return duration->count();
  const auto* decimal = std::get_if<Decimal>(&expression);
  return decimal != nullptr && decimal->is_whole() ? std::optional(decimal->mantissa) : std::nullopt;
}

std::optional<std::int64_t> watched_number(const std::vector<PathValue>& values) {
  if (values.size() != 1) return std::nullopt;
  if (const auto* duration = std::get_if<Duration>(&values.front())) return duration->count();
  const auto* number = std::get_if<std::int64_t>(&values.front());
  return number != nullptr ? std::optional(*number) : std::nullopt;
}

bool is_literal(const Expression& expression) {
  return !std::holds_alternative<CountOf>(expression) && !std::holds_alternative<SinceFault>(expression) &&
         !std::holds_alternative<Path>(expression);
}

/// A fault or operation that the condition depends on and that has not happened yet.
std::optional<std::string_view> missing(const Condition& condition, const Evaluator& evaluator, const RunState& run) {
  if (condition.any_of.size() != 1) return std::nullopt;
  for (const ConditionLiteral& literal : condition.any_of.front()) {
    if (literal.negated) continue;
    if (const SinceFault* since = since_in(literal)) {
      const auto fault = run.faults.find(since->fault.text);
      if (fault != run.faults.end() && !fault->second.started) return since->fault.text;
    }
    const auto* fault = std::get_if<FaultAtom>(&literal.atom);
    const auto* operation = std::get_if<OperationAtom>(&literal.atom);
    if ((fault != nullptr || operation != nullptr) && !evaluator.is_true(literal, {}))
      return fault != nullptr ? fault->id.text : operation->id.text;
  }
  return std::nullopt;
}

}  // namespace

void Watchlist::add(std::uint32_t who, const Condition& condition) {
  if (who >= entries_.size()) entries_.resize(who + 1);
  entries_[who] = {&condition, true};
  fresh_.push_back(who);
  ++waiting_;
}

void Watchlist::remove(std::uint32_t who) {
  if (who >= entries_.size() || !waits(who)) return;
  entries_[who].condition = nullptr;
  --waiting_;
  ++removed_;
}

void Watchlist::read(std::uint32_t who, const Condition& condition, const Plan& plan) {
  if (is_momentary(condition)) return read_moments(who, condition);
  for (const Conjunction& all_of : condition.any_of)
    for (const ConditionLiteral& literal : all_of) {
      if (const auto* fault = std::get_if<FaultAtom>(&literal.atom)) {
        of_names_[fault->id.text].push_back(who);
        continue;
      }
      if (const auto* operation = std::get_if<OperationAtom>(&literal.atom)) {
        of_names_[operation->id.text].push_back(who);
        continue;
      }
      if (std::holds_alternative<HealedAtom>(literal.atom)) {
        of_names_[RunState::healing].push_back(who);
        continue;
      }
      const Condition alone{{{literal}}};
      Source source;
      source.changes = only_of_roles(alone)         ? Source::Changes::with_roles
                       : only_of_faces(alone, plan) ? Source::Changes::with_faces
                                                    : Source::Changes::any_time;
      const auto* comparison = std::get_if<ComparisonAtom>(&literal.atom);
      if (comparison == nullptr) {
        source.literal = &literal;
        read_value(who, std::move(source), text_of(literal.atom), std::nullopt);
        continue;
      }
      for (const auto& [side, other] :
           {std::pair(&comparison->left, &comparison->right), std::pair(&comparison->right, &comparison->left)}) {
        if (is_literal(*side)) continue;
        source.expression = side;
        read_value(who, source, text_of(*side), watched_number(*other));
      }
    }
}

/// The condition can only become true with a message or a fact, so its other inputs need to be read only then.
void Watchlist::read_moments(std::uint32_t who, const Condition& condition) {
  for (const Conjunction& all_of : condition.any_of) {
    const auto moment = std::ranges::find_if(all_of, [](const ConditionLiteral& literal) {
      return !literal.negated &&
             (std::holds_alternative<MessageAtom>(literal.atom) || std::holds_alternative<FactAtom>(literal.atom));
    });
    if (moment == all_of.end()) {
      of_every_event_.push_back(who);
    } else if (const auto* fact = std::get_if<FactAtom>(&moment->atom)) {
      of_facts_[fact->type.text].push_back(who);
    } else {
      const auto& message = std::get<MessageAtom>(moment->atom);
      MessageReaders& readers = of_messages_[text_without_number(message)];
      readers.atom = &message;
      readers.who.push_back(who);
    }
  }
}

void Watchlist::read_value(std::uint32_t who, Source source, const std::string& text,
                           std::optional<std::int64_t> bound) {
  const auto [place, is_new] = places_.try_emplace(text, static_cast<std::uint32_t>(sources_.size()));
  if (is_new) sources_.push_back(std::move(source));
  Source& known = sources_[place->second];
  // The value is not updated while nobody waits for it, so it may be stale.
  if (std::ranges::none_of(known.readers, [this](const ValueReader& reader) { return waits(reader.who); }))
    known.is_known = false;
  known.readers.push_back({who, bound});
}

void Watchlist::gather(Readers& readers, Readers& concerned) const {
  std::erase_if(readers, [this](std::uint32_t who) { return !waits(who); });
  concerned.insert(concerned.end(), readers.begin(), readers.end());
}

/// Wakes waiters whose missing fault or operation may have happened. From now on they watch their other inputs.
void Watchlist::wake(const Readers& told, const Evaluator& evaluator, const Plan& plan, const RunState& run) {
  for (const std::uint32_t who : told) {
    if (!waits(who) || !entries_[who].asleep) continue;
    const Condition& condition = *entries_[who].condition;
    const auto name = missing(condition, evaluator, run);
    if (name)
      of_names_[*name].push_back(who);
    else
      read(who, condition, plan);
    entries_[who].asleep = name.has_value();
  }
}

void Watchlist::look(Source& source, const Evaluator& evaluator, Readers& concerned) const {
  if (std::exchange(source.removed, removed_) != removed_)
    std::erase_if(source.readers, [this](const ValueReader& reader) { return !waits(reader.who); });
  if (source.readers.empty()) return;
  std::vector<PathValue> now = source.expression != nullptr
                                   ? evaluator.values(*source.expression)
                                   : std::vector<PathValue>{evaluator.is_true(*source.literal, {})};
  const bool is_known = std::exchange(source.is_known, true);
  if (is_known && now == source.last) return;
  const std::vector<PathValue> before = std::exchange(source.last, std::move(now));
  const auto from = watched_number(before);
  const auto to = watched_number(source.last);
  const bool numbers = is_known && from && to && before.front().index() == source.last.front().index();
  const auto passes = [&](std::int64_t bound) {
    return (*from < bound) != (*to < bound) || (*from > bound) != (*to > bound);
  };
  for (const ValueReader& reader : source.readers)
    if (!numbers || !reader.bound || passes(*reader.bound)) concerned.push_back(reader.who);
}

std::vector<std::uint32_t> Watchlist::concerned(const Evaluator& evaluator, const Plan& plan, const RunState& run,
                                                const Director::Happening& happening, const News& news) {
  Readers concerned = std::exchange(fresh_, {});
  for (const std::string_view name : run.news)
    if (const auto found = of_names_.find(name); found != of_names_.end()) {
      gather(found->second, concerned);
      // Waiters that stay asleep are put back on the list of whatever they still miss.
      std::erase_if(found->second, [this](std::uint32_t who) { return entries_[who].asleep; });
    }
  wake(Readers(concerned), evaluator, plan, run);
  gather(of_every_event_, concerned);
  if (!of_facts_.empty())
    for (const Effect& effect : happening.effects)
      if (const auto* observed = std::get_if<Observe>(&effect))
        if (const auto found = of_facts_.find(observed->fact.type().name); found != of_facts_.end())
          gather(found->second, concerned);
  const bool delivers = happening.event != nullptr && happening.event->kind == EventKind::deliver;
  if (delivers || !happening.sent.empty() || !happening.lost.empty())
    for (auto& [text, readers] : of_messages_)
      if (!readers.who.empty() && evaluator.count(*readers.atom, happening) > 0) gather(readers.who, concerned);
  for (Source& source : sources_) {
    if (source.changes == Source::Changes::with_roles && !news.roles) continue;
    if (source.changes == Source::Changes::with_faces && !news.faces) continue;
    look(source, evaluator, concerned);
  }
  std::ranges::sort(concerned);
  concerned.erase(std::unique(concerned.begin(), concerned.end()), concerned.end());
  std::erase_if(concerned, [this](std::uint32_t who) { return !waits(who); });
  return concerned;
}

}  // namespace orrery::sim
