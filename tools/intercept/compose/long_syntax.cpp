// Paths are resolved here, before merging, because `extends` and `include` mix files from several directories.
#include "tools/intercept/compose/long_syntax.hpp"

#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/intercept/compose/values.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using scenario::JsonMember;
using scenario::JsonValue;

/// An empty value with the position of `origin`.
JsonValue blank_at(const JsonValue& origin, JsonValue::Kind kind) {
  JsonValue value;
  value.kind = kind;
  value.place = origin.place;
  value.path = origin.path;
  value.file = origin.file;
  return value;
}

void put_member(JsonValue& object, const std::string& key, JsonValue value) {
  const scenario::Place place = value.place;
  object.members.erase(key);
  object.members.push_back({key, place, std::move(value)});
}

void put_string(JsonValue& object, const std::string& key, std::string_view text) {
  JsonValue value = blank_at(object, JsonValue::Kind::string);
  value.text = text;
  put_member(object, key, std::move(value));
}

/// `x` becomes `{key: x}`.
void wrap_in_mapping(JsonValue& value, const std::string& key) {
  if (value.is(JsonValue::Kind::object)) return;
  JsonValue inner = std::exchange(value, blank_at(value, JsonValue::Kind::object));
  put_member(value, key, std::move(inner));
}

void wrap_in_list(JsonValue& value) {
  if (value.is(JsonValue::Kind::array)) return;
  JsonValue inner = std::exchange(value, blank_at(value, JsonValue::Kind::array));
  value.items.push_back(std::move(inner));
}

/// `[A=1, B]` becomes `{A: 1, B: null}`.
void list_to_mapping(JsonValue& value, std::string_view expected) {
  if (value.is(JsonValue::Kind::object) || value.is(JsonValue::Kind::null)) return;
  const JsonValue list = std::exchange(value, blank_at(value, JsonValue::Kind::object));
  for (const JsonValue* item : each_of(&list)) {
    const std::string text = scalar_of(*item, expected);
    if (const std::size_t equals = text.find('='); equals != std::string::npos)
      put_string(value, text.substr(0, equals), text.substr(equals + 1));
    else
      put_member(value, text, blank_at(*item, JsonValue::Kind::null));
  }
}

std::string normal_path_text(const fs::path& path) {
  const fs::path normal = path.lexically_normal();
  return (normal.has_filename() ? normal : normal.parent_path()).string();
}

void resolve_host_path(JsonValue& object, const std::string& key, const fs::path& folder) {
  if (scenario::given(object, key) == nullptr) return;
  std::string path = scalar_in(object, key, "a path");
  const char* const home = std::getenv("HOME");
  if (path.starts_with('~') && home != nullptr) path.replace(0, 1, home);
  put_string(object, key, normal_path_text(fs::absolute(folder / path)));
}

/// Expands `SOURCE:/PATH:ro`, `VOLUME:/PATH` or `/PATH`.
JsonValue long_volume(const JsonValue& written) {
  const std::string text = scalar_of(written, "SOURCE:/PATH");
  std::vector<std::string_view> parts = sim::parts_of(text, ':');
  if (parts.size() < 2) parts.insert(parts.begin(), "");
  parts.resize(3);
  JsonValue volume = blank_at(written, JsonValue::Kind::object);
  put_string(volume, "type", parts[0].find_first_of("./~") == 0 ? "bind" : "volume");
  put_string(volume, "source", parts[0]);
  put_string(volume, "target", parts[1]);
  if (sim::has_word(parts[2], "ro", ',')) put_string(volume, "read_only", "true");
  if (sim::has_word(parts[2], "nocopy", ',')) {
    JsonValue options = blank_at(written, JsonValue::Kind::object);
    put_string(options, "nocopy", "true");
    put_member(volume, "volume", std::move(options));
  }
  return volume;
}

void expand_volumes(JsonValue& volumes, const fs::path& folder) {
  const JsonValue list = std::exchange(volumes, blank_at(volumes, JsonValue::Kind::object));
  for (const JsonValue* item : each_of(&list)) {
    JsonValue volume = item->is(JsonValue::Kind::object) ? *item : long_volume(*item);
    if (scalar_in(volume, "type", "a string") == "bind") resolve_host_path(volume, "source", folder);
    const std::string target = normal_path_text(scalar_in(volume, "target", "a path"));
    if (target.size() < 2 || !target.starts_with('/'))
      throw scenario::BadScenario(item->error(
          fmt::format("\"{}\" is not an absolute path in a container", scenario::quotable(target)), "SOURCE:/PATH"));
    put_member(volumes, target, std::move(volume));
  }
}

/// For secrets and configs, whose targets are relative to `directory`.
void expand_grants(JsonValue& grants, const fs::path& directory) {
  const JsonValue list = std::exchange(grants, blank_at(grants, JsonValue::Kind::object));
  for (const JsonValue* item : each_of(&list)) {
    JsonValue grant = *item;
    wrap_in_mapping(grant, "source");
    std::string target = scalar_in(grant, "target", "a path");
    if (target.empty()) target = scalar_in(grant, "source", "a name");
    put_member(grants, normal_path_text(directory / target), std::move(grant));
  }
}

void expand_build(JsonValue& build, const fs::path& folder) {
  wrap_in_mapping(build, "context");
  if (!is_remote_context(scalar_in(build, "context", "a directory"))) resolve_host_path(build, "context", folder);
  if (JsonValue* const arguments = build.members.value_of("args")) list_to_mapping(*arguments, "NAME=VALUE");
}

void expand_dependencies(JsonValue& dependencies) {
  if (dependencies.is(JsonValue::Kind::object)) return;
  list_to_mapping(dependencies, "the name of a service");
  for (JsonMember& member : dependencies.members) {
    member.value.kind = JsonValue::Kind::object;
    put_string(member.value, "condition", "service_started");
  }
}

void expand_env_files(JsonValue& files, const fs::path& folder) {
  wrap_in_list(files);
  for (JsonValue& file : files.items) {
    wrap_in_mapping(file, "path");
    resolve_host_path(file, "path", folder);
  }
}

void expand_setting(const std::string& key, JsonValue& value, const fs::path& folder) {
  if (key == "build") expand_build(value, folder);
  if (key == "configs") expand_grants(value, "/");
  if (key == "depends_on") expand_dependencies(value);
  if (key == "env_file") expand_env_files(value, folder);
  if (key == "environment") list_to_mapping(value, "NAME=VALUE");
  if (key == "extends") wrap_in_mapping(value, "service");
  if (key == "networks") list_to_mapping(value, "the name of a network");
  if (key == "secrets") expand_grants(value, "/run/secrets");
  if (key == "tmpfs") wrap_in_list(value);
  if (key == "volumes") expand_volumes(value, folder);
}

}  // namespace

void to_long_syntax(JsonValue& file, const fs::path& folder) {
  for (JsonMember& section : file.members)
    for (JsonMember& entry : section.value.members) {
      if (section.key == "secrets" || section.key == "configs") resolve_host_path(entry.value, "file", folder);
      if (section.key != "services") continue;
      for (JsonMember& setting : entry.value.members)
        if (!setting.value.is(JsonValue::Kind::null)) expand_setting(setting.key, setting.value, folder);
    }
}

bool is_remote_context(std::string_view context) { return context.contains("://") || context.starts_with("git@"); }

}  // namespace orrery::tools
