description: A Flink job has stopped committing.
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  taken_at: '2026-11-23T12:50:00Z'
  groups:
  - {name: g, state: Empty, protocol: ''}
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [0, 10000]
  - at: '2026-11-23T12:01:00Z'
    offsets:
      g:
        a-0: [0, 70000]
  - at: '2026-11-23T12:02:00Z'
    offsets:
      g:
        a-0: [0, 130000]
  - at: '2026-11-23T12:03:00Z'
    offsets:
      g:
        a-0: [1000, 190000]
  - at: '2026-11-23T12:04:00Z'
    offsets:
      g:
        a-0: [1000, 250000]
  - at: '2026-11-23T12:05:00Z'
    offsets:
      g:
        a-0: [2000, 310000]
  - at: '2026-11-23T12:06:00Z'
    offsets:
      g:
        a-0: [2000, 370000]
  - at: '2026-11-23T12:07:00Z'
    offsets:
      g:
        a-0: [2000, 430000]
  - at: '2026-11-23T12:08:00Z'
    offsets:
      g:
        a-0: [3000, 490000]
  - at: '2026-11-23T12:09:00Z'
    offsets:
      g:
        a-0: [3000, 550000]
  - at: '2026-11-23T12:10:00Z'
    offsets:
      g:
        a-0: [4000, 610000]
  - at: '2026-11-23T12:11:00Z'
    offsets:
      g:
        a-0: [4000, 670000]
  - at: '2026-11-23T12:12:00Z'
    offsets:
      g:
        a-0: [4000, 730000]
  - at: '2026-11-23T12:13:00Z'
    offsets:
      g:
        a-0: [5000, 790000]
  - at: '2026-11-23T12:14:00Z'
    offsets:
      g:
        a-0: [5000, 850000]
  - at: '2026-11-23T12:15:00Z'
    offsets:
      g:
        a-0: [6000, 910000]
  - at: '2026-11-23T12:16:00Z'
    offsets:
      g:
        a-0: [6000, 970000]
  - at: '2026-11-23T12:17:00Z'
    offsets:
      g:
        a-0: [6000, 1030000]
  - at: '2026-11-23T12:18:00Z'
    offsets:
      g:
        a-0: [7000, 1090000]
  - at: '2026-11-23T12:19:00Z'
    offsets:
      g:
        a-0: [7000, 1150000]
  - at: '2026-11-23T12:20:00Z'
    offsets:
      g:
        a-0: [8000, 1210000]
  - at: '2026-11-23T12:21:00Z'
    offsets:
      g:
        a-0: [8000, 1270000]
  - at: '2026-11-23T12:22:00Z'
    offsets:
      g:
        a-0: [8000, 1330000]
  - at: '2026-11-23T12:23:00Z'
    offsets:
      g:
        a-0: [9000, 1390000]
  - at: '2026-11-23T12:24:00Z'
    offsets:
      g:
        a-0: [9000, 1450000]
  - at: '2026-11-23T12:25:00Z'
    offsets:
      g:
        a-0: [10000, 1510000]
  - at: '2026-11-23T12:26:00Z'
    offsets:
      g:
        a-0: [10000, 1570000]
  - at: '2026-11-23T12:27:00Z'
    offsets:
      g:
        a-0: [10000, 1630000]
  - at: '2026-11-23T12:28:00Z'
    offsets:
      g:
        a-0: [10000, 1690000]
  - at: '2026-11-23T12:29:00Z'
    offsets:
      g:
        a-0: [10000, 1750000]
  - at: '2026-11-23T12:30:00Z'
    offsets:
      g:
        a-0: [10000, 1810000]
  - at: '2026-11-23T12:31:00Z'
    offsets:
      g:
        a-0: [10000, 1870000]
  - at: '2026-11-23T12:32:00Z'
    offsets:
      g:
        a-0: [10000, 1930000]
  - at: '2026-11-23T12:33:00Z'
    offsets:
      g:
        a-0: [10000, 1990000]
  - at: '2026-11-23T12:34:00Z'
    offsets:
      g:
        a-0: [10000, 2050000]
  - at: '2026-11-23T12:35:00Z'
    offsets:
      g:
        a-0: [10000, 2110000]
  - at: '2026-11-23T12:36:00Z'
    offsets:
      g:
        a-0: [10000, 2170000]
  - at: '2026-11-23T12:37:00Z'
    offsets:
      g:
        a-0: [10000, 2230000]
  - at: '2026-11-23T12:38:00Z'
    offsets:
      g:
        a-0: [10000, 2290000]
  - at: '2026-11-23T12:39:00Z'
    offsets:
      g:
        a-0: [10000, 2350000]
  - at: '2026-11-23T12:40:00Z'
    offsets:
      g:
        a-0: [10000, 2410000]
  - at: '2026-11-23T12:41:00Z'
    offsets:
      g:
        a-0: [10000, 2470000]
  - at: '2026-11-23T12:42:00Z'
    offsets:
      g:
        a-0: [10000, 2530000]
  - at: '2026-11-23T12:43:00Z'
    offsets:
      g:
        a-0: [10000, 2590000]
  - at: '2026-11-23T12:44:00Z'
    offsets:
      g:
        a-0: [10000, 2650000]
  - at: '2026-11-23T12:45:00Z'
    offsets:
      g:
        a-0: [10000, 2710000]
  - at: '2026-11-23T12:46:00Z'
    offsets:
      g:
        a-0: [10000, 2770000]
  - at: '2026-11-23T12:47:00Z'
    offsets:
      g:
        a-0: [10000, 2830000]
  - at: '2026-11-23T12:48:00Z'
    offsets:
      g:
        a-0: [10000, 2890000]
  - at: '2026-11-23T12:49:00Z'
    offsets:
      g:
        a-0: [10000, 2950000]
  - at: '2026-11-23T12:50:00Z'
    offsets:
      g:
        a-0: [10000, 3010000]
checks:
  KAFKA_GROUP_SILENT:
    severity: warning
    objects: [g]
    causes: [kafka.group_silent]
  KAFKA_GROUP_STOPPED:
    severity: ok
    objects: []
    causes: []
