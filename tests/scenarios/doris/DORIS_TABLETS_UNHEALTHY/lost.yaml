description: 'shop: 2 of 320 tablets have no good replica, so queries fail.'
source: https://insight.xiaoduoai.com/intelligent-frontiers/tech/how-to-solve-the-doris-error-caused-by-sql-what-should-i-do-if-the-cpu-load-of-the-doris-cluster-data-node-is-full.html
state: healthy
changes:
  databases:
    0:
      counts: {Unrecoverable: 2}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: critical
    objects: [shop]
    causes: [doris.tablets.lost]
