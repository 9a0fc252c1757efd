"""Playbooks and operations for the unit tests."""

from __future__ import annotations

from pathlib import Path

from bdops.core.plan import Target
from bdops.playbooks.load import load_playbook
from bdops.playbooks.model import Operation, Option, Playbook
from bdops.playbooks.planning import ClusterContext, plan_targets, resolve_parameters

SELECTOR = Option(key="selector", flag=None, type="text", help="Which.")
OPERATIONS = {
    o.name: o
    for o in (
        Operation(name="check", kind="reads", options=(SELECTOR,)),
        Operation(
            name="exec",
            kind="reads",
            options=(
                Option(key="selector", flag=None, type="text", required=True, help="The hosts."),
                Option(key="command", flag=None, type="text", many=True, required=True, help="The words."),
                Option(key="parallel", flag="--parallel", type="int"),
                Option(key="sudo", flag="--sudo", type="bool"),
            ),
        ),
        Operation(name="zk restart", kind="changes", options=(SELECTOR,)),
        Operation(
            name="zk snapshot drill",
            kind="changes",
            options=(Option(key="snapshot", flag=None, type="text"), SELECTOR),
        ),
    )
}


def read(folder: Path, text: str) -> Playbook:
    file = folder / "book.yaml"
    file.write_text(text)
    return load_playbook(file, OPERATIONS)


HEAD = "version: 1\nhelp: |\n  What it is for.\n"


AROUND = ClusterContext(
    cluster="prod",
    components=("zk",),
    hosts=lambda selector: [{"name": f"{selector}-{n}", "rack": "r1"} for n in (1, 2)],
    instances=lambda selector: [{"name": f"prod/zk/{selector}", "host": selector}],
)


def planned(folder: Path, text: str, *given: str, around: ClusterContext = AROUND) -> tuple[Target, ...]:
    book = read(folder, HEAD + text)
    return plan_targets(book, resolve_parameters(book, given), around, OPERATIONS)
