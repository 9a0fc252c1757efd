"""Prints errors on stderr, and also as an envelope on stdout for JSON and YAML output."""

from __future__ import annotations

import sys

from bdops.errors import BdopsError, ConfigErrors, ExitCode


def show_traceback(error: BaseException) -> None:
    """Print the traceback of a bug. Users paste it into reports, so it is redacted like all other output."""
    from traceback import format_exception

    from bdops.core.sanitize import sanitize

    sys.stderr.write(sanitize("".join(format_exception(error)), lines=True))


def show_error(error: BdopsError, output: str, command: str) -> None:
    """Print each error with its location and hint."""
    from bdops.core.sanitize import sanitize
    from bdops.render.text import TextWriter

    errors = error.errors if isinstance(error, ConfigErrors) else [error]
    page = TextWriter(sys.stderr)
    for item in errors:
        where = f"{item.where}: " if item.where else ""
        page.line(sanitize(f"bdops: {where}{item.message}", lines=True))
        if item.hint:
            page.hint(sanitize(item.hint, lines=True), 2)
    if output in ("json", "yaml"):
        from bdops.render.envelope import envelope, write_envelope

        status = {ExitCode.REFUSED: "refused", ExitCode.PAUSED: "paused"}.get(error.exit_code, "failed")
        listed = [{"code": e.code, "message": e.message, "hint": e.hint, "where": e.where} for e in errors]
        write_envelope(envelope(command, status, error.data, listed), output, sys.stdout)
    elif output == "nagios":
        print(sanitize(f"BDOPS UNKNOWN - {errors[0].message.replace('|', '/')}"))
