/** Why one node holds its belief about the focus member, in English. */
import type { Format } from '../format.ts'
import { nodeName as n } from '../node-name.ts'

/** More names than this would not be read. */
const MAX_NAMED_RELAYS = 3

const STOPS = { kill: 'was killed', crash: 'crashed', pause: 'was paused', leave: 'left' }
export type Stop = keyof typeof STOPS
const RETURNS: Record<Stop, string> = {
  kill: 'restarted',
  crash: 'restarted',
  pause: 'resumed',
  leave: 'came back',
}

/** `aheadMs` is negative for a clock that is behind. */
export interface WrongClock {
  readonly node: number
  readonly aheadMs: number
}

export const enWhy = ({ list, number, plural, exactSeconds }: Format) => {
  const decides = (node: number, member: number, isSuspicion: boolean): string =>
    isSuspicion ? `${n(node)} suspected ${n(member)}` : `${n(node)} presumed ${n(member)} dead`
  const error = (aheadMs: number): string =>
    `${exactSeconds(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead' : 'behind'}`
  const after = (time: string | null): string => (time === null ? '' : ` in ${time}`)
  const relays = (through: readonly number[]): string =>
    through.length > MAX_NAMED_RELAYS ? `${number(through.length)} nodes` : list(through.map(n))
  return {
    menu: 'The node to explain',
    now: 'now',
    headings: {
      alive: (node: number, member: number) => `Why ${n(node)} thinks ${n(member)} is alive`,
      stillAlive: (node: number, member: number) => `Why ${n(node)} still thinks ${n(member)} is alive`,
      suspects: (node: number, member: number) => `Why ${n(node)} suspects ${n(member)}`,
      dead: (node: number, member: number) => `Why ${n(node)} presumes ${n(member)} dead`,
      wronglyDead: (node: number, member: number) => `Why ${n(node)} wrongly presumes ${n(member)} dead`,
      gone: (node: number, member: number) => `Why ${n(node)} no longer lists ${n(member)} as alive`,
      unknown: (node: number, member: number) => `Why ${n(node)} does not list ${n(member)}`,
    },
    /** When a message left, if that is not the time of its sentence. */
    sending: { at: (time: string) => ` at ${time}`, afterwards: ' afterwards' },
    wrote: (member: number, stamp: string, to: number, when: string, isAtStart = false) =>
      `${n(member)} ${isAtStart ? 'started, ' : ''}wrote a ${stamp} (“I\u00a0am\u00a0alive”)${when && ','} and sent it to ${n(to)}${when}.`,
    refuted: (member: number, to: number, when: string) =>
      `${n(member)} raised its incarnation number, and told ${n(to)} “I\u00a0am\u00a0alive”${when}.`,
    saidGoodbye: (member: number, to: number, when: string) =>
      `${n(member)} left, and said goodbye to ${n(to)}${when}.`,
    suspected: (node: number, member: number, informant: number | null) =>
      informant === null
        ? `${n(node)}’s probe failed, so it suspected ${n(member)}.`
        : `A message from ${n(informant)} made ${n(node)} suspect ${n(member)}.`,
    /** The two ages are clauses, which `end` completes. */
    age: (age: string) => `The timestamp was already ${age} old`,
    skewedAge(
      clocks: readonly WrongClock[],
      subtraction: string,
      isFuture: boolean,
      tense: 'past' | 'present',
    ): string {
      const errors = list(clocks.map(({ node, aheadMs }) => `${n(node)}’s clock ${error(aheadMs)}`))
      return `With ${errors}, the timestamp ${tense === 'past' ? 'was' : 'is'} ${subtraction} ${isFuture ? 'in the future' : 'old'}`
    },
    wrongClock: ({ node, aheadMs }: WrongClock) => `${n(node)}’s clock is ${error(aheadMs)}`,
    cutOff: (member: number) => `A partition had cut ${n(member)} off.`,
    heldBack: ({ node, aheadMs }: WrongClock) =>
      `${n(node)}’s clock was ${error(aheadMs)}, which held its timestamp back.`,
    rejected: ({ node, aheadMs }: WrongClock, observer: number) =>
      `${n(node)}’s clock was ${error(aheadMs)}, too far for ${n(observer)} to accept its new timestamps.`,
    onClock: (time: string, node: number, drift: 'fast' | 'slow') => `${time} on ${n(node)}’s ${drift} clock`,
    resumed: (node: number) => `${n(node)} resumed after a pause, and checked its timers first.`,
    restarted: (node: number) => `${n(node)} restarted.`,
    removed: (node: number, member: number) => `An operator told ${n(node)} to remove ${n(member)}.`,
    remembered: (node: number, isSuspicion: boolean) =>
      `${n(node)} restarted, and read the ${isSuspicion ? 'suspicion' : 'verdict'} from its saved list.`,
    lost: (from: number, to: number, stamp: string) =>
      `${n(from)} sent ${n(to)} a newer ${stamp}, but it was lost.`,
    stopped: (member: number, how: Stop) => `${n(member)} ${STOPS[how]}.`,
    stoppedUntil: (member: number, how: Stop, time: string) =>
      `${n(member)} ${STOPS[how]}, and ${RETURNS[how]} at ${time}.`,
    pausedUntil: (member: number, how: Stop, time: string) =>
      `${n(member)} was paused, and ${STOPS[how]} at ${time}.`,
    stampOf: (member: number, stamp: string) => `${n(member)}’s ${stamp}`,
    updates: {
      alive: (member: number) => `The news that ${n(member)} is alive`,
      suspect: (_member: number) => 'The suspicion',
      failed: (_member: number) => 'The verdict',
      gone: (_member: number) => 'The news',
    },
    /** A clause, which `end` or `so` completes. */
    reached(update: string, node: number, through: readonly number[], from: number | null): string {
      const arrived = `${update} reached ${n(node)}${from === null ? '' : ` from ${n(from)}`}`
      return through.length === 0 ? arrived : `${arrived} through ${relays(through)}`
    },
    returned: (update: string, node: number, through: readonly number[]) =>
      `${update}, which ${n(node)} no longer held, came back to it through ${relays(through)}`,
    end: (clause: string) => `${clause}.`,
    so: (clause: string, node: number, member: number, isSuspicion: boolean) =>
      `${clause}, so ${decides(node, member, isSuspicion)}.`,
    soGone: (clause: string, node: number, member: number) =>
      `${clause}, so ${n(node)} stopped listing ${n(member)} as alive.`,
    pinged: {
      ping: (node: number, member: number) => `${n(node)} pinged ${n(member)}, but the ping was lost.`,
      ack: (node: number, member: number) => `${n(node)} pinged ${n(member)}, but the reply was lost.`,
      unanswered: (node: number, member: number) => `${n(node)} pinged ${n(member)}.`,
    },
    probeFailed: {
      helped: (helper: number, others: number) =>
        others === 0
          ? `No reply came in time, even through ${n(helper)}`
          : `No reply came in time, even through ${n(helper)} and ${number(others)} more`,
      paused: (node: number) => `${n(node)} was paused until the probe had run out`,
      unanswered: 'No reply came in time',
    },
    reasons: {
      tooOld: (timeout: string) => `Nothing newer had come, and the timestamp was over ${timeout} old`,
      tooOldUnread: (timeout: string) => `The timestamp was over ${timeout} old`,
      overTimeout: (age: string, timeout: string) => `${age}. That is over ${timeout}`,
      miscounted: (node: number, drift: 'fast' | 'slow', timeout: string, trueWait: string) =>
        `${n(node)}’s ${drift} clock counted over ${timeout} in the ${trueWait} after the last new heartbeat`,
      noHeartbeat: (timeout: string) => `Over ${timeout} passed after the last new heartbeat`,
      waited: (node: number, timeout: string) => `${n(node)} waited over ${timeout} for a heartbeat`,
      noPong: (timeout: string) => `A ping went unanswered for over ${timeout}`,
      phi: (threshold: string) => `With no newer heartbeat, φ passed ${threshold}`,
      unrefuted: (member: number) => `No refutation (${n(member)}’s “I\u00a0am\u00a0alive”) came in time`,
      counted: 'A majority had reported the same suspicion',
    },
    ranScript: (node: number, member: number, isSuspicion: boolean) =>
      `Following its script, ${decides(node, member, isSuspicion)}.`,
    open: {
      newer: (stamp: string, node: number, member: number, time: string | null) =>
        `Unless a newer ${stamp} arrives, ${n(node)} will presume ${n(member)} dead${after(time)}.`,
      /** Another node's verdict may come sooner. */
      refutation: (node: number, member: number, time: string | null) =>
        `Unless a refutation (${n(member)}’s “I\u00a0am\u00a0alive”) arrives, ${n(node)} will presume ${n(member)} dead${time === null ? '' : ` within ${time}`}.`,
      majority: (node: number, member: number) =>
        `${n(node)} will presume ${n(member)} dead once a majority reports the same suspicion.`,
      noMajority: (needed: number, voters: number) =>
        `A verdict needs reports from ${number(needed)} nodes, but only ${number(voters)} ${plural(voters, 'is', 'are')} up to make one.`,
      stranded: (node: number) => `${n(node)} knows only the seed nodes, and they are all down.`,
      pong: (node: number, member: number, time: string | null) =>
        time === null
          ? `${n(node)} will suspect ${n(member)} once a ping has gone unanswered for the whole timeout.`
          : `${n(node)} has pinged ${n(member)}. Unless a reply arrives, it will suspect ${n(member)} in ${time}.`,
      probe: (node: number, member: number) =>
        `${n(node)} lists ${n(member)} as alive until its own probe fails, or another node tells it otherwise.`,
      told: (node: number, member: number) =>
        `${n(node)} does not watch ${n(member)}, and lists it as alive until it is told otherwise.`,
      script: (node: number) => `${n(node)}’s script decides when that changes.`,
      unheard: (node: number, member: number) =>
        `Since it started, ${n(node)} has had no news that ${n(member)} is alive.`,
      noCause: 'The recent rounds do not show the cause.',
    },
  }
}
