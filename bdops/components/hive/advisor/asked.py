"""What `hive advise` is asked. It needs none of the libraries of the extra."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class Script:
    """Statements as text. `file` is the name of the one that had them; None: they were typed."""

    text: str
    file: str | None = None


@dataclass(frozen=True, slots=True)
class Asked:
    """`script` None: the queries that run. `older` is what they are held against.

    `prove_within_bytes`: the most that one run may read; None: nothing is run. `deadline_s` is for one statement.
    """

    script: Script | None
    older: Script | None
    database: str
    prove_within_bytes: int | None
    deadline_s: float
    variables: Mapping[str, str] = field(default_factory=dict)
