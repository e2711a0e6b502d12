// Formats values for the evidence of all reference models: with node names, with binary strings abbreviated, and for
// two similar messages only the fields that differ.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::conformance {

/// Whether the string has control characters or malformed UTF-8 sequences.
[[nodiscard]] inline bool is_binary(std::string_view text) {
  int continuations = 0;
  for (const char each : text) {
    const auto byte = static_cast<unsigned char>(each);
    const int ones = std::countl_one(byte);
    if (byte < ' ' || byte == 0x7F || ones > 4 || (ones == 1) != (continuations > 0)) return true;
    continuations = ones == 1 ? continuations - 1 : std::max(ones - 1, 0);
  }
  return continuations > 0;
}

class FieldTexts final : public Visitor {
 public:
  /// Formats the value that it visits as a single field, with all type names.
  explicit FieldTexts(const WorldView& world) : world_(world), fields_(1), depth_(1), names_all_types_(true) {}
  /// Formats a message field by field, as `name: value`. Only a field's top-level value has its type name.
  FieldTexts(const Message& message, const WorldView& world) : world_(world) {
    message.type().visit(message.value(), *this);
  }
  [[nodiscard]] const std::vector<std::string>& fields() const { return fields_; }

  void begin_object(std::string_view type_name) override {
    if (depth_++ > 0) open(depth_ == 2 || names_all_types_ ? std::string(type_name) + "{" : "{");
  }
  void key(std::string_view name) override {
    if (depth_ == 1) fields_.emplace_back();
    first_ |= depth_ == 1;
    open(std::string(name) + ": ");
  }
  void end_object() override {
    if (--depth_ > 0) close('}');
  }
  void begin_list(std::uint64_t) override {
    ++depth_;
    open("[");
  }
  void end_list() override {
    --depth_;
    close(']');
  }
  void number(std::uint64_t value) override { put(std::to_string(value)); }
  void negative(std::int64_t value) override { put(std::to_string(value)); }
  void boolean(bool value) override { put(value ? "true" : "false"); }
  void text(std::string_view value) override {
    put(is_binary(value) ? fmt::format("<{} bytes, hash {:08x}>", value.size(), name_hash(value) & 0xFFFF'FFFFU)
                         : fmt::format("\"{}\"", value));
  }
  void duration(Duration value) override { put(print_duration(value)); }
  void ratio(Ratio value) override { put(print_ratio(value)); }
  void node(NodeId value) override { put(value.value < world_.node_count() ? world_.name(value) : "nobody"); }
  void enumerator(std::string_view name) override { put(name); }
  void nothing() override { put("nothing"); }

 private:
  void put(std::string_view word) {
    if (!std::exchange(first_, false)) fields_.back() += ", ";
    fields_.back() += word;
  }
  void open(std::string_view word) {
    put(word);
    first_ = true;
  }
  void close(char bracket) {
    fields_.back() += bracket;
    first_ = false;
  }

  const WorldView& world_;
  std::vector<std::string> fields_;
  std::uint32_t depth_ = 0;
  bool names_all_types_ = false;
  bool first_ = true;  // first in a list or object, or the value of a key: no comma precedes it
};

/// Any value that visit() accepts, in full.
template <class T>
[[nodiscard]] std::string field_text(const T& value, const WorldView& world) {
  if constexpr (std::is_integral_v<T>) {  // visit() takes only fixed-width types, which size_t is not everywhere
    return fmt::to_string(value);
  } else {
    FieldTexts texts(world);
    visit(texts, value);
    return texts.fields().front();
  }
}

/// `Ack{number: 7, updates: []}`, truncated if it is long. REQUIRES: the message is not empty.
[[nodiscard]] inline std::string text_of(const Message& message, const WorldView& world) {
  constexpr std::size_t longest = 200;
  const FieldTexts texts(message, world);
  std::string text;
  for (const std::string& field : texts.fields()) text += (text.empty() ? "" : ", ") + field;
  if (text.size() > longest) text = text.substr(0, longest) + "...";
  return std::string(message.type().name) + "{" + text + "}";
}

/// `with number: 7 instead of number: 8`. REQUIRES: the two have the same type, and differ.
[[nodiscard]] inline std::string difference(const Message& done, const Message& owed, const WorldView& world) {
  const FieldTexts is(done, world);
  const FieldTexts should(owed, world);
  std::string has;
  std::string lacks;
  for (std::size_t i = 0; i < std::min(is.fields().size(), should.fields().size()); ++i) {
    if (is.fields()[i] == should.fields()[i]) continue;
    has += (has.empty() ? "" : ", ") + is.fields()[i];
    lacks += (lacks.empty() ? "" : ", ") + should.fields()[i];
  }
  return "with " + has + " instead of " + lacks;
}

}  // namespace orrery::conformance
