// A file descriptor of the simulator's own process, closed when its owner is destroyed.
#pragma once

#include <string_view>

namespace orrery::programs {

class Descriptor {
 public:
  explicit Descriptor(int number = -1) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(other.release()) {}
  Descriptor& operator=(Descriptor&& other) noexcept;
  ~Descriptor();
  [[nodiscard]] int get() const { return number_; }
  [[nodiscard]] bool is_open() const { return number_ >= 0; }
  int release();

 private:
  int number_ = -1;
};

/// Waits until all of it is written. Returns false if the reader is gone.
bool write_fully(int descriptor, std::string_view bytes);

}  // namespace orrery::programs
