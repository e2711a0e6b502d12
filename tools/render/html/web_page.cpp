// The URLs that are built here are parsed by tools/teach/web/page/src/address.ts.
#include "tools/render/html/web_page.hpp"

#include <array>
#include <filesystem>
#include <stdexcept>
#include <string_view>
#include <system_error>

#include <zlib.h>

#include "tools/base/input/files.hpp"
#include "tools/render/html/html.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

/// Raw deflate, without zlib's header and checksum.
std::string deflated(std::string_view text) {
  constexpr int raw = -15;
  constexpr int memory = 8;
  z_stream stream{};
  if (deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, raw, memory, Z_DEFAULT_STRATEGY) != Z_OK)
    throw std::runtime_error("zlib ran out of memory");
  std::string out(deflateBound(&stream, static_cast<uLong>(text.size())), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  const int result = deflate(&stream, Z_FINISH);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  if (result != Z_STREAM_END) throw std::runtime_error("zlib did not finish compressing");
  return out;
}

}  // namespace

std::optional<std::string> web_page() {
  std::error_code failed;
  const fs::path program = fs::read_symlink("/proc/self/exe", failed).parent_path();
  const std::array<fs::path, 2> places{program / "../share/orrery" / web_page_name,
                                       program / "../../build-web" / web_page_name};
  for (const fs::path& place : places)
    if (std::optional<std::string> page = read_file(place); page && page->find(place_of_run) != std::string::npos)
      return page;
  return std::nullopt;
}

std::string without_scenarios(std::string page) {
  for (const std::string_view block : {"id=\"scenarios\">", "id=\"first\">"}) {
    const std::size_t begin = page.find(block);
    if (begin == std::string::npos) continue;
    const std::size_t text = begin + block.size();
    page.erase(text, page.find("</script>", text) - text);
  }
  return page;
}

std::string web_address(std::string_view scenario) {
  const std::string uri = data_uri("", deflated(scenario));
  std::string address = "#text=";
  for (const char letter : uri.substr(uri.find(',') + 1))
    if (letter != '=') address += letter == '+' ? '-' : letter == '/' ? '_' : letter;
  return address;
}

}  // namespace orrery::tools
