"""Exposes bdops commands as playbook operations.

An operation is the command itself, called in this process, so that users and playbooks run the same code. Only the
session differs: it collects the output, and hands plans to the playbook's job.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any, get_args

from bdops.cli.options import common_params
from bdops.cli.session import Session
from bdops.errors import BdopsError, UsageError
from bdops.playbooks.model import Operation, OperationKind, Option, OptionType
from bdops.registry import COMPONENTS, commands

if TYPE_CHECKING:
    from bdops.core.report import Report
    from bdops.jobs.launch import Site
    from bdops.jobs.planning import Planned

MAX_ROWS = 10_000
_EXCLUDED_OPTIONS = frozenset({"detailed_exitcode", "stop_after", "within", "between", "help", "raw"})
"""The command-line options that do not apply to a playbook step."""

_COMPONENT_VERBS: dict[str, OperationKind] = {
    "check": "reads", "status": "reads", "can-stop": "reads", "restart": "changes", "stop": "changes",
    "start": "changes", "snapshot list": "reads", "snapshot verify": "reads", "snapshot create": "changes",
    "snapshot prune": "changes", "snapshot drill": "changes", "snapshot hold": "changes", "snapshot release": "changes",
}  # fmt: skip
"""The standard verbs. Each is an operation of the components that have it."""
_TOP_LEVEL: dict[str, OperationKind] = {"check": "reads", "why": "reads", "exec": "reads", "pull": "reads"}


def _kinds() -> dict[str, OperationKind]:
    """Return the kind of each callable command, including those in each component's OPERATIONS."""
    kinds = dict(_TOP_LEVEL)
    for component in (*COMPONENTS, "host"):
        own = getattr(commands(component), "OPERATIONS", {})
        kinds |= {f"{component} {verb}": kind for verb, kind in (_COMPONENT_VERBS | own).items()}
    return kinds


@cache
def operations() -> dict[str, Operation]:
    """Return every operation that a playbook may call, by name."""
    from bdops.commands.root import root_command

    root = root_command()
    available = {}
    for name, kind in sorted(_kinds().items()):
        command: Any = root
        for word in name.split():
            command = command and command.get_command(None, word)
        if command is None:
            continue
        options = tuple(o for p in command.params if (o := _option(p)) is not None)
        if kind == "reads":
            options = tuple(o for o in options if o.key != "reason")
        if name.endswith("check"):
            # A playbook takes the check's result directly, without displaying, recording or sending it.
            options = tuple(o for o in options if o.key == "selector")
        available[name] = Operation(name=name, kind=kind, options=options, help=(command.help or "").split("\n")[0])
    return available


def _option(param: Any) -> Option | None:
    """Return the playbook option for a command's parameter, or None. Options for local files are excluded."""
    positional = param.param_type_name == "argument"
    value_type = param.type_descriptor
    common = {p.name for p in common_params()} - {"reason"}
    is_file = Path in (value_type.annotation, *get_args(value_type.annotation))
    if not positional and (param.name in common | _EXCLUDED_OPTIONS or is_file):
        return None
    key = param.name if positional else max(param.opts, key=len).removeprefix("--").replace("-", "_")
    is_integer = value_type.annotation is int and value_type.parameter_info.parser is None
    kind: OptionType = "bool" if getattr(param, "is_flag", False) else "int" if is_integer else "text"
    return Option(
        key=key,
        flag=None if positional else max(param.opts, key=len),
        type=kind,
        many=param.nargs == -1 or bool(getattr(param, "multiple", False)),
        required=param.required,
        help=param.help or "",
    )


@dataclass
class Collector(Session):
    """An operation's session. It collects reports, forwards messages, and hands over plans."""

    report_line: Callable[[str], None] = print
    reports: list[Report] = field(default_factory=list)

    def show(self, report: Report) -> None:
        from dataclasses import replace

        # Rows may come from a connection that is closed when the command returns.
        tables = tuple(replace(t, rows=list(islice(t.rows, MAX_ROWS))) for t in report.tables)
        self.reports.append(replace(report, tables=tables))
        self._take_status(report)

    def show_first(self, report: Report) -> None:
        if report.status != "ok":
            self.show(report)

    def say(self, text: str) -> None:
        self.report_line(text)

    def take_defaults(self) -> None:
        """Do nothing. The parent has applied the config file, which must not override a step's options."""


