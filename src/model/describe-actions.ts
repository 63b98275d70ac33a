import type { Messages } from '../locales/index.ts'
import { actionLabel } from '../locales/label.ts'
import { isCall } from '../sim/core/actions/chosen-calls.ts'
import type { Action } from '../sim/core/scenario.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'

const MAX_NAMED = 2

/** Lists actions in a few words. Calls are counted, and so are faults if there are many. */
export function describeActions(actions: readonly Action[], timeBase: TimeBase, t: Messages): string {
  const { dropped } = t.settings
  const faults = actions.filter((action) => !isCall(action))
  const calls = actions.length - faults.length
  const names =
    faults.length > MAX_NAMED
      ? [dropped.actions(faults.length)]
      : faults.map((action) => dropped.quote(actionLabel(t.faultMessages, action, timeBase)))
  return t.format.list(calls > 0 ? [dropped.calls(calls), ...names] : names)
}
