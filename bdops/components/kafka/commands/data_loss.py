"""What the commands share that may lose records: the loss is named, and a name is typed."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.rolling import accepted_risks, plan_and_run

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.model import Deployment
    from bdops.core.plan import Target

Partitions = Annotated[list[str], typer.Argument(metavar="PARTITION...", help="Topic and number: orders-3.")]


def topics_of(partitions: Collection[str]) -> set[str]:
    return {name.rpartition("-")[0] for name in partitions}


def carry_out_at_a_loss(
    session: Session,
    plan: Callable[[Deployment, Any], Sequence[Target]],
    *,
    topics: Collection[str],
    loss: str,
    risks: Collection[str] | None,
    detailed_exitcode: bool = False,
) -> None:
    """Carry out what `plan` makes of the deployment and of the cluster as it is now (a KafkaView).

    `topics` are those that lose records. The name of the one is typed, of several the cluster's, of none only `y`.
    """
    from bdops.cli.job_runner import confirm_by_name

    deployment = session.deployment("kafka", None)
    options = {"accepted": accepted_risks(["kafka"], risks)}

    def targets(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
        return plan(deployment, driver.cluster(state))

    def ask() -> None:
        kind, name = ("topic", *topics) if len(topics) == 1 else ("cluster", deployment.cluster)
        confirm_by_name(session, f"{loss}\nThis cannot be undone.", kind, name)

    plan_and_run(
        session,
        "kafka",
        None,
        targets,
        command=session.command,
        options=options,
        detailed_exitcode=detailed_exitcode,
        ask=ask if topics else None,
    )
