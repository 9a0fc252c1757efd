"""A playbook's plan stores its steps and parameters exactly, so a secret among them needs consent."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.canaries import CANARY
from tests.support.cli import bdops

CLUSTER = {"ssh": "none", "hosts": {"node1": {"address": "127.0.0.1"}}}


@pytest.mark.parametrize(
    ("say", "line"), [("{{ line }}", f"mysql -p{CANARY}"), (f"https://a:{CANARY}@db/", "harmless")], ids=["-e", "step"]
)
def test_a_secret_is_not_stored_without_consent(say: str, line: str, tmp_path: Path) -> None:
    book = {
        "version": 1,
        "help": "Say.",
        "parameters": {"line": {"help": "A line."}},
        "steps": [{"name": "a", "say": say}],
    }
    (tmp_path / "book.yaml").write_text(json.dumps(book))
    (tmp_path / "i.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": CLUSTER}}))
    run = ("run", str(tmp_path / "book.yaml"), "-i", str(tmp_path / "i.yaml"), "-e", f"line={line}")

    refused = bdops(*run, "--yes", home=tmp_path)
    assert (refused.returncode, list(tmp_path.rglob("plan.json"))) == (5, []), refused.stderr
    accepted = bdops(*run, "--yes", "--alone", "--accept-risk", "SECRET_IN_PLAN", home=tmp_path)
    assert accepted.returncode == 0, accepted.stderr
    assert CANARY not in refused.stderr + accepted.stdout + accepted.stderr
