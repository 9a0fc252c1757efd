description: 'fe2/fe: failed 1 time to write an image since it started.'
source: https://github.com/apache/doris/issues/1801
state: healthy
changes:
  figures:
    1:
      images_written: 40
      failed: {image_push: $remove, image_write: 1}
  jobs: []
checks:
  DORIS_FE_IMAGE:
    severity: warning
    objects: [fe2/fe]
    causes: [doris.fe_image.write_failed]
