/**
 * A position in the trace is a number. Whole ticks stand between ticks: at 12 all of tick 11 has happened and nothing
 * of tick 12. Inside a tick the events form steps, each what one node did at once or what became of one message; k of
 * tick 12's m steps have happened at 12 + k/m. So every message has a position of its own, in the one fixed order.
 */
import { type EventListener, readEvents, type WordSpan } from './reader.ts'

/** What begins a step: a node acts or ends, its process is stopped or goes on, or a message is lost. */
export type StepKind = 'up' | 'down' | 'wake' | 'deliver' | 'drop' | 'pause'

/** Fractions of a tick are compared with this much room, for they are divided and added. */
const ROOM = 1e-6

/** Hears where the steps of a round begin: the one definition of a step. `node` did it, or was to read the message. */
export function hearSteps(
  begin: (kind: StepKind, tick: number, node: number, at: number) => void,
): EventListener {
  const pause = (tick: number, node: number, at: number): void => begin('pause', tick, node, at)
  return {
    down: (tick, node, _reason, at) => begin('down', tick, node, at),
    up: (tick, node, at) => begin('up', tick, node, at),
    wake: (tick, node, at) => begin('wake', tick, node, at),
    deliver: (tick, _from, _seq, to, at) => begin('deliver', tick, to, at),
    drop: (tick, _from, _seq, to, _reason, at) => begin('drop', tick, to, at),
    froze: pause,
    goesOn: pause,
  }
}

/** Where the events before a position end. */
export function wordsBefore(words: Uint32Array, position: number): number {
  const tick = Math.floor(position)
  const fraction = position - tick
  const start = tickStart(words, tick)
  if (fraction < ROOM) return start
  const starts = stepStarts(words, tick, start)
  const done = Math.floor(fraction * (starts.length - 1) + ROOM)
  return done === 0 ? start : (starts[done] as number)
}

/** The words between two positions of one round. */
export function wordsBetween(words: Uint32Array, from: number, to: number): WordSpan {
  return { start: wordsBefore(words, from), end: wordsBefore(words, to), tick: Math.floor(from) }
}

/** The step in which a message is delivered or lost. */
export interface Arrival {
  readonly from: number
  readonly seq: number
  readonly to: number
  readonly isLost: boolean
  /** The positions just before and just after the step. */
  readonly before: number
  readonly after: number
}

/** The arrivals of a round, in trace order. */
export function arrivalsIn(words: Uint32Array): Arrival[] {
  const arrivals: Arrival[] = []
  let steps: (Omit<Arrival, 'before' | 'after'> | null)[] = []
  let tick = 0
  const closeTick = (): void => {
    steps.forEach((message, step) => {
      if (message)
        arrivals.push({
          ...message,
          before: tick + step / steps.length,
          after: tick + (step + 1) / steps.length,
        })
    })
    steps = []
  }
  readEvents(words, {
    ...hearSteps(() => steps.push(null)),
    deliver: (_tick, from, seq, to) => steps.push({ from, seq, to, isLost: false }),
    drop: (_tick, from, seq, to) => steps.push({ from, seq, to, isLost: true }),
    tick(next) {
      closeTick()
      tick = next
      return true
    },
  })
  closeTick()
  return arrivals
}

/** The positions right after each message of a round was delivered or lost, in their order. */
export function messagePositions(words: Uint32Array): number[] {
  return arrivalsIn(words).map(({ after }) => after)
}

/** Where a tick's event stands, or the first one behind it. */
function tickStart(words: Uint32Array, tick: number): number {
  let start = words.length
  readEvents(words, {
    tick(now, at) {
      if (now < tick) return true
      start = at
      return false
    },
  })
  return start
}

/** Where each step of the tick that begins at `start` begins, and, last, where the tick ends. */
function stepStarts(words: Uint32Array, tick: number, start: number): number[] {
  const starts: number[] = []
  let end = words.length
  readEvents(
    words,
    {
      ...hearSteps((_kind, _tick, _node, at) => starts.push(at)),
      tick(now, at) {
        if (now === tick) return true
        end = at
        return false
      },
    },
    { start, end, tick },
  )
  starts.push(end)
  return starts
}
