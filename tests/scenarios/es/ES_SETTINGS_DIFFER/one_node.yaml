description: One node has a shorter write queue. Names and racks differ by nature.
state: healthy
changes:
  server_settings:
  - {name: prod/es/node1, role: data, settings: {node.attr.rack: {value: r1, kind: file}}}
  - {name: prod/es/node2, role: data, settings: {node.attr.rack: {value: r2, kind: file}}}
  - {name: prod/es/node3, role: data, settings: {thread_pool.write.queue_size: {value: '50', kind: file}}}
checks:
  ES_SETTINGS_DIFFER: {severity: warning, objects: ['node3:thread_pool.write.queue_size'], causes: [settings.differ]}
