"""Safety checks for DataNodes that serve several nameservices (HDFS federation)."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bdops.components.hdfs.state import BlockPool, HdfsState, instance_at
from bdops.core.gate import GateFacts, Obstacle, Permission

RULE = "HDFS_FEDERATION"


def unknown_block_pools(state: HdfsState) -> tuple[BlockPool, ...]:
    """Return the block pools that belong to no nameservice of the inventory. Return none if our own is unknown."""
    known = {n.block_pool for s in (state, *state.beside) for n in s.namenodes or () if n.block_pool}
    own = any(n.block_pool for n in state.namenodes or ())
    return tuple(p for p in state.block_pools or () if p.id not in known) if own else ()


def unchecked_nameservices(state: HdfsState, datanodes: frozenset[str]) -> Iterator[Obstacle]:
    """Yield an obstacle for each nameservice whose blocks on the DataNodes were not examined."""
    for pool in unknown_block_pools(state):
        where = ", ".join(pool.namenodes) or "an unknown host"
        harm = (
            f"the DataNodes also serve a nameservice with a NameNode on {where}, which was not checked. Add it "
            f"to the inventory as a separate cluster with the same DataNodes"
        )
        yield Obstacle(RULE, pool.id, harm, Permission.UNKNOWN, datanodes, acceptable=True)
    if datanodes and state.block_pools is None and (why := state.unread.get("block_pools")):
        harm = f"it is unknown whether the DataNodes serve other nameservices: {why}"
        yield Obstacle(RULE, "block pools", harm, Permission.UNKNOWN, datanodes, acceptable=True)


def merge_facts(own: GateFacts, state: HdfsState, other: HdfsState, theirs: GateFacts) -> GateFacts:
    """Add the facts of another nameservice about shared servers, translated to this nameservice's instance names."""
    names = {
        e.name: local.name
        for e in other.expected or ()
        if e.role in ("datanode", "journalnode") and (local := instance_at(state, e.address, e.port, e.role))
    }

    def prefixed(harm: str) -> str:
        return f"nameservice {other.nameservice}: {harm}"

    def local_names(members: frozenset[str]) -> frozenset[str]:
        return frozenset(names[m] for m in members if m in names)

    budgets = (replace(b, members=local_names(b.members), harm=prefixed(b.harm)) for b in theirs.budgets)
    domains = (
        replace(d, domain_of={names.get(m, m): where for m, where in d.domain_of.items()},
                down=frozenset(names.get(m, m) for m in d.down), harm=prefixed(d.harm))
        for d in theirs.domains
        if local_names(frozenset(d.domain_of))
    )  # fmt: skip
    obstacles = (
        replace(
            o,
            instances=local_names(frozenset(names) if o.instances is None else o.instances),
            harm=prefixed(o.harm),
            about=names.get(o.about) if o.about else None,
        )
        for o in theirs.obstacles
    )
    return replace(
        own,
        budgets=(*own.budgets, *(b for b in budgets if b.members)),
        domains=(*own.domains, *domains),
        obstacles=(*own.obstacles, *(o for o in obstacles if o.instances)),
    )
