"""Run a planned reassignment as a job."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.kafka.facts.servers import KafkaView
    from bdops.components.kafka.operations.planner.disks import DisksPlan
    from bdops.components.kafka.operations.planner.request import PlanOptions
    from bdops.core.plan import Target
    from bdops.placement.figures import PlanFigures


FinalTargets = Callable[[Any, Sequence[Any], Any], "tuple[Target, ...]"]
"""Builds the targets that follow the moves, from the KafkaView, the move targets and the site."""


def run_moves(
    session: Session,
    plan: PlanFigures,
    options: PlanOptions,
    accepted: tuple[str, ...] = (),
    last: FinalTargets | None = None,
) -> None:
    """Confirm and run the planned moves."""
    from bdops.cli.rolling import plan_and_run
    from bdops.cli.site import open_site
    from bdops.components.kafka.operations.reassign.planned import drained_brokers, partition_moves
    from bdops.components.kafka.operations.reassign.targets import MoveLimits, move_targets

    moves, drained = partition_moves(plan), drained_brokers(plan)
    limits = MoveLimits(
        throttle=options.throttle, slots=options.slots, one_at_a_time=options.one_at_a_time, watermark=options.watermark
    )
    with open_site(session, session.selection("kafka", None).deployment.cluster, ["kafka"]) as site:

        def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
            cluster: KafkaView = driver.cluster(state)
            first = move_targets(state.cluster, moves, limits, [n for n, b in cluster.node_ids.items() if b in drained])
            return (*first, *last(cluster, first, site)) if last else first

        plan_and_run(
            session, "kafka", None, targets, command=session.command, options={"accepted": accepted}, site=site
        )


def run_dir_moves(session: Session, plan: DisksPlan, options: PlanOptions) -> None:
    """Confirm and run the planned moves between log directories."""
    from bdops.cli.rolling import plan_and_run
    from bdops.components.kafka.operations.reassign.dirs import dir_targets
    from bdops.components.kafka.operations.reassign.planned import dir_moves

    moves = dir_moves(plan)

    def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
        return dir_targets(state.cluster, moves, throttle=options.throttle, slots=options.slots)

    plan_and_run(session, "kafka", None, targets, command=session.command)
