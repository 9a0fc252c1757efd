"""What the first rows of a table show, when its files do not fit how it is declared. No value is printed. Pure."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import dropwhile, pairwise
from typing import Any

from bdops.components.hive.checks.verdicts import diagnose_error
from bdops.components.hive.tables import statements
from bdops.components.hive.tables.definition import PLAIN_SERDE, declare_anew
from bdops.components.hive.tables.facts import COMPRESSION, NULL_PARTITION, Part, Storage, Table
from bdops.core.units import format_list, plural
from bdops.logs.text import shorten_line

ROWS = 100
MOST_FILES = 5000
"""HiveServer2 lists all files of a folder before it gives the first row, and of ORC may open each."""
_DELIMITERS = ("\x01", "\t", ",", "|", ";", "||")
_FOR_NULL = ("null", "NULL", r"\N")
_MARKS = {"ORC": "ORC", "PAR1": "Parquet", "SEQ\x06": "a SequenceFile", "Obj\x01": "Avro", "\x1f\ufffd": "gzip"}
"""How files begin, read as UTF-8."""
_QUOTED = re.compile(r"""(?<!\w)'[^']*'|"[^"]*"|\[Source: .*?; (?=line)""")
_JAVA_OBJECT = r"java\.nio\.\w+\[pos=.*|(?:\[[BC]|\[L[\w.]+;|(?:[a-z]\w*\.){2,}[A-Z][\w$]*)@[0-9a-f]{5,8}"
_ODD_JSON = (
    "Each line must be one whole JSON object, not an array. Is that so? Then a value may not fit its column, such as "
    "a text for a struct. To find it, read the folder as an external table with one STRING column, by get_json_object "
    "and with INPUT__FILE__NAME"
)
_SKIP_HEADER = (
    "If every file has one, raise `skip.header.line.count` by 1 in TBLPROPERTIES. Do not INSERT into such a table: "
    "Hive writes no header, and skips a row in its place"
)
_WHY_NULL = {
    "orc": "compare the names, types and order in `hive --orcfiledump FILE`. Columns that a file calls _col0, _col1 "
    "and so on go by position, and so do all in Trino without `hive.orc.use-column-names`",
    "parquet": "compare the names in `parquet-tools schema FILE`: Hive reads Parquet by name, and a rename changes no "
    "file. Compare the types too: a number that is too large for its column reads as NULL",
    "regex": "try `input.regex` on a line: it must match all of it, and each group must fit its column's type. Look "
    "for line breaks and blanks that were pasted into it. Each backslash needs a second one in the DDL. It gets one "
    "line at a time: a record of several lines needs `SET textinputformat.record.delimiter`",
    "json": "compare the keys with the names of the columns. Each record must be on one line, "
    "and a nested key needs a column of the type struct",
    "text": "look at a line by `hdfs dfs -head FILE`: the delimiter, the number of fields, and blanks or quotes around "
    "numbers. A DATE must be as 2026-01-31. A TIMESTAMP must be as 2026-01-31 23:59:00, or fit `timestamp.formats`. "
    "A line break in a value cuts its row in two",
}

Columns = Mapping[str, Sequence[Any]]


@dataclass(frozen=True, slots=True)
class Sampled:
    """`not_read` says why some rows were not asked for, or not given. `failed`: Hive could not read its files."""

    notes: Sequence[str] = ()
    not_read: str | None = None
    failed: bool = False


def parts_to_read(table: Table) -> list[Part]:
    """The first and the last: an ALTER leaves old ones behind, and a new writer shows in new ones.

    None of a transactional table: Hive wrote its files, and HiveServer2 would load all its deletions.
    """
    if not table.is_countable or table.transactional:
        return []
    fit = [part for part in table.parts if not part.unreadable and statements.can_select(table, part)]
    fit = [part for part in fit if NULL_PARTITION not in part.name] or fit
    return list(dict.fromkeys((*fit[:1], *fit[-1:])))


def failure(table: Table, part: Part, error: str) -> str:
    """The note for a SELECT that failed. What Hive's message quotes is left out: it may be a value."""
    error = _QUOTED.sub("...", error)
    of_json = _ODD_JSON if "json" in table.serde.lower() and "SerDeException" in error and "Json" not in error else None
    said = (
        f"Hive cannot read {_name(table, part)}: {shorten_line(error).rstrip('.')}",
        of_json or str(diagnose_error(error) or ""),
    )
    return ". ".join(filter(None, said)).replace("\n", " ")


