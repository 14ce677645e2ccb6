// Plays a year of two counties using nothing but the pages. `testnet/e2e/tests/it/browser_year.rs`
// starts the servers. Set SCREENSHOTS to a folder to save a picture of each checked page.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import axe from 'axe-core'
import { chromium } from 'playwright-core'
import { executablePath } from './chromium.js'

import { LAYOUT_RULES, overflow, violations } from './probes.js'

const WIDTHS = [320, 768, 1280]
const FIRST_VISIT_BYTES_MAX = 60_000
// Only reached if something hangs. A busy machine must not fail the test.
const STALL_MS = Number(process.env.STALL_MS ?? 120_000)
const TITLE = 'Terminbuchung für die Zulassungsstelle'
const PDF = Buffer.from('%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n')

const [providerOrigin, adopterOrigin] = process.argv.slice(2)
const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] })
const problems = []
const assetBytes = new Map()
let checked = 0

// One member of staff with their own login. Controls are found by their visible labels.
class Clerk {
  static async signIn (username, origin) {
    const context = await browser.newContext({ baseURL: origin, locale: 'de-DE', httpCredentials: { username, password: 'geheim' } })
    context.setDefaultTimeout(STALL_MS)
    const page = await context.newPage()
    page.on('console', message => /Content.Security.Policy/i.test(message.text()) && problems.push(message.text()))
    page.on('request', request => new URL(request.url()).origin !== origin && problems.push(`requests ${request.url()}`))
    await page.goto('/')
    return Object.assign(new Clerk(), { page })
  }

  async navigate (action) {
    await Promise.all([this.page.waitForEvent('load'), action()])
  }

  // Skips the pointer, because waiting for a stable layout takes most of the time of a click.
  async press (...texts) {
    for (const text of texts) {
      const target = this.page.locator('a:visible, button:visible:not([aria-hidden])').filter({ hasText: text }).first()
      await this.navigate(() => target.dispatchEvent('click'))
    }
  }

  async fill (fields) {
    for (const [label, value] of Object.entries(fields)) {
      const control = this.page.getByLabel(new RegExp(`^${label}`)).filter({ visible: true }).first()
      const isMenu = await control.evaluate(element => element.tagName === 'SELECT')
      await (isMenu ? control.selectOption({ label: value }) : control.fill(value))
    }
  }

  async tick (...labels) {
    for (const label of labels) {
      await this.page.getByLabel(label, { exact: true }).filter({ visible: true }).first().dispatchEvent('click')
    }
  }

  async unfold (text) {
    await this.page.locator('summary', { hasText: text }).dispatchEvent('click')
  }

  async text () {
    return (await this.page.locator('main').innerText()).replaceAll(/[\u00a0\u202f]/g, ' ')
  }

  async sees (...texts) {
    const shown = await this.text()
    for (const text of texts) assert(shown.includes(text), `"${text}" is not on ${this.page.url()}:\n${shown}`)
  }

  // Reloads until a change has arrived from the other county.
  async awaits (address, condition) {
    const deadline = Date.now() + STALL_MS
    const isMet = async () => typeof condition === 'string' ? (await this.text()).includes(condition) : condition()
    for (await this.page.goto(address); !await isMet(); await this.page.goto(address)) {
      assert(Date.now() < deadline, `${condition} never appeared on ${address}:\n${await this.text()}`)
      await sleep(200)
    }
  }

  async download (link) {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.page.locator(link).first().dispatchEvent('click')])
    return readFileSync(await file.path())
  }

  // Checks accessibility, width and size, with every fold open.
  async check (name) {
    const { page } = this
    const found = []
    const picture = width => process.env.SCREENSHOTS &&
      page.screenshot({ fullPage: true, path: join(process.env.SCREENSHOTS, `${String(checked).padStart(2, '0')}-${name}-${width}.png`) })
    checked++
    await page.evaluate(() => document.fonts.ready)
    await picture('closed')
    const assets = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name).filter(name => name.includes('/static/')))
    let bytes = gzipSync(await page.content()).length
    for (const url of assets) {
      if (!assetBytes.has(url)) assetBytes.set(url, gzipSync(await (await page.request.get(url)).body()).length)
      bytes += assetBytes.get(url)
    }
    if (bytes > FIRST_VISIT_BYTES_MAX) found.push(`a first visit takes ${bytes} bytes`)
    await page.evaluate(axe.source)
    await page.evaluate(() => {
      window.folded = document.querySelectorAll('details:not([open])')
      for (const details of folded) details.open = true
    })
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 900 })
      // Only the layout rules depend on the width, so the others run at one width per page.
      const hasAllRules = process.env.TEST_BROWSER_FULL || width === WIDTHS[checked % WIDTHS.length]
      found.push(...await overflow(page), ...await violations(page, hasAllRules ? undefined : LAYOUT_RULES))
      await picture(width)
    }
    await page.setViewportSize({ width: WIDTHS.at(-1), height: 900 })
    await page.evaluate(() => folded.forEach(details => { details.open = false }))
    problems.push(...found.map(text => `${name}: ${text}`))
  }
}

