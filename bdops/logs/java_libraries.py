"""What can be read from a trace that nobody has seen before: whose code threw it, and what its class means. Pure.

Nothing here is the cause. It says where the cause is to be sought.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bdops.logs.stack_traces import ThrownException, trace_frames


@dataclass(frozen=True, slots=True)
class Library:
    """Code by the starts of its `packages` (words apart), which may be shaded. `look`: what to do about its errors.

    `system`: whose servers have it as their own code. Without a `look` it only works for its caller.
    """

    name: str
    packages: str
    look: str = ""
    system: str = ""


THAT_METHOD = "that method"
"""Its name goes here if no sentence before has told it."""
_STORE = (
    "Try the same path with the same login from this host. The store's status tells: 403 rights, keys or the clock, "
    "404 the path, 301 and 400 region or endpoint, 429 and 503 too many requests"
)
_OWN = (
    "Read the lines before the first of them, for what it was working on. Ask what changed then, and search the "
    f"tracker of its project for the exception with {THAT_METHOD}"
)
_OF_FILES = "Find the file that it read (the lines before name it), and open that with another reader"

# The first that fits counts: narrow packages come before wide ones.
LIBRARIES = (
    Library(
        "Kerberos",
        "sun.security.krb5 sun.security.jgss com.sun.security.auth.module com.sun.security.sasl.gsskerb org.ietf.jgss "
        "javax.security.auth.kerberos org.apache.kerby org.apache.hadoop.security.KerberosAuthException",
        "On its host try `klist -kte KEYTAB` and `kinit -kt KEYTAB PRINCIPAL`. Compare the clocks, and the names that "
        "DNS gives for both ends",
    ),
    Library(
        "TLS",
        "sun.security.ssl sun.security.validator sun.security.provider.certpath javax.net.ssl java.security.cert "
        "io.netty.handler.ssl org.bouncycastle",
        "`openssl s_client -connect HOST:PORT` shows whether the other end speaks TLS, and its certificate. Hold its "
        "dates, names and issuer against the truststore",
    ),
    Library("LDAP", "com.sun.jndi.ldap javax.naming", "Try the same bind and search with `ldapsearch` from its host"),
    Library(
        "the JDBC driver of a database",
        "com.mysql org.mariadb org.postgresql oracle.jdbc oracle.net com.microsoft.sqlserver org.apache.derby "
        "com.ibm.db2 com.clickhouse org.h2 org.sqlite",
        "The words are the database's or its driver's: read the database's log at that time, log in from this host "
        "as the same user, and see that the driver fits the database's version",
    ),
    Library(
        "the pool of connections to a database",
        "com.zaxxer.hikari com.jolbox.bonecp org.apache.commons.dbcp org.apache.commons.dbcp2 com.alibaba.druid",
        "See in the database whether it takes connections, and what those of this server are busy with",
    ),
    Library(
        "DataNucleus, by which the metastore uses its database",
        "org.datanucleus javax.jdo",
        "`schematool -dbType TYPE -validate` holds the schema against this version. Read the database's log too",
    ),
    Library(
        "the client of AWS Glue",
        "com.amazonaws.glue com.amazonaws.services.glue software.amazon.awssdk.services.glue",
        "Try the same call with `aws glue`, as the same role. Glue lacks some calls of a metastore, such as locks",
    ),
    Library(
        "the client of S3",
        "com.amazonaws software.amazon.awssdk org.apache.hadoop.fs.s3a io.minio io.trino.filesystem.s3",
        _STORE,
    ),
    Library(
        "the client of an object store",
        "com.azure com.microsoft.azure org.apache.hadoop.fs.azure org.apache.hadoop.fs.azurebfs com.google.cloud "
        "com.google.api.client com.aliyun.oss",
        _STORE,
    ),
    Library(
        "the client of ZooKeeper",
        "org.apache.zookeeper org.apache.curator org.I0Itec.zkclient",
        "Run `bdops zk check`. If that is well, look for a long pause of this process, and at the znode and its ACL",
        "zk",
    ),
    Library(
        "the client of HDFS",
        "org.apache.hadoop.hdfs",
        "Run `bdops hdfs check`, try the path with `hdfs dfs -ls` as the same user, and look for it in the NameNode's "
        "log",
        "hdfs",
    ),
    Library(
        "YARN or MapReduce",
        "org.apache.hadoop.yarn org.apache.hadoop.mapred org.apache.hadoop.mapreduce",
        "`yarn logs -applicationId ID` has what its containers wrote, `bdops yarn check` how YARN is",
        "yarn",
    ),
    Library("Tez", "org.apache.tez", "`yarn logs -applicationId ID` has the first task that failed, and why"),
    Library(
        "Hive or its metastore",
        # Trino has classes of its own for what the metastore answers.
        "org.apache.hadoop.hive org.apache.hive io.trino.hive.thrift.metastore",
        "Run `bdops hive check`, and read the metastore's log at that time",
        "hive",
    ),
    Library(
        "Kafka Connect",
        "org.apache.kafka.connect",
        "Read its last `Caused by`: most often a connector or a converter has failed, and not Kafka",
    ),
    Library(
        "the client of Kafka",
        "org.apache.kafka kafka.server kafka.log kafka.cluster kafka.controller kafka.network kafka.coordinator "
        "kafka.utils kafka.zk kafka.raft",
        "Run `bdops kafka check`. If that is well, try each broker's advertised address from this host",
        "kafka",
    ),
    Library(
        "RocksDB",
        "org.rocksdb",
        "Look at the disk of its folder (`df -h`, `df -i`), its open files, and the memory outside the heap",
    ),
    Library(
        "LevelDB",
        "org.fusesource.leveldbjni org.iq80.leveldb",
        "Look at the disk of its folder (`df -h`, `dmesg -T`), at its owner, and for a second process that has it open",
    ),
    Library(
        "Lucene",
        "org.apache.lucene",
        "If it names a file, look at that disk (`dmesg -T`) and at other copies; else at the query or document",
    ),
    Library("Ranger", "org.apache.ranger", "Ranger's audit has the policy. See that the plugin gets its policies"),
    Library("the client of HBase", "org.apache.hadoop.hbase", "Read the log of the region server that it names"),
    Library(
        "the reader of a database's changes",
        "io.debezium com.ververica.cdc org.apache.flink.cdc com.github.shyiko",
        "See that the database still has its log from the saved position on, and whether a table was changed",
    ),
    Library(
        "the lock of a table format",
        "org.apache.hudi.hive.HiveMetastoreBasedLockProvider org.apache.hudi.hive.transaction.lock "
        "org.apache.hudi.client.transaction.lock org.apache.iceberg.hive.MetastoreLock",
        "Another writer may hold it, or one that died. If it is in the metastore, `SHOW LOCKS` names the holder",
    ),
    Library(
        "a table format",
        "org.apache.iceberg org.apache.hudi org.apache.paimon io.delta",
        "Look at the table's history: who else commits to it, compacts it or expires its snapshots at that time?",
    ),
    Library("a file format", "org.apache.parquet org.apache.orc org.apache.avro", f"{_OF_FILES}. Compare the schemas"),
    Library(
        "a library for compression",
        "org.xerial.snappy com.github.luben net.jpountz org.apache.hadoop.io.compress io.airlift.compress",
        "Is its native part not loaded (/tmp with `noexec`, another CPU or libc)? Else the data are cut off or damaged",
    ),
    Library(
        "a parser or serializer",
        "com.fasterxml org.codehaus.jackson com.google.gson org.yaml com.esotericsoftware com.google.protobuf "
        "com.ctc.wstx org.apache.xerces",
        "Look at what it was given: a broken record or file, or one that another version wrote",
    ),
    Library(
        "Thrift",
        "org.apache.thrift",
        "The other end closed, or speaks otherwise (SASL, TLS, HTTP, another version): read its log at that time",
    ),
    Library(
        "Hadoop's logins",
        "org.apache.hadoop.security",
        "Look at the user that it names: its ticket or token, its groups (`hdfs groups USER`), and `hadoop.proxyuser`",
    ),
    Library("Hadoop's RPC", "org.apache.hadoop.ipc", "Read the log of the server that it called, at that time"),
    Library("Netty, its network layer", "io.netty org.jboss.netty", "Find who is at the other end, and read its log"),
    Library(
        "an HTTP library",
        "org.eclipse.jetty org.apache.http org.apache.hc okhttp3 io.airlift.http",
        "Try the same address with `curl -v` from this host, and think of a proxy between them",
    ),
    Library(
        "Berkeley DB, the journal of the FEs",
        "com.sleepycat",
        "Read je.info.0 in its folder `bdb`, and compare the clocks of the FEs. Delete nothing there",
    ),
    Library("Elasticsearch", "org.elasticsearch org.opensearch co.elastic", "Run `bdops es check`", "es"),
    Library("Flink", "org.apache.flink", "Run `bdops flink check`", "flink"),
    Library("Trino", "io.trino io.prestosql com.facebook.presto", "Run `bdops trino check`", "trino"),
    Library("Doris", "org.apache.doris", "Run `bdops doris check`", "doris"),
    Library("Spark", "org.apache.spark", "Its driver's log has the first task that failed"),
    Library("Hadoop", "org.apache.hadoop"),
)

_RELAYED = re.compile(r"errCode = \d+, detailMessage|Error while (?:processing|compiling) statement|Query failed \(#")
"""The answer of Doris, Hive or Trino. The calls below it are those of the client that only passes it on."""
_CALLS = 300
"""So many different calls of a trace are looked at, from the innermost on."""
_HELPERS = (
    "org.springframework. "
    "java. javax. jdk. sun. com.sun. scala. akka. org.apache.pekko. com.google. org.apache.commons. org.slf4j. "
    "org.apache.log org.apache.jute. ch.qos. io.airlift. org.glassfish. com.codahale. com.yammer. org.codehaus. "
    "org.antlr. org.apache.calcite. it.unimi. dev.failsafe. io.opentelemetry. reactor. org.joda. kafka. "
    "com.baidu.jprotobuf. org.xnio."
)
"""Packages that every server has, and that throw for their callers."""

# By the deepest cause's class and text. The first that fits counts.
KINDS: tuple[tuple[str, str], ...] = (
    (
        r"UnsupportedClassVersionError|InaccessibleObjectException|IllegalAccessError.*module",
        "The code does not fit this Java. Compare `java -version` of the process with what that jar is made for",
    ),
    (
        r"UnsatisfiedLinkError",
        "A native library is missing, or does not fit this host. Try `ldd` on it, and see that /tmp is not `noexec`",
    ),
    (
        r"Could not initialize class|ExceptionInInitializerError",
        "A class failed when it was first used. Look for the first error with its name since the start",
    ),
    (
        (
            r"NoSuch(Method|Field)Error|(AbstractMethod|IncompatibleClassChange|Linkage|Verify|IllegalAccess)Error"
            r"|ServiceConfigurationError"
        ),
        (
            "Jars of different versions are mixed. Find those that have the class that it names (`grep -l CLASS *.jar` "
            "in its lib and plugin folders, and the job's jar), and keep the one that fits"
        ),
    ),
    (
        r"ClassCastException: (?:class )?(\S+) cannot be cast to (?:class )?\1(?!\S)",
        (
            "One class was loaded twice, from two jars or by two class loaders. Find its jars (`grep -l CLASS *.jar`), "
            "and keep one: with the server, or with the job or session, and not both"
        ),
    ),
    (
        r"ClassNotFoundException|NoClassDefFoundError|No suitable driver",
        (
            "A jar is missing where this process looks, or a setting misspells the class. Find the jar with that "
            "class, and compare the folders with a host where it works"
        ),
    ),
    (
        r"OutOfMemoryError.*native thread",
        (
            "It may start no more threads; more heap does not help. Count them (`ps -o nlwp PID`), and look at "
            "`TasksMax` and `ulimit -u`"
        ),
    ),
    (
        r"OutOfMemoryError.*(Metaspace|class space)",
        (
            "Its room for classes is full, not the heap. If it grows with each job or reload, they leak: `jcmd PID "
            "VM.classloader_stats`"
        ),
    ),
    (
        r"OutOfDirectMemoryError|OutOfMemoryError.*([Dd]irect|Map failed)",
        "Memory outside the heap ran out. Look at `-XX:MaxDirectMemorySize`, and for mapped files `vm.max_map_count`",
    ),
    (
        r"OutOfMemoryError",
        (
            "Its heap ran out; the code that asked last need not be what fills it. `jmap -histo PID` or a heap "
            "dump tells a leak from one huge request and from too little heap"
        ),
    ),
    (r"StackOverflowError", "Something is nested too deeply, often a query. The calls that repeat say what"),
    (r"Too many open files", "It may open no more files. `ls -l /proc/PID/fd` shows whether they are files or sockets"),
    (
        r"No space left|Disk quota exceeded|Read-only file system|Input/output error",
        "A disk of its host is full or broken. Look at `df -h`, `df -i` and `dmesg -T`",
    ),
    (r"UnknownHostException|UnresolvedAddress", "A name does not resolve there. Try `getent hosts NAME` on its host"),
    (r"BindException", "Its port is taken, or the address is not this host's: `ss -ltnp`, `ip address`"),
    (
        r"Connection refused",
        "Nothing listens where it called: that server is down, or the address or port is wrong. `ss -ltnp` there tells",
    ),
    (
        r"(NoRouteToHost|Connect|Socket)Exception: Cannot assign requested address",
        (
            "The caller's own host has no free port for one more connection, or no address of that kind (IPv6). There, "
            "hold `ss -tan` against `net.ipv4.ip_local_port_range`. Have the program reuse its connections"
        ),
    ),
    (
        r"NoRouteToHost|ConnectTimeout|[Cc]onnect(ion)? timed out|Network is unreachable",
        "The other host is not reached: it is down, or a firewall drops the calls. Try `nc -vz HOST PORT`",
    ),
    (
        r"Connection reset|Broken pipe|ClosedChannelException|ConnectionClosed|NoHttpResponse",
        "The other end closed the connection, or something between them did. The reason is in its log at that time",
    ),
    (
        r"Timeout\w*Exception|TimedOutException",
        "What it waited for was too slow. Look at that one's load, pauses and log before you raise a limit",
    ),
    (
        r"EOFException",
        "What it read ended too early: a file that is cut off, or a connection that the other end closed",
    ),
    (
        r"SSL\w*Exception|Cert\w*Exception|ValidatorException",
        "The two ends do not agree on TLS: a certificate, a name in it, or one end without TLS",
    ),
    (
        r"(Sasl|GSS|Krb|Login|Authentication|InvalidToken)\w*Exception|InvalidToken",
        "A login failed. The side that refuses logs why: a ticket or token that ended, a wrong secret, another method",
    ),
    (
        r"(AccessControl|AccessDenied|Authorization|Security|Forbidden)\w*Exception|Permission denied",
        "It lacks a right. Find the user and the object in the line, and try the same as that user",
    ),
    (
        r"FileNotFoundException|NoSuchFileException",
        "A file is not there. Maybe a cleaner or another job removed it, or it is on another host only",
    ),
    (
        r"(Corrupt|Checksum|Zip)\w*Exception",
        "Data are damaged or cut off. Keep a copy of the file, and look at its disk (`dmesg -T`) and its other copies",
    ),
    (
        r"(InvalidClass|NotSerializable|Serialization|Kryo|InvalidProtocolBuffer)Exception",
        "Data do not fit the class that reads or writes them. Did a version or a schema change on one side?",
    ),
    (
        # Their drivers wrap every error of HiveServer2 and of Doris like this.
        r"(?<!Hive)SQL\w*Exception(?!: Error while (?:processing|compiling) statement|.*errCode = \d+, detailMessage)",
        "A database or its driver refused it. The database's log may have the reason",
    ),
    (r"RejectedExecutionException", "A pool of threads is full, or is shut down already. The text says which"),
    (
        r"Interrupted\w*Exception|ClosedByInterrupt|CancellationException",
        "It was told to give up, which mostly follows a stop or another failure. Look for the first error before it",
    ),
    (
        r"NumberFormatException: (?:null|Cannot parse null)",
        "A number is missing. Look for a setting or property that is not set, or that a client has left out",
    ),
    (r"ParseException: line \d+:\d+", "The text of the statement is at fault, at or before that line and column"),
    (
        r"(NumberFormat|IllegalArgument|Config\w*|URISyntax|Parse|Validation)Exception",
        "A value is not what the code expects. Look for the one that it names in the settings and in the input",
    ),
    (r"ClassCastException", "A value has another type than was declared, or two jars have the same class"),
    (
        r"UnsupportedOperationException",
        "This version cannot do what it was asked. Compare the versions of both sides, and what was asked",
    ),
    (
        r"(NullPointer|OutOfBounds|ConcurrentModification|NoSuchElement|Arithmetic|Verify)Exception|AssertionError",
        (
            "The code met what it does not expect: a bug, often set off by a missing setting or odd data. Search the "
            f"tracker of its project for the exception with {THAT_METHOD}, and ask what changed before it first came"
        ),
    ),
    (
        r"MetaException|Remote\w*Exception|TApplicationException",
        "This wraps the error of a call to another server. If no line near it has the cause, that server's log has",
    ),
    (
        r"IllegalStateException",
        "The code did not find what it needs. Its text may name a setting. Else look for an error before it",
    ),
)


def reading_of(trace: Sequence[ThrownException], *, system: str = "") -> tuple[str, ...]:
    """Sentences about a trace of a server of this system: whose code it is, what it means, and where to look.

    None where neither its calls nor its class say anything.
    """
    if not trace:
        return ()
    meant = next((said for one in reversed(trace) if (said := meaning_of(one.text))), "")
    whose, look = thrower_of(trace, system)
    is_of_jvm = trace[-1].kind.endswith("Error") or "ClassNotFound" in trace[-1].kind
    # A missing jar or a full heap is no matter of the database whose driver met it.
    look = "" if is_of_jvm and meant else look
    return tuple(filter(None, (whose, meant, look or (_OWN if whose and not meant else ""))))


def meaning_of(text: str) -> str:
    """What the class of an error says, and where to look; empty where it says nothing."""
    return next((means for pattern, means in KINDS if re.search(pattern, text)), "")


def thrower_of(trace: Sequence[ThrownException], system: str) -> tuple[str, str]:
    """Whose code threw the deepest cause, and the look at that."""
    calls = [*dict.fromkeys(trace_frames(trace))][:_CALLS]
    for name in (*calls, *dict.fromkeys(one.kind for one in reversed(trace))):
        library = None if _is_generated(name) else _library(name)
        where = f" ({'.'.join(name.split('.')[-2:])})" if name in calls else ""
        if library and library.system == system != "":
            return f"It comes from the server's own code{where}" if where else "", ""
        if library and library.look:
            return f"It comes from {library.name}{where}{_called_by(calls)}", library.look
        if name in calls and _is_generated(name):
            return (
                f"It comes from code that was generated for a query{where}",
                "Look at that query's expressions, and for a null or an odd value in what they are given",
            )
        if name in calls and is_foreign_call(name) and not _RELAYED.search(trace[-1].text):
            return (
                f"It comes from {name}, which bdops does not know: another tool, a plugin, or a user's jar",
                "Ask whoever owns that code, and see whether it is made for this version",
            )
    return "", ""


def _called_by(calls: Sequence[str]) -> str:
    foreign = next((call for call in calls if is_foreign_call(call)), None)
    return f", called by {foreign}" if foreign else ""


def _is_generated(call: str) -> bool:
    """SQL engines compile expressions into classes with a number and no package, or into the package `$gen`."""
    return bool(re.match(r"\w+\$\d+[.$]|.*\.\$gen\.(?!Trino_|Presto_)", call))


def is_foreign_call(call: str) -> bool:
    """Whether it is of code that bdops does not know: a plugin, or a user's jar."""
    is_helper = call.startswith(tuple(_HELPERS.split())) or ".shaded." in call
    return not (is_helper or _library(call) or _is_generated(call))


def _library(name: str) -> Library | None:
    """Of a class or a method. The package that begins last counts: a shaded library has its host's before its own."""
    dotted = f".{name}."
    found = ((dotted.find(f".{package}."), library) for library in LIBRARIES for package in library.packages.split())
    return max((each for each in found if each[0] >= 0), key=lambda each: each[0], default=(0, None))[1]
