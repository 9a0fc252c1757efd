"""Builders for ensemble states, with each server in a given condition."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any, Literal

from bdops.components.zk.collect.snapshot_history import marks_of
from bdops.components.zk.state import ExpectedServer, Member, Server, ZkState
from bdops.snapshots.record import SnapshotRecord

Condition = Literal[
    "leader",
    "follower",
    "behind",
    "joining",
    "looking",
    "refused",
    "silent",
    "garbage",
    "zxid missing",
    "observer",
    "observer refused",
    "stranger",
]

ZXID = "0x300010000"
ERRORS = {
    "looking": ("it is running, but has not joined a quorum yet", "ZK_NOT_SERVING"),
    "refused": ("connection refused: nothing listens there", "ZK_REFUSED"),
    "silent": ("accepts connections, but did not answer", "ZK_SILENT"),
    "garbage": ("the answer to srvr is not ZooKeeper's", "ZK_GARBAGE"),
}


def name_of(number: int) -> str:
    return f"prod/zk/node{number}"


def state_of(*conditions: Condition, missing: int = 5000, rack: str | None = None) -> ZkState:
    """Return servers 1, 2, ... in these conditions. A stranger is a member that the inventory lacks.

    Like a real leader, this one counts as synced the followers that are in the broadcast phase.
    """
    members = tuple(
        Member(id=n, role="observer" if c.startswith("observer") else "participant", address=f"10.0.0.{n}:2888:3888")
        for n, c in enumerate(conditions, start=1)
    )
    leader_id = next((n for n, c in enumerate(conditions, start=1) if c == "leader"), None)
    synced = sum(c in ("follower", "behind", "silent", "garbage", "zxid missing") for c in conditions)
    servers = []
    expected = []
    for n, condition in enumerate(conditions, start=1):
        if condition == "stranger":
            continue
        role: Any = "observer" if condition.startswith("observer") else "participant"
        expected.append(
            ExpectedServer(name=name_of(n), host=f"node{n}", address=f"10.0.0.{n}", myid=n, role=role, rack=rack)
        )
        kind = condition.removeprefix("observer ")
        if kind in ERRORS:
            error, code = ERRORS[kind]
            serving = None if kind == "garbage" else False
            servers.append(Server(name=name_of(n), serving=serving, error=error, error_code=code))
            continue
        server = Server(
            name=name_of(n),
            serving=True,
            mode="leader" if kind == "leader" else "observer" if kind == "observer" else "follower",
            peer_state={"leader": "leading", "observer": "observing"}.get(kind, "following") + " - broadcast",
            read_only=False,
            myid=n,
            leader_id=leader_id,
            zxid=ZXID,
            members=members,
            config_version="100000000",
            weighted=False,
            connections=10 * n,
        )
        if kind == "leader":
            server = replace(server, synced_followers=synced, synced_observers=0, pending_syncs=0)
        if kind == "behind":
            server = replace(server, zxid=hex(int(ZXID, 16) - missing))
        if kind == "joining":
            server = replace(server, peer_state="following - synchronization")
        if kind == "zxid missing":
            server = replace(server, zxid=None)
        servers.append(server)
    return ZkState(
        cluster="prod",
        taken_at=datetime(2026, 11, 25, tzinfo=UTC),
        expected=tuple(expected),
        servers=tuple(servers),
    )


def change(state: ZkState, number: int, **fields: Any) -> ZkState:
    """The state with some fields of one server changed."""
    assert state.servers is not None
    return replace(
        state, servers=tuple(replace(s, **fields) if s.name == name_of(number) else s for s in state.servers)
    )


def state_with_snapshots(zxid: str, znodes: int, *records: SnapshotRecord) -> ZkState:
    state = change(state_of("leader", "follower", "follower"), 1, zxid=zxid, znodes=znodes, ephemerals=0)
    return replace(state, snapshot_marks=marks_of(records))


def snapshot_record(
    name: str, zxid: str, znodes: int, *, ephemerals: int = 0, hour: int = 0, reason: str = ""
) -> SnapshotRecord:
    return SnapshotRecord(
        id=name,
        destination="/backup",
        what=(),
        taken_at=datetime(2026, 11, 24, tzinfo=UTC) + timedelta(hours=hour),
        status="complete",
        reason=reason,
        state={"zxid": zxid, "znodes": znodes, "ephemerals": ephemerals},
    )


VOTERS: tuple[Condition, ...] = (
    "follower",
    "follower",
    "follower",
    "behind",
    "joining",
    "looking",
    "refused",
    "silent",
    "garbage",
    "zxid missing",
    "stranger",
)


OBSERVERS: tuple[Condition, ...] = ("observer", "observer refused")
