// orrery hash: which node holds a key, by any algorithm of consistent hashing; and what would move if nodes came or
// went.
#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/hashing/anchor.hpp"
#include "algorithms/hashing/balance.hpp"
#include "algorithms/hashing/cassandra.hpp"
#include "algorithms/hashing/dx.hpp"
#include "algorithms/hashing/placements.hpp"
#include "algorithms/hashing/redis_cluster.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/nodes.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/report/results/report_json.hpp"

namespace orrery::tools {
namespace {

using hashing::AlgorithmInfo;
using hashing::AnyPlacement;
using hashing::HashKind;
using hashing::Member;
using hashing::Members;
using hashing::PlacementError;
using hashing::PlacementSpec;
using hashing::Slot;

struct HashOptions {
  std::vector<std::string> keys;
  std::string algorithm;  // empty: PlacementSpec's own
  std::string nodes;
  std::string zones;
  std::string key_file;
  std::string without;
  std::string with;
  std::optional<HashKind> hash;
  std::optional<std::uint64_t> seed;
  std::optional<std::uint64_t> replicas;
  std::optional<std::uint64_t> vnodes;
  std::optional<std::uint64_t> table_size;
  std::optional<std::uint64_t> probes;
  std::optional<std::uint64_t> capacity;
  std::optional<std::uint64_t> num_tokens;
  std::string token_file;
  bool json = false;
  bool list = false;

