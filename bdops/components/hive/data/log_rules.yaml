# The messages of Hive's logs that bdops knows. `readings/log_texts.py` says how they are written.

fragments:
  NO_CBO: Without the optimizer, NOT IN (SELECT ...) and a text that is compared with a number can lose rows
  DISTRIBUTED: 'Give the new statement to `bdops hive advise`: a DISTRIBUTE BY turns the optimizer off, which can lose rows'
  PING: '^.{0,80}HiveServer2-\w+-Pool: Thread-\d+-SendThread.{0,200}Got ping response for session ?id: '
  CODE: 'return code -?\d+ from [\w.]*?'
  BUG: '(?:(?:NullPointer|ClassCast|IndexOutOfBounds|IllegalState|UnsupportedOperation)Exception|AssertionError)'
  STEP: '(?:MetadataOnly|NullScan|ConstantPropagate|SharedWork|ReduceSinkDeDuplication|ConvertJoinMapJoin)'
  # What comes before the name of a missing class, which has dots or slashes.
  NO_CLASS: '(?:ClassNotFoundException|NoClassDefFoundError|Cannot validate serde) ?:? (?:Class )?'
  # Of a wrapper: the database's own reason is not below it.
  NO_REASON: '(?![\s\S]{0,4000}?(?:Incorrect string value|Data too long|value too long))'
  # The rest of a line, and all that was thrown below it.
  TRACE: '[^\n]*(?:\n(?=[ \t]|Caused by: |[\w.$]*(?:Exception|Error))[^\n]*)*'

# Why a process ends, the surest first.
fatal:
- id: hive.version_information_not_found_metastore
  contains: [Version information not found in metastore, Hive metastore database is not initialized]
  meaning: Its database has no tables of Hive, or no version in them.
  advice: >-
    Is `javax.jdo.option.ConnectionURL` the right one? A process that finds no hive-site.xml takes an empty Derby. For a
    new Hive, `schematool -dbType TYPE -initSchema` makes the tables. Has TBLS rows? Then only the row of VERSION may be
    missing: take a snapshot, and put that row back. Only if its tables are gone, restore a snapshot. Is it a warning
    with `recording the schema version`? Then the process goes on: that is usual for a local Spark with a new Derby.
