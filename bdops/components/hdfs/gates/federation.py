"""Several nameservices on the same DataNodes (HDFS federation): what each of them says of a stop. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bdops.components.hdfs.state import BlockPool, HdfsState, instance_at
from bdops.core.gate import Budget, GateFacts, Obstacle, OneDomain, Permission

RULE = "HDFS_FEDERATION"


def strange_pools(state: HdfsState) -> tuple[BlockPool, ...]:
    """Block pools on the DataNodes that belong to no nameservice of the inventory; none while ours is not known."""
    known = {n.block_pool for s in (state, *state.beside) for n in s.namenodes or () if n.block_pool}
    own = any(n.block_pool for n in state.namenodes or ())
    return tuple(p for p in state.block_pools or () if p.id not in known) if own else ()


def unseen(state: HdfsState, datanodes: frozenset[str]) -> Iterator[Obstacle]:
    """What of the DataNodes' blocks was not looked at, because another nameservice has them."""
    for pool in strange_pools(state):
        where = ", ".join(pool.namenodes) or "a host that was not told"
        harm = (
            f"the DataNodes have blocks of another nameservice, with its NameNode on {where}, which was not asked: "
            "add it to the inventory as a cluster of its own with the same DataNodes"
        )
        yield Obstacle(RULE, pool.id, harm, Permission.UNKNOWN, datanodes, acceptable=True)
    if datanodes and state.block_pools is None and (why := state.unread.get("block_pools")):
        harm = f"whether the DataNodes have blocks of other nameservices is not known: {why}"
        yield Obstacle(RULE, "block pools", harm, Permission.UNKNOWN, datanodes, acceptable=True)


def with_neighbour(own: GateFacts, state: HdfsState, other: HdfsState, theirs: GateFacts) -> GateFacts:
    """The facts with what another nameservice says of the processes that both have, under their names here."""
    names = {
        e.name: mine.name
        for e in other.expected or ()
        if e.role in ("datanode", "journalnode") and (mine := instance_at(state, e.address, e.port, e.role))
    }

    def told(harm: str) -> str:
        return f"nameservice {other.nameservice}: {harm}"

    def here(members: frozenset[str]) -> frozenset[str]:
        return frozenset(names[m] for m in members if m in names)

    budgets = (replace(b, members=here(b.members), harm=told(b.harm)) for b in theirs.budgets)
    domains = (
        replace(d, domain_of={names.get(m, m): where for m, where in d.domain_of.items()},
                down=frozenset(names.get(m, m) for m in d.down), harm=told(d.harm))
        for d in theirs.domains
        if here(frozenset(d.domain_of))
    )  # fmt: skip
    obstacles = (
        replace(
            o,
            instances=here(frozenset(names) if o.instances is None else o.instances),
            harm=told(o.harm),
            about=names.get(o.about) if o.about else None,
        )
        for o in theirs.obstacles
    )
    found: tuple[tuple[Budget, ...], tuple[OneDomain, ...], tuple[Obstacle, ...]] = (
        tuple(b for b in budgets if b.members),
        tuple(domains),
        tuple(o for o in obstacles if o.instances),
    )
    return replace(
        own,
        budgets=own.budgets + found[0],
        domains=own.domains + found[1],
        obstacles=own.obstacles + found[2],
    )
