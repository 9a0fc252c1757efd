description: A stream fails after days.
source: https://github.com/apache/spark/pull/24412
state: healthy
changes:
  ended:
    count: 12
    failed:
    - {id: application_1_9, state: FAILED, name: stream, user: bob, age_s: 60.0, diagnostics: 'exited with exitCode: 1'}
    - {id: application_1_7, state: FAILED, name: stream, user: ann, age_s: 1728000.0, diagnostics: 'exitCode: -1000 Diagnostics:
        token (HDFS_DELEGATION_TOKEN token 42 for ann) can''t be found in cache'}
checks:
  YARN_APPS_FAILING:
    severity: warning
    objects: [ann]
    causes: [yarn.delegation_token_expired]
