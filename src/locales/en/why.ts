/** Why one node holds its belief about the focus member, in English. */
import type { Format } from '../format.ts'
import { nodeName as n } from '../node-name.ts'

/** More names than this would not be read. */
const MAX_NAMED_RELAYS = 3

export const enWhy = ({ list, number }: Format) => {
  const decides = (node: number, member: number, isSuspicion: boolean): string =>
    isSuspicion ? `${n(node)} suspected ${n(member)}` : `${n(node)} presumed ${n(member)} dead`
  const stopped = (verb: string) => (member: number, age: string | null) =>
    `${n(member)} ${verb}.${age === null ? '' : ` The timestamp was already ${age} old.`}`
  const stoppedUntil = (verb: string, back: string) => (member: number, time: string) =>
    `${n(member)} ${verb}, and ${back} at ${time}.`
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
    wrote: (member: number, stamp: string, to: number) =>
      `${n(member)} wrote a ${stamp} (“I\u00a0am\u00a0alive”) and sent it to ${n(to)}.`,
    refuted: (member: number, to: number) =>
      `${n(member)} raised its incarnation number, and told ${n(to)} “I\u00a0am\u00a0alive”.`,
    saidGoodbye: (member: number, to: number) => `${n(member)} left, and said goodbye to ${n(to)}.`,
    resumed: (node: number) => `${n(node)} resumed after a pause, and checked its timers first.`,
    restarted: (node: number) => `${n(node)} restarted.`,
    remembered: (node: number, isSuspicion: boolean) =>
      `${n(node)} restarted, and read the ${isSuspicion ? 'suspicion' : 'verdict'} from its saved list.`,
    lost: (from: number, to: number, stamp: string) =>
      `${n(from)} sent ${n(to)} a newer ${stamp}, but it was lost.`,
    stopped: {
      kill: stopped('was killed'),
      crash: stopped('crashed'),
      pause: stopped('was paused'),
      leave: stopped('left'),
    },
    stoppedUntil: {
      kill: stoppedUntil('was killed', 'restarted'),
      crash: stoppedUntil('crashed', 'restarted'),
      pause: stoppedUntil('was paused', 'resumed'),
      leave: stoppedUntil('left', 'came back'),
    },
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
      wrongClock: (node: number, timeout: string) =>
        `${n(node)}’s clock is wrong. The timestamp looked over ${timeout} old`,
      noHeartbeat: (timeout: string) => `Over ${timeout} passed after the last new heartbeat`,
      waited: (node: number, timeout: string) => `${n(node)} waited over ${timeout} for a heartbeat`,
      onClock: (timeout: string, node: number) => `${timeout} on ${n(node)}’s clock`,
      noPong: (timeout: string) => `A ping went unanswered for over ${timeout}`,
      phi: (threshold: string) => `With no newer heartbeat, φ passed ${threshold}`,
      unrefuted: 'No refutation (“I\u00a0am\u00a0alive”) came in time',
      counted: 'A majority had reported the same suspicion',
    },
    ranScript: (node: number, member: number, isSuspicion: boolean) =>
      `Following its script, ${decides(node, member, isSuspicion)}.`,
    open: {
      newer: (stamp: string, node: number, member: number, time: string | null) =>
        `Unless a newer ${stamp} arrives, ${n(node)} will presume ${n(member)} dead${after(time)}.`,
      /** Another node's verdict may come sooner. */
      refutation: (node: number, member: number, time: string | null) =>
        `Unless a refutation arrives, ${n(node)} will presume ${n(member)} dead${time === null ? '' : ` within ${time}`}.`,
      majority: (node: number, member: number) =>
        `${n(node)} will presume ${n(member)} dead once a majority reports the same suspicion.`,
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
