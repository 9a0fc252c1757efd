"""Writes every generated file of the repository.

With --check, it only lists the stale files, and exits 1 if any are.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import yaml
from generate_commands import command_pages
from generate_errors import errors_page
from generate_inventory import inventory_reference
from generate_proto import generate_proto
from mutate import mutations

from bdops.checks.model import Check, Threshold
from bdops.collect.state_file import state_schema
from bdops.core.field_docs import field_docstrings
from bdops.errors import ExitCode
from bdops.lab.recipes import default_components, recipe
from bdops.registry import COMPONENTS, component, settings

ROOT = Path(__file__).parent.parent

CHECKS_HEAD = """# Checks

These pages list every code that `bdops check` reports, with its meaning and what to do. `make generate` writes them.

A check is `ok`, `warning`, `critical` or `unknown`, and the command exits 0, 1, 2 or 3 for the worst result. A critical
result takes precedence over an unknown one. Data that could not be read is `unknown`, never `ok`. The inventory sets
thresholds and mutes, and turns checks on or off:

```yaml
checks:
  HOST_DISK_USE: {warning: 85%, critical: 95%}
  KAFKA_GROUP_LAGGING: {enabled: false}
mutes:
  - {check: "KAFKA_*", object: "tmp-*", until: 2026-12-01, reason: "being moved, OPS-114"}
```

Alerts about servers that one of your running jobs has stopped, or settings that it has changed temporarily, are muted
("planned: job ... by ...") until that job is overdue.
"""


VERSIONS_HEAD = """# Versions

The results of the tests on real servers of each version. `make generate` writes this page from
`tests/lab/versions/seen.yaml`, and `make test-all` tests every row. The columns:

- `status`: bdops reports the healthy cluster as healthy.
- `check`: all checks are OK on a healthy cluster, and none is unknown.
- `values`: consumer lag, node roles, and block and znode counts match the test data.
- `can-stop`, `restart`: a server may be stopped, and a job restarts it.
- `snapshot`: a snapshot is created.
- `moves` (Kafka): a topic is moved off a broker with a throttle, and no throttle is left behind.

