"""bdops kafka rebalance, drain, add, set-replication, leaders balance, disks, explain: plans of reassignments.

Each command is what was asked for, a plan, a report, and, of a live cluster, a job that carries it out.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.rolling import accepted_risks
from bdops.cli.session import Session, get_session
from bdops.components.kafka.commands.moves import Last, carry_out_disks, carry_out_moves
from bdops.components.kafka.commands.options import DISKS, EVEN, LEADERS, MOVES, takes

if TYPE_CHECKING:
    from bdops.components.kafka.operations.planner.files import Loaded
    from bdops.components.kafka.operations.planner.request import Asked

BrokersArgument = Annotated[
    list[str], typer.Argument(metavar="BROKER...", help="Numbers, ranges or names: 7, 3-5, node2, 1,4.")
]


def register(app: App, leaders_app: App) -> None:
    """Give `bdops kafka` the planning commands."""

    @app.command()
    @takes(MOVES | EVEN | {"topic_spread", "survive_loss", "brokers", "layout_out", "only_if_worse_than"})
    def rebalance(ctx: typer.Context, asked: Asked) -> None:
        """Even out the brokers with the fewest bytes moved: prints the moves, the proven lower bound and the gap.

        Evens out bytes, or counts where there are hardly any, unless `--balance` says otherwise.

        Example: bdops kafka rebalance --balance bytes --tolerance 5% --max-move 500GB --plan-out plan.json --dry-run
        """
        plan(get_session(ctx), asked)

    @app.command()
    @takes(MOVES | EVEN | {"to"})
    def drain(ctx: typer.Context, broker: BrokersArgument, asked: Asked) -> None:
        """Empty brokers, with the fewest bytes moved; with `--balance` the others are evened out as well.

        Example: bdops kafka drain 7 --state now.json --plan-out plan.json
        """
        plan(get_session(ctx), replace(asked, drain=broker))

    @app.command()
    @takes(MOVES | EVEN)
    def add(ctx: typer.Context, broker: BrokersArgument, asked: Asked) -> None:
        """Give new brokers their share of replicas and leaders.

        Those named must be registered, or be new to the file that is planned from.

        Example: bdops kafka add 21-25 --state now.json --racks racks.yaml
        """
        plan(get_session(ctx), replace(asked, add=broker))

    @app.command("set-replication")
    @takes(MOVES | {"to"})
    def set_replication(
        ctx: typer.Context,
        factor: Annotated[int, typer.Argument(metavar="N", min=1, help="Copies of each partition.")],
        topic: Annotated[
            list[str], typer.Option("--topic", metavar="PATTERN", help="Topics like this. May be repeated.")
        ],
        asked: Asked,
    ) -> None:
        """Change the replication factor of topics; the other topics stay as they are.

        Example: bdops kafka set-replication 3 --topic 'orders*' --state now.json
        """
        plan(get_session(ctx), replace(asked, factor=factor, topic=topic))

    @leaders_app.command("balance")
    @takes(LEADERS)
    def balance_leaders(ctx: typer.Context, asked: Asked) -> None:
        """Even out who leads, with the fewest leader changes; no replica moves.

        Example: bdops kafka leaders balance --tolerance 10% --state now.json
        """
        plan(get_session(ctx), replace(asked, balance=("leaders",), leaders_only=True))

    @app.command()
    @takes(DISKS)
    def disks(ctx: typer.Context, asked: Asked) -> None:
        """Even out the log directories of each broker (JBOD), with the fewest bytes moved; no broker gets anything new.

        It cannot empty a directory. To take a disk out: `bdops kafka drain BROKER`, stop the broker, change
        `log.dirs`, start it, then `bdops kafka add BROKER`.

        Example: bdops kafka disks --tolerance 5% --state now.json
        """
        from bdops.cli.review import present_plan
        from bdops.components.kafka.operations.planner.disks import propose_disks
        from bdops.components.kafka.operations.planner.report import disks_report
        from bdops.components.kafka.operations.planner.request import request_of

        session = get_session(ctx)
        asked = replace(asked, balance=("bytes",))
        loaded = layout(session, asked)
        found = propose_disks(loaded.layout, request_of(loaded, asked), loaded.cordoned_dirs)
        present_plan(
            session,
            disks_report(found, rate_bytes_per_s=asked.rate, warnings=loaded.warnings),
            partial(carry_out_disks, session, found, asked) if found.moves and not asked.state else None,
            consequences=["each broker copies between its own disks: clients may see more latency meanwhile"],
            pending=bool(found.moves) and asked.detailed_exitcode,
        )

    @app.command(reads=True)
    def explain(
        ctx: typer.Context,
        file: Annotated[Path, typer.Argument(metavar="PLAN", help="A file that --plan-out wrote.")],
        partition: Annotated[str, typer.Argument(metavar="TOPIC-PARTITION", help="Which: orders-3.")],
    ) -> None:
        """Why a plan moves a partition's replicas or its leader: what is wrong where it is, why it goes where it goes.

        Example: bdops kafka explain plan.json orders-3
        """
        from bdops.components.kafka.operations.planner.explain import explain as explained
        from bdops.components.kafka.operations.planner.plan_file import read_plan

        get_session(ctx).show(explained(read_plan(file), partition))


def layout(session: Session, asked: Asked) -> Loaded:
    """What is planned from: a file, or the cluster as it is now."""
    from bdops.components.kafka.operations.planner.from_state import PLANNER_READINGS
    from bdops.components.kafka.operations.planner.request import layout_asked_for

    return layout_asked_for(asked, lambda: session.state("kafka", None, None, PLANNER_READINGS))


def plan(session: Session, asked: Asked, last: Last | None = None) -> None:
    """Plan, write the files asked for, show the report; then carry it out, if it is of a live cluster.

    `last` makes targets that come after the moves, and are carried out where nothing has to move as well.
    """
    from bdops.cli.review import present_plan
    from bdops.components.kafka.operations.planner.plan_file import write_files
    from bdops.components.kafka.operations.planner.report import even_enough_report, plan_report
    from bdops.components.kafka.operations.planner.request import imbalance_of, planned
    from bdops.components.kafka.operations.reassign.planned import describe_consequences

    accepted = accepted_risks(["kafka"], asked.accept_risk)
    loaded = layout(session, asked)
    limit = asked.only_if_worse_than
    if limit is not None and (now := imbalance_of(loaded, asked)) <= limit:
        session.show(even_enough_report(now, limit))
        return
    found, curve = planned(loaded, asked)
    for told in write_files(found, asked, command=session.command, cordoned_dirs=loaded.cordoned_dirs):
        session.say(told)
    if session.dry_run and not asked.state:
        from bdops.cli.job_runner import paused_jobs

        if asked.plan_out:
            # One file serves `explain` and `jobs start`.
            session.plan_path, session.plan_beside = asked.plan_out, asked.plan_out.read_bytes()
        for words in paused_jobs(found.layout.cluster):
            session.say(f"paused job {words}")
    to_do = len(found.change.rows) > 0 or last is not None
    present_plan(
        session,
        plan_report(
            found,
            rate_bytes_per_s=asked.rate,
            warnings=loaded.warnings,
            moves=session.verbose > 0,
            curve=curve,
        ),
        partial(carry_out_moves, session, found, asked, accepted, last) if to_do and not asked.state else None,
        consequences=describe_consequences(found, asked.throttle),
        pending=to_do and asked.detailed_exitcode,
        whole=last is not None,
    )
