// The shared memory is mapped when the first call site is patched, so short-lived processes never pay for it. From
// then on it also holds the vDSO's clocks, which the simulator can then update without a system call.
#include "tools/intercept/linux/scheduler/syscall_buffer.hpp"

#include <algorithm>
#include <csignal>
#include <cstddef>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/net/tcp_socket.hpp"
#include "tools/intercept/linux/scheduler/instructions.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint32_t calls_before_patch = 16;
constexpr std::uint64_t recent_for_calls = 128;  // an offer costs about a hundredth of a stop
constexpr int offered_descriptors = std::tuple_size_v<decltype(StubMemory::offers)>;

bool is_buffered_epoll(int number) { return number == SYS_epoll_wait || number == SYS_epoll_pwait; }
bool is_buffered_read(int number) { return number == SYS_read || number == SYS_recvfrom; }
bool is_buffered_write(int number) { return number == SYS_write || number == SYS_sendto; }

/// Whether the stub knows calls of this kind. It does not depend on whether there was an offer.
bool could_be_buffered(const Thread& thread) {
  const int number = thread.number();
  if (is_buffered_epoll(number)) return thread.int_argument(3) == 0;
  if (!is_buffered_read(number) && !is_buffered_write(number)) return false;
  const std::shared_ptr<File> file = thread.process->descriptors.find(thread.int_argument(0));
  const TcpSocket* const socket = file ? file->as<TcpSocket>() : nullptr;
  return socket != nullptr && socket->is_predictable();
}

/// A little above the libraries, in the gap that the kernel leaves for the stack to grow. 0 if the vDSO is too far.
std::uint64_t address_for_stub_memory(const TracedProcess& process) {
  constexpr std::uint64_t distance = 1 << 16;
  constexpr std::uint64_t reach = 1 << 30;
  std::uint64_t end = 0;
  for (const Mapping& mapping : mappings_of(process.id)) {
    if (mapping.path == "[stack]") break;
    end = mapping.end;
  }
  return end - process.vdso.clocks_at < reach ? end + distance : 0;
}

}  // namespace

void SyscallBuffer::attach(Memory& memory) const {
  if (shared_) memory.share(shared_at_, std::as_writable_bytes(std::span(shared_.get(), 1)));
}

bool SyscallBuffer::map_memory(Thread& thread) {
  TracedProcess& process = *thread.process;
  const std::uint64_t at = address_for_stub_memory(process);
  const auto number = static_cast<int>(at == 0 ? -1 : FileRegistry::install_copy(thread, "orrery", {}, O_CLOEXEC));
  if (number < 0) return false;
  const Descriptor file = process.descriptors.duplicate(process.id, number);
  void* const own = ftruncate(file.get(), sizeof(StubMemory)) == 0
                        ? mmap(nullptr, sizeof(StubMemory), PROT_READ | PROT_WRITE, MAP_SHARED, file.get(), 0)
                        : MAP_FAILED;
  if (own != MAP_FAILED) {
    shared_.reset(static_cast<StubMemory*>(own), [](StubMemory* memory) { munmap(memory, sizeof(StubMemory)); });
    if (!map_in_thread(thread, at, sizeof(StubMemory), PROT_READ | PROT_WRITE, number)) shared_.reset();
  }
  thread.tracee.execute({SYS_close, {static_cast<unsigned>(number)}});
  if (!shared_) return false;
  shared_at_ = at;
  attach(process.memory);
  process.vdso.move_clocks(process.memory, at + offsetof(StubMemory, clocks));
  return true;
}

void SyscallBuffer::note_use(int descriptor) {
  const auto found = std::ranges::find(recent_, descriptor, &RecentDescriptor::number);
  RecentDescriptor& entry = found != recent_.end() ? *found : recent_.emplace_back();
  entry = {descriptor, ++calls_};
}

void SyscallBuffer::learn_from(Kernel& kernel, Thread& thread) {
  const int descriptor = thread.int_argument(0);
  if (descriptor < 0 || descriptor >= offered_descriptors || !could_be_buffered(thread)) return;
  note_use(descriptor);
  std::uint32_t& calls = calls_by_site_[thread.tracee.registers().rip];
  if (calls == calls_before_patch) return;
  ++calls;
  if (calls < calls_before_patch || !may_patch || !CallSitePatches::suits(thread)) return;
  if (!shared_ && !map_memory(thread)) return;
  patches_.add(thread, shared_at_);
  if (kernel.processes.debugger != nullptr) remove_patches(thread.memory());
}

