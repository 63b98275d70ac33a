/** Goals, hints and feedback of the challenges, in English. */
import type { ByName, ChallengeText } from '../../../../locales/types.ts'

const offers: ByName<string> = {
  kill: 'Kill',
  freeze: 'Pause',
  isolate: 'Cut off',
  partition: 'Partition',
  cut: 'Cut a link',
  slow: 'Slow down',
  delayIncoming: 'Delay incoming',
  delayOutgoing: 'Delay outgoing',
  offset: 'Set a clock',
  drift: 'Let it drift',
}

/** By action: what its fields do not say. */
const notes: ByName<string> = {
  offset: 'A negative value sets it back.',
  drift: 'A negative value makes it slow.',
  slow: 'Slowed down 10×, the node runs only on every 10th tick. A round has 10 ticks.',
}

const sliders: ByName<string> = { roundMs: 'Round', fanout: 'Fanout' }

/** The controls on a challenge's card. */
export const enChallengeCard = {
  actions: 'Actions',
  howToAct: 'Apply an action, then press Play.',
  usedUp: 'Only one action is allowed. Press Play, or start again.',
  howToRetry: 'Start again to try other values.',
  howToTune: 'Move a slider, then press Play.',
  howToRetune: 'Move a slider to try other values.',
  offers,
  notes,
  sliders,
  bytes: 'Bytes a second from each node',
  ofBudget: (spent: string, limit: string): string => `${spent} of ${limit}`,
  price: 'The price',
}

const RULES = {
  protocol: 'The protocol was changed. This challenge is about the one that it opens with.',
  nodes: 'The cluster no longer has {count} nodes.',
  seed: 'The random seed was changed. It is fixed, so that luck does not decide.',
  settings: 'A setting was changed. In this challenge they are fixed.',
  actions: 'You used more than one fault.',
  premature: 'You acted before all nodes knew each other, and {observer} does not know {node}.',
}

const SINGLED_OUT = {
  waiting: '{node} is still alive in {count} of 11 lists.',
  others: '{observer} presumes {node} dead, so more than one node is affected.',
  returned: 'Some nodes gave up on {node}, but then heard of it again. It is alive in {count} of 11 lists.',
  believed: 'Well after the timeout, {node} is still alive in {count} of 11 lists.',
}

const ONLY_CLOCKS = 'You interfered with a process or with the network.'

const PARTITION = {
  forbidden: 'You used a fault other than a partition.',
  split: 'The network is split.',
}

const NEAREST_MISS =
  'The nearest miss: {observer}’s timestamp of {node} reached an age of {age}, within the timeout of {timeout}.'

const TUNING = {
  alarm: 'A false positive: {observer} got no fresh timestamp of {node} in time, although {node} is running.',
  unlisted: '{observer} does not list {node} as alive.',
  waiting: 'No false positive so far.',
}

