/** The age chart, in English. */
import { nodeName } from '../node-name.ts'

export const enAges = {
  heading: {
    timestamp: (member: number): string => `Age of ${nodeName(member)}’s timestamp`,
    counter: (member: number): string => `Time since ${nodeName(member)}’s heartbeat rose`,
    phi: (member: number): string => `φ of ${nodeName(member)}`,
  },
  lines(emphasised: number, drawn: number, all: number): string {
    if (all === 1) return `As ${nodeName(emphasised)} sees it.`
    const others = drawn < all ? `${drawn - 1} of the ${all - 1} others` : 'the others'
    return `As ${nodeName(emphasised)} (bold) and ${others} see it.`
  },
  noLine: (emphasised: number, member: number): string =>
    `${nodeName(emphasised)} has no line: it did not list ${nodeName(member)} in this time.`,
  timeout: 'timeout',
  threshold: 'threshold',
  outages: {
    crash: (member: number): string => `${nodeName(member)} down`,
    leave: (member: number): string => `${nodeName(member)} left`,
    pause: (member: number): string => `${nodeName(member)} paused`,
  },
  verdicts: { 'false-positive': 'false positive', 'out-of-date': 'out of date', detection: 'detection' },
  verdict: (kind: string, observer: number, time: string): string =>
    `${nodeName(observer)} at ${time}: ${kind}`,
  headStart: (observer: number, member: number, time: string): string =>
    `${nodeName(observer)}’s timeout counts from the last update, ${time} before ${nodeName(member)}’s crash.`,
  lateStart: (observer: number, member: number, time: string): string =>
    `${nodeName(observer)}’s timeout counts from the last update, which reached it ${time} after ${nodeName(member)}’s crash.`,
}
