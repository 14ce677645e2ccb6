"""Prerequisites and postconditions for the sections of the manual."""

import json
import re
import time
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch
from urllib.parse import urljoin
from zipfile import ZipFile

import centre
import updating
from county import FOUNDERS, HOST, INTRANET, OUTSIDE, founder, invitation
from manual import REPOSITORY
from service import pid, restart
from shell import ADMIN, ANSWERS, ASKS_COUNTY, expect, sh, sheet, type_in

HOME = "/var/lib/kreisnetz"
SITE = "/var/www/kreisnetz-site"
STAFF = f"https://{INTRANET}:8443"
CURL = "curl --silent --show-error --include"
BY_HEADING = {}

def section(*headings):
    return lambda function: BY_HEADING.update(dict.fromkeys(headings, function))

def publishes():
    """Checks that another county receives this node's next publication."""
    title = f"Portal {time.monotonic_ns() % 10000}"
    sh(f"""sed -i 's/^title = .*/title = "{title}"/' heidehelfer.toml""")
    expect("success", "kreisnetz publish heidehelfer.toml --yes; echo success")
    expect(title, f"{founder('celle')} show uelzen/heidehelfer")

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

@contextmanager
def shipped_nginx(enabled_line):
    """Runs the shipped configuration, with one of its optional lines."""
    sh(f"sed '/#location.*{enabled_line}/s/#//' /usr/share/kreisnetz/nginx.conf >/etc/nginx/conf.d/public.conf; systemctl start nginx")
    try:
        yield f"https://{HOST}"
    finally:
        sh("systemctl stop nginx; rm /etc/nginx/conf.d/public.conf")

def write_document():
    sh(f"echo %PDF-1.4 >konzept.pdf; chmod 600 konzept.pdf; chown {ADMIN} konzept.pdf")

@section("Sharing a document")
def sharing(text):
    write_document()
    text.run()
    expect("Konzept", f"{founder('celle')} show uelzen/konzept")

@section("Private content")
def private_content(text):
    body = '<w:{0} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:{1}><w:p><w:r><w:t>Konzept</w:t></w:r></w:p></w:{1}></w:{0}>'
    with ZipFile("entwurf.docx", "w") as document:
        document.writestr("[Content_Types].xml", "<Types/>")
        document.writestr("word/document.xml", body.format("document", "body"))
        document.writestr("word/comments.xml", body.format("comments", "comment"))
    assert "comments:entwurf.docx" in sh("kreisnetz publish entwurf.docx --licence CC0-1.0 --yes", exits=(7,))
    text.run(konzept="entwurf")

@section("Sharing software")
def software(text):
    sh(f"mkdir -p programm/target; cd programm; echo 'print(1)' >main.py; echo Paket >target/heidehelfer.jar; chown -R {ADMIN} .")
    answers = "--type software --title Programm --summary 'Zählt bis eins.' --licence MIT --yes --no-input"
    text.commands[:] = [f"cd programm; {command} {answers}" for command in text.commands]
    text.run()
    expect("heidehelfer.jar", f"{founder('celle')} show uelzen/programm")

@section("Choosing the release on offer")
def choosing(text):
    answers = "--title Merkzettel --licence none --yes"
    for version in "1.9.0", "2.0.0":
        sh(f"echo {version} >merkzettel.txt; kreisnetz publish merkzettel.txt --version {version} {answers}")
    text.run(heidehelfer="merkzettel")
    assert json.loads(sh("kreisnetz show uelzen/merkzettel --json"))["data"]["version"] == "1.9.0"

@section("The first ten minutes")
def alone(text):
    assert len(text.commands) <= 5
    write_document()
    start = time.monotonic()
    output = text.run(until="apt install")
    assert "[Y/n]" not in output and all(command in output for command in text.commands), output
    # As at a reboot before `init`.
    sh("systemctl is-enabled kreisnetz; systemctl start kreisnetz; ! systemctl is-active kreisnetz kreisnetz-backup.timer")
    text.run()
    print(f"  {time.monotonic() - start:.1f} s from apt to the exported site")
    expect("Uelzen", f"{CURL} --fail http://127.0.0.1:8480/", seconds=0)
    assert json.loads(sh("kreisnetz search Ehrenamt --json"))["data"]["items"]
    with nginx(f"location /some/path/ {{ alias {SITE}/; }}") as address:
        front = f"{address}/some/path/"
        page = sh(f"{CURL} --fail {front}")
        assert "Uelzen" in page
        links = {link for link in re.findall(r'(?:href|src)="([^"#]+)', page) if ":" not in link}
        assert links
        expect("%PDF", f"{CURL} --fail {front}entries/uelzen/konzept/files/konzept.pdf", seconds=0)
        for link in {*links, "catalogs.bin"}:
            assert urljoin(front, link).startswith(front), link
            sh(f"{CURL} --fail --output /dev/null '{urljoin(front, link)}'")