  [[nodiscard]] bool changes() const { return !without.empty() || !with.empty(); }
};

/// A number that some algorithms take.
struct Setting {
  const char* option;
  std::optional<std::uint64_t> HashOptions::*given;
  std::uint32_t PlacementSpec::*into;
  std::uint32_t most;
  std::vector<std::string_view> of;
};

const std::vector<Setting>& settings() {
  static const std::vector<Setting> all{
      {"--vnodes", &HashOptions::vnodes, &PlacementSpec::vnodes, 1'000'000, {"ring"}},
      {"--table-size", &HashOptions::table_size, &PlacementSpec::table_size, 100'000'000, {"maglev"}},
      {"--probes", &HashOptions::probes, &PlacementSpec::probes, 100'000, {"multi-probe"}},
      {"--capacity", &HashOptions::capacity, &PlacementSpec::capacity, hashing::capacity_max, {"anchor", "dx"}},
      {"--num-tokens", &HashOptions::num_tokens, &PlacementSpec::num_tokens, 100'000, {"cassandra"}}};
  return all;
}

PlacementSpec spec_named(const HashOptions& options) {
  PlacementSpec spec;
  if (!options.algorithm.empty()) spec.algorithm = options.algorithm;
  return spec;
}

/// Everything that was given beside --list, which answers no question about keys.
void require_alone(const HashOptions& options) {
  std::vector<std::pair<const char*, bool>> given{
      {"KEY", !options.keys.empty()},
      {"--keys", !options.key_file.empty()},
      {"--nodes", !options.nodes.empty()},
      {"--zones", !options.zones.empty()},
      {"--algorithm", !options.algorithm.empty()},
      {"--replicas", options.replicas.has_value()},
      {"--without", !options.without.empty()},
      {"--with", !options.with.empty()},
      {"--hash", options.hash.has_value()},
      {"--seed", options.seed.has_value()},
  };
  for (const Setting& each : settings()) given.emplace_back(each.option, (options.*each.given).has_value());
  given.emplace_back("--tokens", !options.token_file.empty());
  for (const auto& [name, is] : given)
    if (is)
      throw BadInput(
          fmt::format("{} cannot be used with --list, which measures all algorithms with the same settings", name));
}

/// The holders of each key by name, the first one first.
using Placed = std::vector<std::vector<std::string>>;

void set_number(const char* option, std::optional<std::uint64_t> given, std::uint32_t most, std::uint32_t& into) {
  if (!given) return;
  if (*given == 0 || *given > most)
    throw BadInput(fmt::format("{} {}: expected a whole number from 1 to {}", option, *given, most));
  into = static_cast<std::uint32_t>(*given);
}

/// An option that the algorithm would leave aside is an error, since whoever gave it expects something of it.
void require_meaning(const HashOptions& options) {
  const AlgorithmInfo& info = hashing::algorithm_called(spec_named(options).algorithm);
  const auto check = [&](const char* option, bool given, const std::vector<std::string_view>& of) {
    if (given && !sim::contains(of, info.name))
      throw BadInput(
          fmt::format("{} does not apply to {}; it is only for {}", option, info.name, fmt::join(of, " and ")));
  };
  for (const Setting& each : settings()) check(each.option, (options.*each.given).has_value(), each.of);
  check("--tokens", !options.token_file.empty(), {"cassandra"});
  if (!info.own_hash) return;
  if (options.seed)
    throw BadInput(fmt::format("--seed does not apply to {}, which has its own hash functions", info.name));
  if (!options.hash) return;
  if (info.name != "ketama")
    throw BadInput(fmt::format("--hash does not apply to {}, which has its own hash functions", info.name));
  if (*options.hash != HashKind::md5 && *options.hash != HashKind::one_at_a_time)
    throw BadInput(
        fmt::format("--hash {}: libmemcached's ketama supports only one_at_a_time and md5", word_of(*options.hash)));
}

/// The nodes of a token file, each weighted by its tokens. A new node of weight 1 gets as many as the median one has.
void take_members(const TokenOwners& owners, const HashOptions& options, PlacementSpec& spec) {
  std::vector<std::size_t> counts;
  for (const auto& [name, owner] : owners) counts.push_back(owner.tokens.size());
  std::ranges::sort(counts);
  if (!options.num_tokens) spec.num_tokens = static_cast<std::uint32_t>(counts[(counts.size() - 1) / 2]);
  for (const auto& [name, owner] : owners)
    spec.members.push_back({name, "", static_cast<double>(owner.tokens.size()) / spec.num_tokens});
}

/// Takes the tokens and racks of an existing cluster. Each of its nodes has tokens, or else a name is wrong.
void add_tokens(const TokenOwners& owners, const HashOptions& options, PlacementSpec& spec) {
  std::vector<std::string> names;
  for (const auto& [name, owner] : owners) {
    names.push_back(name);
    spec.tokens[name] = owner.tokens;
  }
  for (Member& member : spec.members) {
    const auto found = owners.find(member.name);
    if (found == owners.end())
      throw BadInput(fmt::format("--tokens {}: no token for {}{}", options.token_file, member.name,
                                 did_you_mean(member.name, names)));
    if (member.zone.empty()) member.zone = found->second.rack;
    const std::string& first = owners.at(spec.members.front().name).datacenter;
    if (found->second.datacenter != first && (options.nodes.empty() || options.replicas > 1U))
      throw BadInput(
          fmt::format("--tokens {}: the datacenters {} and {} each have their own replicas; pass the nodes of one to "
                      "--nodes, or remove the others from the file",
                      options.token_file, first, found->second.datacenter));
  }
}

PlacementSpec placement_spec_of(Console& console, const HashOptions& options, const TokenOwners& owners) {
  PlacementSpec spec = spec_named(options);
  spec.hash = options.hash;
  spec.ketama_md5 = options.hash == HashKind::md5;
  spec.seed = options.seed.value_or(spec.seed);
  for (const Setting& each : settings()) set_number(each.option, options.*each.given, each.most, spec.*each.into);
  if (options.nodes.empty() && !owners.empty())
    take_members(owners, options, spec);
  else
    spec.members = nodes_of(console, "--nodes", options.nodes);
  if (spec.members.empty())
    throw BadInput("no nodes were given; for example: " + program_name() +
                   " hash --nodes a,b,c=2 some-key another-key");
  add_zones(spec.members, given_list(console, "--zones", options.zones));
  if (!owners.empty()) add_tokens(owners, options, spec);
  return spec;
}

std::vector<std::string> all_keys(Console& console, const HashOptions& options) {
  std::vector<std::string> keys = options.keys;
  if (sim::contains(keys, "")) throw BadInput("a key is empty");
  if (!options.key_file.empty())
    for (std::string& key : keys_of(console, options.key_file)) keys.push_back(std::move(key));
  if (keys.empty())
    throw BadInput(options.key_file.empty()
                       ? "no keys were given; pass them as arguments, or use --keys FILE (- for standard input)"
                       : fmt::format("{}: contains no keys", options.key_file));
  return keys;
}

Placed place(const AnyPlacement& placement, const std::vector<std::string>& keys, std::size_t replicas) {
  Placed placed;
  placed.reserve(keys.size());
  std::vector<Slot> out(std::min<std::size_t>(replicas, placement.members().count()));
  for (const std::string& key : keys) {
    std::vector<std::string>& names = placed.emplace_back();
    const std::size_t count = placement.lookup(key, out);
    for (std::size_t i = 0; i < count; ++i) names.push_back(placement.members()[out[i]].name);
  }
  return placed;
}

/// The members that are to go, in an order in which they can: as they are named, or from the last where only that one
/// can go.
std::vector<Slot> leavers(const AnyPlacement& placement, const GivenList& without) {
  std::vector<Slot> slots;
  for (const std::string& name : names_of(without)) {
    const Slot slot = placement.members().require(name);
    if (sim::contains(slots, slot))
      throw BadInput(fmt::format("{} {}: {} is named twice", without.name, without.text, name));
    slots.push_back(slot);
  }
  if (!hashing::algorithm_called(placement.algorithm()).any_removal) std::ranges::sort(slots, std::greater());
  return slots;
}

void change(Console& console, AnyPlacement& placement, const HashOptions& options, const TokenOwners& owners) {
  for (const Slot slot : leavers(placement, given_list(console, "--without", options.without))) placement.remove(slot);
  const bool needs_rack = options.replicas > 1U && !owners.empty() && !owners.begin()->second.rack.empty();
  for (Member& node : nodes_of(console, "--with", options.with)) {
    if (const auto known = owners.find(node.name); known != owners.end() && node.zone.empty())
      node.zone = known->second.rack;
    if (needs_rack && node.zone.empty())
      throw BadInput(fmt::format("--with {0}: the other nodes are in racks; write {0}@RACK", node.name));
    placement.add(std::move(node));
  }
}

/// How many of `after` are not among `before`: copies that have to be made.
std::uint64_t newcomers(const std::vector<std::string>& before, const std::vector<std::string>& after) {
  std::uint64_t count = 0;
  for (const std::string& name : after)
    if (!sim::contains(before, name)) ++count;
  return count;
}

struct Movement {
  std::uint64_t copies = 0;  ///< all there are afterwards: keys times replicas
  std::uint64_t moved = 0;   ///< of these, on a node that had none of this key
  double fair_share = 0;     ///< the share() of an ideal placement

  [[nodiscard]] double share() const { return static_cast<double>(moved) / static_cast<double>(copies); }
};

Movement movement_of(const Placed& before, const Placed& after, double fair_share) {
  Movement movement{.copies = 0, .moved = 0, .fair_share = fair_share};
  for (std::size_t i = 0; i < after.size(); ++i) {
    movement.copies += after[i].size();
    movement.moved += newcomers(before[i], after[i]);
  }
  return movement;
}

std::string joined(const std::vector<std::string>& names) { return visible(fmt::format("{}", fmt::join(names, ","))); }

struct NodeLoad {
  Member node;
  std::uint64_t owned = 0;   ///< the keys whose first holder it is
  std::uint64_t copies = 0;  ///< the keys that it has a copy of
  double fair_share = 0;     ///< of all copies, by weight
  double over_fair = 0;      ///< its fraction of all copies, divided by that
};
using NodeLoads = std::vector<NodeLoad>;

NodeLoads node_loads(const Members& members, const Placed& placed) {
  std::map<std::string_view, NodeLoad> by_name;
  std::uint64_t copies = 0;
  for (const std::vector<std::string>& names : placed) {
    ++by_name[names.front()].owned;
    for (const std::string& name : names) ++by_name[name].copies;
    copies += names.size();
  }
  const double weights = members.weight_sum();
  NodeLoads loads;
  for (const Slot slot : members.live()) {
    NodeLoad& load = loads.emplace_back(by_name[members[slot].name]);
    load.node = members[slot];
    load.fair_share = load.node.weight / weights;
    load.over_fair = static_cast<double>(load.copies) / static_cast<double>(copies) / load.fair_share;
  }
  return loads;
}

/// Sets `nodes` and `load`.
void add_loads(Json& json, const NodeLoads& loads, std::size_t keys) {
  json["nodes"] = Json::array();
  for (const NodeLoad& load : loads)
    json["nodes"].push_back({{"name", load.node.name},
                             {"zone", load.node.zone},
                             {"weight", load.node.weight},
                             {"keys", load.owned},
                             {"share", static_cast<double>(load.owned) / static_cast<double>(keys)},
                             {"fair_share", load.fair_share},
                             {"copies", load.copies},
                             {"held_share", static_cast<double>(load.copies) / static_cast<double>(keys)},
                             {"over_fair", load.over_fair}});
  const auto [lowest, highest] = std::ranges::minmax(loads, {}, &NodeLoad::over_fair);
  json["load"] = {{"min_over_fair", lowest.over_fair}, {"max_over_fair", highest.over_fair}};
}

/// Writes to standard error, because scripts read the lines of standard output.
void write_loads(Console& console, std::string_view heading, const NodeLoads& loads, std::size_t keys) {
  const auto label = [](const NodeLoad& load) {
    return visible(load.node.zone.empty() ? load.node.name : load.node.name + "@" + load.node.zone);
  };
  std::size_t width = heading.size();
  for (const NodeLoad& load : loads) width = std::max(width, label(load).size());
  console.err << fmt::format("{:<{}}  {:>9}  of all keys  of its fair share\n", heading, width, "keys");
  for (const NodeLoad& load : loads)
    console.err << fmt::format("{:<{}}  {:>9}  {:>9.1f} %  {:>15.1f} %\n", label(load), width, grouped(load.copies),
                               100 * static_cast<double>(load.copies) / static_cast<double>(keys),
                               100 * load.over_fair);
  const auto [lowest, highest] = std::ranges::minmax(loads, {}, &NodeLoad::over_fair);
  console.err << fmt::format("the lowest load is {:.1f} % of the fair share ({}), and the highest {:.1f} % ({})\n",
                             100 * lowest.over_fair, label(lowest), 100 * highest.over_fair, label(highest));
}

/// What the placement was made with, so that the report alone tells how to make it again.
void add_settings(Json& json, const AnyPlacement& placement, const PlacementSpec& spec) {
  const AlgorithmInfo& info = hashing::algorithm_called(spec.algorithm);
  if (info.name == "ketama") json["hash"] = word_of(spec.ketama_md5 ? HashKind::md5 : HashKind::one_at_a_time);
  if (!info.own_hash) {
    json["hash"] = word_of(spec.hash.value_or(info.usual_hash));
    json["seed"] = spec.seed;
  }
  if (info.name == "ring") json["vnodes"] = spec.vnodes;
  if (info.name == "maglev") json["table_size"] = spec.table_size;
  if (info.name == "multi-probe") json["probes"] = spec.probes;
  if (info.name == "cassandra") json["num_tokens"] = spec.num_tokens;
  if (const auto* anchor = placement.as<hashing::Anchor>()) json["capacity"] = anchor->capacity();
  if (const auto* dx = placement.as<hashing::Dx>()) json["capacity"] = dx->capacity();
}

/// A key with where the product itself says that it lies, so that the two can be compared.
Json key_json(const AnyPlacement& placement, const std::string& key, const std::vector<std::string>& nodes) {
  Json json{{"key", key}, {"nodes", nodes}};
  if (placement.as<hashing::RedisCluster>() != nullptr) json["slot"] = hashing::RedisCluster::hash_slot_of(key);
  if (placement.as<hashing::Cassandra>() != nullptr) json["token"] = hashing::cassandra_token(key);
  return json;
}

Json report_of(const AnyPlacement& placement, const PlacementSpec& spec, std::uint32_t replicas,
               const std::vector<std::string>& keys, const Placed& placed) {
  Json json{{"schema", "orrery.hash/1"},
            {"algorithm", placement.algorithm()},
            {"memory_bytes", placement.memory_bytes()},
            {"nodes", Json::array()},
            {"keys", Json::array()}};
  add_loads(json, node_loads(placement.members(), placed), keys.size());
  json["replicas"] = replicas;
  add_settings(json, placement, spec);
  for (std::size_t i = 0; i < keys.size(); ++i) json["keys"].push_back(key_json(placement, keys[i], placed[i]));
  return json;
}

void write_placed(Console& console, const std::vector<std::string>& keys, const Placed& placed) {
  for (std::size_t i = 0; i < keys.size(); ++i)
    console.out << fmt::format("{}\t{}\n", visible(keys[i]), joined(placed[i]));
}

void write_moves(Console& console, const std::vector<std::string>& keys, const Placed& before, const Placed& after) {
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (newcomers(before[i], after[i]) > 0 || newcomers(after[i], before[i]) > 0)
      console.out << fmt::format("{}\t{}\t{}\n", visible(keys[i]), joined(before[i]), joined(after[i]));
}

void write_movement(Console& console, const Movement& movement, std::size_t keys) {
  const std::string all =
      movement.copies == keys ? counted(movement.copies, "key") : fmt::format("{} copies", grouped(movement.copies));
  console.err << fmt::format("{} of {} moved: {:.1f} %; the ideal is {:.1f} %\n", grouped(movement.moved), all,
                             100 * movement.share(), 100 * movement.fair_share);
}

Json moves_json(const std::vector<std::string>& keys, const Placed& before, const Placed& after) {
  Json list = Json::array();
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (newcomers(before[i], after[i]) > 0 || newcomers(after[i], before[i]) > 0)
      list.push_back({{"key", keys[i]}, {"from", before[i]}, {"to", after[i]}});
  return list;
}

/// What an algorithm does with equal nodes and made-up keys: the same figures on every machine.
struct Sample {
  double max_over_fair = 0;
  double moved = 0;
  std::uint64_t memory_bytes = 0;
};
constexpr std::uint32_t kSampleNodes = 20;
constexpr std::uint32_t kSampleKeys = 20'000;

Sample sample_of(const AlgorithmInfo& info) {
  PlacementSpec spec;
  spec.algorithm = info.name;
  for (std::uint32_t i = 0; i < kSampleNodes; ++i) spec.members.push_back({fmt::format("node-{}", i), "", 1});
  AnyPlacement placement = info.make(spec);
  const auto holders = [&placement] {
    std::vector<Slot> slots;
    slots.reserve(kSampleKeys);
    for (std::uint32_t i = 0; i < kSampleKeys; ++i) slots.push_back(placement.lookup(fmt::format("key-{}", i)));
    return slots;
  };
  const std::vector<Slot> all = holders();
  const Members& members = placement.members();
  Sample sample{.max_over_fair = hashing::balance_of(members, hashing::loads_of(members, all)).max_over_fair,
                .moved = 0,
                .memory_bytes = placement.memory_bytes()};
  placement.remove(kSampleNodes - 1);
  sample.moved = hashing::moved_share(all, holders());
  return sample;
}

int list_algorithms(Console& console, bool json) {
  Json list = Json::array();
  if (!json)
    console.out << fmt::format(
        "{:<20} {:>7} {:>7} {:>8} {:>7} {:>8}  {}\n", "algorithm", "weights", "removes", "max/fair", "moves", "bytes",
        fmt::format("(measured with {} nodes and {} keys, then one node removed)", kSampleNodes, grouped(kSampleKeys)));
  for (const AlgorithmInfo& info : hashing::algorithms()) {
    const Sample sample = sample_of(info);
    if (json)
      list.push_back({{"name", info.name},
                      {"about", info.about},
                      {"weights", info.weights},
                      {"any_removal", info.any_removal},
                      {"order_independent", info.order_independent},
                      {"monotone", info.monotone},
                      {"max_over_fair", sample.max_over_fair},
                      {"moved_share", sample.moved},
                      {"memory_bytes", sample.memory_bytes}});
    else
      console.out << fmt::format("{:<20} {:>7} {:>7} {:>8.2f} {:>5.1f} % {:>8}  {}\n", info.name,
                                 info.weights ? "yes" : "no", info.any_removal ? "any" : "last", sample.max_over_fair,
                                 100 * sample.moved, sample.memory_bytes, info.about);
  }
  if (json) console.out << Json{{"schema", "orrery.hash/1"}, {"algorithms", std::move(list)}}.dump(2) << '\n';
  return as_expected;
}

int place_keys(Console& console, const HashOptions& options) {
  require_meaning(options);
  const TokenOwners owners = options.token_file.empty() ? TokenOwners() : tokens_of(console, options.token_file);
  const PlacementSpec spec = placement_spec_of(console, options, owners);
  std::uint32_t replicas = 1;
  set_number("--replicas", options.replicas, ~std::uint32_t{0}, replicas);
  const std::vector<std::string> keys = all_keys(console, options);
  AnyPlacement placement = hashing::make_placement(spec);
  const Placed placed = place(placement, keys, replicas);
  Json json = options.json ? report_of(placement, spec, replicas, keys, placed) : Json{};
  // A few keys on the command line are lookups, and no sample of the load.
  const bool shows_loads = !options.key_file.empty() && console.verbosity >= 0;
  if (options.changes()) {
    const Members before = placement.members();
    change(console, placement, options, owners);
    const Placed after = place(placement, keys, replicas);
    const Movement movement =
        movement_of(placed, after, hashing::ideal_moved_share(before, placement.members(), replicas));
    if (options.json) {
      json["change"] = {{"nodes", Json::array()},    {"moves", moves_json(keys, placed, after)},
                        {"copies", movement.copies}, {"moved", movement.moved},
                        {"share", movement.share()}, {"fair_share", movement.fair_share}};
      add_loads(json["change"], node_loads(placement.members(), after), keys.size());
    } else {
      write_moves(console, keys, placed, after);
      if (shows_loads) {
        write_loads(console, "before", node_loads(before, placed), keys.size());
        write_loads(console, "after", node_loads(placement.members(), after), keys.size());
      }
      if (console.verbosity >= 0) write_movement(console, movement, keys.size());
    }
  } else if (!options.json) {
    write_placed(console, keys, placed);
    if (shows_loads) write_loads(console, "node", node_loads(placement.members(), placed), keys.size());
  }
  if (options.json) console.out << json.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  return as_expected;
}

int hash_command(Console& console, const HashOptions& options) {
  try {
    if (options.list) require_alone(options);
    return options.list ? list_algorithms(console, options.json) : place_keys(console, options);
  } catch (const PlacementError& error) {
    throw BadInput(error.what());
  }
}

}  // namespace

Action add_hash(Program& program) {
  const auto options = std::make_shared<HashOptions>();
  Arguments command =
      program.command("hash", "consistent hashing: show which node holds a key, and what moves when nodes change",
                      "  orrery hash --nodes a,b,c=2 user:1 user:2 --replicas 2\n"
                      "  orrery hash --algorithm memento --nodes a,b,c --keys keys.txt --without b");
  command.list("KEY", options->keys, "keys to place");
  command.option("--keys FILE", options->key_file,
                 "read more keys, one per line or as a JSON array, and show each node's load; - for standard input");
  command.option("--nodes NODES", options->nodes,
                 "comma-separated NAME, NAME=WEIGHT, NAME@ZONE or NAME@ZONE=WEIGHT; @FILE reads the list from a file");
  command.option("--zones ZONES", options->zones, "comma-separated NODE=ZONE; replicas go to different zones first");
  command.option("--algorithm NAME", options->algorithm, fmt::format("see --list ({})", PlacementSpec{}.algorithm));
  command.option("--replicas N", options->replicas, "how many nodes hold each key (default: 1)");
  command.option("--without NODES", options->without,
                 "show which keys would move, and where, if these nodes were removed");
  command.option("--with NODES", options->with, "show which keys would move if these nodes were added");
  std::vector<std::pair<std::string, std::optional<HashKind>>> hashes;
  hashes.reserve(hashing::hash_kind_names.size());
  for (std::size_t i = 0; i < hashing::hash_kind_names.size(); ++i)
    hashes.emplace_back(hashing::hash_kind_names[i], static_cast<HashKind>(i));
  command.choice<std::optional<HashKind>>("--hash", options->hash, std::move(hashes),
                                          "the hash function for keys and nodes (default: xxh64, but siphash24 for "
                                          "multi-probe and one_at_a_time for ketama)");
  command.option("--seed N", options->seed, "the seed of the hash function (default: 0)");
  command.option("--vnodes N", options->vnodes,
                 "for the ring algorithm: the number of virtual nodes for a node of weight 1 (default: 160)");
  command.option("--table-size N", options->table_size,
                 "for maglev: the size of the lookup table, which must be prime (default: 65537)");
  command.option("--probes N", options->probes, "for multi-probe: the number of probes per key (default: 21)");
  command.option("--capacity N", options->capacity,
                 "for anchor and dx: the maximum number of nodes (default: twice the number given)");
  command.option("--num-tokens N", options->num_tokens,
                 "for cassandra: the number of tokens for a node of weight 1 (default: 16)");
  command.option("--tokens FILE", options->token_file,
                 "for cassandra: your cluster's nodes, racks and tokens, as printed by `nodetool ring`");
  command.flag("--list", options->list, "list the algorithms with their features, load balance and key movement");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return hash_command(console, *options); };
}

}  // namespace orrery::tools
