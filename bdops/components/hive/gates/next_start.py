"""Predicts whether a running server would start again. It read its configuration and connected long ago."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.components.hive.facts.cluster import SCHEMA_VERIFICATION
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState, Server, SiteFile

_ROLE_REFUSED = re.compile(r"(password|SASL|LDAP|PAM) authentication failed|FATAL: +role ")
"""PostgreSQL rejects a role, which is the same from every host. In MySQL each host can have its own account."""
_ACCOUNT_REFUSED = re.compile(r"ERROR (1045|1820|1862|3118|4151)\b(?!.*using password: NO)")
"""MySQL or MariaDB reports a wrong or expired password, or a locked account."""
_NOT_UNDERSTOOD = re.compile(
    r"^(?!ERROR:)\w+:  (?!.*(?:pg_hba|too many|remaining connection|does not exist|database system|permission denied))"
)
"""An unrecognized PostgreSQL login error, for example with `lc_messages` set to another language."""


def _file(state: HiveState, server: Server) -> SiteFile:
    return next((file for file in state.site_files or () if file.name == server.name), SiteFile(name=server.name))


def may_serve(server: Server) -> bool:
    """Return whether the server may be serving. Only then does stopping it reduce availability."""
    return server.failure in (None, "ours")


def certain_failure(state: HiveState, server: Server) -> str | None:
    """Return why the server would certainly fail at its next start."""
    file, database = _file(state, server), state.database
    if file.broken:
        return f"{file.path}: {file.broken}"
    if server.role != METASTORE:
        return None
    own_user = database.user if database and file.login in ("same", "other password") else None
    if database and database.locked_out and own_user in (None, *database.locked_out):
        return f"the role {database.locked_out[0]} of its database has expired, or may not log in"
    if database and file.login == "same" and _ROLE_REFUSED.search(database.error or ""):
        return f"its database refuses the login in {file.path}"
    return None if _other_schema(state, file) else _wrong_schema(state, server)


def _other_schema(state: HiveState, file: SiteFile) -> bool:
    """Return whether a metastore uses another schema than the one that bdops has read."""
    schemas = state.database.schemas if state.database else {}
    return schemas.get(file.schema or "") is False


def _wrong_schema(state: HiveState, metastore: Server) -> str | None:
    """Apply the test of Hive's `ObjectStore.checkSchema`."""
    if state.schema_versions is None or metastore.conf.get(SCHEMA_VERIFICATION, "").lower() != "true":
        return None
    if len(state.schema_versions) != 1:
        return f"the table VERSION of its database has {len(state.schema_versions)} rows, and needs one"
    schema, own = (
        re.match(r"(\d+)\.(\d+)", version or "") for version in (state.schema_versions[0], metastore.version)
    )
    if schema and own and [*map(int, schema.groups())] < [*map(int, own.groups())]:
        return f"it is Hive {own[0]}, and the table VERSION of its database says {schema[0]}"
    return None


def possible_failure(state: HiveState, server: Server) -> str | None:
    """Return a reason why the server might not start again."""
    file, database = _file(state, server), state.database
    if why := (file.error if file.path else state.unread.get("site_files")):
        return f"its `site_file` is not read: {why}"
    if server.role == METASTORE and file.database == "other database":
        return f"{file.path} names another database than the inventory: {file.url}"
    if server.role == METASTORE and _other_schema(state, file):
        return f"bdops has not read the schema {file.schema} that {file.path} names: set `database.schema`"
    if server.role != METASTORE or not database or not database.where or file.login == "other user":
        return None
    if any(refused.search(database.error or "") for refused in (_ROLE_REFUSED, _ACCOUNT_REFUSED, _NOT_UNDERSTOOD)):
        if file.login == "other password":
            return (
                f"its database refuses the inventory's password. {file.path} has a different one, which bdops does "
                "not try"
            )
        return "its database refuses the inventory's login, which may be the metastore's too"
    if file.login == "other password" and not database.failure:
        return f"its database accepts the inventory's password, but {file.path} has a different one for the same user"
    return None


def warning(state: HiveState, server: Server) -> str | None:
    """Return the certain or possible start failure as a sentence."""
    if why := certain_failure(state, server):
        return f"it would not start again: {why}"
    return (why := possible_failure(state, server)) and f"it may not start again: {why}"


def not_checked(state: HiveState, server: Server) -> Iterator[str]:
    """Yield what the server's start depends on and bdops could not check."""
    file, database = _file(state, server), state.database
    if why := file.error or state.unread.get("site_files"):
        yield f"its hive-site.xml ({why})"
    if server.role != METASTORE:
        return
    if "database" in state.unread or (database and database.failure):
        yield "its database (bdops cannot connect)"
    elif database and not database.where:
        yield "its database (the inventory names none)"
    else:
        is_parsed = file.path and not file.error and not file.broken
        if is_parsed and file.login in (None, "other user"):
            yield "its password at the database"
        if is_parsed and database and file.database in (None, "other address"):
            yield "its ConnectionURL" + (f" ({file.url}; the inventory has {database.where})" if file.url else "")
        if "schema_versions" in state.unread:
            yield "the table VERSION of its database"
