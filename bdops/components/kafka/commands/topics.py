"""The `bdops kafka topics` commands."""

from __future__ import annotations

import sys
from collections.abc import Sequence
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
    from bdops.components.kafka.operations.access.file import Access
    from bdops.components.kafka.operations.topics.file import TopicSpec

app = App(cls=OwnCommandGroup, help="List topics, or manage topics and ACLs with a file.")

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
def export(
    ctx: typer.Context,
    topic: TopicOption = None,
    acls: Annotated[bool, typer.Option("--acls", help="Add the ACLs. With --topic, only those topics' own.")] = False,
    quotas: Annotated[bool, typer.Option("--quotas", help="Add the client quotas.")] = False,
) -> None:
    """Print the topics and their settings as a file.

    `diff` and `apply` read this format.

    Example: bdops kafka topics export --topic 'orders*'
    """
    from dataclasses import replace

    from bdops.components.kafka.operations.access.collect import read_access
    from bdops.components.kafka.operations.access.file import access_data
    from bdops.components.kafka.operations.topics.collect import export_topics
    from bdops.components.kafka.operations.topics.file import as_data, as_text
    from bdops.components.kafka.snapshots.selection import Selection
    from bdops.core.report import Column, Report, Table

    session = get_session(ctx)
    deployment = session.deployment("kafka", None)
    specs = export_topics(deployment, topic, session.timeout_s)
    access = read_access(deployment, session.timeout_s, acls=acls, quotas=quotas)
    if access.acls:
        access = replace(access, acls={t: acl for t, acl in access.acls.items() if Selection(topic=topic).has_acl(acl)})
    sections = access_data(access)
    if session.output in ("table", "yaml"):
        sys.stdout.write(as_text(specs, sections))
    else:
        rows = [{"topic": name, **body} for name, body in as_data(specs)["topics"].items()]
        table = Table(name="topics", columns=(Column("topic"),), rows=rows)
        session.show(Report(facts=sections, tables=(table,)))


@app.command(reads=True)
def diff(
    ctx: typer.Context,
    file: File = None,
    file_option: FileOption = None,
    whole: Annotated[bool, typer.Option("--all", help="Also report what the file's sections lack.")] = False,
    detailed_exitcode: Annotated[
        bool, typer.Option("--detailed-exitcode", help="Exit 6 when anything differs.")
    ] = False,
) -> None:
    """Compare topics, ACLs and quotas with a file.

    The result shows what `apply` would do about each difference.

    Example: bdops kafka topics diff topics.yaml --detailed-exitcode
    """
    from bdops.components.kafka.operations.access.collect import read_access
    from bdops.components.kafka.operations.access.difference import with_access
    from bdops.components.kafka.operations.topics import collect
    from bdops.core.report import Report

    session, (wanted, access) = get_session(ctx), _read_topics_file(file, file_option)
    deployment = session.deployment("kafka", None)
    report = Report() if wanted is None else collect.diff(deployment, wanted, session.timeout_s, whole=whole)
    live = read_access(deployment, session.timeout_s, acls=access.acls is not None, quotas=access.quotas is not None)
    report = with_access(report, access, live, whole=whole)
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
        typer.Option(
            "--delete",
            metavar="TOPIC",
            help="Delete this topic, or the ACLs in acl=PATTERN, which the file lacks. May be repeated.",
        ),
    ] = None,
    accept_risk: AcceptRisk = None,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """Make topics, ACLs and quotas match a file.

    This deletes only what --delete names. `bdops jobs undo` restores the previous settings, ACLs and quotas.

    Example: bdops kafka topics apply topics.yaml --dry-run
    """
    from bdops.components.kafka.operations.access.apply import plan_apply as plan_access
    from bdops.components.kafka.operations.topics.apply import plan_apply

    session, (wanted, access) = get_session(ctx), _read_topics_file(file, file_option)
    # A topic's name cannot contain `=`.
    to_delete = sorted({word for word in delete or () if not word.startswith("acl=")})
    acls = [word.removeprefix("acl=") for word in delete or () if word not in to_delete]
    run_with_loss(
        session,
        lambda deployment, _: (
            plan_apply(deployment, wanted or {}, to_delete, session.say)
            + plan_access(deployment, access, acls, session.say)
        ),
        topics=to_delete,
        loss=f"This deletes {format_list(to_delete)}, with all records.",
        risks=accept_risk,
        detailed_exitcode=detailed_exitcode,
    )


def _read_topics_file(argument: Path | None, option: Path | None) -> tuple[dict[str, TopicSpec] | None, Access]:
    """Return the file's topics, which are None without that section, and its ACLs and quotas.

    Raises UsageError unless exactly one file is given, or ConfigError (TOPICS_INVALID).
    """
    from bdops.components.kafka.operations.access.file import parse_access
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

    def where(path: Sequence[str | int]) -> str:
        return str(origin_of(data, path) or file)

    specs = parse_topics_file(data, where)
    return specs if "topics" in data else None, parse_access(data, where)
