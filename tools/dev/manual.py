#!/usr/bin/env python3
"""Writes manual pages and shell completions from what the program says with --help.

Usage: manual.py ORRERY DIR     writes orrery.1, orrery-COMMAND.1, orrery (bash), _orrery (zsh) and orrery.fish into DIR
"""

from __future__ import annotations

import json
import pathlib
import re
import subprocess
import sys
from dataclasses import dataclass, field

ENTRY = re.compile(r"^  (\S.*?)(?:  +(\S.*))?$")
SECTIONS = {"Positionals:": "ARGUMENTS", "Options:": "OPTIONS"}
SCENARIOS = pathlib.Path(__file__).resolve().parents[2] / "scenarios"
COMMAND_GROUP = re.compile(r"[A-Z][a-z ]* commands:")


@dataclass
class Entry:
    """An item of a list in the help text: `-o,--output FILE` and its description."""

    head: str
    text: list[str] = field(default_factory=list)

    @property
    def names(self) -> list[str]:
        """Returns the option's names: -o, --output."""
        return self.head.split()[0].split(",")

    @property
    def value(self) -> str:
        """Returns the placeholder for the option's value, or an empty string if it takes none."""
        return " ".join(word for word in self.head.split()[1:] if word != "REQUIRED")

    @property
    def choices(self) -> list[str]:
        """Returns the allowed values, if the help text lists them all."""
        if self.text and self.text[0].endswith(":"):  # a list of them follows, a line each
            return [line.split(":")[0] for line in self.text[1:] if re.match(r"[a-z-]+: ", line)]
        words = self.value.split("|")
        return words if len(words) > 1 and all(re.fullmatch(r"[a-z0-9]+", word) for word in words) else []


@dataclass
class Help:
    """The parsed output of --help."""

    about: str
    usage: str
    lists: dict[str, list[Entry]]
    footer: list[str]


@dataclass
class Names:
    """What the shells complete besides commands, options and files."""

    scenarios: list[str]
    mutants: list[str]


def takes_scenario(shown: Help) -> bool:
    return any(entry.names[0].endswith("TARGET") for entry in shown.lists.get("ARGUMENTS", []))


def read_help(text: str) -> Help:
    """Returns the help's parts."""
    lines = text.splitlines()
    shown = Help(lines[0], "", {}, [])
    entries: list[Entry] | None = None
    for line in lines[1:]:
        match = ENTRY.match(line)
        if line.startswith("Usage: "):
            shown.usage = line.removeprefix("Usage: ")
        elif line in SECTIONS:
            entries = shown.lists.setdefault(SECTIONS[line], [])
        elif COMMAND_GROUP.fullmatch(line):
            entries = shown.lists.setdefault("COMMANDS", [])
        elif entries is not None and match:
            entries.append(Entry(match[1], [match[2]] if match[2] else []))
        elif entries and line.startswith("   "):
            entries[-1].text.append(line.strip())
        else:
            entries = None
            shown.footer.append(line)
    return shown


def roff(text: str) -> str:
    """Escapes plain text for a man page."""
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return "\\&" + text if text.startswith((".", "'")) else text


def page(name: str, shown: Help, others: list[str]) -> str:
    """Returns the manual page of one command."""
    out = [f".TH {name.upper()} 1", ".SH NAME", f"{roff(name)} \\- {roff(shown.about)}", ".SH SYNOPSIS",
           roff(shown.usage)]
    for title, entries in shown.lists.items():
        out.append(f".SH {title}")
        for entry in entries:
            out += [".TP", f"\\fB{roff(entry.head)}\\fR"]
            out += [("" if i == 0 else ".br\n") + roff(line) for i, line in enumerate(entry.text)]
    out.append(".SH NOTES")
    for line in shown.footer:
        if line == "Examples:":
            out += [".SH EXAMPLES", ".nf"]
        elif line:
            out.append(roff(line.strip()))
    if out[-1] == ".nf" or ".nf" in out:
        out.append(".fi")
    out += [".SH SEE ALSO", ", ".join(f"\\fB{roff(other)}\\fR(1)" for other in others if other != name)]
    text = "\n".join(out) + "\n"
    return text.replace(".SH NOTES\n.SH", ".SH")


