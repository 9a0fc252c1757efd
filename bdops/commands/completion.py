"""`bdops completion`: the shell scripts, and the command tree that completion reads."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated, Any

import typer

from bdops.cli.application import App

app = App(help="Print a shell completion script.")

MAX_HELP = 80

FREE = "free"
"""The kind of value that cannot be completed, such as a number, a new name or a remote path."""
_KINDS = {
    "SELECTOR": "selector", "INSTANCE": "selector", "KEY": "selector", "HOST": "host", "JOB": "job",
    "PLAYBOOK": "playbook", "TARGET": "target", "TOPIC": "topic", "TOPIC[:N,N": "topic", "TOPIC-PARTITION": "partition",
    "CLUSTER": "cluster", "FORMAT": "format", "FILE": "files", "PLAN": "files", "FOLDER": "files", "SHELL": "shell",
    "BROKER": "server", "NODE": "server", "SERVER": "server", "DATANODE": "server datanode", "GROUP": "group",
    "INDEX": "index", "SNAPSHOT": "snapshot", "REPOSITORY": "repository", "FAULT": "fault", "LAB": "lab",
    "PARTITION": "partition", "MEMBER": "server", "NEW": "server", "COMPONENT": "component",
    "COMPONENT[=VERSION": "release", "PAGE": "page", "APPLICATION": "application", "QUERY": "query", "QUEUE": "queue",
    "CATALOG": "catalog", "FLINK_JOB": "seen job", "SAVEPOINT": "savepoint", "TABLE": FREE,
    "VOTER": "server", "COMPONENT=VERSION": "release", "SETTING": FREE, "KEY=VALUE": FREE,
    **dict.fromkeys(("N", "NAME", "PATH", "DIR", "URI", "SHARD", "USER", "SQL", "COMMAND", "-- COMMAND"), FREE),
}  # fmt: skip
"""The kind of value for each metavar. `cli.completion.Names` supplies the names, and `a|b` lists fixed choices."""
_THROTTLE = "auto|none"
_KINDS_OF_OPTIONS = {
    "--inventory": "files", "--cluster": "cluster", "--topic": "topic", "--exclude-topic": "topic", "--group": "group",
    "--index": "index", "--node": "server", "--accept-risk": "risk", "--columns": "column", "--throttle": _THROTTLE,
    "--waves": "auto|serial|rack", "--only": "selector",
}  # fmt: skip
_KINDS_IN_COMMANDS = {"lab": {"INSTANCE": "instance", "TARGET": "instance"}, "jobs": {"RATE": _THROTTLE}}
"""Kinds that apply only below one command. A component declares its own in COMPLETIONS."""

BASH = r"""# bdops: completion for bash (4.4 or newer). Load it from ~/.bashrc, or put it into bash-completion's folder.
_bdops() {
    local reply kind
    reply=$(_BDOPS_COMPLETE=bash COMP_LINE="$COMP_LINE" COMP_POINT="$COMP_POINT" "$1" 2>/dev/null) || return
    kind=${reply%%$'\n'*}
    if [[ $kind == files ]]; then
        compopt -o default -o filenames
        COMPREPLY=()
        return
    fi
    local IFS=$'\n'
    set -f
    if [[ $reply == *$'\n'* ]]; then COMPREPLY=(${reply#*$'\n'}); else COMPREPLY=(); fi
    set +f
}
complete -F _bdops bdops
"""

ZSH = r"""#compdef bdops
# bdops: completion for zsh. Put it into a folder of $fpath as _bdops, or source it after compinit.
_bdops() {
    local -a reply offers
    local line word
    reply=("${(@f)$(_BDOPS_COMPLETE=zsh ${words[1]} "${(@)words[2,CURRENT]}" 2>/dev/null)}")
    if [[ $reply[1] == files ]]; then
        _files
        return
    fi
    for line in "${(@)reply[2,-1]}"; do
        word=${line%%$'\t'*}
        if [[ $line == *$'\t'* ]]; then
            offers+=("${word//:/\\:}:${line#*$'\t'}")
        elif [[ -n $line ]]; then
            offers+=("${word//:/\\:}")
        fi
    done
    _describe -V bdops offers
}
if [[ $funcstack[1] == _bdops ]]; then
    _bdops "$@"
else
    compdef _bdops bdops
fi
"""

FISH = r"""# bdops: completion for fish. Put it into ~/.config/fish/completions as bdops.fish.
function __bdops
    set -l words (commandline -opc)
    set -l reply (env _BDOPS_COMPLETE=fish $words[1] $words[2..-1] (commandline -ct) 2>/dev/null)
    if test "$reply[1]" = files
        __fish_complete_path (commandline -ct)
    else
        printf '%s\n' $reply[2..-1]
    end
end
complete -c bdops -f -a '(__bdops)'
"""


class Shell(StrEnum):
    """The supported shells."""

    bash = "bash"
    zsh = "zsh"
    fish = "fish"


SCRIPTS = {Shell.bash: BASH, Shell.zsh: ZSH, Shell.fish: FISH}


@app.command(reads=True)
def completion(
    ctx: typer.Context, shell: Annotated[Shell, typer.Argument(metavar="SHELL", help="bash, zsh or fish.")]
) -> None:
    """Print a shell completion script.

    Example: bdops completion bash >~/.local/share/bash-completion/completions/bdops
    """
    print(SCRIPTS[shell], end="")


def command_tree() -> dict[str, Any]:
    """Return all commands, options and arguments with their kinds of value, for `completion_tree.json`."""
    from bdops.commands.root import COMMANDS, root_command

    root = root_command()
    carrier = _parts(root, "")[0]
    commands = {name: {**_node(root.get_command(None, name), name), "help": text} for name, text in COMMANDS.items()}
    return {"common": carrier, "commands": _without(commands, carrier), "words": _words()}


def _words() -> dict[str, list[str]]:
    """Return the built-in names by kind. Those of one component have the key `COMPONENT KIND`."""
    from bdops.core.loss import LOSS_RULES
    from bdops.lab.recipes import available, recipe
    from bdops.registry import COMPONENTS, component

    in_labs = available()
    systems = {name: component(name) for name in (*COMPONENTS, "host")}
    return {
        "component": list(COMPONENTS),
        "release": [*in_labs, *(f"{name}={r.name}" for name in in_labs for r in recipe(name).releases if r.name)],
        "fault": [fault.name for name in in_labs for fault in recipe(name).faults],
        "code": [check.code for system in systems.values() for check in system.checks],
        "risk": sorted({rule for system in systems.values() for rule in system.gate_rules} | LOSS_RULES.keys()),
        **{f"{name} risk": sorted({*systems[name].gate_rules, *LOSS_RULES}) for name in COMPONENTS},
    }


def _node(command: Any, top: str) -> dict[str, Any]:
    options, arguments = _parts(command, top)
    text = _brief(command.help or "")
    if hasattr(command, "list_commands"):
        more = {name: _node(subcommand, top) for name, subcommand in command.commands.items() if name != command.name}
        own = _node(command.commands[command.name], top) if command.name in command.commands else {}
        return {**own, "help": text, "commands": more}
    hidden = " ".join(name for param in command.params if getattr(param, "hidden", False) for name in param.opts)
    return {"help": text, "options": options, "arguments": arguments, **({"hidden": hidden} if hidden else {})}


def _parts(command: Any, top: str) -> tuple[dict[str, list[str | None]], list[list[Any]]]:
    """Return each option's kind (None for a flag) and help by name, and the arguments' kinds in order."""
    options: dict[str, list[str | None]] = {"--help": [None, "Show this message and exit."]}
    arguments: list[list[Any]] = []
    for param in command.params:
        if param.param_type_name == "argument":
            arguments.append([_kind(param, top), param.nargs == -1])
        elif not getattr(param, "hidden", False):
            kind = None if param.is_flag or param.count else _kind(param, top)
            for name in (*param.opts, *param.secondary_opts):
                options[name] = [kind, _brief(param.help or "")]
    return options, arguments


def _kind(param: Any, top: str) -> str:
    """Return a parameter's kind of value below the top-level command `top`, or "" if it is unknown."""
    from bdops.registry import COMPONENTS, commands

    own = getattr(commands(top), "COMPLETIONS", {}) if top in COMPONENTS else _KINDS_IN_COMMANDS.get(top, {})
    metavar = (param.metavar or "").strip("[].")
    kinds = (
        *(own.get(word) for word in (*param.opts, metavar)),
        *(_KINDS_OF_OPTIONS.get(name) for name in param.opts),
        _KINDS.get(metavar),
    )
    return next(filter(None, kinds), "")


def _without(commands: dict[str, Any], common: dict[str, Any]) -> dict[str, Any]:
    """Remove the common options from each command, since the tree lists them once."""
    for node in commands.values():
        if "options" in node:
            node["options"] = {name: about for name, about in node["options"].items() if common.get(name) != about}
        _without(node.get("commands", {}), common)
    return commands


def _brief(text: str) -> str:
    first = " ".join(text.split("\n\n")[0].split())
    return first if len(first) <= MAX_HELP else f"{first[: MAX_HELP - 3].rsplit(' ', 1)[0]}..."
