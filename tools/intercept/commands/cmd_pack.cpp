// orrery pack: runs a scenario once, and archives it with the host's files that the run has used.
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>
#include <set>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/debug_options.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/engine/replay/input_states.hpp"
#include "tools/engine/replay/run_record.hpp"
#include "tools/intercept/commands/secrets.hpp"

#ifdef ORRERY_PROGRAMS
#include "tools/intercept/images/pack.hpp"
#include "tools/intercept/linux/fs/fixed_paths.hpp"
#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/nodes/packet_redaction.hpp"
#endif

namespace orrery::tools {
namespace {

struct PackOptions {
  Selection selection;
  std::string output;
  std::vector<std::string> included;
  bool json = false;
};

#ifdef ORRERY_PROGRAMS

using programs::image_store::PackContents;

/// Nodes get their own version of these, which is mounted over the host's.
constexpr std::array identifying_files{"/etc/hostname", "/etc/hosts", "/etc/machine-id", "/etc/resolv.conf"};

void choose_packed_files(InputLog log, PackContents& contents) {
  log.looked_up.insert({"/tmp", "/var/tmp", "/etc/passwd", "/usr/share/zoneinfo/Etc/UTC", contents.host.project});
  for (const std::string& name : log.commands) contents.host.commands[name] = command_path(name);
  contents.files = paths_used_by(log);
  for (const char* const path : identifying_files)
    if (contents.files.erase(path) != 0) contents.names_only.insert(path);
  // Nodes get the directories of services, and checkout_permissions() looks at the top of the project.
  log.listed.insert({"/run", contents.host.project});
  for (const std::filesystem::path directory : log.listed)
    for (const std::string& name : listed_entries(directory))
      if (!contents.files.contains(directory / name)) contents.names_only.insert(directory / name);
}

/// Runs the scenario. Throws BadInput if the run is not as the scenario expects, since that pack would prove nothing.
PackContents collect_pack(const scenario::Scenario& scenario, const Overrides& overrides, sim::RunResult& result) {
  const sim::Plan& plan = scenario.plan;
  SavedOrigin origin{.original = original_of(scenario, spec_of(plan, overrides), {})};
  RunRecord record(RunRecord::Inputs::logged);
  result = record_run(plan, record, origin);
  if (record.inputs().looked_up.empty() && result.outcome != sim::RunOutcome::pass && !result.violation)
    throw BadInput(fmt::format("{}: the run did not finish: {}", label_of(plan), result.failure));
  const std::vector<std::string>& shown = plan.saved_violation.empty() ? plan.expect.violates : plan.saved_violation;
  if (!shown.empty() && !result.interrupted && !sim::contains(shown, origin.claim))
    throw BadInput(fmt::format("{}: this run no longer shows its failure; `{} recheck` looks for one that does",
                               label_of(plan), program_name()));
  if (result.outcome == sim::RunOutcome::pass) origin.digest.clear();  // there is no failure to compare a replay with
  trace::Json file = scenario_json(scenario);
  file.erase("runs");
  file["seed"] = plan.seed;
  const SavedTexts texts = with_origin(trace::line_of(file), origin);
  PackContents contents{texts.scenario, {"", project_directory(), drivers_directory(), {}, texts.manifest}};
  choose_packed_files(record.inputs(), contents);
  if (plan.system->load_images != nullptr)
    for (const auto& [source, digest] : plan.system->load_images(plan.system_setup))
      contents.images[source] = programs::load_image(source);
  return contents;
}

struct PackListing {
  std::map<std::string, std::uint64_t> files;   ///< sizes, by path
  std::map<std::string, std::string> images;    ///< digests, by source
  std::map<std::string, std::string> secrets;   ///< reasons, by path
  std::map<std::string, std::string> left_out;  ///< likewise, for the files whose contents are left out
};

std::set<std::string> files_named_for_pack(const std::vector<std::string>& included) {
  std::set<std::string> files;
  for (const std::string& path : included) {
    if (std::error_code failed; !std::filesystem::is_regular_file(path, failed))
      throw BadInput(fmt::format("--include {}: expected a file; name each one", path));
    files.insert(std::filesystem::canonical(path));
  }
  return files;
}

constexpr const char* secret_name_reason = "its name has the value of a variable";

/// Why a regular file may be a secret; empty if nothing suggests it.
std::string reason_to_keep_private(const std::string& path, const ScenarioVariables& variables) {
  using std::filesystem::perms;
  constexpr std::size_t binary_within = 1U << 20U;  // a text file has no NUL, and is searched to its end
  std::string text = read_beginning(path, binary_within);
  if (text.size() == binary_within && !text.contains('\0'))
    text = read_beginning(path, std::filesystem::file_size(path));
  if (path_reveals_secret(path, variables.secrets())) return secret_name_reason;
  if (std::string sign = sign_of_secret(path, text, variables); !sign.empty() || text.empty()) return sign;
  const perms readers = std::filesystem::status(path).permissions() & (perms::group_read | perms::others_read);
  return readers == perms::none ? "only its owner can read it" : "";
}

void leave_out_secret_names(PackContents& contents, PackListing& listing, const ScenarioVariables& variables) {
  const auto reveals = [&](const std::string& path) { return path_reveals_secret(path, variables.secrets()); };
  for (const auto* const paths : {&contents.files, &contents.names_only})
    for (const std::string& path : *paths)
      if (std::error_code failed; reveals(path) && exists(std::filesystem::symlink_status(path, failed)))
        listing.left_out[variables.masked(path)] = secret_name_reason;
  std::erase_if(contents.files, reveals);
  std::erase_if(contents.names_only, reveals);
  std::erase_if(contents.host.commands,
                [&](const auto& each) { return reveals(each.second.empty() ? each.first : each.second); });
}

/// Adds the `named` files, and leaves out the other ones that may be secrets.
PackListing screen_pack(PackContents& contents, const std::set<std::string>& named,
                        const scenario::Scenario& scenario) {
  const ScenarioVariables variables = programs::variables_of_run(*scenario.system, scenario.plan.system_setup);
  PackListing listing;
  trace::Json without_sources = scenario::parse_json(contents.scenario);  // which look like assignments
  without_sources["system"].erase("variables");
  if (std::string sign = sign_of_secret(scenario.file, without_sources.dump(1), variables); !sign.empty())
    listing.secrets[scenario.file] = std::move(sign);
  leave_out_secret_names(contents, listing, variables);
  for (const std::string& path : paths_used_by({named, {}, {}})) {
    listing.left_out.erase(variables.masked(path));
    contents.files.insert(path);
    contents.names_only.erase(path);
  }
  for (const std::string& path : contents.files) {
    if (std::error_code failed; !is_regular_file(std::filesystem::symlink_status(path, failed))) continue;
    const std::string reason = reason_to_keep_private(path, variables);
    if (!reason.empty()) (named.contains(path) ? listing.secrets : listing.left_out)[path] = reason;
    if (!listing.left_out.contains(path)) listing.files[path] = std::filesystem::file_size(path);
  }
  for (const auto& [path, reason] : listing.left_out) contents.names_only.insert(contents.files.extract(path));
  for (const auto& [source, image] : contents.images) listing.images[source] = image->digest;
  return listing;
}

/// Installed software is summed up unless the console is verbose.
void print_pack(const PackListing& listing, const std::string& path, Console& console) {
  const auto line = [&](std::uint64_t bytes, const std::string& what) {
    console.out << fmt::format("{:>13}  {}\n", grouped(bytes), visible(what));
  };
  std::uint64_t installed_files = 0;
  std::uint64_t installed_bytes = 0;
  console.out << "        bytes  file\n";
  for (const auto& [file, bytes] : listing.files)
    if (console.verbosity > 0 || !(file.starts_with("/usr/lib/") || file.starts_with("/usr/share/"))) {
      line(bytes, file);
    } else {
      ++installed_files;
      installed_bytes += bytes;
    }
  if (installed_files > 0)
    line(installed_bytes, counted(installed_files, "file") + " in /usr/lib and /usr/share, which -v lists");
  for (const auto& [source, digest] : listing.images)
    console.out << fmt::format("the whole image {} ({}), which was not searched for secrets\n", visible(source),
                               digest);
  console.out << fmt::format("wrote {} ({} bytes)\n{} run {}\n", visible(path),
                             grouped(std::filesystem::file_size(path)), program_name(), shell_path(path));
}

bool replays_from_pack(const std::string& path, const sim::RunResult& packed, Console& console) {
  RunRecord record(RunRecord::Inputs::logged);  // which also repeats `prepare`
  SavedOrigin origin;
  const sim::RunResult result = record_run(load_all({{path}, {}, {}}, console).front().plan, record, origin);
  return result.outcome == packed.outcome && (!packed.violation || origin.claim == packed.violation->claim);
}

/// Throws BadInput unless the run has the same result without the files that were left out.
void check_without_private_files(const PackContents& contents, const PackListing& listing, const sim::RunResult& packed,
                                 Console& console) {
  programs::Folders trial(std::filesystem::temp_directory_path());
  const std::string path = trial.create() / "trial.pack";
  write_pack(path, contents, {});
  try {
    if (replays_from_pack(path, packed, console) || InterruptWatch::interrupted()) return;
  } catch (const BadInput&) {  // such as a program that cannot be executed
  }
  std::string files;
  for (const auto& [file, reason] : listing.left_out)
    files += fmt::format("\n  --include {}  # {}", shell_word(file), reason);
  throw BadInput("the run has another result without these files, which may be secrets; name each that may be shared:" +
                 files);
}

int pack_command(Console& console, const PackOptions& options) {
  const std::vector<scenario::Scenario> scenarios = load_all(options.selection, console);
  const std::string& file = the_one_run_of_binaries(scenarios, "pack").file;
  if (packed_host()) throw BadInput(fmt::format("{}: expected a scenario, but this is a pack already", file));
  const std::string path = options.output.empty()
                               ? std::filesystem::path(file == "-" ? "failure" : file).stem().string() + ".pack"
                               : options.output;
  if (!is_pack(path)) throw BadInput(fmt::format("--output {}: expected a name that ends in .pack", path));
  check_output(path, OutputKind::pack);
  const std::set<std::string> named = files_named_for_pack(options.included);
  const InterruptWatch watch;
  sim::RunResult packed;
  PackContents contents = collect_pack(scenarios.front(), options.selection.overrides, packed);
  if (InterruptWatch::interrupted()) return interrupted;
  const PackListing listing = screen_pack(contents, named, scenarios.front());
  if (!listing.left_out.empty()) check_without_private_files(contents, listing, packed, console);
  if (InterruptWatch::interrupted()) return interrupted;
  write_pack(path, contents, {.is_private = !listing.secrets.empty()});
  if (options.json)
    console.out << trace::line_of({{"schema", "orrery.packed/1"},
                                   {"file", path},
                                   {"files", listing.files},
                                   {"images", listing.images},
                                   {"secrets", listing.secrets},
                                   {"left_out", listing.left_out}})
                << '\n';
  else if (console.verbosity >= 0)
    print_pack(listing, path, console);
  console.out.flush();
  for (const auto& [secret, reason] : listing.left_out)
    console.err << fmt::format("note: {} is left out, because {}; --include adds it\n", visible(secret), reason);
  for (const auto& [secret, sign] : listing.secrets)
    console.err << fmt::format("warning: the pack has {}, which may be a secret: {}\n", visible(secret), sign);
  if (replays_from_pack(path, packed, console)) return as_expected;
  if (InterruptWatch::interrupted()) return interrupted;
  console.err << fmt::format("{}: its run has another result, so it lacks something that the programs use\n",
                             visible(path));
  return defect;
}

#else

int pack_command(Console&, const PackOptions&) { throw BadInput("pack needs Linux on x86-64"); }

#endif

}  // namespace

std::string open_pack(const std::string& file) {
#ifdef ORRERY_PROGRAMS
  if (programs::has_fixed_paths()) return programs::image_store::use_pack(file);
#endif
  throw BadInput(fmt::format("{}: a pack needs Linux on x86-64 with mount namespaces; `{} doctor` says what is missing",
                             file, program_name()));
}

Action add_pack(Program& program) {
  const auto options = std::make_shared<PackOptions>();
  Arguments command = program.command(
      "pack", "write a saved failure and the programs that it runs to one archive, which replays on another machine",
      "  orrery pack failure.json\n"
      "  orrery pack scenario.json --seed 7 -o lost-update.pack");
  command.list("TARGET", options->selection.targets, "one run of unmodified binaries: FILE or FILE#variant");
  add_overrides(command, options->selection.overrides);
  command.option("-o,--output FILE", options->output,
                 "the archive (default: the scenario's name with .pack, in the current directory)");
  command.repeatable("--include FILE", options->included,
                     "pack this file even if it is private or looks like a secret; repeatable");
  command.flag("--json", options->json, "print the list of files as JSON");
  return [options](Console& console) { return pack_command(console, *options); };
}

}  // namespace orrery::tools
