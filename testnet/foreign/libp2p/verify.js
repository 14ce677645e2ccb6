import { createHash, createPublicKey, verify } from 'node:crypto'
import { inflateRawSync } from 'node:zlib'
import { decode, encode as encodeCbor, rfc8949EncodeOptions, Tagged } from 'cborg'

const MAX_BYTES = 8 * 1024 * 1024
const SLUG = /^(?=.{1,64}(--|$))[a-z0-9]+(-[a-z0-9]+)*(--[0-9a-f]{16})?$/
const NAME = /^(?=.{1,32}$)[a-z0-9]+(-[a-z0-9]+)*$/

export const hex = bytes => Buffer.from(bytes).toString('hex')
export const digest = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest()
export const encode = value => encodeCbor(value, rfc8949EncodeOptions)
export const networkId = (name, salt) => digest(encode(['kreisnetz/network/1', name, Buffer.from(salt, 'hex')]))

function check (condition, problem) {
  if (!condition) throw new Error(problem)
}

// CBOR has many encodings of a value, and only the deterministic one is allowed. An entry of a later version may also have keys that are not
// text; such a catalog is rejected here
export function read (bytes) {
  const value = decode(bytes, { tags: Tagged.preserve(18, 98), rejectDuplicateMapKeys: true, strictUtf8: true })
  check(isPlain(value, 16) && Buffer.compare(encode(value), bytes) === 0, 'CBOR is not in deterministic form')
  return value
}

function isPlain (value, depth) {
  if (typeof value === 'number') return Number.isInteger(value)
  if (typeof value !== 'object') return value !== undefined
  if (value === null) return false
  if (value instanceof Uint8Array) return true
  return depth > 0 && Object.values(value instanceof Tagged ? [value.value] : value).every(part => isPlain(part, depth - 1))
}

// Unknown fields are ignored
function checkFields (map, required) {
  check(required.split(' ').every(name => name in map), `missing field among ${Object.keys(map)}`)
}

// Points of small order, without the sign bit. A signature by such a key is valid for many messages, and OpenSSL accepts it
const SMALL_ORDER = [
  '0000000000000000000000000000000000000000000000000000000000000000',
  '0100000000000000000000000000000000000000000000000000000000000000',
  '26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05',
  'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a',
  'ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
  'edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
  'eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f'
]

function isSmallOrder (point) {
  const unsigned = Buffer.from(point)
  unsigned[31] &= 0x7f
  return SMALL_ORDER.includes(hex(unsigned))
}

export function isSigned (message, key, signature) {
  if (key.length !== 32 || signature.length !== 64 || isSmallOrder(key) || isSmallOrder(signature.subarray(0, 32))) return false
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(key).toString('base64url') }
  return verify(null, message, createPublicKey({ key: jwk, format: 'jwk' }), signature)
}

// Identities

const isAscending = list => list.every((item, i) => i === 0 || list[i - 1] < item)

// Returns the payload of a COSE_Sign and the keys that signed it
function open (bytes, domain, limit) {
  check(bytes.length <= limit, `${domain} is too long`)
  const { value: [, , payload, signatures] } = read(bytes)
  const none = Buffer.alloc(0)
  const form = new Tagged(98, [none, {}, payload, signatures.map(([header, , signature]) => [header, {}, signature])])
  check(Buffer.compare(encode(form), bytes) === 0, `${domain} is not of its form`)
  // Signatures of other algorithms are skipped
  const signers = signatures.filter(([header]) => hex(header).startsWith('a2013204')).map(([header, , signature]) => {
    const key = header.subarray(-32)
    check(hex(header) === `a20132045820${hex(key)}`, `${domain} has a malformed header`)
    check(isSigned(encode(['Signature', none, header, Buffer.from(domain), payload]), key, signature), `signature of ${domain} is invalid`)
    return hex(key)
  })
  check(isAscending(signers), `signatures of ${domain} are not sorted`)
  return { claims: read(payload), signers }
}

export function readIdentity (bytes, publisher, network) {
  check(hex(digest(bytes)) === hex(publisher), 'inception is of another publisher')
  const { claims, signers } = open(bytes, 'kreisnetz/inception/1', 16 * 1024)
  checkFields(claims, 'v keys name class network threshold')
  const { v, keys, threshold } = claims
  check(v === 1 && hex(claims.network) === hex(network), 'inception is of another version or network')
  check(keys.length <= 5 && threshold > keys.length / 2 && threshold <= keys.length, 'threshold is out of bounds')
  check(keys.map(hex).join() === signers.join(), 'inception is not signed by exactly its root keys')
  return { publisher, network, roots: signers, threshold }
}

function readDelegation (bytes, { publisher, roots, threshold }) {
  const { claims, signers } = open(bytes, 'kreisnetz/delegation/1', 12 * 1024)
  checkFields(claims, 'v epoch signer publisher')
  check(claims.v === 1 && claims.epoch >= 1, 'delegation is malformed')
  check(hex(claims.publisher) === hex(publisher), 'delegation is of another publisher')
  const others = signers.filter(key => !roots.includes(key))
  check(others.join() === hex(claims.signer) && signers.length === threshold + 1, 'delegation has the wrong signers')
  return claims
}

