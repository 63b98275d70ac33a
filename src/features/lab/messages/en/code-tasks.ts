/** Test results for a user’s script, the invariants, and the find-the-bug tasks, in English. */

import type { Format } from '../../../../locales/format.ts'
import type { ByName, TaskText } from '../../../../locales/types.ts'

/** An entry of a member list, and the timeouts that apply to it. */
type Entry = Readonly<Record<'node' | 'member' | 'belief' | 'age' | 'tFail' | 'tCleanup', string>>

export const enScriptTests = ({ number, plural, list }: Format) => ({
  heading: 'The nodes run a custom script',
  whatBroke: 'What did I break?',
  withoutIt: 'Run the built-in protocol',
  task: 'Find the bug',
  tasks: 'Find the bug in the code',
  tasksLead:
    'Each task is the protocol’s script with one bug. Watch the cluster, step through the code, and fix it.',
  taskLead: 'Step through the code to find the bug. Then edit the code and run the tests.',
  judge: 'Run tests',
  cannotRun: 'Your script cannot run yet.',
  fixed: 'Fixed: the symptom is gone, and the cluster still detects crashes.',
  grading: {
    running: 'Running the tests …',
    summary: (passed: number, total: number): string =>
      `${number(passed)} of ${number(total)} ${plural(total, 'test', 'tests')} passed.`,
    outOfDate: 'Out of date: the script or its settings have changed.',
    status: { passed: 'Passed', failed: 'Failed', skipped: 'Not run', pending: 'Waiting' },
    tests: {
      symptom: 'This bug is gone, and no other has appeared',
      join: 'All members become known',
      accuracy: 'False positives are rare without loss',
      crash: 'All nodes detect one crash',
      crashes: 'All nodes detect three crashes',
      loss: 'The lists recover from lost messages',
      restart: 'A restarted node is listed again',
      partition: 'The cluster reunites after a partition',
      clocks: 'Wrong clocks do no harm',
      scale: 'A node’s load stays low among 24',
    },
    measured: 'Not graded: 6 nodes for 50 s',
    figures: {
      detectionMs: 'Detection time',
      messagesPerNodePerSecond: 'Messages per node per second',
      falsePositives: 'False positives without loss',
      falsePositivesWithLoss: '… at 10% loss',
      falsePositivesWithWrongClock: '… with one clock 10 s behind',
    },
    failingCase: (nodes: number, faults: readonly string[], when: string, finding: string): string =>
      `${number(nodes)} nodes, ${faults.join(', ') || 'no faults'}. At ${when}, ${finding}`,
    faults: {
      kill: (nodes: readonly string[], when: string): string => `with ${list(nodes)} killed at ${when}`,
      freeze: (nodes: readonly string[], when: string): string =>
        `${list(nodes)} paused at ${when} and later resumed`,
      restart: (nodes: readonly string[], when: string): string => `${list(nodes)} restarted at ${when}`,
      offset: (nodes: readonly string[], ahead: string): string =>
        `the ${plural(nodes.length, 'clock', 'clocks')} of ${list(nodes)} ahead by ${ahead}`,
      loss: (percent: number): string => `${number(percent)}% loss`,
      latency: (shortest: string, longest: string): string => `a latency of ${shortest} to ${longest}`,
      partition: (side: readonly string[]): string => `with ${list(side)} cut off from the rest`,
      during: (fault: string, from: string, until: string): string => `${fault} from ${from} to ${until}`,
    },
    /** Each continues “At 5 s, …”. */
    findings: {
      unheard: ({ node, member }: Entry): string => `${node} has not learned that ${member} is alive.`,
      undetected: ({ node, member, belief }: Entry): string => `${node} still lists ${member} as ${belief}.`,
      accused: ({ node, member, belief }: Entry): string =>
        `${node} lists ${member} as ${belief}, although ${member} is running.`,
      misjudged: ({ node, member, belief, age, tFail }: Entry): string =>
        `${node} lists ${member} as ${belief}, although its timestamp is ${age} old and T_fail is ${tFail}.`,
      kept: ({ node, member, age, tCleanup }: Entry): string =>
        `${node} still holds ${member}’s timestamp, although it is ${age} old and T_cleanup is ${tCleanup}.`,
      dropped: ({ node, member, age, tCleanup }: Entry): string =>
        `${node} deletes ${member}’s timestamp, although it is only ${age} old and T_cleanup is ${tCleanup}.`,
      gossiped: ({ node, member, belief, age }: Entry): string =>
        `${node} sends ${member}’s timestamp, which is ${age} old, although it lists ${member} as ${belief}.`,
      unmerged: (node: string, member: string, actual: string, expected: string): string =>
        `${node} reads a list. Its timestamp for ${member} should then be ${expected}, the newest that it has seen, but is ${actual}.`,
      fanout: (node: string, actual: number, expected: number): string =>
        `${node} contacts ${number(actual)} ${plural(actual, 'member', 'members')}, although the fanout is ${number(expected)}.`,
      'few-peers': (node: string, actual: number, expected: number): string =>
        `${node} has contacted only ${number(actual)} of its ${number(expected)} peers so far.`,
      storm: (limit: number): string =>
        `a message storm ends the test, which allows ${number(limit)} messages in a round. Check what the code sends when it receives a message.`,
      traffic: (node: string, limit: number): string =>
        `${node} has sent over ${number(limit)} messages, twice as many as the busiest of 6 nodes sends in the whole run.`,
      memory: (limit: number): string =>
        `the nodes use too much memory: they store over ${number(limit)} characters. Look for a variable that only grows.`,
      error: (node: string, diagnostic: string): string => `the script crashes on ${node}. ${diagnostic}`,
    },
  },
  differsIn: (differing: number, runs: number): string =>
    `${number(differing)} of ${number(runs)} runs differ from the built-in protocol’s. That need not be a bug.`,
  trying: (runs: number): string => `Small clusters with random faults: ${number(runs)} tested …`,
  over: (invariants: number, runs: number): string =>
    invariants === 0
      ? `Nothing: in ${number(runs)} runs with random faults every invariant held, and the cluster behaved like the built-in protocol.`
      : `${plural(invariants, 'One check', `${number(invariants)} checks`)} did not always pass. The test made ${number(runs)} runs with random faults.`,
  brokenIn: (breaking: number, runs: number): string =>
    `Violated in ${number(breaking)} of ${number(runs)} runs:`,
  smallest: {
    run: (nodes: number, faults: readonly string[], when: string): string =>
      `The smallest failing run has ${number(nodes)} nodes and ${faults.length === 0 ? 'no faults' : `${plural(faults.length, 'one fault', `${number(faults.length)} faults`)} (${list(faults)})`}. It goes wrong in ${when}.`,
    settings: (settings: readonly string[]): string => `Its settings: ${settings.join(', ')}.`,
    expected: 'Expected',
    actual: 'Your script',
    stamp: (node: string, kind: string, member: string): string => `${node}’s ${kind} for ${member}`,
    belief: (node: string, member: string): string => `${node} lists ${member} as`,
    sent: (node: string): string => `${node} sends to`,
    message: (to: string, bytes: number): string => `${to} (${number(bytes)}\u00a0bytes)`,
    none: 'none',
    up: 'runs',
    down: 'is down',
  },
  nextTask: (title: string): string => `Next task: ${title}`,
  allFixed: 'You have fixed all of them.',
  /** Describes where a run diverges from the built-in protocol. `here` and `there` are clauses without a full stop. */
  parts: (when: string, here: string | null, there: string | null): string => {
    const first = `The first difference is in ${when}.`
    if (here === there)
      return `${first} With both your script and the built-in protocol, ${here}, but not in the same way.`
    if (here === null)
      return `${first} With the built-in protocol, ${there}. With your script, that does not happen.`
    if (there === null)
      return `${first} With your script, ${here}. With the built-in protocol, that does not happen.`
    return `${first} Next with the built-in protocol: ${there}. Next with your script: ${here}.`
  },
  falls: (when: string): string => `First violation: ${when}`,
  back: 'Back to my run',
  show: 'Show me',
  lost: 'The worker that ran the tests has stopped.',
  /** By invariant name. */
  invariants: {
    storm: 'Messages do not multiply without end.',
    alive: 'No node crashes.',
    accounted: 'Every message arrives, is lost, or is still in flight.',
    obeyed: 'Only a fault keeps a message from arriving.',
    timely: 'A message goes to another node and takes time to arrive.',
    numbered: 'A node numbers its messages consecutively.',
    silent: 'A node that is down or paused does nothing.',
    selfish: 'No node marks itself stale or removed.',
    forward: 'A timestamp in a list never decreases.',
    invented: 'No timestamp is invented: each one was issued by its member.',
    newest: 'An entry is only replaced by a newer version, and only an expired tombstone is dropped.',
    written: 'Every entry was written by a client or received from a node that held it.',
    conserved: 'Sending keeps the total sum and weight: a message carries as much as its sender keeps.',
    bounded: 'Every estimate lies between the smallest and the largest starting value.',
    continuous: 'Each belief change starts from the previous belief.',
    aged: 'What a node believes of a member follows from the age of its timestamp.',
    judged: 'A belief change uses the timestamp’s age at that moment.',
    mortal: 'No node believes a failed node is alive for longer than T_fail.',
    roused: 'A node that resumes checks its list before it reads queued messages.',
    relayed: 'With relay, a node pushes its list to all exactly when a message has taught it something.',
    called: 'Each round a node contacts as many members as the fanout says.',
    linked: 'Every message is sent along a link of the topology.',
    partial: 'A partial view never exceeds its size, and never holds its owner.',
    watched: 'Without repair, only a node’s k successors get its heartbeats or time it out.',
    carried: 'A full member list is sent over a stream.',
    aloof: 'No node contacts a member that it has removed.',
    readmitted: 'A dead member returns only with a higher incarnation number.',
    patient: 'No member is declared dead before it has been silent for T_fail.',
    ascending: 'A member’s counter never decreases.',
    echoed: 'No member is marked alive before it has replied.',
    quarantined: 'No node accepts updates about a removed member during its quarantine.',
    voted: 'No member is declared dead before two members have suspected it.',
    unique: 'No node lists two processes with the same name at once.',
  },
})

