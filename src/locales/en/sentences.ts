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

/** The nodes that a card counts. `isAll` means all those that share a bubble. */
interface Crowd {
  readonly count: number
  readonly isAll: boolean
}

type AgeRange = readonly [lowMs: number, highMs: number]

const wording = (...texts: string[]): Wording => texts

export const enSentences = ({ number, countdown, roughly, plural, list }: Format) => {
  const nodes = (count: number): string => `${number(count)} ${plural(count, 'node', 'nodes')}`
  /** As in "1 node suspects" and "2 nodes suspect". A bare "2" would be read as n2. */
  const nodesThat = (count: number, verb: string): string =>
    `${nodes(count)} ${plural(count, `${verb}s`, verb)}`
  const crowdThat = ({ count, isAll }: Crowd, verb: string, singular = `${verb}s`): string =>
    isAll ? `All ${number(count)} ${verb}` : `${nodes(count)} ${plural(count, singular, verb)}`
  const span = (low: string, high: string): string => (low === high ? low : `${low} to ${high}`)
  const peer = (member: number | null, anyone = 'a peer'): string =>
    member === null ? anyone : nodeName(member)
  /** Rounded down, so that an age and a countdown add up to the timeout. */
  const ages = (rangeMs: AgeRange): string => {
    const [low, high] = rangeMs.map((ms) => roughly(100 * Math.floor(ms / 100)))
    return span(low as string, high as string)
  }
  const alive = ({ name, count }: Subject): string => `${name} ${plural(count, 'is', 'are')} alive`
  const suspect = ({ name }: Subject): string => (name.length > 2 ? `${name}?` : `${name} suspect`)
  return {
    nodes,
    /**
     * The first line, by belief. Where “thinks” does not fit, quotes keep it from being read as a fact. A small card has
     * no room for them around a verdict.
     */
    claims: {
      unknown: ({ name }: Subject) =>
        wording(`has no entry for ${name}`, `no entry for ${name}`, `no ${name}`),
      alive: (who: Subject) =>
        wording(
          `thinks ${alive(who)}`,
          who.count > 1 ? `“${alive(who)}”` : `thinks ${alive(who)}`,
          `“${who.name} alive”`,
        ),
      suspect: (who: Subject) => wording(`suspects ${who.name}`, suspect(who)),
      failed: ({ name, count }: Subject) =>
        wording(
          `presumes ${name} dead`,
          count > 1 ? `“${name} are dead”` : `presumes ${name} dead`,
          `${name} dead`,
        ),
    },
    /** Of a member that has said goodbye. */
    removed: ({ name }: Subject) => wording(`has removed ${name}`, `${name} gone`),
    undetected: ({ name }: Subject) => wording(`still thinks ${name} is alive`, `“${name} alive”`),
    aboutToGiveUp: ({ name }: Subject) =>
      wording(`about to give up on ${name}`, `will give up on ${name}`, `${name} is late`),
    wronglySuspects: (who: Subject) => wording(`wrongly suspects ${who.name}`, suspect(who)),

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
      if (informant === null) return ['its own ping got no answer', 'its own ping failed', 'ping failed']
      const cause = `told by ${nodeName(informant)}`
      if (leftMs === null) return [cause, 'was told']
      const left = countdown(leftMs)
      // A small card has room for the outcome only beside a single digit.
      const seconds = Math.max(1, Math.ceil(leftMs / 1000))
      const short = seconds < 10 ? `dead in ${number(seconds)}\u00a0s` : `${left} left`
      return [`${cause}; gives up in ${left}`, `gives up in ${left}`, short]
    },
    /** Beside the table of a node whose own probe failed. */
    ownPing: (node: number): string => `${nodeName(node)}’s ping failed`,
    untilTold: wording('until told otherwise', 'so far'),
    trustsMonitor: wording('relies on the monitor', 'so far'),
    reports(reports: number, majority: number): Wording {
      const count = `${number(reports)} of ${number(majority)}`
      return [`PFAIL: ${count} reports`, count]
    },

    /** The second line of a correct verdict. */
    stale: wording('stale: no update in time', 'stale: no update', 'stale'),
    listedAs: (state: string) => wording(`lists it as ${state}`, state),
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

    /** On a partition's wall, where no card says so. */
    allRunning: 'all nodes still run',

    /** The one label of all thin red links. */
    otherMistakes(members: readonly number[], isFocusAccused: boolean): string {
      const who = members.length > 2 ? nodes(members.length) : list(members.map(nodeName))
      return `${who} ${plural(members.length, 'is', 'are')} ${isFocusAccused ? 'also ' : ''}wrongly presumed dead`
    },

    /** What the nodes wait for. A picture says it once. In a partition, there is no `member`. */
    awaited: {
      timestamp: (member: number | null, timeout: string): string =>
        `Each node waits for a newer timestamp from ${peer(member)}. Once its latest is ${timeout} old, it presumes ${peer(member, 'that peer')} dead.`,
      heartbeat: (member: number | null, timeout: string): string =>
        `Each node waits for a newer heartbeat from ${peer(member)}. After ${timeout} without one, it presumes ${peer(member, 'that peer')} dead.`,
      phi: (member: number | null, threshold: string): string =>
        `Suspicion (φ) rises while a node waits for a heartbeat from ${peer(member)}. It gives up when a check finds φ above ${threshold}.`,
      probe: (member: number | null): string =>
        `Nodes ping each other. One that gets no answer from ${peer(member)}, even through helpers, suspects it and tells the rest.`,
    },

    /** The same for a member that has stopped, whose last update is older than the failure. */
    silent: {
      timestamp: (member: number, agesMs: AgeRange, timeout: string): string =>
        `The last timestamp from ${nodeName(member)} is ${ages(agesMs)} old. A node presumes ${nodeName(member)} dead once it is ${timeout} old.`,
      heartbeat: (member: number, agesMs: AgeRange, timeout: string): string =>
        `The last heartbeat from ${nodeName(member)} arrived ${ages(agesMs)} ago. After ${timeout}, a node presumes ${nodeName(member)} dead.`,
    },

    /** What one node of a crowd says. It takes the first wording that has room. */
    bubbles: {
      suspect: (member: number) => wording(`suspects ${nodeName(member)}`, `${nodeName(member)}?`),
      failed: (member: number) =>
        wording(`“${nodeName(member)} is dead”`, `“${nodeName(member)} dead”`, `${nodeName(member)} dead`),
      removed: (member: number) => wording(`removed ${nodeName(member)}`, `${nodeName(member)} gone`),
      cause: (node: number, member: number): string =>
        `${nodeName(node)} got no answer from ${nodeName(member)}`,
      running: (member: number): string => `${nodeName(member)} is running`,
    },

    groups: {
      alive: (who: Crowd, name: string): string => `${crowdThat(who, 'think')} ${name} is alive`,
      stillAlive: (who: Crowd, name: string): string => `${crowdThat(who, 'still think')} ${name} is alive`,
      suspect: (who: Crowd, name: string): string => `${crowdThat(who, 'suspect')} ${name}`,
      wronglySuspect: (who: Crowd, name: string): string => `${crowdThat(who, 'wrongly suspect')} ${name}`,
      failed: (who: Crowd, name: string): string => `${crowdThat(who, 'presume')} ${name} dead`,
      unknown: (who: Crowd, name: string): string => `${crowdThat(who, 'have', 'has')} no entry for ${name}`,
      removed: (who: Crowd, name: string): string => `${crowdThat(who, 'have', 'has')} removed ${name}`,
      running: ({ count, isAll }: Crowd): string =>
        `${isAll ? 'All ' : ''}${nodes(count)} ${plural(count, 'is', 'are')} running,`,
      onlyAt: (fact: string, count: number): string => `${fact} at ${nodes(count)}`,
      otherSide: (sides: number): string => (sides > 2 ? 'the rest' : 'the other side'),
      partOf: (side: string): string => `part of ${side}`,
      /** For a bubble that has no line left for the reason. */
      wrongly: (claim: string): string => `${claim} (wrong)`,
      split: (sizes: readonly number[]): string => `but are split into ${sizes.map(number).join(' + ')}`,
      stillSplit: (sizes: readonly number[]): string =>
        `but still split into ${sizes.map(number).join(' + ')}`,
      cutOffFrom: (count: number): string => `but is cut off from ${nodes(count)}`,
      holds: (kind: string, low: string, high: string): string => `holding its ${kind} ${span(low, high)}`,
      timeLeft: (lowMs: number, highMs: number): string =>
        `${span(countdown(lowMs), countdown(highMs))} left to hear from it`,
      giveUp: (lowMs: number, highMs: number): string =>
        `will presume it dead in ${span(countdown(lowMs), countdown(highMs))}`,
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
      /** What the marks on the bodies mean. Only the dial has arcs and fills. */
      keys: {
        timer: 'arc around a node: its time left',
        shade: 'the more purple, the newer',
        filled: 'filled: has given up, but is running',
      },
    },
  }
}
