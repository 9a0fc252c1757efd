"""YARN while it runs: what an expert would notice in the server's own answers, and what a stop or a kill costs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.components.yarn import gates
from bdops.components.yarn.collect import parse
from bdops.components.yarn.operations import kill, restart
from bdops.components.yarn.state import (
    App,
    ContainerRequest,
    EndedApps,
    ExcludeFile,
    LabelShare,
    Queue,
    Totals,
    YarnState,
)
from bdops.components.yarn.views import watch
from tests.support.yarn.builders import GONE, HEALTHY, changed, nm, not_ok, results, rm, with_setting

GIB, HOUR, DAY = 1024, 3600, 86400
Json = dict[str, Any]
MASTERS = "Queue's AM resource limit exceeded. AM Resource Request = <memory:2048, vCores:1>"
ACTIVATED = "Application is Activated, waiting for resources to be assigned for AM."


def node(number: int, used: int = 16, size: int = 64, **more: Any) -> Json:
    """As the ResourceManager tells it. The sizes are in GiB."""
    return {
        "id": f"node{number}.lab.test:8041",
        "state": "RUNNING",
        "rack": "/r1",
        "numContainers": used // 4,
        "usedMemoryMB": used * GIB,
        "availMemoryMB": (size - used) * GIB,
        "usedVirtualCores": used // 4,
        "availableVirtualCores": 16 - used // 4,
        **more,
    }


def four(used: int = 16, size: int = 64, **more: Any) -> list[Json]:
    return [node(number, used, size, **more) for number in (1, 2, 3, 4)]


def app(number: int = 1, *, age_s: int = 900, has: int = 4, gib: int = 16, wants: int = 0, **more: Any) -> App:
    """`wants`: the size in GiB of the containers that it waits for."""
    told = {
        "id": f"application_1_{number:04}",
        "state": "RUNNING",
        "name": f"job{number}",
        "user": "etl",
        "queue": "root.default",
        "applicationType": "SPARK",
        "elapsedTime": 1000 * age_s,
        "runningContainers": has,
        "allocatedMB": gib * GIB,
        "amHostHttpAddress": "node1.lab.test:8042",
    }
    return replace(parse.app(told | more), wants=(ContainerRequest(count=9, mb=wants * GIB),) if wants else None)


def held(number: int, said: str, **more: Any) -> App:
    return app(number, has=0, gib=0, state="ACCEPTED", diagnostics=said, **more)


def cluster(*apps: App, nodes: list[Json] | None = None, **queue: Any) -> YarnState:
    """Its servers have run for long, and it has one queue."""
    told = parse.nodes({"nodes": {"node": nodes or four()}})
    total_mb, used_mb = sum(n.size_mb or 0 for n in told), sum(n.used_mb or 0 for n in told)
    whole = Queue(path="root.default", share_percent=100, most_percent=100, used_percent=100 * used_mb / total_mb)
    apps = apps or (app(),)
    return replace(
        HEALTHY,
        managers=tuple(replace(m, started_at=None) for m in HEALTHY.managers or ()),
        nodemanagers=tuple(replace(n, started_at=None, completed=900) for n in HEALTHY.nodemanagers or ()),
        totals=Totals(total_mb=total_mb, used_mb=used_mb, apps_running=sum(a.state == "RUNNING" for a in apps)),
        nodes=told,
        queues=(replace(whole, **queue),),
        apps=apps,
        ended=EndedApps(window_s=600, count=20),
    )


def last_is(last: Json, **others: Any) -> YarnState:
    return cluster(nodes=[*four(**others)[:3], last])


def ended(**how: Any) -> YarnState:
    return replace(cluster(), ended=EndedApps(window_s=600, count=40, **how))


def said(state: YarnState) -> str:
    return "\n".join(
        text for r in results(state).values() for text in (r.summary, *(f.detail for f in r.objects), r.hint or "")
    )


def lifetime(left_s: int) -> Json:
    return {"timeout": [{"type": "LIFETIME", "remainingTimeInSeconds": left_s}]}


SECOND_ATTEMPT = "http://node1:8042/node/containerlogs/container_e1_1_0001_02_000001/etl"
KILLED = tuple(app(n, state="KILLED", diagnostics="It was killed by user ops at 10.0.0.9") for n in range(10, 30))
SILENT = {
    "submitted by dr.who": cluster(app(user="dr.who")),
    "often a miner": ended(failed=(app(user="dr.who", state="FAILED"),)),
    "has signed off (SUCCEEDED)": cluster(app(finalStatus="SUCCEEDED")),
    "YARN kills job1 in 5 m": cluster(app(timeouts=lifetime(300))),
    "remote-app-log-dir": cluster(app(logAggregationStatus="RUNNING_WITH_FAILURE")),
    "its logs could not be collected": ended(without_logs=("application_1_0009",)),
    "was started anew": cluster(app(amContainerLogs=SECOND_ATTEMPT)),
    "lost its master to other queues": cluster(app(numAMContainerPreempted=2)),
    "not even for its master": cluster(app(has=0, gib=0)),
    "only 1 task after 3 h, 99% done": cluster(app(age_s=3 * HOUR, has=2, applicationType="MAPREDUCE", progress=99)),
    "hourly runs 4 times": cluster(*(app(n, age_s=n * HOUR, name="hourly") for n in (1, 2, 3, 4))),
    "only masters run": cluster(*(app(n, age_s=DAY, has=1, gib=4) for n in range(20))),
    "seems to be a session": cluster(app(age_s=DAY, gib=200, name="Zeppelin")),
    "ops at 10.0.0.9: it has killed 20": ended(killed=KILLED),
    "no application runs": replace(cluster(), apps=()),
    "all nodes: each offers 8 GiB": cluster(nodes=four(4, 8)),
    "node4.lab.test: each offers 8 GiB": last_is(node(4, 4, 8)),
    "/default-rack": last_is(node(4, rack="/default-rack")),
    "beside 3 nodes without a container": last_is(node(4, 60), used=0),
    "the others are nearly full": last_is(node(4, 0), used=60),
    "DominantResourceCalculator": cluster(nodes=four(60, numContainers=3, usedVirtualCores=3)),
    "keeps 100% of the cores busy": last_is(
        node(4, resourceUtilization={"nodeCPUUsage": 16}), resourceUtilization={"nodeCPUUsage": 4}
    ),
    "pmem-check-enabled": last_is(node(4, resourceUtilization={"aggregatedContainersPhysicalMemoryMB": 90 * GIB})),
    "ask for less": cluster(
        nodes=four(64, resourceUtilization={"aggregatedContainersPhysicalMemoryMB": GIB}), pending=9
    ),
    "still NEW": last_is(node(4, 0, state="NEW")),
    "offers no cores": last_is(node(4, 0, availableVirtualCores=0)),
    "that many cores free": cluster(nodes=four(availableVirtualCores=0), pending=9),
    "half of the memory is free": cluster(pending=5000),
    "no running node has it": cluster(labels=(LabelShare(label="gpu", share_percent=100),)),
    "no queue has a share of them": cluster(
        nodes=[*four()[:3], node(4, 0, nodeLabels=["gpu"])], labels=(LabelShare(label="gpu", share_percent=0),)
    ),
    "their versions differ": changed(cluster(), "managers", 1, version="3.3.6"),
    "of its containers were killed": changed(cluster(), "nodemanagers", 3, completed=5, killed=900),
}


@pytest.mark.parametrize("words", SILENT)
def test_it_is_worth_a_look_and_pages_nobody(words: str) -> None:
    assert words in said(SILENT[words])
    assert not not_ok(SILENT[words])


WELL = {
    "idle": replace(cluster(nodes=four(0)), apps=()),
    "a stream in its second attempt": cluster(app(age_s=90 * DAY, amContainerLogs=SECOND_ATTEMPT)),
    "no lifetime": cluster(app(timeouts=lifetime(-1), finalStatus="UNDEFINED")),
    "all hosts busy": cluster(nodes=four(60, resourceUtilization={"nodeCPUUsage": 16})),
    "nothing measured": cluster(nodes=four(resourceUtilization={"nodeCPUUsage": -1.0})),
    "no racks at all": cluster(nodes=four(rack="/default-rack")),
    "an idle node with a label": last_is(node(4, 0, 256, nodeLabels=["gpu"]), used=60),
    "shells of one name": cluster(*(app(n, age_s=n * HOUR, name="Spark shell") for n in (1, 2, 3))),
}


@pytest.mark.parametrize("name", WELL)
def test_nothing_is_said_of_a_healthy_odd_cluster(name: str) -> None:
    assert WORTH_A_LOOK not in said(WELL[name])
    assert not not_ok(WELL[name])


HINTS = {
    "has reserved 96.0 GiB": cluster(app(reservedMB=96 * GIB), held(2, ACTIVATED, wants=2), nodes=four(44)),
    "masters fill the queue": cluster(*(app(n, has=1, wants=4) for n in range(16)), nodes=four(64)),
    "its own containers fill the nodes": cluster(app(has=64, gib=256, wants=4), nodes=four(64)),
    "slowstart": cluster(app(has=64, gib=256, wants=4, applicationType="MAPREDUCE"), nodes=four(64)),
    "at most 48.0 GiB on one node": cluster(app(has=1, gib=1, wants=60), app(2)),
    "launchers a queue of their own": cluster(app(has=2, name="oozie:launcher:T=hive"), held(2, MASTERS)),
    "ordering-policy=fair": cluster(app(), held(2, ACTIVATED), nodes=four(64), ordering="fifo"),
    "the user's limit in the queue": cluster(app(wants=2), share_percent=25, user_limit_factor=1),
    "look at its cores": cluster(app(), held(2, MASTERS), masters_mb=2 * GIB, masters_limit_mb=26 * GIB),
    "its master alone needs 2.0 GiB": cluster(held(2, MASTERS), masters_mb=0, masters_limit_mb=GIB),
    "is the most usual cause": cluster(app(), held(2, "")),
    "lists no queue root.old": cluster(held(2, "", queue="root.old")),
    "call themselves node3": changed(cluster(nodes=four()[:3]), "nodemanagers", 4, node_id="node3.lab.test:8041"),
    "is its host up": changed(last_is(node(4, state="LOST")), "nodemanagers", 4, error="late", error_kind="silent"),
    "a script submit in a loop": cluster(*(held(n, MASTERS) for n in range(120))),
    "Draining nodes take no work: node4": cluster(
        held(2, ACTIVATED), nodes=[*four(64)[:3], node(4, state="DECOMMISSIONING")]
    ),
}


@pytest.mark.parametrize("words", HINTS)
def test_the_hint_follows_the_evidence(words: str) -> None:
    assert words in said(HINTS[words])


def test_a_small_reservation_explains_nothing() -> None:
    assert "reserved" not in said(cluster(app(reservedMB=4 * GIB), held(2, ACTIVATED, wants=2)))


def test_an_application_that_only_seems_to_run_is_not_called_well() -> None:
    (orphan,) = watch.work(changed(cluster(), "nodemanagers", 1, **GONE), "job1")
    assert not orphan.is_well
    assert "its master is on node1" in orphan.said
    (well,) = watch.work(cluster(), "job1")
    assert well.is_well
    assert "YARN does not see why" in well.said


def test_why_takes_the_path_of_a_queue() -> None:
    state = cluster(app(), held(2, MASTERS))
    (queue,) = watch.work(state, "root.default")
    assert "1 running, 1 waiting. What holds the first: the queue's limit for application masters" in queue.said
    assert not watch.work(state, "default")


ONE_FILE = (ExcludeFile(instance=rm(1)), ExcludeFile(instance=rm(2), names=("node4",)))
NOTES = {
    "application_1_0001 would lose its master": (nm(1), cluster()),
    "holds the drain to its end": (nm(3), cluster(app(age_s=30 * DAY))),
    "more than 64.0 GiB": (nm(4), last_is(node(4, 0, 256))),
    "wait for room already": (nm(3), cluster(held(2, ACTIVATED, wants=30), nodes=four(40))),
    "wait for the state store": (rm(2), cluster(app(state="NEW_SAVING"))),
    "another version (3.3.6)": (rm(2), changed(cluster(), "managers", 1, version="3.3.6")),
    "its heap is 97% full": (rm(2), changed(cluster(), "managers", 1, heap_percent=97.0)),
    "it is draining: wait": (nm(4), last_is(node(4, state="DECOMMISSIONING"))),
    "lacks node4": (rm(2), replace(last_is(node(4, 0, state="DECOMMISSIONED")), excluded=ONE_FILE)),
}


@pytest.mark.parametrize("words", NOTES)
def test_can_stop_notes_what_a_stop_costs(words: str) -> None:
    instance, state = NOTES[words]
    assert words in gates.stop_facts(state).notes[instance]


def test_a_restart_that_drains_names_the_stream_that_it_would_wait_for() -> None:
    state = with_setting(cluster(app(age_s=DAY)), "nodemanagers", 1, "yarn.nodemanager.recovery.enabled", "false")
    (target,) = restart.targets(state, [nm(1)], "restart", {})
    assert "may never end by itself" in target.note


@pytest.mark.parametrize(
    ("words", "told"),
    [
        ("without a savepoint", {"applicationType": "Apache Flink"}),
        ("97% done", {"applicationType": "MAPREDUCE", "progress": 97.0}),
        ("may go on", {"name": "oozie:launcher:T=spark"}),
        ("may hang", {"state": "NEW_SAVING"}),
    ],
)
def test_the_plan_of_a_kill_says_what_is_lost(words: str, told: Json) -> None:
    (target,) = kill.targets(cluster(app(**told)), ["application_1_0001"], "")
    assert words in target.note
