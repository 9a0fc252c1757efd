"""`bdops es`: the status and list commands, and the registration of all others."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.cli.upgrade import add_upgrade
from bdops.components.es.commands import drain, indices, rebalance, repositories, reroute, settings, snapshots

app = component_app("es")

OPERATIONS = {"why": "reads", "why-uneven": "reads", "rebalance": "changes", "drain": "changes", "undrain": "changes"}
# The two reroute commands that discard data are left out: a person must type the index's name for them.
OPERATIONS |= {f"reroute {verb}": "changes" for verb in ("retry-failed", "cancel", "move")}
"""The commands that playbooks may call besides the shared ones, and whether each changes anything."""
COMPLETIONS = {
    "--balance": "disk|count|both|write-load",
    "--destination": "repository",
    "--type": "fs|s3|gcs|azure|hdfs|url",
}
"""Shell completions for this component's own options."""
snapshots.register(app)
repositories.register(app)
drain.register(app)
rebalance.register(app)
reroute.register(app)
indices.register(app)
settings.register(app)
add_upgrade(app, "es", "8.19")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show the cluster's health, master and shard counts.

    Also lists the indices that are not green.

    Example: bdops es status prod/es
    """
    from bdops.components.es.views import tables

    show_report(ctx, "es", selector, state, tables.STATUS_FIELDS, tables.status)


@app.command(reads=True)
def nodes(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """List the nodes with their roles, load and problems.

    Example: bdops es nodes prod/es
    """
    from bdops.components.es.views import tables

    show_report(ctx, "es", selector, state, tables.NODES_FIELDS, tables.nodes)


@app.command(reads=True)
def shards(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    unassigned: Annotated[bool, typer.Option("--unassigned", help="Only unassigned copies.")] = False,
    index: Annotated[str | None, typer.Option("--index", metavar="PATTERN", help="Only these indices.")] = None,
    node: Annotated[str | None, typer.Option("--node", help="Only on this node.")] = None,
) -> None:
    """List shard copies with their nodes and sizes.

    Example: bdops es shards --unassigned --index 'logs-*'
    """
    from bdops.components.es.views import tables

    session = get_session(ctx)
    collected = session.state("es", selector, state, tables.SHARDS_FIELDS)
    session.show(tables.shards(collected, unassigned=unassigned, index=index, node=node))


@app.command(reads=True)
def why(
    ctx: typer.Context,
    index: Annotated[str, typer.Argument(metavar="INDEX", help="An index, or a pattern such as 'logs-*'.")],
    selector: SelectorArgument = None,
    state: StateOption = None,
) -> None:
    """Explain why shards of an index are unassigned.

    Shows each node's allocation decision.

    Example: bdops es why logs-2026
    """
    from bdops.components.es.views import tables

    session = get_session(ctx)
    collected = session.state("es", selector, state, tables.WHY_FIELDS)
    if not state:
        from bdops.components.es.collect.collector import with_explanations

        collected = with_explanations(session.deployment("es", selector), collected, index, timeout_s=session.timeout_s)
    session.show(tables.why(collected, index))
