"""The rules of tools/dev/layout_check.py as data: the top level, who may include whom, what is banned and why."""

import re
from typing import NamedTuple

TOP_LEVEL = {"meson.build", "meson.options", "meson_options.txt", "sim", "algorithms", "scenarios", "tests", "tools",
             "README.md"}
LENGTH_MAX = 600
JSON_FOLDERS = ("sim/scenario/", "sim/trace/", "tools/", "tests/")

EVERYTHING = {"everything"}
_PROCESS, _CONFORMANCE, _SPEC = "algorithms/process", "algorithms/conformance", "algorithms/spec"
_KV, _HASHING, _PLACEMENT = "algorithms/kv", "algorithms/hashing", "algorithms/placement"
_RAFT, _STORE = "algorithms/raft", "algorithms/store"
_FAILOVER, _MEMBERSHIP = "algorithms/failover", "algorithms/membership"
_ISOLATION, _TRANSACTIONS = "algorithms/isolation", "algorithms/transactions"
_WORLD, _LANGUAGE, _PLAN, _MEASURE = "sim/world", "sim/language", "sim/plan", "sim/measure"
_SCRIPTING, _FAULTS, _DRIVER = "sim/scripting", "sim/faults", "sim/driver"
_RUN, _SCENARIO = "sim/run", "sim/scenario"

# Unit -> the other units it may include. A unit stands below all that it names: no edge runs backwards.
MAY_INCLUDE: dict[str, set[str]] = {
    _PROCESS: set(),
    _CONFORMANCE: {_PROCESS},
    _SPEC: {_PROCESS},
    "algorithms/node": {_PROCESS},
    "algorithms/echo": {_PROCESS},
    _KV: {_PROCESS},
    _HASHING: {_PROCESS},
    _ISOLATION: {_PROCESS},
    _PLACEMENT: {_PROCESS, _SPEC, _HASHING},
    _RAFT: {_PROCESS, _SPEC, _CONFORMANCE, _KV},
    _STORE: {_PROCESS, _CONFORMANCE, _KV, _HASHING, _RAFT},
    "algorithms/locking": {_PROCESS, _SPEC, _CONFORMANCE, _KV, _RAFT},
    _FAILOVER: {_PROCESS, _CONFORMANCE, _KV, _RAFT},
    _MEMBERSHIP: {_PROCESS, _CONFORMANCE},
    _TRANSACTIONS: {_PROCESS, _KV, _RAFT, _ISOLATION},
    "algorithms/cluster": {_PROCESS, _KV, _HASHING, _RAFT, _STORE, _FAILOVER, _MEMBERSHIP},
    "algorithms/keyspace": {_PROCESS, _KV, _RAFT},
    "algorithms/guest": {_PROCESS, _SPEC, _KV, _RAFT},
    "algorithms/catalog": {_PROCESS, "algorithms/echo", _KV, _HASHING, _PLACEMENT, _RAFT, _STORE, "algorithms/locking",
                           _FAILOVER, _MEMBERSHIP, "algorithms/cluster", "algorithms/guest", _TRANSACTIONS,
                           "algorithms/keyspace"},
    "sim/history": {_PROCESS},
    _WORLD: {_PROCESS, "sim/history"},
    "sim/property": {_PROCESS, _SPEC, "algorithms/node", "sim/history", _WORLD},
    _LANGUAGE: {_PROCESS},
    _PLAN: {_PROCESS, _LANGUAGE, _WORLD},
    _MEASURE: {_PROCESS, _LANGUAGE, _PLAN, _WORLD},
    _SCRIPTING: {_PROCESS, _LANGUAGE, _PLAN, _WORLD, _MEASURE},
    _FAULTS: {_PROCESS, _LANGUAGE, _PLAN, _WORLD, _MEASURE, _SCRIPTING},
    _DRIVER: {_PROCESS, _LANGUAGE, _PLAN, _WORLD, _MEASURE, _SCRIPTING, _FAULTS},
    _RUN: {_PROCESS, _SPEC, _LANGUAGE, _PLAN, _WORLD, _MEASURE, _SCRIPTING, _FAULTS, _DRIVER},
    "sim/search": {_PROCESS, _PLAN, _WORLD, _MEASURE, _SCRIPTING, _FAULTS, _DRIVER, _RUN, "sim/explore", "sim/shrink"},
    "sim/shrink": {_PROCESS, _PLAN, _WORLD, _SCRIPTING, _FAULTS, _DRIVER, "sim/explore"},
    "sim/explore": {_PROCESS, _WORLD},
    _SCENARIO: {_PROCESS, _SPEC, _LANGUAGE, _PLAN, _WORLD, _MEASURE, _RUN},
    "sim/trace": {_PROCESS, _SPEC, _LANGUAGE, _PLAN, _WORLD, _MEASURE, _RUN, _SCENARIO},
    "sim": {_WORLD, _SCRIPTING, _DRIVER, _RUN},  # the front doors
    "tests": EVERYTHING,
}


