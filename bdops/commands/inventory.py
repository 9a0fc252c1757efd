"""`bdops inventory`: creates, validates and inspects the inventory."""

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

app = App(help="Create, validate and inspect the inventory.")


@app.command(reads=True)
def validate(ctx: typer.Context) -> None:
    """Validate the inventory.

    Reports every error with its file and line.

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
    """Show the inventory with all defaults filled in.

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
    """List the hosts that a selector matches.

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
    """Show the file and line that set a value.

    Also lists the values that it overrides.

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
    """Convert an Ansible inventory.

    Prints the result to stdout. Groups and host variables are kept.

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
    """Discover a cluster and print a first inventory.

    Name one server of each system. bdops queries it for the others.

    Example: bdops inventory init --kafka kafka1:9092 --zk zk1:2181 > inventory.yaml
    """
    from bdops.errors import UsageError
    from bdops.inventory.cli_settings import parse_cli_settings
    from bdops.inventory.discovered import SeedAddress, inventory_text, require_valid
    from bdops.inventory.ranges import NAME

    session = get_session(ctx)
    seeds = [SeedAddress.of(component, text) for component, text in servers.items() if text]
    if not seeds:
        raise UsageError("no server was named", hint="Name one, as in `bdops inventory init --kafka HOST:9092`.")
    if not NAME.fullmatch(name):
        raise UsageError(f"--name {name}: expected letters, digits, dots, dashes and underscores")
    given = parse_cli_settings(setting or ())
    discoveries = {}
    for seed in seeds:
        session.say(f"querying {seed.host}")
        given[seed.component] = seed.section(given.get(seed.component, {}))
        discoveries[seed.component] = _discover(seed, given[seed.component], timeout_s=session.timeout_s)
    text = inventory_text(name, discoveries, given)
    print(text, end="")
    require_valid(text, discoveries)


def _discover(named: SeedAddress, given: dict[str, Any], *, timeout_s: float) -> Discovery:
    """Discover a cluster from one server. If it is unreachable, the error suggests a corrected command line."""
    from bdops.cli.init_diagnostics import check_reachability, connection_hint
    from bdops.errors import Unreachable
    from bdops.inventory.discovered import discover_from_seed, entrance_of, seed_instance

    key = entrance_of(named.component).port
    try:
        return check_reachability(named, discover_from_seed(named, given, timeout_s=timeout_s), key)
    except Unreachable as e:
        e.hint = connection_hint(named, seed_instance(named, given), key, e.hint)
        raise


def _register_init() -> None:
    """Register `init` with one option per system."""
    own = [p for p in signature(init).parameters.values() if p.kind is not Parameter.VAR_KEYWORD]
    options = [
        Parameter(
            component,
            Parameter.KEYWORD_ONLY,
            default=None,
            annotation=Annotated[
                str | None, typer.Option(f"--{component}", metavar="HOST[:PORT]", help=f"Any {title} server.")
            ],
        )
        for component, title in COMPONENTS.items()
    ]
    init.__signature__ = Signature([*own, *options])  # type: ignore[attr-defined]
    init.__annotations__ = {**init.__annotations__, **{o.name: o.annotation for o in options}}
    init.__annotations__.pop("servers")
    app.command(reads=True)(init)


_register_init()
