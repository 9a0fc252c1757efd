"""Hive's reserved words, and functions that only other databases have."""

_RESERVED = """
    all alter and any application array as authorization between bigint binary boolean both by case cast char column
    commit conf constraint convert create cross cube current current_date current_timestamp cursor database date ddl
    decimal delete describe distinct double drop else end except exchange exists extended external extract false fetch
    float floor following for force foreign from full function grant group grouping having if import in inner insert int
    intersect interval into is join lateral leading left less like local macro map merge minus more none not null of
    older on only or order out outer over partition percent pkfk_join preceding precision prepare preserve primary
    procedure qualify range reads real reduce references regexp revoke right rlike rollback rollup row rows select set
    smallint some start sync table tablesample than then time timestamp timestamplocaltz to trailing transform trigger
    true truncate unbounded union unique uniquejoin update user using values varchar when where window with
"""
RESERVED = frozenset(_RESERVED.split())
"""The keywords that Hive 4.0.1 rejects as an alias."""

FOREIGN_FUNCTIONS = {
    "ifnull": "nvl(a, b)",
    "iif": "if(a > 0, b, c)",
    "nvl2": "if(a IS NOT NULL, b, c)",
    "count_if": "count(if(a > 0, 1, NULL))",
    **dict.fromkeys(("now", "getdate", "sysdate"), "current_timestamp"),
    "curdate": "current_date",
    "dateadd": "date_add(day, n) or add_months(day, n)",
    "week_of_year": "weekofyear(day)",
    "day_of_month": "dayofmonth(day)",
    "day_of_week": "dayofweek(day)",
    "date_diff": "datediff(later, earlier)",
    **dict.fromkeys(("date_trunc", "timestamp_trunc", "datetime_trunc"), "trunc(day, 'MM')"),
    "to_char": "date_format(day, 'yyyy-MM-dd')",
    **dict.fromkeys(("str_to_date", "date_parse"), "from_unixtime(unix_timestamp(text, 'dd.MM.yyyy'))"),
    **dict.fromkeys(("group_concat", "string_agg", "listagg"), "concat_ws(',', collect_list(text))"),
    "array_agg": "collect_list(a)",
    **dict.fromkeys(("json_extract", "json_extract_scalar"), "get_json_object(text, '$.key')"),
    "split_part": "split(text, ',')[0]",
    **dict.fromkeys(("strpos", "charindex"), "instr(text, 'part')"),
    "regexp_like": "text RLIKE 'pattern'",
    "len": "length(text)",
    "cardinality": "size(list)",
    "random": "rand()",
}
"""Maps each function to an example of Hive's closest equivalent."""
