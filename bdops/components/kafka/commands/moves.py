"""Carries a planned reassignment out as a job: what `bdops kafka rebalance` and its like do once the plan is shown."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.kafka.operations.planner.disks import DisksPlan
    from bdops.components.kafka.operations.planner.request import Asked
    from bdops.core.plan import Target
    from bdops.placement.figures import PlanFigures


Last = Callable[[Any, Sequence[Any], Any], "tuple[Target, ...]"]
"""Given the cluster (`kafka.standing.Cluster`), the targets of the moves, and the site: what is to be done after."""


def carry_out_moves(
    session: Session, found: PlanFigures, asked: Asked, accepted: tuple[str, ...] = (), last: Last | None = None
) -> None:
    """Ask, then move what was planned, as a job. Raises what a job raises."""
    from bdops.cli.rolling import plan_and_run
    from bdops.cli.site import open_site
    from bdops.components.kafka.operations.reassign.planned import drained_brokers, partition_moves
    from bdops.components.kafka.operations.reassign.targets import MoveLimits, move_targets

    moves, drained = partition_moves(found), drained_brokers(found)
    limits = MoveLimits(
        throttle=asked.throttle, slots=asked.slots, one_at_a_time=asked.one_at_a_time, watermark=asked.watermark
    )
    with open_site(session, session.selection("kafka", None).deployment.cluster, ["kafka"]) as site:

        def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
            cluster = driver.cluster(state)
            first = move_targets(state.cluster, moves, limits, [n for n, b in cluster.numbers.items() if b in drained])
            return (*first, *last(cluster, first, site)) if last else first

        plan_and_run(
            session, "kafka", None, targets, command=session.command, options={"accepted": accepted}, site=site
        )


def carry_out_disks(session: Session, found: DisksPlan, asked: Asked) -> None:
    """Ask, then move replicas between the log directories of their brokers, as a job. Raises what a job raises."""
    from bdops.cli.rolling import plan_and_run
    from bdops.components.kafka.operations.reassign.dirs import dir_targets
    from bdops.components.kafka.operations.reassign.planned import dir_moves

    moves = dir_moves(found)

    def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
        return dir_targets(state.cluster, moves, throttle=asked.throttle, slots=asked.slots)

    plan_and_run(session, "kafka", None, targets, command=session.command)
