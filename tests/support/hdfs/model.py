"""A model of a nameservice that knows every block and process, independent of the gates.

The state that a gate sees is derived from it, as a NameNode would count and a survey would list.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime

from hypothesis import strategies as st

from bdops.components.hdfs.state import (
    BlockCounts,
    BlockState,
    BlockSurvey,
    DataNodeProbe,
    DataNodeState,
    ErrorKind,
    ExpectedInstance,
    HdfsState,
    JournalNodeState,
    JournalStream,
    NameNodeState,
    Pending,
    RollingUpgrade,
    SingleCopies,
    ZkfcState,
)

PORT = 9866


FATES = ("up", "up", "up", "up", "stopped", "dead", "silent")
"""A `stopped` process is still live for the NameNode, and a `dead` one is not."""


@dataclass(frozen=True)
class Block:
    """A block on the numbered DataNodes `holders`. It is readable while `needed` of them are up."""

    holders: frozenset[int]
    wanted: int
    needed: int
    striped: bool


@dataclass(frozen=True)
class World:
    racks: tuple[str, ...]
    datanodes: tuple[str, ...]
    blocks: tuple[Block, ...]
    survey_complete: bool
    all_named: bool
    namenodes: tuple[tuple[str, bool], ...]
    """Each has a fate, and whether it can take over. The first is active and up."""
    zkfcs: tuple[str, ...]
    journals: tuple[tuple[str, bool], ...]
    """Each has a fate, and whether it receives the edits."""

    def datanode(self, number: int) -> str:
        return f"c/hdfs/dn{number}/datanode"


@st.composite
def worlds(draw: st.DrawFn) -> World:
    count = draw(st.integers(1, 7))
    racks = tuple(draw(st.sampled_from(["/a", "/b", "/c"][: draw(st.integers(1, 3))])) for _ in range(count))
    fates = tuple(draw(st.sampled_from(FATES)) for _ in range(count))

    def block() -> Block:
        striped = draw(st.integers(0, 4)) == 0
        holders = draw(st.frozensets(st.integers(0, count - 1), min_size=1, max_size=min(count, 4)))
        if striped:
            parity = draw(st.integers(1, 2))
            needed = draw(st.integers(1, 2))
            return Block(holders, needed + parity, needed, striped=True)
        wanted = draw(st.sampled_from([len(holders), len(holders), max(1, len(holders) - 1), len(holders) + 1]))
        return Block(holders, wanted, 1, striped=False)

    return World(
        racks=racks,
        datanodes=fates,
        blocks=tuple(block() for _ in range(draw(st.integers(0, 6)))),
        survey_complete=draw(st.booleans()),
        all_named=draw(st.booleans()),
        namenodes=(
            ("up", True),
            *((draw(st.sampled_from(FATES)), draw(st.booleans())) for _ in range(draw(st.integers(0, 2)))),
        ),
        zkfcs=tuple(draw(st.sampled_from(FATES)) for _ in range(draw(st.sampled_from([0, 3])))),
        journals=tuple((draw(st.sampled_from(FATES)), draw(st.booleans())) for _ in range(draw(st.integers(0, 5)))),
    )


def counted(world: World, block: Block) -> list[int]:
    """Return the holders that the NameNode considers live."""
    return [h for h in sorted(block.holders) if world.datanodes[h] != "dead"]


def state_of(world: World) -> HdfsState:
    """Return the state that the collector would read."""
    racks = {r for r, fate in zip(world.racks, world.datanodes, strict=True) if fate != "dead"}
    counts = {False: [0, 0, 0, 0, 0], True: [0, 0, 0, 0, 0]}  # low, highest, missing, badly, total
    degraded: list[BlockState] = []
    single: dict[str, int] = {}
    lowest: dict[bool, int] = {}
    for number, block in enumerate(world.blocks):
        here = counted(world, block)
        places = tuple(f"10.0.0.{h}:{PORT}" for h in here)
        of = counts[block.striped]
        of[4] += 1
        if len(here) < block.needed:
            of[2] += 1
            continue
        if len(here) < block.wanted:
            of[0] += 1
            of[1] += len(here) == block.needed
            degraded.append(
                BlockState(
                    file=f"/f{number}",
                    block=f"blk_{number}",
                    length_bytes=1,
                    wanted=block.wanted,
                    live=len(here),
                    needed=block.needed,
                    striped=block.striped,
                    locations=places,
                )
            )
        elif not block.striped and len({world.racks[h] for h in here}) < min(2, len(racks), block.wanted):
            of[0] += 1
            of[3] += 1
        if not block.striped and block.wanted == 1:
            for place in places:
                single[place] = single.get(place, 0) + 1
        else:
            value = block.wanted - block.needed if block.striped else block.wanted
            lowest[block.striped] = min(lowest.get(block.striped, value), value)
    named = tuple(degraded) if world.all_named else tuple(degraded[:1])
    kinds: dict[str, ErrorKind] = {"stopped": "not_running", "dead": "not_running", "silent": "silent"}

    def wrong(fate: str) -> dict[str, str]:
        return {} if fate == "up" else {"error": "no answer", "error_kind": kinds[fate]}

    return HdfsState(
        cluster="c",
        taken_at=datetime.now(UTC),
        expected=(
            *(
                ExpectedInstance(
                    name=world.datanode(n), role="datanode", host=f"dn{n}", address=f"10.0.0.{n}", port=PORT
                )
                for n in range(len(world.racks))
            ),
            *(
                ExpectedInstance(name=f"c/hdfs/nn{n}/{role}", role=role, host=f"nn{n}", address=f"10.0.1.{n}", port=1)  # type: ignore[arg-type]
                for role, members in (("namenode", world.namenodes), ("zkfc", world.zkfcs[: len(world.namenodes)]))
                for n in range(len(members))
            ),
            *(
                ExpectedInstance(
                    name=f"c/hdfs/jn{n}/journalnode", role="journalnode", host=f"jn{n}", address=f"10.0.2.{n}", port=2
                )
                for n in range(len(world.journals))
            ),
        ),
        namenodes=tuple(
            NameNodeState(
                instance=f"c/hdfs/nn{n}/namenode",
                **(
                    wrong(fate)  # type: ignore[arg-type]
                    or {
                        "state": "active" if n == 0 else "standby",
                        "safe_mode": False,
                        "ready": able,
                        "last_txid": 100,
                    }
                ),
            )
            for n, (fate, able) in enumerate(world.namenodes)
        ),
        zkfcs=tuple(
            ZkfcState(instance=f"c/hdfs/nn{n}/zkfc", **wrong(fate))  # type: ignore[arg-type]
            for n, fate in enumerate(world.zkfcs[: len(world.namenodes)])
        ),
        journalnodes=tuple(
            JournalNodeState(instance=f"c/hdfs/jn{n}/journalnode", **wrong(fate))  # type: ignore[arg-type]
            for n, (fate, _) in enumerate(world.journals)
        ),
        journal_streams=tuple(
            JournalStream(address=f"10.0.2.{n}:2", written_txid=100, out_of_sync=not takes)
            for n, (_, takes) in enumerate(world.journals)
        ),
        datanodes=tuple(
            DataNodeState(
                hostname=f"dn{n}",
                address=f"10.0.0.{n}",
                port=PORT,
                live=fate != "dead",
                rack=world.racks[n],
                contact_age_s={"up": 1.0, "stopped": 6.0}.get(fate, 30.0),
            )
            for n, fate in enumerate(world.datanodes)
        ),
        datanode_probes=tuple(
            DataNodeProbe(instance=world.datanode(n), **wrong(fate))  # type: ignore[arg-type]
            for n, fate in enumerate(world.datanodes)
            if fate != "up"
        ),
        replicated_blocks=_counts(counts[False]),
        ec_groups=_counts(counts[True]),
        pending=Pending(reconstruction=0),
        rolling_upgrade=RollingUpgrade(under_way=False),
        survey=BlockSurvey(
            scanned_files=len(world.blocks),
            complete=world.survey_complete,
            degraded_complete=world.all_named or len(degraded) <= 1,
            lowest_copies=lowest.get(False),
            lowest_parity=lowest.get(True),
            single=tuple(SingleCopies(address=a, blocks=n) for a, n in single.items()),
            degraded=named,
        ),
    )


def _counts(values: list[int]) -> BlockCounts:
    low, highest, missing, badly, total = values
    return BlockCounts(
        low_redundancy=low,
        highest_priority=highest,
        missing=missing,
        corrupt=0,
        badly_distributed=badly,
        total=total,
    )


def harm(world: World, gone: set[str], *, single_too: bool) -> list[str]:
    """Return what is lost in addition if the instances stop."""
    before = lost_without(world, set(), single_too=single_too)
    return [what for what in lost_without(world, gone, single_too=single_too) if what not in before]


def lost_without(world: World, gone: set[str], *, single_too: bool) -> list[str]:
    """Return what is unavailable without the instances, based on what really runs."""
    lost = []
    left = {n for n, fate in enumerate(world.datanodes) if fate == "up" and world.datanode(n) not in gone}
    for number, block in enumerate(world.blocks):
        if not single_too and not block.striped and block.wanted == 1:
            continue
        if len(block.holders & left) < block.needed:
            lost.append(f"block {number} is unreadable")
    if world.journals:
        taking = [
            f"c/hdfs/jn{n}/journalnode" for n, (fate, takes) in enumerate(world.journals) if fate == "up" and takes
        ]
        if len([j for j in taking if j not in gone]) * 2 <= len(world.journals):
            lost.append("the edit log has no majority")
    up = [n for n, (fate, _) in enumerate(world.namenodes) if fate == "up" and f"c/hdfs/nn{n}/namenode" not in gone]
    controllers = {n for n, f in enumerate(world.zkfcs[: len(world.namenodes)]) if f == "up"}
    controllers -= {n for n in controllers if f"c/hdfs/nn{n}/zkfc" in gone}
    successors = [n for n in up if n != 0 and world.namenodes[n][1] and (n in controllers or not world.zkfcs)]
    if 0 not in up and not successors:
        lost.append("no NameNode serves")
    heirs = (controllers & set(up)) - set(successors)
    if 0 in up and world.zkfcs and 0 not in controllers and heirs and not successors:
        # The election lock is free, so the ZKFC of an unready NameNode may take it.
        lost.append("a NameNode that cannot serve becomes the active one")
    return lost
