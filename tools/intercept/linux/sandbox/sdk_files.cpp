// Every user may write the output file or replace it. The same file serves both variables.
#include "tools/intercept/linux/sandbox/sdk_files.hpp"

#include <filesystem>

#include <sys/stat.h>

#include "tools/intercept/linux/sandbox/mount_tree.hpp"
#include "tools/intercept/linux/sandbox/sdk_library.hpp"

namespace orrery::programs {

std::vector<std::string> create_sdk_files(const std::string& parent) {
  const MountTree tree(parent);
  tree.add_file(std::string(sdk_library_file), voidstar_library());
  tree.add_file(std::string(sdk_output_file), "");
  const std::filesystem::path output = tree.at(std::string(sdk_output_file));
  chmod(output.c_str(), 0666);
  chmod(output.parent_path().c_str(), 0777);
  return {"ANTITHESIS_SDK_LOCAL_OUTPUT=" + output.string(), "ANTITHESIS_OUTPUT_DIR=" + output.parent_path().string()};
}

}  // namespace orrery::programs
