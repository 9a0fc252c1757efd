# Log rules for Hive. bdops/logs/rules.py describes the format.

fragments:
  NO_CBO: Without the optimizer, NOT IN (SELECT ...) and comparisons of a string with a number can lose rows
  DISTRIBUTED: >-
    Check the new statement with `bdops hive advise`: DISTRIBUTE BY turns off the optimizer, which can lose rows
  PING: '^.{0,80}HiveServer2-\w+-Pool: Thread-\d+-SendThread.{0,200}Got ping response for session ?id: '
  CODE: 'return code -?\d+ from [\w.]*?'
  BUG: '(?:(?:NullPointer|ClassCast|IndexOutOfBounds|IllegalState|UnsupportedOperation)Exception|AssertionError)'
  STEP: '(?:MetadataOnly|NullScan|ConstantPropagate|SharedWork|ReduceSinkDeDuplication|ConvertJoinMapJoin)'
  # What precedes the name of a missing class, which may use dots or slashes.
  NO_CLASS: '(?:ClassNotFoundException|NoClassDefFoundError|Cannot validate serde) ?:? (?:Class )?'
  # For a wrapper exception: the database's own reason does not follow.
  NO_REASON: '(?![\s\S]{0,4000}?(?:Incorrect string value|Data too long|value too long))'
  # The rest of a line and the stack trace below it.
  TRACE: '[^\n]*(?:\n(?=[ \t]|Caused by: |[\w.$]*(?:Exception|Error))[^\n]*)*'

# Why a process exits, most certain first.
fatal:
- id: hive.schema_version_missing
  contains: [Version information not found in metastore, Hive metastore database is not initialized]
  meaning: The metastore database has no Hive tables, or no version row.
  advice: >-
    Check `javax.jdo.option.ConnectionURL`: a process that finds no hive-site.xml uses an empty Derby. For a new Hive,
    `schematool -dbType TYPE -initSchema` creates the tables. If TBLS has rows, only the VERSION row may be missing:
    take a snapshot and restore that row. Restore a snapshot only if the tables are gone. A warning with `recording the
    schema version` is not fatal, and is normal for a local Spark with a new Derby.
  source: https://github.com/sairamkrish/trino-superset-demo/issues/1
  examples:
  - MetaException(message:Version information not found in metastore.)
- id: hive.schema_version_mismatch
  contains: [does not match metastore's schema version, Metastore schema version is not compatible]
  meaning: The database's schema version is not the one that this Hive needs.
  advice: >-
    If the first version in the message is lower, this program is the old side, like Spark with its bundled Hive: leave
    the database alone, and give the program `hive.metastore.uris` or newer jars. If this Hive used the database before,
    with no restore or URL change since, an old client such as Spark probably overwrote the VERSION row; VERSION_COMMENT
    may name its host. Stop that client, reset the row, and do not upgrade. `schematool -info` only prints that row.
    Otherwise check that `javax.jdo.option.ConnectionURL` is the intended database, and take a snapshot (`bdops hive
    snapshot create`) before `schematool -upgradeSchema`.
  source: https://community.mapr.com/community/exchange/blog/2017/06/19/handling-hive-metastore-db-table-version-inconsistency-when-hive-client-uses-embedded-metastore
  examples:
  - Hive Schema version 2.1.0 does not match metastore's schema version 1.2.0
- id: hive.schematool_bad_options
  contains: ['SchemaTool:Parsing failed']
  meaning: '`schematool` rejects its options.'
  advice: >-
    Nothing was changed. `-initOrUpgradeSchema` was added in Hive 4. On older versions, use `-initSchema` for an empty
    database, or take a snapshot and use `-upgradeSchema`. `-help` lists this release's options.
- id: hive.schematool_sql_rejected
  contains: ['(state=42000,code=1064)', '(state=42601,code=0)']
  meaning: The database rejects the SQL of a `schematool` script.
  advice: >-
    Check that `-dbType` matches the database. If it does, the database may be too old or too new for the script: MySQL
    5.7 needs `CHANGE` instead of `RENAME COLUMN`. Edit that statement, or use a supported database version. After a
    failed upgrade, do not start a metastore: restore the earlier snapshot into a new database, and upgrade that.
- id: hive.schema_upgrade_failed
  contains: [Upgrade FAILED! Metastore state would be inconsistent]
  meaning: A schema upgrade stopped halfway.
  advice: >-
    The preceding `Error:` names the statement. Do not start a metastore on a half-upgraded schema: restore the earlier
    snapshot into a new database, fix the cause there, and rerun `schematool -upgradeSchema -verbose`.
  source: https://github.com/apache/hive/pull/3863
  examples:
  - 'HiveMetaException: Upgrade FAILED! Metastore state would be inconsistent !!'
- id: hive.multiple_schema_versions
  contains: [Multiple versions were found in metastore, Metastore contains multiple versions]
  meaning: The metastore database records more than one schema version.
  advice: >-
    Take a snapshot. In the VERSION table, keep only the row that matches the schema. An old client may have written the
    others: enable `hive.metastore.schema.verification` everywhere.
  examples:
  - 'HiveMetaException: Multiple versions were found in metastore.'
- id: hive.pg_hba_entry_missing
  contains: [no pg_hba.conf entry for host]
  also_while_running: true
  meaning: PostgreSQL has no pg_hba.conf rule for this connection.
  advice: >-
    Add a line for that host, user and database to pg_hba.conf, and reload PostgreSQL. If a line exists, check whether
    it requires TLS.
  examples:
  - 'PSQLException: FATAL: no pg_hba.conf entry for host "192.0.2.1", user "hive"'
- id: hive.postgres_ident_failed
  contains: [Ident authentication failed for user, Peer authentication failed for user]
  meaning: PostgreSQL uses ident or peer authentication instead of a password.
  advice: >-
    In pg_hba.conf, add a `scram-sha-256` or `md5` line for that user, database and host above the `ident` or `peer`
    line. Then reload PostgreSQL.
  examples:
  - "HiveMetaException: Failed to get schema version.\nUnderlying cause: PSQLException : FATAL: Ident authentication failed for user \"hive\""
- id: hive.mysql_password_expired
  contains: [Your password has expired. To log in]
  also_while_running: true
  meaning: The MySQL password has expired.
  advice: >-
    Set a new one with `ALTER USER`, put it in each metastore's `javax.jdo.option.ConnectionPassword`, and restart them
    one by one. `default_password_lifetime` sets when it expires again.
  examples:
  - "Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient\nCaused by: SQLException: Your password has expired. To log in you must change it using a client that supports expired passwords."
- id: hive.mysql_host_blocked
  contains: [is blocked because of many connection errors]
  also_while_running: true
  meaning: MySQL has blocked this host.
  advice: >-
    `mysqladmin flush-hosts` unblocks it. Port probes that do not log in count as connection errors: stop them, or raise
    `max_connect_errors`.
  examples:
  - 'SQLException: Host ''h'' is blocked because of many connection errors'
- id: hive.public_key_retrieval_not_allowed
  contains: [Public Key Retrieval is not allowed]
  meaning: MySQL accepts the password only over a secure connection.
  advice: >-
    Enable TLS in `javax.jdo.option.ConnectionURL`, or give the driver the server's key with `serverRSAPublicKeyFile`.
  examples:
  - 'SQLNonTransientConnectionException: Public Key Retrieval is not allowed'
- id: hive.database_privilege_missing
  contains: [Access denied for user, command denied to user, is not allowed to connect to this, permission denied for]
  pattern:
  - Access denied for user \S+ to database
  - command denied to user
  - is not allowed to connect to this (?:MySQL|MariaDB) server
  - permission denied for (?:table|relation|sequence|schema|database)
  also_while_running: true
  meaning: The database user lacks a privilege.
  advice: >-
    Grant the metastore's user all privileges on its database; in MySQL, from each metastore host. A dump contains no
    users, and restored tables may belong to whoever ran the restore. PostgreSQL 15 and later also need CREATE on the
    `public` schema.
  examples:
  - Access denied for user 'hive'@'%' to database 'metastore'
- id: hive.database_login_failed
  contains:
  - password authentication failed for user
  - Access denied for user
  - 'SQLServerException: Login failed for user'
  - 'FATAL: role "'
  also_while_running: true
  meaning: The database rejects the login.
  advice: >-
    Correct `javax.jdo.option.ConnectionUserName` and `ConnectionPassword`, then start the server. A password in
    `hadoop.security.credential.provider.path` overrides the XML. If they are right, the user may be missing: MySQL
    accounts are per host, so `SHOW GRANTS FOR 'USER'@'HOST'` must match the host in the error, or `%`.
  source: https://github.com/clemlabprojects/ambari/issues/5
  examples:
  - 'SQLException : Access denied for user ''hive''@''node1'' (using password: YES)'
- id: hive.database_unreachable
  contains:
  - Check that the hostname and port are correct and that the postmaster
  - Communications link failure
  - Can't connect to MySQL server on
  - Could not connect to address=(host=
  - The driver has not received any packets
  - The Network Adapter could not establish
  - The TCP/IP connection to the host
  meaning: The metastore cannot reach its database.
  advice: >-
    Test the host and port in `javax.jdo.option.ConnectionURL` from the metastore's host. Start the database, and any
    proxy in front of it, if they are down. If it responds, look for a TLS error below: an old driver or database may
    share no TLS version with Java.
  examples:
  - "Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient\nCaused by: SQLRecoverableException: IO Error: The Network Adapter could not establish the connection"
- id: hive.jdbc_driver_missing
  contains: [was not found in the CLASSPATH, Failed to load driver, ClassNotFoundException, NoClassDefFoundError]
  pattern:
  - was not found in the CLASSPATH
  - Failed to load driver(?!\s+Underlying cause[^\n]*ClassNotFound)(?![^\n]*HiveDriver)
  - 'Underlying cause: \S*ClassNotFoundException : \S*Driver'
  - '{NO_CLASS}(?:com\.mysql|org\.(?:mariadb|postgresql)|oracle\.jdbc|com\.microsoft\.sqlserver)[\w.]*Driver\b'
  meaning: The JDBC driver for the database is missing.
  advice: >-
    Put the driver jar in Hive's `lib`, or in that of the program that logged this. If it is there, check with `ls -lL`
    for a dead link or an unreadable file. Otherwise check `javax.jdo.option.ConnectionDriverName` for a stray character
    or space. Connector/J 5 does not have `com.mysql.cj.jdbc.Driver`.
  source: https://github.com/bloomberg/chef-bach/issues/971
  examples:
  - "org.apache.hadoop.hive.metastore.HiveMetaException: Failed to load driver\nUnderlying cause: java.lang.ClassNotFoundException : com.mysql.jdbc.Driver"
- id: hive.derby_in_use
  contains: [Another instance of Derby may have already booted]
  meaning: The process uses an embedded Derby that another process has open.
  advice: >-
    Derby is the default, so check that the process finds its hive-site.xml. Give a client or HiveServer2
    `hive.metastore.uris`, and give a metastore a database server.
  examples:
  - 'ERROR XSDB6: Another instance of Derby may have already booted the database'
- id: hive.derby_incomplete
  contains: ['ERROR XBM0A: ', 'ERROR XBM0J: ']
  meaning: The process uses an embedded Derby whose directory holds no complete database.
  advice: >-
    Derby is the default, so check that the process finds a hive-site.xml with `hive.metastore.uris` or a database
    server. If Derby is intended, move the directory in the error aside (do not delete it) and restore a backup there.
    If it never had tables, run `schematool -dbType derby -initSchema`.
  examples:
  - "ERROR XJ041: Failed to create database 'metastore_db', see the next exception for details.\nERROR XBM0J: Directory /a/metastore_db already exists."
- id: hive.derby_create_failed
  contains: ['ERROR XBM0H: ', 'ERROR XJ041: ', ''', see the next exception for details']
  pattern:
  - 'ERROR (?:XBM0H|XJ041): '
  - Failed to create database '[^']+', see the next exception
  meaning: The process cannot create an embedded Derby.
  advice: >-
    Derby is the default, so check that the process finds its hive-site.xml (`HIVE_CONF_DIR`, also under a scheduler or
    `sudo`). Give a client or HiveServer2 `hive.metastore.uris`, and give a metastore a database server. Write access
    there would only give it its own empty catalog. If Derby is intended, set a writable directory in
    `javax.jdo.option.ConnectionURL`.
  examples:
  - "\tERROR XBM0H: Directory /tmp/jobs/7/metastore_db cannot be created."
- id: hive.hadoop_too_new
  contains: [Unrecognized Hadoop major version number]
  meaning: This Hive is too old for its Hadoop version.
  advice: 'Use a matching Hive: 3 or later for Hadoop 3. In Spark or another client, this means the bundled Hive.'
- id: hive.guava_conflict
  contains: [com.google.common.base.Preconditions.checkArgument]
  pattern: 'NoSuchMethodError: [^\n]{0,8}com\.google\.common\.base\.Preconditions\.checkArgument'
  meaning: Hive and Hadoop ship different Guava versions.
  advice: >-
    Replace the Guava jar in Hive's `lib` with the newer one from Hadoop's `share/hadoop/common/lib`. If another program
    uses Hive's jars, check its classpath: `hive-exec` also bundles Guava. For the Tez ApplicationMaster and tasks,
    check the archive in `tez.lib.uris`.
  examples:
  - 'java.lang.NoSuchMethodError: com.google.common.base.Preconditions.checkArgument(Z)V'
- id: hive.java_unsupported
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
  meaning: This Hive does not support the Java version.
  advice: >-
    Set `JAVA_HOME` in hadoop-env.sh and hive-env.sh to the release's Java version: 8 up to Hive 4.0, 17 for 4.1, 21 for
    4.2. If the error names a driver or function class, that jar was built for a newer Java.
  examples:
  - 'RuntimeException: NoSuchFieldException: parentOffset'
- id: hive.client_needs_java_8
  contains: ['[Ljava.net.URI;']
  pattern: (?:ClassCastException|cannot be cast to)[^\n]{0,80}?\[Ljava\.net\.URI;
  meaning: The metastore client is too old for Java versions after 8.
  advice: >-
    The metastore is not at fault. Run the client on Java 8, or give it newer Hive jars with the fix for HIVE-21508.
  examples:
  - 'MetaException(message:Got exception: java.lang.ClassCastException [Ljava.lang.Object; incompatible with [Ljava.net.URI;)'
- id: hive.expression_proxy_missing
  contains: [Error loading PartitionExpressionProxy, JDOPersistenceManagerFactory was not found]
  meaning: The metastore lacks a class from the full Hive distribution.
  advice: >-
    A client such as Spark or Flink without `hive.metastore.uris` tries to run its own metastore: give it the address. A
    server needs the DataNucleus and hive-exec jars. Without hive-exec, set `metastore.expression.proxy` to
    `org.apache.hadoop.hive.metastore.DefaultPartitionExpressionProxy`; Hive's own partition filters then fail.
  examples:
  - 'javax.jdo.JDOFatalUserException: Class org.datanucleus.api.jdo.JDOPersistenceManagerFactory was not found.'
- id: hive.config_xml_invalid
  contains: [error parsing conf, com.ctc.wstx.exc.Wstx, '-site.xml; lineNumber']
  meaning: A configuration file is not valid XML.
  advice: >-
    The preceding lines name the file, and `xmllint --noout FILE` shows the position. If the file is empty, copy it from
    another host. Write `&` in a URL as `&amp;`. If hive-site.xml is a copy of the template, keep only the settings you
    changed.
  examples:
  - 'RuntimeException: org.xml.sax.SAXParseException; systemId: file:/opt/hive/conf/hive-site.xml; lineNumber: 2'
- id: hive.unexpanded_path_variable
  contains: ['Relative path in absolute URI: ${']
  meaning: A configured path contains an unexpanded variable.
  advice: >-
    Replace `${system:java.io.tmpdir}` and `${system:user.name}` in hive-site.xml with real directories, or remove those
    settings. They come from copying the template.
# When Java does not start, the script also reports that it cannot determine the Hadoop version.
- include: jvm.heap_too_small
  examples:
  - Too small initial heap
- include: jvm.cgroups_unreadable
- include: jvm.invalid_option
  also_contains:
  - Invalid maximum heap size
  - Invalid initial heap size
  - Initial heap size set to a larger value
  - Could not reserve enough space for
  advice: >-
    Fix the option in `HADOOP_CLIENT_OPTS`, `HADOOP_OPTS` or `HADOOP_HEAPSIZE` in hive-env.sh or hadoop-env.sh. Check it
    against `java -version`, and the heap size against the host's memory.
  examples:
  - "Unable to determine Hadoop version information.\nInvalid maximum heap size: -Xmx2gb"
- id: hive.java_option_without_dash
  contains: [Could not find or load main class X, Could not find or load main class D]
  pattern: Could not find or load main class (?:X(?:m[xsn]|ss|X:|log)|D[a-z]\w*\.[\w.]+=)
  meaning: A Java option lost its `-`, so Java treats it as a class name.
  advice: >-
    Find the word from the error in `HADOOP_CLIENT_OPTS` and `HADOOP_OPTS` in hive-env.sh and hadoop-env.sh, and restore
    the `-`.
  examples:
  - 'Error: Could not find or load main class Xmx2048M'
- id: hive.cannot_find_installation
  contains:
  - Cannot find hadoop installation
  - Unable to determine Hadoop version information
  - Missing Hive Execution Jar
  meaning: The start script cannot find Hadoop or Hive's jars.
  advice: >-
    Set `HADOOP_HOME` and `HIVE_HOME` in hive-env.sh. As the service user, `hadoop version` must work and print nothing
    before the version.
- id: hive.already_running
  contains: [running as process]
  pattern: HiveServer2 running as process
  meaning: The start script thinks the server is already running.
  advice: >-
    `ps -fp PID` shows what that process is. A HiveServer2 without an open port is retrying its startup: its log says
    why. If it is another program, remove the stale hiveserver2.pid.
- id: hive.metastore_database_missing
  contains: [Unknown database ', 'FATAL: database "']
  pattern:
  - (?:SQL\w*Exception|Exception\) ?|cause)[^\n]*Unknown database '
  - 'FATAL: database "[^"\n]+" does not exist'
  meaning: The configured database does not exist.
  advice: >-
    Compare `javax.jdo.option.ConnectionURL` with the databases on that server. For a new Hive, create the database,
    then run `schematool -dbType TYPE -initSchema`. If the database existed before, restore a snapshot.
- id: hive.schematool_on_derby
  contains: [FUNCTION 'NUCLEUS_ASCII' already exists, 'state=42X01,code=30000']
  meaning: '`schematool` is using Derby because it did not find the database settings.'
  advice: >-
    Check the `Metastore connection URL` that it prints. If Derby is not intended, put hive-site.xml in Hive's `conf`
    and pass the matching `-dbType`. If Derby is intended and has your tables, it needs no `-initSchema`. Only if it
    never had any is `metastore_db` half created: move that directory aside and keep it.
- id: hive.schematool_unknown_version
  contains: [Unknown version specified for, No upgrade path found]
  meaning: '`schematool` has no script for this version.'
  advice: >-
    Compare the VERSION table with the scripts in `scripts/metastore/upgrade`. Vendor versions use other names, and an
    older Hive does not know newer schemas. Take a snapshot, then use the `schematool` of the target release.
- id: hive.database_time_zone_missing
  contains: [Builder.setTimeZone, at com.mysql.cj.result.]
  pattern: Builder\.setTimeZone[^\n]*\n(?:[^\n]*\n){0,5}?[ \t]*at com\.mysql\.
  meaning: The database reports no time zone to the JDBC driver.
  advice: >-
    Run `SELECT @@time_zone` there, and add `serverTimezone` with the database's zone to
    `javax.jdo.option.ConnectionURL`.
- id: hive.jdbc_url_rejected
  contains:
  - No suitable driver found for jdbc:mysql
  - No suitable driver found for jdbc:postgres
  - No suitable driver found for jdbc:mariadb
  - is unrecognized or represents more than one time zone
  - claims to not accept jdbcUrl
  - The connection property '
  meaning: The JDBC driver rejects the URL or the database's time zone.
  advice: >-
    Compare `javax.jdo.option.ConnectionURL` with `ConnectionDriverName` and the jar in `lib`. For a time zone error,
    add `serverTimezone=UTC`, or the database's zone, to the URL. In XML, join MySQL options with `&amp;`.
  examples:
  - "Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient\nCaused by: SQLException: The connection property 'useSSL' only accepts values"
- id: hive.user_without_name
  contains: ['invalid null input: name']
  meaning: The process's user ID has no name, as in a container.
  advice: >-
    Kerberos is not at fault. Run `id` there: /etc/passwd needs a line for that ID. Add one, or run as a user that
    exists in the image (`runAsUser` in Kubernetes).
  examples:
  - 'org.apache.hadoop.security.KerberosAuthException: failure to login: using ticket cache file: FILE:/krb/krb5cc javax.security.auth.login.LoginException: java.lang.NullPointerException: invalid null input: name'
- id: hive.cannot_get_kerberos_realm
  contains: [Can't get Kerberos realm, Cannot locate default realm]
  meaning: Java cannot find a Kerberos realm.
  advice: >-
    The process must be able to read a krb5.conf with `default_realm`. If it is not /etc/krb5.conf, set
    `-Djava.security.krb5.conf=FILE`, also under a scheduler or in a container.
  examples:
  - 'Exception in thread "main" java.lang.IllegalArgumentException: Can''t get Kerberos realm'
- id: hive.message_stream_modified
  contains: [Message stream modified (41)]
  meaning: Java rejects the KDC's reply, although `kinit` may accept it.
  advice: >-
    The usual cause is `renew_lifetime` in krb5.conf. Give the process a copy without that line
    (`-Djava.security.krb5.conf=FILE`) and restart it. Otherwise check that the realm's case matches the KDC's.
  examples:
  - 'Query 20220301_110357_00000_i7qjh failed: java.lang.RuntimeException: javax.security.auth.login.LoginException: Message stream modified (41)'
- id: hive.not_a_service_principal
  contains: [Kerberos principal should have 3 parts]
  meaning: Kerberos is enabled, but the principal is not a service principal.
  advice: >-
    If the error ends with a bare user name, the process has not logged in: its core-site.xml needs
    `hadoop.security.authentication=kerberos`. Otherwise write the principal as `hive/_HOST@REALM`, and test it with
    `kinit -kt KEYTAB PRINCIPAL`.
  examples:
  - 'ERROR [main] metastore.HiveMetaStore: org.apache.thrift.transport.TTransportException: Kerberos principal should have 3 parts: hadoop'
- include: kerberos.keytab_login_failed
  also_contains: [Login failure for, 'failure to login: for principal']
# These causes mean that a metastore was reached, and the log entry of that failure says more.
- id: hive.metastore_unreachable
  contains: [Could not connect to meta store using any of the URIs provided]
  pattern: meta store using any of the URIs provided(?!.*(?:IO error acquiring password|No common protection layer|PKIX path|GSS initiate failed))
  meaning: No metastore is reachable.
  advice: >-
    `bdops hive status` shows which metastores are serving. If one is, read `Most recent failure`: a refused connection
    or unknown host means a wrong `hive.metastore.uris`, and a timeout means a firewall or a saturated metastore. If
    connections were refused after working, the metastore was down then: read its log from before its last start. A
    client that leaks connections can bring it down: `ss -tn` on its host shows whose they are. If none is serving,
    start one with `hive --service metastore`. If it exits again, pass its log to `bdops hive log`.
  examples:
  - Could not connect to meta store using any of the URIs provided.
- id: hive.hue_session_limit
  contains: [Too many open sessions. Stop a running query before starting a new one]
  meaning: Hue's own per-user session limit is reached; this is not a Hive limit.
  advice: >-
    Hue checks its own records against `max_number_of_sessions` under `[beeswax]` in hue.ini. If `bdops hive queries`
    shows statements of that user, let them finish or raise the limit. Otherwise the records are stale: close that
    user's sessions in Hue. Restarting Hive does not clear them.
  source: https://github.com/cloudera/hue/issues/2650
  examples:
  - Too many open sessions. Stop a running query before starting a new one
- id: hive.event_poll_failed
  contains: [Error initializing notification event poll]
  meaning: HiveServer2 cannot read the metastore's events.
  advice: >-
    Usually its user is not allowed to, which the metastore's log confirms. Set `hadoop.proxyuser.USER.hosts` and
    `.groups` for that user in the metastore's core-site.xml, and restart the metastore. If that log shows nothing, the
    metastore may be down or unreachable: check `bdops hive status` and `hive.metastore.uris`.
  source: https://github.com/chuqbach/Big-Data-Installation/issues/2
  examples:
  - 'java.lang.RuntimeException: Error initializing notification event poll'
- id: hive.jline_conflict
  contains: [Found class jline.Terminal]
  meaning: Hive and Hadoop ship different JLine versions.
  advice: Set `HADOOP_USER_CLASSPATH_FIRST=true`, so that Hive's newer jar comes first.
- id: hive.kubernetes_port_variable
  contains: ['For input string: "tcp://']
  meaning: A Kubernetes service address was read as the port.
  advice: >-
    Kubernetes sets a variable in each pod for each service. A service named `metastore` sets `METASTORE_PORT`, which
    Hive reads as a number. Look for that value in `env`. Set `enableServiceLinks: false` on the pod, or set the
    variable to the port.
  source: https://github.com/joshuarobinson/trino-on-k8s/issues/1
  examples:
  - 'Exception in thread "main" java.lang.NumberFormatException: For input string: "tcp://192.0.2.1:9083"'
- include: os.address_not_local
  pattern: Could not create ServerSocket on address{THROWN}(?P<cause>Cannot assign requested address)
  advice: >-
    Compare `hive.server2.thrift.bind.host` or `metastore.thrift.bind.host`, and its entry in /etc/hosts, with `ip
    address`. In a cloud, use the host's private address.
  examples:
  - "ERROR thrift.ThriftCLIService: Error starting HiveServer2: could not start ThriftBinaryCLIService\norg.apache.thrift.transport.TTransportException: Could not create ServerSocket on address hs2/192.0.2.1:10000.\nCaused by: java.net.BindException: Cannot assign requested address (Bind failed)"
- include: os.port_in_use
  also_contains: [Could not create ServerSocket on address]
  advice: >-
    `ss -ltnp` on the host shows which process. Usually this service is already running and needs no second start. If it
    is another program, change one of the ports. An old HiveServer2 may still be waiting for its queries.
  examples:
  - 'org.apache.thrift.transport.TTransportException: Could not create ServerSocket on address 0.0.0.0/0.0.0.0:9083.'

# Problems of a running server, most serious first.
running:
- include: os.conntrack_full
  examples:
  - '[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet'
- include: jvm.full_gc
  examples:
  - "[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms\n[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms"
- id: hive.shuffle_out_of_heap
  contains: [error in shuffle in]
  pattern: 'error in shuffle in{THROWN}(?P<cause>OutOfMemoryError: Java heap)'
  meaning: A task ran out of heap during the shuffle.
  advice: >-
    Lower `mapreduce.reduce.shuffle.input.buffer.percent` and `.memory.limit.percent` for this statement; on Tez,
    `tez.runtime.shuffle.fetch.buffer.percent` and `tez.runtime.shuffle.memory.limit.percent`. Or give the task more
    memory: `mapreduce.reduce.memory.mb` with its `java.opts`, or `hive.tez.container.size`.
  examples:
  - "Error: Shuffle$ShuffleError: error in shuffle in fetcher#3\nCaused by: OutOfMemoryError: Java heap space"
- id: hive.sort_buffer_too_large
  contains: [MapOutputBuffer.init]
  pattern: 'OutOfMemoryError: Java heap space\s+at \S*MapOutputBuffer\.init\('
  meaning: A mapper's sort buffer does not fit in its heap.
  advice: >-
    Lower `mapreduce.task.io.sort.mb`, or raise `mapreduce.map.memory.mb` with its `java.opts`. If `LocalJobRunner` is
    in the stack trace, the job runs in the JVM of HiveServer2 or the client: raise its `-Xmx`.
- id: hive.split_generation_out_of_heap
  contains: [initializer failed]
  pattern: 'initializer failed{THROWN}(?P<cause>OutOfMemoryError: (?:Java heap|GC overhead))'
  meaning: The Tez ApplicationMaster ran out of heap while generating splits.
  advice: >-
    Raise `tez.am.resource.memory.mb`, and any `-Xmx` in `tez.am.launch.cmd-opts`, for a new session. For ORC, `SET
    hive.exec.orc.split.strategy=BI` avoids reading footers. Read fewer partitions, and check for small files with
    `bdops hive tables --problems`.
  examples:
  - 'ERROR : Vertex failed, vertexName=Map 1, diagnostics=[Vertex vertex_1 [Map 1] killed/failed due to:ROOT_INPUT_INIT_FAILURE, Vertex Input: t initializer failed, OutOfMemoryError: GC overhead limit exceeded'
# Tez repeats the error for each attempt and each cause.
- id: hive.tez_task_out_of_heap
  contains: ['Vertex failed, vertexName=', ' failed, info=[', errorMessage=Cannot recover from this error]
  pattern: 'OutOfMemoryError: (?:Java heap|GC overhead)'
  within: (?:Vertex failed, vertexName=| failed, info=\[|errorMessage=Cannot recover from this error){TRACE}
  meaning: A Tez task ran out of heap.
  advice: >-
    Raise `hive.tez.container.size` for this statement, and keep `-Xmx` in `hive.tez.java.opts` at 80% of it. The stack
    trace shows what needs the memory. `MapJoin` or `HashTable`: ANALYZE the tables, or `SET
    hive.auto.convert.join=false`. An ORC or Parquet writer: too many partitions are open, so add DISTRIBUTE BY on their
    columns. `Sorter`: lower `tez.runtime.io.sort.mb`. `getSplits`: raise `tez.am.resource.memory.mb` instead. `bdops
    hive advise` finds skewed keys and stale statistics, and warns where DISTRIBUTE BY can lose rows.
  examples:
  - 'FAILED: Execution Error, return code 2 from TezTask. Vertex failed, vertexName=Map 1, diagnostics=[Task failed, error=java.lang.OutOfMemoryError: Java heap space'
- id: hive.beeline_out_of_heap
  contains: [org.apache.hive.beeline.]
  pattern: OutOfMemoryError[^\n]*\n(?:[ \t][^\n]*\n){0,60}?\s+at org\.apache\.hive\.beeline\.(?:BufferedRows|Rows)
  meaning: '`beeline` itself ran out of heap.'
  advice: >-
    It buffers all rows to compute column widths. Pass `--incremental=true` or `--outputformat=tsv2`, or write the
    result with INSERT OVERWRITE DIRECTORY into a new folder, STORED AS ORC if values contain line breaks. Its heap is
    set in `HADOOP_CLIENT_OPTS`.
  examples:
  - "java.lang.OutOfMemoryError: Java heap space\n\tat org.apache.hive.beeline.BufferedRows.<init>(B.java:4)"
- id: hive.jdbc_client_out_of_heap
  contains: [Error in calling method FetchResults]
  pattern: 'Error in calling method FetchResults{TRACE}(?P<cause>OutOfMemoryError: (?:Java heap|GC overhead))'
  meaning: A JDBC client such as `beeline` ran out of heap while fetching rows.
  advice: >-
    The server is not at fault. Fetch fewer rows, or write the result with INSERT OVERWRITE DIRECTORY into a new folder,
    STORED AS ORC if values contain line breaks. Otherwise give the client more heap; for `beeline`, in
    `HADOOP_CLIENT_OPTS`.
- id: hive.mapreduce_task_out_of_heap
  contains: ['Error: Java heap space', 'Error: GC overhead limit exceeded']
  pattern: '(?:^|\] |Task: |: |Error running child : \S*OutOfMemory)Error: (?:Java heap space|GC overhead limit exceeded)'
  meaning: A MapReduce task ran out of heap.
  advice: >-
    Raise `mapreduce.map.memory.mb` or `mapreduce.reduce.memory.mb` for this statement, and set `-Xmx` in its
    `java.opts` to 80% of that. For a map join, `SET hive.auto.convert.join=false`. If only one reducer fails, a key is
    skewed. If it writes many ORC or Parquet partitions, each open file has a buffer: write fewer at once, and check the
    statement with `bdops hive advise`.
  examples:
  - 'FATAL [main] mapred.YarnChild: Error running child : java.lang.OutOfMemoryError: Java heap space'
- id: hive.notification_log_out_of_heap
  contains: [.cleanNotificationEvents(, .getNextNotification(]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}\.(?:cleanNotificationEvents|getNextNotification)\('
  meaning: The metastore ran out of heap while reading NOTIFICATION_LOG.
  advice: >-
    Count that table's rows. `cleanNotificationEvents` in the stack trace is the cleaner: old releases load all expired
    events at once (HIVE-19430), and newer ones load `metastore.event.db.clean.maxevents`. Lower that, or raise `-Xmx`
    until the cleanup succeeds. `getNextNotification` is a client reading events: make it request fewer at a time.
    Restart the metastore in either case. Replication and Impala read this table: do not empty it by hand.
  examples:
  - "Exception in thread \"Thread-7\" java.lang.OutOfMemoryError: Java heap space\n\tat org.apache.hadoop.hive.metastore.ObjectStore.getNextNotification(ObjectStore.java:1)"
- id: hive.fetch_task_out_of_heap
  contains: [.FetchTask.execute(]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}\.FetchTask\.execute\('
  meaning: HiveServer2 ran out of heap while buffering all rows of a SELECT.
  advice: >-
    With `hive.fetch.task.caching`, Hive 4 holds all rows of a SELECT that starts no task, and small files can expand to
    many GB (HIVE-29632). Add a LIMIT, or `SET hive.fetch.task.conversion=none`. Disable the caching only where no
    transactional table is read: it keeps the cleaner from deleting files under a reader. Restart the server.
  examples:
  - "java.lang.OutOfMemoryError: Java heap space\n\tat org.apache.hadoop.hive.ql.exec.FetchTask.execute(A.java:1)"
- id: hive.partition_fetch_out_of_heap
  contains: [Client.recv_get_partitions]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}Client\.recv_get_partitions'
  meaning: A client ran out of heap while fetching partitions from the metastore.
  advice: >-
    This is the caller's heap, not the metastore's: the CLI, the Spark driver or HiveServer2. Read fewer partitions, or
    raise the caller's `-Xmx` (for the CLI, in `HADOOP_CLIENT_OPTS`). Restart a HiveServer2 after this error.
- id: hive.query_plan_out_of_heap
  contains: [QueryPlan.toString, .serializePlan(, .serializeMapRedWork(]
  pattern: 'OutOfMemoryError: (?:Java heap space|GC overhead limit exceeded){TRACE}(?:QueryPlan\.toString|\.serialize(?:Plan|MapRedWork))\b'
  meaning: The heap filled up while a query plan was printed.
  advice: >-
    The plan is very large, as with thousands of partitions or many UNION ALLs (HIVE-6448). Read fewer partitions, split
    the statement into steps, or raise `-Xmx`. Restart a HiveServer2 after this error.
- id: hive.driver_out_of_heap
  contains: [Task. Java heap space, Task. GC overhead limit exceeded]
  meaning: HiveServer2 or the CLI ran out of heap, not a YARN task.
  advice: >-
    If the statement reads very many files or partitions, read fewer at once; MSCK has `hive.msck.repair.batch.size`. If
    its job runs locally, `SET hive.exec.mode.local.auto=false`. Otherwise raise `HADOOP_HEAPSIZE` in hive-env.sh.
    Restart a HiveServer2 after this error.
  examples:
  - 'FAILED: Execution Error, return code -101 from MapRedTask. Java heap space'
- id: hive.sasl_out_of_heap
  contains: [TSaslTransport.receiveSaslMessage(]
  pattern: 'OutOfMemoryError: Java heap space\s+at \S*TSaslTransport\.receiveSaslMessage\('
  meaning: The heap ran out during a login, usually because a client speaks another protocol.
  advice: >-
    Old releases read such bytes as a huge message length. Look for a scanner, an HTTP health check, or a client without
    SASL or with TLS on that port. If `jstat -gcutil PID` shows that the heap really is full, restart the server.
  examples:
  - "OutOfMemoryError: Java heap space\n\tat org.apache.thrift.transport.TSaslTransport.receiveSaslMessage(TSaslTransport.java:181)"
- include: jvm.out_of_memory
  advice: >-
    First find out whose heap it is. If only a statement failed, a task may have run out, for example with many open ORC
    writers, and a restart does not help: pass the statement's full error to `log`. In a metastore, usually a client
    requests very many partitions: the preceding audit lines name the table and client, and
    `hive.metastore.limit.partition.request` rejects such calls. In a HiveServer2, read the stack trace: `fetchResults`
    means wide rows (lower the client's fetch size), `getSplits` very many files, and `Driver.compile` a huge or deeply
    nested statement, which you should not rerun. Unclosed sessions also fill the heap (`bdops hive sessions`). If it
    fills over days under light load, there is a leak: run `jmap -histo PID` before restarting. Otherwise raise `-Xmx`.
    Restart any server whose own heap was full.
  source: https://support.huaweicloud.com/trouble-mrs/mrs_03_0847.html
  examples:
  - 'java.lang.OutOfMemoryError: Java heap space'
- include: jvm.thread_limit
  advice: >-
    Before restarting, count the threads by name: `ps -L -o comm= -p PID | sort | uniq -c`, or `jstack PID` on Java 8.
    Each connection uses one, and `ss -tn` on the host shows which client leaks them. Many threads with another name
    come from a hook or a file system jar: check which changed. Otherwise raise `TasksMax` and `LimitNPROC` of the
    service, and restart it.
  examples:
  - 'java.lang.OutOfMemoryError: unable to create new native thread'
- id: hive.host_out_of_memory
  contains: [There is insufficient memory for the Java Runtime]
  meaning: The host has no memory left for a Java process.
  advice: >-
    `free -m` shows what is left, and hs_err_pid*.log shows which process failed. On MapReduce, each map join starts a
    JVM with HiveServer2's heap settings: lower `-Xms`, or `SET hive.auto.convert.join=false`. Otherwise the heaps on
    that host are too large in total.
  examples:
  - "# There is insufficient memory for the Java Runtime Environment to continue.\n# Native memory allocation (mmap) failed to map 20776943616 bytes for committing reserved memory."
- include: jvm.metaspace_full
  also_contains: ['OutOfMemoryError: PermGen', 'OutOfMemoryError: Compressed class space']
  advice: >-
    Each session that runs ADD JAR or a `USING JAR` function loads its classes again, and they may never be unloaded.
    Put such jars in `hive.aux.jars.path`, and close idle sessions. `jmap -clstats PID` shows the class loaders. Restart
    the server, and raise `-XX:MaxMetaspaceSize` only if usage does not keep growing.
- include: os.system_file_limit
- include: os.too_many_open_files
  advice: >-
    `ls -l /proc/PID/fd` shows what they are. Sockets, `.pipeout` files and operation logs mean unclosed sessions, if
    `bdops hive sessions` shows as many. Operation logs without sessions are a leak in Hive before 4 (HIVE-24590): set
    `hive.server2.logging.operation.enabled` to false and restart. Otherwise {MORE_FILES}.
  source: https://github.com/apache/hive/pull/2432
  examples:
  - 'java.io.FileNotFoundException: /tmp/hive/operation_logs/3f1c/hive_1 (Too many open files)'
- id: hive.worker_threads_exhausted
  contains: [Task has been rejected by ExecutorService, ThreadPool is saturated with incoming requests]
  meaning: All worker threads are in use.
  advice: >-
    Each connection uses one. `bdops hive sessions`, or `ss -tn` on the host, shows which client holds them. Make it
    close them before you raise `hive.server2.thrift.max.worker.threads` or `metastore.server.max.threads`.
- id: hive.jvm_pause
  contains: [Detected pause in JVM or host machine]
  pattern: Detected pause in JVM or host machine[^\n]*approximately \d{5,}ms
  meaning: The process paused for ten seconds or more.
  advice: >-
    The next line says whether garbage collection ran. If so, the heap is nearly full: see HIVE_HEAP, and look for a
    call over very many partitions just before. `No GCs detected` means swapping or an overloaded host.
# A client thread is named after the thread that created it. This needs four sessions, because the server opens a few
# itself.
- id: hive.zookeeper_client_leak
  contains: [Got ping response for session]
  pattern: '{PING}(0x\w+) .*\n{PING}(?!\1\b)(0x\w+) .*\n{PING}(?!(?:\1|\2)\b)(0x\w+) .*\n{PING}(?!(?:\1|\2|\3)\b)0x'
  meaning: Sessions or statements opened several ZooKeeper clients, and may be leaking them.
  advice: >-
    Count the ZooKeeper connections with `ss -tnp`, now and in an hour. If they only grow, find which statements precede
    the growth: those on HBase tables may leak a client, even with `hive.support.concurrency` off. A restart frees them
    temporarily. At `maxClientCnxns`, ZooKeeper rejects this host.
- id: hive.deregistered
  contains: [is now de-registered from ZooKeeper]
  meaning: HiveServer2 has deregistered from ZooKeeper and exits after its last session.
  advice: >-
    This is expected during a restart or drain. Otherwise its znode was deleted, or expired with its session after a
    pause: look above for `Detected pause` and `expired`. Only a restart registers it again.
- id: hive.direct_sql_failed
  contains: ['Direct SQL failed, falling back to ORM', direct SQL is disabled]
  meaning: Direct SQL failed, so the metastore falls back to the slower ORM.
  advice: >-
    Calls over many partitions then take minutes and much heap. The accompanying exception gives the reason: usually a
    table from another schema version (`schematool -dbType TYPE -validate`), or a filter value that does not match the
    key's type.
- id: hive.slow_partition_filter
  contains: ['Direct SQL query in ']
  pattern: Direct SQL query in \d{3,}[.\d]*ms[^\n]*PART_KEY_VAL\b
  meaning: The database took 100 ms or more to find the partitions for a filter.
  advice: >-
    This matters only if such calls are frequent. Run that query with EXPLAIN in the database, and refresh the
    statistics of PARTITION_KEY_VALS. That table has no index on PART_KEY_VAL, and adding one has helped others: try it
    on a copy first. Drop unneeded partitions.
- id: hive.statistics_engine_scan
  contains: [SELECT DISTINCT "A0"."ENGINE" FROM "PART_COL_STATS" "A0"]
  pattern: (?m)SELECT DISTINCT "A0"\."ENGINE" FROM "PART_COL_STATS" "A0" *$
  meaning: The metastore scans all partition statistics to list their engines.
  advice: >-
    The statement has no WHERE clause, so each call slows down as PART_COL_STATS grows. This is a bug in early Hive 4
    builds (HIVE-25580): upgrade. Until then, an index on ENGINE may help: try it on a copy first.
- id: hive.database_connections_exhausted
  contains:
  - too many clients already
  - remaining connection slots are reserved
  - Too many connections
  - '''max_user_connections'''
  - too many connections for role
  pattern:
  - too many clients already|remaining connection slots are reserved|Too many connections(?! from)
  - '''max_user_connections''|too many connections for role'
  meaning: The database accepts no more connections.
  advice: >-
    `SHOW PROCESSLIST` or `pg_stat_activity` shows who holds them. If it is one metastore that is starting, read the
    first error in its log, and check that its JDBC driver matches the database. Otherwise note that each metastore has
    several pools of `datanucleus.connectionPool.maxPoolSize`: raise the database's `max_connections` above their sum,
    or shrink them. If the error names a user or role, raise its own limit.
  source: https://github.com/bitsondatadev/trino-getting-started/issues/48
  examples:
  - 'PoolInitializationException: Failed to initialize pool: Too many connections'
- id: hive.secondary_pool_exhausted
  contains: [objectstore-secondary - Connection is not]
  meaning: The metastore's small secondary pool, used to allocate IDs, has no free connection.
  advice: >-
    `datanucleus.connectionPool.maxPoolSize` does not size this pool. Check for locks on SEQUENCE_TABLE in the database
    (HIVE_DATABASE). If there are none, DataNucleus is deadlocked: save a `jstack`, restart that metastore (`bdops hive
    restart NAME`), create fewer tables and partitions concurrently, and upgrade.
  source: https://github.com/apache/hive/pull/5764
  examples:
  - 'JDODataStoreException: objectstore-secondary - Connection is not available, request timed out after 30000ms.'
# The Hive 4 metastore also uses Spring, but with a shaded copy of Hikari.
- id: hive.client_pool_exhausted
  contains:
  - .plugin.datasource.
  - springframework.jdbc.
  - apache.ibatis.
  - zeppelin.jdbc.
  - GetConnectionTimeoutException
  - apache.hive.com.zaxxer.
  pattern: (?:Connection is not available, request|Timeout waiting for idle object|GetConnectionTimeoutException)(?!{TRACE}?\n[ \t]+at org\.apache\.hive\.com\.zaxxer\.)(?={TRACE}?\n[ \t]+at \S*(?:plugin\.datasource|springframework\.jdbc|apache\.ibatis|zeppelin\.jdbc)\.)
  meaning: A client's own connection pool is exhausted.
  advice: >-
    The stack trace is not Hive's, so no Hive setting sizes this pool. If `bdops hive status` shows that the servers
    respond, raise the pool size in that program, run fewer concurrent tasks, and check that each closes its connection.
- id: hive.connection_pool_exhausted
  contains:
  - Connection is not available, request timed out
  - Timed out waiting for a free available connection
  - pool error Timeout waiting for idle object
  meaning: The connection pool is exhausted, or the database does not respond.
  advice: >-
    First check the database for locks and slow statements (HIVE_DATABASE). If it is healthy, raise
    `datanucleus.connectionPool.maxPoolSize`. If this persists under light load or began with a database error,
    connections may have leaked, which a larger pool does not fix: save a `jstack` and the log, and restart that
    metastore. If this is a JDBC client's log, raise that program's own pool size.
  examples:
  - objectstore - Connection is not available, request timed out after 30000ms
- id: hive.schema_verification_off
  contains: [Version information found in metastore differs]
  meaning: The process's version differs from the database schema's, and verification is off.
  advice: >-
    It may write its own version to the VERSION table, which stops others from starting. If it is a client, give it
    `hive.metastore.uris` and remove its database password. Enable `hive.metastore.schema.verification`.
  source: https://github.com/apache/hudi/issues/2517
  examples:
  - Version information found in metastore differs 2.3.0 from expected schema version 1.2.0
- id: hive.deadlock_detected
  contains: ['Deadlock detected in ']
  pattern: Deadlock detected in [^\n]*(?:Will wait|trying again)
  min_count: 5
  meaning: Metastore calls deadlock in the database and are retried.
  advice: >-
    Each retry slows a lock or commit. Run jobs that change the same table one at a time. The database's log, or `SHOW
    ENGINE INNODB STATUS`, names the two statements. Derby is not suited to many writers.
- id: hive.postgres_untyped_null
  contains: [could not determine data type of parameter $]
  meaning: PostgreSQL rejects an untyped NULL from the metastore.
  advice: >-
    This is a Hive bug, and the database is healthy. In Hive 4.0.1, the `Cleaner` deletes an unpartitioned table's old
    files and then fails this way. The compaction stays `ready for cleaning`, and the table accepts no other compaction
    until it is written again. Look for a fix in newer releases.
- id: hive.could_not_update_stats
  contains: [could not update stats]
  pattern: 'could not update stats[^\n]{0,200}?iceberg\.hive\.LockException: Timed out'
  meaning: A write to an Iceberg table could not lock its statistics.
  advice: >-
    The rows may already be written: check before rerunning. With `hive.txn.ext.locking.enabled=true`, the write may be
    waiting for its own lock (HIVE-28851), and so will every rerun. Upgrade, or write with `SET
    hive.stats.autogather=false` and ANALYZE afterwards. Otherwise `bdops hive check` names the lock holder
    (HIVE_LOCKS).
- id: hive.lock_timeout
  contains: [Locks on the underlying objects cannot be acquired, Lock acquisition for, ms waiting for lock on]
  meaning: A statement or commit timed out waiting for a lock.
  advice: >-
    Usually another statement is still using the table: let it finish, then rerun this one. A long SELECT also blocks
    DROP and ALTER. `bdops hive check` names the holder of a metastore lock (HIVE_LOCKS), and `SHOW LOCKS DATABASE db
    EXTENDED` also shows ZooKeeper locks. More retries do not help if the holder is gone.
  source: https://github.com/apache/iceberg/issues/2301
  examples:
  - 'CommitFailedException: Timed out after 181159 ms waiting for lock on shop.t'
- id: hive.hudi_lock_failed
  contains: ['Unable to acquire lock, lock object LockResponse']
  meaning: A Hudi writer did not get its metastore lock.
  advice: >-
    `bdops hive check` names the blocking lock (HIVE_LOCKS). It may be a waiting lock: old Hudi releases leave theirs
    behind when they give up, and it blocks all later writers until the metastore expires it. Upgrade Hudi.
  source: https://github.com/apache/hudi/pull/3186
  examples:
  - 'HoodieLockException: Unable to acquire lock, lock object LockResponse(lockid:87, state:WAITING)'
- id: hive.commit_waiting_for_lock
  contains:
  - 'WaitingForLockException: Waiting for lock'
  - 'Retrying task after failure: Waiting for lock'
  - 'Acquire lock failed with time: PT'
  meaning: An Iceberg or Paimon commit is waiting for its metastore lock.
  advice: >-
    A few are normal when jobs share a table. If it persists, `bdops hive check` names the holder (HIVE_LOCKS): often a
    killed writer, whose lock stays until the metastore expires it.
  source: https://github.com/databricks/iceberg-kafka-connect/issues/322
  examples:
  - 'org.apache.iceberg.hive.MetastoreLock$WaitingForLockException: Waiting for lock.'
- id: hive.compaction_suspended
  contains: [Will not initiate compaction for]
  pattern: Will not initiate compaction for \S+ since last
  meaning: Hive stopped compacting a table or partition after repeated failures.
  advice: >-
    `SHOW COMPACTIONS` lists the failed attempts, and the worker's log has their error. Fix that, then run `bdops hive
    compact TABLE`. After one success, Hive resumes automatically.
  examples:
  - 'WARN compactor.Initiator: Will not initiate compaction for db.t since last hive.compactor.initiator.failed.compacts.threshold attempts to compact it failed.'
- id: hive.ranger_policies_stale
  contains: [failed to refresh policies. Will continue to use]
  meaning: The Ranger plugin cannot refresh its policies and uses the last known ones.
  advice: >-
    New grants and revokes have no effect meanwhile, and version -1 means it has no policies. Test
    `ranger.plugin.hive.policy.rest.url` from that host. `serviceName=null` means ranger-hive-security.xml is not on the
    classpath.
  examples:
  - "ERROR org.apache.ranger.plugin.util.PolicyRefresher: PolicyRefresher(serviceName=null): failed to refresh policies. Will continue to use last known version of policies (-1)\ncom.sun.jersey.api.client.ClientHandlerException: java.lang.IllegalArgumentException: URI is not absolute"
- id: hive.client_connects_to_zookeeper
  contains: [':2181']
  pattern: 'Could not open client transport with JDBC Uri: jdbc:hive2://[\w.,:-]+:2181(?![\w,])(?![^\n]*(?i:serviceDiscoveryMode))'
  meaning: A client connects to ZooKeeper as if it were HiveServer2.
  advice: >-
    2181 is ZooKeeper's port, and the URL lacks `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2`. If you
    did pass that, quote the URL: a shell ends the command at `;`.
- id: hive.open_txn_timeout
  contains: [OpenTxnTimeOut exceeded]
  meaning: The metastore's database was too slow to open a transaction.
  advice: >-
    The commit took longer than `metastore.txn.opentxn.timeout` (1 s). Check the database's disk, locks and network with
    `bdops hive check`. The statement wrote nothing and can be rerun.
- id: hive.zookeeper_quorum_unset
  contains: ['connection string (:2181)']
  meaning: The server needs ZooKeeper, but `hive.zookeeper.quorum` is empty.
  advice: >-
    Set it and restart the server. If it should not use ZooKeeper, the stack trace shows what does: in Hive 3, the
    privilege synchronizer (`startPrivilegeSynchonizer`) needs it even without discovery.
- id: hive.msck_invalid_characters
  contains: [due to invalid characters in the name]
  meaning: MSCK found a directory name with a character that it rejects.
  advice: >-
    The error names it; usually it is an escaped `:` or `/`. Add it with ALTER TABLE ... ADD PARTITION and its LOCATION.
    `SET hive.msck.path.validation=skip` lets MSCK add the others.
# ZooKeeperHiveClientHelper: no znode remains after those of the failed servers.
- id: hive.all_servers_failed
  contains: [Tried all existing HiveServer2 uris from ZooKeeper]
  meaning: A client failed to connect to every registered HiveServer2.
  advice: >-
    If `bdops hive status` shows registered servers, each one rejected this client, and the driver hides why. Usually
    its user, password or ticket is missing or wrong, or it cannot resolve their names. Connect directly to one server
    to see the real error. If they are serving, also check `zooKeeperNamespace` in the URL.
- id: hive.no_server_in_zookeeper
  contains: [Unable to read HiveServer2 configs from ZooKeeper, Unable to read HiveServer2 uri from ZooKeeper]
  meaning: A client finds no HiveServer2 in ZooKeeper.
  advice: >-
    `bdops hive status` shows which are registered. If some are, compare the hosts and `zooKeeperNamespace` in the
    client's URL with the servers' settings. With Kerberos, the client's ZooKeeper login may have failed: look above for
    `AuthFailed`. If none is registered, HiveServer2 is usually down or still starting: read its log. A running server
    registers only with `hive.server2.support.dynamic.service.discovery=true`.
  source: https://github.com/timveil/hive-jdbc-uber-jar/issues/15
  examples:
  - 'ZooKeeperHiveClientException: Unable to read HiveServer2 configs from ZooKeeper'
# Thrift reads the first byte as a SASL status: 21 and 22 start TLS, 71, 72 and 80 start HTTP, and -128 is a call
# without SASL.
- id: hive.tls_mismatch
  contains: [Invalid status 2]
  pattern: Invalid status 2[12]\b
  meaning: One side uses TLS and the other does not.
  advice: The client's URL needs `ssl=true` and a truststore exactly when `hive.server2.use.SSL` is on.
  source: https://github.com/dbeaver/dbeaver/issues/18850
  examples:
  - 'org.apache.thrift.transport.TTransportException: Invalid status 21'
- id: hive.http_mismatch
  contains: [Invalid status 7, Invalid status 80]
  pattern: Invalid status (?:71|72|80)\b
  meaning: One side uses HTTP and the other does not.
  advice: >-
    The client's URL needs `transportMode=http` and `httpPath` exactly when `hive.server2.transport.mode` is http. In a
    server's log, this may just be a health check on the wrong port.
  examples:
  - 'TTransportException: Invalid status 72'
- id: hive.plaintext_on_tls_port
  contains: [Unsupported or unrecognized SSL message]
  meaning: A side that expects TLS received plaintext.
  advice: >-
    A metastore and its clients, including Spark, need the same `hive.metastore.use.SSL`; Trino has
    `hive.metastore.thrift.client.ssl.enabled`. For HiveServer2, use `ssl=true` in the URL. If the stack trace mentions
    S3, start `fs.s3a.endpoint` with `http://` for a store without TLS. For LDAP, `ldaps://` needs the TLS port, usually
    636.
  source: https://github.com/TOSIT-IO/tdp-collection/issues/402
  examples:
  - 'java.lang.RuntimeException: org.apache.thrift.transport.TTransportException: javax.net.ssl.SSLException: Unsupported or unrecognized SSL message'
- id: hive.set_ugi_failed
  contains: ['set_ugi() not successful, Likely cause']
  meaning: The metastore closed the connection at a client's first call.
  advice: >-
    The cause is rarely the version: usually the metastore requires Kerberos and the client is not configured for it.
    Give the client the metastore's `hive.metastore.sasl.enabled`, `hive.metastore.kerberos.principal` and
    `hive.metastore.use.SSL`. If they already match, check whether the metastore was still starting.
  source: https://github.com/reminia/reminia.github.io/issues/92
  examples:
  - 'WARN hive.metastore: set_ugi() not successful, Likely cause: new client talking to old server.'
- id: hive.client_without_sasl
  contains: [Invalid status -128]
  meaning: A client connects without the SASL login that the server expects.
  advice: >-
    Remove `auth=noSasl` from its URL, unless `hive.server2.authentication` is NOSASL. A metastore client needs the
    metastore's `hive.metastore.sasl.enabled`. In a HiveServer2 log, a metastore client may be using the wrong port: it
    needs 9083, not 10000.
  source: https://github.com/ClickHouse/ClickHouse/issues/57340
  examples:
  - 'ERROR [HiveServer2-Handler-Pool: Thread-98] TTransportException: Invalid status -128'
- id: hive.client_protocol_unset
  contains: ['''client_protocol'' is unset', 'is unset! Struct:TOpenSessionReq']
  meaning: The client is newer than HiveServer2.
  advice: >-
    Use the JDBC driver or `beeline` of the server's version. Spark ships its own, which may come first in PATH. In Hue,
    lower `thrift_version`.
  source: https://github.com/mattshma/bigdata/issues/84
  examples:
  - 'TApplicationException: Required field ''client_protocol'' is unset!'

# Session and statement errors. Checks also use these rules.
jobs:
- id: hive.hudi_no_base_files
  contains: [Hoodie table not found in path]
  pattern: Hoodie table not found in path \S*/tmp/hive/[^/\s]+/[\da-f]{8}-[\da-f]{4}-
  meaning: Hive found no data files for a Hudi table, and passed Hudi its own scratch directory.
  advice: >-
    The table or partition may have only log files, whose names start with a dot, so Hive skips them. Run a Hudi
    compaction, which writes base files.
- id: hive.hudi_combined_splits
  contains: [HoodieRealtimeRecordReader can only work on]
  meaning: Hive combined a Hudi table's files into splits that Hudi cannot read.
  advice: >-
    In the session that runs the query, `SET hive.input.format=org.apache.hadoop.hive.ql.io.HiveInputFormat`, or use
    Hudi's HoodieCombineHiveInputFormat. The table is not corrupt.
- id: hive.orc_stream_missing
  contains: [Read past end of RLE integer]
  meaning: An ORC file lacks a stream that its column needs.
  advice: >-
    If the error says `kind SECONDARY` and `length: 0` for a decimal, an old writer such as Spark before 3 omitted the
    scale (HIVE-13083, SPARK-26437): rewrite the table from its source with a newer writer. Otherwise test the file with
    `hive --orcfiledump -d`: it may be corrupt, or too new for this reader.
- id: hive.orc_reader_too_old
  contains: [ORC split generation failed, WriterVersion.from(]
  pattern: 'split generation failed with exception: ?(?:java\.lang\.)?ArrayIndexOutOfBounds|OutOfBoundsException[^\n]*\s+at \S+WriterVersion\.from\('
  meaning: An old ORC reader fails on a file's footer.
  advice: >-
    On Hive 2.1 or older with `WriterVersion.from` in the stack trace, a newer program wrote the file and it is not
    corrupt: upgrade the reader, or write with an older ORC library. Otherwise test the file with `hive --orcfiledump`.
- id: hive.command_parsed_as_sql
  contains: [cannot recognize input near]
  pattern: (?i)cannot recognize input near .(?:set|add|reset|dfs). .* in statement
  meaning: Hive parsed a command such as SET as SQL.
  advice: >-
    Hive recognizes such a command only as the first word of a call. Remove the comment before it, and send it on its
    own.
- id: hive.select_without_table
  contains: ['possible column names are: ']
  pattern: 'possible column names are: `?\)'
  meaning: A SELECT has no table for its column.
  advice: >-
    Check for a missing FROM: a tool may have sent only the current line, or the text before a `;`. If the name is meant
    as a string, quote it.
- id: hive.column_list_syntax
  contains: [in create table statement]
  pattern: mismatched input '(?!(?i:not)')\w+' expecting \) near '(?i:string|(?:tiny|small|big)?int|double|float|boolean|date|timestamp|>)' in create table
  meaning: A table's column list continues without a comma.
  advice: >-
    If the word in the error is the next column, put a comma before it. Otherwise Hive does not accept that word after a
    type, as with UNSIGNED or AUTO_INCREMENT: remove it.
- id: hive.jdoql_wrong_language
  contains: [JDOQL Single-String query should always start with SELECT]
  meaning: The metastore sends a query in the wrong query language.
  advice: >-
    This is a bug in this metastore build, not a database fault. If `updateParameterWithExpectedValue` is in the stack
    trace, use a build with the complete fix for HIVE-28121. Or set Iceberg's `engine.hive.lock-enabled=true` for all of
    the table's writers at once: mixed writers can lose commits.
- id: hive.foreign_function
  contains: [Invalid function]
  pattern: Invalid function ['`\\]*(?i:(?:date|timestamp|datetime)_trunc|week_of_year|day_of_(?:month|week)|date_parse|date_diff|date_part|dateadd|timestamp(?:diff|add)|str_to_date|to_(?:char|timestamp|number|unixtime)|now|getdate|sysdate|curdate|ifnull|group_concat|string_agg|listagg|array_agg|unnest|json_extract(?:_scalar)?|from_json|approx_count_distinct|try_cast|split_part|strpos|charindex|len|cardinality|element_at|format_datetime|from_iso8601_timestamp|median|regexp_(?:like|substr)|nvl2|iif|sequence|random|count_if|any_value|convert(?:_tz)?|generate_series|from_iso8601_date|truncate)(?!\.?\w)
  meaning: The statement calls a function from another SQL dialect.
  advice: >-
    Hive 4.0.1 has no such built-in function. If a tool wrote the statement, set its dialect to Hive or upgrade it.
    Otherwise pick Hive's equivalent from `SHOW FUNCTIONS`: `trunc`, `date_format` and `date_add` for dates, `nvl` for
    NULL, `collect_list` for lists, `get_json_object` for JSON, `rand` for random numbers. For a custom function, try
    `RELOAD FUNCTION`.
- id: hive.parent_table_not_found
  contains: [Parent table not found, Internal error processing add_foreign_key]
  meaning: A foreign key refers to a table that the metastore cannot find.
  advice: >-
    An unqualified name resolves in the session's database. Write `REFERENCES db.table`, or run `USE db` first. If the
    name is right, check that the table has a primary key, and read the metastore's log.
- id: hive.char_length_invalid
  contains: ['out of allowed range [1,']
  pattern: (?:Varchar|Char) length -?\d+ out of allowed range
  meaning: A CHAR or VARCHAR length is out of range.
  advice: >-
    A CHAR holds 1 to 255 characters, and a VARCHAR up to 65,535. Declare longer columns as STRING. If another program
    or the SerDe defined the table, change the type there or use a newer connector. The files are not corrupt.
- id: hive.equivalence_mapping_violation
  contains: [equivalence mapping violation]
  meaning: The planner hit a known bug (HIVE-24167).
  advice: >-
    It usually occurs when Hive materializes a WITH clause. Run the query after `SET
    hive.optimize.cte.materialize.threshold=-1`. If it still fails, split it into steps with temporary tables.
- id: hive.guava_method_removed
  contains: [MoreExecutors.sameThreadExecutor()]
  meaning: A client calls a method that its Guava version no longer has.
  advice: >-
    An old Curator does this, for example in an old JDBC driver that finds HiveServer2 through ZooKeeper. Use a newer
    standalone driver, with no other Guava on the classpath. Until then, put a HiveServer2 address directly in the URL.
- id: hive.jceks_permission_denied
  contains: [.jceks (Permission denied)]
  meaning: A credential store is not readable.
  advice: >-
    A client's `hadoop.security.credential.provider.path` may point to a server's store: give the client its own
    settings. A server's own user must be able to read it. Do not make the file world-readable: it holds the passwords.
- id: hive.union_dirs_in_acid_table
  contains: ['For input string: "NION"']
  meaning: A table converted to transactional has directories from an earlier UNION ALL.
  advice: >-
    The vectorized reader mistakes such a directory for a delta. Run `SET hive.vectorized.execution.enabled=false`, and
    copy the rows to a new table, STORED AS ORC. Do not move the files: their row IDs depend on their names.
- include: hdfs_client.impersonation_denied
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` (or `.users`) in core-site.xml for the first user in the error,
    using its short name from `hadoop.security.auth_to_local`. NameNodes, ResourceManagers and metastores must reload
    it. Do this only for a trusted service's user, which can then act as all those users. List the users and hosts
    instead of using `*`. If both names are the same, the client needs no impersonation: turn it off for that user, or
    look for a nested `doAs`.
  source: https://github.com/big-data-europe/docker-hive/issues/24
  examples:
  - 'User: root is not allowed to impersonate hive'
- id: hive.no_login_module_found
  contains: [No LoginModule found for, unable to find LoginModule class]
  meaning: This Java lacks a login module that Hadoop needs.
  advice: >-
    For a class in `com.sun.security.auth`, run the program on a full JDK: `java --list-modules` must list
    `jdk.security.auth`. Any other class needs its jar on the classpath, and its correct name in the JAAS file.
- include: kerberos.no_ticket
  also_contains: ['[Krb5LoginModule] authentication failed', No Kerberos credentials available]
  advice: >-
    For a client, run `klist`, then `kinit`; a Java program also needs `hadoop.security.authentication=kerberos` in its
    core-site.xml. For a server, `klist -kt` shows whether its keytab has the configured principal. Restart it after a
    keytab change, and without `HADOOP_USER_NAME` (HIVE-26739). A proxy user (doAs, a Kyuubi engine) never has a ticket:
    its launcher must fetch it a delegation token. If users log in with LDAP and only metastore calls fail, HiveServer2
    must get them a token, so it needs `hive.server2.authentication.kerberos.principal` and `.keytab` even with LDAP.
    Old releases fetch none: leave their `hive.metastore.uris` empty and give them the database. A client with
    `HADOOP_PROXY_USER` gets no new token after a metastore restart (HIVE-28913): restart it.
  source: https://github.com/apache/dolphinscheduler/issues/3271
  examples:
  - 'GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)'
- id: hive.scratch_dir_not_writable
  contains: [on HDFS should be writable, should be writable. Current permissions are]
  meaning: The scratch directory is not writable by all users.
  advice: >-
    The directory in the error (`hive.exec.scratchdir`) needs at least mode 733. Check that `fs.defaultFS` is the right
    HDFS. Without one, as in a local Spark, the directory is on the local disk. On Windows, set the mode with
    `winutils.exe chmod`.
  source: https://github.com/claudiofahey/isilon-hadoop-tools/issues/16
  examples:
  - 'The root scratch dir: /tmp/hive on HDFS should be writable. Current permissions are: rwxr-xr-x'
- id: hive.duplicate_id
  contains: [Duplicate entry, duplicate key value violates, Violation of PRIMARY KEY, ORA-00001]
  pattern:
  - Duplicate entry '\d+' for key '[\w.]*(?:PRIMARY|EVENT_ID)'|violates unique constraint "\w+(?<!_PARAMS)(?:_pkey|_EVENT_ID)"
  - (?:PRIMARY KEY constraint '|ORA-00001. unique constraint \()[\w.]+(?<!_PARAMS)_PK\b
  meaning: The metastore allocated an ID that is already in its database.
  advice: >-
    After a database failover or restore, a counter may be behind: HIVE_DATABASE checks the main ones. For others,
    compare `NEXT_VAL` in SEQUENCE_TABLE with the highest ID of the table in the error. Events and transactions have
    their own counters, such as NOTIFICATION_SEQUENCE. Make sure that only one database accepts writes, take a snapshot,
    stop all metastores, and raise the counter above that ID. Do not delete rows. If there was no failover or restore
    and the counter is ahead, two calls may have raced: change nothing in the database. On SQL Server, several
    metastores can allocate the same IDs (datanucleus-rdbms 353): until that is fixed, let only one accept writes.
  source: https://blg.robot-house.us/posts/why-are-you-like-this/
  examples:
  - 'ERROR metastore.RetryingHMSHandler: Duplicate entry ''5121'' for key ''PRIMARY'''
- id: hive.counter_rows_wrong
  contains: ['Incorrect result size: expected 1', Transaction tables not properly initialized]
  pattern: 'enqueueLock[^\n]*Incorrect result size: expected 1|Transaction tables not properly initialized'
  meaning: A counter table in the metastore's database has no row, or several.
  advice: >-
    NEXT_LOCK_ID, or the table in the error, must have exactly one row. A `schematool` script or a dump may have run
    twice or partially. Take a snapshot, stop all metastores, and leave one row with a value above every ID in use.
  source: https://github.com/apache/iceberg/issues/11784
  examples:
  - 'function: enqueueLock(LockRequest()), details:Incorrect result size: expected 1, actual 16'
- id: hive.lock_wait_timeout_exceeded
  contains: [Lock wait timeout exceeded]
  meaning: A session in the metastore's MySQL holds a lock for too long.
  advice: >-
    In that MySQL, `SELECT * FROM information_schema.INNODB_TRX ORDER BY trx_started` shows the oldest transaction. If
    it holds row locks and runs no statement, its client may have left it open: `SHOW PROCESSLIST` names the host.
    Restart that metastore, or `KILL` the session, which rolls back its work.
  source: https://codestudyblog.com/8ten8/80328010526.html
  examples:
  - 'java.sql.SQLException: Lock wait timeout exceeded; try restarting transaction'
- id: hive.mysql_lock_table_full
  contains: [The total number of locks exceeds the lock table size]
  meaning: The metastore's MySQL has no memory left for row locks.
  advice: >-
    Raise `innodb_buffer_pool_size`, which holds the locks. `information_schema.INNODB_TRX` shows who has locked the
    most rows. Drop or alter large numbers of partitions in batches.
  examples:
  - 'java.sql.SQLException: The total number of locks exceeds the lock table size'
- id: hive.postgres_lock_memory_full
  contains: ['ERROR: out of shared memory']
  meaning: The metastore's PostgreSQL has no memory left for locks.
  advice: >-
    The hint below the error names the setting, usually `max_locks_per_transaction`. Raise it and restart PostgreSQL.
  examples:
  - 'PSQLException: ERROR: out of shared memory'
- id: hive.mysql_packet_too_large
  contains: [Packet for query is too large, Got a packet bigger than]
  meaning: A metastore statement is too large for MySQL.
  advice: >-
    Raise `max_allowed_packet` in MySQL, and restart the metastores one by one. Restoring a dump needs the same limit.
  examples:
  - 'PacketTooBigException: Packet for query is too large (5 > 4)'
- id: hive.mysql_binlog_format
  contains: [impossible to write to binary log since BINLOG_FORMAT]
  meaning: The metastore's MySQL uses statement-based logging, which cannot log Hive's statements.
  advice: Set `binlog_format` to ROW, on its replicas first. Then restart the metastores one by one.
  examples:
  - 'SQLException: Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT'
- id: hive.database_read_only
  contains: [running with the --read-only option, running with the --super-read-only option, in a read-only transaction]
  meaning: The metastore's database is read-only.
  advice: >-
    After a failover, the metastores may still be connected to a replica. Point `javax.jdo.option.ConnectionURL` at the
    primary, and restart them one by one. Do not make a replica writable alongside the primary.
  examples:
  - 'ERROR metastore.RetryingHMSHandler: cannot execute INSERT in a read-only transaction'
- id: hive.postgres_not_ready
  contains: ['FATAL: the database system is ']
  meaning: The metastore's PostgreSQL is starting, stopping or recovering.
  advice: >-
    PostgreSQL's log shows the reason and the progress: look for a full disk or a process killed for memory. Let a
    recovery finish, and do not remove anything from `pg_wal`.
  examples:
  - 'ERROR metastore.RetryingHMSHandler: javax.jdo.JDOFatalDataStoreException: FATAL: the database system is in recovery mode'
- id: hive.mysql_table_crashed
  contains: [is marked as crashed and]
  meaning: A table in the metastore's MySQL is corrupt.
  advice: >-
    Check that the disk has free space. Stop the metastores and copy that table's files, then run `REPAIR TABLE` in
    MySQL, which can lose rows. Or restore a snapshot. Hive's tables should use InnoDB, not MyISAM.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. MetaException(message:SQLException: Table ''./hive/PARTITIONS'' is marked as crashed and should be repaired)'
- id: hive.sql_require_primary_key
  contains:
  - sql_require_primary_key
  - without an explicit primary key with pxc_strict_mode
  - does not comply with the requirements by an external plugin
  meaning: The metastore's MySQL requires primary keys, which some Hive tables lack.
  advice: >-
    Turn off `sql_require_primary_key` for `schematool`. Group Replication and Galera do need keys: use one primary with
    plain replicas, or take a snapshot and add a key to each such table.
  examples:
  - 'Error: Unable to create or change a table without a primary key, when the system variable ''sql_require_primary_key'' is set. (state=HY000,code=3750)'
- id: hive.database_disk_full
  contains: [''' is full', could not extend file, error 28 from storage engine]
  pattern:
  - The table '[^'\n]+' is full|could not extend file
  - error 28 from storage engine
  meaning: The metastore's database is out of space.
  advice: >-
    Add space to the database's disk. Do not remove any of its files by hand. In MySQL, the full disk may be that of
    `tmpdir`.
  examples:
  - 'ERROR metastore.RetryingHMSHandler: The table ''PARTITION_PARAMS'' is full'
- id: hive.mysql_cannot_write_file
  contains: [Can't create/write to file ']
  meaning: The metastore's MySQL cannot write a file.
  advice: >-
    On the database host, check the directory in the error, usually `tmpdir`. Code 13 means permission denied, 28 a full
    disk, and 2 a missing directory.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. MetaException(message:SQLException: Can''t create/write to file ''/tmp/#sql_1.MYI'' (Errcode: 13))'
- id: hive.incorrect_string_value
  contains: ['Incorrect string value: ']
  meaning: A MySQL column cannot store a character.
  advice: >-
    Hive creates most columns in latin1. Keep such characters out of comments and partition values, or take a snapshot
    and change the character set of the column in the error. A lowercase column name probably belongs to another
    database, such as Hue's or an export target.
  examples:
  - 'ERROR metastore.RetryingHMSHandler: Incorrect string value: ''\xE4\xB8'' for column ''PARAM_VALUE'' at row 1'
- id: hive.too_many_open_transactions
  contains: [Maximum allowed number of open transactions]
  meaning: The metastore has reached its limit of open transactions.
  advice: >-
    `SHOW TRANSACTIONS` shows whose they are. Stop the client that leaves them open before you raise
    `hive.max.open.txns`.
  examples:
  - Maximum allowed number of open transactions has been reached.
- id: hive.async_queue_full
  contains: [The background threadpool cannot accept]
  meaning: HiveServer2 has reached its limit of running and queued statements.
  advice: >-
    `bdops hive queries` lists them. If they are making progress, raise `hive.server2.async.exec.threads` or add a
    server.
  examples:
  - 'HiveSQLException: The background threadpool cannot accept new task for execution'
- id: hive.event_access_denied
  contains:
  - is not allowed to perform this API call
  - Not authorized to make the get_
  - Internal error processing get_current_notificationEventId
  - Error when getting current notification event ID
  meaning: The metastore does not let this user read its events.
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` for HiveServer2's user in the metastore's core-site.xml, and restart
    the metastore. If the metastore's log shows another error, check its NOTIFICATION_SEQUENCE table.
- id: hive.lock_call_failed
  contains: [Internal error processing]
  pattern: Internal error processing (?:lock|open_txns)\b
  meaning: A lock or transaction call failed in the metastore.
  advice: >-
    The metastore's log has the cause. Usually the database lacks tables such as `HIVE_LOCKS` because it was not created
    with `schematool`. Iceberg needs them too.
  source: https://github.com/apache/iceberg/issues/791
  examples:
  - 'Caused by: org.apache.thrift.TApplicationException: Internal error processing lock'
- id: hive.server_internal_error
  contains: [Internal error processing]
  pattern: Internal error processing (?!lock\b|open_txns\b)
  meaning: A call failed on the server, which does not tell the client why.
  advice: The log of the called metastore or HiveServer2 has the cause at the same time.
  examples:
  - 'TApplicationException: Internal error processing get_table_req'
# HiveServer2 method names start with a capital letter; metastore method names do not.
- id: hive.hiveserver2_method_unknown
  contains: [nvalid method name]
  pattern: nvalid method name\W{1,4}[A-Z]
  meaning: A HiveServer2 client called a port that does not have that method.
  advice: >-
    Check that the port is HiveServer2's (10000) and not the metastore's (9083), and that the client's login matches
    `hive.server2.authentication`. If other calls work, the driver is newer than the server.
  source: https://github.com/apache/superset/issues/4782
  examples:
  - 'thrift.Thrift.TApplicationException: Invalid method name: ''OpenSession'''
- id: hive.backticks_in_name
  contains: ['does not exist: `']
  pattern: 'Database does not exist: `'
  meaning: Hive treats the backticks as part of the name.
  advice: >-
    Check `SET hive.support.quoted.identifiers`. With `none`, quoted names are not supported: set it to `column`, or
    omit the backticks.
- id: hive.metastore_method_unknown
  contains: [nvalid method name]
  pattern: nvalid method name(?!\W{1,4}[A-Z])
  meaning: The metastore lacks a method that its client calls.
  advice: >-
    Use a client for the metastore's version: an old metastore lacks new methods, and Hive 4 removed old ones
    (`get_table` in 4.0.1). Iceberg uses the client on Spark's own classpath, regardless of
    `spark.sql.hive.metastore.version`. Also check that the port is the metastore's (9083) and not HiveServer2's.
  examples:
  - 'TApplicationException: Invalid method name: ''get_table'''
- id: hive.too_many_dynamic_partitions
  contains:
  - Number of dynamic partitions created is
  - tried to create too many dynamic partitions
  - partitions per node, number of
  meaning: An insert creates too many partitions.
  advice: >-
    Check that the partition columns come last in the SELECT, in order. If that many are intended, raise
    `hive.exec.max.dynamic.partitions` and its `.pernode` for this statement.
  source: https://sungwookkang.com/tag/Big%20Data
  examples:
  - '[Error 20004]: Fatal error occurred when node tried to create too many dynamic partitions'
- id: hive.too_many_partitions_scanned
  contains: [Number of partitions scanned (=]
  meaning: A statement reads too many partitions.
  advice: Add a filter on the partition columns. The limit in the error protects the metastore's heap.
  examples:
  - Number of partitions scanned (=9000) on table 't' exceeds limit (=5000).
- id: hive.map_join_memory_exhaustion
  contains: [MapJoinMemoryExhaustion, Hash table loading exceeded memory limits, Map local work exhausted memory]
  meaning: The small side of a map join does not fit in memory.
  advice: >-
    Hive may have underestimated its size: ANALYZE the tables. Otherwise lower
    `hive.auto.convert.join.noconditionaltask.size` for this statement, or `SET hive.auto.convert.join=false`.
  examples:
  - org.apache.hadoop.hive.ql.exec.mapjoin.MapJoinMemoryExhaustionError
- id: hive.task_value_too_large
  contains: [Requested array size exceeds VM limit]
  pattern: (?:Hive Runtime Error|Vertex failed|Error running child){THROWN}(?P<cause>Requested array size exceeds VM limit)
  meaning: A task built a single value too large for Java.
  advice: >-
    More heap does not help. Look for `collect_list` or `collect_set` over a frequent key such as NULL, and filter or
    split that key. Otherwise a text file has no line breaks.
  examples:
  - "Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error\nCaused by: OutOfMemoryError: Requested array size exceeds VM limit"
- id: hive.too_many_parquet_writers
  contains: [is smaller than the minimum allocation size]
  meaning: A task writes too many Parquet files at once.
  advice: >-
    Each partition has a writer with its own buffer. Add DISTRIBUTE BY on the partition columns, or write fewer
    partitions at once. Otherwise give the tasks more heap. {DISTRIBUTED}.
- id: hive.physical_memory_exceeded
  contains:
  - is running beyond physical memory limits
  - beyond the 'PHYSICAL' memory limit
  - Container killed by YARN for exceeding
  meaning: YARN killed a container for exceeding its memory limit.
  advice: >-
    Raise `hive.tez.container.size`, or `tez.am.resource.memory.mb` for the ApplicationMaster, and keep `-Xmx` at 80% of
    it. On MapReduce, raise `mapreduce.map.memory.mb` or `mapreduce.reduce.memory.mb`; on Spark,
    `spark.executor.memoryOverhead`.
  source: http://moi.vonos.net/bigdata/hive-cli-memory/
  examples:
  - Container [pid=1,containerID=container_1] is running beyond physical memory limits. Killing container.
- id: hive.write_conflict
  contains: [due to a write conflict on]
  meaning: Two transactions changed the same table or partition, and the later one was rolled back.
  advice: Rerun it. Run UPDATE, DELETE and MERGE on one partition one at a time.
  source: https://github.com/pecanNBU/kownledges/issues/22
  examples:
  - 'LockException: Aborting [txnid:812,813] due to a write conflict on shop/orders committed by [txnid:811,812]'
- id: hive.auto_create_driver_mismatch
  contains: ['[CHARACTER SET charset_name]']
  meaning: The metastore auto-creates its tables in a way that its JDBC driver does not support.
  advice: >-
    This happens with Connector/J 8. For a new Hive, run `schematool -dbType mysql -initSchema` in an empty database,
    and set `datanucleus.schema.autoCreateAll=false`. Or use Connector/J 5.1 if the database accepts it.
  source: https://github.com/kube-reporting/metering-operator/pull/276
  examples:
  - 'java.sql.SQLSyntaxErrorException: You have an error in your SQL syntax; the right syntax to use near ''[CHARACTER SET charset_name] [COLLATE collation_name] NULL,'
- id: hive.sentry_behind
  contains:
  - timed out wait request for id
  - failed to execute syncNotifications
  - Failed to sync requested HMS notifications
  meaning: DDL is waiting for Sentry, which lags behind the metastore's events.
  advice: >-
    Each statement waits up to `sentry.notification.sync.timeout.ms` (200 s). Check that Sentry is running, and read the
    HMSFollower lines in its log. If the highest ID in SENTRY_HMS_NOTIFICATION_ID is gaining on the newest event in
    NOTIFICATION_LOG, pause jobs that change many partitions and let it catch up. Do not skip events: dropped or renamed
    tables would keep their old permissions.
  source: https://www.codeprj.com/zh/blog/dbf2bd1.html
  examples:
  - 'ERROR RetryClientInvocationHandler: failed to execute syncNotifications'
- id: hive.mariadb_driver_incompatible
  contains: [Could not set parameter at position]
  meaning: MariaDB's JDBC driver misparses the metastore's SQL.
  advice: >-
    The statement never reached the database. Replace MariaDB's jar in `lib` with MySQL's Connector/J, and set
    `javax.jdo.option.ConnectionDriverName` and a `jdbc:mysql:` URL. Try it on one metastore first.
  source: https://github.com/cloudera/hue/issues/1997
  examples:
  - 'java.sql.SQLException: Could not set parameter at position 1 (values was ''MANAGED_TABLE'')'
# PostgreSQL 9.6 and 12 removed these catalog columns. Type 10 is SCRAM, the default since 14.
- id: hive.jdbc_driver_too_old
  contains:
  - OPTION SQL_SELECT_LIMIT
  - Unknown system variable '
  - Unable to load authentication plugin
  - Unknown initial character set index
  - Client does not support authentication protocol
  - column am.amcanorder does not exist
  - .adsrc does not exist
  - The authentication type 10 is not supported
  meaning: The metastore's JDBC driver does not match its database.
  advice: Replace the driver in Hive's `lib` with one for the database's version, and restart the metastores one by one.
  source: https://github.com/bloomberg/chef-bach/issues/29
  examples:
  - 'MySQLSyntaxErrorException: near ''OPTION SQL_SELECT_LIMIT=DEFAULT'' at line 1'
- id: hive.unknown_column_reserved
  contains: [Unknown column 'RESERVED' in ']
  meaning: MySQL's JDBC driver mistakes MariaDB for MySQL 8, and queries a catalog column that does not exist.
  advice: >-
    This is not about Hive's tables: leave the schema alone. Add `useInformationSchema=false` to
    `javax.jdo.option.ConnectionURL`, and try it on one metastore first. It starts with MariaDB 11, so pin the container
    image version.
  source: https://github.com/bitsondatadev/trino-getting-started/issues/46
  examples:
  - 'java.sql.SQLSyntaxErrorException: Unknown column ''RESERVED'' in ''where clause'''
- id: hive.deleteme_table_race
  contains: [DELETEME]
  pattern: DELETEME\d+['"] (?:doesn't|does not|already) exist
  meaning: Two starting metastore instances raced on a scratch table (DELETEME); the schema is intact.
  advice: >-
    Retry. Before Hive 2, `datanucleus.fixedDatastore=true` stops DataNucleus from creating that table. Clients with
    `hive.metastore.uris` do not run that code.
  source: https://jerrydata.dev/zh/2013/09/06/hive-deleteme-error
  examples:
  - 'MySQLSyntaxErrorException: Table ''hive.DELETEME1378143540925'' doesn''t exist'
# Hive's names are uppercase, and DataNucleus aliases its tables as A0, B0 and so on.
- id: hive.schema_object_missing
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
    Check that the JDBC URL names the right server and database. `schematool -dbType TYPE -info` and `-validate` show
    whether an upgrade was skipped or stopped halfway. Take a snapshot (`bdops hive snapshot create`) before
    `-upgradeSchema`. For a new, empty database, run `-initSchema`. If MySQL was moved, `lower_case_table_names` must be
    unchanged. If the schema is valid and from this release, Hive's own statement is wrong: change no tables, and
    upgrade Hive.
  source: https://github.com/MicrosoftDocs/azure-docs/issues/65620
  examples:
  - 'SQLServerException: Invalid column name ''IS_REWRITE_ENABLED''.'
- id: hive.schema_already_exists
  contains:
  - already exists (state=42P07
  - relation "BUCKETING_COLS" already exists
  - already exists (state=42S01
  - (state=42000,code=1061)
  - (state=42S21,code=1060)
  meaning: '`schematool` tried to create tables that already exist.'
  advice: >-
    Do not drop any tables. A script that runs `-initSchema` at every start can ignore this; Hive's Docker image skips
    it with `IS_RESUME=true`. If this Hive is newer than the last one that used the database, take a snapshot and run
    `-upgradeSchema`. If an upgrade gave this error, an earlier upgrade stopped halfway.
  source: https://github.com/arempter/hive-metastore-docker/issues/11
  examples:
  - 'Error: Table ''CTLGS'' already exists (state=42S01,code=1050)'
- id: hive.statistics_engine_missing
  contains: [Column 'ENGINE' cannot be null, null value in column "ENGINE"]
  meaning: A client stores statistics without the engine name that this metastore requires.
  advice: >-
    The client targets another metastore release, as with Trino against CDP 7. Upgrade it, or stop it from storing
    statistics: in Trino, set `hive.collect-column-statistics-on-write=false` and do not run ANALYZE. Its retries may
    look like a timeout. An INSERT's rows may already be written: check before rerunning.
  examples:
  - 'ERROR HMSHandler Fatal error: JDODataStoreException: Insert of object "M@1" using statement "INSERT INTO PART_COL_STATS" failed : Column ''ENGINE'' cannot be null'
- id: hive.statistics_merge_bug
  contains: [ColumnStatsData cannot be cast to]
  meaning: The metastore cannot merge column statistics because of a Hive 3 bug.
  advice: >-
    An INSERT that failed in StatsTask has written its rows: do not rerun it. Set `hive.stats.column.autogather=false`
    for the writers, or upgrade. ANALYZE ... FOR COLUMNS does not help, and spreads the fault to working tables.
  examples:
  - 'ERROR metastore.RetryingHMSHandler: java.lang.ClassCastException: org.apache.hadoop.hive.metastore.api.LongColumnStatsData cannot be cast to org.apache.hadoop.hive.metastore.columnstats.cache.LongColumnStatsDataInspector'
- id: hive.session_not_started
  contains: [Non-local session path expected to be non-null]
  meaning: A statement ran in a session that was never started.
  advice: >-
    Hive 3.1.3 fails every compaction of an insert-only table this way, without losing rows. Copy it to a full ACID
    table, or upgrade. A program that embeds Hive must call SessionState.start.
  examples:
  - 'ERROR compactor.Worker: java.lang.NullPointerException: Non-local session path expected to be non-null'
- id: hive.invalid_column_statistics_data
  contains: [Invalid column statistics data]
  meaning: A client cannot read a column's statistics from the metastore.
  advice: >-
    Hive 4 stores timestamp statistics in a form that older Trino releases do not know: upgrade Trino. Until then, set
    `hive.collect-column-statistics-on-write=false` there, and do not run ANALYZE. For other types, recompute them in
    Hive: ANALYZE TABLE ... COMPUTE STATISTICS FOR COLUMNS.
  source: https://github.com/trinodb/trino/issues/26214
  examples:
  - 'Invalid column statistics data: ColumnStatisticsObj(colName:at, colType:timestamp'
- id: hive.schema_column_mismatch
  contains:
  - doesn't have a default value
  - violates not-null constraint
  - is of type boolean but expression is of type
  - is of type character but expression is of type
  - 'operator does not exist: '
  meaning: A column in the metastore's database has no value, or not the type that Hive expects.
  advice: >-
    The schema is from another version than this metastore, or was converted from another kind of database. Compare the
    column in the error with Hive's script in `scripts/metastore/upgrade`, and run `schematool -dbType TYPE -validate`.
    Take a snapshot before changing it.
- id: hive.specified_key_too_long
  contains: [Specified key was too long, Index column size too large]
  meaning: A key is too long for the metastore's MySQL.
  advice: >-
    Hive's schema assumes latin1. Create a new database with that character set, and create its tables with
    `schematool`. Take a snapshot before changing a database that is in use.
  examples:
  - Specified key was too long; max key length is 767 bytes
- id: hive.auto_create_rejected
  contains: [Error thrown executing CREATE, Error thrown executing ALTER]
  pattern: Error thrown executing (?:CREATE|ALTER) (?!TABLE `?DELETEME)
  meaning: The database rejected the metastore's attempt to create or alter its own tables.
  advice: >-
    The auto-selected types do not suit every database. Turn off `datanucleus.schema.autoCreateAll` and use `schematool
    -dbType TYPE`: `-initSchema` in a new, empty database, or `-upgradeSchema` after a snapshot.
  source: https://github.com/MicrosoftDocs/azure-docs/issues/63686
  examples:
  - '20/10/02 09:12:01 ERROR Datastore: Error thrown executing CREATE TABLE TABLE_PARAMS'
# MySQL, PostgreSQL, Oracle, SQL Server, Derby, and DataNucleus, which checks the length first.
- id: hive.data_too_long_column
  contains:
  - Data too long for column
  - value too long for type character varying
  - ORA-12899
  - String or binary data would be truncated
  - truncation error was encountered trying to shrink
  - that has maximum length of
  meaning: A value is too long for a column in the metastore's database.
  advice: >-
    Usually it is a long name, type, comment or property. Shorten it, or take a snapshot and widen the column. If the
    error says "maximum length", the limit is in Hive's jar (package.jdo), and a wider column alone does not help.
  source: https://github.com/apache/hive/pull/3119
  examples:
  - 'PSQLException: ERROR: value too long for type character varying(128)'
- id: hive.illegal_character_hostname
  contains:
  - Illegal character in hostname
  - Does not contain a valid host:port authority
  - Incomplete HDFS URI, no host
  pattern: 'Illegal character in hostname|(?:valid host:port authority: |HDFS URI, no host: hdfs://)[^\s/]*_'
  meaning: Java rejects a host name in a URI.
  advice: >-
    Usually it contains an underscore. If `hive.metastore.uris` and `fs.defaultFS` have none, it comes from a reverse
    lookup, as with Docker Compose's `PROJECT_default` network. Rename the host or the network.
  source: https://github.com/apache/gravitino/issues/9517
  examples:
  - 'URISyntaxException Illegal character in hostname at index 45: thrift://host1:9083'
- id: hive.could_not_serialize_access
  contains: [could not serialize access, ORA-08177]
  meaning: The metastore's database rolled back one of two conflicting transactions.
  advice: >-
    Hive retries most of them. If the call still fails, check that the database's default isolation level is READ
    COMMITTED, and run jobs that change the same table one at a time.
- id: hive.oracle_error
  contains: [ORA-01017, ORA-28000, ORA-28001, ORA-01653, ORA-01654, ORA-01000, ORA-00942]
  meaning: The metastore's Oracle database rejects it or is out of space.
  advice: >-
    01017, 28000 and 28001 are a wrong, locked or expired login. 01653 and 01654 are a full tablespace, 01000 is
    `open_cursors`. 00942 is a missing table: `schematool -dbType oracle -validate`.
- id: hive.clob_comparison
  contains: ['inconsistent datatypes: expected - got CLOB', Comparisons between 'CLOB]
  meaning: The metastore compares CLOB values, which Oracle and Derby reject.
  advice: >-
    Usually a client is filtering tables by a property. This is a metastore bug (HIVE-21614): do not change the column
    type. Upgrade the metastore, or make the client filter with LIKE instead of `=`.
  examples:
  - 'java.sql.SQLSyntaxErrorException: ORA-00932: inconsistent datatypes: expected - got CLOB'
- id: hive.id_allocation_leak
  contains: [RDBMSStoreManager$1.releaseConnection(, TableGenerator.obtainGenerationBlock(]
  pattern: ^\S[^\n]*\n(?:[ \t][^\n]*\n){0,3}?[ \t][^\n]*\.releaseConnection\([^\n]*\n[ \t][^\n]*TableGenerator\.obtainGenerationBlock\(
  meaning: The metastore failed while allocating IDs, and may have leaked a pooled connection.
  advice: >-
    DataNucleus does not return the connection when this commit fails, for example in a deadlock (datanucleus-rdbms
    issue 501). The ID pool may have only two connections. If calls that create tables or partitions have hung or timed
    out since, restart that metastore.
  source: https://github.com/datanucleus/datanucleus-rdbms/issues/501
  examples:
  - "org.datanucleus.exceptions.NucleusDataStoreException: Deadlock found when trying to get lock; try restarting transaction\n\tat org.datanucleus.store.rdbms.RDBMSStoreManager$1.releaseConnection(A.java:1)\n\tat org.datanucleus.store.rdbms.valuegenerator.TableGenerator.obtainGenerationBlock(A.java:1)"
- id: hive.aux_table_deadlock
  contains: [AUX_TABLE]
  pattern: Unable to lock [^\n]*AUX_TABLE[^\n]*Deadlock found
  meaning: Metastore housekeeping deadlocked on AUX_TABLE.
  advice: >-
    No user job is at fault. Housekeeping threads coordinate through rows of that table, and can block each other under
    MySQL's REPEATABLE READ (HIVE-28669). A single occurrence is harmless. If it is frequent, upgrade to a release with
    that fix, and confirm with `bdops hive check` that compactions and transaction cleanup continue.
  source: https://github.com/apache/hive/pull/5585
  examples:
  - 'Unable to lock TxnCleaner due to: SQL [INSERT INTO "AUX_TABLE"]; Deadlock found when trying to get lock; try restarting transaction'
- id: hive.housekeeping_deadlock
  contains: ['-executor-thread-', Metastore Scheduled Worker]
  pattern: \[(?:(?:Cleaner|compactor-cleaner|Initiator)-executor-thread-|Metastore Scheduled Worker )\d+\][^\n]{0,600}?(?:Deadlock found|deadlock detected|ORA-00060|deadlock victim|due to a deadlock)
  meaning: Metastore housekeeping deadlocked in the database.
  advice: >-
    The victim was a metastore thread, which retries in its next cycle, so no statement needs rerunning. Confirm with
    `bdops hive check` that compactions and their cleanup continue. If it is frequent, the database's log names the two
    statements. If both are the Cleaner's, set `hive.compactor.cleaner.threads.num` to 1 and look for a fixed release
    (HIVE-27332).
- id: hive.database_deadlock
  contains:
  - Deadlock found when trying to get lock
  - 'ERROR: deadlock detected'
  - Too many repeated deadlocks in
  - ORA-00060
  - chosen as the deadlock victim
  - A lock could not be obtained due to a deadlock
  meaning: The metastore's database aborted a deadlocked transaction.
  advice: >-
    Rerun the statement. If it is frequent, run jobs that change the same table one at a time. The database's log, or
    `SHOW ENGINE INNODB STATUS`, names the two statements.
  examples:
  - Deadlock found when trying to get lock; try restarting transaction
# At INFO level, this only means that the statement runs row by row.
- id: hive.vectorized_plan_failed
  contains: [is not in the vectorization context column map, Could not vectorize expression]
  pattern: 'FAILED: [^\n]*(?:is not in the vectorization context column map|Could not vectorize expression)'
  meaning: Hive could not build a vectorized plan for the statement.
  advice: >-
    Run it with `SET hive.vectorized.execution.enabled=false`. This is a bug in this release, not a SQL mistake: keep
    the setting for this statement.
  examples:
  - 'FAILED: SemanticException Could not vectorize expression: f'
- id: hive.metastore_call_timeout
  contains: ['Timeout when executing method: ']
  meaning: A call exceeded the metastore's time limit.
  advice: >-
    Check whether its database is slow (HIVE_METASTORE_SLOW). Otherwise handle fewer partitions at once: drop them in
    batches, or set `hive.msck.repair.batch.size`. The limit is `hive.metastore.client.socket.timeout`. An ALTER with
    CASCADE reads PART_COL_STATS for each partition: check with EXPLAIN in the database that it uses an index.
  examples:
  - 'MetaException(message:Timeout when executing method: get_partitions; 600001ms exceeds'
- id: hive.drop_failed
  contains: [metastore delete operations failed]
  meaning: A metastore drop failed, or succeeded and was retried.
  advice: >-
    The `Suppressed` lines give the reason. `not found` means the first attempt timed out but succeeded: confirm that
    the object is gone, and see HIVE_METASTORE_SLOW. Its files may remain. If it still exists, read the metastore's log
    at that time. After a RENAME, column statistics under the old name can block the drop (HIVE-27539): rename it back
    first.
- id: hive.max_message_size_reached
  contains: [MaxMessageSize reached]
  meaning: A response exceeds Thrift's size limit.
  advice: >-
    If even listing databases fails, the port speaks HTTP or TLS, as an ingress does: use the metastore's own port
    (9083). Otherwise the response usually lists very many partitions: filter them. Or raise
    `hive.thrift.client.max.message.size` on the calling side.
  examples:
  - 'TTransportException: MaxMessageSize reached'
- id: hive.statistics_type_unknown
  contains: ['Struct:ColumnStatisticsObj(colName:null, colType:null, statsData:null)']
  meaning: The metastore is too old for the statistics that its client sends.
  advice: >-
    It does not know that type, such as DATE before Hive 1.2, and a protocol error may follow. Upgrade it, or stop the
    client from writing column statistics (Trino: `hive.collect-column-statistics-on-write=false`). An INSERT's rows may
    already be written: check before rerunning.
- id: hive.session_handle_unset
  contains: [Required field 'sessionHandle' is unset]
  meaning: A client sent a statement without having a session.
  advice: >-
    Its OpenSession failed, and the client continued anyway. HiveServer2's log has the reason, at `Error opening
    session`. Give the client a user name, even with NOSASL, and check that Hive may impersonate that user.
- id: hive.error_closing_operation
  contains: [Error closing operation, Error closing session]
  pattern: 'Error closing (?:operation|session): ?\n[^\n]*Invalid (?:Operation|Session)Handle'
  meaning: A client closed a session or statement that no longer exists.
  advice: >-
    The statement may have succeeded: do not rerun it only because of this. A driver retries a close that timed out, and
    newer drivers ignore this response (HIVE-25509). Or the server closed it as idle, or was restarted.
- id: hive.invalid_session_handle
  contains: [Invalid SessionHandle, Invalid OperationHandle]
  pattern: '(?<!Error closing operation:\n)(?<!Error closing operation: \n)(?<!Error closing session:\n)(?<!Error closing session: \n)^[^\n]*Invalid (?:Session|Operation)Handle'
  meaning: A client uses a session or statement that this server does not have.
  advice: >-
    Reconnect. The server was restarted, or closed it after `hive.server2.idle.session.timeout` or `.operation.timeout`.
    A load balancer must keep each client on one server. A write may have finished or still be running: check before
    rerunning.
  source: https://github.com/dropbox/PyHive/issues/394
  examples:
  - 'HiveSQLException: Invalid SessionHandle: SessionHandle [2ad5]'
- id: hive.connection_limit
  contains: ['Connection limit per ', over max connections, over max user connections]
  meaning: A user or address has reached its connection limit.
  advice: >-
    `bdops hive sessions` lists the connections. Make that client close idle ones before you raise
    `hive.server2.limit.connections.per.user` or `.per.ipaddress`. Huawei's Hive says `over max`, and sets its limits
    under `hive.server.session.control`.
  examples:
  - 'Connection limit per user reached (user: etl limit: 50)'
- id: hive.ldap_filter_rejected
  contains: [User not a member of specified list]
  meaning: The password is right, but an LDAP filter excludes the user.
  advice: >-
    Check `hive.server2.authentication.ldap.userFilter` and `.groupFilter`. If the user is in such a group, compare
    `.groupDNPattern` and `.groupMembershipKey` with the `ldapsearch` output for that group.
- id: hive.password_rejected
  contains: [Error validating the login]
  meaning: The server rejected a password.
  advice: >-
    Usually the name or password is wrong, or the account is locked. A JDBC client without credentials sends
    `anonymous`: use `beeline -n USER -p`. The server's log has the reason. If all users fail, test LDAP and its
    certificate from the server's host, and check `hive.server2.authentication.ldap.url`.
  examples:
  - 'Peer indicated failure: Error validating the login'
- id: hive.compile_lock_timeout
  contains: [Attempt to acquire compile lock timed out]
  meaning: A statement timed out waiting for the compile lock.
  advice: >-
    `bdops hive check` names the blocking statement (HIVE_COMPILE_QUEUE). `hive.driver.parallel.compilation` lets
    sessions compile in parallel.
  examples:
  - Attempt to acquire compile lock timed out.
- id: hive.invalid_resource_request
  contains:
  - InvalidResourceRequestException
  - is more than the supported max container capability
  - is beyond the cluster container capability
  meaning: Tez or MapReduce requests a larger container than YARN allows.
  advice: >-
    Keep `hive.tez.container.size` and `tez.am.resource.memory.mb` within `yarn.scheduler.maximum-allocation-mb`; on
    MapReduce, `mapreduce.map.memory.mb` and `mapreduce.reduce.memory.mb`. The error says whether memory, cores or a
    label is the problem.
  examples:
  - 'InvalidResourceRequestException: Invalid resource request, requested memory < 0'
- id: hive.too_many_counters
  contains: ['Too many counters: ']
  meaning: A statement has more counters than Tez or MapReduce allows.
  advice: >-
    Raise `tez.counters.max` in tez-site.xml, and restart HiveServer2. For MapReduce it is `mapreduce.job.counters.max`
    in mapred-site.xml. Or split the statement.
  examples:
  - 'LimitExceededException: Too many counters: 1201 max=1200'
- id: hive.shuffle_fetch_failures
  contains:
  - Shuffle failed with too many fetch failures
  - being failed for too many output errors
  - Exceeded MAX_FAILED_UNIQUE_FETCHES
  meaning: Tasks cannot fetch shuffle output.
  advice: >-
    The task's log names the host. Check that its NodeManager is running, has free disk space, and has its shuffle port
    open.
  examples:
  - Shuffle failed with too many fetch failures and insufficient progress
- id: hive.anonymous_denied
  contains: [user=anonymous, 'user [anonymous]', name=anonymous]
  pattern: 'Permission denied: (?:user=anonymous,|user \[anonymous\]|Principal \[name=anonymous,)'
  meaning: The client gave no user name, and `anonymous` lacks the permission.
  advice: >-
    Connect as a user who has the permission: `beeline -n USER`, or set the user in the JDBC connection. The error names
    the object and, for a path, its owner. Do not grant anything to `anonymous`: that opens it to every client without a
    name.
  source: https://github.com/cloudera/impyla/issues/258
  examples:
  - 'Permission denied: user=anonymous, access=EXECUTE, inode="/tmp/hadoop-yarn"'
- id: hive.scratch_dir_denied
  contains: [inode="/tmp/hive]
  pattern: 'Permission denied: user=[^\n]*?inode="/tmp/hive(?:-[\w.-]+)?["/]'
  meaning: A user is denied access to what looks like Hive's scratch directory.
  advice: >-
    `hive.exec.scratchdir` itself may belong to whoever ran the first query, but all users must write there: make Hive's
    user its owner, with mode 733. A user's own subdirectory stays private: make that user its owner. With
    `hive.server2.enable.doAs`, statements run as their user, otherwise as Hive's.
  examples:
  - 'AccessControlException: Permission denied: user=bob, access=WRITE, inode="/tmp/hive":ana:hdfs:drwxr-xr-x'
- id: hive.home_dir_missing
  contains: [inode="/user]
  pattern: 'Permission denied: user=[^\n]{0,100}?access=WRITE, inode="/user"'
  meaning: The user seems to have no HDFS home directory.
  advice: >-
    Jobs keep their jars there. As the HDFS superuser, run `hdfs dfs -mkdir /user/NAME` and `hdfs dfs -chown NAME
    /user/NAME` for the user in the error. Do not open up /user itself. If it exists, a location points to another
    missing directory under /user.
  examples:
  - 'RuntimeException: AccessControlException: Permission denied: user=user1, access=WRITE, inode="/user":hdfs:supergroup:drwxr-xr-x'
- id: hive.sticky_bit_denied
  contains: [Permission denied by sticky bit, is not the owner of inode]
  meaning: Only a file's owner may move it or change its permissions.
  advice: >-
    Make the statement's user the owner of the file in the error; without `hive.server2.enable.doAs`, that is Hive's
    user. Or load a copy from a directory without the sticky bit. Before Hive 3, `hive.warehouse.subdir.inherit.perms`
    changes the permissions of moved files. Rows may already be written: check before rerunning.
  examples:
  - 'FAILED: Execution Error, return code 1 from MoveTask. AccessControlException: Permission denied. user=user1 is not the owner of inode=000000_0'
- id: hive.group_change_denied
  contains: ['does not belong to ']
  pattern: 'AccessControlException\)?: User (?:\S+ )?does not belong to '
  meaning: A file cannot be given a group that its owner is not in.
  advice: >-
    Before Hive 3, `hive.warehouse.subdir.inherit.perms` gives new files the group of the table's directory. Add the
    user to that group as the NameNode sees it (`hdfs groups USER`), or change the directory's group. Rows may already
    be written: check before rerunning.
- include: hdfs_client.permission_denied
  advice: >-
    The error names the user, the path and its owner. If it is /user/hive and your warehouse is elsewhere, that process
    lacks `hive.metastore.warehouse.dir`. {NOT_THE_PARENT}. If a local directory was meant, as in INSERT OVERWRITE LOCAL
    DIRECTORY, some releases create it in HDFS (HIVE-28473): write to HDFS and download the files. Otherwise grant
    access to that path only, with an ACL or in Ranger. With `hive.server2.enable.doAs`, statements run as their user,
    otherwise as Hive's. A compaction runs as the owner of the table's directory, and a partition may have another
    owner. If the user is a service such as Trino, it does not impersonate in this call: check its settings and newer
    releases.
  examples:
  - 'AccessControlException: Permission denied: user=user1, access=WRITE, inode="/w"'
- id: hive.quota_exceeded
  contains:
  - DSQuotaExceededException
  - NSQuotaExceededException
  - The DiskSpace quota of
  - The NameSpace quota (directories and files)
  meaning: A directory has reached its quota.
  advice: >-
    `hdfs dfs -count -q -h PATH` shows the quota of the directory in the error. Replicas and staging directories count
    too. Free some space, or raise the quota.
  examples:
  - 'DSQuotaExceededException: The DiskSpace quota of /w is exceeded'
- id: hive.directory_item_limit
  contains: [The directory item limit of]
  meaning: A directory has reached the HDFS item limit.
  advice: >-
    For Hive's scratch directory, `hive --service cleardanglingscratchdir` removes those of dead sessions if
    `hive.scratchdir.lock` is on. It is off by default, and directories created without it remain: move aside those
    older than every running session. For a table, see `bdops hive tables --problems`.
  examples:
  - 'The directory item limit of /tmp/hive/hive is exceeded: limit=1048576'
- id: hive.parquet_file_empty
  contains: [is not a Parquet file]
  pattern: 'is not a Parquet file \((?:length is too low|too small length): [04]\)'
  meaning: A Parquet file is empty.
  advice: >-
    Its writer is still running or has died. For a Hudi, Iceberg or transactional table, have the writer roll back that
    write. Otherwise move the file out of the table once the writer has stopped, and check whether its rows are missing.
- id: hive.flush_length_read_as_orc
  contains: [_flush_length]
  pattern: _flush_length[^\n]{0,200}(?:Malformed ORC file|Invalid postscript)
  meaning: A reader mistakes a streaming write's side file for ORC.
  advice: >-
    That file records how much of an open delta is committed. Do not delete or move it. The reader does not support
    transactional tables: read through HiveServer2, or use a release that does.
- id: hive.malformed_orc_file
  contains: [Malformed ORC file, is not a Parquet file]
  pattern: ^(?![^\n]*_flush_length)[^\n]*?(?:Malformed ORC file(?!\. Can ?not read SQL type)|is not a Parquet file)
  meaning: A file is not in its table's format.
  advice: >-
    If another reader or an earlier query can read it, the file is intact and this reader is incompatible with its
    writer, as Hive 3.1 is with ORC from old Presto: upgrade, and move nothing. LOAD DATA and copies do not convert
    formats. If the file is still being written, or belongs to a transactional or Iceberg table, leave it in place.
    Otherwise move it out of the table, and INSERT its rows from a table of its own format. If it correctly starts with
    `PAR1` or `ORC`, it is truncated or corrupt: rewrite its rows from their source. If all files are affected, the
    table is declared wrongly, for example by `hive.default.fileformat`: SET FILEFORMAT to their format, also for each
    partition. Changing from ORC needs `SET hive.exec.schema.evolution=false`. For text, also set the SerDe's
    `field.delim`, or all values can read as NULL. For JSON, set its SerDe again.
  source: https://github.com/Alluxio/alluxio/pull/13145
  examples:
  - 'FileFormatException: Malformed ORC file /t/a.csv. Invalid postscript.'
- id: hive.client_without_acid
  contains: [Your client does not appear to support]
  meaning: A client cannot read transactional tables.
  advice: >-
    Read a transactional table through HiveServer2, or give that client an external copy. Turning off the check gives
    wrong rows.
  examples:
  - Your client does not appear to support insert-only tables.
- id: hive.transaction_timed_out
  contains: ['could be found, may have timed out']
  meaning: The metastore cannot find a transaction or lock, usually because it had no heartbeat.
  advice: >-
    Only writes to transactional tables are rolled back. Any other table may have the new rows: check before rerunning.
    Check whether HiveServer2 paused (HIVE_HEAP) or lost the metastore for longer than `hive.txn.timeout`, which must be
    the same on all servers. If it happens sooner with Oracle and BoneCP, set `datanucleus.connectionPoolingType` to
    dbcp.
  examples:
  - 'LockException: No record of transaction txnid:7 could be found, may have timed out'
- id: hive.not_enough_history_available
  contains: [Not enough history available for]
  meaning: A transactional table's files are newer than the reader's snapshot.
  advice: >-
    Rerun the statement. If it persists, check whether the metastore's database was restored, the directory was copied
    from elsewhere, or an INSERT OVERWRITE failed. If so, stop writes to the table, and copy its directory before
    anything else. Do not delete any `base_`.
  examples:
  - 'Not enough history available for (7,9).  Oldest available base: /w/t/base_0000012'
- id: hive.compaction_file_exists
  contains: [FileAlreadyExistsException]
  pattern: FileAlreadyExistsException[^\n]*/_tmp_[^\n]*/bucket_\d
  meaning: A compaction task found the file of its own earlier attempt.
  advice: >-
    The job's log shows why the first attempt ended, often preemption. Compact again in a queue without preemption
    (`hive.compactor.job.queue`). Hive 4 removes such files itself (HIVE-24882).
  source: https://github.com/apache/hive/pull/2069
  examples:
  - 'ERROR YarnChild: FileAlreadyExistsException: /w/t/_tmp_3f/delete_delta_1_9/bucket_00000 already exists'
- id: hive.compaction_empty_bucket
  contains: [No 'original' files found for bucketId]
  meaning: A compaction found a bucket with no file that has rows.
  advice: >-
    List the directory in the error: the usual cause is a 0-byte file from LOAD DATA or a manual copy (HIVE-25722). Move
    only that file out of the table, then run `bdops hive compact TABLE`.
  source: https://github.com/apache/hive/pull/2799
  examples:
  - 'IllegalStateException: No ''original'' files found for bucketId=3 in hdfs://nn/w/t/delta_2_2'
- id: hive.string_for_varchar
  contains: [String cannot be cast to]
  pattern: java\.lang\.String cannot be cast to (?:class )?org\.apache\.hadoop\.hive\.common\.type\.Hive(?:Varchar|Char)\b
  meaning: A VARCHAR or CHAR column received a plain string.
  advice: >-
    Usually the table's SerDe or storage handler does not support that type. Use a newer one, or declare such columns as
    STRING, also within structs. If a custom function is in the stack trace, it returns the wrong class.
- id: hive.deletes_in_wrong_bucket
  contains: [Corrupted records with different bucket ids]
  meaning: A transactional table's deletes are in the files of other buckets.
  advice: >-
    If an ALTER lowered its bucket count, every later DELETE and UPDATE can cause this. Stop them, and keep a copy of
    the table's directory. Run `bdops hive compact TABLE --minor`, which fixed it on Hive 4.0.1. That needs two deltas
    of one kind: otherwise first INSERT a marked row twice, and leave those rows out of the copy. A major compaction
    fails. Only after the minor compaction has merged them, INSERT the rows into a new table: before that, reads can
    show deleted rows, even with vectorization off. If there was no such ALTER, check what else writes to the table.
- id: hive.duplicate_row_ids
  contains: ['Two readers for {', Wrong sort order of Acid rows detected]
  meaning: Rows of a transactional table have duplicate IDs or are out of order.
  advice: >-
    Compacting again does not help. Stop writes to the table, copy its directory, and do not delete any delta. Check
    whether a tool wrote there bypassing Hive. If a SELECT works, copy the rows into a new table, STORED AS ORC, and
    check it for duplicates.
  examples:
  - 'IOException: Wrong sort order of Acid rows detected for the rows: a and b'
- id: hive.zookeeper_no_auth
  contains: [KeeperErrorCode = NoAuth]
  meaning: A ZooKeeper ACL denies access.
  advice: >-
    `getAcl PATH` in the ZooKeeper shell shows who may use the znode in the error. Check whether Hive's principal
    changed, or Kerberos was turned on or off.
  examples:
  - KeeperErrorCode = NoAuth for /hiveserver2
- id: hive.zookeeper_invalid_acl
  contains: [KeeperErrorCode = InvalidACL]
  meaning: The process creates a znode with an authenticated ACL, but has not logged in to ZooKeeper.
  advice: >-
    It needs a keytab and SASL for ZooKeeper: look above for a failed login. A DROP with an LLAP path while no LLAP
    daemon is running is HIVE-27911: start LLAP and rerun it.
  examples:
  - 'org.apache.zookeeper.KeeperException$InvalidACLException: KeeperErrorCode = InvalidACL for /llap-sasl/user-hive'
- id: hive.zookeeper_client_auth_failed
  contains: [The ZooKeeper client is AuthFailed, KeeperErrorCode = AuthFailed]
  meaning: The Kerberos login to ZooKeeper fails.
  advice: >-
    The process's user must be able to read the keytab, and `klist -kt KEYTAB` must list its principal. If the realm
    changed, update krb5.conf and the principal in the client's URL. `kinit` on that host shows whether it can reach the
    KDC.
  examples:
  - '14/05/19 10:52:00 WARN utils.HAClientUtilDummyWatcher: The ZooKeeper client is AuthFailed'
# Authentication and authorization.
- include: kerberos.clock_skew
- id: hive.no_server_fqdn
  contains: [no serverFQDN]
  meaning: The client gave Kerberos no server name.
  advice: Connect using the full host name in the server's principal (`klist -kt` on its keytab), not an address.
- id: hive.no_cross_realm_trust
  contains: [Server krbtgt/]
  pattern: Server krbtgt/\S+ not found in Kerberos database
  meaning: The client looks for the server in a Kerberos realm that its KDC does not trust.
  advice: >-
    The realm follows `krbtgt/`. If it is wrong, the client guessed it from the host name: connect using the name in the
    server's principal, and map its domain under `[domain_realm]` in the client's krb5.conf. If it is right, the two
    KDCs need a cross-realm trust.
- id: hive.principal_not_in_kdc
  contains: [not found in Kerberos database]
  pattern: Server (?:\S+ )?not found in Kerberos database
  meaning: The KDC does not know the principal that the client requests.
  advice: >-
    The client builds it from `principal=` in its URL and the host name. Use the full name in the server's keytab
    (`klist -kt`), not an address or alias. A load balancer needs its own principal. If the KDC's log shows an address
    although the URL has a name, check reverse DNS on the client: `getent hosts ADDRESS`. PyHive and impyla append the
    host themselves: their `kerberos_service_name` is only the first part, such as `hive`.
- id: hive.hadoop_principal_unset
  contains:
  - Can't get Master Kerberos principal for use as renewer
  - Failed to specify server's Kerberos principal name
  - Server has invalid Kerberos principal
  meaning: A Hadoop server's principal is missing or wrong in the configuration.
  advice: >-
    Give that process the cluster's yarn-site.xml and hdfs-site.xml. The renewer is `yarn.resourcemanager.principal`,
    which is needed even without YARN. The NameNode's is `dfs.namenode.kerberos.principal`. If only the hosts in the
    error differ, check DNS.
  examples:
  - 'Error: java.io.IOException: Can''t get Master Kerberos principal for use as renewer'
- id: hive.principal_without_realm
  contains: [No rules applied to]
  pattern: No rules applied to [\w.-]+/[\w.-]+(?![\w.@-])
  meaning: A principal has a host but no realm.
  advice: >-
    The `hadoop.security.auth_to_local` rules need the realm. Make the client send `user/host@REALM` or the bare user
    name. For a delegation token, this is its owner or renewer. If the client strips the realm, upgrade it.
- id: hive.no_auth_to_local_rule
  contains: [No rules applied to]
  pattern: No rules applied to (?![\w.-]+/[\w.-]+(?![\w.@-]))
  meaning: No Hadoop rule maps this principal to a user.
  advice: >-
    The process that logged this needs the cluster's current core-site.xml on its classpath. If the realm changed or the
    user is from another realm, add a rule to `hadoop.security.auth_to_local`. `hadoop kerbname PRINCIPAL` tests the
    rules.
  examples:
  - 'org.apache.hadoop.security.authentication.util.KerberosName$NoMatchingRule: No rules applied to user1@EXAMPLE.COM'
- id: hive.mapreduce_not_supported
  contains: [hive execution engine mr is not supported, mr execution engine is not supported]
  meaning: This Hive build does not allow MapReduce.
  advice: >-
    HDP 3 and CDP run only Tez: remove `hive.execution.engine=mr` from the script or hive-site.xml. Writing to Iceberg
    on Tez needs Hive 4 or a CDP with Iceberg; otherwise write with Spark or Trino.
- id: hive.hidden_column_statistics
  contains: [Column $]
  pattern: Column \$\w+ doesn.t exist in table
  meaning: A client requests statistics for one of its own hidden columns.
  advice: >-
    Presto and Trino add columns such as `$path`, and this metastore rejects names that the table lacks. Upgrade that
    client.
- id: hive.geometry_null
  contains: [Internal error - ST_, Invalid arguments - one or more arguments are null]
  pattern: 'Internal error - ST_\w+: (?:java\.lang\.)?NullPointerException|Invalid arguments - one or more arguments are null'
  meaning: A geometry function received a NULL.
  advice: >-
    It returns NULL for that row, and the query continues. Count the rows with NULL coordinates or shapes, and exclude
    them with WHERE. A header or non-numeric text also reads as NULL.
- id: hive.cipher_not_supported
  contains: [is not supported/enabled]
  meaning: Java does not support a Kerberos ticket's cipher.
  advice: >-
    For AES256, Java before 8u161 needs the JCE policy files or an update. Newer versions reject DES and RC4: give the
    principal AES keys. Also check `permitted_enctypes` in krb5.conf.
  examples:
  - 'javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: Failure unspecified at GSS-API level (Mechanism level: Encryption type AES256 CTS mode with HMAC SHA1-96 is not supported/enabled)]'
- id: hive.keytab_mismatch
  contains:
  - Checksum failed
  - Cannot find key of appropriate type
  - Specified version of key is not available
  - no support for encryption type
  pattern:
  - (?:KrbException|GSSException|KrbCryptoException|GeneralSecurityException)[^\n]*Checksum failed
  - Cannot find key of appropriate type|Specified version of key is not available|no support for encryption type
  meaning: The server's keytab does not match the client's ticket.
  advice: >-
    Compare `kvno PRINCIPAL` with `klist -kte KEYTAB` on each server: the key may have been regenerated, or be of a type
    that this Java lacks. After replacing the keytab, restart the server and `kinit` again. If it fails only through a
    load balancer or alias, the ticket is for another name: replace `_HOST` in the URL's `principal=` with the
    balancer's full name. Each server then needs that principal in its keytab and in
    `hive.server2.authentication.kerberos.principal`. If only one of several servers rejects it, the client's principal
    may name another host: use `_HOST` there (for a metastore, in `hive.metastore.kerberos.principal`).
  source: https://ultrabug.fr/Tech%20Blog/2017/2017-06-02-load-balancing-hadoop-hive-with-f5-big-ip/
  examples:
  - 'GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)'
- id: hive.sasl_qop_mismatch
  contains: [No common protection layer between client and server]
  meaning: Two Kerberos peers disagree on the connection's protection level.
  advice: >-
    With a NameNode, ResourceManager or metastore, `hadoop.rpc.protection` must be the same on both sides. A metastore
    with TLS may override its own (HIVE-29615). With HiveServer2, set `saslQop` in the client's URL to the value of
    `hive.server2.thrift.sasl.qop`.
  source: https://github.com/apache/hive/pull/6492
  examples:
  - 'DestHost:destPort nn1:8020 SaslException: No common protection layer between client and server'
- id: hive.unsupported_mechanism_type
  contains: [Unsupported mechanism type]
  meaning: The client and server expect different authentication methods.
  advice: >-
    The client's URL needs `principal=` exactly when `hive.server2.authentication` is KERBEROS. Cloudera's driver uses
    `AuthMech=1`, `KrbHostFQDN` and `KrbServiceName` instead. In Python, run `kinit`, and pass
    `kerberos_service_name='hive'` with `auth_mechanism='GSSAPI'` (impyla) or `auth='KERBEROS'` (PyHive).
  examples:
  - 'Error: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000: Peer indicated failure: Unsupported mechanism type PLAIN'
- id: hive.no_protocol_version_header
  contains: [No protocol version header]
  meaning: A Python client received a response that is not plain Thrift.
  advice: >-
    HiveServer2 expects SASL, even with authentication NONE. Give impyla `auth_mechanism='PLAIN'`, or 'GSSAPI' with
    Kerberos. Otherwise compare the port, TLS and `hive.server2.transport.mode`.
- id: hive.sasl_plugin_missing
  contains: [No worthy mechs found, 'no mechanism available: Unable to find a callback']
  meaning: A client such as PyHive or Hue lacks a SASL plugin.
  advice: >-
    Install `cyrus-sasl-plain` and `cyrus-sasl-gssapi` on the client's host, and restart the client. On Debian they are
    `libsasl2-modules` and `libsasl2-modules-gssapi-mit`. On Windows, the plugins must be in `C:/CMU/bin/sasl2`.
- id: hive.unknown_service
  contains: ['Available Services: ']
  meaning: The `hive` script does not know the requested service.
  advice: >-
    Compare the name after `--service` with the list. If it is listed, the start script may have Windows line endings,
    which become part of the name: `file SCRIPT` shows CRLF, and `dos2unix SCRIPT` removes them.
- id: hive.token_needs_kerberos
  contains: [Delegation Token can be issued only with]
  meaning: A process without a Kerberos login asks for a delegation token.
  advice: Give it a keytab, or have its launcher fetch the token.
  examples:
  - 'java.io.IOException: Delegation Token can be issued only with kerberos or web authentication'
- id: hive.delegation_token_invalid
  contains: ['DIGEST-MD5: IO error acquiring password', token expired or does not exist, can't be found in cache]
  meaning: A delegation token has expired, or this server does not know it.
  advice: >-
    Restart a long job or an old session. If it fails on only one server or since a restart, the servers keep tokens in
    memory: give all the same database or ZooKeeper store in `hive.cluster.delegation.token.store.class`. Trino may
    cache a lost token for `hive.metastore.thrift.delegation-token.cache-ttl`. If it expires after a day, before its
    `maxDate`, it was not renewed, or Hive before 4 did not store the renewal: raise
    `hive.cluster.delegation.token.renew-interval`. A job that uses two clusters' metastores needs a token for each,
    named by `hive.metastore.token.signature`.
  source: https://github.com/cloudera/hue/issues/2735
  examples:
  - 'SecretManager$InvalidToken: token expired or does not exist: owner=a'
- id: hive.python_thrift_too_old
  contains: ['''http.client'' has no attribute ''HTTP''']
  meaning: A Python client's Thrift library is too old for HTTP transport.
  advice: >-
    It has not contacted the server yet. Upgrade `thrift` and the client. Old impyla releases also lack Kerberos over
    HTTP.
- id: hive.pyhive_auth_mismatch
  contains: [Password should be set if and only if in LDAP or CUSTOM mode]
  meaning: PyHive's `password` and `auth` arguments conflict.
  advice: >-
    It has not contacted the server yet. With a password, pass `auth='LDAP'` or `auth='CUSTOM'`, matching
    `hive.server2.authentication`. For other methods, pass no password.
- id: hive.problem_callback_handler
  contains: [Problem with callback handler]
  meaning: The server's own check rejects a Kerberos login.
  advice: >-
    The server's log has the reason. Usually no `hadoop.security.auth_to_local` rule matches the client's realm. Also
    compare the client's service name with `hive.server2.authentication.kerberos.principal`.
- id: hive.ldap_certificate_untrusted
  contains: [simple bind failed]
  pattern: simple bind failed[^\n]{0,300}PKIX path
  meaning: HiveServer2 does not trust the LDAP server's certificate.
  advice: Add that CA to the truststore of HiveServer2's Java, and restart it. The client's truststore is irrelevant.
- id: hive.set_in_setting_name
  contains: ['Cannot modify SET ', 'Cannot modify set ']
  meaning: The word SET became part of the setting's name.
  advice: >-
    Remove spaces and line breaks from the start of the statement, and send each SET on its own. In a client's
    `configuration`, give only the name. The whitelist needs no change.
- id: hive.ldap_error_code
  contains: ['LDAP: error code', javax.naming.CommunicationException, Error validating LDAP user]
  meaning: LDAP rejects the login or is unreachable.
  advice: >-
    Code 49 means a wrong password or DN, and 32 a wrong base. If another client can log in, this one may not be sending
    the password. Try `ldapsearch` from the server's host with the DN built from
    `hive.server2.authentication.ldap.userDNPattern`, `.baseDN` or `.Domain`. With ldaps, Java must trust the
    certificate. The user `anonymous` means the client sent no name. If Kerberos was intended, add `principal=` to the
    URL.
- id: hive.no_appropriate_protocol
  contains: [No appropriate protocol, 'Received fatal alert: protocol_version']
  meaning: The two sides have no TLS version in common.
  advice: >-
    Recent Java updates reject TLS 1.0 and 1.1. For MySQL, add `enabledTLSProtocols=TLSv1.2` to
    `javax.jdo.option.ConnectionURL`, or use a newer driver. `useSSL=false` also works, but sends everything
    unencrypted. Otherwise upgrade the older side.
- id: hive.certificate_untrusted
  contains: [PKIX path, No subject alternative, trustAnchors parameter must be non-empty, CertificateExpiredException]
  meaning: A certificate is not trusted, or is for another name.
  advice: >-
    `openssl s_client -connect HOST:PORT` shows the chain, names and dates. The calling side needs the CA in its
    truststore: `sslTrustStore` in a client's URL, or Java's truststore for a database, LDAP or S3.
- id: hive.proxy_host_not_allowed
  contains: [Unauthorized connection for super-user, Failed to validate proxy privilege]
  meaning: Hadoop does not let Hive's user impersonate others from this host.
  advice: >-
    Add the host in the error to `hadoop.proxyuser.USER.hosts` in core-site.xml. NameNodes, ResourceManagers and
    metastores must reload it. `Failed to validate proxy privilege of A for B` is HiveServer2's own check: there USER is
    A, such as `hue`, and also needs `.groups`. Set both in HiveServer2's core-site.xml and restart it. Do this only for
    a trusted service's user, which can then act as all those users. List the users and hosts instead of using `*`.
  examples:
  - Failed to validate proxy privilege of ann for hive
- id: hive.function_forbidden
  contains: ['UDF ', transform clause is disallowed, Insufficient privileges to execute]
  pattern: UDF \w+ is not allowed|transform clause is disallowed|Insufficient privileges to execute
  meaning: HiveServer2 forbids this function or command.
  advice: >-
    GRANT does not help. Functions are blocked by `hive.server2.builtin.udf.blacklist`, commands by
    `hive.security.command.whitelist`, and TRANSFORM by authorization itself. Allowing them lets users run any code as
    Hive. Instead, have an administrator install a permanent function.
  examples:
  - 'FAILED: SemanticException UDF reflect is not allowed'
- id: hive.admin_privilege
  contains: ['[ADMIN PRIVILEGE]', doesn't belong to role admin]
  meaning: Only a Hive administrator may do this.
  advice: >-
    Run `SET ROLE ADMIN` first: no session starts with that role. If that is denied, an administrator must grant the
    role in Hive or Ranger. The initial administrators are listed in the metastore's `hive.users.in.admin.role`.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. dmp_B doesn''t belong to role admin (state=08S01,code=1)'
- id: hive.path_privilege_missing
  contains: [type=DFS_URI, type=LOCAL_URI]
  pattern: does not have following privileges[^\n]{0,200}?type=(?:DFS|LOCAL)_URI
  meaning: The user lacks a permission on a path, not on a table.
  advice: >-
    GRANT does not help: the user must own the path in the error, and have read and write access to everything under it.
    If the path does not exist, its nearest parent counts. `LOCAL_URI` is a path on HiveServer2's host, not the
    client's.
  examples:
  - 'Error: Permission denied. Principal [name=u, type=USER] does not have following privileges on Object [type=DFS_URI, name=/tmp/a/a] for operation CREATETABLE : [SELECT, INSERT, DELETE, OBJECT OWNERSHIP]'
- id: hive.reserved_partition_value
  contains: [Partition value contains a reserved substring]
  meaning: A statement names the NULL partition or another reserved value.
  advice: >-
    `__HIVE_DEFAULT_PARTITION__` means some rows have a NULL or empty key, and SQL cannot add their partition. Make the
    writer give them a value, or register partitions through the metastore, as with Hudi's `hms` sync mode.
- id: hive.hudi_sync_url_wrong
  contains: ['Cannot create hive connection jdbc:']
  pattern: hive connection jdbc:(?!hive)
  meaning: Hudi has a database URL instead of a HiveServer2 URL.
  advice: >-
    Set `hoodie.datasource.hive_sync.jdbcurl` to `jdbc:hive2://HOST:PORT`, with Hive credentials. Hudi does not connect
    to the metastore's database.
- id: hive.hudi_partition_values_mismatch
  contains: [does not match with partition values]
  meaning: The number of values in a Hudi partition path differs from the table's key count.
  advice: >-
    Each slash starts a value, so 2019/01/17 gives three. Choose a
    `hoodie.datasource.hive_sync.partition_extractor_class` that matches the directories, or declare a key for each
    level. Change the directory format only in a new table.
- id: hive.default_partition_not_numeric
  contains: ['For input string: "__HIVE_DEFAULT_PARTITION__"']
  meaning: Hive parses the NULL partition's name as a number.
  advice: >-
    A numeric partition key has rows without a value. Hive 4.0's MSCK fails on their directory (HIVE-28654), regardless
    of `hive.msck.path.validation`. Upgrade, or add the other partitions with ALTER TABLE ... ADD PARTITION, each with
    its LOCATION: without that, a directory such as p=01 is not read. Make the writer give such rows a value.
  source: https://github.com/apache/hive/pull/5568
  examples:
  - 'ERROR Error while compiling statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.ddl.DDLTask. For input string: "__HIVE_DEFAULT_PARTITION__"'
- id: hive.token_key_missing
  contains: [No key found with keyId]
  meaning: The metastore cannot find its token signing key.
  advice: >-
    If several metastores share the database, each may look up its key under a wrong ID when renewing it (HIVE-26632):
    upgrade. Do not change rows in MASTER_KEYS. Otherwise check whether the database was restored or cleaned.
  source: https://github.com/apache/hive/pull/3673
  examples:
  - 'DelegationTokenStore$TokenStoreException: NoSuchObjectException(message:No key found with keyId: 1)'
- id: hive.sentry_denied
  contains: ['does not have privileges for ']
  meaning: Sentry denies the user access.
  advice: >-
    Grant the privilege to a role of one of the user's groups, which `id USER` on the server hosts lists. A LOCATION or
    LOAD also needs `GRANT ALL ON URI`. Write that path in full, with its nameservice, in both the grant and the
    statement.
  source: https://github.com/Intel-bigdata/HiBench/issues/408
  examples:
  - 'ERROR exec.DDLTask: MetaException(message:User a does not have privileges for CREATETABLE)'
- id: hive.access_denied
  contains: [HiveAccessControlException, No valid privileges, 'Authorization failed:No privilege']
  meaning: Hive's or Ranger's authorization denies the user access.
  advice: >-
    The error names the user, privilege and object: grant it in Ranger or with GRANT. If it is already granted, `hdfs
    groups USER` shows the effective groups, and Ranger's audit shows the policy and whether the plugin still receives
    policies. A LOCATION also needs a privilege on its URL, or read and write permission in the file system.
  examples:
  - 'Error: Error while compiling statement: FAILED: HiveAccessControlException Permission denied: user [user1] does not have [ALL] privilege on [wasbs://data@x.blob.core.windows.net/path/table]'
- id: hive.setting_not_whitelisted
  contains: [It is not in list of params that are allowed to be modified]
  meaning: A session may not change this setting.
  advice: >-
    Remove the SET, also from the client's URL. Or add the name to
    `hive.security.authorization.sqlstd.confwhitelist.append` and restart HiveServer2. Every user can then set it, so do
    not add settings for hooks, classes, Java options or addresses.
- include: object_store.access_denied
  also_contains:
  - NoAuthWithAWSException
  - Unable to load AWS credentials
  - No AWS Credentials provided
  - AuthorizationPermissionMismatch
  advice: >-
    The metastore, HiveServer2 and the tasks each need the key and the endpoint: a session's SET does not reach the
    metastore. Try `hadoop fs -ls PATH` as the user of each. For MinIO, check `fs.s3a.endpoint` and
    `fs.s3a.path.style.access`.
  source: https://github.com/apache/hudi/issues/10057
  examples:
  - 'NoAuthWithAWSException: No AWS Credentials provided by SimpleAWSCredentialsProvider EnvironmentVariableCredentialsProvider InstanceProfileCredentialsProvider : com.amazon'
- id: hive.azure_key_missing
  contains: [.dfs.core.windows.net not found, Invalid configuration value detected for fs.azure.account.key]
  meaning: No key is configured for an Azure storage account.
  advice: >-
    Set `fs.azure.account.key.ACCOUNT.dfs.core.windows.net`, or `fs.azure.account.auth.type` with its credentials, for
    the account in the path. The metastore, HiveServer2 and the tasks each need it in their core-site.xml.
  examples:
  - 'org.apache.hive.service.cli.HiveSQLException: Error running query: Failure to initialize configuration Invalid configuration value detected for fs.azure.account.key'
- id: hive.s3_region_missing
  contains: [Unable to find a region via the region provider chain, Unable to load region from any of the providers]
  meaning: The S3 client has no region.
  advice: >-
    Set `fs.s3a.endpoint.region`, or `AWS_REGION` in the environment of that process. A store such as MinIO needs one
    too.
  examples:
  - 'SdkClientException: Unable to load region from any of the providers in the chain'
- id: hive.s3_pool_exhausted
  contains: [Timeout waiting for connection from pool]
  pattern: 'Unable to execute HTTP request: Timeout waiting for connection from pool'
  meaning: All S3 connections are in use.
  advice: >-
    Raise `fs.s3a.connection.maximum` for the process that logged this; EMR uses `fs.s3.maxConnections`, and Presto
    `hive.s3.max-connections`. If that only delays the error, some code leaves its files open.
  examples:
  - 'SdkClientException: Unable to execute HTTP request: Timeout waiting for connection from pool'
- id: hive.bucket_host_unknown
  contains: ['Unable to execute HTTP request: ']
  pattern:
  - 'Unable to execute HTTP request: [\w.-]+(?:: Name or service not known|{TRACE}UnknownHostException)'
  meaning: The host name of a bucket or AWS service does not resolve.
  advice: >-
    If the name starts with the bucket's, set `fs.s3a.path.style.access=true` (for Iceberg, `s3.path-style-access`):
    MinIO and Ceph usually have no DNS name per bucket. Otherwise test that host from there, and check
    `fs.s3a.endpoint`.
  examples:
  - 'Caused by: org.apache.hadoop.hive.ql.metadata.HiveException: MetaException(message:com.amazonaws.AmazonClientException: Unable to execute HTTP request: host1.example.com: Name or service not known)'
- id: hive.glue_no_cascade
  contains: [Cascade for alter_table is not supported]
  meaning: The metastore is AWS Glue, which does not support CASCADE.
  advice: >-
    Run the ALTER without CASCADE, then for each partition. Until then, old partitions keep their old columns. If a tool
    such as Hudi sends it, use its own Glue sync.
- id: hive.glue_no_locks
  contains: ['UnsupportedOperationException: lock is not supported']
  meaning: The metastore is AWS Glue, which does not support locks.
  advice: >-
    Give the writer another lock provider, such as DynamoDB or ZooKeeper for Hudi, or GlueCatalog for Iceberg. All
    writers of a table must use the same one. Do not simply disable locks where two writers can run at once.
- id: hive.glue_access_denied
  contains: ['is not authorized to perform: glue:']
  meaning: AWS Glue denies the process's role access.
  advice: The error names the role, action and resource. Allow that action in the role's IAM policy.
  examples:
  - 'MetaException(message:Unable to verify existence of default database: com.amazonaws.services.glue.model.AccessDeniedException: User: user1:aws:sts::1:assumed-role/r is not authorized to perform: glue:GetDatabase on resource: c (Service: AWSGlue; Status Code:'
- include: object_store.bucket_missing
  contains:
  - 'Bucket '
  - NoSuchBucket
  - UnknownStoreException
  - specified bucket does not exist
  - hadoopPath must not be null
  pattern: Bucket [a-z0-9.-]+ does not exist|NoSuchBucket|UnknownStoreException|specified bucket does not exist|hadoopPath must not be null
  advice: >-
    Create the bucket, or fix the location. At metastore startup, the location is `hive.metastore.warehouse.dir`. If an
    S3 bucket exists, `fs.s3a.endpoint` points to another store. For gs://, name a directory in the bucket.
  source: https://github.com/arempter/hive-metastore-docker/issues/2
  examples:
  - 'org.apache.hadoop.fs.s3a.UnknownStoreException: s3a://host1/warehouse'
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
  meaning: No jar supports this file system scheme.
  advice: >-
    Put the connector on the classpath of the metastores and HiveServer2. For S3, that is `hadoop-aws` in Hadoop's own
    version, with its SDK, and locations start with `s3a://`. For Azure, it is `hadoop-azure`, with its dependencies
    from share/hadoop/tools/lib.
  source: https://github.com/prestodb/presto/issues/10162
  examples:
  - 'ClassNotFoundException: Class org.apache.hadoop.fs.s3a.S3AFileSystem not found'
- id: hive.encryption_zone_denied
  contains:
  - not allowed to do 'DECRYPT_EEK'
  - not allowed to do 'GET_METADATA'
  - can't be moved from encryption zone
  - can't be moved into an encryption zone
  - can't be moved from an encryption zone
  meaning: An encryption zone's key is denied, or a file would leave its zone.
  advice: >-
    For a key, grant it in the KMS to both the user and Hive's user. For a move, keep the staging directory in the
    table's zone. If the trash is outside the zone, drop with PURGE, which deletes the files permanently.
# The metastore and its database.
- id: hive.missing_location_scheme
  contains: [missing location scheme, missing location path, 'Error: empty location', 'error: empty location']
  meaning: A location in the metastore is not a full URI.
  advice: >-
    The line names the database, table or partition. Take a snapshot. Then set the full URI of the directory that holds
    its files, as in `ALTER TABLE name SET LOCATION 'hdfs://NAMESERVICE/path'`. That moves no files, and each partition
    needs its own statement. Then rerun `schematool -dbType TYPE -validate`.
  source: https://github.com/cloudera-labs/hive-sre/issues/55
  examples:
  - 'Database Name: shop, Table Name: orders, Location: /w/orders, Error: missing location scheme.'
- id: hive.location_server_mismatch
  contains: ['Error: mismatched server', 'error: mismatched server']
  meaning: A location in the metastore names a server that was not passed to the validation.
  advice: >-
    If the files really are there, add that server to `-servers`. If HDFS has a new address, take a snapshot and run
    `hive --service metatool -updateLocation NEW OLD`, first with `-dryRun`.
  examples:
  - 'Database Name: shop, Table Name: orders, Location: hdfs://nn:8020/w/orders, Error: mismatched server.'
- id: hive.aborted_connection
  contains: ['Aborted connection ', unexpected EOF on client connection, could not receive data from client]
  meaning: The database logged a client that disconnected without closing its connection.
  advice: >-
    If the client is a metastore, read its log at that time: it may have exited, or its JDBC driver may not match this
    database version. `Got timeout` means an idle connection: keep the pool's connection lifetime below `wait_timeout`.
# Hive's own driver uses the same wording for a connection to HiveServer2.
- id: hive.stale_pooled_connection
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
  meaning: The metastore's database closed a connection that was still in the pool.
  advice: >-
    The database's uptime shows whether it restarted or failed over. Otherwise it or a proxy closes idle connections:
    keep `hikaricp.maxLifetime` below `wait_timeout` and the proxy's limit. Restart a metastore that does not recover.
- id: hive.old_index_blocks_drop
  contains: [IDXS_FK]
  pattern: foreign key constraint[^\n]{0,100}?IDXS_FK\d
  meaning: The table cannot be dropped because it still has an index from before Hive 3.
  advice: >-
    Hive 3 has no DROP INDEX, and an upgrade leaves the rows in IDXS (HIVE-24815). Take a snapshot. Then drop the
    constraint in the error from IDXS in the metastore's database. Do not delete anything there with CASCADE: that
    reaches the tables.
  examples:
  - 'java.sql.BatchUpdateException: Cannot delete or update a parent row: a foreign key constraint fails ("hive"."IDXS", CONSTRAINT "IDXS_FK1" FOREIGN KEY ("ORIG_TBL_ID")'
- id: hive.foreign_key_constraint_fails
  contains: [a foreign key constraint fails, violates foreign key constraint]
  meaning: A foreign key constraint fails in the metastore's database.
  advice: >-
    The error names both tables. If two calls changed the same table at once, retry. If it persists, orphaned rows
    remain, often statistics: run `schematool -dbType TYPE -validate`, and take a snapshot before deleting any.
  source: https://github.com/apache/hive/pull/4536
  examples:
  - 'java.sql.SQLException: Cannot delete or update a parent row: a foreign key constraint fails'
- id: hive.function_jar_missing
  contains: [Unable to load resources for]
  meaning: A function's jar cannot be loaded.
  advice: >-
    The line names the function and its jar. Restore the jar, or make it readable by this user. No restart is needed.
- id: hive.duplicate_column_statistics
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
  meaning: The metastore has duplicate statistics for a column.
  advice: >-
    Two writers stored them at once. Take a snapshot, and delete that column's older row in TAB_COL_STATS or
    PART_COL_STATS. Rows with different ENGINE values are not duplicates. Then ANALYZE the table.
  source: https://github.com/trinodb/trino/issues/13787
  examples:
  - 'Multiple entries with same key: a=HiveColumnStatistics{nullsCount=1}'
- id: hive.compaction_cleanup_failed
  contains: [_tmp_space.db, cleanupEmptyDir]
  pattern: FileNotFoundException[^\n]*_tmp_space\.db[^\n]*\n(?:[ \t]+at [^\n]*\n){0,20}?[ \t]+at \S*cleanupEmptyDir
  meaning: A compaction wrote its files, then failed during cleanup.
  advice: >-
    The missing directory is the compactor's temporary one, not part of the table (HIVE-26904). Run `bdops hive compact`
    again. If it fails the same way, check that nothing cleans `hive.exec.scratchdir` meanwhile, and upgrade.
- id: hive.compactor_query_unparsable
  contains: [tmp_compactor_]
  pattern: Failed to run [^\n]*tmp_compactor_[^\n]*\n?[^\n]*ParseException
  meaning: Hive cannot parse a statement generated by its own compactor.
  advice: >-
    Most likely a column or struct field is named with a reserved word such as `end`. This is a Hive bug, and every
    retry fails too. Upgrade, or compact with a MapReduce job (`hive.compactor.crud.query.based=false`).
- id: hive.base_marker_incomplete
  contains: [_metadata_acid]
  pattern: 'Failed to read \S+/_metadata_acid: (?:No content|Unexpected end)'
  meaning: A query read the marker of an incomplete base.
  advice: >-
    A compaction may have been writing it: rerun the query. Do not delete the base. If it persists, `SHOW COMPACTIONS`
    shows whether that compaction failed. Copy the directory before changing it.
- id: hive.compaction_timeout
  contains: [Timeout during executing compaction]
  meaning: A worker abandoned a compaction that took too long.
  advice: >-
    The limit is `hive.compactor.worker.timeout`. The compaction can stay 'working' in `SHOW COMPACTIONS`. Check in YARN
    whether its job is still running, and what it is waiting for.
- id: hive.new_table_database_missing
  contains: ['InvalidObjectException(message:', .recv_create_table]
  pattern: InvalidObjectException\(message:(?!null\))\w+\){TRACE}\.recv_create_table
  meaning: A new table's database does not seem to exist.
  advice: >-
    Its name follows `message:`. If `SHOW DATABASES` does not list it, run `CREATE DATABASE` first. Otherwise this
    client uses another metastore or catalog.
- id: hive.duplicate_property
  contains: [_PARAMS_PK, _PARAMS_pkey, _PARAMS.PRIMARY]
  pattern: (?:Violation of PRIMARY KEY|unique constraint|Duplicate entry)[^\n]*_PARAMS(?:_PK|_pkey|\.PRIMARY)
  meaning: The metastore's database received a duplicate property.
  advice: >-
    If it always fails, the client may send two names that differ only in case, which some databases treat as equal:
    send only one. Otherwise two calls changed the object at once. Check its rows before repeating a write.
  examples:
  - 'java.sql.SQLException: ORA-00001: unique constraint (HIVE.TABLE_PARAMS_PK) violated'
- id: hive.concurrent_create
  contains: [UNIQUEPARTITION, UNIQUETABLE, UNIQUE_DATABASE]
  pattern: (?:Duplicate entry|unique constraint|duplicate key)[^\n]*UNIQUE(?:PARTITION|TABLE|_DATABASE)
  meaning: Two calls created the same table or partition at once.
  advice: >-
    It now exists: rerun a CREATE or ADD PARTITION with IF NOT EXISTS. An INSERT's rows may already be written: check
    before rerunning. If it persists, two names may differ only in case or trailing spaces, which MySQL treats as equal.
  examples:
  - 'java.sql.SQLException: ORA-00001: unique constraint (HIVE.UNIQUETABLE) violated'
- id: hive.illegal_mix_collations
  contains: [Illegal mix of collations]
  meaning: The tables in the metastore's MySQL have different collations.
  advice: >-
    `SHOW CREATE TABLE` shows them for the tables in the statement. Hive's own use latin1_bin, and a dump or upgrade may
    have created others. Take a snapshot before converting them.
- id: hive.too_many_parameters
  contains:
  - out-of-range integer as a 2-byte value
  - PreparedStatement can have at most
  - ORA-01795
  - The incoming request has too many parameters
  meaning: A metastore statement has more parameters than its database allows.
  advice: >-
    Use fewer partitions per statement: under 1,000, or 100 on SQL Server. If `DirectSql` is in the stack trace, set
    `hive.metastore.direct.sql.batch.size` to that number and restart the metastores one by one. That does not help
    `alterPartitions`: for an INSERT, try `SET hive.stats.autogather=false`, or upgrade.
  source: https://github.com/apache/hive/pull/4044
  examples:
  - 'SQLServerException: The incoming request has too many parameters.'
- id: hive.huge_in_list_failed
  contains: [Error executing SQL query]
  pattern: Error executing SQL query[^\n]*?\((?:\?, ?){1000}
  meaning: A metastore statement with over a thousand values failed in the database.
  advice: >-
    Usually a client names all of a table's partitions in one call: the preceding audit lines show which. Make it use
    batches, or upgrade it. `hive.metastore.direct.sql.batch.size=1000` makes the metastore split the statement.
- id: hive.derby_tables_missing
  contains: [Table/View ', when using embedded metastore]
  pattern:
  - Table/View '(?:\w+\.)?(?:DBS|NEXT_LOCK_ID|NEXT_TXN_ID|HIVE_LOCKS|TXNS|TXN_LOCK_TBL|COMPACTION_QUEUE)' does not exist
  - HIVE_LOCKS' doesn't exist[^\n]*when using embedded metastore
  meaning: The process uses a Derby that lacks Hive tables, such as the lock tables.
  advice: >-
    A client without `hive.metastore.uris`, such as Spark, creates its own Derby without these tables. Give it a
    metastore address. If Derby is intended, `schematool -dbType derby -initSchema` creates a new one with all tables.
  examples:
  - 'Unable to update transaction database SQLSyntaxErrorException: Table/View ''NEXT_LOCK_ID'' does not exist.'
- id: hive.cross_join_empty_side
  contains: [Number of items is 0. Should be positive]
  meaning: Tez cannot set up a cross join because one side has no tasks.
  advice: >-
    A table in that join is empty, for example in one branch of a UNION (HIVE-26582). Omit that branch, or run the query
    after `SET hive.tez.cartesian-product.enabled=false`.
- id: hive.iceberg_commit_file_missing
  contains: [.forCommit]
  pattern: (?:NotFoundException|does not exist)[^\n]*\.forCommit
  meaning: An Iceberg write cannot commit because a task left no file list.
  advice: >-
    On Hive 2 or 3, Iceberg supports writes only with `SET hive.execution.engine=mr`, not on Tez. Otherwise check
    whether something cleans the table's `temp` directory. Count the table's rows before rerunning.
- id: hive.notification_events_missing
  contains: [Notification events are missing]
  meaning: Events that a reader needs are gone from the metastore.
  advice: >-
    Events are kept for `hive.metastore.event.db.listener.timetolive`, or `hive.repl.event.db.listener.timetolive` for
    replication. Raise it above the reader's longest pause. This reader must start again from a full copy.
# Transactions.
- id: hive.acid_manager_missing
  contains:
  - using transaction manager that does not support
  - with a non-ACID transaction manager
  - To use DbTxnManager you must set
  meaning: The session has no transaction manager for ACID tables.
  advice: >-
    Set `hive.txn.manager` to `org.apache.hadoop.hive.ql.lockmgr.DbTxnManager` and `hive.support.concurrency` to true on
    all servers. UPDATE and DELETE also need a transactional ORC table.
  examples:
  - 'SemanticException [Error 10265]: not allowed on an ACID table a.t with a non-ACID transaction manager'
- id: hive.no_such_lock
  contains: [NoSuchLockException, No such lock lockid]
  meaning: The metastore expired a lock that its owner still needs.
  advice: >-
    The owner sent no heartbeat within `hive.txn.timeout`: look for a client pause or a metastore outage. Check whether
    its commit succeeded before rerunning.
- id: hive.no_such_txn
  contains: [NoSuchTxnException, No such transaction txnid]
  pattern: NoSuchTxnException(?:[:(]|$)|No such transaction txnid
  meaning: The metastore no longer has a client's transaction.
  advice: >-
    Usually the client sent no heartbeat within `hive.txn.timeout`, so the transaction was aborted and removed. Check
    that the client sends heartbeats and did not pause. Otherwise the metastores use different databases, or one was
    restored. Check whether its rows were written before rerunning.
  source: https://github.com/qubole/spark-acid/issues/54
  examples:
  - 'NoSuchTxnException: No such transaction txnid:7'
- id: hive.truncate_external_table
  contains: [Cannot truncate non-managed table, can only be performed on managed tables]
  meaning: Hive does not own an external table's files.
  advice: >-
    INSERT OVERWRITE writes it again, and deletes all files in its directory, including other writers' files: find out
    whose they are, and copy them first. A dynamic partition that gets no rows keeps its old ones: name it, as in
    `PARTITION (p=1)`, with `WHERE p=1` in the SELECT. From Hive 4, the `external.table.purge` property allows TRUNCATE,
    but DROP then deletes the files too. Do not overwrite a table with `skip.header.line.count`: Hive writes no header,
    and skips a data row instead.
  examples:
  - 'Error while compiling statement: FAILED: SemanticException [Error 10146]: Cannot truncate non-managed table e.'
- id: hive.non_string_partition_filter
  contains: [Filtering is supported only on partition keys of type string]
  meaning: The metastore cannot filter on a non-string partition key.
  advice: >-
    Direct SQL failed or is off: the metastore's log says why. Compare the key with a value of its own type, or enable
    `hive.metastore.integral.jdo.pushdown` in the metastores' own configuration, which SET does not reach. With that
    setting, queries miss partitions whose numbers have leading zeros, such as month=01.
  examples:
  - Filtering is supported only on partition keys of type string
- id: hive.could_not_verify_input_format
  contains: [Could not verify InputFormat]
  meaning: The metastore cannot load a table's format classes.
  advice: >-
    It therefore rejects transactional tables, even ORC ones. A standalone metastore needs the matching `hive-exec` jar
    in its `lib`.
- id: hive.table_not_updatable
  contains:
  - Attempt to do update or delete on table
  - The table must be stored using an ACID compliant format
  - Compaction is not allowed on non-ACID
  - cannot be declared transactional
  - not supported on tables that are sorted
  meaning: This table's rows cannot be updated or deleted.
  advice: >-
    UPDATE, DELETE and MERGE need an Iceberg table, or a managed ORC table with `transactional=true` and no SORTED BY,
    which before Hive 3 must also be bucketed. `DESCRIBE FORMATTED` shows what this one is. Copy it into such a table.
    Or use INSERT OVERWRITE, after a copy: all rows that its SELECT omits are lost. A dynamic partition that gets no
    rows keeps its old ones: name it, as in `PARTITION (p=1)`, with `WHERE p=1` in the SELECT. Do not overwrite a table
    with `skip.header.line.count`: Hive writes no header, and skips a data row instead.
  examples:
  - Attempt to do update or delete on table t that is not transactional
- id: hive.update_bucket_column
  contains: [Updating values of bucketing columns, Updating values of partition columns]
  meaning: UPDATE cannot move a row to another bucket or partition.
  advice: >-
    Leave that column out of SET. To change it, copy the rows with the new value into another ORC table, and verify
    them. DELETE the old ones, and only then INSERT from that table: a later DELETE can hit the new rows too. Readers
    miss the rows in between.
  examples:
  - 'FAILED: SemanticException [Error 10302]: Updating values of bucketing columns is not supported.  Column id.'
- id: hive.transactional_cannot_be_unset
  contains: ['''transactional''=''true'' cannot be unset', Cannot change 'transactional' without]
  meaning: A transactional table cannot become a plain one.
  advice: >-
    Create an EXTERNAL table STORED AS ORC, and copy the rows with INSERT ... SELECT. Do not change the property in the
    metastore's database: the files stay transactional.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. Unable to alter table. TBLPROPERTIES with ''transactional''=''true'' cannot be unset'
- id: hive.masking_blocks_write
  contains: ['has row masking/column filtering enabled, which is not supported for query involving']
  meaning: A column masking or row filter policy forbids this change.
  advice: >-
    Hive would write the masked view instead of the real data. Run it as a user who has no such Ranger policy on that
    table.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException [Error 10287]: Detected d.t has row masking/column filtering enabled, which is not supported for query involving ACID operations'
- id: hive.strict_managed_tables
  contains:
  - failed strict managed table checks
  - A managed table's location should be located within
  - An external table's location should not be located within
  meaning: A managed table must be transactional, and in the managed warehouse.
  advice: >-
    Make it EXTERNAL with a location outside `hive.metastore.warehouse.dir`, or transactional without a location. Spark
    and other clients can write only external tables.
- id: hive.transaction_aborted
  contains: [already aborted, TxnAbortedException, Transaction manager has aborted the transaction]
  pattern: '[Tt]ransaction \S+ already aborted|TxnAbortedException|Transaction manager has aborted the transaction'
  meaning: The transaction was aborted while its statement was running.
  advice: >-
    The metastore's log shows the cause: ABORT TRANSACTIONS or a timeout. For a timeout, look for a pause in the client
    or HiveServer2, and keep `hive.txn.timeout` the same everywhere. Only writes to transactional tables are rolled
    back. Any other table may have the new rows: check before rerunning.
- id: hive.txn_manager_no_metastore
  contains: [Unable to initiate connection to the metastore]
  meaning: The transaction manager cannot reach a metastore.
  advice: >-
    `bdops hive status` shows which metastores are serving. If one is, check this HiveServer2's `hive.metastore.uris`
    and the exception in its log.
  examples:
  - 'FAILED: LockException [Error 10281]: Unable to initiate connection to the metastore.'
- id: hive.lock_manager_failed
  contains:
  - Lock manager not specified correctly
  - Lock manager could not be initialized
  - Transaction manager not specified correctly
  - Transaction manager could not be instantiated
  - Check hive.zookeeper.quorum and
  meaning: Hive cannot create its lock or transaction manager.
  advice: >-
    Check `hive.txn.manager`. Unless it is DbTxnManager, `hive.support.concurrency` keeps locks in ZooKeeper: test
    `hive.zookeeper.quorum` from HiveServer2. Its log has the exception.
  examples:
  - 'FAILED: SemanticException [Error 10103]: Lock manager could not be initialized'
- id: hive.explicit_locks_unsupported
  contains: [does not support explicit lock requests]
  meaning: LOCK and UNLOCK do not work with DbTxnManager.
  advice: >-
    Its locks end with their statement or transaction. `SHOW LOCKS` names the transaction of a lingering lock. `ABORT
    TRANSACTIONS ID` ends it, and its writes to transactional tables are lost. Its statement keeps running, and can
    still change other tables.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. Current transaction manager does not support explicit lock requests.  Transaction manager: '
- id: hive.query_killed
  contains: [User invoked KILL QUERY]
  meaning: Someone killed the statement.
  advice: >-
    `bdops jobs list` shows whether bdops did. If it wrote to a non-transactional table, some or all new rows may be
    there: check before rerunning. A killed overwrite can leave partitions old, new or empty.
- id: hive.not_locked
  contains: [' is not locked']
  pattern: Table \S+ is not locked
  meaning: UNLOCK found no lock on the table itself.
  advice: >-
    The lock may be on a partition, or already gone: see `SHOW LOCKS DATABASE db EXTENDED`. If its work has finished,
    add `PARTITION (...)` to the UNLOCK.
- id: hive.query_cancelled_acquiring_locks
  contains: [Query was cancelled while acquiring locks]
  meaning: The statement was cancelled while waiting for a lock.
  advice: Its client gave up or timed out. If the lock persists, `SHOW LOCKS` shows who holds it.
- id: hive.compaction_request_refused
  contains:
  - 'is refused, details: '
  - You must specify a partition to compact
  - Compaction can only be requested on one partition
  pattern: Compaction request for \S+ is refused|You must specify a partition to compact|Compaction can only be requested on one partition
  meaning: Hive rejects a compaction request.
  advice: >-
    A request must name one partition. If it was refused, `SHOW COMPACTIONS` lists an earlier one for the same files,
    which must finish first.
  examples:
  - 'Compaction request for shop.orders is refused, details: Compaction is already scheduled'
- id: hive.orc_acid_reader_required
  contains:
  - An ORC ACID reader required
  - Must use HiveInputFormat to read ACID
  - Table schema information is required to read ACID
  meaning: A transactional table is being read without an ACID reader.
  advice: >-
    Read it through HiveServer2, with `hive.input.format` set to HiveInputFormat and `hive.txn.manager` to DbTxnManager.
  examples:
  - 'IOException: [Error 30022]: Must use HiveInputFormat to read ACID tables'
- id: hive.orc_without_row_index
  contains: [rowsInRowGroup must be greater than zero]
  meaning: An old Trino or Presto cannot read an ORC file without a row index.
  advice: >-
    The file is not necessarily corrupt: Hive's minor compaction writes deltas this way. Upgrade Trino. Until then, read
    through HiveServer2 or try `bdops hive compact`. Do not delete deltas by hand.
  examples:
  - 'PrestoException: Error opening Hive split hdfs://nn/w/t/delta_0000001_0000002/bucket_00000 (offset=0): rowsInRowGroup must be greater than zero'
- id: hive.acid_version_missing
  contains:
  - Hive transactional tables are supported with Hive 3.0
  - Hive transactional tables are supported since Hive 3.0
  meaning: Trino finds no Hive 3 marker in a transactional table's files.
  advice: >-
    On Hive 3 or later, run `bdops hive compact` for each partition. If the error returns, a writer such as a streaming
    job leaves deltas without `_orc_acid_version`: upgrade it, or read through HiveServer2. Do not write that file by
    hand.
  examples:
  - 'TrinoException: Hive transactional tables are supported since Hive 3.0. Expected `hive.acid.version` in'
- id: hive.load_into_acid_table
  contains:
  - was created by Acid write
  - file name is not valid in Load Data into Acid
  - Exchange partition is not allowed with transactional
  meaning: Files cannot be loaded or moved directly into a transactional table.
  advice: >-
    Copy the rows from the source table with INSERT ... SELECT. For plain files, create an external table first. That
    does not work for a transactional table's files: an external table misreads them.
  examples:
  - 'Error while compiling statement: FAILED: SemanticException [Error 10413]: "file:/data/d/acid/delta_0000001_0000001_0000/bucket_00000_0" was created by Acid write - it cannot be loaded into anther Acid table'
- id: hive.concatenate_unsupported
  contains: [Concatenate/Merge can not be performed, Concatenate/Merge only supported]
  meaning: CONCATENATE does not work on this table.
  advice: >-
    Compact a transactional table (`bdops hive compact`). Rewrite any other with INSERT OVERWRITE, after a copy. Do not
    overwrite a table with `skip.header.line.count`: Hive writes no header, and skips a data row instead.
- id: hive.location_not_empty
  contains: [cannot create table with location to a non-empty directory, Table exists and contains data files]
  meaning: A new table's directory already has files.
  advice: >-
    A failed attempt or a dropped external table of that name may have left them. Find out whose they are before moving
    them, or use another location.
  examples:
  - 'FAILED: SemanticException CREATE-TABLE-AS-SELECT cannot create table with location to a non-empty directory.'
- id: hive.load_target_unsupported
  contains:
  - non-native table cannot be used as target for LOAD
  - Load into bucketed tables
  - Please load into an intermediate table
  meaning: LOAD DATA cannot fill a bucketed table or one with a storage handler.
  advice: Load the files into a plain table of their format, and copy the rows with INSERT ... SELECT.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException [Error 10101]: A non-native table cannot be used as target for LOAD'
- id: hive.no_files_matching_path
  contains: [No files matching path, Path is not legal, ' Invalid path']
  pattern: No files matching path|Path is not legal|SemanticException Line \d+:\d+ Invalid path
  meaning: LOAD finds no file at its path, or may not take it from there.
  advice: >-
    LOAD DATA LOCAL reads from HiveServer2's host, not the client's, and Hive's user needs read access there. Without
    LOCAL, the file must be on the table's file system and is moved, so an earlier LOAD may have taken it. Names that
    start with `_` or `.` are skipped.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException Line 1:23 Invalid path ''''/tmp/in'''': No files matching path file:/tmp/in'
- id: hive.path_is_null
  contains: [Can not create a Path from a null string]
  meaning: A client was not given a required path.
  advice: >-
    The first class below `Path` in the stack trace shows which. A catalog, as in Iceberg or Flink, has no warehouse
    directory: give it hive-site.xml (`hive-conf-dir`) or a `warehouse`. Otherwise use `DESCRIBE FORMATTED` to look for
    a table without a location, such as a view.
- id: hive.block_comment_unsupported
  contains: [input near '/' '*']
  meaning: This Hive cannot parse /* */ comments.
  advice: >-
    Remove the comment, or write it after `--` on its own line. A tool may add it: for dbt, set `query-comment: null` in
    dbt_project.yml.
- id: hive.path_is_empty
  contains: [Can not create a Path from an empty string]
  meaning: A location or path is empty.
  advice: >-
    Look for an empty location in `DESCRIBE DATABASE` and `DESCRIBE FORMATTED`: a database created in AWS Glue may have
    none. Give it one, or give the new table a LOCATION. Otherwise a script variable or an entry in `hive.aux.jars.path`
    is empty.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. java.lang.IllegalArgumentException: Can not create a Path from an empty string'
- id: hive.snapshot_blocks_delete
  contains: [is snapshottable and already has snapshots]
  meaning: An HDFS snapshot prevents deleting the directory.
  advice: >-
    `hdfs lsSnapshottableDir` lists such directories, and `hdfs dfs -ls PATH/.snapshot` their snapshots. They are often
    a backup: ask its owner. Deleting them loses that backup permanently.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. MetaException(message:The directory /w/t cannot be deleted since /w/t is snapshottable and already has snapshots)'
- id: hive.import_incompatible
  contains: [The metadata file could not be parsed, is not compatible with the Export/Import spec]
  meaning: IMPORT cannot use this export.
  advice: >-
    An existing table of that name must have the same columns, format and partition keys: otherwise import under a new
    name. If the error is about the metadata file, the path must be a complete EXPORT directory with its `_metadata`.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException [Error 10116]: The metadata file could not be parsed '
- id: hive.cannot_overwrite_archived_partition
  contains: [Cannot overwrite an archived partition]
  meaning: The partition is archived.
  advice: Run `ALTER TABLE ... UNARCHIVE PARTITION (...)` first, with `hive.archive.enabled=true`.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException [Error 10106]: Cannot overwrite an archived partition. Unarchive before running this command'
- id: hive.table_protected
  contains: [non-empty immutable table, Query against an offline table, Partition protected from being dropped]
  meaning: A table or partition is protected.
  advice: >-
    Someone set that deliberately: ask why first. The `immutable` property, shown by `SHOW TBLPROPERTIES`, blocks
    inserts. Before Hive 2, `ALTER TABLE ... DISABLE OFFLINE` or `DISABLE NO_DROP` lifts the other two protections.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException [Error 10113]: Query against an offline table or partition Table t'
- id: hive.tez_jar_dir_missing
  contains: [Could not find any valid location to place the jars]
  meaning: Tez has no directory for a session's jars.
  advice: The user needs their own directory under `hive.user.install.directory` (/user), in the HDFS of `fs.defaultFS`.
- id: hive.database_is_replica
  contains: ['[Error 10436]', is a destination of replication, as it is a Target of replication]
  meaning: The database is read-only or a replication target.
  advice: >-
    `DESCRIBE DATABASE EXTENDED` shows its properties. Write to the source instead: a change here may break replication.
- id: hive.replication_stopped
  contains:
  - Replication failed with non recoverable error
  - File is missing from both source and cm path
  - as it is replication incompatible
  meaning: Replication has stopped and does not resume by itself.
  advice: >-
    The `_non_recoverable` file in the dump directory has the error. Fix that, then remove the file. If events or files
    are gone at the source (`hive.repl.cm.retain`), a new bootstrap is needed.
  examples:
  - Replication failed with non recoverable error. Needs manual intervention
- id: hive.replication_wrong_dump
  contains: [target database is bootstrapped from some other path]
  meaning: The replication target was bootstrapped from another dump.
  advice: >-
    Continue with the original dump, whose path is in the error. If it is gone, load the new dump into an empty
    database.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.exec.repl.ReplLoadTask. Load path /r/b not valid as target database is bootstrapped from some other path : /r/a.'
- id: hive.replication_service_error
  contains:
  - ' service. Error code '
  - Authorisation Failure while communicating to Ranger admin
  - Replication file system operation retry expired
  pattern:
  - 'Failed to connect to \w+ service\. Error code '
  - Authorisation Failure while communicating to Ranger admin
  - Replication file system operation retry expired
  meaning: Replication cannot reach Ranger, Atlas or its files, or is denied access.
  advice: >-
    Test the service or path in the error from HiveServer2's host, as Hive's user. Hive already retried recoverable
    errors for `hive.repl.retry.total.duration`. Ranger is called only with `hive.repl.include.authorization.metadata`,
    and Atlas with `hive.repl.include.atlas.metadata`.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.exec.repl.ReplLoadTask. Failed to connect to ranger service. Error code 503.'
- id: hive.merge_cardinality
  contains: [Cardinality Violation in Merge statement]
  meaning: A MERGE target row matches several source rows.
  advice: >-
    Find them with GROUP BY on the ON keys, and keep one of each. Keep all rows whose key is NULL: they match no row.
    Turning off `hive.merge.cardinality.check` can corrupt the table.
- id: hive.foreign_files_in_acid_table
  contains: [does not start with]
  pattern: does not start with (?:base_|delta_)
  meaning: A transactional table has files that Hive did not write.
  advice: >-
    `hdfs dfs -ls -R` on its directory shows them next to `base_` and `delta_`. If the error names a `delta_`, leave it:
    it has rows. Also leave files from before the table became transactional. Move the others out and keep them, stop
    whatever writes there, and INSERT their rows from an external table.
- id: hive.property_rejected
  contains: [_PARAMS]
  pattern: 'Put request failed : (?:UPDATE|INSERT INTO) \W?\w+_PARAMS\b{NO_REASON}'
  meaning: The metastore's database rejected a property.
  advice: >-
    The metastore's log has the database's reason. Often the value is too long: older schemas hold 4,000 characters in
    PARAM_VALUE, where Iceberg and Spark store a table's columns. If so, take a snapshot and widen that column. If a
    commit's state is unknown, check the table's snapshots before rerunning, and do not delete files.
  source: https://github.com/apache/iceberg/issues/7113
  examples:
  - 'org.apache.iceberg.exceptions.CommitStateUnknownException: MetaException(message:Put request failed : INSERT INTO "SERDE_PARAMS" VALUES (?))'
- id: hive.iceberg_lock_lost
  contains: [Failed to heartbeat for hive lock]
  meaning: An Iceberg writer may have lost its metastore lock while committing.
  advice: >-
    Another commit may have overwritten this one: check the table's snapshots before rerunning, and do not delete files.
    Look for a writer pause or a metastore outage. Keep `iceberg.hive.lock-heartbeat-interval-ms` well below
    `hive.txn.timeout`.
  examples:
  - 'org.apache.iceberg.exceptions.CommitStateUnknownException: Failed to heartbeat for hive lock while committing changes. This can lead to a concurrent commit attempt be able to overwrite this commit.'
- id: hive.iceberg_commit_failed
  contains: [CommitFailedException, CommitStateUnknownException, Cannot determine whether the commit was successful]
  meaning: An Iceberg commit failed, or its state is unknown.
  advice: >-
    Usually another writer committed first: run them one at a time, or raise `commit.retry.num-retries`. If the state is
    unknown, check the table's snapshots before rerunning, and do not delete files.
  examples:
  - "io.trino.spi.TrinoException: Failed to commit the transaction during insert: Previous Location: '/metadata/02019-5586.metadata.json' does not match expected value: '/metadata/02020-ab13.metadata.json'\nCannot determine whether the commit was successful or not"
- id: hive.iceberg_metadata_missing
  contains: [.metadata.json]
  pattern: '(?:Failed to open input stream for file|(?:Location|File) does not exist): \S*/\d{5,}-[\w.-]+\.metadata\.json'
  meaning: The metastore points to a missing Iceberg metadata file.
  advice: >-
    If that file is not the table's current `metadata_location`, change nothing: refresh or restart that client. An
    earlier commit that timed out may have succeeded in the metastore while its writer assumed failure and deleted the
    file, as old Iceberg releases do. Otherwise the file system's audit log shows who deleted it. Stop the writers, and
    look for the file in the trash or a snapshot. If it is gone, note the table's `metadata_location` and set it to its
    `previous_metadata_location`, if that file exists: the last commit's rows are lost, so write them again. Then see
    HIVE_METASTORE_SLOW, and upgrade the writer.
  source: https://github.com/apache/iceberg/issues/1688
  examples:
  - 'org.apache.iceberg.exceptions.NotFoundException: Location does not exist: hdfs://nn/shop.db/t/metadata/00042-1f0c2a7e-55aa-4c1d-9e11-0123456789ab.metadata.json'
# Tez, MapReduce and YARN.
- id: hive.tez_session_dir_missing
  contains: [_tez_session_dir]
  pattern: '(?:File does not exist: |FileNotFoundException: (?:File )?)\S*_tez_session_dir'
  meaning: A Tez session's scratch directory is missing.
  advice: >-
    No table file is missing. If the client exited while Tez was starting, as a short script does, it removed the
    directory itself, and only an unused application failed. If a statement failed, reconnect, and look for a job that
    cleans `hive.exec.scratchdir`: the HDFS audit log shows who deleted it.
  source: https://github.com/apache/hive/pull/4015
  examples:
  - 'java.io.FileNotFoundException: File does not exist: hdfs://nn/tmp/hive/ana/_tez_session_dir/40c4/.tez/application_1_7/tez.session.local-resources.pb'
- id: hive.framework_not_found
  contains: [Could not find or load main class org.apache, Invalid configuration of tez jars]
  pattern: Could not find or load main class org\.apache\.(?:tez|hadoop\.mapred)|Invalid configuration of tez jars
  meaning: YARN containers cannot find Tez or MapReduce.
  advice: >-
    For Tez, `tez.lib.uris` must point to its archive in HDFS, in the version that HiveServer2 has. For MapReduce, set
    `HADOOP_MAPRED_HOME` in `yarn.app.mapreduce.am.env`, `mapreduce.map.env` and `mapreduce.reduce.env`.
- id: hive.job_history_unreachable
  contains: [Could not find status of job, ':10020 failed on']
  meaning: Hive cannot reach the JobHistory server to learn a job's result.
  advice: >-
    The job may have succeeded: check before rerunning. Start the JobHistory server, and check
    `mapreduce.jobhistory.address` and the permissions of its HDFS directories.
  examples:
  - 'java.io.IOException: Could not find status of job:job_1_2'
- id: hive.resourcemanager_address_unset
  contains: ['0.0.0.0/0.0.0.0:8032', '0.0.0.0:8032 failed on']
  pattern: 'Retrying connect to server: 0\.0\.0\.0/0\.0\.0\.0:8032|0\.0\.0\.0:8032 failed on'
  meaning: The process calls the default ResourceManager address.
  advice: >-
    If the ResourceManager is on another host, the process has no yarn-site.xml: check `HADOOP_CONF_DIR`. Otherwise
    start the ResourceManager.
- id: hive.shuffle_service_missing
  contains: ['The auxService:']
  meaning: A NodeManager lacks the shuffle service.
  advice: >-
    Add the name in the error, usually `mapreduce_shuffle`, to `yarn.nodemanager.aux-services` in each NodeManager's
    yarn-site.xml. Restart them one by one, which may kill their containers.
  examples:
  - 'Container launch failed for container_1_0001_01_000002 : InvalidAuxServiceException: The auxService:mapreduce_shuffle does not exist'
- id: hive.container_token_expired
  contains: [This token is expired. current time is]
  meaning: A container's token expired before it started, usually because of clock skew.
  advice: Compare `date -u` on the ResourceManager and all NodeManagers, and fix NTP. Then rerun the statement.
  examples:
  - This token is expired. current time is 1500000900000 found 1500000000000
- id: hive.container_java_missing
  contains: ['/bin/java: No such file or directory']
  pattern: '/bin/bash: [^\n]{0,200}?/bin/java: No such file'
  meaning: YARN containers cannot find Java.
  advice: >-
    Set `JAVA_HOME` in hadoop-env.sh and yarn-env.sh on the failing host to an installed Java, and restart its
    NodeManager.
- id: hive.start_metastore_missing
  contains: [start-metastore]
  pattern: 'start-metastore: (?:No such file|(?:command )?not found)'
  meaning: A script calls a start script that this Hive does not have.
  advice: Only the standalone metastore has `start-metastore`. With a full Hive, run `hive --service metastore`.
- id: hive.mapreduce_client_failed
  contains: [Cannot initialize Cluster. Please check]
  meaning: The MapReduce client cannot be created.
  advice: >-
    If there is a `Caused by`, follow it, for example an unresolvable JobHistory server. Otherwise set
    `mapreduce.framework.name` to `yarn`. If that is already set, check that hadoop-mapreduce-client-jobclient and
    -common are on the classpath, and look above for `Failed to use`.
- id: hive.virtual_memory_exceeded
  contains: [is running beyond virtual memory limits, beyond the 'VIRTUAL' memory limit]
  meaning: YARN killed a container for exceeding its virtual memory limit.
  advice: >-
    Java reserves far more than it uses. Turn `yarn.nodemanager.vmem-check-enabled` off, or raise
    `yarn.nodemanager.vmem-pmem-ratio`, and restart the NodeManagers.
  examples:
  - 'org.apache.tez.dag.api.SessionNotRunning: TezSession has already shutdown. Container [pid=1,containerID=container_1] is running beyond virtual memory limits.'
- id: hive.queue_rejected
  contains:
  - to unknown queue
  - to non-leaf queue
  - cannot submit applications to queue
  - cannot accept submission of application
  - does not have permission to submit
  - Failed to submit application_
  - was submitted to an invalid queue
  - because job queue is full
  meaning: YARN does not accept the application into its queue.
  advice: >-
    The error gives the reason: no such queue, no permission, or too many applications. Set `tez.queue.name` or
    `mapreduce.job.queuename` to a queue from `bdops yarn queues`. Without `hive.server2.enable.doAs`, Hive's user needs
    the permission.
  examples:
  - 'Application application_1_2 submitted by user user1 to unknown queue: etl'
- id: hive.usercache_wrong_owner
  contains: [/usercache/]
  pattern: Can't create directory \S*/usercache/\S* - Permission denied
  meaning: A user's directory on a NodeManager has the wrong owner.
  advice: >-
    This follows enabling Kerberos or changing a user ID. While that user has no running jobs, move `usercache/USER`
    aside in each of `yarn.nodemanager.local-dirs`, and restart that NodeManager. It recreates the directory.
  examples:
  - 'Application application_1_2 initialization failed (exitCode=255) with output: Can''t create directory /yarn/nm/usercache/hive/appcache/application_1_2 - Permission denied'
- id: hive.container_user_refused
  contains: [is not whitelisted and has id, Requested user, 'main : run as user is', 'with output: User ']
  pattern:
  - 'is not whitelisted and has id|Requested user \S+ is banned|main : run as user is[\s\S]{0,200}?(?P<cause>User \S+ not found)'
  - 'with output: User \S+ not found'
  meaning: The statement's user does not exist on the YARN hosts, or may not run containers.
  advice: '`id USER` must work on each NodeManager. See `min.user.id` and `banned.users` in container-executor.cfg.'
  examples:
  - 'Application application_1_2 initialization failed (exitCode=255) with output: User ann not found'
- id: hive.tez_session_shut_down
  contains: [TezSession has already shutdown]
  meaning: The session's Tez application has ended or did not start.
  advice: >-
    `yarn logs -applicationId ID` shows why. If none ever starts, check `tez.lib.uris`, `tez.am.resource.memory.mb` and
    the queue. An idle session ends after `tez.session.am.dag.submit.timeout.secs`: rerun the statement.
  examples:
  - 'org.apache.tez.dag.api.SessionNotRunning: TezSession has already shutdown.'
- id: hive.conflicting_gc_options_found
  contains: [conflicting GC options found]
  meaning: The Tez options select two garbage collectors.
  advice: >-
    Use the same one in `hive.tez.java.opts`, `tez.task.launch.cmd-opts` and `tez.am.launch.cmd-opts`: their defaults
    count too.
  examples:
  - 'FAILED: Execution Error, return code 1 from TezTask. org.apache.tez.dag.api.TezUncheckedException: Invalid/conflicting GC options found, cmdOpts="-XX:+UseParallelGC -XX:+UseG1GC"'
- id: hive.task_buffer_too_large
  contains:
  - should be larger than 0 and should be less than the available task memory
  - Invalid "mapreduce.task.io.sort.mb"
  meaning: A task's buffer is too large for its heap.
  advice: >-
    Keep `tez.runtime.io.sort.mb` at most 40% of `hive.tez.container.size`, and below 2048. On MapReduce, the setting is
    `mapreduce.task.io.sort.mb`.
- id: hive.mapred_local_task
  contains: [from org.apache.hadoop.hive.ql.exec.mr.MapredLocalTask, from MapredLocalTask]
  meaning: The local task that prepares a map join failed.
  advice: >-
    `SET hive.auto.convert.join=false` works around it. Code 3 means the small table did not fit in memory. For other
    codes, the named log on HiveServer2's host has the cause, often a missing jar or permission. An hs_err_pid*.log
    there shows whether the host ran out of memory.
  source: https://github.com/Esri/gis-tools-for-hadoop/issues/71
  examples:
  - 'FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.mr.MapredLocalTask'
- id: hive.local_disks_full
  contains: [Could not find any valid local directory, No space available in any of the local directories]
  meaning: A task has no space on its host's local disks.
  advice: >-
    `bdops yarn check` shows NodeManagers with full or bad disks. If only this statement fails, one task spills too
    much: `bdops hive advise` finds a join without a key, or a skewed key.
- id: hive.task_timed_out
  contains: [Timed out after, Attempt failed because it appears to make no progress]
  pattern: AttemptID:\S+ Timed out after|Attempt failed because it appears to make no progress
  meaning: A task reported no progress for too long.
  advice: >-
    Run `jstack PID` on such a task while it hangs, and look for a regular expression, a script, one huge key or garbage
    collection. Raise `mapreduce.task.timeout` or `tez.task.timeout-ms` only if it is making progress.
- id: hive.application_killed
  contains: [Application killed by user, was killed by user, Kill job job_, Application is killed by ResourceManager]
  meaning: A user or a limit killed the YARN application.
  advice: >-
    `yarn application -status ID` and the ResourceManager's audit log show who. A queue's `maximum-application-lifetime`
    also does this.
- id: hive.workload_session_timeout
  contains: ['CancellationException: Task was cancelled', WmTezSession$TimeoutRunnable]
  pattern: 'CancellationException: Task was cancelled{TRACE}WmTezSession\$TimeoutRunnable'
  meaning: Workload management did not get a Tez session for the statement in time.
  advice: >-
    Rerun it: one of the ApplicationMasters may have been killed. If it persists, check in `bdops yarn apps` whether
    those in `hive.server2.tez.interactive.queue` are waiting for resources.
  examples:
  - "java.util.concurrent.CancellationException: Task was cancelled.\n\tat org.apache.hadoop.hive.ql.exec.tez.WmTezSession$TimeoutRunnable.run(WmTezSession.java:264)"
- id: hive.dag_killed
  contains: ['Dag received [DAG_TERMINATE, DAG_KILL]']
  meaning: The statement was killed while running in Tez.
  advice: >-
    HiveServer2's log just before shows the source: its client, KILL QUERY or a timeout. With workload management, a
    trigger also does this, as does disabling it. Rerun the statement once that is over.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Dag received [DAG_TERMINATE, DAG_KILL] in RUNNING state.'
- id: hive.query_timeout
  contains: [Query timed out after]
  meaning: The statement exceeded its time limit.
  advice: >-
    The limit is `hive.query.timeout.seconds`, or the client's own. Check whether it waited for YARN resources or a
    lock. Otherwise `bdops hive advise` shows what makes it slow.
- id: hive.too_many_splits
  contains:
  - Split metadata size exceeded
  - total number of created files now is
  - Protocol message was too large
  - is longer than maximum configured RPC length
  - input file numbers exceeded the limits
  meaning: The job has too many splits or files.
  advice: >-
    It reads or writes very many small files: see `bdops hive tables --problems`. Read fewer partitions at once. For an
    insert into many partitions, add DISTRIBUTE BY on the partition columns. {DISTRIBUTED}.
  examples:
  - 'ERROR : Job Submission failed with exception ''java.lang.RuntimeException(input file numbers exceeded the limits in the conf;'
- id: hive.transform_script_failed
  contains: ['[Error 20000]', '[Error 20001]', '[Error 20002]', '[Error 20003]']
  meaning: A TRANSFORM script failed.
  advice: >-
    Its error is in the task's stderr: `yarn logs -applicationId ID`. It needs ADD FILE, and its interpreter on every
    host. Test it with a few tab-separated rows, using `\N` for NULL.
- id: hive.spark_container_too_large
  contains: [due to invalid resource request, is above the max threshold]
  meaning: Spark requests a larger container than YARN allows.
  advice: >-
    Keep `spark.executor.memory` and `spark.driver.memory`, each with its overhead, within
    `yarn.scheduler.maximum-allocation-mb`.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Failed to create Spark client for session a due to invalid resource request: Required executor memory (9216+921 MB) is above'
- id: hive.failed_create_spark_client
  contains:
  - Failed to create Spark client
  - Failed to create spark client
  - Timed out while creating Spark client
  - Timed out waiting for client connection
  meaning: Hive on Spark could not get a session.
  advice: >-
    Check whether its application started (`bdops yarn apps`). If it waited for resources, raise
    `hive.spark.client.server.connect.timeout` and `hive.spark.client.connect.timeout` in HiveServer2's configuration:
    SET does not change them. If it failed, see `yarn logs -applicationId ID`: usually Spark is not the version that
    this Hive was built for.
  examples:
  - 'java.util.concurrent.ExecutionException: java.util.concurrent.TimeoutException: Timed out waiting for client connection.'
- id: hive.spark_job_not_submitted
  contains: [Job hasn't been submitted after, seconds while getting job info]
  meaning: The Hive on Spark driver did not start or report a job in time.
  advice: >-
    `yarn logs -applicationId ID -am 1` shows whether it failed, is in garbage collection or is listing very many files.
    Check that its queue has capacity (`bdops yarn apps`). If it is only slow, raise `hive.spark.job.monitor.timeout`,
    or `hive.spark.client.future.timeout` for job info.
  examples:
  - Job hasn't been submitted after 61s. Aborting it.
- id: hive.spark_out_of_memory
  contains: [Spark job failed because of out of memory]
  meaning: A Hive on Spark job ran out of memory.
  advice: >-
    Raise `spark.executor.memory` for this statement, or `spark.driver.memory` if the driver's log has the error. For a
    map join, `SET hive.auto.convert.join=false`.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 3 from org.apache.hadoop.hive.ql.exec.spark.SparkTask. Spark job failed because of out of memory.'
- id: hive.no_llap_daemons_running
  contains: [No LLAP Daemons are running, No running LLAP daemons]
  meaning: No LLAP daemon is running.
  advice: >-
    Check LLAP's application in YARN: it may be waiting for resources. `SET hive.llap.execution.mode=none` runs the
    statement in plain containers.
# Files, SerDes and types.
- id: hive.serde_format_mismatch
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
  meaning: A table's SerDe does not match its file format.
  advice: >-
    The SerDe and formats in `SHOW CREATE TABLE` must match. Setting only INPUTFORMAT and OUTPUTFORMAT leaves the text
    SerDe. `ALTER TABLE name SET FILEFORMAT ORC` sets all three: name the format that the files already have, because it
    converts nothing. Each existing partition needs it too. For text, also set the SerDe's `field.delim`, or all values
    can read as NULL. For JSON, set its SerDe again.
  source: https://cloud.tencent.com/developer/article/2001190
  examples:
  - 'ClassCastException: hive.ql.io.orc.OrcStruct cannot be cast to org.apache.hadoop.io.BinaryComparable'
- id: hive.parquet_int64_timestamp
  contains: [Cannot reliably convert INT64 value to timestamp]
  meaning: A Parquet file has a plain number where its table has a timestamp.
  advice: >-
    The file does not record the time unit. Declare an external table with BIGINT for that column, and convert it in a
    view: `from_unixtime` takes seconds. Or make the writer annotate it as a timestamp.
- id: hive.serde_for_other_hive
  contains: [Writable cannot be cast to, WritableV2 cannot be cast to]
  pattern: \.(Timestamp|Date)Writable(?:V2)? cannot be cast to (?:class )?[\w.]+\.\1Writable
  meaning: A SerDe, storage handler or function was built for another Hive version.
  advice: >-
    Hive 3 has new date and time classes, whose names end in V2. The files are intact: do not rewrite them. `DESCRIBE
    FORMATTED` names the table's SerDe and handler: use a jar built for this Hive. Until then, declare the column as
    STRING if the SerDe allows it.
- id: hive.connector_incompatible_with_tez
  contains:
  - org.apache.hadoop.mapred.OutputCommitter
  - org.apache.hadoop.mapreduce.OutputCommitter
  - TaskAttemptId string
  pattern: '\bnot org\.apache\.hadoop\.mapre(?:d|duce)\.OutputCommitter|TaskAttemptId string ?: \S+ is not properly formed'
  meaning: The connector that writes the table does not work with this Tez version.
  advice: >-
    `DESCRIBE FORMATTED` names the table's storage handler, such as es-hadoop's. Upgrade its jar. Until then, `SET
    hive.execution.engine=mr` if your Hive supports it. Check what the target already received before rerunning.
- id: hive.parquet_array_unreadable
  contains: [ParquetHiveArrayInspector]
  pattern: Writable cannot be cast to [\w. ]*ArrayWritable{TRACE}ParquetHiveArrayInspector
  meaning: Hive cannot read a Parquet column as an array.
  advice: >-
    `parquet-tools schema FILE` shows the column. If it is a single value, declare it as one. If it is a list, compare
    its nesting with the table's. Hive before 1.1 cannot read some lists, such as parquet-avro's (HIVE-8909): use a
    newer Hive for them.
- id: hive.bytes_instead_of_text
  contains: [BytesWritable cannot be cast to]
  pattern: BytesWritable cannot be cast to (?:class )?[\w.]*io\.Text\b
  meaning: A reader gets bytes where it expects text.
  advice: >-
    A SEQUENCEFILE with a JSON or CSV SerDe needs Text values, but its writer may have written bytes. `hdfs dfs -cat
    FILE | head -c 100` shows the key and value classes. Make the writer use Text (Flume: `hdfs.writeFormat=Text`), or
    read the file as one STRING column with the default SerDe. In Parquet, the file has binary where the table has a
    string.
- id: hive.file_types_mismatch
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
  meaning: A file's types differ from its table's.
  advice: >-
    Compare `DESCRIBE FORMATTED` for the table and partition with the file: `hive --orcfiledump` or `parquet-tools
    schema`. ALTER without CASCADE leaves old partitions unchanged. Spark's decimals need
    `spark.sql.parquet.writeLegacyFormat`. Rewrite that partition from its source, or give the column the file's type.
    LongWritable instead of TimestampWritable is an INT64 Parquet timestamp, as Hudi writes: before Hive 4, declare it
    BIGINT. For an Elasticsearch or HBase table, compare with the types there.
  source: https://github.com/apache/parquet-format/issues/315
  examples:
  - 'ClassCastException: class org.apache.hadoop.io.Text cannot be cast to class org.apache.hadoop.hive.serde2.io.TimestampWritableV2 (org.apache.hadoop.io.Text and org.apache'
- id: hive.file_format_mismatch
  contains:
  - not a SequenceFile
  - not a RCFile
  - Not a data file
  - Wrong file format
  - does not match the file format of the destination
  meaning: A file's format differs from its table's.
  advice: >-
    The SerDe and formats in `SHOW CREATE TABLE` must match, also in each partition. `hdfs dfs -cat FILE | head -c 4`
    identifies a file: Obj (Avro), ORC, PAR1, SEQ or RCF. A binary file that starts differently may be corrupt. LOAD
    DATA does not convert: INSERT from a table of the file's own format. Do not do that for Delta, Iceberg or Hudi (see
    `spark.sql.sources.provider`): read as plain Parquet they show deleted rows, so they need their own connector.
- id: hive.hbase_columns_mapping
  contains: [hbase.columns.mapping has, HBase columns mapping contains a badly formed]
  meaning: A table's columns do not match its HBase mapping.
  advice: >-
    `hbase.columns.mapping` needs one entry per column, in order and without spaces: `:key` or `family:column`. If the
    counts match, the metastore's database may have truncated a long mapping in SERDE_PARAMS.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. RuntimeException: MetaException(message:SerDeException HBaseSerDe: columns has 4 elements while hbase.columns.mapping has 3 elements (counting the key if implicit))'
- id: hive.unterminated_csv_quote
  contains: [Un-terminated quoted field, Unterminated quoted field]
  meaning: A CSV line has an unterminated quote.
  advice: >-
    Hive splits a text file at every line break, even inside quotes. Remove line breaks from the values, or export as
    Parquet or ORC. Otherwise check the table's `quoteChar` and `escapeChar`: a backslash before a quote escapes it.
  examples:
  - 'Failed with exception java.io.IOException:SerDeException: java.io.IOException: Un-terminated quoted field at end of CSV line'
- id: hive.input_regex_invalid
  contains: [serde property "input.regex", Number of matching groups doesn't match]
  meaning: A table's regular expression is missing or does not match its columns.
  advice: >-
    Set `input.regex` in its SERDEPROPERTIES, with one group per column. Write other groups as `(?:...)`, and double
    each backslash. It must match the whole line: other lines read as NULLs.
  examples:
  - 'FAILED: Execution Error, return code 40000 from DDLTask. RuntimeException: MetaException(message:SerDeException This table does not have serde property "input.regex"!)'
- id: hive.parquet_empty_collection
  contains: [empty fields are illegal]
  meaning: This Hive cannot write an empty array or map to Parquet.
  advice: >-
    Write NULL instead, as in `IF(size(col) = 0, NULL, col)`, and make sure that no map key is NULL. Or store the table
    as ORC.
  examples:
  - "Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error\nCaused by: RuntimeException: Parquet record is malformed: empty fields are illegal, the field should be ommited completely instead"
- id: hive.too_many_bytes_before_newline
  contains: [Too many bytes before newline, Too many bytes before delimiter]
  meaning: A file read as text has no line breaks.
  advice: >-
    The task's log names it after `Processing split`. If it has another format or is one large JSON document, move it
    out of the table and rewrite it with one row per line.
  examples:
  - "Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error\nCaused by: java.io.IOException: Too many bytes before newline: 2147483648"
- id: hive.nesting_too_deep
  contains: [Number of levels of nesting supported]
  meaning: A column's type is nested deeper than its SerDe allows.
  advice: Set the property that the error names to true in the table's SERDEPROPERTIES.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. SerDeException: Number of levels of nesting supported for LazySimpleSerde is 7'
- id: hive.serde_derived_schema
  contains: [expected at the position 0 of '<derived from deserializer>]
  meaning: The metastore has no types for this table because its SerDe supplies them.
  advice: >-
    The files are unchanged. Do not ALTER its columns: declare a new external table with all columns on the same
    directory, and add its partitions. Keep the old table, because a DROP can delete the files. For future tables, add
    the SerDe class to `hive.serdes.using.metastore.for.schema` on all servers.
- id: hive.column_type_unparsable
  contains: [expected at the position]
  pattern: expected at the position \d+ of
  meaning: A column's type cannot be parsed.
  advice: >-
    If it ends too early, the metastore's database truncated it: take a snapshot, widen TYPE_NAME in COLUMNS_V2, and
    redeclare the column. Otherwise a field name contains a character such as `-`, `:` or a space: rename the field in
    the writer, and rewrite the files. If only the table is changed, the field reads as NULL.
  examples:
  - 'FAILED: IllegalArgumentException Error: type expected at the position 4000 of ''struct<a:string,b:'' but end of string is found.'
- id: hive.path_outside_partitions
  contains: [in pathToPartitionInfo]
  meaning: A file's path matches no partition's location.
  advice: >-
    Compare the two paths in the error: scheme, port and intermediate directories. Write the location the same way as
    `fs.defaultFS`. Until then, try `SET hive.input.format=org.apache.hadoop.hive.ql.io.HiveInputFormat`.
  examples:
  - 'Job Submission failed with exception ''java.io.IOException(cannot find dir = hdfs://nn/w/t/a in pathToPartitionInfo: [hdfs://nn:8020/w/t])'''
- id: hive.distcp_failed
  contains: [Cannot find DistCp class, Cannot execute DistCp process]
  meaning: A DistCp copy of large files failed.
  advice: >-
    Hive copies when it cannot rename. Keep `hive.exec.stagingdir` under the table, which is the default. Otherwise Hive
    needs the hadoop-distcp jar and a YARN queue, or a higher `hive.exec.copyfile.maxsize`.
- id: hive.overwrite_deleted_file_load
  contains: [Unable to move source]
  pattern: Unable to move source (\S{1,500})(/[^\s/._-][^\s/]{0,255}) to destination \1\2?[:\s][^\n]{0,1200}not exist
  meaning: An overwrite deleted the file that it was about to load.
  advice: >-
    LOAD DATA ... OVERWRITE first empties the table's directory, which contained the file. If the table's other files
    are gone too, copy them back from the trash (/user/NAME/.Trash) or a snapshot now. A file already in that directory
    needs no LOAD.
- id: hive.failed_move_trash
  contains: [Failed to move to trash]
  meaning: Old files could not be moved to the trash.
  advice: >-
    The user needs write access to their parent directory, and needs /user/NAME/.Trash in HDFS: check its owner and
    quota, and whether the table is in an encryption zone. DROP with PURGE skips the trash, and deletes the files
    permanently.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. MetaException(message:Got exception: java.io.IOException Failed to move to trash: hdfs://nn/w/t)'
- id: hive.hcatalog_duplicate_publish
  contains: [duplicate publish not possible]
  meaning: HCatalog does not write to a directory that has data.
  advice: >-
    If the path has all partition keys, an earlier run wrote it: check its rows, and write to a new partition. If it has
    only the leading keys, this is HIVE-27951: upgrade, or write with Hive's INSERT. Do not delete that directory: it
    contains other partitions.
- id: hive.hbase_table_exists
  contains: [already exists within HBase]
  meaning: That table already exists in HBase.
  advice: Use CREATE EXTERNAL TABLE to read it, or give `hbase.table.name` a new name.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. MetaException(message:Table t already exists within HBase; use CREATE EXTERNAL TABLE instead to register it in Hive.)'
- id: hive.not_null_constraint_violated
  contains: [NOT NULL constraint violated]
  meaning: A row violates a table constraint.
  advice: >-
    `DESCRIBE FORMATTED` lists the constraints. Find such rows with the statement's SELECT, and fix or filter them. A
    failed CAST also gives NULL.
  examples:
  - "Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error\nCaused by: DataConstraintViolationError: Either CHECK or NOT NULL constraint violated!"
- id: hive.invalid_json_row
  contains:
  - Row is not a valid JSON Object
  - Start token not found where expected
  - JsonParseException
  - JsonEOFException
  - JSONException
  pattern: Row is not a valid JSON Object|Start token not found where expected|SerDeException(?![^\n]*determining schema)[^\n]*(?:JsonParse|JsonEOF|JSON)Exception
  meaning: A row is not the JSON that its SerDe expects.
  advice: >-
    Each line must be one complete object, with no enclosing array, empty lines or indentation. Read the directory
    through CREATE EXTERNAL TABLE with one STRING column, and select `INPUT__FILE__NAME` for rows where
    `get_json_object(line, '$')` is NULL or that do not start with a brace. Without EXTERNAL, dropping that table
    deletes the files.
  examples:
  - Row is not a valid JSON Object
# A class that cannot be cast to itself was loaded from two jars.
- id: hive.json_shape_mismatch
  contains: [cannot be cast to org.openx.data.jsonserde.json., cannot be cast to class org.openx.data.jsonserde.json.]
  pattern: (?<![\w.])([\w.]+) cannot be cast to (?:class )?(?!\1\b)org\.openx\.data\.jsonserde\.json\.
  meaning: A JSON value's shape does not match its column.
  advice: >-
    Compare the row in the error with DESCRIBE: an ARRAY needs `[...]`, and a STRUCT or MAP needs `{...}`. Old releases
    of this SerDe also fail on `null` there: upgrade the jar. If the rows vary, declare that column as STRING in another
    external table, and read it with `get_json_object`.
- id: hive.avro_decimal_invalid
  contains: [Invalid precision or scale for decimal type]
  meaning: An Avro schema has a decimal that Hive cannot hold.
  advice: >-
    Hive needs a numeric `precision` of 1 to 38, and a numeric `scale` no larger. Kafka Connect writes 64 by default.
    Fix that where the schema is written, or write the column as a string. A value that does not fit a lower precision
    reads as NULL.
- id: hive.avro_schema_invalid
  contains:
  - AvroSerdeException
  - AvroTypeException
  - error_error_error
  - BadSchemaException
  - Returning signal schema
  - SerDeException Invalid schema reported
  meaning: An Avro table's schema is unreadable or does not match its files.
  advice: >-
    Check that Hive's user can read `avro.schema.url`, and that it names the right NameNode. Otherwise compare it with
    `avro-tools getschema FILE`: a new field needs a default. The metastore's database may truncate a long
    `avro.schema.literal`: if so, put the full schema in a file, set `avro.schema.url`, and unset the literal.
- id: hive.metastore_lacks_serde
  contains: [Storage schema reading not supported]
  meaning: The metastore lacks a table's SerDe.
  advice: >-
    Set `metastore.storage.schema.reader.impl` to `org.apache.hadoop.hive.metastore.SerDeStorageSchemaReader` in the
    metastores, give them the SerDe's jar, and restart them one by one.
- id: hive.wrong_hadoop_port
  contains: [Host Details, RPC response exceeds maximum data length]
  pattern: Protocol message (?:end-group|tag|contained)[^\n]{0,100}Host Details|RPC response exceeds maximum data length
  meaning: The process calls a Hadoop port that is not the client port.
  advice: >-
    The error may name the port. `fs.defaultFS` and all locations need the NameNode's RPC port, often 8020 or 9000, not
    its web port (9870, 50070). `hdfs getconf -nnRpcAddresses` shows it.
  examples:
  - 'RuntimeException: java.io.IOException: Failed on local exception: com.google.protobuf.InvalidProtocolBufferException: Protocol message end-group tag did not match expected tag.; Host Details : local host is: "h1/192.0.2.1"; destination host is: "nn":50070;'
- id: hive.file_truncated
  contains:
  - Unexpected end of input stream
  - incorrect header check
  - not a gzip file
  - Buffer size too small. size =
  - 'InvalidProtocolBufferException: Protocol message'
  - ChecksumException
  - can not read class org.apache.parquet.format
  - Unexpected end of ZLIB input stream
  meaning: A file is truncated or corrupt.
  advice: >-
    The task's log names it after `Processing split` or `Processing file`. `hdfs fsck PATH -openforwrite` and `hdfs dfs
    -text FILE` show whether it is empty or still being written. Once its writer has stopped, move it out of the table,
    keep it, and rewrite it. Do not move files of a transactional or Iceberg table: rows go missing, or deleted rows
    return.
  examples:
  - "Vertex failed, vertexName=Map 1, diagnostics=[HiveException: Hive Runtime Error\nCaused by: java.io.EOFException: Unexpected end of ZLIB input stream"
- id: hive.cannot_obtain_block_length
  contains: [Cannot obtain block length for]
  meaning: A file's writer died without closing it.
  advice: >-
    `hdfs fsck PATH -openforwrite` names the file. If its writer is gone, `hdfs debug recoverLease -path FILE` closes
    it.
- id: hive.codec_missing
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
    `hadoop checknative` on the failing host lists its native libraries. Tasks also need them in `LD_LIBRARY_PATH`. For
    LZO, install its jar everywhere, or remove it from `io.compression.codecs`.
- id: hive.unexpected_subdirectories
  contains: ['Not a file: ', 'Path is not a file: ']
  meaning: A table's directory has subdirectories that are not partitions.
  advice: >-
    An INSERT with UNION ALL on Tez creates them. Set `mapreduce.input.fileinputformat.input.dir.recursive=true` for its
    readers. Otherwise a partition's location is one level too high.
- id: hive.location_not_creatable
  contains:
  - is not a directory or unable to create one
  - Unable to create database path
  - Unable to create database managed
  - Failed to create external path
  - FileNotFoundException File file:/user/hive/warehouse
  meaning: A table's location is a file, or cannot be created.
  advice: >-
    Usually the user cannot write to the parent: check `hdfs dfs -ls -d PARENT`. That can be the client's user as well
    as the metastore's. A LOCATION must be a directory. If the path starts with `file:`, the metastore lacks
    `fs.defaultFS` or `hive.metastore.warehouse.dir`, or Spark sent its own `spark.sql.warehouse.dir`. Otherwise try
    `hadoop fs -mkdir PATH` as the metastore's user on its host. For S3, the metastore itself needs the key and
    `fs.s3a.endpoint`, which in a container is not `localhost`.
  source: https://github.com/apache/paimon/issues/2874
  examples:
  - MetaException(message:Unable to create database path file:/user/hive/warehouse/abc.db, failed to create database abc)
- id: hive.database_location_local
  contains: ['file:/user/hive/warehouse']
  pattern: (?:Mkdirs failed to create|Failed to create file:) file:/user/hive/warehouse
  meaning: A new table inherits its location from a database in a local directory.
  advice: >-
    A database keeps the location it was created with; `default` keeps the one from the metastore's first start.
    Changing `hive.metastore.warehouse.dir` does not affect it: see `DESCRIBE DATABASE`. Create a database with a
    LOCATION on shared storage, or give the table one.
  examples:
  - 'Caused by: java.io.IOException: Mkdirs failed to create file:/user/hive/warehouse/bench/metadata'
- id: hive.iceberg_table_not_at_location
  contains: ['Table does not exist at location: ']
  meaning: Iceberg looks up a table by its directory and finds none.
  advice: >-
    If the table is in the metastore's catalog with a `metadata_location`, `SET iceberg.mr.catalog=hive` for Iceberg
    0.11 or older; for newer versions, check the table's `iceberg.catalog`. Otherwise the location must be the directory
    that contains `metadata`. Do not drop the table to retry: that can delete its files.
- id: hive.input_format_unusable
  contains: [Cannot create an instance of InputFormat class org.apache.hadoop.mapred.FileInputFormat]
  meaning: A table has no input format that Hive can use.
  advice: >-
    An Iceberg table from Spark or Flink lacks Hive's storage handler: set its `engine.hive.enabled` property to true
    from that engine, and give Hive the Iceberg runtime jar. Otherwise `SHOW CREATE TABLE` shows an INPUTFORMAT that
    cannot read anything.
- id: hive.not_null_unsupported
  contains: [mismatched input 'NOT' expecting ) near]
  pattern: mismatched input 'NOT' expecting \) near '[^']+' in create table statement
  meaning: A statement has a constraint that old Hive versions do not support.
  advice: >-
    NOT NULL needs Hive 3 or later: omit it. If an application such as Superset tries to store its own tables there,
    give it PostgreSQL or MySQL for those.
- id: hive.warehouse_location_not_set
  contains: ['Warehouse location is not set: ']
  meaning: Iceberg's catalog has no location for new databases.
  advice: Set the `warehouse` property on that client's catalog. It does not get it from the metastore.
  examples:
  - 'java.lang.NullPointerException: Warehouse location is not set: hive.metastore.warehouse.dir=null'
- id: hive.trino_external_write
  contains: [Cannot write to non-managed Hive table]
  meaning: Trino does not write to a table that the metastore marks as external.
  advice: >-
    If it should be external, set `hive.non-managed-table-writes-enabled=true` in Trino's catalog. A Hive 4 metastore
    converts Trino's managed tables to external ones. If no Hive uses that metastore, set its
    `metastore.metadata.transformer.class` to a single space, which affects new tables.
  examples:
  - 'io.trino.spi.TrinoException: Cannot write to non-managed Hive table'
- id: hive.new_name_taken
  contains: [Unable to alter table. new table]
  meaning: The new name is taken.
  advice: Another table or view has it. Rename that one first, or choose another name.
  examples:
  - 'Error while compiling statement: FAILED: Execution Error, return code 40013 from org.apache.hadoop.hive.ql.ddl.DDLTask. Unable to alter table. new table dbc.t already exists'
- id: hive.view_outdated
  contains: [in definition of VIEW]
  pattern: (?:Invalid column reference|Table not found|Invalid table alias).*in definition of VIEW
  meaning: A view no longer matches its tables.
  advice: >-
    An underlying table or column was renamed or dropped. Get the view's definition with `SHOW CREATE TABLE`, fix it,
    and apply it with `ALTER VIEW name AS`.
  examples:
  - 'Error while compiling statement: FAILED: SemanticException Line 1:11 Invalid column reference ''a'' in definition of VIEW v ['
- id: hive.decimal_precision_too_high
  contains: [Decimal precision out of allowed range]
  meaning: A DECIMAL has too many digits.
  advice: >-
    Hive allows 1 to 38 digits. Declare fewer, or use a string for longer numbers. Keep enough digits before the point,
    lowering the scale if needed: a value that does not fit becomes NULL. floor and ceil add a digit, so they fail on a
    DECIMAL(38,0), which has no fraction: omit them.
  examples:
  - Decimal precision out of allowed range [1,38]
- id: hive.duplicate_column_name
  contains: ['Duplicate column name: ']
  meaning: A table would have a duplicate column.
  advice: >-
    `DESCRIBE` shows whether it was already added. After a join, `SELECT *` has the key from both sides: list the
    columns.
  examples:
  - 'Error while compiling statement: FAILED: Execution Error, return code 10036 from org.apache.hadoop.hive.ql.ddl.DDLTask. Duplicate column name: a'
- id: hive.start_transaction_not_supported
  contains: [START_TRANSACTION is not supported, COMMIT is not supported, ROLLBACK is not supported]
  meaning: Hive has no multi-statement transactions.
  advice: Each statement commits on its own and cannot be rolled back. Turn on the client's autocommit.
  examples:
  - 'Error while compiling statement: FAILED: IllegalStateException START_TRANSACTION is not supported yet.'
- id: hive.scalar_subquery_multiple_rows
  contains: [Scalar subquery expression returns more than one row]
  meaning: A subquery returns several rows where one value is needed.
  advice: >-
    Run the subquery on its own. Use IN if all its values are meant, or pick one with an aggregate such as max(). For
    NOT IN, exclude NULLs from the subquery, or no row passes.
  examples:
  - "java.lang.RuntimeException: Hive Runtime Error while processing row\nCaused by: org.apache.hadoop.hive.ql.exec.UDFArgumentException:  Scalar subquery expression returns more than one row."
- id: hive.incompatible_column_change
  contains:
  - have types incompatible with the existing columns
  - SerDe may be incompatible
  - File format may be incompatible
  - Changing file format (from
  - 'Cannot change column type: '
  meaning: A column change is incompatible with the table's files.
  advice: >-
    Hive does not rewrite files, so old ones might become unreadable. Copy the rows into a new table, STORED AS ORC. Or
    add columns at the end and widen types, such as INT to BIGINT, with CASCADE if the table is partitioned. A DECIMAL
    must keep its digits before the point, and a FLOAT or DOUBLE rounds long numbers. Turn off
    `hive.metastore.disallow.incompatible.col.type.changes` only to give a column the type that its files have: other
    values read as NULL or truncated. Never turn it off to reorder a plain table's columns, or if the error names
    columns that you did not change, as with JSON: that can leave the table unreadable. A plain SET does not reach a
    remote metastore: use `SET metaconf:hive.metastore.disallow.incompatible.col.type.changes=false` in Beeline. For
    other clients, set it in the metastores' configuration and restart them. Columns of an Iceberg table
    (`org.apache.iceberg` in the trace) may be reordered, because Iceberg finds them by ID. The check may be turned off
    for it, but doing so in the metastores also disables it for all other tables.
  examples:
  - Unable to alter table. The following columns have types incompatible with the existing columns in their
- id: hive.directory_in_bucketed_table
  contains: [in bucket directory for partition]
  meaning: A bucketed table has a directory where only files are allowed.
  advice: >-
    If the table is transactional, base and delta directories are normal, but old Presto releases cannot read them:
    upgrade, or read a non-transactional copy. Otherwise run `hdfs dfs -ls -R` on the partition. A base or delta nested
    in one of the same name comes from a compaction that ran twice (HIVE-25600): copy the partition, then request one
    major compaction in Hive and wait for its cleaner. If another tool wrote there, INSERT the rows into a new table,
    STORED AS ORC. Do not delete deltas by hand.
  examples:
  - 'Query 1 failed: Hive table ''a.b'' is corrupt. Found sub-directory in bucket directory for partition: p=1'
- id: hive.bucket_files_mismatch
  contains: [Bucketed table metadata is not correct, bucketId out of range, Bucket ID out of range]
  meaning: A table's files do not match its buckets.
  advice: >-
    `out of range: -1` usually means that a transactional table has files with foreign names, for example from Spark.
    Move them to an external table and INSERT from there, and make that writer use an external table. Otherwise the
    files were written bypassing Hive, or by another version. Compare `Num Buckets` and `bucketing_version` in `DESCRIBE
    FORMATTED` with the directory. INSERT the rows through Hive into a new table, STORED AS ORC.
  examples:
  - 'java.lang.IllegalArgumentException: bucketId out of range: -1'
# Statements. The first bytes of TLS or HTTP read as a size above 300 million.
- id: hive.thrift_frame_too_large
  contains: [rame size (]
  pattern: '[Ff]rame size \([12]?\d{8}\)'
  meaning: A response exceeds the client's Thrift frame size.
  advice: Fetch fewer rows at once, or raise the client's frame size limit, which is often 16 MB.
- id: hive.unsafe_compares
  contains: [Unsafe compares]
  meaning: A string is compared with a large number.
  advice: >-
    If the column is numeric, do not quote the value. If it is a string, quote the value only for `=`: as strings, '9'
    is greater than '10', and '007' is not '7'. Otherwise CAST the string to a DECIMAL with enough precision and scale,
    never to DOUBLE. Leave `hive.strict.checks.type.safety` on: without it, different long IDs compare as equal, even in
    a DELETE.
  examples:
  - Unsafe compares between different types are disabled for safety reasons
- id: hive.strict_mode
  contains:
  - Dynamic partition strict mode requires
  - are disabled for safety reasons
  - No partition predicate
  - 'In strict mode, '
  meaning: A strict mode rejects the statement.
  advice: >-
    Add what it asks for: a partition filter, a LIMIT or a join key. If the statement is intended as written, SET the
    property in the error for this session; for dynamic partitions, `hive.exec.dynamic.partition.mode=nonstrict`. Do not
    add a LIMIT or filter to an INSERT OVERWRITE just to pass the check: the omitted rows are lost. In a plain SELECT
    with `1<>1` next to its filter, Hive can miss the filter (HIVE-22634): write `LIMIT 0` instead of `1<>1`.
  examples:
  - Order by-s without limit are disabled for safety reasons
- id: hive.order_by_position_with_star
  contains: [ORDER BY is not supported when using SELECT *]
  meaning: A position in ORDER BY does not work with `SELECT *`.
  advice: Use the column name instead of the position. If a tool adds the position, list the columns instead of `*`.
- id: hive.values_only_literals
  contains: [not supported in insert/values]
  meaning: VALUES accepts only literals in this release.
  advice: Use INSERT ... SELECT, which accepts functions, arrays, maps and structs.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException [Error 10293]: Unable to create temp file for insert values Expression of type TOK_FUNCTION not supported in insert/values'
- id: hive.unsupported_subquery
  contains: [Unsupported SubQuery Expression, columns for insclause-]
  meaning: Hive does not support a subquery or column list in this form.
  advice: >-
    Some forms work only with `hive.cbo.enable` on. Otherwise rewrite the subquery as a join, or give the INSERT one
    value per named column. IN and EXISTS need a LEFT SEMI JOIN: a plain join duplicates rows. Under an OR or in the
    SELECT list, LEFT JOIN a subquery with one row per key. NOT IN treats NULL differently from any join.
  examples:
  - 'Error: Error while compiling statement: FAILED: SemanticException 0:0 Expected 2 columns for insclause-0/default@mytable; select produces 1 columns. Error encountered near token ''''a'''''
- id: hive.cbo_type_error
  contains: [Cannot add expression of different type to set]
  meaning: The cost-based optimizer failed on the statement's types.
  advice: >-
    Run it with `SET hive.cbo.enable=false`. This is a bug in this release: keep the setting for this statement.
    {NO_CBO}.
  examples:
  - 'Error: Error running query: java.lang.AssertionError: Cannot add expression of different type to set:'
- id: hive.skew_join_with_map_join
  contains: [ConditionalWork cannot be cast to]
  meaning: A skew join and a map join do not work together.
  advice: Run it with `SET hive.optimize.skewjoin=false`. This is a bug in this release, not a SQL mistake.
  examples:
  - 'Error: Error while compiling statement: FAILED: ClassCastException org.apache.hadoop.hive.ql.plan.ConditionalWork cannot be cast to org.apache.hadoop.hive.ql.plan.MapredWork'
- id: hive.dynamic_pruning_unsupported
  contains: [Not expecting to handle any events]
  meaning: Dynamic pruning does not work with this table's splits.
  advice: >-
    Run it with `SET hive.tez.dynamic.partition.pruning=false`. If `hive.tez.input.format` is CombineHiveInputFormat,
    that is the cause (TEZ-3336): reset it to HiveInputFormat.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 4, vertexId=vertex_1_0014_1_02, diagnostics=[ROOT_INPUT_INIT_FAILURE, Vertex Input: s initializer failed, java.lang.UnsupportedOperationException: Not expecting to handle any events'

# Why a compaction is refused every time. HIVE_COMPACTION_FAILED ignores other refusals, which mean there was nothing to
# do.
never_compacted:
- id: hive.sorted_table_not_compacted
  contains: [Attempt to compact sorted table]
  meaning: Hive does not compact sorted tables.
  advice: Its deltas keep growing. Copy its rows into a table without SORTED BY, and move its readers and writers there.
- id: hive.insert_only_compaction_disabled
  contains: [Insert only compaction is disabled]
  meaning: Compaction of insert-only tables is disabled.
  advice: Enable `hive.compactor.compact.insert.only` where the workers run. Then run `bdops hive compact TABLE`.
- id: hive.compaction_not_supported
  contains: [compaction is not supported on, Cannot execute rebalancing compaction]
  meaning: The table does not support this type of compaction.
  advice: 'Request a major compaction: `bdops hive compact TABLE`.'

# What a thread in a thread dump is waiting for.
thread_waits:
- id: hive.waiting_for_session
  contains: [HiveSessionImpl.acquire(]
  meaning: Calls are waiting for another call in their own session.
  advice: >-
    A client shares one connection among several threads. Give each thread its own. With
    `hive.server2.parallel.ops.in.session` off, a session runs one statement at a time.
- id: hive.waiting_for_compile_lock
  contains: [CompileLock.tryAcquire(, Driver.tryAcquireCompileLock(]
  meaning: Statements are waiting for another to compile.
  advice: >-
    The thread with `Driver.compile` in its stack blocks them: see what it is waiting for (HIVE_COMPILE_QUEUE). With
    `hive.driver.parallel.compilation`, sessions compile in parallel.
- id: hive.compile_waiting_for_namenode
  contains: [ipc.Client.getRpcResponse(]
  pattern: ipc\.Client\.getRpcResponse\([\s\S]*ClientNamenodeProtocol[\s\S]*Driver\.compile
  meaning: A compiling statement is waiting for a NameNode.
  advice: >-
    It holds the compile lock, so others queue behind it. If it is still there in a second dump, that NameNode is slow
    or hung (`bdops hdfs check`), or the statement lists very many directories.
- id: hive.waiting_for_hadoop_rpc
  contains: [ipc.Client.getRpcResponse(]
  meaning: Threads are waiting for a NameNode or YARN.
  advice: >-
    This is normal for a moment. If they are still there in a second dump, `ClientNamenodeProtocol` in the stack means
    HDFS (`bdops hdfs check`); otherwise run `bdops yarn check`. A thread that is compiling blocks others
    (HIVE_COMPILE_QUEUE).
- id: hive.waiting_for_tez_session
  contains: [TezSessionPool.getSession(]
  meaning: Statements are waiting for a free Tez session.
  advice: >-
    All pooled sessions are in use: `bdops hive queries` shows by what. If YARN has spare capacity, raise
    `hive.server2.tez.sessions.per.default.queue`.
- id: hive.waiting_for_table_lock
  contains: [DbLockManager.backoff(]
  meaning: Statements are waiting for a table lock.
  advice: '`SHOW LOCKS` shows who holds it (HIVE_LOCKS).'

harmless:
- id: hive.query_plan_printed
  contains: ['STAGE DEPENDENCIES:', Vertex dependency in root stage]
  meaning: Hive printed a query plan.
  advice: If that query is slow, pass its text to `bdops hive advise`, which analyzes the plan together with its tables.
- id: hive.global_temp
  contains: [global_temp, nonexistentdatabaseusedforhealthcheck, cloudera_manager_metastore_canary_test_db]
  pattern: There is no database named (?:hive\.)?(?:global_temp\b|nonexistentdatabaseusedforhealthcheck|cloudera_manager_metastore_canary_test_db)
  meaning: A client looks up a database that is not supposed to exist.
  advice: >-
    This is harmless, and does not cause other errors. Spark looks up `global_temp`, and HCatalog and Cloudera Manager
    test the metastore this way. Do not create that database.
  examples:
  - 'ERROR RetryingHMSHandler: NoSuchObjectException(message:There is no database named global_temp)'

generic:
- include: hdfs_client.unavailable
  also_contains: [SafeModeException, BlockMissingException, could only be replicated to, could only be written to]
  source: https://github.com/trinodb/trino/issues/4091
  examples:
  - 'SafeModeException: Cannot create directory /tmp/hive/hive/1f2e. Name node is in safe mode.'
- id: hive.lease_expired
  contains:
  - LeaseExpiredException
  - 'No lease on '
  - AlreadyBeingCreatedException
  - 'FileAlreadyExistsException: rename destination'
  meaning: Another writer holds the same file, or its directory was removed.
  advice: >-
    If two statements write the same table or partition, run them one at a time. Otherwise something cleans the staging
    or scratch directory: the HDFS audit log shows who deleted it.
  examples:
  - 'type:LOAD_RUN_FAIL; msg:LeaseExpiredException: No lease on /a'
- id: hive.array_too_large
  contains: [Requested array size exceeds VM limit, hugeCapacity(, Required array length]
  meaning: A response or value exceeds Java's 2 GiB array limit.
  advice: >-
    More heap does not help. In a metastore, a client requests all partitions of a huge table at once: that thread's
    last audit line names both. Make it filter or use batches; `hive.metastore.limit.partition.request` rejects such
    calls. In a HiveServer2, lower the client's fetch size. In a task, look for a huge line or group.
- include: os.disk_full
  advice: >-
    Run `df -h` and `df -i` on the failing host. On HiveServer2, check `hive.exec.local.scratchdir`,
    `hive.downloaded.resources.dir` and the operation logs. `Errcode: 28` comes from the metastore's MySQL: check its
    `tmpdir`.
- id: hive.local_permission_denied
  contains: [(Permission denied), 'IOException: Permission denied']
  pattern: '\(Permission denied\)|java\.io\.IOException: Permission denied(?:$| at )'
  meaning: The process's user is denied access to a local file.
  advice: >-
    `namei -l PATH` shows owners and modes. Starting as root leaves logs and directories under /tmp that Hive's user
    cannot write. If no path is named, check `hive.exec.local.scratchdir`, `hive.querylog.location` and
    `java.io.tmpdir`.
  examples:
  - "RuntimeException: java.io.IOException: Permission denied\nCaused by: java.io.IOException: Permission denied"
- id: hive.zookeeper_on_localhost
  contains: [Session 0x0 for server]
  pattern: (?:SendThread\((?:localhost|127\.0\.0\.1):[^\n]*Session 0x0 for server|Session 0x0 for server localhost){THROWN}Connection refused
  meaning: The process looks for ZooKeeper on its own host, where nothing is listening.
  advice: >-
    If ZooKeeper should run there, run `bdops zk check`. Otherwise set `hive.zookeeper.quorum` and restart. Until then,
    statements hang if `hive.support.concurrency` keeps their locks in ZooKeeper.
  examples:
  - "2020-01-01T10:00:00,000 WARN [Thread-42-SendThread(localhost:2181)]: zookeeper.ClientCnxn - Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect\njava.net.ConnectException: Connection refused"
- id: hive.zookeeper_connection_loss
  contains:
  - KeeperErrorCode = ConnectionLoss
  - Session 0x0 for server
  - Too many connections from
  - Connection timed out for connection string
  pattern:
  - KeeperErrorCode = ConnectionLoss|Too many connections from
  - Session 0x0 for server{THROWN}(?:Connection reset by peer|Broken pipe|EndOfStreamException)
  - Connection timed out for connection string
  meaning: ZooKeeper rejects or drops the connections.
  advice: >-
    Run `bdops zk check`. If ZooKeeper is healthy, its log may say `Too many connections from` this host. Then `ss -tnp`
    there shows who holds them: restart a HiveServer2 that leaks them, or else raise `maxClientCnxns`. Statements on
    HBase tables may leave them open.
  source: https://e-com-net.com/article/1188357903657050112.htm
  examples:
  - WARN Too many connections from /192.0.2.1 - max is 50
- id: hive.zookeeper_session_expired
  contains: [KeeperErrorCode = Session expired]
  meaning: The ZooKeeper session expired, along with its locks.
  advice: >-
    Check for a pause (HIVE_HEAP) or a ZooKeeper outage. `bdops hive status` shows whether clients can still find the
    server.
  examples:
  - KeeperErrorCode = Session expired for /hive
- id: hive.wrong_fs
  contains: ['Wrong FS: ']
  meaning: A path is on a different file system than Hive expects.
  advice: >-
    If it failed at the end, in MoveTask, the staging directory may be on another file system than the table. Keep it
    under the table: see `hive.exec.stagingdir` and `hive.use.scratchdir.for.staging`. Do not change a location that is
    correct. If HDFS has a new address, `hive --service metatool -listFSRoot` shows the old one. Take a snapshot, then
    run `-updateLocation NEW OLD`, first with `-dryRun`. Also check `fs.defaultFS`.
  source: https://github.com/mattshma/bigdata/issues/44
  examples:
  - 'MetaException(message:Wrong FS: hdfs://nn:8020/w/t, expected: hdfs://host1)'
- id: hive.location_on_standby
  contains: [is not supported in state standby]
  pattern:
  - '(?:MetaException|SemanticException|HiveException|RuntimeException|FAILED: )[^\n]*is not supported in state standby'
  meaning: A location points to a standby NameNode.
  advice: >-
    If HDFS has an active NameNode (`bdops hdfs status`), `hive --service metatool -listFSRoot` shows whether locations
    use an old address or one NameNode instead of the nameservice. Take a snapshot, then run `-updateLocation NEW OLD`,
    first with `-dryRun`. Also check `fs.defaultFS`.
  examples:
  - 'RuntimeException: RemoteException(StandbyException): Operation category READ is not supported in state standby'
- id: hive.hadoop_server_unreachable
  contains: [failed on connection exception, failed on socket timeout exception, No Route to Host from]
  meaning: A Hadoop server is down, or a location points to one that no longer exists.
  advice: >-
    Compare the called address and port with `fs.defaultFS`, here and on the NameNode. If it is a current NameNode or
    ResourceManager, run `bdops why`. If HDFS has moved, tables keep the old address, which `hive --service metatool
    -listFSRoot` shows. Take a snapshot, then run `-updateLocation NEW OLD`, first with `-dryRun`.
  source: https://github.com/big-data-europe/docker-hive/pull/49
  examples:
  - 'ConnectException: Call From a/192.0.2.1 to namenode:9000 failed on connection exception'
- id: hive.compactor_job_failed
  contains: [compactor job failed for]
  meaning: A compaction job failed in YARN, and only its log says why.
  advice: >-
    `yarn logs -applicationId ID` has the task errors; the ID is the job ID with `application_` instead of `job_`. Pass
    the output to `bdops hive log`.
- id: hive.schema_auto_create_failed
  contains: [thrown while adding/validating class, found while auto-creating/validating the datastore]
  meaning: The metastore failed while creating or validating its own tables.
  advice: >-
    If the error is about a table, column or key, turn off `datanucleus.schema.autoCreateAll` and `autoCreateTables`,
    also in Spark: the types they choose do not suit every database. `schematool -dbType TYPE -initSchema` creates the
    tables in an empty database. For a database in use, take a snapshot and run `-validate`.
  examples:
  - Error(s) were found while auto-creating/validating the datastore for classes.
- id: hive.waiting_table_metadata_lock
  contains: [Waiting for table metadata lock, Waiting for global read lock, Waiting for table flush]
  meaning: Sessions in the metastore's MySQL are waiting for a table metadata lock.
  advice: >-
    `information_schema.INNODB_TRX` shows the oldest transaction, which usually holds it. Otherwise a dump is locking
    tables. If an ALTER TABLE is waiting and no upgrade is running, turn off `datanucleus.schema.autoCreateAll`
    everywhere.
  source: https://www.csdndocs.com/article/4448922
  examples:
  - 33811831 hive Query 13351 Waiting for table metadata lock ALTER TABLE `TBLS`
- id: hive.job_plan_missing
  contains: [/reduce.xml, /map.xml]
  pattern: 'FileNotFoundException: File does not exist: ?\S+/(?:reduce|map)\.xml'
  meaning: A job's plan is missing from the scratch directory.
  advice: >-
    On MapReduce, skew joins in parallel stages cause this: `SET hive.exec.parallel=false` or
    `hive.optimize.skewjoin=false`. Otherwise its session was closed, or something cleans `hive.exec.scratchdir`.
  examples:
  - 'java.io.FileNotFoundException: File does not exist: /tmp/hive/u/a/-mr-10004/b/reduce.xml'
- id: hive.partition_location_missing
  contains: [Partition location does not exist]
  meaning: The metastore has a partition whose directory is missing.
  advice: >-
    Trino fails, and Hive fails or reads it as empty. `bdops hive tables DATABASE.TABLE --problems --files` finds such
    partitions. Were the files moved? Then `SET LOCATION`, with the full URI. For a transactional table, copy them back
    instead: in another location, Hive 4 loses its UPDATEs and DELETEs. Stop its writers first, and keep the originals:
    see "Bringing files back" in docs/hive.md. If they were deleted on purpose, run `ALTER TABLE ... DROP PARTITION`.
    Otherwise look in the trash. Read the notes of `hive tables` before a DROP: Hive can mistake m=01 for m=1 and delete
    that partition's files.
  source: https://github.com/prestodb/presto/issues/10142
  examples:
  - 'failed: Partition location does not exist: hdfs://ns/t/ds=2'
- id: hive.partition_no_longer_exists
  contains: [Partition no longer exists]
  meaning: A partition that a query had listed was removed from the metastore.
  advice: >-
    Usually a job dropped it while the query was running: rerun the query. If it persists, Trino or Presto may have a
    stale list: see the catalog's `hive.metastore-cache-ttl`.
  source: https://github.com/prestodb/presto/issues/15514
  examples:
  - 'failed: Partition no longer exists: ds=2'
- id: hive.jar_does_not_exist
  contains: [.jar does not exist]
  meaning: A jar is not at the path given in a statement or setting.
  advice: >-
    Check `ADD JAR`, .hiverc and `hive.aux.jars.path`. A local path refers to HiveServer2's host, not the client's. Put
    the jar on each of those hosts, or in HDFS with an `hdfs://` path.
  examples:
  - 'Error: Error while processing statement: /nonexistent/a.jar does not exist'
- id: hive.file_renamed_during_read
  contains: ['File does not exist: ']
  pattern: 'File does not exist: \S+\.(?:tmp|_COPYING_)(?![\w./-])'
  meaning: A writer renamed a file while a statement was reading the table.
  advice: >-
    Rerun the statement. Make the writer prefix unfinished files with `.` or `_`, which Hive skips: Flume has
    `hdfs.inUsePrefix`. Or write elsewhere and move complete files in.
  examples:
  - 'Failed with exception java.io.IOException:java.io.FileNotFoundException: File does not exist: /flume/events/FlumeData.1500000000.tmp'
- id: hive.impala_stale_file_list
  contains: [Failed to open HDFS file, could be due to stale metadata]
  meaning: Impala cannot read a file, usually because its file list is stale.
  advice: >-
    Run `REFRESH db.name` in Impala after Hive or Spark writes the table. If it persists, check that the file exists, is
    readable by Impala's user, and has the table's format.
  examples:
  - 'ERROR: Disk I/O error: Failed to open HDFS file hdfs://ns/w/t/0_0'
- id: hive.drop_partition_dir_missing
  contains: ['Failed to delete parent: File does not exist']
  meaning: A partition cannot be dropped because its directory is missing.
  advice: >-
    Recreate the directory in the error, empty (`hdfs dfs -mkdir -p PATH`), and drop again. `bdops hive tables NAME
    --problems --files` lists partitions without a directory.
- id: hive.cleaner_staging_race
  contains: [.hive-staging]
  pattern: unable to complete cleaning[^\n]*FileNotFoundException[^\n]*\.hive-staging
  meaning: The cleaner hit a staging directory that a write had just removed.
  advice: >-
    No rows are lost; old files just remain. This is a race in Hive (HIVE-27135, fixed in 4.0). Compact the table again
    while nothing writes to it: `bdops hive compact TABLE`.
- id: hive.input_file_missing
  contains: ['File does not exist: ', Input path does not exist]
  pattern: '(?<!Failed to delete parent: )File does not exist: |Input path does not exist'
  meaning: A file that a statement needs is missing.
  advice: >-
    If another job overwrote the table meanwhile, rerun the statement. Spark and Impala cache file lists: first run
    `REFRESH TABLE name` in Spark, or `REFRESH name` in Impala. Otherwise compare the location in `DESCRIBE FORMATTED`
    with the file system, and look in the trash. For a jar or Tez itself, check `tez.lib.uris` and the function's `USING
    JAR`. LOAD without LOCAL moves its source files. A killed overwrite can leave partitions without a directory. Before
    putting files into a transactional table, read "Bringing files back" in docs/hive.md.
  source: https://iter01.com/885680.html
  examples:
  - 'FileNotFoundException: File does not exist: hdfs://ns/w/t/dt=20170830'
- id: hive.no_such_database_row
  contains: [No such database row, JDOObjectNotFoundException]
  meaning: A row in the metastore's database disappeared before it was read.
  advice: >-
    Usually a table or partition was dropped while another call listed it: retry, or list one database at a time. If it
    is always the same ID, a row refers to a missing one: take a snapshot before fixing it.
  source: https://github.com/cloudera/hue/issues/2424
  examples:
  - 'ERROR Fatal error: javax.jdo.JDOObjectNotFoundException: No such database row'
- id: hive.batch_insert_failed
  contains: [One or more instances could not be made persistent]
  pattern: One or more instances could not be made persistent{NO_REASON}
  meaning: The metastore's database rejected a batch of rows.
  advice: >-
    The metastore's log at that time has the database's reason. For an insert into thousands of partitions, write fewer
    at once, and `SET hive.stats.autogather=false` and `hive.stats.column.autogather=false`. The rows may already be
    written: check before rerunning.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.exec.MoveTask. MetaException(message:One or more instances could not be made persistent)'
- id: hive.directory_parsed_as_host
  contains: [UnknownHostException]
  pattern: 'UnknownHostException: (?:user|tmp|apps|warehouse)(?![\w.-])'
  meaning: A path's first directory was parsed as a host name.
  advice: >-
    Write three slashes, as in `hdfs:///user`, or put the NameNode after two. Check the statement, the table's location
    and `hive.metastore.warehouse.dir`.
- include: dns.unknown_host
  advice: >-
    Run `getent hosts NAME` there. An HDFS nameservice needs hdfs-site.xml. For an old name, check `fs.defaultFS` and
    the locations from `hive --service metatool -listFSRoot`. For the name in `hive.metastore.uris`, note that a
    container's name resolves only while it is running.
  source: https://github.com/treeverse/lakeFS/issues/5950
  examples:
  - 'Caused by: java.net.UnknownHostException: hive'
- include: jvm.class_init_failed
  advice: >-
    That class's first error since startup gives the reason: look for `ExceptionInInitializerError`. The Atlas hook
    needs atlas-application.properties in Hive's `conf`. Restart the process after the fix: Java does not retry.
  examples:
  - 'FAILED: Hive Internal Error: java.lang.NoClassDefFoundError(Could not initialize class org.apache.atlas.hive.hook.HiveHook)'
- id: hive.tez_jars_missing
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.tez.dag.api'
  meaning: The Tez jars are missing.
  advice: >-
    If Tez is intended, put its jars and tez-site.xml on the classpath of that process, such as HiveServer2. If not, set
    `hive.execution.engine=mr`, also in Spark's hive-site.xml. A Hive 3 HiveServer2 may log this anyway, and start on
    its next attempt a minute later.
  source: https://github.com/ljshwyykl/blog/issues/13
  examples:
  - 'java.lang.NoClassDefFoundError: org/apache/tez/dag/api/TezConfiguration'
- id: hive.duration_parsed_as_number
  contains: ['For input string: "60s"', 'For input string: "30s"', conf.Configuration.getLong(]
  pattern: 'For input string: "[36]0s"{TRACE}conf\.Configuration\.getLong\('
  meaning: A duration with a unit was parsed as a plain number, usually because Hadoop jar versions differ.
  advice: >-
    Newer Hadoop defaults have units that older jars cannot parse. If the stack trace mentions `s3a`, use the same
    version of `hadoop-aws` as of `hadoop-common`. Otherwise look for an old `hadoop-hdfs` on the classpath.
  examples:
  - "java.lang.NumberFormatException: For input string: \"60s\"\n\tat org.apache.hadoop.conf.Configuration.getLong(Configuration.java:1607)"
- id: hive.waggle_dance_read_only
  contains: [cannot perform this operation on the virtual database]
  meaning: Waggle Dance rejects a change or lock in a federated database.
  advice: >-
    Such a database is read-only by default: see its `access-control-type`. If `lock` is in the stack trace, note that a
    client with DbTxnManager also locks for reads. Connect it to the metastore that owns the database, or try a newer
    Waggle Dance.
- id: hive.catalog_prefix_unsupported
  contains: ['@hive#']
  pattern: does not have database @hive#|InvalidOperationException\(message:@hive#
  meaning: A Hive 3 or later client sends a catalog name that the other side does not understand.
  advice: >-
    The database or table may well exist: the `@hive#` prefix is the catalog. A proxy such as Waggle Dance, and the
    metastore behind it, must support Hive 3. Otherwise use a Hive 2 client.
  examples:
  - 'org.apache.hadoop.hive.metastore.api.NoSuchObjectException: Primary metastore does not have database @hive#ad_test'
- id: hive.unbalanced_transaction_calls
  contains: [unbalanced calls to openTransaction/commitTransaction]
  meaning: The metastore continued a call after its database had rolled it back.
  advice: This is a symptom. Read the same thread's first error just before it in the metastore's log.
  examples:
  - 'java.lang.RuntimeException: commitTransaction was called but openTransactionCalls = 0. This probably indicates that there are unbalanced calls to openTransaction/commitTransaction'
- id: hive.probe_failed
  contains: ['probe failed: ']
  pattern: 'probe failed: [^\n]{0,200}?:1000[012]: connect: connection refused'
  meaning: A Kubernetes probe finds HiveServer2's port closed.
  advice: >-
    HiveServer2 opens its ports only after reaching the metastore and creating its scratch directory, which can take
    minutes. Its log, by default /tmp/USER/hive.log in the pod, shows what it is waiting for. If it is only slow, give
    it a `startupProbe` and more CPU.
  examples:
  - 'Readiness probe failed: Get "http://192.0.2.1:10002/": dial tcp 192.0.2.1:10002: connect: connection refused'
- id: hive.hcatalog_jar_missing
  contains: [hcatalog]
  pattern: '{NO_CLASS}org.apache.hive.hcatalog.(?:data|mapreduce|common)'
  meaning: The HCatalog jar, which has the JSON SerDe, is missing.
  advice: >-
    It is hive-hcatalog-core, in Hive's `hcatalog/share/hcatalog`. `ADD JAR` helps one session, and Spark takes
    `--jars`. For all sessions, add it to `hive.aux.jars.path` on the servers, including the metastores, and restart
    them one by one. Sqoop and Pig find it through `HCAT_HOME`.
  examples:
  - 'FAILED: Execution Error, return code 1 from DDLTask. Cannot validate serde: org.apache.hive.hcatalog.data.JsonSerDe'
- id: hive.hive_jars_missing
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.hadoop.(?:hive.conf.HiveConf|conf.Configuration|mapred.(?:JobConf|MRVersion)|mapreduce.TaskAttemptContext)\b'
  meaning: A program cannot find the Hive or Hadoop jars.
  advice: >-
    `hive.aux.jars.path` does not help. For `HiveConf`, set `HIVE_HOME` and add Hive's `lib` to that program's
    `HADOOP_CLASSPATH`; Flink needs `flink-sql-connector-hive`. For a Hadoop class, add the output of `hadoop
    classpath`, which must include the MapReduce jars.
  examples:
  - 'NoClassDefFoundError: org/apache/hadoop/mapred/JobConf'
- id: hive.spark_jars_missing
  contains: [ClassNotFoundException, NoClassDefFoundError, SparkTask. org/apache/spark, SparkTask. scala/]
  pattern: (?:{NO_CLASS}|SparkTask\. )(?:scala[./]|org.apache.spark.(?!sql))
  meaning: The Spark jars are missing.
  advice: >-
    If Hive on Spark is intended, set `SPARK_HOME`, and link scala-library, spark-core and spark-network-common into
    Hive's `lib`, from the Spark version that this Hive was built for. If not, set `hive.execution.engine` to `tez` or
    `mr`. A Scala function also needs scala-library.
  examples:
  - 'NoClassDefFoundError: scala/collection/Iterable'
- id: hive.jdbc_driver_incomplete
  contains: [TCLIService]
  pattern:
  - '{NO_CLASS}\S*TCLIService'
  - rpc/thrift/TCLIService\$\w+\s*$
  meaning: A client has only part of Hive's JDBC driver.
  advice: Give it the `standalone` hive-jdbc jar in the server's version. Older ones also need hadoop-common.
  examples:
  - "NoClassDefFoundError: org/apache/hive/service/rpc/thrift/TCLIService$Iface\n\tat org.apache.hive.jdbc.HiveDriver.connect(HiveDriver.java:107)"
- id: hive.no_result_set
  contains: [The query did not generate a result set]
  meaning: A client requests rows from a statement that returns none.
  advice: 'Call `execute` instead of `executeQuery` for DDL, LOAD and INSERT. The statement has run: do not repeat it.'
  examples:
  - 'SQLException: The query did not generate a result set!'
- id: hive.script_class_missing
  contains: [ClassNotFoundException]
  pattern: '{NO_CLASS}org.apache.(?:hadoop.)?hive.[\w.]*(?:SchemaTool|MetaTool|CliDriver|BeeLine|\.HiveServer2|\.HiveMetaStore)\b'
  meaning: A script starts a class that is not in Hive's jars.
  advice: >-
    `hive.aux.jars.path` does not help. Check that `HIVE_HOME` and its `lib` are from the same release as the script.
    Otherwise search those jars for the class with `unzip -l`. If it is in another package, update the script in
    `bin/ext`, as schemaTool.sh of the standalone metastore 4.0.0 needs (HIVE-28487).
- id: hive.spark_partition_filter_failed
  contains: [attempting to get partition metadata by filter]
  is_wrapper: true
  meaning: The metastore failed on Spark's partition filter.
  advice: >-
    The cause is further down, or in the metastore's log. Often the key is neither a string nor an integer, or the
    filter is too long, as with a long IN. From Spark 3.2, `spark.sql.hive.metastorePartitionPruningFallbackOnException`
    fetches all partitions instead, which is expensive for a large table.
- id: hive.hive_class_missing
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.hadoop.hive.(?:serde2.(?:io|objectinspector|typeinfo).|serde2.SerDe\b|common.|ql.(?:plan|parse|metadata).)'
  meaning: One of Hive's own classes is missing.
  advice: >-
    If a server or task logged this, the jar that needs the class was built for another Hive release; the stack trace
    names its package. Use its build for your Hive, and do not add jars from another Hive version. Any other program
    needs hive-exec.
- id: hive.zookeeper_jars_missing
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: '{NO_CLASS}org.apache.(?:zookeeper|curator|jute)[./]'
  meaning: The ZooKeeper jars are missing.
  advice: >-
    Give that program zookeeper, zookeeper-jute and curator from Hive's `lib`. A client needs them to find HiveServer2.
    A program that embeds Hive needs them for locks when `hive.support.concurrency` is on.
- id: hive.llap_class_missing
  contains: [.llap.daemon.]
  pattern: '\.llap\.daemon\.[^\n]*(?:\n[ \t][^\n]*){0,40}\n(?P<cause>Caused by: )[\w.]*{NO_CLASS}(?![: ]*Could not initialize)'
  meaning: An LLAP daemon lacks a class.
  advice: >-
    The daemons have their own jars, which a HiveServer2 restart does not change. Rebuild their package with `hive
    --service llap --auxjars JAR`, and restart them. Until then, `SET hive.llap.execution.mode=none`.
- id: hive.tez_master_class_missing
  contains: [ROOT_INPUT_INIT_FAILURE]
  pattern: 'ROOT_INPUT_INIT_FAILURE[^\n]{0,600}?{NO_CLASS}(?![: ]*Could not initialize)'
  meaning: The Tez ApplicationMaster lacks a class needed to split the input.
  advice: >-
    It runs in YARN and does not see HiveServer2's `lib`. Find the jar with that class, and try `ADD JAR` in a new
    session. If that helps, add it to `hive.aux.jars.path`. Metastore classes are in the Hive jars with `metastore` in
    their names.
- id: hive.server_class_missing
  contains: [ClassNotFoundException, NoClassDefFoundError]
  pattern: 'Error while (?:compiling|processing) statement: [^\n]*{NO_CLASS}'
  meaning: A class is missing on the server.
  advice: >-
    A jar on the client does not help. Add the jar with that class to `hive.aux.jars.path` on all servers, including the
    metastores, and restart them one by one. `ADD JAR` tests a jar in one session without a restart. Iceberg's jar is
    iceberg-hive-runtime, and Hudi's is hudi-hadoop-mr-bundle. Remove an unwanted hook from `hive.exec.post.hooks` or
    `.pre.hooks`.
- id: hive.class_name_only
  contains: [Task. org/, Task. com/, Task. io/, Task. scala/, Task. javax/, Task. net/]
  meaning: A class is missing, and the error shows only its name.
  advice: >-
    If it is one of Hive's own, a storage handler, SerDe or function was built for another release: use its build for
    your Hive. Otherwise add the jar with that class to `hive.aux.jars.path`. HiveServer2's log has the stack trace.
- id: hive.class_missing
  contains: [ClassNotFoundException, NoClassDefFoundError, 'Cannot validate serde: ', Error in loading storage handler]
  pattern: '(?:ClassNotFoundException|NoClassDefFoundError)(?!: \S*HiveDriver)|Cannot validate serde: |Error in loading storage handler'
  meaning: A class is missing.
  advice: >-
    If Spark or another client logged this, it needs the jar (`--jars`). For a SerDe, function or hook, add its jar to
    `hive.aux.jars.path` on all servers, including the metastores, and restart them one by one. Iceberg's jar is
    iceberg-hive-runtime, and Hudi's is hudi-hadoop-mr-bundle. Remove an unwanted hook from `hive.exec.post.hooks` or
    `.pre.hooks`. Tez jars must be on HiveServer2's classpath. `ADD JAR` tests a jar in one session without a restart.
  examples:
  - 'WARN a.B: java.lang.ClassNotFoundException: a.C'
- id: hive.jar_corrupt
  contains: ['ZipException: ', java.util.jar.JarFile]
  pattern: 'ZipException: (?:zip file is empty|error in opening zip file|zip END header not found){TRACE}java\.util\.jar\.JarFile'
  meaning: A jar is empty or truncated.
  advice: >-
    The preceding lines may name the jar. Otherwise run `unzip -t` on the newest jars in Hive's and Hadoop's `lib` and
    in `hive.aux.jars.path`. Replace it and restart the process.
  examples:
  - "java.util.zip.ZipException: zip file is empty\n\tat java.util.jar.JarFile.<init>(JarFile.java:166)"
# Only the stack trace identifies the call.
- id: hive.list_tables_timeout
  contains:
  - recvGetTableMeta(
  - recvGetAllTables(
  - recv_get_table_meta(
  - recv_get_all_tables(
  - TableNamesByFilter(
  - get_table_names_by_filter(
  pattern: 'SocketTimeoutException: Read timed out{TRACE}(?:recv(?:Get(?:TableMeta|AllTables)|_get_(?:table_meta|all_tables))|[gG]etTableNamesByFilter|get_table_names_by_filter)\('
  meaning: The metastore did not list tables in time.
  advice: >-
    Check whether the database has very many tables, or every call is slow (HIVE_METASTORE_SLOW). `get_table_meta` can
    cost far more than listing names, and newer Trino releases use it, so this may have begun with a client upgrade.
    Drop unused tables or spread them over more databases, and raise the client's timeout until then. If there are few
    tables and other calls work, read the metastore's log at that time, and check whether it runs on Derby
    (`javax.jdo.option.ConnectionURL`). A listing can fail there and work on PostgreSQL. A new database starts empty.
- id: hive.drop_timeout
  contains: [recv_drop_, recv_truncate_table, recvDrop, recvTruncateTable]
  pattern: 'SocketTimeoutException: Read timed out{TRACE}recv(?:_drop_(?:table|partition|database)|_truncate_table|Drop(?:Table|Partition|Database)|TruncateTable)'
  meaning: The metastore did not finish a DROP or TRUNCATE in time.
  advice: >-
    If the table has thousands of partitions, the metastore processes each one and its directory. It may still be
    working, or have finished: check before retrying. Then drop a few hundred partitions per statement, and the table
    last. If it has few partitions, see HIVE_METASTORE_SLOW and HIVE_DATABASE.
- id: hive.jdbc_client_timeout
  contains: [org.apache.hive.jdbc.Hive]
  pattern: '^(?![^\n]*(?:FAILED|MetaException|HiveSQLException))[^\n]*SQLException: \S*TTransportException: \S*SocketTimeoutException: Read timed out\s+at org\.apache\.hive\.jdbc\.Hive'
  meaning: A JDBC client timed out waiting for HiveServer2.
  advice: >-
    Hive's driver applies the login timeout to every call, and a pool may set it to 30 s. Raise it
    (`DriverManager.setLoginTimeout`, or the pool's setting). `bdops hive check` shows whether the server or its
    metastore is slow. The statement may have run: check before repeating it.
  examples:
  - "SQLException: org.apache.thrift.transport.TTransportException: java.net.SocketTimeoutException: Read timed out\n\tat org.apache.hive.jdbc.HiveStatement.execute(HiveStatement.java:307)"
- id: hive.read_timeout
  contains: ['SocketTimeoutException: Read timed out']
  meaning: The other side did not respond in time.
  advice: >-
    If a JDBC client logged this, HiveServer2 was slower than the driver's timeout, which a pool may have set
    (`DriverManager.setLoginTimeout`): see `bdops hive queries`. Otherwise it is usually the metastore: see
    HIVE_METASTORE_SLOW and its log at that time. The call may have continued there. Request fewer partitions at once
    before raising `hive.metastore.client.socket.timeout`. The stack trace names the call after `recv_`. `create_table`
    and `alter_table` list all files in the location, unless the metastore has `hive.stats.autogather=false`.
    `table_objects` grows with the database's table count: Iceberg's `list-all-tables` avoids it. If only some tables
    are affected, look for a database lock: HIVE_DATABASE, and `information_schema.INNODB_TRX` in MySQL. Trino and
    Presto set their own limit in the catalog file: `hive.metastore-timeout`, or
    `hive.metastore.thrift.client.read-timeout` in newer Trino.
  source: https://github.com/ExpediaGroup/circus-train/issues/166
  examples:
  - 'TTransportException: java.net.SocketTimeoutException: Read timed out'
- id: hive.ticket_expired
  contains: [Ticket expired, No Kerberos credentials available, Credentials cache file]
  pattern: (?:GSS|[Kk]erberos|krb5)[^\n]{0,300}(?:Ticket expired|No Kerberos credentials available|Credentials cache file [^\n]{1,200} not found)
  meaning: The client's Kerberos ticket is missing or expired.
  advice: >-
    Run `klist` as the client's user, then `kinit`. If the ticket is valid, the client reads another cache: check its
    KRB5CCNAME. A long-running program needs a keytab: set KRB5_CLIENT_KTNAME, or run `kinit -kt` from cron.
- include: kerberos.authentication_failed
  advice: >-
    On the client, try `klist` and `kinit`. If it worked for days, the ticket may have expired: renewal stops at
    `renew_lifetime`. A long-running program must log in again from its keytab; a restart helps until then. If the
    ticket is valid, check that the client's Java reads the same krb5.conf and ticket cache as `klist`. Otherwise the
    server's log has the reason: compare the URL's principal with the server's keytab (`klist -kt`), and check DNS and
    the clocks. A YARN task has no ticket: its job must fetch a metastore delegation token for it.
  source: https://github.com/apache/dolphinscheduler/issues/9352
  examples:
  - 'javax.security.sasl.SaslException: GSS initiate failed'
- id: hive.move_failed
  contains: [Unable to move source]
  meaning: A result could not be moved into its table.
  advice: >-
    The server's log has the cause below this line. Check the target's permissions and quota, and whether it is in
    another encryption zone or file system. LOAD DATA moves its file, so the user must also be able to delete it: in a
    directory such as /tmp, only its owner can.
  source: https://github.com/geekyouth/SZT-bigdata/issues/10
  examples:
  - 'FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask. Unable to move source hdfs://a/t/.hive-staging_1 to destination hdfs://a/t'
- id: hive.internal_error
  contains: ['FAILED: Hive Internal Error: ']
  meaning: Something outside the statement itself failed, often a hook.
  advice: >-
    The stack trace in the server's log names the class. If it is in `hive.exec.pre.hooks` or `hive.exec.post.hooks`,
    such as the Atlas hook, start the service that it calls or remove it. After a post hook, the statement's work may be
    done: check before rerunning.
  source: https://github.com/hortonworks-gallery/hdp22-twitter-demo/issues/4
  examples:
  - 'FAILED: Hive Internal Error: ClientHandlerException(ConnectException: Connection refused)'
# The end of a method signature. Beeline prints this error without its name, as a method with JVM type descriptors.
# Newer Java versions quote it in source form.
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
  meaning: Two jars have incompatible versions.
  advice: >-
    Search the jars of Hive, Hadoop, Tez and `hive.aux.jars.path` for the class in the error: `-verbose:class` shows
    which is loaded. Keep one version. The Tez archive, the Iceberg runtime and every SerDe or function must be built
    for this Hive.
  examples:
  - 'java.lang.NoSuchMethodError: org.apache.hadoop.fs.A.b()V'
- id: hive.stack_overflow_error
  contains: [StackOverflowError]
  meaning: A statement is nested too deeply.
  advice: >-
    If the stack trace is full of `java.util.regex`, simplify that expression. Otherwise the statement has thousands of
    ORs, or filters on that many partitions: use IN, a range or a join. For DROP PARTITION, drop in batches. A larger
    `-Xss` helps until then. If `datanucleus` is in the stack trace, check that `hive.metastore.try.direct.sql` is on.
  source: https://github.com/StarRocks/starrocks/pull/4409
  examples:
  - 'ERROR metastore.RetryingHMSHandler: java.lang.StackOverflowError'
- id: hive.database_retries_exhausted
  contains: [') reached. Last error: ']
  pattern: 'Fatal error[^\n]*Retry limit \(\d+\) reached\. Last error: '
  meaning: The metastore gave up on a call that repeatedly failed in its database.
  advice: >-
    The database's message follows `Last error`. Check whether it was down or failing over at that time. `bdops hive
    check` shows its current state (HIVE_DATABASE).
  examples:
  - 'ERROR txn.TxnHandler: Fatal error in lock(7). Retry limit (10) reached. Last error: x'
- id: hive.class_cast
  contains: [cannot be cast to]
  pattern: java\.lang\.(?:Integer|Long|Double|Float|String) cannot be cast to (?:class )?java\.lang\.(?:Integer|Long|Double|Float|Short|Boolean)\b
  meaning: A value's type differs from the one that its column or function declares.
  advice: >-
    The first type is the actual one, and the second the declared one: Integer is int, and Long is bigint. If a SerDe is
    in the stack trace, as for JSON, upgrade it, or read that column as a string in a second external table and cast it.
    If a function is there, cast its argument. If the metastore is there, check its JDBC driver version.
- id: hive.vectorized_window_failed
  contains: [hive.ql.exec.vector.ptf.]
  pattern: (?:{BUG}|Cannot convert column vector type)[^\n]{0,300}?\s+at org\.apache\.hadoop\.hive\.ql\.exec\.vector\.ptf\.
  meaning: A vectorized window function failed.
  advice: >-
    Run it with `SET hive.vectorized.execution.ptf.enabled=false`, which slows only its windows. If that works, it is a
    bug in this release. The type VOID means a bare NULL in the window, as in ORDER BY NULL: remove it.
- id: hive.limit_sample_too_small
  contains: [leastNumRows check failed]
  meaning: A LIMIT read only a sample of the files, which had too few rows.
  advice: Run it after `SET hive.limit.optimize.enable=false`, which is the default. It then reads as much as it needs.
- id: hive.vectorization_failed
  contains: [hive.ql.exec.vector, ColumnVector cannot be cast to, Cannot allocate vector column]
  pattern:
  - Cannot allocate vector column
  - (?:ColumnVector|VectorizedRowBatch) cannot be cast to|cannot be cast to (?:class )?\S+\.VectorizedRowBatch
  - '{BUG}[^\n]{0,200}?\s+at org\.apache\.hadoop\.hive\.ql\.exec\.vector\.(?!VectorMapOperator)'
  meaning: Vectorized execution failed.
  advice: >-
    Run it with `SET hive.vectorized.execution.enabled=false`. If that works, it is a bug in this release: keep the
    setting for this statement. If not, the error now names the row: compare its file's types with the table's.
  examples:
  - "java.lang.NullPointerException\n\tat org.apache.hadoop.hive.ql.exec.vector.VectorSelectOperator.process(Some.java:10)"
- id: hive.optimizer_step_failed
  contains: [hive.ql.optimizer]
  pattern:
  - '{BUG}[^\n]{0,200}?\s+at org\.apache\.hadoop\.hive\.ql\.optimizer\.(?:\w+\.)?{STEP}'
  meaning: An optional step of Hive's optimizer failed.
  advice: >-
    This is a bug in this release: set the step's setting to false for this statement. MetadataOnly:
    `hive.optimize.metadataonly`. NullScan: `hive.optimize.null.scan`. ConstantPropagate:
    `hive.optimize.constant.propagation`. SharedWork: `hive.optimize.shared.work`. ReduceSinkDeDuplication:
    `hive.optimize.reducededuplication`. ConvertJoinMapJoin: `hive.auto.convert.join`.
  examples:
  - "java.lang.NullPointerException\n\tat org.apache.hadoop.hive.ql.optimizer.SharedWorkOptimizer.transform(Some.java:10)"
- id: hive.optimizer_failed
  contains: [org.apache.calcite, hive.ql.optimizer]
  pattern:
  - '{BUG}[^\n]{0,200}?\s+at org\.apache\.(?:calcite|hadoop\.hive\.ql\.optimizer)\.'
  meaning: Hive's optimizer failed.
  advice: >-
    Run it with `SET hive.cbo.enable=false`. If the stack trace mentions `stats`, ANALYZE the tables, or `SET
    hive.stats.fetch.column.stats=false`. If that helps, it is a bug in this release: keep the setting for this
    statement. {NO_CBO}.
- id: hive.failed_load_plan
  contains: [KryoException, Failed to load plan, 'Unable to find class: ']
  meaning: A statement's plan could not be sent to its tasks.
  advice: >-
    If the error names a class, the tasks lack its jar or have another version: check `hive.aux.jars.path` and
    `tez.lib.uris`, or Spark's jars. A custom function must keep non-serializable values in transient fields.
- id: hive.argument_type_mismatch
  contains:
  - Argument type mismatch
  - creates a VOID type
  - No matching method for class
  - takes an array or a map as a parameter
  meaning: A value has no type, or one that its function does not accept.
  advice: >-
    `DESCRIBE FUNCTION EXTENDED name` shows the number and types of a function's arguments. If the number is right, CAST
    the value in the error, as in `CAST(NULL AS STRING)`. For an array, cast its elements. `split` turns a string into
    an array.
  examples:
  - 'FAILED: UDFArgumentException explode() takes an array or a map as a parameter'
- id: hive.wrong_argument_type
  contains: ['[Error 10014]']
  pattern: \[Error 10014\][^\n]*(?:Argument \d+ must be|only takes)
  meaning: A function does not accept an argument's type.
  advice: >-
    The quoted value is just the last argument: the text after it says which one is wrong. CAST that one. A literal such
    as 0.001 is a DECIMAL, and older functions accept only DOUBLE: write 1e-3. `date_add` and `date_sub` take a number
    of days, not an INTERVAL.
- id: hive.function_failed
  contains: [Unable to execute method, 'Error evaluating ', UDFArgumentException]
  meaning: A function failed on a row.
  advice: >-
    The error names the function, and the root cause shows the bad input: usually a NULL, an empty string or another
    format. Filter out such rows, or fix the function.
- id: hive.rename_target_exists
  contains: [New location for this table]
  meaning: The directory for a table's new name already exists.
  advice: >-
    On an object store, a first attempt may have timed out while moving the files: look for `Timeout when executing
    method` in the metastore's log. The files may then be in both directories: delete neither, and raise
    `hive.metastore.client.socket.timeout`. Otherwise find out whose files they are. A renamed external table, such as
    the backup in a swap, keeps its old directory: if you move that, SET LOCATION for that table and each of its
    partitions. If no table or partition has this location and a metastore died during an earlier RENAME, the files may
    be this table's own rows: if its old directory lacks them, move them back. Move the directory aside only if neither
    applies.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask. Unable to alter table. New location for this table hive.d.t already exists : s3a://b/warehouse/d.db/t'
- id: hive.drop_or_rename_refused
  contains: [is not empty. One or more, Unable to alter table, since it is used by at least one materialized view]
  pattern: is not empty\. One or more|Unable to alter table|used by at least one materialized view
  meaning: A table or database cannot be dropped or renamed.
  advice: >-
    The rest of the line says why. A database with tables needs CASCADE, which drops them all and deletes its directory,
    including any external tables' files in it: copy what you need first. Drop a materialized view before its tables. A
    rename moves the directory: the new one must not exist, and must be on the same file system. For `null`, the
    metastore's log has the cause. If the tables were already dropped, a CachedStore in `metastore.rawstore.impl` may
    still list them.
  examples:
  - 'Error while compiling statement: FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.ddl.DDLTask. InvalidOperationException(message:Database dbb is not empty. One or more tables exist.)'
- id: hive.unable_alter_partition
  contains: [Unable to alter partition]
  meaning: A partition cannot be altered.
  advice: >-
    The rest of the line, or the metastore's log, says why. If it wrongly says that the table does not exist, run `USE
    db` first: old releases look in the session's database (HIVE-25221). A rename moves the directory: the new one must
    not exist, and must be on the same file system.
- id: hive.operation_log_missing
  contains: [Couldn't find log associated with operation handle]
  meaning: HiveServer2 cannot find a statement's operation log.
  advice: >-
    The statement itself may have run. Old releases look for the log even with `hive.server2.logging.operation.enabled`
    off: turn it on, or upgrade. Otherwise something may be cleaning /tmp: move
    `hive.server2.logging.operation.log.location` to a persistent directory that Hive's user can write.
- id: hive.filesystem_closed
  contains: ['IOException: Filesystem closed']
  meaning: The HDFS client was closed while in use.
  advice: >-
    In a task, this only follows a kill: look for an earlier error. In a server, sessions share that client, and a hook
    or function closed it. `fs.hdfs.impl.disable.cache=true` works around it, at the cost of heap. If
    `SessionState.start` is in the stack trace, first check that the user can write to `hive.exec.scratchdir`
    (/tmp/hive).
- id: hive.window_column_missing
  contains: [Failed to breakup Windowing invocations]
  meaning: A window uses a column that its SELECT does not have.
  advice: >-
    Read the `Underlying error`. With GROUP BY, OVER sees only the keys and aggregates. Group in a subquery, and apply
    the window outside it.
- id: hive.invalid_column_reference
  contains: ['[Error 10002]', '[Error 10004]', Invalid column reference]
  meaning: A column is unknown at this point in the statement.
  advice: >-
    Compare it with DESCRIBE. WHERE and GROUP BY do not see the aliases and windows of their own SELECT: use a subquery.
    A string needs quotes, even from a variable. A pattern in backticks needs `hive.support.quoted.identifiers=none`.
    CHANGE COLUMN does not accept a partition key. Hive accepts `table.column`, but not `database.table.column`. A tool
    may have quoted `table.column` as one name, because Hive names the columns of `SELECT *` that way unless
    `hive.resultset.use.unique.column.names` is false. In ORDER BY, try the name from the SELECT. `bdops hive advise` on
    the statement often identifies the cause.
  examples:
  - 'FAILED: SemanticException [Error 10004]: Line 1:29 Invalid table alias or column reference ''z'': (possible column names are: a, b)'
- id: hive.unknown_function
  contains: ['[Error 10011]']
  meaning: A function is unknown.
  advice: >-
    Check its name and database. `SHOW FUNCTIONS` lists Hive's; a tool may use another database's. ADD JAR alone defines
    no function: that needs CREATE FUNCTION. A function created on another HiveServer2 needs `RELOAD FUNCTION`; with a
    trailing S, Hive 4.0.1 does nothing. A function is also unknown if its jar is gone, or it was TEMPORARY in another
    session.
  source: https://github.com/GoogleCloudDataproc/initialization-actions/pull/759
  examples:
  - 'Error: FAILED: SemanticException [Error 10011]: Invalid function shop.mask_it'
- id: hive.table_not_found
  contains: ['[Error 10001]', '[Error 10006]', '[Error 10072]', 'Database does not exist: ']
  meaning: A database, table or partition is unknown.
  advice: >-
    Check its name and database. If others can see it, this client may use another metastore or its own Derby: check
    `SET hive.metastore.uris`. If an earlier step should have created it, read that step's output: a script may continue
    after an error. A TEMPORARY table is visible only in its own session, and a tool may open another.
  examples:
  - 'org.apache.hadoop.hive.ql.parse.SemanticException: Database does not exist: test_db'
- id: hive.spark_table_not_found
  contains:
  - Table or view not found
  - TABLE_OR_VIEW_NOT_FOUND
  - 'sql.AnalysisException: Table not found'
  - NoSuchDatabaseException
  meaning: Spark cannot find a table or database.
  advice: >-
    If Hive can see it, Spark is probably using its own catalog. It needs `enableHiveSupport()` and
    `hive.metastore.uris`, also in cluster mode. If not, check the name and its database.
  examples:
  - 'org.apache.spark.sql.AnalysisException: Table or view not found: db.t; line 1 pos 14'
- id: hive.hive_support_required
  contains: [Hive support is required to]
  meaning: Spark is running without Hive's catalog.
  advice: >-
    Start a new application with `enableHiveSupport()` or `spark.sql.catalogImplementation=hive`, and give it
    hive-site.xml. A running session cannot change this.
  examples:
  - 'org.apache.spark.sql.AnalysisException: Hive support is required to CREATE Hive TABLE (AS SELECT)'
- id: hive.table_directory_exists
  contains: [The associated location, LOCATION_ALREADY_EXISTS, Target directory for table]
  pattern: (?:The associated location|Target directory for table)[^\n]{0,500}? already exists|LOCATION_ALREADY_EXISTS
  meaning: Spark or Trino finds an existing directory at a new table's location.
  advice: >-
    A failed write or a dropped external table may have left it. Or this client uses another catalog, and the table
    still exists. Use another name or location. Move the directory aside only if no table uses it.
  examples:
  - 'org.apache.spark.sql.AnalysisException: Can not create the managed table(''`db`.`t`''). The associated location(''hdfs://ns/w/t'') already exists.'
- id: hive.overwrite_of_source
  contains: [that is also being read from]
  meaning: Spark does not overwrite what the same statement reads.
  advice: >-
    Write the result to another table, verify it, and then overwrite from there. Do not work around this with a cache or
    a setting: a failure could lose the only copy.
  examples:
  - 'org.apache.spark.sql.AnalysisException: Cannot overwrite a path that is also being read from.'
- id: hive.append_format_mismatch
  contains: [The format of the existing table]
  meaning: Spark appends in a different format than the table's.
  advice: >-
    For `HiveFileFormat`, append with `.format("hive")`. Otherwise specify the table's format. `insertInto` also works,
    and matches columns by position. Do not switch to overwrite: that replaces the table.
  examples:
  - 'org.apache.spark.sql.AnalysisException: The format of the existing table db.t is `HiveFileFormat`. It doesn''t match the specified format `ParquetFileFormat`.'
- id: hive.parquet_type_mismatch
  contains: [Parquet column cannot be converted, has an incompatible Parquet schema for column]
  meaning: Spark or Impala finds a different type in a Parquet file than in its table.
  advice: >-
    Compare `parquet-tools schema FILE` with DESCRIBE. If a type changed, read those files with their own types and CAST
    into a new table. If only the order differs, Impala is matching by position: `SET
    PARQUET_FALLBACK_SCHEMA_RESOLUTION=name`.
  examples:
  - 'org.apache.spark.sql.execution.QueryExecutionException: Parquet column cannot be converted in file hdfs://ns/a. Column: [a], Expected: int, Found: INT64'
- id: hive.impala_table_unknown
  contains: [Could not resolve table reference]
  meaning: Impala does not know a table.
  advice: >-
    If it was created outside Impala, as in Hive or Spark, run `INVALIDATE METADATA db.name` in Impala. If not, check
    the name and its database.
  examples:
  - 'ERROR: AnalysisException: Could not resolve table reference: ''db.t'''
- id: hive.trino_views_disabled
  contains: [Hive views are not supported]
  meaning: Trino or Presto does not read a Hive view.
  advice: >-
    In Trino, set `hive.hive-views.enabled=true` in the catalog file and restart. Not every view can be translated.
    Otherwise create the view in Trino or Presto under another name.
  examples:
  - 'Query 1 failed: Hive views are not supported: ''db.v'''
- id: hive.too_many_open_writers
  contains: [open writers for partitions]
  meaning: Trino or Presto writes too many partitions or buckets at once.
  advice: >-
    Check that the partition columns come last in the SELECT. Write fewer partitions per statement, or raise
    `hive.max-partitions-per-writers` in the catalog file. Each writer costs memory.
  examples:
  - 'Query 1 failed: Exceeded limit of 100 open writers for partitions/buckets'
- id: hive.zookeeper_lock_failed
  contains: [Unable to acquire IMPLICIT, Unable to acquire EXPLICIT]
  meaning: A statement did not get its ZooKeeper lock.
  advice: >-
    Usually another statement holds it, which `SHOW LOCKS DATABASE db EXTENDED` shows. Let it finish, then rerun this
    one. If there is none, run `bdops zk check`.
  examples:
  - 'ERROR ZooKeeperHiveLockManager: Unable to acquire IMPLICIT, EXCLUSIVE lock db@t after 100 attempts.'
- id: hive.not_in_group_by
  contains: [not in GROUP BY key, Not yet supported place for UDAF]
  meaning: The statement mixes grouped and ungrouped columns.
  advice: >-
    Each SELECT column must be in GROUP BY or inside an aggregate such as `max`. Repeat an expression there, not its
    alias. A condition on `count` or `sum` goes in HAVING.
  examples:
  - 'FAILED: SemanticException [Error 10025]: Line 1:9 Expression not in GROUP BY key ''b'''
- id: hive.column_mismatch
  contains: [column number/types are different, both sides of union should match]
  meaning: A SELECT's columns do not match its target or the other side of its UNION.
  advice: >-
    Columns match by position. List them in DESCRIBE order, with dynamic partition keys last, and without keys that have
    a value in PARTITION. CAST mismatched types, and build arrays or structs with `array`, `split` or `named_struct`. A
    CAST that does not fit gives NULL or a wrong value. `split` takes a regular expression, so write '[|]' for a bar.
    `from void` means that a NULL for an array or struct needs a type, as in `if(false, array(1), NULL)`.
  examples:
  - 'FAILED: SemanticException 1:40 Schema of both sides of union should match: Column a is of type int on first table and type array<string> on second table.'
- id: hive.udtf_misused
  contains: [is supported with UDTF's, UDTF's are not supported outside, number of aliases]
  meaning: A table-generating function such as `explode` is used incorrectly.
  advice: >-
    Write `FROM name LATERAL VIEW explode(col) v AS item`, with one alias per output column: two for a map, and one per
    key of `json_tuple`. That drops rows whose array is empty or NULL; LATERAL VIEW OUTER keeps them.
  examples:
  - 'FAILED: SemanticException 1:18 Only a single expression in the SELECT clause is supported with UDTF''s.'
- id: hive.ambiguous_column
  contains: [Found in more than One Tables, Ambiguous column reference, '[Error 10035]', '[Error 10036]']
  meaning: A column name appears twice.
  advice: >-
    In a join, qualify it with the table alias, and list the columns instead of `*`. In CREATE TABLE, a partition key
    goes only in PARTITIONED BY.
  examples:
  - 'FAILED: SemanticException Column a Found in more than One Tables/Subqueries'
- id: hive.wrong_table_kind
  contains:
  - is not a partitioned table
  - table is not partitioned but
  - A view cannot be used as target
  - Cannot drop a base table with
  - Cannot drop a view with
  meaning: The statement does not apply to this kind of table.
  advice: >-
    `DESCRIBE FORMATTED` shows whether it is a view, and its partition keys: check that it is the intended table. For a
    view, write to the underlying table. Partition keys cannot be added later: create a table with PARTITIONED BY, and
    INSERT the rows.
  examples:
  - 'FAILED: Execution Error, return code 10241 from DDLTask. Table t is not a partitioned table'
- id: hive.pattern_syntax
  contains: [PatternSyntaxException]
  meaning: A regular expression is invalid.
  advice: >-
    `split`, `RLIKE` and `regexp_replace` use Java syntax. Put a literal `*`, `+`, `?` or `(` in brackets, as in `[*]`,
    or prefix it with two backslashes.
  examples:
  - 'FAILED: PatternSyntaxException Dangling meta character ''*'' near index 0'
- id: hive.view_rewrite_needs_acid
  contains: [materialized view uses non-transactional tables]
  meaning: Materialized view rewriting works only on transactional tables.
  advice: Create the view with DISABLE REWRITE and query it by name, or create it on transactional tables.
  examples:
  - 'FAILED: SemanticException Automatic rewriting for materialized view cannot be enabled if the materialized view uses non-transactional tables'
- id: hive.statement_unsupported
  contains: [ParseException]
  pattern: ParseException[^\n]{0,60}?(?i:near '(?:drop' 'column|create' 'index)'|input 'column' expecting PARTITION)
  meaning: This Hive has no such statement.
  advice: >-
    Hive 3 has no indexes: use partitions, or ORC with bloom filters. Instead of DROP COLUMN, copy the other columns
    into a new table, STORED AS ORC: text format splits a row at a line break. REPLACE COLUMNS changes no files, so
    later columns may get wrong values.
  examples:
  - 'FAILED: ParseException line 1:7 cannot recognize input near ''create'' ''index'' ''i'' in ddl statement'
- id: hive.partition_spec_missing
  contains: [Need to specify partition columns, does not support partitioning in the target table]
  meaning: The statement must name the partitions that it writes.
  advice: >-
    Add `PARTITION (key='value')` to the INSERT or LOAD. Or write `PARTITION (key)`, with the key last in the SELECT.
    Instead of CREATE TABLE AS, create the table first, then INSERT.
  examples:
  - 'FAILED: SemanticException [Error 10062]: Need to specify partition columns because the destination table is partitioned'
- id: hive.non_equi_join
  contains: [Both left and right aliases encountered in JOIN, OR not supported in JOIN]
  meaning: This Hive supports only equality joins.
  advice: >-
    For an inner join, keep the equality conditions in ON and move the rest to WHERE. In an outer join, that changes the
    result. Hive 2.2 and later accept such conditions.
  examples:
  - 'FAILED: SemanticException [Error 10017]: Line 1:40 Both left and right aliases encountered in JOIN ''b'''
- id: hive.join_syntax
  contains: ['Failed rule: ''kwInner'' in join type specifier']
  meaning: Hive expected a join type after a table name.
  advice: >-
    Look for a stray word or a missing comma after a table or alias. Hive before 0.13 does not accept `FROM a, b`: write
    `a JOIN b ON ...`.
- id: hive.limit_offset_unsupported
  contains: ['missing EOF at '','' near ''', missing EOF at 'OFFSET', missing EOF at 'offset']
  pattern: missing EOF at (?:.,. near .\d+.|.(?:OFFSET|offset). near .\d+.)
  meaning: This Hive may not support LIMIT with an offset.
  advice: >-
    Hive 1 supports neither `LIMIT 0,100` nor OFFSET (HIVE-11531). Write `LIMIT 100`, or page with `row_number()`. If a
    tool writes the statement, choose its dialect for old Hive versions. If there is no LIMIT, a comma is used instead
    of AND, or inside a number.
- id: hive.jdbc_parameter_misread
  contains: [Parameters cannot be used with normal Statement objects]
  meaning: The JDBC driver mistakes part of the statement for a parameter.
  advice: >-
    Look for a `?`, and for a quote or line break in a COMMENT or string. Hive did not receive the statement. Cloudera's
    driver passes it through unchanged with `UseNativeQuery=1` in the URL.
- id: hive.semicolon_in_call
  contains: [missing EOF at ';', ''';'' ''<EOF>''']
  meaning: One call contains a `;` or several statements.
  advice: HiveServer2 accepts one statement per call, without a `;`. Split the text in the client, as Beeline does.
- id: hive.fetch_after_failure
  contains: ['FINISHED, but found ERROR']
  meaning: A client requested the rows of a statement that had already failed.
  advice: >-
    This hides the real error. Run the statement in Beeline, or read HiveServer2's log before this line, in the thread
    `HiveServer2-Background-Pool`.
- id: hive.beeline_closed
  contains: ['(closed)> ']
  pattern: jdbc:hive2://[^\n]{0,200}\(closed\)> *\w
  meaning: Beeline is not connected, so it runs nothing at a `(closed)` prompt.
  advice: >-
    Its first error, further up, says why. HiveServer2's port is 10000. A URL with ZooKeeper's port 2181 needs
    `;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hiveserver2`, quotes around it, and a registered server.
- id: hive.invalid_xml_character
  contains: [is an invalid XML character]
  meaning: A job setting contains a character that XML does not allow.
  advice: >-
    The error gives the line in job.xml: find that setting. Table properties such as a delimiter go there too. For `&#0`
    between column comments, upgrade the table's storage handler, such as es-hadoop.
- id: hive.quoted_identifier_rejected
  contains: ['failed predicate: {allowQuotedId()']
  meaning: With its current settings, Hive rejects this name in backticks.
  advice: >-
    With `hive.support.quoted.identifiers=none`, a name may contain only letters, digits and `_`. Rename it, or change
    the setting to `column`, which disables patterns in backticks.
- id: hive.reserved_word
  contains: [cannot recognize input near]
  pattern: cannot recognize input near '[A-Za-z]\w*' [^\n]{0,200} in (?:column name or|column specification|table name)
  meaning: A word is not accepted as a column or table name.
  advice: >-
    It is the first quoted word in the error, most likely a reserved word. Put it in backticks or rename it: upgrades
    add reserved words. If it is meant as a keyword, a name is missing before it, or there is an extra comma.
- id: hive.unclosed_quote
  contains: [character '<EOF>' not supported here]
  meaning: A quote in the statement is not closed.
  advice: >-
    Count quotes and backticks from the start: the error position is just the end of the statement. A client may also
    have split it at a `;` inside a string.
- id: hive.parse_error
  contains: [ParseException]
  pattern: 'ParseException:? ?line|FAILED: ParseException'
  meaning: Hive cannot parse the statement.
  advice: >-
    Look just before the line and column in the error. Backticks are needed for a name that starts with `_`, and for
    reserved words such as `date`, `time` or `user`; upgrades add more. A subquery in FROM needs an alias. A `$` is a
    variable without a value (`--hivevar`). Over JDBC, send one statement without `;`. In pasted text, look for two
    words run together. A shell or scheduler can drop quotes or substitute a `?`: HiveServer2's log has the statement as
    received.
  examples:
  - 'FAILED: ParseException line 1:31 cannot recognize input near ''<EOF>'' ''<EOF>'' ''<EOF>'' in subquery source'
- id: hive.no_sasl_data
  contains:
  - No data or no sasl data in the stream
  - Missing version in readMessageBegin
  - Bad version in readMessageBegin
  - TSaslTransportException
  meaning: A client connected with a protocol that the port does not speak.
  advice: >-
    If it recurs at regular intervals while clients work, it is a harmless health check. Otherwise compare the client's
    port, authentication and TLS with the server's.
- id: hive.closed_without_response
  contains: [TSocket read 0 byte, No more data to read., Unexpected end of file when reading from HS2]
  meaning: The server closed the connection without responding.
  advice: >-
    If it happens at the first call, compare the client's port, transport and TLS with the server's. The client needs
    SASL unless `hive.server2.authentication` is NOSASL, even for NONE. A metastore with `hive.metastore.sasl.enabled`
    needs a Kerberos client. If it happens later, a proxy closed an idle connection or the server exited: the server's
    log shows which. HIVE_SESSIONS shows whether its threads are exhausted. A SQL client needs HiveServer2's port
    (10000), not the metastore's (9083).
  examples:
  - TSocket read 0 bytes
- id: hive.http_response_code
  contains: ['HTTP Response code: ']
  meaning: HiveServer2's HTTP endpoint, or a proxy in front of it, rejects the request.
  advice: >-
    401 and 403 mean authentication, 404 a wrong `httpPath`, and 413 and 431 an oversized header
    (`hive.server2.thrift.http.request.header.size`). 502 to 504 come from a proxy whose server is down or whose timeout
    is too short. If it happens only under load, see HIVE_COMPILE_QUEUE and HIVE_METASTORE_SLOW.
  examples:
  - 'java.sql.SQLException: org.apache.thrift.transport.TTransportException: HTTP Response code: 502'
- id: hive.msck_partition_exists
  contains: [''' already exists for table ']
  pattern: 'The partition ''.*'' already exists for table '
  meaning: MSCK found a directory for a partition that is registered at another location.
  advice: >-
    Compare `Location` in `DESCRIBE FORMATTED` for the partition and the table. If they differ only in the port or file
    system name, it is the same directory: write it the table's way with `ALTER TABLE ... PARTITION ... SET LOCATION`.
    Otherwise two directories claim it: check which has the rows. Do not drop the partition, which can delete its files.
  source: https://github.com/apache/hive/pull/6608
  examples:
  - 'MetastoreException: The partition ''t:ds=1'' already exists for table t'
- id: hive.invalid_partition_key_values
  contains: [Invalid partition key & values]
  meaning: A partition's value count differs from its table's key count.
  advice: >-
    For MSCK, each directory under the table must be named `key=value`, for all keys in order. For a DROP, a partition's
    directory may be missing: `bdops hive tables NAME --problems --files` names it. Recreate that directory empty, and
    drop again.
- id: hive.msck_failed
  contains: [Unexpected component, Unexpected partition key, Invalid partition name, Failed to run metacheck]
  pattern:
  - Unexpected component|Unexpected partition key|Invalid partition name
  - Failed to run metacheck{THROWN}(?P<cause>Expected \d+ components)
  meaning: MSCK could not add the partitions.
  advice: >-
    Each directory under the table must be named `key=value`, in lowercase and in key order. `SET
    hive.msck.path.validation=skip` ignores others. Move one away only if no partition has it as its LOCATION.
  source: https://github.com/apache/hive/pull/5087
  examples:
  - 'MetastoreException: Unexpected partition key dt found at hdfs://nn/t/dt=2024-02-03'
- id: hive.external_store_unreachable
  contains: [hbase.client.RetriesExhausted, kafka.common.errors., EsHadoop, HiveJdbcDatabaseAccessException]
  meaning: A table stored in another system, such as HBase or Kafka, is unreachable.
  advice: >-
    Compare the address in `SHOW CREATE TABLE` with that system, and test it from HiveServer2's host and a YARN host.
    HBase needs hbase-site.xml on the classpath.
- id: hive.serde_init_failed
  contains: [SerDeException]
  pattern: MetaException\(message:\s?\S*SerDeException
  meaning: A table's SerDe cannot be initialized.
  advice: >-
    No row was read. Compare the columns, SERDEPROPERTIES and TBLPROPERTIES with the SerDe's manual. "No enum constant"
    ends with a value that this release does not know. If it needs a schema file or another system, check that
    HiveServer2 and the metastore can reach it.
- id: hive.row_does_not_fit_serde
  contains: [SerDeException]
  meaning: A row does not match its table's SerDe.
  advice: >-
    Compare the SerDe, delimiters and columns in `SHOW CREATE TABLE` with a few lines of the file. A partition keeps the
    SerDe and columns it was created with: see its `DESCRIBE FORMATTED`.
- id: hive.container_preempted
  contains: [Container preempted, Container released on a *lost* node]
  meaning: YARN preempted the statement's containers, or lost their host.
  advice: >-
    `bdops yarn check` shows lost and unhealthy nodes. Preemption means it exceeded its queue's share: use a larger
    queue. Single attempts are retried and are harmless.
- id: hive.tez_session_no_container
  contains: ['Could not submit DAG to Tez Session, timed out after']
  meaning: The session's Tez application did not get a container in time.
  advice: >-
    `bdops yarn apps` shows why it is waiting. Idle sessions keep their ApplicationMasters, and can use up a queue's
    `maximum-am-resource-percent`: `bdops hive sessions` lists them.
- id: hive.container_exited
  contains:
  - Container killed on request. Exit code is 137
  - Container exited with a non-zero exit code
  - exited with  exitCode
  pattern: Exit code is 137|non-zero exit code (?!143)|exited with  exitCode
  meaning: One of the statement's containers exited, and only its log says why.
  advice: >-
    137 is a kill, usually for memory: see `dmesg -T` on its host. With dynamic partitions, each open file uses memory:
    `SET hive.optimize.sort.dynamic.partition=true` (in Hive 4, its `.threshold=1`). 143 is a stop by YARN, whose reason
    is above. For other codes, read stderr in `yarn logs -applicationId ID`.
# Wrappers. Each shows its root cause, and is omitted when another rule matches that cause. With `is_wrapper`, the
# subsystem sections attribute the cause.
- id: hive.hiveserver2_start_failed
  contains: [Error starting HiveServer2]
  pattern: Error starting HiveServer2{DEEPEST}
  is_wrapper: true
  meaning: HiveServer2 cannot start, and retries without opening its port.
  advice: >-
    Check the root cause, and which settings or jars changed since it last ran. It needs the metastore and HDFS (`bdops
    hive status`), and its scratch directory. With `hive.server2.max.start.attempts=1`, it exits immediately instead of
    appearing to hang.
  examples:
  - "WARN a.B: Error starting HiveServer2 on attempt 1\njava.net.ConnectException: Connection refused"
- id: hive.derby_start_failed
  contains: [Failed to start database ']
  pattern: Failed to start database '(?!{TRACE}Another instance of Derby){DEEPEST}
  meaning: The process uses an embedded Derby that does not start.
  advice: >-
    Usually another Hive or Spark has it open, which derby.log confirms. Stop that process, and do not delete
    `metastore_db`, which holds all tables. For several clients, run a metastore and give them `hive.metastore.uris`.
  examples:
  - "Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient\nCaused by: SQLException: Failed to start database 'metastore_db' with class loader sun.misc.Launcher$AppClassLoader@1, see the next exception for details."
- id: hive.database_open_failed
  contains:
  - Unable to open a test connection to the given database
  - Error creating transactional connection factory
  - Failed to get schema version
  pattern:
  - 'Failed to get schema version[^\n]*\n(?P<cause>Underlying cause: )'
  - (?:Unable to open a test connection to the given database|Error creating transactional connection factory|Failed to get schema version){DEEPEST}
  meaning: The metastore cannot open its database.
  advice: >-
    Try the URL, user and password in `javax.jdo.option` with the database's own client from this host. If that works,
    check the driver jar in `lib`, TLS in the URL, and `schematool -dbType TYPE -info -verbose`.
- id: hive.error_communicating_metastore
  contains: [Error communicating with the metastore]
  pattern: Error communicating with the metastore{DEEPEST}
  is_wrapper: true
  meaning: A lock or transaction call to the metastore failed.
  advice: >-
    The metastore's log at that time has the cause. If every statement fails, its database may be read-only, deny a
    privilege, or lack the transaction tables or their initial rows: run `schematool -dbType TYPE -validate`. Otherwise
    see HIVE_DATABASE and HIVE_TXN_TABLES.
  examples:
  - 'FAILED: Error in acquiring locks: Error communicating with the metastore'
- id: hive.metastore_client_failed
  tag: no_session
  contains: [Unable to instantiate org.apache.hadoop.hive]
  pattern: Unable to instantiate org\.apache\.hadoop\.hive\S*MetaStoreClient{DEEPEST}
  is_wrapper: true
  meaning: The metastore client cannot be created.
  advice: >-
    If `hive.metastore.uris` is set, check that the metastore is serving: `bdops hive status`. Without it, the process
    runs its own metastore, and needs the database's URL, driver and tables. `hive --hiveconf
    hive.root.logger=INFO,console` shows the cause. With Kerberos, if a new session works, the old session's token may
    have expired. `localhost` may be a tool's default, as in Hudi's `hoodie.datasource.hive_sync.metastore.uris`.
  examples:
  - 'RuntimeException: Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient'
- id: hive.client_cannot_connect
  tag: no_session
  contains:
  - Failed connecting to Hive metastore
  - Failed to connect to Hive Metastore
  - Failed to create Hive Metastore client
  - Failed to connect to the MetaStore Server
  pattern: Failed (?:connecting to|to connect to|to create) (?:Hive [Mm]etastore|the MetaStore Server){DEEPEST}
  meaning: Trino, Iceberg, Flink or another client cannot connect to the metastore.
  advice: >-
    `bdops hive status` shows whether a metastore is serving. If none is, read the end of its log and start it. If one
    is, test its port from the client's host or pod, and compare the Kerberos and TLS settings. Use the full host name
    in the URI, not an IP address: Kerberos and certificates depend on it. If the last `Caused by` is about a class or
    method, the client's jars are incompatible: Flink needs the `flink-sql-connector-hive` for this Hive, and Iceberg on
    Hive 3 needs libfb303. In a container, `localhost` is the container itself.
  examples:
  - 'WARN hive.metastore: Failed to connect to the MetaStore Server...'
- id: hive.jdo_fatal_internal
  contains: [JDOFatalInternalException, JDOFatalUserException]
  pattern: JDOFatal(?:Internal|User)Exception{DEEPEST}
  meaning: The metastore's persistence layer had an internal error, usually at startup.
  advice: >-
    If the stack trace is a client's, it is trying to run its own metastore: give it `hive.metastore.uris`, and check
    that it finds its hive-site.xml. In a metastore, the cause is under `NestedThrowables`: check the
    `javax.jdo.option.*` settings, and look for DataNucleus jars that are duplicated or repackaged into another jar.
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
  meaning: A metastore statement failed in the database.
  advice: >-
    The database's message is under `NestedThrowables` or the last `Caused by` in the metastore's log, and in the
    database's log at that time. After an upgrade or restore, run `schematool -dbType TYPE -validate`.
  examples:
  - "javax.jdo.JDODataStoreException: Insert failed\nCaused by: java.sql.SQLException: odd"
- id: hive.runtime_error
  contains: [Hive Runtime Error]
  pattern: Hive Runtime Error{DEEPEST}
  is_wrapper: true
  meaning: A task failed on a row.
  advice: >-
    Read the last `Caused by`. The task's log has it, along with the file being read: `yarn logs -applicationId ID`. If
    only some partitions fail, their files differ from the table. Otherwise try `SET
    hive.vectorized.execution.enabled=false`.
  examples:
  - "ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 1, java.lang.RuntimeException: Hive Runtime Error while processing row\nCaused by: java.lang.RuntimeException: no moon"
- id: hive.orc_split_failed
  contains: ['RuntimeException: serious problem', ORC split generation failed]
  pattern: '(?:RuntimeException: serious problem|ORC split generation failed){DEEPEST}'
  is_wrapper: true
  meaning: An ORC table's files could not be listed or split.
  advice: >-
    The cause follows in HiveServer2's log. `hdfs dfs -ls -R` on the table shows the usual ones: an empty or foreign
    file, a missing permission, or transactional directories that this reader does not support. `SET
    hive.exec.orc.split.strategy=BI` avoids reading footers.
  examples:
  - 'Error: java.io.IOException: java.lang.RuntimeException: serious problem (state=,code=0)'
- id: hive.tez_split_failed
  contains: [ROOT_INPUT_INIT_FAILURE]
  pattern: ROOT_INPUT_INIT_FAILURE{DEEPEST}
  is_wrapper: true
  meaning: Tez could not list or split a table's files.
  advice: >-
    This runs in the ApplicationMaster, so `yarn logs -applicationId ID` has the cause. Look for a partition without its
    directory, an empty or foreign file, or a missing permission. With very many files, raise
    `tez.am.resource.memory.mb`.
- id: hive.tez_vertex_failed
  contains: ['Vertex failed, vertexName=']
  pattern: Vertex failed, vertexName={DEEPEST}
  is_wrapper: true
  meaning: A Tez task failed.
  advice: >-
    The cause is the last `Caused by` of the first failed vertex; the others were killed as a result. Pass the output of
    `yarn logs -applicationId ID` to `bdops hive log`. If the same task always fails, suspect its file or key; if the
    same host, suspect that host.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. Vertex failed, vertexName=Map 4, vertexId=vertex_1_0014_1_02, diagnostics=[org.apache.hadoop.security.AccessControlException:'
- id: hive.tez_failed
  contains: [TezTask]
  pattern: '{CODE}TezTask{DEEPEST}'
  is_wrapper: true
  meaning: Tez failed.
  advice: >-
    Code 1: Tez did not start. HiveServer2's log has the cause at `Failed to execute tez graph`: usually the queue, the
    container size, `tez.lib.uris`, or a user without a directory in /user. Code 2: a task failed, and `yarn logs
    -applicationId ID` has the cause. Pass either log to `bdops hive log`.
  examples:
  - 'ERROR [T-1] ql.Driver: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.tez.TezTask'
- id: hive.local_job_failed
  contains: [Ended Job = job_local]
  pattern: 'Ended Job = job_local\w+ with errors(?:\s+(?P<cause>FAILED: Execution Error))?'
  meaning: A job failed inside Hive's own process, not in YARN.
  advice: >-
    YARN has no log of it. The cause is in Hive's log, by default /tmp/USER/hive.log, and is often too little heap. To
    run it in YARN, set `hive.exec.mode.local.auto=false` and `mapreduce.framework.name=yarn`.
  examples:
  - "Ended Job = job_local1234_0001 with errors\nFAILED: Execution Error, return code 2 from MapRedTask"
- id: hive.hudi_input_format_set
  contains: [hive.input.format=]
  pattern: input\.format=\S+\.HoodieParquetInputFormat(?:(?!hive\.input\.format=)[\s\S]){0,1000}?return code \d+ from \S*(?:MapRed|Tez)Task
  meaning: A job failed after `hive.input.format` was set to a Hudi table format.
  advice: >-
    Set it to `org.apache.hadoop.hive.ql.io.HiveInputFormat` instead. Each table is still read with its own format.
- id: hive.mapreduce_job_failed
  contains: [MapRedTask, SparkTask]
  pattern: '{CODE}(?:MapRed|Spark)Task{DEEPEST}'
  is_wrapper: true
  meaning: A MapReduce or Spark job failed.
  advice: >-
    Code 2 (3 on Spark): a task or the job's commit failed, and `yarn logs -applicationId ID` has the cause. The ID is
    the job ID with `application_` instead of `job_`. Code 1: the job was not submitted, and HiveServer2's log says why.
    Pass either log to `bdops hive log`.
  examples:
  - 'FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.mr.MapRedTask'
- id: hive.move_task
  contains: [MoveTask, CopyTask]
  pattern: '{CODE}(?:Move|Copy)Task{DEEPEST}'
  is_wrapper: true
  meaning: The result was computed, but could not be moved into its table.
  advice: >-
    HiveServer2's log has the cause. Check the permissions and quota of the table's directory, its file format, and
    whether the metastore responded. LOAD DATA moves files, so Hive's user also needs write access to their source
    directory. The rows may already be written: check before rerunning.
  source: https://github.com/TOSIT-IO/tdp-collection/pull/941
  examples:
  - 'FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.exec.MoveTask. Exception when loading 6 partitions in table t with loadPath=hdfs://a/t'
- id: hive.stats_task
  contains: [StatsTask]
  pattern: '{CODE}\w*StatsTask{DEEPEST}'
  is_wrapper: true
  meaning: A table's statistics could not be stored.
  advice: >-
    Do not simply rerun an INSERT INTO: its rows may already be written. The metastore's log has the cause. `SET
    hive.stats.column.autogather=false` or `hive.stats.autogather=false` works around it, and ANALYZE computes them
    later.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.StatsTask'
- id: hive.function_task
  contains: [FunctionTask]
  pattern: '{CODE}FunctionTask{DEEPEST}'
  is_wrapper: true
  meaning: A function could not be created.
  advice: >-
    Usually its class is not found: compare the name with `jar tf` on its jar, which HiveServer2 must be able to read.
    HiveServer2's log has the cause.
  examples:
  - 'ERROR : FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.FunctionTask. /tmp/a.jar specifies file on local filesystem.'
- id: hive.ddl_task
  contains: [DDLTask]
  pattern: '{CODE}DDLTask{DEEPEST}'
  is_wrapper: true
  meaning: A DDL statement failed.
  advice: >-
    The stack trace is in HiveServer2's log at that time, or the metastore's for a MetaException. For MSCK, look for
    directories that are not `key=value` (`hive.msck.path.validation`), and set `hive.msck.repair.batch.size` if there
    are very many. For CREATE FUNCTION, check that its class is in its jar.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask'
- id: hive.reader_init_failed
  contains: ['java.io.IOException:java.lang.RuntimeException: Error in configuring object']
  meaning: A file format reader could not be initialized, usually because of a codec.
  advice: >-
    The stack trace in Hive's log names the cause. If even SHOW DATABASES fails, a codec in `io.compression.codecs` in
    core-site.xml, often LZO, has no working jar on this host: install it, or remove the codec.
  examples:
  - 'Failed with exception java.io.IOException:java.lang.RuntimeException: Error in configuring object'
- id: hive.fetch_failed
  contains:
  - Failed with exception java.io.IOException
  - 'Error: java.io.IOException'
  - 'HiveSQLException: java.io.IOException'
  pattern: (?:Failed with exception|^Error:|HiveSQLException:) java\.io\.IOException{DEEPEST}
  is_wrapper: true
  meaning: The rows could not be read from the table's files.
  advice: >-
    A plain SELECT reads them in HiveServer2, whose log has the stack trace. Compare the format and types in `DESCRIBE
    FORMATTED` with the files, one partition at a time. If it works after `SET hive.fetch.task.conversion=none`, the
    server lacks a jar, codec or permission that the tasks have.
- id: hive.repl_load_task
  contains: [ReplLoadTask, ReplDumpTask]
  pattern: '{CODE}Repl(?:Load|Dump)Task{DEEPEST}'
  is_wrapper: true
  meaning: Hive replication failed.
  advice: >-
    HiveServer2's log has the cause. If the dump directory has a `_non_recoverable` file, it contains the error, and the
    policy stays paused until you fix that and remove the file.
- id: hive.file_system_error
  contains: ['[Error 20009]', '[Error 20010]', '[Error 20011]', '[Error 20012]']
  meaning: The file system denied a statement access, or lacks its path.
  advice: >-
    The error names the path. Test it with `hdfs dfs -ls` and `-count -q` as the user that the statement runs as
    (`hive.server2.enable.doAs`).
- id: hive.stats_publisher
  contains: [StatsPublisher cannot be, Error in publishing stats, Stats aggregator of type]
  meaning: A statement's statistics could not be published.
  advice: >-
    If `hive.stats.dbclass` is not `fs`, as with `jdbc:derby` in old configurations, set it to `fs`. Otherwise the
    task's log has the cause, often in the table's staging directory. With `hive.stats.reliable=false`, the statement
    continues without statistics.
- id: hive.execution_error
  contains: ['Execution Error, return code']
  pattern: Execution Error, return code(?! -?\d+ from \S*(?:Tez|MapRed|Spark|Move|Copy|Stats|Function|DDL|MapredLocal|ReplLoad|ReplDump)Task){DEEPEST}
  is_wrapper: true
  meaning: A step of the statement failed.
  advice: >-
    The return code says little. Search HiveServer2's log for the query ID, and pass what follows to `bdops hive log`.
  examples:
  - 'Error: Error while processing statement: FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.OddTask'
- id: hive.metastore_connection_lost
  contains: [TTransportException]
  pattern: 'FAILED: SemanticException org\.apache\.thrift\.transport\.TTransportException|Unable to (?:fetch|get) (?:table|partition|database)[^\n]*TTransportException'
  meaning: HiveServer2 or another client lost its connection to a metastore.
  advice: >-
    The SQL is not at fault. Check whether the metastore restarted or ran out of threads (`bdops hive check`), and read
    its log at that time. After an idle period, the cause is a firewall or load balancer between them.
  examples:
  - 'ERROR : FAILED: SemanticException Unable to fetch table t. TTransportException'
- id: hive.semantic_error
  contains: ['FAILED: SemanticException']
  pattern: 'FAILED: SemanticException{DEEPEST}'
  is_wrapper: true
  meaning: The statement has a mistake, or could not be planned.
  advice: >-
    A line and column point into the SQL, or into a view that it uses: EXPLAIN tests it without running it. If the
    message names an exception instead, HiveServer2's log has the cause, often in the metastore or file system.
  examples:
  - 'ERROR ql.Driver: FAILED: SemanticException x'
- id: hive.planner_null_pointer
  contains:
  - 'FAILED: NullPointerException'
  - 'FAILED: IndexOutOfBounds'
  - 'FAILED: ArrayIndexOutOfBounds'
  - 'FAILED: ClassCastException'
  - 'FAILED: IllegalArgumentException'
  - 'FAILED: AssertionError'
  is_wrapper: true
  meaning: Hive had an internal error while planning the statement.
  advice: >-
    The stack trace in HiveServer2's log names the class. Try `SET hive.cbo.enable=false`, then
    `hive.vectorized.execution.enabled=false`. If every statement on one table fails, check its SerDe and location in
    `DESCRIBE FORMATTED`. {NO_CBO}.
- id: hive.compaction_failed
  contains: [Caught exception while trying to compact]
  pattern: Caught exception while trying to compact{DEEPEST}
  is_wrapper: true
  meaning: A compaction failed in a worker.
  advice: >-
    The accompanying exception says why. Check the permissions of the table's directory, and the YARN queue
    (`hive.compactor.job.queue`). Fix that, then run `bdops hive compact TABLE`. Do not delete deltas by hand.
  examples:
  - 'ERROR compactor.Worker: Caught exception while trying to compact id:1,dbname:db,tableName:t.  Marking failed to avoid repeated failures'
- id: hive.cleaner_failed
  contains: [Caught exception when cleaning]
  pattern: Caught exception when cleaning{DEEPEST}
  is_wrapper: true
  meaning: The cleaner could not remove a table's old files.
  advice: >-
    The accompanying exception says why. By default the cleaner acts as the directory's owner: check that user's
    permissions under it, and `hadoop.proxyuser` for the metastore's host. Do not delete bases or deltas by hand.
  examples:
  - 'ERROR compactor.Cleaner: Caught exception when cleaning, unable to complete cleaning of id:1,dbname:db'
- id: hive.url_database_missing
  contains: [Failed to open new session]
  pattern: Failed to open new session[^\n]{0,200}Database \S+ does not exist
  meaning: The database in the client's URL does not exist.
  advice: Correct the name after the port, or connect to `default` and run SHOW DATABASES.
  examples:
  - 'Could not open client transport: Failed to open new session: HiveException: Database sales does not exist'
- id: hive.connection_refused
  tag: no_session
  contains: [Could not open client transport, Could not open connection to, 'TTransportException: Could not connect to']
  pattern:
  - Could not open (?:client transport|connection to)[^\n]*(?:Connection refused|Connection timed out|connect timed out)
  - 'TTransportException: Could not connect to (?:any of|\S+:1000[01]\b)'
  meaning: Nothing is listening at the address that the client uses.
  advice: >-
    `bdops hive status` shows whether HiveServer2 is serving, and `ss -ltnp` on its host shows its address and port. It
    opens the port only after reaching the metastore and HDFS, which can take minutes: its log, by default
    /tmp/USER/hive.log, shows what it is waiting for. If it is not running, start it: `beeline` does not. If it is
    serving, check the URL's host and port, and the firewall. 127.0.0.1 or localhost does not reach into a container or
    VM.
  examples:
  - 'thrift.transport.TTransport.TTransportException: Could not connect to any of [(''192.0.2.1'', 10000)]'
- id: hive.nosasl_no_session
  contains: [auth=noSasl]
  pattern: Could not (?:establish connection|open client transport).*auth=noSasl(?!.*(?:refused|UnknownHost|new session))
  meaning: A client that skips SASL gets no session.
  advice: >-
    Remove `auth=noSasl` from its URL, unless `hive.server2.authentication` is NOSASL. The default, NONE, still uses
    SASL, so both sides may wait for each other. If it is NOSASL, read HiveServer2's log at that time.
- id: hive.no_session
  tag: no_session
  contains:
  - Could not open client transport
  - Failed to open new session
  - Could not establish connection to jdbc
  - 'HiveConnection: Error opening session'
  pattern: '(?:Could not establish connection to jdbc|Could not open client transport|Failed to open new session|HiveConnection: Error opening session){DEEPEST}'
  is_wrapper: true
  meaning: HiveServer2 does not open a session for the client.
  advice: >-
    HiveServer2's log at that time has the cause. If it shows nothing, check that the server is running and fully
    started: a proxy or a Docker port accepts connections even if nothing is listening behind it. Compare the client's
    URL with the server: port, `transportMode`, `ssl`, `principal`, `auth=noSasl`. `bdops hive check` shows whether its
    threads are exhausted.
- id: hive.no_current_connection
  contains: [No current connection]
  meaning: This `beeline` is not connected.
  advice: >-
    Start it with `-u jdbc:hive2://HOST:10000 -n USER`, or run `!connect`. If you did, the preceding error says why it
    failed.
  examples:
  - No current connection
- id: hive.connection_closed
  tag: no_session
  contains: [TTransportException]
  pattern: '^(?:Error: |FAILED: |(?:Caused by: )?\S*TTransportException:? )[^\n]{0,300}?(?:Broken pipe|Connection reset|Socket is closed by peer|TSocket read 0 bytes|TTransportException \(state)'
  meaning: The other side closed the connection.
  advice: >-
    If that server restarted or was saturated (`bdops hive status`), its clients must reconnect: make their pool
    validate connections before use. A plain HiveMetaStoreClient never reconnects: use RetryingMetaStoreClient. If it
    always follows the same idle time, a load balancer or firewall closes it. If it is immediate, the two sides differ
    in authentication or TLS. In a server's own log, under TThreadPoolServer and at regular intervals, it is a harmless
    health check. A write may have finished or still be running: check before rerunning.
  source: https://github.com/CraZySacX/node-jdbc/issues/176
  examples:
  - 'Caused by: org.apache.thrift.transport.TTransportException: java.net.SocketException: Broken pipe'
- id: hive.metastore_client_retrying
  contains: [MetaStoreClient lost connection]
  meaning: A metastore call was interrupted, and the client is retrying.
  advice: >-
    Once after an idle period is harmless. Otherwise read the metastore's log at that time: it may have restarted, or
    failed on the call. If the call adds, alters or drops very many partitions, use batches: a request over Thrift's
    limit is cut off without an error (HIVE-28824).
  source: https://taaewoo.tistory.com/65
  examples:
  - 'WARN [PrivilegeSynchonizer]: MetaStoreClient lost connection. Attempting to reconnect. refresh_privileges'
- id: hive.compaction_temp_table_failed
  contains: [tmp_compactor_]
  pattern: Failed to run CREATE [^\n]*tmp_compactor_
  meaning: A compaction could not create its temporary table.
  advice: >-
    The worker's log has the reason just before this. Check whether HDFS is in safe mode (`bdops hdfs check`), and
    whether the worker's user and the quota (`hdfs dfs -count -q`) allow a new directory under the table.
- id: hive.query_compaction_failed
  contains: [tmp_compactor_]
  pattern: Failed to run INSERT [^\n]*tmp_compactor_
  meaning: A compaction's query failed.
  advice: >-
    The worker's log has the reason just before this. If a SELECT cannot read all rows, a file is corrupt. Check whether
    HDFS is in safe mode (`bdops hdfs check`), and whether the table's directory or a parent has a quota (`hdfs dfs
    -count -q`): a new file needs space for a full block with all replicas. With a BIGINT or DECIMAL partition key, Hive
    4.0.1 compares it with a string and rejects that (`Unsafe compares`); every retry then fails, and only `bdops hive
    compact --minor` works. For a ParseException, older builds do not quote a column or field named like a keyword, such
    as `row` (HIVE-26801, HIVE-26374). Upgrade, or compact a full ACID table without a query:
    `hive.compactor.crud.query.based=false`.
  source: https://github.com/apache/hive/pull/3828
  examples:
  - Failed to run INSERT into table d_tmp_compactor_t select row from t
- id: hive.beeline_connect_failed
  contains: ['Connecting to jdbc:hive2:']
  pattern: Connecting to jdbc:hive2:[^\n]*\n(?P<cause>java\.lang\.NullPointerException)
  meaning: Beeline fails to connect without giving a reason.
  advice: >-
    Use a client of the server's release: Beeline 1.2 cannot read Hive 3's ZooKeeper registration. `--verbose=true`
    shows the stack trace.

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
    tez\.(?:am|lib|session): It is set in HiveServer2's tez-site.xml, and applies to new Tez sessions.
    .: '`SET NAME;` in the session shows its value, and `SET NAME=VALUE;` changes it there.'

subsystems:
- id: hive.subsystem.jdbc_method_unsupported
  pattern: Method not supported
  meaning: A tool calls a method that Hive's JDBC driver lacks.
  advice: >-
    No server is at fault. The stack trace names the call. Turn off that feature in the tool or its pool, or use a newer
    driver.
- id: hive.subsystem.jdbc_driver_usage
  pattern: 'No suitable driver found for jdbc:hive|Exception: [\w.]*\.HiveDriver|Bad URL'
  meaning: A client lacks Hive's JDBC driver, or uses it incorrectly.
  advice: >-
    No server is at fault. The client needs the `standalone` hive-jdbc jar in the server's version, the class
    `org.apache.hive.jdbc.HiveDriver`, and a URL that starts with `jdbc:hive2://`.
- id: hive.subsystem.decommissioning
  pattern: decommissioned or inactive|inactive HiveServer2
  meaning: HiveServer2 is being taken out of service.
  advice: Reconnect through ZooKeeper. `bdops hive status` shows which servers accept sessions.
- id: hive.subsystem.session_setting
  pattern: hive configuration \S+ does not exist|Cannot modify \S+ at runtime|'SET [^']*' FAILED
  meaning: A session may not use this setting or value.
  advice: >-
    Correct or remove the SET, also in the client's URL and .hiverc. `SET -v` lists this version's settings. One in
    `hive.conf.restricted.list` can be changed only in HiveServer2's hive-site.xml, with a restart. With authorization,
    its name must match `hive.security.authorization.sqlstd.confwhitelist.append`.
- id: hive.subsystem.client_capabilities
  pattern: Processor (?:does not have|has no) capabilities|EXTERNAL_TABLES_ONLY
  meaning: The metastore restricts a client to its declared capabilities.
  advice: >-
    Create the table through HiveServer2, or make it EXTERNAL: Spark and other direct clients cannot write transactional
    tables. `DESCRIBE DATABASE EXTENDED` shows whether the database allows only external tables.
- id: hive.subsystem.tez_version_mismatch
  pattern: incompatible with the client|Incompatible versions found|Tez\w* version mismatch
  meaning: Tez components have different versions.
  advice: >-
    Point `tez.lib.uris` in tez-site.xml to the archive of the Tez version that HiveServer2 has. Then restart
    HiveServer2.
- id: hive.subsystem.resource_distribution
  pattern:
  - reloadable jar|Previous writer|conflicting local resource|localize resource|hive-exec local path
  - changed on src filesystem|validate jar file|Failed to read external resource|Unable to register \S+
  - link to added file
  frames: \.(?:DagUtils\.(?:localize|add)|ResourceDownloader|FSDownload)
  meaning: A jar or file could not be distributed to the tasks.
  advice: >-
    Check the files in `LIST JARS`, `hive.aux.jars.path` and the functions' `USING JAR`: each must exist, be readable,
    and have one content per name. If one was replaced or the scratch directory was cleaned, open a new session.
    Otherwise HiveServer2's log has the cause. With doAs, it reads as the client's user, which `hadoop.proxyuser.*` must
    allow.
- id: hive.subsystem.yarn_timeline_server
  pattern: '[Tt]imeline ?[Ss]erver|YARN Timeline'
  frames: \.Timeline(?:Connector|Client)
  meaning: YARN's timeline server does not answer.
  advice: >-
    Test `yarn.timeline-service.webapp.address` from HiveServer2's host, and start that server. If there is none, turn
    off `yarn.timeline-service.enabled` in the yarn-site.xml that Hive reads.
- id: hive.subsystem.llap
  pattern: \bLLAP\b|SERVICE_PLUGIN_ERROR
  frames: \.hive\.llap\.
  meaning: LLAP or its scheduler failed.
  advice: >-
    Check that LLAP's application is running (`bdops yarn apps`), and read the Tez ApplicationMaster's log: `yarn logs
    -applicationId ID -am 1`. `SET hive.llap.execution.mode=none` runs the statement in plain containers.
- id: hive.subsystem.tez_acls
  pattern: cannot perform (?:DAG|AM) \w+ operation
  meaning: Tez denies a user access.
  advice: >-
    For read access, add the user to `tez.am.view-acls` in tez-site.xml. `tez.am.modify-acls` lets them run code in
    every session: give that only to administrators.
- id: hive.subsystem.application_master
  pattern: failed \d+ times[^\n]{0,60}due to|ApplicationMaster for attempt|DAGAppMaster|connect to AM
  meaning: The ApplicationMaster in YARN exited or hung.
  advice: >-
    `yarn logs -applicationId ID -am ALL` has its last lines, and `yarn application -status ID` its host. Long garbage
    collections mean that `tez.am.resource.memory.mb` is too low. If it has no log, run `bdops yarn check`.
- id: hive.subsystem.shuffle
  pattern: /mapOutput|[Ee]rror in shuffle|Fetch failed|Invalid map id|Failed to connect to \S+ for input
  frames: \.tez\.http\.|\.shuffle\.[\w.]*(?:Fetcher|ShuffleScheduler|ShuffleUtils)
  meaning: A task could not fetch shuffle output.
  advice: >-
    Read the source NodeManager's log, and check for a restart (401), a full disk (500) or a closed shuffle port. If the
    cause is the task's own full heap, lower `tez.runtime.shuffle.fetch.buffer.percent`.
- id: hive.subsystem.sort_and_spill
  pattern: during spill|[Ss]pill failed|maxSingleShuffleLimit
  frames: \.tez\.runtime\.library\.(?!cartesianproduct|vertexmanager|utils\.Grouper)
  meaning: A task failed while sorting or spilling rows.
  advice: >-
    Compare the session's `tez.runtime` settings (`SET -v`) with the defaults: the buffers must fit
    `hive.tez.container.size`. If they are unchanged, check the local disks of that task's host (`bdops yarn check`) and
    the first error in its log.
- id: hive.subsystem.delegation_tokens
  pattern: '[Dd]elegation ?[Tt]oken|TokenStore|token\.store'
  frames: TokenStore|DelegationTokenManager|TokenSecretManager
  meaning: A delegation token could not be issued, stored or renewed.
  advice: >-
    Tokens need Kerberos, and the same `hive.cluster.delegation.token.store.class` on all servers. For ZooKeeper, check
    its address and the znode's ACL. For a single token, check that it has not expired, and that Hive's user may
    impersonate its owner (`hadoop.proxyuser`).
- id: hive.subsystem.no_credentials
  pattern: Client cannot authenticate via|SIMPLE authentication is not enabled
  meaning: Hadoop was called without a Kerberos ticket or token.
  advice: >-
    In a server, test its keytab with `kinit -kt`, and check that it reads the cluster's core-site.xml. In a task, the
    job has no token for that file system: list it in `tez.job.fs-servers` or `mapreduce.job.hdfs-servers`. If
    HiveServer2's log says `Send dag plan using YARN local resources`, raise `ipc.maximum.data.length` above that plan's
    size.
- id: hive.subsystem.impersonation
  pattern: setup proxy user|resolve current user|(?:get|getting) current user
  meaning: HiveServer2 could not impersonate the session's user.
  advice: >-
    Run `id USER` on its host, and `klist -kt` on its keytab. With `hive.server2.enable.doAs`, Hive's user needs
    `hadoop.proxyuser` in core-site.xml.
- id: hive.subsystem.authentication
  pattern: \b(?:PAM|JWT|JWKS?|SAML|LDAP)\b|Authorization header|auth failed|Authentication failed|bearer token
  frames: \.(?:service\.auth|metastore\.(?:auth|ldap))\.|AuthenticationProvider|\.AuthFactory
  meaning: The authentication provider rejected a user, or is not configured.
  advice: >-
    Check the settings under `hive.server2.authentication` or `metastore.authentication` in that server's configuration.
    If one client fails, check the user, password or token that it sends. If all fail, test the provider from the
    server's host as its user. The server's log has more detail than the client gets.
- id: hive.subsystem.credential_provider
  pattern: getting metastore password|No password found|provider path|\.jceks|get secret|configuration passwords
  frames: \.security\.alias\.|\.ql\.secrets\.
  meaning: A required password cannot be read.
  advice: >-
    As the service user, run `hadoop credential list -provider PATH` with its
    `hadoop.security.credential.provider.path`. The alias must be the name of the password's setting.
- id: hive.subsystem.tls
  pattern: '[Kk]ey[Ss]tore|[Tt]rust[Ss]tore|SSL properties|cipher suites|UnrecoverableKey'
  meaning: The keystore or TLS settings do not work.
  advice: >-
    As the service user, run `keytool -list -keystore FILE` with the configured password: a server keystore needs a
    PrivateKeyEntry. The settings are `hive.server2.keystore.path`, `hive.server2.webui.keystore.path`,
    `metastore.keystore.path`, and `metastore.dbaccess.ssl.truststore.path` for the database.
- id: hive.subsystem.web_ui
  pattern: starting Web UI
  frames: \.hive\.http\.
  outer: true
  meaning: HiveServer2's web port could not be opened.
  advice: >-
    Check with `ss -ltnp` that `hive.server2.webui.port` is free, then check its `.host`, keystore and keytab. With port
    0 the server starts without a web UI, and bdops cannot see its statements.
- id: hive.subsystem.metastore_address
  pattern:
  - No metastore service discovered|Embedded metastore is not allowed|MetaStoreURIs not found
  - does not have a scheme
  meaning: No metastore address is configured.
  advice: >-
    Set `hive.metastore.uris` to `thrift://HOST:9083` in the hive-site.xml of the process that logged this. With
    discovery, it lists ZooKeeper, and a running metastore must be registered under the same
    `metastore.zookeeper.namespace`.
- id: hive.subsystem.zookeeper
  pattern: '[Zz]oo[Kk]eeper|znode|KeeperException'
  frames: \.(?:curator|zookeeper)\.|HARegistry|Zoo[Kk]eeper|\.ZkRegistry
  meaning: A ZooKeeper operation failed.
  advice: >-
    Run `bdops zk check`. If ZooKeeper is healthy, test `hive.zookeeper.quorum` and its port from this host, and run
    `getAcl` on the znode with Hive's login.
- id: hive.subsystem.metastore_database
  pattern:
  - direct MetaStore DB connections|from storage engine|persistence manager|error while dropping \w+
  - from column value|database (?:uuid|product name)|Failed to execute function
  frames: DirectSql|PersistenceManagerProvider|\.metastore\.datasource\.
  meaning: A call failed in the metastore's database.
  advice: >-
    The database's message is just before this in the metastore's log, and in the database's log. In MySQL, `perror
    NUMBER` explains a code: 28 is a full disk. After an upgrade or restore, run `schematool -dbType TYPE -validate`.
    For a new Hive on MySQL, check that the JDBC driver matches that version and that the database uses latin1.
- id: hive.subsystem.schematool_failed
  pattern: Schema script failed|schemaTool failed|Schema initialization FAILED
  frames: \.schematool\.|SchemaTool
  meaning: '`schematool` failed.'
  advice: >-
    The preceding `Error:` has the database's message, and `-verbose` shows the statement. Check that the printed URL is
    right. `-initSchema` needs an empty database, and a failed run leaves tables behind. For a database in use, take a
    snapshot first.
- id: hive.subsystem.notification_events
  pattern: '[Nn]otification events?|event ids?\b'
  frames: DbNotificationListener|NotificationEventPoll|\.metastore\.messaging\.
  meaning: The metastore's events are not what their reader expects.
  advice: >-
    In the metastore's database, compare `NEXT_EVENT_ID` in NOTIFICATION_SEQUENCE with the IDs in NOTIFICATION_LOG, and
    look for duplicate IDs. All metastores need the same version, listeners and `hive.metastore.event.message.factory`.
    Take a snapshot before changing a row.
- id: hive.subsystem.materialized_view
  pattern: '[Mm]aterialized view'
  meaning: A materialized view blocks the statement.
  advice: '`SHOW MATERIALIZED VIEWS` lists them. A view must be dropped before its tables: save its SQL first.'
- id: hive.subsystem.table_permissions
  pattern: not writable by|not deleted since
  meaning: A user may not write to the table's location.
  advice: >-
    The metastore checks that user's access to the directory in the error, or its parent. See `hdfs dfs -getfacl PATH`
    and `hdfs groups USER`, and grant access to that path only.
- id: hive.subsystem.work_directory
  pattern: (?:create|make) (?:\w+ ){0,2}(?:directory|dir|folder)\b|Mkdirs failed|query results cache|ParentNotDirectory
  meaning: A working directory could not be created.
  advice: >-
    Try to create it as the same user, and check that no part of its path is a file. A local one comes from
    `hive.exec.local.scratchdir` or `hive.downloaded.resources.dir`. In HDFS, see `hive.exec.scratchdir` and
    `hive.query.results.cache.directory`. `.hive-staging` needs write access to the table's directory.
- id: hive.subsystem.location_unreachable
  frames: Warehouse\.get(?:Fs|DnsPath)
  meaning: The metastore cannot reach a location's file system.
  advice: >-
    Even a DROP needs that file system. `hive --service metatool -listFSRoot` and `DESCRIBE FORMATTED` show which it is.
    Bring it back. If it has moved permanently, take a snapshot, and try `metatool -updateLocation NEW OLD -dryRun`
    first. A DROP can delete what is in the new location.
- id: hive.subsystem.invalid_location
  pattern: \blocation\b[^\n]{0,200}(?:should|must|has to|different file system)|URISyntaxException|[Ii]nvalid location
  meaning: Hive rejects a location or path.
  advice: >-
    The path in the error comes from the statement, `DESCRIBE DATABASE EXTENDED`, the table's `DESCRIBE FORMATTED`,
    `hive.metastore.warehouse.dir` or `fs.defaultFS`. Use a directory inside a bucket, not its root. A rename cannot
    move files to another file system, and a file name may not contain a colon.
- id: hive.subsystem.file_move
  pattern: Unable to (?:rename(?! partition)|delete)|committed but not found|[Ff]ailed to (?:move|rename|delete)
  frames: FileSinkOperator\$FSPaths
  meaning: A statement's files could not be moved, or are missing.
  advice: >-
    The NameNode's log shows why it rejected that path, and its audit log shows who deleted it. Usually two statements
    write the same table or partition; otherwise it is a permission or quota. Some files may already be there: check
    before rerunning.
- id: hive.subsystem.hdfs_write
  pattern: All datanodes|replace a bad datanode|Unable to close file|Unable to create new block|BlockOutputStream
  meaning: A task could not write to HDFS.
  advice: >-
    Run `bdops hdfs check`, and read the named DataNode's log. Writing very many partitions at once exhausts the
    DataNodes' threads: add DISTRIBUTE BY on their columns. `bdops hive advise` warns where that can lose rows.
- id: hive.subsystem.object_store
  pattern: 'Service: (?:Amazon )?S3|AmazonS3Exception|AbfsRestOperation|SlowDown'
  meaning: An object store rejected a request.
  advice: >-
    503 and 429 mean too many requests: run fewer tasks or write fewer files. 404 means a wrong path or bucket, and 301
    and 400 a wrong region or `fs.s3a.endpoint`. A failed PUT of a 0-byte object is a directory marker, which some
    stores reject at their root: use a subdirectory. If the request ID is null or the store is self-hosted, a proxy may
    have responded: check the endpoint, and set `fs.s3a.path.style.access=true`.
- id: hive.subsystem.class_instantiation
  pattern:
  - '[Ii]nstantiat\w+ (?:class|listener|driver|failure|and calling|custom)|create (?:an )?instance of'
  - '[Cc]lass (?:\S+ )?not found|Cannot find class|Error loading \w+|Illegal Hadoop Version|load shims'
  - (?:access|find) driver
  meaning: A class named in a setting or table could not be instantiated.
  advice: >-
    Find the class in that server's hive-site.xml, metastore-site.xml or tez-site.xml, or in `SHOW CREATE TABLE`. Check
    its spelling, and that its jar is in `lib` and built for these Hive and Hadoop versions. A standalone metastore has
    no `hive.ql` classes. If the class is present, it failed itself: read the preceding lines. HiveServer2 and the
    metastore each need a table's jars, in `lib` or through `HIVE_AUX_JARS_PATH`.
- id: hive.subsystem.thrift_protocol
  pattern: out of sequence response|Required field '\w+' (?:is unset|was not)|Frame size \(|Unrecognized (?:type|Thr)
  meaning: A Thrift call and its response do not match.
  advice: >-
    `out of sequence`: threads share a client, or it was reused after a timeout, so reconnect. In Beeline with a large
    result, it can hide that Beeline ran out of heap: try `--incremental=true`. `Required field`: compare the client and
    server versions. `Frame size`: something speaks another protocol to that port, such as HTTP or TLS.
- id: hive.subsystem.statement_cancelled
  pattern: (?:[Qq]uery|driver) (?:was|has been) cancelled|Illegal Operation state transition from C
  meaning: The statement was cancelled.
  advice: >-
    Find its ID in HiveServer2's log. The preceding lines show the source: its client, KILL QUERY, a timeout, or a
    disconnect (`hive.server2.close.session.on.disconnect`).
- id: hive.subsystem.plan_optimization
  pattern: dynamic partition pruning|Wrong value class|[Bb]loom ?[Ff]ilter|deserialize reduce input
  frames: DynamicPartitionPruner|DynamicValue|\.sarg\.|FilterPredicate|TopN
  meaning: An optional plan optimization failed.
  advice: >-
    Set the matching setting to false for this statement. Pruning: `hive.tez.dynamic.partition.pruning`. Bloom filters:
    `hive.tez.dynamic.semijoin.reduction`. Filter pushdown: `hive.optimize.index.filter`. TopN: `hive.optimize.topnkey`.
    Reduce input: `hive.vectorized.execution.enabled`. Also check that both sides of each comparison or UNION have the
    same type: a CAST may help.
- id: hive.subsystem.load_data
  pattern: Load Data failed for
  meaning: LOAD DATA may not move that file.
  advice: Give the file the owner named in the error, or INSERT from an external table over its directory.
- id: hive.subsystem.remote_database
  pattern: REMOTE database|remote datasource
  frames: \.dataconnector\.
  meaning: A remote database rejected a call or is unreachable.
  advice: >-
    Hive only reads remote databases. `DESCRIBE CONNECTOR` shows the address: test it from the metastore's host.
- id: hive.subsystem.operation_log
  pattern: '[Oo]peration log'
  frames: \.OperationLog\b
  meaning: A statement's operation log could not be read or written.
  advice: >-
    Check the owner and free space of `hive.server2.logging.operation.log.location`, and whether something cleans it.
- id: hive.subsystem.codec
  pattern: '[Cc]ompression codec|codec class'
  meaning: A codec is unknown.
  advice: Find its name in `SET -v` and the table's properties. If it is spelled correctly, the tasks lack its jar.
- id: hive.subsystem.small_file_merge
  pattern: FileMergeOperator
  frames: FileMergeOperator|\.io\.merge\.|MergeFile
  meaning: Merging small files failed.
  advice: >-
    Look in the directory for an empty file, or one with another format or schema. An insert skips the merge after `SET
    hive.merge.tezfiles=false` (`hive.merge.mapfiles` and `.mapredfiles` on MapReduce). After a failed CONCATENATE,
    count the rows before rerunning it.
- id: hive.subsystem.column_statistics
  frames: \.GenericUDAFComputeStats\b
  meaning: Column statistics could not be computed.
  advice: Run it with `SET hive.map.aggr=false`. An INSERT skips them after `SET hive.stats.column.autogather=false`.
- id: hive.subsystem.function
  frames: \.ql\.udf\.
  meaning: A function failed on a row.
  advice: The stack trace names the function. Look for a value that it cannot handle, such as NULL or another format.
- id: hive.subsystem.join
  pattern: nextKeyWritables|from MapJoinOperator|Async Initialization failed|hash ?table
  frames: JoinOperator|\.exec\.persistence\.|HashTableLoader
  meaning: A join failed in a task.
  advice: >-
    EXPLAIN shows the join type. Try another: `SET hive.auto.convert.sortmerge.join=false` for a merge join, or
    `hive.auto.convert.join=false` for a map join. Files that are not sorted as their table declares also cause this.
    For a NullPointerException in `mergeJoinComputeKeys`, set `tez.am.container.reuse.enabled=false`.
- id: hive.subsystem.valid_write_ids
  pattern: ValidWriteIdList|ValidTxnList|valid\.(?:writeids|txns)
  meaning: A statement does not know which writes of a table it may read.
  advice: >-
    If the table is read bypassing HiveServer2, or without DbTxnManager as `hive.txn.manager`, read it through a
    HiveServer2 that has it. Otherwise it is a planner bug: try without views, and with `SET hive.cbo.enable=false`.
    Without the optimizer, NOT IN (SELECT ...) and comparisons of a string with a number can lose rows.
- id: hive.subsystem.files_ahead_of_metastore
  pattern: greater than the maximum allocated
  meaning: A table's files have later writes than the metastore knows.
  advice: >-
    Check whether the metastore's database was restored, or the directory was copied from elsewhere. Stop writes to the
    table, and copy its directory before anything else. Do not delete any delta.
- id: hive.subsystem.transaction_state
  pattern: 'txnid:\d|(?<!,highest)[Ww]rite ?I[Dd]|acquire lock|\btxns?\b|lockid:'
  frames: \.metastore\.txn\.(?!TxnUtils)|\.ql\.lockmgr\.|DriverTxnHandler
  unless: Metastore Thrift Server threw|\.startMetaStore\b
  meaning: A lock or transaction is not in the state that the call needs.
  advice: >-
    `SHOW TRANSACTIONS` and `SHOW LOCKS` show its current state. Search the metastore's log for its ID, to see whether
    it was aborted or is blocked. If threads share a connection, give each its own. If it is always one table, run
    `schematool -dbType TYPE -validate`. Do not delete rows by hand.
- id: hive.subsystem.bucketing
  pattern: \b[Bb]ucket(?:Num|Map|Id|s\b| count| number)
  meaning: Rows or files do not match the table's buckets.
  advice: >-
    Compare `Num Buckets` and `bucketing_version` in `DESCRIBE FORMATTED` for the table and partition with the files. If
    they match and a write fails, try `SET hive.optimize.sort.dynamic.partition.threshold=-1`.
- id: hive.subsystem.already_exists
  pattern: AlreadyExistsException|(?:[Tt]able|[Pp]artition|[Dd]atabase) (?:\S+ )?already exists
  meaning: A table, partition or database of that name already exists.
  advice: >-
    An earlier attempt may have created it, even one that timed out. Inspect it with DESCRIBE, then use IF NOT EXISTS.
    That keeps the old one, and ignores new columns or a new LOCATION. If only its directory was deleted, the metastore
    still has it: `bdops hive tables TABLE --problems --files` lists such partitions.
- id: hive.subsystem.partition_name
  pattern: '[Pp]artition (?:spec|name|val|column|key)|Expected \d+ components|Too many partitions for|Invalid partit'
  meaning: A partition name does not match its table's keys.
  advice: >-
    Compare it with the keys in `DESCRIBE FORMATTED` and with `SHOW PARTITIONS`: each key needs a value, in order. Look
    for names that differ only in case or in how a value is written.
- id: hive.subsystem.table_statistics
  pattern: \b[Ss]tat(?:s|istics)\b
  frames: \.ql\.stats\.|\.columnstats\.
  meaning: A table's statistics could not be read or stored.
  advice: >-
    If a column's type changed, recompute them with ANALYZE TABLE ... COMPUTE STATISTICS FOR COLUMNS. Until then, `SET
    hive.stats.fetch.column.stats=false` and `hive.stats.column.autogather=false`. Another engine may send statistics
    that this metastore rejects, such as an empty list: upgrade one of the two, or stop it from writing them (Trino:
    `hive.collect-column-statistics-on-write=false`). An INSERT's rows may already be written: check before rerunning.
- id: hive.subsystem.serde
  pattern: from serde|(?:Parquet|Avro|ORC) does not support|(?:Input|Output)Format class|Invalid data type
  frames: \.ql\.io\.(?:orc|parquet|avro|protobuf)\.|\.serde2\.|\.apache\.(?:orc|parquet|avro)\.
  meaning: A table's SerDe or format rejects its columns or files.
  advice: >-
    The task's log names the file after `Processing split`. Compare the SerDe and types in `SHOW CREATE TABLE` with
    `hive --orcfiledump` or `parquet-tools schema`. If those also fail, the file is corrupt. Otherwise check that this
    Hive has the SerDe's jar, and is not older than the file's writer.
- id: hive.subsystem.hook
  pattern: invoking \w+ ?Hooks
  frames: \.HookRunner\.|\.ql\.hooks\.|\.atlas\.
  outer: true
  meaning: A statement hook failed.
  advice: >-
    Find its class in HiveServer2's `hive.exec.pre.hooks`, `.post.hooks` or `hive.exec.driver.run.hooks`. Start the
    service that it calls, or remove it. After a post hook, the work may be done: check before rerunning.
- id: hive.subsystem.authorization
  pattern:
  - ADMIN role|[Nn]o privilege|authorization policy|is already granted|No grant|not implemented in \w+Authorizer
  - '[Rr]ole \S+ (?:does not|already)'
  frames: \.security\.authorization\.|\.ranger\.authorization\.
  meaning: Hive's authorization failed or denied access.
  advice: >-
    `hive.security.authorization.manager` selects the authorizer; in a metastore,
    `hive.security.metastore.authorization.manager`. For Hive's own rules, see `SHOW CURRENT ROLES` and `SHOW GRANT`; an
    administrator needs `SET ROLE ADMIN`. The Ranger plugin must be built for this Hive, and HiveServer2's log shows
    whether it received its policies.
- id: hive.subsystem.invalid_setting
  pattern: '[Tt]ime unit|Invalid (?:size unit|value (?:for|of))'
  frames: \.conf\.(?:HiveConf|MetastoreConf|Configuration|Validator)|SchemaInfoFactory
  meaning: Hive rejects a configured value.
  advice: >-
    The first call below `Conf` in the stack trace shows which setting is being read. Compare hive-site.xml or
    metastore-site.xml with the last working version: look for a missing unit, a space or another vendor's class.
- id: hive.subsystem.query_operator
  frames: \.ql\.exec\.(\w+\.)*(?!(Vector)?MapOp)\w+Operator\b
  requires: Vertex failed
  name: a query operator
  advice: >-
    EXPLAIN shows that operator in the failed vertex. Try `SET hive.vectorized.execution.enabled=false`, then
    `hive.cbo.enable=false`: if another plan works, it is a bug in this release. If not, check the types and NULLs of
    the operator's columns. Without the optimizer, NOT IN (SELECT ...) and comparisons of a string with a number can
    lose rows.
- id: hive.subsystem.metastore_startup
  weak_pattern: Metastore Thrift Server threw|\.startMetaStore\b
  advice: >-
    The metastore failed during startup. Compare its hive-site.xml, metastore-site.xml and `lib` with those of its last
    good start, and test its database with `schematool -dbType TYPE -info`.
- id: hive.subsystem.metastore_refusal
  weak_pattern: Exception\(message:(?!null|\)|Got exception|[\w.]+(Exception|Error))
  advice: >-
    The metastore rejected a call: read the text after `message:`. The preceding audit line in its log names the call,
    table and client.
- id: hive.subsystem.metastore_call
  weak_pattern: 'Exception\(message:'
  unless: HMSHandler
  advice: >-
    A metastore call failed. The stack trace is in the metastore's log at that time: pass it to `bdops hive log`.

subsystem_notes:
- id: hive.note.task_host
  tag: group_1
  pattern:
  - No space left|Read-only file system|Input/output error|Connection refused|NoRouteToHost|OutOf\w*MemoryError
  - UnsatisfiedLink
  requires: Vertex failed
  advice: This concerns the task's host, which `yarn logs -applicationId ID` names.
- id: hive.note.rows_may_be_written
  tag: group_2
  pattern: MoveTask|StatsTask\W+\w
  advice: 'Its rows may already be written: check before rerunning.'