const anna = await Clerk.signIn('anna', providerOrigin)
const bernd = await Clerk.signIn('bernd', providerOrigin)
const clara = await Clerk.signIn('clara', adopterOrigin)

// Anna may only propose, and Bernd approves. Clara needs no second pair of eyes.
async function sendAndApprove (button = 'Freigeben und veröffentlichen') {
  await bernd.page.goto(await anna.page.getByLabel('Adresse dieser Seite').inputValue())
  await bernd.press(button)
  await bernd.sees(button === 'Jetzt zurückziehen' ? 'ist zurückgezogen' : 'ist veröffentlicht')
}

async function publish () {
  await clara.press('Jetzt veröffentlichen')
  await clara.sees('ist veröffentlicht')
}

async function offerSolution () {
  const screenshot = await anna.page.screenshot()
  await anna.press('Beitragen', 'Dokument oder Software anbieten')
  await anna.check('solution-blank')
  await anna.fill({ Titel: TITLE, Kurzbeschreibung: 'x'.repeat(151) })
  await anna.navigate(() => anna.page.getByLabel('Titel').press('Enter'))
  await anna.sees('Bitte prüfen Sie 2 Angaben', 'Es sind 151 Zeichen')
  await anna.check('solution-errors')

  await anna.fill({
    Kurzbeschreibung: 'Bürgerinnen und Bürger buchen ihren Termin selbst.',
    'Aufgabe 1': 'Terminvergabe und Aufruf'
  })
  await anna.page.locator('select[name=type]').selectOption('software')
  await anna.unfold('Weitere Angaben')
  await anna.fill({ Version: '1.0' })
  await anna.page.getByLabel('Dateien auswählen').setInputFiles([
    { name: 'Anleitung.pdf', mimeType: 'application/pdf', buffer: PDF },
    { name: 'Startseite.png', mimeType: 'image/png', buffer: screenshot }
  ])
  await anna.press('Hochladen')
  await anna.check('solution')
  await anna.press('Weiter zur Vorschau')
  await anna.sees('Neue Datei', 'Anleitung.pdf', 'Bildschirmfoto')
  await anna.check('handover')

  await bernd.press('Beitragen')
  await bernd.check('start')
  await bernd.press(TITLE)
  await bernd.check('approval')
  assert.deepEqual(await bernd.download('a:text("Anleitung.pdf")'), PDF)
  assert(!(await bernd.text()).includes('Angaben ändern'))

  // Anna adds the costs while Bernd still has the preview open.
  await anna.press('Beitragen', TITLE, 'Angaben ändern')
  await anna.unfold('Weitere Angaben')
  await anna.fill({ 'Euro einmalig': '4.800,50', 'Was ist in den': 'Einrichtung' })
  await anna.press('Weiter zur Vorschau')
  await anna.sees('4.800,50 €')
  await bernd.press('Freigeben und veröffentlichen')
  await bernd.sees('Es wurde nichts veröffentlicht', '4.800,50 €')
  await sendAndApprove()
  return new URL(bernd.page.url()).pathname
}

async function correct (entry) {
  await anna.page.goto(entry)
  await anna.press('Ändern', 'Weiter zur Vorschau')
  await anna.sees('bereits auf diesem Stand')
  await anna.press('Angaben ändern')
  await anna.fill({ Kurzbeschreibung: 'Bürgerinnen und Bürger buchen ihren Termin rund um die Uhr selbst.' })
  await anna.press('Weiter zur Vorschau')
  assert.deepEqual(await anna.page.locator('ins').allInnerTexts(), ['rund um die Uhr '])
  await anna.check('difference')
  await sendAndApprove()
}

