"""The table of `bdops kafka voters`."""

from __future__ import annotations

from bdops.components.kafka.facts.cluster import short_name
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.voters import VoterSet
from bdops.core.report import Column, Report, Table

_COLUMNS = (
    Column("id"),
    Column("server"),
    Column("role"),
    Column("directory"),
    Column("lag_ms", "lag", "ms"),
    Column("listeners", wide=True),
    Column("problem"),
)


def voters_report(quorum: VoterSet, cluster: KafkaView) -> Report:
    """List the voters, and the inventory's controllers that follow as observers."""
    controllers = {n for n, name in cluster.names.items() if "controller" in cluster.servers[name].roles}
    observers = [r for r in quorum.observers if r.key.id in controllers and r.key == quorum.current(r.key.id)]
    rows = []
    for replica in sorted((*quorum.voters, *observers), key=lambda r: r.key.id):
        key, votes = replica.key, replica in quorum.voters
        listeners = quorum.listeners.get(key.id, ()) if votes else ()
        rows.append(
            {
                "id": key.id,
                "server": short_name(cluster.names[key.id]) if key.id in cluster.names else None,
                "role": "observer" if not votes else "leader" if key.id == quorum.leader_id else "voter",
                "directory": key.directory or None,
                "lag_ms": replica.lag_ms,
                "listeners": [f"{x.name}://{x.host}:{x.port}" for x in listeners],
                "problem": quorum.why_not_in_sync(key) or (None if votes else "it has no vote"),
            }
        )
    in_sync = sum(not quorum.why_not_in_sync(key) for key in quorum.keys)
    return Report(
        status="warning" if any(row["problem"] for row in rows) else "ok",
        summary=f"{in_sync} of {len(quorum.voters)} voters in sync",
        facts={"quorum": "dynamic" if quorum.is_dynamic else "static"},
        tables=(Table(name="voters", columns=_COLUMNS, rows=rows),),
    )
