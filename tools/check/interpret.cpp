// Determines how the history writes its keys, and then interprets it entry by entry.
#include "tools/check/interpret.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "tools/check/answers.hpp"
#include "tools/check/builder.hpp"
#include "tools/check/edn_values.hpp"
#include "tools/check/nemesis.hpp"
#include "tools/check/number_texts.hpp"

namespace orrery::tools {
namespace {

using history::ValueId;
using history::ValueKind;
using history::Values;

constexpr std::uint32_t not_yet = 0xffff'ffffU;

/// Whether the operation requires an argument.
bool needs_value(Call call, bool counts) {
  return call == Call::write || call == Call::append || call == Call::remove || call == Call::contains ||
         call == Call::enqueue || (call == Call::add && !counts);
}

/// The number of arguments that a call has, not counting the key.
std::uint32_t arguments_of(Call call, bool counts) {
  if (call == Call::cas) return 2;
  const bool has_none = call == Call::read || call == Call::dequeue || call == Call::acquire || call == Call::erase ||
                        call == Call::release;
  return has_none || counts ? 0 : 1;
}

/// Porcupine pairs its events by `Id`. `ClientId` is optional, and Go writes 0 for all clients if it is not set.
bool lacks_client_ids(const std::vector<Entry>& entries) {
  const auto is_of_first_client = [&](const Entry& each) {
    return each.has_kind && each.id != absent && each.process == entries.front().process;
  };
  const auto overlap = [](const Entry& first, const Entry& second) {
    return first.type == EntryType::invoke && second.type == EntryType::invoke;
  };
  return std::ranges::all_of(entries, is_of_first_client) &&
         std::ranges::adjacent_find(entries, overlap) != entries.end();
}

class Interpreter {
 public:
  Interpreter(RawHistory& raw, const ReadingOptions& options)
      : raw_(raw),
        cursor_(raw.cursor()),
        keyed_(options.keyed ? *options.keyed : !raw.is_own && has_keys_in_values(raw)),
        insists_on_keys_(options.keyed.value_or(false)),
        keyed_results_(keyed_ && has_keys_in_results(raw)),
        has_outer_keys_(differ_in_outer_key(raw.entries)),
        pairs_by_id_(lacks_client_ids(raw.entries)),
        builder_(cursor_, std::move(raw.values)),
        nemesis_(builder_, raw) {}

  void run(ReadHistory& read) {
    for (const Entry& each : raw_.entries) event(each);
    read.history = builder_.take();
    settle_null_acquires(read);
    // If some reads have a result, a read without one found no value.
    if (reads_tell_) std::erase_if(unsure_, [](const Unsure& each) { return each.why == Unsure::Why::silent; });
    read.unsure = std::move(unsure_);
  }

 private:
  /// Redis's SET NX returns null if the lock is taken, while other clients return it for a grant. Only a successful
  /// release shows which it is.
  void settle_null_acquires(ReadHistory& read) const {
    if (null_acquires_.empty()) return;
    std::vector<history::Operation>& all = read.history.operations;
    std::map<std::pair<std::uint32_t, std::uint32_t>, bool> follows_null;  // by process and key
    bool has_refusal = false;
    for (std::uint32_t i = 0; i < all.size(); ++i) {
      bool& is_after_null = follows_null[{all[i].process, all[i].key}];
      if (all[i].call == Call::acquire && all[i].outcome != Outcome::fail) is_after_null = null_acquires_.contains(i);
      if (all[i].call == Call::release && all[i].outcome == Outcome::ok && is_after_null) return;
      has_refusal = has_refusal || all[i].result == Values::no;
    }
    // A grant without a release can explain only a refusal, and every unknown outcome slows the search.
    for (const std::uint32_t each : null_acquires_) {
      all[each].outcome = has_refusal ? Outcome::unknown : Outcome::fail;
      all[each].returned = history::never;
    }
    read.coverage.unchecked.emplace_back(null_acquire_reason);
  }

