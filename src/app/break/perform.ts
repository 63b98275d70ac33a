import type { Result } from '../../core/problem.ts'
import type { Action } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import type { FaultChoice } from './choices.ts'
import { type FaultDraft, parseFaultDraft, rememberFaultDraft } from './fault-draft.ts'

/** Injects the selected fault, now or at the given tick. */
export async function injectFault(
  run: Run,
  choice: FaultChoice,
  draft: FaultDraft,
  tick: number | null = null,
): Promise<Result<Action>> {
  const raw = { ...parseFaultDraft(choice.fault, draft), kind: choice.fault.kind }
  const done = await (tick === null ? run.inject(raw) : run.act({ ...raw, at: tick }))
  if (done.ok) rememberFaultDraft(choice, draft)
  return done
}
