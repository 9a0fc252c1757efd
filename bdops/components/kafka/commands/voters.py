"""The `bdops kafka voters` commands."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.help import Task
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.errors import ConfigError, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.kafka.facts.servers import KafkaView
    from bdops.components.kafka.operations.voters.plan import Joiner
    from bdops.core.model import Deployment
    from bdops.core.plan import Target

app = App(cls=OwnCommandGroup, help="List, add, remove or replace KRaft voters.", task=Task.MOVE)

Voter = Annotated[str, typer.Argument(metavar="VOTER", help="Its inventory name or node ID. It may be down.")]
Address = Annotated[
    str | None,
    typer.Option("--address", metavar="HOST", help="Its address for the other controllers (default: the inventory's)."),
]


@app.command(reads=True)
def voters(ctx: typer.Context, selector: SelectorArgument = None) -> None:
    """List the KRaft voters with their directory IDs.

    `bdops kafka voters add`, `remove` and `replace` change the voters of a dynamic quorum.

    Example: bdops kafka voters prod/kafka
    """
    from bdops.components.kafka.facts.servers import KafkaView
    from bdops.components.kafka.operations.voters.change import read_voters
    from bdops.components.kafka.views.voters import voters_report

    session = get_session(ctx)
    deployment = session.deployment("kafka", selector)
    quorum = read_voters(deployment, session.timeout_s)
    state = session.state("kafka", deployment.name, None, frozenset({"servers", "brokers"}))
    session.show(voters_report(quorum, KafkaView(state)))


@app.command()
def add(
    ctx: typer.Context,
    new: Annotated[str, typer.Argument(metavar="NEW", help="A running controller that is in the inventory.")],
    address: Address = None,
) -> None:
    """Make a running controller a voter.

    The job waits until the controller has caught up with the metadata log.

    Example: bdops kafka voters add node5 --dry-run
    """
    _change(get_session(ctx), old=None, new=new, address=address)


@app.command()
def remove(ctx: typer.Context, voter: Voter, accept_risk: AcceptRisk = None) -> None:
    """Remove a voter from the quorum.

    Its process is not stopped, and follows the leader as an observer.

    Example: bdops kafka voters remove node5
    """
    _change(get_session(ctx), old=voter, new=None, risks=accept_risk)


@app.command()
def replace(
    ctx: typer.Context,
    voter: Voter,
    new: Annotated[
        str | None, typer.Argument(metavar="[NEW]", help="A running controller (default: the voter's own server).")
    ] = None,
    address: Address = None,
    if_dynamic: Annotated[
        bool, typer.Option("--if-dynamic", help="Do nothing in a static quorum, where a new disk keeps the vote.")
    ] = False,
) -> None:
    """Move a vote to a new disk or another controller.

    After a disk replacement the vote still belongs to the former metadata directory. Name only the voter to fix that.

    Example: bdops kafka voters replace node3
    """
    from bdops.components.kafka.operations.voters.change import read_voters

    session = get_session(ctx)
    if if_dynamic and not read_voters(_deployment(session, new, voter)).is_dynamic:
        session.say("the quorum is static, so there is nothing to do")
        return
    _change(session, old=voter, new=voter if new is None else new, address=address)


def _deployment(session: Session, *servers: str | None) -> Deployment:
    """Return the deployment of the first server that is given by name."""
    return session.deployment("kafka", next((name for name in servers if name and not name.isdecimal()), None))


def _change(
    session: Session, *, old: str | None, new: str | None, address: str | None = None, risks: list[str] | None = None
) -> None:
    from bdops.components.kafka.operations.voters import plan
    from bdops.components.kafka.operations.voters.change import read_voters

    if "" in (old, new, address):
        raise UsageError("a name or address is empty", hint="List the voters with `bdops kafka voters`.")
    options = {"accepted": accepted_risks(["kafka"], risks)}
    deployment = _deployment(session, new, old)

    def targets(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
        cluster, quorum = driver.cluster(state), read_voters(deployment)
        leaving = _node_id(session, cluster, old) if old else None
        joiner = _joiner(deployment, cluster, _node_id(session, cluster, new), address) if new else None
        return plan.targets(quorum, plan.plan_changes(quorum, cluster.names, leaving, joiner))

    plan_and_run(session, "kafka", deployment.name, targets, command=session.command, options=options)


def _node_id(session: Session, cluster: KafkaView, text: str) -> int:
    """Return the node ID that a number or a selector names. Raises UsageError or ConfigError."""
    if text.isdecimal():
        return int(text)
    names = session.selection("kafka", text).names
    if len(names) != 1 or names[0] not in cluster.servers:
        raise UsageError(f"{text} is not exactly one server of this cluster", hint="Voters change one at a time.")
    if names[0] not in cluster.node_ids:
        raise ConfigError("its node ID is unknown", where=names[0], hint="Set its `node_id` in the inventory.")
    return cluster.node_ids[names[0]]


def _joiner(deployment: Deployment, cluster: KafkaView, node_id: int, address: str | None) -> Joiner:
    from bdops.components.kafka.operations.voters.plan import Joiner

    instance = next((i for i in deployment.instances if i.name == cluster.names.get(node_id)), None)
    if instance is None or "controller" not in instance.roles:
        raise UsageError(
            f"node {node_id} is not a controller in the inventory",
            hint="Give the server the `controller` role and its `node_id`.",
        )
    return Joiner(id=node_id, host=instance.host.address, port=instance.settings.controller_port, address=address)
