// A server is recognized by its program name, or else by its port: whatever listens on Redis's port is assumed to use
// Redis's protocol.
#include "tools/intercept/compose/clients.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/binding.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {
namespace {

using Words = std::vector<std::string>;

struct Protocol {
  std::string_view program;
  std::string_view client;
  std::uint16_t port;
};
constexpr std::array protocols = std::to_array<Protocol>({{"etcd", "etcd", 2379},
                                                          {"memcached", "memcached", 11'211},
                                                          {"redis-server", "redis", 6379},
                                                          {"valkey-server", "redis", 6379}});

bool has_any(const Words& words, std::initializer_list<std::string_view> wanted) {
  return std::find_first_of(words.begin(), words.end(), wanted.begin(), wanted.end()) != words.end();
}

bool has(const std::vector<std::uint16_t>& ports, std::uint16_t port) {
  return std::find(ports.begin(), ports.end(), port) != ports.end();
}

/// Parses a port number. Returns 0 if the text is not one.
std::uint16_t number_in(std::string_view text) { return sim::number_in<std::uint16_t>(text).value_or(0); }

/// The word after an option; empty if the call does not have that option.
std::string value_after(const Words& call, std::string_view option) {
  const auto found = std::ranges::find(call, option);
  return found == call.end() || found + 1 == call.end() ? "" : *(found + 1);
}

bool is_web_port(std::uint16_t port, const Words& call) {
  if (port == 80 || (port / 1000 == 8 && port != 8443 && port != 8883)) return true;
  // In front of a database, HAProxy conventionally uses port 5000 too.
  return has({3000, 4200, 5000, 5173, 5601, 9090}, port) && !has_any(call, {"haproxy"});
}

/// Whether the call connects to the port that it names, instead of listening on it.
bool is_client_call(const Words& call) {
  return sim::has_word("curl etcdctl mongo mongosh mysql pg_isready psql redis-cli sleep valkey-cli wget",
                       call.front()) ||
         call.front().find("wait-for") != std::string::npos;
}

/// The port in `--port 80`, `--port=80` or `0.0.0.0:80`, or 0 if there is none.
std::uint16_t port_in(const Words& call) {
  constexpr std::string_view option = "--port=";
  for (std::size_t i = 1; i < call.size(); ++i) {
    const std::string_view word = call[i];
    std::string_view number;
    if (call[i - 1] == "--port" || call[i - 1] == "-p") number = word;
    if (word.starts_with(option)) number = word.substr(option.size());
    if (word.find(':') != std::string_view::npos && word.find_first_of("/ ") == std::string_view::npos)
      number = word.substr(word.rfind(':') + 1);
    if (const std::uint16_t port = number_in(number); port != 0) return port;
  }
  return 0;
}

/// A large number that belongs to no option, as in `python3 -m http.server 8000`, or 0 if there is none.
std::uint16_t number_alone(const Words& call) {
  constexpr std::uint16_t least = 1024;
  for (std::size_t i = 1; i < call.size(); ++i)
    if (const std::uint16_t number = number_in(call[i]); number >= least && !call[i - 1].starts_with('-'))
      return number;
  return 0;
}

/// The protocol and port that a node serves.
struct Server {
  Words names;
  Words call;
  const Protocol* protocol = nullptr;  ///< null if the protocol is not supported
  std::uint16_t port = 0;
};

Server server_of(const ProgramNode& node) {
  Server server{scenario::names_in(node.names), {}, nullptr, 0};
  std::vector<std::uint16_t> ports;
  for (const Words& call : calls_in(node.effective_command())) {
    if (is_client_call(call)) continue;
    const auto* const known = std::find_if(protocols.begin(), protocols.end(),
                                           [&](const Protocol& each) { return each.program == call.front(); });
    if (known != protocols.end()) server.protocol = known;
    if (known != protocols.end() || server.protocol == nullptr) server.call = call;
    std::uint16_t port = port_in(call);
    if (port == 0 && server.protocol == nullptr) port = number_alone(call);
    if (port != 0) ports.push_back(port);
  }
  ports.insert(ports.end(), node.ports.begin(), node.ports.end());
  for (const Protocol& each : protocols)
    if (server.protocol == nullptr && has(ports, each.port)) server.protocol = &each;
  if (!ports.empty())
    server.port =
        server.protocol != nullptr && has(ports, server.protocol->port) ? server.protocol->port : ports.front();
  const auto web = std::ranges::find_if(ports, [&](std::uint16_t port) { return is_web_port(port, server.call); });
  if (server.protocol == nullptr && web != ports.end()) server.port = *web;
  return server;
}

/// Whether it is a known server that may lose acknowledged writes in a crash.
bool is_volatile(const Server& server) {
  if (has_any(server.call, {"redis-server", "valkey-server"}))
    return value_after(server.call, "--appendonly") != "yes" || value_after(server.call, "--appendfsync") != "always";
  return has_any(server.call, {"memcached"});
}

struct StoreServer {
  Words names;
  std::string_view command;
};

/// Whether all servers but one name another server in their commands. A server that names none does not share its data.
bool is_one_store(const std::vector<StoreServer>& servers) {
  Words all;
  for (const StoreServer& server : servers) all.insert(all.end(), server.names.begin(), server.names.end());
  std::size_t alone = 0;
  for (const StoreServer& server : servers)
    if (std::none_of(all.begin(), all.end(), [&server](const std::string& other) {
          return server.names != Words{other} && has_name(server.command, other);
        }))
      alone += server.names.size();
  return alone <= 1;
}

}  // namespace

Clients clients_for(const std::vector<ProgramNode>& nodes) {
  Clients clients;
  Store& store = clients.store;
  std::vector<StoreServer> stores;
  for (const ProgramNode& node : nodes) {
    if (node.is_job()) continue;
    const Server server = server_of(node);
    const std::string password = value_after(server.call, "--requirepass");
    if (has_any(server.call, {"--sentinel", "redis-sentinel"})) {
      store.has_sentinels = true;
    } else if (server.protocol == nullptr) {
      clients.others.insert(clients.others.end(), server.names.begin(), server.names.end());
      for (const std::string& name : server.names)
        if (server.port != 0) clients.listeners.push_back({name, server.port, is_web_port(server.port, server.call)});
    } else if (value_after(server.call, "--cluster-enabled") == "yes") {
      clients.left_out.push_back({"clients", server.names, "Orrery's clients are not set up for Redis Cluster"});
    } else if (password.find('$') != std::string::npos || (store.client == "redis" && password != store.password)) {
      clients.left_out.push_back({"clients", server.names, "Orrery's clients do not have its password"});
    } else if (!store.client.empty() && store.client != server.protocol->client) {
      clients.left_out.push_back(
          {"clients", server.names,
           fmt::format(
               "Orrery's clients can use only one protocol per scenario, so they connect only to servers like {}",
               stores.front().names.front())});
    } else {
      store.client = server.protocol->client;
      store.password = password;
      if (server.port != server.protocol->port) store.port = server.port;
      const bool follows = has_any(server.call, {"--replicaof", "--slaveof"});
      Words& to = follows ? store.replicas : store.nodes;
      to.insert(to.end(), server.names.begin(), server.names.end());
      store.is_volatile = store.is_volatile || (!follows && is_volatile(server));
      stores.push_back({server.names, node.effective_command()});
    }
  }
  store.is_one = is_one_store(stores);
  return clients;
}

}  // namespace orrery::tools
