"""Rules that find problems in how a table is stored."""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from statistics import median

from bdops.components.hive.advisor.tables import compaction, statements
from bdops.components.hive.advisor.tables.facts import COMPRESSION, COPY, NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.note import MANUAL_COPY, Note, suggested_changes
from bdops.components.hive.advisor.tables.paths import is_snapshot
from bdops.core.shell import command
from bdops.core.units import format_list, format_size, plural

MIB = 1 << 20
FILE_COST_BYTES = 4 * MIB
"""Opening a file or partition costs as much as reading this (Spark's `spark.sql.files.openCostInBytes`)."""
SMALL_FILE_BYTES, GOOD_FILE_BYTES, MANY_FILES = 64 * MIB, 256 * MIB, 100
MANY_DELTAS = 10
"""Hive's default for `hive.compactor.delta.num.threshold`."""
MANY_PARTITIONS = 10_000
LARGE_TEXT_BYTES = 10 * MIB
SKEW, SKEWED_BYTES = 20, 1024 * MIB
MOST_STATEMENTS = 100
JOINED_ROWS = 100_000
"""With fewer rows, any join plan is fast."""

GAINS = {
    "HIDDEN_FILTER": "30 times fewer rows read, in files ordered by the column",
    "NEWEST_BY_SUBQUERY": "12 times fewer rows read, on 6 partitions",
    "NEARLY_BROADCAST": "2.9 times fewer bytes shuffled",
    "OR_OVER_JOIN": "15 times fewer rows read, of 2 partitions in 30",
    "OR_OVER_PARTITIONS": "15 times fewer rows read, in files ordered by the column",
    "SHARED_FROM": "15 times fewer rows read, of 2 partitions in 30",
    "NOT_COMPACTED": "7 times fewer bytes read, after 6 updates of each row",
    "NO_STATISTICS": "102 times fewer bytes shuffled, in a join whose plan they changed",
    "STALE_STATISTICS": "30 times fewer bytes shuffled, in a join whose plan they changed",
    "NO_BLOOM_FILTER": "15 times fewer rows read",
    "TEXT_FORMAT": "3 times fewer bytes read",
    "COUNT_BY_SCAN": "no task in place of a scan of 300,000 rows",
    "NOT_SORTED": "30 times fewer rows read",
    "WINDOW_OF_ALL": "over 5,000 times fewer bytes shuffled, by a LIMIT for the first 10 rows",
    "ONE_REDUCER": "over 2,000 times fewer bytes shuffled, without an ORDER BY or by a LIMIT for the first 10 rows",
    "JOIN_MULTIPLIES": "50 times fewer rows joined, by a LEFT SEMI JOIN",
    "SWITCHED_OFF": "30 times fewer rows read, or over 10,000 times fewer bytes shuffled, by the switch",
    "SKEWED_KEY": "2.8 times fewer bytes shuffled where 90 % of the keys are NULL, and 1.2 times where half are",
    "SMALL_FILES": "5 times fewer bytes read, from files of 10 rows; larger ones save mostly the time to open them",
    "MANY_PARTITIONS": "3.4 times fewer bytes read, from partitions of 10 rows; larger ones save mostly time",
}
"""The measured gain of each rule's remedy on the lab's warehouse; see docs/hive-advice.md."""
OLD_COUNTS = (
    "After ANALYZE, this Hive answers count(*) from the statistics, and misses files that other programs add later. "
    "If any write there, first set `hive.compute.query.using.stats=false` on each HiveServer2"
)
MISCOUNTS = "ANALYZE does not count its rows, and count(*) can be wrong afterwards"
EACH_LOAD = "Do so after each load by another program, or each INSERT if a column is a struct, an array or a map."
PARSE_ONCE = (
    "Its one column is JSON, which each run parses again. Write a copy as ORC that has the fields in use as "
    "columns. A plain copy as ORC saves little."
)
_MAKES_A_COPY = re.compile(rf"CREATE (?:EXTERNAL )?TABLE `[^`]+`\.`[^`]+?({COPY}\d*)` ")
CHANGE_THE_RESULT = ("ALL_PARTITIONS", "CROSS_PRODUCT", "SORT_OF_ALL")
"""The rules whose remedy changes the result, so that no gain can be proved."""


