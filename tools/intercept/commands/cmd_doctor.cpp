// orrery doctor: can this machine or container run unmodified binaries and container images?
#include <algorithm>
#include <memory>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/intercept/doctor/diagnosis.hpp"
#include "tools/report/results/report_json.hpp"

#ifdef ORRERY_PROGRAMS
#include "tools/intercept/images/image.hpp"
#endif

namespace orrery::tools {
namespace {

using MachineCheck = programs::doctor::Check;
using MachineVerdict = programs::doctor::Verdict;

struct DoctorOptions {
  std::vector<std::string> images;
  bool json = false;
};

#ifdef ORRERY_PROGRAMS

std::vector<MachineCheck> check_this_machine() { return programs::doctor::diagnose(); }

Json loaded_image_json(const std::string& source) {
  const std::shared_ptr<const programs::ContainerImage> image = programs::load_image(source);
  const programs::ImageConfig& config = image->config;
  Json owners = Json::array();
  for (const auto& [path, owner] : image->owners)
    owners.push_back(Json{{"path", path},
                          {"user", owner.user},
                          {"group", owner.group},
                          {"permissions", fmt::format("{:04o}", owner.permissions)}});
  return {{"source", source},
          {"digest", image->digest},
          {"root", image->root},
          {"entrypoint", config.entrypoint},
          {"command", config.command},
          {"environment", config.environment},
          {"workdir", config.working_directory},
          {"user", config.user},
          {"volumes", config.volumes},
          {"stop_signal", config.stop_signal},
          {"health_check", config.health_check},
          {"tcp_ports", config.tcp_ports},
          {"owners", std::move(owners)}};
}

#else

std::vector<MachineCheck> check_this_machine() {
  return {{"architecture",
           MachineVerdict::no_binaries,
           "this build is not for Linux on x86-64",
           {"use an x86-64 machine with Linux; systems written in C++ run here too"}}};
}

Json loaded_image_json(const std::string& source) {
  throw BadInput(source + ": this build cannot use container images: that needs Linux on x86-64");
}

#endif

const char* machine_status_word(MachineVerdict verdict) {
  return verdict == MachineVerdict::ok ? "ok" : verdict == MachineVerdict::note ? "note" : "problem";
}

void print_machine_check(Console& console, const MachineCheck& check) {
  const bool is_problem = check.verdict > MachineVerdict::note;
  if (console.verbosity < 0 && !is_problem) return;
  const Paint paint = is_problem ? Paint::bad : check.verdict == MachineVerdict::ok ? Paint::good : Paint::strong;
  console.out << fmt::format("{}  {:<12}  {}\n",
                             console.painted(paint, fmt::format("{:<7}", machine_status_word(check.verdict))),
                             check.name, visible(check.detail));
  for (const std::string& fix : check.fixes) console.out << fmt::format("{:<23}- {}\n", "", visible(fix));
}

void print_loaded_image(Console& console, const Json& image) {
  console.out << fmt::format("\n{}\n", console.painted(Paint::strong, visible(image["source"].get<std::string>())));
  for (const auto& member : image.items()) {
    const Json& value = member.value();
    if (member.key() == "source" || member.key() == "owners" || value.empty()) continue;
    const std::string text =
        value.is_string() ? value.get<std::string>() : value.dump(-1, ' ', false, Json::error_handler_t::replace);
    if (!text.empty()) console.out << fmt::format("  {:<12}  {}\n", member.key(), visible(text));
  }
}

int doctor_command(Console& console, const DoctorOptions& options) {
  Json loaded = Json::array();
  for (const std::string& source : options.images) loaded.push_back(loaded_image_json(source));
  const std::vector<MachineCheck> checks = check_this_machine();
  const MachineVerdict worst = std::ranges::max_element(checks, {}, &MachineCheck::verdict)->verdict;
  const bool can_run_binaries = worst < MachineVerdict::no_binaries;
  const bool can_run_images = worst < MachineVerdict::no_images;

  if (options.json) {
    Json list = Json::array();
    for (const MachineCheck& check : checks)
      list.push_back(Json{{"name", check.name},
                          {"status", machine_status_word(check.verdict)},
                          {"detail", check.detail},
                          {"fixes", check.fixes}});
    const Json report{{"schema", "orrery.doctor/1"},
                      {"can_run_binaries", can_run_binaries},
                      {"can_run_images", can_run_images},
                      {"checks", std::move(list)},
                      {"images", std::move(loaded)}};
    console.out << report.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
  } else {
    for (const MachineCheck& check : checks) print_machine_check(console, check);
    if (console.verbosity >= 0) {
      for (const Json& image : loaded) print_loaded_image(console, image);
      console.out << (can_run_images ? "\nThis machine can run unmodified binaries and container images.\n"
                      : can_run_binaries
                          ? "\nThis machine can run unmodified binaries, but not container images.\n"
                          : "\nThis machine can run neither unmodified binaries nor container images.\n");
    }
  }
  return can_run_images ? as_expected : finding;
}

}  // namespace

Action add_doctor(Program& program) {
  const auto options = std::make_shared<DoctorOptions>();
  Arguments command = program.command("doctor", "check that this machine can run unmodified binaries and images",
                                      "  orrery doctor\n"
                                      "  orrery doctor --image postgres:16 --image app.tar");
  command.repeatable("--image IMAGE", options->images,
                     "also put this image in the cache, and print its digest and configuration");
  command.flag("--json", options->json, "print the report as JSON");
  return [options](Console& console) { return doctor_command(console, *options); };
}

}  // namespace orrery::tools
