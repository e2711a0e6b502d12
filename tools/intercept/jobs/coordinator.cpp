// A phase that is over hands on to the next within the same call, so no time passes between them.
#include "tools/intercept/jobs/coordinator.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/base/input/host.hpp"
#include "tools/intercept/checks/answer_service.hpp"
#include "tools/intercept/containers/container.hpp"
#include "tools/intercept/linux/containers/image_paths.hpp"
#include "tools/intercept/linux/fs/input_logging.hpp"
#include "tools/intercept/nodes/node.hpp"
#include "tools/intercept/nodes/placeholders.hpp"

namespace orrery::programs {
namespace {

/// The option `ready` may say "none" to disable the health check of an image.
std::string ready_command(const Config& config, NodeId node) {
  const std::string& line = config.plans.at(node).ready;
  return line == "none" ? "" : filled_in(line, config, node);
}

}  // namespace

std::string unfinished_driver_text(const WorldView& world, NodeId driver) {
  return fmt::format(R"(the driver {} did not end within "duration", so any checks at its end did not run)",
                     world.name(driver));
}

Coordinator::Coordinator(const Config& config, ClientAnswers& answers, RunNotes& notes)
    : config_(config), answers_(answers), notes_(notes) {
  for (const auto& [node, plan] : config.plans) {
    members_.emplace(node, Member{&plan, Readiness(node, ready_command(config, node), config.own.at(node))});
    if (plan.image.empty()) add_test_commands(node, nullptr);
    is_active_ = is_active_ || plan.kind != NodeKind::server || !plan.ready.empty() || !plan.waits_for.empty() ||
                 !plan.image.empty() || config.own.at(node).restart != RestartPolicy::no ||
                 !config.own.at(node).missing_image.empty();
    has_final_ = has_final_ || plan.kind == NodeKind::final || plan.is_probe() || !plan.test_commands.empty();
  }
  awaits_setup_message_ = config.options.wait_for_setup;
  has_rolling_restart_ = std::ranges::any_of(config.faults, &MachineFault::rolling);
  is_active_ = is_active_ || has_final_ || has_rolling_restart_ || config.options.faulty_until_ready ||
               awaits_setup_message_ || config.options.count_from_setup;
}

void Coordinator::use_container(NodeId node, const Container& container) {
  std::string check = ready_command(config_, node);
  if (config_.plans.at(node).ready.empty()) check = line_for_arguments(container.image->config.health_check);
  const Duration port_timeout = container.will_listen ? config_.own.at(node).port_timeout : Duration(0);
  members_.at(node).readiness = Readiness(node, std::move(check), config_.own.at(node), port_timeout);
}

void Coordinator::add_test_commands(NodeId node, const Places* in_image) {
  const std::string& given = config_.plans.at(node).test_commands;
  if (given.empty()) return;
  const std::filesystem::path directory = filled_in(given, config_, node);
  if (in_image == nullptr) {
    const FixedPaths paths;
    return tests_.add_directory(node, paths.fixed(tools::project_directory() / directory),
                                [&](const std::string& path) {
                                  log_host_file(paths.real(path));
                                  return tools::host_path(paths.real(path));
                                });
  }
  try {
    tests_.add_directory(
        node, config_.containers.at(node)->working_directory / directory,
        [&](const std::string& path) { return in_image->original(canonical_in_image(*in_image->image, path)); });
  } catch (const OptionError& error) {
    throw tools::BadInput(
        fmt::format("\"test_commands\", in the image of {}: {}", config_.names[node.value], error.what()));
  }
}

void Coordinator::renew_check(NodeId node) {
  if (std::string check = ready_command(config_, node); !check.empty())
    members_.at(node).readiness = Readiness(node, std::move(check), config_.own.at(node));
}

bool Coordinator::is_ready(NodeId node) const {
  const Member& member = members_.at(node);
  return member.plan->kind != NodeKind::server || member.readiness.is_ready();
}

bool Coordinator::boot(NodeId node, std::uint64_t seed) {
  if (!std::exchange(has_seed_, true) && !tests_.empty()) tests_.choose_template(seed);
  static_cast<void>(orders_.take(node));  // they were meant for its last start
  tests_.lose_commands_of(node);
  Member& member = members_.at(node);
  if (member.plan->is_probe()) return probes_.is_running(node);
  member.readiness.restart();
  const bool is_server = member.plan->kind == NodeKind::server;
  if (member.state == State::restarting ||
      (is_server && (member.state == State::ended || member.plan->waits_for.empty())))
    member.state = State::running;
  return member.state == State::running;
}

void Coordinator::ended(NodeId node) {
  members_.at(node).state = State::ended;
  tests_.lose_commands_of(node);
}

void Coordinator::will_restart(NodeId node) {
  Member& member = members_.at(node);
  if (member.state == State::running) member.state = State::restarting;
  member.readiness.restart();
  tests_.lose_commands_of(node);
}

void Coordinator::command_ended(NodeId node, Ticket ticket, int status, const std::string& output) {
  members_.at(node).readiness.command_ended(ticket, status, output);
  tests_.command_ended(ticket);
}

bool Coordinator::is_done(NodeId node) const {
  const Member& member = members_.at(node);
  return member.state == State::ended || member.state == State::stopped || member.readiness.is_ready();
}

bool Coordinator::all_done(NodeKind kind) const {
  return std::ranges::all_of(members_,
                             [&](const auto& each) { return each.second.plan->kind != kind || is_done(each.first); });
}

void Coordinator::start_those_due(NodeKind kind) {
  for (auto& [node, member] : members_) {
    if (member.plan->kind != kind || member.state != State::waiting) continue;
    // Only the setup waits for servers: later, a fault may have made them unready, and that is part of the test.
    const bool is_due = std::ranges::all_of(member.plan->waits_for, [&](NodeId other) {
      return is_done(other) || (phase_ != Phase::setup && members_.at(other).plan->kind == NodeKind::server);
    });
    if (!is_due) continue;
    member.state = State::running;
    orders_.add(node, {Order::Kind::start});
  }
}

void Coordinator::poll_server(const WorldView& world, NodeId server, Duration now) {
  Member& member = members_.at(server);
  if (member.state != State::running || member.readiness.is_ready() || !world.up(server)) return;
  const Node& node = *world.process(server).as<Node>();
  const bool listens = std::ranges::any_of(
      node.ports(), [&](std::uint16_t port) { return member.plan->image.empty() || node.is_reachable_at(port); });
  member.readiness.poll(now, listens, orders_);
  next_poll_ = std::min(next_poll_, member.readiness.next_time());
}

void Coordinator::poll_servers(const WorldView& world, Duration now) {
  for (const NodeId server : config_.servers) poll_server(world, server, now);
}

/// The others may have evicted a server that was paused or partitioned, so it has to pass its check again.
void Coordinator::poll_recovering_servers(const WorldView& world, Duration now) {
  for (const NodeId server : config_.servers) {
    const auto reached =
        std::ranges::count_if(config_.servers, [&](NodeId peer) { return !world.parted(server, peer); });
    if (reached > std::ssize(config_.servers) / 2)
      poll_server(world, server, now);
    else
      members_.at(server).readiness.doubt();
  }
}

bool Coordinator::run_setup(const WorldView& world, Duration now) {
  poll_servers(world, now);
  start_those_due(NodeKind::server);
  start_those_due(NodeKind::setup);
  const bool is_set_up =
      probes_.has_begun() || (all_done(NodeKind::server) && all_done(NodeKind::setup) && !awaits_setup_message_ &&
                              (tests_.empty() || tests_.run_first(orders_)));
  return is_set_up && probes_.run(Probes::Stage::before, now, orders_);
}

bool Coordinator::run_test(const WorldView& world, const Progress& progress) {
  if (config_.options.faulty_until_ready)
    poll_recovering_servers(world, progress.now);
  else if (has_rolling_restart_)
    poll_servers(world, progress.now);
  start_those_due(NodeKind::driver);
  probes_.run(Probes::Stage::during, progress.now, orders_);
  const bool tests_are_done = tests_.empty() || (!progress.time_is_up && tests_.drive(world, progress.now, orders_));
  return has_final_ && progress.faults_healed &&
         (progress.time_is_up || (tests_are_done && all_done(NodeKind::driver)));
}

void Coordinator::begin_recovery(const WorldView& world, Duration now) {
  for (auto& [node, member] : members_) {
    member.readiness.doubt();
    if (member.plan->kind != NodeKind::driver || member.state == State::ended) continue;
    member.state = State::stopped;
    member.hang = hang_of(world, node, answers_, now);
    orders_.add(node, {Order::Kind::stop});
  }
}

bool Coordinator::wind_down_tests(const WorldView& world) {
  for (const NodeId server : config_.servers)
    if (!world.up(server)) tests_.lose_commands_of(server);
  return tests_.empty() || tests_.wind_down(orders_);
}

bool Coordinator::run_recovery(const WorldView& world, const Progress& progress) {
  static_cast<void>(wind_down_tests(world));
  if (!probes_.empty()) {
    const bool have_succeeded = probes_.run(Probes::Stage::after, progress.now, orders_);
    deadline_ = probes_.deadline();
    return have_succeeded || (progress.now >= deadline_ && probes_.leave_undecided(progress.now, orders_));
  }
  if (config_.options.final_after == FinalAfter::ready || progress.now >= progress.recovery_end) return true;
  next_poll_ = progress.recovery_end;
  return false;
}

bool Coordinator::awaits_server(const WorldView& world, NodeId server, Duration now) {
  // A server that is down now stays down.
  if (is_done(server) || !world.up(server) || world.process(server).as<Node>()->is_terminated()) return false;
  if (members_.at(server).readiness.has_check()) return true;
  // That it has to listen again is a guess: it may have become a standby.
  if (!probes_.empty()) return false;
  if (notes_.is_promoted(doubts::not_ready)) return true;
  const Duration half_time = deadline_ - config_.options.final_timeout / 2;
  if (now < half_time)
    next_poll_ = std::min(next_poll_, half_time);
  else
    notes_.raise(doubts::not_ready, server,
                 fmt::format("the final checks started although {} listened on no port", world.name(server)));
  return now < half_time;
}

bool Coordinator::run_readiness(const WorldView& world, Duration now) {
  const bool tests_are_done = wind_down_tests(world);
  poll_servers(world, now);
  return tests_are_done &&
         std::ranges::none_of(config_.servers, [&](NodeId server) { return awaits_server(world, server, now); });
}

bool Coordinator::run_final(const WorldView& world) {
  start_those_due(NodeKind::final);
  const bool tests_are_done = tests_.empty() || tests_.run_last(world, orders_);
  // A request of a final check may just have caused one.
  const auto has_crash = [&](NodeId node) {
    return world.up(node) && world.process(node).as<Node>()->has_unreported_crash();
  };
  return tests_are_done && all_done(NodeKind::final) && std::ranges::none_of(config_.servers, has_crash);
}

Phases::Requests Coordinator::advance(const WorldView& world, const Progress& progress) {
  next_poll_ = Duration::max();
  have_faults_started_ = progress.faults_started;
  if (phase_ == Phase::setup && run_setup(world, progress.now)) {
    phase_ = Phase::test;
    after_setup();
  }
  if (phase_ == Phase::test && run_test(world, progress)) {
    phase_ = Phase::recovery;
    if (const std::optional<Overdue> waiting = answers_.never_answered(world, progress.now);
        waiting && std::ranges::count(unfinished_drivers(), waiting->node) > 0)
      unanswered_ = waiting;
    begin_recovery(world, progress.now);
  }
  if (phase_ == Phase::recovery && run_recovery(world, progress)) {
    phase_ = Phase::readiness;
    deadline_ = progress.now + config_.options.final_timeout;
  }
  if (phase_ == Phase::readiness && run_readiness(world, progress.now)) phase_ = Phase::final;
  if (phase_ == Phase::final && run_final(world)) phase_ = Phase::over;
  if (phase_ == Phase::test && !has_final_ && config_.options.count_from_setup && progress.time_is_up)
    phase_ = Phase::over;
  Requests requests{orders_.take_nodes_to_wake()};
  if (phase_ == Phase::setup ? progress.time_is_up : phase_ != Phase::over && progress.now >= deadline_) {
    requests.overdue = overdue(world, progress.now);
    phase_ = Phase::over;
  }
  return requests;
}

Duration Coordinator::next_time() const {
  return std::min({deadline_, next_poll_, phase_ == Phase::over ? Duration::max() : probes_.next_time(),
                   phase_ == Phase::test && !tests_.empty() ? tests_.next_time() : Duration::max()});
}

std::string Coordinator::blame(const WorldView& world, NodeId job, const Hang& hang) {
  notes_.blame(job, signature_of_line(fmt::format("{} does not end: {}", world.name(job), hang.cause)));
  return hang.description;
}

std::optional<Phases::Overdue> Coordinator::overdue_probe() {
  if (phase_ == Phase::setup)
    return probes_.blame(jobs_finish_property, R"(did not succeed within "duration", before any fault)");
  if (!have_faults_started_)
    return probes_.blame(recovers_property,
                         "must be repeatable, but did not succeed again although no fault had fired");
  return probes_.blame(recovers_property,
                       fmt::format(R"(did not succeed again within {} ("recovery_timeout") after the faults)",
                                   print_duration(config_.options.recovery_timeout)));
}

Phases::Overdue Coordinator::overdue(const WorldView& world, Duration now) {
  if (const std::optional<Overdue> probe = overdue_probe()) return *probe;
  const std::string what = phase_ == Phase::setup ? std::string(R"(the setup did not finish within "duration")")
                                                  : fmt::format("the final checks did not finish within {}",
                                                                print_duration(config_.options.final_timeout));
  const auto because = [&](NodeId node, const std::string& reason) {
    return Overdue{jobs_finish_property, node, fmt::format("{}: {}", what, reason)};
  };
  for (const auto& [node, member] : members_) {
    const bool is_server = member.plan->kind == NodeKind::server;
    if (member.state == State::waiting || is_done(node) || (is_server && (phase_ == Phase::final || !world.up(node))))
      continue;
    const Node& program = *world.process(node).as<Node>();
    std::string reason = "has not started";
    if (is_server)
      reason = "is not ready, because " + member.readiness.why_not();
    else if (!program.wait_of_last_process().empty())
      reason = "is still running: it " + blame(world, node, hang_of(world, node, answers_, now));
    if (is_server && program.restarts() > 0) reason = fmt::format("is not ready after {} restarts", program.restarts());
    if (!program.deadlock().empty()) reason += fmt::format(" (deadlocked: {})", program.deadlock());
    if (!program.last_lines().empty()) reason += ". Last output: " + program.last_lines();
    return because(node, fmt::format("{} {}", world.name(node), reason));
  }
  if (const std::vector<std::string> commands = tests_.running(); !commands.empty())
    return because(no_node, fmt::format("{} did not end", fmt::join(commands, ", ")));
  return because(no_node,
                 awaits_setup_message_ ? "no program has reported that the setup is complete" : "they could not start");
}

std::optional<Phases::Overdue> Coordinator::finish(const WorldView& world, Duration now) {
  answers_.end_at(now);
  if (phase_ == Phase::recovery && !probes_.empty() && probes_.leave_undecided(now, orders_)) return std::nullopt;
  if (is_active_ && phase_ != Phase::over && (has_final_ || phase_ == Phase::setup)) return overdue(world, now);
  for (const NodeId driver : unfinished_drivers()) {
    if (!config_.own.at(driver).drivers_must_end) continue;
    const Member& member = members_.at(driver);
    const Hang hang = member.state == State::stopped ? member.hang : hang_of(world, driver, answers_, now);
    return Overdue{jobs_finish_property, driver,
                   fmt::format(R"({}. It {}. If it is meant to go on, set "drivers_must_end" to false)",
                               unfinished_driver_text(world, driver), blame(world, driver, hang))};
  }
  if (!unanswered_) unanswered_ = answers_.never_answered(world, now);
  if (unanswered_ && !config_.plans.contains(unanswered_->node))
    if (const std::string why = why_no_connection(config_, world); !why.empty()) unanswered_->evidence += "; " + why;
  if (unanswered_ && notes_.raise(doubts::no_answers, unanswered_->node, unanswered_->evidence)) return unanswered_;
  return std::nullopt;
}

std::optional<Phases::Overdue> Coordinator::check_whole_run(const WorldView& world) {
  if (std::optional<Overdue> violation = check_at_end()) return violation;
  for (std::string& reason : answers_.unanswered_data(world))
    notes_.raise(doubts::failing_requests, no_node, std::move(reason));
  for (const Hang& hang : half_open_waits(world, answers_, answers_.last_event()))
    notes_.raise(doubts::stuck_request, hang.node, fmt::format("{} {}", world.name(hang.node), hang.description));
  return notes_.conclude();
}

bool Coordinator::checks_service_itself() {
  return !probes_.empty() || std::ranges::any_of(members_, [this](const auto& each) {
    return each.second.plan->kind == NodeKind::final && load_.round_of(each.first).answered > 0;
  });
}

std::vector<NodeId> Coordinator::unfinished_drivers() const {
  std::vector<NodeId> drivers;
  for (const auto& [node, member] : members_)
    if (member.plan->kind == NodeKind::driver && member.state != State::ended) drivers.push_back(node);
  return drivers;
}

}  // namespace orrery::programs
