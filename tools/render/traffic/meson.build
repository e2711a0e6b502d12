# Decodes the packets of unmodified binaries. The headers of HTTP/2 need libnghttp2.
traffic_sources = files(
  'dns.cpp',
  'hpack.cpp',
  'http1.cpp',
  'http2.cpp',
  'messages.cpp',
  'postgres.cpp',
  'redis.cpp',
  'stream_reader.cpp',
)
traffic_args = nghttp2_dep.found() ? ['-DORRERY_NGHTTP2'] : []
# What `orrery run --pcap` needs.
pcap_sources = files(
  'packets.cpp',
  'payload_text.cpp',
  'pcap.cpp',
)
