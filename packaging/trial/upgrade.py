"""Upgrades three nodes of an earlier release: first one with apt, and then the other two."""

import json
import sys
from itertools import permutations
from pathlib import Path

import county
import manual
from county import FOUNDERS, founder
from sections import HOME
from service import pid
from shell import expect, sh, type_in

# A machine has only one installed package, so the other counties run an unpacked program.
PACKAGED, *UNPACKED = FOUNDERS
PROGRAMS = {PACKAGED: "kreisnetz --yes"} | {name: founder(name) for name in UNPACKED}


def exchange(slug):
    """Every county publishes a document, and the others download it."""
    for name, program in PROGRAMS.items():
        Path(f"{slug}.txt").write_text(f"Merkblatt {slug} aus {name}")
        sh(f"{program} publish {slug}.txt --title {slug} --licence none")
    for author, reader in permutations(PROGRAMS, 2):
        download(reader, author, slug)


def download(reader, author, slug):
    folder = sh("mktemp --directory") + "/files"
    command = f"{PROGRAMS[reader]} download {author}/{slug} --to {folder}"
    expect("success", f"{command}; echo success", seconds=90)
    assert Path(folder, f"{slug}.txt").read_text() == f"Merkblatt {slug} aus {author}"


def all_nodes_run_the_earlier_release():
    county.prepare()
    type_in("sudo apt install ./kreisnetz_earlier.deb")
    sh(f"""
        systemctl stop {PACKAGED}
        cp -a /srv/{PACKAGED}/home/* {HOME}; chown -R kreisnetz: {HOME}
        systemctl start kreisnetz
    """)
    exchange("vorher")
    sh("systemctl start kreisnetz-backup")


def apt_upgrades_one_node():
    sh("dpkg-deb --extract NEW.deb /srv/new")
    is_new = "cmp --silent /proc/{}/exe /srv/new/usr/bin/kreisnetz"
    sh(is_new.format(pid()), exits=(1,))
    next(section for section in manual.sections() if section.heading == "Upgrade").run()
    sh(is_new.format(pid()))
    sh("kreisnetz backup verify")
    for author in PROGRAMS:
        download(PACKAGED, author, "vorher")
    exchange("gemischt")


def the_other_nodes_follow():
    sh("cp --remove-destination /usr/bin/kreisnetz /srv/unpacked/usr/bin")
    sh(f"systemctl restart {' '.join(UNPACKED)}")
    exchange("nachher")
    for program in PROGRAMS.values():
        status = json.loads(sh(f"{program} status --json 2>/dev/null", exits=(0, 3)))["data"]
        assert status["keys"]["foreign_heads"]["count"] == 0, status


if sh("systemd-detect-virt --container", exits=None) != "systemd-nspawn":
    sys.exit("This overwrites the machine's node. Call packaging/trial/run instead.")

for step in all_nodes_run_the_earlier_release, apt_upgrades_one_node, the_other_nodes_follow:
    print(step.__name__.replace("_", " "))
    step()
print("Everything passed.")