void SyscallBuffer::offer(Kernel& kernel, Thread& thread, const Allowance& allowance) {
  if (!shared_ || allowance.calls == 0) return;
  std::erase_if(recent_, [this](const RecentDescriptor& each) { return calls_ - each.used_at > recent_for_calls; });
  StubMemory& shared = *shared_;
  std::size_t input_size = 0;
  offered_.clear();
  for (const RecentDescriptor& each : recent_) {
    const std::shared_ptr<File> file = thread.process->descriptors.find(each.number);
    if (!file || std::ranges::count(offered_, file.get()) != 0) continue;  // a duplicate would get the same input
    offered_.push_back(file.get());
    StubMemory::Offer& offer = shared.offers.at(static_cast<std::size_t>(each.number));
    if (const TcpSocket* const socket = file->as<TcpSocket>()) {
      if (!socket->is_predictable()) continue;
      offer.send_capacity = static_cast<std::uint32_t>(std::min(socket->send_capacity(), shared.output.size()));
      const std::optional<Endpoint>& peer = socket->peer();
      if (!peer || kernel.network.owner_of(peer->address) == kernel.network.self())
        offer.flags = StubMemory::Offer::write_is_last;
      const std::string_view input = socket->unread_bytes();
      if (input.size() > shared.input.size() - input_size) continue;
      if (socket->is_nonblocking) offer.flags |= StubMemory::Offer::read_would_block;
      offer.input_at = static_cast<std::uint32_t>(input_size);
      offer.input_size = static_cast<std::uint32_t>(input.size());
      input_size += input.copy(shared.input.data() + input_size, input.size());
    } else if (Epoll* const epoll = file->as<Epoll>();
               epoll != nullptr && epoll->stays_without_events(kernel, thread)) {
      offer.flags = StubMemory::Offer::has_no_events;
    }
  }
  shared.next_clocks = vdso_clocks(allowance.after_tick);
  shared.records_max = static_cast<std::uint32_t>(std::min(allowance.calls, shared.records.size()));
  shared.record_count = 0;
  shared.timed_calls_left = allowance.timed_calls;
  shared.tick_at = allowance.timed_calls - allowance.timed_calls_to_tick;
  shared.output_size = 0;
  has_offers_ = true;
}

std::span<const SyscallBuffer::BufferedCall> SyscallBuffer::take_calls() {
  if (!std::exchange(has_offers_, false)) return {};
  StubMemory& shared = *shared_;
  shared.records_max = 0;
  for (const RecentDescriptor& each : recent_) shared.offers.at(static_cast<std::size_t>(each.number)) = {};
  taken_.clear();
  for (const StubMemory::Record& record :
       std::span(shared.records).first(std::min<std::size_t>(shared.record_count, shared.records.size()))) {
    const auto number = static_cast<int>(record.number);
    const bool writes = is_buffered_write(number);
    if (record.descriptor >= offered_descriptors || !(writes || is_buffered_read(number) || is_buffered_epoll(number)))
      break;
    note_use(static_cast<int>(record.descriptor));
    const std::uint64_t buffer = writes ? offsetof(StubMemory, output) + record.output_at : offsetof(StubMemory, input);
    taken_.push_back({{number, {record.descriptor, shared_at_ + buffer, record.count}}, record.result});
  }
  return taken_;
}

bool SyscallBuffer::recover_from_fault(Thread& thread) const {
  Tracee& tracee = thread.tracee;
  if (!shared_ || (tracee.signal() != SIGSEGV && tracee.signal() != SIGBUS)) return false;
  user_regs_struct registers = tracee.load_registers();
  const std::optional<std::uint64_t> fallback = patches_.fallback_for(registers.rip);
  if (!fallback) return false;
  registers.rip = *fallback;
  tracee.store_registers(registers);
  discard_fault(thread);
  return true;
}

}  // namespace orrery::programs
