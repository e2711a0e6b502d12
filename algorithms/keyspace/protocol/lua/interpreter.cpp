// Runs a script as Redis 7.0 does: defines KEYS, ARGV and `redis`, and converts between Lua values and replies.
#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/lua/library.hpp"
#include "algorithms/keyspace/protocol/lua/rewrite.hpp"
#include "algorithms/keyspace/protocol/lua/sandbox.hpp"
#include "algorithms/keyspace/protocol/redis_commands.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"
#include "algorithms/keyspace/protocol/script.hpp"

namespace orrery::keyspace {
namespace lua {
namespace {

void push_field_table(lua_State* state, const char* field, std::string_view text) {
  lua_createtable(state, 0, 1);
  push_string(state, text);
  lua_setfield(state, -2, field);
}

/// The field of the table on top of the stack, if it is a string.
std::optional<std::string> string_field(lua_State* state, const char* field) {
  lua_getfield(state, -1, field);
  std::optional<std::string> text;
  if (lua_type(state, -1) == LUA_TSTRING) text = string_argument(state, -1);
  lua_pop(state, 1);
  return text;
}

/// Converts the reply at the front of `replies` to a Lua value.
void push_reply(lua_State* state, std::string_view& replies) {
  const resp::Element element = resp::take_element(replies);
  Sandbox::of(state).charge(1);
  if (element.type == '+' || element.type == '-') {
    push_field_table(state, element.type == '+' ? "ok" : "err", element.text);
  } else if (element.type == ':') {
    lua_pushnumber(state, static_cast<lua_Number>(element.number));
  } else if (element.number < 0) {
    lua_pushboolean(state, 0);
  } else if (element.type == '$') {
    push_string(state, element.text);
  } else {
    lua_newtable(state);
    for (int index = 1; index <= element.number; ++index) {
      push_reply(state, replies);
      lua_rawseti(state, -2, index);
    }
  }
}

/// Redis truncates a number, and on x86-64 gets the lowest integer for one that does not fit.
std::int64_t truncated(lua_Number number) {
  const bool fits = number >= -0x1p63 && number < 0x1p63;
  return fits ? static_cast<std::int64_t>(number) : std::numeric_limits<std::int64_t>::min();
}

/// Converts a script's result to a reply. A table may contain itself, or the same large value many times, so the work
/// is limited. The log's format fixes what a script pays, and there a table that stands for a type of RESP3 is free. So
/// those tables have an allowance of their own, which decides only the reply, and never whether writes are kept.
class ReplyWriter {
 public:
  explicit ReplyWriter(lua_State* state) : state_(state), sandbox_(Sandbox::of(state)) {}

  /// Pops the value on top of the stack.
  std::string reply() && {
    pop_value(0);
    return allowance_ < 0 ? resp::error("ERR too large: the script took effect, but its result cannot be returned")
                          : std::move(reply_);
  }

 private:
  void charge(std::int64_t steps) {
    if (is_in_typed_table_)
      allowance_ -= steps;
    else
      sandbox_.charge(steps);
  }
  [[nodiscard]] bool has_given_up() const { return is_in_typed_table_ && allowance_ < 0; }

  void put(std::string_view element) {
    reply_ += element;
    charge(steps_for_bytes(element.size()));
  }

  void pop_value(int depth) {
    constexpr int depth_max = 100;
    if (lua_type(state_, -1) == LUA_TSTRING)
      put(resp::bulk(string_argument(state_, -1)));
    else if (lua_type(state_, -1) == LUA_TNUMBER)
      put(resp::integer(truncated(lua_tonumber(state_, -1))));
    else if (lua_isboolean(state_, -1) && lua_toboolean(state_, -1) != 0)
      put(resp::integer(1));
    else if (!lua_istable(state_, -1))
      put(resp::nil);
    else if (depth == depth_max || lua_checkstack(state_, 2) == 0)
      put(resp::error("ERR reached lua stack limit"));
    else if (const std::optional<std::string> error = string_field(state_, "err"))
      put(resp::error(*error));
    else if (const std::optional<std::string> status = string_field(state_, "ok"))
      put(resp::status(*status));
    else if (!put_typed_table(depth))
      put_array(depth);
    lua_pop(state_, 1);
  }

