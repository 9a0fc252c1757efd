description: 'fe2/fe: failed 40 times to write an image since it started, and has never succeeded.'
source: https://github.com/apache/doris/issues/14977
state: healthy
changes:
  figures:
    1:
      images_written: 0
      failed: {image_push: $remove, image_write: 40}
  jobs: []
checks:
  DORIS_FE_IMAGE:
    severity: critical
    objects: [fe2/fe]
    causes: [doris.fe_image.write_failed]
