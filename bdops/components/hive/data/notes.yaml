# The notes of `hive advise` and `hive tables`, by ID. `text` is a template for str.format.
# `suggests` lists what a note tells the user to add or change: an SQL clause, a SerDe option, or `copy` for a table copy.
# bdops then also warns of the risks of that.

trunc_unknown_unit:
  text: >-
    trunc does not support '{value}' and returns NULL or the unchanged date. Use 'MM', 'Q' or 'YYYY', in upper case. For
    a day use to_date(d), and for the Monday of a week next_day(date_sub(d, 7), 'MO').
parse_url_unknown_part:
  text: >-
    parse_url returns NULL for '{value}'. Use one of {parts}, in upper case.
next_day_unknown_day:
  text: >-
    next_day returns NULL for '{value}'. Use the English name of a day, such as 'MO'.
percent_date_format:
  text: >-
    {name} does not support the % codes in '{value}'. Use a pattern such as 'yyyy-MM-dd HH:mm:ss'.
zone_offset_ignored:
  text: >-
    {name} does not recognize the zone '{value}' and uses UTC. Write 'GMT{offset}'.
zone_unknown:
  text: >-
    '{value}' is not a time zone on this machine. {name} uses UTC for any zone that Java does not know.
substr_negative_length:
  text: >-
    The third argument of substr is a length, and {length} returns '' or the wrong characters. To drop the end of a
    string, compute the length from length(text).
json_path_misread:
  text: >-
    get_json_object misreads the path {path} and returns NULL or another value. Keys may contain only ASCII letters,
    digits, spaces, _, - and :, without quotes. json_tuple accepts any key.
polygon_edges_cross:
  text: >-
    Two edges of an ST_Polygon cross, so it covers a different area. List its corners in order around the outline.
conversion_not_tried:
  text: >-
    bdops did not try `{call}`: {reason}.
conversion_trial_failed:
  text: >-
    Hive failed when bdops tried `{call}`. The error may quote a row, so read it in the HiveServer2 log.
max_compares_strings:
  text: >-
    `{call}` compares strings, so '9' comes after '10'. The first {values} in {table} are numbers that sort differently
    as strings. To compare numbers, cast the column inside the call.
conversion_returns_null:
  text: >-
    `{call}` returns nothing for {failed} of the first {values} in {table}{example}. {remedy}
decimal_without_size:
  text: >-
    A DECIMAL without a size rounds fractions away and returns NULL beyond 10 digits. Specify a size: DECIMAL(18,4) has
    14 digits before the point, and a BIGINT can need 19.
decimal_cast_overflow:
  text: >-
    `{cast}` returns NULL for values of {limit:,} or more, which the {type} can hold. Widen the cast unless all values
    fit.
decimal_product_loses_scale:
  text: >-
    `{product}` keeps {kept} of {had} decimal places, because a product has at most 38 digits. The factors{of} have
    {digits} digits. If you need all places, cast them to smaller DECIMALs whose digits add up to {room} at most. A
    value that does not fit becomes NULL.
division_before_multiplication:
  text: >-
    `{product}` rounds the quotient and multiplies the error: 100.00 / 12 * 6 returns 49.999998. Multiply first, and
    divide last.
string_arithmetic:
  text: >-
    {column} is a string, so Hive computes `{product}` in doubles: '19.99' * 100 is just below 1999. For an exact
    result, cast each factor to a DECIMAL with enough places.
float_widened:
  text: >-
    {column} is a FLOAT with about 7 digits, but `{value}` shows more: 128.2 / 10 returns 12.8199997. For an exact
    result, cast the column to a DECIMAL.
round_before_multiplication:
  text: >-
    `{product}` multiplies a double that is already rounded: round(4 / 3, 4) * 100 returns 133.32999999999998. Multiply
    first, and round last.
size_unknown:
  text: >-
    The size of {table} is not fully known, because it lacks statistics.
dynamic_pruning:
  text: >-
    Hive skips more partitions at run time, so it may read less.
answered_from_statistics:
  text: >-
    Hive answers from its statistics and reads no file. The answer is wrong if another program has changed the files.
    `SET hive.compute.query.using.stats=false` counts the rows, and ANALYZE updates the statistics.
iceberg_files_not_checked:
  text: >-
    The files of {table} were not checked, because bdops reads only Iceberg's totals.
unknown_format_not_checked:
  text: >-
    The files of {table} were not checked, because bdops does not know its format or storage handler.
spark_table_not_checked:
  text: >-
    Spark created {table}, so its statistics and row order were not checked.
decimals_not_checked:
  text: >-
    EXPLAIN VECTORIZATION failed, so bdops did not check for decimals that Hive computes incorrectly.
keep_indexes_off:
  text: >-
    File indexes are off. Leave them off, because this Hive can lose rows for a condition on {columns}.
indexes_lose_rows:
  text: >-
    Rows may be missing. Before Hive 4, file indexes can lose rows for a condition on {columns}. Compare with a run
    after `SET hive.optimize.index.filter=false`.
range_frame_excludes_boundary:
  text: >-
    A RANGE {end}s at {offset} {side}, and Hive omits the rows at exactly that offset. For a sum or count, subtract two
    frames that each extend to the CURRENT ROW.
range_frame_on_string:
  text: >-
    A RANGE ignores its offset for the string {column}. Order by a cast to a DATE or a number.
range_frame_on_timestamp:
  text: >-
    The unit of a RANGE over the timestamp {column} depends on Hive's plan. Order by its unix_timestamp(), which counts
    whole seconds.
rewrite_fills_totals:
  text: >-
    With ROLLUP, CUBE or GROUPING SETS, Hive puts a column's only value into the totals instead of NULL. If the query
    groups by this column, first select it as `if(grouping(c) = 1, NULL, c)`.
rewrite_loses_unmatched:
  text: >-
    The query looks for rows without a match, and Hive 4.0 loses those if a key has only one value. First run `SET
    hive.auto.convert.anti.join=false`.
rewrite_truncates_times:
  text: >-
    In some forms of a query, Hive 3 truncates times to milliseconds. First run {workaround}.
rewrite_reads_shared_files:
  text: >-
    Partitions of {table} share files, which Hive can read twice. First run `{command}`.
rewrite_changes_seeded_rand:
  text: >-
    rand() with a seed gives a row a different number when fewer rows are read. First replace it with a hash of an ID.
rewrite_cte_shadows_table:
  text: >-
    {name} is both a table and a CTE of the query. First rename the CTE.
totals_filled_with_constant:
  text: >-
    The WHERE leaves one value of {name}, and Hive can put it into the rows of totals instead of NULL. Select
    `if(grouping({name}) = 1, NULL, {name})`.
anti_join_one_sided:
  text: >-
    The query looks for rows without a match, and its condition `{condition}` does not use the other table. Hive 4.0 can
    then lose rows.
anti_join_constant_key:
  text: >-
    The query looks for rows without a match, and the key {key} has only one value. Hive 4.0 can then lose rows.
anti_join_drops_null_matches:
  text: >-
    Hive 4.0 drops the rows that have a match in which {column} is NULL.