async function adopt (entry) {
  await clara.awaits('/entries?q=Terminbuchung', 'rund um die Uhr')
  await clara.press(TITLE)
  await clara.awaits(entry, () => clara.page.locator('main img').count())
  await clara.awaits(entry, () => clara.page.locator('a[href$="/files/Anleitung.pdf"]').count())
  assert.deepEqual(await clara.download('a[href$="/files/Anleitung.pdf"]'), PDF)
  await clara.sees('nicht angegeben; Bedingungen beim Herausgeber erfragen')

  await clara.press('Beitragen', 'Interesse oder Nutzung melden')
  await clara.check('choose-solution')
  await clara.press(TITLE)
  await clara.tick('Interesse')
  await clara.press('Weiter zur Vorschau')
  await publish()
  await clara.press(TITLE)
  await clara.sees('1 Kreis prüft es')

  await clara.page.goto(entry)
  await clara.press('Unsere Nutzung ändern')
  await clara.tick('Betrieb')
  await clara.unfold('Weitere Angaben')
  await clara.fill({ 'Wer betreibt': 'Wir selbst', 'Euro im Jahr': '1.200', Erfahrungen: 'Die Umstellung gelang in zwei Wochen.' })
  await clara.check('use')
  await clara.press('Weiter zur Vorschau')
  await publish()
  await anna.awaits(entry, 'Die Umstellung gelang in zwei Wochen.')
  await anna.sees('1.200 €')
}

async function releaseAndRecall (entry) {
  await anna.press('Neue Version veröffentlichen')
  await anna.check('release')
  await anna.fill({ 'Neue Versionsnummer': '2.0', 'Was ist neu': 'Erinnerung per E-Mail.' })
  await anna.page.getByLabel('Dateien auswählen').setInputFiles({ name: 'Anleitung.pdf', mimeType: 'application/pdf', buffer: Buffer.concat([PDF, PDF]) })
  await anna.press('Weiter zur Vorschau')
  await anna.sees('Ersetzte Datei')
  await sendAndApprove()
  await clara.awaits('/new', `Uelzen hat Version 2.0 von „${TITLE}“ veröffentlicht`)
  await clara.check('news')

  await anna.page.goto(entry)
  await anna.press('Vor einem Fehler warnen')
  await anna.check('recall')
  await anna.tick(/^\s*Version 1\.0,/, /^\s*Version 2\.0,/)
  await anna.fill({ Grund: 'Fremde Termine sind einsehbar. Bitte abschalten.' })
  await anna.press('Weiter zur Vorschau')
  await anna.check('recall-preview')
  await sendAndApprove()
  await bernd.sees('Der Rückruf ist veröffentlicht')
  await clara.awaits('/new', 'Fremde Termine sind einsehbar.')
  await clara.sees(`Uelzen hat „${TITLE}“`)
  await anna.page.goto(entry)
  assert(!(await anna.text()).includes('Vor einem Fehler warnen'))
  await anna.check('recalled')
}

async function stop (entry) {
  await clara.page.goto(entry)
  await clara.press('Unsere Nutzung ändern')
  await clara.tick('Beendet')
  assert(!(await clara.text()).includes('Wir kennen den Rückruf'))
  await clara.press('Weiter zur Vorschau')
  assert(!(await clara.text()).includes('zurückgerufen'))
  await clara.check('end-preview')
  await publish()
  await anna.awaits(entry, 'beendet')
}

// Bernd may approve, but not what he has written himself.
async function shareDocument () {
  await bernd.press('Beitragen', 'Dokument oder Software anbieten')
  await bernd.page.getByLabel('Dateien auswählen').setInputFiles({ name: 'Gebührensatzung.pdf', mimeType: 'application/pdf', buffer: PDF })
  await bernd.press('Hochladen', 'Weiter zur Vorschau')
  await bernd.sees('Vier-Augen-Prinzip')
  assert.equal(await bernd.page.locator('button[value=approve]').count(), 0)
  await bernd.check('four-eyes')
  const mail = new URL(await bernd.page.getByText('Per E-Mail um Freigabe bitten').getAttribute('href'))
  assert.equal(mail.searchParams.get('subject'), 'Bitte um Freigabe: Gebührensatzung')

  const doris = await Clerk.signIn('doris', providerOrigin)
  await doris.page.goto(mail.searchParams.get('body').split('\n').at(-1))
  assert.deepEqual(await doris.download('a:text("Gebührensatzung.pdf")'), PDF)
  await doris.press('Freigeben und veröffentlichen')
  await clara.awaits(new URL(doris.page.url()).pathname, 'Nachnutzung melden')
  await clara.press('Nachnutzung melden', 'Weiter zur Vorschau')
  await publish()
}

