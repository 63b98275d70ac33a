/** What to select and mark at a step of a failing case, for the page and for the links of the `grade` command. */

import type { CallStep } from '../../sim/trace/queries/handler-calls.ts'
import type { FailingCase } from './grading/failing-case.ts'

interface FailureView {
  readonly selected: number
  readonly focus: number
  readonly step: CallStep | null
}

/** A step beyond the call's last line, at which the editor marks nothing. */
const AFTER_CALL = 1_000_000

export function failureViewAt(
  { story, finding, position: deciding }: FailingCase,
  position: number,
): FailureView {
  const { node, member } = story?.moments.find((moment) => moment.position === position) ?? {
    member: finding.node,
    ...finding,
  }
  // A story that blames no line marks none at any of its moments.
  const choosesStep = story && (position === deciding || !story.line)
  const step = choosesStep ? { position, step: story.line?.step ?? AFTER_CALL } : null
  return { selected: node, focus: member, step }
}
