"""Writes every generated file of the repository; with --check it only says which ones are stale and exits 1."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import yaml
from generate_commands import commands_page
from generate_errors import errors_page
from generate_inventory import inventory_reference
from generate_man import man_pages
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

Every code that `bdops check` can report, what it means and what to do. This page is generated from the checks
themselves by `make generate`.

A check answers `ok`, `warning`, `critical` or `unknown`; the command exits 0, 1, 2 or 3 by the worst of them, where a
known critical is worse than an unknown. What could not be read is `unknown`, never `ok`. Limits, mutes and which checks
are on are set in the inventory:

```yaml
checks:
  HOST_DISK_USE: {warning: 85%, critical: 95%}
  KAFKA_GROUP_LAGGING: {enabled: false}
mutes:
  - {check: "KAFKA_*", object: "tmp-*", until: 2026-12-01, reason: "being moved, OPS-114"}
```

What a running job of this user has taken down or borrowed is muted ("planned: job ... by ..."). It does not count,
and counts again when the job should have finished with it.
"""


VERSIONS_HEAD = """# Versions

What bdops does with each version of the servers, as the tests saw it on real ones. This page is generated from
`tests/lab/versions/seen.yaml` by `make generate`; `make test-all` tries every row. The columns:

- `status`: the cluster is whole, and bdops says so.
- `check`: all checks are OK on a healthy cluster, none of them unknown.
- `values`: the lag of consumer groups, the roles of nodes, the counts of blocks and znodes are what was written.
- `can-stop`, `restart`: a server may go, and is restarted by a job.
- `snapshot`: a snapshot is made.
- `moves` (Kafka): a topic is moved off a broker with a throttle, and no throttle is left.

Versions between two rows were not tried. [lab.md](lab.md#other-versions) says how to start one of them.
"""
OPERATIONS_HEAD = "## Operations"
REFERENCE_HEAD = "## Reference"
MUTATIONS_HEAD = "## Mutations"
CHECK_HEAD = "## `check` is a monitoring plugin"


def generated() -> Iterator[tuple[Path, str]]:
    """Every generated file with the content that it should have."""
    from bdops.commands.completion import SCRIPTS, command_tree
    from bdops.commands.operations import operations
    from bdops.inventory.schema import inventory_schema
    from bdops.playbooks.schema import playbook_schema

    yield ROOT / "docs/checks.md", checks_page()
    yield ROOT / "docs/commands.md", commands_page()
    yield ROOT / "docs/errors.md", errors_page(ROOT / "bdops")
    for name in (*COMPONENTS, "host"):
        yield ROOT / f"docs/state-{name}.schema.json", as_json(state_schema(component(name).state))
    for name, page in man_pages():
        yield ROOT / f"man/{name}", page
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


def checks_page() -> str:
    parts = [CHECKS_HEAD]
    for name in (*COMPONENTS, "host"):
        found = component(name)
        parts.append(f"\n## {found.title}\n")
        parts += [check_section(check) for check in found.checks]
    return "".join(parts)


def with_operations(page: str) -> str:
    """The page of playbooks, its last section made anew from the commands: what each operation takes."""
    from bdops.commands.operations import operations

    lines = [page.partition(OPERATIONS_HEAD)[0], OPERATIONS_HEAD, "\n\n| operation | with |\n| --- | --- |\n"]
    for operation in operations().values():
        words = ", ".join(f"**{o.key}**" if o.required else o.key for o in operation.options)
        kind = "" if operation.kind == "changes" else " (reads)"
        lines.append(f"| `{operation.name}`{kind} | {words} |\n")
    return "".join(lines)


def with_exit_codes(page: str) -> str:
    """The page of exit codes, its first table made anew from `ExitCode`."""
    rows = "".join(f"| {int(ExitCode[name])} | {text} |\n" for name, text in field_docstrings(ExitCode).items())
    head = "# Exit codes\n\n| code | meaning |\n| --- | --- |\n"
    more = "\nEvery error has a code of its own too, which says more: [errors.md](errors.md).\n\n"
    return head + rows + more + CHECK_HEAD + page.partition(CHECK_HEAD)[2]


def versions_page() -> str:
    """What the tests have seen of each version of a server."""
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
    """The page of the tests, its tables of mutations made anew from their list."""
    head, found, rest = page.partition(MUTATIONS_HEAD)
    lines = [head, found, rest.partition("\n### ")[0].rstrip(), "\n"]
    for area, broken in mutations().items():
        lines.append(f"\n### {area}\n\n| where | broken so | test that goes red |\n| --- | --- | --- |\n")
        lines += [f"| `{m.file}` {m.function} | {m.change} | `{m.test}` |\n" for m in broken]
    return "".join(lines)


def check_section(check: Check[Any]) -> str:
    text = check.text()
    lines = [f"\n### {check.code}\n\n{text.meaning}\n"]
    if not check.on:
        lines.append("\nOff unless the inventory switches it on.\n")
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
