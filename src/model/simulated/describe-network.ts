/** The sentence with which a caption begins while the network is the subject. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { subjectOf } from '../../session/subject/subject.ts'
import { sideSizes } from '../../sim/trace/queries/sides.ts'
import { actualSides } from './sides.ts'

/** Says before a caption about members that the network is split, or that a partition has ended. */
export function withNetwork(run: Run, { narration, steps }: Messages, caption: string): string {
  if (subjectOf(run).kind !== 'network') return caption
  const sizes = sideSizes(actualSides(run))
  if (sizes.length > 1) return narration.partitioned(sizes) + steps.space + caption
  const { tick } = run.frame
  const latest = run.schedule.activeFaults.findLast(
    ({ fault, from }) => fault.category === 'omission' && from < tick,
  )
  return latest?.fault.kind === 'partition' && latest.until <= tick
    ? narration.whole + steps.space + caption
    : caption
}
