import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { applyChange, checkCatalog, digest, encode, hex, isHigher, isSigned, networkId, read, readHead, readIdentity } from './verify.js'

const golden = name => readFileSync(new URL(`../../../crates/${name}`, import.meta.url), 'utf8')
const bytes = text => Buffer.from(text, 'hex')
const vector = name => bytes(golden(`catalog/tests/golden/${name}.hex`).trim())
const { network, inception, valid, invalid } = JSON.parse(golden('catalog/tests/golden/heads.json'))

const open = inception => readIdentity(inception, digest(inception), bytes(network))
const identity = open(bytes(inception))

test('the network has its id', () => assert.equal(hex(networkId('kreisnetz', '42'.repeat(16))), network))

for (const { name, key, message, signature, holds } of JSON.parse(golden('identity/tests/golden/signatures.json'))) {
  test(`signature: ${name}`, () => assert.equal(isSigned(bytes(message), bytes(key), bytes(signature)), holds))
}

test('valid heads verify and are in the order of their ranks', () => {
  const heads = valid.map(({ head }) => readHead(bytes(head), identity))
  heads.forEach((a, i) => heads.forEach((b, j) => assert.equal(isHigher(a, b), i > j, `${i} against ${j}`)))
})

for (const { name, head } of invalid) {
  test(`invalid head: ${name}`, () => assert.throws(() => readHead(bytes(head), identity)))
}

test('an inception with three root keys verifies', () => {
  assert.equal(open(bytes(golden('identity/tests/golden/inception-2-of-3.hex').trim())).threshold, 2)
})

// The catalog of the example in protocol.md
const entries = [['kuubu', 'kuubu'], ['landraeume', 'LandRäume']].map(([slug, title]) => encode({ v: 1, kind: 'asset', slug, title }))
const leaves = entries.map(entry => encode([read(entry).slug, 'asset', 1, digest(entry), entry.length]))

function verify ({ head, leaves, entries }) {
  const signed = readHead(head, identity)
  checkCatalog(signed, leaves.map(read), entries)
  return signed
}

test('a catalog verifies, and so does the next one', () => {
  assert.deepEqual(vector('leaf'), Buffer.from(leaves[0]))
  const first = verify({ head: vector('head-1'), leaves, entries })
  const second = verify({ head: vector('head-2'), leaves: [vector('tombstone'), leaves[1]], entries: entries.slice(1) })
  assert.equal(hex(second.prev), first.id)
})

test('a change gives the next catalog, and a recall is never purged', () => {
  const head = readHead(vector('head-2'), identity)
  const change = { since: 1, leaves: [read(vector('tombstone'))], entries: [] }
  const next = applyChange({ leaves: leaves.map(read), entries }, { ...head, purge_floor: 2 }, change)
  checkCatalog(head, next.leaves, next.entries)
})

function * flips (bytes) {
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const flipped = Buffer.from(bytes)
    flipped[bit >> 3] ^= 1 << (bit & 7)
    yield flipped
  }
}

test('one flipped bit in a catalog is refused', () => {
  const whole = { head: vector('head-1'), leaves, entries }
  for (const head of flips(whole.head)) assert.throws(() => verify({ ...whole, head }))
  for (const part of ['leaves', 'entries']) {
    whole[part].forEach((bytes, i) => {
      for (const flipped of flips(bytes)) assert.throws(() => verify({ ...whole, [part]: whole[part].with(i, flipped) }))
    })
  }
})

test('one flipped bit in an inception is refused', () => {
  for (const flipped of flips(bytes(inception))) assert.throws(() => open(flipped))
})
