"""bdops hdfs: what there is to see of a nameservice."""

from __future__ import annotations

from functools import partial
from typing import Annotated

import typer

from bdops.cli.component import component_app
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.components.hdfs.commands import decommission, disks, rebalance, snapshots, usage

app = component_app("hdfs")

OPERATIONS = dict.fromkeys(("failover", "decommission", "maintenance", "recommission", "rebalance", "disks"), "changes")
"""What playbooks may call, besides the verbs of all components, and whether it changes something."""


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """The NameNodes with their states and transactions, the journal, and the counts of blocks in trouble.

    Example: bdops hdfs status prod/hdfs
    """
    from bdops.components.hdfs.collect.collector import LISTED
    from bdops.components.hdfs.views import lists

    session = get_session(ctx)
    session.show(lists.status(session.state("hdfs", selector, state, LISTED)))


@app.command(reads=True)
def datanodes(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    problems: Annotated[bool, typer.Option("--problems", help="Only DataNodes with a problem.")] = False,
) -> None:
    """The DataNodes as the active NameNode knows them: state, room, blocks, volumes.

    Example: bdops hdfs datanodes prod/hdfs --problems
    """
    from bdops.components.hdfs.collect.collector import LISTED
    from bdops.components.hdfs.views import lists

    session = get_session(ctx)
    session.show(lists.datanodes(session.state("hdfs", selector, state, LISTED), with_problems=problems))


@app.command(reads=True)
def blocks(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    path: Annotated[str, typer.Option("--path", metavar="PATH", help="Only files under this path.")] = "/",
    under_replicated: Annotated[
        bool, typer.Option("--under-replicated", help="Blocks with fewer good copies than wanted.")
    ] = False,
    missing: Annotated[bool, typer.Option("--missing", help="Blocks with no good copy.")] = False,
    corrupt: Annotated[bool, typer.Option("--corrupt", help="Blocks whose every copy is corrupt.")] = False,
) -> None:
    """The blocks of all files, where their copies are, streamed: any number in little memory.

    With --under-replicated, --missing or --corrupt, bdops fetches the NameNode's own list over SSH instead of
    listing all files. From a saved state only the blocks in trouble are known.

    Example: bdops hdfs blocks prod/hdfs --path /data --under-replicated
    """
    from bdops.components.hdfs.client.connect import live_blocks, live_degraded_blocks, saved_blocks
    from bdops.components.hdfs.views import lists

    session = get_session(ctx)
    only = lists.BlockFilter(under_replicated=under_replicated, missing=missing, corrupt=corrupt)
    if state:
        session.show(lists.blocks(saved_blocks(session.state("hdfs", selector, state), path), only))
        return
    source = live_blocks if only == lists.BlockFilter() else partial(live_degraded_blocks, say=session.say)
    with source(session.deployment("hdfs", selector), path, timeout_s=session.timeout_s) as found:
        session.show(lists.blocks(found, only))


@app.command()
def failover(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    to: Annotated[
        str | None, typer.Option("--to", metavar="HOST", help="The NameNode that shall be active: its host or id.")
    ] = None,
) -> None:
    """Make a standby NameNode the active one, by its failover controller; refused while none could take over at once.

    Example: bdops hdfs failover prod/hdfs --to node2 --reason "new memory in node1"
    """
    from bdops.cli.rolling import plan_and_run
    from bdops.components.hdfs.operations.restart import failover_targets

    plan_and_run(
        get_session(ctx),
        "hdfs",
        selector,
        lambda driver, state, names: failover_targets(driver.view(state), to),  # type: ignore[attr-defined]
        command="hdfs failover",
    )


decommission.register(app)
rebalance.register(app)
disks.register(app)
snapshots.register(app)
usage.register(app)
