/** Benchmarks a recording: seeking, acting in the past, and memory use. */
import type { Page } from '@playwright/test'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { createTrace } from '../../src/sim/trace/trace.ts'
import { scenarioOf } from '../support/play.ts'
import { launchBrowser, openPage } from './browser.ts'
import { median, quantile } from './statistics.ts'
import { verdict } from './table.ts'

const NODES = 64
const ROUNDS = 1000
const SEEKS = 300
const ACTS = 5
const EARLY_ROUND = 10
const SMALL_BUDGET_MEGABYTES = 32
const BARS = { seekP95Ms: 16, actMs: 700, traceMegabytes: 100 }

export interface RecordingFigures {
  readonly seekP95Ms: number
  readonly actMs: number
  readonly traceMegabytes: number
  readonly longTraceMegabytes: number
  /**
   * After a run five times as long on a small budget: whether an early frame is unchanged, and how long it
   * takes to load.
   */
  readonly earlySame: boolean
  readonly earlyMs: number
}

/** Benchmarks the built page at `url`, prints the figures with their targets and returns them. */
export async function benchRecording(url: string): Promise<RecordingFigures> {
  const browser = await launchBrowser()
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  await openPage(page, url)
  await page.evaluate(
    async ([nodes, ticks]) => {
      await window.playground.load({ nodes })
      await window.playground.seek(ticks as number)
    },
    [NODES, ROUNDS * 10],
  )
  const seeks = await timeSeeks(page)
  const acts: number[] = []
  for (let i = 0; i < ACTS; i++) acts.push(await timeAct(page, 3 + i))
  const early = await lookBack(page, url)
  await browser.close()
  const figures = {
    seekP95Ms: quantile(seeks, 0.95),
    actMs: median(acts),
    traceMegabytes: traceMegabytes(ROUNDS),
    longTraceMegabytes: traceMegabytes(5 * ROUNDS),
    ...early,
  }
  console.log(`\nA recording of ${NODES} nodes and ${ROUNDS} rounds`)
  for (const [name, bar] of Object.entries(BARS)) {
    const value = figures[name as keyof typeof BARS]
    console.log(`  ${name}: ${value.toFixed(1)} (at most ${bar}) ${verdict(value <= bar)}`)
  }
  console.log(
    `  longTraceMegabytes: ${figures.longTraceMegabytes.toFixed(1)} after ${5 * ROUNDS} rounds (at most 256)`,
  )
  console.log(
    `  round ${EARLY_ROUND} of ${5 * ROUNDS} within ${SMALL_BUDGET_MEGABYTES} MB: replayed in ${early.earlyMs.toFixed(0)} ms, ${early.earlySame ? 'same frame' : 'DIFFERENT FRAME'}`,
  )
  return figures
}

/** Reads an early round, runs until it is evicted, and reads it again. */
async function lookBack(page: Page, url: string): Promise<Pick<RecordingFigures, 'earlySame' | 'earlyMs'>> {
  await openPage(page, `${url}?budget=${SMALL_BUDGET_MEGABYTES}`)
  return page.evaluate(
    async ([nodes, early, last]) => {
      const look = async (): Promise<string> => {
        await window.playground.seek(early as number)
        return JSON.stringify([await window.playground.frame(), await window.playground.digest()])
      }
      await window.playground.load({ nodes })
      const before = await look()
      await window.playground.seek(last as number)
      const began = performance.now()
      const after = await look()
      return { earlySame: after === before, earlyMs: performance.now() - began }
    },
    [NODES, EARLY_ROUND * 10, 5 * ROUNDS * 10],
  )
}

/** Times random seeks, each until its frame can be read. */
function timeSeeks(page: Page): Promise<number[]> {
  return page.evaluate(
    async ([seeks, last]) => {
      const times: number[] = []
      for (let i = 0; i < (seeks as number); i++) {
        // Stepping by a large prime covers the whole run without a pattern.
        const tick = (i * 7919) % (last as number)
        const began = performance.now()
        await window.playground.seek(tick)
        await window.playground.frame()
        times.push(performance.now() - began)
      }
      return times
    },
    [SEEKS, ROUNDS * 10],
  )
}

/** Times an action at round 900 of a run played to round 1,000, until the cluster is running again. */
function timeAct(page: Page, node: number): Promise<number> {
  return page.evaluate(
    async ([victim, at, end]) => {
      await window.playground.seek(end as number)
      await window.playground.seek(at as number)
      const began = performance.now()
      await window.playground.act({ kind: 'kill', node: victim })
      await window.playground.step(1)
      return performance.now() - began
    },
    [node, ROUNDS * 9, ROUNDS * 10],
  )
}

/** Returns the size of the trace after the given rounds, which is the same on any thread. */
function traceMegabytes(rounds: number): number {
  const scenario = scenarioOf({ nodes: NODES })
  const trace = createTrace({ nodes: NODES, ticksPerRound: 10 })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  for (let round = 1; round <= rounds; round++)
    for (const chunk of engine.run(round * 10)) trace.append(chunk)
  return trace.bytes / 1024 / 1024
}
