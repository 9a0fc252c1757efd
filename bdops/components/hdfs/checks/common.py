"""Helpers that several HDFS checks share."""

from __future__ import annotations

from collections.abc import Callable

from bdops.checks.advice import Advice
from bdops.checks.model import Finding, Limits, Severity, Verdict, worst
from bdops.components.hdfs.facts.safe_mode import why_counts_invalid
from bdops.components.hdfs.state import DataNodeState, HdfsState, NameNodeState, name_of

Evaluate = Callable[[HdfsState, Limits], Verdict]
MAX_BLAMED_PER_FILE = 50


def instance_finding(instance: str, severity: Severity, detail: str) -> Finding:
    """Return a finding that blames the instance that it is about."""
    return Finding(instance, severity, detail, (instance,))


def datanode_finding(state: HdfsState, datanode: DataNodeState, severity: Severity, detail: str) -> Finding:
    return instance_finding(name_of(state, datanode), severity, detail)


def blamed_per_file(datanodes: tuple[str, ...]) -> tuple[str, ...]:
    """Return the DataNodes that each file's finding repeats. Many are reported once, by their own checks."""
    return datanodes if len(datanodes) <= MAX_BLAMED_PER_FILE else ()


def unknown_because_of(code: str, summary: str) -> Verdict:
    """Return an UNKNOWN verdict that points to the check which reports the reason."""
    return Verdict(summary, severity=Severity.UNKNOWN, advice=[Advice("hdfs.unknown.see_check", code=code)])


def unknown_in_safe_mode(evaluate: Evaluate) -> Evaluate:
    """Wrap a check of block counts so that OK becomes UNKNOWN in safe mode, where the NameNode does not count."""

    def wrapped(state: HdfsState, limits: Limits) -> Verdict:
        verdict = evaluate(state, limits)
        severity = verdict.severity or worst(f.severity for f in verdict.findings)
        if severity is Severity.OK and (reason := why_counts_invalid(state)):
            return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN, advice=[Advice("hdfs.blocks.safe_mode")])
        return verdict

    return wrapped


def started_namenodes(state: HdfsState) -> list[NameNodeState]:
    """Return the NameNodes that respond and have loaded their image. HDFS_NAMENODE_DOWN reports the others."""
    return [n for n in state.namenodes or () if not n.error and n.state != "initializing"]


def unknown_metric(node: NameNodeState, metric: str) -> Finding:
    reason = node.error or node.http_error or "the NameNode does not report it"
    return instance_finding(node.instance, Severity.UNKNOWN, f"{metric} unknown: {reason}")
