"""The `bdops hdfs` command group, with its status, list and failover commands."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Annotated, cast

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.cli.settings import add_settings
from bdops.cli.upgrade import add_upgrade
from bdops.components.hdfs.commands import decommission, disks, rebalance, snapshots, usage

if TYPE_CHECKING:
    from bdops.components.hdfs.operations.driver import HdfsDriver

app = component_app("hdfs")

OPERATIONS = dict.fromkeys(("failover", "decommission", "maintenance", "recommission", "rebalance", "disks"), "changes")
"""Playbooks may call these commands besides the standard ones. The value says whether one changes the cluster."""


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show NameNodes, JournalNodes and block counts.

    Example: bdops hdfs status prod/hdfs
    """
    from bdops.components.hdfs.collect.collector import LISTED
    from bdops.components.hdfs.views import lists

    show_report(ctx, "hdfs", selector, state, LISTED, lists.status)


@app.command(reads=True)
def datanodes(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    problems: Annotated[bool, typer.Option("--problems", help="Only DataNodes with a problem.")] = False,
) -> None:
    """List DataNodes with their state and free space.

    Example: bdops hdfs datanodes prod/hdfs --problems
    """
    from bdops.components.hdfs.collect.collector import LISTED
    from bdops.components.hdfs.views import lists

    show_report(ctx, "hdfs", selector, state, LISTED, lists.datanodes, with_problems=problems)


@app.command(reads=True)
def blocks(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    path: Annotated[str, typer.Option("--path", metavar="PATH", help="Only files under this path.")] = "/",
    under_replicated: Annotated[
        bool, typer.Option("--under-replicated", help="Only blocks with fewer replicas than their replication factor.")
    ] = False,
    missing: Annotated[bool, typer.Option("--missing", help="Only blocks with no good replica.")] = False,
    corrupt: Annotated[bool, typer.Option("--corrupt", help="Only blocks whose replicas are all corrupt.")] = False,
) -> None:
    """List under-replicated, missing or corrupt blocks.

    Without a filter, the command streams all blocks and their locations. With --under-replicated, --missing or
    --corrupt, it fetches the NameNode's own list over SSH instead of listing a large namespace. A saved state has only
    the degraded blocks.

    Example: bdops hdfs blocks --under-replicated
    """
    from bdops.components.hdfs.client.connect import live_blocks, live_degraded_blocks, saved_blocks
    from bdops.components.hdfs.views import lists

    session = get_session(ctx)
    only = lists.BlockFilter(under_replicated=under_replicated, missing=missing, corrupt=corrupt)
    if state:
        session.show(lists.blocks(saved_blocks(session.state("hdfs", selector, state), path), only))
        return
    source = live_blocks if only == lists.BlockFilter() else partial(live_degraded_blocks, say=session.say)
    with source(session.deployment("hdfs", selector), path, timeout_s=session.timeout_s) as stream:
        session.show(lists.blocks(stream, only))


@app.command()
def failover(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    to: Annotated[
        str | None, typer.Option("--to", metavar="HOST", help="The host or ID of the NameNode to make active.")
    ] = None,
) -> None:
    """Make a standby NameNode active.

    The failover goes through the failover controllers. It is refused while no standby could take over at once.

    Example: bdops hdfs failover prod/hdfs --to node2 --reason "new memory in node1"
    """
    from bdops.cli.rolling import plan_and_run
    from bdops.components.hdfs.operations.restart import failover_targets

    plan_and_run(
        get_session(ctx),
        "hdfs",
        selector,
        lambda driver, state, names: failover_targets(cast("HdfsDriver", driver).view(state), to),
        command="hdfs failover",
    )


decommission.register(app)
rebalance.register(app)
disks.register(app)
snapshots.register(app)
usage.register(app)
add_settings(app, "hdfs")
add_upgrade(app, "hdfs", "3.5", finalizes=True)
