"""Writes docs/captures.md and docs/why.svg: `python -m tests.support.captures`.

The commands run on saved states and a recorded job, so the pages are the same each time.
"""

from __future__ import annotations

import io
import os
import re
from contextlib import redirect_stderr, redirect_stdout
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

import pyte
import pytest
from rich.console import Console
from rich.text import Text

from bdops.__main__ import run
from bdops.core.plan import Plan, Step, dump_plan
from bdops.jobs.journal import Journal

ROOT = Path(__file__).parents[2]
STATES = ROOT / "tests/unit/components"
PAGE = ROOT / "docs/captures.md"
PICTURE = ROOT / "docs/why.svg"
WIDTHS = (80, 120)
COMMANDS = {
    "check": "kafka/data/broker_down",
    "why": "kafka/data/broker_down",
    "kafka status": "kafka/data/broker_down",
    "kafka groups": "kafka/data/group_stalled",
    "kafka can-stop node3": "kafka/data/broker_down",
    "kafka drain 4": "kafka/data/healthy",
    "es nodes": "es/data/node_killed",
    "hdfs status": "hdfs/data/healthy",
    "zk status": "zk/data/healthy",
    "jobs list": None,
}
"""The saved state for each command."""
HEAD = """# Sample output

These are the ten most used commands on terminals of 80 and 120 columns, without colors, run on saved states.
`make generate` writes this page, and a test compares it with what bdops prints. See also [Output](output.md).
"""


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


def printed(argv: list[str], home: Path, columns: int | None) -> str:
    """Return the output on a terminal of this width, or in a pipe for None."""
    out = Terminal() if columns else io.StringIO()
    with pytest.MonkeyPatch.context() as patch, redirect_stdout(out), redirect_stderr(out):
        for name in [name for name in os.environ if name.startswith(("BDOPS_", "XDG_", "NO_COLOR"))]:
            patch.delenv(name)
        for name, value in {
            "HOME": home,
            "BDOPS_STATE_DIR": home / "state",
            "COLUMNS": columns,
            "TERM": "xterm",
        }.items():
            patch.setenv(name, str(value))
        run(argv)
    return out.getvalue()


def screen(text: str, columns: int) -> list[str]:
    """Return the lines as a terminal displays them."""
    display = pyte.Screen(columns, text.count("\n") + len(text) // columns + 2)
    pyte.Stream(display).feed(text.replace("\n", "\r\n"))
    return "\n".join(line.rstrip() for line in display.display).rstrip().splitlines()


def record_jobs(home: Path) -> None:
    """A restart that is done, and one that paused."""
    why = "prod/kafka/node2 is not back 10 m after its restart: 14 partitions are not in sync yet"
    for clock, component, age_m, done in (("090000", "zk", 190, 3), ("120500", "kafka", 5, 1)):
        folder = home / f"state/jobs/20260301-{clock}-{component}-restart-6c4ed5"
        folder.mkdir(parents=True, mode=0o700)
        steps = [Step(id=f"s{n}", component=component, name=f"node{n}", acts=("restart",)) for n in (1, 2, 3)]
        at = (datetime.now(UTC) - timedelta(minutes=age_m)).isoformat()
        plan = Plan(command=f"{component} restart", cluster="prod", made_at=at, by="ops", waves=tuple(zip(steps)))
        (folder / "plan.json").write_text(dump_plan(plan))
        journal = Journal(folder / "journal.jsonl")
        journal.append("started", by="ops")
        for step in steps[:done]:
            journal.append("step_started", step=step.id)
            journal.append("step_done", step=step.id, seconds=90.0)
        if done == len(steps):
            journal.append("done")
        else:
            journal.append("paused", why=why, code="NOT_BACK")
        journal.close()


def page() -> str:
    parts = [HEAD]
    for command, state in COMMANDS.items():
        parts.append(f"\n## bdops {command}\n")
        argv = [*command.split(), *(["--state", str(STATES / f"{state}.json")] if state else [])]
        for columns in WIDTHS:
            with TemporaryDirectory() as home:
                record_jobs(Path(home))
                lines = screen(printed(argv, Path(home), columns), columns)
            parts.append(
                "\n".join(["", f"{columns} columns:", "", "```console", f"$ bdops {command}", *lines, "```", ""])
            )
    return "".join(parts)


def picture() -> str:
    """Return the README's picture: the diagnosis of a dead broker, and the refusal to stop a second one."""
    columns, state = 100, ROOT / "examples/kafka-broker-down.json"
    console = Console(record=True, width=columns, file=io.StringIO(), color_system="truecolor")
    for command in ("why KAFKA_AT_MIN_ISR", "kafka can-stop node3 --accept-risk KAFKA_SILENT"):
        with TemporaryDirectory() as home:
            output = printed([*command.split(), "--state", str(state)], Path(home), columns)
        console.print(Text(f"$ bdops {command}", style="bold"), Text.from_ansi(output), sep="\n")
    svg = console.export_svg(title="bdops", unique_id="t")
    # Rich's fonts come from a network.
    return re.sub(r"@font-face \{.*?\}", "", svg, flags=re.DOTALL)


if __name__ == "__main__":
    PAGE.write_text(page())
    PICTURE.write_text(picture())
