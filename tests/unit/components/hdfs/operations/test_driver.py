"""The driver's RPC actions against small fake servers: DataNode shutdown, failover, and error classification."""

from __future__ import annotations

import socket
import time
from datetime import UTC, datetime
from io import BytesIO

import pytest
from google.protobuf.message import Message

from bdops.components.hdfs.collect.collector import Server, read_exactly, read_journalnode, read_zkfc
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations import driver
from bdops.components.hdfs.operations.driver import HdfsDriver
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.settings import HdfsRules, Settings
from bdops.components.hdfs.state import BlockCounts, BlockSurvey, HdfsState
from bdops.core.model import Deployment, Host, Instance
from bdops.core.plan import Step
from bdops.errors import OperationFailed
from bdops.transport.hadoop.proto import ipc_pb2 as ipc
from bdops.transport.hadoop.wire import take
from bdops.transport.ssh.pool import SshPool
from tests.support.hdfs.actions import SHUTDOWN, RecordingContext
from tests.support.hdfs.servers import error, hadoop
from tests.support.servers import Handler, serving, silent

HOST = Host(name="node1", address="127.0.0.1")
OTHER = Host(name="node2", address="127.0.0.1")
FAILOVER = Step(
    id="0001", component="hdfs", name="failover", acts=("failover",), args={"to": "prod/hdfs/node2/namenode"}
)


def instance(role: str, host: Host = HOST, **ports: int) -> Instance:
    settings = Settings(user="tester", **ports)  # type: ignore[arg-type]
    return Instance(
        cluster="prod", component="hdfs", host=host, roles=frozenset({role}), settings=settings, process=role
    )


def driver_for(*instances: Instance) -> HdfsDriver:
    rules = HdfsRules(interval_s=0.05)
    return HdfsDriver(
        Deployment(cluster="prod", component="hdfs", instances=instances, settings=Settings(restart=rules)), SshPool()
    )


def test_a_block_survey_is_outdated_once_the_count_changes(monkeypatch: pytest.MonkeyPatch) -> None:
    walks = []
    monkeypatch.setattr(
        driver, "read_survey", lambda *_, **__: walks.append(1) or BlockSurvey(scanned_files=1, complete=True)
    )
    monkeypatch.setattr(driver, "SURVEY_PAUSE", 1e9)
    monkeypatch.setattr(driver, "SURVEY_PAUSE_CHANGED", 1e9)
    hdfs = driver_for()

    def outdated(low: int) -> bool:
        state = HdfsState(
            cluster="prod",
            taken_at=datetime.now(UTC),
            replicated_blocks=BlockCounts(low_redundancy=low, missing=0, corrupt=0),
        )
        return hdfs._surveyed(state).outdated

    assert [outdated(low) for low in (6, 6, 0, 6)] == [False, False, True, False]
    assert len(walks) == 1


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listening:
        return int(listening.getsockname()[1])


class TestShutdown:
    def shut_down(self, handler: Handler | None) -> tuple[RecordingContext, bool]:
        """Return the messages, and whether the action counts as done while the DataNode still runs."""
        context = RecordingContext()

        def run_shutdown(port: int) -> bool:
            hdfs = driver_for(instance("datanode", ipc_port=port))
            shutdown = hdfs.action(SHUTDOWN, "shutdown-upgrade")
            shutdown.perform(SHUTDOWN, context)
            state = read_exactly(hdfs._deployment, frozenset(), timeout_s=1)
            assert shutdown.progress is not None
            return shutdown.progress(state, SHUTDOWN, {}).done

        if handler is None:
            return context, run_shutdown(free_port())
        with serving(handler) as port:
            return context, run_shutdown(port)

    def test_shutdown_is_requested_for_upgrade(self) -> None:
        asked: list[pb.ShutdownDatanodeRequestProto] = []

        def respond(header: ipc.RequestHeaderProto, request: BytesIO) -> Message:
            assert header.methodName == "shutdownDatanode"
            asked.append(take(request, pb.ShutdownDatanodeRequestProto))
            return pb.ShutdownDatanodeResponseProto()

        context, done = self.shut_down(hadoop(respond))
        assert [a.forUpgrade for a in asked] == [True]
        assert (context.messages, done) == ([], False)

    def test_a_stopped_datanode_is_left_alone(self) -> None:
        context, _ = self.shut_down(None)
        assert context.messages == []

    def test_a_shutdown_in_progress_is_awaited(self) -> None:
        context, done = self.shut_down(hadoop(lambda *_: error("java.io.IOException", "Shutdown already in progress.")))
        assert (context.messages, done) == ([], False)

    def test_a_denied_shutdown_is_left_to_the_service_manager(self) -> None:
        denied = error("org.apache.hadoop.security.AccessControlException", "Superuser privilege is required")
        context, done = self.shut_down(hadoop(lambda *_: denied))
        assert done
        assert "its service manager stops it" in context.messages[0]
        assert "Superuser privilege is required" in context.messages[0]

    def test_an_unsupported_shutdown_is_left_to_the_service_manager(self) -> None:
        unknown = error("org.apache.hadoop.ipc.RpcNoSuchMethodException", "Unknown method shutdownDatanode")
        context, done = self.shut_down(hadoop(lambda *_: unknown))
        assert done
        assert "Unknown method" in context.messages[0]


