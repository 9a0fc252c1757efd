description: Masters deadlock the queue.
state: healthy_2
changes:
  totals: {used_mb: 262144, apps_running: 16}
  nodes:
    0: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
    1: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
    2: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
    3: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
  queues:
    0: {used_percent: 100.0}
  apps:
    0:
      id: application_1_0000
      name: job0
      containers: 1
      wants:
      - {count: 9, mb: 4096}
    1:
      id: application_1_0001
      state: RUNNING
      name: job1
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    2:
      id: application_1_0002
      state: RUNNING
      name: job2
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    3:
      id: application_1_0003
      state: RUNNING
      name: job3
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    4:
      id: application_1_0004
      state: RUNNING
      name: job4
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    5:
      id: application_1_0005
      state: RUNNING
      name: job5
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    6:
      id: application_1_0006
      state: RUNNING
      name: job6
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    7:
      id: application_1_0007
      state: RUNNING
      name: job7
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    8:
      id: application_1_0008
      state: RUNNING
      name: job8
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    9:
      id: application_1_0009
      state: RUNNING
      name: job9
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    10:
      id: application_1_0010
      state: RUNNING
      name: job10
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    11:
      id: application_1_0011
      state: RUNNING
      name: job11
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    12:
      id: application_1_0012
      state: RUNNING
      name: job12
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    13:
      id: application_1_0013
      state: RUNNING
      name: job13
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    14:
      id: application_1_0014
      state: RUNNING
      name: job14
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
    15:
      id: application_1_0015
      state: RUNNING
      name: job15
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      node: node1.lab.test
      containers: 1
      used_mb: 16384
      wants:
      - {count: 9, mb: 4096}
checks:
  YARN_APPS_STARVED:
    severity: warning
    objects: [application_1_0000, application_1_0001, application_1_0002, application_1_0003, application_1_0004, application_1_0005,
      application_1_0006, application_1_0007, application_1_0008, application_1_0009, application_1_0010, application_1_0011,
      application_1_0012, application_1_0013, application_1_0014, application_1_0015]
    causes: [yarn.pending.deadlock]
