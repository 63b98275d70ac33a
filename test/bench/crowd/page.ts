/** Benchmarks a cluster of 10,000 on the page: time to open, frame rate and rewinding. */
import type { Page } from '@playwright/test'
import { writeCrowd } from '../../../src/session/crowd/link.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { launchBrowser, openPage } from '../browser.ts'
import { watchFrames, workOf } from '../frames.ts'
import { quantile } from '../statistics.ts'
import { formatTable, verdict } from '../table.ts'

const NODES = 10_000
const REGISTRY = { ...LOCAL_REGISTRY, maximumNodes: NODES }
/** The length of the history to rewind. Rumour rounds are quick to run and as large as any others. */
const ROUNDS = 1000
const STEPS = 100
const PLAYED_MS = 8_000
/** The page prefetches its lazy chunks in the first seconds, which must not count towards the cluster. */
const OPENING_MS = 4_000
const BARS = { startMs: 3000, frameP95Ms: 18, scrubMs: 16, leapMs: 16 }

export type CrowdPageFigures = Readonly<Record<keyof typeof BARS, number>>

/** Benchmarks the built page at `url`, prints the figures with their targets and returns them. */
export async function benchCrowdPage(url: string): Promise<CrowdPageFigures> {
  const browser = await launchBrowser()
  try {
    const open = () => browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en' })
    const first = await open()
    await openPage(first, url)
    await first.waitForTimeout(OPENING_MS)
    await first.getByRole('button', { name: 'Scale' }).click()
    await first.locator('.crowd-form [name=nodes]').selectOption(String(NODES))
    const startMs = await first.evaluate(timeStart)
    const { intervals } = await first.evaluate(watchFrames, PLAYED_MS)
    await first.close()
    const figures = {
      startMs,
      frameP95Ms: quantile(intervals, 0.95),
      ...(await timeScrubbing(await open(), url)),
    }
    print(figures)
    return figures
  } finally {
    await browser.close()
  }
}

/**
 * Runs in the page. Times from the click that starts a large cluster to the frame that shows it in place of
 * the suggested one.
 */
function timeStart(): Promise<number> {
  const beganMs = performance.now()
  document.querySelector<HTMLElement>('.crowd-form button')?.click()
  return new Promise((resolve) => {
    const look = (): void => {
      if (document.querySelector('.crowd-field canvas[aria-label^="10,000"]'))
        requestAnimationFrame(() => resolve(performance.now() - beganMs))
      else requestAnimationFrame(look)
    }
    look()
  })
}

/**
 * Measures main-thread work for each slider step over a thousand rounds, and for each end-to-end jump, which
 * changes every node.
 */
async function timeScrubbing(page: Page, url: string): Promise<Pick<CrowdPageFigures, 'scrubMs' | 'leapMs'>> {
  const read = readScenario({ protocol: 'rumour', nodes: NODES }, REGISTRY)
  if (!read.ok) throw new Error(read.problem.code)
  const view = { scenario: read.value, member: 0, close: null, marks: [0] }
  await page.goto(url + writeCrowd({ view, round: ROUNDS }, REGISTRY))
  await page.getByText(`Round ${ROUNDS.toLocaleString('en')}`, { exact: true }).waitFor({ timeout: 600_000 })
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  await page.locator('.crowd-time').focus()
  const timed = async (keys: readonly string[]): Promise<number> => {
    const before = await workOf(session)
    for (let step = 0; step < STEPS; step++) await page.keyboard.press(keys[step % keys.length] as string)
    const after = await workOf(session)
    return (after.taskMs - before.taskMs) / STEPS
  }
  return { scrubMs: await timed(['ArrowLeft']), leapMs: await timed(['Home', 'End']) }
}

function print(figures: CrowdPageFigures): void {
  console.log(
    `\nA crowd of ${NODES} in the page; scrubbing with ${ROUNDS} rounds behind it, as work of the page's thread\n`,
  )
  const names = {
    startMs: 'until it is seen, ms',
    frameP95Ms: 'frames while it runs, p95 ms',
    scrubMs: 'a step back, ms',
    leapMs: 'from one end to the other, ms',
  }
  const rows = Object.entries(BARS).map(([name, bar]) => {
    const value = figures[name as keyof typeof BARS]
    return [`${names[name as keyof typeof BARS]}, at most ${bar}`, value.toFixed(1), verdict(value <= bar)]
  })
  console.log(formatTable(rows))
}