- id: hive.does_not_match_metastore_schema_version
  contains: [does not match metastore's schema version, Metastore schema version is not compatible]
  meaning: The version that its database records is not the one that this Hive needs.
  advice: >-
    Is the first version in the message the lower one? Then this program is the old side, as Spark with its own Hive:
    leave the database alone, and give it `hive.metastore.uris` or newer jars. Did this Hive work on that database
    before, with no restore and no new URL since? Then an old client, such as Spark, has probably overwritten the row in
    the table VERSION: its VERSION_COMMENT may name the host. Stop that client, set the row back, and do not upgrade.
    `schematool -info` only prints that row. Else see that `javax.jdo.option.ConnectionURL` is the database that you
    mean, and take a snapshot (`bdops hive snapshot create`) before `schematool -upgradeSchema`.
- id: hive.schema_tool_parsing_failed
  contains: ['SchemaTool:Parsing failed']
  meaning: Schematool does not take its options.
  advice: >-
    It has changed nothing. `-initOrUpgradeSchema` came with Hive 4. Before that, write `-initSchema` for an empty
    database, or take a snapshot and write `-upgradeSchema`. `-help` lists the options of this release.
- id: hive.state_42000_code_1064
  contains: ['(state=42000,code=1064)', '(state=42601,code=0)']
  meaning: The database does not take the SQL of a script of `schematool`.
  advice: >-
    Does `-dbType` name this database? Then its release may be too old or too new for the script: MySQL 5.7 has no
    `RENAME COLUMN`, and takes `CHANGE`. Edit that statement, or use a release that this Hive supports. After a failed
    upgrade, start no metastore: restore the snapshot from before into a new database, and upgrade that.
- id: hive.upgrade_failed_metastore_state_would
  contains: [Upgrade FAILED! Metastore state would be inconsistent]
  meaning: An upgrade of its database's tables ended halfway.
  advice: >-
    The `Error:` above it names the statement. Start no metastore on tables that are half upgraded: restore the snapshot
    from before into a new database, mend the cause there, and run `schematool -upgradeSchema -verbose` again.
- id: hive.multiple_versions_found_metastore
  contains: [Multiple versions were found in metastore, Metastore contains multiple versions]
  meaning: Its database names more than one version of Hive.
  advice: >-
    Take a snapshot. Keep the one row of the table VERSION that fits the tables. An old client may have written the
    others: turn `hive.metastore.schema.verification` on everywhere.
- id: hive.no_pg_hba_conf_entry_host
  contains: [no pg_hba.conf entry for host]
  also_while_running: true
  meaning: Its PostgreSQL has no rule that lets it in.
  advice: >-
    Add a line for that host, user and database to pg_hba.conf, and reload PostgreSQL. Does the line there ask for TLS?
- id: hive.ident_authentication_failed_user
  contains: [Ident authentication failed for user, Peer authentication failed for user]
  meaning: Its PostgreSQL goes by the user of the host, and not by a password.
  advice: >-
    In pg_hba.conf, put a line for that user, database and host with `scram-sha-256` or `md5` above the one with `ident`
    or `peer`. Then reload PostgreSQL.
- id: hive.password_expired_log
  contains: [Your password has expired. To log in]
  also_while_running: true
  meaning: Its password in MySQL has run out.
  advice: >-
    Give its user a new one with `ALTER USER`, and put that into `javax.jdo.option.ConnectionPassword` of each
    metastore. Restart them one by one. `default_password_lifetime` says when it runs out again.
- id: hive.blocked_because_many_connection_errors
  contains: [is blocked because of many connection errors]
  also_while_running: true
  meaning: Its MySQL has blocked its host.
  advice: >-
    `mysqladmin flush-hosts` lets it in again. Probes of the port that do not log in count as such errors: stop them, or
    raise `max_connect_errors`.
- id: hive.public_key_retrieval_not_allowed
  contains: [Public Key Retrieval is not allowed]
  meaning: Its MySQL takes its password only over a safe connection.
  advice: >-
    Turn TLS on in `javax.jdo.option.ConnectionURL`, or give the driver the server's key with `serverRSAPublicKeyFile`.
- id: hive.command_denied_user
  contains: [Access denied for user, command denied to user, is not allowed to connect to this, permission denied for]
  pattern:
  - Access denied for user \S+ to database
  - command denied to user
  - is not allowed to connect to this (?:MySQL|MariaDB) server
  - permission denied for (?:table|relation|sequence|schema|database)
  also_while_running: true
  meaning: Its user in the database lacks a right.
  advice: >-
    Grant the metastore's user all rights on its own database, in MySQL from the host of each metastore. A dump has no
    users, and after a restore the tables may belong to whoever ran it. From PostgreSQL 15 on it needs CREATE on the
    schema `public` too.
- id: hive.password_authentication_failed_user
  contains:
  - password authentication failed for user
  - Access denied for user
  - 'SQLServerException: Login failed for user'
  - 'FATAL: role "'
  also_while_running: true
  meaning: Its database refuses its login.
  advice: >-
    Correct `javax.jdo.option.ConnectionUserName` and `ConnectionPassword`, and start it. A password in
    `hadoop.security.credential.provider.path` wins over the XML. Are they right? The user may be missing: MySQL has one
    for each host, and `SHOW GRANTS FOR 'USER'@'HOST'` must fit the host in the error, or `%`.
- id: hive.check_hostname_port_correct_postmaster
  contains:
  - Check that the hostname and port are correct and that the postmaster
  - Communications link failure
  - Can't connect to MySQL server on
  - Could not connect to address=(host=
  - The driver has not received any packets
  - The Network Adapter could not establish
  - The TCP/IP connection to the host
  meaning: It cannot reach its database.
  advice: >-
    Try the host and port of `javax.jdo.option.ConnectionURL` from the metastore's host. Start the database if it is
    down, and any proxy in front of it. Does it answer? Then look below for an error of TLS: an old driver or database
    may share no version with Java.
- id: hive.not_found_classpath
  contains: [was not found in the CLASSPATH, Failed to load driver, ClassNotFoundException, NoClassDefFoundError]
  pattern:
  - was not found in the CLASSPATH
  - Failed to load driver(?!\s+Underlying cause[^\n]*ClassNotFound)(?![^\n]*HiveDriver)
  - 'Underlying cause: \S*ClassNotFoundException : \S*Driver'
  - '{NO_CLASS}(?:com\.mysql|org\.(?:mariadb|postgresql)|oracle\.jdbc|com\.microsoft\.sqlserver)[\w.]*Driver\b'
  meaning: It has no driver for its database.
  advice: >-
    Put the jar of the JDBC driver into Hive's `lib`, or that of the program that says so. Is it there? `ls -lL` shows a
    dead link, or a file that its user may not read. Else correct `javax.jdo.option.ConnectionDriverName`: look for a
    stray character or blank. `com.mysql.cj.jdbc.Driver` is not in Connector/J 5.
- id: hive.another_instance_derby_may_already_booted
  contains: [Another instance of Derby may have already booted]
  meaning: It uses an embedded Derby, which another process has open.
  advice: >-
    Derby is the default: does it find its hive-site.xml? Give a client or HiveServer2 `hive.metastore.uris`, and a
    metastore a database server.
- id: hive.error_xbm0
  contains: ['ERROR XBM0A: ', 'ERROR XBM0J: ']
  meaning: It uses an embedded Derby, whose folder holds no whole database.
  advice: >-
    Derby is the default: does it find its hive-site.xml, with `hive.metastore.uris` or a database server? Is Derby
    meant? Then move the folder in the error aside (do not delete it), and put a backup there. If it never had tables,
    run `schematool -dbType derby -initSchema`.
- id: hive.tries_make_embedded_derby
  contains: ['ERROR XBM0H: ', 'ERROR XJ041: ', ''', see the next exception for details']
  pattern:
  - 'ERROR (?:XBM0H|XJ041): '
  - Failed to create database '[^']+', see the next exception
  meaning: It tries to make an embedded Derby, and cannot.
  advice: >-
    Derby is the default: does it find its hive-site.xml (`HIVE_CONF_DIR`, also under a scheduler or `sudo`)? Give a
    client or HiveServer2 `hive.metastore.uris`, and a metastore a database server. With the right to write there it
    would only get an empty catalog of its own. Is Derby meant? Name a folder that its user may write in
    `javax.jdo.option.ConnectionURL`.
- id: hive.unrecognized_major_version_number
  contains: [Unrecognized Hadoop major version number]
  meaning: This Hive is too old for its Hadoop.
  advice: >-
    Use a Hive for that Hadoop: 3 or newer for Hadoop 3. In Spark or another client, it is the Hive that it brings.
- id: hive.preconditions_check_argument
  contains: [com.google.common.base.Preconditions.checkArgument]
  pattern: 'NoSuchMethodError: [^\n]{0,8}com\.google\.common\.base\.Preconditions\.checkArgument'
  meaning: Hive and Hadoop bring different versions of Guava.
  advice: >-
    Replace the jar of Guava in Hive's `lib` with the newer one in Hadoop's `share/hadoop/common/lib`. Is it another
    program that uses Hive's jars? Then look at that one's class path: `hive-exec` has a Guava inside too. For Tez's
    master and tasks, that is the archive of `tez.lib.uris`.
- id: hive.cannot_cast_class_url_loader
  contains:
  - cannot be cast to class java.net.URLClassLoader
  - AppClassLoader cannot be cast
  - cannot be cast to java.base/java.net.URLClassLoader
  - incompatible with java.net.URLClassLoader
  - UnsupportedClassVersionError
  - InaccessibleObjectException
  - 'NoSuchFieldException: parentOffset'
  pattern:
  - (?:cannot be cast to (?:class |java\.base/)|incompatible with )java\.net\.URLClassLoader
  - 'AppClassLoader cannot be cast(?: to(?: class)?)? *$'
  - UnsupportedClassVersionError
  - '^(?:Caused by: |Exception in thread \S+ )[^\n]*InaccessibleObjectException'
  - 'NoSuchFieldException: parentOffset'
  meaning: Its Java is not one that this Hive runs on.
  advice: >-
    Set `JAVA_HOME` in hadoop-env.sh and hive-env.sh to the Java of its release: 8 up to Hive 4.0, 17 for 4.1, 21 for
    4.2. Does the error name a class of a driver or a function? Then that jar is built for a newer Java.
- id: hive.ljava_net_uri
  contains: ['[Ljava.net.URI;']
  pattern: (?:ClassCastException|cannot be cast to)[^\n]{0,80}?\[Ljava\.net\.URI;
  meaning: Its client of the metastore is too old for a Java after 8.
  advice: >-
    The metastore is not at fault. Run the client on Java 8, or give it newer jars of Hive, with the fix of HIVE-21508.
- id: hive.error_loading_partition_expression_proxy
  contains: [Error loading PartitionExpressionProxy, JDOPersistenceManagerFactory was not found]
  meaning: Its own metastore lacks a class of the whole Hive.
  advice: >-
    Is it a client, such as Spark or Flink? Then it has no `hive.metastore.uris`, and tries to run a metastore itself:
    give it the address. A server needs the jars of DataNucleus and hive-exec. Without hive-exec, set
    `metastore.expression.proxy` to `org.apache.hadoop.hive.metastore.DefaultPartitionExpressionProxy`: Hive's own
    filters on partitions then fail.
- id: hive.error_parsing_conf
  contains: [error parsing conf, com.ctc.wstx.exc.Wstx, '-site.xml; lineNumber']
  meaning: A file of its settings is not valid XML.
  advice: >-
    The lines above name the file. `xmllint --noout FILE` shows the line. Is it empty? Copy it from another host. An `&`
    in a URL must be written `&amp;`. Is hive-site.xml a copy of the template? Keep only what you change.
- id: hive.relative_path_absolute_uri
  contains: ['Relative path in absolute URI: ${']
  meaning: A path in its settings has a variable that nobody fills in.
  advice: >-
    Put real folders in place of `${system:java.io.tmpdir}` and `${system:user.name}` in hive-site.xml, or take those
    settings out. They come from a copy of the template.
# Where Java does not start, the script also says that it cannot tell Hadoop's version.
- include: jvm.heap_too_small
- include: jvm.cgroups_unreadable
- include: jvm.invalid_option
  also_contains:
  - Invalid maximum heap size
  - Invalid initial heap size
  - Initial heap size set to a larger value
  - Could not reserve enough space for
  advice: >-
    Mend the option in hive-env.sh or hadoop-env.sh: `HADOOP_CLIENT_OPTS`, `HADOOP_OPTS` or `HADOOP_HEAPSIZE`. Hold it
    against `java -version`, and the heap against the host's memory.
- id: hive.could_not_find_load_main_class
  contains: [Could not find or load main class X, Could not find or load main class D]
  pattern: Could not find or load main class (?:X(?:m[xsn]|ss|X:|log)|D[a-z]\w*\.[\w.]+=)
  meaning: An option of Java has lost its `-`, and Java takes it for a class.
  advice: >-
    Look for the word in the error in `HADOOP_CLIENT_OPTS` and `HADOOP_OPTS` of hive-env.sh and hadoop-env.sh. Put the
    `-` back.
- id: hive.cannot_find_installation
  contains:
  - Cannot find hadoop installation
  - Unable to determine Hadoop version information
  - Missing Hive Execution Jar
  meaning: Its script does not find Hadoop or Hive's own jars.
  advice: >-
    Set `HADOOP_HOME` and `HIVE_HOME` in hive-env.sh. As the user of the service, `hadoop version` must work, and print
    nothing before the version.
- id: hive.running_process
  contains: [running as process]
  pattern: HiveServer2 running as process
  meaning: Its script takes it for running already.
  advice: >-
    `ps -fp PID` shows what that process is. A HiveServer2 that has no port yet tries to start again and again: its log
    says why. Is it another program? Then remove the old file hiveserver2.pid.
- id: hive.unknown_database
  contains: [Unknown database ', 'FATAL: database "']
  pattern:
  - (?:SQL\w*Exception|Exception\) ?|cause)[^\n]*Unknown database '
  - 'FATAL: database "[^"\n]+" does not exist'
  meaning: The database that it names is not there.
  advice: >-
    Compare `javax.jdo.option.ConnectionURL` with the databases of that server. For a new Hive, make the database, and
    its tables with `schematool -dbType TYPE -initSchema`. If it had one, restore a snapshot.
- id: hive.function_nucleus_ascii_already_exists
  contains: [FUNCTION 'NUCLEUS_ASCII' already exists, 'state=42X01,code=30000']
  meaning: '`schematool` works on Derby, as it has not found the settings of its database.'
  advice: >-
    Look at the `Metastore connection URL` that it prints. Is Derby not meant? Then put hive-site.xml into Hive's
    `conf`, and give the `-dbType` of that URL. If it is, and has your tables, it needs no `-initSchema`. Only if it
    never had any, `metastore_db` is half made: move that folder away, and keep it.
- id: hive.unknown_version_specified
  contains: [Unknown version specified for, No upgrade path found]
  meaning: '`schematool` has no script for this version.'
  advice: >-
    Compare the table VERSION with the scripts in `scripts/metastore/upgrade`. A vendor's version has other names, and
    an older Hive does not know newer tables. Use the `schematool` of the release that you go to, and take a snapshot
    first.
- id: hive.builder_set_time_zone
  contains: [Builder.setTimeZone, at com.mysql.cj.result.]
  pattern: Builder\.setTimeZone[^\n]*\n(?:[^\n]*\n){0,5}?[ \t]*at com\.mysql\.
  meaning: Its database tells the JDBC driver no time zone.
  advice: >-
    Try `SELECT @@time_zone` there, and add `serverTimezone` with the database's zone to
    `javax.jdo.option.ConnectionURL`.
- id: hive.no_suitable_driver_found_jdbc_mysql
  contains:
  - No suitable driver found for jdbc:mysql
  - No suitable driver found for jdbc:postgres
  - No suitable driver found for jdbc:mariadb
  - is unrecognized or represents more than one time zone
  - claims to not accept jdbcUrl
  - The connection property '
  meaning: Its JDBC driver does not take the URL or the time zone of its database.
  advice: >-
    Hold `javax.jdo.option.ConnectionURL` against `ConnectionDriverName` and the jar in `lib`. Is it about the time
    zone? Then add `serverTimezone=UTC` to the URL, or the zone of the database. MySQL's options are joined by `&amp;`
    in XML.
- id: hive.invalid_null_input_name
  contains: ['invalid null input: name']
  meaning: Its user has a number and no name, as in a container.
  advice: >-
    Kerberos is not at fault. Run `id` there: /etc/passwd needs a line for that number. Add one, or run it as a user of
    the image (`runAsUser` in Kubernetes).
- id: hive.cannot_get_kerberos_realm
  contains: [Can't get Kerberos realm, Cannot locate default realm]
  meaning: Its Java finds no realm of Kerberos.
  advice: >-
    That process must be able to read a krb5.conf with `default_realm`. Is the file not /etc/krb5.conf? Then name it
    with `-Djava.security.krb5.conf=FILE`, also under a scheduler or in a container.
- id: hive.message_stream_modified
  contains: [Message stream modified (41)]
  meaning: Its Java does not take the KDC's answer, though `kinit` may.
  advice: >-
    Most often it is `renew_lifetime` in krb5.conf. Give that process a copy without the line
    (`-Djava.security.krb5.conf=FILE`), and restart it. Else see that the realm has the same capitals as in the KDC.
- id: hive.kerberos_principal_should_parts
  contains: [Kerberos principal should have 3 parts]
  meaning: It is to use Kerberos, and its principal is not that of a service.
  advice: >-
    Does the error end with a bare user's name? Then it has not logged in: its core-site.xml needs
    `hadoop.security.authentication=kerberos`. Else write the principal as `hive/_HOST@REALM`, and try it with `kinit
    -kt KEYTAB PRINCIPAL`.
- include: kerberos.keytab_login_failed
  also_contains: [Login failure for, 'failure to login: for principal']
# With these it has reached one, and the entry of that failure tells more.
- id: hive.could_not_connect_meta_store_using
  contains: [Could not connect to meta store using any of the URIs provided]
  pattern: meta store using any of the URIs provided(?!.*(?:IO error acquiring password|No common protection layer|PKIX path|GSS initiate failed))
  meaning: It reaches no metastore.
  advice: >-
    `bdops hive status` shows which metastores serve. Does one? Then go by its `Most recent failure`: refused or unknown
    means a wrong `hive.metastore.uris`, timed out a firewall or a full metastore. Refused after it had worked? Then the
    metastore was down at that time: read its log from before its last start. A client that leaves connections open can
    end it: `ss -tn` on its host shows whose they are. Does none serve? Start one: `hive --service metastore`. If it
    ends again, give its log to `bdops hive log`.
- id: hive.too_many_open_sessions_stop_running
  contains: [Too many open sessions. Stop a running query before starting a new one]
  meaning: Hue's own limit on the sessions of one user is reached, not one of Hive.
  advice: >-
    Hue counts by its own records, against `max_number_of_sessions` under `[beeswax]` in hue.ini. Does `bdops hive
    queries` show statements of that user? Let them end, or raise the limit. If not, the records are stale: close that
    user's sessions in Hue. A restart of Hive does not clear them.
- id: hive.error_initializing_notification_event_poll
  contains: [Error initializing notification event poll]
  meaning: HiveServer2 cannot read the metastore's events.
  advice: >-
    Most often its user may not: the metastore's log says so. Set `hadoop.proxyuser.USER.hosts` and `.groups` for that
    user in the metastore's core-site.xml, and restart the metastore. Has that log nothing? Then the metastore may be
    down or not reached: see `bdops hive status` and `hive.metastore.uris`.
- id: hive.found_class_jline_terminal
  contains: [Found class jline.Terminal]
  meaning: Hive and Hadoop bring different versions of JLine.
  advice: Set `HADOOP_USER_CLASSPATH_FIRST=true`, so that Hive's newer jar comes first.
- id: hive.input_string_tcp
  contains: ['For input string: "tcp://']
  meaning: It takes the address of a Kubernetes service for its port.
  advice: >-
    Kubernetes gives each pod a variable for each service. One that is called `metastore` makes `METASTORE_PORT`, which
    Hive reads as a number. Look for that value in `env`. Set `enableServiceLinks: false` for the pod, or set the
    variable to the port.
- include: os.address_not_local
  pattern: Could not create ServerSocket on address{THROWN}(?P<cause>Cannot assign requested address)
  advice: >-
    Hold `hive.server2.thrift.bind.host` or `metastore.thrift.bind.host`, and that name in /etc/hosts, against `ip
    address`. In a cloud, take the host's private address.
- include: os.port_in_use
  also_contains: [Could not create ServerSocket on address]
  advice: >-
    `ss -ltnp` on its host shows which. Most often this service runs already, and needs no second start. Is it another
    program? Give one of them another port. An old HiveServer2 may still be waiting for its queries.

# What it tells while it runs, the gravest first.
running:
- include: os.conntrack_full
- include: jvm.full_gc
- id: hive.error_shuffle
  contains: [error in shuffle in]
  pattern: 'error in shuffle in{THROWN}(?P<cause>OutOfMemoryError: Java heap)'
  meaning: A task ran out of heap while it fetched what others wrote.
  advice: >-
    Lower `mapreduce.reduce.shuffle.input.buffer.percent` and `.memory.limit.percent` for this statement. Tez has
    `tez.runtime.shuffle.fetch.buffer.percent` and `tez.runtime.shuffle.memory.limit.percent`. Or give the task more:
    `mapreduce.reduce.memory.mb` with its `java.opts`, or `hive.tez.container.size`.
- id: hive.map_output_buffer_init
  contains: [MapOutputBuffer.init]
  pattern: 'OutOfMemoryError: Java heap space\s+at \S*MapOutputBuffer\.init\('
  meaning: A mapper has no room in its heap for its sort buffer.
  advice: >-
    Lower `mapreduce.task.io.sort.mb`, or raise `mapreduce.map.memory.mb` with its `java.opts`. Is `LocalJobRunner` in
    the stack? Then the job runs in the JVM of HiveServer2 or of the client: raise its `-Xmx`.
- id: hive.initializer_failed
  contains: [initializer failed]
  pattern: 'initializer failed{THROWN}(?P<cause>OutOfMemoryError: (?:Java heap|GC overhead))'
  meaning: The master of Tez ran out of heap while it split a table's files.
  advice: >-
    Raise `tez.am.resource.memory.mb`, and any `-Xmx` in `tez.am.launch.cmd-opts`, for a new session. For ORC, `SET
    hive.exec.orc.split.strategy=BI` reads no footers. Read fewer partitions, and see `bdops hive tables --problems` for
    small files.
# Tez repeats the error for each attempt, and for each cause.
- id: hive.failed_info
  contains: ['Vertex failed, vertexName=', ' failed, info=[', errorMessage=Cannot recover from this error]
  pattern: 'OutOfMemoryError: (?:Java heap|GC overhead)'
  within: (?:Vertex failed, vertexName=| failed, info=\[|errorMessage=Cannot recover from this error){TRACE}
  meaning: A task of a statement ran out of heap.
  advice: >-
    Raise `hive.tez.container.size` for this statement, and keep `-Xmx` in `hive.tez.java.opts` at 80 % of it. The stack
    says what needs it. `MapJoin` or `HashTable`: ANALYZE the tables, or `SET hive.auto.convert.join=false`. A writer of
    ORC or Parquet: too many partitions at once, so add DISTRIBUTE BY on their columns. `Sorter`: lower
    `tez.runtime.io.sort.mb`. `getSplits`: raise `tez.am.resource.memory.mb` instead. `bdops hive advise` finds a skewed
    key or old statistics, and says where a DISTRIBUTE BY can lose rows.
- id: hive.hive_beeline
  contains: [org.apache.hive.beeline.]
  pattern: OutOfMemoryError[^\n]*\n(?:[ \t][^\n]*\n){0,60}?\s+at org\.apache\.hive\.beeline\.(?:BufferedRows|Rows)
  meaning: '`beeline` itself ran out of heap.'
  advice: >-
    It keeps all rows to find the width of their columns. Give it `--incremental=true` or `--outputformat=tsv2`, or
    write the result with INSERT OVERWRITE DIRECTORY into a new folder, STORED AS ORC if values have line breaks. Its
    heap is set in `HADOOP_CLIENT_OPTS`.
- id: hive.error_calling_method_fetch_results
  contains: [Error in calling method FetchResults]
  pattern: 'Error in calling method FetchResults{TRACE}(?P<cause>OutOfMemoryError: (?:Java heap|GC overhead))'
  meaning: A JDBC client, such as `beeline`, ran out of heap while it fetched rows.
  advice: >-
    The server is not at fault. Fetch fewer rows, or write the result with INSERT OVERWRITE DIRECTORY into a new folder,
    STORED AS ORC if values have line breaks. Else give the client more heap: for `beeline` in `HADOOP_CLIENT_OPTS`.
- id: hive.error_heap_space
  contains: ['Error: Java heap space', 'Error: GC overhead limit exceeded']
  pattern: '(?:^|\] |Task: |: |Error running child : \S*OutOfMemory)Error: (?:Java heap space|GC overhead limit exceeded)'
  meaning: A task of MapReduce ran out of heap.
  advice: >-
    Raise `mapreduce.map.memory.mb` or `mapreduce.reduce.memory.mb` for this statement, and `-Xmx` in its `java.opts` to
    80 % of it. For a map join, `SET hive.auto.convert.join=false`. Is it one reducer alone? Then a key is skewed. Does
    it fill many partitions of ORC or Parquet? Each open file has a buffer: write fewer at once, and give the statement
    to `bdops hive advise`.
- id: hive.clean_notification_events
  contains: [.cleanNotificationEvents(, .getNextNotification(]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}\.(?:cleanNotificationEvents|getNextNotification)\('
  meaning: Its heap ran full while it read the events of NOTIFICATION_LOG.
  advice: >-
    Count the rows of that table. `cleanNotificationEvents` in the stack is the cleaner: old releases load all expired
    events at once (HIVE-19430), newer ones `metastore.event.db.clean.maxevents` of them. Lower that, or raise `-Xmx`
    until it gets through. `getNextNotification` is a client that reads events: let it ask for fewer at a time. Restart
    the metastore in any case. Replication and Impala read the table: do not empty it by hand.
- id: hive.fetch_task_execute
  contains: [.FetchTask.execute(]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}\.FetchTask\.execute\('
  meaning: Its heap ran full while it gathered all rows of a SELECT.
  advice: >-
    With `hive.fetch.task.caching`, Hive 4 holds all rows of a SELECT that starts no task, and small files can swell to
    many GB (HIVE-29632). Give it a LIMIT, or `SET hive.fetch.task.conversion=none`. Set the caching to false only where
    no transactional table is read: it keeps the cleaner from taking files under a reader. Restart the server.
- id: hive.client_recv_get_partitions
  contains: [Client.recv_get_partitions]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}Client\.recv_get_partitions'
  meaning: Its heap ran full while it fetched partitions from the metastore.
  advice: >-
    It is the heap of the caller, not that of the metastore: the CLI, Spark's driver, or HiveServer2. Let the statement
    read fewer partitions, or give the caller more `-Xmx`: the CLI takes it from `HADOOP_CLIENT_OPTS`. Restart a
    HiveServer2 after this error.
- id: hive.query_plan_string
  contains: [QueryPlan.toString, .serializePlan(, .serializeMapRedWork(]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}(?:QueryPlan\.toString|\.serialize(?:Plan|MapRedWork))\b'
  meaning: Its heap ran full while it wrote out the plan of a statement.
  advice: >-
    The plan is very large, as with thousands of partitions or many UNION ALLs (HIVE-6448). Read fewer partitions, cut
    the statement into steps, or raise `-Xmx`. Restart a HiveServer2 after this error.
- id: hive.task_heap_space
  contains: [Task. Java heap space, Task. GC overhead limit exceeded]
  meaning: HiveServer2 or the CLI itself ran out of heap, and not a task in YARN.
  advice: >-
    Does the statement read very many files or partitions? Then read fewer at once: MSCK has
    `hive.msck.repair.batch.size`. Does its job run locally? Then `SET hive.exec.mode.local.auto=false`. Else raise
    `HADOOP_HEAPSIZE` in hive-env.sh. Restart a HiveServer2 after this error.
- id: hive.sasl_transport_receive_message
  contains: [TSaslTransport.receiveSaslMessage(]
  pattern: 'OutOfMemoryError: Java heap space\s+at \S*TSaslTransport\.receiveSaslMessage\('
  meaning: Its heap ran out at a login, most often as a client speaks another protocol.
  advice: >-
    Old releases take such bytes for a huge length. Look for a scanner, a health check by HTTP, or a client without SASL
    or with TLS on that port. `jstat -gcutil PID` shows whether the heap is really full: then restart it.
- include: jvm.out_of_memory
  advice: >-
    Whose heap is it? Did only a statement fail? Then a task may have run out, as with many writers of ORC at once, and
    no restart helps: give `log` the statement's whole error. In a metastore, most often a client asks for very many
    partitions: the audit lines before it name the table and the client. `hive.metastore.limit.partition.request`
    refuses that. In a HiveServer2, read the stack: `fetchResults` means wide rows (lower the client's fetch size),
    `getSplits` very many files, `Driver.compile` a huge or deeply nested statement: do not run that one again. Sessions
    that nobody closes fill it too (`bdops hive sessions`). Does it fill over days, under little load? That is a leak:
    run `jmap -histo PID` before the restart. Else raise its `-Xmx`. Restart a server whose own heap was full.
- include: jvm.thread_limit
  advice: >-
    Before a restart, count its threads by name: `ps -L -o comm= -p PID | sort | uniq -c`, or `jstack PID` on Java 8.
    Each connection takes one, and `ss -tn` on its host shows which client leaks them. Many of another name come from a
    hook or a file system's jar: which has changed? Else raise `TasksMax` and `LimitNPROC` of its service, and restart
    it.
- id: hive.there_insufficient_memory_runtime
  contains: [There is insufficient memory for the Java Runtime]
  meaning: Its host has no memory left for a Java process.
  advice: >-
    `free -m` shows what is left, and the file hs_err_pid*.log which process asked. On MapReduce, each map join starts a
    Java with HiveServer2's own heap settings: lower `-Xms`, or `SET hive.auto.convert.join=false`. Else the heaps on
    that host are too large together.
- include: jvm.metaspace_full
  also_contains: ['OutOfMemoryError: PermGen', 'OutOfMemoryError: Compressed class space']
  advice: >-
    Each session that runs ADD JAR or a function `USING JAR` loads its classes anew, and they may stay. Put such jars
    into `hive.aux.jars.path`, and close idle sessions. `jmap -clstats PID` shows it. Restart it, and raise
    `-XX:MaxMetaspaceSize` only if it does not grow.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: >-
    `ls -l /proc/PID/fd` shows what they are. Sockets, or `.pipeout` and operation logs, mean sessions that nobody
    closes, if `bdops hive sessions` has as many. Operation logs without sessions are a leak of Hive before 4
    (HIVE-24590): set `hive.server2.logging.operation.enabled` to false, and restart it. Else {MORE_FILES}.
- id: hive.task_rejected_executor_service
  contains: [Task has been rejected by ExecutorService, ThreadPool is saturated with incoming requests]
  meaning: All of its worker threads are taken.
  advice: >-
    Each connection takes one. `bdops hive sessions`, or `ss -tn` on its host, shows which client keeps them. Have it
    close them before you raise `hive.server2.thrift.max.worker.threads`, or `metastore.server.max.threads`.
- id: hive.detected_pause_jvm_host_machine
  contains: [Detected pause in JVM or host machine]
  pattern: Detected pause in JVM or host machine[^\n]*approximately \d{5,}ms
  meaning: Its process stood still for ten seconds or more.
  advice: >-
    The line below says whether it collected garbage. If so, its heap is nearly full: see HIVE_HEAP, and look for a call
    over very many partitions just before. `No GCs detected` means swap or a busy host.
# A client's thread is named after the thread that made it. Four sessions in a row: the server needs a few itself.
- id: hive.got_ping_response_session
  contains: [Got ping response for session]
  pattern: '{PING}(0x\w+) .*\n{PING}(?!\1\b)(0x\w+) .*\n{PING}(?!(?:\1|\2)\b)(0x\w+) .*\n{PING}(?!(?:\1|\2|\3)\b)0x'
  meaning: Sessions or statements have opened several clients of ZooKeeper, and may leak them.
  advice: >-
    Count its connections to ZooKeeper with `ss -tnp`, now and in an hour. Do they only grow? Then see after which
    statements: those on tables in HBase may leave a client open, also with `hive.support.concurrency` off. A restart
    frees them for a while. At `maxClientCnxns` ZooKeeper refuses this host.
- id: hive.now_de_registered_zookeeper
  contains: [is now de-registered from ZooKeeper]
  meaning: HiveServer2 has left ZooKeeper, and ends after its last session.
  advice: >-
    During a restart or a drain this is meant. Else its znode was deleted, or went with its session after a pause: look
    above for `Detected pause` and `expired`. Only a restart brings it back.
- id: hive.direct_sql_failed_falling_back_orm
  contains: ['Direct SQL failed, falling back to ORM', direct SQL is disabled]
  meaning: The metastore's fast way to its database failed, and it takes the slow one.
  advice: >-
    Calls over many partitions then take minutes, and much heap. The exception with it says why: most often a table of
    another version (`schematool -dbType TYPE -validate`), or a filter whose value is not of the key's type.
- id: hive.direct_sql_query
  contains: ['Direct SQL query in ']
  pattern: Direct SQL query in \d{3,}[.\d]*ms[^\n]*PART_KEY_VAL\b
  meaning: Its database took 100 ms or more to find the partitions for a filter.
  advice: >-
    That matters only if such calls are frequent. Run that query with EXPLAIN in the database, and renew the statistics
    of PARTITION_KEY_VALS. That table has no index on PART_KEY_VAL, and one has helped others: try it on a copy first.
    Drop partitions that nobody needs.
- id: hive.select_distinct_a0_engine_part_col
  contains: [SELECT DISTINCT "A0"."ENGINE" FROM "PART_COL_STATS" "A0"]
  pattern: (?m)SELECT DISTINCT "A0"\."ENGINE" FROM "PART_COL_STATS" "A0" *$
  meaning: The metastore reads the statistics of all partitions to learn their engines.
  advice: >-
    The statement has no WHERE, so each call takes longer as PART_COL_STATS grows. That is a fault of early builds of
    Hive 4 (HIVE-25580): upgrade. Until then, an index on ENGINE may help: try it on a copy first.
- id: hive.too_many_clients_already
  contains:
  - too many clients already
  - remaining connection slots are reserved
  - Too many connections
  - '''max_user_connections'''
  - too many connections for role
  pattern:
  - too many clients already|remaining connection slots are reserved|Too many connections(?! from)
  - '''max_user_connections''|too many connections for role'
  meaning: Its database takes no more connections.
  advice: >-
    `SHOW PROCESSLIST` or `pg_stat_activity` shows who has them. Is it one metastore that is just starting? Then read
    the first error of its log, and see that its JDBC driver fits the database. If not: Each metastore has several pools
    of `datanucleus.connectionPool.maxPoolSize`. Raise `max_connections` of the database above the sum of all, or make
    them smaller. Does the error name a user or a role? Then raise its own limit.
- id: hive.objectstore_secondary_connection
  contains: [objectstore-secondary - Connection is not]
  meaning: The metastore's small second pool, from which it gets new ids, has no connection free.
  advice: >-
    `datanucleus.connectionPool.maxPoolSize` does not size this pool. Look for locks on SEQUENCE_TABLE in the database
    (HIVE_DATABASE). If there are none, DataNucleus waits for itself: save `jstack`, restart that metastore (`bdops hive
    restart NAME`), make fewer tables and partitions at once, and take a newer release.
# The metastore of Hive 4 uses Spring too, with a copy of Hikari under its own name.
- id: hive.plugin_datasource
  contains:
  - .plugin.datasource.
  - springframework.jdbc.
  - apache.ibatis.
  - zeppelin.jdbc.
  - GetConnectionTimeoutException
  - apache.hive.com.zaxxer.
  pattern: (?:Connection is not available, request|Timeout waiting for idle object|GetConnectionTimeoutException)(?!{TRACE}?\n[ \t]+at org\.apache\.hive\.com\.zaxxer\.)(?={TRACE}?\n[ \t]+at \S*(?:plugin\.datasource|springframework\.jdbc|apache\.ibatis|zeppelin\.jdbc)\.)
  meaning: A client's own pool has no connection free.
  advice: >-
    The stack is not Hive's, so no setting of Hive sizes this pool. Does `bdops hive status` show that the servers
    answer? Then raise the pool's size in that program, run fewer tasks at once, and see that each closes its
    connection.
- id: hive.connection_not_available_request_timed_out
  contains:
  - Connection is not available, request timed out
  - Timed out waiting for a free available connection
  - pool error Timeout waiting for idle object
  meaning: All connections of its pool are taken, or its database does not answer.
  advice: >-
    Look for locks and slow statements in the database first (HIVE_DATABASE). If it is well, raise
    `datanucleus.connectionPool.maxPoolSize`. Does it stay so under little load, or since an error of the database? Then
    connections may have leaked, which no larger pool mends: save `jstack` and the log, and restart that metastore. Is
    this the log of a JDBC client? Then the pool is that program's own: raise its size there.
- id: hive.version_information_found_metastore_differs
  contains: [Version information found in metastore differs]
  meaning: It is of another version than the tables in its database, and does not verify that.
  advice: >-
    It may write its own version into the table VERSION, and then others do not start. Is it a client? Give it
    `hive.metastore.uris`, and take the database's password from it. Turn `hive.metastore.schema.verification` on.
- id: hive.deadlock_detected
  contains: ['Deadlock detected in ']
  pattern: Deadlock detected in [^\n]*(?:Will wait|trying again)
  min_count: 5
  meaning: The metastore's calls deadlock in its database, and it repeats them.
  advice: >-
    Each repeat slows a lock or a commit. Let jobs that change the same table take turns. The database's log, or `SHOW
    ENGINE INNODB STATUS`, names the two statements. Is it Derby? That is not made for many writers.
- id: hive.could_not_determine_data_type_parameter
  contains: [could not determine data type of parameter $]
  meaning: PostgreSQL refuses a NULL that the metastore sends without its type.
  advice: >-
    That is a fault of Hive, and the database is sound. Is it the `Cleaner`? In Hive 4.0.1 it deletes the old files of a
    table without partitions, and then fails so. The compaction stays `ready for cleaning`, and the table takes no other
    until it is written again. Look for a fix in newer releases.
- id: hive.could_not_update_stats
  contains: [could not update stats]
  pattern: 'could not update stats[^\n]{0,200}?iceberg\.hive\.LockException: Timed out'
  meaning: A write to an Iceberg table could not get the lock for its statistics.
  advice: >-
    Its rows may be written already: look before you run it again. With `hive.txn.ext.locking.enabled=true` it may wait
    for its own lock (HIVE-28851), and so will each new run. Upgrade, or write with `SET hive.stats.autogather=false`
    and ANALYZE afterwards. Else `bdops hive check` names the holder (HIVE_LOCKS).
- id: hive.locks_underlying_objects_cannot_acquired
  contains: [Locks on the underlying objects cannot be acquired, Lock acquisition for, ms waiting for lock on]
  meaning: A statement or a commit gave up waiting for a lock.
  advice: >-
    Most often another statement still uses that table: let it end, and run this one again. A long SELECT blocks DROP
    and ALTER too. `bdops hive check` names the holder of a lock in the metastore (HIVE_LOCKS). `SHOW LOCKS DATABASE db
    EXTENDED` in Hive shows those in ZooKeeper too. More retries do not help where the holder is gone.
- id: hive.unable_acquire_lock_object_response
  contains: ['Unable to acquire lock, lock object LockResponse']
  meaning: A writer of Hudi did not get its lock in the metastore.
  advice: >-
    `bdops hive check` names the lock that is ahead (HIVE_LOCKS). It may be one that only waits: old releases of Hudi
    leave theirs behind when they give up, and it blocks all later writers until the metastore ends it. Upgrade Hudi.
- id: hive.waiting_lock
  contains:
  - 'WaitingForLockException: Waiting for lock'
  - 'Retrying task after failure: Waiting for lock'
  - 'Acquire lock failed with time: PT'
  meaning: A commit to an Iceberg or Paimon table waits for its lock in the metastore.
  advice: >-
    A few are usual where jobs share a table. If it lasts, `bdops hive check` names the holder (HIVE_LOCKS): often a
    writer that was killed, whose lock stays until the metastore ends it.
- id: hive.not_initiate_compaction
  contains: [Will not initiate compaction for]
  pattern: Will not initiate compaction for \S+ since last
  meaning: Hive has stopped compacting a table or a partition, as its last tries failed.
  advice: >-
    `SHOW COMPACTIONS` has the failed tries, and the worker's log their error. Mend that, then run `bdops hive compact
    TABLE`. After one has succeeded, Hive goes on by itself.
- id: hive.failed_refresh_policies_continue_use
  contains: [failed to refresh policies. Will continue to use]
  meaning: Ranger's plugin gets no policies, and goes by the last that it had.
  advice: >-
    New grants and revokes do not count meanwhile, and version -1 means that it has none. Try
    `ranger.plugin.hive.policy.rest.url` from that host. Does it say `serviceName=null`? Then ranger-hive-security.xml
    is not on its class path.
- id: hive.client_takes_zookeeper_hive_server2
  contains: [':2181']
  pattern: 'Could not open client transport with JDBC Uri: jdbc:hive2://[\w.,:-]+:2181(?![\w,])(?![^\n]*(?i:serviceDiscoveryMode))'
  meaning: A client takes ZooKeeper for HiveServer2.
  advice: >-
    2181 is ZooKeeper's port, and the URL lacks `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2`. Did
    you give that? Then put the URL in quotes: a shell ends the command at `;`.
- id: hive.open_txn_time_out_exceeded
  contains: [OpenTxnTimeOut exceeded]
  meaning: The metastore's database was too slow to open a transaction.
  advice: >-
    Its commit took longer than `metastore.txn.opentxn.timeout` (1 s). Look at the database's disk, its locks and the
    network to it: `bdops hive check`. The statement has written nothing, and can be run again.
- id: hive.connection_string_2181
  contains: ['connection string (:2181)']
  meaning: It looks for ZooKeeper, and `hive.zookeeper.quorum` is empty.
  advice: >-
    Name your ZooKeeper there, and restart it. Is it not meant to use one? The stack shows who does: in Hive 3 the
    privilege synchronizer (`startPrivilegeSynchonizer`) needs it, also without discovery.
- id: hive.invalid_characters_name
  contains: [due to invalid characters in the name]
  meaning: MSCK has found a folder whose name has a character that it refuses.
  advice: >-
    The error names it. Most often that is an escaped `:` or `/`. Add it by ALTER TABLE ... ADD PARTITION with its
    LOCATION. `SET hive.msck.path.validation=skip` lets MSCK add the others.
# ZooKeeperHiveClientHelper: no znode is left after those of the servers that have failed.
- id: hive.tried_all_existing_hive_server2_uris
  contains: [Tried all existing HiveServer2 uris from ZooKeeper]
  meaning: A client has no HiveServer2 left to try.
  advice: >-
    Does `bdops hive status` show servers that are registered? Then each has refused this client, and the driver hides
    why. Most often its user, password or ticket is missing or wrong, or it cannot resolve their names. Connect it
    straight to one server: that shows the real error. If they serve, also compare `zooKeeperNamespace` in its URL.
- id: hive.unable_read_hive_server2_configs_zookeeper
  contains: [Unable to read HiveServer2 configs from ZooKeeper, Unable to read HiveServer2 uri from ZooKeeper]
  meaning: A client finds no HiveServer2 in ZooKeeper.
  advice: >-
    `bdops hive status` shows which are registered. If some are, compare the hosts and `zooKeeperNamespace` in the
    client's URL with the servers' settings. With Kerberos, the client may have failed to log in to ZooKeeper: look
    above for `AuthFailed`. Is none registered? Most often HiveServer2 is down or still starting: read its log. One that
    runs registers only with `hive.server2.support.dynamic.service.discovery=true`.
# Thrift takes the first byte for a status of SASL: 21 and 22 begin TLS, 71, 72 and 80 HTTP, -128 a call without SASL.
- id: hive.invalid_status
  contains: [Invalid status 2]
  pattern: Invalid status 2[12]\b
  meaning: One side speaks TLS, and the other does not.
  advice: The client's URL needs `ssl=true` and a trust store where `hive.server2.use.SSL` is on, and only there.
- id: hive.one_side_speaks_http_other
  contains: [Invalid status 7, Invalid status 80]
  pattern: Invalid status (?:71|72|80)\b
  meaning: One side speaks HTTP, and the other does not.
  advice: >-
    The client's URL needs `transportMode=http` and `httpPath` where `hive.server2.transport.mode` is http, and only
    there. In a server's log it may be no more than a health check at the wrong port.
- id: hive.unsupported_unrecognized_ssl_message
  contains: [Unsupported or unrecognized SSL message]
  meaning: A side that expects TLS got plain text.
  advice: >-
    A metastore and its clients, Spark too, need the same `hive.metastore.use.SSL`; Trino has
    `hive.metastore.thrift.client.ssl.enabled`. For HiveServer2 it is `ssl=true` in the URL. Has the stack S3 in it?
    Then begin `fs.s3a.endpoint` with `http://` for a store without TLS. Is it LDAP? Then `ldaps://` needs the port for
    TLS, mostly 636.
- id: hive.set_ugi_not_successful_likely_cause
  contains: ['set_ugi() not successful, Likely cause']
  meaning: The metastore hung up at a client's first call.
  advice: >-
    Most often it is not the version: the metastore wants Kerberos, and the client does not know. Give the client the
    metastore's `hive.metastore.sasl.enabled`, `hive.metastore.kerberos.principal` and `hive.metastore.use.SSL`. Are
    they the same? Then see whether the metastore was still starting.
- id: hive.invalid_status_128
  contains: [Invalid status -128]
  meaning: A client calls without the login that the server expects.
  advice: >-
    Take `auth=noSasl` out of its URL, unless `hive.server2.authentication` is NOSASL. A metastore's client needs the
    same `hive.metastore.sasl.enabled` as the metastore. Is this HiveServer2's log? Then a metastore's client may have
    called the wrong port: it needs 9083, not 10000.
- id: hive.client_protocol_unset
  contains: ['''client_protocol'' is unset', 'is unset! Struct:TOpenSessionReq']
  meaning: The client is newer than HiveServer2.
  advice: >-
    Use the JDBC driver or `beeline` of the server's version. Spark brings its own, which may be first in PATH. In Hue,
    lower `thrift_version`.

# Errors of sessions and statements. Checks look for them too.
jobs:
- id: hive.hoodie_table_not_found_path
  contains: [Hoodie table not found in path]
  pattern: Hoodie table not found in path \S*/tmp/hive/[^/\s]+/[\da-f]{8}-[\da-f]{4}-
  meaning: Hive found no data file of a Hudi table, and gave Hudi its own scratch folder to read.
  advice: >-
    Has the table or partition only log files? Their names begin with a dot, so Hive skips them. Let Hudi compact it,
    which writes base files.
- id: hive.hoodie_realtime_record_reader_can_only
  contains: [HoodieRealtimeRecordReader can only work on]
  meaning: Hive has joined the files of a Hudi table into splits that Hudi cannot read.
  advice: >-
    `SET hive.input.format=org.apache.hadoop.hive.ql.io.HiveInputFormat`, or take Hudi's HoodieCombineHiveInputFormat.
    Set it in the session that runs the query. The table is not damaged.
- id: hive.read_past_end_rle_integer
  contains: [Read past end of RLE integer]
  meaning: An ORC file lacks a stream that its column needs.
  advice: >-
    Does the error say `kind SECONDARY` and `length: 0`, of a decimal? Then an old writer, as in Spark before 3, has
    left out the scale (HIVE-13083, SPARK-26437): write the table again from its source, with a newer one. Else try the
    file with `hive --orcfiledump -d`: it may be damaged, or too new for this reader.
- id: hive.writer_version
  contains: [ORC split generation failed, WriterVersion.from(]
  pattern: 'split generation failed with exception: ?(?:java\.lang\.)?ArrayIndexOutOfBounds|OutOfBoundsException[^\n]*\s+at \S+WriterVersion\.from\('
  meaning: An old reader of ORC fails on a file's footer.
  advice: >-
    Is it Hive 2.1 or older, with `WriterVersion.from` in the stack? Then a newer program wrote the file, and it is not
    damaged: upgrade the reader, or write with an older ORC library. Else try the file with `hive --orcfiledump`.
- id: hive.hive_taken_command_such_set
  contains: [cannot recognize input near]
  pattern: (?i)cannot recognize input near .(?:set|add|reset|dfs). .* in statement
  meaning: Hive has taken a command such as SET for SQL.
  advice: It knows such a command only as the first word of a call. Take out the comment before it, and send it alone.
- id: hive.possible_column_names
  contains: ['possible column names are: ']
  pattern: 'possible column names are: `?\)'
  meaning: A SELECT has no table to take its column from.
  advice: >-
    Does it lack its FROM? A tool may have sent only the line of the cursor, or the text before a `;`. If the name is
    meant as a text, put it into quotes.
- id: hive.create_table_statement
  contains: [in create table statement]
  pattern: mismatched input '(?!(?i:not)')\w+' expecting \) near '(?i:string|(?:tiny|small|big)?int|double|float|boolean|date|timestamp|>)' in create table
  meaning: The list of a table's columns goes on without a comma.
  advice: >-
    Is the word in the error the next column? Then put a comma before it. Else Hive does not take that word after a
    type, as UNSIGNED or AUTO_INCREMENT: take it out.
- id: hive.jdoql_single_string_query_should_always
  contains: [JDOQL Single-String query should always start with SELECT]
  meaning: The metastore sends a query in the wrong language.
  advice: >-
    That is a fault of this build of the metastore, and not of its database. Is `updateParameterWithExpectedValue` in
    the stack? Then take a build with the whole fix of HIVE-28121. Or set Iceberg's `engine.hive.lock-enabled=true`, for
    all writers of the table at once: mixed writers can lose commits.
- id: hive.invalid_function
  contains: [Invalid function]
  pattern: Invalid function ['`\\]*(?i:(?:date|timestamp|datetime)_trunc|week_of_year|day_of_(?:month|week)|date_parse|date_diff|date_part|dateadd|timestamp(?:diff|add)|str_to_date|to_(?:char|timestamp|number|unixtime)|now|getdate|sysdate|curdate|ifnull|group_concat|string_agg|listagg|array_agg|unnest|json_extract(?:_scalar)?|from_json|approx_count_distinct|try_cast|split_part|strpos|charindex|len|cardinality|element_at|format_datetime|from_iso8601_timestamp|median|regexp_(?:like|substr)|nvl2|iif|sequence|random|count_if|any_value|convert(?:_tz)?|generate_series|from_iso8601_date|truncate)(?!\.?\w)
  meaning: The statement calls a function of another SQL dialect.
  advice: >-
    Hive 4.0.1 has no such function built in. Did a tool write the statement? Then set its dialect to Hive, or upgrade
    it. Else take Hive's own from `SHOW FUNCTIONS`: `trunc`, `date_format` and `date_add` for dates, `nvl` for NULL,
    `collect_list` for lists, `get_json_object` for JSON, `rand` for random numbers. Is it a function of your own? Then
    try `RELOAD FUNCTION`.
- id: hive.parent_table_not_found
  contains: [Parent table not found, Internal error processing add_foreign_key]
  meaning: A foreign key names a table that the metastore does not find.
  advice: >-
    A name without a database is looked for in the session's database. Write `REFERENCES db.table`, or run `USE db`
    first. Is the name right already? Then see that this table has a primary key, and read the metastore's log.
- id: hive.out_allowed_range
  contains: ['out of allowed range [1,']
  pattern: (?:Varchar|Char) length -?\d+ out of allowed range
  meaning: A CHAR or VARCHAR has a length that Hive does not allow.
  advice: >-
    A CHAR holds 1 to 255 characters, and a VARCHAR up to 65,535. Declare a longer column as STRING. Did another program
    make the table, or its SerDe? Then change the type there, or take a newer connector. The files are not damaged.
- id: hive.equivalence_mapping_violation
  contains: [equivalence mapping violation]
  meaning: The planner failed by a known bug (HIVE-24167).
  advice: >-
    It mostly comes where Hive stores the rows of a WITH. Run the query after `SET
    hive.optimize.cte.materialize.threshold=-1`. If it still fails, cut it into steps with temporary tables.
- id: hive.more_executors_same_thread_executor
  contains: [MoreExecutors.sameThreadExecutor()]
  meaning: A client calls a method that its Guava no longer has.
  advice: >-
    An old Curator does that, as in an old JDBC driver that finds HiveServer2 through ZooKeeper. Take a newer standalone
    driver, with no other Guava beside it. Until then, name a HiveServer2 itself in the URL.
- id: hive.jceks_permission_denied
  contains: [.jceks (Permission denied)]
  meaning: It may not read a store of passwords.
  advice: >-
    Is this a client? Then its `hadoop.security.credential.provider.path` may name the store of a server: give it
    settings of its own. A server's own user must be able to read it. Do not open the file to all: it has the passwords.
- id: hive.input_string_nion
  contains: ['For input string: "NION"']
  meaning: A table that was made transactional has folders of an earlier UNION ALL.
  advice: >-
    The vectorized reader takes such a folder for a delta. Run `SET hive.vectorized.execution.enabled=false`, and copy
    the rows to a new table, STORED AS ORC. Do not move the files: the ids of their rows depend on their names.
- include: hdfs_client.impersonation_denied
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` (or `.users`) in core-site.xml for the first user in the error, by
    the short name that `hadoop.security.auth_to_local` gives it. NameNodes, ResourceManagers and metastores must read
    it anew. Do this only for the user of a trusted service, which can then act as all these users. Name them and the
    hosts, not `*`. Are both names the same? Then the client need not act for anybody: turn off its impersonation for
    that user, or look for a `doAs` inside another.
- id: hive.no_login_module_found
  contains: [No LoginModule found for, unable to find LoginModule class]
  meaning: This Java lacks a login module that Hadoop needs.
  advice: >-
    Is the class in `com.sun.security.auth`? Then run the program on a full JDK: `java --list-modules` must have
    `jdk.security.auth`. Another class needs its jar on the class path, or its right name in the JAAS file.
- include: kerberos.no_ticket
  also_contains: ['[Krb5LoginModule] authentication failed', No Kerberos credentials available]
  advice: >-
    For a client: `klist`, then `kinit`; a Java program also needs `hadoop.security.authentication=kerberos` in its
    core-site.xml. For a server: `klist -kt` shows whether its keytab has the principal of its settings. Restart it
    after the keytab has changed, and without `HADOOP_USER_NAME` (HIVE-26739). A proxy user (doAs, an engine of Kyuubi)
    never has one: who starts it must fetch it a delegation token. Do users log in by LDAP, and only calls to the
    metastore fail? They have no ticket, so HiveServer2 must get them a token: it needs
    `hive.server2.authentication.kerberos.principal` and `.keytab` with LDAP too. Old releases get none: leave their
    `hive.metastore.uris` empty, and give them the database. Does a client with `HADOOP_PROXY_USER` fail since a
    metastore's restart? It gets no new token (HIVE-28913): restart it.
- id: hive.hdfs_should_writable
  contains: [on HDFS should be writable, should be writable. Current permissions are]
  meaning: Not all users may write into the scratch folder.
  advice: >-
    The folder in the error (`hive.exec.scratchdir`) needs the mode 733 at least. Does `fs.defaultFS` name the right
    HDFS? Without one, as in a local Spark, it is on the local disk. On Windows, set it with `winutils.exe chmod`.
- id: hive.duplicate_entry
  contains: [Duplicate entry, duplicate key value violates, Violation of PRIMARY KEY, ORA-00001]
  pattern:
  - Duplicate entry '\d+' for key '[\w.]*(?:PRIMARY|EVENT_ID)'|violates unique constraint "\w+(?<!_PARAMS)(?:_pkey|_EVENT_ID)"
  - (?:PRIMARY KEY constraint '|ORA-00001. unique constraint \()[\w.]+(?<!_PARAMS)_PK\b
  meaning: The metastore gave out an id that its database has already.
  advice: >-
    Did the metastore's database fail over, or was it restored? Then a counter may be behind: HIVE_DATABASE checks the
    main ones. Else compare `NEXT_VAL` in SEQUENCE_TABLE with the highest id of the table in the error. Events and
    transactions have their own counters, such as NOTIFICATION_SEQUENCE. See that one database alone takes writes, take
    a snapshot, stop all metastores, and raise the counter above that id. Delete no rows. Was there no failover or
    restore, and is the counter ahead? Then two calls may have met: change nothing in the database. On SQL Server,
    several metastores can take the same ids (datanucleus-rdbms 353): until that is mended, let one alone take writes.
- id: hive.incorrect_result_size_expected
  contains: ['Incorrect result size: expected 1', Transaction tables not properly initialized]
  pattern: 'enqueueLock[^\n]*Incorrect result size: expected 1|Transaction tables not properly initialized'
  meaning: A counter in the metastore's database has no row, or several.
  advice: >-
    Count the rows of NEXT_LOCK_ID, or of the table in the error: it must have one. A script of `schematool` or a dump
    may have run twice, or in part. Take a snapshot, stop all metastores, and leave one row, above every id in use.
- id: hive.lock_wait_timeout_exceeded
  contains: [Lock wait timeout exceeded]
  meaning: A session in the metastore's MySQL holds a lock for long.
  advice: >-
    In the metastore's MySQL, `SELECT * FROM information_schema.INNODB_TRX ORDER BY trx_started` shows the oldest
    transaction. Has it locked rows, and runs no statement? Then its client may have left it open: `SHOW PROCESSLIST`
    names the host. Restart that metastore, or `KILL` that session, which rolls its work back.
- id: hive.total_number_locks_exceeds_lock_table
  contains: [The total number of locks exceeds the lock table size]
  meaning: The metastore's MySQL has no memory left for the locks of its rows.
  advice: >-
    Raise `innodb_buffer_pool_size`: the locks are kept there. `information_schema.INNODB_TRX` shows who has locked the
    most rows. Drop or alter very many partitions in batches.
- id: hive.error_out_shared_memory
  contains: ['ERROR: out of shared memory']
  meaning: The metastore's PostgreSQL has no memory left for locks.
  advice: The hint below it names the setting, most often `max_locks_per_transaction`. Raise it, and restart PostgreSQL.
- id: hive.packet_query_too_large
  contains: [Packet for query is too large, Got a packet bigger than]
  meaning: A statement of the metastore is larger than its MySQL takes.
  advice: Raise `max_allowed_packet` in MySQL, and restart the metastores one by one. A restore of a dump needs it too.
- id: hive.impossible_write_binary_log_since_binlog
  contains: [impossible to write to binary log since BINLOG_FORMAT]
  meaning: The metastore's MySQL logs statements, and cannot log those of Hive.
  advice: Set `binlog_format` to ROW, on its replicas first. Then restart the metastores one by one.
- id: hive.running_read_only_option
  contains: [running with the --read-only option, running with the --super-read-only option, in a read-only transaction]
  meaning: The metastore's database takes no writes.
  advice: >-
    After a failover the metastores may still talk to a replica. Let `javax.jdo.option.ConnectionURL` lead to the
    primary, and restart them one by one. Do not make a replica writable beside it.
- id: hive.fatal_database_system
  contains: ['FATAL: the database system is ']
  meaning: The metastore's PostgreSQL is starting, stopping or recovering.
  advice: >-
    Its own log says why, and how far it is: look for a full disk, or a process that was killed for memory. Let a
    recovery end, and remove nothing from `pg_wal`.
- id: hive.marked_crashed
  contains: [is marked as crashed and]
  meaning: A table of the metastore's MySQL is damaged.
  advice: >-
    See that its disk has room. Stop the metastores and copy that table's files, then run `REPAIR TABLE` in MySQL: it
    can lose rows. Or restore a snapshot. Hive's tables should be InnoDB, not MyISAM.
- id: hive.sql_require_primary_key
  contains:
  - sql_require_primary_key
  - without an explicit primary key with pxc_strict_mode
  - does not comply with the requirements by an external plugin
  meaning: The metastore's MySQL wants a primary key, which some tables of Hive lack.
  advice: >-
    Turn `sql_require_primary_key` off for `schematool`. Group Replication and Galera do need keys: use one primary with
    plain replicas, or take a snapshot and add a key to each such table.
- id: hive.could_not_extend_file
  contains: [''' is full', could not extend file, error 28 from storage engine]
  pattern:
  - The table '[^'\n]+' is full|could not extend file
  - error 28 from storage engine
  meaning: The metastore's database has no room.
  advice: >-
    Give the disk of the metastore's database more room. Remove none of its files by hand. In MySQL it may be the disk
    of `tmpdir`.
- id: hive.cannot_create_write_file
  contains: [Can't create/write to file ']
  meaning: The metastore's MySQL cannot write a file.
  advice: >-
    On the database's host, look at the folder in the error, most often its `tmpdir`. Code 13 is a missing right, 28 a
    full disk, 2 a folder that is gone.
- id: hive.incorrect_string_value
  contains: ['Incorrect string value: ']
  meaning: A column in MySQL cannot hold a character.
  advice: >-
    Hive makes most of its columns in latin1. Keep such characters out of comments and partition values, or take a
    snapshot and change the character set of the column in the error. Is its name in lower case? Then it is likely in
    another database, such as Hue's or the target of an export.
- id: hive.maximum_allowed_number_open_transactions
  contains: [Maximum allowed number of open transactions]
  meaning: The metastore has as many open transactions as it may.
  advice: >-
    `SHOW TRANSACTIONS` shows whose they are. Stop the client that leaves them open before you raise
    `hive.max.open.txns`.
- id: hive.background_threadpool_cannot_accept
  contains: [The background threadpool cannot accept]
  meaning: HiveServer2 runs and queues as many statements as it may.
  advice: >-
    `bdops hive queries` shows what they are. If they get on, raise `hive.server2.async.exec.threads`, or add a server.
- id: hive.not_allowed_perform_api_call
  contains:
  - is not allowed to perform this API call
  - Not authorized to make the get_
  - Internal error processing get_current_notificationEventId
  - Error when getting current notification event ID
  meaning: The metastore does not let this user read its events.
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` for HiveServer2's user in the metastore's core-site.xml, and restart
    the metastore. Has the metastore's log another error? Then see its table NOTIFICATION_SEQUENCE.
- id: hive.metastore_failed_lock_transaction
  contains: [Internal error processing]
  pattern: Internal error processing (?:lock|open_txns)\b
  meaning: The metastore failed at a lock or a transaction.
  advice: >-
    The metastore's own log has the cause. Most often its database lacks tables such as `HIVE_LOCKS`, as `schematool`
    did not make it. Iceberg needs them too.
- id: hive.server_failed_call
  contains: [Internal error processing]
  pattern: Internal error processing (?!lock\b|open_txns\b)
  meaning: The server failed at a call, and does not tell its client why.
  advice: The own log of the metastore or HiveServer2 that was called has the cause, at the same time.
# The calls of HiveServer2 begin with a capital, those of the metastore do not.
- id: hive.client_hive_server2_called_port
  contains: [nvalid method name]
  pattern: nvalid method name\W{1,4}[A-Z]
  meaning: A client of HiveServer2 has called a port that does not have its call.
  advice: >-
    Is the port that of HiveServer2 (10000), and not the metastore's (9083)? Does the client's login fit
    `hive.server2.authentication`? Do other calls work? Then its driver is newer than the server.
- id: hive.does_not_exist
  contains: ['does not exist: `']
  pattern: 'Database does not exist: `'
  meaning: Hive takes the backquotes for a part of the name.
  advice: >-
    See `SET hive.support.quoted.identifiers`. With `none` it takes no quoted names: set `column`, or leave the quotes
    out.
- id: hive.metastore_does_not_call_client
  contains: [nvalid method name]
  pattern: nvalid method name(?!\W{1,4}[A-Z])
  meaning: The metastore does not have a call that its client uses.
  advice: >-
    Use a client for the metastore's version: an old metastore lacks new calls, and Hive 4 has dropped old calls (4.0.1
    `get_table`). Iceberg uses the client on Spark's own class path, whatever `spark.sql.hive.metastore.version` says.
    Is the port the metastore's (9083), and not that of HiveServer2?
- id: hive.number_dynamic_partitions_created
  contains:
  - Number of dynamic partitions created is
  - tried to create too many dynamic partitions
  - partitions per node, number of
  meaning: An insert makes more partitions than it may.
  advice: >-
    Are the partition columns the last of its SELECT, in their order? If so many are meant, raise
    `hive.exec.max.dynamic.partitions` and its `.pernode` for this statement.
- id: hive.number_partitions_scanned
  contains: [Number of partitions scanned (=]
  meaning: A statement reads more partitions than it may.
  advice: Give it a filter on the partition columns. The limit in the error keeps the metastore's heap from filling.
- id: hive.map_join_memory_exhaustion
  contains: [MapJoinMemoryExhaustion, Hash table loading exceeded memory limits, Map local work exhausted memory]
  meaning: The small side of a join does not fit into memory.
  advice: >-
    Hive may have taken it for smaller than it is: ANALYZE its tables. Else lower
    `hive.auto.convert.join.noconditionaltask.size` for this statement, or `SET hive.auto.convert.join=false`.
- id: hive.task_statement_made_one_value
  contains: [Requested array size exceeds VM limit]
  pattern: (?:Hive Runtime Error|Vertex failed|Error running child){THROWN}(?P<cause>Requested array size exceeds VM limit)
  meaning: A task of a statement made one value too large for Java.
  advice: >-
    More heap does not help. Look for `collect_list` or `collect_set` over a frequent key, such as NULL, and filter or
    split that key. Else a text file has no line ends.
- id: hive.smaller_than_minimum_allocation_size
  contains: [is smaller than the minimum allocation size]
  meaning: A task writes too many files of Parquet at once.
  advice: >-
    Each partition has a writer with its own buffer. Add DISTRIBUTE BY on the partition columns, or write fewer
    partitions at once. Else give the tasks more heap. {DISTRIBUTED}.
- id: hive.running_beyond_physical_memory_limits
  contains:
  - is running beyond physical memory limits
  - beyond the 'PHYSICAL' memory limit
  - Container killed by YARN for exceeding
  meaning: YARN killed a container for its memory.
  advice: >-
    Raise `hive.tez.container.size`, or `tez.am.resource.memory.mb` if it was the application's master. Keep `-Xmx` at
    80 % of it. On MapReduce it is `mapreduce.map.memory.mb` or `mapreduce.reduce.memory.mb`, on Spark
    `spark.executor.memoryOverhead`.
- id: hive.write_conflict
  contains: [due to a write conflict on]
  meaning: Two transactions changed the same table or partition, and the later one was undone.
  advice: Run it again. Let UPDATE, DELETE and MERGE of one partition take turns.
- id: hive.character_set_charset_name
  contains: ['[CHARACTER SET charset_name]']
  meaning: The metastore makes its tables by itself, in a way that does not fit its JDBC driver.
  advice: >-
    This comes with Connector/J 8. Make the tables of a new Hive with `schematool -dbType mysql -initSchema` in an empty
    database, and set `datanucleus.schema.autoCreateAll=false`. Or take Connector/J 5.1, if the database accepts it.
- id: hive.timed_out_wait_request_id
  contains:
  - timed out wait request for id
  - failed to execute syncNotifications
  - Failed to sync requested HMS notifications
  meaning: Changes of databases and tables wait for Sentry, which is behind the metastore's events.
  advice: >-
    Each waits up to `sentry.notification.sync.timeout.ms` (200 s). See that Sentry runs, and what HMSFollower says in
    its log. Does the highest id in its table SENTRY_HMS_NOTIFICATION_ID gain on the newest event of NOTIFICATION_LOG?
    Then hold back jobs that change many partitions, and let it catch up. Do not skip events: rights then stay as they
    were for tables that were dropped or renamed.
- id: hive.could_not_set_parameter_position
  contains: [Could not set parameter at position]
  meaning: MariaDB's JDBC driver misreads the metastore's SQL.
  advice: >-
    The statement never reached the database. Put MySQL's Connector/J into `lib`, take MariaDB's jar out, and set
    `javax.jdo.option.ConnectionDriverName` and a `jdbc:mysql:` URL. Try it on one metastore first.
# PostgreSQL 9.6 and 12 dropped these columns of the catalog. Type 10 is SCRAM, the default from 14 on.
- id: hive.option_sql_select_limit
  contains:
  - OPTION SQL_SELECT_LIMIT
  - Unknown system variable '
  - Unable to load authentication plugin
  - Unknown initial character set index
  - Client does not support authentication protocol
  - column am.amcanorder does not exist
  - .adsrc does not exist
  - The authentication type 10 is not supported
  meaning: The metastore's JDBC driver does not fit its database.
  advice: >-
    Put a JDBC driver for the database's version into Hive's `lib`, take the old one out, and restart the metastores one
    by one.
- id: hive.unknown_column_reserved
  contains: [Unknown column 'RESERVED' in ']
  meaning: MySQL's JDBC driver takes MariaDB for MySQL 8, and asks its catalog for a column that is not there.
  advice: >-
    Hive's tables are not meant: leave the schema as it is. Add `useInformationSchema=false` to
    `javax.jdo.option.ConnectionURL`, and try it on one metastore first. It comes with MariaDB 11, so pin the version of
    a container's image.
- id: hive.two_starts_metastore_code_met
  contains: [DELETEME]
  pattern: DELETEME\d+['"] (?:doesn't|does not|already) exist
  meaning: Two starts of the metastore's code met at a scratch table (DELETEME), and the schema is whole.
  advice: >-
    Run it again. Before Hive 2, `datanucleus.fixedDatastore=true` keeps DataNucleus from making that table. Clients
    with `hive.metastore.uris` do not run that code themselves.
# Hive's names are in capitals, and DataNucleus calls its tables A0, B0 and so on.
- id: hive.unknown_column
  contains:
  - Unknown column '
  - ''' doesn''t exist'
  - '" does not exist'
  - Required table missing
  - Invalid column name
  - 'ERROR: column '
  - Invalid object name
  - ORA-00904
  - is either not in any table
  pattern:
  - 'SQLServerException: Invalid (?:column|object) name ''(?!DELETEME)[A-Z_0-9]+'''
  - '(?:ORA-00904: "|ERROR: column |Column '')[A-Z]0"?\."?[A-Z_]+(?:": invalid| does not exist|'' is either)'
  - (?<!detailMessage = )Unknown column '(?!RESERVED')[\w.]+' in '
  - Table '\w+\.(?!DELETEME)[A-Z_0-9]+' doesn't exist
  - 'ERROR: (?:relation|column) "(?!DELETEME)[A-Z_0-9]+" does not exist'
  - Required table missing
  - Table '\w+\.(?:version|dbs|tbls|ctlgs)' doesn't exist
  meaning: The metastore's database lacks a table or a column.
  advice: >-
    Does the JDBC URL name the right server and database? Was an upgrade left out, or did it end halfway? `schematool
    -dbType TYPE -info` and `-validate` say so. Take a snapshot (`bdops hive snapshot create`) before `-upgradeSchema`.
    Is the database new and empty? Then run `-initSchema`. Was its MySQL moved? `lower_case_table_names` must be as
    before. Is the schema valid, and of this release? Then Hive's own statement is wrong: change no table, and take a
    newer release.
- id: hive.already_exists_state_p07
  contains:
  - already exists (state=42P07
  - relation "BUCKETING_COLS" already exists
  - already exists (state=42S01
  - (state=42000,code=1061)
  - (state=42S21,code=1060)
  meaning: '`schematool` was to make tables that are there already.'
  advice: >-
    Drop no table. A script that runs `-initSchema` at each start may pass over this; Hive's Docker image skips it with
    `IS_RESUME=true`. Is this Hive newer than the last one that ran there? Then take a snapshot, and run
    `-upgradeSchema`. Did an upgrade give this error? Then an earlier upgrade ended halfway.
- id: hive.column_engine_cannot_null
  contains: [Column 'ENGINE' cannot be null, null value in column "ENGINE"]
  meaning: A client stores statistics without the name of an engine, which this metastore needs.
  advice: >-
    The client is made for another release of the metastore, as Trino is with that of CDP 7. Upgrade it, or have it
    store none: in Trino `hive.collect-column-statistics-on-write=false`, and no ANALYZE. Its retries may look like a
    timeout. The rows of an INSERT may be there: look before you run it again.
- id: hive.column_stats_data_cannot_cast
  contains: [ColumnStatsData cannot be cast to]
  meaning: 'The metastore cannot merge statistics of columns: a bug of Hive 3.'
  advice: >-
    An INSERT that failed in StatsTask has written its rows: do not run it again. Set
    `hive.stats.column.autogather=false` for the writers, or upgrade. ANALYZE ... FOR COLUMNS does not help, and brings
    the fault to tables that worked.
- id: hive.non_local_session_path_expected_null
  contains: [Non-local session path expected to be non-null]
  meaning: A statement ran in a session that was never started.
  advice: >-
    Is it the compaction of an insert-only table? Hive 3.1.3 fails each of these, and the rows stay. Write a copy as a
    full ACID table, or upgrade. A program that embeds Hive must call SessionState.start.
- id: hive.invalid_column_statistics_data
  contains: [Invalid column statistics data]
  meaning: A client cannot read the statistics that the metastore has of a column.
  advice: >-
    Is the column a timestamp? Hive 4 keeps its statistics in a form that older releases of Trino do not know: upgrade
    Trino. Until then set `hive.collect-column-statistics-on-write=false` there, and run no ANALYZE. For another type,
    make them anew in Hive: ANALYZE TABLE ... COMPUTE STATISTICS FOR COLUMNS.
- id: hive.does_not_default_value
  contains:
  - doesn't have a default value
  - violates not-null constraint
  - is of type boolean but expression is of type
  - is of type character but expression is of type
  - 'operator does not exist: '
  meaning: A column of the metastore's database has no value, or another type than Hive expects.
  advice: >-
    The tables are of another version than this metastore, or were converted from another kind of database. Compare the
    column in the error with Hive's own script in `scripts/metastore/upgrade`, and run `schematool -dbType TYPE
    -validate`. Take a snapshot before you change it.
- id: hive.specified_key_too_long
  contains: [Specified key was too long, Index column size too large]
  meaning: A key is too long for the metastore's MySQL.
  advice: >-
    Hive's tables are written for latin1. Make a new database with that character set, and its tables with `schematool`.
    Take a snapshot before you change one that is in use.
- id: hive.error_thrown_executing_create
  contains: [Error thrown executing CREATE, Error thrown executing ALTER]
  pattern: Error thrown executing (?:CREATE|ALTER) (?!TABLE `?DELETEME)
  meaning: The metastore tried to make or change its own tables, and its database refused.
  advice: >-
    The types that it picks itself do not fit every database. Turn `datanucleus.schema.autoCreateAll` off, and let
    `schematool -dbType TYPE` do it: `-initSchema` in a new, empty database, or `-upgradeSchema` after a snapshot.
# MySQL, PostgreSQL, Oracle, SQL Server, Derby, and DataNucleus, which measures before it asks any of them.
- id: hive.data_too_long_column
  contains:
  - Data too long for column
  - value too long for type character varying
  - ORA-12899
  - String or binary data would be truncated
  - truncation error was encountered trying to shrink
  - that has maximum length of
  meaning: A column of the metastore's database is too short for a value.
  advice: >-
    Most often it is a long name, type, comment or property. Make that shorter, or take a snapshot and widen the column.
    Does it say "maximum length"? That limit is in Hive's jar (package.jdo): a wider column alone does not help.
- id: hive.illegal_character_hostname
  contains:
  - Illegal character in hostname
  - Does not contain a valid host:port authority
  - Incomplete HDFS URI, no host
  pattern: 'Illegal character in hostname|(?:valid host:port authority: |HDFS URI, no host: hdfs://)[^\s/]*_'
  meaning: Java does not take a host's name in an address.
  advice: >-
    Most often it has an underscore. Is that not so in `hive.metastore.uris` or `fs.defaultFS`? Then it is in the full
    name that a reverse look-up gives, such as that of Docker Compose's network `PROJECT_default`. Rename the host or
    the network.
- id: hive.could_not_serialize_access
  contains: [could not serialize access, ORA-08177]
  meaning: The metastore's database undid one of two transactions that met.
  advice: >-
    Hive repeats most of them. Does it fail all the same? Then see that the database's default isolation is READ
    COMMITTED, and let jobs that change the same table take turns.
- id: hive.ora_01017
  contains: [ORA-01017, ORA-28000, ORA-28001, ORA-01653, ORA-01654, ORA-01000, ORA-00942]
  meaning: The metastore's Oracle refuses it, or has no room.
  advice: >-
    01017, 28000 and 28001 are a wrong, locked or expired login. 01653 and 01654 are a full tablespace, 01000 is
    `open_cursors`. 00942 is a missing table: `schematool -dbType oracle -validate`.
- id: hive.inconsistent_datatypes_expected_got_clob
  contains: ['inconsistent datatypes: expected - got CLOB', Comparisons between 'CLOB]
  meaning: The metastore compares long texts, which Oracle and Derby refuse.
  advice: >-
    Most often a client looks for tables by a property. That is a bug of the metastore (HIVE-21614): leave the column's
    type as it is. Upgrade the metastore, or let the client filter with LIKE in place of `=`.
- id: hive.rdbms_store_manager_release_connection
  contains: [RDBMSStoreManager$1.releaseConnection(, TableGenerator.obtainGenerationBlock(]
  pattern: ^\S[^\n]*\n(?:[ \t][^\n]*\n){0,3}?[ \t][^\n]*\.releaseConnection\([^\n]*\n[ \t][^\n]*TableGenerator\.obtainGenerationBlock\(
  meaning: The metastore failed while it took new ids, and may have lost a connection of its pool.
  advice: >-
    DataNucleus does not give the connection back where this commit fails, as in a deadlock (datanucleus-rdbms, issue
    501). The pool for ids may have only two. Do calls that make tables or partitions hang or time out since then? Then
    restart that metastore.
- id: hive.aux_table
  contains: [AUX_TABLE]
  pattern: Unable to lock [^\n]*AUX_TABLE[^\n]*Deadlock found
  meaning: The metastore's own upkeep ran into a deadlock on the table AUX_TABLE.
  advice: >-
    No job of a user is at fault. Housekeepers take their turns by rows of that table, and under MySQL's REPEATABLE READ
    they can block each other (HIVE-28669). Once does no harm. If it is often, take a release with that fix, and see in
    `bdops hive check` that compactions and the cleaning of transactions go on.
- id: hive.executor_thread
  contains: ['-executor-thread-', Metastore Scheduled Worker]
  pattern: \[(?:(?:Cleaner|compactor-cleaner|Initiator)-executor-thread-|Metastore Scheduled Worker )\d+\][^\n]{0,600}?(?:Deadlock found|deadlock detected|ORA-00060|deadlock victim|due to a deadlock)
  meaning: The metastore's own upkeep ran into a deadlock in its database.
  advice: >-
    A thread of the metastore itself has lost, so no statement is to be run again. It tries again in its next turn. See
    in `bdops hive check` that compactions and their cleaning go on. If it is often, the database's log names the two
    statements. Are both the Cleaner's? Set `hive.compactor.cleaner.threads.num` to 1, and look for a fixed release
    (HIVE-27332).
- id: hive.deadlock_found_trying_get_lock
  contains:
  - Deadlock found when trying to get lock
  - 'ERROR: deadlock detected'
  - Too many repeated deadlocks in
  - ORA-00060
  - chosen as the deadlock victim
  - A lock could not be obtained due to a deadlock
  meaning: The metastore's database ended a deadlock.
  advice: >-
    Run it again. If it is often, let jobs that change the same table take turns. The database's log, or `SHOW ENGINE
    INNODB STATUS`, names the two statements.
# As mere news it says that the statement runs row by row.
- id: hive.not_vectorization_context_column_map
  contains: [is not in the vectorization context column map, Could not vectorize expression]
  pattern: 'FAILED: [^\n]*(?:is not in the vectorization context column map|Could not vectorize expression)'
  meaning: Hive could not make a vectorized plan of the statement.
  advice: >-
    Run it with `SET hive.vectorized.execution.enabled=false`. That is a bug of this release, and no mistake in the SQL:
    keep the setting for this statement.
- id: hive.timeout_executing_method
  contains: ['Timeout when executing method: ']
  meaning: A call took longer than the metastore allows.
  advice: >-
    Is its database slow (HIVE_METASTORE_SLOW)? Else ask for fewer partitions at once: drop them in batches, set
    `hive.msck.repair.batch.size`. The limit is `hive.metastore.client.socket.timeout`. Is it an ALTER with CASCADE?
    That reads PART_COL_STATS for each partition: see with EXPLAIN in the database that it uses an index.
- id: hive.metastore_delete_operations_failed
  contains: [metastore delete operations failed]
  meaning: A drop in the metastore failed, or was done and then tried again.
  advice: >-
    The `Suppressed` lines have the reason. Do they say `not found`? Then the first try has timed out and gone through:
    see that it is gone, and look at HIVE_METASTORE_SLOW. Its files may be left. Is it still there? Then read the
    metastore's log at that time. After a RENAME, column statistics under the old name can block the drop (HIVE-27539):
    rename it back first.
- id: hive.max_message_size_reached
  contains: [MaxMessageSize reached]
  meaning: An answer is larger than Thrift takes.
  advice: >-
    Does even a list of databases fail so? Then the port speaks HTTP or TLS, as an ingress does: use the metastore's own
    (9083). If not, it most often lists very many partitions: filter on them. Else raise
    `hive.thrift.client.max.message.size` of the side that asks.
- id: hive.struct_column_statistics_obj_col_name
  contains: ['Struct:ColumnStatisticsObj(colName:null, colType:null, statsData:null)']
  meaning: The metastore is older than the statistics that its client sends.
  advice: >-
    It does not know that type, such as DATE before Hive 1.2, and a protocol error may follow. Upgrade it, or have the
    client write no statistics of columns (Trino: `hive.collect-column-statistics-on-write=false`). The rows of an
    INSERT may be there: look before you run it again.
- id: hive.required_field_session_handle_unset
  contains: [Required field 'sessionHandle' is unset]
  meaning: A client sends a statement, though it got no session.
  advice: >-
    Its OpenSession failed, and the client went on. HiveServer2's log has the reason, as `Error opening session`. Give
    the client a user name, also with NOSASL. Check that Hive may act as that user.
- id: hive.error_closing_operation
  contains: [Error closing operation, Error closing session]
  pattern: 'Error closing (?:operation|session): ?\n[^\n]*Invalid (?:Operation|Session)Handle'
  meaning: A client closes a session or a statement that is gone already.
  advice: >-
    The statement may have worked: do not run it again for this alone. A driver repeats a close that has timed out, and
    newer ones ignore this answer (HIVE-25509). Or the server had closed it as idle, or was restarted.
- id: hive.invalid_session_handle
  contains: [Invalid SessionHandle, Invalid OperationHandle]
  pattern: '(?<!Error closing operation:\n)(?<!Error closing operation: \n)(?<!Error closing session:\n)(?<!Error closing session: \n)^[^\n]*Invalid (?:Session|Operation)Handle'
  meaning: A client uses a session or a statement that this server does not have.
  advice: >-
    Connect again. The server was restarted, or closed it after `hive.server2.idle.session.timeout` or
    `.operation.timeout`. A load balancer must keep each client on one server. A write may have finished, or still run:
    look before you run it again.
- id: hive.connection_limit_per
  contains: ['Connection limit per ', over max connections, over max user connections]
  meaning: A user or an address has as many connections as it may.
  advice: >-
    `bdops hive sessions` shows them. Have that client close idle ones before you raise
    `hive.server2.limit.connections.per.user` or `.per.ipaddress`. Huawei's Hive says `over max`, and has its limits
    below `hive.server.session.control`.
- id: hive.user_not_member_specified_list
  contains: [User not a member of specified list]
  meaning: The password is right, and a filter of LDAP keeps the user out.
  advice: >-
    See `hive.server2.authentication.ldap.userFilter` and `.groupFilter`. Is the user in such a group? Then hold
    `.groupDNPattern` and `.groupMembershipKey` against what `ldapsearch` shows of that group.
- id: hive.error_validating_login
  contains: [Error validating the login]
  meaning: The server refused a password.
  advice: >-
    Most often the name or the password is wrong, or the account is locked. A JDBC client that gives none sends
    `anonymous`: use `beeline -n USER -p`. The server's log has the reason. Is it all users? Then try its LDAP from its
    host, with the certificate, and see `hive.server2.authentication.ldap.url`.
- id: hive.attempt_acquire_compile_lock_timed_out
  contains: [Attempt to acquire compile lock timed out]
  meaning: A statement gave up waiting for its turn to compile.
  advice: >-
    `bdops hive check` names the statement in front (HIVE_COMPILE_QUEUE). `hive.driver.parallel.compilation` lets
    sessions compile side by side.
- id: hive.invalid_resource_request
  contains:
  - InvalidResourceRequestException
  - is more than the supported max container capability
  - is beyond the cluster container capability
  meaning: Tez or MapReduce asks for a larger container than YARN gives.
  advice: >-
    Keep `hive.tez.container.size` and `tez.am.resource.memory.mb` within `yarn.scheduler.maximum-allocation-mb`. The
    error says whether memory, cores or a label is meant. On MapReduce they are `mapreduce.map.memory.mb` and
    `mapreduce.reduce.memory.mb`.
- id: hive.too_many_counters
  contains: ['Too many counters: ']
  meaning: A statement has more counters than Tez or MapReduce allows.
  advice: >-
    Raise `tez.counters.max` in tez-site.xml, and restart HiveServer2. For MapReduce it is `mapreduce.job.counters.max`
    in mapred-site.xml. Or split the statement.
- id: hive.shuffle_failed_too_many_fetch_failures
  contains:
  - Shuffle failed with too many fetch failures
  - being failed for too many output errors
  - Exceeded MAX_FAILED_UNIQUE_FETCHES
  meaning: Tasks cannot fetch what other tasks wrote.
  advice: >-
    The task's log names the host. Look at its NodeManager: does it run, has it room on its disks, and is its shuffle
    port open?
- id: hive.user_anonymous
  contains: [user=anonymous, 'user [anonymous]', name=anonymous]
  pattern: 'Permission denied: (?:user=anonymous,|user \[anonymous\]|Principal \[name=anonymous,)'
  meaning: The client gave no user's name, and `anonymous` lacks the right.
  advice: >-
    Connect as a user who has the right: `beeline -n USER`, or the user's name in the JDBC connection. The error names
    the object, and of a path its owner. Grant nothing to `anonymous`: that opens it to every client without a name.
- id: hive.inode_tmp_hive
  contains: [inode="/tmp/hive]
  pattern: 'Permission denied: user=[^\n]*?inode="/tmp/hive(?:-[\w.-]+)?["/]'
  meaning: A user may not use what looks like Hive's scratch folder.
  advice: >-
    Is the path `hive.exec.scratchdir` itself? It may belong to whoever ran the first query, and all users must write
    there: give it to Hive's user, with the mode 733. A user's own folder below it stays closed to others: give that to
    its user. With `hive.server2.enable.doAs` statements run as their user, else as Hive's.
- id: hive.inode_user
  contains: [inode="/user]
  pattern: 'Permission denied: user=[^\n]{0,100}?access=WRITE, inode="/user"'
  meaning: The user seems to have no home folder in HDFS.
  advice: >-
    Jobs keep their jars there. As HDFS's superuser, run `hdfs dfs -mkdir /user/NAME` and `hdfs dfs -chown NAME
    /user/NAME` for the user in the error. Do not open /user itself. Is it there? Then a location names another folder
    below /user that is missing.
- id: hive.permission_denied_sticky_bit
  contains: [Permission denied by sticky bit, is not the owner of inode]
  meaning: Only the owner of a file may move it or change its rights.
  advice: >-
    Give the file in the error to the user whom the statement runs as: without `hive.server2.enable.doAs` that is
    Hive's. Or load a copy from a folder without the sticky bit. Before Hive 3, `hive.warehouse.subdir.inherit.perms`
    changes the rights of moved files. Rows may be there already: look before you run it again.
- id: hive.does_not_belong
  contains: ['does not belong to ']
  pattern: 'AccessControlException\)?: User (?:\S+ )?does not belong to '
  meaning: A file is to get a group that its owner is not in.
  advice: >-
    Before Hive 3, `hive.warehouse.subdir.inherit.perms` gives new files the group of the table's folder. Add the user
    to that group, as the NameNode sees it (`hdfs groups USER`), or give the folder another group. Rows may be there
    already: look before you run it again.
- include: hdfs_client.permission_denied
  advice: >-
    The error names the user, the path and its owner. Is it /user/hive, and your warehouse elsewhere? Then that process
    lacks `hive.metastore.warehouse.dir`. {NOT_THE_PARENT}. Was a local folder meant, as by INSERT OVERWRITE LOCAL
    DIRECTORY? Some releases make it in HDFS (HIVE-28473): write to HDFS, and fetch the files. Else grant that path
    alone, by an ACL or in Ranger. With `hive.server2.enable.doAs` statements run as their user, else as Hive's. A
    compaction runs as the owner of the table's folder, and a partition may have another. Is it the user of a service,
    such as Trino? Then that does not impersonate in this call: see its settings and newer releases.
- id: hive.ds_quota_exceeded
  contains:
  - DSQuotaExceededException
  - NSQuotaExceededException
  - The DiskSpace quota of
  - The NameSpace quota (directories and files)
  meaning: A folder has reached its quota.
  advice: >-
    `hdfs dfs -count -q -h PATH` shows it for the folder in the error. Replicas and the staging folders of statements
    count too. Free some, or raise it.
- id: hive.directory_item_limit
  contains: [The directory item limit of]
  meaning: A folder has as many entries as HDFS allows.
  advice: >-
    Is it Hive's scratch folder? Then `hive --service cleardanglingscratchdir` removes those of dead sessions, given
    `hive.scratchdir.lock`. Is it a table? See `bdops hive tables --problems`. That lock is off by default, and folders
    made without it stay. Move scratch folders aside that are older than every running session.
- id: hive.parquet_file_empty
  contains: [is not a Parquet file]
  pattern: 'is not a Parquet file \((?:length is too low|too small length): [04]\)'
  meaning: A Parquet file is empty.
  advice: >-
    Its writer is still at work, or has died. Is it a table of Hudi or Iceberg, or a transactional one? Then have the
    writer roll that write back. Else move the file out of the table once the writer has ended, and see whether its rows
    are missing.
- id: hive.flush_length
  contains: [_flush_length]
  pattern: _flush_length[^\n]{0,200}(?:Malformed ORC file|Invalid postscript)
  meaning: A reader takes the side file of a streaming write for ORC.
  advice: >-
    That file tells how much of an open delta is committed. Do not delete or move it. The reader does not know
    transactional tables: read through HiveServer2, or take a release that does.
- id: hive.malformed_orc_file
  contains: [Malformed ORC file, is not a Parquet file]
  pattern: ^(?![^\n]*_flush_length)[^\n]*?(?:Malformed ORC file(?!\. Can ?not read SQL type)|is not a Parquet file)
  meaning: A file is not in the format of its table.
  advice: >-
    Does another reader, or an earlier query, read it? Then the file is whole, and this reader does not fit its writer,
    as Hive 3.1 with ORC of old Presto: upgrade, and move nothing. LOAD DATA and copies do not convert. Is the file in
    the error still being written, or of a transactional or Iceberg table? Then leave it there. Else move it out of the
    table, and INSERT its rows from a table of its own format. Does it begin with `PAR1` or `ORC`, as it should? Then it
    is cut short or damaged: write its rows again from their source. Are all files so? Then the table is declared
    wrongly, as by `hive.default.fileformat`: SET FILEFORMAT to theirs, for each partition too. From ORC, that needs
    `SET hive.exec.schema.evolution=false`. For text, also set the SerDe's `field.delim`, or all values can read as
    NULL. For JSON, set its SerDe again.
- id: hive.client_does_not_appear_support
  contains: [Your client does not appear to support]
  meaning: A client cannot read transactional tables.
  advice: >-
    Read a transactional table through HiveServer2, or give that client an external copy. To turn the check off gives
    wrong rows.
- id: hive.could_found_may_timed_out
  contains: ['could be found, may have timed out']
  meaning: The metastore does not find a transaction or a lock, mostly as it had no heartbeat.
  advice: >-
    Only writes to transactional tables are undone. Any other table may have the new rows: look before you run it again.
    Did its HiveServer2 pause (HIVE_HEAP), or lose the metastore for longer than `hive.txn.timeout`? That must be the
    same in all servers. Does it come sooner, with Oracle and the pool BoneCP? Then set
    `datanucleus.connectionPoolingType` to dbcp.
- id: hive.not_enough_history_available
  contains: [Not enough history available for]
  meaning: The files of a transactional table are newer than what its reader knows.
  advice: >-
    Run it again. If it stays: was the metastore's database restored, the folder copied from elsewhere, or has an INSERT
    OVERWRITE failed? Then stop writes to the table, and copy its folder before anything else. Delete no `base_`.
- id: hive.file_already_exists
  contains: [FileAlreadyExistsException]
  pattern: FileAlreadyExistsException[^\n]*/_tmp_[^\n]*/bucket_\d
  meaning: A task of a compaction met the file of its own earlier attempt.
  advice: >-
    The job's log says why the first attempt ended, often by preemption. Compact again, in a queue that is not preempted
    (`hive.compactor.job.queue`). Hive 4 removes such a file by itself (HIVE-24882).
- id: hive.no_original_files_found_bucket_id
  contains: [No 'original' files found for bucketId]
  meaning: A compaction found a bucket without a file that has rows.
  advice: >-
    List the folder in the error: a file of 0 bytes there, as from LOAD DATA or a copy by hand, is the usual cause
    (HIVE-25722). Move only that one out of the table, then `bdops hive compact TABLE`.
- id: hive.string_cannot_cast
  contains: [String cannot be cast to]
  pattern: java\.lang\.String cannot be cast to (?:class )?org\.apache\.hadoop\.hive\.common\.type\.Hive(?:Varchar|Char)\b
  meaning: A column is a VARCHAR or CHAR, and a plain string came for it.
  advice: >-
    Most often the table's SerDe or storage handler does not know that type. Take a newer one, or declare such columns
    as STRING, also within structs. Does the stack have a function of your own? Then that returns the wrong class.
- id: hive.corrupted_records_different_bucket_ids
  contains: [Corrupted records with different bucket ids]
  meaning: The deletes of a transactional table are in the files of other buckets.
  advice: >-
    Did an ALTER lower its number of buckets? Then each later DELETE and UPDATE can do this. Stop these, and keep a copy
    of its folder. Run `bdops hive compact TABLE --minor`, which mended it on Hive 4.0.1. It needs two deltas of one
    kind: else INSERT a marked row twice first, and leave these out of the copy. A major compaction fails. Only once the
    minor one has merged them, INSERT the rows into a new table: before it, reads can show deleted rows, also with
    vectorization off. Was there no such ALTER? Then look at what else writes to it.
- id: hive.two_readers
  contains: ['Two readers for {', Wrong sort order of Acid rows detected]
  meaning: Rows of a transactional table have the same id, or are out of order.
  advice: >-
    To compact again does not help. Stop writes to the table, copy its folder, and delete no delta. Did a tool write
    there past Hive? If a SELECT works, put the rows into a new table, STORED AS ORC, and look there for rows that came
    twice.
- id: hive.keeper_error_code_no_auth
  contains: [KeeperErrorCode = NoAuth]
  meaning: ZooKeeper's ACL refuses it.
  advice: >-
    `getAcl PATH` in ZooKeeper's shell shows who may use the znode in the error. Has Hive's principal changed, or was
    Kerberos turned on or off?
- id: hive.keeper_error_code_invalid_acl
  contains: [KeeperErrorCode = InvalidACL]
  meaning: It makes a znode for a login, and has not logged in to ZooKeeper.
  advice: >-
    That process needs a keytab and SASL for ZooKeeper: look above for a failed login. Is it a DROP, with a path of
    LLAP, while no daemon of LLAP runs? That is HIVE-27911: start LLAP, and run it again.
- id: hive.zookeeper_client_auth_failed
  contains: [The ZooKeeper client is AuthFailed, KeeperErrorCode = AuthFailed]
  meaning: It cannot log in to ZooKeeper by Kerberos.
  advice: >-
    Its user must be able to read the keytab, and `klist -kt KEYTAB` must list its principal. Has the realm changed?
    Then renew krb5.conf and the principal in the client's URL. `kinit` on that host shows whether it reaches the KDC.
# Logins and rights.
- include: kerberos.clock_skew
- id: hive.no_server_fqdn
  contains: [no serverFQDN]
  meaning: The client gave Kerberos no name of the server.
  advice: >-
    Connect by the full host name that the server's principal has (`klist -kt` of its keytab), and not by an address.
- id: hive.server_krbtgt
  contains: [Server krbtgt/]
  pattern: Server krbtgt/\S+ not found in Kerberos database
  meaning: The client looks for the server in another Kerberos realm, which its KDC has no trust with.
  advice: >-
    That realm stands after `krbtgt/`. Is it wrong? Then the client guessed it from the host's name. Connect by the name
    in the server's principal, and map its domain under `[domain_realm]` in the client's krb5.conf. If it is right, the
    two KDCs need a cross-realm trust.
- id: hive.not_found_kerberos_database
  contains: [not found in Kerberos database]
  pattern: Server (?:\S+ )?not found in Kerberos database
  meaning: The KDC does not know the principal that the client asks for.
  advice: >-
    The client makes it of `principal=` in its URL and the host's name. Use the full name that the server's keytab has
    (`klist -kt`), not an address or an alias. A load balancer needs a principal of its own. Does the log of the KDC
    show an address, though the URL has a name? Then check reverse DNS on the client: `getent hosts ADDRESS`. PyHive and
    impyla add the host themselves: their `kerberos_service_name` is only the first part, such as `hive`.
- id: hive.cannot_get_master_kerberos_principal_use
  contains:
  - Can't get Master Kerberos principal for use as renewer
  - Failed to specify server's Kerberos principal name
  - Server has invalid Kerberos principal
  meaning: Its settings lack the principal of a server of Hadoop, or have another.
  advice: >-
    Give that process the cluster's yarn-site.xml and hdfs-site.xml. The renewer is `yarn.resourcemanager.principal`,
    which it needs even without YARN. The NameNode's is `dfs.namenode.kerberos.principal`. Do only the hosts in the
    error differ? Then see DNS.
- id: hive.got_principal_host_no_realm
  contains: [No rules applied to]
  pattern: No rules applied to [\w.-]+/[\w.-]+(?![\w.@-])
  meaning: It got a principal that has a host and no realm.
  advice: >-
    The rules of `hadoop.security.auth_to_local` need the realm. Let the client send `user/host@REALM`, or the bare
    user. For a delegation token, that is the name of its owner or renewer. Does the client cut the realm off? Then
    upgrade it.
- id: hive.no_rule_makes_user_principal
  contains: [No rules applied to]
  pattern: No rules applied to (?![\w.-]+/[\w.-]+(?![\w.@-]))
  meaning: Hadoop has no rule that makes a user of this principal.
  advice: >-
    The process that says so needs the cluster's current core-site.xml on its class path. Has the realm changed, or is
    the user of another one? Then `hadoop.security.auth_to_local` needs a rule for it. `hadoop kerbname PRINCIPAL` tries
    the rules.
- id: hive.hive_execution_engine_mr_not_supported
  contains: [hive execution engine mr is not supported, mr execution engine is not supported]
  meaning: This build of Hive does not allow MapReduce.
  advice: >-
    HDP 3 and CDP run only Tez: take `hive.execution.engine=mr` out of the script, or of hive-site.xml. Was it for a
    write to Iceberg? On Tez that needs Hive 4 or a CDP with Iceberg. Else write with Spark or Trino.
- id: hive.client_asks_statistics_hidden_column
  contains: [Column $]
  pattern: Column \$\w+ doesn.t exist in table
  meaning: A client asks for statistics of a hidden column of its own.
  advice: >-
    Presto and Trino add columns such as `$path`, and this metastore refuses names that a table lacks. Upgrade that
    client.
- id: hive.internal_error_st
  contains: [Internal error - ST_, Invalid arguments - one or more arguments are null]
  pattern: 'Internal error - ST_\w+: (?:java\.lang\.)?NullPointerException|Invalid arguments - one or more arguments are null'
  meaning: A function for geometry got a NULL.
  advice: >-
    It gives NULL for that row, and the query goes on. Count the rows whose coordinates or shape are NULL, and leave
    them out by a WHERE. A header, or a text that is no number, is read as NULL too.
- id: hive.not_supported_enabled
  contains: [is not supported/enabled]
  meaning: Its Java does not take the cipher of a Kerberos ticket.
  advice: >-
    For AES256, a Java before 8u161 needs the JCE policy files, or an update. Newer ones refuse DES and RC4: give the
    principal keys of AES. See `permitted_enctypes` in krb5.conf too.
- id: hive.checksum_failed
  contains:
  - Checksum failed
  - Cannot find key of appropriate type
  - Specified version of key is not available
  - no support for encryption type
  pattern:
  - (?:KrbException|GSSException|KrbCryptoException|GeneralSecurityException)[^\n]*Checksum failed
  - Cannot find key of appropriate type|Specified version of key is not available|no support for encryption type
  meaning: The server's keytab does not fit the client's ticket.
  advice: >-
    Compare `kvno PRINCIPAL` with `klist -kte KEYTAB` on each server: the key may have been made anew, or be of a type
    that this Java lacks. After a new keytab, restart the server, and `kinit` again. Is it only through a load balancer
    or an alias? Then the ticket is for another name: put the balancer's full name into `principal=` of the URL in place
    of `_HOST`. Each server needs that principal in its keytab, and in `hive.server2.authentication.kerberos.principal`.
    Does one of several servers refuse it? Then the client's principal may name another host: write `_HOST` there, for a
    metastore in `hive.metastore.kerberos.principal`.
- id: hive.no_common_protection_layer_between_client
  contains: [No common protection layer between client and server]
  meaning: Two sides with Kerberos do not agree on how to protect their connection.
  advice: >-
    Is the other side a NameNode, a ResourceManager or a metastore? Then `hadoop.rpc.protection` must be the same on
    both. A metastore with TLS may override its own (HIVE-29615). Is it HiveServer2? Give the client's URL the `saslQop`
    of `hive.server2.thrift.sasl.qop`.
- id: hive.unsupported_mechanism_type
  contains: [Unsupported mechanism type]
  meaning: Client and server expect different kinds of login.
  advice: >-
    The client's URL needs `principal=` where `hive.server2.authentication` is KERBEROS, and only there. Cloudera's own
    driver takes `AuthMech=1`, `KrbHostFQDN` and `KrbServiceName` instead. In Python, run `kinit`, and give
    `kerberos_service_name='hive'` with `auth_mechanism='GSSAPI'` (impyla) or `auth='KERBEROS'` (PyHive).
- id: hive.no_protocol_version_header
  contains: [No protocol version header]
  meaning: A client in Python got an answer that is not plain Thrift.
  advice: >-
    HiveServer2 expects SASL, even with the authentication NONE. Give impyla `auth_mechanism='PLAIN'`, or 'GSSAPI' with
    Kerberos. Else compare the port, TLS and `hive.server2.transport.mode`.
- id: hive.no_worthy_mechs_found
  contains: [No worthy mechs found, 'no mechanism available: Unable to find a callback']
  meaning: A client, such as PyHive or Hue, lacks a plugin of SASL.
  advice: >-
    Install `cyrus-sasl-plain` and `cyrus-sasl-gssapi` on the client's host, and restart the client. On Debian they are
    `libsasl2-modules` and `libsasl2-modules-gssapi-mit`. On Windows, the plugins must be in `C:/CMU/bin/sasl2`.
- id: hive.available_services
  contains: ['Available Services: ']
  meaning: The `hive` script does not know the service that it is to start.
  advice: >-
    Compare the name after `--service` with that list. Is it there? Then the start script may have Windows line ends,
    which become part of the name: `file SCRIPT` shows CRLF, and `dos2unix SCRIPT` removes them.
- id: hive.delegation_token_can_issued_only
  contains: [Delegation Token can be issued only with]
  meaning: A process without a Kerberos login asks for a delegation token.
  advice: Give it a keytab, or have its launcher fetch the token.
- id: hive.digest_md5_io_error_acquiring_password
  contains: ['DIGEST-MD5: IO error acquiring password', token expired or does not exist, can't be found in cache]
  meaning: A delegation token has run out, or this server does not know it.
  advice: >-
    Is it a long job or an old session? Start it anew. Does it fail with one server of several, or since a restart? Then
    they keep tokens in their own memory: give all the same `hive.cluster.delegation.token.store.class`, in the database
    or in ZooKeeper. Trino may keep a lost token for its `hive.metastore.thrift.delegation-token.cache-ttl`. Does it end
    after a day, before its `maxDate`? Then it was not renewed, or Hive before 4 did not store that: raise
    `hive.cluster.delegation.token.renew-interval`. Does one job use metastores of two clusters? It needs a token of
    each, named by `hive.metastore.token.signature`.
- id: hive.http_client_no_attribute
  contains: ['''http.client'' has no attribute ''HTTP''']
  meaning: A Python client uses a Thrift that is too old for its HTTP transport.
  advice: >-
    It has not asked the server yet. Upgrade `thrift` and the client. Old releases of impyla also lack Kerberos over
    HTTP.
- id: hive.password_should_set_if_only_ldap
  contains: [Password should be set if and only if in LDAP or CUSTOM mode]
  meaning: PyHive's `password` and `auth` do not go together.
  advice: >-
    It has not asked the server yet. With a password, give `auth='LDAP'` or `auth='CUSTOM'`, as
    `hive.server2.authentication` is. For other logins, give no password.
- id: hive.problem_callback_handler
  contains: [Problem with callback handler]
  meaning: The server's own check refuses a Kerberos login.
  advice: >-
    The server's log has the reason. Most often no rule of `hadoop.security.auth_to_local` fits the client's realm. Also
    compare the client's service name with `hive.server2.authentication.kerberos.principal`.
- id: hive.simple_bind_failed
  contains: [simple bind failed]
  pattern: simple bind failed[^\n]{0,300}PKIX path
  meaning: HiveServer2 does not trust the certificate of LDAP.
  advice: >-
    Put that CA into the trust store of HiveServer2's Java, and restart it. The client's trust store plays no part.
- id: hive.cannot_modify_set
  contains: ['Cannot modify SET ', 'Cannot modify set ']
  meaning: The word SET has become a part of the setting's name.
  advice: >-
    Take blanks and line breaks off the start of the statement, and send each SET alone. In a client's `configuration`,
    give only the name. The whitelist needs no change for this.
- id: hive.ldap_error_code
  contains: ['LDAP: error code', javax.naming.CommunicationException, Error validating LDAP user]
  meaning: LDAP refuses the login, or is not reached.
  advice: >-
    Code 49 is a wrong password or a wrong DN, 32 a wrong base. Does another client get in? Then this one may not send
    the password. Try `ldapsearch` from the server's host with the DN that
    `hive.server2.authentication.ldap.userDNPattern`, `.baseDN` or `.Domain` makes. With ldaps, its Java must trust the
    certificate. Is the user `anonymous`? Then the client sent no name. Was Kerberos meant? Then put `principal=` into
    its URL.
- id: hive.no_appropriate_protocol
  contains: [No appropriate protocol, 'Received fatal alert: protocol_version']
  meaning: The two sides share no version of TLS.
  advice: >-
    Newer updates of Java refuse TLS 1.0 and 1.1. For MySQL, add `enabledTLSProtocols=TLSv1.2` to
    `javax.jdo.option.ConnectionURL`, or take a newer driver. `useSSL=false` works too, and sends all in the clear. Else
    upgrade the older side.
- id: hive.pkix_path
  contains: [PKIX path, No subject alternative, trustAnchors parameter must be non-empty, CertificateExpiredException]
  meaning: A certificate is not trusted, or is for another name.
  advice: >-
    `openssl s_client -connect HOST:PORT` shows the chain, its names and its dates. The side that calls needs the CA in
    its trust store: `sslTrustStore` in a client's URL, that of its Java for a database, LDAP or S3.
- id: hive.unauthorized_connection_super_user
  contains: [Unauthorized connection for super-user, Failed to validate proxy privilege]
  meaning: Hadoop does not let Hive's user act for another from this host.
  advice: >-
    Add the host in the error to `hadoop.proxyuser.USER.hosts` in core-site.xml. NameNodes, ResourceManagers and
    metastores must read it anew. `Failed to validate proxy privilege of A for B` is HiveServer2's own check. There USER
    is A, such as `hue`, and needs `.groups` too. Set both in HiveServer2's core-site.xml, and restart it. Do this only
    for the user of a trusted service, which can then act as all these users. Name them and the hosts, not `*`.
- id: hive.transform_clause_disallowed
  contains: ['UDF ', transform clause is disallowed, Insufficient privileges to execute]
  pattern: UDF \w+ is not allowed|transform clause is disallowed|Insufficient privileges to execute
  meaning: HiveServer2 forbids this function or command.
  advice: >-
    No GRANT helps. Functions are barred by `hive.server2.builtin.udf.blacklist`, commands by
    `hive.security.command.whitelist`, TRANSFORM by the check of rights itself. To allow them lets users run any code as
    Hive. Rather have an administrator install a permanent function.
- id: hive.admin_privilege
  contains: ['[ADMIN PRIVILEGE]', doesn't belong to role admin]
  meaning: Only an administrator of Hive may do this.
  advice: >-
    Run `SET ROLE ADMIN` first: no session starts with that role. Is that refused? Then an administrator must grant the
    user the role, in Hive or in Ranger. The first ones are named in the metastore's `hive.users.in.admin.role`.
- id: hive.type_dfs_uri
  contains: [type=DFS_URI, type=LOCAL_URI]
  pattern: does not have following privileges[^\n]{0,200}?type=(?:DFS|LOCAL)_URI
  meaning: The user lacks a right on a path, not on a table.
  advice: >-
    GRANT does not help: the user must own the path in the error, and be able to read and write all below it. Is the
    path not there? Then its nearest parent counts. `LOCAL_URI` is a path on HiveServer2's host, not on the client's.
- id: hive.partition_value_contains_reserved_substring
  contains: [Partition value contains a reserved substring]
  meaning: A statement names the partition for NULLs, or another reserved value.
  advice: >-
    Is it `__HIVE_DEFAULT_PARTITION__`? Then some rows have a NULL or empty key, and SQL cannot add their partition. Let
    the writer give them a value. Or let it register partitions through the metastore, as by Hudi's sync mode `hms`.
- id: hive.cannot_create_hive_connection_jdbc
  contains: ['Cannot create hive connection jdbc:']
  pattern: hive connection jdbc:(?!hive)
  meaning: Hudi has the URL of a database in place of HiveServer2.
  advice: >-
    Set `hoodie.datasource.hive_sync.jdbcurl` to `jdbc:hive2://HOST:PORT`, with a login of Hive. Hudi does not connect
    to the metastore's database.
- id: hive.does_not_match_partition_values
  contains: [does not match with partition values]
  meaning: Hudi finds another number of values in a folder's path than the table has keys.
  advice: >-
    Each slash begins a value, so 2019/01/17 gives three. Choose a
    `hoodie.datasource.hive_sync.partition_extractor_class` that fits the folders, or declare a key for each level.
    Change the format of the folders only in a new table.
- id: hive.input_string_hive_default_partition
  contains: ['For input string: "__HIVE_DEFAULT_PARTITION__"']
  meaning: Hive takes the name of the partition for NULLs for a number.
  advice: >-
    A key that is a number has rows without a value. Hive 4.0's MSCK fails on their folder (HIVE-28654), whatever
    `hive.msck.path.validation` is. Add the other partitions by ALTER TABLE ... ADD PARTITION, each with its LOCATION,
    or upgrade. Without that, a folder such as p=01 is not read. Let the writer give such rows a value.
- id: hive.no_key_found_id
  contains: [No key found with keyId]
  meaning: The metastore does not find the key with which it signs tokens.
  advice: >-
    Do several metastores share the database? Then each may look for its key under a wrong id when it renews that
    (HIVE-26632): upgrade. Change no row of MASTER_KEYS. Else see whether the database was restored or cleaned.
- id: hive.does_not_privileges
  contains: ['does not have privileges for ']
  meaning: Sentry refuses the user.
  advice: >-
    Grant the right to a role of one of the user's groups: `id USER` on the servers' hosts shows these. A LOCATION or a
    LOAD also needs `GRANT ALL ON URI`. Write that path in full, with its nameservice, in the grant and in the
    statement.
- id: hive.hive_access_control
  contains: [HiveAccessControlException, No valid privileges, 'Authorization failed:No privilege']
  meaning: Hive's own rules, or Ranger's, refuse the user.
  advice: >-
    The error names the user, the right and the object: grant that, in Ranger or with GRANT. Is it granted? `hdfs groups
    USER` shows the groups that count, and Ranger's audit the policy and whether the plugin still gets policies. A
    LOCATION needs a right on its URL too, or the file system's own rights to read and write there.
- id: hive.not_list_params_allowed_modified
  contains: [It is not in list of params that are allowed to be modified]
  meaning: A session may not change this setting.
  advice: >-
    Take the SET out, also from the client's URL. Or add the name to
    `hive.security.authorization.sqlstd.confwhitelist.append`, and restart HiveServer2. Every user can then set it, so
    add no hook, class, Java option or address.
- include: object_store.access_denied
  also_contains:
  - NoAuthWithAWSException
  - Unable to load AWS credentials
  - No AWS Credentials provided
  - AuthorizationPermissionMismatch
  advice: >-
    The metastore, HiveServer2 and the tasks each need the key and the endpoint: a SET in a session does not reach the
    metastore. Try `hadoop fs -ls PATH` as the user of each. For MinIO see `fs.s3a.endpoint` and
    `fs.s3a.path.style.access`.
- id: hive.dfs_core_windows_net_not_found
  contains: [.dfs.core.windows.net not found, Invalid configuration value detected for fs.azure.account.key]
  meaning: It has no key for a storage account of Azure.
  advice: >-
    Set `fs.azure.account.key.ACCOUNT.dfs.core.windows.net`, or `fs.azure.account.auth.type` with its login, for the
    account in the path. The metastore, HiveServer2 and the tasks each need it in their core-site.xml.
- id: hive.unable_find_region_via_provider_chain
  contains: [Unable to find a region via the region provider chain, Unable to load region from any of the providers]
  meaning: Its client of S3 knows no region.
  advice: >-
    Set `fs.s3a.endpoint.region`, or `AWS_REGION` in the environment of that process. A store such as MinIO needs one
    too.
- id: hive.timeout_waiting_connection_pool
  contains: [Timeout waiting for connection from pool]
  pattern: 'Unable to execute HTTP request: Timeout waiting for connection from pool'
  meaning: All its connections to S3 are taken.
  advice: >-
    Raise `fs.s3a.connection.maximum` of the process that says so; EMR has `fs.s3.maxConnections`, Presto
    `hive.s3.max-connections`. Does it come back after a longer time? Then some code leaves its files open.
- id: hive.unable_execute_http_request
  contains: ['Unable to execute HTTP request: ']
  pattern:
  - 'Unable to execute HTTP request: [\w.-]+(?:: Name or service not known|{TRACE}UnknownHostException)'
  meaning: The host of a bucket, or of a service of AWS, is not known.
  advice: >-
    Does the name begin with the bucket's? Then set `fs.s3a.path.style.access=true` (for Iceberg
    `s3.path-style-access`): MinIO and Ceph mostly have no name for each bucket. Else try that host from there, and see
    `fs.s3a.endpoint`.
- id: hive.cascade_alter_table_not_supported
  contains: [Cascade for alter_table is not supported]
  meaning: AWS Glue is the metastore, and it has no CASCADE.
  advice: >-
    Run the ALTER without CASCADE, and then for each partition. Until then, old partitions keep their old columns. Does
    a tool send it, such as Hudi? Then use its own sync for Glue.
- id: hive.unsupported_operation_lock_not_supported
  contains: ['UnsupportedOperationException: lock is not supported']
  meaning: AWS Glue is the metastore, and it has no locks.
  advice: >-
    Give the writer another lock provider, such as DynamoDB or ZooKeeper for Hudi, or GlueCatalog for Iceberg. All
    writers of a table must use the same one. Do not just turn locks off where two can write at once.
- id: hive.not_authorized_perform_glue
  contains: ['is not authorized to perform: glue:']
  meaning: AWS Glue refuses the role that it runs as.
  advice: The error names the role, the action and the resource. Allow that action in the IAM policy of the role.
- include: object_store.bucket_missing
  contains:
  - 'Bucket '
  - NoSuchBucket
  - UnknownStoreException
  - specified bucket does not exist
  - hadoopPath must not be null
  pattern: Bucket [a-z0-9.-]+ does not exist|NoSuchBucket|UnknownStoreException|specified bucket does not exist|hadoopPath must not be null
  advice: >-
    Make the bucket, or mend the location. At a metastore's start it is that of `hive.metastore.warehouse.dir`. Is the
    bucket there? For S3, `fs.s3a.endpoint` then leads to another store. For gs://, name a folder in it.
- id: hive.no_file_system_scheme
  contains:
  - No FileSystem for scheme
  - S3AFileSystem not found
  - AzureBlobFileSystem not found
  - GoogleHadoopFileSystem not found
  - ClassNotFoundException
  - NoClassDefFoundError
  pattern:
  - No FileSystem for scheme|(?:S3A|AzureBlob|GoogleHadoop)FileSystem not found
  - '{NO_CLASS}(?:com.amazonaws.(?!glue)|software.amazon.awssdk|org.apache.hadoop.fs.(?:s3|azure|adl|aliyun))'
  meaning: It has no jar for this kind of file system.
  advice: >-
    Put the connector on the class path of the metastores and of HiveServer2. For S3 that is `hadoop-aws` of Hadoop's
    own version, with its SDK, and locations begin with `s3a://`. For Azure it is `hadoop-azure`, with the jars that it
    needs from share/hadoop/tools/lib.
- id: hive.not_allowed_do_decrypt_eek
  contains:
  - not allowed to do 'DECRYPT_EEK'
  - not allowed to do 'GET_METADATA'
  - can't be moved from encryption zone
  - can't be moved into an encryption zone
  - can't be moved from an encryption zone
  meaning: The keys of an encryption zone are refused, or a file is to leave its zone.
  advice: >-
    For a key, grant it in the KMS to the user and to Hive's own. For a move, keep the staging folder in the table's
    zone, and drop with PURGE where the trash is outside: that deletes its files for good.
# The metastore and its database.
- id: hive.missing_location_scheme
  contains: [missing location scheme, missing location path, 'Error: empty location', 'error: empty location']
  meaning: A location in the metastore is not a whole address.
  advice: >-
    The line names the database, table or partition. Take a snapshot. Then give it the whole address of the folder that
    has its files, as in `ALTER TABLE name SET LOCATION 'hdfs://NAMESERVICE/path'`. That moves no files, and each
    partition needs its own statement. Run `schematool -dbType TYPE -validate` again.
- id: hive.error_mismatched_server
  contains: ['Error: mismatched server', 'error: mismatched server']
  meaning: A location in the metastore names another server than the validation was given.
  advice: >-
    Are its files really there? Then add that server to `-servers`. If HDFS has a new address, take a snapshot, and run
    `hive --service metatool -updateLocation NEW OLD`, first with `-dryRun`.
- id: hive.aborted_connection
  contains: ['Aborted connection ', unexpected EOF on client connection, could not receive data from client]
  meaning: The database's own log has a client that left without closing its connection.
  advice: >-
    Is that client a metastore? Then read its log at that time: it may have ended, or its JDBC driver may not fit this
    release of the database. `Got timeout` is an idle connection: keep the pool's lifetime below `wait_timeout`.
# Hive's own driver has the pools' words for a connection to a HiveServer2.
- id: hive.last_packet_successfully_received_server
  contains:
  - The last packet successfully received from the server was
  - terminating connection due to
  - An I/O error occurred while sending to the backend
  - No operations allowed after connection closed
  - 'SQLException: Connection is closed'
  - 'JDODataStoreException: Connection is closed'
  - 'PSQLException: This connection has been closed'
  pattern:
  - The last packet successfully received from the server was [\d,]{5,}
  - terminating connection due to|No operations allowed after connection closed
  - An I/O error occurred while sending to the backend(?!{TRACE}out-of-range integer)
  - 'PSQLException: This connection has been closed|JDODataStoreException: Connection is closed'
  - 'SQLException: Connection is closed(?![^\n]*\s+at org\.apache\.hive\.jdbc)'
  meaning: The metastore's database closed a connection that its pool still held.
  advice: >-
    Was the database restarted, or did it fail over? Its uptime tells. Else it or a proxy closes idle connections: keep
    `hikaricp.maxLifetime` below `wait_timeout` and the proxy's limit. Restart a metastore that does not recover.
- id: hive.idxs_fk
  contains: [IDXS_FK]
  pattern: foreign key constraint[^\n]{0,100}?IDXS_FK\d
  meaning: The table still has an index from before Hive 3, and cannot be dropped.
  advice: >-
    Hive 3 has no DROP INDEX, and an upgrade leaves the rows of IDXS (HIVE-24815). Take a snapshot. Then drop the
    constraint in the error from IDXS in the metastore's database. Delete nothing there with CASCADE: that reaches the
    tables.
- id: hive.foreign_key_constraint_fails
  contains: [a foreign key constraint fails, violates foreign key constraint]
  meaning: A row of the metastore's database is still pointed to, or points to none.
  advice: >-
    The error names both tables. Did two calls change the same table at once? Then run it again. If it stays, rows were
    left, often statistics: `schematool -dbType TYPE -validate`, and take a snapshot before you delete any.
- id: hive.unable_load_resources
  contains: [Unable to load resources for]
  meaning: The jar of a function cannot be loaded.
  advice: The line names the function and its jar. Put the jar back, or let this user read it. No restart is needed.
- id: hive.statistics_columns
  contains:
  - statistics for 1 columns
  - statistics for single column and partition
  - Expecting only 1 ColumnStatistics
  - '=HiveColumnStatistics{'
  - Invalid state of PART_COL_STATS
  pattern:
  - Invalid state of PART_COL_STATS
  - statistics for 1 columns|statistics for single column and partition|Expecting only 1 ColumnStatistics
  - 'Multiple entries with same key: \S+=HiveColumnStatistics'
  meaning: The metastore has the statistics of a column twice.
  advice: >-
    Two writers stored them at once. Take a snapshot, and delete the older row of that column in TAB_COL_STATS or
    PART_COL_STATS. Rows with different ENGINEs are no twins. Then ANALYZE the table.
- id: hive.tmp_space_db
  contains: [_tmp_space.db, cleanupEmptyDir]
  pattern: FileNotFoundException[^\n]*_tmp_space\.db[^\n]*\n(?:[ \t]+at [^\n]*\n){0,20}?[ \t]+at \S*cleanupEmptyDir
  meaning: A compaction wrote its files, and failed while it cleaned up.
  advice: >-
    The missing folder is the compactor's own temporary one, and no part of the table (HIVE-26904). Run `bdops hive
    compact` again. Does it fail in the same way? Then see that nothing cleans `hive.exec.scratchdir` meanwhile, and
    upgrade.
- id: hive.hive_cannot_parse_statement_own
  contains: [tmp_compactor_]
  pattern: Failed to run [^\n]*tmp_compactor_[^\n]*\n?[^\n]*ParseException
  meaning: Hive cannot parse a statement that its own compactor wrote.
  advice: >-
    A reserved word, such as `end`, is most likely the name of a column or of a struct's field. That is a fault of Hive,
    and each new try fails too. Upgrade, or let a MapReduce job compact (`hive.compactor.crud.query.based=false`).
- id: hive.metadata_acid
  contains: [_metadata_acid]
  pattern: 'Failed to read \S+/_metadata_acid: (?:No content|Unexpected end)'
  meaning: A query read the marker of a base that was not written to its end.
  advice: >-
    A compaction may have been writing it just then: run the query again. Do not delete the base. Does it stay? Then
    `SHOW COMPACTIONS` tells whether that compaction failed. Copy the folder before you change it.
- id: hive.timeout_during_executing_compaction
  contains: [Timeout during executing compaction]
  meaning: A worker has given up a compaction that took too long.
  advice: >-
    The limit is `hive.compactor.worker.timeout`. The compaction can stay 'working' in `SHOW COMPACTIONS`. See in YARN
    whether its job still runs, and what it waits for.
- id: hive.invalid_object_message
  contains: ['InvalidObjectException(message:', .recv_create_table]
  pattern: InvalidObjectException\(message:(?!null\))\w+\){TRACE}\.recv_create_table
  meaning: The database of a new table seems not to exist.
  advice: >-
    The word after `message:` is its name. Does `SHOW DATABASES` lack it? Then `CREATE DATABASE` first. Else this client
    asks another metastore or catalog.
- id: hive.params_pk
  contains: [_PARAMS_PK, _PARAMS_pkey, _PARAMS.PRIMARY]
  pattern: (?:Violation of PRIMARY KEY|unique constraint|Duplicate entry)[^\n]*_PARAMS(?:_PK|_pkey|\.PRIMARY)
  meaning: The metastore's database got one property twice.
  advice: >-
    Does it fail each time? Then the client may send two names that differ only in case, which some databases take for
    the same: send one. Else two calls have changed the object at once. Look at its rows before you repeat a write.
- id: hive.unique_database
  contains: [UNIQUEPARTITION, UNIQUETABLE, UNIQUE_DATABASE]
  pattern: (?:Duplicate entry|unique constraint|duplicate key)[^\n]*UNIQUE(?:PARTITION|TABLE|_DATABASE)
  meaning: Two calls made the same table or partition at once.
  advice: >-
    It is there now: run a CREATE or ADD PARTITION again, with IF NOT EXISTS. The rows of an INSERT may be there: look
    before you run it again. Does it stay? Then two names may differ only in case or in blanks at their end, which MySQL
    takes for the same.
- id: hive.illegal_mix_collations
  contains: [Illegal mix of collations]
  meaning: The tables of the metastore's MySQL have different character sets.
  advice: >-
    `SHOW CREATE TABLE` shows them for the tables in the statement. Hive's own are latin1_bin, and a dump or an upgrade
    may have made others. Take a snapshot before you convert them.
- id: hive.out_range_integer_byte_value
  contains:
  - out-of-range integer as a 2-byte value
  - PreparedStatement can have at most
  - ORA-01795
  - The incoming request has too many parameters
  meaning: A statement of the metastore has more values than its database takes.
  advice: >-
    Take fewer partitions in one statement: under 1,000, and 100 on SQL Server. Is `DirectSql` in the stack? Then set
    `hive.metastore.direct.sql.batch.size` to that number, and restart the metastores one by one. That does not help
    `alterPartitions`: for an INSERT try `SET hive.stats.autogather=false`, or take a newer release.
- id: hive.error_executing_sql_query
  contains: [Error executing SQL query]
  pattern: Error executing SQL query[^\n]*?\((?:\?, ?){1000}
  meaning: A statement of the metastore with more than a thousand values failed in its database.
  advice: >-
    Most often a client names all partitions of a table in one call: the audit lines before it say who. Let it ask in
    batches, or upgrade it. `hive.metastore.direct.sql.batch.size=1000` makes the metastore split the statement.
- id: hive.table_view
  contains: [Table/View ', when using embedded metastore]
  pattern:
  - Table/View '(?:\w+\.)?(?:DBS|NEXT_LOCK_ID|NEXT_TXN_ID|HIVE_LOCKS|TXNS|TXN_LOCK_TBL|COMPACTION_QUEUE)' does not exist
  - HIVE_LOCKS' doesn't exist[^\n]*when using embedded metastore
  meaning: It runs on a Derby that lacks tables of Hive, such as those for locks.
  advice: >-
    A client without `hive.metastore.uris`, such as Spark, makes a Derby of its own, and not these tables. Give it the
    address of a metastore. Is Derby meant? `schematool -dbType derby -initSchema` makes a new one with all tables.
- id: hive.number_items_should_positive
  contains: [Number of items is 0. Should be positive]
  meaning: Tez cannot set up a join without a key, as one side has no tasks.
  advice: >-
    A table of that join is empty, as in one branch of a UNION (HIVE-26582). Leave that branch out, or run it after `SET
    hive.tez.cartesian-product.enabled=false`.
- id: hive.write_iceberg_cannot_commit_task
  contains: [.forCommit]
  pattern: (?:NotFoundException|does not exist)[^\n]*\.forCommit
  meaning: A write to Iceberg cannot commit, as a task has left no list of its files.
  advice: >-
    Is it Hive 2 or 3 on Tez? Iceberg supports writes there only with `SET hive.execution.engine=mr`. Else see whether
    something cleans the table's `temp` folder. Count the table's rows before you run it again.
- id: hive.notification_events_missing
  contains: [Notification events are missing]
  meaning: Events that a reader needs are gone from the metastore.
  advice: >-
    They are kept for `hive.metastore.event.db.listener.timetolive`, and for replication
    `hive.repl.event.db.listener.timetolive`. Raise it above the longest pause. This reader must begin anew from a full
    copy.
# Transactions.
- id: hive.using_transaction_manager_does_not_support
  contains:
  - using transaction manager that does not support
  - with a non-ACID transaction manager
  - To use DbTxnManager you must set
  meaning: The session has no transaction manager for ACID tables.
  advice: >-
    Set `hive.txn.manager` to `org.apache.hadoop.hive.ql.lockmgr.DbTxnManager` and `hive.support.concurrency` to true,
    in all servers. UPDATE and DELETE also need a table that is ORC and transactional.
- id: hive.no_such_lock
  contains: [NoSuchLockException, No such lock lockid]
  meaning: The metastore has ended a lock that its owner still needs.
  advice: >-
    Its owner sent no heartbeat within `hive.txn.timeout`: look for a pause of that client, or a metastore that was
    away. See whether its commit is there before you run it again.
- id: hive.no_such_txn
  contains: [NoSuchTxnException, No such transaction txnid]
  pattern: NoSuchTxnException(?:[:(]|$)|No such transaction txnid
  meaning: The metastore no longer has the transaction that a client works in.
  advice: >-
    Most often its client sent no heartbeat within `hive.txn.timeout`, so it was aborted and then removed. Does that
    client send any, and did it pause? Else its metastores use different databases, or one was restored. See whether its
    rows are there before you run it again.
- id: hive.cannot_truncate_non_managed_table
  contains: [Cannot truncate non-managed table, can only be performed on managed tables]
  meaning: Hive does not own the files of an external table.
  advice: >-
    INSERT OVERWRITE writes it anew, and deletes all files in its folder, also those of others: see whose they are, and
    copy them first. A dynamic partition that gets no row keeps its old ones: name it, as in `PARTITION (p=1)`, with
    `WHERE p=1` in the SELECT. The property `external.table.purge` allows TRUNCATE from Hive 4 on, and then DROP deletes
    its files too. Do not overwrite a table with `skip.header.line.count`: Hive writes no header, and skips a row in its
    place.
- id: hive.filtering_supported_only_partition_keys_type
  contains: [Filtering is supported only on partition keys of type string]
  meaning: The metastore cannot filter on a partition key that is no text.
  advice: >-
    Its fast way to the database has failed, or is off: the metastore's log says why. Compare the key with a value of
    its own type, or turn `hive.metastore.integral.jdo.pushdown` on in the metastores' own settings: SET does not reach
    them. With that setting, queries miss partitions whose numbers have leading zeros, as month=01.
- id: hive.could_not_verify_input_format
  contains: [Could not verify InputFormat]
  meaning: The metastore cannot load the classes of a table's format.
  advice: >-
    So it refuses transactional tables, even those of ORC. A standalone metastore needs the jar `hive-exec` of its
    version in its `lib`.
- id: hive.attempt_do_update_delete_table
  contains:
  - Attempt to do update or delete on table
  - The table must be stored using an ACID compliant format
  - Compaction is not allowed on non-ACID
  - cannot be declared transactional
  - not supported on tables that are sorted
  meaning: The table is not one whose rows can be changed.
  advice: >-
    UPDATE, DELETE and MERGE need a managed ORC table with `transactional=true`, before Hive 3 with buckets too, and
    without SORTED BY, or an Iceberg table. `DESCRIBE FORMATTED` shows what it is. Copy it into such a table. Or use
    INSERT OVERWRITE, after a copy: all rows that its SELECT leaves out are lost. A dynamic partition that gets no row
    keeps its old ones: name it, as in `PARTITION (p=1)`, with `WHERE p=1` in the SELECT. Do not overwrite a table with
    `skip.header.line.count`: Hive writes no header, and skips a row in its place.
- id: hive.updating_values_bucketing_columns
  contains: [Updating values of bucketing columns, Updating values of partition columns]
  meaning: UPDATE cannot move a row to another bucket or partition.
  advice: >-
    Leave that column out of SET. To change it, copy the rows with the new value into another table of ORC, and check
    them. DELETE the old ones, and only then INSERT from that table: a later DELETE can hit the new rows too. Readers
    miss the rows in between.
- id: hive.transactional_true_cannot_unset
  contains: ['''transactional''=''true'' cannot be unset', Cannot change 'transactional' without]
  meaning: A transactional table cannot become a plain one.
  advice: >-
    Make an EXTERNAL table STORED AS ORC, and copy the rows with INSERT ... SELECT. Do not change the property in the
    metastore's database: its files stay transactional.
- id: hive.row_masking_column_filtering_enabled_which
  contains: ['has row masking/column filtering enabled, which is not supported for query involving']
  meaning: A policy that masks columns or filters rows forbids this change.
  advice: >-
    Hive would write what the user sees, and not what is there. Run it as a user for whom Ranger has no such policy on
    that table.
- id: hive.failed_strict_managed_table_checks
  contains:
  - failed strict managed table checks
  - A managed table's location should be located within
  - An external table's location should not be located within
  meaning: A managed table must be transactional, and in the managed warehouse.
  advice: >-
    Make it EXTERNAL, with a location outside `hive.metastore.warehouse.dir`, or transactional and without a location.
    Spark and other clients can write only the first kind.
- id: hive.already_aborted
  contains: [already aborted, TxnAbortedException, Transaction manager has aborted the transaction]
  pattern: '[Tt]ransaction \S+ already aborted|TxnAbortedException|Transaction manager has aborted the transaction'
  meaning: The transaction was aborted while its statement ran.
  advice: >-
    The metastore's log says who did it: ABORT TRANSACTIONS, or its own timeout. For a timeout, look for a pause of the
    client or HiveServer2, and keep `hive.txn.timeout` the same everywhere. Only writes to transactional tables are
    undone. Any other table may have the new rows: look before you run it again.
- id: hive.unable_initiate_connection_metastore
  contains: [Unable to initiate connection to the metastore]
  meaning: The manager of transactions reaches no metastore.
  advice: >-
    `bdops hive status` shows which metastores serve. Does one? Then see `hive.metastore.uris` of this HiveServer2: its
    log has the exception.
- id: hive.lock_manager_not_specified_correctly
  contains:
  - Lock manager not specified correctly
  - Lock manager could not be initialized
  - Transaction manager not specified correctly
  - Transaction manager could not be instantiated
  - Check hive.zookeeper.quorum and
  meaning: Hive cannot make its manager of locks or transactions.
  advice: >-
    See `hive.txn.manager`. Where it is not DbTxnManager, `hive.support.concurrency` keeps locks in ZooKeeper: try
    `hive.zookeeper.quorum` from HiveServer2. Its log has the exception.
- id: hive.does_not_support_explicit_lock_requests
  contains: [does not support explicit lock requests]
  meaning: LOCK and UNLOCK do not work with DbTxnManager.
  advice: >-
    Its locks end with their statement or transaction. `SHOW LOCKS` names that of a lock that stays. `ABORT TRANSACTIONS
    ID` ends it, and its writes to transactional tables are lost. Its statement runs on, and can still change other
    tables.
- id: hive.user_invoked_kill_query
  contains: [User invoked KILL QUERY]
  meaning: Somebody killed the statement.
  advice: >-
    `bdops jobs list` shows whether bdops did. Did it write to a table that is not transactional? Then some or all new
    rows may be there: look before you run it again. A killed overwrite can leave partitions old, new or empty.
- id: hive.not_locked
  contains: [' is not locked']
  pattern: Table \S+ is not locked
  meaning: UNLOCK found no lock on the table itself.
  advice: >-
    The lock may be on a partition, or gone. `SHOW LOCKS DATABASE db EXTENDED` shows it. If its work is over, add
    `PARTITION (...)` to the UNLOCK.
- id: hive.query_cancelled_acquiring_locks
  contains: [Query was cancelled while acquiring locks]
  meaning: The statement was cancelled while it waited for a lock.
  advice: Its client or a timeout gave up. `SHOW LOCKS` shows who holds a lock on its tables, if that lasts.
- id: hive.refused_details
  contains:
  - 'is refused, details: '
  - You must specify a partition to compact
  - Compaction can only be requested on one partition
  pattern: Compaction request for \S+ is refused|You must specify a partition to compact|Compaction can only be requested on one partition
  meaning: Hive does not take a request for a compaction.
  advice: >-
    A request names one partition. Was it refused? Then `SHOW COMPACTIONS` has an earlier one for the same files, which
    must end first.
- id: hive.orc_acid_reader_required
  contains:
  - An ORC ACID reader required
  - Must use HiveInputFormat to read ACID
  - Table schema information is required to read ACID
  meaning: A transactional table is read without the reader that knows its deltas.
  advice: >-
    Read it through HiveServer2, with `hive.input.format` at HiveInputFormat and DbTxnManager as `hive.txn.manager`.
- id: hive.rows_row_group_must_greater
  contains: [rowsInRowGroup must be greater than zero]
  meaning: An old Trino or Presto cannot read an ORC file without a row index.
  advice: >-
    The file need not be damaged: a minor compaction of Hive writes its deltas so. Upgrade Trino. Until then read
    through HiveServer2, or try `bdops hive compact`. Delete no delta by hand.
- id: hive.hive_transactional_tables_supported
  contains:
  - Hive transactional tables are supported with Hive 3.0
  - Hive transactional tables are supported since Hive 3.0
  meaning: Trino finds no mark of Hive 3 in the files of a transactional table.
  advice: >-
    In Hive 3 or later, run `bdops hive compact` for each partition. Does it come back? Then a writer, such as a stream,
    leaves deltas without `_orc_acid_version`: upgrade it, or read through HiveServer2. Do not write that file by hand.
- id: hive.created_acid_write
  contains:
  - was created by Acid write
  - file name is not valid in Load Data into Acid
  - Exchange partition is not allowed with transactional
  meaning: Files cannot be loaded or moved into a transactional table as they are.
  advice: >-
    Copy the rows with INSERT ... SELECT from the source table. Plain files can get an external table for that. Files of
    a transactional table cannot: an external table misreads them.
- id: hive.concatenate_merge_can_not_performed
  contains: [Concatenate/Merge can not be performed, Concatenate/Merge only supported]
  meaning: CONCATENATE does not work on this table.
  advice: >-
    Compact a transactional table (`bdops hive compact`). Write any other anew with INSERT OVERWRITE, after a copy. Do
    not overwrite a table with `skip.header.line.count`: Hive writes no header, and skips a row in its place.
- id: hive.cannot_create_table_location_non_empty
  contains: [cannot create table with location to a non-empty directory, Table exists and contains data files]
  meaning: The folder of a new table has files already.
  advice: >-
    An earlier try that failed may have left them. Was an external table of that name dropped? Its files stay. See whose
    they are before you move them, or take another location.
- id: hive.non_native_table_cannot_used_target
  contains:
  - non-native table cannot be used as target for LOAD
  - Load into bucketed tables
  - Please load into an intermediate table
  meaning: LOAD DATA cannot fill a table with buckets, or one that a storage handler keeps.
  advice: Load the files into a plain table of their format, and copy the rows with INSERT ... SELECT.
- id: hive.no_files_matching_path
  contains: [No files matching path, Path is not legal, ' Invalid path']
  pattern: No files matching path|Path is not legal|SemanticException Line \d+:\d+ Invalid path
  meaning: A LOAD finds no file at its path, or may not take it from there.
  advice: >-
    LOAD DATA LOCAL looks on HiveServer2's host, not on the client's, and Hive's user must be able to read there.
    Without LOCAL the file must be on the table's file system, and is moved: did an earlier LOAD take it? Names that
    begin with `_` or `.` are passed over.
- id: hive.can_not_create_path_null_string
  contains: [Can not create a Path from a null string]
  meaning: A client was not given a path that it needs.
  advice: >-
    The first class below `Path` in the stack tells which. Is it a catalog, as of Iceberg or Flink? Then it has no
    warehouse folder: give it hive-site.xml (`hive-conf-dir`), or a `warehouse`. Else look for a table without a
    location, such as a view, in `DESCRIBE FORMATTED`.
- id: hive.input_near
  contains: [input near '/' '*']
  meaning: This Hive cannot parse a comment between /* and */.
  advice: >-
    Take it out, or write it after `--` on a line of its own. A tool may add it: for dbt, set `query-comment: null` in
    dbt_project.yml.
- id: hive.can_not_create_path_empty_string
  contains: [Can not create a Path from an empty string]
  meaning: A location or a path is empty.
  advice: >-
    Look for an empty location in `DESCRIBE DATABASE` and `DESCRIBE FORMATTED`: a database that was made in AWS Glue may
    have none. Give it one, or give the new table a LOCATION. Else a variable of the script, or an entry of
    `hive.aux.jars.path`, is empty.
- id: hive.snapshottable_already_snapshots
  contains: [is snapshottable and already has snapshots]
  meaning: A snapshot of HDFS keeps the folder from being deleted.
  advice: >-
    `hdfs lsSnapshottableDir` lists such folders, and `hdfs dfs -ls PATH/.snapshot` their snapshots. They are often a
    backup: ask its owner. To delete them loses that backup for good.
- id: hive.metadata_file_could_not_parsed
  contains: [The metadata file could not be parsed, is not compatible with the Export/Import spec]
  meaning: IMPORT cannot use this export.
  advice: >-
    Is a table of that name there? It must have the same columns, format and partition keys: else import under a new
    name. Is it about the metadata file? Then the path must be the whole folder of an EXPORT, with its `_metadata`.
- id: hive.cannot_overwrite_archived_partition
  contains: [Cannot overwrite an archived partition]
  meaning: The partition is packed into an archive.
  advice: Run `ALTER TABLE ... UNARCHIVE PARTITION (...)` first, with `hive.archive.enabled=true`.
- id: hive.non_empty_immutable_table
  contains: [non-empty immutable table, Query against an offline table, Partition protected from being dropped]
  meaning: A table or a partition is protected.
  advice: >-
    Somebody has set that: ask why first. An insert is refused by the property `immutable`, which `SHOW TBLPROPERTIES`
    shows. Before Hive 2, `ALTER TABLE ... DISABLE OFFLINE` or `DISABLE NO_DROP` lifts the other two.
- id: hive.could_not_find_any_valid_location
  contains: [Could not find any valid location to place the jars]
  meaning: Tez has no folder for the jars of a session.
  advice: The user needs a folder of its own below `hive.user.install.directory` (/user), in the HDFS of `fs.defaultFS`.
- id: hive.error_10436
  contains: ['[Error 10436]', is a destination of replication, as it is a Target of replication]
  meaning: The database is read-only, or the target of a replication.
  advice: >-
    `DESCRIBE DATABASE EXTENDED` shows its properties. Write to the source instead: a change here may break the
    replication.
- id: hive.replication_failed_non_recoverable_error
  contains:
  - Replication failed with non recoverable error
  - File is missing from both source and cm path
  - as it is replication incompatible
  meaning: A replication has stopped, and does not go on by itself.
  advice: >-
    The file `_non_recoverable` in the dump's folder has the error. Mend that, then remove the file. Are events or files
    gone at the source (`hive.repl.cm.retain`)? Then it needs a new bootstrap.
- id: hive.target_database_bootstrapped_some_other_path
  contains: [target database is bootstrapped from some other path]
  meaning: The target of a replication was begun from another dump.
  advice: >-
    Go on with the same dump as before: the error names its path. Is that gone? Then load the new dump into an empty
    database.
- id: hive.service_error_code
  contains:
  - ' service. Error code '
  - Authorisation Failure while communicating to Ranger admin
  - Replication file system operation retry expired
  pattern:
  - 'Failed to connect to \w+ service\. Error code '
  - Authorisation Failure while communicating to Ranger admin
  - Replication file system operation retry expired
  meaning: A replication does not reach Ranger, Atlas or its files, or is refused there.
  advice: >-
    Try the service or the path in the error from HiveServer2's host, as Hive's user. Hive has tried for
    `hive.repl.retry.total.duration` where that can help. Ranger is called only with
    `hive.repl.include.authorization.metadata`, Atlas with `hive.repl.include.atlas.metadata`.
- id: hive.cardinality_violation_merge_statement
  contains: [Cardinality Violation in Merge statement]
  meaning: A row of the target of a MERGE meets several rows of its source.
  advice: >-
    Find them with GROUP BY on the keys of its ON, and keep one of each. Keep all rows whose key is NULL: they meet no
    row. To turn `hive.merge.cardinality.check` off can damage the table.
- id: hive.does_not_start
  contains: [does not start with]
  pattern: does not start with (?:base_|delta_)
  meaning: A transactional table has files that Hive did not write there.
  advice: >-
    `hdfs dfs -ls -R` of its folder shows them beside `base_` and `delta_`. Does the error name a `delta_`? Leave that:
    it has rows. Leave files from before the table became transactional too. Move others out and keep them, stop what
    writes there, and INSERT their rows from an external table.
- id: hive.metastore_database_did_not_take
  contains: [_PARAMS]
  pattern: 'Put request failed : (?:UPDATE|INSERT INTO) \W?\w+_PARAMS\b{NO_REASON}'
  meaning: The metastore's database did not take a property.
  advice: >-
    The metastore's log has the database's reason. Often the value is too long: older schemas hold 4,000 characters in
    PARAM_VALUE, and Iceberg and Spark keep a table's columns there. Then take a snapshot, and widen that column. Was it
    a commit whose state is unknown? Look at the table's snapshots before you run it again, and delete no files.
- id: hive.failed_heartbeat_hive_lock
  contains: [Failed to heartbeat for hive lock]
  meaning: A writer of Iceberg may have lost its lock in the metastore while it committed.
  advice: >-
    Another commit may have overwritten this one: look at the table's snapshots before you run it again, and delete no
    files. Did the writer pause, or was the metastore away? Keep `iceberg.hive.lock-heartbeat-interval-ms` well below
    `hive.txn.timeout`.
- id: hive.commit_failed
  contains: [CommitFailedException, CommitStateUnknownException, Cannot determine whether the commit was successful]
  meaning: A commit to an Iceberg table failed, or nobody knows whether it did.
  advice: >-
    Most often another writer came first: let them take turns, or raise `commit.retry.num-retries`. Is its state
    unknown? Then look at the table's snapshots before you run it again, and delete no files.
- id: hive.metadata_json
  contains: [.metadata.json]
  pattern: '(?:Failed to open input stream for file|(?:Location|File) does not exist): \S*/\d{5,}-[\w.-]+\.metadata\.json'
  meaning: The metastore points to a file of an Iceberg table's metadata that is not there.
  advice: >-
    Is that file the table's `metadata_location` now? If not, change nothing: refresh or restart that client. Did a
    commit time out before? It may have gone through in the metastore, while its writer took it for failed and deleted
    the file, as old releases of Iceberg do. Else the file system's audit log says who deleted it. Stop its writers, and
    look for the file in the trash or a snapshot. Without it, note the table's `metadata_location` and set it to its
    `previous_metadata_location`, if that file is there: the rows of the last commit are lost, so write them again. Then
    see HIVE_METASTORE_SLOW, and upgrade the writer.
# Tez, MapReduce and YARN.
- id: hive.tez_session_dir
  contains: [_tez_session_dir]
  pattern: '(?:File does not exist: |FileNotFoundException: (?:File )?)\S*_tez_session_dir'
  meaning: The scratch folder of a session of Tez is gone.
  advice: >-
    No file of a table is missing. Did the client end while Tez was still starting, as a short script does? Then it has
    removed the folder itself, and only an unused application failed. Did a statement fail? Then connect again, and look
    for a job that cleans `hive.exec.scratchdir`: HDFS's audit log names who deleted it.
- id: hive.yarn_containers_do_not_find
  contains: [Could not find or load main class org.apache, Invalid configuration of tez jars]
  pattern: Could not find or load main class org\.apache\.(?:tez|hadoop\.mapred)|Invalid configuration of tez jars
  meaning: YARN's containers do not find Tez or MapReduce.
  advice: >-
    For Tez, `tez.lib.uris` must name its archive in HDFS, of the version that HiveServer2 has. For MapReduce, set
    `HADOOP_MAPRED_HOME` in `yarn.app.mapreduce.am.env`, `mapreduce.map.env` and `mapreduce.reduce.env`.
- id: hive.could_not_find_status_job
  contains: [Could not find status of job, ':10020 failed on']
  meaning: Hive does not reach the JobHistory server, which knows how a job has ended.
  advice: >-
    The job may have succeeded: look before you run it again. Start the JobHistory server, and see
    `mapreduce.jobhistory.address` and the rights of its folders in HDFS.
- id: hive.8032_failed
  contains: ['0.0.0.0/0.0.0.0:8032', '0.0.0.0:8032 failed on']
  pattern: 'Retrying connect to server: 0\.0\.0\.0/0\.0\.0\.0:8032|0\.0\.0\.0:8032 failed on'
  meaning: It calls the default address of YARN's ResourceManager.
  advice: >-
    Is the ResourceManager on another host? Then it has no yarn-site.xml: see `HADOOP_CONF_DIR`. Else start the
    ResourceManager.
- id: hive.aux_service
  contains: ['The auxService:']
  meaning: A NodeManager lacks the service that passes rows between tasks.
  advice: >-
    Add the name in the error, most often `mapreduce_shuffle`, to `yarn.nodemanager.aux-services` in yarn-site.xml of
    each NodeManager. Restart them one by one: that may end their containers.
- id: hive.token_expired_current_time
  contains: [This token is expired. current time is]
  meaning: A container's token ran out before it started, most often as clocks differ.
  advice: Compare `date -u` on the ResourceManager and on all NodeManagers, and mend NTP. Then run it again.
- id: hive.bin_no_such_file_directory
  contains: ['/bin/java: No such file or directory']
  pattern: '/bin/bash: [^\n]{0,200}?/bin/java: No such file'
  meaning: YARN's containers do not find Java.
  advice: >-
    Set `JAVA_HOME` in hadoop-env.sh and yarn-env.sh of the host that failed, to a Java that is there. Restart its
    NodeManager.
- id: hive.start_metastore
  contains: [start-metastore]
  pattern: 'start-metastore: (?:No such file|(?:command )?not found)'
  meaning: A script calls a start script that this Hive does not have.
  advice: Only the standalone metastore has `start-metastore`. With a full Hive, run `hive --service metastore`.
- id: hive.cannot_initialize_cluster_check
  contains: [Cannot initialize Cluster. Please check]
  meaning: It cannot make a client of MapReduce.
  advice: >-
    Has it a `Caused by`? Then go by that, such as a JobHistory server whose name is not known. Else set
    `mapreduce.framework.name` to `yarn`. Is it so? Then see that hadoop-mapreduce-client-jobclient and -common are on
    its class path, and look above for `Failed to use`.
- id: hive.running_beyond_virtual_memory_limits
  contains: [is running beyond virtual memory limits, beyond the 'VIRTUAL' memory limit]
  meaning: YARN killed a container for its virtual memory.
  advice: >-
    Java reserves far more than it uses. Turn `yarn.nodemanager.vmem-check-enabled` off, or raise
    `yarn.nodemanager.vmem-pmem-ratio`, and restart the NodeManagers.
- id: hive.unknown_queue
  contains:
  - to unknown queue
  - to non-leaf queue
  - cannot submit applications to queue
  - cannot accept submission of application
  - does not have permission to submit
  - Failed to submit application_
  - was submitted to an invalid queue
  - because job queue is full
  meaning: YARN does not take the application into its queue.
  advice: >-
    The error says why: no such queue, no right, or too many applications. Set `tez.queue.name` or
    `mapreduce.job.queuename` to one that `bdops yarn queues` lists. Without `hive.server2.enable.doAs` it is Hive's
    user who needs the right.
- id: hive.user_folder_node_manager_another
  contains: [/usercache/]
  pattern: Can't create directory \S*/usercache/\S* - Permission denied
  meaning: A user's folder on a NodeManager has another owner.
  advice: >-
    That comes after Kerberos was turned on, or a user got a new id. While no job of that user runs, move
    `usercache/USER` away in each of `yarn.nodemanager.local-dirs`, and restart that NodeManager. It makes the folder
    anew.
- id: hive.not_whitelisted_id
  contains: [is not whitelisted and has id, Requested user, 'main : run as user is', 'with output: User ']
  pattern:
  - 'is not whitelisted and has id|Requested user \S+ is banned|main : run as user is[\s\S]{0,200}?(?P<cause>User \S+ not found)'
  - 'with output: User \S+ not found'
  meaning: The user of the statement is not known on YARN's hosts, or may not run containers.
  advice: '`id USER` must work on each NodeManager. See `min.user.id` and `banned.users` in container-executor.cfg.'
- id: hive.tez_session_already_shutdown
  contains: [TezSession has already shutdown]
  meaning: The Tez application of the session has ended, or did not start.
  advice: >-
    `yarn logs -applicationId ID` says why. If none ever starts, look at `tez.lib.uris`, `tez.am.resource.memory.mb` and
    the queue. Was the session idle? Then it ended after `tez.session.am.dag.submit.timeout.secs`: run it again.
- id: hive.conflicting_gc_options_found
  contains: [conflicting GC options found]
  meaning: The options of Tez name two garbage collectors.
  advice: >-
    Name the same one in `hive.tez.java.opts`, `tez.task.launch.cmd-opts` and `tez.am.launch.cmd-opts`: their defaults
    count too.
- id: hive.should_larger_than_less_available_task
  contains:
  - should be larger than 0 and should be less than the available task memory
  - Invalid "mapreduce.task.io.sort.mb"
  meaning: A buffer of a task is larger than its heap allows.
  advice: >-
    Keep `tez.runtime.io.sort.mb` at 40 % of `hive.tez.container.size` or less, and below 2048. For MapReduce it is
    `mapreduce.task.io.sort.mb`.
- id: hive.mapred_local_task
  contains: [from org.apache.hadoop.hive.ql.exec.mr.MapredLocalTask, from MapredLocalTask]
  meaning: The local task that prepares a map join failed.
  advice: >-
    `SET hive.auto.convert.join=false` gets round it. Code 3 means that the small table did not fit into its memory. For
    another code, the log that it names on HiveServer2's host has the cause, often a missing jar or right. A file
    hs_err_pid*.log there tells whether the host had no memory for it.
- id: hive.could_not_find_any_valid_local
  contains: [Could not find any valid local directory, No space available in any of the local directories]
  meaning: A task has no room on the local disks of its host.
  advice: >-
    `bdops yarn check` shows NodeManagers with full or bad disks. Is it only this statement? Then one task spills too
    much: `bdops hive advise` finds a join without a key or a frequent key.
- id: hive.timed_out_after
  contains: [Timed out after, Attempt failed because it appears to make no progress]
  pattern: AttemptID:\S+ Timed out after|Attempt failed because it appears to make no progress
  meaning: A task told no progress for too long.
  advice: >-
    Run `jstack PID` of such a task while it stands: a regular expression, a script, one huge key or garbage collection.
    Raise `mapreduce.task.timeout` or `tez.task.timeout-ms` only if it does get on.
- id: hive.application_killed_user
  contains: [Application killed by user, was killed by user, Kill job job_, Application is killed by ResourceManager]
  meaning: Somebody, or a limit, killed its application in YARN.
  advice: >-
    `yarn application -status ID` and the ResourceManager's audit log say who. A queue's `maximum-application-lifetime`
    does it too.
- id: hive.cancellation_task_cancelled
  contains: ['CancellationException: Task was cancelled', WmTezSession$TimeoutRunnable]
  pattern: 'CancellationException: Task was cancelled{TRACE}WmTezSession\$TimeoutRunnable'
  meaning: Workload management got no session of Tez for the statement in time.
  advice: >-
    Run it again: one of its masters may have been killed. If it stays, see in `bdops yarn apps` whether those of
    `hive.server2.tez.interactive.queue` wait for room.
- id: hive.dag_received_terminate_kill
  contains: ['Dag received [DAG_TERMINATE, DAG_KILL]']
  meaning: The statement was killed while it ran in Tez.
  advice: >-
    HiveServer2's log says who asked, just before: its client, KILL QUERY or a timeout. With workload management, a
    trigger does it too, and so does turning that off. Run it again once that is over.
- id: hive.query_timed_out_after
  contains: [Query timed out after]
  meaning: The statement ran longer than it may.
  advice: >-
    The limit is `hive.query.timeout.seconds`, or the client's own. Did it wait for room in YARN or for a lock? Else
    `bdops hive advise` says what makes it slow.
- id: hive.split_metadata_size_exceeded
  contains:
  - Split metadata size exceeded
  - total number of created files now is
  - Protocol message was too large
  - is longer than maximum configured RPC length
  - input file numbers exceeded the limits
  meaning: The job has more splits or files than it may.
  advice: >-
    It reads or writes very many small files: `bdops hive tables --problems`. Read fewer partitions at once. For an
    insert into many, add DISTRIBUTE BY on the partition columns. {DISTRIBUTED}.
- id: hive.error_20000
  contains: ['[Error 20000]', '[Error 20001]', '[Error 20002]', '[Error 20003]']
  meaning: The script of a TRANSFORM failed.
  advice: >-
    Its own error is in the task's stderr: `yarn logs -applicationId ID`. It needs ADD FILE, and its interpreter on each
    host. Try it with some rows, split by tabs, and with `\N` for NULL.
- id: hive.invalid_resource_request_above_max_threshold
  contains: [due to invalid resource request, is above the max threshold]
  meaning: Spark asks for a larger container than YARN gives.
  advice: >-
    Keep `spark.executor.memory` and `spark.driver.memory`, each with its overhead, within
    `yarn.scheduler.maximum-allocation-mb`.
- id: hive.failed_create_spark_client
  contains:
  - Failed to create Spark client
  - Failed to create spark client
  - Timed out while creating Spark client
  - Timed out waiting for client connection
  meaning: Hive on Spark got no session.
  advice: >-
    Did its application start (`bdops yarn apps`)? If it waited for room, raise
    `hive.spark.client.server.connect.timeout` and `hive.spark.client.connect.timeout` in HiveServer2's settings: SET
    does not change them. If it failed, `yarn logs -applicationId ID` says why: most often Spark is not the version that
    this Hive was built for.
- id: hive.job_not_submitted_after
  contains: [Job hasn't been submitted after, seconds while getting job info]
  meaning: The driver of Hive on Spark did not start a job, or tell of it, in time.
  advice: >-
    `yarn logs -applicationId ID -am 1` shows whether it failed, collects garbage or lists very many files. Has its
    queue room (`bdops yarn apps`)? If it is only slow, raise `hive.spark.job.monitor.timeout`, or for job info
    `hive.spark.client.future.timeout`.
- id: hive.spark_job_failed_because_out_memory
  contains: [Spark job failed because of out of memory]
  meaning: A job of Hive on Spark ran out of memory.
  advice: >-
    Raise `spark.executor.memory` for this statement, or `spark.driver.memory` if the driver's log has the error. For a
    map join, `SET hive.auto.convert.join=false`.
- id: hive.no_llap_daemons_running
  contains: [No LLAP Daemons are running, No running LLAP daemons]
  meaning: No daemon of LLAP runs.
  advice: >-
    Look at LLAP's application in YARN: it may wait for room. `SET hive.llap.execution.mode=none` runs the statement in
    plain containers.
# Files, SerDes and types.
- id: hive.orc_struct
  contains:
  - OrcStruct
  - OrcSerdeRow
  - ParquetHiveRecord
  - BinaryComparable
  - ArrayWritable
  - expects either BytesWritable or Text
  pattern:
  - (?:OrcSerdeRow|ParquetHiveRecord) cannot be cast to
  - cannot be cast to (?:class )?[\w.$]*(?:OrcSerdeRow|ParquetHiveRecord|BinaryComparable|BytesRefArrayWritable)
  - OrcStruct cannot be cast to(?! (?:class )?[\w.]*(?:Decimal|Int|Long|Short|Double|Float|Boolean|Date|Timestamp)Writable)
  - io\.ArrayWritable cannot be cast to (?:class )?[\w.]*BytesWritable
  - expects either BytesWritable or Text
  meaning: A table's SerDe does not fit its file format.
  advice: >-
    `SHOW CREATE TABLE` shows SerDe and formats, which must be of one kind. INPUTFORMAT and OUTPUTFORMAT alone leave the
    SerDe for text. `ALTER TABLE name SET FILEFORMAT ORC` sets all three: name the format that the files have, as it
    converts none. Each partition that is there needs it too. For text, also set the SerDe's `field.delim`, or all
    values can read as NULL. For JSON, set its SerDe again.
- id: hive.cannot_reliably_convert_int64_value
  contains: [Cannot reliably convert INT64 value to timestamp]
  meaning: A Parquet file has a plain number where its table has a timestamp.
  advice: >-
    The file does not say whether these are seconds or smaller units. Declare an external table with BIGINT for that
    column, and convert it in a view: `from_unixtime` takes seconds. Or let the writer mark it as a timestamp.
- id: hive.ser_de_storage_handler_function
  contains: [Writable cannot be cast to, WritableV2 cannot be cast to]
  pattern: \.(Timestamp|Date)Writable(?:V2)? cannot be cast to (?:class )?[\w.]+\.\1Writable
  meaning: A SerDe, storage handler or function was built for another Hive.
  advice: >-
    Hive 3 has new classes for dates and times, whose names end in V2. The files are sound: do not write them anew.
    `DESCRIBE FORMATTED` names the table's SerDe and handler. Take a jar of it that is built for this Hive. Until then,
    declare the column as STRING, if the SerDe allows that.
- id: hive.output_committer
  contains:
  - org.apache.hadoop.mapred.OutputCommitter
  - org.apache.hadoop.mapreduce.OutputCommitter
  - TaskAttemptId string
  pattern: '\bnot org\.apache\.hadoop\.mapre(?:d|duce)\.OutputCommitter|TaskAttemptId string ?: \S+ is not properly formed'
  meaning: The connector that writes the table does not work with this Tez.
  advice: >-
    `DESCRIBE FORMATTED` names the table's storage handler, such as that of es-hadoop. Take a newer release of its jar.
    Until then, `SET hive.execution.engine=mr`, if your Hive has that. Look at what the target has got before you run
    the statement again.
- id: hive.parquet_hive_array_inspector
  contains: [ParquetHiveArrayInspector]
  pattern: Writable cannot be cast to [\w. ]*ArrayWritable{TRACE}ParquetHiveArrayInspector
  meaning: Hive cannot read a column of a Parquet file as an array.
  advice: >-
    `parquet-tools schema FILE` shows the column. Is it a single value? Then declare it so. Is it a list? Then compare
    its nesting with the table's. Hive before 1.1 cannot read some lists, such as those of parquet-avro (HIVE-8909): use
    a newer Hive for them.
- id: hive.bytes_writable_cannot_cast
  contains: [BytesWritable cannot be cast to]
  pattern: BytesWritable cannot be cast to (?:class )?[\w.]*io\.Text\b
  meaning: A reader gets bytes where it expects text.
  advice: >-
    Is it a SEQUENCEFILE with a SerDe for JSON or CSV? Those want Text values, and its writer gave bytes. `hdfs dfs -cat
    FILE | head -c 100` names the classes of key and value. Let the writer give Text (Flume: `hdfs.writeFormat=Text`),
    or read it as one STRING column with the default SerDe. In Parquet, the file has binary where its table has a text.
- id: hive.text_cannot_cast
  contains:
  - Writable cannot be cast to
  - hadoop.io.Text cannot be cast to
  - ParquetDecodingException
  - Cannot inspect org.apache
  - does not support type conversion from
  - column.values.dictionary.Plain
  - WritableV2 cannot be cast to
  - OrcStruct cannot be cast to
  - not read SQL type
  pattern:
  - Can ?not read SQL type
  - (?:Writable(?:V2)?|hadoop\.io\.Text|OrcStruct) cannot be cast to|ParquetDecodingException|Cannot inspect org\.apache
  - 'does not support type conversion from|UnsupportedOperationException: \S*column\.values\.dictionary\.Plain'
  meaning: The types in a file are not those of its table.
  advice: >-
    Compare `DESCRIBE FORMATTED` of the table and of the partition with the file: `hive --orcfiledump` or `parquet-tools
    schema`. ALTER without CASCADE leaves old partitions as they were. Spark's decimals need
    `spark.sql.parquet.writeLegacyFormat`. Write that partition anew from its source, or give the column the file's
    type. LongWritable for a TimestampWritable is a Parquet time in INT64, as Hudi writes it: before Hive 4, declare it
    BIGINT. For a table in Elasticsearch or HBase, compare with the types there.
- id: hive.not_sequence_file
  contains:
  - not a SequenceFile
  - not a RCFile
  - Not a data file
  - Wrong file format
  - does not match the file format of the destination
  meaning: A file has another format than its table.
  advice: >-
    `SHOW CREATE TABLE` shows SerDe and formats, which must be of one kind, also in each partition. `hdfs dfs -cat FILE
    | head -c 4` shows what a file is: Obj (Avro), ORC, PAR1, SEQ or RCF. A binary file with another start may be
    damaged. LOAD DATA does not convert: INSERT from a table of the file's own format. Not so for Delta, Iceberg or Hudi
    (see `spark.sql.sources.provider`): as plain Parquet they show deleted rows, and need their own connector.
- id: hive.hbase_columns_mapping
  contains: [hbase.columns.mapping has, HBase columns mapping contains a badly formed]
  meaning: A table's columns do not fit its mapping to HBase.
  advice: >-
    `hbase.columns.mapping` needs one entry for each column, in their order and without blanks: `:key`, or
    `family:column`. Has it as many? Then the metastore's database may have cut a long one short, in SERDE_PARAMS.
- id: hive.un_terminated_quoted_field
  contains: [Un-terminated quoted field, Unterminated quoted field]
  meaning: A line of CSV has a quote that does not end.
  advice: >-
    Hive cuts a text file at each line end, also inside quotes. Take line ends out of the values, or export as Parquet
    or ORC. Else see `quoteChar` and `escapeChar` of the table: a backslash before a quote hides it.
- id: hive.serde_property_input_regex
  contains: [serde property "input.regex", Number of matching groups doesn't match]
  meaning: A table's regular expression is missing, or does not fit its columns.
  advice: >-
    Set `input.regex` in its SERDEPROPERTIES, with one group for each column. Write other groups as `(?:...)`, and each
    backslash twice. It must match the whole line: other lines read as NULLs.
- id: hive.empty_fields_illegal
  contains: [empty fields are illegal]
  meaning: This Hive cannot write an empty array or map to Parquet.
  advice: >-
    Write NULL in its place, as in `IF(size(col) = 0, NULL, col)`, and see that no key of a map is NULL. Or store the
    table as ORC.
- id: hive.too_many_bytes_before_newline
  contains: [Too many bytes before newline, Too many bytes before delimiter]
  meaning: A file that is read as text has no line ends.
  advice: >-
    The task's log names it, after `Processing split`. Is it of another format, or one large JSON? Move it out of the
    table, and write it anew with one row in each line.
- id: hive.number_levels_nesting_supported
  contains: [Number of levels of nesting supported]
  meaning: A column's type is nested deeper than its SerDe allows.
  advice: Set the property that the error names to true in the table's SERDEPROPERTIES.
- id: hive.expected_position_derived_deserializer
  contains: [expected at the position 0 of '<derived from deserializer>]
  meaning: The metastore has no types for this table, as its SerDe tells them.
  advice: >-
    Its files are unchanged. Do not ALTER its columns: declare a new external table with all columns on its folder, and
    add its partitions. Keep the old table, as a DROP can delete the files. For later tables, add the SerDe's class to
    `hive.serdes.using.metastore.for.schema` on all servers.
- id: hive.expected_position
  contains: [expected at the position]
  pattern: expected at the position \d+ of
  meaning: A column's type cannot be read.
  advice: >-
    Does it end too early? Then the metastore's database has cut it short: take a snapshot, widen TYPE_NAME in
    COLUMNS_V2, and declare the column anew. Else a name in it has a character such as `-`, `:` or a blank: rename that
    field in the writer, and write the files anew. If only the table is changed, the field reads as NULL.
- id: hive.path_partition_info
  contains: [in pathToPartitionInfo]
  meaning: A file's path does not fit the location of any partition.
  advice: >-
    Compare the two in the error: scheme, port and folders between. Write the location as `fs.defaultFS` does. Until
    then try `SET hive.input.format=org.apache.hadoop.hive.ql.io.HiveInputFormat`.
- id: hive.cannot_find_dist_cp_class
  contains: [Cannot find DistCp class, Cannot execute DistCp process]
  meaning: A copy of large files by DistCp failed.
  advice: >-
    Hive copies where it cannot rename. Keep `hive.exec.stagingdir` below the table, as by default. Else it needs the
    jar of hadoop-distcp and a queue in YARN, or a higher `hive.exec.copyfile.maxsize`.
- id: hive.overwrite_deleted_file_load
  contains: [Unable to move source]
  pattern: Unable to move source (\S{1,500})(/[^\s/._-][^\s/]{0,255}) to destination \1\2?[:\s][^\n]{0,1200}not exist
  meaning: An overwrite has deleted the file that it was to load.
  advice: >-
    LOAD DATA ... OVERWRITE empties the table's folder first, and the file was in it. Are the table's other files gone
    too? Copy them back from the trash (/user/NAME/.Trash) or a snapshot now. A file in that folder needs no LOAD.
- id: hive.failed_move_trash
  contains: [Failed to move to trash]
  meaning: Old files could not be moved into the trash.
  advice: >-
    The user must be allowed to write the folder above those files, and needs /user/NAME/.Trash in HDFS: see its owner
    and quota, and whether the table is in an encryption zone. A DROP with PURGE does without the trash, and deletes the
    files for good.
- id: hive.duplicate_publish_not_possible
  contains: [duplicate publish not possible]
  meaning: HCatalog does not write into a folder that has data.
  advice: >-
    Has the path all keys of the partition? Then an earlier run wrote it: look at its rows, and write to a new
    partition. Has it only the first keys? That is HIVE-27951: upgrade, or write by Hive's INSERT. Do not delete that
    folder: other partitions are in it.
- id: hive.already_exists_within_base
  contains: [already exists within HBase]
  meaning: HBase has that table already.
  advice: Use CREATE EXTERNAL TABLE to read it, or give `hbase.table.name` a new name.
- id: hive.not_null_constraint_violated
  contains: [NOT NULL constraint violated]
  meaning: A row breaks a constraint of its table.
  advice: >-
    `DESCRIBE FORMATTED` lists the constraints. Look for such rows with the statement's SELECT, and mend or filter them.
    A CAST that fails gives NULL too.
- id: hive.row_not_valid_json_object
  contains:
  - Row is not a valid JSON Object
  - Start token not found where expected
  - JsonParseException
  - JsonEOFException
  - JSONException
  pattern: Row is not a valid JSON Object|Start token not found where expected|SerDeException(?![^\n]*determining schema)[^\n]*(?:JsonParse|JsonEOF|JSON)Exception
  meaning: A row is not the JSON that its SerDe expects.
  advice: >-
    Each line must be one whole object: no array around them, no empty lines, no indenting. Read the folder by CREATE
    EXTERNAL TABLE with one STRING column, and look for rows where `get_json_object(line, '$')` is NULL or that do not
    begin with a brace, with `INPUT__FILE__NAME`. Without the word EXTERNAL, a DROP of that table deletes the files.
# A class that is cast to itself comes from two jars.
- id: hive.cannot_cast_openx_data_jsonserde_json
  contains: [cannot be cast to org.openx.data.jsonserde.json., cannot be cast to class org.openx.data.jsonserde.json.]
  pattern: (?<![\w.])([\w.]+) cannot be cast to (?:class )?(?!\1\b)org\.openx\.data\.jsonserde\.json\.
  meaning: A value in the JSON has another shape than its column.
  advice: >-
    Compare the row in the error with DESCRIBE: an ARRAY needs `[...]`, a STRUCT or a MAP needs `{...}`. Old releases of
    this SerDe also fail on `null` there: take a newer jar. Do the rows differ? Then declare that column as STRING in
    another external table, and read it by `get_json_object`.
- id: hive.invalid_precision_scale_decimal_type
  contains: [Invalid precision or scale for decimal type]
  meaning: An Avro schema has a decimal that Hive cannot hold.
  advice: >-
    Hive takes a `precision` of 1 to 38, and a `scale` up to that, both as numbers. Kafka Connect writes 64 where it is
    told none. Mend that where the schema is written, or have the column written as a string. A value that does not fit
    a lower precision reads as NULL.
- id: hive.avro_serde
  contains:
  - AvroSerdeException
  - AvroTypeException
  - error_error_error
  - BadSchemaException
  - Returning signal schema
  - SerDeException Invalid schema reported
  meaning: An Avro table's schema cannot be read, or does not fit its files.
  advice: >-
    Can Hive's user read `avro.schema.url`, and does that name the right NameNode? Else compare it with `avro-tools
    getschema FILE`: a new field needs a default. A long `avro.schema.literal` may be cut short in the metastore's
    database. Then put the whole schema into a file, set `avro.schema.url`, and unset the literal.
- id: hive.storage_schema_reading_not_supported
  contains: [Storage schema reading not supported]
  meaning: The metastore lacks the SerDe of a table.
  advice: >-
    Set `metastore.storage.schema.reader.impl` to `org.apache.hadoop.hive.metastore.SerDeStorageSchemaReader` in the
    metastores, give them the SerDe's jar, and restart them one by one.
- id: hive.host_details
  contains: [Host Details, RPC response exceeds maximum data length]
  pattern: Protocol message (?:end-group|tag|contained)[^\n]{0,100}Host Details|RPC response exceeds maximum data length
  meaning: It calls a port of Hadoop that is not the one for clients.
  advice: >-
    The error may name the port. `fs.defaultFS` and each location need the NameNode's RPC port, often 8020 or 9000, and
    not that of its web page (9870, 50070). `hdfs getconf -nnRpcAddresses` shows it.
- id: hive.unexpected_end_input_stream
  contains:
  - Unexpected end of input stream
  - incorrect header check
  - not a gzip file
  - Buffer size too small. size =
  - 'InvalidProtocolBufferException: Protocol message'
  - ChecksumException
  - can not read class org.apache.parquet.format
  - Unexpected end of ZLIB input stream
  meaning: A file is cut short or damaged.
  advice: >-
    The task's log names the file, after `Processing split` or `Processing file`. Is it empty, or still being written?
    `hdfs fsck PATH -openforwrite` and `hdfs dfs -text FILE` tell. Once its writer has ended, move it out of the table,
    keep it, and write it anew. Move none of a transactional or Iceberg table: rows go missing, or deleted ones return.
- id: hive.cannot_obtain_block_length
  contains: [Cannot obtain block length for]
  meaning: A file's writer died without closing it.
  advice: >-
    `hdfs fsck PATH -openforwrite` names it. Is its writer gone? Then `hdfs debug recoverLease -path FILE` closes it.
- id: hive.native_snappy_library_not_available
  contains:
  - native snappy library not available
  - Compression codec com.
  - native-lzo library not available
  - native zStandard library not available
  - buildSupportsSnappy
  - compression.lzo.
  - DeprecatedLzoTextInputFormat
  pattern:
  - 'native(?: snappy|-lzo| zStandard) library not available|Compression codec com\.\S+ not found|buildSupportsSnappy'
  - (?:{NO_CLASS}|Cannot find class ')com\.hadoop\.\S*Lzo
  meaning: A codec is missing.
  advice: >-
    `hadoop checknative` on the host that failed shows which libraries it has. Tasks need them in `LD_LIBRARY_PATH` too.
    For LZO, install its jar everywhere, or take it out of `io.compression.codecs`.
- id: hive.not_file
  contains: ['Not a file: ', 'Path is not a file: ']
  meaning: A table's folder has folders in it that are no partitions.
  advice: >-
    An INSERT with UNION ALL on Tez makes them. Set `mapreduce.input.fileinputformat.input.dir.recursive=true` for its
    readers. Else a partition's location is one level too high.
- id: hive.not_directory_unable_create_one
  contains:
  - is not a directory or unable to create one
  - Unable to create database path
  - Unable to create database managed
  - Failed to create external path
  - FileNotFoundException File file:/user/hive/warehouse
  meaning: A table's location is a file, or cannot be made.
  advice: >-
    Most often the user may not write in the parent folder: see `hdfs dfs -ls -d PARENT`. That can be the client's user,
    not only the metastore's. A LOCATION must be a folder. Does the path begin with `file:`? Then the metastore lacks
    `fs.defaultFS` or `hive.metastore.warehouse.dir`, or Spark has sent its own `spark.sql.warehouse.dir`. Else try
    `hadoop fs -mkdir PATH` as the metastore's user on its host. For S3 the metastore itself needs the key and
    `fs.s3a.endpoint`, which in a container is not `localhost`.
- id: hive.file_user_hive_warehouse
  contains: ['file:/user/hive/warehouse']
  pattern: (?:Mkdirs failed to create|Failed to create file:) file:/user/hive/warehouse
  meaning: A new table gets its place from a database whose location is a local folder.
  advice: >-
    A database keeps the location that it was made with, `default` that of the metastore's first start. A new
    `hive.metastore.warehouse.dir` does not change it: see `DESCRIBE DATABASE`. Make a database with a LOCATION on the
    shared store, or give the table one.
- id: hive.table_does_not_exist_location
  contains: ['Table does not exist at location: ']
  meaning: Iceberg looks for a table by its folder, and finds none.
  advice: >-
    Is the table in the metastore's catalog, with a `metadata_location`? Then `SET iceberg.mr.catalog=hive` for Iceberg
    0.11 or older. For a newer one, look at the table's `iceberg.catalog`. Else the folder must be the one that has
    `metadata`. Do not drop the table to try again: that can delete its files.
- id: hive.cannot_create_instance_input_format_class
  contains: [Cannot create an instance of InputFormat class org.apache.hadoop.mapred.FileInputFormat]
  meaning: A table has no input format that Hive can use.
  advice: >-
    Is it an Iceberg table of Spark or Flink? Then it lacks Hive's storage handler. Set its property
    `engine.hive.enabled` to true from that engine, and give Hive Iceberg's runtime jar. Else `SHOW CREATE TABLE` shows
    an INPUTFORMAT that reads nothing.
- id: hive.mismatched_input_not_expecting_near
  contains: [mismatched input 'NOT' expecting ) near]
  pattern: mismatched input 'NOT' expecting \) near '[^']+' in create table statement
  meaning: A statement has a constraint that an old Hive does not know.
  advice: >-
    A column takes NOT NULL only from Hive 3 on: leave it out. Does an application want to keep its own tables there, as
    Superset does? Then give it PostgreSQL or MySQL for those.
- id: hive.warehouse_location_not_set
  contains: ['Warehouse location is not set: ']
  meaning: Iceberg's catalog does not know where new databases go.
  advice: Give the catalog of that client the property `warehouse`. It does not ask the metastore for that.
- id: hive.cannot_write_non_managed_hive_table
  contains: [Cannot write to non-managed Hive table]
  meaning: Trino does not write to a table that the metastore has as external.
  advice: >-
    Is it meant to be external? Then set `hive.non-managed-table-writes-enabled=true` in Trino's catalog. Did Trino make
    it as managed? A metastore of Hive 4 turns such tables into external ones. If no Hive uses that metastore, set
    `metastore.metadata.transformer.class` to one blank there: that counts for new tables.
- id: hive.unable_alter_table_new
  contains: [Unable to alter table. new table]
  meaning: The new name is taken.
  advice: Another table or view has it. Rename that one first, or choose another name.
- id: hive.definition_view
  contains: [in definition of VIEW]
  pattern: (?:Invalid column reference|Table not found|Invalid table alias).*in definition of VIEW
  meaning: A view no longer fits its tables.
  advice: >-
    A table or column below it was renamed or dropped. `SHOW CREATE TABLE` of the view has its text: mend that, and give
    it to `ALTER VIEW name AS`.
- id: hive.decimal_precision_out_allowed_range
  contains: [Decimal precision out of allowed range]
  meaning: A DECIMAL has too many digits.
  advice: >-
    Hive keeps 1 to 38 digits. Declare fewer, or take a string for longer numbers. Keep enough digits before the point,
    and lower the scale for that: a value that does not fit becomes NULL. Is none declared with more? floor and ceil add
    a digit, and so fail on a DECIMAL(38,0). It has no fraction: leave them out.
- id: hive.duplicate_column_name
  contains: ['Duplicate column name: ']
  meaning: A table would have a column twice.
  advice: >-
    Was it added already? `DESCRIBE` shows that. After a join, `SELECT *` has the key of both sides: name the columns.
- id: hive.start_transaction_not_supported
  contains: [START_TRANSACTION is not supported, COMMIT is not supported, ROLLBACK is not supported]
  meaning: Hive has no transactions of several statements.
  advice: Each statement commits by itself, and none can be rolled back. Turn the client's autocommit on.
- id: hive.scalar_subquery_expression_returns_more
  contains: [Scalar subquery expression returns more than one row]
  meaning: A subquery gives several rows where one value is needed.
  advice: >-
    Run the subquery alone. Write IN if all its values are meant, or pick one by an aggregate such as max(). For NOT IN,
    leave the NULLs out of the subquery, or no row passes.
- id: hive.types_incompatible_existing_columns
  contains:
  - have types incompatible with the existing columns
  - SerDe may be incompatible
  - File format may be incompatible
  - Changing file format (from
  - 'Cannot change column type: '
  meaning: The change of a table's columns does not fit its files.
  advice: >-
    Hive changes no files, so old ones might not be read any more. Copy the rows into a new table, STORED AS ORC. Or add
    columns at the end and widen types, as INT to BIGINT, with CASCADE if it has partitions. A DECIMAL must keep its
    digits before the point, and a FLOAT or DOUBLE rounds a long number. Turn
    `hive.metastore.disallow.incompatible.col.type.changes` off only to give a column the type that its files have:
    other values read as NULL or cut short. Never turn it off to move a column of a plain table, or if the error names
    columns that you did not change, as with JSON: that can leave the table unreadable. A plain SET does not reach a
    remote metastore: use `SET metaconf:hive.metastore.disallow.incompatible.col.type.changes=false` in Beeline. For
    other clients, put it into the metastores' own settings and restart them. Is it an Iceberg table, with
    `org.apache.iceberg` in the trace? Its columns may move, as Iceberg finds them by id. For it the check may be off,
    but in the metastores that also ends it for all other tables.
- id: hive.bucket_directory_partition
  contains: [in bucket directory for partition]
  meaning: A table with buckets has a folder where only files may be.
  advice: >-
    Is the table transactional? Then its base and delta folders are normal, and old releases of Presto cannot read them:
    upgrade, or read a copy that is not transactional. Else `hdfs dfs -ls -R` of the partition shows it. A base or delta
    inside one of the same name is from a compaction that ran twice (HIVE-25600): copy the partition, then ask Hive for
    one major compaction and wait for its cleaner. Did another tool write there? Then INSERT the rows into a new table,
    STORED AS ORC. Delete no delta by hand.
- id: hive.bucketed_table_metadata_not_correct
  contains: [Bucketed table metadata is not correct, bucketId out of range, Bucket ID out of range]
  meaning: A table's files do not fit its buckets.
  advice: >-
    Is it `out of range: -1`? Then a transactional table most often has files with foreign names, as from Spark. Move
    those out to an external table, and INSERT from there. Have that writer use an external table. Else files were put
    there past Hive, or by another version. Compare `Num Buckets` and `bucketing_version` in `DESCRIBE FORMATTED` with
    the folder. INSERT the rows anew through Hive, into a new table, STORED AS ORC.
# Statements. The first bytes of TLS or HTTP read as a size of over 300 million.
- id: hive.rame_size
  contains: [rame size (]
  pattern: '[Ff]rame size \([12]?\d{8}\)'
  meaning: An answer is larger than the client's frame of Thrift.
  advice: Let the client fetch fewer rows at once, or raise its limit for a frame. That is often 16 MB.
- id: hive.unsafe_compares
  contains: [Unsafe compares]
  meaning: A text is compared with a long number.
  advice: >-
    Is the column a number? Leave the quotes off its value. Is it a text? Quote the value only for `=`: as text, '9' is
    above '10', and '007' is not '7'. Else CAST the text to a DECIMAL with enough digits and places, and never to
    DOUBLE. Leave `hive.strict.checks.type.safety` on: without it, different long ids count as equal, also in a DELETE.
- id: hive.dynamic_partition_strict_mode_requires
  contains:
  - Dynamic partition strict mode requires
  - are disabled for safety reasons
  - No partition predicate
  - 'In strict mode, '
  meaning: A strict mode refuses the statement.
  advice: >-
    Add what it asks for: a filter on the partitions, a LIMIT, a join key. If the statement is meant so, SET what the
    error names for this session. For dynamic partitions that is `hive.exec.dynamic.partition.mode=nonstrict`. Add no
    LIMIT or filter to an INSERT OVERWRITE just to pass: the rows that it leaves out are lost. Is it a plain SELECT with
    `1<>1` beside its filter? Then Hive can miss the filter (HIVE-22634): write `LIMIT 0` in place of `1<>1`.
- id: hive.order_not_supported_using_select
  contains: [ORDER BY is not supported when using SELECT *]
  meaning: A number in ORDER BY does not go with `SELECT *`.
  advice: >-
    Write the column's name in place of the number. Does a tool add the number? Then list the columns in place of `*`.
- id: hive.not_supported_insert_values
  contains: [not supported in insert/values]
  meaning: VALUES takes only plain values in this release.
  advice: Write it as INSERT ... SELECT, which takes functions, arrays, maps and structs.
- id: hive.unsupported_sub_query_expression
  contains: [Unsupported SubQuery Expression, columns for insclause-]
  meaning: Hive does not take a subquery or a list of columns in this form.
  advice: >-
    Is `hive.cbo.enable` off? Some forms work only with it. Else write the subquery as a join, or give the INSERT as
    many values as it names columns. IN and EXISTS need a LEFT SEMI JOIN: a plain join repeats rows. Under an OR or in
    the SELECT list, LEFT JOIN a subquery with one row for each key. NOT IN treats NULL differently from any join.
- id: hive.cannot_add_expression_different_type_set
  contains: [Cannot add expression of different type to set]
  meaning: The cost-based optimizer failed on the types of the statement.
  advice: >-
    Run it with `SET hive.cbo.enable=false`. That is a bug of this release: keep the setting for this statement.
    {NO_CBO}.
- id: hive.conditional_work_cannot_cast
  contains: [ConditionalWork cannot be cast to]
  meaning: A skew join and a map join do not work together.
  advice: Run it with `SET hive.optimize.skewjoin=false`. That is a bug of this release, and no mistake in the SQL.
- id: hive.not_expecting_handle_any_events
  contains: [Not expecting to handle any events]
  meaning: Dynamic pruning does not work with the way that a table is split.
  advice: >-
    Run it with `SET hive.tez.dynamic.partition.pruning=false`. Is `hive.tez.input.format` CombineHiveInputFormat? That
    does it (TEZ-3336): set it back to HiveInputFormat.

# Why a compaction is refused each time. HIVE_COMPACTION_FAILED passes over other refusals: there was nothing to do.
never_compacted:
- id: hive.attempt_compact_sorted_table
  contains: [Attempt to compact sorted table]
  meaning: Hive does not compact a sorted table.
  advice: Its deltas only grow. Copy its rows into a table without SORTED BY, and move its readers and writers there.
- id: hive.insert_only_compaction_disabled
  contains: [Insert only compaction is disabled]
  meaning: The compaction of insert-only tables is off.
  advice: Turn `hive.compactor.compact.insert.only` on where the workers run. Then `bdops hive compact TABLE`.
- id: hive.compaction_not_supported
  contains: [compaction is not supported on, Cannot execute rebalancing compaction]
  meaning: The table cannot have this kind of compaction.
  advice: 'Ask for a major one: `bdops hive compact TABLE`.'

# Where a thread of a dump waits.
thread_waits:
- id: hive.hive_session_impl_acquire
  contains: [HiveSessionImpl.acquire(]
  meaning: Calls wait for another call of their own session.
  advice: >-
    A client uses one connection from several threads. Give each thread a connection of its own. With
    `hive.server2.parallel.ops.in.session` off, a session runs one statement at a time.
- id: hive.compile_lock_try_acquire
  contains: [CompileLock.tryAcquire(, Driver.tryAcquireCompileLock(]
  meaning: Statements wait until another is compiled.
  advice: >-
    The thread with `Driver.compile` in its stack holds them up: see what it waits for (HIVE_COMPILE_QUEUE). With
    `hive.driver.parallel.compilation` sessions compile side by side.
- id: hive.statement_being_compiled_waits_namenode
  contains: [ipc.Client.getRpcResponse(]
  pattern: ipc\.Client\.getRpcResponse\([\s\S]*ClientNamenodeProtocol[\s\S]*Driver\.compile
  meaning: A statement that is being compiled waits for a NameNode.
  advice: >-
    It holds the compiler meanwhile, so others queue behind it. Is it still there in a second dump? Then that NameNode
    is slow or hangs: `bdops hdfs check`. Or the statement lists very many folders.
- id: hive.threads_wait_answer_namenode_yarn
  contains: [ipc.Client.getRpcResponse(]
  meaning: Threads wait for an answer of a NameNode or of YARN.
  advice: >-
    That is usual for a moment. Are they still there in a second dump? `ClientNamenodeProtocol` in the stack means HDFS:
    `bdops hdfs check`. Else see `bdops yarn check`. One that compiles a statement holds up others (HIVE_COMPILE_QUEUE).
- id: hive.tez_session_pool_get
  contains: [TezSessionPool.getSession(]
  meaning: Statements wait for a free session of Tez.
  advice: >-
    All sessions of the pool are in use: `bdops hive queries` shows by what. Has YARN room for more? Then raise
    `hive.server2.tez.sessions.per.default.queue`.
- id: hive.db_lock_manager_backoff
  contains: [DbLockManager.backoff(]
  meaning: Statements wait for a lock on a table.
  advice: '`SHOW LOCKS` shows who holds it (HIVE_LOCKS).'

harmless:
- id: hive.stage_dependencies
  contains: ['STAGE DEPENDENCIES:', Vertex dependency in root stage]
  meaning: Hive has printed the plan of a query.
  advice: Is that query slow? Give its text to `bdops hive advise`, which reads the plan together with its tables.
- id: hive.global_temp
  contains: [global_temp, nonexistentdatabaseusedforhealthcheck, cloudera_manager_metastore_canary_test_db]
  pattern: There is no database named (?:hive\.)?(?:global_temp\b|nonexistentdatabaseusedforhealthcheck|cloudera_manager_metastore_canary_test_db)
  meaning: A client asks for a database that is not meant to be there.
  advice: >-
    It does no harm, and is not the cause of another trouble. Spark asks for `global_temp`, and HCatalog and Cloudera
    Manager test the metastore so. Do not make that database.

generic:
- include: hdfs_client.unavailable
  also_contains: [SafeModeException, BlockMissingException, could only be replicated to, could only be written to]
- id: hive.lease_expired
  contains:
  - LeaseExpiredException
  - 'No lease on '
  - AlreadyBeingCreatedException
  - 'FileAlreadyExistsException: rename destination'
  meaning: Another writer has the same file, or its folder was removed.
  advice: >-
    Do two statements write the same table or partition at once? Let them take turns. Else something cleans the staging
    or scratch folder: HDFS's audit log names who deleted it.
- id: hive.huge_capacity
  contains: [Requested array size exceeds VM limit, hugeCapacity(, Required array length]
  meaning: One answer or value is larger than Java's 2 GiB for an array.
  advice: >-
    More heap does not help. In a metastore, a client asks for all partitions of a huge table at once: the last audit
    line of that thread names both. Let it filter or ask in batches; `hive.metastore.limit.partition.request` refuses
    such calls. In a HiveServer2, lower the client's fetch size. In a task, look for a huge line or group.
- include: os.disk_full
  advice: >-
    Run `df -h` and `df -i` on the host that failed. On HiveServer2, look at `hive.exec.local.scratchdir`,
    `hive.downloaded.resources.dir` and the operation logs. An `Errcode: 28` is of the metastore's MySQL: see its
    `tmpdir`.
- id: hive.permission_denied
  contains: [(Permission denied), 'IOException: Permission denied']
  pattern: '\(Permission denied\)|java\.io\.IOException: Permission denied(?:$| at )'
  meaning: Its user may not use a file of its host.
  advice: >-
    `namei -l PATH` shows owners and modes. A start as root leaves folders below /tmp, and logs, that Hive's own user
    cannot write. Is no path named? See `hive.exec.local.scratchdir`, `hive.querylog.location` and `java.io.tmpdir`.
- id: hive.looks_zookeeper_own_host_nothing
  contains: [Session 0x0 for server]
  pattern: (?:SendThread\((?:localhost|127\.0\.0\.1):[^\n]*Session 0x0 for server|Session 0x0 for server localhost){THROWN}Connection refused
  meaning: It looks for ZooKeeper on its own host, and nothing listens there.
  advice: >-
    Should ZooKeeper run there? Then see `bdops zk check`. Else set `hive.zookeeper.quorum`, and restart it. Statements
    hang meanwhile where `hive.support.concurrency` keeps their locks in ZooKeeper.
- id: hive.keeper_error_code_connection_loss
  contains:
  - KeeperErrorCode = ConnectionLoss
  - Session 0x0 for server
  - Too many connections from
  - Connection timed out for connection string
  pattern:
  - KeeperErrorCode = ConnectionLoss|Too many connections from
  - Session 0x0 for server{THROWN}(?:Connection reset by peer|Broken pipe|EndOfStreamException)
  - Connection timed out for connection string
  meaning: ZooKeeper does not take or keep its connections.
  advice: >-
    Run `bdops zk check`. If ZooKeeper is well, its log may say `Too many connections from` this host. Then `ss -tnp`
    there shows who has them: restart a HiveServer2 that leaks them, else raise `maxClientCnxns`. Statements on tables
    in HBase may leave them open.
- id: hive.keeper_error_code_session_expired
  contains: [KeeperErrorCode = Session expired]
  meaning: Its session in ZooKeeper has ended, and with it its locks there.
  advice: Did it pause (HIVE_HEAP), or was ZooKeeper away? `bdops hive status` shows whether clients still find it.
- id: hive.wrong_fs
  contains: ['Wrong FS: ']
  meaning: A path is on another file system than Hive expects.
  advice: >-
    Did it fail at its end, in MoveTask? Then its staging folder may be on another file system than the table. Keep it
    below the table: see `hive.exec.stagingdir` and `hive.use.scratchdir.for.staging`. Leave a location alone that is
    where it should be. If HDFS has a new address, `hive --service metatool -listFSRoot` shows the old one. Take a
    snapshot, then `-updateLocation NEW OLD`, first with `-dryRun`. See `fs.defaultFS` too.
- id: hive.not_supported_state_standby
  contains: [is not supported in state standby]
  pattern:
  - '(?:MetaException|SemanticException|HiveException|RuntimeException|FAILED: )[^\n]*is not supported in state standby'
  meaning: A location names a NameNode that is standby.
  advice: >-
    Has HDFS an active NameNode (`bdops hdfs status`)? Then `hive --service metatool -listFSRoot` shows whether
    locations name an old address or one NameNode, and not the nameservice. Take a snapshot, then `-updateLocation NEW
    OLD`, first with `-dryRun`. See `fs.defaultFS` too.
- id: hive.failed_connection
  contains: [failed on connection exception, failed on socket timeout exception, No Route to Host from]
  meaning: A server of Hadoop is down, or a location names one that is gone.
  advice: >-
    Hold the address and port that it called against `fs.defaultFS`, here and on the NameNode. Is it that of a NameNode
    or ResourceManager? Then see `bdops why`. If HDFS has moved, tables keep its old address: `hive --service metatool
    -listFSRoot` shows that. Take a snapshot, then `-updateLocation NEW OLD`, first with `-dryRun`.
- id: hive.compactor_job_failed
  contains: [compactor job failed for]
  meaning: The job of a compaction failed in YARN, and only its log says why.
  advice: >-
    `yarn logs -applicationId ID` has the error of its tasks: the id is the job's, with `application_` for `job_`. Give
    that to `bdops hive log`.
- id: hive.thrown_adding_validating_class
  contains: [thrown while adding/validating class, found while auto-creating/validating the datastore]
  meaning: The metastore failed while it made or checked its own tables.
  advice: >-
    Is it about a table, a column or a key? Turn `datanucleus.schema.autoCreateAll` and `autoCreateTables` off, also in
    Spark: the types that they choose do not fit each database. `schematool -dbType TYPE -initSchema` makes the tables
    in an empty database. Of one in use, take a snapshot and run `-validate`.
- id: hive.waiting_table_metadata_lock
  contains: [Waiting for table metadata lock, Waiting for global read lock, Waiting for table flush]
  meaning: Sessions in the metastore's MySQL wait for a whole table.
  advice: >-
    `information_schema.INNODB_TRX` shows the oldest transaction, which most often holds it. Else it is a dump that
    locks tables. Does an ALTER TABLE wait, and no upgrade runs? Turn `datanucleus.schema.autoCreateAll` off everywhere.
- id: hive.reduce_xml
  contains: [/reduce.xml, /map.xml]
  pattern: 'FileNotFoundException: File does not exist: ?\S+/(?:reduce|map)\.xml'
  meaning: The plan of a job is gone from the scratch folder.
  advice: >-
    On MapReduce this comes of skew joins in parallel stages: `SET hive.exec.parallel=false`, or
    `hive.optimize.skewjoin=false`. Else its session was closed, or something cleans `hive.exec.scratchdir`.
- id: hive.partition_location_does_not_exist
  contains: [Partition location does not exist]
  meaning: The metastore has a partition whose folder is not there.
  advice: >-
    Trino fails, and Hive fails or reads it as empty. `bdops hive tables DATABASE.TABLE --problems --files` looks for
    such partitions. Were the files moved? Then `SET LOCATION`, with the whole URI. For a transactional table, copy them
    back instead: elsewhere, Hive 4 loses its UPDATEs and DELETEs. Stop its writers first, and keep the originals: see
    "Bringing files back" in docs/hive.md. Were they deleted on purpose? Then `ALTER TABLE ... DROP PARTITION`. Else
    look in the trash. Read the notes of `hive tables` before a DROP: Hive can take m=01 for m=1, and delete the files
    of that one.
- id: hive.partition_no_longer_exists
  contains: [Partition no longer exists]
  meaning: A partition that a query had listed is gone from the metastore.
  advice: >-
    Most often a job dropped it while the query ran: run that again. Does it last? Then Trino or Presto may keep an old
    list: see `hive.metastore-cache-ttl` of its catalog.
- id: hive.jar_does_not_exist
  contains: [.jar does not exist]
  meaning: A jar is not where a statement or a setting says.
  advice: >-
    See `ADD JAR`, .hiverc and `hive.aux.jars.path`. A local path counts on HiveServer2's host, not on the client's. Put
    the jar on each of those hosts, or into HDFS and name it with `hdfs://`.
- id: hive.file_renamed_writer_statement_read
  contains: ['File does not exist: ']
  pattern: 'File does not exist: \S+\.(?:tmp|_COPYING_)(?![\w./-])'
  meaning: A file was renamed by its writer while a statement read the table.
  advice: >-
    Run it again. Let the writer begin the names of unfinished files with `.` or `_`, which Hive passes over: Flume has
    `hdfs.inUsePrefix`. Or write elsewhere, and move whole files in.
- id: hive.failed_open_hdfs_file
  contains: [Failed to open HDFS file, could be due to stale metadata]
  meaning: Impala cannot read a file, most often as its list of files is old.
  advice: >-
    Run `REFRESH db.name` in Impala after Hive or Spark has written the table. Does it stay? Then see that the file is
    there, that Impala's user may read it, and that it has the table's format.
- id: hive.failed_delete_parent_file
  contains: ['Failed to delete parent: File does not exist']
  meaning: A partition cannot be dropped, as its folder is gone.
  advice: >-
    Make the folder in the error anew and empty (`hdfs dfs -mkdir -p PATH`), and drop again. `bdops hive tables NAME
    --problems --files` names partitions without a folder.
- id: hive.hive_staging
  contains: [.hive-staging]
  pattern: unable to complete cleaning[^\n]*FileNotFoundException[^\n]*\.hive-staging
  meaning: The cleaner met a staging folder that a write removed meanwhile.
  advice: >-
    No rows are lost by that: only old files stay. It is a race in Hive (HIVE-27135, mended in 4.0). Compact the table
    again while nobody writes to it: `bdops hive compact TABLE`.
- id: hive.input_path_does_not_exist
  contains: ['File does not exist: ', Input path does not exist]
  pattern: '(?<!Failed to delete parent: )File does not exist: |Input path does not exist'
  meaning: A file is gone that a statement was to read.
  advice: >-
    Did another job overwrite the table meanwhile? Then run it again. Spark and Impala keep lists of files: first run
    `REFRESH TABLE name` in Spark, or `REFRESH name` in Impala. Else hold the location in `DESCRIBE FORMATTED` against
    the file system, and look in the trash. Is it a jar, or Tez itself? See `tez.lib.uris` and the function's `USING
    JAR`. A LOAD without LOCAL moves its files away. An overwrite that was killed can leave partitions without a folder.
    Before you put files into a transactional table, read "Bringing files back" in docs/hive.md.
- id: hive.no_such_database_row
  contains: [No such database row, JDOObjectNotFoundException]
  meaning: A row of the metastore's database was gone when it was to be read.
  advice: >-
    Most often a table or partition was dropped while another call listed it: run that again, or list one database at a
    time. Is it always the same id? Then a row points to one that is missing: take a snapshot before you mend it.
- id: hive.one_more_instances_could_not_made
  contains: [One or more instances could not be made persistent]
  pattern: One or more instances could not be made persistent{NO_REASON}
  meaning: The metastore's database did not take a batch of rows.
  advice: >-
    The metastore's log has the database's reason, at that time. Is it an insert into thousands of partitions? Then
    write fewer at once, and `SET hive.stats.autogather=false` and `hive.stats.column.autogather=false`. Its rows may be
    there already: look before you run it again.
- id: hive.first_folder_path_taken_host
  contains: [UnknownHostException]
  pattern: 'UnknownHostException: (?:user|tmp|apps|warehouse)(?![\w.-])'
  meaning: The first folder of a path was taken for a host.
  advice: >-
    Write three slashes, as in `hdfs:///user`, or name the NameNode after two. See the statement, the table's location
    and `hive.metastore.warehouse.dir`.
- include: dns.unknown_host
  advice: >-
    Try `getent hosts NAME` there. A nameservice of HDFS needs hdfs-site.xml. Is it an old name? See `fs.defaultFS`, and
    the locations that `hive --service metatool -listFSRoot` shows. Is it the one in `hive.metastore.uris`? A container
    has its name only while it runs.
- include: jvm.class_init_failed
  advice: >-
    The first error of that class since the start says why: look for `ExceptionInInitializerError`. Atlas's hook needs
    atlas-application.properties in Hive's `conf`. Restart the process after the fix: Java does not try again.
- id: hive.lacks_jars_tez
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.tez.dag.api'
  meaning: It lacks the jars of Tez.
  advice: >-
    Is Tez meant? Then put its jars and tez-site.xml on the class path of that process, such as HiveServer2. If not, set
    `hive.execution.engine=mr`, also in the hive-site.xml of Spark. A HiveServer2 of Hive 3 may say it even then, and
    start at its next try, a minute later.
- id: hive.input_string
  contains: ['For input string: "60s"', 'For input string: "30s"', conf.Configuration.getLong(]
  pattern: 'For input string: "[36]0s"{TRACE}conf\.Configuration\.getLong\('
  meaning: A time with a unit was read as a plain number, most often by jars of Hadoop of different versions.
  advice: >-
    Newer defaults of Hadoop have units, which older jars cannot read. Has the stack `s3a` in it? Then take the
    `hadoop-aws` of the same version as `hadoop-common`. Else look for an old `hadoop-hdfs` on the class path.
- id: hive.cannot_perform_operation_virtual_database
  contains: [cannot perform this operation on the virtual database]
  meaning: Waggle Dance refuses a change or a lock in a federated database.
  advice: >-
    Such a database is read-only by default: see its `access-control-type`. Is `lock` in the stack? A client that uses
    DbTxnManager takes locks for reads too. Connect it to the metastore that has the database, or try a newer Waggle
    Dance.
- id: hive.client_hive_later_names_catalog
  contains: ['@hive#']
  pattern: does not have database @hive#|InvalidOperationException\(message:@hive#
  meaning: A client of Hive 3 or later names a catalog, which the other side does not know.
  advice: >-
    The database or table may well be there: `@hive#` before its name is the catalog. A proxy such as Waggle Dance, and
    the metastore behind it, must be made for Hive 3. Else use a client of Hive 2.
- id: hive.unbalanced_calls_open_transaction_commit
  contains: [unbalanced calls to openTransaction/commitTransaction]
  meaning: The metastore went on with a call after its database had undone it.
  advice: >-
    This only follows another failure. Read the first error of the same thread in the metastore's log, just before.
- id: hive.probe_failed
  contains: ['probe failed: ']
  pattern: 'probe failed: [^\n]{0,200}?:1000[012]: connect: connection refused'
  meaning: A probe of Kubernetes finds HiveServer2's port closed.
  advice: >-
    It opens its ports only after it has reached the metastore and made its scratch folder, which can take minutes. Its
    log, by default /tmp/USER/hive.log in the pod, says what it waits for. Is it only slow? Then give it a
    `startupProbe`, and more CPU.
- id: hive.lacks_jar_catalog_which_ser
  contains: [hcatalog]
  pattern: '{NO_CLASS}org.apache.hive.hcatalog.(?:data|mapreduce|common)'
  meaning: It lacks the jar of HCatalog, which has a SerDe for JSON.
  advice: >-
    It is hive-hcatalog-core, in `hcatalog/share/hcatalog` of Hive. `ADD JAR` helps one session, and Spark takes
    `--jars`. For all, put it into `hive.aux.jars.path` of the servers, the metastores too, and restart them one by one.
    Sqoop and Pig find it by `HCAT_HOME`.
- id: hive.program_does_not_find_jars
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.hadoop.(?:hive.conf.HiveConf|conf.Configuration|mapred.(?:JobConf|MRVersion)|mapreduce.TaskAttemptContext)\b'
  meaning: A program does not find the jars of Hive or Hadoop.
  advice: >-
    `hive.aux.jars.path` does not help. For `HiveConf`, set `HIVE_HOME`, and add Hive's `lib` to that program's
    `HADOOP_CLASSPATH`; Flink needs `flink-sql-connector-hive`. For a class of Hadoop, add what `hadoop classpath`
    prints, which must have the jars of MapReduce too.
- id: hive.spark_task
  contains: [ClassNotFoundException, NoClassDefFoundError, SparkTask. org/apache/spark, SparkTask. scala/]
  pattern: (?:{NO_CLASS}|SparkTask\. )(?:scala[./]|org.apache.spark.(?!sql))
  meaning: It lacks the jars of Spark.
  advice: >-
    Is Hive on Spark meant? Then set `SPARK_HOME`, and link scala-library, spark-core and spark-network-common into
    Hive's `lib`, of the Spark that this Hive was built for. If not, set `hive.execution.engine` to `tez` or `mr`. A
    function in Scala needs scala-library too.
- id: hive.tcli_service
  contains: [TCLIService]
  pattern:
  - '{NO_CLASS}\S*TCLIService'
  - rpc/thrift/TCLIService\$\w+\s*$
  meaning: A client has only a part of Hive's JDBC driver.
  advice: Give it the `standalone` jar of hive-jdbc, of the server's version. Older ones need hadoop-common beside it.
- id: hive.query_did_not_generate_result_set
  contains: [The query did not generate a result set]
  meaning: A client asks for the rows of a statement that has none.
  advice: 'Call `execute` in place of `executeQuery` for DDL, LOAD and INSERT. The statement has run: do not repeat it.'
- id: hive.script_starts_class_hive_jars
  contains: [ClassNotFoundException]
  pattern: '{NO_CLASS}org.apache.(?:hadoop.)?hive.[\w.]*(?:SchemaTool|MetaTool|CliDriver|BeeLine|\.HiveServer2|\.HiveMetaStore)\b'
  meaning: A script starts a class that Hive's jars do not have.
  advice: >-
    `hive.aux.jars.path` does not help. Are `HIVE_HOME` and its `lib` of the same release as the script? Else look for
    the class by `unzip -l` in those jars. If it is in another package, write that into the script in `bin/ext`, as
    schemaTool.sh of the standalone metastore 4.0.0 needs (HIVE-28487).
- id: hive.attempting_get_partition_metadata_filter
  contains: [attempting to get partition metadata by filter]
  is_wrapper: true
  meaning: The metastore failed on Spark's filter for partitions.
  advice: >-
    Its cause is further down, or in the metastore's log. Often the key is neither a text nor an integer, or the filter
    is too long, as with a long IN. From Spark 3.2 on, `spark.sql.hive.metastorePartitionPruningFallbackOnException`
    then fetches all partitions, which is heavy for a large table.
- id: hive.class_hive_itself_missing
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.hadoop.hive.(?:serde2.(?:io|objectinspector|typeinfo).|serde2.SerDe\b|common.|ql.(?:plan|parse|metadata).)'
  meaning: A class of Hive itself is missing.
  advice: >-
    Did a server or a task log it? Then the jar that asks for it was built for another release of Hive: the stack names
    its package. Take its build for your Hive, and do not add jars of another Hive. Another program needs hive-exec.
- id: hive.lacks_jars_zookeeper
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.(?:zookeeper|curator|jute)[./]'
  meaning: It lacks the jars of ZooKeeper.
  advice: >-
    Give that program zookeeper, zookeeper-jute and curator from Hive's `lib`. A client needs them to find HiveServer2.
    A program with Hive inside needs them for its locks, where `hive.support.concurrency` is on.
- id: hive.llap_daemon
  contains: [.llap.daemon.]
  pattern: '\.llap\.daemon\.[^\n]*(?:\n[ \t][^\n]*){0,40}\n(?P<cause>Caused by: )[\w.]*{NO_CLASS}(?![: ]*Could not initialize)'
  meaning: A daemon of LLAP lacks a class.
  advice: >-
    The daemons have their own jars, and a restart of HiveServer2 does not change those. Build their package anew with
    `hive --service llap --auxjars JAR`, and start them again. Until then, `SET hive.llap.execution.mode=none`.
- id: hive.tez_application_master_lacks_class
  contains: [ROOT_INPUT_INIT_FAILURE]
  pattern: 'ROOT_INPUT_INIT_FAILURE[^\n]{0,600}?{NO_CLASS}(?![: ]*Could not initialize)'
  meaning: Tez's application master lacks a class that it needs to split the input.
  advice: >-
    It runs in YARN, and does not see HiveServer2's `lib`. Find the jar with that class, and try it with `ADD JAR` in a
    new session. If that helps, put it into `hive.aux.jars.path`. Classes of the metastore are in Hive's own jars with
    `metastore` in their names.
- id: hive.class_missing_server
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: 'Error while (?:compiling|processing) statement: [^\n]*{NO_CLASS}'
  meaning: A class is missing on the server.
  advice: >-
    A jar on the client does not help. Put the jar with that class into `hive.aux.jars.path` of all servers, the
    metastores too, and restart them one by one. `ADD JAR` tries a jar in one session, without a restart. Iceberg's is
    iceberg-hive-runtime, Hudi's hudi-hadoop-mr-bundle. Is it a hook that is no longer wanted? Take it out of
    `hive.exec.post.hooks` or `.pre.hooks`.
- id: hive.task_com
  contains: [Task. org/, Task. com/, Task. io/, Task. scala/, Task. javax/, Task. net/]
  meaning: A class is missing, and the error has only its name.
  advice: >-
    Is it a class of Hive itself? Then a storage handler, a SerDe or a function was built for another release: take its
    build for your Hive. Else put the jar with that class into `hive.aux.jars.path`. HiveServer2's log has the stack.
- id: hive.cannot_validate_serde
  contains: [ClassNotFoundException, NoClassDefFoundError, 'Cannot validate serde: ', Error in loading storage handler]
  pattern: '(?:ClassNotFoundException|NoClassDefFoundError)(?!: \S*HiveDriver)|Cannot validate serde: |Error in loading storage handler'
  meaning: A class is missing.
  advice: >-
    Did Spark or another client log it? Then that needs the jar (`--jars`). Else, for a SerDe, a function or a hook: put
    its jar into `hive.aux.jars.path` of all servers, the metastores too, and restart them one by one. Iceberg's is
    iceberg-hive-runtime, Hudi's hudi-hadoop-mr-bundle. Is a hook no longer wanted? Take it out of
    `hive.exec.post.hooks` or `.pre.hooks`. Of Tez: its jars must be on HiveServer2's class path. `ADD JAR` tries a jar
    in one session, without a restart.
- id: hive.jar_file
  contains: ['ZipException: ', java.util.jar.JarFile]
  pattern: 'ZipException: (?:zip file is empty|error in opening zip file|zip END header not found){TRACE}java\.util\.jar\.JarFile'
  meaning: A jar is empty or cut short.
  advice: >-
    The lines before it may name the jar. Else try `unzip -t` on the newest ones in `lib` of Hive and Hadoop, and in
    `hive.aux.jars.path`. Copy it anew, and restart the process.
# Only the stack tells the call.
- id: hive.recv_get_table_meta
  contains:
  - recvGetTableMeta(
  - recvGetAllTables(
  - recv_get_table_meta(
  - recv_get_all_tables(
  - TableNamesByFilter(
  - get_table_names_by_filter(
  pattern: 'SocketTimeoutException: Read timed out{TRACE}(?:recv(?:Get(?:TableMeta|AllTables)|_get_(?:table_meta|all_tables))|[gG]etTableNamesByFilter|get_table_names_by_filter)\('
  meaning: The metastore did not list tables in time.
  advice: "Has that database very many tables? Or is each call slow (HIVE_METASTORE_SLOW)? `get_table_meta` may cost far more than a list of names, and newer releases of Trino use it: did this begin with an upgrade of the client? Drop unused tables, or spread them over more databases. Until then give the client more time.\nHas it few tables, and other calls work? Then read the metastore's log at that time, and see whether it runs on Derby (`javax.jdo.option.ConnectionURL`). A listing can fail there, and work on PostgreSQL. A new database starts empty."
- id: hive.recv_drop
  contains: [recv_drop_, recv_truncate_table, recvDrop, recvTruncateTable]
  pattern: 'SocketTimeoutException: Read timed out{TRACE}recv(?:_drop_(?:table|partition|database)|_truncate_table|Drop(?:Table|Partition|Database)|TruncateTable)'
  meaning: The metastore did not finish a DROP or a TRUNCATE in time.
  advice: >-
    Has the table thousands of partitions? The metastore works on each one and its folder. It may still be at that, or
    have finished: look before you try again. Then drop some hundreds of partitions in a statement, and the table last.
    Has it few? Then see HIVE_METASTORE_SLOW and HIVE_DATABASE.
- id: hive.jdbc_client_gave_up_waiting
  contains: [org.apache.hive.jdbc.Hive]
  pattern: '^(?![^\n]*(?:FAILED|MetaException|HiveSQLException))[^\n]*SQLException: \S*TTransportException: \S*SocketTimeoutException: Read timed out\s+at org\.apache\.hive\.jdbc\.Hive'
  meaning: A JDBC client gave up waiting for HiveServer2.
  advice: >-
    Hive's driver takes the login timeout for every call, and a pool may set that to 30 s. Raise it
    (`DriverManager.setLoginTimeout`, or the pool's own). `bdops hive check` shows whether the server or its metastore
    is slow. The statement may have run: look before you repeat it.
- id: hive.socket_timeout_read_timed_out
  contains: ['SocketTimeoutException: Read timed out']
  meaning: The other side did not answer in time.
  advice: >-
    Has a JDBC client said it? Then HiveServer2 was slower than the driver's timeout, which a pool may have set
    (`DriverManager.setLoginTimeout`): see `bdops hive queries`. Else most often it is the metastore: see
    HIVE_METASTORE_SLOW, and its log at that time. The call may have gone on there. Ask for fewer partitions at once
    before you raise `hive.metastore.client.socket.timeout`. The stack names the call after `recv_`. One for
    `create_table` or `alter_table` lists all files of the location, unless the metastore has
    `hive.stats.autogather=false`. One for `table_objects` grows with the tables of a database: Iceberg's
    `list-all-tables` avoids it. Is it only some tables? Look for a lock in its database: HIVE_DATABASE, and in MySQL
    `information_schema.INNODB_TRX`. Trino and Presto have their own limit in the catalog's file:
    `hive.metastore-timeout`, in newer Trino `hive.metastore.thrift.client.read-timeout`.
- id: hive.ticket_expired
  contains: [Ticket expired, No Kerberos credentials available, Credentials cache file]
  pattern: (?:GSS|[Kk]erberos|krb5)[^\n]{0,300}(?:Ticket expired|No Kerberos credentials available|Credentials cache file [^\n]{1,200} not found)
  meaning: The client has no Kerberos ticket, or its ticket has ended.
  advice: >-
    Run `klist` as the client's user, and `kinit`. Is the ticket valid? Then the client reads another cache: see its
    KRB5CCNAME. A program that runs long needs a keytab: set KRB5_CLIENT_KTNAME, or run `kinit -kt` from cron.
- include: kerberos.authentication_failed
  advice: >-
    On the client, try `klist` and `kinit`. Did it work for days? Then the client's ticket may have ended: no renewal
    goes past `renew_lifetime`. A program that runs long must log in anew from its keytab, and a restart of it helps
    until then. Is the ticket valid? Then see that the client's Java reads the same krb5.conf and ticket cache as
    `klist`. Else the server's log has the reason. Compare the URL's principal with the server's keytab (`klist -kt`),
    DNS, and the clocks. A task in YARN has no ticket: its job must get it a delegation token of the metastore.
- id: hive.result_could_not_moved_into
  contains: [Unable to move source]
  meaning: A result could not be moved into its table.
  advice: >-
    The server's log has the cause below this line. Look at the rights and the quota of the target, and whether it is in
    another encryption zone or file system. LOAD DATA moves its file, so the user must also be allowed to delete that:
    in a folder such as /tmp, only its owner may.
- id: hive.failed_hive_internal_error
  contains: ['FAILED: Hive Internal Error: ']
  meaning: Something failed beside the statement itself, often a hook.
  advice: >-
    The stack in the server's log names the class. Is it one of `hive.exec.pre.hooks` or `hive.exec.post.hooks`, such as
    that of Atlas? Then start what it calls, or take it out. After a post hook the statement's work may be done: look
    before you run it again.
# How the types of a method end. Beeline prints the text of such an error without its name: a method with the JVM's
# letters for its types. Newer Javas write it in quotes, as in source code.
- id: hive.no_such_method_error
  contains:
  - NoSuchMethodError
  - NoSuchFieldError
  - AbstractMethodError
  - IncompatibleClassChangeError
  - VerifyError
  - LinkageError
  - )V
  - )Z
  - )I
  - )J
  - )Ljava/
  - )Lorg/
  - ;)[
  - )'
  pattern:
  - (?:NoSuchMethod|NoSuchField|AbstractMethod|IncompatibleClassChange|Verify|Linkage)Error
  - '(?:^(?:Error: )?|Task\. )org\.apache\.[\w.$<>]+\((?:[\[ZBCSIJFD]|L[\w/$]+;)*\)\[*(?:[VZBCSIJFD]|L[\w/$]+;)(?:\s*$| \(state=)'
  - ^(?:Error:\s)?'[\w.$\[\]]+ (?:\w+\.){2,}[\w$]+\.[\w$<>]+\([\w.$, \[\]]*\)'
  meaning: Two jars are of versions that do not fit.
  advice: >-
    Look for the class in the error in the jars of Hive, Hadoop, Tez and `hive.aux.jars.path`: `-verbose:class` shows
    which is taken. Keep one version. Tez's archive, Iceberg's runtime and each SerDe or function must be built for this
    Hive.
- id: hive.stack_overflow_error
  contains: [StackOverflowError]
  meaning: A statement is nested too deeply.
  advice: >-
    Is its stack full of `java.util.regex`? Then simplify that expression. Else it has thousands of ORs, or a filter on
    that many partitions: use IN, a range or a join. Is it a DROP PARTITION? Drop them in batches. A larger `-Xss` helps
    until then. Is `datanucleus` in the stack? Then see that `hive.metastore.try.direct.sql` is on.
- id: hive.reached_last_error
  contains: [') reached. Last error: ']
  pattern: 'Fatal error[^\n]*Retry limit \(\d+\) reached\. Last error: '
  meaning: The metastore gave up on a call that failed in its database again and again.
  advice: >-
    The database's own words follow `Last error`. Was it down, or failing over, at that time? `bdops hive check` shows
    how it is now (HIVE_DATABASE).
- id: hive.cannot_cast
  contains: [cannot be cast to]
  pattern: java\.lang\.(?:Integer|Long|Double|Float|String) cannot be cast to (?:class )?java\.lang\.(?:Integer|Long|Double|Float|Short|Boolean)\b
  meaning: A value has another type than its column or its function declares.
  advice: >-
    The first type is what came, the second what was declared: Integer is int, and Long is bigint. Is a SerDe in the
    stack, as for JSON? Upgrade it, or read that column as a string in a second external table, and cast it. Is a
    function there? Cast its argument. Is the metastore there? Then look at the version of its JDBC driver.
- id: hive.hive_ql_exec_vector_ptf
  contains: [hive.ql.exec.vector.ptf.]
  pattern: (?:{BUG}|Cannot convert column vector type)[^\n]{0,300}?\s+at org\.apache\.hadoop\.hive\.ql\.exec\.vector\.ptf\.
  meaning: A vectorized window function failed.
  advice: >-
    Run it with `SET hive.vectorized.execution.ptf.enabled=false`, which slows only its windows. Does it work then? That
    is a bug of this release. The type VOID is a bare NULL in the window, as in ORDER BY NULL: leave that out.
- id: hive.least_num_rows_check_failed
  contains: [leastNumRows check failed]
  meaning: A LIMIT read only a sample of the files, and that had too few rows.
  advice: Run it after `SET hive.limit.optimize.enable=false`, which is the default. It then reads as much as it needs.
- id: hive.hive_ql_exec_vector
  contains: [hive.ql.exec.vector, ColumnVector cannot be cast to, Cannot allocate vector column]
  pattern:
  - Cannot allocate vector column
  - (?:ColumnVector|VectorizedRowBatch) cannot be cast to|cannot be cast to (?:class )?\S+\.VectorizedRowBatch
  - '{BUG}[^\n]{0,200}?\s+at org\.apache\.hadoop\.hive\.ql\.exec\.vector\.(?!VectorMapOperator)'
  meaning: Vectorized execution failed.
  advice: >-
    Run it with `SET hive.vectorized.execution.enabled=false`. Does it work then? That is a bug of this release: keep
    the setting for this statement. If not, the error then names the row: compare its file's types with the table's.
- id: hive.step_hive_optimizer_failed
  contains: [hive.ql.optimizer]
  pattern:
  - '{BUG}[^\n]{0,200}?\s+at org\.apache\.hadoop\.hive\.ql\.optimizer\.(?:\w+\.)?{STEP}'
  meaning: A step of Hive's optimizer failed that can be turned off.
  advice: >-
    Set the step's own setting to false for this statement: it is a bug of this release. MetadataOnly has
    `hive.optimize.metadataonly`, NullScan `hive.optimize.null.scan`, ConstantPropagate
    `hive.optimize.constant.propagation`, SharedWork `hive.optimize.shared.work`, ReduceSinkDeDuplication
    `hive.optimize.reducededuplication`, and ConvertJoinMapJoin `hive.auto.convert.join`.
- id: hive.hive_optimizer_failed
  contains: [org.apache.calcite, hive.ql.optimizer]
  pattern:
  - '{BUG}[^\n]{0,200}?\s+at org\.apache\.(?:calcite|hadoop\.hive\.ql\.optimizer)\.'
  meaning: Hive's optimizer failed.
  advice: >-
    Run it with `SET hive.cbo.enable=false`. Has the stack `stats` in it? Then ANALYZE its tables, or `SET
    hive.stats.fetch.column.stats=false`. If that helps it is a bug of this release: keep the setting for this
    statement. {NO_CBO}.
- id: hive.failed_load_plan
  contains: [KryoException, Failed to load plan, 'Unable to find class: ']
  meaning: The plan of a statement could not be passed to its tasks.
  advice: >-
    Does it name a class? Then the tasks lack its jar, or have another version: see `hive.aux.jars.path` and
    `tez.lib.uris`, or Spark's jars. A function of your own must keep what cannot be serialized in transient fields.
- id: hive.argument_type_mismatch
  contains:
  - Argument type mismatch
  - creates a VOID type
  - No matching method for class
  - takes an array or a map as a parameter
  meaning: A value has no type, or one that its function does not take.
  advice: >-
    `DESCRIBE FUNCTION EXTENDED name` shows how many values a function takes, and of which types. Is their number right?
    CAST the value that the error names, as in `CAST(NULL AS STRING)`. For an array, cast what goes into it. `split`
    makes an array of a text.
- id: hive.error_10014
  contains: ['[Error 10014]']
  pattern: \[Error 10014\][^\n]*(?:Argument \d+ must be|only takes)
  meaning: A function does not take the type of an argument.
  advice: >-
    The quoted value is only the last argument: the text after it says which one is meant. CAST that one. A number such
    as 0.001 is a DECIMAL, and older functions take only a DOUBLE: write 1e-3. `date_add` and `date_sub` take a number
    of days, and no INTERVAL.
- id: hive.unable_execute_method
  contains: [Unable to execute method, 'Error evaluating ', UDFArgumentException]
  meaning: A function failed on a row.
  advice: >-
    The error names the function, and the deepest cause what it could not take: most often a NULL, an empty text or
    another format. Filter such rows out, or mend the function.
- id: hive.new_location_table
  contains: [New location for this table]
  meaning: The folder for the new name of a table is there already.
  advice: >-
    On an object store a first try may have timed out while it moved the files: look for `Timeout when executing method`
    in the metastore's log. Then the files may be in both folders: delete neither, and raise
    `hive.metastore.client.socket.timeout`. Else see whose files they are. A renamed external table keeps its old
    folder, as the backup in a swap: if you move that, SET LOCATION of that table and of each of its partitions. Does no
    table or partition have this location, and did a metastore end during an earlier RENAME? Then the files may be this
    table's own rows: see whether its old folder lacks them, and move them back. Move the folder aside only if neither
    is so.
- id: hive.not_empty_one_more
  contains: [is not empty. One or more, Unable to alter table, since it is used by at least one materialized view]
  pattern: is not empty\. One or more|Unable to alter table|used by at least one materialized view
  meaning: A table or a database cannot be dropped or renamed.
  advice: >-
    The rest of the line says why. A database with tables needs CASCADE, which drops them all and deletes its folder,
    with the files of external tables in it too: copy what you need first. A materialized view goes before its tables. A
    rename moves the folder: the new one must not be there, and must be on the same file system. Of `null`, the
    metastore's log has the cause. Were its tables dropped already? Then a CachedStore in `metastore.rawstore.impl` may
    still list them.
- id: hive.unable_alter_partition
  contains: [Unable to alter partition]
  meaning: A partition cannot be changed.
  advice: >-
    The rest of the line says why, or else the metastore's log. Does it say that the table does not exist, though it
    does? Old releases look in the session's database: run `USE db` first (HIVE-25221). A rename moves the folder: the
    new one must not be there, and must be on the same file system.
- id: hive.could_not_find_log_associated_operation
  contains: [Couldn't find log associated with operation handle]
  meaning: HiveServer2 does not find the log of a statement.
  advice: >-
    The statement itself may have run. Is `hive.server2.logging.operation.enabled` off? Old releases look for the log
    all the same: turn it on, or upgrade. Else, does something clean /tmp? Move
    `hive.server2.logging.operation.log.location` to a folder that stays, and that Hive's user may write.
- id: hive.io_filesystem_closed
  contains: ['IOException: Filesystem closed']
  meaning: Its client of HDFS was closed while it was in use.
  advice: >-
    In a task this only follows its kill: look for an earlier error. In a server, sessions share that client, and a hook
    or a function has closed it. `fs.hdfs.impl.disable.cache=true` gets round it, and costs heap. Is
    `SessionState.start` in the stack? Then first check that the user may write to `hive.exec.scratchdir` (/tmp/hive).
- id: hive.failed_breakup_windowing_invocations
  contains: [Failed to breakup Windowing invocations]
  meaning: A window uses a column that its SELECT does not have.
  advice: >-
    Go by its `Underlying error`. With GROUP BY, OVER sees only the keys and aggregates. Group in a subquery, and put
    the window around it.
- id: hive.error_10002
  contains: ['[Error 10002]', '[Error 10004]', Invalid column reference]
  meaning: A column is not known at this place of the statement.
  advice: >-
    Hold it against DESCRIBE. WHERE and GROUP BY do not see the aliases and windows of their own SELECT: put that into a
    subquery. A text needs quotes, also from a variable. A pattern in backticks needs
    `hive.support.quoted.identifiers=none`. CHANGE COLUMN does not take a partition key. Is the name that of a database?
    Hive takes `table.column`, and not `database.table.column`. Has a tool quoted `table.column` as one name? Hive names
    the columns of `SELECT *` so, unless `hive.resultset.use.unique.column.names` is false. In ORDER BY, try the name
    that the SELECT gives. `bdops hive advise` on the statement often tells which cause it is.
- id: hive.error_10011
  contains: ['[Error 10011]']
  meaning: A function is not known.
  advice: >-
    Is the name right, and its database? `SHOW FUNCTIONS` has Hive's: a tool may write those of another database. ADD
    JAR alone makes no function: that needs CREATE FUNCTION. A function made on another HiveServer2 needs `RELOAD
    FUNCTION`: with an S at its end, Hive 4.0.1 does nothing. A function is also unknown if its jar is gone, or if it
    was TEMPORARY in another session.
- id: hive.error_10001
  contains: ['[Error 10001]', '[Error 10006]', '[Error 10072]', 'Database does not exist: ']
  meaning: A database, a table or a partition is not known.
  advice: >-
    Is the name right, and its database? If others see it, this client may use another metastore, or a Derby of its own:
    see `SET hive.metastore.uris`. Should an earlier step have made it? Then read that step's output: a script may go on
    after an error. Is it TEMPORARY? Then only its own session sees it, and a tool may open another.
- id: hive.table_view_not_found
  contains:
  - Table or view not found
  - TABLE_OR_VIEW_NOT_FOUND
  - 'sql.AnalysisException: Table not found'
  - NoSuchDatabaseException
  meaning: Spark does not find a table or a database.
  advice: >-
    Does Hive see it? Then Spark most often uses a catalog of its own. It needs `enableHiveSupport()` and
    `hive.metastore.uris`, in cluster mode too. If not, check the name and its database.
- id: hive.hive_support_required
  contains: [Hive support is required to]
  meaning: Spark runs without Hive's catalog.
  advice: >-
    Start a new application with `enableHiveSupport()` or `spark.sql.catalogImplementation=hive`, and give it
    hive-site.xml. A running session cannot change this.
- id: hive.associated_location
  contains: [The associated location, LOCATION_ALREADY_EXISTS, Target directory for table]
  pattern: (?:The associated location|Target directory for table)[^\n]{0,500}? already exists|LOCATION_ALREADY_EXISTS
  meaning: Spark or Trino finds a folder where a new table is to go.
  advice: >-
    A failed write or a dropped external table may have left it. Or this client uses another catalog, and the table
    still exists. Take another name or location. Move the folder aside only if no table uses it.
- id: hive.also_being_read
  contains: [that is also being read from]
  meaning: Spark does not overwrite what the same statement reads.
  advice: >-
    Write the result into another table, check it, and then overwrite from there. Do not get round this with a cache or
    a setting: a failure could lose the only copy.
- id: hive.format_existing_table
  contains: [The format of the existing table]
  meaning: Spark appends in another format than the table has.
  advice: >-
    For `HiveFileFormat`, append with `.format("hive")`. Else name the format of the table. `insertInto` works too, and
    takes the columns by position. Do not switch to overwrite: that replaces the table.
- id: hive.parquet_column_cannot_converted
  contains: [Parquet column cannot be converted, has an incompatible Parquet schema for column]
  meaning: Spark or Impala finds another type in a Parquet file than its table has.
  advice: >-
    Compare `parquet-tools schema FILE` with DESCRIBE. Did a type change? Read those files with their own types, and
    CAST into a new table. Does only the order differ? Impala goes by position: `SET
    PARQUET_FALLBACK_SCHEMA_RESOLUTION=name`.
- id: hive.could_not_resolve_table_reference
  contains: [Could not resolve table reference]
  meaning: Impala does not know a table.
  advice: >-
    Was it made outside Impala, as in Hive or Spark? Then run `INVALIDATE METADATA db.name` in Impala. If not, check the
    name and its database.
- id: hive.hive_views_not_supported
  contains: [Hive views are not supported]
  meaning: Trino or Presto does not read a view that Hive made.
  advice: >-
    In Trino, set `hive.hive-views.enabled=true` in the catalog's file, and restart it. Not every view can be
    translated. Else make the view in Trino or Presto, under another name.
- id: hive.open_writers_partitions
  contains: [open writers for partitions]
  meaning: Trino or Presto writes too many partitions or buckets at once.
  advice: >-
    See that the partition columns are the last of the SELECT. Write fewer partitions in one statement, or raise
    `hive.max-partitions-per-writers` in the catalog's file. Each writer costs memory.
- id: hive.unable_acquire_implicit
  contains: [Unable to acquire IMPLICIT, Unable to acquire EXPLICIT]
  meaning: A statement did not get its lock in ZooKeeper.
  advice: >-
    Most often another statement holds it: `SHOW LOCKS DATABASE db EXTENDED` names that. Let it end, and run this one
    again. Is there none? Then run `bdops zk check`.
- id: hive.not_group_key
  contains: [not in GROUP BY key, Not yet supported place for UDAF]
  meaning: Grouped and single rows are mixed in the statement.
  advice: >-
    Each column of the SELECT must be in GROUP BY, or in a function such as `max`. Repeat an expression there, not its
    alias. A condition on `count` or `sum` goes into HAVING.
- id: hive.column_number_types_different
  contains: [column number/types are different, both sides of union should match]
  meaning: The columns of a SELECT do not fit its target, or the other side of its UNION.
  advice: >-
    They count by position. List them in the order of DESCRIBE: dynamic partition keys last, and none that has a value
    in PARTITION. CAST what has another type, and make an array or a struct with `array`, `split` or `named_struct`. A
    CAST that does not fit gives NULL or a wrong value. `split` takes a pattern, so write '[|]' for a bar. Is it `from
    void`? A NULL for an array or a struct needs a type, as in `if(false, array(1), NULL)`.
- id: hive.supported_udtf
  contains: [is supported with UDTF's, UDTF's are not supported outside, number of aliases]
  meaning: A function that makes rows, such as `explode`, is used wrongly.
  advice: >-
    Write `FROM name LATERAL VIEW explode(col) v AS item`, with one alias for each column that it makes: two for a map,
    and one for each key of `json_tuple`. That drops a row whose array is empty or NULL. LATERAL VIEW OUTER keeps it.
- id: hive.found_more_than_one_tables
  contains: [Found in more than One Tables, Ambiguous column reference, '[Error 10035]', '[Error 10036]']
  meaning: The name of a column comes twice.
  advice: >-
    In a join, put the table's alias before it, and list the columns in place of `*`. In CREATE TABLE, a partition key
    goes into PARTITIONED BY alone.
- id: hive.not_partitioned_table
  contains:
  - is not a partitioned table
  - table is not partitioned but
  - A view cannot be used as target
  - Cannot drop a base table with
  - Cannot drop a view with
  meaning: The statement is not for this kind of table.
  advice: >-
    `DESCRIBE FORMATTED` shows whether it is a view, and its partition keys. Is it the one that you mean? Write to the
    table behind a view. Keys cannot be added later: make a table with PARTITIONED BY, and INSERT the rows.
- id: hive.pattern_syntax
  contains: [PatternSyntaxException]
  meaning: A regular expression is not valid.
  advice: >-
    `split`, `RLIKE` and `regexp_replace` take those of Java. Put a plain `*`, `+`, `?` or `(` in brackets, as in `[*]`,
    or two backslashes before it.
- id: hive.materialized_view_uses_non_transactional
  contains: [materialized view uses non-transactional tables]
  meaning: A materialized view can stand in only for transactional tables.
  advice: Make it with DISABLE REWRITE and read it by its name, or make it on transactional tables.
- id: hive.hive_no_such_statement
  contains: [ParseException]
  pattern: ParseException[^\n]{0,60}?(?i:near '(?:drop' 'column|create' 'index)'|input 'column' expecting PARTITION)
  meaning: This Hive has no such statement.
  advice: >-
    Hive 3 has no indexes: use partitions, or ORC with bloom filters. For DROP COLUMN, copy the other columns into a new
    table, STORED AS ORC: text splits a row at a line break. REPLACE COLUMNS changes no files, so later columns may get
    wrong values.
- id: hive.need_specify_partition_columns
  contains: [Need to specify partition columns, does not support partitioning in the target table]
  meaning: The statement must name the partitions that it writes.
  advice: >-
    Add `PARTITION (key='value')` to the INSERT or LOAD. Or write `PARTITION (key)`, with the key last in the SELECT. In
    place of CREATE TABLE AS, make the table first, and then INSERT.
- id: hive.both_left_right_aliases_encountered_join
  contains: [Both left and right aliases encountered in JOIN, OR not supported in JOIN]
  meaning: This Hive joins only on equal keys.
  advice: >-
    For an inner join, keep the equal keys in ON, and move the rest into WHERE. In an outer join that changes the
    result. Hive 2.2 and later take such conditions.
- id: hive.failed_rule_kw_inner_join_type
  contains: ['Failed rule: ''kwInner'' in join type specifier']
  meaning: Hive expected the kind of a join after a table's name.
  advice: >-
    Look for a stray word or a missing comma after a table or its alias. Hive before 0.13 takes no `FROM a, b`: write `a
    JOIN b ON ...`.
- id: hive.missing_eof_near
  contains: ['missing EOF at '','' near ''', missing EOF at 'OFFSET', missing EOF at 'offset']
  pattern: missing EOF at (?:.,. near .\d+.|.(?:OFFSET|offset). near .\d+.)
  meaning: This Hive may not know a LIMIT with an offset.
  advice: >-
    Has the statement `LIMIT 0,100` or an OFFSET? Hive 1 has neither (HIVE-11531). Write `LIMIT 100`, or number the
    pages by `row_number()`. If a tool writes the statement, choose its dialect for an old Hive. Has it no LIMIT? Then a
    comma stands where AND belongs, or inside a number.
- id: hive.parameters_cannot_used_normal_statement
  contains: [Parameters cannot be used with normal Statement objects]
  meaning: The JDBC driver takes a part of the statement for a parameter.
  advice: >-
    Look for a `?` in it, and for a quote or a line break in a COMMENT or a text. Hive did not get the statement.
    Cloudera's driver passes it on unchanged with `UseNativeQuery=1` in the URL.
- id: hive.missing_eof
  contains: [missing EOF at ';', ''';'' ''<EOF>''']
  meaning: One call has a `;`, or several statements.
  advice: HiveServer2 takes one statement in each call, without a `;`. Split the text in the client, as Beeline does.
- id: hive.finished_found_error
  contains: ['FINISHED, but found ERROR']
  meaning: A client asked for the rows of a statement that had already failed.
  advice: >-
    This hides the real error. Run the statement in Beeline, or read HiveServer2's log before this line: the thread
    `HiveServer2-Background-Pool` has it.
- id: hive.beeline_not_connected_so
  contains: ['(closed)> ']
  pattern: jdbc:hive2://[^\n]{0,200}\(closed\)> *\w
  meaning: Beeline is not connected, so it does not run what follows a prompt with `(closed)`.
  advice: >-
    Its first error, further up, says why. HiveServer2's port is 10000. A URL with ZooKeeper's port 2181 needs
    `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2`, in quotes, and a server that is registered there.
- id: hive.invalid_xml_character
  contains: [is an invalid XML character]
  meaning: A setting of the job has a character that XML does not allow.
  advice: >-
    The error has the line in job.xml: see which setting that is. A table's properties go there too, such as a
    delimiter. Is it `&#0`, between the comments of columns? Then upgrade the table's storage handler, as es-hadoop.
- id: hive.failed_predicate_allow_quoted_id
  contains: ['failed predicate: {allowQuotedId()']
  meaning: Hive takes no such name in backticks with its settings.
  advice: >-
    With `hive.support.quoted.identifiers=none`, a name has only letters, digits and `_`. Rename it, or set that to
    `column`, which ends patterns in backticks.
- id: hive.word_not_taken_name_column
  contains: [cannot recognize input near]
  pattern: cannot recognize input near '[A-Za-z]\w*' [^\n]{0,200} in (?:column name or|column specification|table name)
  meaning: A word is not taken as the name of a column or a table.
  advice: >-
    It is the first word that the error quotes, most likely a reserved one. Put it in backticks, or rename it: upgrades
    bring new reserved words. Is it meant as a keyword? Then a name is missing before it, or a comma is too many.
- id: hive.character_eof_not_supported_here
  contains: [character '<EOF>' not supported here]
  meaning: A quote in the statement is not closed.
  advice: >-
    Count its quotes and backticks from the start: the error's place is only where the statement ends. A client may also
    have cut it at a `;` inside a text.
- id: hive.hive_cannot_parse_statement
  contains: [ParseException]
  pattern: 'ParseException:? ?line|FAILED: ParseException'
  meaning: Hive cannot parse the statement.
  advice: >-
    Look just before the line and column in the error. A name that begins with `_` needs backticks, and so does a
    reserved word, such as `date`, `time` or `user`: upgrades bring new ones. A subquery in FROM needs an alias. A `$`
    is a variable without a value (`--hivevar`). Over JDBC, send one statement without `;`. Was it pasted? Then look for
    two words without a blank between them. Did a shell or a scheduler pass it on? They can drop quotes or fill in a
    `?`: HiveServer2's log has the statement that arrived.
- id: hive.no_data_sasl_stream
  contains:
  - No data or no sasl data in the stream
  - Missing version in readMessageBegin
  - Bad version in readMessageBegin
  - TSaslTransportException
  meaning: A client has called with a protocol that the port does not speak.
  advice: >-
    Does it come at even steps, while clients work? Then it is a health check, and does no harm. Else compare the
    client's port, login and TLS with the server's.
- id: hive.socket_read_byte
  contains: [TSocket read 0 byte, No more data to read., Unexpected end of file when reading from HS2]
  meaning: The server closed the connection without an answer.
  advice: >-
    At the first call? Then compare the client's port, transport and TLS with the server's. It needs SASL unless
    `hive.server2.authentication` is NOSASL: also for NONE. A metastore with `hive.metastore.sasl.enabled` needs a
    client that speaks Kerberos. Later? Then a proxy ended an idle connection, or the server ended. The server's log of
    that time tells which. HIVE_SESSIONS shows whether its threads are taken. A client for SQL needs HiveServer2's port
    (10000), and not the metastore's (9083).
- id: hive.http_response_code
  contains: ['HTTP Response code: ']
  meaning: HiveServer2 over HTTP, or a proxy before it, refuses the request.
  advice: >-
    401 and 403 are the login, 404 is `httpPath`, 413 and 431 a header that is too large
    (`hive.server2.thrift.http.request.header.size`). 502 to 504 come from a proxy: its server is down, or its timeout
    is too short. Is it only under load? Then see HIVE_COMPILE_QUEUE and HIVE_METASTORE_SLOW.
- id: hive.already_exists_table
  contains: [''' already exists for table ']
  pattern: 'The partition ''.*'' already exists for table '
  meaning: MSCK has found a folder for a partition that the table has under another location.
  advice: >-
    Hold `Location` in `DESCRIBE FORMATTED` of the partition against the table's. Do they differ only in the port or the
    name of the file system? Then it is one folder: write it as the table does, with `ALTER TABLE ... PARTITION ... SET
    LOCATION`. Else two folders claim it: see which has its rows. Do not drop the partition, which can delete its files.
- id: hive.invalid_partition_key_values
  contains: [Invalid partition key & values]
  meaning: A partition has fewer or more values than its table has keys.
  advice: >-
    Is it an MSCK? Then each folder below the table must be named `key=value`, for all keys in their order. Is it a
    DROP? Then a partition's folder may be gone: `bdops hive tables NAME --problems --files` names it. Make that folder
    anew and empty, and drop again.
- id: hive.unexpected_component
  contains: [Unexpected component, Unexpected partition key, Invalid partition name, Failed to run metacheck]
  pattern:
  - Unexpected component|Unexpected partition key|Invalid partition name
  - Failed to run metacheck{THROWN}(?P<cause>Expected \d+ components)
  meaning: MSCK could not add the partitions.
  advice: >-
    Each folder below the table must be named `key=value`, in lower case and in the order of the keys. `SET
    hive.msck.path.validation=skip` passes over others. Move one away only if no partition has it as its LOCATION.
- id: hive.retries_exhausted
  contains: [hbase.client.RetriesExhausted, kafka.common.errors., EsHadoop, HiveJdbcDatabaseAccessException]
  meaning: A table that is kept elsewhere, as in HBase or Kafka, is not reached.
  advice: >-
    Hold the address in `SHOW CREATE TABLE` against that system, and try it from HiveServer2's host and from one of
    YARN's. HBase needs hbase-site.xml on the class path.
- id: hive.ser_de_table_cannot_set
  contains: [SerDeException]
  pattern: MetaException\(message:\s?\S*SerDeException
  meaning: The SerDe of a table cannot be set up.
  advice: >-
    No row was read. Compare the columns, SERDEPROPERTIES and TBLPROPERTIES with its manual. "No enum constant" ends
    with a value that this release does not know. Does it need a schema file or another system? Then see whether
    HiveServer2 and the metastore reach that.
- id: hive.row_does_not_fit_ser
  contains: [SerDeException]
  meaning: A row does not fit the SerDe of its table.
  advice: >-
    Compare SerDe, delimiters and columns in `SHOW CREATE TABLE` with some lines of the file. A partition keeps the
    SerDe and the columns that it was made with: `DESCRIBE FORMATTED` of it shows them.
- id: hive.container_preempted
  contains: [Container preempted, Container released on a *lost* node]
  meaning: YARN took its containers away, or lost their host.
  advice: >-
    `bdops yarn check` shows lost and unhealthy nodes. Was it preempted? Then it ran beyond the share of its queue: use
    a queue with more. Single attempts are repeated, and do no harm.
- id: hive.could_not_submit_dag_tez_session
  contains: ['Could not submit DAG to Tez Session, timed out after']
  meaning: The Tez application of the session got no container in time.
  advice: >-
    `bdops yarn apps` says why it waits. Idle sessions keep their masters, and can take a queue's whole share for
    masters (`maximum-am-resource-percent`): `bdops hive sessions` shows them.
- id: hive.container_killed_request_exit_code_137
  contains:
  - Container killed on request. Exit code is 137
  - Container exited with a non-zero exit code
  - exited with  exitCode
  pattern: Exit code is 137|non-zero exit code (?!143)|exited with  exitCode
  meaning: A container of the statement ended, and only its log says why.
  advice: >-
    137 is a kill, most often for memory: see `dmesg -T` on its host. Does it write dynamic partitions? Then each open
    file takes memory: `SET hive.optimize.sort.dynamic.partition=true` (in Hive 4, its `.threshold=1`). 143 is a stop by
    YARN, which gives its reason above. For any other, read stderr in `yarn logs -applicationId ID`.
# Wrappers. Each shows its deepest cause, and is left out where that is known. With `wraps`, `parts.yaml` tells that
# cause.
- id: hive.error_starting_hive_server2
  contains: [Error starting HiveServer2]
  pattern: Error starting HiveServer2{DEEPEST}
  is_wrapper: true
  meaning: HiveServer2 cannot start, and tries again without opening its port.
  advice: >-
    Go by the deepest cause, and by what changed in its settings or jars since it last ran. Is it about the metastore or
    HDFS? It needs both (`bdops hive status`), and its scratch folder. With `hive.server2.max.start.attempts=1` it ends
    at once, and does not seem to hang.
- id: hive.failed_start_database
  contains: [Failed to start database ']
  pattern: Failed to start database '(?!{TRACE}Another instance of Derby){DEEPEST}
  meaning: It uses an embedded Derby, which does not start.
  advice: >-
    Most often another Hive or Spark has it open: derby.log says so. End that one, and do not delete `metastore_db`,
    which holds all tables. For several clients, run a metastore and give them `hive.metastore.uris`.
- id: hive.unable_open_test_connection_given_database
  contains:
  - Unable to open a test connection to the given database
  - Error creating transactional connection factory
  - Failed to get schema version
  pattern:
  - 'Failed to get schema version[^\n]*\n(?P<cause>Underlying cause: )'
  - (?:Unable to open a test connection to the given database|Error creating transactional connection factory|Failed to get schema version){DEEPEST}
  meaning: The metastore cannot open its database.
  advice: >-
    Try the URL, the user and the password of `javax.jdo.option` with the database's own client, from this host. If that
    works, see the driver's jar in `lib`, TLS in the URL, and `schematool -dbType TYPE -info -verbose`.
- id: hive.error_communicating_metastore
  contains: [Error communicating with the metastore]
  pattern: Error communicating with the metastore{DEEPEST}
  is_wrapper: true
  meaning: A call for a lock or a transaction failed in the metastore.
  advice: >-
    The metastore's log has the cause at that time. Is it each statement? Then its database may be read-only, or deny a
    right. Or it may lack the tables for transactions, or their first rows: `schematool -dbType TYPE -validate`. Else
    see HIVE_DATABASE and HIVE_TXN_TABLES.
- id: hive.unable_instantiate_hive
  tag: no_session
  contains: [Unable to instantiate org.apache.hadoop.hive]
  pattern: Unable to instantiate org\.apache\.hadoop\.hive\S*MetaStoreClient{DEEPEST}
  is_wrapper: true
  meaning: It gets no client of the metastore.
  advice: >-
    Has it `hive.metastore.uris`? Then see whether that metastore serves: `bdops hive status`. Without it, it runs one
    of its own, and needs the database's URL, driver and tables. `hive --hiveconf hive.root.logger=INFO,console` shows
    the cause. With Kerberos, does a new session work? Then the token of the old one may have run out. Does it ask
    `localhost`? That may be a tool's default, as of Hudi's `hoodie.datasource.hive_sync.metastore.uris`.
- id: hive.failed_connecting_hive_metastore
  tag: no_session
  contains:
  - Failed connecting to Hive metastore
  - Failed to connect to Hive Metastore
  - Failed to create Hive Metastore client
  - Failed to connect to the MetaStore Server
  pattern: Failed (?:connecting to|to connect to|to create) (?:Hive [Mm]etastore|the MetaStore Server){DEEPEST}
  meaning: Trino, Iceberg, Flink or another client gets no connection to the metastore.
  advice: >-
    `bdops hive status` shows whether a metastore serves. Does no metastore serve? Read the end of its log, and start
    it. Does one? Then try its port from the client's host or pod, and compare Kerberos and TLS. Has its URI an IP
    address? Give the host's full name: Kerberos and certificates go by that. Is the last `Caused by` about a class or a
    method? Then the client's jars do not fit: Flink needs the `flink-sql-connector-hive` for this Hive, and Iceberg in
    Hive 3 needs libfb303. In a container, `localhost` in the URI is that container itself.
- id: hive.jdo_fatal_internal
  contains: [JDOFatalInternalException, JDOFatalUserException]
  pattern: JDOFatal(?:Internal|User)Exception{DEEPEST}
  meaning: The layer between a metastore and its database failed in itself, most often at its start.
  advice: >-
    Is this a client's own stack? Then it tries to run a metastore itself: give it `hive.metastore.uris`, and see that
    it finds its hive-site.xml. In a metastore, the cause is below `NestedThrowables`: look at the `javax.jdo.option.*`
    settings, and for jars of DataNucleus that are there twice or were packed into another.
- id: hive.jdo_data_store
  contains:
  - JDODataStoreException
  - NucleusDataStoreException
  - JDOFatalDataStoreException
  - Exception thrown when executing query
  - Unable to update transaction database
  - Unable to connect to transaction database
  - Unable to select from transaction database
  pattern: (?:(?:JDO|JDOFatal|Nucleus)DataStoreException|Exception thrown when executing query|Unable to (?:update|connect to|select from) transaction database){DEEPEST}
  meaning: A statement of the metastore failed in its database.
  advice: >-
    The database's own words are below `NestedThrowables` or the last `Caused by` in the metastore's log, and in the
    database's log at that time. After an upgrade or a restore, run `schematool -dbType TYPE -validate`.
- id: hive.hive_runtime_error
  contains: [Hive Runtime Error]
  pattern: Hive Runtime Error{DEEPEST}
  is_wrapper: true
  meaning: A task failed on a row.
  advice: >-
    Go by the last `Caused by`. The task's log has it, and the file that it read: `yarn logs -applicationId ID`. Is it
    some partitions only? Then their files differ from the table. Else try `SET
    hive.vectorized.execution.enabled=false`.
- id: hive.runtime_serious_problem
  contains: ['RuntimeException: serious problem', ORC split generation failed]
  pattern: '(?:RuntimeException: serious problem|ORC split generation failed){DEEPEST}'
  is_wrapper: true
  meaning: The files of an ORC table could not be listed or split.
  advice: >-
    The cause is below it in HiveServer2's log. `hdfs dfs -ls -R` of the table shows the usual ones: an empty or foreign
    file, a missing right, or folders of a transactional table that this reader does not know. `SET
    hive.exec.orc.split.strategy=BI` reads no footers.
- id: hive.tez_could_not_list_split
  contains: [ROOT_INPUT_INIT_FAILURE]
  pattern: ROOT_INPUT_INIT_FAILURE{DEEPEST}
  is_wrapper: true
  meaning: Tez could not list or split the files of a table.
  advice: >-
    That runs in the application's master, and `yarn logs -applicationId ID` has the cause. Look for a partition without
    its folder, an empty or foreign file, or a missing right. With very many files, raise `tez.am.resource.memory.mb`.
- id: hive.task_tez_failed
  contains: ['Vertex failed, vertexName=']
  pattern: Vertex failed, vertexName={DEEPEST}
  is_wrapper: true
  meaning: A task of Tez failed.
  advice: >-
    The cause is the last `Caused by` of the first vertex that failed: the others were killed for it. `yarn logs
    -applicationId ID` has it, and `bdops hive log` reads that. Is it always the same task? Then it is its file or its
    key; the same host, that host.
- id: hive.tez_task
  contains: [TezTask]
  pattern: '{CODE}TezTask{DEEPEST}'
  is_wrapper: true
  meaning: Tez failed.
  advice: >-
    Code 1: it did not start. HiveServer2's log has the cause at `Failed to execute tez graph`, most often the queue,
    the container's size, `tez.lib.uris`, or a session's user who has no folder in /user. Code 2: a task failed, and
    `yarn logs -applicationId ID` has it. Give either to `bdops hive log`.
- id: hive.ended_job_local
  contains: [Ended Job = job_local]
  pattern: 'Ended Job = job_local\w+ with errors(?:\s+(?P<cause>FAILED: Execution Error))?'
  meaning: A job failed that ran in Hive's own process, and not in YARN.
  advice: >-
    YARN has no log of it. The cause is in Hive's, by default /tmp/USER/hive.log: often too little heap. To run it in
    YARN, set `hive.exec.mode.local.auto=false` and `mapreduce.framework.name=yarn`.
- id: hive.hive_input_format
  contains: [hive.input.format=]
  pattern: input\.format=\S+\.HoodieParquetInputFormat(?:(?!hive\.input\.format=)[\s\S]){0,1000}?return code \d+ from \S*(?:MapRed|Tez)Task
  meaning: A job failed after `hive.input.format` was set to Hudi's format of a table.
  advice: Try `org.apache.hadoop.hive.ql.io.HiveInputFormat` there. Each table still reads by its own format.
- id: hive.map_red_task
  contains: [MapRedTask, SparkTask]
  pattern: '{CODE}(?:MapRed|Spark)Task{DEEPEST}'
  is_wrapper: true
  meaning: A job of MapReduce or Spark failed.
  advice: >-
    Code 2: a task or the job's commit failed, and `yarn logs -applicationId ID` has the cause. The id is the job's,
    with `application_` for `job_`. Code 3 is the same on Spark. Code 1: it was not submitted, and HiveServer2's log
    says why. Give either to `bdops hive log`.
- id: hive.move_task
  contains: [MoveTask, CopyTask]
  pattern: '{CODE}(?:Move|Copy)Task{DEEPEST}'
  is_wrapper: true
  meaning: The result was made, and could not be put into its table.
  advice: >-
    HiveServer2's log has the cause. Look at the rights and the quota of the table's folder, at its file format, and at
    whether the metastore answered. LOAD DATA moves files, so Hive's user must be able to write in their old folder too.
    Its rows may be there already: look before you run it again.
- id: hive.stats_task
  contains: [StatsTask]
  pattern: '{CODE}\w*StatsTask{DEEPEST}'
  is_wrapper: true
  meaning: The statistics of a table could not be stored.
  advice: >-
    Do not simply run an INSERT INTO again: its rows may be there. The metastore's log has the cause. `SET
    hive.stats.column.autogather=false` or `hive.stats.autogather=false` gets round it, and ANALYZE makes up for it.
- id: hive.function_task
  contains: [FunctionTask]
  pattern: '{CODE}FunctionTask{DEEPEST}'
  is_wrapper: true
  meaning: A function could not be made.
  advice: >-
    Most often its class is not found: compare the name with `jar tf` of its jar, which HiveServer2 must be able to
    read. Its log has the cause.
- id: hive.ddl_task
  contains: [DDLTask]
  pattern: '{CODE}DDLTask{DEEPEST}'
  is_wrapper: true
  meaning: A change of a table or a database failed.
  advice: >-
    The stack is in HiveServer2's log, and of a MetaException in the metastore's, at that time. Was it MSCK? Then look
    for folders that are not `key=value` (`hive.msck.path.validation`), and with very many set
    `hive.msck.repair.batch.size`. Was it CREATE FUNCTION? Then look for its class in its jar.
- id: hive.io_runtime_error_configuring_object
  contains: ['java.io.IOException:java.lang.RuntimeException: Error in configuring object']
  meaning: The reader of a file format could not be set up, most often for a codec.
  advice: >-
    The stack in Hive's log names the cause. Does even SHOW DATABASES fail? Then a codec of `io.compression.codecs` in
    core-site.xml, often LZO, has no sound jar on this host: install it, or take the codec out.
- id: hive.failed_io
  contains:
  - Failed with exception java.io.IOException
  - 'Error: java.io.IOException'
  - 'HiveSQLException: java.io.IOException'
  pattern: (?:Failed with exception|^Error:|HiveSQLException:) java\.io\.IOException{DEEPEST}
  is_wrapper: true
  meaning: The rows could not be read from the table's files.
  advice: >-
    A plain SELECT reads them in HiveServer2, whose log has the stack. Compare format and types in `DESCRIBE FORMATTED`
    with the files, one partition at a time. Does it work after `SET hive.fetch.task.conversion=none`? Then the server
    lacks a jar, a codec or a right that tasks have.
- id: hive.repl_load_task
  contains: [ReplLoadTask, ReplDumpTask]
  pattern: '{CODE}Repl(?:Load|Dump)Task{DEEPEST}'
  is_wrapper: true
  meaning: Hive's replication failed.
  advice: >-
    HiveServer2's log has the cause. Is there a file `_non_recoverable` in the dump's folder? It has the error, and the
    policy stands still until that is mended and the file is removed.
- id: hive.error_20009
  contains: ['[Error 20009]', '[Error 20010]', '[Error 20011]', '[Error 20012]']
  meaning: The file system refused a statement, or lacks its path.
  advice: >-
    The error names the path. Try it with `hdfs dfs -ls` and `-count -q`, as the user whom the statement runs as
    (`hive.server2.enable.doAs`).
- id: hive.stats_publisher
  contains: [StatsPublisher cannot be, Error in publishing stats, Stats aggregator of type]
  meaning: The statistics of a statement could not be passed on.
  advice: >-
    Is `hive.stats.dbclass` other than `fs`, as `jdbc:derby` in old settings? Then set it to `fs`. Else the task's log
    has the cause, often in the table's staging folder. With `hive.stats.reliable=false` the statement goes on without
    them.
- id: hive.execution_error_return_code
  contains: ['Execution Error, return code']
  pattern: Execution Error, return code(?! -?\d+ from \S*(?:Tez|MapRed|Spark|Move|Copy|Stats|Function|DDL|MapredLocal|ReplLoad|ReplDump)Task){DEEPEST}
  is_wrapper: true
  meaning: A step of the statement failed.
  advice: The code says little. Look for the query's id in HiveServer2's log, and give what follows to `bdops hive log`.
- id: hive.hive_server2_another_client_lost
  contains: [TTransportException]
  pattern: 'FAILED: SemanticException org\.apache\.thrift\.transport\.TTransportException|Unable to (?:fetch|get) (?:table|partition|database)[^\n]*TTransportException'
  meaning: HiveServer2 or another client lost its connection to a metastore.
  advice: >-
    The SQL is not at fault. Was the metastore restarted, or are all its threads taken (`bdops hive check`)? Read its
    log at that time. After idle time it is a firewall or a balancer between them.
- id: hive.failed_semantic
  contains: ['FAILED: SemanticException']
  pattern: 'FAILED: SemanticException{DEEPEST}'
  is_wrapper: true
  meaning: The statement has a mistake, or could not be planned.
  advice: >-
    A line and a column point into the SQL, or into a view that it uses: EXPLAIN tries it without running it. Does it
    name an exception instead? Then HiveServer2's log has the cause, often in the metastore or the file system.
- id: hive.failed_null_pointer
  contains:
  - 'FAILED: NullPointerException'
  - 'FAILED: IndexOutOfBounds'
  - 'FAILED: ArrayIndexOutOfBounds'
  - 'FAILED: ClassCastException'
  - 'FAILED: IllegalArgumentException'
  - 'FAILED: AssertionError'
  is_wrapper: true
  meaning: Hive itself failed while it planned the statement.
  advice: >-
    The stack in HiveServer2's log names the class. Try `SET hive.cbo.enable=false`, then
    `hive.vectorized.execution.enabled=false`. Does each statement on one table fail? Then see its SerDe and location in
    `DESCRIBE FORMATTED`. {NO_CBO}.
- id: hive.caught_trying_compact
  contains: [Caught exception while trying to compact]
  pattern: Caught exception while trying to compact{DEEPEST}
  is_wrapper: true
  meaning: A worker failed at a compaction.
  advice: >-
    The exception with it says why. Look at the rights of the table's folder, and at its queue in YARN
    (`hive.compactor.job.queue`). Mend that, then run `bdops hive compact TABLE`. Delete no delta by hand.
- id: hive.caught_cleaning
  contains: [Caught exception when cleaning]
  pattern: Caught exception when cleaning{DEEPEST}
  is_wrapper: true
  meaning: The cleaner could not remove a table's old files.
  advice: >-
    The exception with it says why. By default the cleaner acts as the folder's owner: see that user's rights below it,
    and `hadoop.proxyuser` for the metastore's host. Delete no base or delta by hand.
- id: hive.database_client_url_not_there
  contains: [Failed to open new session]
  pattern: Failed to open new session[^\n]{0,200}Database \S+ does not exist
  meaning: The database in the client's URL is not there.
  advice: Correct the name after the port, or connect to `default` and run SHOW DATABASES.
- id: hive.could_not_open_connection
  tag: no_session
  contains: [Could not open client transport, Could not open connection to, 'TTransportException: Could not connect to']
  pattern:
  - Could not open (?:client transport|connection to)[^\n]*(?:Connection refused|Connection timed out|connect timed out)
  - 'TTransportException: Could not connect to (?:any of|\S+:1000[01]\b)'
  meaning: Nothing listens where the client calls.
  advice: >-
    `bdops hive status` shows whether HiveServer2 serves, and `ss -ltnp` on its host the port and the address. It opens
    the port only after it has reached the metastore and HDFS, which can take minutes: its log, by default
    /tmp/USER/hive.log, says what it waits for. Has it no process? Then start it: `beeline` does not. Does it serve?
    Then check host and port in the URL, and the firewall. 127.0.0.1 or localhost does not lead into a container or a
    VM.
- id: hive.auth_no_sasl
  contains: [auth=noSasl]
  pattern: Could not (?:establish connection|open client transport).*auth=noSasl(?!.*(?:refused|UnknownHost|new session))
  meaning: A client that skips SASL gets no session.
  advice: >-
    Take `auth=noSasl` out of its URL, unless `hive.server2.authentication` is NOSASL. The default, NONE, still speaks
    SASL, and both sides may then wait for each other. If it is NOSASL, read HiveServer2's log at that time.
- id: hive.could_not_establish_connection_jdbc
  tag: no_session
  contains:
  - Could not open client transport
  - Failed to open new session
  - Could not establish connection to jdbc
  - 'HiveConnection: Error opening session'
  pattern: '(?:Could not establish connection to jdbc|Could not open client transport|Failed to open new session|HiveConnection: Error opening session){DEEPEST}'
  is_wrapper: true
  meaning: HiveServer2 gives the client no session.
  advice: >-
    HiveServer2's log has the cause at that time. Has it nothing? Then see that it runs and has finished its start: a
    proxy, or a port of Docker, takes the connection even if nothing listens behind it. Compare the client's URL with
    the server: port, `transportMode`, `ssl`, `principal`, `auth=noSasl`. `bdops hive check` shows whether its threads
    are taken.
- id: hive.no_current_connection
  contains: [No current connection]
  meaning: This `beeline` is not connected.
  advice: >-
    Start it with `-u jdbc:hive2://HOST:10000 -n USER`, or run `!connect`. Was that done? Then the error above says why
    it failed.
- id: hive.other_side_closed_connection
  tag: no_session
  contains: [TTransportException]
  pattern: '^(?:Error: |FAILED: |(?:Caused by: )?\S*TTransportException:? )[^\n]{0,300}?(?:Broken pipe|Connection reset|Socket is closed by peer|TSocket read 0 bytes|TTransportException \(state)'
  meaning: The other side closed the connection.
  advice: >-
    Was that server restarted, or full (`bdops hive status`)? Its clients must then connect again: have their pool test
    a connection before it gives it out. A plain HiveMetaStoreClient never does: use RetryingMetaStoreClient. Does it
    come after the same idle time? Then a load balancer or a firewall cuts it. Does it come at once? Then the two differ
    in login or TLS. But in a server's own log, below TThreadPoolServer and at even steps, it is a health check that
    does no harm. A write may have finished, or still run: look before you run it again.
- id: hive.meta_store_client_lost_connection
  contains: [MetaStoreClient lost connection]
  meaning: A call to the metastore broke off, and its client tries again.
  advice: >-
    Once after an idle time does no harm. Else read the metastore's log at that time: it may have been restarted, or
    have failed at the call. Does it add, alter or drop very many partitions? Send them in batches: a request over
    Thrift's limit is cut off with no error (HIVE-28824).
- id: hive.compaction_could_not_make_temporary
  contains: [tmp_compactor_]
  pattern: Failed to run CREATE [^\n]*tmp_compactor_
  meaning: A compaction could not make its temporary table.
  advice: >-
    The log of the worker's server has the reason, just before this. Is HDFS in safe mode (`bdops hdfs check`)? May the
    worker's user make a folder in that of the table, and does its quota allow one (`hdfs dfs -count -q`)?
- id: hive.query_compaction_failed
  contains: [tmp_compactor_]
  pattern: Failed to run INSERT [^\n]*tmp_compactor_
  meaning: The query of a compaction failed.
  advice: >-
    The log of the worker's server has the reason, just before this. Can a SELECT read all its rows? Else a file is
    damaged. Is HDFS in safe mode (`bdops hdfs check`)? Has a folder above the table, or its own, a quota (`hdfs dfs
    -count -q`)? A new file needs room for a whole block, with all replicas. Is the partition's key a BIGINT or DECIMAL?
    Hive 4.0.1 compares it with a text, which it refuses (`Unsafe compares`). Each new try then fails too, and only
    `bdops hive compact --minor` works. Is it a ParseException? Older builds do not quote a column or field that is
    named like a keyword, such as `row` (HIVE-26801, HIVE-26374). Upgrade, or let a full ACID table be compacted without
    a query: `hive.compactor.crud.query.based=false`.
- id: hive.connecting_jdbc_hive2
  contains: ['Connecting to jdbc:hive2:']
  pattern: Connecting to jdbc:hive2:[^\n]*\n(?P<cause>java\.lang\.NullPointerException)
  meaning: Beeline fails as it connects, and tells no reason.
  advice: >-
    Use a client of the server's release: Beeline 1.2 cannot read what Hive 3 registers in ZooKeeper. `--verbose=true`
    shows the stack.

# The sections below attribute errors that no rule matches. See bdops/logs/subsystems.py.
subsystem_table:
  own: org\.apache\.(?:hadoop\.hive|hive|tez|thrift)\.
  depth: 1
  helpers: '[\w.]+\.(?:logAndT|t)hrowMetaException'
  noise:
  - '(?<=SemanticException):? (?:\[Error 10\d{3}\]|[Ll]ine \d|\d+:\d).*|(?<=For input string): ".*'
  - while processing row(?:(?!Caused by|Exception).)*| ?\(state=\w*,code=-?\d+\)
  - 'MapReduce Jobs Launched:.*|Stage-Stage-\d+: .*|Total MapReduce CPU Time Spent.*'
  before:
  - 'return code -?\d+ from [\w.]+?(?:Task|Operation)\b\.?|FAILED: SemanticException'
  - Could not open client transport with \S+ \S+ \S+|Failed to open new session:|ROOT_INPUT_INIT_FAILURE,
  - ', most with:| \.\.\. '
  surroundings:
  - Connection refused|NoRouteToHost|[Cc]onnect timed out|ExceptionInInitializerError|KrbException
  - Interrupted\w*Exception
  ports:
    9083: the port of a metastore
  setting: (?<![\w./$-])(?<![Tt]able )(?:hive|metastore|tez|mapreduce|datanucleus|javax\.jdo)(?:\.[a-z][\w-]*){2,12}(?![\w(-]|\.\w|:\d| table not found)(?<!\.com)(?<!\.net)(?<!\.local)(?<!writeids)(?<!valid\.txns)
  settings:
    (?:hive\.)?metastore\.(?!(?:thrift\.)?uris|client)|datanucleus|javax|hive\.(?:compactor|cluster): >-
      It is set in the metastores' own hive-site.xml or metastore-site.xml, with a restart: SET does not reach them.
    hive\.(?:server2|zookeeper|security|metastore)|metastore: It is set in that process's hive-site.xml.
    tez\.(?:am|lib|session): It is set in HiveServer2's tez-site.xml, and counts for new sessions of Tez.
    .: '`SET NAME;` in the session shows its value, and `SET NAME=VALUE;` changes it there.'

subsystems:
- id: hive.subsystem.tool_calls_method_hive_jdbc
  pattern: Method not supported
  meaning: A tool calls a method that Hive's JDBC driver lacks.
  advice: >-
    No server is at fault. The stack names the call. Turn that off in the tool or its pool, or take a newer driver.
- id: hive.subsystem.client_lacks_hive_jdbc_driver
  pattern: 'No suitable driver found for jdbc:hive|Exception: [\w.]*\.HiveDriver|Bad URL'
  meaning: A client lacks Hive's JDBC driver, or uses it wrongly.
  advice: >-
    No server is at fault. The client needs hive-jdbc's `standalone` jar of the server's version, the class
    `org.apache.hive.jdbc.HiveDriver`, and a URL that begins with `jdbc:hive2://`.
- id: hive.subsystem.hive_server2_being_taken_out
  pattern: decommissioned or inactive|inactive HiveServer2
  meaning: HiveServer2 is being taken out of service.
  advice: Connect again through ZooKeeper. `bdops hive status` shows which servers take sessions.
- id: hive.subsystem.session_may_not_setting_value
  pattern: hive configuration \S+ does not exist|Cannot modify \S+ at runtime|'SET [^']*' FAILED
  meaning: A session may not have this setting, or this value.
  advice: >-
    Correct the SET or take it out, also in the client's URL and .hiverc. `SET -v` lists the names of this version. One
    in `hive.conf.restricted.list` is changed in HiveServer2's hive-site.xml, with a restart. With authorization, its
    name must match `hive.security.authorization.sqlstd.confwhitelist.append`.
- id: hive.subsystem.metastore_holds_client_what_says
  pattern: Processor (?:does not have|has no) capabilities|EXTERNAL_TABLES_ONLY
  meaning: The metastore holds a client to what it says it can do.
  advice: >-
    Make the table through HiveServer2, or make it EXTERNAL: Spark and other direct clients cannot write transactional
    ones. `DESCRIBE DATABASE EXTENDED` shows whether the database takes only external tables.
- id: hive.subsystem.tez_parts_different_versions
  pattern: incompatible with the client|Incompatible versions found|Tez\w* version mismatch
  meaning: Tez's parts are of different versions.
  advice: Let `tez.lib.uris` in tez-site.xml name the archive of the Tez whose jars HiveServer2 has. Restart it.
- id: hive.subsystem.jar_file_could_not_brought
  pattern:
  - reloadable jar|Previous writer|conflicting local resource|localize resource|hive-exec local path
  - changed on src filesystem|validate jar file|Failed to read external resource|Unable to register \S+
  - link to added file
  frames: \.(?:DagUtils\.(?:localize|add)|ResourceDownloader|FSDownload)
  meaning: A jar or a file could not be brought to the tasks.
  advice: >-
    Hold `LIST JARS`, `hive.aux.jars.path` and the functions' `USING JAR` against the files: each must be there,
    readable, and have one content under its name. Was one replaced, or the scratch folder cleaned? Then open a new
    session. Else HiveServer2's log has the cause. With doAs it reads as the client's user, which `hadoop.proxyuser.*`
    must allow.
- id: hive.subsystem.yarn_timeline_server
  pattern: '[Tt]imeline ?[Ss]erver|YARN Timeline'
  frames: \.Timeline(?:Connector|Client)
  meaning: YARN's timeline server does not answer.
  advice: >-
    Try `yarn.timeline-service.webapp.address` from HiveServer2's host, and start that server. Is there none? Then turn
    `yarn.timeline-service.enabled` off in the yarn-site.xml that Hive reads.
- id: hive.subsystem.llap_scheduler_failed
  pattern: \bLLAP\b|SERVICE_PLUGIN_ERROR
  frames: \.hive\.llap\.
  meaning: LLAP or its scheduler failed.
  advice: >-
    See whether LLAP's application runs (`bdops yarn apps`), and read the log of Tez's master: `yarn logs -applicationId
    ID -am 1`. `SET hive.llap.execution.mode=none` runs the statement in plain containers.
- id: hive.subsystem.tez_refuses_user
  pattern: cannot perform (?:DAG|AM) \w+ operation
  meaning: Tez refuses a user.
  advice: >-
    To let the user look, add them to `tez.am.view-acls` in tez-site.xml. `tez.am.modify-acls` lets them run code in
    every session: give that only to administrators.
- id: hive.subsystem.master_application_yarn_ended_hung
  pattern: failed \d+ times[^\n]{0,60}due to|ApplicationMaster for attempt|DAGAppMaster|connect to AM
  meaning: The master of its application in YARN ended or hung.
  advice: >-
    `yarn logs -applicationId ID -am ALL` has its last words, `yarn application -status ID` its host. Long collections
    there mean too little `tez.am.resource.memory.mb`. Has it no log? Then see `bdops yarn check`.
- id: hive.subsystem.task_could_not_fetch_what
  pattern: /mapOutput|[Ee]rror in shuffle|Fetch failed|Invalid map id|Failed to connect to \S+ for input
  frames: \.tez\.http\.|\.shuffle\.[\w.]*(?:Fetcher|ShuffleScheduler|ShuffleUtils)
  meaning: A task could not fetch what others wrote.
  advice: >-
    Read the log of the NodeManager that it fetched from. Was that restarted (401), is a disk full (500), or its shuffle
    port closed? Does the cause say that the task's own heap is full? Then lower
    `tez.runtime.shuffle.fetch.buffer.percent`.
- id: hive.subsystem.task_failed_sorted_spilled_rows
  pattern: during spill|[Ss]pill failed|maxSingleShuffleLimit
  frames: \.tez\.runtime\.library\.(?!cartesianproduct|vertexmanager|utils\.Grouper)
  meaning: A task failed while it sorted or spilled its rows.
  advice: >-
    Compare the `tez.runtime` settings of the session (`SET -v`) with the defaults: the buffers must fit
    `hive.tez.container.size`. Are they as ever? Then look at the local disks of that task's host (`bdops yarn check`),
    and at the first error in its log.
- id: hive.subsystem.delegation_token_could_not_given
  pattern: '[Dd]elegation ?[Tt]oken|TokenStore|token\.store'
  frames: TokenStore|DelegationTokenManager|TokenSecretManager
  meaning: A delegation token could not be given, kept or renewed.
  advice: >-
    Tokens need Kerberos, and the same `hive.cluster.delegation.token.store.class` in all servers. For ZooKeeper, try
    its address and the ACL of its znode. For one token, see that it has not run out, and that Hive's user may act for
    its owner (`hadoop.proxyuser`).
- id: hive.subsystem.called_without_kerberos_ticket_token
  pattern: Client cannot authenticate via|SIMPLE authentication is not enabled
  meaning: It called Hadoop without a Kerberos ticket or a token.
  advice: >-
    In a server, try its keytab with `kinit -kt`, and see that it reads the cluster's core-site.xml. In a task, the job
    has no token for that file system: name it in `tez.job.fs-servers` or `mapreduce.job.hdfs-servers`. Has
    HiveServer2's log `Send dag plan using YARN local resources`? Then raise `ipc.maximum.data.length` above that plan's
    size.
- id: hive.subsystem.hive_server2_could_not_act
  pattern: setup proxy user|resolve current user|(?:get|getting) current user
  meaning: HiveServer2 could not act as the session's user.
  advice: >-
    Try `id USER` on its host, and `klist -kt` of its keytab. With `hive.server2.enable.doAs` Hive's own user needs
    `hadoop.proxyuser` in core-site.xml.
- id: hive.subsystem.way_logging_users_refused_one
  pattern: \b(?:PAM|JWT|JWKS?|SAML|LDAP)\b|Authorization header|auth failed|Authentication failed|bearer token
  frames: \.(?:service\.auth|metastore\.(?:auth|ldap))\.|AuthenticationProvider|\.AuthFactory
  meaning: Its way of logging users in refused one, or is not set up.
  advice: >-
    The settings are those below `hive.server2.authentication`, or `metastore.authentication`, in that server's own
    file. Is it one client? Then compare what it sends: user, password or token. Is it all? Then try the provider from
    the server's host, as its user. The server's log has more than the client is told.
- id: hive.subsystem.cannot_read_password_needs
  pattern: getting metastore password|No password found|provider path|\.jceks|get secret|configuration passwords
  frames: \.security\.alias\.|\.ql\.secrets\.
  meaning: It cannot read a password that it needs.
  advice: >-
    As its user, try `hadoop credential list -provider PATH` with `hadoop.security.credential.provider.path` of its
    settings. The alias must be the name of the setting whose password it is.
- id: hive.subsystem.keystore_settings_tls_do
  pattern: '[Kk]ey[Ss]tore|[Tt]rust[Ss]tore|SSL properties|cipher suites|UnrecoverableKey'
  meaning: Its keystore or its settings for TLS do not work.
  advice: >-
    As its user, try `keytool -list -keystore FILE` with the password of its settings: a server's needs a
    PrivateKeyEntry. They are `hive.server2.keystore.path`, `hive.server2.webui.keystore.path` and
    `metastore.keystore.path`, and for the database `metastore.dbaccess.ssl.truststore.path`.
- id: hive.subsystem.hive_server2_web_port
  pattern: starting Web UI
  frames: \.hive\.http\.
  outer: true
  meaning: HiveServer2's web port could not be opened.
  advice: >-
    See with `ss -ltnp` whether `hive.server2.webui.port` is free, then its `.host`, keystore and keytab. With port 0 it
    starts without, and bdops sees no statements.
- id: hive.subsystem.no_address_metastore
  pattern:
  - No metastore service discovered|Embedded metastore is not allowed|MetaStoreURIs not found
  - does not have a scheme
  meaning: It has no address of a metastore.
  advice: >-
    See `hive.metastore.uris` in the hive-site.xml of the process that says so: write `thrift://HOST:9083`. With
    discovery it names ZooKeeper, and a metastore must run and be registered under the same
    `metastore.zookeeper.namespace`.
- id: hive.subsystem.could_not_do_work_zookeeper
  pattern: '[Zz]oo[Kk]eeper|znode|KeeperException'
  frames: \.(?:curator|zookeeper)\.|HARegistry|Zoo[Kk]eeper|\.ZkRegistry
  meaning: It could not do its work in ZooKeeper.
  advice: >-
    Run `bdops zk check`. If that is well, try `hive.zookeeper.quorum` and its port from this host, and `getAcl` of the
    znode with Hive's login.
- id: hive.subsystem.metastore_database_failed_call
  pattern:
  - direct MetaStore DB connections|from storage engine|persistence manager|error while dropping \w+
  - from column value|database (?:uuid|product name)|Failed to execute function
  frames: DirectSql|PersistenceManagerProvider|\.metastore\.datasource\.
  meaning: The metastore's database failed a call.
  advice: >-
    The database's own words are in the metastore's log just before, and in the database's log. In MySQL, `perror
    NUMBER` explains a number: 28 is a full disk. After an upgrade or a restore, run `schematool -dbType TYPE
    -validate`. Is it a new Hive on MySQL? Then see that the JDBC driver is for that version, and that the database is
    in latin1.
- id: hive.subsystem.schematool_failed
  pattern: Schema script failed|schemaTool failed|Schema initialization FAILED
  frames: \.schematool\.|SchemaTool
  meaning: '`schematool` failed.'
  advice: >-
    The `Error:` above has the database's words, and `-verbose` the statement. See that the URL that it prints is the
    right one. `-initSchema` needs an empty database, and one that failed leaves tables behind. Of a database in use,
    take a snapshot first.
- id: hive.subsystem.metastore_events_not_their_reader
  pattern: '[Nn]otification events?|event ids?\b'
  frames: DbNotificationListener|NotificationEventPoll|\.metastore\.messaging\.
  meaning: The metastore's events are not as their reader expects.
  advice: >-
    In the metastore's database, hold `NEXT_EVENT_ID` of NOTIFICATION_SEQUENCE against the ids in NOTIFICATION_LOG, and
    look for ids that come twice. All metastores need the same version, listeners and
    `hive.metastore.event.message.factory`. Take a snapshot before you change a row.
- id: hive.subsystem.materialized_view_way
  pattern: '[Mm]aterialized view'
  meaning: A materialized view is in the way.
  advice: '`SHOW MATERIALIZED VIEWS` lists them. Keep the SQL of one before you drop it: it goes before its tables.'
- id: hive.subsystem.user_may_not_write_where
  pattern: not writable by|not deleted since
  meaning: A user may not write where the table is.
  advice: >-
    The metastore checks the folder in the error, or its parent, for that user. See `hdfs dfs -getfacl PATH` and `hdfs
    groups USER`, and grant that path alone.
- id: hive.subsystem.folder_work_could_not_made
  pattern: (?:create|make) (?:\w+ ){0,2}(?:directory|dir|folder)\b|Mkdirs failed|query results cache|ParentNotDirectory
  meaning: A folder for its work could not be made.
  advice: >-
    Try to make it as the same user, and see that no part of its path is a file. One on the server's own disk is from
    `hive.exec.local.scratchdir` or `hive.downloaded.resources.dir`. In HDFS see `hive.exec.scratchdir` and
    `hive.query.results.cache.directory`. `.hive-staging` needs the right to write in the table's folder.
- id: hive.subsystem.metastore_cannot_reach_file_system
  frames: Warehouse\.get(?:Fs|DnsPath)
  meaning: The metastore cannot reach the file system of a location.
  advice: >-
    Even a DROP asks that file system. `hive --service metatool -listFSRoot` and `DESCRIBE FORMATTED` show which it is.
    Bring it back. Has it moved for good? Then take a snapshot, and try `metatool -updateLocation NEW OLD -dryRun`
    first. A DROP can delete what is in the new place.
- id: hive.subsystem.location_path_not_one_hive
  pattern: \blocation\b[^\n]{0,200}(?:should|must|has to|different file system)|URISyntaxException|[Ii]nvalid location
  meaning: A location or a path is not one that Hive takes.
  advice: >-
    Hold the path in the error against `DESCRIBE DATABASE EXTENDED`, `DESCRIBE FORMATTED` of the table,
    `hive.metastore.warehouse.dir` and `fs.defaultFS`: one of them gave it, or the statement did. Use a folder below a
    bucket, not its root. A rename moves no files to another file system, and a file's name may have no colon.
- id: hive.subsystem.files_statement_could_not_moved
  pattern: Unable to (?:rename(?! partition)|delete)|committed but not found|[Ff]ailed to (?:move|rename|delete)
  frames: FileSinkOperator\$FSPaths
  meaning: Files of a statement could not be moved, or are gone.
  advice: >-
    The NameNode's log says why it refused that path, and its audit log who deleted it. Most often two statements write
    the same table or partition, else it is a right or a quota. Some files may be there already: look before you run it
    again.
- id: hive.subsystem.task_could_not_write_hdfs
  pattern: All datanodes|replace a bad datanode|Unable to close file|Unable to create new block|BlockOutputStream
  meaning: A task could not write to HDFS.
  advice: >-
    Run `bdops hdfs check`, and read the log of the DataNode that it names. Does the statement write very many
    partitions at once? That takes the DataNodes' threads: add DISTRIBUTE BY on their columns. `bdops hive advise` says
    where that can lose rows.
- id: hive.subsystem.object_store_refused_request
  pattern: 'Service: (?:Amazon )?S3|AmazonS3Exception|AbfsRestOperation|SlowDown'
  meaning: An object store refused a request.
  advice: >-
    Go by its status: 503 and 429 are too many requests, so run fewer tasks or write fewer files. 404 is the path or the
    bucket, 301 and 400 the region or `fs.s3a.endpoint`. Did the PUT of a 0-byte object fail? That is the marker of a
    folder, which some stores refuse at their root: try a subfolder. Is the request's id null, or the store your own?
    Then a proxy may have answered: see the endpoint, and set `fs.s3a.path.style.access=true`.
- id: hive.subsystem.class_setting_table_names
  pattern:
  - '[Ii]nstantiat\w+ (?:class|listener|driver|failure|and calling|custom)|create (?:an )?instance of'
  - '[Cc]lass (?:\S+ )?not found|Cannot find class|Error loading \w+|Illegal Hadoop Version|load shims'
  - (?:access|find) driver
  meaning: A class that a setting or a table names could not be made.
  advice: >-
    Look for the class in that server's hive-site.xml, metastore-site.xml and tez-site.xml, else in `SHOW CREATE TABLE`.
    Is it spelt right, and its jar in `lib`, made for these versions of Hive and Hadoop? A standalone metastore has no
    classes of `hive.ql`. Is it there? Then it failed itself: read the lines before. HiveServer2 and the metastore each
    need a table's jars, in `lib` or by `HIVE_AUX_JARS_PATH`.
- id: hive.subsystem.call_answer_do_not_fit
  pattern: out of sequence response|Required field '\w+' (?:is unset|was not)|Frame size \(|Unrecognized (?:type|Thr)
  meaning: A call and its answer do not fit together in Thrift.
  advice: >-
    `out of sequence`: threads share a client, or it was used again after a timeout, so connect anew. From Beeline, on a
    large result, it can hide that Beeline's heap ran out: try `--incremental=true`. `Required field`: compare the
    versions of client and server. `Frame size`: something speaks another protocol to that port, such as HTTP or TLS.
- id: hive.subsystem.statement_cancelled
  pattern: (?:[Qq]uery|driver) (?:was|has been) cancelled|Illegal Operation state transition from C
  meaning: The statement was cancelled.
  advice: >-
    HiveServer2's log has its id, and just before that who asked: its client, KILL QUERY, a timeout, or the end of its
    connection (`hive.server2.close.session.on.disconnect`).
- id: hive.subsystem.shortcut_plan_failed_can_turned
  pattern: dynamic partition pruning|Wrong value class|[Bb]loom ?[Ff]ilter|deserialize reduce input
  frames: DynamicPartitionPruner|DynamicValue|\.sarg\.|FilterPredicate|TopN
  meaning: A shortcut of the plan failed, and can be turned off.
  advice: >-
    Set one to false for this statement. Pruning: `hive.tez.dynamic.partition.pruning`. Bloom filters:
    `hive.tez.dynamic.semijoin.reduction`. A filter's value: `hive.optimize.index.filter`. TopN:
    `hive.optimize.topnkey`. Reduce input: `hive.vectorized.execution.enabled`. Do both sides of each comparison or
    UNION have the same type? A CAST may help too.
- id: hive.subsystem.load_data_may_not_move
  pattern: Load Data failed for
  meaning: LOAD DATA may not move that file.
  advice: Give the file to the owner that the error names, or INSERT from an external table over its folder.
- id: hive.subsystem.database_kept_elsewhere_refused
  pattern: REMOTE database|remote datasource
  frames: \.dataconnector\.
  meaning: A database that is kept elsewhere refused, or is not reached.
  advice: 'Hive only reads those. `DESCRIBE CONNECTOR` shows the address: try it from the metastore''s host.'
- id: hive.subsystem.log_statement_could_not_read
  pattern: '[Oo]peration log'
  frames: \.OperationLog\b
  meaning: The log of a statement could not be read or written.
  advice: Look at owner and room of `hive.server2.logging.operation.log.location`, and whether something cleans it.
- id: hive.subsystem.codec_not_known
  pattern: '[Cc]ompression codec|codec class'
  meaning: A codec is not known.
  advice: Look for its name in `SET -v` and in the table's properties. If it is spelt right, the tasks lack its jar.
- id: hive.subsystem.merge_small_files_failed
  pattern: FileMergeOperator
  frames: FileMergeOperator|\.io\.merge\.|MergeFile
  meaning: The merge of small files failed.
  advice: >-
    Look in the folder for a file that is empty, or of another format or schema. An insert does without the merge after
    `SET hive.merge.tezfiles=false` (`hive.merge.mapfiles` and `.mapredfiles` for MapReduce). After a CONCATENATE that
    failed, count the rows before you run it again.
- id: hive.subsystem.statistics_column_could_not_computed
  frames: \.GenericUDAFComputeStats\b
  meaning: The statistics of a column could not be computed.
  advice: >-
    Run it with `SET hive.map.aggr=false`. An INSERT does without them after `SET hive.stats.column.autogather=false`.
- id: hive.subsystem.function_failed_row
  frames: \.ql\.udf\.
  meaning: A function failed on a row.
  advice: The stack names the function. Look for a value that it cannot take, such as NULL or another format.
- id: hive.subsystem.join_failed_task
  pattern: nextKeyWritables|from MapJoinOperator|Async Initialization failed|hash ?table
  frames: JoinOperator|\.exec\.persistence\.|HashTableLoader
  meaning: A join failed in a task.
  advice: >-
    EXPLAIN shows the kind of join. Try another: `SET hive.auto.convert.sortmerge.join=false` for a merge join,
    `hive.auto.convert.join=false` for a map join. Files that are not sorted as their table says do it too. For a
    NullPointerException in `mergeJoinComputeKeys`, set `tez.am.container.reuse.enabled=false`.
- id: hive.subsystem.statement_does_not_know_which
  pattern: ValidWriteIdList|ValidTxnList|valid\.(?:writeids|txns)
  meaning: A statement does not know which writes of a table it may read.
  advice: >-
    Is it read past HiveServer2, or without DbTxnManager as `hive.txn.manager`? Then read it through one with that. Else
    it is a bug of this plan: try without views, and with `SET hive.cbo.enable=false`. Without the optimizer, NOT IN
    (SELECT ...) and a text that is compared with a number can lose rows.
- id: hive.subsystem.table_files_later_writes
  pattern: greater than the maximum allocated
  meaning: A table's files have later writes than the metastore knows.
  advice: >-
    Was the metastore's database restored, or the folder copied from elsewhere? Stop writes to the table, and copy its
    folder before anything else. Delete no delta.
- id: hive.subsystem.lock_transaction_not_state_call
  pattern: 'txnid:\d|(?<!,highest)[Ww]rite ?I[Dd]|acquire lock|\btxns?\b|lockid:'
  frames: \.metastore\.txn\.(?!TxnUtils)|\.ql\.lockmgr\.|DriverTxnHandler
  unless: Metastore Thrift Server threw|\.startMetaStore\b
  meaning: A lock or a transaction is not in the state that the call needs.
  advice: >-
    `SHOW TRANSACTIONS` and `SHOW LOCKS` show it now, and the metastore's log has its id: was it aborted, or is another
    ahead? Do threads share a connection? Give each its own. If it is always one table, run `schematool -dbType TYPE
    -validate`. Delete no rows by hand.
- id: hive.subsystem.rows_files_do_not_fit
  pattern: \b[Bb]ucket(?:Num|Map|Id|s\b| count| number)
  meaning: Rows or files do not fit the table's buckets.
  advice: >-
    Compare `Num Buckets` and `bucketing_version` in `DESCRIBE FORMATTED` of table and partition with the files. Do they
    fit, and does a write fail? Then try it with `SET hive.optimize.sort.dynamic.partition.threshold=-1`.
- id: hive.subsystem.table_partition_database_name_there
  pattern: AlreadyExistsException|(?:[Tt]able|[Pp]artition|[Dd]atabase) (?:\S+ )?already exists
  meaning: A table, a partition or a database of that name is there already.
  advice: >-
    Did an earlier try make it, also one that timed out? Look at it with DESCRIBE, then use IF NOT EXISTS. That keeps
    the old one, and ignores new columns or a new LOCATION. Was only its folder deleted? The metastore still has it
    then: `bdops hive tables TABLE --problems --files` lists such partitions.
- id: hive.subsystem.partition_name_does_not_fit
  pattern: '[Pp]artition (?:spec|name|val|column|key)|Expected \d+ components|Too many partitions for|Invalid partit'
  meaning: A partition's name does not fit the keys of its table.
  advice: >-
    Hold it against the keys in `DESCRIBE FORMATTED`, and against `SHOW PARTITIONS`: each key needs a value, in their
    order. Look there for names that differ only in case or in how a value is written.
- id: hive.subsystem.statistics_table_could_not_read
  pattern: \b[Ss]tat(?:s|istics)\b
  frames: \.ql\.stats\.|\.columnstats\.
  meaning: The statistics of a table could not be read or stored.
  advice: >-
    Was a column's type changed? ANALYZE TABLE ... COMPUTE STATISTICS FOR COLUMNS makes them anew. Until then, `SET
    hive.stats.fetch.column.stats=false` and `hive.stats.column.autogather=false`. Does another engine write them? It
    may send what this metastore cannot take, as an empty list: upgrade one of the two, or have it write none (Trino:
    `hive.collect-column-statistics-on-write=false`). The rows of an INSERT may be there: look before you run it again.
- id: hive.subsystem.table_ser_de_format
  pattern: from serde|(?:Parquet|Avro|ORC) does not support|(?:Input|Output)Format class|Invalid data type
  frames: \.ql\.io\.(?:orc|parquet|avro|protobuf)\.|\.serde2\.|\.apache\.(?:orc|parquet|avro)\.
  meaning: A table's SerDe or format does not take its columns or files.
  advice: >-
    Hold SerDe and types in `SHOW CREATE TABLE` against the file, which the task's log names after `Processing split`:
    `hive --orcfiledump` or `parquet-tools schema`. Does that fail too? Then it is damaged. Else see that this Hive has
    that SerDe's jar, and is not older than the file's writer.
- id: hive.subsystem.hook_around_statement_failed
  pattern: invoking \w+ ?Hooks
  frames: \.HookRunner\.|\.ql\.hooks\.|\.atlas\.
  outer: true
  meaning: A hook around the statement failed.
  advice: >-
    Look for its class in `hive.exec.pre.hooks`, `.post.hooks` and `hive.exec.driver.run.hooks` of HiveServer2. Start
    what it calls, or take it out. After a post hook the work may be done: look before you run it again.
- id: hive.subsystem.hive_check_rights_failed_refused
  pattern:
  - ADMIN role|[Nn]o privilege|authorization policy|is already granted|No grant|not implemented in \w+Authorizer
  - '[Rr]ole \S+ (?:does not|already)'
  frames: \.security\.authorization\.|\.ranger\.authorization\.
  meaning: Hive's check of rights failed or refused.
  advice: >-
    `hive.security.authorization.manager` says who decides, in a metastore
    `hive.security.metastore.authorization.manager`. For Hive's own rules see `SHOW CURRENT ROLES` and `SHOW GRANT`; an
    administrator needs `SET ROLE ADMIN`. Ranger's plugin must be made for this Hive, and HiveServer2's log says whether
    it got its policies.
- id: hive.subsystem.value_settings_not_one_hive
  pattern: '[Tt]ime unit|Invalid (?:size unit|value (?:for|of))'
  frames: \.conf\.(?:HiveConf|MetastoreConf|Configuration|Validator)|SchemaInfoFactory
  meaning: A value in its settings is not one that Hive takes.
  advice: >-
    The first call below `Conf` in the stack says which setting is read. Compare hive-site.xml or metastore-site.xml
    with the last that worked: look for a missing unit, a blank, or another vendor's class.
- id: hive.subsystem.step_query
  frames: \.ql\.exec\.(\w+\.)*(?!(Vector)?MapOp)\w+Operator\b
  requires: Vertex failed
  name: a step of the query
  advice: >-
    EXPLAIN shows that step in the vertex that failed. Try `SET hive.vectorized.execution.enabled=false`, and then
    `hive.cbo.enable=false`: if another plan works, it is a bug of this release. If not, look at the types and the NULLs
    of the columns that the step uses. Without the optimizer, NOT IN (SELECT ...) and a text that is compared with a
    number can lose rows.
- id: hive.subsystem.metastore_failed_started_compare_hive
  weak_pattern: Metastore Thrift Server threw|\.startMetaStore\b
  advice: >-
    The metastore failed while it started. Compare its hive-site.xml, metastore-site.xml and `lib` with those of its
    last good start, and run `schematool -dbType TYPE -info`, which tries its database.
- id: hive.subsystem.metastore_refused_call_go_words
  weak_pattern: Exception\(message:(?!null|\)|Got exception|[\w.]+(Exception|Error))
  advice: >-
    The metastore has refused a call: go by the words after `message:`. In its log the audit line before them names the
    call, the table and the client.
- id: hive.subsystem.metastore_failed_call_stack_own
  weak_pattern: 'Exception\(message:'
  unless: HMSHandler
  advice: 'The metastore failed at a call. The stack is in its own log, at that time: give it to `bdops hive log`.'

subsystem_notes:
- id: hive.note.host_task_which_yarn_logs
  tag: group_1
  pattern:
  - No space left|Read-only file system|Input/output error|Connection refused|NoRouteToHost|OutOf\w*MemoryError
  - UnsatisfiedLink
  requires: Vertex failed
  advice: It is the host of that task, which `yarn logs -applicationId ID` names.
- id: hive.note.rows_may_there_already_look
  tag: group_2
  pattern: MoveTask|StatsTask\W+\w
  advice: 'Its rows may be there already: look before you run it again.'
