description: 'fe2/fe: failed 3 times to send an image to another FE since it started.'
state: healthy
changes:
  figures:
    1:
      images_written: 40
      failed: {image_write: $remove, image_push: 3}
  jobs: []
checks:
  DORIS_FE_IMAGE:
    severity: warning
    objects: [fe2/fe]
    causes: [doris.fe_image.push_failed]
