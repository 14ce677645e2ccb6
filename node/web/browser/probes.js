// Checks to run on a loaded page. Each probe returns its findings as lines of text.

const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

export const LAYOUT_RULES = ['target-size', 'scrollable-region-focusable']

// `only` lists tags or rules.
export function violations (page, only = TAGS) {
  return page.evaluate(async runOnly => {
    // Preloading would fetch the style sheet by script, which the page's policy forbids.
    const { violations } = await axe.run({ runOnly, preload: false, resultTypes: ['violations'] })
    return violations.map(({ id, nodes }) =>
      `${id} (${nodes.length} times): ${nodes[0].target}: ${nodes[0].failureSummary.replaceAll(/\s+/g, ' ')}`)
  }, only)
}

// Text that the style sheet clips counts too, although it causes no scroll bar. Inputs scroll by design.
export function overflow (page) {
  return page.evaluate(() => {
    const clipping = [...document.querySelectorAll('body :not(input)')].filter(element =>
      getComputedStyle(element).overflowX === 'clip' && element.clientWidth > 1)
    return [document.documentElement, ...clipping]
      .filter(element => element.scrollWidth > element.clientWidth + 1)
      .map(element => `too wide at ${innerWidth} pixels: ${element.outerHTML.slice(0, 120)}`)
  })
}

export async function unreachable (page) {
  const stops = await page.evaluate(() => {
    const controls = document.querySelectorAll('a[href], button, input, select, textarea, summary')
    window.missed = new Set([...controls].filter(control =>
      control.checkVisibility() && !control.closest('[aria-hidden=true]')))
    document.addEventListener('focusin', ({ target }) => {
      const { width, height } = target.getBoundingClientRect()
      if (getComputedStyle(target).outlineStyle === 'none' || Math.min(width, height) <= 1) return
      // Radio buttons within a group are navigated with the arrow keys.
      const reached = target.type === 'radio' ? document.getElementsByName(target.name) : [target]
      for (const control of reached) missed.delete(control)
    })
    return missed.size
  })
  // A date field has several stops, and the focus may start in the middle of the page.
  for (let round = 0; round < 3 && await page.evaluate(() => missed.size) > 0; round++) {
    await Promise.all(Array.from({ length: stops }, () => page.keyboard.down('Tab')))
    await page.keyboard.up('Tab')
  }
  return page.evaluate(() =>
    [...missed].map(control => `Tab gives it no visible focus: ${control.outerHTML.slice(0, 120)}`))
}
