/** Lists the faults in force at the cursor, each with the way to end it and no other. */

import type { Messages } from '../locales/index.ts'
import { actionLabel, lookUpLabel } from '../locales/label.ts'
import { actionTarget } from '../session/commands/action-target.ts'
import type { FaultCommands } from '../session/commands/schedule-commands.ts'
import { hasSettings } from '../session/page-parts.ts'
import type { Run } from '../session/session.ts'
import type { ActiveFault } from '../sim/core/actions/active-fault.ts'
import { NETWORK_CATEGORIES } from '../sim/core/actions/fault.ts'
import { steadyLoss } from '../sim/core/actions/steady-loss.ts'
import type { Action } from '../sim/core/scenario.ts'
import { hasNotJoined } from '../sim/trace/queries/detection.ts'
import { exitReasonKey, runTimeBase } from './simulated/actual-state.ts'

export interface FaultInForce {
  readonly key: string
  readonly text: string
  /** For a row that has no room for the text. */
  readonly brief?: string
  readonly isPartition?: boolean
  /** The label of the button that ends it. */
  readonly remedy: string
  end(): Promise<unknown>
}

/** `commands` are those that end a fault. */
export function faultsInForce(run: Run, t: Messages, commands: FaultCommands = run): readonly FaultInForce[] {
  return [...stoppedNodes(run, commands, t), ...lastingFaults(run, commands, t)]
}

/** The frame says who is down, since a process can also crash or quit by itself. */
function stoppedNodes(
  { frame }: Run,
  commands: FaultCommands,
  { transport, ends, acting }: Messages,
): FaultInForce[] {
  const { restart, resume } = acting.inForce
  const faults: FaultInForce[] = []
  for (let node = 0; node < frame.nodes; node++) {
    const key = `node ${node}`
    if (frame.frozen[node] === 1)
      faults.push({
        key,
        text: transport.froze(node),
        remedy: resume,
        end: () => commands.inject({ kind: 'thaw', node }),
      })
    else if (frame.up[node] !== 1 && !hasNotJoined(frame, node) && frame.tick > 0) {
      const text = transport.ended(node, ends[exitReasonKey(frame.reason[node] as number)])
      faults.push({ key, text, remedy: restart, end: () => commands.inject({ kind: 'restart', node }) })
    }
  }
  return faults
}

/** Ends one fault by setting its duration. The actions of its tick are rewritten with it, to keep their order. */
async function endNow(run: Run, commands: FaultCommands, action: Action): Promise<void> {
  const endTick = run.instantTick ?? Math.ceil(run.frame.tick)
  // A duration of 0 would mean for ever.
  const ended = { ...action, forTicks: Math.max(1, endTick - action.at) }
  const together = run.store.get().scenario.actions.filter(({ at }) => at === action.at)
  const done = await commands.revise(together.map((old) => ({ old, next: old === action ? ended : old })))
  if (!done.ok) return
  const target = actionTarget(run, ended, run.player.store.get().cursorTick)
  run.viewState.dispatch({ type: 'act', target })
}

/** Faults of the network, of a clock or of a node's speed. */
function lastingFaults(run: Run, commands: FaultCommands, t: Messages): FaultInForce[] {
  const { tick } = run.frame
  const words = t.acting.inForce
  const active = run.schedule.activeFaults.filter(({ from, until }) => from < tick && tick < until)
  const ofNetwork = active.filter(({ fault }) => NETWORK_CATEGORIES.has(fault.category))
  const remedyOf = (one: ActiveFault): Pick<FaultInForce, 'remedy' | 'end'> | null => {
    const { fault, action } = one
    const { node } = action
    if (fault.category === 'clock')
      return { remedy: words.correct, end: () => commands.inject({ kind: 'sync', node }) }
    if (fault.category === 'slowdown' && fault.every(action) > 1)
      return { remedy: words.speedUp, end: () => commands.inject({ kind: 'slow', node, every: 1 }) }
    if (!ofNetwork.includes(one)) return null
    const healAll = () => commands.inject({ kind: 'heal' })
    if (ofNetwork.length === 1) return { remedy: words.heal, end: healAll }
    // A fault that unfolds may spread its effect over its duration, so shortening it could change the past.
    if (fault.unfolds) return { remedy: words.healAll, end: healAll }
    return { remedy: words.heal, end: () => endNow(run, commands, action) }
  }
  const hasLossSlider = hasSettings(run.viewState.get())
  return active.flatMap((one) => {
    // Loss throughout the run is a setting, and is left to its slider.
    if (hasLossSlider && steadyLoss({ actions: [one.action] }) > 0) return []
    const remedy = remedyOf(one)
    const text = actionLabel(t.faultMessages, one.action, runTimeBase(run))
    const brief = 'node' in one.action ? text : lookUpLabel(t.faults, one.fault.kind)
    const isPartition = one.fault.kind === 'partition'
    return remedy ? { key: `fault ${one.key}`, text, brief, isPartition, ...remedy } : []
  })
}
