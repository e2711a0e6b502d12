// orrery bench: hands over to the benchmarks of tools/dev/bench, with the name of this build.
#include <memory>
#include <string>

#include <fmt/format.h>

#include "sim/scenario/json_trouble.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/dev/bench/bench.hpp"

namespace orrery::tools {

Action add_bench(Program& program) {
  Arguments command = program.command("bench", "run the benchmarks",
                                      "  orrery bench\n"
                                      "  orrery bench loop --compare before.json");
  const auto options = std::make_shared<bench::BenchOptions>();
  const auto compare = std::make_shared<std::string>();
  command.list("NAME", options->names, "run only these benchmarks");
  command.option("--compare OLD.json", *compare,
                 "compare with an earlier --json report: show old, new and their ratio");
  command.flag("--json", options->json, "print the report as JSON");
  return [options, compare](Console& console) {
    if (!compare->empty()) {
      const std::string text = text_of(*compare, console);
      options->earlier = bench::read_report(text);
      if (!options->earlier && !trace::Json::accept(text))
        throw BadInput(fmt::format("{}: {}", *compare, scenario::why_no_json(text)));
      if (!options->earlier) throw BadInput(fmt::format("{}: expected a report of `orrery bench --json`", *compare));
    }
    return bench::bench_main(*options, build_name());
  };
}

}  // namespace orrery::tools
