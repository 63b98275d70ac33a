/** A 100-round partition of 64 nodes: what each side believes, and convergence after the heal. */
import { describe, expect, test } from 'vitest'
import { LIVE, REMOVED } from '../../../src/sim/core/members/belief.ts'
import { inMemberSet } from '../../../src/sim/core/members/member-set.ts'
import { isConverged } from '../../../src/sim/trace/queries/detection.ts'
import { IS_FULL } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'
import { expectOfEach } from '../../support/some.ts'
import { watch } from '../../support/watch.ts'

const NODES = 64
const CUT_ROUND = 40
const ROUNDS = IS_FULL ? 100 : 60
const HEAL_ROUND = CUT_ROUND + ROUNDS
const LEFT = '0-19,40'

/** T_fail is 30 rounds, to avoid false positives in a cluster this large. */
const params = { fanout: 2, tFailMs: 7500, tCleanupMs: 10_000 }

const partitioned = (how: readonly object[]) =>
  watch(scenarioOf({ nodes: NODES, seed: 2, params, actions: how }), HEAL_ROUND + 80)

describe(`64 nodes partitioned for ${ROUNDS} rounds`, () => {
  const run = partitioned([
    { at: CUT_ROUND * 10, kind: 'partition', members: LEFT },
    { at: HEAL_ROUND * 10, kind: 'heal' },
  ])

  test('agree before', () => expect(isConverged(run.at(CUT_ROUND))).toBe(true))

  test('each believe their own side live and have removed the other', () => {
    const { beliefs, nodes } = run.at(HEAL_ROUND)
    expectOfEach(beliefs.entries(), ([pair, belief]) => {
      const together = inMemberSet(LEFT, Math.floor(pair / nodes)) === inMemberSet(LEFT, pair % nodes)
      return belief === (together ? LIVE : REMOVED)
    })
  })

  test('converge within 20 rounds of the heal, because nodes keep calling removed seeds', () => {
    for (const round of [HEAL_ROUND + 20, HEAL_ROUND + 60]) expect(isConverged(run.at(round))).toBe(true)
  })
})