division_by_zero_not_null:
  text: >-
    Hive 4.0 overlooks that a division by 0 is NULL: IS NULL is false for it, and coalesce leaves it NULL. If {divisor}
    can be 0, divide by nullif({divisor}, 0){where}.
non_numeric_string_not_null:
  text: >-
    floor, ceil or a minus sign on a non-numeric string returns NULL, which IS NULL and coalesce overlook in Hive 4.0.
    Cast the string to a number first.
join_key_not_counted:
  text: >-
    bdops could not count the key of a join of {tables}, so a frequent value is not ruled out. Count the rows of each
    value by hand.
key_has_no_rows:
  text: >-
    Hive returned no rows of {table} to count, so a frequent {key} is not ruled out.
key_distribution:
  text: >-
    In {table}, {key} has {values}, and the most frequent has {most:,} of {rows:,} rows. One task handles all rows of a
    value.
join_key_not_unique:
  text: >-
    {table} is not unique by {key}: {repeats:,} of {rows:,} rows counted repeat a value. The join returns a row up to
    {most:,} times, which inflates counts and sums. If that is not intended, {remedy} one row of each value first. To
    only filter, use LEFT SEMI JOIN.
shared_from_unknown:
  text: >-
    The statement may read all partitions of {table}, because an INSERT's condition is not pushed through a join,
    subquery, view or LATERAL VIEW in the shared FROM. Hive has no plan for that FROM: {error}
shared_from_reads_more:
  text: >-
    {table}: {what}. {remedy}
insert_without_where_loses_rows:
  text: >-
    INSERT {inserts} has no WHERE, and may get the rows of only {picked:,} of the {total:,} partitions of {table},
    because Hive selects partitions by the other INSERTs. Run it as a separate statement, or first run `SET
    hive.optimize.ppd=false`.
subquery_without_optimizer:
  text: >-
    Hive plans the query without its optimizer ({reason}), and then {risk}. Compare the rows {other}.
index_without_optimizer:
  text: >-
    Hive plans the query without its optimizer ({reason}), and then {risk}.
clause_disables_optimizer:
  text: >-
    Adding a {clauses} turns Hive's optimizer off, and then {risk}.
no_rows_needed:
  text: >-
    Hive needs no row of {table}, as with LIMIT 0 or a condition that is never true.
directories_not_added:
  text: >-
    Directories that another program wrote are not read until they are added: {repair}. One without `KEY=` needs ADD
    PARTITION with its LOCATION.
no_partition_matches:
  text: >-
    No partition of {table} matches. {examples}.
no_partitions:
  text: >-
    {table} has no partitions.
sort_by_partial_order:
  text: >-
    SORT BY and CLUSTER BY sort only the rows of each reducer. A fully ordered result needs ORDER BY.
collect_list_unordered:
  text: >-
    collect_list guarantees no order. If the order matters, use sort_array(collect_list(struct(key, value))).col2, which
    also keeps NULL values.
not_in_subquery_with_null:
  text: >-
    NOT IN with a subquery returns no rows at all if the subquery has a NULL. NOT EXISTS ignores those NULLs, and also
    keeps rows whose own value is NULL. Run bdops on that form too, because Hive 4.0 loses rows in some NOT EXISTS
    queries.
lateral_view_drops_rows:
  text: >-
    A LATERAL VIEW without OUTER drops each row whose array is empty or NULL.
rank_desc_nulls:
  text: >-
    The query ranks with DESC by a column that can be NULL. Hive 4 puts such rows first, and older releases put them
    last (`hive.default.nulls.last`). Write NULLS LAST or NULLS FIRST.
equals_skips_nulls:
  text: >-
    `=` does not match two NULLs. To compare whole rows, use `<=>` for the columns outside the key.
join_drops_totals:
  text: >-
    {key} is NULL in rows of totals, so an inner join on it drops them. An outer join keeps them.
not_equals_drops_null:
  text: >-
    `NOT (a = b)` drops a row whose value is NULL. `(a <> 1 OR a IS NULL)` keeps it, and for two columns `NOT (a <=>
    b)`.
not_like_drops_null:
  text: >-
    NOT LIKE drops a row whose value is NULL. `(a NOT LIKE b OR a IS NULL)` keeps it.
inequality_drops_null:
  text: >-
    `<>` drops a row whose value is NULL. `(a <> 1 OR a IS NULL)` keeps it, and for two columns `NOT (a <=> b)`.
not_in_drops_null:
  text: >-
    NOT IN drops a row whose value is NULL. `(a NOT IN (...) OR a IS NULL)` keeps it.
case_skips_null:
  text: >-
    A NULL in {name} fails every `<>` or NOT in a CASE or if. To let it pass, add `OR {name} IS NULL`.
count_distinct_skips_null:
  text: >-
    count(DISTINCT a, b) skips a row in which either is NULL. A count over SELECT DISTINCT includes it.
second_count_distinct:
  text: >-
    Next to a second count(DISTINCT), the optimizer of Hive 4.0 can count that row too.
like_misses_line_breaks:
  text: >-
    In vectorized tasks, LIKE with a `_` misses values that have a line break.
binary_geometry:
  text: >-
    {function} returns a shape as bytes, which a client prints as garbage. Put ST_AsText around it.
merge_reinserts_null_keys:
  text: >-
    If a column in the MERGE's ON can be NULL, such a row never matches, so each run inserts it again. Only if two NULLs
    mean the same row, compare with coalesce on both sides, using a value that no row has.
quoted_column_is_string:
  text: >-
    '{name}' is a string, not the column. Write `{name}`, in backticks.
char_padding_dropped:
  text: >-
    {column} is a {type}. Hive prints it with trailing spaces, but length, concat and casts drop them. For the padded
    value, use rpad({column}, {length}, ' ').
regex_single_backslash:
  text: >-
    Hive drops the backslash of {escape} in a string. Write \{escape}, and likewise \\. for a dot.
regex_metacharacter:
  text: >-
    '{pattern}' is read as a regular expression. For the character itself, write '{plain}'.
equals_null:
  text: >-
    `= NULL` and `!= NULL` are never true. Write IS NULL or IS NOT NULL.
null_in_list:
  text: >-
    A NULL in an IN list matches no row, and makes NOT IN drop every row. Write IS NULL or IS NOT NULL.
case_when_null:
  text: >-
    `CASE x WHEN NULL` never matches. Write `CASE WHEN x IS NULL`.
or_always_true:
  text: >-
    `{condition}` is true for every value. Write AND, or NOT IN.
or_with_not_null:
  text: >-
    Next to IS NOT NULL, `OR {condition}` drops nothing. Write AND.
empty_range:
  text: >-
    No {column} is in the range from {start} up to {end}. The bounds may be swapped.
last_value_default_frame:
  text: >-
    last_value sees only the rows up to the current one. For the last of all, add ROWS BETWEEN UNBOUNDED PRECEDING AND
    UNBOUNDED FOLLOWING.
iso_week_year:
  text: >-
    year and weekofyear disagree around New Year: 2018-12-31 is in week 1 of 2019. The year of the week is
    year(date_add(next_day({day}, 'MO'), -4)).
seconds_as_milliseconds:
  text: >-
    {function} treats the seconds of unix_timestamp as milliseconds and returns a date in 1970. Multiply by 1000.
