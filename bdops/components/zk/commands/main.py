"""`bdops zk`, and its commands that only read."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.cli.settings import add_settings
from bdops.cli.upgrade import add_upgrade
from bdops.components.zk.commands import maintenance, snapshots

SERVERS = frozenset({"servers"})

app = component_app("zk")
snapshots.register(app)
maintenance.register(app)
add_settings(app, "zk")
add_upgrade(app, "zk", "3.9")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show each server's mode, zxid, latency and load.

    Example: bdops zk status prod/zk
    """
    from bdops.components.zk.views import reports

    show_report(ctx, "zk", selector, state, SERVERS, reports.status)


@app.command(reads=True)
def config(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Compare the members across servers and inventory.

    Example: bdops zk config prod/zk
    """
    from bdops.components.zk.views import reports

    show_report(ctx, "zk", selector, state, SERVERS, reports.config)


@app.command(reads=True)
def tree(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    root: Annotated[str, typer.Option("--root", metavar="PATH", help="Start at this znode.")] = "/",
    depth: Annotated[
        int | None, typer.Option("--depth", min=0, help="How many levels below the root (default: all).")
    ] = None,
    ephemerals: Annotated[bool, typer.Option("--ephemerals", help="Only znodes that a session owns.")] = False,
) -> None:
    """List znodes with their size, children and owner.

    Example: bdops zk tree prod/zk --root /brokers --depth 2
    """
    from bdops.components.zk.client.session import session as zk_session
    from bdops.components.zk.client.tree import walk
    from bdops.components.zk.views import reports

    session = get_session(ctx)
    instances = session.deployment("zk", selector).instances
    with zk_session(instances, timeout_s=session.timeout_s) as client:
        znodes = walk(client, root, depth=depth, timeout_s=session.timeout_s)
        session.show(reports.tree(znodes, ephemerals=ephemerals))
