// NuRaft servers in one process, with the log store of its examples. The caller fires the timers and decides
// which requests arrive.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "in_memory_state_mgr.hxx"
#include "raft_server_handler.hxx"

using namespace nuraft;

inline std::map<std::pair<int, int>, std::deque<std::pair<ptr<req_msg>, rpc_handler>>> in_flight;

struct Client : rpc_client {
  void send(ptr<req_msg>& request, rpc_handler& done, uint64_t) override {
    in_flight[{request->get_src(), request->get_dst()}].emplace_back(request, done);
  }
  uint64_t get_id() const override { return reinterpret_cast<uintptr_t>(this); }
  bool is_abandoned() const override { return false; }
};

struct Server : state_machine, rpc_client_factory, delayed_task_scheduler, raft_server_handler {
  ptr<raft_server> raft;
  ptr<delayed_task> election_timer;
  std::set<ptr<delayed_task>> heartbeat_timers;
  std::atomic<ulong> applied_index{0};
  std::mutex mutex;
  std::string applied;  // each command is one letter

  ptr<buffer> commit(ulong index, buffer& data) override {
    const std::lock_guard<std::mutex> lock(mutex);
    applied += static_cast<char>(*data.data_begin());
    applied_index = index;
    return nullptr;
  }
  ulong last_commit_index() override { return applied_index; }
  bool apply_snapshot(snapshot&) override { return false; }
  ptr<snapshot> last_snapshot() override { return nullptr; }
  void create_snapshot(snapshot&, async_result<bool>::handler_type&) override {}

  ptr<rpc_client> create_client(const std::string&) override { return cs_new<Client>(); }
  void schedule(ptr<delayed_task>& task, int32) override {
    task->reset();
    if (task->get_type() == timer_task_type::election_timer) election_timer = task;
    if (task->get_type() == timer_task_type::heartbeat_timer) heartbeat_timers.insert(task);
  }
  void cancel_impl(ptr<delayed_task>&) override {}
  ptr<resp_msg> receive(req_msg& request) { return process_req(raft.get(), request); }
};

inline std::map<int, ptr<Server>> servers;

inline void wait_ms(int time) { std::this_thread::sleep_for(std::chrono::milliseconds(time)); }

inline void start(int count) {
  raft_params params;
  params.return_method_ = raft_params::async_handler;
  params.use_bg_thread_for_urgent_commit_ = false;  // so that only the caller's thread sends
  for (int id = 1; id <= count; ++id) {
    const auto state = cs_new<inmem_state_mgr>(id, std::to_string(id));
    cluster_config config;
    for (int each = 1; each <= count; ++each)
      config.get_servers().push_back(cs_new<srv_config>(each, std::to_string(each)));
    state->save_config(config);
    const auto server = servers[id] = cs_new<Server>();
    server->raft = cs_new<raft_server>(new context(state, server, nullptr, nullptr, server, server, params));
  }
}

/// Delivers one request, and returns a function that delivers its response.
inline std::function<void()> deliver_request(int from, int to) {
  auto [request, done] = in_flight[{from, to}].front();
  in_flight[{from, to}].pop_front();
  return [done = done, response = servers[to]->receive(*request)]() mutable {
    ptr<rpc_exception> none;
    done(response, none);
  };
}

/// Delivers up to `count` requests, each with its response.
inline void deliver(int from, int to, int count = 1000) {
  while (count-- > 0 && !in_flight[{from, to}].empty()) deliver_request(from, to)();
}

inline void replicate(int leader, const std::vector<int>& followers) {
  for (int round = 0; round < 2; ++round) {
    for (const auto& timer : servers[leader]->heartbeat_timers) timer->execute();
    for (const int follower : followers) deliver(leader, follower);
  }
}

/// The connections that have a request in flight break.
inline void lose_requests() {
  for (auto& [link, queue] : in_flight)
    for (auto& [request, done] : std::exchange(queue, {})) {
      ptr<resp_msg> none;
      auto error = cs_new<rpc_exception>("connection reset", request);
      done(none, error);
    }
}

/// The new leader's first entries are left in flight.
inline void elect(int id, const std::vector<int>& voters) {
  servers[id]->raft->yield_leadership(true);  // as a partitioned leader does after 20 heartbeats
  for (int attempt = 0; attempt < 5; ++attempt) {
    lose_requests();
    wait_ms(300);
    servers[id]->election_timer->execute();
    for (int round = 0; round < 2; ++round)  // pre-votes and votes
      for (const int voter : voters)
        if (!servers[id]->raft->is_leader()) deliver(id, voter, 1);
    if (servers[id]->raft->is_leader()) return;
  }
  std::printf("server %d is not elected\n", id);
  std::fflush(stdout);
  std::_Exit(0);
}

inline ptr<cmd_result<ptr<buffer>>> append(int id, char command) {
  const auto data = buffer::alloc(1);
  *data->data_begin() = command;
  return servers[id]->raft->append_entries({data});
}

/// Exits with status 1 if a server has applied a command that the leader has not.
[[noreturn]] inline void finish(int leader) {
  wait_ms(300);
  bool agree = true;
  for (auto& [id, server] : servers) {
    const std::string& applied = server->applied;
    std::printf("server %d applied %zu commands: %.3s\n", id, applied.size(), applied.c_str());
    agree = agree && servers[leader]->applied.rfind(applied, 0) == 0;
  }
  std::fflush(stdout);
  std::_Exit(agree ? 0 : 1);
}
