# Decodes the packets of unmodified binaries.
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
# What `orrery run --pcap` needs.
pcap_sources = files(
  'packets.cpp',
  'payload_text.cpp',
  'pcap.cpp',
)
