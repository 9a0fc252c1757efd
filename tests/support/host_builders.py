"""Builders for the states of the host component."""

from __future__ import annotations

from datetime import UTC, datetime

from bdops.components.host.state import DataDir, ExpectedHost, HostService, HostState, ObservedHost

GIB = 1 << 30


def data_dir(path: str = "/data/1", mount: str = "/data", used: int = 10, free: int = 90, **more: int) -> DataDir:
    return DataDir(
        path=path,
        exists=True,
        mount=mount,
        size_bytes=100 * GIB,
        used_bytes=used * GIB,
        available_bytes=free * GIB,
        inodes=more.get("inodes", 1000),
        inodes_used=more.get("inodes_used", 10),
    )


def host(
    number: int, *, offset_s: float = 0.0, dirs: tuple[DataDir, ...] = (), service: str = "running"
) -> ObservedHost:
    instance = f"prod/zk/node{number}"
    return ObservedHost(
        name=f"node{number}",
        clock_offset_s=offset_s,
        clock_error_s=0.01,
        data_dirs=dirs or (data_dir(),),
        services=(HostService(instance=instance, state=service, detail=service.upper()),),  # type: ignore[arg-type]
    )


def state(*hosts: ObservedHost, **serving: bool | None) -> HostState:
    return HostState(
        cluster="prod",
        taken_at=datetime(2026, 1, 1, tzinfo=UTC),
        expected=tuple(ExpectedHost(name=h.name, address="10.0.0.1", data_dirs=("/data/1",)) for h in hosts),
        hosts=hosts,
        serving={f"prod/zk/node{i}": serving.get(f"node{i}", True) for i in range(1, 9)},
    )
