"""What each Elasticsearch action destroys. Restores are measured in `snapshots.losses`."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial

from bdops.components.es.client.http import Node
from bdops.components.es.operations import restart
from bdops.components.es.operations.drain import exclusion, stop
from bdops.components.es.operations.rebalance import moves
from bdops.components.es.operations.reroute import plan
from bdops.components.es.operations.retention import steps as retention
from bdops.components.es.snapshots import registration
from bdops.components.es.snapshots.indices import CALL_S, live_indices
from bdops.components.es.snapshots.primaries import current_documents, read_primaries
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.plan import EMPTY
from bdops.core.step_arguments import step_arguments
from bdops.server_settings.changes import CHANGE_SETTINGS
from bdops.snapshots.effects import SNAPSHOT_EFFECTS
from bdops.snapshots.record import RESTORE
from bdops.upgrades.actions import UPGRADE_EFFECTS

Entry = Callable[[], Node]

_MOVES = NoLoss("a shard leaves its node only after the new copy has started")
_HARMLESS: Mapping[str, Effect] = {
    restart.ALLOCATION_PRIMARIES: NoLoss("it changes one setting, whose previous value is recorded and restored"),
    restart.ALLOCATION_BACK: NoLoss("it restores a setting, unless somebody else has changed it"),
    restart.FLUSH: NoLoss("it commits writes to disk"),
    stop.LEAVE: NoLoss("it only waits"),
    EMPTY: _MOVES,
    exclusion.DRAIN: _MOVES,
    exclusion.UNDRAIN: NoLoss("it removes only the named nodes from the exclusion"),
    moves.MOVE: _MOVES,
    moves.SET_THRESHOLD: NoLoss("it changes one setting, whose previous value undo restores"),
    plan.RETRY: NoLoss("it retries allocations, and never chooses a stale copy"),
    plan.CANCEL: NoLoss("it cancels only a recovery, whose source stays"),
    retention.CLOSE: NoLoss("a closed index keeps its data"),
    retention.OPEN: NoLoss("it makes a closed index searchable"),
    CHANGE_SETTINGS: NoLoss("the plan records the previous values, except archived ones, which have no effect"),
    **UPGRADE_EFFECTS,
}


def effects(entry: Entry, restore_losses: Callable[[LossQuery], Iterator[Loss]]) -> Mapping[str, Effect]:
    """Return the effect of every action. `entry` returns a responding node."""
    return {
        **_HARMLESS,
        **SNAPSHOT_EFFECTS,
        RESTORE: Destroys("live indices or the global state", restore_losses),
        retention.DELETE: Destroys("an index", partial(_deleted_index, entry)),
        plan.STALE: Destroys("a shard's latest writes", partial(_abandoned_shard, entry, plan.STALE)),
        plan.EMPTY: Destroys("a shard", partial(_abandoned_shard, entry, plan.EMPTY)),
        registration.REGISTER: Destroys("a repository's registration", _replaced_registration),
        registration.CLEAN_UP_REPOSITORY: Destroys("unreferenced files of a repository", _unreferenced_files),
    }


def _deleted_index(entry: Entry, query: LossQuery) -> Iterator[Loss]:
    planned, node = step_arguments(query.step, retention.IndexArgs), entry()
    name = planned.index
    live = live_indices(node, [name]).get(name)
    if live is None or live.uuid != planned.uuid:
        return
    primaries = None if live.closed else read_primaries(node, [name]).get(name)
    countable = primaries is not None and not primaries.unavailable
    yield Loss(
        object=f"index {name}",
        kind="deleted",
        amount=current_documents(node, [name], refresh_s=CALL_S).get(name) if countable else None,
        unit="documents",
        recovery=f"restore snapshot {planned.snapshot}" if planned.snapshot else None,
        announced_by=("delete",),
    )


def _abandoned_shard(entry: Entry, action: str, query: LossQuery) -> Iterator[Loss]:
    order = step_arguments(query.step, plan.Order)
    primaries = read_primaries(entry(), [order.index]).get(order.index)
    if primaries and order.shard in primaries.unavailable:
        part = "shard" if action == plan.EMPTY else "the latest writes to shard"
        yield Loss(object=f"{part} {order.name}", kind="deleted", amount=None, unit="documents", announced_by=(action,))


def _replaced_registration(query: LossQuery) -> Iterator[Loss]:
    planned = step_arguments(query.step, registration.Registration)
    if planned.before not in (None, planned.wanted):
        yield Loss(
            object=f"the registration of repository {planned.destination}",
            kind="overwritten",
            amount=1,
            unit="registrations",
            recovery="register it again with the previous settings, which the plan shows",
        )


def _unreferenced_files(query: LossQuery) -> Iterator[Loss]:
    name = step_arguments(query.step, registration.CleanUp).destination
    yield Loss(
        object=f"the files in repository {name} that no snapshot references",
        kind="deleted",
        amount=None,
        unit="bytes",
        announced_by=("clean-up",),
    )
