/**
 * Every failure detector of the menu, with the settings that the page opens, is quiet without a fault, and its lists
 * settle on the truth after each fault of the menu.
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { ORIGINAL_ENTRY } from '../../src/session/original-system.ts'
import { isFailed } from '../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { IS_FULL, share, TIMEOUT_MS } from '../support/cases.ts'
import { hear, play } from '../support/play.ts'
import {
  type FaultCase,
  menuFaults,
  type OpenedCluster,
  openCluster,
  settle,
  type WrongEntry,
} from '../support/settling.ts'

const DETECTORS = [...DECLARATIONS.filter(detectsFailures).map(({ name }) => name), ORIGINAL_ENTRY]
const SIZES = [5, 12, 64]
/** The short fault ends at about the first verdicts, and the long one well after them. */
const FAULT_ROUNDS = [12, 100]
const MAX_ROUNDS = 600
const QUIET_MS = 60_000

interface Limit {
  readonly entry: string
  /** The words with which docs/protocols.md names it. */
  readonly named: string
  readonly faults: readonly string[]
  /** Larger clusters than this must get over a short fault. */
  readonly maxNodesIfShort?: number
  /** Whether the limit accounts for a wrong entry. */
  explains(entry: WrongEntry, all: readonly WrongEntry[], node: number): boolean
}

/** The limits of the algorithms themselves. */
const LIMITS: readonly Limit[] = [
  {
    entry: 'swim',
    named: 'Two members that have declared each other dead never contact each other again',
    faults: ['partition', 'swizzle'],
    maxNodesIfShort: 5,
    explains: ({ observer, member, belief }, all) =>
      isFailed(belief) &&
      all.some((one) => one.observer === member && one.member === observer && isFailed(one.belief)),
  },
  {
    entry: 'ring',
    named: 'An announcement is sent only once',
    faults: ['partition', 'swizzle', 'firewall'],
    explains: ({ belief }) => isFailed(belief),
  },
  {
    entry: 'central',
    named: 'While node 0 is down, no failure is detected, not even its own',
    faults: ['kill', 'leave'],
    explains: ({ member }, _all, node) => node === 0 && member === 0,
  },
  {
    entry: 'redis',
    named: 'A running member that was removed stays out',
    faults: ['remove'],
    explains: ({ member, belief }, _all, node) => member === node && isFailed(belief),
  },
]

test.each(LIMITS)(
  'the limit of $entry is real, and the manual names it',
  async ({ entry, named, faults }) => {
    const cluster = await openCluster(entry, 5)
    const fault = menuFaults(cluster, 0, 100).find(({ name }) => name === faults[0])
    expect(settle(cluster, fault, MAX_ROUNDS)).not.toEqual([])
    expect(readFileSync('docs/protocols.md', 'utf8').replace(/\s+/g, ' ')).toContain(named)
  },
)

/** With 64 nodes, the page runs the original system without relay. */
const CLUSTERS = DETECTORS.flatMap((entry) => SIZES.map((nodes) => ({ entry, nodes })))

/** `npm test` leaves out the larger clusters, except those of the protocols whose rules depend most on the size. */
const isSampled = ({ entry, nodes }) => nodes === 5 || entry === 'swim' || entry === 'heartbeats'

describe.each(CLUSTERS.filter((cluster) => IS_FULL || isSampled(cluster)))(
  '$entry with $nodes nodes',
  ({ entry, nodes }) => {
    let cluster: OpenedCluster
    beforeAll(async () => {
      cluster = await openCluster(entry, nodes)
    }, TIMEOUT_MS)

    test('has no false positive in a minute without a fault', () => {
      const { scenario } = cluster
      const verdicts: string[] = []
      for (let offset = 0; offset < share(20); offset++) {
        const seed = scenario.seed + offset
        hear(play({ ...scenario, seed }, QUIET_MS / scenario.params.roundMs), {
          judge(tick, observer, member, _from, to) {
            if (isFailed(to)) verdicts.push(`seed ${seed}, tick ${tick}: n${observer} about n${member}`)
          },
        })
      }
      expect(verdicts.slice(0, 3), `${verdicts.length} false positives`).toEqual([])
    })

    // Node 0 is a seed, and the central monitor.
    const faulty = nodes === 5 ? [3, 0] : [3]
    test.each(faulty.flatMap((node) => FAULT_ROUNDS.map((rounds) => [node, rounds])))(
      'settles after each fault at n%i that lasts %i rounds',
      (node, rounds) => {
        const faults = menuFaults(cluster, node, rounds).filter(
          // A fault without a duration is tried once.
          (fault) =>
            (fault.lasts || rounds === FAULT_ROUNDS[0]) && (IS_FULL || nodes < 64 || isProcessFault(fault)),
        )
        expect(faults.map(({ name }) => name)).toContain('kill, restart')
        const limits = LIMITS.filter(
          (one) =>
            one.entry === entry && (rounds > FAULT_ROUNDS[0] || nodes <= (one.maxNodesIfShort ?? nodes)),
        )
        const unsettled = faults.flatMap((fault) => {
          const wrong = settle(cluster, fault, MAX_ROUNDS)
          const limit = limits.find((one) => one.faults.includes(fault.name))
          const unexplained = wrong.filter((one) => !limit?.explains(one, wrong, node))
          return unexplained.length > 0 ? `${fault.name}: ${unexplained.length} wrong entries` : []
        })
        expect(unsettled).toEqual([])
      },
      5 * TIMEOUT_MS,
    )
  },
)

function isProcessFault({ name }: FaultCase): boolean {
  return /^(kill|leave|freeze)/.test(name)
}
