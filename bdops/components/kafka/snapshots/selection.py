"""The parts of a snapshot that the operator selected for a restore, and the deletions they allowed."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Literal

from bdops.errors import UsageError

RESTORED = ("topics", "brokers", "acls", "quotas", "groups", "resources")
OF_TOPICS = ("topics", "acls", "groups")
"""The parts that `--topic` can select from. It leaves out the others, unless `--part` names them."""
OFFSETS = ("auto", "offset", "timestamp", "none")
OffsetsBy = Literal["auto", "offset", "timestamp", "none"]

DELETIONS = ("topic", "config", "acl", "quota", "records")
_FORMS = "topic=NAME, config=topic/NAME/KEY, acl=TEXT, quota=TEXT or records=topic/NAME"


@dataclass(frozen=True, slots=True, kw_only=True)
class Deletions:
    """What a restore may delete, as given with `--delete`."""

    topics: frozenset[str] = frozenset()
    configs: tuple[str, ...] = ()
    acls: tuple[str, ...] = ()
    quotas: tuple[str, ...] = ()
    records: tuple[str, ...] = ()

    @classmethod
    def parse(cls, words: Iterable[str]) -> Deletions:
        """Parse `topic=NAME`, `config=topic/NAME/KEY`, `acl=TEXT`, `quota=TEXT` and `records=topic/NAME`.

        All but topics may be patterns. Raises UsageError.
        """
        by_kind: dict[str, list[str]] = {kind: [] for kind in DELETIONS}
        for word in words:
            kind, _, name = word.partition("=")
            if kind not in by_kind or not name or (kind == "records" and not {"/", "*"} & set(name)):
                raise UsageError(f"--delete {word}", hint=_FORMS)
            by_kind[kind].append(name)
        return cls(
            topics=frozenset(by_kind["topic"]),
            configs=tuple(by_kind["config"]),
            acls=tuple(by_kind["acl"]),
            quotas=tuple(by_kind["quota"]),
            records=tuple(by_kind["records"]),
        )

    def of(self, part: str) -> bool:
        """Return whether anything in this part of a snapshot may be deleted."""
        has_configs = part in ("topics", "brokers", "resources")
        return bool(getattr(self, part, ()) or (has_configs and self.configs))


@dataclass(frozen=True, slots=True, kw_only=True)
class Selection:
    """What to restore: the parts, a topic pattern, how to map offsets, and what may be deleted."""

    parts: tuple[str, ...] = RESTORED
    topic: str | None = None
    offsets: OffsetsBy = "auto"
    delete: Deletions = field(default_factory=Deletions)

    def has_topic(self, name: str) -> bool:
        return self.topic is None or fnmatchcase(name, self.topic)

    def has_acl(self, acl: Mapping[str, str]) -> bool:
        """Return whether the ACL applies to selected topics only."""
        if self.topic is None:
            return True
        is_open_ended = acl["pattern"] != "literal" or acl["resource_name"] == "*"
        if acl["resource_type"] != "topic" or (is_open_ended and not self.topic.endswith("*")):
            return False
        return self.has_topic("" if acl["resource_name"] == "*" else acl["resource_name"])
