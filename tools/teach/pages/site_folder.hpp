// A site that is being built. It is written to SITE.part, and its files move to SITE when it is complete. Until then
// the old site stays readable. Finished parts are kept, so an interrupted build can resume. In SITE, only the files
// that its journal lists are replaced or removed.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/output/output_file.hpp"

namespace orrery::tools {

/// A part of a site that is built as a unit, from one source.
struct SitePart {
  std::string key;                 ///< identifies the source that it was built from
  std::string words;               ///< one line of data that its builder wants back on reuse
  std::vector<std::string> files;  ///< relative to the site root
};

class SiteFolder {
 public:
  /// Starts or resumes building a site at `site` for the audience `readers`. Throws BadInput if the path holds
  /// something else, such as a site for another audience, if it is not writable, or if another process is building it.
  SiteFolder(const std::string& site, std::string_view readers);
  SiteFolder(const SiteFolder&) = delete;
  SiteFolder& operator=(const SiteFolder&) = delete;
  /// Keeps finished parts for the next build. If there are none, removes the directory.
  ~SiteFolder();

  /// Where files are written until finish().
  [[nodiscard]] const std::filesystem::path& path() const { return making_; }

  /// Throws BadInput if one of these files of the new site would replace a file of the user's.
  void check_replaceable(const std::set<std::string>& names) const;
  /// Declares the parts of the site. Returns those that were built before, by key; their files are already in place.
  std::map<std::string, SitePart> take_over(const std::vector<std::string>& keys);
  /// Records a finished part immediately, so that it is kept even if this process dies.
  void add(const SitePart& part);
  /// Writes a page. If its contents are unchanged, the existing file is kept.
  void write(const std::string& name, std::string_view text);
  /// Moves the pages and the files of the parts into the site, and removes the other files of the old site.
  void finish();

 private:
  using Parts = std::map<std::string, SitePart>;

  void lock();
  /// Links a file of the existing site into the new one.
  [[nodiscard]] bool link(const std::string& name) const;
  [[nodiscard]] bool take_files(const SitePart& part, bool is_in_place);
  [[nodiscard]] std::string journal_text(const Parts& parts, const std::set<std::string>& pages) const;

  std::filesystem::path place_, making_;
  std::string readers_;
  Descriptor lock_;
  Parts parts_;
  std::set<std::string> pages_;
  std::optional<OutputFile> journal_;
  bool finished_ = false;
};

}  // namespace orrery::tools
