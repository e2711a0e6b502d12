// No tree is built: a trace has millions of values, and each is written once.
#include "sim/trace/json_text.hpp"

#include <algorithm>
#include <cstring>
#include <string>

#include <nlohmann/json.hpp>

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/plain_letters.hpp"

namespace orrery::trace {
namespace {

/// Its letters are looked at eight at a time, some of them twice.
bool is_plain(std::string_view text) {
  const auto load = [&text](auto letters, std::size_t at) {
    std::memcpy(&letters, text.data() + at, sizeof letters);
    return std::uint64_t{letters};
  };
  const std::size_t size = text.size();
  if (size < 4) return plain_letters(text) == size;
  if (size < 8) return !has_special(load(std::uint32_t{}, 0) << 32U | load(std::uint32_t{}, size - 4));
  for (std::size_t at = 0; at + 8 < size; at += 8)
    if (has_special(load(std::uint64_t{}, at))) return false;
  return !has_special(load(std::uint64_t{}, size - 8));
}

[[gnu::noinline]] void append_escaped(TextBuffer& out, std::string_view text) {
  out += std::string_view(
      nlohmann::ordered_json(text).dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace));
}

}  // namespace

[[gnu::flatten]] void append_quoted(TextBuffer& out, std::string_view text) {
  if (is_plain(text))
    out.append_in_quotes(text);
  else
    append_escaped(out, text);
}

void make_utf8(std::string& text) {
  if (is_plain(text) || std::all_of(text.begin(), text.end(), [](unsigned char letter) { return letter < 0x80; }))
    return;
  TextBuffer quoted;
  append_escaped(quoted, text);
  text = scenario::parse_json(quoted.view()).get<std::string>();
}

std::string as_utf8(std::string_view text) {
  std::string made(text);
  make_utf8(made);
  return made;
}

void JsonTextVisitor::begin_object(std::string_view type_name) {
  separate();
  out_ += '{';
  is_first_ = depth_++ == 0;
  if (is_first_) return;
  out_ += "\"$type\":";
  append_quoted(out_, type_name);
}

/// The name of a field of C++, which has nothing to be escaped.
[[gnu::flatten]] void JsonTextVisitor::key(std::string_view name) {
  out_.append_key(name, !is_first_);
  is_first_ = true;
}

void JsonTextVisitor::end_object() {
  --depth_;
  out_ += '}';
  is_first_ = false;
}

void JsonTextVisitor::begin_list(std::uint64_t) {
  separate();
  out_ += '[';
  is_first_ = true;
}

[[gnu::flatten]] void JsonTextVisitor::number(std::uint64_t value) {
  separate();
  out_.append_number(value);
}

void JsonTextVisitor::negative(std::int64_t value) {
  separate();
  out_.append_negative(value);
}

[[gnu::flatten]] void JsonTextVisitor::boolean(bool value) {
  separate();
  if (value)
    out_ += "true";
  else
    out_ += "false";
}

void JsonTextVisitor::text(std::string_view value) {
  separate();
  append_quoted(out_, value);
}

void JsonTextVisitor::duration(Duration value) { text(print_duration(value)); }

void JsonTextVisitor::ratio(Ratio value) {
  separate();
  out_ += std::string_view(print_ratio(value));
}

void JsonTextVisitor::node(NodeId value) {
  if (value == no_node)
    nothing();
  else
    text(name_of_(value));
}

void JsonTextVisitor::nothing() {
  separate();
  out_ += "null";
}

void append_json(TextBuffer& out, const FaceBox& face, const JsonTextVisitor::NameOf& name_of) {
  if (face.empty()) {
    out += "null";
    return;
  }
  JsonTextVisitor visitor(out, name_of);
  face.visit_with(visitor);
}

void append_json(TextBuffer& out, const Message& message, const JsonTextVisitor::NameOf& name_of) {
  if (message.empty()) {
    out += "null";
    return;
  }
  JsonTextVisitor visitor(out, name_of);
  message.type().visit(message.value(), visitor);
}

}  // namespace orrery::trace
