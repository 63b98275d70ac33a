/** Drops each of the page's files in turn. One notice must say so, and one press must restore everything. */
import { readdirSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { inProject } from '../../../scripts/project.mjs'
import { findBrowser, findHeadlessShell } from '../../../scripts/testing/find-browser.mjs'
import { findProgram } from '../../../scripts/testing/find-program.mjs'
import { ORIGINAL_SYSTEM } from '../../../src/session/original-system.ts'
import { IS_NIGHTLY } from '../../support/sample.ts'
import { startChromium } from './chromium.ts'
import { startFirefox } from './firefox.ts'
import { serveWatched } from './site.ts'

const ENGINES = [
  { name: 'Chromium', program: findHeadlessShell() ?? findBrowser(), start: startChromium },
  { name: 'Firefox', program: findProgram('firefox'), start: startFirefox },
]

/** How the page comes to need a file, what shows that it has arrived, and the clicks that lead back to the run. */
interface Use {
  readonly scenario?: object
  readonly view?: string
  readonly clicks?: readonly string[]
  readonly goesTo?: string
  readonly pastes?: string
  /** Goes into the page's text area. */
  readonly types?: string
  readonly shows?: string
  readonly back?: readonly string[]
}

const SCRIPT = {
  protocol: 'own',
  code: {
    text: `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
function onRound() { memberList[self] = 1 }
function onMessage(from, kind, body) {}`,
    declares: { stamp: 'heartbeat', messages: ['hello'] },
  },
}
const [PLAYGROUND, LESSONS, EXPERIMENTS] = [1, 2, 3].map((n) => `.navigation > :nth-child(${n})`)
const CHINESE = {
  clicks: ['.page-menu-button', '.languages [aria-pressed=false]'],
  shows: 'html[lang=zh-CN]',
}
const LESSON = {
  clicks: [LESSONS, 'a[href*="lesson=rumour"]'],
  shows: '.lesson-place .prime',
  back: [PLAYGROUND],
}
const PROTOCOLS = [
  'all-to-all',
  'central',
  'heartbeats',
  'phi',
  'redis',
  'ring',
  'rumour',
  'swim',
  'timestamps',
]
const animation = (n: number) => ({
  clicks: ['header .share', '.share-animation > summary', `.share-animation div.row button:nth-child(${n})`],
})

/** By the file's name without its hash. Every visit needs the files that are not listed. */
const USES: Record<string, Use> = {
  ...Object.fromEntries(
    PROTOCOLS.map((protocol) => [
      `${protocol}.worker`,
      { scenario: { protocol, params: { ticksPerRound: 10 } } },
    ]),
  ),
  zh: CHINESE,
  playground: { view: 'matrix', shows: '.matrix' },
  lessons: { clicks: [LESSONS], shows: '.content > h2', back: [PLAYGROUND] },
  'lesson-thumbnails': { clicks: [LESSONS], shows: '.thumbnail path', back: [PLAYGROUND] },
  course: LESSON,
  'trial.worker': { ...LESSON, clicks: [], goesTo: '?lesson=rumour&at=1-reveal' },
  experiments: { clicks: [EXPERIMENTS], shows: '.cards', back: [PLAYGROUND] },
  'experiment-thumbnails': { clicks: [EXPERIMENTS], shows: '.thumbnail path', back: [PLAYGROUND] },
  'sweep.worker': { clicks: [EXPERIMENTS, '.cards a'], shows: '.chart[role=slider]', back: [PLAYGROUND] },
  'config.worker': {
    clicks: [EXPERIMENTS, 'a[href*="timeout"]', '.timeout-config textarea'],
    types: `# ${'x'.repeat(50_000)}\nsuspicion_mult = 7`,
    shows: '.timeout-current .is-set',
    back: [PLAYGROUND],
  },
  editor: { view: 'code', shows: '.code-editor' },
  'code-view': { view: 'code', shows: '.code-editor' },
  original: { view: 'code', shows: '.code-editor' },
  'original-panel': { scenario: ORIGINAL_SYSTEM, shows: '.fold.original' },
  'edit-pane': { view: 'code', clicks: ['.code-bar > .quiet:not(.round)'], shows: '.code-editor-heading' },
  'follow.worker': { view: 'code', clicks: ['.step-buttons > :last-child'], shows: '.step-table' },
  'shard.worker': { scenario: SCRIPT },
  'compile-protocol': { scenario: SCRIPT },
  'script-check.worker': { scenario: SCRIPT, clicks: ['.lab-head > button'] },
  'crowd.worker': { scenario: { nodes: 300 } },
  'read.worker': {
    pastes: '2025/03/04 21:07:28 [INFO] memberlist: nothing has happened\n'.repeat(3),
    shows: '.logs-error',
  },
  'gif.worker': animation(1),
  'video.worker': animation(2),
}

const assets = readdirSync(inProject('dist/assets'))
const nameOf = (file: string) => file.replace(/-[\w-]{8}\.\w+$/, '')
// No lesson of the course has a script, so none needs the trial worker's copy of the compiler.
const trialWorker = readFileSync(
  inProject(`dist/assets/${assets.find((file) => nameOf(file) === 'trial.worker')}`),
  'utf8',
)
// The typeface needs no notice, which test/browser/typeface.test.ts checks.
const files = assets.filter((file) => !trialWorker.includes(file) && !file.startsWith('inter-'))

/** The entry, the styles, a language, a page, the editor, a worker, and a worker that another starts. */
const ONE_OF_EACH_KIND = [
  'index',
  'style',
  'zh',
  'lessons',
  'editor',
  'coordinator.worker',
  'timestamps.worker',
]

function isDroppedIn(engine: string, chunk: string): boolean {
  if (IS_NIGHTLY || ONE_OF_EACH_KIND.includes(chunk)) return true
  // The protocols' workers all load in the same way.
  return engine === 'Chromium' && !PROTOCOLS.some((protocol) => chunk === `${protocol}.worker`)
}

const soon = (claim: () => unknown) => vi.waitFor(claim, { timeout: 45_000, interval: 100 })

for (const { name, program, start } of ENGINES)
  describe.skipIf(program === undefined)(name, () => {
    let browser: Awaited<ReturnType<typeof start>>
    beforeAll(async () => {
      browser = await start(program as string)
      await browser.resize(1440, 900)
    })
    afterAll(() => browser?.close())

    const visibleTexts = (selector: string) =>
      browser.run(
        (all) =>
          [...document.querySelectorAll(all)]
            .filter((one) => one.checkVisibility({ visibilityProperty: true }))
            .map((one) => one.textContent),
        selector,
      )
    const see = (selector: string) =>
      soon(async () => expect(await visibleTexts(selector), selector).not.toEqual([]))
    const clickAll = async (selectors: readonly string[] = []) => {
      for (const selector of selectors) {
        await see(selector)
        await browser.run((one) => document.querySelector<HTMLElement>(one)?.click(), selector)
      }
    }
    const failureNotices = async () =>
      (await visibleTexts('[role=alert], [data-stopped] #start [data-why]')).filter((text) =>
        /Try again|重试/.test(text),
      )
    const expectRound = (round: number) =>
      soon(async () =>
        expect((await visibleTexts('.position b'))[0]).toMatch(new RegExp(`^\\D+${round}\\D*$`)),
      )

    test.each(files.filter((file) => isDroppedIn(name, nameOf(file))).map((file) => [nameOf(file), file]))(
      '%s',
      async (chunk, file) => {
        const use = USES[chunk] ?? {}
        let isDown = true
        let hasArrived = false
        // A new port is a new origin, with an empty cache. Over plain http there is no service worker.
        const site = await serveWatched((path) => {
          if (!path.endsWith(file)) return path === '/sw.js'
          hasArrived = !isDown
          return isDown
        })
        onTestFinished(site.close)
        const scenario = { nodes: 3, actions: [{ at: 10, kind: 'kill', node: 1 }], ...use.scenario }
        const link = Buffer.from(JSON.stringify({ scenario, tick: 30, view: use.view })).toString('base64url')
        await browser.open(`${site.url}#run=${link}`)
        if (use.clicks || use.pastes) await expectRound(3)
        await clickAll(use.clicks)
        if (use.goesTo)
          await browser.run((url) => {
            history.pushState(null, '', url)
            dispatchEvent(new PopStateEvent('popstate'))
          }, use.goesTo)
        if (use.pastes)
          await browser.run((text) => {
            const clipboardData = { getData: () => text, files: [] }
            dispatchEvent(Object.assign(new Event('paste'), { clipboardData }))
          }, use.pastes)
        if (use.types)
          await browser.run((text) => {
            document.querySelector('textarea').focus()
            document.execCommand('insertText', false, text)
          }, use.types)

        await soon(async () =>
          expect(await failureNotices()).toEqual([expect.stringMatching(/could not be (down)?loaded/)]),
        )
        isDown = false
        const isInDialog = (await visibleTexts('dialog')).length > 0
        await browser.click(isInDialog ? 'dialog .notice button' : '#start button, .notice button')
        await soon(() => expect(hasArrived).toBe(true))
        if (use.shows) await see(use.shows)
        if (isInDialog) await browser.press('Escape')
        await clickAll(use.back)

        await expectRound(3)
        await see('.page')
        const address = await browser.run(() => location.hash)
        await browser.run(() => document.querySelector('main')?.focus())
        await browser.press('ArrowRight')
        await expectRound(4)
        await soon(async () => expect(await browser.run(() => location.hash)).not.toBe(address))
        const written = await browser.run(() => location.hash.slice('#run='.length))
        expect(JSON.parse(Buffer.from(written, 'base64url').toString()).scenario).toMatchObject({
          nodes: scenario.nodes,
          actions: scenario.actions,
        })
        expect(await browser.run(() => getComputedStyle(document.querySelector('.page')).display)).toBe(
          'grid',
        )
        expect(await failureNotices()).toEqual([])
      },
    )
  })
