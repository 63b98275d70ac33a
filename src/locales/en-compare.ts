/** What is said of a run and its twin, in English. */
export const enCompare = {
  compare: {
    lead: 'The same run once more, with one thing changed: both clusters run side by side, under one time line.',
    try: 'The same, but …',
    tooLarge: (most: number): string =>
      `Two clusters of up to ${most} nodes can be compared. Choose fewer nodes in the settings.`,
    what: 'What if this were different:',
    value: 'Value',
    noFaults: 'Without what was scheduled',
    start: 'Compare',
    end: 'Stop comparing',
    change: 'Change',
    picture: 'Picture',
    here: 'This run',
    there: 'The other run',
    difference: 'Difference',
    same: '=',
    nothing: 'The same run',
    is: (name: string, value: string): string => `${name}: ${value}`,
    with: (deed: string): string => `With “${deed}”`,
    without: (deed: string): string => `Without “${deed}”`,
    more: (count: number): string => `${count} more`,
    slider: 'How much is seen of each run',
    both: 'Break both',
    bothTitle:
      'What you do to one cluster is done to both. Switched off, it is done only to the one in whose picture you do it.',
    alike: 'Both runs are alike so far.',
    atOnce: 'The two runs differ from the start.',
    otherPace: 'The two runs have rounds of different lengths, and so not one event in common.',
    parted: 'runs part',
    part: (time: string): string => `Here they part, in ${time}.`,
    /** What an event is in a few words. */
    deeds: {
      send: (node: string, other: string): string => `${node} calls ${other}`,
      deliver: (node: string): string => `${node} gets a message`,
      drop: (node: string): string => `a message to ${node} is lost`,
      up: (node: string): string => `${node} starts`,
      down: (node: string): string => `${node} goes down`,
      pause: (node: string): string => `${node} stops or goes on`,
      touch: (node: string, other: string): string => `a message from ${node} to ${other} is tampered with`,
      learn: (node: string, other: string): string =>
        node === other ? `${node} renews its own entry` : `${node} hears of ${other}`,
      note: (node: string, other: string): string => `${node} notes something about ${other}`,
    },
    instead: (node: string, there: string, here: string): string =>
      `In the other run ${node} calls ${there} instead of ${here}.`,
    /** A message from one to another is under way for another time. */
    takes: (node: string, other: string, isLonger: boolean): string =>
      `In the other run the message from ${node} to ${other} takes ${isLonger ? 'longer' : 'less time'}.`,
    otherwise: (deed: string): string => `In both runs ${deed}, but not in the same way.`,
    onlyHere: (deed: string): string => `Only in this run ${deed}.`,
    onlyThere: (deed: string): string => `Only in the other run ${deed}.`,
    each: (here: string, there: string): string => `In this run ${here}, in the other ${there}.`,
    before: (count: string, isOne: boolean): string => `${count} ${isOne ? 'event' : 'events'} alike before`,
    after: (share: string): string => `${share} of the deliveries after`,
    comma: ', ',
    /** At a node: how many believe another thing of it in the other run. */
    sign: (count: number): string => `≠${count}`,
    /** How many beliefs are different now, and about whom; `more` says that there are others. */
    differ: (count: number, nodes: readonly string[], more: boolean): string =>
      `Now ${count === 1 ? '1 belief differs' : `${count} beliefs differ`} (marked), about ${nodes.join(', ')}${more ? ' and others' : ''}.`,
    lit: 'Messages with a ring, and bold lines, are in only one of the two runs.',
    rows: {
      noticed: 'Failures noticed by all',
      noticingFirst: 'Time to first detection',
      noticing: 'Time until all noticed it',
      declaring: 'Time until all gave it up',
      doubts: 'False alarms',
      messages: 'Messages per node and round',
      bytes: 'Bytes per node and round',
      spread: 'Rounds until all had the followed timestamp',
    },
    oneSeed: 'This is one throw of the dice.',
    measure: 'Measure over many runs',
    withoutThis: 'Compare without this',
    withThis: 'Compare with this changed',
    branch: 'Compare',
    branchTitle: (name: string): string => `Compare this run with “${name}”`,
  },
}
