"""The `bdops kafka` command group, with its status, list and leader commands."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.component import component_app, show_report
from bdops.cli.help import Task
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session
from bdops.cli.upgrade import add_upgrade
from bdops.components.kafka.commands import (
    consumers,
    decommission,
    elections,
    offsets,
    rebalance,
    settings,
    snapshots,
    topics,
    transactions,
    voters,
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
    "voters add": "changes",
    "voters remove": "changes",
    "voters replace": "changes",
    "reset-offsets": "changes",
    "delete-offsets": "changes",
    "groups": "reads",
    "lag": "reads",
    "members": "reads",
    "log-dirs": "reads",
}
"""The Kafka-specific commands that playbooks may call, and whether each changes the cluster."""
COMPLETIONS = {"WHERE": "earliest|latest", "--balance": "count|bytes|leaders|bytes-in"}
"""The shell completions of Kafka-specific metavars and options."""
leaders_app = App(help="Elect, balance or move partition leaders.", task=Task.MOVE)
app.add_typer(leaders_app, name="leaders")
rebalance.register(app, leaders_app)
decommission.register(app)
offsets.register(app)
consumers.register(app)
elections.register(leaders_app)
snapshots.register(app)
settings.register(app)
add_upgrade(app, "kafka", "4.3", finalizes=True)
app.add_typer(topics.app, name="topics")
app.add_typer(transactions.app, name="transactions")
app.add_typer(voters.app, name="voters")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show brokers, controllers and partition counts.

    Example: bdops kafka status prod/kafka
    """
    from bdops.components.kafka.views import lists

    show_report(ctx, "kafka", selector, state, lists.STATUS_FIELDS, lists.status)


@app.command(reads=True)
def partitions(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    topic: TopicOption = None,
    under_replicated: UnderReplicated = False,
    offline: Annotated[bool, typer.Option("--offline", help="Show only partitions without a leader.")] = False,
    under_min_isr: Annotated[
        bool, typer.Option("--under-min-isr", help="Show only partitions that reject writes.")
    ] = False,
    at_min_isr: Annotated[
        bool, typer.Option("--at-min-isr", help="Show only partitions where one more failure stops writes.")
    ] = False,
    off_preferred: Annotated[
        bool, typer.Option("--off-preferred", help="Show only partitions that are not led by their first replica.")
    ] = False,
    reassigning: Annotated[
        bool, typer.Option("--reassigning", help="Show only partitions that are being moved.")
    ] = False,
) -> None:
    """List partitions with their leader, replicas and ISR.

    Several filters list the partitions that meet any of them.

    Example: bdops kafka partitions --under-replicated --offline
    """
    from bdops.components.kafka.views import lists

    filters = {
        "under_replicated": under_replicated,
        "offline": offline,
        "under_min_isr": under_min_isr,
        "at_min_isr": at_min_isr,
        "off_preferred": off_preferred,
        "reassigning": reassigning,
    }
    session = get_session(ctx)
    collected = session.state("kafka", selector, state, lists.PARTITION_FIELDS)
    session.show(lists.partitions(collected, wanted=[name for name, on in filters.items() if on], topic=topic))


@app.command(reads=True)
def groups(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    group: Annotated[
        str | None, typer.Option("--group", metavar="PATTERN", help="Show only groups that match.")
    ] = None,
    lagging: Annotated[bool, typer.Option("--lagging", help="Show only groups that have lag.")] = False,
    each_partition: Annotated[bool, typer.Option("--partitions", help="Show one row for each partition.")] = False,
) -> None:
    """List consumer groups with their lag and condition.

    The main conditions are ok, lagging, rewound, stalled and stopped.

    Example: bdops kafka groups --lagging --partitions
    """
    from bdops.components.kafka.views import lists

    session = get_session(ctx)
    collected = session.state("kafka", selector, state, lists.GROUP_FIELDS)
    session.show(lists.groups(collected, lagging=lagging, group=group, each_partition=each_partition))


@app.command("log-dirs", reads=True)
def log_dirs(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    offline: Annotated[bool, typer.Option("--offline", help="Show only offline log directories.")] = False,
) -> None:
    """List log directories and their disk usage.

    Example: bdops kafka log-dirs prod/kafka
    """
    from bdops.components.kafka.views import lists

    show_report(ctx, "kafka", selector, state, lists.LOG_DIR_FIELDS, lists.log_dirs, offline=offline)


@leaders_app.command()
def elect(ctx: typer.Context, selector: SelectorArgument = None, topic: TopicOption = None) -> None:
    """Elect the preferred leaders that are in sync.

    A selector or --topic limits the election to some brokers or topics.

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
    broker: Annotated[str, typer.Argument(metavar="BROKER", help="The broker: node3, prod/kafka/node3.")],
) -> None:
    """Move all leadership away from a broker permanently.

    The new leaders become the preferred ones. `bdops jobs show` displays the previous replica order. A rolling restart
    does not need this, because it moves leadership away and back itself.

    Example: bdops kafka leaders move-away node3 --reason 'its disk is slow'
    """
    from bdops.components.kafka.operations.restart import move_away_targets

    _change(ctx, "kafka leaders move-away", broker, move_away_targets)


def _change(
    ctx: typer.Context,
    command: str,
    selector: str | None,
    targets: Callable[[KafkaView, Collection[str]], tuple[Target, ...]],
) -> None:
    """Plan and run the targets that `targets` builds from the current cluster."""
    from bdops.cli.rolling import plan_and_run

    def plan_targets(driver: Driver[Any], state: Any, names: Collection[str]) -> tuple[Target, ...]:
        from bdops.components.kafka.operations.driver import KafkaDriver

        assert isinstance(driver, KafkaDriver)
        return targets(driver.cluster(state), names)

    plan_and_run(get_session(ctx), "kafka", selector, plan_targets, command=command)
