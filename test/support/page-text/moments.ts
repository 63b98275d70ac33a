import { loadMessages } from '../../../src/locales/index.ts'
import type { Run } from '../../../src/session/session.ts'
import { absentNodes } from '../../../src/sim/core/actions/schedule.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { drawAt, openLocalRun } from '../open-run.ts'
import type { Case } from '../scenarios.ts'
import { Witness } from '../witness.ts'

/** The page after a round, and a witness that has read up to the same point. */
export interface Moment {
  readonly round: number
  readonly run: Run
  readonly witness: Witness
}

/** Node 0's timestamp from this round is followed. */
const FOLLOWED_ROUND = 3

/** Steps through a run round by round, as the page draws it. */
export async function* momentsOf({ scenario, rounds }: Case): AsyncGenerator<Moment> {
  // Otherwise some components would wait for their messages to load.
  await loadMessages('en')
  const run = openLocalRun(scenario)
  const witness = new Witness(scenario.nodes, absentNodes(scenario.actions, LOCAL_REGISTRY.faults))
  for (let round = 1; round <= rounds; round++) {
    await drawAt(run, round * run.trace.ticksPerRound)
    witness.read(run.trace.wordsOf(round - 1))
    const stamp = witness.stamps[0]?.[0]
    if (round === FOLLOWED_ROUND && stamp != null)
      run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp } })
    yield { round, run, witness }
  }
}
