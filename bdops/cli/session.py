"""The state of one bdops invocation: the common options, the inventory, the output and the exit code."""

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
"""All output formats. Only `check` supports the two for monitoring systems."""


@dataclass
class Session:
    """One bdops invocation, with the common options merged from the whole command line."""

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
    """The inventory that the config file names."""
    loaded: LoadedInventory | None = None
    columns: tuple[str, ...] = ()
    given: set[str] = field(default_factory=set)
    """The common options that appear on the command line, and so override the config file."""
    take_plan: Callable[[Planned, Site], None] | None = None
    """In a playbook, this receives an operation's plan in place of the user, and runs it as a child job."""
    html: Path | None = None
    plan_path: Path | None = None
    plan_beside: bytes | None = None
    """A planner's own JSON object, whose keys are merged into the file of `--plan-out`."""
    review: Review | None = None
    """The planner's findings, to be stored in the job's plan."""
    loss: str | None = None
    """The data loss warning to be stored in the plan."""
    shown: list[tuple[str, SavedReport]] = field(default_factory=list)
    """With `--html`, the reports so far, each with its status."""
    written: set[str] = field(default_factory=set)
    """Which of the `html` and `plan` files have been written."""
    first: Report | None = None
    """The report that `show_first` is holding back, to merge it into the next."""

    def inventory(self) -> LoadedInventory:
        """Load the inventory once, from `-i`, BDOPS_INVENTORY, the config file, or the running lab, in that order.

        Raises ConfigError if it is missing or invalid.
        """
        from bdops.inventory.load import load_inventory
        from bdops.registry import OnDemand, settings

        if self.loaded is None:
            path = self.inventory_path or _find_inventory(self.configured_inventory)
            self.loaded = load_inventory(path, OnDemand(settings))
            self._remember_names(self.loaded)
        return self.loaded

    def _remember_names(self, inventory: LoadedInventory) -> None:
        """Cache the names for shell completion, which has no time to load an inventory."""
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
        """The inventory that `-i` or BDOPS_INVENTORY names, or None."""
        return self.inventory_path or os.environ.get("BDOPS_INVENTORY")

    def take_defaults(self) -> None:
        """Apply the config file to the options that were not given. Raises ConfigError for an invalid file."""
        from bdops.cli.config import read_config

        config = read_config()
        self.configured_inventory = config.inventory
        for name in ("cluster", "timeout_s", "verbose"):
            value = getattr(config, name)
            if name not in self.given and value is not None:
                setattr(self, name, value)

    def selections(self, component: str | None, selector: str | None) -> Sequence[Selection]:
        """Return the deployments that a selector matches, each with its selected instances."""
        from bdops.inventory.selectors import narrow

        return narrow(self.inventory(), component, selector, cluster=self.cluster)

    def selection(self, component: str, selector: str | None) -> Selection:
        """Return the one matching deployment with its selected instances. Raises UsageError for several."""
        matches = self.selections(component, selector)
        if len(matches) > 1:
            names = ", ".join(s.deployment.name for s in matches)
            raise UsageError(
                f"this command takes one cluster at a time, and these match: {names}",
                hint="Choose one with -c CLUSTER.",
            )
        return matches[0]

    def deployment(self, component: str, selector: str | None) -> Deployment:
        """Return the one matching deployment. Raises UsageError for several."""
        return self.selection(component, selector).deployment

    def state(
        self, component: str, selector: str | None, file: Path | None, readings: frozenset[str] | None = None
    ) -> Any:
        """Load a component's state from `file`, or collect it from the cluster."""
        from bdops.registry import component as component_of

        known = component_of(component)
        if file:
            from bdops.collect.state_file import load_state

            return load_state(file, {component: known.state})
        named = self.selection(component, selector)
        deployment = named.deployment
        if len(named.names) < len(deployment.instances):
            self.say(f"note: this command covers all of {deployment.name}, not only {selector}")
        self.doing(f"reading {deployment.name}")
        state = known.read_state(deployment, timeout_s=self.timeout_s, readings=readings)
        if topics := getattr(state, "topics", None):
            from bdops.cli.completion import remember_topics

            remember_topics(self.named_inventory, deployment.cluster, (topic.name for topic in topics))
        return state

    def show(self, report: Report) -> None:
        """Print a report in the requested format, and set the exit code from its status."""
        from bdops.render.report import show_report

        if self.output not in OUTPUTS:
            raise UsageError(f"-o {self.output} is only for checks", hint=f"Choose one of {', '.join(OUTPUTS)}.")
        if self.first:
            facts, tables = {**self.first.facts, **report.facts}, (*self.first.tables, *report.tables)
            status = self.first.status if report.status == "ok" else report.status
            report, self.first = replace(report, status=status, facts=facts, tables=tables), None
        if self.html and "html" not in self.written:
            from bdops.cli.html_output import keep_for_page

            report = keep_for_page(self, report)
        with self._noting(report) as noted:
            show_report(noted, self.output, command=self.command, verbose=self.verbose, columns=self.columns)
        self._take_status(report)

    def _noting(self, report: Report) -> AbstractContextManager[Report]:
        """Cache the names in a table for shell completion, if the output is a terminal."""
        if report.tables and sys.stdout.isatty():
            from bdops.cli.completion import seen_file
            from bdops.cli.completion_cache import recording_names

            if file := seen_file(self.named_inventory):
                return recording_names(report, self.command, file)
        return nullcontext(report)

    def show_first(self, report: Report) -> None:
        """Print a report that precedes a plan. Machine-readable output merges it into the next report."""
        if self.output == "table":
            self.show(report)
        else:
            self.first = report
            self._take_status(report)

    def leave_out(self, reasons: dict[str, str]) -> None:
        """Report the objects that the command skips. It continues, and exits with 1 so that cron reports it."""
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
        """Return the command that runs the plan of `--plan-out`."""
        from bdops.core.shell import command

        return command("bdops jobs start", self.plan_path, "--digest", digest)

    def finish(self, error: BdopsError | None = None) -> None:
        """Handle the requested files that the command has not written. Raises OperationFailed."""
        if self.plan_path and "plan" not in self.written and not error:
            self.say("no plan was saved for `bdops jobs start`: this command planned no new job")
        if self.html and "html" not in self.written:
            from bdops.cli.html_output import write_last_page

            write_last_page(self, error)

    def say(self, text: str) -> None:
        """Print one line on stderr."""
        from bdops.core.sanitize import sanitize
        from bdops.render.text import TextWriter

        TextWriter(sys.stderr).line(sanitize(text, lines=True))
        sys.stderr.flush()

    def doing(self, what: str | None) -> None:
        """Show the current activity on the terminal's status line. None clears it, for example before a prompt."""
        from bdops.render.status import get_status_line

        if line := get_status_line(sys.stderr):
            line.doing(what)


def get_session(ctx: typer.Context) -> Session:
    """Return the session for a command's function."""
    from bdops.render.streams import redact_standard_streams

    redact_standard_streams()
    session = ctx.find_root().obj
    assert isinstance(session, Session)
    session.command = ctx.command_path.removeprefix("bdops ")
    session.take_defaults()
    if session.plan_path and not session.dry_run:
        raise UsageError("--plan-out saves a plan instead of running it", hint="Add --dry-run.")
    for path in filter(None, (session.html, session.plan_path)):
        # Fail now, not after a job has run for hours.
        if path.is_dir() or not os.access(path.parent, os.W_OK | os.X_OK):
            why = "it is a directory" if path.is_dir() else "its directory is missing or not writable"
            raise UsageError(f"this file cannot be written: {why}", where=str(path), hint="Choose another file.")
    return session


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
        hint="Pass -i FILE or set BDOPS_INVENTORY. To try bdops on a test cluster, run `bdops lab up`.",
        code="INVENTORY_MISSING",
    )
