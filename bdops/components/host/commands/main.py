"""`bdops host`: commands for all servers on one host, in the right order across systems."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli import rolling
from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import Session, get_session

if TYPE_CHECKING:
    from bdops.core.model import Cluster, Deployment, Host, Instance
    from bdops.core.report import Report
    from bdops.transport.diagnostics import Diagnostics
    from bdops.transport.fanout import HostResult
    from bdops.transport.ssh.pool import SshPool

app = App(help="Restart or maintain everything on one host.")

OPERATIONS = {"look": "reads", "restart": "changes", "maintain": "changes", "drain": "changes", "undrain": "changes"}
"""The commands that playbooks may call, and whether each changes something."""

HostArgument = Annotated[str, typer.Argument(metavar="HOST", help="One host of the inventory.")]


@app.command()
def restart(ctx: typer.Context, host: HostArgument, accept_risk: rolling.AcceptRisk = None) -> None:
    """Restart all servers on a host.

    The safety checks of all systems run first, and each server is verified after its start.

    Example: bdops host restart node3 --dry-run
    """
    _maintain(ctx, host, (), accept_risk, command=f"host restart {host}")


@app.command()
def maintain(
    ctx: typer.Context,
    host: HostArgument,
    command: Annotated[
        list[str], typer.Argument(metavar="COMMAND...", help="The command to run while the servers are stopped.")
    ],
    accept_risk: rolling.AcceptRisk = None,
) -> None:
    """Stop a host's servers, run a command, and start them.

    If the command reboots the host, the servers start only when the host has a new boot ID.
    YARN, Flink and Trino are drained first and started last. The plan warns of Java processes that are not in the
    inventory. bdops never stops or starts Doris, so the command is refused where Doris may be running (HOST_SHARED).

    Example: bdops host maintain node3 -- reboot
    """
    _maintain(ctx, host, tuple(command), accept_risk, command=f"host maintain {host}")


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


def _maintain(
    ctx: typer.Context, name: str, argv: Sequence[str], risks: Collection[str] | None, *, command: str
) -> None:
    from dataclasses import replace

    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.resume import resume_if_paused
    from bdops.cli.site import open_site
    from bdops.components.host.operations.other_services import check_other_services
    from bdops.core.command_risks import require_no_secret
    from bdops.jobs.executor import Limits
    from bdops.jobs.maintenance import maintenance
    from bdops.registry import READ_ONLY

    session = get_session(ctx)
    cluster, host = _select_host(session, name)
    deployments = [deployment for deployment in _on_host(cluster, host) if deployment.component not in READ_ONLY]
    components = [deployment.component for deployment in deployments] + (["host"] if argv else [])
    # A playbook passes the same risks for all hosts, and not every system runs on each.
    accepted = rolling.accepted_risks([*(deployment.component for deployment in cluster.deployments), "host"], risks)
    require_no_secret(argv, accepted)
    with open_site(session, cluster.name, components) as site:
        local = [
            instance.name
            for deployment in deployments
            for instance in deployment.instances
            if instance.host.name == host.name
        ]
        if not argv and resume_if_paused(session, site, command, local, Limits(accepted=accepted)):
            return
        parts = maintenance(site.drivers, deployments, host.name, argv)
        planned = build_plan(session, site, command, parts, {"accepted": accepted, "mode": "serial"})
        if argv:
            all_instances = [
                instance
                for c in session.inventory().clusters
                for deployment in c.deployments
                for instance in deployment.instances
            ]
            consequences = (
                *check_other_services(site.pool, host, local, all_instances, accepted),
                *planned.plan.consequences,
            )
            planned = replace(planned, plan=replace(planned.plan, consequences=consequences))
        for skipped in (deployment for deployment in _on_host(cluster, host) if deployment.component in READ_ONLY):
            session.say(
                f"{skipped.name} is read-only for bdops, and is not stopped, started or verified on {host.name}"
            )
        run_planned(session, planned, site, Limits())


def _drain_or_undrain(ctx: typer.Context, name: str, risks: Collection[str] | None, *, away: bool) -> None:
    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.site import open_site
    from bdops.jobs.executor import Limits
    from bdops.jobs.maintenance import starts, stops
    from bdops.registry import settings

    session = get_session(ctx)
    cluster, host = _select_host(session, name)
    deployments = [deployment for deployment in _on_host(cluster, host) if settings(deployment.component).engine]
    accepted = rolling.accepted_risks([deployment.component for deployment in cluster.deployments], risks)
    with open_site(session, cluster.name, [deployment.component for deployment in deployments]) as site:
        parts = (stops if away else starts)(site.drivers, deployments, host.name)
        command = f"host {'drain' if away else 'undrain'} {name}"
        planned = build_plan(session, site, command, parts, {"accepted": accepted, "mode": "serial"})
        run_planned(session, planned, site, Limits())


def _on_host(cluster: Cluster, host: Host) -> list[Deployment]:
    from bdops.jobs.maintenance import on_host
    from bdops.registry import component

    return on_host(cluster, host.name, lambda name: component(name).depends_on)


def _select_host(session: Session, name: str) -> tuple[Cluster, Host]:
    from bdops.errors import UsageError
    from bdops.inventory.selectors import select_cluster_hosts

    hosts = select_cluster_hosts(session.inventory(), name, cluster=session.cluster)
    if len(hosts) != 1:
        raise UsageError(
            f"{name!r} selects {len(hosts)} hosts, and this command takes one",
            hint="List the hosts with `bdops inventory hosts`.",
        )
    cluster_name, host = hosts[0]
    cluster = next(c for c in session.inventory().clusters if c.name == cluster_name)
    return cluster, host