Versions between two rows were not tested. To start another version, see [the lab](lab.md#other-versions).
"""
OPERATIONS_HEAD = "## Operations"
REFERENCE_HEAD = "## Reference"
MUTATIONS_HEAD = "## Mutations"
CHECK_HEAD = "## `check` is a monitoring plugin"


def generated() -> Iterator[tuple[Path, str]]:
    """Yield every generated file with its expected content."""
    from bdops.commands.completion import SCRIPTS, command_tree
    from bdops.commands.operations import operations
    from bdops.inventory.schema import inventory_schema
    from bdops.playbooks.schema import playbook_schema

    for name, page in (check_pages() | command_pages()).items():
        yield ROOT / "docs" / name, page
    yield ROOT / "docs/errors.md", errors_page(ROOT / "bdops")
    for name in (*COMPONENTS, "host"):
        yield ROOT / f"docs/state-{name}.schema.json", as_json(state_schema(component(name).state))
    yield ROOT / "bdops/cli/completion_tree.json", as_json(command_tree())
    for shell, script in SCRIPTS.items():
        yield ROOT / f"completions/bdops.{shell}", script
    schema = inventory_schema({name: settings(name) for name in COMPONENTS})
    yield ROOT / "inventory/inventory.schema.json", as_json(schema)
    yield ROOT / "playbooks/playbook.schema.json", as_json(playbook_schema(operations()))
    yield ROOT / "docs/playbooks.md", with_operations((ROOT / "docs/playbooks.md").read_text())
    yield ROOT / "docs/exit-codes.md", with_exit_codes((ROOT / "docs/exit-codes.md").read_text())
    yield ROOT / "docs/versions.md", versions_page()
    yield ROOT / "tests/README.md", with_mutations((ROOT / "tests/README.md").read_text())
    page = (ROOT / "docs/inventory.md").read_text()
    yield ROOT / "docs/inventory.md", page.partition(REFERENCE_HEAD)[0] + REFERENCE_HEAD + "\n" + inventory_reference()


def as_json(content: dict[str, Any]) -> str:
    """Write compact JSON with one line for each definition or command, so that a diff names what changed."""

    def members(mapping: dict[str, Any], dump: Callable[[Any], str]) -> str:
        return "{\n" + ",\n".join(f"{json.dumps(key)}:{dump(mapping[key])}" for key in sorted(mapping)) + "\n}"

    compact = partial(json.dumps, separators=(",", ":"), sort_keys=True)
    return members(content, lambda value: members(value, compact) if isinstance(value, dict) else compact(value)) + "\n"


def check_pages() -> dict[str, str]:
    """Return the index and each system's page of checks, by file name."""
    index, pages = [CHECKS_HEAD], {}
    for name in (*COMPONENTS, "host"):
        system, file = component(name), f"checks-{name}.md"
        index.append(f"\n## {system.title}\n\nSee the [{len(system.checks)} checks]({file}).\n")
        head = (
            f"# Checks: {system.title}\n\nGenerated by `make generate`. See also [thresholds and mutes](checks.md).\n"
        )
        pages[file] = head + "".join(map(check_section, system.checks))
    return {"checks.md": "".join(index), **pages}


def with_operations(page: str) -> str:
    """Return the playbook page with a regenerated table of operations."""
    from bdops.commands.operations import operations

    lines = [page.partition(OPERATIONS_HEAD)[0], OPERATIONS_HEAD, "\n\n| operation | with |\n| --- | --- |\n"]
    for operation in operations().values():
        words = ", ".join(f"**{o.key}**" if o.required else o.key for o in operation.options)
        kind = "" if operation.kind == "changes" else " (reads)"
        lines.append(f"| `{operation.name}`{kind} | {words} |\n")
    return "".join(lines)


def with_exit_codes(page: str) -> str:
    """Return the exit code page with a regenerated first table."""
    rows = "".join(f"| {int(ExitCode[name])} | {text} |\n" for name, text in field_docstrings(ExitCode).items())
    head = "# Exit codes\n\n| code | meaning |\n| --- | --- |\n"
    more = "\nEach error also has a more specific code. See [Errors](errors.md).\n\n"
    return head + rows + more + CHECK_HEAD + page.partition(CHECK_HEAD)[2]


def versions_page() -> str:
    """Return the page of tested server versions."""
    seen = yaml.safe_load((ROOT / "tests/lab/versions/seen.yaml").read_text())
    parts = [VERSIONS_HEAD]
    for name in default_components():
        releases = [r.name for r in recipe(name).releases]
        rows = {release: seen[f"{name} {release}"] for release in releases}
        columns = list(rows[releases[0]])
        parts.append(f"\n## {component(name).title}\n\n| `bdops lab up` | {' | '.join(columns)} |\n")
        parts.append(f"| --- |{' --- |' * len(columns)}\n")
        parts += [f"| `{name}={release}` | {' | '.join(row[c] for c in columns)} |\n" for release, row in rows.items()]
    return "".join(parts)


def with_mutations(page: str) -> str:
    """Return the tests' README with regenerated tables of mutations."""
    head, heading, rest = page.partition(MUTATIONS_HEAD)
    lines = [head, heading, rest.partition("\n### ")[0].rstrip(), "\n"]
    for area, broken in mutations().items():
        lines.append(f"\n### {area}\n\n| location | bug | test that fails |\n| --- | --- | --- |\n")
        lines += [f"| `{m.file}` {m.function} | {m.change} | `{m.test}` |\n" for m in broken]
    return "".join(lines)


def check_section(check: Check[Any]) -> str:
    text = check.text()
    lines = [f"\n### {check.code}\n\n{text.meaning}\n"]
    if not check.on:
        lines.append("\nThis check is off unless the inventory enables it.\n")
    if check.thresholds:
        lines.append("\n| limit | bad when | warning | critical |\n| --- | --- | --- | --- |\n")
        lines += [
            f"| {t.name} | {t.bad} | {limit(t.warning, t)} | {limit(t.critical, t)} |\n" for t in check.thresholds
        ]
    lines.append(f"\nWhat to do: {text.remedy}\n")
    return "".join(lines)


def limit(value: float | None, threshold: Threshold) -> str:
    return "-" if value is None else f"{value:g} {threshold.unit}".strip()


def main() -> int:
    stale = [(path, text) for path, text in generated() if not path.exists() or path.read_text() != text]
    for path, text in stale:
        print(f"{'stale' if '--check' in sys.argv else 'wrote'}: {path.relative_to(ROOT)}")
        if "--check" not in sys.argv:
            path.write_text(text)
    protobuf = generate_proto(check="--check" in sys.argv)
    for name in protobuf:
        print(f"{'stale' if '--check' in sys.argv else 'wrote'}: {name}")
    return 1 if (stale or protobuf) and "--check" in sys.argv else 0


if __name__ == "__main__":
    sys.exit(main())
