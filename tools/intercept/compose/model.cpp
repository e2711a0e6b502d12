// Each file goes through the same steps before it is merged: variables, tags, long syntax, `extends`, `include`.
#include "tools/intercept/compose/model.hpp"

#include <cstdlib>
#include <optional>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/intercept/compose/long_syntax.hpp"
#include "tools/intercept/compose/merge.hpp"
#include "tools/intercept/compose/values.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using scenario::BadScenario;
using scenario::JsonMember;
using scenario::JsonValue;

constexpr unsigned reference_depth_max = 32;

/// The importer needs the values of a project's structure, such as images, ports and paths. What it only passes on to
/// the programs can have references instead.
bool is_passed_to_programs(std::string_view section, std::string_view key) {
  if (section == "services") return sim::has_word("args command entrypoint environment test", key);
  return key == "content";
}

/// Keys that are free-form, and that Orrery ignores.
bool is_only_metadata(std::string_view key) {
  return key.starts_with("x-") || sim::has_word("annotations labels logging", key);
}

void fill_in(JsonValue& value, Variables& variables, const Variables::StandIn& stand_in = {});

/// Reports the same errors as Compose, but works on a copy, so that no note mentions the variables.
void fill_in_metadata(JsonValue& value, Variables variables) { fill_in(value, variables); }

void fill_in(JsonValue& value, Variables& variables, const Variables::StandIn& stand_in) {
  if (value.is(JsonValue::Kind::string)) try {
      value.text = variables.filled_in(value.text, stand_in);
    } catch (const BadText& error) {
      throw BadScenario(value.error(error.what()));
    }
  for (JsonValue& item : value.items) fill_in(item, variables, stand_in);
  for (JsonMember& member : value.members)
    if (!stand_in && is_only_metadata(member.key))
      fill_in_metadata(member.value, variables);
    else
      fill_in(member.value, variables, stand_in);
}

void fill_in_with_references(JsonValue& value, ProjectScope& scope) {
  fill_in(value, scope.variables, [&scope](const std::string& name) { return scope.reference_to(name).value_or(""); });
}

/// Fills in one setting of a service, config or the like.
void fill_in_setting(std::string_view section, JsonMember& setting, ProjectScope& scope) {
  if (is_only_metadata(setting.key)) {
    fill_in_metadata(setting.value, scope.variables);
  } else if (is_passed_to_programs(section, setting.key)) {
    fill_in_with_references(setting.value, scope);
    if (setting.key != "environment" && setting.key != "args") return;
    for (JsonValue& item : setting.value.items) {  // NAME=VALUE, whose name is structure
      const std::size_t name_size = item.text.find('=');
      item.text.replace(0, name_size, scope.references->variables().in_text(item.text.substr(0, name_size)));
    }
  } else if (sim::has_word("build healthcheck", setting.key) && setting.value.is(JsonValue::Kind::object)) {
    for (JsonMember& member : setting.value.members) fill_in_setting(section, member, scope);
  } else {
    fill_in(setting.value, scope.variables);
  }
}

void fill_in_document(JsonValue& document, ProjectScope& scope) {
  for (JsonMember& section : document.members) {
    if (section.key.starts_with("x-"))
      fill_in_metadata(section.value, scope.variables);
    else if (!sim::has_word("configs secrets services", section.key))
      fill_in(section.value, scope.variables);
    else
      for (JsonMember& entry : section.value.members)
        for (JsonMember& setting : entry.value.members) fill_in_setting(section.key, setting, scope);
  }
}

std::vector<JsonValue> read_documents(const ComposeFile& file) {
  if (trimmed(file.text).starts_with('{')) return {scenario::read_json(file.name, file.text)};
  return read_yaml(file.name, file.text);
}

ComposeFile referenced_file(const JsonValue& reference, const fs::path& folder) {
  const std::string written = scalar_of(reference, "the path of a file");
  const fs::path path = (folder / written).lexically_normal();
  PlainText plain = read_plain(path);
  if (!plain.why_not.empty()) throw BadScenario(reference.error(fmt::format("{}: {}", written, plain.why_not)));
  return {path.string(), std::move(plain.text)};
}

