"""Every command on a terminal: fitting options, completion for each argument, and unbroken IDs."""

from __future__ import annotations

import json
import re
import socket
import sys
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from typing import Any

import pexpect
import pytest

from bdops.cli.application import ReadOnlyCommand
from bdops.cli.completion import TREE, Names, complete, remember_inventory, remember_topics
from bdops.cli.completion_cache import KINDS
from bdops.commands.completion import FREE
from bdops.commands.operations import operations
from bdops.registry import COMPONENTS
from tests.support import captures
from tests.support.captures import STATES, printed, screen
from tests.support.cli import bdops, environment
from tests.support.command_tree import leaf_commands
from tests.support.sample_states import states

COMMANDS = {path.removeprefix("bdops "): command for path, command in leaf_commands().items()}
OF_CHANGES = {"--yes", "--dry-run", "--reason", "--alone"}
READING_VERBS = {"list", "show", "status", "check", "diff", "verify", "explain", "why", "log", "logs", "watch"}


def offered(command: Any) -> set[str]:
    return {name for p in command.params if not getattr(p, "hidden", False) for name in p.opts}


def answers_from_a_state(command: Any) -> bool:
    return any("--state" in p.opts and p.help.startswith("Read ") for p in command.params)


def command_of(operation: str) -> Any:
    """Return an operation's command. Playbooks use `snapshot` even where the command is `savepoint`."""
    return COMMANDS.get(operation) or COMMANDS[operation.replace(" snapshot ", " savepoint ")]


def test_a_command_that_only_reads_offers_no_option_of_changes() -> None:
    # `exec` may change anything. Planners also accept a saved state, but have `--accept-risk`.
    reading = {name for name, o in operations().items() if o.kind == "reads"} - {"exec"}
    reading |= {name for name in COMMANDS if name.split()[-1] in READING_VERBS}
    reading |= {n for n, c in COMMANDS.items() if answers_from_a_state(c) and "--accept-risk" not in offered(c)}
    assert len(reading) > 40
    wrong = [name for name in sorted(reading) if offered(command_of(name)) & OF_CHANGES]
    assert not wrong, "declare them with `@app.command(reads=True)`"


def test_a_command_that_changes_is_not_declared_read_only() -> None:
    assert not [
        n for n, o in operations().items() if o.kind == "changes" and isinstance(command_of(n), ReadOnlyCommand)
    ]


def test_a_script_may_still_give_yes_to_a_command_that_reads(tmp_path: Path) -> None:
    assert bdops("jobs", "list", "--yes", home=tmp_path).returncode == 0
    assert "--yes" not in bdops("jobs", "list", "--help", home=tmp_path).stdout


@pytest.mark.parametrize("line", ["jobs abort --dry-run", "--dry-run jobs resume", "lab down --dry-run"])
def test_a_command_without_a_dry_run_rejects_the_option(line: str, tmp_path: Path) -> None:
    done = bdops(*line.split(), home=tmp_path)
    assert (done.returncode, "has no dry run" in done.stderr) == (2, True), done.stderr


def arguments(node: dict[str, Any], path: tuple[str, ...]) -> Iterator[tuple[list[str], str]]:
    """Yield the preceding words and the kind of each command's arguments."""
    for number, (kind, _) in enumerate(node.get("arguments", [])):
        yield [*path, *["x"] * number], kind
    for name, below in node.get("commands", {}).items():
        yield from arguments(below, (*path, name))


