// A name has one record for each node that it stands for, with its IPv4 address. Any other name gets NXDOMAIN at once.
#include "tools/intercept/net/name_server.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <set>

#include <arpa/inet.h>
#include <strings.h>

#include "tools/intercept/net/addresses.hpp"

namespace orrery::programs {

std::string answer_of_name_server(std::string_view question, const std::vector<std::string>& names,
                                  const std::vector<HostAlias>& aliases) {
  using namespace std::string_view_literals;
  constexpr std::size_t header = 12;
  constexpr std::string_view of_address = "\0\1\0\1"sv;  // type A, class IN
  std::string name;
  std::size_t at = header;
  for (std::size_t size = 0; at < question.size() && (size = static_cast<unsigned char>(question[at])) > 0;
       at += size + 1)
    name.append(name.empty() ? "" : ".").append(question.substr(at + 1, size));
  if (at + 1 + of_address.size() > question.size()) return {};
  std::set<NodeId> nodes;
  for (std::uint32_t i = 0; i < names.size(); ++i)
    if (strcasecmp(names[i].c_str(), name.c_str()) == 0) nodes.insert({i});
  for (const HostAlias& alias : aliases)
    if (strcasecmp(alias.name.c_str(), name.c_str()) == 0) nodes.insert(alias.node);
  constexpr std::size_t records_max = 12;  // fit in 512 bytes with any name
  const bool asks_for_address = question.substr(at + 1, of_address.size()) == of_address;
  const std::size_t records = asks_for_address ? std::min(nodes.size(), records_max) : 0;

  std::string answer(question.substr(0, 2));
  answer += nodes.empty() ? "\x85\x83"sv : "\x85\x80"sv;  // an authoritative answer; 3: NXDOMAIN
  answer.append("\0\1\0"sv).append(1, static_cast<char>(records)).append("\0\0\0\0"sv);
  answer += question.substr(header, at + 1 + of_address.size() - header);
  while (nodes.size() > records) nodes.erase(std::prev(nodes.end()));
  for (const NodeId node : nodes) {
    const in_addr_t address = inet_addr(address_of(node).c_str());
    answer.append("\xc0\x0c"sv).append(of_address).append("\0\0\0\x3c\0\4"sv);  // the queried name, with a TTL of 60 s
    answer.append(reinterpret_cast<const char*>(&address), sizeof address);
  }
  return answer;
}

}  // namespace orrery::programs
