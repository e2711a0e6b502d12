// Declares the system "opendht": peers that wrap OpenDHT nodes, and clients that put and get through them.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/guest/dht.hpp"
#include "algorithms/guest/system.hpp"
#include "algorithms/kv/client.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"

namespace orrery::guest {
namespace {

[[gnu::cold]] std::vector<OptionSpec> dht_options() {
  using namespace std::chrono_literals;
  return {
      option("maintain_storage", &DhtOptions::maintain_storage,
             "a peer hands off its values when it leaves or is no longer among the peers closest to their keys")
          .local_to("servers"),
      option("permanent", &DhtOptions::permanent, "the peer through which a value was put refreshes it indefinitely")
          .cluster_wide(),
      option("expiration", &DhtOptions::expiration, "how long a value lives; the library's default is 10 minutes")
          .cluster_wide()
          .sensible(30s, 10min),
      option("client_timeout", &DhtOptions::client_timeout,
             "how long a client waits for an operation, including retries")
          .local_to("clients")
          .sensible(5s, 60s),
      option("client_retry", &DhtOptions::client_retry, "a client tries the next peer after this long without a reply")
          .local_to("clients")
          .sensible(1s, 10s)};
}

std::shared_ptr<const DhtConfig> dht_config(const SystemSetup& setup, NodeId node) {
  auto config = std::make_shared<DhtConfig>();
  config->options = read_options<DhtOptions>(opendht_system().options, setup.options);
  const auto own = read_options<DhtOptions>(opendht_system().options, setup.options_of(node));
  config->options.maintain_storage = own.maintain_storage;
  config->options.client_timeout = own.client_timeout;
  config->options.client_retry = own.client_retry;
  if (config->options.expiration < std::chrono::seconds(1)) throw OptionError("expiration", "expected 1s or more");
  if (config->options.client_timeout <= Duration(0) || config->options.client_retry <= Duration(0))
    throw OptionError("client_timeout", "expected client_timeout and client_retry to be above 0");
  if (setup.servers.size() > Memory::places)
    throw OptionError("nodes", fmt::format("expected at most {} peers", Memory::places));
  config->peers = setup.servers;
  config->mutants = Mutants<DhtMutant>(setup.mutants);
  return config;
}

Parts bind_dht(const SystemSetup& setup) {
  const std::shared_ptr<const DhtConfig> shared = dht_config(setup, no_node);
  std::vector configs(setup.node_count(), shared);
  for (const auto& [node, overrides] : setup.per_node) configs[node.value] = dht_config(setup, node);
  Parts parts;
#ifdef ORRERY_OPENDHT
  parts.server = [configs](NodeId node) { return std::make_unique<DhtPeer>(configs[node.value], node); };
#endif
  // Each client has a peer of its own, and asks the next one when that does not answer.
  parts.client = [configs, clients = setup.clients](NodeId node) {
    const DhtConfig& config = *configs[node.value];
    kv::ClientConfig own{config.peers, config.options.client_timeout, config.options.client_retry};
    const auto rank = std::find(clients.begin(), clients.end(), node) - clients.begin();
    std::rotate(own.servers.begin(), own.servers.begin() + rank % std::ssize(own.servers), own.servers.end());
    return std::make_unique<kv::Client>(std::make_shared<const kv::ClientConfig>(std::move(own)));
  };
  parts.judges = [shared] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_dht_judge(shared));
    return judges;
  };
  return parts;
}

Message generate_dht(Picker& picker, const WorkloadShape& shape, NodeId client, std::uint64_t slot) {
  WorkloadShape with_mix = shape;
  if (with_mix.mix.empty()) with_mix.mix = {{"get", 3}, {"put", 1}};
  return kv::workloads().front().generate(picker, with_mix, client, slot);
}

