// Regenerates the pictures in docs/pictures from the network that `.ci/pictures` starts.

import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { executablePath } from './chromium.js'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const COUNTY = 'loerrach'
const VIEWPORT = { width: 1100, height: 815 }
const PICTURES = [
  ['start', 'de', '/'],
  ['search', 'de', '/entries?q=Ehrenamtliche'],
  ['task', 'de', '/tasks/e-akte'],
  ['task', 'en', '/tasks/e-akte'],
  ['solution', 'de', '/entries/uelzen/heidehelfer'],
  ['solution', 'en', '/entries/uelzen/heidehelfer']
]

const origin = executablePath && (process.argv[2] ?? pageOfTestnet())
if (!origin) {
  console.error(`usage: node pictures.js [URL]\nneeds the running node of ${COUNTY}, and chromium on PATH or its path in CHROMIUM`)
  process.exit(2)
}

const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-lcd-text'] })
for (const [name, locale, address] of PICTURES) {
  const page = await browser.newPage({ viewport: VIEWPORT, locale, colorScheme: 'light' })
  const response = await page.goto(new URL(address, origin).href, { waitUntil: 'networkidle' })
  if (!response.ok()) throw new Error(`${response.status()} for ${address}`)
  // Chromium may otherwise capture half-decoded images.
  await page.evaluate(() => Promise.all([...document.images].map(image => Object.assign(image, { loading: 'eager', decoding: 'sync' }).decode())))
  const path = join(ROOT, `docs/pictures/${name}-${locale}.png`)
  const { length } = await page.screenshot({ path })
  console.log(`${path}: ${Math.round(length / 1000)} kB`)
  await page.close()
}
await browser.close()

function pageOfTestnet () {
  const options = { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] }
  const { nodes } = JSON.parse(execFileSync('cargo', ['testnet', 'status', '--json'], options))
  return nodes.find(node => node.slug === COUNTY)?.page
}
