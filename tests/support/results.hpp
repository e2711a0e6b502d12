// Classifies each doctest case as passed, failed or skipped. doctest itself has no skips at run time, and it passes a
// case that asserts nothing; here such a case fails.
#pragma once

#include <string>

namespace orrery::test_results {

/// Registers the doctest listener that does this. Call it once, before the tests run.
///
/// With the argument `--orrery-results=FILE` it appends one line per event to FILE for tools/dev/run_tests.py:
/// the event (listed, started, passed, failed or skipped), source file, case name, suite, the CPU and wall seconds
/// since the case started, and a detail, separated by tabs.
void install(int argc, const char* const* argv);

/// Marks the running case as skipped because `missing` is not available. A failure takes precedence.
void record_skip(const std::string& missing);

}  // namespace orrery::test_results