tablesample_ignores_position:
  text: >-
    With TABLESAMPLE, Hive can ignore a position in ORDER BY and leave the rows unsorted. Name the column.
unquoted_date:
  text: >-
    {day} has no quotes, so Hive evaluates it as arithmetic. Write '{day}', or quote its variable.
date_pattern_letters:
  text: >-
    The format {format} can give wrong times: YYYY is the year of the week, DD the day of the year, and hh counts to 12.
    Use a pattern such as 'yyyy-MM-dd HH:mm:ss'.
json_tuple_with_path:
  text: >-
    json_tuple takes plain keys, so {key} returns NULL. A path needs get_json_object.
json_path_without_root:
  text: >-
    get_json_object takes a path, so '{key}' returns NULL. Write '$.{key}'.
int_overflow:
  text: >-
    {product} is too large for an INT and overflows. Put L after its first factor.
vectorized_decimals:
  text: >-
    The plan computes or compares decimals in a way that Hive can get wrong, often as 0 and without an error.
vectorized_misread:
  text: >-
    Vectorized tasks can {what}.
broadcast_decimal_scale:
  text: >-
    A broadcast join loses rows if its decimal keys differ in scale.
bucket_join_key_order:
  text: >-
    Hive joins {table} by {keys}, but its buckets are by {columns}. That can lose rows (HIVE-29166).
rewrite_decimals_not_checked:
  text: >-
    bdops could not check the decimals. First save the rows that the old form returns, to compare them.
or_null_after_broadcast:
  text: >-
    `TRUE OR NULL` can return false after a broadcast outer join.
target_skips_lines:
  text: >-
    {table} skips header or footer lines.
join_as_doubles:
  text: >-
    A join compares the {string} with the {number}, so Hive converts
    both to doubles. Non-numeric strings become NULL and may all go to one task, and IDs of over 15 digits match the
    wrong rows. If there are such values, cast the {way}.
null_safe_negation_loses_rows:
  text: >-
    NOT of `<=>` loses rows if {name} is always NULL in an ORC file, or in 10,000 consecutive rows of one.
index_by_name_column_by_position:
  text: >-
    {name} is read by position, but its index by name. If the files have it in another position, rows are lost.
unmatched_counts_as_equal:
  text: >-
    `{test}` is not true for a row that has no match in {alias}, so that row counts as equal. `NOT (a <=> b)` is true
    for it.
where_drops_full_join_rows:
  text: >-
    The WHERE on {alias}.{name} drops the rows that the FULL JOIN does not match in {alias}. To keep them, filter
    {alias} in a subquery.
where_makes_inner_join:
  text: >-
    The WHERE on {alias}.{name} drops the rows that the {side} JOIN does not match, so it is an inner join. To keep
    them, put that condition into the ON.
full_join_misses_key:
  text: >-
    The FULL JOIN of {alias} misses a key that only {columns} has, and that key then comes in two rows. Join by {keys}.
lateral_view_drops_condition:
  text: >-
    The condition on {columns} uses values from before and after a LATERAL VIEW. Hive 4.0 can drop such a condition
    without an error (HIVE-29084).
on_keeps_outer_rows:
  text: >-
    The condition on {alias}.{column} in the ON drops no row of {alias}, because a {kind} JOIN keeps them all. To drop
    them, put it into {place}.
partition_date_format:
  text: >-
    {key} has values such as {example}, and is compared with '{bound}' as a string. That selects the wrong partitions.
    Write the date in their format.
partition_number_as_string:
  text: >-
    {key} is compared as a string, so '{value}' falls on the wrong side of '{bound}'. Cast it to a number.
is_null_misses_default_partition:
  text: >-
    `{key} IS NULL` can miss the rows that were written with a NULL key (HIVE-29637). They have {key} =
    '__HIVE_DEFAULT_PARTITION__'.
default_partition_as_string:
  text: >-
    The query reads the partition of {table} for a NULL {key}. Hive treats that as the string
    '__HIVE_DEFAULT_PARTITION__', so `<>` keeps it and it sorts after all dates. To exclude it, add `{key} <>
    '__HIVE_DEFAULT_PARTITION__'`.
column_missing_in_partition:
  text: >-
    The query uses {column}, which the partition {name} of {table} lacks, so it can be NULL.
concat_ws_array_null:
  text: >-
    If {column} can be NULL, concat_ws writes it as the text 'null' inside an array. Without array() it omits the value
    and its separator. To keep an empty field, use coalesce(value, '').
string_compared_with_number:
  text: >-
    {column} is a string, so `{condition}` also drops non-numeric values. Quote the number, unless it has several
    spellings such as 7 and 7.0.
range_ends_at_midnight:
  text: >-
    The range of {column} ends at 00:00 on {day}. To include that day, compare with < the next day.
date_function_format:
  text: >-
    A date function returns NULL for '{value}', because it needs yyyy-MM-dd. Convert it with
    from_unixtime(unix_timestamp({text}, 'yyyy{separator}MM{separator}dd')).
union_by_position:
  text: >-
    A UNION matches columns by position, not by name. It puts {second} below {first}.
insert_by_position:
  text: >-
    An INSERT matches columns by position, not by name. It writes {moves}. If that is not intended, select in the order
    of {order}.
insert_narrows_type:
  text: >-
    In {table}, {losses}. Hive reports no error. Widen the column unless all values fit.{caution}
union_writes_subdirectories:
  text: >-
    On Tez, each branch of a UNION ALL can write into its own subdirectory (HIVE_UNION_SUBDIR_1), unless the table is
    transactional. Other engines, including Spark, may miss those rows without an error. Trino needs
    `hive.recursive-directories=true`.
dynamic_overwrite_keeps_rows:
  text: >-
    If the SELECT finds no rows, the partition keeps its old ones. If it should be empty then, move the constants from
    the SELECT into `PARTITION (key='value')`.
statement_rejected:
  text: >-
    Hive will refuse this {verb}: {why}.
insert_column_count:
  text: >-
    Hive will refuse this INSERT: its SELECT has {given}, not the {wanted} of {order}.
insert_untyped_null:
  text: >-
    Hive will refuse this INSERT: a bare NULL does not fit {name}. Write CAST(NULL AS {type}). If Hive lacks that cast,
    write `if(false, a value of that type, NULL)`.
text_target_splits_rows:
  text: >-
    {where}. A line break in a string of {tables} can split its row, and a delimiter can shift its columns, without an
    error. Remove these with regexp_replace, or write ORC or Parquet.

included_file:
  text: bdops does not read an included file or its settings. Analyze that file too.
load_data:
  text: >-
    LOAD DATA puts files into a table unchanged, so they must have its format and delimiter. With LOCAL, the path is on
    the HiveServer2 host. Without it, the files are moved and are gone from their old place. Never OVERWRITE from the
    table's own directory, because Hive deletes those files first.
add_columns_without_cascade:
  text: >-
    If the table is partitioned, its old partitions do not get the column without CASCADE. It can read as NULL there,
    even after an INSERT OVERWRITE.
view_definition:
  text: A view reads nothing until a query uses it, and that query's conditions count. Analyze the query instead.

nothing_to_prove:
  text: >-
    bdops has no rewrite of its own to prove.
