"""What is no alarm, and may be what somebody is looking for: the end of the summary of a check that is ok."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.checks.engine import WORTH_A_LOOK, with_step

SHOWN = 3


def one_line(hint: str) -> str:
    return ". ".join(line.rstrip(".") for line in hint.splitlines()).replace("?. ", "? ")


def look(name: str, detail: str, advice: str = "") -> str:
    """A check that is ok has no hint, so the next step follows at once."""
    return with_step(f"{name}: {detail}", one_line(advice)) if advice else f"{name}: {detail}"


def worth_a_look(looks: Iterable[str]) -> str:
    """The first of them, and how many more there are; "" for none."""
    found = list(looks)
    more = f" (and {len(found) - SHOWN} more)" if len(found) > SHOWN else ""
    return "".join(WORTH_A_LOOK + one for one in found[:SHOWN]) + more
