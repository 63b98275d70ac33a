/** Who died in a run, who noticed when, and who was only thought dead: the news, by death. */
import { REASONS } from '../core/event.ts'
import type { Frame } from '../trace/frame.ts'
import type { News, Staged } from '../trace/questions/news.ts'
import { type NewsState, readNews } from '../trace/questions/news-fold.ts'
import { type DoubtStage, STAGES, tallyOf } from '../trace/questions/news-tally.ts'

/** A process that ended, and what the others made of it. Ticks are −1 of what did not happen. */
export interface Death {
  readonly node: number
  readonly reason: string
  readonly tick: number
  /** When the first and the last of those that run doubted it. */
  firstSuspicionTick: number
  allSuspicionTick: number
  /** When the first and the last held it dead, or removed it. */
  firstDeadTick: number
  allDeadTick: number
  /** When a fresh process took its place. */
  restartTick: number
}

export interface DeathWatch {
  readonly deaths: readonly Death[]
  /** How often a node that runs was doubted by one that runs and had believed it live. */
  readonly falseAlarms: number
  /** Reads the events of the next round. */
  read(words: Uint32Array): void
}

/** A watch on a cluster, from its first frame on. */
export function createDeathWatch(first: Frame): DeathWatch {
  const state: NewsState = { items: [], tally: tallyOf(first, []) }
  const open = new Map<number, Death>()
  let deaths: Death[] = []
  let falseAlarms = 0

  const note = (item: News): void => {
    if (item.kind === 'agreed') return
    const death = open.get(item.node)
    if (item.kind === 'false-alarm') falseAlarms++
    else if (item.kind === 'down') {
      const born = { node: item.node, reason: REASONS[item.reason] as string, tick: item.tick }
      const never = { firstSuspicionTick: -1, allSuspicionTick: -1, firstDeadTick: -1, allDeadTick: -1 }
      const begun = { ...born, ...never, restartTick: -1 }
      noteStages(begun, item)
      open.set(item.node, begun)
      deaths.push(begun)
    } else if (death === undefined) return
    else if (item.kind === 'up') {
      death.restartTick = item.tick
      open.delete(item.node)
      // A process replaced within its tick was gone for no time at all.
      if (death.tick === item.tick) deaths = deaths.filter((other) => other !== death)
    } else if ('stages' in item) noteStages(death, item)
  }

  return {
    get deaths() {
      return deaths
    },
    get falseAlarms() {
      return falseAlarms
    },
    read(words) {
      readNews(state, words)
      for (const item of state.items) note(item)
      state.items.length = 0
    },
  }
}

const TICKS: Readonly<
  Record<DoubtStage, 'firstSuspicionTick' | 'allSuspicionTick' | 'firstDeadTick' | 'allDeadTick'>
> = {
  'first-noticed': 'firstSuspicionTick',
  'all-noticed': 'allSuspicionTick',
  declared: 'firstDeadTick',
  'all-declared': 'allDeadTick',
}

/** Writes down when a death has come as far as the news say. */
function noteStages(death: Death, { tick, stages }: Staged & { readonly tick: number }): void {
  STAGES.forEach((stage, at) => {
    const name = TICKS[stage]
    if ((stages & (1 << at)) !== 0 && death[name] < 0) death[name] = tick
  })
}
