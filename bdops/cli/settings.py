"""The `settings` commands that all systems share."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import StateOption
from bdops.cli.rolling import (
    AcceptRisk,
    Between,
    DetailedExitcode,
    MaxParallel,
    Soak,
    StopAfter,
    Waves,
    Within,
    accepted_risks,
    window_seconds,
)
from bdops.cli.session import get_session
from bdops.errors import StateUnknown, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.jobs.executor import Limits

_KEY = re.compile(r"[\w$][\w$.@/-]*", re.ASCII)
_EXAMPLES = {
    "kafka": "queued.max.requests=1000",
    "es": "indices.memory.index_buffer_size=20%",
    "hdfs": "dfs.datanode.handler.count=20",
    "zk": "maxClientCnxns=200",
}

On = Annotated[
    str | None, typer.Option("--on", metavar="SELECTOR", help="Only these servers: node[2-4], rack:r1, @role.")
]


def add_settings(app: App, component: str) -> App:
    """Add the `settings` group to a component's application, and return the group for further commands."""
    group = App(cls=OwnCommandGroup, help="Show, compare and change the servers' settings.")

    @group.command(
        reads=True,
        help="Show the settings that the servers run with.\n\nLists each key that is not at its default, with its "
        "source, and the value in the server's file where that differs. Exits 3 if a server or a file cannot be read."
        f"\n\nExample: bdops {component} settings --differing",
    )
    def settings(
        ctx: typer.Context,
        keys: Annotated[
            list[str] | None,
            typer.Argument(
                metavar="[SETTING]...", help="Only these keys or patterns, also if they have their default."
            ),
        ] = None,
        differing: Annotated[
            bool, typer.Option("--differing", help="Only keys on which servers of one role disagree.")
        ] = False,
        pending: Annotated[
            bool, typer.Option("--pending", help="Only keys whose value in the file is not the running one.")
        ] = False,
        on: On = None,
        state: StateOption = None,
    ) -> None:
        from bdops.registry import component as component_of
        from bdops.server_settings.collect import read_settings
        from bdops.server_settings.views import settings_report

        session, support, patterns = get_session(ctx), component_of(component).server_settings, tuple(keys or ())
        assert support is not None
        if state:
            saved = session.state(component, None, state)
            servers, files = saved.server_settings, saved.settings_files
            if servers is None or (pending and files is None):
                hint = f"Save a new one with `bdops {component} state save FILE`."
                raise StateUnknown("the state file has no settings", where=str(state), hint=hint)
        else:
            selection = session.selection(component, on)
            names = set(selection.names)
            session.doing(f"reading the settings of {selection.deployment.name}")
            servers, files = read_settings(
                support,
                selection.deployment,
                session.timeout_s,
                files=pending or not differing,
                instances=[instance for instance in selection.deployment.instances if instance.name in names],
                keys=patterns,
            )
        session.show(settings_report(support, servers, files, keys=patterns, differing=differing, pending=pending))

    _add_rollout(group, component)
    app.add_typer(group, name="settings")
    return group


def _add_rollout(group: App, component: str) -> None:
    @group.command(
        help="Change settings in the files, and restart.\n\nEach server is stopped, gets the new file, and must then "
        "report the new values. A server that fails gets its old file back. `bdops jobs undo` restores all files."
        f"\n\nExample: bdops {component} settings rollout {_EXAMPLES.get(component, 'KEY=VALUE')} --soak 10m"
    )
    def rollout(
        ctx: typer.Context,
        assignments: Annotated[
            list[str], typer.Argument(metavar="KEY=VALUE...", help="The new values. KEY=default removes the key.")
        ],
        on: On = None,
        soak: Soak = None,
        waves: Waves = None,
        max_parallel: MaxParallel = None,
        stop_after: StopAfter = None,
        within: Within = None,
        between: Between = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        from bdops.jobs.executor import Limits

        session, accepted = get_session(ctx), accepted_risks([component], accept_risk)
        changes = {key: None if value == "default" else value for key, value in parse_assignments(assignments).items()}
        options = {"mode": waves or "auto", "max_parallel": max_parallel, "accepted": accepted, "soak_s": soak}
        limits = Limits(stop_after=stop_after, within_s=window_seconds(session, within, between), accepted=accepted)
        _roll_out(session, component, on, changes, options, limits, detailed_exitcode=detailed_exitcode)


def parse_assignments(assignments: Sequence[str]) -> dict[str, str]:
    """Parse KEY=VALUE arguments. Raises UsageError, which quotes no value, because it may be a secret."""
    values: dict[str, str] = {}
    for number, assignment in enumerate(assignments, 1):
        key, separator, value = (part.strip() for part in assignment.partition("="))
        if not separator or not _KEY.fullmatch(key):
            raise UsageError(f"argument {number} is not KEY=VALUE", hint="Quote a value that contains spaces.")
        if key in values:
            raise UsageError(f"{key} is given twice")
        if not value.isprintable():
            raise UsageError(f"the value of {key} has a line break or another character that cannot be printed")
        values[key] = value
    return values


def _roll_out(
    session: Session,
    component: str,
    selector: str | None,
    changes: dict[str, str | None],
    options: dict[str, Any],
    limits: Limits,
    *,
    detailed_exitcode: bool,
) -> None:
    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.site import open_site
    from bdops.core.timeouts import collection_timeout
    from bdops.jobs.planning import READ_TIMEOUT_S, Part
    from bdops.plugin.server_settings import Rollout
    from bdops.registry import component as component_of
    from bdops.server_settings.rollout import plan_rollout, rollout_report, rollout_targets, rollout_warnings

    support, selection = component_of(component).server_settings, session.selection(component, selector)
    assert support is not None
    deployment = selection.deployment
    with open_site(session, deployment.cluster, [component]) as site:
        session.doing(f"reading the settings of {deployment.name}")
        instances = site.instances
        rollout = Rollout(
            deployment, [instances[n] for n in selection.names], changes, collection_timeout(READ_TIMEOUT_S)
        )
        servers = plan_rollout(support, rollout, site.pool, limits.accepted)
        part = Part(
            component=component,
            driver=site.drivers[component],
            instances=deployment.instances,
            names=tuple(server.instance.name for server in servers),
            targets=lambda driver, state, names: rollout_targets(
                driver.targets(state, names, "restart") if names else (), servers, changes
            ),
            verb="restart",
        )
        planned = build_plan(session, site, f"{component} settings rollout", [part], options)
        # The plan stores the warnings, for whoever reviews a saved one.
        consequences = (*rollout_warnings(support, servers, changes), *planned.plan.consequences)
        planned = replace(planned, plan=replace(planned.plan, consequences=consequences))
        session.show_first(rollout_report(support, servers, changes))
        run_planned(session, planned, site, limits, detailed_exitcode=detailed_exitcode)
