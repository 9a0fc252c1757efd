"""A host that is its sshd alone, as a lab has them."""

from __future__ import annotations

import os
import selectors
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from bdops.core.model import Host, Ssh
from bdops.lab.hosts import LabHost, client_key, find_sshd, known_hosts, prepare_hosts, user
from bdops.lab.network import SSH_PORT
from bdops.transport.port_probe import connected
from tests.support import requirements


def own_address(number: int) -> str:
    """Each worker has its own: two of them can run tests of one file at the same time."""
    return f"127.249.{os.environ.get('PYTEST_XDIST_WORKER', 'gw0').removeprefix('gw')}.{number}"


@contextmanager
def running_sshd(folder: Path, address: str, eventually: Callable[..., object], *lines: str) -> Iterator[Host]:
    """It takes the one key of the folder, and has these lines of sshd_config(5) before its own."""
    sshd = find_sshd() or requirements.missing("no sshd here")
    host = LabHost(name="node1", address=address, rack="r1", folder=folder / "node1", runtime=folder)
    prepare_hosts(folder, [host])
    host.sshd_config.write_text("\n".join([*lines, host.sshd_config.read_text()]))
    with subprocess.Popen([sshd, "-D", "-e", "-f", host.sshd_config], stderr=subprocess.DEVNULL) as server:
        try:
            eventually(lambda: connected(address, SSH_PORT, timeout_s=1).close() or True, 20)
            keys, known = (str(client_key(folder)),), str(known_hosts(folder))
            yield Host(
                name="node1",
                address=address,
                ssh=Ssh(user=user(), port=SSH_PORT, keys=keys, agent=False, known_hosts=known),
            )
        finally:
            server.terminate()


class Silent:
    """Accepts connections, never responds, and counts how many are open at once."""

    def __init__(self) -> None:
        self.port = 0
        self.most = 0
        self.seen = 0
        self._over = threading.Event()
        self._ready = threading.Event()

    def serve(self) -> None:
        with socket.create_server(("127.0.0.1", 0), backlog=256) as listener, selectors.DefaultSelector() as selector:
            self.port = listener.getsockname()[1]
            selector.register(listener, selectors.EVENT_READ)
            self._ready.set()
            there: set[socket.socket] = set()
            while not self._over.is_set():
                if not selector.select(0.05):
                    continue
                client, _ = listener.accept()
                client.setblocking(False)
                self.seen += 1
                # Drop the connections that closed before this one arrived.
                there = {each for each in there if not self._hung_up(each)} | {client}
                self.most = max(self.most, len(there))
            for client in there:
                client.close()

    @staticmethod
    def _hung_up(client: socket.socket) -> bool:
        try:
            while client.recv(4096):
                pass
        except BlockingIOError:
            return False
        except OSError:
            pass
        client.close()
        return True

    @contextmanager
    def running(self) -> Iterator[Silent]:
        thread = threading.Thread(target=self.serve)
        thread.start()
        self._ready.wait(10)
        yield self
        self._over.set()
        thread.join(10)
