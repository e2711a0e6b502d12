// orrery fmt: scenario files in the one layout. A file is replaced whole, or not touched at all.
#include <istream>
#include <iterator>
#include <memory>
#include <ostream>
#include <sstream>

#include <fmt/format.h>

#include "sim/scenario/error.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/cli/commands/command.hpp"

namespace orrery::tools {
namespace {

struct FormatOptions {
  std::vector<std::string> files;
  bool check = false;
};

enum class Change : bool { none, some };

Change format_input(Console& console, bool check) {
  const std::string written = read_stream(console.in);
  std::istringstream again(written);
  const std::string good = formatted("-", plain_input(again, "-"));
  if (!check) console.out << good;
  return written == good ? Change::none : Change::some;
}

Change format_file(const std::string& file, Console& console, bool check) {
  const std::string good = formatted(file, text_of(file, console));
  const std::string written = read_file(located(file)).value_or("");
  if (written == good) return Change::none;  // a byte order mark, too, is a change
  if (is_gzip(written))
    throw BadInput(fmt::format("{}: is compressed with gzip; decompress it before formatting", file));
  if (!check) write_output(file, OutputKind::any, good);
  return Change::some;
}

int format_command(Console& console, const FormatOptions& options) {
  std::uint64_t changed = 0;
  bool good = true;
  const std::vector<std::string> files = find_files(options.files);
  for (const std::string& file : files) {
    try {
      const Change change =
          file == "-" ? format_input(console, options.check) : format_file(file, console, options.check);
      if (change == Change::none) continue;
      ++changed;
      if (options.check)
        console.out << fmt::format("{}: would change\n", file);
      else if (console.verbosity >= 0 && file != "-")
        console.err << fmt::format("formatted {}\n", file);
    } catch (const scenario::BadScenario& bad) {
      good = false;
      console.err << bad.what() << '\n';
    } catch (const BadInput& bad) {
      good = false;
      console.err << bad.what() << '\n';
    }
  }
  if (console.verbosity >= 0 && files.size() > 1)
    console.err << fmt::format("{}, {} {}\n", counted(files.size(), "file"), grouped(changed),
                               options.check ? "would change" : "changed");
  if (!good) return bad_input;
  return options.check && changed > 0 ? finding : as_expected;
}

}  // namespace

Action add_fmt(Program& program) {
  const auto options = std::make_shared<FormatOptions>();
  Arguments command = program.command("fmt", "format scenario files in place",
                                      "  orrery fmt my-scenario.json\n"
                                      "  orrery fmt --check scenarios");
  command.list("FILE", options->files, "FILE, DIR or - (standard input to standard output)");
  command.flag("--check", options->check,
               "change nothing; list the files that would change, and exit with status 1 if there are any");
  return [options](Console& console) { return format_command(console, *options); };
}

}  // namespace orrery::tools
