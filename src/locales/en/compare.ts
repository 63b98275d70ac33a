/** Compare mode, in English. */

export const enCompare = {
  compare: {
    lead: 'If it is about a crash, a node is killed for you. Undo brings it back.',
    try: 'Choose a question',
    custom: 'Change something else',
    what: 'What if this were different:',
    value: 'Value',
    withLifeguard: 'memberlist with Lifeguard',
    allFaults: 'With scheduled faults',
    noFaults: 'Without scheduled faults',
    start: 'Compare',
    end: 'Stop comparing',
    here: 'This run',
    nothing: 'The same run',
    is: (name: string, value: string): string => `${name}: ${value}`,
    /** One value, or the two ends of a range. */
    range: (ends: readonly string[]): string => ends.join(' to '),
    latency: (ends: readonly string[]): string => `Latency: ${ends.join(' to ')}`,
    with: (event: string): string => `With “${event}”`,
    without: (event: string): string => `Without “${event}”`,
    at: (event: string, time: string): string => `${event} at ${time}`,
    cannotRepeat: (actions: string): string => `Cannot repeat ${actions}`,
    more: (count: number): string => `${count} more`,
    both: 'Break both',
    bothHint:
      'If this is off, the page’s buttons break only the first run, and a node’s or link’s menu only its own.',
    alike: 'The two runs are identical so far.',
    atOnce: 'The two runs differ from the start.',
    otherPeriod: 'The two runs count time in different steps, so their events are not matched.',
    diverged: 'runs diverge',
    part: (time: string): string => `The runs diverge in ${time}.`,
    /** Short descriptions of events, by type. */
    events: {
      send: (node: string, other: string): string => `${node} contacts ${other}`,
      deliver: (node: string): string => `${node} receives a message`,
      drop: (node: string): string => `a message to ${node} is lost`,
      up: (node: string): string => `${node} starts`,
      down: (node: string): string => `${node} goes down`,
      pause: (node: string): string => `${node} pauses or resumes`,
      touch: (node: string, other: string): string =>
        `a message from ${node} to ${other} is affected by a fault`,
      learn: (node: string, other: string): string =>
        node === other ? `${node} updates its own entry` : `${node} hears of ${other}`,
      note: (node: string, other: string): string => `${node} updates its state for ${other}`,
    },
    instead: (node: string, there: string, here: string): string =>
      `On the right, ${node} contacts ${there} instead of ${here}.`,
    /** The same message has a different latency in the two runs. */
    takes: (node: string, other: string, isLonger: boolean): string =>
      `On the right, the message from ${node} to ${other} takes ${isLonger ? 'longer' : 'less time'}.`,
    otherwise: (event: string): string => `In both runs ${event}, but not in the same way.`,
    onlyHere: (event: string): string => `Only on the left, ${event}.`,
    onlyThere: (event: string): string => `Only on the right, ${event}.`,
    each: (here: string, there: string): string => `On the left, ${here}; on the right, ${there}.`,
    marksHint: 'Messages with a ring are in only one of the two runs.',
    detectionTime: 'Detection time',
    oneSeed: 'This is one run.',
    measure: 'Measure over many runs',
    withoutThis: 'Compare without this',
    withThis: 'Compare with this changed',
    branch: 'Compare',
    branchTitle: (name: string): string => `Compare this run with “${name}”`,
  },
}
