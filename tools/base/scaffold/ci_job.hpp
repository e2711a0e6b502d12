// A CI job that unpacks Orrery's archive and runs a script, as the templates ci.sh.in, programs/ci.yml and
// programs/gitlab-ci.yml have it.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/base/scaffold/filled_template.hpp"

namespace orrery::tools {

struct CiJob {
  std::string name;
  std::filesystem::path here;  ///< the job's working directory; absolute
  std::string folder;          ///< that of ci.sh and gitlab-ci.yml, relative to `here`
  std::string target{};        ///< what is fuzzed, relative to `here`
  std::string saved_prefix{};  ///< of the directories `known` and `regressions` in `folder`
  bool runs_binaries = false;
  std::set<std::string> packages{};     ///< besides those that Orrery needs
  std::vector<std::string> commands{};  ///< that follow the installation
  std::string image = "debian:12";
};

/// The root of the repository that contains `here`, or `here` itself if there is none.
[[nodiscard]] std::filesystem::path repository_of(const std::filesystem::path& here);

/// The values for the placeholders of those templates.
[[nodiscard]] Marks marks_of(const CiJob& job);

}  // namespace orrery::tools
