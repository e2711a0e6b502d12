// A run may wipe its nodes' directories, so it refuses a directory that is not empty.
#include "tools/real/host/scratch_folder.hpp"

#include <cstdlib>

#include "tools/base/console/failure.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/real/host/failure.hpp"

namespace orrery::host {

ScratchFolder::ScratchFolder(const std::string& given) : path_(given), stays_(!given.empty()) {
  if (stays_) {
    tools::create_output_directory(path_);
    if (!std::filesystem::is_empty(path_))
      throw tools::BadInput("--data " + given + ": expected a directory that is empty or does not exist yet");
    return;
  }
  std::string name = (std::filesystem::temp_directory_path() / "orrery-nodes-XXXXXX").string();
  if (mkdtemp(name.data()) == nullptr) throw tools::BadInput(with_reason(name));
  path_ = name;
}

ScratchFolder::~ScratchFolder() {
  std::error_code ignored;
  if (!stays_) std::filesystem::remove_all(path_, ignored);
}

}  // namespace orrery::host
