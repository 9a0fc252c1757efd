"""The `bdops kafka topics` commands."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, DetailedExitcode
from bdops.cli.session import get_session
from bdops.components.kafka.commands.data_loss import run_with_loss
from bdops.core.units import format_list
from bdops.errors import ConfigError, ConfigErrors, ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.components.kafka.operations.topics.file import TopicSpec

app = App(cls=OwnCommandGroup, help="List topics, or manage them with a file.")

TopicOption = Annotated[
    str | None, typer.Option("--topic", metavar="PATTERN", help="Include only topics that match: orders, 'log-*'.")
]
UnderReplicated = Annotated[
    bool, typer.Option("--under-replicated", help="Show only those with an out-of-sync replica.")
]
File = Annotated[
    Path | None, typer.Argument(metavar="[FILE]", help="A YAML file in the format of `bdops kafka topics export`.")
]
FileOption = Annotated[Path | None, typer.Option("--file", "-f", metavar="FILE", help="The file, as an option.")]


@app.command(reads=True)
def topics(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    topic: TopicOption = None,
    under_replicated: UnderReplicated = False,
    by_size: Annotated[bool, typer.Option("--by-size", help="Show the largest first.")] = False,
) -> None:
    """List topics with their partitions, replicas and size.

    `bdops kafka topics export`, `diff` and `apply` manage topics with a file.

    Example: bdops kafka topics --by-size
    """
    from bdops.components.kafka.views import lists

    session = get_session(ctx)
    collected = session.state("kafka", selector, state, lists.PARTITION_FIELDS)
    session.show(lists.topics(collected, under_replicated_only=under_replicated, by_size=by_size, topic=topic))


@app.command(reads=True)
def export(ctx: typer.Context, topic: TopicOption = None) -> None:
    """Print the topics and their settings as a file.

    `diff` and `apply` read this format.

    Example: bdops kafka topics export --topic 'orders*'
    """
    from bdops.components.kafka.operations.topics.collect import export_topics
    from bdops.components.kafka.operations.topics.file import as_data, as_text
    from bdops.core.report import Column, Report, Table

    session = get_session(ctx)
    specs = export_topics(session.deployment("kafka", None), topic, session.timeout_s)
    if session.output in ("table", "yaml"):
        sys.stdout.write(as_text(specs))
    else:
        rows = [{"topic": name, **body} for name, body in as_data(specs)["topics"].items()]
        session.show(Report(tables=(Table(name="topics", columns=(Column("topic"),), rows=rows),)))


@app.command(reads=True)
def diff(
    ctx: typer.Context,
    file: File = None,
    file_option: FileOption = None,
    whole: Annotated[bool, typer.Option("--all", help="Also report the topics that the file lacks.")] = False,
    detailed_exitcode: Annotated[
        bool, typer.Option("--detailed-exitcode", help="Exit 6 when anything differs.")
    ] = False,
) -> None:
    """Compare the cluster's topics with a file.

    The result shows what `apply` would do about each difference.

    Example: bdops kafka topics diff topics.yaml --detailed-exitcode
    """
    from bdops.components.kafka.operations.topics import collect

    session, wanted = get_session(ctx), _read_topics_file(file, file_option)
    report = collect.diff(session.deployment("kafka", None), wanted, session.timeout_s, whole=whole)
    session.show(report)
    if detailed_exitcode and report.status == "warning":
        session.exit_code = ExitCode.CHANGES_PENDING


@app.command()
def apply(
    ctx: typer.Context,
    file: File = None,
    file_option: FileOption = None,
    delete: Annotated[
        list[str] | None,
        typer.Option("--delete", metavar="TOPIC", help="Delete this topic, which the file lacks. May be repeated."),
    ] = None,
    accept_risk: AcceptRisk = None,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """Create and change topics to match a file.

    This deletes only what --delete names. `bdops jobs undo` restores the previous settings.

    Example: bdops kafka topics apply topics.yaml --dry-run
    """
    from bdops.components.kafka.operations.topics.apply import plan_apply

    session, wanted, to_delete = get_session(ctx), _read_topics_file(file, file_option), sorted(set(delete or ()))
    run_with_loss(
        session,
        lambda deployment, _: plan_apply(deployment, wanted, to_delete, session.say),
        topics=to_delete,
        loss=f"This deletes {format_list(to_delete)}, with all records.",
        risks=accept_risk,
        detailed_exitcode=detailed_exitcode,
    )


def _read_topics_file(argument: Path | None, option: Path | None) -> dict[str, TopicSpec]:
    """Read the topics file. Raises UsageError unless exactly one is given, or ConfigError (TOPICS_INVALID)."""
    from bdops.components.kafka.operations.topics.file import invalid, parse_topics_file
    from bdops.user_files.yaml_data import origin_of
    from bdops.user_files.yaml_source import parse_yaml, read_text

    file = argument or option
    if file is None or (argument and option):
        raise UsageError("name exactly one topics file", hint="Create one with `bdops kafka topics export`.")
    problems: list[ConfigError] = []
    try:
        data = parse_yaml(read_text(file, "the topics file"), str(file), problems)
    except ConfigError as e:
        problems.append(e)
    if problems:
        raise ConfigErrors([invalid(e.message, e.where or str(file), e.hint) for e in problems])
    return parse_topics_file(data, lambda path: str(origin_of(data, path) or file))
