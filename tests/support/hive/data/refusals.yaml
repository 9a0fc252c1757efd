# Statements that Hive 4.0.1 refuses, its error after `sql.placed`, and words of the cause. null: no cause is told.
- sql: SELECT id, count(*) FROM t GROUP BY 1
  error: 'SemanticException [Error 10025]: Line 1:7 Expression not in GROUP BY key ''id'' [at: id, count(*) FROM t GROUP BY 1]'
  says: for a constant
  mended: SELECT id, count(*) FROM t GROUP BY id
- sql: SELECT * FROM t WHERE end = ''
  error: 'ParseException line 1:22 cannot recognize input near ''end'' ''='' '''''''' in expression specification [at: end = '''']'
  says: END is a reserved
  mended: SELECT * FROM t WHERE `end` = ''
- sql: SELECT date, id FROM t
  error: 'ParseException line 1:11 cannot recognize input near ''date'' '','' ''id'' in expression specification [at: , id FROM t]'
  says: DATE is a reserved
  mended: SELECT `date`, id FROM t
- sql: SELECT t.end FROM t
  error: 'ParseException line 1:9 cannot recognize input near ''t'' ''.'' ''end'' in selection target [at: end FROM t]'
  says: END is a reserved
  mended: SELECT t.`end` FROM t
- sql: SELECT id, order FROM t
  error: 'ParseException line 1:9 missing EOF at '','' near ''id'' [at: , order FROM t]'
  says: ORDER is a reserved
- sql: SELECT id, _x FROM t
  error: 'ParseException line 1:14 missing \'' at ''FROM'' near ''<EOF>'' [at: FROM t]'
  says: '`_`'
  mended: SELECT id, `_x` FROM t
- sql: SELECT id AS "my id" FROM t
  error: 'ParseException line 1:13 cannot recognize input near ''AS'' ''"my id"'' ''FROM'' in selection target [at: "my id" FROM t]'
  says: as a string
  mended: SELECT id AS `my id` FROM t
- sql: "SELECT id,\r\n-- a comment, with a comma\r\nFROM t"
  error: 'ParseException line 1:9 missing EOF at '','' near ''id'' [at: ,]'
  says: Nothing follows the `,`
- sql: SELECT id FROM t WHERE name = '😀😀' AND id IN (1, 2,)
  error: 'ParseException line 1:51 cannot recognize input near '')'' ''<EOF>'' ''<EOF>'' in expression specification [at: )]'
  says: Nothing follows the `,`
- sql: 'SELECT id FROM t WHERE id = 1 AND

    GROUP BY id'
  error: 'ParseException line 2:0 cannot recognize input near ''GROUP'' ''BY'' ''id'' in expression specification [at: GROUP BY id]'
  says: Nothing follows the `AND`
- sql: SELECT t.id, u. FROM t JOIN u ON t.id = u.id
  error: 'ParseException line 1:16 cannot recognize input near ''u'' ''.'' ''FROM'' in selection target [at: FROM t JOIN u ON t.id = u.id]'
  says: Nothing follows the `.`
- sql: SELECT id FROM t WHERE id = 1, name = 'a'
  error: 'ParseException line 1:29 missing EOF at '','' near ''1'' [at: , name = ''a'']'
  says: joined by AND
- sql: SELECT id FROM t WHERE (id > 1
  error: ParseException line 1:30 mismatched input '<EOF>' expecting ) near '1' in expression specification
  says: 1 `(` and 0 `)`
- sql: SELECT CASE WHEN id > 1 THEN 1 FROM t
  error: 'ParseException line 1:31 missing KW_END at ''FROM'' near ''<EOF>'' [at: FROM t]'
  says: lacks its END
- sql: SELECT id FROM t WHERE name = ‘a’
  error: 'ParseException line 1:30 character ''‘'' not supported here

    line 1:32 character ''’'' not supported here [at: ‘a’]'
  says: left single quotation mark
- sql: SELECT id AS 编号 FROM t
  error: 'ParseException line 1:16 cannot recognize input near ''AS'' ''FROM'' ''t'' in selection target [at: FROM t]'
  says: needs backticks
  mended: SELECT id AS `编号` FROM t
- sql: 'SELECT id # 编号

    FROM t'
  error: 'ParseException line 1:10 character ''#'' not supported here

    line 1:12 character ''编'' not supported here

    line 1:13 character ''号'' not supported here [at: # 编号]'
  says: begins with `--`
- sql: SELECT id::string FROM t
  error: 'ParseException line 1:9 cannot recognize input near ''id'' '':'' '':'' in selection target [at: ::string FROM t]'
  says: no `::`
  mended: SELECT CAST(id AS string) FROM t
- sql: SELECT TOP 10 * FROM t
  error: 'ParseException line 1:11 cannot recognize input near ''TOP'' ''10'' ''*'' in selection target [at: 10 * FROM t]'
  says: no TOP
- sql: SELECT id FROM t FETCH FIRST 5 ROWS ONLY
  error: 'ParseException line 1:17 cannot recognize input near ''t'' ''FETCH'' ''FIRST'' in joinSource [at: FETCH FIRST 5 ROWS ONLY]'
  says: no FETCH
- sql: SELECT id FROM t WHERE name ILIKE 'a%'
  error: 'ParseException line 1:28 missing EOF at ''ILIKE'' near ''name'' [at: ILIKE ''a%'']'
  says: no ILIKE
  mended: SELECT id FROM t WHERE lower(name) LIKE 'a%'
- sql: SELECT name COLLATE utf8_bin FROM t
  error: 'ParseException line 1:20 missing EOF at ''utf8_bin'' near ''COLLATE'' [at: utf8_bin FROM t]'
  says: no COLLATE
- sql: SELECT CAST(id AS varchar) FROM t
  error: 'ParseException line 1:25 mismatched input '')'' expecting ( near ''varchar'' in primitive type specification [at: ) FROM t]'
  says: need a length
- sql: SELECT CAST(id AS text) FROM t
  error: 'ParseException line 1:18 cannot recognize input near ''text'' '')'' ''FROM'' in cast expression [at: text) FROM t]'
  says: no type TEXT
- sql: SELECT id, count(*) FROM t GROUP BY ALL
  error: 'ParseException line 1:36 cannot recognize input near ''ALL'' ''<EOF>'' ''<EOF>'' in group by clause [at: ALL]'
  says: no BY ALL
- sql: SELECT id FROM t WHERE name = None
  error: 'ParseException line 1:30 cannot recognize input near ''='' ''None'' ''<EOF>'' in expression specification [at: None]'
  says: Python's None
- sql: SELECT * FROM (SELECT id FROM t)
  error: ParseException line 1:32 cannot recognize input near '<EOF>' '<EOF>' '<EOF>' in subquery source
  says: needs an alias
  mended: SELECT * FROM (SELECT id FROM t) s
- sql: SELECT id FROM t ORDER BY id WHERE id > 1
  error: 'ParseException line 1:29 missing EOF at ''WHERE'' near ''id'' [at: WHERE id > 1]'
  says: in this order
- sql: SELECT t.id FROM t WHERE t.id > 1 JOIN u ON t.id = u.id
  error: 'ParseException line 1:34 missing EOF at ''JOIN'' near ''1'' [at: JOIN u ON t.id = u.id]'
  says: goes before WHERE
- sql: SELECT id name amount FROM t
  error: 'ParseException line 1:15 missing EOF at ''amount'' near ''name'' [at: amount FROM t]'
  says: took `name` for an alias
- sql: SELECT upper(name) n, count(*) FROM t GROUP BY n
  error: 'SemanticException [Error 10004]: Line 1:47 Invalid table alias or column reference ''n'': (possible column names are: id, name, amount, end, date, _x, ds) [at: n]'
  says: alias of this SELECT
  mended: SELECT upper(name) n, count(*) FROM t GROUP BY upper(name)
- sql: SELECT id FROM t WHERE row_number() OVER (ORDER BY id) = 1
  error: 'SemanticException [Error 10002]: Line 1:51 Invalid column reference ''id'': (possible column names are: id, name, amount, end, date, _x, ds) [at: id) = 1]'
  says: window function
# https://github.com/dataease/dataease/issues/1795
- sql: SELECT `t.id` FROM t
  error: 'SemanticException [Error 10004]: Line 1:7 Invalid table alias or column reference ''t.id'': (possible column names are: id, name, amount, end, date, _x, ds) [at: `t.id` FROM t]'
  says: quote each part
  mended: SELECT `t`.`id` FROM t
- sql: SELECT nmae FROM t
  error: 'SemanticException [Error 10004]: Line 1:7 Invalid table alias or column reference ''nmae'': (possible column names are: id, name, amount, end, date, _x, ds) [at: nmae FROM t]'
  says: similar name is `name`
- sql: SELECT s.name FROM (SELECT id FROM t) s
  error: 'SemanticException [Error 10002]: Line 1:9 Invalid column reference ''name'' [at: name FROM (SELECT id FROM t) s]'
  says: s has no column name
- sql: SELECT id FROM t WHERE ds = sysdate
  error: 'SemanticException [Error 10004]: Line 1:28 Invalid table alias or column reference ''sysdate'': (possible column names are: id, name, amount, end, date, _x, ds) [at: sysdate]'
  says: Use current_date
  mended: SELECT id FROM t WHERE ds = current_date
- sql: SELECT id FROM t WHERE name = bob
  error: 'SemanticException [Error 10004]: Line 1:30 Invalid table alias or column reference ''bob'': (possible column names are: id, name, amount, end, date, _x, ds) [at: bob]'
  says: If it is a string
- sql: SELECT DISTINCT id FROM t ORDER BY name
  error: 'SemanticException [Error 10004]: Line 1:35 Invalid table alias or column reference ''name'': (possible column names are: id) [at: name]'
  says: After DISTINCT
- sql: SELECT x.id FROM t
  error: 'SemanticException [Error 10004]: Line 1:7 Invalid table alias or column reference ''x'': (possible column names are: id, name, amount, end, date, _x, ds) [at: x.id FROM t]'
  says: Its FROM has t
- sql: SELECT t.id FROM t a
  error: 'SemanticException [Error 10004]: Line 1:7 Invalid table alias or column reference ''t'': (possible column names are: id, name, amount, end, date, _x, ds) [at: t.id FROM t a]'
  says: has the alias a
- sql: SELECT refused.t.id FROM refused.t
  error: 'SemanticException [Error 10004]: Line 1:7 Invalid table alias or column reference ''refused'': (possible column names are: id, name, amount, end, date, _x, ds) [at: refused.t.id FROM refused.t]'
  says: Drop `refused.`
- sql: SELECT id, name, count(*) FROM t GROUP BY id
  error: 'SemanticException [Error 10025]: Line 1:11 Expression not in GROUP BY key ''name'' [at: name, count(*) FROM t GROUP BY id]'
  says: null
- sql: SELECT end_date FROM t
  error: 'SemanticException [Error 10004]: Line 1:7 Invalid table alias or column reference ''end_date'': (possible column names are: id, name, amount, end, date, _x, ds) [at: end_date FROM t]'
  says: null
- sql: SELECT array<int>(1) FROM t
  error: 'ParseException line 1:7 cannot recognize input near ''array'' ''<'' ''int'' in expression specification [at: array<int>(1) FROM t]'
  says: null
- sql: SELECT id FROM t WHERE id 'ilike'
  error: 'ParseException line 1:26 cannot recognize input near ''id'' ''''ilike'''' ''<EOF>'' in expression specification [at: ''ilike'']'
  says: null
- sql: SELECT id FROM t WHERE id > 1 SORT BY id + , name
  error: 'ParseException line 1:43 cannot recognize input near '','' ''name'' ''<EOF>'' in expression specification [at: , name]'
  says: null
- sql: SELECT id é FROM t
  error: 'ParseException line 1:10 character ''É'' not supported here [at: é FROM t]'
  says: U+00E9
- sql: SELECT sum(amount) OVER (ORDER BY id ROWS BETWEEN 1 PRECEDING AND CURRENT) FROM t
  error: 'ParseException line 1:73 missing ROW at '')'' near ''<EOF>'' [at: ) FROM t]'
  says: null
- sql: SELECT id FROM t WHERE name = _utf8'a' OR name = N'b'
  error: 'ParseException line 1:35 mismatched input ''''a'''' expecting \'' near ''_utf8'' in character string literal [at: ''a'' OR name = N''b'']'
  says: null
