/**
 * Every failure detector of the menu, with the settings that the page opens, is quiet without a fault, and its lists
 * settle on the truth after each fault of the menu, and after sequences of ordinary acts.
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { ORIGINAL_ENTRY } from '../../src/session/original-system.ts'
import { isFailed } from '../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { IS_FULL, IS_NIGHTLY, share, someOf, TIMEOUT_MS } from '../support/cases.ts'
import { hear, play } from '../support/play.ts'
import { drawSequence } from '../support/sequences.ts'
import { menuFaults, type OpenedCluster, openCluster, settle, withActions } from '../support/settling.ts'
import { LIMITS, limitsOf, unexplainedBy } from '../support/settling-limits.ts'

const DETECTORS = someOf([...DECLARATIONS.filter(detectsFailures).map(({ name }) => name), ORIGINAL_ENTRY], 5)
const SIZES = someOf([5, 12, 64], 1)
/** The short fault ends at about the first verdicts, and the long one well after them. */
const FAULT_ROUNDS = someOf([12, 100], 1)
const QUIET_MS = 60_000
/** As in fast-check's properties, TEST_SEED selects other random cases. */
const FIRST_SEED = 1 + 100_000 * (Number(process.env.TEST_SEED ?? 1) - 1)

describe.each(LIMITS)('the limit “$named”', (limit) => {
  test('is named in the manual', () => {
    expect(readFileSync('docs/protocols.md', 'utf8').replace(/\s+/g, ' ')).toContain(limit.named)
  })

  test.each(limit.entries)('is real in %s', async (entry) => {
    const cluster = await openCluster(entry, limit.exampleCluster?.nodes ?? 5)
    const run = settle({ ...withActions(cluster, limit.example), ...limit.exampleCluster })
    expect(run).not.toBeNull()
    expect(unexplainedBy([limit], run)).toEqual([])
  })
})

describe.each(DETECTORS.flatMap((entry) => someOf([5, 12], 1).map((nodes) => ({ entry, nodes }))))(
  '$entry with $nodes nodes',
  ({ entry, nodes }) => {
    // Relay sends a hundred times as many messages at this size.
    const count = IS_FULL ? share(entry === ORIGINAL_ENTRY && nodes === 12 ? 30 : 300) : 3
    test(
      'settles after sequences of ordinary acts',
      async () => {
        const cluster = await openCluster(entry, nodes)
        const failures = Array.from({ length: count }, (_, index) => FIRST_SEED + index).flatMap((seed) => {
          const scenario = drawSequence(cluster, seed)
          const wrong = unexplainedBy(limitsOf(entry), settle(scenario))
          return wrong.length > 0 ? { seed, actions: JSON.stringify(scenario.actions), wrong: wrong[0] } : []
        })
        expect(failures).toEqual([])
      },
      TIMEOUT_MS,
    )
  },
)

/** With 64 nodes, the page runs the original system without relay. */
const CLUSTERS = DETECTORS.flatMap((entry) => SIZES.map((nodes) => ({ entry, nodes })))

describe.each(CLUSTERS)('$entry with $nodes nodes', ({ entry, nodes }) => {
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
  const faulty = nodes === 5 ? someOf([3, 0], 1) : [3]
  // The long faults take minutes with 64 nodes, and the smaller clusters have the same ones.
  const durations = nodes < 64 || IS_NIGHTLY ? FAULT_ROUNDS : FAULT_ROUNDS.slice(0, 1)
  test.each(faulty.flatMap((node) => durations.map((rounds) => [node, rounds])))(
    'settles after each fault at n%i that lasts %i rounds',
    (node, rounds) => {
      const faults = menuFaults(cluster, node, rounds).filter(
        // A fault without a duration is tried once.
        (fault) => fault.lasts || rounds === FAULT_ROUNDS[0],
      )
      expect(faults.map(({ name }) => name)).toContain('kill, restart')
      // Larger SWIM clusters must get over a short fault.
      const limits = entry === 'swim' && rounds === FAULT_ROUNDS[0] && nodes > 5 ? [] : limitsOf(entry)
      const unsettled = faults.flatMap(({ name, actions, endTick }) => {
        const wrong = unexplainedBy(
          limits.filter(({ singleFaults }) => singleFaults.includes(name)),
          settle(withActions(cluster, actions), endTick),
        )
        return wrong.length > 0 ? `${name}: ${wrong.length} wrong entries` : []
      })
      expect(unsettled).toEqual([])
    },
    5 * TIMEOUT_MS,
  )
})
