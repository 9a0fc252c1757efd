"""`hive tables` against a small server that speaks the metastore's Thrift."""

from __future__ import annotations

import json
import socketserver
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from thriftpy2.protocol import TBinaryProtocolFactory
from thriftpy2.thrift import TApplicationException, TProcessor
from thriftpy2.transport import TBufferedTransportFactory, TSocket, TTransportException

from bdops.components.hive.advisor.tables.catalog import CONNECTIONS
from bdops.components.hive.client.metastore import thrift_types
from tests.support.cli import Ran, bdops

NAMES = [f"t{n:02}" for n in range(3 * CONNECTIONS)]


class Warehouse:
    """Table `tNN` has NN + 1 partitions. t03 has small files. `asked` is called with each table that is read."""

    def __init__(self) -> None:
        self.asked: Callable[[str], object] = lambda table: None

    def __getattr__(self, call: str) -> Any:
        raise TApplicationException(TApplicationException.UNKNOWN_METHOD)

    def get_all_databases(self) -> list[str]:
        return ["shop"]

    def get_all_tables(self, database: str) -> list[str]:
        return NAMES

    def get_table_objects_by_name_req(self, request: Any) -> Any:
        thrift = thrift_types()
        pages = {
            "dbName": "shop",
            "tableType": "EXTERNAL_TABLE",
            "sd": thrift.StorageDescriptor(inputFormat="OrcInputFormat"),
            "partitionKeys": [thrift.FieldSchema("ds", "string")],
        }
        return thrift.GetTablesResult([thrift.Table(tableName=name, **pages) for name in request.tblNames])

    def get_partition_names(self, database: str, table: str, most: int) -> list[str]:
        self.asked(table)
        return [f"ds={n}" for n in range(int(table[1:]) + 1)]

    def get_partitions_by_names(self, database: str, table: str, names: list[str]) -> list[Any]:
        thrift = thrift_types()
        return [thrift.Partition([name[3:]], thrift.StorageDescriptor(inputFormat="OrcInputFormat")) for name in names]

    def get_partitions_with_specs(self, request: Any) -> Any:
        thrift = thrift_types()
        numbers = {
            "numFiles": "200" if request.tblName == "t03" else "1",
            "totalSize": "1000",
            "numRows": "10",
            "COLUMN_STATS_ACCURATE": "true",
        }
        some = [thrift.PartitionWithoutSD([name[3:]], parameters=numbers) for name in request.filterSpec.filters]
        shared = thrift.PartitionSpecWithSharedSD(some)
        return thrift.GetPartitionsResponse([thrift.PartitionSpec(sharedSDPartitionSpec=shared)])


@pytest.fixture
def warehouse() -> Warehouse:
    return Warehouse()


@pytest.fixture
def tables(warehouse: Warehouse, tmp_path: Path) -> Iterator[Callable[..., Ran]]:
    class Connection(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            transport = TBufferedTransportFactory().get_transport(TSocket(sock=self.request))
            protocol = TBinaryProtocolFactory().get_protocol(transport)
            with suppress(TTransportException, OSError):
                while True:
                    TProcessor(thrift_types().Metastore, warehouse).process(protocol, protocol)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Connection) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        hive = {"roles": {"metastore": {"hosts": ["here"], "port": server.server_address[1]}}}
        cluster = {"hosts": {"here": {"address": "127.0.0.1", "ssh": "none"}}, "components": {"hive": hive}}
        (file := tmp_path / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"dwh": cluster}}))
        yield lambda *words: bdops("hive", "tables", *words, home=tmp_path, BDOPS_INVENTORY=str(file))
        server.shutdown()


def test_several_tables_are_read_at_once_and_each_gets_its_own_numbers(warehouse: Warehouse, tables) -> None:
    together = threading.Barrier(CONNECTIONS, timeout=20)
    warehouse.asked = lambda table: together.wait()
    rows = tables("-o", "json").json["data"]["tables"]
    assert {row["table"]: row["rows"] for row in rows} == {f"shop.{name}": 10 * int(name[1:]) + 10 for name in NAMES}


def test_a_table_that_cannot_be_read_is_named_and_the_others_are_read(warehouse: Warehouse, tables) -> None:
    def refuse(table: str) -> None:
        if table == "t05":
            raise thrift_types().Said("it was dropped")

    warehouse.asked = refuse
    done = tables("-o", "json")
    assert (done.returncode, list(done.json["data"]["unread"])) == (3, ["shop.t05"])
    assert len(done.json["data"]["tables"]) == len(NAMES) - 1


def test_a_connection_that_breaks_ends_the_command(warehouse: Warehouse, tables) -> None:
    def hang_up(table: str) -> None:
        if table == "t05":
            raise TTransportException

    warehouse.asked = hang_up
    done = tables()
    assert (done.returncode != 0, done.stdout) == (True, "")


def test_fix_explains_that_it_does_not_merge_small_files(tables) -> None:
    done = tables("--fix", "--yes")
    print(done.stdout, done.stderr)
    output = " ".join(done.stderr.split())
    assert done.returncode == 0
    assert "--fix does not merge the small files of shop.t03. That is not safe" in output
    assert "enabled=false; CREATE EXTERNAL TABLE `shop`.`t03_new` PARTITIONED BY (`ds`)" in output
