"""A stand-in for Doris on loopback: it speaks MySQL's protocol and HTTP, and gives the answers of `answers.py`."""

from __future__ import annotations

import asyncio
import base64
import json
import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml
from mysql_mimic import IdentityProvider, MysqlServer, NativePasswordAuthPlugin, Session, User
from mysql_mimic.auth import Forbidden
from mysql_mimic.constants import DEFAULT_SERVER_CAPABILITIES
from mysql_mimic.errors import MysqlError
from mysql_mimic.types import Capabilities

from bdops.components.doris.collect.collector import read_state
from bdops.components.doris.settings import SETTINGS
from bdops.components.doris.state import DorisState
from bdops.core.model import Deployment
from bdops.inventory.load import load_inventory
from tests.support import servers
from tests.support.doris.answers import Cluster, Fe, Refusal

PASSWORD = "pässword"
ADMIN, READER = "bdops", "reader"


class Logins(IdentityProvider):
    def __init__(self, fe: Fe) -> None:
        self._fe = fe

    def get_plugins(self) -> list[NativePasswordAuthPlugin]:
        class Full(NativePasswordAuthPlugin):
            async def auth(self, auth_info: Any = None) -> Any:
                yield b"x" * 20 + b"\0"
                yield Forbidden("Reach limit of connections. Total: 1024, User: 100, Current: 100")

        return [Full() if self._fe.full else NativePasswordAuthPlugin()]

    async def get_user(self, username: str) -> User:
        secret = NativePasswordAuthPlugin.create_auth_string(PASSWORD)
        return User(name=username, auth_string=secret, auth_plugin=NativePasswordAuthPlugin.name)


class Server(MysqlServer):
    async def _client_connected_cb(self, reader: Any, writer: Any) -> None:
        if self.ssl:
            # The size of the request for TLS: what the library reads beyond that is lost to its handshake.
            writer.transport.max_size = 36
        await super()._client_connected_cb(reader, writer)


class FeSession(Session):
    def __init__(self, cluster: Cluster, name: str) -> None:
        super().__init__()
        self._cluster, self._name, self._forwards = cluster, name, cluster.release != "0.15"

    async def close(self) -> None:
        self._cluster.frontends[self._name].sessions.discard(self)

    async def handle_query(self, sql: str, attrs: dict[str, str]) -> Any:
        self._cluster.asked.append(sql)
        if sql.startswith("SET forward_to_master"):
            self._forwards = sql.endswith("true")
            fe = self._cluster.frontends[self._name]
            if len(fe.sessions) >= fe.most_connections:  # A real one says so at the login.
                raise MysqlError("Reach limit of connections. Total: 1024, User: 3, Current: 4")
            fe.sessions.add(self)
        stuck = {name for name, fe in self._cluster.frontends.items() if fe.hangs_after_login or fe.hangs_at == sql}
        if sql.startswith("SET "):
            await asyncio.sleep(0.3 * (self._name in stuck))  # Such an FE is slow at the login too.
            return None
        if self._name in stuck or (self._forwards and self._cluster.master in stuck):
            await asyncio.sleep(60)
        try:
            return self._cluster.answer(self._name, sql, forwards=self._forwards, is_admin=self.username == ADMIN)
        except Refusal as e:
            number: Any = 1064 if self._cluster.release == "0.15" else 1105
            raise MysqlError(f"errCode = 2, detailMessage = {e}", number) from None


