/** What the graph's cards and bubbles say, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** One line, for a full card, a shrunk one and a short one. With two texts, the shrunk card takes the first. */
export type Wording = readonly string[]

const wording = (...texts: string[]): Wording => texts

export const enSentences = ({ number, countdown, plural, list }: Format) => {
  const nodes = (count: number): string => `${number(count)} ${plural(count, 'node', 'nodes')}`
  return {
    /** What one node believes. Where “thinks” does not fit, quotes keep it from being read as a fact. */
    claims: {
      unknown: (name: string) => wording(`has no entry for ${name}`, `no entry for ${name}`, `no ${name}`),
      alive: (name: string) => wording(`thinks ${name} is alive`, `“${name} alive”`),
      stillAlive: (name: string) => wording(`still thinks ${name} is alive`, `“${name} alive”`),
      suspect: (name: string) => wording(`suspects ${name}`, `${name}?`),
      failed: (name: string) =>
        wording(`presumes ${name} dead`, name.length > 2 ? `${name} dead` : `“${name} dead”`),
      removed: (name: string) => wording(`has removed ${name}`, `${name} gone`),
    },
    /** Put a speaker before a claim. A single verdict over many nodes would be read as their vote. */
    one: (node: number, claim: string): string => `${nodeName(node)} ${claim}`,
    each: (claim: string): string => `Each of these ${claim}`,
    otherSide: (sides: number): string => (sides > 2 ? 'the rest' : 'the other side'),
    partOf: (side: string): string => `part of ${side}`,

    /** Facts: the focus member's own label, and that of a partition's wall. */
    running: (name: string) => wording(`${name} is running`, `${name} is up`),
    allRunning: 'all nodes are running',

    /** A card's second line. */
    holds: (kind: string, value: string) => wording(`has ${kind} ${value}`),
    timeLeft: (leftMs: number) => wording(`times out in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    suspectsIn: (leftMs: number) =>
      wording(`suspects it in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    phi: (value: string, threshold: string) =>
      wording(`suspicion φ ${value} of ${threshold}`, `φ ${value}/${threshold}`),
    phiRises: (value: string, leftMs: number) =>
      wording(`φ ${value}, limit in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    phiDue: (threshold: string) =>
      wording(`at its next check: φ ≥ ${threshold}`, `next check: φ ≥ ${threshold}`, `φ ≥ ${threshold}`),
    /** Why a node suspects the member. The `informant` is null if its own probe failed. */
    suspicion(informant: number | null, leftMs: number | null): Wording {
      if (informant === null) return ['its own ping failed', 'ping failed']
      const cause = `told by ${nodeName(informant)}`
      if (leftMs === null) return [cause, 'was told']
      const left = `${countdown(leftMs)} left`
      return [`${cause}; ${left}`, left, left]
    },
    /** Beside the table of a node whose own probe failed. */
    ownPing: (node: number): string => `${nodeName(node)}’s ping failed`,
    untilTold: wording('until told otherwise', 'so far'),
    trustsMonitor: wording('relies on the monitor', 'so far'),
    reports(reports: number, majority: number): Wording {
      const count = `${number(reports)} of ${number(majority)}`
      return [`PFAIL: ${count} reports`, count]
    },
    listedAs: (state: string) => wording(`lists it as ${state}`, state),
    hasLeft: (member: number) => wording(`${nodeName(member)} left the cluster`, 'it has left'),
    majority: wording('FAIL: a majority agreed', 'FAIL by majority', 'FAIL'),

    /** A bubble's second line. */
    reasons: {
      waits: 'until its own timer (the bar) runs out',
      timedOut: {
        timestamp: 'its own timer ran out: timestamp too old',
        heartbeat: 'its own timer ran out: no newer heartbeat',
      },
      phi: 'its own φ passed the threshold',
      ownProbe: (hasHelpers: boolean): string =>
        hasHelpers ? 'got no answer, even through helpers' : 'its ping got no answer',
      toldBy: (informant: number): string => `told by ${nodeName(informant)}`,
      /** For a group, of which the `probers` found out by themselves. */
      told(probers: readonly number[]): string {
        if (probers.length === 0) return 'told by another node'
        const who = probers.length > 2 ? nodes(probers.length) : list(probers.map(nodeName))
        return `${who} got no answer, and the word spread`
      },
      unrefuted: 'a suspicion was not refuted in time',
      failedProbe: 'a probe got no answer in time',
      pfail: 'PFAIL: its own ping got no answer',
      monitor: 'no heartbeat reached the monitor in time',
      watcher: 'no heartbeat reached a neighbour in time',
    },

    /** The protocol's rule, below the caption. Each fits in one line on a phone. */
    rules: {
      timestamp: (timeout: string): string =>
        `A member is presumed dead once its latest timestamp is ${timeout} old.`,
      original: (timeout: string): string =>
        `At ${timeout} old, an entry is removed (the article’s selectRandomNode).`,
      heartbeat: (timeout: string): string =>
        `A member is presumed dead after ${timeout} without a newer heartbeat.`,
      phi: (threshold: string): string =>
        `φ rises with silence. Above ${threshold}, the member is presumed dead.`,
      suspicion: 'A suspicion becomes a verdict only if it is not refuted in time.',
      probe: 'A member is presumed dead as soon as a probe gets no answer.',
      redis: (timeout: string): string =>
        `No answer for ${timeout} is a suspicion. A verdict takes a majority.`,
      monitor: 'Only the monitor has timers. The others adopt its verdicts.',
      monitorDown: 'Only the monitor has timers. While it is down, nothing is detected.',
      ring: 'A node watches those before it, and tells all if one is silent.',
      partition: 'A node cannot tell a cut from a crash: it gets only silence.',
    },
  }
}
