"""Runs `bdops inventory init` against lab servers."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

from bdops.inventory.load import load_inventory
from bdops.registry import settings
from tests.conftest import Bdops


def roles_found(bdops: Bdops, system: str, server: str, folder: Path) -> Counter[str]:
    """How many servers of each role a first inventory has."""
    done = bdops("inventory", "init", f"--{system}={server}", "--timeout", "30s")
    assert done.returncode == 0, done.stderr
    (folder / "inventory.yaml").write_text(done.stdout)
    (found,) = load_inventory(folder / "inventory.yaml", {system: settings(system)}).clusters[0].deployments
    return Counter(role for instance in found.instances for role in instance.roles)
