"""The actions that prepare and finalize a rolling upgrade, and the conditions for finalizing or undoing it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.facts.nodes import active_namenodes, in_rolling_upgrade
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations.upgrade.upgrader import FINALIZE, PREPARE, default_servers, server_versions
from bdops.components.hdfs.state import HdfsState
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Instance
from bdops.core.plan import UPGRADED, Step, Target
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed, Refused
from bdops.plugin.driver import DONE, Action, ActionContext, ActionTable, Progress, pending
from bdops.transport.hadoop.rpc import RemoteError
from bdops.upgrades.actions import UpgradeArgs, is_upgrade
from bdops.upgrades.versions import is_older

UNDO_NOTES: Mapping[str, str] = {
    PREPARE: "The rolling upgrade stays open until `bdops hdfs upgrade finalize`.",
    FINALIZE: "A finalized upgrade cannot be undone.",
}


def actions(service: Callable[[], Nameservice]) -> ActionTable:
    """Return the entries for `Driver.actions`. The NameNode ignores a repetition of either call."""
    return {
        PREPARE: lambda: Action(partial(_request, service, NameNode.prepare_rolling_upgrade), _is_prepared),
        FINALIZE: lambda: Action(partial(_request, service, NameNode.finalize_rolling_upgrade), _is_finalized),
    }


def effects(service: Callable[[], Nameservice]) -> Mapping[str, Effect]:
    return {
        PREPARE: NoLoss("it only creates a rollback image"),
        FINALIZE: Destroys("the rollback data", partial(_rollback_data, service)),
    }


def _request(
    service: Callable[[], Nameservice], call: Callable[[NameNode], None], step: Step, context: ActionContext
) -> None:
    try:
        service().on_active(call)
    except RemoteError as e:
        raise OperationFailed(
            f"the NameNode rejected the request: {e.message}",
            where=e.where,
            hint="Find the cause with `bdops hdfs check`.",
            code="HDFS_UPGRADE_REJECTED",
        ) from None


def _is_prepared(state: HdfsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    upgrade = state.rolling_upgrade
    if upgrade and upgrade.under_way and upgrade.rollback_image:
        return DONE
    return pending("the standby NameNode to create the rollback image")


def _is_finalized(state: HdfsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    is_over = state.rolling_upgrade is not None and not in_rolling_upgrade(state)
    return DONE if is_over else pending("the NameNode to finalize the upgrade")


def _rollback_data(service: Callable[[], Nameservice], query: LossQuery) -> Iterator[Loss]:
    """No server reports the size of the deleted blocks that DataNodes keep."""
    upgrade = service().on_active(NameNode.rolling_upgrade)
    if upgrade and not upgrade.finalizeTime:
        since = parse.from_ms(upgrade.startTime)
        yield Loss(
            object=f"rollback image, and blocks of files deleted since {since:%Y-%m-%d %H:%M} UTC",
            kind="deleted",
            amount=None,
            unit="bytes",
            announced_by=("finalize",),
        )


def starting_upgraded(target: Target, instance: Instance) -> Target:
    """Until `finalize`, an upgraded NameNode needs `-rollingUpgrade started` at every start. An old one accepts it."""
    if target.role != "namenode" or instance.service is None or not instance.service.start_upgraded:
        return target
    return replace(target, note="with service.start_upgraded", args={**target.args, UPGRADED: True})


def require_datanodes_first(view: HdfsView, steps: Sequence[Step]) -> None:
    """Raise Refused if undoing these steps would make a NameNode older than DataNodes that another job upgraded."""
    undone = {step.instance for step in steps}
    others = {name: node.version for name, node in view.datanodes.items() if name not in undone and node.live}
    for step in (step for step in steps if step.role == "namenode" and is_upgrade(step)):
        old = step_arguments(step, UpgradeArgs).upgrade_from
        if newer := [name for name, version in others.items() if old and version and is_older(old, version)]:
            raise Refused(
                f"DataNodes must return to {old} before the NameNodes, so no server was stopped: {format_list(newer)}",
                hint="Undo the job that upgraded these DataNodes first. `bdops jobs list` shows it.",
                code="HDFS_UPGRADE_ORDER",
            )


def finalize_obstacles(view: HdfsView) -> tuple[Reason, ...]:
    """Return the reasons to keep the rollback data, which may hold the last replicas of missing blocks."""
    state = view.state
    if unknown := unknown_reason(
        state, ("rolling_upgrade", "datanodes", "replicated_blocks", "ec_groups"), "HDFS_UNREAD"
    ):
        return (unknown,)
    refusal = partial(Reason, verdict=Permission.REFUSE, objects=(state.nameservice,))
    reasons = []
    if any(node.safe_mode for node in active_namenodes(state)):
        reasons.append(refusal(rule="HDFS_SAFE_MODE", harm="in safe mode it is unknown whether blocks are missing"))
    if missing := sum(counts.missing for counts in (state.replicated_blocks, state.ec_groups) if counts):
        harm = f"{plural(missing, 'block')} cannot be read, and the rollback data may hold the last replicas"
        reasons.append(refusal(rule="HDFS_MISSING", harm=harm, acceptable=True))
    if dead := sorted(view.dead_datanodes - view.decommissioned):
        harm = "it is unknown whether these dead DataNodes are upgraded; they can be upgraded later"
        reasons.append(refusal(rule="HDFS_UPGRADE_DEAD", objects=tuple(dead), harm=harm, acceptable=True))
    versions = server_versions(view)
    reported = {versions[name] or "unknown" for name in default_servers(view)}
    if len(reported) > 1:
        reasons.append(refusal(rule="HDFS_MIXED_VERSIONS", harm=f"the servers run {', '.join(sorted(reported))}"))
    return tuple(reasons)