def namenode(state: int) -> Handler:
    """Respond as a NameNode without a web server, safe mode or DataNodes."""

    def respond(header: ipc.RequestHeaderProto, request: BytesIO) -> Message | ipc.RpcResponseHeaderProto:
        if header.methodName == "getServiceStatus":
            return pb.GetServiceStatusResponseProto(state=state, readyToBecomeActive=True)  # type: ignore[arg-type]
        if header.methodName == "setSafeMode":
            return pb.SetSafeModeResponseProto(result=False)
        return pb.GetDatanodeStorageReportResponseProto()

    return hadoop(respond)


class TestFailover:
    def fail_over(self, handler: Handler, context: RecordingContext, monkeypatch: pytest.MonkeyPatch) -> None:
        """A failover to node2, whose controller is `handler`."""
        # The NameNodes here have no web pages, which would report their transactions.
        monkeypatch.setattr(HdfsView, "lag_txns", lambda self, name: 0)
        with serving(namenode(1)) as first, serving(namenode(2)) as second, serving(handler) as zkfc:
            hdfs = driver_for(
                instance("namenode", rpc_port=first, http_port=free_port()),
                instance("namenode", OTHER, rpc_port=second, http_port=free_port()),
                instance("zkfc", OTHER, rpc_port=zkfc),
            )
            hdfs.action(FAILOVER, "failover").perform(FAILOVER, context)

    def test_the_standbys_controller_gets_the_request(self, monkeypatch: pytest.MonkeyPatch) -> None:
        asked: list[str] = []

        def respond(header: ipc.RequestHeaderProto, request: BytesIO) -> Message:
            asked.append(header.methodName)
            if header.methodName == "gracefulFailover":
                return pb.GracefulFailoverResponseProto()
            return ipc.GetProtocolSignatureResponseProto()

        context = RecordingContext()
        self.fail_over(hadoop(respond), context, monkeypatch)
        assert asked.count("gracefulFailover") == 1
        assert context.messages == ["failover to prod/hdfs/node2/namenode"]

    def test_a_failed_failover_is_not_retried(self, monkeypatch: pytest.MonkeyPatch) -> None:
        def respond(header: ipc.RequestHeaderProto, request: BytesIO) -> Message | ipc.RpcResponseHeaderProto:
            if header.methodName == "gracefulFailover":
                return error("org.apache.hadoop.ha.ServiceFailedException", "Unable to become active. Fencing failed")
            return ipc.GetProtocolSignatureResponseProto()

        with pytest.raises(OperationFailed, match="Fencing failed") as failed:
            self.fail_over(hadoop(respond), RecordingContext(), monkeypatch)
        assert failed.value.code == "HDFS_FAILOVER_FAILED"

    def test_a_new_controller_is_retried_until_the_timeout(self, monkeypatch: pytest.MonkeyPatch) -> None:
        def respond(header: ipc.RequestHeaderProto, request: BytesIO) -> Message | ipc.RpcResponseHeaderProto:
            if header.methodName == "gracefulFailover":
                text = "NameNode at x is not currently healthy. Cannot be failover target"
                return error("org.apache.hadoop.ha.ServiceFailedException", text)
            return ipc.GetProtocolSignatureResponseProto()

        with pytest.raises(OperationFailed, match="does not consider it healthy yet") as failed:
            self.fail_over(hadoop(respond), RecordingContext(), monkeypatch)
        assert failed.value.code == "HDFS_NO_STANDBY"


class TestErrorKind:
    def server(self, role: str, port: int) -> Server:
        server = instance(role, rpc_port=port, http_port=port)
        return Server(server, role, 0.5, time.monotonic() + 0.5)  # type: ignore[arg-type]

    def test_nothing_listens(self) -> None:
        port = free_port()
        assert read_zkfc(self.server("zkfc", port)).error_kind == "not_running"
        assert read_journalnode(self.server("journalnode", port), "lab").error_kind == "not_running"

    def test_no_response(self) -> None:
        with serving(silent) as port:
            assert read_zkfc(self.server("zkfc", port)).error_kind == "silent"
            assert read_journalnode(self.server("journalnode", port), "lab").error_kind == "silent"

    def test_an_error_response(self) -> None:
        with serving(hadoop(lambda *_: error("java.io.IOException", "Journal lab not formatted"))) as port:
            record = read_journalnode(self.server("journalnode", port), "lab")
        assert (record.error_kind, record.error and "not formatted" in record.error) == ("answered", True)

    def test_of_a_whole_nameservice(self) -> None:
        with serving(silent) as port:
            deployment = driver_for(
                instance("namenode", rpc_port=port), instance("namenode", OTHER, rpc_port=free_port())
            )._deployment
            state: HdfsState = read_exactly(deployment, frozenset(), timeout_s=1)
        assert [n.error_kind for n in state.namenodes or ()] == ["silent", "not_running"]
