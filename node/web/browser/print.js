// Prints a page as a PDF to standard output. Usage: node print.js URL

import { chromium } from 'playwright-core'
import { executablePath } from './chromium.js'

const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] })
const page = await browser.newPage()
await page.goto(process.argv[2], { timeout: 400_000 })
process.stdout.write(await page.pdf({ preferCSSPageSize: true }))
await browser.close()
