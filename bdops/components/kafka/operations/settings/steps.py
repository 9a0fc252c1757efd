"""Predicts the brokers' settings after a change, and splits the resizing of thread pools into steps."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.components.kafka.facts.configs import UNSET, Configs, resolve, with_values
from bdops.components.kafka.operations.topics.file import format_value
from bdops.core.units import format_list
from bdops.errors import Refused
from bdops.server_settings.store import CLUSTER, Change

THREAD_POOLS = frozenset(
    {
        "background.threads",
        "log.cleaner.threads",
        "num.io.threads",
        "num.network.threads",
        "num.recovery.threads.per.data.dir",
        "num.replica.fetchers",
        "remote.log.manager.copier.thread.pool.size",
        "remote.log.manager.expiration.thread.pool.size",
        "remote.log.manager.follower.thread.pool.size",
        "remote.log.reader.threads",
    }
)
"""Kafka lets one request at most double or halve these."""
MAX_STEPS = 5
"""A pool that would grow more than 32-fold is probably a typing error, and could exhaust a broker's memory."""

Nodes = Mapping[str, Configs]
"""The settings of each broker, by instance name."""


def predict(nodes: Nodes, changes: Iterable[Change]) -> Nodes:
    """Return the brokers' settings after the changes."""
    result = dict(nodes)
    for change in changes:
        if change.scope == CLUSTER:
            result = {name: with_values(configs, "cluster", change.values) for name, configs in result.items()}
        elif change.scope in result:
            result[change.scope] = with_values(result[change.scope], "own", change.values)
    return result


def affected(nodes: Nodes, scope: str, key: str) -> list[str]:
    """Return the brokers on which a change of a key in this scope takes effect."""
    if scope != CLUSTER:
        return [scope] if scope in nodes else []
    return [name for name, configs in nodes.items() if configs.get(key, UNSET).own is None]


def pool_size(value: str | None) -> int | None:
    """Parse the size of a pool, or return None if it is not a positive number."""
    return int(value) or None if value and value.isascii() and value.isdecimal() and len(value) < 10 else None


def split_into_steps(nodes: Nodes, changes: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes, each after the intermediate sizes that its thread pools need. Raises Refused."""
    final = predict(nodes, changes)
    for change in changes:
        previous = dict(change.previous)
        for _ in range(MAX_STEPS):
            sizes = {key: size for key in change.values if (size := _next_size(nodes, change, key))}
            if not sizes:
                break
            note = "one step may at most double or halve a thread pool"
            step = Change(scope=change.scope, values=sizes, previous={key: previous[key] for key in sizes}, note=note)
            yield step
            nodes, previous = predict(nodes, [step]), {**previous, **sizes}
        else:
            raise _too_far(sizes)
        last = replace(change, previous=previous)
        yield replace(last, note="; ".join(_notes(nodes, last, final)))
        nodes = predict(nodes, [last])


def _next_size(nodes: Nodes, change: Change, key: str) -> str | None:
    """Return the intermediate size that all affected brokers accept, or None if they accept the change itself."""
    if key not in THREAD_POOLS:
        return None
    after = predict(nodes, [change])
    # The limit applies to the running size, which is not the stored one after a rejected update.
    sizes = [
        (pool_size(nodes[name].get(key, UNSET).value), pool_size(after[name][key].value))
        for name in affected(nodes, change.scope, key)
    ]
    pairs = [(now, goal) for now, goal in sizes if now and goal]
    goal = next((goal for now, goal in pairs if not _is_one_step(now, goal)), None)
    if goal is None:
        return None
    low, high = max(now // 2 for now, _ in pairs), min(now * 2 for now, _ in pairs)
    if low > high:
        raise _too_far([key])
    return str(min(max(goal, low), high))


def _is_one_step(size: int, new_size: int) -> bool:
    return size // 2 <= new_size <= size * 2


def _too_far(keys: Iterable[str]) -> Refused:
    return Refused(
        f"{format_list(keys, 3)} cannot reach the new size on all brokers in {MAX_STEPS} steps that each at most "
        "double or halve it; nothing was changed",
        hint="Check the value. Make a smaller change, or change brokers with different sizes one by one with --on.",
        code="SETTING_INVALID",
    )


def _notes(before: Nodes, change: Change, final: Nodes) -> Iterator[str]:
    """Describe the values behind `default`, where a change has no effect, and what a restart may revert."""
    after = predict(before, [change])
    for key, value in change.values.items():
        names = affected(after, change.scope, key)
        if names and None in (value, change.previous[key]):
            old, new = (_describe_values(nodes, names, key) for nodes in (before, after))
            subject = key if len(change.values) > 1 else "the effective value"
            yield f"{subject} stays {old}" if old == new else f"{subject} goes from {old} to {new}"
        others = [name for name, configs in final.items() if configs.get(key, UNSET).own is not None]
        if change.scope == CLUSTER and others:
            yield f"an own value of {key} stays in effect on {format_list(others, 3)}"
        size = pool_size(value) if key in THREAD_POOLS and change.scope in (CLUSTER, *others) else None
        entries = (after[name][key] for name in names)
        if size and any(not _is_one_step(pool_size(e.static or e.default) or size, size) for e in entries):
            yield f"put {key} into server.properties too: a restarted broker may reject so large a step (KAFKA-20890)"


def _describe_values(nodes: Nodes, names: Iterable[str], key: str) -> str:
    return " or ".join(sorted({format_value(key, resolve(nodes[name], key) or "unset") for name in names}))
