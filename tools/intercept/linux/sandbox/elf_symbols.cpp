// Relies on what linkers do: the tables are in the first segment, where addresses equal file offsets, and the strings
// follow the symbols.
#include "tools/intercept/linux/sandbox/elf_symbols.hpp"

#include <cstddef>
#include <cstring>

#include <elf.h>

namespace orrery::programs {
namespace {

/// Zero beyond the end of the image.
template <class Record>
Record elf_record(std::string_view image, std::uint64_t offset) {
  Record record{};
  if (offset < image.size() && sizeof record <= image.size() - offset)
    std::memcpy(&record, image.data() + offset, sizeof record);
  return record;
}

}  // namespace

std::vector<ElfSymbol> defined_symbols(std::string_view image) {
  std::uint64_t symbols = 0;
  std::uint64_t strings = 0;
  const auto header = elf_record<Elf64_Ehdr>(image, 0);
  for (std::uint64_t i = 0; i < header.e_phnum; ++i) {
    const auto segment = elf_record<Elf64_Phdr>(image, header.e_phoff + i * sizeof(Elf64_Phdr));
    for (std::uint64_t offset = segment.p_offset; segment.p_type == PT_DYNAMIC; offset += sizeof(Elf64_Dyn)) {
      const auto entry = elf_record<Elf64_Dyn>(image, offset);
      if (entry.d_tag == DT_NULL) break;
      if (entry.d_tag == DT_SYMTAB) symbols = entry.d_un.d_ptr;
      if (entry.d_tag == DT_STRTAB) strings = entry.d_un.d_ptr;
    }
  }
  std::vector<ElfSymbol> found;
  if (symbols == 0 || strings > image.size()) return found;
  for (std::uint64_t offset = symbols; offset + sizeof(Elf64_Sym) <= strings; offset += sizeof(Elf64_Sym)) {
    const auto symbol = elf_record<Elf64_Sym>(image, offset);
    if (symbol.st_value == 0 || strings + symbol.st_name >= image.size()) continue;
    const std::string_view rest = image.substr(strings + symbol.st_name);
    found.push_back({rest.substr(0, rest.find('\0')), symbol.st_value, offset + offsetof(Elf64_Sym, st_value)});
  }
  return found;
}

std::string_view function_at(std::string_view file, std::uint64_t offset) {
  const auto header = elf_record<Elf64_Ehdr>(file, 0);
  const auto section = [&](std::uint64_t index) {
    return elf_record<Elf64_Shdr>(file, header.e_shoff + index * sizeof(Elf64_Shdr));
  };
  for (std::uint64_t i = 0; i < header.e_shnum; ++i) {
    const Elf64_Shdr table = section(i);
    if ((table.sh_type != SHT_SYMTAB && table.sh_type != SHT_DYNSYM) || table.sh_size > file.size()) continue;
    for (std::uint64_t at = 0; at < table.sh_size; at += sizeof(Elf64_Sym)) {
      const auto symbol = elf_record<Elf64_Sym>(file, table.sh_offset + at);
      const Elf64_Shdr code = section(symbol.st_shndx);
      const std::uint64_t begin = symbol.st_value - code.sh_addr + code.sh_offset;
      const std::uint64_t name = section(table.sh_link).sh_offset + symbol.st_name;
      if (ELF64_ST_TYPE(symbol.st_info) == STT_FUNC && offset - begin < symbol.st_size && name < file.size())
        return file.substr(name, file.find('\0', name) - name);
    }
  }
  return {};
}

}  // namespace orrery::programs
