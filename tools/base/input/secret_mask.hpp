// Finds secrets in what programs write, and replaces them. A secret is recognized as it is, in base64 and in UTF-16,
// and any byte of those may be escaped as in JSON, C, XML or a URL.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace orrery::tools {

class SecretMask {
 public:
  struct Match {
    std::size_t begin = 0;
    std::size_t end = 0;
    std::size_t form = 0;     ///< which secret it is, and in which encoding
    std::size_t matched = 0;  ///< how many bytes of that form it has
    bool is_cut = false;      ///< the text ends before the form does
  };

  /// Adds each line of the value that has 8 or more bytes. Shorter ones, such as `1` or `true`, occur in any output.
  void add(std::string_view value, const std::string& replacement);

  /// In the order of their beginnings. They may overlap.
  [[nodiscard]] std::vector<Match> find(std::string_view text) const;
  [[nodiscard]] bool occurs_in(std::string_view text) const;
  [[nodiscard]] std::string masked(std::string_view text) const { return replaced(text, false); }
  /// For texts that a checker compares. An encoded secret gets a suffix, so that it still differs from the plain one.
  [[nodiscard]] std::string masked_distinctly(std::string_view text) const { return replaced(text, true); }

 private:
  struct Form {
    std::string bytes;
    std::string replacement;
    bool is_value = false;  ///< the whole value, not encoded
  };

  [[nodiscard]] std::string replaced(std::string_view text, bool is_distinct) const;

  std::vector<Form> forms_;
  std::vector<std::vector<std::size_t>> forms_by_first_byte_;  // empty, or the indices for each of the 256
};

/// Overwrites secrets with asterisks in byte streams that are seen piece by piece. A piece cannot wait for the next
/// one, so up to 3 bytes of a secret stay visible at its end.
class StreamMask {
 public:
  /// `offset`: where the piece begins in its stream. A piece may repeat earlier bytes, and streams may share a number.
  [[nodiscard]] std::string blanked(const SecretMask& secrets, std::uint64_t stream, std::uint64_t offset,
                                    const std::string& piece);

 private:
  std::set<std::tuple<std::uint64_t, std::uint64_t, std::string>> matches_;  // stream, offset and bytes; cut ones too
  std::size_t longest_match_ = 0;
};

}  // namespace orrery::tools
