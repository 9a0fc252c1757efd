# What the stack trace of any Java server reveals when no rule of its system matches. The first match applies.

# These texts are common in logs, and count only in the deepest cause of an exit. `tag` names the system at fault.
exit_causes:
- id: hdfs_client.unavailable
  tag: hdfs
  contains:
  - could only be replicated to
  - could only be written to
  - Name node is in safe mode
  - is not supported in state standby
  - Could not obtain block
  - QuotaExceededException
  meaning: HDFS cannot read or write the server's files.
  advice: Repair HDFS first (`bdops hdfs check`), then start the server. Do not delete its files in HDFS.
- id: hdfs_client.permission_denied
  tag: hdfs
  contains: ['Permission denied: user=']
  meaning: HDFS denies the server's user access to a path.
  advice: >-
    Show the path's owner with `hdfs dfs -ls -d PATH`. Give the server's user that directory, and start the server.
- id: os.permission_denied
  contains: [(Permission denied), 'nio.file.AccessDeniedException: /']
  meaning: The server's user may not access a local file.
  advice: >-
    Show owners and modes with `namei -l PATH`. A start as root leaves files that the server's user cannot write. Fix
    the ownership, and start the server.
- id: os.disk_full_or_failed
  contains: [Read-only file system, Input/output error, No space left on device]
  meaning: A disk is full or has failed.
  advice: >-
    Check `df -h`, `df -i` and `dmesg -T` on the host. Free space or repair the disk, and start the server. Do not
    delete its data or format anything.
- id: dns.unknown_host
  contains: [UnknownHostException, UnresolvedAddressException]
  meaning: A host name does not resolve on the server's host.
  advice: >-
    Run `getent hosts NAME` there, also for the host's own name and each ZooKeeper server. An HDFS nameservice needs
    hdfs-site.xml. Fix the name or the setting, and start the server.
- id: os.address_not_local
  contains: [Cannot assign requested address]
  meaning: The server is configured to listen on an address that its host does not have.
  advice: >-
    Compare `ip address` with the server's settings, which may have been copied from another host, and with the address
    that its name resolves to.
- id: zk_client.connection_loss
  tag: zk
  contains: [KeeperErrorCode = ConnectionLoss]
  meaning: The server cannot reach ZooKeeper.
  advice: >-
    Run `bdops zk check`. If ZooKeeper is healthy, test its port from this host, and look for a znode larger than
    `jute.maxbuffer`. Then start the server.
- id: zk_client.no_auth
  tag: zk
  contains: [KeeperErrorCode = NoAuth, KeeperErrorCode = AuthFailed]
  meaning: ZooKeeper denies the server access.
  advice: >-
    Compare `getAcl PATH` in the ZooKeeper shell with the server's principal, which may have changed. Do not delete the
    path, because the server recovers its state from it.
- id: tls.keystore_unreadable
  contains: [password was incorrect, Invalid keystore format, UnrecoverableKeyException]
  meaning: The server cannot open its keystore.
  advice: >-
    Run `keytool -list -keystore FILE` with the server's Java and the configured password. Fix the file or the password,
    and start the server.
- id: jvm.jar_mismatch
  contains: [NoClassDefFoundError, NoSuchMethodError, NoSuchFieldError]
  meaning: A jar is missing or has the wrong version.
  advice: >-
    Compare the jars and plugins with those of a running server. An upgrade into the old directory leaves two versions
    of some jars.

# These patterns are searched in the class and message of the deepest cause.
exception_classes:
- id: exception.wrong_java
  pattern: UnsupportedClassVersionError|InaccessibleObjectException|IllegalAccessError.*module
  meaning: The code was built for another Java version.
  advice: Compare `java -version` of the process with the version that the jar requires.
- id: exception.native_library
  pattern: UnsatisfiedLinkError
  meaning: A native library is missing or does not fit this host.
  advice: Run `ldd` on it, and check that /tmp is not mounted `noexec`.
- id: exception.class_init
  pattern: Could not initialize class|ExceptionInInitializerError
  meaning: A class failed to initialize.
  advice: Look for the first error with its name since the start.
