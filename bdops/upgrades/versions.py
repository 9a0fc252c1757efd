"""Compares version numbers. Servers add suffixes to them, and some report no patch level."""

from __future__ import annotations

import re

_NUMBERS = re.compile(r"[0-9]{1,6}(\.[0-9]{1,6}){0,2}")
_TARGET = re.compile(r"(0|[1-9][0-9]{0,5})(\.(0|[1-9][0-9]{0,5})){1,2}")


def numbers(version: str) -> tuple[int, ...]:
    """Return the leading numbers, such as (3, 9, 4) for `3.9.4-7246445e`. Other text has none."""
    match = _NUMBERS.match(version)
    return tuple(map(int, match[0].split("."))) if match else ()


def release_line(version: str) -> str:
    """Return the release line, such as 3.9 for 3.9.4."""
    return ".".join(map(str, numbers(version)[:2]))


def is_valid_target(text: str) -> bool:
    """Return whether the text is a release line or a full version, and nothing else."""
    return _TARGET.fullmatch(text) is not None


def is_older(version: str, other: str) -> bool:
    """Compare as many numbers as both versions have, so that 3.9 is neither older nor newer than 3.9.4."""
    ours, theirs = numbers(version), numbers(other)
    length = min(len(ours), len(theirs))
    return ours[:length] < theirs[:length]


def matches(version: str | None, wanted: str) -> bool:
    """Return whether a reported version is known, and is the wanted one."""
    if version is None or not numbers(version):
        return False
    return not is_older(version, wanted) and not is_older(wanted, version)
