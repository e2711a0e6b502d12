// Each line is parsed separately, so that an error can name it. Most take the fast path (plain_line.hpp); the JSON
// library parses the rest.
#include "sim/trace/trace_reader.hpp"

#include <algorithm>
#include <charconv>
#include <concepts>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/enum_names.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/json_trouble.hpp"
#include "sim/trace/plain_line.hpp"
#include "sim/trace/record_form.hpp"
#include "sim/trace/trace_header.hpp"
#include "sim/trace/trace_object.hpp"

namespace orrery::trace {
// Not anonymous: TraceReader::State holds some of it.
namespace reading {

// Thrown for a line that the fast path cannot handle. The slow path then parses it or reports the error.
struct NotPlain {};

// Like Object, but for a line on the fast path.
class PlainObject {
 public:
  PlainObject(const PlainLine& line, Place place) : line_(line), place_(place) {}

  [[nodiscard]] bool has(const char* key) const { return line_.find(key) != nullptr; }
  [[nodiscard]] std::string text(const char* key) const { return std::string(member(key, '"').text); }
  [[nodiscard]] std::int64_t integer(const char* key) const { return given(integer_of(member(key, '0').text)); }
  [[nodiscard]] std::uint64_t count(const char* key) const { return given(count_of(member(key, '0').text)); }
  [[nodiscard]] std::vector<std::uint64_t> counts(const char* key) const {
    return given(counts_of(member(key, '[').text));
  }
  [[nodiscard]] std::vector<std::vector<std::uint64_t>> lists(const char* key) const {
    return given(lists_of(member(key, '[').text));
  }
  [[nodiscard]] JsonText json_text(const char* key) const {
    const PlainLine::Member* found = line_.find(key);
    if (found == nullptr) return {};
    if (found->kind == '"') throw NotPlain{};
    return JsonText(std::string(found->text));
  }
  template <NamedEnum Value>
  [[nodiscard]] Value one_of(const char* key) const {
    return given(value_named<Value>(member(key, '"').text));
  }
  [[nodiscard]] const Place& place() const { return place_; }

 private:
  [[nodiscard]] const PlainLine::Member& member(const char* key, char kind) const {
    const PlainLine::Member* found = line_.find(key);
    if (found == nullptr || found->kind != kind) throw NotPlain{};
    return *found;
  }
  template <typename Value>
  [[nodiscard]] static Value given(std::optional<Value> value) {
    if (!value) throw NotPlain{};
    return *std::move(value);
  }

  const PlainLine& line_;
  Place place_;
};

// Lists of strings are left to the slow path: they are rare, come at the end of a run, and may contain anything.
[[noreturn]] std::vector<std::string> texts(const PlainObject&, const char*) { throw NotPlain{}; }

enum class FaultWord : std::uint8_t { start, end };

// Parses log cells in the exact layout that the trace writer uses; nullopt for any other layout.
std::optional<std::vector<TraceLogCell>> written_cells(std::string_view text) {
  std::vector<TraceLogCell> cells;
  const auto take = [&text](std::string_view wanted) {
    if (!text.starts_with(wanted)) return false;
    text.remove_prefix(wanted.size());
    return true;
  };
  if (text == "[]") return cells;
  while (take(cells.empty() ? "[" : ",")) {
    TraceLogCell& cell = cells.emplace_back();
    if (!take(R"({"rank":)")) return std::nullopt;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), cell.rank);
    if (error != std::errc()) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (!take(R"(,"label":")")) return std::nullopt;
    const std::size_t quote = text.find('"');
    cell.label = text.substr(0, quote);
    text.remove_prefix(std::min(quote, text.size()));
    if (!take(R"("})")) return std::nullopt;
  }
  if (text != "]") return std::nullopt;
  return cells;
}

// The set of sent messages. Their numbers increase, so almost all of them fit in a bitmap.
class SentMessages {
 public:
  // False: it was sent before.
  bool add(std::uint64_t message) {
    if (contains(message)) return false;
    constexpr std::uint64_t most_apart = 1'000'000;
    if (message > near_.size() + most_apart) return far_.insert(message).second;
    if (message >= near_.size()) near_.resize(message + 1);
    return near_[message] = true;
  }
  [[nodiscard]] bool contains(std::uint64_t message) const {
    return (message < near_.size() && near_[message]) || (!far_.empty() && far_.contains(message));
  }

