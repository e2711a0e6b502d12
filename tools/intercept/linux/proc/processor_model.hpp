// The processor that nodes are told of: x86-64-v3 with AES, as far as the host has that. It lacks AVX-512, RDRAND and
// other features in which machines differ. The vendor, model, caches and XSAVE area remain the host's.
#pragma once

#include <array>
#include <cstdint>
#include <string>

namespace orrery::programs {

/// EAX, EBX, ECX and EDX.
using CpuidResult = std::array<std::uint32_t, 4>;

[[nodiscard]] CpuidResult host_cpuid(std::uint32_t leaf, std::uint32_t subleaf);
/// What a node gets where the host answers `real`.
[[nodiscard]] CpuidResult modeled_cpuid(std::uint32_t leaf, std::uint32_t subleaf, CpuidResult real);
/// The same features for /proc/cpuinfo, each after a space.
[[nodiscard]] std::string processor_flags();

}  // namespace orrery::programs
