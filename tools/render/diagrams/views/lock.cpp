// Belief against actual state. A client's lane shows the locks that it believes it holds, a server's lane what it
// granted, and a resource's lane what it accepted and rejected. A belief that outlasts its grant is stale.
#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/views/bars.hpp"
#include "tools/render/events/handovers.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

class LockLanes {
 public:
  explicit LockLanes(const ViewInput& input) : input_(input), intervals_(kept_intervals(input.run)) {
    keep_cited_subjects();
    choose_window();
    for (const Interval& grant : input.header.rank ? intervals_of(input.run.trace) : intervals_)
      if (is_grant(grant)) grants_[{grant.whom, grant.of}].push_back({grant.from, grant.to});
    std::erase_if(intervals_, [&](const Interval& each) { return !panel_.window.meets(each); });
    for (const Interval& interval : intervals_) {
      if (is_value(interval)) resources_.insert(interval.by);
      if (!kind(interval).truth && !is_value(interval)) do_beliefs_conflict_ |= rival_of(interval) != nullptr;
      if (interval.whom != input.name(interval.node)) inner_clients_.emplace(interval.whom, inner_clients_.size());
      if (!is_grant(interval)) continue;
      locks_.insert(interval.of);
      for (const auto& [field, value] : terms_of(interval)) term_values_[field].insert(value);
    }
    for (Index index = 0; index < input.run.trace.records.size(); ++index) {
      const FactObserved* const fact = fact_at(index);
      if (fact != nullptr && panel_.window.contains(record(index).time) &&
          std::ranges::count(input.header.refusals, fact->type) > 0)
        refusals_[record(index).node.value()].push_back(index);
    }
  }

  Scene take_scene() {
    add_node_lanes(choose_nodes());
    add_value_lanes();
    add_overlap_lane();
    add_violations();
    add_arrows();
    const std::set<std::size_t> involved = involved_nodes();
    std::vector<std::size_t> hidden = input_.nodes;
    std::erase_if(hidden, [&](std::size_t node) { return lanes_.contains(node) || !involved.contains(node); });
    std::vector<std::string> omitted;
    if (!hidden.empty()) omitted.push_back(node_list_text(input_, hidden));
    Scene scene = bar_scene(input_, std::move(panel_), omitted);
    // A violation cites most bars. What went wrong is a message or the end of a grant, so only those stand out.
    for (SpanMark& bar : std::get<LanePanel>(scene.parts.front().panel).spans) bar.mark.is_highlighted = false;
    for (ArrowMark& arrow : std::get<LanePanel>(scene.parts.front().panel).arrows) color_by_client(arrow.mark);
    return scene;
  }

 private:
  [[nodiscard]] const TraceInterval& kind(const Interval& each) const { return input_.header.intervals[each.kind]; }
  /// Whether it is the content of a resource.
  [[nodiscard]] bool is_value(const Interval& each) const { return kind(each).ends.empty(); }
  [[nodiscard]] bool is_grant(const Interval& each) const { return kind(each).truth && !is_value(each); }
  [[nodiscard]] const TraceRecord& record(Index index) const { return input_.run.trace.records[index]; }
  [[nodiscard]] const FactObserved* fact_at(Index index) const {
    return index == none ? nullptr : std::get_if<FactObserved>(&record(index).what);
  }

  /// The color of a client's beliefs, grants and messages.
  [[nodiscard]] Style client_style(std::size_t client) const {
    const auto earlier = std::span(input_.model.nodes).first(client);
    return {Tone::owner,
            static_cast<std::size_t>(std::ranges::count(earlier, input_.model.nodes[client].kind, &TraceNode::kind))};
  }

  void color_by_client(Mark& message) const {
    const TraceRecord& send = record(message.records.front());
    const auto* const sent = std::get_if<Sent>(&send.what);
    if (sent == nullptr || sent->refusal) return;
    for (const std::size_t node : {sent->to, send.node.value()})
      if (input_.model.is_client(node)) message.style = client_style(node);
  }

