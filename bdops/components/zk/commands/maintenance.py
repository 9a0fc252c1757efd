"""`bdops zk members` and `bdops zk purge`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.core.shell import command
from bdops.errors import BdopsError, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session

New = Annotated[str, typer.Argument(metavar="NEW", help="A running server that is in the inventory.")]
Old = Annotated[str, typer.Argument(metavar="MEMBER", help="Its inventory name or its ID. It may be down.")]
Address = Annotated[
    str | None,
    typer.Option("--address", metavar="HOST", help="Its address for the other servers (default: the inventory's)."),
]


def register(app: App) -> None:

    members = App(help="Add, remove or replace members without a restart.")
    app.add_typer(members, name="members")
    for verb in (add, remove, replace):
        members.command()(verb)
    app.command()(purge)


def add(ctx: typer.Context, new: New, address: Address = None, accept_risk: AcceptRisk = None) -> None:
    """Add a running server to the ensemble.

    It gets the role that the inventory gives it. This also changes an existing member's role.

    Example: bdops zk members add node4 --dry-run
    """
    _change(get_session(ctx), new, None, address, accept_risk)


def remove(ctx: typer.Context, member: Old, accept_risk: AcceptRisk = None) -> None:
    """Remove a member from the ensemble.

    Its process is not stopped.

    Example: bdops zk members remove node5
    """
    _change(get_session(ctx), None, member, None, accept_risk)


def replace(ctx: typer.Context, member: Old, new: New, address: Address = None, accept_risk: AcceptRisk = None) -> None:
    """Replace a member with a running server.

    Example: bdops zk members replace node3 node4
    """
    _change(get_session(ctx), new, member, address, accept_risk)


def _change(session: Session, new: str | None, old: str | None, address: str | None, risks: list[str] | None) -> None:
    from bdops.components.zk.facts import ensemble
    from bdops.components.zk.operations import members

    if "" in (new, old):
        raise UsageError("the name of a server is empty", hint="List the members with `bdops zk config`.")
    options = {"accepted": accepted_risks(["zk"], risks)}
    session.selections("zk", None)  # an inventory without ZooKeeper, or a wrong -c, has its own error
    try:
        session.selections("zk", new)
    except UsageError as e:
        add_it = "First add the new server's host to the inventory, and list it under the cluster's `zk`."
        e.hint = f"{add_it} {e.hint}" if e.hint else add_it
        raise
    selection = session.selection("zk", new)
    if new and len(selection.names) != 1:
        raise UsageError(
            f"{new} matches {len(selection.names)} servers", hint="Name one server. Members join one at a time."
        )
    cluster = selection.deployment.name
    state = session.state("zk", cluster, None, frozenset({"servers"}))
    joiner = next(i for i in selection.deployment.instances if i.name == selection.names[0])
    joins = members.as_member(state, joiner, address) if new else None
    change = members.plan_change(state, joins, members.member_named(state, old) if old else None)
    targets = members.targets(state, change)
    # The voters identify the ensemble and are about to change, so the gate compares the members instead.
    plan_and_run(session, "zk", cluster, lambda *_: targets, command=session.command, options=options, nameless=True)
    if targets and not session.dry_run:
        names = ensemble.names_by_id(state)
        for name in (ensemble.short_name(names[m.id]) for m in change.leaving if m.id in names):
            stop = command("bdops zk stop", name)
            session.say(f"next: `{stop}` if it still runs, then remove it from the inventory")
        session.say("update the server list in Kafka, HDFS and all other clients")


def purge(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    keep: Annotated[int, typer.Option("--keep", min=3, help="How many complete snapshots to keep on each server.")] = 3,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """Delete old snapshots and transaction logs.

    Only files that no recovery needs are deleted. This also works on a stopped server.

    Example: bdops zk purge --keep 5 --dry-run
    """
    from bdops.cli.site import open_site
    from bdops.components.zk.operations.purge import Purger

    session = get_session(ctx)
    selection = session.selection("zk", selector)
    with open_site(session, selection.deployment.cluster, ["zk"]) as site:
        targets, failed = [], {}
        for instance in (i for i in selection.deployment.instances if i.name in selection.names):
            try:
                target = Purger(site.pool, instance).target(keep)
            except BdopsError as e:
                failed[instance.name] = e
                continue
            if isinstance(target, str):
                session.say(f"nothing to remove on {instance.host.name}: {target}")
            else:
                targets.append(target)
        if len(failed) == len(selection.names):
            raise next(iter(failed.values()))
        session.leave_out({name: "; ".join(filter(None, (e.message, e.hint))) for name, e in failed.items()})
        # If all disks are full, no server responds, so the ensemble's identity cannot be required.
        plan_and_run(
            session,
            "zk",
            selector,
            lambda *_: targets,
            command=session.command,
            nameless=True,
            site=site,
            detailed_exitcode=detailed_exitcode,
        )
