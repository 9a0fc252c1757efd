"""`bdops SYSTEM settings --differing` on 300 servers, and its growth with their number.

    python -m benchmarks.settings [--runs 3]

The servers are stand-ins on loopback addresses, in this process. They speak the real protocols and send responses of
the real size: 330 keys from a broker, 1,500 from a DataNode, 60 from an Elasticsearch node. One server has one other
value, which the command must find. The time is that of the whole command, with Python's start and the inventory.

The requirements: at most 5 s for 300 servers, and at most 2.5 times the added CPU time when the added servers double.
"""

from __future__ import annotations

import asyncio
import json
import statistics
import struct
import sys
import tempfile
import threading
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress
from functools import cache, partial
from pathlib import Path

from kafka.protocol.admin import DescribeConfigsRequest, DescribeConfigsResponse
from kafka.protocol.metadata import ApiVersionsResponse

from benchmarks.timing import BDOPS, answer_with_costs, arguments

SIZES = (150, 300, 600)
BAR_S, GROWTH_BAR = 5.0, 2.5
SET_KEYS = 40
ODD_KEY = "dfs.some.rather.long.setting.0"
_STATIC, _DEFAULT = 4, 5

Handler = Callable[[bool, asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]


def values(count: int, is_odd: bool) -> list[tuple[str, str, bool]]:
    """Return each key, its value, and whether it is set in the file."""
    return [(f"{ODD_KEY[:-1]}{n}", str(1000 + n + (is_odd and n == 0)), n < SET_KEYS) for n in range(count)]


@cache
def http_body(path: str, is_odd: bool) -> bytes:
    body: object = {"persistent": {"cluster.max_shards_per_node": "2000"}, "transient": {}}
    if path == "/conf":
        resources = ("hdfs-default.xml", "hdfs-site.xml")
        rows = values(1500, is_odd)
        body = {"properties": [{"key": k, "value": v, "isFinal": False, "resource": resources[s]} for k, v, s in rows]}
    elif path.startswith("/_nodes"):
        body = {"nodes": {"id": {"settings": {key: value for key, value, _ in values(60, is_odd)}}}}
    return json.dumps(body).encode()


async def serve_http(is_odd: bool, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    while request := await reader.readuntil(b"\r\n\r\n"):
        body = http_body(request.split()[1].decode().partition("?")[0], is_odd)
        writer.write(
            b"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n" % len(body) + body
        )
        await writer.drain()


@cache
def kafka_frame(api: int, version: int, correlation: int, is_odd: bool) -> bytes:
    if api == DescribeConfigsRequest.API_KEY:
        result = DescribeConfigsResponse.DescribeConfigsResult
        entry = result.DescribeConfigsResourceResult
        configs = [
            entry(
                name=key,
                value=value,
                config_source=_STATIC if is_set else _DEFAULT,
                config_type=3,
                synonyms=[entry.DescribeConfigsSynonym(name=key, value=value, source=_STATIC if is_set else _DEFAULT)],
            )
            for key, value, is_set in values(330, is_odd)
        ]
        response = DescribeConfigsResponse(results=[result(resource_type=4, resource_name="1", configs=configs)])
    else:
        known = ApiVersionsResponse.ApiVersion(api_key=DescribeConfigsRequest.API_KEY, max_version=4)
        response = ApiVersionsResponse(api_keys=[known])
    response.API_VERSION = version
    response.with_header(correlation_id=correlation)
    return bytes(response.encode(header=True, framed=True))


async def serve_kafka(is_odd: bool, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    while request := await reader.readexactly(int.from_bytes(await reader.readexactly(4))):
        writer.write(kafka_frame(*struct.unpack_from(">hhi", request), is_odd))
        await writer.drain()


SYSTEMS: dict[str, tuple[Handler, str, str]] = {
    "kafka": (serve_kafka, "broker", "port"),
    "es": (serve_http, "data", "port"),
    "hdfs": (serve_http, "datanode", "http_port"),
}
"""The handler, the role and the inventory's key for the port."""


def address(number: int) -> str:
    return f"127.0.{90 + number // 200}.{1 + number % 200}"


@contextmanager
def serving(handler: Handler, count: int) -> Iterator[int]:
    """Serve on `count` addresses, and yield their common port."""

    async def connected(is_odd: bool, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(asyncio.IncompleteReadError, ConnectionError):
            await handler(is_odd, reader, writer)
        writer.close()

    loop, port, servers = asyncio.new_event_loop(), 0, []
    for number in range(count):
        start = asyncio.start_server(partial(connected, number == 7), address(number), port)
        servers.append(loop.run_until_complete(start))
        port = servers[0].sockets[0].getsockname()[1]
    thread = threading.Thread(target=loop.run_forever, daemon=True)
    thread.start()
    try:
        yield port
    finally:
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        for server in servers:
            server.close()


def inventory(system: str, count: int, port: int) -> str:
    _, role, port_key = SYSTEMS[system]
    hosts = {f"node{n}": {"address": address(n)} for n in range(count)}
    component: dict[str, object] = {"roles": {role: {"hosts": f"node[0-{count - 1}]", port_key: port}}}
    if system == "kafka":
        component["instances"] = {name: {"node_id": n} for n, name in enumerate(hosts)}
    return json.dumps({"version": 1, "clusters": {"big": {"hosts": hosts, "components": {system: component}}}})


def measure(system: str, count: int, port: int, runs: int, folder: Path) -> tuple[float, float]:
    """Return the median wall and CPU time. The first run is thrown away."""
    file = folder / "inventory.yaml"
    file.write_text(inventory(system, count, port))
    argv = [BDOPS, system, "settings", "--differing", "-i", str(file), "--timeout", "2m", "-o", "json"]
    results = [answer_with_costs(argv, folder / "out.json") for _ in range(runs + 1)][1:]
    for result in results:
        if [(row["key"], len(row["servers"])) for row in result["settings"]] != [(ODD_KEY, count - 1), (ODD_KEY, 1)]:
            raise SystemExit(f"{system}: the difference was not found")
    return statistics.median(r["wall_s"] for r in results), statistics.median(r["cpu_s"] for r in results)


def main() -> int:
    runs, is_met = arguments(__doc__, runs=3, lab=False).runs, True
    with tempfile.TemporaryDirectory(prefix="bdops-settings-") as folder:
        for system, (handler, _, _) in SYSTEMS.items():
            with serving(handler, max(SIZES)) as port:
                times = {count: measure(system, count, port, runs, Path(folder)) for count in SIZES}
            for count, (wall_s, cpu_s) in times.items():
                print(f"{system:6} {count:4} servers {wall_s:6.2f} s, CPU {cpu_s:5.2f} s", flush=True)
            small, medium, large = (times[count][1] for count in SIZES)
            # Noise would decide the ratio of very small differences.
            is_linear = large - medium <= max(GROWTH_BAR * (medium - small), 0.5 * medium)
            is_met = is_met and is_linear and times[300][0] <= BAR_S
    print(f"{BAR_S:.0f} s for 300 servers, and linear growth: {'met' if is_met else 'NOT met'}")
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