@section("Joining a network")
def joining(text):
    sh(f"dpkg --purge kreisnetz; dpkg --install kreisnetz_*.deb; mkdir /etc/kreisnetz/conf.d")
    sh("""echo 'network.private_ranges = ["127.0.0.0/8"]' >/etc/kreisnetz/conf.d/trial.toml""")
    text.commands[:0] = [f"sudo {command}" for command in text.recipe]
    text.run(INVITATION=invitation())
    expect("heidehelfer", "kreisnetz search ehrenamt")
    for name in FOUNDERS:
        expect("success", f"{founder(name)} vouch uelzen; echo success")
    sh("cp -r /srv/celle/heidehelfer* .")
    publishes()

@section("Users, files and settings", "Firewall and proxy")
def settings(text):
    with settings_put_back():
        text.run()
        restart()

@section("Being reachable")
def reachable(text):
    with settings_put_back():
        text.run()
        restart()
        expect("12D3", f"{CURL} http://127.0.0.1:4481/kreisnetz/1")

@section("Mail")
def mail(text):
    """There is no relay here. The process tests in testnet/e2e deliver mail."""
    with settings_put_back():
        text.run(until="restart")
        assert "the mail server is unreachable" in sh(text.commands.pop(), exits=(1, 3))

@section("Monitoring")
def monitoring(text):
    sh("mkdir -p /usr/lib/check_mk_agent/local")
    text.run()
    restart()
    expect("peers=", "/usr/lib/check_mk_agent/local/kreisnetz")
    # A private copy must not hide that the machine's node is down.
    user = f"runuser -u {ADMIN} -- kreisnetz"
    sh(f"{user} --home ~{ADMIN}/.local/share/kreisnetz connect {invitation()} --yes; systemctl stop kreisnetz")
    assert "OK" not in sh(f"{user} status --format nagios", exits=(1, 2, 3))
    sh(f"rm -r ~{ADMIN}/.local/share/kreisnetz")
    restart()
    for metric in sh(r"grep -o 'kreisnetz_\w*' /usr/share/kreisnetz/alerts.yml").split():
        # OpenMetrics declares a counter without the suffix of its sample.
        expect(f"# TYPE {metric.removesuffix('_total')} ", f"{CURL} http://127.0.0.1:8481/metrics")

@section("Encrypting the signing key")
def credential(text):
    text.run(until="shred")
    publishes()
    text.run()
    publishes()

@section("Moving")
def moving(text):
    text.run(until="tar -C / -cz")
    assert pid() == 0 and sh("stat -c %a move.tar.gz") == "600"
    sh("dpkg --purge kreisnetz; dpkg --install kreisnetz_*.deb")
    text.run()
    publishes()
    assert "foreign_heads=0" in sh("kreisnetz status --format nagios", exits=(0, 1))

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
        assert "Next: sudo kreisnetz --home @harburg status" in text.run(until=" init", INVITATION=invitation())
    sh("systemctl is-active kreisnetz@harburg")
    assert "harburg" in text.run(until="status").lower()
    text.run()
    centre.run()

@section("Commands for publishing")
def publishing(text):
    text.commands.remove("sudo kreisnetz new asset")  # It would wait in the editor.
    sh("sed '/^files = /,/^]/d' /srv/celle/heidehelfer.toml >termine.toml; kreisnetz publish termine.toml --yes")
    sh("echo 'Vereine melden ihre Termine bis zum Monatsende.' >merkblatt.txt")
    text.run(PATH="merkblatt.txt", SLUG="termine", CODE="mistake")

@section("Commands for finding and adopting")
def finding(text):
    text.run(DIR="/tmp/adopted")
    sh("find /tmp/adopted -type f | grep .")

@section("Solutions from outside the network")
def outside(text):
    sh("kreisnetz publish --starter --yes")
    text.run()

@section("What counties use for a task")
def tasks(text):
    sh("kreisnetz publish --starter --yes")
    sh("kreisnetz adopt verzeichnis-dorffunk --stage operation --task terminvergabe --yes")
    text.run(TASK="terminvergabe")

@section("A folder of the web server")
def web_folder(text):
    updating.follow_releases("/srv/example", updating.example_program(), "config.ini")

