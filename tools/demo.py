"""The demo: bdops does its main jobs on real Kafka, HDFS and ZooKeeper servers.

Each command is printed before it runs, and each result is verified. A step without its result ends the demo with
exit code 1. The lab is removed either way. To run only some steps, name them: `python tools/demo.py restart snapshot`.
"""

from __future__ import annotations

import argparse
import os
import shlex
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from kafka import KafkaConsumer, TopicPartition

from bdops.components.hdfs.lab import web as hdfs
from bdops.components.kafka.lab import client as kafka
from bdops.components.kafka.lab.load import fill
from bdops.errors import BdopsError
from bdops.lab.lab import Lab

LAB = f"demo-{os.getpid()}"
"""The demo destroys its lab, so it must not use the name of an existing one."""
FOUND_WITHIN_S = 120
SKEWED_TOPIC, LIVE_TOPIC = "fault-skew", "live"
REPORT = "/data/revenue.csv"


class DemoFailed(Exception):
    """A step did not give its result."""


def rebalance(lab: Lab) -> str:
    bdops(f"lab fault kafka-skew --name {LAB}")
    fill(lab, SKEWED_TOPIC, range(48), records=5, size_bytes=10_000)
    before, ends = replicas_per_broker(lab), kafka.log_ends(lab, SKEWED_TOPIC)
    bdops("kafka rebalance --balance count --yes")
    after = replicas_per_broker(lab)
    require(sum(after) == sum(before) and max(after) <= 1.1 * min(after), f"the brokers have {after} replicas")
    require(kafka.log_ends(lab, SKEWED_TOPIC) == ends, f"the end offsets of {SKEWED_TOPIC} have changed")
    return f"Replicas per broker: {before} before, {after} after."


def replicas_per_broker(lab: Lab) -> list[int]:
    state = kafka.state_of(lab, "brokers", "topics")
    counts = Counter(broker for topic in state.topics or () for p in topic.partitions for broker in p.replicas)
    return [counts[broker] for broker in sorted(b.id for b in state.brokers or ())]


def under_replicated(lab: Lab) -> str:
    bdops(f"lab kill hdfs/node3/datanode --name {LAB}")
    # These files have a replica on every DataNode, so HDFS cannot repair them on the other three.
    bdops_until("hdfs blocks --path /data --under-replicated", "/data/reference")
    bdops_until("hdfs check", "HDFS_DATANODE_DEAD", "HDFS_UNDER_REPLICATED", "node3")
    bdops(f"lab start hdfs/node3/datanode --name {LAB}")
    return "bdops named the under-replicated files and the dead DataNode."


def restart(lab: Lab) -> str:
    kafka.create_topic(lab, LIVE_TOPIC, [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]])
    before = broker_pids(lab)
    stop = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        producing = pool.submit(produce_until, lab, stop)
        try:
            bdops("kafka restart --yes")
        finally:
            stop.set()
    sent = producing.result()
    require(not before & broker_pids(lab), "a broker was not restarted")
    missing = sent - consume_all(lab)
    require(bool(sent) and not missing, f"{len(missing)} of {len(sent)} records are missing")
    return f"All {len(before)} brokers were restarted. All {len(sent)} records written meanwhile were read back."


def broker_pids(lab: Lab) -> set[int | None]:
    return {lab.pid("kafka", host.name) for host in lab.hosts}


def produce_until(lab: Lab, stop: threading.Event) -> set[bytes]:
    """Write 50 records per second, and return them. Raises OperationFailed if a record is not acknowledged."""
    writes = {}
    with kafka.producer(lab, acks="all") as producer:
        while not stop.wait(0.02):
            record = str(len(writes)).encode()
            writes[record] = producer.send(LIVE_TOPIC, value=record)
        for write in writes.values():
            write.get(timeout=FOUND_WITHIN_S)
    return set(writes)


def consume_all(lab: Lab) -> set[bytes]:
    ends = {TopicPartition(LIVE_TOPIC, number): end for number, end in kafka.log_ends(lab, LIVE_TOPIC).items()}
    consumer = KafkaConsumer(bootstrap_servers=kafka.bootstrap(lab), auto_offset_reset="earliest")
    records: set[bytes] = set()
    deadline = time.monotonic() + FOUND_WITHIN_S
    try:
        consumer.assign(list(ends))
        while time.monotonic() < deadline and any(consumer.position(p) < end for p, end in ends.items()):
            records.update(record.value for batch in consumer.poll(timeout_ms=500).values() for record in batch)
    finally:
        consumer.close()
    return records


