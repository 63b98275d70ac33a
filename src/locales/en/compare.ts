/** Compare mode, in English. */
import { nodeName } from '../node-name.ts'

export const enCompare = {
  compare: {
    lead: 'A comparison run repeats this run with one thing changed, on the same timeline.',
    try: 'Compare with …',
    /** What each suggested comparison shows. */
    questions: {
      fault: 'What difference does it make?',
      faults: 'What would a healthy cluster do?',
      exchange: 'Does the direction change how fast updates spread?',
      relay: 'What does it cost to tell everyone at once?',
      policy: 'Which forgets the dead sooner, and at what cost?',
      protocol: 'Which detects a failure sooner, and at what cost?',
      timeout: 'Half as high: faster detection, or false positives?',
      loss: 'Does the cluster cope when messages are lost?',
      fanout: 'Twice the messages: how much faster?',
      seed: 'How much of what you see is random?',
    },
    custom: 'Change something else',
    what: 'What if this were different:',
    value: 'Value',
    withLifeguard: 'memberlist with Lifeguard',
    allFaults: 'With scheduled faults',
    noFaults: 'Without scheduled faults',
    start: 'Compare',
    end: 'Stop comparing',
    change: 'Change',
    here: 'This run',
    difference: 'Difference',
    same: '=',
    nothing: 'The same run',
    is: (name: string, value: string): string => `${name}: ${value}`,
    /** One value, or the two ends of a range. */
    latency: (ends: readonly string[]): string => `Latency: ${ends.join(' to ')}`,
    with: (event: string): string => `With “${event}”`,
    without: (event: string): string => `Without “${event}”`,
    at: (event: string, time: string): string => `${event} at ${time}`,
    cannotRepeat: (actions: string): string => `Cannot repeat ${actions}`,
    more: (count: number): string => `${count} more`,
    slider: 'Share of the view for each run',
    both: 'Break both',
    bothTitle:
      'A fault applies to both runs. If off, the page’s buttons break only the left run, and the menu of a node or link breaks its own run.',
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
    timeToDetect: (node: number): string => `Time to detect ${nodeName(node)}`,
    traffic: 'Messages/second',
    trafficTitle: (rounds: number): string =>
      `What all nodes together have sent per second, in the last ${rounds} rounds`,
    bytesPerSecond: (bytes: string): string => `(${bytes} B/s)`,
    rows: {
      noticed: 'Failures detected by all',
      firstDetection: 'Time to first detection',
      detection: 'Time until all detected it',
      falsePositives: 'False positives',
      deadLinks: 'Links to dead nodes',
      inDegreeDeviation: 'In-degree, std. dev.',
      clustering: 'Clustering',
      messages: 'Messages per node and round',
      bytes: 'Bytes per node and round',
      spread: 'Rounds until all had the followed timestamp',
    },
    /** These replace the rows above when the runs' periods differ. */
    rowsPerSecond: {
      messages: 'Messages per node and second',
      bytes: 'Bytes per node and second',
      spread: 'Time until all had the followed timestamp',
    },
    oneSeed: 'This is the result of one random seed.',
    measure: 'Measure over many runs',
    withoutThis: 'Compare without this',
    withThis: 'Compare with this changed',
    branch: 'Compare',
    branchTitle: (name: string): string => `Compare this run with “${name}”`,
  },
}