class Component(NamedTuple):
    """A directory of tools/. It may include all of sim/ and algorithms/."""

    purpose: str
    uses: tuple[str, ...]  # the components that it may include
    layers: tuple[str, ...] = ("",)  # its subdirectories; each may include those before it. "" is all the rest of it


# The core includes none of the other directories. Those add to it through their layer `commands`, which may include
# all of the core.
CORE = ("base", "render", "engine", "report", "sdk", "cli")
# tools/dev/architecture.py draws this table.
COMPONENTS = {
    "base": Component("console, input files", (), ("console", "input", "output", "scaffold")),
    "render": Component("key events, diagrams, exports", ("base",),
                        ("traffic", "events", "diagrams/scene", "diagrams/requests", "diagrams/views",
                         "diagrams/output", "diagrams/layout", "diagrams/lanes", "diagrams/state", "diagrams/charts",
                         "diagrams/graphs", "diagrams", "exports", "html")),
    "engine": Component("runs, verdicts; fuzzing, shrinking, model checking", ("base", "render"),
                        ("executor", "signature", "verdict", "run", "shrink", "replay", "explore", "fuzz")),
    "report": Component("results as text, JSON, JUnit and diagrams", ("base", "render", "engine"),
                        ("verdict", "results", "runs", "fuzz", "diagrams", "why", "explore")),
    "sdk": Component("the installed library; C++ tests", ("base", "render", "engine", "report"),
                     ("", "testing", "built_in")),
    "cli": Component("the command line", ("base", "render", "engine", "report", "sdk"),
                     ("templates", "commands", "wasm")),
    "check": Component("recorded histories", ("base", "render"), ("checkers", "", "commands")),
    "intercept": Component("unmodified binaries", ("base", "check"),
                           ("linux", "images", "", "debug", "doctor", "maelstrom", "compose", "commands")),
    "real": Component("nodes outside the simulator", ("base", "render", "check", "engine", "report"),
                      ("host", "serve", "live", "commands")),
    "teach": Component("lessons, labs, the web page", ("base", "render", "intercept", "engine", "report"),
                       ("pages", "labs", "web", "commands")),
    "dev": Component("benchmarks, build scripts", ("base", "render", "check", "intercept", "real"), ("", "commands")),
}


def _units_of(name: str) -> list[str]:
    return [f"tools/{name}/{layer}".rstrip("/") for layer in COMPONENTS[name].layers]


_BELOW = MAY_INCLUDE.keys() - {"tests"}
MAY_INCLUDE |= {
    unit: _BELOW | set(_units_of(name)[:place]) | {each for used in component.uses for each in _units_of(used)}
    for name, component in COMPONENTS.items() for place, unit in enumerate(_units_of(name))
}
for _name in COMPONENTS.keys() - CORE:
    MAY_INCLUDE[f"tools/{_name}/commands"] |= {unit for part in CORE for unit in _units_of(part)}
