/** Goals, hints and feedback of the challenges, in English. */
import type { ByName, ChallengeText } from '../types.ts'

const RULES = {
  protocol: 'This challenge is about the protocol that it opens with. Start again.',
  nodes: 'The cluster must keep its {count} nodes. Start again.',
  seed: 'The random seed must stay as it is, so that luck does not decide. Start again.',
  settings: 'The settings must stay as they are here. Start again.',
  actions: 'You may use only one fault. Start again.',
  premature:
    'You acted before all nodes knew each other, so your action may miss its effect. Start again, and they do.',
}

const PARTITION = {
  forbidden: 'This needs a partition, and no other fault. Start again.',
  split: 'Play on until the partition heals.',
  endless: 'This partition lasts until you press Heal. Play on, and watch what the halves believe.',
}

const TUNING = {
  alarm:
    'A false positive: {observer} gave up on {node}, which is running. The timeout is too short for this rate of gossip.',
  unlisted: '{observer} does not list {node} as alive. Too few fresh timestamps reach it.',
  waiting: 'No false positive under the loss so far. Play on.',
}

export const enChallenges: ByName<ChallengeText> = {
  liar: {
    goal: 'n0 monitors all other nodes, and they accept its decisions. Make them believe that n5, and only n5, is dead. All nodes must keep running.',
    hint: 'The monitor cannot see whether n5 is running. What is all that it knows about n5?',
    solution: 'Under “Break something”, cut the link between n0 and n5, which n5’s heartbeats take.',
    why: 'All nodes take the monitor’s word, and the monitor cannot tell a crash from missing heartbeats. So one bad link between n5 and n0 misleads the whole cluster.',
    misses: {
      ...RULES,
      forbidden: 'All nodes must keep running as they are. Start again, and try the network.',
      waiting: '{node} is still alive in {count} of 11 lists. Play on.',
      others: '{observer} presumes {node} dead. Only n5 may be presumed dead.',
      believed:
        'Well after the timeout, n5 is still alive in {count} of 11 lists. Its heartbeats go from n5 to n0: that direction must fail for over a second, while n0 still reaches the others.',
    },
  },
  buried: {
    goal: 'Make all other nodes mark a running node stale. Use one action, and leave the processes and the network alone.',
    hint: 'The others wait for a newer timestamp from the node. Where does it get its timestamps?',
    solution:
      'Set a node’s clock back by more than the timeout of 5 seconds. Under “Break something”, open the options beside the clock, and enter a negative value.',
    why: 'A timestamp never goes back, so it stands still until the node’s clock has caught up. By the others’ clocks it keeps ageing, and passes the timeout. The node cannot be told from a dead one.',
    misses: {
      ...RULES,
      forbidden:
        'Leave the processes and the network alone. What else does a node’s verdict depend on? Start again.',
      ahead:
        '{node}’s clock is ahead, so its timestamps look newer to the others. Start again, and make them look old.',
      waiting: '{node} is still alive in {count} of 11 lists. Play on.',
      others: '{observer} presumes {node} dead. Your action must single out one node.',
      believed:
        '{node} is still alive in {count} of 11 lists. Its clock must stay behind by more than the timeout of 5 seconds.',
    },
  },
  last: {
    goal: 'n0 starts a rumour, and each node tells only its two neighbours in a ring. Make n7 the last to hear it. Left alone, n7 has it after 21 rounds.',
    hint: 'A ring has two ways to every node. Do the others need n7 to pass the rumour on?',
    solution: 'Pause n7, or cut it off, until all others have heard. Then let it back in.',
    why: 'Gossip reaches the others without n7, because it goes both ways around the ring. The nodes keep repeating the rumour, so n7 still hears it once a message gets through.',
    misses: {
      ...RULES,
      tied: 'n7 heard the rumour at the same moment as the last of the others. Start again, and keep it from n7 for longer.',
      early:
        'n7 heard the rumour while {count} of the others still lacked it. Start again, and keep it from n7 until they all have it.',
      waiting:
        'Other nodes that have yet to hear it: {count}. Play on, and make sure that messages can reach them.',
      stopped: '{node} is not running, so it can neither hear the rumour nor pass it on.',
      unheard:
        'All others have heard the rumour. Now n7 must hear it too: end any fault that keeps it away, and play on.',
      heard: 'n7 was the last to hear it. Play on to the end of this round.',
      over: 'The nodes have stopped repeating the rumour, and n7 never heard it. Start again, and end the fault sooner.',
    },
  },
  quarrel: {
    goal: 'Make two nodes disagree about a third for 50 rounds: one believes it is alive, the other does not. Leave the processes and the network alone.',
    hint: 'Two nodes can hold the same timestamp and judge it differently. What does each compare it with?',
    solution: 'Set one node’s clock more than 5 seconds ahead, so that every timestamp looks expired to it.',
    why: 'There is no vote: each node applies its own clock to its own list. To a node whose clock is far ahead, every timestamp looks expired. In the matrix, each row is one node’s list, and that node’s row stands out.',
    misses: {
      ...RULES,
      forbidden:
        'Leave the processes and the network alone. What else does a node’s verdict depend on? Start again.',
      waiting: 'Rounds of disagreement so far: {count} of 50. Play on.',
      brief:
        'The longest disagreement ended after {rounds}. For 50, one clock must stay ahead by more than the timeout.',
      agreed: 'No two nodes disagree about a third. One clock must stay ahead by more than the timeout.',
    },
  },
  undead: {
    goal: 'These nodes mark a silent member stale after 12 seconds, stop sending its row, and remove it 12 seconds later. Still, make a node remove a dead one, and then list it as alive again.',
    hint: 'A tombstone protects a node only until it is removed. Where could an old list wait for longer than that?',
    solution:
      'Kill a node, and pause another at once. Resume it after 30 rounds or more, when it reads the lists that were waiting.',
    why: 'A list from just after the crash still had the dead node. It was read after the tombstone had been removed, so the old counter looked like a new member. T_cleanup must outlast the longest delay of a message.',
    misses: {
      ...RULES,
      alive: 'No node is dead. A paused or unreachable node does not count.',
      deserted: 'It takes two survivors: one that sends an old list, and one that reads it. Start again.',
      waiting: 'Running nodes that have yet to remove {node}: {count}. Play on.',
      gone: 'No running node lists a dead one any more. Only an old list that has yet to be read can bring it back. Resume any paused node, and play on. If no list is waiting, start again.',
    },
  },
  parted: {
    goal: 'Partition the network for a while. A minute after it heals, the halves must still not know each other.',
    hint: 'The halves reunite only if a message crosses. Which members does a node stop contacting, and when?',
    solution:
      'Split the network, and heal it after 50 rounds or more. Until then, leftover gossip to the dead may reunite the halves.',
    why: 'The partition lasted until each side had given the other up. These nodes do not probe dead members, and soon remove them. So nobody finds out that the network has healed.',
    misses: {
      ...RULES,
      ...PARTITION,
      heal: 'The halves have removed each other, but the network is still split. Press Heal, and play on.',
      waiting: 'The network has healed. Play on: the halves must stay apart for a minute.',
      merged:
        'After the partition, {observer} lists {node} on the other side as alive. It healed before the halves had forgotten each other.',
    },
  },
  reunion: {
    goal: 'These nodes keep trying to reach a dead member for 30 seconds. Partition the network until each half has declared the other dead. Within a minute after it heals, all must know each other again.',
    hint: 'A member is first declared dead, and later removed. In which of these states is it still called?',
    solution:
      'Declaring the other half dead takes about 10 rounds, and it is removed 30 rounds later. Split the network, and heal it in between.',
    why: 'As in Serf, a node tries to reconnect to the dead members that it remembers. One that hears of its own death refutes it with a higher incarnation number, and the halves merge.',
    misses: {
      ...RULES,
      ...PARTITION,
      heal: 'Each half has declared the other dead. Press Heal before they give up trying.',
      early:
        'When the partition healed, {observer} had not yet declared {node} dead. Start again, and wait longer.',
      removed: 'The halves have removed each other, so no node will try again. Start again, and heal sooner.',
      waiting: 'The network has healed, but the halves have not merged yet. Play on.',
      late: 'A minute after the partition healed, {observer} still did not list {node} as alive.',
    },
  },
  lifeguard: {
    goal: 'With one action that only delays messages, get 5 running members declared dead within 30 seconds. Nodes with Lifeguard must withstand the same action.',
    hint: 'The accused need not be slow. What does a node conclude if all its acks arrive late?',
    solution:
      'Under “Break something”, choose Cluster and open the latency’s options. Make all messages to one node take 5 to 15 rounds.',
    withstood: 'Members declared dead: 5 without Lifeguard. With it, {count}, even a minute later.',
    tooMuch:
      'With Lifeguard, 5 members are declared dead too, at most a minute later. Start again and do less: one target node, and a delay under 20 rounds.',
    why: 'The slow node gets its acks too late and suspects healthy members, and their refutations reach it too late as well. With Lifeguard, a suspicion that no other node confirms lasts six times as long, so the refutations arrive in time.',
    misses: {
      ...RULES,
      forbidden: 'All nodes must keep running, and every message must arrive, only late. Start again.',
      waiting: 'Members declared dead so far: {count} of 5. Play on.',
      few: 'Members declared dead in 30 seconds: {count} of 5. Every message to one node must take longer than a suspicion lasts, about 4 rounds.',
    },
  },
  thrifty: {
    goal: 'n5 fails in round 40. All others must detect it within 12 seconds, without a false positive until a minute later. A node may send at most 1,500 bytes a second.',
    hint: 'Every message carries a whole list, and the timeout may use nearly all of the 12 seconds. How often does a node really need to send?',
    solution:
      'Open the settings at the top. Under “More: rounds, clocks”, set Round to 1 second. Then set the fanout to 3 and the timeout to 11 seconds.',
    soFar: 'So far: {bytes} a second from each node, {alarms}.',
    why: 'Bytes a second grow with fanout divided by round length. Longer rounds pay for a higher fanout, which spreads a heartbeat in few rounds, so a timeout just under the deadline is safe.',
    misses: {
      ...RULES,
      setup:
        'The loss and the failure of n5 must stay as they are, with no other action. Change only the settings.',
      ...TUNING,
      slow: 'Twelve seconds after n5 failed, not all nodes had detected it.',
      bytes: 'Each node sends {bytes} a second. The budget is 1,500.',
    },
  },
  lossy: {
    goal: 'Lose 20% of all messages for 25 seconds, without a single false positive. You may change the settings, but T_fail may be at most 5 seconds.',
    hint: 'A false positive needs every path of a new timestamp to fail. What gives it more paths, or more time?',
    solution:
      'Open the settings at the top. Set the fanout to 2, the timeout to 5 seconds and “Loss from the start” to 20%.',
    why: 'A false positive needs every path of a fresh timestamp to fail for the whole of T_fail. A higher fanout and a longer timeout each add paths, so that becomes very unlikely.',
    misses: {
      ...RULES,
      forbidden: 'Lost messages must be the only fault. Start again.',
      timeout: 'T_fail is longer than 5 seconds.',
      loss: 'At least 20% of the messages must be lost, on all links and for at least 25 seconds.',
      ...TUNING,
    },
  },
}