/// The variables of `outer` take precedence over those of the project's files.
ProjectScope project_scope(const ComposeInput& input, const ProjectScope& outer) {
  ProjectScope scope = outer;
  scope.folder = input.folder;
  scope.variables.seal();
  scope.sources.seal();
  const bool is_default = input.env_files.empty();
  for (const std::string& path : is_default ? std::vector{(input.folder / ".env").string()} : input.env_files) {
    PlainText plain = read_plain(path);
    if (!plain.why_not.empty() && !is_default) throw BadInput(fmt::format("{}: {}", path, plain.why_not));
    const EnvFile file{path, std::move(plain.text), false, scope.variables,
                       [&scope](const std::string& name) { return scope.reference_to(name).value_or(""); }};
    scope.sources.add(scope.references->sources_in(file));
    scope.variables.add(file.variables());
  }
  return scope;
}

/// Compose keeps only the characters that the name of an image may have.
std::string normalized_project_name(const std::string& written) {
  std::string name = sim::lower_case(written);
  std::erase_if(name, [](char letter) { return !scenario::is_name(std::string{'a', letter}, true); });
  name.erase(0, name.find_first_not_of("_-"));
  return name.empty() ? "default" : name;
}

class ModelLoader {
 public:
  /// `depth`: how many projects include this one.
  ModelLoader(const ComposeInput& input, const ProjectScope& outer, unsigned depth) : input_(input), depth_(depth) {
    model_.scope = project_scope(input, outer);
  }

  ComposeModel load() {
    name_project();
    for (const ComposeFile& file : input_.files)
      for (JsonValue& document : read_documents(file)) add_file(parse(std::move(document), input_.folder));
    const Variables& variables = model_.scope.variables;
    model_.used_variables.insert(variables.used().begin(), variables.used().end());
    model_.unset_variables.insert(variables.unset().begin(), variables.unset().end());
    return std::move(model_);
  }

 private:
  struct ParsedFile {
    JsonValue document;
    std::vector<KeyPath> tagged;
    fs::path folder;
  };

  /// The name comes first, because the files can refer to it as a variable.
  void name_project() {
    Variables& variables = model_.scope.variables;
    std::string name = (fs::absolute(input_.folder) / "").lexically_normal().parent_path().filename().string();
    for (const ComposeFile& file : input_.files)
      for (JsonValue& document : read_documents(file))
        if (JsonValue* const written = document.members.value_of("name")) {
          fill_in(*written, variables);
          if (!written->text.empty()) name = written->text;
        }
    model_.name = normalized_project_name(variables.find("COMPOSE_PROJECT_NAME").value_or(name));
    variables.add({{"COMPOSE_PROJECT_NAME", model_.name}});
  }

  ParsedFile parse(JsonValue document, const fs::path& folder) {
    if (!document.is(JsonValue::Kind::object))
      throw BadScenario(document.error("this is not a Compose file", "\"services\""));
    check_mapping(document, "a Compose file", "configs include models name networks secrets services version volumes");
    std::vector<KeyPath> tagged = take_merge_tags(document);
    fill_in_document(document, model_.scope);
    to_long_syntax(document, folder);
    return {std::move(document), std::move(tagged), folder};
  }

  /// Reads a file that `extends` names, with its documents merged.
  ParsedFile parse_extended(const ComposeFile& file) {
    ParsedFile whole{{}, {}, fs::path(file.name).parent_path()};
    for (JsonValue& document : read_documents(file)) {
      const ParsedFile part = parse(std::move(document), whole.folder);
      for (const KeyPath& path : part.tagged) erase_at_path(whole.document, path);
      merge_compose_file(whole.document, part.document);
      whole.tagged.insert(whole.tagged.end(), part.tagged.begin(), part.tagged.end());
    }
    return whole;
  }

