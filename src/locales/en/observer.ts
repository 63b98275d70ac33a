/** View as, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** A clause about some members. `names` lists `count` of them. */
type Claim = (observer: number, names: string, count: number) => string

export const enObserver = ({ number, plural, list }: Format) => {
  const is = (count: number): string => plural(count, 'is', 'are')
  const has = (count: number): string => plural(count, 'has', 'have')
  const claims: Record<'alive' | 'suspect' | 'failed' | 'unknown', Claim> = {
    alive: (observer, names, count) => `${nodeName(observer)} believes that ${names} ${is(count)} alive`,
    suspect: (observer, names) => `${nodeName(observer)} suspects ${names}`,
    failed: (observer, names) => `${nodeName(observer)} presumes ${names} dead`,
    unknown: (observer, names) => `${nodeName(observer)} has no entry for ${names}`,
  }
  return {
    see: (node: number): string => `View as ${nodeName(node)}`,
    seeTitle: 'Show only what this node can know (E)',
    heading: (node: number, isRevealed: boolean): string =>
      isRevealed ? `${nodeName(node)}’s view and the truth` : `Only what ${nodeName(node)} knows`,
    reveal: 'Reveal the truth',
    hide: 'Hide the truth',
    stop: 'Show all nodes',
    secret: {
      label: 'Break something in secret',
      title: 'Crash, pause or cut off one other member at random, in place of the last secret (X)',
      done: (node: number): string => `Something has just happened, and nobody has told ${nodeName(node)}.`,
      next: 'Go on round by round, and watch its list.',
      /** In the label of Undo. */
      undo: 'Undo the last change',
    },
    clock: (time: string): string => `Its clock says ${time}.`,
    showEntry: (member: number): string => `Explain the entry for ${nodeName(member)}`,
    stopped: {
      running: (node: number): string => `${nodeName(node)}, whose knowledge is shown`,
      paused: (node: number): string => `${nodeName(node)} is paused.`,
      killed: (node: number): string => `${nodeName(node)} is down.`,
      left: (node: number): string => `${nodeName(node)} has left.`,
      absent: (node: number): string => `${nodeName(node)} has not joined.`,
    },
    andOthers: (names: readonly string[], others: number): string =>
      list([...names, `${number(others)} others`]),
    joined: (labels: readonly string[]): string => labels.join(', '),
    sentence: (claim: string, evidence?: string): string =>
      evidence ? `${claim}: ${evidence}.` : `${claim}.`,
    claims,
    evidence: {
      timestamp: (age: string): string => `the latest timestamp is ${age} old`,
      future: (lead: string): string => `the latest timestamp is ${lead} ahead of its own clock`,
      heartbeat: (age: string): string => `it has had no newer heartbeat for ${age}`,
      removed: 'it has removed the entry',
      goodbye: (member: number): string => `${nodeName(member)} said that it was leaving`,
      ownProbe: 'its own probe got no answer',
      toldBy: (informant: number): string => `${nodeName(informant)} told it so`,
    },
    subtraction: (member: number, sum: string, limit: { isOver: boolean; timeout: string } | null): string =>
      limit
        ? `${nodeName(member)}: ${sum}, which is ${limit.isOver ? 'over' : 'within'} the timeout of ${limit.timeout}.`
        : `${nodeName(member)}: ${sum}.`,
    retries: (observer: number, member: number): string =>
      `${nodeName(observer)} still tries ${nodeName(member)}, in case it is wrong.`,
    allAlive(observer: number, count: number): string {
      const name = nodeName(observer)
      if (count === 0) return `${name} has heard of no other member.`
      const members =
        count === 1 ? 'the other member in its list is' : `all ${number(count)} others in its list are`
      return `${name} believes that ${members} alive.`
    },
    /** The next three are for protocols that detect no failures. */
    lists: (observer: number, name: string, isKnown: boolean): string =>
      `${nodeName(observer)} ${isKnown ? 'knows' : 'does not know'} the address of ${name}`,
    knows: (observer: number, count: number): string =>
      `${nodeName(observer)} knows ${number(count)} ${plural(count, 'member', 'members')}, but not whether any has failed.`,
    noVerdicts: (observer: number): string =>
      `${nodeName(observer)} does not check whether the others have failed.`,
    /** Beside a member in the graph. */
    tags: { suspect: 'suspected', failed: 'presumed dead' },
    hints: {
      key: (observer: number): string =>
        `A long arrow is a message that ${nodeName(observer)} received. A short one is a message that it sent.`,
      sent: (observer: number): string => `${nodeName(observer)} cannot see whether a message arrives.`,
      cannotTellMany: (observer: number): string =>
        `Have they crashed, paused, or been cut off? ${nodeName(observer)} cannot tell.`,
      cannotTell: (observer: number, member: number): string =>
        `Has ${nodeName(member)} crashed, paused, or been cut off? ${nodeName(observer)} cannot tell.`,
    },
    steps: {
      receives: (observer: number, kind: string, from: number): string =>
        `${nodeName(observer)} receives “${kind}” from ${nodeName(from)}.`,
      /** Without an observer, it follows another sentence about that node. */
      sends: (observer: number | null, kind: string, names: string): string =>
        `${observer === null ? 'It' : nodeName(observer)} sends “${kind}” to ${names}.`,
      timer: (observer: number): string => `A timer runs out at ${nodeName(observer)}.`,
      probeFails: (observer: number, target: number): string =>
        `${nodeName(observer)} has had no answer to its probe of ${nodeName(target)}.`,
      updates: (stamp: string, names: string): string => `It takes a newer ${stamp} for ${names}.`,
      changes: {
        added: (names: string): string => `It adds ${names} to its list.`,
        back: (names: string): string => `It believes ${names} alive again.`,
        suspect: (names: string): string => `It now suspects ${names}.`,
        failed: (names: string): string => `It now presumes ${names} dead.`,
        removed: (names: string): string => `It removes ${names} from its list.`,
      },
    },
    /** The facts, beside a member in the graph. */
    labels: {
      running: (_since: string): string => 'running',
      restarted: (since: string): string => `restarted at ${since}`,
      cutOff: (since: string): string => `running, but cut off since ${since}`,
      paused: (since: string): string => `paused since ${since}`,
      killed: (since: string): string => `crashed at ${since}`,
      left: (since: string): string => `left at ${since}`,
      absent: (_since: string): string => 'has not joined',
    },
    /** One link is cut, but other paths remain. */
    cutLink: (observer: number): string => `link to ${nodeName(observer)} cut`,
    truth: {
      states: {
        running: (names: string, count: number): string => `${names} ${is(count)} running`,
        restarted: (names: string, count: number): string => `${names} ${has(count)} restarted`,
        cutOff: (names: string, count: number, observer: number): string =>
          `${names} ${is(count)} running, but the network has cut ${plural(count, 'it', 'them')} off from ${nodeName(observer)}`,
        paused: (names: string, count: number): string => `${names} ${is(count)} paused, not crashed`,
        killed: (names: string, count: number): string => `${names} ${has(count)} crashed`,
        left: (names: string, count: number): string => `${names} ${has(count)} left`,
        absent: (names: string, count: number): string => `${names} ${has(count)} not joined`,
      },
      findings: {
        right: (observer: number, fact: string): string => `${nodeName(observer)} is right: ${fact}.`,
        wrong: (observer: number, fact: string): string => `${nodeName(observer)} is wrong: ${fact}.`,
        unnoticed: (observer: number, fact: string): string =>
          `${nodeName(observer)} has not detected this: ${fact}.`,
        none: (_observer: number, fact: string): string => `In truth, ${fact}.`,
      },
      allRunning: 'In truth, all the others are running.',
      wrongAbout: (observer: number, names: string): string =>
        `${nodeName(observer)} is wrong about ${names}.`,
      silence: (observer: number): string =>
        `To ${nodeName(observer)}, a crash, a pause and a cut are all just silence.`,
      evidence: (observer: number): string =>
        `${nodeName(observer)} can judge only by what reaches it, and by its own clock.`,
    },
  }
}
