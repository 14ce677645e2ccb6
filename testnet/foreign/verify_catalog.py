"""Verifies a signed catalog with third-party libraries.

    verify_catalog.py HEAD LEAVES INCEPTION

Each argument is a file as the control API serves it (`/v1/publishers/COUNTY/head`, `leaves`, `inception`). The head is checked by
python-cwt, the signatures of the inception and the delegation by cryptography, the encoding by cbor2, and the Merkle root of RFC 9162 by hashlib.
Prints what was found; exits with 1 if anything is invalid.
"""

import hashlib
import sys

import cbor2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from cwt import COSE, COSEKey

HEAD_AAD = b"kreisnetz/head/1"
INCEPTION_AAD = b"kreisnetz/inception/1"
DELEGATION_AAD = b"kreisnetz/delegation/1"


class Refused(Exception):
    pass


def require(holds, what):
    if not holds:
        raise Refused(what)


def sha256(data):
    return hashlib.sha256(data).digest()


def loads(data, what):
    """Decodes bytes, which must round-trip through an independent encoder."""
    value = cbor2.loads(data)
    require(cbor2.dumps(value, canonical=True) == data, f"another encoder gives other bytes for {what}")
    return value


def signers(signed, aad):
    """Returns the payload of a COSE_Sign and the keys whose signatures are all valid."""
    tagged = loads(signed, "a COSE_Sign")
    require(tagged.tag == 98 and len(tagged.value) == 4, "not a COSE_Sign")
    protected, unprotected, payload, signatures = tagged.value
    require(protected == b"" and unprotected == {}, "unexpected headers")
    keys = []
    for header, none, signature in signatures:
        require(none == {}, "an unprotected header")
        if not header.startswith(b"\xa2\x01\x32\x04"):
            continue  # a signature of another algorithm
        fields = loads(header, "a signer's header")
        structure = cbor2.dumps(["Signature", protected, header, aad, payload], canonical=True)
        Ed25519PublicKey.from_public_bytes(fields[4]).verify(signature, structure)
        keys.append(fields[4])
    require(keys == sorted(set(keys)), "signers twice or out of order")
    return loads(payload, "a payload"), keys


def identity(signed, network):
    """Returns the payload of a valid inception."""
    inception, keys = signers(signed, INCEPTION_AAD)
    require(inception["v"] == 1 and inception["network"] == network, "an inception of another version or network")
    require(keys == inception["keys"], "not signed by exactly the root keys")
    require(5 >= len(keys) >= inception["threshold"] > len(keys) // 2, "a threshold that is no majority")
    return inception


def delegated(signed, inception):
    """Returns the payload of a delegation that the root keys and its signing key signed."""
    delegation, keys = signers(signed, DELEGATION_AAD)
    require(delegation["v"] == 1 and delegation["epoch"] >= 1, "a delegation of another version, or of epoch 0")
    others = [key for key in keys if key not in inception["keys"]]
    require(others == [delegation["signer"]] and len(keys) == inception["threshold"] + 1, "not signed by the root keys and the signing key")
    return delegation


def verify_head(data, signed_inception):
    """Returns the payload of a valid head."""
    tagged = loads(data, "a head")
    require(tagged.tag == 18 and tagged.value[0] == b"\xa1\x01\x32" and tagged.value[1] == {}, "not the one form of a head")
    payload = tagged.value[2]
    claims = loads(payload, "a head's payload")
    require(claims["v"] == 2, "a head of another version")
    require(("prev" in claims) == (claims["seq"] > 1), "a head whose prev does not fit its number")
    require(0 <= claims["purge_floor"] < claims["seq"] and claims["count"] <= 10_000 and claims["bytes"] <= 8 << 20, "a head out of bounds")
    inception = identity(signed_inception, claims["network"])
    delegation = delegated(claims["delegation"], inception)
    require(claims["publisher"] == delegation["publisher"] == sha256(signed_inception), "a head of another county")
    require(claims["epoch"] == delegation["epoch"], "a head of another epoch than its delegation")
    key = COSEKey.new({1: 1, 2: b"signer", 3: -19, -1: 6, -2: delegation["signer"]})
    verified = COSE.new(alg_auto_inclusion=False, kid_auto_inclusion=False, verify_kid=False).decode(data, key, external_aad=HEAD_AAD)
    require(verified == payload, "the payload is another one")
    return claims


def fail(what):
    print(f"refused: {what}")
    sys.exit(1)


def canonical(value):
    return cbor2.dumps(value, canonical=True)


def merkle_root(leaves):
    """The definition of RFC 9162, section 2.1.1."""
    if not leaves:
        return hashlib.sha256(b"").digest()
    if len(leaves) == 1:
        return hashlib.sha256(b"\x00" + leaves[0]).digest()
    split = 1
    while split * 2 < len(leaves):
        split *= 2
    return hashlib.sha256(b"\x01" + merkle_root(leaves[:split]) + merkle_root(leaves[split:])).digest()


def verify(head, leaves, inception):
    claims = verify_head(head, inception)
    encoded = [canonical(leaf) for leaf in cbor2.loads(leaves)]
    if canonical(cbor2.loads(leaves)) != leaves:
        fail("another encoder gives other leaves")
    slugs = [leaf[0] for leaf in cbor2.loads(leaves)]
    if slugs != sorted(set(slugs)):
        fail("the leaves are not sorted and unique")
    if merkle_root(encoded) != claims["root"] or len(encoded) != claims["count"]:
        fail("the leaves do not give the root of the head")
    return claims


def main():
    head, leaves, inception = (open(name, "rb").read() for name in sys.argv[1:4])
    try:
        claims = verify(head, leaves, inception)
    except Exception as error:  # any library error counts as a rejection
        fail(f"{type(error).__name__}: {error}")
    print(f"verified: seq {claims['seq']}, {claims['count']} leaves, root {claims['root'].hex()}")


if __name__ == "__main__":
    main()
