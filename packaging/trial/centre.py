"""A data centre: ten counties on one machine, from one list for the Ansible role."""

import json
from pathlib import Path

from county import invitation
from manual import REPOSITORY
from shell import expect, sh

COUNTIES = ["stade", "cuxhaven", "verden", "diepholz", "gifhorn", "peine", "helmstedt", "northeim", "vechta", "aurich"]
UNITS = [f"kreisnetz@{name}" for name in COUNTIES]


def play(package, settings="", flags="", exits=(0,)):
    """Applies the role. `settings` are those of the last county."""
    counties = [*COUNTIES[:-1], {"name": COUNTIES[-1], "port": 4500, "settings": settings}]
    role = {"role": "kreisnetz", "kreisnetz_deb": f"/srv/work/{package}", "kreisnetz_counties": counties}
    Path("centre.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "roles": [role]}]))
    return sh(f"LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=1 ANSIBLE_ROLES_PATH={REPOSITORY}/packaging/ansible ansible-playbook {flags} centre.yml </dev/null", exits)


def pids():
    return [int(sh(f"systemctl show --value -p MainPID {unit}")) for unit in UNITS]


def checkmk_states():
    return {line.split('"')[1]: int(line[0]) for line in sh("/usr/share/kreisnetz/checkmk").splitlines()}


def all_have_the_catalogs():
    for name in COUNTIES:
        expect("celle/heidehelfer", f"kreisnetz --home @{name} search ehrenamt", seconds=120)


def dry_run_on_a_fresh_host():
    play(sh("ls kreisnetz_*.deb"), flags="--check")
    sh("! test -e /usr/bin/kreisnetz")


def start():
    play(sh("ls kreisnetz_*.deb"))
    for name in COUNTIES:
        sh(f"kreisnetz --home @{name} --yes connect {invitation()}")
        sh(f"kreisnetz --home @{name} --yes init --county {name} --contact it@{name}.example --sheet /root/sheet-{name}.txt")
    sh("kreisnetz config set --system metrics.enabled true")
    sh(f"systemctl restart {' '.join(UNITS)}")
    all_have_the_catalogs()
    expect("Aurich", "curl --silent http://127.0.0.1:8500/")
    expect("kreisnetz_ready", "curl --silent http://127.0.0.1:8501/metrics")
    sh("kreisnetz --home @nowhere status", exits=(4,))
    sh("kreisnetz --home @nowhere --yes init --county stade --contact it@stade.example --sheet /tmp/x", exits=(4,))
    sh("! test -e /var/lib/kreisnetz@nowhere")


def counties_are_isolated():
    assert sh("systemd-analyze verify kreisnetz@stade.service kreisnetz-backup@stade.{service,timer}") == ""
    scores = {sh(f"systemd-analyze security {unit}").splitlines()[-1].split(": ")[1] for unit in ("kreisnetz", "kreisnetz@stade")}
    assert len(scores) == 1, scores
    sh("runuser -u kreisnetz-stade -- test -r /var/lib/kreisnetz@stade/keys/signing.key")
    for user in "kreisnetz-verden", "kreisnetz":
        for folder in "/var/lib", "/var/backups", "/run":
            sh(f"runuser -u {user} -- test -x {folder}/kreisnetz@stade", exits=(1,))
    assert sh("find /var/lib/kreisnetz@stade /run/kreisnetz*@stade ! -user kreisnetz-stade") == ""
    sh("runuser -u nobody -g nogroup -G kreisnetz-stade -- kreisnetz --home @stade status", exits=(0, 3))
    sh("runuser -u nobody -g nogroup -G kreisnetz-stade -- kreisnetz --home @verden status", exits=(14,))
    sh("journalctl -q -t kreisnetz@stade | grep .")


def each_county_has_its_backup():
    sh(f"systemctl is-active kreisnetz-backup@{{{','.join(COUNTIES)}}}.timer | grep -cx active | grep -x 10")
    sh("kreisnetz --home @stade --yes publish; systemctl start kreisnetz-backup@stade; ls /var/backups/kreisnetz@stade/*")
    assert sh("ls /var/backups/kreisnetz@verden") == ""


def a_hanging_node_hides_no_other():
    stuck = pids()[1]
    sh(f"kill -STOP {stuck}")
    try:
        states = checkmk_states()
        assert {*states} == {"kreisnetz", *UNITS}, states
        assert states.pop(UNITS[1]) == 2 and {*states.values()} <= {0, 1}, states
    finally:
        sh(f"kill -CONT {stuck}")


def an_upgrade_restarts_the_running_nodes():
    sh(f"""
        dpkg-deb --raw-extract kreisnetz_*.deb centre
        sed -i 's/^Version: .*/&+centre/' centre/DEBIAN/control; dpkg-deb -Znone --build centre centre.deb
        systemctl stop {UNITS[2]}
    """)
    before = pids()
    play("centre.deb")
    after = pids()
    assert [pid == 0 for pid in after] == [pid == 0 for pid in before] and {*before} & {*after} == {0}, (before, after)
    sh(f"kreisnetz --home @{COUNTIES[2]} status", exits=(11,))
    sh(f"systemctl start {UNITS[2]}")
    all_have_the_catalogs()


def a_setting_restarts_only_its_county():
    before = pids()
    assert "changed=2" in play("centre.deb", "backup.keep = 3"), "the settings and the restart"
    after = pids()
    assert before[:-1] == after[:-1] and before[-1] != after[-1], (before, after)
    assert sh(f"kreisnetz --home @{COUNTIES[-1]} config get backup.keep") == "3"


def a_typing_error_is_never_written():
    before = pids()
    assert "backup.kep" in play("centre.deb", "backup.kep = 4", exits=(2,))
    sh("! grep -r backup.kep /etc/kreisnetz")
    assert pids() == before


def run():
    try:
        for step in (
            start, counties_are_isolated, each_county_has_its_backup, a_hanging_node_hides_no_other,
            an_upgrade_restarts_the_running_nodes, a_setting_restarts_only_its_county, a_typing_error_is_never_written,
        ):
            print(" ", step.__name__.replace("_", " "))
            step()
    finally:
        for name in COUNTIES:
            sh(f"kreisnetz-instance remove {name}", exits=None)
        sh("kreisnetz config set --system metrics.enabled false; dpkg --install kreisnetz_*.deb")
    assert {*pids()} == {0} and [*checkmk_states()] == ["kreisnetz"]
