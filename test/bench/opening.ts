/** Times a first visit on a slow network: until the graph shows, and until the first prompt can be followed. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { launchBrowser } from './browser.ts'
import { median } from './statistics.ts'
import { formatTable } from './table.ts'

/** 1.6 Mbit/s. */
const BYTES_PER_MS = 200
const ROUND_TRIP_MS = 150
const PACKET_BYTES = 4000

/** Benchmarks the built pages at `urls` in turns, prints the medians and returns them. */
export async function benchOpening(urls: readonly string[], repeats: number) {
  const pages = urls.map((url) => ({ url, visits: [] as Awaited<ReturnType<typeof timeVisit>>[] }))
  for (let repeat = 0; repeat < repeats; repeat++)
    for (const { url, visits } of pages) visits.push(await timeVisit(url))
  const figures = pages.map(({ url, visits }) => ({
    url,
    graphMs: Math.round(median(visits.map(({ graphMs }) => graphMs))),
    promptMs: Math.round(median(visits.map(({ promptMs }) => promptMs))),
  }))
  console.log(`\nA first visit at 1.6 Mbit/s with a round trip of ${ROUND_TRIP_MS} ms, in ms\n`)
  const rows = figures.map(({ url, graphMs, promptMs }) => [url, String(graphMs), String(promptMs)])
  console.log(formatTable([['page', 'graph', 'prompt'], ...rows]))
  return figures
}

async function timeVisit(url: string) {
  const link = await openSlowLink(new URL(url))
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en' })
    const timeOf = async (...selectors: string[]): Promise<number> => {
      const time = await page.waitForFunction(
        (all) => (all.every((selector) => document.querySelector(selector)) ? performance.now() : 0),
        selectors,
      )
      return time.jsonValue()
    }
    await page.goto(link.url, { waitUntil: 'commit' })
    const graphMs = await timeOf('.graph-node')
    // The position shows once the workers run, and Next step needs them.
    return { graphMs, promptMs: await timeOf('.guide', '.position b') }
  } finally {
    await browser.close()
    link.close()
  }
}

/** Relays to a server over one slow link, which the page, its workers and its service worker all share. */
async function openSlowLink({ hostname, port, pathname }: URL) {
  let freeAtMs = 0
  async function* delay(requests: AsyncIterable<Buffer>) {
    for await (const request of requests) yield await sleep(ROUND_TRIP_MS, request)
  }
  async function* throttle(responses: AsyncIterable<Buffer>) {
    for await (const response of responses)
      for (let start = 0; start < response.length; start += PACKET_BYTES) {
        const packet = response.subarray(start, start + PACKET_BYTES)
        const nowMs = performance.now()
        freeAtMs = Math.max(freeAtMs, nowMs) + packet.length / BYTES_PER_MS
        yield await sleep(freeAtMs - nowMs, packet)
      }
  }
  const relay = createServer({ noDelay: true }, (client) => {
    // Closing the browser breaks off the downloads that are under way.
    pipeline(client, delay, connect(Number(port || 80), hostname), throttle, client, () => client.destroy())
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(relay.address() as AddressInfo).port}${pathname}`,
    close: () => relay.close(),
  }
}