# Diagrams are built on first use, so what every run needs reaches them only through run_diagram() and
# failure_diagrams().
_DIAGRAMS = {unit for unit in _units_of("render") if unit.startswith(("tools/render/diagrams", "tools/render/exports"))}
for _unit in [*_units_of("engine"), *(f"tools/report/{layer}" for layer in ("verdict", "results", "runs", "fuzz"))]:
    MAY_INCLUDE[_unit] -= _DIAGRAMS
MAY_INCLUDE["tools/intercept/linux"] = {_PROCESS, _LANGUAGE, _PLAN, *_units_of("base")}

_HEADERS_BY_RULE = {
    "wall-clock": "ctime time.h sys/time.h",
    "random": "random",
    "threads": "thread mutex shared_mutex atomic condition_variable future semaphore latch barrier stop_token "
               "pthread.h",
    "locale": "locale clocale locale.h codecvt cctype ctype.h",
    "streams": "iostream istream ostream fstream sstream iomanip filesystem cstdio stdio.h",
    "typeid": "typeinfo typeindex",
    "unordered": "unordered_map unordered_set",
    "libm": "math.h",
    "system": "unistd.h spawn.h dlfcn.h sys/types.h sys/stat.h sys/wait.h sys/mman.h sys/socket.h fcntl.h",
}
# Header -> the rule that bans it in sim/ and algorithms/.
BANNED_HEADERS = {header: rule for rule, headers in _HEADERS_BY_RULE.items() for header in headers.split()}

# A plain C name counts only as a call inside an expression: not as a member, a declaration or another scope's name.
_CALL = r"(?:(?<![\w>])::\s*|\bstd::|(?:\breturn\s|[=(,+\-*/<?;{}!%|\[]|(?<!:):(?!:)|^)\s*)(?<![\w.>])"


def _std(names: str) -> str:
    return rf"(?P<name>\bstd\s*::\s*(?:[a-z_]+\s*::\s*)?(?:{names})\b)"


def _call(names: str) -> str:
    return rf"{_CALL}(?P<name>(?<!\w)(?:{names}))\s*\(\s*(?!\))"


def _rules(rule: str, message: str, *patterns: str) -> list[tuple[str, re.Pattern[str], str]]:
    return [(rule, re.compile(pattern, re.MULTILINE), message) for pattern in patterns]