 private:
  std::vector<bool> near_;
  std::set<std::uint64_t> far_;
};

template <class Line>
std::vector<TraceLogCell> cells_in(const Line& line, const char* key) {
  const JsonText text = line.json_text(key);
  if (auto written = written_cells(text.text())) return *std::move(written);
  const Json items = text.parse();
  if (!items.is_array()) fail(line.place(), fmt::format("expected \"{}\" to be an array", key));
  std::vector<TraceLogCell> cells;
  for (const Json& item : items) {
    const Object cell(item, line.place());
    cells.push_back({cell.count("rank"), cell.text("label")});
  }
  return cells;
}

// One member, by its type.
template <class Line, class T>
void read_value(const Line& line, const char* key, T& value, Stands stands) {
  if constexpr (std::same_as<T, bool>) {
    value = stands != Stands::as_its_phase || line.template one_of<FaultWord>(key) == FaultWord::start;
  } else if constexpr (std::same_as<T, TraceTime>) {
    value = line.integer(key);
  } else if constexpr (std::unsigned_integral<T>) {
    value = static_cast<T>(line.count(key));
  } else if constexpr (NamedEnum<T>) {
    value = line.template one_of<T>(key);
  } else if constexpr (std::same_as<T, std::string>) {
    value = line.text(key);
  } else if constexpr (std::same_as<T, JsonText>) {
    value = line.json_text(key);
  } else if constexpr (std::same_as<T, std::vector<TraceLogCell>>) {
    value = cells_in(line, key);
  } else if constexpr (std::same_as<T, std::vector<std::string>>) {
    value = texts(line, key);
  } else if constexpr (std::same_as<T, std::vector<std::size_t>> || std::same_as<T, std::vector<std::uint64_t>>) {
    for (const std::uint64_t each : line.counts(key)) value.push_back(static_cast<typename T::value_type>(each));
  } else if constexpr (std::same_as<T, std::vector<std::vector<std::size_t>>>) {
    for (const std::vector<std::uint64_t>& list : line.lists(key)) value.emplace_back(list.begin(), list.end());
  } else {
    read_value(line, key, value.emplace(), stands);
  }
}

// Turns lines into records. Tracks sent messages, to detect one that arrives without having been sent.
class RecordReader {
 public:
  explicit RecordReader(std::size_t nodes) : nodes_(nodes) {}

  // Fills a new record. False: its kind is not known. If it throws, nothing was read.
  template <class Line>
  bool read(const Line& line, TraceRecord& record) {
    if (!begin_kind(record.what, line.text("k"))) return false;
    const Place& place = line.place();
    record.event = line.count("e");
    record.time = line.integer("t");
    if (line.has("n")) {
      record.node = line.count("n");
      check_node(place, *record.node);
    }
    if (line.has("vc")) {
      record.clock = line.counts("vc");
      if (record.clock.size() != nodes_) {
        fail(place, fmt::format("expected the vector clock \"vc\" to have one entry for each of {} nodes, found {}",
                                nodes_, record.clock.size()));
      }
    }
    const auto read_member = [&](const char* key, auto& value, Stands stands) {
      const bool may_lack = stands == Stands::as_written || stands == Stands::if_set;
      if (!may_lack || line.has(key)) read_value(line, key, value, stands);
    };
    const auto read_kind = [&]<class Kind>(Kind& kind) {
      if (form_of<Kind>.where == Where::at_a_node && !record.node) fail(place, "expected the key \"n\"");
      for_each_member(kind, read_member);
      this->check(place, std::as_const(kind));
    };
    std::visit(read_kind, record.what);
    return true;
  }

 private:
  void check_node(const Place& place, std::size_t node) const {
    if (node >= nodes_) fail(place, fmt::format("expected a node index below {}, found {}", nodes_, node));
  }
  void check_sent(const Place& place, std::uint64_t message) const {
    if (!sent_.contains(message))
      fail(place, fmt::format("expected the id of a message that was sent earlier, found {}", message));
  }

