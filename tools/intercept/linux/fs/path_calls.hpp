// The system calls that name a file, and what each does to it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <fcntl.h>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

/// One file in the arguments of a call. Changes through a descriptor that is open for writing are not listed.
struct FileOperand {
  enum class Effect : std::uint8_t {
    reads,
    changes,  ///< its content or metadata
    writes,   ///< opens it for writing, or controls a device
    opens,    ///< likewise, and creates it if it is missing
    creates,  ///< a directory entry that must not exist yet
    unlinks,  ///< removes or replaces a directory entry
  };

  Effect effect{};
  int directory = AT_FDCWD;  ///< a descriptor of the program
  std::string path{};        ///< empty: `directory` itself is meant
  bool follows = true;       ///< a symbolic link in the last component
  /// The argument that points to the path. That of bind() and connect() points to a sockaddr_un.
  std::optional<std::size_t> index{};
};

/// Empty if the thread's call names no file.
[[nodiscard]] std::vector<FileOperand> file_operands(const Thread& thread);

}  // namespace orrery::programs
