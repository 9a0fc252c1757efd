"""The input of `hive advise`. This module imports none of the optional Hive libraries."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class Script:
    """SQL text. `file` is the name of its file, or None if it was given on the command line."""

    text: str
    file: str | None = None


@dataclass(frozen=True, slots=True)
class Request:
    """The options of one `hive advise` run.

    `script` is None to analyze the running queries. `older` is the version to compare with. `prove_within_bytes` limits
    what one test run may read; if it is None, no query runs. `deadline_s` applies to each statement.
    """

    script: Script | None
    older: Script | None
    database: str
    prove_within_bytes: int | None
    deadline_s: float
    variables: Mapping[str, str] = field(default_factory=dict)
