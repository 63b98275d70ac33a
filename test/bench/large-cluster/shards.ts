/** Benchmarks a large cluster in one, two and four browser workers: time per round and memory growth. */
import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import type { Browser } from '@playwright/test'
import { estimateMegabytes } from '../../../src/session/samples/limits.ts'
import { readScenario, type Scenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { launchBrowser } from '../browser.ts'
import { project } from '../site.ts'
import { median } from '../statistics.ts'
import { formatTable, verdict } from '../table.ts'

const NODES = 10_000
const ROUNDS = 30
/** The last rounds are timed. */
const TIMED = 9
const MEMORY_BAR = 0.2
const swim = (dialect: string, action: object) => ({
  protocol: 'swim',
  params: { dialect, acquainted: true },
  actions: [{ at: 40, ...action }],
})
const CASES = {
  timestamps: { params: { tFailMs: 60_000 } },
  'timestamps, 4096': { nodes: 4096, params: { tFailMs: 60_000 } },
  'push-pull, 4096': { nodes: 4096, params: { tFailMs: 60_000, exchange: 'push-pull' } },
  'fanout 3, 4096': { nodes: 4096, params: { tFailMs: 60_000, fanout: 3 } },
  'heartbeats, 4096': { protocol: 'heartbeats', nodes: 4096 },
  rumour: { protocol: 'rumour' },
  'paper, a death': swim('paper', { kind: 'kill', node: 1 }),
  'memberlist, a death': swim('memberlist', { kind: 'kill', node: 1 }),
  'memberlist, a death, 4096': { ...swim('memberlist', { kind: 'kill', node: 1 }), nodes: 4096 },
  'memberlist, a death, 1024': { ...swim('memberlist', { kind: 'kill', node: 1 }), nodes: 1024 },
  'timestamps, 1024': { nodes: 1024, params: { tFailMs: 60_000 } },
  'paper, halves': swim('paper', { kind: 'partition', members: `0-${NODES / 2 - 1}` }),
}

/** Measures and prints the cases whose names contain `part`. */
export async function benchShards(url: string, part: string): Promise<readonly string[][]> {
  const rows = [['', 'workers', 'a round, ms', 'MB', 'estimated', '']]
  for (const [name, raw] of Object.entries(CASES).filter(([name]) => name.includes(part))) {
    const read = readScenario({ nodes: NODES, ...raw }, { ...LOCAL_REGISTRY, maximumNodes: NODES })
    if (!read.ok) throw new Error(read.error.code)
    for (const shards of [1, 2, 4]) {
      const { roundMs, megabytes } = await measure(url, read.value, shards)
      const estimated = estimateMegabytes(read.value.nodes, read.value, shards)
      // For thousands of simultaneous failures, the page says only that they take far more.
      const judged = name.includes('halves') ? '' : verdict(Math.abs(megabytes / estimated - 1) <= MEMORY_BAR)
      rows.push([name, ...[shards, roundMs, megabytes, estimated].map((figure) => figure.toFixed(0)), judged])
    }
  }
  console.log(`\nA cluster in shards, of ${NODES} unless stated\n\n${formatTable(rows)}`)
  return rows
}

async function measure(url: string, scenario: Scenario, shards: number) {
  const browser = await launchBrowser()
  try {
    // An empty page, so that nothing else grows.
    const page = await browser.newPage()
    await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: '' }))
    await page.goto(url)
    const script = `assets/${readdirSync(`${project}dist/assets`).find((name) => name.startsWith('crowd.worker'))}`
    const before = await megabytesIn(browser)
    const times = await page.evaluate(timeRounds, { script, scenario, shards, until: ROUNDS })
    return { roundMs: median(times.slice(-TIMED)), megabytes: (await megabytesIn(browser)) - before }
  } finally {
    await browser.close()
  }
}

/** Returns the resident memory of all of the browser's pages. */
export async function megabytesIn(browser: Browser): Promise<number> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
  const pages = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id)
  const kibibytes = execFileSync('ps', ['-o', 'rss=', '-p', pages.join()], { encoding: 'utf8' }).split('\n')
  return kibibytes.reduce((sum, one) => sum + Number(one) * 1024, 0) / 1_000_000
}

/** Runs in the page. */
async function timeRounds(options: {
  script: string
  scenario: Scenario
  shards: number
  until: number
}): Promise<number[]> {
  const workers = Array.from({ length: options.shards }, () => new Worker(options.script, { type: 'module' }))
  const channels = workers.map(() => workers.map(() => new MessageChannel()))
  for (const [a, worker] of workers.entries()) {
    const ports = workers.map(
      (_, b) => (a !== b && (a < b ? channels[a]?.[b]?.port1 : channels[b]?.[a]?.port2)) || null,
    )
    if (options.shards > 1)
      worker.postMessage(
        { ports },
        ports.filter((port) => port !== null),
      )
  }
  const times: number[] = []
  for (let rounds = 1; rounds <= options.until; rounds++) {
    const beganMs = performance.now()
    const ask = (worker: Worker) =>
      new Promise((resolve, reject) => {
        worker.onerror = reject
        worker.onmessage = ({ data }) => (data?.round === rounds ? resolve : reject)(data)
        worker.postMessage({ scenario: options.scenario, rounds, member: 1, close: null, block: null })
      })
    await Promise.all(workers.map(ask))
    times.push(performance.now() - beganMs)
  }
  return times
}
