// A saved failure must not change its own run by appearing in a directory that a node lists, as Python does.
#include "tools/base/input/run_inputs.hpp"

#include "tools/base/input/files.hpp"
#include "tools/base/input/host.hpp"

namespace orrery::tools {
namespace {

std::set<std::filesystem::path>& own_outputs() {
  static std::set<std::filesystem::path> paths;
  return paths;
}

/// Whether it is a JSON file whose first key, "schema", names one of Orrery's formats.
bool has_own_schema(const std::filesystem::path& file) {
  constexpr std::size_t beginning_bytes = 32;
  std::error_code failed;
  return is_regular_file(file, failed) && read_beginning(file, beginning_bytes).contains("\"orrery.");
}

bool is_own_output(const std::filesystem::path& path) {
  if (own_outputs().contains(path)) return true;
  const bool may_be_saved = path.extension() == ".json" || path == manifest_path(path) || is_pack(path);
  return has_own_schema(may_be_saved ? manifest_path(path) : path / "journal.jsonl");
}

}  // namespace

std::filesystem::path manifest_path(std::filesystem::path saved_failure) {
  return saved_failure.replace_extension(".manifest");
}

std::optional<InputLog>& input_log() {
  static std::optional<InputLog> log;
  return log;
}

void note_own_output(const std::filesystem::path& path) {
  std::error_code failed;
  const std::filesystem::path real = weakly_canonical(absolute(path, failed), failed);
  own_outputs().insert(real.has_filename() ? real : real.parent_path());
}

void hide_own_outputs(const std::filesystem::path& directory, std::vector<std::string>& names) {
  std::erase_if(
      names, [&](const std::string& name) { return name != "." && name != ".." && is_own_output(directory / name); });
}

}  // namespace orrery::tools
