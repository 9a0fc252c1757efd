"""`bdops check`: the health checks of all or selected clusters."""

from __future__ import annotations

import typer

from bdops.cli.application import App
from bdops.cli.checking import check_and_show
from bdops.cli.options import (
    NotifyOption,
    OnlyChangesOption,
    RecordOption,
    SelectorArgument,
    SinceOption,
    StatesOption,
    TextfileOption,
)
from bdops.cli.session import get_session

app = App(help="Check the health of all or selected clusters.")


@app.command(reads=True)
def check(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    states: StatesOption = None,
    textfile: TextfileOption = None,
    record: RecordOption = False,
    since: SinceOption = None,
    only_changes: OnlyChangesOption = False,
    notify: NotifyOption = None,
) -> None:
    """Check the health of all or selected clusters.

    This is a monitoring plugin. It exits 0 for OK, 1 for warning, 2 for critical and 3 for unknown.

    Example: bdops check 'prod/kafka,prod/zk' -o nagios
    """
    from bdops.cli.check_history import Recording

    recording = Recording(record, since, only_changes, tuple(notify or ()))
    check_and_show(get_session(ctx), None, selector, states, textfile, recording)
