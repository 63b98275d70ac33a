/** The age chart, in English. */
import { nodeName } from '../node-name.ts'

export const enAges = {
  heading: {
    timestamp: (member: number, observer: number): string =>
      `Age of ${nodeName(member)}’s timestamp at ${nodeName(observer)}`,
    counter: (member: number, observer: number): string =>
      `Time since ${nodeName(member)}’s last heartbeat at ${nodeName(observer)}`,
    phi: (member: number, observer: number): string => `φ of ${nodeName(member)} at ${nodeName(observer)}`,
  },
  others: 'other nodes',
  noLine: (emphasised: number, member: number): string =>
    `${nodeName(emphasised)} has no line: it did not list ${nodeName(member)} in this time.`,
  timeout: 'timeout',
  threshold: 'threshold',
  faults: {
    crash: (member: number): string => `${nodeName(member)} down`,
    leave: (member: number): string => `${nodeName(member)} left`,
    pause: (member: number): string => `${nodeName(member)} paused`,
    partition: (_member: number): string => 'partition',
    loss: (_member: number): string => 'loss',
    delay: (_member: number): string => 'delay',
  },
  wrongClock: (node: number): string => `${nodeName(node)}’s clock wrong`,
  verdicts: {
    'false-positive': (member: number): string => `wrongly presumes ${nodeName(member)} dead`,
    'out-of-date': (member: number): string => `presumes ${nodeName(member)} dead: out of date`,
    detection: (member: number): string => `presumes ${nodeName(member)} dead`,
  },
  verdict: (kind: string, observer: number, time: string): string =>
    `${nodeName(observer)} at ${time}: ${kind}`,
}
