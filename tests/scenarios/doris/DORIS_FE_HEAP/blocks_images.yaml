description: The master has written no image since it started, and skips them while its heap is over 70 % full.
state: healthy
changes:
  figures:
    1:
      images_written: 0
      failed: {image_push: $remove, image_write: 30}
      old_heap: 77
      old_heap_max: 100
  jobs: []
checks:
  DORIS_FE_HEAP:
    severity: ok
    objects: []
    causes: [doris.fe_heap.blocks_images]
