/** Lose this message: goes back, drops the message of a step, and shows the same step again. */
import type { Action } from '../../sim/core/scenario.ts'
import { dueAt, type InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { DROP_FAULT } from '../steps/chosen-losses.ts'
import type { Happening, StepSource } from '../steps/happenings.ts'
import { type Step, stepsOf } from '../steps/steps.ts'
import type { Topic } from '../topic/topic.ts'
import type { History } from './history.ts'
import type { CommandContext } from './reconciler.ts'
import type { ScheduleCommands } from './schedule-commands.ts'

/** A message that reaches its receiver. */
type Arrival = Happening & { readonly flight: InFlightMessage }

/**
 * Returns the message that a step offers to lose. A probe's messages stay one step, which the loss of the first leaves
 * in place. Any other loss is a step of its own, also among messages that wait. It must then be the last message, or
 * earlier steps would be repeated.
 */
export function messageToLose({ happenings }: Step): Arrival | undefined {
  const arrivals = happenings.filter(
    (happening): happening is Arrival => happening.kind !== 'drop' && happening.flight !== undefined,
  )
  return arrivals.at(arrivals[0]?.part && arrivals[0].kind !== 'wait' ? 0 : -1)
}

/** In a run with other settings, the same sender and number may stand for another message. */
function hasSameMessage({ trace }: StepSource, flight: InFlightMessage): boolean {
  const round = Math.floor(flight.sentTick / trace.ticksPerRound)
  return messagesSentBetween(trace, round, round).some((other) =>
    IDENTITY.every((field) => other[field] === flight[field]),
  )
}

const IDENTITY = ['from', 'seq', 'to', 'kind', 'sentTick', 'dueTick'] as const

export interface MessageLoss extends Pick<History, 'undo' | 'redo'> {
  /**
   * Forms one undo step. Like any action, it may apply to the `other` run of a comparison too, but only if that has
   * the very same message.
   */
  loseMessage(arrival: Arrival, other?: StepSource): Promise<void>
}

/** `shown` returns the run at the cursor, and the topic that its steps follow. Undo and Redo return to the step. */
export function createMessageLoss(
  { store, viewState, cursor, commands, wanted }: CommandContext,
  scheduling: ScheduleCommands,
  history: History,
  shown: () => StepSource & { readonly topic: Topic | null },
): MessageLoss {
  const drops = new WeakSet<Action>()
  const travel =
    (move: History['undo'], stack: 'history' | 'undone'): History['undo'] =>
    async () => {
      const { scenario } = wanted
      const action = store.get()[stack].at(-1)?.change?.action
      const arrived = move()
      if (action && drops.has(action) && wanted.scenario !== scenario)
        await wanted.set({ lastMove: 'message' })
      await arrived
    }

  return {
    undo: travel(history.undo, 'history'),
    redo: travel(history.redo, 'undone'),
    async loseMessage({ from, seq, flight, tick }, other) {
      // A paused or slow node reads a message later than it is due, and only one in flight can be dropped.
      const at = dueAt(flight, tick + 1)
      const isDrop = (action: Action): boolean =>
        action.kind === DROP_FAULT && action.at === at && action.from === from && action.seq === seq
      if (wanted.scenario.actions.some(isDrop)) return
      const { topic } = shown()
      const { followed } = viewState.get()
      const { followsFocus } = cursor.store.get()
      const positionOfLoss = (): number => {
        const source = shown()
        const rounds = new Set([at, at + 1].map((each) => Math.floor(each / source.trace.ticksPerRound)))
        const step = [...rounds]
          .flatMap((round) => stepsOf(source, round, topic))
          .find(({ happenings }) => happenings.some((each) => each.from === from && each.seq === seq))
        return step?.after ?? at + 1
      }
      const { revise } = other && hasSameMessage(other, flight) ? scheduling : scheduling.alone
      void revise([{ old: null, next: { kind: DROP_FAULT, at, from, seq } }])
      await commands.hold(async () => {
        const drop = wanted.scenario.actions.find(isDrop)
        if (!drop) return
        drops.add(drop)
        // An action changes what the steps keep to, but this one is part of what is being watched.
        viewState.load({ followed })
        cursor.store.set({ followsFocus })
        // The loss may be shown just after the end of its tick.
        await wanted.set({ tick: at + 2, lastMove: 'message', refine: positionOfLoss })
        // Undo and links count from the wanted position, which is still a whole tick.
        await wanted.set({ tick: cursor.store.get().cursorTick, lastMove: 'message' })
      })
    },
  }
}
