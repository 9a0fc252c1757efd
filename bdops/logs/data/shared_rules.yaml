# Log rules that several systems share. A system's log_rules.yaml selects them with `include`.
# The format is described in bdops/logs/loader.py.

fragments:
  MORE_FILES: >-
    double `LimitNOFILE` of the service (in a container, the runtime's `nofile`), to at least 100000, and restart the
    server. `grep 'open files' /proc/PID/limits` shows the current limit
  # For a refused write, HDFS names the last directory of the path that exists.
  NOT_THE_PARENT: >-
    If the path is a directory such as `/` or `/user`, the intended directory does not exist yet. Check its name and
    create it for the user. Do not open up its parent
  # The library in which the JVM crashed, from the head of hs_err_pid*.log.
  JAVA_FRAME: 'Problematic frame:\s+# [CV] +\[([^]+\s]+)'

rules:
- id: os.disk_full
  contains: [No space left on device]
  meaning: A disk is full.
  advice: Run `df -h` and `df -i` on the host. Enlarge the disk or move old server logs away. Do not delete data files.
  source: write(2), ENOSPC
- id: os.disk_failed
  contains: [Input/output error]
  meaning: A disk has failed, or the kernel has made it read-only.
  advice: Run `dmesg -T` on the host to identify the disk. Keep the disk until its data is known to exist elsewhere.
  source: read(2), EIO
# This text begins like that of os.too_many_open_files, so include it first.
- id: os.system_file_limit
  contains: [Too many open files in system]
  meaning: The host has reached the kernel's limit of open files.
  advice: >-
    Check the count and the limit with `sysctl fs.file-nr`, and find the process with `lsof`. Raise the limit with
    `sysctl -w fs.file-max=NUMBER` and in /etc/sysctl.d. A higher `LimitNOFILE` does not help.
  source: open(2), ENFILE
- id: os.too_many_open_files
  contains: [Too many open files]
  meaning: The process has reached its limit of open files.
  advice: >-
    Double `LimitNOFILE` of the service (in a container, the runtime's `nofile`), to at least 100000, and restart the
    server. `grep 'open files' /proc/PID/limits` shows the current limit.
  source: open(2), EMFILE
- id: os.port_in_use
  contains: [Address already in use]
  meaning: Another process is listening on the server's port.
  advice: >-
    Find the process with `ss -ltnp` on the host. If it is a working instance of this server, do not start a second one.
    If it is an old process that never exited, stop it first.
  source: bind(2), EADDRINUSE
- id: os.address_not_local
  contains: [Cannot assign requested address]
  meaning: The server is configured to listen on an address that its host does not have.
  advice: Compare `ip address` with the server's settings and with the address that its host name resolves to.
  source: bind(2), EADDRNOTAVAIL
- id: os.killed
  contains: [exited (137), 'xit Code:', xit code 137, OOMKilled, status=9/KILL, OOM killer, Killed process]
  pattern: (exited \(137\)|xit [Cc]ode:? +137|OOMKilled|status=9/KILL|OOM killer|Killed process \d+ \(java\))
  meaning: The process was killed, most likely because its host or container ran out of memory.
  advice: >-
    Confirm it with `dmesg -T | grep -i oom` on the host, and leave more memory free beside the heap. If the kernel
    logged nothing, a health check or a stop timeout killed the process.
  source: signal(7), SIGKILL
# A host returns only the matching lines, so the start that followed the stop may be missing.
- id: os.stopped
  contains: [status=143]
  resolved_by: 'Starting '
  unless_followed_by: [FAILED TO START, DID NOT START, repeated too quickly, control process exited]
  meaning: The server was stopped by SIGTERM and did not crash.
  advice: >-
    Run `journalctl -u SERVICE` to see who sent the signal. If nobody is working on the server, start it. Set
    `SuccessExitStatus=143` in the unit so that systemd does not report a stop as a failure.
  source: systemd.service(5)
- id: os.conntrack_full
  contains: ['conntrack: table full']
  meaning: The host's connection tracking table is full, so it drops packets.
  advice: >-
    New connections and DNS lookups fail intermittently. Compare `net.netfilter.nf_conntrack_count` with
    `nf_conntrack_max` in `sysctl -a`, and look for a leaking client with `ss -tan`. If the connections are needed,
    raise the limit, also in /etc/sysctl.d.
  source: Linux, nf_conntrack-sysctl
- id: jvm.thread_limit
  contains: [unable to create new native thread, unable to create native thread]
  meaning: The process cannot start more threads.
  advice: >-
    Raise `TasksMax` and `LimitNPROC` of the service, or the container's process limit, and restart the server. A larger
    heap does not help.
  source: pthread_create(3), EAGAIN
- id: jvm.out_of_memory
  contains: ['OutOfMemoryError: Java heap space', 'OutOfMemoryError: GC overhead limit']
  meaning: The JVM ran out of memory.
  advice: >-
    Raise the heap (`-Xmx`) and the container's limit together, and restart the server. If the heap fills again, `jmap
    -histo PID` shows what grows.
  source: Java Troubleshooting Guide, "Understand the OutOfMemoryError Exception"
- id: jvm.metaspace_full
  contains: ['OutOfMemoryError: Metaspace']
  meaning: The JVM's memory for classes (metaspace) is full.
  advice: A larger heap does not help. Look for leaked class loaders with `jmap -clstats PID`, and restart the server.
  source: Java Troubleshooting Guide, "Understand the OutOfMemoryError Exception"
- id: jvm.heap_unavailable
  contains: [Could not reserve enough space for, insufficient memory for the Java Runtime]
  meaning: The host has less free memory than the JVM's heap needs.
  advice: >-
    Compare `-Xms` and `-Xmx` with `free -g` or the container's limit. Lower the heap or free memory, and start the
    server.
- id: jvm.heap_too_small
  contains: [Too small initial heap, Too small maximum heap]
  meaning: The configured heap is too small for the JVM to start.
  advice: >-
    A size without a unit means bytes. Check `-Xms` and `-Xmx`, and the variables that set them. Write `-Xmx256m`, not
    `-Xmx256`.
# Collections requested by a full metaspace, jmap or System.gc() do not count.
- id: jvm.full_gc
  contains: [Full GC (, Pause Full (]
  pattern: (?:Full GC|Pause Full) \((?:Allocation Failure|Ergonomics|G1 Compaction Pause|G1 Evacuation Pause)\)
  min_count: 3
  meaning: The heap filled up, and the JVM paused for full garbage collections.
  advice: >-
    The server misses requests and heartbeats during a pause; short and rare pauses are harmless. If most of the heap
    stays in use, run `jmap -histo PID` and look for a query, load or client that began at that time. Otherwise raise
    the heap.
# The exception may have no message, so the rule matches its stack.
- id: jvm.cgroups_unreadable
  contains: [CgroupInfo, CgroupV2Subsystem, CgroupController]
  meaning: The JVM cannot read its container's limits.
  advice: >-
    Install the latest update of the same Java version, or a newer image. Until then, set `-Xmx` and add
    `-XX:-UseContainerSupport`.
- id: jvm.invalid_option
  contains: [Unrecognized VM option]
  meaning: The JVM rejects one of its options.
  advice: Correct or remove the option that the log names. Options for one Java version may not exist in another.
- id: jvm.wrong_java_version
  contains: [UnsupportedClassVersionError]
  meaning: The code was built for another Java version.
  advice: Run the server with the Java version that its release requires.
- id: jvm.main_class_missing
  contains: [Could not find or load main class]
  meaning: Java or the main class cannot be found.
  advice: Check the class path, and that the server's user can read the jars.
- id: jvm.class_init_failed
  contains: [Could not initialize class]
  meaning: A class failed to initialize when it was first used.
  advice: >-
    The first `ExceptionInInitializerError` since the start has the cause. Fix it and restart the process, because Java
    does not try again.
- id: dns.unknown_host
  contains: [UnknownHostException]
  meaning: A host name does not resolve.
  advice: Run `getent hosts NAME` on each host. If the name is an HDFS nameservice, the process lacks its hdfs-site.xml.
- id: tls.certificate_expired
  contains: [CertificateExpiredException, certificate_expired, validity check failed]
  meaning: A certificate has expired.
  advice: >-
    Show the dates with `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates`. Renew the
    certificate, and restart the process that uses it.
- id: tls.untrusted_certificate
  contains: [PKIX path building failed]
  meaning: The peer's certificate is not trusted.
  advice: Add the CA that signed the certificate to the truststore of the connector or of Java, on all servers.
- id: tls.hostname_mismatch
  contains: [No subject alternative, No name matching]
  meaning: A certificate lacks the name or address by which the server is called.
  advice: Reissue the certificate with all names and addresses of the server.
- id: tls.client_certificate_missing
  contains: [Empty client certificate chain, null cert chain]
  meaning: A client presented no certificate, and the server requires one.
  advice: Give the client a keystore.
- id: kerberos.clock_skew
  contains: [Clock skew too great]
  meaning: Clocks differ by more than authentication allows.
  advice: >-
    Kerberos allows five minutes. Run `chronyc tracking` on the client, the server and the KDC, and use the same time
    servers everywhere.
  source: RFC 4120, KRB_AP_ERR_SKEW
- id: kerberos.no_ticket
  contains: [Failed to find any Kerberos tgt]
  meaning: The process has no valid Kerberos ticket.
  advice: Run `klist` and `kinit` as the process's user. A service needs a keytab, so that it can renew its tickets.
- id: kerberos.stale_keytab
  contains: [Checksum failed]
  meaning: A keytab does not match the principal's keys in the KDC.
  advice: >-
    The key versions in `klist -kte KEYTAB` and `kvno PRINCIPAL` must be equal. Recreate the server's keytab, and
    restart the server.
- id: kerberos.keytab_login_failed
  contains: [Unable to obtain password from user]
  meaning: The server cannot log in to Kerberos with its keytab.
  advice: >-
    As the server's user, run `kinit -kt KEYTAB PRINCIPAL`, with the host's full name for `_HOST`. Check the keytab's
    path and owner, the principal, the KDC and the clock.
- id: kerberos.authentication_failed
  contains: [GSS initiate failed]
  meaning: Kerberos authentication failed.
  advice: Run `klist` as the client's user, and test a server's keytab with `kinit -kt KEYTAB PRINCIPAL`.
- id: hdfs_client.unavailable
  contains: [Name node is in safe mode, Could not obtain block]
  meaning: HDFS cannot read or write the files.
  advice: >-
    The cause is safe mode, a quota or unreadable blocks. Run `bdops hdfs check`. If HDFS is healthy, check that this
    host can reach the DataNodes.
- id: hdfs_client.block_unreadable
  contains: [BlockMissingException, Could not obtain block]
  meaning: No DataNode returned a block to the client.
  advice: >-
    Run `bdops hdfs check` before you delete any file. If no blocks are missing, the client cannot reach the DataNodes.
- id: hdfs_client.permission_denied
  contains: ['Permission denied: user=']
  meaning: HDFS denies the user access to a path.
  advice: The line names the user, the path and its owner. Grant that user access to that path. {NOT_THE_PARENT}.
  source: Hadoop, FSPermissionChecker
- id: hdfs_client.impersonation_denied
  contains: [is not allowed to impersonate]
  meaning: Hadoop does not allow a service's user to impersonate another user.
  advice: >-
    Set `hadoop.proxyuser.USER.hosts` and `.groups` in core-site.xml, with the service user's short name. Do this only
    for a trusted service, because it can then act as all these users. List the groups and hosts instead of `*`.
  source: Hadoop, "Proxy user - Superusers Acting On Behalf Of Other Users"
- id: hdfs_client.unknown_scheme
  contains: [No FileSystem for scheme]
  meaning: Hadoop has no file system for the scheme of a path.
  advice: >-
    Put the store's jar on the class path of servers and clients, and check `fs.SCHEME.impl`. For S3, the scheme is
    `s3a` and the jar is hadoop-aws.
- id: object_store.access_denied
  contains: ['Status Code: 403']
  meaning: The object store denies access.
  advice: >-
    Each server needs credentials that can read, write, list and delete in the bucket. Check for an expired key or
    token, and for a wrong clock.
- id: object_store.throttled
  contains: [Please reduce your request rate]
  meaning: The object store is throttling requests.
  advice: Use fewer and larger files, spread them over more prefixes, or run less work at once.
- id: object_store.bucket_missing
  contains: [NoSuchBucket, specified bucket does not exist]
  meaning: The bucket or container does not exist at the configured endpoint.
  advice: Create the bucket, or correct its name, region and endpoint.
