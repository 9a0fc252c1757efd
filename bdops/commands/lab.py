"""`bdops lab`: test clusters of real servers on this machine."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.session import get_session
from bdops.core.shell import command

app = App(help="Run real test clusters on this machine.")

Components = Annotated[
    list[str] | None, typer.Argument(metavar="[COMPONENT]...", help="kafka, zk, hdfs, es (default: all).")
]
Releases = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="[COMPONENT[=VERSION]]...",
        help="The systems to start (default: zk, kafka, hdfs, es), optionally with a version: kafka=3.9-zk.",
    ),
]
NewName = Annotated[str, typer.Option("--name", metavar="NAME", help="The lab's name.")]
Name = Annotated[str | None, typer.Option("--name", metavar="LAB", help="The lab. Not needed if only one is running.")]
Instances = Annotated[
    list[str], typer.Argument(metavar="INSTANCE...", help="zk/node2, hdfs/node1/namenode, hdfs/node1, node3.")
]


@app.command(at_once=True)
def up(
    ctx: typer.Context,
    components: Releases = None,
    secure: Annotated[
        bool, typer.Option("--secure", help="Enable TLS and authentication. Only for a new lab, without hdfs.")
    ] = False,
    kerberos: Annotated[
        bool,
        typer.Option(
            "--kerberos",
            help="Start a KDC. hdfs and hive then require Kerberos, and zk accepts it. Only for a new lab.",
        ),
    ] = False,
    name: NewName = "lab",
) -> None:
    """Start a lab, or add systems to it.

    Example: bdops lab up zk kafka
    Example: bdops lab up kafka=2.8-zk es=7.17
    """
    from bdops.lab import operations, reports

    session = get_session(ctx)
    session.show(reports.up(operations.up(name, components or [], secure=secure, kerberos=kerberos, say=session.say)))


@app.command(at_once=True)
def down(
    ctx: typer.Context,
    destroy: Annotated[bool, typer.Option("--destroy", help="Also delete the lab's data.")] = False,
    name: Name = None,
) -> None:
    """Stop a lab. Its data is kept by default.

    Example: bdops lab down --destroy
    """
    from bdops.lab import operations, reports, store

    session = get_session(ctx)
    name = name or store.default_name()
    session.show(reports.down(name, operations.down(name, destroy=destroy, say=session.say), destroy))


@app.command(reads=True)
def status(
    ctx: typer.Context,
    name: Annotated[str | None, typer.Option("--name", metavar="LAB", help="Only this lab; all by default.")] = None,
) -> None:
    """Show each lab and the state of its servers.

    Example: bdops lab status -o json
    """
    from bdops.lab import reports, status

    session = get_session(ctx)
    session.show(reports.status(status.labs(name, timeout_s=session.timeout_s), single=name is not None))


@app.command(at_once=True)
def load(
    ctx: typer.Context,
    components: Components = None,
    factor: Annotated[
        float,
        typer.Option(
            "--factor", min=0.01, help="Scale the topics, files, indices and znodes. 1 is enough for the demo."
        ),
    ] = 1.0,
    name: Name = None,
) -> None:
    """Load test data into a running lab.

    Example: bdops lab load kafka --factor 3
    """
    from bdops.lab import operations, reports, store

    session = get_session(ctx)
    name = name or store.default_name()
    session.show(reports.load(operations.load(name, components or [], factor, say=session.say)))


@app.command(at_once=True)
def install(
    ctx: typer.Context,
    host: Annotated[str, typer.Argument(metavar="HOST", help="The host, such as node2.")],
    release: Annotated[str, typer.Argument(metavar="COMPONENT=VERSION", help="The version, such as kafka=4.3.")],
    name: Name = None,
) -> None:
    """Install another version of a system on one host.

    Like a package upgrade, it restarts nothing. Each server gets the version at its next start.
    The lab's hosts have the `bdops` command, so this works as the `--run` command of an upgrade.

    Example: bdops lab install node2 kafka=4.3
    """
    from dataclasses import asdict

    from bdops.core.report import Report
    from bdops.lab import store
    from bdops.lab.install import install as install_release

    session = get_session(ctx)
    done = install_release(name or store.default_name(), host, release, say=session.say)
    summary = f"{done.component} {done.version} is installed on {done.host}, and runs from the next start"
    session.show(Report(summary=summary, facts=asdict(done)))


@app.command(at_once=True)
def fault(
    ctx: typer.Context,
    fault_name: Annotated[str | None, typer.Argument(metavar="[FAULT]", help="The fault. See --list.")] = None,
    target: Annotated[str | None, typer.Argument(metavar="[TARGET]", help="The instance, such as zk/node2.")] = None,
    heal: Annotated[bool, typer.Option("--heal", help="End the fault. Without FAULT: all faults.")] = False,
    list_all: Annotated[bool, typer.Option("--list", help="List the faults, and the checks that find them.")] = False,
    name: Name = None,
) -> None:
    """Inject or heal a fault.

    Example: bdops lab fault zk-lagging zk/node3
    """
    from bdops.errors import UsageError
    from bdops.lab import faults, reports, store
    from bdops.lab.lab import Lab

    session = get_session(ctx)
    name = name or store.default_name()
    if list_all:
        session.show(reports.faults(faults.known(), faults.active(name)))
    elif heal:
        session.show(reports.healed(faults.heal(Lab.open(name, session.say), fault_name, target)))
    elif fault_name:
        session.show(reports.broken(faults.inject(Lab.open(name, session.say), fault_name, target)))
    else:
        raise UsageError("no fault was named", hint="List the faults with `bdops lab fault --list`.")


def _signal_command(verb: str, text: str) -> None:
    @app.command(verb, at_once=True, help=f"{text}\n\nExample: {command('bdops lab', verb, 'zk/node2')}")
    def control(ctx: typer.Context, instances: Instances, name: Name = None) -> None:
        from bdops.lab import operations, reports, store

        session = get_session(ctx)
        session.show(
            reports.acted(
                verb, operations.control_programs(name or store.default_name(), verb, instances, say=session.say)
            )
        )


for _verb, _text in (
    ("start", "Start servers and wait until they are ready."),
    ("stop", "Stop servers through their service manager."),
    ("kill", "Kill servers with SIGKILL, as a crash would."),
    ("pause", "Freeze servers with SIGSTOP, leaving sockets open."),
    ("resume", "Resume paused servers and wait until they are ready."),
):
    _signal_command(_verb, _text)