- id: exception.jar_conflict
  pattern: NoSuch(Method|Field)Error|(AbstractMethod|IncompatibleClassChange|Linkage|Verify|IllegalAccess)Error|ServiceConfigurationError
  meaning: Jars of different versions are mixed.
  advice: >-
    Find the jars with the named class (`grep -l CLASS *.jar` in the lib and plugin directories, and the job's jar), and
    keep the right one.
- id: exception.class_loaded_twice
  pattern: 'ClassCastException: (?:class )?(\S+) cannot be cast to (?:class )?\1(?!\S)'
  meaning: A class was loaded twice, from two jars or by two class loaders.
  advice: Find its jars (`grep -l CLASS *.jar`). Keep it either with the server or with the job or session.
- id: exception.class_missing
  pattern: ClassNotFoundException|NoClassDefFoundError|No suitable driver
  meaning: A jar is missing from the class path, or a setting misspells the class.
  advice: Find the jar with that class, and compare the directories with a host where it works.
- id: exception.thread_limit
  pattern: OutOfMemoryError.*native thread
  meaning: The process cannot start more threads, and a larger heap does not help.
  advice: Count the threads with `ps -o nlwp PID`, and check `TasksMax` and `ulimit -u`.
- id: exception.metaspace
  pattern: OutOfMemoryError.*(Metaspace|class space)
  meaning: The memory for classes is full, and not the heap.
  advice: If it grows with each job or reload, look for a leak with `jcmd PID VM.classloader_stats`.
- id: exception.off_heap
  pattern: OutOfDirectMemoryError|OutOfMemoryError.*([Dd]irect|Map failed)
  meaning: Off-heap memory ran out.
  advice: Check `-XX:MaxDirectMemorySize`, and `vm.max_map_count` for mapped files.
- id: exception.heap
  pattern: OutOfMemoryError
  meaning: The heap ran out, not necessarily because of the code in the stack.
  advice: '`jmap -histo PID` or a heap dump distinguishes a leak from a huge request or a small heap.'
- id: exception.stack_overflow
  pattern: StackOverflowError
  meaning: Something is nested too deeply, often a query.
  advice: The repeating frames show what it is.
- id: exception.open_files
  pattern: Too many open files
  meaning: The process has reached its limit of open files.
  advice: '`ls -l /proc/PID/fd` shows whether they are files or sockets.'
- id: exception.disk
  pattern: No space left|Disk quota exceeded|Read-only file system|Input/output error
  meaning: A disk is full or has failed.
  advice: Check `df -h`, `df -i` and `dmesg -T`.
- id: exception.unknown_host
  pattern: UnknownHostException|UnresolvedAddress
  meaning: A host name does not resolve.
  advice: Run `getent hosts NAME` on the server's host.
- id: exception.bind
  pattern: BindException
  meaning: The port is in use, or the address does not belong to this host.
  advice: Check `ss -ltnp` and `ip address`.
- id: exception.connection_refused
  pattern: Connection refused
  meaning: Nothing listens at the address, so the server is down or the address is wrong.
  advice: Run `ss -ltnp` on that host.
- id: exception.no_local_port
  pattern: '(NoRouteToHost|Connect|Socket)Exception: Cannot assign requested address'
  meaning: The caller's host has no free port, or no address of that family (IPv6).
  advice: Compare `ss -tan` with `net.ipv4.ip_local_port_range` there, and make the program reuse its connections.
- id: exception.unreachable
  pattern: NoRouteToHost|ConnectTimeout|[Cc]onnect(ion)? timed out|Network is unreachable
  meaning: The other host is down, or a firewall drops the packets.
  advice: Test it with `nc -vz HOST PORT`.
- id: exception.connection_closed
  pattern: Connection reset|Broken pipe|ClosedChannelException|ConnectionClosed|NoHttpResponse
  meaning: The peer, or something in between, closed the connection.
  advice: Read the peer's log at that time.
- id: exception.timeout
  pattern: Timeout\w*Exception|TimedOutException
  meaning: The other side was too slow.
  advice: Check its load, pauses and log before you raise a timeout.
- id: exception.eof
  pattern: EOFException
  meaning: The input ended early.
  advice: Look for a truncated file, or a connection that the peer closed.
- id: exception.tls
  pattern: SSL\w*Exception|Cert\w*Exception|ValidatorException
  meaning: The TLS handshake failed.
  advice: Check the certificate and its names, and that both ends use TLS.
- id: exception.authentication
  pattern: (Sasl|GSS|Krb|Login|Authentication|InvalidToken)\w*Exception|InvalidToken
  meaning: Authentication failed.
  advice: The rejecting side logs the reason, such as an expired ticket or token, a wrong secret or another mechanism.
- id: exception.permission
  pattern: (AccessControl|AccessDenied|Authorization|Security|Forbidden)\w*Exception|Permission denied
  meaning: A permission is missing.
  advice: Find the user and the object in the line, and try the same operation as that user.
- id: exception.file_missing
  pattern: FileNotFoundException|NoSuchFileException
  meaning: A file is missing.
  advice: Check whether a cleanup or another job removed it, or whether it exists only on another host.
- id: exception.corrupt
  pattern: (Corrupt|Checksum|Zip)\w*Exception
  meaning: Data is corrupt or truncated.
  advice: Keep a copy of the file, and check its disk (`dmesg -T`) and its other replicas.
- id: exception.serialization
  pattern: (InvalidClass|NotSerializable|Serialization|Kryo|InvalidProtocolBuffer)Exception
  meaning: Data does not match the class that reads or writes it.
  advice: Check whether a version or schema changed on one side.
# The JDBC drivers of Hive and Doris wrap every server error in an SQLException.
- id: exception.sql
  pattern: '(?<!Hive)SQL\w*Exception(?!: Error while (?:processing|compiling) statement|.*errCode = \d+, detailMessage)'
  meaning: A database or its driver rejected the request.
  advice: The database's log may have the reason.
- id: exception.rejected_execution
  pattern: RejectedExecutionException
  meaning: A thread pool is full or has been shut down.
  advice: The message says which.
- id: exception.interrupted
  pattern: Interrupted\w*Exception|ClosedByInterrupt|CancellationException
  meaning: The operation was cancelled, usually after a stop or another failure.
  advice: Look for the first error before it.
- id: exception.number_missing
  pattern: 'NumberFormatException: (?:null|Cannot parse null)'
  meaning: A number is missing.
  advice: Look for a setting or property that is not set, or that a client omitted.
- id: exception.sql_syntax
  pattern: 'ParseException: line \d+:\d+'
  meaning: The statement has a syntax error.
  advice: Check the text at or before that line and column.
- id: exception.invalid_value
  pattern: (NumberFormat|IllegalArgument|Config\w*|URISyntax|Parse|Validation)Exception
  meaning: A value is invalid.
  advice: Look for the named value in the settings and in the input.
- id: exception.class_cast
  pattern: ClassCastException
  meaning: A value has another type than was declared.
  advice: Check the declared type, and whether two jars have the same class.
- id: exception.unsupported
  pattern: UnsupportedOperationException
  meaning: This version does not support the operation.
  advice: Compare the versions of both sides.
- id: exception.bug
  pattern: (NullPointer|OutOfBounds|ConcurrentModification|NoSuchElement|Arithmetic|Verify)Exception|AssertionError
  meaning: This is probably a bug, often triggered by a missing setting or unusual data.
  advice: >-
    Search the project's issue tracker for the exception and the throwing method, and find out what changed before it
    first occurred.
- id: exception.remote
  pattern: MetaException|Remote\w*Exception|TApplicationException
  meaning: This wraps an error of another server.
  advice: If no nearby line has the cause, read that server's log.
- id: exception.illegal_state
  pattern: IllegalStateException
  meaning: The code found an unexpected state.
  advice: Check any setting that the message names, or look for an earlier error.

# Narrow packages come before wide ones. `tag` names the system whose own code this is.
libraries:
- id: library.kerberos
  packages:
    [sun.security.krb5, sun.security.jgss, com.sun.security.auth.module, com.sun.security.sasl.gsskerb, org.ietf.jgss,
    javax.security.auth.kerberos, org.apache.kerby, org.apache.hadoop.security.KerberosAuthException]
  name: Kerberos
  advice: >-
    Run `klist -kte KEYTAB` and `kinit -kt KEYTAB PRINCIPAL` on the host. Compare the clocks and the DNS names of both
    ends.
- id: library.tls
  packages:
    [sun.security.ssl, sun.security.validator, sun.security.provider.certpath, javax.net.ssl, java.security.cert,
    io.netty.handler.ssl, org.bouncycastle]
  name: TLS
  advice: >-
    `openssl s_client -connect HOST:PORT` shows whether the peer speaks TLS, and its certificate. Compare the dates,
    names and issuer with the truststore.
- id: library.ldap
  packages: [com.sun.jndi.ldap, javax.naming]
  name: LDAP
  advice: Try the same bind and search with `ldapsearch` from the server's host.
- id: library.jdbc_driver
  packages:
    [com.mysql, org.mariadb, org.postgresql, oracle.jdbc, oracle.net, com.microsoft.sqlserver, org.apache.derby,
    com.ibm.db2, com.clickhouse, org.h2, org.sqlite]
  name: a JDBC driver
  advice: >-
    Read the database's log at that time, log in from this host as the same user, and check that the driver supports the
    database's version.
- id: library.connection_pool
  packages: [com.zaxxer.hikari, com.jolbox.bonecp, org.apache.commons.dbcp, org.apache.commons.dbcp2, com.alibaba.druid]
  name: a database connection pool
  advice: Check whether the database accepts connections, and what this server's connections are busy with.
- id: library.datanucleus
  packages: [org.datanucleus, javax.jdo]
  name: DataNucleus, the metastore's database layer
  advice: Validate the schema with `schematool -dbType TYPE -validate`, and read the database's log.
- id: library.glue
  packages: [com.amazonaws.glue, com.amazonaws.services.glue, software.amazon.awssdk.services.glue]
  name: the AWS Glue client
  advice: Try the same call with `aws glue`, as the same role. Glue lacks some metastore calls, such as locks.
- id: library.s3
  packages: [com.amazonaws, software.amazon.awssdk, org.apache.hadoop.fs.s3a, io.minio, io.trino.filesystem.s3]
  name: the S3 client
  advice: &s3 >-
    Access the same path with the same credentials from this host. Status 403 means permissions, keys or the clock; 404
    the path; 301 and 400 the region or endpoint; 429 and 503 too many requests.
- id: library.object_store
  packages:
    [com.azure, com.microsoft.azure, org.apache.hadoop.fs.azure, org.apache.hadoop.fs.azurebfs, com.google.cloud,
    com.google.api.client, com.aliyun.oss]
  name: an object store client
  advice: *s3
- id: library.zookeeper
  tag: zk
  packages: [org.apache.zookeeper, org.apache.curator, org.I0Itec.zkclient]
  name: the ZooKeeper client
  advice: >-
    Run `bdops zk check`. If ZooKeeper is healthy, look for a long pause of this process, and check the znode and its
    ACL.
- id: library.hdfs
  tag: hdfs
  packages: [org.apache.hadoop.hdfs]
  name: the HDFS client
  advice: >-
    Run `bdops hdfs check`. Try the path with `hdfs dfs -ls` as the same user, and search the NameNode's log for it.
- id: library.yarn
  tag: yarn
  packages: [org.apache.hadoop.yarn, org.apache.hadoop.mapred, org.apache.hadoop.mapreduce]
  name: YARN or MapReduce
  advice: Read the container logs with `yarn logs -applicationId ID`, and run `bdops yarn check`.
- id: library.tez
  packages: [org.apache.tez]
  name: Tez
  advice: '`yarn logs -applicationId ID` shows which task failed first, and why.'
- id: library.hive
  tag: hive
  packages: [org.apache.hadoop.hive, org.apache.hive, io.trino.hive.thrift.metastore]
  name: Hive or its metastore
  advice: Run `bdops hive check`, and read the metastore's log at that time.
- id: library.kafka_connect
  packages: [org.apache.kafka.connect]
  name: Kafka Connect
  advice: Read the last `Caused by`. Usually a connector or a converter has failed, and not Kafka.
- id: library.kafka
  tag: kafka
  packages:
    [org.apache.kafka, kafka.server, kafka.log, kafka.cluster, kafka.controller, kafka.network, kafka.coordinator,
    kafka.utils, kafka.zk, kafka.raft]
  name: the Kafka client
  advice: Run `bdops kafka check`. If Kafka is healthy, test each broker's advertised address from this host.
- id: library.rocksdb
  packages: [org.rocksdb]
  name: RocksDB
  advice: Check the disk of its directory (`df -h`, `df -i`), the open files, and the off-heap memory.
- id: library.leveldb
  packages: [org.fusesource.leveldbjni, org.iq80.leveldb]
  name: LevelDB
  advice: >-
    Check the disk (`df -h`, `dmesg -T`) and the owner of its directory, and look for a second process that has it open.
- id: library.lucene
  packages: [org.apache.lucene]
  name: Lucene
  advice: >-
    If the error names a file, check that disk (`dmesg -T`) and the other replicas. Otherwise check the query or
    document.
- id: library.ranger
  packages: [org.apache.ranger]
  name: Ranger
  advice: Ranger's audit log names the policy. Check that the plugin receives its policies.
- id: library.hbase
  packages: [org.apache.hadoop.hbase]
  name: the HBase client
  advice: Read the log of the region server that the error names.
- id: library.cdc
  packages: [io.debezium, com.ververica.cdc, org.apache.flink.cdc, com.github.shyiko]
  name: a change data capture connector
  advice: Check that the database still has its log from the saved position on, and whether a table was altered.
- id: library.table_lock
  packages:
    [org.apache.hudi.hive.HiveMetastoreBasedLockProvider, org.apache.hudi.hive.transaction.lock,
    org.apache.hudi.client.transaction.lock, org.apache.iceberg.hive.MetastoreLock]
  name: the lock of a table format
  advice: >-
    Another writer may hold the lock, or one that has died. For a lock in the metastore, `SHOW LOCKS` names the holder.
- id: library.table_format
  packages: [org.apache.iceberg, org.apache.hudi, org.apache.paimon, io.delta]
  name: a table format
  advice: Check the table's history for other commits, compactions or snapshot expirations at that time.
- id: library.file_format
  packages: [org.apache.parquet, org.apache.orc, org.apache.avro]
  name: a file format
  advice: The preceding lines name the file. Open it with another reader, and compare the schemas.
- id: library.compression
  packages: [org.xerial.snappy, com.github.luben, net.jpountz, org.apache.hadoop.io.compress, io.airlift.compress]
  name: a compression library
  advice: >-
    Check that its native code can be loaded (/tmp with `noexec`, another CPU or libc). Otherwise the data is truncated
    or corrupt.
- id: library.serialization
  packages:
    [com.fasterxml, org.codehaus.jackson, com.google.gson, org.yaml, com.esotericsoftware, com.google.protobuf,
    com.ctc.wstx, org.apache.xerces]
  name: a parser or serializer
  advice: Check its input for a corrupt record or file, or for one that another version wrote.
- id: library.thrift
  packages: [org.apache.thrift]
  name: Thrift
  advice: >-
    The peer closed the connection, or uses another protocol (SASL, TLS, HTTP, another version). Read its log at that
    time.
- id: library.hadoop_security
  packages: [org.apache.hadoop.security]
  name: Hadoop authentication
  advice: Check the named user's ticket or token, groups (`hdfs groups USER`), and `hadoop.proxyuser` settings.
- id: library.hadoop_rpc
  packages: [org.apache.hadoop.ipc]
  name: Hadoop RPC
  advice: Read the log of the called server at that time.
- id: library.netty
  packages: [io.netty, org.jboss.netty]
  name: Netty, the network layer
  advice: Identify the peer, and read its log.
- id: library.http
  packages: [org.eclipse.jetty, org.apache.http, org.apache.hc, okhttp3, io.airlift.http]
  name: an HTTP library
  advice: Try the same address with `curl -v` from this host, and check for a proxy in between.
- id: library.berkeley_db
  packages: [com.sleepycat]
  name: Berkeley DB, the journal of the FEs
  advice: Read je.info.0 in the `bdb` directory, and compare the clocks of the FEs. Do not delete anything there.
- id: library.elasticsearch
  tag: es
  packages: [org.elasticsearch, org.opensearch, co.elastic]
  name: Elasticsearch
  advice: Run `bdops es check`.
- id: library.flink
  tag: flink
  packages: [org.apache.flink]
  name: Flink
  advice: Run `bdops flink check`.
- id: library.trino
  tag: trino
  packages: [io.trino, io.prestosql, com.facebook.presto]
  name: Trino
  advice: Run `bdops trino check`.
- id: library.doris
  tag: doris
  packages: [org.apache.doris]
  name: Doris
  advice: Run `bdops doris check`.
- id: library.spark
  packages: [org.apache.spark]
  name: Spark
  advice: The driver's log shows which task failed first.
- id: library.hadoop
  packages: [org.apache.hadoop]
  name: Hadoop

# Packages that every server has, and that throw on behalf of their callers.
helper_packages:
  [org.springframework., java., javax., jdk., sun., com.sun., scala., akka., org.apache.pekko., com.google.,
  org.apache.commons., org.slf4j., org.apache.log, org.apache.jute., ch.qos., io.airlift., org.glassfish.,
  com.codahale., com.yammer., org.codehaus., org.antlr., org.apache.calcite., it.unimi., dev.failsafe.,
  io.opentelemetry., reactor., org.joda., kafka., com.baidu.jprotobuf., org.xnio.]
