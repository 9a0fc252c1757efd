"""Seeded Kafka broker logs of any size, in several shapes.

python -m benchmarks.log_generator errors 100 > server.log
"""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Callable, Iterator
from random import Random
from typing import TextIO

Entry = tuple[str, str, str, list[str]]
"""The level, the message, the logger, and the lines of the stack trace."""

INFO = (
    ("[LocalLog partition={p}, dir=/var/lib/kafka] Rolled new log segment at offset {n} in {b} ms.", "log.LocalLog"),
    ("[ProducerStateManager partition={p}] Wrote producer snapshot at offset {n} with {b} producer ids", "log.State"),
    ("[GroupCoordinator {b}]: Stabilized group billing-{id} generation {b} with 4 members", "group.GroupCoordinator"),
    ("Deleted offset index /var/lib/kafka/{p}/{n}.index.deleted.", "log.LogSegment"),
)
NETWORK, REPLICAS = "clients.NetworkClient", "server.ReplicaManager"
FETCHER = "[ReplicaFetcher replicaId=1, leaderId={b}, fetcherId=0]"
ERRORS = (
    ("WARN", FETCHER + " Connection to node {b} (kafka{b}/{ip}:9092) could not be established. Node may not be "
     "available.", NETWORK, ()),
    ("WARN", FETCHER + " Error in response for fetch request (sessionId={n}, epoch={b})", "server.ReplicaFetcherThread",
     ("java.io.IOException: Connection to {b} was disconnected before the response was read",)),
    ("ERROR", "[ReplicaManager broker=1] Error processing append operation on partition {p}", REPLICAS,
     ("org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) of {p} is 1",)),
    ("ERROR", "[ReplicaManager broker=1] Error processing append operation on partition {p}", REPLICAS,
     ("org.apache.kafka.common.errors.OutOfOrderSequenceException: Out of order sequence number for producer {n}",)),
    ("INFO", "[SocketServer nodeId=1] Failed authentication with /{ip} (channelId={id}) (SSL handshake failed)",
     "network.Selector", ()),
    ("INFO", "Principal = User:app-{id} is Denied operation = WRITE from host = {ip} on resource = Topic:LITERAL:{p}",
     "authorizer.logger", ()),
    ("ERROR", "Error while accepting connection {id}", "network.Acceptor",
     ("java.io.IOException: Too many open files",)),
    ("ERROR", "[KafkaApi-1] Unexpected error handling request {id}", "server.KafkaApis",
     ("java.util.concurrent.CompletionException: request {id}", "Caused by: java.lang.IllegalStateException: at {n}")),
)  # fmt: skip


def _fill(template: str, random: Random) -> str:
    bits = random.getrandbits(64)
    partition, address = f"orders-{bits % 997}", f"10.{bits % 251}.{bits % 241}.{bits % 239}"
    return template.format(p=partition, n=bits >> 24, b=bits % 29 + 2, id=f"{bits:016x}", ip=address)


def _info(random: Random) -> Entry:
    message, logger = random.choice(INFO)
    return "INFO", _fill(message, random), logger, []


def _error(random: Random, frames: int) -> Entry:
    """Return an error whose IDs, offsets and addresses occur in no other entry."""
    level, message, logger, exceptions = random.choice(ERRORS)
    stack = [f"\tat kafka.server.Handler{n}.handleRequest(Handler{n}.scala:{n * 37 % 900})" for n in range(frames)]
    trace = [line for thrown in exceptions for line in (_fill(thrown, random), *stack)]
    return level, _fill(message, random), logger, trace


def _mixed(random: Random) -> Entry:
    return _error(random, frames=12) if random.random() < 0.3 else _info(random)


def _long_line(random: Random) -> Entry:
    level, message, logger, trace = _mixed(random)
    return level, message + _fill(" {p}=(offset={n}, epoch={b}),", random) * random.randrange(10_000), logger, trace


SHAPES: dict[str, Callable[[Random], Entry]] = {
    "errors": _mixed,
    "only-errors": lambda random: _error(random, frames=0),
    "long-traces": lambda random: _error(random, frames=500),
    "long-lines": _long_line,
    "no-match": _info,
    "json": _mixed,
}


def entries(shape: str, seed: int) -> Iterator[str]:
    """Yield entries without end, each with its line end."""
    random = Random(seed)
    milliseconds = 0
    while True:
        milliseconds += random.randrange(20)
        seconds = milliseconds // 1000
        time = (
            f"2026-03-01 {seconds // 3600 % 24:02}:{seconds // 60 % 60:02}:{seconds % 60:02},{milliseconds % 1000:03}"
        )
        level, message, logger, trace = SHAPES[shape](random)
        if shape == "json":
            stack = {"error.stack_trace": "\n".join(trace)} if trace else {}
            yield json.dumps({"@timestamp": time, "log.level": level, "message": message, **stack}) + "\n"
        else:
            yield "\n".join((f"[{time}] {level} {message} (kafka.{logger})", *trace, ""))


def write_log(out: TextIO, shape: str, *, size_bytes: int, seed: int = 1) -> None:
    """Write whole entries until the log has this size."""
    for entry in entries(shape, seed):
        size_bytes -= out.write(entry)
        if size_bytes <= 0:
            return


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Write a Kafka log to standard output.")
    parser.add_argument("shape", choices=SHAPES)
    parser.add_argument("megabytes", type=float)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    write_log(sys.stdout, options.shape, size_bytes=int(options.megabytes * 1e6), seed=options.seed)
