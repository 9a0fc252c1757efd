"""What a restore into place replaces, as it is shown before anybody says yes. Pure."""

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
from bdops.components.es.snapshots.restore import Over
from bdops.core.units import format_list, plural
from bdops.errors import Refused
from bdops.snapshots.record import SnapshotRecord

SHOWN = 12
_LOGIN = (".security", ".opendistro_security", ".opensearch_security", ".plugins-security")


@dataclass(frozen=True, slots=True, kw_only=True)
class Replacement:
    """Indices of a snapshot, and what lives under their names.

    `documents` has None for what cannot be counted. Those in `anew` have another number of shards in the snapshot:
    they are deleted first. Those in `red` lack a primary, and their `documents` are those of the other shards. Those in
    `lost` lack all primaries.
    """

    indices: tuple[str, ...]
    live: Mapping[str, LiveIndex]
    documents: Mapping[str, int | None]
    red: frozenset[str]
    wanted: Mapping[str, IndexSize]
    lost: frozenset[str] = frozenset()
    sequence_numbers: Mapping[str, int] = field(default_factory=dict)

    @property
    def anew(self) -> list[str]:
        shards = {name: self.wanted[name].shards for name in self.live if name in self.wanted}
        return [name for name, index in self.live.items() if shards.get(name) not in (None, index.shards)]

    @property
    def kept(self) -> list[str]:
        """What can be kept as a snapshot first."""
        return [name for name in self.indices if name in self.live and name not in self.lost]

    def of(self, record: SnapshotRecord) -> Over:
        """What the step is told that replaces them by those of a snapshot."""
        anew = self.anew
        made = [name for name in self.indices if name in self.wanted and (name in anew or name not in self.live)]
        return Over(
            id=record.id,
            destination=record.destination,
            taken_at=record.taken_at.isoformat(),
            indices=self.indices,
            replaced={name: index.signature for name, index in self.live.items()},
            deleted_first=tuple(anew),
            their_allocation={name: kept_settings(self.live[name].allocation, same_shards=False) for name in anew},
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
        return f"{text}, {new} made" if new else text

    @property
    def lines(self) -> list[str]:
        """What becomes of each index."""
        return [f"{name}: {self._fate(name)}" for name in self.indices]

    def _fate(self, name: str) -> str:
        index = self.live.get(name)
        if index is None:
            return "is not there, made"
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
        if name in self.anew:
            text += f"; deleted first: {plural(index.shards, 'shard')} now, {self.wanted[name].shards} in the snapshot"
        return text


def policy_notes(found: Replacement) -> list[str]:
    """Tell the operator that the indices come back without a lifecycle policy, and which policies they have now."""
    by_policy = defaultdict(list)
    for name, index in found.live.items():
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


def shown(summary: str, lines: Sequence[str]) -> str:
    """A plan's note: the sum, and as many lines as a table has room for."""
    more = len(lines) - SHOWN
    return "; ".join([summary, *lines[:SHOWN], *([f"and {more} more"] if more > 0 else [])])


def require_no_login(indices: Sequence[str]) -> None:
    """Raises Refused: what is restored over is closed first, and without these nobody can log in."""
    if found := [name for name in indices if name.startswith(_LOGIN)]:
        raise Refused(
            f"the users are in {', '.join(found)}: nobody could log in while that is replaced",
            hint="--index '-.*security*' leaves it out. Elasticsearch restores it with its feature: `POST "
            "_snapshot/REPOSITORY/SNAPSHOT/_restore` with `feature_states: [security]` and `indices: -*`, as a user of "
            "the file realm; OpenSearch with `securityadmin.sh` and the admin's certificate",
            code="LOGIN_INDEX",
        )


def overwritten(live: Side, wanted: Side) -> list[str]:
    """What a restore of the global state changes, line by line; one line when that is nothing, or not known."""
    found, not_compared = differences(live, wanted, tuple(PARTS))
    lines = [f"{d.part}: {d.name}: {d.change}{_values(d)}" for d in found]
    return [*lines, *(f"what it overwrites is not known: {why}" for why in not_compared)] or ["nothing differs"]


def _values(difference: Difference) -> str:
    if difference.part != "settings":
        return ""
    before, after = ("not set" if v is None else v for v in (difference.before, difference.after))
    return f", {before} -> {after}"


def require_not_newer(record: SnapshotRecord, ours: str) -> None:
    """Raises Refused: no server restores what a newer version has written, and it says so when the indices that live
    are closed or deleted already (Elasticsearch Guide, "Restore a snapshot": version compatibility).

    Patch releases count too (`RestoreService`). From 8.10 on a server knows no version newer than its own, and calls
    all of them its own next patch release: `8.12.1-[8512000]` (`ReleaseVersions`).
    """
    made_by, ours_is = (parse_version(v) for v in (record.state.get("version") or "", ours))
    if (0,) in (made_by, ours_is):
        return  # Not told.
    # OpenSearch began to count anew at 1: the two are not compared.
    if made_by > ours_is and (made_by[0] < 5) is (ours_is[0] < 5):
        raise Refused(
            f"{record.id} was made by version {record.state['version']}, and this cluster is of {ours}, which cannot "
            "restore it",
            hint="restore it into a cluster of that version, and fetch the data from there (`POST _reindex` with "
            "`remote`); or go on with the upgrade here",
            code="SNAPSHOT_TOO_NEW",
        )


def require_no_data_stream(indices: Sequence[str]) -> None:
    """Raises Refused: the indices behind a data stream are the stream's, and are restored with it."""
    if behind := [name for name in indices if name.startswith(BACKING_PREFIX)]:
        raise Refused(
            f"{format_list(behind, 4)}: behind a data stream, which is not restored into place",
            hint="--index '-.ds-*' leaves them out; without --into-place they are restored beside",
            code="DATA_STREAM",
        )
