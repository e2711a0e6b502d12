// Parses addresses, and creates connecting and listening sockets for them.
#include "tools/real/host/address.hpp"

#include <cstring>

#include <fmt/format.h>
#include <netdb.h>
#include <netinet/in.h>
#include <unistd.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/real/host/failure.hpp"

namespace orrery::host {

Address Address::parse(std::string_view text, std::string_view place) {
  const std::size_t colon = text.rfind(':');
  std::string name(text.substr(0, colon));
  const std::string port(colon == std::string_view::npos ? "" : text.substr(colon + 1));
  const bool bracketed = name.starts_with('[') && name.ends_with(']');
  if (bracketed) name = name.substr(1, name.size() - 2);
  if (name.empty() || (!bracketed && name.contains(':')) || sim::number_in<std::uint16_t>(port).value_or(0) == 0)
    throw tools::BadInput(fmt::format(R"({}: expected HOST:PORT such as 127.0.0.1:7001 or [::1]:7001, found "{}")",
                                      place, tools::visible(text)));
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  wanted.ai_flags = AI_NUMERICSERV;
  addrinfo* found = nullptr;
  if (const int error = getaddrinfo(name.c_str(), port.c_str(), &wanted, &found); error != 0)
    throw tools::BadInput(fmt::format(R"({}: "{}": {})", place, tools::visible(name), gai_strerror(error)));
  Address address;
  address.text_ = text;
  address.size_ = found->ai_addrlen;
  std::memcpy(&address.storage_, found->ai_addr, found->ai_addrlen);
  freeaddrinfo(found);
  return address;
}

Address Address::loopback(std::uint16_t port) {
  sockaddr_in own{};
  own.sin_family = AF_INET;
  own.sin_port = htons(port);
  own.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  Address address;
  address.text_ = fmt::format("127.0.0.1:{}", port);
  address.size_ = sizeof own;
  std::memcpy(&address.storage_, &own, sizeof own);
  return address;
}

Address Address::of_listener(int socket) {
  sockaddr_in own{};
  socklen_t size = sizeof own;
  if (getsockname(socket, reinterpret_cast<sockaddr*>(&own), &size) != 0) throw Failure(with_reason("getsockname"));
  return loopback(ntohs(own.sin_port));
}

bool Address::is_loopback() const {
  if (storage_.ss_family == AF_INET)
    return ntohl(reinterpret_cast<const sockaddr_in*>(raw())->sin_addr.s_addr) >> 24U == IN_LOOPBACKNET;
  return IN6_IS_ADDR_LOOPBACK(&reinterpret_cast<const sockaddr_in6*>(raw())->sin6_addr);
}

bool Address::same_as(const Address& other) const {
  return size_ == other.size_ && std::memcmp(&storage_, &other.storage_, size_) == 0;
}

int Address::dial() const {
  const int own = socket(storage_.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (own < 0 || connect(own, raw(), size_) == 0 || errno == EINPROGRESS) return own;
  const int error = errno;
  close(own);
  errno = error;
  return -1;
}

int Address::listen() const {
  const int own = socket(storage_.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  const int yes = 1;
  if (own >= 0 && setsockopt(own, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) == 0 && bind(own, raw(), size_) == 0 &&
      ::listen(own, SOMAXCONN) == 0)
    return own;
  const std::string why = with_reason("can't listen on " + text_);
  if (own >= 0) close(own);
  throw tools::BadInput(why);
}

}  // namespace orrery::host