  [[nodiscard]] Style holder_style(const Interval& bar) const {
    const auto inner = inner_clients_.find(bar.whom);
    return inner == inner_clients_.end() ? client_style(bar.node) : Style{Tone::owner, inner->second};
  }

  /// A failure among many locks and resources is about those that it cites.
  void keep_cited_subjects() {
    constexpr std::size_t subjects_max = 3;
    std::set<std::string> all;
    std::set<std::string> cited;
    for (const Interval& each : intervals_) {
      all.insert(each.of);
      for (const KeyEvent& key : input_.key_events)
        if (key.is_cited && key.at.time == each.from && key.node == each.by) cited.insert(each.of);
    }
    if (all.size() > subjects_max && !cited.empty())
      std::erase_if(intervals_, [&](const Interval& each) { return !cited.contains(each.of); });
  }

  void choose_window() {
    const std::size_t changes_max = input_.options.size == PageSize::slide ? 60 : 120;
    std::vector<TraceTime> changes = times_of_changes(intervals_);
    if (changes.size() > 4 * changes_max) {
      panel_.window = limited_window(input_, std::move(changes), changes_max);
      return;
    }
    for (const Operation& each : input_.model.operations) changes.insert(changes.end(), {each.from, each.to});
    panel_.window = focused_window(input_, std::move(changes));
  }

  /// Those that hold, grant, refuse or fail, and the serving nodes that clients ask.
  [[nodiscard]] std::set<std::size_t> involved_nodes() const {
    std::set<std::size_t> nodes;
    for (const Interval& interval : intervals_) nodes.insert({interval.by, interval.node});
    for (const auto& entry : refusals_) nodes.insert(entry.first);
    for (const StatusSpan& status : input_.model.statuses)
      if (panel_.window.meets(status)) nodes.insert(status.node);
    std::set<std::size_t> serving;
    for (const FaceMark& face : input_.model.faces)
      if (face.style == RoleStyle::active) serving.insert(face.node);
    for (const Flight& flight : input_.model.flights)
      if (input_.model.is_client(flight.from) && serving.contains(flight.to) && panel_.window.contains(flight.sent))
        nodes.insert({flight.from, flight.to});
    return nodes;
  }

  /// Moves the clients that have messages among the entries to the middle, so that their arrows cross no bars.
  void put_senders_inside(std::vector<std::size_t>& clients) const {
    std::map<std::size_t, std::size_t> messages;
    for (const KeyEvent& key : input_.key_events)
      for (const Index event : key.occurrences)
        if (input_.graph.is(event, Event::Kind::message))
          for (const std::size_t node : {input_.graph.flight(event).from, input_.graph.flight(event).to})
            messages[node] = 1;
    std::vector<std::size_t> sorted = clients;
    sort_stably(sorted, std::greater(), [&](std::size_t node) { return messages[node]; });
    const std::size_t above = (clients.size() + 1) / 2;
    for (std::size_t i = 0; i < sorted.size(); ++i) clients[i % 2 == 0 ? above - 1 - i / 2 : above + i / 2] = sorted[i];
  }

  /// From top to bottom: half of the clients, the servers, the other clients and the resources. That keeps arrows
  /// short.
  [[nodiscard]] std::vector<std::size_t> choose_nodes() const {
    constexpr std::size_t clients_max = 6;
    const std::set<std::size_t> involved = involved_nodes();
    const bool are_named = !input_.options.nodes.empty();
    std::vector<std::size_t> clients;
    std::vector<std::size_t> servers;
    std::vector<std::size_t> resources;
    for (const std::size_t node : input_.nodes)
      if (are_named || involved.contains(node))
        (input_.model.is_client(node) ? clients : resources_.contains(node) ? resources : servers).push_back(node);
    if (!are_named) clients.resize(std::min(clients.size(), clients_max));
    const auto middle = clients.begin() + (std::ssize(clients) + 1) / 2;
    if (input_.has_entries && clients.size() > 2) put_senders_inside(clients);
    clients.insert(middle, servers.begin(), servers.end());
    clients.insert(clients.end(), resources.begin(), resources.end());
    return clients;
  }

