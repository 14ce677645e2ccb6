"""Verifies a signed catalog with third-party libraries.

    verify_catalog.py HEAD LEAVES INCEPTION

Each argument is a file as the control API serves it (`/v1/publishers/COUNTY/head`, `leaves`, `inception`). The head is checked as in
verify_proof.py, the Merkle root of RFC 9162 by hashlib. Prints what was found; exits with 1 if anything is invalid.
"""

import hashlib
import sys

import cbor2

sys.dont_write_bytecode = True
import verify_proof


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
    claims, _ = verify_proof.head(head, inception)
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
