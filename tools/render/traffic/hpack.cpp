// An inflater keeps the dynamic table of its connection. After an error that table is unusable, so it is dropped.
#include "tools/render/traffic/hpack.hpp"

#include <cstdint>
#include <memory>
#include <new>

#ifndef __EMSCRIPTEN__
#include <nghttp2/nghttp2.h>
#endif

namespace orrery::traffic {

#ifndef __EMSCRIPTEN__

namespace {

std::optional<Headers> inflate_block(nghttp2_hd_inflater* inflater, std::string_view block) {
  const auto text = [](const std::uint8_t* bytes, std::size_t size) { return std::string(bytes, bytes + size); };
  Headers headers;
  while (true) {
    nghttp2_nv header{};
    int flags = 0;
    const auto used = nghttp2_hd_inflate_hd2(inflater, &header, &flags,
                                             reinterpret_cast<const std::uint8_t*>(block.data()), block.size(), 1);
    if (used < 0) return std::nullopt;
    block.remove_prefix(static_cast<std::size_t>(used));
    const bool has_header = (flags & NGHTTP2_HD_INFLATE_EMIT) != 0;
    if (has_header) headers[text(header.name, header.namelen)] = text(header.value, header.valuelen);
    if ((flags & NGHTTP2_HD_INFLATE_FINAL) != 0) break;
    if (!has_header && block.empty()) return std::nullopt;
  }
  nghttp2_hd_inflate_end_headers(inflater);
  return headers;
}

}  // namespace

HeaderInflater header_inflater() {
  constexpr std::size_t table_size_max = 1U << 20U;  // peers may agree on more than the default of 4,096 bytes
  nghttp2_hd_inflater* created = nullptr;
  if (nghttp2_hd_inflate_new(&created) != 0) throw std::bad_alloc();
  std::shared_ptr<nghttp2_hd_inflater> inflater(created, nghttp2_hd_inflate_del);
  nghttp2_hd_inflate_change_table_size(created, table_size_max);
  return [inflater](std::string_view block) mutable {
    std::optional<Headers> headers = inflater ? inflate_block(inflater.get(), block) : std::nullopt;
    if (!headers) inflater.reset();
    return headers;
  };
}

#else

HeaderInflater header_inflater() {
  return [](std::string_view) { return std::optional<Headers>(); };
}

#endif

}  // namespace orrery::traffic
