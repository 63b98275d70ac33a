/** Says in a sentence what a call did to the focus member's entry. */
import type { Messages } from '../../../../locales/index.ts'
import { nodeName } from '../../../../locales/node-name.ts'
import type { EntryExplanation } from '../../../../sim/script/explain/explain-entry.ts'
import type { LineStep } from '../../../../sim/script/line-recorder.ts'
import { SPECIAL_GLOBALS } from '../../../../sim/script/script-api.ts'
import { formatAsCode } from './format-value.ts'

export function describeDecision(
  steps: readonly LineStep[],
  { member, outcome, before, after, writeStep, deciding }: EntryExplanation,
  messages: Messages,
): string {
  const t = messages.codeView.shownStep
  const name = nodeName(member)
  const line = steps[writeStep ?? -1]?.line ?? deciding[0]?.line
  if (outcome === 'untouched' || line === undefined) return t.untouched(name)
  if (outcome !== 'changed') return t[outcome](line, name)
  if (before.stamp === null && after.stamp !== null) return t.adds(line, name)
  if (before.stamp !== null && after.stamp === null) return t.drops(line, name)
  if (before.belief !== after.belief && after.belief !== null)
    return t.believes(line, name, formatAsCode(after.belief, SPECIAL_GLOBALS.beliefs, messages))
  return t.changes(line, name)
}
