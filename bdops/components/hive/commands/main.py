"""The `bdops hive` commands."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import Session, get_session
from bdops.components.hive.commands import advise, snapshots, tables

if TYPE_CHECKING:
    from bdops.components.hive.state import HiveState

SERVERS = frozenset({"servers"})
ClusterOption = Annotated[
    str | None, typer.Option("--cluster", metavar="SELECTOR", help="The Hive to use, if the inventory has several.")
]

app = component_app("hive")
advise.register(app)
tables.register(app)
snapshots.register(app)


def _named_servers(session: Session, selector: str | None, file: Path | None, *more: str) -> HiveState:
    from bdops.components.hive.views import lists

    if file:
        return session.state("hive", None, file)
    named = session.selection("hive", selector)
    return lists.only_servers(session.state("hive", named.deployment.name, None, SERVERS | {*more}), named.names)


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show each metastore and HiveServer2.

    Lists whether it is serving and registered in ZooKeeper, and counts its sessions and queries.

    Example: bdops hive status prod/hive
    """
    from bdops.components.hive.views import lists

    readings = SERVERS | {"discovery", "transactions", "compactions"}
    show_report(ctx, "hive", selector, state, readings, lists.status)


@app.command(reads=True)
def sessions(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """List client sessions and their idle times.

    Example: bdops hive sessions prod/hive
    """
    from bdops.components.hive.views import lists

    session = get_session(ctx)
    session.show(lists.sessions(_named_servers(session, selector, state)))


@app.command(reads=True)
def queries(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    ended: Annotated[bool, typer.Option("--ended", help="List recently ended statements, with their errors.")] = False,
    state: StateOption = None,
) -> None:
    """List running and waiting statements, oldest first.

    Example: bdops hive queries prod/hive
    """
    from bdops.components.hive.views import lists

    session = get_session(ctx)
    locks = () if ended else ("locks", "zookeeper_locks")
    session.show(lists.queries(_named_servers(session, selector, state, *locks), ended=ended))


@app.command()
def kill(
    ctx: typer.Context,
    query: Annotated[list[str], typer.Argument(metavar="QUERY...", help="The ids, as `queries` shows them.")],
    accept_risk: AcceptRisk = None,
    cluster: ClusterOption = None,
) -> None:
    """Kill queries.

    The plan shows each query's owner, age and text.

    Example: bdops hive kill hive_20260301120000_4b912f20-bb13-4142-bbe2-e79269599e0b --reason 'cross join'
    """
    from bdops.components.hive.operations.kill import kill_targets

    plan_and_run(
        get_session(ctx),
        "hive",
        cluster,
        lambda driver, state, names: kill_targets(state, query),
        command="hive kill",
        # A restart that holds the cluster may be waiting for this very query.
        options={"beside": True, "accepted": accepted_risks(["hive"], accept_risk)},
    )


@app.command()
def compact(
    ctx: typer.Context,
    table: Annotated[str, typer.Argument(metavar="TABLE", help="An ACID table, as DATABASE.TABLE.")],
    partition: Annotated[
        list[str] | None, typer.Option("--partition", metavar="NAME", help="A partition, such as ds=2026-03-01.")
    ] = None,
    minor: Annotated[bool, typer.Option("--minor", help="Only merge the deltas; leave the base as it is.")] = False,
    accept_risk: AcceptRisk = None,
    cluster: ClusterOption = None,
) -> None:
    """Compact an ACID table, and wait for the result.

    Partitions are compacted one after the other.

    Example: bdops hive compact shop.orders --partition ds=2026-03-01
    """
    from bdops.components.hive.operations.maintenance import plan_compaction

    session = get_session(ctx)
    options = {"accepted": accepted_risks(["hive"], accept_risk)}
    targets = plan_compaction(session.deployment("hive", cluster), table, partition or (), minor=minor)
    plan_and_run(
        session, "hive", cluster, lambda driver, state, names: targets, command="hive compact", options=options
    )
