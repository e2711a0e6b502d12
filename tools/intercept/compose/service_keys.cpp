// Every valid key is listed here, either as supported or with the reason why it is ignored, so a misspelled key is an
// error.
#include "tools/intercept/compose/service_keys.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>

#include "tools/base/console/version.hpp"
#include "tools/intercept/compose/values.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonMember;
using scenario::JsonValue;

/// Space-separated keys, and the reason why they are ignored; the reason is empty for supported keys.
struct Keys {
  std::string_view keys;
  std::string_view why;
};
constexpr std::array service_key_groups = std::to_array<Keys>({
    {"build command depends_on deploy entrypoint env_file environment expose image ports profiles scale volumes "
     "working_dir",
     ""},
    {"configs secrets", "programs read files from their paths on this machine, and variables from `environment`"},
    {"container_name domainname hostname links", "ignored: each node is named after its service"},
    {"dns dns_opt dns_search external_links extra_hosts mac_address network_mode networks",
     "all nodes share one network, which `faults` can partition and slow down"},
    {"healthcheck", "a node is ready once it listens on a TCP port; for another check, set `ready` in `system`"},
    {"restart", "a program that exits on its own is reported as a failure"},
    {"blkio_config cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset "
     "device_cgroup_rules devices gpus mem_limit mem_reservation mem_swappiness memswap_limit oom_kill_disable "
     "oom_score_adj pids_limit shm_size storage_opt sysctls tmpfs ulimits",
     "resource settings are ignored: programs use the resources of this machine"},
    {"cap_add cap_drop cgroup cgroup_parent credential_spec group_add ipc isolation pid platform privileged read_only "
     "runtime security_opt use_api_socket user userns_mode uts",
     "there is no container: programs run with your permissions"},
    {"models post_start pre_stop provider volumes_from", "Orrery has no equivalent setting"},
    {"annotations attach develop driver_opts init label_file labels logging pull_policy pull_refresh_after stdin_open "
     "stop_grace_period stop_signal tty",
     "it has no effect on a run"},
});

bool has(std::string_view keys, std::string_view key) {
  return fmt::format(" {} ", keys).find(fmt::format(" {} ", key)) != std::string::npos;
}

std::vector<std::string> names_of_keys() {
  std::vector<std::string> names;
  for (const Keys& each : service_key_groups)
    for (std::string_view rest = each.keys; !rest.empty();) {
      const std::size_t end = std::min(rest.find(' '), rest.size());
      names.emplace_back(rest.substr(0, end));
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
  return names;
}

}  // namespace

void check_keys(const JsonMember& service, std::vector<LeftOut>& left_out) {
  for (const JsonMember& member : service.value.members) {
    if (member.key.starts_with("x-")) continue;
    if (member.key == "extends")
      throw scenario::BadScenario(member.error("\"extends\" is not supported", whole_file()));
    const auto* const known = std::find_if(service_key_groups.begin(), service_key_groups.end(),
                                           [&](const Keys& each) { return has(each.keys, member.key); });
    if (known == service_key_groups.end()) fail_unknown(member, "a service", names_of_keys());
    if (!known->why.empty() && says_something(member))
      leave_out(left_out, fmt::format("`{}`", member.key), service.key, known->why);
  }
}

bool says_something(const JsonMember& member) {
  const JsonValue& value = member.value;
  const bool is_default_network = member.key == "networks" && value.members.size() == 1 &&
                                  value.members.front().key == "default" &&
                                  value.members.front().value.is(JsonValue::Kind::null);
  const bool is_empty = value.text.empty() && value.items.empty() && value.members.empty() && !value.boolean;
  return !is_empty && !is_default_network;
}

const std::string& whole_file() {
  static const std::string expected =
      fmt::format("a fully resolved file: docker compose config | {} new NAME --programs -", program_name());
  return expected;
}

}  // namespace orrery::tools
