"""Prerequisites and postconditions for the sections of the manual."""

import time
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import centre
from county import FOUNDERS, HOST, founder
from manual import REPOSITORY
from service import pid, restart
from shell import ANSWERS, ASKS_COUNTY, expect, sh, sheet

HOME = "/var/lib/kreisnetz"
CURL = "curl --silent --show-error --include"
BY_HEADING = {}

def section(*headings):
    return lambda function: BY_HEADING.update(dict.fromkeys(headings, function))

def publishes():
    """Checks that another county receives this node's next publication."""
    title = f"Portal {time.monotonic_ns() % 10000}"
    sh(f"""sed -i 's/^title = .*/title = "{title}"/' kuubu.toml""")
    expect("success", "kreisnetz publish kuubu.toml --yes; echo success")
    expect(title, f"{founder('celle')} show uelzen/kuubu")

@contextmanager
def settings_put_back():
    settings = Path(HOME, "config.toml")
    before = settings.read_text()
    try:
        yield
    finally:
        settings.write_text(before)
        restart()

@contextmanager
def nginx(locations):
    Path("/etc/nginx/conf.d/public.conf").write_text(f"server {{ listen 8080; {locations} }}")
    sh("systemctl start nginx")
    try:
        yield "http://127.0.0.1:8080"
    finally:
        sh("systemctl stop nginx; rm /etc/nginx/conf.d/public.conf")

@section("Installing")
def installing(text):
    start = time.monotonic()
    assert "[Y/n]" not in text.run(until="apt install")
    # As at a reboot before `init`.
    sh("systemctl is-enabled kreisnetz; systemctl start kreisnetz; ! systemctl is-active kreisnetz kreisnetz-backup.timer")
    sh("""mkdir /etc/kreisnetz/conf.d; echo 'network.private_ranges = ["127.0.0.0/8"]' >/etc/kreisnetz/conf.d/trial.toml""")
    assert "sudo systemctl start kreisnetz" in text.run()
    expect("kuubu", "kreisnetz search ehrenamt")
    print(f"  {time.monotonic() - start:.1f} s from apt to the first hit from another county (the aim is 30 s)")

@section("Joining the network")
def joining(text):
    text.run()
    for name in FOUNDERS:
        expect("success", f"{founder(name)} vouch uelzen; echo success")
    sh(f"cp -r /srv/celle/kuubu* .")
    publishes()

@section("Users, files and settings", "Network")
def settings(text):
    Path("proxy.txt").write_text("name:password\n")
    with settings_put_back():
        text.run()
        restart()

@section("Being reachable")
def reachable(text):
    with settings_put_back(), nginx(text.nginx) as address:
        text.run()
        restart()
        expect("12D3", f"{CURL} {address}/kreisnetz/1")

@section("Monitoring")
def monitoring(text):
    sh("mkdir -p /usr/lib/check_mk_agent/local")
    text.run()
    restart()
    expect("peers=", "/usr/lib/check_mk_agent/local/kreisnetz")
    for metric in sh(r"grep -o 'kreisnetz_\w*' /usr/share/kreisnetz/alerts.yml").split():
        expect(f"# TYPE {metric} ", f"{CURL} http://127.0.0.1:8481/metrics")

@section("Backup")
def backup(text):
    text.run(FILE="$(sudo find /srv/backup -type f)")

@section("The signing key as a credential")
def credential(text):
    text.run(until="shred")
    publishes()
    text.run()
    publishes()

@section("Cloned machines")
def cloned(text):
    text.run()
    assert pid() == 0
    sh("systemctl enable --now kreisnetz kreisnetz-backup.timer")

@section("Upgrade")
def upgrade(text):
    """The same program under a higher version."""
    sh("""
        dpkg-deb --raw-extract kreisnetz_*.deb new
        sed -i 's/^Version: .*/&+next/' new/DEBIAN/control; dpkg-deb -Znone --build new NEW.deb
    """)
    before = pid()
    text.run()
    assert pid() != before
    publishes()

@section("Several counties on one machine")
def several_counties(text):
    with patch.dict(ANSWERS, {ASKS_COUNTY: "Harburg"}), patch.dict(sheet):
        assert "sudo systemctl start kreisnetz@harburg" in text.run(until="init")
    assert "kreisnetz@harburg" in text.run(until="status")
    text.run()
    centre.run()

@section("Everyday work")
def everyday(text):
    text.commands.remove("sudo kreisnetz new asset")  # It would wait in the editor.
    sh("sed '/^files = /,/^]/d' kuubu.toml >termine.toml; kreisnetz publish termine.toml --yes")
    text.run(SLUG="termine", CODE="mistake", DIR="/tmp/adopted", FILE="kuubu")
    sh("cd /tmp/adopted; sha256sum --check SHA256SUMS")

@section("Importing your inventory")
def inventory(text):
    sh(f"install -m 644 {REPOSITORY}/crates/authoring/src/tests/cases/libreoffice.xlsx software.xlsx")
    sh("kreisnetz adopt https://aktenplan.example.org --title Aktenplan --yes")
    text.run(NAME="aktenplan")

@section("Which uses are one product")
def similar(text):
    text.run(COUNTY="uelzen", WORDS="ehrenamt")

@section("Questions")
def questions(text):
    sh("kreisnetz new request --title Kalender >kalender.toml; kreisnetz publish kalender.toml --yes")
    text.commands.clear()

