description: 'The check reports warning: 1 of 2 follower indices not replicating: orders.'
source: https://github.com/opensearch-project/cross-cluster-replication/issues/1466
state: healthy
changes:
  members:
    0: {version: 2.19.0}
    1: {version: 2.19.0}
    2: {version: 2.19.0}
  indices: []
  followers:
  - {index: logs}
  - {index: orders, stopped: paused}
checks:
  ES_FOLLOWERS:
    severity: warning
    objects: [orders]
    causes: [es.followers.resume_opensearch]
