"""`bdops es`: status and lists of Elasticsearch clusters."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.component import component_app
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.components.es.commands import drain, indices, rebalance, repositories, reroute, snapshots

app = component_app("es")

OPERATIONS = {"why": "reads", "why-uneven": "reads", "rebalance": "changes", "drain": "changes", "undrain": "changes"}
# Not the two that give data up: for those a person types the name of the index.
OPERATIONS |= {f"reroute {verb}": "changes" for verb in ("retry-failed", "cancel", "move")}
"""What playbooks may call, besides the verbs of all components, and whether it changes something."""
COMPLETIONS = {
    "--balance": "disk|count|both|write-load",
    "--destination": "repository",
    "--type": "fs|s3|gcs|azure|hdfs|url",
}
"""What a shell offers for the metavars and options that mean something of their own here."""
snapshots.register(app)
repositories.register(app)
drain.register(app)
rebalance.register(app)
reroute.register(app)
indices.register(app)


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Colour, master, nodes, shards, and the indices that are not green.

    Example: bdops es status prod/es
    """
    from bdops.components.es.views import tables

    session = get_session(ctx)
    session.show(tables.status(session.state("es", selector, state, tables.STATUS_READINGS)))


@app.command(reads=True)
def nodes(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Every node: master, roles, shards, heap, disks, and what is wrong with it.

    Example: bdops es nodes prod/es
    """
    from bdops.components.es.views import tables

    session = get_session(ctx)
    session.show(tables.nodes(session.state("es", selector, state, tables.NODES_READINGS)))


@app.command(reads=True)
def shards(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    unassigned: Annotated[bool, typer.Option("--unassigned", help="Only copies that have no node.")] = False,
    index: Annotated[str | None, typer.Option("--index", metavar="PATTERN", help="Only of these indices.")] = None,
    node: Annotated[str | None, typer.Option("--node", help="Only on this node.")] = None,
) -> None:
    """Every shard copy with its node, documents and size.

    Example: bdops es shards --unassigned --index 'logs-*'
    """
    from bdops.components.es.views import tables

    session = get_session(ctx)
    found = session.state("es", selector, state, tables.SHARDS_READINGS)
    session.show(tables.shards(found, unassigned=unassigned, index=index, node=node))


@app.command(reads=True)
def why(
    ctx: typer.Context,
    index: Annotated[str, typer.Argument(metavar="INDEX", help="An index, or a pattern such as 'logs-*'.")],
    selector: SelectorArgument = None,
    state: StateOption = None,
) -> None:
    """Why shards of an index have no node: every rule that says no, node by node.

    Example: bdops es why logs-2026
    """
    from bdops.components.es.views import tables

    session = get_session(ctx)
    found = session.state("es", selector, state, tables.WHY_READINGS)
    if not state:
        from bdops.components.es.collect.collector import with_explanations

        found = with_explanations(session.deployment("es", selector), found, index, timeout_s=session.timeout_s)
    session.show(tables.why(found, index))
