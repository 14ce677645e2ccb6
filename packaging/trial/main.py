"""Follows the manual inside the container that `run` has booted."""

import sys
import traceback
from functools import partial

import centre
import county
import first_hour
import manual
import service
from sections import BY_HEADING, HOME
from shell import sh

# All other sections build on these.
INSTALLATION = ["The first ten minutes", "Users, files and settings", "Joining a network"]


def follow(section):
    BY_HEADING.get(section.heading, manual.Section.run)(section)
    assert not section.commands, f"not run: {section.commands}"
    foreign = sh(f"if [ -d {HOME} ]; then find {HOME} /run/kreisnetz /run/kreisnetz-web /var/backups/kreisnetz -ignore_readdir_race ! -user kreisnetz; fi")
    assert not foreign, f"not the service user's: {foreign}"


if sh("systemd-detect-virt --container", exits=None) != "systemd-nspawn":
    sys.exit("This deletes the machine's node. Call packaging/trial/run instead.")

for english, german in [("manual", "handbuch"), ("recovery", "wiederherstellung"), ("trustees", "treuhaender")]:
    assert manual.outline(english) == manual.outline(f"de/{german}"), f"{english} and {german} differ in their sections or commands"

sections = [section for section in manual.sections() if section.commands or section.heading in BY_HEADING]
sections.sort(key=lambda section: section.heading not in INSTALLATION)
steps = [(section.heading, partial(follow, section)) for section in sections]
steps[len(INSTALLATION):len(INSTALLATION)] = [(check.__name__.replace("_", " "), check) for check in service.CHECKS]
steps.insert(0, ("two counties from nothing", first_hour.two_counties_from_nothing))
steps.insert(0, ("Ansible on a fresh host", centre.dry_run_on_a_fresh_host))
if unknown := {*BY_HEADING, *sys.argv[1:]} - {name for name, _ in steps}:
    sys.exit(f"No such sections: {unknown}")

county.prepare()
county.publish_examples()
failed = []
for name, step in steps:
    if sys.argv[1:] and name not in INSTALLATION + sys.argv[1:]:
        continue
    print(name)
    # A human would not restart a service often enough to hit systemd's start limit.
    sh("systemctl reset-failed")
    try:
        step()
    except Exception:
        print("FAILED", traceback.format_exc(), sh("journalctl -u 'kreisnetz*' -p warning -n 5 -o cat", exits=None), sep="\n")
        failed.append(name)
        if name == "Joining a network":
            break
        sh("systemctl start kreisnetz", exits=None)

print(f"Failed: {'; '.join(failed)}" if failed else "Everything passed.")
sys.exit(bool(failed))
