// A report as JUnit XML, the form that CI systems read: a suite for each scenario, in it a case for each claim, for
// crashes, hangs, steps that could not be taken, expectations, faults and the other obligations. Of one failure there
// is one message, however many seeds it has. Valid by the schemas of Jenkins' xUnit plugin and of Apache Ant.
#pragma once

#include <ctime>
#include <span>
#include <string>
#include <string_view>

#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

/// A time as 2026-01-31T12:00:00, in UTC.
[[nodiscard]] std::string time_text(std::time_t time);

/// `command`: `run` or `fuzz`, with which the names of suites and classes begin, since one job may upload both reports.
/// `when`: time_text() of when it began.
[[nodiscard]] std::string junit_of(std::string_view command, std::span<const Report> reports, const std::string& when);

}  // namespace orrery::campaign
