// A file is recognized by its mark (output_mark.hpp), or by a schema name or other text that only Orrery writes, and
// never by its format alone. White space is ignored, so a file keeps its kind when it gets other line ends.
#include "tools/base/output/output_kind.hpp"

#include <array>
#include <string>

#include "tools/base/input/files.hpp"
#include "tools/base/output/output_mark.hpp"

namespace orrery::tools {
namespace {

/// The beginning of a file, without white space. A kind may have several.
struct OutputSignature {
  OutputKind kind;
  std::string_view prefix;
  std::string_view part{};  ///< follows somewhere
};

constexpr std::string_view html_page_prefix = R"(<!doctypehtml><htmllang="en"><head><metacharset="utf-8">)";
constexpr std::string_view junit_mark = "?><!--WrittenbyOrrery--><testsuites>";

constexpr auto output_signatures = std::to_array<OutputSignature>({
    {OutputKind::campaign_journal, "", R"("schema":"orrery.journal/)"},
    {OutputKind::campaign_report, "{", R"("schema":"orrery.fuzz/)"},
    {OutputKind::csv, "file,scenario,variant,"},
    {OutputKind::csv, "\uFEFFfile,scenario,variant,"},
    {OutputKind::diagram, "<?xml", "?><!--WrittenbyOrrery--><!DOCTYPEsvg"},
    {OutputKind::diagram, "<?xml", "?><!--WrittenbyOrrery--><svg"},
    {OutputKind::diagram, "digraph", "//WrittenbyOrrery"},
    {OutputKind::diagram, "\x89PNG", std::string_view("tEXtComment\0WrittenbyOrrery", 27)},
    {OutputKind::event_record, "orrery.event/"},
    {OutputKind::exported_run, "#gnuplot-pFILEshowsit;"},
    {OutputKind::exported_run, "sequenceDiagram%%WrittenbyOrrery"},
    {OutputKind::exported_run, R"({"displayTimeUnit":"ms","otherData":{"comment":"WrittenbyOrrery")"},
    {OutputKind::exported_run, R"((?<host>\S*)(?<time>\d+)(?<kind>\w+)(?<clock>{.*})\n(?<event>.*))"},
    {OutputKind::grade_report, "{", R"("schema":"orrery.grade/)"},
    {OutputKind::grade_report, R"({"score":)", R"("extra_data":{"comment":"WrittenbyOrrery"})"},
    {OutputKind::grade_report, R"({"version":1,"status":)", R"("test_code":"orrerylabgrade)"},
    {OutputKind::grade_report, "<?xml", junit_mark},
    {OutputKind::history, R"({"orrery":"history/)"},
    {OutputKind::junit, "<?xml", junit_mark},
    {OutputKind::junit, "<?xml", R"(<propertyname="seeds_run")"},  // a stored campaign's, which can be resumed
    {OutputKind::maelstrom_results, "{:availability", ":seed"},
    {OutputKind::manifest, "{", R"("schema":"orrery.manifest/)"},
    {OutputKind::pack, "\x1f\x8b\x08\x10", "WrittenbyOrrery"},
    {OutputKind::page, html_page_prefix, "</title><style>:root{color-scheme:lightdark;--ground:"},
    {OutputKind::page, html_page_prefix, R"("><title>Orrery</title><linkrel="icon"href="data:,">)"},
    {OutputKind::picks, "{", R"("schema":"orrery.picks/)"},
    {OutputKind::saved_search, "orrery.search/"},
    {OutputKind::summary, "<!--WrittenbyOrrery-->"},
    {OutputKind::summary, "Fuzzingdidnotfinish:seethelogofthejob."},  // from the ci.sh of an earlier release
    {OutputKind::trace, "{", R"("orrery_trace":)"},
    {OutputKind::undecided_run, "{", R"("about":"Undecided,becauseof)"},
});

constexpr std::size_t signature_bytes = 65'536;

std::string without_white_space(std::string_view text) {
  std::string rest;
  for (const char c : text)
    if (c != ' ' && c != '\t' && c != '\r' && c != '\n') rest += c;
  return rest;
}

/// Empty if `text` does not contain `part`.
std::string_view text_after(std::string_view text, std::string_view part) {
  const std::size_t at = text.find(part);
  return at == std::string_view::npos ? "" : text.substr(at + part.size());
}

bool has_header_mark(std::string_view beginning, std::string_view magic, std::size_t offset) {
  return beginning.starts_with(magic) && beginning.size() > offset &&
         beginning.substr(offset).starts_with(short_output_mark);
}

/// A program that annotates a PDF appends a trailer of its own, so only the last one counts.
bool has_marked_trailer(std::string_view pdf) {
  return without_white_space(pdf.substr(0, pdf.rfind("startxref"))).ends_with("%WrittenbyOrrery");
}

/// A log has no header. Its columns are the simulated time, a node or none, and a symbol: `   2.438029 n1       | up`.
bool begins_as_program_log(std::string_view beginning) {
  constexpr std::size_t fraction_digits = 6;
  constexpr std::size_t node_width = 8;
  const std::size_t point = beginning.find_first_not_of(" 0123456789");
  if (point == std::string_view::npos || point < 4 || beginning[point] != '.') return false;
  const std::size_t blank = point + 1 + fraction_digits;
  if (beginning.find_first_not_of("0123456789", point + 1) != blank || beginning[blank] != ' ') return false;
  const std::size_t at = beginning.find(' ', blank + 1 + node_width);
  return at != std::string_view::npos && at + 2 < beginning.size() && beginning[at + 2] == ' ' &&
         std::string_view("<>|*").contains(beginning[at + 1]);
}

/// The key "origin" of a saved failure, which may come last, names the build of Orrery that saved it.
bool has_orrery_as_origin(std::string_view json) {
  const std::string text = without_white_space(json);
  const std::string_view build = text_after(text_after(text, R"("origin":{)"), R"("build":")");
  return build.substr(0, build.find('"')).contains("orrery");
}

}  // namespace

bool is_of_kind(const std::filesystem::path& file, OutputKind kind) {
  constexpr std::size_t elf_padding_offset = 9;
  constexpr std::size_t pcap_reserved_offset = 12;
  if (kind == OutputKind::any) return true;
  if (std::error_code failed; !is_regular_file(file, failed)) return false;
  if (kind == OutputKind::saved_failure) return has_orrery_as_origin(read_file(file).value_or(""));
  const std::string beginning = read_beginning(file, signature_bytes);
  if (kind == OutputKind::core_file) return has_header_mark(beginning, "\177ELF", elf_padding_offset);
  if (kind == OutputKind::pcap) return has_header_mark(beginning, "\xa1\xb2\x3c\x4d", pcap_reserved_offset);
  if (kind == OutputKind::log) return begins_as_program_log(beginning);
  if (kind == OutputKind::diagram && beginning.starts_with("%PDF-"))
    return has_marked_trailer(read_file(file).value_or(""));
  const std::string text = without_white_space(beginning);
  bool is_known = false;
  for (const OutputSignature& each : output_signatures)
    is_known = is_known || (each.kind == kind && text.starts_with(each.prefix) && text.contains(each.part));
  return is_known;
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
