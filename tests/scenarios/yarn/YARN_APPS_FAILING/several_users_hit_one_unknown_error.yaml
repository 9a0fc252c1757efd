description: Several users hit one unknown error.
state: healthy
changes:
  ended:
    count: 4
    failed:
    - {id: a, state: FAILED, user: a, diagnostics: 'a.OddException: odd'}
    - {id: a, state: FAILED, user: b, diagnostics: 'a.OddException: odd'}
    - {id: a, state: FAILED, user: c, diagnostics: 'a.OddException: odd'}
checks:
  YARN_APPS_FAILING:
    severity: warning
    objects: ['a, b, c']
    causes: [yarn.failure.unknown]
