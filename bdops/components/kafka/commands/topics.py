"""`bdops kafka topics`: the list of them, and topics as a file: export, diff, apply."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, DetailedExitcode
from bdops.cli.session import get_session
from bdops.components.kafka.commands.data_loss import carry_out_at_a_loss
from bdops.core.units import format_list
from bdops.errors import ConfigError, ConfigErrors, ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.components.kafka.operations.topics.file import TopicSpec

app = App(cls=OwnCommandGroup, help="Topics: list them, or keep them in a file (export, diff, apply).")

TopicOption = Annotated[
    str | None, typer.Option("--topic", metavar="PATTERN", help="Only topics like this: orders, 'log-*'.")
]
UnderReplicated = Annotated[bool, typer.Option("--under-replicated", help="Only where a replica is not in sync.")]
File = Annotated[
    Path | None, typer.Argument(metavar="[FILE]", help="Topics in YAML, as `bdops kafka topics export` prints.")
]
FileOption = Annotated[Path | None, typer.Option("--file", "-f", metavar="FILE", help="The same, as an option.")]


@app.command(reads=True)
def topics(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    state: StateOption = None,
    topic: TopicOption = None,
    under_replicated: UnderReplicated = False,
    by_size: Annotated[bool, typer.Option("--by-size", help="Show the largest first.")] = False,
) -> None:
    """Every topic with its partitions, replicas, minimum in sync, and size.

    `bdops kafka topics export`, `diff` and `apply` keep topics in a file.

    Example: bdops kafka topics --by-size
    """
    from bdops.components.kafka.views import lists

    session = get_session(ctx)
    found = session.state("kafka", selector, state, lists.PARTITION_FIELDS)
    session.show(lists.topics(found, under_replicated_only=under_replicated, by_size=by_size, topic=topic))


@app.command(reads=True)
def export(ctx: typer.Context, topic: TopicOption = None) -> None:
    """Print the topics with their partitions, replicas and own settings, as a file for `diff` and `apply`.

    Example: bdops kafka topics export --topic 'orders*'
    """
    from bdops.components.kafka.operations.topics.collect import export_topics
    from bdops.components.kafka.operations.topics.file import as_data, as_text
    from bdops.core.report import Column, Report, Table

    session = get_session(ctx)
    found = export_topics(session.deployment("kafka", None), topic, session.timeout_s)
    if session.output in ("table", "yaml"):
        sys.stdout.write(as_text(found))
    else:
        rows = [{"topic": name, **body} for name, body in as_data(found)["topics"].items()]
        session.show(Report(tables=(Table(name="topics", columns=(Column("topic"),), rows=rows),)))


@app.command(reads=True)
def diff(
    ctx: typer.Context,
    file: File = None,
    file_option: FileOption = None,
    whole: Annotated[bool, typer.Option("--all", help="A topic that the file lacks is a difference too.")] = False,
    detailed_exitcode: Annotated[
        bool, typer.Option("--detailed-exitcode", help="Exit 6 when anything differs.")
    ] = False,
) -> None:
    """How the cluster's topics differ from a file, and what `apply` would do about each difference.

    Example: bdops kafka topics diff topics.yaml --detailed-exitcode
    """
    from bdops.components.kafka.operations.topics import collect

    session, wanted = get_session(ctx), _loaded(file, file_option)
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
    """Create topics, add partitions and change settings as a file says. Nothing is deleted that is not named.

    `bdops jobs undo` puts the settings back. Example: bdops kafka topics apply topics.yaml --dry-run
    """
    from bdops.components.kafka.operations.topics.apply import plan_apply

    session, wanted, doomed = get_session(ctx), _loaded(file, file_option), sorted(set(delete or ()))
    carry_out_at_a_loss(
        session,
        lambda deployment, _: plan_apply(deployment, wanted, doomed, session.say),
        topics=doomed,
        loss=f"This deletes {format_list(doomed)}, with all records.",
        risks=accept_risk,
        detailed_exitcode=detailed_exitcode,
    )


def _loaded(argument: Path | None, option: Path | None) -> dict[str, TopicSpec]:
    """Raises UsageError unless just one is given, ConfigError (TOPICS_INVALID) with file and line."""
    from bdops.components.kafka.operations.topics.file import invalid, parse_topics_file
    from bdops.user_files.yaml_data import origin_of
    from bdops.user_files.yaml_source import parse_yaml, read_text

    file = argument or option
    if file is None or (argument and option):
        raise UsageError("name one file of topics", hint="`bdops kafka topics export` prints one")
    problems: list[ConfigError] = []
    try:
        data = parse_yaml(read_text(file, "the file of topics"), str(file), problems)
    except ConfigError as e:
        problems.append(e)
    if problems:
        raise ConfigErrors([invalid(e.message, e.where or str(file), e.hint) for e in problems])
    return parse_topics_file(data, lambda path: str(origin_of(data, path) or file))
