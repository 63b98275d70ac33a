/**
 * What a node's card says about the focus member, in English. Each line is given in full, and then in fewer words for
 * a smaller card.
 */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** The ways to word one line, longest first. */
export type Wording = readonly string[]

const wording = (...texts: string[]): Wording => texts

export const enSentences = ({ number, countdown }: Format) => ({
  /**
   * The first line, by belief. Where “thinks” does not fit, quotes keep it from being read as a fact. Only a verdict, which
   * has a solid label, may go without them.
   */
  claims: {
    unknown: (name: string) => wording(`has no entry for ${name}`, `${name} unknown`, `no ${name}`),
    live: (name: string) => wording(`thinks ${name} is alive`, `“${name} is alive”`, `“${name} alive”`),
    suspect: (name: string) => wording(`suspects ${name}`, `${name} suspect`, `${name}?`),
    stale: (name: string) =>
      wording(`thinks ${name} is stale`, `“${name} is stale”`, `“${name} stale”`, `${name} stale`),
    dead: (name: string) =>
      wording(`thinks ${name} is dead`, `“${name} is dead”`, `“${name} dead”`, `${name} dead`),
    removed: (name: string) =>
      wording(`has removed ${name}`, `removed ${name}`, `“${name} gone”`, `${name} gone`),
  },
  /** Goes before the wordings of `live` if the member is down. */
  undetected: (name: string): string => `still thinks ${name} is alive`,
  /** Takes the place of a wrong suspicion's evidence on a small card. */
  mistaken: 'wrong',
  wronglySuspects: (name: string) =>
    wording(`wrongly suspects ${name}`, `suspects ${name}`, `${name} suspect`, `${name}?`),
  presumesDead: (name: string) =>
    wording(`presumes ${name} dead`, `“${name} is dead”`, `“${name} dead”`, `${name} dead`),
  running: (name: string) => wording(`${name} is running`, `${name} is up`),

  /** The second line, while the member is listed. */
  holds: (kind: string, value: string) => wording(`has ${kind} ${value}`, `${kind} ${value}`),
  givesUp: (leftMs: number) => wording(`gives up in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
  suspectsIn: (leftMs: number) => wording(`suspects it in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
  phi: (value: string, threshold: string) =>
    wording(`suspicion φ ${value} of ${threshold}`, `φ ${value} of ${threshold}`, `φ ${value}/${threshold}`),
  phiRises: (value: string, leftMs: number): string => `φ ${value}, limit in ${countdown(leftMs)}`,
  phiDue: (value: string, threshold: string) =>
    wording(`φ ${value}: about to give up`, `φ ${value} ≥ ${threshold}`, 'check due'),
  untilPingFails: wording('until a ping fails', 'so far'),
  untilTold: wording('until told otherwise', 'so far'),
  trustsMonitor: wording('relies on the monitor', 'so far'),
  reports: (reports: number, majority: number) => {
    const count = `${number(reports)} of ${number(majority)}`
    return wording(`PFAIL: ${count} reports`, `PFAIL ${count}`, count)
  },

  /** The second line of a correct verdict. */
  presumedDead: wording('presumed dead', 'likely dead'),
  hasLeft: (member: number) => wording(`${nodeName(member)} left the cluster`, 'it has left'),
  noAnswer: (member: number) =>
    wording(`${nodeName(member)} stopped answering`, 'it stopped answering', 'no answer'),
  noHeartbeat: wording('its heartbeats stopped', 'no heartbeat', 'silent'),
  majority: wording('FAIL: a majority agreed', 'FAIL by majority', 'FAIL'),

  /** The second line of a wrong verdict, by what misled the node. */
  wrong: {
    running: wording('wrong: it is running', 'wrong'),
    paused: wording('wrong: only paused', 'wrong'),
    cutOff: wording('wrong: only cut off', 'wrong'),
    back: wording('wrong: it is back', 'wrong'),
    lateUpdate: wording('wrong: update is late', 'wrong: late', 'wrong'),
    failedPing: wording('wrong: a ping failed', 'wrong'),
    clocks: wording('wrong: clocks differ', 'wrong'),
  },

  /** The tag on a node that holds wrong verdicts, in three lengths. The longest may have two lines. */
  wrongAbout(members: readonly number[]): Wording {
    const [count, names] = [number(members.length), members.map(nodeName).join(', ')]
    if (members.length > 2)
      return [`wrong about\n${count} members`, `${count} wrong beliefs`, `${count} wrong`]
    return [`wrong about\n${names}`, `wrong about ${names}`, `${count} wrong`]
  },
})
