"""`bdops flink`: the commands that show a cluster."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from bdops.cli.application import Group
from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.components.flink.commands import jobs as job_commands


class FlinkGroup(Group):
    """Accepts `snapshot`, which the other systems and playbooks use, as an alias of `savepoint`."""

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        return super().get_command(ctx, "savepoint" if cmd_name == "snapshot" else cmd_name)


OPERATIONS = {"jobs": "reads", "job stop": "changes", "job start": "changes", "job upgrade": "changes"}
"""The Flink-specific operations of playbooks, and whether each changes something."""

app = component_app("flink")
app.info.cls = FlinkGroup
job_commands.register(app)


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show the servers, the leader and the free slots.

    Example: bdops flink status prod/flink
    """
    from bdops.components.flink import gates
    from bdops.components.flink.views import lists

    show_report(ctx, "flink", selector, state, gates.READINGS, lists.status)


@app.command(reads=True)
def jobs(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    ended: Annotated[bool, typer.Option("--ended", help="Include all ended jobs that Flink remembers.")] = False,
    state: StateOption = None,
) -> None:
    """List jobs with their tasks, checkpoints and errors.

    Example: bdops flink jobs prod/flink --ended
    """
    from bdops.components.flink.views import lists

    show_report(ctx, "flink", selector, state, frozenset({"jobs"}), lists.jobs, ended=ended)
