"""No f-string puts a value into a suggested command, unless `bdops.core.shell` has quoted it."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.registry import COMPONENTS

PACKAGE = Path(__file__).parents[2] / "bdops"
VALUE = "\0"
"""The placeholder for a value in an f-string."""

_GROUPS = "|".join((*COMPONENTS, "check|changes|cron|docs|doctor|exec|inventory|jobs|lab|logs|pull|push|run|ssh|why"))
_PROGRAMS = (
    rf"bdops (?:{_GROUPS}|{VALUE}(?= [a-z]))",
    r"(?:kafka-[a-z-]+|zk[A-Z]\w+)\.sh",
    r"hdfs (?:dfs|dfsadmin|fsck|haadmin|namenode|debug|diskbalancer|balancer|mover|ec|zkfc|storagepolicies)",
    r"hadoop (?:fs|distcp)|yarn (?:application|rmadmin|logs|node|queue) -",
    r"(?:curl|kill|ssh|rm|ls|df|du|ss|kinit|beeline|journalctl|ssh-keygen|ssh-keyscan|openssl \w+|keytool) -",
    rf"(?:chmod \d+|chown|systemctl [a-z-]+|supervisorctl [a-z]+|keyring set|jstack|jcmd|mv|ssh-add|sudo) (?={VALUE})",
    rf"(?<=`)(?:ssh|kill|curl|rm|flink|kinit) (?=[^`]*{VALUE})",
)
_COMMAND = re.compile(rf"(?<![\w/.-])(?:{'|'.join(_PROGRAMS)})(?:(?![.,;:] | \(|\)| (?:and|or|then) )[^`\n])*")
"""From the name of a program to the closing backtick, or to the end of the clause."""


def is_quoted(value: ast.expr) -> bool:
    """Whether the value is a call of `command` or `quote`, a constant, or the name of a component."""
    if isinstance(value, ast.Call):
        return ast.unparse(value.func) in ("command", "quote", "shell.command", "shell.quote")
    return isinstance(value, ast.Name) and (value.id.isupper() or value.id == "component")


def text_of(node: ast.JoinedStr) -> str:
    return "".join(
        str(part.value) if isinstance(part, ast.Constant) else "X" if is_quoted(part.value) else VALUE
        for part in node.values
    )


def unquoted(source: str) -> Iterator[tuple[int, str]]:
    """Yield the line and the text of each command that has an unquoted value."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.JoinedStr):
            for command in _COMMAND.findall(text_of(node)):
                if VALUE in command:
                    yield node.lineno, command.replace(VALUE, "{}")


def findings(folder: Path) -> list[str]:
    return [
        f"{path.relative_to(PACKAGE)}:{line}: {text}"
        for path in sorted(folder.glob("*.py"))
        for line, text in unquoted(path.read_text())
    ]


FOLDERS = sorted({path.parent for path in PACKAGE.rglob("*.py") if "lab" not in path.relative_to(PACKAGE).parts})
"""The lab's own servers have fixed names, so its code is left out."""


@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: str(folder.relative_to(PACKAGE.parent)))
def test_every_value_in_a_suggested_command_is_quoted(folder: Path) -> None:
    assert findings(folder) == [], "build these with bdops.core.shell.command"


@pytest.mark.parametrize(
    ("source", "count"),
    [
        ('f"Run `bdops kafka lag {group}`."', 1),
        ('f"kafka-topics.sh --describe --topic {topic!r}"', 1),
        ('f"see hdfs fsck {shlex.quote(path)} -files"', 1),
        ('f"bdops {system} status"', 1),
        ("f\"Run `{command('bdops kafka lag', group)}` for {group}.\"", 0),
        ('f"`bdops kafka lag` shows {group}"', 0),
        ('f"bdops cannot read {path}"', 0),
    ],
)
def test_the_search_finds_unquoted_values_only(source: str, count: int) -> None:
    assert len(list(unquoted(source))) == count
