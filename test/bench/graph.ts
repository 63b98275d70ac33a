/** Compares the graph's frame rate while a partition plays with that of a bare canvas of as many moving circles. */
import type { Page } from '@playwright/test'
import { launchBrowser } from './browser.ts'
import { median } from './statistics.ts'
import { formatTable, verdict } from './table.ts'

const TARGET = 0.9
/** On a thread that is slowed as on a phone, it should reach half the bare canvas's rate. */
const SLOWED = { slowdown: 4, sizes: [5, 12, 64], target: 0.5 }
const ROUNDS_PER_SECOND = 2
const TICKS_PER_ROUND = 10
export const PAGE = { viewport: { width: 1440, height: 900 }, locale: 'en', serviceWorkers: 'block' } as const

export interface GraphFigures {
  readonly nodes: number
  readonly slowdown: number
  readonly graphPerSecond: number
  /** The same for each other build, measured in turns with this one. */
  readonly besidePerSecond: readonly number[]
  readonly barePerSecond: number
  readonly ratio: number
  readonly passes: boolean
}

export async function benchGraph(
  url: string,
  sizes: readonly number[],
  repeats: number,
  beside: readonly string[] = [],
  onlySlowdown?: number,
): Promise<GraphFigures[]> {
  const browser = await launchBrowser()
  const figures: GraphFigures[] = []
  try {
    const cases = onlySlowdown
      ? sizes.map((nodes) => ({ ...SLOWED, nodes, slowdown: onlySlowdown }))
      : [
          ...sizes.map((nodes) => ({ nodes, slowdown: 1, target: TARGET })),
          ...SLOWED.sizes.map((nodes) => ({ ...SLOWED, nodes })),
        ]
    for (const { nodes, slowdown, target } of cases) {
      const [graph, bare]: [number[], number[]] = [[], []]
      const others = beside.map((): number[] => [])
      for (let repeat = 0; repeat < repeats; repeat++) {
        for (const [index, otherUrl] of beside.entries()) {
          const other = await browser.newPage(PAGE)
          others[index].push((await playPartition(other, otherUrl, nodes, slowdown)).perSecond)
          await other.close()
        }
        const page = await browser.newPage(PAGE)
        const { perSecond, size } = await playPartition(page, url, nodes, slowdown)
        graph.push(perSecond)
        await page.goto('about:blank')
        await slowDown(page, slowdown)
        bare.push(await page.evaluate(moveCircles, { nodes, ...size }))
        await page.close()
      }
      const ratio = median(graph) / median(bare)
      figures.push({
        nodes,
        slowdown,
        graphPerSecond: median(graph),
        besidePerSecond: others.map((rates) => median(rates)),
        barePerSecond: median(bare),
        ratio,
        passes: ratio >= target,
      })
    }
  } finally {
    await browser.close()
  }
  console.log(
    `\nFrames a second while a partition plays at ${ROUNDS_PER_SECOND} rounds/s and 1440×900, medians of ${repeats}\n`,
  )
  const rows = figures.map(
    ({ nodes, slowdown, graphPerSecond, besidePerSecond, barePerSecond, ratio, passes }) => [
      slowdown === 1 ? String(nodes) : `${nodes}, slowed ×${slowdown}`,
      graphPerSecond.toFixed(1),
      ...besidePerSecond.map((rate) => rate.toFixed(1)),
      barePerSecond.toFixed(1),
      ratio.toFixed(2),
      verdict(passes),
    ],
  )
  console.log(
    formatTable([
      ['nodes', 'graph', ...beside, 'bare canvas', 'ratio', `at least ${TARGET}; slowed, ${SLOWED.target}`],
      ...rows,
    ]),
  )
  return figures
}

