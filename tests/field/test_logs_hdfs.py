"""Lines of HDFS's logs as operators pasted them in public, shortened, and what bdops says of them.

What a line needs to be told is in its true wording; names of hosts are those of the reports.
"""

from __future__ import annotations

import re
import subprocess
from dataclasses import replace
from pathlib import Path

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.hdfs.component import COMPONENT
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.settings import Settings
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from bdops.transport.services.managers import own_log_argv
from tests.field.test_log_lines import PAGES, cases
from tests.field.test_reports import load
from tests.field.test_reports_hdfs_datanodes import cluster, with_datanode


def told(text: str) -> list[tuple[str, str]]:
    """What `bdops hdfs log` says: what it means, and what to do."""
    return [(trouble.means, trouble.advice) for trouble, _, _ in explain(text.strip().splitlines(), LOG_RULES)]


ENDED = {means: "\n".join(lines) for page in PAGES if page.stem == "hdfs" for means, lines in reversed(cases(page))}


def test_no_advice_formats_a_namenode_or_deletes_data() -> None:
    """The web's advice for `Incompatible clusterIDs` and `not formatted` is to do both."""
    for trouble in (*LOG_RULES.ends, *LOG_RULES.others):
        assert "namenode -format" not in trouble.advice
        assert not re.search(r"\brm -r", trouble.advice)
    assert "Delete nothing" in told(ENDED["another file system"])[0][1]
    assert "Format nothing" in told(ENDED["or not there"])[0][1]


def test_journalnodes_that_start_later_end_the_namenode() -> None:
    """All were started at once: the NameNode gave up after ten tries. Hadoop 2.9.2.

    It retries for ten seconds alone (ipc.client.connect.max.retries).
    """
    text = """
2021-07-03 06:31:08,477 FATAL org.apache.hadoop.hdfs.server.namenode.FSEditLog: Error: recoverUnfinalizedSegments \
failed for required journal (JournalAndStream(mgr=QJM to [192.168.235.12:8485, 192.168.235.13:8485], stream=null))
org.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3. 3 thrown:
192.168.235.13:8485: Call From node01/192.168.235.11 to node03:8485 failed on connection exception"""
    ((means, advice),) = told(text)
    assert "majority of the JournalNodes" in means
    assert "start the JournalNodes first" in advice


def test_which_journalnode_error_ended_the_namenode() -> None:
    """A newer writer, or full disks, stand in the list of what each JournalNode said."""
    head = (
        "2022-05-31 18:24:01,000 FATAL namenode.FSEditLog: Error: flush failed for required journal (Journal)\n"
        "org.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n"
    )
    full = (
        head + "10.64.21.116:8485: No space left on device\n\tat sun.nio.ch.FileDispatcherImpl.pwrite0(Native Method)"
    )
    assert "disks of the JournalNodes are full" in told(full)[0][0]
    late = head + "10.64.21.116:8485: IPC's epoch 155 is less than the last promised epoch 156"
    assert "another NameNode had taken over" in told(late)[0][0]


def test_a_journalnode_that_refuses_an_old_writer_did_not_end_of_it() -> None:
    line = (
        "2022-05-31 18:24:01,000 INFO ipc.Server: IPC Server handler 2 on 8485, call Call#1 Retry#0 "
        "QJournalProtocol.journal from 10.64.21.1:40000: java.io.IOException: IPC's epoch 1 is less than the last "
        "promised epoch 2"
    )
    assert told(line) == []


def test_the_deepest_cause_counts() -> None:
    """It is below the calls of what was thrown first."""
    text = """
2020-01-01 00:00:00,000 ERROR datanode.DataNode: Initialization failed for Block pool BP-1 service to nn/10.0.0.1:8020
java.io.IOException: Failed on local exception
\tat org.apache.hadoop.ipc.Client.call(Client.java:1239)
\t... 12 more
Caused by: org.apache.hadoop.ipc.RemoteException(DisallowedDatanodeException): Datanode denied communication with \
namenode because the host is not in the include-list: DatanodeRegistration(10.0.0.9:9866)
2020-01-01 00:00:01,000 INFO datanode.DataNode: Ending block pool service"""
    assert told(text)[0][0] == "the NameNode does not let it in"


def test_an_unknown_reason_is_shown_as_it_is() -> None:
    text = """
2020-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.
java.lang.IllegalStateException: something new
\tat org.apache.hadoop.hdfs.server.namenode.NameNode.main(NameNode.java:1741)"""
    ((trouble, _, line),) = explain(text.strip().splitlines(), LOG_RULES)
    assert "does not know" in trouble.means
    assert line == "java.lang.IllegalStateException: something new"


def test_what_was_before_the_last_start_is_over() -> None:
    text = ENDED["too little memory"] + "\nSTARTUP_MSG: Starting NameNode\n" + ENDED["ports is taken"]
    assert [means for means, _ in told(text)] == ["one of its ports is taken"]


