"""One run of bdops: the common options as given, the inventory, what is shown, and the exit code."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

import typer

from bdops.errors import BdopsError, ConfigError, ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.core.report import Report
    from bdops.core.review import Review, SavedReport
    from bdops.inventory.origins import LoadedInventory
    from bdops.inventory.selectors import Selection
    from bdops.jobs.launch import Site
    from bdops.jobs.planning import Planned

OUTPUTS = ("table", "json", "yaml", "name")


SINKS = (*OUTPUTS, "nagios", "prometheus")
"""`check` also speaks to monitoring systems."""


@dataclass
class Session:
    """One run of bdops: the common options as merged from all over the command line, and the exit code so far."""

    inventory_path: Path | None = None
    cluster: str | None = None
    output: str = "table"
    timeout_s: float = 10.0
    verbose: int = 0
    yes: bool = False
    dry_run: bool = False
    reason: str | None = None
    alone: bool = False
    command: str = ""
    monitoring: bool = False
    exit_code: int = ExitCode.OK
    configured_inventory: Path | None = None
    """The config file's."""
    loaded: LoadedInventory | None = None
    columns: tuple[str, ...] = ()
    given: set[str] = field(default_factory=set)
    """The common options that are on the command line: the config file says nothing to those."""
    take_plan: Callable[[Planned, Site], None] | None = None
    """Of an operation in a playbook: gets the plan instead of a person, and carries it out in its own job's lease."""
    html: Path | None = None
    plan_path: Path | None = None
    plan_beside: bytes | None = None
    """A planner's own file, a JSON object: the file of `--plan-out` has its keys too."""
    review: Review | None = None
    """What a planner has found, for the plan of the job that comes of it."""
    loss: str | None = None
    """The warning before data is given up, for the plan."""
    shown: list[tuple[str, SavedReport]] = field(default_factory=list)
    """With `--html`: the reports so far, each with its status."""
    written: set[str] = field(default_factory=set)
    """Which of `html` and `plan` were written."""
    first: Report | None = None
    """What `show_first` keeps for the one answer that a program gets."""

    def inventory(self) -> LoadedInventory:
        """The inventory, read once: `-i`, else BDOPS_INVENTORY, else the config file's, else the running lab's.

        Raises ConfigError when there is none, or it is invalid.
        """
        from bdops.inventory.load import load_inventory
        from bdops.registry import OnDemand, settings

        if self.loaded is None:
            path = self.inventory_path or _find_inventory(self.configured_inventory)
            self.loaded = load_inventory(path, OnDemand(settings))
            self._remember_names(self.loaded)
        return self.loaded

    def _remember_names(self, inventory: LoadedInventory) -> None:
        """For TAB, which has no time to read an inventory."""
        from bdops.cli.completion import remember_inventory

        clusters = {
            c.name: {
                "hosts": [h.name for h in c.hosts],
                "components": {d.component: [i.name.split("/", 2)[2] for i in d.instances] for d in c.deployments},
            }
            for c in inventory.clusters
        }
        remember_inventory(self.named_inventory, clusters)

    @property
    def named_inventory(self) -> Path | str | None:
        """The inventory as it was named, by `-i` or BDOPS_INVENTORY; None where it is found without."""
        return self.inventory_path or os.environ.get("BDOPS_INVENTORY")

    def take_defaults(self) -> None:
        """Take the config file's defaults for what is not on the command line. Raises ConfigError for a bad file."""
        from bdops.cli.config import read_config

        config = read_config()
        self.configured_inventory = config.inventory
        for name in ("cluster", "timeout_s", "verbose"):
            value = getattr(config, name)
            if name not in self.given and value is not None:
                setattr(self, name, value)

    def selections(self, component: str | None, selector: str | None) -> Sequence[Selection]:
        """The deployments that a selector touches, each with the instances that it names."""
        from bdops.inventory.selectors import narrow

        return narrow(self.inventory(), component, selector, cluster=self.cluster)

    def selection(self, component: str, selector: str | None) -> Selection:
        """The one deployment that a command works on, and the instances named. Raises UsageError for several."""
        found = self.selections(component, selector)
        if len(found) > 1:
            names = ", ".join(s.deployment.name for s in found)
            raise UsageError(
                f"this command takes one cluster at a time, and these match: {names}", hint="name one: -c CLUSTER"
            )
        return found[0]

    def deployment(self, component: str, selector: str | None) -> Deployment:
        """The one deployment that a command works on. Raises UsageError when the selector leaves several."""
        return self.selection(component, selector).deployment

    def state(
        self, component: str, selector: str | None, file: Path | None, readings: frozenset[str] | None = None
    ) -> Any:
        """The state that the command's answer is made of: from the file if there is one, else read live."""
        from bdops.registry import component as component_of

        known = component_of(component)
        if file:
            from bdops.collect.state_file import load_state

            return load_state(file, {component: known.state})
        named = self.selection(component, selector)
        deployment = named.deployment
        if len(named.names) < len(deployment.instances):
            self.say(f"note: this command takes all of {deployment.name}, not only {selector}")
        self.doing(f"reading {deployment.name}")
        state = known.read_state(deployment, timeout_s=self.timeout_s, readings=readings)
        if topics := getattr(state, "topics", None):
            from bdops.cli.completion import remember_topics

            remember_topics(self.named_inventory, deployment.cluster, (topic.name for topic in topics))
        return state

    def show(self, report: Report) -> None:
        """Print a report in the format asked for, and take its status into the exit code."""
        from bdops.render.report import show_report

        if self.output not in OUTPUTS:
            raise UsageError(f"-o {self.output} is for checks alone", hint=f"choose one of {', '.join(OUTPUTS)}")
        if self.first:
            facts, tables = {**self.first.facts, **report.facts}, (*self.first.tables, *report.tables)
            status = self.first.status if report.status == "ok" else report.status
            report, self.first = replace(report, status=status, facts=facts, tables=tables), None
        if self.html and "html" not in self.written:
            from bdops.cli.html_output import kept

            report = kept(self, report)
        with self._noting(report) as noted:
            show_report(noted, self.output, command=self.command, verbose=self.verbose, columns=self.columns)
        self._take_status(report)

    def _noting(self, report: Report) -> AbstractContextManager[Report]:
        """What a person has seen in a table is offered by TAB from then on."""
        if report.tables and sys.stdout.isatty():
            from bdops.cli.completion import seen_file
            from bdops.cli.completion_cache import noting

            if file := seen_file(self.named_inventory):
                return noting(report, self.command, file)
        return nullcontext(report)

    def show_first(self, report: Report) -> None:
        """Print what a plan is made from. A program gets one answer: its facts and tables are part of the next."""
        if self.output == "table":
            self.show(report)
        else:
            self.first = report
            self._take_status(report)

    def leave_out(self, reasons: dict[str, str]) -> None:
        """Name what the command cannot do, and why. It does the rest, and exits with 1, so that cron tells of it."""
        from bdops.core.report import Report

        for name, why in reasons.items():
            self.say(f"{name} is left out: {why}")
        if reasons:
            rows = [{"name": name, "why": why} for name, why in reasons.items()]
            self.show_first(
                Report(status="failed", summary=f"left out: {', '.join(reasons)}", facts={"_left_out": rows})
            )

    def _take_status(self, report: Report) -> None:
        if report.status == "unknown":
            self.exit_code = ExitCode.CONFIG
        elif report.status == "failed":
            self.exit_code = ExitCode.FAILED
        elif report.status == "refused":
            self.exit_code = ExitCode.REFUSED

    def start_command(self, digest: str) -> str:
        """The command that carries out the plan of `--plan-out`."""
        from bdops.core.shell import command

        return command("bdops jobs start", self.plan_path, "--digest", digest)

    def finish(self, error: BdopsError | None = None) -> None:
        """At the end of a command, see to the files that were asked for and not written. Raises OperationFailed."""
        if self.plan_path and "plan" not in self.written and not error:
            self.say("no plan was saved for `bdops jobs start`: this command planned no new job")
        if self.html and "html" not in self.written:
            from bdops.cli.html_output import write_last_page

            write_last_page(self, error)

    def say(self, text: str) -> None:
        """Talk: one line on stderr."""
        from bdops.core.sanitize import sanitize
        from bdops.render.text import TextWriter

        TextWriter(sys.stderr).line(sanitize(text, lines=True))
        sys.stderr.flush()

    def doing(self, what: str | None) -> None:
        """Say on the terminal's last line what takes time now. None: say nothing there, a person is to type."""
        from bdops.render.status import get_status_line

        if line := get_status_line(sys.stderr):
            line.doing(what)


