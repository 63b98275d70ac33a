/** What each protocol guarantees in a quiet cluster, and when a single process ends. */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { isSuspectedOrFailed, UNKNOWN } from '../../src/sim/core/members/belief.ts'
import { MEMBER_LIST } from '../../src/sim/core/members/holding.ts'
import { withAction } from '../../src/sim/core/scenario.ts'
import { PROTOCOLS } from '../../src/sim/protocols/registry.ts'
import { emptyFrame } from '../../src/sim/trace/frame.ts'
import { isConverged } from '../../src/sim/trace/queries/detection.ts'
import { CASES, IS_FULL } from '../support/cases.ts'
import { GUARANTEES, QUIET } from '../support/guarantees.ts'
import { insist, invariant } from '../support/invariant.ts'
import { endTick, hear, play, traceOf } from '../support/play.ts'
import type { CaseOptions } from '../support/scenarios.ts'

/** Long enough for the cluster to converge, and for the slowest protocol to detect a failure. */
const ROUNDS = 160
const DEATH_ROUND = 50

test('test/support/guarantees.ts lists exactly the protocols that keep a full member list', () => {
  const names = PROTOCOLS.filter(({ holds }) => holds.kind === MEMBER_LIST.kind).map(({ name }) => name)
  expect(Object.keys(GUARANTEES).sort()).toEqual(names.sort())
})

for (const [protocol, forms] of Object.entries(GUARANTEES))
  for (const { form, generousTimeouts, noticedRounds, unwatched, wary } of forms) {
    const quiet: CaseOptions = {
      protocols: [protocol],
      nodes: { min: 2, max: IS_FULL ? 10 : 4 },
      rounds: { min: ROUNDS, max: ROUNDS },
      actions: 0,
      params: () => ({ ...QUIET, ...generousTimeouts }),
    }

    describe(`${[protocol, form].filter(Boolean).join(', ')}: in a quiet network with long timeouts`, () => {
      invariant('all nodes find each other, and there is no false alarm', CASES.costly, quiet, (one) => {
        const { scenario, rounds } = one
        const chunks = play(scenario, rounds)
        hear(chunks, {
          judge(tick, observer, subject, from, to) {
            const alarms = isSuspectedOrFailed(to) && !(wary && from === UNKNOWN)
            insist(!alarms, () => `${observer} suspects ${subject} at tick ${tick}`)
          },
        })
        const frame = emptyFrame(scenario.nodes)
        traceOf(scenario, chunks).seek(frame, endTick(scenario, rounds))
        expect(isConverged(frame)).toBe(true)
      })

      const sentence = [
        noticedRounds === null ? 'no node detects a failure' : 'all other nodes detect a failure in time',
        unwatched === undefined ? '' : `, except that of n${unwatched}, which goes undetected`,
      ].join('')
      invariant(sentence, CASES.costly, quiet, ({ scenario, rounds: all }, rng) => {
        const { nodes } = scenario
        const dead = rng(fc.nat, nodes - 1)
        const at = endTick(scenario, DEATH_ROUND) + rng(fc.nat, endTick(scenario, 1))
        const killed = withAction(scenario, { at, kind: 'kill', node: dead })
        const frame = emptyFrame(nodes)
        const rounds = noticedRounds === null || dead === unwatched ? null : noticedRounds
        const end = rounds === null ? endTick(scenario, all) : at + endTick(scenario, rounds)
        traceOf(killed, play(killed, all)).seek(frame, end)
        for (let observer = 0; observer < nodes; observer++)
          for (let subject = 0; subject < nodes; subject++) {
            if (observer === dead) continue
            const suspects = isSuspectedOrFailed(frame.beliefs[observer * nodes + subject] as number)
            const should = subject === dead && rounds !== null
            insist(
              suspects === should,
              () => `${observer} ${suspects ? 'doubts' : 'trusts'} ${subject}, not ${dead}`,
            )
          }
      })
    })
  }