  void put_array(int depth) {
    int count = 0;
    for (lua_rawgeti(state_, -1, 1); !lua_isnil(state_, -1); lua_rawgeti(state_, -1, ++count + 1)) {
      lua_pop(state_, 1);
      charge(steps_of_an_element);
    }
    lua_pop(state_, 1);
    reply_ += resp::array(static_cast<std::size_t>(count));
    for (int index = 1; index <= count && !has_given_up(); ++index) {
      lua_rawgeti(state_, -1, index);
      pop_value(depth + 1);
    }
  }

  /// Returns false if the table on top of the stack has none of the fields that name a type of RESP3.
  bool put_typed_table(int depth) {
    const std::int64_t steps = sandbox_.steps_left();  // looking up a field may allocate its name
    const bool was_in_typed_table = std::exchange(is_in_typed_table_, true);
    const int top = lua_gettop(state_);
    const auto push_field = [&](const char* name, int type) {
      lua_settop(state_, top);
      lua_getfield(state_, top, name);
      return lua_type(state_, -1) == type;
    };
    bool is_typed = true;
    if (push_field("double", LUA_TNUMBER))
      put(resp::line(',', fmt::format("{:.17g}", lua_tonumber(state_, -1))));
    else if (push_field("big_number", LUA_TSTRING))
      put(has_given_up() ? "" : resp::line('(', string_argument(state_, -1)));
    else if (const auto verbatim = push_field("verbatim_string", LUA_TTABLE) ? verbatim_string() : std::nullopt)
      put(*verbatim);
    else if (push_field("map", LUA_TTABLE))
      put_entries('%', depth);
    else if (push_field("set", LUA_TTABLE))
      put_entries('~', depth);
    else
      is_typed = false;
    lua_settop(state_, top);
    is_in_typed_table_ = was_in_typed_table;
    sandbox_.refund_to(steps);
    return is_typed;
  }

  /// For the table on top of the stack, if it has both fields. A format has exactly three letters.
  [[nodiscard]] std::optional<std::string> verbatim_string() const {
    luaL_checkstack(state_, 2, "the result is nested too deeply");
    lua_getfield(state_, -1, "format");
    lua_getfield(state_, -2, "string");
    if (lua_type(state_, -2) != LUA_TSTRING || lua_type(state_, -1) != LUA_TSTRING) return std::nullopt;
    if (has_given_up()) return "";
    std::string letters(string_argument(state_, -2).substr(0, 3));
    letters.resize(std::min(letters.find('\0'), letters.size()));
    letters.resize(3, ' ');
    return "=" + resp::bulk(fmt::format("{}:{}", letters, string_argument(state_, -1))).substr(1);
  }

  /// A map (`%`) has the keys and values of the table on top of the stack, and a set only its keys.
  void put_entries(char type, int depth) {
    constexpr std::size_t bytes_per_step = 64U << 10U;  // of empty slots, as for `next`
    luaL_checkstack(state_, 3, "the result is nested too deeply");
    charge(static_cast<std::int64_t>(sandbox_.memory() / bytes_per_step));
    const int table = lua_gettop(state_);
    std::size_t count = 0;
    for (lua_pushnil(state_); !has_given_up() && lua_next(state_, table) != 0; lua_pop(state_, 1)) {
      ++count;
      charge(2 * steps_of_an_element);
    }
    reply_ += resp::line(type, std::to_string(count));
    for (lua_pushnil(state_); !has_given_up() && lua_next(state_, table) != 0;) {
      lua_pushvalue(state_, -2);
      pop_value(depth + 1);
      type == '%' ? pop_value(depth + 1) : lua_pop(state_, 1);
    }
  }

