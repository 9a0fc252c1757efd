"""Typer as bdops uses it: the common options everywhere, plain help, no tracebacks of its own."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from copy import copy
from itertools import pairwise
from pathlib import Path
from typing import Any

import typer
from typer.core import TyperCommand, TyperGroup

from bdops.cli.options import common_params, require_in_range
from bdops.errors import ExitCode, OutputClosed, UsageError


def _validate_only_what_is_given(param: Any) -> None:
    """Typer validates absent values and plain text too, with pydantic: its import is a quarter of a check's time."""
    if "process_value" in vars(param):
        return
    process_value = param.process_value

    def process(ctx: Any, value: Any) -> Any:
        if ctx.resilient_parsing:
            return value  # A completion: the line is not finished, and nothing of it will be run.
        if value is None and not param.required and param.nargs == 1:
            return param.callback(ctx, param, None) if param.callback else None
        if (plain := plain_value(param, value)) is not None:
            return param.callback(ctx, param, plain) if param.callback else plain
        processed = process_value(ctx, value)
        for item in processed if isinstance(processed, list | tuple) else [processed]:
            require_in_range(param, item)
        return processed

    param.process_value = process


def plain_value(param: Any, value: Any) -> Any:
    """A value that needs no validation, as its parameter takes it. None for all others: typer judges those."""
    described = getattr(param, "type_descriptor", None)
    if described is None or described.annotation != described.validation_annotation:
        return None
    kind, info = described.annotation, described.parameter_info
    if param.multiple or param.nargs != 1:
        return None
    if getattr(param, "count", False):
        return value if isinstance(value, int) and info.min is None and info.max is None else None
    if not isinstance(value, str) or not value.isascii():
        return None
    if info.parser:
        with suppress(typer.BadParameter, ValueError):
            return info.parser(value)
        return None
    if kind is Path and not (info.exists or info.writable or info.resolve_path) and info.file_okay and info.dir_okay:
        return (
            Path(value) if value.isprintable() and (os.access(value, os.R_OK) or not os.path.lexists(value)) else None
        )
    return value if kind is str else None


def _hidden(param: Any) -> Any:
    hidden = copy(param)
    hidden.hidden = True
    return hidden


class _CommonOptions:
    """Adds the common options to a command or group, and merges what was given into the session."""

    params: list[Any]
    not_offered: frozenset[str] = frozenset()
    """Common options that mean nothing here. They are taken all the same, for scripts that always give them."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        taken = {word for param in self.params for word in param.opts}
        common = (p for p in common_params() if not taken.intersection(p.opts))
        self.params = [*self.params, *(_hidden(p) if p.name in self.not_offered else p for p in common)]

    def get_params(self, ctx: Any) -> list[Any]:
        params: list[Any] = super().get_params(ctx)  # type: ignore[misc]
        for param in params:
            _validate_only_what_is_given(param)
        return params

    def invoke(self, ctx: Any) -> Any:
        merged = ctx.find_root().obj
        for param in common_params():
            value = ctx.params.pop(param.name, None)
            if value:
                setattr(merged, param.name, value)
                merged.given.add(param.name)
        self.require_fitting(ctx, merged)
        try:
            return super().invoke(ctx)  # type: ignore[misc]
        except BrokenPipeError:
            # Typer would make it exit code 1.
            raise OutputClosed from None
        except KeyboardInterrupt:
            # Typer would end it with 130 and no word, a monitoring plugin too.
            raise typer.Abort from None

    def require_fitting(self, ctx: Any, session: Any) -> None:
        """Raise UsageError for a common option that this command cannot honour."""


class Command(_CommonOptions, TyperCommand):
    """A command of bdops."""


class Reading(Command):
    """A command that changes nothing on a cluster."""

    not_offered = frozenset({"yes", "dry_run", "reason", "alone", "plan_path"})


class AtOnce(Command):
    """A command that changes something, and has no plan to show first."""

    not_offered = frozenset({"dry_run", "plan_path"})

    def require_fitting(self, ctx: Any, session: Any) -> None:
        if session.dry_run:
            raise UsageError(f"`{ctx.command_path}` has no dry run: nothing was done", hint="leave out --dry-run")


class Group(_CommonOptions, TyperGroup):
    """A group of commands of bdops. Without a command it shows its help, and that is a usage error (2)."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        if not args and not ctx.resilient_parsing:
            print(ctx.get_help(), file=sys.stderr)
            raise typer.Exit(ExitCode.USAGE)
        return super().parse_args(ctx, args)


class OwnCommandGroup(Group):
    """A group that is a command too: `bdops doctor` beside `bdops doctor connect`. Its own command has its name."""

    def make_context(self, info_name: str | None, args: list[str], parent: Any = None, **extra: Any) -> Any:
        if first_word(args, self.commands[str(self.name)].params) in self.commands.keys() - {self.name}:
            return super().make_context(info_name, args, parent, **extra)
        return self.commands[str(self.name)].make_context(info_name, args, parent, **extra)


def first_word(args: Sequence[str], own: Sequence[Any] = ()) -> str | None:
    """The first word that is neither an option nor the value of a common one, or of one of `own`."""
    options = (*common_params(), *(p for p in own if p.param_type_name == "option"))
    valued = {name for p in options if not (p.is_flag or p.count) for name in p.opts}
    words = (word for before, word in pairwise(["", *args]) if not word.startswith("-") and before not in valued)
    return next(words, None)


class App(typer.Typer):
    """A Typer application of bdops' commands: plain help, no tracebacks of its own, the common options everywhere."""

    def __init__(self, *, help: str, cls: type[TyperGroup] = Group) -> None:
        super().__init__(
            help=help, cls=cls, add_completion=False, rich_markup_mode=None, pretty_exceptions_enable=False
        )

    def command(  # type: ignore[override]
        self, name: str | None = None, *, reads: bool = False, at_once: bool = False, **kwargs: Any
    ) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
        """Add a command. One that `reads` offers no option of changes; one that acts `at_once` refuses a dry run."""
        kwargs.setdefault("cls", Reading if reads else AtOnce if at_once else Command)
        return super().command(name, **kwargs)
