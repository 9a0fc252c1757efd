description: 50 queries are planning.
source: https://github.com/prestodb/presto/issues/10002
state: healthy_4
changes:
  queries:
  - {id: q0, state: PLANNING, elapsed_s: 200.0}
  - {id: q1, state: PLANNING, elapsed_s: 200.0}
  - {id: q2, state: PLANNING, elapsed_s: 200.0}
  - {id: q3, state: PLANNING, elapsed_s: 200.0}
  - {id: q4, state: PLANNING, elapsed_s: 200.0}
  - {id: q5, state: PLANNING, elapsed_s: 200.0}
  - {id: q6, state: PLANNING, elapsed_s: 200.0}
  - {id: q7, state: PLANNING, elapsed_s: 200.0}
  - {id: q8, state: PLANNING, elapsed_s: 200.0}
  - {id: q9, state: PLANNING, elapsed_s: 200.0}
  - {id: q10, state: PLANNING, elapsed_s: 200.0}
  - {id: q11, state: PLANNING, elapsed_s: 200.0}
  - {id: q12, state: PLANNING, elapsed_s: 200.0}
  - {id: q13, state: PLANNING, elapsed_s: 200.0}
  - {id: q14, state: PLANNING, elapsed_s: 200.0}
  - {id: q15, state: PLANNING, elapsed_s: 200.0}
  - {id: q16, state: PLANNING, elapsed_s: 200.0}
  - {id: q17, state: PLANNING, elapsed_s: 200.0}
  - {id: q18, state: PLANNING, elapsed_s: 200.0}
  - {id: q19, state: PLANNING, elapsed_s: 200.0}
  - {id: q20, state: PLANNING, elapsed_s: 200.0}
  - {id: q21, state: PLANNING, elapsed_s: 200.0}
  - {id: q22, state: PLANNING, elapsed_s: 200.0}
  - {id: q23, state: PLANNING, elapsed_s: 200.0}
  - {id: q24, state: PLANNING, elapsed_s: 200.0}
  - {id: q25, state: PLANNING, elapsed_s: 200.0}
  - {id: q26, state: PLANNING, elapsed_s: 200.0}
  - {id: q27, state: PLANNING, elapsed_s: 200.0}
  - {id: q28, state: PLANNING, elapsed_s: 200.0}
  - {id: q29, state: PLANNING, elapsed_s: 200.0}
  - {id: q30, state: PLANNING, elapsed_s: 200.0}
  - {id: q31, state: PLANNING, elapsed_s: 200.0}
  - {id: q32, state: PLANNING, elapsed_s: 200.0}
  - {id: q33, state: PLANNING, elapsed_s: 200.0}
  - {id: q34, state: PLANNING, elapsed_s: 200.0}
  - {id: q35, state: PLANNING, elapsed_s: 200.0}
  - {id: q36, state: PLANNING, elapsed_s: 200.0}
  - {id: q37, state: PLANNING, elapsed_s: 200.0}
  - {id: q38, state: PLANNING, elapsed_s: 200.0}
  - {id: q39, state: PLANNING, elapsed_s: 200.0}
  - {id: q40, state: PLANNING, elapsed_s: 200.0}
  - {id: q41, state: PLANNING, elapsed_s: 200.0}
  - {id: q42, state: PLANNING, elapsed_s: 200.0}
  - {id: q43, state: PLANNING, elapsed_s: 200.0}
  - {id: q44, state: PLANNING, elapsed_s: 200.0}
  - {id: q45, state: PLANNING, elapsed_s: 200.0}
  - {id: q46, state: PLANNING, elapsed_s: 200.0}
  - {id: q47, state: PLANNING, elapsed_s: 200.0}
  - {id: q48, state: PLANNING, elapsed_s: 200.0}
  - {id: q49, state: PLANNING, elapsed_s: 200.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: warning
    objects: [q0, q1, q10, q11, q12, q13, q14, q15, q16, q17, q18, q19, q2, q20, q21, q22, q23, q24, q25, q26, q27, q28,
      q29, q3, q30, q31, q32, q33, q34, q35, q36, q37, q38, q39, q4, q40, q41, q42, q43, q44, q45, q46, q47, q48, q49,
      q5, q6, q7, q8, q9]
    causes: [trino.query.planning, trino.planning.many]
