"""`bdops host`: commands for all servers on one host, in the right order across systems."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Annotated, cast

import typer

from bdops.cli import rolling
from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import Session, get_session
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.core.model import Cluster, Host, Instance
    from bdops.core.report import Report
    from bdops.core.waves import WaveMode
    from bdops.transport.diagnostics import Diagnostics
    from bdops.transport.fanout import HostResult
    from bdops.transport.ssh.pool import SshPool

app = App(help="Restart, patch or reboot whole hosts.")

OPERATIONS = {"look": "reads", "restart": "changes", "maintain": "changes", "drain": "changes", "undrain": "changes"}
"""The commands that playbooks may call, and whether each changes something."""

HostArgument = Annotated[str, typer.Argument(metavar="HOST", help="One host of the inventory.")]


@app.command()
def restart(ctx: typer.Context, host: HostArgument, accept_risk: rolling.AcceptRisk = None) -> None:
    """Restart all servers on a host.

    The safety checks of all systems run first, and each server is verified after its start.

    Example: bdops host restart node3 --dry-run
    """
    from bdops.components.host.commands.maintain import Request, maintain_hosts
    from bdops.jobs.executor import Limits

    session = get_session(ctx)
    cluster, selected = _select_host(session, host)
    limits = Limits(accepted=_accepted(cluster, accept_risk))
    maintain_hosts(session, cluster, [selected], Request(command=f"host restart {host}"), limits)


@app.command()
def maintain(
    ctx: typer.Context,
    host: Annotated[str, typer.Argument(metavar="SELECTOR", help="The hosts, all of one cluster.")],
    command: Annotated[
        list[str] | None,
        typer.Argument(metavar="[COMMAND]...", help="The command to run while the servers are stopped."),
    ] = None,
    reboot: Annotated[bool, typer.Option("--reboot", help="Reboot each host after the command.")] = False,
    only_if: Annotated[
        str | None,
        typer.Option("--only-if", metavar="COMMAND", help="Skip the hosts where this shell command exits 1."),
    ] = None,
    waves: rolling.Waves = None,
    max_parallel: Annotated[
        int | None, typer.Option("--max-parallel", min=1, help="Maximum number of hosts per wave.")
    ] = None,
    canary: Annotated[bool, typer.Option("--canary", help="Start with a wave of one host.")] = False,
    stop_after: Annotated[
        int | None, typer.Option("--stop-after", min=1, help="Pause after this number of hosts.")
    ] = None,
    within: rolling.Within = None,
    between: rolling.Between = None,
    accept_risk: rolling.AcceptRisk = None,
) -> None:
    """Patch or reboot hosts while their servers are stopped.

    Hosts go in waves that the safety checks of all their systems allow, and hosts with a leader go last. After a
    reboot, the servers start only when the host has a new boot ID.
    YARN, Flink and Trino are drained first and started last. The plan warns of Java processes that are not in the
    inventory. bdops never stops or starts Doris, so the command is refused where Doris may be running (HOST_SHARED).

    Example: bdops host maintain rack:r1 --reboot -- sudo apt-get -y upgrade
    """
    from bdops.components.host.commands.maintain import Request, maintain_hosts
    from bdops.jobs.executor import Limits

    if not command and not reboot:
        raise UsageError("there is nothing to do on the hosts", hint="Add --reboot, or a command after `--`.")
    if only_if is not None and not only_if.strip():
        raise UsageError("--only-if is empty", hint="Give a test, such as 'test -e /run/reboot-required'.")
    session = get_session(ctx)
    cluster, hosts = _select_hosts(session, host)
    request = Request(
        command=f"host maintain {host}",
        argv=tuple(command or ()),
        reboot=reboot,
        only_if=only_if,
        mode=cast("WaveMode", waves or "auto"),
        max_parallel=max_parallel,
        canary=canary,
    )
    within_s = rolling.window_seconds(session, within, between)
    limits = Limits(stop_after=stop_after, within_s=within_s, accepted=_accepted(cluster, accept_risk))
    maintain_hosts(session, cluster, hosts, request, limits)


@app.command()
def drain(ctx: typer.Context, host: HostArgument, accept_risk: rolling.AcceptRisk = None) -> None:
    """Drain and stop YARN, Flink and Trino on a host.

    Servers that store data keep running.

    Example: bdops host drain node3 --reason 'bad memory'
    """
    _drain_or_undrain(ctx, host, accept_risk, away=True)


@app.command()
def undrain(ctx: typer.Context, host: HostArgument) -> None:
    """Start YARN, Flink and Trino on a host again.

    Example: bdops host undrain node3
    """
    _drain_or_undrain(ctx, host, None, away=False)


@app.command(reads=True)
def look(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    lines: Annotated[
        int, typer.Option("--lines", min=1, max=5000, help="The number of lines to read from the end of each log.")
    ] = 200,
    no_stacks: Annotated[bool, typer.Option("--no-stacks", help="Do not take thread dumps.")] = False,
) -> None:
    """Collect logs, configuration files and thread dumps.

    Secrets are hidden. The files are those that the services in the inventory name. `-o json` includes their content,
    and playbooks/first-look.yaml puts it into an archive.

    Example: bdops host look prod/kafka/node3 -o json
    """
    from concurrent.futures import ThreadPoolExecutor

    from bdops.cli import host_batches
    from bdops.inventory.selectors import select
    from bdops.transport.diagnostics import collect_diagnostics
    from bdops.transport.fanout import FanOutTarget

    session = get_session(ctx)
    by_host: dict[str, list[Instance]] = {}
    for instance in select(session.inventory(), selector, cluster=session.cluster):
        by_host.setdefault(f"{instance.cluster}/{instance.host.name}", []).append(instance)
    targets = [FanOutTarget(name, instances[0].host) for name, instances in by_host.items()]

    def work(pool: SshPool, target: FanOutTarget) -> list[Diagnostics]:
        with ThreadPoolExecutor(4) as threads:
            return list(
                threads.map(
                    lambda i: collect_diagnostics(pool, i, lines=lines, stacks=not no_stacks), by_host[target.name]
                )
            )

    results = host_batches.run_on_hosts(session, [targets], work, parallel=16)
    host_batches.print_errors(results)
    session.show(_diagnostics_report(results))


def _diagnostics_report(results: Sequence[HostResult[list[Diagnostics]]]) -> Report:
    """Return one row per instance, with secrets hidden."""
    from bdops.core.redaction import redact_config
    from bdops.core.report import Column, Report, Table

    rows = [
        {
            "instance": diagnostics.instance,
            "pid": diagnostics.pid,
            "has": sorted(diagnostics.texts),
            "missing": "; ".join(f"{name}: {reason}" for name, reason in diagnostics.missing.items()),
            "texts": {name: redact_config(text) for name, text in diagnostics.texts.items()},
        }
        for result in results
        for diagnostics in result.value or ()
    ]
    columns = (Column("instance"), Column("pid"), Column("has"), Column("missing"))
    is_incomplete = any(r["missing"] for r in rows) or any(r.outcome != "ok" for r in results)
    return Report(
        tables=(Table(name="instances", columns=columns, rows=rows),), status="failed" if is_incomplete else "ok"
    )


def _accepted(cluster: Cluster, risks: Collection[str] | None) -> tuple[str, ...]:
    # A playbook passes the same risks for all hosts, and not every system runs on each.
    return rolling.accepted_risks([*(deployment.component for deployment in cluster.deployments), "host"], risks)


def _drain_or_undrain(ctx: typer.Context, name: str, risks: Collection[str] | None, *, away: bool) -> None:
    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.site import open_site
    from bdops.components.host.commands.maintain import deployments_on
    from bdops.jobs.executor import Limits
    from bdops.jobs.maintenance import starts, stops
    from bdops.registry import settings

    session = get_session(ctx)
    cluster, host = _select_host(session, name)
    deployments = [d for d in deployments_on(cluster, [host]) if settings(d.component).engine]
    accepted = rolling.accepted_risks([deployment.component for deployment in cluster.deployments], risks)
    with open_site(session, cluster.name, [deployment.component for deployment in deployments]) as site:
        parts = (stops if away else starts)(site.drivers, deployments, [host.name])
        command = f"host {'drain' if away else 'undrain'} {name}"
        planned = build_plan(session, site, command, parts, {"accepted": accepted, "mode": "serial"})
        run_planned(session, planned, site, Limits())


def _select_host(session: Session, name: str) -> tuple[Cluster, Host]:
    cluster, hosts = _select_hosts(session, name)
    if len(hosts) != 1:
        raise UsageError(
            f"{name!r} selects {len(hosts)} hosts, and this command takes one",
            hint="List the hosts with `bdops inventory hosts`.",
        )
    return cluster, hosts[0]


def _select_hosts(session: Session, selector: str) -> tuple[Cluster, list[Host]]:
    from bdops.inventory.selectors import select_cluster_hosts

    # An empty selector means all hosts, but here it is more likely an unset variable.
    if not selector.strip():
        raise UsageError("the selector is empty", hint="Name the hosts, a rack or the cluster.")
    selected = select_cluster_hosts(session.inventory(), selector, cluster=session.cluster)
    names = {name for name, _ in selected}
    if len(names) != 1:
        raise UsageError(
            f"{selector!r} selects hosts of {len(names)} clusters, and this command takes one",
            hint="Choose the cluster with -c.",
        )
    return next(c for c in session.inventory().clusters if c.name in names), [host for _, host in selected]
