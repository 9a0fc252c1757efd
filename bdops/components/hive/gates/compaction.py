"""The safety check before a compaction, which finds the rows and files that it could lose."""

from __future__ import annotations

from contextlib import suppress

from bdops.components.hive.advisor.tables import catalog, collect, compaction, copied_deltas, deltas, statements
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Folder
from bdops.components.hive.advisor.tables.paths import address_of
from bdops.components.hive.client.metastore import any_metastore, thrift_types
from bdops.components.hive.client.server import Server, StatementFailed, any_server, runs_tez_itself
from bdops.components.hive.collect import parse
from bdops.components.hive.gates.restart import (
    COPIED_DELTA,
    DOUBLED_WRITES,
    FIELDS_LOST,
    FOLDER_UNKNOWN,
    LOCAL_TEZ,
    ROWS_LOST,
    SHARED_FOLDER,
    STRAY_FILES,
    TABLES_UNKNOWN,
    UNKNOWN_WRITES,
)
from bdops.components.hive.operations.maintenance import ASK_S, Compact, table_to_compact
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.core.model import Deployment
from bdops.core.shell import command
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError

ROW_IDS_S = 1800.0
"""The timeout for the query that reads the row IDs of one partition."""
_INSIDE = (
    "inside HiveServer2 (`tez.local.mode`). Once any query has failed to read a file there, a compaction can "
    "leave its table empty. Copy the table's directory, and restart each HiveServer2 first"
)


def locations(deployment: Deployment, first: str) -> catalog.Locations:
    """Call `catalog.locations` on any metastore that answers."""
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(collect.ANSWER_S)) as metastore:
        return catalog.locations(metastore, first)


def locations_for(deployment: Deployment, known: catalog.Locations, table: str) -> catalog.Locations:
    """Call `catalog.with_all_parts` on any metastore that answers."""
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(collect.ANSWER_S)) as metastore:
        return catalog.with_all_parts(metastore, known, table)


def losses(deployment: Deployment, args: Compact, located: catalog.Locations) -> dict[str, str]:
    """Return what this compaction could lose, by gate rule. Raises OperationFailed, CallFailed or Unreachable."""
    table = table_to_compact(with_role(deployment, METASTORE), args)
    part = Part(name=args.partition or "")
    risks, unread = _risks_from_server(deployment, table, part)
    see = f"See `{command('bdops hive tables', args.table, '--problems')}`"
    if located.unread:
        risks[TABLES_UNKNOWN] = (
            f"not all tables of {format_list(located.unread, 3)} were read ({next(iter(located.unread.values()))}). "
            f"Make sure that none of them, and none of their partitions, has its LOCATION in {table.location}"
        )
    if others := compaction.sharers(table, part, located.folders):
        risks[SHARED_FOLDER] = (
            f"its files are also those of {format_list(others, 3)}. A compaction can delete or hide their "
            "rows. Copy those into a new table first. Do not drop a table or a partition there, because that "
            "can delete the directory"
        )
    if cut := compaction.cut_columns(table, part):
        risks[FIELDS_LOST] = (
            f"an ALTER has changed {format_list(cut, 3)}. Any value that does not fit is lost permanently. "
            "Restore the table's old columns, or copy the partition's files first"
        )
    if why := "; ".join((*unread, *compaction.lost_rows(table, part, minor=args.minor))):
        copy = f"Write a copy of the table instead, as ORC and after `{statements.ROW_BY_ROW}`"
        risks[ROWS_LOST] = f"{why}. {see if table.moved else copy}"
    if compaction.loses_fields(table):
        risks[FIELDS_LOST] = (
            "its files are rewritten as Hive reads them. Fields without a column are dropped, as after a "
            "rename. Values that do not fit their type become NULL. Copy its files first if they are the only "
            "copy"
        )
    return risks


def _risks_from_server(deployment: Deployment, table: Table, part: Part) -> tuple[dict[str, str], list[str]]:
    """Return losses by rule, and the `unread_writes` on Hive 3. A risk stands unless a HiveServer2 rules it out."""
    unread = list(compaction.unread_writes(table, part)) if table.before_4 and not table.before_3 else []
    local = {} if deployment.settings.compact_in_local_mode else {LOCAL_TEZ: f"Tez may run {_INSIDE}"}
    files = None
    try:
        with any_server(with_role(deployment, SERVER), timeout_s=request_timeout(collect.ANSWER_S)) as server:
            unread = unread if unread and _may_insert_directly(server) else []
            files = _lost_files(deployment, server, table)
            if local and runs_tez_itself(server.execute("SET -v", deadline_s=request_timeout(collect.ANSWER_S)).rows):
                return files | {LOCAL_TEZ: f"Tez runs {_INSIDE}"}, unread
            return files, unread
    except BdopsError as e:
        return (_not_listed(e.message) if files is None else files) | local, unread


