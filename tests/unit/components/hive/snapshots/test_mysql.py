"""What is read from a dump of MySQL or MariaDB, and from their programs' last words."""

from __future__ import annotations

import gzip
from pathlib import Path

import pytest

from bdops.components.hive.client.mysql import failure, tls_options
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots.mysql import contents, read_contents
from bdops.core.model import Tls
from bdops.errors import NotAuthorised, OperationFailed, Unreachable

DUMP = r"""CREATE TABLE `DBS` (
  `NAME` varchar(128)
) ENGINE=InnoDB DEFAULT CHARSET=latin1;
INSERT INTO `DBS` (`DB_ID`, `NAME`) VALUES ^(1,'a\'),(\\'),^(2,'('),^(3,NULL);
INSERT INTO `DBS` (`DB_ID`, `NAME`) VALUES ^(4,'');
CREATE TABLE `TBLS` (
) ENGINE=InnoDB;
CREATE TABLE `notification_sequence` (
) ENGINE=MyISAM;
INSERT INTO `notification_sequence` (`NNI_ID`, `NEXT_EVENT_ID`) VALUES ^(1,43);
CREATE TABLE `VERSION` (
) ENGINE=InnoDB;
INSERT INTO `VERSION` (`VER_ID`, `VERSION_COMMENT`, `SCHEMA_VERSION`) VALUES ^(1,'by me, today','4.0.0');
"""


@pytest.mark.parametrize("before_a_row", ["", "\n"])
def test_rows_are_counted_in_one_line_and_in_many(before_a_row: str) -> None:
    summary = contents(DUMP.replace("^", before_a_row).encode().splitlines(keepends=True))
    assert summary
    assert (summary.rows, summary.schema_version, summary.notification_id) == ({"DBS": 4, "TBLS": 0}, "4.0.0", 42)
    assert summary.outside_transaction == ("NOTIFICATION_SEQUENCE",)


def test_a_truncated_file_is_not_a_dump(tmp_path: Path) -> None:
    (file := tmp_path / "dump").write_bytes(gzip.compress(DUMP.encode())[:-9])
    with pytest.raises(OperationFailed, match="cannot be read"):
        read_contents(file, Database(kind="mysql", address="db"))


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("ERROR 1045 (28000): Access denied for user 'hive'@'h' (using password: YES)", NotAuthorised),
        ("WARNING: an option\nmysqldump: Got error: 1044: Access denied for user", NotAuthorised),
        ("ERROR 2002 (HY000): Can't connect to server on 'db' (115)", Unreachable),
        ("mysqldump: Error 2013: Lost connection to server during query when dumping table", Unreachable),
        ("mysqldump: Couldn't execute 'SHOW TABLES': Server has gone away (2006)", Unreachable),
        ("ERROR 1049 (42000): Unknown database 'metastore'", OperationFailed),
        ("", OperationFailed),
    ],
)
def test_a_refused_login_does_not_mean_that_the_database_is_down(text: str, kind: type) -> None:
    error = failure(Database(kind="mysql"), "mysql", text)
    assert (type(error), error.where) == (kind, "localhost:3306")


def test_each_vendor_has_its_own_tls_options() -> None:
    tls = Tls(ca="ca.pem", verify_name=False)
    assert tls_options(tls, mariadb=False) == ["--ssl-mode=VERIFY_CA", "--ssl-ca=ca.pem"]
    assert tls_options(tls, mariadb=True) == ["--ssl", "--ssl-verify-server-cert", "--ssl-ca=ca.pem"]
