/** Benchmarks the page's import of logs: its time, the longest task on the page's thread, and memory. Then hostile lines. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readLogs } from '../../src/features/logs/read.ts'
import { hostileLine, MESSAGE_SHAPES, SHAPES } from '../features/logs/hostile.ts'
import { textFile } from '../support/text-file.ts'
import { launchBrowser, openPage } from './browser.ts'
import { megabytesIn } from './large-cluster/shards.ts'
import { formatTable, verdict } from './table.ts'

const HOSTS = 10
const START_MS = Date.UTC(2025, 4, 13)
/** The second case has a quarter of the first one's text, and the third four times its events. */
const CASES = [
  { megabytes: 100, events: 10_000 },
  { megabytes: 25, events: 10_000 },
  { megabytes: 100, events: 40_000 },
] as const
const TARGETS = { seconds: 10, longestTaskMs: 200, textRatio: 1.5, hostileRatio: 4 }
/** The page prefetches its lazy chunks in the first seconds. */
const OPENING_MS = 4000

interface Figures {
  readonly megabytes: number
  readonly events: number
  readonly seconds: number
  readonly longestTaskMs: number
  /** The most that the browser's processes grew while reading, garbage included. */
  readonly peakMb: number
  /** The growth of the page's heap, after a garbage collection. */
  readonly keptMb: number
}

/** Imports each case into the built page at `url`, prints the figures with their targets and returns them. */
export async function benchLogs(
  url: string,
): Promise<{ cases: readonly Figures[]; textRatio: number; eventRatio: number; hostileRatio: number }> {
  const cases: Figures[] = []
  for (const { megabytes, events } of CASES) {
    const folder = mkdtempSync(join(tmpdir(), 'gossip-logs-'))
    try {
      cases.push({ megabytes, events, ...(await measure(url, writeLogs(folder, megabytes, events))) })
    } finally {
      rmSync(folder, { recursive: true })
    }
  }
  const [base, lessText, moreEvents] = cases as [Figures, Figures, Figures]
  const [textRatio, eventRatio] = [base.keptMb / lessText.keptMb, moreEvents.keptMb / base.keptMb]
  const cell = (value: number, target: number): string => `${value.toFixed(1)} ${verdict(value <= target)}`
  console.log(`\nConsul's logs from ${HOSTS} hosts, from choosing the files to the findings\n`)
  console.log(
    formatTable([
      [
        'MB',
        'events',
        `s ≤ ${TARGETS.seconds}`,
        `longest task, ms ≤ ${TARGETS.longestTaskMs}`,
        'peak MB',
        'kept MB',
      ],
      ...cases.map((one) => [
        String(one.megabytes),
        String(one.events),
        cell(one.seconds, TARGETS.seconds),
        cell(one.longestTaskMs, TARGETS.longestTaskMs),
        one.peakMb.toFixed(0),
        one.keptMb.toFixed(1),
      ]),
    ]),
  )
  console.log(
    `\nMemory kept with 4 times the text (≤ ${TARGETS.textRatio}): × ${cell(textRatio, TARGETS.textRatio)}`,
  )
  console.log(`Memory kept with 4 times the events: × ${eventRatio.toFixed(1)}`)
  return { cases, textRatio, eventRatio, hostileRatio: await benchHostileLines() }
}

/** The reader matches 65,536 characters of a line. */
const [SHORT_LINE, LONG_LINE] = [4000, 64_000]

/** Reads the same amount of text in short and in long lines. A quadratic pattern takes 16 times as long on the latter. */
async function benchHostileLines(): Promise<number> {
  const results: { shape: string; ratio: number; longMs: number }[] = []
  for (const shape of [...SHAPES, ...MESSAGE_SHAPES]) {
    const shortMs = await fastestRead(hostileLine(shape, SHORT_LINE).repeat(LONG_LINE / SHORT_LINE))
    const longMs = await fastestRead(hostileLine(shape, LONG_LINE))
    // Times under a millisecond are noise.
    results.push({ shape: JSON.stringify(shape), ratio: longMs / Math.max(1, shortMs), longMs })
  }
  const worst = results.reduce((a, b) => (b.ratio > a.ratio ? b : a))
  const slowest = results.reduce((a, b) => (b.longMs > a.longMs ? b : a))
  console.log(
    `\nTime for ${results.length} kinds of hostile text in lines ${LONG_LINE / SHORT_LINE} times as long (≤ ${TARGETS.hostileRatio}): ` +
      `at most × ${worst.ratio.toFixed(1)} ${verdict(worst.ratio <= TARGETS.hostileRatio)}, for ${worst.shape}`,
  )
  console.log(
    `Slowest line of ${LONG_LINE} characters: ${slowest.longMs.toFixed(0)} ms, for ${slowest.shape}`,
  )
  return worst.ratio
}

