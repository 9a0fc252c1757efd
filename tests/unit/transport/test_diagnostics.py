"""`host look` and the archive of a playbook keep every file of a service."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from bdops.commands.playbook import _files
from bdops.core.model import Instance, Service
from bdops.transport.diagnostics import collect_diagnostics
from bdops.transport.ssh.pool import SshPool
from tests.support.sshd import own_address, running_sshd

NAMES = ("a/site.xml", "b/site.xml", "c/log.txt", "c/zoo.cfg", "d/x y", "d/x-y", "d/.env", "d/.txt")


def test_files_with_the_same_name_are_all_kept(tmp_path: Path, eventually: Callable[..., object]) -> None:
    for name in NAMES:
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(f"{name}\n")
    files = tuple(str(tmp_path / name) for name in NAMES)
    service = Service(manager="commands", pid=("false",), files=files)
    with running_sshd(tmp_path, own_address(63), eventually) as host, SshPool([host]) as pool:
        instance = Instance(cluster="c", component="zk", host=host, roles=frozenset(), settings=None, service=service)
        texts = collect_diagnostics(pool, instance, lines=5, stacks=False).texts
    assert (texts["zoo.cfg"], "c/log.txt" in texts.get("log.txt", "")) == ("c/zoo.cfg\n", False)
    archive = dict(_files({"look": {"instances": [{"instance": "n1", "texts": texts}]}}))
    assert {f"{name}\n" for name in NAMES} <= set(archive.values())
