// Builds a static site that presents scenarios as lessons. It has an index, courses, and a page for each scenario with
// its diagrams and expected outcome. A scenario with questions also gets an exercise sheet, and an answer sheet for
// lecturers. The site works from a file system, without a network.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/teach/pages/courses.hpp"
#include "tools/teach/pages/lesson_run.hpp"

namespace orrery::tools {

struct CatalogueWish {
  std::string site;  ///< the directory to create
  SiteReaders readers = SiteReaders::students;
  CourseBook book{};
  unsigned jobs = 1;  ///< processes
  /// An optional course to build first. The site is published as soon as that course is complete, and again at the end.
  std::string first{};
  /// Other scenarios of the full site, so that pages get the same addresses as they would there.
  std::vector<std::string> left_out{};
};

/// The result of building a site.
struct CatalogueMade {
  std::uint64_t lessons = 0;
  std::uint64_t runs = 0, runs_kept = 0;  ///< all lesson variants; those reused from the last build
  bool interrupted = false;               ///< finished work is kept for next time; there are no pages yet
  bool has_first = false;                 ///< except for the pages of the course that was built first
  std::uint64_t unexpected = 0;           ///< runs that did not end as expected
  std::vector<std::string> undrawn;       ///< a line for each figure that Graphviz rejected; its page shows a notice
  std::vector<std::string> notes;         ///< on scenarios, for their authors
  std::vector<std::string> failed;        ///< a line for each variant whose process died; its page has no diagrams
  /// The variants with a run that did not end as expected, as arguments for `orrery run`.
  std::vector<std::string> unexpected_targets;
};

/// Runs each scenario once with its first seed, starting with those in courses, plus the sweep points that its `draw`
/// needs. Each variant runs in its own process with limited memory. Results from the same scenario and executable are
/// reused. The directory is published when it is complete (site_folder.hpp). Equal scenarios give identical bytes.
/// Throws BadInput if the path holds something else or is not writable, or if Graphviz is missing.
[[nodiscard]] CatalogueMade write_catalogue(const std::vector<scenario::Scenario>& scenarios, const CatalogueWish& wish,
                                            Console& console);

}  // namespace orrery::tools
