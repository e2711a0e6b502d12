// Random bytes are a hash of the node's seed, the process ID and a counter.
#include "tools/intercept/linux/scheduler/kernel.hpp"

#include <utility>

#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/random_draws.hpp"

namespace orrery::programs {

Kernel::Kernel(Surroundings node, Sandbox& node_sandbox, NodeDisk& node_disk)
    : surroundings(std::move(node)),
      sandbox(node_sandbox),
      disk(node_disk),
      streams(sandbox, surroundings.terminal),
      network(surroundings.self, surroundings.hosts, *surroundings.dns_faults, *surroundings.middlebox,
              surroundings.first_connection, surroundings.network_choices),
      files(sandbox.places().scratch()),
      file_calls(disk),
      scheduler(*this, surroundings.order) {}

std::uint64_t Kernel::random_bits(TracedProcess& process) const {
  return random_draw(mix(surroundings.seed, static_cast<std::uint64_t>(process.own_id)), ++process.random_draws);
}

std::string Kernel::random_bytes(TracedProcess& process, std::size_t size) const {
  std::string bytes;
  bytes.reserve(size + sizeof(std::uint64_t));
  while (bytes.size() < size) bytes += bytes_of(random_bits(process));
  bytes.resize(size);
  return bytes;
}

Answer Kernel::unsupported(const Thread& thread, const std::string& call, int error) {
  if (reported_calls.insert(call).second) unsupported_calls.push_back({name_of_thread(thread.process->id), call});
  return fails(error);
}

Answer Kernel::refuse(const Thread& thread, const std::string& call, int error) {
  if (reported_calls.insert(call).second) refused_calls.push_back({name_of_thread(thread.process->id), call});
  return fails(error);
}

}  // namespace orrery::programs