def bash(commands: dict[str, Help], names: Names) -> str:
    """Returns the completion for bash: commands, options, words that an option may be followed by, files."""
    options = "\n".join(f"    {name}) options='{' '.join(long_options(shown))}' ;;" for name, shown in commands.items())
    values = sorted({f"    {name}:{each}) words='{' '.join(entry.choices)}' ;;" for name, shown in commands.items()
                     for entry in shown.lists.get("OPTIONS", []) if entry.choices for each in entry.names})
    with_scenario = "|".join(name for name, shown in commands.items() if takes_scenario(shown))
    return f"""# Completion of orrery's command line for bash.
_orrery() {{
  local word=${{COMP_WORDS[COMP_CWORD]}} command=${{COMP_WORDS[1]}} options='' words=''
  if [ "$COMP_CWORD" -eq 1 ]; then
    mapfile -t COMPREPLY < <(compgen -W '{' '.join(commands)} --help --version' -- "$word")
    return
  fi
  case "$command:${{COMP_WORDS[COMP_CWORD - 1]}}" in
{chr(10).join(values)}
    *:--mutant) words='{' '.join(names.mutants)}' ;;
  esac
  if [ -n "$words" ]; then
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
    return
  fi
  case "$command" in
{options}
  esac
  if [[ $word == -* ]]; then
    mapfile -t COMPREPLY < <(compgen -W "$options" -- "$word")
  else
    case "$command" in {with_scenario}) words='{' '.join(names.scenarios)}' ;; esac
    [ -n "$word" ] || words=''
    mapfile -t COMPREPLY < <(compgen -f -W "$words" -- "$word")
    compopt -o filenames
  fi
}}
complete -F _orrery orrery
"""


def long_options(shown: Help) -> list[str]:
    """Returns --output, --view ... of a command."""
    return [entry.names[-1] for entry in shown.lists.get("OPTIONS", []) if entry.names[-1].startswith("--")]


def said(entry: Entry) -> str:
    """Returns the first line of an entry's text, without characters that are special in shell completions."""
    return re.sub(r"[\[\]:'`\"\\]", "", entry.text[0] if entry.text else "")


def zsh(commands: dict[str, Help], names: Names) -> str:
    """Returns the completion for zsh."""
    listed = "\n".join(f"    '{name}:{re.sub(chr(39), '', shown.about)}'" for name, shown in commands.items())
    cases = []
    for name, shown in commands.items():
        lines = []
        for entry in shown.lists.get("OPTIONS", []):
            value = f":value:({' '.join(entry.choices)})" if entry.choices else ":value:_files" if entry.value else ""
            if "--mutant" in entry.names:
                value = ":mutant:($mutants)"
            lines.append(f"        '*{entry.names[-1]}[{said(entry)}]{value}'")
        action = "{_files; compadd -a scenarios}" if takes_scenario(shown) else "_files"
        cases.append(f"    {name}) _arguments \\\n" + " \\\n".join(lines) + f" \\\n        '*:file:{action}' ;;")
    return f"""#compdef orrery
# Completion of orrery's command line for zsh.
local -a commands mutants scenarios
mutants=({' '.join(names.mutants)})
scenarios=({' '.join(names.scenarios)})
commands=(
{listed}
)
if (( CURRENT == 2 )); then
  _describe 'command' commands
else
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
{chr(10).join(cases)}
  esac
fi
"""


def fish(commands: dict[str, Help], names: Names) -> str:
    """Returns the completion for fish."""
    with_scenario = " ".join(name for name, shown in commands.items() if takes_scenario(shown))
    lines = ["# Completion of orrery's command line for fish.",
             f"complete -c orrery -n '__fish_seen_subcommand_from {with_scenario}' -a '{' '.join(names.scenarios)}'",
             f"complete -c orrery -l mutant -x -a '{' '.join(names.mutants)}'"]
    for name, shown in commands.items():
        about = re.sub("'", "", shown.about)
        lines.append(f"complete -c orrery -n __fish_use_subcommand -f -a {name} -d '{about}'")
        for entry in shown.lists.get("OPTIONS", []):
            line = f"complete -c orrery -n '__fish_seen_subcommand_from {name}' -l {entry.names[-1].lstrip('-')}"
            if entry.choices:
                line += f" -x -a '{' '.join(entry.choices)}'"
            elif entry.value:
                line += " -r"
            lines.append(f"{line} -d '{said(entry)}'")
    return "\n".join(lines) + "\n"


def shipped_names(program: str) -> Names:
    listed = subprocess.run([program, "list", "mutants", "--json"], check=True, capture_output=True, text=True)
    files = (path.relative_to(SCENARIOS) for path in SCENARIOS.glob("*/**/*.json") if not path.name.startswith("_"))
    paths = [path.with_suffix("") for path in files]
    stems = [path.name for path in paths]
    return Names(sorted({*map(str, paths), *(stem for stem in stems if stems.count(stem) == 1)}),
                 sorted({term["name"] for term in json.loads(listed.stdout)["terms"]}))


def main(program: str, folder: str) -> None:
    def help_of(*command: str) -> Help:
        said_by = subprocess.run([program, *command, "--help"], check=True, capture_output=True, text=True)
        return read_help(said_by.stdout)

    whole = help_of()
    commands = {entry.head: help_of(entry.head) for entry in whole.lists["COMMANDS"]}
    names = ["orrery", *(f"orrery-{command}" for command in commands)]
    shipped = shipped_names(program)
    texts = {"orrery.1": page("orrery", whole, names), "orrery": bash(commands, shipped),
             "_orrery": zsh(commands, shipped), "orrery.fish": fish(commands, shipped)}
    for command, shown in commands.items():
        texts[f"orrery-{command}.1"] = page(f"orrery-{command}", shown, names)
    for name, text in texts.items():
        (pathlib.Path(folder) / name).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
