// The values are the defaults of Linux 6.1, except that vm.overcommit_memory and vm.max_map_count are as databases ask
// their operators to set them.
#include "tools/intercept/linux/proc/sysctl.hpp"

#include <algorithm>
#include <array>

#include "tools/intercept/linux/proc/identifiers.hpp"
#include "tools/intercept/linux/proc/machine_model.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {
namespace {

struct Sysctl {
  std::string_view name;
  std::string_view value;
};

constexpr auto fixed_sysctls = std::to_array<Sysctl>({
    {"kernel/osrelease", machine_model::kernel_release},
    {"kernel/version", machine_model::kernel_version},
    {"fs/aio-max-nr", "65536"},
    {"fs/aio-nr", "0"},
    {"fs/epoll/max_user_watches", "1048576"},
    {"fs/file-max", "9223372036854775807"},
    {"fs/file-nr", "1024\t0\t9223372036854775807"},
    {"fs/inotify/max_queued_events", "16384"},
    {"fs/inotify/max_user_instances", "128"},
    {"fs/inotify/max_user_watches", "65536"},
    {"fs/nr_open", "1048576"},
    {"fs/pipe-max-size", "1048576"},
    {"fs/suid_dumpable", "0"},
    {"kernel/cap_last_cap", "40"},
    {"kernel/core_pattern", "core"},
    {"kernel/core_uses_pid", "0"},
    {"kernel/domainname", "(none)"},
    {"kernel/msgmax", "8192"},
    {"kernel/msgmnb", "16384"},
    {"kernel/msgmni", "32000"},
    {"kernel/ngroups_max", "65536"},
    {"kernel/numa_balancing", "0"},
    {"kernel/ostype", "Linux"},
    {"kernel/overflowgid", "65534"},
    {"kernel/overflowuid", "65534"},
    {"kernel/perf_event_paranoid", "3"},
    {"kernel/pid_max", "4194304"},
    {"kernel/random/entropy_avail", "256"},
    {"kernel/random/poolsize", "256"},
    {"kernel/randomize_va_space", "0"},
    {"kernel/sem", "32000\t1024000000\t500\t32000"},
    {"kernel/shmall", "18446744073692774399"},
    {"kernel/shmmax", "18446744073692774399"},
    {"kernel/shmmni", "4096"},
    {"kernel/tainted", "0"},
    {"kernel/threads-max", "32768"},
    {"net/core/netdev_max_backlog", "1000"},
    {"net/core/optmem_max", "20480"},
    {"net/core/rmem_default", "212992"},
    {"net/core/rmem_max", "212992"},
    {"net/core/somaxconn", "4096"},
    {"net/core/wmem_default", "212992"},
    {"net/core/wmem_max", "212992"},
    {"net/ipv4/ip_default_ttl", "64"},
    {"net/ipv4/ip_forward", "0"},
    {"net/ipv4/ip_local_port_range", "32768\t60999"},
    {"net/ipv4/ip_nonlocal_bind", "0"},
    {"net/ipv4/tcp_congestion_control", "cubic"},
    {"net/ipv4/tcp_fastopen", "1"},
    {"net/ipv4/tcp_fin_timeout", "60"},
    {"net/ipv4/tcp_keepalive_intvl", "75"},
    {"net/ipv4/tcp_keepalive_probes", "9"},
    {"net/ipv4/tcp_keepalive_time", "7200"},
    {"net/ipv4/tcp_max_syn_backlog", "4096"},
    {"net/ipv4/tcp_retries2", "15"},
    {"net/ipv4/tcp_rmem", "4096\t131072\t6291456"},
    {"net/ipv4/tcp_syn_retries", "6"},
    {"net/ipv4/tcp_syncookies", "1"},
    {"net/ipv4/tcp_tw_reuse", "2"},
    {"net/ipv4/tcp_wmem", "4096\t16384\t4194304"},
    {"net/ipv6/bindv6only", "0"},
    {"net/ipv6/conf/all/disable_ipv6", "0"},
    {"net/unix/max_dgram_qlen", "512"},
    {"vm/dirty_background_ratio", "10"},
    {"vm/dirty_ratio", "20"},
    {"vm/max_map_count", "262144"},
    {"vm/min_free_kbytes", "67584"},
    {"vm/mmap_min_addr", "65536"},
    {"vm/nr_hugepages", "0"},
    {"vm/overcommit_memory", "1"},
    {"vm/overcommit_ratio", "50"},
    {"vm/swappiness", "60"},
    {"vm/zone_reclaim_mode", "0"},
});

}  // namespace

std::string sysctl_content(const Kernel& kernel, Thread& reader, std::string_view name) {
  if (name == "kernel/hostname") return kernel.surroundings.host_name + "\n";
  if (name == "kernel/random/boot_id") return uuid_from(kernel.surroundings.boot_seed) + "\n";
  if (name == "kernel/random/uuid") return uuid_from(kernel.random_bits(*reader.process)) + "\n";
  const auto* const found = std::ranges::find(fixed_sysctls, name, &Sysctl::name);
  return found == fixed_sysctls.end() ? std::string() : std::string(found->value) + "\n";
}

}  // namespace orrery::programs
