"""Checks a table's first rows for signs that its files do not match its declaration. No value is ever printed."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import dropwhile, pairwise
from typing import Any

from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE, redeclare
from bdops.components.hive.advisor.tables.facts import COMPRESSION, NULL_PARTITION, Part, Storage, Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.checks.verdicts import diagnose_error
from bdops.core.units import format_list, plural
from bdops.logs.text import shorten_line

ROWS = 100
MOST_FILES = 5000
"""HiveServer2 lists all files of a directory before it returns the first row, and may open each ORC file."""
_DELIMITERS = ("\x01", "\t", ",", "|", ";", "||")
_FOR_NULL = ("null", "NULL", r"\N")
_MARKS = {"ORC": "ORC", "PAR1": "Parquet", "SEQ\x06": "a SequenceFile", "Obj\x01": "Avro", "\x1f\ufffd": "gzip"}
"""The magic bytes of file formats, read as UTF-8."""
_QUOTED = re.compile(r"""(?<!\w)'[^']*'|"[^"]*"|\[Source: .*?; (?=line)""")
_JAVA_OBJECT = r"java\.nio\.\w+\[pos=.*|(?:\[[BC]|\[L[\w.]+;|(?:[a-z]\w*\.){2,}[A-Z][\w$]*)@[0-9a-f]{5,8}"
_SKIP_HEADER = (
    "If every file has one, raise `skip.header.line.count` by 1 in TBLPROPERTIES. Do not INSERT into such a table: "
    "Hive writes no header, and skips a row in its place."
)
_NULL_CAUSES = {"orc": "null_in_orc", "parquet": "null_in_parquet", "json": "null_in_json", "text": "null_in_text"}
"""The ID of the note on what to compare, by format."""

Columns = Mapping[str, Sequence[Any]]


@dataclass(frozen=True, slots=True)
class Sampled:
    """`not_read` is why some rows were not requested or returned. `failed` means that Hive could not read the files."""

    notes: Sequence[str] = ()
    not_read: str | None = None
    failed: bool = False


def parts_to_read(table: Table) -> list[Part]:
    """Return the first and last partition: an ALTER leaves old ones behind, and a new writer shows in new ones.

    A transactional table is skipped, because Hive wrote its files and HiveServer2 would load all its deletions.
    """
    if not table.is_countable or table.transactional:
        return []
    fit = [part for part in table.parts if not part.unreadable and statements.can_select(table, part)]
    fit = [part for part in fit if NULL_PARTITION not in part.name] or fit
    return list(dict.fromkeys((*fit[:1], *fit[-1:])))


def failure(table: Table, part: Part, error: str) -> str:
    """Return the note for a failed SELECT. Quoted parts of Hive's message are removed, as they may be values."""
    error = _QUOTED.sub("...", error)
    note = Note("sample_failed", name=_name(table, part), error=shorten_line(error).rstrip("."))
    if "json" in table.serde.lower() and "SerDeException" in error and "Json" not in error:
        return note.followed_by(Note("json_value_mismatch"))
    return note.followed_by(" ".join(str(diagnose_error(error) or "").splitlines()))


def notes(table: Table, part: Part, names: Sequence[str], rows: Sequence[Sequence[Any]]) -> Iterator[Note]:
    """Check the column `names` and `rows` that `SELECT *` returned."""
    columns = _columns(table, names, rows)
    remarks = [*_misreadings(table, part, columns), *_check_strings(columns)] or [*_with_delimiter(columns)]
    storage = table.other_storage.get(part.name, table.storage)
    remarks = remarks or [*_check_empty_rows(columns, storage)]
    remarks += (*_check_booleans(columns, table, storage), *_check_nested_maps(columns, table.columns, storage))
    remarks += (
        *_check_renamed(columns, storage),
        *_check_blanks(columns),
        *_check_padding(columns, table.columns),
        *_check_question_marks(columns),
        *_check_writers(columns, storage),
        *_check_times(columns, table.columns),
    )
    for text in remarks:
        options = [key for key in table.table_options if key in text.suggests]
        reminders = (f"TBLPROPERTIES has `{key}`: change it there too." for key in options)
        yield note(table, part, len(rows), text.followed_by(*reminders))


def is_misread(table: Table, part: Part, names: Sequence[str], rows: Sequence[Sequence[Any]]) -> bool:
    """Return whether the files do not match the table, in which case their line lengths add nothing."""
    return bool(_misreadings(table, part, _columns(table, names, rows)))


def _columns(table: Table, names: Sequence[str], rows: Sequence[Sequence[Any]]) -> Columns:
    every = zip((name.rpartition(".")[2] for name in names), zip(*rows, strict=True), strict=False)
    return {name: values for name, values in every if name not in table.keys}


