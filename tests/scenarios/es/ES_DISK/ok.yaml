description: 'The check reports ok: no data node is over the low watermark (85%); least free space: 900 B.'
state: healthy
checks:
  ES_DISK:
    severity: ok
    objects: []
    causes: []
