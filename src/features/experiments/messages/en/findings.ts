/** What an experiment's answer says about its runs, in English. */
import type { Format } from '../../../../locales/format.ts'

/** Says that one side has less or more of an outcome. `by` is a time, or empty. */
type Claim = (isLower: boolean, by: string) => string

const when =
  (event: string): Claim =>
  (isLower, by) =>
    `${event} ${by && `${by} `}${isLower ? 'sooner' : 'later'}`

const either =
  (lower: string, higher: string, sentence: (word: string) => string): Claim =>
  (isLower) =>
    sentence(isLower ? lower : higher)

const howMany = (sentence: (word: string) => string): Claim => either('fewer', 'more', sentence)

/** The pairs of runs in which a claim holds, those in which the opposite does, and all of them. */
interface Tally {
  readonly agree: number
  readonly disagree: number
  readonly pairs: number
}

/** The number of one side's runs that finished. */
interface Finished {
  readonly count: number
  readonly side: string
}

/** By a race's goal. */
const EVENTS = {
  detect: 'a crash is detected',
  forget: 'a crashed node is forgotten',
  spread: 'an update reaches all nodes',
}

export const enFindings = ({ number, plural, list }: Format) => ({
  /** By outcome. */
  claims: {
    allDetected: when('all nodes detect a crash'),
    firstDetected: when('the first node detects a crash'),
    firstSuspicion: when('the first node suspects a crash'),
    allSuspicion: when('all nodes suspect a crash'),
    firstDead: when('the first node declares a crashed member dead'),
    allDead: when('all nodes declare a crashed member dead'),
    halfKnow: when('half of the nodes have the update'),
    allKnow: when('all nodes have the update'),
    lastHeard: when('the rumour reaches its last node'),
    falsePositives: howMany((fewer) => `there are ${fewer} false positives`),
    falseAlarms: howMany((fewer) => `${fewer} healthy members are newly suspected or presumed dead`),
    falseDeaths: howMany((fewer) => `${fewer} healthy members are newly declared dead or removed`),
    pausedFlaps: howMany((fewer) => `a pause causes ${fewer} flaps`),
    falsePairs: howMany((fewer) => `${fewer} entries do not say alive`),
    residue: either('smaller', 'larger', (smaller) => `the rumour misses a ${smaller} share of the nodes`),
    traffic: either('less', 'more', (less) => `a node sends the rumour ${less} often`),
    messages: howMany((fewer) => `a node sends ${fewer} messages`),
    bytes: howMany((fewer) => `a node sends ${fewer} bytes`),
    messageRate: howMany((fewer) => `a node sends ${fewer} messages`),
    byteRate: howMany((fewer) => `a node sends ${fewer} bytes`),
    deadLinks: either(
      'smaller',
      'larger',
      (smaller) => `a ${smaller} share of the links leads to dead nodes`,
    ),
    inDegreeSd: either('less', 'more', (less) => `the in-degree varies ${less}`),
    clustering: either('less', 'more', (less) => `the overlay is ${less} clustered`),
    pathLength: either('shorter', 'longer', (shorter) => `paths are ${shorter}`),
    parts: howMany((fewer) => `the overlay has ${fewer} parts`),
    survivorParts: howMany((fewer) => `the failures leave ${fewer} parts`),
  } as Readonly<Record<string, Claim>>,
  /** For an outcome that an unfinished run says nothing about. */
  rank: either('ahead', 'behind', (ahead) => `a run is ${ahead}`),
  claim: (side: string, claim: string, count: string): string => `With ${side}, ${claim}: ${count}.`,
  tally: ({ agree, disagree, pairs }: Tally): string =>
    `in ${number(agree)} of ${number(pairs)} pairs of runs${agree < pairs ? ` (${number(disagree)} the other way, ${number(pairs - agree - disagree)} equal)` : ''}`,
  /** `places` is empty if it holds at all points. */
  tallyAt: (least: number, pairs: number, places: string): string =>
    `in ${least < pairs ? 'at least ' : ''}${number(least)} of ${number(pairs)} pairs of runs at ${places || 'every point'}`,
  /** For the experiment of a race, whose answer is otherwise in the race's words. */
  raced: {
    sooner: (side: string, tally: string): string => `Sooner with ${side} ${tally}.`,
    more: (side: string, tally: string): string => `More with ${side} ${tally}.`,
    barelyChanges: (one: string, other: string, goal: 'detect' | 'forget' | 'spread'): string =>
      `Going from ${one} to ${other} barely changes how soon ${EVENTS[goal]}.`,
    notClearlyFaster: 'Neither is clearly faster.',
    noneFinished: 'No run has finished on either side.',
    onlyChance: (runs: number): string =>
      `These ${number(runs)} runs have the same settings, so any difference between them is chance.`,
    extremes: ['Fastest run', 'Slowest run'] as readonly [string, string],
    works: (side: string, how: string): string => `${side}: ${how}.`,
    means: (runs: number): string =>
      `Each side has ${number(runs)} ${plural(runs, 'run', 'runs')}, and a bar is the mean of those that finished.`,
    leftOut: (faults: string): string => `These runs leave out your own faults: ${faults}.`,
  },
  /** Each side is ahead in `each` pairs. */
  even: (each: number, pairs: number): string =>
    `Each side is ahead in ${number(each)} of ${number(pairs)} pairs of runs${2 * each < pairs ? ` (${number(pairs - 2 * each)} equal)` : ''}.`,
  slight: 'There is barely any difference.',
  moreThanChance: 'That is more than chance.',
  mayBeChance: 'The difference may be chance.',
  mayBeChanceElsewhere: 'Elsewhere, any difference may be chance.',
  mayBeChanceEverywhere: 'At every point, any difference may be chance.',
  allEqual: (pairs: number): string => `All ${number(pairs)} pairs of runs are equal.`,
  tooFew: (runs: number): string =>
    `It takes at least ${number(runs)} runs for each point to tell a difference from chance.`,
  finish: (one: Finished, other: Finished, all: number): string =>
    `Of ${number(all)} runs, ${one.count === 0 ? 'none' : number(one.count)} finished with ${one.side}, against ${other.count === 0 ? 'none' : number(other.count)} with ${other.side}.`,
  happenedIn: (counts: readonly string[]): string => `It happened in ${list(counts)}.`,
  /** The runs in which something happened. */
  runs: (count: number, all: number): string =>
    `${count === 0 ? 'none' : number(count)} of ${number(all)} ${plural(all, 'run', 'runs')}`,
  inRuns: (runs: string): string => `in ${runs}`,
  doesNotApply: (protocols: string): string => `This measure does not apply to ${protocols}.`,
  /** By measure: why it does not apply to every protocol. */
  needs: {
    noticing: 'It needs nodes that detect failures.',
    weighing: 'It needs nodes that detect failures.',
    spreading: 'It follows a routine timestamp or heartbeat, which has to travel to every node.',
    growing: 'It follows a routine timestamp or heartbeat, which has to travel to every node.',
    telling: 'It needs a rumour, which nodes pass on until they lose interest.',
    calm: 'It needs nodes that know all members and keep sending.',
    overlay: 'It needs nodes that know only a few of the members.',
  } as Readonly<Record<string, string>>,
  instead: (protocols: string, measure: string): string => `For ${protocols}, choose “${measure}”.`,
  noTheoryIfStale:
    'The theory assumes that no member is marked stale, so it is left out where the timeout is too short for that.',
})
