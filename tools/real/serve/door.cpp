// Socket callbacks only mark a connection ready. Requests are handled later in the event loop, never while the runtime
// is reading sockets or running a process.
#include "tools/real/serve/door.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "algorithms/raft/server.hpp"
#include "sim/language/words.hpp"
#include "sim/trace/json_text.hpp"
#include "sim/trace/reading.hpp"
#include "tools/base/console/version.hpp"
#include "tools/real/serve/http.hpp"

namespace orrery::serving {
namespace {

constexpr std::size_t request_bytes_max = 16U << 20U;
/// The buffer limit for unauthenticated clients and for HTTP requests.
constexpr std::size_t stranger_bytes_max = 8U << 10U;
/// With this much unsent output, a client's requests wait until it has read some replies.
constexpr std::size_t unsent_bytes_max = 1U << 20U;
/// Many clients write a whole pipeline before they read the first reply. Once the buffer for requests is full, waiting
/// for such a client would be a deadlock, so its output may grow to the first limit, and that of all to the second.
constexpr std::size_t pipeline_output_bytes_max = 64U << 20U;
constexpr std::size_t backlog_bytes_max = 96U << 20U;

bool is_input_full(const host::Connection& connection) {
  return connection.input().size() > request_bytes_max + stranger_bytes_max;
}

}  // namespace

Door::Door(host::Host& host, Service& service, const ServerLog& log, Record record, std::size_t descriptors)
    : host_(host), service_(service), log_(log), record_(std::move(record)) {
  constexpr std::size_t of_files = 32;
  const std::size_t kept = of_files + 2 * host.settings().cluster.members.size() + 2 * host::strangers_max;
  callers_max_ = std::max(descriptors, kept + 1) - kept;
}

Door::~Door() {
  for (const Caller& caller : callers_)
    if (caller.dialogue) caller.dialogue->hang_up();
}

/// However many clients connect, descriptors must remain for the write-ahead log and for peers. At the limit, a
/// connection that has sent nothing or has not authenticated is closed to make room.
void Door::take(std::unique_ptr<host::Connection> connection) {
  if (callers_.size() >= callers_max_ + host::strangers_max) {
    const auto idle = std::ranges::find_if(callers_, [](const Caller& each) {
      return (!each.dialogue || !each.client.authenticated) && !each.connection->closed();
    });
    if (idle == callers_.end()) return;
    idle->connection->close();
    mark_caller_ready(idle);
  }
  const auto caller = callers_.insert(callers_.end(), Caller{std::move(connection)});
  caller->client.id = ++callers_accepted_;
  caller->client.authenticated = host_.settings().cluster.secret.empty();
  caller->connection->on_news([this, caller] { mark_caller_ready(caller); });
}

void Door::mark_caller_ready(Callers::iterator caller) {
  if (!std::exchange(caller->listed, true)) ready_callers_.push_back(caller);
}

bool Door::turn() {
  const bool any = !ready_callers_.empty();
  for (const Callers::iterator caller : std::exchange(ready_callers_, {})) {
    if (serve_caller(caller)) {
      caller->listed = false;
      const std::size_t unsent = caller->connection->unsent();
      set_backlog(*caller, unsent >= unsent_bytes_max ? unsent : 0);
    } else {
      set_backlog(*caller, 0);
      if (caller->dialogue) caller->dialogue->hang_up();
      callers_.erase(caller);
    }
  }
  const bool asked = service_.turn();
  return asked || any || !ready_callers_.empty();
}

bool Door::serve_caller(Callers::iterator at) {
  Caller& caller = *at;
  host::Connection& connection = *caller.connection;
  if (!caller.dialogue && connection.input().starts_with(host::peer_mark.front())) {
    host_.peers().adopt(std::move(caller.connection));
    return false;
  }
  if (!caller.dialogue && is_http(connection.input())) {
    if (!caller.client.closing) answer_http(caller);
  } else if (!caller.dialogue && callers_.size() > callers_max_ && !connection.input().empty()) {
    if (!std::exchange(caller.client.closing, true))
      connection.output() += error_reply("ERR max number of clients reached");
  } else if (caller.dialogue || connection.input().contains('\n')) {
    if (!caller.dialogue)
      caller.dialogue = service_.open([this, at](std::string_view replies) {
        put_in_protocol(at->connection->output(), replies, at->client.protocol);
        mark_caller_ready(at);
      });
    const bool stopped = read_requests(caller);
    caller.dialogue->set_congested(stopped || is_congested(caller));
  }
  if (!caller.dialogue && connection.input().size() > stranger_bytes_max) caller.client.closing = true;
  connection.set_reading(!caller.client.closing && !is_input_full(connection));
  const bool is_owed = caller.next || (caller.dialogue && caller.dialogue->waits());
  return !connection.closed() && !((caller.client.closing || connection.ended()) && !is_owed && connection.drain());
}

/// A failed drain() makes the connection report when it can send again, so a congested client is never forgotten.
bool Door::is_congested(Caller& caller) const {
  host::Connection& connection = *caller.connection;
  const std::size_t usual = caller.client.authenticated ? unsent_bytes_max : stranger_bytes_max;
  if (connection.unsent() < usual || connection.drain()) return false;
  const bool may_grow = caller.client.authenticated && is_input_full(connection) && backlog_ < backlog_bytes_max;
  return connection.unsent() >= (may_grow ? pipeline_output_bytes_max : usual);
}

void Door::set_backlog(Caller& caller, std::size_t bytes) {
  const bool was_full = backlog_ >= backlog_bytes_max;
  backlog_ = backlog_ - std::exchange(caller.backlog, bytes) + bytes;
  if (!was_full || backlog_ >= backlog_bytes_max) return;
  for (auto each = callers_.begin(); each != callers_.end(); ++each)
    if (each->backlog > 0) mark_caller_ready(each);
}

bool Door::read_requests(Caller& caller) {
  host::Connection& connection = *caller.connection;
  while (!caller.client.closing) {
    if (!caller.next) {
      std::string_view rest = connection.input();
      try {
        caller.next = serving::take_request(rest, caller.client.authenticated ? request_bytes_max : stranger_bytes_max);
      } catch (const ProtocolError& error) {
        if (caller.dialogue->waits()) return false;
        connection.output() += error_reply(fmt::format("ERR Protocol error: {}", error.what()));
        caller.client.closing = true;
      }
      if (!caller.next) return false;
      connection.consume(connection.input().size() - rest.size());
    }
    if (is_congested(caller)) return true;
    if (!caller.next->empty() && !take_request(caller, *caller.next)) return false;
    caller.next.reset();
  }
  return false;
}

bool Door::take_request(Caller& caller, Words& words) {
  words.front() = sim::lower_case(words.front());
  const bool is_own = is_connection_command(words.front()) && !caller.dialogue->takes_all();
  if (!caller.client.authenticated || is_own || words.front() == "quit") {
    if (caller.dialogue->waits()) return false;
    caller.connection->output() +=
        connection_reply(caller.client, words, host_.settings().cluster.secret, [this] { return info(); });
  } else if (!caller.dialogue->take(words)) {
    return false;
  }
  metrics_.count_request();
  return true;
}

std::string Door::info() const {
  const std::string trouble = trouble_of(host_);
  return fmt::format(
      "# Server\r\nredis_version:{}\r\nredis_mode:standalone\r\norrery_build:{}\r\nsystem:{}\r\nnode:{}\r\n"
      "loading:0\r\nconnected_clients:{}\r\n\r\n# Replication\r\nrole:master\r\nstanding:{}\r\nhealth:{}\r\n",
      redis_version, tools::build_name(), host_.settings().system->name, host_.settings().identity.node,
      callers_.size(), host_.has_booted() ? role_text(host_) : "", trouble.empty() ? "ok" : trouble);
}

void Door::answer_http(Caller& caller) const {
  const std::optional<HttpRequest> request = http_request_in(caller.connection->input());
  if (!request) return;
  const std::string_view path = request->path;
  const auto answer = [&](std::string_view status, std::string_view body) {
    caller.connection->output() += http_response(*request, status, body);
    caller.client.closing = true;
  };
  if ((request->method != "GET" && request->method != "HEAD") || (path != "/health" && path != "/metrics"))
    return answer("404 Not Found", "expected GET /health or GET /metrics\n");
  if (path == "/health") {
    const std::string trouble = trouble_of(host_);
    return trouble.empty() ? answer("200 OK", "ok\n") : answer("503 Service Unavailable", trouble + "\n");
  }
  if (!caller.client.authenticated && !host::is_same_secret(request->bearer, host_.settings().cluster.secret))
    return answer("401 Unauthorized\r\nWWW-Authenticate: Bearer", "expected Authorization: Bearer SECRET\n");
  answer("200 OK", metrics_.text(host_, callers_.size() - 1));
}

void Door::on_face(const FaceBox& face) {
  Standing now{trace::role_of(*host_.settings().system, face)};
  if (const auto* own = face.get<raft::Face>()) now = {now.role, own->term.value, own->leader};
  if (std::exchange(logged_, now) != now && now.role != nullptr) log_.say("role", role_text(host_));
}

void Door::on_fact(const Message& fact) {
  metrics_.count_fact(fact);
  if (!log_.says_facts()) return;
  const std::vector<std::string>& names = host_.settings().setup.names;
  const trace::JsonTextVisitor::NameOf name_of = [&](NodeId node) {
    return node.value < names.size() ? std::string_view(names[node.value]) : "a client";
  };
  trace::TextBuffer fields;
  trace::append_json(fields, fact, name_of);
  log_.say("fact", fmt::format("{} {}", fact.type().name, fields.view()));
}

}  // namespace orrery::serving
