"""The entry point, and the only place that turns an error into an exit code."""

from __future__ import annotations

import gc
import os
import sys
from contextlib import AbstractContextManager, nullcontext
from io import StringIO
from typing import TYPE_CHECKING

from bdops.errors import BdopsError, ConfigError, ExitCode, OutputClosed, Terminated
from bdops.registry import COMPONENTS

if TYPE_CHECKING:
    from bdops.cli.session import Session


CONNECT_HINT = "Test the connections with `bdops doctor connect`."


def main() -> None:
    """Run one command of `sys.argv` and exit with its code."""
    if shell := os.environ.get("_BDOPS_COMPLETE"):
        from bdops.cli.completion import answer

        sys.stdout.write(answer(shell, sys.argv[1:]))
        return
    # Imports create many objects and no garbage. Scanning them would take a fifth of a check's time.
    gc.set_threshold(500_000)
    # bdops needs neither pydantic's plugin search nor numpy's thread pool, and both slow down start-up.
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "1")
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    sys.stderr = sys.stderr or StringIO()  # closed, as by 2>&-
    sys.stdin = sys.stdin or open(os.devnull)  # noqa: SIM115, PTH123 (closed, as by <&-)
    with _status_line(sys.argv[1:]):
        code = run(sys.argv[1:])
    gc.freeze()
    sys.exit(code)


def _status_line(argv: list[str]) -> AbstractContextManager[None]:
    """Show a status line on a terminal, except for commands that hand the terminal to another program."""
    is_terminal = sys.stdout and sys.stderr.isatty() and os.environ.get("TERM") != "dumb"
    if not is_terminal or _words(argv)[:1] in (["ssh"], ["docs"]):
        return nullcontext()
    from bdops.render.status import status_line

    return status_line()


def run(argv: list[str]) -> int:
    """Run one command and return its exit code. Errors go to stderr, and to stdout too for JSON and YAML output."""
    streams = sys.stdout, sys.stderr
    try:
        return _run(argv)
    finally:
        sys.stdout, sys.stderr = streams  # A command replaces them with redacting streams.


def _run(argv: list[str]) -> int:
    from typer import Abort
    from typer.exceptions import TyperException

    from bdops.cli.session import Session
    from bdops.commands.root import root_command
    from bdops.render.errors import show_error, show_traceback

    session = Session()
    try:
        early = root_command().main(args=argv, prog_name="bdops", standalone_mode=False, obj=session)
        sys.stdout.flush()
        if not isinstance(early, int):
            session.finish()
        return early if isinstance(early, int) else int(session.exit_code)
    except TyperException as e:
        context = getattr(e, "ctx", None)
        where = context.command_path if context else "bdops"
        error = BdopsError(e.format_message(), code="USAGE", hint=f"See `{where} --help`.")
        show_error(error, _requested_output(argv) or session.output, session.command)
        return _exit_code(session, argv, ExitCode.USAGE)
    except BdopsError as e:
        if e.exit_code == ExitCode.UNREACHABLE and session.loaded and e.code != "SSH_NONE":
            e.add_next_step(CONNECT_HINT, unless="bdops doctor connect")
        show_error(e, session.output, session.command)
        session.finish(e)
        return _exit_code(session, argv, e.exit_code)
    except (KeyboardInterrupt, Abort):
        show_error(BdopsError("interrupted", code="INTERRUPTED"), session.output, session.command)
        return _exit_code(session, argv, ExitCode.INTERRUPTED)
    except Terminated:
        return _exit_code(session, argv, ExitCode.TERMINATED)
    except (OutputClosed, BrokenPipeError):
        # Keep the interpreter from flushing the closed pipe again at exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return int(session.exit_code)
    except MemoryError:
        hint = "Allow the process more memory. See `bdops docs limits`."
        error = ConfigError("bdops ran out of memory", code="OUT_OF_MEMORY", hint=hint)
        show_error(error, session.output, session.command)
        return _exit_code(session, argv, error.exit_code)
    except Exception as e:
        if session.verbose >= 2:
            show_traceback(e)
        bug = BdopsError(
            f"internal error: {type(e).__name__}: {e}",
            code="BUG",
            hint="This is a bug. Run the command again with -vv, and report the output.",
        )
        show_error(bug, session.output, session.command)
        return _exit_code(session, argv, ExitCode.BUG)


def _requested_output(argv: list[str]) -> str | None:
    """Return the `-o` of a command line that failed to parse, so that the error is reported in that format."""
    for i, word in enumerate(argv):
        if word in ("-o", "--output") and i + 1 < len(argv):
            return argv[i + 1]
        if word.startswith("--output="):
            return word.removeprefix("--output=")
    return None


def _exit_code(session: Session, argv: list[str], code: ExitCode) -> int:
    """Return the exit code. `check` is a monitoring plugin, so any error in it is UNKNOWN (3)."""
    words = _words(argv)
    monitoring = session.monitoring or words[:1] == ["check"] or (words[1:2] == ["check"] and words[0] in COMPONENTS)
    return 3 if monitoring else int(code)


def _words(argv: list[str]) -> list[str]:
    """Return the command's positional words without parsing the line."""
    takes_value = {"-i", "--inventory", "-c", "--cluster", "-o", "--output", "--columns", "--timeout", "--reason"}
    takes_value |= {"--html", "--plan-out"}
    return [
        word
        for before, word in zip(["", *argv], argv, strict=False)
        if not word.startswith("-") and before not in takes_value
    ]


if __name__ == "__main__":
    main()