def notes(table: Table, part: Part, names: Sequence[str], rows: Sequence[Sequence[Any]]) -> Iterator[str]:
    """`names` and `rows` are the answer to `SELECT *`."""
    columns = _columns(table, names, rows)
    found = [*_misreadings(table, part, columns), *_of_strings(columns)] or [*_with_delimiter(columns)]
    storage = table.other_storage.get(part.name, table.storage)
    found = found or [*_of_empty_rows(columns, storage)]
    found += (*_of_booleans(columns, table, storage), *_of_nested_maps(columns, table.columns, storage))
    found += (
        *_of_renamed(columns, storage),
        *_of_blanks(columns),
        *_of_padding(columns, table.columns),
        *_of_question_marks(columns),
        *_of_writers(columns, storage),
        *_of_times(columns, table.columns),
    )
    for said in found:
        twice = (f". TBLPROPERTIES has `{key}`: change it there too" for key in table.table_options if key in said)
        yield note(table, part, len(rows), said + "".join(twice))


def is_misread(table: Table, part: Part, names: Sequence[str], rows: Sequence[Sequence[Any]]) -> bool:
    """Whether `notes` finds that the files do not fit the table. The length of their lines then tells no more."""
    return bool(_misreadings(table, part, _columns(table, names, rows)))


def _columns(table: Table, names: Sequence[str], rows: Sequence[Sequence[Any]]) -> Columns:
    every = zip((name.rpartition(".")[2] for name in names), zip(*rows, strict=True), strict=False)
    return {name: values for name, values in every if name not in table.keys}


def _misreadings(table: Table, part: Part, columns: Columns) -> list[str]:
    if not columns:
        return []
    storage = table.other_storage.get(part.name, table.storage)
    kind = "json" if "json" in storage.serde.lower() else table.spark_format or storage.format
    found = list(_of_text(columns, table, storage)) if kind == "text" else []
    if not found and (empty := list(_only_null(columns, table.columns))):
        how = _WHY_NULL.get(kind, "compare their schema with the table's")
        if kind == "json" and any(table.columns.get(name) == "timestamp" for name in empty):
            how += ". A time must be as 2026-01-31 23:59:00, or fit the SerDe's `timestamp.formats`"
        if storage.serde.endswith("RegexSerDe"):
            how = _WHY_NULL["regex"]
        how += ". If the files have NULL too, look at their writer: a cast that fails gives NULL and no error"
        found.append(f"{format_list(empty, 5)} read only as NULL. Do the files have values there? Then {how}")
    return found


def note(table: Table, part: Part, rows: int, said: str) -> str:
    return f"in the first {plural(rows, 'row')} of {_name(table, part)}, {said}"


def _only_null(columns: Columns, types: Mapping[str, str]) -> Iterator[str]:
    """Also the fields of a struct, but nothing deeper: there a name may be the key of a map, which is a value."""
    for name, values in columns.items():
        if not (filled := [one for one in values if one is not None]):
            yield name
        elif types.get(name, "").startswith("struct<"):
            with suppress(ValueError):  # Hive's JSON is not valid where it has a binary, or a number as a key.
                rows = [json.loads(one) for one in filled]
                yield from (f"{name}.{key}" for key in rows[0] if all(row.get(key) is None for row in rows))


def _name(table: Table, part: Part) -> str:
    return f"{table.full_name} {part.name}".strip()


def _of_strings(columns: Columns) -> Iterator[str]:
    if spelled := [name for name, values in columns.items() if any(one in _FOR_NULL for one in values)]:
        yield (
            f"values of {format_list(spelled, 3)} are a word for NULL, which IS NULL does not find. Mend their writer. "
            "In plain text, Hive takes just one such word: the SerDe's `serialization.null.format`. After a change of "
            r"that, strings with the old one, as Hive's own \N, are no longer NULL"
        )
    if broken := [name for name, values in columns.items() if any(isinstance(v, str) and "\n" in v for v in values)]:
        yield (
            f"values of {format_list(broken, 3)} have line breaks. That is sound here, and splits rows "
            f"that are written as "
            "text: into a table, or as a result unless `hive.query.result.fileformat` is SequenceFile"
        )