  /// On a crowded slide, servers with equal bars share a lane.
  void add_node_lanes(const std::vector<std::size_t>& nodes) {
    constexpr std::size_t lanes_on_slide = 6;
    const bool is_crowded =
        input_.options.size == PageSize::slide && input_.options.nodes.empty() && nodes.size() > lanes_on_slide;
    std::map<Index, std::vector<std::size_t>> sharing;
    Index first_server = none;
    for (const std::size_t node : nodes) {
      Index lane = add_required_lane(panel_, input_.name(node), node);
      fill_lane(lane, node);
      if (is_crowded && !input_.model.is_client(node) && !resources_.contains(node)) {
        first_server = std::min(first_server, lane);
        lane = merge_last_lane(panel_, first_server);
      }
      lanes_[node] = lane;
      sharing[lane].push_back(node);
      panel_.lanes[lane].name.text = node_list_text(input_, sharing[lane]);
    }
  }

  void fill_lane(Index lane, std::size_t node) {
    for (const Interval& interval : intervals_) {
      if (interval.by != node || is_value(interval)) continue;
      if (is_grant(interval))
        add_grant(lane, interval);
      else if (kind(interval).wants)
        add_wait(lane, interval);
      else
        add_belief(lane, interval);
    }
    if (!input_.model.is_client(node) && !input_.header.log) add_quarantines(lane, node);
    add_status_overlays(panel_, input_.model, lane);
    for (const Index refusal : refusals_[node])
      panel_.points.push_back(
          {{fact_at(refusal)->label, {Tone::decision}, {refusal}}, lane, {record(refusal).time, refusal}, Symbol::dot});
  }

  /// Whether the message extended a lease, which explains why a bar is longer than that.
  [[nodiscard]] bool renews(const Flight& flight) const {
    if (input_.header.renewals.empty() || flight.fate != Fate::delivered) return false;
    return std::ranges::any_of(
        records_of_event(input_, flight.ended, record(flight.end_record).event), [&](Index each) {
          return fact_at(each) != nullptr && std::ranges::count(input_.header.renewals, fact_at(each)->type) > 0;
        });
  }

  /// The renewals, and those explanations that the bars do not imply: what is lost, slow, or no part of a bar's
  /// operation.
  void add_arrows() {
    constexpr std::size_t renewals_max = 40;
    const EventGraph& graph = input_.graph;
    std::set<Index> expressed;
    for (const SpanMark& span : panel_.spans) expressed.insert(span.mark.records.begin(), span.mark.records.end());
    std::vector<Index> renewals;
    for (Index event = 0; event < graph.events.size() && !input_.has_entries; ++event) {
      if (!graph.is(event, Event::Kind::message) || !input_.allows(event)) continue;
      const Flight& flight = graph.flight(event);
      if (!lanes_.contains(flight.from) || !lanes_.contains(flight.to) || !panel_.window.contains(flight.sent) ||
          input_.model.is_client(flight.from) == input_.model.is_client(flight.to))
        continue;
      const Index invoke = graph.events[event].invoke;
      const bool is_own = invoke != none && !expressed.contains(graph.events[invoke].record) &&
                          input_.model.is_client(flight.from) && resources_.contains(flight.to);
      const bool is_unusual = flight.fate == Fate::lost ||
                              (flight.fate == Fate::delivered && !is_brief(panel_, {flight.sent, flight.ended}));
      const bool is_of_key_event = is_own && std::ranges::count(input_.key_events, invoke, &KeyEvent::event) > 0;
      if (is_of_key_event || (input_.explanations.contains(event) && (is_own || is_unusual)))
        add_arrow(event, true);
      else if (renews(flight))
        renewals.push_back(event);
    }
    if (renewals.size() > renewals_max) return;
    std::set<std::size_t> labeled;
    for (const Index event : renewals) add_arrow(event, labeled.insert(graph.flight(event).from).second);
  }