/** In CPU time, since other processes disturb reads this short. The collector still does, hence the repeats. */
async function fastestRead(text: string): Promise<number> {
  const times: number[] = []
  for (let repeat = 0; repeat < 7; repeat++) {
    const before = process.cpuUsage()
    await readLogs([textFile('hostile.log', text)])
    const { user, system } = process.cpuUsage(before)
    times.push((user + system) / 1000)
  }
  return Math.min(...times)
}

/** Writes a log per host, with the events spread evenly among lines that say nothing about members. */
function writeLogs(folder: string, megabytes: number, events: number): string[] {
  return Array.from({ length: HOSTS }, (_, host) => {
    const lines = [
      `${new Date(START_MS).toISOString()} [INFO]  agent.server.serf.lan: serf: EventMemberJoin: node-${host} 10.0.0.${host}\n`,
    ]
    const [size, count] = [(megabytes * 1e6) / HOSTS, events / HOSTS]
    for (let written = 0, event = 1; written < size; written += lines.at(-1)?.length ?? 0) {
      const time = new Date(START_MS + Math.floor((written / size) * 86_400_000)).toISOString()
      if (written < (event * size) / count) {
        lines.push(
          `${time} [DEBUG] agent.http: Request finished: method=GET url=/v1/health/service/web?index=${written} from=10.0.1.${written % 250}:51234 latency=1.2ms\n`,
        )
        continue
      }
      const other = (host + 1 + ((event >> 1) % (HOSTS - 1))) % HOSTS
      const what = event++ % 2 === 0 ? 'Failed' : 'Join'
      lines.push(
        `${time} [INFO]  agent.server.serf.lan: serf: EventMember${what}: node-${other} 10.0.0.${other}\n`,
      )
    }
    const path = join(folder, `node-${host}.log`)
    writeFileSync(path, lines.join(''))
    return path
  })
}

async function measure(
  url: string,
  paths: readonly string[],
): Promise<Omit<Figures, 'megabytes' | 'events'>> {
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en' })
    await openPage(page, `${url}?at=logs`)
    await page.waitForTimeout(OPENING_MS)
    const session = await page.context().newCDPSession(page)
    const heapMb = async (): Promise<number> => {
      await session.send('HeapProfiler.collectGarbage')
      return (await session.send('Runtime.getHeapUsage')).usedSize / 1e6
    }
    const [heapBefore, before] = [await heapMb(), await megabytesIn(browser)]
    const tasks = await page.evaluateHandle(() => {
      // The browser reports no task that takes less than 50 ms.
      const found = [50]
      new PerformanceObserver((list) =>
        found.push(...list.getEntries().map(({ duration }) => duration)),
      ).observe({ type: 'longtask' })
      return found
    })
    const startMs = performance.now()
    await page.locator('.logs-form input[type=file]').setInputFiles([...paths])
    let [peak, seconds] = [before, 0]
    const shown = page
      .locator('.incident-panel')
      .waitFor({ timeout: 120_000 })
      .finally(() => {
        seconds = (performance.now() - startMs) / 1000
      })
    while (seconds === 0) {
      peak = Math.max(peak, await megabytesIn(browser))
      await Promise.race([shown, page.waitForTimeout(250)])
    }
    await shown
    await page.waitForTimeout(1000)
    const longestTaskMs = await tasks.evaluate((found) => Math.max(...found))
    return { seconds, longestTaskMs, peakMb: peak - before, keptMb: (await heapMb()) - heapBefore }
  } finally {
    await browser.close()
  }
}
