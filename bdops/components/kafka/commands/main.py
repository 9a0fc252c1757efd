"""bdops kafka: what there is to see of a Kafka cluster."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.component import component_app
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.components.kafka.commands import (
    consumers,
    decommission,
    elections,
    offsets,
    rebalance,
    snapshots,
    topics,
    transactions,
)
from bdops.components.kafka.commands.topics import TopicOption, UnderReplicated

if TYPE_CHECKING:
    from bdops.components.kafka.facts.servers import KafkaView
    from bdops.core.plan import Target
    from bdops.plugin.driver import Driver

app = component_app("kafka")

OPERATIONS = {
    "rebalance": "changes",
    "drain": "changes",
    "add": "changes",
    "decommission": "changes",
    "set-replication": "changes",
    "disks": "changes",
    "leaders balance": "changes",
    "leaders elect": "changes",
    "reset-offsets": "changes",
    "delete-offsets": "changes",
    "groups": "reads",
    "lag": "reads",
    "members": "reads",
    "log-dirs": "reads",
}
"""What playbooks may call, besides the verbs of all components, and whether it changes something."""
COMPLETIONS = {"WHERE": "earliest|latest", "--balance": "count|bytes|leaders|bytes-in"}
"""What a shell offers for the metavars and options that mean something of their own here."""
leaders_app = App(help="Who leads partitions: give leadership back, move it away, or elect one at a loss.")
app.add_typer(leaders_app, name="leaders")
rebalance.register(app, leaders_app)
decommission.register(app)
offsets.register(app)
consumers.register(app)
elections.register(leaders_app)
snapshots.register(app)
app.add_typer(topics.app, name="topics")
app.add_typer(transactions.app, name="transactions")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Brokers and controllers: who is up, who leads, leaders, replicas, bytes, and what is not in sync.

    Example: bdops kafka status prod/kafka
    """
    from bdops.components.kafka.views import lists

    session = get_session(ctx)
    session.show(lists.status(session.state("kafka", selector, state, lists.STATUS_FIELDS)))


@app.command(reads=True)
def partitions(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    topic: TopicOption = None,
    under_replicated: UnderReplicated = False,
    offline: Annotated[bool, typer.Option("--offline", help="Only partitions without a leader.")] = False,
    under_min_isr: Annotated[bool, typer.Option("--under-min-isr", help="Only partitions that refuse writes.")] = False,
    at_min_isr: Annotated[
        bool, typer.Option("--at-min-isr", help="Only partitions that refuse writes when one more replica is lost.")
    ] = False,
    off_preferred: Annotated[
        bool, typer.Option("--off-preferred", help="Only partitions that are not led by their first replica.")
    ] = False,
    reassigning: Annotated[bool, typer.Option("--reassigning", help="Only partitions that are being moved.")] = False,
) -> None:
    """Every partition with leader, replicas and in-sync replicas; several conditions list what meets any of them.

    Example: bdops kafka partitions --under-replicated --offline
    """
    from bdops.components.kafka.views import lists

    asked = {
        "under_replicated": under_replicated,
        "offline": offline,
        "under_min_isr": under_min_isr,
        "at_min_isr": at_min_isr,
        "off_preferred": off_preferred,
        "reassigning": reassigning,
    }
    session = get_session(ctx)
    found = session.state("kafka", selector, state, lists.PARTITION_FIELDS)
    session.show(lists.partitions(found, wanted=[name for name, on in asked.items() if on], topic=topic))


@app.command(reads=True)
def groups(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    group: Annotated[str | None, typer.Option("--group", metavar="PATTERN", help="Only groups like this.")] = None,
    lagging: Annotated[bool, typer.Option("--lagging", help="Only groups that are behind.")] = False,
    each_partition: Annotated[bool, typer.Option("--partitions", help="Show one row for each partition.")] = False,
) -> None:
    """Every consumer group with its lag and its condition: ok, lagging, rewound, stalled, stopped.

    Example: bdops kafka groups --lagging --partitions
    """
    from bdops.components.kafka.views import lists

    session = get_session(ctx)
    found = session.state("kafka", selector, state, lists.GROUP_FIELDS)
    session.show(lists.groups(found, lagging=lagging, group=group, each_partition=each_partition))


@app.command("log-dirs", reads=True)
def log_dirs(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    offline: Annotated[
        bool, typer.Option("--offline", help="Only log directories that the broker took offline.")
    ] = False,
) -> None:
    """Every log directory with its replicas, bytes, and how full its volume is.

    Example: bdops kafka log-dirs prod/kafka
    """
    from bdops.components.kafka.views import lists

    session = get_session(ctx)
    session.show(lists.log_dirs(session.state("kafka", selector, state, lists.LOG_DIR_FIELDS), offline=offline))


@leaders_app.command()
def elect(ctx: typer.Context, selector: SelectorArgument = None, topic: TopicOption = None) -> None:
    """Let the preferred replicas lead again, where they are in sync; of these brokers and topics, or of all.

    Example: bdops kafka leaders elect prod/kafka --topic 'orders*' --dry-run
    """
    from bdops.components.kafka.facts.leaders import matching_partitions
    from bdops.components.kafka.operations.restart import elect_targets

    _change(
        ctx, "kafka leaders elect", selector, lambda c, names: elect_targets(c, names, matching_partitions(c, topic))
    )


@leaders_app.command("move-away")
def move_away(
    ctx: typer.Context,
    broker: Annotated[str, typer.Argument(metavar="BROKER", help="Which: node3, prod/kafka/node3.")],
) -> None:
    """Move all leaderships of a broker to other in-sync replicas, which are the preferred ones from then on.

    A restart does so by itself, and takes it back. The order of replicas until now goes to the job's journal
    (`bdops jobs show`). Example: bdops kafka leaders move-away node3 --reason 'its disk is slow'
    """
    from bdops.components.kafka.operations.restart import move_away_targets

    _change(ctx, "kafka leaders move-away", broker, move_away_targets)


def _change(
    ctx: typer.Context,
    command: str,
    selector: str | None,
    targets: Callable[[KafkaView, Collection[str]], tuple[Target, ...]],
) -> None:
    """Carry out what `targets` makes of the cluster as it is now."""
    from bdops.cli.rolling import plan_and_run

    def of_state(driver: Driver[Any], state: Any, names: Collection[str]) -> tuple[Target, ...]:
        from bdops.components.kafka.operations.driver import KafkaDriver

        assert isinstance(driver, KafkaDriver)
        return targets(driver.cluster(state), names)

    plan_and_run(get_session(ctx), "kafka", selector, of_state, command=command)
