/** The exercises' statements, feedback and solutions, in English. They load with the exercises only. */

import { createFormat } from '../../../../locales/format.ts'
import { type ProbeFigures, probeSteps, pullSteps, pushSteps, type Shares } from '../arithmetic.ts'

const { number } = createFormat('en')
const count = (value: number, one: string): string => `${number(value)} ${one}${value === 1 ? '' : 's'}`
const nodesLeft = (nodes: number, [, ...shares]: Shares): string =>
  shares.map((share) => number(Math.round(nodes * share))).join(' and then ')
const option = (text: string, reply = '') => ({ text, reply })

interface ExpiryFigures {
  readonly receiver: string
  readonly name: string
  readonly held: { readonly counter: number; readonly time: number } | null
  readonly now: number
  readonly sent: number | null
  readonly tFail: number
  readonly furtherWait: number
}

export const enProblems = {
  yes: 'Yes',
  no: 'No',
  units: { percent: '%', seconds: 's' },
  amount: (value: number, unit?: 'percent' | 'seconds'): string =>
    `${number(value)}${unit === 'percent' ? '%' : unit === 'seconds' ? '\u00a0s' : ''}`,
  merge: {
    statement: (receiver: string, sender: string, now: number): string =>
      `For each member, ${receiver} keeps a heartbeat counter and a time by its own clock. That clock shows ${now} s when a list from ${sender} arrives. Fill in ${receiver}’s table after the merge.`,
    caption: (receiver: string, sender: string, now: number): string =>
      `${sender} → ${receiver}. ${receiver}’s clock shows ${now} s.`,
    has: (receiver: string): string => `${receiver} has`,
    sends: (sender: string): string => `${sender} sends`,
    afterwards: (receiver: string): string => `${receiver} afterwards`,
    counter: 'counter',
    time: 'time',
    counterOf: (name: string): string => `${name}’s counter afterwards`,
    timeOf: (name: string): string => `${name}’s time afterwards`,
    rules: {
      own: 'Only a node’s own heartbeat changes its own entry.',
      new: 'A new member is added with the counter that was sent and the receiver’s current time.',
      newer: 'A higher counter replaces the old one, and gets the receiver’s current time.',
      equal: 'An equal counter is not a new heartbeat, so the entry stays as it is.',
      older: 'A lower counter is out of date, so the entry stays as it is.',
      unsent: 'A member that the list leaves out stays as it is.',
    },
    keptCounter: 'You kept the old counter, but the higher one wins.',
    overwrote:
      'You overwrote the counter with a lower one. The list that arrives last is not always the newest.',
    incremented:
      'You incremented the counter. A merge only copies; each member increments its own, once a round.',
    keptTime: 'You kept the old time for a newer counter. A live member would then time out.',
    refreshedEqual: 'You refreshed the time for an equal counter. A dead member would then never time out.',
    refreshedOlder:
      'You refreshed the time for an older counter. Old gossip does not show that a member is alive.',
    why: (receiver: string, now: number): string =>
      `A higher counter or a new member is copied, and gets ${receiver}’s own time, ${now} s. An equal or lower counter changes nothing. Times are never sent, so the clocks need not agree.`,
    watch: (receiver: string, sender: string): string =>
      `The graph delivers ${sender}’s list and highlights the rows that change at ${receiver}.`,
  },
  expiry: {
    statement: ({ receiver, name, held, now, sent, tFail, furtherWait }: ExpiryFigures): string =>
      [
        `T_fail is ${tFail} s. T_cleanup, a further wait after T_fail, is ${furtherWait} s.`,
        held ? `${receiver} holds counter ${held.counter} for ${name}, with the time ${held.time} s.` : '',
        sent === null ? '' : `At ${now} s a list arrives with counter ${sent} for ${name}.`,
        `No higher counter ever follows.`,
      ]
        .filter(Boolean)
        .join(' '),
    stale: (name: string): string => `What does the clock show when ${name} goes stale (fails)?`,
    deleted: (name: string): string => `What does the clock show when ${name} is deleted?`,
    staleRule: 'Add T_fail to the time at which the counter last grew.',
    deletedRule: 'Add T_cleanup to the time at which the entry went stale.',
    fromArrival: 'You counted from the list’s arrival. Only a higher counter restarts the timeout.',
    fromOldTime: 'You counted from the old time, but the higher counter restarted the timeout.',
    duration: 'That is how long it takes. Give the reading of the clock.',
    bothWaits: 'That is when it is deleted. It goes stale after T_fail alone.',
    fromHeartbeat: 'You counted T_cleanup from the last heartbeat. Here it starts when the entry goes stale.',
    atOnce: 'A stale entry is kept for T_cleanup, so that old gossip cannot add it again as a new member.',
    why: (times: Readonly<Record<'heard' | 'tFail' | 'furtherWait' | 'stale' | 'deleted', number>>): string =>
      `The counter last grew at ${times.heard} s. It goes stale at ${times.heard} + ${times.tFail} = ${times.stale} s, and is deleted at ${times.stale} + ${times.furtherWait} = ${times.deleted} s.`,
    watch: (receiver: string, name: string): string =>
      `Watch ${name}’s row in ${receiver}’s table until it is removed.`,
  },
  endgame: {
    statement: (nodes: number, left: number): string =>
      `Of ${number(nodes)} nodes, ${number(left)} have not heard an update. Each node contacts one random node a round. If a share p has not heard, a round of pull leaves p², and a round of push leaves p·exp(−(1−p)), where exp(x) is e to the power x. How many nodes do you expect not to have heard, to the nearest node?`,
    label: (exchange: 'push' | 'pull', rounds: number): string =>
      `With ${exchange}, after ${count(rounds, 'round')}`,
    rules: {
      pull: 'Let p be the share that has not heard. A node stays uninformed if it asks another such node, so p becomes p².',
      push: 'Let p be the share that has not heard. A node stays uninformed if every push misses it, so p becomes p·exp(−(1−p)).',
    },
    swapped: {
      pull: 'That is the result for push. With pull, each uninformed node asks, and most of the nodes that it could ask know.',
      push: 'That is the result for pull. With push, an uninformed node can only wait to be picked.',
    },
    rounded: 'Close, but you rounded too early. Keep four digits until the end.',
    share: 'That is the share. Multiply it by the number of nodes.',
    informed: 'That many hear it in this round. The question is how many still have not.',
    halved: 'The informed nodes double at the start, but the uninformed do not simply halve at the end.',
    oldShare: 'You used the first round’s share again. More nodes know now, so square the new share.',
    allPush: 'You let all nodes push. Only the share 1 − p has something to send.',
    noWaste: 'There are more senders than uninformed nodes, but most pushes go to nodes that know already.',
    why: (nodes: number, pull: Shares, push: Shares): string =>
      `At first, p = ${number(Math.round(nodes * pull[0]))} / ${number(nodes)} = ${number(pull[0])}. Pull: ${pullSteps(pull)}. Times ${number(nodes)}, that is ${nodesLeft(nodes, pull)} nodes. Push: ${pushSteps(push)}, or ${nodesLeft(nodes, push)} nodes. So once most nodes know, pull ends in O(log log n) rounds, while push needs O(log n).`,
    watch: 'A smaller cluster of 64 nodes pulls. It starts slowly; see how fast the last nodes hear.',
  },
  complete: {
    statement: (nodes: number, successors: number): string =>
      `${nodes} nodes form a ring. Each sends heartbeats to the next ${successors === 1 ? 'one' : successors}, and the ring is not repaired. A watcher that detects a crash tells everyone. A detector is complete if every running node eventually learns of every crash, and accurate if it never suspects a running node.`,
    ring: 'Up to how many simultaneous crashes are always detected?',
    ringRule:
      'Take the worst case: a node crashes together with its watchers. How many crashes are one too few for that?',
    firstFailing: 'That many can already hide a crash: one node and all of its watchers.',
    forgotItself: 'The crashed node is itself one of the crashes, so one of its watchers is left.',
    repaired: 'That needs a ring that is repaired. Here no other node takes over from a crashed watcher.',
    picksWatchers: (picks: number, crashes: number): string =>
      `Instead, each node picks ${picks} random nodes to watch it. Is that complete under ${crashes} crashes?`,
    picksWatchersReply: (picks: number): string =>
      `Random or not, every node has exactly ${picks} watchers. Hiding a crash takes ${picks + 1} crashes, and completeness is about the worst case.`,
    picksTargets: (picks: number, crashes: number): string =>
      `Instead, each node picks ${picks} random nodes that it watches. Is that complete under ${crashes} crashes?`,
    picksTargetsReply: 'Watching others is not the same as being watched. Some node may be picked by nobody.',
    monitor:
      'Instead, one node watches all others, or each parent in a tree watches its children. Is that complete?',
    monitorReply: 'Nobody watches the monitor, or the root.',
    accurate: 'If messages can be lost, is the ring or any other detector with timeouts accurate?',
    accurateReply:
      'Lost heartbeats look exactly like a crash. A longer timeout makes that rare, but not impossible.',
    timely: 'If every heartbeat arrives well before the timeout, is the ring accurate?',
    timelyReply: 'Then only a crash can make a timeout expire, so no running node is suspected.',
    why: (tolerated: number): string =>
      `A crash is missed only if all watchers of the node crash too. With ${count(tolerated, 'watcher')} each, that takes ${tolerated + 1} neighbours. The node with the fewest watchers decides. No timeout can tell a crash from lost messages.`,
    watch: (crashes: number): string => `${crashes} neighbours crash together. Nobody detects the first, n1.`,
  },
  design: {
    statement: (nodes: number, crashes: number, period: number, timeout: number): string =>
      `Among ${nodes} nodes, at most ${crashes} crash at once. Each node sends a heartbeat every ${period} s to its next k nodes in a ring. Messages take no time, and the timeout is ${timeout} s.`,
    watchers: 'What is the smallest k with which every crash is detected?',
    watchersRule: 'One watcher of a crashed node must survive, even if all other crashes hit its watchers.',
    oneTooMany: 'That works, but with one watcher too many: the crashed node is itself one of the crashes.',
    oneTooFew: 'Then a node and all of its watchers can crash together.',
    rate: 'With the smallest k that detects every crash, how many messages a second does the cluster send?',
    allToAll: 'How many messages a second would all-to-all heartbeats take?',
    rateRule: 'Multiply the nodes by the heartbeats that each sends, and divide by the period.',
    perPeriod: 'That is per period. Divide by its length.',
    oneNode: 'That is one node’s share. Count all nodes.',
    acks: 'You counted replies. A heartbeat has none.',
    toItself: 'A node sends no heartbeat to itself.',
    pairs: 'You counted pairs. Each pair has a heartbeat in both directions.',
    earliest: 'How soon after a crash can it be detected?',
    latest: 'How long after a crash is it detected at the latest?',
    delayRule: 'The timeout runs from the last heartbeat, which left up to one period before the crash.',
    fromCrash:
      'You started the timeout at the crash. It runs from the last heartbeat, up to a period earlier.',
    fromMissed:
      'You started the timeout at the first missing heartbeat. It runs from the last one that arrived.',
    why: (nodes: number, watchers: number, period: number): string =>
      `Of a crashed node’s ${watchers} watchers, at most ${watchers - 1} can have crashed too. Every ${period} s, the ring sends ${nodes} × ${watchers} messages, and all-to-all ${nodes} × ${nodes - 1}. The last heartbeat left up to ${period} s before the crash.`,
    watch: (crashes: number): string =>
      `${crashes} neighbours crash together. Even the first, n1, is detected.`,
  },
  probes: {
    statement: (lossPercent: number): string =>
      `The network loses each message with a probability of ${lossPercent}%. A SWIM node pings a healthy member. If no ack comes, it asks k helpers to ping the member and relay the ack. How often does the probe fail? Give two significant digits.`,
    direct: 'Without indirect probes',
    indirect: (helpers: number): string => `With k = ${helpers}`,
    directRule: 'The probe succeeds only if both the ping and the ack arrive.',
    indirectRule: 'The direct probe (2 messages) and every indirect probe (4 messages each) must all fail.',
    oneMessage: 'You counted only the ping. The ack can be lost too.',
    added:
      'You added the two losses. The ack is only sent if the ping arrives, so multiply the chances of arriving.',
    bothLost: 'You required both messages to be lost. One is enough.',
    twoMessages: 'You gave an indirect probe 2 messages. It has 4: ping-req, ping, ack and the relayed ack.',
    forgotDirect: 'You left out the direct probe. Helpers are asked only after it has failed.',
    oneHelper: 'You counted one helper. All of them must fail.',
    share: 'That is the probability. Give it in percent.',
    success: 'That is how often the probe succeeds.',
    why(figures: ProbeFigures): string {
      const { direct, relayed, all } = probeSteps(figures)
      return `A direct probe needs 2 messages, so it fails with probability ${direct}. A helper’s needs 4: ${relayed}. The paths are independent, and all must fail: ${all}.`
    },
    watch: 'Eight nodes probe each other under this loss. A lost ping or ack is followed by ping-reqs.',
  },
  tradeoffs: {
    statement:
      'A failure detector is changed in one way, and all else stays the same. What is won, and what is lost?',
    changes: {
      timeout: {
        label: 'A longer timeout',
        options: [
          option('Fewer false positives, but slower detection'),
          option('Less bandwidth, but slower detection', 'The timeout does not change how often nodes send.'),
          option(
            'Fewer false positives, but some crashes are never detected',
            'Any timeout expires in the end, so completeness stays.',
          ),
        ],
      },
      period: {
        label: 'A shorter gossip period',
        options: [
          option('Faster spread, so a shorter timeout will do, but more bandwidth'),
          option(
            'Faster spread, but more false positives',
            'Heartbeats arrive sooner, so the same timeout expires less often.',
          ),
          option(
            'Fewer rounds to reach everyone, but more bandwidth',
            'It takes as many rounds as before. Each is shorter.',
          ),
        ],
      },
      cleanup: {
        label: 'No wait before a failed entry is deleted',
        options: [
          option('Shorter lists, but dead members come back'),
          option(
            'Faster detection, but dead members come back',
            'T_fail alone decides when a failure is detected.',
          ),
          option(
            'Shorter lists, and nothing is lost',
            'Other nodes still gossip the old entry, which then looks like a new member.',
          ),
        ],
      },
      suspicion: {
        label: 'SWIM without suspicion',
        options: [
          option('Deaths are declared sooner, but more healthy nodes are thrown out'),
          option(
            'Fewer probes, but more healthy nodes are thrown out',
            'Each node still sends one probe a period.',
          ),
          option(
            'Deaths are declared sooner, but some crashes are never detected',
            'Suspicion protects healthy nodes: it is about accuracy, not completeness.',
          ),
        ],
      },
      targets: {
        label: 'SWIM with random targets, not in turn',
        options: [
          option('Less to remember, but no bound on the detection time'),
          option(
            'Fewer messages, but no bound on the detection time',
            'Either way, each node sends one probe a period.',
          ),
          option(
            'Less to remember, but more false positives',
            'The order decides when a member is probed, not whether the probe fails.',
          ),
        ],
      },
    },
    bound: (others: number): string =>
      `A SWIM node probes ${others} others in turn, and shuffles them after each pass. At most how many periods after one probe of a member comes the next?`,
    boundRule: 'In the worst case a member is first in one pass and last in the next.',
    sameOrder:
      'That holds only if the order stays the same. A member can be first in one pass and last in the next.',
    twoPasses: 'Two passes take that long, but their first and last probes are one period closer.',
    why: (others: number): string =>
      `Each change trades between detection time, false positives, bandwidth and memory. In turn, a member can be first in one pass and last in the next: 2 × ${others} − 1 periods. With random targets it can be skipped for any time.`,
    watch: 'The nodes probe in turn. Follow the pings of one node through two passes.',
  },
  quorum: {
    statement: (masters: number, replicas: number): string =>
      `A Redis Cluster has ${masters} masters, which hold the data, and ${replicas} replicas, which copy it. A node whose ping times out flags the member PFAIL (possibly failed), and gossips that. The flag becomes FAIL (failed) once a majority of all masters report it. Now one master stops responding.`,
    needed: 'How many masters must flag it before it becomes FAIL?',
    fails: (masters: number, replicas: number): string =>
      `${masters} masters and ${replicas} replicas have flagged it, and all know each other’s reports. Is it FAIL?`,
    rule: 'It takes more than half of all masters, and the silent one counts as one of all.',
    countedReplicas: 'You counted replicas. Only the reports of masters count.',
    half: 'Half is not a majority: both sides of an even partition could then decide.',
    everyone: 'Not all must agree, or a second failure would block the decision.',
    ownVote: 'That is one short of a majority. Count the master that decides, too.',
    alone: 'One node’s timeout gives only PFAIL, a local suspicion.',
    enough: 'These masters are a majority already. The others need not agree.',
    why: (masters: number, needed: number): string =>
      `A majority of ${masters} masters is ⌊${masters} / 2⌋ + 1 = ${needed}. Reports from replicas do not count. Two sides of a partition can never both have a majority.`,
    watch: (needed: number): string =>
      `The graph shows the masters. n1 is killed, and PFAIL turns into FAIL once ${needed} of them agree.`,
  },
  pushSum: {
    statement: (a: string, b: string): string =>
      `In push-sum, each node holds a sum s and a weight w. A holds (s, w) = (${a}), and B holds (${b}). A sends half of both to B. Round to two decimals.`,
    sum: (name: string): string => `${name}’s sum afterwards`,
    weight: (name: string): string => `${name}’s weight afterwards`,
    estimate: (name: string): string => `${name}’s estimate afterwards`,
    limit: 'Which value do both estimates tend to if the two go on?',
    senderRule: 'The sender keeps the half that it does not send.',
    receiverRule: 'The receiver adds the half that it gets to what it has.',
    estimateRule: 'A node’s estimate is its sum divided by its weight.',
    limitRule: 'Divide the total of the sums by the total of the weights. Neither total ever changes.',
    copied: 'You left it unchanged. What is sent moves from A to B, or the totals would change.',
    addedAll: 'You added all of A’s. Only half is sent.',
    averaged: 'You averaged the two nodes. Push-sum only moves half from A to B.',
    forgotWeight: 'That is the sum. Divide it by the weight.',
    total: 'That is the total of the sums. Divide it by the total of the weights.',
    unweighted: 'You averaged the two estimates. A node with more weight counts for more.',
    why: (sum: number, weight: number): string =>
      `A halves its sum and its weight, so its estimate s/w stays. B adds the other halves. The totals ${number(sum)} and ${number(weight)} never change, so both estimates tend to ${number(sum)} / ${number(weight)}.`,
    caption: 'What A and B hold',
    start: 'Start',
    estimates: 'estimate',
    watch: 'In the table, A and B go on sending in turn. Their estimates meet, while the totals stay.',
  },
}

export type ExerciseText = typeof enProblems
