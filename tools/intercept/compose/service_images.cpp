// An image that the project builds is never pulled: in a registry, its name may belong to anyone.
#include "tools/intercept/compose/service_images.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/intercept/compose/images.hpp"
#include "tools/intercept/compose/long_syntax.hpp"
#include "tools/intercept/images/engines.hpp"
#include "tools/intercept/images/references.hpp"

namespace orrery::tools {
namespace {

std::string full_reference(const std::string& written) {
  const auto reference = programs::image_store::parse_reference(written);
  return reference ? reference->full() : written;
}

/// The source for each service that --image names. A service's name takes precedence over a reference.
std::map<std::string, std::string> overridden_sources(const std::vector<Service>& services,
                                                      const std::vector<std::string>& overrides) {
  std::map<std::string, std::string> sources;
  for (const std::string& each : overrides) {
    const std::size_t equals = each.find('=');
    if (equals == 0 || equals == std::string::npos || equals + 1 == each.size())
      throw BadInput(fmt::format("--image '{}': expected a service or an image, and its source: web=app.tar", each));
    const std::string name = each.substr(0, equals);
    std::vector<std::string> known;
    bool is_used = false;
    for (const Service& service : services) {
      known.insert(known.end(), {service.name, service.image});
      if (service.name != name && full_reference(service.image) != full_reference(name)) continue;
      if (service.name == name || !sources.contains(service.name)) sources[service.name] = each.substr(equals + 1);
      is_used = true;
    }
    if (!is_used)
      throw BadInput(
          fmt::format("--image: no service has the name or image \"{}\"{}", name, did_you_mean(name, known)));
  }
  return sources;
}

/// The reasons in an error of load_image(), without its advice.
std::string reasons_of_failed_load(std::string_view message) {
  const std::vector<std::string_view> lines = lines_of(message);
  std::vector<std::string_view> reasons;
  for (std::size_t i = 1; i < lines.size() && lines[i].starts_with(' '); ++i) reasons.push_back(trimmed(lines[i]));
  return reasons.empty() ? std::string(lines.front()) : fmt::format("{}", fmt::join(reasons, "; "));
}

/// Empty if it can be built here.
std::string why_not_buildable(const ImageBuild& build) {
  if (!build.other_keys.empty()) return fmt::format("only Compose can apply `build.{}`", build.other_keys.front());
  if (std::error_code ignored; !is_remote_context(build.context) && !std::filesystem::exists(build.dockerfile, ignored))
    return "its Dockerfile does not exist";
  return programs::container_engine().empty() ? "neither Docker nor Podman works here" : "";
}

void build_image_of(const Service& service) try {
  const ImageBuild build = service.resolved().build.value();
  programs::build_image(service.image, build.context, build.dockerfile, build.arguments, build.target);
} catch (const BadInput& error) {
  throw BadInput(service.references->variables().masked(error.what()));  // it quotes the command
}

class ImageFinder {
 public:
  ImageFinder(const std::vector<Service>& services, const ImageRequest& request, std::vector<LeftOut>& left_out)
      : services_(services), request_(request), left_out_(left_out) {}

  const ServiceImage& image_of(const Service& service) {
    const std::string reference = full_reference(service.image);
    const auto [found, is_new] = by_reference_.try_emplace(reference);
    ServiceImage& image = found->second;
    if (!is_new) return image;
    const auto builder = std::ranges::find_if(
        services_, [&](const Service& each) { return each.build && full_reference(each.image) == reference; });
    const Service& owner = builder == services_.end() ? service : *builder;
    if (owner.build) image.build_command = fmt::format("{} build {}", request_.compose_command, shell_word(owner.name));
    image.why_not = request_.only_overrides ? "--no-images was given" : make_available(owner);
    if (image.why_not.empty()) load_reference(owner.image, image);
    if (!image.loaded) add_instructions(owner.image, image);
    return image;
  }

 private:
  /// Builds the image if that is needed. Returns why it must not be loaded, or nothing.
  std::string make_available(const Service& service) {
    if (!service.build)
      return service.may_pull || programs::is_image_local(service.image) ? "" : "its `pull_policy` is never";
    const ImageBuild& build = *service.build;
    std::string why_not = why_not_buildable(build);
    if (why_not.empty())
      build_image_of(service);
    else if (programs::is_image_local(service.image))
      leave_out(left_out_, "`build`", service.name, "an existing image is used, because " + why_not);
    else
      return why_not;
    return "";
  }

  static void load_reference(const std::string& reference, ServiceImage& image) {
    std::error_code ignored;
    const bool could_be_path = std::filesystem::exists(reference.substr(0, reference.find_first_of(":/")), ignored);
    image.source = could_be_path ? "docker://" + reference : reference;
    try {
      image.loaded = programs::load_image(image.source);
    } catch (const BadInput& error) {
      image.why_not = reasons_of_failed_load(error.what());
    }
  }

  void add_instructions(const std::string& reference, ServiceImage& image) {
    std::string archive = fmt::format("{}.tar", short_image_name(reference));
    for (int i = 2; !archives_.insert(archive).second; ++i)
      archive = fmt::format("{}-{}.tar", short_image_name(reference), i);
    // Without a tag, `docker save` would write every version of the image.
    const bool has_tag = reference.find(':', reference.rfind('/') + 1) != std::string::npos;
    const std::string tagged = has_tag ? reference : reference + ":latest";
    const std::string pull = "docker pull --platform linux/amd64 " + shell_word(tagged);
    image.save_command =
        fmt::format("{} && docker save -o {} {}", image.build_command.empty() ? pull : image.build_command,
                    shell_word(archive), shell_word(tagged));
    image.option = "--image " + shell_word(fmt::format("{}={}", tagged, archive));
  }

  const std::vector<Service>& services_;
  const ImageRequest& request_;
  std::vector<LeftOut>& left_out_;
  std::map<std::string, ServiceImage> by_reference_;
  std::set<std::string> archives_;
};

}  // namespace

ServiceImages get_service_images(const std::vector<Service>& services, const ImageRequest& request,
                                 std::vector<LeftOut>& left_out) {
  ServiceImages result;
  for (const auto& [service, source] : overridden_sources(services, request.overrides))
    result[service] = {programs::load_image(source), source};
  ImageFinder finder(services, request, left_out);
  for (const Service& service : services)
    if (!service.image.empty() && !result.contains(service.name)) result[service.name] = finder.image_of(service);
  return result;
}

}  // namespace orrery::tools