def web(cluster: Cluster, name: str) -> servers.Handler:
    """The HTTP port of an FE or a BE."""
    login = b"Basic " + base64.b64encode(f"{ADMIN}:{PASSWORD}".encode())

    def page(path: str, head: bytes) -> tuple[str, str]:
        refused = cluster.http_login and login not in head
        assert cluster.http_login or b"Authorization" not in head, "a password was sent that nobody asked for"
        if name in cluster.backends:
            if refused:
                return "401 Unauthorized", ""
            be = cluster.backends[name]
            usual_limit = "57g" if cluster.release in ("0.15", "1.2") else "90%"
            pages = {
                "/api/health": '{"status": "OK","msg": "OK"}',
                "/metrics": f"doris_be_memory_allocated_bytes {be.memory_gb * 2**30}\n"
                f"doris_be_process_fd_num_used {be.open_files}\n"
                "doris_be_process_fd_num_limit_soft 65536\ndoris_be_process_fd_num_limit_hard 524288\n",
                "/memz": be.memz,
                "/api/show_config?conf_item=mem_limit": json.dumps(
                    [["mem_limit", "std::string", be.mem_limit or usual_limit, "false"]]
                ),
            }
            return ("200 OK", pages[path]) if path in pages else ("404 Not Found", "")
        if refused:
            return "200 OK", json.dumps({"msg": "Unauthorized", "code": 401, "data": "Need auth information."})
        health = {"msg": "success", "code": 0, "data": {"online_backend_num": 4, "total_backend_num": 4}}
        return "200 OK", cluster.metrics(name) if path == "/metrics" else json.dumps(health)

    def handle(connection: socket.socket) -> None:
        if (head := connection.recv(8192)).startswith(b"GET "):
            status, body = page(head.split()[1].decode(), head)
            connection.sendall(f"HTTP/1.1 {status}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())

    return handle


@dataclass(frozen=True)
class Served:
    inventory: Path

    @property
    def deployment(self) -> Deployment:
        return load_inventory(self.inventory, {"doris": SETTINGS}).clusters[0].deployments[0]

    def state(self, timeout_s: float = 30) -> DorisState:
        return read_state(self.deployment, timeout_s=timeout_s)


@contextmanager
def served(
    cluster: Cluster, folder: Path, *, server_tls: ssl.SSLContext | None = None, **settings: Any
) -> Iterator[Served]:
    """The cluster's servers, and an inventory of them. `settings` are those of its component `doris`."""
    with ExitStack() as stack:
        loop = stack.enter_context(_loop())

        def closed_port() -> int:
            kept = stack.enter_context(socket.socket())
            kept.bind(("127.0.0.1", 0))
            return int(kept.getsockname()[1])

        def query_port(name: str) -> int:
            able = DEFAULT_SERVER_CAPABILITIES | (Capabilities.CLIENT_SSL if server_tls else 0)
            logins = Logins(cluster.frontends[name])
            server = Server(lambda: FeSession(cluster, name), able, identity_provider=logins, ssl=server_tls)
            asyncio.run_coroutine_threadsafe(server.start_server(host="127.0.0.1", port=0), loop).result(10)
            stack.callback(loop.call_soon_threadsafe, server.close)
            return int(server.sockets()[0].getsockname()[1])

        def port(handler: servers.Handler) -> int:
            return stack.enter_context(servers.serving(handler))

        instances: dict[str, dict[str, int]] = {}
        for name, fe in cluster.frontends.items():
            if fe.hangs:
                ports = port(servers.silent), port(servers.silent)
            else:
                ports = (query_port(name), port(web(cluster, name))) if fe.runs else (closed_port(), closed_port())
            instances[f"{name}/fe"] = {"query_port": ports[0], "http_port": ports[1], "edit_log_port": fe.port}
        for name, be in cluster.backends.items():
            http_port = port(web(cluster, name)) if be.runs else closed_port()
            instances[f"{name}/be"] = {"http_port": http_port, "heartbeat_port": be.port}
        yield Served(_inventory(folder, instances, settings))


def _inventory(folder: Path, instances: dict[str, dict[str, int]], settings: dict[str, Any]) -> Path:
    """`without` names hosts that it leaves out, `secret` is another password, `own` has settings by instance."""
    secret, without = folder / "password", settings.pop("without", ())
    secret.write_text(settings.pop("secret", PASSWORD))
    secret.chmod(0o600)
    own = settings.pop("own", {})
    instances = {name: {**ports, **own.get(name, {})} for name, ports in instances.items() if name[:3] not in without}
    hosts = [name.partition("/")[0] for name in instances]
    doris = {
        "user": ADMIN,
        "password": {"file": str(secret)},
        "backup_repositories": ["nightly"],
        "roles": {role: {"hosts": [host for host in hosts if host.startswith(role)]} for role in ("fe", "be")},
        "instances": instances,
        **settings,
    }
    prod = {"ssh": "none", "hosts": {host: {"address": "127.0.0.1"} for host in hosts}, "components": {"doris": doris}}
    path = folder / "inventory.yaml"
    path.write_text(yaml.safe_dump({"version": 1, "clusters": {"prod": prod}}))
    return path


@contextmanager
def _loop() -> Iterator[asyncio.AbstractEventLoop]:
    started: list[tuple[asyncio.AbstractEventLoop, asyncio.Event]] = []
    ready = threading.Event()

    async def run() -> None:
        started.append((asyncio.get_running_loop(), asyncio.Event()))
        ready.set()
        await started[0][1].wait()

    thread = threading.Thread(target=lambda: asyncio.run(run()), daemon=True)
    thread.start()
    assert ready.wait(10)
    loop, ended = started[0]
    try:
        yield loop
    finally:
        loop.call_soon_threadsafe(ended.set)
        thread.join(10)
