/** Finds the messages that concern one member: updates about it, probes of it, and lost messages to or from it. */
import { type Happening, happeningsOf, type StepSource } from '../../../session/steps/happenings.ts'
import { stepListener } from '../../../sim/trace/position.ts'
import { readEvents } from '../../../sim/trace/reader.ts'
import type { RoundSpan } from '../../../sim/trace/trace.ts'
import type { Arrow } from '../../history.ts'
import { presenterFor } from '../../presenters/registry.ts'

/** Keyed by a round's words, which are replaced when the round is computed again. */
const cache = new WeakMap<Uint32Array, { readonly member: number; readonly arrows: readonly Arrow[] }>()

export function arrowKey({ from, seq }: Pick<Arrow, 'from' | 'seq'>): string {
  return `${from} ${seq}`
}

/** Returns the arrows about a member that end in a span of rounds. */
export function arrowsAbout(source: StepSource, member: number, { from, to }: RoundSpan): Arrow[] {
  const arrows = new Map<string, Arrow>()
  for (let round = from; round < to; round++)
    // A message queued at a paused node occurs twice. End its arrow at the arrival, unless reading it changed an entry.
    for (const arrow of arrowsInRound(source, member, round))
      if (arrow.role === 'news' || !arrows.has(arrowKey(arrow))) arrows.set(arrowKey(arrow), arrow)
  return [...arrows.values()]
}

function arrowsInRound(source: StepSource, member: number, round: number): readonly Arrow[] {
  const { trace } = source
  if (!trace.holds(round) || trace.missing({ from: round, to: round + 1 }) !== null) return []
  const words = trace.wordsOf(round)
  const known = cache.get(words)
  if (known?.member === member) return known.arrows
  const reports = presenterFor(source.protocol).countsReports ? reportsAbout(words, member) : null
  const arrows = happeningsOf(source, round).happenings.flatMap((happening) => {
    const isReport = happening.kind === 'deliver' && reports?.has(arrowKey(happening))
    const role = isReport ? 'news' : arrowRole(source, happening, member)
    const arrow = role && arrowOf(source, happening)
    const probe = happening.part?.probe.target === member ? happening.part.probe : undefined
    return arrow ? { ...arrow, role, probe } : []
  })
  cache.set(words, { member, arrows })
  return arrows
}

/** Returns the keys of the messages that changed their receiver's count of failure reports about the member. */
function reportsAbout(words: Uint32Array, member: number): Set<string> {
  const keys = new Set<string>()
  let delivered: string | null = null
  readEvents(words, {
    ...stepListener(() => {
      delivered = null
    }),
    about: member,
    deliver(_tick, from, seq) {
      delivered = arrowKey({ from, seq })
    },
    note() {
      if (delivered !== null) keys.add(delivered)
    },
  })
  return keys
}

function arrowRole({ protocol }: StepSource, happening: Happening, member: number): Arrow['role'] {
  const { kind, node, from, learned, changes, part, flight } = happening
  if (learned.includes(member) || changes.some((change) => change.member === member)) return 'news'
  if (part?.probe.target === member) return 'probe'
  if (kind === 'drop' && (node === member || from === member)) return 'loss'
  // In Redis, a pong changes no entry, but it is how a node knows that the member is alive.
  const isAck = flight !== undefined && flight.kind === protocol.probeKinds?.ack
  return !part && kind === 'deliver' && from === member && isAck ? 'news' : undefined
}

/**
 * Returns the arrow of a happening's message; null for a timer, or if the round in which it was sent has been
 * evicted.
 */
export function arrowOf({ protocol }: StepSource, happening: Happening): Arrow | null {
  if (!happening.flight || happening.from < 0) return null
  const { from, to, seq, kind, sentTick, isStream } = happening.flight
  const isReply = protocol.messageKinds[kind]?.shape === 'answer'
  const end = happening.kind === 'drop' ? 'lost' : 'arrived'
  return {
    from,
    to,
    seq,
    kind,
    sentTick,
    endTick: happening.tick,
    position: happening.after,
    isStream,
    isReply,
    end,
  }
}
