import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { findProgram } from '../../../scripts/testing/find-program.mjs'
import { generateFuzzCase } from '../../../src/analysis/fuzz/fuzz-case.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { MENU_VIEWS, VIEW_NAMES } from '../../browser/controls.ts'
import { cli } from '../../support/cli.ts'
import { drawScenario } from '../../support/numbered-scenarios.ts'
import { digestOf, play, scenarioOf } from '../../support/play.ts'
import { atNight, combinations, share } from '../../support/sample.ts'
import { expectAsInOneThread, LARGE_SCENARIOS, recordResponses } from '../../support/worker-agreement.ts'
import type { Browser } from './browser.ts'
import { startFirefox } from './firefox.ts'
import { serveWatched } from './site.ts'
import { startWebKit } from './webkit.ts'

declare global {
  interface Window {
    /** The text of the file that was saved last. */
    readonly saved?: string
    /** The original `postMessage`, before a test intercepts it. */
    post?: Worker['postMessage']
  }
}

const ENGINES = [
  {
    name: 'Firefox',
    program: findProgram('firefox'),
    start: startFirefox,
    // It caches closed pages, and allows 512 workers.
    documents: [...atNight([256, 256]), ...Array<number>(10).fill(64)],
  },
  {
    name: 'WebKit',
    program: findProgram('webkit'),
    start: startWebKit,
    documents: [64],
  },
]

const ROUNDS = 12
// These check each engine's real workers; scripts.test.ts compares many more runs in its JavaScript engine.
const CASES = share(12, 4)
const SHARDED = share(4, 2)
const KILLED = { nodes: 12, seed: 7, actions: [{ at: 20, kind: 'kill', node: 3 }] }
const PLAN = {
  measure: 'noticing',
  scenario: { protocol: 'swim' },
  across: { name: 'nodes', values: [3, 8] },
  lines: { name: 'loss', values: [0, 20] },
  trials: 30,
  seed: 5,
}

/** Polls until an assertion holds, allowing for a busy machine. */
const soon = <Value>(claim: () => Promise<Value>) => vi.waitFor(claim, { timeout: 30_000, interval: 30 })

/** The link to one run, created by the first engine tested. */
let made: string | null = null

let site: Awaited<ReturnType<typeof serveWatched>>
beforeAll(async () => {
  site = await serveWatched()
})
afterAll(() => site?.close())

