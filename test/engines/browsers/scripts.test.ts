/** Scripts give the same results in Firefox and WebKit as in Node, including faulty and hostile ones. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findProgram } from '../../../scripts/testing/find-program.mjs'
import { HOSTILE_SCRIPTS } from '../../support/hostile-scripts.ts'
import { PROTOCOL_LISTINGS } from '../../support/listings.ts'
import { share } from '../../support/sample.ts'
import { bundle } from '../bundle.ts'
import { exitsOf, inBrief, listingDigests } from '../script-digests.ts'
import type { Browser } from './browser.ts'
import { startFirefox } from './firefox.ts'
import { startWebKit } from './webkit.ts'

declare global {
  interface Window {
    listingDigestsOf(protocol: string, from: number, to: number): string
    endsInBrief(from: number, to: number): string
  }
}

const ENGINES = [
  { name: 'Firefox', program: findProgram('firefox'), start: startFirefox },
  { name: 'WebKit', program: findProgram('webkit'), start: startWebKit },
]
const FUZZ_RUNS = share(10, 3)
/** Every hostile script, and then mistyped ones. */
const ENDS = HOSTILE_SCRIPTS.length + share(210, 50)
/** A batch size that stays within the timeouts. */
const PART = 50

/** The results in Node, computed once and shared by all engines. */
const known = new Map<string, string>()
function digestsHere(protocol: string, from: number, to: number): string {
  const key = `${protocol} ${from} ${to}`
  const digests = known.get(key) ?? inBrief(listingDigests(protocol, from, to))
  known.set(key, digests)
  return digests
}

let script = ''
beforeAll(async () => {
  script = await bundle('script-digests.ts')
})

for (const { name, program, start } of ENGINES) {
  describe.skipIf(program === undefined)(name, () => {
    let browser: Browser
    beforeAll(async () => {
      browser = await start(program as string)
      await browser.open('about:blank')
      // This page has no CSP.
      await browser.run((code) => {
        const element = document.createElement('script')
        element.textContent = code
        document.documentElement.append(element)
      }, script)
    })
    afterAll(() => browser?.close())

    test.each(PROTOCOL_LISTINGS.map(({ protocol }) => protocol))('%s', async (protocol) => {
      for (let from = 0; from < FUZZ_RUNS; from += PART) {
        const to = Math.min(FUZZ_RUNS, from + PART)
        const there = browser.run((...which) => window.listingDigestsOf(...which), protocol, from, to)
        // Meanwhile, compute the same in Node.
        const here = digestsHere(protocol, from, to)
        expect(await there).toBe(here)
      }
    })

    test('faulty and hostile scripts', async () => {
      for (let from = 0; from < ENDS; from += PART) {
        const there = await browser.run((...which) => window.endsInBrief(...which), from, from + PART)
        expect(there, `from ${from} on`).toBe(inBrief(exitsOf(from, from + PART)))
      }
    })
  })
}
