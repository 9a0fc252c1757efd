description: 'The check reports warning: 1 of 1 follower index not replicating: logs-1.'
source: https://github.com/elastic/elasticsearch/issues/137261
state: healthy
changes:
  indices: []
  followers:
  - {index: logs-1, stopped: failed, reason: 'index_not_found_exception: no such index [logs-1]'}
checks:
  ES_FOLLOWERS:
    severity: warning
    objects: [logs-1]
    causes: [es.followers.leader_deleted]
