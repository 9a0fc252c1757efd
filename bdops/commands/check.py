"""`bdops check`: everything, or what a selector names."""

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

app = App(help="Check everything, or what a selector names; a monitoring plugin.")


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
    """Check everything, or what a selector names; exits 0 ok, 1 warning, 2 critical, 3 unknown.

    Example: bdops check 'prod/kafka,prod/zk' -o nagios
    """
    from bdops.cli.check_history import Recording

    recording = Recording(record, since, only_changes, tuple(notify or ()))
    check_and_show(get_session(ctx), None, selector, states, textfile, recording)