@section("When something that you have is recalled")
def recalled(text):
    maker = founder("coesfeld")
    for version in "1.0", "1.1":
        sh(f"echo {version} >/srv/coesfeld/plan.txt; {maker} publish /srv/coesfeld/plan.txt --title Plan --version {version} --licence none")
    expect("1.1", "kreisnetz show coesfeld/plan --versions")
    type_in("sudo kreisnetz download coesfeld/plan@1.0 --to /tmp/plan")
    sh(f"{maker} recall plan@1.0 --reason Veraltet")
    expect("Veraltet", "kreisnetz inbox")
    text.commands[:] = [line.replace("/srv/heidehelfer", "/tmp/plan").replace("uelzen/heidehelfer", "coesfeld/plan") for line in text.commands]
    text.run()
    assert sh("cat /tmp/plan/plan.txt") == "1.1"

@section("Questions")
def questions(text):
    # The sections before have used up the ten announcements that a node accepts in a row. A human is slower.
    sh(f"systemctl restart {' '.join(FOUNDERS)} kreisnetz")
    sh("ln -s /bin/true /usr/bin/vi")  # An administrator who leaves the text as it is.
    text.run(until="request", TITLE="Kalender", TASK="terminvergabe")
    expect("Kalender", f"{founder('celle')} show uelzen/frage-$(date +%F)")
    text.commands.clear()  # An answer would wait in the editor.

@contextmanager
def forwarder():
    """Passes TCP on to port 443 from a private address, as a load balancer or source NAT does."""
    sh(f"systemd-run --unit forwarder systemd-socket-activate --listen {OUTSIDE}:4443 /lib/systemd/systemd-socket-proxyd 127.0.0.1:443")
    try:
        yield f"--interface {OUTSIDE} --connect-to :443:{OUTSIDE}:4443"
    finally:
        sh("systemctl stop forwarder")

@section("nginx", "Apache")
def web_server(text):
    try:
        sh("kreisnetz config set network.https_listen 127.0.0.1:4481; systemctl restart kreisnetz")
        text.run()
        expect("12D3", f"{CURL} --fail --interface {OUTSIDE} https://{HOST}/kreisnetz/1")
        for url in f"{HOST}/", f"{HOST}/edit/", f"{HOST}/kreisnetz/../entries", f"{INTRANET}:8443/":
            expect("HTTP/1.1 403", f"{CURL} --path-as-is --interface {OUTSIDE} https://{url}", seconds=0)
        with forwarder() as forwarded:
            expect("12D3", f"{CURL} --fail {forwarded} https://{HOST}/kreisnetz/1")
            expect("HTTP/1.1 403", f"{CURL} {forwarded} https://{INTRANET}/", seconds=0)
        expect("HTTP/1.1 403", f"{CURL} https://{HOST}/", seconds=0)
        expect("heidehelfer", f"{CURL} --fail --location '{STAFF}/entries?q=ehrenamt'")
        sh("systemctl stop kreisnetz")
        expect(Path("/usr/share/kreisnetz/stopped.html").read_text().strip(), f"{CURL} {STAFF}/")
    finally:
        sh("systemctl stop nginx apache2; rm -f /etc/nginx/conf.d/kreisnetz.conf; kreisnetz config unset network.https_listen; systemctl restart kreisnetz")

@section("Editing in the browser")
def editing(text):
    text.run(until="restart")
    edit = f"{STAFF}/edit/ -H 'Remote-User: landrat'"
    sh("cp /usr/share/kreisnetz/nginx.conf /etc/nginx/conf.d/kreisnetz.conf")
    for server in "nginx", "apache2":
        try:
            sh(f"systemctl start {server}")
            expect("HTTP/1.1 401", f"{CURL} {edit}")
            expect("m.muster", f"{CURL} --fail {edit} --user m.muster:geheim")
            expect(f"301 {STAFF}/edit/", f"{CURL} --write-out '%{{http_code}} %{{redirect_url}}' {STAFF}/edit", seconds=0)
            # A form is accepted only if its origin has the port, and the redirect keeps that port.
            proposal = f"{INTRANET}:8443/edit/proposals/0123456789abcdef"
            form = """--user m.muster:geheim --form-string '_action={"type":"new","kind":"asset"}' --form _kind=asset"""
            post = f"{CURL} {form} --write-out '%{{http_code}} %{{redirect_url}}' https://{proposal}/form"
            expect(f"303 https://m.muster:geheim@{proposal}", f"{post} --header 'Origin: {STAFF}'", seconds=0)
            expect("HTTP/1.1 403", f"{post} --header 'Origin: https://{INTRANET}'", seconds=0)
        finally:
            sh(f"systemctl stop {server}; rm -f /etc/nginx/conf.d/kreisnetz.conf")

    link = next(word for word in text.run(until="--edit").split() if word.startswith("http://127.0.0.1:"))
    sh(f"curl --silent --fail --location --cookie '' {link} | grep --quiet /edit/new/asset")
    sh(f"! curl --silent --fail {link}")
    text.run()

