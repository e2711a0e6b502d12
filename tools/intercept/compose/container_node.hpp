// Translates the settings of a service that runs in its image into the options of a node.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/intercept/compose/program_node.hpp"
#include "tools/intercept/compose/service_images.hpp"

namespace orrery::tools {

/// Copies mounts as `volumes_from` says. An anonymous volume gets a name, so that it can be shared.
void apply_volumes_from(std::vector<Service>& services, const ServiceImages& service_images);

/// The entry point and the command that the container runs.
[[nodiscard]] std::vector<std::string> container_words(const Service& service, const programs::ImageConfig& image);

/// `here`: the directory that `{cwd}` will stand for. REQUIRES: the image is loaded. Throws BadInput if neither the
/// service nor its image has a command.
void configure_container(const Service& service, const ServiceImage& image, const std::filesystem::path& here,
                         ProgramNode& node, std::vector<LeftOut>& left_out);

}  // namespace orrery::tools