def _misreadings(table: Table, part: Part, columns: Columns) -> list[Note]:
    if not columns:
        return []
    storage = table.other_storage.get(part.name, table.storage)
    kind = "json" if "json" in storage.serde.lower() else table.spark_format or storage.format
    remarks = list(_check_text(columns, table, storage)) if kind == "text" else []
    if not remarks and (empty := list(_only_null(columns, table.columns))):
        is_regex = storage.serde.endswith("RegexSerDe")
        has_time = kind == "json" and any(table.columns.get(name) == "timestamp" for name in empty)
        only_null = Note("only_null", columns=format_list(empty, 5))
        remarks.append(
            only_null.followed_by(
                Note("null_with_regex" if is_regex else _NULL_CAUSES.get(kind, "null_in_other_format")),
                Note("json_time_format") if has_time else None,
                "If the files have NULL too, check their writer: a cast that fails gives NULL and no error.",
            )
        )
    return remarks


def note(table: Table, part: Part, rows: int, finding: Note) -> Note:
    return finding.followed_by(f"This was seen in the first {plural(rows, 'row')} of {_name(table, part)}.")


def _only_null(columns: Columns, types: Mapping[str, str]) -> Iterator[str]:
    """Yield all-NULL columns and struct fields. Deeper names are skipped, because a map key would reveal a value."""
    for name, values in columns.items():
        if not (filled := [value for value in values if value is not None]):
            yield name
        elif types.get(name, "").startswith("struct<"):
            with suppress(ValueError):  # Hive's JSON is invalid if it has a binary value or a numeric key.
                rows = [json.loads(value) for value in filled]
                yield from (f"{name}.{key}" for key in rows[0] if all(row.get(key) is None for row in rows))


def _name(table: Table, part: Part) -> str:
    return f"{table.full_name} {part.name}".strip()


def _check_strings(columns: Columns) -> Iterator[Note]:
    if spelled := [name for name, values in columns.items() if any(value in _FOR_NULL for value in values)]:
        yield Note("null_as_word", columns=format_list(spelled, 3))
    if broken := [name for name, values in columns.items() if any(isinstance(v, str) and "\n" in v for v in values)]:
        yield Note("values_with_line_breaks", columns=format_list(broken, 3))


def _check_empty_rows(columns: Columns, storage: Storage) -> Iterator[Note]:
    """An empty text line reads as '' in a first string column. With a single column, that is a valid value."""
    if "json" in storage.serde.lower() or (storage.format == "text" and len(columns) > 1):
        rows = zip(*columns.values(), strict=True)
        if empty := sum(first in (None, "") and all(value is None for value in rest) for first, *rest in rows):
            if storage.serde.endswith("RegexSerDe"):
                yield Note("unmatched_lines", rows=plural(empty, "row"))
            else:
                yield Note("empty_lines", rows=plural(empty, "row"))


def _check_booleans(columns: Columns, table: Table, storage: Storage) -> Iterator[Note]:
    """PostgreSQL exports t and f, and MySQL 1 and 0."""
    empty = [name for name, values in columns.items() if 2 * values.count(None) > len(values)]
    flags = [name for name in empty if table.columns.get(name) == "boolean"]
    if flags and storage.serde == PLAIN_SERDE and not any(_check_text(columns, table, storage)):
        yield Note("boolean_spelling", columns=format_list(flags, 3))


def _check_nested_maps(columns: Columns, types: Mapping[str, str], storage: Storage) -> Iterator[Note]:
    for name, values in columns.items() if storage.serde == PLAIN_SERDE else ():
        is_nested = re.match(r"map<[^<]*,array<", types.get(name, ""))
        if is_nested and 2 * sum(":null" in str(value) for value in values) > len(values):
            yield Note("array_inside_map", name=name)


def _check_renamed(columns: Columns, storage: Storage) -> Iterator[Note]:
    """Old files are read first. A column that was added later is not followed by a filled one."""
    names = list(columns) if storage.format == "parquet" else []
    for n, name in enumerate(names):
        rest = list(dropwhile(lambda value: value is None, columns[name]))
        is_followed = any(columns[later][0] is not None for later in names[n + 1 :])
        if is_followed and 0 < len(rest) < len(columns[name]) and None not in rest:
            yield Note("parquet_column_renamed", name=name)
            return


