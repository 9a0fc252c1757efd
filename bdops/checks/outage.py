"""The outage of a whole system."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Outage:
    """No server of a system responds. `errors` has the reason by server, and `codes` the checks that report it."""

    errors: Mapping[str, str]
    codes: tuple[str, ...]

    @classmethod
    def of(cls, errors: Mapping[str, str | None], *codes: str) -> Outage | None:
        """Return an outage if there are servers and each of them has an error."""
        failed = {name: error for name, error in errors.items() if error}
        return cls(errors=failed, codes=codes) if failed and len(failed) == len(errors) else None