  // Validates a record beyond the types of its members.
  void check(const Place& place, const Sent& sent) {
    check_node(place, sent.to);
    if (!sent_.add(sent.message))
      fail(place, fmt::format("expected a new message, but {} was sent before", sent.message));
  }
  void check(const Place& place, const Delivered& delivered) {
    check_sent(place, delivered.message);
    check_node(place, delivered.from);
  }
  void check(const Place& place, const Lost& lost) { check_sent(place, lost.message); }
  void check(const Place& place, const FaultPhase& fault) {
    for (const std::size_t node : fault.nodes) check_node(place, node);
    for (const std::vector<std::size_t>& group : fault.groups)
      for (const std::size_t node : group) check_node(place, node);
  }
  void check(const Place& place, const ClaimViolated& violated) {
    if (const TraceTime shown = violated.shown.value_or(0); shown < 0)
      fail(place, fmt::format("expected \"shown\" to be an integer of at least 0, found {}", shown));
    for (const std::size_t node : violated.nodes) check_node(place, node);
  }
  void check(const Place& place, const Asked& asked) {
    for (const std::size_t right : asked.right)
      if (right >= asked.options.size())
        fail(place, "expected \"right\" to contain the indexes of a question's correct options");
  }
  template <class Kind>
  void check(const Place&, const Kind&) {}

  std::size_t nodes_;
  SentMessages sent_;
};

Json parse(std::string_view text, const Place& place) {
  Json json = scenario::guarded_json(text);
  if (!json.is_discarded()) return json;
  if (text.find_first_not_of(" \t\r{") == std::string_view::npos)
    fail(place, "expected one JSON object per line; `jq -c . FILE` converts a file to this form");
  const std::optional<scenario::JsonTrouble> trouble = scenario::json_trouble(text);
  fail(place, fmt::format("expected a JSON object on one line (column {}): {}", trouble ? trouble->place.column : 1,
                          trouble ? trouble->message : "a number is too large"));
}

// As RecordReader::read().
bool read_line(RecordReader& reader, PlainLine& line, std::string_view text, const Place& place, TraceRecord& record) {
  if (line.read(text)) {
    try {
      return reader.read(PlainObject(line, place), record);
    } catch (const NotPlain&) {
      record = {};  // the slow path reports the error
    }
  }
  const Json json = parse(text, place);
  return reader.read(Object(json, place), record);
}

}  // namespace reading

using namespace reading;

TraceError::TraceError(const std::string& file, std::size_t line, const std::string& message)
    : std::runtime_error(fmt::format("{}:{}: {}", file, line, message)), line_(line) {}

struct TraceReader::State {
  std::string file;
  std::size_t number = 0;  // of the last line
  TraceFile trace;
  std::optional<RecordReader> records;  // once the header is read
  PlainLine line;
};

TraceReader::TraceReader(std::string file) : state_(std::make_unique<State>()) { state_->file = std::move(file); }

TraceReader::~TraceReader() = default;

void TraceReader::add(std::string_view line) {
  const Place place{state_->file, ++state_->number};
  if (line.ends_with('\n')) line.remove_suffix(1);
  if (!state_->records) {
    const Json header = parse(line, place);
    state_->trace.header = read_header(Object(header, place));
    state_->records.emplace(state_->trace.header.nodes.size());
    return;
  }
  TraceRecord record;
  if (!line.empty() && read_line(*state_->records, state_->line, line, place, record))
    state_->trace.records.push_back(std::move(record));
}

void TraceReader::expect(std::size_t records) { state_->trace.records.reserve(records); }

TraceFile TraceReader::take() {
  if (!state_->records) fail({state_->file, 1}, "expected the header of a trace, found an empty file");
  return std::move(state_->trace);
}

bool begins_as_trace(std::string_view text) {
  // A header is one object on the first line, with its keys in any order. A pretty-printed header is also recognized,
  // so that the reader can report what is wrong with it.
  const std::size_t end = std::min(text.find('\n'), text.size());
  const bool is_laid_out = text.substr(0, end).find_first_not_of(" \t{") == std::string_view::npos;
  const std::string_view header = is_laid_out ? text : text.substr(0, end);
  constexpr std::string_view mark = "\"orrery_trace\"";
  const std::size_t at = header.find(mark);
  if (at == std::string_view::npos) return false;
  const std::string_view behind = header.substr(at + mark.size());
  return behind.substr(std::min(behind.find_first_not_of(" \t"), behind.size())).starts_with(':');
}

TraceFile read_trace(std::string_view text, const std::string& file) {
  TraceReader reader(file);
  for (const std::string_view line : sim::parts_of(text, '\n')) reader.add(line);
  return reader.take();
}

}  // namespace orrery::trace
