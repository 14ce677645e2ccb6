// Finds one page of each kind by following links, and checks its size.

import { gzipSync } from 'node:zlib'

// A search without hits, and the error pages.
const UNLINKED = ['/entries?q=xylophonquartett', '/no-such-page', '/compare']
// Compressed size of a page with its style sheet, fonts and icon, without pictures.
const FIRST_VISIT_BYTES_MAX = 60_000

// Returns URLs: `paths`, and the first linked page of every other kind.
export async function crawl (origin, paths, full) {
  const given = new Set(['/', ...paths, ...UNLINKED])
  const addresses = [...given]
  const kindAt = address => kindOf(new URL(address, origin), full)
  const kinds = new Set(['/', ...paths].map(kindAt))
  const add = address => {
    if (!kinds.has(kindAt(address))) addresses.push(address)
    kinds.add(kindAt(address))
  }
  const assets = new Map()

  for (const address of addresses) {
    const response = await fetch(origin + address)
    // The news page links to withdrawn entries.
    const isExpected = UNLINKED.includes(address) || [410, 421].includes(response.status)
    if (!response.ok && !isExpected) throw new Error(`${response.status} for ${address}`)
    if (!response.headers.has('content-security-policy')) throw new Error(`no content security policy for ${address}`)
    const html = await response.text()
    let bytes = gzipSync(html).length
    for (const [, href] of html.matchAll(/<link rel="(?:stylesheet|icon)" href="([^"]*)"/g)) {
      if (!assets.has(href)) assets.set(href, await assetBytes(new URL(href, origin)))
      bytes += assets.get(href)
    }
    if (bytes > FIRST_VISIT_BYTES_MAX) throw new Error(`a first visit to ${address} takes ${bytes} bytes`)

    for (const [tag, href] of html.matchAll(/<a [^>]*href="(\/[^"#]*)[^>]*>/g)) {
      const isDownload = /^[^?]*(\.|\/files\/|\/pictures\/)/.test(href) && !href.includes('/read/')
      if (!isDownload && !tag.includes('hreflang')) add(href.replaceAll(/&#38;|&amp;/g, '&'))
    }
    const ticks = [...html.matchAll(/name="ref" value="([^"]*)"/g)].slice(0, 3)
    if (ticks.length > 1) add(`/compare?${ticks.map(([, reference]) => `ref=${reference}`).join('&')}`)
  }
  return addresses
}

async function assetBytes (url) {
  const body = Buffer.from(await (await fetch(url)).arrayBuffer())
  let bytes = Math.min(body.length, gzipSync(body).length)
  if (!url.pathname.endsWith('.css')) return bytes
  for (const [, font] of body.toString().matchAll(/url\(([^#)][^)]*)\)/g)) bytes += await assetBytes(new URL(font, url))
  return bytes
}

function kindOf ({ pathname, searchParams }, full) {
  const route = pathname
    .replace(/^\/(entries|publishers)(\/[^/]+){1,2}/, '/$1/*')
    .replace(/\/read\/.*/, '/read')
    .replace(/^\/edit\/(entries|proposals)\/[^/]+/, '/edit/$1/*')
  // All forms share their templates, and year.js checks each one.
  if (!full) return route.replace(/accessibility|easy/, 'about').replace(/^\/edit.*/, '/edit')
  if (searchParams.get('show') === 'topic') return `${route} by topic`
  const views = { '/map': ['land', 'ref'], '/entries': ['ref', 'q', 'topic'] }[route]
  return `${route} ${views?.find(name => searchParams.has(name))}`
}