conversion_needs_prove:
  text: >-
    If values are unexpectedly NULL or empty, use --prove to try `{call}` on the first strings.
no_counters:
  text: >-
    Hive reported no counters. Hive 2 needs `hive.async.log.enabled=false` on HiveServer2 for them.
skew_needs_prove:
  text: >-
    Only --prove shows whether the order of the files or a frequent key slows this query.
tables_too_small:
  text: >-
    The tables are small {where}, and most rules begin at {rows:,} rows. Run this on the real data.
settings_withheld:
  text: >-
    Hive did not get the script's SET of {settings}, so the real run may differ.
analyzed_as_select:
  text: >-
    bdops analyzed the rows that this {verb} reads as a SELECT, but not how they are written.
inserts_analyzed_separately:
  text: >-
    bdops analyzed each of the {count} INSERTs as a SELECT. Hive reads their FROM once for all.
from_first_analyzed_as_select:
  text: >-
    bdops analyzed what the statement reads as one plain SELECT.
not_parsed:
  text: >-
    bdops cannot parse this SQL, so it checked only the plan and the tables.
table_recreated_by_script:
  text: >-
    The script recreates {name}, and bdops analyzed the table that exists now.
table_substituted:
  text: >-
    {name} does not exist yet, so the SELECT that creates it stands in its place and gets its advice here too.
function_substituted:
  text: >-
    Hive does not know {name}(), so the statement fails unless its session creates that function. bdops loads no jar and
    creates no function, so it substituted a hash. The cost of {name}() is unknown (`jstack` of a slow task shows it),
    and a condition that uses it may select other partitions.
database_guessed:
  text: >-
    Hive does not report this query's database, so bdops assumed {database}. Use --database if that is wrong.
limit_with_ties:
  text: >-
    If rows can tie in the ORDER BY, the LIMIT may keep different ones. Order both by all their columns.
order_not_compared:
  text: >-
    The ORDER BY differs, and the order of the rows was not compared.
columns_renamed:
  text: >-
    The columns have different names: {columns}.

surplus_bucket_files:
  text: >-
    {table} has {buckets}, and files of more: {files}. The count may have been altered, or the files come from another
    table. Lookups and joins can miss rows. INSERT all rows into a new table, with no filter on a bucket column.
  suggests: [copy]
bucket_files_with_deletes:
  text: >-
    It already has deletions. Keep a copy of its directory, and run `{command}`. If that finds too few files, INSERT a
    marked row twice, run it again, and leave these rows out of the copy. Copy the rows only after the deltas are
    merged.
rows_in_wrong_bucket:
  text: >-
    {count} {verb} in the file of another bucket. The buckets were altered, or the files were copied or loaded there.
    Lookups and joins can miss rows. INSERT all rows into a new table, with no filter on a bucket column.
  suggests: [copy]
copied_deltas_not_checked:
  text: >-
    {table} was not checked for deltas that were copied there: {error}
buckets_not_checked:
  text: >-
    {table} was not checked for rows in wrong buckets. A writer may have it locked, because Hive did not answer:
    {statement}
dropped_fields_not_checked:
  text: >-
    {table} was not checked for fields that it drops. Hive did not answer: {statement}
serde_format_mismatch:
  text: >-
    {table} is stored as {format}, and has the SerDe {serde}. Reads and writes can fail with a ClassCastException. If
    its files are {format}, run this for the table and each partition of that format: {statement}.
wide_charset:
  text: >-
    {table} has the charset {charset}. Hive ends a line at a single byte, so it can break rows and add empty ones.
    Convert the files to UTF-8 with `iconv`, into the directory of a new table.
charset_ignored_by_jobs:
  text: >-
    {table} has the charset {charset}. Jobs of Hive 4.0.1 read it as UTF-8, although a plain SELECT looks right. Before
    a join or a copy, run `SET hive.vectorized.execution.enabled=false`.
conflicting_serde_options:
  text: >-
    {table} has one `{name}` in TBLPROPERTIES, and another in SERDEPROPERTIES{scope}. A plain SELECT and a job can then
    return different values. DESCRIBE FORMATTED shows both. If one fits all files, put it in both places.
multi_byte_delimiter:
  text: >-
    {table} has the delimiter {delimiter!r}, and its SerDe takes only one byte of that. In UTF-8 that other programs
    wrote, columns then shift or are NULL. MultiDelimitSerDe takes all of it{scope}. Use it only if every file has the
    whole delimiter. Files that Hive wrote have one byte, and would read as NULL.
delimiter_is_letter_t:
  text: >-
    {table} has the letter t as its delimiter. If a tab was meant, a shell may have dropped the backslash. If all files
    have tabs, set `field.delim` to '\t' with SET SERDEPROPERTIES{scope}. Files that Hive wrote in the meantime have the
    letter.
custom_null_format:
  text: >-
    {table} reads {null!r} as NULL. Strings that were written before this was set have the text \N, which IS NULL does
    not find.
csv_serde_reads_strings:
  text: >-
    OpenCSVSerde reads {columns} of {table} as text, whatever is declared, so 99 is more than 100 for max and ORDER BY.
    Cast in a view, or write a copy as ORC with casts.
  suggests: [copy]
invalid_skip_count:
  text: >-
    {table} has {value!r} as `{key}`, so reads fail. Set it to the number of lines to skip.
skipped_lines_prevent_splits:
  text: >-
    {table} skips header or footer lines, and its files have about {size}. Before Hive 4, a single task then reads each
    file. Remove those lines from the files, and `skip.header.line.count` and `skip.footer.line.count` from the table.
partition_older_than_delimiter:
  text: >-
    The partition {name} of {table} is older than the table's delimiter {wanted}, and Hive reads it by that. Files with
    {has} give NULLs.
partition_delimiter_differs:
  text: >-
    The partition {name} of {table} has the delimiter {has}, and its table {wanted}. Hive's jobs can use either, and
    then return NULLs. After `SET hive.vectorized.execution.enabled=false` they use the partition's.
partition_buckets_differ:
  text: >-
    The partition {name} of {table} is not declared with the table's {buckets} buckets, because an ALTER leaves old
    partitions unchanged. Trino and bucket joins may reject it. If so, INSERT all rows into a new table.
  suggests: [copy]
partition_format_differs:
  text: >-
    The partition {name} of {table} is declared as {own}, and its table as {format}. Hive uses the partition's format,
    and Spark may use the table's. SET FILEFORMAT converts no file. To convert them, INSERT the rows into a new table.
    Do not overwrite them in place: with dynamic partitions Hive writes the table's format, and reads that as the old
    one.
  suggests: [copy]
analyze_miscounts_partition:
  text: >-
    Do not analyze the partition {name} of {table}, or the whole table. ANALYZE does not count its rows, and count(*)
    can be wrong afterwards.
partition_serde_differs:
  text: >-
    The partition {name} of {table} has another SerDe than its table: {serde}. Hive uses the partition's. Only if its
    files are written for the table's SerDe, repeat the table's SET SERDE with PARTITION.
partition_on_other_namenode:
  text: >-
    The partition {name} of {table} is at {location}, and its table on {address}. If that is an old address, move the
    files first. `hive --service metatool -updateLocation NEW OLD -dryRun` then shows what it would change, in all
    tables.
