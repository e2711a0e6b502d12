// Merges Compose files, and a service with the one that it extends, by the rules of the specification.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/scenario/json_document.hpp"

namespace orrery::tools {

using KeyPath = std::vector<std::string>;

/// Removes the values tagged `!reset`, and the tags `!override`. Returns the paths of both: what an earlier file has
/// there must be erased before this one is merged into it.
[[nodiscard]] std::vector<KeyPath> take_merge_tags(scenario::JsonValue& document);

/// Does nothing if the path is empty or does not exist.
void erase_at_path(scenario::JsonValue& value, std::span<const std::string> path);

/// REQUIRES of both: they are in the long syntax and have no tags.
void merge_service(scenario::JsonValue& base, const scenario::JsonValue& later);
void merge_compose_file(scenario::JsonValue& base, const scenario::JsonValue& later);

}  // namespace orrery::tools
