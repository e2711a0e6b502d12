// NodeMachine: what outlives the process of a node that keeps files in the place of a journal, as a program of somebody
// else does: its disk, and its kernel. The host tells it what a scenario does to either.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/choices.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/process/spread.hpp"

namespace orrery {

/// What a crash takes from the disk.
enum class Lose : std::uint8_t {
  nothing,   ///< all that was written survives, synced or not
  unsynced,  ///< any part of what was not synced; the usual luck: all of it
  torn,      ///< as unsynced, and what is lost first remains in part
  all,       ///< everything: a wiped disk
};

/// The calls that a disk answers with an error.
enum class FailingCalls : std::uint8_t { write, sync, read };

struct DiskFault {
  enum class Kind : std::uint8_t { lie, stall, slow, full, error, rot, lose, misdirect, wipe };
  Kind kind{};
  std::uint64_t key = 0;      ///< of the action that it comes of
  std::string path{};         ///< a pattern of the files that it is about; empty: all
  Spread sync{};              ///< slow
  std::uint32_t sectors = 1;  ///< rot, lose, an error of reads
  FailingCalls calls{};       ///< error
};

/// It can't be copied, and so neither can its world.
class NodeMachine {
 public:
  /// Fires at the process when a fault of its disk is over: a sync may have waited for that.
  static constexpr TimerId disk_answers{0};

  virtual ~NodeMachine() = default;
  /// Before the first boot: how long a sync takes, and how many bytes the disk has (0: any number).
  virtual void equip(const Spread& sync, std::uint64_t size) = 0;
  virtual void begin(const DiskFault& fault, Picker& luck) = 0;
  /// One of the faults that began with this key is over.
  virtual void end(std::uint64_t key) = 0;
  /// The process is gone; unless it loses nothing, so is the power. Returns what the kernel still tells others.
  [[nodiscard]] virtual std::vector<Send> crash(Lose lose, Picker& luck) = 0;
  /// What the kernel answers while the node is crashed; empty: nothing.
  [[nodiscard]] virtual Message answer(const Message& message) const = 0;
};

}  // namespace orrery
