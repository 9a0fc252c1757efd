"""Shared code of the commands that lose records. They state the loss and ask the user to type a name."""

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


def partition_topics(partitions: Collection[str]) -> set[str]:
    return {name.rpartition("-")[0] for name in partitions}


def run_with_loss(
    session: Session,
    plan: Callable[[Deployment, Any], Sequence[Target]],
    *,
    topics: Collection[str],
    loss: str,
    risks: Collection[str] | None,
    detailed_exitcode: bool = False,
) -> None:
    """Plan and run a job that loses records of `topics`. `plan` receives the deployment and a KafkaView.

    The user confirms by typing the topic's name, or the cluster's if there are several. Without topics, `y` is enough.
    """
    from bdops.cli.job_runner import confirm_by_name

    deployment = session.deployment("kafka", None)
    options = {"accepted": accepted_risks(["kafka"], risks)}

    def targets(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
        return plan(deployment, driver.cluster(state))

    def confirm() -> None:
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
        ask=confirm if topics else None,
    )
