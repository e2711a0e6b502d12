// A testbed of one's own: every command of Orrery (run, fuzz, shrink, draw, mutants, describe, new ...) for the systems
// that `main` is given.
//
//     #include <orrery/main.hpp>
//     int main(int argc, char** argv) { return orrery::main(argc, argv, {&mine::system()}); }
#pragma once

#include <string>
#include <vector>

#include "algorithms/process/system.hpp"

namespace orrery {

/// The name and version that the program uses in its help, its reports and the commands that it prints.
struct ProgramInfo {
  std::string name{};      ///< empty: the name of the executable
  std::string version{};   ///< empty: it has none
  std::string scenario{};  ///< the file that a command uses if it is given no target
};

/// Runs the program with the arguments of its command line; returns the exit status. `systems` are listed in this
/// order.
[[nodiscard]] int main(int argc, char** argv, std::vector<const System*> systems, const ProgramInfo& program = {});

/// The `own` systems, followed by those that Orrery ships, except any with the same name as one in `own`.
[[nodiscard]] std::vector<const System*> with_shipped(std::vector<const System*> own);

}  // namespace orrery
