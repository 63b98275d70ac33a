/** Time limits for work that would freeze the page or a node: hostile input, and the theory for the largest clusters. */
import { readFileSync } from 'node:fs'
import { readCapture } from '../../src/features/live/capture/pcap.ts'
import { readDatagram } from '../../src/features/live/codec/datagram.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import { spreadTheory } from '../../src/sim/core/math/spread-theory.ts'
import { falsePositiveBound } from '../../src/sim/core/members/false-positive.ts'
import { parseMembers } from '../../src/sim/core/members/member-set.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { mutateDatagram } from '../features/live/support/mutated-datagrams.ts'
import { diagnosticsOf } from '../support/diagnostics.ts'
import { HOSTILE_SCRIPTS } from '../support/hostile-scripts.ts'
import { mutateLink } from '../support/mutated-links.ts'
import { project } from './site.ts'
import { formatTable, verdict } from './table.ts'

const MUTATIONS = 20_000
const GOSSIP_MODES = [
  ['push', 1],
  ['push-pull', 1],
  ['pull', 1],
  ['push', 8],
] as const

/** The best of three runs. Wall time includes other processes and CPU time other threads, so the smaller counts. */
function bestMs(work: () => unknown): number {
  const times = [1, 2, 3].map(() => {
    const startMs = performance.now()
    const startCpu = process.cpuUsage()
    work()
    const { user, system } = process.cpuUsage(startCpu)
    return Math.min(performance.now() - startMs, (user + system) / 1000)
  })
  return Math.min(...times)
}

const slowestMs = <Input>(inputs: readonly Input[], work: (input: Input) => unknown): number =>
  Math.max(...inputs.map((input) => bestMs(() => work(input))))

/** Prints each time beside its limit, and returns the times in milliseconds. */
export function benchLimits(): Record<string, number> {
  const rng = createRng(1, 0, 0, 'limits')
  const packets = readCapture(readFileSync(`${project}test/interop/captures/serf-five-agents.pcap`))
  if (typeof packets === 'string') throw new Error(packets)
  const captured = packets.filter(({ protocol }) => protocol === 'udp').map(({ payload }) => payload)
  const datagrams = Array.from({ length: MUTATIONS }, () => mutateDatagram(captured, rng))
  const links = Array.from({ length: MUTATIONS }, () => mutateLink(rng))
  const readLink = (link: string) => readFragment(link, WORKER_REGISTRY)
  const ranges = Array(11_000).fill('0-16382').join(',')
  // The theory is cached, so each run asks for another size.
  let few = 257
  let many = 10_001

  const rows = [
    ['slowest hostile script', 50, slowestMs(HOSTILE_SCRIPTS, diagnosticsOf)],
    ['slowest mutated link', 200, slowestMs(links, readLink)],
    ['link of 50 MB', 1, slowestMs([`#run=${'A'.repeat(50_000_000)}`], readLink)],
    ['mean mutated datagram', 1, bestMs(() => datagrams.map((bytes) => readDatagram(bytes))) / MUTATIONS],
    ['11,000 member ranges', 100, bestMs(() => parseMembers(ranges, 16_384))],
    ['false positive rate, 256 nodes', 40, bestMs(() => falsePositiveBound({ members: 256 }, 30 * 256))],
    [
      'spread theory, 256 nodes',
      50,
      slowestMs(GOSSIP_MODES, ([exchange, fanout]) => spreadTheory(--few, exchange, fanout)),
    ],
    ['spread theory, 10,000 nodes', 1000, bestMs(() => spreadTheory(--many, 'push', 1))],
  ] as const
  const cells = rows.map(([name, limitMs, ms]) => [name, ms.toFixed(2), `${limitMs}`, verdict(ms < limitMs)])
  console.log(`\n${formatTable([['', 'ms', 'limit', ''], ...cells])}`)
  return Object.fromEntries(rows.map(([name, , ms]) => [name, ms]))
}
