"""Does an index itself come to an end: of its fields, or of what one shard can hold? Or has somebody ended them all?"""

from __future__ import annotations

import re
from collections import defaultdict

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.state import EsState, Index
from bdops.core.units import format_list, format_size, plural

MOST_DOCUMENTS = 2_147_483_519
"""Of one shard, with those that are deleted and not merged away yet (Lucene's `IndexWriter.MAX_DOCS`)."""


def _fields(state: EsState, limits: Limits) -> Verdict:
    assert state.fields is not None
    assert state.indices is not None
    known = {i.name: i for i in state.indices}
    findings = []
    fullest = 0.0
    for name, count in sorted(state.fields.items()):
        index = known.get(name) or Index(name=name)
        used = 100 * count / index.most_fields if index.most_fields else 100.0
        fullest = max(fullest, used)
        severity = limits["fields"].severity(used)
        if severity is Severity.OK:
            continue
        text = f"{count:,} of {index.most_fields:,} fields"
        if index.drops_fields:
            findings.append(Finding(name, Severity.WARNING, f"{text}: new ones are not searchable"))
        else:
            when = "" if used >= 100 else "at the limit "
            findings.append(Finding(name, severity, f"{text}: {when}documents with a new field are refused"))
    metric = limits["fields"].metric(round(fullest, 1))
    if not findings:
        return Verdict(f"at most {fullest:.0f} % of the fields that an index may have", metrics=(metric,))
    return Verdict(
        f"mappings are full: {format_list((f'{f.object} has {f.detail}' for f in findings), 3)}",
        tuple(findings),
        (metric,),
    )


def _sizes(state: EsState, limits: Limits) -> Verdict:
    assert state.sizes is not None
    documents: dict[tuple[str, int], int] = defaultdict(int)
    stored: dict[tuple[str, int], int] = defaultdict(int)
    for size in state.sizes:
        shard = size.index, size.shard
        documents[shard] = max(documents[shard], size.docs + size.deleted)
        stored[shard] = max(stored[shard], size.store_bytes)
    findings = []
    for (index, number), count in sorted(documents.items()):
        full = limits["documents"].severity(100 * count / MOST_DOCUMENTS)
        large = limits["size"].severity(stored[index, number])
        if full is not Severity.OK:
            text = f"{count:,} of {MOST_DOCUMENTS:,} documents: at the limit writes to it fail"
            findings.append(Finding(f"{index}[{number}]", full, text))
        elif large is not Severity.OK:
            text = f"{format_size(stored[index, number])}: it takes long to copy, and may fit on no other node"
            findings.append(Finding(f"{index}[{number}]", large, text))
    metrics = (
        limits["documents"].metric(round(100 * max(documents.values(), default=0) / MOST_DOCUMENTS, 1)),
        limits["size"].metric(max(stored.values(), default=0)),
    )
    if not findings:
        return Verdict(f"the largest shard has {format_size(max(stored.values(), default=0))}", metrics=metrics)
    return Verdict(
        f"{plural(len(findings), 'shard')} too large: {format_list((f'{f.object}: {f.detail}' for f in findings), 3)}",
        tuple(findings),
        metrics,
    )


_NOTE = re.compile(r"(?:please_?)?read_?(?:me|this|it)(?:_.*)?|(?:how_to_|to_)?(?:recover|restore)_your_.*|.*-meow")
"""Names that were left in thousands of clusters (2017, 2020 and since)."""
_A_NOTE = 20
"""Whoever leaves a note writes few documents."""
CLOSE = (
    "close ports 9200 and 9300 to the internet now, then set logins (`xpack.security.enabled: true`; OpenSearch's "
    "security plugin). Pay nobody. Are indices gone? Restore them: `bdops es snapshot restore`"
)


def _intruder(state: EsState, limits: Limits) -> Verdict | None:
    assert state.sizes is not None
    documents: dict[str, int] = defaultdict(int)
    for size in state.sizes:
        documents[size.index] = max(documents[size.index], size.docs)
    # An index `readme` may be an application's: one whose size is not told says nothing.
    notes = [name for name, count in documents.items() if _NOTE.fullmatch(name.lower()) and count <= _A_NOTE]
    if not notes:
        return None
    text = "has the name of a ransom note: somebody from outside may have deleted the other indices"
    return Verdict(
        f"{format_list(notes, 3)} {text}", tuple(Finding(n, Severity.CRITICAL, text) for n in notes), hint=CLOSE
    )


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_FIELDS", _fields, needs=("fields", "indices"), thresholds=(Threshold("fields", "%", 95, 100),)),
    Check(
        "ES_SHARD_SIZE",
        _sizes,
        needs=("sizes",),
        thresholds=(Threshold("documents", "%", 80, 95), Threshold("size", "bytes", 250 * 2**30, None)),
    ),
    Check("ES_INTRUDER", _intruder, needs=("sizes",), words={"close": CLOSE}),
)
