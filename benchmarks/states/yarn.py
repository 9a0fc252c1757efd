"""A YARN cluster: 200 NodeManagers, 50 queues and 1,000 applications at scale 1.

In the shape `degraded`, a tenth of the nodes are lost, a tenth are unhealthy, and a third of the applications wait.
"""

from __future__ import annotations

import random
from dataclasses import replace

from bdops.components.yarn.state import (
    App,
    ContainerRequest,
    EndedApps,
    ExcludeFile,
    ExpectedServer,
    Manager,
    Node,
    NodeManager,
    Queue,
    Totals,
    YarnState,
)
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded")
NODE_MB = 131_072
VERSION = "3.4.1"
SETTINGS = {
    "yarn.resourcemanager.nodes.exclude-path": "/etc/hadoop/conf/yarn.exclude",
    "yarn.resourcemanager.ha.enabled": "true",
    "yarn.resourcemanager.recovery.enabled": "true",
    "yarn.resourcemanager.work-preserving-recovery.enabled": "true",
    "yarn.nodemanager.recovery.enabled": "true",
    "yarn.nodemanager.recovery.supervised": "true",
}


def generate(scale: float, seed: int, shape: str) -> YarnState:
    rng = random.Random(seed)
    degraded = shape == "degraded"
    nodes = tuple(_node(n, degraded, rng) for n in range(scaled(200, scale, at_least=4)))
    queues = _queues(scaled(50, scale, at_least=2))
    count = scaled(1000, scale)
    apps = tuple(_app(n, rng.choice(nodes), rng.choice(queues), degraded and n % 3 == 0, rng) for n in range(count))
    failed = tuple(
        replace(app, id=f"{app.id}9", state="FAILED", diagnostics=f"Container exited with exit code {n % 7 + 1}")
        for n, app in enumerate(apps[:: 2 if degraded else 50])
    )
    managers = tuple(
        Manager(instance=f"prod/yarn/master{n}/resourcemanager", version=VERSION, ha_state=role, settings=SETTINGS)
        for n, role in enumerate(("active", "standby"))
    )
    nodemanagers = tuple(_nodemanager(node) for node in nodes)
    return YarnState(
        cluster="prod",
        taken_at=NOW,
        expected=(
            *(
                ExpectedServer(instance=manager.instance, role="resourcemanager", names=(f"master{n}",))
                for n, manager in enumerate(managers)
            ),
            *(
                ExpectedServer(instance=server.instance, role="nodemanager", names=(node.host,), rack=node.rack)
                for server, node in zip(nodemanagers, nodes, strict=True)
            ),
        ),
        managers=managers,
        nodemanagers=nodemanagers,
        totals=Totals(total_mb=NODE_MB * len(nodes), used_mb=sum(node.used_mb or 0 for node in nodes), events=0),
        nodes=nodes,
        queues=queues,
        apps=apps,
        ended=EndedApps(window_s=3600, count=count, failed=failed, killed=(), without_logs=()),
        excluded=tuple(ExcludeFile(instance=manager.instance) for manager in managers),
        included=(),
        logs=(),
    )


def _node(number: int, degraded: bool, rng: random.Random) -> Node:
    state = {1: "LOST", 2: "UNHEALTHY"}.get(number % 10, "RUNNING") if degraded else "RUNNING"
    containers = rng.randrange(8, 28) if state == "RUNNING" else 0
    return Node(
        id=f"node{number:05}:8041",
        state=state,
        rack=f"/r{number // 20}",
        health="1/1 local-dirs usable space is below configured utilization" if state == "UNHEALTHY" else "",
        health_at=NOW,
        containers=containers,
        used_mb=containers * 4096,
        free_mb=NODE_MB - containers * 4096,
        used_cores=containers,
        free_cores=32 - containers,
        version=VERSION,
    )


def _nodemanager(node: Node) -> NodeManager:
    instance = f"prod/yarn/{node.host}/nodemanager"
    if node.state == "LOST":
        return NodeManager(instance=instance, error="connection refused", error_kind="not_running")
    return NodeManager(
        instance=instance, version=VERSION, settings=SETTINGS, node_id=node.id, completed=1000, failed=2, killed=5
    )


def _queues(count: int) -> tuple[Queue, ...]:
    share = 100 / count
    return tuple(
        Queue(
            path=f"root.team{n}",
            state="RUNNING",
            share_percent=share,
            most_percent=2 * share,
            used_percent=share / 2,
            used_mb=NODE_MB,
            masters_mb=4096,
            masters_limit_mb=NODE_MB,
            user_limit_factor=1,
            pending=0,
        )
        for n in range(count)
    )


def _app(number: int, node: Node, queue: Queue, waits: bool, rng: random.Random) -> App:
    app = App(
        id=f"application_1795000000000_{number:06}",
        state="ACCEPTED",
        name=f"job-{number}",
        user=f"user{number % 40}",
        queue=queue.path,
        kind="SPARK",
        age_s=rng.uniform(900, 9000),
    )
    if waits:
        return replace(app, wants=(ContainerRequest(count=1, mb=rng.choice((4096, 65_536, 2 * NODE_MB))),))
    return replace(app, state="RUNNING", node=node.host, containers=4, used_mb=16_384, progress=50.0, wants=())
