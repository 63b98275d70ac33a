/** What befalls processes by the scenario: they end, start, pause, and do what an operator says. */
import { NEVER } from '../../core/clock.ts'
import { CRASHED, KILLED } from '../../core/event.ts'
import type { ProcessChange } from '../../core/fault.ts'
import type { Opening } from '../tick-window.ts'
import type { NodeAccount } from './node-account.ts'
import type { Roster } from './roster.ts'

/** Carries a change out; answers with the node that has to be opened to take its leave, or to obey. */
export function changeProcess(roster: Roster, change: ProcessChange, tick: number): Opening | null {
  const { pauses, end, revive } = roster
  const { node } = change
  const account = roster.nodes[node] as NodeAccount
  const { up } = account
  const isFrozen = pauses.isFrozen(node)
  switch (change.does) {
    case 'kill':
    case 'crash':
      if (up) end(node, change.does === 'crash' ? CRASHED : KILLED, tick)
      break
    case 'restart':
      if (up) end(node, KILLED, tick)
      revive(node, tick, change.memory ? { memory: true } : {})
      break
    case 'pose':
      if (up) end(node, KILLED, tick)
      account.guise = change.as
      revive(node, tick)
      break
    case 'join':
      if (!up) revive(node, tick, { through: change.through })
      // What was done to messages on their way to it waits for the window in which it reads.
      else if (!isFrozen) return { node, joins: change.through }
      break
    case 'remove':
      if (up && !isFrozen) return { node, removes: change.member }
      break
    case 'freeze':
      if (up) pauses.freeze(node, freezeEnd(tick, change.forTicks), tick)
      break
    case 'thaw':
      if (up && isFrozen) pauses.goOn(node, tick)
      break
    case 'leave':
      // A process that does not run cannot say good-bye.
      if (up && !isFrozen) return { ...roster.opening(node), leaves: true }
  }
  return null
}

function freezeEnd(tick: number, forTicks: number): number {
  return forTicks === 0 ? NEVER : Math.min(NEVER, tick + forTicks)
}