  /// The request of an operation stands for its invocation, and for a rejection that the resource's lane shows.
  void add_arrow(Index event, bool is_labeled) {
    const Flight& flight = input_.graph.flight(event);
    ArrowMark arrow = arrow_of(input_.model, flight, lanes_.at(flight.from), lanes_.at(flight.to));
    if (flight.fate == Fate::lost) arrow.mark.text += " (lost)";
    if (!is_labeled) arrow.mark.text.clear();
    if (const Index invoke = input_.graph.events[event].invoke; invoke != none && resources_.contains(flight.to)) {
      const Operation& operation = input_.graph.operation(invoke);
      arrow.mark.records.push_back(operation.record);
      if (operation.outcome == OperationPhase::fail) arrow.mark.records.push_back(operation.end_record);
    }
    const auto twin = std::ranges::find_if(panel_.arrows, [&](const ArrowMark& other) {
      return other.from == arrow.from && other.to == arrow.to && other.sent.time == arrow.sent.time &&
             other.fate == arrow.fate;
    });
    if (twin == panel_.arrows.end())
      panel_.arrows.push_back(std::move(arrow));
    else  // its receivers share a lane
      std::ranges::copy(arrow.mark.records, std::back_inserter(twin->mark.records));
  }

  void add_state_changes(Mark& mark, TraceTime time, std::uint64_t event) const {
    for (const Index index : records_of_event(input_, time, event))
      if (std::holds_alternative<FaceChanged>(record(index).what)) mark.records.push_back(index);
  }

  /// The text fields of the fact that begins a grant or a belief, other than its lock and its holder.
  [[nodiscard]] std::map<std::string, std::string> terms_of(const Interval& grant) const {
    std::map<std::string, std::string> terms;
    const FactObserved* const fact = fact_at(opening_fact(input_, grant));
    const nlohmann::ordered_json body = fact == nullptr ? nlohmann::ordered_json() : fact->body.parse();
    for (const auto& [field, value] : body.items())
      if (value.is_string() && field != kind(grant).of && field != kind(grant).whom)
        terms[field] = value.get<std::string>();
    return terms;
  }

  /// Its text adds durations, and what distinguishes it from other grants: "L granted to c1, shared, lease 10s". On a
  /// lane with many grants, all say only "c1, shared".
  void add_grant(Index lane, const Interval& grant) {
    std::string holder = grant.whom;
    std::string durations;
    for (const auto& [field, value] : terms_of(grant)) {
      if (value.find_first_of("0123456789") == 0)
        durations += fmt::format(", {} {}", field, value);
      else if (!value.empty() && term_values_[field].size() > 1)
        holder += ", " + value;
    }
    // A name inside a short bar is clearer than a sentence beside it, where it may seem to belong to its neighbor.
    const Mark mark{.text = fmt::format("{} granted to {}{}", grant.of, holder, durations),
                    .style = holder_style(grant),
                    .short_text = (locks_.size() > 1 ? grant.of + ": " : "to ") + holder};
    panel_.spans.push_back(interval_bar(input_, grant, lane, mark));
    if (const Index end = closing_fact(input_, grant); end != none && panel_.window.contains(grant.to))
      if (Mark reason = reason_for_end(grant, end); !reason.text.empty())
        panel_.points.push_back({std::move(reason), lane, {grant.to, end}, Symbol::tick});
  }

  /// Its text is empty if the holder released the lock.
  [[nodiscard]] Mark reason_for_end(const Interval& grant, Index end) const {
    Mark mark{grant.last_words, {Tone::decision}, {end}};
    if (!mark.text.empty()) return mark;
    const std::string& holder = grant.whom;
    for (const Index index : records_of_event(input_, grant.to, grant.to_event)) {
      const FactObserved* const fact = fact_at(index);
      if (fact != nullptr && !fact->label.empty() && fact->type != kind(grant).begins &&
          fact->body.member(kind(grant).whom) == holder)
        return {fmt::format("{} ({})", fact->label, holder), mark.style, {index, end}};
    }
    return mark;
  }

