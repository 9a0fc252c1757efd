"""The planning commands: rebalance, drain, add, set-replication, leaders balance, disks and explain.

Each builds a plan and reports it. For a live cluster it then runs the plan as a job.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.help import Task
from bdops.cli.rolling import accepted_risks
from bdops.cli.session import Session, get_session
from bdops.components.kafka.commands.moves import FinalTargets, run_dir_moves, run_moves
from bdops.components.kafka.commands.options import BALANCE, DISKS, LEADERS, MOVES, with_options

if TYPE_CHECKING:
    from bdops.components.kafka.operations.planner.files import LoadedLayout
    from bdops.components.kafka.operations.planner.request import PlanOptions

BrokersArgument = Annotated[
    list[str], typer.Argument(metavar="BROKER...", help="IDs, ranges or names: 7, 3-5, node2, 1,4.")
]


def register(app: App, leaders_app: App) -> None:

    @app.command(task=Task.MOVE)
    @with_options(MOVES | BALANCE | {"topic_spread", "survive_loss", "brokers", "layout_out", "only_if_worse_than"})
    def rebalance(ctx: typer.Context, options: PlanOptions) -> None:
        """Balance the brokers, moving the fewest bytes.

        By default this balances bytes, or replica counts if there is little data. The plan shows a lower bound on what
        must move. Add -v for every move and the solver's details.

        Example: bdops kafka rebalance --balance bytes --tolerance 5% --max-move 500GB --plan-out plan.json --dry-run
        """
        plan_and_move(get_session(ctx), options)

    @app.command(task=Task.MOVE)
    @with_options(MOVES | BALANCE | {"to"})
    def drain(ctx: typer.Context, broker: BrokersArgument, options: PlanOptions) -> None:
        """Move all replicas off some brokers.

        This moves the fewest bytes. With `--balance` it also balances the other brokers.

        Example: bdops kafka drain 7 --state now.json --plan-out plan.json
        """
        plan_and_move(get_session(ctx), replace(options, drain=broker))

    @app.command(task=Task.MOVE)
    @with_options(MOVES | BALANCE)
    def add(ctx: typer.Context, broker: BrokersArgument, options: PlanOptions) -> None:
        """Give new brokers their share of replicas and leaders.

        The brokers must be registered, unless you plan from a file.

        Example: bdops kafka add 21-25 --state now.json --racks racks.yaml
        """
        plan_and_move(get_session(ctx), replace(options, add=broker))

    @app.command("set-replication", task=Task.MOVE)
    @with_options(MOVES | {"to"})
    def set_replication(
        ctx: typer.Context,
        factor: Annotated[int, typer.Argument(metavar="N", min=1, help="The new replication factor.")],
        topic: Annotated[
            list[str], typer.Option("--topic", metavar="PATTERN", help="The topics to change. May be repeated.")
        ],
        options: PlanOptions,
    ) -> None:
        """Change the replication factor of topics.

        Example: bdops kafka set-replication 3 --topic 'orders*' --state now.json
        """
        plan_and_move(get_session(ctx), replace(options, factor=factor, topic=topic))

    @leaders_app.command("balance")
    @with_options(LEADERS)
    def balance_leaders(ctx: typer.Context, options: PlanOptions) -> None:
        """Balance the leaders without moving any data.

        Example: bdops kafka leaders balance --tolerance 10% --state now.json
        """
        plan_and_move(get_session(ctx), replace(options, balance=("leaders",), leaders_only=True))

    @app.command(task=Task.MOVE)
    @with_options(DISKS)
    def disks(ctx: typer.Context, options: PlanOptions) -> None:
        """Balance the log directories within each broker.

        This cannot empty a directory. To remove a disk, run `bdops kafka drain BROKER`, stop the broker, change
        `log.dirs`, start it, and run `bdops kafka add BROKER`.

        Example: bdops kafka disks --tolerance 5% --state now.json
        """
        from bdops.cli.review import present_plan
        from bdops.components.kafka.operations.planner.disks import propose_disks
        from bdops.components.kafka.operations.planner.report import disks_report
        from bdops.components.kafka.operations.planner.request import build_request

        session = get_session(ctx)
        options = replace(options, balance=("bytes",))
        loaded = load_input(session, options)
        proposal = propose_disks(loaded.layout, build_request(loaded, options), loaded.cordoned_dirs)
        present_plan(
            session,
            disks_report(
                proposal, rate_bytes_per_s=options.rate, warnings=loaded.warnings, verbose=session.verbose > 0
            ),
            partial(run_dir_moves, session, proposal, options) if proposal.moves and not options.state else None,
            consequences=["each broker copies between its own disks: clients may see more latency meanwhile"],
            pending=bool(proposal.moves) and options.detailed_exitcode,
        )

    @app.command(reads=True, task=Task.MOVE)
    def explain(
        ctx: typer.Context,
        file: Annotated[Path, typer.Argument(metavar="PLAN", help="A file that --plan-out wrote.")],
        partition: Annotated[str, typer.Argument(metavar="TOPIC-PARTITION", help="The partition: orders-3.")],
    ) -> None:
        """Explain why a plan moves a partition.

        Example: bdops kafka explain plan.json orders-3
        """
        from bdops.components.kafka.operations.planner.explain import explain as explain_move
        from bdops.components.kafka.operations.planner.plan_file import read_plan

        get_session(ctx).show(explain_move(read_plan(file), partition))


def load_input(session: Session, options: PlanOptions) -> LoadedLayout:
    """Load the layout from the file or the cluster."""
    from bdops.components.kafka.operations.planner.from_state import PLANNER_FIELDS
    from bdops.components.kafka.operations.planner.request import load_layout

    return load_layout(options, lambda: session.state("kafka", None, None, PLANNER_FIELDS))


def plan_and_move(session: Session, options: PlanOptions, last: FinalTargets | None = None) -> None:
    """Plan, write the requested files and show the report. For a live cluster, run the plan.

    `last` builds targets that follow the moves, and that run even if nothing has to move.
    """
    from bdops.cli.review import present_plan
    from bdops.components.kafka.operations.planner.plan_file import write_files
    from bdops.components.kafka.operations.planner.report import plan_report, within_limit_report
    from bdops.components.kafka.operations.planner.request import current_imbalance, make_plan
    from bdops.components.kafka.operations.reassign.planned import describe_consequences

    accepted = accepted_risks(["kafka"], options.accept_risk)
    loaded = load_input(session, options)
    limit = options.only_if_worse_than
    if limit is not None and (imbalance := current_imbalance(loaded, options)) <= limit:
        session.show(within_limit_report(imbalance, limit))
        return
    proposal, curve = make_plan(loaded, options)
    for message in write_files(proposal, options, command=session.command, cordoned_dirs=loaded.cordoned_dirs):
        session.say(message)
    if session.dry_run and not options.state:
        from bdops.cli.job_runner import paused_jobs

        if options.plan_out:
            # One file serves `explain` and `jobs start`.
            session.plan_path, session.plan_beside = options.plan_out, options.plan_out.read_bytes()
        for job in paused_jobs(proposal.layout.cluster):
            session.say(f"paused job {job}")
    has_work = len(proposal.change.rows) > 0 or last is not None
    present_plan(
        session,
        plan_report(
            proposal,
            rate_bytes_per_s=options.rate,
            warnings=loaded.warnings,
            verbose=session.verbose > 0,
            curve=curve,
        ),
        partial(run_moves, session, proposal, options, accepted, last) if has_work and not options.state else None,
        consequences=describe_consequences(proposal, options.throttle),
        pending=has_work and options.detailed_exitcode,
        whole=last is not None,
    )
