/** Works out what an action concerns. It reads the wanted schedule, because the recording may be behind. */
import { isCall } from '../../sim/core/actions/chosen-calls.ts'
import type { Action, Fault } from '../../sim/core/actions/fault.ts'
import { scheduleOf } from '../../sim/core/actions/schedule.ts'
import type { Truth } from '../../sim/core/members/truth.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import type { Watched } from '../store.ts'
import type { Target } from '../topic/topic-reducer.ts'

interface ActedRun {
  readonly store: Watched<{ readonly wantedScenario: Scenario }>
  readonly registry: { readonly faults: readonly Fault[] }
}

/** `tick` is when the action was taken or ended. */
export function actionTarget(run: ActedRun, action: Action, tick = action.at): Target {
  if (isCall(action)) return { kind: 'call' }
  if (typeof action.node === 'number') return { kind: 'member', member: action.node }
  const fault = run.registry.faults.find(({ kind }) => kind === action.kind)
  if (fault?.targetKind === 'message') return { kind: 'message' }
  const truths = scheduledTruths(run, tick)
  return { kind: 'network', running: [...truths.keys()].filter((node) => truths[node] === 'up') }
}

/** Each node's actual state after the actions up to `tick`. */
export function scheduledTruths({ store, registry }: ActedRun, tick: number): Truth[] {
  const { wantedScenario } = store.get()
  const schedule = scheduleOf(wantedScenario, registry.faults)
  const truths = Array.from(
    { length: wantedScenario.nodes },
    (_, node): Truth => (schedule.absent.has(node) ? 'down' : 'up'),
  )
  for (const transition of transitionsOf(schedule))
    if (transition.tick <= tick) truths[transition.change.node] = transition.after
  return truths
}