  void event(const Entry& entry) {
    if (entry.type >= EntryType::note) return annotate(entry);
    if (is_nemesis(builder_.values(), entry)) return nemesis_.act(entry);
    const ValueId client = entry.process == absent || pairs_by_id_ ? entry.id : entry.process;
    const std::uint32_t process =
        number_of(client, processes_, [&](std::string_view name) { return builder_.process_of(name); });
    std::optional<Call> call;
    if (entry.op != absent) call = call_of(entry);
    if (entry.type == EntryType::invoke) {
      if (!call) cursor_.fail(entry.place, "the invocation names no operation" + raw_.hint("op"));
      return builder_.invoke(entry.place, process, asked(entry, *call), entry.time);
    }
    history::Operation& operation = builder_.open(entry.place, process, call);
    const Answer answer = answer_of(entry, operation.call, value_told(entry, operation), raw_, builder_.values());
    const bool is_plain = raw_.is_own && answer.unsure == Unsure::Why::silent;  // here it means "not found"
    if (answer.unsure && !is_plain) unsure_.push_back({builder_.number_of(operation), *answer.unsure});
    if (operation.call == Call::acquire && entry.result == Values::nil && answer.outcome == Outcome::ok &&
        !answer.unsure)
      null_acquires_.insert(builder_.number_of(operation));
    const bool finds = operation.call == Call::read || operation.call == Call::dequeue;
    const bool tells = finds && answer.outcome == Outcome::ok && !answer.unsure;
    reads_tell_ = reads_tell_ || tells;
    builder_.finish(operation, entry.place, answer.outcome, answer.result, entry.time);
  }

  void annotate(const Entry& entry) {
    const Values& values = builder_.values();
    history::Annotation annotation;
    annotation.time = entry.time;
    const std::string id = entry.id == absent ? std::string() : name_of(values, entry.id);
    annotation.text = entry.text == absent ? id : name_of(values, entry.text);
    if (entry.type != EntryType::note) annotation.id = id;
    annotation.ends = entry.type == EntryType::healed;
    builder_.annotate(std::move(annotation));
  }

  Call call_of(const Entry& entry) {
    const Values& values = builder_.values();
    if (entry.op >= calls_.size()) calls_.resize(values.count());
    std::optional<Call>& known = calls_[entry.op];
    if (known) return *known;
    if (values.kind(entry.op) == ValueKind::integer && entry.has_input) {
      // Porcupine's models number their operations. The third is append in the key-value model, and a cas with two
      // arguments in the register model.
      const std::array numbered{Call::read, Call::write, entry.replacement == absent ? Call::append : Call::cas};
      const std::int64_t number = values.number(entry.op);
      if (number >= 0 && number < static_cast<std::int64_t>(numbered.size()))
        return *(known = numbered[static_cast<std::size_t>(number)]);
    }
    known = call_named(name_of(values, entry.op));
    if (!known) {
      raw_.values = std::move(builder_.values());
      fail_unknown_operation(raw_, entry);
    }
    return *known;
  }

  HistoryBuilder::Asked asked(const Entry& entry, Call call) {
    Values& values = builder_.values();
    const std::string name = name_of(values, entry.op);
    HistoryBuilder::Asked own{call, 0, entry.value == absent ? ValueId{Values::nil} : entry.value, Values::nil};
    ValueId key = entry.key;
    const bool counts = call == Call::add && sim::lower_case(name).starts_with("inc");
    if (entry.has_arguments)
      take_arguments(entry, own, key, counts);
    else if (keyed_ && key == absent)
      take_key(entry, own, key);
    if (call == Call::cas) {
      take_swap(entry, own);
    } else if (entry.value == absent && needs_value(call, counts) && !raw_.is_own) {
      if (entry.replacement == absent) fail_without_value(entry, name);
      own.argument = entry.replacement;
    }
    // These operations take no argument: the value of a read is empty or its result.
    if (call == Call::read || call == Call::dequeue || call == Call::acquire || call == Call::erase)
      own.argument = Values::nil;
    if (counts && own.argument == Values::nil) own.argument = values.integer(1);
    if (has_outer_keys_ && entry.outer_key != absent)
      key =
          key == absent ? entry.outer_key : values.extended(values.extended(Values::empty_list, entry.outer_key), key);
    own.key = key == absent ? builder_.key_of("")
                            : number_of(key, keys_, [&](std::string_view each) { return builder_.key_of(each); });
    return own;
  }