  /// A file can override and extend what it includes. Of two included files, the first takes precedence.
  void add_file(ParsedFile file) {
    const JsonValue own = file.document;
    file.document.members.erase("include");
    JsonValue included;
    for (const JsonValue* entry : each_of(scenario::given(own, "include"))) include(*entry, included);
    for (const KeyPath& path : file.tagged) erase_at_path(included, path);
    merge_compose_file(included, file.document);
    file.document = std::move(included);
    JsonValue document = file.document;
    if (JsonValue* const services = document.members.value_of("services"))
      for (JsonMember& service : services->members) service.value = extended_service(file, service, 0);
    for (const KeyPath& path : file.tagged) erase_at_path(model_.document, path);
    merge_compose_file(model_.document, document);
  }

  JsonValue extended_service(const ParsedFile& file, const JsonMember& service, unsigned depth) {
    const JsonValue* const extends = scenario::given(service.value, "extends");
    if (extends == nullptr) return service.value;
    check_mapping(*extends, "`extends`", "file service");
    if (depth == reference_depth_max) throw BadScenario(extends->error("services extend each other in a cycle"));
    std::optional<ParsedFile> other;
    if (const JsonValue* const reference = scenario::given(*extends, "file"))
      other = parse_extended(referenced_file(*reference, file.folder));
    const ParsedFile& home = other ? *other : file;
    const std::string name = scalar_in(*extends, "service", "the name of a service");
    JsonValue result = extended_service(home, definition_of(home.document, "service", name, *extends), depth + 1);
    for (const KeyPath& path : file.tagged)
      if (path.size() > 2 && path[0] == "services" && path[1] == service.key)
        erase_at_path(result, std::span(path).subspan(2));
    merge_service(result, service.value);
    result.members.erase("extends");
    return result;
  }

  [[nodiscard]] ComposeInput included_input(const JsonValue& entry) const {
    const bool is_long = entry.is(JsonValue::Kind::object);
    if (is_long) check_mapping(entry, "`include`", "env_file path project_directory");
    ComposeInput input{};
    for (const JsonValue* path : each_of(is_long ? scenario::given(entry, "path") : &entry))
      input.files.push_back(referenced_file(*path, input_.folder));
    if (input.files.empty()) throw BadScenario(entry.error("expected the \"path\" of a Compose file"));
    const std::string directory = scalar_in(entry, "project_directory", "a directory");
    input.folder = directory.empty() ? fs::absolute(input.files.front().name).parent_path() : input_.folder / directory;
    for (const JsonValue* path : each_of(scenario::given(entry, "env_file")))
      input.env_files.push_back(referenced_file(*path, input_.folder).name);
    return input;
  }

  void include(const JsonValue& entry, JsonValue& document) {
    if (depth_ == reference_depth_max) throw BadScenario(entry.error("files include each other in a cycle"));
    const ComposeInput input = included_input(entry);
    ComposeModel other = ModelLoader(input, model_.scope, depth_ + 1).load();
    for (const JsonMember& service : members_in(other.document, "services")) {
      model_.included.emplace(service.key, other.scope_of(service.key));
      const JsonMember* const own = members_in(document, "services").find(service.key);
      if (own != nullptr && scenario::canonical_text(own->value) == scenario::canonical_text(service.value))
        erase_at_path(document, KeyPath{"services", service.key});  // two files have included the same one
    }
    merge_compose_file(other.document, document);
    document = std::move(other.document);
    model_.used_variables.merge(other.used_variables);
    model_.unset_variables.merge(other.unset_variables);
  }

  const ComposeInput& input_;
  unsigned depth_;
  ComposeModel model_;
};

}  // namespace

std::optional<std::string> ProjectScope::reference_to(const std::string& name) const {
  std::optional<std::string> value = variables.find(name);
  const std::optional<std::string> in_file = sources.find(name);
  if (!in_file && std::getenv(name.c_str()) == nullptr) return value;  // Compose itself has set it, if anyone
  return references->declare(name, fmt::format("${}{}", quoted_word(name), in_file ? " " + *in_file : ""),
                             value.value_or(""));
}

const ProjectScope& ComposeModel::scope_of(const std::string& service) const {
  const auto found = included.find(service);
  return found == included.end() ? scope : found->second;
}

ComposeModel load_compose_model(const ComposeInput& input) { return ModelLoader(input, ProjectScope(), 0).load(); }

}  // namespace orrery::tools
