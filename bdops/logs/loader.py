"""The messages of logs that bdops knows: `logs.yaml` in a component's folder, read when a log is to be explained.

`ends` has why a process ends, the surest first. The other lists follow in the order in which they are told: the gravest
first, what does no harm last. An entry has the fields of a `Trouble`. One mark needs no list, and a list of patterns
matches where one of them does. `{NAME}` stands for one of the file's `words`, or for one of `log_messages`.
`of_work` has the errors of jobs and applications: checks look for these also in what an API tells of a failure.
`waits` has frames in which a thread waits: they count in a thread dump alone.
`vague` comes last, and has what fits many causes: it counts for an error of which nothing else is known.
Where it is long, it is in `families.yaml`, which is read as the end of the same page.
An entry that is only a name, such as `HOST_FILES`, is that trouble of `log_messages`: systems share these.

`parts.yaml` has the table of `core/parts.py`. There too a pattern may be a list, `~` in it stands for the system's
`own` packages, and `all` has the fields that all its parts share.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from pkgutil import get_data
from typing import TYPE_CHECKING, Any

from bdops.logs.entries import DEEPEST, THROWN
from bdops.logs.matcher import (
    CGROUPS,
    CONNTRACK,
    FULL_COLLECTIONS,
    HOST_FILES,
    JAVA_FRAME,
    MORE_FILES,
    NOT_THE_PARENT,
    STOPPED,
    TINY_HEAP,
    LogRule,
)

if TYPE_CHECKING:
    from bdops.logs.search import Matcher
    from bdops.logs.subsystems import SubsystemTable

_FAILURE = re.compile(r"(?i)(?:fail(?:ed)? to|unable to|can ?not|could not) \w+ \w")
_SHARED = {
    "STOPPED": STOPPED,
    "HOST_FILES": HOST_FILES,
    "CONNTRACK": CONNTRACK,
    "FULL_COLLECTIONS": FULL_COLLECTIONS,
    "CGROUPS": CGROUPS,
    "TINY_HEAP": TINY_HEAP,
}


@cache
def load_rules(component: str) -> Mapping[str, tuple[LogRule, ...]]:
    """What the logs of a component can tell, by the names of the lists."""
    page = get_data(f"bdops.components.{component}", "logs.yaml") or b""
    with suppress(FileNotFoundError):
        page += get_data(f"bdops.components.{component}", "families.yaml") or b""
    lists = _loaded(page)
    words = {"THROWN": THROWN, "DEEPEST": DEEPEST, "MORE_FILES": MORE_FILES, "JAVA_FRAME": JAVA_FRAME}
    words |= {"NOT_THE_PARENT": NOT_THE_PARENT, **lists.pop("words", {})}

    def filled(text: str) -> str:
        return re.sub(r"\{([A-Z_]+)\}", lambda name: filled(words[name[1]]), text)

    def trouble(entry: Mapping[str, Any]) -> LogRule:
        marks, pattern = entry["marks"], entry.get("pattern", "")
        marks = (marks,) if isinstance(marks, str) else marks
        texts = {key: filled(entry[key]) for key in ("advice", "alone", "within", "frame") if key in entry}
        return LogRule(
            **{
                **entry,
                **texts,
                "marks": tuple(marks) if pattern else _in_both_cases(marks),
                "unless_followed_by": tuple(entry.get("unless_followed_by", ())),
                "pattern": filled(pattern if isinstance(pattern, str) else "|".join(pattern)),
            }
        )

    return {
        name: tuple(_SHARED[e] if isinstance(e, str) else trouble(e) for e in found) for name, found in lists.items()
    }


def build_matcher(patterns: Sequence[bytes]) -> Matcher:
    """Return an Aho-Corasick automaton for the patterns."""
    from ahocorasick_rs import BytesAhoCorasick, Implementation  # Checks of healthy servers read no log.

    return BytesAhoCorasick(patterns, implementation=Implementation.DFA)


def _in_both_cases(marks: Sequence[str]) -> tuple[str, ...]:
    """Releases differ in whether a message begins with a capital."""
    others = (mark[0].swapcase() + mark[1:] for mark in marks if _FAILURE.match(mark))
    return tuple(dict.fromkeys((*marks, *others)))


@cache
def load_subsystems(component: str) -> SubsystemTable:
    """What bdops knows of the parts of a component."""
    from bdops.logs.subsystems import Subsystem, SubsystemTable

    page = _loaded(get_data(f"bdops.components.{component}", "parts.yaml") or b"")

    def fields(entry: Mapping[str, Any]) -> dict[str, Any]:
        joined = {key: "|".join(value) if isinstance(value, list) else value for key, value in entry.items()}
        own = {key: joined[key].replace("~", f"^{page['own']}") for key in ("code", "weak", "helpers") if key in joined}
        return joined | own

    shared = page.pop("all", {})
    parts = tuple(Subsystem(**fields(shared | part)) for part in page.pop("parts"))
    notes: dict[str, Any] = {
        name: tuple(tuple(Subsystem(**fields(note)) for note in each) for each in page.pop(name, ()))
        for name in ("leads", "notes", "ids")
    }
    return SubsystemTable(system=component, parts=parts, **(fields(page) | notes))


def _loaded(page: bytes) -> Any:
    import yaml

    return yaml.load(page, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))  # noqa: S506 (both are safe)
