import { NEVER } from '../../core/clock.ts'
import { CRASHED, KILLED } from '../../core/event.ts'
import type { ProcessChange } from '../../core/fault.ts'
import type { NodeOpening } from '../tick-window.ts'
import type { NodeStatus } from './node-account.ts'
import type { Roster } from './roster.ts'

/**
 * Applies a process change. Returns an opening if the node must run in order to leave or execute a command.
 */
export function applyProcessChange(roster: Roster, change: ProcessChange, tick: number): NodeOpening | null {
  const { pauses, end, startProcess } = roster
  const { node } = change
  const account = roster.nodes[node] as NodeStatus
  const { up } = account
  const isFrozen = pauses.isFrozen(node)
  switch (change.does) {
    case 'kill':
    case 'crash':
      if (up) end(node, change.does === 'crash' ? CRASHED : KILLED, tick)
      break
    case 'restart':
      if (up) end(node, KILLED, tick)
      startProcess(node, tick, change.memory ? { memory: true } : {})
      break
    case 'pose':
      if (up) end(node, KILLED, tick)
      account.guise = change.as
      startProcess(node, tick)
      break
    case 'join':
      if (!up) startProcess(node, tick, { through: change.through })
      // Pending inbox edits wait for the window in which the node reads.
      else if (!isFrozen) return { node, joins: change.through }
      break
    case 'remove':
      if (up && !isFrozen) return { node, removes: change.member }
      break
    case 'freeze':
      if (up) pauses.freeze(node, freezeEnd(tick, change.forTicks), tick)
      break
    case 'thaw':
      if (up && isFrozen) pauses.resume(node, tick)
      break
    case 'leave':
      // A paused or stopped process cannot announce that it leaves.
      if (up && !isFrozen) return { ...roster.opening(node), leaves: true }
  }
  return null
}

function freezeEnd(tick: number, forTicks: number): number {
  return forTicks === 0 ? NEVER : Math.min(NEVER, tick + forTicks)
}
