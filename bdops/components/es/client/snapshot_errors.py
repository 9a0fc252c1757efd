"""Maps the servers' messages about failed snapshots and repositories to advice."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bdops.checks.advice import Advice

Patterns = Sequence[tuple[Advice, tuple[str, ...]]]

_ACCESS_ERRORS: Patterns = (
    (Advice("es.repository.client_shut_down"), ("Connection pool shut down",)),
    (Advice("es.repository.archived_objects"), ("InvalidObjectState", "storage class")),
    (Advice("es.repository.object_lock"), ("with Object Lock parameters",)),
    (Advice("es.repository.kms_key"), ("Error Code: KMS.", "perform: kms:")),
    (Advice("es.repository.encryption"), ("KMS is not configured", "Server side encryption specified")),
    (Advice("es.repository.explicit_deny"), ("with an explicit deny",)),
    (Advice("es.repository.not_a_bucket"), ("XmlResponsesSaxParser$List",)),
    (Advice("es.repository.fips_truststore"), ("no custom truststore is configured",)),
    (Advice("es.repository.plugin_missing"), ("repository type",)),
    (Advice("es.repository.path_repo"), ("path.repo",)),
    (
        Advice("es.repository.busy"),
        ("already running", "concurrent_snapshot", "cleanup is in-progress", "currently being deleted"),
    ),
    (
        Advice("es.repository.other_writer"),
        ("has been disabled to prevent", "concurrent modification of the index-N", "do not match its expected state"),
    ),
    (Advice("es.repository.full"), ("No space left", "quota exceeded")),
    (
        Advice("es.repository.bucket_permissions"),
        ("Access Denied", "403 Forbidden", "does not have storage.", "AuthorizationPermissionMismatch"),
    ),
    (Advice("es.repository.unknown_host"), ("account does not exist", "UnknownHost", "Name or service not known")),
    (
        Advice("es.repository.unknown_client"),
        ("Unable to find client with name", "Unknown s3 client name", "Unknown client name"),
    ),
    # Version 2 of the AWS SDK reports an error's message without its code, so both are listed.
    (Advice("es.repository.clock_skew"), ("RequestTimeTooSkewed", "between the request time and the current time")),
    (
        Advice("es.repository.wrong_region"),
        (
            "PermanentRedirect",
            "AuthorizationHeaderMalformed",
            "using the specified endpoint",
            "header is malformed; the region",
            "specified temporary endpoint",
            "bucket is in this region",
        ),
    ),
    (Advice("es.repository.untrusted_certificate"), ("PKIX path building", "unable to find valid certification")),
    (
        Advice("es.repository.slow_storage"),
        ("Read timed out", "SocketTimeout", "Connection reset", "SlowDown", "reduce your request rate"),
    ),
    (Advice("es.repository.permission_denied"), ("Permission denied", "AccessDenied", "access_denied")),
    (
        Advice("es.repository.mount_lost"),
        ("Stale file handle", "Stale NFS file handle", "Transport endpoint is not connected", "Host is down"),
    ),
    (
        Advice("es.repository.wrong_credentials"),
        (
            "requested metadata is not found",
            "Unable to load credentials",
            "InvalidAccessKeyId",
            "SignatureDoesNot",
            "Access Key Id you provided",
            "request signature we calculated",
        ),
    ),
    (
        Advice("es.repository.expired_credentials"),
        ("invalid_grant", "Error getting access token", "ExpiredToken", "token has expired", "AuthenticationFailed"),
    ),
    (Advice("es.repository.no_such_bucket"), ("NoSuchBucket", "bucket does not exist")),
)
"""Errors that keep nodes from using a repository, and do not mean that its snapshots are damaged."""

_OTHER_ERRORS: Patterns = (
    (Advice("es.repository.no_such_index"), ("no such index", "IndexNotFound")),
    (Advice("es.repository.not_mounted"), ("NoSuchFile",)),
    (Advice("es.repository.files_deleted"), ("NoSuchKey", "key does not exist")),
    # Lucene seeks to a footer of 16 bytes.
    (Advice("es.repository.truncated_file"), ("cannot seek backwards (pos=-",)),
    (
        Advice("es.repository.corrupt"),
        ("Detected a corrupted repository", "find a readable index-N", "CorruptStateException"),
    ),
    (Advice("es.repository.corrupt_file"), ("CorruptIndexException",)),
    (Advice("es.repository.node_left"), ("node left the cluster", "node shutdown")),
    (Advice("es.repository.aborted"), ("Aborted",)),
    (
        Advice("es.repository.primaries_unassigned"),
        ("primary shard is not allocated", "have primary shards", "unassigned primary"),
    ),
    (Advice("es.repository.not_shared"), ("cannot be accessed on the node", "is not accessible on the node")),
    (Advice("es.repository.mount_options"), ("cannot delete test data",)),
    (Advice("es.repository.missing"), ("repository_missing_exception", "RepositoryMissingException")),
)


def diagnose_access_error(message: str) -> Advice | None:
    return _first_match(_ACCESS_ERRORS, message)


def diagnose_snapshot_error(message: str) -> Advice | None:
    return diagnose_access_error(message) or _first_match(_OTHER_ERRORS, message)


def _first_match(patterns: Patterns, message: str) -> Advice | None:
    return next((advice for advice, fragments in patterns if any(part in message for part in fragments)), None)


def fallback_params(repository: str, params: Mapping[str, str | int], error: str) -> dict[str, str | int] | None:
    """Return parameters with which a failed request for snapshots can succeed, or None.

    OpenSearch, and Elasticsearch before 7.14, support neither sorting nor paging. One corrupt snapshot, which the error
    names as `[repository:snapshot/id]`, hides all others unless it is skipped.
    """
    if "unrecognized parameter" in error:
        known = {key: value for key, value in params.items() if f"[{key}]" not in error}
        return known if len(known) < len(params) else None
    if f"[{repository}:" in error and "ignore_unavailable" not in params:
        return {**params, "ignore_unavailable": "true"}
    return None


def snapshot_error_hint(message: str) -> str | None:
    advice = diagnose_snapshot_error(message)
    return str(advice.render()) if advice else None
