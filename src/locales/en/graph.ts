/** The member lists on the graph and its legend, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enGraph = ({ number, plural }: Format) => {
  const count = (amount: number, one: string, other: string): string =>
    `${number(amount)} ${plural(amount, one, other)}`
  return {
    lists: {
      label: 'Member lists',
      of: (node: number): string => `${nodeName(node)}’s member list`,
      message: (from: string, to: string): string => `Message from ${from} to ${to}`,
      stamps: {
        timestamp: 'timestamp',
        heartbeat: 'heartbeat',
        incarnation: 'incarnation',
        rumour: 'rumour',
        age: 'age',
        number: 'value',
      },
      timeLeft: 'time left',
      localTime: 'local time',
      phi: 'φ',
      left: (time: string): string => `${time} left`,
      /** φ has passed the threshold, but the node looks at it only once a round. */
      checkDue: 'check due',
      monitor: 'monitor',
      outOf: (reports: number, majority: number): string => `${number(reports)} of ${number(majority)}`,
      /** A belief with its timer. */
      timed: (state: string, timer: string): string => `${state} · ${timer}`,
      state: 'state',
      timer: 'timer',
      reports: 'failure reports',
      pfail: 'PFAIL',
      fail: 'FAIL',
      watched: 'watched',
      sent: 'sent',
      phases: ['not heard', 'spreading', 'stopped'] as readonly string[],
      phaseMeanings: [
        'has not heard the rumour (“susceptible”)',
        'is spreading the rumour (“infected”)',
        'knows the rumour, but has stopped spreading it',
      ] as readonly string[],
      misses: (misses: number): string => `${count(misses, 'useless contact', 'useless contacts')} in a row`,
      more: (amount: number): string => `+${number(amount)} more`,
    },
    merge: {
      sender: (node: number): string => `${nodeName(node)} sent`,
      at: (node: number): string => `at ${nodeName(node)}`,
      sentAgo: (time: string): string => `sent ${time} ago`,
      message: 'message',
      receiver: (node: number): string => `${nodeName(node)} after the merge`,
      held: (node: number): string => `${nodeName(node)} had`,
      kept: 'keeps',
      opaque: 'not shown',
    },
    legend: {
      label: 'Legend',
      more: 'More symbols',
      ring: 'ring: what others believe',
      timeLeft: 'bar: time left',
      changed: 'just changed',
      isNew: 'new to the receiver',
      refused: 'struck out: not newer, so ignored',
      stream: 'double line: TCP',
      dots: {
        informed: 'has heard the rumour',
        uninformed: 'has not heard it',
      },
      states: {
        frozen: 'paused',
        slow: 'slow',
        clock: 'wrong clock',
        down: 'down',
        left: 'left',
        absent: 'not joined yet',
        cut: 'link cut',
        lost: 'message lost',
      },
    },
  }
}
