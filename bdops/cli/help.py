"""The layout of `--help`: commands and options in sections by task, with complete summaries."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from copy import copy
from enum import StrEnum
from typing import Any

Row = tuple[str, str]


class Task(StrEnum):
    """The sections in which a group lists its commands, in this order."""

    DIAGNOSE = "Check and diagnose"
    LIST = "List and inspect"
    RESTART = "Restart, stop and start"
    MOVE = "Rebalance, add and remove servers"
    BACKUP = "Back up and restore"
    CHANGE = "Make changes"


class OptionGroup(StrEnum):
    """The sections in which a command lists the options that it shares with other commands, in this order."""

    PACING = "Pacing"
    CONFIRMATION = "Planning and confirmation"
    HISTORY = "History and notifications"
    SOURCE = "Cluster and connection"
    OUTPUT = "Output"


_STANDARD_VERBS = {
    Task.DIAGNOSE: "status check why why-uneven explain doctor log advise state",
    Task.RESTART: "restart stop start can-stop failover maintain",
    Task.MOVE: "rebalance drain undrain add decommission recommission maintenance disks leaders reroute",
    Task.BACKUP: "snapshot savepoint repository create restore drill",
}
_TASK_BY_VERB = {verb: task for task, verbs in _STANDARD_VERBS.items() for verb in verbs.split()}
_VERB_ORDER = {verb: position for position, verb in enumerate(_TASK_BY_VERB)}

_SHARED_OPTIONS = {
    OptionGroup.PACING: "--waves --max-parallel --canary --stop-after --within --between --throttle",
    OptionGroup.CONFIRMATION: "--dry-run --plan-out --detailed-exitcode --yes --reason --accept-risk --alone",
    OptionGroup.HISTORY: "--record --only-changes --notify",
    OptionGroup.SOURCE: "--inventory --cluster --state --timeout",
    OptionGroup.OUTPUT: "--output --columns --html --textfile --verbose --version --help",
}
_GROUP_BY_OPTION = {name: group for group, names in _SHARED_OPTIONS.items() for name in names.split()}

MAX_UNGROUPED_COMMANDS = 8
"""A short list of commands is easier to read without headings."""


def summary(help_text: str | None) -> str:
    """Return the first paragraph of a help text as one line."""
    return " ".join((help_text or "").strip().split("\n\n")[0].split())


def command_sections(commands: Sequence[Any]) -> dict[str, list[Row]]:
    """Return the commands of a group by heading."""
    if len(commands) <= MAX_UNGROUPED_COMMANDS:
        return {"Commands": [(command.name, summary(command.help)) for command in commands]}
    sections: dict[str, list[Row]] = {task: [] for task in Task}
    for command in sorted(commands, key=lambda command: _VERB_ORDER.get(command.name, len(_VERB_ORDER))):
        sections.setdefault(_task(command), []).append((command.name, summary(command.help)))
    return sections


def _task(command: Any) -> str:
    if command.rich_help_panel:
        return str(command.rich_help_panel)
    return _TASK_BY_VERB.get(command.name, Task.LIST if command.read_only else Task.CHANGE)


def parameter_sections(params: Iterable[Any], ctx: Any) -> dict[str, list[Row]]:
    """Return the arguments and options of a command by heading. The command's own options precede the shared ones."""
    own: dict[str, list[Row]] = {"Arguments": [], "Options": []}
    shared: dict[str, list[Row]] = {group: [] for group in OptionGroup}
    for param in params:
        if param.hidden:
            continue
        heading = _heading(param)
        (shared if heading in shared else own).setdefault(heading, []).append(_parameter_row(param, ctx))
    return own | shared


def _heading(param: Any) -> str:
    if param.param_type_name == "argument":
        return "Arguments"
    return str(param.rich_help_panel or _GROUP_BY_OPTION.get(max(param.opts, key=len), "Options"))


def _parameter_row(param: Any, ctx: Any) -> Row:
    labeled = copy(param)
    labeled.metavar = metavar(param)
    term, text = labeled.get_help_record(ctx)
    return (labeled.metavar if param.param_type_name == "argument" else term), text


def metavar(param: Any) -> str:
    """Return the placeholder for a parameter's value. Typer's default is the Python type, such as `<list[str]>`."""
    if param.metavar:
        return str(param.metavar)
    if param.param_type_name == "argument":
        name = param.name.upper() if param.required else f"[{param.name.upper()}]"
        return name if param.nargs == 1 else f"{name}..."
    value_type = param.type_descriptor
    if value_type.choices:
        return "|".join(str(getattr(choice, "value", choice)) for choice in value_type.choices)
    if value_type.item_type in (int, float):
        return "N"
    return "PATH" if value_type.is_path else str(max(param.opts, key=len)).rpartition("-")[2].upper()


def write_sections(formatter: Any, sections: dict[str, list[Row]]) -> None:
    """Write every section that has rows."""
    for heading, rows in sections.items():
        if rows:
            with formatter.section(heading):
                formatter.write_dl(rows)