def after_failure(deployment: Deployment) -> str | None:
    """Return why no compaction may follow a failed step, whatever was accepted before. Raises Unreachable."""
    with (
        any_server(with_role(deployment, SERVER), timeout_s=request_timeout(collect.ANSWER_S)) as server,
        suppress(StatementFailed),
    ):
        if not runs_tez_itself(server.execute("SET -v", deadline_s=request_timeout(collect.ANSWER_S)).rows):
            return None
    return f"a step of this job has just failed, and Tez may run {_INSIDE}. A resume does not check that"


def _may_insert_directly(server: Server) -> bool:
    """Return whether the setting exists or is unknown. Even if it is off now, a session may have enabled it."""
    try:
        rows = server.execute(f"SET {compaction.DIRECT_INSERT}").rows
    except StatementFailed:
        return True
    return not any(row[0].endswith(" is undefined") for row in rows)


def _not_listed(why: str) -> dict[str, str]:
    return {
        FOLDER_UNKNOWN: (
            f"its directory was not listed: {why}. Hive may delete files that other programs have put there. Check "
            "with `hdfs dfs -ls -R` that it has only base_, delta_ and delete_delta_ directories with Hive's "
            "files. Hive 2 also loses the rows of its own files with names like 000000_0_copy_1"
        )
    }


def _lost_files(deployment: Deployment, server: Server, table: Table) -> dict[str, str]:
    """Return the files that the cleaner could delete. It also runs after a minor compaction."""
    if collect.is_cut_off(server, address := address_of(next(iter(table.moved.values()), table.location))):
        return _not_listed(collect.cut_off(address))
    if not (listing := collect.stray_files(server, table)):
        return _not_listed(
            "it is missing, huge or oddly named, Hive may not read all of it, or HiveServer2 refuses `dfs`"
        )
    folder, strays = listing
    lost = {}
    if strays:
        lost[STRAY_FILES] = (
            f"Hive may delete {format_list(strays, 3)} in {folder.location} and lose their rows. They can also "
            "hide the table's own rows. Copy the whole directory elsewhere first, and compare the rows"
        )
    if why := deltas.lost_originals(table, folder):
        lost[ROWS_LOST] = why
    if doubled := deltas.doubled_writes(folder):
        lost[DOUBLED_WRITES] = (
            f"{format_list(doubled, 2)} in {folder.location} are for the same writes. Queries may get these "
            "rows twice. If one was copied there, Hive may delete rows. Copy the whole directory elsewhere "
            "first"
        )
    try:
        with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ASK_S)) as metastore:
            unknown = collect.unknown_writes(metastore, table, folder)
    except BdopsError as e:
        unknown = f"no metastore reported its last write id: {e.message}"
    lost |= {UNKNOWN_WRITES: unknown} if unknown else {}
    if not lost and (why := _copied_delta(deployment, server, table, folder)):
        lost[COPIED_DELTA] = f"{why}. Copy the whole directory elsewhere first, and add copied rows with INSERT"
    return lost


def _copied_delta(deployment: Deployment, server: Server, table: Table, folder: Folder) -> str | None:
    """Return why a delta seems to be a copy, or why that could not be checked."""
    try:
        if copied_deltas.covered_deltas(folder, cleaned=True):
            # The cleaner may finish between the two requests, so the listing must come last.
            cleaned = _is_cleaned(deployment, table)
            folder = collect.with_last_folder(server, table)[1] or folder
            if names := copied_deltas.covered_deltas(folder, cleaned=cleaned):
                return (
                    f"{format_list(names, 3)} came into {folder.location} late. No query reads it, and Hive "
                    f"would delete it"
                )
        if copied_deltas.needs_row_ids(table, folder):
            query = copied_deltas.row_id_query(table, table.parts[-1])
            rows = server.execute(query, deadline_s=request_timeout(ROW_IDS_S)).rows
            if names := copied_deltas.foreign_deltas(folder, rows):
                return f"{format_list(names, 3)} in {folder.location} has rows of another write. Hive can drop them"
    except BdopsError as e:
        return f"its deltas could not be checked for copies: {parse.root_error(e.message)}"
    return None


def _is_cleaned(deployment: Deployment, table: Table) -> bool:
    """Return whether the cleaner has removed everything that earlier compactions of this partition replaced."""
    part = table.parts[-1]
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ASK_S)) as metastore:
        compactions = parse.compactions(metastore.call("show_compact", thrift_types().ShowCompactRequest()).compacts)
    own = (c for c in compactions if (c.table, c.partition or "") == (table.full_name, part.name))
    is_pending = any(c.uncleaned_since or c.failures or c.state in ("working", parse.UNCLEANED) for c in own)
    return not (is_pending or table.no_cleanup or part.no_cleanup)