/** Compares the other views' frame rates with the graph's, on the same partition. */
export async function benchViews(url: string, repeats: number) {
  const browser = await launchBrowser()
  const figures = []
  try {
    for (const nodes of [12, 64]) {
      const rates: Record<string, number[]> = { graph: [], matrix: [], 'space-time': [] }
      for (let repeat = 0; repeat < repeats; repeat++)
        for (const view of Object.keys(rates)) {
          const page = await browser.newPage(PAGE)
          rates[view].push((await playPartition(page, url, nodes, 1, view)).perSecond)
          await page.close()
        }
      for (const view of Object.keys(rates)) {
        const ratio = median(rates[view]) / median(rates.graph)
        figures.push({ nodes, view, perSecond: median(rates[view]), ratio, passes: ratio >= TARGET })
      }
    }
  } finally {
    await browser.close()
  }
  console.log(`\nEach view against the graph while a partition plays, medians of ${repeats}\n`)
  const rows = figures.map(({ nodes, view, perSecond, ratio, passes }) => [
    String(nodes),
    view,
    perSecond.toFixed(1),
    ratio.toFixed(2),
    verdict(passes),
  ])
  console.log(formatTable([['nodes', 'view', 'frames a second', 'ratio', `at least ${TARGET}`], ...rows]))
  return figures
}

async function slowDown(page: Page, rate: number): Promise<void> {
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate })
}

/** Plays from the partition until both sides have given each other up and come to rest. */
export async function playPartition(
  page: Page,
  url: string,
  nodes: number,
  slowdown: number,
  view = 'graph',
) {
  const timeoutRounds = Math.ceil(Math.log2(nodes)) + 6
  const tick = (timeoutRounds + 2) * TICKS_PER_ROUND
  const scenario = {
    nodes,
    params: { exchange: 'push-pull', tFailMs: 250 * timeoutRounds },
    actions: [{ at: tick, kind: 'partition', members: `0-${Math.floor(nodes / 2) - 1}` }],
  }
  await page.goto(
    `${url}#run=${Buffer.from(JSON.stringify({ scenario: {}, speed: ROUNDS_PER_SECOND })).toString('base64url')}`,
  )
  await page.locator('.graph-node').first().waitFor()
  await page.waitForLoadState('networkidle')
  await page.evaluate((raw) => window.playground.load(raw), scenario)
  await page.evaluate((to) => window.playground.seek(to), tick)
  await page.locator(`#tab-${view}`).click()
  await page.locator(`#view-${view} canvas`).first().waitFor()
  await slowDown(page, slowdown)
  const perSecond = await page.evaluate(
    async (forMs) => {
      await window.playground.play()
      const startMs = performance.mark('play').startTime
      let frames = 0
      for (; performance.now() - startMs < forMs; frames++) await new Promise(requestAnimationFrame)
      return (1000 * frames) / (performance.now() - startMs)
    },
    (1000 * (timeoutRounds + 3)) / ROUNDS_PER_SECOND,
  )
  const { width = 0, height = 0 } = (await page.locator('.graph').boundingBox()) ?? {}
  return { perSecond, size: { width, height } }
}

/** Runs in the page. Returns the frames a second. */
async function moveCircles({
  nodes,
  width,
  height,
}: {
  nodes: number
  width: number
  height: number
}): Promise<number> {
  const canvas = document.body.appendChild(Object.assign(document.createElement('canvas'), { width, height }))
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const radius = Math.min(22, Math.max(1.5, 170 / Math.sqrt(nodes)))
  const startMs = performance.now()
  let frames = 0
  for (; performance.now() - startMs < 4000; frames++) {
    await new Promise(requestAnimationFrame)
    context.clearRect(0, 0, width, height)
    for (let node = 0; node < nodes; node++) {
      const [reach, angle] = [0.45 * Math.sqrt(node / nodes), 2.4 * node + frames / 100]
      context.beginPath()
      context.arc(
        width * (0.5 + reach * Math.cos(angle)),
        height * (0.5 + reach * Math.sin(angle)),
        radius,
        0,
        2 * Math.PI,
      )
      context.fill()
    }
  }
  return (1000 * frames) / (performance.now() - startMs)
}