async function remainingTasks (entry) {
  for (const [task, answer, approve] of [
    ['Entwarnung geben', () => anna.fill({ Grund: 'Der Fehler ist behoben.' })],
    ['Aus dem Katalog zurückziehen', () => anna.tick('Durch einen anderen Eintrag ersetzt'), 'Jetzt zurückziehen']
  ]) {
    await anna.page.goto(entry)
    await anna.press(task)
    await anna.check(task.replaceAll(' ', '-'))
    await answer()
    await anna.press('Weiter zur Vorschau')
    await sendAndApprove(approve)
  }

  await clara.press('Beitragen', 'Andere Kreise fragen')
  await clara.fill({ Titel: 'Wohngeldantrag online', 'Was möchten wir': 'Einen Antrag ohne Papier.' })
  await clara.press('Weiter zur Vorschau')
  await clara.sees('Bitte wählen Sie eine Aufgabe')
  assert.equal(await clara.page.getByLabel('Aufgabe 1').inputValue(), 'Wohngeld')
  await clara.check('need')
  await clara.press('Weiter zur Vorschau')
  await publish()
  await anna.awaits('/entries?q=Wohngeldantrag', 'Wohngeldantrag online')
  await anna.press('Wohngeldantrag online', 'Antworten')
  await anna.fill({ 'Unsere Antwort': 'Wir zeigen gern, wie unser Antrag aufgebaut ist.' })
  await anna.check('answer')
  await anna.press('Weiter zur Vorschau')
  await anna.sees('Wohngeldantrag online (Lüchow-Dannenberg)', 'zur Freigabe')

  await clara.page.goto('/')
  await clara.press('Wohngeldantrag online', 'Frage schließen')
  await clara.check('closing')
  await clara.press('Frage schließen')
  await clara.sees('ist veröffentlicht')
  await clara.page.goto('/')
  assert(!(await clara.text()).includes('Wohngeldantrag online'))

  await clara.page.goto('/edit/use?q=Kfz-Meister')
  await clara.press('Einen Dienst eintragen')
  await clara.fill({ 'Aufgabe 1': 'Kfz-Zulassung' })
  await clara.check('bought')
  await clara.press('Weiter zur Vorschau')
  await publish()

  await clara.press('Beitragen', 'Strategie')
  await clara.fill({ Titel: 'Digitalstrategie 2030', Von: '2026-01-01', 'Aufgabe 1': 'Ehrenamtsbörse' })
  await clara.page.getByLabel('Dateien auswählen').setInputFiles({ name: 'Strategie.pdf', mimeType: 'application/pdf', buffer: PDF })
  await clara.press('Weiter zur Vorschau')
  await clara.sees('Strategie.pdf', 'Ehrenamtsbörse')
  await publish()

  await clara.press('Beitragen')
  const kinds = await clara.page.locator('[aria-labelledby=kinds] a').evaluateAll(links => links.map(link => link.pathname))
  for (const path of [...kinds, '/edit/new/report', '/edit/new/service', '/edit/entries/county']) {
    assert((await clara.page.goto(path)).ok(), path)
    await clara.check(path.split('/').at(-1))
  }
}

try {
  const entry = await offerSolution()
  for (const chapter of [correct, adopt, releaseAndRecall, stop, shareDocument, remainingTasks]) await chapter(entry)
} catch (error) {
  problems.push(error.stack)
  for (const clerk of [anna, bernd, clara]) problems.push(`${clerk.page.url()}\n${(await clerk.text()).slice(0, 1500)}`)
}
await browser.close()
console.log([`${checked} pages checked`, ...problems].join('\n'))
process.exit(problems.length > 0 ? 1 : 0)
