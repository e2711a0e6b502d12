// A number that is not listed is a valid user, with group 0 and the home directory "/", as in Docker.
#include "tools/intercept/containers/image_users.hpp"

#include <charconv>
#include <vector>

#include "sim/language/words.hpp"

namespace orrery::programs {
namespace {

/// The fields of a line: name, password and ID, followed by the group, a comment and the home, or by the members.
using AccountLine = std::vector<std::string_view>;

std::optional<std::uint32_t> numeric_id(std::string_view text) {
  std::uint32_t id = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), id);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(id) : std::nullopt;
}

std::vector<AccountLine> account_lines(std::string_view file) {
  constexpr std::size_t fields = 7;
  std::vector<AccountLine> lines;
  for (const std::string_view text : sim::parts_of(file, '\n')) {
    AccountLine line = sim::parts_of(text, ':');
    line.resize(fields);
    if (numeric_id(line[2])) lines.push_back(std::move(line));
  }
  return lines;
}

const AccountLine* find_account(const std::vector<AccountLine>& lines, std::string_view name_or_id) {
  const auto found = std::ranges::find_if(
      lines, [&](const AccountLine& line) { return line[numeric_id(name_or_id) ? 2 : 0] == name_or_id; });
  return found == lines.end() ? nullptr : &*found;
}

}  // namespace

std::optional<ImageUser> image_user(std::string_view user, std::string_view passwd, std::string_view group) {
  const std::size_t colon = user.find(':');
  const std::string_view name = colon == 0 || user.empty() ? "0" : user.substr(0, colon);
  const std::string_view group_name = colon == std::string_view::npos ? "" : user.substr(colon + 1);
  const std::vector<AccountLine> users = account_lines(passwd);
  const std::vector<AccountLine> groups = account_lines(group);

  const AccountLine* const account = find_account(users, name);
  const std::optional<std::uint32_t> user_id = numeric_id(account != nullptr ? (*account)[2] : name);
  std::optional<std::uint32_t> group_id = account != nullptr ? numeric_id((*account)[3]).value_or(0) : 0;
  if (!group_name.empty()) {
    const AccountLine* const chosen = find_account(groups, group_name);
    group_id = numeric_id(chosen != nullptr ? (*chosen)[2] : group_name);
  }
  if (!user_id || !group_id) return std::nullopt;

  std::vector<std::uint32_t> memberships{*group_id};
  if (account != nullptr && group_name.empty())
    for (const AccountLine& line : groups)
      if (const std::uint32_t id = numeric_id(line[2]).value_or(0);
          id != *group_id && sim::contains(sim::parts_of(line[3], ','), account->front()))
        memberships.push_back(id);
  std::ranges::sort(memberships);
  const std::string_view home = account != nullptr && !(*account)[5].empty() ? (*account)[5] : "/";
  return ImageUser{{IdSet::all(*user_id), IdSet::all(*group_id), std::move(memberships)}, std::string(home)};
}

}  // namespace orrery::programs