partition_outside_table:
  text: >-
    The partition {name} of {table} is at {location}, outside its table's directory. Hive reads it there, because SET
    LOCATION of a table moves no partition.
default_partition:
  text: >-
    {table} has {partitions} for rows whose key was NULL, empty or of a wrong type, such as {example}. If that is not
    intended, note that an INSERT takes the keys from its last columns, by position.
null_key_misread:
  text: >-
    A SELECT from {table} returns the NULL of the key {keys} as true, or as a string that begins with `_`. A copy would
    keep that value. INPUT__FILE__NAME identifies these rows.
boolean_key_misread:
  text: >-
    Hive 2 reads false as true in the key {keys} of {table}. A copy would keep that. Give the copy a STRING key, and
    take its value from INPUT__FILE__NAME.
decimal_key_misread:
  text: >-
    Tasks can misread the decimal key {keys} of {table}, as 0.19 for 19, while a plain SELECT looks right. In Hive 3.1.3
    they can fail instead. Before a query, a copy, an UPDATE or a DELETE, run `SET
    hive.vectorized.execution.enabled=false`.
irregular_key_values:
  text: >-
    The key {key} of {table} {problem}. A condition on it may miss rows, or find them twice. Fix the writer, and INSERT
    all rows into a new table with the right values. Do not drop an irregular partition: Hive can take it for the right
    one, as 01 for 1, and delete that with its files.
  suggests: [copy]
header_skipped_in_each_block:
  text: >-
    {table} skips header or footer lines, and has files over {size}. If one is larger than a block (128 MiB in HDFS) and
    not gzip, a SELECT that starts no task loses a row of each further block, with no error (HIVE-25765). `SET
    hive.fetch.task.conversion=none` returns all rows.
duplicate_compaction:
  text: >-
    {table} has two directories for the same writes in {location}: {names}. A compaction ran twice. If both runs were
    committed, queries get these rows twice. Copy the directory before any other compaction. {repair}
  suggests: [copy]
originals_lost_by_compaction:
  text: >-
    {table} must not be compacted: {why}.
  suggests: [copy]
files_outside_deltas:
  text: >-
    {table} is transactional, and has files outside any base or delta: {files}. Hive may not read them, and even an
    automatic compaction can delete them. Copy them elsewhere now. If another program put them there, move them out to
    an external table, and let it write there. INSERT the rows that are then missing, and run ANALYZE. If the files
    stay, their rows can come twice.
files_unknown_to_statistics:
  text: >-
    {table} has files that its statistics do not know of, so count(*) can miss their rows. Run ANALYZE. Let other
    programs write to an external table, and INSERT from there.
union_subdirectories_in_acid_table:
  text: >-
    {table} is transactional, and has directories of a UNION ALL from before its conversion (HIVE_UNION_SUBDIR). Hive
    4.0.1 fails on them with `For input string: "NION"`. If yours does, run `SET
    hive.vectorized.execution.enabled=false`, and copy the rows to a new table.
  suggests: [copy]
unknown_write_ids:
  text: >-
    {table} has {names} in {location}, but its last write id in the metastore is {last_write_id}. They were copied
    there, or the metastore was restored. No query reads them, and the next writes can delete them. Stop its writers,
    and copy the directory now. {repair}
unknown_compaction:
  text: >-
    {table} has {name} in {location}, from a compaction that the metastore does not know. The metastore was restored, or
    the directory copied. No query reads it now, and it may have the only copy of its rows. Stop its readers and
    writers, and copy the directory. Do not load the missing rows while it is there: Hive reads it again once its
    transaction IDs pass the number after `_v`. See "After a restore" in docs/hive.md.
delta_files_missing:
  text: >-
    {table} has {files} with {size_bytes:,} bytes in {location}. The metastore counts {counted} with {counted_bytes:,}.
    If a file was truncated or deleted by hand, queries return wrong rows without an error. Look in the trash and the
    snapshots, and bring it back before any write or compaction. {restore}
data_in_hidden_directories:
  text: >-
    {table} has {size} that no query reads, in {names} of {location}. Some writers keep files there until they commit,
    as Flink does until a checkpoint. If rows are missing, check that job. Others keep their metadata there, so delete
    nothing.
files_of_earlier_run:
  text: >-
    {table} has {old} of {old_day}, and {new} of {new_day}. A new run may have left files of an earlier one. Look for
    duplicate rows before you move a file away.
subdirectories:
  text: >-
    {table} has subdirectories in {location}: {names}. Hive on Tez reads them. Other readers may miss their rows or
    fail. Trino needs `hive.recursive-directories`, and MapReduce `mapreduce.input.fileinputformat.input.dir.recursive`.
    A copy of the table has none.
files_being_written:
  text: >-
    {table} has files that seem to be still written: {files}. Hive reads them, and a query can fail when one is renamed.
    Make the writer begin such names with a dot (Flume: `hdfs.inUsePrefix`).
truncated_files:
  text: >-
    {table} has {files} too short for {format}: {names}. Readers can fail on them. A killed writer leaves such files.
    Move them away if it has ended, and check whether rows are missing.
header_skipped_in_hive_files:
  text: >-
    {table} skips header or footer lines, and {file} seems to be Hive's own.
unsplittable_file:
  text: >-
    {table} has {size} in {file}. One task reads {codec} file alone, whatever the settings. Write a copy as ORC, or
    smaller files.
  suggests: [copy]
hidden_data_files:
  text: >-
    {table} has files that no query reads, as they begin with `_` or a dot: {files}.
files_of_other_format:
  text: >-
    {table} is stored as {format}, and has files named {files}. If they have another format, reading fails or returns
    garbage, because a put converts nothing. Move them to a table of their own format, and INSERT from that.
archive_files:
  text: >-
    {table} has {files}. Hive opens no archive or workbook, so load the plain files.
csv_without_delimiter:
  text: >-
    {table} has {files}, and no `field.delim`, so Hive splits at ^A. If its columns are NULL, set the files' delimiter
    with SET SERDEPROPERTIES, on each partition too. That breaks files with another delimiter, so load those through a
    separate table.
files_not_named_as_buckets:
  text: >-
    {table} has {buckets} buckets, and files that are not named like bucket files: {files}. Bucket joins and TABLESAMPLE
    can then fail or miss rows. Fill it with INSERT.
fewer_files_than_buckets:
  text: >-
    {table} has {buckets} buckets, and {files} in {location}. Tez writes none for an empty bucket. Hive reads that, but
    old Presto releases call it corrupt. Upgrade them, or write a copy with fewer buckets.
  suggests: [copy]
more_files_than_buckets:
  text: >-
    {table} has {buckets} buckets, and {present:,} files in {location}, because each INSERT INTO adds its own. Hive
    reads that, but old Presto releases call it corrupt. Upgrade them, or write a copy with one INSERT.
  suggests: [copy]
duplicate_files:
  text: >-
    {table} may have rows twice: {name} has exactly the size of {first}. {how}. Compare count(*) with the count of
    distinct IDs, and `hdfs dfs -checksum` of both files, before you move one away.
partition_in_staging_directory:
  text: >-
    {table} reads {partitions} in the directory of an unfinished write, such as {location}. Do not delete it. The next
    job may do so, so copy these rows elsewhere now.
