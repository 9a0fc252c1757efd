# The format is described in bdops/upgrades/catalog.py. The conditions are in operations/upgrade/.
releases: ["2.4", "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9",
           "4.0", "4.1", "4.2", "4.3"]

paths:
  - old: ["3.3", "4.3"]
    new: ["3.3", "4.3"]
    rollback: until-finalize
    source: Kafka documentation, "Upgrading Servers to 4.0.0 from any version 3.3.x through 3.9.x"
  - old: ["2.4", "3.9"]
    new: ["2.4", "3.9"]
    rollback: until-finalize
    source: Kafka documentation, "Upgrading to 3.9.0 from any version 0.8.x through 3.8.x"

rules:
  KAFKA_UPGRADE_ZOOKEEPER_MODE:
    new_from: "4.0"
    severity: critical
    summary: Kafka 4 does not run with ZooKeeper
    advice: Upgrade to 3.9, and migrate the cluster to KRaft first.
    source: KIP-833
  KAFKA_UPGRADE_PROTOCOL_NOT_PINNED:
    old_below: "3.9"
    severity: critical
    acceptable: true
    summary: in ZooKeeper mode, an upgraded broker uses a protocol that the old brokers reject
    advice: Set inter.broker.protocol.version to the old release in every server.properties.
    source: Kafka documentation, "Upgrading ZooKeeper-based clusters"
  KAFKA_UPGRADE_METADATA_VERSION:
    old_below: "4.0"
    new_from: "4.0"
    severity: critical
    summary: Kafka 4 needs metadata.version 3.3-IV3 or later
    advice: Finalize the previous upgrade with `bdops kafka upgrade finalize`.
    source: KAFKA-18601
  KAFKA_UPGRADE_JAVA:
    old_below: "4.0"
    new_from: "4.0"
    severity: critical
    acceptable: true
    summary: Kafka 4 needs Java 17
    advice: Move the servers to Java 17 first, or let --run install it.
    source: KIP-1013
  KAFKA_UPGRADE_SEGMENT_BYTES:
    old_below: "4.3"
    new_from: "4.0"
    severity: critical
    summary: a Kafka 4 broker does not start with a segment size below 1 MiB
    advice: Set segment.bytes or log.segment.bytes to at least 1048576.
    source: KIP-1030; Kafka 4.3.1 exits with "Error starting LogManager"
  KAFKA_UPGRADE_TIMESTAMP_DIFFERENCE:
    old_below: "4.0"
    new_from: "4.0"
    severity: critical
    acceptable: true
    summary: Kafka 4 ignores message.timestamp.difference.max.ms, and may reject records that it allowed
    advice: Set message.timestamp.before.max.ms and message.timestamp.after.max.ms (Kafka 3.6 or later) in its place.
    source: KIP-937
  KAFKA_UPGRADE_TIMESTAMP_DEFAULT:
    old_below: "4.0"
    new_from: "4.0"
    severity: warning
    summary: by default, Kafka 4 rejects records whose timestamp is more than one hour ahead
    advice: If producers send such timestamps, set log.message.timestamp.after.max.ms.
    source: KIP-1030
  KAFKA_UPGRADE_BROKER_MIN_ISR:
    new_from: "4.1"
    severity: warning
    summary: finalizing turns on eligible leader replicas, which removes a broker's own min.insync.replicas
    advice: Set min.insync.replicas for the cluster or for topics, and remove the broker's own value.
    source: KIP-966
  KAFKA_UPGRADE_STALE_CONTROLLER:
    severity: warning
    summary: a controller that is gone but still registered blocks `finalize`
    advice: Start a controller with that ID once on the new version. Kafka 4.3 cannot unregister a controller.
    source: KIP-919
  KAFKA_UPGRADE_OLD_CLIENTS:
    old_below: "4.0"
    new_from: "4.0"
    severity: notice
    summary: Kafka 4 rejects clients older than 2.1
    advice: Look for them in the brokers' DeprecatedRequestsPerSec metric.
    source: KIP-896
  KAFKA_UPGRADE_LOG4J:
    old_below: "4.0"
    new_from: "4.0"
    severity: notice
    summary: Kafka 4 logs with Log4j 2
    advice: Let --run replace log4j.properties with log4j2.yaml.
    source: KIP-653
