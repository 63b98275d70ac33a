/** What the graph's cards say, in English: a node's own, and those of the groups in a crowd. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** One line, for a full card, a shrunk one and a small one. With two texts, the shrunk card takes the first. */
export type Wording = readonly string[]

/** Whom a card speaks of: one member, or several beyond a partition. */
export interface Subject {
  readonly name: string
  readonly count: number
}

const wording = (...texts: string[]): Wording => texts

export const enSentences = ({ number, countdown, plural, list }: Format) => {
  const nodes = (count: number): string => `${number(count)} ${plural(count, 'node', 'nodes')}`
  /** As in "1 node suspects" and "2 nodes suspect". A bare "2" would be read as n2. */
  const nodesThat = (count: number, verb: string): string =>
    `${nodes(count)} ${plural(count, `${verb}s`, verb)}`
  const span = (low: string, high: string): string => (low === high ? low : `${low} to ${high}`)
  const alive = ({ name, count }: Subject): string => `${name} ${plural(count, 'is', 'are')} alive`
  const suspect = ({ name }: Subject): string => (name.length > 2 ? `${name}?` : `${name} suspect`)
  return {
    nodes,
    /**
     * The first line, by belief. Where “thinks” does not fit, quotes keep it from being read as a fact. Only a verdict,
     * which has a solid label, may go without them.
     */
    claims: {
      unknown: ({ name }: Subject) =>
        wording(`has no entry for ${name}`, `no entry for ${name}`, `no ${name}`),
      live: (who: Subject) =>
        wording(
          `thinks ${alive(who)}`,
          who.count > 1 ? `“${alive(who)}”` : `thinks ${alive(who)}`,
          `“${who.name} alive”`,
        ),
      suspect: (who: Subject) => wording(`suspects ${who.name}`, suspect(who)),
      stale: ({ name }: Subject) => wording(`thinks ${name} is stale`, `${name} stale`),
      dead: ({ name }: Subject) => wording(`thinks ${name} is dead`, `${name} dead`),
      removed: ({ name }: Subject) => wording(`has removed ${name}`, `${name} gone`),
    },
    undetected: ({ name }: Subject) => wording(`still thinks ${name} is alive`, `“${name} alive”`),
    aboutToGiveUp: ({ name }: Subject) =>
      wording(`about to give up on ${name}`, `will give up on ${name}`, `${name} is late`),
    wronglySuspects: (who: Subject) => wording(`wrongly suspects ${who.name}`, suspect(who)),
    presumesDead: ({ name, count }: Subject) =>
      wording(
        `presumes ${name} dead`,
        count > 1 ? `“${name} are dead”` : `presumes ${name} dead`,
        `${name} dead`,
      ),

    /** A small card's second line, below the names of the other side. */
    ofSide: { alive: '“alive”', suspect: 'suspected', failed: '“dead” (!)', unknown: 'unknown' },

    /** The focus member's own card. */
    running: ({ name }: Subject) => wording(`${name} is running`, `${name} is up`),
    runningBut: ({ name }: Subject) => wording(`${name} is running, but`, `${name} is up`),
    presumedDeadBy: (count: number) =>
      wording(`${nodesThat(count, 'presume')} it dead`, `${nodesThat(count, 'think')} it dead`, 'accused'),
    suspectedBy: (count: number) => wording(`${nodesThat(count, 'suspect')} it`, 'suspected'),

    /** The second line, while the member is listed. */
    holds: (kind: string, value: string) => wording(`has ${kind} ${value}`),
    holdsUntil: (stamp: string, leftMs: number) => wording(`has ${stamp}; ${countdown(leftMs)} left`, stamp),
    givesUp: (leftMs: number) => wording(`gives up in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    firstTimeout: (leftMs: number) =>
      wording(`first timeout in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    suspectsIn: (leftMs: number) =>
      wording(`suspects it in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    phi: (value: string, threshold: string) =>
      wording(`suspicion φ ${value} of ${threshold}`, `φ ${value}/${threshold}`),
    phiRises: (value: string, leftMs: number) =>
      wording(`φ ${value}, limit in ${countdown(leftMs)}`, `${countdown(leftMs)} left`),
    phiDue: (threshold: string) =>
      wording(`at its next check: φ ≥ ${threshold}`, `next check: φ ≥ ${threshold}`, `φ ≥ ${threshold}`),
    unaware: wording('has not detected it yet', 'so far'),
    awaitsAck: wording('pinged it, awaits an ack', 'waits for its ack', 'no ack yet'),
    /** Why a node suspects the member. The `informant` is null if its own probe failed. */
    suspicion(informant: number | null, leftMs: number | null): Wording {
      const cause = informant === null ? 'probe failed' : `told by ${nodeName(informant)}`
      const brief = informant === null ? 'no ack' : 'was told'
      if (leftMs === null) return [cause, brief]
      const left = `${countdown(leftMs)} left`
      return [`${cause}; ${left}`, `${brief}; ${left}`, left]
    },
    untilTold: wording('until told otherwise', 'so far'),
    trustsMonitor: wording('relies on the monitor', 'so far'),
    reports(reports: number, majority: number): Wording {
      const count = `${number(reports)} of ${number(majority)}`
      return [`PFAIL: ${count} reports`, count]
    },

    /** The second line of a correct verdict. */
    presumedDead: wording('presumed dead', 'silent'),
    hasLeft: (member: number) => wording(`${nodeName(member)} left the cluster`, 'it has left'),
    noAnswer: (member: number) =>
      wording(`${nodeName(member)} stopped answering`, 'it stopped answering', 'no answer'),
    noHeartbeat: wording('its heartbeats stopped', 'silent'),
    majority: wording('FAIL: a majority agreed', 'FAIL by majority', 'FAIL'),

    /** The second line of a wrong verdict, by what misled the node. */
    wrong: {
      running: wording('wrong: it is running', 'wrong'),
      allRunning: wording('wrong: still running', 'wrong'),
      paused: wording('wrong: it is paused', 'wrong'),
      cutOff: wording('wrong: only cut off', 'wrong'),
      back: wording('wrong: it is back', 'wrong'),
      lateUpdate: wording('wrong: no update in time', 'wrong: update is late', 'wrong'),
      failedPing: wording('wrong: no answer in time', 'wrong: no ack in time', 'wrong'),
      clocks: wording('wrong: clocks differ', 'wrong'),
    },
    /** Takes the place of a wrong suspicion's evidence on a small card. */
    mistaken: 'wrong',

    /** The one label of all thin red links. */
    otherMistakes(members: readonly number[], isFocusAccused: boolean): string {
      const who = members.length > 2 ? nodes(members.length) : list(members.map(nodeName))
      return `${who} ${plural(members.length, 'is', 'are')} ${isFocusAccused ? 'also ' : ''}wrongly presumed dead`
    },

    /** What the nodes wait for. A picture says it once. In a partition, there is no `name`. */
    awaited: {
      timestamp: (name: string | null, timeout: string): string =>
        `Each node waits for a newer timestamp from ${name ?? 'a peer'}. Once its latest is ${timeout} old, it presumes ${name ?? 'that peer'} dead.`,
      heartbeat: (name: string | null, timeout: string): string =>
        `Each node waits for a newer heartbeat from ${name ?? 'a peer'}. After ${timeout} without one, it presumes ${name ?? 'that peer'} dead.`,
      phi: (name: string | null, threshold: string): string =>
        `Suspicion (φ) rises while a node waits for a heartbeat from ${name ?? 'a peer'}. It gives up when a check finds φ above ${threshold}.`,
      probe: (name: string | null): string =>
        `Nodes ping each other. One that gets no answer from ${name ?? 'a peer'}, even through helpers, suspects it and tells the rest.`,
    },

    groups: {
      alive: (count: number, name: string): string => `${nodesThat(count, 'think')} ${name} is alive`,
      stillAlive: (count: number, name: string): string =>
        `${nodesThat(count, 'still think')} ${name} is alive`,
      suspect: (count: number, name: string): string => `${nodesThat(count, 'suspect')} ${name}`,
      failed: (count: number, name: string): string => `${nodesThat(count, 'presume')} ${name} dead`,
      unknown: (count: number, name: string): string =>
        `${nodes(count)} ${plural(count, 'has', 'have')} no entry for ${name}`,
      removed: (count: number, name: string): string =>
        `${nodes(count)} ${plural(count, 'has', 'have')} removed ${name}`,
      onlyAt: (fact: string, count: number): string => `${fact} at ${nodes(count)}`,
      otherSide: 'the other side',
      partOfOtherSide: 'part of the other side',
      split: 'The network is split into',
      stillSplit: 'The cluster is still split into',
      cutOffFrom: (count: number): string => `but is cut off from ${nodes(count)}`,
      sides: (sizes: readonly number[]): string => `${sizes.map(number).join(' + ')} running nodes`,
      holds: (kind: string, low: string, high: string): string => `holding its ${kind} ${span(low, high)}`,
      timeLeft: (lowMs: number, highMs: number): string =>
        `${span(countdown(lowMs), countdown(highMs))} left to hear from it`,
      firstTimeout: (leftMs: number): string => `first timeout in ${countdown(leftMs)}`,
      phi: (low: string, high: string): string => `suspicion φ ${span(low, high)}`,
      due: (count: number): string => `${nodes(count)} ${plural(count, 'is', 'are')} about to give up`,
      unaware: 'nothing detected yet',
      causes: (probed: number, told: number): string =>
        [
          probed > 0 && `${nodes(probed)} got no answer`,
          told > 0 && `${number(told)} ${plural(told, 'was', 'were')} told`,
        ]
          .filter(Boolean)
          .join('; '),
      states: (states: readonly string[]): string => `listed as ${states.join(' or ')}`,
      /** What the marks on the bodies mean. */
      keys: {
        timer: 'arc around a node: its time left',
        shade: 'the more purple, the newer',
        filled: 'filled: has given up, but is running',
      },
    },
  }
}
