"""YARN, Flink and Trino: stores and folders that cannot be used, restores, and starts that fail."""

from __future__ import annotations

import pytest

from bdops.components.flink.state import Failure
from bdops.registry import component
from bdops.render.logs import log_report
from tests.support.answers import advice_for
from tests.support.flink import builders as flink

DISKS = "INFO LocalDirsHandlerService: Disk(s) failed. 3/12 local-dirs turned bad: /d1/local,/d7/local,/d10/local"
SHUFFLE = (
    "ERROR ExternalShuffleBlockResolver: error opening leveldb file /d1/local/registeredExecutors.ldb.\n"
    "org.fusesource.leveldbjni.internal.NativeDB$DBException: IO error: /d1/local/registeredExecutors.ldb/LOCK: "
    "No such file or directory"
)
MIXED = (
    "Can not restore vertex Source: db(cbc3) which contain mixed operator finished state: [ALL_RUNNING, FULLY_FINISHED]"
)


@pytest.mark.parametrize(
    ("system", "log", "advice"),
    [
        # https://github.com/TOSIT-IO/tdp-collection/issues/980
        (
            "yarn",
            (
                "ERROR AuxServices - Failed to initialize spark_shuffle\njava.lang.RuntimeException: "
                "java.lang.ClassNotFoundException: Class org.apache.spark.network.yarn.YarnShuffleService not found"
            ),
            "aux-services",
        ),
        # https://github.com/aws-samples/emr-bootstrap-actions/issues/48
        ("yarn", "UnsupportedFileSystemException: No AbstractFileSystem for scheme: s3", "fs.AbstractFileSystem."),
        ("yarn", "fs.AbstractFileSystem.gs.impl=null: No AbstractFileSystem configured for scheme: gs", "remote-app"),
        ("yarn", 'UnsupportedFileSystemException: No FileSystem for scheme "s3"', "s3a"),
        # https://github.com/apache/spark/pull/14887
        ("yarn", f"{DISKS}\n{SHUFFLE}", "dmesg"),
        ("yarn", f"{DISKS}\n{SHUFFLE}", "yarn.nodemanager.recovery.dir"),
        ("yarn", "ERROR RocksDBProvider: error opening rocksdb file /d1/registeredExecutors.rdb.", "recovery.dir"),
        # https://github.com/nodejh/nodejh.github.io/issues/57
        ("flink", "Caused by: java.io.IOException: Mkdirs failed to create file:/nas/flink/ha/default", "may write"),
        # https://github.com/apache/hudi/issues/9162
        (
            "flink",
            'AccessControlException: Permission denied: user=ann, access=ALL, inode="/t":ann:x:drw-------',
            "HDFS",
        ),
        ("flink", "Illegal JobGraph modification. Cannot run a program with fully finished vertices", "as it was"),
        # https://github.com/trinodb/trino/issues/18620
        ("trino", "< HTTP/1.1 401 Password not allowed for insecure authentication", "X-Trino-User"),
        # https://github.com/trinodb/trino/issues/12500
        (
            "trino",
            (
                "ERROR main io.trino.server.Server Exchange manager factory 'filesystem' is not registered. "
                "Available factories: []\njava.lang.IllegalArgumentException: Exchange manager factory 'filesystem' "
                "is not registered. Available factories: []"
            ),
            "plugin",
        ),
        # https://github.com/os-climate/os_c_data_commons/issues/105
        ("trino", "TrinoUserError(type=USER_ERROR, name=QUERY_TEXT_TOO_LARGE)", "query.max-length"),
        # https://github.com/apache/gravitino/pull/10351
        ("trino", "Unrecognized VM option 'GCLockerRetryAllocationCount=32'", "jvm.config"),
    ],
)
def test_a_log_leads_to_the_cause(system: str, log: str, advice: str) -> None:
    assert advice in advice_for(system, log)


def test_disks_that_are_good_again_are_no_trouble() -> None:
    assert not advice_for(
        "yarn", f"{DISKS}\nINFO LocalDirsHandlerService: Disk(s) turned good: 12/12 local-dirs are good"
    )


def test_leveldb_is_not_taken_for_a_plugin() -> None:
    log = [
        "2026-03-01 12:00:00,000 ERROR Store: it failed",
        "org.fusesource.leveldbjni.internal.NativeDB$DBException: odd",
        "\tat org.fusesource.leveldbjni.internal.NativeDB.checkStatus(NativeDB.java:200)",
    ]
    assert "comes from LevelDB" in (log_report(iter(log), component("yarn").messages).tables[0].empty or "")


def test_a_changed_job_cannot_restore_finished_operators() -> None:
    """https://github.com/apache/flink-cdc/issues/2243"""
    job = flink.job(state="FAILED", tasks_running=0, failures=(Failure(age_s=9, cause=MIXED),))
    found = next(result for result in flink.results(flink.cluster(job)) if result.code == "FLINK_JOB_FAILED")
    assert "as it was" in (found.hint or "")
