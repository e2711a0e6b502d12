// Facts have any type, so a visitor finds their fields by name.
#include "sim/trace/fact_summary.hpp"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/reading.hpp"

namespace orrery::trace {
namespace {

/// Collects the values at one path.
class FieldWords final : public Visitor {
 public:
  FieldWords(std::string_view path, const JsonTextVisitor::NameOf& name_of) : path_(path), name_of_(name_of) {}

  [[nodiscard]] std::optional<std::string> words() const {
    return is_found_ ? std::optional(fmt::format("{}", fmt::join(values_, ", "))) : std::nullopt;
  }

  void begin_object(std::string_view) override { keys_.emplace_back(); }
  void key(std::string_view name) override {
    keys_.back() = name;
    is_at_path_ = path_.ends_with(name) && fmt::format("{}", fmt::join(keys_, ".")) == path_;
    is_found_ = is_found_ || is_at_path_;
  }
  void end_object() override { keys_.pop_back(); }
  void begin_list(std::uint64_t) override {}
  void end_list() override {}
  void number(std::uint64_t value) override { text(std::to_string(value)); }
  void negative(std::int64_t value) override { text(std::to_string(value)); }
  void boolean(bool value) override { text(value ? "true" : "false"); }
  void text(std::string_view value) override {
    if (is_at_path_) values_.emplace_back(value);
  }
  void duration(Duration value) override { text(print_duration(value)); }
  void ratio(Ratio value) override { text(print_ratio(value)); }
  void node(NodeId value) override {
    if (is_at_path_) text(value == no_node ? "nobody" : name_of_(value));
  }
  void enumerator(std::string_view name) override {
    std::string spaced(name);
    std::ranges::replace(spaced, '_', ' ');
    text(spaced);
  }
  void nothing() override { text("none"); }

 private:
  std::string_view path_;
  const JsonTextVisitor::NameOf& name_of_;
  std::vector<std::string_view> keys_;  // the current field of each enclosing object
  std::vector<std::string> values_;
  bool is_at_path_ = false;
  bool is_found_ = false;
};

}  // namespace

FactMeaning meaning_of(const System& system, const Message& fact) {
  const FactSpec* const spec = spec_of(system.facts, fact);
  if (spec == nullptr) return {};
  if (spec->meaning && spec->type == &fact.type()) return spec->meaning(fact);
  if (std::ranges::any_of(system.facts, [](const FactSpec& each) { return each.meaning != nullptr; })) return {};
  return spec->label != nullptr && label_of(system.facts, fact).empty() ? FactMeaning() : FactMeaning::decision();
}

std::optional<std::string> field_in_words(const Message& message, std::string_view path,
                                          const JsonTextVisitor::NameOf& name_of) {
  FieldWords field(path, name_of);
  message.type().visit(message.value(), field);
  return field.words();
}

std::string fact_summary(std::string_view pattern, const Message& fact, NodeId reporter,
                         const JsonTextVisitor::NameOf& name_of) {
  std::string sentence;
  for (;;) {
    const std::size_t open = pattern.find('{');
    const std::size_t close = pattern.find('}', open);
    if (close == std::string_view::npos) return sentence.append(pattern);
    const std::string_view path = pattern.substr(open + 1, close - open - 1);
    const std::optional<std::string> value =
        path == "@" ? std::string(name_of(reporter)) : field_in_words(fact, path, name_of);
    sentence.append(pattern.substr(0, open)).append(value.value_or(fmt::format("{{{}}}", path)));
    pattern.remove_prefix(close + 1);
  }
}

}  // namespace orrery::trace
