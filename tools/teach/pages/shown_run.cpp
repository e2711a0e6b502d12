// The format is JSON with one key for each field. An unreadable entry counts as missing, and the run is repeated.
#include "tools/teach/pages/shown_run.hpp"

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"

namespace orrery::tools {

using trace::Json;

namespace {

// Calls `field` with the name and the member of each field, in their order.
template <class Run, class Field>
void each_run_field(Run& run, Field&& field) {
  field("verdict", run.verdict);
  field("as_expected", run.as_expected);
  field("unexpected", run.unexpected);
  field("remark", run.remark);
  field("too_large", run.too_large);
  field("thumbnail", run.thumbnail);
  field("questions", run.questions);
  field("student", run.student);
  field("answers", run.answers);
  field("undrawn", run.undrawn);
  field("notes", run.notes);
  field("files", run.files);
}

Json json_of_image(const ShownImage& image) {
  return {{"path", image.path}, {"width", image.width}, {"height", image.height}};
}

ShownImage image_of_json(const Json& json) {
  return {json.at("path").get<std::string>(), json.at("width").get<std::uint64_t>(),
          json.at("height").get<std::uint64_t>()};
}

Json json_of_picture(const ShownPicture& picture) {
  Json figures = Json::array();
  for (const ShownFigure& figure : picture.figures)
    figures.push_back({{"image", json_of_image(figure.image)},
                       {"narrow", json_of_image(figure.narrow)},
                       {"alt", figure.alt},
                       {"bytes", figure.bytes}});
  return {{"view", picture.view}, {"figures", figures}};
}

ShownPicture picture_of_json(const Json& json) {
  ShownPicture picture{json.at("view").get<std::string>(), {}};
  for (const Json& figure : json.at("figures"))
    picture.figures.push_back({image_of_json(figure.at("image")), image_of_json(figure.at("narrow")),
                               figure.at("alt").get<std::string>(), figure.at("bytes").get<std::uint64_t>()});
  return picture;
}

}  // namespace

std::string text_of(const ShownRun& run) {
  Json json = Json::object();
  each_run_field(run, [&](const char* name, const auto& value) { json[name] = value; });
  json["pictures"] = Json::array();
  for (const ShownPicture& picture : run.pictures) json["pictures"].push_back(json_of_picture(picture));
  return trace::line_of(json);
}

std::optional<ShownRun> shown_run(std::string_view text) {
  try {
    const Json json = scenario::parse_json(text);
    ShownRun run;
    each_run_field(run, [&](const char* name, auto& value) { json.at(name).get_to(value); });
    for (const Json& picture : json.at("pictures")) run.pictures.push_back(picture_of_json(picture));
    return run;
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

}  // namespace orrery::tools