def call(
    parent: Session,
    operation: Operation,
    given: Mapping[str, Any],
    take: Callable[[Planned, Site], None] | None,
    report_line: Callable[[str], None],
) -> Collector:
    """Call an operation on the parent's inventory and cluster, and return its session with the reports.

    Raises the command's errors, such as UsageError, Refused and StateUnknown.
    """
    from typer.exceptions import TyperException

    from bdops.commands.root import root_command

    session = Collector(
        inventory_path=parent.inventory_path,
        cluster=parent.cluster,
        output="json",
        timeout_s=parent.timeout_s,
        yes=True,
        reason=parent.reason,
        loaded=parent.inventory(),
        take_plan=take,
        report_line=report_line,
    )
    try:
        root_command().main(
            args=[*operation.name.split(), *words(operation, given)],
            prog_name="bdops",
            standalone_mode=False,
            obj=session,
        )
    except TyperException as e:
        raise UsageError(
            f"`{operation.name}`: {e.format_message()}", hint=f"See `bdops {operation.name} --help`."
        ) from None
    return session


def words(operation: Operation, given: Mapping[str, Any]) -> list[str]:
    """Convert a step's options to command-line arguments. `--` keeps a value from being parsed as an option.

    Raises UsageError for a value of the wrong type, and for a positional argument after an omitted one.
    """
    options: list[str] = []
    positional: list[str] = []
    omitted: str | None = None
    for option in operation.options:
        values = _values(option, given.get(option.key))
        if option.flag is not None:
            options += _flag_arguments(operation, option, values)
        elif not values:
            omitted = omitted or option.key
        elif omitted:
            raise UsageError(f"`{operation.name}`: {option.key} is given, and {omitted} before it is not")
        else:
            positional += map(str, values)
    return [*options, "--", *positional] if positional else options


def _values(option: Option, value: Any) -> list[Any]:
    """Return the given values. An empty string counts as omitted, except within a list of positional arguments."""
    keep_empty = option.flag is None and isinstance(value, list)
    items = value if isinstance(value, list) else [value]
    return [item for item in items if item is not None and (item != "" or keep_empty)]


def _flag_arguments(operation: Operation, option: Option, values: Sequence[Any]) -> list[str]:
    if option.type != "bool":
        return [f"{option.flag}={value}" for value in values]
    if not all(isinstance(value, bool) for value in values):
        raise UsageError(f"`{operation.name}`: {option.key} is true or false, and not {values[0]!r}")
    return [option.flag or ""] if values and values[0] else []


def collected_data(session: Collector) -> tuple[str, dict[str, Any]]:
    """Return an operation's summary, and its facts and rows as JSON values."""
    from bdops.render.values import plain

    data: dict[str, Any] = {}
    for report in session.reports:
        data |= {name.lstrip("_"): plain(value) for name, value in report.facts.items()}
        data |= {table.name: plain(table.rows) for table in report.tables}
    return (session.reports[-1].summary if session.reports else ""), data


def stderr_line(text: str) -> None:
    """Print a message on stderr, indented under its step."""
    print(f"  {text}", file=sys.stderr, flush=True)


def require_operation(name: str) -> Operation:
    """Return an operation. Raises BdopsError if it is unknown, as in a plan from another release."""
    operation = operations().get(name)
    if operation is None:
        raise BdopsError(f"this bdops has no operation {name!r}", code="PLAN_INVALID")
    return operation


def run_checks(parent: Session, component: str | None, selector: str | None) -> Any:
    """Run the checks for a selector, as `bdops check` does."""
    from datetime import UTC, datetime

    from bdops.cli.checking import subjects_of
    from bdops.collect.survey import survey

    return survey(subjects_of(parent, component, selector), timeout_s=parent.timeout_s, now=datetime.now(UTC))


def check_data(result: Any, codes: Sequence[str] = ()) -> tuple[Any, dict[str, Any]]:
    """Return the worst severity of the checks that match `codes`, and the results that are not OK."""
    from fnmatch import fnmatchcase

    from bdops.checks.model import Severity, worst
    from bdops.render.values import plain

    selected = [r for r in result.results if not codes or any(fnmatchcase(r.code, c) for c in codes)]
    severity = worst(r.severity for r in selected) if selected else Severity.UNKNOWN
    problems = [plain(r) for r in selected if r.severity is not Severity.OK]
    return severity, {"severity": severity.value, "checked": len(selected), "checks": problems}


def summarize_checks(data: Mapping[str, Any], shown: int = 4) -> str:
    """Summarize the output of `check_data`: the worst severity, and the checks that have it."""
    worst = [f"{c['code']} {c['subject']}: {c['summary']}" for c in data["checks"] if c["severity"] == data["severity"]]
    more = f"; and {len(worst) - shown} more" if len(worst) > shown else ""
    return f"{data['severity']}: {'; '.join(worst[:shown]) or 'all'}{more}"
