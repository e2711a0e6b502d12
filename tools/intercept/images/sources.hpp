// Decides whether the name of an image is a path or a reference.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "tools/intercept/images/references.hpp"

namespace orrery::programs::image_store {

struct ImagePath {
  enum class Form : std::uint8_t { archive, layout, unpacked };

  Form form = Form::archive;
  std::string path{};  ///< canonical
  std::string tag{};   ///< may be empty
};

/// Throws BadInput for a path that is missing, and for a name that is neither. Runs no program.
[[nodiscard]] std::variant<ImagePath, Reference> parse_source(const std::string& source);

}  // namespace orrery::programs::image_store
