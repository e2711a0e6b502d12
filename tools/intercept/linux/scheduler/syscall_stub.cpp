// The stub is assembled into the simulator's read-only data, and only copies of it are executed. It changes nothing in
// the shared memory until the program's buffer has been copied, so it can always fall back to the real call.
#include "tools/intercept/linux/scheduler/syscall_stub.hpp"

#include <cstddef>

extern "C" const char orrery_stub_begin[], orrery_stub_fallback[], orrery_stub_end[];

asm(R"(
  .pushsection .rodata
  .set .Lnext_clocks, 40
  .set .Lrecords_max, 80
  .set .Lrecord_count, 84
  .set .Ltimed_calls_left, 88
  .set .Ltick_at, 92
  .set .Loutput_size, 96
  .set .Lsaved, 104
  .set .Loffers, 160
  .set .Lrecords, 2208
  .set .Linput, 3232
  .set .Loutput, 19616
  .globl orrery_stub_begin, orrery_stub_fallback, orrery_stub_end
  .hidden orrery_stub_begin, orrery_stub_fallback, orrery_stub_end
orrery_stub_begin:
  mov %rax, .Lsaved(%r11)
  mov %rbx, .Lsaved+8(%r11)
  mov %rcx, .Lsaved+16(%r11)
  mov %rsi, .Lsaved+24(%r11)
  mov %rdi, .Lsaved+32(%r11)
  mov .Lrecord_count(%r11), %ecx
  cmp .Lrecords_max(%r11), %ecx
  jae .Lfallback
  cmp $128, %edi
  jae .Lfallback
  mov %edi, %ebx
  shl $4, %ebx
  lea .Loffers(%r11,%rbx), %rbx     # the descriptor's offer
  test %edx, %edx
  jle .Lfallback
  test %rax, %rax                   # read
  jz .Lread
  cmpl $0, .Ltimed_calls_left(%r11)
  je .Lfallback
  cmp $1, %rax                      # write
  je .Lwrite
  cmp $232, %rax                    # epoll_wait
  je .Lepoll
  cmp $281, %rax                    # epoll_pwait
  je .Lepoll
  test %r8, %r8                     # an address
  jnz .Lfallback
  test $~0x4000, %r10d              # flags other than MSG_NOSIGNAL
  jnz .Lfallback
  cmp $44, %rax                     # sendto
  je .Lwrite
  cmp $45, %rax                     # recvfrom
  jne .Lfallback

.Lread:
  mov 8(%rbx), %eax                 # input_size
  test %eax, %eax
  jz .Lno_input
  cmp %rdx, %rax
  cmova %rdx, %rax
  mov %rsi, %rdi
  mov 4(%rbx), %esi                 # input_at
  lea .Linput(%r11,%rsi), %rsi
  mov %rax, %rcx
  rep movsb
  add %eax, 4(%rbx)
  sub %eax, 8(%rbx)
  jmp .Lrecord
.Lno_input:
  testb $1, (%rbx)                  # read_would_block
  jz .Lfallback
  mov $-11, %rax                    # EAGAIN
  jmp .Lrecord

.Lepoll:
  test %r10d, %r10d                 # the timeout
  jnz .Lfallback
  testb $2, (%rbx)                  # has_no_events
  jz .Lfallback
  xor %eax, %eax
  jmp .Lrecord

.Lwrite:
  mov 12(%rbx), %eax                # send_capacity
  cmp %rax, %rdx
  ja .Lfallback
  mov .Loutput_size(%r11), %rdi
  lea (%rdi,%rdx), %rax
  cmp $32768, %rax
  ja .Lfallback
  lea .Loutput(%r11,%rdi), %rdi
  mov %rdx, %rcx
  rep movsb
  sub %edx, 12(%rbx)
  mov .Loutput_size(%r11), %rdi
  mov %rax, .Loutput_size(%r11)
  mov %rdx, %rax
  testb $4, (%rbx)                  # write_is_last
  jz .Lrecord
  movl $0, .Lrecords_max(%r11)

.Lrecord:
  mov .Lrecord_count(%r11), %ebx
  incl .Lrecord_count(%r11)
  shl $5, %ebx
  lea .Lrecords(%r11,%rbx), %rbx
  mov %rdx, 8(%rbx)
  mov %rax, 16(%rbx)
  mov %rdi, 24(%rbx)
  mov .Lsaved+32(%r11), %ecx
  mov %ecx, 4(%rbx)
  mov .Lsaved(%r11), %ecx
  mov %ecx, (%rbx)
  test %ecx, %ecx
  jz .Lreturn
  decl .Ltimed_calls_left(%r11)
  mov .Ltimed_calls_left(%r11), %ecx
  cmp .Ltick_at(%r11), %ecx
  jne .Lreturn
  lea .Lnext_clocks(%r11), %rsi
  mov %r11, %rdi
  mov $40, %ecx
  rep movsb
.Lreturn:
  mov .Lsaved+16(%r11), %rcx
  add $2, %rcx
  jmp .Lrestore

orrery_stub_fallback:
.Lfallback:
  mov .Lsaved(%r11), %rax
  mov .Lsaved+16(%r11), %rcx
.Lrestore:
  mov .Lsaved+8(%r11), %rbx
  mov .Lsaved+24(%r11), %rsi
  mov .Lsaved+32(%r11), %rdi
  xor %r11d, %r11d                  # the same flags on both paths,
  mov $0x246, %r11d                 # which a system call leaves in R11
  jmp *%rcx
orrery_stub_end:
  .popsection
)");

namespace orrery::programs {

static_assert(offsetof(StubMemory, next_clocks) == 40 && offsetof(StubMemory, records_max) == 80 &&
              offsetof(StubMemory, output_size) == 96 && offsetof(StubMemory, offers) == 160 &&
              offsetof(StubMemory, records) == 2208 && offsetof(StubMemory, input) == 3232 &&
              offsetof(StubMemory, output) == 19'616 && sizeof(StubMemory) == 19'616 + 32'768);

std::string_view syscall_stub_code() { return {&orrery_stub_begin[0], &orrery_stub_end[0]}; }

std::uint64_t syscall_stub_fallback() {
  return reinterpret_cast<std::uintptr_t>(orrery_stub_fallback) - reinterpret_cast<std::uintptr_t>(orrery_stub_begin);
}

}  // namespace orrery::programs
