# Broker 3 may get 10 bytes more while old and new copies coexist, so that the rest goes to broker 4.
state:
  brokers:
    1: {total_bytes: 1000, usable_bytes: 900}
    2: {total_bytes: 1000, usable_bytes: 900}
    3: {total_bytes: 1000, usable_bytes: 160}
    4: {total_bytes: 1000, usable_bytes: 900}
  topics:
    a: {rows: [[1, 2], [1, 2], [1, 2], [1, 2]], size_bytes: 10}
arguments: [drain, 1]
expected: {moved_replicas: 4, moved_bytes: 40, gap: 0}
