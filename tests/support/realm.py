"""A real KDC, and no other server."""

from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.lab import kdc, store
from bdops.lab.lab import Lab
from bdops.lab.network import choose_network
from tests.support import requirements


@contextmanager
def running_realm(
    folder: Path, services: Sequence[str], users: Sequence[str], eventually: Callable[..., object]
) -> Iterator[Lab]:
    """It has these users, and these services on every host."""
    requirements.realm()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("BDOPS_STATE_DIR", str(folder))
        patch.delenv("KRB5_CONFIG", raising=False)
        network = choose_network(store.lab_folder("kdc"), [], len(store.HOST_RACKS))
        one = Lab(store.LabRecord(name="kdc", network=network, components=(), up=False, kerberos=True))
        kdc.prepare(one, services, users)
        program = kdc.program(one)
        with subprocess.Popen(program.argv, env={**os.environ, **program.env}, stdout=subprocess.DEVNULL) as server:
            try:
                eventually(lambda: kdc.answers(one), 20)
                yield one
            finally:
                server.send_signal(signal.SIGCONT)
                server.terminate()
