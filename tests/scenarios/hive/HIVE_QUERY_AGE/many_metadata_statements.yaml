description: Many metadata statements of one user hang in the server.
source: https://www.wpsshop.cn/w/运维做开发/article/detail/782619
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q0, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q1, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q2, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q3, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q4, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q5, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q6, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q7, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q8, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q9, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q10, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q11, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q12, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q13, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q14, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q15, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q16, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q17, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q18, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q19, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q20, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q21, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q22, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q23, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q24, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q25, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q26, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q27, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q28, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q29, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q30, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q31, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q32, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q33, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q34, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q35, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q36, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q37, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q38, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q39, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q40, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q41, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q42, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q43, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q44, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q45, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q46, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q47, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q48, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q49, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q50, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q51, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q52, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q53, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q54, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q55, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q56, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q57, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q58, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
      - {id: q59, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
checks:
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.long_running, hive.query.metadata_only, hive.query.many_slow, hive.query.many_of_one_user, hive.query.slow_metadata]
