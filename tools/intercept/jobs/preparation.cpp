// An entry of the cache is complete once its marker exists. A lock makes parallel seeds wait for the one that prepares
// it, and what a killed process left behind is replaced.
#include "tools/intercept/jobs/preparation.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/file.h>
#include <unistd.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/nodes/machine.hpp"
#include "tools/intercept/nodes/placeholders.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

constexpr Duration preparation_time_max = std::chrono::minutes(10);  // simulated

class DefaultChoices final : public Picker {
 public:
  std::uint32_t pick(const Site&, std::uint32_t) override { return 0; }
};

Folders& preparation_cache() {
  static Folders cache;
  return cache;
}

void run_preparation(const Config& config, NodeId node, const Places& places) {
  const std::string& name = config.names[node.value];
  const std::string line = filled_in(config.plans.at(node).prepare, config, node);
  create_initial_files(config, node, places.home.kept);
  Machine machine(config.own.at(node).file_system, PauseScope::process, places, *config.addresses);
  machine.equip(Spread(), 0);
  machine.start(command_of(config, node, line, places), surroundings_of(config, node, name_hash(name)), Wall());
  Program& program = machine.program();
  DefaultChoices choices;
  OutputTail output;
  for (Monotonic now; !program.exit_code();) {
    if (now.time_since_epoch() > preparation_time_max)
      throw tools::BadInput(fmt::format("system.prepare: `{}` on {} did not end, and it cannot reach other nodes{}",
                                        line, name, output.as_suffix()));
    const Wall wall(now.time_since_epoch());
    machine.on_time(now, wall);
    program.network().advance_to(now);
    program.run(now, wall + start_time_of(config, node), choices);
    static_cast<void>(program.network().take_packets());
    for (const std::string& each : program.streams().log().take_texts()) output.add(config.variables.masked(each));
    now = program.network().take_activity()
              ? now + Duration(1)
              : std::max(now + Duration(1), std::min(program.next_time(), program.network().next_time()));
  }
  if (*program.exit_code() != 0)
    throw tools::BadInput(fmt::format("system.prepare: `{}` on {} exited with status {}{}", line, name,
                                      *program.exit_code(), output.as_suffix()));
}

/// Sockets and FIFOs are left out.
void copy_tree(const std::filesystem::path& from, const std::filesystem::path& to) {
  using std::filesystem::copy_options;
  for (const std::filesystem::directory_entry& entry : std::filesystem::directory_iterator(from)) {
    const std::filesystem::path target = to / entry.path().filename();
    if (entry.is_symlink()) {
      if (!is_symlink(target)) copy_symlink(entry, target);
    } else if (entry.is_regular_file()) {
      copy_file(entry, target, copy_options::skip_existing);
    } else if (entry.is_directory()) {
      create_directory(target);
      copy_tree(entry, target);
      permissions(target, entry.status().permissions());
    }
  }
}

}  // namespace

void open_preparation_cache(bool has_images) {
  if (has_images) preparation_cache().expect_images();
  preparation_cache().create();
}

void copy_prepared_files(const Config& config, NodeId node, const std::string& home) {
  const Options& options = config.own.at(node);
  std::uint64_t key = name_hash(fmt::format("{} {} {}", node.value, fmt::join(config.names, " "), options.user));
  key = mix(mix(key, name_hash(config.plans.at(node).prepare)), static_cast<std::uint64_t>(options.file_system));
  for (const Texts* const texts : {&options.files, &options.environment, &options.volumes})
    for (const auto& [name, text] : *texts) key = mix(mix(key, name_hash(name)), name_hash(text));
  key = mix(mix(key, name_hash(config.plans.at(node).image)), name_hash(options.start_date));
  if (tools::input_log()) key = mix(key, static_cast<std::uint64_t>(getpid()));  // it must run again to be logged
  const std::string entry = fmt::format("{:016x}", key);
  const std::string base = (preparation_cache().create() / entry).string();
  const Descriptor lock(open((base + ".lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  while (flock(lock.get(), LOCK_EX) != 0 && errno == EINTR) {
  }
  if (!std::filesystem::exists(base + ".done")) {
    preparation_cache().clear(entry);
    run_preparation(config, node, places_of(config, node, preparation_cache(), entry, entry));
    const std::ofstream marker(base + ".done");
  }
  flock(lock.get(), LOCK_UN);
  copy_tree(base, home);
}

}  // namespace orrery::programs
