// Orrery's own error types are never blamed on the code under test; any other type is, if that code was running.
#include "tools/engine/executor/thrown.hpp"

#include <cstdint>
#include <filesystem>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/options.hpp"
#include "sim/scenario/error.hpp"
#include "sim/trace/own_bytes.hpp"
#include "sim/world/crash_context.hpp"
#include "tools/base/console/failure.hpp"

namespace orrery::tools {
namespace {

struct ExceptionRecord {
  enum class Type : std::uint8_t { input, scenario_file, option, nondeterminism, other, not_standard };
  Type type = Type::other;
  std::string what{};
  bool by_code_under_test = false;
  std::string option{};
  std::vector<scenario::ScenarioError> errors{};
};

struct ExceptionMembers {
  static auto of(scenario::ScenarioError& x) {
    auto& [file, path, line, column, message, expected, nearest, picture] = x;
    return std::tie(file, path, line, column, message, expected, nearest, picture);
  }
  static auto of(ExceptionRecord& x) {
    auto& [type, what, by_code_under_test, option, errors] = x;
    return std::tie(type, what, by_code_under_test, option, errors);
  }
};

ExceptionRecord current_exception_record() {
  using Type = ExceptionRecord::Type;
  const bool in_code_under_test = sim::crash_context->doing != sim::CrashContext::Doing::nothing;
  try {
    throw;
  } catch (const BadInput& error) {
    return {Type::input, error.what()};
  } catch (const scenario::BadScenario& error) {
    return {Type::scenario_file, error.what(), false, {}, error.errors()};
  } catch (const Nondeterminism& error) {
    return {Type::nondeterminism, error.what()};
  } catch (const OptionError& error) {
    return {Type::option, error.what(), in_code_under_test, error.option()};
  } catch (const std::filesystem::filesystem_error& error) {
    return {Type::input, fmt::format("{}: {}", error.path1().string(), error.code().message()), in_code_under_test};
  } catch (const std::exception& error) {
    return {Type::other, error.what(), in_code_under_test};
  } catch (...) {
    return {Type::not_standard, {}, true};
  }
}

ExceptionRecord exception_record_in(std::string_view encoded) {
  return trace::from_bytes<ExceptionMembers, ExceptionRecord>(encoded);
}

}  // namespace

std::string encode_current_exception() { return trace::to_bytes<ExceptionMembers>(current_exception_record()); }

Thrown decode_exception(std::string_view encoded) {
  const ExceptionRecord record = exception_record_in(encoded);
  const bool is_standard = record.type != ExceptionRecord::Type::not_standard;
  return {is_standard ? "threw: " + record.what : "threw something that is no exception", record.by_code_under_test,
          record.type == ExceptionRecord::Type::nondeterminism,
          record.type == ExceptionRecord::Type::input && !record.by_code_under_test, std::string(encoded)};
}

void rethrow(const Thrown& thrown) {
  using Type = ExceptionRecord::Type;
  ExceptionRecord record = exception_record_in(thrown.encoded);
  if (record.type == Type::input) throw BadInput(record.what);
  if (record.type == Type::scenario_file) throw scenario::BadScenario(std::move(record.errors));
  if (record.type == Type::option) throw OptionError(record.option, record.what);
  if (record.type == Type::nondeterminism) throw Nondeterminism(record.what);
  throw Defect(record.what);
}

}  // namespace orrery::tools
