"""bdops host: everything that runs on one host, in the right order across components."""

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
"""What playbooks may call, and whether it changes something."""

HostArgument = Annotated[str, typer.Argument(metavar="HOST", help="One host of the inventory.")]


@app.command()
def restart(ctx: typer.Context, host: HostArgument, accept_risk: rolling.AcceptRisk = None) -> None:
    """Stop all that runs on a host, start it again, and verify: the gates of all components first.

    Example: bdops host restart node3 --dry-run
    """
    _maintain(ctx, host, (), accept_risk, command=f"host restart {host}")


@app.command()
def maintain(
    ctx: typer.Context,
    host: HostArgument,
    command: Annotated[list[str], typer.Argument(metavar="COMMAND...", help="What to run while all is stopped.")],
    accept_risk: rolling.AcceptRisk = None,
) -> None:
    """Stop all that runs on a host, run a command there, start it again, and verify.

    After a command that reboots the host, the servers start only when the host has a new boot ID.
    Engines are drained first and come back last. The plan warns of Java processes that the inventory does not know.
    Doris is never stopped or started: where it may run, this is refused (HOST_SHARED).

    Example: bdops host maintain node3 -- reboot
    """
    _maintain(ctx, host, tuple(command), accept_risk, command=f"host maintain {host}")


@app.command()
def drain(ctx: typer.Context, host: HostArgument, accept_risk: rolling.AcceptRisk = None) -> None:
    """Take the work off a host: drain and stop its servers of YARN, Flink and Trino. What keeps data stays up.

    Example: bdops host drain node3 --reason 'bad memory'
    """
    _engines(ctx, host, accept_risk, away=True)


@app.command()
def undrain(ctx: typer.Context, host: HostArgument) -> None:
    """Let a host work again: start its servers of YARN, Flink and Trino.

    Example: bdops host undrain node3
    """
    _engines(ctx, host, None, away=False)


@app.command(reads=True)
def look(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    lines: Annotated[
        int, typer.Option("--lines", min=1, max=5000, help="How many lines from the end of each log.")
    ] = 200,
    no_stacks: Annotated[bool, typer.Option("--no-stacks", help="Leave out the stacks of the JVMs.")] = False,
) -> None:
    """The end of the logs, the configuration files and the stacks of what a selector names, secrets hidden.

    Which files: those that the services name in the inventory. `-o json` has it all; playbooks/first-look.yaml puts
    it into an archive.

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
    targets = [FanOutTarget(name, mine[0].host) for name, mine in by_host.items()]

    def work(pool: SshPool, target: FanOutTarget) -> list[Diagnostics]:
        with ThreadPoolExecutor(4) as threads:
            return list(
                threads.map(
                    lambda i: collect_diagnostics(pool, i, lines=lines, stacks=not no_stacks), by_host[target.name]
                )
            )

    results = host_batches.run_on_hosts(session, [targets], work, parallel=16)
    host_batches.tell_errors(results)
    session.show(_evidence_report(results))


def _evidence_report(results: Sequence[HostResult[list[Diagnostics]]]) -> Report:
    """A row for each instance, secrets hidden."""
    from bdops.core.redaction import redact_config
    from bdops.core.report import Column, Report, Table

    rows = [
        {
            "instance": e.instance,
            "pid": e.pid,
            "has": sorted(e.texts),
            "missing": "; ".join(f"{name}: {why}" for name, why in e.missing.items()),
            "texts": {name: redact_config(text) for name, text in e.texts.items()},
        }
        for result in results
        for e in result.value or ()
    ]
    columns = (Column("instance"), Column("pid"), Column("has"), Column("missing"))
    bad = any(r["missing"] for r in rows) or any(r.outcome != "ok" for r in results)
    return Report(tables=(Table(name="instances", columns=columns, rows=rows),), status="failed" if bad else "ok")


def _maintain(
    ctx: typer.Context, name: str, argv: Sequence[str], risks: Collection[str] | None, *, command: str
) -> None:
    from dataclasses import replace

    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.resume import resume_if_paused
    from bdops.cli.site import open_site
    from bdops.components.host.operations.other_services import bystanders
    from bdops.components.host.operations.risks import require_no_secret
    from bdops.jobs.executor import Limits
    from bdops.jobs.maintenance import maintenance
    from bdops.registry import READ_ONLY

    session = get_session(ctx)
    cluster, host = _one_host(session, name)
    deployments = [d for d in _on_host(cluster, host) if d.component not in READ_ONLY]
    components = [d.component for d in deployments] + (["host"] if argv else [])
    # A playbook has one rule for all of its hosts, and not all systems are on each.
    accepted = rolling.accepted_risks([*(d.component for d in cluster.deployments), "host"], risks)
    require_no_secret(argv, accepted)
    with open_site(session, cluster.name, components) as site:
        there = [i.name for d in deployments for i in d.instances if i.host.name == host.name]
        if not argv and resume_if_paused(session, site, command, there, Limits(accepted=accepted)):
            return
        parts = maintenance(site.drivers, deployments, host.name, argv)
        planned = build_plan(session, site, command, parts, {"accepted": accepted, "mode": "serial"})
        if argv:
            everybody = [i for c in session.inventory().clusters for d in c.deployments for i in d.instances]
            told = (*bystanders(site.pool, host, there, everybody, accepted), *planned.plan.consequences)
            planned = replace(planned, plan=replace(planned.plan, consequences=told))
        for left in (d for d in _on_host(cluster, host) if d.component in READ_ONLY):
            session.say(f"bdops only looks at {left.name}: it does not stop, start or verify it on {host.name}")
        run_planned(session, planned, site, Limits())


def _engines(ctx: typer.Context, name: str, risks: Collection[str] | None, *, away: bool) -> None:
    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.site import open_site
    from bdops.jobs.executor import Limits
    from bdops.jobs.maintenance import starts, stops
    from bdops.registry import settings

    session = get_session(ctx)
    cluster, host = _one_host(session, name)
    deployments = [d for d in _on_host(cluster, host) if settings(d.component).engine]
    accepted = rolling.accepted_risks([d.component for d in cluster.deployments], risks)
    with open_site(session, cluster.name, [d.component for d in deployments]) as site:
        parts = (stops if away else starts)(site.drivers, deployments, host.name)
        command = f"host {'drain' if away else 'undrain'} {name}"
        planned = build_plan(session, site, command, parts, {"accepted": accepted, "mode": "serial"})
        run_planned(session, planned, site, Limits())


def _on_host(cluster: Cluster, host: Host) -> list[Deployment]:
    from bdops.jobs.maintenance import on_host
    from bdops.registry import component

    return on_host(cluster, host.name, lambda name: component(name).depends_on)


def _one_host(session: Session, name: str) -> tuple[Cluster, Host]:
    from bdops.errors import UsageError
    from bdops.inventory.selectors import select_cluster_hosts

    found = select_cluster_hosts(session.inventory(), name, cluster=session.cluster)
    if len(found) != 1:
        raise UsageError(f"{name!r} is {len(found)} hosts, and this command takes one", hint="bdops inventory hosts")
    cluster_name, host = found[0]
    cluster = next(c for c in session.inventory().clusters if c.name == cluster_name)
    return cluster, host
