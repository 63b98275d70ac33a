/** Under random faults, all that the page states about failures matches an independent count from the events. */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { en as t } from '../../src/locales/en.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { outagesAt } from '../../src/sim/trace/queries/outages.ts'
import { slowShare, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { STATUS_CHECKS } from '../support/page-text/checks.tsx'
import { FAILURE_CHECKS } from '../support/page-text/failures.tsx'
import { scenarioOf } from '../support/play.ts'
import { Witness } from '../support/witness.ts'

const NODES = 5
const ROUNDS = 40

/** Timeouts that are short enough for detections and false positives within the run. */
const PARAMS = {
  timestamps: { tFailMs: 1000 },
  heartbeats: { tFailMs: 1500 },
  swim: { suspicionMult: 1 },
  phi: { pauseMs: 0, threshold: 2 },
  redis: { nodeTimeoutMs: 2000 },
}

const faults = fc.array(
  fc.record({
    round: fc.noBias(fc.nat(ROUNDS - 5)),
    offset: fc.constantFrom(0, 0, 3, 9),
    kind: fc.constantFrom('kill', 'kill', 'restart', 'restart', 'freeze', 'join', 'leave', 'partition'),
    node: fc.nat(NODES - 1),
    rounds: fc.integer({ min: 1, max: 15 }),
  }),
  { minLength: 3, maxLength: 12 },
)

function actionOf({ round, offset, kind, node, rounds }, ticksPerRound) {
  const [at, forTicks] = [round * ticksPerRound + offset, rounds * ticksPerRound]
  if (kind === 'partition') return { at, kind, members: node < 3 ? '0-1' : `${node}`, forTicks }
  if (kind === 'join') return { at, kind, node, through: (node + 1) % NODES }
  return kind === 'freeze' ? { at, kind, node, forTicks } : { at, kind, node }
}

slowTest.each(DECLARATIONS.filter(detectsFailures))(
  '$name tells one story, and a finished figure never changes',
  async ({ name: protocol }) => {
    const { ticksPerRound } = scenarioOf({ protocol }).params
    const property = fc.property(faults, fc.nat(999), async (drawn, seed) => {
      const actions = drawn.map((fault) => actionOf(fault, ticksPerRound))
      const run = openLocalRun(
        scenarioOf({ protocol, nodes: NODES, seed, params: PARAMS[protocol] ?? {}, actions }),
      )
      const witness = new Witness(NODES, run.schedule.absent)
      // The record then reaches beyond the cursor, and must not give away what comes later.
      await drawAt(run, (ROUNDS / 2) * ticksPerRound)
      let finished = []
      for (let round = 0; round < ROUNDS; round++) {
        await drawAt(run, (round + 1) * ticksPerRound)
        witness.read(run.trace.wordsOf(round))
        for (const { name, says, should } of [...STATUS_CHECKS, ...FAILURE_CHECKS])
          expect(says(run, t), `${name} after round ${round}`).toEqual(should(witness, run, t))
        const outages = outagesAt(run.trace, run.frame.tick).map(({ endTick, ...figures }) => figures)
        expect(outages).toEqual(expect.arrayContaining(finished))
        finished = outages.filter(({ detectedTick }) => detectedTick !== null)
      }
    })
    await fc.assert(property, { numRuns: slowShare(40), endOnFailure: true })
  },
  TIMEOUT_MS,
)
