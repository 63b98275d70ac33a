/** Benchmarks the page from 5 nodes to 10,000: start, frames, the controls' response, memory and rewinding. */
import type { Page } from '@playwright/test'
import { launchBrowser, openPage } from '../browser.ts'
import { watchFrames, workOf } from '../frames.ts'
import { quantile } from '../statistics.ts'
import { formatTable, verdict } from '../table.ts'
import { megabytesIn } from './shards.ts'

const SIZES = [5, 64, 256, 4096, 10_000]
/** The same as in `shards.ts`, whose memory figure is the target here. */
const PARAMS = { tFailMs: 60_000 }
const ROUNDS_PER_SECOND = 4
/** The length of the history to rewind. Rumour rounds are quick to run and as large as any others. */
const ROUNDS = 1000
const STEPS = 100
const PLAYED_MS = 8_000
/** The page prefetches its lazy chunks in the first seconds, which must not count towards the cluster. */
const OPENING_MS = 4_000
const VIEWPORT = { viewport: { width: 1440, height: 900 }, locale: 'en' }

const TARGETS = { startMs: 3000, frameP95Ms: 20, responseMs: 100, megabytes: 520 }
const SCRUB_TARGET_MS = 16

type SizeFigures = Readonly<Record<keyof typeof TARGETS | 'nodes', number>>

export interface LargePageFigures extends SizeFigures {
  readonly scrubMs: number
  readonly leapMs: number
  /** The other figures are those of the largest size. */
  readonly sizes: readonly SizeFigures[]
}

/** Benchmarks the built page at `url`, prints the figures with their targets and returns them. */
export async function benchLargePage(url: string): Promise<LargePageFigures> {
  const sizes: SizeFigures[] = []
  for (const nodes of SIZES) sizes.push(await inNewBrowser(url, (page) => measureSize(page, nodes)))
  const figures = { ...(sizes.at(-1) as SizeFigures), ...(await inNewBrowser(url, timeScrubbing)), sizes }
  print(figures)
  return figures
}

/** A browser of its own keeps each measurement's memory apart. */
async function inNewBrowser<T>(url: string, measure: (page: Page) => Promise<T>): Promise<T> {
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage(VIEWPORT)
    await openPage(page, url)
    await page.waitForTimeout(OPENING_MS)
    return await measure(page)
  } finally {
    await browser.close()
  }
}

async function measureSize(page: Page, nodes: number): Promise<SizeFigures> {
  const browser = page.context().browser()
  if (browser === null) throw new Error('the page has no browser')
  const before = await megabytesIn(browser)
  const startMs = await page.evaluate(
    async (scenario) => {
      const beganMs = performance.now()
      await window.playground.load(scenario)
      await new Promise(requestAnimationFrame)
      return performance.now() - beganMs
    },
    { nodes, params: PARAMS },
  )
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: `${ROUNDS_PER_SECOND} rounds/s` })
  await page.evaluate(() => window.playground.play())
  const { intervals } = await page.evaluate(watchFrames, PLAYED_MS)
  // The growth over the opening page, before a replay adds a second cluster.
  const megabytes = (await megabytesIn(browser)) - before
  return {
    nodes,
    startMs,
    frameP95Ms: quantile(intervals, 0.95),
    responseMs: await timeControls(page),
    megabytes,
  }
}

/** Uses each control with real input, and returns the longest time from an input to the paint after it. */
async function timeControls(page: Page): Promise<number> {
  const durations = await page.evaluateHandle(() => {
    // The browser reports no event that takes less than 16 ms.
    const found = [16]
    new PerformanceObserver((list) =>
      found.push(...list.getEntries().map(({ duration }) => duration)),
    ).observe({
      type: 'event',
      durationThreshold: 16,
    } as PerformanceObserverInit)
    return found
  })
  const click = (name: string | RegExp) => () => page.getByRole('button', { name, exact: true }).click()
  const press = (key: string) => () => page.keyboard.press(key)
  const kill = async (): Promise<void> => {
    await page.evaluate(() => window.playground.select(3))
    await page.keyboard.press('Delete')
  }
  const controls = [
    click('Pause'),
    click('Next round'),
    kill,
    click('Back one round'),
    click(/^Undo/),
    click(/^Redo/),
  ]
  for (const use of [...controls, press('x'), press('Escape'), click('Play')]) {
    await use()
    await page.waitForTimeout(1000)
  }
  return durations.evaluate((found) => Math.max(...found))
}

/**
 * Measures main-thread work for each step back over a thousand rounds, and for each end-to-end jump, which
 * changes every node.
 */
async function timeScrubbing(page: Page): Promise<Pick<LargePageFigures, 'scrubMs' | 'leapMs'>> {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.evaluate(async (rounds) => {
    await window.playground.load({ protocol: 'rumour', nodes: 10_000 })
    await window.playground.step(rounds)
  }, ROUNDS)
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const timed = async (keys: readonly string[]): Promise<number> => {
    const before = await workOf(session)
    for (let step = 0; step < STEPS; step++) {
      await page.keyboard.press(keys[step % keys.length] as string)
      await page.evaluate(() => new Promise(requestAnimationFrame))
    }
    return ((await workOf(session)).taskMs - before.taskMs) / STEPS
  }
  return { scrubMs: await timed(['ArrowLeft']), leapMs: await timed(['Home', 'End']) }
}

function print({ sizes, scrubMs, leapMs }: LargePageFigures): void {
  const names = {
    startMs: 'start, ms',
    frameP95Ms: 'frame p95, ms',
    responseMs: 'slowest control, ms',
    megabytes: 'MB',
  }
  const keys = Object.keys(TARGETS) as (keyof typeof TARGETS)[]
  const cell = (value: number, target: number): string => `${value.toFixed(1)} ${verdict(value <= target)}`
  console.log(`\nThe page at each size: timestamps at ${ROUNDS_PER_SECOND} rounds/s and 1440×900\n`)
  console.log(
    formatTable([
      ['nodes', ...keys.map((key) => `${names[key]} ≤ ${TARGETS[key]}`)],
      ...sizes.map((size) => [String(size.nodes), ...keys.map((key) => cell(size[key], TARGETS[key]))]),
    ]),
  )
  console.log(`\nWork of the page's thread with ${ROUNDS} rounds of 10,000 nodes, ms ≤ ${SCRUB_TARGET_MS}\n`)
  console.log(
    formatTable([
      ['a step back', cell(scrubMs, SCRUB_TARGET_MS)],
      ['from one end to the other', cell(leapMs, SCRUB_TARGET_MS)],
    ]),
  )
}
