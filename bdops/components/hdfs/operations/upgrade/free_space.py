"""Estimate how long the free space lasts while DataNodes keep every deleted block."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.facts.nodes import serving_datanodes
from bdops.components.hdfs.state import HdfsState, name_of
from bdops.core.model import Deployment, Instance
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration, format_size
from bdops.errors import StateUnknown
from bdops.transport.hadoop import connections

SAMPLED_DATANODES = 40
CALL_S = 10.0


@dataclass(frozen=True, slots=True)
class FreeSpace:
    """The DataNodes' free bytes, and the rate at which they receive data. Both count every replica."""

    free_bytes: int
    written_bytes_per_s: float

    @property
    def lasts_s(self) -> float:
        return self.free_bytes / self.written_bytes_per_s if self.written_bytes_per_s else float("inf")

    def describe(self) -> str:
        free = f"{format_size(self.free_bytes)} free"
        if not self.written_bytes_per_s:
            return f"{free}, and nothing was written since the DataNodes started"
        rate = format_size(round(self.written_bytes_per_s))
        return (
            f"{free} lasts about {format_duration(self.lasts_s)} at {rate}/s, the average since the DataNodes started"
        )


def measure_free_space(deployment: Deployment, state: HdfsState) -> FreeSpace:
    """Extrapolate the write rate from a sample of the DataNodes. Raises StateUnknown if none reports it."""
    serving = serving_datanodes(state)
    names = {name_of(state, datanode) for datanode in serving}
    instances = [instance for instance in deployment.instances if instance.name in names]
    rates = _write_rates(instances[:: len(instances) // SAMPLED_DATANODES + 1])
    return FreeSpace(sum(d.remaining_bytes for d in serving), sum(rates) / len(rates) * len(serving))


def _write_rates(datanodes: Sequence[Instance]) -> list[float]:
    timeout_s = request_timeout(CALL_S)
    results = read_all({i.name: partial(_write_rate, i, timeout_s) for i in datanodes}, timeout_s=timeout_s)
    if not results.values:
        why = next(iter(results.unread.values()), "none is in service")
        raise StateUnknown(f"no DataNode reports how much it has written: {why}")
    return list(results.values.values())


def _write_rate(datanode: Instance, timeout_s: float) -> float:
    with connections.web(datanode, timeout_s=timeout_s) as web:
        written = web.bean(parse.DATANODE_ACTIVITY)[0].get("BytesWritten")
    if not isinstance(written, int):
        raise StateUnknown("it does not report BytesWritten", where=datanode.name)
    with connections.rpc(datanode, datanode.settings.ipc_port, timeout_s=timeout_s) as connection:
        return written / max(1, DataNodeServer(connection).info().uptime_s)
