"""`bdops ssh`: a shell on a host of the inventory."""

from __future__ import annotations

import os
import shlex
import signal
import sys
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.session import get_session

app = App(help="Open a shell on a host.")


@app.command()
def ssh(
    ctx: typer.Context,
    host: Annotated[str, typer.Argument(metavar="HOST", help="One host, or a server on it: node4, prod/kafka/node4.")],
    command: Annotated[
        list[str] | None, typer.Argument(metavar="[-- COMMAND...]", help="Run this instead of a shell, such as top.")
    ] = None,
    only_print: Annotated[bool, typer.Option("--print", help="Print the `ssh` command, and do not run it.")] = False,
) -> None:
    """Open a shell on a host.

    Runs OpenSSH's `ssh` with the inventory's user, port, key, jump host and known hosts. Exits with the command's exit
    code, or 255 if the login failed.

    Example: bdops ssh node4
    """
    from bdops.cli.server_access import login_command

    session = get_session(ctx)
    wants_terminal = command and sys.stdin.isatty() and sys.stdout.isatty()
    argv = login_command(session, host, command or (), *(("-t",) if wants_terminal else ()))
    if only_print or session.dry_run:
        print(shlex.join(argv))
        return
    # Python ignores SIGPIPE, and `ssh` would inherit that.
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    os.execvp(argv[0], argv)