  static constexpr std::int64_t steps_of_an_element = 4;

  lua_State* state_;
  Sandbox& sandbox_;
  std::string reply_;
  bool is_in_typed_table_ = false;
  std::int64_t allowance_ = script_steps_max;
};

/// Executes the command that the arguments spell. The upvalue is the ScriptCall.
std::string reply_to_arguments(lua_State* state) {
  Words words;
  for (int index = 1; index <= lua_gettop(state); ++index) {
    if (lua_type(state, index) == LUA_TNUMBER)
      words.push_back(fmt::format("{:.17g}", lua_tonumber(state, index)));
    else if (lua_type(state, index) == LUA_TSTRING)
      words.emplace_back(string_argument(state, index));
    else
      return resp::error("ERR Lua redis lib command arguments must be strings or integers");
    Sandbox::of(state).charge(4 + steps_for_bytes(words.back().size()));
  }
  if (words.empty()) return resp::error("ERR Please specify at least one argument for this redis lib call");
  words.front() = lowered(words.front());
  return static_cast<const ScriptCall*>(lua_touserdata(state, lua_upvalueindex(1)))->execute(words);
}

template <bool raises_errors>
int redis_call(lua_State* state) {
  const std::string reply = reply_to_arguments(state);
  Sandbox::of(state).charge(0);
  std::string_view unread = reply;
  push_reply(state, unread);
  if (raises_errors && reply.starts_with('-')) raise_top(state);
  return 1;
}

/// Unless the call has exactly one string, pushes the error that Redis returns for it.
bool check_reply_argument(lua_State* state) {
  if (lua_gettop(state) == 1 && lua_type(state, 1) == LUA_TSTRING) return true;
  push_field_table(state, "err", "ERR wrong number or type of arguments");
  return false;
}

/// A message of one word gets the generic error code.
int redis_error_reply(lua_State* state) {
  if (!check_reply_argument(state)) return 1;
  std::string_view message = string_argument(state, 1);
  message.remove_prefix(message.starts_with('-') ? 1 : 0);
  push_field_table(state, "err", fmt::format("{}{}", message.contains(' ') ? "" : "ERR ", message));
  return 1;
}

int redis_status_reply(lua_State* state) {
  if (check_reply_argument(state)) push_field_table(state, "ok", string_argument(state, 1));
  return 1;
}

int redis_sha1hex(lua_State* state) {
  if (lua_gettop(state) == 0) {
    push_field_table(state, "err", "ERR wrong number of arguments");
    raise_top(state);
  }
  const std::string_view text = string_argument(state, 1);
  Sandbox::of(state).charge(30 + steps_for_bytes(text.size()));
  push_string(state, script_digest(text));
  return 1;
}

/// Older scripts call it before they use TIME. Since Redis 7 it does nothing.
int redis_replicate_commands(lua_State* state) {
  lua_pushboolean(state, 1);
  return 1;
}

void define_redis(lua_State* state, const ScriptCall& call) {
  lua_newtable(state);
  const auto define = [&](const char* name, lua_CFunction function) {
    lua_pushlightuserdata(state, const_cast<ScriptCall*>(&call));
    lua_pushcclosure(state, function, 1);
    lua_setfield(state, -2, name);
  };
  define("call", guarded<redis_call<true>>);
  define("pcall", guarded<redis_call<false>>);
  define("error_reply", guarded<redis_error_reply>);
  define("status_reply", redis_status_reply);
  define("sha1hex", guarded<redis_sha1hex>);
  define("replicate_commands", redis_replicate_commands);
  lua_setglobal(state, "redis");
}

void define_list(lua_State* state, const char* name, std::span<const std::string> words) {
  lua_newtable(state);
  int index = 0;
  for (const std::string& word : words) {
    push_string(state, word);
    lua_rawseti(state, -2, ++index);
  }
  lua_setglobal(state, name);
}

/// Pushes the compiled function, or the error message. The collector is stopped meanwhile, because the parser of Lua
/// 5.1.5 does not protect the chunk's name from it.
bool load_source(lua_State* state, std::string_view source) {
  lua_gc(state, LUA_GCSTOP, 0);
  const int status = luaL_loadbuffer(state, source.data(), source.size(), "@user_script");
  lua_gc(state, LUA_GCRESTART, 0);
  return status == 0;
}

std::string compile_error_reply(std::string_view reason) {
  return resp::error(fmt::format("ERR Error compiling script (new function): {}", reason));
}

/// The message handler. Stores the line of the innermost function of the script in the int that its upvalue points to.
int note_error_line(lua_State* state) {
  lua_Debug frame{};
  for (int level = 1; frame.currentline <= 0 && lua_getstack(state, level, &frame) != 0; ++level)
    lua_getinfo(state, "l", &frame);
  *static_cast<int*>(lua_touserdata(state, lua_upvalueindex(1))) = frame.currentline;
  return 1;
}

/// Describes the error value on top of the stack.
std::string error_text(lua_State* state) {
  if (lua_istable(state, -1)) return string_field(state, "err").value_or("ERR unknown error");
  return fmt::format("ERR {}", lua_isstring(state, -1) != 0 ? string_argument(state, -1) : luaL_typename(state, -1));
}

std::string reply_of_script(lua_State* state, const ScriptCall& call) {
  Sandbox& sandbox = Sandbox::of(state);
  open_library(state);
  define_redis(state, call);
  define_list(state, "KEYS", call.keys);
  define_list(state, "ARGV", call.arguments);
  close_globals(state);

  int error_line = 0;
  lua_pushlightuserdata(state, &error_line);
  lua_pushcclosure(state, note_error_line, 1);
  const Rewritten rewritten = rewrite(call.source);
  sandbox.note_string(static_cast<std::size_t>(rewritten.longest_literal));
  sandbox.charge(std::ssize(call.source));
  if (!load_source(state, rewritten.source)) return compile_error_reply(string_argument(state, -1));
  if (lua_pcall(state, 0, 1, -2) != 0)
    return resp::error(fmt::format("{} script: {}, on @user_script:{}.", error_text(state), call.digest, error_line));
  return ReplyWriter(state).reply();
}

}  // namespace
}  // namespace lua

std::optional<std::string> compile_error(std::string_view source) {
  if (source.size() > script_source_max) return resp::error("ERR too large: a script has 256 KiB at most");
  if (source.starts_with(LUA_SIGNATURE[0])) return lua::compile_error_reply("precompiled chunks are not accepted");
  std::int64_t steps = script_steps_max;
  lua::Sandbox sandbox(steps);
  std::optional<std::string> error;
  sandbox.protect([&](lua_State* state) {
    if (!lua::load_source(state, source))
      error = lua::compile_error_reply(lua::string_argument(state, -1));
    else if (lua::rewrite(source).uses_reserved_name)
      error = lua::compile_error_reply(fmt::format("names that contain {} are reserved", lua::reserved_prefix));
  });
  if (!sandbox.exceeded_limit().empty()) return resp::error(sandbox.exceeded_limit());
  return error;
}

ScriptResult run_script(const ScriptCall& call, std::int64_t& steps) {
  if (steps < 0) return {resp::error(too_many_steps), true};  // earlier scripts of the transaction have used them up
  lua::Sandbox sandbox(steps);
  std::string reply;
  sandbox.protect([&](lua_State* state) { reply = lua::reply_of_script(state, call); });
  if (!sandbox.exceeded_limit().empty()) return {resp::error(sandbox.exceeded_limit()), true};
  return {std::move(reply)};
}

}  // namespace orrery::keyspace
