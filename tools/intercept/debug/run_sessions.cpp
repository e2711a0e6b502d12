// The upper layer of an overlay holds what a node wrote, but also whiteouts, and the directories and files that
// sandbox/layers.cpp has copied from the host. Only the first are kept.
#include "tools/intercept/debug/run_sessions.hpp"

#include "sim/world/world.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

namespace fs = std::filesystem;

bool is_copy_of_host_file(const fs::directory_entry& entry, const fs::path& on_host) {
  std::error_code failed;
  if (entry.is_symlink()) return fs::read_symlink(on_host, failed) == fs::read_symlink(entry);
  return fs::file_size(on_host, failed) == entry.file_size() && content_of(on_host) == content_of(entry.path());
}

void create_private_directory(const fs::path& directory) {
  for (const fs::path& created : tools::create_output_directory(directory))
    fs::permissions(created, fs::perms::owner_all);
}

void keep_directory(const Place& place, const fs::path& target) {
  const bool is_overlay = !place.lower.empty();
  fs::permissions(place.kept, fs::perms::owner_all, fs::perm_options::add);
  if (!is_overlay || !fs::exists(fs::symlink_status(place.lower))) create_private_directory(target);
  for (const fs::directory_entry& entry : fs::directory_iterator(place.kept)) {
    const fs::path name = entry.path().filename();
    const fs::file_status status = entry.symlink_status();
    if (is_directory(status)) keep_directory({{}, entry.path(), is_overlay ? place.lower / name : ""}, target / name);
    if (!is_regular_file(status) && !is_symlink(status)) continue;
    if (is_regular_file(status))  // readable, and without setuid
      fs::permissions(entry, (status.permissions() & fs::perms::all) | fs::perms::owner_read);
    if (is_overlay && is_copy_of_host_file(entry, place.lower / name)) continue;
    create_private_directory(target);
    fs::copy(entry, target / name, fs::copy_options::copy_symlinks);
    if (is_regular_file(status))  // it may hold secrets
      fs::permissions(target / name, fs::perms::group_all | fs::perms::others_all, fs::perm_options::remove);
  }
}

}  // namespace

void TerminalSession::on_status(const sim::World& world, NodeId node, sim::Status, std::string_view) {
  if (node == node_) machine_in(world, node_to_debug(world, node))->connect_terminal(terminal_);
}

void KeepFilesSession::on_end(const sim::World& world) {
  for (NodeId node{0}; node.value < world.node_count(); ++node.value) {
    const Machine* const machine = machine_in(world, node);
    if (machine == nullptr) continue;
    const Places& places = machine->places();
    const fs::path root = directory_ / world.name(node);
    keep_directory(places.home, root / fs::path(places.home.seen).relative_path());
    for (const Place& place : places.over)
      if (fs::is_directory(place.kept)) keep_directory(place, root / fs::path(place.seen).relative_path());
  }
}

}  // namespace orrery::programs
