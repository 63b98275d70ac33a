/**
 * The lessons' questions for a quiz, in English. A quiz shuffles them and shows no cluster, so each states its
 * whole setup. Only the export loads them.
 */

const STALE = 'A member is marked stale when its timestamp is 5 seconds old.'
const timestamps = (nodes: number): string =>
  `Each of ${nodes} nodes has a member list with the newest timestamp that it knows for every member. Four times a second, it renews its own timestamp and sends the list to one random node. ${STALE}`
const SHORT =
  'In every round, four times a second, each node sends its member list to one random node. A member is marked stale when its timestamp is 2.5 seconds old.'
const MONITOR =
  'One node, the monitor, detects failures for the whole cluster. Four times a second, each of the others sends it a heartbeat. If a member is silent for 1 second, the monitor declares it dead, and says so in its replies to the next heartbeats.'
const RING =
  'Sixteen nodes form a ring. Each sends heartbeats to the next two, its watchers: n0 to n1 and n2, and so on. The rest assume that it is alive. A watcher that hears nothing for 1 second tells everyone. Watchers are never replaced.'
const COUNTERS =
  'In every round, each of 6 nodes increases its own heartbeat counter and gossips the highest counter that it has seen for every member. An unknown member in a received list is added. A member times out when its counter has not grown for 8 seconds.'
const SWIM = 'A cluster runs SWIM: once a second, each node pings one other node and waits for an ack.'
const SLOW =
  'A member whose ack is late is suspected, and is declared dead unless it refutes that within about 4 seconds. Three nodes are slow: they get every message 6 seconds late. The other 9 are healthy.'
const DELAY =
  'All nodes stay healthy, but the network slows down, and the delay varies from message to message, up to 1.5 seconds. What happens to the false positives?'
const SERF = 'A cluster has five Serf agents, which run SWIM.'
const REPLICAS =
  'Each of six nodes holds a replica of the data, and compares it with a random node’s in every round. Both keep the value with the newer version, which is the time of its write. This is anti-entropy.'
const SAMPLING =
  'In peer sampling, each of 32 nodes knows only 8 others, its partial view. In every round it sends one of them a few entries, including a new one for itself, and gets a few back.'
const POLICIES =
  'When a view is too long, the swapper policy drops the entries just sent, and the healer policy drops the oldest.'
const PUSH_SUM =
  'In push-sum, a node starts with its own value as its sum, and a weight of 1. Its estimate is sum divided by weight. In every round it sends half of both to a random node, which adds them to its own.'

