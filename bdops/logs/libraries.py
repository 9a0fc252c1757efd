"""Describes a Java stack trace by the library that threw it and by its exception class (`data/java_errors.yaml`)."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache

from bdops.logs.loader import read_shared_file
from bdops.logs.rules import java_rules
from bdops.logs.stack_traces import ThrownException, trace_frames

THROWING_METHOD = "the throwing method"
"""A placeholder in advice, which is replaced with the method's name if no earlier sentence has it."""

_OWN_CODE_ADVICE = (
    "Read the preceding lines to see what the server was working on, and find out what changed at that time. "
    f"Search the project's issue tracker for the exception and {THROWING_METHOD}."
)
_RELAYED = re.compile(r"errCode = \d+, detailMessage|Error while (?:processing|compiling) statement|Query failed \(#")
"""A response of Doris, Hive or Trino. The frames below it belong to a client that only passes it on."""
_GENERATED = re.compile(r"\w+\$\d+[.$]|.*\.\$gen\.(?!Trino_|Presto_)")
"""SQL engines compile expressions into numbered classes without a package, or into the package `$gen`."""
_MAX_FRAMES = 300


@dataclass(frozen=True, slots=True, kw_only=True)
class Library:
    """Code that is recognized by its packages, which may be shaded. A library without advice is only a helper."""

    id: str
    name: str
    packages: Sequence[str]
    advice: str = ""
    tag: str = ""
    """The system whose own code this is."""


def describe_trace(trace: Sequence[ThrownException], system: str) -> tuple[str, ...]:
    """Return sentences on whose code threw a trace, what its class means, and where to look."""
    if not trace:
        return ()
    class_advice = next(filter(None, (describe_exception(thrown.text) for thrown in reversed(trace))), "")
    who, advice = find_thrower(trace, system)
    # A missing jar or a full heap is not the fault of the library that met it.
    if class_advice and (trace[-1].kind.endswith("Error") or "ClassNotFound" in trace[-1].kind):
        advice = ""
    if who and not class_advice and not advice:
        advice = _OWN_CODE_ADVICE
    return tuple(filter(None, (who, class_advice, advice)))


def describe_exception(text: str) -> str:
    """Return what the class of an exception means and where to look, or an empty string."""
    rules = java_rules("exception_classes")
    return next((f"{rule.meaning} {rule.advice}" for rule in rules if re.search(rule.pattern, text)), "")


def find_thrower(trace: Sequence[ThrownException], system: str) -> tuple[str, str]:
    """Return a sentence that names the code that threw the deepest cause, and the advice for that code."""
    frames = [*dict.fromkeys(trace_frames(trace))][:_MAX_FRAMES]
    for frame in frames:
        place = f" ({'.'.join(frame.split('.')[-2:])})"
        if _GENERATED.match(frame):
            return (
                f"The error comes from code that was generated for a query{place}.",
                "Check the query's expressions, and look for a null or unusual value in their input.",
            )
        if described := _describe_library(frame, place, frames, system):
            return described
        if is_third_party(frame) and not _RELAYED.search(trace[-1].text):
            return (
                f"The error comes from {frame}, which belongs to another tool, a plugin or a user's jar.",
                "Ask the owner of that code, and check that it was built for this version.",
            )
    classes = (thrown.kind for thrown in reversed(trace) if not _GENERATED.match(thrown.kind))
    return next(filter(None, (_describe_library(name, "", frames, system) for name in classes)), ("", ""))


def is_third_party(frame: str) -> bool:
    """Return whether a frame belongs to unknown code, such as a plugin or a user's jar."""
    helpers = tuple(read_shared_file("java_errors")["helper_packages"])
    return not (frame.startswith(helpers) or ".shaded." in frame or _find_library(frame) or _GENERATED.match(frame))


def _describe_library(name: str, place: str, frames: Sequence[str], system: str) -> tuple[str, str] | None:
    library = _find_library(name)
    if library and library.tag == system:
        return f"The error comes from the server's own code{place}." if place else "", ""
    if library is None or not library.advice:
        return None
    caller = next((f", called by {frame}" for frame in frames if is_third_party(frame)), "")
    return f"The error comes from {library.name}{place}{caller}.", library.advice


def _find_library(name: str) -> Library | None:
    """Return the library whose package starts last in a name, because a shaded library follows its host's package."""
    dotted = f".{name}."
    positions = ((dotted.find(f".{package}."), library) for library in _libraries() for package in library.packages)
    return max((pair for pair in positions if pair[0] >= 0), key=lambda pair: pair[0], default=(0, None))[1]


@cache
def _libraries() -> tuple[Library, ...]:
    return tuple(Library(**entry) for entry in read_shared_file("java_errors")["libraries"])
