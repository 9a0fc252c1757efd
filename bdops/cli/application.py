"""The Typer classes of bdops. They add the common options to every command, and lay out its help."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from copy import copy
from itertools import pairwise
from typing import Any

import typer
from typer.core import TyperCommand, TyperGroup

from bdops.cli.help import command_sections, metavar, parameter_sections, write_sections
from bdops.cli.options import common_params, require_in_range
from bdops.errors import ExitCode, OutputClosed, UsageError


def _hidden(param: Any) -> Any:
    hidden = copy(param)
    hidden.hidden = True
    return hidden


class _CommonOptions:
    """Adds the common options to a command or group, and stores their values in the session."""

    params: list[Any]
    hidden_options: frozenset[str] = frozenset()
    """Common options that have no effect here. They are still accepted, for scripts that always pass them."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        taken = {name for param in self.params for name in param.opts}
        common = (param for param in common_params() if not taken.intersection(param.opts))
        self.params = [*self.params, *(_hidden(p) if p.name in self.hidden_options else p for p in common)]

    def invoke(self, ctx: Any) -> Any:
        for param in self.params:
            require_in_range(ctx, param)
        session = ctx.find_root().obj
        for param in common_params():
            if value := ctx.params.pop(param.name, None):
                setattr(session, param.name, value)
                session.given.add(param.name)
        self.check_options(ctx, session)
        try:
            return super().invoke(ctx)  # type: ignore[misc]
        except BrokenPipeError:
            # Typer would exit with 1.
            raise OutputClosed from None
        except KeyboardInterrupt:
            # Typer would exit silently with 130, which a monitoring plugin must not do.
            raise typer.Abort from None

    def check_options(self, ctx: Any, session: Any) -> None:
        """Raise UsageError for a common option that this command cannot honor."""


class Command(_CommonOptions, TyperCommand):
    """A command that shows a plan before it changes anything."""

    read_only = False

    def collect_usage_pieces(self, ctx: Any) -> list[str]:
        return ["[OPTIONS]", *(metavar(param) for param in self.params if param.param_type_name == "argument")]

    def format_options(self, ctx: Any, formatter: Any) -> None:
        write_sections(formatter, parameter_sections(self.get_params(ctx), ctx))


class ReadOnlyCommand(Command):
    """A command that changes nothing on a cluster."""

    read_only = True
    hidden_options = frozenset({"yes", "dry_run", "reason", "alone", "plan_path"})


class ImmediateCommand(Command):
    """A command that changes something and has no plan to show first."""

    hidden_options = frozenset({"dry_run", "plan_path"})

    def check_options(self, ctx: Any, session: Any) -> None:
        if session.dry_run:
            raise UsageError(f"`{ctx.command_path}` has no dry run, so nothing was done", hint="Remove --dry-run.")


class Group(_CommonOptions, TyperGroup):
    """A group of commands. Without a command it prints its help and exits with a usage error."""

    @property
    def read_only(self) -> bool:
        return all(getattr(command, "read_only", False) for command in self.commands.values())

    def make_context(self, info_name: str | None, args: list[str], parent: Any = None, **extra: Any) -> Any:
        group = self
        if args and not args[0].startswith("-"):
            # No option precedes the command. Typer would import pydantic only to validate the absent ones.
            group = copy(self)
            group.params, group.add_help_option = [], False
        return TyperGroup.make_context(group, info_name, args, parent, **extra)

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        if not args and not ctx.resilient_parsing:
            print(ctx.get_help(), file=sys.stderr)
            raise typer.Exit(ExitCode.USAGE)
        return super().parse_args(ctx, args)

    def format_options(self, ctx: Any, formatter: Any) -> None:
        self.format_commands(ctx, formatter)
        formatter.write_paragraph()
        formatter.write_text(f"Run `{ctx.command_path} COMMAND --help` for a command's options and an example.")

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        write_sections(formatter, command_sections([cmd for cmd in self.commands.values() if not cmd.hidden]))


class OwnCommandGroup(Group):
    """A group that is also a command, as in `bdops doctor` and `bdops doctor connect`.

    The command has the same name as the group.
    """

    def make_context(self, info_name: str | None, args: list[str], parent: Any = None, **extra: Any) -> Any:
        own = self.commands[str(self.name)]
        if first_word(args, own.params) in self.commands.keys() - {self.name}:
            return super().make_context(info_name, args, parent, **extra)
        return own.make_context(info_name, args, parent, **extra)


def first_word(args: Sequence[str], own: Sequence[Any] = ()) -> str | None:
    """Return the first argument that is neither an option nor the value of a common option or of one in `own`."""
    options = (*common_params(), *(param for param in own if param.param_type_name == "option"))
    with_value = {name for param in options if not (param.is_flag or param.count) for name in param.opts}
    words = (word for before, word in pairwise(["", *args]) if not word.startswith("-") and before not in with_value)
    return next(words, None)


class App(typer.Typer):
    """A Typer application whose commands have the common options and plain-text help."""

    def __init__(self, *, help: str, cls: type[TyperGroup] = Group, task: str | None = None) -> None:
        super().__init__(
            help=help,
            cls=cls,
            add_completion=False,
            rich_markup_mode=None,
            rich_help_panel=task,
            pretty_exceptions_enable=False,
        )

    def command(  # type: ignore[override]
        self,
        name: str | None = None,
        *,
        reads: bool = False,
        at_once: bool = False,
        task: str | None = None,
        **kwargs: Any,
    ) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
        """Add a command.

        `reads` hides the options for changes, and `at_once` rejects `--dry-run`. `task` is the heading under which the
        group lists the command. It defaults to the `help.Task` that fits the command's name.
        """
        kwargs.setdefault("cls", ReadOnlyCommand if reads else ImmediateCommand if at_once else Command)
        return super().command(name, rich_help_panel=task, **kwargs)

    def narrowed_to(self, verb: str) -> App | None:
        """Return a copy with only this command or group, or None if there is none. Building all commands is slow."""
        app = copy(self)
        app.registered_groups = [group for group in self.registered_groups if group.name == verb]
        app.registered_commands = [command for command in self.registered_commands if _name(command) == verb]
        return app if app.registered_groups or app.registered_commands else None


def _name(command: Any) -> str:
    return str(command.name or command.callback.__name__.replace("_", "-"))
