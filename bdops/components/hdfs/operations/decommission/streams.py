"""The pace of a decommission: how many blocks the NameNodes let a DataNode send at once. Borrowed for its time."""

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
"""In the ledger. Its values are JSON lists, in the order of KEYS; null: not in the file."""
KEYS = (
    "dfs.namenode.replication.max-streams",
    "dfs.namenode.replication.max-streams-hard-limit",
    "dfs.namenode.replication.work.multiplier.per.iteration",
)
"""A NameNode takes them while it runs from Hadoop 3.3 on (HDFS-14560)."""


def values_for(streams: int) -> tuple[str, ...]:
    """Those of KEYS, in the proportions of Hadoop's defaults: 2, 4 and 2."""
    return str(streams), str(2 * streams), str(streams)


def put_back(now: Mapping[str, str], override: Override) -> dict[str, str | None]:
    """The values of before, but for those that somebody else has changed since. Pure."""
    each = zip(KEYS, json.loads(override.previous or ""), json.loads(override.value or ""), strict=True)
    return {key: previous for key, previous, ours in each if now.get(key) == ours}


@dataclass(frozen=True, slots=True)
class Streams:
    """Of all NameNodes: a standby may become the active one. The methods raise what SiteFile does."""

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
            there = file.values()
            previous = json.dumps([there.get(key) for key in KEYS])
            context.record_override(namenode.name, KEY, previous=previous, value=json.dumps(values))
            file.change(lambda _: wanted)
            file.reconfigure(KEYS)
            if (has := file.running().get(KEYS[0])) != values[0]:
                raise file.not_its_file(f"it still has {has} for {KEYS[0]}")

    def release_override(self, context: ActionContext) -> None:
        for namenode in self.namenodes:
            context.release_override(namenode.name, KEY)

    def restore(self, override: Override) -> str | None:
        namenode = next((n for n in self.namenodes if n.name == override.object), None)
        if namenode is None:
            return f"{override.object} is not in the inventory any more"
        file = SiteFile(self.pool, namenode)
        file.change(partial(put_back, override=override))
        with suppress(NotListening):  # it reads the file when it starts
            file.reconfigure(KEYS)
        return None
