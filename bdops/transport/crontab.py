"""This user's crontab on this machine, read and replaced through crontab(1)."""

from __future__ import annotations

import os
import subprocess

from bdops.errors import ConfigError, OperationFailed

TIMEOUT_S = 20.0


def read_crontab() -> str:
    """Return the crontab's exact text, or "" if the user has none.

    Raises ConfigError if `crontab` is not installed, and OperationFailed if it fails.
    """
    done = _crontab("-l")
    if done.returncode == 0 and b"\\r" in done.stdout:
        # Debian's `crontab -l` prints a carriage return as these two characters. The editor gets the real bytes.
        done = _crontab("-e")
    if done.returncode == 0:
        return os.fsdecode(done.stdout)
    if b"no crontab for" in done.stderr.lower():
        return ""
    raise _failed("cannot be read", done)


def write_crontab(text: str, before: str) -> None:
    """Replace the crontab if it still equals `before`. Empty text removes it.

    Raises ConfigError if it changed in the meantime, and OperationFailed if `crontab` fails.
    """
    if read_crontab() != before:
        raise ConfigError(
            "the crontab was changed by someone else meanwhile", hint="Run the command again.", where="crontab -l"
        )
    done = _crontab("-", text=text) if text else _crontab("-r")
    if done.returncode != 0:
        raise _failed("was rejected", done)
    if read_crontab() != text:
        raise OperationFailed("the crontab differs from what was written", where="crontab -l", hint="Inspect it.")


def _crontab(argument: str, text: str | None = None) -> subprocess.CompletedProcess[bytes]:
    try:
        return subprocess.run(
            ["crontab", argument],
            input=None if text is None else os.fsencode(text),
            stdin=subprocess.DEVNULL if text is None else None,
            capture_output=True,
            env={**os.environ, "LC_ALL": "C", "VISUAL": "cat"},
            timeout=TIMEOUT_S,
            check=False,
        )
    except FileNotFoundError:
        raise ConfigError(
            "there is no `crontab` on this machine",
            hint="Install cron (cronie, or Debian's cron), or schedule the output of `bdops cron print` yourself.",
            code="CRON_MISSING",
        ) from None
    except subprocess.TimeoutExpired:
        raise OperationFailed(f"`crontab {argument}` did not end within {TIMEOUT_S:g} s") from None


def _failed(what: str, done: subprocess.CompletedProcess[bytes]) -> OperationFailed:
    reason = (os.fsdecode(done.stderr).strip() or f"exit code {done.returncode}").splitlines()[0]
    return OperationFailed(f"the crontab {what}: {reason}", where="crontab", code="CRON_REFUSED")