@section("A static site")
def static_site(text):
    sh(f"mkdir -p {SITE}; echo kept >{SITE}/other.txt")
    text.run()
    with shipped_nginx("alias") as address:
        expect("https://www.kreis.example/impressum", f"{CURL} {address}/katalog/", seconds=0)
        expect("kept", f"{CURL} {address}/katalog/other.txt", seconds=0)
        reader = "kreisnetz --home /srv/reader"
        sh(f"{reader} connect {address}/katalog/ --yes")
        expect("celle/heidehelfer", f"{reader} search ehrenamt", seconds=0)

@section("A live page")
def public_page(text):
    with shipped_nginx("proxy_pass") as address:
        sh("sed -i s/:8482/:8582/ /etc/nginx/conf.d/public.conf; systemctl reload nginx")
        text.run(INVITATION=invitation())
        expect("celle/heidehelfer", f"{CURL} {address}/katalog/entries")
        expect("Disallow: /katalog/compare", f"{CURL} {address}/robots.txt", seconds=0)
        sh("! ls /var/lib/kreisnetz@portal/keys/*; systemctl start kreisnetz-backup@portal")
        for path, status in ("", 200), ("join", 200), ("sitemap.xml", 200), ("status", 404):
            expect(f"HTTP/1.1 {status}", f"{CURL} {address}/katalog/{path}")
    sh("kreisnetz-instance remove portal")

@section("Without a network")
def bundles(text):
    text.commands.remove("kreisnetz connect FILE")  # For a machine without a node.
    text.run(until="import")
    sh("install -m 644 /tmp/kreise.bundle /var/www/html")
    tls = "listen 443 ssl; ssl_certificate /etc/ssl/certs/kreisnetz.pem; ssl_certificate_key /etc/ssl/private/kreisnetz.key;"
    with nginx(f"{tls} root /var/www/html;"):
        text.run(URL=f"https://{HOST}/kreise.bundle")

@section("The recovery sheet")
def sheet_in_a_file(text):
    """Creates a second Uelzen for a moment."""
    sh(f"systemctl stop kreisnetz; mv {HOME} {HOME}.aside; systemd-tmpfiles --create kreisnetz.conf")
    try:
        type_in("sudo kreisnetz init --found --sheet blatt.html")
        assert sh("systemctl stop kreisnetz; stat -c '%U %a' blatt.html") == f"{ADMIN} 600"
        assert sh(f"find {HOME} ! -user kreisnetz") == ""
        expect("Uelzen", "kreisnetz recover --sheet blatt.html --offline --dry-run", seconds=0)
    finally:
        sh(f"systemctl stop kreisnetz; rm -rf {HOME} blatt.html; mv {HOME}.aside {HOME}")
        restart()

@section("The machine is lost")
def machine_lost(text):
    def lose():
        sh("cp -a /etc/kreisnetz /root/etc; dpkg --purge kreisnetz; dpkg --install kreisnetz_*.deb; cp -a /root/etc/. /etc/kreisnetz; rm -r /root/etc")

    sh(f"install -d -m 700 /tmp/carried; kreisnetz backup create /tmp/carried; chown -R {ADMIN} /tmp/carried")
    backup = sh("find /tmp/carried -type f")
    without_backup = [f"sudo kreisnetz connect {invitation()}", *text.commands[1:3]]
    lose()
    text.run(FILE=backup)
    publishes()
    lose()
    text.commands += without_backup
    text.run()
    expect("celle/heidehelfer", "kreisnetz search ehrenamt")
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
    # The snapshot does not know what the file was last based on, so `publish` advises this.
    sh("kreisnetz edit heidehelfer >heidehelfer.toml")
    publishes()

@section("For trustees")
def charter(text):
    text.run()
    assert "Celle" in type_in("sudo kreisnetz charter show")

@section("The key is stolen")
def still_publishes(text):
    text.run()
    publishes()

@section("Leaving")
def leaving(text):
    text.run()
    sh(f"! test -e {HOME}/keys/signing.key")
    type_in("sudo kreisnetz recover")
    sh("systemctl enable --now kreisnetz")
    publishes()

@section("Removing")
def removing(text):
    sh("""
        systemctl start kreisnetz-backup; kreisnetz-instance add leer
        kreisnetz --home @leer --yes init --found --county leer --contact it@leer.example --sheet /root/sheet-leer.txt
        pgrep --uid kreisnetz-leer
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
    assert {*left.split()} - {SITE} == {"/var/backups/kreisnetz"}, left