OLD_FILE_COUNT = "If it was already compacted, the metastore may have its old number of files, and --fix analyzes it."


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """A finding on a table or query. `cost_bytes` roughly estimates the waste per read, and is only for ranking.

    `statements` implement the `remedy`. If there is one per partition, `parts` has their names. `by_hand` means that
    the owner must weigh a risk, so `--fix` skips it. `was_measured` is False if the remedy is not the one in GAINS.
    `is_minor` means that a compaction must be minor. `suggests` is as in a Note.
    """

    rule: str
    table: str
    what: str
    remedy: str
    cost_bytes: int
    statements: tuple[str, ...] = ()
    parts: tuple[str, ...] = ()
    by_hand: bool = False
    was_measured: bool = True
    is_minor: bool = False
    suggests: tuple[str, ...] = ()

    @property
    def commands(self) -> tuple[str, ...]:
        """Shell commands to use instead of `statements`. Hive's own ALTER would compact without checking for losses."""
        parts = self.parts if self.rule == "NOT_COMPACTED" else ()
        words = [self.table, "--minor"] if self.is_minor else [self.table]
        return tuple(command("bdops hive compact", *words, *(("--partition", part) if part else ())) for part in parts)

    @property
    def gain(self) -> str:
        if self.rule in CHANGE_THE_RESULT:
            return "none proved: the remedy may change the result"
        return f"in the lab, {GAINS[self.rule]}" if self.was_measured and self.rule in GAINS else "not measured"


def problems(table: Table) -> list[Problem]:
    """Return all problems of the table's `parts` except `no_column_statistics`, most costly first."""
    of_all = (problem for rule in (small_files, text_format, many_partitions, skew) for problem in rule(table.whole))
    of_each = (problem for rule in (not_compacted, no_statistics, stale_statistics) for problem in rule(table))
    return ranked((*of_all, *of_each)) if table.is_countable else []


def copy_notes(problems: Sequence[Problem], notes: Iterable[str] = ()) -> Iterator[str]:
    """Warn of the risks of the copies that these problems and notes suggest. Copies of one table share a name."""
    by_hand = any(
        MANUAL_COPY in problem.suggests for problem in problems if not (problem.statements or problem.commands)
    )
    if by_hand or MANUAL_COPY in suggested_changes(notes):
        yield Note("manual_copy")
    texts = {(candidate.table, text) for candidate in problems for text in candidate.statements}
    copies = [name + made[1] for name, text in texts if (made := _MAKES_A_COPY.match(text))]
    if copies:
        yield Note("copy_lacks_metadata")
    for name, count in sorted(Counter(copies).items()):
        if count > 1:
            yield Note("copies_share_name", count=count, name=name)


def with_reason(remedy: str, table: Table, keys: Sequence[str] | None = None) -> str:
    """Extend a remedy that uses `statements.copy` with why there are no statements, or with what was not checked."""
    if why := statements.why_no_copy(table, table.keys if keys is None else keys):
        return f"{remedy} bdops prints no copy: {why}."
    if cased := statements.cased_columns(table):
        remedy += (
            f" The fields of {format_list(cased, 3)} can turn to lower case in the copy, and so in what clients read."
        )
    if len(table.parts) < len(table.partitions):
        look = command("bdops hive tables", table.full_name, "--problems")
        return f"{remedy} The copy also reads partitions that bdops did not check. Run `{look}` first."
    if table.partly_compared and table.table_options and table.format not in COMPRESSION:
        return (
            f"{remedy} If a partition has its own value for {format_list(table.table_options, 3)}, a copy can "
            "change its rows. bdops checked only some partitions."
        )
    return remedy


def ranked(problems: Iterable[Problem]) -> list[Problem]:
    return sorted(problems, key=lambda problem: (-problem.cost_bytes, problem.table, problem.rule))


def _spare_files(table: Table, part: Part) -> int:
    """Return how many files a merge would save. Each bucket needs its own file."""
    if part.known_bytes >= part.known_files * SMALL_FILE_BYTES:
        return 0
    return max(part.known_files - max(table.buckets, math.ceil(part.known_bytes / GOOD_FILE_BYTES)), 0)


