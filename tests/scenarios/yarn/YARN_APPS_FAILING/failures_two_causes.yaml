description: Failures have two causes.
state: healthy
changes:
  ended:
    count: 24
    failed:
    - {id: a0, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a1, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a2, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a3, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a4, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a5, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a6, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a7, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a8, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a9, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a10, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a11, state: FAILED, diagnostics: 'Diagnostics: User anna not found'}
    - {id: a0, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a1, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a2, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a3, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a4, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a5, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a6, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a7, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a8, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a9, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a10, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
    - {id: a11, state: FAILED, diagnostics: 'submitted by user ann to unknown queue: etl'}
checks:
  YARN_APPS_FAILING:
    severity: warning
    objects: ['']
    causes: [yarn.user_not_found, yarn.unknown_queue]