def test_tab_offers_something_for_every_argument(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    monkeypatch.delenv("BDOPS_INVENTORY", raising=False)
    instances = {name: ["node1", "node1/datanode"] for name in COMPONENTS}
    remember_inventory(None, {"prod": {"hosts": ["node1"], "components": instances}})
    remember_topics(None, "prod", ["orders"])
    seen = {f"{name} {kind}": ["one"] for name in COMPONENTS for kind in KINDS}
    (tmp_path / "completion/default.seen.json").write_text(json.dumps(seen))
    for folder in ("jobs/one", "labs/one"):
        (tmp_path / folder).mkdir(parents=True)
    tree = json.loads(TREE.read_text())
    every = list(arguments(tree, ()))
    assert len(every) > 150
    silent = [
        " ".join(words)
        for words, kind in every
        if kind != FREE and complete(tree, words, "", Names(lambda: tmp_path)) == ("words", [])
    ]
    assert not silent, "give the metavar a kind in bdops/commands/completion.py"


def test_tab_offers_the_groups_and_columns_that_a_table_has_shown(tmp_path: Path) -> None:
    printed(["kafka", "groups", "--state", str(STATES / "kafka/data/group_stalled.json")], tmp_path, 80)
    tree, names = json.loads(TREE.read_text()), Names(lambda: tmp_path / "state")
    assert complete(tree, ["kafka", "groups", "--group"], "", names)[1] == [("billing", "group")]
    assert complete(tree, ["kafka", "groups", "--columns"], "group,la", names)[1] == [("group,lag", "")]


FROM_STATES = [name for name, c in COMMANDS.items() if isinstance(c, ReadOnlyCommand) and answers_from_a_state(c)]
FROM_STATES.remove("watch")  # it has no end, and tests/unit/render/test_screen.py has its screen
_WORD = re.compile(r"[^\s,]+")
_CODE = re.compile(f"(?:{'|'.join(COMPONENTS).upper()})_")
_COMMAND = re.compile(r"\S*`[^`\n]*`\S*|(?<=[:;] )bdops [^;\n]*")


@pytest.mark.parametrize("name", FROM_STATES)
def test_no_word_is_broken_or_lost_at_80_columns(name: str, tmp_path: Path) -> None:
    component = name.split()[0] if " " in name else "kafka"
    samples = [data for data, _ in islice(states(component, odd=False), 0, 24, 8)]
    assert samples
    state = tmp_path / "sample.json"
    for number, data in enumerate(samples):
        state.write_text(json.dumps(data))
        argv = [*name.split(), "--state", str(state), "-v", *(["--max"] if name.endswith("can-stop") else [])]
        piped = printed(argv, tmp_path, None)
        on_screen = "\n".join(screen(printed(argv, tmp_path, 80), 80)).lower()
        # A command that is longer than a line is not wrapped, so that it can be copied.
        words = _WORD.findall(_COMMAND.sub(lambda match: " " if len(match[0]) > 70 else match[0], piped))
        # Titles are upper case, and those of empty columns are omitted.
        ids = {word.lower() for word in words if len(word) <= 70 and (not word.isupper() or _CODE.match(word))}
        assert not [word for word in ids - {"-"} if word not in on_screen], f"sample {number}"


def test_the_captures_in_the_docs_are_what_bdops_prints() -> None:
    assert captures.PAGE.read_text() == captures.page(), "run `make generate`"
    assert captures.PICTURE.read_text() == captures.picture(), "run `make generate`"


def test_a_waiting_command_shows_a_status_line_and_erases_it(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        port = silent.getsockname()[1]
        (tmp_path / "inventory.yaml").write_text(
            "version: 1\nclusters:\n  prod:\n    hosts:\n      node1: {address: 127.0.0.1}\n"
            f"    components:\n      zk: {{hosts: node1, client_port: {port}, admin_port: 2}}\n"
        )
        words = ["-m", "bdops", "-i", str(tmp_path / "inventory.yaml"), "zk", "status", "--timeout", "2s"]
        env = {**environment(tmp_path), "TERM": "xterm", "COLUMNS": "80"}
        child = pexpect.spawn(
            sys.executable, words, env=env, cwd=captures.ROOT, encoding="utf-8", timeout=60, use_poll=True
        )
        output = child.read()
        child.close()
    assert 0 <= output.find("reading prod/zk ... ") < output.find("node1")
    lines = screen(output.replace("\r\n", "\n"), 80)
    assert not [line for line in lines if " ... " in line]
