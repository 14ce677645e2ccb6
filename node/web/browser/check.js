// Checks the pages of a node in Chromium. See README.md for the list of checks.

import { once } from 'node:events'
import http from 'node:http'
import { parseArgs } from 'node:util'
import axe from 'axe-core'
import { chromium } from 'playwright-core'
import { executablePath } from './chromium.js'

import { crawl } from './crawl.js'
import { LAYOUT_RULES, overflow, unreachable, violations } from './probes.js'

const HEIGHT = 900
// 320 is the effective width of 1280 pixels at 400 % zoom (WCAG 2.2, 1.4.10).
const WIDTHS = [320, 768, 1280]
const VARIANTS = ['de', 'en'].flatMap(language => ['light', 'dark'].map(colorScheme => ({ language, colorScheme })))

const { values: { full }, positionals: [target, ...paths] } =
  parseArgs({ options: { full: { type: 'boolean' } }, allowPositionals: true })
if (!target || !executablePath) {
  console.error('usage: node check.js [--full] URL|SOCKET [PATH...]\nneeds chromium on PATH, or its path in CHROMIUM')
  process.exit(2)
}
const origin = /^https?:/.test(target) ? new URL(target).origin : await proxy(target)
const addresses = await crawl(origin, paths, full)

const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] })
const page = await browser.newPage()
// The default of 30 seconds is too short for a busy machine.
page.setDefaultTimeout(400_000)
await page.addInitScript(axe.source)
const problems = []
page.on('console', message => /Content.Security.Policy/i.test(message.text()) && problems.push(message.text()))
page.on('request', request => new URL(request.url()).origin !== origin && problems.push(`requests ${request.url()}`))
page.on('response', response => {
  const least = response.request().isNavigationRequest() ? 500 : 400
  if (response.status() >= least) problems.push(`${response.status()} for ${response.url()}`)
})

let runs = 0
let failures = 0
for (const [index, address] of addresses.entries()) {
  for (const variant of full ? VARIANTS : [VARIANTS[index % VARIANTS.length]]) {
    const url = new URL(address, origin)
    url.searchParams.set('lang', variant.language)
    await page.emulateMedia({ colorScheme: variant.colorScheme })
    await page.goto(url.href)
    await check(address, variant, index)
    if (full && await page.locator('form[method=post]').count() > 0) {
      await Promise.all([page.waitForEvent('load'), page.$eval('form[method=post]', form => form.submit())])
      await check(`${address}, sent empty`, variant, index)
    }
  }
}
await browser.close()
console.log(`${addresses.length} pages, ${runs} runs, ${failures} with problems`)
process.exit(failures > 0 ? 1 : 0)

async function check (name, { language, colorScheme }, index) {
  await page.evaluate(async () => {
    for (const details of document.querySelectorAll('details')) details.open = true
    await document.fonts.ready
  })
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: HEIGHT })
    // The short check runs all rules at one width, and those that measure the layout at the others.
    const isMain = width === WIDTHS[index % WIDTHS.length]
    const found = [...await overflow(page), ...await violations(page, full || isMain ? undefined : LAYOUT_RULES)]
    // Neither language nor colours affect the tab order.
    if (isMain && language === 'de' && colorScheme === 'light') found.push(...await unreachable(page))
    problems.push(...found.map(problem => `${width} px: ${problem}`))
  }
  runs++
  if (problems.length > 0) {
    failures++
    console.log([`${name} (${language}, ${colorScheme})`, ...problems.splice(0)].join('\n  '))
  }
}

// Stands in for the county's web server, which signs people in. Returns its origin.
async function proxy (socketPath) {
  const server = http.createServer((request, response) => {
    const headers = { ...request.headers, 'remote-user': 'browser-check' }
    request.pipe(http.request({ socketPath, method: request.method, path: request.url, headers },
      answer => answer.pipe(response.writeHead(answer.statusCode, answer.headers))))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${server.address().port}`
}
