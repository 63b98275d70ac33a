/** Benchmarks a comparison run: frame rate while both clusters play, and the time to seek both. */
import type { Page } from '@playwright/test'
import { launchBrowser, openPage } from './browser.ts'
import { measureFrames } from './frames.ts'
import { median, quantile } from './statistics.ts'
import { verdict } from './table.ts'

const NODES = 32
const ROUNDS = 200
const SEEKS = 100
const WARM_UP_MS = 4_000
const BARS = { frameP95Ms: 20, seekP95Ms: 16 }

export interface CompareFigures {
  readonly frameP95Ms: number
  /** Until the commands have returned, as for a single run. */
  readonly seekP95Ms: number
  /** Until the comparison run is drawn there too. */
  readonly bothP95Ms: number
}

/** Benchmarks the built page at `url`, prints the figures with their targets and returns them. */
export async function benchCompare(url: string, repeats: number): Promise<CompareFigures> {
  const browser = await launchBrowser()
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en' })
  await openPage(page, url)
  await page.evaluate(
    async ([nodes, rounds]) => {
      await window.playground.load({ nodes, params: { exchange: 'push-pull' } })
      await window.playground.twin({ nodes, params: { exchange: 'push-pull', fanout: 2 } })
      await window.playground.step(rounds)
      await window.playground.twin()
    },
    [NODES, ROUNDS] as const,
  )
  const seeks = await timeSeeks(page)
  await page.evaluate(() => window.playground.play())
  await page.waitForTimeout(WARM_UP_MS)
  const frames: number[] = []
  for (let repeat = 0; repeat < repeats; repeat++) frames.push((await measureFrames(page)).p95Ms)
  await browser.close()
  const figures = {
    frameP95Ms: median(frames),
    seekP95Ms: quantile(
      seeks.map(([one]) => one),
      0.95,
    ),
    bothP95Ms: quantile(
      seeks.map(([, both]) => both),
      0.95,
    ),
  }
  console.log(`\nTwo clusters of ${NODES} nodes side by side, push-pull, after ${ROUNDS} rounds`)
  for (const [name, bar] of Object.entries(BARS)) {
    const value = figures[name as keyof typeof BARS]
    console.log(`  ${name}: ${value.toFixed(1)} (at most ${bar}) ${verdict(value <= bar)}`)
  }
  console.log(`  bothP95Ms: ${figures.bothP95Ms.toFixed(1)} until both clusters are drawn`)
  return figures
}

/** Times random seeks, until the run's frame can be read and until the comparison run's can. */
function timeSeeks(page: Page): Promise<(readonly [one: number, both: number])[]> {
  return page.evaluate(
    async ([seeks, last]) => {
      const times: [number, number][] = []
      for (let i = 0; i < seeks; i++) {
        const tick = (i * 7919) % last
        const began = performance.now()
        await window.playground.seek(tick)
        await window.playground.frame()
        const one = performance.now() - began
        await window.playground.twin()
        times.push([one, performance.now() - began])
      }
      return times
    },
    [SEEKS, ROUNDS * 10] as const,
  )
}