  /// Takes the arguments from `["x", 1]`, or from `[1]` if the key is in another member.
  void take_arguments(const Entry& entry, HistoryBuilder::Asked& own, ValueId& key, bool counts) const {
    const Values& values = builder_.values();
    std::vector<ValueId> all = values.elements(entry.value);
    const bool has_token = own.call == Call::release && all.size() == (key == absent ? 2U : 1U);
    const std::uint32_t wanted = has_token ? 1 : arguments_of(own.call, counts);
    const bool is_amount = counts && all.size() == 1 && values.kind(all[0]) == ValueKind::integer;
    const bool has_key = counts ? !all.empty() && !is_amount : all.size() == wanted + 1;
    if (has_key && key == absent) {
      key = all[0];
      all.erase(all.begin());
    }
    if (all.size() != wanted && !counts)
      cursor_.fail(entry.place,
                   fmt::format("a `{}` takes {} argument{}, optionally preceded by a key; got {}", name_of(own.call),
                               wanted, wanted == 1 ? "" : "s", values.print(entry.value)));
    own.argument = all.empty() ? ValueId{Values::nil} : all[0];
    if (wanted == 2) own.second = all[1];
  }

  /// Takes the key from `[KEY VALUE]` or, for a cas, also from `[KEY EXPECTED NEW]`.
  void take_key(const Entry& entry, HistoryBuilder::Asked& own, ValueId& key) const {
    const Values& values = builder_.values();
    const ValueId all = own.argument;
    if (is_pair(all)) {
      key = values.last_of(values.front_of(all));
      own.argument = values.last_of(all);
    } else if (own.call == Call::cas && values.kind(all) == ValueKind::list && values.length(all) == 3) {
      const std::vector<ValueId> parts = values.elements(all);
      key = parts[0];
      own.argument = parts[1];
      own.second = parts[2];
    } else if (insists_on_keys_) {
      cursor_.fail(entry.place, fmt::format("expected a value [KEY VALUE], got {}", values.print(all)));
    }
  }

  /// Takes the arguments of a cas from `[EXPECTED, NEW]` or from separate members.
  void take_swap(const Entry& entry, HistoryBuilder::Asked& own) const {
    const Values& values = builder_.values();
    if (own.second != Values::nil || entry.has_arguments) return;
    // {"expected": 1, "new": 2}, {"old": 1, "value": 2}, {"value": 1, "new": 2}
    const ValueId expected = entry.expected != absent ? entry.expected : entry.value;
    const ValueId replacement = entry.replacement != absent ? entry.replacement : entry.value;
    const bool is_parted = entry.expected != absent || entry.replacement != absent;
    if (is_parted && expected != absent && replacement != absent) {
      own.argument = expected;
      own.second = replacement;
      return;
    }
    if (!is_pair(own.argument))
      cursor_.fail(entry.place, "a cas needs a value [EXPECTED, NEW], or with its key [KEY [EXPECTED, NEW]]");
    own.second = values.last_of(own.argument);
    own.argument = values.last_of(values.front_of(own.argument));
  }

  [[noreturn]] void fail_without_value(const Entry& entry, const std::string& name) const {
    const std::string_view article =
        std::string_view("aeiou").find(name.front()) == std::string_view::npos ? "a" : "an";
    cursor_.fail(entry.place, fmt::format("{} {} needs a value{}", article, name, raw_.hint("value")));
  }

