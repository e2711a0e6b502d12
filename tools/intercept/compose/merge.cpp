// Mappings are merged, sequences are appended, and anything else is replaced. Commands and mounts are the exceptions.
#include "tools/intercept/compose/merge.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/language/words.hpp"
#include "tools/base/input/yaml.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonMember;
using scenario::JsonValue;

void take_tags_below(JsonValue& value, KeyPath& path, std::vector<KeyPath>& tagged) {
  std::erase_if(value.items, [](const JsonValue& item) { return item.find(reset_tag) != nullptr; });
  for (JsonMember& member : std::exchange(value.members, {})) {
    path.push_back(member.key);
    const bool is_reset = member.value.find(reset_tag) != nullptr;
    const JsonValue* const replacement = member.value.find(override_tag);
    if (is_reset || replacement != nullptr) tagged.push_back(path);
    if (replacement != nullptr) member.value = JsonValue(*replacement);
    take_tags_below(member.value, path, tagged);
    if (!is_reset) value.members.push_back(std::move(member));
    path.pop_back();
  }
}

/// Whether the value at this path in a service is replaced as a whole, even by null.
bool is_never_merged(std::string_view path) {
  return sim::has_word("/command /entrypoint /healthcheck/test", path) || path.starts_with("/environment/") ||
         path.starts_with("/build/args/") || path.starts_with("/volumes/") || path.starts_with("/secrets/") ||
         path.starts_with("/configs/");
}

template <class Merge>
void merge_each_member(JsonValue& base, const JsonValue& later, const Merge& merge_member) {
  if (later.is(JsonValue::Kind::null)) return;
  if (!base.is(JsonValue::Kind::object) || !later.is(JsonValue::Kind::object)) {
    base = later;
    return;
  }
  for (const JsonMember& member : later.members)
    if (JsonValue* const earlier = base.members.value_of(member.key))
      merge_member(*earlier, member);
    else
      base.members.push_back(member);
}

void merge_at_path(JsonValue& base, const JsonValue& later, const std::string& path) {
  if (is_never_merged(path))
    base = later;
  else if (base.is(JsonValue::Kind::array) && later.is(JsonValue::Kind::array))
    base.items.insert(base.items.end(), later.items.begin(), later.items.end());
  else
    merge_each_member(base, later, [&path](JsonValue& earlier, const JsonMember& member) {
      merge_at_path(earlier, member.value, path + "/" + member.key);
    });
}

}  // namespace

std::vector<KeyPath> take_merge_tags(JsonValue& document) {
  KeyPath path;
  std::vector<KeyPath> tagged;
  take_tags_below(document, path, tagged);
  return tagged;
}

void erase_at_path(JsonValue& value, std::span<const std::string> path) {
  if (path.empty()) return;
  if (path.size() == 1) return value.members.erase(path.front());
  if (JsonValue* const inner = value.members.value_of(path.front())) erase_at_path(*inner, path.subspan(1));
}

void merge_service(JsonValue& base, const JsonValue& later) { merge_at_path(base, later, ""); }

void merge_compose_file(JsonValue& base, const JsonValue& later) {
  merge_each_member(base, later, [](JsonValue& earlier, const JsonMember& section) {
    if (section.key != "services") return merge_at_path(earlier, section.value, section.key);
    merge_each_member(earlier, section.value,
                      [](JsonValue& service, const JsonMember& member) { merge_service(service, member.value); });
  });
}

}  // namespace orrery::tools