unfinished_writes:
  text: >-
    {table} has {writes}{size} in {location}. The oldest is {oldest}, of {day}. No query reads them through this table.
    A running write has such a directory, and a killed one leaves it behind. Delete only those that are older than every
    job that writes this table. If rows are missing after a failed overwrite, keep them all, because they may have the
    only copy.
directories_named_by_value:
  text: >-
    {table} has directories that are named like partitions whose own directories are missing: {names}. If their rows are
    there, {repair}, and drop none.
directories_without_key:
  text: >-
    {table} has directories whose names do not begin with `{key}=`: {names}. Hive reads such a directory only as the
    LOCATION of a partition, and MSCK may fail on it.
misnamed_directories:
  text: >-
    {table} has directories that are not named as {pattern}: {names}. Hive reads such a directory only as the LOCATION
    of a partition.
files_outside_partitions:
  text: >-
    {table} has {files} beside its partitions, which no query reads: {names}. If a file has missing rows in the table's
    format, move it {where}.
partition_directory_ignored:
  text: >-
    {table} reads {partitions} elsewhere, as in {location}, and not in the table's own directory of that name. {repair}
partition_overlaps_others:
  text: >-
    The partition {name} of {table} reads {location}/{path}. So its directories were not compared with its partitions.
    It reads all directories below too, so MSCK or ADD PARTITION there can double rows. Put new data outside that
    directory, and name it as the LOCATION in ADD PARTITION.
partition_may_overlap:
  text: >-
    The partition {name} of {table} reads {location}. That is in the table's directory{condition}. So its directories
    were not compared with its partitions. MSCK can double rows here.
too_many_directories:
  text: >-
    {table} has too many directories to list. Below its first key, only {above} was compared.
own_locations_not_checked:
  text: >-
    {table} has partitions with their own LOCATION that bdops did not check: {partitions}. If rows are missing, check
    that these exist, such as {location}.
partitions_without_directory:
  text: >-
    {table} has partitions without a directory in {location}: {partitions}. Their files were deleted, or are elsewhere.
    See the location in {describe}. If nothing is there, reads can fail, so bring the files back{drop}.
iceberg_small_files:
  text: >-
    The Iceberg table {name} has {files:,} data files for {size}. Merge them with Spark's `rewrite_data_files` or
    Trino's `optimize`.
iceberg_delete_files:
  text: >-
    The Iceberg table {name} has {files:,} delete files, which its readers must apply. In Spark, run
    `rewrite_data_files` with a `delete-file-threshold`, then `rewrite_position_delete_files`.
iceberg_many_snapshots:
  text: >-
    The Iceberg table {name} keeps {snapshots:,} snapshots, and each commit rewrites their list. `expire_snapshots`
    deletes old ones permanently, so first ask who reads them, by time travel or as a stream.
csv_serde_drops_bytes:
  text: >-
    Some lines have bytes that no value shows, besides quotes. This SerDe drops backslashes, and fields after the last
    column, in a copy too. Compare a line of `hdfs dfs -head FILE` with the columns. If backslashes are data and escape
    nothing, set the SerDe's `escapeChar` to a character that the files lack.
more_fields_than_columns:
  text: >-
    Most lines have at least {bytes} bytes that no column shows. They may have more fields than its {columns}. Hive
    reads by position and drops the rest, in a copy too. Compare a line of `hdfs dfs -head FILE` with the columns. The
    cause may also be a type that truncates its values, or only padding.
values_truncated_by_type:
  text: >-
    Some lines are longer than their values. {how}, which may affect {columns}. Compare a line of `hdfs dfs -head FILE`
    with the columns.
unparsed_values:
  text: >-
    {columns} read as NULL where the file seems to have a value. Hive gives NULL for what does not fit the type, in a
    copy too. A delimiter inside an earlier value can also shift the fields. To see these values, read the directory as
    an external table of STRING columns.
table_contains_database:
  text: >-
    The directory of {table} also holds its database, and so each new table there. It may read their files, and its DROP
    or overwrite can delete them. Give any copy a LOCATION outside {location}.
no_auto_compaction:
  text: >-
    {table} has the property no_auto_compaction, so its small files will pile up again. Compact it on a schedule. Ask
    its owner before you remove the property, because some readers need it.
partitions_listed_as_empty:
  text: >-
    The metastore calls {partitions} of {table} empty, as it also does if other programs write the files. So its size is
    unknown, and problems may be missed. Count the files: {count}.
tiny_partitions:
  text: >-
    {table} has {count:,} partitions of about {size}, so opening one takes longer than reading it. Write a copy with a
    coarser key (the month for a day, none for an ID), and keep {key} as a column by which its files are sorted.
  suggests: [copy]
many_empty_partitions:
  text: >-
    The metastore calls {count:,} partitions of {table} empty. Hive still loads and lists each one that a query asks
    for. Make sure that they have no files, and drop them.
no_column_statistics:
  text: >-
    Hive lacks current statistics of the columns of {tables}, so it guesses their joins. Other programs often write
    none. Nor does Hive's INSERT, if a column is a struct, an array or a map. For tables that are joined, run this after
    each load: {command}
lost_comments:
  text: >-
    Comments of {tables} are mostly question marks. If those were letters, they are lost. On MySQL, Hive creates the
    metastore's columns in latin1. Take a snapshot, and change the character set of COLUMNS_V2.COMMENT,
    TABLE_PARAMS.PARAM_VALUE and PARTITION_KEYS.PKEY_COMMENT to utf8mb4, keeping their types. On other databases, check
    the client's charset. Then write these comments again.
directory_missing:
  text: >-
    The directory of {name} is gone, or HiveServer2 cannot read it. Its sizes come from the metastore alone, and queries
    may fail or find no rows.{others} Try `hdfs dfs -ls` on the location in {describe}, as the user that Hive reads
    with. If it was deleted, look in the trash and the snapshots.
partitions_share_files:
  text: >-
    {partitions} of {table} share files with another partition. A query over them gets those rows several times, or
    under the wrong key. A DROP, TRUNCATE or overwrite of one can delete the files of all.
separate_acid_partitions:
  text: >-
    If that is not intended, write the rows to a new table, one partition at a time, and check which belong there. Move
    no files.
  suggests: [copy]
separate_partitions:
  text: >-
    If that is not intended, leave the directory to the partition whose rows it has. Give only the others a new one,
    with ALTER TABLE ... PARTITION ... SET LOCATION. That moves no file, so move their own files there.
writes_to_moved_partition_lost:
  text: >-
    UPDATE, DELETE, MERGE and an INSERT with dynamic partitions can be lost in {partitions} of {table}, without an
    error. Hive reads {name} in {location}, and writes these to {usual}. If both addresses mean one directory, nothing
    is lost. Otherwise run them after `SET hive.acid.direct.insert.enabled=false`, or write the rows to a new table.
    Then repeat the statements that were lost. Do not merge the two directories, because that can double or hide rows.
  suggests: [copy]
iceberg_without_handler:
  text: >-
    {table} has no storage handler, so Hive cannot read it. See Iceberg's `engine.hive.enabled`.
spark_size_stale:
  text: >-
    {table} may be larger than shown, because Spark does not recount a partition when it appends.