def small_files(table: Table) -> Iterator[Problem]:
    spare = sum(_spare_files(table, part) for part in table.parts)
    if not table.transactional and spare >= MANY_FILES and spare * 2 >= table.files:
        yield Problem(
            rule="SMALL_FILES",
            table=table.full_name,
            what=f"{table.files:,} files of {format_size(table.size_bytes / table.files)} on average, "
            f"where {table.files - spare:,} would do{_most_in(table)}",
            remedy=with_reason(_fewer_files(table), table),
            cost_bytes=spare * FILE_COST_BYTES,
            statements=statements.copy(table),
            suggests=() if table.spark_format else (MANUAL_COPY,),
        )


_BY_KEY = " Each writer leaves a file in each partition that it gets rows of: use fewer, or send the rows by their key."


def _most_in(table: Table) -> str:
    """Name a partition that has most of the files, because reloading just that one fixes a single bad load."""
    worst = max(table.parts, key=lambda part: part.known_files)
    return f"; {worst.name} has {worst.known_files:,} of them" * (table.files > worst.known_files > table.files / 2)


def _fewer_files(table: Table) -> str:
    if not table.spark_format:
        return (
            "Write a merged copy, and let whoever fills the table set hive.merge.tezfiles=true. "
            "Spark needs a repartition, and Flume, Flink or Kafka Connect must roll their files later."
            + _BY_KEY
            * (len(table.parts) > 1)
        )
    by = ["its partition columns"] * bool(table.keys) + ["its bucket columns"] * (table.buckets > 1)
    return (
        "Spark made this table, and each task writes its own files. Let the job repartition "
        f"{'by ' + ' and '.join(by) if by else 'to fewer tasks'} before it writes, or append less often. "
        "Merge the old files with Spark too, into a new table."
    )


def has_many_files(table: Table, part: Part) -> bool:
    """Return whether the partition has enough files to be worth a compaction."""
    return _spare_files(table, compaction.without_markers(table, part)) >= MANY_DELTAS * table.buckets


def how_to_merge(table: Table) -> str:
    """Explain how to merge the files of a base. In Hive 4.0.1, rebalancing a partition copies all others into it."""
    rebalance = ", or in Hive 4 run `COMPACT 'rebalance' CLUSTERED INTO n BUCKETS` while nobody writes"
    return f"write a copy with buckets{'' if table.keys or table.insert_only else rebalance}"


def not_compacted(table: Table) -> Iterator[Problem]:
    behind = [part for part in table.parts if has_many_files(table, part) and not (part.compacted or part.uncleaned)]
    behind = [part for part in behind if not any(compaction.lost_rows(table, part))]  # These get a note instead.
    behind = [compaction.without_markers(table, part) for part in behind]
    if table.transactional and behind:
        writers = f" It keeps one file for each task that wrote. If too many stay, {how_to_merge(table)}."
        remedy = (
            "Compact it with `bdops hive compact`, which refuses if it sees that data would be lost. `bdops "
            "hive check` shows whether Hive's own compactor is working."
        )
        problem = for_each_part(
            table,
            sorted(behind, key=lambda part: -part.known_files),
            None,
            rule="NOT_COMPACTED",
            what=f"{sum(part.known_files for part in behind):,} small files wait for a compaction",
            remedy=remedy if table.bucket_columns else remedy + writers,
            cost_bytes=sum(_spare_files(table, part) for part in behind) * FILE_COST_BYTES,
        )
        if not all(part.on_disk for part in behind):
            problem = replace(problem, remedy=f"{problem.remedy} {OLD_FILE_COUNT}")
        yield _without_major(table, problem, why) if (why := compaction.why_it_fails(table)) else problem


def _without_major(table: Table, problem: Problem, why: str) -> Problem:
    if not compaction.why_it_fails(table, minor=True):
        minor = "A minor one merges its deltas" + ", but not those of LOAD DATA: then write a copy" * table.is_full_acid
        remedy = f"Hive 4.0.1 fails its major compaction, as {why}. {minor}. {OLD_FILE_COUNT}"
        return replace(problem, remedy=remedy, is_minor=True, was_measured=False)
    remedy = with_reason(f"Hive 4.0.1 cannot compact it, as {why}. Write a merged copy.", table)
    return replace(
        problem, remedy=remedy, parts=(), statements=statements.copy(table), was_measured=False, suggests=(MANUAL_COPY,)
    )


