// A crash that loses no data is `kill -9`: the kernel survives, keeps written data, and closes connections in
// order. Any other crash is a power failure, which peers are not notified of.
#include "tools/intercept/nodes/machine.hpp"

#include <algorithm>

#include "tools/intercept/containers/volumes.hpp"
#include "tools/intercept/linux/io/host_limits.hpp"
#include "tools/intercept/linux/net/tcp_socket.hpp"

namespace orrery::programs {
namespace {

constexpr Site manner_site{"disk.survivors"};
constexpr Site survival_site{"disk.survival"};
// Programs take a timer whose last time is 0 to be long overdue. On Linux that is wrong only soon after a boot.
constexpr Duration uptime_at_first_start = std::chrono::seconds(100'000);
constexpr Duration uptime_after_power_failure = std::chrono::seconds(30);

}  // namespace

void Machine::begin(const DiskFault& fault, Picker& luck) {
  for (std::string& each : disk_.faults.begin(fault, luck)) losses_.push_back(std::move(each));
}

void Machine::begin_fault(const MachineFault& fault) {
  switch (fault.kind) {
    case MachineFault::Kind::exec:
      unfinished_execs_.insert(fault.id);
      return execs_.push_back(fault);
    case MachineFault::Kind::restart:
      return restart_changes_.push_back(fault);
    case MachineFault::Kind::dns_slow:
    case MachineFault::Kind::dns_fail:
    case MachineFault::Kind::dns_stale:
      return dns_faults_->begin(fault, addresses_);
    case MachineFault::Kind::pause_thread:
      return traps_.add(fault, program_ && program_->is_at_event());
    case MachineFault::Kind::tcp_reset:
    case MachineFault::Kind::tcp_truncate:
    case MachineFault::Kind::tcp_drop_idle:
      return middlebox_->begin(fault);
  }
}

void Machine::end_fault(std::uint64_t key) {
  dns_faults_->end(key);
  middlebox_->end(key);
  traps_.remove(key);
  if (program_) program_->resume_thread(key);
}

bool Machine::is_impaired() const {
  return is_terminated() || (program_ && program_->has_paused_thread()) || (is_impaired_until_ready && !is_ready());
}

std::vector<Send> Machine::kill_program() {
  std::vector<Send> last;
  if (!program_) return last;
  program_->kill();
  Network& network = program_->network();
  orphans_ = network.take_orphans();
  for (Network::Packet& each : network.take_packets()) last.push_back({each.to, std::move(each.message), {}});
  program_.reset();
  return last;
}

std::vector<Send> Machine::crash(Lose lose, Picker& luck) {
  has_power_ = lose == Lose::nothing;
  is_paused_ = false;
  std::vector<Send> last;
  if (has_power_) {
    last = kill_program();
  } else {
    program_.reset();
    orphans_.reset();
    sandbox_.reset();
  }
  if (lose == Lose::nothing) {
    disk_.files.end_programs();
  } else if (lose == Lose::all) {
    disk_.files.forget();
    begin({DiskFault::Kind::wipe}, luck);
  } else {
    Survival survival{static_cast<Survival::Manner>(luck.pick(manner_site, enum_names<Survival::Manner>.size()))};
    survival.tears = lose == Lose::torn;
    survival.luck = luck.pick(survival_site, 0xffff'ffffU);
    for (std::string& each : disk_.files.lose_power(survival)) losses_.push_back(std::move(each));
  }
  return last;
}

Message Machine::answer(const Message& message) const { return has_power_ ? answer_of_kernel(message) : Message(); }

Message Machine::answer_of_kernel(const Message& message) const {
  const auto* const segment = message.as<Segment>();
  if (segment != nullptr && middlebox_->may_have_dropped(*segment)) return {};
  return orphans_ ? orphans_->reply_to(message) : rejection_of(message);
}

void Machine::start(const Command& command, Surroundings surroundings, Wall wall) {
  program_.reset();
  require_host_descriptors();
  require_host_space(places().home.kept);
  if (sandbox_) {
    // The node's monotonic clock was not running while its process was down, but its time of day was.
    uptime_at_start_ += now_.time_since_epoch() + std::max(wall - wall_, Duration(0));
  } else {
    sandbox_.emplace(command);
    disk_.inodes.reboot();
    uptime_at_start_ = has_started() ? uptime_after_power_failure : uptime_at_first_start;
    boot_seed_ = surroundings.seed;
  }
  now_ = {};
  wall_ = wall;
  restart(command, std::move(surroundings));
}

void Machine::restart(const Command& command, Surroundings surroundings) {
  if (program_) {
    kill_program();  // its sockets were closed when it exited, and the next start retransmits
    disk_.files.end_programs();
  }
  if (command.address != sandbox_->command().address) orphans_.reset();
  if (orphans_ && command.container) orphans_->lingering.clear();  // Docker gives each start a new network namespace
  if (const Command& last = sandbox_->command();
      command.line != last.line || command.address != last.address || command.container != last.container) {
    sandbox_.emplace(command);
    disk_.inodes.reboot();
  }
  execs_.clear();
  surroundings.dns_faults = dns_faults_;
  surroundings.middlebox = middlebox_;
  surroundings.boot_seed = boot_seed_;
  surroundings.terminal = terminal_;
  surroundings.traps = &traps_;
  last_start_.emplace(command, surroundings);
  program_ = std::make_unique<Program>(std::move(surroundings), uptime_at_start_, *sandbox_, disk_,
                                       std::exchange(orphans_, std::nullopt));
}

void Machine::replace_image(std::shared_ptr<const ContainerImage> image) {
  program_.reset();
  disk_.files.end_programs();
  sync();
  disk_.set_places(places_with_image(places(), std::move(image)));
}

void Machine::start_without_command(Wall wall) {
  constexpr std::uint32_t beyond_earlier_connections = 1U << 30U;
  auto [command, surroundings] = *last_start_;
  surroundings.runs_command = false;
  surroundings.first_connection += beyond_earlier_connections;
  start(command, std::move(surroundings), wall);
}

std::vector<Endpoint> Machine::listeners() const {
  std::vector<Endpoint> addresses;
  if (program_)
    for (const TcpSocket* const listener : program_->network().listeners()) addresses.push_back(listener->local());
  return addresses;
}

bool Machine::writes_back() const {
  return !disk_.faults.is_active(DiskFault::Kind::lie) && !disk_.faults.is_active(DiskFault::Kind::stall);
}

void Machine::on_time(Monotonic now, Wall wall) {
  wall_ = wall;
  disk_.files.pass_time(now - std::exchange(now_, now));
  if (writes_back()) disk_.files.write_back();
}

Monotonic Machine::next_time() {
  const Duration wait = writes_back() ? disk_.files.until_write_back() : Duration::max();
  return wait == Duration::max() ? Monotonic::max() : now_ + wait;
}

}  // namespace orrery::programs
