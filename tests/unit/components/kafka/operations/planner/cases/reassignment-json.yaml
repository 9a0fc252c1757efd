text: '{"version": 1, "partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]},
  {"topic": "t", "partition": 1, "replicas": [3, 1]}, {"topic": "t", "partition": 2, "replicas": [2, 3]}]}'
arguments: [drain, 3]
racks: {4: null}
expected: {moved_replicas: 2, optimal: true}
