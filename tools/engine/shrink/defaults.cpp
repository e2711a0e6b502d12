// A generated scenario sets many options that depend on each other, so one may be removable only after another.
#include "tools/engine/shrink/passes.hpp"

namespace orrery::tools {
namespace {

/// The file without each member below `path`. An object comes before its own members.
void add_removals(const Json& file, const Json::json_pointer& path, std::vector<Json>& files) {
  if (!file.contains(path) || !file.at(path).is_object()) return;
  for (const auto& [key, value] : file.at(path).items()) {
    if (key == "kind" || key == "nodes") continue;
    Json& smaller = files.emplace_back(file);
    Json::json_pointer removed = path / key;
    do {
      const std::string last = removed.back();
      removed.pop_back();
      smaller[removed].erase(last);
    } while (smaller[removed].empty());
    add_removals(file, path / key, files);
  }
}

}  // namespace

void pass::restore_defaults(Reduction& reduction) {
  const bool was_minimal = reduction.current().minimal;
  reduction.limit_events(2 * reduction.current().events());
  for (bool again = true; again;) {
    std::vector<Json> files;
    for (const char* part : {"/per_node", "/clock", "/disk", "/network", "/system"})
      add_removals(reduction.file(), Json::json_pointer(part), files);
    again = reduction.take_first(files, {.seeds = 1});
  }
  reduction.set_minimal(was_minimal);
}

}  // namespace orrery::tools
