"""A Thrift client for the metastore. Its calls and structs are defined in metastore.thrift."""

from __future__ import annotations

import threading
from collections.abc import Sequence
from contextlib import ExitStack
from functools import cache, cached_property
from pathlib import Path
from typing import Any, Self

from bdops.components.hive.client import protocol_probe
from bdops.components.hive.client.transport import first_that_answers, require_extra, wire_to
from bdops.core.model import Instance
from bdops.errors import OperationFailed, Unreachable

INSERT_ONLY_TABLES = 2
"""The ClientCapability without which the metastore refuses to return insert-only tables."""
_ALL_COMMITTED = f"{2**63 - 1}:{2**63 - 1}::"
"""A ValidTxnList that sees every transaction. Hive 3 answers only with such a list."""
_PARSER = threading.Lock()


class CallFailed(OperationFailed):
    """The metastore answered with an exception. The code is HIVE_NO_SUCH_CALL where its version lacks the call."""

    default_code = "HIVE_CALL_FAILED"


@cache
def thrift_types() -> Any:
    """Load the structs of metastore.thrift. Raises ConfigError if the `hive` extra is not installed."""
    require_extra()
    import thriftpy2

    with _PARSER:  # The parser keeps its state in module globals.
        return thriftpy2.load(str(Path(__file__).with_suffix(".thrift")), module_name="metastore_thrift")


class Metastore:
    """One metastore connection, for use as a context manager in one thread. `timeout_s` applies to each call.

    Raises Unreachable, NotAuthorised or ConfigError.
    """

    def __init__(self, instance: Instance, *, timeout_s: float) -> None:
        service = thrift_types().Metastore
        from thriftpy2.protocol import TBinaryProtocolFactory
        from thriftpy2.thrift import TClient
        from thriftpy2.transport import TBufferedTransportFactory

        self.instance = instance
        self._newest_transaction = 0
        self._wire = wire_to(instance, timeout_s)
        transport = TBufferedTransportFactory().get_transport(self._wire)
        self._client = TClient(service, TBinaryProtocolFactory().get_protocol(transport))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._wire.close()

    def call(self, name: str, *args: Any) -> Any:
        """Make one call from metastore.thrift. Raises CallFailed or Unreachable."""
        from thriftpy2.thrift import TApplicationException

        where = self._wire.where
        try:
            with self._wire.calling(name):
                return getattr(self._client, name)(*args)
        except thrift_types().Said as e:
            raise CallFailed(f"{name} failed: {e.message}", where=where) from None
        except TApplicationException as e:
            code = "HIVE_NO_SUCH_CALL" if e.type == e.UNKNOWN_METHOD else None
            raise CallFailed(f"{name} failed: {e}", where=where, code=code) from None
        except Exception as e:
            if not type(e).__module__.endswith(("cybin", "protocol.exc")):
                raise
            raise Unreachable(
                f"the answer to {name} is not Thrift", where=where, hint=protocol_probe.HINT, code=protocol_probe.CODE
            ) from None

    @cached_property
    def before_4(self) -> bool:
        """Whether this is Hive 3 or older. All such Apache releases report 3.0. Raises Unreachable."""
        try:
            return str(self.call("getVersion")).startswith(("1.", "2.", "3."))
        except CallFailed:
            return False

    @cached_property
    def before_3(self) -> bool:
        """Whether this is Hive 2 or older, which has no catalogs. Raises Unreachable."""
        try:
            if self.before_4:
                self.call("get_catalogs")
        except CallFailed as e:
            return e.code == "HIVE_NO_SUCH_CALL"
        return False

    def tables(self, database: str, names: Sequence[str]) -> list[Any]:
        """Return the `Table` struct of each of these tables that exists."""
        able = thrift_types().ClientCapabilities([INSERT_ONLY_TABLES])
        request = thrift_types().GetTablesRequest(database, list(names), able)
        return list(self.call("get_table_objects_by_name_req", request).tables)

    def last_write_id(self, table: str) -> int:
        """Return the highest write ID allocated for `database.table`, or 0. Hive 2 has none. Raises as `call`."""
        answer = self.call("get_valid_write_ids", thrift_types().GetValidWriteIdsRequest([table], _ALL_COMMITTED))
        return int(answer.tblValidWriteIds[0].writeIdHighWaterMark)

    def aborted_write_ids(self, table: str) -> set[int]:
        """Return the aborted writes of `database.table` that are not cleaned yet. Needs Hive 4. Raises as `call`."""
        (reported,) = self.call("get_valid_write_ids", thrift_types().GetValidWriteIdsRequest([table])).tblValidWriteIds
        bits = reported.abortedBits or b""  # A Java BitSet. The Thrift library decodes it if it is valid UTF-8.
        aborted = int.from_bytes(bits.encode() if isinstance(bits, str) else bits, "little")
        return {id for n, id in enumerate(reported.invalidWriteIds or ()) if aborted >> n & 1}

    def newest_transaction(self) -> int:
        """Return the newest transaction ID, or 0. Raises as `call`."""
        return int(self.call("get_open_txns").txn_high_water_mark)

    def has_had_transaction(self, id: int) -> bool:
        """Return whether the ID was allocated.

        The result is cached, because the call lists all aborted transactions.
        """
        if id > self._newest_transaction:
            self._newest_transaction = self.newest_transaction()
        return id <= self._newest_transaction


def any_metastore(instances: Sequence[Instance], *, timeout_s: float) -> Metastore:
    """Connect to the first of these metastores that answers. Raises as `Metastore`."""

    def connect(instance: Instance, seconds: float) -> Metastore:
        with ExitStack() as on_failure:
            metastore = on_failure.enter_context(Metastore(instance, timeout_s=seconds))
            _ = metastore.before_4  # A hung metastore still accepts connections.
            metastore._wire.set_timeout(timeout_s)
            on_failure.pop_all()
            return metastore

    return first_that_answers(instances, connect, "metastore", timeout_s)