spark_placeholder:
  text: >-
    Spark keeps {table} as {format}, and has given Hive only a placeholder. In Hive a query finds no rows, or fails. If
    Hive must read it, have Spark write a copy as Parquet or ORC.
delta_lake_table:
  text: >-
    Or declare a second external table with Delta's storage handler. Do not read its directory as plain Parquet, because
    that shows deleted rows.
table_listed_as_empty:
  text: >-
    The metastore calls {table} empty, as it also does if other programs write the files. `{command}` counts them.
compaction_loses_rows:
  text: >-
    Do not compact {name}: {why}. Hive's own compactions can do the same, unless the table has `no_auto_compaction`.
    Keep a copy of these rows.
  suggests: [copy]
partition_cannot_be_analyzed:
  text: >-
    Hive does not know the number of rows in {partitions} of {table}, and --fix cannot repair that. ANALYZE casts the
    value in a PARTITION clause to the key's type, and then does not find them.
small_files_in_base:
  text: >-
    {table} has many small files{where}, and no deltas. A major compaction would leave them as they are. To merge them,
    {how}.
  suggests: [copy]
unexpanded_variable_in_partition:
  text: >-
    {table} has {partitions} whose value looks like a variable that a script has not filled in, such as {example}. Fix
    the script. Their rows may be missing from the right partitions, so copy them there first, as a DROP can delete the
    whole directory. Do not drop it if that directory has other partitions or tables in it. Check its location with
    {describe}. Hive lists the names escaped, and does not find them in that form.{drop}
column_types_lost:
  text: >-
    {table} or one of its partitions has lost the types of its columns, as by an ALTER in Hive 4 with this SerDe. Its
    files are unchanged. If reads fail, {repair}.
partition_columns_differ:
  text: >-
    The partition {name} of {table} has other columns than its table, as after an ALTER without CASCADE.
files_wait_for_cleaner:
  text: >-
    {table} has the result of a compaction{where}, and older files that wait for the cleaner. If they stay, `bdops hive
    check` shows an old transaction that blocks it, or a failed compaction. The property `no_cleanup` keeps them too. If
    they were put back after that compaction, no query reads them, so copy them elsewhere now. Delete no base or delta
    directory by hand.
replaced_files_remain:
  text: >-
    {table} has {files:,} files{where}, and the metastore counts {counted:,}. A transactional table keeps what an INSERT
    OVERWRITE or a compaction has replaced, until the cleaner deletes it. Files that another program has put there count
    too, and a compaction can lose those. If there are none, run `bdops hive compact`, and look for an old transaction
    in `bdops hive check`. Delete no base or delta directory by hand.
single_row_files:
  text: >-
    {table} has files with about one row each, so a client may insert row by row. Each INSERT leaves a file, whatever
    the settings. Put many rows into one INSERT, or use LOAD DATA.
tiny_files:
  text: >-
    {table} has {files} files of {size} in one directory{few}. Make its writer use fewer tasks, or set
    hive.merge.tezfiles=true. With that setting, a copy by INSERT ... SELECT merges the files that are there.
external_table_without_partitions:
  text: >-
    {name} has no partitions. Hive reads no directory until it is added, as by {repair}. One whose name lacks `{key}=`
    needs ADD PARTITION with its LOCATION instead.
external_table_without_files:
  text: >-
    {name} has no files in {location}. If it should have some, check that path and its file system.
zoned_timestamps:
  text: >-
    {name} has times with a zone, in {columns}. Hive 4.0.1 writes these as ORC and then cannot read the table, so bdops
    offers no copy. In your own copy, cast them to a string.
hudi_table:
  text: >-
    {name} has Hudi's columns. If Hudi writes it, merge its files with Hudi's clustering and cleaner. Hive reads old
    versions of its rows too, and a copy would keep them.
row_oriented_format:
  text: >-
    {name} has {size} as {format}, which skips no rows{too}. ORC and Parquet do.
too_many_buckets:
  text: >-
    {name} has {buckets} buckets, and so {files:,} files of about {size}, which no merge can join. Write a copy with
    fewer buckets, or none.
  suggests: [copy]
huge_unpartitioned_table:
  text: >-
    {name} has {size} and no partitions. If most queries filter by time, write a copy that is partitioned by it.
  suggests: [copy]
manual_copy:
  text: >-
    Before you write a copy by hand, run `SET hive.vectorized.execution.enabled=false`. Give the new table STORED AS ORC
    or PARQUET, because text, the default, splits a row at a line break. In Hive 2, ORC can cut a CHAR or VARCHAR.
    Compare both tables before you drop one.
copy_lacks_metadata:
  text: >-
    A copy lacks the buckets, comments, constraints, grants, properties and empty partitions of its table, and whatever
    is written meanwhile. Before you use it, compare count(*) and sum(hash(COLUMN, ...)) of both, with the partition
    keys, in the session that made it. Then end that session, so that its SETs end too.
copies_share_name:
  text: >-
    {count} remedies create {name}. Run only one of them, and then check the copy again.
sample_failed:
  text: >-
    Hive cannot read {name}: {error}.
json_value_mismatch:
  text: >-
    Each line must be one whole JSON object, not an array. If it is, a value may not fit its column, such as a text for
    a struct. To find it, read the directory as an external table with one STRING column, using get_json_object and
    INPUT__FILE__NAME.
only_null:
  text: >-
    {columns} read only as NULL.
json_time_format:
  text: >-
    A time must look like 2026-01-31 23:59:00, or fit the SerDe's `timestamp.formats`.
  suggests: [timestamp.formats]
null_as_word:
  text: >-
    Values of {columns} are a word for NULL, which IS NULL does not find. Fix their writer. In plain text, Hive accepts
    just one such word, the SerDe's `serialization.null.format`. If you change that, strings with the old word, such as
    Hive's own \N, are no longer NULL.
  suggests: [serialization.null.format]
values_with_line_breaks:
  text: >-
    Values of {columns} have line breaks. That is fine here, but splits rows that are written as text, into a table or
    as a result unless `hive.query.result.fileformat` is SequenceFile.
unmatched_lines:
  text: >-
    No column has a value in {rows}. A line may be empty, or not matched by `input.regex`. count(*) counts it too.
  suggests: [input.regex]
empty_lines:
  text: >-
    No column has a value in {rows}. A line may be empty or broken. count(*) counts it too.
boolean_spelling:
  text: >-
    Most values of {columns} are NULL. The files may have t, 1 or yes there, but by default a boolean takes only true
    and false. After `SET hive.lazysimple.extended_boolean_literal=true` it takes t, f, 1 and 0. Read other words
    through a second external table with a STRING column, because an ALTER can turn f into true.
array_inside_map:
  text: >-
    Most maps in {name} have keys without a value, which may be the items of an array. Inside a map, Hive splits an
    array at the byte \004, not at the collection delimiter. Make the writer use that byte.
parquet_column_renamed:
  text: >-
    {name} is NULL at first, and never after that, so it may have been renamed. Hive reads Parquet by name, so older
    files then give NULL. `SET parquet.column.index.access=true` reads by position in a session.
  suggests: [parquet.column.index.access]
empty_strings:
  text: >-
    {columns} often read as '' and never as NULL. If that means no value, IS NULL misses it.
