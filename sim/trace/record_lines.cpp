// Writes the common fields, then the members of the kind as record_form.hpp lists them, each according to its type.
#include "sim/trace/record_lines.hpp"

#include <algorithm>
#include <charconv>
#include <concepts>
#include <cstddef>
#include <utility>
#include <variant>

#include "algorithms/process/enum_names.hpp"
#include "sim/trace/json_text.hpp"
#include "sim/trace/record_form.hpp"

namespace orrery::trace {
namespace {

template <class T>
void append_value(TextBuffer& out, const T& value) {
  if constexpr (std::same_as<T, bool>) {
    if (value)
      out += "true";
    else
      out += "false";
  } else if constexpr (std::integral<T>) {  // no time of a run is negative
    out.append_number(static_cast<std::uint64_t>(value));
  } else if constexpr (NamedEnum<T>) {
    out.append_in_quotes(name_of(value));
  } else if constexpr (std::same_as<T, std::string>) {
    append_quoted(out, value);
  } else if constexpr (std::same_as<T, JsonText>) {
    out += std::string_view(value.text());
  } else if constexpr (std::same_as<T, TraceLogCell>) {
    out += "{\"rank\":";
    out.append_number(value.rank);
    out.append_key("label");
    append_quoted(out, value.label);
    out += '}';
  } else if constexpr (requires { value.has_value(); }) {
    append_value(out, value.value());
  } else {
    out += '[';
    for (const auto& each : value) {
      if (out.back() != '[') out += ',';
      append_value(out, each);
    }
    out += ']';
  }
}

template <class T>
bool is_set(const T& value) {
  if constexpr (std::same_as<T, JsonText>)
    return !value.text().empty();
  else if constexpr (requires { value.empty(); })
    return !value.empty();
  else
    return static_cast<bool>(value);
}

template <class T>
void append_member(TextBuffer& out, std::string_view key, const T& value, Stands stands) {
  if (stands == Stands::if_set && !is_set(value)) return;
  out.append_key(key, true);
  if (stands == Stands::as_its_phase)
    out.append_in_quotes(is_set(value) ? "start" : "end");
  else
    append_value(out, value);
}

/// When this is inlined as a whole, the keys and the conditions for writing them are constants.
template <class Kind>
[[gnu::flatten]] void append_members(TextBuffer& out, const Kind& kind) {
  for_each_member(kind,
                  [&](const char* key, const auto& value, Stands stands) { append_member(out, key, value, stands); });
}

}  // namespace

[[gnu::noinline]] void RecordLines::ClockText::write(const std::vector<std::uint64_t>& clock) {
  steps = clock;
  begins.clear();
  TextBuffer written;
  for (const std::uint64_t entry : steps) {
    written += begins.empty() ? '[' : ',';
    begins.push_back(static_cast<std::uint32_t>(written.size()));
    written.append_number(entry);
  }
  written += ']';
  begins.push_back(static_cast<std::uint32_t>(written.size()));
  text = written.view();
}

void RecordLines::ClockText::become(const std::vector<std::uint64_t>& clock) {
  if (steps.size() != clock.size()) return write(clock);
  for (std::size_t entry = 0; entry < clock.size(); ++entry) {
    if (steps[entry] == clock[entry]) continue;
    char* const end = text.data() + begins[entry + 1] - 1;
    const bool is_next = std::exchange(steps[entry], clock[entry]) + 1 == clock[entry];
    if (is_next && end[-1] != '9') {
      ++end[-1];
      continue;
    }
    const auto [behind, error] = std::to_chars(text.data() + begins[entry], end, clock[entry]);
    if (error != std::errc() || behind != end) return write(clock);
  }
}

void RecordLines::append_moment(const TraceRecord& record) {
  if (!moment_.empty() && record.event == event_ && record.time == time_) {
    line_ += std::string_view(moment_);
    return;
  }
  const std::size_t before = line_.size();
  append_member(line_, "e", event_ = record.event, Stands::always);
  append_member(line_, "t", time_ = record.time, Stands::always);
  moment_ = line_.view().substr(before);
}

[[gnu::flatten]] std::string_view RecordLines::line_of(const TraceRecord& record) {
  line_.clear();
  line_ += "{\"k\":";
  line_.append_in_quotes(std::visit([]<class Kind>(const Kind&) { return form_of<Kind>.kind; }, record.what));
  append_moment(record);
  append_member(line_, "n", record.node, Stands::if_set);
  if (!record.clock.empty()) {
    clocks_.resize(std::max(clocks_.size(), record.clock.size()));
    ClockText& clock = clocks_.at(record.node.value());
    clock.become(record.clock);
    line_.append_key("vc");
    line_ += std::string_view(clock.text);
  }
  std::visit([this](const auto& kind) { append_members(line_, kind); }, record.what);
  line_ += "}\n";
  return line_.view();
}

}  // namespace orrery::trace