// Heads

// The ordering rule. Numbers above 2^53 are BigInts, which compare correctly with < and >
export function isHigher (a, b) {
  const field = ['epoch', 'seq', 'id'].find(field => a[field] < b[field] || a[field] > b[field])
  return field !== undefined && a[field] > b[field]
}

export function readHead (bytes, identity) {
  check(bytes.length <= 16 * 1024, 'head is too long')
  const { value: [, , payload, signature] } = read(bytes)
  const algorithm = Buffer.from('a10132', 'hex')
  check(Buffer.compare(encode(new Tagged(18, [algorithm, {}, payload, signature])), bytes) === 0, 'head is not of its form')

  const head = read(payload)
  checkFields(head, 'v seq root bytes count epoch issued network publisher delegation purge_floor')
  check(head.v === 2 && head.seq >= 1 && (head.seq === 1) === !head.prev && head.purge_floor < head.seq, 'head is malformed')
  check(head.count <= 10000 && head.bytes <= MAX_BYTES, 'head promises too much')
  check(hex(head.network) === hex(identity.network), 'head is of another network')
  check(hex(head.publisher) === hex(identity.publisher), 'head is of another publisher')

  const { epoch, signer } = readDelegation(head.delegation, identity)
  check(epoch === head.epoch, 'head is of another epoch than its delegation')
  const message = encode(['Signature1', algorithm, Buffer.from('kreisnetz/head/1'), payload])
  check(isSigned(message, signer, signature), 'signature of the head is invalid')
  return { ...head, id: hex(digest(bytes)), signer }
}

// Gossip

// Returns the signed head of a message, and its change if it has one. Messages of unknown types give undefined
export function readAnnouncement (bytes) {
  if (bytes[0] >> 5 !== 4) return { signed: bytes }
  const [type, deflated] = read(bytes)
  if (type !== 19 || bytes.length > 3584) return undefined
  const [signed, since, leaves, entries] = read(inflateRawSync(deflated, { maxOutputLength: 4608 }))
  return { signed, change: { since, leaves, entries } }
}

// Catalogs

export function merkleRoot (leaves) {
  if (leaves.length === 0) return digest()
  if (leaves.length === 1) return digest(Buffer.of(0), leaves[0])
  const half = 2 ** Math.ceil(Math.log2(leaves.length) - 1)
  return digest(Buffer.of(1), merkleRoot(leaves.slice(0, half)), merkleRoot(leaves.slice(half)))
}

// A leaf may have further elements, so its length says nothing
const isLive = leaf => leaf[3] instanceof Uint8Array

const PERMANENT = ['recall', 'legal', 'personal-data']

// Returns the catalog that results from a change. It still has to be checked against the head
export function applyChange (held, head, { since, leaves, entries }) {
  const bySlug = new Map([...(since === 0 ? [] : held.leaves), ...leaves].map(leaf => [leaf[0], leaf]))
  const isPurged = leaf => !isLive(leaf) && leaf[2] <= head.purge_floor && !PERMANENT.includes(leaf[3])
  const next = [...bySlug.keys()].sort().map(slug => bySlug.get(slug)).filter(leaf => !isPurged(leaf))
  const byDigest = new Map([...held.entries, ...entries].map(bytes => [hex(digest(bytes)), bytes]))
  return { leaves: next, entries: next.filter(isLive).flatMap(leaf => byDigest.get(hex(leaf[3])) ?? []) }
}

export function checkCatalog (head, leaves, entries) {
  check(isAscending(leaves.map(([slug]) => slug)), 'leaves are not sorted')
  check(leaves.length === head.count && hex(merkleRoot(leaves.map(encode))) === hex(head.root), 'leaves are not those of the head')
  check(leaves.every(([slug, kind, rev]) => SLUG.test(slug) && NAME.test(kind) && rev >= 1 && rev <= head.seq), 'leaf is malformed')

  const live = leaves.filter(isLive)
  check(leaves.every(leaf => isLive(leaf) || NAME.test(leaf[3])), 'leaf is malformed')
  check(live.length <= 5000 && live.reduce((sum, leaf) => sum + leaf[4], 0) === head.bytes, 'lengths are not those of the head')

  const found = new Map(entries.map(bytes => [hex(digest(bytes)), bytes]))
  check(entries.length === live.length, 'number of entries is not that of the leaves')
  for (const [slug, kind, , id, length] of live) {
    const bytes = found.get(hex(id))
    check(bytes?.length === length && length <= 32 * 1024, `entry ${slug} is not that of its leaf`)
    const entry = read(bytes)
    check('v' in entry && entry.kind === kind && entry.slug === slug, `entry ${slug} contradicts its leaf`)
  }
}
