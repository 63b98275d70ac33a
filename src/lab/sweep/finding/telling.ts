import { watchRumour } from '../../residue.ts'
import { MAX_TRIAL_ROUNDS, type TrialRunner } from '../measure.ts'

export const telling: TrialRunner = ({ scenario }) => {
  const end = watchRumour(scenario, MAX_TRIAL_ROUNDS)
  return { residue: end?.missed ?? null, traffic: end?.told ?? null, lastHeard: end?.lastRound ?? null }
}
