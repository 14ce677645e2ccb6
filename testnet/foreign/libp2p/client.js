// Greets a node, pulls and verifies a catalog, and waits for its next head. It uses only what docs/protocol.md describes. Prints a line
// of JSON for each step.
//
//   node client.js ADDRESS NETWORK PUBLISHER        the ids in hexadecimal

import { setTimeout as sleep } from 'node:timers/promises'
import { yamux } from '@chainsafe/libp2p-yamux'
import { gossipsub, StrictNoSign, TopicValidatorResult } from '@libp2p/gossipsub'
import { identify } from '@libp2p/identify'
import { ping } from '@libp2p/ping'
import { tcp } from '@libp2p/tcp'
import { tls } from '@libp2p/tls'
import { multiaddr } from '@multiformats/multiaddr'
import { createLibp2p } from 'libp2p'
import { applyChange, checkCatalog, digest, encode, hex, isHigher, read, readAnnouncement, readHead, readIdentity } from './verify.js'

const GREETING = 0
const CATALOG = 2
const IDENTITY = 3
const LEAVES = 4
const ENTRIES = 5
const ABSENT = 6
const BUSY = 7
const END = 8
const KNOWN = [GREETING, CATALOG, IDENTITY, LEAVES, ENTRIES, ABSENT, BUSY, END]
const MAX_ANSWER = 40 * 1024 * 1024

const tell = (done, more) => console.log(JSON.stringify({ done, ...more }))

function fail (problem) {
  console.error(problem)
  process.exit(1)
}

async function ask (connection, type, body) {
  const stream = await connection.newStream('/kreisnetz/sync/2')
  const request = encode([type, body])
  const length = Buffer.alloc(4)
  length.writeUInt32BE(request.length)
  stream.send(Buffer.concat([length, request]))
  await stream.close()

  const chunks = []
  let size = 0
  for await (const chunk of stream) {
    size += chunk.byteLength
    if (size > MAX_ANSWER) throw new Error('answer is too long')
    chunks.push(chunk.subarray())
  }
  const frames = [...split(Buffer.concat(chunks))].filter(([type]) => KNOWN.includes(type))
  const [last, value] = frames.at(-1) ?? []
  if (last === BUSY) return sleep(value).then(() => ask(connection, type, body))
  if (![END, ABSENT, GREETING, IDENTITY].includes(last)) throw new Error('answer was cut off')
  return frames
}

function * split (bytes) {
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 + bytes.readUInt32BE(at)
    yield read(bytes.subarray(at + 4, end))
    at = end
  }
}

const bodies = (frames, wanted) => frames.filter(([type]) => type === wanted).map(([, body]) => body)

async function run (address, network, publisher) {
  const prefix = hex(network.subarray(0, 8))
  const topic = `kreisnetz/2/${prefix}/heads`
  const node = await createLibp2p({
    transports: [tcp()],
    connectionEncrypters: [tls()],
    streamMuxers: [yamux()],
    services: {
      identify: identify(),
      ping: ping(),
      pubsub: gossipsub({
        globalSignaturePolicy: StrictNoSign,
        msgIdFn: ({ topic, data }) => digest(topic, data).subarray(0, 20)
      })
    }
  })
  const identified = new Promise(resolve => node.addEventListener('peer:identify', ({ detail }) => resolve(detail), { once: true }))
  const connection = await node.dial(multiaddr(address))
  const { protocolVersion, protocols } = await identified
  tell('identified', { protocolVersion, protocols })
  tell('pinged', { milliseconds: await node.services.ping.ping(connection.remotePeer) })

  const number = BigInt(`0x${prefix}`)
  const [[type, greeting]] = await ask(connection, GREETING, [number, Buffer.alloc(16), 0])
  const sameNetwork = type === GREETING && BigInt(greeting[0]) === number
  tell('greeted', { sameNetwork, publishers: sameNetwork ? greeting[2] : 0 })

  const [inception] = bodies(await ask(connection, IDENTITY, publisher), IDENTITY)
  if (!inception) throw new Error('node does not know the publisher')
  const identity = readIdentity(inception, publisher, network)
  const frames = await ask(connection, CATALOG, [publisher, []])
  const [[signed] = []] = bodies(frames, CATALOG)
  if (!signed) throw new Error('node does not hold the catalog')
  const head = readHead(signed, identity)
  const leaves = bodies(frames, LEAVES).flat()
  const entries = bodies(frames, ENTRIES).flat()
  checkCatalog(head, leaves, entries)
  tell('verified', { head: hex(signed), seq: head.seq, leaves: leaves.length, entries: entries.length, signer: hex(head.signer) })

  const { pubsub } = node.services
  // Gossipsub relays what a validator accepts. This client validates nothing and ignores every message
  pubsub.topicValidators.set(topic, (peer, { data }) => {
    try {
      const { signed, change } = readAnnouncement(data) ?? {}
      if (signed && hex(read(read(signed).value[2]).publisher) === hex(publisher)) {
        const next = readHead(signed, identity)
        if (isHigher(next, head)) {
          // A change based on a head other than the one held is only a hint, like a bare head
          const catalog = change && next.prev && hex(next.prev) === head.id && applyChange({ leaves, entries }, next, change)
          if (catalog) checkCatalog(next, catalog.leaves, catalog.entries)
          tell('received', { head: hex(signed), entries: catalog ? catalog.entries.length : null })
          process.exit()
        }
      }
    } catch (error) {
      console.error(`announcement refused: ${error.message}`)
    }
    return TopicValidatorResult.Ignore
  })
  pubsub.subscribe(topic)
  while (pubsub.getMeshPeers(topic).length === 0) await sleep(100)
  tell('subscribed')
}

const [address, network, publisher] = process.argv.slice(2)
if (!publisher) fail('usage: node client.js ADDRESS NETWORK PUBLISHER')
setTimeout(fail, 60000, 'gave up after 60 s')
run(address, Buffer.from(network, 'hex'), Buffer.from(publisher, 'hex')).catch(error => fail(error.message))
