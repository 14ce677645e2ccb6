"""Two counties start from nothing, with only the commands that the program itself prints."""

import re
from unittest.mock import patch

from county import OUTSIDE, PUBLIC
from shell import ANSWERS, ASKS_COUNTY, ASKS_HOST, expect, prompts, sh, sheet, type_in

# Two of them ask for the mail relay, once for each county.
PROMPTS_MAX = 17


def two_counties_from_nothing():
    try:
        found_and_join()
        a_second_init_starts_only_what_was_running()
        a_lost_key_ends_the_restarts()
    finally:
        sh("systemctl stop nginx; rm -f /etc/nginx/conf.d/kreisnetz.conf; dpkg --purge kreisnetz")


def found_and_join():
    prompts.clear()
    type_in("sudo apt install ./kreisnetz_*.deb")
    with patch.dict(ANSWERS, {ASKS_HOST: PUBLIC}), patch.dict(sheet):
        output = founded = type_in("sudo kreisnetz init --found")
    for command in re.findall(r"^  (sed .*|sudo systemctl .*)\r", founded, re.MULTILINE):
        type_in(command)
    expect("12D3", f"curl --silent --fail --interface {OUTSIDE} https://{PUBLIC}/kreisnetz/1")

    # An instance stands in for the second machine.
    sh("kreisnetz-instance add celle")
    invitation = re.search(r"^kreisnetz:\S+", founded, re.MULTILINE)[0]
    with patch.dict(ANSWERS, {ASKS_COUNTY: "Celle"}), patch.dict(sheet):
        output += type_in(f"sudo kreisnetz --home @celle init {invitation}")
    output += type_in("sudo kreisnetz vouch celle")

    print(f"  {len(prompts)} prompts")
    assert len(prompts) <= PROMPTS_MAX, prompts
    assert not re.search(r"12D3|\bhead\b|revision|[0-9a-f]{128}", output), output
    expect("Landkreis Celle", "kreisnetz show celle/county")
    expect("verzeichnis-", "kreisnetz --home @celle search Ehrenamt")


def a_second_init_starts_only_what_was_running():
    again = f"sudo kreisnetz --home @celle init {sh('kreisnetz invite 2>/dev/null')}"
    main_pid = "systemctl show --value -p MainPID kreisnetz@celle"
    before = sh(main_pid)
    type_in(again)
    assert sh(main_pid) not in ("0", before)

    sh("systemctl stop kreisnetz@celle")
    type_in(again)
    assert sh(main_pid) == "0"


def a_lost_key_ends_the_restarts():
    sh("systemctl stop kreisnetz; rm /var/lib/kreisnetz/keys/signing.key; systemctl start kreisnetz || true")
    # While systemd waits to restart a service, its state is `activating`.
    assert sh("systemctl show --value -p ActiveState kreisnetz") == "failed"
    status = sh("kreisnetz status", exits=(1,))
    assert "recover" in status and "systemctl start" not in status, status
