description: 'fe2/fe: the journal has grown to 37.0 GiB.'
source: https://github.com/apache/doris/issues/312
state: healthy
changes:
  figures:
    0: {journal_bytes: 39728447488}
    1: {images_written: 0, journal_bytes: 39728447488}
    2: {journal_bytes: 39728447488}
  jobs: []
checks:
  DORIS_FE_IMAGE:
    severity: warning
    objects: [fe2/fe]
    causes: [doris.fe_image.not_started]
