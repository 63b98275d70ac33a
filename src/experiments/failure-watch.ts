/** Collects the failures of a run from its events: when each was detected, plus the false positives. */
import { REASONS } from '../sim/core/event.ts'
import type { Frame } from '../sim/trace/frame.ts'
import type { ClusterEvent, Staged } from '../sim/trace/queries/cluster-event.ts'
import {
  DETECTION_STAGES,
  type DetectionStage,
  type EventLogState,
  readClusterEvents,
  tallyOf,
} from '../sim/trace/queries/event-log.ts'

/** A process that stopped, and when the others detected it. A tick is −1 if the stage was not reached. */
export interface Death {
  readonly node: number
  readonly reason: string
  readonly tick: number
  /** When the first and the last running node suspected it. */
  firstSuspicionTick: number
  allSuspicionTick: number
  /** When the first and the last running node declared it dead or removed it. */
  firstDeadTick: number
  allDeadTick: number
  /** When it was restarted. */
  restartTick: number
}

export interface DeathWatch {
  readonly deaths: readonly Death[]
  /** How often a running node went from live to suspected in the list of another running node. */
  readonly falseAlarms: number
  /** Reads the events of the next round. */
  read(words: Uint32Array): void
}

/** Creates a watch that tracks failures from the given frame onwards. */
export function createDeathWatch(first: Frame): DeathWatch {
  const state: EventLogState = { items: [], tally: tallyOf(first, []) }
  const open = new Map<number, Death>()
  let deaths: Death[] = []
  let falseAlarms = 0

  const record = (item: ClusterEvent): void => {
    if (item.kind === 'agreed') return
    const death = open.get(item.node)
    if (item.kind === 'false-alarm') falseAlarms++
    else if (item.kind === 'down') {
      const born = { node: item.node, reason: REASONS[item.reason] as string, tick: item.tick }
      const never = { firstSuspicionTick: -1, allSuspicionTick: -1, firstDeadTick: -1, allDeadTick: -1 }
      const begun = { ...born, ...never, restartTick: -1 }
      recordStages(begun, item)
      open.set(item.node, begun)
      deaths.push(begun)
    } else if (death === undefined) return
    else if (item.kind === 'up') {
      death.restartTick = item.tick
      open.delete(item.node)
      // A process restarted within the same tick was never down.
      if (death.tick === item.tick) deaths = deaths.filter((other) => other !== death)
    } else if ('stages' in item) recordStages(death, item)
  }

  return {
    get deaths() {
      return deaths
    },
    get falseAlarms() {
      return falseAlarms
    },
    read(words) {
      readClusterEvents(state, words)
      for (const item of state.items) record(item)
      state.items.length = 0
    },
  }
}

const TICKS: Readonly<
  Record<DetectionStage, 'firstSuspicionTick' | 'allSuspicionTick' | 'firstDeadTick' | 'allDeadTick'>
> = {
  'first-noticed': 'firstSuspicionTick',
  'all-noticed': 'allSuspicionTick',
  declared: 'firstDeadTick',
  'all-declared': 'allDeadTick',
}

/** Records the tick at which each detection stage was first reached. */
function recordStages(death: Death, { tick, stages }: Staged & { readonly tick: number }): void {
  DETECTION_STAGES.forEach((stage, at) => {
    const name = TICKS[stage]
    if ((stages & (1 << at)) !== 0 && death[name] < 0) death[name] = tick
  })
}