  /// The bar also stands for the client's changes of role, and for the operations on its lock that begin during it.
  void add_client_bar(Index lane, const Interval& interval, Mark mark) {
    SpanMark& bar = panel_.spans.emplace_back(interval_bar(input_, interval, lane, std::move(mark)));
    add_state_changes(bar.mark, interval.from, interval.from_event);
    add_state_changes(bar.mark, interval.to, interval.to_event);
    const std::vector<Operation>& all = input_.model.operations;
    for (auto each = std::ranges::lower_bound(all, interval.from, {}, &Operation::from);
         each != all.end() && each->from <= interval.to; ++each) {
      const bool is_after_loss = each->from == interval.to && !interval.last_words.empty();
      if (each->node == interval.node && !is_after_loss &&
          std::get<OperationStep>(record(each->record).what).key == interval.of)
        bar.mark.records.push_back(each->record);
    }
    if (const Index end = bar.to.record;
        end != none && !kind(interval).wants && !interval.last_words.empty() && panel_.window.contains(interval.to))
      panel_.points.push_back({{interval.last_words, {Tone::decision}, {end}}, lane, bar.to, Symbol::text});
  }

  void add_wait(Index lane, const Interval& wait) {
    Mark mark{.text = "waits for " + wait.of, .style = {Tone::pending}, .short_text = "waits"};
    if (is_brief(panel_, {wait.from, wait.to})) mark = {.style = mark.style};
    add_client_bar(lane, wait, std::move(mark));
  }

  /// A bar says "believes" where that is not the truth: after its grant, or if two beliefs violate a property.
  void add_belief(Index lane, const Interval& belief) {
    std::optional<TraceTime> granted_until;
    for (const TimeSpan& grant : grants_[{belief.whom, belief.of}])
      if (grant.meets(belief)) granted_until = std::max(granted_until.value_or(0), grant.to);
    const std::string words = belief.words.empty() ? "holds " + belief.of : belief.words;
    const std::map<std::string, std::string> terms = terms_of(belief);
    add_client_bar(lane, belief,
                   {.text = (do_beliefs_conflict_ ? "believes: " : "") + words,
                    .style = holder_style(belief),
                    .short_text = terms.contains("token") ? "token " + terms.at("token") : "holds"});
    if (!granted_until || *granted_until >= std::min(belief.to, panel_.window.to)) return;
    const Instant end = std::exchange(panel_.spans.back().to, {*granted_until});
    const Mark stale{.text = "still believes it: stale", .style = {Tone::bad}, .short_text = "stale"};
    panel_.spans.push_back({stale, lane, {*granted_until}, end});
  }

  /// A server without a log may grant nothing for a while after it restarts.
  void add_quarantines(Index lane, std::size_t node) {
    const auto first = std::ranges::find(input_.model.faces, node, &FaceMark::node);
    for (const RoleSpan& span : role_spans(input_.model)) {
      const FaceMark& face = *span.face;
      const auto restarts = [&](const StatusSpan& down) { return down.node == node && down.to == span.from; };
      const auto is_during = [&](const Interval& each) {
        return each.by == node && each.from < span.to && span.from < each.to;
      };
      if (face.node != node || face.style != RoleStyle::idle || face.role == first->role ||
          !panel_.window.meets(span) || std::ranges::none_of(input_.model.statuses, restarts) ||
          std::ranges::any_of(intervals_, is_during))
        continue;
      const Mark mark{face.role + ": grants nothing", {Tone::muted}, {face.record}, 1, face.role};
      panel_.spans.push_back({mark, lane, {span.from, face.record}, {span.to}});
    }
  }

  /// If a violation occurs as the bar begins, or cites that time: the bar of another holder of its lock. Else null.
  [[nodiscard]] const Interval* rival_of(const Interval& bar) const {
    const auto is_about_start = [&](const ViolationMark& violation) {
      const auto& cited = std::get<ClaimViolated>(record(violation.record).what).times;
      return violation.event == bar.from_event || std::ranges::count(cited, static_cast<std::uint64_t>(bar.from)) > 0;
    };
    if (kind(bar).wants || is_value(bar) || std::ranges::none_of(input_.model.violations, is_about_start))
      return nullptr;
    const auto rival = std::ranges::find_if(intervals_, [&](const Interval& other) {
      return other.kind == bar.kind && other.of == bar.of && (other.whom != bar.whom || other.node != bar.node) &&
             other.from_event <= bar.from_event && (!other.ended || other.to > bar.from);
    });
    return rival == intervals_.end() ? nullptr : &*rival;
  }

