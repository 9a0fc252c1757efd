description: Collections are long with a free heap.
state: healthy
changes:
  managers:
    1: {gc_s_per_min: 20.0}
checks:
  YARN_RM_LOAD:
    severity: warning
    objects: [node2/resourcemanager]
    causes: [yarn.rm.gc_with_free_heap]
