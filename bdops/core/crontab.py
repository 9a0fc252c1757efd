"""Edits the text of a crontab.

bdops owns only its marked blocks, and leaves every other byte unchanged. As crontab(5) specifies, a percent sign is
escaped, the shell is sh, and a job's output is mailed.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from itertools import count, takewhile

from bdops.core import shell

NAME = re.compile(r"[a-z0-9][a-z0-9_-]{0,39}")
_BEGIN = "# BEGIN bdops {} (made by `bdops cron`; `bdops cron remove --name {}` takes it out)"
_END = "# END bdops {}"
_MARK = re.compile(r"# (BEGIN|END) bdops (\S+)(?: .*)?")
_COMMAND_WORD = re.compile(r"[a-z][a-z-]*")
_COMMAND = re.compile(r" timeout -k \d+ \d+ (?:'[^']*'|\S+) (.*?)(?: 2>&1\))? \|\| \{ code=")
"""The arguments of bdops in a line that `CronJob.line` wrote."""
TIMED_OUT = "124|137"
"""The exit codes of timeout(1) after SIGTERM and after SIGKILL."""
KILL_AFTER_S = 60
"""After SIGTERM, a job needs time to pause after its current step."""


class BadCrontab(ValueError):
    """The markers do not pair up, or the schedule cannot be written as a line."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CronJob:
    """A cron line that runs `argv` under a lock, for at most `limit_s`.

    `schedule` has the five time fields. The initial `delay_s` spreads machines that start in the same second. With
    `mails_all_output`, all output is mailed; otherwise only the output of a failed run is.
    """

    name: str
    schedule: str
    argv: Sequence[str]
    lock_file: str
    limit_s: int
    delay_s: int = 0
    mails_all_output: bool = False
    environment: Mapping[str, str] = field(default_factory=dict)

    def line(self) -> str:
        """Return the line without its newline. Raises BadCrontab if an argument contains a line break."""
        words = [f"{name}={shlex.quote(value)}" for name, value in self.environment.items()]
        command = " ".join(
            [
                *words,
                # If the previous run still holds the lock, skip this run silently.
                shlex.join(["flock", "-n", "-E", "0", self.lock_file]),
                shlex.join(["timeout", "-k", str(KILL_AFTER_S), str(self.limit_s), *self.argv]),
            ]
        )
        message = shlex.quote(
            f"{shell.command('bdops cron', self.name)}: stopped after its time limit of {self.limit_s} s"
        )
        late = f"case $code in {TIMED_OUT}) echo {message};; esac"
        if self.mails_all_output:
            text = f"{command} || {{ code=$?; {late}; }}"
        else:
            text = f'out=$({command} 2>&1) || {{ code=$?; printf "%s\\n" "$out"; {late}; }}'
        if self.delay_s:
            text = f"sleep {self.delay_s}; {text}"
        if "\n" in text or "\0" in text:
            raise BadCrontab("a crontab line cannot contain a line break")
        return f"{self.schedule} {text}".replace("%", "\\%")


def every(seconds: float, key: str) -> str:
    """Return the time fields for an interval. `key` selects the minute, to spread the load of several machines.

    Raises BadCrontab for an interval that does not divide an hour or a day.
    """
    minutes, rest = divmod(seconds, 60)
    number = _number(key)
    if rest == 0 and 1 <= minutes < 60 and 60 % minutes == 0:
        if minutes == 1:
            return "* * * * *"
        return f"{number % int(minutes)}-59/{int(minutes)} * * * *"
    hours, rest = divmod(seconds, 3600)
    if rest == 0 and 1 <= hours <= 24 and 24 % hours == 0:
        where = "*" if hours == 1 else f"{number % int(hours)}-23/{int(hours)}" if hours < 24 else f"{number % 24}"
        return f"{number % 60} {where} * * *"
    raise BadCrontab("the interval must divide an hour or a day, such as 1m, 5m, 10m, 15m, 30m, 1h, 6h or 1d")


def daily(text: str) -> str:
    """Return the time fields for `HH:MM` (daily) or `sun HH:MM` (weekly). Raises BadCrontab otherwise."""
    match = re.fullmatch(r"(?:(mon|tue|wed|thu|fri|sat|sun)\s+)?([01]?\d|2[0-3]):([0-5]\d)", text.strip().lower())
    if not match:
        raise BadCrontab(f"{text!r} is not a time of day, such as 03:10 or 'sun 03:10'")
    return f"{int(match[3])} {int(match[2])} * * {match[1] or '*'}"


def delay(key: str, at_most_s: int) -> int:
    """Return a delay from 0 to `at_most_s`. It depends only on the key, so a line can be regenerated exactly."""
    return _number(f"delay {key}") % (at_most_s + 1)


def block(name: str, line: str) -> str:
    """Return a block with its markers."""
    return f"{_BEGIN.format(name, name)}\n{line}\n{_END.format(name)}\n"


def with_block(text: str, name: str, line: str) -> str:
    """Return the crontab with the named block replaced or appended. Raises BadCrontab."""
    new = block(name, line)
    span = _spans(text).get(name)
    if span:
        return text[: span[0]] + new + text[span[1] :]
    # Without a final newline, the marker would become part of the last line.
    return text + ("\n" if text and not text.endswith("\n") else "") + new


def without_block(text: str, name: str) -> str:
    """Return the crontab without the named block. Raises BadCrontab."""
    span = _spans(text).get(name)
    return text[: span[0]] + text[span[1] :] if span else text


def blocks(text: str) -> dict[str, str]:
    """Return the content of each block, by name. Raises BadCrontab."""
    return {name: "".join(text[a:b].splitlines(keepends=True)[1:-1]) for name, (a, b) in _spans(text).items()}


def default_name(words: Sequence[str]) -> str:
    """Return a block name from the leading words of a command: `zk-snapshot-create`."""
    return "-".join(takewhile(_COMMAND_WORD.fullmatch, words[:3]))[:36] or "job"


def free_name(text: str, job: CronJob) -> str:
    """Return the name of the block that runs the job's command, else a name like the job's that is not in use."""
    existing = blocks(text)
    for name, line in existing.items():
        if (match := _COMMAND.search(line.replace("\\%", "%"))) and match[1] == shlex.join(job.argv[1:]):
            return name
    names = (job.name if number == 1 else f"{job.name}-{number}" for number in count(1))
    return next(name for name in names if name not in existing)


def _spans(text: str) -> dict[str, tuple[int, int]]:
    """Return the start and end offset of each block, including its markers."""
    spans: dict[str, tuple[int, int]] = {}
    open_name, begin, at = None, 0, 0
    for number, line in enumerate(re.findall(r"[^\n]*\n|[^\n]+", text), start=1):
        if match := _MARK.fullmatch(line.removesuffix("\n")):
            kind, name = match[1], match[2]
            if (kind == "BEGIN") == (open_name is not None) or (kind == "END" and name != open_name):
                raise BadCrontab(f"line {number}: {line.strip()!r} has no matching marker")
            if kind == "BEGIN":
                if name in spans:
                    raise BadCrontab(f"line {number}: a second block {name!r}")
                open_name, begin = name, at
            else:
                spans[name] = (begin, at + len(line))
                open_name = None
        at += len(line)
    if open_name is not None:
        raise BadCrontab(f"the block {open_name!r} has no end")
    return spans


def _number(key: str) -> int:
    return int.from_bytes(sha256(key.encode()).digest()[:8], "big")
