"""bdops inventory: is it valid, what does it say, and where does it say so."""

from __future__ import annotations

from inspect import Parameter, Signature, signature
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import get_session
from bdops.registry import COMPONENTS

if TYPE_CHECKING:
    from bdops.inventory.discovered import SeedAddress
    from bdops.plugin.discovery import Discovery

app = App(help="Validate and explain the inventory.")


@app.command(reads=True)
def validate(ctx: typer.Context) -> None:
    """Check the whole inventory, and name every error in it with its file and line.

    Example: bdops inventory validate -i inventory/
    """
    from datetime import UTC, datetime

    from bdops.cli.checking import require_checks_exist
    from bdops.inventory.reports import validate_report

    session = get_session(ctx)
    inventory = session.inventory()
    require_checks_exist(inventory)
    session.show(validate_report(inventory, datetime.now(UTC)))


@app.command(reads=True)
def show(ctx: typer.Context, selector: SelectorArgument = None) -> None:
    """Show what the inventory comes to, every default and inherited value filled in.

    Example: bdops inventory show prod/kafka -o yaml
    """
    from bdops.inventory.reports import show_report
    from bdops.registry import component

    def in_force(name: str, settings: object) -> object:
        shown = component(name).effective_settings
        return shown(settings) if shown else settings

    session = get_session(ctx)
    session.show(show_report(session.inventory(), selector, session.cluster, in_force))


@app.command(reads=True)
def hosts(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    fold: Annotated[bool, typer.Option("--fold", help="Show one line for each cluster: node[1-60].")] = False,
) -> None:
    """List the hosts that a selector means.

    Example: bdops inventory hosts '@broker !rack:r1' --fold
    """
    from bdops.inventory.reports import hosts_report

    session = get_session(ctx)
    session.show(hosts_report(session.inventory(), selector, session.cluster, fold))


@app.command(reads=True)
def explain(
    ctx: typer.Context,
    key: Annotated[list[str], typer.Argument(metavar="KEY...", help="prod/kafka/node4 port, or prod/node4 ssh.user.")],
) -> None:
    """Say which file and line a value came from, and which values it overrode.

    Example: bdops inventory explain prod/kafka/node4 service.unit
    """
    from bdops.inventory.reports import explain_report

    session = get_session(ctx)
    session.show(explain_report(session.inventory().origins, " ".join(key)))


@app.command("import-ansible", reads=True)
def import_ansible(
    ctx: typer.Context,
    file: Annotated[
        Path,
        typer.Argument(
            metavar="FILE",
            help="An Ansible inventory: INI, YAML, a directory, or the JSON of ansible-inventory --list.",
        ),
    ],
    name: Annotated[str, typer.Option("--name", metavar="CLUSTER", help="The cluster's name.")] = "imported",
) -> None:
    """Turn an Ansible inventory into one of bdops, on stdout; groups and host variables are kept.

    Example: bdops inventory import-ansible hosts.ini > inventory.yaml
    """
    from bdops.core.redaction import Verbatim
    from bdops.inventory.ansible import import_inventory

    session = get_session(ctx)
    text, notes = import_inventory(file, name)
    for note in notes:
        session.say(note)
    print(Verbatim(text), end="")


def init(
    ctx: typer.Context,
    name: Annotated[str, typer.Option("--name", metavar="CLUSTER", help="The cluster's name.")] = "prod",
    setting: Annotated[
        list[str] | None,
        typer.Option("--setting", metavar="KEY=VALUE", help="As in the inventory: kafka.security.protocol=SSL."),
    ] = None,
    **servers: str | None,
) -> None:
    """Ask one server of each system for the rest of its cluster, and write a first inventory to stdout.

    Example: bdops inventory init --kafka kafka1:9092 --zk zk1:2181 > inventory.yaml
    """
    from bdops.errors import UsageError
    from bdops.inventory.cli_settings import parse_cli_settings
    from bdops.inventory.discovered import SeedAddress, inventory_text, require_valid
    from bdops.inventory.ranges import NAME

    session = get_session(ctx)
    named = [SeedAddress.of(component, text) for component, text in servers.items() if text]
    if not named:
        raise UsageError("which server is to be asked?", hint="bdops inventory init --kafka HOST:9092")
    if not NAME.fullmatch(name):
        raise UsageError(f"--name {name}: expected letters, digits, dots, dashes and underscores")
    given = parse_cli_settings(setting or ())
    found = {}
    for one in named:
        session.say(f"asking {one.host}")
        given[one.component] = one.section(given.get(one.component, {}))
        found[one.component] = _asked(one, given[one.component], timeout_s=session.timeout_s)
    text = inventory_text(name, found, given)
    print(text, end="")
    require_valid(text, found)


def _asked(named: SeedAddress, given: dict[str, Any], *, timeout_s: float) -> Discovery:
    """The cluster of a server. Raises what asking it does, with the words that would be right where that is known."""
    from bdops.cli.init_diagnostics import advice, from_here
    from bdops.errors import Unreachable
    from bdops.inventory.discovered import discover_from_seed, entrance_of, seed_instance

    key = entrance_of(named.component).port
    try:
        return from_here(named, discover_from_seed(named, given, timeout_s=timeout_s), key)
    except Unreachable as e:
        e.hint = advice(named, seed_instance(named, given), key, e.hint)
        raise


def _with_servers() -> None:
    """An option for each system, of which `init` takes one server."""
    own = [p for p in signature(init).parameters.values() if p.kind is not Parameter.VAR_KEYWORD]
    options = [
        Parameter(
            component,
            Parameter.KEYWORD_ONLY,
            default=None,
            annotation=Annotated[
                str | None, typer.Option(f"--{component}", metavar="HOST[:PORT]", help=f"A server of {title}.")
            ],
        )
        for component, title in COMPONENTS.items()
    ]
    init.__signature__ = Signature([*own, *options])  # type: ignore[attr-defined]
    init.__annotations__ = {**init.__annotations__, **{o.name: o.annotation for o in options}}
    init.__annotations__.pop("servers")
    app.command(reads=True)(init)


_with_servers()
