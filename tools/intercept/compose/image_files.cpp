// A shell command writes the configuration file, so that paths are quoted as in any other command.
#include "tools/intercept/compose/image_files.hpp"

#include <string_view>

#include <fmt/format.h>

#include "tools/base/input/cells.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view nginx_pages = "/usr/share/nginx/html";
constexpr std::string_view nginx_sites = "/etc/nginx/conf.d";
constexpr std::string_view nginx_main_file = "/etc/nginx/nginx.conf";

/// By default nginx writes to root-only directories, and lacks the pages and sites that are mounted into its image.
std::string nginx_file(const Service& service, std::span<const Replacement> places) {
  const auto here = [&](std::string_view path) { return fmt::format("\"'{}'\"", quoted_word(path, places)); };
  std::string servers;
  for (const Mount& mount : service.mounts) {
    if (mount.type != Mount::Type::bind) continue;
    if (mount.inside == nginx_main_file)
      return fmt::format("printf %s 'include {};' > nginx.conf; ", here(mount.inside));
    if (mount.inside.starts_with(nginx_sites))
      servers += fmt::format("include {}; ", here(mount.inside + (mount.inside == nginx_sites ? "/*.conf" : "")));
  }
  if (servers.empty()) servers = fmt::format("server {{ listen 80; root {}; }} ", here(nginx_pages));
  std::string folders;
  for (const char* kind : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"})
    folders += fmt::format("{}_temp_path .; ", kind);
  return fmt::format("printf %s 'events {{}} pid nginx.pid; http {{ access_log /dev/stdout; {}{}}}' > nginx.conf; ",
                     folders, servers);
}

std::string zookeeper_file(const Service& service, std::span<const Replacement> places) {
  const auto value = [&](std::string_view name, std::string_view usual) {
    return service.variable(name).empty() ? std::string(usual) : service.variable(name);
  };
  std::string lines;
  const std::string servers = value("ZOO_SERVERS", "server.1=localhost:2888:3888;2181");
  for (const std::string_view server : cells_of(servers, " ")) lines += " " + quoted_word(server, places);
  return fmt::format(
      "mkdir -p data; echo {} > data/myid; printf '%s\\n' tickTime=2000 initLimit=5 syncLimit=2 dataDir=data "
      "admin.enableServer=false{} > zoo.cfg; ",
      quoted_word(value("ZOO_MY_ID", "1")), lines);
}

}  // namespace

std::string image_file(std::string_view image, const Service& service, std::span<const Replacement> places) {
  if (image == "nginx") return nginx_file(service, places);
  if (image == "zookeeper") return zookeeper_file(service, places);
  return "";
}

bool is_path_known_to_nginx(std::string_view inside) {
  return inside == nginx_pages || inside == nginx_main_file || inside.starts_with(nginx_sites);
}

}  // namespace orrery::tools