bool is_peer(const FaceBox& face) { return face.get<DhtFace>() != nullptr; }
bool holds_any(const FaceBox& face) { return is_peer(face) && face.get<DhtFace>()->values > 0; }
bool holds(const WorldView& world, NodeId node, const RoleOf& of) {
  const auto* peer = world.process(node).as<DhtPeer>();
  return peer != nullptr &&
         std::find(peer->state.keys.begin(), peer->state.keys.end(), of.word) != peer->state.keys.end();
}

std::string request_text(const Message& message) {
  const DhtContent& content = message.as<DhtRequest>()->content;
  const std::string what = fmt::format("{} {}", name_of(content.word), content.key);
  if (content.word == DhtWord::put) return fmt::format("{} {}", what, fmt::join(content.values, " "));
  return content.key.empty() ? what.substr(0, what.size() - 1) : what;
}
std::string reply_text(const Message& message) {
  const DhtContent& content = message.as<DhtReply>()->content;
  if (content.word == DhtWord::error) return "error";
  if (!content.values.empty()) return fmt::format("{}", fmt::join(content.values, " "));
  return content.ids > 0 ? "has it" : "ok";
}
Message parse_leave(std::span<const std::string_view> arguments) {
  if (!arguments.empty()) throw OperationError("expected `leave` without arguments: the peer that receives it leaves");
  return Message::of(LeaveDht{});
}

[[gnu::cold]] System make_opendht_system() {
  System system;
  system.name = "opendht";
  system.about = "a distributed hash table of OpenDHT nodes, using the library as packaged by Debian";
  system.options = dht_options();
  system.servers = {process_spec<DhtPeer>()};
  system.clients = {process_spec<kv::Client>()};
  system.roles = {{"holder", RoleStyle::active,
                   "a peer of the hash table; holder(k1) selects the peers that store a value for the key k1",
                   holds_any, RoleArgument::word, holds},
                  {"peer", RoleStyle::idle, "stores no values", is_peer}};
  system.messages = {
      {&type_of<DhtRequest>(), 0, false, request_text, "a request from one peer to another"},
      {&type_of<DhtReply>(), 0, true, reply_text, "a peer's reply to another peer's request"},
      {&type_of<kv::Request>(), 1, false,
       [](const Message& m) {
         const std::string text = kv::command_text(m.as<kv::Request>()->command);
         return text.empty() ? "leave" : text;
       },
       "a client's request to its peer"},
      {&type_of<kv::Reply>(), 1, true, [](const Message& m) { return kv::result_text(m.as<kv::Reply>()->result); },
       "a peer's reply to its client, with the result that OpenDHT reported"}};
  system.timers = {"periodic"};
  system.client_timers = {"retry"};
  system.records = kv::types();
  system.records.push_back(&type_of<LeaveDht>());
  BundleSpec bundle{system.name, {}};
  for (const ClaimInfo& info : dht_claim_infos()) bundle.claims.emplace_back(info.name);
  system.bundles = {std::move(bundle)};
  system.mutants = {
      {"opendht.unsigned_values", "one peer (the last in the list) replies with values other than those that it stored",
       "opendht.was_put", "OpenDHT does not sign plain values, which is why it offers SecureDht"},
      {"opendht.early_answer", "a peer acknowledges a put before OpenDHT reports that the value is stored",
       "opendht.stored_elsewhere", "an application that does not wait for put()'s callback"}};
  for (OperationSpec& spec : kv::operations())
    if (spec.name == "get" || spec.name == "put") system.operations.push_back(std::move(spec));
  system.operations.push_back(change_operation<LeaveDht>(
      {"leave", "leave", "makes the peer that receives this operation leave the hash table, by calling shutdown()",
       parse_leave},
      0));
  system.workloads = {{"kv", "a mix of get and put on a few keys", {"get", "put"}, generate_dht}};
  system.result_text = kv::result_text;
  system.default_nodes = 8;
  system.space = {.groups = {{"nodes", 3, 12}}};
  system.bind = bind_dht;
  return system;
}

}  // namespace

const System& opendht_system() {
  static const System the_system = make_opendht_system();
  return the_system;
}

}  // namespace orrery::guest
