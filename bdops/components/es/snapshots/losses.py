"""What a restore destroys."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bdops.components.es.client.http import Node
from bdops.components.es.collect.global_state import read_global_state
from bdops.components.es.snapshots import policies
from bdops.components.es.snapshots.indices import live_indices
from bdops.components.es.snapshots.placement import POLICY, UNAVAILABLE_SHARDS
from bdops.components.es.snapshots.primaries import Primaries, current_documents, read_primaries
from bdops.components.es.snapshots.repository import GLOBAL, EsRepository, NewSnapshot
from bdops.components.es.snapshots.restore import (
    GlobalStateRestore,
    InPlaceRestore,
    RenamedRestore,
    created_after_snapshot,
    restore_arguments,
    target_names,
)
from bdops.core.loss import Loss, LossQuery
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.snapshots.pre_restore import NOT_SAVED, pre_restore_reason
from bdops.snapshots.record import CREATE


def restore_losses(repository: EsRepository, query: LossQuery) -> Iterator[Loss]:
    """Measure a restore step."""
    wanted, node = restore_arguments(query.step), repository.entry()
    saved = _safety_snapshot(query.job, wanted.id)
    if isinstance(wanted, GlobalStateRestore):
        yield from _global_state(repository, wanted, saved)
        return
    if isinstance(wanted, InPlaceRestore):
        yield from _overwritten(node, wanted, saved)
    yield from _claimed_by_ism(node, wanted)


def _safety_snapshot(job: Sequence[Step], restored: str) -> NewSnapshot | None:
    created = (step_arguments(step, NewSnapshot) for step in job if step.component == "es" and CREATE in step.acts)
    return next((snapshot for snapshot in created if snapshot.reason == pre_restore_reason(restored)), None)


def _overwritten(node: Node, wanted: InPlaceRestore, saved: NewSnapshot | None) -> Iterator[Loss]:
    # An index with another signature has been restored already, or is somebody else's and stops the job.
    live = {n: i for n, i in live_indices(node, wanted.indices).items() if wanted.replaced.get(n) == i.signature}
    primaries = read_primaries(node, live)
    serving = [name for name in live if name not in primaries or primaries[name].active]
    documents = current_documents(node, [name for name in serving if not live[name].closed])
    in_snapshot = set(saved.body["indices"].split(",")) if saved else set()
    for name in serving:
        yield Loss(
            object=f"index {name}",
            kind="overwritten",
            amount=documents.get(name),
            unit="documents",
            recovery=f"restore snapshot {saved.id}" if saved and name in in_snapshot else None,
            saved_first=name in in_snapshot,
            rule=NOT_SAVED,
        )
    yield from unavailable_shards(primaries)


def unavailable_shards(primaries: Mapping[str, Primaries]) -> Iterator[Loss]:
    """A shard without a primary cannot be saved. Its node may return, or its recovery may still succeed."""
    for name in sorted(name for name, index in primaries.items() if index.stranded):
        yield Loss(
            object=f"the unavailable shards of index {name}",
            kind="overwritten",
            amount=None,
            unit="documents",
            rule=UNAVAILABLE_SHARDS,
        )


def _claimed_by_ism(node: Node, wanted: RenamedRestore | InPlaceRestore) -> Iterator[Loss]:
    if not (templates := policies.read_ism_templates(node)):
        return
    names = set(target_names(wanted).values())
    if isinstance(wanted, InPlaceRestore):
        # An index that is restored over itself keeps the age and the policy that it has anyway.
        live = live_indices(node, wanted.replaced)
        names -= live.keys() - {*created_after_snapshot(wanted, live), *wanted.deleted_first}
    for name, policy in policies.claimed_by(templates, sorted(names)):
        yield Loss(
            object=f"restored index {name}, by ISM policy {policy}",
            kind="deleted",
            amount=None,
            unit="documents",
            rule=POLICY,
        )


def _global_state(repository: EsRepository, wanted: GlobalStateRestore, saved: NewSnapshot | None) -> Iterator[Loss]:
    is_saved = saved is not None and saved.body[GLOBAL]
    yield Loss(
        object="the global state",
        kind="overwritten",
        amount=None,
        unit="settings, templates, policies and pipelines",
        recovery=f"restore snapshot {saved.id} with --global-state" if saved and is_saved else None,
        saved_first=is_saved,
        rule=NOT_SAVED,
    )
    yield from _expired_by_restored_policies(repository, wanted)


def _expired_by_restored_policies(repository: EsRepository, wanted: GlobalStateRestore) -> Iterator[Loss]:
    node = repository.entry()
    managed, live = policies.read_managed(node), read_global_state(node)
    record = next((record for record in repository.records() if record.id == wanted.id), None)
    noted = repository.side(record).state if record else None
    restored = noted.state if noted and not noted.changed else None
    if policies.replaces_snapshot_policies(live, restored):
        yield Loss(
            object="snapshots that the restored SLM policies may expire",
            kind="deleted",
            amount=None,
            unit="snapshots",
            rule=POLICY,
        )
    for policy in policies.replaced_policies(managed, live, restored):
        yield Loss(
            object=f"live indices that the snapshot's version of lifecycle policy {policy} may expire",
            kind="deleted",
            amount=managed[policy],
            unit="indices",
            rule=POLICY,
        )