@section("nginx", "Apache")
def web_server(text):
    edit = f"https://{HOST}/edit/ -H 'Remote-User: landrat'"
    try:
        text.run()
        expect("kuubu", f"{CURL} --fail --location 'https://{HOST}/entries?q=ehrenamt'")
        expect("HTTP/1.1 401", f"{CURL} {edit}")
        expect("m.muster", f"{CURL} --fail {edit} --user m.muster:geheim", seconds=0)
        sh("systemctl stop kreisnetz")
        expect(Path("/usr/share/kreisnetz/stopped.html").read_text().strip(), f"{CURL} https://{HOST}/")
    finally:
        sh("systemctl stop nginx apache2; rm -f /etc/nginx/conf.d/kreisnetz.conf; systemctl start kreisnetz")

@section("Editing in the browser")
def editing(text):
    link = next(word for word in text.run(until="--edit").split() if word.startswith("http://127.0.0.1:"))
    sh(f"curl --silent --fail --location --cookie '' {link} | grep --quiet /edit/new/asset")
    sh(f"! curl --silent --fail {link}")
    text.run()

@section("A public page")
def public_page(text):
    with settings_put_back(), nginx(text.nginx) as address:
        text.run()
        for path, status in ("", 200), ("sitemap.xml", 200), ("status", 404):
            expect(f"HTTP/1.1 {status}", f"{CURL} {address}/katalog/{path}")

@section("Without a network")
def bundles(text):
    text.run(until="import")
    sh("install -m 644 /tmp/kreise.bundle /var/www/html")
    tls = "listen 443 ssl; ssl_certificate /etc/ssl/certs/kreisnetz.pem; ssl_certificate_key /etc/ssl/private/kreisnetz.key;"
    with nginx(f"{tls} root /var/www/html;"):
        text.run(URL=f"https://{HOST}/kreise.bundle")

@section("Data portals and other catalogs")
def portals(text):
    text.run()
    with nginx(text.nginx) as address:
        for path, status in ("dcat/catalog.ttl", 200), ("status", 404):
            expect(f"HTTP/1.1 {status}", f"{CURL} {address}/{path}")

@contextmanager
def home_put_back():
    """For sections that create a second Uelzen."""
    sh(f"systemctl stop kreisnetz; cp -a {HOME} {HOME}.aside")
    try:
        with patch.dict(sheet):
            yield
    finally:
        sh(f"systemctl stop kreisnetz; rm -rf {HOME} {HOME}.old /run/recovery; mv {HOME}.aside {HOME}")
        restart()

@section("The recovery sheet")
def sheet_in_a_file(text):
    with home_put_back():
        sh(f"rm -r {HOME}")
        text.run()
        assert sh(f"find {HOME} ! -user kreisnetz") == ""
        expect("Uelzen", "kreisnetz recover --sheet /run/recovery/sheet.html --offline --dry-run", seconds=0)

@section("The machine is lost")
def machine_lost(text):
    sh("""
        install -d -o kreisnetz /tmp/carried; kreisnetz backup create /tmp/carried
        cp -r /etc/kreisnetz/{conf.d,charter.cbor} /root
        dpkg --purge kreisnetz; dpkg --install kreisnetz_*.deb; mv /root/{conf.d,charter.cbor} /etc/kreisnetz
    """)
    text.run(until="start", FILE=sh("find /tmp/carried -type f"))
    publishes()
    sh("systemctl stop kreisnetz")
    text.run(**{"http://proxy.intern:3128": "none", "10.0.0.0/8": "127.0.0.0/8"})
    restart()
    expect("celle/kuubu", "kreisnetz search ehrenamt")
    publishes()

@section("Status reports a foreign head")
def foreign_head(text):
    sh(f"systemctl stop kreisnetz; cp -a {HOME} {HOME}.snapshot")
    restart()
    publishes()
    sh(f"systemctl stop kreisnetz; rm -r {HOME}; mv {HOME}.snapshot {HOME}")
    restart()
    expect("Heads signed elsewhere", "kreisnetz status")
    assert "Acknowledged" in text.run()
    publishes()

@section("The charter")
def charter(text):
    assert "Celle" in text.run(FILE="/etc/kreisnetz/charter.cbor")

@section("If the thief erased entries")
def erased_entries(text):
    # This needs a theft. The process test `recovery` in crates/cli runs these commands.
    text.commands.clear()

@section("A damaged store", "The key is stolen")
def still_publishes(text):
    text.run()
    publishes()

@section("Removing")
def removing(text):
    sh("""
        systemctl start kreisnetz-backup; kreisnetz-instance add leer
        kreisnetz --home @leer --yes init --county leer --contact it@leer.example --sheet /run/sheet-leer/sheet.txt
        systemctl start kreisnetz@leer; pgrep --uid kreisnetz-leer
    """)
    text.run(until="remove")
    sh("pgrep --uid kreisnetz-leer", exits=(1,))
    sh(f"ls {HOME}/store.redb /etc/kreisnetz/config.toml; ! pgrep --uid kreisnetz")
    output = text.run()
    assert f"Deleting {HOME}" in output and "Keeping /var/backups/kreisnetz" in output, output
    left = sh("""
        systemctl list-units --all --no-legend 'kreisnetz*'
        find /etc/systemd /etc/tmpfiles.d /lib/systemd /var/lib/systemd /usr/share -name 'kreisnetz*'
        find /var/lib /run -maxdepth 1 -name 'kreisnetz*'
        find /etc /var /run/kreisnetz* -path /etc/kreisnetz -print -o -user kreisnetz -prune -print 2>/dev/null || true
    """)
    assert left == "/var/backups/kreisnetz", left
