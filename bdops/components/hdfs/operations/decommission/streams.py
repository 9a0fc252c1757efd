"""Temporarily change the number of replication streams per DataNode, which sets the speed of a decommission."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from bdops.components.hdfs.operations.site_config import SiteFile
from bdops.core.gate import Reason
from bdops.core.model import Instance
from bdops.plugin.driver import ActionContext, Override
from bdops.transport.hadoop.rpc import NotListening
from bdops.transport.ssh.pool import SshPool

KEY = "replication streams"
"""The ledger values are JSON lists in the order of KEYS. Null means that the key was not in the file."""
KEYS = (
    "dfs.namenode.replication.max-streams",
    "dfs.namenode.replication.max-streams-hard-limit",
    "dfs.namenode.replication.work.multiplier.per.iteration",
)
"""These keys are reconfigurable since Hadoop 3.3 (HDFS-14560)."""


def values_for(streams: int) -> tuple[str, ...]:
    """Return the values of KEYS in the proportions of Hadoop's defaults, 2:4:2."""
    return str(streams), str(2 * streams), str(streams)


def values_to_restore(now: Mapping[str, str], override: Override) -> dict[str, str | None]:
    """Return the previous values, except for keys that somebody else has changed since."""
    entries = zip(KEYS, json.loads(override.previous or ""), json.loads(override.value or ""), strict=True)
    return {key: previous for key, previous, ours in entries if now.get(key) == ours}


@dataclass(frozen=True, slots=True)
class Streams:
    """The stream limits of all NameNodes, because a standby may become active."""

    pool: SshPool
    namenodes: Sequence[Instance]

    def obstacles(self) -> Iterator[Reason]:
        for namenode in self.namenodes:
            yield from SiteFile(self.pool, namenode).obstacles(KEYS)

    def record_override(self, streams: int, context: ActionContext) -> None:
        values = values_for(streams)
        wanted = dict(zip(KEYS, values, strict=True))
        for namenode in self.namenodes:
            file = SiteFile(self.pool, namenode)
            current = file.values()
            previous = json.dumps([current.get(key) for key in KEYS])
            context.record_override(namenode.name, KEY, previous=previous, value=json.dumps(values))
            file.change(lambda _: wanted)
            file.reconfigure(KEYS)
            if (running := file.running().get(KEYS[0])) != values[0]:
                raise file.wrong_file_error(f"it still has {running} for {KEYS[0]}")

    def release_override(self, context: ActionContext) -> None:
        for namenode in self.namenodes:
            context.release_override(namenode.name, KEY)

    def restore(self, override: Override) -> str | None:
        namenode = next((n for n in self.namenodes if n.name == override.object), None)
        if namenode is None:
            return f"{override.object} is no longer in the inventory"
        file = SiteFile(self.pool, namenode)
        file.change(partial(values_to_restore, override=override))
        with suppress(NotListening):  # It reads the file when it starts.
            file.reconfigure(KEYS)
        return None
