"""Log excerpts with the IDs of the rules that they must select."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from bdops.logs.loader import read_system_file
from bdops.logs.rules import LogRules
from bdops.registry import component

CASES = Path(__file__).parents[1] / "unit/logs/cases"
SYSTEMS = sorted(file.stem for file in CASES.glob("*.yaml"))


def rules_of(system: str) -> LogRules:
    rules = component(system).messages
    assert rules
    return rules


def examples(system: str) -> Iterator[tuple[str, list[str]]]:
    """Yield the ID and the lines of each example in a system's rule file."""
    for entries in read_system_file(system).values():
        for entry in entries if isinstance(entries, list) else ():
            for example in entry.get("examples", ()):
                yield entry.get("id") or entry["include"], example.split("\n")


def cases(system: str) -> list[dict[str, Any]]:
    """Return the cases of a system. Each has a `log`, and either the `rules` or the `subsystem` that it selects."""
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    return list(yaml.load((CASES / f"{system}.yaml").read_text(), Loader=loader))  # noqa: S506 (both are safe)


def trace(thrown: str, *frames: str) -> list[str]:
    """Return the lines of an error whose deepest cause is `thrown`, below two wrappers."""
    return [
        "ERROR Worker: it failed",
        "java.lang.RuntimeException: wrapped",
        "\tat java.base/java.lang.Thread.run(Thread.java:840)",
        "Caused by: java.util.concurrent.ExecutionException: wrapped again",
        f"Caused by: {thrown}",
        *(f"\tat {frame}(Source.java:1) ~[some.jar:1.0]" for frame in frames),
        "\t... 12 more",
    ]
