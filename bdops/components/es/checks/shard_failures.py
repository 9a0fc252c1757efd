"""Why a copy of a shard could not be started, by Elasticsearch's words for it, and what mends that. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable

from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Shard
from bdops.logs.matcher import find_rule

_FILES = "files of the shard are gone from its disk"
_CAUSES: tuple[tuple[str, str], ...] = (
    (
        r"node\.lock|environment is not locked|changed by an external force|Stale (?:NFS )?file handle",
        (
            "files below `path.data` were deleted, changed or mounted anew while the node ran, and it takes no new "
            "copy until it is restarted. Find out who does so, then `bdops es restart NODE`, which asks first whether "
            "others have its shards. Does it come back? A shared filesystem (GlusterFS, NFS, SMB) changes the times of "
            "files by itself: move the shards to nodes with local disks"
        ),
    ),
    (
        r"[Ll]ock held by another program",
        (
            "another process has the files of the shard open: look for a second node on the same `path.data` (`ps`, "
            "`lsof`), and stop that one. Delete no lock file"
        ),
    ),
    (
        r"failed to create shard.*(?:IndexNotFound|no such index)|not all required shards of index",
        (
            "a shrink, split or clone makes it, and the node lacks shards of the source, which the details name. Keep "
            "the source. For a shrink set its `index.routing.allocation.require._name` to one node, and wait until "
            "that has a copy of each shard. If the source is deleted, only a snapshot has the data"
        ),
    ),
    (
        r"Rejecting stale metadata checkpoint",
        (
            "newer versions of OpenSearch have mended this. Each new try fails on what the node still has of the copy. "
            "Lower `index.number_of_replicas` by one (`PUT INDEX/_settings`), wait a minute, and put it back"
        ),
    ),
    (
        r"cannot change field .* to inconsistent",
        (
            "its new version reads a field of older indices in another way than they were written, which is a fault of "
            "that version. Upgrade no other node to it: go on with the next patch release. Meanwhile write to a new "
            "index (`POST ALIAS/_rollover`)"
        ),
    ),
    (
        r"does not match global checkpoint",
        (
            "nothing is lost: it was closed before all that was written was saved, and only an open index does that. "
            "`POST INDEX/_open`, and close it again when ES_STATUS is green"
        ),
    ),
    (
        r"No space left|disk usage exceeded|quota exceeded",
        "its disk was full at that time: make room if ES_DISK says that it still is",
    ),
    (r"Data too large|CircuitBreaking|OutOfMemory", "the node that was to take it is short of heap (ES_HEAP)"),
    ("Too many open files in system", "the target node's host is at its limit of open files: raise `fs.file-max`"),
    (
        r"Too many open files",
        "the process is at its limit of open files: double `LimitNOFILE` of its service, and restart it",
    ),
    (
        r"Read-only file system|Input/output error|Structure needs cleaning|Remote I/O error",
        (
            "the disk of the node fails (`dmesg` there): keep it. Exclude the node "
            "(`cluster.routing.allocation.exclude._name`), and change the disk only when no shard is on it and "
            "ES_STATUS is not red; what cannot be read comes from a snapshot"
        ),
    ),
    (
        r"synonym|stopword|reading file|IOException while reading|user_?dict|NoSuchFile[^]]*/(?:config|etc)/",
        "a file that an analyzer reads is not on all nodes: put it at the same place in each `config`",
    ),
    (
        (
            r"(?:[Uu]nknown|failed to find) .*(?:tokenizer|analyzer|filter)|(?:tokenizer|analyzer|filter) type \["
            r"|No handler for|SPI class"
        ),
        "a plugin is missing on the node: `GET _cat/plugins?v` compares them; install it, and restart that node",
    ),
    (
        r"AccessDenied|Permission denied",
        (
            "files below `path.data` belong to another user, as after a start as root: `chown -R` them to the one of "
            "the service"
        ),
    ),
    (
        r"number of documents in the index can",
        (
            "a shard has 2,147,483,519 documents, deleted ones too, and takes no more: write to a new index (`POST "
            "ALIAS/_rollover`), or `POST INDEX/_split`"
        ),
    ),
    (
        r"IndexFormatTooOld|minimum compatible version|was created with version",
        "a version that is too old made it: restore it into a cluster of the version before, and reindex it there",
    ),
    (
        r"SnapshotMissing|RepositoryMissing|repository_missing|missing repository",
        "the repository that it comes from is not registered under that name, or the snapshot is gone",
    ),
    (r"no segments\*|should exist, but doesn't|NoSuchFile|FileNotFound", _FILES),
    (
        r"translog is already closed",
        (
            "a copy has closed its translog, as after a full or failing disk: look at the node of the primary first "
            "(`df -h`, `dmesg -T`), and mend that. If it goes on, `POST INDEX/_close` and `_open`: nobody can use the "
            "index meanwhile. Delete no file of a translog"
        ),
    ),
    (
        r"no activity after \[",
        (
            "it was being copied, and nothing came for half an hour: look at the network between the two nodes "
            "(firewalls that drop idle connections), and at their disks and heap"
        ),
    ),
    (
        r"ConnectTransport|NodeDisconnected|NodeNotConnected|ReceiveTimeout|NodeClosed|Connection reset",
        "the connection between two nodes broke while it was copied: look at the network, and at their load",
    ),
    (
        r"lock already held for \[[^\]]*\] with age \[\d{7,}ms\]",
        (
            "the node does not get its old copy closed, and only a restart helps: `bdops es restart NODE`, which asks "
            "first whether others have its shards"
        ),
    ),
    (r"[Ss]hard ?[Ll]ock|LockObtain", "the node had not let go of the old copy yet, so nothing needs mending"),
)
"""What fits first counts."""

_OF_RESTORES: tuple[tuple[str, str], ...] = (
    (
        r"FileAlreadyExists",
        "an earlier try failed, and left files there: the first failure in the log of that node names the cause",
    ),
    (r"[Cc]orrupt|checksum", "the snapshot is damaged itself, so use an older one (`bdops es snapshot list`)"),
    (
        r"NoSuchFile|FileNotFound|NoSuchKey|failed to read shard snapshot",
        (
            "a file of the snapshot is not there. `POST _snapshot/REPOSITORY/_verify` says whether all nodes see the "
            "same folder; if they do, restore another snapshot"
        ),
    ),
)
"""Why a shard did not come out of a snapshot: the disk of the node is not to blame."""


def is_of_restore(shard: Shard) -> bool:
    """Whether a shard is without a node because it could not be restored from a snapshot."""
    told = shard.unassigned.details if shard.unassigned else None
    return re.search(r"RestoreFailed|restore failed", told or "") is not None


def mended_by(shards: Iterable[Shard]) -> str | None:
    """What stands behind the failures of these copies, with what to do; None: only their own words tell."""
    return next(filter(None, (_cause(s) for s in shards)), None)


def known_from_logs(shards: Iterable[Shard]) -> str | None:
    """What `bdops es log` says of the failures of these copies, with all steps: the master quotes the node's words."""
    found = find_rule(map(_details, shards), LOG_RULES.group("shards"))
    return f"{found[0].meaning} {found[0].advice}" if found else None


def _details(shard: Shard) -> str:
    return (shard.unassigned.details if shard.unassigned else shard.failed_start) or ""


def _cause(shard: Shard) -> str | None:
    details = _details(shard)
    causes = (*_OF_RESTORES, *_CAUSES) if is_of_restore(shard) else _CAUSES
    found = next((text for sign, text in causes if re.search(sign, details)), None)
    if found == _FILES and shard.primary:
        return (
            f"{_FILES}: bring the disk back that it had. Only if that is gone, restore it from a snapshot, which "
            "lacks what was written since"
        )
    return found
