description: 'The check reports critical: 1 shard unassigned (1 primary): 1 ALLOCATION_FAILED.'
source: https://github.com/opensearch-project/OpenSearch/issues/12254
state: healthy
changes:
  health: {status: red}
  shards:
  - index: orders
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, since: '2026-11-24T21:00:00Z', details: 'failed shard on node [id-node1]:
        failed recovery, failure RecoveryFailedException[[orders][0]: Recovery failed]; nested: IndexShardRestoreFailedException[restore
        failed]; nested: IOException[Unable to upload object [segments_3] using a single upload]', failed_attempts: 5}
  - {index: orders, shard: 1, primary: true, state: STARTED, node: node2}
  - {index: orders, shard: 2, primary: true, state: STARTED, node: node3}
  explanations:
  - index: orders
    shard: 0
    primary: true
    can_allocate: 'no'
    summary: cannot allocate because allocation is not permitted to any of the nodes
    decisions:
    - {node: node1, decider: restore_in_progress, explanation: 'shard has failed to be restored from the snapshot [backup:s1/x]
        because of [failed shard on node [id-node1]: failed recovery, failure RecoveryFailedException[[orders][0]: Recovery
        failed]; nested: IndexShardRestoreFailedException[restore failed]; nested: IOException[Unable to upload object
        [segments_3] using a single upload]] - manually close or delete the index [orders] in order to retry to restore
        the snapshot again or use the reroute API to force the allocation of an empty primary shard'}
    - {node: node2, decider: restore_in_progress, explanation: 'shard has failed to be restored from the snapshot [backup:s1/x]
        because of [failed shard on node [id-node1]: failed recovery, failure RecoveryFailedException[[orders][0]: Recovery
        failed]; nested: IndexShardRestoreFailedException[restore failed]; nested: IOException[Unable to upload object
        [segments_3] using a single upload]] - manually close or delete the index [orders] in order to retry to restore
        the snapshot again or use the reroute API to force the allocation of an empty primary shard'}
    - {node: node3, decider: restore_in_progress, explanation: 'shard has failed to be restored from the snapshot [backup:s1/x]
        because of [failed shard on node [id-node1]: failed recovery, failure RecoveryFailedException[[orders][0]: Recovery
        failed]; nested: IndexShardRestoreFailedException[restore failed]; nested: IOException[Unable to upload object
        [segments_3] using a single upload]] - manually close or delete the index [orders] in order to retry to restore
        the snapshot again or use the reroute API to force the allocation of an empty primary shard'}
  indices:
  - {name: orders, shards: 3, replicas: 0}
  repositories:
  - name: backup
    snapshots:
    - name: s1
      state: SUCCESS
      started_at: '2026-11-24T20:00:00Z'
      indices: [orders]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['orders[0] primary']
    causes: [es.unassigned.restore_failed_in_part]
