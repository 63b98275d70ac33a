/** Reads from the trace what came of a chosen call, and leads Next step to its messages. */
import type { ChosenCall } from '../../sim/core/actions/chosen-calls.ts'
import { roundOf } from '../../sim/core/time/clock.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import type { Cursor } from '../player/cursor.ts'
import { callsUnderWay, type StepSource } from './happenings.ts'
import { type Step, stepsOf } from './steps.ts'

/** Returns the message with which the node called in that round: to the chosen partner, or else to one that it drew. */
export function openingMessage(
  { trace, schedule, protocol }: StepSource,
  call: ChosenCall,
): InFlightMessage | undefined {
  const { params } = schedule.scenario
  const [first, last] = [roundOf(call.from, params), roundOf(call.until - 1, params)]
  const unprompted = [...new Set([first, last])]
    .flatMap((round) => actsOf(trace, round))
    .filter(
      ({ kind, node, tick }) =>
        kind === 'wake' && node === call.node && tick >= call.from && tick < call.until,
    )
    .flatMap(({ sent }) => sent)
  const onlyPings = protocol.partnerPool?.(params) === 'probed'
  const messages = messagesSentBetween(trace, first, last)
    .filter(({ from, seq }) => from === call.node && unprompted.includes(seq))
    .filter(({ kind }) => !onlyPings || kind === protocol.probeKinds?.ping)
  return messages.find(({ to }) => to === call.to) ?? messages[0]
}

/** Next step does not wait longer than this for a delayed message. */
const MAX_SEARCH_ROUNDS = 8

/**
 * Returns the position after the next message of a chosen exchange, or after an earlier step that changes a belief.
 * Returns null if no such message is to come.
 */
export async function nextChosenStep(
  { recording, store }: Cursor,
  source: StepSource,
): Promise<number | null> {
  const { cursorTick } = store.get()
  const { timeBase, flightRounds } = source.schedule
  const calls = callsUnderWay(source, cursorTick)
  if (calls.length === 0) return null
  const first = roundOf(Math.min(cursorTick, ...calls.map(({ from }) => from)), timeBase)
  const last = roundOf(cursorTick, timeBase) + Math.min(flightRounds + 1, MAX_SEARCH_ROUNDS)
  await recording.settle(last + 1)

  const keyOf = (from: number, seq: number): string => `${from} ${seq}`
  const openings = calls.flatMap((call) => openingMessage(source, call) ?? [])
  const exchanged = new Set(openings.map(({ from, seq }) => keyOf(from, seq)))
  const isChosen = ({ happenings }: Step): boolean =>
    happenings.some(({ from, seq }) => exchanged.has(keyOf(from, seq)))
  let verdict: Step | undefined
  for (let round = first; round <= last; round++) {
    for (const { from, seq, node, sent } of actsOf(source.trace, round))
      if (exchanged.has(keyOf(from, seq))) for (const reply of sent) exchanged.add(keyOf(node, reply))
    for (const step of stepsOf(source, round, null).filter(({ after }) => after > cursorTick)) {
      if (isChosen(step)) return (verdict ?? step).after
      if (step.happenings.some(({ changes }) => changes.length > 0)) verdict ??= step
    }
  }
  return null
}