padded_values:
  text: >-
    Values of {columns} are padded with blanks, so `=` and joins miss a value without them. Put rtrim() on both sides.
question_marks:
  text: >-
    Values of {name} are only question marks. A writer puts these for letters that its charset lacks. Give it UTF-8
    (`-Dfile.encoding`, the locale, or its database's URL), and reload the rows.
java_object_names:
  text: >-
    Values of {columns} are names of Java objects. Their writer did not convert bytes or a large object to text. Fix it
    and reload the rows, because the values are not in these files.
broken_characters_in_values:
  text: >-
    Most values of {columns} have broken characters. hex() shows whether they are binary or in another charset. If it
    shows EFBFBD, the writer has lost the letters. Give it the right charset (`-Dfile.encoding`), and reload the rows.
values_in_quotes:
  text: >-
    Values of {columns} are in quotes. If their writer reads quoted CSV as plain text, it also splits values at the
    delimiter, and makes quoted numbers NULL. Fix it, and reload the rows.
default_delimiter_in_values:
  text: >-
    Values of {columns} have the byte \001, Hive's default delimiter. If they are written as text with it, the later
    columns shift. Write ORC, or remove the byte with regexp_replace.
times_in_1970:
  text: >-
    All times of {name} are in January 1970. The writer may give seconds where milliseconds are expected.
binary_file_read_as_text:
  text: >-
    A file that is read as text begins as {format} does. It needs a table of that format. A gzip file needs only the
    extension .gz.
csv_serde_null_as_n:
  text: >-
    Values of {columns} are a bare N. This SerDe has no NULL, and reads \N that way. If that is what the files have, use
    nullif(column, 'N') in a view.
broken_characters:
  text: >-
    Some characters are broken. If the files are text but not UTF-8, convert a copy. Or, if every file has the same
    charset, name it in the SerDe's `serialization.encoding`. That does not work for UTF-16.
  suggests: [serialization.encoding]
json_read_as_text:
  text: >-
    The lines look like JSON. Read them through a table with JsonSerDe, or with get_json_object.
use_multi_delimit_serde:
  text: >-
    If that is the delimiter, set MultiDelimitSerDe with that `field.delim`, for each partition too.
  suggests: [field.delim]
set_separator_char:
  text: >-
    If that is the delimiter, set `separatorChar` with SET SERDEPROPERTIES, for each partition too.
  suggests: [separatorChar]
set_field_delim:
  text: >-
    If that is the delimiter, set `field.delim` with SET SERDEPROPERTIES, for each partition too.
  suggests: [field.delim]
unsplit_lines:
  text: >-
    All of a line is in {first}, with {sign!r} in it.
quoted_csv_with_plain_serde:
  text: >-
    Values of {columns} begin with a quote. This SerDe keeps quotes, and splits at a delimiter between them. For quoted
    CSV, {repair}. The new table reads all as strings{separator}. Give it the same `skip.header.line.count`, if any. It
    drops backslashes and has no NULL, so compare both tables. No SerDe reads a line break between quotes, so convert
    such files first, for example with Spark's `multiLine`.
rows_split_by_line_breaks:
  text: >-
    Some rows seem to be halves of one row, because a line break in a value ends its line. Make the writer remove those,
    or write ORC or Parquet, and reload the rows.
csv_lines_end_early:
  text: >-
    Some lines end before the last column. Hive splits or cuts a row at a line break between quotes, a stray quote, or a
    backslash before one. Convert such files, for example with Spark's `multiLine`.
fields_shifted_right:
  text: >-
    {column} is NULL where its value seems to be in the next column. If an earlier string contains the delimiter, the
    later fields move to the right. Make the writer escape it (ESCAPED BY), or write ORC.
fields_shifted_left:
  text: >-
    {column} is NULL in the same rows as the last column. If the writer omits empty fields, the later ones move to the
    left. Count the delimiters in such a line.
header_read_as_row:
  text: >-
    A header is read as a row.
possible_header:
  text: >-
    Only row 1 has no numbers or dates. `hdfs dfs -head FILE` shows whether it is a header.
shared_directory:
  text: >-
    The directory of {name} also has the files of {others}{condition}. A DROP, a TRUNCATE or an INSERT OVERWRITE of
    {tables} can delete them.{more}
poor_compression:
  text: >-
    {table} {problem}. {repair}. Old files shrink only when they are rewritten.
partition_compresses_poorly:
  text: >-
    In {table}, {worst} takes {times} times the space of {good} for as much data: {excess} more in {partitions}. If the
    rows are alike, compare the writers: the compression, the number of files, and a DISTRIBUTE BY that separates
    similar rows. To counter that, SORT BY the column that most others depend on, such as the user or the device.
  suggests: [SORT BY]

more_files_than_counted:
  text: >-
    {table} has {files} in {location}, and Hive last counted {counted:,}, so something else has changed them. If rows
    are duplicated or reads fail, look for a file of a task that was killed or ran again.
fewer_files_than_counted:
  text: >-
    {table} has {files} in {location}, and Hive last counted {counted:,}, so something else has changed them. Unless
    they were merged, rows are missing. Look in the trash, and in the HDFS audit log.
directories_without_partition:
  text: >-
    {table} has {directories} without a partition, which no query reads: {names}. New data needs {repair}. That also
    brings back partitions that were dropped on purpose, or that a failed write left.
acid_directories_without_partition:
  text: >-
    {table} has {directories} without a partition, which no query reads: {names}. A write or a DROP can leave such a
    directory. If another program put plain files there, move it out to an external table, and INSERT from there: after
    MSCK, a compaction can delete them unread. For bases and deltas, copy the directory before you run {repair}, and
    compare the rows afterwards. With those of another table, that can fail, miss rows or show deleted ones, so use
    EXPORT and IMPORT.
null_in_orc:
  text: >-
    If the files have values there, compare the names, types and order in `hive --orcfiledump FILE`. Columns that a
    file calls _col0, _col1 and so on are read by position, and so are all in Trino without `hive.orc.use-column-names`.
null_in_parquet:
  text: >-
    If the files have values there, compare the names in `parquet-tools schema FILE`. Hive reads Parquet by name, and a
    rename changes no file. Compare the types too, because a number that is too large for its column reads as NULL.
null_with_regex:
  text: >-
    If the files have values there, test `input.regex` on a line. It must match the whole line, and each group must fit
    its column's type. Look for line breaks and spaces that were pasted into it. Each backslash must be doubled in the
    DDL. It gets one line at a time, so a record of several lines needs `SET textinputformat.record.delimiter`.
  suggests: [input.regex]
null_in_json:
  text: >-
    If the files have values there, compare the keys with the names of the columns. Each record must be on one line, and
    a nested key needs a column of the type struct.
null_in_text:
  text: >-
    If the files have values there, check a line with `hdfs dfs -head FILE`: the delimiter, the number of fields, and
    blanks or quotes around numbers. A DATE must look like 2026-01-31. A TIMESTAMP must look like 2026-01-31 23:59:00,
    or fit `timestamp.formats`. A line break in a value cuts its row in two.
  suggests: [timestamp.formats]
null_in_other_format:
  text: If the files have values there, compare their schema with the table's.
