description: 'The check reports warning: read-only or blocked: workflow-job.'
source: https://github.com/pytorch/test-infra/issues/7221
state: healthy
changes:
  indices:
  - name: workflow-job
    blocks: [index.blocks.write]
checks:
  ES_READ_ONLY_BLOCK:
    severity: warning
    objects: [workflow-job]
    causes: [es.blocks.write_block]
