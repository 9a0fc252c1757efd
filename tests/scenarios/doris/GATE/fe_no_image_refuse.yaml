description: The safety check answers `refuse` under DORIS_FE_NO_IMAGE for the instances that the rule protects.
source: https://github.com/apache/doris/issues/1801
state: healthy
changes:
  figures:
    1:
      images_written: 40
      failed: {image_push: $remove, image_write: 1}
  jobs: []
gate:
  prod/doris/fe1/fe: [refuse, DORIS_FE_NO_IMAGE]
  prod/doris/fe2/fe: [refuse, DORIS_FE_NO_IMAGE]
  prod/doris/fe3/fe: [refuse, DORIS_FE_NO_IMAGE]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [ok]
  prod/doris/be3/be: [ok]
  prod/doris/be4/be: [ok]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY, DORIS_FE_NO_IMAGE]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_WRITE_MAJORITY]
