// Follows epoll(7). A member is identified by its open file description together with its descriptor number.
#include "tools/intercept/linux/io/epoll.hpp"

#include <algorithm>
#include <cerrno>

#include <poll.h>

namespace orrery::programs {

std::uint32_t Epoll::reportable(Kernel& kernel, Thread& thread, const Member& member) {
  if (!member.is_armed || member.owner.expired()) return 0;
  if ((member.wanted & EPOLLET) != 0 && !member.is_new && member.simulated != nullptr) {
    const bool has_input_edge = member.input_edges != member.simulated->input_edges;
    const bool has_output_edge =
        (member.wanted & EPOLLOUT) != 0 && member.output_edges != member.simulated->output_edges;
    if (!has_input_edge && !has_output_edge) return 0;
  }
  return member.file->events(kernel, thread) & (member.wanted | EPOLLERR | EPOLLHUP);
}

std::uint32_t Epoll::events(Kernel& kernel, Thread& thread) {
  const auto is_ready = [&](const Member& member) { return reportable(kernel, thread, member) != 0; };
  return std::ranges::any_of(members_, is_ready) ? POLLIN | POLLRDNORM : HostFile::events(kernel, thread);
}

bool Epoll::stays_without_events(Kernel& kernel, Thread& thread) {
  const auto is_quiet = [&](const Member& member) {
    return member.simulated != nullptr ? reportable(kernel, thread, member) == 0 : member.owner.expired();
  };
  return std::ranges::all_of(members_, is_quiet) && (HostFile::events(kernel, thread) & POLLIN) == 0;
}

bool Epoll::has_simulated_members() const {
  return std::ranges::any_of(members_, [](const Member& member) { return !member.owner.expired(); });
}

std::vector<File*> Epoll::simulated_members() const {
  std::vector<File*> files;
  for (const Member& member : members_)
    if (!member.owner.expired()) files.push_back(member.file);
  return files;
}

bool Epoll::watches(int number, const File& file) const {
  return std::ranges::any_of(members_, [&](const Member& member) {
    return member.number == number && member.file == &file && !member.owner.expired();
  });
}

bool Epoll::reaches(const File& file) const {
  return &file == this || std::ranges::any_of(members_, [&](const Member& member) {
    const Epoll* const nested = member.owner.expired() ? nullptr : member.file->as<Epoll>();
    return nested != nullptr && nested->reaches(file);
  });
}

int Epoll::levels_below() const {
  int levels = 0;
  for (const Member& member : members_)
    if (const Epoll* const nested = member.owner.expired() ? nullptr : member.file->as<Epoll>())
      levels = std::max(levels, nested->levels_below());
  return levels + 1;
}

int Epoll::levels_above() const {
  int levels = 0;
  for (const std::weak_ptr<File>& each : watchers_)
    if (const std::shared_ptr<File> watcher = each.lock())
      levels = std::max(levels, watcher->as<Epoll>()->levels_above());
  return levels + 1;
}

int Epoll::control(int operation, int number, File& file, const epoll_event& event) {
  constexpr int levels_max = 5;
  if (&file == this) return EINVAL;
  Epoll* const nested = file.as<Epoll>();
  std::erase_if(members_, [](const Member& member) { return member.owner.expired(); });
  const auto found =
      std::ranges::find_if(members_, [&](const Member& each) { return each.number == number && each.file == &file; });
  const Member member{file.weak_from_this(), &file, file.as<SimulatedFile>(), number, event.events, event.data.u64};
  if (operation == EPOLL_CTL_ADD) {
    if (found != members_.end()) return EEXIST;
    if (nested != nullptr) {
      if (nested->reaches(*this) || levels_above() + nested->levels_below() > levels_max) return ELOOP;
      std::erase_if(nested->watchers_, [](const std::weak_ptr<File>& each) { return each.expired(); });
      nested->watchers_.push_back(weak_from_this());
    }
    members_.push_back(member);
    return 0;
  }
  if (operation != EPOLL_CTL_MOD && operation != EPOLL_CTL_DEL) return EINVAL;
  if (found == members_.end()) return ENOENT;
  if (operation == EPOLL_CTL_MOD) {
    *found = member;
    return 0;
  }
  members_.erase(found);
  if (nested != nullptr)
    nested->watchers_.erase(std::ranges::find_if(
        nested->watchers_, [this](const std::weak_ptr<File>& each) { return each.lock().get() == this; }));
  return 0;
}

std::vector<epoll_event> Epoll::take_events(Kernel& kernel, Thread& thread, std::size_t count_max) {
  std::vector<epoll_event> ready;
  if ((HostFile::events(kernel, thread) & POLLIN) != 0) {
    static std::vector<epoll_event> buffer(16'384);  // as many as a process can have descriptors
    const int count = epoll_wait(descriptor(), buffer.data(), static_cast<int>(std::min(count_max, buffer.size())), 0);
    ready.assign(buffer.begin(), buffer.begin() + std::max(count, 0));
    forget_events();
  }
  auto member = members_.begin();
  for (; member != members_.end() && ready.size() < count_max; ++member) {
    const std::uint32_t found = reportable(kernel, thread, *member);
    if (found == 0) continue;
    ready.push_back({found, {.u64 = member->data}});
    member->is_new = false;
    member->is_armed = (member->wanted & EPOLLONESHOT) == 0;
    if (member->simulated == nullptr) continue;
    member->input_edges = member->simulated->input_edges;
    member->output_edges = member->simulated->output_edges;
  }
  std::rotate(members_.begin(), member, members_.end());
  return ready;
}

}  // namespace orrery::programs
