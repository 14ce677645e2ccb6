#!/usr/bin/env python3
"""An SMTP relay that requires STARTTLS and a login, and refuses mailboxes that begin with "gone".

Usage: smtp_relay.py FOLDER PORT [ntlm]

Writes its certificate authority to FOLDER/ca.pem, prints "ready", and appends each message to
FOLDER/mail.jsonl, as parsed by the email package. Exits when stdin is closed. A FOLDER/relay.pem
that exists is used as the key and certificate. With `ntlm`, no other login is offered.
"""

import datetime
import email
import email.policy
import json
import logging
import ssl
import sys
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

# aiosmtpd logs a traceback for each client that rejects the certificate.
logging.disable()
folder, port = Path(sys.argv[1]), int(sys.argv[2])


def create_certificates():
    ca_key, key = ec.generate_private_key(ec.SECP256R1()), ec.generate_private_key(ec.SECP256R1())
    now, day = datetime.datetime.now(datetime.timezone.utc), datetime.timedelta(days=1)

    def issue(name, key, extension):
        issuer, subject = x509.Name.from_rfc4514_string("CN=County CA"), x509.Name.from_rfc4514_string(f"CN={name}")
        builder = x509.CertificateBuilder(issuer, subject, key.public_key(), x509.random_serial_number(), now - day, now + day)
        return builder.add_extension(extension, False).sign(ca_key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)

    (folder / "ca.pem").write_bytes(issue("County CA", ca_key, x509.BasicConstraints(True, None)))
    secret = key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    (folder / "relay.pem").write_bytes(secret + issue("relay", key, x509.SubjectAlternativeName([x509.DNSName("localhost")])))


class Handler:
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("gone"):
            return "550 5.1.1 No such mailbox"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        record = {
            "recipients": envelope.rcpt_tos,
            "headers": sorted(message.keys()),
            "subject": message["Subject"],
            "body": message.get_content().replace("\r\n", "\n"),
        }
        with (folder / "mail.jsonl").open("a") as log:
            log.write(json.dumps(record) + "\n")
        return "250 OK"


class NtlmHandler(Handler):
    async def auth_NTLM(self, server, args):
        return AuthResult(success=False)


def authenticate(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b"node", b"se:cret"), handled=False)


if not (folder / "relay.pem").exists():
    create_certificates()
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(folder / "relay.pem")
options = dict(tls_context=context, require_starttls=True, auth_required=True, authenticator=authenticate)
is_ntlm = sys.argv[3:] == ["ntlm"]
options["auth_exclude_mechanism"] = ["PLAIN", "LOGIN"] if is_ntlm else []
Controller(NtlmHandler() if is_ntlm else Handler(), hostname="127.0.0.1", port=port, server_hostname="localhost", ready_timeout=400, **options).start()
print("ready", flush=True)
sys.stdin.read()