def _check_blanks(columns: Columns) -> Iterator[Note]:
    if blank := [name for name, values in columns.items() if None not in values and values.count("") >= ROWS // 10]:
        yield Note("empty_strings", columns=format_list(blank, 3))


def _check_padding(columns: Columns, types: Mapping[str, str]) -> Iterator[Note]:
    """Detect padding from another system's CHAR. Hive ignores trailing spaces only in its own CHAR type."""

    def is_padded(values: Sequence[Any]) -> bool:
        texts = {value for value in values if value and isinstance(value, str)}
        return len({*map(len, texts)}) == 1 < len({len(text.rstrip(" ")) for text in texts if text.strip()})

    if names := [
        name for name in columns if re.match("string|varchar", types.get(name, "")) and is_padded(columns[name])
    ]:
        yield Note("padded_values", columns=format_list(names, 3))


def _check_question_marks(columns: Columns) -> Iterator[Note]:
    """One such value may mean "unknown", but values of several lengths were once words."""
    for name, values in columns.items():
        if len({value for value in values if isinstance(value, str) and re.fullmatch(r"\?\?[? ]*", value)}) > 1:
            yield Note("question_marks", name=name)


def _check_writers(columns: Columns, storage: Storage) -> Iterator[Note]:
    """Detect loader bugs that show in the values themselves."""

    def having(pattern: str) -> list[str]:
        texts = {
            name: [value for value in values if value and isinstance(value, str)] for name, values in columns.items()
        }
        return [
            name for name, some in texts.items() if 2 * sum(bool(re.fullmatch(pattern, v)) for v in some) > len(some)
        ]

    if names := having(_JAVA_OBJECT):
        yield Note("java_object_names", columns=format_list(names, 3))
    if storage.format in COMPRESSION and (names := having(".*\ufffd.*")):
        yield Note("broken_characters_in_values", columns=format_list(names, 3))
    if storage.format in COMPRESSION and len(names := having('".*"')) > 1:
        yield Note("values_in_quotes", columns=format_list(names, 3))


def _with_delimiter(columns: Columns) -> Iterator[Note]:
    """Check only rows that look correct: a binary file and an unsplit line also contain this byte."""
    if split := [name for name, values in columns.items() if any(isinstance(v, str) and "\1" in v for v in values)]:
        yield Note("default_delimiter_in_values", columns=format_list(split, 3))


def _check_times(columns: Columns, types: Mapping[str, str]) -> Iterator[Note]:
    """1970-01-01 is exempt, because it stands for "unknown" or for a time without a date."""
    for name in (name for name in columns if types.get(name, "").startswith("timestamp")):
        days = {str(value)[:10] for value in columns[name] if value is not None}
        if days and all("1970-01-10" <= day <= "1970-01-25" for day in days):
            yield Note("times_in_1970", name=name)


def _check_text(columns: Columns, table: Table, storage: Storage) -> Iterator[Note]:
    # Hive returns an array, map or struct as JSON, with commas and quotes that are not in the file.
    nested = {name for name, kind in table.columns.items() if kind.startswith(("array", "map", "struct", "uniontype"))}
    texts = {name: [v for v in values if isinstance(v, str) and name not in nested] for name, values in columns.items()}
    if real := _binary_format(texts, storage):
        yield Note("binary_file_read_as_text", format=real)
        return
    yield from list(_unsplit_lines(columns, texts, storage)) or _quoted_values(texts, table, storage)
    bare = [name for name, values in texts.items() if "N" in values and max(map(len, values)) > 1]
    if bare and storage.is_quoted_csv:
        yield Note("csv_serde_null_as_n", columns=format_list(bare, 3))
    yield from _broken_rows(columns, table.columns, storage)
    yield from _header(columns, table.columns)
    if any("\ufffd" in text for values in texts.values() for text in values):
        yield Note("broken_characters")


def _binary_format(texts: Columns, storage: Storage) -> str | None:
    if not any("\ufffd" in text or "\0" in text for values in texts.values() for text in values):
        return None
    # Avro's magic bytes end with the default delimiter.
    start = next(iter(next(iter(texts.values()))), "") + (storage.delimiter or "\x01")
    return next((name for mark, name in _MARKS.items() if start.startswith(mark)), None)


def _unsplit_lines(columns: Columns, texts: Columns, storage: Storage) -> Iterator[Note]:
    first, *others = columns
    if not others or not texts[first] or any(value is not None for name in others for value in columns[name]):
        return
    if storage.serde == PLAIN_SERDE and all(line.startswith('{"') for line in texts[first]):
        yield Note("json_read_as_text")
    elif sign := _likely_delimiter(texts[first], len(columns)):
        if len(sign) > 1:
            repair = Note("use_multi_delimit_serde")
        elif storage.is_quoted_csv:
            repair = Note("set_separator_char")
        else:
            repair = Note("set_field_delim")
        note = Note("unsplit_lines", first=first, sign=sign)
        yield note.followed_by(repair, "That breaks files with another delimiter: load those through a separate table.")


def _quoted_values(texts: Columns, table: Table, storage: Storage) -> Iterator[Note]:
    is_csv = storage.serde == PLAIN_SERDE and storage.delimiter not in ("", "\x01")
    if is_csv and (quoted := [name for name, values in texts.items() if any(v.startswith('"') for v in values)]):
        separator = ", and needs the delimiter as `separatorChar`" * (storage.delimiter != ",")
        yield Note(
            "quoted_csv_with_plain_serde",
            columns=format_list(quoted, 3),
            repair=redeclare(table, " with OpenCSVSerde"),
            separator=separator,
        )


def _broken_rows(columns: Columns, types: Mapping[str, str], storage: Storage) -> Iterator[Note]:
    last = columns[[*columns][-1]]
    if _has_halves(columns):
        yield Note("rows_split_by_line_breaks")
    elif storage.is_quoted_csv and 0 < last.count(None) < len(last):
        yield Note("csv_lines_end_early")
    elif pushed := _pushed(columns, types):
        yield Note("fields_shifted_right", column=pushed)
    elif shifted := _shifted(columns, types):
        yield Note("fields_shifted_left", column=shifted)


def _header(columns: Columns, types: Mapping[str, str]) -> Iterator[Note]:
    heads = {name: values[0] for name, values in columns.items() if values[0] is not None}
    if heads and all(str(value).strip('"\ufeff ').lower() == name for name, value in heads.items()):
        yield Note("header_read_as_row").followed_by(_SKIP_HEADER)
    elif _begins_without_numbers(columns, types):
        yield Note("possible_header").followed_by(_SKIP_HEADER)


def _likely_delimiter(lines: Sequence[str], fields: int) -> str | None:
    """Return the delimiter that occurs in every line and best matches this number of fields."""
    signs = [delimiter for delimiter in _DELIMITERS if all(delimiter in line for line in lines)]
    if signs and not signs[0].isprintable():  # Values rarely contain these.
        return signs[0]
    return min(signs, key=lambda sign: sum(abs(line.count(sign) + 1 - fields) for line in lines), default=None)


def _begins_without_numbers(columns: Columns, types: Mapping[str, str]) -> bool:
    """A header may use other names than the columns, but its words fit only string columns."""
    typed = [values for name, values in columns.items() if not re.search("string|char|<", types.get(name, "string"))]
    empty = [all(value is None for value in row) for row in zip(*typed, strict=True)]
    return len(empty) > 3 and empty[0] and not any(empty[1:])


def _has_halves(columns: Columns) -> bool:
    """Return whether the few rows that end in NULL come in pairs that together have no more than one row's fields."""
    rows = zip(*columns.values(), strict=True)
    lengths = [max((n for n, value in enumerate(row, 1) if value is not None), default=0) for row in rows]
    short = sum(length < len(columns) for length in lengths[:-1])
    pairs = sum(max(both) < len(columns) and sum(both) <= len(columns) + 1 for both in pairwise(lengths))
    return 0 < short <= min(2 * pairs, len(lengths) // 3)


def _shifted(columns: Columns, types: Mapping[str, str]) -> str | None:
    """Find a non-string column that is NULL exactly where a row ends early, although the next column is filled."""
    nulls = {name: {n for n, value in enumerate(values) if value is None} for name, values in columns.items()}
    *names, last = columns
    if not 3 <= len(nulls[last]) < len(columns[last]):
        return None
    typed = (pair for pair in pairwise(names) if not re.search("string|char", types.get(pair[0], "string")))
    return next((name for name, after in typed if nulls[name] == nulls[last] and not nulls[after]), None)


def _pushed(columns: Columns, types: Mapping[str, str]) -> str | None:
    """Find a non-string column whose values seem to be in the next column in the rows where it is NULL."""

    def form(value: object) -> str:
        return re.sub(r"\d+(?:\.\d+)?", "0", str(value).removeprefix("-"))

    is_text = {name: bool(re.match("string|(?:var)?char", types.get(name, ""))) for name in columns}
    for name, after in pairwise(dropwhile(lambda item: not is_text[item], columns)):
        if not is_text[name] and is_text[after]:
            forms = {form(value) for value in columns[name] if value is not None}
            own = [value for value, other in zip(columns[name], columns[after], strict=True) if form(other) in forms]
            if len(own) > 1 and all(value is None for value in own):
                return name
    return None