/** By lesson, in the order of its questions. Null for one that cannot be answered without the page. */
const questions: Readonly<Record<string, readonly (string | null)[]>> = {
  rumour: [
    'One of 8 nodes knows a rumour. In every round, each node that knows it sends it to one random node. After how many rounds do all 8 nodes typically know it?',
    null,
  ],
  asking: [
    'A rumour spreads among 64 nodes by push: in every round, each node that knows it sends it to one random node. Just over half of the nodes know it. How many more rounds does it typically take until all know it?',
    'A rumour spreads among 64 nodes by pull: in every round, each node asks one random node for updates, and no node sends the rumour unasked. Just over half of the nodes know it. How many more rounds does it typically take until all know it?',
  ],
  topology: [
    '16 nodes form a line, and a rumour starts at one end. In every round, each node that knows it tells one of its neighbours, at random. After how many rounds do all 16 nodes typically know it?',
    '64 nodes form a grid of 8 by 8, so each has up to four neighbours. A rumour starts in a corner. In every round, each node that knows it tells one of its neighbours, at random. After how many rounds do all 64 nodes typically know it?',
  ],
  noticing: [
    `${timestamps(6)} Node n5 has just been killed. How will the others detect the failure?`,
    `${timestamps(6)} Each node computes that age with its own clock. n1’s clock is 1 second behind, n3’s is 1 second ahead, and the others are right. n5 has just been killed. Which node will mark n5 stale first? Give its name, such as n0.`,
    `${timestamps(6)} All nodes keep running, and all clocks are right. The link between n0 and n5 is cut in both directions, and all other links work. Who will mark n5 stale?`,
  ],
  patience: [
    `Once a second, each of 10 healthy nodes sends its member list to one random node. A new timestamp reaches half of the nodes in about 3 seconds, and nearly all in 6. ${STALE} At any one moment, what percentage of the other members does a node list as stale, on average?`,
    `Once a second, each of 40 healthy nodes sends its member list to one random node. A new timestamp needs 5 to 6 seconds to reach half of the nodes. ${STALE} At any one moment, what percentage of the other members does a node list as stale, on average?`,
  ],
  growing: [
    `${SHORT} In a cluster of 8, every node detects a failure within that time. In a cluster of 32, n5 has just been killed. How long until all the others have detected the failure?`,
    `${SHORT} Marking a healthy member stale is a false positive. With 8 healthy nodes, that happens about twice in 40 rounds. Among 32 nodes there are 18 times as many pairs. How many false positives do 32 healthy nodes produce in 40 rounds?`,
  ],
  watchman: [
    `${MONITOR} Node n5 has just been killed. How long until all nodes know that n5 is dead?`,
    `${MONITOR} The monitor itself is killed, and shortly afterwards n5. Which of the two failures will the others detect in the next 10 seconds?`,
  ],
  completeness: [
    `${RING} n2 and n3 crash together. How many of the two crashes will be detected?`,
    `${RING} n2, n3 and n4 crash together. Which crash will never be detected?`,
    `${RING} No node crashes, but for 2 seconds every message from n2 to n3 is lost. A detector is complete if it reports every crash, and accurate if it reports only crashes. Which property is violated?`,
  ],
  pause: [
    `${timestamps(12)} The process n5 has been paused for 10 seconds, and all the others have marked it stale. Which nodes will n5 mark stale when it resumes?`,
  ],
  clock: [
    `${timestamps(6)} Each node writes and checks timestamps with its own clock, and a timestamp never goes back. All nodes keep running, but n3’s clock is set back by 6 seconds. Who will be marked stale?`,
    `${timestamps(6)} Each node writes and checks timestamps with its own clock. n3’s clock is set 60 seconds ahead, and a second later n3 is killed. How long after the kill have all nodes detected the failure?`,
  ],
  zombies: [
    `${COUNTERS} Its entry is then removed at once. n5 has just been killed. A minute later, does any node still list n5 as alive?`,
    `${COUNTERS} Its entry is then marked stale, is no longer sent to others, and is removed after another 8 seconds. n5 has just been killed. A minute later, does any node still list n5 as alive?`,
  ],
  suspicion: [
    `${SWIM} A missing ack can be the fault of the node or of the network path. Each node’s table lists every member as alive, suspect or dead. Node n5 is killed. In which order do these five things happen?`,
    `${SWIM} Node n5 has been paused for 5 seconds. The others list it as suspect, and their suspicion timers are running. Updates can arrive late and out of order, so each state has a version, the incarnation number. Then n5 resumes. What makes the others list n5 as alive again?`,
  ],
  cost: [
    'A cluster of 32 nodes uses all-to-all heartbeats: in every round, each node sends a heartbeat to every other node. How many messages does one node send per round?',
    '32 healthy nodes run SWIM. In every round, each node pings one other node, which replies with an ack. Updates about other members travel inside the pings and acks. On average, how many messages does one node send per round?',
  ],
  healing: [
    'For a minute, a network partition splits a gossiping cluster in two. In each half, the members of the other half time out. But every node keeps contacting a few fixed addresses, its seed nodes. When the partition heals, do the two halves merge again?',
    'For a minute, a network partition splits a SWIM cluster in two. Each half declares the members of the other half dead, and stops contacting them 30 seconds later. Seed nodes are called only to join. When the partition heals, do the two halves merge again?',
  ],
  accused: [
    `${SWIM} ${SLOW} Will any healthy node be declared dead?`,
    `${SWIM} ${SLOW} But all use Lifeguard: a node sets each suspicion timeout by how many other nodes confirm the suspicion, and a node that misses replies probes more slowly. Will any healthy node be declared dead?`,
  ],
  learning: [
    `Four times a second, each node sends a heartbeat to all the others. After 0.9 seconds without a heartbeat, a member is marked stale. ${DELAY}`,
    `Four times a second, each node sends a heartbeat to all the others. A phi accrual detector records the intervals between each member’s heartbeats, and marks it stale only when its silence is improbably long. It expects a heartbeat every 0.25 seconds, and has recorded only about 30 intervals. ${DELAY}`,
  ],
  incident: [
    `${SERF} Four have logged “Suspect web-2”, one second after another. Serf gossips suspicions and verdicts, but logs a suspicion only when its own probe fails. The suspicion timeout is at least 4 seconds, and web-2 stays silent. When will the four log that web-2 has failed?`,
    `${SERF} Four have declared the fifth, web-2, failed. The log of web-2 itself has no line since the cluster started. Which cause can you rule out?`,
    `${SERF} The agent web-2 was paused, suspected and then declared failed. Later, web-4 is killed and suspected. Compared with that of web-2, how long does its suspicion last?`,
  ],
  replicas: [
    `${REPLICAS} During a partition, n0 wrote a = 9 on the side with four nodes, and two seconds later n5 wrote a = 4 on the other. Which value will the nodes hold a few rounds after the partition heals?`,
    `${REPLICAS} A node sends only its versions, a digest. The receiver answers only if it has newer entries, or wants some. All six replicas agree. How many messages do the nodes send in one round, in all?`,
    `${REPLICAS} A delete is stored as a tombstone, which spreads like a value and is dropped after 10 seconds. At second 10, n0 deleted the key a. n5 is cut off from second 8 to second 25, and still has a = 1. What becomes of the key a once n5 is back?`,
  ],
  averaging: [
    `${PUSH_SUM} Of two nodes, n0 starts with 10 and n1 with 2, and n0 sends first. What is n1’s estimate once n0’s half has arrived?`,
    `${PUSH_SUM} Six nodes start with the values 10, 2, 13, 5, 16 and 8. After 25 rounds, with no message lost or in flight, what do the weights add up to?`,
    `${PUSH_SUM} Six nodes start with the values 10, 2, 13, 5, 16 and 8, whose mean is 9. The first message of n4, which has the 16, is lost, and every other message arrives. Where do the estimates end up?`,
  ],
  sampling: [
    `${SAMPLING} It drops those that it sent. The views are random, and half of the nodes are killed. What happens to the overlay, the graph of who knows whom, among the survivors?`,
    `${SAMPLING} ${POLICIES} Half of the nodes are killed. Which policy forgets the dead nodes sooner?`,
    `${SAMPLING} ${POLICIES} A node’s in-degree is the number of views that hold it. How even are the healer’s in-degrees, compared with the swapper’s?`,
    `${SAMPLING} When a view is too long, it drops the oldest entries. A partition cuts the cluster in half for 30 rounds, and then the network works again. Do the two halves merge again?`,
  ],
}

/** The units that a question does not name itself. */
const units: Readonly<Record<string, string>> = {
  ms: 'Answer in milliseconds.',
  percent: 'Answer in percent.',
}

export const enQuiz = { questions, units, link: (url: string): string => `Open the run: ${url}` }