export const enTasks: ByName<TaskText> = {
  mute: {
    title: 'No messages',
    seen: 'The rounds go by, and no node hears of any other.',
    hint: 'What does a node do each round? One of its functions is empty.',
  },
  unstamped: {
    title: 'Stale while running',
    seen: 'All nodes run, but after a while they mark each other stale.',
    hint: 'A timestamp says when its node last gossiped. Where does a node update its own?',
  },
  backward: {
    title: 'Only old updates',
    seen: 'Lists are sent, but no node learns anything from them.',
    hint: 'Step through a node that reads a message, and look at isNewer for each member.',
  },
  thrifty: {
    title: 'Fanout has no effect',
    seen: 'Set the fanout to 3: updates spread no faster than before.',
    hint: 'Gossip decides how many nodes are contacted. What does it pass to selectRandomNode?',
  },
  loyal: {
    title: 'Always the same peer',
    seen: 'Every node contacts the same peer. When it is killed, updates hardly spread.',
    hint: 'Gossip should choose at random. Where is the random choice?',
  },
  hoarder: {
    title: 'No cleanup',
    seen: 'Kill a node and wait until it is removed: its timestamp is still in the lists.',
    hint: 'What happens to an entry that is older than T_cleanup?',
  },
  undead: {
    title: 'Stale members are gossiped',
    seen: 'Messages contain members that their sender marked stale long ago.',
    hint: 'Which members does a node leave out of the list that it sends? It never leaves out itself.',
  },
  credulous: {
    title: 'Back from the dead',
    seen: 'A killed node is marked alive again when another node resumes with an old list.',
    hint: 'Pause a node for longer than T_fail. What does the first node that hears from it believe?',
  },
  oversleeper: {
    title: 'Late detection',
    seen: 'A node stays alive in a list for a moment longer than T_fail.',
    hint: 'A node wakes when its alarm is due. Where is the alarm set when a new timestamp arrives?',
  },
  punctual: {
    title: 'To the millisecond',
    seen: 'A node is marked stale when its timestamp is exactly as old as T_fail, and not older.',
    hint: 'One character is missing. Check each place where an age is compared with T_fail.',
  },
}
