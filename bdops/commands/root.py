"""The root command. It knows only the names of its subcommands, and imports a module when its command is called."""

from __future__ import annotations

from difflib import get_close_matches
from importlib import import_module
from typing import Annotated, Any, cast

import typer

from bdops import __version__
from bdops.cli.application import App, Group
from bdops.cli.help import parameter_sections, write_sections
from bdops.errors import UsageError
from bdops.registry import COMPONENTS, commands

SECTIONS: dict[str, dict[str, str]] = {
    "Find out what is wrong": {
        "check": "Check the health of all or selected clusters.",
        "watch": "Watch clusters and jobs live.",
        "why": "Find the cause of a problem.",
        "changes": "Show recent changes on one timeline.",
        "logs": "Show or follow server logs.",
    },
    "Operate one system": {name: f"Operate {title}." for name, title in COMPONENTS.items()}
    | {
        "zk": "ZooKeeper: status, rolling restart, snapshot, members.",
        "kafka": "Kafka: status, rolling restart, rebalance, snapshot.",
        "hdfs": "HDFS: blocks, rolling restart, rebalance, snapshot.",
        "es": "Elasticsearch: rolling restart, rebalance, snapshot.",
        "yarn": "YARN: status, queues, rolling restart, drain.",
        "hive": "Hive: status, query advice, rolling restart, snapshot.",
        "flink": "Flink: status, jobs, rolling restart, savepoint.",
        "trino": "Trino: status, queries, rolling restart.",
        "doris": "Doris: status, checks, tablets (read-only).",
    },
    "Run and repair jobs": {
        "jobs": "List, resume, abort or undo jobs.",
        "doctor": "Test connections, or clean up after interrupted jobs.",
        "run": "Run a playbook as one job.",
    },
    "Work on hosts": {
        "ssh": "Open a shell on a host.",
        "exec": "Run a command on hosts.",
        "push": "Copy a file to hosts.",
        "pull": "Copy a file from hosts.",
        "host": "Restart, drain, patch or reboot whole hosts.",
    },
    "Set up and learn": {
        "cron": "Schedule checks and other commands with cron.",
        "completion": "Print a shell completion script.",
        "docs": "Read the manual, or print an example file.",
        "inventory": "Create, validate and inspect the inventory.",
        "lab": "Run real test clusters on this machine.",
    },
}
COMMANDS: dict[str, str] = {name: text for section in SECTIONS.values() for name, text in section.items()}

HELP = """Operate Kafka, HDFS, Elasticsearch, ZooKeeper, YARN, Hive, Flink, Trino and Doris clusters.

\b
Common tasks:
  Check health            bdops check
  Rolling restart         bdops kafka restart --dry-run
  Rebalance data          bdops kafka rebalance --dry-run
  Under-replicated data   bdops hdfs blocks --under-replicated
  Snapshot and restore    bdops es snapshot --help
  Monitor from cron       bdops cron install --help
"""

SYSTEMS_BY_VERB: dict[str, tuple[str, ...]] = {
    "status": ("kafka", "hdfs", "es", "zk", "yarn", "hive", "flink", "trino", "doris"),
    "restart": ("kafka", "hdfs", "es", "zk", "yarn", "hive", "flink", "trino", "host"),
    "rebalance": ("kafka", "hdfs", "es"),
    "snapshot": ("kafka", "hdfs", "es", "zk", "hive", "flink"),
    "upgrade": ("kafka", "hdfs", "es", "zk"),
}
"""The verbs that users try without a system, and the systems that have them."""


def load_app(command: str) -> App:
    """Import and return the application of a top-level command."""
    module = commands(command) if command in (*COMPONENTS, "host") else import_module(f"bdops.commands.{command}")
    return cast(App, module.app)


class LazyGroup(Group):
    """A group that imports and builds only the command that is called."""

    def list_commands(self, ctx: Any) -> list[str]:
        return list(COMMANDS)

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        if cmd_name not in COMMANDS:
            return None
        if cmd_name not in self.commands:
            command = typer.main.get_command(load_app(cmd_name))
            command.name = cmd_name
            self.commands[cmd_name] = command
        return self.commands[cmd_name]

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        if args and not args[0].startswith("-"):
            require_command(args[0], args[1:])
        if args[1:] and args[0] in COMPONENTS and (narrowed := load_app(args[0]).narrowed_to(args[1])):
            group = typer.main.get_group(narrowed)
            group.name = args[0]
            return args[0], group, args[1:]
        return super().resolve_command(ctx, args)

    def format_options(self, ctx: Any, formatter: Any) -> None:
        write_sections(formatter, {heading: list(section.items()) for heading, section in SECTIONS.items()})
        write_sections(formatter, parameter_sections(self.get_params(ctx), ctx))


def require_command(word: str, rest: list[str] | None = None) -> None:
    """Raise UsageError, with the command that was probably meant, if `word` is not a top-level command."""
    if word in COMMANDS:
        return
    if systems := SYSTEMS_BY_VERB.get(word):
        named = (part for argument in rest or () for part in argument.split("/") if part in systems)
        raise UsageError(
            f"`{word}` needs a system first: {', '.join(systems)}",
            hint=f"Run `bdops {next(named, systems[0])} {word} --help`.",
        )
    likely = get_close_matches(word, COMMANDS, n=1)
    hint = f"Did you mean `bdops {likely[0]}`?" if likely else "See `bdops --help`."
    raise UsageError(f"there is no command {word!r}", hint=hint)


app = App(cls=LazyGroup, help=HELP)


def _print_version(value: bool) -> None:
    if value:
        print(f"bdops {__version__}")
        raise typer.Exit


@app.callback()
def _root(
    version: Annotated[
        bool, typer.Option("--version", help="Print the version.", is_eager=True, callback=_print_version)
    ] = False,
) -> None:
    pass


def root_command() -> Any:
    """Return the root of the command tree. Its subcommands are not imported yet."""
    return typer.main.get_command(app)
