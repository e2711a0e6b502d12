// Printing a value whose type is not known.
#include "algorithms/process/visit.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/ensure.hpp"

namespace orrery {
namespace {

/// Whether the bytes have the structure of UTF-8, and no control characters but those of a terminal's output.
bool is_printable_text(std::string_view bytes) {
  int continuations = 0;  // that are still expected
  for (const char each : bytes) {
    const int leading_ones = std::countl_one(static_cast<unsigned char>(each));
    if ((leading_ones == 1) != (continuations > 0) || leading_ones > 4) return false;
    if (leading_ones == 0 && each < ' ' && std::string_view("\t\n\r\x1b").find(each) == std::string_view::npos)
      return false;
    continuations = leading_ones > 1 ? leading_ones - 1 : continuations - leading_ones;
  }
  return continuations == 0;
}

}  // namespace

std::string print_duration(Duration value) {
  struct Unit {
    std::int64_t nanoseconds;
    std::string_view name;
  };
  static constexpr std::array<Unit, 4> units{{{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}, {1, "ns"}}};
  const std::int64_t count = value.count();
  if (count == 0) return "0s";
  const std::uint64_t magnitude = count < 0 ? 0 - static_cast<std::uint64_t>(count) : static_cast<std::uint64_t>(count);
  const char* sign = count < 0 ? "-" : "";
  for (const auto& [nanoseconds, name] : units) {
    const auto unit = static_cast<std::uint64_t>(nanoseconds);
    if (magnitude < unit) continue;
    std::string digits = fmt::format("{}", magnitude / unit);
    std::uint64_t rest = magnitude % unit;
    if (rest > 0) {
      digits += '.';
      for (std::uint64_t place = unit / 10; rest > 0; place /= 10) {
        digits += static_cast<char>('0' + rest / place);
        rest %= place;
      }
    }
    return fmt::format("{}{}{}", sign, digits, name);
  }
  return "0s";
}

std::string print_ratio(Ratio value) {
  constexpr std::uint64_t unit = 1'000'000'000;
  const std::int64_t parts = value.parts_per_billion;
  const std::uint64_t magnitude = parts < 0 ? 0 - static_cast<std::uint64_t>(parts) : static_cast<std::uint64_t>(parts);
  std::string text = fmt::format("{}{}", parts < 0 ? "-" : "", magnitude / unit);
  if (magnitude % unit == 0) return text;
  text += fmt::format(".{:09}", magnitude % unit);
  text.erase(text.find_last_not_of('0') + 1);
  return text;
}

void Shape::visit(const void* value, Visitor& visitor) const {
  if (locate == nullptr) {
    ENSURE(visit_value != nullptr);  // of a type that has no encoding, which only printing would not notice
    return visit_value(visitor, value);
  }
  std::array<const void*, detail::most_fields> members;
  locate(value, members.data());
  visitor.begin_object(type_name);
  for (std::size_t i = 0; i < fields.size(); ++i) {
    visitor.key(fields[i].name);
    fields[i].shape().visit(members[i], visitor);
  }
  visitor.end_object();
}

void Shape::visit_field(const void* object, std::string_view name, Visitor& visitor) const {
  const auto field = std::ranges::find(fields, name, &FieldShape::name);
  ENSURE(field != fields.end() && locate != nullptr);
  std::array<const void*, detail::most_fields> members;
  locate(object, members.data());
  field->shape().visit(members[static_cast<std::size_t>(field - fields.begin())], visitor);
}

void TextPrinter::separate() {
  if (!first_) out_ += ", ";
  first_ = false;
}
void TextPrinter::begin_object(std::string_view type_name) {
  separate();
  out_ += type_name;
  out_ += '{';
  first_ = true;
}
void TextPrinter::key(std::string_view name) {
  separate();
  out_ += name;
  out_ += ": ";
  first_ = true;
}
void TextPrinter::end_object() {
  out_ += '}';
  first_ = false;
}
void TextPrinter::begin_list(std::uint64_t) {
  separate();
  out_ += '[';
  first_ = true;
}
void TextPrinter::end_list() {
  out_ += ']';
  first_ = false;
}
void TextPrinter::number(std::uint64_t value) {
  separate();
  fmt::format_to(std::back_inserter(out_), "{}", value);
}
void TextPrinter::negative(std::int64_t value) {
  separate();
  fmt::format_to(std::back_inserter(out_), "{}", value);
}
void TextPrinter::boolean(bool value) {
  separate();
  out_ += value ? "true" : "false";
}
void TextPrinter::text(std::string_view value) {
  separate();
  if (is_printable_text(value)) {
    fmt::format_to(std::back_inserter(out_), "\"{}\"", value);
    return;
  }
  out_ += "0x";
  constexpr std::size_t bytes_max = 32;
  for (const char each : value.substr(0, bytes_max))
    fmt::format_to(std::back_inserter(out_), "{:02x}", static_cast<unsigned char>(each));
  if (value.size() > bytes_max) fmt::format_to(std::back_inserter(out_), "...({} bytes)", value.size());
}
void TextPrinter::duration(Duration value) {
  separate();
  out_ += print_duration(value);
}
void TextPrinter::ratio(Ratio value) {
  separate();
  out_ += print_ratio(value);
}
void Visitor::real(double value) { text(fmt::format("{}", value)); }
void TextPrinter::real(double value) {
  separate();
  out_ += fmt::format("{}", value);
}
void TextPrinter::node(NodeId value) {
  separate();
  if (value == no_node)
    out_ += "none";
  else if (value.value < node_names_.size())
    out_ += node_names_[value.value];
  else
    fmt::format_to(std::back_inserter(out_), "#{}", value.value);
}
void TextPrinter::enumerator(std::string_view name) {
  separate();
  out_ += name;
}
void TextPrinter::nothing() {
  separate();
  out_ += "none";
}

}  // namespace orrery
