"""Build HDFS states by changing a healthy one."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

from bdops.collect.state_file import load_state
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.state import DataNodeProbe, ExpectedInstance, HdfsState, VolumeState
from bdops.core.model import Deployment, Host, Instance, Service, Ssh

GB = 1 << 30
DATA = Path(__file__).parent / "data"


CASES = json.loads((DATA / "cases.json").read_text())


def changed(data: Any, changes: dict[str, Any]) -> Any:
    """Set values at dotted paths. The value "remove" deletes a list entry."""
    for path, value in changes.items():
        *parents, last = path.split(".")
        place = data
        for part in parents:
            place = place[int(part)] if isinstance(place, list) else place[part]
        if value == "remove":
            del place[int(last)]
        elif isinstance(place, list):
            place[int(last)] = value
        else:
            place[last] = value
    return data


def state_of(changes: dict[str, Any], folder: Path) -> HdfsState:
    file = folder / "state.json"
    file.write_text(json.dumps(changed(json.loads((DATA / "healthy.json").read_text()), changes)))
    state = load_state(file, {"hdfs": HdfsState})
    assert isinstance(state, HdfsState)
    return state


def healthy() -> HdfsState:
    state = load_state(DATA / "healthy.json", {"hdfs": HdfsState})
    assert isinstance(state, HdfsState)
    return state


def datanode(number: int) -> str:
    return f"prod/hdfs/node{number}/datanode"


def addresses(*numbers: int) -> tuple[str, ...]:
    return tuple(f"10.0.{number}.1:9866" for number in numbers)


def cluster(count: int) -> HdfsState:
    """Return a healthy cluster with DataNodes on node1 to node`count`, all on one rack."""
    state, numbers = healthy(), range(1, count + 1)
    template = (state.datanodes or ())[0]
    expected = (
        ExpectedInstance(name=datanode(n), role="datanode", host=f"node{n}", address=f"10.0.{n}.1", port=9866)
        for n in numbers
    )
    state = replace(
        state,
        expected=(*(e for e in state.expected or () if e.role != "datanode"), *expected),
        datanodes=tuple(replace(template, hostname=f"node{n}", address=f"10.0.{n}.1", uuid=f"dn-{n}") for n in numbers),
        datanode_probes=tuple(DataNodeProbe(instance=datanode(n), uptime_s=900_000) for n in numbers),
    )
    return with_namenodes(state, live_datanodes=count, reported_datanodes=count)


def with_datanode(state: HdfsState, number: int, **fields: Any) -> HdfsState:
    nodes = (replace(d, **fields) if n == number else d for n, d in enumerate(state.datanodes or (), 1))
    return replace(state, datanodes=tuple(nodes))


def with_namenodes(state: HdfsState, only: str | None = None, /, **fields: Any) -> HdfsState:
    """Change all NameNodes, or those in the HA state `only`."""
    nodes = (replace(n, **fields) if only in (None, n.state) else n for n in state.namenodes or ())
    return replace(state, namenodes=tuple(nodes))


def volume(used_gb: int, capacity_gb: int = 100, *, other_gb: int = 0, kind: str = "DISK") -> VolumeState:
    return VolumeState(
        uuid="",
        kind=kind,
        capacity_bytes=capacity_gb * GB,
        used_bytes=used_gb * GB,
        remaining_bytes=(capacity_gb - used_gb - other_gb) * GB,
    )


def cluster_with_volumes(*nodes: list[VolumeState], version: str = "3.3.6") -> HdfsState:
    """Return a cluster with one DataNode for each list of volumes."""
    state = with_namenodes(cluster(len(nodes)), version=version)
    for n, volumes in enumerate(nodes, 1):
        totals = {
            name: sum(getattr(v, name) for v in volumes) for name in ("capacity_bytes", "used_bytes", "remaining_bytes")
        }
        named = tuple(replace(v, uuid=f"DS-{n}-{k}") for k, v in enumerate(volumes))
        state = with_datanode(state, n, volumes=named, version=version, **totals)
    return state


def deployment_of(state: HdfsState, service: Service | None = None, **settings: Any) -> Deployment:
    """Return an inventory with the state's instances. Their hosts have no SSH."""
    instances = (
        Instance(
            cluster="prod",
            component="hdfs",
            host=Host(name=e.host, address="127.0.0.1", ssh=Ssh(none=True)),
            roles=frozenset({e.role}),
            process=e.role,
            settings=Settings(**settings),
            service=service,
        )
        for e in state.expected or ()
    )
    return Deployment(cluster="prod", component="hdfs", instances=tuple(instances), settings=Settings(**settings))
