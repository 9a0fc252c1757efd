description: An older host has smaller disks.
state: healthy
changes:
  datanodes:
    0:
      volumes:
        2: $remove
        0: {uuid: DS-DISK-0.4, capacity_bytes: 2199023255552, used_bytes: 439804651110, remaining_bytes: 659706976665}
        1: {uuid: DS-DISK-0.4, capacity_bytes: 2199023255552, used_bytes: 439804651110, remaining_bytes: 659706976665}
    1:
      volumes:
        0: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
        1: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
    2:
      volumes:
        0: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
        1: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
    3:
      volumes:
        0: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
        1: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
    4:
      volumes:
        0: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
        1: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
    5:
      volumes:
        0: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
        1: {uuid: DS-DISK-0.4, capacity_bytes: 10995116277760, used_bytes: 439804651110, remaining_bytes: 659706976665}
checks:
  HDFS_VOLUME_FAILED:
    severity: ok
    objects: []
    causes: []
