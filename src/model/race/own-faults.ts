/** Finds the active faults that only one run of a comparison has. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { type FaultInForce, faultsInForce } from '../faults-in-force.ts'
import { type Both, mapBoth, otherSide } from './race.ts'

/** Returns the faults of both runs that the other run lacks. Each names its run, and `end` ends it in that run alone. */
export function ownFaultsOf(runs: Both<Run>, names: Both<string>, t: Messages): FaultInForce[] {
  const faults = mapBoth(runs, (run) => faultsInForce(run, t, run.alone))
  return mapBoth(names, (name, side) =>
    faults[side]
      .filter(({ text }) => !faults[otherSide(side)].some((other) => other.text === text))
      .map((fault) => ({ ...fault, key: `${side} ${fault.key}`, text: t.race.onlyIn(name, fault.text) })),
  ).flat()
}