export const enChallenges: ByName<ChallengeText> = {
  liar: {
    goal: 'n0 monitors all other nodes, and they accept its decisions. Make them believe that n5, and only n5, is dead. All nodes must keep running.',
    hint: 'The monitor cannot see whether n5 is running. What is all that it knows about n5?',
    solution: 'Cut the link between n5 and n0, which n5’s heartbeats take.',
    why: {
      silence: 'n0 went {silence} without a new heartbeat from n5, and declared it dead.',
      lost: 'n5 kept sending, but its heartbeats were lost.',
      late: 'n5 was running, but its heartbeats were delayed.',
      unsent: 'n5 was running, but too slowly to send one in time.',
      ignored: 'Heartbeats arrived, but none had a higher counter than the one that n0 held.',
      trusted: 'The monitor cannot tell that from a crash, and the others take its word.',
    },
    misses: { ...RULES, ...SINGLED_OUT, forbidden: 'You stopped, paused or replaced a node.' },
  },
  buried: {
    goal: 'Make all other nodes mark a running node stale. Their timeout is 5 seconds. Use one action, and leave the processes and the network alone.',
    hint: 'The others wait for a newer timestamp from the node. Where does it get its timestamps?',
    solution: 'Set a node’s clock back by more than the timeout: enter −6 seconds.',
    why: {
      still: 'A timestamp never goes back, so {node}’s stands still until its clock has caught up.',
      lagging: '{node}’s clock is slow, so its timestamps fall further and further behind.',
      expired:
        'By the others’ clocks, the newest one that they accepted is now over 5 seconds old. They cannot tell {node} from a dead node.',
    },
    misses: {
      ...RULES,
      ...SINGLED_OUT,
      forbidden: ONLY_CLOCKS,
      ahead: '{node}’s clock is ahead, so its timestamps look newer to the others.',
    },
  },
  last: {
    goal: 'n0 starts a rumour, and each node tells only its two neighbours in a ring. Make n7 the last to hear it. Left alone, n7 has it after 21 rounds.',
    hint: 'A ring has two ways to every node. Do the others need n7 to pass the rumour on?',
    solution: 'Pause n7, or cut it off, until all others have heard. From the start, 30 rounds are enough.',
    why: {
      around: 'Gossip reaches the others without n7, because it can go both ways around the ring.',
      queued:
        'A message from {sender} waited in n7’s queue during the pause. n7 read it when it resumed, {wait} after it was sent.',
      delayed: 'n7 heard it from {sender}, in a message that took {wait} to be read.',
      repeated:
        'The nodes keep repeating the rumour, so a message from {sender} got through to n7 in the end.',
      first: 'No message to n7 was lost: {sender} simply told it only after all the others had heard.',
    },
    misses: {
      ...RULES,
      tied: 'n7 heard the rumour at the same moment as the last of the others.',
      early: 'n7 heard the rumour while {count} of the others still lacked it.',
      waiting: 'Other nodes that have yet to hear it: {count}.',
      stopped: '{node} is not running, so it can neither hear the rumour nor pass it on.',
      unheard: 'All others have heard the rumour, and n7 has not.',
      heard: 'n7 was the last to hear it. This round is not over yet.',
      over: 'The nodes have stopped repeating the rumour, and n7 never heard it.',
    },
  },
  quarrel: {
    goal: 'Make two nodes disagree about a third for 50 rounds: one believes it is alive, the other does not. Their timeout is 5 seconds. Leave the processes and the network alone.',
    hint: 'Two nodes can hold the same timestamp and judge it differently. What does each compare it with?',
    solution: 'Set one node’s clock more than 5 seconds ahead, so that every timestamp looks expired to it.',
    why: {
      verdicts:
        '{observer} has given up on {node}, while {believer} lists it as alive. There is no vote: each node applies its own clock to its own list.',
      skewed:
        '{observer}’s clock is {skew} ahead of {believer}’s, so every timestamp looks that much older to it.',
      shunned: 'All others have given up on {observer}, so they no longer gossip to it.',
      unshared: '{believer} has a fresh timestamp of {node}, and {observer} does not.',
      rows: 'In the matrix, compare their verdicts in {node}’s column.',
    },
    misses: {
      ...RULES,
      forbidden: ONLY_CLOCKS,
      waiting: 'Rounds of disagreement so far: {count} of 50.',
      brief: 'The longest disagreement ended after {rounds}.',
      agreed: 'No two nodes have disagreed about a third.',
    },
  },
  undead: {
    goal: 'These nodes mark a silent member stale after 12 seconds, stop sending its row, and remove it 12 seconds later. Still, make a node remove a dead one, and then list it as alive again.',
    hint: 'A tombstone protects a node only until it is removed. Where could an old list wait for longer than that?',
    solution:
      'Kill a node, and at once pause another for 30 rounds. It then reads the lists that were waiting.',
    why: {
      queued: '{observer} resumed from its pause, and read a list that {sender} had sent {wait} earlier.',
      delayed: '{observer} read a list that {sender} had sent {wait} earlier.',
      kept: 'Each node runs its own timer for {node}. {sender}’s was behind {observer}’s, so {sender} was still sending {node}’s row.',
      own: '{node} sent one last list just before it went down.',
      forgotten:
        'By then {observer} had removed {node}’s tombstone, so the row in that list looked like a new member. A tombstone must outlast every copy of the row.',
    },
    misses: {
      ...RULES,
      alive: 'No node is dead. A paused or unreachable node does not count.',
      deserted: 'Fewer than two nodes are left.',
      waiting: 'Running nodes that have yet to remove {node}: {count}.',
      gone: 'Every running node has removed the dead member, and none has listed it again.',
    },
  },
  parted: {
    goal: 'Partition the network for a while. A minute after it heals, the halves must still not know each other.',
    hint: 'The halves reunite only if a message crosses. Which members does a node stop contacting, and when?',
    solution:
      'Split the network until the halves have declared each other dead, and have no gossip left to send. 20 rounds are often enough. After 60, they have removed each other.',
    why: {
      removed:
        'When the network healed, the halves had removed each other. A node never calls a member that it has removed.',
      dead: 'The halves declared each other dead. A node does not probe dead members, and sends them only leftover gossip.',
      silent: 'After the network healed, no message crossed, so no node found out.',
    },
    misses: {
      ...RULES,
      ...PARTITION,
      ready: 'The network is split, and the halves have removed each other.',
      waiting: 'The network has healed, and the halves are still apart.',
      merged: 'After the partition, {observer} lists {node} on the other side as alive.',
    },
  },
  reunion: {
    goal: 'These nodes keep trying to reach a dead member for 30 seconds. Partition the network until each half has declared the other dead. Within a minute after it heals, all must know each other again.',
    hint: 'A member is first declared dead, and later removed. In which of these states is it still called?',
    solution:
      'Declaring the other half dead takes about 10 rounds, and it is removed 30 rounds later. Split the network for 20 rounds.',
    why: {
      reconnected:
        'As in Serf, a node tries to reconnect to the dead members that it remembers. The first message to cross was such an attempt.',
      gossiped:
        'The first message to cross was leftover gossip, which a node still sends to members that have just been declared dead.',
      refuted:
        'Members that hear of their own death refute it with a higher incarnation number, as {node} did, and the halves merge.',
    },
    misses: {
      ...RULES,
      ...PARTITION,
      ready: 'The network is split, and each half has declared the other dead.',
      early: 'When the partition healed, {observer} had not yet declared {node} dead.',
      removed: 'The halves have removed each other, so no node will try again.',
      waiting: 'The network has healed, but the halves have not merged yet.',
      late: 'A minute after the partition healed, {observer} still did not list {node} as alive.',
    },
  },
  lifeguard: {
    goal: 'With one action that only delays messages, get 5 running members declared dead within 30 seconds. The run is then repeated with Lifeguard, where fewer than 5 may be declared dead.',
    hint: 'The accused need not be slow. What does a node conclude if all its acks arrive late?',
    solution: 'Delay one node’s incoming messages by 5 to 15 rounds, which is longer than a suspicion lasts.',
    withstood: 'Members declared dead: 5 without Lifeguard. With it, {count}, even a minute later.',
    tooMuch: 'With Lifeguard, 5 members are declared dead too, at most a minute later.',
    why: {
      unrefuted:
        'Late acks make running members suspect. {observer} suspected {node}, heard no refutation in time, and declared it dead.',
      accuser: '{count} of the 5 verdicts were {observer}’s.',
      longer:
        'With Lifeguard, a suspicion that no other node confirms lasts six times as long, so a refutation has more time.',
      later: 'The picture goes on past the goal, to show what followed.',
    },
    price: {
      detection: 'With Lifeguard, a real crash also takes longer to declare, unless other nodes confirm it.',
    },
    misses: {
      ...RULES,
      forbidden: 'Your action does something other than delay messages.',
      waiting: 'Members declared dead so far: {count} of 5.',
      few: 'Members declared dead in 30 seconds: {count} of 5.',
    },
  },
  thrifty: {
    goal: '10% of all messages are lost, and n5 fails in round 40. All others must detect it within 12 seconds, without a false positive until a minute later. A node may send at most 1,500 bytes a second.',
    hint: 'Every message carries a whole list, and the timeout may use nearly all of the 12 seconds. How often does a node really need to send?',
    solution: 'Set the round to 0.4 seconds, the fanout to 1 and the timeout to 11 seconds.',
    why: {
      rarely:
        'Lists are large, so the bytes depend on how often they are sent: here, {messages} messages a second from each node.',
      oldest: NEAREST_MISS,
    },
    price: { detection: 'It took {detection} until all had detected the crash.' },
    misses: {
      ...RULES,
      ...TUNING,
      setup: 'The loss or the failure of n5 was changed, or an action was added. Only settings may change.',
      slow: 'Twelve seconds after n5 failed, not all nodes had detected it.',
      bytes: 'Each node sends {bytes} a second. The budget is 1,500.',
    },
  },
  lossy: {
    goal: 'Find settings with which the cluster gets through 25 seconds without a false positive, while the network loses 20% of all messages. The timeout may be at most 5 seconds.',
    hint: 'A false positive needs every path of a new timestamp to fail. What gives it more paths, or more time?',
    solution: 'Raise the fanout to 2, or the timeout to 5 seconds. Each has its price.',
    why: {
      longer: 'A longer timeout gives a fresh timestamp more time to arrive.',
      more: 'More messages give a fresh timestamp more paths around the losses.',
      oldest: NEAREST_MISS,
    },
    price: {
      longer: 'A real crash takes up to {timeout} to detect, instead of 2.5 s.',
      more: 'Each node sends {messages} messages a second, instead of 4.',
    },
    misses: {
      ...RULES,
      ...TUNING,
      forbidden: 'You used a fault other than loss.',
      timeout: 'The timeout is longer than 5 seconds.',
      loss: 'This run has no loss of 20% that covers all links and lasts 25 seconds.',
      waiting: 'No false positive since the loss began.',
    },
  },
}
