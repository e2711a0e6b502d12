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
         call.front().contains("wait-for");
}

bool has_host_name(const ProgramNode& node, std::string_view host) {
  const auto is_in = [&](const std::string& names) { return has_any(scenario::names_in(names), {host}); };
  return is_in(node.names) || std::ranges::any_of(node.aliases, is_in, &Assignments::value_type::second);
}

struct NamedPort {
  std::string_view host;  ///< may be empty
  std::uint16_t port;
};

/// The host in `--host db`, `--host=db` or `-h db`, or empty.
std::string_view host_option_of(const Words& call) {
  constexpr std::string_view option = "--host=";
  for (std::size_t i = 1; i < call.size(); ++i) {
    if (call[i - 1] == "--host" || call[i - 1] == "-h") return call[i];
    if (call[i].starts_with(option)) return std::string_view(call[i]).substr(option.size());
  }
  return {};
}

/// The ports in `--port 80`, `--port=80`, `0.0.0.0:80` and `--peers=a:80,b:81`.
std::vector<NamedPort> ports_in(const Words& call) {
  constexpr std::string_view option = "--port=";
  const std::string_view host = host_option_of(call);
  std::vector<NamedPort> ports;
  for (std::size_t i = 1; i < call.size(); ++i) {
    const std::string_view word = call[i];
    if (call[i - 1] == "--port" || call[i - 1] == "-p") ports.push_back({host, number_in(word)});
    if (word.starts_with(option)) ports.push_back({host, number_in(word.substr(option.size()))});
    if (word.find_first_of("/ ") != std::string_view::npos) continue;
    for (const std::string_view part : sim::words_in(word, "=,@"))
      if (const std::size_t colon = part.rfind(':'); colon != std::string_view::npos)
        ports.push_back({part.substr(0, colon), number_in(part.substr(colon + 1))});
  }
  std::erase_if(ports, [](const NamedPort& each) { return each.port == 0; });
  return ports;
}

/// The port of `node` in an address or URL in the command or environment of `caller`, or 0 if there is none.
std::uint16_t port_given_for(const ProgramNode& node, const ProgramNode& caller) {
  for (std::string_view part : sim::words_in(caller.effective_command(), " \n'\"=,;/?")) {
    part.remove_prefix(part.rfind('@') + 1);  // a user and a password, if any
    const std::size_t colon = part.find(':');
    if (colon == std::string_view::npos || !has_host_name(node, part.substr(0, colon))) continue;
    if (const std::uint16_t port = number_in(part.substr(colon + 1)); port != 0) return port;
  }
  return 0;
}

/// The first port in a call of `node` that is not another node's, or 0 if there is none.
std::uint16_t own_port_in(const Words& call, const ProgramNode& node, const std::vector<ProgramNode>& nodes) {
  for (const NamedPort& each : ports_in(call)) {
    const auto is_named = [&](const ProgramNode& any) { return has_host_name(any, each.host); };
    if (is_named(node) || std::ranges::none_of(nodes, is_named)) return each.port;
  }
  return 0;
}

/// The program of a call, with its script, module or subcommand.
Words program_of_call(const Words& call) {
  const std::size_t next = call.size() > 1 && sim::has_word("-jar -m", call[1]) ? 2 : 1;
  if (next >= call.size() || call[next].starts_with('-')) return {call.front()};
  return {call.front(), call[next]};
}

/// Guesses the port of a node that has only the addresses of others. A peer has its address in turn, and a replica
/// runs the same program as the primary in its call, usually on the same port. Returns 0 for a mere client.
std::uint16_t port_in_cluster(const Words& call, const ProgramNode& node, const std::vector<ProgramNode>& nodes) {
  for (const ProgramNode& other : nodes)
    if (const std::uint16_t port = port_given_for(node, other); port != 0 && port_given_for(other, node) != 0)
      return port;
  const auto is_same_program = [&](const Words& other) { return program_of_call(other) == program_of_call(call); };
  for (const NamedPort& each : ports_in(call))
    for (const ProgramNode& other : nodes)
      if (has_host_name(other, each.host) && std::ranges::any_of(calls_in(other.effective_command()), is_same_program))
        return each.port;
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
  bool is_port_guessed = false;
};

Server server_of(const ProgramNode& node, const std::vector<ProgramNode>& nodes) {
  Server server{scenario::names_in(node.names), {}, nullptr, 0};
  std::vector<std::uint16_t> ports;
  for (const Words& call : calls_in(node.effective_command())) {
    if (is_client_call(call)) continue;
    const auto* const known = std::find_if(protocols.begin(), protocols.end(),
                                           [&](const Protocol& each) { return each.program == call.front(); });
    if (known != protocols.end()) server.protocol = known;
    if (known != protocols.end() || server.protocol == nullptr) server.call = call;
    std::uint16_t port = own_port_in(call, node, nodes);
    if (port == 0 && server.protocol == nullptr) port = number_alone(call);
    if (port != 0) ports.push_back(port);
  }
  ports.insert(ports.end(), node.ports.begin(), node.ports.end());
  server.is_port_guessed = ports.empty();
  if (server.is_port_guessed)
    if (const std::uint16_t port = port_in_cluster(server.call, node, nodes); port != 0) ports.push_back(port);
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
    const Server server = server_of(node, nodes);
    const std::string password = value_after(server.call, "--requirepass");
    if (has_any(server.call, {"--sentinel", "redis-sentinel"})) {
      store.has_sentinels = true;
    } else if (server.protocol == nullptr) {
      clients.others.insert(clients.others.end(), server.names.begin(), server.names.end());
      for (const std::string& name : server.names)
        if (server.port != 0)
          clients.listeners.push_back(
              {name, server.port, is_web_port(server.port, server.call), server.is_port_guessed});
    } else if (value_after(server.call, "--cluster-enabled") == "yes") {
      clients.left_out.push_back({"clients", server.names, "Orrery's clients are not set up for Redis Cluster"});
    } else if (password.contains('$') || (store.client == "redis" && password != store.password)) {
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
