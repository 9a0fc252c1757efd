"""What helps when a snapshot or its repository fails, by the servers' words for it. Pure."""

from __future__ import annotations

from collections.abc import Mapping

SAME_PLACE = "writes to the same place as"
DAMAGED = "one snapshot in it cannot be read"
_GONE = (
    "files of the repository are gone. Find what deletes them (a clean-up rule of the bucket, a script): only the "
    "cluster may. Then register a new repository in an empty place, and take a snapshot there"
)
NEW_PLACE = "register a new repository in an empty place, and take a snapshot there; delete no files in the old one"
IF_NONE = (
    "should it have snapshots? Compare `location`, or `bucket` and `base_path`, with those of the cluster that wrote "
    "them.\nWere its files copied in after it was registered? The master keeps the list that it read first: `DELETE "
    "_snapshot/{}`, which deletes no file, and register it again"
)
"""For a repository that lists nothing. Elasticsearch Guide, "Back up a repository": register it after its restore."""
_AGAIN = "take another one: `bdops es snapshot create`"
_UNREAD = (
    "ask again: `GET _snapshot/REPOSITORY/SNAPSHOT`. Only if its own files are gone or damaged each time, and other "
    "snapshots can be read, delete the one that is named: `DELETE _snapshot/REPOSITORY/SNAPSHOT`. What no other "
    "snapshot has is lost with it. Then find out who else deletes or writes files in that place"
)
_OF_THE_WAY = {
    "Connection pool shut down": "a node's client for S3 has shut down, as in some versions with the role of a service "
    "account (IRSA). Restart the masters and data nodes one by one: `bdops es restart`. If it comes back, upgrade",
    **dict.fromkeys(
        ("InvalidObjectState", "storage class"),
        "a rule of the bucket has moved files of the repository to an archive (Glacier), where they cannot be read: "
        "remove the rule, and restore these objects in S3. Until then register another repository, and back up there",
    ),
    "with Object Lock parameters": "the bucket locks what is written to it, and a repository must replace and delete "
    "its own files: register one in a bucket without Object Lock, and take a snapshot there",
    **dict.fromkeys(
        ("Error Code: KMS.", "perform: kms:"),
        "the key that encrypts the bucket cannot be used: it must be enabled, and the account of the nodes needs "
        "`kms:GenerateDataKey` and `kms:Decrypt` for it. Keep that key: no snapshot can be read without it",
    ),
    **dict.fromkeys(
        ("KMS is not configured", "Server side encryption specified"),
        "the storage cannot encrypt as the repository asks. Set up its keys, or ask for none by `PUT _snapshot/NAME`: "
        "`server_side_encryption: false`; OpenSearch 3 `server_side_encryption_type: bucket_default`",
    ),
    "with an explicit deny": "a policy forbids this request, and more rights do not help: read its `Deny` statements. "
    "One may ask for encryption (`server_side_encryption` of the repository), or for another way in (a VPC endpoint)",
    "XmlResponsesSaxParser$List": "the answer is no list of a bucket. `GET _snapshot/NAME`: `bucket` must be the bare "
    "name, with a folder in `base_path`, and `endpoint` the storage's API, without the bucket. Or a proxy cuts it",
    "no custom truststore is configured": "in FIPS mode the client needs its own truststore: set `gcs.client.NAME."
    "truststore.path` on all nodes, and `.secure_password` in their keystores. Then restart them one by one",
    "repository type": "the plugin for this repository is missing (before version 8 `repository-s3` and its like "
    "are none of the server's own): `GET _cat/plugins?v`, install it on all nodes, and restart them one by one",
    "path.repo": "set `path.repo` in elasticsearch.yml of all masters and data nodes to the shared folder, and restart "
    "them one by one",
    **dict.fromkeys(
        ("already running", "concurrent_snapshot", "cleanup is in-progress", "currently being deleted"),
        f"another snapshot, clean-up or deletion was at work (ES_SNAPSHOT_RUNNING): when it is done, {_AGAIN}, and "
        "let the schedules not meet",
    ),
    **dict.fromkeys(
        ("has been disabled to prevent", "concurrent modification of the index-N", "do not match its expected state"),
        "stop whatever else writes to the repository (another cluster registers it with `readonly=true`), then `bdops "
        "es repository register NAME` with the settings that it has",
    ),
    SAME_PLACE: "keep one of them, and unregister the other: `DELETE _snapshot/NAME` deletes no snapshot",
    **dict.fromkeys(
        ("No space left", "quota exceeded"),
        "make room on the filesystem of the repository with other files than its own, or make it larger: to delete a "
        "snapshot takes room too. `bdops es snapshot prune` then; what only the old ones have is lost with them",
    ),
    **dict.fromkeys(
        ("Access Denied", "403 Forbidden", "does not have storage.", "AuthorizationPermissionMismatch"),
        "the account has too few rights: it must list the bucket, and read, write and delete what is in it (S3: both "
        "`arn:aws:s3:::BUCKET` and `arn:aws:s3:::BUCKET/*`)",
    ),
    **dict.fromkeys(
        ("account does not exist", "UnknownHost", "Name or service not known"),
        "the storage is not found by its name: look at its account and endpoint (`GET _snapshot/NAME`), and at the DNS "
        "of the nodes",
    ),
    **dict.fromkeys(
        ("Unable to find client with name", "Unknown s3 client name", "Unknown client name"),
        "no node knows the `client` that the repository names: `elasticsearch-keystore add` its account on all nodes "
        "(`azure.client.default.account` and `.key`, `s3.client.default.access_key` and `.secret_key`, "
        "`gcs.client.default.credentials_file`), then `POST _nodes/reload_secure_settings`",
    ),
    # Amazon's second SDK tells the words of an error without its code.
    **dict.fromkeys(
        ("RequestTimeTooSkewed", "between the request time and the current time"),
        "the clock of a node is wrong, and the storage refuses it: `chronyc tracking` on each host",
    ),
    **dict.fromkeys(
        (
            "PermanentRedirect",
            "AuthorizationHeaderMalformed",
            "using the specified endpoint",
            "header is malformed; the region",
            "specified temporary endpoint",
            "bucket is in this region",
        ),
        "the bucket is in another region: set `s3.client.default.region` and `.endpoint` to its own in "
        "elasticsearch.yml of all nodes, and restart them one by one",
    ),
    **dict.fromkeys(
        ("PKIX path building", "unable to find valid certification"),
        "the nodes do not trust the storage's certificate: put its CA into the truststore of the Java that they use, "
        "after each upgrade again, and restart them one by one",
    ),
    **dict.fromkeys(
        ("Read timed out", "SocketTimeout", "Connection reset", "SlowDown", "reduce your request rate"),
        f"the storage was too slow, or away: {_AGAIN}. Does it happen each time? Lower `max_snapshot_bytes_per_sec` of "
        "the repository, and look at the network of the nodes to it",
    ),
    **dict.fromkeys(
        ("Permission denied", "AccessDenied", "access_denied"),
        "`bdops es snapshot verify` names the nodes that may not write there. Is a shared folder mounted on them "
        "(`findmnt -T FOLDER`)? If not, mount it, and change no owner\n"
        "A mounted one wants the same user id of Elasticsearch on all nodes, a bucket the same credentials in all "
        "keystores",
    ),
    # What Linux says of a mount of NFS, FUSE and SMB whose other end is gone.
    **dict.fromkeys(
        ("Stale file handle", "Stale NFS file handle", "Transport endpoint is not connected", "Host is down"),
        "a node has lost the shared folder: `bdops es snapshot verify` names it. See that the file server runs, and "
        f"mount it again there. Then {_AGAIN}",
    ),
    **dict.fromkeys(
        (
            "requested metadata is not found",
            "Unable to load credentials",
            "InvalidAccessKeyId",
            "SignatureDoesNot",
            "Access Key Id you provided",
            "request signature we calculated",
        ),
        "the keystores have no credentials for the bucket, or wrong ones: `elasticsearch-keystore add "
        "s3.client.default.access_key` and `.secret_key` on all nodes, then `POST _nodes/reload_secure_settings`",
    ),
    **dict.fromkeys(
        ("invalid_grant", "Error getting access token", "ExpiredToken", "token has expired", "AuthenticationFailed"),
        "the storage no longer takes the account: put its new key into the keystores of all nodes (`elasticsearch-"
        "keystore add-file gcs.client.default.credentials_file FILE`, or `add` for S3 and Azure), then `POST "
        "_nodes/reload_secure_settings`. Under Kubernetes change the secret, and see that the nodes have taken it",
    ),
    **dict.fromkeys(
        ("NoSuchBucket", "bucket does not exist"),
        "the bucket is gone, or the repository names another one: correct it by `PUT _snapshot/NAME`",
    ),
}
"""What keeps the nodes from a repository, and says nothing against the snapshots in it."""
_HINTS = {
    **_OF_THE_WAY,
    **dict.fromkeys(
        ("no such index", "IndexNotFound"),
        "it names an index that is not there: correct `indices` of the policy (names with dates are of UTC), or let it "
        "leave out what is missing (`ignore_unavailable: true` in its `config`)",
    ),
    "NoSuchFile": "is the shared folder mounted on all masters and data nodes (`findmnt -T FOLDER`)? If not, mount it, "
    f"and {_AGAIN}\nIf it is, or the repository is a bucket, {_GONE}",
    **dict.fromkeys(("NoSuchKey", "key does not exist"), _GONE),
    # Lucene looks for a footer of 16 bytes.
    "cannot seek backwards (pos=-": "a file of the repository is empty or cut short, as after a full disk or a broken "
    f"mount, and another try fails too. Look at that storage, then {NEW_PLACE}",
    "Detected a corrupted repository": "its list of snapshots is damaged, as when two clusters write there: let the "
    f"other register it with `readonly=true`. Then {NEW_PLACE}",
    **dict.fromkeys(
        ("find a readable index-N", "CorruptStateException"),
        f"the repository is damaged, and another try fails too: {NEW_PLACE}",
    ),
    "CorruptIndexException": "a file is damaged. Is it below `path.data` of a node? Look at that disk (`dmesg`), and "
    "at ES_UNASSIGNED_SHARDS: a replica or an older snapshot replaces the copy, so keep those snapshots. If it is the "
    f"repository's, {NEW_PLACE}",
    **dict.fromkeys(
        ("node left the cluster", "node shutdown"),
        f"a node stopped before it had written its shards. Once it is back, {_AGAIN}. Before the next stop, "
        "`bdops es can-stop NODE` tells whether a snapshot is running",
    ),
    "Aborted": f"somebody ended it, or deleted the snapshot while it was taken: {_AGAIN}",
    **dict.fromkeys(
        ("primary shard is not allocated", "have primary shards", "unassigned primary"),
        f"primaries had no node: see ES_STATUS. Once they have one, {_AGAIN}",
    ),
    **dict.fromkeys(
        ("cannot be accessed on the node", "is not accessible on the node"),
        "not all nodes see the same place: for `fs` mount the shared folder on all masters and data nodes, within "
        "`path.repo`, writable for Elasticsearch's user. Is an upgrade under way? End it first, then try again",
    ),
    "cannot delete test data": "a node keeps files there open, or sees the folder late: compare how it is mounted on "
    "all nodes, the newest one first (`mount`), and use the same options",
    **dict.fromkeys(
        ("repository_missing_exception", "RepositoryMissingException"),
        "does `GET _snapshot` list the repository? If not, `bdops es repository register`. If so, a node could not set "
        "it up at its start, as the storage was down, or a plugin or a folder was missing: `failed to create "
        "repository` in the logs says why. Mend that, then `bdops es restart NODE` for each node that wrote it",
    ),
}
"""By what is told of a failure: the first that fits."""


def mended_by(failure: str) -> str | None:
    """What helps against a failure of a snapshot or its repository, by the servers' words; None: only these tell."""
    if DAMAGED in failure:
        way = _first(_OF_THE_WAY, failure)
        return f"the snapshot may be whole: do not delete it; {way}" if way else _UNREAD
    return _first(_HINTS, failure)


def _first(hints: dict[str, str], failure: str) -> str | None:
    return next((hint for sign, hint in hints.items() if sign in failure), None)


def asked_again(repository: str, params: Mapping[str, str | int], error: str) -> dict[str, str | int] | None:
    """The parameters for the same question about snapshots, as the server can answer it; None: there are none.

    OpenSearch, and Elasticsearch before 7.14, neither sort nor page. One damaged snapshot, which is named in the error
    as `[repository:snapshot/id]`, hides all others until it is left out.
    """
    if "unrecognized parameter" in error:
        known = {key: value for key, value in params.items() if f"[{key}]" not in error}
        return known if len(known) < len(params) else None
    if f"[{repository}:" in error and "ignore_unavailable" not in params:
        return {**params, "ignore_unavailable": "true"}
    return None