def get_session(ctx: typer.Context) -> Session:
    """The session of this run, for a command's function."""
    from bdops.render.streams import redact_standard_streams

    redact_standard_streams()
    found = ctx.find_root().obj
    assert isinstance(found, Session)
    found.command = ctx.command_path.removeprefix("bdops ")
    found.take_defaults()
    if found.plan_path and not found.dry_run:
        raise UsageError("--plan-out saves a plan instead of carrying it out", hint="give --dry-run as well")
    for path in filter(None, (found.html, found.plan_path)):
        # Now, and not when a job has run for hours.
        if path.is_dir() or not os.access(path.parent, os.W_OK | os.X_OK):
            why = "it is a folder" if path.is_dir() else "its folder is missing, or not yours"
            raise UsageError(f"this file cannot be written: {why}", where=str(path), hint="name another file")
    return found


def _find_inventory(configured: Path | None) -> Path:
    named = os.environ.get("BDOPS_INVENTORY")
    if named:
        return Path(named)
    if configured:
        return configured
    from bdops.lab.store import running_labs

    labs = running_labs()
    if len(labs) == 1:
        return labs[0].inventory
    raise ConfigError(
        "no inventory"
        if not labs
        else f"no inventory, and {len(labs)} labs are running: {', '.join(x.name for x in labs)}",
        hint="give one with -i FILE, or set BDOPS_INVENTORY; `bdops lab up` starts a cluster to try things on",
        code="INVENTORY_MISSING",
    )