for (const { name, program, start, documents } of ENGINES) {
  describe.skipIf(program === undefined)(name, () => {
    let browser: Browser
    beforeAll(async () => {
      browser = await start(program as string)
    })
    afterAll(() => browser?.close())
    afterEach(async () => expect(await browser.run(() => window.errors)).toEqual([]))

    let pages = 0
    /** Opens the page as a new document and waits for its API. */
    const openPage = async (fragment = '') => {
      await browser.open(`${site.url}?load=${++pages}${fragment}`)
      await arrive()
    }
    /**
     * Waits for the newest page, because WebKit's driver may respond while the previous one is still loaded.
     */
    const arrive = () =>
      soon(async () =>
        expect(
          await browser.run(
            (page) =>
              location.search.split('&')[0] === page &&
              document.querySelector('.position b, .content > h2') !== null,
            `?load=${pages}`,
          ),
        ).toBe(true),
      )
    const see = async (selector: string) =>
      expect(await browser.run((one) => document.querySelector(one) !== null, selector), selector).toBe(true)
    const state = () => browser.run(() => window.playground.state())
    const digest = () => browser.run(() => window.playground.digest())
    /** Loads a scenario, steps through its rounds and returns the digest. */
    const load = (scenario: object, rounds: number) =>
      browser.run(
        async (given, count) => {
          await window.playground.load(given)
          await window.playground.step(count)
          return window.playground.digest()
        },
        scenario,
        rounds,
      )
    /** Makes the page's clusters use this many workers, or one per node if there are fewer nodes. */
    const runIn = (shards: number) =>
      browser.run((most) => {
        window.post ??= Worker.prototype.postMessage
        const { post } = window
        Worker.prototype.postMessage = function postMessage(message, ...rest: unknown[]) {
          if (message.method === 'begin') message.args[2] = Math.min(most, message.args[0].nodes)
          Reflect.apply(post, this, [message, ...rest])
        }
      }, shards)
    /** Starts capturing the text of the last saved file. */
    const keepSaved = () =>
      browser.run(() => {
        const { createObjectURL } = URL
        URL.createObjectURL = (blob) => {
          if (blob instanceof Blob) blob.text().then((text) => Object.assign(window, { saved: text }))
          return createObjectURL(blob)
        }
      })
    /** Returns the file that a dialog's button saves, once it is available. */
    const savedBy = (name: string) =>
      soon(() =>
        browser.run((wanted) => {
          const buttons = [...document.querySelectorAll<HTMLElement>('dialog[open] button')]
          if (window.saved === undefined) buttons.find(({ textContent }) => textContent === wanted)?.click()
          if (window.saved === undefined) throw new Error('nothing was saved yet')
          return window.saved
        }, name),
      )
    const expected = (scenario: object, rounds: number) => digestOf(play(scenarioOf(scenario), rounds))

    test('gives the single-thread digest right after the page has opened', async () => {
      for (const { rounds, ...scenario } of [
        { ...KILLED, rounds: ROUNDS },
        { nodes: 64, protocol: 'swim', params: { dialect: 'memberlist' }, rounds: 4 },
        { nodes: 128, protocol: 'heartbeats', rounds: 2 },
      ]) {
        await openPage()
        expect(await load(scenario, rounds), JSON.stringify(scenario)).toBe(expected(scenario, rounds))
      }
    })

    test(`gives the same digest for ${CASES} random scenarios`, async () => {
      await openPage()
      for (let number = 0; number < CASES; number++) {
        const { scenario, rounds } = drawScenario(number)
        const wanted = digestOf(play(scenario, rounds))
        expect(await load(scenario, rounds), JSON.stringify({ number, rounds, scenario })).toBe(wanted)
      }
    }, 400_000)

    test(`gives the same digest for ${SHARDED} fuzzed scenarios in one to four workers`, async () => {
      await openPage()
      const numbers = Array.from({ length: SHARDED }, (_, number) => number)
      for (const [number, shards] of combinations(numbers, [1, 2, 3, 4])) {
        const { scenario, rounds } = generateFuzzCase(7, number, LOCAL_REGISTRY)
        const wanted = digestOf(play(scenario, rounds))
        await runIn(shards)
        expect(await load(scenario, rounds), JSON.stringify({ shards, rounds, scenario })).toBe(wanted)
      }
    }, 400_000)

    test('creates the same link as every engine, and opens it and the saved file', async () => {
      await openPage()
      const digested = await load(KILLED, ROUNDS)
      const link = await browser.run(() => window.playground.link())
      made ??= new URL(link).hash
      expect(new URL(link).hash).toBe(made)
      await keepSaved()
      await browser.click('.share')
      await browser.click('.share-part:has([type=file]) > summary')
      const saved = await savedBy('Save')
      await openPage(made)
      await soon(async () => expect(await digest()).toBe(digested))
      await openPage()
      await browser.run((text) => {
        const data = new DataTransfer()
        data.items.add(new File([text], 'run.json', { type: 'application/json' }))
        dispatchEvent(new DragEvent('drop', { dataTransfer: data, cancelable: true }))
      }, saved)
      await soon(async () => expect(await digest()).toBe(digested))
    })

    test('measures many runs with exactly the results of the command line', async () => {
      const file = join(await mkdtemp(join(tmpdir(), 'gossip-plan-')), 'plan.json')
      await writeFile(file, JSON.stringify(PLAN))
      const { stdout } = await cli(['sweep', file])
      await openPage(`#plan=${Buffer.from(JSON.stringify(PLAN)).toString('base64url')}`)
      await keepSaved()
      await browser.click('.share')
      expect(await savedBy('Save as JSON')).toBe(stdout)
    })

    test('fits a narrow window without a scrollbar', async () => {
      await openPage()
      await load({ ...KILLED, actions: [...KILLED.actions, { at: 20, kind: 'kill', node: 5 }] }, ROUNDS)
      const tooLong = () =>
        browser.run(() =>
          [document.documentElement, ...document.querySelectorAll('body *')]
            .filter((one) => /auto|scroll/.test(getComputedStyle(one).overflowY) || one.localName === 'html')
            .filter(({ scrollHeight, clientHeight }) => [1, 2].includes(scrollHeight - clientHeight))
            .map(({ className }) => className),
        )
      expect(await tooLong()).toEqual([])
      await browser.resize(390, 844)
      await soon(async () => expect(await browser.run(() => innerWidth)).toBeLessThan(600))
      const beyondTheEdge = () =>
        browser.run(() =>
          [...document.querySelectorAll('body *')]
            // Ignore the contents of scroll containers, and text that is only for screen readers.
            .filter((one) => one.closest('.view, .tabs, .unseen') === null)
            .filter((one) => one.getBoundingClientRect().right > document.documentElement.clientWidth + 1)
            .map(({ localName, className }) => `${localName} ${className}`),
        )
      await soon(async () => expect(await beyondTheEdge()).toEqual([]))
      expect(await tooLong()).toEqual([])
      await browser.resize(1280, 900)
    })

    test('edits a script, with wrapped lines, indentation, completion, diagnostics and undo', async () => {
      await openPage()
      await browser.click('.more-views')
      await soon(() => see('.views-menu:popover-open button'))
      await browser.click(`.views-menu button:nth-child(${MENU_VIEWS.indexOf('code') + 1})`)
      await soon(() => see('.code .code-editor'))
      await browser.click('.code-bar > .quiet:not(.round)')
      await browser.resize(500, 900)
      const editor = () =>
        browser.run(() => {
          const root = document.querySelector('.edit-pane .code-editor')?.shadowRoot
          const all = (selector: string) => [...(root?.querySelectorAll(selector) ?? [])]
          const heights = all('.cm-line').map(({ clientHeight }) => clientHeight)
          return {
            isFocused: root?.activeElement?.matches('.cm-content') ?? false,
            wraps: Math.max(...heights) > Math.min(...heights),
            lines: all('.cm-line').map(({ textContent }) => textContent),
            suggestion: all('[role=option][aria-selected]')[0]?.textContent,
            errors: all('.cm-lintRange-error').length,
          }
        })
      await soon(async () =>
        expect(await editor()).toMatchObject({ isFocused: true, wraps: true, errors: 0 }),
      )
      const { lines } = await editor()
      await browser.press('/', '/', 'Enter', 'Tab', ...'perM')
      await soon(async () => expect((await editor()).suggestion).toBe('perMember'))
      expect(await editor()).toMatchObject({ errors: 1 })
      expect((await editor()).lines.slice(0, 2)).toEqual(['//', `  perM${lines[0]}`])
      await browser.pressWithControl('z')
      expect((await editor()).lines[1]).not.toContain(`perM${lines[0]}`)
      await browser.press('Escape', 'Tab')
      expect((await editor()).isFocused).toBe(false)
      await browser.resize(1280, 900)
    })

    test('releases the clusters of closed pages', async () => {
      for (const nodes of documents) {
        await openPage()
        expect(await load({ nodes }, 1), `${nodes} nodes, page ${pages}`).toBe(expected({ nodes }, 1))
      }
    })

    test('can be stepped, played and given faults by keyboard', async () => {
      await openPage()
      const position = () => browser.run(() => document.querySelector('.position b')?.textContent)
      await soon(async () => expect(await position()).toBe('round 4'))
      await browser.press('ArrowRight', 'ArrowRight', 'ArrowLeft')
      await soon(async () => expect(await position()).toBe('round 5'))
      await soon(async () => expect((await state()).round).toBe(5))
      await browser.run(() => window.playground.select(3))
      await browser.press('\ue017')
      await soon(async () => expect((await state()).nodes[3]?.truth).toBe('down'))
      await browser.press(' ')
      await soon(async () => expect((await state()).round).toBeGreaterThan(6))
      await browser.press(' ')
      expect((await state()).playing).toBe(false)
    })

    test('shows every view and every dialog', async () => {
      await openPage()
      await browser.run(() => window.playground.step(6))
      for (const [i, view] of VIEW_NAMES.entries()) {
        const tabs = VIEW_NAMES.length - MENU_VIEWS.length
        if (i >= tabs) await browser.click('.more-views')
        await browser.click(i < tabs ? `#tab-${view}` : `.views-menu button:nth-child(${i - tabs + 1})`)
        await soon(() => see(`#tab-${view}[aria-selected=true]`))
        await soon(() => see('[role=tabpanel] :is(canvas, svg, table, figure, form)'))
      }
      for (const button of ['.chip', '.share', '.help-button']) {
        if (button === '.help-button') {
          await browser.click('.page-menu-button')
          // A menu is placed in the frame after it opens.
          const overhang = () =>
            document.querySelector('.page-menu').getBoundingClientRect().right - innerWidth
          await soon(async () => expect(await browser.run(overhang)).toBeLessThanOrEqual(0))
        }
        await browser.click(button)
        await soon(() => see('dialog[open] :is(form, section, p)'))
        await browser.press('Escape')
        await soon(async () => expect(see('dialog[open]')).rejects.toThrow())
      }
    })

    test('returns to the same moment after navigating back', async () => {
      await openPage()
      const before = await load(KILLED, ROUNDS)
      await browser.run(() => {
        document.documentElement.dataset.left = 'yes'
      })
      await browser.open(`${site.url}favicon.svg`)
      await browser.back()
      // A page restored from the back/forward cache has lost its cluster, and reloads.
      await soon(() => see('html:not([data-left])'))
      await arrive()
      await soon(async () => expect((await state()).round).toBe(ROUNDS))
      expect(await digest()).toBe(before)
      await browser.run(() => window.playground.step(4))
      expect(await digest()).toBe(expected(KILLED, ROUNDS + 4))
    })

    test.each(LARGE_SCENARIOS)(
      'a large cluster of $protocol gives the same result in one worker and in several as in Node',
      async (raw) => {
        await expectAsInOneThread(async (workers, rounds) => {
          await openPage(`&workers=${workers}`)
          return browser.run(recordResponses, { raw, rounds })
        })
      },
    )
  })
}