  void add_overlap_lane() {
    const auto bar = std::ranges::find_if(intervals_, [&](const Interval& each) { return rival_of(each) != nullptr; });
    if (bar == intervals_.end()) return;
    const Interval& rival = *rival_of(*bar);
    const Mark mark{.text = fmt::format("{} and {} both hold {}", rival.whom, bar->whom, bar->of),
                    .style = {Tone::bad},
                    .detail = required};
    panel_.spans.push_back({mark, add_required_lane(panel_, "overlap"), {bar->from}, {std::min(bar->to, rival.to)}});
  }

  [[nodiscard]] bool notifies_several_clients(std::uint64_t event) const {
    return std::ranges::count_if(input_.model.flights, [&](const Flight& flight) {
             return record(flight.record).event == event && input_.model.is_client(flight.to);
           }) > 1;
  }

  /// The bars explain a violation that occurs as a second holder or a write begins.
  void add_violations() {
    for (const ViolationMark& violation : input_.model.violations) {
      const auto bar = std::ranges::find_if(intervals_, [&](const Interval& each) {
        return each.from_event == violation.event && (is_value(each) || rival_of(each) != nullptr);
      });
      if (bar == intervals_.end() && input_.options.is_view_automatic && notifies_several_clients(violation.event))
        throw std::invalid_argument("the violation is about messages, which bars do not show");
      if (bar == intervals_.end() || !lanes_.contains(bar->by)) continue;
      const Mark mark{.style = {Tone::harm}, .records = {violation.record}};
      panel_.points.push_back({mark, lanes_.at(bar->by), {violation.time, violation.record}, Symbol::stop});
    }
  }

  void add_value_lanes() {
    std::map<std::pair<std::size_t, std::string>, Index> lanes;  // by kind and resource
    for (const Interval& value : intervals_) {
      if (!is_value(value) || !lanes_.contains(value.by)) continue;
      const auto [lane, is_new] = lanes.try_emplace({value.kind, value.of});
      if (is_new) lane->second = add_required_lane(panel_, value.of.empty() ? kind(value).name : value.of);
      if (is_new && !is_brief(panel_, {panel_.window.from, value.from}))
        panel_.spans.push_back(
            {{.text = "nothing yet", .style = {Tone::muted}, .detail = 2}, lane->second, {0}, {value.from}});
      panel_.spans.push_back(interval_bar(input_, value, lane->second, {value.words}));
    }
  }

  const ViewInput& input_;
  std::vector<Interval> intervals_;                                              // those in the window
  std::map<std::pair<std::string, std::string>, std::vector<TimeSpan>> grants_;  // by holder and lock, at any server
  std::map<std::string, std::set<std::string>> term_values_;                     // by field
  std::map<std::size_t, std::vector<Index>> refusals_;                           // by node
  std::map<std::string, std::size_t> inner_clients_;                             // those that are no nodes, numbered
  std::set<std::string> locks_;
  std::set<std::size_t> resources_;
  std::map<std::size_t, Index> lanes_;  // by node
  bool do_beliefs_conflict_ = false;
  LanePanel panel_;
};

std::vector<Scene> lock_scenes(const ViewInput& input) {
  const auto is_held_by_belief = [](const TraceInterval& kind) {
    return !kind.truth && !kind.doubt && !kind.ends.empty();
  };
  if (input.header.intervals.empty() ||
      (input.options.needs_subject() && std::ranges::none_of(input.header.intervals, is_held_by_belief)))
    throw std::invalid_argument("this view needs a system that reports locks or leases, and this one does not");
  return {LockLanes(input).take_scene()};
}

}  // namespace

extern const View lock_view{
    .name = "lock",
    .help = "who believes it holds a lock, who really holds it, and which requests a resource accepted or rejected",
    .takes = " from to nodes ",
    .scenes = lock_scenes,
    .shows_consequences = true};

}  // namespace orrery::diagrams
