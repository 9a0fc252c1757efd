# Advice of the host checks. CONTRIBUTING.md describes the format.

host.reachable.none_responds:
  text: No host responds. Check this machine's network first, then what the hosts share, such as power, a switch, a firewall or a VPN.

host.disk.directory_missing:
  text: Compare the path with `data_dirs` and `log_dir` in the inventory. If it is right, look for a failed or unmounted disk with `findmnt` and `dmesg`.

host.disk.read_only:
  text: Look for disk errors with `dmesg -T` on the host.
  warning: Replace a disk with errors before you mount it for writing again.

host.disk.hung:
  text: Find the disk or file server behind the mount with `findmnt`, and look for errors with `dmesg -T` on the host.

host.service.status_unknown:
  text: Allow the SSH user to query the service manager. If sudo asks for a terminal, add `Defaults:USER !requiretty` to sudoers.

host.service.unmanaged:
  text: When `bdops SYSTEM can-stop NODE` allows it, stop the process by hand (`ss -ltnp` shows its ID), and then start the service.
  warning: Starting the service now would add a second process.

host.service.oom_killed:
  text: The kernel killed the process for lack of memory (`journalctl -k`). Lower `-Xmx`, or move a service away, before you start it.
  source: systemd.service(5)

host.service.start_limit_hit:
  text: systemd gave up after several starts. Fix the cause in the instance's log, run `systemctl reset-failed UNIT`, and start it.
  source: systemd.service(5)

host.service.resources:
  text: The unit names a missing PID file, settings file or directory. `journalctl -u UNIT` shows which.
  warning: Stop any process that was started anyway before you start the service again.
  source: systemd.service(5)
