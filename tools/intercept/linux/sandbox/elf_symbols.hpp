// Reads the symbol tables of programs and shared objects, such as the vDSO or the C library.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace orrery::programs {

/// Both addresses are relative to the start of the object.
struct ElfSymbol {
  std::string_view name;
  std::uint64_t value = 0;
  std::uint64_t value_at = 0;  ///< where the symbol table stores `value`
};

/// The symbols that the object defines. Their names point into `image`. Empty if it is malformed.
[[nodiscard]] std::vector<ElfSymbol> defined_symbols(std::string_view image);

/// The function whose code is at an offset of the file. Its name points into `file`, and is empty if none is known.
[[nodiscard]] std::string_view function_at(std::string_view file, std::uint64_t offset);

}  // namespace orrery::programs
