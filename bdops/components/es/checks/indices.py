"""ES_FIELDS, ES_SHARD_SIZE and ES_INTRUDER: limits of single indices, and ransom notes."""

from __future__ import annotations

import re
from collections import defaultdict

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.state import EsState, Index
from bdops.core.units import format_list, format_size, plural

MAX_DOCUMENTS = 2_147_483_519
"""Lucene's `IndexWriter.MAX_DOCS`. It includes deleted documents until they are merged away."""
_RANSOM_NOTE = re.compile(
    r"(?:please_?)?read_?(?:me|this|it)(?:_.*)?|(?:how_to_|to_)?(?:recover|restore)_your_.*|.*-meow"
)
"""Index names that attackers have left in thousands of clusters since 2017."""
_RANSOM_NOTE_DOCUMENTS = 20


def check_fields(state: EsState, limits: Limits) -> Verdict:
    assert state.fields is not None
    assert state.indices is not None
    indices = {index.name: index for index in state.indices}
    findings = []
    fullest = 0.0
    for name, count in sorted(state.fields.items()):
        index = indices.get(name) or Index(name=name)
        percent = 100 * count / index.most_fields if index.most_fields else 100.0
        fullest = max(fullest, percent)
        if (severity := limits["fields"].severity(percent)) is Severity.OK:
            continue
        usage = f"{count:,} of {index.most_fields:,} fields"
        if index.drops_fields:
            findings.append(Finding(name, Severity.WARNING, f"{usage}; fields beyond the limit are not searchable"))
        else:
            findings.append(Finding(name, severity, f"{usage}; documents with fields beyond the limit are rejected"))
    metrics = (limits["fields"].metric(round(fullest, 1)),)
    if not findings:
        return Verdict(f"mappings use at most {fullest:.0f} % of their field limit", metrics=metrics)
    return Verdict(
        f"mappings at their field limit: {format_list((f.object for f in findings), 3)}", tuple(findings), metrics
    )


def check_shard_size(state: EsState, limits: Limits) -> Verdict:
    assert state.sizes is not None
    documents: dict[tuple[str, int], int] = defaultdict(int)
    stored: dict[tuple[str, int], int] = defaultdict(int)
    for size in state.sizes:
        shard = size.index, size.shard
        documents[shard] = max(documents[shard], size.docs + size.deleted)
        stored[shard] = max(stored[shard], size.store_bytes)
    findings = []
    for (index, number), count in sorted(documents.items()):
        name = f"{index}[{number}]"
        if (severity := limits["documents"].severity(100 * count / MAX_DOCUMENTS)) is not Severity.OK:
            findings.append(
                Finding(name, severity, f"{count:,} of {MAX_DOCUMENTS:,} documents; writes fail at the limit")
            )
        elif (severity := limits["size"].severity(stored[index, number])) is not Severity.OK:
            detail = f"{format_size(stored[index, number])}, which is slow to copy and may not fit on another node"
            findings.append(Finding(name, severity, detail))
    largest = max(stored.values(), default=0)
    metrics = (
        limits["documents"].metric(round(100 * max(documents.values(), default=0) / MAX_DOCUMENTS, 1)),
        limits["size"].metric(largest),
    )
    if not findings:
        return Verdict(f"the largest shard has {format_size(largest)}", metrics=metrics)
    return Verdict(
        f"{plural(len(findings), 'shard')} too large: {format_list((f.object for f in findings), 3)}",
        tuple(findings),
        metrics,
    )


def check_intruder(state: EsState, limits: Limits) -> Verdict | None:
    assert state.sizes is not None
    documents: dict[str, int] = defaultdict(int)
    for size in state.sizes:
        documents[size.index] = max(documents[size.index], size.docs)
    # An application may have an index named `readme`, so only a tiny index counts.
    notes = [
        name
        for name, count in documents.items()
        if _RANSOM_NOTE.fullmatch(name.lower()) and count <= _RANSOM_NOTE_DOCUMENTS
    ]
    if not notes:
        return None
    return Verdict(
        f"an attacker may have deleted indices and left a ransom note: {format_list(notes, 3)}",
        tuple(Finding(name, Severity.CRITICAL, "has the name of a ransom note") for name in notes),
    )


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_FIELDS", check_fields, needs=("fields", "indices"), thresholds=(Threshold("fields", "%", 95, 100),)),
    Check(
        "ES_SHARD_SIZE",
        check_shard_size,
        needs=("sizes",),
        thresholds=(Threshold("documents", "%", 80, 95), Threshold("size", "bytes", 250 * 2**30, None)),
    ),
    Check("ES_INTRUDER", check_intruder, needs=("sizes",)),
)