def text_format(table: Table, *, is_json: bool = False) -> Iterator[Problem]:
    """`is_json` means that the only column holds JSON documents, which a plain copy would still have to parse."""
    if table.format == "text" and table.size_bytes >= LARGE_TEXT_BYTES:
        packed = " If the files are gzip (.gz), one task reads each alone, whatever the settings."
        is_open = table.size_bytes >= table.files * LARGE_TEXT_BYTES and not all(p.splittable for p in table.parts)
        remedy = (
            f"Write a copy as ORC.{packed if is_open else ''} "
            "Look for stray NULLs first: a line break or delimiter in a value splits its row, and a copy keeps that."
        )
        yield Problem(
            rule="TEXT_FORMAT",
            table=table.full_name,
            what=f"{format_size(table.size_bytes)} are text, of which each query reads all columns",
            remedy=PARSE_ONCE if is_json else with_reason(remedy, table),
            cost_bytes=table.size_bytes // 2,
            statements=() if is_json else statements.copy(table),
            was_measured=not is_json,
            suggests=(MANUAL_COPY,),
        )


def analyzable(table: Table) -> Iterator[Part]:
    """ANALYZE fails without a writable directory, and on a partition that it cannot name.

    Spark keeps its own counts.
    """
    parts = () if table.spark_format or is_snapshot(table.location) else table.parts
    wrong = table.miscounted
    return (part for part in parts if not (part.unreadable or part.name in wrong) and statements.can_name(table, part))


def unnamed(table: Table) -> list[Part]:
    """Return the partitions whose rows were never counted, and which no ANALYZE can name."""
    parts = () if table.spark_format else table.parts
    return [p for p in parts if not statements.can_name(table, p) and table.uncounted(p) and not p.unreadable]


def no_statistics(table: Table) -> Iterator[Problem]:
    if parts := [
        p
        for p in analyzable(table)
        if table.uncounted(p) and (p.known_bytes or (p.size_bytes, p.on_disk) == (None, None))
    ]:
        reported = "" if any(part.known_bytes for part in parts) else ", nor its size"
        yield to_analyze(table, parts, "NO_STATISTICS", f"Hive does not know the number of its rows{reported}")


def stale_statistics(table: Table) -> Iterator[Problem]:
    counted = [part for part in analyzable(table) if not table.uncounted(part)]
    if changed := [part for part in counted if is_outgrown(table, part)]:
        then, now = sum(p.size_bytes or 0 for p in changed), sum(p.known_bytes for p in changed)
        what = f"its statistics are of {format_size(then)}, and its files have {format_size(now)}"
        yield to_analyze(table, changed, "STALE_STATISTICS", what)
    elif marked := [part for part in counted if not part.accurate and not table.transactional]:
        # Every UPDATE and DELETE clears that mark on a transactional table, although its counts stay roughly right.
        yield to_analyze(table, marked, "STALE_STATISTICS", "it was changed after its rows were counted")