def snapshot(lab: Lab) -> str:
    content = "".join(f"{day},{day * 1000}\n" for day in range(1, 366)).encode()
    hdfs.write(lab, REPORT, content)
    bdops("hdfs snapshot allow /data --yes")
    bdops("hdfs snapshot create --destination /data --yes")
    say(f"Somebody deletes {REPORT}.")
    hdfs.delete(lab, REPORT)
    bdops("hdfs snapshot restore --destination /data --path revenue.csv --in-place --yes")
    require(hdfs.read_at(lab, "node1", REPORT) == content, f"{REPORT} has other content than before")
    return f"{REPORT} is back, with the same {len(content)} bytes."


def diagnose(lab: Lab) -> str:
    bdops(f"lab kill kafka/node4 --name {LAB}")
    bdops_until("why KAFKA_UNDER_REPLICATED", "KAFKA_UNDER_REPLICATED", "HOST_SERVICE kafka/node4")
    return "bdops traced the under-replicated partitions to the broker process on node4."


@dataclass(frozen=True)
class Step:
    """`run` returns the verified result, or raises DemoFailed."""

    title: str
    component: str
    run: Callable[[Lab], str]


STEPS = {
    "rebalance": Step("Rebalance Kafka's partitions", "kafka", rebalance),
    "blocks": Step("Find under-replicated HDFS blocks", "hdfs", under_replicated),
    "restart": Step("Run a rolling restart of Kafka under load", "kafka", restart),
    "snapshot": Step("Make an HDFS snapshot, and restore a deleted file", "hdfs", snapshot),
    "diagnose": Step("Diagnose a fault", "kafka", diagnose),
}


def bdops(words: str) -> None:
    say(f"$ bdops {words}")
    code = subprocess.run(argv_of(words), check=False).returncode
    require(code == 0, f"`bdops {words}` exited with {code}")


def bdops_until(words: str, *expected: str) -> None:
    """Repeat a read-only command until its output has all `expected` texts. Servers take seconds to notice a fault."""
    say(f"$ bdops {words}")
    deadline = time.monotonic() + FOUND_WITHIN_S
    while True:
        done = subprocess.run(argv_of(words), capture_output=True, text=True, check=False)
        missing = [text for text in expected if text not in " ".join(done.stdout.split())]
        if not missing or time.monotonic() > deadline:
            break
        time.sleep(2)
    say((done.stderr + done.stdout).rstrip())
    require(not missing, f"`bdops {words}` did not report {', '.join(missing)}")


def argv_of(words: str) -> list[str]:
    return [sys.executable, "-m", "bdops", *shlex.split(words)]


def require(holds: bool, otherwise: str) -> None:
    if not holds:
        raise DemoFailed(otherwise)


def say(text: str) -> None:
    print(text, flush=True)


def start_lab(steps: list[Step]) -> Lab:
    components = " ".join(dict.fromkeys(step.component for step in steps))
    say("== Start real servers on four loopback addresses of this machine")
    bdops(f"lab up {components} --name {LAB}")
    bdops(f"lab load {components} --name {LAB}")
    lab = Lab.open(LAB)
    # The user's own inventory and config file must play no part.
    os.environ.update(BDOPS_INVENTORY=str(lab.inventory), XDG_CONFIG_HOME=str(lab.folder))
    return lab


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="STEP", help=", ".join(STEPS))
    names = parser.parse_args().names or list(STEPS)
    if unknown := set(names) - set(STEPS):
        parser.error(f"unknown step: {min(unknown)}")
    steps = [step for name, step in STEPS.items() if name in names]
    started = time.monotonic()
    try:
        lab = start_lab(steps)
        for number, step in enumerate(steps, start=1):
            say(f"\n== {number} of {len(steps)}: {step.title}")
            say(f"-> {step.run(lab)} ({time.monotonic() - started:.0f} s since the start)")
    except (DemoFailed, BdopsError) as e:
        say(f"\n== The demo failed: {e}")
        return 1
    finally:
        subprocess.run(argv_of(f"lab down --destroy --name {LAB}"), check=False)
    say(f"\n== All steps gave their results in {time.monotonic() - started:.0f} s")
    return 0


if __name__ == "__main__":
    sys.exit(main())
