"""Sets up the manual's prerequisites: an administrator, a certificate, and a network of three counties."""

from manual import REPOSITORY
from shell import ADMIN, expect, sh

HOST = "kreisnetz.kreis.example"
INTRANET = "kreisnetz.intern.example"
# A name and an address that nodes take for public. The container has no network, so nothing leaves it.
PUBLIC = "kreisnetz.landkreis-uelzen.de"
OUTSIDE = "84.200.69.80"
FOUNDERS = {"coesfeld": 5001, "celle": 5002, "goslar": 5003}

def founder(name):
    return f"/srv/unpacked/usr/bin/kreisnetz --home /srv/{name}/home --yes"

def invitation():
    return sh(f"{founder('celle')} invite 2>/dev/null")

def prepare():
    sh(f"""
        useradd --create-home {ADMIN}; chown {ADMIN} .
        echo '{ADMIN} ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={HOST} -addext subjectAltName=DNS:{HOST},DNS:{INTRANET},DNS:{PUBLIC} -addext basicConstraints=CA:FALSE \
            -keyout /etc/ssl/private/kreisnetz.key -out /etc/ssl/certs/kreisnetz.pem
        cp /etc/ssl/certs/kreisnetz.pem /usr/local/share/ca-certificates/county.crt; update-ca-certificates
        ip address add {OUTSIDE}/32 dev lo
        dpkg-deb --extract kreisnetz_*.deb /srv/unpacked
    """)
    addresses = ""
    for name, port in FOUNDERS.items():
        sh(f"""
            mkdir -p /srv/{name}
            {founder(name).removesuffix(" --yes")} init --found --county {name} --contact it@{name}.example --sheet /srv/{name}/sheet.txt
            {founder(name)} config set network.listen '["/ip4/127.0.0.1/tcp/{port}"]'
            {founder(name)} config set network.private_ranges '["127.0.0.0/8"]'
            cp -r {REPOSITORY}/testnet/content/uelzen/heidehelfer{{,.toml}} /srv/{name}
            sed -i '1i repository = "https://git.example.org/{name}/heidehelfer"' /srv/{name}/heidehelfer.toml
        """)
        peer = sh(rf"EDITOR=cat {founder(name)} edit node 2>/dev/null | grep -om1 '12D3\w*'")
        addresses += f" --trustee /srv/{name}/home/identity.cbor --address {name}=/ip4/127.0.0.1/tcp/{port}/p2p/{peer}"
    sh(f"{founder('celle')} charter propose {addresses} -o charter.cbor")
    sh(f"{founder('celle')} charter sign charter.cbor --sheet /srv/celle/sheet.txt")
    for name in FOUNDERS:
        sh(f"{founder(name)} charter take charter.cbor; systemd-run --unit {name} --service-type notify {founder(name)} run")

def publish_examples():
    for name in FOUNDERS:
        expect("success", f"{founder(name)} publish /srv/{name}/heidehelfer.toml; echo success")
