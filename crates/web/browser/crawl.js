// Finds one page of each kind by following links.

const UNLINKED = ['/no-such-page', '/entries?q=xylophonquartett']

// Returns URLs: all of `paths` for the full check, otherwise the first of each kind.
export async function crawl (origin, paths, full) {
  const addresses = []
  const kinds = new Set()
  const add = address => {
    const kind = kindOf(new URL(address, origin), full)
    if (!kinds.has(kind)) addresses.push(address)
    kinds.add(kind)
  }
  add('/')
  if (full) addresses.push(...paths)
  else paths.forEach(add)

  for (const address of addresses) {
    const response = await fetch(origin + address)
    // The news page links to withdrawn entries.
    if (!response.ok && response.status !== 410) throw new Error(`${response.status} for ${address}`)
    if (!response.headers.has('content-security-policy')) throw new Error(`no content security policy for ${address}`)
    const html = await response.text()
    for (const [, href] of html.matchAll(/<a [^>]*href="(\/[^"]*)"/g)) {
      const isDownload = /^[^?]*(\.|\/files\/)/.test(href)
      if (!isDownload) add(href.replaceAll(/&#38;|&amp;/g, '&'))
    }
    const ticks = [...html.matchAll(/name="ref" value="([^"]*)"/g)].slice(0, 3)
    if (ticks.length > 1) add(`/compare?${ticks.map(([, reference]) => `ref=${reference}`).join('&')}`)
  }
  return [...new Set([...addresses, ...UNLINKED])]
}

function kindOf ({ pathname, searchParams }, full) {
  const route = pathname.replace(/^\/(entries|publishers)(\/[^/]+){1,2}/, '/$1/*')
  if (!full) return route.replace(/accessibility|easy/, 'about').replace(/(contribute).*/, '$1')
  if (searchParams.get('show') === 'topic') return `${route} by topic`
  const views = { '/map': ['land', 'ref'], '/entries': ['q', 'topic'], '/contribute/adoption': ['ref'] }[route]
  return `${route} ${views?.find(name => searchParams.has(name))}`
}
