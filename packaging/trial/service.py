"""Checks of the installed service that the manual has no commands for."""

import ctypes
import os
from pathlib import Path

from shell import expect, sh

# From ptrace(2) and wait(2).
PTRACE_SEIZE, PTRACE_INTERRUPT, WAIT_FOR_THREADS = 0x4206, 0x4207, 0x40000000


def pid():
    return int(sh("systemctl show --value -p MainPID kreisnetz"))


def restart():
    sh("systemctl reset-failed; systemctl restart kreisnetz")


def the_unit_is_valid_and_hardened():
    assert sh("systemd-analyze verify /lib/systemd/system/kreisnetz*") == ""
    print(" ", sh("systemd-analyze security --threshold=15 kreisnetz").splitlines()[-1])
    sh(f"grep 'Seccomp:.2' /proc/{pid()}/status; ! nsenter --target {pid()} --mount touch /etc/kreisnetz/x")


def only_root_and_the_group_see_the_status():
    sh("kreisnetz status", exits=(0, 3))
    sh("runuser -u nobody -g nogroup -G kreisnetz kreisnetz status", exits=(0, 3))
    sh("runuser -u nobody kreisnetz status", exits=(14,))


def manual_pages_and_completions_work():
    assert sh("for page in /usr/share/man/{,de/}man1/kreisnetz*; do LANG=C.UTF-8 man --warnings -l $page >/dev/null; done") == ""
    expect("--sheet", "man kreisnetz init")
    sh(". /usr/share/bash-completion/completions/kreisnetz; complete -p kreisnetz")


def a_restart_changes_the_log_level():
    restart()
    debug = "journalctl -q -o json -p debug..debug"
    assert sh(f"{debug} _PID={pid()}") == ""
    sh("umask 077; kreisnetz config set --system log.level trace")
    restart()
    expect("MESSAGE", f"systemctl restart goslar; kreisnetz search heidehelfer; {debug} _PID={pid()}")
    assert sh(f"journalctl -q -p err _PID={pid()}") == ""
    sh("kreisnetz config set --system log.level info")
    restart()


def the_watchdog_restarts_a_node_with_a_stuck_part():
    assert sh("systemctl show --value -p WatchdogUSec kreisnetz") == "1min"
    folder = "/run/systemd/system/kreisnetz.service.d"
    sh(rf"mkdir {folder}; printf '[Service]\nWatchdogSec=8\n' >{folder}/impatient.conf; systemctl daemon-reload")
    restart()
    before = pid()
    sh("sleep 10")
    assert pid() == before, "a healthy node was restarted"
    thread = min(int(name.parent.name) for name in Path(f"/proc/{before}/task").glob("*/comm") if name.read_text() == "storage\n")
    for request in PTRACE_SEIZE, PTRACE_INTERRUPT:
        assert ctypes.CDLL(None).ptrace(request, thread, None, None) == 0
    expect("Watchdog timeout", "journalctl -u kreisnetz")
    while os.WIFSTOPPED(os.waitpid(thread, WAIT_FOR_THREADS)[1]):
        pass
    expect("NRestarts=1", "systemctl is-active kreisnetz; systemctl show -p NRestarts kreisnetz")
    errors = sh(f"journalctl -q -o cat -p err _PID={before}").splitlines()
    assert errors and all("part_stuck" in line for line in errors), errors
    sh(f"rm -r {folder}; systemctl daemon-reload")
    restart()


def the_timer_is_set_and_its_service_writes_a_backup():
    sh("systemctl is-active kreisnetz-backup.timer; systemctl start kreisnetz-backup; ls /var/backups/kreisnetz/*")
    sh("mv /var/backups/{kreisnetz,away}; trap 'mv /var/backups/{away,kreisnetz}' EXIT; ! systemctl start kreisnetz-backup")


def a_new_package_restarts_a_running_node_and_leaves_a_disabled_one_alone():
    before = pid()
    sh("dpkg --install kreisnetz_*.deb")
    assert pid() not in (0, before)
    sh("systemctl disable --now kreisnetz; dpkg --install kreisnetz_*.deb; ! systemctl is-enabled kreisnetz")
    assert pid() == 0
    sh("systemctl enable --now kreisnetz")


CHECKS = [
    the_unit_is_valid_and_hardened,
    only_root_and_the_group_see_the_status,
    manual_pages_and_completions_work,
    a_restart_changes_the_log_level,
    the_watchdog_restarts_a_node_with_a_stuck_part,
    the_timer_is_set_and_its_service_writes_a_backup,
    a_new_package_restarts_a_running_node_and_leaves_a_disabled_one_alone,
]
