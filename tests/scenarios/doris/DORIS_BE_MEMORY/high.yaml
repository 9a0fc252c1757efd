description: be1/be uses over 85 % of its `mem_limit`.
source: https://github.com/apache/doris/issues/4962
state: healthy
changes:
  memory:
  - {name: prod/doris/be1/be, used_bytes: 16106127360, limit_bytes: 17179869184}
  - {name: prod/doris/be2/be, used_bytes: 5368709120, limit_bytes: 17179869184}
  - {name: prod/doris/be3/be, used_bytes: 5368709120, limit_bytes: 17179869184}
  - {name: prod/doris/be4/be, used_bytes: 5368709120, limit_bytes: 17179869184}
  jobs: []
checks:
  DORIS_BE_MEMORY:
    severity: ok
    objects: []
    causes: [doris.be_memory.high]