def _of_empty_rows(columns: Columns, storage: Storage) -> Iterator[str]:
    """An empty line of plain text has '' in a first column of strings. With one column, that is a value."""
    if "json" in storage.serde.lower() or (storage.format == "text" and len(columns) > 1):
        rows = zip(*columns.values(), strict=True)
        if empty := sum(first in (None, "") and all(one is None for one in rest) for first, *rest in rows):
            why = (
                "empty, or not matched by `input.regex`" if storage.serde.endswith("RegexSerDe") else "empty or broken"
            )
            yield f"no column has a value in {plural(empty, 'row')}. Is a line {why}? count(*) counts it too"


def _of_booleans(columns: Columns, table: Table, storage: Storage) -> Iterator[str]:
    """PostgreSQL exports t and f, and MySQL 1 and 0."""
    empty = [name for name, values in columns.items() if 2 * values.count(None) > len(values)]
    flags = [name for name in empty if table.columns.get(name) == "boolean"]
    if flags and storage.serde == PLAIN_SERDE and not any(_of_text(columns, table, storage)):
        yield (
            f"most values of {format_list(flags, 3)} are NULL. Do the files have t, 1 or yes there? By "
            f"default a boolean "
            "takes only true and false. After `SET hive.lazysimple.extended_boolean_literal=true` it takes t, f, 1 and "
            "0. Read other words through a second external table with a STRING column: an ALTER can turn f into true"
        )


def _of_nested_maps(columns: Columns, types: Mapping[str, str], storage: Storage) -> Iterator[str]:
    for name, values in columns.items() if storage.serde == PLAIN_SERDE else ():
        is_nested = re.match(r"map<[^<]*,array<", types.get(name, ""))
        if is_nested and 2 * sum(":null" in str(one) for one in values) > len(values):
            yield (
                f"most maps in {name} have keys without a value. Are those the items of an array? Inside a map, Hive "
                r"splits an array at the byte \004, and not at the delimiter of collections. Let the writer use that"
            )


def _of_renamed(columns: Columns, storage: Storage) -> Iterator[str]:
    """Old files are read first. A column that was added later has no filled one after it."""
    names = list(columns) if storage.format == "parquet" else []
    for n, name in enumerate(names):
        rest = list(dropwhile(lambda one: one is None, columns[name]))
        is_followed = any(columns[later][0] is not None for later in names[n + 1 :])
        if is_followed and 0 < len(rest) < len(columns[name]) and None not in rest:
            yield (
                f"{name} is NULL at first, and never after that. Was it renamed? Hive reads Parquet by name, so older "
                "files then give NULL. `SET parquet.column.index.access=true` reads by position in a session"
            )
            return