STARTUP = """
2019-03-26 18:35:50,100 INFO org.apache.hadoop.hdfs.server.namenode.NameNode: STARTUP_MSG:
/************************************************************
STARTUP_MSG: Starting NameNode
STARTUP_MSG:   host = node01/192.168.235.11
STARTUP_MSG:   version = 2.9.2
************************************************************/
2019-03-26 18:35:50,120 INFO namenode.NameNode: registered UNIX signal handlers for [TERM, HUP, INT]
2019-03-26 18:35:50,900 WARN util.NativeCodeLoader: Unable to load native-hadoop library for your platform... using
2019-03-26 18:35:51,500 INFO org.apache.hadoop.hdfs.server.common.Storage: Lock on /dfs/nn/in_use.lock acquired by 1@nn
2019-03-26 18:35:52,267 INFO namenode.FSNamesystem: Need to save fs image? false (staleImage=true, haEnabled=true)
2019-03-26 18:35:52,267 INFO namenode.FSNamesystem: FSNamesystem write lock held for 11259 ms via
2019-03-26 18:36:05,752 INFO blockmanagement.BlockManager: Number of under-replicated blocks = 26
2019-03-26 18:36:05,757 INFO org.apache.hadoop.hdfs.StateChange: STATE* Safe mode ON.
The reported blocks 0 needs additional 331 blocks to reach the threshold 0.9990 of total blocks 332.
2019-03-26 18:36:05,770 INFO namenode.NameNode: NameNode RPC up at: EC132/10.120.155.132:9002
2019-03-26 18:36:06,000 INFO ipc.Client: Retrying connect to server: node03/192.168.235.13:8485. Already tried 0 time(s)
"""
"""https://github.com/linkedin/dynamometer/issues/72"""


def test_a_usual_start_is_no_trouble() -> None:
    assert {means for means, _ in told(STARTUP)} <= {trouble.means for trouble in LOG_RULES.troubles()["harmless"]}


def _with_logs(name: str, text: str) -> tuple[dict[str, CheckResult], str]:
    """A saved state whose first missed server has this log, and what the checks say."""
    state = load(name)
    server = sorted(HdfsView(state).missed)[0]
    log = ServerLog(name=server, lines=tuple(relevant_log_lines(text.strip().splitlines(), LOG_RULES)))
    results = run_checks(COMPONENT.checks, replace(state, logs=(log,)), component="hdfs")
    return {r.code: r for r in results}, server


def test_a_dead_datanode_gets_the_advice_of_its_own_log() -> None:
    found, server = _with_logs("hdfs-decommission-waits-its-turn", ENDED["more of its disks failed"])
    log = found["HDFS_SERVER_LOG"]
    assert (log.severity, log.objects[0].blames) == (Severity.WARNING, (server,))
    assert "Too many failed volumes" in log.objects[0].detail
    assert "Replace the disk" in (found["HDFS_DATANODE_DEAD"].hint or "")


def test_without_logs_there_is_no_check_of_them() -> None:
    state = load("hdfs-decommission-waits-its-turn")
    for logs in (None, (), (ServerLog(name="emr/hdfs/dn1/datanode", error="cannot log in"),)):
        results = run_checks(COMPONENT.checks, replace(state, logs=logs), component="hdfs")
        assert "HDFS_SERVER_LOG" not in {r.code for r in results}


def test_a_server_that_is_started_again_and_again_has_its_reason_in_the_run_before() -> None:
    text = ENDED["more of its disks failed"] + "\nSTARTUP_MSG: Starting DataNode"
    found, _ = _with_logs("hdfs-decommission-waits-its-turn", text)
    assert found["HDFS_SERVER_LOG"].severity is Severity.WARNING


def test_a_server_that_was_told_to_stop_did_not_end_of_what_it_wrote_before() -> None:
    """A rolling restart of a DataNode with a disk that it can do without."""
    text = """
2020-01-01 00:00:00,000 WARN datanode.DataNode: Directory is not writable: /data3/dfs
2020-01-02 00:00:00,000 ERROR datanode.DataNode: RECEIVED SIGNAL 15: SIGTERM"""
    for end in ("", "\nSTARTUP_MSG: Starting DataNode"):
        found, _ = _with_logs("hdfs-decommission-waits-its-turn", text + end)
        assert found["HDFS_SERVER_LOG"].severity is Severity.OK


def test_servers_that_are_up_or_were_taken_out_are_not_asked_for_logs() -> None:
    dead = with_datanode(cluster(4, datanode_probes=None), 2, live=False)
    assert HdfsView(dead).missed == {"batch/hdfs/dn-2/datanode"}
    for taken_out in ("decommissioned", "in_maintenance"):
        assert HdfsView(with_datanode(dead, 2, admin_state=taken_out)).missed == frozenset()


def test_of_the_logs_in_one_folder_each_server_has_its_own(tmp_path: Path) -> None:
    """As Hadoop's scripts and Cloudera Manager name them; the `.out` has what the JVM said."""
    files = {
        "hadoop-hdfs-namenode-gcc01.log": "of the NameNode",
        "hadoop-hdfs-namenode-gcc01.out": "of its JVM",
        "hadoop-hdfs-secondarynamenode-gcc01.log": "of the SecondaryNameNode",
        "hadoop-cmf-hdfs-FAILOVERCONTROLLER-gcc01.log.out": "of the failover controller",
        "namenode-gc.log": "of the garbage collection",
        "hdfs-audit.log": "of the audit",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(f"{text}\n")

    def found(role: str) -> list[str]:
        argv = own_log_argv([str(tmp_path / "none"), str(tmp_path)], Settings.LOGS.names_of({role}), 10, 10)
        return subprocess.run(argv, capture_output=True, text=True, check=False).stdout.splitlines()

    assert found("namenode") == ["of the NameNode", "of its JVM"]
    assert found("zkfc") == ["of the failover controller"]
    assert found("datanode") == []
