// Declares the system "memcached": caches whose clients map keys to servers with libmemcached.
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/guest/caches.hpp"
#include "algorithms/guest/system.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/kv/operations.hpp"

namespace orrery::guest {
namespace {

[[gnu::cold]] std::vector<OptionSpec> cache_options() {
  using namespace std::chrono_literals;
  return {
      option("distribution", &CacheOptions::distribution, "how the library distributes keys across caches")
          .cluster_wide(),
      option("answer_timeout", &CacheOptions::answer_timeout, "how long a client waits for a cache")
          .local_to("clients")
          .sensible(multiple_of(2, "round_trip"), 5s),
      option("failure_limit", &CacheOptions::failure_limit,
             "a client ejects a cache after this many consecutive failed connection attempts (SERVER_FAILURE_LIMIT)", 1)
          .local_to("clients")
          .sensible(1, 10),
      option("retry_timeout", &CacheOptions::retry_timeout,
             "how long a client avoids a cache after each failed attempt, in whole seconds (RETRY_TIMEOUT)")
          .local_to("clients")
          .sensible(1s, 30s),
      option("dead_timeout", &CacheOptions::dead_timeout,
             "how long an ejected cache stays ejected, in whole seconds; 0: requests for its keys fail from then on "
             "(DEAD_TIMEOUT)")
          .local_to("clients")
          .sensible(1s, 60s)
          .or_zero()};
}

std::shared_ptr<const CacheConfig> cache_config(const SystemSetup& setup, NodeId client) {
  auto config = std::make_shared<CacheConfig>();
  config->options = read_options<CacheOptions>(memcached_system().options, setup.options_of(client));
  config->options.distribution = read_options<CacheOptions>(memcached_system().options, setup.options).distribution;
  for (const auto& [name, length] :
       {std::pair("answer_timeout", config->options.answer_timeout), {"retry_timeout", config->options.retry_timeout}})
    if (length <= Duration(0)) throw OptionError(name, "expected a duration above 0");
  config->caches = setup.servers;
  for (const NodeId cache : setup.servers) config->names.push_back(setup.name_of(cache));
  config->make = memcached_homes;
  return config;
}

Parts bind_caches(const SystemSetup& setup) {
  std::map<NodeId, std::shared_ptr<const CacheConfig>> configs{{no_node, cache_config(setup, no_node)}};
  for (const NodeId client : setup.clients) configs[client] = cache_config(setup, client);
  Parts parts;
  parts.server = [](NodeId) { return std::make_unique<Cache>(); };
  parts.client = [configs](NodeId node) { return std::make_unique<CacheClient>(configs.at(node)); };
  parts.judges = [] {
    std::vector<std::unique_ptr<Judge>> judges;
    judges.push_back(make_cache_judge());
    return judges;
  };
  return parts;
}

Message generate_cached(Picker& picker, const WorkloadShape& shape, NodeId client, std::uint64_t slot) {
  WorkloadShape with_mix = shape;
  if (with_mix.mix.empty()) with_mix.mix = {{"get", 3}, {"put", 1}};
  return kv::workloads().front().generate(picker, with_mix, client, slot);
}

Message parse_unlist(std::span<const std::string_view> arguments) {
  if (arguments.size() != 1)
    throw OperationError(fmt::format("expected `unlist CACHE`, got {} argument(s)", arguments.size()));
  return Message::of(Unlist{std::string(arguments.front())});
}

bool is_cache(const FaceBox& face) { return face.get<CacheFace>() != nullptr; }

[[gnu::cold]] System make_memcached_system() {
  using Kind = MeasureSpec::Kind;
  System system;
  system.name = "memcached";
  system.about = "caches whose clients map keys to servers with libmemcached, as packaged by Debian";
  system.options = cache_options();
  system.servers = {process_spec<Cache>()};
  system.clients = {process_spec<CacheClient>()};
  system.roles = {{"cache", RoleStyle::active, "stores keys in memory", is_cache}};
  system.messages = {
      {&type_of<kv::Request>(), 0, false,
       [](const Message& m) { return kv::command_text(m.as<kv::Request>()->command); },
       "a client's request to the cache that owns the key"},
      {&type_of<kv::Reply>(), 0, true, [](const Message& m) { return kv::result_text(m.as<kv::Reply>()->result); },
       "the cache's reply"}};
  system.facts = {{&type_of<HomesChanged>(), "a client ejected a cache or added it back",
                   [](const Message& m) {
                     const auto& changed = *m.as<HomesChanged>();
                     return fmt::format("uses {} caches, {} of 1,000 keys move", changed.caches, changed.moved);
                   },
                   FactMeaning::decision("{@} now uses {caches} caches, and {moved} of 1,000 keys move")}};
  system.client_timers = {"answer"};
  system.records = kv::types();
  system.records.push_back(&type_of<Unlist>());
  BundleSpec bundle{system.name, {}};
  for (const ClaimInfo& info : cache_claim_infos()) bundle.claims.emplace_back(info.name);
  system.bundles = {std::move(bundle)};
  for (OperationSpec& spec : kv::operations())
    if (spec.name == "get" || spec.name == "put") system.operations.push_back(std::move(spec));
  system.operations.push_back(change_operation<Unlist>(
      {"unlist", "unlist CACHE", "removes a cache from the client's server list", parse_unlist}));
  system.workloads = {{"kv", "a mix of get and put on a few keys", {"get", "put"}, generate_cached}};
  system.workloads.front().ignores = "timeout";
  system.measures = {
      titled("keys that moved, of 1,000",
             {"memcached.moved", "keys that were remapped when a client ejected a cache or added it back", Kind::value,
              &type_of<HomesChanged>(), "moved"}),
      titled("keys that moved needlessly, of 1,000",
             {"memcached.elsewhere", "remapped keys that moved between two other caches", Kind::value,
              &type_of<HomesChanged>(), "elsewhere"})};
  system.default_nodes = 5;
  system.space = {.groups = {{"nodes", 1, 12}},
                  .limitations = {{"", "", "memcached.newest_or_nothing",
                                   "a cache that was ejected, or that receives a write late, serves old values"}}};
  system.bind = bind_caches;
  return system;
}

}  // namespace

#ifndef ORRERY_LIBMEMCACHED
std::shared_ptr<const Homes> memcached_homes(const std::vector<Listed>&, Distribution) { return nullptr; }
#endif

const System& memcached_system() {
  static const System the_system = make_memcached_system();
  return the_system;
}

}  // namespace orrery::guest
