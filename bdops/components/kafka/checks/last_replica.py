"""What to do where the last replica in sync is out of reach, and may be lost.

Kafka trusts that replica whatever is on its disk. A broker that comes back empty leads with nothing, and the others
drop what they have (KAFKA-3410, KIP-966). So every hint that says to start it has to say this too.
"""

from __future__ import annotations

from collections.abc import Collection

from bdops.components.kafka.facts.cluster import (
    describe_brokers,
    down_brokers,
    has_process,
    instance_names,
    partition_key,
)
from bdops.components.kafka.state import KafkaState, Partition
from bdops.core.shell import command


def _waiting_for(state: KafkaState, brokers: Collection[int]) -> dict[str, Partition]:
    """The partitions without a leader whose good copies are all on these brokers."""
    among = set(brokers)
    return {partition_key(t, p): p for t, p in state.partitions() if not p.is_led and among >= set(p.isr or p.replicas)}


def last_resort(state: KafkaState, brokers: Collection[int]) -> str:
    """Sentences to end a hint with: how to go on without these brokers' copies. Empty where nothing waits for them."""
    waiting = _waiting_for(state, brokers)
    lagging = [name for name, p in waiting.items() if len(p.isr or p.replicas) < len(p.replicas)]
    alone = sorted(waiting.keys() - lagging)
    ways = []
    if lagging:
        elect = command("bdops kafka leaders elect-stale", lagging[0], "--dry-run")
        ways.append(f"`{elect}` (a replica that lags leads)")
    if alone:
        elect = command("bdops kafka leaders elect-empty", alone[0], "--dry-run")
        ways.append(f"`{elect}` (it begins again, empty)")
    if not ways:
        return ""
    more = ". `bdops kafka partitions --offline` lists all" if len(waiting) > len(ways) else ""
    return f". Lost for good? The last resort, which loses records: {', '.join(ways)}{more}"


def hint_of_last_copies(state: KafkaState, brokers: Collection[int]) -> str | None:
    """What to do where some of these brokers are down, do not start, and have the only good copies."""
    down = {b for b in down_brokers(state) if not has_process(state, b)}
    waiting = _waiting_for(state, down).values()
    needed = sorted({b for p in waiting for b in p.isr or p.replicas}.intersection(brokers))
    if not needed:
        return None
    its = "its" if len(needed) == 1 else "their"
    return (
        f"start {describe_brokers(needed, instance_names(state))} after a look at {its} log, and only with "
        f"{its} old disks: "
        f"they have the only good copies. A broker with an empty disk may lead, and then all replicas are emptied"
        f"{last_resort(state, down)}"
    )
