// The bits are those of Linux's arch/x86/include/asm/cpufeatures.h.
#include "tools/intercept/linux/proc/processor_model.hpp"

#include <string_view>

#include <cpuid.h>

namespace orrery::programs::cpuid_bits {
namespace {

enum Register : std::uint8_t { eax, ebx, ecx, edx };
constexpr std::uint32_t extended = 0x8000'0001;

struct Feature {
  std::string_view name;  ///< empty: it is not listed (HTT and OSXSAVE)
  std::uint32_t leaf;
  Register in;
  unsigned bit;
};

constexpr auto features = std::to_array<Feature>({{"fpu", 1, edx, 0},
                                                  {"tsc", 1, edx, 4},
                                                  {"cx8", 1, edx, 8},
                                                  {"cmov", 1, edx, 15},
                                                  {"clflush", 1, edx, 19},
                                                  {"mmx", 1, edx, 23},
                                                  {"fxsr", 1, edx, 24},
                                                  {"sse", 1, edx, 25},
                                                  {"sse2", 1, edx, 26},
                                                  {"", 1, edx, 28},
                                                  {"syscall", extended, edx, 11},
                                                  {"nx", extended, edx, 20},
                                                  {"rdtscp", extended, edx, 27},
                                                  {"lm", extended, edx, 29},
                                                  {"pni", 1, ecx, 0},
                                                  {"pclmulqdq", 1, ecx, 1},
                                                  {"ssse3", 1, ecx, 9},
                                                  {"fma", 1, ecx, 12},
                                                  {"cx16", 1, ecx, 13},
                                                  {"sse4_1", 1, ecx, 19},
                                                  {"sse4_2", 1, ecx, 20},
                                                  {"movbe", 1, ecx, 22},
                                                  {"popcnt", 1, ecx, 23},
                                                  {"aes", 1, ecx, 25},
                                                  {"xsave", 1, ecx, 26},
                                                  {"", 1, ecx, 27},
                                                  {"avx", 1, ecx, 28},
                                                  {"f16c", 1, ecx, 29},
                                                  {"lahf_lm", extended, ecx, 0},
                                                  {"abm", extended, ecx, 5},
                                                  {"3dnowprefetch", extended, ecx, 8},
                                                  {"bmi1", 7, ebx, 3},
                                                  {"avx2", 7, ebx, 5},
                                                  {"bmi2", 7, ebx, 8}});

constexpr std::uint32_t mask_of(std::uint32_t leaf, Register in) {
  std::uint32_t mask = 0;
  for (const Feature& feature : features)
    if (feature.leaf == leaf && feature.in == in) mask |= 1U << feature.bit;
  return mask;
}

}  // namespace
}  // namespace orrery::programs::cpuid_bits

namespace orrery::programs {

CpuidResult host_cpuid(std::uint32_t leaf, std::uint32_t subleaf) {
  CpuidResult result{};
  __cpuid_count(leaf, subleaf, result[0], result[1], result[2], result[3]);
  return result;
}

CpuidResult modeled_cpuid(std::uint32_t leaf, std::uint32_t subleaf, CpuidResult real) {
  using enum cpuid_bits::Register;
  if (leaf == 1 || leaf == cpuid_bits::extended) {
    real[ecx] &= cpuid_bits::mask_of(leaf, ecx);
    real[edx] &= cpuid_bits::mask_of(leaf, edx);
  }
  if (leaf == 7) return {0, subleaf == 0 ? real[ebx] & cpuid_bits::mask_of(leaf, ebx) : 0, 0, 0};
  if (leaf == 1) real[ebx] &= 0x00ff'ffffU;           // the APIC ID
  if (leaf == 0xb || leaf == 0x1f) real[edx] = 0;     // the x2APIC ID
  return leaf == 0x8000'001e ? CpuidResult() : real;  // AMD's extended APIC ID
}

std::string processor_flags() {
  std::string flags;
  for (const cpuid_bits::Feature& feature : cpuid_bits::features)
    if (!feature.name.empty() && (host_cpuid(feature.leaf, 0).at(feature.in) >> feature.bit & 1U) != 0)
      flags.append(" ").append(feature.name);
  return flags;
}

}  // namespace orrery::programs
