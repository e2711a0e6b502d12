// The grade of a submission: the stages that it passed, and the first failing seed of every other stage.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace orrery::labs {

struct Failure {
  std::string test;  ///< the variant of the stage's scenario
  std::uint64_t seed = 0;
  std::string claim;
  std::string evidence;  ///< may contain arbitrary output of the submission
  std::string hint{};
  std::vector<std::string> key_events{};
};

struct StageGrade {
  std::uint64_t number = 0;  ///< from 1
  std::string name;
  std::string title;
  std::uint64_t worth = 0;
  std::uint64_t seeds = 0;
  bool passed = false;
  std::optional<Failure> failure{};  ///< if the stage did not pass; nullopt if it could not be run
  std::vector<std::string> files{};  ///< about the failure, relative to the submission's directory

  [[nodiscard]] std::uint64_t points() const { return passed ? worth : 0; }
};

struct Grade {
  std::string lab;
  std::string submission;  ///< its directory
  std::string tests;       ///< a digest of scenarios, seeds and points; grades are comparable if it is equal
  bool is_confined = false;
  std::string trouble{};  ///< why nothing could be run; empty otherwise
  std::vector<StageGrade> stages{};

  [[nodiscard]] std::uint64_t points() const {
    std::uint64_t sum = 0;
    for (const StageGrade& stage : stages) sum += stage.points();
    return sum;
  }
  [[nodiscard]] std::uint64_t worth() const {
    std::uint64_t sum = 0;
    for (const StageGrade& stage : stages) sum += stage.worth;
    return sum;
  }
};

}  // namespace orrery::labs
