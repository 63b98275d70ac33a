/**
 * Benchmarks the engine against the baseline mesh, with a single thread for reference, alternating in one
 * run.
 */
import type { Page } from '@playwright/test'
import { launchBrowser } from './browser.ts'
import type { ContenderName } from './page/contender.ts'
import type { Plan, Sample } from './page/page.ts'
import { openSite } from './site.ts'
import { median } from './statistics.ts'
import { formatTable, verdict } from './table.ts'

const PLANS: readonly Plan[] = [
  { nodes: 12, first: 50, next: 50, warmUp: 1500, rounds: 200, steps: 100 },
  { nodes: 64, first: 50, next: 50, warmUp: 450, rounds: 100, steps: 50 },
  { nodes: 256, first: 20, next: 80, warmUp: 70, rounds: 40, steps: 20 },
]
/** Loads and compiles the page while running almost nothing. */
const WARMING = { first: 1, next: 0, warmUp: 1, rounds: 1, steps: 1 }
/** The factor by which a brief measurement is shorter. */
const BRIEF = 4
const CONTENDERS: readonly ContenderName[] = ['ours', 'bare', 'local']
const TIMES = ['readyMs', 'firstMs', 'earlyMs', 'roundMs', 'stepMs'] as const
const NAMES = {
  readyMs: 'ready',
  firstMs: 'one of the first rounds',
  earlyMs: 'one of the first hundred',
  roundMs: 'a round',
  stepMs: 'a round, stepped',
}
/** The maximum ratio of the engine's time to the baseline mesh's. */
const BARS = { readyMs: 1.5, firstMs: 1.5, earlyMs: 2, roundMs: 1.5, stepMs: 1.5 }
/** The operating system takes a while to release a closed page's threads. */
const REST_MS = 300

export interface EngineFigure {
  readonly nodes: number
  readonly time: (typeof TIMES)[number]
  readonly oursMs: number
  readonly bareMs: number
  readonly localMs: number
  readonly ratio: number
  readonly passes: boolean
}

/**
 * Measures each size `repeats` times, prints the table and returns its figures. A brief measurement has fewer
 * rounds, and so benefits less from JIT optimisation. `engineFlags` are V8 flags for finding the engine's
 * bottleneck.
 */
export async function benchEngine(
  repeats: number,
  sizes: readonly number[],
  isBrief: boolean,
  engineFlags = '',
): Promise<readonly EngineFigure[]> {
  const site = await openSite()
  const browser = await launchBrowser(engineFlags === '' ? [] : [`--js-flags=${engineFlags}`])
  try {
    const page = await browser.newPage()
    const figures: EngineFigure[] = []
    const plans = PLANS.filter(({ nodes }) => sizes.includes(nodes)).map((plan) =>
      isBrief ? briefly(plan) : plan,
    )
    for (const plan of plans) {
      const samples = await sampleInTurns(page, site.url, plan, repeats)
      figures.push(...TIMES.map((time) => figureOf(plan.nodes, time, samples)))
      console.log(
        `${plan.nodes} nodes: ${Math.round(median(samples.ours.map(({ words }) => words)))} trace words per round`,
      )
    }
    printFigures(figures, repeats)
    return figures
  } finally {
    await browser.close()
    await site.close()
  }
}

function briefly({ warmUp, rounds, steps, ...early }: Plan): Plan {
  const part = (count: number): number => Math.ceil(count / BRIEF)
  return { ...early, warmUp: part(warmUp), rounds: part(rounds), steps: part(steps) }
}

type Samples = Record<ContenderName, Sample[]>

async function sampleInTurns(page: Page, url: string, plan: Plan, repeats: number): Promise<Samples> {
  const samples: Samples = { ours: [], bare: [], local: [] }
  // The first iteration only warms the browser's caches.
  for (let repeat = -1; repeat < repeats; repeat++)
    for (const name of CONTENDERS) {
      await page.goto(url)
      await page.waitForTimeout(REST_MS)
      const sample = await page.evaluate(([contender, what]) => window.measure(contender, what), [
        name,
        repeat < 0 ? { ...plan, ...WARMING } : plan,
      ] as const)
      if (repeat >= 0) samples[name].push(sample)
    }
  return samples
}

function figureOf(nodes: number, time: (typeof TIMES)[number], samples: Samples): EngineFigure {
  const middle = (name: ContenderName): number => median(samples[name].map((sample) => sample[time]))
  const [oursMs, bareMs, localMs] = [middle('ours'), middle('bare'), middle('local')]
  const ratio = oursMs / bareMs
  return { nodes, time, oursMs, bareMs, localMs, ratio, passes: ratio <= BARS[time] }
}

function printFigures(figures: readonly EngineFigure[], repeats: number): void {
  const head = ['', 'nodes', 'engine ms', 'baseline ms', 'ratio', 'bar', '', 'one thread ms']
  const rows = figures.map(({ nodes, time, oursMs, bareMs, localMs, ratio, passes }) => [
    NAMES[time],
    String(nodes),
    oursMs.toFixed(2),
    bareMs.toFixed(2),
    ratio.toFixed(2),
    BARS[time].toFixed(1),
    verdict(passes),
    localMs.toFixed(2),
  ])
  console.log(`\nThe engine against the baseline mesh, medians of ${repeats}\n`)
  console.log(formatTable([head, ...rows]))
}
