// Checks the report directory of an etcd robustness test, which has client-N/operations.json for each client, and other
// files that are not checked. Produces a verdict and remarks.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "sim/history/etcd_check.hpp"
#include "tools/check/etcd_reader.hpp"
#include "tools/check/history_window.hpp"

namespace orrery::tools {

/// The operations.json and watch.json files of a report directory, ordered by client number; or those of a single
/// client's directory.
[[nodiscard]] std::vector<std::string> files_of_etcd_report(const std::filesystem::path& folder);
/// The report directory that contains this client file; empty if it is not such a file.
[[nodiscard]] std::string etcd_report_of(const std::filesystem::path& file);

struct JudgedEtcd {
  history::etcd::Record record;
  history::etcd::Judgement judgement;
  // Sentences without a final period.
  std::vector<std::string> remarks;
  std::vector<std::string> decides;  ///< the assumptions behind a verdict of "not linearizable"
};

/// Checks the files as one record; `text_of` reads a file. If they are only part of a report, a violation that the
/// other files might explain becomes "unknown". Throws BadInput.
[[nodiscard]] JudgedEtcd judge_etcd(const std::vector<std::string>& files,
                                    const std::function<std::string(const std::string&)>& text_of,
                                    const history::etcd::Options& options);

/// `report/client-5/operations.json:12`.
[[nodiscard]] std::string file_and_line(const history::etcd::Record& record, const history::etcd::Request& request);
/// How conclusive the shown requests are, as a sentence without a final period.
[[nodiscard]] std::string reach_of(const history::etcd::Finding& finding);
/// The diagram of the requests that show the violation. The caller adds the caption.
[[nodiscard]] diagrams::HistoryPicture picture_of(const history::etcd::Record& record,
                                                  const history::etcd::Finding& finding);

}  // namespace orrery::tools
