// White space is ignored, so a file keeps its kind when it is reformatted or gets other line ends.
#include "tools/base/output/output_kind.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "tools/base/input/files.hpp"

namespace orrery::tools {
namespace {

/// The beginning of a file, without white space. A kind may have several.
struct OutputSignature {
  OutputKind kind;
  std::string_view prefix;
  std::string_view part{};  ///< follows somewhere
};

constexpr std::string_view html_page_prefix = R"(<!doctypehtml><htmllang="en"><head><metacharset="utf-8">)";
constexpr std::string_view junit_prefix = R"(<?xmlversion="1.0"encoding="UTF-8"?><testsuites>)";

constexpr auto output_signatures = std::to_array<OutputSignature>({
    {OutputKind::campaign_journal, "", R"("schema":"orrery.journal/)"},
    {OutputKind::campaign_report, "{", R"("schema":"orrery.fuzz/)"},
    {OutputKind::csv, "file,scenario,variant,"},
    {OutputKind::diagram, "<?xml", "<!--Generatedbygraphviz"},
    {OutputKind::diagram, R"(<?xmlversion="1.0"encoding="UTF-8"?><svgxmlns="http://www.w3.org/2000/svg"width=)",
     R"(class="graph")"},
    {OutputKind::diagram, "digraph", "notranslate=true"},
    {OutputKind::diagram, "\x89PNG"},
    {OutputKind::diagram, "%PDF-"},
    {OutputKind::event_record, "orrery.event/"},
    {OutputKind::exported_run, "#gnuplot-pFILE"},
    {OutputKind::exported_run, "sequenceDiagramaccTitle:"},
    {OutputKind::exported_run, R"({"displayTimeUnit":"ms","otherData":{"scenario":)"},
    {OutputKind::exported_run, R"((?<host>\S*)(?<time>\d+))"},
    {OutputKind::grade_report, "{", R"("schema":"orrery.grade/)"},
    {OutputKind::grade_report, R"({"score":)"},
    {OutputKind::grade_report, R"({"version":1,"status":)"},
    {OutputKind::grade_report, junit_prefix},
    {OutputKind::history, R"({"orrery":"history/)"},
    {OutputKind::junit, junit_prefix},
    {OutputKind::maelstrom_results, "{:availability", ":seed"},
    {OutputKind::manifest, "{", R"("schema":"orrery.manifest/)"},
    {OutputKind::pack, "\x1f\x8b"},
    {OutputKind::page, html_page_prefix, "</title><style>:root{color-scheme:lightdark;--ground:"},
    {OutputKind::page, html_page_prefix, R"(<metaname="published")"},
    {OutputKind::pcap, "\xa1\xb2\x3c\x4d"},
    {OutputKind::picks, "{", R"("schema":"orrery.picks/)"},
    {OutputKind::saved_search, "orrery.search/"},
    {OutputKind::summary, "#Fuzzingcampaign:"},
    {OutputKind::summary, "Fuzzingdidnotfinish:"},  // the placeholder that a generated ci.sh writes
    {OutputKind::trace, "{", R"("orrery_trace":)"},
    {OutputKind::undecided_run, "{", R"("about":"Undecided,becauseof)"},
});

constexpr std::size_t signature_bytes = 65'536;

bool has_output_signature(std::string beginning, OutputKind kind) {
  std::erase_if(beginning, [](char c) { return std::string_view(" \t\r\n").contains(c); });
  return std::ranges::any_of(output_signatures, [&](const OutputSignature& each) {
    return each.kind == kind && beginning.starts_with(each.prefix) && beginning.contains(each.part);
  });
}

/// An ELF file of type ET_CORE, which is no executable.
bool begins_as_core_file(std::string_view beginning) {
  constexpr std::size_t type_offset = 16;
  return beginning.starts_with("\177ELF") && beginning.size() > type_offset && beginning[type_offset] == '\4';
}

/// Each line of a log begins with the simulated time, as in `   2.438029 n1`.
bool begins_as_program_log(std::string_view beginning) {
  constexpr std::size_t fraction_digits = 6;
  const std::size_t point = beginning.find_first_not_of(" 0123456789");
  return point != std::string_view::npos && point >= 4 && beginning[point] == '.' &&
         beginning.find_first_not_of("0123456789", point + 1) == point + 1 + fraction_digits;
}

/// A saved failure is a scenario with the key "origin", which may come last.
bool has_origin_key(const std::filesystem::path& file) {
  const auto json = nlohmann::ordered_json::parse(read_file(file).value_or(""), nullptr, false, true);
  return json.contains("origin") && json.at("origin").is_object();
}

}  // namespace

bool is_of_kind(const std::filesystem::path& file, OutputKind kind) {
  if (kind == OutputKind::any) return true;
  if (std::error_code failed; !is_regular_file(file, failed)) return false;
  if (kind == OutputKind::saved_failure) return has_origin_key(file);
  std::string beginning = read_beginning(file, signature_bytes);
  if (kind == OutputKind::core_file) return begins_as_core_file(beginning);
  if (kind == OutputKind::log) return begins_as_program_log(beginning);
  return has_output_signature(std::move(beginning), kind);
}

std::string_view noun_of(OutputKind kind) {
  switch (kind) {
    case OutputKind::campaign_journal:
      return "a campaign journal";
    case OutputKind::campaign_report:
      return "a campaign report";
    case OutputKind::core_file:
      return "a core file";
    case OutputKind::csv:
      return "a table of measurements";
    case OutputKind::diagram:
      return "a diagram";
    case OutputKind::event_record:
      return "a recording";
    case OutputKind::exported_run:
      return "an exported run";
    case OutputKind::grade_report:
      return "a grade report";
    case OutputKind::history:
      return "a history";
    case OutputKind::junit:
      return "a JUnit report";
    case OutputKind::log:
      return "a log";
    case OutputKind::maelstrom_results:
      return "a test result";
    case OutputKind::manifest:
      return "a manifest";
    case OutputKind::pack:
      return "a pack";
    case OutputKind::page:
      return "a page";
    case OutputKind::pcap:
      return "a packet capture";
    case OutputKind::picks:
      return "a fault schedule";
    case OutputKind::saved_failure:
      return "a saved failure";
    case OutputKind::saved_search:
      return "a saved search";
    case OutputKind::summary:
      return "a campaign summary";
    case OutputKind::trace:
      return "a trace";
    case OutputKind::undecided_run:
      return "an undecided run";
    case OutputKind::unmarked:
    case OutputKind::any:
      break;
  }
  return "a file";
}

}  // namespace orrery::tools
