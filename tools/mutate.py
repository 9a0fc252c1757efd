"""Breaks the code with each mutation of tests/mutations.yaml, and verifies that its test fails.

`python tools/mutate.py [WORD ...]` selects the mutations that contain a word. No file is changed: each mutation runs in
its own process, which compiles the module from the changed text. Child programs of a test are not affected.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from importlib import import_module
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType

import pytest
import yaml

ROOT = Path(__file__).parent.parent
LIST = ROOT / "tests/mutations.yaml"
OPTIONS = ("-x", "-q", "-n0", "-p", "no:cacheprovider", "--timeout=120", "--hypothesis-profile=thorough")
SLOW_TO_IMPORT = ("elasticsearch", "hypothesis", "kafka.admin", "numpy", "paramiko", "pydantic", "typer", "urllib3")


@dataclass(frozen=True, slots=True, kw_only=True)
class Mutation:
    """`old` occurs once in `file` and is replaced by `new`; `test` must then fail."""

    file: str
    function: str
    change: str
    old: str
    new: str
    test: str


def mutations() -> dict[str, list[Mutation]]:
    """Return all mutations by area."""
    return {
        area: [Mutation(**entry) for entry in entries] for area, entries in yaml.safe_load(LIST.read_text()).items()
    }


def first_failure(mutation: Mutation) -> str:
    """Return the test that failed, or "". Raises ValueError if the mutation no longer applies."""
    path = ROOT / mutation.file
    source = path.read_text()
    if source.count(mutation.old) != 1:
        raise ValueError(f"{mutation.old!r} is in {mutation.file} {source.count(mutation.old)} times, not once")
    answer, writer = os.pipe()
    child = os.fork()
    if child == 0:
        os.close(answer)
        with Path(os.devnull).open("w") as nothing:
            os.dup2(nothing.fileno(), 1)
        _mutate(path, source.replace(mutation.old, mutation.new))
        seen = _Seen()
        pytest.main([str(ROOT / mutation.test), *OPTIONS], plugins=[seen])
        os.write(writer, seen.failed.encode())
        os._exit(0)
    os.close(writer)
    with os.fdopen(answer) as reader:
        failed = reader.read()
    os.waitpid(child, 0)
    return failed


def _mutate(path: Path, source: str) -> None:
    """From here on this process imports the file as `source`."""
    get_code = SourceFileLoader.get_code

    def changed(loader: SourceFileLoader, name: str) -> CodeType | None:
        return compile(source, path, "exec") if Path(loader.path) == path else get_code(loader, name)

    SourceFileLoader.get_code = changed  # type: ignore[method-assign]


class _Seen:
    """The first test that failed. One that could not be collected is none."""

    failed = ""

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            self.failed = self.failed or report.nodeid


def _problems(words: list[str]) -> Iterator[str]:
    for mutation in (m for entries in mutations().values() for m in entries):
        where = f"{mutation.file} {mutation.function}: {mutation.change}"
        if words and not any(word in f"{where} {mutation.test}" for word in words):
            continue
        try:
            failed = first_failure(mutation)
        except ValueError as e:
            yield f"{where}: {e}"
            continue
        print(f"{'red  ' if failed else 'GREEN'} {where}: {failed or mutation.test}", flush=True)
        if not failed:
            yield f"{where}: not noticed by {mutation.test}"


def main() -> int:
    os.chdir(ROOT)
    sys.path.insert(0, str(ROOT))
    for name in SLOW_TO_IMPORT:
        import_module(name)
    problems = list(_problems(sys.argv[1:]))
    print("\n".join(problems), file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
