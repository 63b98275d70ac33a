/** Compares a move of the timeout's slider with `load` and `seek`, which reach the same round of the same run. */
import type { Page } from '@playwright/test'
import { launchBrowser, openPage } from './browser.ts'
import { median } from './statistics.ts'
import { formatTable, verdict } from './table.ts'

const SIZES = [5, 12, 64]
const ROUND = 40
const TICKS_PER_ROUND = 10
const MIN_SPEED_UP = 5
/** The timeouts of one drag, in ms. The first move also ends the mesh. */
const DRAG = [4750, 4500, 4000, 3500, 3000, 2500, 2000, 1500, 1000]

interface RerunFigures {
  readonly nodes: number
  readonly loadMs: number
  readonly firstMoveMs: number
  readonly moveMs: number
}

/** Benchmarks the built page at `url`, prints the figures with their target and returns them. */
export async function benchRerun(url: string, repeats: number): Promise<readonly RerunFigures[]> {
  const browser = await launchBrowser()
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  await openPage(page, url)
  const figures: RerunFigures[] = []
  for (const nodes of SIZES) {
    const loads: number[] = []
    const drags: number[][] = []
    for (let i = 0; i < repeats; i++) {
      loads.push(await timeLoad(page, nodes))
      await page.locator('.age-chart').waitFor()
      drags.push(await timeDrag(page))
    }
    const firstMoveMs = median(drags.map(([first]) => first as number))
    figures.push({ nodes, loadMs: median(loads), firstMoveMs, moveMs: median(drags.flat()) })
  }
  await browser.close()
  console.log(
    `\nAnother timeout at round ${ROUND}, until it is drawn (at least ${MIN_SPEED_UP} times as fast)`,
  )
  const rows = figures.map(({ nodes, loadMs, firstMoveMs, moveMs }) => [
    ...[nodes, loadMs, firstMoveMs, moveMs].map((value) => value.toFixed(0)),
    `${(loadMs / moveMs).toFixed(1)} ${verdict(loadMs / moveMs >= MIN_SPEED_UP)}`,
  ])
  console.log(formatTable([['nodes', 'load and seek, ms', 'first move, ms', 'move, ms', 'ratio'], ...rows]))
  return figures
}

function timeLoad(page: Page, nodes: number): Promise<number> {
  const scenario = { nodes, params: { exchange: 'push-pull' }, actions: [{ at: 150, kind: 'kill', node: 3 }] }
  return page.evaluate(
    async ([loaded, tick]) => {
      const startMs = performance.now()
      await window.playground.load(loaded)
      await window.playground.seek(tick)
      await new Promise(requestAnimationFrame)
      return performance.now() - startMs
    },
    [scenario, ROUND * TICKS_PER_ROUND] as const,
  )
}

function timeDrag(page: Page): Promise<number[]> {
  return page.getByRole('slider', { name: 'Timeout', exact: true }).evaluate(async (slider, values) => {
    // React ignores an input event after an ordinary assignment.
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set
    const times: number[] = []
    const digests = new Set<string>()
    for (const value of values) {
      const startMs = performance.now()
      setValue?.call(slider, value)
      slider.dispatchEvent(new Event('input', { bubbles: true }))
      // Commands run in order, so this one waits for the rerun.
      await window.playground.step(0)
      await new Promise(requestAnimationFrame)
      times.push(performance.now() - startMs)
      digests.add(await window.playground.digest())
    }
    if (digests.size < values.length) throw new Error('the slider did not change the run')
    return times
  }, DRAG)
}
