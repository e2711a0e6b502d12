// A sorted collection of up to millions of records that is cheap to copy: a list of short, sorted, copy-on-write pages.
// It is serialized as a single list, regardless of the page boundaries.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/codec.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::keyspace {

/// A Record has a string `key`.
template <class Record>
class SortedRecords {
 public:
  [[nodiscard]] std::uint64_t size() const { return size_; }
  /// Null: there is none. Valid until a change, as are all records that are handed out.
  [[nodiscard]] const Record* first() const { return size_ == 0 ? nullptr : &pages_->front()->front(); }
  /// Null: the key is absent. Complexity: logarithmic.
  [[nodiscard]] const Record* find(std::string_view key) const {
    if (size_ == 0) return nullptr;
    const Page& page = **page_of(*pages_, key);
    const auto at = place_in(page, key);
    return at != page.end() && at->key == key ? &*at : nullptr;
  }
  /// An absent key is added, with an empty record.
  Record& write(const std::string& key) {
    Pages& pages = pages_.write();
    if (pages.empty()) pages.emplace_back();
    auto own = page_of(pages, key);
    if ((*own)->size() == page_size) {
      Page& full = own->write();
      const auto middle = full.begin() + page_size / 2;
      Cow<Page> upper(Page(std::make_move_iterator(middle), std::make_move_iterator(full.end())));
      full.erase(middle, full.end());
      pages.insert(own + 1, std::move(upper));
      own = page_of(pages, key);
    }
    Page& page = own->write();
    auto at = place_in(page, key);
    if (at != page.end() && at->key == key) return *at;
    ++size_;
    at = page.emplace(at);
    at->key = key;
    return *at;
  }
  void erase(std::string_view key) {
    if (find(key) == nullptr) return;
    Pages& pages = pages_.write();
    const auto own = page_of(pages, key);
    Page& page = own->write();
    page.erase(place_in(page, key));
    if (page.size() * 4 <= page.capacity()) page.shrink_to_fit();
    if (page.empty()) pages.erase(own);
    --size_;
  }

  /// Calls `visit(record)` for each record, in the order of their keys.
  template <class Visit>
  void for_each(const Visit& visit) const {
    for (const Cow<Page>& page : *pages_)
      for (const Record& record : *page) visit(record);
  }
  /// Like decode(), for a caller that has already read the number of records.
  void decode_records(ByteSource& source, std::uint64_t count) {
    *this = {};
    for (; count > 0; --count) {
      Record record;
      orrery::decode(source, record);
      Record& place = write(record.key);
      place = std::move(record);
    }
  }

  bool operator==(const SortedRecords& other) const { return pages_ == other.pages_ || all() == other.all(); }
  friend void encode(Sink& sink, const SortedRecords& records) {
    orrery::encode(sink, records.size_);
    for (const Cow<Page>& page : *records.pages_)
      for (const Record& record : *page) orrery::encode(sink, record);
  }
  friend void decode(ByteSource& source, SortedRecords& records) {
    records.decode_records(source, decode_count(source));
  }
  friend void visit(Visitor& visitor, const SortedRecords& records) { orrery::visit(visitor, records.all()); }

 private:
  using Page = std::vector<Record>;
  using Pages = std::vector<Cow<Page>>;
  static constexpr std::size_t page_size = 64;

  /// The last page that starts at or before the key, or else the first page. REQUIRES: there is a page.
  static auto page_of(auto& pages, std::string_view key) {
    const auto is_before = [](std::string_view wanted, const Cow<Page>& page) { return wanted < page->front().key; };
    return std::upper_bound(pages.begin() + 1, pages.end(), key, is_before) - 1;
  }
  static auto place_in(auto& page, std::string_view key) {
    return std::lower_bound(page.begin(), page.end(), key,
                            [](const Record& record, std::string_view wanted) { return record.key < wanted; });
  }
  [[nodiscard]] Page all() const {
    Page records;
    for (const Cow<Page>& page : *pages_) records.insert(records.end(), page->begin(), page->end());
    return records;
  }

  Cow<Pages> pages_;  // none is empty
  std::uint64_t size_ = 0;
};

}  // namespace orrery::keyspace
