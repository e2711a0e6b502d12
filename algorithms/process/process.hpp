// Process: the contract between an algorithm and its host. An event goes in, effects come out; handlers never overlap,
// and crashes fall between them. Nothing in it knows that the host is a simulator.
#pragma once

#include <functional>
#include <memory>
#include <variant>
#include <vector>

#include "algorithms/process/context.hpp"
#include "algorithms/process/face.hpp"
#include "algorithms/process/journal.hpp"
#include "algorithms/process/message.hpp"
#include "algorithms/process/operation.hpp"
#include "algorithms/process/recycled.hpp"

namespace orrery {

/// Reads checkpoints whose bytes do not say all about their type, such as a snapshot of any state machine.
struct CheckpointDecoder {
  const Type* type = nullptr;  ///< null: checkpoints are decoded like any other message
  std::function<Message(ByteSource&)> decode{};
};

class Process : public Recycled {
 public:
  virtual ~Process() = default;
  /// Boot, or reboot after a crash: a fresh process and what the disk kept. Called before any other handler.
  virtual void on_start(Context& context, const Durable& durable) = 0;
  virtual void on_message(Context& context, NodeId from, const Message& message) = 0;
  virtual void on_timer(Context& context, TimerId timer) = 0;
  /// Every record up to `upto` is durable. Cumulative and monotone.
  virtual void on_durable(Context& context, Lsn upto) = 0;
  /// The checkpoint that stands for the records up to `upto` is durable, and any before it out of date. Comes in the
  /// same event as on_durable, after it.
  virtual void on_checkpoint(Context& context, Lsn upto);
  /// A client's operation begins. Only clients get operations.
  virtual void on_operation(Context& context, const Operation& operation);

  /// Updates the box with the present face; returns whether it changed.
  virtual bool show(FaceBox& face) const = 0;
  /// A copy, or null: "cannot" (state outside C++ values). Such a world can't be forked.
  [[nodiscard]] virtual std::unique_ptr<Process> clone() const = 0;
  /// Folds the whole state into the digest; false: "cannot".
  virtual bool digest(DigestSink& sink) const = 0;
  /// Walks the whole state; false: "cannot".
  virtual bool visit_with(Visitor& visitor) const = 0;
  /// Identifies the dynamic type, see as().
  [[nodiscard]] virtual const void* tag() const = 0;

  /// A process that this one is built around, if there is one: as() finds it too.
  [[nodiscard]] virtual const Process* core() const { return nullptr; }

  // For a host with a real disk. By default the process at the core answers.
  /// The result may outlive this process.
  [[nodiscard]] virtual CheckpointDecoder checkpoint_decoder() const {
    return core() != nullptr ? core()->checkpoint_decoder() : CheckpointDecoder{};
  }
  /// Whether the checkpoint that was just requested says nothing that the journal does not, so that it may be late.
  [[nodiscard]] virtual bool checkpoint_only_compacts() const {
    return core() != nullptr && core()->checkpoint_only_compacts();
  }

  /// This process, or the one at its core, as a P; null if neither is one.
  template <class P>
  [[nodiscard]] const P* as() const {
    if (tag() == &tag_of<P>) [[likely]]
      return static_cast<const P*>(this);
    const Process* const inner = core();
    return inner != nullptr ? inner->as<P>() : nullptr;
  }

 protected:
  template <class P>
  static constexpr char tag_of = 0;
};

inline void Process::on_checkpoint(Context&, Lsn) {}

inline void Process::on_operation(Context&, const Operation&) {
  const bool takes_operations = false;
  ENSURE(takes_operations);
}

namespace detail {
/// The observable state of a process that shows none.
struct NoState {
  ORRERY_DESCRIBE(NoState);
};

/// Throws NodeFailure.
[[noreturn]] void no_handler_for(std::string_view what);

/// Without a face(), a process shows its whole state if that is small and flat, and otherwise nothing.
template <class P>
inline auto face_of(const P& process) {
  if constexpr (requires { process.face(); })
    return process.face();
  else if constexpr (FaceType<decltype(P::state)>)
    return process.state;
  else
    return NoState{};
}
}  // namespace detail

/// What Process asks for, from two declarations: `Self` has a described member `state` and, for every type
/// M of the protocols `Wires` (each a std::variant), a handler `on(Context&, NodeId from, const M&)`. A forgotten
/// handler does not compile. A message of any other type fails the run. `face()` and the other handlers are optional.
template <class Self, class... Wires>
class ProcessOf : public Process {
 public:
  void on_message(Context& context, NodeId from, const Message& message) final {
    const bool taken = (dispatch(static_cast<Wires*>(nullptr), context, from, message) || ...);
    if (!taken) detail::no_handler_for(message.type().name);
  }
  void on_start(Context&, const Durable&) override {}
  void on_timer(Context&, TimerId) override { detail::no_handler_for("its timer"); }
  void on_durable(Context&, Lsn) override {}
  bool show(FaceBox& face) const final {
    return face.update([this] { return detail::face_of(self()); });
  }
  [[nodiscard]] std::unique_ptr<Process> clone() const final { return std::make_unique<Self>(self()); }
  bool digest(DigestSink& sink) const final {
    encode(sink, self().state);
    return true;
  }
  bool visit_with(Visitor& visitor) const final {
    visit(visitor, self().state);
    return true;
  }
  [[nodiscard]] const void* tag() const final { return &Process::tag_of<Self>; }
  /// The types of message that it has handlers for.
  [[nodiscard]] static std::vector<const Type*> handled() {
    std::vector<const Type*> types;
    (add_types(static_cast<Wires*>(nullptr), types), ...);
    return types;
  }

 private:
  const Self& self() const { return static_cast<const Self&>(*this); }

  template <class... Messages>
  static void add_types(std::variant<Messages...>*, std::vector<const Type*>& types) {
    (types.push_back(&type_of<Messages>()), ...);
  }
  template <class... Messages>
  bool dispatch(std::variant<Messages...>*, Context& context, NodeId from, const Message& message) {
    return (handle<Messages>(context, from, message) || ...);
  }
  template <class M>
  bool handle(Context& context, NodeId from, const Message& message) {
    const M* body = message.as<M>();
    if (body == nullptr) return false;
    constexpr bool has_handler = requires(Self & process) { process.on(context, from, *body); };
    static_assert(has_handler, "this process lists a message type M, but has no on(Context&, NodeId, const M&)");
    if constexpr (has_handler) static_cast<Self&>(*this).on(context, from, *body);
    return true;
  }
};

}  // namespace orrery
