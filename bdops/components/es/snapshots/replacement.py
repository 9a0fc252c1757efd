"""Describes what a restore in place replaces, for the plan that the operator confirms."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from bdops.components.es.collect.global_state import PARTS, Difference
from bdops.components.es.collect.snapshot_records import IndexSize
from bdops.components.es.facts.indices import BACKING_PREFIX
from bdops.components.es.facts.nodes import parse_version
from bdops.components.es.snapshots.difference import Side, differences
from bdops.components.es.snapshots.indices import LiveIndex
from bdops.components.es.snapshots.placement import kept_settings
from bdops.components.es.snapshots.restore import InPlaceRestore
from bdops.core.units import format_list, plural
from bdops.errors import Refused
from bdops.snapshots.record import SnapshotRecord

SHOWN = 12
_LOGIN = (".security", ".opendistro_security", ".opensearch_security", ".plugins-security")


@dataclass(frozen=True, slots=True, kw_only=True)
class Replacement:
    """A snapshot's indices, and the live indices with the same names.

    `documents` is None where they cannot be counted. Indices in `red` lack a primary, so only their other shards are
    counted. Those in `lost` lack all primaries.
    """

    indices: tuple[str, ...]
    live: Mapping[str, LiveIndex]
    documents: Mapping[str, int | None]
    red: frozenset[str]
    wanted: Mapping[str, IndexSize]
    lost: frozenset[str] = frozenset()
    sequence_numbers: Mapping[str, int] = field(default_factory=dict)

    @property
    def recreated(self) -> list[str]:
        """Return the indices that must be deleted first, because the snapshot has another number of shards."""
        shards = {name: self.wanted[name].shards for name in self.live if name in self.wanted}
        return [name for name, index in self.live.items() if shards.get(name) not in (None, index.shards)]

    @property
    def kept(self) -> list[str]:
        """Return the indices that can be saved in a snapshot first."""
        return [name for name in self.indices if name in self.live and name not in self.lost]

    def of(self, record: SnapshotRecord) -> InPlaceRestore:
        """Return the arguments of the step that replaces them."""
        recreated = self.recreated
        made = [name for name in self.indices if name in self.wanted and (name in recreated or name not in self.live)]
        return InPlaceRestore(
            id=record.id,
            destination=record.destination,
            taken_at=record.taken_at.isoformat(),
            indices=self.indices,
            replaced={name: index.signature for name, index in self.live.items()},
            deleted_first=tuple(recreated),
            their_allocation={name: kept_settings(self.live[name].allocation, same_shards=False) for name in recreated},
            new_shards={name: shards for name in made if (shards := self.wanted[name].shards)},
            sequence_numbers=self.sequence_numbers,
        )

    @property
    def summary(self) -> str:
        counted = sum(n or 0 for n in self.documents.values())
        amount = f"{counted:,}"
        if self.red or any(self.documents.get(name) is None for name in self.live):
            amount = f"at least {amount}" if counted else "an unknown number of"
        text = f"{plural(len(self.live), 'index', 'indices')} with {amount} documents replaced"
        new = len(self.indices) - len(self.live)
        return f"{text}, {new} created" if new else text

    @property
    def lines(self) -> list[str]:
        """Return what happens to each index."""
        return [f"{name}: {self._fate(name)}" for name in self.indices]

    def _fate(self, name: str) -> str:
        index = self.live.get(name)
        if index is None:
            return "does not exist, and is created"
        count = self.documents.get(name)
        if name in self.lost:
            text = "replaced; it is red and has no active primary, so nothing can be counted or saved"
        elif name in self.red:
            readable = "" if count is None else f" ({count:,} documents)"
            text = f"replaced; it is red, so only its available shards{readable} are saved"
        elif count is None:
            text = f"replaced; {'it is closed, so ' if index.closed else ''}its documents cannot be counted"
        else:
            text = f"{count:,} documents replaced"
        if name in self.recreated:
            text += f"; deleted first: {plural(index.shards, 'shard')} now, {self.wanted[name].shards} in the snapshot"
        return text


def policy_notes(replacement: Replacement) -> list[str]:
    """Tell the operator that the indices come back without a lifecycle policy, and which policies they have now."""
    by_policy = defaultdict(list)
    for name, index in replacement.live.items():
        if index.policy:
            by_policy[index.policy].append(name)
    return [
        "indices are restored without their lifecycle policy, which could delete them at once",
        *(
            f"lifecycle policy {policy} stops managing {format_list(names, 4)}. Set `index.lifecycle.name` after the "
            "restore if it should roll them over and delete them"
            for policy, names in sorted(by_policy.items())
        ),
    ]


def plan_note(summary: str, lines: Sequence[str]) -> str:
    """Return a plan's note: the summary, and as many lines as fit in a table."""
    more = len(lines) - SHOWN
    return "; ".join([summary, *lines[:SHOWN], *([f"and {more} more"] if more > 0 else [])])


def require_no_security_index(indices: Sequence[str]) -> None:
    """Refuse to replace a security index. It would be closed first, and then nobody could log in."""
    if result := [name for name in indices if name.startswith(_LOGIN)]:
        raise Refused(
            f"the users are in {', '.join(result)}: nobody could log in while that is replaced",
            hint="Leave it out with --index '-.*security*'. Elasticsearch restores it with its feature: `POST "
            "_snapshot/REPOSITORY/SNAPSHOT/_restore` with `feature_states: [security]` and `indices: -*`, as a user of "
            "the file realm; OpenSearch with `securityadmin.sh` and the admin's certificate",
            code="LOGIN_INDEX",
        )


def overwritten(live: Side, wanted: Side) -> list[str]:
    """Return one line for each change that a restore of the global state makes."""
    result, not_compared = differences(live, wanted, tuple(PARTS))
    lines = [f"{d.part}: {d.name}: {d.change}{_values(d)}" for d in result]
    return [*lines, *(f"what it overwrites is unknown: {why}" for why in not_compared)] or ["nothing differs"]


def _values(difference: Difference) -> str:
    if difference.part != "settings":
        return ""
    before, after = ("not set" if v is None else v for v in (difference.before, difference.after))
    return f", {before} -> {after}"


def require_not_newer(record: SnapshotRecord, running: str) -> None:
    """Refuse a snapshot of a newer version. Elasticsearch only notices after the live indices are closed or deleted.

    Patch releases count too (`RestoreService`). Since 8.10, a server reports any newer version as its own next patch
    release, such as `8.12.1-[8512000]` (`ReleaseVersions`).
    """
    made_by, running_version = (parse_version(v) for v in (record.state.get("version") or "", running))
    if (0,) in (made_by, running_version):
        return  # A version is unknown.
    # OpenSearch's versions start at 1, so they cannot be compared with Elasticsearch's.
    if made_by > running_version and (made_by[0] < 5) is (running_version[0] < 5):
        raise Refused(
            f"{record.id} was made by version {record.state['version']}, and this cluster runs {running}, which cannot "
            "restore it",
            hint="Upgrade this cluster, or restore into one of that version and use `POST _reindex` with `remote`.",
            code="SNAPSHOT_TOO_NEW",
        )


def require_no_data_stream(indices: Sequence[str]) -> None:
    """Refuse backing indices, which must be restored with their data stream."""
    if behind := [name for name in indices if name.startswith(BACKING_PREFIX)]:
        raise Refused(
            f"{format_list(behind, 4)}: part of a data stream, which cannot be restored in place",
            hint="Leave them out with --index '-.ds-*', or restore them without --into-place.",
            code="DATA_STREAM",
        )
