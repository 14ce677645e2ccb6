"""Verifies proof files with third-party libraries.

    verify_proof.py FILE…

Heads are checked by python-cwt, the signatures of inceptions and delegations by cryptography, the encoding by cbor2, digests and the Merkle
paths of RFC 9162 by hashlib. Prints one line per file; exits with 1 if any file is invalid.
"""

import hashlib
import sys

import cbor2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from cwt import COSE, COSEKey

HEAD_AAD = b"kreisnetz/head/1"
INCEPTION_AAD = b"kreisnetz/inception/1"
DELEGATION_AAD = b"kreisnetz/delegation/1"
PROOF_BYTES_MAX = 3 * 1024 * 1024
WITNESSES_MAX = 64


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


# Merkle paths, RFC 9162, section 2.1.3.2


def root_of(leaf, path):
    index, size, hashes, *_ = path
    require(type(index) is int and type(size) is int and 0 <= index < size, "a path outside its tree")
    fn, sn, root = index, size - 1, sha256(b"\x00" + leaf)
    for sibling in hashes:
        require(len(sibling) == 32 and sn > 0, "a path with too many hashes")
        if fn & 1 or fn == sn:
            root = sha256(b"\x01" + sibling + root)
            while not fn & 1 and fn:
                fn, sn = fn >> 1, sn >> 1
        else:
            root = sha256(b"\x01" + root + sibling)
        fn, sn = fn >> 1, sn >> 1
    require(sn == 0, "a path with too few hashes")
    return root


# Identities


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


def head(data, signed_inception, network=None):
    """Returns the payloads of a valid head and of its publisher's inception."""
    tagged = loads(data, "a head")
    require(tagged.tag == 18 and tagged.value[0] == b"\xa1\x01\x32" and tagged.value[1] == {}, "not the one form of a head")
    payload = tagged.value[2]
    claims = loads(payload, "a head's payload")
    require(claims["v"] == 1 and network in (None, claims["network"]), "a head of another version or network")
    require(("prev" in claims) == (claims["seq"] > 1), "a head whose prev does not fit its number")
    require(0 <= claims["purge_floor"] < claims["seq"] and claims["count"] <= 20_000 and claims["bytes"] <= 32 << 20, "a head out of bounds")
    inception = identity(signed_inception, claims["network"])
    delegation = delegated(claims["delegation"], inception)
    require(claims["publisher"] == delegation["publisher"] == sha256(signed_inception), "a head of another county")
    require(claims["epoch"] == delegation["epoch"], "a head of another epoch than its delegation")
    key = COSEKey.new({1: 1, 2: b"signer", 3: -19, -1: 6, -2: delegation["signer"]})
    verified = COSE.new(alg_auto_inclusion=False, kid_auto_inclusion=False, verify_kid=False).decode(data, key, external_aad=HEAD_AAD)
    require(verified == payload, "the payload is another one")
    return claims, inception


# The file


def listed(leaf, path, claims):
    """Returns a leaf that is included in a head's catalog, and its index."""
    require(path[1] == claims["count"] and root_of(leaf, path) == claims["root"], "the leaf does not stand in the catalog")
    return loads(leaf, "a leaf"), path[0]


def entry_or_tombstone(proof, claims):
    leaf, _ = listed(proof["leaf"], proof["path"], claims)
    require(leaf[0] == proof["slug"], "the leaf has another name")
    if "entry" not in proof:
        require(isinstance(leaf[3], str), "a live entry without its bytes")
        return "withdrew"
    entry = proof["entry"]
    require(leaf[3] == sha256(entry) and leaf[4] == len(entry), "other bytes than those that were signed")
    fields = loads(entry, "the entry")
    require(fields["slug"] == leaf[0] and fields["kind"] == leaf[1], "an entry of another name or kind")
    return "lists"


def absence(proof, claims):
    slug, found = proof["slug"], [listed(leaf, path, claims) for leaf, path, *_ in proof["neighbours"]]
    if not found:
        require(claims["count"] == 0 and claims["root"] == sha256(b""), "no neighbours in a catalog that is not empty")
    elif len(found) == 1:
        (leaf, place), last = found[0], claims["count"] - 1
        require((place == 0 and slug < leaf[0]) or (place == last and leaf[0] < slug), "not at an end of the catalog")
    else:
        (before, left), (after, right) = found
        require(before[0] < slug < after[0] and left + 1 == right, "not between two neighbours")
    return "lists no"


def witness(spoken, digest, claims):
    """Returns who had seen the head and since when; a witness of another head at the same position is rejected here."""
    signed, item, index, size, hashes, *_ = loads(spoken["witness"], "a witness")
    told, _ = head(signed, spoken["inception"], claims["network"])
    require(root_of(cbor2.dumps(item[:5], canonical=True), (index, size, hashes)) == told["seen_root"], "the witness had not seen it")
    publisher, epoch, seq, seen, *_ = item
    require(publisher == claims["publisher"] != told["publisher"], "a word about another county, or about oneself")
    require(epoch == claims["epoch"] and seq >= claims["seq"], "a word about an earlier head")
    require(seq > claims["seq"] or seen == digest, "the witness had seen another head with this number")
    return told["publisher"], told["issued"]


def verify(data):
    require(len(data) <= PROOF_BYTES_MAX, "longer than a proof may be")
    proof = loads(data, "the file")
    require(type(proof["v"]) is int and proof["v"] == 1 and proof["kind"] == "kreisnetz.proof", "no proof file of this version")
    claims, inception = head(proof["head"], proof["inception"])
    if "neighbours" in proof:
        require(not {"leaf", "path", "entry"} & set(proof), "both an entry and its absence")
        says = absence(proof, claims)
    else:
        says = entry_or_tombstone(proof, claims)
    require(len(proof["witnesses"]) <= WITNESSES_MAX, "too many witnesses")
    words = [witness(spoken, sha256(proof["head"]), claims) for spoken in proof["witnesses"]]
    ids = [publisher for publisher, _ in words]
    require(ids == sorted(set(ids)), "witnesses twice or out of order")
    since = f" since {min(issued for _, issued in words)}" if words else ""
    count = f"{len(words)} witness{'' if len(words) == 1 else 'es'}"
    return f"{inception.get('ags', inception['name'])} {says} {proof['slug']}, seq {claims['seq']}, {count}{since}"


def main():
    failed = False
    for name in sys.argv[1:]:
        try:
            with open(name, "rb") as file:
                print(f"verified: {verify(file.read())}")
        except Exception as error:  # any library error counts as a rejection
            failed = True
            print(f"refused: {name}: {type(error).__name__}: {error}")
    sys.exit(1 if failed or len(sys.argv) < 2 else 0)


if __name__ == "__main__":
    main()
