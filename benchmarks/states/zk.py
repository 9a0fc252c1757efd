"""A ZooKeeper ensemble: 5 voters and 4 observers at scale 1. Only the observers grow.

In the shape `degraded`, every fifth server is down.
"""

from __future__ import annotations

import random

from bdops.components.zk.state import DataDirectory, ExpectedServer, Member, Mode, Server, ServerFiles, ZkState
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded")
VOTERS = 5


def generate(scale: float, seed: int, shape: str) -> ZkState:
    rng = random.Random(seed)
    expected = tuple(
        ExpectedServer(
            name=f"prod/zk/node{n}",
            host=f"node{n}",
            address=f"node{n}",
            myid=n,
            role="participant" if n <= VOTERS else "observer",
            rack=f"r{n % VOTERS}",
        )
        for n in range(1, scaled(9, scale, at_least=VOTERS) + 1)
    )
    members = tuple(
        Member(id=n, role=server.role, address=f"{server.host}:2888:3888") for n, server in enumerate(expected, 1)
    )
    up = {server.name for server in expected if _is_up(server, shape)}
    return ZkState(
        cluster="prod",
        taken_at=NOW,
        expected=expected,
        servers=tuple(
            _server(server, members, len(up), rng)
            if server.name in up
            else Server(name=server.name, serving=False, error="connection refused", error_code="ZK_REFUSED")
            for server in expected
        ),
        files=tuple(_files(server) for server in expected),
    )


def _is_up(server: ExpectedServer, shape: str) -> bool:
    return shape == "healthy" or (server.myid or 0) % 5 != 0


def _server(expected: ExpectedServer, members: tuple[Member, ...], up: int, rng: random.Random) -> Server:
    leads = expected.myid == 1
    mode: Mode = "leader" if leads else "follower" if expected.role == "participant" else "observer"
    voters_up = VOTERS if up == len(members) else VOTERS - 1
    return Server(
        name=expected.name,
        serving=True,
        mode=mode,
        read_only=False,
        version="3.9.5",
        uptime_s=864_000.0,
        myid=expected.myid,
        leader_id=1,
        zxid="0x500001000",
        members=members,
        config_version="100000000",
        weighted=False,
        synced_followers=voters_up - 1 if leads else None,
        synced_observers=up - voters_up if leads else None,
        pending_syncs=0 if leads else None,
        outstanding_requests=0,
        connections=rng.randrange(100, 400),
        latency_avg_ms=0.5,
        latency_max_ms=rng.uniform(5, 50),
        open_files=500,
        max_open_files=65_536,
        znodes=300_000,
        ephemerals=2_000,
        watches=rng.randrange(10_000),
        data_size_bytes=10**8,
    )


def _files(server: ExpectedServer) -> ServerFiles:
    folder = DataDirectory(path="/data/zk", mount="/data", used_bytes=10**10, available_bytes=10**11, held_bytes=10**9)
    return ServerFiles(name=server.name, changed=False, purge_interval_h=1, purge_keeps=3, folders=(folder,), log=())
