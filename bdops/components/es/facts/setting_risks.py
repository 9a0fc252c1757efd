"""The safety rules for changes of settings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace

from bdops.components.es.facts.nodes import holds_data, is_dedicated_frozen, node_roles
from bdops.components.es.facts.setting_keys import READ_ONLY, TRANSIENT, flat_key, is_archived, split_key
from bdops.components.es.facts.shard_limit import MAX_SHARDS, open_copies, shard_limit
from bdops.components.es.facts.stale_settings import ENABLE, FILTERS
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.state import ClusterSettings, EsState
from bdops.core.gate import Permission, Reason
from bdops.core.units import format_list
from bdops.server_settings.keys import any_of

HIDDEN, ARCHIVED, WRITES = "ES_SETTING_HIDDEN", "ES_SETTING_ARCHIVED", "ES_SETTING_BLOCKS_WRITES"
ALLOCATION = "ES_SETTING_ALLOCATION"
RULES: Mapping[str, str] = {
    HIDDEN: "a transient value would hide the persistent one",
    ARCHIVED: "archived settings block all other changes, and must be removed together",
    WRITES: "the cluster would reject writes, new indices or clients; acceptable unless it is a read-only block",
    ALLOCATION: "the change restricts allocation, or moves shards without the checks of `es drain`",
}
STATE_FIELDS = frozenset({"servers", "settings", "members", "indices"})

_DISK = "cluster.routing.allocation.disk."
_BUILT_IN = {
    f"{_DISK}watermark.low": "85%",
    f"{_DISK}watermark.high": "90%",
    f"{_DISK}watermark.flood_stage": "95%",
}
_LIMITS = ("cluster.routing.allocation.total_shards_per_node", "cluster.routing.allocation.awareness.")
_IP_FILTERS = ("xpack.security.*.filter.deny", "transport.profiles.*.filter.deny")
_BREAKERS = ("indices.breaker.total.limit", "network.breaker.inflight_requests.limit")
_LOWEST_BREAKER_PERCENT = 70
"""The default of the parent breaker when it does not use the real memory."""

Values = Mapping[str, str | None]
"""New values by key. None removes a value."""


def dynamic_risks(state: EsState, values: Values, from_file: Mapping[str, str]) -> Iterator[Reason]:
    """Yield the reasons against a change of cluster settings, whose keys may start with TRANSIENT.

    `from_file` has a node's own settings, which apply again once a dynamic value is removed.
    """
    if state.settings is None:
        yield _unknown(state, "settings")
        return
    before = state.settings
    levels = {"persistent": dict(before.persistent), "transient": dict(before.transient)}
    archived = {flat_key(level, name) for level, names in levels.items() for name in names if is_archived(name)}
    if archived and not (archived <= values.keys() and all(map(is_archived, values))):
        harm = "remove these first, in a command of their own with `KEY=default`, or with `bdops doctor --fix`"
        yield _refusal(ARCHIVED, tuple(sorted(archived)), harm, acceptable=False)
    for key, value in values.items():
        level, name = split_key(key)
        if key in before.transient and TRANSIENT + key not in values:
            harm = f"the transient value {before.transient[key]} hides it. To remove that, add {TRANSIENT}{key}=default"
            yield _refusal(HIDDEN, (key,), harm, acceptable=False)
        levels[level].pop(name, None)
        if value is not None:
            levels[level][name] = value
    after = ClusterSettings(**levels, defaults={**_BUILT_IN, **from_file, **before.defaults})
    names = dict.fromkeys(split_key(key)[1] for key in values)
    yield from _effects(state, after, [name for name in names if after.value(name) != before.value(name)])


def file_risks(state: EsState, values: Values) -> Iterator[Reason]:
    """Yield the reasons against new values in elasticsearch.yml."""
    if state.settings is None:
        yield _unknown(state, "settings")
        return
    merged = {**state.settings.defaults, **values}
    defaults = {**_BUILT_IN, **{key: value for key, value in merged.items() if value is not None}}
    yield from _effects(state, replace(state.settings, defaults=defaults), list(values))


def _effects(state: EsState, after: ClusterSettings, names: list[str]) -> Iterator[Reason]:
    for name in names:
        value = (after.value(name) or "").strip().lower()
        if name in READ_ONLY and value == "true":
            why = "the block rejects all writes, and also the lease of the job that would undo it"
            yield _refusal(WRITES, (name,), why, acceptable=False)
        elif harm := _rejects_requests(name, value):
            yield _refusal(WRITES, (name,), harm)
        elif name == ENABLE and value not in ("", "all"):
            yield _refusal(ALLOCATION, (name,), "shards of a failed node or a new index would stay unassigned")
        elif name.startswith(_LIMITS) and value not in ("", "-1"):
            yield _refusal(ALLOCATION, (name,), "shards that no node may take stay unassigned, new primaries included")
        elif name.startswith(FILTERS):
            harm = "this moves shards, or ends a drain. `bdops es drain` and `undrain` check that it is safe"
            yield _refusal(ALLOCATION, (name,), harm)
    if any(name.startswith((f"{_DISK}watermark.flood_stage", f"{_DISK}threshold_enabled")) for name in names):
        yield from _flooded(state, after)
    if MAX_SHARDS in names:
        yield from _over_shard_limit(state, after)


def _rejects_requests(name: str, value: str) -> str | None:
    if name == "cluster.blocks.create_index" and value == "true":
        return "OpenSearch would reject new indices"
    if name == "action.auto_create_index" and value not in ("", "true"):
        return "a write to an index that does not exist yet, such as tomorrow's, may fail"
    if value and any_of(_IP_FILTERS)(name):
        return "the filter may lock out clients, nodes or bdops"
    if value and name in _BREAKERS:
        with suppress(ValueError):
            if value.endswith("%") and float(value[:-1]) >= _LOWEST_BREAKER_PERCENT:
                return None
        return f"a limit below {_LOWEST_BREAKER_PERCENT}% of the heap can reject every request"
    return None


def _flooded(state: EsState, after: ClusterSettings) -> Iterator[Reason]:
    old, new, roles = enforced_watermarks(state.settings), enforced_watermarks(after), node_roles(state)
    if new is None:
        return
    servers = [server for server in state.servers or () if holds_data(roles.get(server.name))]
    if unknown := [server.name for server in servers if server.disks is None]:
        harm = "the disk usage is unknown, and may be over the new flood stage"
        yield Reason(rule=WRITES, verdict=Permission.UNKNOWN, objects=tuple(unknown), harm=harm, acceptable=True)
    flooded = []
    for server in servers:
        frozen = is_dedicated_frozen(roles.get(server.name))
        for disk in server.disks or ():
            was_over = old is not None and old.exceeded(disk, frozen=frozen) == "flood_stage"
            if new.exceeded(disk, frozen=frozen) == "flood_stage" and not was_over:
                flooded.append(f"{server.name}:{disk.path}")
    if flooded:
        harm = f"over the new flood stage ({new.flood_stage.text}), so indices become read-only: {format_list(flooded)}"
        yield _refusal(WRITES, (new.flood_stage.setting,), harm)


def _over_shard_limit(state: EsState, after: ClusterSettings) -> Iterator[Reason]:
    if state.indices is None or state.members is None:
        yield _unknown(state, "indices")
        return
    with suppress(ValueError):  # The servers reject a value that is not a number.
        old, new, used = shard_limit(state), shard_limit(replace(state, settings=after)), open_copies(state)
        if new is not None and used >= new and (old is None or new < old):
            yield _refusal(WRITES, (MAX_SHARDS,), f"{used} shards exist and {new} would be allowed, so no new index")


def _refusal(rule: str, objects: tuple[str, ...], harm: str, *, acceptable: bool = True) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=objects, harm=harm, acceptable=acceptable)


def _unknown(state: EsState, field: str) -> Reason:
    harm = f"unknown: {state.unread.get(field, 'not collected')}"
    return Reason(rule="ES_READING", verdict=Permission.UNKNOWN, objects=(field,), harm=harm)
