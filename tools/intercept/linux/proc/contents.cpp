// Routes a path to the module that generates its content.
#include "tools/intercept/linux/proc/contents.hpp"

#include <charconv>
#include <cstdint>

#include <fmt/format.h>

#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/net/proc_net.hpp"
#include "tools/intercept/linux/proc/identifiers.hpp"
#include "tools/intercept/linux/proc/machine_files.hpp"
#include "tools/intercept/linux/proc/process_files.hpp"
#include "tools/intercept/linux/proc/sysctl.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

/// Removes `directory` from the front of `path`, if it is there.
bool take_directory(std::string_view& path, std::string_view directory) {
  const bool is_there = path.starts_with(directory);
  if (is_there) path.remove_prefix(directory.size());
  return is_there;
}

/// Removes a directory such as "12/" from the front of `path`. Returns its number; 0 if there is none.
pid_t take_id_directory(std::string_view& path) {
  pid_t id = 0;
  std::from_chars(path.data(), path.data() + path.size(), id);
  if (id != 0) path.remove_prefix(path.find('/') + 1);
  return id;
}

std::string hosts_file(const Surroundings& node) {
  std::string hosts = "127.0.0.1 localhost\n";
  const auto add = [&](NodeId owner, const std::string& name) {
    if (!node.hosts.is_dynamic || (owner == node.self && (name == node.name || name == node.host_name)))
      hosts += fmt::format("{} {}\n", node.hosts.addresses->of(owner).text(), name);
  };
  for (std::uint32_t i = 0; i < node.hosts.names.size(); ++i) add({i}, node.hosts.names[i]);
  for (const HostAlias& alias : node.hosts.aliases) add(alias.node, alias.name);
  return hosts + "::1 ip6-localhost ip6-loopback\n";
}

}  // namespace

std::optional<std::string> proc_content(Kernel& kernel, Thread& reader, std::string_view path, int file) {
  if (take_directory(path, "sys/")) return sysctl_content(kernel, reader, path);
  pid_t id = take_id_directory(path);
  if (id == 0) return machine_file_content(kernel, path);
  const bool is_task = take_directory(path, "task/");
  if (is_task) id = take_id_directory(path);
  if (take_directory(path, "net/")) return proc_net_content(kernel, path);  // /proc/net is a link to /proc/self/net
  return process_file_content(kernel, reader, {id, is_task, path, file});
}

std::optional<std::string> substitute_content(const Kernel& kernel, const Thread& thread, const std::string& path) {
  const Surroundings& node = kernel.surroundings;
  if (path == "/etc/hostname") return node.host_name + "\n";
  if (path == "/etc/resolv.conf") return fmt::format("nameserver {}\n", kernel.network.address().text());
  if (path == "/etc/hosts") return hosts_file(node);
  if (path == "/etc/machine-id" || path == "/var/lib/dbus/machine-id") return machine_id(node.name) + "\n";
  if (!path.ends_with("/libstdc++.so.6")) return std::nullopt;
  return libstdcxx_without_rdrand(kernel.sandbox.places().original(path_in_node(open_as_seen_by(thread, path).get())));
}

}  // namespace orrery::programs