# (rule, pattern with a group `name`, message): banned in sim/ and algorithms/.
BANNED_CODE = [
    *_rules("wall-clock", "a run reads no clock of the machine: time comes from the Context",
            r"(?P<name>\b(?:system|steady|high_resolution|utc|tai|gps|file)_clock\b)",
            r"(?P<name>\b(?:gettimeofday|clock_gettime|localtime(?:_r)?|gmtime(?:_r)?|strftime)\b)",
            r"(?P<name>(?:(?<![\w>])::|\bstd::)(?:time|clock)\s*\()",
            r"(?<![\w.>:])(?P<name>time\s*\(\s*(?:nullptr|NULL|0|&))"),
    *_rules("random", "luck comes from Choices, and library distributions differ between libraries",
            _std(r"\w+_distribution|mt19937\w*|minstd_rand0?|\w+_engine|shuffle|sample|random_device"),
            _call(r"s?rand|s?random|[dlm]rand48|getrandom|getentropy|arc4random\w*"),
            r"(?P<name>(?:(?<![\w>])::|\bstd::)s?rand\s*\()", r"(?<![\w.>:])(?P<name>rand\s*\(\s*\))"),
    *_rules("threads", "one thread turns the crank",
            _std(r"thread|jthread|this_thread|async|future|promise|packaged_task|(?:recursive_|shared_|timed_)*mutex|"
                 r"lock_guard|unique_lock|scoped_lock|shared_lock|atomic\w*|condition_variable\w*|call_once|once_flag|"
                 r"\w+_semaphore|latch|barrier|execution"),
            r"(?P<name>\bpthread_\w+)", r"(?P<name>\bthread_local\b)"),
    *_rules("locale", "numbers and letters go through fmt and from_chars, which know no locale",
            _std(r"locale|setlocale|sto(?:i|l|ll|ul|ull|f|d|ld)|strto\w+|ato[ifl]l?|v?[fs]?n?printf|[fs]?scanf|"
                 r"is(?:alnum|alpha|digit|xdigit|space|upper|lower|punct|print|graph|cntrl)|to(?:upper|lower)"),
            r"(?P<name>\bsetlocale\b)", r"(?P<name>\bimbue\s*\()",
            _call(r"strto(?:d|f|ld|l|ll|ul|ull)|ato(?:i|l|ll|f)|v?[fs]?n?printf|[fs]?scanf")),
    *_rules("typeid", "names and order of types differ between compilers",
            r"(?P<name>\btypeid\b)", _std("type_index")),
    *_rules("int128", "not standard C++: -Wpedantic and other compilers refuse it",
            r"(?P<name>\b__u?int128(?:_t)?\b)"),
    *_rules("unordered", "its order differs between libraries: use a sorted map or a vector", _std(r"unordered_\w+")),
    *_rules("std-hash", "std::hash differs between libraries: use the digest", _std("hash")),
    *_rules("streams", "text goes through fmt, and files are the business of tools/",
            _std(r"cout|cerr|clog|cin|[io]?stringstream|[io]?fstream|[io]stream|filesystem|FILE|fopen|puts")),
    *_rules("system", "the world asks nothing of the operating system",
            _std("system|getenv"), r"(?P<name>(?<![\w>])::(?:fork|popen|system|getenv)\s*\()",
            _call("popen|posix_spawnp?|exec[lv]p?e?|waitpid|dlopen|getenv")),
]

_LIBM_NAMES = (r"(?:exp|exp2|expm1|log|log2|log10|log1p|pow|erf|erfc|sqrt|cbrt|hypot|sin|cos|tan|asin|acos|atan|atan2|"
               r"sinh|cosh|tanh|asinh|acosh|atanh|tgamma|lgamma|fma)[fl]?")
# As BANNED_CODE, but not in algorithms/process/math.*, which is our own exp, log and erf.
LIBM = _rules("libm", "its last bit differs between machines: use algorithms/process/math",
              _std(_LIBM_NAMES), _call(_LIBM_NAMES), rf"(?P<name>(?<![\w>])::{_LIBM_NAMES}\s*\()",
              rf"(?P<name>\b__builtin_{_LIBM_NAMES}\b)")

# Only the executor starts runs and worlds, or forks.
STARTS_RUN = _rules("executor", "runs are started by tools/engine/executor: use Executor, run_here or start_world",
                    r"(?P<name>\bsim\s*::\s*(?:run|run_attempt|run_picks|picks_of|make_world|decided))\s*\(",
                    r"(?P<name>\busing\s+namespace\s+(?:orrery\s*::\s*)?sim\b)",
                    r"(?<![\w.>])(?P<name>v?fork|fork_into)\s*\(")
MAY_START_RUNS = (
    "tools/engine/executor/",
    "tools/dev/bench/",
    "tools/teach/web/core/",  # a browser has no processes
    # These start the process of one node, within a run.
    "tools/intercept/linux/sandbox/",
    "tools/real/live/real_nodes.cpp",
)

# A data member, as it stands on its line.
SIZE_MEMBER = re.compile(r"\s*(?:mutable\s+)?(?:const\s+)?(?:std::)?size_t\s+\w+(?:\s*=\s*[^;()]*|\s*\{[^;]*\})?\s*;")

RULES = {"top-level", "include-edge", "include-path", "json", "size_t-member", "pragma-once", "idea", "later", "length",
         "machine-path", "listed", "cycle", "libm", "executor", *(rule for rule, _, _ in BANNED_CODE),
         *BANNED_HEADERS.values()}