def _of_blanks(columns: Columns) -> Iterator[str]:
    if blank := [name for name, values in columns.items() if None not in values and values.count("") >= ROWS // 10]:
        yield f"{format_list(blank, 3)} often read as '' and never as NULL. If that means no value, IS NULL misses it"


def _of_padding(columns: Columns, types: Mapping[str, str]) -> Iterator[str]:
    """As a CHAR of another system leaves it. Hive ignores such blanks only in its own CHAR."""

    def is_padded(values: Sequence[Any]) -> bool:
        texts = {one for one in values if one and isinstance(one, str)}
        return len({*map(len, texts)}) == 1 < len({len(text.rstrip(" ")) for text in texts if text.strip()})

    if names := [
        name for name in columns if re.match("string|varchar", types.get(name, "")) and is_padded(columns[name])
    ]:
        yield (
            f"values of {format_list(names, 3)} are padded with blanks, so `=` and joins miss a value without them. "
            "Put rtrim() on both sides"
        )


def _of_question_marks(columns: Columns) -> Iterator[str]:
    """One value of them may stand for "unknown". Values of several lengths were words."""
    for name, values in columns.items():
        if len({one for one in values if isinstance(one, str) and re.fullmatch(r"\?\?[? ]*", one)}) > 1:
            yield (
                f"values of {name} are only question marks. A writer puts these for letters that its charset lacks. "
                "Give it UTF-8 (`-Dfile.encoding`, the locale, or its database's URL), and load the rows again"
            )


def _of_writers(columns: Columns, storage: Storage) -> Iterator[str]:
    """Faults of a loader that are in the values themselves."""

    def having(pattern: str) -> list[str]:
        texts = {name: [one for one in values if one and isinstance(one, str)] for name, values in columns.items()}
        return [
            name for name, some in texts.items() if 2 * sum(bool(re.fullmatch(pattern, v)) for v in some) > len(some)
        ]

    if names := having(_JAVA_OBJECT):
        yield (
            f"values of {format_list(names, 3)} are names of Java objects. Their writer did not convert "
            f"bytes or a large "
            "object to text. Mend it, and load the rows again: the values are not in these files"
        )
    if storage.format in COMPRESSION and (names := having(".*\ufffd.*")):
        yield (
            f"most values of {format_list(names, 3)} have broken characters. Are they binary, or in "
            f"another charset? hex() "
            "shows it. If that has EFBFBD, their writer has lost the letters: give it the right charset "
            "(`-Dfile.encoding`), and load the rows again"
        )
    if storage.format in COMPRESSION and len(names := having('".*"')) > 1:
        yield (
            f"values of {format_list(names, 3)} are in quotes. Does their writer read quoted CSV as plain "
            f"text? Then it "
            "also splits values at the delimiter, and makes quoted numbers NULL. Mend it, and load the rows again"
        )


def _with_delimiter(columns: Columns) -> Iterator[str]:
    """Only for rows that look sound: a binary file has that byte too, and so has a line that was not split."""
    if split := [name for name, values in columns.items() if any(isinstance(v, str) and "\1" in v for v in values)]:
        yield (
            rf"values of {format_list(split, 3)} have the byte \001, Hive's default delimiter. Where they "
            rf"are written as "
            "text with it, the later columns move. Write ORC, or take the byte out by regexp_replace"
        )


def _of_times(columns: Columns, types: Mapping[str, str]) -> Iterator[str]:
    """The first day of 1970 is left out: it stands for "unknown", or for a time without a date."""
    for name in (name for name in columns if types.get(name, "").startswith("timestamp")):
        days = {str(one)[:10] for one in columns[name] if one is not None}
        if days and all("1970-01-10" <= day <= "1970-01-25" for day in days):
            yield f"all times of {name} are in January 1970. Does the writer give seconds where milliseconds are meant?"


def _of_text(columns: Columns, table: Table, storage: Storage) -> Iterator[str]:
    types = table.columns
    # Hive sends an array, a map or a struct as JSON, with commas and quotes that its file lacks.
    nested = {name for name, kind in types.items() if kind.startswith(("array", "map", "struct", "uniontype"))}
    texts = {name: [v for v in values if isinstance(v, str) and name not in nested] for name, values in columns.items()}
    is_plain = storage.serde == PLAIN_SERDE
    is_csv = is_plain and storage.delimiter not in ("", "\x01")
    first, *others = columns
    start = next(iter(texts[first]), "") + (storage.delimiter or "\x01")  # Avro's mark ends with the default one.
    is_binary = any("\ufffd" in one or "\0" in one for values in texts.values() for one in values)
    if is_binary and (real := next((name for mark, name in _MARKS.items() if start.startswith(mark)), None)):
        yield f"a file that is read as text begins as {real} does. It needs a table of that format; gzip needs only .gz"
        return
    unsplit = others and texts[first] and all(one is None for name in others for one in columns[name])
    if unsplit and is_plain and all(one.startswith('{"') for one in texts[first]):
        yield "the lines look like JSON. Read them through a table with JsonSerDe, or by get_json_object"
    elif unsplit and (sign := _likely_delimiter(texts[first], len(columns))):
        how = f"`{'separatorChar' if storage.is_quoted_csv else 'field.delim'}` by SET SERDEPROPERTIES"
        if len(sign) > 1:
            how = "MultiDelimitSerDe with that `field.delim`"
        yield (
            f"all of a line is in {first}, with {sign!r} in it. If that is the delimiter, set {how}, for each "
            "partition too. That breaks files with another delimiter: load those through a separate table"
        )
    elif is_csv and (quoted := [name for name, values in texts.items() if any(v.startswith('"') for v in values)]):
        yield (
            f"values of {format_list(quoted, 3)} begin with a quote. This SerDe keeps quotes, and splits "
            f"at a delimiter "
            f"between them. For quoted CSV, {declare_anew(table, ' with OpenCSVSerde')}. "
            "The new table reads all as strings"
            f"{', and needs the delimiter as `separatorChar`' * (storage.delimiter != ',')}. "
            "Give it the same `skip.header.line.count`, if any. It drops backslashes "
            "and has no NULL, so compare both tables. No SerDe reads a line break between quotes: "
            "convert such files first, as with `multiLine` of Spark"
        )
    bare = [name for name, values in texts.items() if "N" in values and max(map(len, values)) > 1]
    if bare and storage.is_quoted_csv:
        yield (
            rf"values of {format_list(bare, 3)} are a bare N. This SerDe has no NULL, and reads \N so. If "
            rf"that is what the "
            "files have, write nullif(column, 'N') in a view"
        )
    if _has_halves(columns):
        yield (
            "some seem to be halves of one row: a line break in a value ends its line. Let the writer take those out, "
            "or write ORC or Parquet, and load the rows again"
        )
    elif storage.is_quoted_csv and 0 < columns[[*columns][-1]].count(None) < len(columns[first]):
        yield (
            "some lines end before the last column. Is there a line break between quotes, a stray quote, or a "
            "backslash before one? Hive then splits or cuts the row. Convert such files, as with `multiLine` of Spark"
        )
    elif pushed := _pushed(columns, types):
        yield (
            f"{pushed} is NULL where its value seems to be in the next column. Does a text before it contain the "
            "delimiter? Then the later fields move to the right. Let the writer escape it (ESCAPED BY), or write ORC"
        )
    elif shifted := _shifted(columns, types):
        yield (
            f"{shifted} is NULL in the same rows as the last column. Does the writer leave out empty fields? Then the "
            "later ones move to the left: count the delimiters in such a line"
        )
    heads = {name: values[0] for name, values in columns.items() if values[0] is not None}
    if heads and all(str(one).strip('"\ufeff ').lower() == name for name, one in heads.items()):
        yield f"a header is read as a row. {_SKIP_HEADER}"
    elif _begins_without_numbers(columns, types):
        yield f"row 1 alone has no numbers or dates. Is it a header? `hdfs dfs -head FILE` shows it. {_SKIP_HEADER}"
    if any("\ufffd" in one for values in texts.values() for one in values):
        yield (
            "some characters are broken. Are the files text, and not UTF-8? Then convert a copy. Or, if every file "
            "has the same charset, name it in the SerDe's `serialization.encoding`. That does not work for UTF-16"
        )


def _likely_delimiter(lines: Sequence[str], fields: int) -> str | None:
    """Of the signs that each line has, the one that best gives this number of fields."""
    signs = [delimiter for delimiter in _DELIMITERS if all(delimiter in line for line in lines)]
    if signs and not signs[0].isprintable():  # Values seldom have these.
        return signs[0]
    return min(signs, key=lambda one: sum(abs(line.count(one) + 1 - fields) for line in lines), default=None)


def _begins_without_numbers(columns: Columns, types: Mapping[str, str]) -> bool:
    """A header may have other names than the columns. Its words fit no column but those for text."""
    typed = [values for name, values in columns.items() if not re.search("string|char|<", types.get(name, "string"))]
    empty = [all(one is None for one in row) for row in zip(*typed, strict=True)]
    return len(empty) > 3 and empty[0] and not any(empty[1:])


def _has_halves(columns: Columns) -> bool:
    """Whether rows that end in NULL are few, and come only in pairs that together have no more than one row."""
    rows = zip(*columns.values(), strict=True)
    lengths = [max((n for n, value in enumerate(row, 1) if value is not None), default=0) for row in rows]
    short = sum(length < len(columns) for length in lengths[:-1])
    pairs = sum(max(both) < len(columns) and sum(both) <= len(columns) + 1 for both in pairwise(lengths))
    return 0 < short <= min(2 * pairs, len(lengths) // 3)


def _shifted(columns: Columns, types: Mapping[str, str]) -> str | None:
    """A column that takes no text, with a filled one after it, and NULL just where a row ends early."""
    nulls = {name: {n for n, value in enumerate(values) if value is None} for name, values in columns.items()}
    *names, last = columns
    if not 3 <= len(nulls[last]) < len(columns[last]):
        return None
    typed = (pair for pair in pairwise(names) if not re.search("string|char", types.get(pair[0], "string")))
    return next((name for name, after in typed if nulls[name] == nulls[last] and not nulls[after]), None)


def _pushed(columns: Columns, types: Mapping[str, str]) -> str | None:
    """A column that takes no text, where the next one has values of its form only in rows where it is NULL."""

    def form(value: object) -> str:
        return re.sub(r"\d+(?:\.\d+)?", "0", str(value).removeprefix("-"))

    is_text = {name: bool(re.match("string|(?:var)?char", types.get(name, ""))) for name in columns}
    for name, after in pairwise(dropwhile(lambda one: not is_text[one], columns)):
        if not is_text[name] and is_text[after]:
            forms = {form(value) for value in columns[name] if value is not None}
            own = [one for one, other in zip(columns[name], columns[after], strict=True) if form(other) in forms]
            if len(own) > 1 and all(one is None for one in own):
                return name
    return None
