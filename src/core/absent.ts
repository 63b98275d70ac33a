import type { Action } from './action.ts'
import type { Fault, ProcessChange } from './fault.ts'
import { inMemberSet } from './members.ts'

/**
 * Returns the nodes that are absent at the start: those whose first action is a join. A join marked `running`
 * does not count, since that node is already up.
 */
export function absentNodes(actions: readonly Action[], faults: readonly Fault[]): ReadonlySet<number> {
  const absent = new Set<number>()
  const known = new Set<number>()
  const otherFaults: Action[] = []
  for (const action of actions) {
    const fault = faults.find(({ kind }) => kind === action.kind)
    if (fault?.question !== 'life') {
      if (fault) otherFaults.push(action)
      continue
    }
    const change = fault.change(action)
    const { node } = change
    const startsNode = canAddNode(change) && action.running !== true
    if (startsNode && !known.has(node) && !otherFaults.some((earlier) => mentions(earlier, node)))
      absent.add(node)
    known.add(node)
  }
  return absent
}

/** Whether the change can start a node that did not exist before. */
export function canAddNode({ does }: ProcessChange): boolean {
  return does === 'join' || does === 'pose'
}

/** Whether a link, clock or message action mentions the member. */
function mentions({ node, members, from, to }: Action, member: number): boolean {
  if (node === member || from === member || to === member) return true
  return [members, from, to].some(
    (some) => typeof some === 'string' && some !== '' && inMemberSet(some, member),
  )
}
