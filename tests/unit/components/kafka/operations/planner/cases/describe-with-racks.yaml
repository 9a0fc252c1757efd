# The text of kafka-topics --describe, and racks from a file. Partition 2 is being moved and is left alone.
text: |
  Topic: t	TopicId: abc	PartitionCount: 3	ReplicationFactor: 2	Configs:
  	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2	Isr: 1,2
  	Topic: t	Partition: 1	Leader: 2	Replicas: 2,1	Isr: 1,2
  	Topic: t	Partition: 2	Leader: 1	Replicas: 1,2,3	Isr: 1,2	Adding Replicas: 3	Removing Replicas: 2
racks: {1: a, 2: a, 3: b, 4: b}
arguments: [rebalance, --balance, count]
expected: {moved_replicas: 2, optimal: true}