def no_column_statistics(table: Table) -> Iterator[Problem]:
    """Check partitions whose rows are counted. This ranks low, because only joins suffer."""
    counted = (p for p in analyzable(table) if p.accurate and p.rows and not is_outgrown(table, p))
    parts = [part for part in counted if part.columns_counted is False]
    # Hive 4.0.1 stores none for the partition `false`.
    if sum(part.rows or 0 for part in parts) < JOINED_ROWS or table.miscounted or "boolean" in table.keys.values():
        return
    if "FOR COLUMNS" in statements.analyze(table, parts[0]):
        newest = sorted(parts, key=lambda part: part.order)[-MOST_STATEMENTS:]
        problem = to_analyze(
            table, newest, "NO_STATISTICS", "its columns have no statistics, so Hive guesses its joins"
        )
        more = f" These are the newest of {len(parts):,} such partitions." * (len(newest) < len(parts))
        yield replace(problem, remedy=f"{problem.remedy} {EACH_LOAD}{more}", cost_bytes=problem.cost_bytes // 10)


def is_outgrown(table: Table, part: Part) -> bool:
    """Return whether the size on disk contradicts the statistics.

    A transactional table keeps old files, so is exempt.
    """
    if table.transactional or part.on_disk is None or part.size_bytes is None:
        return False
    less, more = sorted((part.size_bytes, part.known_bytes))
    return more > 2 * less and (more >= MIB or part.files == 0)


def to_analyze(table: Table, parts: Sequence[Part], rule: str, what: str) -> Problem:
    """Return a problem that ANALYZE fixes. The cost of a bad plan is unknown, and estimated as a tenth of the bytes."""
    problem = for_each_part(
        table,
        sorted(parts, key=lambda part: -part.known_bytes),
        statements.analyze,
        rule=rule,
        what=what,
        remedy="Compute its statistics: Hive chooses the order and the kind of joins by them.",
        cost_bytes=sum(part.known_bytes for part in parts) // 10,
    )
    if 0 < table.whole.size_bytes < MIB and all(part.on_disk for part in table.whole.parts):
        # Hive broadcasts such a small table by its size alone, and the measured gain is for a large one.
        problem = replace(problem, was_measured=False)
    if table.miscounted and table.partly_compared:
        check = f"Leave out each partition that is not of ORC or Parquet, as --fix does: {MISCOUNTS}."
        problem = replace(problem, remedy=f"{problem.remedy} {check}")
    if table.counts_by_statistics:
        return replace(problem, remedy=f"{problem.remedy} {OLD_COUNTS}.", by_hand=True)
    return problem


def for_each_part(
    table: Table,
    parts: Sequence[Part],
    statement: Callable[[Table, Part], str] | None,
    *,
    rule: str,
    what: str,
    remedy: str,
    cost_bytes: int,
) -> Problem:
    first = parts[:MOST_STATEMENTS]
    return Problem(
        rule=rule,
        table=table.full_name,
        what=f"{what} ({plural(len(parts), 'partition')})" if table.keys else what,
        remedy=remedy if len(first) == len(parts) else f"{remedy} These are the worst {len(first)} partitions.",
        cost_bytes=cost_bytes,
        statements=tuple(statement(table, part) for part in first) if statement else (),
        parts=tuple(part.name for part in first),
    )


def many_partitions(table: Table) -> Iterator[Problem]:
    if len(table.partitions) < MANY_PARTITIONS or not table.parts:
        return
    *kept, last = table.keys
    coarser = "" if kept else " Or give the copy a coarser key, such as the month: queries must then filter by that."
    changes = (
        f" There {last} comes before {kept[0]}, so fix each INSERT and `SELECT *` that relies on position."
        if kept
        else ""
    )
    if last in statements.null_keys(table) and table.keys[last].startswith(("string", "varchar")):
        changes += f" Its NULL becomes the text '{NULL_PARTITION}'."
    copy = f"Write a copy that is sorted by {last}, and not partitioned by it.{changes}{coarser}"
    small = 0 < table.size_bytes < len(table.parts) * SMALL_FILE_BYTES
    size = f" of {format_size(table.size_bytes / len(table.parts))} on average" if table.size_bytes else ""
    yield Problem(
        rule="MANY_PARTITIONS",
        table=table.full_name,
        what=f"{len(table.partitions):,} partitions{size}; Hive loads each one that a query reads before it starts",
        remedy=with_reason(copy, table, kept) if small else "Drop or archive the partitions that nobody reads.",
        cost_bytes=len(table.parts) * FILE_COST_BYTES,
        statements=statements.copy(table, keys=kept, sort_by=last) if small else (),
        suggests=(MANUAL_COPY,) if small else (),
    )


def skew(table: Table) -> Iterator[Problem]:
    filled = [part for part in table.parts if part.known_bytes]
    if len(filled) < 3:
        return
    largest, usual = max(filled, key=lambda part: part.known_bytes), median(part.known_bytes for part in filled)
    if largest.known_bytes >= max(SKEW * usual, SKEWED_BYTES):
        yield Problem(
            rule="SKEWED_PARTITION",
            table=table.full_name,
            what=f"{largest.name} has {format_size(largest.known_bytes)}, and the usual partition {format_size(usual)}",
            remedy="Its rows have no value for the key, so fix their writer."
            if NULL_PARTITION in largest.values
            else "Check whether it was loaded more than once. If it is correct, partition by one more column.",
            cost_bytes=int(largest.known_bytes - usual),
        )
