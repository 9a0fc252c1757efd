"""The `settings set`, `export`, `diff` and `apply` commands of the systems that have dynamic settings."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.rolling import AcceptRisk, DetailedExitcode, Soak, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.cli.settings import parse_assignments
from bdops.core.shell import quote
from bdops.core.units import format_list
from bdops.errors import ExitCode, StateUnknown, UsageError

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.core.model import Deployment
    from bdops.server_settings.store import Levels, SettingStore, Values

SOAK_S = 300.0

Assignments = Annotated[
    list[str], typer.Argument(metavar="KEY=VALUE...", help="The new values. KEY=default removes the dynamic value.")
]
On = Annotated[
    str | None,
    typer.Option("--on", metavar="SELECTOR", help="Set the servers' own values, instead of the cluster-wide ones."),
]
TrialOption = Annotated[
    bool, typer.Option("--canary", help="Change one server first, and watch the checks for --soak (default: 5m).")
]
File = Annotated[Path, typer.Argument(metavar="FILE", help="A YAML file in the format of `settings export`.")]


@dataclass(frozen=True, slots=True, kw_only=True)
class DynamicSettings:
    """A component's dynamic settings. `example` is a KEY=VALUE for the help.

    The servers of `own_role` can have their own values. Without it, all values are cluster-wide.
    """

    component: str
    open_store: Callable[[Deployment], SettingStore]
    example: str
    own_role: str | None = None

    def servers(self, deployment: Deployment) -> dict[str, str]:
        """Return the names of the instances that can have their own values, by host."""
        return {i.host.name: i.name for i in deployment.instances if self.own_role in i.roles}


def add_change_commands(app: App, system: DynamicSettings) -> None:
    """Add set, export, diff and apply to a component's `settings` group."""
    prefix = f"bdops {quote(system.component)} settings"
    register_set = app.command(
        "set",
        help="Change settings without a restart.\n\nThe servers validate the values first, and each one must then "
        f"report them. `bdops jobs undo` restores the previous values.\n\nExample: {prefix} set {system.example}",
    )

    def set_on_servers(
        ctx: typer.Context,
        assignments: Assignments,
        on: On = None,
        canary: TrialOption = False,
        soak: Soak = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        soak_s = SOAK_S if canary and soak is None else soak
        _set(get_session(ctx), system, assignments, on, soak_s, accept_risk, detailed_exitcode=detailed_exitcode)

    def set_on_cluster(
        ctx: typer.Context,
        assignments: Assignments,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        _set(get_session(ctx), system, assignments, None, None, accept_risk, detailed_exitcode=detailed_exitcode)

    if system.own_role:
        register_set(set_on_servers)
    else:
        register_set(set_on_cluster)

    @app.command(
        reads=True,
        help="Print the dynamic settings as a file.\n\n`diff` and `apply` read this format. Secrets are left out."
        f"\n\nExample: {prefix} export",
    )
    def export(ctx: typer.Context) -> None:
        _export(get_session(ctx), system)

    @app.command(
        reads=True,
        help="Compare the dynamic settings with a file.\n\nThe result shows what `apply` would do about each "
        f"difference.\n\nExample: {prefix} diff settings.yaml --detailed-exitcode",
    )
    def diff(
        ctx: typer.Context,
        file: File,
        detailed_exitcode: Annotated[
            bool, typer.Option("--detailed-exitcode", help="Exit 6 when anything differs.")
        ] = False,
    ) -> None:
        from bdops.server_settings.document import diff_report, read_document

        session = get_session(ctx)
        deployment = session.deployment(system.component, None)
        servers = system.servers(deployment)
        with closing(system.open_store(deployment)) as store:
            wanted = read_document(file, store, servers)
            store.require_known({key for values in wanted.values() for key in values})
            report = diff_report(store, _read_all(store, servers), wanted)
        session.show(report)
        if detailed_exitcode and report.status == "warning":
            session.exit_code = ExitCode.CHANGES_PENDING

    @app.command(
        help="Change the dynamic settings to match a file.\n\nSettings that the file lacks are kept. "
        f"`bdops jobs undo` restores the previous values.\n\nExample: {prefix} apply settings.yaml --dry-run"
    )
    def apply(
        ctx: typer.Context, file: File, accept_risk: AcceptRisk = None, detailed_exitcode: DetailedExitcode = False
    ) -> None:
        from bdops.server_settings.document import read_document

        session = get_session(ctx)
        deployment = session.deployment(system.component, None)
        with closing(system.open_store(deployment)) as store:
            wanted = read_document(file, store, system.servers(deployment))
            _run(session, system, store, wanted, None, None, accept_risk, detailed_exitcode=detailed_exitcode)


def _set(
    session: Session,
    system: DynamicSettings,
    assignments: Sequence[str],
    on: str | None,
    soak_s: float | None,
    risks: Sequence[str] | None,
    *,
    detailed_exitcode: bool,
) -> None:
    from bdops.server_settings.store import CLUSTER

    selection = session.selection(system.component, on)
    scopes = [CLUSTER]
    if on is not None:
        scopes = [name for name in system.servers(selection.deployment).values() if name in selection.names]
        if not scopes:
            raise UsageError(f"--on {on}: this selects no {system.own_role}")
    with closing(system.open_store(selection.deployment)) as store:
        wanted = dict.fromkeys(scopes, _parse_values(store, assignments))
        _run(session, system, store, wanted, on, soak_s, risks, detailed_exitcode=detailed_exitcode)


def _parse_values(store: SettingStore, assignments: Sequence[str]) -> Values:
    from bdops.server_settings.document import parse_value

    values: dict[str, str | None] = {}
    for key, value in parse_assignments(assignments).items():
        try:
            values[key] = parse_value(store, key, value)
        except ValueError as e:
            raise UsageError(f"{key}: {e}") from None
    return values


def _run(
    session: Session,
    system: DynamicSettings,
    store: SettingStore,
    wanted: Levels,
    selector: str | None,
    soak_s: float | None,
    risks: Sequence[str] | None,
    *,
    detailed_exitcode: bool,
) -> None:
    from bdops.server_settings.changes import plan_targets

    plan_and_run(
        session,
        system.component,
        selector,
        lambda driver, state, names: plan_targets(store, wanted, soak_s=soak_s),
        command=session.command,
        options={"accepted": accepted_risks([system.component], risks)},
        detailed_exitcode=detailed_exitcode,
    )


def _export(session: Session, system: DynamicSettings) -> None:
    from bdops.core.report import Column, Report, Table
    from bdops.server_settings.document import as_data, as_text
    from bdops.server_settings.store import CLUSTER

    deployment = session.deployment(system.component, None)
    servers = system.servers(deployment)
    with closing(system.open_store(deployment)) as store:
        data = as_data(store, _read_all(store, servers), servers)
    if session.output in ("table", "yaml"):
        sys.stdout.write(as_text(data))
        return
    sections = {CLUSTER: data["settings"], **{servers[host]: own for host, own in data.get("servers", {}).items()}}
    rows = [{"scope": scope, "key": k, "value": v} for scope, values in sections.items() for k, v in values.items()]
    columns = tuple(Column(key) for key in ("scope", "key", "value"))
    session.show(Report(tables=(Table(name="settings", columns=columns, rows=rows),)))


def _read_all(store: SettingStore, servers: Mapping[str, str]) -> Levels:
    """Read every scope. Raises StateUnknown, because a part would look like a cluster without those values."""
    levels = store.read()
    if unread := [name for name in servers.values() if name not in levels]:
        raise StateUnknown(f"cannot read the settings of {format_list(unread, 3)}", hint="Run `bdops check`.")
    return levels
