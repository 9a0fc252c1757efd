"""The contents and file format of a Kafka metadata snapshot.

Each part maps a name to a JSON value:

- topics: ID, internal flag, partitions (leader and replicas) and topic-level configs
- brokers: by broker ID or `default`, the rack, dynamic configs and the names of sensitive configs
- acls, quotas: keyed by their full text
- scram_users: mechanisms only, never salts or keys
- features: finalized levels
- voters: members of the controller quorum
- groups: type, and per partition the committed offset, its record's timestamp and the log end
- resources: configs, keyed by `group NAME` or `client-metrics NAME`
"""

from __future__ import annotations

import gzip
import io
import json
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from bdops.core.units import format_size
from bdops.user_files.reading import MAX_DATA_BYTES

FORMAT = "bdops_kafka_metadata"
VERSION = 1
COMPRESS_BYTES = 1 << 20
"""Larger snapshots are compressed."""

PARTS = ("topics", "brokers", "acls", "quotas", "scram_users", "features", "voters", "groups", "resources")
DEFAULT = "default"
"""The name of the cluster-wide broker defaults, and of a default quota."""

_GZIP = b"\x1f\x8b"

RESOURCE_TYPES: Mapping[int, str] = {
    2: "topic", 3: "group", 4: "cluster", 5: "transactional-id", 6: "delegation-token", 7: "user",
}  # fmt: skip
PATTERN_TYPES: Mapping[int, str] = {3: "literal", 4: "prefixed"}
PERMISSIONS: Mapping[int, str] = {2: "deny", 3: "allow"}
OPERATIONS: Mapping[int, str] = {
    2: "all", 3: "read", 4: "write", 5: "create", 6: "delete", 7: "alter", 8: "describe", 9: "cluster-action",
    10: "describe-configs", 11: "alter-configs", 12: "idempotent-write", 13: "create-tokens", 14: "describe-tokens",
    15: "two-phase-commit",
}  # fmt: skip
"""Protocol codes from org.apache.kafka.common.acl and .resource. An unknown code is stored as its number."""

MECHANISMS: Mapping[int, str] = {1: "SCRAM-SHA-256", 2: "SCRAM-SHA-512"}

CONFIG_RESOURCES: Mapping[int, str] = {16: "client-metrics", 32: "group"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Metadata:
    """A cluster's metadata at one point in time.

    `unread` has the error for each part (`groups`) or entry (`brokers/4`) that could not be read.
    """

    cluster: str
    cluster_id: str
    taken_at: datetime
    parts: Mapping[str, Mapping[str, Any]]
    unread: Mapping[str, str] = field(default_factory=dict)
    notes: tuple[str, ...] = ()

    def part(self, name: str) -> Mapping[str, Any]:
        return self.parts.get(name, {})

    def unread_of(self, part: str) -> dict[str, str]:
        """Return the read errors of a part. If there are any, a missing entry may still exist."""
        return {key: why for key, why in self.unread.items() if key.partition("/")[0] == part}


class OtherVersion(ValueError):
    """The snapshot is intact, but another version of bdops wrote it."""


def dumps(metadata: Metadata) -> bytes:
    """Serialize metadata deterministically, compressing it if it is large."""
    body = {
        FORMAT: VERSION,
        "cluster": metadata.cluster,
        "cluster_id": metadata.cluster_id,
        "taken_at": metadata.taken_at.isoformat(),
        "parts": metadata.parts,
        "unread": metadata.unread,
        "notes": list(metadata.notes),
    }
    text = json.dumps(body, indent=1, sort_keys=True, ensure_ascii=False).encode() + b"\n"
    return gzip.compress(text, 6, mtime=0) if len(text) > COMPRESS_BYTES else text


def is_compressed(data: bytes) -> bool:
    return data.startswith(_GZIP)


def _decompress(data: bytes) -> bytearray:
    """Decompress a snapshot. Raises ValueError as soon as the content exceeds the size limit."""
    content = bytearray()
    with gzip.GzipFile(fileobj=io.BytesIO(data)) as file:
        while chunk := file.read(COMPRESS_BYTES):
            content += chunk
            if len(content) > MAX_DATA_BYTES:
                raise ValueError(f"its content exceeds the limit of {format_size(MAX_DATA_BYTES)}")
    return content


def loads(data: bytes) -> Metadata:
    """Parse a snapshot. Raises OtherVersion for an unknown format version and ValueError for invalid data."""
    try:
        body = json.loads(_decompress(data) if is_compressed(data) else data)
        if not isinstance(body, dict) or FORMAT not in body:
            raise ValueError("not a snapshot of Kafka's metadata")
        if body[FORMAT] != VERSION:
            raise OtherVersion(f"a snapshot of version {body[FORMAT]}; this bdops reads version {VERSION}")
        parts = {name: dict(body["parts"][name]) for name in body["parts"]}
        return Metadata(
            cluster=body["cluster"],
            cluster_id=body["cluster_id"],
            taken_at=datetime.fromisoformat(body["taken_at"]),
            parts=parts,
            unread=dict(body["unread"]),
            notes=tuple(body["notes"]),
        )
    except (KeyError, TypeError, AttributeError, OSError, EOFError, RecursionError, zlib.error) as e:
        raise ValueError(f"not a snapshot of Kafka's metadata: {type(e).__name__}: {e}") from None


def acl_text(acl: Mapping[str, str]) -> str:
    """Return the text that identifies an ACL, such as `allow User:alice from * to read topic orders`."""
    pattern = "" if acl["pattern"] == "literal" else f" ({acl['pattern']})"
    return (
        f"{acl['permission']} {acl['principal']} from {acl['host']} to {acl['operation']} "
        f"{acl['resource_type']} {acl['resource_name']}{pattern}"
    )


def quota_text(entity: Mapping[str, str | None]) -> str:
    """Return the text that identifies a quota, such as `client-id reports, user alice` or `user (default)`."""
    return ", ".join(
        f"{kind} {'(default)' if name is None else name or repr('')}" for kind, name in sorted(entity.items())
    )


def code_of(words: Mapping[int, str], word: str) -> int:
    """Return the protocol code for a name or a numeric string. Raises ValueError."""
    return next((n for n, w in words.items() if w == word), None) or int(word)


def counts(metadata: Metadata) -> dict[str, int]:
    """Count the entries of each part."""
    totals = {name: len(metadata.part(name)) for name in PARTS if metadata.part(name)}
    if DEFAULT in metadata.part("brokers"):
        totals["brokers"] -= 1
    partitions = sum(len(t["partitions"]) for t in metadata.part("topics").values())
    return totals | ({"partitions": partitions} if partitions else {})
