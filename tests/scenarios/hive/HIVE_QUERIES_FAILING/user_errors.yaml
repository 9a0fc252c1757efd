description: Errors in the users' SQL do not count.
state: healthy
changes:
  servers:
    3:
      history:
      - {id: q, state: ERROR, ended_at: '2026-12-26T03:26:16.890572Z', error: 'FAILED: SemanticException [Error 10001]:
          Table not found'}
      - {id: q, state: ERROR, ended_at: '2026-12-26T03:26:16.890572Z', error: 'FAILED: SemanticException [Error 10001]:
          Table not found'}
      - {id: q, state: ERROR, ended_at: '2026-12-26T03:26:16.890572Z', error: 'FAILED: SemanticException [Error 10001]:
          Table not found'}
checks:
  HIVE_QUERIES_FAILING:
    severity: ok
    objects: []
    causes: [hive.failures.rejected, hive.table_not_found]
