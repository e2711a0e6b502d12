// Finds the events of a run that deserve a frame, and describes each in a sentence.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams::storyboard {

// The kinds of key event. Each value is the kind's weight when there are more events than frames.
enum class Topic {
  append = 20,
  role = 24,
  fact = 28,
  vote = 34,
  request = 44,
  result = 46,
  stalemate = 50,
  interval = 56,
  candidacy = 58,
  overwrite = 62,
  setback = 70,  // a failed operation, a refusal, a demotion
  promotion = 80,
  ring = 85,
  fault = 90,
  boundary = 95,  // the first or last frame
  violation = 1000,
};

// Some nodes and what they did. The past tense suits any number of them: "n1 and n2 crashed".
struct Clause {
  std::vector<std::size_t> nodes;
  std::string predicate;
};

struct KeyEvent {
  std::size_t begin = 0, end = 0;  // a half-open range of trace records; the frame shows the state after them
  Topic topic = Topic::fact;
  std::vector<Clause> clauses{};
  std::string note{};  // the scenario's own description, if any
  TraceTime time = 0;  // of the state that the frame shows

  [[nodiscard]] bool involves(std::size_t node) const;
  // Empty if there is only a note.
  [[nodiscard]] std::string sentence(const TraceHeader& header) const;
};

// All key events, in order. Similar ones that follow each other closely are merged. O(records).
[[nodiscard]] std::vector<KeyEvent> key_events(const Recording& recording);

// The `count` most important events, in order.
[[nodiscard]] std::vector<KeyEvent> most_important(const std::vector<KeyEvent>& events, std::size_t count);

// "n1, n2 and n3", or "n1, n2 and 46 others".
[[nodiscard]] std::string node_list(const TraceHeader& header, std::vector<std::size_t> nodes);

}  // namespace orrery::diagrams::storyboard