  /// The "value" member of a completion, without the key.
  [[nodiscard]] ValueId value_told(const Entry& entry, const history::Operation& operation) const {
    const Values& values = builder_.values();
    if (entry.has_arguments) return absent;
    if (!keyed_ || entry.key != absent || entry.value == absent || !is_pair(entry.value)) return entry.value;
    return operation.call == Call::read && !keyed_results_ ? entry.value : values.last_of(entry.value);
  }

  static bool differ_in_outer_key(const std::vector<Entry>& entries) {
    ValueId first = absent;
    for (const Entry& each : entries) {
      if (each.outer_key == absent || each.outer_key == first) continue;
      if (first != absent) return true;
      first = each.outer_key;
    }
    return false;
  }

  [[nodiscard]] bool is_pair(ValueId value) const {
    const Values& values = builder_.values();
    return values.kind(value) == ValueKind::list && values.length(value) == 2;
  }

  /// Caches lookups, so that each name is looked up only once.
  template <class Find>
  std::uint32_t number_of(ValueId value, std::vector<std::uint32_t>& known, Find&& find) {
    if (value >= known.size()) known.resize(builder_.values().count(), not_yet);
    if (known[value] == not_yet) known[value] = find(name_of(builder_.values(), value));
    return known[value];
  }

  RawHistory& raw_;
  const Cursor& cursor_;
  bool keyed_;
  bool insists_on_keys_;
  bool keyed_results_;   // read results also include the key
  bool has_outer_keys_;  // entries have differing keys outside their values
  bool pairs_by_id_;
  HistoryBuilder builder_;
  Nemesis nemesis_;
  std::vector<std::optional<Call>> calls_;  // indexed by the ValueId of the name
  std::vector<std::uint32_t> processes_;    // indexed by the ValueId of the name
  std::vector<std::uint32_t> keys_;
  std::vector<Unsure> unsure_;
  std::set<std::uint32_t> null_acquires_;
  bool reads_tell_ = false;  // some read has a result
};

const history::Model* model_in(const RawHistory& raw) {
  if (raw.model.empty()) return nullptr;
  if (const history::Model* model = history::model_named(raw.model)) return model;
  std::vector<std::string> names;
  for (const history::Model* each : history::models()) names.emplace_back(each->name());
  const auto near = sim::nearest(raw.model, names);
  raw.cursor().fail(raw.model_place, fmt::format("unknown model \"{}\"{}", raw.model,
                                                 near ? fmt::format("; did you mean \"{}\"?", *near) : std::string()));
}

/// If some get returns the empty string and none returns nil, the empty string is the initial value.
bool begins_with_empty_text(const history::History& history, const history::Model* model) {
  const std::string_view name = model == nullptr ? "" : model->name();
  if (name != "key-value" && name != "register" && name != "cas-register") return false;
  bool finds_empty = false;
  for (const history::Operation& each : history.operations) {
    if (each.call != Call::read || each.outcome != Outcome::ok) continue;
    if (each.result == Values::nil) return false;
    finds_empty =
        finds_empty || (history.values.kind(each.result) == ValueKind::text && history.values.length(each.result) == 0);
  }
  return finds_empty;
}

void count_calls(ReadHistory& read) {
  std::map<Call, std::uint64_t> succeeded;
  for (const history::Operation& each : read.history.operations)
    succeeded[each.call] += each.outcome == Outcome::ok ? 1U : 0U;
  for (const auto& [call, count] : succeeded)
    read.coverage.operations.push_back(
        {std::string(name_of(call)), count, fmt::format(R"(no "{}" of the history succeeded)", name_of(call))});
}

/// Sets are checked as lists of their elements.
void unwrap_sets(history::History& history) {
  for (history::Operation& each : history.operations)
    if (each.call == Call::read && history.values.kind(each.result) == ValueKind::set)
      each.result = history.values.list_in(each.result);
  if (history.values.kind(history.initial) == ValueKind::set) history.initial = history.values.list_in(history.initial);
}

/// Handles timestamps that contradict the order of the lines, as in files that were merged from several.
void ask_for_order(ReadHistory& read, const ReadingOptions& options, const RawHistory& raw) {
  const bool has_times =
      std::ranges::all_of(raw.entries, [](const Entry& each) { return each.time != history::no_time; });
  if (options.order != ReadingOptions::Order::open || !has_times) return;
  OtherReading other{options,
                     "the order of the lines differs from that of their timestamps, and the verdict depends on it: "
                     "choose one with --order lines or --order times"};
  other.options.order = ReadingOptions::Order::times;
  read.others.push_back(std::move(other));
}

}  // namespace

ValueId initial_value(const std::string& text, Values& values) {
  Cursor cursor("--initial", text);
  EdnValues edn(cursor, values);
  edn.skip();
  const ValueId value = edn.value();
  edn.skip();
  if (!cursor.at_end()) cursor.fail_expected("one value");
  if (text == "null") return Values::nil;
  const bool is_bare = values.kind(value) == ValueKind::word && text.find_first_of(":\\#.") == std::string::npos;
  return is_bare ? values.text(text) : value;
}

ReadHistory interpret(RawHistory& raw, const ReadingOptions& options) {
  ReadHistory read;
  read.format = raw.format;
  read.model = options.model != nullptr ? options.model : model_in(raw);
  const bool had_records = part_records(raw);
  unwrap_transactions(raw);
  refuse_multi_registers(raw);
  if (options.order == ReadingOptions::Order::times && !sort_by_time(raw.entries))
    throw BadInput("--order times: some entries of the history have no timestamp");
  read.others = ask_about_strangers(raw, options);
  if (had_records && !options.keyed && may_have_keys_in_values(raw)) {
    OtherReading other{options,
                       "all values are pairs, and the verdict depends on whether they mean [KEY VALUE]: pass --keyed "
                       "yes or --keyed no"};
    other.options.keyed = true;
    read.others.push_back(std::move(other));
  }
  if (warn_of_contradicting_times(raw)) ask_for_order(read, options, raw);
  read.coverage = coverage_of(raw);
  Interpreter(raw, options).run(read);
  count_calls(read);
  if (read.model == nullptr) read.model = guess_model(read.history);
  if (read.model == nullptr && read.history.operations.empty()) {
    raw.remarks.push_back("the history has no client operations");
    read.model = history::model_named("register");
  }
  if (const auto& all = read.history.operations;
      !all.empty() && std::ranges::count(all, Outcome::ok, &history::Operation::outcome) == 0)
    raw.remarks.emplace_back("no operation succeeded, so the verdict says little");
  if (read.format == "etcd" && read.model == history::model_named("register"))
    read.model = history::model_named("cas-register");
  history::History& history = read.history;
  read.tells_initial = options.initial || raw.initial != absent || raw.is_own;
  read.initial_unknown = options.initial_unknown;
  if (options.initial_unknown)
    history.initial = Values::nil;
  else if (options.initial)
    history.initial = initial_value(*options.initial, history.values);
  else if (raw.initial != absent)
    history.initial = raw.initial;
  else if (!raw.is_own && begins_with_empty_text(history, read.model))
    history.initial = history.values.text("");
  if (read.model == history::model_named("set")) unwrap_sets(history);
  read.remarks = std::move(raw.remarks);
  if (!raw.passed_over.empty()) read.remarks.push_back(fmt::format("ignored: {}", fmt::join(raw.passed_over, ", ")));
  if (read.model == nullptr) return read;
  equate_number_texts(read);
  settle_additions(history, *read.model);
  tell_foreign_results(read);
  return read;
}

}  // namespace orrery::tools
