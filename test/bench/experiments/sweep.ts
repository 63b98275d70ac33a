/**
 * Times a sweep on one and two threads of the command and on the page, which leaves one core free. Also
 * checks that the page keeps its frame rate.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { launchBrowser } from '../browser.ts'
import { measureFrames } from '../frames.ts'
import { project } from '../site.ts'
import { formatTable, verdict } from '../table.ts'

/** Out of the example's hundred trials for each of its 96 clusters. */
const TRIALS = 10
/** The minimum speed-up over one thread: for two threads, and for the page per thread used. */
const BARS = { twoThreads: 1.6, page: 0.8, frameP95Ms: 20 }

export interface SweepFigures {
  readonly oneThreadMs: number
  readonly twoThreads: number
  /** The hardware limit: the same work in two independent processes. */
  readonly twoProcesses: number
  readonly page: number
  /** While the page runs the sweep. */
  readonly frameP95Ms: number
}

/** Measures each variant on the built page at `url`, prints the comparison and returns it. */
export async function benchSweep(url: string): Promise<SweepFigures> {
  const example = JSON.parse(readFileSync(`${project}docs/plans/suspicion.json`, 'utf8')) as object
  const text = JSON.stringify({ ...example, trials: TRIALS })
  const oneThreadMs = await timeTerminal(text, [])
  const twoThreads = oneThreadMs / (await timeTerminal(text, ['--jobs', '2']))
  const apart = [1, 2].map((shard) => timeTerminal(text, ['--shard', `${shard}/2`]))
  const twoProcesses = oneThreadMs / Math.max(...(await Promise.all(apart)))
  const threads = Math.max(1, availableParallelism() - 1)
  const page = oneThreadMs / (await timePage(url, text)) / threads
  const frameP95Ms = await framesMeanwhile(url, text)
  console.log(
    `\nThe plan of docs/plans/suspicion.json with ${TRIALS} trials, relative to the command on one thread\n`,
  )
  console.log(
    formatTable([
      [
        'one thread',
        'two threads',
        `bar ${BARS.twoThreads}`,
        'two processes',
        'the page, per thread',
        `bar ${BARS.page}`,
      ],
      [
        `${(oneThreadMs / 1000).toFixed(1)} s`,
        twoThreads.toFixed(2),
        verdict(twoThreads >= BARS.twoThreads),
        twoProcesses.toFixed(2),
        page.toFixed(2),
        verdict(page >= BARS.page),
      ],
    ]),
  )
  console.log(
    `\nFrames p95 while the page measures: ${frameP95Ms.toFixed(1)} ms (at most ${BARS.frameP95Ms})`,
    verdict(frameP95Ms <= BARS.frameP95Ms),
  )
  return { oneThreadMs, twoThreads, twoProcesses, page, frameP95Ms }
}

async function timeTerminal(plan: string, options: readonly string[]): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-sweep-'))
  const path = join(folder, 'plan.json')
  writeFileSync(path, plan)
  const began = performance.now()
  await promisify(execFile)(process.execPath, ['scripts/cli/any-command.mjs', 'sweep', path, ...options], {
    cwd: project,
  })
  rmSync(folder, { recursive: true })
  return performance.now() - began
}

/** Times from page load to the end of the sweep. */
function timePage(url: string, plan: string): Promise<number> {
  return inPage(url, plan, async (page) => {
    const began = performance.now()
    await page.getByText(/runs, done/).waitFor({ timeout: 600_000 })
    return performance.now() - began
  })
}

/** Measures the frames between the sweep's first and last results. */
function framesMeanwhile(url: string, plan: string): Promise<number> {
  return inPage(url, plan, async (page) => {
    await page.locator('.measure-chart .series .marker').first().waitFor({ timeout: 600_000 })
    const { p95Ms } = await measureFrames(page)
    if (await page.getByText(/runs, done/).isVisible())
      throw new Error('the sweep finished before playback began')
    return p95Ms
  })
}

/** Runs a plan in a new page, passing it in the link. */
async function inPage(url: string, plan: string, look: (page: Page) => Promise<number>): Promise<number> {
  const browser = await launchBrowser()
  const page = await browser.newPage({ locale: 'en' })
  await page.goto(`${url}#plan=${Buffer.from(plan).toString('base64url')}`)
  const seen = await look(page)
  await browser.close()
  return seen
}
